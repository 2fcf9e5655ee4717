/* What happened in a run, in short lines: the longest outages first of all, each with its reason. */
#include "runner/report/sections/story.h"

#include "base/mem.h"
#include "base/str.h"
#include "fake_run.h"
#include "unit.h"

static struct fake k;
static struct story story;
static struct verdicts verdicts;

static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 3);
	(void)fake_phase(&k, "a", 0, 40000);
}

static void teardown(void)
{
	story_release(&story);
	verdicts_release(&verdicts);
	fake_release(&k);
}

/* Partition `p` is out from `from_ms` to `to_ms`. */
static size_t outage(const char *name, int p, int64_t from_ms, int64_t to_ms)
{
	size_t w = fake_producer(&k, name, "t", ACKS_ALL);

	fake_load(&k, w, p, 0, from_ms, 50, 5);
	fake_stalled(&k, w, p, from_ms, to_ms, 50, to_ms);
	fake_load(&k, w, p, to_ms, 40000, 50, 5);
	return w;
}

/* Node 3 is killed at 10 s; node 1 leads its partition from `back_ms` on. */
static void kill_3(int64_t back_ms)
{
	fake_healthy(&k, 3, -1000);
	for (int64_t at = -500; at < 40000; at += 500)
		fake_claim(&k, 1, 1, 2000 + at / 500, at);
	fake_action(&k, "kill", 3, 10000, 10050);
	fake_reach(&k, 3, false, 10100);
	for (int p = 0; p < 3; p++) {
		fake_metadata(&k, 1, 100 + back_ms, back_ms);
		fake_partition(&k, 1, "t", p, p == 2 ? 1 : p + 1, "12", back_ms);
	}
}

static const struct story_line *line(size_t i)
{
	ck_assert_uint_gt(story.len, i);
	return &story.lines[i];
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_late_start_stands_at_its_time)
{
	fake_action(&k, "start", 3, 5000, 35000);
	story_make(&story, fake_analyse(&k));
	ck_assert_str_eq(line(0)->what.en, "kafka3 started (requested at +5.00 s)");
	ck_assert_int_eq(line(0)->at_ns, 35 * NS_PER_S);
}

TEST(a_late_effect_is_named)
{
	fake_action(&k, "cpu", 3, 5000, 15000);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(strstr(line(0)->what.en, "(in effect only from +15.00 s"), "%s",
		      line(0)->what.en);
}

TEST(a_killed_leader_and_what_followed)
{
	(void)outage("checkout", 2, 10000, 19000);
	(void)outage("orders", 2, 10000, 19100);
	kill_3(18900);
	story_make(&story, fake_analyse(&k));
	ck_assert_uint_eq(story.len, 2);
	ck_assert_str_eq(line(0)->what.en, "kafka3 killed (leader of t/2)");
	ck_assert_str_eq(line(0)->what.ru,
			 "kafka3: принудительное завершение (лидер t/2)");
	ck_assert_ptr_null(line(0)->why.en);
	ck_assert_msg(str_starts(line(1)->what.en, "orders, checkout unavailable for 9."),
		      "%s", line(1)->what.en);
	ck_assert_str_eq(line(1)->why.en, "no leader: kafka3 (kill at +10.00 s) was the "
					  "leader of t/2 until +18.90 s");
	ck_assert_int_ge(line(1)->at_ns, line(0)->at_ns);
}

TEST(the_longest_outages_are_told_wherever_they_lie)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);

	for (int64_t at = 0; at < 30000; at += 2000) { /* fifteen short ones first */
		fake_load(&k, w, 0, at, at + 1000, 50, 5);
		fake_stalled(&k, w, 0, at + 1000, at + 2000, 50, at + 2000);
	}
	fake_load(&k, w, 0, 30000, 31000, 50, 5);
	fake_stalled(&k, w, 0, 31000, 39000, 50, 39000);
	fake_load(&k, w, 0, 39000, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(
		str_starts(line(story.len - 1)->what.en, "checkout unavailable for 7."),
		"%s", line(story.len - 1)->what.en);
	ck_assert_uint_gt(story.left_out, 0);
}

TEST(clients_that_come_back_late_are_told_beside_the_reason)
{
	(void)outage("checkout", 2, 10000, 25000);
	kill_3(18900);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(strstr(line(1)->why.en,
			     "until +18.90 s; then client recovery for ") != NULL,
		      "%s", line(1)->why.en);
}

