#include "runner/expect/busy.h"

#include "model/kafka/kafka_error.h"
#include "model/plan/action.h"
#include "runner/analyse/cluster/machine.h"
#include "runner/analyse/findings/phase_name.h"

/* Under a fault that slows a node, latencies of this many times those before it are the fault's. */
enum { FAULT_LATENCY_FACTOR = 10 };

static struct message busy_message(struct machine_load load)
{
	return MESSAGE(BUSY_MACHINE, message_textf("%.0f", 100 * load.others_share));
}

struct caveat *busy_caveat(const struct evaluation *j, int64_t from_ns, int64_t to_ns)
{
	struct machine_load load = machine_load_in(j->f, from_ns, to_ns);

	return load.is_busy ? caveat_new(CODE_MACHINE_BUSY, busy_message(load)) : NULL;
}

/* ---- actions ---- */

/* After these the cluster waits for no timeout: how long they take depends on the CPUs. */
static bool action_is_orderly(const struct action_finding *a)
{
	return a->traits & ACTION_IS_ORDERLY ||
	       action_effect(a->kind) == ACTION_BRINGS_BACK;
}

static bool span_has(struct span s, int64_t at_ns)
{
	return at_ns != NEVER && at_ns >= s.from_ns && at_ns < s.to_ns;
}

static bool fault_ends_in(const struct findings *f, struct span s)
{
	/* A restart is one action, so only Docker tells when its node came back. */
	for (size_t i = 0; i < f->run->timeline.len; i++) {
		const struct event *ev = &f->run->timeline.at[i];

		if (ev->kind == EVENT_ENGINE && span_has(s, ev->at_ns) && ev->name &&
		    strcmp(ev->name, "start") == 0 && !is_aux_service(ev->node))
			return true;
	}
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (span_has(s, a->undone_ns) ||
		    (action_effect(a->kind) == ACTION_BRINGS_BACK &&
		     span_has(s, a->requested_ns)))
			return true;
	}
	return false;
}

/* The delay is that of a fault which leaves its nodes up, such as `delay` or `cpu`. */
static bool fault_explains_latency(const struct evaluation *j, const struct target *t)
{
	int64_t ns = hist_percentile(t->scheduled_load->latency, 9500);

	if (ns <= t->plan->late_after_ns ||
	    ns <= FAULT_LATENCY_FACTOR * t->finding->steady_p99_ns)
		return false;
	for (size_t i = 0; i < j->f->n_actions; i++) {
		const struct action_finding *a = &j->f->actions[i];
		const struct action_type *type = action_type_find(a->kind);

		if (type && type->lasts && type->effect == ACTION_LEAVES_UP &&
		    !action_is_orderly(a) && a->nodes.len && a->effective_ns != NEVER &&
		    a->effective_ns < j->to_ns &&
		    (a->undone_ns == NEVER || a->undone_ns > j->from_ns))
			return true;
	}
	return false;
}

/* ---- outages ---- */

static struct span span_cut(struct span s, int64_t from_ns, int64_t to_ns)
{
	s.from_ns = s.from_ns > from_ns ? s.from_ns : from_ns;
	s.to_ns = s.to_ns < to_ns ? s.to_ns : to_ns;
	s.to_ns = s.to_ns > s.from_ns ? s.to_ns : s.from_ns;
	return s;
}

static struct span window_middles(const struct window *w)
{
	return (struct span){outage_start_ns(&w->outage), outage_end_ns(&w->outage)};
}

/* The time in which the cluster was seen at work that takes longer without a CPU. */
static int64_t window_catching_up_ns(const struct window *w)
{
	return w->why.ns[REASON_REPLICA_RETURNING] + w->why.ns[REASON_REPLICA_BACKOFF] +
	       w->why.ns[REASON_STALE_METADATA];
}

/* The time that may be the machine's. Without the brokers' state it is not given as the reason, but it still leaves a doubt. */
static int64_t window_busy_ns(const struct findings *f, const struct window *w)
{
	struct span all = window_middles(w);
	int64_t unknown = w->why.ns[REASON_UNKNOWN];

	return w->why.ns[REASON_BUSY_MACHINE] +
	       (machine_load_in(f, all.from_ns, all.to_ns).explains_ns >= unknown
			? unknown
			: 0);
}

/* The time of which the rules have found that the machine does not explain it. */
static int64_t window_not_busy_ns(const struct findings *f, const struct window *w)
{
	return w->why.ns[REASON_CLIENT_ARTEFACT] + w->why.ns[REASON_BACKLOG] +
	       w->why.ns[REASON_ANSWERS_LATE] + w->why.ns[REASON_UNKNOWN] +
	       w->why.ns[REASON_BUSY_MACHINE] - window_busy_ns(f, w);
}

