/* Creating the topics of a run, and finding names that are taken; against scripted brokers. */
#include "admin_kit.h"
#include "base/mem.h"
#include "kafka/protocol/wire.h"
#include "model/cluster/address_book.h"
#include "runner/admin/new_topics.h"
#include "runner/cluster/cluster_ops.h"
#include "unit.h"

#define PATIENCE (20 * NS_PER_S)
#define SHORT    (1500 * NS_PER_MS)

static struct admin_kit *kit;
static struct plan plan;
static struct err why;
static const char *foreign;

static struct says *broker(int32_t id)
{
	return admin_kit_says(kit, id, SIDE_BROKER);
}

/* Broker 1 is asked first. Both know topic "t", with two partitions. */
static void setup(void)
{
	kit = admin_kit_begin(2, 2, 2);
	for (int32_t id = 1; id <= 2; id++)
		*broker(id) = (struct says){.replicas = "12", .brokers = "12"};
	plan = (struct plan){0};
	*GROW(plan.topics, plan.n_topics) = (struct topic_plan){
		.name = xstrdup("t"), .partitions = 2, .replication = 2};
	why = (struct err){0};
	foreign = NULL;
}

static void teardown(void)
{
	plan_release(&plan);
	admin_kit_end(kit);
}

static int create(int64_t timeout_ns)
{
	return admin_create_topics(admin_kit_cluster(kit), &plan, timeout_ns, &foreign,
				   &why);
}

static void check_failure(enum code code, const char *text)
{
	ck_assert_int_eq(why.code, code);
	ck_assert_msg(strstr(why.msg, text) != NULL, "%s", why.msg);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60, .is_long = true);

TEST(a_topic_is_created_when_there_are_enough_brokers)
{
	broker(1)->error = broker(2)->error = KERR_INVALID_REPLICATION_FACTOR;
	broker(1)->error_times = broker(2)->error_times = 1;
	ck_assert_msg(create(PATIENCE) == 0, "%s", why.msg);
	ck_assert_ptr_null(foreign);
	ck_assert_uint_eq(admin_kit_asked(kit, 1, SIDE_BROKER, KAPI_CREATE_TOPICS), 2);
	ck_assert_uint_eq(admin_kit_asked(kit, 1, SIDE_BROKER, KAPI_METADATA), 1);
}

TEST(settings_are_sent_and_a_refusal_has_the_words_of_the_broker)
{
	params_set(&plan.topics[0].config, "a", "b", 0);
	broker(1)->uncreated = KERR_INVALID_CONFIG;
	broker(1)->message = "Unknown topic config name: a";
	ck_assert_int_eq(create(PATIENCE), -1);
	check_failure(CODE_TOPIC_NOT_MADE, "Unknown topic config name: a");
	/* "t", 2 partitions, 2 replicas, no assignments, one setting */
	ck_assert_ptr_nonnull(strstr(admin_kit_request(kit, 1, SIDE_BROKER),
				     "027400000002000201020261026200"));
}

TEST(a_topic_of_another_program_is_named)
{
	broker(1)->uncreated = KERR_TOPIC_ALREADY_EXISTS;
	ck_assert_int_eq(create(PATIENCE), -1);
	check_failure(CODE_TOPIC_DIFFERS, "another program has just created topic 't'");
	ck_assert_pstr_eq(foreign, "t");
}

TEST(a_request_that_timed_out_may_have_created_it)
{
	broker(1)->uncreated = KERR_REQUEST_TIMED_OUT;
	broker(2)->uncreated = KERR_TOPIC_ALREADY_EXISTS;
	ck_assert_msg(create(PATIENCE) == 0, "%s", why.msg);
	ck_assert_ptr_null(foreign);
}

TEST(another_number_of_partitions_is_an_error)
{
	plan.topics[0].partitions = 3;
	ck_assert_int_eq(create(PATIENCE), -1);
	check_failure(CODE_TOPIC_DIFFERS,
		      "exists with 2 partitions, the scenario says 3");
}

TEST(a_topic_without_leaders_is_an_error)
{
	broker(1)->replicas = broker(2)->replicas = NULL;
	ck_assert_int_eq(create(2 * SHORT), -1);
	check_failure(CODE_TOPIC_NOT_MADE, "topic 't' was created, but lacks leaders");
}

static const struct {
	int16_t error;
	bool exists;
} topic_errors[] = {{KERR_NONE, true},
		    {KERR_LEADER_NOT_AVAILABLE, true},
		    {KERR_UNKNOWN_TOPIC_OR_PARTITION, false}};

LOOP_TEST(a_topic_exists_also_without_a_leader, ARRAY_LEN(topic_errors))
{
	bool exists = !topic_errors[_i].exists;

	broker(1)->error = topic_errors[_i].error;
	ck_assert_int_eq(
		admin_has_topic(admin_kit_cluster(kit), "t", PATIENCE, &exists, &why), 0);
	ck_assert_int_eq(exists, topic_errors[_i].exists);
}

