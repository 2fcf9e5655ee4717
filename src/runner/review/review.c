#include "runner/review/review.h"

#include "base/file.h"
#include "base/secret.h"
#include "base/str.h"
#include "model/kafka/image_maker.h"
#include "model/plan/expectation.h"
#include "runner/review/reviewer.h"

#include <inttypes.h>

/* ---- findings ---- */

struct file_line file_line_of(const struct ynode *at)
{
	if (!at || !at->pos.source)
		return (struct file_line){};
	return (struct file_line){path_from_folder(".", at->pos.source->path),
				  (int32_t)at->pos.line};
}

static bool file_lines_equal(struct file_line a, struct file_line b)
{
	return a.line == b.line && str_equal(a.file, b.file);
}

bool review_has_finding_at(const struct reviewer *r, const struct ynode *at)
{
	SCOPED(file_line_release) struct file_line line = file_line_of(at);

	for (size_t i = 0; i < r->out->n_findings; i++)
		if (file_lines_equal(r->out->findings[i].at, line))
			return true;
	return false;
}

static bool review_has_said(const struct reviewer *r, const struct review_finding *x,
			    const struct ynode *at)
{
	bool has_own_line = true;

	FOR_EACH_NODE (n, r)
		has_own_line &= at != n->service->at;
	for (size_t i = 0; i < r->out->n_findings; i++) {
		const struct review_finding *old = &r->out->findings[i];

		if (str_is(old->text, x->text) &&
		    (!has_own_line || file_lines_equal(old->at, x->at)))
			return true;
	}
	return false;
}

void review_report(struct reviewer *r, struct draft_finding draft, const char *fmt, ...)
{
	SCOPED(text_free) char *written_fix = draft.fix;
	SCOPED(strbuf_release) struct strbuf written = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&written, fmt, ap);
	va_end(ap);

	SCOPED(text_free) char *rule = xstrdup(review_rule_names[draft.rule]);
	SCOPED(text_free) char *text = secret_mask(strbuf_text(&written));
	SCOPED(text_free) char *fix = secret_mask(written_fix);
	SCOPED(file_line_release) struct file_line at = file_line_of(draft.at);
	SCOPED(file_line_release) struct file_line other = file_line_of(draft.other);
	const struct review_finding x = {
		.rule = rule,
		.level = draft.level,
		.is_accepted = text_list_has(&r->plan->accepted_risks, rule),
		.at = at,
		.other = other,
		.text = text,
		.fix = fix,
	};

	if (review_has_said(r, &x, draft.at))
		return;
	review_add(r->out, &x);
	if (x.is_accepted)
		return;
	diags_report(r->diags,
		     x.level == LEVEL_RISK ? CODE_CLUSTER_RISK : CODE_CLUSTER_BROKEN,
		     draft.at, "%s: %s (%s)", text, fix, rule);
	if (draft.other)
		diags_note(r->diags, draft.other, "or this line is the wrong one");
}

/* ---- the settings of a node ---- */

static bool node_has_properties(const struct kafka_node *n, const char *key)
{
	const struct kafka_setting *example = settings_find(&n->settings, key);

	if (!example || !example->at)
		example = settings_find(&n->settings, "process.roles");
	return example && example->form == SETTING_PROPERTY;
}

char *node_spell_name(const struct kafka_node *n, const char *key)
{
	const struct service *s = n->service;
	const struct image_maker *maker = image_maker_of(s->spec.image);

	if (node_has_properties(n, key))
		return xstrdup(key);
	for (size_t i = 0; i < s->n_env; i++) {
		SCOPED(text_free) char *its_key = setting_key(s->env[i].key);

		if (s->env[i].at == node_written_at(n, key) && str_is(its_key, key))
			return xstrdup(s->env[i].key);
	}
	return maker ? setting_variable(maker->prefix, key)
		     : settings_name(&n->settings, key);
}

char *node_spell_fix(const struct kafka_node *n, const char *key, const char *fmt, ...)
{
	SCOPED(text_free) char *name = node_spell_name(n, key);
	struct strbuf fix = STRBUF_INIT;
	bool is_mapping = !node_has_properties(n, key) &&
			  ynode_is_map(ynode_get(n->service->map, "environment"));
	va_list ap;

	strbuf_addf(&fix, "write %s%s", name, is_mapping ? ": " : "=");
	va_start(ap, fmt);
	strbuf_vaddf(&fix, fmt, ap);
	va_end(ap);
	return strbuf_detach(&fix);
}

const char *node_known_text(const struct kafka_node *n, const char *key,
			    const char *fallback)
{
	const struct kafka_setting *s = settings_find(&n->settings, key);

	if (!s)
		return settings_are_whole(n->service, &n->settings) ? fallback : nullptr;
	return s->missing || s->is_computed || strchr(s->value, '$') ? nullptr : s->value;
}

bool node_known_number(const struct kafka_node *n, const char *key, int64_t fallback,
		       int64_t *out)
{
	SCOPED(text_free) char *usual = xasprintf("%" PRId64, fallback);
	const char *text = node_known_text(n, key, usual);

	return text && str_to_int(text, out);
}

const struct ynode *node_written_at(const struct kafka_node *n, const char *key)
{
	const struct kafka_setting *s = settings_find(&n->settings, key);

	return s ? s->at : nullptr;
}

const char *node_by_default(const struct kafka_node *n, const char *key)
{
	return node_written_at(n, key) ? "" : " by default";
}

const struct ynode *node_key_place(const struct kafka_node *n, const char *key)
{
	const struct ynode *at = ynode_get(n->service->map, key);

	return at ? at : n->service->at;
}

/* ---- the whole ---- */

static void review_note_line(struct reviewer *r, const struct kafka_node *n, char *key,
			     const struct ynode *place)
{
	SCOPED(file_line_release) struct file_line at = file_line_of(place);

	if (at.file)
		review_add_setting_line(
			r->out, &(struct setting_line){n->service->name, key, at});
}

static void review_note_lines(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		review_note_line(r, n, nullptr, n->service->at);
		if (n->service->spec.health.test.len)
			review_note_line(r, n, (char[]){"healthcheck"},
					 node_key_place(n, "healthcheck"));
		for (size_t i = 0; i < n->settings.len; i++)
			review_note_line(r, n, n->settings.items[i].key,
					 n->settings.items[i].at);
	}
}

static void reviewer_release(struct reviewer *r)
{
	node_set_release(&r->set);
	effective_settings_release(&r->settings);
}

struct review review_cluster(struct compose *c, const struct plan *plan, struct diags *d)
{
	struct review found = {.is_done = true};
	SCOPED(reviewer_release)
	struct reviewer r = {
		.compose = c,
		.plan = plan,
		.set = {.compose = c},
		.wants_redundancy = c->topology.len > 1 ||
				    plan_expectation(plan, EXPECT_OF_REVIEW),
		.out = &found,
		.diags = d,
	};

	node_set_read(&r.set, false);
	if (!r.set.len)
		node_set_read(&r.set, true);
	node_set_drop_helpers(&r.set);
	effective_settings_add_image(&r.settings, &c->topology);
	effective_settings_add_setups(&r.settings, &c->topology);

	/* Causes come before their effects, because reports lead with the first finding. */
	review_listeners(&r);
	review_addresses(&r);
	review_storage(&r);
	review_names(&r);
	review_timeouts(&r);
	review_container(&r);
	if (r.wants_redundancy) {
		review_availability(&r);
		review_durability(&r);
	}
	review_differences(&r);
	review_note_lines(&r);
	return found;
}