/* The longest time for which a node ran, but did not respond: it was starting. */
static int64_t node_starting_ns(const struct findings *f, struct span in)
{
	int64_t longest = 0;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];
		int64_t ns = span_ns(span_cut(in, s->from_ns, s->to_ns));

		if (s->state == NODE_UNRESPONSIVE && ns > longest)
			longest = ns;
	}
	return longest;
}

/* It followed no abrupt fault, and the cluster got over it without help. */
static bool window_passed_by_itself(const struct findings *f, const struct window *w)
{
	int cause = w->outage.action;

	return (cause < 0 || action_is_orderly(&f->actions[cause])) && !w->outage.open &&
	       w->outage.to_ns < f->end_ns && !fault_ends_in(f, window_middles(w)) &&
	       w->why.ns[REASON_BROKER_EXITED] == 0;
}

/* The time of a part of an outage that the machine does not explain. It explains the time with its own reason, and a
 * slow handover, start or catching up, as far as the run waited for a CPU. */
static int64_t window_unexplained_ns(const struct findings *f, const struct window *w,
				     struct span part)
{
	int64_t most = machine_load_in(f, part.from_ns, part.to_ns).explains_ns;
	int64_t busy = window_busy_ns(f, w);
	int64_t slow = window_passed_by_itself(f, w)
			       ? span_ns(window_middles(w)) - window_not_busy_ns(f, w)
			       : busy + window_catching_up_ns(w) +
					 node_starting_ns(f, part);
	int64_t ns;

	most = most > busy ? most : busy;
	ns = span_ns(part) - (slow < most ? slow : most);
	return ns > 0 ? ns : 0;
}

/* Is a workload out at this instant, mostly for reasons that are not slowness? */
static bool busy_has_certain_outage(const struct evaluation *j, int64_t at_ns)
{
	for (size_t i = 0; i < j->plan->n_workloads; i++)
		for (size_t k = 0; k < j->f->workloads[i].n_windows; k++) {
			const struct window *w = &j->f->workloads[i].windows[k];
			struct span all = window_middles(w);

			if (span_has(all, at_ns) &&
			    window_unexplained_ns(j->f, w, all) > span_ns(all) / 2)
				return true;
		}
	return false;
}

/* After an `until` that timed out on a busy machine, with all nodes running, the cluster is not in the state that
 * the later phases count on, until another `until` is met. */
static struct caveat *busy_until_caveat(const struct evaluation *j, int64_t at_ns)
{
	for (size_t i = j->plan->n_phases; i-- > 0;) {
		const struct phase_finding *p = &j->f->phases[i];
		struct machine_load load;

		if (p->ended && p->ended_by == PHASE_END_UNTIL && p->end_ns <= at_ns)
			break;
		if (!p->ended || p->ended_by != PHASE_END_TIMEOUT || p->end_ns > at_ns ||
		    evaluation_nodes_down(j, ANY_ROLE, p->end_ns) ||
		    busy_has_certain_outage(j, p->end_ns))
			continue;
		load = machine_load_in(j->f, p->begin_ns, p->end_ns);
		if (load.is_busy)
			return caveat_new(CODE_MACHINE_BUSY,
					  MESSAGE(BUSY_UNTIL,
						  message_phase_name(&j->plan->phases[i]),
						  busy_message(load)));
	}
	return NULL;
}

/* The part of an outage that the expectation is about; it may be empty. */
static struct span window_in_scope(const struct evaluation *j, const struct window *w)
{
	int32_t only = evaluation_partition(j);

	if (only != ANY_PARTITION && only != w->partition)
		return (struct span){0};
	return span_cut(window_middles(w), j->from_ns, j->to_ns);
}

/* What would be left of that part on a quiet machine. */
static int64_t window_certain_ns(const struct evaluation *j, const struct window *w)
{
	struct span part = window_in_scope(j, w);

	return span_ns(part) ? window_unexplained_ns(j->f, w, part) : 0;
}

struct certain_outages {
	int64_t longest_ns;
	/* the records that they made late */
	double records;
};

static struct certain_outages certain_outages_of(const struct evaluation *j,
						 const struct workload_finding *of,
						 int64_t late_after_ns)
{
	struct certain_outages c = {0};

	for (size_t i = 0; i < of->n_windows; i++) {
		const struct window *w = &of->windows[i];
		int64_t ns = window_certain_ns(j, w);

		if (ns > c.longest_ns)
			c.longest_ns = ns;
		if (ns > late_after_ns)
			c.records += (double)w->records * (double)(ns - late_after_ns) /
				     (double)(w->outage.to_ns - w->outage.from_ns);
	}
	return c;
}

