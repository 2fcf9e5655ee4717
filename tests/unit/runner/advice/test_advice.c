/* The table of the kinds of advice agrees with their tests, their page and the words of `explain`. */
#include "runner/advice/advice.h"

#include "base/file.h"
#include "base/mem.h"
#include "model/plan/expectation.h"
#include "runner/advice/fixes.h"
#include "unit.h"
#include "verdict_kit.h"

static void assert_file_has(const char *path, const char *before, const char *name,
			    const char *after)
{
	struct strbuf text = STRBUF_INIT;
	char *wanted = xasprintf("%s%s%s", before, name, after);
	struct err e = {0};

	ck_assert_msg(file_read(path, 1 << 20, &text, &e) == 0, "%s", e.msg);
	ck_assert_msg(strstr(strbuf_text(&text), wanted), "%s lacks '%s'", path, wanted);
	free(wanted);
	strbuf_release(&text);
}

TEST(each_kind_is_applied_to_a_real_cluster_and_documented)
{
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++) {
		if (!row->terms)
			continue;
		assert_file_has("tests/live/verdicts/advice.sh", "\teffect ", row->name,
				" ");
		assert_file_has("docs/reference/fixes.md", "| `", row->name, "` |");
	}
}

/* NULL: there is none. */
static const struct fix_row *row_named(const char *name)
{
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++)
		if (row->name && strcmp(row->name, name) == 0)
			break;
	return row;
}

TEST(each_row_has_a_name_of_its_own_and_says_something)
{
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++) {
		ck_assert(row->name ? row_named(row->name) == row : row->give != NULL);
		ck_assert_msg(row->has_words || row->say || row->give || row->terms, "%s",
			      row->name);
	}
}

static bool change_weakens_durability(const struct fix_change *c)
{
	if (!c->setting)
		return false;
	if (strstr(c->setting, "unclean") ||
	    strcmp(c->setting, "enable.auto.commit") == 0)
		return !c->value || strcmp(c->value, "false") != 0;
	return c->direction == CHANGE_DOWN_TO &&
	       (strstr(c->setting, "isr") || strstr(c->setting, "insync") ||
		strstr(c->setting, "replication.factor"));
}

TEST(a_row_that_weakens_durability_has_a_cost)
{
	const struct fix_row *row;
	size_t n = 0;

	for (size_t i = 0; (row = fix_row_at(i)); i++) {
		if (!change_weakens_durability(&row->change) &&
		    !change_weakens_durability(&row->or_else))
			continue;
		ck_assert_msg(row->has_cost || row->say_cost, "%s", row->name);
		n++;
	}
	ck_assert_uint_ge(n, 4);
}

static bool is_reason_or_expectation(const char *term)
{
	for (enum reason r = 0; r < REASON_COUNT; r++)
		if (strcmp(reason_name(r), term) == 0)
			return true;
	return expect_row_find(term) != NULL;
}

static void assert_terms_name_setting(const struct fix_row *row)
{
	char *terms = xstrdup(row->terms), *rest = NULL;

	for (char *t = strtok_r(terms, "|", &rest); t; t = strtok_r(NULL, "|", &rest)) {
		char *text = advice_for_term(t);

		ck_assert_msg(is_reason_or_expectation(t), "%s", t);
		ck_assert_ptr_nonnull(strstr(text, row->change.setting));
		free(text);
	}
	free(terms);
}

TEST(each_term_exists_and_names_the_setting)
{
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++)
		if (row->terms)
			assert_terms_name_setting(row);
	ck_assert_ptr_null(advice_for_term("no"));
}

static bool reason_has_fix_row(enum reason r)
{
	const struct fix_row *row;

	for (size_t i = 0; (row = fix_row_at(i)); i++)
		if (row->subject == FIX_OUTAGE && row->cause == (int)r)
			return true;
	return false;
}

/* Timeouts and numbers of replicas have kinds of their own. A new reason needs a row, or its name here. */
TEST(the_reasons_without_a_fix_are_known)
{
	struct strbuf lacking = STRBUF_INIT;

	for (enum reason r = 0; r < REASON_COUNT; r++)
		if (!reason_has_fix_row(r))
			strbuf_addf(&lacking, "%s; ", reason_name(r));
	ck_assert_str_eq(
		strbuf_text(&lacking),
		"topic deleted; responses lost; follower not connected; replica returning; node down; controller not reached; "
		"stale metadata; offset out of range; behind another partition; client stopped; application error; busy machine; "
		"answers late; unknown; ");
	strbuf_release(&lacking);
}

