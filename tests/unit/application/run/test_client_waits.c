/* Whom `until: {clients: served}` waits for. */
#include "application/run/client_waits.h"
#include "unit.h"

#define AT(s) ((s)*NS_PER_S)

static char api[] = "api", first_id[] = "producer-1", second_id[] = "producer-2";
static struct client_waits waits;
static struct live_client live[2];
static struct live_traffic traffic;

/* The first fault was at 10 s, and a wait of 25 s began at 20 s. */
static void begin(void)
{
	waits = (struct client_waits){.first_fault_ns = AT(10)};
	live[0] = (struct live_client){.service = api,
				       .client_id = first_id,
				       .acknowledged_ns = AT(9),
				       .fetched_ns = NEVER};
	traffic = (struct live_traffic){.clients = live, .n_clients = 1};
	client_waits_begin(&waits, AT(20), AT(25));
}

static void end(void)
{
	client_waits_release(&waits);
}

static void assert_missing(int64_t now_ns, const struct watched *w, const char *want)
{
	struct strbuf seen = STRBUF_INIT;

	client_waits_update(&waits, &traffic, w, now_ns);
	ck_assert_int_eq(client_waits_hold(&waits, &seen), !*want);
	ck_assert_str_eq(strbuf_text(&seen), want);
	strbuf_release(&seen);
}

SUITE(.setup = begin, .teardown = end);

TEST(writing_and_fetching_are_awaited_apart)
{
	live[0].fetched_ns = AT(9);
	assert_missing(AT(20), NULL, "api has not written, api has not fetched");
	live[0].acknowledged_ns = AT(21);
	assert_missing(AT(21), NULL, "api has not fetched");
	live[0].fetched_ns = AT(22);
	assert_missing(AT(22), NULL, "");
}

TEST(a_client_that_finished_before_the_faults_is_not_awaited)
{
	live[0].acknowledged_ns = AT(2);
	assert_missing(AT(20), NULL, "");
}

TEST(a_client_that_was_replaced_is_not_awaited)
{
	assert_missing(AT(20), NULL, "api has not written");
	live[traffic.n_clients++] = (struct live_client){.service = api,
							 .client_id = second_id,
							 .acknowledged_ns = AT(21),
							 .fetched_ns = NEVER};
	assert_missing(AT(21), NULL, "");
}

TEST(a_service_that_has_exited_is_not_awaited)
{
	text_list_add(&waits.ended, api);
	assert_missing(AT(20), NULL, "");
}

TEST(only_a_longer_wait_awaits_a_client_again)
{
	assert_missing(AT(45), NULL, "api has not written");
	client_waits_give_up(&waits);
	client_waits_begin(&waits, AT(50), AT(25));
	assert_missing(AT(50), NULL, "");
	client_waits_begin(&waits, AT(60), AT(52));
	assert_missing(AT(60), NULL, "api has not written");
}

TEST(a_group_with_a_backlog_has_to_commit)
{
	struct watched_partition partition = {.end = 30};
	struct watched_topic topic = {
		.name = api, .partitions = &partition, .n_partitions = 1};
	struct group_position position = {
		.offset = 10, .is_read = true, .is_committed = true};
	struct watched_group group = {.name = api,
				      .positions = &position,
				      .n_positions = 1,
				      .committed.total = 10};
	struct watched w = {
		.topics = &topic, .n_topics = 1, .groups = &group, .n_groups = 1};

	traffic.n_clients = 0;
	assert_missing(AT(19), &w, "group api has not committed");
	group.committed.total = position.offset = 12;
	assert_missing(AT(21), &w, "group api has a backlog");
	assert_missing(AT(24), &w, ""); /* it has stopped, which the analysis judges */
	partition.end = 50;
	group.committed.total = position.offset = 29;
	assert_missing(AT(25), &w, "group api has a backlog");
	group.committed.total = position.offset = 30;
	assert_missing(AT(26), &w, "");
}

LOOP_TEST(a_writer_of_the_start_is_not_awaited_after_a_restart, 2)
{
	live[0].acknowledged_ns = AT(2);
	assert_missing(AT(11), NULL, "");
	waits.is_restarted = _i;
	live[0].acknowledged_ns = AT(15);
	assert_missing(AT(20), NULL, _i ? "" : "api has not written");
}

TEST(the_start_needs_five_quiet_seconds_and_the_reader)
{
	struct strbuf seen = STRBUF_INIT;

	client_waits_update(&waits, &traffic, NULL, AT(21));
	ck_assert(!client_waits_started(&waits, NULL, false, AT(25), &seen));
	ck_assert(client_waits_started(&waits, NULL, false, AT(26), &seen));
	ck_assert(!client_waits_started(&waits, NULL, true, AT(26), &seen));
	strbuf_release(&seen);
}

TEST(a_client_that_has_only_connected_delays_the_start)
{
	struct strbuf seen = STRBUF_INIT;

	client_waits_update(&waits, &traffic, NULL, AT(21));
	traffic.n_client_ids++;
	client_waits_update(&waits, &traffic, NULL, AT(24));
	ck_assert(!client_waits_started(&waits, NULL, false, AT(28), &seen));
	ck_assert(client_waits_started(&waits, NULL, false, AT(29), &seen));
	strbuf_release(&seen);
}

TEST(a_writer_whose_input_has_dried_up_is_not_awaited)
{
	char worker[] = "worker", orders[] = "orders", billing[] = "billing";
	char *topics[] = {orders}, *groups[] = {billing};
	const struct watched w = {
		.topics = &(struct watched_topic){.name = orders},
		.n_topics = 1,
		.groups = &(struct watched_group){.name = billing,
						  .positions = &(struct group_position){},
						  .n_positions = 1},
		.n_groups = 1};

	live[0].topics_written = (struct text_list){topics, 1};
	live[traffic.n_clients++] = (struct live_client){.service = worker,
							 .client_id = second_id,
							 .groups = {groups, 1},
							 .acknowledged_ns = AT(9),
							 .fetched_ns = AT(21)};
	assert_missing(AT(21), &w, "api has not written, worker has not written");
	text_list_add(&waits.ended, api);
	assert_missing(AT(22), &w, "");
}
