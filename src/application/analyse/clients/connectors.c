
#include "application/analyse/clients/client_returns.h"
#include "application/analyse/clients/poisoned.h"
#include "base/mem.h"
#include "base/secret.h"
#include "model/kafka/log_cause.h"
#include "model/run/client_habits.h"

enum { TRACE_LINE_CHARS = 300 };

/* ---- states ---- */

/* From `at_ns` on this holds, instead of what was expected for that time. Takes the status. */
static void connectors_add(struct application *a, struct connector_status status,
			   int64_t at_ns)
{
	struct connector_finding *c = nullptr;

	for (size_t i = 0; i < a->n_connectors; i++)
		if (strcmp(a->connectors[i].name, status.name) == 0)
			c = &a->connectors[i];
	if (!c)
		c = GROW(a->connectors, a->n_connectors);
	while (c->n_spans && c->spans[c->n_spans - 1].when.from_ns >= at_ns)
		connector_status_release(&c->spans[--c->n_spans].status);
	if (c->n_spans && c->spans[c->n_spans - 1].status.state == status.state)
		connector_status_release(&status);
	else
		*GROW(c->spans, c->n_spans) = (struct connector_span){{.from_ns = at_ns},
								      status};
	if (c->n_spans > 1)
		c->spans[c->n_spans - 2].when.to_ns =
			c->spans[c->n_spans - 1].when.from_ns;
	c->spans[c->n_spans - 1].when.to_ns = NOT_ENDED;
	c->name = c->spans->status.name;
}

/* `task` may be NULL. */
static bool client_is_task_of(const struct application_client *c, const char *connector,
			      const int *task)
{
	const char *id = c->seen ? client_id_task(c->seen->client_id) : NULL;
	const char *dash = id ? strrchr(id, '-') : NULL;
	int64_t number;
	char *name;
	bool is;

	if (!dash || !str_to_int(dash + 1, &number) || (task && number != *task))
		return false;
	name = xstrndup(id, (size_t)(dash - id));
	is = secret_masked_fits(name, connector);
	free(name);
	return is;
}

/* A worker that returns may have to wait for its tasks, and their states do not show when it gets them. Their clients do. */
static int64_t tasks_return_ns(const struct findings *f, const struct application *a,
			       const char *connector, int32_t worker, int64_t died_ns)
{
	int64_t back_ns = NOT_ENDED;
	bool was_seen = false;

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct application_client *c = &a->clients[i];

		if (c->service != worker || !client_is_task_of(c, connector, nullptr))
			continue;
		for (size_t k = 0; k < c->seen->n_connections; k++)
			if (c->seen->connections[k].opened_ns > died_ns)
				back_ns = ns_min(back_ns,
						 c->seen->connections[k].opened_ns);
			else
				was_seen = true;
	}
	return was_seen ? back_ns : service_next_event_ns(f, worker, "start", died_ns);
}

/* The times in which the status is wrong: a worker that dies writes none, and the others repeat that its tasks run. */
static struct spans tasks_lost_times(const struct findings *f,
				     const struct application *a,
				     const struct connector_status *s)
{
	struct spans lost = {0};

	for (size_t i = 0; i < s->workers.len; i++) {
		const struct node *n = topology_any_by_name(&f->run->header.topology,
							    s->workers.items[i]);
		int64_t died_ns = 0;

		while (n && (died_ns = service_next_event_ns(f, n->id, "die", died_ns)) <
				    f->end_ns)
			*GROW(lost.at, lost.len) = (struct span){
				died_ns, tasks_return_ns(f, a, s->name, n->id, died_ns)};
	}
	spans_join(&lost);
	return lost;
}

static void connectors_add_state(struct application *a, const struct fact *note,
				 enum connector_state state, int64_t at_ns)
{
	struct connector_status status;

	if (at_ns == NOT_ENDED || !connector_status_from_fact(note, &status))
		return;
	status.state = state;
	connectors_add(a, status, at_ns);
}

