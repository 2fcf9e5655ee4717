/* cmd_describe.c - `kchaos describe`: tables or a picture of a running cluster, or of the clusters recorded in a run. */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "cli/open/node_access.h"
#include "cli/open/nodes.h"
#include "cli/open/project.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"
#include "cli/output/output_file.h"
#include "runner/admin/cluster_description.h"
#include "runner/record/description_json.h"
#include "runner/record/reader.h"
#include "runner/report/folder.h"
#include "runner/report/picture/cluster_picture.h"
#include "runner/report/render/converter.h"
#include "runner/report/sections/cluster_tables.h"

#include <strings.h>

/* Nodes that are there answer in a fraction of it; one that is paused is waited for. */
#define LOOK_NS (4 * NS_PER_S)

static void cmd_describe_print(const struct cli *cli, const struct description *d,
			       const char *heading)
{
	struct strbuf out = STRBUF_INIT;
	char *json;

	if (cli->count[OPTION_JSON]) {
		json = description_to_json(d, true);
		strbuf_addf(&out, "%s\n", json);
		free(json);
	} else {
		strbuf_addstr(&out, heading);
		report_description(d, live_columns(), &out);
	}
	cli_print(&out);
}

/* ---- a picture ---- */

static bool cmd_describe_wants(const struct cli *cli, const char *extension)
{
	const char *dot = strrchr(cli->value[OPTION_OUT], '.');

	return dot && strcasecmp(dot, extension) == 0;
}

static int cmd_describe_check_picture(const struct cli *cli, enum lang *lang,
				      struct err *e)
{
	const char *file = cli->value[OPTION_OUT];

	if (format_lang(cli->value[OPTION_LANG], lang, e) < 0)
		return -1;
	if (!file && cli->count[OPTION_LANG])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--lang' is the language of the picture: add '-o cluster.svg', or .png");
	if (!file)
		return 0;
	if (cli->count[OPTION_JSON])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'-o' draws a picture, and '--json' prints: use one of them");
	if (cmd_describe_wants(cli, ".png"))
		return converter_check("png", e);
	if (!cmd_describe_wants(cli, ".svg"))
		return err_set(e, CODE_OPTION_VALUE,
			       "'-o' draws a picture, so '%s' must end in .svg or .png",
			       file);
	return 0;
}

/* Releases `svg`. */
static int cmd_describe_write_picture(const struct cli *cli, struct strbuf *svg,
				      struct err *e)
{
	const char *file = cli->value[OPTION_OUT];
	struct strbuf png = STRBUF_INIT;
	const struct strbuf *bytes = cmd_describe_wants(cli, ".png") ? &png : svg;
	int rc = bytes == svg ? 0 : converter_run("png", svg, file, &png, e);

	if (rc == 0)
		rc = output_files_write(
			&(struct output_file){.path = file, .bytes = bytes}, 1, e);
	strbuf_release(&png);
	strbuf_release(svg);
	return rc;
}

/* ---- a cluster ---- */

static int cmd_describe_print_current(const struct cli *cli, struct cluster *c,
				      void *lang, struct err *e)
{
	const struct topology *t = cluster_topology(c);
	struct description d = {0};
	struct strbuf svg = STRBUF_INIT;
	struct node_access access;

	if (node_access_begin(&access, c, e) < 0)
		return -1;
	cluster_read_description(c, LOOK_NS, &d);
	if (node_access_end(&access, e) < 0) {
		description_release(&d);
		return -1;
	}
	for (size_t i = 0; i < t->len; i++)
		d.nodes[i].process = xstrdup(node_process(c, &t->nodes[i]));
	if (cli->value[OPTION_OUT])
		cluster_picture_of_description(&d, *(const enum lang *)lang, &svg);
	else
		cmd_describe_print(cli, &d, "");
	description_release(&d);
	return svg.len ? cmd_describe_write_picture(cli, &svg, e) : 0;
}

/* ---- a run ---- */

/* By number from 1, by name, or "end": after the last one. *out: as in struct description. */
static int cmd_describe_parse_phase(const struct plan *plan, const char *text, int *out,
				    struct err *e)
{
	int64_t number = 0;

	*out = (int)plan->n_phases;
	if (strcmp(text, "end") == 0)
		return 0;
	for (size_t i = 0; i < plan->n_phases; i++)
		if (strcmp(text, plan->phases[i].name) == 0) {
			*out = (int)i;
			return 0;
		}
	if (!str_to_int(text, &number) || number < 1 || number > (int64_t)plan->n_phases)
		return err_set(e, CODE_RUN_HAS_NOT,
			       "the run has no phase '%s': 1 to %zu, a phase's name, or "
			       "'end'",
			       text, plan->n_phases);
	*out = (int)number - 1;
	return 0;
}

