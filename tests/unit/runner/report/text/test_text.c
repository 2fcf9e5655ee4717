#include "base/layout.h"
#include "base/str.h"
#include "report_kit.h"
#include "runner/report/text/text_report.h"
#include "unit.h"

static struct report_kit k;
static struct strbuf text;
static struct text_style style;

static void begin(void)
{
	report_kit_begin(&k);
	k.f.observed = true;
	text = (struct strbuf)STRBUF_INIT;
	style = (struct text_style){0};
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&k);
}

static const char *print(void)
{
	report_text(&k.f, &k.v, &style, &text);
	return strbuf_text(&text);
}

static void assert_shows(const char *part)
{
	ck_assert_msg(strstr(print(), part) != NULL, "no\n%s\nin\n%s", part,
		      strbuf_text(&text));
}

static void assert_hides(const char *part)
{
	ck_assert_msg(strstr(print(), part) == NULL, "'%s' in\n%s", part,
		      strbuf_text(&text));
}

SUITE(.setup = begin, .teardown = end);

TEST(the_predicted_outage_stands_beside_the_observed_one)
{
	struct expected_finding x = {
		.rule = "no-leader",
		.outage = message_text("8-11 s"),
		.difference = message_text("outage, checkout: it was shorter")};

	k.workloads[0].phases[1].expected = &x;
	assert_shows("longest  predicted  any out");
	assert_shows("3.80 s     8-11 s");
	assert_shows("\n    outage, checkout: it was shorter\n");
}

TEST(a_cluster_that_others_started_is_named_first)
{
	static char names[2][16] = {"adopted", "companions"};
	static char texts[2][16] = {"shop", "ui, app"};
	static struct param env[] = {{names[0], texts[0], 0}, {names[1], texts[1], 0}};

	assert_hides("--adopt");
	k.run.header.environment = (struct params){env, ARRAY_LEN(env)};
	strbuf_clear(&text);
	ck_assert_msg(str_starts(print(), "on the existing project 'shop' (--adopt); "),
		      "%s", strbuf_text(&text));
	ck_assert_msg(strstr(strbuf_text(&text), "ui, app\n"), "%s", strbuf_text(&text));
}

static const char *const golden[] = {
	"\nphases\n"
	"  phase         from        to  ended by  controller        in sync\n"
	"  1 steady   +0.00 s  +20.00 s  time      kafka1            6 of 6\n"
	"  2 outage  +20.00 s  +80.00 s  time      kafka1 -> kafka2  6 -> 4 of 6\n",

	"\nactions\n"
	"  action       requested  took effect      done  reverted  confirmed by\n"
	"  kill kafka1   +20.00 s     +20.25 s  +20.30 s         -  exited with code 137\n",

	"\ntimeline  (one column is 1.5 s;  █ available  ▒ partly unavailable  ? not measured)\n  seconds                0         15        30        45        60        75\n  phase start            1            2\n  produce checkout       █████████████▒▒▒▒█████████████████████████████████████\n  consume billing        ██████████████████████████████████████████████████████\n  produce metrics        ??????????????????????????????????????????????????????\n  active controller      1111111111111---22222222222222222222222222222222222222\n  smallest ISR payments  333333333333333222222222222222222222222222222222222222\n  nodes running          333333333333333333333333333333333333333333333333333333\n",

	"  checkout (produce)\n"
	"    part            from        to           length  scheduled  never succeeded  reason\n"
	"    payments/0  +20.30 s  +24.10 s  3.80 s ± 200 ms        380               12  no leader\n"
	"        kill kafka1, effective at +20.25 s; _MSG_TIMED_OUT x12\n"
	"        kafka1 (kill at +20.00 s) was the leader of payments/0 until +23.00 s\n"
	"  billing (consume): none\n"
	"  metrics (produce): not measured, because acks=0 has no acknowledgements\n"
	"  reason     meaning\n"
	"  no leader  the partition had no running leader\n",

	"  leader changes of payments\n"
	"        when  old leader  new leader  partitions\n"
	"    +22.00 s  kafka1      none        0\n"
	"    +23.00 s  none        kafka2      0\n",

	"  produce checkout (payments, acks=all, idempotent, 200/s; late is more than 500 ms)\n"
	"    phase        due    in time  late  failed  longest  any out  all out     p50     "
	"p99    max\n"
	"    steady      4000  100.000 %     0       0        -        -        -  4.0 ms  4.0 "
	"ms  20 ms\n"
	"    outage     12000   96.733 %   380      12   3.80 s   3.80 s        -  4.0 ms  4.0 "
	"ms  20 ms\n"
	"    whole run  16000   97.550 %   380      12   3.80 s   3.80 s        -  4.0 ms  4.0 "
	"ms  20 ms\n",

	"\ncontrollers and leaders\n"
	"      from        to   length  controller\n"
	"   +0.00 s  +20.30 s  20.30 s  kafka1 (epoch 4)\n"
	"  +20.30 s  +22.80 s   2.50 s  none\n"
	"  +22.80 s  +80.00 s  57.20 s  kafka2 (epoch 5)\n",

	"  checkout: 16000 produced = 15988 acked + 0 rejected + 12 unknown\n"
	"    lost 0, duplicated 0, reordered 0, unverified 0, unaccounted 0\n"
	"    3 of the unknown were written all the same\n",

	"\nexpectations\n"
	"  ✓  outage     expected longest outage at most 5.00 s (produce)\n"
	"                observed 3.80 s ± 200 ms (checkout, payments/0, at +20.30 s)\n"
	"  ✓  whole run  expected at most 0 lost\n"
	"                observed 0 lost (checkout)\n"
	"\nPASS  minority-outage: every expectation holds\n",
};

