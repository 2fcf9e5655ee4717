#include "verdict_kit.h"

/* "123" */
static struct ids nodes_of(const char *digits)
{
	struct ids all = {0};

	for (; *digits; digits++)
		ids_add(&all, *digits - '0');
	return all;
}

static void report_replicas(int32_t broker, int64_t offset, const char *replicas,
			    const char *isr, int64_t at_ms)
{
	struct event ev = EVENT(PARTITION, MS(at_ms));

	fake_metadata(&judged_run, broker, offset, at_ms);
	ev.node = broker;
	ev.topic = xstrdup("other");
	ev.leader = 1;
	ev.replicas = nodes_of(replicas);
	ev.isr = nodes_of(isr);
	fake_event(&judged_run, ev);
}

static void report_topic(int32_t broker, const char *id, int32_t partitions,
			 int64_t at_ms)
{
	struct event ev = EVENT(TOPIC, MS(at_ms));

	ev.node = broker;
	ev.topic = xstrdup("t");
	ev.name = xstrdup(id);
	ev.partition = partitions;
	fake_event(&judged_run, ev);
}

/* The voters are the nodes from 1 to `n`. */
static void report_voters(size_t n, const char *lost, int64_t log_end, int64_t at_ms)
{
	struct event ev = EVENT(CLAIM, MS(at_ms));

	ev.node = 1;
	ev.up = true;
	ev.epoch = 9;
	ev.text = xstrdup("1:a,2:b,3:c");
	ev.ids = nodes_of(lost);
	for (size_t i = 0; i < n; i++)
		*GROW(ev.voters, ev.n_voters) = (struct voter_lag){(int32_t)i + 1,
								   log_end};
	fake_event(&judged_run, ev);
}

SUITE(VERDICT_FIXTURE);

TEST(a_broker_that_is_behind_repeats_no_change)
{
	report_replicas(1, 100, "123", "123", 1000);
	report_replicas(1, 110, "123", "12", 2000);
	report_replicas(1, 120, "123", "123", 3000);
	report_replicas(3, 110, "123", "12", 3100);
	report_replicas(3, 120, "123", "123", 3200);
	verdict_number(fake_expect(&judged_run, "isr_changes", RUN), "at_most", 1);
	verdict_expect(VERDICT_FAIL);
	ck_assert_str_eq(said.expect_result[0].observed.en, "2 changes of the ISR");
}

static const struct {
	const char *replicas, *isr;
	int64_t end_ns;
	enum change_cause cause;
} reassignments[] = {
	{"13", "13", MS(9000), CHANGE_BY_NONE},
	{"123", "123", MS(9000), CHANGE_BY_NONE},
	{"12", "12", MS(9000), CHANGE_BY_CANCELLED},
	{"123", "1", NEVER, CHANGE_BY_NONE},
};

LOOP_TEST(a_reassignment_lasts_until_its_new_replicas_are_in_sync,
	  ARRAY_LEN(reassignments))
{
	const struct cluster_change *c;

	report_replicas(1, 100, "12", "12", 1000);
	report_replicas(1, 110, "123", "12", 2000);
	report_replicas(2, 120, reassignments[_i].replicas, reassignments[_i].isr, 9000);
	c = changes_find(&fake_analyse(&judged_run)->changes, CHANGE_REASSIGNMENT,
			 "other", 0);
	ck_assert(c && c->at_ns == MS(2000) && c->end_ns == reassignments[_i].end_ns &&
		  c->cause == reassignments[_i].cause);
}

TEST(a_topic_is_known_by_its_id)
{
	const struct cluster_changes *all;

	for (int32_t broker = 1; broker <= 2; broker++) {
		report_topic(broker, "a", 2, -1000);
		report_topic(broker, "a", 4, 1000 + broker);
		report_topic(broker, "a", 0, 2000 + broker);
		report_topic(broker, "b", 2, 2000 + broker);
	}
	all = &fake_analyse(&judged_run)->changes;
	ck_assert_uint_eq(all->len, 3);
	ck_assert_int_eq(all->at[0].after, 4);
	ck_assert_int_eq(all->at[1].kind, CHANGE_TOPIC_DELETED);
	ck_assert_int_eq(all->at[2].kind, CHANGE_TOPIC_CREATED);
}

LOOP_TEST(a_topic_that_is_missing_in_older_metadata_was_not_deleted, 2)
{
	fake_metadata(&judged_run, 1, 30, -1000);
	report_topic(1, "a", 2, -1000);
	fake_metadata(&judged_run, 1, _i ? 13 : 31, 2000);
	report_topic(1, "a", 0, 2000);
	ck_assert_int_eq(changes_topic_went_with_metadata(
				 &fake_analyse(&judged_run)->changes, "t"),
			 _i);
}

LOOP_TEST(an_added_partition_must_be_read_back, 2)
{
	fake_partition(&judged_run, 1, "t", 2, 1, "123", 5000);
	for (int p = 0; p < 2 + _i; p++)
		fake_settled(&judged_run, "t", p, true);
	ck_assert_int_eq(fake_analyse(&judged_run)->settled, _i);
}

TEST(a_voter_stays_lost_until_it_is_replaced)
{
	const struct cluster_changes *all;

	report_voters(3, "3", 50, 1000);
	report_voters(3, "", -1, 2000);
	report_voters(2, "", 60, 3000);
	report_voters(3, "", 70, 4000);
	all = &fake_analyse(&judged_run)->changes;
	ck_assert_uint_eq(all->len, 3);
	ck_assert(!voters_step_can_vote(changes_voters_at(all, MS(2500)), 3));
	ck_assert_uint_eq(changes_voters_at(all, MS(3500))->voters.len, 2);
	ck_assert(voters_step_can_vote(changes_voters_at(all, MS(4500)), 3));
}
