/*
 * status.h - what `kchaos status` saw of a running cluster, for machines. Pure; appends.
 */
#ifndef HELP_STATUS_H
#define HELP_STATUS_H

#include "base/strbuf.h"
#include "model/run/view.h"

struct json_table;

/* Borrowed for the call. */
struct status {
	const struct topology *topology;
	/* hosts whose Docker daemons did not respond, and why; NULL: all did */
	const char *missing;
	const struct view *view;
	int64_t now_ns;       /* on the view's axis */
	const char **process; /* of each node: process_state_name(), or "unknown" */
};

/* An object, which status_table describes (report/render/json_table.h). */
void status_json(const struct status *s, struct strbuf *out);
extern const struct json_table status_table;

#endif
