#include "runner/analyse/cluster/machine.h"

/* CPUs are scarce if programs wait for one this much of the time, or if they are idle this little. */
#define SCARCE_PRESSURE 0.5
#define SCARCE_IDLE     0.1
/* Other programs matter from this share of the used time on, and from this many CPUs on. Docker's own daemons are among them. */
#define OTHERS_SHARE (1.0 / 3)
#define OTHERS_CPUS  0.5
/* The run is delayed if one of its threads waits for a CPU this much of the time. */
#define DELAYED_SHARE 0.1
/* A request passes several threads, and only the longest wait of one is recorded. More than this would excuse any
 * timeout: beside four endless loops, a thread waits for 0.6 of the time while the load is still served. */
#define DELAY_PER_WAIT 1.25
/* A delay shows a little before and after its cause, and samples are not exact. */
#define MARGIN_NS NS_PER_S

/* Between two samples; in CPUs. */
struct cpu_rates {
	double used, idle, others, pressure;
};

static double cpu_rate(int64_t first, int64_t last, double ns)
{
	return ((double)last - (double)first) / ns;
}

/* Between the nearest samples around the time; all 0 if there are not two. */
static struct cpu_rates cpu_rates_in(const struct instrument_finding *m, int64_t from_ns,
				     int64_t to_ns)
{
	const struct event *first = NULL, *last = NULL;
	struct cpu_rates r = {0};
	double ns;

	for (size_t i = 0; i < m->n_cpu && (!last || last->at_ns < to_ns); i++) {
		last = m->cpu[i];
		if (!first || last->at_ns <= from_ns)
			first = last;
	}
	if (!first || last->at_ns <= first->at_ns)
		return r;
	ns = (double)(last->at_ns - first->at_ns);
	r.used = cpu_rate(first->used_ns, last->used_ns, ns);
	r.idle = cpu_rate(first->idle_ns, last->idle_ns, ns);
	r.others = r.used - cpu_rate(first->cpu_ns, last->cpu_ns, ns);
	r.pressure = cpu_rate(first->contended_ns, last->contended_ns, ns);
	return r;
}

/* What a command of the scenario leaves running looks like another program. So from the first command on, others
 * count for no more than before it. */
static void cpu_rates_limit_after_command(const struct findings *f, int64_t to_ns,
					  struct cpu_rates *r)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		struct cpu_rates before;

		if (!(a->traits & ACTION_RUNS_COMMAND) || a->requested_ns == NEVER ||
		    a->requested_ns >= to_ns)
			continue;
		before = cpu_rates_in(&f->instrument, INT64_MIN,
				      a->requested_ns - 2 * MARGIN_NS);
		if (before.others < r->others)
			r->others = before.others;
		return;
	}
}

/* How long kchaos itself stood still in this time: the sum of the longest delay of each second. */
static int64_t machine_stalled_ns(const struct findings *f, int64_t from_ns,
				  int64_t to_ns)
{
	struct event_cursor at = {.run = f->run};
	struct event ev;
	int64_t ns = 0;

	while (ns < to_ns - from_ns && event_cursor_next_second(&at, &ev))
		if (ev.late_ns > 0 && ev.at_ns > from_ns &&
		    ev.at_ns - NS_PER_S - ev.late_ns < to_ns)
			ns += ev.late_ns;
	return ns;
}

/* When a thread waited between two samples is unknown, so the wait counts as far as it fits into the time. */
static int64_t machine_thread_wait_ns(const struct instrument_finding *m, int64_t from_ns,
				      int64_t to_ns)
{
	int64_t ns = 0;

	for (size_t i = 1; i < m->n_cpu && m->cpu[i - 1]->at_ns < to_ns; i++) {
		const struct event *first = m->cpu[i - 1], *last = m->cpu[i];
		int64_t shared = (last->at_ns < to_ns ? last->at_ns : to_ns) -
				 (first->at_ns > from_ns ? first->at_ns : from_ns);

		if (shared > 0 && last->thread_wait_ns > 0)
			ns += last->thread_wait_ns < shared ? last->thread_wait_ns
							    : shared;
	}
	return ns;
}

static int64_t machine_waited_ns(const struct findings *f, int64_t from_ns, int64_t to_ns)
{
	int64_t threads = machine_thread_wait_ns(&f->instrument, from_ns, to_ns);
	int64_t stalled = machine_stalled_ns(f, from_ns, to_ns);

	stalled = stalled < to_ns - from_ns ? stalled : to_ns - from_ns;
	return threads > stalled ? threads : stalled;
}

static bool others_made_cpus_scarce(struct cpu_rates r)
{
	return (r.pressure >= SCARCE_PRESSURE ||
		r.idle < SCARCE_IDLE * (r.used + r.idle)) &&
	       r.others >= OTHERS_CPUS && r.others >= OTHERS_SHARE * r.used;
}

struct machine_load machine_load_in(const struct findings *f, int64_t from_ns,
				    int64_t to_ns)
{
	struct cpu_rates r = cpu_rates_in(&f->instrument, from_ns - MARGIN_NS,
					  to_ns + MARGIN_NS);
	struct machine_load load = {0};

	cpu_rates_limit_after_command(f, to_ns, &r);
	if (r.used <= 0 || !others_made_cpus_scarce(r))
		return load;
	load.others_share = r.others / r.used;
	load.waited_ns = machine_waited_ns(f, from_ns, to_ns);
	load.is_busy = load.waited_ns > 0 &&
		       (double)load.waited_ns >=
			       DELAYED_SHARE * (double)(to_ns - from_ns);
	load.explains_ns = load.is_busy
				   ? (int64_t)(DELAY_PER_WAIT * (double)load.waited_ns)
				   : 0;
	return load;
}
