#include "model/plan/expectation.h"
#include "runner/analyse/coverage/coverage.h"
#include "verdict_kit.h"

/* ---- when nothing can be said ---- */

SUITE(VERDICT_FIXTURE);

TEST(no_demand_is_never_a_pass)
{
	fake_load(&judged_run, checkout, 0, 0, 10000, 50, 5);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(
		strstr(said.expect_result[0].why.en, "no requests were scheduled"));
	ck_assert_int_eq(said.expect_result[0].code, CODE_NO_DEMAND);
}

TEST(a_pass_names_the_services_that_did_not_run)
{
	/* name, why it was left out, missing image, missing service */
	static const char *const left[][4] = {
		{"app", "its image 'a' is not here; pull it", "a"},
		{"db"},
		{"ui", "it needs app", nullptr, "app"},
		{"x", "why"},
		{"y", "why"}};
	size_t n_unchecked = 0;

	for (size_t i = 0; i < ARRAY_LEN(left); i++) {
		struct node *n = topology_add_aux_service(&judged_run.run.header.topology,
							  left[i][0]);

		n->left_out = xstrdup_or_null(left[i][1]);
		n->missing_image = xstrdup_or_null(left[i][2]);
		n->missing_service = xstrdup_or_null(left[i][3]);
	}
	verdict_load(12000, 15000);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_PASS);
	ck_assert_pstr_eq(
		strstr(said.sentence.en, "; ran"),
		"; ran without app (its image is not here), ui (it needs app), x (why), y");
	ck_assert_ptr_nonnull(strstr(said.sentence.ru, "ui (зависит от app)"));
	for (const struct coverage_item *x = NULL;
	     (x = coverage_next(&judged_run.findings, COVERAGE_NOT_CHECKED, x));)
		n_unchecked += x->what.id == MSG_COVERED_SERVICE;
	ck_assert_uint_eq(n_unchecked, 4);
}

TEST(a_failed_action_makes_its_phase_inconclusive)
{
	struct event failed = EVENT(ACTION, MS(12000));

	verdict_load(12000, 15000);
	fake_action(&judged_run, "kill", 3, 10000, 10010);
	failed.phase = 1;
	failed.action = 0;
	failed.step = STEP_FAILED;
	failed.text = xstrdup("it lived on");
	failed.code = xstrdup("K607");
	fake_event(&judged_run, failed);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.expect_result[0].why.en, "it lived on [K607]"));
	ck_assert_int_eq(said.expect_result[0].code, CODE_ACTION_UNPROVEN);
}

TEST(a_failed_action_does_not_touch_other_phases)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[1];

	verdict_load(12000, 15000);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill"); /* never took place */
	verdict_duration(fake_expect(&judged_run, "outage", STEADY), "at_most", 5000);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	ck_assert_int_eq(verdict_judge(false)->verdict, VERDICT_PASS);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
}

LOOP_TEST(a_run_does_not_pass_without_a_fault_of_a_phase_that_expects_nothing, 2)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[_i];

	verdict_load(12000, 15000);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill"); /* never took place */
	verdict_duration(fake_expect(&judged_run, "outage", 1 - _i), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(said.expect_result[0].code, CODE_ACTION_UNPROVEN);
}

TEST(an_action_that_never_took_place_makes_its_phase_inconclusive)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[1];

	verdict_load(12000, 15000);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill");
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(an_action_not_seen_to_take_effect_makes_its_phase_inconclusive)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[FAULT];
	struct event asked = EVENT(ACTION, MS(10100));

	verdict_load(12000, 15000);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill");
	asked.phase = FAULT;
	asked.action = 0;
	asked.step = STEP_REQUESTED;
	fake_event(&judged_run, asked);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(
		strstr(said.expect_result[0].why.en, "no confirmed effect"));
	ck_assert_int_eq(said.expect_result[0].code, CODE_ACTION_UNPROVEN);
}

TEST(a_phase_that_was_cut_off_is_inconclusive)
{
	struct plan *p = &judged_run.run.header.plan;
	struct event begin = EVENT(PHASE, MS(30000));

	verdict_load(12000, 15000);
	fake_load(&judged_run, checkout, 0, 30000, 40000, 50, 5);
	GROW(p->phases, p->n_phases)->name = xstrdup("last");
	begin.phase = 2;
	begin.up = true;
	fake_event(&judged_run, begin);
	fake_stall(&judged_run, 1, 40000);
	verdict_duration(fake_expect(&judged_run, "outage", 2), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.expect_result[0].why.en, "not completed"));
	ck_assert_int_eq(said.expect_result[0].code, CODE_PHASE_UNFINISHED);
}

