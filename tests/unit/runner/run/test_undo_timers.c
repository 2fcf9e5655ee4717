#include "await.h"
#include "fault_world.h"
#include "runner/run/undo_timers.h"
#include "unit.h"

#include "base/mem.h"

static struct timed timed;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct timeline told; /* by the threads of `timed`; locked */

static void note(UNUSED void *arg, const struct event *ev)
{
	(void)pthread_mutex_lock(&lock);
	event_copy(timeline_add(&told), ev);
	(void)pthread_mutex_unlock(&lock);
}

/* Of node 1, before a timer could end the last fault. */
static enum process_state state_when_taken;

static void take(void *arg, const struct deferred_undo *l)
{
	state_when_taken = state(1);
	timed_add(arg, l);
}

static void set_up(void)
{
	fault_set_up();
	told = (struct timeline){0};
	timed = (struct timed){.cluster = fake_cluster(fake),
			       .journal = journal,
			       .clock = &the_clock,
			       .emit = note};
	timed_begin(&timed);
	ctx.undo_at = take;
	ctx.arg = &timed;
	ctx.phase = 2;
	ctx.action = 1;
}

static void tear_down(void)
{
	timed_end(&timed);
	timeline_release(&told);
	fault_tear_down();
}

static size_t count_told(void)
{
	size_t n;

	(void)pthread_mutex_lock(&lock);
	n = told.len;
	(void)pthread_mutex_unlock(&lock);
	return n;
}

static void wait_told(size_t n)
{
	AWAIT(count_told() >= n);
}

