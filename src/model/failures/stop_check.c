#include "model/failures/stop_check.h"

#include "base/mem.h"

#include <assert.h>

const char *safety_name(enum safety s)
{
	return s == SAFETY_SAFE ? "safe" : s == SAFETY_UNSAFE ? "unsafe" : "unknown";
}

enum safety safety_of_both(enum safety a, enum safety b)
{
	if (a == SAFETY_UNSAFE || b == SAFETY_UNSAFE)
		return SAFETY_UNSAFE;
	return a == SAFETY_SAFE && b == SAFETY_SAFE ? SAFETY_SAFE : SAFETY_UNKNOWN;
}

/* ---- partitions with an outage ---- */

/* `list`: index in `m->topic_visit`. */
static void topic_list_once(struct cluster_model *m, size_t list, uint32_t topic,
			    struct ids *topics, size_t *left_out)
{
	uint32_t *seen = &m->topic_visit[list][topic];

	if (*seen == m->visits)
		return;
	*seen = m->visits;
	if (topics->len < m->topics_listed_most)
		ids_add(topics, (int32_t)topic);
	else
		*left_out += 1;
}

void affected_add(struct cluster_model *m, struct affected *a, uint32_t topic,
		  enum service_level s, enum unclean_risk risk)
{
	struct offline_group *group = &a->by_risk[risk];

	if (s != SERVICE_OFFLINE) {
		a->refuse++;
		topic_list_once(m, 0, topic, &a->refuse_topics, &a->refuse_left_out);
		return;
	}
	a->offline++;
	topic_list_once(m, 1, topic, &a->offline_topics, &a->offline_left_out);
	group->partitions++;
	topic_list_once(m, 2 + (size_t)risk, topic, &group->topics, &group->left_out);
}

enum unclean_risk affected_risk(const struct affected *a)
{
	enum unclean_risk risk = UNCLEAN_CERTAIN;

	while (risk > UNCLEAN_NO && !a->by_risk[risk].partitions)
		risk--;
	return risk;
}

void affected_release(struct affected *a)
{
	ids_release(&a->refuse_topics);
	ids_release(&a->offline_topics);
	for (size_t i = 0; i < UNCLEAN_RISKS; i++)
		ids_release(&a->by_risk[i].topics);
}

static void affected_copy(struct affected *to, const struct affected *from)
{
	*to = *from;
	ids_copy(&to->refuse_topics, &from->refuse_topics);
	ids_copy(&to->offline_topics, &from->offline_topics);
	for (size_t i = 0; i < UNCLEAN_RISKS; i++)
		ids_copy(&to->by_risk[i].topics, &from->by_risk[i].topics);
}

void model_current_outages(struct cluster_model *m, struct affected *out)
{
	bool is_frozen = !model_has_quorum(m, BEST_CASE);

	m->visits++;
	for (size_t i = 0; i < m->n_partitions; i++) {
		const struct model_partition *p = &m->partitions[i];

		if (p->now != SERVICE_FULL)
			affected_add(m, out, p->topic, p->now,
				     partition_unclean_risk(m, p, p->now, is_frozen));
	}
}

/* ---- the partitions of the lost nodes ---- */

struct partition_walk {
	struct cluster_model *m;
	struct node_loss *loss;
	bool isr_is_frozen;
	/* of a crash: only `loss->crash` is filled */
	bool is_crash;
	bool lists_blocking;
};

static size_t partition_in_sync_before(const struct cluster_model *m,
				       const struct model_partition *p)
{
	size_t n = 0;

	for (uint32_t i = 0; i < p->isr_len; i++)
		n += !model_node_is_down(&m->nodes[m->members[p->members_from + i]]);
	return n;
}

