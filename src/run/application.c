/* application.c - what phases and actions need to know about the clients of the user's application. */
#include "run/run_capture.h"

#include "model/plan/program.h"

struct live_traffic running_copy_traffic(void *arg)
{
	const struct running_scenario *r = arg;

	return r->capture ? decoder_live(r->capture->decoder) : (struct live_traffic){0};
}

static bool application_programs_have_ended(const struct running_scenario *r)
{
	bool any = false;

	for (size_t i = 0; i < r->plan->n_programs; i++) {
		if (program_is_service(&r->plan->programs[i]))
			continue;
		if (load_running_members(r->load, r->plan->programs[i].name))
			return false;
		any = true;
	}
	return any;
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
	if (application_programs_have_ended(r))
		text_list_add(ended, "");
}

static void application_update(struct running_scenario *r)
{
	struct live_traffic traffic = running_copy_traffic(r);

	client_waits_update(&r->client_waits, &traffic, r->view.watched,
			    clock_now(&r->clock));
	live_traffic_release(&traffic);
}

void running_note_action(struct running_scenario *r)
{
	if (!r->capture || r->client_waits.first_action_ns)
		return;
	application_update(r);
	r->client_waits.first_action_ns = clock_now(&r->clock);
}

void running_await_clients(struct running_scenario *r, int64_t timeout_ns)
{
	application_update(r);
	r->ended_seen_ns = 0;
	client_waits_begin(&r->client_waits, clock_now(&r->clock), timeout_ns);
}

bool running_clients_are_served(struct running_scenario *r, struct strbuf *seen)
{
	application_update(r);
	application_find_ended(r);
	return client_waits_hold(&r->client_waits, seen);
}

void running_note_timeout(struct running_scenario *r)
{
	if (strcmp(r->plan->phases[r->phase].until.kind, "clients") == 0)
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
