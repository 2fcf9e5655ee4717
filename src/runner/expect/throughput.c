/* throughput - records served per second, in time or late, by the time of their acknowledgement or receipt. */
#include "runner/expect/busy.h"

/* A bulk workload is judged by the time it took, not by what of the phase it did not need. */
static double seconds_of(const struct evaluation *j, const struct target *t)
{
	const struct perf_finding *b = t->finding->perf;
	int64_t from = j->from_ns, to = j->to_ns;

	if (b && b->from_ns != NEVER) {
		from = b->from_ns > from ? b->from_ns : from;
		to = b->all_sent && b->to_ns < to ? b->to_ns : to;
	}
	return ns_to_s(to - from);
}

/* For how long the workload may be out, and still reach the limit with the records that were due. */
static int64_t throughput_slack_ns(const struct evaluation *j, const struct target *t,
				   double limit)
{
	double seconds = ns_to_s(j->to_ns - j->from_ns),
	       due = (double)t->scheduled_load->due;

	return due > limit * seconds ? (int64_t)((1 - limit * seconds / due) * seconds *
						 (double)NS_PER_S)
				     : 0;
}

static void throughput_check_limit(struct evaluation *j, const struct target *t)
{
	double seconds = seconds_of(j, t);
	double served = (double)t->scheduled_load->answered;
	struct measured_value r = {.limit = (double)evaluation_num(j, "at_least") / 1000,
				   .caveat = evaluation_target_caveat(j, t)};

	if (seconds > 0) {
		r.value = served / seconds;
		r.bar = 1 / seconds; /* one record more or less */
	}
	r.brief = MESSAGE(FAILED_RATE, t->plan->name, message_units("%.1f", r.value));
	r.observed = MESSAGE(RATE, message_units("%.1f", r.value), t->plan->name,
			     message_textf("%.0f", served),
			     message_units("%.1f", seconds));
	if (measured_value_fails(&r))
		r.caveat = busy_backlog_caveat(j, t, throughput_slack_ns(j, t, r.limit));
	evaluation_add(j, &r);
}

static struct message throughput_rate(int64_t millis_per_s)
{
	return message_units("%g", (double)millis_per_s / 1000);
}

static void evaluate_throughput(struct evaluation *j, struct message *expected)
{
	struct target t[TARGETS];
	size_t n = evaluation_targets(j, t, TARGETS);

	*expected = MESSAGE(EXPECT_RATE, evaluation_limits(j, throughput_rate),
			    evaluation_subject(j));
	for (size_t i = 0; i < n; i++)
		throughput_check_limit(j, &t[i]);
}

static const struct field throughput_fields[] = {
	{"workload", FIELD_TEXT, FIELD_REQUIRED, NULL, NULL, "name of the workload"},
	{"at_least", FIELD_RATE, FIELD_REQUIRED, NULL, NULL,
	 "minimum average rate of successful records"},
	FIELD_END,
};

static const struct expect_row throughput_expectation = {
	.name = "throughput",
	.order = 40,
	.traits = EXPECT_OF_SERVICE | EXPECT_WANTS_MORE | EXPECT_OF_RATE |
		  EXPECT_COUNTS_WAITING,
	.harm = HARM_SLOW,
	.bound = BOUND_COUNT,
	.help = "number of successful records per second",
	.scope = EXPECT_ANYWHERE,
	.fields = throughput_fields,
	.example = "throughput: {workload: checkout, at_least: 190/s}",
	.advice = SEARCH_THROUGHPUT,
	.evaluate = evaluate_throughput,
};
EXPECT_REGISTER(throughput_expectation)
