/* The live display on a terminal: what is drawn anew must not wrap. */
#include "cli/live.h"

#include "unit.h"

static const struct {
	const char *text;
	int columns;
	const char *want;
} lines[] = {
	{"phase 1/3\nkafka1 up\n", 80, "phase 1/3\nkafka1 up\n"},
	{"phase 1/3\nkafka1 up\n", 6, "phase \nkafka1\n"},
	{"Кафка отвечает\n", 5, "Кафка\n"}, /* two bytes a letter, one column */
	{"日本語\n", 5, "日本\n"},          /* two columns each */
	{"e\xcc\x81t\xcc\x81X\n", 2, "e\xcc\x81t\xcc\x81\n"},
	{"\033[31mstopped\033[0m*\n", 4, "\033[31mstop\033[0m\n"},
	{"ab\033[32mcd\033[0m", 4, "ab\033[32mcd\033[0m"},
	{"", 4, ""},
};

START_TEST(lines_are_cut_to_the_terminal)
{
	struct strbuf out = STRBUF_INIT;

	live_cut(&out, lines[_i].text, lines[_i].columns);
	ck_assert_str_eq(strbuf_text(&out), lines[_i].want);
	strbuf_release(&out);
}
END_TEST

static Suite *live_suite(void)
{
	Suite *s = suite_create("cli/live");
	TCase *tc = tcase_create("core");

	tcase_add_loop_test(tc, lines_are_cut_to_the_terminal, 0, ARRAY_LEN(lines));
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(live_suite)
