/* The examples of the reference are valid. */
#include "base/file.h"
#include "base/mem.h"
#include "model/plan/expectation.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

enum { FILE_MAX = 256 * 1024 };

#define REFERENCE "docs/reference/scenario.md"

static struct strbuf doc;

static void set_up(void)
{
	struct err e = {0};

	ck_assert_int_eq(file_read(REFERENCE, FILE_MAX, &doc, &e), 0);
}

static void tear_down(void)
{
	strbuf_release(&doc);
}

static bool is_valid(const char *text, size_t len, struct strbuf *why)
{
	struct scenario_source src = {
		.path = REFERENCE, .text = text, .len = len, .trust_files = true};
	struct diags d = DIAGS_INIT;
	struct scenario s;
	int rc = scenario_parse(&s, &src, &d);

	diags_text(&d, why);
	scenario_release(&s);
	diags_release(&d);
	return rc == 0;
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(every_whole_scenario_in_the_reference_is_valid)
{
	static const char opens[] = "```yaml\nname:";
	const char *at = strbuf_text(&doc);
	struct strbuf why = STRBUF_INIT;
	size_t n = 0;

	while ((at = strstr(at, opens))) {
		const char *text = at + strlen("```yaml\n"), *end = strstr(text, "```");

		ck_assert_ptr_nonnull(end);
		ck_assert_msg(is_valid(text, (size_t)(end - text), &why), "%s",
			      strbuf_text(&why));
		at = end;
		n++;
	}
	ck_assert_uint_ge(n, 1);
	strbuf_release(&why);
}

/* An expectation's example must be one that its own table accepts. */
LOOP_TEST(every_example_of_an_expectation_is_valid, expect_row_count())
{
	static const char head[] = "name: x\n"
				   "topics: {payments: {}, copies: {}}\n"
				   "workloads:\n"
				   "  checkout: {produce: payments, rate: 200/s}\n"
				   "  copier: {produce: copies, from: payments}\n"
				   "  ledger: {consume: payments, group: ledger}\n";
	const struct expect_row *row = expect_row_at((size_t)_i);
	bool in_phase = row->scope & EXPECT_IN_PHASE;
	char *text = xasprintf(
		"%scluster: {%s}\nphases: [{name: p, for: 1s%s[%s]%s\n", head,
		strcmp(row->name, "healthy") == 0 ? "bootstrap: a:1" : "compose: c.yaml",
		in_phase ? ", expect: " : "}]\nexpect: ", row->example,
		in_phase ? "}]" : "");
	struct strbuf why = STRBUF_INIT;

	ck_assert_msg(is_valid(text, strlen(text), &why), "%s", strbuf_text(&why));
	strbuf_release(&why);
	free(text);
}
