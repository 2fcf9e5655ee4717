/* clients.c - what phases and actions need to know about the clients of the user's application. */
#include "application/run/run_capture.h"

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
	struct live_traffic t = {0}, ignored = {0};
	size_t kept = 0;

	if (r->capture)
		t = decoder_live(r->capture->decoder);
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

struct live_traffic running_copy_traffic(void *arg)
{
	return application_traffic(arg, NULL);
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
	struct text_list *ended = &r->client_waits.ended;
	struct ids services = {0};

	if (clock_now(&r->clock) < r->ended_seen_ns + NS_PER_S)
		return;
	r->ended_seen_ns = clock_now(&r->clock);
	text_list_release(ended);
	running_client_services(r, &services);
	for (size_t i = 0; i < services.len; i++) {
		const struct node *n = topology_any_by_id(r->topology, services.id[i]);
		struct node_state s;
		struct err unknown = {0};

		if (cluster_inspect(r->cluster, n, &s, &unknown) == 0 &&
		    s.state == PROCESS_EXITED)
			text_list_add(ended, n->name);
	}
	ids_release(&services);
	application_add_ended_programs(r, ended);
}

size_t running_count_ended(struct running_scenario *r)
{
	r->ended_seen_ns = 0;
	application_find_ended(r);
	return r->client_waits.ended.len;
}

void running_note_clients(struct running_scenario *r)
{
	struct live_traffic traffic = application_traffic(r, &r->client_waits);

	client_waits_update(&r->client_waits, &traffic, r->view.watched,
			    clock_now(&r->clock));
	live_traffic_release(&traffic);
}

void running_note_action(struct running_scenario *r, const struct action_plan *a)
{
	struct client_waits *c = &r->client_waits;

	if (!r->capture)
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
	running_note_clients(r);
	r->ended_seen_ns = 0;
	client_waits_begin(&r->client_waits, clock_now(&r->clock), timeout_ns);
}

bool running_clients_are_served(struct running_scenario *r, struct strbuf *seen)
{
	running_note_clients(r);
	application_find_ended(r);
	return client_waits_hold(&r->client_waits, seen);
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
	       client_waits_started(&r->client_waits, r->view.watched,
				    plan_needs_reader(r->plan), clock_now(&r->clock),
				    seen);
}

void running_note_timeout(struct running_scenario *r)
{
	if (strcmp(r->plan->phases[r->phase].until.kind, "clients") == 0 &&
	    r->phase != plan_start_phase(r->plan))
		client_waits_give_up(&r->client_waits);
	if (!plan_needs_traffic(r->plan, r->phase))
		return;
	running_stage(r, "no traffic; the run ends before the first fault");
	r->is_overloaded = true;
}

void running_client_services(void *arg, struct ids *out)
{
	const struct running_scenario *r = arg;
	struct live_traffic traffic = running_copy_traffic(arg);

	for (size_t i = 0; i < traffic.n_clients; i++) {
		const char *name = traffic.clients[i].service;
		const struct node *n = name ? topology_any_by_name(r->topology, name)
					    : NULL;

		if (n && is_aux_service(n->id))
			ids_add_once(out, n->id);
	}
	live_traffic_release(&traffic);
}

static struct service_log *running_second_log(struct running_scenario *r,
					      const struct node *service)
{
	size_t i = (size_t)(service - r->topology->aux_services);

	if (!r->second_logs)
		r->second_logs = xcalloc(r->topology->n_aux_services,
					 sizeof(struct service_log *));
	if (!r->second_logs[i]) {
		char *name = xasprintf("logs/%s.second.log", service->name);
		struct err e = {0};
		struct stream *to = record_stream(r->record, name, &e);

		if (to)
			r->second_logs[i] = service_log_new(to);
		else
			log_debug("run", "%s", e.msg);
		free(name);
	}
	return r->second_logs[i];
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
	for (size_t i = 0; r->second_logs && i < r->topology->n_aux_services; i++)
		service_log_free(r->second_logs[i]);
	free(r->second_logs);
	r->second_logs = NULL;
}
