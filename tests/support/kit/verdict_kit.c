#include "verdict_kit.h"

struct fake judged_run;
struct verdicts said;
size_t checkout;

static void setup(void)
{
	fake_init(&judged_run);
	fake_topic(&judged_run, "t", 2);
	checkout = fake_producer(&judged_run, "checkout", "t", ACKS_ALL);
	(void)fake_phase(&judged_run, "steady", 0, 10000);
	(void)fake_phase(&judged_run, "fault", 10000, 30000);
	said = (struct verdicts){0};
}

static void teardown(void)
{
	verdicts_release(&said);
	fake_release(&judged_run);
}

TCase *verdict_case(Suite *s, const char *name)
{
	TCase *tc = tcase_create(name);

	tcase_add_checked_fixture(tc, setup, teardown);
	suite_add_tcase(s, tc);
	return tc;
}

void verdict_load(int64_t out_ms, int64_t in_ms)
{
	fake_load(&judged_run, checkout, 0, 0, out_ms, 50, 5);
	fake_stalled(&judged_run, checkout, 0, out_ms, in_ms, 50, in_ms);
	fake_load(&judged_run, checkout, 0, in_ms, 30000, 50, 5);
}

void verdict_claims(int32_t node, int32_t epoch, int64_t from_ms, int64_t to_ms)
{
	for (int64_t t = from_ms; t <= to_ms; t += 500)
		fake_claim(&judged_run, node, epoch, t, t);
}

void verdict_duration(struct params *p, const char *name, int64_t ms)
{
	params_set(p, name, "x", MS(ms));
}

void verdict_number(struct params *p, const char *name, int64_t n)
{
	params_set(p, name, "x", n);
}

const struct expect_result *verdict_judge(bool strict)
{
	verdicts_make(&said, fake_analyse(&judged_run), strict);
	ck_assert_uint_ge(said.len, 1);
	ck_assert_ptr_nonnull(said.expect_result[0].expected.en);
	ck_assert_ptr_nonnull(said.expect_result[0].observed.en);
	return &said.expect_result[0];
}

void verdict_expect(enum verdict want)
{
	const struct expect_result *j = verdict_judge(false);

	ck_assert_msg(j->verdict == want, "%s, not %s: expected %s, observed %s, %s",
		      verdict_name(j->verdict), verdict_name(want), j->expected.en,
		      j->observed.en, j->why.en ? j->why.en : "no doubt");
	ck_assert((j->why.en != NULL) == (want == VERDICT_INCONCLUSIVE));
	ck_assert((j->code != CODE_NONE) == (want == VERDICT_INCONCLUSIVE));
	ck_assert_int_eq(said.overall, want);
}
