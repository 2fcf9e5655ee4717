/* cmd_completion.c - `kchaos completion`: a shell's script, or the names it asks for. */
#include "base/mem.h"
#include "base/str.h"
#include "cli/help/term.h"
#include "cli/open/action_arguments.h"
#include "cli/open/hosts.h"
#include "cli/output/completion.h"
#include "runner/cluster/cluster.h"
#include "runner/cluster/project.h"
#include "runner/scenario/scenario.h"

#include <glob.h>

static void cmd_completion_append_scenarios(struct strbuf *out)
{
	struct text_list names = scenario_names();

	for (size_t i = 0; i < names.len; i++)
		strbuf_addf(out, "%s\n", names.items[i]);
	text_list_release(&names);
}

/* Directories with a run in them. */
static void cmd_completion_append_runs(struct strbuf *out)
{
	glob_t found;

	// NOLINTNEXTLINE(concurrency-mt-unsafe): the only thread
	if (glob("runs/*/run.json", 0, NULL, &found) != 0)
		return;
	for (size_t i = 0; i < found.gl_pathc; i++)
		strbuf_addf(out, "%.*s\n",
			    (int)(strlen(found.gl_pathv[i]) - strlen("/run.json")),
			    found.gl_pathv[i]);
	globfree(&found);
}

static void nodes_of(const char *project, struct strbuf *out)
{
	struct cluster_opts opts = {0};
	struct err ignored = {0};
	struct cluster *c = attach_project(NULL, project, &opts, &ignored);

	for (size_t i = 0; c && i < cluster_topology(c)->len; i++)
		strbuf_addf(out, "%s\n", cluster_topology(c)->nodes[i].name);
	cluster_free(c);
}

/* Of every running cluster of kchaos: the one that is meant may only follow later on the line. */
static void cmd_completion_append_nodes(struct strbuf *out)
{
	struct err ignored = {0};
	struct project_list l;

	if (project_list(NULL, NULL, &l, &ignored) < 0)
		return;
	for (size_t i = 0; i < l.len; i++)
		nodes_of(l.items[i].name, out);
	project_list_release(&l);
}

static void cmd_completion_append_projects(struct strbuf *out)
{
	struct err ignored = {0};
	struct project_list l;

	if (project_list(NULL, NULL, &l, &ignored) < 0)
		return;
	for (size_t i = 0; i < l.len; i++)
		strbuf_addf(out, "%s\n", l.items[i].name);
	project_list_release(&l);
}

static void cmd_completion_append_terms(struct strbuf *out)
{
	struct terms all;

	terms_all(&all);
	for (size_t i = 0; i < all.len; i++)
		if (!strchr(all.at[i].name, ' '))
			strbuf_addf(out, "%s\n", all.at[i].name);
	terms_release(&all);
}

static void cmd_completion_append_actions(struct strbuf *out)
{
	char *names = action_arguments_names("\n");

	strbuf_addf(out, "%s\n", names);
	free(names);
}

static const struct {
	const char *name; /* first member: str_nearest() walks these */
	void (*write)(struct strbuf *out);
} kinds[] = {
	{"bash", completion_bash},
	{"zsh", completion_zsh},
	{"fish", completion_fish},
	{"scenarios", cmd_completion_append_scenarios},
	{"runs", cmd_completion_append_runs},
	{"nodes", cmd_completion_append_nodes},
	{"terms", cmd_completion_append_terms},
	{"actions", cmd_completion_append_actions},
	{"projects", cmd_completion_append_projects},
};

int command_completion(const struct cli *cli, struct err *e)
{
	struct strbuf out = STRBUF_INIT;
	size_t i = 0;

	while (i < ARRAY_LEN(kinds) && strcmp(kinds[i].name, cli->args[0]) != 0)
		i++;
	if (i == ARRAY_LEN(kinds))
		return err_set(e, CODE_WORD_UNKNOWN,
			       "there is no completion for '%s': bash, zsh or fish",
			       cli->args[0]);
	kinds[i].write(&out);
	cli_print(&out);
	return 0;
}
