/* move: effect, proof, and that partitions come back however moves overlap. */
#include "base/mem.h"
#include "fake_admin.h"
#include "fault_world.h"
#include "model/plan/action_unneeded.h"
#include "unit.h"

SUITE(.setup = topic_set_up, .teardown = topic_tear_down, .timeout = 20);

TEST(a_partition_is_moved_proven_and_moved_back)
{
	kafka.moving_looks = 2;
	ck_assert_int_eq(move_to("kafka3, kafka2", 10 * NS_PER_S), 0);
	check_replicas("3,2");
	ck_assert_ptr_nonnull(
		strstr(result.text, "payments/0 moved from 1,2 to 3,2 in "));
	ck_assert_int_eq(heal_all(NULL), 0);
	check_replicas("1,2");
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(a_move_that_does_not_arrive_fails_and_is_taken_back)
{
	kafka.moving_looks = -1;
	ck_assert_int_eq(move_to("kafka3", 300 * NS_PER_MS), -1);
	ck_assert_ptr_nonnull(
		strstr(why.msg,
		       "the reassignment of payments/0 was not complete within 300 ms"));
	kafka.moving_looks = 0;
	ck_assert_int_eq(heal_all(NULL), 0);
	check_replicas("1,2");
}

TEST(where_it_is_already_it_is_not_moved)
{
	ck_assert_int_eq(move_to("kafka1, kafka2", NS_PER_S), 0);
	ck_assert_str_eq(
		result.text,
		"payments/0 was not moved, because its replicas are already 1,2");
	ck_assert(action_was_unneeded("move", &result.nodes));
	ck_assert_str_eq(strbuf_text(&kafka.said), "");
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(replicas_that_are_being_moved_away_are_not_in_place)
{
	kafka.moving_left = 2;
	ck_assert_int_eq(move_to("kafka1, kafka2", NS_PER_S), 0);
	ck_assert(!action_was_unneeded("move", &result.nodes));
	ck_assert_str_eq(strbuf_text(&kafka.said), "move payments/0 1,2\n");
}

TEST(another_preferred_leader_is_a_move)
{
	ck_assert_int_eq(move_to("kafka2, kafka1", NS_PER_S), 0);
	check_replicas("2,1");
}

static void look_at_partition(void *arg UNUSED, struct view *out)
{
	struct event answers = EVENT(REACH, 0), offset = EVENT(METADATA, 0),
		     ev = EVENT(PARTITION, 1);

	view_init(out, ctx.topology);
	answers.node = offset.node = ev.node = 1;
	answers.up = true;
	offset.offset = 9;
	ev.topic = (char[]){"payments"};
	ev.partition = 0;
	ev.leader = kafka.replicas.id[0];
	ev.replicas = ev.isr = kafka.replicas;
	view_apply(out, &answers);
	view_apply(out, &offset);
	view_apply(out, &ev);
}

static const struct {
	const char *to, *refused, *calls;
	int rc, moving_left;
} leader_moves[] = {
	{"kafka3, kafka2", NULL, "move payments/0 2,1\nelect preferred payments/0\n", 0,
	 0},
	{"kafka2", "PREFERRED_LEADER_NOT_AVAILABLE",
	 "move payments/0 2,1\nelect preferred payments/0\n", -1, 0},
	{"kafka2, kafka1", NULL, "", 0, 0},
	{"kafka3", NULL, "", -1, 0},
	{"kafka2", NULL, "", -1, 1},
};

LOOP_TEST(a_leader_moves_among_the_replicas, ARRAY_LEN(leader_moves))
{
	ctx.copy_view = look_at_partition;
	kafka.refused = leader_moves[_i].refused;
	kafka.moving_left = leader_moves[_i].moving_left;
	ck_assert_int_eq(act("move", (struct given[]){{"partition", "payments/0", 0},
						      {"to", leader_moves[_i].to, 0},
						      {"only", "leader", 0},
						      {"wait", "true", 1},
						      {NULL, NULL, 0}}),
			 leader_moves[_i].rc);
	ck_assert_str_eq(strbuf_text(&kafka.said), leader_moves[_i].calls);
	if (leader_moves[_i].rc == 0)
		ck_assert(action_was_unneeded("move", &result.nodes) ==
			  !*leader_moves[_i].calls);
	ck_assert_int_eq(heal_all(NULL), 0);
	check_replicas("1,2");
}

LOOP_TEST(overlapping_moves_may_end_in_any_order, 2)
{
	int64_t first, second;

	ck_assert_int_eq(move_to("kafka3", NS_PER_S), 0);
	first = result.numbers[0];
	ck_assert_int_eq(move_to("kafka2", NS_PER_S), 0);
	second = result.numbers[0];
	ck_assert_int_eq(heal_one(_i ? second : first), 0);
	check_replicas(_i ? "3" : "2");
	ck_assert_int_eq(heal_one(_i ? first : second), 0);
	check_replicas("1,2");
}

TEST(a_partition_that_is_none_is_refused_before_the_run)
{
	static const char *const bad[] = {"payments",   "payments/x",  "/1",
					  "payments/3", "payments/-1", ""};

	for (size_t i = 0; i < ARRAY_LEN(bad); i++) {
		ck_assert_int_eq(act("move", (struct given[]){{"partition", bad[i], 0},
							      {"to", "kafka1", 0},
							      {NULL, NULL, 0}}),
				 -1);
		ck_assert_int_eq(why.kind, ERR_USAGE);
	}
}

LOOP_TEST(a_damaged_entry_of_the_journal_is_told, 2)
{
	static const enum undo kinds[] = {UNDO_CONFIG, UNDO_REPLICAS};

	ck_assert_int_gt(journal_add_undo(journal, kinds[_i], NULL, "what?", &why), 0);
	ck_assert_int_eq(heal_all(NULL), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "the undo journal says only 'what?'"));
}

TEST(a_move_without_waiting_is_cancelled_at_the_end)
{
	kafka.moving_looks = -1;
	ck_assert_int_eq(act("move", (struct given[]){{"partition", "payments/0", 0},
						      {"to", "kafka1", 0},
						      {"wait", "false", 0},
						      {NULL, NULL, 0}}),
			 0);
	ck_assert_ptr_nonnull(
		strstr(result.text, "payments/0 began to move from 1,2 to 1"));
	ids_add(&kafka.replicas, 2); /* it stays a replica until the end */
	kafka.moving_looks = 0;
	ck_assert_int_eq(heal_all(NULL), 0);
	ck_assert_str_eq(strbuf_text(&kafka.said),
			 "move payments/0 1\nmove payments/0 1,2\n");
}

TEST(a_wait_lasts_until_no_reassignment_is_listed)
{
	kafka.moving_left = 2;
	ck_assert_int_eq(run_with("wait", "", "reassignments", "done", 0), 0);
	ck_assert_int_eq(kafka.calls, 3);
	kafka.moving_left = -1;
	ck_assert_int_eq(act("wait", (struct given[]){{"reassignments", "done", 0},
						      {"timeout", "", 1},
						      {NULL, NULL, 0}}),
			 -1);
	ck_assert_int_eq(why.code, CODE_IN_VAIN);
}

static int load_looks, load_first_looks;

static bool holds_at_third_look(UNUSED void *arg, const char *kind, const char *want,
				bool is_first, UNUSED struct strbuf *seen)
{
	ck_assert_str_eq(kind, "served");
	ck_assert_str_eq(want, "all");
	load_first_looks += is_first;
	return ++load_looks == 3;
}

TEST(a_wait_for_clients_asks_the_run_and_needs_one)
{
	struct action_plan a = {.kind = (char[]){"wait"}};

	params_set(&a.params, "served", "all", 0);
	ck_assert_int_eq(action_possible(&ctx, &a, &why), -1);
	params_release(&a.params);
	ck_assert_int_eq(why.code, CODE_NESTING);
	ctx.load_holds = holds_at_third_look;
	ck_assert_int_eq(act("wait", (struct given[]){{"served", "all", 0},
						      {"timeout", "", 10 * NS_PER_S},
						      {NULL, NULL, 0}}),
			 0);
	ck_assert_int_eq(load_looks, 3);
	ck_assert_int_eq(load_first_looks, 1);
}
