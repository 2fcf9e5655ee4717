/* base/properties.h: escapes and encodings of a file. */
#include "base/file.h"
#include "base/mem.h"
#include "base/properties.h"
#include "scratch.h"
#include "unit.h"

static int load(const char *bytes, size_t len, struct pair_list *out, struct err *e)
{
	char *dir = scratch_dir(), *path = path_join(dir, "p");
	int rc;

	ck_assert_int_eq(file_write_atomic(path, bytes, len, e), 0);
	rc = properties_load(path, out, e);
	free(path);
	free(dir);
	return rc;
}

static const struct {
	const char *text, *value;
} files[] = {
	{"k=gr\\u00FCn", "gr\u00fcn"},
	{"# gr\xfcn\r\nk=v\r\n", "v"},
	{"k=gr\u00fcn", "gr\u00fcn"},
	{"\xEF\xBB\xBFk=v", "v"},
	{"\\u006b=\\u20ac1", "\u20ac1"},
	{"k=\\uD83D\\uDE00", "\U0001F600"},
	{"k=\\uD83D\\u0041", "?A"},
	{"k=\\\\u00fc", "\\u00fc"},
	{"k=\\u00", "u00"},
	{"k \\\n = v", "v"},
};

LOOP_TEST(values_become_utf8, ARRAY_LEN(files))
{
	struct pair_list all = {0};
	struct err e = {0};

	ck_assert_int_eq(load(files[_i].text, strlen(files[_i].text), &all, &e), 0);
	ck_assert_str_eq(pair_list_get(&all, "k"), files[_i].value);
	pair_list_release(&all);
}

LOOP_TEST(utf16_is_read_by_its_mark, 2)
{
	SCOPED(pair_list_release) struct pair_list all = {};
	struct err e = {};

	ck_assert_int_eq(load(_i ? "\xFE\xFF\0k\0=\x04\x4F" : "\xFF\xFEk\0=\0\x4F\x04", 8,
			      &all, &e),
			 0);
	ck_assert_str_eq(pair_list_get(&all, "k"), "\u044f");
}

LOOP_TEST(what_is_no_utf8_is_refused, 2)
{
	SCOPED(pair_list_release) struct pair_list all = {};
	struct err e = {};

	ck_assert_int_eq(load(_i ? "k=gr\xfcn" : "k\0=\0v\0", 6, &all, &e), -1);
	ck_assert_int_eq(e.code, CODE_NO_TEXT);
}
