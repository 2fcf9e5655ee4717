/* The first connection to bootstrap servers. */
#include "runner/admin/broker_access.h"

#include "base/mem.h"
#include "node.h"
#include "unit.h"

static int open_and_close(UNUSED void *arg, const struct broker_access *at, struct err *e)
{
	struct node_query a;
	int rc = broker_access_open(&a, at, e);

	node_query_release(&a);
	return rc;
}

static int try_server_that(behave_fn *behave, struct err *e)
{
	struct broker_access like = {.protocol = SECURITY_PLAINTEXT,
				     .timeout_ns = 3 * NS_PER_S};
	struct listening_node n;
	char *servers;
	int rc;

	node_start(&n, behave);
	servers = xasprintf(" PLAINTEXT://127.0.0.1:%d\n", (int)n.port);
	rc = servers_try_each(servers, like, open_and_close, NULL, e);
	node_stop(&n);
	free(servers);
	return rc;
}

TEST(a_server_with_protocol_and_line_end_is_reached)
{
	struct err e = {0};

	ck_assert_msg(try_server_that(node_answer_all, &e) == 0, "%s", e.msg);
}

static behave_fn *const like_tls_ports[] = {node_hang_up, node_reset};

LOOP_TEST(a_port_that_rejects_plain_text_suggests_tls, ARRAY_LEN(like_tls_ports))
{
	struct err e = {0};

	ck_assert_int_eq(try_server_that(like_tls_ports[_i], &e), -1);
	ck_assert_msg(strstr(e.msg, "TLS") && strstr(e.msg, "--client-config"), "%s",
		      e.msg);
}