static void run_for(const char *kind, const char *target, int64_t ns)
{
	ck_assert_int_eq(run_with(kind, target, "for", "", ns), 0);
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(a_fault_is_undone_when_its_time_is_over)
{
	int64_t effect;

	run_for("stop", "node 1", 60 * NS_PER_MS);
	effect = result.effective_ns;
	ck_assert_int_eq(state_when_taken, PROCESS_EXITED);
	wait_told(1);
	ck_assert_int_eq(state(1), PROCESS_RUNNING);
	ck_assert_uint_eq(journal_pending(journal), 0);
	ck_assert_int_ge(told.at[0].at_ns, effect + 60 * NS_PER_MS);
}

TEST(the_event_says_what_was_undone_and_whose_it_was)
{
	const struct event *ev;

	run_for("pause", "node 3", 1);
	wait_told(1);
	ev = &told.at[0];
	ck_assert_int_eq(ev->kind, EVENT_ACTION);
	ck_assert_int_eq(ev->step, STEP_UNDONE);
	ck_assert_str_eq(ev->name, "pause");
	ck_assert_str_eq(ev->text, "node 3 (kafka3) unpaused");
	ck_assert_int_eq(ev->phase, 2);
	ck_assert_int_eq(ev->action, 1);
	ck_assert_uint_eq(ev->ids.len, 1);
	ck_assert_int_eq(ev->ids.id[0], 3);
}

/* ---- clients: no matter of the journal ---- */

static bool is_running_already;

static int change_clients(UNUSED void *arg, const struct client_change *change,
			  struct strbuf *done, int64_t *at_ns, UNUSED struct err *e)
{
	*at_ns = clock_now(&the_clock);
	if (!is_running_already)
		strbuf_addf(done, "%s-%d runs again", change->workload, change->member);
	return 0;
}

static void end_client_for(int64_t ns)
{
	char workload[] = "ledger"; /* only borrowed for the call */
	const struct client_change back = {
		.workload = workload, .member = 2, .want = CLIENT_RUNNING};
	const struct ids none = {0};

	timed_add(&timed, &(struct deferred_undo){.at_ns = clock_now(&the_clock) + ns,
						  .phase = 1,
						  .name = "kill-client",
						  .nodes = &none,
						  .clients = &back});
	memset(workload, 'x', sizeof(workload) - 1);
}

TEST(a_client_is_started_when_its_time_is_over)
{
	int64_t before = clock_now(&the_clock);

	timed.change_clients = change_clients;
	is_running_already = false;
	end_client_for(50 * NS_PER_MS);
	wait_told(1);
	ck_assert_int_eq(told.at[0].step, STEP_UNDONE);
	ck_assert_str_eq(told.at[0].name, "kill-client");
	ck_assert_str_eq(told.at[0].text, "ledger-2 runs again");
	ck_assert_int_ge(told.at[0].at_ns, before + 50 * NS_PER_MS);
}

TEST(a_client_that_runs_already_is_not_told)
{
	timed.change_clients = change_clients;
	is_running_already = true;
	end_client_for(0);
	end_client_for(0);
	clock_sleep_until(&the_clock, clock_now(&the_clock) + 100 * NS_PER_MS);
	timed_end(&timed);
	ck_assert_uint_eq(count_told(), 0);
}

static int64_t undone_ns(const char *name)
{
	for (size_t i = 0; i < told.len; i++)
		if (strcmp(told.at[i].name, name) == 0)
			return told.at[i].at_ns;
	ck_abort_msg("'%s' was not undone", name);
	return NEVER;
}

/* The first one lasts longest, and holds up no other. */
TEST(faults_on_top_of_each_other_end_each_in_its_time)
{
	int64_t killed, paused;

	run_for("stop", "node 1", NS_PER_HOUR);
	run_for("kill", "node 3", 600 * NS_PER_MS);
	killed = result.effective_ns;
	run_for("pause", "node 2", 100 * NS_PER_MS);
	paused = result.effective_ns;
	wait_told(2);
	ck_assert_int_ge(undone_ns("pause"), paused + 100 * NS_PER_MS);
	ck_assert_int_ge(undone_ns("kill"), killed + 600 * NS_PER_MS);
	ck_assert_int_eq(state(1), PROCESS_EXITED);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
	ck_assert_int_eq(state(3), PROCESS_RUNNING);
	ck_assert_uint_eq(journal_pending(journal), 1);
}

TEST(what_was_undone_before_is_not_told_again)
{
	const struct ids none = {0};
	int64_t number;

	ck_assert_int_eq(run("stop", "node 1"), 0);
	number = result.numbers[0];
	ck_assert_int_eq(run("start", "node 1"), 0);
	timed_add(&timed,
		  &(struct deferred_undo){
			  .name = "stop", .nodes = &none, .numbers = &number, .n = 1});
	run_for("pause", "node 2", 200 * NS_PER_MS);
	wait_told(1);
	timed_end(&timed);
	ck_assert_uint_eq(told.len, 1);
	ck_assert_str_eq(told.at[0].name, "pause");
}

TEST(the_end_does_not_wait_for_what_is_not_due)
{
	run_for("stop", "node 1", NS_PER_HOUR);
	timed_end(&timed);
	ck_assert_int_eq(state(1), PROCESS_EXITED);
	check_pending(UNDO_START, "1"); /* for the run's own healing */
	ck_assert_uint_eq(told.len, 0);
}

TEST(the_end_waits_for_what_is_being_undone)
{
	fake_cluster_delay(fake, 30 * NS_PER_MS);
	run_for("stop", "node 1", 1);
	AWAIT(strstr(fake_cluster_calls(fake), "start"));
	timed_end(&timed);
	ck_assert_int_eq(state(1), PROCESS_RUNNING);
	ck_assert_uint_eq(journal_pending(journal), 0);
	ck_assert_uint_eq(told.len, 1);
}

TEST(what_cannot_be_undone_counts_as_failed_and_stays_pending)
{
	ck_assert_int_eq(run("stop", "node 1"), 0);
	fake_cluster_fail(fake, 0);
	timed_add(&timed, &(struct deferred_undo){.at_ns = 0,
						  .name = "stop",
						  .nodes = &result.nodes,
						  .numbers = result.numbers,
						  .n = result.n_numbers});
	wait_told(1);
	ck_assert_int_eq(told.at[0].step, STEP_FAILED);
	ck_assert_str_eq(told.at[0].code, code_text(CODE_ENVIRONMENT));
	check_pending(UNDO_START, "1");
}

/* Only one of its two nodes was stopped: that one must come back in time, too. */
TEST(half_a_fault_is_undone_in_time_as_well)
{
	fake_cluster_fail(fake, 3); /* after two inspections and one stop */
	ck_assert_int_eq(run_with("stop", "node 1, node 2", "for", "", 1), -1);
	wait_told(1);
	ck_assert_int_eq(told.at[0].step, STEP_UNDONE);
	ck_assert_int_eq(state(1), PROCESS_RUNNING);
	ck_assert_int_eq(state(2), PROCESS_RUNNING);
}

/* ---- engines that do not answer ---- */

static atomic_bool is_unresponsive;
static atomic_int times_asked;

static bool silent(UNUSED void *arg, UNUSED const struct ids *nodes)
{
	atomic_fetch_add(&times_asked, 1);
	return atomic_load(&is_unresponsive);
}

/* Node 1, stopped, was to come back at once, and its engine is silent. */
static void be_silent(void)
{
	atomic_store(&is_unresponsive, true);
	timed.is_unresponsive = silent;
	atomic_store(&times_asked, 0);
	run_for("stop", "node 1", 1);
	AWAIT(atomic_load(&times_asked) > 3);
	ck_assert_uint_eq(count_told(), 0);
	ck_assert_int_eq(state(1), PROCESS_EXITED);
}

TEST(an_engine_that_is_silent_is_waited_for)
{
	be_silent();
	atomic_store(&is_unresponsive, false);
	wait_told(1);
	ck_assert_int_eq(told.at[0].step, STEP_UNDONE);
	ck_assert_ptr_nonnull(strstr(
		told.at[0].text,
		" too late, for a Docker daemon did not answer; node 1 (kafka1) started"));
	ck_assert_int_eq(state(1), PROCESS_RUNNING);
	ck_assert_uint_eq(journal_pending(journal), 0);
}

TEST(but_not_beyond_the_end)
{
	be_silent();
	timed_end(&timed);
	ck_assert_uint_eq(told.len, 0);
	check_pending(UNDO_START, "1");
}

TEST(what_somebody_else_undid_meanwhile_is_not_told_again)
{
	be_silent();
	ck_assert_int_eq(run("start", "node 1"), 0);
	clock_sleep_until(&the_clock, clock_now(&the_clock) + 300 * NS_PER_MS);
	timed_end(&timed);
	ck_assert_uint_eq(told.len, 0);
}

TEST(ending_twice_is_fine)
{
	run_for("stop", "node 1", 1);
	wait_told(1);
	timed_end(&timed);
	timed_end(&timed);
	ck_assert_uint_eq(told.len, 1);
}
