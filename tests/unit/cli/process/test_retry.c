#include "cli/process/retry.h"
#include "scratch.h"
#include "verdict_kit.h"

#include "base/file.h"
#include "runner/report/json/results.h"
#include "runner/report/loaded_run.h"

static void miss_limit(int phase)
{
	verdict_duration(fake_expect(&judged_run, "outage", phase), "at_most", 1000);
}

static void miss_in_fault_phase(void)
{
	verdict_load(12000, 20000);
	miss_limit(FAULT);
}

static void give_up(void)
{
	struct event ev = EVENT(RUN, MS(10000));

	event_set_fact(&ev, FACT(OVERLOADED, "responses to 'checkout' took up to 9 s"));
	fake_event(&judged_run, ev);
}

static void not_served_at_first(void)
{
	verdict_load(2000, 9000);
	miss_limit(STEADY);
	give_up();
}

static void not_served_in_warmup(void)
{
	struct timeline *t = &judged_run.run.timeline;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].kind == EVENT_PHASE)
			t->at[i].kind = EVENT_METADATA;
	miss_limit(FAULT);
	give_up();
}

static void sent_late(void)
{
	verdict_load(30000, 30000);
	fake_row(&judged_run, checkout,
		 &(struct produced){.seq = judged_run.next_seq[checkout]++,
				    .due_ns = MS(12001),
				    .sent_ns = MS(14000),
				    .done_ns = MS(14005),
				    .outcome = OUTCOME_ACKED});
	miss_limit(FAULT);
}

static bool is_blamed(void)
{
	const struct findings *f = fake_analyse(&judged_run);

	verdicts_make(&said, f, false);
	return verdicts_blame_machine(&said, f);
}

static const struct {
	void (*record)(void);
	enum code code;
} misses[] = {
	{miss_in_fault_phase, CODE_MACHINE_BUSY},
	{not_served_at_first, CODE_OVERLOADED},
	{not_served_in_warmup, CODE_OVERLOADED},
	{sent_late, CODE_GENERATOR_LAGGED},
};

SUITE(VERDICT_FIXTURE);

LOOP_TEST(a_miss_beside_other_programs_is_the_machines_fault, ARRAY_LEN(misses))
{
	verdict_cpu(beside_loops);
	misses[_i].record();
	ck_assert(is_blamed());
	ck_assert_int_eq(said.expect_result[0].code, misses[_i].code);
}

LOOP_TEST(a_miss_under_the_runs_own_load_is_not, ARRAY_LEN(misses))
{
	verdict_cpu((struct cpu_story){1.8, 0.2, 0.95, 0, 32000, 0.5});
	misses[_i].record();
	ck_assert(!is_blamed());
	ck_assert_int_ne(said.overall, VERDICT_PASS);
}

LOOP_TEST(one_other_finding_forbids_a_repeat, 2)
{
	verdict_cpu(beside_loops);
	miss_in_fault_phase();
	if (_i)
		verdict_number(fake_expect(&judged_run, "available", STEADY), "at_most",
			       0);
	else
		(void)fake_expect(&judged_run, "of a later version", FAULT);
	ck_assert(!is_blamed());
	ck_assert_int_eq(said.expect_result[0].code, CODE_MACHINE_BUSY);
	ck_assert_int_eq(said.overall, _i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}

LOOP_TEST(a_run_that_passed_or_expects_nothing_is_not_repeated, 2)
{
	verdict_cpu(beside_loops);
	verdict_load(30000, 30000);
	if (_i)
		miss_limit(FAULT);
	ck_assert(!is_blamed());
}

LOOP_TEST(the_result_names_the_attempt, 2)
{
	const struct findings *f;
	char *json;

	judged_run.run.header.repeats = _i;
	miss_in_fault_phase();
	f = fake_analyse(&judged_run);
	verdicts_make(&said, f, false);
	json = report_json(f, &said);
	ck_assert_ptr_nonnull(strstr(json, _i ? "\"attempt\": 2," : "\"attempt\": 1,"));
	ck_assert_int_eq(strstr(said.sentence.en, "; attempt 2") != NULL, _i);
	free(json);
}

static bool has_file(const char *dir, const char *name)
{
	char *path = path_join(dir, name);
	bool has = file_exists(path);

	free(path);
	return has;
}

static char *set_aside(const char *parent, const struct findings *f)
{
	struct loaded_run run = {.dir = path_join(parent, "out"), .f = *f};
	struct err e = {0};
	char *aside;

	run.run = judged_run.run;
	verdicts_make(&run.v, &run.f, false);
	ck_assert_int_eq(file_make_dirs(run.dir, &e), 0);
	aside = retry_set_aside(&run);
	ck_assert_int_eq(file_exists(run.dir), !aside);
	verdicts_release(&run.v);
	free(run.dir);
	return aside;
}

TEST(earlier_attempts_stay_beside_the_directory)
{
	static const char *const names[] = {"out.attempt-1", "out.attempt-1-2"};
	char *parent = scratch_dir();
	const struct findings *f;

	verdict_cpu(beside_loops);
	miss_in_fault_phase();
	f = fake_analyse(&judged_run);
	for (size_t i = 0; i < ARRAY_LEN(names); i++) {
		char *aside = set_aside(parent, f);

		ck_assert_str_eq(path_last(aside), names[i]);
		ck_assert(has_file(aside, "results.json"));
		ck_assert(!has_file(aside, "junit.xml"));
		free(aside);
	}
	free(parent);
}

TEST(a_failed_run_stays_where_it_is)
{
	char *parent = scratch_dir();

	miss_in_fault_phase();
	ck_assert_ptr_null(set_aside(parent, fake_analyse(&judged_run)));
	free(parent);
}

static const struct {
	const char *value;
	int keep;
	enum code code;
} options[] = {
	{"2", 0, CODE_NONE},           {"0", 1, CODE_NONE},
	{"-1", 0, CODE_OPTION_VALUE},  {"two", 0, CODE_OPTION_VALUE},
	{"101", 0, CODE_OPTION_VALUE}, {"2", 1, CODE_OPTIONS_TOGETHER},
};

LOOP_TEST(the_option_is_checked, ARRAY_LEN(options))
{
	struct cli cli = {.value[OPTION_RETRY] = options[_i].value,
			  .count[OPTION_KEEP] = options[_i].keep};
	struct err e = {0};
	int n = -1;

	if (retry_of_option(&cli, &n, &e) == 0)
		ck_assert_int_eq(n, options[_i].value[0] - '0');
	ck_assert_int_eq(e.code, options[_i].code);
}
