/* Selectors by what the loss would do, and by what only the cluster can tell. */
#include "selector_kit.h"
#include "unit.h"

#include "base/mem.h"

/* ---- isr-below-min ---- */

TEST(below_min_takes_as_many_as_it_needs_and_spares_the_leader)
{
	for (uint64_t seed = 0; seed < 20; seed++) {
		struct kit k;
		char *got;

		kit_init(&k, 3);
		rng_init(&k.rng, seed, "test");
		got = kit_pick(&k, "isr-below-min of payments", NULL);
		ck_assert_uint_eq(strlen(got), strlen("1,2"));
		ck_assert_ptr_null(strchr(got, '3')); /* the leader */
		free(got);
		kit_release(&k);
	}
}

/* The plan of the kit says 2, the cluster 3: an action may have changed it. */
TEST(below_min_believes_the_cluster_more_than_the_plan)
{
	struct kit k;
	char *got;

	kit_init(&k, 3);
	k.answers.min_insync = 3;
	kit_may_ask(&k);
	got = kit_pick(&k, "isr-below-min of payments", NULL);
	ck_assert_uint_eq(strlen(got), 1);
	free(got);
	k.answers.min_insync = 0; /* it does not answer */
	got = kit_pick(&k, "isr-below-min of payments", NULL);
	ck_assert_uint_eq(strlen(got), 3);
	free(got);
	kit_release(&k);
}

TEST(below_min_needs_to_know_the_minimum)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "orders", 0, 1, "123", "");
	kit_check_pick(
		&k, "isr-below-min of orders",
		"! min.insync.replicas of 'orders' cannot be requested here: set it in the topic's config");
	kit_may_ask(&k);
	kit_check_pick(&k, "isr-below-min of orders", "! nobody tells of 'orders'");
	kit_release(&k);
}

TEST(below_min_does_not_believe_a_plan_that_changes_the_minimum)
{
	struct action_plan *a;
	struct phase_plan *phase;
	struct kit k;

	kit_init(&k, 3);
	phase = GROW(k.plan.phases, k.plan.n_phases);
	a = GROW(phase->actions, phase->n_actions);
	a->kind = xstrdup("configure");
	params_set(&a->params, "config:min.insync.replicas", "3", 0);
	kit_may_ask(&k);
	kit_check_pick(&k, "isr-below-min of payments", "! nobody tells of 'payments'");
	kit_release(&k);
}

TEST(below_min_takes_the_partition_that_needs_least)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 1, 1, "12", "");
	kit_check_seen(
		&k, "isr-below-min of payments",
		"isr-below-min: node 2 (kafka2), payments/1 has ISR 1,2, leader 1, "
		"min.insync.replicas 2");
	kit_release(&k);
}

TEST(below_min_counts_nodes_that_are_down)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 1);
	kit_check_seen(
		&k, "isr-below-min of payments",
		"isr-below-min: node 2 (kafka2), payments/0 has ISR 1,2,3, of them "
		"up 2,3, leader 3, min.insync.replicas 2");
	ids_add(&k.paused, 2);
	kit_check_pick(
		&k, "isr-below-min of payments",
		"! payments/0 has ISR 1,2,3, of them up 3; min.insync.replicas 2 is "
		"already not met");
	kit_release(&k);
}

TEST(below_min_reports_an_isr_that_is_below_already)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 0, 1, "1", "");
	kit_check_pick(
		&k, "isr-below-min of payments",
		"! payments/0 has ISR 1; min.insync.replicas 2 is already not met");
	kit_release(&k);
}

/* Kafka itself takes no more than there are replicas. */
TEST(a_minimum_above_the_replicas_is_that_of_the_replicas)
{
	struct kit k;
	char *got;

	kit_init(&k, 3);
	k.answers.min_insync = 9;
	kit_may_ask(&k);
	got = kit_pick(&k, "isr-below-min of payments", NULL);
	ck_assert_uint_eq(strlen(got), 1);
	free(got);
	kit_release(&k);
}

/* Four partitions alike: each of them is the one for some seed, and the same seed picks the same,
 * in whatever order they were reported. */
