/* kafka/client/: properties before a run; producer and consumer against the mock cluster. */
#include "base/mem.h"
#include "kafka/client/consumer.h"
#include "kafka/client/producer.h"
#include "mock_cluster.h"
#include "model/messages/message.h"
#include "unit.h"

/* Properties. */

static struct params config;

static void teardown_config(void)
{
	params_release(&config);
}

/* Makes a producer that contacts nobody. */
static int try_producer(bool idempotent, struct err *e)
{
	struct kproducer_params p = {.topic = "t",
				     .acks = ACKS_ALL,
				     .idempotent = idempotent,
				     .config = &config};
	struct kproducer *made = kproducer_new(&p, e);

	kproducer_free(made);
	return made ? 0 : -1;
}

static const struct {
	const char *name, *value, *want;
} bad_properties[] = {
	{"linger.mss", "5", "did you mean 'linger.ms'?"},
	{"partitionner", "random",
	 "did you mean 'partitioner'?"}, /* of the topic's properties */
	{"weather.in.oslo", "rain", "has no property 'weather.in.oslo'"},
	{"linger.ms", "soon", "linger.ms"},
	{"message.timeout.ms", "30s",
	 "'message.timeout.ms' must be a plain number, not '30s', of which the client "
	 "would take 30"},
	{"retries", "1e1", "would take 1"},
	{"retries", "010", "would take 8"},
	{"batch.size", "16_384", "would take 16"},
	{"acks", "1", "the workload's own key 'acks'"},
	{"bootstrap.servers", "localhost:1", "own key 'bootstrap'"},
	{"delivery.report.only.error", "true", "every record's outcome"},
};

SUITE(.teardown = teardown_config);

LOOP_TEST(a_bad_property_is_refused_and_explained, ARRAY_LEN(bad_properties))
{
	struct err e = {0};

	params_set(&config, bad_properties[_i].name, bad_properties[_i].value, 0);
	ck_assert_int_eq(try_producer(false, &e), -1);
	ck_assert_int_eq(e.kind, ERR_USAGE);
	ck_assert_msg(strstr(e.msg, bad_properties[_i].want) != NULL, "%s", e.msg);
}

TEST(properties_that_contradict_each_other_are_refused)
{
	struct err e = {0};

	params_set(&config, "max.in.flight", "50", 0);
	ck_assert_int_eq(try_producer(true, &e), -1);
	ck_assert_msg(strstr(e.msg, "max.in.flight") != NULL, "%s", e.msg);
}

TEST(a_good_property_is_accepted)
{
	struct err e = {0};

	params_set(&config, "linger.ms", "0.50", 0);
	params_set(&config, "socket.keepalive.enable", "1", 0);
	params_set(&config, "client.rack", "1e4", 0);
	params_set(&config, "queue.buffering.max.messages", "7",
		   0); /* over our default */
	ck_assert_msg(try_producer(true, &e) == 0, "%s", e.msg);
}

TEST(a_consumer_can_be_checked_without_a_cluster)
{
	struct kconsumer_params p = {.topic = "t", .config = &config};
	struct err e = {0};

	params_set(&config, "fetch.wait.max.mss", "50", 0);
	ck_assert_ptr_null(kconsumer_new(&p, &e));
	ck_assert_msg(strstr(e.msg, "'fetch.wait.max.ms'") != NULL, "%s", e.msg);
}

TEST(every_default_has_a_reason_and_someone_it_is_for)
{
	size_t n;
	const struct client_default *rows = client_defaults(&n);
	rd_kafka_conf_t *conf = rd_kafka_conf_new();

	for (size_t i = 0; i < n; i++) {
		ck_assert_uint_gt(strlen(rows[i].why), 10);
		ck_assert_uint_ne(rows[i].kinds, 0);
		if (rd_kafka_version() >= 0x02020000) /* older ones do not know all */
			ck_assert_int_eq(rd_kafka_conf_set(conf, rows[i].property,
							   rows[i].value, NULL, 0),
					 RD_KAFKA_CONF_OK);
	}
	rd_kafka_conf_destroy(conf);
	ck_assert_uint_gt(n, 0);
}

