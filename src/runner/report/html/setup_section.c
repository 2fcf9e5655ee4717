/* setup_section.c - the setup, and how to repeat the run. */
#include "runner/report/html/html.h"

#include "base/file.h"
#include "base/mem.h"
#include "model/messages/labels.h"

#include <inttypes.h>

enum { SCENARIO_MOST = 256 * 1024 };

/* The file as it was read; what is longer than any scenario is not shown at all. */
static void setup_write_scenario(const struct page *p)
{
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};
	char *path = p->f->run->dir ? path_join(p->f->run->dir, "scenario.yaml") : NULL;

	if (!path || file_read(path, SCENARIO_MOST, &text, &e) < 0)
		element(p, "p", NULL, path ? e.msg : W(p, NO_SCENARIO));
	else
		html_write(
			p,
			"<details><summary>scenario.yaml</summary><pre tabindex=\"0\">%s</pre></details>\n",
			strbuf_text(&text));
	free(path);
	strbuf_release(&text);
}

/* A name without a translation is quoted as it was recorded, like the value. */
static void setup_write_environment(const struct page *p, const struct param *x)
{
	const char *name = label_in(x->name, p->t->lang);
	bool is_quoted = p->t->lang != LANG_EN && strcmp(name, x->name) == 0;

	html_write(p, is_quoted ? "<div><dt><samp>%s</samp></dt>" : "<div><dt>%s</dt>",
		   name);
	html_write(p, "<dd><samp>%s</samp></dd></div>\n", x->text ? x->text : "-");
}

void section_setup(const struct page *p)
{
	const struct params *env = &p->f->run->header.environment;

	section_begin(p, "setup", W(p, ENVIRONMENT));
	html_write(p, "<dl class=\"terms\">\n");
	for (size_t i = 0; i < env->len; i++)
		setup_write_environment(p, &env->item[i]);
	html_write(p, "</dl>\n");
	section_end(p);
	section_begin(p, "again", W(p, REPRODUCE));
	html_write(p,
		   "<pre tabindex=\"0\">kchaos run %s%s --seed %" PRIu64
		   "\nkchaos report %s --format html -o report.html</pre>\n",
		   p->plan->file ? p->plan->file : "scenario.yaml",
		   p->plan->options ? p->plan->options : "", p->plan->seed,
		   p->r->dir ? loaded_run_name(p->r) : "RUN");
	setup_write_scenario(p);
	section_end(p);
}
