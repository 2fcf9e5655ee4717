/* What `ask: admin` sends, request by request. */
#include "base/mem.h"
#include "fake_topics.h"
#include "model/plan/probe_topic.h"
#include "runner/load/drivers/request.h"
#include "unit.h"

static struct fake_words says;
static struct fake_node *node;
static struct topology topology;
static struct clock run_clock;
static struct control control;
static struct request_client client;
static size_t written_before;

/* One fake node stands for five brokers. */
static void setup(void)
{
	static char name[] = "w";
	static const struct workload_plan plan = {
		.name = name, .kind = WORKLOAD_REQUEST, .ask = OPERATION_ADMIN};

	says = (struct fake_words){0};
	node = fake_node_new(&says);
	topology = (struct topology){0};
	for (int32_t id = 1; id <= 5; id++)
		*topology_add(&topology) = (struct node){
			.id = id,
			.roles = ROLE_BROKER,
			.broker = {.host = xstrdup("127.0.0.1"),
				   .port = fake_node_port(node)}};
	clock_start(&run_clock);
	control.clock = &run_clock;
	control.topology = &topology;
	request_client_open(&client, &control, &plan, REQUEST_ANY_BROKER);
	client.is_final = true; /* there is no load that could end it */
	written_before = fake_settings_written();
}

static void teardown(void)
{
	request_client_close(&client);
	topology_release(&topology);
	fake_node_free(node);
}

static void ask(int times, int error)
{
	fake_node_say(node, &says);
	for (int i = 0; i < times; i++) {
		struct request_result r;

		request_run(&client, 0, clock_now(&run_clock) + 10 * NS_PER_S, &r);
		ck_assert_int_eq(r.error, error);
		ck_assert_int_eq(r.outcome, error ? OUTCOME_REJECTED : OUTCOME_ACKED);
	}
	ck_assert_uint_eq(fake_node_count(node, KAPI_DELETE_TOPICS), 0);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 30);

TEST(each_request_writes_a_new_value)
{
	ask(12, 0);
	ck_assert_uint_eq(fake_settings_written() - written_before, 12);
	ck_assert_uint_eq(fake_node_count(node, KAPI_CREATE_TOPICS), 1);
	ck_assert(topic_name_is_probe(client.own));
}

TEST(failed_requests_are_one_write_and_the_next_success_is_another)
{
	ask(1, 0);
	says.alter_error = KERR_REQUEST_TIMED_OUT;
	ask(8, KERR_REQUEST_TIMED_OUT);
	ck_assert_uint_eq(fake_settings_written() - written_before, 2);
	says.alter_error = 0;
	ask(1, 0);
	ck_assert_uint_eq(fake_settings_written() - written_before, 3);
}

TEST(a_topic_that_is_gone_is_created_again)
{
	ask(1, 0);
	says.alter_error = KERR_UNKNOWN_TOPIC_OR_PARTITION;
	ask(1, 0);
	ck_assert_uint_eq(fake_node_count(node, KAPI_CREATE_TOPICS), 2);
}

TEST(three_two_and_one_replicas_are_tried)
{
	says.create_error = KERR_INVALID_REPLICATION_FACTOR;
	ask(1, KERR_INVALID_REPLICATION_FACTOR);
	ck_assert_uint_eq(fake_node_count(node, KAPI_CREATE_TOPICS), 3);
}

TEST(the_right_to_create_the_topic_is_sufficient)
{
	says.alter_error = KERR_TOPIC_AUTHORIZATION_FAILED;
	says.create_error = KERR_TOPIC_ALREADY_EXISTS;
	ask(3, 0);
	ck_assert_uint_eq(fake_node_count(node, KAPI_INCREMENTAL_ALTER_CONFIGS), 1);
	says.create_error = KERR_REQUEST_TIMED_OUT;
	ask(1, KERR_REQUEST_TIMED_OUT);
}

TEST(a_right_that_is_lost_later_is_an_outage)
{
	ask(1, 0);
	says.alter_error = KERR_TOPIC_AUTHORIZATION_FAILED;
	ask(2, KERR_TOPIC_AUTHORIZATION_FAILED);
}
