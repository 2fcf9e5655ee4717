/*
 * sweep_page.h - the table of `kchaos sweep` as a page in Markdown.
 * Everything is borrowed. Threads: any. Fails: never.
 */
#ifndef PREDICT_REPORT_SWEEP_PAGE_H
#define PREDICT_REPORT_SWEEP_PAGE_H

#include "predict/simulation/sweep.h"

void sweep_page(const struct sweep_table *t, struct strbuf *out);

#endif
