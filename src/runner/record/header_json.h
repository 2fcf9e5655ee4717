/*
 * header_json.h - run.json: the header of a run as JSON, and back.
 *
 * Owner: the caller; run_header_release(), free(). Threads: pure functions. Fails:
 * header_from_json() for a newer format or invalid data, with kind ERR_USAGE.
 */
#ifndef RECORD_HEADER_JSON_H
#define RECORD_HEADER_JSON_H

#include "base/err.h"
#include "model/run/header.h"
#include "runner/record/json_layout.h"

/* Writes it indented, in a fixed order, with a newline at the end. Caller frees. */
char *header_to_json(const struct run_header *h);

/* `h` is overwritten. After a failure it is empty. */
int header_from_json(struct run_header *h, const char *text, size_t n, struct err *e);

extern const struct json_layout plan_layout; /* struct plan */

#endif
