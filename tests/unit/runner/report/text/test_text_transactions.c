#include "base/strbuf.h"
#include "report_kit.h"
#include "runner/report/sections/records_story.h"
#include "runner/report/sections/sentences.h"
#include "runner/report/text/text_report.h"
#include "unit.h"

static struct report_kit kit;
static struct strbuf out;

static struct transactions_finding writer = {.committed = 27,
					     .aborted = 1,
					     .torn = 1,
					     .commit_p50_ns = 20 * NS_PER_MS,
					     .commit_max_ns = 3 * NS_PER_S,
					     .blocked_ns = 3 * NS_PER_S,
					     .blocked_at_ns = SEC(17),
					     .first_broken = {{.first = 100,
							       .next = 150,
							       .outcome = OUTCOME_ACKED,
							       .records = 50,
							       .found = 12,
							       .begin_ns = SEC(16),
							       .done_ns = SEC(17)}},
					     .n_first_broken = 1};

static void setup(void)
{
	report_kit_begin(&kit);
	kit.f.transactions = &writer;
	kit.f.n_transactions = 1;
	out = (struct strbuf)STRBUF_INIT;
}

static void teardown(void)
{
	strbuf_release(&out);
	report_kit_end(&kit);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_workload_has_one_line)
{
	struct message line = sentence_transactions(&kit.f, &writer);

	ck_assert_str_eq(
		line.en,
		"checkout: 27 transactions committed, 1 aborted, 1 torn; no commit for "
		"3.00 s from +12.00 s");
	ck_assert_msg(strstr(line.ru,
			     "ни одной фиксации в течение 3,00 с, начиная с +12,00 с") !=
			      NULL,
		      "%s", line.ru);
}

TEST(a_torn_transaction_is_shown_with_what_is_left_of_it)
{
	struct text_style style = {.width = 200};

	report_text(&kit.f, &kit.v, &style, &out);
	ck_assert_msg(
		strstr(strbuf_text(&out),
		       "committed, but 12 of 50 records can be read: records 100 to 149") !=
			NULL,
		"%s", strbuf_text(&out));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&out), "at most 3.00 s"));
}

TEST(the_short_report_has_the_line)
{
	struct text_style style = {.width = 100};

	report_text_short(&kit.f, &kit.v, &style, &out);
	ck_assert_msg(strstr(strbuf_text(&out), "27 transactions committed") != NULL,
		      "%s", strbuf_text(&out));
}
