/* cmd_explain.c - `kchaos explain`: what a word of the tool means, or what a scenario does. */
#include "base/file.h"
#include "base/layout.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/diag.h"
#include "cli/arguments/command.h"
#include "cli/help/explain.h"
#include "cli/output/live.h"
#include "runner/scenario/scenario.h"

static bool is_a_file(const char *name)
{
	return strchr(name, '/') || str_ends(name, ".yaml") || str_ends(name, ".yml");
}

/* The scenario alone is read: its Compose file need not be there yet. */
static int cmd_explain_scenario(const char *path, struct strbuf *out, struct err *e)
{
	SCOPED(diags_release) struct diags d = {0};
	SCOPED(scenario_release) struct scenario s = {};
	int rc = scenario_load_adopted(&s, path, &d);

	if (rc == 0) {
		/* Without the cluster, each name counts as that of a Kafka node. */
		scenario_default_waits(&s, &(struct topology){});
		explain_plan(&s.plan, live_columns(), out);
	} else {
		rc = err_set(e, CODE_FILE_INVALID,
			     "'%s' has errors; `kchaos validate %s` lists them", path,
			     path);
	}
	return rc;
}

static int cmd_explain_fail_unknown(const struct terms *all, const char *name,
				    struct err *e)
{
	const char *near = str_nearest(name, all->at, all->len, sizeof(all->at[0]));

	if (near)
		return err_set(e, CODE_WORD_UNKNOWN,
			       "unknown term '%s' (did you mean '%s'?)", name, near);
	return err_set(
		e, CODE_WORD_UNKNOWN,
		"unknown term '%s'; `kchaos explain` lists all terms; name a scenario by the path of its file",
		name);
}

static bool cmd_explain_command(const char *name, bool follows_term, struct strbuf *out)
{
	const struct command *c = cli_find_command(name);
	SCOPED(text_free) char *text = nullptr;

	if (!c)
		return false;
	text = xasprintf("%s (command): %s. %s%s`kchaos %s --help` lists its options.",
			 c->name, c->summary, c->details ? c->details : "",
			 c->details ? " " : "", c->name);
	strbuf_addstr(out, follows_term ? "\n" : "");
	layout_wrap(out, text, 0, 2, (size_t)live_columns());
	return true;
}

/* A scenario's file; or a term and a shipped scenario, which may share a name (transactions). */
static int explain(const struct terms *all, const char *name, struct strbuf *out,
		   struct err *e)
{
	struct err ignored = {0};
	SCOPED(text_free) char *path = nullptr;
	bool found;
	int rc = 0;

	if (is_a_file(name))
		return cmd_explain_scenario(name, out, e);
	found = explain_name(all, name, live_columns(), out);
	found |= cmd_explain_command(name, found, out);
	path = found && file_exists(name) ? NULL : scenario_find(name, &ignored);
	if (path) {
		strbuf_addstr(out, found ? "\n" : "");
		rc = cmd_explain_scenario(path, out, e);
	} else if (!found) {
		rc = cmd_explain_fail_unknown(all, name, e);
	}
	return rc;
}

int command_explain(const struct cli *cli, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;
	SCOPED(terms_release) struct terms all = {};
	int rc = 0;

	terms_all(&all);
	if (cli->n_args == 0)
		explain_all(&all, live_columns(), &out);
	for (size_t i = 0; rc == 0 && i < cli->n_args; i++) {
		if (i)
			strbuf_addch(&out, '\n');
		rc = explain(&all, cli->args[i], &out, e);
	}
	if (rc == 0)
		(void)fputs(strbuf_text(&out), stdout); /* main() checks stdout */
	return rc;
}
