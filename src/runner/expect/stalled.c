/* stalled, and lag with `group` - how long the user's groups and topics stood still, and how far a group was behind. */
#include "model/run/watched.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/culprits.h"
#include "runner/expect/evaluation.h"

/* What the interval of the queries adds to a wait at both its ends. */
#define QUERY_BAR_NS NS_PER_S

typedef void watch_check_fn(struct evaluation *j, const struct subject *s);

static bool expectation_is_of_group(const struct evaluation *j)
{
	return evaluation_has(j, "group");
}

static const char *expectation_watched_name(const struct evaluation *j)
{
	return params_text(&j->x->params, expectation_is_of_group(j) ? "group" : "topic",
			   "");
}

static bool expectation_is_of_all(const struct evaluation *j)
{
	return strcmp(expectation_watched_name(j), WATCHED_ALL) == 0;
}

static struct message expectation_watched_subject(const struct evaluation *j)
{
	if (!expectation_is_of_all(j))
		return watch_subject(expectation_watched_name(j),
				     expectation_is_of_group(j));
	return expectation_is_of_group(j) ? MESSAGE_PLAIN(WATCH_EACH_GROUP)
					  : MESSAGE_PLAIN(WATCH_EACH_TOPIC);
}

static void watches_add_none(struct evaluation *j)
{
	if (!expectation_is_of_all(j))
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED,
				      MESSAGE(WATCH_NEVER_SEEN,
					      expectation_watched_subject(j))));
	else if (!expectation_is_of_group(j))
		evaluation_add_caveat(
			j, caveat_new(CODE_NO_DEMAND, MESSAGE_PLAIN(WATCH_NO_TOPIC)));
	else
		evaluation_add_caveat(j, caveat_new(CODE_HAD_NOTHING_TO_CHECK,
						    MESSAGE_PLAIN(WATCH_NO_GROUP)));
}

static bool watch_starts_after_phase(const struct evaluation *j,
				     const struct watch_finding *w)
{
	return j->x->phase >= 0 && span_ns(w->before_members) &&
	       w->before_members.to_ns >= j->to_ns;
}

/* Adds nothing for one that the expectation is not about. */
static void watch_check_one(struct evaluation *j, const struct subject *s,
			    watch_check_fn *check)
{
	enum subject_kind kind = expectation_is_of_group(j) ? SUBJECT_GROUP
							    : SUBJECT_TOPIC;
	bool is_of_all = expectation_is_of_all(j);

	if (s->kind != kind ||
	    (is_of_all ? !s->is_active
		       : strcmp(s->watch->name, expectation_watched_name(j)) != 0))
		return;
	if (!s->is_measured)
		evaluation_add_caveat(j, caveat_new(CODE_NOT_OBSERVED,
						    watch_unmeasured_message(s->watch)));
	else if (is_of_all && (watch_had_nothing_to_read(s->watch) ||
			       watch_starts_after_phase(j, s->watch)))
		return;
	else if (watch_starts_after_phase(j, s->watch))
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE(WATCH_NO_MEMBER_YET,
								 subject_name(j->f, s))));
	else if (watch_had_nothing_to_read(s->watch))
		evaluation_add_caveat(
			j, caveat_new(CODE_NO_DEMAND, MESSAGE(WATCH_NOTHING_TO_READ,
							      subject_name(j->f, s))));
	else
		check(j, s);
}

static void watches_check(struct evaluation *j, watch_check_fn *check)
{
	for (struct subject s = {0}; subject_next_watched(j->f, &s);)
		watch_check_one(j, &s, check);
	if (!j->any)
		watches_add_none(j);
	if (findings_watch_is_partial(j->f))
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(WATCH_TOO_MANY)));
}

/* ---- stalled ---- */

static struct message stalled_observed(const struct evaluation *j,
				       const struct subject *s,
				       const struct subject_outage *wait)
{
	struct message m;

	if (wait->ns < WAIT_KEPT_NS)
		return watch_steady_message(s->watch, wait->possible_ns);
	m = watch_stall_message(j->f, s->watch, subject_outage_span(wait));
	return j->x->phase < 0 && wait->is_open && subject_unended_outage(j->f, s).is_open
		       ? watch_ending_message(s->watch, m)
		       : m;
}

/* The whole run includes the wait for the application at its end. */
static struct span stalled_scope(const struct evaluation *j)
{
	return j->x->phase < 0 ? ALL_TIME : (struct span){j->from_ns, j->to_ns};
}

/* Why the longest wait may have been longer than it is known to be; or NULL. */
static struct caveat *stalled_caveat(const struct evaluation *j, const struct subject *s,
				     const struct subject_outage *wait, int64_t limit_ns)
{
	struct subject_outage unended = subject_unended_outage(j->f, s);

	if (wait->ns > limit_ns)
		return NULL;
	if (wait->possible_ns > limit_ns + QUERY_BAR_NS)
		return caveat_new(CODE_NOT_OBSERVED,
				  watch_unassigned_message(
					  s->watch, stalled_scope(j),
					  MESSAGE(WATCH_BLIND, subject_name(j->f, s),
						  message_duration(wait->possible_ns))));
	if (j->x->phase < 0 && unended.is_open)
		return caveat_new(
			CODE_NOT_OBSERVED,
			watch_ending_message(
				s->watch,
				watch_stall_message(j->f, s->watch,
						    subject_outage_span(&unended))));
	if (j->x->phase < 0 && !s->watch->is_seen_at_end)
		return caveat_new(CODE_NOT_OBSERVED,
				  MESSAGE(WATCH_BLIND_AT_END, subject_name(j->f, s)));
	return NULL;
}

