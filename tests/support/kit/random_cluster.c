#include "random_cluster.h"

#define NOW_MS  1790000000000LL
#define LOG_END 90000

static int below(struct rng *rng, int n)
{
	return (int)rng_below(rng, (uint64_t)n);
}

static bool has(unsigned set, int i)
{
	return (set >> i & 1) != 0;
}

static int count(unsigned set)
{
	int n = 0;

	for (int i = 0; i < RANDOM_NODES_MAX; i++)
		n += has(set, i);
	return n;
}

static unsigned dead_nodes(const struct random_cluster *c)
{
	unsigned dead = 0;

	for (int i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].state >= RANDOM_DEAD)
			dead |= 1U << i;
	return dead;
}

/* ---- making one ---- */

static void make_nodes(struct random_cluster *c, struct rng *rng, int brokers)
{
	/* Some ids begin with others, so that a cut or a line break within one gives an id. */
	static const int ids[RANDOM_NODES_MAX] = {1,   12, 2,  0,    21, 3,
						  101, 11, 13, 1001, 5};
	static const int sizes[] = {1, 2, 3, 3, 3, 3, 4, 5, 5, 5};
	int voters = sizes[below(rng, 10)];
	int first_voter = below(rng, 2) ? brokers : 0;

	c->n_nodes = first_voter + voters > brokers ? first_voter + voters : brokers;
	c->controller = first_voter + below(rng, voters);
	for (int i = 0; i < c->n_nodes; i++) {
		struct random_node *n = &c->nodes[i];

		n->id = ids[i];
		n->is_broker = i < brokers;
		n->is_voter = i >= first_voter && i < first_voter + voters;
		if (i != c->controller && below(rng, 8) == 0)
			n->state = n->is_voter ? (enum random_state)(1 + below(rng, 3))
					       : RANDOM_DEAD;
	}
}

static void make_partition(struct random_partition *p, struct rng *rng, int brokers,
			   int replicas, unsigned fenced)
{
	while (count(p->replicas) < replicas)
		p->replicas |= 1U << below(rng, brokers);
	p->isr = p->replicas & ~fenced;
	if (below(rng, 10) == 0)
		p->isr &= ~(1U << below(rng, brokers));
	p->leader = -1;
	while (p->isr && p->leader < 0) {
		int i = below(rng, brokers);

		p->leader = has(p->isr, i) ? i : -1;
	}
}

void random_cluster_make(struct random_cluster *c, struct rng *rng, bool all_fenced)
{
	int brokers = 3 + below(rng, 4), topics = 1 + below(rng, 3);
	unsigned fenced;

	*c = (struct random_cluster){0};
	make_nodes(c, rng, brokers);
	fenced = dead_nodes(c) & (all_fenced ? ~0U : (unsigned)below(rng, 1 << brokers));
	for (int t = 0; t < topics; t++) {
		int replicas = below(rng, 8) ? 3 + below(rng, brokers - 2)
					     : 1 + below(rng, 2);
		int min_insync = below(rng, 8) ? 1 + below(rng, 2) : 3;

		for (int i = 0, n = 2 + below(rng, 2); i < n; i++) {
			struct random_partition *p = &c->partitions[c->n_partitions++];

			*p = (struct random_partition){
				.topic = t, .number = i, .min_insync = min_insync};
			make_partition(p, rng, brokers, replicas, fenced);
		}
	}
}

unsigned random_cluster_pick(const struct random_cluster *c, struct rng *rng)
{
	unsigned nodes = 0;

	for (int i = below(rng, 3) ? 1 : 2 + below(rng, 2); i > 0; i--)
		nodes |= 1U << below(rng, c->n_nodes);
	return nodes;
}

/* ---- the oracle ---- */

bool oracle_partitions_survive(const struct random_cluster *c, unsigned stopped)
{
	for (int i = 0; i < c->n_partitions; i++) {
		const struct random_partition *p = &c->partitions[i];
		int left = count(p->isr & ~stopped & ~dead_nodes(c));

		if ((p->replicas & stopped) &&
		    (left == 0 || (left < p->min_insync && left < count(p->replicas))))
			return false;
	}
	return true;
}

bool oracle_stop_is_safe(const struct random_cluster *c, unsigned stopped)
{
	int voters = 0, left = 0;

	for (int i = 0; i < c->n_nodes; i++) {
		voters += c->nodes[i].is_voter;
		left += c->nodes[i].is_voter && c->nodes[i].state == RANDOM_UP &&
			!has(stopped, i);
	}
	/* Writes wait for a dead broker until it is fenced; a new controller begins that anew. */
	for (int i = 0; i < c->n_partitions; i++)
		if (has(stopped, c->controller) && (c->partitions[i].isr & dead_nodes(c)))
			return false;
	return 2 * left > voters && oracle_partitions_survive(c, stopped);
}

/* ---- the tools ---- */

