#include "predict/report/sweep_json.h"

#include "base/mem.h"
#include "predict/report/forecast_json.h"

#define MEASURED(member) VALUE_AT(struct sweep_outage, member)
static const struct json_row measured_rows[] = {
	{"outage_s", VALUE_SECONDS(struct sweep_outage, ns),
	 "longest outage of one partition; 0: none"},
	{"bar_s", VALUE_SECONDS(struct sweep_outage, bar_ns), "its error bar"},
	{"to_end", MEASURED(is_to_end), "it lasted to the end of the phase"},
	{"targets", MEASURED(targets), "number of partitions with an outage"},
	{"lost", MEASURED(lost), "number of acknowledged records that were lost"},
	JSON_ROW_END,
};
static const struct json_table measured_table = {.name = "measured",
						 .rows = measured_rows};

static json_t *measured_json_make(UNUSED const void *context, const void *at)
{
	const struct sweep_outage *outage = *(const struct sweep_outage *const *)at;

	return outage ? json_table_object(&measured_table, outage, NULL) : json_null();
}

struct sweep_case_json {
	const char *cluster, *fault, *acks;
	struct expected_outage expected;
	bool may_lose;
	const char *no_claim;
	int replicas;
	const struct sweep_outage *measured; /* NULL: there is no result */
	const char *run, *why;
};

#define CASE(member) VALUE_AT(struct sweep_case_json, member)
static const struct json_row case_rows[] = {
	{"cluster", CASE(cluster), NULL},
	{"fault", CASE(fault), NULL},
	{"acks", CASE(acks), "all or 1"},
	{"expected", VALUE_EXPECTED(struct sweep_case_json, expected), NULL},
	{"may_lose", CASE(may_lose),
	 "acknowledged records may be lost; also true without a claim"},
	{"no_claim", VALUE_OR_NULL(struct sweep_case_json, no_claim),
	 "what there is no rule for; null: there is a claim"},
	{"replicas", CASE(replicas), "of the topic in this cluster"},
	{"measured",
	 VALUE_BY(struct sweep_case_json, measured, "measured?", measured_json_make),
	 "null: there is no result"},
	{"run", VALUE_OR_NULL(struct sweep_case_json, run),
	 "run directory; null: not run"},
	{"inconclusive", VALUE_OR_NULL(struct sweep_case_json, why),
	 "why the run has no result"},
	JSON_ROW_END,
};
static const struct json_table case_table = {.name = "case", .rows = case_rows};

struct sweep_json {
	double length_s;
	int partitions, replicas;
	struct sweep_case_json *cases;
	size_t n_cases;
};

static const struct json_row sweep_rows[] = {
	{"length_s", VALUE_AT(struct sweep_json, length_s),
	 "of the phase with the failure"},
	{"partitions", VALUE_AT(struct sweep_json, partitions), NULL},
	{"replicas", VALUE_AT(struct sweep_json, replicas),
	 "in clusters with enough brokers"},
	{"cases", VALUE_LIST(struct sweep_json, cases, n_cases, &case_table), NULL},
	JSON_ROW_END,
};
static const struct json_table *const sweep_objects[] = {&expected_table, &measured_table,
							 &case_table, NULL};
const struct json_table sweep_table_json = {
	.name = "sweep", .rows = sweep_rows, .objects = sweep_objects};

static struct sweep_case_json case_json_of(const struct sweep *s, size_t fault,
					   enum sweep_acks acks)
{
	const struct sweep_cell *c = &s->cells[acks][fault];
	const struct sweep_result *r = &s->results[fault];

	return (struct sweep_case_json){
		.cluster = s->name,
		.fault = sweep_faults[fault].name,
		.acks = acks == SWEEP_ALL ? "all" : "1",
		.expected = c->outage,
		.may_lose = c->may_lose,
		.no_claim = c->no_claim,
		.replicas = s->replicas,
		.measured = r->state == SWEEP_MEASURED ? &r->outage[acks] : NULL,
		.run = r->run,
		.why = r->why,
	};
}

void sweep_json(const struct sweep_table *t, struct strbuf *out)
{
	struct sweep_json j = {.length_s = ns_to_s(SWEEP_PHASE_NS),
			       .partitions = SWEEP_PARTITIONS,
			       .replicas = SWEEP_REPLICAS};

	j.cases = xcalloc(t->n * sweep_fault_count() * SWEEP_ACKS + 1, sizeof(*j.cases));
	for (size_t i = 0; i < t->n; i++)
		for (size_t f = 0; f < sweep_fault_count(); f++)
			for (enum sweep_acks a = 0; sweep_shows(t, f) && a < SWEEP_ACKS;
			     a++)
				j.cases[j.n_cases++] = case_json_of(&t->clusters[i], f,
								    a);
	value_dump(json_table_object(&sweep_table_json, &j, NULL), out);
	free(j.cases);
}
