/*
 * history_json.h - what `kchaos history --json` prints.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_JSON_HISTORY_JSON_H
#define REPORT_JSON_HISTORY_JSON_H

#include "runner/analyse/history/history.h"
#include "runner/report/render/json_table.h"

struct histories {
	struct history *at;
	size_t len;
};

extern const struct json_table histories_table;
void histories_json(const struct findings *f, const struct histories *all,
		    struct strbuf *out);

#endif
