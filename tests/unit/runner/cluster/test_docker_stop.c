/* Signals for a node whose start script still runs, on an engine of canned replies. */
#include "canned_cluster.h"
#include "unit.h"

#define NODE "/containers/proj-kafka1-1"

SUITE(.setup = canned_open, .teardown = canned_close, .timeout = 20);

TEST(the_signal_is_repeated_when_kafka_has_replaced_the_shell)
{
	canned_state(true, NULL);
	canned_once("GET", NODE "/top", 200, "{\"Processes\":[[\"7\",\"bash /run\"]]}");
	canned_on("GET", NODE "/top", 200, "{\"Processes\":[[\"7\",\"java x.sh\"]]}");
	canned_on("POST", NODE "/kill", 204, NULL);
	fake_engine_on(canned.engine, "POST", NODE "/stop",
		       &(struct fake_reply){
			       .body = " ", .chunk = 1, .open_until = "signal=SIGTERM"});
	ck_assert_int_eq(
		cluster_stop(canned.cluster, canned.node, 30 * NS_PER_S, &canned.err), 0);
	ck_assert_ptr_nonnull(strstr(canned_request(1), "/top"));
	ck_assert_ptr_nonnull(strstr(canned_request(2), "/top"));
	ck_assert_ptr_nonnull(strstr(canned_request(5), "/kill?signal=SIGTERM"));
}

TEST(a_node_that_logged_the_signal_gets_no_second_one)
{
	static const char log[] =
		"\1\0\0\0\0\0\0\x3f"
		"2026-01-01T00:00:00Z Terminating process due to signal SIGTERM\n";

	canned_state(true, NULL);
	canned_on("GET", NODE "/top", 200, "{\"Processes\":[[\"7\",\"java\"]]}");
	canned_on("POST", NODE "/kill", 204, NULL);
	fake_engine_on(canned.engine, "GET", "/containers/" CANNED_ID "/logs",
		       &(struct fake_reply){.body = log, .len = sizeof(log) - 1});
	fake_engine_on(
		canned.engine, "POST", NODE "/stop",
		&(struct fake_reply){.body = " ", .chunk = 1, .open_until = "/logs"});
	ck_assert_int_eq(
		cluster_stop(canned.cluster, canned.node, 30 * NS_PER_S, &canned.err), 0);
	for (size_t i = 0; i < canned_count(); i++)
		ck_assert_ptr_null(strstr(canned_request(i), "/kill"));
}
