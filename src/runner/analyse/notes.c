/* notes.c - notes for the reports on what limits the meaning of the numbers. */
#include "runner/analyse/notes.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/cluster/clocks.h"
#include "runner/analyse/cluster/lapsed_fault.h"
#include "runner/analyse/common/series.h"
#include "runner/analyse/findings/phase_name.h"

/* Shorter observer gaps and clock drifts are not noted. */
#define GAP_WORTH_A_NOTE_NS    (500 * NS_PER_MS)
#define DRIFT_WORTH_A_NOTE_NS  (50 * NS_PER_MS)
#define HIDDEN_WORTH_A_NOTE_NS NS_PER_S
enum { EVENT_NOTES = 50 };

static void notes_append(struct findings *f, struct message m)
{
	*GROW(f->notes, f->n_notes) = m;
}

static struct message notes_time(const struct findings *f, int64_t at_ns)
{
	return message_at(at_ns - f->begin_ns);
}

static void notes_append_run(struct findings *f)
{
	const struct run *run = f->run;
	size_t torn = 0;

	if (!run->ended)
		notes_append(f, MESSAGE_PLAIN(NOTE_INTERRUPTED));
	if (run->torn_lines)
		notes_append(f, MESSAGE(NOTE_TORN_STREAMS, run->torn_lines));
	for (size_t i = 0; i < run->n_ledgers; i++)
		torn += run->ledgers[i].torn_bytes > 0;
	if (torn)
		notes_append(f, MESSAGE(NOTE_TORN_LEDGERS, torn));
	if (run->new_lines)
		notes_append(f, MESSAGE(NOTE_NEW_EVENTS, run->new_lines));
}

static void notes_append_phases(struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_phases; i++)
		if (!f->phases[i].begun)
			notes_append(f, MESSAGE(PHASE_NOT_STARTED,
						message_phase_name(&plan->phases[i])));
}

static void notes_append_actions(struct findings *f)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		char *why;

		if (!f->actions[i].failed)
			continue;
		why = action_outcome_text(&f->actions[i]);
		notes_append(f, MESSAGE(NOTE_ACTION_FAILED, f->actions[i].kind,
					notes_time(f, f->actions[i].done_ns),
					message_recorded(why)));
		free(why);
	}
}

static void notes_append_workload(struct findings *f, size_t i, const struct records *r)
{
	const struct workload_plan *p = &f->run->header.plan.workloads[i];
	const struct workload_finding *w = &f->workloads[i];

	if (!w->measurable)
		notes_append(f, MESSAGE(NOT_ACKNOWLEDGED, p->name));
	else if (w->late_after_too_small)
		notes_append(f, MESSAGE(NOTE_LATE_AFTER, p->name,
					message_duration(p->late_after_ns),
					message_duration(w->steady_p99_ns)));
	for (size_t k = 0; k < p->n_config_warnings; k++)
		if (p->config_warnings[k].text)
			notes_append(
				f, MESSAGE(NOTE_CONFIG, p->name,
					   message_recorded(p->config_warnings[k].text)));
	if (w->run.missing)
		notes_append(f, MESSAGE(NOTE_MISSING_ROWS, p->name, w->run.missing));
	if (r->twice)
		notes_append(f, MESSAGE(NOTE_REPEATED_ROWS, p->name, r->twice));
	if (r->first && r->len > r->first[r->n_partitions])
		notes_append(f, MESSAGE(NOTE_UNASSIGNED_RECORDS, p->name,
					r->len - r->first[r->n_partitions]));
}

static void notes_append_hidden_end(struct findings *f, size_t i)
{
	const struct window *w = findings_longest(&f->workloads[i], ANY_PARTITION,
						  f->begin_ns, f->end_ns)
					 .window;

	if (w && w->hidden_ns > HIDDEN_WORTH_A_NOTE_NS)
		notes_append(f, MESSAGE(RECOVERY_HIDDEN,
					f->run->header.plan.workloads[i].name,
					message_duration(w->hidden_ns)));
}

