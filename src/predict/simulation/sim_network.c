/* sim_network.c - which nodes and clients reach each other. */
#include "base/mem.h"
#include "predict/simulation/simulation.h"

#include <math.h>

/* Nodes wait at most this long for a response (replica.socket.timeout.ms); then they connect again and again, up to
 * 8 s apart. */
#define SOCKET_TIMEOUT_NS (30 * NS_PER_S)

static bool sim_cut_parts(const struct sim_cut *c, int a, int b)
{
	return ((c->these & node_bit(a)) && (c->others & node_bit(b))) ||
	       ((c->others & node_bit(a)) && (c->these & node_bit(b)));
}

bool sim_linked(const struct simulation *s, int a, int b)
{
	for (size_t i = 0; i < s->n_cuts; i++)
		if (!s->cuts[i].spares_quorum && sim_cut_parts(&s->cuts[i], a, b))
			return false;
	return true;
}

bool sim_may_replicate(const struct simulation *s, int a, int b)
{
	for (size_t i = 0; i < s->n_cuts; i++)
		if (sim_cut_parts(&s->cuts[i], a, b))
			return false;
	return true;
}

bool sim_replicates(struct simulation *s, int a, int b)
{
	return sim_may_replicate(s, a, b) &&
	       !sim_before(s, s->link_back_ns[a * s->n_nodes + b]);
}

bool sim_open_to_clients(const struct simulation *s, int node)
{
	for (size_t i = 0; i < s->n_cuts; i++)
		if (s->cuts[i].clients && (s->cuts[i].these & node_bit(node)))
			return false;
	return true;
}

bool sim_reached_by_clients(struct simulation *s, int node)
{
	return sim_open_to_clients(s, node) &&
	       !sim_before(s, s->nodes[node].clients_back_ns);
}

int64_t sim_cut_since(const struct simulation *s, int node)
{
	int64_t since_ns = NEVER;

	for (size_t i = 0; i < s->n_cuts; i++)
		if ((s->cuts[i].these | s->cuts[i].others) & node_bit(node) &&
		    (since_ns == NEVER || s->cuts[i].since_ns < since_ns))
			since_ns = s->cuts[i].since_ns;
	return since_ns == NEVER ? s->nodes[node].was_cut_ns : since_ns;
}

int sim_cut_links(struct simulation *s, const struct sim_cut *cut)
{
	struct sim_cut *c = GROW(s->cuts, s->n_cuts);

	*c = *cut;
	c->id = ++s->last_cut;
	c->since_ns = s->now_ns;
	for (int i = 0; c->is_unplugged && i < s->n_nodes; i++)
		if (c->these & node_bit(i)) {
			s->nodes[i].unplugged_ns = s->now_ns;
			s->nodes[i].plugged_ns = NEVER;
		}
	return c->id;
}

/* The first retry after the end of the partition: TCP doubles its time-out for each. */
static int64_t sim_next_retry(struct simulation *s, int64_t cut_ns)
{
	int64_t wait = sim_delay(s, RULE_CONNECTIONS_RETRY), at = cut_ns + wait;

	while (at < s->now_ns) {
		wait *= 2;
		at += wait;
	}
	return at;
}

static int64_t sim_retry_after(struct simulation *s, int64_t cut_ns)
{
	int64_t at = sim_next_retry(s, cut_ns);
	int64_t most = cut_ns + SOCKET_TIMEOUT_NS + 2 * NS_PER_S;

	if (s->now_ns >= cut_ns + SOCKET_TIMEOUT_NS)
		return s->now_ns + sim_between(s, 200 * NS_PER_MS, 8 * NS_PER_S);
	return at < most ? at : most;
}

/* Clients wait longer for a response than nodes, and their packets are repeated, too. */
static void sim_restore_clients(struct simulation *s, const struct sim_cut *c)
{
	int64_t at = sim_next_retry(s, c->since_ns);

	if (at > c->since_ns + CLIENT_TIMEOUT_NS)
		at = s->now_ns;
	for (int i = 0; i < s->n_nodes; i++)
		if (c->these & node_bit(i))
			*(c->is_unplugged ? &s->nodes[i].plugged_ns
					  : &s->nodes[i].clients_back_ns) = at;
}

static void sim_link_set(struct simulation *s, const struct sim_cut *c, int64_t back_ns)
{
	for (int a = 0; a < s->n_nodes; a++)
		for (int b = 0; b < s->n_nodes; b++) {
			int at = a * s->n_nodes + b, back = b * s->n_nodes + a;

			if (!(c->these & node_bit(a)) || !(c->others & node_bit(b)))
				continue;
			s->link_back_ns[at] = s->link_back_ns[back] = back_ns;
			s->link_cut_ns[at] = s->link_cut_ns[back] = c->since_ns;
		}
}

