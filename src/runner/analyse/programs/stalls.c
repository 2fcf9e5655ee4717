#include "runner/analyse/programs/stalls.h"

#include "base/mem.h"
#include "model/run/client_habits.h"
#include "model/run/watched.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/programs/programs.h"
#include "runner/analyse/programs/waits.h"

/* If no wait of a group was seen before the faults, it has the default of its library, or commits still more rarely. */
static int64_t watch_usual_ns(const struct watch_finding *w)
{
	if (w->usual_ns >= 0 || !w->is_group)
		return ns_max(w->usual_ns, 0);
	for (size_t i = 0; i < w->clients.len; i++)
		if (client_commit_ns(w->clients.items[i]) > AUTO_COMMIT_NS)
			return ns_max(w->repeated_ns,
				      client_commit_ns(w->clients.items[i]));
	return ns_max(w->repeated_ns, AUTO_COMMIT_NS);
}

int64_t stall_threshold_ns(const struct watch_finding *w)
{
	int64_t usual_ns = watch_usual_ns(w);

	return ns_max(usual_ns + usual_ns / 4 + STALL_MARGIN_NS, STALL_LEAST_NS);
}

/* A wait begins with the last progress, which can be up to a usual wait before its fault. */
static int stall_find_fault(const struct findings *f, const struct outage *s,
			    int64_t threshold_ns)
{
	struct symptom symptom = {
		.onset = {s->from_ns, ns_min(s->from_latest_ns + threshold_ns, s->to_ns)},
		.earlier_ns = HOWEVER_LONG};

	return fault_behind(f, symptom).action;
}

static int stall_compare(const void *left, const void *right)
{
	const struct outage *a = left, *b = right;
	const struct span sure[] = {outage_sure(a), outage_sure(b)};
	const struct span possible[] = {outage_possible(a), outage_possible(b)};
	int order = span_compare(&sure[0], &sure[1]);

	order = order ? order : span_compare(&possible[0], &possible[1]);
	return order ? order : (int)a->open - (int)b->open;
}

static void watch_add_stall(struct watch_finding *w, const struct outage *wait)
{
	struct outage *last = w->n_stalls ? &w->stalls[w->n_stalls - 1] : NULL;

	if (!w->longest || span_ns(outage_sure(wait)) > span_ns(outage_sure(w->longest)))
		w->longest = wait;
	if (wait->open && !w->unended)
		w->unended = wait;
	if (!last || wait->from_latest_ns > last->to_earliest_ns) {
		*GROW(w->stalls, w->n_stalls) = *wait;
		return;
	}
	last->from_ns = ns_min(last->from_ns, wait->from_ns);
	last->to_earliest_ns = ns_max(last->to_earliest_ns, wait->to_earliest_ns);
	last->to_ns = ns_max(last->to_ns, wait->to_ns);
	last->open |= wait->open;
}

/* ---- waits that the scenario itself explains ---- */

static bool silence_is_finish(const struct findings *f, const struct outage *s)
{
	for (size_t i = 0; s->open && i < f->run->header.plan.n_programs; i++)
		if (f->programs[i].finished_ns != NEVER &&
		    llabs(f->programs[i].finished_ns - s->from_latest_ns) <=
			    PROGRAM_FINISHES_NS)
			return true;
	return false;
}

/* A script that wrote the last record and finished has nothing to write until it is run again. */
static void silence_begin_with_rerun(const struct program_finding *p,
				     struct watch_finding *w, struct outage *s)
{
	for (size_t i = 0; p->plan->program_role != PROGRAM_CONSUMER && i < p->n_spans;
	     i++) {
		const struct program_span *rest = &p->spans[i];

		if (rest->state != PROGRAM_HAS_FINISHED || rest->to_ns > s->to_ns ||
		    rest->to_ns <= s->from_latest_ns ||
		    llabs(rest->from_ns - s->from_latest_ns) > STALL_LEAST_NS)
			continue;
		*GROW(w->between_runs.at, w->between_runs.len) = (struct span){
			s->from_latest_ns, rest->to_ns};
		s->from_ns = s->from_latest_ns = ns_min(rest->to_ns, s->to_earliest_ns);
		return;
	}
}

