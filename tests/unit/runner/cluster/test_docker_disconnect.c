/* A node's cable: pulled out of every network, and plugged in again as it was. */
#include "base/mem.h"
#include "canned_cluster.h"
#include "unit.h"

/* The main one, "net", last: so the engine may list them. It adds the alias 0123456789ab itself. */
#define TWO                                                                            \
	"\"HostConfig\":{\"NetworkMode\":\"net\"},\"NetworkSettings\":{\"Networks\":{" \
	"\"also\":{\"NetworkID\":\"n2\",\"IPAddress\":\"10.2.0.7\",\"Aliases\":["      \
	"\"0123456789ab\",\"k\"]},\"net\":{\"NetworkID\":\"n1\",\"IPAddress\":"        \
	"\"10.1.0.3\",\"Aliases\":[\"kafka1\",\"0123456789ab\"],\"IPAMConfig\":{"      \
	"\"IPv4Address\":\"10.1.0.3\"}}}}"

#define SAVED                                                             \
	"[{\"Network\":\"net\",\"Aliases\":[\"kafka1\"],\"IPAMConfig\":{" \
	"\"IPv4Address\":\"10.1.0.3\"}},{\"Network\":\"also\",\"Aliases\":[\"k\"]}]"

#define NONE "\"NetworkSettings\":{\"Networks\":{}}"

static char *saved(void)
{
	char *line = NULL;

	ck_assert_int_eq(
		cluster_saved_endpoints(canned.cluster, canned.node, &line, &canned.err),
		0);
	return line;
}

static size_t network_count(void)
{
	size_t n = 99;

	ck_assert_int_eq(
		cluster_network_count(canned.cluster, canned.node, &n, &canned.err), 0);
	return n;
}

static char *addresses(void)
{
	struct strbuf out = STRBUF_INIT;

	ck_assert_int_eq(
		cluster_addresses(canned.cluster, canned.node, &out, &canned.err), 0);
	return strbuf_detach(&out);
}

static int disconnect(void)
{
	return cluster_disconnect(canned.cluster, canned.node, &canned.err);
}

static int reconnect(const char *line)
{
	return cluster_reconnect(canned.cluster, canned.node, line, &canned.err);
}

SUITE(.setup = canned_open, .teardown = canned_close);

TEST(all_networks_are_kept_in_one_line_the_main_one_first)
{
	char *line;

	canned_state(true, TWO);
	line = saved();
	ck_assert_str_eq(line, SAVED);
	ck_assert_uint_eq(network_count(), 2);
	free(line);
}

TEST(a_node_is_unplugged_from_each_of_its_networks)
{
	canned_state(true, TWO);
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	canned_on("POST", "/networks/also/disconnect", 200, NULL);
	ck_assert_msg(disconnect() == 0, "%s", canned.err.msg);
	ck_assert_str_eq(canned_request(1), "POST /v1.41/networks/also/disconnect "
					    "{\"Container\":\"proj-kafka1-1\"}");
	ck_assert_str_eq(canned_request(2), "POST /v1.41/networks/net/disconnect "
					    "{\"Container\":\"proj-kafka1-1\"}");
}

TEST(one_network_that_fails_does_not_spare_the_others)
{
	canned_state(true, TWO);
	canned_on("POST", "/networks/also/disconnect", 500, "{\"message\":\"no\"}");
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	ck_assert_int_lt(disconnect(), 0);
	ck_assert_str_eq(canned.err.msg,
			 "cannot unplug node 1 (kafka1): Docker daemon: POST "
			 "/networks/also/disconnect: 500 no");
	ck_assert(canned_was_asked("POST /v1.41/networks/net/disconnect"));
}

TEST(a_node_without_networks_has_nothing_to_unplug)
{
	char *text;

	canned_state(true, "\"NetworkSettings\":{\"Networks\":{\"none\":{}}}");
	ck_assert_int_eq(disconnect(), 0);
	ck_assert_uint_eq(canned_count(), 1);
	ck_assert_uint_eq(network_count(), 0);
	text = addresses();
	ck_assert_str_eq(text, "");
	free(text);
	text = saved();
	ck_assert_str_eq(text, "[]");
	ck_assert_int_eq(reconnect(text), 0);
	free(text);
}

