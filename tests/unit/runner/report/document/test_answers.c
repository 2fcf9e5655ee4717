/* The short document: plain answers, their yes or no, and nothing that was not observed. */
#include "report_kit.h"
#include "runner/report/document/writeup.h"
#include "unit.h"

static struct report_kit k;
static struct strbuf text;
static struct answer_plan answer;
static struct question_plan question;
static bool has_details;
static char kind[32], of[32], yes_if[32];

static void begin(void)
{
	report_kit_begin(&k);
	k.f.observed = true;
	has_details = false;
	text = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&k);
}

/* The only question; about the second phase, in which kafka1 is killed. "": no subject. */
static void ask(const char *its_kind, const char *its_subject, const char *its_condition)
{
	static char asked[] = "What?";
	static int32_t outage[] = {1};

	(void)snprintf(kind, sizeof(kind), "%s", its_kind);
	(void)snprintf(of, sizeof(of), "%s", its_subject);
	(void)snprintf(yes_if, sizeof(yes_if), "%s", its_condition);
	answer = (struct answer_plan){kind, *of ? of : NULL};
	question = (struct question_plan){.ask = asked,
					  .answers = &answer,
					  .n_answers = 1,
					  .yes_if = *yes_if ? yes_if : NULL,
					  .phases = {outage, 1}};
	k.run.header.plan.questions = &question;
	k.run.header.plan.n_questions = 1;
}

static const char *document(enum lang lang)
{
	static char dir[] = "my runs/kept";
	struct loaded_run run = {.dir = dir, .run = k.run, .f = k.f, .v = k.v};
	struct report_request t = {
		.runs = &run, .len = 1, .lang = lang, .is_verbose = has_details};
	struct err e = {0};

	strbuf_clear(&text);
	ck_assert_int_eq(writeup_md(&t, &text, &e), 0);
	return strbuf_text(&text);
}

static void check_says(enum lang lang, const char *words)
{
	ck_assert_msg(strstr(document(lang), words), "not in it: %s\n%.3000s", words,
		      strstr(strbuf_text(&text), "kchaos:end course"));
}

SUITE(.setup = begin, .teardown = end);

TEST(an_outage_is_one_sentence_with_its_reason)
{
	ask("outage", "checkout", "served");
	check_says(
		LANG_EN,
		"What?\n\n**Yes, after a pause.** The producer `checkout` was unable to write to some partitions for up to 3.80 s: at first the partition had no running leader; then the cluster was ready, but the client had yet to notice it and retry.\n\n<!-- kchaos:end");
	has_details = true;
	check_says(
		LANG_EN,
		"What?\n\n**Yes, after a pause.** The producer `checkout` was unable to write to some partitions for up to 3.80 s, from +20.30 s to +24.10 s: at first the partition had no running leader; then the cluster was ready, but the client had yet to notice it and retry.\n\n");
	check_says(
		LANG_RU,
		"**Да, после перерыва.** Продюсер `checkout` не мог писать в часть партиций: сначала ");
	check_says(LANG_RU, "; простой длился до 3,80 с (от +20,30 с до +24,10 с).");
}

TEST(an_outage_without_an_end_is_no_yes)
{
	k.windows[0].outage.open = true;
	k.windows[0].outage.to_earliest_ns = SEC(60);
	k.windows[0].outage.to_ns = SEC(85);
	k.any[0].to_ns = outage_end_ns(&k.windows[0].outage);
	ask("outage", "checkout", "served");
	check_says(
		LANG_EN,
		"**Only in part.** The producer `checkout` was unable to write to some partitions until the end of the run: ");
}

TEST(a_question_without_a_condition_gets_neither_yes_nor_no)
{
	ask("outage", "checkout", "");
	check_says(LANG_EN, "What?\n\nThe producer `checkout` was ");
}

TEST(what_is_not_acknowledged_is_not_known_to_go_on)
{
	ask("outage", "metrics", "served");
	check_says(LANG_EN, "**Not known.** metrics writes with acks=0");
}

TEST(a_phase_that_was_cut_off_is_no_yes)
{
	static const char *const conditions[] = {"served", "quorum", "healthy"};

	k.phases[1].ended = false;
	for (size_t i = 0; i < ARRAY_LEN(conditions); i++) {
		ask("outage", "checkout", conditions[i]);
		check_says(LANG_EN, "What?\n\n**Not known.** ");
	}
}

TEST(without_monitoring_no_quorum_is_known)
{
	ask("controller", "", "quorum");
	check_says(
		LANG_EN,
		"**Yes.** kafka2 became the active controller after 2.50 s without one.");
	has_details = true;
	check_says(
		LANG_EN,
		"**Yes.** At +22.80 s, kafka2 (epoch 5; each election begins a new one) became the active controller, after 2.50 s without one.");
	k.f.observed = false;
	check_says(LANG_EN, "**Not known.** No answer: the run has no monitoring data.");
}

