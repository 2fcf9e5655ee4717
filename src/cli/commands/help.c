/* help.c - `kchaos --help`, `kchaos COMMAND --help`, and `kchaos run` alone. */
#include "base/layout.h"
#include "base/mem.h"
#include "cli/arguments/usage.h"
#include "cli/help/explain.h"
#include "cli/open/action_arguments.h"
#include "cli/output/formats.h"

enum { HELP_WIDTH = 80, HELP_INDENT = 26 };

static const char *const command_group_titles[COMMAND_GROUPS] = {
	[COMMANDS_MAIN] = "main commands",
	[COMMANDS_EXPERIMENTS] = "search for faults, or prepare a run",
	[COMMANDS_RESULTS] = "look into finished runs",
	[COMMANDS_PREDICTIONS] = "predict what a failure would do",
	[COMMANDS_CLUSTER] = "work with a cluster",
	[COMMANDS_REFERENCE] = "look something up",
};

/* A usage that is too long for its column gets a line of its own. */
static void help_row(int indent, const char *usage, const char *text, struct strbuf *out)
{
	int room = HELP_INDENT - indent - (int)strlen(usage);

	strbuf_addf(out, "%*s%s%s%*s", indent, "", usage, room < 2 ? "\n" : "",
		    room < 2 ? HELP_INDENT : room, "");
	layout_wrap(out, text, HELP_INDENT, HELP_INDENT, HELP_WIDTH);
}

static void help_option(const struct command *c, size_t option, struct strbuf *out)
{
	char *usage = cli_option_usage(option);

	help_row(cli_options[option].letter ? 2 : 6, usage, cli_option_help(c, option),
		 out);
	free(usage);
}

static void help_option_groups(const struct command *c, const struct command_usage *usage,
			       struct strbuf *out)
{
	for (const struct option_group *g = usage->groups; g->title; g++) {
		strbuf_addf(out, "\n%s:\n", g->title);
		for (const struct option_use *u = g->uses; u->option; u++)
			if (cli_option_use(c, u->option) == u)
				help_option(c, u->option, out);
	}
}

static void help_own_options(const struct command *c, struct strbuf *out)
{
	const struct command_usage *usage = cli_usage(c);

	if (usage->options_of)
		help_option_groups(c, cli_usage(cli_find_command(usage->options_of)),
				   out);
	help_option_groups(c, usage, out);
}

static void help_common_options(const char *title, struct strbuf *out)
{
	strbuf_addf(out, "\n%s:\n", title);
	for (size_t o = 0; o < OPTION_COUNT; o++)
		if (cli_allows(NULL, o))
			help_option(NULL, o, out);
}

static void help_formats(struct strbuf *out)
{
	struct table t = {.align = "ll"};

	strbuf_addstr(out, "\nformats (default: text):\n");
	for (const struct format *f = formats; f->name; f++)
		TABLE_ADD(&t, f->name, f->about);
	table_print(&t, 2, HELP_WIDTH, out);
}

static void help_actions(struct strbuf *out)
{
	char *names = action_arguments_names(", ");

	strbuf_addstr(
		out,
		"\nThe keys of the action are options; `kchaos explain ACTION` lists them.\n"
		"\nactions:\n  ");
	layout_wrap(out, names, 2, 2, HELP_WIDTH);
	free(names);
}

static void help_of_command(const struct command *c, struct strbuf *out)
{
	strbuf_addf(out, "usage: kchaos %s [options] %s\n\nexamples:\n", c->name,
		    c->args);
	for (const char *const *x = cli_usage(c)->examples; *x; x++)
		strbuf_addf(out, "  kchaos %s\n", *x);
	strbuf_addf(out, "\n%s\n", c->summary);
	if (c->details)
		layout_wrap(out, c->details, 0, 0, HELP_WIDTH);
	if (c->run == command_do)
		help_actions(out);
	help_own_options(c, out);
	if (c->run == command_report)
		help_formats(out);
	help_common_options("with every command", out);
}

static void help_command_group(enum command_group group, struct strbuf *out)
{
	strbuf_addf(out, "\n%s:\n", command_group_titles[group]);
	for (const struct command *c = commands; c->name; c++) {
		char *usage;

		if (c->group != group)
			continue;
		usage = xasprintf("%s %s", c->name, c->args);
		help_row(2, usage, c->summary, out);
		free(usage);
	}
}

static void help_introduction(struct strbuf *out)
{
	strbuf_addstr(
		out,
		"usage: kchaos COMMAND [options] ...\n\n"
		"examples:\n"
		"  kchaos run minority-outage   stop one of three nodes under load\n"
		"  kchaos check                 test the application in this folder\n"
		"  kchaos report --format md    write up the latest run; --lang ru: in Russian\n\n"
		"kchaos injects faults into Kafka under load, and measures outages and losses.\n"
		"`kchaos run` alone lists the scenarios, `kchaos COMMAND --help` the options.\n");
	help_command_group(COMMANDS_MAIN, out);
}

static void help_of_program(struct strbuf *out)
{
	help_introduction(out);
	for (int group = COMMANDS_MAIN + 1; group < COMMAND_GROUPS; group++)
		help_command_group((enum command_group)group, out);
	help_common_options("options", out);
	strbuf_addstr(
		out,
		"\nexit codes: 0 every expectation holds, 1 an expectation failed,\n"
		"2 incorrect usage or scenario, 3 problem of the environment, 4 inconclusive,\n"
		"130 interrupted (faults are reverted); codes like [K414]: kchaos explain K414\n");
}

void cli_help(FILE *out, const struct command *command)
{
	struct strbuf text = STRBUF_INIT;

	if (command)
		help_of_command(command, &text);
	else
		help_of_program(&text);
	(void)fputs(strbuf_text(&text), out); /* main() checks stdout */
	strbuf_release(&text);
}

void cli_help_briefly(FILE *out)
{
	struct strbuf text = STRBUF_INIT;

	help_introduction(&text);
	(void)fprintf(
		out,
		"%s\n`kchaos help -v` lists all commands, their common options and the exit codes.\n",
		strbuf_text(&text));
	strbuf_release(&text);
}

static bool help_is_all_that_is_asked(const struct cli *cli)
{
	for (size_t o = 0; o < OPTION_COUNT; o++)
		if (cli->count[o] && o != OPTION_VERBOSE)
			return false;
	return true;
}

bool cli_help_missing_argument(const struct cli *cli)
{
	struct strbuf list = STRBUF_INIT;

	if (!cli->command || cli->command->run != command_run || cli->n_args ||
	    cli->count[OPTION_JSON] || cli->count[OPTION_QUIET])
		return false;
	explain_known_scenarios(HELP_WIDTH, cli->count[OPTION_VERBOSE] > 0, &list);
	strbuf_addf(&list, "To run one, give its name or a file of your own: kchaos %s\n",
		    cli_usage(cli->command)->examples[0]);
	cli_print(&list);
	(void)fflush(stdout); /* before the error */
	return help_is_all_that_is_asked(cli);
}
