/* refuse-writes: which topics it takes, and that they are restored. */
#include "base/mem.h"
#include "fake_admin.h"
#include "fault_world.h"
#include "unit.h"

static const struct {
	const char *client_id, *topic;
} writers[] = {
	{"transactional", "booked"},
	{"count-1-StreamThread-1-producer", "counts"},
	{"app", "booked"},
	{"registry", "_schemas"},
	{"producer-1", "docker-connect-offsets"},
	{"1-statuses", "states"},
	{"connector-producer-outbox-0", "outbox"},
	{"app", "payments"},
	{"other", "payments"},
	{"app", "connection-status"},
};
static size_t n_writers;
static struct plan plan;

static struct live_traffic copy_writers(UNUSED void *arg)
{
	struct live_traffic t = {0};

	for (size_t i = 0; i < n_writers; i++) {
		struct live_client c = {.client_id = xstrdup(writers[i].client_id),
					.is_transactional = i == 0};

		text_list_add(&c.topics_written, writers[i].topic);
		*GROW(t.clients, t.n_clients) = c;
	}
	return t;
}

static void set_up(void)
{
	topic_set_up();
	plan = (struct plan){.capture = true, .watch.all_topics = true};
	n_writers = ARRAY_LEN(writers);
	ctx.plan = &plan;
	ctx.copy_traffic = copy_writers;
}

SUITE(.setup = set_up, .teardown = topic_tear_down);

LOOP_TEST(only_plain_topics_are_changed_and_restored, 8)
{
	fake_admin_set(&kafka, "payments/max.message.bytes", "500");
	ck_assert_int_eq(run("refuse-writes", NULL), 0);
	ck_assert_str_eq(result.text,
			 "max.message.bytes=1 for connection-status, payments");
	ck_assert_str_eq(setting("max.message.bytes"), "1");
	kafka.fail_at = kafka.calls + _i;
	if (heal_all(NULL) < 0)
		ck_assert_int_eq(heal_all(NULL), 0);
	ck_assert_str_eq(setting("max.message.bytes"), "500");
	ck_assert_ptr_null(fake_admin_get(&kafka, "connection-status/max.message.bytes"));
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(transactions_and_streams_leave_no_subject)
{
	struct action_plan a = {.kind = (char[]){"refuse-writes"}};

	n_writers = 4;
	ck_assert_int_eq(action_find(a.kind)->has_subject(&ctx, &a, &why), -1);
	ck_assert_str_eq(
		why.msg,
		"the application writes only in transactions or with Kafka Streams");
}

TEST(a_named_topic_with_transactions_is_refused)
{
	ck_assert_int_eq(run_with("refuse-writes", NULL, "topic", "booked", 0), -1);
	ck_assert_ptr_nonnull(strstr(why.msg, "is written in transactions"));
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(a_topic_of_the_application_can_be_configured_if_watched)
{
	ck_assert_int_eq(configure("k", "1"), 0);
	plan.watch.all_topics = false;
	ck_assert_int_eq(configure("k", "2"), -1);
}
