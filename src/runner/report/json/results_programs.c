/* results_programs.c - the tables of results.json for the user's programs, groups and topics. */
#include "model/run/watched.h"
#include "runner/analyse/programs/programs.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/report/json/results.h"

static json_t *program_name_json(UNUSED const void *context, const void *finding)
{
	return value_text(((const struct program_finding *)finding)->plan->name);
}

static json_t *program_service_json(UNUSED const void *context, const void *finding)
{
	const struct workload_plan *w = ((const struct program_finding *)finding)->plan;

	return value_text(program_is_service(w) ? w->target : NULL);
}

#define PROGRAM_AT(member) VALUE_AT(struct program_finding, member)
static const struct json_row program_result_rows[] = {
	{"name", VALUE_MADE("s", program_name_json), "of the workload"},
	{"service", VALUE_MADE("s?", program_service_json),
	 "null: a program on this machine"},
	{"exits", PROGRAM_AT(exits), "how often it ended by itself, and was not to"},
	{"finished_ns", VALUE_INSTANT(struct program_finding, finished_ns),
	 "when it ended as `finite` allows"},
	{"ignored_stop", PROGRAM_AT(ignored_stop), "it had to be killed after SIGTERM"},
	JSON_ROW_END,
};
const struct json_table program_table = {.name = "program", .rows = program_result_rows};

json_t *programs_json(const void *context, const void *findings)
{
	const struct findings *f = findings;
	size_t n = f->run->header.plan.n_programs;

	return n ? json_table_list(&program_table, f->programs, n, sizeof(*f->programs),
				   context)
		 : NULL;
}

#define STALL_AT(member) VALUE_AT(struct outage, member)
static const struct json_row stall_rows[] = {
	{"from_ns", STALL_AT(from_latest_ns), "it certainly lasted from here"},
	{"to_ns", STALL_AT(to_earliest_ns), "to here"},
	{"earliest_ns", STALL_AT(from_ns), "it may have begun as early"},
	{"latest_ns", STALL_AT(to_ns), "and ended as late"},
	{"open", STALL_AT(open), "it had not ended when the observation ended"},
	{"action", VALUE_KNOWN(struct outage, action),
	 "index in `actions` of the fault that it began with, or else of the last one before it"},
	JSON_ROW_END,
};
const struct json_table stall_table = {.name = "stall", .rows = stall_rows};

static json_t *watch_answer_json(UNUSED const void *context, const void *answer)
{
	enum watch_answer a = *(const enum watch_answer *)answer;

	return a == WATCH_UNKNOWN ? json_null() : json_boolean(a == WATCH_YES);
}

static json_t *watch_kind_json(UNUSED const void *context, const void *is_group)
{
	return json_string(*(const bool *)is_group ? "group" : "topic");
}

static json_t *watch_longest_json(UNUSED const void *context, const void *finding)
{
	const struct watch_finding *w = finding;

	return w->is_measured
		       ? json_integer(w->longest ? span_ns(outage_sure(w->longest)) : 0)
		       : json_null();
}

static json_t *watch_stalls_ended_json(UNUSED const void *context, const void *finding)
{
	const struct watch_finding *w = finding;

	return w->is_measured && w->is_seen_at_end ? json_boolean(!w->unended)
						   : json_null();
}

static json_t *watch_end_lag_json(UNUSED const void *context, const void *finding)
{
	const struct watch_finding *w = finding;

	return w->drained == WATCH_UNKNOWN ? json_null() : json_integer(w->end_lag);
}

static json_t *watch_lags_json(const void *context, const void *finding)
{
	const struct findings *f = results_findings(context);
	const struct watch_finding *w = finding;
	json_t *all = json_array();
	int64_t before = 0;

	for (size_t i = 0, next = 0; w->is_group && w->is_measured && i < f->n_buckets;
	     i++) {
		int64_t from_ns = f->begin_ns + (int64_t)i * f->bucket_ns, most;

		while (next < w->n_lags && w->lags[next].at_ns <= from_ns)
			before = w->lags[next++].records;
		for (most = before;
		     next < w->n_lags && w->lags[next].at_ns < from_ns + f->bucket_ns;) {
			before = w->lags[next++].records;
			most = before > most ? before : most;
		}
		value_push(all, json_integer(most));
	}
	return all;
}

