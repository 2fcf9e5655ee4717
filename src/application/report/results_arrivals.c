/* results_arrivals.c - the tables of results.json for the ids of requests. */
#include "application/analyse/steps.h"
#include "model/plan/request_id.h"
#include "runner/report/json/results.h"

/* A stage with what the plan says of it. */
struct json_arrival_stage {
	const char *name, *kind, *role, *topic;
	struct arrival_stage_finding found;
	int after;
};

#define STAGE(member) VALUE_AT(struct json_arrival_stage, member)
static const struct json_row arrival_stage_rows[] = {
	{"name", STAGE(name), "as in the reports"},
	{"kind", STAGE(kind), "topic, table, log, url or command"},
	{"role", STAGE(role),
	 "keeps or passes-on, as decided before the first fault; or undecided"},
	{"topic", VALUE_OR_NULL(struct json_arrival_stage, topic), NULL},
	{"after", VALUE_KNOWN(struct json_arrival_stage, after),
	 "index of the stage that it follows; null: the request"},
	{"emptied", STAGE(found.is_emptied),
	 "a table on the way that keeps no id, and so loses none"},
	{"observed", STAGE(found.is_observed),
	 "it was read completely, and has or had ids"},
	{"found", STAGE(found.found), "accepted ids that are there"},
	{"lost", STAGE(found.lost),
	 "accepted ids for which it is the first stage of its branch that lacks them"},
	{"duplicated", STAGE(found.duplicated), "occurrences beyond `times`"},
	JSON_ROW_END,
};
static const struct json_table arrival_stage_table = {.name = "arrival_stage",
						      .rows = arrival_stage_rows};

static json_t *arrival_stages_json(const void *context, const void *finding)
{
	const struct arrival_finding *a = finding;
	const struct results *r = context;
	const struct workload_plan *w = &r->header.plan.workloads[a->workload];
	json_t *list = json_array();

	for (size_t i = 0; i < w->n_arrives; i++) {
		const struct stage_plan *s = &w->arrives[i];
		struct message name = arrival_stage_name(w, i);
		struct json_arrival_stage stage = {name.en,
						   stage_kind_name(s->kind),
						   stage_role_names[s->role],
						   s->kind == STAGE_TOPIC ? s->target
									  : NULL,
						   a->stages[i],
						   stage_parent(w, i)};

		value_push(list,
			   json_table_object(&arrival_stage_table, &stage, context));
	}
	return list;
}

/* A group with its texts. */
struct json_arrival_group {
	const char *defect, *first_id;
	struct arrival_group group;
};

#define GROUP(member) VALUE_AT(struct json_arrival_group, member)
static const struct json_row arrival_group_rows[] = {
	{"defect", GROUP(defect), "lost or duplicated"},
	{"stage", GROUP(group.stage),
	 "index of the first stage that lacks them, or from which on they are duplicated"},
	{"count", GROUP(group.damage.records), NULL},
	{"from_ns", GROUP(group.damage.from_ns), "when the first one was sent"},
	{"to_ns", GROUP(group.damage.to_ns), "when the last one was sent"},
	{"first_id", GROUP(first_id), NULL},
	{"action", VALUE_KNOWN(struct json_arrival_group, group.damage.action),
	 "index in `actions` of the nearest fault; null: they were sent more than 5 s before the first one"},
	{"during_action", GROUP(group.is_during),
	 "the fault was in effect while one of the requests was under way"},
	JSON_ROW_END,
};
static const struct json_table arrival_group_table = {.name = "arrival_group",
						      .rows = arrival_group_rows};

static json_t *arrival_groups_json(const void *context, const void *finding)
{
	const struct arrival_finding *a = finding;
	const struct results *r = context;
	struct id_series ids = {r->header.plan.workloads[a->workload].id_form,
				r->header.run_id, a->workload, 0};
	json_t *list = json_array();

	for (size_t i = 0; i < a->n_groups; i++) {
		const struct arrival_group *g = &a->groups[i];
		char id[REQUEST_ID_MAX];
		struct json_arrival_group group = {
			damage_kind_name(g->damage.kind),
			request_id_write(id, &ids, g->first_seq), *g};

		value_push(list,
			   json_table_object(&arrival_group_table, &group, context));
	}
	return list;
}

#define ARRIVAL(member) VALUE_AT(struct arrival_finding, member)
static const struct json_row arrival_rows[] = {
	{"workload", VALUE_BY(struct arrival_finding, workload, "s", workload_index_json),
	 NULL},
	{"accepted", ARRIVAL(tally.acked), "requests that succeeded, warm-up included"},
	{"refused", ARRIVAL(tally.rejected), "requests with another response"},
	{"unknown", ARRIVAL(tally.unknown), "requests without a response"},
	{"lost", ARRIVAL(tally.lost), "accepted, and missing at a stage"},
	{"unverified", ARRIVAL(tally.unverified),
	 "accepted, and neither found at every stage nor known to be missing"},
	{"duplicated", ARRIVAL(tally.duplicated),
	 "occurrences beyond `times` at the last stage"},
	{"redelivered", ARRIVAL(redelivered),
	 "the part of `duplicated` that `delivery: at-least-once` allows"},
	{"unlogged", ARRIVAL(unlogged), "unverified: missing in a buffered or cut log"},
	{"before_start", ARRIVAL(before_start),
	 "the part of `unverified` that was sent before its reader had started"},
	{"behind_poison", ARRIVAL(behind_poison),
	 "the part of `unverified` that waits behind a poison record"},
	{"on_their_way", ARRIVAL(on_their_way),
	 "the part of `unverified` that a group has not committed"},
	{"set_aside", ARRIVAL(set_aside),
	 "accepted, and in a topic of dead letters instead of a stage"},
	{"dual_writes", ARRIVAL(dual_writes),
	 "not accepted, and at only some of the stages that need no reader"},
	{"out_of_order", ARRIVAL(out_of_order), "behind a later request with their key"},
	{"order_judged", ARRIVAL(is_order_judged), NULL},
	{"refused_found", ARRIVAL(tally.rejected_found), "refused, but found at a stage"},
	{"unknown_found", ARRIVAL(tally.unknown_found),
	 "without a response, but found at a stage"},
	{"stages", VALUE_MADE("[arrival_stage]", arrival_stages_json),
	 "as under `arrives`"},
	{"groups", VALUE_MADE("[arrival_group]", arrival_groups_json),
	 "lost and duplicated ids by stage and fault"},
	{"doubt", VALUE_OR_NULL(struct arrival_finding, doubt.en),
	 "why more may be lost or duplicated; null: all was observed; the wording may change"},
	{"code", VALUE_CODE(struct arrival_finding, doubt_code), "of the doubt"},
	JSON_ROW_END,
};
static const struct json_table arrival_table = {.name = "arrival", .rows = arrival_rows};

static json_t *arrivals_json(const void *context, UNUSED const void *at)
{
	const struct findings *f = results_findings(context);

	if (!f->n_arrivals)
		return NULL;
	return json_table_list(&arrival_table, f->arrivals, f->n_arrivals,
			       sizeof(*f->arrivals), context);
}

RESULTS_PART(PART_ARRIVALS, arrivals_json, &arrival_table, &arrival_stage_table,
	     &arrival_group_table)
