/* What the loss of nodes does to the clients of a cluster, from its description alone. */
#include "base/clock.h"
#include "base/mem.h"
#include "predict/what_if/what_if_text.h"
#include "sanitizer.h"
#include "unit.h"

#include <string.h>
#include <time.h>

static struct description d;
static struct failover_settings s;
static struct what_if w;

static void setup(void)
{
	d = (struct description){.leader = 1, .topics_told = true};
	s = failover_settings_of(KAFKA_4_1);
	w = (struct what_if){0};
}

static void teardown(void)
{
	what_if_release(&w);
	description_release(&d);
}

static void set_ids(struct ids *to, const char *digits)
{
	for (; *digits; digits++)
		ids_add(to, *digits - '0');
}

static struct described_topic *topic(const char *name, const char *min_insync)
{
	struct described_topic *t = GROW(d.topics, d.n_topics);

	t->name = xstrdup(name);
	t->configs_told = true;
	*GROW(t->configs, t->n_configs) = (struct described_config){
		xstrdup("min.insync.replicas"), xstrdup(min_insync)};
	return t;
}

/* Led by the first of `isr`. */
static void partition(struct described_topic *t, const char *replicas, const char *isr)
{
	struct described_partition *p = GROW(t->partitions, t->n_partitions);

	p->partition = (int32_t)t->n_partitions - 1;
	p->leader = *isr ? *isr - '0' : -1;
	set_ids(&p->replicas, replicas);
	set_ids(&p->isr, isr);
}

static void voters(const char *ids)
{
	for (; *ids; ids++)
		*GROW(d.replicas, d.n_replicas) = (struct described_replica){
			.id = *ids - '0',
			.is_voter = true,
			.log_end = -1,
			.last_fetch_wall_ms = -1,
			.last_caught_up_wall_ms = -1};
}

static void rack(int32_t id, const char *name)
{
	*GROW(d.nodes, d.n_nodes) = (struct described_node){
		.id = id, .is_broker = true, .rack = xstrdup(name), .bytes = -1};
}

static void ask(void)
{
	struct what_if_input in = {.now = &d, .settings = &s, .lists_pairs = true};

	what_if_make(&w, &in);
}

static const struct node_loss *loss(const struct node_loss *l, size_t n, const char *name)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(l[i].name, name) == 0)
			return &l[i];
	ck_abort_msg("no row '%s'", name);
	return NULL;
}

#define NODE(name) loss(w.nodes, w.n_nodes, name)
#define PAIR(name) loss(w.pairs, w.n_pairs, name)

static void three_nodes(void)
{
	struct described_topic *t = topic("pay", "2");

	partition(t, "123", "123");
	partition(t, "231", "231");
	partition(t, "312", "312");
	voters("123");
}

SUITE(.setup = setup, .teardown = teardown);

TEST(one_of_three_nodes_costs_a_session_and_no_more)
{
	three_nodes();
	ask();
	ck_assert_int_eq(NODE("node 2")->waits.least_ns, 7 * NS_PER_S);
	ck_assert_int_gt(NODE("node 1")->waits.least_ns,
			 10 * NS_PER_S); /* the controller */
	ck_assert(!node_loss_is_outage(NODE("node 1")));
	ck_assert_uint_eq(NODE("node 1")->crash.refuse + NODE("node 1")->crash.offline,
			  0);
	ck_assert(!what_if_rolling_is_outage(&w));
	ck_assert_str_eq(w.nodes[w.worst].name, "node 1");
}

TEST(two_of_three_nodes_take_the_quorum_along)
{
	three_nodes();
	ask();
	ck_assert(!PAIR("node 2 + node 3")->has_quorum);
	ck_assert_uint_eq(PAIR("node 2 + node 3")->crash.offline, 2);
	ck_assert_uint_eq(PAIR("node 2 + node 3")->crash.refuse, 1);
	ck_assert(node_loss_is_outage(PAIR("node 2 + node 3")));
}

