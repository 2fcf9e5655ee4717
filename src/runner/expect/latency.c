/* latency - the time from a record's due time to its response, or to its receipt (end_to_end). */
#include "runner/expect/busy.h"
#include "runner/expect/fields.h"

static const struct {
	const char *name;
	unsigned permyriad;
} points[] = {
	{"p50", 5000}, {"p95", 9500}, {"p99", 9900}, {"p99.9", 9990}, {"max", 10000}};

static struct message latency_point_name(size_t point)
{
	return strcmp(points[point].name, "max") == 0 ? MESSAGE_PLAIN(LATENCY_LONGEST)
						      : message_text(points[point].name);
}

/* A percentile is read from buckets: at most a 32nd too high (base/hist.h); the maximum is exact. */
static double latency_error_bar(size_t point, int64_t ns)
{
	return points[point].permyriad == 10000 ? 0 : (double)ns / 32;
}

/* Records without a response may have any latency, so they must be too few to move the percentile. Rejected ones
 * have none, and the others must be the majority. */
static struct caveat *latency_find_unserved(const struct target *t, size_t point)
{
	const struct scheduled_load *d = t->scheduled_load;
	uint64_t never = d->rejected + d->unknown;

	if (d->unknown * 10000 <= d->hit_by_action * 10000 +
					  d->due * (10000 - points[point].permyriad) &&
	    never <= d->hit_by_action + d->due / 2)
		return NULL;
	return caveat_new(CODE_THIN_DEMAND,
			  MESSAGE(MANY_UNSERVED, t->plan->name, never, d->due));
}

static void latency_check_limit(struct evaluation *j, const struct target *t,
				size_t point)
{
	const struct scheduled_load *d = t->scheduled_load;
	const struct hist *h = evaluation_num(j, "end_to_end") ? d->end_to_end
							       : d->latency;
	int64_t ns = h ? hist_percentile(h, points[point].permyriad) : -1;
	uint64_t never = d->rejected + d->unknown;
	struct measured_value r = {.value = (double)ns,
				   .limit = (double)evaluation_num(j, points[point].name),
				   .at_most = true,
				   .caveat = evaluation_target_caveat(j, t)};

	if (ns < 0) {
		r.observed = MESSAGE(NONE_SERVED, t->plan->name);
		if (!r.caveat)
			r.caveat = caveat_new(CODE_NO_DEMAND,
					      MESSAGE(NO_RECORD_SERVED, t->plan->name));
		evaluation_add(j, &r);
		return;
	}
	r.bar = latency_error_bar(point, ns);
	r.brief = MESSAGE(FAILED_LATENCY, t->plan->name, latency_point_name(point),
			  message_duration(ns));
	r.observed = never ? MESSAGE(LATENCY_SEEN_SOME, latency_point_name(point),
				     message_duration(ns), t->plan->name, never)
			   : MESSAGE(LATENCY_SEEN, latency_point_name(point),
				     message_duration(ns), t->plan->name);
	if (measured_value_passes(&r))
		r.caveat = evaluation_dead_client_caveat(j, t);
	if (measured_value_passes(&r))
		r.caveat = latency_find_unserved(t, point);
	if (measured_value_fails(&r))
		r.caveat = h == d->end_to_end
				   ? busy_backlog_caveat(j, t, (int64_t)r.limit)
				   : busy_latency_caveat(j, t, points[point].permyriad,
							 (int64_t)r.limit);
	evaluation_add(j, &r);
}

static void evaluate_latency(struct evaluation *j, struct message *expected)
{
	struct message limits = MESSAGE_NONE;
	struct target t[TARGETS];
	size_t n = evaluation_targets(j, t, TARGETS);

	for (size_t p = 0; p < ARRAY_LEN(points); p++) {
		if (!evaluation_has(j, points[p].name))
			continue;
		message_append(&limits, ", ",
			       MESSAGE(LATENCY_LIMIT, latency_point_name(p),
				       MESSAGE(AT_MOST, message_duration(evaluation_num(
								j, points[p].name)))));
		for (size_t i = 0; i < n; i++)
			latency_check_limit(j, &t[i], p);
	}
	if (evaluation_num(j, "end_to_end"))
		message_append(&limits, " ", MESSAGE_PLAIN(END_TO_END_LIMITS));
	message_append(&limits, "", evaluation_subject(j));
	*expected = limits;
}

static const struct field latency_fields[] = {
	FIELD_OPERATION,
	FIELD_WORKLOAD,
	{"p50", FIELD_DURATION, 0, NULL, NULL, "upper limit for the median latency"},
	{"p95", FIELD_DURATION, 0, NULL, NULL,
	 "upper limit for 95% of the successful records"},
	{"p99", FIELD_DURATION, 0, NULL, NULL,
	 "upper limit for 99% of the successful records"},
	{"p99.9", FIELD_DURATION, 0, NULL, NULL,
	 "upper limit for 99.9% of the successful records"},
	{"max", FIELD_DURATION, 0, NULL, NULL, "upper limit for every successful record"},
	{"end_to_end", FIELD_BOOL, 0, NULL, NULL,
	 "true: of consumers, from a record's scheduled time at its producer to its receipt; default: from its acknowledgement"},
	FIELD_END,
};

static const struct expect_row latency_expectation = {
	.name = "latency",
	.order = 30,
	.traits = EXPECT_OF_SERVICE | EXPECT_OF_LATENCY,
	.harm = HARM_SLOW,
	.bound = BOUND_TIME,
	.help = "latency of the successful records, counted from their scheduled time",
	.scope = EXPECT_ANYWHERE,
	.fields = latency_fields,
	.some_of = "p50|p95|p99|p99.9|max",
	.example = "latency: {operation: produce, p99: 250ms, max: 5s}",
	.outage_limits = "p99 p99.9 max",
	.advice = SEARCH_DELAYS,
	.evaluate = evaluate_latency,
};
EXPECT_REGISTER(latency_expectation)
