/* The quorum of three combined nodes, as a broker relays it. */
#include "base/mem.h"
#include "model/run/view_answers.h"
#include "runner/observe/quorum_relay.h"
#include "unit.h"

static struct topology topology;
static struct view view;
static struct quorum_relay relay;
static struct ids all;

static void apply(void *to, const struct event *ev)
{
	view_apply(to, ev);
}

static void answer(int64_t at_s, int32_t leader, int32_t epoch)
{
	struct event report = EVENT(BELIEF, at_s * NS_PER_S),
		     claim = EVENT(CLAIM, at_s * NS_PER_S);

	report.ids = all;
	report.leader = claim.node = leader;
	report.epoch = claim.epoch = epoch;
	claim.up = true;
	quorum_relay_take(&relay, &report);
	quorum_relay_take(&relay, &claim);
}

static void set_up(void)
{
	topology.servers = xstrdup("k:9092");
	for (int32_t id = 1; id <= 3; id++) {
		*topology_add(&topology) = (struct node){
			.id = id, .roles = ROLE_BROKER | ROLE_CONTROLLER};
		ids_add(&all, id);
	}
	view_init(&view, &topology);
	relay = (struct quorum_relay){
		.topology = &topology, .publish = apply, .arg = &view};
	answer(1, 1, 7);
}

static void tear_down(void)
{
	quorum_relay_release(&relay);
	view_release(&view);
	topology_release(&topology);
	ids_release(&all);
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(a_successor_ends_the_old_claim)
{
	answer(2, 3, 8);
	ck_assert_int_eq(view_controller(&view, 2 * NS_PER_S, NULL), 3);
	ck_assert(!view_node(&view, 1)->claims);
}

TEST(no_answer_is_no_proof_of_a_missing_controller)
{
	struct event moved = EVENT(METADATA, 6 * NS_PER_S);

	quorum_relay_expire(&relay, &all, 4 * NS_PER_S);
	ck_assert_int_eq(view_quorum(&view, 4 * NS_PER_S).has_controller, TRUTH_UNKNOWN);
	view_node(&view, 1)->is_known_down = true;
	ck_assert_int_eq(view_quorum(&view, 5 * NS_PER_S).has_controller, TRUTH_NO);
	moved.node = 2;
	moved.offset = 100;
	view_apply(&view, &moved);
	ck_assert_int_eq(view_quorum(&view, 6 * NS_PER_S).has_controller, TRUTH_UNKNOWN);
}
