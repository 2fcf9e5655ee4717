/* Does a stop lose records by an unclean election? */
#include "base/mem.h"
#include "predict/input/tool_output.h"
#include "predict/what_if/what_if_text.h"
#include "unit.h"

#include <string.h>

#define UNCLEAN "unclean.leader.election.enable"
#define QUORUM  "LeaderId: 11\nMaxFollowerLagTimeMs: 0\nCurrentVoters: [11,12,13]\n"
/* Partition 0 of `clicks` has the replicas 1, 2 and 3. Node 3 is down; node 2 runs if it is in `running`. */
#define CLUSTER(configs, isr, running)                                                \
	"Topic: clicks PartitionCount: 1 ReplicationFactor: 3 Configs: " configs "\n" \
	"Topic: clicks Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: " isr "\n"         \
	"Topic: other PartitionCount: 1 ReplicationFactor: 3 Configs: "               \
	"min.insync.replicas=1," UNCLEAN "=false\n"                                   \
	"Topic: other Partition: 0 Leader: 4 Replicas: 1,2,4 Isr: 4," running "\n"

static struct cluster_state state;
static struct what_if all;
static struct node_loss steps[2];
static struct strbuf text;

static void teardown(void)
{
	for (size_t i = 0; i < ARRAY_LEN(steps); i++)
		node_loss_release(&steps[i]);
	what_if_release(&all);
	cluster_state_release(&state);
	strbuf_release(&text);
}

static void reads(const char *saved)
{
	struct err e = {0};

	ck_assert_msg(tool_output_read(&state, saved, strlen(saved), "text", &e) == 0,
		      "%s", e.msg);
}

/* Stops the nodes 1 to `n` one after the other. */
static struct what_if_answer stop_in_turn(size_t n)
{
	struct what_if_input in = what_if_input_of(&state);
	int32_t ids[] = {1, 2};
	struct what_if_answer a;

	what_if_make_steps(&all, &in, (struct ids[]){{ids, 1}, {ids + 1, 1}}, n, steps);
	a = what_if_answer_of(&all, steps, n);
	what_if_answer_text(&a, &text);
	ck_assert_int_eq(a.safety, SAFETY_UNSAFE);
	return a;
}

#define LOSES   "shutdown: 1 partition loses records by an unclean election (clicks)\n"
#define OFFLINE "shutdown: 1 partition offline until a node is back"
#define LATER   OFFLINE ", and loses records if an out-of-sync replica is up first (clicks)"
#define UNKNOWN OFFLINE ", and may lose records, as " UNCLEAN " is unknown (clicks)"

static const struct {
	const char *saved;
	enum unclean_risk risk;
	const char *says;
} elections[] = {
	{CLUSTER(UNCLEAN "=true", "1", "1,2") QUORUM, UNCLEAN_CERTAIN, LOSES},
	{CLUSTER(UNCLEAN "=true", "1", "1") QUORUM, UNCLEAN_POSSIBLE, LATER},
	{CLUSTER("", "1", "1,2") QUORUM, UNCLEAN_NO, OFFLINE " (clicks)"},
	/* the default of the nodes, and a topic that overrides it */
	{UNCLEAN "=true\n" CLUSTER("", "1", "1,2") QUORUM, UNCLEAN_CERTAIN, LOSES},
	{UNCLEAN "=true\n" CLUSTER(UNCLEAN "=false", "1", "1,2") QUORUM, UNCLEAN_NO,
	 OFFLINE " (clicks)"},
	{"$ kafka-topics --create --topic x --config " UNCLEAN
	 "=true\n" CLUSTER("", "1", "1,2") QUORUM,
	 UNCLEAN_NO, OFFLINE " (clicks)"},
	/* a tool that may have left out the default, and a line that is cut */
	{CLUSTER("min.insync.replicas=1", "1", "1,2"), UNCLEAN_UNKNOWN, UNKNOWN},
	{CLUSTER("min.insync.replicas=1,unclean.lea", "1", "1,2") QUORUM, UNCLEAN_UNKNOWN,
	 UNKNOWN},
	/* an eligible replica that runs, one that is down beside one that lags, and only such ones */
	{CLUSTER("min.insync.replicas=2," UNCLEAN "=true", "1 Elr: 2", "1,2"), UNCLEAN_NO,
	 "shutdown: deepens or prolongs the outage of 1 partition\n"},
	{CLUSTER("min.insync.replicas=2," UNCLEAN "=true", "1 Elr: 3", "1,2"),
	 UNCLEAN_CERTAIN, LOSES},
	{CLUSTER("min.insync.replicas=3," UNCLEAN "=true", "1 Elr: 2,3", "1"), UNCLEAN_NO,
	 OFFLINE " (clicks)"},
	/* no controller could elect one now */
	{CLUSTER(UNCLEAN "=true", "1", "1,2") "LeaderId: -1\nCurrentVoters: [11,12,13]\n",
	 UNCLEAN_POSSIBLE, LATER},
};

SUITE(.teardown = teardown);

LOOP_TEST(the_stop_of_the_last_replica_in_sync, ARRAY_LEN(elections))
{
	reads(elections[_i].saved);
	ck_assert_int_eq(stop_in_turn(1).risk, elections[_i].risk);
	ck_assert_msg(strstr(text.buf, elections[_i].says), "%s", text.buf);
}

TEST(settings_that_may_not_be_read_are_unknown)
{
	reads(CLUSTER("", "1", "1,2") QUORUM);
	state.now.topics[0].configs_told = false;
	ck_assert_int_eq(stop_in_turn(1).risk, UNCLEAN_UNKNOWN);
}

TEST(a_default_of_the_brokers_that_the_controllers_lack_looks_like_a_value_of_the_topic)
{
	struct described_node *n;

	reads(UNCLEAN "=false\n" CLUSTER(UNCLEAN "=true", "1", "1,2") QUORUM);
	n = GROW(state.now.nodes, state.now.n_nodes);
	*n = (struct described_node){.id = 1, .is_broker = true};
	*GROW(n->configs, n->n_configs) = (struct described_config){xstrdup(UNCLEAN),
								    xstrdup("true")};
	ck_assert_int_eq(stop_in_turn(1).risk, UNCLEAN_UNKNOWN);
}

TEST(the_next_step_finds_the_new_leader)
{
	reads(CLUSTER(UNCLEAN "=true", "1", "1,2") QUORUM);
	ck_assert_int_eq(stop_in_turn(2).risk, UNCLEAN_CERTAIN);
	ck_assert_uint_eq(steps[1].leads, 1);
	ck_assert_int_eq(affected_risk(&steps[1].stop), UNCLEAN_POSSIBLE);
}