static char *heading_of(const struct run *run, const struct description *d)
{
	const struct plan *plan = &run->header.plan;
	int64_t begin = 0;

	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].kind == EVENT_PHASE) {
			begin = run->timeline.at[i].at_ns;
			break;
		}
	if (d->phase >= 0 && d->phase < (int)plan->n_phases)
		return xasprintf("%s, %s: when phase %d, %s, began\n\n", plan->name,
				 ELAPSED_TEXT(d->at_ns, begin), d->phase + 1,
				 plan->phases[d->phase].name);
	return xasprintf("%s, %s: at the end of the last phase\n\n", plan->name,
			 ELAPSED_TEXT(d->at_ns, begin));
}

/* The last one without --phase. */
static int cmd_describe_print_recorded(const struct cli *cli, const struct run *run,
				       const struct description *all, size_t len,
				       struct err *e)
{
	const char *wanted = cli->value[OPTION_PHASE];
	const struct description *d = len ? &all[len - 1] : NULL;
	char *heading;
	int phase;

	if (wanted) {
		if (cmd_describe_parse_phase(&run->header.plan, wanted, &phase, e) < 0)
			return -1;
		d = NULL;
		for (size_t i = 0; i < len && !d; i++)
			d = all[i].phase == phase ? &all[i] : NULL;
	}
	if (!d)
		return err_set(
			e, CODE_RUN_HAS_NOT,
			"'%s' has no cluster state%s%s%s: the run ended before, or was recorded by an earlier version",
			run->dir, wanted ? " of phase '" : "", wanted ? wanted : "",
			wanted ? "'" : "");
	heading = heading_of(run, d);
	cmd_describe_print(cli, d, heading);
	free(heading);
	return 0;
}

static int cmd_describe_run(const struct cli *cli, struct err *e)
{
	struct run run;
	int rc;

	if (run_open(&run, cli->args[0], e) < 0)
		return -1;
	rc = cmd_describe_print_recorded(cli, &run, run.snapshots, run.n_snapshots, e);
	run_close(&run);
	return rc;
}

/* The end without --phase. */
static int cmd_describe_draw_phase(const struct cli *cli, const struct findings *f,
				   enum lang lang, struct err *e)
{
	const struct plan *plan = &f->run->header.plan;
	const char *wanted = cli->value[OPTION_PHASE];
	struct strbuf svg = STRBUF_INIT;
	int phase;

	if (cmd_describe_parse_phase(plan, wanted ? wanted : "end", &phase, e) < 0)
		return -1;
	if (!cluster_picture_is_known(f))
		return err_set(e, CODE_RUN_HAS_NOT, "'%s' has no cluster state to draw",
			       f->run->dir);
	if (phase < (int)plan->n_phases && !f->phases[phase].begun)
		return err_set(e, CODE_RUN_HAS_NOT, "'%s' ended before phase %d",
			       f->run->dir, phase + 1);
	if (!cli->value[OPTION_LANG])
		lang = format_run_lang(&f->run->header);
	cluster_picture_svg(f, cluster_picture_at_phase(f, (size_t)phase), lang, &svg);
	return cmd_describe_write_picture(cli, &svg, e);
}

static int cmd_describe_draw_run(const struct cli *cli, enum lang lang, struct err *e)
{
	struct loaded_run run;
	int rc;

	if (loaded_run_open(&run, cli->args[0], 0, e) < 0)
		return -1;
	rc = cmd_describe_draw_phase(cli, &run.f, lang, e);
	loaded_run_close(&run);
	return rc;
}

int command_describe(const struct cli *cli, struct err *e)
{
	enum lang lang;

	if (cmd_describe_check_picture(cli, &lang, e) < 0)
		return -1;
	if (cli->n_args && folder_refuse_several(cli->args[0], e) < 0)
		return -1;
	if (cli->n_args && run_dir_exists(cli->args[0]))
		return cli->value[OPTION_OUT] ? cmd_describe_draw_run(cli, lang, e)
					      : cmd_describe_run(cli, e);
	if (cli->value[OPTION_PHASE])
		return err_set(
			e, CODE_NOT_A_RUN,
			"'--phase' requires a run directory ('%s' has no run.json)",
			cli->n_args ? cli->args[0] : "");
	if (cli->n_args && strchr(cli->args[0], '/')) /* no project is called that */
		return err_set(e, CODE_NOT_A_RUN,
			       "'%s' is not a run directory: it has no run.json",
			       cli->args[0]);
	return inspect_project(cli, cmd_describe_print_current, &lang, e);
}