/* A program that the end of the run stopped with the producers, although it may be a consumer; or NULL. */
static const char *program_stopped_early(const struct findings *f, int64_t stop_ns)
{
	for (size_t i = 0; stop_ns != NEVER && i < f->run->header.plan.n_programs; i++) {
		const struct program_finding *p = &f->programs[i];

		if (p->plan->program_role == PROGRAM_ROLE_UNKNOWN &&
		    !plan_has_ids(&f->run->header.plan) && !program_is_service(p->plan) &&
		    program_state_at(p, stop_ns) == PROGRAM_RUNS)
			return p->plan->name;
	}
	return NULL;
}

static void watch_excuse_waits(const struct findings *f, struct watch_finding *w)
{
	int64_t stop_ns = run_mark_ns(f, MARK_STOPPING);
	const char *stopped = w->is_group ? program_stopped_early(f, stop_ns) : NULL;
	size_t n = 0;

	for (size_t i = 0; w->is_measured && i < w->n_waits; i++) {
		struct outage s = w->waits[i];

		if (stopped && s.open && s.to_earliest_ns > stop_ns)
			s.to_earliest_ns = s.to_ns = stop_ns;
		for (size_t k = 0; !w->is_group && k < f->run->header.plan.n_programs;
		     k++)
			silence_begin_with_rerun(&f->programs[k], w, &s);
		if (w->is_group || !silence_is_finish(f, &s))
			w->waits[n++] = s;
	}
	w->n_waits = n;
	if (w->drained == WATCH_NO)
		w->stopped_program = stopped;
}

static enum comeback watch_comeback(const struct findings *f,
				    const struct watch_finding *w)
{
	struct absence a = {.has_lag = w->is_group};

	if (!w->is_measured || !w->is_seen_at_end)
		return COMEBACK_UNKNOWN;
	if (!w->unended)
		return COMEBACK_YES;
	a.span = (struct span){w->unended->from_latest_ns, f->end_ns};
	return comeback_after(f, a) == COMEBACK_NO ? COMEBACK_NO : COMEBACK_UNKNOWN;
}

static void watch_find_stalls(const struct findings *f, struct watch_finding *w)
{
	int64_t threshold_ns = stall_threshold_ns(w);

	watch_excuse_waits(f, w);
	spans_join(&w->unseen);
	spans_join(&w->between_runs);
	if (w->n_waits > 1)
		qsort(w->waits, w->n_waits, sizeof(*w->waits), stall_compare);
	for (size_t i = 0; i < w->n_waits; i++) {
		w->waits[i].action = stall_find_fault(f, &w->waits[i], threshold_ns);
		if (span_ns(outage_sure(&w->waits[i])) > threshold_ns)
			watch_add_stall(w, &w->waits[i]);
	}
	w->comeback = watch_comeback(f, w);
	if (w->unended)
		w->stopped_program = NULL;
	if (w->stopped_program)
		w->drained = WATCH_UNKNOWN;
}

/* ---- all of them ---- */

static void watch_release(struct watch_finding *w)
{
	free(w->name);
	free(w->waits);
	free(w->stalls);
	free(w->unseen.at);
	free(w->between_runs.at);
	free(w->lags);
	free(w->growth);
	text_list_release(&w->clients);
	text_list_release(&w->hosts);
	text_list_release(&w->topics);
}

/* Topics come before the groups that read them. */
static int watch_compare(const void *a, const void *b)
{
	const struct watch_finding *x = a, *y = b;

	return x->is_group != y->is_group ? (int)x->is_group - (int)y->is_group
					  : strcmp(x->name, y->name);
}

void find_watches(struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	size_t n = 0;

	if (!plan_watches(plan))
		return;
	find_waits(f);
	for (size_t i = 0; i < f->n_watches; i++)
		if (f->watches[i].is_group ||
		    plan_watches_topic(plan, f->watches[i].name))
			f->watches[n++] = f->watches[i];
		else
			watch_release(&f->watches[i]);
	f->n_watches = n;
	if (n > 1)
		qsort(f->watches, n, sizeof(*f->watches), watch_compare);
	for (size_t i = 0; i < n; i++)
		watch_find_stalls(f, &f->watches[i]);
}

void release_watches(struct findings *f)
{
	for (size_t i = 0; i < f->n_watches; i++)
		watch_release(&f->watches[i]);
	free(f->watches);
}