TEST(ties_are_broken_by_the_seed_alone)
{
	bool seen[4] = {false};

	for (uint64_t seed = 0; seed < 60; seed++) {
		struct kit a, b;
		char *first, *second;

		kit_init(&a, 3);
		kit_init(&b, 3);
		for (int32_t p = 0; p < 4; p++) {
			kit_tell_partition(&a, "payments", p, 1 + p % 3, "123", "");
			kit_tell_partition(&b, "payments", 3 - p, 1 + (3 - p) % 3, "321",
					   "");
		}
		rng_init(&a.rng, seed, "test");
		rng_init(&b.rng, seed, "test");
		free(kit_pick(&a, "isr-below-min of payments", &first));
		free(kit_pick(&b, "isr-below-min of payments", &second));
		ck_assert_int_eq(strncmp(first, second, 40), 0);
		seen[strstr(first, "payments/")[9] - '0'] = true;
		free(first);
		free(second);
		kit_release(&a);
		kit_release(&b);
	}
	for (size_t p = 0; p < 4; p++)
		ck_assert(seen[p]);
}

/* ---- leaderless ---- */

TEST(leaderless_is_the_smallest_isr)
{
	struct kit k;
	char *seen, *got;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 1, 2, "12", "");
	got = kit_pick(&k, "leaderless of payments", &seen);
	ck_assert_str_eq(got, "1,2");
	ck_assert_str_eq(seen, "leaderless: node 1 (kafka1), node 2 (kafka2), payments/1 "
			       "has ISR 1,2, leader 2");
	free(got);
	free(seen);
	ids_add(&k.stopped, 1);
	kit_check_pick(&k, "leaderless of payments", "2");
	kit_release(&k);
}

/* Out of sync, up, and electable all the same (KIP-966). */
TEST(leaderless_takes_all_electable_replicas)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 0, 1, "1", "3");
	kit_check_pick(&k, "leaderless of payments", "3,1");
	ids_add(&k.stopped, 3);
	kit_check_pick(&k, "leaderless of payments", "1");
	kit_release(&k);
}

TEST(leaderless_says_when_it_is_so_already)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 0, -1, "", "12");
	kit_check_pick(
		&k, "leaderless of payments",
		"! payments/0 has ISR of nobody; no in-sync replica is up already");
	kit_tell_partition(&k, "payments", 0, 3, "3", "");
	ids_add(&k.stopped, 3);
	kit_check_pick(&k, "leaderless of payments",
		       "! payments/0 has ISR 3, of them up nobody; no in-sync replica is "
		       "up already");
	kit_check_pick(&k, "leaderless of orders",
		       "! topic 'orders' is in no broker's metadata yet");
	kit_release(&k);
}

/* ---- leader of most partitions ---- */

TEST(the_node_with_most_leaderships_is_picked)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 1, 3, "123", "");
	kit_tell_partition(&k, "payments", 2, 1, "123", "");
	kit_check_seen(
		&k, "leader of most partitions of payments",
		"leader of most partitions: node 3 (kafka3), leads 2 of 3 partitions "
		"of payments");
	for (int32_t p = 0; p < 3; p++)
		kit_tell_partition(&k, "orders", p, 2, "123", "");
	kit_check_pick(&k, "leader of most partitions of payments", "3");
	kit_check_seen(&k, "leader of most partitions",
		       "leader of most partitions: node 2 (kafka2), leads 3 of 6 "
		       "partitions");
	ids_add(&k.stopped, 2); /* its partitions have not moved yet */
	kit_check_pick(&k, "leader of most partitions", "3");
	kit_release(&k);
}

TEST(a_tie_in_leaderships_is_drawn)
{
	bool seen[4] = {false};

	for (uint64_t seed = 0; seed < 30; seed++) {
		struct kit k;
		char *got;

		kit_init(&k, 3);
		rng_init(&k.rng, seed, "test");
		kit_tell_partition(&k, "payments", 1, 1, "123", "");
		got = kit_pick(&k, "leader of most partitions of payments", NULL);
		seen[got[0] - '0'] = true;
		free(got);
		kit_release(&k);
	}
	ck_assert(seen[1] && !seen[2] && seen[3]);
}

