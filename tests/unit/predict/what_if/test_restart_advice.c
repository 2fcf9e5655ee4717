/* The order of a rolling restart and the remedies: by examples, and on seeded clusters against plain counting. */
#include "predict/what_if/restart_advice.h"

#include "base/mem.h"
#include "base/rng.h"
#include "unit.h"

enum { CLUSTERS = 400, NOW_MS = 1000000 };

static struct cluster_state state;
static struct description *const d = &state.now;
static struct restart_advice advice;
static struct node_loss loss;

static void setup(void)
{
	cluster_state_init(&state);
	state.evidence.has_all_topics = state.evidence.is_current = true;
	d->topics_told = true;
}

static void teardown(void)
{
	restart_order_release(&advice.order);
	remedy_release(&advice.remedy);
	ignored_topics_release(&advice.ignored);
	node_loss_release(&loss);
	cluster_state_release(&state);
}

/* ---- clusters ---- */

/* A letter for the rack of each, from id 1 on; '-': none. */
static void add_brokers(const char *racks)
{
	for (int32_t i = 0; racks[i]; i++)
		*GROW(d->nodes, d->n_nodes) = (struct described_node){
			.id = i + 1,
			.is_broker = true,
			.rack = racks[i] == '-' ? NULL : xstrndup(&racks[i], 1)};
}

static struct ids ids_of(const char *text)
{
	struct ids ids = {0};

	ck_assert(ids_from_text(text, strlen(text), 0, &ids));
	return ids;
}

/* The first is active. */
static void add_voters(const char *list)
{
	struct ids ids = ids_of(list);

	d->leader = ids.id[0];
	for (size_t i = 0; i < ids.len; i++)
		*GROW(d->replicas, d->n_replicas) = (struct described_replica){
			.id = ids.id[i],
			.is_voter = true,
			.last_fetch_wall_ms = NOW_MS,
			.last_caught_up_wall_ms = NOW_MS};
	ids_release(&ids);
}

static struct described_topic *add_topic(int min_insync)
{
	struct described_topic *t = GROW(d->topics, d->n_topics);

	t->name = xasprintf("t%zu", d->n_topics);
	t->configs_told = true;
	*GROW(t->configs, t->n_configs) = (struct described_config){
		xstrdup("min.insync.replicas"), xasprintf("%d", min_insync)};
	return t;
}

/* Takes the replicas; all are in sync. */
static void set_replicas(struct described_partition *p, struct ids replicas)
{
	ids_release(&p->replicas);
	ids_release(&p->isr);
	p->replicas = replicas;
	ids_copy(&p->isr, &replicas);
	p->leader = replicas.len ? replicas.id[0] : -1;
}

static void add_partition(struct described_topic *t, struct ids replicas)
{
	struct described_partition *p = GROW(t->partitions, t->n_partitions);

	p->partition = (int32_t)t->n_partitions - 1;
	set_replicas(p, replicas);
}

/* "1,2 2,3" */
static void add_topic_with(int min_insync, const char *partitions)
{
	struct described_topic *t = add_topic(min_insync);
	char *copy = xstrdup(partitions), *rest = NULL;

	for (const char *p = strtok_r(copy, " ", &rest); p;
	     p = strtok_r(NULL, " ", &rest))
		add_partition(t, ids_of(p));
	free(copy);
}

static void add_random_topic(struct rng *rng, bool has_spare)
{
	size_t most = d->n_nodes < 4 ? d->n_nodes : 4;
	size_t factor = has_spare ? 2 + rng_below(rng, most - 1)
				  : 1 + rng_below(rng, most);
	struct described_topic *t = add_topic(
		1 + (int)rng_below(rng, has_spare ? factor - 1 : 3));

	for (size_t n = 1 + rng_below(rng, 4); n > 0; n--) {
		struct ids replicas = {0};

		while (replicas.len < factor)
			ids_add_once(&replicas, 1 + (int32_t)rng_below(rng, d->n_nodes));
		add_partition(t, replicas);
	}
}

static void add_random_cluster(struct rng *rng, bool has_spare)
{
	char racks[10] = "";
	size_t n_racks = 1 + rng_below(rng, 4);

	for (size_t i = 0, n = 3 + rng_below(rng, 7); i < n; i++)
		racks[i] = (char)('a' + rng_below(rng, n_racks));
	add_brokers(racks);
	add_voters(has_spare && rng_below(rng, 2) ? "2,1,3" : "12,11,13");
	for (size_t n = 1 + rng_below(rng, 3); n > 0; n--)
		add_random_topic(rng, has_spare);
}

