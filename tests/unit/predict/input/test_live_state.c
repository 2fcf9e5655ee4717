/* The state of a running cluster, read from nodes that the test plays. Brokers are fenced, so
 * that none is asked at the address that it advertises, unless this is the node's own. */
#include "base/mem.h"
#include "fake_node.h"
#include "kafka/protocol/api_key.h"
#include "predict/input/live_state.h"
#include "predict/what_if/what_if_text.h"
#include "unit.h"

#include <string.h>

enum { TIMEOUT_MS = 2000 };

static struct fake_words words;
static struct fake_node *node;
static struct cluster_state state;
static struct client_config client;
static struct err e;

static void setup(void)
{
	words = (struct fake_words){.leads = true,
				    .epoch = 4,
				    .leader = 2,
				    .high_watermark = 9,
				    .image = 8,
				    .n_fenced = 3,
				    .n_partitions = 3};
	words.partition[0] = (struct fake_partition){"a", 0, 1, 1, 3, 0, 0};
	words.partition[1] = (struct fake_partition){"a", 1, 2, 1, 2, 1, 0};
	words.partition[2] = (struct fake_partition){"b", 0, -1, 1, 0, 0, 0};
	node = fake_node_new(&words);
	e = (struct err){0};
}

static void teardown(void)
{
	cluster_state_release(&state);
	fake_node_free(node);
}

static int read_from(const char *format, int first)
{
	char *servers = first ? xasprintf("127.0.0.1:%d,%s:%d", first, format,
					  fake_node_port(node))
			      : xasprintf("%s:%d", format, fake_node_port(node));
	int rc = live_state_read(&state, servers, &client, TIMEOUT_MS, &e);

	free(servers);
	return rc;
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 30);

TEST(one_broker_tells_nodes_topics_and_quorum)
{
	ck_assert_msg(read_from("127.0.0.1", 0) == 0, "%s", e.msg);
	ck_assert_uint_eq(state.now.n_nodes, 3);
	ck_assert_str_eq(state.now.nodes[0].registered, "fenced");
	ck_assert_int_eq(state.now.leader, 2);
	ck_assert_uint_eq(state.now.n_topics, 2);
	ck_assert_str_eq(state.now.topics[0].name, "a");
	ck_assert_uint_eq(state.now.topics[0].partitions[1].isr.len, 2);
	ck_assert_int_eq(state.now.topics[1].partitions[0].leader, -1);
}

TEST(what_it_does_not_tell_has_defaults_and_is_said)
{
	ck_assert_msg(read_from("127.0.0.1", 0) == 0, "%s", e.msg);
	ck_assert_int_eq(state.settings.session_ns, 9 * NS_PER_S);
	ck_assert(strstr(strbuf_text(&state.assumed), "min.insync.replicas"));
	ck_assert(strstr(strbuf_text(&state.assumed), "timeouts"));
}

TEST(nothing_is_changed)
{
	static const int changes[] = {KAPI_CREATE_TOPICS, KAPI_DELETE_TOPICS,
				      KAPI_INCREMENTAL_ALTER_CONFIGS, KAPI_ELECT_LEADERS,
				      KAPI_ALTER_PARTITION_REASSIGNMENTS};

	ck_assert_int_eq(read_from("127.0.0.1", 0), 0);
	for (size_t i = 0; i < ARRAY_LEN(changes); i++)
		ck_assert_uint_eq(fake_node_count(node, changes[i]), 0);
	ck_assert_uint_eq(fake_node_count(node, KAPI_DESCRIBE_CLUSTER), 1);
}

TEST(the_next_server_is_asked_if_one_refuses)
{
	struct fake_words refusing = {.mood = FAKE_REFUSES};
	struct fake_node *other = fake_node_new(&refusing);

	ck_assert_msg(read_from(" 127.0.0.1", fake_node_port(other)) == 0, "%s", e.msg);
	ck_assert_uint_eq(state.now.n_topics, 2);
	fake_node_free(other);
}