static void connectors_add_note(const struct findings *f, struct application *a,
				const struct event *ev)
{
	struct connector_status status;
	struct spans lost;

	if (ev->kind != EVENT_NOTE || !connector_status_from_fact(&ev->fact, &status))
		return;
	lost = tasks_lost_times(f, a, &status);
	connectors_add(a, status, ev->at_ns);
	for (size_t i = 0; i < lost.len; i++) {
		struct span s = span_within(lost.at[i],
					    (struct span){ev->at_ns, NOT_ENDED});

		if (!span_ns(s))
			continue;
		connectors_add_state(a, &ev->fact, CONNECTOR_UNASSIGNED, s.from_ns);
		connectors_add_state(a, &ev->fact, CONNECTOR_RUNNING, s.to_ns);
	}
	free(lost.at);
}

static void connectors_add_unseen(const struct findings *f, struct application *a)
{
	const struct run_header *h = &f->run->header;

	for (size_t i = 0; !a->n_connectors && i < h->topology.n_aux_services; i++) {
		const struct node *n = &h->topology.aux_services[i];

		if (n->connect_port && !n->left_out && !plan_ignores(&h->plan, n->name))
			application_add_unseen(a, MESSAGE(APP_UNSEEN_CONNECTORS, n->name,
							  n->connect_port));
	}
}

void find_connectors(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < f->run->timeline.len; i++)
		connectors_add_note(f, a, &f->run->timeline.at[i]);
	for (size_t i = 0; i < a->n_clients; i++)
		for (size_t k = 0; k < a->n_connectors; k++)
			if (client_is_task_of(&a->clients[i], a->connectors[k].name,
					      NULL))
				a->clients[i].connector = &a->connectors[k];
	connectors_add_unseen(f, a);
}

void connectors_release(struct application *a)
{
	for (size_t i = 0; i < a->n_connectors; i++) {
		for (size_t k = 0; k < a->connectors[i].n_spans; k++)
			connector_status_release(&a->connectors[i].spans[k].status);
		free(a->connectors[i].spans);
	}
	free(a->connectors);
}

static int64_t connector_time_in(const struct connector_finding *c,
				 enum connector_state state, struct span s)
{
	int64_t ns = 0;

	for (size_t i = 0; i < c->n_spans; i++)
		if (c->spans[i].status.state == state)
			ns += span_ns(span_within(c->spans[i].when, s));
	return ns;
}

bool client_lacked_worker(const struct application_client *c, struct span s)
{
	const struct span end = {s.to_ns - 1, s.to_ns};

	return c->connector &&
	       connector_time_in(c->connector, CONNECTOR_UNASSIGNED, end) &&
	       2 * connector_time_in(c->connector, CONNECTOR_UNASSIGNED, s) > span_ns(s);
}

/* ---- failures ---- */

/* The client of the failed task, else any of the connector, else an entry of its name. */
static struct application_client *failure_client(struct application *a,
						 const struct connector_finding *c,
						 const struct connector_span *failure)
{
	struct application_client *any = NULL;

	for (size_t i = 0; i < a->n_clients; i++) {
		if (client_is_task_of(&a->clients[i], c->name, &failure->status.task))
			return &a->clients[i];
		if (!any && a->clients[i].connector == c)
			any = &a->clients[i];
	}
	any = any ? any : application_entry(a, MESSAGE(APP_CONNECTOR, c->name));
	any->connector = c;
	return any;
}

static struct client_problem *failure_add_problem(struct application_client *c,
						  enum problem_kind kind,
						  const struct connector_span *failure,
						  struct message text)
{
	struct client_problem *p = client_add_problem(c, kind, 0, text);
	static const char package[] = "org.apache.kafka.connect.errors.";
	const char *trace = failure->status.trace;
	char *line = log_last_error(
		trace + (str_starts(trace, package) ? strlen(package) : 0),
		TRACE_LINE_CHARS);

	p->failure = failure;
	p->log_line = line ? message_text(line) : MESSAGE_NONE;
	free(line);
	return p;
}

static struct message failure_message(const struct findings *f,
				      const struct connector_span *failure)
{
	struct message when = failure->when.from_ns < f->first_fault_ns
				      ? MESSAGE_PLAIN(APP_BEFORE_FAULTS)
				      : MESSAGE(APP_AT,
						message_when(f, failure->when.from_ns));

	return failure->status.task == CONNECTOR_ITSELF
		       ? MESSAGE(APP_CONNECTOR_FAILED, when)
		       : MESSAGE(APP_TASK_FAILED, when, failure->status.task);
}

