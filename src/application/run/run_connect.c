/* run_connect.c - what a run waits for in a project with Kafka Connect. */
#include "application/run/application_run.h"

#include "application/connect/connect_watch.h"

/* A worker scans all its plugins before it listens. */
#define WORKER_STARTS_NS (120 * NS_PER_S)
#define WORKER_LOOK_NS   (200 * NS_PER_MS)

static const struct node *running_starting_worker(struct running_scenario *r)
{
	for (size_t i = 0; i < r->topology->n_aux_services; i++) {
		const struct node *n = &r->topology->aux_services[i];
		struct err ignored = {0}; /* the run notices a daemon that is away */
		struct node_state s;

		if (connect_is_watched(r->plan, n) &&
		    !connect_watch_has_reached(application_of(r)->connect, n) &&
		    !running_service_keeps_ending(r, n) &&
		    cluster_inspect(r->cluster, n, &s, &ignored) == 0 &&
		    s.state == PROCESS_RUNNING)
			return n;
	}
	return NULL;
}

int running_await_connect(struct running_scenario *r, struct err *e)
{
	struct application_run *app = application_of(r);
	int64_t until_ns = clock_now(&r->clock) + WORKER_STARTS_NS;
	const struct node *told = NULL;

	if (connect_watch_start(r->plan, r->topology, &r->clock, r->record, &app->connect,
				e) < 0)
		return -1;
	while (app->connect && clock_now(&r->clock) < until_ns) {
		const struct node *n;

		running_restart_services(r, false);
		n = running_starting_worker(r);
		if (!n)
			break;
		if (n != told)
			running_stage(r,
				      "waiting for Kafka Connect in %s, at most %.0f s",
				      n->name, ns_to_s(WORKER_STARTS_NS));
		told = n;
		if (running_wait_until(r, clock_now(&r->clock) + WORKER_LOOK_NS, e) < 0)
			return -1;
	}
	return 0;
}

bool running_connectors_have_started(struct running_scenario *r, struct strbuf *seen)
{
	if (!connect_watch_find(application_of(r)->connect, connector_is_starting, seen))
		return true;
	strbuf_addstr(seen, " is starting");
	return false;
}

static bool connector_has_failed(const struct connector_status *s, UNUSED int64_t now_ns)
{
	return s->state == CONNECTOR_FAILED;
}

int running_check_connectors(struct running_scenario *r, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf which = STRBUF_INIT;
	int rc = 0;

	if (connect_watch_find(application_of(r)->connect, connector_has_failed, &which))
		rc = err_set(e, CODE_REHEARSAL_FAILED,
			     "%s has failed; correct its configuration",
			     strbuf_text(&which));
	return rc;
}
