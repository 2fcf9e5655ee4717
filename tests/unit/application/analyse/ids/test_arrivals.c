/* The ids of requests at two stages: findings, verdicts and sentences. */
#include "base/mem.h"
#include "fake_run.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/report/sections/section_list.h"
#include "unit.h"

static struct fake k;
static struct verdicts verdicts;
static size_t users;

/* Node 1 is killed at 20 s and started at 30 s. */
static void setup(void)
{
	struct workload_plan *w;

	fake_init(&k);
	fake_topic(&k, "t", 1);
	users = fake_asker(&k, "users", OPERATION_HTTP, "");
	w = &k.run.header.plan.workloads[users];
	w->id_form = ID_TEXT;
	*GROW(w->arrives, w->n_arrives) = (struct stage_plan){
		.kind = STAGE_TOPIC, .target = xstrdup("orders"), .times = 1};
	*GROW(w->arrives, w->n_arrives) = (struct stage_plan){.kind = STAGE_COMMAND,
							      .target = xstrdup("ls"),
							      .name = xstrdup("db"),
							      .times = 1};
	(void)fake_phase(&k, "all", 0, 60000);
	fake_action(&k, "kill", 1, 20000, 20100);
	fake_action(&k, "start", 1, 29900, 30000);
	params_set(fake_expect(&k, "lost", -1), "at_most", "0", 0);
	params_set(fake_expect(&k, "duplicated", -1), "at_most", "0", 0);
}

static void teardown(void)
{
	verdicts_release(&verdicts);
	fake_release(&k);
}

static void request(int64_t at_ms, enum outcome outcome, uint32_t in_topic,
		    uint32_t in_db)
{
	uint32_t seq = outcome == OUTCOME_ACKED
			       ? fake_acked(&k, users, 0, at_ms, at_ms + 5)
			       : fake_failed(&k, users, 0, at_ms, at_ms + 5, outcome,
					     503);
	uint8_t row[ARRIVED_BYTES];

	for (uint16_t stage = 0; stage < 2; stage++) {
		arrived_pack(row, &(struct arrived){.seq = seq,
						    .count = stage ? in_db : in_topic,
						    .stage = stage});
		fake_packed(&k, LEDGER_ARRIVED, 0, row, sizeof(row));
	}
}

static void stage_was_read(int stage, const char *error, bool is_drained)
{
	struct event ev = EVENT(ARRIVAL, MS(70000));

	ev.name = xstrdup("users");
	ev.member = stage;
	ev.read = 9;
	ev.complete = !error;
	ev.text = xstrdup_or_null(error);
	ev.up = is_drained;
	fake_event(&k, ev);
}

static const struct arrival_finding *judge(void)
{
	const struct findings *f = fake_analyse(&k);

	verdicts_make(&verdicts, f, false);
	return findings_arrivals(f, users);
}

static const struct arrival_finding *judge_drained(void)
{
	stage_was_read(0, NULL, true);
	stage_was_read(1, NULL, true);
	return judge();
}

static void assert_told(const char *words, bool is_there)
{
	struct strbuf text = STRBUF_INIT;

	sentences_append_lines(
		section_tell(SECTION_IDS, &k.findings, nullptr, nullptr, true), &text);
	ck_assert_msg((strstr(text.buf, words) != NULL) == is_there, "'%s' and: %s",
		      words, text.buf);
	strbuf_release(&text);
}

static void assert_inconclusive(enum code code, const char *words)
{
	ck_assert_int_eq(verdicts.overall, VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdicts.expect_result[0].code, code);
	assert_told(words, true);
	assert_told(" lost", false);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(requests_before_the_application_is_up_are_no_failures)
{
	request(100, OUTCOME_UNKNOWN, 0, 0);
	request(200, OUTCOME_UNKNOWN, 0, 0);
	request(1000, OUTCOME_ACKED, 1, 1);
	request(2000, OUTCOME_UNKNOWN, 0, 0);
	ck_assert_uint_eq(judge_drained()->before_up, 2);
	assert_told("; 1 without a response", true);
}

TEST(an_application_that_keeps_all_passes_without_a_producer)
{
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_REJECTED, 0, 0);
	request(22000, OUTCOME_REJECTED, 1, 1);
	request(23000, OUTCOME_UNKNOWN, 1, 0);
	(void)fake_failed(&k, users, 0, 24000, 24000, OUTCOME_REJECTED,
			  REQUEST_NEVER_SENT);
	(void)judge_drained();
	ck_assert_int_eq(verdicts.overall, VERDICT_PASS);
	assert_told(
		"users: 1 request accepted, 0 lost, 0 duplicated; 2 refused, of which 1 arrived; "
		"1 without a response, of which 1 arrived",
		true);
}