static const struct {
	const char *rule, *setting, *has;
	/* NULL: the fix is dropped; "": it stays in words */
	const char *set;
} compared[] = {
	{"reset-offset", "auto.offset.reset", "error",
	 "client/c:auto.offset.reset=earliest"},
	{"reset-offset", "auto.offset.reset", "earliest", NULL},
	{"member-heartbeats", "heartbeat.interval.ms", "301",
	 "client/c:heartbeat.interval.ms=300"},
	{"member-heartbeats", "heartbeat.interval.ms", "200", ""},
	{"poll-interval", "max.poll.interval.ms", "6000",
	 "client/c:max.poll.interval.ms=300000"},
	{"poll-interval", "client.id", "with the default", ""},
};

LOOP_TEST(a_change_is_compared_with_what_the_run_had, ARRAY_LEN(compared))
{
	char name[] = "c";
	struct workload_plan w = {.name = name, .kind = WORKLOAD_CONSUME};
	struct advice_search s = {0};

	params_set(&w.config, compared[_i].setting, compared[_i].has, 0);
	ck_assert(fix_row_advise(row_named(compared[_i].rule),
				 (struct fix_case){&s, .client = &w}) ==
		  (compared[_i].set != NULL));
	ck_assert_uint_eq(s.found.len, compared[_i].set != NULL);
	for (size_t i = 0; i < s.found.len; i++)
		ck_assert_pstr_eq(s.found.at[i].sets.len ? s.found.at[i].sets.items[0]
							 : "",
				  compared[_i].set);
	next_steps_release(&s.found);
	params_release(&w.config);
}

SUITE(VERDICT_FIXTURE);

LOOP_TEST(duplicates_despite_idempotence_point_to_a_new_epoch, 2)
{
	uint32_t seq = fake_acked(&judged_run, checkout, 0, 1000, 9000);
	struct next_steps steps;

	judged_run.run.header.plan.workloads[checkout].idempotent = _i;
	fake_found(&judged_run, checkout, seq, 0, 0);
	fake_found(&judged_run, checkout, seq, 0, 1);
	fake_settled(&judged_run, "t", 0, true);
	fake_settled(&judged_run, "t", 1, true);
	verdict_number(fake_expect(&judged_run, "duplicated", RUN), "at_most", 0);
	verdict_expect(VERDICT_FAIL);
	steps = next_steps_of(&judged_run.findings, said.expect_result);
	ck_assert_uint_eq(steps.len, 1);
	ck_assert_int_eq(strstr(steps.at[0].text.en, "new producer epoch") != NULL, _i);
	next_steps_release(&steps);
}

TEST(a_partition_that_met_the_expectation_gets_no_advice)
{
	struct params *p = fake_expect(&judged_run, "isr", FAULT);
	struct partition_step step = {.leader = 1};

	params_set(p, "topic", "t", 0);
	verdict_number(p, "at_least", 2);
	(void)verdict_judge(false);
	ids_set(&step.replicas, (int32_t[]){1, 2, 3}, 3);
	step.isr = (struct ids){step.replicas.id, 2};
	ck_assert(!expectation_blames_partition(
		&judged_run.findings, said.expect_result->expect, "t", 0, &step));
	step.isr.len = 1;
	ck_assert(expectation_blames_partition(
		&judged_run.findings, said.expect_result->expect, "t", 1, &step));
	ids_release(&step.replicas);
}

TEST(a_workload_that_met_the_expectation_is_told_from_one_that_failed_it)
{
	size_t other = fake_producer(&judged_run, "other", "t", ACKS_ALL);

	fake_healthy(&judged_run, 2, 0);
	verdict_load(12000, 20000);
	fake_load(&judged_run, other, 1, 0, 30000, 50, 5);
	verdict_duration(fake_expect(&judged_run, "outage", RUN), "at_most", 2000);
	verdict_expect(VERDICT_FAIL);
	for (size_t i = 0; i < 2; i++)
		ck_assert_int_eq(
			expectation_verdict_of_workload(&judged_run.findings,
							said.expect_result->expect, i),
			i == other ? VERDICT_PASS : VERDICT_FAIL);
}
