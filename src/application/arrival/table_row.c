#include "application/arrival/table_row.h"

#include "base/base.h"
#include "base/str.h"

#include <ctype.h>

static bool column_is_failed_status(const char *column, size_t len)
{
	static const char *const words[] = {"fail",  "error",    "reject", "cancel",
					    "abort", "rollback", "rolled", "compensated"};
	char status[32];

	if (len >= sizeof(status) || strcspn(column, " {@/.\t") < len)
		return false;
	memcpy(status, column, len);
	status[len] = '\0';
	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (str_mentions(status, words[i]))
			return true;
	return false;
}

bool row_marks_failure(const char *row)
{
	for (size_t len; *row; row += len + (row[len] != '\0')) {
		len = strcspn(row, "\t");
		if (column_is_failed_status(row, len))
			return true;
	}
	return false;
}

static int row_digit_value(char digit)
{
	return digit <= '9' ? digit - '0' : tolower((unsigned char)digit) - 'a' + 10;
}

/* MySQL begins one with 0x, PostgreSQL with two backslashes and x. */
const char *row_next_binary(const char *row, struct strbuf *out)
{
	for (const char *end; *row; row = end + (*end != '\0')) {
		end = row + strcspn(row, "\t");
		if (!str_starts(row, "0x") && !str_starts(row, "\\\\x"))
			continue;
		row += strcspn(row, "x") + 1;
		if (row + strspn(row, "0123456789abcdefABCDEF") < end)
			continue;
		strbuf_clear(out);
		for (; end - row >= 2; row += 2)
			strbuf_addch(out, (char)(16 * row_digit_value(row[0]) +
						 row_digit_value(row[1])));
		return end;
	}
	return NULL;
}

void uuid_add_readings(struct strbuf *out, const unsigned char bytes[BINARY_UUID_BYTES])
{
	/* As written, as .NET's Guid, after MySQL's UUID_TO_BIN(id, 1), and as MongoDB's java-legacy. */
	static const unsigned char orders[][BINARY_UUID_BYTES] = {
		{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15},
		{3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15},
		{4, 5, 6, 7, 2, 3, 0, 1, 8, 9, 10, 11, 12, 13, 14, 15},
		{7, 6, 5, 4, 3, 2, 1, 0, 15, 14, 13, 12, 11, 10, 9, 8}};
	static const char digits[] = "0123456789abcdef";

	for (size_t k = 0; k < ARRAY_LEN(orders); k++) {
		strbuf_addch(out, ' ');
		for (size_t i = 0; i < BINARY_UUID_BYTES; i++) {
			unsigned byte = bytes[orders[k][i]];

			if (i >= 4 && i <= 10 && i % 2 == 0)
				strbuf_addch(out, '-');
			strbuf_addch(out, digits[byte / 16]);
			strbuf_addch(out, digits[byte % 16]);
		}
	}
}
