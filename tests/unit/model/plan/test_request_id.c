/* The ids of requests, and the search for them. */
#include "base/strbuf.h"
#include "model/plan/request_id.h"
#include "unit.h"

static const enum id_form forms[] = {ID_TEXT, ID_UUID, ID_NUMBER};

static void note_id(void *arg, uint32_t seq)
{
	strbuf_addf(arg, "%u ", seq);
}

static void assert_finds(enum id_form form, const char *text, size_t piece,
			 const char *want)
{
	struct strbuf found = STRBUF_INIT;
	struct id_search search;
	size_t len = strlen(text);

	id_search_init(&search, &(struct id_series){form, 0x5f3a9c01, 2, 0}, note_id,
		       &found);
	for (size_t at = 0; at < len; at += piece)
		id_search_feed(&search, text + at, len - at < piece ? len - at : piece);
	ck_assert_str_eq(strbuf_text(&found), want);
	strbuf_release(&found);
}

LOOP_TEST(ids_look_as_documented, ARRAY_LEN(forms))
{
	static const char *const want[] = {"kc5f3a9c01w02n00000212",
					   "5f3a9c01-6b63-4002-8000-000000000212",
					   "7765450200000212"};
	char id[REQUEST_ID_MAX];

	ck_assert_str_eq(
		request_id_write(id, &(struct id_series){forms[_i], 0x5f3a9c01, 2, 0},
				 212),
		want[_i]);
}

TEST(the_largest_number_fits_into_a_double)
{
	char id[REQUEST_ID_MAX];

	(void)request_id_write(id, &(struct id_series){ID_NUMBER, 599999, 99, 0},
			       99999999);
	ck_assert_int_lt(strtoll(id, NULL, 10), INT64_C(1) << 53);
}

TEST(each_placeholder_is_filled_but_no_variable_of_the_shell)
{
	char *text = request_id_fill("{id}${id} {uuid} {id}",
				     &(struct id_series){ID_TEXT, 1, 0, 0}, 7);

	ck_assert_str_eq(text,
			 "kc00000001w00n00000007${id} {uuid} kc00000001w00n00000007");
	ck_assert(!text_has_placeholder("echo ${id}", ID_TEXT));
	free(text);
}

LOOP_TEST(ids_are_found_in_pieces_of_any_size, ARRAY_LEN(forms))
{
	struct strbuf text = STRBUF_INIT;
	char id[REQUEST_ID_MAX];
	enum id_form form = forms[_i];

	strbuf_addf(&text, "%4090s", "");
	strbuf_addstr(&text, request_id_write(
				     id, &(struct id_series){form, 0x5f3a9c01, 2, 0}, 1));
	strbuf_addstr(
		&text,
		request_id_write(id, &(struct id_series){form, 0x5f3a9c01, 2, 0}, 12));
	strbuf_addf(&text, " %.12s,", id);
	strbuf_addstr(&text, id);
	/* of another workload, and of another run */
	strbuf_addstr(&text, request_id_write(
				     id, &(struct id_series){form, 0x5f3a9c01, 3, 0}, 5));
	strbuf_addstr(&text, request_id_write(
				     id, &(struct id_series){form, 0x5f3a9c02, 2, 0}, 6));
	for (size_t piece = 1; piece < 50; piece++)
		assert_finds(form, text.buf, piece, "1 12 12 ");
	assert_finds(form, text.buf, text.len, "1 12 12 ");
	strbuf_release(&text);
}

TEST(a_uuid_is_found_as_databases_print_it)
{
	assert_finds(
		ID_UUID,
		"5F3A9C01-6B63-4002-8000-000000000003 5f3a9c016b6340028000000000000004",
		7, "3 4 ");
}

TEST(an_id_that_is_cut_off_is_none)
{
	struct strbuf found = STRBUF_INIT;
	struct id_search search;

	assert_finds(ID_TEXT, "kc5f3a9c01w02n0000021,2", 100, "");
	id_search_init(&search, &(struct id_series){ID_TEXT, 0x5f3a9c01, 2, 0}, note_id,
		       &found);
	id_search_feed(&search, "kc5f3a9c01w02n0000", 18);
	id_search_break(&search);
	id_search_feed(&search, "0212", 4);
	ck_assert_uint_eq(found.len, 0);
}

TEST(keys_recur_in_turn_but_only_if_the_workload_has_some)
{
	struct id_series series = {ID_NUMBER, 1, 0, 5};
	char *text = request_id_fill("{\"a\":{key}} ${key} {{key}}", &series, 7);

	ck_assert_str_eq(text, "{\"a\":3} ${key} {{key}}");
	free(text);
	series.keys = 0;
	text = request_id_fill("{key}", &series, 7);
	ck_assert_str_eq(text, "{key}");
	free(text);
}