TEST(a_topic_with_one_replica_is_offline_and_named_first)
{
	partition(topic("__consumer_offsets", "1"), "2", "2");
	partition(topic("alone", "1"), "3", "3");
	partition(topic("tight", "3"), "123", "123");
	voters("123");
	ask();
	ck_assert_uint_eq(NODE("node 2")->crash.offline, 1);
	ck_assert_uint_eq(NODE("node 2")->crash.refuse, 1);
	ck_assert(what_if_rolling_is_outage(&w));
	ck_assert_uint_eq(w.one_replica.len, 2);
	ck_assert_str_eq(d.topics[w.one_replica.id[0]].name, "__consumer_offsets");
	ck_assert_uint_eq(w.no_spare.len, 1);
	ck_assert_str_eq(d.topics[w.no_spare.id[0]].name, "tight");
}

TEST(while_one_is_down_no_other_may_be_restarted)
{
	struct what_if_input in = {
		.now = &d,
		.settings = &s,
		.evidence = {.missing_voters = 1}}; /* a controller does not follow */

	partition(topic("pay", "2"), "123", "12");
	voters("123");
	what_if_make(&w, &in);
	ck_assert_uint_eq(w.n_voters_up, 2);
	ck_assert_uint_eq(w.n_nodes, 2); /* node 3 is in no ISR: it is the one */
	ck_assert(!NODE("node 2")->has_quorum);
	ck_assert_uint_eq(NODE("node 2")->stop.refuse, 1);
	ck_assert_uint_eq(w.current.refuse, 0);
}

TEST(an_outage_that_exists_forbids_only_the_stop_of_its_replicas)
{
	partition(topic("gone", "1"), "2", "");
	partition(topic("pay", "1"), "123", "123");
	voters("123");
	ask();
	ck_assert_uint_eq(w.current.offline, 1);
	ck_assert_uint_eq(NODE("node 2")->stop.offline, 0);
	ck_assert_uint_eq(NODE("node 2")->prolonged, 1);
	ck_assert(node_loss_is_outage(NODE("node 2")));
	ck_assert(!node_loss_is_outage(NODE("node 3")));
	ck_assert(what_if_rolling_is_outage(&w));
}

TEST(a_rack_is_lost_with_all_of_its_nodes)
{
	struct described_topic *t = topic("pay", "2");

	partition(t, "124", "124");
	partition(t, "135", "135");
	voters("12345");
	rack(1, "a");
	rack(2, "a");
	rack(3, "b");
	rack(4, "b");
	rack(5, "c");
	ask();
	ck_assert_uint_eq(w.n_racks, 3);
	ck_assert_uint_eq(loss(w.racks, w.n_racks, "rack a")->crash.refuse, 1);
	ck_assert_uint_eq(loss(w.racks, w.n_racks, "rack c")->crash.refuse, 0);
	ck_assert(loss(w.racks, w.n_racks, "rack b")->has_quorum);
}

TEST(a_name_of_a_rack_cannot_command_a_terminal)
{
	partition(topic("pay", "2"), "124", "124");
	rack(1, "a\x1b[2J");
	ask();
	(void)loss(w.racks, w.n_racks, "rack a\\x1b[2J");
}

TEST(in_a_sequence_the_first_has_left_the_isr)
{
	struct what_if_input in = {.now = &d, .settings = &s};
	struct ids steps[2] = {{0}, {0}};
	struct node_loss l[2];

	partition(topic("pay", "2"), "123", "123");
	voters("789"); /* controllers of their own */
	d.leader = 7;
	ids_add(&steps[0], 2);
	ids_add(&steps[1], 3);
	what_if_sequence(&in, steps, 2, l);
	ck_assert(!node_loss_is_outage(&l[0]));
	ck_assert_uint_eq(l[1].stop.refuse, 1);
	ck_assert_uint_eq(l[1].stop.offline, 0);
	for (size_t i = 0; i < 2; i++) {
		node_loss_release(&l[i]);
		ids_release(&steps[i]);
	}
}

TEST(without_a_quorum_a_dead_replica_stays_in_the_isr)
{
	struct what_if_input in = {.now = &d, .settings = &s};
	struct ids steps[2] = {{0}, {0}};
	struct node_loss l[2];

	partition(topic("pay", "1"), "123", "123");
	voters("7");
	d.leader = 7;
	ids_add(&steps[0], 7);
	ids_add(&steps[1], 3);
	what_if_sequence(&in, steps, 2, l);
	ck_assert(!l[0].has_quorum);
	ck_assert_uint_eq(l[0].crash.refuse, 0); /* clients go on */
	ck_assert_uint_eq(l[1].crash.refuse, 1); /* although one replica would do */
	for (size_t i = 0; i < 2; i++) {
		node_loss_release(&l[i]);
		ids_release(&steps[i]);
	}
}

