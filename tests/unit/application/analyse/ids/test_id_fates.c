/* Ids that a topic lacks, and that may not be lost: it was compacted or created again, or its writer was still busy. */
#include "runner/analyse/subjects/arrivals.h"
#include "verdict_kit.h"

static const struct lacking_topic {
	/* of three ids, sent at 11, 12 and 13 s */
	uint32_t missing;
	const char *policy;
	int64_t offsets, grown, recreated_ms, response_ms;
	/* NULL: the id is lost */
	const char *doubt;
} topics[] = {
	{1, "compact", 3, 0, 0, 5, "compaction has removed"},
	{1, "compact", 2, 0, 0, 5, NULL},
	{1, "delete", 3, 0, 0, 5, NULL},
	{0, "delete", 2, 0, 11500, 5, "created again"},
	{1, "delete", 2, 0, 11500, 5, NULL},
	{2, "delete", 2, 5, 0, 5, "raise `drain_quiet`"},
	{1, "delete", 2, 5, 0, 900, NULL},
	{1, "delete", 2, 5, 0, 1100, "raise `drain_quiet`"},
	{2, "delete", 2, 0, 0, 5, "may still wait in the application"},
};

static void topic_gets_id(const char *id, int64_t at_ms)
{
	struct event ev = EVENT(TOPIC, MS(at_ms));

	ev.node = 1;
	ev.topic = xstrdup("t");
	ev.name = xstrdup(id);
	ev.partition = 2;
	fake_event(&judged_run, ev);
}

static size_t users_send_ids(const struct lacking_topic *t)
{
	size_t users = fake_asker(&judged_run, "users", OPERATION_HTTP, "");
	struct workload_plan *w = &judged_run.run.header.plan.workloads[users];
	struct event read = EVENT(ARRIVAL, MS(40000));
	uint8_t row[ARRIVED_BYTES];

	w->id_form = ID_TEXT;
	*GROW(w->arrives, w->n_arrives) = (struct stage_plan){
		.kind = STAGE_TOPIC, .target = xstrdup("t"), .times = 1};
	for (uint32_t seq = 0; seq < 3; seq++) {
		int64_t at_ms = 11000 + 1000 * (int64_t)seq;

		(void)fake_acked(&judged_run, users, 0, at_ms, at_ms + t->response_ms);
		arrived_pack(row, &(struct arrived){.seq = seq,
						    .count = seq != t->missing,
						    .workload = (uint16_t)users});
		fake_packed(&judged_run, LEDGER_ARRIVED, 0, row, sizeof(row));
	}
	read.name = xstrdup("users");
	read.read = 2;
	read.end_offset = t->offsets;
	read.foreign = t->grown;
	read.complete = read.up = true;
	fake_event(&judged_run, read);
	return users;
}

SUITE(VERDICT_FIXTURE);

LOOP_TEST(an_id_is_lost_only_if_nothing_else_explains_that_it_is_missing,
	  ARRAY_LEN(topics))
{
	const struct lacking_topic *t = &topics[_i];
	size_t users = users_send_ids(t);
	struct params *lost = fake_expect(&judged_run, "lost", RUN);

	params_set(lost, "workload", "users", 0);
	verdict_number(lost, "at_most", 0);
	params_set(&judged_run.run.header.plan.topics[0].config, "cleanup.policy",
		   t->policy, 0);
	topic_gets_id("old", 0);
	if (t->recreated_ms)
		topic_gets_id("new", t->recreated_ms);
	verdict_expect(t->doubt ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
	ck_assert_uint_eq(findings_arrivals(&judged_run.findings, users)->tally.lost,
			  !t->doubt);
	ck_assert(!t->doubt || strstr(said.expect_result[0].why.en, t->doubt));
}