static size_t min_insync_of(const struct described_topic *t)
{
	return (size_t)described_topic_setting(t, SETTING_MIN_ISR).value;
}

/* By counting, for a cluster in which all is in sync. */
static bool can_spare(const struct ids *nodes)
{
	size_t voters = 0;

	for (size_t i = 0; i < d->n_replicas; i++)
		voters += !ids_has(nodes, d->replicas[i].id);
	for (const struct described_topic *t = d->topics; t < d->topics + d->n_topics;
	     t++)
		for (size_t i = 0; i < t->n_partitions; i++) {
			const struct ids *r = &t->partitions[i].replicas;
			size_t left = 0;

			for (size_t k = 0; k < r->len; k++)
				left += !ids_has(nodes, r->id[k]);
			if (left < r->len && left < min_insync_of(t))
				return false;
		}
	return voters > d->n_replicas / 2;
}

/* ---- the order ---- */

static void make_order(const char *ignored)
{
	struct what_if_input in = what_if_input_of(&state);

	ignored_topics_find(&advice.ignored, d, ignored);
	in.ignored = advice.ignored.flags;
	restart_order_make(&advice.order, &in);
}

static void assert_order(const char *want)
{
	struct strbuf got = STRBUF_INIT;

	restart_order_lines(&advice.order, &got);
	for (char *c = got.buf; (c = strchr(c, '\n'));)
		*c = c[1] ? ' ' : '\0';
	ck_assert_str_eq(got.buf, want);
	strbuf_release(&got);
}

static const struct {
	const char *racks, *voters, *partitions, *ignored, *order;
} orders[] = {
	{"abcabc", "12,11,13", "1,2,3 4,5,6 1,5,3", "", "1,4 2,5 3,6 11 13 12"},
	/* A partition with two replicas in rack a. */
	{"abcabc", "11,12,13", "1,2,4 4,5,6", "", "1 4 2,5 3,6 12 13 11"},
	{"abcabc", "11,12,13", "1,2,4 4,5,6", "t*", "1,4 2,5 3,6 12 13 11"},
	/* Combined nodes: two of the three voters are in rack a. */
	{"aabbcc", "3,1,2", "1,3,5 2,4,6", "", "1 2 4 5,6 3"},
	{"------", "2,1,3", "1,2,3 4,5,6", "", "1 3 4 5 6 2"},
	{"aaaaaa", "2,1,3", "1,2,3 4,5,6", "", "1 3 4 5 6 2"},
	{"abcabc", NULL, "1,2,3 4,5,6", "", "1 2 3 4 5 6"},
};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

LOOP_TEST(batches_are_racks_and_the_active_controller_is_last, ARRAY_LEN(orders))
{
	add_brokers(orders[_i].racks);
	if (orders[_i].voters)
		add_voters(orders[_i].voters);
	state.evidence.leaves_out_quorum = state.evidence.brokers_do_not_vote =
		!orders[_i].voters;
	add_topic_with(2, orders[_i].partitions);
	make_order(orders[_i].ignored);
	assert_order(orders[_i].order);
	for (size_t i = 0; i < advice.order.len; i++)
		ck_assert_int_eq(advice.order.batches[i].safety, SAFETY_SAFE);
}

TEST(a_node_that_is_down_comes_first_and_makes_other_batches_unsafe)
{
	add_brokers("abcabc");
	add_voters("11,12,13");
	add_topic_with(2, "1,2,3 4,5,6");
	d->nodes[5].registered = xstrdup("fenced");
	ids_remove(&d->topics[0].partitions[1].isr, 6);
	make_order("");
	assert_order("6 1,4 2,5 3 12 13 11");
	ck_assert_int_eq(advice.order.batches[0].safety, SAFETY_SAFE);
	ck_assert_int_eq(advice.order.batches[1].safety, SAFETY_UNSAFE);
	ck_assert_int_eq(advice.order.batches[3].safety, SAFETY_SAFE);
}

static void assert_batch(const struct ids *nodes, struct ids *seen)
{
	ck_assert(can_spare(nodes));
	for (size_t k = 0; k < nodes->len; k++) {
		ck_assert(!ids_has(seen, nodes->id[k]));
		ids_add(seen, nodes->id[k]);
		ck_assert_pstr_eq(described_rack(d, nodes->id[k]),
				  described_rack(d, nodes->id[0]));
	}
}

