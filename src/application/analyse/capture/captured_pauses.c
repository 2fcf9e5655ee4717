/* captured_pauses.c - when a captured client was not served, and whether it came back after each fault. */
#include "application/analyse/capture/captured_run.h"
#include "base/mem.h"
#include "base/sort.h"
#include "model/plan/program.h"
#include "runner/analyse/common/faults.h"

/* A client's last success may be a little before or after the fault that stops it. */
#define PAUSE_FAULT_SLACK_NS (500 * NS_PER_MS)

/* Of one client. */
struct activity {
	/* Both of writes, then of fetches. Troubles are errors, and requests that waited. */
	struct spans served[2], troubled[2];
	struct fetch_progress progress;
};

/* A connection with neither is mostly that to the coordinator of a group. */
static bool note_is_of_fetches(const struct capture_note *n,
			       const struct seen_connection *s)
{
	if (n->kind != NOTED_WAITING &&
	    (n->request == CAPTURED_PRODUCE || captured_request_is_fetch(n->request)))
		return captured_request_is_fetch(n->request);
	if (n->request == CAPTURED_INIT_PRODUCER_ID || n->request == CAPTURED_END_TXN)
		return false;
	return s->produce < 0 && s->client->fetches;
}

static struct fetch_progress note_progress(const struct capture_note *n)
{
	return n->value ? (struct fetch_progress){n->at_ns, NEVER}
			: (struct fetch_progress){NEVER, n->at_ns};
}

static void activities_collect(struct captured_run *run, struct activity *all)
{
	for (const struct capture_note *n = run->files.notes;
	     n && n < run->files.notes + run->files.n_notes; n++) {
		const struct seen_connection *s;
		struct activity *a;
		struct spans *to;

		if (n->kind != NOTED_SERVED && n->kind != NOTED_WAITING &&
		    n->kind != NOTED_ERROR && n->kind != NOTED_PROGRESS)
			continue;
		s = captured_connection(run, n->connection);
		if (!s || !s->client)
			continue;
		a = &all[s->client - run->out->clients];
		if (n->kind == NOTED_PROGRESS) {
			s->client->has_read_to_end = fetch_progress_add(&a->progress,
									note_progress(n));
			continue;
		}
		to = (n->kind == NOTED_SERVED ? a->served : a->troubled) +
		     note_is_of_fetches(n, s);
		*GROW(to->at, to->len) = (struct span){n->at_ns, n->until_ns};
	}
}

/* Else the client would pass for one that may be idle for so long. */
static bool pause_is_of_rehearsal(const struct findings *f, struct span gap)
{
	int64_t resumed_ns = gap.to_ns < ns_min(f->first_fault_ns, f->end_ns)
				     ? run_mark_ns(f, MARK_RESUMED)
				     : NEVER;

	return resumed_ns != NEVER && gap.from_ns < resumed_ns;
}

static void client_find_pauses(const struct captured_run *run, struct captured_client *c,
			       const struct activity *a, bool is_of_fetches)
{
	const struct spans *served = &a->served[is_of_fetches];

	for (size_t i = 0; i < served->len; i++) {
		bool is_open = i + 1 == served->len;
		const struct span *paused = findings_pause_at(run->f,
							      served->at[i].to_ns);
		struct span gap = {paused ? paused->to_ns : served->at[i].to_ns,
				   is_open ? run->f->end_ns : served->at[i + 1].from_ns};
		const struct span *trouble = spans_first_until(
			&a->troubled[is_of_fetches], gap.from_ns + 1);
		struct symptom symptom = {.onset = {gap.from_ns - PAUSE_FAULT_SLACK_NS,
						    gap.from_ns + PAUSE_FAULT_SLACK_NS},
					  .later_ns = span_ns(gap) -
						      PAUSE_FAULT_SLACK_NS};

		if (gap.to_ns - gap.from_ns < CLIENT_PAUSE_LEAST_NS ||
		    gap.to_ns <= run->f->begin_ns || gap.from_ns >= run->f->end_ns ||
		    pause_is_of_rehearsal(run->f, gap))
			continue;
		*GROW(c->pauses, c->n_pauses) = (struct client_pause){
			.is_of_fetches = is_of_fetches,
			.outage = {.from_ns = gap.from_ns,
				   .from_latest_ns = gap.from_ns,
				   .to_earliest_ns = gap.to_ns,
				   .to_ns = gap.to_ns,
				   .open = is_open,
				   .may_be_idle = !trouble ||
						  trouble->from_ns >= gap.to_ns,
				   .action = fault_behind(run->f, symptom).action}};
	}
}

static void client_find_returns(const struct captured_run *run, struct captured_client *c,
				const struct spans *served, bool is_of_fetches)
{
	FOR_EACH_OBSERVATION (fault, &run->faults, SEEN_FAULT) {
		int64_t effective_ns = run->f->actions[fault->action].effective_ns;
		int64_t since_ns = fault->to_ns != NOT_ENDED ? fault->to_ns
				   : effective_ns != NEVER   ? effective_ns
							     : fault->from_ns;
		const struct span *back = spans_first_until(served, since_ns);

		if (fault->from_ns < served->at[0].from_ns || since_ns > run->f->end_ns)
			continue;
		*GROW(c->returns, c->n_returns) = (struct client_return){
			.is_of_fetches = is_of_fetches,
			.action = fault->action,
			.since_ns = since_ns,
			.back_ns = !back                      ? NEVER
				   : back->from_ns > since_ns ? back->from_ns
							      : since_ns};
	}
}

static int pauses_compare_starts(const void *left, const void *right)
{
	const struct client_pause *a = left, *b = right;

	return (a->outage.from_ns > b->outage.from_ns) -
	       (a->outage.from_ns < b->outage.from_ns);
}

static void client_read_activity(const struct captured_run *run,
				 struct captured_client *c, struct activity *a)
{
	for (size_t role = 0; role < ARRAY_LEN(a->served); role++) {
		struct spans *served = &a->served[role];

		spans_join(served);
		spans_join(&a->troubled[role]);
		if (!served->len)
			continue;
		if (c->first_success_ns == NEVER ||
		    served->at[0].from_ns < c->first_success_ns)
			c->first_success_ns = served->at[0].from_ns;
		if (served->at[served->len - 1].to_ns > c->last_success_ns)
			c->last_success_ns = served->at[served->len - 1].to_ns;
		client_find_pauses(run, c, a, role);
		client_find_returns(run, c, served, role);
	}
	sort_nearly(c->pauses, c->n_pauses, sizeof(*c->pauses), pauses_compare_starts);
}

void captured_find_pauses(struct captured_run *run)
{
	struct activity *all = xcalloc(run->out->n_clients + 1, sizeof(*all));

	for (size_t i = 0; i < run->out->n_clients; i++)
		all[i].progress = FETCH_PROGRESS_NONE;
	activities_collect(run, all);
	for (size_t i = 0; i < run->out->n_clients; i++) {
		client_read_activity(run, &run->out->clients[i], &all[i]);
		for (size_t role = 0; role < ARRAY_LEN(all->served); role++) {
			free(all[i].served[role].at);
			free(all[i].troubled[role].at);
		}
	}
	free(all);
}