TEST(a_group_is_found_at_any_broker_once_it_has_loaded)
{
	bool exists = false;

	broker(2)->group = "g";
	broker(2)->error = KERR_COORDINATOR_LOAD_IN_PROGRESS;
	broker(2)->error_times = 2;
	ck_assert_int_eq(
		admin_has_group(admin_kit_cluster(kit), "g", PATIENCE, &exists, &why), 0);
	ck_assert(exists);
	ck_assert_int_eq(
		admin_has_group(admin_kit_cluster(kit), "h", PATIENCE, &exists, &why), 0);
	ck_assert(!exists);
}

/* One broker keeps failing; one is in the metadata and has no address here; there is none. */
LOOP_TEST(without_the_answer_of_every_broker_no_group_is_free, 3)
{
	static const char *const listed[] = {"12", "13", ""};
	bool exists = false;

	broker(1)->brokers = broker(2)->brokers = listed[_i];
	broker(2)->error = KERR_COORDINATOR_NOT_AVAILABLE;
	ck_assert_int_eq(
		admin_has_group(admin_kit_cluster(kit), "g", SHORT, &exists, &why), -1);
	check_failure(CODE_TOPIC_NOT_MADE, "cannot find out whether there is a 'g'");
}

TEST(a_broker_outside_the_topology_is_asked_at_its_advertised_address)
{
	const struct topology *t = cluster_topology(admin_kit_cluster(kit));
	bool exists = false;

	broker(1)->brokers = "13";
	broker(1)->advertised_port = t->nodes[1].broker.port;
	broker(2)->brokers = "";
	broker(2)->group = "g";
	ck_assert_msg(admin_has_group(admin_kit_cluster(kit), "g", PATIENCE, &exists,
				      &why) == 0,
		      "%s", why.msg);
	ck_assert(exists);
}

TEST(the_brokers_are_listed_again_when_one_does_not_answer)
{
	bool exists = true;

	broker(1)->brokers = "13";
	ck_assert_msg(admin_has_group(admin_kit_cluster(kit), "g", 3 * PATIENCE, &exists,
				      &why) == 0,
		      "%s", why.msg);
	ck_assert(!exists);
	ck_assert_uint_eq(admin_kit_asked(kit, 2, SIDE_BROKER, KAPI_METADATA), 1);
}

TEST(a_quota_of_the_controller_is_waited_for)
{
	broker(1)->error = broker(2)->error = KERR_THROTTLING_QUOTA_EXCEEDED;
	broker(1)->error_times = broker(2)->error_times = 1;
	ck_assert_msg(create(PATIENCE) == 0, "%s", why.msg);
}

TEST(a_refused_canary_asks_for_less)
{
	plan.topics->is_canary = true;
	params_set(&plan.topics->config, "min.insync.replicas", "2", 0);
	params_set(&plan.topics->config, "a", "b", 0);
	broker(1)->error = KERR_POLICY_VIOLATION;
	broker(1)->error_times = 2;
	ck_assert_msg(create(PATIENCE) == 0, "%s", why.msg);
	ck_assert_uint_eq(admin_kit_asked(kit, 1, SIDE_BROKER, KAPI_CREATE_TOPICS), 3);
	broker(1)->error_times = 0;
	plan.topics->placement = xcalloc(4, sizeof(int32_t));
	ck_assert_int_eq(create(PATIENCE), -1);
	check_failure(CODE_TOPIC_NOT_MADE, "--topic");
	ck_assert_uint_eq(admin_kit_asked(kit, 1, SIDE_BROKER, KAPI_CREATE_TOPICS),
			  3 + 4);
}

/* LeaderAndIsr and CreateTopics only. */
static void reply_as_with_zookeeper(struct strbuf *b)
{
	static const uint8_t versions[] = {0,  0, 3, 0, 4, 0, 0, 0, 5, 0, 0,
					   19, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0};

	strbuf_add(b, versions, sizeof(versions));
}

TEST(with_zookeeper_only_the_controller_may_have_created_it)
{
	broker(1)->own_versions = broker(2)->own_versions = reply_as_with_zookeeper;
	broker(1)->uncreated = KERR_NOT_CONTROLLER;
	broker(2)->uncreated = KERR_TOPIC_ALREADY_EXISTS;
	ck_assert_int_eq(create(PATIENCE), -1);
	ck_assert_pstr_eq(foreign, "t");
}

TEST(a_missing_request_is_not_waited_for)
{
	broker(1)->own_versions = broker(2)->own_versions = reply_as_with_zookeeper;
	ck_assert_int_eq(create(NS_PER_HOUR), -1);
	check_failure(CODE_TOPIC_NOT_MADE, "Kafka 2.8 or later");
}

TEST(a_broker_that_has_joined_is_asked)
{
	struct topology *t = &admin_kit_cluster(kit)->topology;
	char *servers;

	t->addresses = address_book_new();
	address_book_set(t->addresses, 9, "127.0.0.1", t->nodes[1].broker.port);
	t->nodes[1].broker.port = t->nodes[0].broker.port;
	broker(1)->uncreated = KERR_NOT_CONTROLLER;
	ck_assert_msg(create(PATIENCE) == 0, "%s", why.msg);
	servers = topology_advertised_bootstrap(
		t, &(struct ids){.id = (int32_t[]){9}, .len = 1});
	ck_assert_ptr_nonnull(strstr(servers, "127.0.0.1:"));
	free(servers);
}
