#include "base/inert.h"
#include "base/layout.h"
#include "unit.h"

#include <string.h>

static const struct {
	const char *text, *inert;
} texts[] = {
	{"заказы 🙂\tas it is\r\n", "заказы 🙂\tas it is\r\n"},
	{RED "ours" PLAIN, "\033[31mours\033[0m"},
	{"\033[31mtheirs\033[0m \033[38:5:1m\033[Kx\033(B\033[m", "theirs x"},
	{"\033[2J\033]0;title\a\b", "?[2J?]0;title??"},
	{"a\x7f\xc2\x9b", "a\\u007f\\u009b"},
	{"\xe2\x80\xaexy\xe2\x80\xac", "\\u202exy\\u202c"},
	{"caf\xe9 \xd0", "caf\xef\xbf\xbd \xef\xbf\xbd"},
	{"::warning::x\n \t\xc2\xa0::error::y", ": :warning::x\n \t\xc2\xa0: :error::y"},
	{":\033[0m:add-mask::x", ": :add-mask::x"},
	{"a\r::error::x", "a?::error::x"},
	{"at [::1], std::string\n: :", "at [::1], std::string\n: :"},
	{"x ##[error]y ###vso[task]", "x ##\\u005berror]y ###vso\\u005btask]"},
	{"## [a](b) #[c]", "## [a](b) #[c]"},
	{"\033[0Ksection_start:1:a\r\033[0Kb", "section_start:1:a?b"},
};

LOOP_TEST(text_commands_nothing, ARRAY_LEN(texts))
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, texts[_i].text);
	inert_make(&text);
	ck_assert_str_eq(strbuf_text(&text), texts[_i].inert);
	strbuf_release(&text);
}

LOOP_TEST(it_may_come_byte_by_byte, ARRAY_LEN(texts))
{
	struct inert_filter f = {0};
	struct strbuf out = STRBUF_INIT;

	for (const char *p = texts[_i].text; *p; p++)
		inert_add(&f, p, 1, &out);
	inert_end(&f, &out);
	ck_assert_str_eq(strbuf_text(&out), texts[_i].inert);
	strbuf_release(&out);
}

TEST(a_question_without_a_line_end_is_not_held_back)
{
	static const char question[] = "Go on? [y/N] ";
	struct inert_filter f = {0};
	struct strbuf out = STRBUF_INIT;

	inert_add(&f, question, strlen(question), &out);
	ck_assert_str_eq(strbuf_text(&out), question);
	inert_end(&f, &out);
	strbuf_release(&out);
}