/* `group` NULL: the end of the topic. */
static void offset_was_seen(const char *group, int64_t offset, int64_t at_ms)
{
	struct event ev = EVENT(OFFSETS, MS(at_ms));

	ev.name = xstrdup_or_null(group);
	ev.topic = xstrdup("orders");
	*GROW(ev.offsets, ev.n_offsets) = (struct partition_offset){0, offset};
	fake_event(&k, ev);
}

/* The reader is killed 0.5 s after the recovery: in the middle of its backlog, or when it has none. */
LOOP_TEST(duplicates_behind_a_topic_belong_to_the_end_of_its_reader, 2)
{
	bool has_backlog = _i;
	int32_t worker = topology_add_aux_service(&k.run.header.topology, "worker")->id;

	k.run.header.plan.watch.all_groups = true;
	k.run.header.plan.workloads[users].every_ns = MS(100);
	fake_action(&k, "kill", worker, 30500, 30600);
	offset_was_seen(NULL, 200, 19000);
	offset_was_seen("worker", 190, 19000);
	offset_was_seen("worker", 200, 19500);
	offset_was_seen(NULL, has_backlog ? 300 : 200, 30100);
	request(21000, OUTCOME_ACKED, 1, 2);
	request(22000, OUTCOME_ACKED, 1, 2);
	(void)judge_drained();
	assert_told(
		"2 duplicates, first seen in db: sent from +21.00 s to +22.00 s; nearest fault: kill worker",
		has_backlog);
	assert_told("during kill", !has_backlog);
}

TEST(a_loss_has_its_stage_and_its_fault)
{
	const struct arrival_finding *a;

	request(1000, OUTCOME_ACKED, 1, 1);
	request(19900, OUTCOME_ACKED, 0, 0);
	request(25000, OUTCOME_ACKED, 0, 1);
	request(55000, OUTCOME_ACKED, 1, 0);
	request(2000, OUTCOME_ACKED, 1, 0);
	a = judge_drained();
	ck_assert_uint_eq(a->tally.lost, 4);
	ck_assert_int_eq(verdicts.expect_result[0].verdict, VERDICT_FAIL);
	ck_assert_int_eq(verdicts.expect_result[1].verdict, VERDICT_PASS);
	assert_told(
		"2 never reached topic orders: sent from +19.90 s to +25.00 s; during kill",
		true);
	assert_told(
		"1 reached topic orders, but not db: sent at +55.00 s; nearest fault: kill",
		true);
	assert_told("sent at +2.00 s, before any fault", true);
}

TEST(duplicates_count_at_the_last_stage)
{
	const struct arrival_finding *a;

	request(1000, OUTCOME_ACKED, 3, 1);
	request(21000, OUTCOME_ACKED, 2, 2);
	request(22000, OUTCOME_UNKNOWN, 1, 3);
	a = judge_drained();
	ck_assert_uint_eq(a->tally.duplicated, 3);
	ck_assert_uint_eq(a->stages[0].duplicated, 3);
	ck_assert_int_eq(verdicts.expect_result[1].verdict, VERDICT_FAIL);
	assert_told("1 duplicate, first seen in topic orders", true);
	assert_told("2 duplicates, first seen in db", true);
	assert_told("`times", false);
}

TEST(an_output_that_repeats_each_id_gets_a_hint)
{
	request(1000, OUTCOME_ACKED, 1, 2);
	request(2000, OUTCOME_ACKED, 1, 2);
	(void)judge_drained();
	assert_told("`times: 2`", true);
}

TEST(fewer_than_times_is_a_loss)
{
	k.run.header.plan.workloads[users].arrives[1].times = 2;
	request(1000, OUTCOME_ACKED, 1, 2);
	request(2000, OUTCOME_ACKED, 1, 1);
	ck_assert_uint_eq(judge_drained()->tally.lost, 1);
	ck_assert_uint_eq(k.findings.arrivals->tally.duplicated, 0);
}

TEST(a_stage_without_any_id_proves_nothing)
{
	request(1000, OUTCOME_ACKED, 1, 0);
	ck_assert_uint_eq(judge_drained()->tally.unverified, 1);
	assert_inconclusive(CODE_NO_ID_ARRIVED, "its 9 bytes have none");
}

