/* Selectors during the run: by role, state, name and chance. */
#include "selector_kit.h"
#include "unit.h"

static const struct {
	const char *text;
	const char *want;
} picked[] = {
	{"controller", "2"},
	{"node 3", "3"},
	{"kafka1", "1"},
	{"leader of payments/0", "3"},
	{"followers of payments/0", "1,2"},
	{"brokers", "1,2,3"},
	{"controllers", "1,2,3"},
	{"voters", "1,2,3"},
	{"all", "1,2,3"},
	{"controller, node 3, kafka2", "2,3"}, /* each once */
	{"leader of payments/1", "! payments/1 is in no broker's metadata yet"},
	{"replicas of payments/0", "1,2,3"},
	{"replicas of payments/1", "! payments/1 is in no broker's metadata yet"},
	{"observers", "! no node is one of 'observers'"},
	{"all but controller", "1,3"},
	{"all but node 1", "2,3"},
	{"all but kafka1 except controller", "3"},
	{"brokers except controller", "1,3"},
	{"brokers except leader of payments/0 except node 1", "2"},
	{"controller, brokers except controller", "2,1,3"},
	{"replicas of payments/0 except followers of payments/0", "3"},
	{"all except voters",
	 "! 'all' leaves nobody, except voters: node 1 (kafka1), node 2 (kafka2), node 3 "
	 "(kafka3)"},
	{"random 1 of all but controller except node 1", "3"},
	{"random 1 except controller except kafka3", "1"},
	{"random 3 except controller", "! 'random 3' has only 2 nodes to pick from"},
	{"all but stopped", "1,2,3"}, /* none is stopped, so none is excluded */
	{"all but paused", "1,2,3"},
	{"all but leader of payments/1",
	 "! whom to leave out: payments/1 is in no broker's metadata yet"},
	{"stopped", "! nothing is stopped now"},
	{"paused", "! nothing is paused now"},
	{"same as first", "! no action with the label 'first' has selected nodes yet"},
};

LOOP_TEST(each_selector_picks_its_nodes, ARRAY_LEN(picked))
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_pick(&k, picked[_i].text, picked[_i].want);
	kit_release(&k);
}

TEST(a_selection_is_explained)
{
	struct kit k;
	char *seen, *got;

	kit_init(&k, 3);
	got = kit_pick(&k, "controller, leader of payments/0", &seen);
	ck_assert_str_eq(seen,
			 "controller: node 2 (kafka2), epoch 5; leader: node 3 (kafka3), "
			 "leader epoch 7, ISR 1,2,3, reported by node 1");
	free(seen);
	free(got);
	kit_release(&k);
}

TEST(a_minority_leaves_the_active_controller_alone)
{
	for (uint64_t seed = 0; seed < 50; seed++) {
		struct kit k;
		char *got;

		kit_init(&k, 5);
		rng_init(&k.rng, seed, "test");
		got = kit_pick(&k, "minority", NULL);
		ck_assert_uint_eq(strlen(got), strlen("1,3"));
		ck_assert_ptr_null(strchr(got, '2'));
		free(got);
		kit_release(&k);
	}
}

/* Node 2 is the active controller. */
LOOP_TEST(a_combined_node_is_broker_and_voter_at_once, 8)
{
	struct kit k;

	kit_init(&k, 3);
	rng_init(&k.rng, (uint64_t)_i, "test");
	ids_add(&k.stopped, 1);
	kit_check_pick(&k, "broker-and-voter", "3");
	kit_check_pick(&k, "broker-and-voter of controller", "2");
	ids_add(&k.paused, 3);
	kit_check_pick(&k, "broker-and-voter", "2");
	ids_add(&k.paused, 2);
	kit_check_pick(&k, "broker-and-voter", "! every node is down already");
	kit_release(&k);
}

LOOP_TEST(with_dedicated_controllers_a_broker_and_a_voter_are_two_nodes, 8)
{
	struct kit k;

	kit_init_apart(&k, 3, 2);
	rng_init(&k.rng, (uint64_t)_i, "test");
	ids_add(&k.stopped, 1);
	ids_add(&k.stopped, 4);
	kit_check_pick(&k, "broker-and-voter", "5,3");
	kit_check_pick(&k, "broker-and-voter of controller", "2,5");
	kit_check_pick(&k, "broker-and-voter of node 5", "5,3");
	kit_release(&k);
}

TEST(a_majority_begins_with_the_active_controller)
{
	struct kit k;
	char *got;

	kit_init(&k, 5);
	got = kit_pick(&k, "majority", NULL);
	ck_assert_int_eq(got[0], '2');
	ck_assert_uint_eq(strlen(got), strlen("2,1,3"));
	free(got);
	kit_release(&k);
}

