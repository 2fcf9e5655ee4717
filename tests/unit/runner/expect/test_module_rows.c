#include "verdict_kit.h"

#include "model/plan/expectation.h"

/* With the limits that are easiest to keep. */
static void expect_leniently(const struct expect_row *row, bool of_group)
{
	struct params *p = fake_expect(&judged_run, row->name,
				       row->scope & EXPECT_IN_RUN ? RUN : FAULT);

	for (const struct field *f = row->fields; f->name; f++) {
		if (strstr("at_most max records offline", f->name) &&
		    f->type != FIELD_CHOICE)
			verdict_number(p, f->name, NS_PER_S);
		else if (strcmp(f->name, "topic") == 0)
			params_set(p, f->name, "t", 0);
		else if (strcmp(f->name, "group") == 0 && of_group)
			params_set(p, f->name, "all", 0);
		else if (strcmp(f->name, "workload") == 0 && of_group)
			params_set(p, f->name, "ledger", 0);
	}
}

SUITE(VERDICT_FIXTURE);

/* The phases were completed and the topic was read back, but no node, client or record was seen. */
LOOP_TEST(no_expectation_passes_without_its_subject, 2 * expect_row_count())
{
	(void)fake_consumer(&judged_run, "ledger", "t");
	fake_settled(&judged_run, "t", 0, true);
	fake_settled(&judged_run, "t", 1, true);
	expect_leniently(expect_row_at((size_t)_i / 2), _i % 2);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.sentence.en, said.expect_result[0].why.en));
}

TEST(a_single_replica_is_compared_with_nothing)
{
	struct event ev = EVENT(REPLICA, MS(40000));

	ev.topic = xstrdup("t");
	ev.leader = NO_NODE;
	ev.up = ev.complete = true;
	ev.read = 100;
	fake_event(&judged_run, ev);
	(void)fake_expect(&judged_run, "replicas", RUN);
	ck_assert_int_eq(verdict_judge(false)->code, CODE_HAD_NOTHING_TO_CHECK);
}

LOOP_TEST(a_wait_in_vain_is_no_pass_and_excuses_no_failure, 2)
{

	judged_run.run.header.plan.phases[FAULT].until = (struct until_plan){
		xstrdup("isr"), xstrdup("full"), MS(20000)};
	fake_phase_ended_by(&judged_run, FAULT, FACT_TIMEOUT);
	verdict_load(12000, 15000);
	verdict_duration(fake_expect(&judged_run, "outage", RUN), "at_most",
			 _i ? 1000 : 9000);
	verdict_expect(_i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(
		strstr(said.overall == VERDICT_FAIL ? said.remark.en : said.sentence.en,
		       "waiting for `isr: full`"));
}
