#include "predict/what_if/remedy.h"

#include "base/mem.h"
#include "predict/what_if/replica_placement.h"

/* A partition, and the nodes whose stop it blocks. */
struct blocker {
	struct blocking_partition is;
	const struct ids *stopped;
};

struct remedy_search {
	struct remedy *out;
	struct cluster_model model;
	struct replica_placement placement;
	/* by index in the model */
	bool *is_awaited;
};

/* What all partitions of a topic should have. */
struct topic_target {
	/* at least */
	size_t replicas;
	size_t min_insync;
};

/* ---- the partitions ---- */

static int blocker_compare(const void *x, const void *y)
{
	const struct blocker *a = x, *b = y;

	if (a->is.topic != b->is.topic)
		return a->is.topic < b->is.topic ? -1 : 1;
	if (a->is.partition != b->is.partition)
		return a->is.partition < b->is.partition ? -1 : 1;
	if (a->is.in_sync_after != b->is.in_sync_after)
		return a->is.in_sync_after < b->is.in_sync_after ? -1 : 1;
	return (a->stopped > b->stopped) - (a->stopped < b->stopped);
}

/* Each partition once, with the stop that is worst for it. `all` NULL: each stop has its own
 * nodes. Caller frees. */
static struct blocker *blockers_gather(const struct node_loss *stops, size_t n,
				       const struct ids *all, size_t *out_len)
{
	struct blocker *list = NULL;
	size_t len = 0, kept = 0;

	for (size_t s = 0; s < n; s++)
		for (size_t i = 0; i < stops[s].n_blocking; i++)
			*GROW(list, len) = (struct blocker){stops[s].blocking[i],
							    all ? all : &stops[s].nodes};
	if (list)
		qsort(list, len, sizeof(*list), blocker_compare);
	for (size_t i = 0; i < len; i++)
		if (kept == 0 || list[kept - 1].is.partition != list[i].is.partition)
			list[kept++] = list[i];
	*out_len = kept;
	return list;
}

/* ---- one topic ---- */

/* Confluent places the replicas of such a topic by rules of its own, and keeps some out of the
 * ISR. */
static bool blocker_has_observers(const struct remedy_search *s, const struct blocker *b)
{
	const struct evidence *v = &s->model.in->evidence;
	struct observer_replicas key = {.topic = b->is.topic->name,
					.partition = b->is.partition->partition};

	return v->n_observers && bsearch(&key, v->observers, v->n_observers, sizeof(key),
					 observer_replicas_compare);
}

/* As configured: Kafka's limit to the number of replicas ends when replicas are added. */
static size_t blocker_min_insync(const struct remedy_search *s, const struct blocker *b)
{
	struct setting_value own = described_topic_setting(b->is.topic, SETTING_MIN_ISR);
	int64_t value = own.source ? own.value : s->model.in->settings->min_insync;

	return value > 1 ? (size_t)value : 1;
}

static struct topic_target topic_target_of(const struct remedy_search *s,
					   const struct blocker *b, size_t n)
{
	struct topic_target t = {SIZE_MAX, blocker_min_insync(s, b)};
	size_t brokers = s->placement.n_brokers;

	for (size_t i = 0; i < n; i++)
		if (b[i].is.partition->replicas.len < t.replicas)
			t.replicas = b[i].is.partition->replicas.len;
	if (t.replicas > t.min_insync)
		return (struct topic_target){0, t.min_insync};
	if (t.replicas < 3)
		t.replicas = t.min_insync < brokers ? t.min_insync + 1 : brokers;
	t.min_insync = t.replicas > 0 ? t.replicas - 1 : 0;
	return t;
}

static size_t replicas_outside(const struct ids *replicas, const struct ids *stopped)
{
	size_t n = 0;

	for (size_t i = 0; i < replicas->len; i++)
		n += !ids_has(stopped, replicas->id[i]);
	return n;
}

/* Returns its replicas after the change. `b` NULL: it does not block. */
static const struct ids *remedy_place(struct remedy_search *s, const char *topic,
				      const struct described_partition *p,
				      struct topic_target t, const struct blocker *b)
{
	size_t wanted = p->replicas.len > t.replicas ? p->replicas.len : t.replicas;
	size_t spare = wanted > t.min_insync ? wanted - t.min_insync : 0;
	bool is_spread = b &&
			 p->replicas.len - replicas_outside(&p->replicas, b->stopped) >
				 spare &&
			 replica_placement_is_one_rack(&s->placement, b->stopped) &&
			 replica_placement_fits(&s->placement, wanted, spare);
	struct replica_change *c;

	if (!is_spread && wanted == p->replicas.len)
		return &p->replicas;
	c = GROW(s->out->replica_changes, s->out->n_replica_changes);
	*c = (struct replica_change){.topic = topic, .partition = p->partition};
	replica_placement_fill(&s->placement, &p->replicas, wanted,
			       is_spread ? spare : SIZE_MAX, &c->replicas);
	return &c->replicas;
}

