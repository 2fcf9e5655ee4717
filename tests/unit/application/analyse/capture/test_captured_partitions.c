/* What is said of a topic that was created again, a partition that a writer has left, and a client that came late. */
#include "base/mem.h"
#include "capture_kit.h"
#include "runner/analyse/subjects/application.h"

static void broker_reports_topic(const char *id, int32_t partitions, int64_t at_ms)
{
	struct event ev = EVENT(TOPIC, MS(at_ms));

	ev.node = 1;
	ev.topic = xstrdup("t");
	ev.name = xstrdup(id);
	ev.partition = partitions;
	fake_event(&captured.run, ev);
}

static const struct {
	const char *new_id, *log, *counts;
} recreations[] = {
	{"new", "c@3", "3 0 0 inconclusive pass"},
	{"new", "x@9", "3 1 0 fail pass"},
	{"old", "c@3", "3 2 0 fail pass"},
};

SUITE(CAPTURE_FIXTURE);

LOOP_TEST(records_of_an_earlier_topic_of_that_name_are_not_verified,
	  ARRAY_LEN(recreations))
{
	struct kit_connection *c = kit_connect("p", 0);

	broker_reports_topic("old", 1, 0);
	kit_write(c, "a@1 b@2", 0, 1000);
	broker_reports_topic("old", 0, 5000);
	broker_reports_topic(recreations[_i].new_id, 1, 6000);
	kit_write(c, "c@3", 0, 7000);
	kit_log(0, recreations[_i].log);
	kit_expect(recreations[_i].counts);
	ck_assert_int_eq(strstr(kit_story(), "t was deleted and created again") != NULL,
			 _i < 2);
}

static bool run_has_not_seen(const char *words)
{
	const struct application *a;

	(void)kit_analyse();
	a = captured.run.findings.application;
	for (size_t i = 0; i < a->n_unseen; i++)
		if (strstr(a->unseen[i].en, words))
			return true;
	return false;
}

/* It goes to the other partition after `stay_ms`, until `until_ms`; from then on it writes to partition 0. */
static const struct {
	int64_t stay_ms, until_ms;
	bool has_left;
} writers[] = {{500, 20000, true}, {500, 60000, false}, {10000, 20000, false}};

LOOP_TEST(a_partition_that_gets_nothing_after_a_fault_is_named, ARRAY_LEN(writers))
{
	struct kit_connection *c = kit_connect("p", 0);

	for (int64_t at = 0; at < 60000; at += 500) {
		c->partition = at < writers[_i].until_ms && at / writers[_i].stay_ms % 2;
		kit_write(c, "a", at, at + 1);
	}
	ck_assert_int_eq(run_has_not_seen("whether app can still write to t/1"),
			 writers[_i].has_left);
}

static void client_writes_from(const char *id, int64_t from_ms)
{
	struct kit_connection *c = kit_connect(id, from_ms);

	for (int64_t at = from_ms; at < from_ms + 10000; at += 1000)
		kit_write(c, "a", at, at + 1);
}

/* In time; late; late, but in the place of another client. */
LOOP_TEST(a_client_that_has_missed_a_fault_is_named, 3)
{
	if (_i != 1)
		client_writes_from("early", 15000);
	if (_i != 0)
		client_writes_from("late", 40000);
	ck_assert_int_eq(run_has_not_seen("the faults before +40.01 s do to"), _i == 1);
}
