/* terms.c - the list of everything that `kchaos explain` knows. */
#include "cli/help/term.h"

#include "base/codes.h"
#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/answer_kind.h"
#include "model/plan/expectation.h"
#include "runner/analyse/findings/reason.h"
#include "runner/fault/action.h"
#include "runner/scenario/scenario.h"
#include "runner/selector/selector.h"

#include <ctype.h>
#include <strings.h>

static const struct {
	const char *name, *help;
} kinds[] = {
#define TERM_KIND_ROW(id, name, help) {name, help},
	TERM_KINDS(TERM_KIND_ROW)
#undef TERM_KIND_ROW
};

const char *term_kind_name(enum term_kind k)
{
	return kinds[k].name;
}

const char *term_kind_help(enum term_kind k)
{
	return kinds[k].help;
}

static void terms_add(struct terms *t, struct term term)
{
	*GROW(t->at, t->len) = term;
}

static void add_glossary(struct terms *t, enum term_kind kind,
			 const struct glossary_row *r)
{
	for (; r->name; r++)
		terms_add(t, (struct term){r->name, kind, NULL, r->help, NULL, NULL,
					   r->aliases});
}

static void add_answers(struct terms *t)
{
	for (const struct answer_row *r = answer_rows; r < answer_rows + ANSWER_COUNT;
	     r++)
		terms_add(t, (struct term){r->name, TERM_ANSWER, NULL, r->help, NULL, r,
					   NULL});
}

static void add_actions(struct terms *t)
{
	for (size_t i = 0; i < action_count(); i++) {
		const struct action_row *r = action_row_at(i);

		terms_add(t, (struct term){r->type.name, TERM_ACTION, NULL, r->help,
					   r->type.fields, r, NULL});
	}
}

static void add_selectors(struct terms *t)
{
	for (const struct selector_row *w = selector_rows; w->name; w++)
		terms_add(t, (struct term){w->name, TERM_SELECTOR, w->usage, w->help,
					   NULL, w, NULL});
}

static void add_expectations(struct terms *t)
{
	for (size_t i = 0; i < expect_row_count(); i++) {
		const struct expect_row *r = expect_row_at(i);

		terms_add(t, (struct term){r->name, TERM_EXPECTATION, r->example, r->help,
					   r->fields, r, NULL});
	}
}

static void add_sections(struct terms *t)
{
	for (const struct scenario_table *s = scenario_tables; s->name; s++)
		terms_add(t, (struct term){*s->name ? s->name : "scenario", TERM_SECTION,
					   NULL, s->help, s->fields, s, NULL});
}

static void add_reasons(struct terms *t)
{
	for (enum reason r = 0; r < REASON_COUNT; r++)
		terms_add(t, (struct term){reason_name(r), TERM_REASON, NULL,
					   reason_meaning(r), NULL, reason_needs(r),
					   reason_key(r)});
}

static void terms_add_words(struct terms *t, enum term_kind kind)
{
	for (const struct guide_word *w = guide_words; w->name; w++)
		if (w->kind == kind)
			terms_add(t, (struct term){w->name, kind, w->usage, w->help, NULL,
						   NULL, NULL});
}

static void add_errors(struct terms *t)
{
	size_t n;
	const struct kafka_error *all = kafka_errors(&n);

	for (size_t i = 0; i < n; i++)
		terms_add(t, (struct term){all[i].name, TERM_ERROR, NULL, all[i].meaning,
					   NULL, &all[i], NULL});
}

static void add_messages(struct terms *t)
{
	for (const struct code_row *r = code_rows; r->text; r++)
		terms_add(t, (struct term){r->text, TERM_MESSAGE, NULL, r->meaning, NULL,
					   r, NULL});
}

void terms_all(struct terms *t)
{
	*t = (struct terms){0};
	add_glossary(t, TERM_CONCEPT, kafka_concepts);
	add_glossary(t, TERM_CONCEPT, result_concepts);
	add_actions(t);
	add_selectors(t);
	add_expectations(t);
	add_sections(t);
	terms_add_words(t, TERM_OPERATION);
	add_answers(t);
	add_glossary(t, TERM_SETTING, setting_concepts);
	add_reasons(t);
	for (enum term_kind k = TERM_OUTCOME; k < TERM_ERROR; k++)
		terms_add_words(t, k);
	add_errors(t);
	add_glossary(t, TERM_EXCEPTION, client_exceptions);
	add_messages(t);
}

void terms_release(struct terms *t)
{
	free(t->at);
	*t = (struct terms){0};
}

/* Not the minus of acks=-1. */
static bool is_word_gap(const char *at)
{
	return *at == '_' || *at == ' ' || (*at == '-' && !isdigit((unsigned char)at[1]));
}

static const char *skip_word_gaps(const char *at)
{
	while (is_word_gap(at))
		at++;
	return at;
}

/* `known` ends with '|' or 0. An underscore in front counts: it marks the errors of the client. */
static bool term_name_matches(const char *known, const char *name)
{
	if (is_word_gap(known) != is_word_gap(name))
		return false;
	for (;; known++, name++) {
		known = skip_word_gaps(known);
		name = skip_word_gaps(name);
		if (!*known || *known == '|')
			return !*name;
		if (strncasecmp(known, name, 1) != 0)
			return false;
	}
}

bool term_names_have(const char *names, const char *name)
{
	while (names && !term_name_matches(names, name)) {
		names = strchr(names, '|');
		names = names ? names + 1 : NULL;
	}
	return names;
}

bool term_is(const struct term *t, const char *name)
{
	return term_names_have(t->name, name) || term_names_have(t->aliases, name);
}