TEST(every_node_of_a_random_cluster_is_in_one_batch_that_can_be_spared)
{
	size_t shared = 0;

	for (uint64_t seed = 0; seed < CLUSTERS; seed++) {
		const struct ids *last;
		struct ids seen = {0};
		struct rng rng;

		rng_init(&rng, seed, "order");
		add_random_cluster(&rng, true);
		make_order("");
		for (size_t i = 0; i < advice.order.len; i++)
			assert_batch(&advice.order.batches[i].nodes, &seen);
		last = &advice.order.batches[advice.order.len - 1].nodes;
		ck_assert(last->len == 1 && last->id[0] == d->leader);
		ck_assert_uint_eq(seen.len, d->n_nodes + (d->leader > 10 ? 3 : 0));
		shared += advice.order.len < seen.len;
		ids_release(&seen);
		teardown();
		setup();
	}
	ck_assert_uint_gt(shared, CLUSTERS / 4);
}

/* ---- the remedy ---- */

static void make_remedy(const struct ids *nodes)
{
	struct what_if_input in = what_if_input_of(&state);

	what_if_sequence(&in, nodes, 1, &loss);
	remedy_make(&advice.remedy, &in, &loss, 1, true);
}

static char *remedy_summary(const struct remedy *r)
{
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "%zu block", r->n_blocking);
	for (size_t i = 0; i < r->n_min_isr_changes; i++)
		strbuf_addf(&out, "; minimum %d", r->min_isr_changes[i].min_insync);
	for (size_t i = 0; i < r->n_replica_changes; i++) {
		strbuf_addf(&out, "; %d: ", (int)r->replica_changes[i].partition);
		ids_text(&r->replica_changes[i].replicas, &out);
	}
	strbuf_addstr(&out, r->n_too_many ? "; too many" : "");
	strbuf_addstr(&out, r->needs_broker ? "; a broker" : "");
	strbuf_addstr(&out, r->awaited.len ? "; awaits " : "");
	ids_text(&r->awaited, &out);
	return strbuf_detach(&out);
}

static const struct {
	const char *racks;
	int min_insync;
	/* a replica of the first partition that is not in sync; 0: none */
	int32_t lagging;
	const char *partitions, *stop, *remedy;
} remedies[] = {
	{"abc", 2, 0, "1,2,3", "1", "0 block"},
	{"abc", 2, 3, "1,2,3 2,3,1", "1", "1 block; awaits 3"},
	{"abc", 3, 0, "1,2,3 2,3,1", "1", "2 block; minimum 2"},
	{"abc", 3, 3, "1,2,3", "1", "1 block; minimum 2; awaits 3"},
	/* All partitions of the topic get the same number, each in other racks, on the emptiest brokers. */
	{"aabbcc", 1, 0, "1 3", "1", "1 block; 0: 1,4; 1: 3,2"},
	{"aabbcc", 2, 0, "1,3 4,2", "1", "1 block; 0: 1,3,5; 1: 4,2,6"},
	/* With a second replica the minimum of 2 would begin to count. */
	{"---", 2, 0, "2", "2", "1 block; 0: 2,1,3"},
	{"--", 2, 0, "2", "2", "1 block; minimum 1; 0: 2,1"},
	{"--", 2, 0, "1,2", "2", "1 block; minimum 1"},
	{"-", 1, 0, "1", "1", "1 block; a broker"},
	{"aabbcc", 2, 0, "2,1,3 1,4,6", "1,2", "1 block; 0: 2,3,5"},
	/* With two racks a move would only make the other one unsafe. */
	{"aabb", 2, 0, "1,2,3", "1,2", "1 block; too many"},
	{"aabbcc", 2, 0, "1,3,5", "1,3", "1 block; too many"},
};

LOOP_TEST(the_remedy_fits_the_cause, ARRAY_LEN(remedies))
{
	struct ids stop = ids_of(remedies[_i].stop);
	char *got;

	add_brokers(remedies[_i].racks);
	add_voters("11,12,13");
	add_topic_with(remedies[_i].min_insync, remedies[_i].partitions);
	ids_remove(&d->topics[0].partitions[0].isr, remedies[_i].lagging);
	make_remedy(&stop);
	got = remedy_summary(&advice.remedy);
	ck_assert_str_eq(got, remedies[_i].remedy);
	free(got);
	ids_release(&stop);
}

static struct described_topic *topic_named(const char *name)
{
	return d->topics + (description_topic(d, name) - d->topics);
}

