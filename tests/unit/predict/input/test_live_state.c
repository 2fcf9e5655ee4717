/* The state of a running cluster, read from nodes that the test plays. All brokers are fenced: so none is asked for its
 * timeouts at the address that it advertises. */
#include "base/mem.h"
#include "fake_node.h"
#include "kafka/protocol/api_key.h"
#include "predict/input/live_state.h"
#include "unit.h"

#include <string.h>

enum { TIMEOUT_MS = 2000 };

static struct fake_words words;
static struct fake_node *node;
static struct live_state state;
static struct client_config client;
static struct err e;

static void setup(void)
{
	words = (struct fake_words){.leads = true,
				    .epoch = 4,
				    .leader = 2,
				    .high_watermark = 9,
				    .image = 5,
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
	live_state_release(&state);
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

START_TEST(one_broker_tells_nodes_topics_and_quorum)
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
END_TEST

START_TEST(what_it_does_not_tell_has_defaults_and_is_said)
{
	ck_assert_msg(read_from("127.0.0.1", 0) == 0, "%s", e.msg);
	ck_assert_int_eq(state.settings.session_ns, 9 * NS_PER_S);
	ck_assert(strstr(strbuf_text(&state.assumed), "min.insync.replicas"));
	ck_assert(strstr(strbuf_text(&state.assumed), "timeouts"));
}
END_TEST

START_TEST(nothing_is_changed)
{
	static const int changes[] = {KAPI_CREATE_TOPICS, KAPI_DELETE_TOPICS,
				      KAPI_INCREMENTAL_ALTER_CONFIGS, KAPI_ELECT_LEADERS,
				      KAPI_ALTER_PARTITION_REASSIGNMENTS};

	ck_assert_int_eq(read_from("127.0.0.1", 0), 0);
	for (size_t i = 0; i < ARRAY_LEN(changes); i++)
		ck_assert_uint_eq(fake_node_count(node, changes[i]), 0);
	ck_assert_uint_eq(fake_node_count(node, KAPI_DESCRIBE_CLUSTER), 1);
}
END_TEST

START_TEST(the_next_server_is_asked_if_one_refuses)
{
	struct fake_words refusing = {.mood = FAKE_REFUSES};
	struct fake_node *other = fake_node_new(&refusing);

	ck_assert_msg(read_from(" 127.0.0.1", fake_node_port(other)) == 0, "%s", e.msg);
	ck_assert_uint_eq(state.now.n_topics, 2);
	fake_node_free(other);
}
END_TEST

START_TEST(a_server_needs_a_port)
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
END_TEST

START_TEST(a_silent_server_is_an_error_in_time)
{
	words.mood = FAKE_SILENT;
	fake_node_say(node, &words);
	ck_assert_int_eq(read_from("127.0.0.1", 0), -1);
	ck_assert_int_eq(e.kind, ERR_ENVIRONMENT);
}
END_TEST

static Suite *suite(void)
{
	Suite *suite = suite_create("predict/input/live_state");
	TCase *c = tcase_create("live state");

	tcase_add_checked_fixture(c, setup, teardown);
	tcase_set_timeout(c, 30);
	tcase_add_test(c, one_broker_tells_nodes_topics_and_quorum);
	tcase_add_test(c, what_it_does_not_tell_has_defaults_and_is_said);
	tcase_add_test(c, nothing_is_changed);
	tcase_add_test(c, the_next_server_is_asked_if_one_refuses);
	tcase_add_test(c, a_server_needs_a_port);
	tcase_add_test(c, a_silent_server_is_an_error_in_time);
	suite_add_tcase(suite, c);
	return suite;
}
UNIT_SUITE(suite)