static void stalled_check_limit(struct evaluation *j, const struct subject *s,
				bool at_most)
{
	struct subject_outage wait = subject_wait_within(s, stalled_scope(j));
	int64_t limit_ns = evaluation_num(j, at_most ? "at_most" : "at_least");
	struct message observed = watch_late_start_message(s->watch, stalled_scope(j),
							   stalled_observed(j, s, &wait));

	evaluation_add(j, &(struct measured_value){
				  .value = (double)wait.ns,
				  .bar = (double)wait.bar_ns,
				  .limit = (double)limit_ns,
				  .at_most = at_most,
				  .observed = observed,
				  .caveat = stalled_caveat(j, s, &wait, limit_ns)});
}

static void stalled_check(struct evaluation *j, const struct subject *s)
{
	if (evaluation_has(j, "at_least"))
		stalled_check_limit(j, s, false);
	if (evaluation_has(j, "at_most"))
		stalled_check_limit(j, s, true);
}

static void evaluate_stalled(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_STALLED, expectation_watched_subject(j),
			    evaluation_limits(j, message_duration));
	watches_check(j, stalled_check);
}

/* ---- lag ---- */

static struct caveat *drained_caveat(const struct watch_finding *w, bool is_exceeded)
{
	if (w->stopped_program)
		return is_exceeded ? caveat_new(CODE_NOT_OBSERVED,
						MESSAGE(WATCH_STOPPED_EARLY,
							w->stopped_program))
				   : NULL;
	if (w->drained != WATCH_UNKNOWN)
		return NULL;
	return caveat_new(
		CODE_NOT_OBSERVED,
		watch_unassigned_message(w, ALL_TIME,
					 MESSAGE(WATCH_BLIND_AT_END, watch_name(w))));
}

/* While the group is not observed, its commits are missing from the lag. */
static int64_t group_lag_seen(const struct watch_finding *w, struct span s)
{
	int64_t most = 0;

	for (size_t i = 0; i < w->n_lags && w->lags[i].at_ns <= s.to_ns; i++) {
		int64_t at_ns = w->lags[i].at_ns;

		if (at_ns >= s.from_ns && w->lags[i].records > most &&
		    !watch_is_unseen_within(w, (struct span){at_ns - NS_PER_S, at_ns}))
			most = w->lags[i].records;
	}
	return most;
}

static void group_lag_check(struct evaluation *j, const struct subject *group)
{
	const struct watch_finding *w = group->watch;
	bool is_drain = lag_is_at_end(j) && j->x->phase < 0;
	struct span s = {lag_is_at_end(j) ? j->to_ns : j->from_ns, j->to_ns};
	int64_t lag = is_drain ? w->end_lag : watch_lag_within(w, s);
	struct measured_value r = {
		.value = (double)lag,
		.limit = (double)evaluation_num(j, "records"),
		.at_most = true,
		.observed = MESSAGE(WATCH_LAG, subject_name(j->f, group), lag)};

	r.observed = watch_late_start_message(w, s, r.observed);
	if (is_drain)
		r.caveat = drained_caveat(w, r.value > r.limit);
	else if (watch_is_unseen_within(w, s) &&
		 group_lag_seen(w, s) <= evaluation_num(j, "records"))
		r.caveat = caveat_new(
			CODE_NOT_OBSERVED,
			watch_unassigned_message(
				w, s,
				MESSAGE(WATCH_PARTLY_SEEN, subject_name(j->f, group))));
	evaluation_add(j, &r);
}

void evaluate_group_lag(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_GROUP_LAG, expectation_watched_subject(j),
			    evaluation_count(evaluation_num(j, "records")));
	if (lag_is_at_end(j))
		*expected = MESSAGE(EXPECT_GROUP_LAG_END, *expected);
	watches_check(j, group_lag_check);
}

struct span expectation_failure_of_watch(const struct findings *f,
					 const struct expect_plan *x,
					 const struct subject *s)
{
	struct evaluation j = evaluation_of(f, x, false);
	bool is_of_stall = expect_is(x, EXPECT_OF_STALL);
	struct subject_outage wait;

	watch_check_one(&j, s, is_of_stall ? stalled_check : group_lag_check);
	evaluation_release(&j);
	if (j.verdict != VERDICT_FAIL || !j.at_most)
		return (struct span){0, 0};
	if (!is_of_stall)
		return (struct span){j.from_ns, j.to_ns};
	wait = subject_wait_within(s, stalled_scope(&j));
	return subject_outage_span(&wait);
}

static const struct field stalled_fields[] = {
	{"group", FIELD_TEXT, 0, NULL, NULL,
	 "a group of your application, or all: the longest time in which a partition had lag and no commit"},
	{"topic", FIELD_TEXT, 0, NULL, NULL,
	 "a topic of your application, or all: the longest time without a new record"},
	{"at_most", FIELD_DURATION, 0, NULL, NULL, "upper limit, at least 1s"},
	{"at_least", FIELD_DURATION, 0, NULL, NULL,
	 "lower limit, at least 1s; checks that the fault had an effect"},
	FIELD_END,
};

static const struct expect_row stalled_expectation = {
	.name = "stalled",
	.order = 290,
	.traits = EXPECT_OF_STALL | EXPECT_COUNTS_WAITING,
	.harm = HARM_OUTAGE,
	.bound = BOUND_TIME,
	.help = "longest time in which a group or topic of your application stalled",
	.scope = EXPECT_ANYWHERE,
	.fields = stalled_fields,
	.one_of = "group|topic",
	.some_of = EXPECT_LIMITS,
	.example = "stalled: {group: worker, at_most: 30s}",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_STALLS,
	.evaluate = evaluate_stalled,
};
EXPECT_REGISTER(stalled_expectation)
