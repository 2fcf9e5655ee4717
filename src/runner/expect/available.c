/* available - the share of due records that were served in time. */
#include "runner/expect/busy.h"
#include "runner/expect/fields.h"
#include "runner/expect/headline.h"

static struct message availability_format(const struct evaluation *j,
					  const struct target *t, const struct share *s)
{
	int32_t p = evaluation_partition(j);
	struct message who = message_text(t->plan->name);

	if (p != ANY_PARTITION)
		message_append(&who, ", ", findings_target(j->f, t->workload, p));
	if (!s->due)
		return MESSAGE(NO_DEMAND, who);
	return MESSAGE(SERVED_SHARE,
		       message_units("%.3f", share_percent((double)s->served * 1e6 /
							   (double)s->due)),
		       who, s->served, s->due);
}

/* What the first fault did to the last records of the phase before it says nothing about that phase. */
static struct share availability_share(const struct evaluation *j, const struct target *t,
				       uint64_t *out_hit)
{
	struct share s = evaluation_share(j, t);

	*out_hit = s.hit_by_action < s.due ? s.hit_by_action : 0;
	s.due -= *out_hit;
	return s;
}

static void availability_check_limit(struct evaluation *j, const struct target *t,
				     const char *limit, bool at_most)
{
	uint64_t hit;
	struct share s = availability_share(j, t, &hit);
	struct measured_value r = {.at_most = at_most,
				   .limit = (double)evaluation_num(j, limit),
				   .observed = availability_format(j, t, &s),
				   .caveat = evaluation_target_caveat(j, t)};

	if (hit)
		message_append(&r.observed, ", ", MESSAGE(HIT_BY_ACTION, hit));
	if (s.due)
		r.value = (double)s.served * 1e6 / (double)s.due;
	r.brief = MESSAGE(FAILED_AVAILABLE, t->plan->name,
			  message_units("%.5g %%", share_percent(r.value)));
	if (s.served > 0 && s.served < s.due) /* one record more or less */
		r.bar = 1e6 / (double)s.due;
	/* One late record is what any busy machine causes, and a short phase has too few records to allow for it. */
	if (!at_most && r.limit < 1e6 && s.served + 1 == s.due &&
	    t->scheduled_load->late > 0 && s.served > 0 && r.value < r.limit) {
		r.tolerance = r.bar;
		message_append(&r.observed, ", ", MESSAGE_PLAIN(ONE_LATE_RECORD));
	}
	if (at_most && !r.caveat)
		r.caveat = evaluation_sparse_load(j, t, DENSE_NS);
	if (measured_value_passes(&r))
		r.caveat = evaluation_dead_client_caveat(j, t);
	if (!at_most && measured_value_fails(&r))
		r.caveat = busy_unserved_caveat(
			j, t, (1 - r.limit / 1e6) * (double)s.due + (double)hit);
	evaluation_add(j, &r);
}

static struct message availability_percent(int64_t ppm)
{
	return message_units("%g", (double)ppm / 1e4);
}

static void evaluate_availability(struct evaluation *j, struct message *expected)
{
	bool at_most = evaluation_has(j, "at_most");
	const char *limit = at_most ? "at_most" : "at_least";
	struct target t[TARGETS];
	size_t n = evaluation_targets(j, t, TARGETS);

	*expected = MESSAGE(EXPECT_SERVED, evaluation_limits(j, availability_percent),
			    evaluation_subject(j));
	for (size_t i = 0; i < n; i++)
		availability_check_limit(j, &t[i], limit, at_most);
}

static const struct field available_fields[] = {
	FIELD_OPERATION,
	FIELD_WORKLOAD,
	{"partition", FIELD_INT, 0, NULL, NULL,
	 "only this partition of the workload's topic"},
	FIELD_NODE,
	{"at_least", FIELD_PERCENT, 0, NULL, NULL,
	 "minimum share of the scheduled records that succeed in time"},
	{"at_most", FIELD_PERCENT, 0, NULL, NULL,
	 "maximum share; checks that the cluster was unavailable"},
	FIELD_END,
};

static const struct expect_row available_expectation = {
	.name = "available",
	.order = 10,
	.traits = EXPECT_OF_SERVICE | EXPECT_WANTS_MORE | EXPECT_NEEDS_SCHEDULE |
		  EXPECT_OF_SHARE,
	.harm = HARM_ERRORS,
	.bound = BOUND_SHARE,
	.help = "share of the scheduled records that succeeded in time",
	.scope = EXPECT_ANYWHERE,
	.fields = available_fields,
	.shorthand = "at_least",
	.one_of = EXPECT_LIMITS,
	.example = "available: {operation: produce, at_least: 99.9%}",
	.advice = SEARCH_OUTAGES,
	.evaluate = evaluate_availability,
};
EXPECT_REGISTER(available_expectation)