TEST(a_command_is_told_as_it_was_written)
{
	(void)outage("checkout", 2, 10000, 25000);
	fake_action(&k, "command", 3, 10000, 10050);
	params_set(&k.run.header.plan.phases[0].actions[0].params, "on", "kafka3", 0);
	params_set(&k.run.header.plan.phases[0].actions[0].params, "run",
		   "sync\nkafka-reassign-partitions.sh --execute --cancel-everything now",
		   0);
	story_make(&story, fake_analyse(&k));
	ck_assert_str_eq(
		line(0)->what.en,
		"kafka3: command `sync\\nkafka-reassign-partitions.sh --execute --ca…`");
}

/* A storm of two limits, of which the second is drawn. Earlier versions did not record which. */
LOOP_TEST(an_action_of_a_list_is_told_with_its_own_values, 2)
{
	struct action_plan *storm;
	struct event ev = EVENT(ACTION, MS(11000));

	fake_healthy(&k, 3, -1000);
	fake_action(&k, "storm", 1, 10000, 20000);
	storm = &k.run.header.plan.phases[0].actions[0];
	for (int64_t kib = 100; kib <= 200; kib += 100) {
		struct action_plan *a = GROW(storm->inner, storm->n_inner);

		a->kind = xstrdup("rate");
		params_set(&a->params, "per_second", "", kib * 1024);
		params_set(&a->params, "from", "controller", 0);
	}
	ev.phase = 0;
	ev.action = 1;
	ev.listed = _i ? 2 : 0;
	ev.step = STEP_REQUESTED;
	ev.name = xstrdup("rate");
	ids_add(&ev.ids, 3);
	ids_add(&ev.others, 1);
	fake_event(&k, ev);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(
		str_starts(
			line(0)->what.en,
			_i ? "network of kafka3 limited to 200 KiB/s on the link with kafka1 ("
			   : "rate kafka3 ("),
		"%s", line(0)->what.en);
}

TEST(a_controller_that_is_back_is_told)
{
	fake_healthy(&k, 3, -1000);
	for (int64_t at = -500; at < 40000; at += 500)
		fake_claim(&k, 1, at < 20000 ? 1 : 2,
			   at > 10000 && at < 20000 ? 2020 : 2000 + at / 500, at);
	story_make(&story, fake_analyse(&k));
	ck_assert_uint_eq(story.len, 1);
	ck_assert_msg(str_starts(line(0)->what.en,
				 "kafka1 became the active controller, after "),
		      "%s", line(0)->what.en);
}

TEST(an_outage_of_uncertain_length_is_told_with_its_bar)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);

	fake_load(&k, w, 0, 0, 10000, 50, 5);
	fake_stalled(&k, w, 0, 19000, 20000, 50, 20000); /* nothing was due before */
	fake_load(&k, w, 0, 20000, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(
		str_starts(line(0)->what.en, "checkout unavailable for 5.37 s ± 4.67 s"),
		"%s", line(0)->what.en);
	ck_assert_int_lt(line(0)->at_ns - k.findings.begin_ns, MS(11000));
}

TEST(a_run_without_anything_has_no_story)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);

	fake_load(&k, w, 0, 0, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	story_make(&story, fake_analyse(&k));
	ck_assert_uint_eq(story.len, 0);
}

TEST(workloads_with_other_outages_get_their_own_figures)
{
	(void)outage("checkout", 2, 10000, 19000);
	(void)outage("orders", 2, 10000, 21000);
	kill_3(18900);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(str_starts(line(1)->what.en, "orders unavailable for 1") &&
			      strstr(line(1)->what.en, "; checkout for "),
		      "%s", line(1)->what.en);
}

TEST(a_loss_without_evidence_has_a_time_and_no_cause)
{
	size_t w = fake_producer(&k, "hasty", "t", ACKS_LEADER);

	for (uint32_t i = 0; i < 800; i++) {
		uint32_t seq = fake_acked(&k, w, 2, 50 * i, 50 * i + 10);

		if (i != 100 && i != 101)
			fake_found(&k, w, seq, 2, i);
	}
	for (int p = 0; p < 3; p++)
		fake_settled(&k, "t", p, true);
	/* The leader changes, but records that were acknowledged before that have survived. */
	kill_3(18900);
	story_make(&story, fake_analyse(&k));
	ck_assert_str_eq(line(0)->what.en, "hasty (acks=1) lost 2 records of t/2, "
					   "acknowledged between +5.01 s and +5.06 s");
	ck_assert_str_eq(line(0)->why.en,
			 "cause not found; in effect then: kill kafka3 at +10.00 s");
}

