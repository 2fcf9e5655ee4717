/* What is read back after a capture, and what it is taken for. */
#include "capture_kit.h"

#include "application/capture/log_check.h"
#include "mock_cluster.h"
#include "runner/analyse/subjects/arrivals.h"
#include "runner/analyse/subjects/subject.h"

/* "a@5" at offset 0 of t/0. */
static void mock_store_record(const struct mock *m)
{
	rd_kafka_conf_t *conf = rd_kafka_conf_new();
	rd_kafka_t *producer;
	char value[] = "a";

	(void)rd_kafka_conf_set(conf, "bootstrap.servers", m->bootstrap, NULL, 0);
	producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, NULL, 0);
	ck_assert_int_eq(rd_kafka_producev(producer, RD_KAFKA_V_TOPIC("t"),
					   RD_KAFKA_V_VALUE(value, 1),
					   RD_KAFKA_V_TIMESTAMP(5), RD_KAFKA_V_END),
			 0);
	ck_assert_int_eq(rd_kafka_flush(producer, 30000), 0);
	rd_kafka_destroy(producer);
}

SUITE(CAPTURE_FIXTURE);

/* With too few replicas the high watermark stands still, and the leader may have more. */
LOOP_TEST(a_record_beyond_the_end_is_lost_only_if_all_replicas_are_in_sync, 2)
{
	struct kit_connection *c = kit_connect("p", 0);
	struct topology cluster = {0};
	struct clock clock;
	struct mock mock;
	struct err e = {0};
	const struct log_check_job job = {.cluster = &cluster,
					  .clock = &clock,
					  .until_ns = 50 * NS_PER_S,
					  .are_replicas_missing = _i};

	clock_start(&clock);
	mock_start(&mock, 1);
	mock_topic(&mock, "t", 1);
	mock_add_brokers(&mock, &cluster);
	mock_store_record(&mock);
	c->acks = 1;
	kit_write(c, "a@5 b@6", 0, 1000);
	ck_assert_msg(log_check_run(captured.decoder, &job, &e) == 0, "%s", e.msg);
	kit_expect(_i ? "2 0 0 inconclusive pass" : "2 1 0 fail pass");
	ck_assert_uint_eq(kit_analyse()->total.found, 1);
	topology_release(&cluster);
	mock_stop(&mock);
}

/* An earlier run has left the same record. Only the broker's timestamp proves that. */
LOOP_TEST(a_record_that_is_older_than_the_run_is_no_copy, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	captured.run.run.header.wall_start_ns = MS(100000);
	captured.has_append_time = _i;
	kit_produce(c, "a@5", 1000);
	kit_answer(c, 6, -1, 1005);
	kit_write(c, "a@5", 2, 1200);
	kit_log(0, _i ? "a@5 b@6 a@101200" : "a@5 b@6 a@5");
	kit_expect(_i ? "1 0 0 pass pass" : "1 0 0 pass inconclusive");
}

LOOP_TEST(a_lost_record_with_an_id_counts_once, 2)
{
	char topic[] = {_i ? 't' : 'u', '\0'};
	struct stage_plan stage = {.kind = STAGE_TOPIC, .target = topic};
	struct workload_plan users = {.arrives = &stage, .n_arrives = 1};
	struct run run = {.header.plan = {.workloads = &users, .n_workloads = 1}};
	struct arrival_finding ids = {.tally.lost = 2};
	struct workload_finding load = {0};
	struct findings f = {
		.run = &run, .workloads = &load, .arrivals = &ids, .n_arrivals = 1};

	kit_write(kit_connect("p", 0), "a b c d", 0, 1000);
	kit_log(0, "a");
	(void)kit_analyse();
	f.capture = captured.run.findings.capture;
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, NULL), _i ? 3 : 5);
}
