#include "runner/load/load.h"

#include "base/format.h"
#include "base/mem.h"
#include "model/plan/program.h"
#include "runner/load/driver_table.h"
#include "runner/load/running.h"

#include <assert.h>

static const int64_t TAKEN_NS = 5 * NS_PER_S; /* a producer may be replacing its client */

/* ---- starting ---- */

int load_add_member(struct load *l, size_t i, struct err *e)
{
	struct running_workload *r = &l->running[i];
	size_t member = atomic_load(&r->n_clients);
	struct client *c = client_start(&l->control, &r->team, (int)member, e);

	if (!c)
		return -1;
	r->clients[member] = c;
	atomic_store(&r->n_clients, member + 1); /* other threads may use it now */
	return 0;
}

static int count_clients(const struct load *l, const struct running_workload *r)
{
	const struct client_ops *ops = r->team.driver.ops;

	if (ops->count)
		return ops->count(&l->control, r->plan);
	return workload_consumes(r) ? r->plan->members : 1;
}

static int start_workload(struct load *l, size_t i, struct err *e)
{
	struct running_workload *r = &l->running[i];
	int room;

	if (workload_consumes(r))
		marks_init(&r->team.received, l->control.acked[r->team.topic].len);
	r->n_first = count_clients(l, r);
	room = r->team.received.len > r->n_first ? r->team.received.len : r->n_first;
	r->clients = xcalloc((size_t)room, sizeof(struct client *));
	for (int m = 0; m < r->n_first; m++)
		if (load_add_member(l, i, e) < 0)
			return err_wrap(e, "workload '%s'", r->plan->name);
	return 0;
}

static int start_workloads(struct load *l, enum workload_kind role, struct err *e)
{
	for (size_t i = 0; i < l->len + l->n_programs; i++)
		if (l->running[i].plan->kind == role && start_workload(l, i, e) < 0)
			return -1;
	return 0;
}

static void load_init_workloads(struct load *l, const struct plan *plan,
				driver_fn *find_driver)
{
	l->len = plan->n_workloads;
	l->running = xcalloc(l->len + plan->n_programs, sizeof(*l->running));
	for (size_t i = 0; i < l->len; i++) {
		struct running_workload *r = &l->running[i];

		r->plan = &plan->workloads[i];
		r->team.driver = find_driver(r->plan);
		r->team.workload = i;
		r->team.topic = plan_topic_index(plan, r->plan->topic);
		/* scenario/ has checked it */
		assert(r->team.topic < plan->n_topics ||
		       r->plan->kind == WORKLOAD_REQUEST);
	}
}

static void load_init_programs(struct load *l, const struct plan *plan,
			       driver_fn *find_driver)
{
	for (size_t i = 0; i < plan->n_programs; i++) {
		struct running_workload *r = &l->running[l->len + l->n_programs];

		if (program_is_service(&plan->programs[i]))
			continue;
		r->plan = &plan->programs[i];
		r->team.driver = find_driver(r->plan);
		r->team.workload = l->len + i;
		l->n_programs++;
	}
}

struct load *load_start_drivers(const struct plan *plan, const struct topology *topology,
				const struct clock *clock, struct record *record,
				uint32_t run_id, driver_fn *find_driver, struct err *e)
{
	struct load *l = xcalloc(1, sizeof(*l));

	l->control.plan = plan;
	l->control.topology = topology;
	l->control.clock = clock;
	l->control.record = record;
	l->control.run_id = run_id;
	(void)pthread_mutex_init(&l->clients_lock,
				 NULL); /* cannot fail with default attributes */
	load_init_workloads(l, plan, find_driver);
	load_init_programs(l, plan, find_driver);
	if (control_init(&l->control, e) == 0 &&
	    start_workloads(l, WORKLOAD_PROGRAM, e) == 0 &&
	    start_workloads(l, WORKLOAD_CONSUME, e) == 0 &&
	    start_workloads(l, WORKLOAD_PRODUCE, e) == 0 &&
	    start_workloads(l, WORKLOAD_REQUEST, e) == 0)
		return l;
	load_stop(l);
	return NULL;
}

struct load *load_start(const struct plan *plan, const struct topology *topology,
			const struct clock *clock, struct record *record, uint32_t run_id,
			struct err *e)
{
	return load_start_drivers(plan, topology, clock, record, run_id, driver_of, e);
}

/* ---- counters ---- */

size_t load_counters(const struct load *l, size_t index, const struct live_counters **out,
		     size_t cap)
{
	const struct running_workload *r = &l->running[index];
	size_t n = atomic_load(&r->n_clients);

	for (size_t i = 0; i < n && i < cap; i++)
		out[i] = r->clients[i]->counters;
	return n;
}

const struct marks *load_tool_firsts(const struct load *l)
{
	return l->control.tool_firsts;
}

/* ---- control ---- */

void load_end_setup(struct load *l, const struct pair_list *values)
{
	pair_list_copy(&l->control.setup_values, values);
	atomic_store(&l->control.awaits_setup, false);
}

void load_begin(struct load *l, int64_t at_ns)
{
	atomic_store(&l->control.begin_ns, at_ns);
}

void load_set_interval(struct load *l, size_t index, int64_t every_ns)
{
	struct client_team *team = &l->running[index].team;

	atomic_store(&team->every_ns, every_ns);
	atomic_store(&team->every_since_ns, control_now(&l->control) + 50 * NS_PER_MS);
}