const struct watch_finding *findings_watch(const struct findings *f, const char *name,
					   bool is_group)
{
	for (size_t i = 0; i < f->n_watches; i++)
		if (f->watches[i].is_group == is_group &&
		    strcmp(f->watches[i].name, name) == 0)
			return &f->watches[i];
	return NULL;
}

int64_t watch_lag_within(const struct watch_finding *w, struct span s)
{
	int64_t most = 0;

	for (size_t i = 0; i < w->n_lags && w->lags[i].at_ns <= s.to_ns; i++)
		if (w->lags[i].at_ns <= s.from_ns || w->lags[i].records > most)
			most = w->lags[i].records;
	return most;
}

/* When a topic got no records: by its offsets, or by the workload that writes it. The caller frees `at`. */
static struct spans topic_silences(const struct findings *f, const char *name)
{
	const struct watch_finding *topic = findings_watch(f, name, false);
	const struct plan *plan = &f->run->header.plan;
	struct spans silent = {0};

	for (size_t k = 0; topic && k < topic->n_stalls; k++)
		*GROW(silent.at, silent.len) = outage_sure(&topic->stalls[k]);
	for (size_t i = 0; !topic && i < plan->n_workloads; i++) {
		if (plan->workloads[i].kind != WORKLOAD_PRODUCE ||
		    strcmp(plan->workloads[i].topic, name) != 0)
			continue;
		for (size_t k = 0; k < f->workloads[i].n_all; k++)
			*GROW(silent.at, silent.len) = f->workloads[i].all[k];
		break;
	}
	return silent;
}

/* Takes both. */
static struct spans spans_within_silences(struct spans all, struct spans silent)
{
	struct spans parts = {0};

	for (size_t i = 0; i < all.len; i++)
		for (size_t k = 0; k < silent.len; k++) {
			struct span part = span_within(all.at[i], silent.at[k]);

			if (span_ns(part) > STALL_LEAST_NS)
				*GROW(parts.at, parts.len) = part;
		}
	free(all.at);
	free(silent.at);
	return parts;
}

struct spans watch_idle_spans(const struct findings *f, const struct watch_finding *w)
{
	struct spans idle = {0};

	for (size_t i = 0; i < w->between_runs.len; i++)
		*GROW(idle.at, idle.len) = w->between_runs.at[i];

	for (size_t i = 0; w->topics.len && i < w->n_lags; i++)
		if (w->lags[i].records == 0)
			*GROW(idle.at, idle.len) = (struct span){
				w->lags[i].at_ns,
				i + 1 < w->n_lags ? w->lags[i + 1].at_ns : NOT_ENDED};
	for (size_t i = 0; i < w->topics.len; i++)
		idle = spans_within_silences(idle, topic_silences(f, w->topics.items[i]));
	return idle;
}

bool watch_is_unseen_within(const struct watch_finding *w, struct span s)
{
	for (size_t i = 0; i < w->unseen.len; i++)
		if (w->unseen.at[i].from_ns <= s.to_ns &&
		    w->unseen.at[i].to_ns >= s.from_ns)
			return true;
	return false;
}

struct span watch_stall_within(const struct watch_finding *w, struct span s)
{
	struct span longest = {0};

	for (size_t i = 0; i < w->n_stalls; i++) {
		struct span part = span_within(outage_sure(&w->stalls[i]), s);

		if (span_ns(part) >= WAIT_KEPT_NS && span_ns(part) > span_ns(longest))
			longest = part;
	}
	return longest;
}

bool watch_stalls_at(const struct watch_finding *w, int64_t at_ns)
{
	for (const struct outage *s = w->stalls; s && s < w->stalls + w->n_stalls; s++)
		if (s->from_latest_ns < at_ns && (s->open || s->to_ns > at_ns))
			return true;
	return false;
}

struct span watch_ended_stall(const struct watch_finding *w, struct span part,
			      int64_t by_ns)
{
	for (const struct outage *s = w->stalls; s && s < w->stalls + w->n_stalls; s++)
		if (!s->open && s->to_ns <= by_ns &&
		    span_ns(span_within(outage_sure(s), part)) > 0)
			return outage_sure(s);
	return (struct span){0};
}

