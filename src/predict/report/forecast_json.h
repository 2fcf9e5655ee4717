/*
 * forecast_json.h - a forecast as JSON, which `kchaos plan --json` prints.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_FORECAST_JSON_H
#define PREDICT_REPORT_FORECAST_JSON_H

#include "predict/simulation/forecast.h"
#include "runner/report/render/json_table.h"

/* An int64_t in ns, in seconds. */
#define VALUE_SECONDS(type, member) VALUE_BY(type, member, "n", seconds_json_make)
json_t *seconds_json_make(const void *context, const void *at);

/* A struct expected_outage; null without a claim. */
#define VALUE_EXPECTED(type, member) \
	VALUE_BY(type, member, "expected?", expected_json_make)
json_t *expected_json_make(const void *context, const void *at);
extern const struct json_table expected_table;

extern const struct json_table forecast_table;
void forecast_json(const struct forecast *f, struct strbuf *out);

#endif