/* Four voters: the quorum is three, so two lost end it. */
TEST(quorum_breaking_is_fewer_than_a_majority_of_an_even_number)
{
	struct kit k;
	char *breaking, *majority;

	kit_init(&k, 4);
	breaking = kit_pick(&k, "quorum-breaking", NULL);
	majority = kit_pick(&k, "majority", NULL);
	ck_assert_uint_eq(strlen(breaking), strlen("2,1"));
	ck_assert_uint_eq(strlen(majority), strlen("2,1,3"));
	free(breaking);
	free(majority);
	kit_release(&k);
}

TEST(the_same_seed_picks_the_same_nodes)
{
	struct kit a, b;
	char *first, *second;

	kit_init(&a, 5);
	kit_init(&b, 5);
	first = kit_pick(&a, "random 2, minority", NULL);
	second = kit_pick(&b, "random 2, minority", NULL);
	ck_assert_str_eq(first, second);
	free(first);
	free(second);
	kit_release(&a);
	kit_release(&b);
}

TEST(another_seed_picks_other_nodes_some_time)
{
	bool seen[6] = {false};

	for (uint64_t seed = 0; seed < 50; seed++) {
		struct kit k;
		char *got;

		kit_init(&k, 5);
		rng_init(&k.rng, seed, "test");
		got = kit_pick(&k, "random 1", NULL);
		seen[got[0] - '0'] = true;
		free(got);
		kit_release(&k);
	}
	for (size_t id = 1; id <= 5; id++)
		ck_assert(seen[id]);
}

TEST(a_minority_counts_nodes_that_are_down)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.paused, 3);
	kit_check_pick(&k, "minority",
		       "! 'minority' of 3 voters is 1, and 1 is down already");
	kit_release(&k);
}

TEST(a_majority_counts_nodes_that_are_down)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 3);
	kit_check_pick(&k, "majority", "2");
	kit_release(&k);
}

TEST(random_picks_no_node_that_is_down)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 1);
	ids_add(&k.paused, 3);
	kit_check_pick(&k, "random 1", "2");
	kit_check_pick(&k, "random 2", "! 'random 2' has only 1 node to pick from");
	kit_release(&k);
}

TEST(random_of_stopped_picks_stopped_nodes)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 1);
	kit_check_pick(&k, "random 1 of stopped", "1");
	kit_release(&k);
}

TEST(a_leader_that_was_stopped_is_a_leader_no_more)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 3);
	kit_check_pick(
		&k, "leader of payments/0",
		"! the leader of payments/0 last seen is node 3, which is stopped");
	kit_release(&k);
}

TEST(a_partition_without_a_leader_gives_no_node)
{
	struct kit k;

	kit_init(&k, 3);
	kit_tell_partition(&k, "payments", 0, -1, "123", "");
	kit_check_pick(&k, "leader of payments/0", "! payments/0 has no leader now");
	kit_release(&k);
}

TEST(a_claim_that_went_stale_is_no_controller)
{
	struct kit k;

	kit_init(&k, 3);
	k.w.now_ns = 60 * NS_PER_S;
	kit_check_pick(
		&k, "controller",
		"! there is no active controller now: no controller claims to lead the quorum");
	kit_release(&k);
}

TEST(same_as_gives_the_nodes_of_the_earlier_action)
{
	struct kit k;
	struct ids earlier = {0};

	kit_init(&k, 3);
	ids_add(&earlier, 3);
	ids_add(&earlier, 1);
	node_labels_set(&k.node_labels, "first", &earlier);
	ids_release(&earlier);
	kit_check_pick(&k, "same as first", "3,1");
	kit_release(&k);
}

TEST(excluded_nodes_are_explained)
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_seen(
		&k, "brokers except controller, node 2",
		"brokers: node 1 (kafka1), node 3 (kafka3), except controller: node 2 "
		"(kafka2), epoch 5; node 2 (kafka2)");
	kit_release(&k);
}

TEST(stopped_nodes_can_be_excluded)
{
	struct kit k;

	kit_init(&k, 3);
	ids_add(&k.stopped, 2);
	kit_check_pick(&k, "all but stopped", "1,3");
	kit_check_pick(&k, "stopped except node 2",
		       "! 'stopped' leaves nobody, except node 2 (kafka2)");
	kit_release(&k);
}

/* An unknown controller must not be hit by accident. */
TEST(an_exclusion_that_cannot_be_resolved_is_an_error)
{
	struct kit k;

	kit_init(&k, 3);
	k.w.now_ns = 60 * NS_PER_S;
	kit_check_pick(&k, "all but controller",
		       "! whom to leave out: there is no active controller now: no "
		       "controller claims to lead the quorum");
	kit_release(&k);
}

