/*
 * page.h - a run as one HTML file to look at: verdict, picture and timeline, and the rest folded. No network, no second file.
 *
 * Everything is written as plain HTML here and can be read and printed without a script; the script
 * (page.js) adds zoom, values under the pointer and the evidence beside the timeline. Texts from outside are
 * escaped. Pure: the same run directories give the same bytes. Several runs: a section each.
 */
#ifndef REPORT_HTML_PAGE_H
#define REPORT_HTML_PAGE_H

#include "runner/report/loaded_run.h"

int page_html(const struct report_request *t, struct strbuf *out, struct err *e);

#endif
