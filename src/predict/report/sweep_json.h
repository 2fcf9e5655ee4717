/*
 * sweep_json.h - the table of `kchaos sweep` as JSON.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_SWEEP_JSON_H
#define PREDICT_REPORT_SWEEP_JSON_H

#include "predict/simulation/sweep.h"

struct json_table;
extern const struct json_table sweep_table_json;
void sweep_json(const struct sweep_table *t, struct strbuf *out);

#endif
