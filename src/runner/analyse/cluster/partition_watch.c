/* partition_watch.c - finds the outages of all partitions while the timeline is replayed. */
#include "base/mem.h"
#include "model/failures/rules.h"
#include "runner/analyse/cluster/prerequisites.h"
#include "runner/analyse/cluster/replay.h"

/* Metadata may show an election or a new topic without a leader for so long. */
#define ELECTION_NS (2 * NS_PER_S)

enum {
	IS_MAYBE_REFUSING = 1 << PARTITION_MAYBE_REFUSING,
	IS_MAYBE_OFFLINE = 1 << PARTITION_MAYBE_OFFLINE | IS_MAYBE_REFUSING,
	IS_REFUSING = 1 << PARTITION_REFUSING | IS_MAYBE_REFUSING,
	IS_OFFLINE = 1 << PARTITION_OFFLINE | IS_REFUSING | IS_MAYBE_OFFLINE,
};

/* Bits 1 << enum partition_state. */
struct partition_states {
	unsigned all;
	/* those that the metadata itself shows, so that no failover will end them */
	unsigned in_metadata;
};

/* A partition that is in some state now. Times are NEVER for the other states. */
struct open_outage {
	char *topic;
	int32_t partition;
	int64_t since_ns[PARTITION_STATES];
	int64_t in_metadata_since_ns[PARTITION_STATES];
	bool is_lasting[PARTITION_STATES];
	bool was_in_metadata[PARTITION_STATES];
};

struct outage_watch {
	struct findings *f;
	int64_t failover_ns;
	/* nodes that are known to be down; nodes that may or may not take part in the cluster */
	struct ids down, doubtful;
	/* when the next replica fails with its log directory, or the leader stops waiting for one */
	int64_t next_failure_edge_ns;
	/* in the order of the metadata */
	struct open_outage *open;
	size_t n_open;
};

struct outage_watch *outage_watch_new(const struct replay *r)
{
	struct failover_settings s = failover_settings_from(&r->f->run->settings);
	struct outage_watch *w = xcalloc(1, sizeof(*w));

	w->f = r->f;
	w->failover_ns = rule_failover_limit_ns(&s);
	r->f->partition_outages.observed_from_ns = NEVER;
	return w;
}

/* As the metadata is sorted. */
static int partition_order(const char *topic, int32_t partition,
			   const struct partition_view *p)
{
	int by_topic = strcmp(topic, p->topic);

	return by_topic ? by_topic
			: (partition > p->partition) - (partition < p->partition);
}

/* ---- the state of nodes and partitions ---- */

static bool node_is_partitioned(const struct replay *r, size_t index)
{
	const struct liveness *l = &r->node_uptime.nodes[index];
	const char *by = l->downtime ? r->node_uptime.downtimes[l->downtime - 1].by
				     : NULL;

	return l->hit && action_traits(by) & ACTION_CUTS_LINKS;
}

/* Silence alone proves nothing on a busy machine, and a node that is cut off from some nodes may
 * still serve. True if the lists have changed. */
static bool outage_watch_update_nodes(struct outage_watch *w, const struct replay *r)
{
	struct ids down = {0}, doubtful = {0};
	bool has_changed;

	for (size_t i = 0; i < r->view.len; i++) {
		const struct node_view *n = &r->view.nodes[i];
		bool is_silent = !n->answers[SIDE_BROKER];

		if (n->process == PROCESS_EXITED || n->process == PROCESS_PAUSED ||
		    (is_silent &&
		     (r->node_uptime.nodes[i].hit || ids_has(&w->down, n->id))))
			ids_add(&down, n->id);
		else if (is_silent || node_is_partitioned(r, i))
			ids_add(&doubtful, n->id);
	}
	has_changed = !ids_same(&down, &w->down) || !ids_same(&doubtful, &w->doubtful);
	ids_release(&w->down);
	ids_release(&w->doubtful);
	w->down = down;
	w->doubtful = doubtful;
	return has_changed;
}

static enum isr_size outage_isr_size(const struct run *run,
				     const struct partition_view *p, int64_t at_ns)
{
	int min;

	/* It may have a minimum of its own. */
	if (!plan_creates_topic(&run->header.plan, p->topic) &&
	    !run_has_topic_settings(run, p->topic))
		return p->isr.len < p->replicas.len ? ISR_MAYBE_TOO_SMALL : ISR_ENOUGH;
	return partition_isr_size(run, p, at_ns, &min);
}

static struct partition_states partition_states_of(const struct outage_watch *w,
						   const struct partition_view *p,
						   enum isr_size size)
{
	struct partition_states s = {0};

