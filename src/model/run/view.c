#include "model/run/view.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/cluster/quorum_report.h"
#include "model/run/watched.h"

const char *process_state_name(enum process_state s)
{
	static const char *const words[] = {[PROCESS_UNKNOWN] = "gone",
					    [PROCESS_RUNNING] = "running",
					    [PROCESS_PAUSED] = "paused",
					    [PROCESS_EXITED] = "stopped"};

	return words[s];
}

static struct node_view node_view_new(const struct node *n)
{
	return (struct node_view){.id = n->id,
				  .roles = n->roles,
				  .asked_ns = {INT64_MIN, INT64_MIN},
				  .claim_epoch = -1,
				  .reported_leader = -1,
				  .reported_epoch = -1,
				  .metadata_offset = -1,
				  .high_watermark = -1};
}

void view_add_node(struct view *v, const struct node *n)
{
	struct node_view *more = xcalloc(v->len + 1, sizeof(*more));

	memcpy(more, v->nodes, v->len * sizeof(*more));
	free(v->nodes);
	v->nodes = more;
	v->nodes[v->len++] = node_view_new(n);
}

void view_init(struct view *v, const struct topology *t)
{
	*v = (struct view){.nodes = xcalloc(t->len, sizeof(*v->nodes)),
			   .len = t->len,
			   .n_voters = topology_voters(t),
			   .is_quorum_relayed = topology_is_external(t),
			   .now_ns = INT64_MIN / 2,
			   .claimant = -1,
			   .claimant_epoch = -1,
			   .former_claimant = -1,
			   .acted_ns = INT64_MIN / 2,
			   .cut_ns = INT64_MIN / 2};
	for (size_t i = 0; i < t->len; i++)
		v->nodes[i] = node_view_new(&t->nodes[i]);
	for (size_t i = 0; i < t->len; i++)
		if (t->nodes[i].roles & ROLE_CONTROLLER)
			ids_add(&v->voters, t->nodes[i].id);
}

static void node_view_release(struct node_view *n)
{
	partition_views_release(&n->partitions);
	ids_release(&n->voters_behind);
	free(n->voters);
	ids_release(&n->unfenced);
	ids_release(&n->fenced);
}

void view_release(struct view *v)
{
	for (size_t i = 0; i < v->len; i++)
		node_view_release(&v->nodes[i]);
	free(v->nodes);
	ids_release(&v->voters);
	ids_release(&v->lost_voters);
	watched_free(v->watched);
	*v = (struct view){0};
}

static void node_view_copy(struct node_view *to, const struct node_view *from)
{
	*to = *from;
	to->voters = xmemdup(from->voters, from->n_voters * sizeof(*from->voters));
	ids_copy(&to->unfenced, &from->unfenced);
	ids_copy(&to->fenced, &from->fenced);
	ids_copy(&to->voters_behind, &from->voters_behind);
	partition_views_copy(&to->partitions, &from->partitions);
}

void view_copy(struct view *to, const struct view *from)
{
	*to = *from;
	ids_copy(&to->voters, &from->voters);
	ids_copy(&to->lost_voters, &from->lost_voters);
	to->watched = watched_copy(from->watched);
	to->nodes = xcalloc(from->len, sizeof(*to->nodes));
	for (size_t i = 0; i < from->len; i++)
		node_view_copy(&to->nodes[i], &from->nodes[i]);
}

struct node_view *view_node(const struct view *v, int32_t id)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].id == id)
			return &v->nodes[i];
	return NULL;
}

static void apply_reach(struct node_view *n, const struct event *ev)
{
	if (n->answers[ev->side] != ev->up || !n->answers_since[ev->side])
		n->answers_since[ev->side] = ev->at_ns;
	n->answers[ev->side] = ev->up;
	n->awaits_metadata |= !ev->up && ev->side == SIDE_BROKER &&
			      n->metadata_offset >= 0;
	n->refuses[ev->side] = !ev->up && (fact_id(&ev->fact) == FACT_REFUSED ||
					   fact_id(&ev->fact) == FACT_NOT_SERVED);
	if (!ev->up && ev->side == SIDE_CONTROLLER)
		n->claims = false; /* a node that does not respond makes no claim */
}

static void apply_claim(struct node_view *n, const struct event *ev)
{
	if (ev->up && (!n->claims || n->claim_epoch != ev->epoch))
		n->claim_since_ns = ev->at_ns;
	if (ev->up && n->claim_epoch != ev->epoch) {
		/* Its election may be as long ago as a query takes. */
		n->followed_after_ns = ev->at_ns - NS_PER_S;
		n->followed_ns = ev->at_ns;
	} else if (ev->up && (ev->offset != n->high_watermark || ev->complete)) {
		n->followed_after_ns = n->followed_ns -
				       (ev->complete ? FETCH_HELD_MS * NS_PER_MS : 0);
		n->followed_ns = ev->at_ns;
	}
	n->claims = ev->up;
	if (!ev->up)
		return;
	n->claim_epoch = ev->epoch;
	n->claim_reported_ns = ev->at_ns;
	n->high_watermark = ev->offset;
	free(n->voters);
	n->voters = xmemdup(ev->voters, ev->n_voters * sizeof(*ev->voters));
	n->n_voters = ev->n_voters;
	ids_release(&n->voters_behind);
	ids_copy(&n->voters_behind, &ev->others);
}

