#include "cli/commands/init_fit.h"

#include "base/file.h"
#include "base/mem.h"
#include "cli/help/template.h"
#include "cli/output/written_scenario.h"
#include "compose/nodes/load.h"
#include "runner/cluster/cluster.h"
#include "runner/scenario/scenario.h"

struct compose *init_load_compose(const struct cli *cli, const char *path)
{
	struct replace_plan which = {.kafka = xstrdup_or_null(cli->value[OPTION_KAFKA])};
	struct compose_opts opts = {.replace = &which, .image_env = cluster_image_env};
	struct diags ignored = DIAGS_INIT;
	struct compose *c = compose_load(path, &opts, &ignored);

	diags_release(&ignored);
	free(which.kafka);
	return c;
}

int init_add_options(const struct cli *cli, const struct compose *c, const char *dir,
		     struct strbuf *scenario, struct err *e)
{
	const struct scenario_source src = {.path = "template",
					    .text = strbuf_text(scenario),
					    .len = scenario->len,
					    .trust_files = true};
	struct option_lines lines = {0}, records = {0};
	char *here = path_from_folder(dir, ".");
	struct diags d = DIAGS_INIT;
	struct pair_list variables = {0};
	struct scenario s;
	int rc;

	(void)scenario_parse(&s, &src, &d); /* only for its names */
	diags_release(&d);
	d = (struct diags)DIAGS_INIT;
	rc = records_option_lines(cli, &s.plan, &records, e) < 0
		     ? -1
		     : program_option_lines(cli, &s.plan, c, here, &lines, &d, e);
	diags_print(&d);
	if (rc == 0 && lines.workloads.len)
		written_scenario_refer(&lines.workloads, &variables);
	written_scenario_name_variables(cli, "the scenario", &variables);
	pair_list_release(&variables);
	if (records.workloads.len)
		template_set_records(cli->value[OPTION_RECORDS], scenario);
	template_add_lines("", strbuf_text(&lines.top), scenario);
	template_add_lines("cluster", strbuf_text(&lines.cluster), scenario);
	template_add_lines("workloads", strbuf_text(&lines.workloads), scenario);
	option_lines_release(&lines);
	option_lines_release(&records);
	scenario_release(&s);
	diags_release(&d);
	free(here);
	return rc;
}