struct caveat *busy_outage_caveat(const struct evaluation *j, const struct target *t,
				  int64_t limit_ns)
{
	struct caveat *until = busy_until_caveat(j, j->from_ns);
	struct longest l = findings_longest(t->finding, evaluation_partition(j),
					    j->from_ns, j->to_ns);
	struct span part;
	struct machine_load load;

	if (until || !l.window ||
	    certain_outages_of(j, t->finding, 0).longest_ns > limit_ns)
		return until;
	part = window_in_scope(j, l.window);
	load = machine_load_in(j->f, part.from_ns, part.to_ns);
	/* The machine's part of a long outage may be too short to show in all of it. */
	load.is_busy |= window_busy_ns(j->f, l.window) > 0 && load.others_share > 0;
	return load.is_busy ? caveat_new(CODE_MACHINE_BUSY, busy_message(load)) : NULL;
}

/* ---- late records ---- */

/* What was over the limit in the buckets of the scope, by the state of the machine. */
struct bucket_misses {
	double quiet, busy;
	/* in the last busy one */
	struct machine_load load;
};

static void misses_add(struct bucket_misses *m, struct machine_load load, double n)
{
	*(load.is_busy ? &m->busy : &m->quiet) += n;
	if (load.is_busy)
		m->load = load;
}

static void bucket_misses_add(struct bucket_misses *m, const struct evaluation *j,
			      size_t bucket, double n)
{
	int64_t from = j->f->begin_ns + (int64_t)bucket * j->f->bucket_ns,
		to = from + j->f->bucket_ns;

	if (n > 0 && to > j->from_ns && from < j->to_ns)
		misses_add(m, machine_load_in(j->f, from, to), n);
}

/* Rejected by the cluster, not given up by the client after a time. */
static double records_refused(const struct target *t)
{
	const struct scheduled_load *d = t->scheduled_load;
	double n = t->plan->kind == WORKLOAD_PRODUCE ? (double)d->rejected : 0;

	for (size_t i = 0; i < WINDOW_ERRORS; i++)
		if (strstr(kafka_error_name(d->errors[i].code), "TIMED_OUT"))
			n -= (double)d->errors[i].count;
	return n;
}

/* Less than half of the load was served without any fault: it is too high for this machine (run/overload.c). */
static bool load_is_too_high(const struct evaluation *j, const struct target *t)
{
	return j->x->phase >= 0 && plan_is_baseline(j->plan, j->x->phase) &&
	       t->scheduled_load->served < t->scheduled_load->due / 2;
}

struct caveat *busy_unserved_caveat(const struct evaluation *j, const struct target *t,
				    double allowed)
{
	struct caveat *until = busy_until_caveat(j, j->from_ns);
	struct bucket_misses m = {0};

	if (until)
		return until;
	for (size_t i = 0; i < j->f->n_buckets; i++)
		bucket_misses_add(&m, j, i,
				  t->finding->rates[i].due - t->finding->rates[i].served);
	/* records without a row are in no bucket */
	misses_add(&m, machine_load_in(j->f, j->from_ns, j->to_ns),
		   (double)t->scheduled_load->missing);
	if (m.busy == 0 || m.quiet > allowed || records_refused(t) > allowed ||
	    certain_outages_of(j, t->finding, t->plan->late_after_ns).records > allowed ||
	    fault_explains_latency(j, t) || load_is_too_high(j, t))
		return NULL;
	return caveat_new(CODE_MACHINE_BUSY, busy_message(m.load));
}

struct caveat *busy_latency_caveat(const struct evaluation *j, const struct target *t,
				   unsigned permyriad, int64_t limit_ns)
{
	struct caveat *until = busy_until_caveat(j, j->from_ns);
	double allowed = (1 - permyriad / 1e4) * (double)t->scheduled_load->due;
	struct bucket_misses m = {0};

	if (until)
		return until;
	for (size_t i = 0; i < j->f->n_buckets; i++) {
		const struct rate *r = &t->finding->rates[i];

		/* at least half of the bucket's records, or one of them */
		bucket_misses_add(&m, j, i,
				  r->p50_ns > limit_ns ? (r->served + r->late) / 2.0
						       : r->max_ns > limit_ns);
	}
	if (m.busy == 0 || m.quiet > allowed || m.quiet > m.busy ||
	    certain_outages_of(j, t->finding, limit_ns).records > allowed ||
	    fault_explains_latency(j, t) || load_is_too_high(j, t))
		return NULL;
	return caveat_new(CODE_MACHINE_BUSY, busy_message(m.load));
}

