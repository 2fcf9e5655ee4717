/* JUnit XML, TAP and CSV of hand-made findings. Real run directories: tests/replay/reports/ci.sh. */
#include "reference_kit.h"
#include "report_kit.h"
#include "runner/report/ci/ci.h"
#include "runner/report/render/escape.h"
#include "unit.h"

#include <inttypes.h>

static struct report_kit k;
static struct strbuf text;

static void begin(void)
{
	report_kit_begin(&k);
	text = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&k);
}

static const char *told_as(report_fn *report)
{
	struct loaded_run run = report_kit_told(&k);
	struct report_request t = {.runs = &run, .len = 1};
	struct err e = {0};

	strbuf_clear(&text);
	ck_assert_int_eq(report(&t, &text, &e), 0);
	return strbuf_text(&text);
}

#define HAS(text, part) \
	ck_assert_msg(strstr(text, part) != NULL, "no '%s' in: %s", part, text)

/* The kit's expectations are rows of a const plan: a test that changes one has its own. */
static struct expect_plan own[2];

static void own_expectations(void)
{
	for (size_t i = 0; i < ARRAY_LEN(own); i++) {
		own[i] = *k.expect_result[i].expect;
		k.expect_result[i].expect = &own[i];
	}
}

/* ---- plain text and XML ---- */

static const struct {
	const char *text, *plain;
} plains[] = {
	{"as it is ±", "as it is ±"},
	{"tab\tand\nline", "tab\tand\nline"},
	{"\x1b[31mred\x1b[0m", "red"},
	{"a\xe2\x80\xae"
	 "b\xe2\x80\xac",
	 "ab"}, /* right to left, and its end */
	{"a\x01\x08\x0b\x7f\xc2\x85z", "az"},
	{"\xff", "\xef\xbf\xbd"},
	{"cut \xd0", "cut \xef\xbf\xbd"},
	{"\xed\xa0\x80", "\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd"}, /* half of a pair */
	{"x\xef\xbf\xbey", "xy"},                                 /* U+FFFE */
	{"\xf0\x9f\x94\xa5", "\xf0\x9f\x94\xa5"},
	{"", ""},
};

SUITE(.setup = begin, .teardown = end);

LOOP_TEST(what_is_no_text_does_not_come_through, ARRAY_LEN(plains))
{
	char *plain = plain_text(plains[_i].text);

	ck_assert_str_eq(plain, plains[_i].plain);
	free(plain);
}

TEST(nothing_in_a_text_is_markup)
{
	xml_text(&text, "]]> <b a=\"1\">&amp;</b>");
	xml_attr(&text, "n", "<\"'&\n\t>");
	xml_attr(&text, "none", NULL);
	ck_assert_str_eq(strbuf_text(&text),
			 "]]&gt; &lt;b a=\"1\"&gt;&amp;amp;&lt;/b&gt; "
			 "n=\"&lt;&quot;'&amp;&#10;&#9;&gt;\"");
}

TEST(numbers_in_markup_are_those_of_printf)
{
	xml_tag(&text, "<%s %d %zu %" PRIu64 " %" PRId64 " %u %.3f %g 5 %%>", "a&b", -3,
		SIZE_MAX, UINT64_MAX, INT64_MIN, UINT32_MAX, 1.5, 0.25);
	ck_assert_str_eq(strbuf_text(&text),
			 "<a&amp;b -3 18446744073709551615 18446744073709551615 "
			 "-9223372036854775808 4294967295 1.500 0.25 5 %>");
}

/* ---- JUnit ---- */

TEST(each_expectation_is_a_case_of_its_phase)
{
	const char *xml = told_as(report_junit);

	HAS(xml, "<testsuites name=\"kchaos minority-outage\" tests=\"2\" failures=\"0\" "
		 "errors=\"0\" skipped=\"0\" time=\"80.000\">");
	HAS(xml, "<testsuite name=\"minority-outage: outage\" tests=\"1\" failures=\"0\" "
		 "errors=\"0\" skipped=\"0\" time=\"60.000\" "
		 "timestamp=\"2026-11-22T04:10:25\">");
	HAS(xml, "classname=\"minority-outage.outage\" name=\"outage: {at_most: 5s}\" "
		 "time=\"60.000\"");
	HAS(xml,
	    "classname=\"minority-outage.whole run\" name=\"lost: 0\" time=\"20.000\"");
	HAS(xml, "observed 3.80 s ± 200 ms (checkout, payments/0, at +20.30 s)");
	ck_assert_ptr_null(strstr(xml, "minority-outage: steady")); /* expects nothing */
}

