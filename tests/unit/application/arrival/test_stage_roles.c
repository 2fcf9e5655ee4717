/* The roles of stages that a scenario names. */
#include "application/arrival/stage_roles.h"
#include "arrival_kit.h"
#include "model/plan/path.h"
#include "unit.h"

/* Table b follows table a. */
static const struct {
	const char *a, *b, *path;
	uint32_t b_whole_from;
	bool warns;
} roles[] = {
	{"012", "012", "table a (keeps) → table b (keeps)", 0, false},
	{"12", "012", "table a (keeps) → table b (keeps)", 0, false},
	{"2", "01", "table a (passes on) → table b (keeps)", 0, false},
	{"012 .", ". 012", "table a (passes on) → table b (keeps)", 0, false},
	{"012", "2", "table a (keeps) → table b (keeps)", 2, false},
	{"012", ".", "table a → table b", UINT32_MAX, true},
	{"012", "*012", "table a (keeps) → table b", 0, false},
	{"!", "012", "table a → table b (keeps)", 0, true},
};

static void decide(const char *a, const char *b, const char *want)
{
	char *path;

	(void)arrival_rows("a", a);
	(void)arrival_rows("b", b);
	stages_decide_roles(&arrival.context, arrival.plan, &arrival.sent);
	path = path_text(arrival.plan);
	ck_assert_str_eq(path, want);
	free(path);
}

static void setup(void)
{
	arrival_kit_open();
	arrival_send("aaa");
	for (size_t i = 0; i < arrival.sent.len; i++)
		arrival.sent.at[i].sent_ns = (int64_t)i * NS_PER_S;
	(void)arrival_stage(STAGE_TABLE, "a");
	(void)arrival_stage(STAGE_TABLE, "b");
}

SUITE(.setup = setup, .teardown = arrival_kit_close, .timeout = 60);

LOOP_TEST(a_table_passes_on_if_it_lacks_what_the_next_stage_has, ARRAY_LEN(roles))
{
	decide(roles[_i].a, roles[_i].b, roles[_i].path);
	ck_assert_uint_eq(arrival.plan->arrives[1].whole_from, roles[_i].b_whole_from);
	ck_assert_int_eq(arrival.warnings.len > 0, roles[_i].warns);
}

TEST(the_longest_row_of_ids_is_noted_as_seen)
{
	decide("02", "12", "table a (keeps) → table b (keeps)");
	ck_assert_uint_eq(arrival.plan->arrives[0].seen_from, 0);
	ck_assert_uint_eq(arrival.plan->arrives[0].seen_until, 1);
	ck_assert_uint_eq(arrival.plan->arrives[1].seen_from, 1);
	ck_assert_uint_eq(arrival.plan->arrives[1].seen_until, 3);
}

TEST(the_scenario_has_the_last_word)
{
	arrival.plan->arrives[0].role = STAGE_PASSES_ON;
	arrival.plan->arrives[0].is_role_given = true;
	decide("012", "012", "table a (passes on) → table b (keeps)");
}

TEST(copies_are_noted_if_most_are_identical)
{
	arrival.plan->arrives[0].times = 2;
	decide("001122", "001-12-2", "table a ×2 (keeps) → table b (keeps)");
	ck_assert(arrival.plan->arrives[0].has_identical_copies);
	ck_assert(!arrival.plan->arrives[1].has_identical_copies);
}

LOOP_TEST(roles_are_decided_before_a_fault_that_precedes_the_start, 2)
{
	char kinds[][8] = {"kill", "wait"}, clients[] = "clients", started[] = "started";
	struct action_plan action = {.kind = kinds[_i]};
	struct phase_plan phases[] = {
		[1] = {.actions = &action, .n_actions = 1},
		[2] = {.until = {.kind = clients, .want = started}}};
	struct plan p = {.phases = phases,
			 .n_phases = 3,
			 .workloads = arrival.plan,
			 .n_workloads = 1};

	plan_find_start(&p);

	for (int phase = -1; phase < 3; phase++)
		ck_assert_int_eq(plan_decides_roles_after(&p, phase),
				 phase == (_i ? 2 : 0));
}
