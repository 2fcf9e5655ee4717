/* lag - how far a consuming workload was behind. */
#include "runner/analyse/common/lag.h"
#include "base/mem.h"
#include "runner/expect/busy.h"

bool lag_is_at_end(const struct evaluation *j)
{
	return strcmp(params_text(&j->x->params, "at", "any"), "end") == 0;
}

/* "2 records behind (ledger)". */
static struct message lag_message(const struct evaluation *j, struct message amount,
				  bool is_records)
{
	message_append(&amount, " ",
		       is_records ? message_pair("records behind", "записей отставания")
				  : message_pair("behind", "отставания"));
	message_append(&amount, "", evaluation_subject(j));
	return amount;
}

static void lag_check_limit(struct evaluation *j, const struct target *t,
			    const struct consumer_lag *lag, bool is_records)
{
	bool at_end = lag_is_at_end(j);
	uint64_t records = at_end ? lag->end_records : lag->records;
	int64_t ns = at_end ? lag->end_ns : lag->ns;
	struct measured_value r = {
		.value = is_records ? (double)records : (double)ns,
		.limit = (double)evaluation_num(j, is_records ? "records" : "time"),
		.at_most = true,
		.observed = lag_message(
			j, is_records ? message_number(records) : message_duration(ns),
			is_records)};

	r.brief = is_records
			  ? MESSAGE(FAILED_LAG_RECORDS, t->plan->name, records)
			  : MESSAGE(FAILED_LAG_TIME, t->plan->name, message_duration(ns));
	/* Of producers with `records` or acks=0, only those of the warm-up are known. */
	if (lag->due == 0 || t->finding->run.due == 0)
		r.caveat = caveat_new(
			CODE_NO_DEMAND,
			MESSAGE(NO_RECORDS_SCHEDULED,
				params_text(&j->x->params, "workload", "")));
	if (measured_value_fails(&r)) /* the share of the wait that the limit allows */
		r.caveat = busy_backlog_caveat(j, t,
					       (int64_t)((double)ns * r.limit / r.value));
	evaluation_add(j, &r);
}

static struct message lag_expected(const struct evaluation *j)
{
	bool has_records = evaluation_has(j, "records");
	int64_t ns = evaluation_num(j, "time");
	struct message all = MESSAGE(
		AT_MOST, has_records ? evaluation_count(evaluation_num(j, "records"))
				     : message_duration(ns));

	all = lag_message(j, all, has_records);
	if (has_records && evaluation_has(j, "time"))
		message_append(&all, ", ", MESSAGE(AT_MOST, message_duration(ns)));
	if (lag_is_at_end(j))
		message_append(&all, " ", message_pair("at the end", "в конце"));
	return all;
}

static void evaluate_lag(struct evaluation *j, struct message *expected)
{
	struct consumer_lag lag;
	struct target t;

	if (evaluation_has(j, "group")) {
		evaluate_group_lag(j, expected);
		return;
	}
	*expected = lag_expected(j);
	if (evaluation_targets(j, &t, 1) == 0 || t.plan->kind != WORKLOAD_CONSUME)
		return; /* a garbled plan */
	lag = findings_lag(j->f, t.workload, j->from_ns, j->to_ns);
	if (evaluation_has(j, "records"))
		lag_check_limit(j, &t, &lag, true);
	if (evaluation_has(j, "time"))
		lag_check_limit(j, &t, &lag, false);
}

static const struct field lag_fields[] = {
	{"workload", FIELD_TEXT, 0, NULL, NULL, "the consuming workload"},
	{"group", FIELD_TEXT, 0, NULL, NULL,
	 "instead of a workload: a consumer group of your application, or all; by its committed offsets"},
	{"records", FIELD_INT, 0, NULL, NULL,
	 "maximum number of acknowledged records that it has not received yet"},
	{"time", FIELD_DURATION, 0, NULL, NULL,
	 "maximum time for which such a record waits"},
	{"at", FIELD_CHOICE, 0, "any", "any|end",
	 "any: during the whole phase or run; end: only at its end"},
	FIELD_END,
};

static const struct expect_row lag_expectation = {
	.name = "lag",
	.order = 280,
	.traits = EXPECT_OF_CONSUMERS | EXPECT_OF_LAG | EXPECT_COUNTS_WAITING,
	.harm = HARM_SLOW,
	.bound = BOUND_COUNT,
	.help = "how far the workload's consumers are behind the producers",
	.scope = EXPECT_ANYWHERE,
	.fields = lag_fields,
	.one_of = "workload|group",
	.some_of = "records|time",
	.example = "lag: {workload: ledger, records: 1000, time: 10s}",
	.outage_limits = "time",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_DELAYS,
	.evaluate = evaluate_lag,
};
EXPECT_REGISTER(lag_expectation)
