/* What the server is asked for in a large table. */
#include "application/arrival/table_filter.h"
#include "unit.h"

static const struct {
	enum id_form form;
	const char *assigned, *type, *keys, *part;
} filters[] = {
	{ID_TEXT, NULL, "text",
	 "between 'kc5f3a9c01w02n00000000' and 'kc5f3a9c01w02n99999999'", "5f3a9c01"},
	{ID_UUID, NULL, "uuid",
	 "between '5f3a9c01-6b63-4002-8000-000000000000' and '5f3a9c01-6b63-4002-8000-000099999999'",
	 "5f3a9c01"},
	{ID_NUMBER, NULL, "number", "between '7765450200000000' and '7765450299999999'",
	 "77654502"},
	{ID_TEXT, "ORD-20270101-1", "text", "in ( 'ORD-20270101-1')", ""},
	{ID_TEXT, "0f8fad5b-d9cb-469f-a165-70867728950e", "uuid",
	 "in ( '0f8fad5b-d9cb-469f-a165-70867728950e')", ""},
	{ID_TEXT, "17", "", "", ""},
};

LOOP_TEST(a_filter_finds_every_id, ARRAY_LEN(filters))
{
	struct assigned_ids assigned = {0};
	struct table_filter got;

	if (filters[_i].assigned)
		assigned_ids_add(&assigned, filters[_i].assigned, 0);
	got = table_filter_make(&(struct id_series){filters[_i].form, 0x5f3a9c01, 2, 0},
				&assigned);
	ck_assert_str_eq(got.form, filters[_i].type);
	ck_assert_str_eq(got.keys, filters[_i].keys);
	ck_assert_str_eq(got.part, filters[_i].part);
	free(got.keys);
	assigned_ids_release(&assigned);
}
