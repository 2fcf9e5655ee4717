/* Which differences between two readings of a store count as changes. */
#include "application/stores/row.h"
#include "application/stores/script.h"
#include "application/stores/snapshot.h"
#include "base/mem.h"
#include "base/secret.h"
#include "unit.h"

#define NOW_S                1800000000
#define TABLE(name, columns) TABLE_MARK "shop\t" name "\n" COLUMNS_MARK columns "\n"
#define BALANCES             TABLE("balances", "account\tcents\tupdated_at")
#define DOCUMENTS            TABLE("orders", "id\tbody")

static const struct {
	const char *before, *after, *change;
} readings[] = {
	{BALANCES "a\t10\t1\nb\t5\t1\n", BALANCES "b\t5\t2\na\t10\t2\n", ""},
	{BALANCES "a\t10\t1\nb\t5\t1\n", BALANCES "b\t5\t2\na\t20\t2\n",
	 "1 balances: account=a, cents=10 > account=a, cents=20"},
	{BALANCES "a\t10\t1\n", BALANCES "a\t10\t1\na\t10\t1\n",
	 "1 balances:  > account=a, cents=10"},
	{BALANCES "a\t10\t1\n", "", "1 balances: account=a, cents=10 > "},
	{BALANCES "a\t10\t1\n", LARGE_MARK "shop\tbalances\n", ""},
	{DOCUMENTS "1\tx\n", DOCUMENTS "2\tx\n", ""},
	{DOCUMENTS "1\tx\n", DOCUMENTS "1\tx\n2\tx\n", "1 orders:  > id=2, body=x"},
	{DOCUMENTS
	 "1\t{\"version\": 1, \"t\": \"2027-01-04T10:00:00.1\", \"u\": 1800000000123}\n",
	 DOCUMENTS
	 "1\t{\"version\": 2, \"t\": \"2027-01-04T10:00:09.25\", \"u\": 1800000009456}\n",
	 ""},
	{DOCUMENTS "1\t1000000000\n", DOCUMENTS "1\t1000000010\n",
	 "1 orders: id=1, body=1000000000 > id=1, body=1000000010"},
	{DOCUMENTS "", DOCUMENTS "1\tduplicate\n", "bookkeeping"},
	{"", TABLE("AuditLog", "id\tbody") "1\tx\n", "bookkeeping"},
	{"", TABLE("catalog", "id\tapi_token") "1\thunter2\n",
	 "1 catalog:  > id=1, api_token=***"},
};

LOOP_TEST(only_what_a_correct_reader_would_not_change_counts, ARRAY_LEN(readings))
{
	struct store_snapshot before = {0}, after = {0};
	struct table_changes changes = {0};
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&before.text, readings[_i].before);
	strbuf_addstr(&after.text, readings[_i].after);
	store_snapshot_parse(&before, NOW_S);
	store_snapshot_parse(&after, NOW_S);
	store_snapshot_compare(&before, &after, &changes);
	for (size_t i = 0; i < changes.len; i++) {
		const struct table_change *c = &changes.at[i];

		if (c->is_bookkeeping)
			strbuf_addstr(&text, "bookkeeping");
		else
			strbuf_addf(&text, "%zu %s: %s > %s", c->rows, c->table,
				    c->before, c->after);
	}
	ck_assert_str_eq(strbuf_text(&text), readings[_i].change);
	strbuf_release(&text);
	table_changes_release(&changes);
	store_snapshot_release(&before);
	store_snapshot_release(&after);
}

TEST(a_name_of_a_column_is_no_secret)
{
	char *text;

	secret_add_parts("key=product_name");
	free(stored_row_text(
		&(struct stored_row){.columns = "product_name", .values = "tea"}, NULL));
	text = secret_mask_output("product_name=tea");
	ck_assert_str_eq(text, "product_name=tea");
	free(text);
}