TEST(cases_share_the_run_also_if_the_whole_run_has_none)
{
	own_expectations();
	own[1].phase = own[0].phase;
	k.f.end_ns += NS_PER_MS;
	told_as(report_junit);
	HAS(strbuf_text(&text), "name=\"outage: {at_most: 5s}\" time=\"40.000\"");
	HAS(strbuf_text(&text), "name=\"lost: 0\" time=\"40.001\"");
	HAS(strbuf_text(&text), "tests=\"0\" failures=\"0\" errors=\"0\" skipped=\"0\" "
				"time=\"0.000\"");
}

TEST(a_failure_says_what_was_expected_observed_and_why)
{
	k.expect_result[0].verdict = VERDICT_FAIL;
	k.expect_result[0].close = true;
	own_expectations();
	own[0].line = 41;
	told_as(report_junit);
	HAS(strbuf_text(&text), "tests=\"2\" failures=\"1\" errors=\"0\"");
	HAS(strbuf_text(&text), " line=\"41\">\n      <failure type=\"expectation\" "
				"message=\"observed 3.80 s ± 200 ms");
	HAS(strbuf_text(&text),
	    ">expected longest outage at most 5.00 s (produce)\nobserved 3.80 s ± 200 ms (checkout, payments/0, at +20.30 s) (within its error bar of the limit)\n");
	HAS(strbuf_text(&text),
	    "demand: checkout, 12000 due = 11608 succeeded in time + 380 late + 0 rejected + "
	    "12 unknown; errors: _MSG_TIMED_OUT x12\n");
	HAS(strbuf_text(&text),
	    "outage: checkout, payments/0, from +20.20 s to +24.20 s: 3.80 s ± 200 ms, no "
	    "leader; kafka1 (kill at +20.00 s) was the leader of payments/0 until +23.00 s; "
	    "errors: _MSG_TIMED_OUT x12\nHint: the run shows no setting that "
	    "decides `outage`; `kchaos report` lists each outage with its evidence and errors\n"
	    "</failure>");
}

TEST(inconclusive_is_an_error_with_its_reason)
{
	static char why[] = "the generator lagged";

	k.expect_result[1].verdict = VERDICT_INCONCLUSIVE;
	k.expect_result[1].why.en = why;
	k.expect_result[1].code = CODE_GENERATOR_LAGGED;
	told_as(report_junit);
	HAS(strbuf_text(&text), "tests=\"2\" failures=\"0\" errors=\"1\"");
	HAS(strbuf_text(&text), "<error type=\"inconclusive\" message=\"observed 0 lost "
				"(checkout), expected at most 0 lost; inconclusive: the "
				"generator lagged [K906]\">");
}

TEST(the_longest_windows_are_the_evidence)
{
	static const int lengths[] = {1, 3, 2, 4};

	for (size_t i = 0; i < ARRAY_LEN(lengths); i++) {
		k.windows[i] = k.windows[0];
		k.windows[i].outage.from_ns = k.windows[i].outage.from_latest_ns = SEC(
			30);
		k.windows[i].outage.to_earliest_ns = k.windows[i].outage.to_ns = SEC(
			30 + lengths[i]);
		k.windows[i].outage.open = lengths[i] == 4;
	}
	k.workloads[0].n_windows = 4;
	k.expect_result[0].verdict = VERDICT_FAIL;
	told_as(report_junit);
	HAS(strbuf_text(&text), "from +25.00 s to the end: 4.00 s, no leader");
	HAS(strstr(strbuf_text(&text), ": 4.00 s,"), "to +28.00 s: 3.00 s, no leader");
	HAS(strstr(strbuf_text(&text), ": 3.00 s,"), "to +27.00 s: 2.00 s, no leader");
	ck_assert_ptr_null(strstr(strbuf_text(&text), ": 1.00 s,"));
	HAS(strbuf_text(&text), "... and 1 outage not longer than these\n");
}

TEST(lost_records_and_failed_actions_are_evidence)
{
	k.expect_result[1].verdict = VERDICT_FAIL;
	k.reconciliations[0].tally.lost = 5;
	k.reconciliations[0].n_first_lost = 1;
	k.reconciliations[0].first_lost[0] = (struct lost_record){77, 1, 938, SEC(9),
								  SEC(10)};
	k.actions[0].failed = true;
	k.actions[0].code = (char[]){"K607"};
	told_as(report_junit);
	HAS(strbuf_text(&text),
	    "lost: checkout, record 77, partition 1, acknowledged +5.00 s at offset 938\n"
	    "... and 4 more lost\n"
	    "action: kill failed: exited with code 137 [K607]\n");
}

TEST(equal_cases_are_numbered)
{
	own_expectations();
	own[1].phase = 1;
	own[1].text = own[0].text;
	told_as(report_junit);
	HAS(strbuf_text(&text), "name=\"outage: {at_most: 5s}\"");
	HAS(strbuf_text(&text), "name=\"outage: {at_most: 5s} (2)\"");
}

