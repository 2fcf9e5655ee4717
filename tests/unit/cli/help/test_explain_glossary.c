/* Concepts, settings and the clients' names of errors in `kchaos explain`. */
#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/help/explain.h"
#include "model/cluster/kafka_setting.h"
#include "unit.h"

#include <librdkafka/rdkafka.h>

enum { WIDTH = 1000 /* nothing is wrapped */, FILE_MOST = 64 * 1024 };

static struct terms all;
static struct strbuf out;

static void set_up(void)
{
	terms_all(&all);
}

static void tear_down(void)
{
	strbuf_release(&out);
	terms_release(&all);
}

static const char *explained(const char *name)
{
	strbuf_clear(&out);
	ck_assert_msg(explain_name(&all, name, WIDTH, &out), "'%s' is unknown", name);
	return strbuf_text(&out);
}

static const struct {
	const char *name, *beginning;
} beginnings[] = {
	{"ISR", "ISR (term): in-sync replicas: the leader"},
	{"isr", "ISR (term): "},
	{"quorum", "quorum (term): the controllers"},
	{"acks", "acks (term): what a producer waits for"},
	{"acks=all", "acks=all (term): "},
	{"acks=1", "acks=1 (term): "},
	{"acks=-1", "acks=all (term): "},
	{"partition", "partition (term): a part of a topic"},
	{"read_committed", "read_committed (term): "},
	{"epoch", "epoch (term): "},
	{"LeaderEpoch:", "epoch (term): "},
	{"fenced", "fenced (term): "},
	{"_FENCED", "_FENCED (error): "},
	{"idle", "idle (term): "},
	{"window", "outage (term): "},
	{"windows", "outage (term): "},
	{"settlement", "verification (term): "},
	{"high watermark", "high watermark (term): "},
	{"HighWatermark", "high watermark (term): "},
	{"predicted", "predicted (term): "},
	{"linger.ms=50", "linger.ms (setting): "},
	{"NotEnoughReplicasException",
	 "NotEnoughReplicasException is a client's name for\nNOT_ENOUGH_REPLICAS (error)"},
	{"org.apache.kafka.common.errors.TimeoutException:",
	 "TimeoutException (exception): "},
	{"KafkaTimeoutError", "KafkaTimeoutError (exception): "},
	{"kafka.errors.NoBrokersAvailable", "NoBrokersAvailable (exception): "},
	{"KafkaError._MSG_TIMED_OUT", "_MSG_TIMED_OUT (error): "},
	{"RD_KAFKA_RESP_ERR__TRANSPORT", "_TRANSPORT (error): "},
};

SUITE(.setup = set_up, .teardown = tear_down);

LOOP_TEST(the_concept_is_explained_first, ARRAY_LEN(beginnings))
{
	const char *text = explained(beginnings[_i].name);

	ck_assert_msg(str_starts(text, beginnings[_i].beginning), "%s", text);
}

TEST(keys_follow_the_concept_with_their_choices)
{
	ck_assert_ptr_nonnull(strstr(explained("ISR"), "\n\nisr (expectation)"));
	ck_assert_ptr_nonnull(strstr(explained("acks"), "\n\nacks (key):"));
	ck_assert_ptr_nonnull(strstr(explained("acks"), "all|"));
	ck_assert_ptr_null(strstr(explained("acks"), "known words"));
}

TEST(an_unknown_name_is_not_explained)
{
	static const char *const names[] = {
		"",      "s",         "=",  "|",       "-",
		"Error", "Exception", "a.", "epochal", "NoSuchException",
		"_"};

	for (size_t i = 0; i < ARRAY_LEN(names); i++)
		ck_assert_msg(!explain_name(&all, names[i], WIDTH, &out), "'%s': %s",
			      names[i], strbuf_text(&out));
}

TEST(each_setting_of_the_rules_is_explained_with_its_default)
{
	for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++)
		ck_assert_msg(strstr(explained(kafka_setting_rows[id].key),
				     "Kafka's default: ") != NULL,
			      "%s", kafka_setting_rows[id].key);
	ck_assert_ptr_nonnull(
		strstr(explained("broker.session.timeout.ms"), "default: 9000"));
	ck_assert_ptr_nonnull(
		strstr(explained("auto.leader.rebalance.enable"), "default: true"));
}

/* `code` "-": the error arises in the client. */
static void check_error(const char *name, const char *code)
{
	char *expected = strcmp(code, "-") == 0 ? xstrdup(" (exception): ")
						: xasprintf("  Code: %s (", code);

	ck_assert_msg(strstr(explained(name), expected) != NULL, "%s is not %s: %s", name,
		      code, strbuf_text(&out));
	free(expected);
}

TEST(each_error_class_of_java_and_kafka_python_is_explained)
{
	struct strbuf list = STRBUF_INIT;
	struct err e = {0};
	size_t n = 0;

	ck_assert_int_eq(
		file_read("tests/unit/cli/help/client_errors.txt", FILE_MOST, &list, &e),
		0);
	for (const char *p = strchr(strbuf_text(&list), '\n'); p && p[1];
	     p = strchr(p + 1, '\n'), n++) {
		char name[80], code[8];

		ck_assert_int_eq(sscanf(p, "%79s %7s", name, code), 2);
		check_error(name, code);
	}
	ck_assert_uint_gt(n, 250);
	strbuf_release(&list);
}

/* confluent-kafka has the names of librdkafka. */
TEST(each_error_of_confluent_kafka_is_explained)
{
	enum { FIRST = -199, LAST = 133 };
	const struct rd_kafka_err_desc *rows;
	size_t n, checked = 0;

	rd_kafka_get_err_descs(&rows, &n);
	for (size_t i = 0; i < n; i++) {
		char name[100], code[16];

		if (!rows[i].name || !rows[i].desc || (int)rows[i].code < FIRST ||
		    (int)rows[i].code > LAST)
			continue;
		(void)snprintf(name, sizeof(name), "KafkaError.%s", rows[i].name);
		(void)snprintf(code, sizeof(code), "%d", (int)rows[i].code);
		check_error(name, code);
		checked++;
	}
	ck_assert_uint_gt(checked, 150);
}