/* A node that is elected again does not become its own predecessor. */
static void apply_succession(struct view *v, const struct event *ev)
{
	if (!ev->up || ev->epoch <= v->claimant_epoch)
		return;
	if (ev->node != v->claimant)
		v->former_claimant = v->claimant;
	v->claimant = ev->node;
	v->claimant_epoch = ev->epoch;
}

/* A new leader knows nothing of a lost voter until its node has fetched from it. */
static void apply_voters(struct view *v, const struct event *ev)
{
	struct ids lost = {0};

	if (!ev->up || !ev->text || !ev->n_voters || ev->epoch < v->claimant_epoch)
		return;
	ids_release(&v->voters);
	for (const struct voter_lag *x = ev->voters; x < ev->voters + ev->n_voters; x++) {
		ids_add(&v->voters, x->id);
		if (ids_has(&ev->ids, x->id) ||
		    (x->log_end_offset < 0 && ids_has(&v->lost_voters, x->id)))
			ids_add(&lost, x->id);
	}
	ids_release(&v->lost_voters);
	v->lost_voters = lost;
	v->n_voters = v->voters.len;
}

bool view_is_voter(const struct view *v, int32_t id)
{
	return ids_has(&v->voters, id);
}

static void apply_registered(struct node_view *n, const struct event *ev)
{
	ids_release(&n->unfenced);
	ids_release(&n->fenced);
	ids_copy(&n->unfenced, &ev->ids);
	ids_copy(&n->fenced, &ev->fenced);
}

static void apply_engine(struct node_view *n, const struct event *ev)
{
	static const struct {
		const char *word;
		enum process_state state;
	} moves[] = {
		{"start", PROCESS_RUNNING},  {"unpause", PROCESS_RUNNING},
		{"pause", PROCESS_PAUSED},   {"die", PROCESS_EXITED},
		{"destroy", PROCESS_EXITED},
	};

	for (size_t i = 0; i < ARRAY_LEN(moves); i++) {
		if (!ev->name || strcmp(moves[i].word, ev->name) != 0)
			continue;
		n->last_process = moves[i].state;
		if (!n->host_is_unresponsive)
			n->process = moves[i].state;
	}
}

/* The last report of a Docker daemon is invalid once it stops responding, until the node was inspected again. */
static void apply_host(struct view *v, const struct event *ev)
{
	for (size_t i = 0; i < v->len; i++) {
		struct node_view *n = &v->nodes[i];

		if (!ids_has(&ev->ids, n->id))
			continue;
		n->host_is_unresponsive = !ev->up;
		n->process = ev->up ? n->last_process : PROCESS_UNKNOWN;
	}
}

static void apply_metadata(struct node_view *n, const struct event *ev)
{
	if (ev->offset != n->metadata_offset)
		n->metadata_moved_ns = ev->at_ns;
	n->metadata_offset = ev->offset;
	n->awaits_metadata = false;
	if (ev->offset > n->highest_metadata_offset)
		n->highest_metadata_offset = ev->offset;
}

/* When a change that `n` has just reported was first seen at any broker; INT64_MIN: it is outdated. */
static int64_t view_first_seen_ns(const struct node_view *reference,
				  const struct node_view *n, const struct event *ev)
{
	const struct partition_view *known;

	if (!reference || reference == n)
		return ev->at_ns;
	known = partition_views_find(&reference->partitions, ev->topic, ev->partition);
	if (!known)
		return ev->replicas.len ? ev->at_ns : INT64_MIN;
	if (ev->replicas.len && ev->epoch < known->epoch)
		return INT64_MIN;
	return ev->epoch == known->epoch && ev->leader == known->leader &&
			       ids_same(&ev->isr, &known->isr) &&
			       ids_same(&ev->replicas, &known->replicas)
		       ? known->since_ns
		       : ev->at_ns;
}

/* Only KRaft has metadata offsets. Any other broker is as recent as the latest change that it knows, whose time is kept
 * in metadata_moved_ns. */
static void apply_partition(const struct view *v, struct node_view *n,
			    const struct event *ev)
{
	uint64_t before = n->partitions.changes;
	int64_t seen_ns;

	if (n->metadata_offset >= 0) {
		partition_views_apply(&n->partitions, ev);
		return;
	}
	seen_ns = view_first_seen_ns(view_reference_broker(v), n, ev);
	partition_views_apply(&n->partitions, ev);
	if (!before ||
	    (n->partitions.changes != before && seen_ns > n->metadata_moved_ns))
		n->metadata_moved_ns = seen_ns;
}