TEST(a_server_needs_a_port)
{
	static const char *const bad[] = {"kafka1",   "kafka1:",      ":9092",
					  "kafka1:0", "kafka1:99999", ","};

	for (size_t i = 0; i < ARRAY_LEN(bad); i++) {
		e = (struct err){0};
		ck_assert_int_eq(live_state_read(&state, bad[i], &client, TIMEOUT_MS, &e),
				 -1);
		ck_assert_int_eq(e.code, CODE_OPTION_VALUE);
	}
}

TEST(a_silent_server_is_an_error_in_time)
{
	words.mood = FAKE_SILENT;
	fake_node_say(node, &words);
	ck_assert_int_eq(read_from("127.0.0.1", 0), -1);
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
}

/* ---- the evidence ---- */

/* Three nodes in sync, at the port of the one that the test plays. */
static void make_healthy(void)
{
	words.n_fenced = 0;
	words.n_partitions = 1;
	words.access.port = fake_node_port(node);
}

/* The answer about node 1 has `part` in its text. */
static void stopping_is(enum safety expected, const char *part)
{
	struct strbuf text = STRBUF_INIT;
	struct what_if_answer a;
	struct what_if_input in;
	struct node_loss loss;
	struct what_if w;
	int32_t id = 1;

	fake_node_say(node, &words);
	ck_assert_msg(read_from("127.0.0.1", 0) == 0, "%s", e.msg);
	in = what_if_input_of(&state);
	what_if_make_current(&w, &in);
	what_if_sequence(&in, &(struct ids){&id, 1}, 1, &loss);
	a = what_if_answer_of(&w, &loss, 1);
	what_if_answer_text(&a, &text);
	ck_assert_msg(a.safety == expected && strstr(strbuf_text(&text), part), "%s",
		      strbuf_text(&text));
	strbuf_release(&text);
	node_loss_release(&loss);
	what_if_release(&w);
}

TEST(without_an_authorizer_no_topic_is_hidden)
{
	make_healthy();
	stopping_is(SAFETY_SAFE, "no outage for 1 topic");
	ck_assert_uint_eq(fake_node_count(node, KAPI_DESCRIBE_LOG_DIRS), 0);
}

TEST(with_one_the_log_directories_of_each_broker_prove_it)
{
	make_healthy();
	words.access.has_authorizer = true;
	words.access.unlisted = "just-deleted";
	stopping_is(SAFETY_SAFE, "no outage");
	ck_assert_uint_eq(fake_node_count(node, KAPI_DESCRIBE_LOG_DIRS), 3);
}

TEST(a_topic_that_a_rule_denies_is_found_on_the_disk)
{
	make_healthy();
	words.access.has_authorizer = true;
	words.access.unlisted = words.access.denied = "billing";
	stopping_is(SAFETY_UNKNOWN, "Missing: proof that no topic is hidden");
	ck_assert(state.now.topics_hidden);
}

TEST(a_login_without_rights_on_the_cluster_is_told_the_acl)
{
	make_healthy();
	words.access.has_authorizer = true;
	words.access.cluster_error = KERR_CLUSTER_AUTHORIZATION_FAILED;
	stopping_is(SAFETY_UNKNOWN, "--operation Describe --cluster");
	ck_assert(!state.evidence.has_all_topics);
}

TEST(a_minimum_that_may_not_be_read_is_not_taken_as_one)
{
	make_healthy();
	words.partition[0].n_isr = 2;
	words.access.configs_error = KERR_TOPIC_AUTHORIZATION_FAILED;
	stopping_is(SAFETY_UNKNOWN, "--operation DescribeConfigs");
}

TEST(a_node_that_crashed_a_moment_ago_is_waited_for_until_it_counts_as_down)
{
	make_healthy();
	words.access.crashed = 3;
	stopping_is(SAFETY_UNSAFE, "now: down or starting: node 3");
}

TEST(outdated_metadata_proves_nothing)
{
	make_healthy();
	words.image = 5;
	stopping_is(SAFETY_UNKNOWN, "3 records behind the active controller");
}
