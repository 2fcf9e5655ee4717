/*
 * what_if_json.h - a what-if analysis as JSON, which `kchaos what-if --json` prints.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_WHAT_IF_JSON_H
#define PREDICT_REPORT_WHAT_IF_JSON_H

#include "predict/what_if/restart_advice.h"

/* For its schema. */
struct json_table;
extern const struct json_table what_if_table;

void what_if_json(const struct what_if_answer *a, const struct restart_advice *advice,
		  struct strbuf *out);

#endif