static bool failure_follows_poison(const struct findings *f,
				   const struct connector_span *s)
{
	return s->status.state == CONNECTOR_FAILED && s->status.is_sink &&
	       findings_poison_ns(f) != NEVER && s->when.from_ns >= findings_poison_ns(f);
}

void find_poisoned_connectors(const struct findings *f, struct application *a)
{
	for (const struct connector_finding *c = a->connectors;
	     c && c < a->connectors + a->n_connectors; c++) {
		const struct connector_span *s = c->spans;

		while (s < c->spans + c->n_spans && !failure_follows_poison(f, s))
			s++;
		if (s == c->spans + c->n_spans)
			continue;
		failure_add_problem(failure_client(a, c, s), PROBLEM_POISON, s,
				    MESSAGE_PLAIN(APP_POISON_TASK))
			->is_risk = true;
		for (size_t i = 0; i < a->n_clients; i++)
			a->clients[i].is_poisoned |= a->clients[i].connector == c;
	}
}

/* When kchaos next did something to a worker; NOT_ENDED: it did not. */
static int64_t workers_next_touched_ns(const struct findings *f, int64_t after_ns)
{
	for (size_t i = 0; i < f->n_actions; i++)
		for (size_t k = 0;
		     f->actions[i].requested_ns > after_ns && k < f->actions[i].nodes.len;
		     k++) {
			const struct node *n = topology_any_by_id(
				&f->run->header.topology, f->actions[i].nodes.id[k]);

			if (n && n->connect_port)
				return f->actions[i].requested_ns;
		}
	return NOT_ENDED;
}

/* Something of the user's has started it again. A worker that kchaos has restarted proves nothing. */
static bool failure_was_mended(const struct findings *f,
			       const struct connector_finding *c,
			       const struct connector_span *failure)
{
	struct span untouched = {failure->when.from_ns,
				 workers_next_touched_ns(f, failure->when.from_ns)};

	return connector_time_in(c, CONNECTOR_RUNNING, untouched) > 0 ||
	       connector_time_in(c, CONNECTOR_IDLE, untouched) > 0;
}

/* A worker that has just started still reports the failure of its predecessor. */
static bool failure_is_old(const struct connector_finding *c,
			   const struct connector_span *s)
{
	const struct connector_span *before = s;

	while (before > c->spans && before[-1].status.state == CONNECTOR_UNKNOWN)
		before--;
	return before > c->spans && before[-1].status.state == CONNECTOR_FAILED;
}

static void client_drop_absences(struct application_client *c)
{
	size_t kept = 0;

	for (size_t i = 0; i < c->n_problems; i++)
		if (c->problems[i].kind != PROBLEM_NEVER_BACK)
			c->problems[kept++] = c->problems[i];
	c->n_problems = kept;
}

static void connector_add_failure(const struct findings *f, struct application *a,
				  const struct connector_finding *c,
				  const struct connector_span *failure)
{
	struct application_client *client = failure_client(a, c, failure);

	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].connector == c)
			client_drop_absences(&a->clients[i]);
	client->comeback = COMEBACK_NO;
	(void)failure_add_problem(
		client, PROBLEM_NEVER_BACK, failure,
		MESSAGE(APP_STAYED_FAILED, failure_message(f, failure)));
}

/* The first failure that lasted is named; without one, the first that was mended after the first fault. */
static void connector_judge(const struct findings *f, struct application *a,
			    const struct connector_finding *c)
{
	const struct connector_span *mended = NULL;

	for (const struct connector_span *s = c->spans; s < c->spans + c->n_spans; s++) {
		if (s->status.state != CONNECTOR_FAILED || failure_follows_poison(f, s) ||
		    failure_is_old(c, s))
			continue;
		if (!failure_was_mended(f, c, s)) {
			connector_add_failure(f, a, c, s);
			return;
		}
		if (!mended && s->when.from_ns >= f->first_fault_ns)
			mended = s;
	}
	if (mended)
		failure_add_problem(failure_client(a, c, mended), PROBLEM_CRASH, mended,
				    MESSAGE(APP_RAN_AGAIN, failure_message(f, mended)))
			->is_risk = true;
}

void find_failed_connectors(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < a->n_connectors; i++)
		connector_judge(f, a, &a->connectors[i]);
}
