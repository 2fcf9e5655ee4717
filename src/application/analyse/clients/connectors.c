
#include "application/analyse/clients/client_returns.h"
#include "application/analyse/clients/poisoned.h"
#include "base/mem.h"
#include "base/secret.h"
#include "model/kafka/log_cause.h"
#include "model/run/client_habits.h"

enum { TRACE_LINE_CHARS = 300 };

/* ---- states ---- */

static void connectors_add(struct application *a, struct connector_status status,
			   int64_t at_ns)
{
	struct connector_finding *c = NULL;

	for (size_t i = 0; i < a->n_connectors; i++)
		if (strcmp(a->connectors[i].name, status.name) == 0)
			c = &a->connectors[i];
	if (c) {
		c->spans[c->n_spans - 1].when.to_ns = at_ns;
	} else {
		c = GROW(a->connectors, a->n_connectors);
		*c = (struct connector_finding){.name = status.name};
	}
	*GROW(c->spans, c->n_spans) = (struct connector_span){{at_ns, NOT_ENDED}, status};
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
	const struct timeline *t = &f->run->timeline;
	struct connector_status status;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_NOTE &&
		    connector_status_from_fact(&t->at[i].fact, &status))
			connectors_add(a, status, t->at[i].at_ns);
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

int64_t connector_time_in(const struct connector_finding *c, enum connector_state state,
			  struct span s)
{
	int64_t ns = 0;

	for (size_t i = 0; i < c->n_spans; i++)
		if (c->spans[i].status.state == state)
			ns += span_ns(span_within(c->spans[i].when, s));
	return ns;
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
