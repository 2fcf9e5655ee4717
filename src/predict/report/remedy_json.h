/*
 * remedy_json.h - the partitions that block a stop and their remedy, in `kchaos what-if --json` and
 * as the file for kafka-reassign-partitions.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_REMEDY_JSON_H
#define PREDICT_REPORT_REMEDY_JSON_H

#include "predict/what_if/restart_advice.h"
#include "runner/report/render/json_table.h"

extern const struct json_table blocking_table, remedy_table, min_isr_change_table;

/* `at` is a struct restart_advice, and `context` as below. */
json_make_fn blocking_json, remedy_json;

/* Of a list of indices in the description; `context` is an array with the name of each topic. */
json_make_fn topic_names_json;

void reassignment_json(const struct remedy *r, struct strbuf *out);

#endif