void view_apply(struct view *v, const struct event *ev)
{
	struct node_view *n = view_node(v, ev->node);

	if (ev->at_ns > v->now_ns)
		v->now_ns = ev->at_ns;
	watched_apply(&v->watched, ev);
	if (ev->kind == EVENT_HOST)
		apply_host(v, ev);
	if (!n)
		return;
	switch ((unsigned)ev->kind) {
	case EVENT_REACH: apply_reach(n, ev); break;
	case EVENT_CLAIM:
		apply_claim(n, ev);
		apply_succession(v, ev);
		apply_voters(v, ev);
		if (ev->node == v->claimant)
			v->has_claimant_left = !ev->up;
		break;
	case EVENT_BELIEF:
		n->reported_leader = ev->leader;
		n->reported_epoch = ev->epoch;
		break;
	case EVENT_PARTITION: apply_partition(v, n, ev); break;
	case EVENT_REGISTERED: apply_registered(n, ev); break;
	case EVENT_METADATA: apply_metadata(n, ev); break;
	case EVENT_ENGINE:
		apply_engine(n, ev);
		v->has_claimant_left |= n->id == v->claimant &&
					n->process == PROCESS_EXITED;
		break;
	default:
		/* the other events do not change the state of the cluster */
		break;
	}
}

bool view_is_fresh(const struct view *v, const struct node_view *n, enum side side)
{
	return !v->is_live || n->asked_ns[side] > v->acted_ns;
}

static bool view_prefers(const struct view *v, const struct node_view *n,
			 const struct node_view *to)
{
	if (n->metadata_offset != to->metadata_offset)
		return n->metadata_offset > to->metadata_offset;
	if (n->metadata_offset < 0 && n->metadata_moved_ns != to->metadata_moved_ns)
		return n->metadata_moved_ns > to->metadata_moved_ns;
	return !view_is_fresh(v, to, SIDE_BROKER);
}

/* One that responds again still has the partitions from before its absence, until it reports its metadata. */
static bool view_hears_broker(const struct node_view *n)
{
	return n->answers[SIDE_BROKER] && !n->awaits_metadata;
}

static const struct node_view *freshest(const struct view *v, bool must_answer)
{
	const struct node_view *best = NULL;

	for (size_t i = 0; i < v->len; i++) {
		const struct node_view *n = &v->nodes[i];

		if (!(n->roles & ROLE_BROKER) || (must_answer && !view_hears_broker(n)))
			continue;
		if (n->partitions.len && (!best || view_prefers(v, n, best)))
			best = n;
	}
	return best;
}

int32_t view_freshest(const struct view *v)
{
	const struct node_view *n = freshest(v, true);

	return n ? n->id : -1;
}

const struct node_view *view_reference_broker(const struct view *v)
{
	const struct node_view *n = freshest(v, true);

	return n ? n : freshest(v, false);
}

const struct partition_view *view_partition(const struct view *v, const char *topic,
					    int32_t partition)
{
	const struct node_view *n = view_reference_broker(v);

	return n ? partition_views_find(&n->partitions, topic, partition) : NULL;
}

const struct partition_view **view_partitions(const struct view *v, size_t *out_len)
{
	const struct node_view *n = view_reference_broker(v);
	size_t len = n ? n->partitions.len : 0;
	const struct partition_view **out = xcalloc(len + 1,
						    sizeof(struct partition_view *));

	for (size_t i = 0; i < len; i++)
		out[i] = n->partitions.at[i];
	*out_len = len;
	return out;
}

int view_topic_partitions(const struct view *v, const char *topic)
{
	int n = 0;

	while (view_partition(v, topic, n))
		n++;
	return n;
}

void isr_count_add(struct isr_count *c, const struct partition_view *p)
{
	c->in_sync += p->isr.len;
	c->replicas += p->replicas.len;
	c->leaderless += p->leader < 0;
	c->under_replicated += p->isr.len < p->replicas.len;
}

struct isr_count view_isr(const struct view *v, const char *topic)
{
	const struct node_view *n = view_reference_broker(v);
	struct isr_count c = {0};

	for (size_t i = 0; n && i < n->partitions.len; i++) {
		const struct partition_view *p = n->partitions.at[i];

		if (topic && strcmp(topic, p->topic) != 0)
			continue;
		isr_count_add(&c, p);
		for (size_t k = 0; k < p->isr.len; k++) {
			const struct node_view *member = view_node(v, p->isr.id[k]);

			c.down += member && (member->process == PROCESS_EXITED ||
					     member->process == PROCESS_PAUSED);
		}
	}
	return c;
}

size_t view_leads(const struct view *v, int32_t broker)
{
	const struct node_view *n = view_reference_broker(v);
	size_t leads = 0;

	for (size_t i = 0; n && i < n->partitions.len; i++)
		leads += n->partitions.at[i]->leader == broker;
	return leads;
}

static int64_t log_end(const struct node_view *n, int32_t voter)
{
	for (size_t i = 0; i < n->n_voters; i++)
		if (n->voters[i].id == voter)
			return n->voters[i].log_end_offset;
	return -1;
}

int64_t view_voter_lag(const struct view *v, int32_t controller, int32_t voter)
{
	const struct node_view *n = view_node(v, controller);
	int64_t lead, own;

	if (!n || !n->claims)
		return -1;
	lead = log_end(n, controller);
	own = log_end(n, voter);
	return lead < 0 || own < 0 ? -1 : lead - own;
}
