#include "cli/open/fitted_scenario.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/shipped.h"
#include "cli/help/template.h"

bool scenario_is_shipped(const char *path)
{
	char *folder = shipped_path("scenarios"), *dir = path_dir(path);
	char *shipped = realpath(folder, NULL), *its = realpath(dir, NULL);
	bool is = shipped && its && strcmp(shipped, its) == 0;

	free(folder);
	free(dir);
	free(shipped);
	free(its);
	return is;
}

bool scenario_may_change(const struct cli *cli, const char *path)
{
	return cli->programs.len || cli->count[OPTION_RECORDS] ||
	       cli->count[OPTION_CREATE_TOPIC] ||
	       ((cli->count[OPTION_COMPOSE] || cli->count[OPTION_NODES] ||
		 cli->count[OPTION_ADOPT] || cli->count[OPTION_CLUSTER]) &&
		scenario_is_shipped(path));
}

/* Caller frees; NULL: there are no lines. */
static char *option_lines_join(const struct option_lines *l)
{
	if (!l->workloads.len)
		return NULL;
	return xasprintf("%s%s%sworkloads:\n%s", strbuf_text(&l->top),
			 l->cluster.len ? "cluster:\n" : "", strbuf_text(&l->cluster),
			 strbuf_text(&l->workloads));
}

int scenario_reload_fitted(struct scenario *s, struct scenario_source src,
			   const struct cli *cli, const struct compose *c,
			   const struct topology *t, struct diags *d, struct err *e)
{
	struct option_lines lines = {0};
	struct strbuf text = STRBUF_INIT;
	char *here = realpath(".", NULL), *overlay;
	bool has_failed = program_option_lines(cli, &s->plan, c, here ? here : ".",
					       &lines, d, e) < 0 ||
			  records_option_lines(cli, &s->plan, &lines, e) < 0;

	src.overlay = overlay = option_lines_join(&lines);
	/* A pipe has its text only once, but secrets in the first copy are overwritten. */
	if (!s->doc.n_hidden)
		strbuf_add(&text, s->doc.source.text, s->doc.source.len);
	if (!has_failed && text.len && scenario_is_shipped(src.path)) {
		if (t)
			template_fit(cluster_shape_of(t), &text);
		if (cli->value[OPTION_RECORDS])
			template_set_records(cli->value[OPTION_RECORDS], &text);
	}
	src.text = text.buf;
	src.len = text.len;
	if (!has_failed) {
		scenario_release(s);
		(void)scenario_load_source(s, src, d);
	}
	option_lines_release(&lines);
	strbuf_release(&text);
	free(overlay);
	free(here);
	return has_failed ? -1 : 0;
}

void scenario_suggest_other(const struct topology *t, struct diags *d)
{
	char *homework = template_homework(cluster_shape_of(t));

	diags_note(d, NULL, "the shipped scenario '%s' fits this cluster",
		   homework                               ? "homework"
		   : topology_brokers(t) < TEMPLATE_LEAST ? "one-broker"
							  : "leader-kill");
	free(homework);
}