TEST(observers_are_the_brokers_that_do_not_vote)
{
	struct kit k;

	kit_init_apart(&k, 3, 2);
	kit_check_pick(&k, "observers", "4,5");
	kit_check_pick(&k, "all but observers", "1,2,3");
	kit_release(&k);
}

/* The vote is its alone: to lose it is to lose the quorum. */
TEST(a_dedicated_controller_is_picked_by_its_vote)
{
	struct kit k;

	kit_init_apart(&k, 1, 3);
	kit_tell_claim(&k, NS_PER_S, 1, 6);
	k.w.now_ns = NS_PER_S;
	kit_check_pick(&k, "controller", "1");
	kit_check_pick(&k, "controllers", "1");
	kit_check_pick(&k, "quorum-breaking", "1");
	kit_check_pick(&k, "majority", "1");
	kit_check_pick(&k, "brokers", "2,3,4");
	ids_add(&k.stopped, 1);
	kit_check_pick(&k, "all but stopped", "2,3,4");
	kit_release(&k);
}

TEST(the_former_controller_is_the_previous_leader)
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_pick(&k, "former controller",
		       "! node 2 is the only active controller that was seen so far");
	kit_tell_claim(&k, 2 * NS_PER_S, 3, 6);
	k.w.now_ns = 2 * NS_PER_S;
	kit_check_pick(&k, "controller, former controller", "3,2");
	kit_check_seen(
		&k, "former controller",
		"former controller: node 2 (kafka2), the present one being node 3");
	kit_tell_claim(&k, 2 * NS_PER_S, 3, 7); /* the same again */
	kit_tell_claim(&k, 2 * NS_PER_S, 1, 4); /* voted out long ago */
	kit_check_pick(&k, "former controller", "2");
	k.w.now_ns = 60 * NS_PER_S;
	kit_check_pick(&k, "former controller", "3"); /* there is none now */
	kit_release(&k);
}

TEST(before_any_controller_was_seen_there_is_no_former_one)
{
	struct kit k;

	kit_init(&k, 3);
	view_release(&k.view);
	view_init(&k.view, &k.topology);
	kit_check_pick(&k, "former controller",
		       "! no controller has led the quorum yet, as far as was seen");
	kit_release(&k);
}

TEST(a_pick_can_follow_a_word_in_the_record)
{
	struct selector s = {0};
	struct selector_place place;
	struct strbuf seen = STRBUF_INIT;
	struct ids ids = {0};
	struct err e = {0};
	struct kit k;

	kit_init(&k, 3);
	strbuf_addstr(&seen, "one; from ");
	ck_assert_int_eq(selector_parse("node 1", &s, &place, &e), 0);
	ck_assert_int_eq(selector_resolve(&s, &k.w, &ids, &seen, &e), 0);
	ck_assert_int_eq(selector_resolve(&s, &k.w, &ids, &seen, &e), 0);
	ck_assert_str_eq(strbuf_text(&seen),
			 "one; from node 1 (kafka1); node 1 (kafka1)");
	ck_assert_uint_eq(ids.len, 1);
	selector_release(&s);
	strbuf_release(&seen);
	ids_release(&ids);
	kit_release(&k);
}

TEST(voters_are_those_that_the_quorum_reports)
{
	struct kit own;

	kit_init(&own, 4);
	ids_remove(&own.view.voters, 3);
	kit_check_pick(&own, "voters", "1,2,4");
	kit_check_pick(&own, "observers", "3");
	ids_add(&own.view.lost_voters, 1);
	kit_check_pick(&own, "majority", "2");
	kit_check_pick(
		&own, "minority",
		"! 'minority' of 3 voters is 1, and 1 is down or on a new disk already");
	kit_release(&own);
}

/* Node 2 is the active controller. */
static const struct {
	const char *text, *want;
} counted[] = {
	{"node 1, quorum-breaking", "1,2"},
	{"node 1, node 3, quorum-breaking", "1,3"},
	{"node 1, brokers of quorum-breaking", "1,2"},
};

LOOP_TEST(quorum_breaking_takes_the_nodes_before_it_first, ARRAY_LEN(counted))
{
	struct kit k;

	kit_init(&k, 3);
	for (int draw = 0; draw < 20; draw++)
		kit_check_pick(&k, counted[_i].text, counted[_i].want);
	kit_release(&k);
}

TEST(other_selectors_choose_without_regard_to_the_list)
{
	struct kit k;

	kit_init(&k, 3);
	kit_check_pick(&k, "node 1, node 3, majority", "1,3,2");
	kit_release(&k);
}
