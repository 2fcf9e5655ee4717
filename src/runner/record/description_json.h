/*
 * description_json.h - a description of the cluster (model/cluster/description.h) as JSON, and back. Both
 * directions use one table.
 *
 * Owner: the caller releases the result, also after a failure. Threads: pure functions. Fails:
 * reading, with kind ERR_USAGE; the text names the member.
 */
#ifndef RECORD_DESCRIPTION_JSON_H
#define RECORD_DESCRIPTION_JSON_H

#include "base/err.h"
#include "model/cluster/description.h"
#include "runner/record/json_layout.h"

/* On one line, or indented. Caller frees. */
char *description_to_json(const struct description *d, bool indented);

/* Reads `n` bytes; `d` is overwritten. */
int description_from_json(struct description *d, const char *text, size_t n,
			  struct err *e);

/* The table of both directions. */
const struct json_layout *description_layout(void);

#endif