/* What is left to do for a partition once it has these replicas and this minimum. */
static void remedy_note_rest(struct remedy_search *s, const struct blocker *b,
			     const struct ids *replicas, size_t min_insync)
{
	const struct described_partition *p = b->is.partition;
	bool is_awaiting = false;

	if (replicas_outside(replicas, b->stopped) < min_insync) {
		s->out->n_too_many++;
		return;
	}
	for (size_t i = 0; i < replicas->len; i++) {
		int32_t id = replicas->id[i];
		bool is_down = model_node_is_down(
			&s->model.nodes[model_index(&s->model, id)]);

		if (is_down || (ids_has(&p->replicas, id) && !ids_has(&p->isr, id))) {
			s->is_awaited[model_index(&s->model, id)] = true;
			is_awaiting = true;
		}
	}
	s->out->n_awaiting += is_awaiting;
}

/* `b` are its `n` partitions that block. */
static void remedy_find_for_topic(struct remedy_search *s, const struct blocker *b,
				  size_t n)
{
	const struct described_topic *topic = b->is.topic;
	struct topic_target t = topic_target_of(s, b, n);
	struct remedy *r = s->out;
	size_t changes = r->n_replica_changes + r->n_min_isr_changes, next = 0;

	if (t.min_insync > 0 && t.min_insync != blocker_min_insync(s, b))
		*GROW(r->min_isr_changes, r->n_min_isr_changes) = (struct min_isr_change){
			topic->name, (int)t.min_insync};
	for (size_t i = 0; t.min_insync > 0 && i < topic->n_partitions; i++) {
		const struct described_partition *p = &topic->partitions[i];
		const struct blocker *own = next < n && b[next].is.partition == p
						    ? &b[next++]
						    : NULL;
		const struct ids *replicas = remedy_place(s, topic->name, p, t, own);

		if (own)
			remedy_note_rest(s, own, replicas, t.min_insync);
		else if (replicas !=
			 &p->replicas) /* its new ones may be on the stopped nodes */
			r->n_too_many += replicas_outside(replicas, b->stopped) <
					 t.min_insync;
	}
	r->needs_broker |= t.min_insync == 0;
	if (t.min_insync == 0 || r->n_replica_changes + r->n_min_isr_changes > changes)
		ids_add(&r->topics, (int32_t)(topic - s->model.in->now->topics));
}

/* ---- all topics ---- */

static void remedy_find(struct remedy *out, const struct what_if_input *in,
			const struct blocker *list, size_t len)
{
	struct remedy_search s = {.out = out};

	cluster_model_make(&s.model, in);
	replica_placement_make(&s.placement, &s.model);
	s.is_awaited = xcalloc(s.model.n_nodes, sizeof(bool));
	out->n_racks = s.placement.n_racks;
	for (size_t from = 0, to = 0; from < len; from = to) {
		while (to < len && list[to].is.topic == list[from].is.topic)
			*GROW(out->blocking, out->n_blocking) = list[to++].is;
		if (!blocker_has_observers(&s, &list[from]))
			remedy_find_for_topic(&s, &list[from], to - from);
	}
	for (size_t i = 0; i < s.model.n_nodes; i++)
		if (s.is_awaited[i])
			ids_add(&out->awaited, s.model.nodes[i].id);
	free(s.is_awaited);
	replica_placement_release(&s.placement);
	cluster_model_release(&s.model);
}

void remedy_make(struct remedy *out, const struct what_if_input *in,
		 const struct node_loss *stops, size_t n, bool stay_down)
{
	struct ids all = {0};
	struct blocker *list;
	size_t len;

	*out = (struct remedy){0};
	for (size_t i = 0; stay_down && i < n; i++)
		ids_merge(&all, &stops[i].nodes);
	list = blockers_gather(stops, n, stay_down ? &all : NULL, &len);
	if (len)
		remedy_find(out, in, list, len);
	free(list);
	ids_release(&all);
}

void remedy_make_rolling(struct remedy *out, const struct what_if_input *in)
{
	struct cluster_model m;
	struct node_loss *stops;

	cluster_model_make(&m, in);
	stops = xcalloc(m.n_nodes + 1, sizeof(*stops));
	for (size_t i = 0; i < m.n_nodes; i++)
		stop_check(&m, &(struct ids){&m.nodes[i].id, 1}, &stops[i]);
	remedy_make(out, in, stops, m.n_nodes, false);
	for (size_t i = 0; i < m.n_nodes; i++)
		node_loss_release(&stops[i]);
	free(stops);
	cluster_model_release(&m);
}

void remedy_release(struct remedy *r)
{
	for (size_t i = 0; i < r->n_replica_changes; i++)
		ids_release(&r->replica_changes[i].replicas);
	free(r->replica_changes);
	free(r->min_isr_changes);
	free(r->blocking);
	ids_release(&r->awaited);
	ids_release(&r->topics);
	*r = (struct remedy){0};
}