/* ---- size ---- */

enum { LARGE_NODES = 30 };

static void large_cluster(int partitions)
{
	setup();
	for (int t = 0; t < partitions / 10; t++) {
		struct described_topic *to = GROW(d.topics, d.n_topics);

		to->name = xasprintf("topic-%d", t);
		to->configs_told = true;
		for (int i = 0; i < 10; i++) {
			struct described_partition *p = GROW(to->partitions,
							     to->n_partitions);

			for (int k = 0; k < 3; k++)
				ids_add(&p->replicas, (t + i * 7 + k * 11) % LARGE_NODES);
			ids_copy(&p->isr, &p->replicas);
			p->leader = p->isr.id[0];
		}
	}
	for (int32_t i = 0; i < LARGE_NODES; i++)
		*GROW(d.nodes, d.n_nodes) = (struct described_node){
			.id = i, .is_broker = true, .rack = xasprintf("r%d", i % 3)};
}

static size_t lines_of(const char *text)
{
	size_t n = 0;

	for (; (text = strchr(text, '\n')); text++)
		n++;
	return n;
}

/* CPU time: other tests run at the same time. */
static int64_t time_of(int partitions)
{
	struct strbuf out = STRBUF_INIT;
	clock_t begin;
	int64_t took;

	large_cluster(partitions);
	begin = clock();
	ask();
	what_if_text(&w, &out);
	took = (int64_t)(clock() - begin) * (NS_PER_S / CLOCKS_PER_SEC);
	ck_assert_uint_eq(w.n_partitions, (size_t)partitions);
	ck_assert_uint_eq(w.n_pairs, LARGE_NODES * (LARGE_NODES - 1) / 2);
	ck_assert_msg(lines_of(strbuf_text(&out)) < 24, "more than a screen:\n%s",
		      strbuf_text(&out));
	strbuf_release(&out);
	teardown();
	return took;
}

SUITE(.timeout = 60);

TEST(a_large_cluster_takes_milliseconds_and_a_larger_one_no_more_per_partition)
{
	int64_t small = time_of(1000), large;

	ck_assert_int_lt(small, NS_PER_S);
	small = time_of(10000);
	if (UNIT_IS_SANITIZED)
		return;
	large = time_of(100000);
	/* Ten times as many; twice that is allowed for caches and busy machines. */
	ck_assert_msg(large < small * 20 + NS_PER_S, "%lld ms, then %lld ms",
		      (long long)(small / NS_PER_MS), (long long)(large / NS_PER_MS));
}

TEST(the_pairs_of_a_large_cluster_count_the_topics_that_they_do_not_list)
{
	const struct affected *pair;

	large_cluster(10000);
	for (size_t i = 0; i < d.n_topics; i++)
		*GROW(d.topics[i].configs,
		      d.topics[i].n_configs) = (struct described_config){
			xstrdup("min.insync.replicas"), xstrdup("3")};
	ask();
	pair = &w.pairs[0].crash;
	ck_assert_uint_eq(pair->refuse_topics.len, 3);
	ck_assert_uint_ge(pair->refuse_topics.len + pair->refuse_left_out,
			  w.nodes[0].crash.refuse_topics.len);
	ck_assert_uint_gt(w.nodes[0].crash.refuse_topics.len, 100);
	ck_assert_uint_eq(w.nodes[0].crash.refuse_left_out, 0);
	teardown();
}

/* In a ring, each broker shares a partition with the two before it and the two behind it. */
TEST(the_pairs_of_1200_brokers_are_counted_and_few_are_listed)
{
	struct described_topic *t;

	setup();
	t = topic("ring", "2");
	for (int32_t i = 0; i < 1200; i++) {
		struct described_partition *p = GROW(t->partitions, t->n_partitions);

		for (int32_t k = 0; k < 3; k++)
			ids_add(&p->replicas, (i + k) % 1200);
		ids_copy(&p->isr, &p->replicas);
		p->leader = i;
	}
	ask();
	ck_assert_uint_eq(w.n_all_pairs, 719400);
	ck_assert_uint_eq(w.n_lasting_pairs, 2400);
	ck_assert_uint_eq(w.n_pairs, 1000);
	ck_assert_uint_eq(PAIR("node 0 + node 1")->crash.refuse, 2);
	teardown();
}