LOOP_TEST(each_section_reads_like_this, ARRAY_LEN(golden))
{
	assert_shows(golden[_i]);
}

TEST(the_same_findings_give_the_same_bytes)
{
	struct strbuf again = STRBUF_INIT;

	(void)print();
	report_text(&k.f, &k.v, &style, &again);
	ck_assert_str_eq(strbuf_text(&text), strbuf_text(&again));
	strbuf_release(&again);
}

TEST(the_summary_is_appended_to_what_is_there)
{
	strbuf_addstr(&text, "before");
	ck_assert(str_starts(print(), "before\ntimeline"));
}

TEST(no_line_is_wider_than_100_columns_or_ends_in_a_blank)
{
	char line[1000];

	for (const char *p = print(); *p; p += strlen(line) + 1) {
		size_t n = strcspn(p, "\n");

		ck_assert_uint_lt(n, sizeof(line));
		memcpy(line, p, n);
		line[n] = '\0';
		ck_assert_msg(layout_width(line) <= 100, "'%s'", line);
		ck_assert_msg(n == 0 || line[n - 1] != ' ', "'%s'", line);
	}
}

TEST(colours_come_only_when_wanted)
{
	assert_hides(OWN_ESCAPE);
	strbuf_clear(&text);
	style.colour = true;
	assert_shows(GREEN "PASS" PLAIN "  minority-outage");
}

static const struct {
	enum verdict verdict;
	const char *mark, *word;
} verdicts[] = {
	{VERDICT_PASS, "  ✓  outage", "\nPASS  "},
	{VERDICT_FAIL, "  ✗  outage", "\nFAIL  "},
	{VERDICT_INCONCLUSIVE, "  ?  outage", "\nINCONCLUSIVE  "},
};

LOOP_TEST(a_verdict_has_its_mark_and_its_word, ARRAY_LEN(verdicts))
{
	k.expect_result[0].verdict = verdicts[_i].verdict;
	k.v.overall = verdicts[_i].verdict;
	assert_shows(verdicts[_i].mark);
	strbuf_clear(&text);
	assert_shows(verdicts[_i].word);
}

TEST(an_inconclusive_expectation_says_why)
{
	static char why[] = "no demand";

	k.expect_result[0].verdict = VERDICT_INCONCLUSIVE;
	k.expect_result[0].why.en = why;
	k.expect_result[0].code = CODE_NO_DEMAND;
	k.v = report_kit_told(&k).v;
	assert_shows("at +20.30 s); inconclusive [K904]\n");
	assert_shows(
		"! undecided: longest outage at most 5.00 s (produce) in 'outage'; no demand [K904]\n");
}

LOOP_TEST(a_run_that_ended_before_the_first_fault_says_so_once, 2)
{
	static char why[] = "no demand";

	for (size_t i = 0; i < k.v.len; i++) {
		k.expect_result[i].verdict = VERDICT_INCONCLUSIVE;
		k.expect_result[i].code = _i ? CODE_OVERLOADED : CODE_NO_DEMAND;
		k.expect_result[i].why.en = why;
	}
	k.f.overloaded = _i ? "slow" : NULL;
	k.v = report_kit_told(&k).v;
	report_text_short(&k.f, &k.v, &style, &text);
	ck_assert_msg((strstr(strbuf_text(&text), "\n  ! undecided: ") == NULL) == _i,
		      "%s", strbuf_text(&text));
}

TEST(a_number_close_to_its_limit_says_so)
{
	k.expect_result[1].close = true;
	assert_shows("observed 0 lost (checkout) (within its error bar of the limit)\n");
}

TEST(no_expectations_is_said_too)
{
	k.v.len = 0;
	assert_shows(
		"\nexpectations\n  The scenario has no expectations, so there is no verdict.\n");
}

TEST(one_late_record_of_a_million_is_not_100_percent)
{
	k.scheduled_load[0][0].due = 1000000;
	k.scheduled_load[0][0].served = 999999;
	assert_shows("99.999 %");
}

TEST(a_phase_that_was_cut_off_says_so)
{
	k.phases[1].ended = false;
	assert_shows("+80.00 s  cut off  ");
}

TEST(a_long_name_of_a_phase_leaves_the_columns_on_their_line)
{
	static char name[] = "Останавливаем два узла из трёх и ждём нового лидера";
	char *was = k.run.header.plan.phases[1].name;

	k.run.header.plan.phases[1].name = name;
	assert_shows(
		"  2 Останавливаем два узла из трёх и ж…  +20.00 s  +80.00 s  time      kafka1 "
		"-> kafka2  6 -> 4 of 6\n");
	k.run.header.plan.phases[1].name = was;
}

