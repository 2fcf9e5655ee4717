/* May these nodes be stopped? States of the quorum, and values that are unknown. */
#include "base/mem.h"
#include "model/failures/stop_check.h"
#include "predict/input/tool_output.h"
#include "unit.h"

#include <string.h>

#define TOPICS                                                                             \
	"Topic: a PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2\n" \
	"Topic: a Partition: 0 Leader: 21 Replicas: 21,22,23 Isr: 21,22,23\n"              \
	"Topic: a Partition: 1 Leader: 22 Replicas: 22,23,24 Isr: 22,23\n"

static struct cluster_state state;
static struct node_loss loss;
static const bool *ignored;

static void teardown(void)
{
	node_loss_release(&loss);
	cluster_state_release(&state);
	ignored = NULL;
}

static void reads(const char *text)
{
	struct err e = {0};

	ck_assert_msg(tool_output_read(&state, text, strlen(text), "text", &e) == 0, "%s",
		      e.msg);
}

static enum safety stop(int32_t id)
{
	struct what_if_input in = what_if_input_of(&state);
	struct cluster_model m;

	in.ignored = ignored;
	cluster_model_make(&m, &in);
	node_loss_release(&loss);
	stop_check(&m, &(struct ids){&id, 1}, &loss);
	ck_assert_int_eq(stop_safety(&m, &loss.nodes), loss.safety);
	cluster_model_release(&m);
	return loss.safety;
}

/* ---- the quorum ---- */

enum { NO_VOTER = -2, NO_TIME = -1 };

/* The situations that Strimzi's operator tests before it restarts a controller. It also restarts
 * one of one or two voters, although the quorum is lost meanwhile. Node 1 leads; all fetch. */
static const struct {
	const char *situation;
	/* since nodes 2, 3 and 4 last caught up */
	int behind_ms[3];
	int timeout_ms, stop;
	enum safety answer;
} quorums[] = {
	{"the leader of four that follow", {450, 320, 410}, 2000, 1, SAFETY_SAFE},
	{"the leader of four, one is behind", {3100, 1700, 900}, 2000, 1, SAFETY_UNSAFE},
	{"the leader of three that follow", {450, 320, NO_VOTER}, 2000, 1, SAFETY_SAFE},
	{"the leader of three, one is behind",
	 {3100, 320, NO_VOTER},
	 2000,
	 1,
	 SAFETY_UNSAFE},
	{"a follower of three that follow", {450, 320, NO_VOTER}, 2000, 2, SAFETY_SAFE},
	{"a follower while the other is behind",
	 {450, 3100, NO_VOTER},
	 2000,
	 2,
	 SAFETY_UNSAFE},
	{"the follower that is behind", {3100, 320, NO_VOTER}, 2000, 2, SAFETY_SAFE},
	{"a follower of four, another is behind",
	 {450, 320, 2000},
	 2000,
	 2,
	 SAFETY_UNSAFE},
	{"none has ever caught up", {NO_TIME, NO_TIME, NO_VOTER}, 2000, 1, SAFETY_UNSAFE},
	{"a lag within a longer timeout", {3100, 3100, NO_VOTER}, 4000, 1, SAFETY_SAFE},
	{"a lag beyond a shorter timeout", {1500, 320, NO_VOTER}, 1000, 1, SAFETY_UNSAFE},
	{"one of two", {450, NO_VOTER, NO_VOTER}, 2000, 2, SAFETY_UNSAFE},
	{"one of two, the other is behind",
	 {3100, NO_VOTER, NO_VOTER},
	 2000,
	 1,
	 SAFETY_UNSAFE},
	{"the only one", {NO_VOTER, NO_VOTER, NO_VOTER}, 2000, 1, SAFETY_UNSAFE},
};

SUITE(.teardown = teardown);

LOOP_TEST(a_controller_may_stop_if_a_majority_stays_caught_up, ARRAY_LEN(quorums))
{
	const long long now = 1790000000000;
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, TOPICS "1 50 0 %lld %lld Leader\n", now, now);
	for (int i = 0; i < 3 && quorums[_i].behind_ms[i] != NO_VOTER; i++)
		strbuf_addf(&text, "%d 48 2 %lld %lld Follower\n", i + 2, now - 100,
			    quorums[_i].behind_ms[i] < 0
				    ? -1
				    : now - quorums[_i].behind_ms[i]);
	strbuf_addf(&text, "controller.quorum.fetch.timeout.ms=%d\n",
		    quorums[_i].timeout_ms);
	reads(strbuf_text(&text));
	strbuf_release(&text);
	ck_assert_msg(stop(quorums[_i].stop) == quorums[_i].answer, "%s: %s",
		      quorums[_i].situation, safety_name(loss.safety));
}

TEST(without_a_leader_of_the_quorum_no_stop_is_safe)
{
	reads(TOPICS "LeaderId: -1\nCurrentVoters: [1,2,3]\n");
	ck_assert_int_eq(stop(1), SAFETY_UNSAFE);
	ck_assert_int_eq(stop(21), SAFETY_UNSAFE);
}

