/*
 * table_row.h - a row as stores/script.h prints it: columns between tabs, and binary ones as hexadecimal digits.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef ARRIVAL_TABLE_ROW_H
#define ARRIVAL_TABLE_ROW_H

#include "base/strbuf.h"

/* Has it a column that is only a status, such as SEND_FAILED or cancelled? */
bool row_marks_failure(const char *row);

/* Sets `out` to the bytes of the next binary column, and returns the rest of the row. NULL: there is none. */
const char *row_next_binary(const char *row, struct strbuf *out);

enum { BINARY_UUID_BYTES = 16 };
/* Appends the UUID as text, once for each usual order of its bytes. */
void uuid_add_readings(struct strbuf *out, const unsigned char bytes[BINARY_UUID_BYTES]);

#endif