#define CLIENTS (CLIENT_PRODUCER | CLIENT_CONSUMER | CLIENT_GROUP)

/* A word of each defect, in the table's order. */
static const struct {
	const char *version;
	unsigned kinds;
	const char *want[9];
} versions[] = {
	{"2.0.2", CLIENTS, {"leader moved", "coordinator", "0.5 s", "forget", "planned"}},
	{"2.0.2", CLIENT_PRODUCER, {"leader moved", "forget", "planned"}},
	{"2.0.2", CLIENT_CONSUMER, {"leader moved", "0.5 s", "forget", "planned"}},
	{"2.0.2", CLIENT_IDEMPOTENT, {"for good", "time out", "CPU"}},
	{"2.1.0", CLIENT_CONSUMER, {"leader moved", "0.5 s", "1 s", "forget", "planned"}},
	{"2.2.0", CLIENT_IDEMPOTENT, {"for good", "large batch", "time out", "CPU"}},
	{"2.3.0-RC1", CLIENT_IDEMPOTENT, {"large batch", "time out", "CPU"}},
	{"2.8.0", CLIENT_PRODUCER, {"forget", "planned"}},
	{"2.10.0", CLIENTS, {"bootstrap", "planned"}},
	{"2.10.1", CLIENTS, {"planned"}},
	{"2.14.2", CLIENTS, {"outdated"}},
	{"2.16.0", CLIENTS, {NULL}},
	{"2.16.0", CLIENT_IDEMPOTENT, {"time out", "CPU"}},
	{"3.0.0", CLIENTS, {NULL}},
	{"", CLIENT_PRODUCER, {"leader moved", "forget", "planned"}},
};

LOOP_TEST(a_version_has_the_defects_from_their_first_release_to_their_fix,
	  ARRAY_LEN(versions))
{
	const struct client_artefact *rows[ARRAY_LEN(versions[0].want)];
	size_t n = client_artefacts(versions[_i].version, versions[_i].kinds, rows,
				    ARRAY_LEN(rows));

	ck_assert_uint_lt(n, ARRAY_LEN(rows));
	for (size_t i = 0; i < n; i++) {
		ck_assert_msg(versions[_i].want[i] != NULL, "also: %s", rows[i]->what);
		ck_assert_msg(strstr(rows[i]->what, versions[_i].want[i]) != NULL,
			      "'%s' is not in: %s", versions[_i].want[i], rows[i]->what);
	}
	ck_assert_ptr_null(versions[_i].want[n]);
}

TEST(defects_that_do_not_fit_are_counted)
{
	const struct client_artefact *rows[2];

	ck_assert_uint_eq(client_artefacts("2.0.2", CLIENTS, rows, ARRAY_LEN(rows)), 5);
}

TEST(error_codes_have_the_names_of_the_documentation)
{
	ck_assert_str_eq(client_error_name(-192), "_MSG_TIMED_OUT");
	ck_assert_str_eq(client_error_name(19), "NOT_ENOUGH_REPLICAS");
}

/* A producer and its deliveries. */

enum { MAX_TOLD = 64 };

static struct mock mock;
static struct topology brokers;
static struct kproducer *producer;
static struct delivery told[MAX_TOLD];
static int n_told;

static void on_delivery(UNUSED void *arg, const struct delivery *d)
{
	ck_assert_int_lt(n_told, MAX_TOLD);
	told[n_told++] = *d;
}

static void setup_mock(void)
{
	mock_start(&mock, 1);
	mock_topic(&mock, "t", 2);
	mock_add_brokers(&mock, &brokers);
	n_told = 0;
}

static void teardown_mock(void)
{
	kproducer_free(producer);
	mock_stop(&mock);
	topology_release(&brokers);
	params_release(&config);
}

