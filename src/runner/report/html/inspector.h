/*
 * inspector.h - the panel that shows logs, leaders and errors of a selected time, and its data for inspector.js.
 *
 * The data is one JSON object for each run. Its times are milliseconds since the first phase began.
 * Threads: one. Fails: never.
 */
#ifndef REPORT_HTML_INSPECTOR_H
#define REPORT_HTML_INSPECTOR_H

#include "runner/report/html/html.h"

/* Earlier log lines, those of the start, are not on the page. */
#define INSPECTOR_LEAD_NS (5 * NS_PER_S)

/* It is hidden and empty until the script fills it. */
void inspector_write_panel(const struct page *p);
/* Returns the bytes of the run's logs. */
size_t inspector_write_data(const struct page *p);

/* ---- shared by inspector*.c ---- */

/* Each appends members of the object, with a comma behind them. */
size_t inspector_write_logs(const struct page *p);
void inspector_write_leaders(const struct page *p);
void inspector_write_errors(const struct page *p);

/* Appends JSON; the text of each %s is escaped for a string. */
void data_write(struct strbuf *out, const char *fmt, ...) PRINTF_LIKE(2, 3);
/* Appends "name":[items], and releases them. Each item begins with a comma. */
void data_write_list(const struct page *p, const char *name, struct strbuf *items);
long long data_ms(const struct page *p, int64_t at_ns);
/* This run's share of a page's room, in bytes. */
size_t data_room(const struct page *p, size_t page_kib);

#endif