/* The note about the interruption covers the last seconds. */
static void notes_append_unanswered(struct findings *f, size_t i)
{
	const struct workload_plan *p = &f->run->header.plan.workloads[i];
	struct span unrecorded = f->workloads[i].unrecorded;

	if (span_ns(unrecorded) > UNFLUSHED_NS + p->late_after_ns)
		notes_append(f, MESSAGE(NOTE_UNANSWERED, p->name,
					notes_time(f, unrecorded.from_ns)));
}

static void notes_append_perf(struct findings *f, const struct workload_plan *p,
			      const struct perf_finding *b)
{
	if (b->from_ns == NEVER) {
		notes_append(f, MESSAGE(NOTE_PERF_NOT_STARTED, p->name, p->records));
		return;
	}
	if (!b->all_sent)
		notes_append(f,
			     MESSAGE(NOTE_PERF_INCOMPLETE, p->name, b->sent, p->records));
	if (b->generator_bound)
		notes_append(f, MESSAGE(NOTE_PERF_GENERATOR, p->name));
}

static void notes_append_observer(struct findings *f)
{
	for (size_t i = 0; i < f->n_gaps; i++) {
		int64_t length = f->gaps[i].to_ns - f->gaps[i].from_ns;

		if (length > GAP_WORTH_A_NOTE_NS)
			notes_append(f,
				     MESSAGE(MONITORING_GAP_AT, message_duration(length),
					     notes_time(f, f->gaps[i].from_ns)));
	}
}

static bool event_is_docker_action(const struct event *ev, const char *word)
{
	return ev->kind == EVENT_ENGINE && ev->name && strcmp(ev->name, word) == 0;
}

/* Docker may report it for several processes of one node: one death is one note. */
static bool is_first_oom(const struct timeline *t, size_t i)
{
	for (size_t k = i; k-- > 0;) {
		if (t->at[k].node != t->at[i].node)
			continue;
		if (event_is_docker_action(&t->at[k], "oom"))
			return false;
		if (event_is_docker_action(&t->at[k], "start"))
			break;
	}
	return true;
}

static void notes_append_oom(struct findings *f, size_t i)
{
	const struct event *ev = &f->run->timeline.at[i];
	const struct node *n = topology_any_by_id(&f->run->header.topology, ev->node);

	if (event_is_docker_action(ev, "oom") && is_first_oom(&f->run->timeline, i))
		notes_append(f, MESSAGE(NOTE_OUT_OF_MEMORY, n ? n->name : "a node",
					notes_time(f, ev->at_ns)));
}

static bool event_is_clock_drift(const struct event *ev)
{
	return ev->kind == EVENT_RUN && ev->text && strcmp(ev->text, "end") == 0 &&
	       (ev->late_ns > DRIFT_WORTH_A_NOTE_NS ||
		ev->late_ns < -DRIFT_WORTH_A_NOTE_NS);
}

static struct message notes_sentence(const struct event *ev)
{
	struct fact russian = {.id = ev->fact.id};
	struct message m = message_recorded(ev->text);

	if (fact_id(&ev->fact) == FACT_NONE)
		return m;
	for (size_t i = 0; i < ev->fact.values.len; i++) {
		struct message value = message_recorded(ev->fact.values.item[i].text);

		params_set(&russian.values, ev->fact.values.item[i].name, value.ru, 0);
	}
	m.ru = message_pool_keep(fact_sentence(&russian, LANG_RU));
	params_release(&russian.values);
	return m;
}

static struct message notes_fatal_error(const struct event *ev)
{
	struct message m = message_text(ev->name);

	message_append(&m, ": ", notes_sentence(ev));
	return m;
}