static void expect_nothing_of_ids(void)
{
	struct plan *p = &k.run.header.plan;

	for (size_t i = 0; i < p->n_expects; i++) {
		free(p->expects[i].kind);
		p->expects[i].kind = xstrdup("controller_changes");
	}
	fake_healthy(&k, 1, 0);
	fake_claim(&k, 1, 1, 2, 600000);
}

TEST(a_loss_does_not_excuse_an_unread_stage)
{
	expect_nothing_of_ids();
	request(1000, OUTCOME_ACKED, 1, 0);
	request(2000, OUTCOME_ACKED, 0, 0);
	stage_was_read(0, NULL, true);
	stage_was_read(1, "exit code 1", true);
	(void)judge();
	ck_assert_int_eq(verdicts.overall, VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdicts.expect_result[0].code, CODE_STAGE_UNREAD);
}

TEST(a_run_without_ids_does_not_pass_by_other_expectations)
{
	expect_nothing_of_ids();
	request(1000, OUTCOME_ACKED, 0, 0);
	(void)judge_drained();
	assert_inconclusive(CODE_NO_ID_ARRIVED, "no id of users is in topic orders");
}

TEST(ids_may_wait_at_a_stage_that_cannot_be_read)
{
	request(1000, OUTCOME_ACKED, 1, 1);
	request(2000, OUTCOME_ACKED, 0, 0);
	stage_was_read(0, "no leader", true);
	stage_was_read(1, NULL, true);
	(void)judge();
	assert_inconclusive(CODE_STAGE_UNREAD,
			    "topic orders could not be read: no leader");
}

TEST(a_loss_before_an_unread_stage_is_certain)
{
	request(1000, OUTCOME_ACKED, 0, 0);
	request(2000, OUTCOME_ACKED, 1, 0);
	stage_was_read(0, NULL, true);
	stage_was_read(1, "exit code 1", true);
	ck_assert_uint_eq(judge()->tally.lost, 1);
	ck_assert_int_eq(verdicts.expect_result[0].verdict, VERDICT_FAIL);
	ck_assert_int_eq(verdicts.expect_result[1].code, CODE_STAGE_UNREAD);
}

TEST(what_still_arrives_is_not_lost)
{
	request(1000, OUTCOME_ACKED, 1, 1);
	request(2000, OUTCOME_ACKED, 1, 0);
	stage_was_read(0, NULL, false);
	stage_was_read(1, NULL, false);
	(void)judge();
	assert_inconclusive(CODE_NOT_DRAINED, "still arriving");
}

TEST(a_run_that_ended_early_has_looked_up_nothing)
{
	request(1000, OUTCOME_ACKED, 0, 0);
	(void)judge();
	assert_inconclusive(CODE_STAGE_UNREAD, "before the ids of users were looked up");
}

TEST(nothing_accepted_is_no_pass)
{
	request(1000, OUTCOME_REJECTED, 1, 1);
	(void)judge_drained();
	assert_inconclusive(CODE_NO_DEMAND, "no request of users was accepted");
}

TEST(requests_without_ids_are_said_to_be_unchecked)
{
	(void)fake_asker(&k, "others", OPERATION_COMMAND, "");
	request(1000, OUTCOME_ACKED, 1, 1);
	(void)judge_drained();
	ck_assert_ptr_nonnull(
		strstr(verdicts.sentence.en,
		       "not checked: what became of the requests of others"));
	verdicts_release(&verdicts);
	verdicts_make(&verdicts, &k.findings, JUDGE_COMPLETE);
	ck_assert_int_eq(verdicts.overall, VERDICT_INCONCLUSIVE);
	ck_assert_int_eq(verdicts.expect_result[0].code, CODE_INCOMPLETE);
}

/* ---- the scenario of `kchaos check` ---- */

static void await_start(void)
{
	k.run.header.plan.phases[0].until = (struct until_plan){
		xstrdup("clients"), xstrdup("started"), MS(60000)};
	plan_find_start(&k.run.header.plan);
}

LOOP_TEST(an_effect_that_happens_twice_fails_whatever_the_delivery, 3)
{
	k.run.header.plan.allows_redelivery = _i > 0;
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_ACKED, _i == 2 ? 2 : 1, 2);
	ck_assert_uint_eq(judge_drained()->redelivered, 0);
	ck_assert_int_eq(verdicts.overall, VERDICT_FAIL);
}

