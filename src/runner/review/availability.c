/* availability.c - the weaknesses that `survives` would find in a run, each at its line. */
#include "runner/analyse/design/design.h"
#include "runner/review/reviewer.h"

#include <inttypes.h>

static void availability_report_nodes(struct reviewer *r, const struct weakness *w)
{
	const struct kafka_node *first = r->set.nodes;
	const char *key = w->kind == WEAKNESS_VOTERS ? "controller.quorum.voters"
						     : "process.roles";

	/* A node that was meant to have the role is the likelier mistake. */
	FOR_EACH_NODE (n, r)
		if (w->kind == WEAKNESS_BROKERS && !(n->roles & ROLE_BROKER))
			first = n;
	review_report(r,
		      (struct draft_finding){.rule = weakness_rule(w),
					     .at = kafka_node_place(first, key),
					     .fix = xstrdup(w->remedy.en)},
		      "%s, and %s", w->mistake.en, w->effect.en);
}

/* A value that nobody has written counts only where it is applied. */
static bool node_has_weakness(const struct reviewer *r, const struct kafka_node *n,
			      const struct weakness *w)
{
	enum setting_id id = kafka_setting_of_key(w->setting);
	int64_t value;

	if (!(n->roles & setting_role(&r->settings, id)) ||
	    !node_known_number(n, w->setting, kafka_setting_default(id), &value))
		return false;
	return value == w->value;
}

static void availability_report_setting(struct reviewer *r, const struct weakness *w)
{
	FOR_EACH_NODE (n, r) {
		struct draft_finding draft = {.rule = weakness_rule(w),
					      .at = kafka_node_place(n, w->setting)};

		if (!node_has_weakness(r, n, w))
			continue;
		if (w->kind == WEAKNESS_NOT_CREATABLE && node_written_at(n, w->setting))
			draft.level = LEVEL_BROKEN;
		draft.fix = node_spell_fix(n, w->setting, "%" PRId64, w->needed);
		review_report(r, draft, "%s is %" PRId64 "%s, and %s", w->setting,
			      w->value, node_by_default(n, w->setting), w->effect.en);
	}
}

void review_availability(struct reviewer *r)
{
	/* A run that has recorded nothing but the files. It borrows all. */
	const struct run before_start = {.header.topology = r->compose->topology,
					 .settings = r->settings};
	SCOPED(cluster_design_release) struct cluster_design design = {};
	const struct ids none = {};

	cluster_design_make(&design, &before_start, &none, &none);
	for (size_t i = 0; i < design.n_weaknesses; i++) {
		const struct weakness *w = &design.weaknesses[i];

		if (w->kind == WEAKNESS_VOTERS || w->kind == WEAKNESS_BROKERS)
			availability_report_nodes(r, w);
		else if (design.n_brokers > 1 &&
			 kafka_setting_of_key(w->setting) != SETTING_COUNT)
			availability_report_setting(r, w);
	}
}