TEST(a_fatal_error_is_told_and_is_no_artefact)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);
	struct event ev = EVENT(WORKLOAD, MS(20000));
	const struct findings *f;

	fake_load(&k, w, 0, 0, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	ev.name = xstrdup("checkout");
	event_set_fact(&ev, FACT(FATAL_REPLACED, "a gap"));
	fake_event(&k, ev);
	f = fake_analyse(&k);
	story_make(&story, f);
	ck_assert_str_eq(line(0)->what.en,
			 "the client of checkout had 1 fatal error; kchaos replaced the "
			 "producer, which a program must do itself");
	ck_assert_str_eq(line(0)->why.en, "a gap");
	for (size_t i = 0; i < f->n_notes; i++)
		ck_assert_ptr_null(strstr(f->notes[i].en, "artefact"));
}

TEST(late_records_are_told_with_the_active_faults)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);

	fake_load(&k, w, 0, 0, 10000, 50, 5);
	fake_load(&k, w, 0, 10000, 30000, 50, 400);
	fake_load(&k, w, 0, 30400, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	fake_action(&k, "delay", 1, 9900, 9950);
	story_make(&story, fake_analyse(&k));
	ck_assert_msg(str_starts(line(1)->what.en, "checkout: most records were late"),
		      "%s", line(1)->what.en);
	ck_assert_str_eq(line(1)->why.en, "in effect then: delay kafka1 at +9.90 s");
}

/* The remarks on one line each. Caller frees. */
static char *remarks(void)
{
	const struct findings *f = fake_analyse(&k);
	struct strbuf all = STRBUF_INIT;

	verdicts_make(&verdicts, f, false);
	sentences_append_lines(story_remarks(f, &verdicts), &all);
	return strbuf_detach(&all);
}

TEST(who_is_out_at_the_end_is_remarked)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);
	char *all;

	fake_load(&k, w, 0, 0, 30000, 50, 5);
	for (int64_t at = 30000; at < 40000; at += 50)
		(void)fake_failed(&k, w, 0, at, at + 20, OUTCOME_UNKNOWN, -192);
	fake_healthy(&k, 3, -1000);
	all = remarks();
	ck_assert_str_eq(all, "checkout was still unavailable when the run ended\n");
	free(all);
}

TEST(all_nodes_killed_are_no_power_failure)
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);
	struct event ev = EVENT(ACTION, MS(10000));
	char *all;

	fake_load(&k, w, 0, 0, 40000, 50, 5);
	fake_healthy(&k, 3, -1000);
	fake_action(&k, "kill", 1, 10000, 10050);
	ev.phase = ev.action = 0;
	ev.step = STEP_REQUESTED;
	ev.name = xstrdup("kill");
	for (int32_t id = 1; id <= 3; id++)
		ids_add(&ev.ids, id);
	fake_event(&k, ev);
	all = remarks();
	ck_assert_ptr_nonnull(strstr(all, "no power failure"));
	free(all);
}

/* Of one lost record. A loss that fails an expectation is in the verdict. */
static const struct {
	const char *limit;
	int64_t records;
	const char *remark;
} loss_remarks[] = {
	{NULL, 0,
	 "1 acknowledged record of checkout was lost; no expectation is about that\n"},
	{"at_most", 0, ""},
	{"at_most", 5,
	 "checkout (acks=all) lost 1 record; the scenario allows up to 5\n"},
	{"at_least", 1,
	 "the loss of 1 record of checkout is what this scenario is meant to show\n"},
	{"at_least", 2, ""},
};

LOOP_TEST(a_loss_that_is_no_failure_says_why, ARRAY_LEN(loss_remarks))
{
	size_t w = fake_producer(&k, "checkout", "t", ACKS_ALL);
	char *all;

	for (uint32_t i = 0; i < 700; i++) {
		uint32_t seq = fake_acked(&k, w, 0, 50 * i, 50 * i + 5);

		if (i != 300)
			fake_found(&k, w, seq, 0, i);
	}
	for (int p = 0; p < 3; p++)
		fake_settled(&k, "t", p, true);
	fake_healthy(&k, 3, -1000);
	if (loss_remarks[_i].limit)
		params_set(fake_expect(&k, "lost", -1), loss_remarks[_i].limit, "",
			   loss_remarks[_i].records);
	all = remarks();
	ck_assert_str_eq(all, loss_remarks[_i].remark);
	free(all);
}