LOOP_TEST(ids_from_before_the_start_of_the_reader_are_not_lost, 2)
{
	const struct arrival_finding *a;

	if (_i)
		await_start();
	request(500, OUTCOME_ACKED, 0, 0);
	request(1000, OUTCOME_ACKED, 1, 0);
	request(2000, OUTCOME_ACKED, 1, 1);
	request(4000, OUTCOME_ACKED, 1, 0);
	a = judge_drained();
	ck_assert_uint_eq(a->before_start, _i ? 1 : 0);
	ck_assert_uint_eq(a->tally.lost, _i ? 2 : 3);
}

/* The reader is stuck; it has gone on; it is stuck, and another fault follows. */
LOOP_TEST(only_ids_behind_a_last_poison_record_are_not_lost, 3)
{
	const struct arrival_finding *a;

	k.run.header.plan.watch.all_groups = true;
	fake_action(&k, "poison", 1, 50000, 50100);
	if (_i == 2)
		fake_action(&k, "kill", 1, 55000, 55100);
	offset_was_seen(NULL, 200, 49000);
	offset_was_seen("worker", 190, 49000);
	offset_was_seen("worker", 200, 49500);
	offset_was_seen(NULL, 220, 52000);
	if (_i == 1)
		offset_was_seen("worker", 220, 52500);
	request(1000, OUTCOME_ACKED, 1, 1);
	request(45000, OUTCOME_ACKED, 1, 0);
	request(51000, OUTCOME_ACKED, 1, 0);
	a = judge_drained();
	ck_assert_uint_eq(a->behind_poison, _i ? 0 : 1);
	ck_assert_uint_eq(a->tally.lost, _i ? 2 : 1);
}

TEST(a_stage_that_a_restart_empties_proves_nothing)
{
	await_start();
	fake_action(&k, "restart-application", 1, 50000, 50100);
	request(1000, OUTCOME_ACKED, 1, 0);
	request(55000, OUTCOME_ACKED, 1, 1);
	(void)judge_drained();
	assert_inconclusive(CODE_STAGE_UNREAD, "--skip restart");
}

static void row_at(uint32_t seq, uint16_t stage)
{
	uint8_t row[ARRIVED_BYTES];

	arrived_pack(row, &(struct arrived){.seq = seq, .count = 1, .stage = stage});
	fake_packed(&k, LEDGER_ARRIVED, 0, row, sizeof(row));
}

static void topic_beside_was_read(bool is_complete)
{
	struct event ev = EVENT(ARRIVAL, MS(70000));

	ev.name = xstrdup("users");
	ev.topic = xstrdup("others");
	ev.member = ARRIVED_BESIDE;
	ev.complete = is_complete;
	fake_event(&k, ev);
}

LOOP_TEST(a_dead_letter_is_set_aside_but_another_branch_excuses_nothing, 2)
{
	k.run.header.plan.watch.all_groups = true;
	offset_was_seen(NULL, 1, 0);
	offset_was_seen("worker", 0, 0);
	offset_was_seen("worker", 1, 1000);
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_ACKED, 1, 0);
	row_at(1, ARRIVED_BESIDE);
	if (_i)
		row_at(0, ARRIVED_BESIDE);
	topic_beside_was_read(true);
	ck_assert_uint_eq(judge_drained()->tally.lost, (unsigned)_i);
	assert_told("1 set aside in others", !_i);
	ck_assert_int_eq(verdicts.overall, _i ? VERDICT_FAIL : VERDICT_PASS);
}

LOOP_TEST(an_id_that_may_be_on_its_way_is_neither_lost_nor_a_pass, 2)
{
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_ACKED, 1, 0);
	if (_i)
		topic_beside_was_read(false);
	else
		row_at(1, ARRIVED_UNCOMMITTED);
	(void)judge_drained();
	assert_inconclusive(_i ? CODE_STAGE_UNREAD : CODE_NOT_DRAINED,
			    _i ? "topic others could not be read"
			       : "1 id was still on the way");
}

static void put_table_first(void)
{
	k.run.header.plan.workloads[users].arrives[0].kind = STAGE_TABLE;
	k.run.header.plan.workloads[users].arrives[1].kind = STAGE_TOPIC;
	params_set(fake_expect(&k, "dual_writes", -1), "at_most", "0", 0);
}