static void print_ids(const struct random_cluster *c, unsigned set, struct strbuf *out)
{
	const char *comma = "";

	for (int i = 0; i < c->n_nodes; i++)
		if (has(set, i)) {
			strbuf_addf(out, "%s%d", comma, c->nodes[i].id);
			comma = ",";
		}
}

static void print_topic(const struct random_cluster *c, const struct random_partition *p,
			struct strbuf *out)
{
	static const char *const before[] = {"", "cleanup.policy=compact,delete,",
					     "compression.type=producer,"};
	int n = 0;

	for (int i = 0; i < c->n_partitions; i++)
		n += c->partitions[i].topic == p->topic;
	strbuf_addf(
		out,
		"Topic: orders-%d\tTopicId: SnKb3jKMSL6uSdZ0qjcGVQ\tPartitionCount: %d\t"
		"ReplicationFactor: %d\tConfigs: %smin.insync.replicas=%d%s\n",
		p->topic, n, count(p->replicas), before[p->topic], p->min_insync,
		p->topic == 2 ? ",segment.bytes=1073741824" : "");
}

void random_cluster_print_topics(const struct random_cluster *c, struct strbuf *out)
{
	for (int i = 0; i < c->n_partitions; i++) {
		const struct random_partition *p = &c->partitions[i];

		if (p->number == 0)
			print_topic(c, p, out);
		strbuf_addf(out, "\tTopic: orders-%d\tPartition: %d\tLeader: ", p->topic,
			    p->number);
		if (p->leader < 0)
			strbuf_addstr(out, "none");
		else
			strbuf_addf(out, "%d", c->nodes[p->leader].id);
		strbuf_addstr(out, "\tReplicas: ");
		print_ids(c, p->replicas, out);
		strbuf_addstr(out, "\tIsr: ");
		print_ids(c, p->isr, out);
		strbuf_addstr(out, "\tElr: \tLastKnownElr: \n");
	}
}

static const struct {
	long long log_end, fetch_ms, caught_up_ms;
} reports[] = {
	[RANDOM_UP] = {LOG_END, NOW_MS - 400, NOW_MS - 400},
	[RANDOM_LAGGING] = {LOG_END - 1200, NOW_MS - 100, NOW_MS - 600000},
	[RANDOM_DEAD] = {LOG_END - 6, NOW_MS - 3000, NOW_MS - 3000},
	[RANDOM_NEVER_SEEN] = {-1, -1, -1},
};

/* The lag is that of the voter with the shortest log. */
void random_cluster_print_status(const struct random_cluster *c, struct strbuf *out)
{
	enum random_state worst = RANDOM_UP;
	const char *comma = "";

	for (int i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].is_voter &&
		    reports[c->nodes[i].state].log_end < reports[worst].log_end)
			worst = c->nodes[i].state;
	strbuf_addf(
		out,
		"ClusterId:              AAAAAAAAAAAAAAAAAAAAQg\nLeaderId:               %d\n"
		"LeaderEpoch:            2\nHighWatermark:          %d\n"
		"MaxFollowerLag:         %lld\nMaxFollowerLagTimeMs:   %lld\n"
		"CurrentVoters:          [",
		c->nodes[c->controller].id, LOG_END, LOG_END - reports[worst].log_end,
		worst == RANDOM_NEVER_SEEN ? -1 : NOW_MS - reports[worst].caught_up_ms);
	for (int i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].is_voter) {
			strbuf_addf(
				out,
				"%s{\"id\": %d, \"endpoints\": [\"CONTROLLER://n%d:9093\"]}",
				comma, c->nodes[i].id, i);
			comma = ", ";
		}
	strbuf_addstr(out, "]\nCurrentObservers:       []\n");
}

void random_cluster_print_table(const struct random_cluster *c, struct strbuf *out)
{
	strbuf_addstr(out, "NodeId\tDirectoryId           \tLogEndOffset\tLag\t"
			   "LastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t\n");
	for (int i = 0; i < c->n_nodes; i++) {
		enum random_state s = c->nodes[i].state;
		bool leads = i == c->controller;

		strbuf_addf(
			out,
			"%-6d\t0r9oLB1CV1EcPfSgQDWlFA\t%-12lld\t%-3lld\t%-18lld\t%-21lld\t%-8s\t\n",
			c->nodes[i].id, reports[s].log_end, LOG_END - reports[s].log_end,
			leads ? NOW_MS : reports[s].fetch_ms,
			leads ? NOW_MS : reports[s].caught_up_ms,
			leads                  ? "Leader"
			: c->nodes[i].is_voter ? "Follower"
					       : "Observer");
	}
}

void random_cluster_print_racks(const struct random_cluster *c, struct strbuf *out)
{
	for (int i = 0; i < c->n_nodes; i++)
		if (c->nodes[i].is_broker)
			strbuf_addf(
				out,
				"kafka-%d.example:9092 (id: %d rack: zone %d isFenced: false) -> (\n"
				"\tProduce(0): 0 to 12 [usable: 12]\n)\n",
				i, c->nodes[i].id, i % 3);
}