static void notes_append_event(struct findings *f, const struct event *ev)
{
	if (ev->kind == EVENT_NOTE && fact_is_for_account(&ev->fact))
		return;
	if (ev->kind == EVENT_NOTE && ev->text)
		notes_append(f, MESSAGE(RECORDED_AT, notes_sentence(ev),
					notes_time(f, ev->at_ns)));
	else if (ev->text && ev->name && fact_is_fatal(&ev->fact))
		notes_append(f, MESSAGE(RECORDED_AT, notes_fatal_error(ev),
					notes_time(f, ev->at_ns)));
	else if (event_is_clock_drift(ev))
		notes_append(f, MESSAGE(NOTE_WALL_CLOCK,
					message_duration(ev->late_ns < 0 ? -ev->late_ns
									 : ev->late_ns)));
}

/* Until when it was silent: NEVER: to the end. */
static int64_t host_recovered_ns(const struct timeline *t, size_t i)
{
	for (size_t k = i + 1; k < t->len; k++)
		if (t->at[k].kind == EVENT_HOST && t->at[k].up && t->at[k].name &&
		    strcmp(t->at[k].name, t->at[i].name) == 0)
			return t->at[k].at_ns;
	return NEVER;
}

static void notes_append_host(struct findings *f, size_t i)
{
	const struct event *ev = &f->run->timeline.at[i];
	int64_t back;

	if (ev->kind != EVENT_HOST || ev->up || !ev->name)
		return;
	back = host_recovered_ns(&f->run->timeline, i);
	notes_append(f,
		     MESSAGE(NOTE_HOST_SILENT,
			     ev->name[0] ? MESSAGE(ENGINE_OF_HOST, ev->name)
					 : MESSAGE_PLAIN(ENGINE),
			     notes_time(f, ev->at_ns),
			     back == NEVER ? MESSAGE_PLAIN(THE_END) : notes_time(f, back),
			     ev->text ? message_recorded(ev->text)
				      : MESSAGE_PLAIN(NO_REASON_GIVEN)));
}

static struct message notes_clock_offset(int64_t offset_ns)
{
	if (offset_ns == 0)
		return MESSAGE_PLAIN(CLOCK_AGREED);
	return offset_ns < 0 ? MESSAGE(CLOCK_BEHIND, message_duration(-offset_ns))
			     : MESSAGE(CLOCK_AHEAD, message_duration(offset_ns));
}

static void notes_append_clocks(struct findings *f)
{
	for (size_t i = 0; i < f->n_clocks; i++) {
		const struct clock_finding *c = &f->clocks[i];

		notes_append(f, MESSAGE(NOTE_CLOCK,
					*c->host ? MESSAGE(HOST, c->host)
						 : MESSAGE_PLAIN(ENGINE),
					notes_clock_offset(c->last_ns), c->measured,
					message_duration(c->moved_ns),
					message_duration(c->unsure_ns)));
	}
}

static void notes_append_events(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	size_t before = f->n_notes;

	for (size_t i = 0; i < t->len && f->n_notes < before + EVENT_NOTES; i++) {
		notes_append_event(f, &t->at[i]);
		notes_append_oom(f, i);
		notes_append_host(f, i);
	}
}

/* Known defects of the client library in use; load/ wrote them into the header. */
static void notes_append_client(struct findings *f)
{
	const struct params *env = &f->run->header.environment;

	for (size_t i = 0; i < env->len; i++)
		if (str_starts(env->item[i].name, "librdkafka artefact") ||
		    str_starts(env->item[i].name, "artefact."))
			notes_append(f, MESSAGE(NOTE_CLIENT,
						message_recorded(env->item[i].text)));
}

void find_notes(struct findings *f, const struct records *records)
{
	notes_append_run(f);
	notes_append_phases(f);
	notes_append_actions(f);
	if (f->lapse)
		notes_append(f, lapsed_fault_message(f));
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++) {
		notes_append_workload(f, i, &records[i]);
		notes_append_hidden_end(f, i);
		notes_append_unanswered(f, i);
		if (f->workloads[i].perf)
			notes_append_perf(f, &f->run->header.plan.workloads[i],
					  f->workloads[i].perf);
	}
	notes_append_observer(f);
	notes_append_clocks(f);
	notes_append_events(f);
	notes_append_client(f);
	if (findings_lack_read_back(f))
		notes_append(f, MESSAGE_PLAIN(READ_BACK_NOTE));
}
