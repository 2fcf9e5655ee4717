#include "model/cluster/review.h"

#include "base/mem.h"
#include "base/str.h"

#include <ctype.h>

#define REVIEW_RULE_NAME(id, name, russian) name,
const char *const review_rule_names[REVIEW_RULE_COUNT + 1] = {
	REVIEW_RULES(REVIEW_RULE_NAME)};
#undef REVIEW_RULE_NAME

const char *const review_level_names[] = {[LEVEL_RISK] = "risk",
					  [LEVEL_BROKEN] = "broken",
					  [LEVEL_FATAL] = "fatal",
					  nullptr};

enum review_rule review_rule_named(const char *name)
{
	enum review_rule rule = 0;

	while (rule < REVIEW_RULE_COUNT && !str_is(name, review_rule_names[rule]))
		rule++;
	return rule;
}

void file_line_release(struct file_line *at)
{
	free(at->file);
}

void review_release(struct review *r)
{
	for (size_t i = 0; i < r->n_findings; i++) {
		free(r->findings[i].rule);
		free(r->findings[i].at.file);
		free(r->findings[i].other.file);
		free(r->findings[i].text);
		free(r->findings[i].fix);
	}
	for (size_t i = 0; i < r->n_lines; i++) {
		free(r->lines[i].node);
		free(r->lines[i].key);
		free(r->lines[i].at.file);
	}
	free(r->findings);
	free(r->lines);
	*r = (struct review){};
}

static struct file_line file_line_copy(struct file_line from)
{
	return (struct file_line){xstrdup_or_null(from.file), from.line};
}

void review_add(struct review *r, const struct review_finding *finding)
{
	*GROW(r->findings, r->n_findings) = (struct review_finding){
		.rule = xstrdup(finding->rule),
		.level = finding->level,
		.is_accepted = finding->is_accepted,
		.at = file_line_copy(finding->at),
		.other = file_line_copy(finding->other),
		.text = xstrdup(finding->text),
		.fix = xstrdup(finding->fix),
	};
}

void review_add_setting_line(struct review *r, const struct setting_line *line)
{
	*GROW(r->lines, r->n_lines) = (struct setting_line){xstrdup(line->node),
							    xstrdup_or_null(line->key),
							    file_line_copy(line->at)};
}

struct review review_copy(const struct review *from)
{
	struct review copy = {.is_done = from->is_done};

	for (size_t i = 0; i < from->n_findings; i++)
		review_add(&copy, &from->findings[i]);
	for (size_t i = 0; i < from->n_lines; i++)
		review_add_setting_line(&copy, &from->lines[i]);
	return copy;
}

size_t review_count(const struct review *r, enum review_level least)
{
	size_t n = 0;

	for (size_t i = 0; i < r->n_findings; i++)
		n += !r->findings[i].is_accepted && r->findings[i].level >= least;
	return n;
}

void review_list_rules(const struct review *r, bool accepted, struct text_list *out)
{
	for (size_t i = 0; i < r->n_findings; i++)
		if (r->findings[i].is_accepted == accepted)
			text_list_add_once(out, r->findings[i].rule);
}

const struct file_line *review_line_of(const struct review *r, const char *node,
				       const char *key)
{
	for (size_t i = 0; i < r->n_lines; i++)
		if ((!node || str_is(r->lines[i].node, node)) &&
		    str_equal(r->lines[i].key, key))
			return &r->lines[i].at;
	return nullptr;
}

/* A dot at the end of a sentence continues no name. */
static bool name_goes_on(const char *at)
{
	if (*at == '.')
		at++;
	return isalnum((unsigned char)*at) || *at == '-' || *at == '_';
}

/* nullptr: only as a part of longer names, or not at all. */
static const char *text_find_name(const char *text, const char *name)
{
	if (!name || !*name)
		return nullptr;
	for (const char *at = text; (at = strstr(at, name)); at++)
		if ((at == text || !name_goes_on(at - 1)) &&
		    !name_goes_on(at + strlen(name)))
			return at;
	return nullptr;
}

/* The first one that the message names: of the nodes, or with `node` of its settings. */
static const struct setting_line *review_first_named(const struct review *r,
						     const char *message,
						     const char *node)
{
	const struct setting_line *first = nullptr;
	const char *first_at = nullptr;

	for (size_t i = 0; i < r->n_lines; i++) {
		const struct setting_line *l = &r->lines[i];
		const char *at = nullptr;

		if (node && str_is(l->node, node))
			at = text_find_name(message, l->key);
		else if (!node && !l->key)
			at = text_find_name(message, l->node);
		if (at && (!first || at < first_at)) {
			first = l;
			first_at = at;
		}
	}
	return first;
}

const struct setting_line *review_line_in(const struct review *r, const char *message)
{
	const struct setting_line *node = review_first_named(r, message, nullptr);

	if (!node)
		return nullptr;

	const struct setting_line *setting = review_first_named(r, message, node->node);

	return setting ? setting : node;
}