static void walk_add_blocking(const struct partition_walk *w,
			      const struct model_partition *p, enum service_level after)
{
	const struct described_topic *t = &w->m->in->now->topics[p->topic];
	bool is_known = described_topic_setting(t, SETTING_MIN_ISR).source !=
			SOURCE_UNKNOWN;

	*GROW(w->loss->blocking, w->loss->n_blocking) = (struct blocking_partition){
		.topic = t,
		.partition = &t->partitions[p->index],
		.min_insync = is_known ? (int)p->min_insync[BEST_CASE] : 0,
		.in_sync = partition_in_sync_before(w->m, p),
		.in_sync_after = partition_in_sync(w->m, p, BEST_CASE),
		.now = p->now,
		.after = after,
		.risk = partition_unclean_risk(w->m, p, after, w->isr_is_frozen)};
}

/* Why a partition that is served in the best case may not be. */
static unsigned partition_missing(const struct cluster_model *m,
				  const struct model_partition *p, bool isr_is_frozen)
{
	if (partition_service(m, p, isr_is_frozen, WORST_CASE) == SERVICE_FULL)
		return 0;
	return p->min_insync[BEST_CASE] != p->min_insync[WORST_CASE]
		       ? 1U << MISSING_MIN_ISR
		       : 1U << MISSING_NODE_STATES;
}

static void walk_visit(const struct partition_walk *w, const struct model_partition *p)
{
	enum service_level after = partition_service(w->m, p, w->isr_is_frozen,
						     BEST_CASE);
	struct node_loss *l = w->loss;

	if (after > p->now)
		affected_add(w->m, w->is_crash ? &l->crash : &l->stop, p->topic, after,
			     partition_unclean_risk(w->m, p, after, w->isr_is_frozen));
	if (w->is_crash)
		return;
	if (after == SERVICE_FULL) {
		l->missing |= partition_missing(w->m, p, w->isr_is_frozen);
		return;
	}
	l->prolonged += after <= p->now;
	if (w->lists_blocking)
		walk_add_blocking(w, p, after);
}

/* Visits each partition that loses more replicas than it can spare, once. */
static void walk_partitions(const struct partition_walk *w)
{
	struct cluster_model *m = w->m;
	const struct ids *gone = &w->loss->nodes;
	uint8_t *hits = m->hits;

	m->visits++;
	for (size_t i = 0; i < gone->len; i++) {
		uint32_t node = model_index(m, gone->id[i]);
		const struct model_replica *end = m->replicas + m->node_from[node + 1];

		for (const struct model_replica *r = m->replicas + m->node_from[node];
		     r < end; r++) {
			uint8_t before = hits[r->partition];

			hits[r->partition] = (uint8_t)(before + (before < UINT8_MAX));
			if (before == (w->isr_is_frozen ? 0 : r->spare))
				walk_visit(w, &m->partitions[r->partition]);
		}
	}
	for (size_t i = 0; i < gone->len; i++) {
		uint32_t node = model_index(m, gone->id[i]);
		const struct model_replica *end = m->replicas + m->node_from[node + 1];

		for (const struct model_replica *r = m->replicas + m->node_from[node];
		     r < end; r++)
			hits[r->partition] = 0;
	}
}

/* ---- the whole ---- */

static void model_set_lost(struct cluster_model *m, const struct ids *nodes, bool is_lost)
{
	assert(m->nodes || !nodes->len); /* each is in the description */
	for (size_t i = 0; i < nodes->len; i++)
		m->nodes[model_index(m, nodes->id[i])].is_lost = is_lost;
}

/* What every answer depends on. */
static unsigned model_missing(const struct cluster_model *m, const struct node_loss *l)
{
	const struct evidence *e = &m->in->evidence;
	unsigned missing = 0;

	if (!e->has_all_topics)
		missing |= 1U << MISSING_TOPICS;
	if (!e->is_current)
		missing |= 1U << MISSING_CURRENT_METADATA;
	if (!m->n_voters && e->leaves_out_quorum && e->brokers_do_not_vote)
		return missing;
	if (!m->n_voters || (m->in->now->leader < 0 && !e->voters_are_stated))
		return missing | 1U << MISSING_QUORUM;
	return l->quorum_is_certain ? missing : missing | 1U << MISSING_NODE_STATES;
}

