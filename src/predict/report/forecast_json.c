#include "predict/report/forecast_json.h"

#include "base/mem.h"

json_t *seconds_json_make(UNUSED const void *context, const void *at)
{
	return json_real(ns_to_s(*(const int64_t *)at));
}

/* ---- an outage ---- */

static json_t *rule_json_make(UNUSED const void *context, const void *at)
{
	enum rule_id rule = *(const enum rule_id *)at;

	return value_text(rule == RULE_NONE ? NULL : rules[rule].name);
}

#define EXPECTED(member) VALUE_AT(struct expected_outage, member)
static const struct json_row expected_rows[] = {
	{"least_s", VALUE_SECONDS(struct expected_outage, ns.least),
	 "longest outage of one partition; 0: none"},
	{"most_s", VALUE_SECONDS(struct expected_outage, ns.most), NULL},
	{"to_end", EXPECTED(to_end),
	 "share of the simulations in which it lasted to the end of the phase"},
	{"targets_least", EXPECTED(targets.least), "number of partitions with an outage"},
	{"targets_most", EXPECTED(targets.most), NULL},
	{"targets", EXPECTED(n_targets), "number of all partitions"},
	{"rule", VALUE_BY(struct expected_outage, why, "s?", rule_json_make),
	 "the rule that explains most of it; null: no outage"},
	JSON_ROW_END,
};
const struct json_table expected_table = {.name = "expected", .rows = expected_rows};

json_t *expected_json_make(UNUSED const void *context, const void *at)
{
	const struct expected_outage *o = at;

	return o->has_claim ? json_table_object(&expected_table, o, NULL) : json_null();
}

/* ---- a forecast ---- */

static const struct json_row workload_rows[] = {
	{"name", EXPECTED(workload), NULL},
	{"expected", VALUE_MADE("expected?", expected_json_make),
	 "null: there is no rule for it"},
	JSON_ROW_END,
};
static const struct json_table workload_table = {.name = "expected_workload",
						 .rows = workload_rows};

#define PHASE(member)         VALUE_AT(struct expected_phase, member)
#define PHASE_SECONDS(member) VALUE_SECONDS(struct expected_phase, member)
static const struct json_row phase_rows[] = {
	{"name", PHASE(name), NULL},
	{"no_claim", VALUE_OR_NULL(struct expected_phase, no_claim),
	 "what there is no rule for; then the other members mean nothing"},
	{"length_least_s", PHASE_SECONDS(length_ns.least), NULL},
	{"length_most_s", PHASE_SECONDS(length_ns.most), NULL},
	{"controller", PHASE(has_controller),
	 "share of the simulations in which a controller was active at the end"},
	{"in_sync_least", PHASE(in_sync.least), "replicas at the end"},
	{"in_sync_most", PHASE(in_sync.most), NULL},
	{"replicas", PHASE(replicas), NULL},
	{"workloads",
	 VALUE_LIST(struct expected_phase, workloads, n_workloads, &workload_table),
	 NULL},
	JSON_ROW_END,
};
static const struct json_table phase_table = {.name = "expected_phase",
					      .rows = phase_rows};

#define RECORDS(member) VALUE_AT(struct expected_records, member)
static const struct json_row records_rows[] = {
	{"workload", RECORDS(workload), NULL},
	{"lost", RECORDS(may_lose),
	 "share of the simulations in which acknowledged records may be lost; 1 without a claim"},
	{"no_claim", RECORDS(loss_is_unknown),
	 "nothing is known about loss, because a phase has no claim"},
	{"duplicated", RECORDS(may_repeat), "the same of records that are written twice"},
	JSON_ROW_END,
};
static const struct json_table records_table = {.name = "expected_records",
						.rows = records_rows};

struct forecast_json {
	const char *name;
	size_t brokers, controllers;
	const struct expected_phase *phases;
	size_t n_phases;
	struct expected_records *records;
	size_t n_records;
};

#define FORECAST(member) VALUE_AT(struct forecast_json, member)
static const struct json_row forecast_rows[] = {
	{"scenario", FORECAST(name), NULL},
	{"brokers", FORECAST(brokers), NULL},
	{"controllers", FORECAST(controllers), NULL},
	{"phases", VALUE_LIST(struct forecast_json, phases, n_phases, &phase_table),
	 NULL},
	{"records", VALUE_LIST(struct forecast_json, records, n_records, &records_table),
	 "of workloads that produce"},
	JSON_ROW_END,
};
static const struct json_table *const forecast_objects[] = {
	&expected_table, &workload_table, &phase_table, &records_table, NULL};
const struct json_table forecast_table = {
	.name = "forecast", .rows = forecast_rows, .objects = forecast_objects};

void forecast_json(const struct forecast *f, struct strbuf *out)
{
	const struct plan *plan = f->in.plan;
	struct forecast_json j = {.name = plan->name,
				  .brokers = topology_brokers(f->in.topology),
				  .controllers = topology_voters(f->in.topology),
				  .phases = f->phases,
				  .n_phases = plan->n_phases};

	j.records = xcalloc(plan->n_workloads + 1, sizeof(*j.records));
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind == WORKLOAD_PRODUCE)
			j.records[j.n_records++] = f->records[i];
	value_dump(json_table_object(&forecast_table, &j, NULL), out);
	free(j.records);
}