static int64_t topic_growth_before(const struct watch_finding *w, int64_t at_ns)
{
	size_t n = 0;

	while (n < w->n_growth && w->growth[n].at_ns < at_ns)
		n++;
	return n ? w->growth[n - 1].records : 0;
}

int64_t topic_growth(const struct watch_finding *w)
{
	return w->n_growth ? w->growth[w->n_growth - 1].records : 0;
}

int64_t topic_growth_within(const struct findings *f, const struct watch_finding *w,
			    struct span phases)
{
	int64_t to_ns = phases.to_ns;

	for (size_t i = f->run->header.plan.n_phases; i-- > 0;)
		if (f->phases[i].begun && f->phases[i].begin_ns >= phases.to_ns)
			to_ns = f->phases[i].begin_ns;
	if (watch_is_unseen_within(w, (struct span){phases.from_ns, phases.from_ns}) ||
	    watch_is_unseen_within(w, (struct span){to_ns, to_ns}))
		return -1;
	return topic_growth_before(w, to_ns) - topic_growth_before(w, phases.from_ns);
}

bool watch_had_nothing_to_read(const struct watch_finding *w)
{
	return w->is_group && !w->records && !w->n_waits && !span_ns(w->unassigned);
}

bool findings_watch_is_partial(const struct findings *f)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_NOTE &&
		    fact_id(&t->at[i].fact) == FACT_TOO_MANY_WATCHED)
			return true;
	return false;
}

struct message watch_subject(const char *name, bool is_group)
{
	char *shown = watched_shown_name(name);
	struct message m = message_text(shown);

	free(shown);
	return is_group ? MESSAGE(WATCH_GROUP, m) : MESSAGE(WATCH_TOPIC, m);
}

struct message watch_name(const struct watch_finding *w)
{
	struct message m = watch_subject(w->name, w->is_group);

	return w->is_share_group ? MESSAGE(WATCH_SHARE_GROUP, m) : m;
}

struct message watch_stall_message(const struct findings *f,
				   const struct watch_finding *w, struct span s)
{
	struct message values[] = {watch_name(w), message_duration(span_ns(s)),
				   message_at(s.from_ns - f->begin_ns), MESSAGE_NONE};

	return message_make(w->is_group ? MSG_WATCH_GROUP_STALL : MSG_WATCH_TOPIC_STALL,
			    values);
}

struct message watch_steady_message(const struct watch_finding *w, int64_t most_ns)
{
	struct message values[] = {watch_name(w),
				   message_duration(ns_max(most_ns, WAIT_KEPT_NS)),
				   MESSAGE_NONE};

	return message_make(w->is_group ? MSG_WATCH_GROUP_STEADY : MSG_WATCH_TOPIC_STEADY,
			    values);
}

struct message watch_unmeasured_message(const struct watch_finding *w)
{
	return w->is_share_group ? MESSAGE(WATCH_NO_ACKNOWLEDGEMENTS, watch_name(w))
				 : MESSAGE(WATCH_NO_COMMITS, watch_name(w));
}

struct message watch_unassigned_message(const struct watch_finding *w, struct span s,
					struct message before)
{
	if (!span_ns(span_within(w->unassigned, s)))
		return before;
	return MESSAGE(WATCH_UNASSIGNED, before,
		       message_duration(span_ns(w->unassigned)));
}

struct message watch_late_start_message(const struct watch_finding *w, struct span s,
					struct message before)
{
	if (!span_ns(span_within(w->before_members, s)))
		return before;
	return MESSAGE(WATCH_LATE_START, before, message_at(span_ns(w->before_members)));
}

struct message watch_ending_message(const struct watch_finding *w, struct message before)
{
	enum msg_id id = MSG_WATCH_BACK_UNKNOWN;

	if (w->comeback == COMEBACK_YES)
		id = w->is_group ? MSG_WATCH_GROUP_BACK : MSG_WATCH_TOPIC_BACK;
	else if (w->comeback == COMEBACK_NO)
		id = w->is_group ? MSG_WATCH_GROUP_GONE : MSG_WATCH_TOPIC_GONE;
	else if (w->unended && w->is_seen_at_end)
		id = w->is_group ? MSG_WATCH_GROUP_NOT_YET : MSG_WATCH_TOPIC_NOT_YET;
	return MESSAGE_OF(id, before);
}
