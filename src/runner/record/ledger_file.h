/*
 * ledger_file.h - the header of a file with ledger rows (16 bytes), and the data in a file's name.
 *
 *     0  7  "kchaosL"
 *     7  1  kind: 'p' produced, 'c' consumed, 'f' found, 'a' asked, 'v' arrived; without a schedule 'i' intervals,
 *           'l' latencies, 'o' outcomes, 'r' copies, 's' order
 *     8  1  version of the row's layout (LEDGER_VERSION)
 *     9  1  size of a row in bytes
 *    10  6  zero; ignored by readers
 *
 * Plain data, pure functions. Fails: ledger_header_read(), with kind ERR_USAGE.
 */
#ifndef RECORD_LEDGER_FILE_H
#define RECORD_LEDGER_FILE_H

#include "base/err.h"
#include "runner/record/reader.h"

enum { LEDGER_HEADER_BYTES = 16, LEDGER_VERSION = 1 };

void ledger_header_write(uint8_t out[LEDGER_HEADER_BYTES], enum ledger_kind kind);

/* Checks that the file has rows of `kind`, with the size ledger_row_bytes(kind). */
int ledger_header_read(const uint8_t in[LEDGER_HEADER_BYTES], enum ledger_kind kind,
		       struct err *e);

size_t ledger_row_bytes(enum ledger_kind kind);

/* Is it a file in settle/? These have the records that were read back, of all workloads. */
bool ledger_is_readback(enum ledger_kind kind);

/* Gets the kind from a file's name ("checkout-0.produced", "settle/found"). False: not a ledger. */
bool ledger_kind_of(const char *file, enum ledger_kind *out);

/* Splits "checkout-0.produced" into "checkout" (caller frees) and 0. NULL: another name. */
char *ledger_workload_of(const char *file, int *out_member);

#endif
