/* workload_bootstrap.c - `bootstrap`: the brokers that the clients of a workload know at first. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "runner/selector/selector.h"

static const struct field *bootstrap_field(void)
{
	return field_find(produce_fields, "bootstrap");
}

void read_bootstrap(struct build *b, const struct ynode *map, const struct params *p,
		    struct workload_plan *w)
{
	w->bootstrap = xstrdup_or_null(params_text(p, "bootstrap", NULL));
	if (!w->bootstrap)
		return;
	if (w->kind == WORKLOAD_REQUEST && w->ask != OPERATION_NEW_CLIENT)
		diags_report(
			b->diags, CODE_QUESTION_UNFIT, ynode_key(map, "bootstrap"),
			"'ask: %s' has no 'bootstrap', because it does not look brokers up; it belongs to 'ask: new-client'",
			operation_name(w->ask));
	else
		check_selector_value(b->diags, bootstrap_field(),
				     ynode_get(map, "bootstrap"), NULL, NULL);
}

static bool bootstrap_may_select_broker(const char *text, const struct topology *t)
{
	struct selector s = {0};
	struct selector_place place;
	/* it was parsed before */
	struct err ignored = {0};
	struct ids may = {0};
	bool is_any = false;

	if (selector_parse(text, &s, &place, &ignored) < 0)
		return true;
	selector_may_select(&s, t, &may);
	for (size_t i = 0; i < t->len; i++)
		is_any |= (t->nodes[i].roles & ROLE_BROKER) &&
			  ids_has(&may, t->nodes[i].id);
	ids_release(&may);
	selector_release(&s);
	return is_any;
}

void check_bootstraps(const struct scenario *s, const struct topology *t, struct diags *d)
{
	const struct ynode *workloads = ynode_get(s->doc.root, "workloads");

	for (size_t i = 0; i < s->plan.n_workloads; i++) {
		const struct workload_plan *w = &s->plan.workloads[i];
		const struct ynode *at = ynode_get(ynode_get(workloads, w->name),
						   "bootstrap");
		size_t before = diags_count_errors(d);

		if (!w->bootstrap)
			continue;
		check_selector_value(d, bootstrap_field(), at, t, &s->plan);
		if (diags_count_errors(d) == before &&
		    !bootstrap_may_select_broker(w->bootstrap, t))
			diags_report(
				d, CODE_SELECTOR_NOBODY, at,
				"'bootstrap' selects no broker, and clients can connect to brokers only");
	}
}