void load_enter_phase(struct load *l, int phase)
{
	atomic_store(&l->control.phase, phase);
}

bool load_written(const struct load *l, const char *workload, struct strbuf *seen)
{
	for (size_t i = 0; i < l->len; i++) {
		const struct running_workload *r = &l->running[i];

		if (r->plan->kind != WORKLOAD_PRODUCE ||
		    strcmp(r->plan->name, workload) != 0)
			continue;
		if (seen)
			strbuf_addf(
				seen, "%s: %lld of %lld records acknowledged", workload,
				(long long)counter_read(&r->clients[0]->counters->acked),
				(long long)r->plan->records);
		return atomic_load(&r->clients[0]->is_done);
	}
	return false;
}

void load_stop_producing(struct load *l)
{
	int_fast64_t none = INT64_MAX;

	(void)atomic_compare_exchange_strong(
		&l->control.end_ns, &none,
		control_now(&l->control)); /* the first call counts */
}

static bool produces(const struct load *l, const struct running_workload *r)
{
	return client_kind_takes_bursts(r->team.driver.kind) &&
	       !atomic_load(&r->clients[0]->is_done) &&
	       control_is_scheduling(&l->control);
}

static bool load_includes_workload(const struct load *l, const struct running_workload *r,
				   const char *workload)
{
	return workload ? strcmp(r->plan->name, workload) == 0 : produces(l, r);
}

/* Waits until the producer has accepted the burst. A producer that is stopping may never do so:
 * that is another error than a stalled one. */
static int wait_until_taken(const struct load *l, const struct running_workload *r,
			    struct err *e)
{
	int64_t until = control_now(&l->control) + TAKEN_NS;

	while (atomic_load(&r->clients[0]->has_bursts)) {
		if (!produces(l, r))
			return err_set(e, CODE_NO_LOAD,
				       "workload '%s' does not produce any more",
				       r->plan->name);
		if (control_now(&l->control) >= until)
			return err_set(e, CODE_NO_LOAD,
				       "workload '%s' is stuck: it did not take up more "
				       "records within %s",
				       r->plan->name, DURATION_TEXT(TAKEN_NS));
		clock_sleep_until(l->control.clock, control_now(&l->control) + NS_PER_MS);
	}
	return 0;
}

int load_add(struct load *l, const char *workload, int64_t rate_mps, int64_t from_ns,
	     int64_t until_ns, struct err *e)
{
	struct schedule s = {.start_ns = from_ns, .rate_mps = rate_mps};
	size_t n = 0;

	for (size_t i = 0; i < l->len; i++) {
		struct running_workload *r = &l->running[i];

		if (!load_includes_workload(l, r, workload))
			continue;
		if (!produces(l, r))
			return err_set(e, CODE_NO_LOAD,
				       "workload '%s' does not produce now", workload);
		client_add_burst(r->clients[0], &s, until_ns);
		n++;
	}
	if (n == 0)
		return err_set(e, CODE_NO_LOAD, "no workload%s%s produces now",
			       workload ? " called " : "", workload ? workload : "");
	for (size_t i = 0; i < l->len; i++)
		if (load_includes_workload(l, &l->running[i], workload) &&
		    wait_until_taken(l, &l->running[i], e) < 0)
			return -1;
	return 0;
}

void load_interrupt(struct load *l)
{
	atomic_store(&l->control.interrupted, true);
}

/* Consumers are never done: they read until load_stop(). */
static bool all_done(const struct load *l)
{
	for (size_t i = 0; i < l->len; i++) {
		const struct running_workload *r = &l->running[i];

		for (size_t m = 0; !workload_consumes(r) && m < r->n_clients; m++)
			if (!atomic_load(&r->clients[m]->is_done))
				return false;
	}
	return true;
}

static bool caught_up(const struct load *l)
{
	for (size_t i = 0; i < l->len; i++)
		if (workload_consumes(&l->running[i]) &&
		    !load_has_everything(l, &l->running[i], false))
			return false;
	return true;
}

typedef bool state_fn(const struct load *l);
static void load_wait_until(const struct load *l, state_fn *is_so, int64_t until_ns)
{
	while (!is_so(l) && !load_is_interrupted(l) &&
	       control_now(&l->control) < until_ns)
		load_pause(l);
}

int64_t load_drain(struct load *l, int64_t until_ns)
{
	int64_t given_up = 0;

	load_stop_producing(l);
	load_wait_until(l, all_done, until_ns);
	atomic_store(&l->control.give_up, true);
	while (!all_done(l)) /* a purge takes a limited time */
		load_pause(l);
	load_wait_until(l, caught_up, control_now(&l->control) + LOAD_CATCH_UP_NS);
	for (size_t i = 0; i < l->len; i++)
		for (size_t m = 0; m < l->running[i].n_clients; m++)
			given_up += atomic_load(&l->running[i].clients[m]->given_up);
	return given_up;
}

void load_stop(struct load *l)
{
	if (!l)
		return;
	atomic_store(&l->control.quit, true);
	for (size_t i = 0; i < l->len + l->n_programs; i++) {
		struct running_workload *r = &l->running[i];

		for (size_t m = 0; m < r->n_clients; m++)
			client_join(r->clients[m]);
		free(r->clients);
		free(r->served.reads);
		marks_release(&r->team.received);
	}
	free(l->running);
	(void)pthread_mutex_destroy(&l->clients_lock); /* no thread uses it any more */
	control_release(&l->control);
	free(l);
}
