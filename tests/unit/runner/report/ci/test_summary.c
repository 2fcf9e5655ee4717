#include "base/str.h"
#include "report_kit.h"
#include "runner/report/ci/summary.h"
#include "runner/report/render/escape.h"
#include "unit.h"

static struct report_kit k;
static struct strbuf text;

static void begin(void)
{
	report_kit_begin(&k);
	k.f.observed = true;
	text = (struct strbuf)STRBUF_INIT;
}

static void end(void)
{
	strbuf_release(&text);
	report_kit_end(&k);
}

/* Leaves in `text` the paragraph that begins with this title, without it. */
static void write_paragraph(const char *title)
{
	struct strbuf all = STRBUF_INIT;
	const char *at;

	report_markdown(&k.f, &k.v, &all);
	at = strstr(strbuf_text(&all), title);
	ck_assert_ptr_nonnull(at);
	at += strlen(title);
	strbuf_add(&text, at, strcspn(at, "\n") + 1);
	strbuf_release(&all);
}

SUITE(.setup = begin, .teardown = end);

TEST(verdict_and_timeline_come_before_the_details)
{
	static const char *const parts[] = {"\n\n**Verdict: ",   "```\nseconds ",
					    "^ kafka1 killed",   "<details>",
					    "| verdict | phase", "**Set-up.**"};
	const char *at;

	report_markdown(&k.f, &k.v, &text);
	at = strchr(strbuf_text(&text), '\n');
	ck_assert(str_starts(at, parts[0]));
	for (size_t i = 0; i < ARRAY_LEN(parts); i++) {
		at = strstr(at, parts[i]);
		ck_assert_msg(at, "not in its place: %s", parts[i]);
	}
}

TEST(a_wait_is_not_shown_as_a_fault)
{
	k.f.actions[0].traits |= ACTION_WAITS;
	report_markdown(&k.f, &k.v, &text);
	ck_assert_ptr_null(strstr(strbuf_text(&text), "^ "));
	ck_assert_ptr_null(strstr(strbuf_text(&text), "took effect"));
}

TEST(each_phase_is_a_list_of_what_was_seen)
{
	report_markdown(&k.f, &k.v, &text);
	ck_assert_ptr_nonnull(strstr(
		strbuf_text(&text),
		"**2 outage** (+20.0 to +80.0 s)\n\n- kill kafka1 took effect at +20.25 s.\n"
		"- The active controller was kafka1 (epoch 4), then none for 2.50 s "
		"from +20.30 s, then kafka2 (epoch 5) from +22.80 s.\n"
		"- checkout (produce): 96.73 % of 12000 succeeded in time; longest outage 3.80 s ± 200 ms (no leader).\n"
		"- Replicas in sync: 6 of 6 in all topics at the beginning, 4 of 6 at the end.\n\n"
		"### Workloads\n\n- metrics writes with acks=0: nothing is "
		"acknowledged, so its availability is not measurable.\n"));
	ck_assert_ptr_nonnull(strstr(
		strbuf_text(&text),
		"\n- checkout: 16000 produced = 15988 acked + 0 rejected + 12 unknown.\n"
		"  - lost 0, duplicated 0, reordered 0, unverified 0, unaccounted 0.\n"
		"  - 3 of the unknown were written all the same.\n"));
}

TEST(what_is_measured_is_not_said_to_be_without)
{
	for (size_t w = 0; w < k.f.run->header.plan.n_workloads; w++)
		k.f.workloads[w].measurable = true;
	report_markdown(&k.f, &k.v, &text);
	ck_assert_ptr_null(strstr(strbuf_text(&text), "not measurable"));
}

TEST(what_nobody_observed_is_not_answered)
{
	k.f.observed = false;
	report_markdown(&k.f, &k.v, &text);
	ck_assert_ptr_null(strstr(strbuf_text(&text), "active controller was"));
	ck_assert_ptr_null(strstr(strbuf_text(&text), "in sync"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&text), "96.73 %"));
}

TEST(the_set_up_says_how_much_may_fail)
{
	params_set(&k.f.run->header.plan.topics[0].config, "min.insync.replicas", "2", 0);
	effective_settings_add_plan(&k.run.settings, &k.run.header.plan);
	write_paragraph("**Set-up.** ");
	ck_assert_str_eq(
		strbuf_text(&text),
		"3 nodes: 3 brokers, 3 voters. The quorum survives the failure of 1 of 3 voters; if more "
		"fail, no controller can be elected. Topic payments: 2 partitions, 3 replicas, "
		"min.insync.replicas 2. produce checkout (payments, acks=all, idempotent, 200/s; late is "
		"more than 500 ms). checkout (acks=all, 3 replicas, min.insync.replicas 2) can write while "
		"at most 1 of a partition's brokers is down. consume billing (payments; late is more than "
		"2.00 s). billing needs the leader of a partition, and in a consumer group also the broker "
		"that coordinates the group. produce metrics (payments, acks=0, 0/s; late is more than "
		"0.0 ms). metrics (acks=0) needs only the leader, so 2 of a partition's 3 brokers may fail, "
		"as long as a controller can choose new leaders; records that were not yet copied may then be "
		"lost.\n");
	effective_settings_release(&k.run.settings);
	params_release(&k.f.run->header.plan.topics[0].config);
}

TEST(names_of_the_user_make_no_markup)
{
	report_escape(&text, "<script> | `a` *b*\n_c_");
	ck_assert_str_eq(strbuf_text(&text), "\\<script\\> \\| \\`a\\` \\*b\\* \\_c\\_");
}

/* A cell must not end before its row does. */
TEST(each_expectation_is_a_row_of_four_cells)
{
	size_t rows = 0, bars = 0;

	report_markdown(&k.f, &k.v, &text);
	for (const char *at = strstr(strbuf_text(&text), "| verdict | phase");
	     !str_starts(at, "\n**") && *at; at++) {
		bars += *at == '|' && at[-1] != '\\';
		if (*at != '\n' || at[-1] == '\n')
			continue;
		ck_assert_uint_eq(bars, 5);
		bars = 0;
		rows++;
	}
	ck_assert_uint_eq(rows, 2 + k.v.len);
}

TEST(the_same_findings_give_the_same_section)
{
	struct strbuf again = STRBUF_INIT;

	report_markdown(&k.f, &k.v, &text);
	report_markdown(&k.f, &k.v, &again);
	ck_assert_str_eq(strbuf_text(&text), strbuf_text(&again));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&text), "**1 steady**"));
	strbuf_release(&again);
}