TEST(a_phase_that_did_not_begin_says_so)
{
	k.phases[1] = (struct phase_finding){0};
	assert_shows("  2 outage        -         -  did not start\n");
}

TEST(an_open_window_has_no_end)
{
	k.windows[0].outage.open = true;
	assert_shows("payments/0  +20.30 s  open at the end");
}

TEST(a_window_without_a_begin_has_none)
{
	k.windows[0].unstarted = true;
	assert_shows("payments/0  before the measurement  +24.10 s");
}

TEST(a_window_nobody_can_explain_says_so)
{
	k.windows[0].attribution = (struct attribution){0};
	k.windows[0].outage.action = -1;
	assert_shows("  no leader\n        _MSG_TIMED_OUT x12\n");
	k.windows[0].why.reason = REASON_UNKNOWN;
	assert_shows("unexplained; _MSG_TIMED_OUT x12\n");
}

TEST(a_split_that_is_not_known_is_not_shown)
{
	k.windows[0].attribution.cluster_share_ns = NEVER;
	k.windows[0].attribution.client_share_ns = NEVER;
	assert_shows(
		"  no leader\n        kill kafka1, effective at +20.25 s; _MSG_TIMED_OUT x12\n");
}

/* How often `part` is in the summary. */
static size_t times_shown(const char *part)
{
	size_t n = 0;

	for (const char *p = print(); (p = strstr(p, part)); p += strlen(part))
		n++;
	return n;
}

TEST(windows_with_one_reason_tell_what_it_rests_on_once)
{
	struct window two[2] = {k.windows[0], k.windows[0]};

	k.workloads[0].windows = two;
	k.workloads[0].n_windows = 2;
	ck_assert_uint_eq(times_shown("was the leader of payments/0"), 1);
	strbuf_clear(&text);
	ck_assert_uint_eq(times_shown("  no leader\n        kill kafka1"), 2);
}

TEST(another_reason_tells_what_it_rests_on)
{
	struct window two[2] = {k.windows[0], k.windows[0]};

	two[1].why.reason = REASON_NO_QUORUM;
	k.workloads[0].windows = two;
	k.workloads[0].n_windows = 2;
	ck_assert_uint_eq(times_shown("was the leader of payments/0"), 2);
}

TEST(a_failed_action_stands_out)
{
	k.actions[0].failed = true;
	k.actions[0].effective_ns = NEVER;
	style.colour = true;
	assert_shows("  " RED "kill kafka1 failed" PLAIN
		     "   +20.00 s  no confirmed effect  ");
}

TEST(why_an_action_failed_has_its_code)
{
	char code[] = "K607";

	k.actions[0].failed = true;
	k.actions[0].code = code;
	assert_shows("  exited with code 137 [K607]\n");
}

TEST(more_windows_than_are_shown_are_counted)
{
	struct window many[15];

	for (size_t i = 0; i < ARRAY_LEN(many); i++)
		many[i] = k.windows[0];
	k.workloads[0].windows = many;
	k.workloads[0].n_windows = ARRAY_LEN(many);
	assert_shows("    + 3 not shown here; see results.json\n");
}

TEST(lost_records_are_listed)
{
	struct reconciliation *s = &k.reconciliations[0];

	s->tally.lost = 3;
	s->first_lost[0] = (struct lost_record){7, 1, 42, SEC(20), SEC(25.5)};
	s->n_first_lost = 1;
	assert_shows("    lost 3, duplicated 0,");
	strbuf_clear(&text);
	assert_shows(
		"    lost: record 7, partition 1, acknowledged +20.50 s at offset 42\n"
		"    ... and 2 more lost\n");
}

TEST(a_read_back_that_was_incomplete_is_admitted)
{
	k.f.settled = false;
	assert_shows("The verification is missing or incomplete");
}

static const struct {
	uint64_t n;
	const char *want;
} foreign[] = {
	{1,
	 "  1 record in the topics does not belong to this run and was not counted.\n"},
	{2,
	 "  2 records in the topics do not belong to this run and were not counted.\n"}};

LOOP_TEST(records_of_others_are_counted, ARRAY_LEN(foreign))
{
	k.f.foreign = foreign[_i].n;
	assert_shows(foreign[_i].want);
}

TEST(notes_are_told)
{
	static char note[] = "the engine's clock was set";

	k.notes[0].en = note;
	k.f.n_notes = 1;
	assert_shows("\n  the engine's clock was set\n");
}

TEST(a_busy_machine_is_told_with_the_phase_it_was_worst_in)
{
	k.phases[1].contended = 0.83;
	assert_shows(
		"programs of this machine waited for a CPU 41 % of the time (outage: 83 %)");
}

TEST(what_the_kernel_does_not_tell_is_left_out)
{
	k.f.instrument.contended = -1;
	assert_hides("waited for a processor");
}
