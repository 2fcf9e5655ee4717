/* kchaos in a container: a guest in the nodes' networks, for as long as it needs them. */
#include "base/mem.h"
#include "canned_cluster.h"
#include "runner/cluster/project.h"
#include "runner/fault/heal.h"
#include "scratch.h"
#include "unit.h"

#define NET                                                                 \
	"\"NetworkSettings\":{\"Networks\":{\"net\":{\"NetworkID\":\"n1\"," \
	"\"IPAddress\":\"10.1.0.3\",\"IPAMConfig\":{\"IPv4Address\":\"10.1.0.3\"}}}}"
#define CONNECT    "POST /v1.41/networks/net/connect"
#define DISCONNECT "POST /v1.41/networks/net/disconnect"

/* Where kchaos's own container is: networks as the engine tells them. */
static void self_is(const char *mode, const char *networks)
{
	char *json = xasprintf(
		"{\"Id\":\"me\",\"Name\":\"/job\",\"State\":{\"Status\":"
		"\"running\",\"Running\":true},\"HostConfig\":{\"NetworkMode\":"
		"\"%s\"},\"NetworkSettings\":{\"Networks\":{%s}}}",
		mode, networks);

	canned_once("GET", "/containers/me/json", 200, json);
	free(json);
}

static char *plan_join(bool takes_over)
{
	char *line = NULL;

	ck_assert_msg(cluster_plan_join(canned.cluster, takes_over, &line, &canned.err) ==
			      0,
		      "%s", canned.err.msg);
	return line;
}

static void join(const char *line)
{
	ck_assert_msg(cluster_join_network(canned.cluster, line, &canned.err) == 0, "%s",
		      canned.err.msg);
}

static void leave(const char *line, const char *says)
{
	struct strbuf did = STRBUF_INIT;

	ck_assert_msg(cluster_leave_network(canned.cluster, line, &did, &canned.err) == 0,
		      "%s", canned.err.msg);
	ck_assert_str_eq(strbuf_text(&did), says);
	strbuf_release(&did);
}

SUITE(.setup = canned_open_contained, .teardown = canned_close);

TEST(the_nodes_are_reached_at_their_own_addresses_while_it_is_there)
{
	const struct address *broker = &canned.node->broker;
	const struct address *controller = &canned.node->controller;
	char *line;

	canned_state(true, NET);
	canned_on("POST", "/networks/net/connect", 200, NULL);
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	self_is("default", "\"bridge\":{}");
	line = plan_join(true);
	ck_assert_msg(!canned_was_asked("POST"), "the journal comes first");
	self_is("default", "\"bridge\":{},\"net\":{\"Aliases\":[\"kchaos-guest\"]}");
	join(line);
	ck_assert(canned_was_asked(CONNECT " {\"Container\":\"me\",\"EndpointConfig\":{"
					   "\"Aliases\":[\"kchaos-guest\"]"));
	ck_assert_str_eq(broker->host, "10.1.0.3");
	ck_assert_int_eq(broker->port, 9092);
	ck_assert_str_eq(controller->host, "10.1.0.3");
	ck_assert_int_eq(controller->port, 9093);
	self_is("default", "\"net\":{\"Aliases\":[\"kchaos-guest\"]}");
	leave(line, "");
	ck_assert(canned_was_asked(DISCONNECT " {\"Container\":\"me\"}"));
	ck_assert_str_eq(broker->host, "127.0.0.1");
	ck_assert_int_eq(broker->port, 29091);
	free(line);
}

/* Host's own, none, or that of another container: the engine lets it into no other, and published ports do. */
LOOP_TEST(a_container_without_a_network_of_its_own_stays_where_it_is, 3)
{
	static const char *const modes[] = {"host", "none", "container:abc"};

	canned_state(true, NET);
	self_is(modes[_i], "");
	ck_assert_ptr_null(plan_join(true));
}

TEST(a_network_that_the_user_connected_is_kept)
{
	char *line;

	canned_state(true, NET);
	for (int i = 0; i < 3; i++)
		self_is("net", "\"net\":{\"Aliases\":[\"job\"]}");
	line = plan_join(true);
	ck_assert_str_eq(line, "me []");
	join(line);
	ck_assert_str_eq(canned.node->broker.host, "10.1.0.3");
	leave(line, "");
	ck_assert(!canned_was_asked("POST"));
	free(line);
}