/* Others removed the cluster: that is said, not what it led to. */
TEST(a_cluster_that_was_removed_is_the_reason)
{
	struct plan *p = &judged_run.run.header.plan;
	struct event begin = EVENT(PHASE, MS(30000)), end = EVENT(PHASE, MS(31000));

	verdict_load(0, 0);
	GROW(p->phases, p->n_phases)->name = xstrdup("last");
	begin.phase = end.phase = 2;
	begin.up = true;
	event_set_fact(&end, FACT_PLAIN(CLUSTER_REMOVED));
	fake_event(&judged_run, begin);
	fake_event(&judged_run, end);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_str_eq(
		said.expect_result[0].why.en,
		"phase 'last' was interrupted: the cluster was removed from outside");
	ck_assert_int_eq(said.expect_result[0].code, CODE_PHASE_UNFINISHED);
}

TEST(a_phase_that_did_not_begin_is_inconclusive)
{
	struct plan *p = &judged_run.run.header.plan;

	verdict_load(12000, 15000);
	GROW(p->phases, p->n_phases)->name = xstrdup("later");
	verdict_duration(fake_expect(&judged_run, "outage", 2), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

static void add_late_record(void)
{
	struct produced row = {.due_ns = MS(20001),
			       .sent_ns = MS(20400),
			       .done_ns = MS(20405),
			       .outcome = OUTCOME_ACKED};

	row.seq = judged_run.next_seq[checkout]++;
	fake_row(&judged_run, checkout, &row);
}

TEST(an_outage_that_no_lag_explains_fails)
{
	verdict_load(12000, 15000);
	add_late_record();
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 2000);
	verdict_expect(VERDICT_FAIL);
}

TEST(an_outage_that_lag_may_explain_is_inconclusive)
{
	verdict_load(12000, 15000);
	add_late_record();
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 2800);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_generator_that_lagged_is_inconclusive)
{
	verdict_load(12000, 12050);
	add_late_record();
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.expect_result[0].why.en, "too slow"));
	ck_assert_int_eq(said.expect_result[0].code, CODE_GENERATOR_LAGGED);
}

