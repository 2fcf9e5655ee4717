/*
 * check_json.h - expected beside observed as JSON, which `kchaos plan RUN --json` prints.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_CHECK_JSON_H
#define PREDICT_REPORT_CHECK_JSON_H

#include "predict/check/forecast_check.h"

struct json_table;
extern const struct json_table forecast_check_table;
void forecast_check_json(const struct forecast_check *o, struct strbuf *out);

#endif