static void open_producer(bool idempotent)
{
	struct kproducer_params p = {.cluster = &brokers,
				     .topic = "t",
				     .acks = ACKS_ALL,
				     .idempotent = idempotent,
				     .config = &config,
				     .on_delivery = on_delivery};
	struct err e = {0};

	producer = kproducer_new(&p, &e);
	ck_assert_msg(producer != NULL, "%s", e.msg);
}

static enum send_result send_to(int32_t partition, uintptr_t tag)
{
	struct krecord r = {
		.partition = partition, .value = "v", .value_len = 1, .tag = tag};
	int error;

	return kproducer_send(producer, &r, &error);
}

static void wait_told(int n)
{
	for (int i = 0; i < 100 && n_told < n; i++)
		(void)kproducer_poll(producer, 100);
	ck_assert_int_eq(n_told, n);
}

SUITE(.setup = setup_mock, .teardown = teardown_mock, .timeout = 20);

TEST(an_acknowledged_record_tells_where_it_is)
{
	open_producer(false);
	ck_assert_int_eq(send_to(1, 77), SEND_OK);
	wait_told(1);
	ck_assert_uint_eq(told[0].tag, 77);
	ck_assert_int_eq(told[0].error, 0);
	ck_assert_int_eq(told[0].status, DELIVERY_WRITTEN);
	ck_assert_int_eq(told[0].partition, 1);
	ck_assert_int_eq(told[0].offset, 0);
}

TEST(a_record_refused_until_its_time_is_over_was_not_written)
{
	params_set(&config, "message.timeout.ms", "1500", 0);
	mock_errors(&mock, MOCK_PRODUCE, 100, RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS);
	open_producer(false);
	ck_assert_int_eq(send_to(0, 1), SEND_OK);
	wait_told(1);
	ck_assert_str_eq(client_error_name(told[0].error), "_MSG_TIMED_OUT");
	ck_assert_int_eq(told[0].status, DELIVERY_NOT_WRITTEN);
}

TEST(a_record_once_timed_out_at_the_broker_may_be_written_whatever_came_later)
{
	params_set(&config, "message.timeout.ms", "1500", 0);
	mock_errors(&mock, MOCK_PRODUCE, 1, RD_KAFKA_RESP_ERR_REQUEST_TIMED_OUT);
	mock_errors(&mock, MOCK_PRODUCE, 100, RD_KAFKA_RESP_ERR_NOT_ENOUGH_REPLICAS);
	open_producer(false);
	ck_assert_int_eq(send_to(0, 1), SEND_OK);
	wait_told(1);
	ck_assert_int_eq(told[0].status, DELIVERY_POSSIBLY_WRITTEN);
}

TEST(a_full_queue_is_told_from_an_error)
{
	params_set(&config, "queue.buffering.max.messages", "2", 0);
	params_set(&config, "linger.ms", "1000", 0);
	open_producer(false);
	ck_assert_int_eq(send_to(0, 1), SEND_OK);
	ck_assert_int_eq(send_to(0, 2), SEND_OK);
	ck_assert_int_eq(send_to(0, 3), SEND_FULL);
}

TEST(a_purge_tells_of_every_record_sent)
{
	rd_kafka_mock_broker_set_down(mock.cluster, 1);
	open_producer(false);
	for (uintptr_t i = 0; i < 20; i++)
		ck_assert_int_eq(send_to((int32_t)(i % 2), i), SEND_OK);
	ck_assert_int_eq(kproducer_purge(producer, 2000), 0);
	ck_assert_int_eq(n_told, 20);
}

TEST(a_fatal_idempotent_producer_says_so)
{
	char text[256];

	open_producer(true);
	ck_assert_int_eq(send_to(0, 1), SEND_OK);
	wait_told(1);
	ck_assert_int_eq(kproducer_fatal(producer, text, sizeof(text)), 0);
	mock_errors(&mock, MOCK_PRODUCE, 1,
		    RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER);
	ck_assert_int_eq(send_to(0, 2), SEND_OK);
	wait_told(2);
	ck_assert_int_ne(kproducer_fatal(producer, text, sizeof(text)), 0);
	ck_assert_int_eq(send_to(0, 3), SEND_ERROR);
}

