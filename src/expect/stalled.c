/* stalled, and lag with `group` - how long the user's groups and topics stood still, and how far a group was behind. */
#include "analyse/application/stalls.h"
#include "expect/evaluation.h"
#include "model/run/watched.h"

/* What the interval of the queries adds to a wait at both its ends. */
#define QUERY_BAR_NS NS_PER_S

typedef void watch_check_fn(struct evaluation *j, const struct watch_finding *w);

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

static struct message watch_name(const struct watch_finding *w)
{
	return watch_subject(w->name, w->is_group);
}

/* An application may have no group, but one without any records was not tested. */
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
		evaluation_add(j, &(struct measured_value){
					  .at_most = true,
					  .observed = MESSAGE_PLAIN(WATCH_NO_GROUP)});
}

static void watches_check(struct evaluation *j, watch_check_fn *check)
{
	for (size_t i = 0; i < j->f->n_watches; i++) {
		const struct watch_finding *w = &j->f->watches[i];

		if (w->is_group != expectation_is_of_group(j) ||
		    (expectation_is_of_all(j)
			     ? !w->is_active
			     : strcmp(w->name, expectation_watched_name(j)) != 0))
			continue;
		if (!w->is_measured)
			evaluation_add_caveat(
				j, caveat_new(CODE_NOT_OBSERVED,
					      MESSAGE(WATCH_NO_COMMITS, watch_name(w))));
		else if (w->is_group && !w->records && !w->n_waits &&
			 !expectation_is_of_all(j))
			evaluation_add_caveat(j, caveat_new(CODE_NO_DEMAND,
							    MESSAGE(WATCH_NOTHING_TO_READ,
								    watch_name(w))));
		else
			check(j, w);
	}
	if (!j->any)
		watches_add_none(j);
	if (findings_watch_is_partial(j->f))
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(WATCH_TOO_MANY)));
}

static struct span scope_part(const struct evaluation *j, struct span s)
{
	return j->x->phase < 0 ? s : span_within(s, (struct span){j->from_ns, j->to_ns});
}

/* ---- stalled ---- */

struct scope_waits {
	/* the one that is certainly the longest; NULL: none */
	const struct outage *longest;
	struct span sure;
	int64_t possible_ns;
};

static struct scope_waits scope_waits_of(const struct evaluation *j,
					 const struct watch_finding *w)
{
	struct scope_waits all = {0};

	for (size_t i = 0; i < w->n_waits; i++) {
		struct span sure = scope_part(j, outage_sure(&w->waits[i]));
		int64_t possible_ns = span_ns(
			scope_part(j, outage_possible(&w->waits[i])));

		if (span_ns(sure) > span_ns(all.sure)) {
			all.longest = &w->waits[i];
			all.sure = sure;
		}
		if (possible_ns > all.possible_ns)
			all.possible_ns = possible_ns;
	}
	/* A group may have had lag all the time in which its topics were not seen. */
	for (size_t i = 0; w->is_group && i < w->unseen.len; i++)
		if (span_ns(scope_part(j, w->unseen.at[i])) > all.possible_ns)
			all.possible_ns = span_ns(scope_part(j, w->unseen.at[i]));
	return all;
}

static struct message stalled_observed(const struct evaluation *j,
				       const struct watch_finding *w,
				       const struct scope_waits *waits)
{
	struct message m;

	if (!waits->longest || span_ns(waits->sure) < WAIT_KEPT_NS)
		return watch_steady_message(w, WAIT_KEPT_NS);
	m = watch_stall_message(j->f, w, waits->sure);
	return j->x->phase < 0 && w->unended && waits->longest->open
		       ? watch_ending_message(w, m)
		       : m;
}