/* An outage of a producer is one of the consumers of its topic, too. */
struct caveat *busy_backlog_caveat(const struct evaluation *j, const struct target *t,
				   int64_t allowed_ns)
{
	struct caveat *until = busy_until_caveat(j, j->from_ns);

	if (until || fault_explains_latency(j, t) || load_is_too_high(j, t))
		return until;
	for (size_t i = 0; i < j->plan->n_workloads; i++) {
		const struct workload_finding *w = &j->f->workloads[i];

		if (w->topic == t->finding->topic &&
		    certain_outages_of(j, w, 0).longest_ns > allowed_ns)
			return NULL;
	}
	return busy_caveat(j, j->from_ns, j->to_ns);
}

/* ---- states of the cluster ---- */

static int64_t timer_at_ns(const struct evaluation *j, enum setting_id timer,
			   int64_t at_ns)
{
	return setting_or_default(cluster_setting_at(&j->f->run->settings, timer, at_ns),
				  timer);
}

/* The limit ends before Kafka can notice a node that went away without notice. */
static bool deadline_is_before_timer(const struct evaluation *j, const struct deadline *d,
				     enum setting_id timer)
{
	int64_t limit_ns = d->given ? d->within_ns : j->to_ns - d->base_ns;

	for (size_t i = 0; i < j->f->n_actions; i++) {
		const struct action_finding *a = &j->f->actions[i];

		if (a->effective_ns == d->base_ns &&
		    action_effect(a->kind) == ACTION_TAKES_DOWN && !action_is_orderly(a))
			return limit_ns < timer_at_ns(j, timer, d->base_ns);
	}
	return false;
}

struct caveat *busy_deadline_caveat(const struct evaluation *j, const struct deadline *d,
				    int64_t since_ns, const struct state_needs *needs)
{
	struct caveat *until = busy_until_caveat(j, j->from_ns);
	int64_t end_ns = since_ns == NEVER ? j->to_ns : since_ns;

	if (until || deadline_is_before_timer(j, d, needs->timer))
		return until;
	if (since_ns == NEVER &&
	    (!needs->role ||
	     evaluation_nodes_down(j, needs->role, j->to_ns) > needs->may_be_down))
		return NULL;
	if (d->given && end_ns - d->base_ns - d->within_ns >
				machine_load_in(j->f, d->base_ns, end_ns).explains_ns)
		return NULL;
	return busy_caveat(j, d->base_ns, end_ns);
}

/* Each of them came back without help, and the limit leaves time for the session of a killed node. */
struct caveat *busy_partitions_caveat(const struct evaluation *j,
				      enum partition_state state, int64_t within_ns)
{
	const struct partition_outages *all = &j->f->partition_outages;
	struct machine_load load = {0};

	if (within_ns < timer_at_ns(j, SETTING_SESSION_TIMEOUT, j->from_ns))
		return NULL;
	for (size_t i = 0; i < all->len; i++) {
		struct span out = {all->at[i].from_ns, all->at[i].to_ns};
		int64_t excess_ns = span_ns(span_cut(out, j->from_ns, j->to_ns)) -
				    within_ns;

		if (all->at[i].state != state || excess_ns <= 0)
			continue;
		load = machine_load_in(j->f, out.from_ns, out.to_ns);
		if (excess_ns > load.explains_ns || out.to_ns >= j->f->end_ns ||
		    fault_ends_in(j->f, out) || node_starting_ns(j->f, out) > 0)
			return NULL;
	}
	return load.is_busy ? caveat_new(CODE_MACHINE_BUSY, busy_message(load)) : NULL;
}

/* A controller that was taken down during its term had to be replaced. */
static bool controller_was_taken_down(const struct findings *f,
				      const struct controller_span *term, int64_t next_ns)
{
	size_t node = topology_index(&f->run->header.topology, term->node);

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		if (s->node == node && s->state != NODE_UP &&
		    s->state != NODE_UNRESPONSIVE && s->from_ns <= next_ns &&
		    s->to_ns > term->from_ns)
			return true;
	}
	return false;
}

struct caveat *busy_elections_caveat(const struct evaluation *j, size_t allowed)
{
	const struct controller_span *before = NULL;
	struct machine_load load = {0};
	size_t certain = 0;

	for (size_t i = 0; i < j->f->n_controllers; i++) {
		const struct controller_span *s = &j->f->controllers[i];

		if (s->node < 0)
			continue;
		if (before && before->epoch != s->epoch &&
		    span_has((struct span){j->from_ns, j->to_ns}, s->from_ns)) {
			struct machine_load then = machine_load_in(j->f, before->to_ns,
								   s->from_ns);

			if (then.is_busy &&
			    !controller_was_taken_down(j->f, before, s->from_ns))
				load = then;
			else
				certain++;
		}
		before = s;
	}
	return load.is_busy && certain <= allowed
		       ? caveat_new(CODE_MACHINE_BUSY, busy_message(load))
		       : NULL;
}