TEST(a_run_that_expects_nothing_is_an_error)
{
	static char none[] = "the scenario has no expectations, so there is no verdict";

	k.v = (struct verdicts){.overall = VERDICT_INCONCLUSIVE,
				.sentence = {.en = none}};
	told_as(report_junit);
	HAS(strbuf_text(&text), "tests=\"1\" failures=\"0\" errors=\"1\"");
	HAS(strbuf_text(&text),
	    "<error type=\"inconclusive\" message=\"the scenario has no expectations, so there is no verdict\">");
	HAS(told_as(report_tap), "1..1\nnot ok 1 - minority-outage-1, inconclusive: the "
				 "scenario has no expectations, so there is no verdict");
}

TEST(a_phase_that_did_not_begin_took_no_time_and_has_no_windows)
{
	k.phases[1] = (struct phase_finding){.begun = false};
	k.expect_result[0].verdict = VERDICT_INCONCLUSIVE;
	k.scheduled_load[0][1].due = 0;
	told_as(report_junit);
	HAS(strbuf_text(&text), "name=\"outage: {at_most: 5s}\" time=\"0.000\"");
	ck_assert_ptr_null(strstr(strbuf_text(&text), "window:"));
	ck_assert_ptr_null(strstr(strbuf_text(&text), "demand:"));
}

/* ---- TAP ---- */

TEST(a_test_point_has_its_numbers_as_yaml)
{
	k.expect_result[0].verdict = VERDICT_FAIL;
	own_expectations();
	own[0].line = 41;
	told_as(report_tap);
	HAS(strbuf_text(&text),
	    "TAP version 13\n1..2\nnot ok 1 - minority-outage, outage, "
	    "outage: {at_most: 5s}\n  ---\n  verdict: \"fail\"\n"
	    "  expected: \"longest outage at most 5.00 s (produce)\"\n");
	HAS(strbuf_text(&text),
	    "\n  line: 41\n  evidence:\n    - \"demand\\x3a checkout, 12000");
	HAS(strbuf_text(&text), "\n  ...\nok 2 - minority-outage, whole run, lost: 0\n");
}

TEST(a_name_is_no_directive)
{
	static char name[] = "lost: 0 # TODO \\ later\nok 9";

	own_expectations();
	own[1].text = name;
	HAS(told_as(report_tap), "whole run, lost: 0 \\# TODO \\\\ later ok 9\n");
}

/* ---- CSV ---- */

static void begin_rates(void)
{
	k.f.bucket_ns = SEC(60);
	k.f.n_buckets = 2;
	for (size_t w = 0; w < 3; w++) {
		k.workloads[w].rates = k.rates[w];
		for (size_t b = 0; b < 2; b++)
			k.rates[w][b] = (struct rate){
				.p50_ns = -1, .p99_ns = -1, .max_ns = -1};
	}
	k.rates[0][1] = (struct rate){9, 5, 2, 1, 1, 4000000, 20500000, 30000000};
}

TEST(a_row_is_a_bucket_of_a_workload)
{
	begin_rates();
	told_as(report_csv);
	HAS(strbuf_text(&text), "run,scenario,t_s,length_s,phase,workload,plane,topic,"
				"measurable,due,served,late,rejected,unknown,p50_ms,");
	HAS(strbuf_text(&text),
	    "minority-outage-1,minority-outage,60.000,20.000,outage,checkout,produce,"
	    "payments,yes,9,5,2,1,1,4.000,20.500,30.000\r\n");
	HAS(strbuf_text(&text), "minority-outage-1,minority-outage,0.000,60.000,steady,"
				"metrics,produce,payments,no,0,0,0,0,0,,,\r\n");
}

static const struct {
	const char *name, *cell;
} cells[] = {
	{"=1+1", ",'=1+1,"},    {"@x", ",'@x,"},      {"-a,\"b\"", ",\"'-a,\"\"b\"\"\","},
	{"a\nb", ",\"a\nb\","}, {"plain", ",plain,"},
};

LOOP_TEST(a_name_is_no_formula_and_no_other_cell, ARRAY_LEN(cells))
{
	struct workload_plan *w = k.run.header.plan.workloads;
	char *name = w[0].name, own_name[16];

	begin_rates();
	(void)snprintf(own_name, sizeof(own_name), "%s", cells[_i].name);
	w[0].name = own_name;
	told_as(report_csv);
	w[0].name = name;
	HAS(strbuf_text(&text), cells[_i].cell);
}

TEST(the_columns_are_documented)
{
	struct strbuf columns = STRBUF_INIT;

	report_csv_reference(&columns);
	reference_block("docs/reference/reports.md", "columns", strbuf_text(&columns));
	strbuf_release(&columns);
}