TEST(a_leader_without_a_time_proves_nothing_about_voters_that_lag)
{
	reads(TOPICS
	      "1 50 0 -1 -1 Leader\n2 50 0 -1 -1 Follower\n3 40 10 -1 -1 Follower\n");
	ck_assert_int_eq(stop(3), SAFETY_SAFE);
	ck_assert_int_eq(stop(2), SAFETY_UNKNOWN);
	ck_assert_uint_eq(loss.missing, 1U << MISSING_NODE_STATES);
}

TEST(a_status_without_a_time_and_without_lag_is_healthy)
{
	reads(TOPICS "LeaderId: 1\nMaxFollowerLag: 0\nMaxFollowerLagTimeMs: -1\n"
		     "CurrentVoters: [1,2,3]\n");
	ck_assert_int_eq(stop(1), SAFETY_SAFE);
}

TEST(a_broker_that_the_controller_has_not_heard_from_may_be_down)
{
	reads(TOPICS
	      "1 50 0 0 ms ago 0 ms ago Leader\n21 50 0 9 ms ago 9 ms ago Observer\n"
	      "22 50 0 9 ms ago 9 ms ago Observer\n");
	ck_assert_int_eq(stop(21), SAFETY_UNKNOWN);
	ck_assert_uint_eq(loss.missing, 1U << MISSING_NODE_STATES);
}

static void add_controller(int32_t id, const char *process)
{
	*GROW(state.now.nodes, state.now.n_nodes) = (struct described_node){
		.id = id, .is_controller = true, .process = xstrdup(process)};
}

TEST(stopped_containers_show_a_lost_quorum_that_no_node_reports)
{
	reads(TOPICS);
	add_controller(1, "running");
	add_controller(2, "stopped");
	add_controller(3, "running");
	ck_assert_int_eq(stop(21), SAFETY_UNKNOWN);
	ck_assert_uint_eq(loss.missing, 1U << MISSING_QUORUM);
	add_controller(4, "paused");
	ck_assert_int_eq(stop(21), SAFETY_UNSAFE);
}

/* ---- partitions ---- */

TEST(zeroed_evidence_proves_nothing)
{
	struct evidence read;

	reads(TOPICS);
	ck_assert_int_eq(stop(21), SAFETY_SAFE);
	read = state.evidence;
	state.evidence = (struct evidence){0};
	(void)stop(21);
	state.evidence = read;
	ck_assert_int_eq(loss.safety, SAFETY_UNKNOWN);
	ck_assert_uint_eq(loss.missing, 1U << MISSING_TOPICS | 1U << MISSING_QUORUM |
						1U << MISSING_CURRENT_METADATA);
}

TEST(an_unknown_minimum_matters_only_for_the_brokers_of_its_topic)
{
	reads(TOPICS "Topic: b PartitionCount: 1 ReplicationFactor: 2 Configs:\n"
		     "Topic: b Partition: 0 Leader: 25 Replicas: 25,26 Isr: 25,26\n");
	state.now.topics[1].configs_told = false;
	ck_assert_int_eq(stop(25), SAFETY_UNKNOWN);
	ck_assert_uint_eq(loss.missing, 1U << MISSING_MIN_ISR);
	ck_assert_int_eq(stop(21), SAFETY_SAFE);
}

TEST(the_partitions_that_block_have_their_isr_and_minimum)
{
	reads(TOPICS);
	ck_assert_int_eq(stop(23), SAFETY_UNSAFE);
	ck_assert_uint_eq(loss.n_blocking, 1);
	ck_assert_int_eq(loss.blocking->partition->partition, 1);
	ck_assert_int_eq(loss.blocking->min_insync, 2);
	ck_assert_uint_eq(loss.blocking->in_sync, 2);
	ck_assert_uint_eq(loss.blocking->in_sync_after, 1);
	ck_assert_int_eq(loss.blocking->after, SERVICE_REFUSES);
}

TEST(an_ignored_topic_blocks_nothing)
{
	static const bool first[] = {true};

	reads(TOPICS);
	ignored = first;
	ck_assert_int_eq(stop(23), SAFETY_SAFE);
	ck_assert_uint_eq(loss.n_blocking, 0);
}

LOOP_TEST(observers_count_only_if_they_are_promoted_and_online, 3)
{
	static const char *const policies[] = {"under-min-isr", "leader-is-observer",
					       "under-min-isr"};
	char *text = xasprintf(
		"Topic: a PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2,"
		"confluent.placement.constraints={\"observerPromotionPolicy\":\"%s\"}\n"
		"Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2 Offline: %s Observers: 3\n",
		policies[_i], _i == 2 ? "3" : "");

	reads(text);
	free(text);
	ck_assert_int_eq(stop(1), _i == 0 ? SAFETY_SAFE : SAFETY_UNSAFE);
}