/* Its kchaos was killed, and the container goes on: a job of CI. */
TEST(only_a_run_takes_over_an_earlier_join)
{
	char *line;

	canned_state(true, NET);
	self_is("default", "\"net\":{\"Aliases\":[\"kchaos-guest\"]}");
	line = plan_join(false);
	ck_assert_str_eq(line, "me []");
	free(line);
	self_is("default", "\"net\":{\"Aliases\":[\"kchaos-guest\"]}");
	line = plan_join(true);
	ck_assert_ptr_nonnull(strstr(line, "\"net\""));
	canned_on("POST", "/networks/net/disconnect", 200, NULL);
	self_is("default", "\"net\":{\"Aliases\":[\"kchaos-guest\"]}");
	leave(line, "container 'job' has left network 'net'");
	free(line);
}

TEST(a_removed_container_or_former_guest_is_not_touched)
{
	static const char line[] = "me [{\"Network\":\"net\"}]";

	canned_once("GET", "/containers/me/json", 404,
		    "{\"message\":\"No such container: me\"}");
	leave(line, "");
	self_is("default", "\"net\":{\"Aliases\":[\"job\"]}");
	leave(line, "");
	ck_assert(!canned_was_asked("POST"));
}

TEST(a_node_in_its_machines_network_needs_us_there_too)
{
	char *line = NULL;

	canned_state(true, "\"NetworkSettings\":{\"Networks\":{\"host\":{}}}");
	self_is("default", "\"bridge\":{}");
	ck_assert_int_lt(cluster_plan_join(canned.cluster, true, &line, &canned.err), 0);
	ck_assert_int_eq(canned.err.code, CODE_NOT_JOINED);
	ck_assert_ptr_nonnull(strstr(canned.err.msg, "--network host"));
}

TEST(the_journal_knows_of_it_before_it_is_done)
{
	char *dir = scratch_dir(), *path = xasprintf("%s/j", dir);
	struct journal *j = journal_open(path, &canned.err);
	struct undo_entries pending;

	canned_state(true, NET);
	canned_on("POST", "/networks/net/connect", 500, "{\"message\":\"no more\"}");
	self_is("default", "\"bridge\":{}");
	self_is("default", "\"bridge\":{}"); /* is it there all the same? */
	ck_assert_int_lt(join_network(canned.cluster, j, &canned.err), 0);
	ck_assert_int_eq(canned.err.code, CODE_NOT_JOINED);
	journal_list(j, UNDO_JOIN_NETWORK, NO_NODE, &pending);
	ck_assert_uint_eq(pending.len, 1);
	ck_assert_int_eq(strncmp(pending.item[0].detail, "me [", 4), 0);
	undo_entries_release(&pending);

	self_is("default", "\"bridge\":{}");
	ck_assert_msg(leave_network(canned.cluster, j, &canned.err) == 0, "%s",
		      canned.err.msg);
	ck_assert_uint_eq(journal_pending(j), 0);
	journal_close(j);
	free(path);
	free(dir);
}

/* The engine keeps a network that a container is connected to. */
TEST(only_guests_are_disconnected_to_remove_a_network)
{
	struct project_removed n = {0};

	canned_on("GET", "/networks", 200,
		  "[{\"Id\":\"n1\",\"Name\":\"net\",\"Labels\":{\"io.kchaos.project\":"
		  "\"proj\"}}]");
	canned_on("GET", "/volumes", 200, "{\"Volumes\":[]}");
	canned_once("DELETE", "/networks/n1", 403,
		    "{\"message\":\"has active endpoints\"}");
	canned_on("DELETE", "/networks/n1", 204, NULL);
	canned_on(
		"GET", "/networks/n1", 200,
		"{\"Id\":\"n1\",\"Name\":\"net\",\"Containers\":{\"me\":{},\"other\":{}}}");
	self_is("default",
		"\"net\":{\"NetworkID\":\"n1\",\"Aliases\":[\"kchaos-guest\"]}");
	canned_on("GET", "/containers/other/json", 200,
		  "{\"Id\":\"other\",\"NetworkSettings\":{\"Networks\":{\"net\":{"
		  "\"NetworkID\":\"n1\",\"Aliases\":[\"db\"]}}}}");
	canned_on("POST", "/networks/n1/disconnect", 200, NULL);
	ck_assert_msg(project_remove(fake_engine_host(canned.engine), NULL, "proj", true,
				     NULL, NULL, &n, &canned.err) == 0,
		      "%s", canned.err.msg);
	ck_assert_uint_eq(n.networks, 1);
	ck_assert(canned_was_asked("POST /v1.41/networks/n1/disconnect {\"Container\":"
				   "\"me\"}"));
	ck_assert(!canned_was_asked("POST /v1.41/networks/n1/disconnect {\"Container\":"
				    "\"other\"}"));
}