static const struct {
	uint64_t lost, duplicated, unverified;
	const char *intact, *defects;
} records[] = {
	{0, 0, 0,
	 "**Yes.** All 15988 acknowledged records of kchaos' client `checkout` are there, once and in order.",
	 "**No.** All"},
	{3, 0, 0, "**No.** checkout: 3 of 15988 acknowledged records were lost.",
	 "**Yes.** checkout: 3"},
	{0, 2, 0, "**Yes.** checkout: none of the 15988",
	 "**No loss among the records of kchaos' client `checkout`, but duplicates.** checkout: none of the 15988"},
	{0, 0, 7, "**Not known.** checkout: of 15988",
	 "**Not known.** checkout: of 15988"},
};

LOOP_TEST(yes_and_no_follow_the_direction_of_the_question, ARRAY_LEN(records))
{
	k.reconciliations[0].tally.lost = records[_i].lost;
	k.reconciliations[0].tally.duplicated = records[_i].duplicated;
	k.reconciliations[0].tally.unverified = records[_i].unverified;
	k.reconciliations[0].tally.reordered = 0;
	ask("settlement", "checkout", "intact");
	check_says(LANG_EN, records[_i].intact);
	ask("settlement", "checkout", "defects");
	check_says(LANG_EN, records[_i].defects);
}

TEST(replicas_that_were_not_compared_are_not_the_same)
{
	ask("replicas", "", "intact");
	check_says(LANG_EN, "**Not known.** The replicas were not compared");
}

TEST(all_is_well_only_if_it_was_seen)
{
	ask("health", "", "healthy");
	check_says(LANG_EN, "**No.** In the end, 2 of 6 replicas were out of sync.");
	k.phases[1].isr_end.in_sync = 6;
	check_says(LANG_EN, "**Not known.** ");
}

TEST(refusals_in_the_log_answer_for_their_topic_only)
{
	static char words[] = "refused writes",
		    line[] = "NotEnoughReplicasException: too few (a.B)";
	static char ours[] = "payments", other[] = "pay";
	struct log_pattern_row row = {.phase = 1,
				      .node = 2,
				      .words = {.en = words},
				      .count = 54,
				      .first_ns = SEC(26),
				      .last_ns = SEC(28),
				      .subject = LOG_ABOUT_REFUSED_WRITE,
				      .line = line,
				      .topic = ours};

	k.f.log_patterns = &row;
	k.f.n_log_patterns = 1;
	ask("errors", "checkout", "");
	check_says(
		LANG_EN,
		"By its log, kafka2 refused writes with `NotEnoughReplicasException`.");
	has_details = true;
	check_says(
		LANG_EN,
		"kafka2 refused writes 54 times in these phases with `NotEnoughReplicasException`");
	check_says(LANG_EN, "```\nNotEnoughReplicasException: too few\n```");
	has_details = false;
	row.topic = other;
	ck_assert_ptr_null(strstr(document(LANG_EN), "NotEnoughReplicas"));
}

TEST(a_step_has_its_command_its_cluster_and_an_answer)
{
	check_says(
		LANG_EN,
		"## Phase 2: outage\n\n```\n# kchaos did the same through the API of Docker:\ndocker compose kill kafka1\n");
	check_says(LANG_EN,
		   "question-of-phase-2 -->\nThe producer `checkout` was unable");
	check_says(LANG_EN, "## The whole run");
	check_says(LANG_EN, "### Was anything lost, duplicated or reordered?");
	ck_assert_ptr_null(strstr(document(LANG_EN), "question-of-phase-1"));
	ck_assert_ptr_null(strstr(document(LANG_EN), "## Chronology"));
}

TEST(a_failed_action_is_not_shown_as_a_command)
{
	k.actions[0].failed = true;
	check_says(LANG_EN, "**Done:** kafka1 killed (the action failed).");
	ck_assert_ptr_null(strstr(document(LANG_EN), "docker compose"));
}

TEST(a_question_about_an_earlier_step_is_not_put_under_a_later_one)
{
	static int32_t steady[] = {0};
	struct question_plan both[2];

	ask("outage", "checkout", "served");
	both[0] = both[1] = question;
	both[1].phases = (struct ids){steady, 1};
	k.run.header.plan.questions = both;
	k.run.header.plan.n_questions = 2;
	check_says(LANG_EN, "## Questions and answers");
	ck_assert(strstr(text.buf, "### 1. ") < strstr(text.buf, "## Questions and"));
	ck_assert(strstr(text.buf, "### 2. ") > strstr(text.buf, "## Questions and"));
}

TEST(the_commands_have_the_seed_and_the_whole_path)
{
	k.run.header.plan.seed = 77;
	check_says(LANG_EN,
		   " --seed 77\nkchaos report 'my runs/kept' --format md --verbose -o ");
}
