/* The role that a series names. */
#include "runner/report/compare/series.h"

#include "unit.h"

/* The verdicts of two runs on the brokers and two on the controllers: pass, fail, inconclusive. */
static const struct {
	const char *runs;
	bool asks;
	enum role_answer answer;
	enum verdict verdict;
} role_series[] = {
	{"ffpp", true, ROLE_IS_CONTROLLERS, VERDICT_PASS},
	{"ppff", true, ROLE_IS_BROKERS, VERDICT_PASS},
	{"pppp", true, ROLE_IS_EITHER, VERDICT_INCONCLUSIVE},
	{"ffff", true, ROLE_IS_NEITHER, VERDICT_FAIL},
	{"fppp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"iipp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"fp", true, ROLE_IS_OPEN, VERDICT_INCONCLUSIVE},
	{"ffpp", false, ROLE_NOT_ASKED, VERDICT_FAIL},
};

LOOP_TEST(a_role_is_named_only_if_all_runs_agree, ARRAY_LEN(role_series))
{
	static char on_brokers[] = "brokers:a=1", on_controllers[] = "controllers:a=1";
	static struct loaded_run runs[4];
	char *sets[] = {on_brokers, on_controllers};
	const char *verdicts = role_series[_i].runs, *setting;
	size_t each = strlen(verdicts) / 2;
	struct run_series s = {.runs = runs,
			       .len = 2 * each,
			       .variants = {{.runs = runs, .len = each},
					    {.runs = runs + each, .len = each}},
			       .n_variants = 2};

	for (size_t i = 0; i < s.len; i++) {
		runs[i].run.header.plan.asks_role = role_series[_i].asks;
		runs[i].run.header.plan.sets = (struct text_list){
			.items = &sets[i / each], .len = 1};
		runs[i].v.overall = verdicts[i] == 'p'   ? VERDICT_PASS
				    : verdicts[i] == 'f' ? VERDICT_FAIL
							 : VERDICT_INCONCLUSIVE;
	}
	ck_assert_int_eq(run_series_role(&s, &setting), role_series[_i].answer);
	ck_assert_int_eq(run_series_verdict(&s), role_series[_i].verdict);
}