static const struct {
	enum stage_role role;
	uint32_t has_first;
	enum verdict verdict;
} tables[] = {
	{STAGE_PASSES_ON, 0, VERDICT_PASS},         {STAGE_PASSES_ON, 1, VERDICT_PASS},
	{STAGE_KEEPS, 0, VERDICT_INCONCLUSIVE},     {STAGE_KEEPS, 1, VERDICT_FAIL},
	{STAGE_UNDECIDED, 0, VERDICT_INCONCLUSIVE}, {STAGE_UNDECIDED, 1, VERDICT_FAIL}};

LOOP_TEST(a_table_loses_nothing_only_by_its_role, ARRAY_LEN(tables))
{
	put_table_first();
	k.run.header.plan.workloads[users].arrives[0].role = tables[_i].role;
	request(1000, OUTCOME_ACKED, tables[_i].has_first, 1);
	request(21000, OUTCOME_ACKED, 0, 1);
	ck_assert_uint_eq(judge_drained()->tally.lost,
			  tables[_i].verdict == VERDICT_FAIL);
	ck_assert_int_eq(verdicts.overall, tables[_i].verdict);
}

LOOP_TEST(a_failed_request_is_everywhere_or_nowhere, 4)
{
	uint32_t in_table = (uint32_t)_i / 2, in_topic = (uint32_t)_i % 2;

	put_table_first();
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_REJECTED, in_table, in_topic);
	ck_assert_uint_eq(judge_drained()->dual_writes, in_table != in_topic);
	ck_assert_int_eq(verdicts.overall,
			 in_table != in_topic ? VERDICT_FAIL : VERDICT_PASS);
}

LOOP_TEST(a_status_excuses_a_row_only_if_it_is_unusual, 2)
{
	put_table_first();
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_REJECTED, 1, 0);
	row_at(1, ARRIVED_AS_FAILED);
	if (_i)
		row_at(0, ARRIVED_AS_FAILED);
	ck_assert_uint_eq(judge_drained()->dual_writes, (unsigned)_i);
}

TEST(dual_writes_are_unknown_with_ids_of_the_server)
{
	put_table_first();
	k.run.header.plan.workloads[users].id_from = xstrdup("id");
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_REJECTED, 0, 0);
	(void)judge_drained();
	ck_assert_int_eq(verdicts.expect_result[2].verdict, VERDICT_INCONCLUSIVE);
}

TEST(an_application_that_fails_most_requests_is_not_drawn_as_working)
{
	for (int64_t ms = 0; ms < 60000; ms += 20)
		request(ms,
			ms < 40000 || ms % 100 == 0 ? OUTCOME_ACKED : OUTCOME_REJECTED, 1,
			1);
	(void)judge_drained();
	ck_assert_int_eq(availability_within(&k.findings, users,
					     (struct span){MS(41000), MS(59000)})
				 .state,
			 AVAILABILITY_PARTLY);
	ck_assert_int_eq(
		availability_within(&k.findings, users, (struct span){0, MS(39000)})
			.state,
		AVAILABILITY_SERVED);
}

TEST(a_store_that_is_not_searched_is_named_and_dual_writes_do_not_hold)
{
	topology_add_aux_service(&k.run.header.topology, "mongo")->is_store = true;
	params_set(fake_expect(&k, "dual_writes", -1), "at_most", "0", 0);
	request(1000, OUTCOME_ACKED, 1, 1);
	request(21000, OUTCOME_REJECTED, 0, 0);
	(void)judge_drained();
	ck_assert_int_eq(verdicts.overall, VERDICT_PASS);
	ck_assert_ptr_nonnull(strstr(
		verdicts.sentence.en,
		"2 expectations hold; `dual_writes` had nothing to judge; not checked: the data in mongo"));
}

LOOP_TEST(results_count_for_one_of_two_groups_only_if_the_stage_names_it, 2)
{
	static const char *const said[] = {
		"up to topic orders; not checked: what group audit does with the records, what group billing does",
		"up to topic orders; not checked: what group billing does with the records, the "};

	k.run.header.plan.workloads[users].arrives[1].group = _i ? xstrdup("audit")
								 : NULL;
	k.run.header.plan.watch.all_groups = true;
	for (int64_t i = 0; i < 2; i++) {
		offset_was_seen(NULL, i, 1000 * i);
		offset_was_seen("audit", i, 1000 * i + 1);
		offset_was_seen("billing", i, 1000 * i + 2);
	}
	request(1000, OUTCOME_ACKED, 1, 1);
	(void)judge_drained();
	ck_assert_msg(strstr(verdicts.sentence.en, said[_i]), "%s", verdicts.sentence.en);
}
