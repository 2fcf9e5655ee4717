/* A kept run of a search: eight episodes, of which the first made aborted records visible. */
#include "hunt/outcome.h"

#include "base/file.h"
#include "base/mem.h"
#include "hunt/hunted_scenario.h"
#include "kept_run.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

enum { EPISODES = 8, PHASE_OF_THIRD = 1 + 2 * PHASES_PER_EPISODE };

static struct loaded_run run;
static struct yaml_doc doc;
static struct hunt_schedule schedule;

static void setup(void)
{
	struct diags d = DIAGS_INIT;
	char *path;

	kept_open(&run, "hunt-search");
	path = path_join(run.dir, "scenario.yaml");
	ck_assert_int_eq(scenario_read_tree(&doc, path, NULL, &d), 0);
	schedule = (struct hunt_schedule){.len = EPISODES};
	diags_release(&d);
	free(path);
}

static void teardown(void)
{
	yaml_release(&doc);
	loaded_run_close(&run);
}

static struct hunt_outcome outcome(void)
{
	return hunt_outcome_of(doc.root, &schedule, &run.f, &run.v);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

TEST(the_damage_names_its_episode_and_workload)
{
	struct hunt_outcome o = outcome();

	ck_assert_int_eq(o.result, HUNT_FAILED);
	ck_assert_str_eq(o.failure.name, "aborted_visible");
	ck_assert_int_eq(o.episode, 0);
	ck_assert_uint_eq(o.involved, hunted_workload_bit(doc.root, "writer"));
	for (size_t i = 0; i < EPISODES; i++)
		ck_assert(o.was_injected[i]);
	schedule.failure = hunt_failure_named("lost", NULL);
	ck_assert_int_eq(outcome().result, HUNT_HELD);
}

TEST(a_recovery_that_times_out_fails_unless_the_machine_was_overloaded)
{
	for (size_t i = 0; i < run.v.len; i++)
		run.v.expect_result[i].verdict = VERDICT_PASS;
	run.f.phases[PHASE_OF_THIRD].ended_by = PHASE_END_TIMEOUT;
	ck_assert_int_eq(outcome().result, HUNT_FAILED);
	ck_assert_int_eq(outcome().episode, 2);
	ck_assert_uint_eq(outcome().not_reached, 0);
	for (size_t i = PHASE_OF_THIRD + 1; i < run.run.header.plan.n_phases; i++)
		run.f.phases[i].begun = run.f.phases[i].ended = false;
	ck_assert_uint_eq(outcome().not_reached, EPISODES - 3);
	run.f.overloaded = "busy";
	ck_assert_int_eq(outcome().result, HUNT_UNDECIDED);
}

TEST(an_episode_that_was_left_out_does_not_spoil_the_others)
{
	struct fact why = FACT(LEFT_OUT, "no helper image");
	struct expect_plan of_third = {.phase = PHASE_OF_THIRD};
	struct text_list obstacles = {0};

	for (size_t i = 0; i < run.v.len; i++)
		run.v.expect_result[i].verdict = i ? VERDICT_PASS : VERDICT_INCONCLUSIVE;
	run.v.expect_result[0].expect = &of_third;
	run.v.expect_result[0].code = CODE_PHASE_UNFINISHED;
	of_third.kind = run.v.expect_result[1].expect->kind;
	ck_assert_int_eq(outcome().result, HUNT_UNDECIDED);
	run.f.phases[PHASE_OF_THIRD].ended_by = PHASE_END_LEFT_OUT;
	run.f.phases[PHASE_OF_THIRD].end_fact = &why;
	ck_assert_int_eq(outcome().result, HUNT_HELD);
	ck_assert(outcome().was_left_out[2] && !outcome().was_injected[2]);
	hunt_list_obstacles(&run.f, &obstacles);
	hunt_list_obstacles(&run.f, &obstacles);
	ck_assert_uint_eq(obstacles.len, 1);
	ck_assert_str_eq(obstacles.items[0], "no helper image");
	text_list_release(&obstacles);
	fact_release(&why);
}

/* The first fault of the third episode failed: before its request, or after it. */
LOOP_TEST(a_fault_that_found_no_node_spoils_only_its_episode, 2)
{
	struct action_finding *a = run.f.actions;

	while (a->phase != PHASE_OF_THIRD || !a->is_fault)
		a++;
	a->failed = true;
	if (!_i) {
		a->requested_ns = NEVER;
		a->is_fault = false;
	}
	schedule.failure = hunt_failure_named("lost", NULL);
	verdicts_release(&run.v);
	verdicts_make(&run.v, &run.f, 0);
	ck_assert_int_eq(outcome().result, HUNT_UNDECIDED);
	hunt_excuse_missed_faults(&run.f, &run.v);
	ck_assert_int_eq(outcome().result, _i ? HUNT_UNDECIDED : HUNT_HELD);
	ck_assert(outcome().was_injected[3]);
	ck_assert(!outcome().was_injected[2] && !outcome().was_left_out[2]);
	for (size_t i = 0; i < run.v.len; i++)
		run.v.expect_result[i].verdict = VERDICT_PASS;
	schedule.failure = (struct hunt_failure){0};
	run.f.phases[PHASE_OF_THIRD].ended_by = PHASE_END_TIMEOUT;
	ck_assert_int_eq(outcome().result, _i ? HUNT_UNDECIDED : HUNT_FAILED);
}

/* After all brokers were killed, the leader refused a retry, and Java's client raised its epoch. */
TEST(damage_that_the_scenario_allows_is_a_warning)
{
	struct text_list warnings = {0};
	struct loaded_run shop;

	kept_open(&shop, "hunt-new-epoch");
	ck_assert_int_eq(shop.v.overall, VERDICT_PASS);
	hunt_list_warnings(&shop.f, 5, &warnings);
	ck_assert_uint_eq(warnings.len, 1);
	ck_assert_str_eq(
		warnings.items[0],
		"run 5, api: retried in a new producer epoch, which idempotence does not cover: 3 records were duplicated");
	text_list_release(&warnings);
	loaded_run_close(&shop);
}

TEST(a_loss_that_the_scenario_does_not_forbid_is_a_warning)
{
	struct text_list warnings = {0};
	struct loaded_run losing;

	kept_open(&losing, "acks1-loss");
	hunt_list_warnings(&losing.f, 2, &warnings);
	ck_assert_uint_eq(warnings.len, 1);
	ck_assert_ptr_nonnull(
		strstr(warnings.items[0], "acknowledged records were lost"));
	text_list_release(&warnings);
	loaded_run_close(&losing);
}

TEST(the_episode_with_most_of_the_damage_is_the_suspect)
{
	struct damaged_records more = run.f.damaged.at[0];
	int64_t at_ns = run.f.phases[PHASE_OF_THIRD].begin_ns;

	more.kind = ANOMALY_ABORTED_READ;
	more.count = 1000;
	more.when = (struct span){at_ns, at_ns + NS_PER_S};
	*GROW(run.f.damaged.at, run.f.damaged.len) = more;
	ck_assert_int_eq(outcome().episode, 2);
}

/* An action failed, which decides the verdict of that run. Later, the reader got no record until the end. */
TEST(a_failed_recovery_names_who_stayed_away)
{
	static const struct hunt_space space = {.recovery_ns = 90 * NS_PER_S};
	struct loaded_run stuck;
	struct hunt_outcome o;
	struct message m;

	kept_open(&stuck, "hunt-reader-stays-away");
	/* Both scenarios have a writer and a reader. */
	o = hunt_outcome_of(doc.root, &(struct hunt_schedule){.len = 4}, &stuck.f,
			    &stuck.v);
	ck_assert_int_eq(o.episode, 1);
	ck_assert_uint_eq(o.involved, hunted_workload_bit(doc.root, "writer") |
					      hunted_workload_bit(doc.root, "reader"));
	m = hunt_failure_sentence(&space, &stuck.f, &stuck.v, &o.failure);
	ck_assert_str_eq(
		m.en,
		"reader did not recover within 90 s after all faults were reverted");
	loaded_run_close(&stuck);
}