TEST(without_leaders_no_node_leads_most)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 0, -1, "1", "");
	kit_check_pick(&k, "leader of most partitions of payments",
		       "! no partition of payments has a leader now");
	kit_release(&k);
}

/* ---- laggard ---- */

TEST(the_laggard_is_the_farthest_follower_in_sync)
{
	struct kit k;

	kit_init(&k, 3);
	kit_may_ask(&k);
	k.answers.lag[1] = 3;
	k.answers.lag[2] = 41;
	k.answers.lag[3] = 99; /* the leader, by a lying hook */
	kit_check_seen(
		&k, "laggard of payments/0",
		"laggard: node 2 (kafka2), 41 records behind, node 1 3, leader epoch "
		"7, ISR 1,2,3, reported by node 1");
	ck_assert_uint_eq(k.answers.asked.len,
			  3); /* the leader too: to measure against */
	ck_assert_int_eq(k.answers.asked.id[2], 3);
	kit_release(&k);
}

TEST(a_replica_with_unknown_lag_is_no_laggard)
{
	struct kit k;

	kit_init(&k, 3);
	kit_may_ask(&k);
	k.answers.lag[1] = 1;
	k.answers.lag[2] = -1;
	kit_check_seen(
		&k, "laggard of payments/0",
		"laggard: node 1 (kafka1), 1 record behind, node 2 did not report it, leader epoch 7, ISR 1,2,3, reported by node 1");
	k.answers.lag[1] = -1;
	kit_check_pick(&k, "laggard of payments/0",
		       "! no in-sync follower of payments/0 reports its log end offset");
	kit_release(&k);
}

TEST(a_laggard_is_in_sync_and_up)
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_pick(&k, "laggard of payments/0",
		       "! the lag of replicas cannot be requested here");
	kit_may_ask(&k);
	ids_add(&k.paused, 2);
	kit_check_pick(&k, "laggard of payments/0", "1");
	ids_add(&k.stopped, 1);
	kit_check_pick(
		&k, "laggard of payments/0",
		"! payments/0 has no in-sync follower that is up: ISR 1,2,3, leader "
		"3");
	kit_tell_partition(&k, "payments", 0, -1, "1", "");
	kit_check_pick(&k, "laggard of payments/0", "! payments/0 has no leader now");
	kit_release(&k);
}

/* ---- coordinator ---- */

TEST(the_coordinator_of_transactions_is_that_of_the_workloads_id)
{
	struct workload_plan *w;
	struct kit k;

	kit_init(&k, 3);
	w = GROW(k.plan.workloads, k.plan.n_workloads);
	*w = (struct workload_plan){.name = xstrdup("mover"),
				    .topic = xstrdup("payments"),
				    .kind = WORKLOAD_PRODUCE,
				    .commit_every_ns = NS_PER_S};
	kit_check_pick(&k, "coordinator of mover",
		       "! the transactions of workload 'mover' have no coordinator now");
	kit_tell_partition(&k, "__transaction_state", 0, 3, "123", "");
	kit_check_seen(&k, "coordinator of mover",
		       "coordinator: node 3 (kafka3), of the transactions of mover");
	ids_add(&k.stopped, 3);
	kit_check_pick(&k, "coordinator of mover",
		       "! the transactions of workload 'mover' have no coordinator now");
	kit_release(&k);
}

TEST(the_coordinator_is_asked_for)
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_pick(&k, "coordinator of ledger",
		       "! the coordinator of a group cannot be requested here");
	kit_may_ask(&k);
	k.answers.coordinator = 3;
	kit_check_seen(&k, "coordinator of ledger",
		       "coordinator: node 3 (kafka3), of group ledger");
	ids_add(&k.stopped, 3);
	kit_check_pick(
		&k, "coordinator of ledger",
		"! the coordinator of group 'ledger' last named is node 3, which is "
		"stopped");
	k.answers.coordinator = 7;
	kit_check_pick(
		&k, "coordinator of ledger",
		"! the coordinator of group 'ledger' is node 7, which is not part of the scenario's cluster");
	k.answers.coordinator = -1;
	kit_check_pick(&k, "coordinator of ledger", "! nobody knows group 'ledger'");
	kit_release(&k);
}
