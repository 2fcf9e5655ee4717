/*
 * markdown.h - the document's Markdown as HTML.
 *
 * It knows what report/document/ writes, and no more: headings, paragraphs, lists of two levels,
 * tables, fences, folded parts (which it unfolds), the picture, emphasis and code. Anything else
 * is text. Pure. Threads: any. Fails: never.
 */
#ifndef REPORT_DOCUMENT_MARKDOWN_H
#define REPORT_DOCUMENT_MARKDOWN_H

#include "base/strbuf.h"

void markdown_to_html(const char *markdown, struct strbuf *out);

#endif