TEST(acks_0_cannot_be_judged)
{
	size_t z = fake_producer(&judged_run, "fire", "t", ACKS_NONE);
	struct params *p = fake_expect(&judged_run, "outage", FAULT);

	fake_load(&judged_run, z, 0, 0, 30000, 50, 1);
	params_set(p, "workload", "fire", 0);
	verdict_duration(p, "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_plane_without_workloads_cannot_be_judged)
{
	struct params *p = fake_expect(&judged_run, "outage", FAULT);

	verdict_load(12000, 15000);
	params_set(p, "operation", "consume", 0);
	verdict_duration(p, "at_most", 5000);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(an_expectation_of_a_later_version_cannot_be_judged)
{
	verdict_load(12000, 15000);
	(void)fake_expect(&judged_run, "telepathy", FAULT);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

/* ---- settlement ---- */

static void settled(bool complete)
{
	fake_settled(&judged_run, "t", 0, complete);
	fake_settled(&judged_run, "t", 1, true);
}

static void find_all(uint32_t but)
{
	for (uint32_t seq = 0; seq < judged_run.next_seq[checkout]; seq++)
		if (seq != but)
			fake_found(&judged_run, checkout, seq, 0, seq);
}
enum { NOTHING = 999999 };

TEST(nothing_lost_passes_after_a_complete_reading)
{
	verdict_load(12000, 15000);
	find_all(NOTHING);
	settled(true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_PASS);
	ck_assert_str_eq(said.expect_result[0].expected.en,
			 "at most 0 acknowledged records lost");
	ck_assert_str_eq(said.expect_result[0].observed.en,
			 "0 acknowledged records lost, of 600 sent by kchaos' clients");
}

TEST(a_lost_record_fails)
{
	verdict_load(12000, 15000);
	find_all(17);
	settled(true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_FAIL);
}

TEST(nothing_lost_is_not_known_after_an_incomplete_reading)
{
	verdict_load(12000, 15000);
	find_all(17);
	settled(false);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
	ck_assert_ptr_nonnull(strstr(said.expect_result[0].why.en,
				     "1 acknowledged records are unverified"));
}

TEST(an_observed_loss_fails_even_if_an_action_failed)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[1];

	verdict_load(12000, 15000);
	find_all(17);
	settled(true);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill");
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_FAIL);
}

TEST(no_loss_is_inconclusive_if_the_action_failed)
{
	struct phase_plan *ph = &judged_run.run.header.plan.phases[1];

	verdict_load(12000, 15000);
	find_all(NOTHING);
	settled(true);
	GROW(ph->actions, ph->n_actions)->kind = xstrdup("kill");
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(a_demanded_loss_that_came_passes)
{
	verdict_load(12000, 15000);
	settled(true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_least", 1);
	verdict_expect(VERDICT_PASS);
}

TEST(without_records_nothing_was_lost_for_certain)
{
	settled(true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_expect(VERDICT_INCONCLUSIVE);
}

TEST(duplicates_are_counted_apart_from_losses)
{
	verdict_load(12000, 15000);
	find_all(NOTHING);
	fake_found(&judged_run, checkout, 5, 0, 1000);
	settled(true);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_number(fake_expect(&judged_run, "duplicated", RUN), "at_most", 0);
	(void)verdict_judge(false);
	ck_assert_int_eq(said.expect_result[0].verdict, VERDICT_PASS);
	ck_assert_int_eq(said.expect_result[1].verdict, VERDICT_FAIL);
}

TEST(reordered_records_fail)
{
	verdict_load(12000, 15000);
	fake_found(&judged_run, checkout, 5, 0, 0);
	find_all(5);
	settled(true);
	verdict_number(fake_expect(&judged_run, "reordered", RUN), "at_most", 0);
	verdict_expect(VERDICT_FAIL);
}

/* One that was cut off (the second time) had not written everything down. */
LOOP_TEST(records_of_unknown_fate_fail_a_whole_run, 2)
{
	judged_run.run.ended = _i == 0;
	verdict_load(12000, 15000);
	find_all(NOTHING);
	fake_found(&judged_run, checkout, 100000, 0, 2000);
	settled(true);
	verdict_number(fake_expect(&judged_run, "unaccounted", RUN), "at_most", 0);
	verdict_expect(_i == 0 ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}

/* ---- the whole ---- */

TEST(fail_beats_inconclusive)
{
	verdict_load(12000, 15000);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most",
		       0); /* nothing was read back */
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 1000);
	verdict_duration(fake_expect(&judged_run, "outage", STEADY), "at_most", 1000);
	(void)verdict_judge(false);
	ck_assert_int_eq(said.overall, VERDICT_FAIL);
	ck_assert_str_eq(said.sentence.en,
			 "checkout unavailable for 2.87 s in 'fault' (limit 1 s)");
}

TEST(inconclusive_beats_pass)
{
	verdict_load(12000, 15000);
	verdict_number(fake_expect(&judged_run, "lost", RUN), "at_most", 0);
	verdict_duration(fake_expect(&judged_run, "outage", FAULT), "at_most", 5000);
	(void)verdict_judge(false);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
	ck_assert_str_eq(
		said.sentence.en,
		"the verification was incomplete, 600 acknowledged records are unverified [K910]");
}

TEST(nothing_stated_is_nothing_judged)
{
	verdict_load(12000, 15000);
	verdicts_make(&said, fake_analyse(&judged_run), false);
	ck_assert_int_eq(said.overall, VERDICT_INCONCLUSIVE);
	ck_assert_uint_eq(said.len, 0);
}

TEST(verdicts_have_exit_codes)
{
	ck_assert_int_eq(verdict_exit_code(VERDICT_PASS), 0);
	ck_assert_int_eq(verdict_exit_code(VERDICT_FAIL), 1);
	ck_assert_int_eq(verdict_exit_code(VERDICT_INCONCLUSIVE), 4);
}

TEST(every_expectation_that_can_be_stated_can_be_judged)
{
	verdict_load(12000, 15000);
	for (size_t i = 0; i < expect_row_count(); i++)
		params_set(fake_expect(&judged_run, expect_row_at(i)->name,
				       expect_row_at(i)->scope & EXPECT_IN_RUN ? RUN
									       : FAULT),
			   "topic", "t", 0);
	(void)verdict_judge(false);
	for (size_t i = 0; i < said.len; i++)
		ck_assert_msg(
			!said.expect_result[i].why.en ||
				!strstr(said.expect_result[i].why.en, "cannot evaluate"),
			"%s", said.expect_result[i].why.en);
}