static void node_loss_count(const struct cluster_model *m, struct node_loss *l)
{
	for (size_t i = 0; i < l->nodes.len; i++) {
		const struct model_node *n = &m->nodes[model_index(m, l->nodes.id[i])];

		l->has_controller |= n->id == m->in->now->leader;
		l->leads += n->leads;
		l->in_isr += n->in_isr;
	}
	l->has_quorum = model_has_quorum(m, BEST_CASE);
	l->quorum_is_certain = model_has_quorum(m, WORST_CASE);
	l->delays_fencing = l->has_controller && m->awaits_fencing;
	if (l->in_isr && l->has_quorum)
		l->waits = rule_crash_delay(m->in->settings, l->has_controller);
}

static void node_loss_decide(const struct cluster_model *m, struct node_loss *l)
{
	if (l->stop.refuse || l->stop.offline || l->prolonged || !l->has_quorum ||
	    l->delays_fencing) {
		l->safety = SAFETY_UNSAFE;
		l->missing = 0;
		return;
	}
	l->missing |= model_missing(m, l);
	l->safety = l->missing ? SAFETY_UNKNOWN : SAFETY_SAFE;
}

static void model_lose(struct cluster_model *m, struct node_loss *l, bool lists_blocking)
{
	struct partition_walk stop = {
		.m = m, .loss = l, .lists_blocking = lists_blocking};
	bool had_quorum = model_has_quorum(m, BEST_CASE);

	model_set_lost(m, &l->nodes, true);
	node_loss_count(m, l);
	/* One node leaves the ISR before it stops to vote; of several, the last one may not. */
	stop.isr_is_frozen = !had_quorum || (!l->has_quorum && l->nodes.len > 1);
	walk_partitions(&stop);
	if (stop.isr_is_frozen == !l->has_quorum)
		affected_copy(&l->crash, &l->stop);
	else
		walk_partitions(&(struct partition_walk){
			.m = m, .loss = l, .isr_is_frozen = true, .is_crash = true});
	node_loss_decide(m, l);
	model_set_lost(m, &l->nodes, false);
}

void node_loss_judge(struct cluster_model *m, struct node_loss *l)
{
	model_lose(m, l, false);
}

static int blocking_partition_compare(const void *x, const void *y)
{
	const struct blocking_partition *a = x, *b = y;

	if (a->topic != b->topic)
		return a->topic < b->topic ? -1 : 1;
	return (a->partition->partition > b->partition->partition) -
	       (a->partition->partition < b->partition->partition);
}

void stop_check(struct cluster_model *m, const struct ids *nodes, struct node_loss *out)
{
	*out = (struct node_loss){.name = described_nodes_title(m->in->now, nodes)};
	ids_merge(&out->nodes, nodes);
	model_lose(m, out, true);
	if (out->n_blocking)
		qsort(out->blocking, out->n_blocking, sizeof(*out->blocking),
		      blocking_partition_compare);
}

enum safety stop_safety(struct cluster_model *m, const struct ids *nodes)
{
	struct node_loss l = {0};
	enum safety safety;

	ids_merge(&l.nodes, nodes);
	node_loss_judge(m, &l);
	safety = l.safety;
	node_loss_release(&l);
	return safety;
}

void node_loss_release(struct node_loss *l)
{
	free(l->name);
	ids_release(&l->nodes);
	affected_release(&l->crash);
	affected_release(&l->stop);
	free(l->blocking);
	*l = (struct node_loss){0};
}

bool node_loss_is_outage(const struct node_loss *l)
{
	return l->safety == SAFETY_UNSAFE;
}

bool node_loss_lasts(const struct node_loss *l)
{
	return !l->has_quorum || l->crash.refuse || l->crash.offline || l->prolonged;
}

char *described_nodes_title(const struct description *d, const struct ids *nodes)
{
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < nodes->len; i++) {
		char *title = described_node_title(d, nodes->id[i]);

		strbuf_addf(&out, "%s%s", i ? " + " : "", title);
		free(title);
	}
	return strbuf_detach(&out);
}
