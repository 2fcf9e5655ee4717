/* The examples of RFC 4648, and both alphabets. */
#include "base/base64.h"
#include "unit.h"

static const struct {
	const char *bytes, *plain, *url;
} examples[] = {
	{"", "", ""},
	{"f", "Zg==", "Zg=="},
	{"fo", "Zm8=", "Zm8="},
	{"foo", "Zm9v", "Zm9v"},
	{"foobar", "Zm9vYmFy", "Zm9vYmFy"},
	{"\xfb\xff\xfe", "+//+", "-__-"},
};

START_TEST(encodes_in_both_alphabets)
{
	const char *bytes = examples[_i].bytes;
	struct strbuf plain = STRBUF_INIT, url = STRBUF_INIT;

	base64_add(&plain, bytes, strlen(bytes));
	strbuf_addstr(&url, "/");
	base64url_add(&url, bytes, strlen(bytes));
	ck_assert_str_eq(strbuf_text(&plain), examples[_i].plain);
	ck_assert_int_eq(url.buf[0], '/');
	ck_assert_str_eq(url.buf + 1, examples[_i].url);
	strbuf_release(&plain);
	strbuf_release(&url);
}
END_TEST

static const struct {
	const char *text, *bytes, *rest;
} texts[] = {
	{"", "", ""},
	{"Z", "", ""},
	{"Zg==", "f", "=="},
	{"Zm8", "fo", ""},
	{"Zm9v\nYmFy", "foo", "\nYmFy"},
	{"+/_-", "\xfb\xff\xfe", ""},
};

START_TEST(decodes_up_to_the_first_other_character)
{
	struct strbuf out = STRBUF_INIT;

	ck_assert_str_eq(base64_read(texts[_i].text, &out), texts[_i].rest);
	ck_assert_uint_eq(out.len, strlen(texts[_i].bytes));
	ck_assert_str_eq(strbuf_text(&out), texts[_i].bytes);
	strbuf_release(&out);
}
END_TEST

static Suite *base64_suite(void)
{
	Suite *s = suite_create("base/base64");
	TCase *tc = tcase_create("base64");

	tcase_add_loop_test(tc, encodes_in_both_alphabets, 0, ARRAY_LEN(examples));
	tcase_add_loop_test(tc, decodes_up_to_the_first_other_character, 0,
			    ARRAY_LEN(texts));
	suite_add_tcase(s, tc);
	return s;
}

UNIT_SUITE(base64_suite)