static json_t *watch_growth_json(UNUSED const void *context, const void *finding)
{
	const struct watch_finding *w = finding;

	return w->is_group ? json_null() : json_integer(topic_growth(w));
}

static json_t *watch_phase_growth_json(const void *context, const void *finding)
{
	const struct findings *f = results_findings(context);
	const struct watch_finding *w = finding;
	json_t *all = json_array();

	for (size_t i = 0; !w->is_group && i < f->run->header.plan.n_phases; i++) {
		const struct phase_finding *p = &f->phases[i];
		struct span s = {p->begin_ns, p->end_ns};
		int64_t records = p->begun ? topic_growth_within(f, w, s) : -1;

		value_push(all, records < 0 ? json_null() : json_integer(records));
	}
	return all;
}

#define WATCH_AT(member) VALUE_AT(struct watch_finding, member)
#define WATCH_ANSWER(member) \
	VALUE_BY(struct watch_finding, member, "b?", watch_answer_json)
static const struct json_row watched_result_rows[] = {
	{"name", WATCH_AT(name), NULL},
	{"kind", VALUE_BY(struct watch_finding, is_group, "s", watch_kind_json),
	 "group or topic"},
	{"share_group", WATCH_AT(is_share_group),
	 "its acknowledged records count as committed"},
	{"active", WATCH_AT(is_active), "`all` in an expectation includes it"},
	{"records", WATCH_AT(records), "written to the topic, or committed by the group"},
	{"got", VALUE_MADE("i?", watch_growth_json),
	 "of a topic: `records` without those that were cut off again"},
	{"got_by_phase", VALUE_MADE("[i?]", watch_phase_growth_json),
	 "null: not observed"},
	{"usual_wait_ns", VALUE_KNOWN(struct watch_finding, usual_ns),
	 "longest wait before the first fault"},
	{"longest_stall_ns", VALUE_MADE("i?", watch_longest_json),
	 "its certain part; see `not_observed`. null: a group that commits no offsets"},
	{"stalls", VALUE_LIST(struct watch_finding, stalls, n_stalls, &stall_table),
	 "waits that are clearly longer than usual"},
	{"not_observed", VALUE_SPANS(struct watch_finding, unseen.at, unseen.len),
	 "when the brokers could not be asked"},
	{"came_back", VALUE_MADE("b?", watch_stalls_ended_json),
	 "all its stalls have ended; null: not observed"},
	{"drained", WATCH_ANSWER(drained),
	 "the group has caught up after the last phase"},
	{"end_lag", VALUE_MADE("i?", watch_end_lag_json),
	 "records that it has not committed then"},
	{"overtaken", WATCH_AT(overtaken),
	 "records that were seen to be deleted before the group had committed them"},
	{"lag", VALUE_MADE("[i]", watch_lags_json),
	 "of a group: the greatest that was seen in each bucket"},
	{"topics", VALUE_PLAIN_LIST(struct watch_finding, topics.items, topics.len),
	 "that the group reads"},
	{"clients", VALUE_PLAIN_LIST(struct watch_finding, clients.items, clients.len),
	 "client ids of its members"},
	JSON_ROW_END,
};
const struct json_table watched_table = {.name = "watched", .rows = watched_result_rows};

json_t *watched_json(const void *context, const void *findings)
{
	const struct findings *f = findings;

	if (!plan_watches(&f->run->header.plan))
		return NULL;
	return json_table_list(&watched_table, f->watches, f->n_watches,
			       sizeof(*f->watches), context);
}
