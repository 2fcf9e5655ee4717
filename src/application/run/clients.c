/* clients.c - what phases and actions need to know about the clients of the user's application. */
#include "application/run/application_run.h"

#include "application/fault/application_parts.h"
#include "base/log.h"
#include "base/mem.h"
#include "model/plan/path.h"
#include "model/plan/program.h"
#include "model/run/client_habits.h"
#include "runner/record/service_log.h"

/* Without the clients of ignored services, and those of Connect itself. `waits` (or NULL) learns their groups. */
static struct live_traffic application_traffic(const struct running_scenario *r,
					       struct client_waits *waits)
{
	struct application_run *app = application_of(r);
	struct live_traffic t = {0}, ignored = {0};
	size_t kept = 0;

	if (app->capture.decoder)
		t = decoder_live(app->capture.decoder);
	for (size_t i = 0; i < t.n_clients; i++)
		if (plan_ignores(r->plan, t.clients[i].service) ||
		    client_is_of_worker(r->topology, t.clients[i].service,
					t.clients[i].client_id))
			*GROW(ignored.clients, ignored.n_clients) = t.clients[i];
		else
			t.clients[kept++] = t.clients[i];
	t.n_clients = kept;
	for (size_t i = 0; waits && i < ignored.n_clients; i++)
		client_waits_skip_groups(waits, &ignored.clients[i]);
	live_traffic_release(&ignored);
	return t;
}

struct live_traffic running_copy_traffic(const struct running_scenario *r)
{
	return application_traffic(r, NULL);
}

static void application_add_ended_programs(const struct running_scenario *r,
					   struct text_list *ended)
{
	size_t before = ended->len;
	bool any_runs = false;

	for (size_t i = 0; i < r->plan->n_programs; i++) {
		const struct workload_plan *w = &r->plan->programs[i];

		if (program_is_service(w))
			continue;
		if (load_running_members(r->load, w->name))
			any_runs = true;
		else
			text_list_add(ended, w->name);
	}
	if (ended->len > before && !any_runs)
		text_list_add(ended, "");
}

/* Docker is asked once a second. If it does not answer, the service is awaited. */
static void application_find_ended(struct running_scenario *r)
{
	struct application_run *app = application_of(r);
	struct text_list *ended = &app->client_waits.ended;

	if (clock_now(&r->clock) < app->ended_seen_ns + NS_PER_S)
		return;
	app->ended_seen_ns = clock_now(&r->clock);
	text_list_release(ended);

	SCOPED(live_traffic_release)
	struct live_traffic traffic = running_copy_traffic(r);
	SCOPED(ids_release) struct ids services = {};

	traffic_list_services(&traffic, r->topology, &services);
	for (size_t i = 0; i < services.len; i++) {
		const struct node *n = topology_any_by_id(r->topology, services.id[i]);
		struct node_state s;
		struct err unknown = {0};

		if (cluster_inspect(r->cluster, n, &s, &unknown) == 0 &&
		    s.state == PROCESS_EXITED)
			text_list_add(ended, n->name);
	}
	application_add_ended_programs(r, ended);
}

size_t running_count_ended(struct running_scenario *r)
{
	struct application_run *app = application_of(r);

	app->ended_seen_ns = 0;
	application_find_ended(r);
	return app->client_waits.ended.len;
}

void running_note_clients(struct running_scenario *r)
{
	struct application_run *app = application_of(r);
	SCOPED(live_traffic_release)
	struct live_traffic traffic = application_traffic(r, &app->client_waits);

	client_waits_update(&app->client_waits, &traffic, r->view.watched,
			    clock_now(&r->clock));
}

void running_note_action(struct running_scenario *r, const struct action_plan *a)
{
	struct application_run *app = application_of(r);
	struct client_waits *c = &app->client_waits;

	if (!app->capture.decoder)
		return;
	if (!c->first_fault_ns && action_plans_fault(a)) {
		running_note_clients(r);
		c->first_fault_ns = clock_now(&r->clock);
	}
	running_note_clients(r);
	c->is_restarted |= (action_traits(a->kind) & ACTION_RESTARTS_APPLICATION) != 0;
}

void running_await_clients(struct running_scenario *r, int64_t timeout_ns)
{
	struct application_run *app = application_of(r);

	running_note_clients(r);
	app->ended_seen_ns = 0;
	client_waits_begin(&app->client_waits, clock_now(&r->clock), timeout_ns);
}

bool running_clients_are_served(struct running_scenario *r, struct strbuf *seen)
{
	running_note_clients(r);
	application_find_ended(r);
	return client_waits_hold(&application_of(r)->client_waits, seen);
}

static bool plan_needs_reader(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].ask == OPERATION_RECORD ||
		    path_has_reader(&p->workloads[i]))
			return true;
	return false;
}

bool running_clients_have_started(struct running_scenario *r, struct strbuf *seen)
{
	running_note_clients(r);
	application_find_ended(r);
	if (running_restarting_service(r)) {
		strbuf_addf(seen, "%s is starting again", running_restarting_service(r));
		return false;
	}
	return running_connectors_have_started(r, seen) &&
	       client_waits_started(&application_of(r)->client_waits, r->view.watched,
				    plan_needs_reader(r->plan), clock_now(&r->clock),
				    seen);
}

static struct service_log *running_second_log(struct running_scenario *r,
					      const struct node *service)
{
	struct application_run *app = application_of(r);
	size_t i = (size_t)(service - r->topology->aux_services);

	if (!app->second_logs)
		app->second_logs = xcalloc(r->topology->n_aux_services,
					   sizeof(struct service_log *));
	if (!app->second_logs[i]) {
		SCOPED(text_free)
		char *name = xasprintf("logs/%s.second.log", service->name);
		struct err e = {0};
		struct stream *to = record_stream(r->record, name, &e);

		if (to)
			app->second_logs[i] = service_log_new(to);
		else
			log_debug("run", "%s", e.msg);
	}
	return app->second_logs[i];
}

void running_log_second_instance(void *arg, const struct node *service, int64_t wall_ns,
				 bool is_stderr, const char *text)
{
	struct running_scenario *r = arg;
	struct service_log *log = running_second_log(r, service);

	if (!log || !text)
		service_log_flush(log);
	else
		service_log_add(
			log,
			wall_ns == NEVER || !r->engine
				? clock_now(&r->clock)
				: engine_watch_place(r->engine, service->id, wall_ns),
			is_stderr, text);
}

void running_free_second_logs(struct running_scenario *r)
{
	struct application_run *app = application_of(r);

	for (size_t i = 0; app->second_logs && i < r->topology->n_aux_services; i++)
		service_log_free(app->second_logs[i]);
	free(app->second_logs);
	app->second_logs = NULL;
}