/* Why the longest wait may have been longer than it is known to be; or NULL. */
static struct caveat *stalled_caveat(const struct evaluation *j,
				     const struct watch_finding *w,
				     const struct scope_waits *waits, int64_t limit_ns)
{
	if (span_ns(waits->sure) > limit_ns)
		return NULL;
	if (waits->possible_ns > limit_ns + QUERY_BAR_NS)
		return caveat_new(CODE_NOT_OBSERVED,
				  MESSAGE(WATCH_BLIND, watch_name(w),
					  message_duration(waits->possible_ns)));
	if (j->x->phase < 0 && w->unended)
		return caveat_new(CODE_NOT_OBSERVED,
				  watch_ending_message(
					  w, watch_stall_message(
						     j->f, w, outage_sure(w->unended))));
	if (j->x->phase < 0 && !w->is_seen_at_end)
		return caveat_new(CODE_NOT_OBSERVED,
				  MESSAGE(WATCH_BLIND_AT_END, watch_name(w)));
	return NULL;
}

static void stalled_check_limit(struct evaluation *j, const struct watch_finding *w,
				bool at_most)
{
	struct scope_waits waits = scope_waits_of(j, w);
	int64_t limit_ns = evaluation_num(j, at_most ? "at_most" : "at_least");

	evaluation_add(j, &(struct measured_value){
				  .value = (double)span_ns(waits.sure),
				  .bar = waits.longest ? (double)STALL_BAR_NS : 0,
				  .limit = (double)limit_ns,
				  .at_most = at_most,
				  .observed = stalled_observed(j, w, &waits),
				  .caveat = stalled_caveat(j, w, &waits, limit_ns)});
}

static void stalled_check(struct evaluation *j, const struct watch_finding *w)
{
	if (evaluation_has(j, "at_least"))
		stalled_check_limit(j, w, false);
	if (evaluation_has(j, "at_most"))
		stalled_check_limit(j, w, true);
}

void evaluate_stalled(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_STALLED, expectation_watched_subject(j),
			    evaluation_limits(j, message_duration));
	watches_check(j, stalled_check);
}

/* ---- lag ---- */

static bool group_lag_is_at_end(const struct evaluation *j)
{
	return strcmp(params_text(&j->x->params, "at", "any"), "end") == 0;
}

static struct caveat *drained_caveat(const struct watch_finding *w, bool is_exceeded)
{
	if (w->stopped_program)
		return is_exceeded ? caveat_new(CODE_NOT_OBSERVED,
						MESSAGE(WATCH_STOPPED_EARLY,
							message_text(w->stopped_program)))
				   : NULL;
	return w->drained == WATCH_UNKNOWN
		       ? caveat_new(CODE_NOT_OBSERVED,
				    MESSAGE(WATCH_BLIND_AT_END, watch_name(w)))
		       : NULL;
}

static void group_lag_check(struct evaluation *j, const struct watch_finding *w)
{
	bool is_drain = group_lag_is_at_end(j) && j->x->phase < 0;
	struct span s = {group_lag_is_at_end(j) ? j->to_ns : j->from_ns, j->to_ns};
	int64_t lag = is_drain ? w->end_lag : watch_lag_within(w, s);
	struct measured_value r = {.value = (double)lag,
				   .limit = (double)evaluation_num(j, "records"),
				   .at_most = true,
				   .observed = MESSAGE(WATCH_LAG, watch_name(w),
						       message_number((uint64_t)lag))};

	if (is_drain)
		r.caveat = drained_caveat(w, r.value > r.limit);
	else if (watch_is_unseen_within(w, s))
		r.caveat = caveat_new(CODE_NOT_OBSERVED,
				      MESSAGE(WATCH_PARTLY_SEEN, watch_name(w)));
	evaluation_add(j, &r);
}

void evaluate_group_lag(struct evaluation *j, struct message *expected)
{
	*expected = MESSAGE(EXPECT_GROUP_LAG, expectation_watched_subject(j),
			    evaluation_count(evaluation_num(j, "records")));
	if (group_lag_is_at_end(j))
		*expected = MESSAGE(EXPECT_GROUP_LAG_END, *expected);
	watches_check(j, group_lag_check);
}