static void apply_replica_change(const struct replica_change *c)
{
	struct described_partition *p = &topic_named(c->topic)->partitions[c->partition];
	struct ids replicas = {0};

	ids_merge(&replicas, &c->replicas);
	ck_assert_uint_eq(replicas.len, c->replicas.len);
	ck_assert_uint_ge(replicas.len, p->replicas.len);
	ck_assert_int_eq(replicas.id[0], p->replicas.id[0]);
	for (size_t i = 0; i < replicas.len; i++)
		ck_assert_int_le(replicas.id[i], (int)d->n_nodes);
	set_replicas(p, replicas);
}

static void apply_remedy(const struct remedy *r)
{
	for (size_t i = 0; i < r->n_min_isr_changes; i++) {
		struct described_config *c =
			topic_named(r->min_isr_changes[i].topic)->configs;

		ck_assert_int_ge(r->min_isr_changes[i].min_insync, 2);
		free(c->value);
		c->value = xasprintf("%d", r->min_isr_changes[i].min_insync);
	}
	for (size_t i = 0; i < r->n_replica_changes; i++)
		apply_replica_change(&r->replica_changes[i]);
}

/* The loop index says whether the stop is that of broker 1, or of its rack. */
LOOP_TEST(the_remedy_makes_the_stop_safe_in_a_random_cluster, 2)
{
	size_t mended = 0;

	for (uint64_t seed = 0; seed < CLUSTERS; seed++) {
		struct ids stop = {0};
		struct rng rng;
		bool was_safe;

		rng_init(&rng, seed, "remedy");
		add_random_cluster(&rng, false);
		for (size_t i = 0; i < (_i ? d->n_nodes : 1); i++)
			if (strcmp(d->nodes[i].rack, d->nodes[0].rack) == 0)
				ids_add(&stop, d->nodes[i].id);
		was_safe = can_spare(&stop);
		make_remedy(&stop);
		ck_assert(was_safe == (advice.remedy.n_blocking == 0));
		ck_assert(stop.len > 1 || !advice.remedy.n_too_many);
		apply_remedy(&advice.remedy);
		ck_assert_msg(can_spare(&stop) || advice.remedy.n_too_many, "seed %d",
			      (int)seed);
		mended += !was_safe && can_spare(&stop);
		ids_release(&stop);
		teardown();
		setup();
	}
	ck_assert_uint_gt(mended, CLUSTERS / 8);
}

TEST(the_remedy_for_a_rolling_restart_makes_each_stop_safe)
{
	for (uint64_t seed = 0; seed < CLUSTERS; seed++) {
		struct what_if_input in;
		struct rng rng;

		rng_init(&rng, seed, "rolling");
		add_random_cluster(&rng, false);
		in = what_if_input_of(&state);
		remedy_make_rolling(&advice.remedy, &in);
		apply_remedy(&advice.remedy);
		for (size_t i = 0; i < d->n_nodes; i++)
			ck_assert_msg(can_spare(&(struct ids){&d->nodes[i].id, 1}),
				      "seed %d", (int)seed);
		teardown();
		setup();
	}
}

/* ---- what is waited for ---- */

static const struct {
	/* a voter that is silent, and a replica that is not in sync; 0: none */
	int32_t silent, lagging;
	int min_insync;
	const char *stop, *awaited;
} awaited[] = {
	{0, 3, 2, "1", "node 3 to be in sync for 1 partition"},
	{13, 0, 2, "12", "node 13 to catch up with the quorum"},
	{13, 3, 2, "1,12",
	 "node 13 to catch up with the quorum; node 3 to be in sync for 1 partition"},
	{0, 0, 3, "1", "a change of t1 (time alone does not help)"},
	{0, 0, 2, "1,2", "more replicas or controllers (time alone does not help)"},
	{0, 0, 2, "11,12", "more replicas or controllers (time alone does not help)"},
};

LOOP_TEST(a_wait_names_what_it_is_for, ARRAY_LEN(awaited))
{
	struct ids stop = ids_of(awaited[_i].stop);
	struct strbuf got = STRBUF_INIT;
	struct what_if_answer answer;
	struct what_if_input in;
	struct what_if all;

	add_brokers("---");
	add_voters("11,12,13");
	add_topic_with(awaited[_i].min_insync, "1,2,3");
	ids_remove(&d->topics[0].partitions[0].isr, awaited[_i].lagging);
	d->replicas[2].last_fetch_wall_ms -= awaited[_i].silent ? 60000 : 0;
	make_remedy(&stop);
	in = what_if_input_of(&state);
	what_if_make_current(&all, &in);
	answer = what_if_answer_of(&all, &loss, 1);
	awaited_text(&answer, &advice, &got);
	ck_assert_str_eq(strbuf_text(&got), awaited[_i].awaited);
	strbuf_release(&got);
	what_if_release(&all);
	ids_release(&stop);
}