/* Requests to the controller time out early, so these connections are back sooner than those of replicas. */
static void sim_restore_metadata(struct simulation *s, const struct sim_cut *c)
{
	bool has_controller = s->controller != NO_INDEX &&
			      (c->these & node_bit(s->controller));
	node_set side = has_controller ? c->others : c->these;
	bool is_long = s->now_ns - c->since_ns > SOCKET_TIMEOUT_NS;

	for (int i = 0; i < s->n_nodes; i++) {
		if (!(side & node_bit(i)))
			continue;
		s->nodes[i].was_cut_ns = c->since_ns;
		s->nodes[i].metadata_back_ns =
			s->now_ns + sim_between(s, 0, (is_long ? 4000 : 600) * NS_PER_MS);
		s->nodes[i].heartbeats_back_ns = s->now_ns +
						 sim_between(s, 0, 2700 * NS_PER_MS);
	}
}

/* Of a node that was unplugged, all connections are made anew at about the same time. */
static void sim_connect_anew(struct simulation *s, const struct sim_cut *c)
{
	int64_t back_ns = s->now_ns + sim_between(s, 500 * NS_PER_MS, 7 * NS_PER_S);

	sim_link_set(s, c, back_ns);
	for (int i = 0; i < s->n_nodes; i++)
		if (c->these & node_bit(i)) {
			s->nodes[i].heartbeats_back_ns = back_ns;
			s->nodes[i].metadata_back_ns = s->now_ns; /* no client is left */
		}
}

void sim_restore_links(struct simulation *s, int cut)
{
	for (size_t i = 0; i < s->n_cuts; i++) {
		struct sim_cut c = s->cuts[i];

		if (c.id != cut)
			continue;
		s->cuts[i] = s->cuts[--s->n_cuts];
		if (c.clients)
			sim_restore_clients(s, &c);
		if (c.others && !c.spares_quorum)
			sim_restore_metadata(s, &c);
		if (c.is_unplugged)
			sim_connect_anew(s, &c);
		else
			sim_link_set(s, &c, sim_retry_after(s, c.since_ns));
		s->changed_ns = s->now_ns;
		return;
	}
}

void sim_restore_all(struct simulation *s)
{
	while (s->n_cuts)
		sim_restore_links(s, s->cuts[0].id);
}

/* ---- slow links ---- */

/* Of a record without `value`, and what batches and requests add to each. */
enum { RECORD_BYTES = 160, RECORD_OVERHEAD_BYTES = 60 };
/* Heartbeats, fetches without records, metadata and the monitoring of kchaos, in a second. */
enum { IDLE_BYTES = 8 * 1024 };

/* `unchecked`: only what does not wait for this node, so that it can fall behind. */
static double sim_workload_inflow(const struct simulation *s,
				  const struct sim_workload *w, int node, bool unchecked)
{
	int64_t bytes = w->plan->value_bytes ? w->plan->value_bytes : RECORD_BYTES;
	size_t partitions = 0;

	if (w->operation != OPERATION_PRODUCE || w->is_absent ||
	    (unchecked && w->plan->acks == ACKS_ALL))
		return 0;
	for (size_t i = 0; i < w->n_targets; i++) {
		const struct sim_partition *p = &s->partitions[w->targets[i].at];

		partitions += (sim_all_replicas(p) & node_bit(node)) &&
			      !(unchecked && p->leader == node);
	}
	if (!partitions)
		return 0;
	if (workload_is_perf(w->plan))
		return HUGE_VAL;
	return (double)w->plan->rate_mps / 1000 *
	       (double)(bytes + RECORD_OVERHEAD_BYTES) * (double)partitions /
	       (double)w->n_targets;
}

static double sim_total_inflow(const struct simulation *s, int node, bool unchecked)
{
	double bytes = 0;

	for (size_t i = 0; i < s->n_workloads; i++)
		bytes += sim_workload_inflow(s, &s->workloads[i], node, unchecked);
	return bytes;
}

double sim_inflow(const struct simulation *s, int node)
{
	return sim_total_inflow(s, node, false);
}

/* RULE_CONGESTED_LINK. Producers with acks=all go no faster than the slowest replica in the ISR,
 * so only others make it fall behind. */
void sim_limit_link(struct simulation *s, int node, double bytes_per_s)
{
	struct sim_node *n = &s->nodes[node];
	double demand = sim_inflow(s, node) + (double)IDLE_BYTES;
	struct sim_cut stall = {
		.these = node_bit(node), .others = ~node_bit(node), .clients = true};

	if (bytes_per_s > 2 * IDLE_BYTES && sim_total_inflow(s, node, true) > bytes_per_s)
		n->too_slow_ns = s->now_ns + sim_between(s, 0, 500 * NS_PER_MS);
	else if (!n->congestion && sim_chance(s, 1 - bytes_per_s / demand))
		n->congestion = sim_cut_links(s, &stall);
}

void sim_unlimit_link(struct simulation *s, int node)
{
	sim_restore_links(s, s->nodes[node].congestion);
	s->nodes[node].congestion = 0;
	s->nodes[node].too_slow_ns = NEVER;
}
