#include "predict/report/check_json.h"

#include "base/mem.h"
#include "predict/report/forecast_json.h"

struct checked_case_json {
	const char *phase, *workload, *result;
	struct expected_outage expected;
	struct checked_outage observed;
	int64_t late_after_ns;
	bool is_early;
};

#define CHECKED(member) VALUE_AT(struct checked_case_json, member)
static const struct json_row checked_rows[] = {
	{"phase", CHECKED(phase), NULL},
	{"workload", CHECKED(workload), NULL},
	{"expected", VALUE_EXPECTED(struct checked_case_json, expected),
	 "null: there is no rule for it"},
	{"observed_s", VALUE_SECONDS(struct checked_case_json, observed.observed_ns),
	 "longest outage of one partition; 0: none"},
	{"bar_s", VALUE_SECONDS(struct checked_case_json, observed.bar_ns),
	 "its error bar"},
	{"to_end", CHECKED(observed.is_to_end), "it lasted to the end of the phase"},
	{"late_after_s", VALUE_SECONDS(struct checked_case_json, late_after_ns),
	 "what is shorter is no outage"},
	{"before_actions", CHECKED(is_early), "the phase is before the first fault"},
	{"result", CHECKED(result),
	 "right, wrong, undecided (only the error bar reaches the prediction), no claim, "
	 "or - (nothing to compare)"},
	JSON_ROW_END,
};
static const struct json_table checked_table = {.name = "checked_case",
						.rows = checked_rows};

struct checked_loss_json {
	struct checked_loss loss;
	const char *result;
};

#define LOSS(member) VALUE_AT(struct checked_loss_json, member)
static const struct json_row checked_loss_rows[] = {
	{"workload", LOSS(loss.workload), NULL},
	{"may_lose", LOSS(loss.may_lose),
	 "false: the rules say that no acknowledged record is lost"},
	{"lost", LOSS(loss.lost), "number of acknowledged records that were lost"},
	{"result", LOSS(result),
	 "right, wrong, no claim, or - (not all records were read back)"},
	JSON_ROW_END,
};
static const struct json_table checked_loss_table = {.name = "checked_loss",
						     .rows = checked_loss_rows};

struct check_json {
	size_t right, wrong, undecided, no_claim;
	struct checked_case_json *cases;
	size_t n_cases;
	struct checked_loss_json *records;
	size_t n_records;
};

#define CHECK(member) VALUE_AT(struct check_json, member)
static const struct json_row check_rows[] = {
	{"right", CHECK(right), "number of cases, from the first fault on"},
	{"wrong", CHECK(wrong), NULL},
	{"undecided", CHECK(undecided), NULL},
	{"no_claim", CHECK(no_claim), NULL},
	{"cases", VALUE_LIST(struct check_json, cases, n_cases, &checked_table),
	 "each phase with each workload"},
	{"records",
	 VALUE_LIST(struct check_json, records, n_records, &checked_loss_table),
	 "of workloads that produce"},
	JSON_ROW_END,
};
static const struct json_table *const check_objects[] = {&expected_table, &checked_table,
							 &checked_loss_table, NULL};
const struct json_table forecast_check_table = {
	.name = "forecast_check", .rows = check_rows, .objects = check_objects};

static struct checked_case_json checked_case_of(const struct forecast_check *o,
						size_t phase, size_t workload)
{
	const struct plan *plan = &o->findings->run->header.plan;
	const struct checked_outage *c = &o->cells[phase * plan->n_workloads + workload];
	struct checked_case_json j = {
		.phase = plan->phases[phase].name,
		.workload = plan->workloads[workload].name,
		.result = agreement_name(c->agreement),
		.observed = *c,
		.late_after_ns = plan->workloads[workload].late_after_ns,
		.is_early = phase < o->first_phase};

	if (o->forecast.phases) /* else the run is too large for a forecast */
		j.expected = o->forecast.phases[phase].workloads[workload];
	return j;
}

void forecast_check_json(const struct forecast_check *o, struct strbuf *out)
{
	const struct plan *plan = &o->findings->run->header.plan;
	struct check_json j = {.right = o->count[AGREES] - o->count_early[AGREES],
			       .wrong = o->count[DIFFERS] - o->count_early[DIFFERS],
			       .undecided = o->count[UNDECIDED] -
					    o->count_early[UNDECIDED],
			       .no_claim = o->count[NO_CLAIM] - o->count_early[NO_CLAIM],
			       .n_cases = plan->n_phases * plan->n_workloads};

	j.cases = xcalloc(j.n_cases + 1, sizeof(*j.cases));
	for (size_t i = 0; i < j.n_cases; i++)
		j.cases[i] = checked_case_of(o, i / plan->n_workloads,
					     i % plan->n_workloads);
	for (size_t i = 0; i < o->n_losses; i++)
		*GROW(j.records, j.n_records) = (struct checked_loss_json){
			o->losses[i], agreement_name(o->losses[i].agreement)};
	value_dump(json_table_object(&forecast_check_table, &j, NULL), out);
	free(j.cases);
	free(j.records);
}