	if (p->leader < 0)
		s.in_metadata = IS_OFFLINE;
	else if (size == ISR_TOO_SMALL)
		s.in_metadata = IS_REFUSING;
	s.all = s.in_metadata | (size == ISR_MAYBE_TOO_SMALL ? IS_MAYBE_REFUSING : 0U);
	for (size_t i = 0; i < p->isr.len; i++) {
		int32_t id = p->isr.id[i];

		if (ids_has(&w->down, id))
			s.all |= id == p->leader ? IS_OFFLINE : IS_REFUSING;
		else if (ids_has(&w->doubtful, id))
			s.all |= id == p->leader ? IS_MAYBE_OFFLINE : IS_MAYBE_REFUSING;
	}
	return s;
}

/* ---- failed log directories ---- */

/* Until then a leader waits for the replica, also outside the ISR: while its broker runs. */
static int64_t failed_replica_awaited_until_ns(const struct run *run,
					       const struct observation *x)
{
	struct setting_value lag = node_setting_at(&run->settings, x->node,
						   SETTING_REPLICA_LAG, x->from_ns);

	return x->from_ns + setting_or_default(lag, SETTING_REPLICA_LAG);
}

/* What the metadata does not show yet, or never. `next` goes through the failed replicas as `p` goes through the partitions. */
static unsigned partition_states_by_log_dirs(const struct outage_watch *w,
					     const struct replay *r,
					     const struct partition_view *p, size_t *next)
{
	const struct observation_list *failed = &r->seen.of[SEEN_FAILED_LOG_DIR];
	unsigned states = 0;

	for (; *next < failed->len; ++*next) {
		const struct observation *x = &failed->at[*next];
		int order = partition_order(x->topic, x->number, p);

		if (order > 0)
			break;
		if (order < 0 || !observation_holds(x, r->now_ns))
			continue;
		if (x->node == p->leader)
			states |= IS_OFFLINE;
		else if (ids_has(&p->isr, x->node))
			states |= IS_REFUSING;
		else if (!ids_has(&w->down, x->node) &&
			 r->now_ns < failed_replica_awaited_until_ns(r->f->run, x))
			states |= IS_MAYBE_REFUSING;
	}
	return states;
}

/* No event tells of these moments. True if one has passed since the last call. */
static bool outage_watch_passes_failure_edge(struct outage_watch *w,
					     const struct replay *r)
{
	if (r->now_ns < w->next_failure_edge_ns)
		return false;
	w->next_failure_edge_ns = INT64_MAX;
	FOR_EACH_OBSERVATION (x, &r->seen, SEEN_FAILED_LOG_DIR) {
		int64_t edge_ns = x->from_ns > r->now_ns
					  ? x->from_ns
					  : failed_replica_awaited_until_ns(r->f->run, x);

		if (edge_ns > r->now_ns && edge_ns < w->next_failure_edge_ns)
			w->next_failure_edge_ns = edge_ns;
	}
	return true;
}

/* ---- intervals ---- */

static void open_outage_end(struct outage_watch *w, struct open_outage *o,
			    enum partition_state state, int64_t now_ns)
{
	struct findings *f = w->f;
	struct partition_outage done = {.partition = o->partition,
					.state = state,
					.from_ns = o->since_ns[state] > f->begin_ns
							   ? o->since_ns[state]
							   : f->begin_ns,
					.to_ns = now_ns < f->end_ns ? now_ns : f->end_ns};

	done.is_lasting =
		o->is_lasting[state] || done.to_ns - done.from_ns > w->failover_ns ||
		(now_ns >= f->end_ns && done.to_ns - done.from_ns > ELECTION_NS);
	done.was_in_metadata = o->was_in_metadata[state];
	if (done.to_ns > done.from_ns) {
		done.topic = xstrdup(o->topic);
		*GROW(f->partition_outages.at, f->partition_outages.len) = done;
	}
	o->since_ns[state] = NEVER;
	o->is_lasting[state] = o->was_in_metadata[state] = false;
}

static void open_outage_update(struct outage_watch *w, struct open_outage *o,
			       struct partition_states s, int64_t now_ns)
{
	for (enum partition_state k = 0; k < PARTITION_STATES; k++) {
		int64_t *shown_ns = &o->in_metadata_since_ns[k];

		if (*shown_ns != NEVER && now_ns - *shown_ns > ELECTION_NS &&
		    now_ns - w->f->begin_ns > ELECTION_NS)
			o->is_lasting[k] = true;
		if (!(s.in_metadata & 1U << k))
			*shown_ns = NEVER;
		else if (*shown_ns == NEVER)
			*shown_ns = now_ns;
		o->was_in_metadata[k] |= *shown_ns != NEVER;
		if (s.all & 1U << k && o->since_ns[k] == NEVER)
			o->since_ns[k] = now_ns;
		else if (!(s.all & 1U << k) && o->since_ns[k] != NEVER)
			open_outage_end(w, o, k, now_ns);
	}
}

static struct open_outage open_outage_new(const struct partition_view *p)
{
	struct open_outage o = {.topic = xstrdup(p->topic), .partition = p->partition};