/* A reader. */

static struct kconsumer *reader;

static void teardown_reader(void)
{
	kconsumer_free(reader);
	teardown_mock();
}

static void produce(int n)
{
	open_producer(false);
	for (int i = 0; i < n; i++)
		ck_assert_int_eq(send_to(0, (uintptr_t)i), SEND_OK);
	wait_told(n);
}

static void read_from(int64_t offset)
{
	struct kconsumer_params p = {
		.cluster = &brokers, .topic = "t", .is_reader = true};
	struct err e = {0};

	reader = kconsumer_new(&p, &e);
	ck_assert_msg(reader != NULL, "%s", e.msg);
	ck_assert_msg(kconsumer_assign(reader, 0, offset, &e) == 0, "%s", e.msg);
}

static enum kpoll next(struct kmessage *m, int *error)
{
	enum kpoll got = KPOLL_NOTHING;

	for (int i = 0; i < 100 && got == KPOLL_NOTHING; i++)
		got = kconsumer_poll(reader, 100, m, error);
	return got;
}

SUITE(.setup = setup_mock, .teardown = teardown_reader, .timeout = 20);

TEST(a_reader_gets_every_record_and_then_the_end)
{
	struct kmessage m;
	int error = 0;

	produce(5);
	read_from(0);
	for (int i = 0; i < 5; i++) {
		ck_assert_int_eq(next(&m, &error), KPOLL_MESSAGE);
		ck_assert_int_eq(m.offset, i);
		ck_assert_uint_eq(m.value_len, 1);
	}
	ck_assert_int_eq(next(&m, &error), KPOLL_END);
	ck_assert_int_eq(m.partition, 0);
	ck_assert_int_eq(m.offset, 5);
	ck_assert_int_eq(kconsumer_high_watermark(reader, 0), 5);
}

TEST(a_reader_told_to_start_beyond_the_log_says_so)
{
	struct kmessage m;
	int error = 0;

	produce(2);
	read_from(100);
	ck_assert_int_eq(next(&m, &error), KPOLL_ERROR);
	ck_assert_int_eq(error, CLIENT_ERR_NO_START);
	ck_assert_int_eq(m.partition, 0);
}

TEST(a_partition_can_be_started_over)
{
	struct err e = {0};
	struct kmessage m;
	int error = 0;

	produce(2);
	read_from(1);
	ck_assert_int_eq(next(&m, &error), KPOLL_MESSAGE);
	ck_assert_int_eq(kconsumer_assign(reader, 0, KOFFSET_BEGIN, &e), 0);
	ck_assert_int_eq(next(&m, &error), KPOLL_MESSAGE);
	ck_assert_int_eq(m.offset, 0);
}

SUITE(.teardown = teardown_config);

TEST(each_artefact_has_its_russian)
{
	static const char *const releases[] = {"2.0.2", "2.2.0", "2.10.0", "2.11.0"};
	const struct client_artefact *rows[32];

	for (size_t v = 0; v < ARRAY_LEN(releases); v++) {
		size_t n = client_artefacts(releases[v], ~0U, rows, ARRAY_LEN(rows));

		ck_assert(n > 0 && n <= ARRAY_LEN(rows));
		for (size_t i = 0; i < n; i++) {
			char *list = xasprintf("librdkafka 2: %s (fixed in 3); %s",
					       rows[i]->what, rows[i]->what);
			struct message m = message_recorded(list);

			ck_assert_msg(!strstr(m.ru, " a ") && !strstr(m.ru, "fixed") &&
					      !strstr(m.ru, "an ") &&
					      !strstr(m.ru, "can"),
				      "%s", m.ru);
			ck_assert_ptr_nonnull(strstr(m.ru, " (исправлено в 3); "));
			free(list);
		}
	}
}