TEST(plugging_in_gives_names_and_address_back)
{
	canned_state(true, NONE);
	canned_on("POST", "/networks/net/connect", 200, NULL);
	canned_on("POST", "/networks/also/connect", 200, NULL);
	ck_assert_msg(reconnect(SAVED) == 0, "%s", canned.err.msg);
	ck_assert_str_eq(canned_request(0),
			 "POST /v1.41/networks/net/connect {\"Container\":"
			 "\"proj-kafka1-1\",\"EndpointConfig\":{\"Aliases\":[\"kafka1\"],"
			 "\"IPAMConfig\":{\"IPv4Address\":\"10.1.0.3\"}}}");
	ck_assert_str_eq(canned_request(1),
			 "POST /v1.41/networks/also/connect {\"Container\":"
			 "\"proj-kafka1-1\",\"EndpointConfig\":{\"Aliases\":[\"k\"]}}");
	ck_assert_uint_eq(canned_count(), 2);
}

TEST(a_connected_network_is_left_alone)
{
	canned_state(true, TWO);
	canned_on("POST", "/networks/net/connect", 403, "{\"message\":\"exists\"}");
	canned_on("POST", "/networks/also/connect", 403, "{\"message\":\"exists\"}");
	ck_assert_msg(reconnect(SAVED) == 0, "%s", canned.err.msg);
	ck_assert(!canned_was_asked("POST /v1.41/networks/net/disconnect"));
}

/* As an engine may do that starts a container which is in no network. */
TEST(a_connection_without_its_alias_is_made_again)
{
	canned_state(true, "\"NetworkSettings\":{\"Networks\":{\"net\":{\"NetworkID\":"
			   "\"n1\",\"Aliases\":[\"0123456789ab\"]}}}");
	canned_once("POST", "/networks/net/connect", 403, "{\"message\":\"exists\"}");
	canned_on("POST", "/networks/net/connect", 200, NULL);
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	ck_assert_msg(reconnect("[{\"Network\":\"net\",\"Aliases\":[\"kafka1\"]}]") == 0,
		      "%s", canned.err.msg);
	ck_assert(canned_was_asked("POST /v1.41/networks/net/disconnect"));
	ck_assert_str_eq(
		canned_request(canned_count() - 1),
		"POST /v1.41/networks/net/connect {\"Container\":"
		"\"proj-kafka1-1\",\"EndpointConfig\":{\"Aliases\":[\"kafka1\"]}}");
}

LOOP_TEST(a_line_that_was_not_saved_by_us_is_refused, 5)
{
	static const char *const bad[] = {"", "{}", "[{}]", "[1]",
					  "[{\"Network\":\"a\"}"};

	ck_assert_int_lt(reconnect(bad[_i]), 0);
	ck_assert_int_eq(canned.err.kind, ERR_ENVIRONMENT);
	ck_assert_uint_eq(canned_count(), 0);
}

TEST(a_stopped_node_has_the_address_that_is_reserved_for_it)
{
	char *text;

	canned_state_once(true, TWO);
	canned_state(false, "\"NetworkSettings\":{\"Networks\":{\"also\":{\"IPAddress\":"
			    "\"\"},\"net\":{\"IPAddress\":\"\",\"IPAMConfig\":{"
			    "\"IPv4Address\":\"10.1.0.3\"}}}}");
	text = addresses();
	ck_assert_str_eq(text, "10.2.0.7 10.1.0.3");
	free(text);
	text = addresses();
	ck_assert_str_eq(text, "10.1.0.3");
	free(text);
}

TEST(the_networks_of_a_node_that_is_gone_cannot_be_found)
{
	canned_on("GET", "/containers/proj-kafka1-1/json", 404,
		  "{\"message\":\"No such container: x\"}");
	ck_assert_int_lt(disconnect(), 0);
	ck_assert_str_eq(
		canned.err.msg,
		"cannot unplug node 1 (kafka1): container 'proj-kafka1-1' does not exist any more");
}
