/* print.c - the frame of the document on paper: one HTML file for A4. */
#include "runner/report/document/sections.h"
#include "runner/report/render/escape.h"
#include "runner/report/series_state.h"

/* A heading stays with its answer, and a caption with its table or quotation. */
static const char print_style[] =
	"@page { size: A4; margin: 15mm 16mm; @bottom-center { content: counter(page); font: 8pt sans-serif } }\n"
	"html { color: #111; background: #fff }\n"
	"body { font: 10pt/1.32 'Liberation Sans', Arial, Helvetica, sans-serif; overflow-wrap: break-word }\n"
	"@media screen { body { max-width: 178mm; margin: 15mm auto; padding: 0 4mm } }\n"
	"@media print { body { margin: 0 } }\n"
	"h1 { font-size: 17pt; margin: 0 0 6pt }\n"
	"h1:not(:first-child) { break-before: page }\n"
	"h2 { font-size: 13pt; margin: 12pt 0 4pt; border-bottom: .5pt solid #888 }\n"
	"h3 { font-size: 10.5pt; margin: 10pt 0 3pt }\n"
	"h1, h2, h3, h2 + pre { break-after: avoid }\n"
	"p + pre, p + table, p + p:has(img) { break-before: avoid }\n"
	"p, ul { margin: 4pt 0 }\n"
	"ul { padding-left: 14pt }\n"
	"li { margin: 2pt 0 }\n"
	"img { display: block; max-width: 100%; max-height: 245mm; margin: auto }\n"
	"code { font: .88em 'DejaVu Sans Mono', Menlo, Consolas, monospace }\n"
	"pre { margin: 3pt 0 6pt; padding: 3pt 5pt; border: .5pt solid #aaa; background: #f6f7f8;\n"
	"  font-size: 8pt; line-height: 1.2; tab-size: 3; white-space: pre-wrap; overflow-wrap: anywhere }\n"
	"table { margin: 4pt 0 6pt; border-collapse: collapse; font-size: 8.5pt; line-height: 1.2 }\n"
	"th, td { padding: 1.5pt 4pt; border: .5pt solid #aaa; text-align: left; vertical-align: top }\n"
	"th { background: #eef0f2 }\n"
	"td.short { white-space: nowrap }\n"
	"table:has(th:nth-child(9)) { font-size: 6.5pt }\n"
	"table:has(th:nth-child(9)) :is(th, td) { padding: 1pt 2pt; white-space: normal }\n"
	"p, li, pre, tr, table { break-inside: avoid }\n";

void write_printable(const struct report_request *t, const struct tree *tree,
		     struct strbuf *out)
{
	xml_tag(out,
		"<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<title>%s</title>\n",
		t->lang == LANG_RU ? "ru" : "en",
		t->len ? plan_title_in(&t->runs[0].f.run->header.plan, t->lang)
		       : t->state->scenario);
	strbuf_addf(out, "<style>\n%s</style>\n</head>\n<body>\n", print_style);
	tree_to_html(tree, true, out);
	strbuf_addstr(out, "</body>\n</html>\n");
}