	for (size_t k = 0; k < PARTITION_STATES; k++)
		o.since_ns[k] = o.in_metadata_since_ns[k] = NEVER;
	return o;
}

static void open_outage_close(struct outage_watch *w, struct open_outage *o,
			      int64_t now_ns)
{
	open_outage_update(w, o, (struct partition_states){0}, now_ns);
	free(o->topic);
}

/* Neighbours mostly have the same answer, which costs several searches. */
static bool partitions_have_same_isr_size(const struct partition_view *a,
					  const struct partition_view *b)
{
	return a->isr.len == b->isr.len && a->replicas.len == b->replicas.len &&
	       strcmp(a->topic, b->topic) == 0;
}

/* One pass through two sorted lists: all partitions, and those that were in a state before. */
static void outage_watch_compare(struct outage_watch *w, const struct replay *r)
{
	const struct partition_views *all = &r->shown.by->partitions;
	int64_t now_ns = r->now_ns;
	struct open_outage *before = w->open;
	size_t n_before = w->n_open, k = 0, failed = 0;
	enum isr_size size = ISR_ENOUGH;

	w->open = NULL;
	w->n_open = 0;
	for (size_t i = 0; i < all->len; i++) {
		const struct partition_view *p = all->at[i];
		struct partition_states s;
		struct open_outage *o;

		if (i == 0 || !partitions_have_same_isr_size(p, all->at[i - 1]))
			size = outage_isr_size(w->f->run, p, now_ns);
		s = partition_states_of(w, p, size);
		s.all |= partition_states_by_log_dirs(w, r, p, &failed);
		if (!s.all || plan_topic_is_probe(&w->f->run->header.plan, p->topic))
			continue;
		while (k < n_before &&
		       partition_order(before[k].topic, before[k].partition, p) < 0)
			open_outage_close(w, &before[k++], now_ns);
		o = GROW(w->open, w->n_open);
		*o = k < n_before && partition_order(before[k].topic, before[k].partition,
						     p) == 0
			     ? before[k++]
			     : open_outage_new(p);
		open_outage_update(w, o, s, now_ns);
	}
	while (k < n_before)
		open_outage_close(w, &before[k++], now_ns);
	free(before);
}

/* It may have changed min.insync.replicas. */
static bool replay_has_action(const struct replay *r)
{
	for (size_t i = 0; i < r->n_events; i++)
		if (r->events[i].kind == EVENT_ACTION)
			return true;
	return false;
}

void outage_watch_after(struct outage_watch *w, const struct replay *r, bool changed,
			bool news)
{
	struct partition_outages *all = &w->f->partition_outages;

	if (r->now_ns >= w->f->end_ns)
		return;
	if (changed)
		news |= outage_watch_update_nodes(w, r) || replay_has_action(r);
	if (!r->shown.by)
		return;
	news |= outage_watch_passes_failure_edge(w, r);
	if (!news)
		return;
	if (all->observed_from_ns == NEVER)
		all->observed_from_ns = r->now_ns;
	outage_watch_compare(w, r);
}

static int partition_outage_compare(const void *x, const void *y)
{
	const struct partition_outage *a = x, *b = y;
	int by_topic = strcmp(a->topic, b->topic);

	if (by_topic)
		return by_topic;
	if (a->partition != b->partition)
		return a->partition < b->partition ? -1 : 1;
	if (a->state != b->state)
		return a->state < b->state ? -1 : 1;
	return (a->from_ns > b->from_ns) - (a->from_ns < b->from_ns);
}

/* A broker that is back responds a moment before it reports its partitions. That ends no outage. */
static void partition_outages_join(struct partition_outages *all)
{
	const int64_t moment_ns = 100 * NS_PER_MS;
	size_t kept = 0;

	for (size_t i = 0; i < all->len; i++) {
		struct partition_outage *o = &all->at[i],
					*last = kept ? &all->at[kept - 1] : NULL;

		if (last && o->is_lasting && partition_outages_share_partition(last, o) &&
		    last->state == o->state && o->from_ns - last->to_ns < moment_ns) {
			last->to_ns = o->to_ns;
			last->is_lasting = true;
			free(o->topic);
		} else {
			all->at[kept++] = *o;
		}
	}
	all->len = kept;
}

void outage_watch_finish(struct outage_watch *w)
{
	struct partition_outages *all = &w->f->partition_outages;

	for (size_t i = 0; i < w->n_open; i++)
		open_outage_close(w, &w->open[i], w->f->end_ns);
	if (all->len)
		qsort(all->at, all->len, sizeof(*all->at), partition_outage_compare);
	partition_outages_join(all);
	ids_release(&w->down);
	ids_release(&w->doubtful);
	free(w->open);
	free(w);
}

/* ---- sums ---- */
