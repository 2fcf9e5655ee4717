/* help.c - `kchaos --help` and `kchaos COMMAND --help`. */
#include "base/layout.h"
#include "cli/arguments/command.h"
#include "cli/open/action_arguments.h"
#include "cli/output/formats.h"
#include "cli/output/live.h"
#include "help/explain.h"

enum { HELP_WIDTH = 100, USAGE_WIDTH = 22, GROUP_MOST = 8 };

static const struct {
	const char *title;
	const char *commands[GROUP_MOST];
} command_groups[] = {
	{"test your application", {"check"}},
	{"run an experiment", {"run", "init", "validate", "doctor"}},
	{"read its results", {"report", "show", "runs", "compare", "analyse"}},
	{"predict what a failure would do", {"what-if", "plan", "sweep"}},
	{"work with a cluster",
	 {"up", "do", "status", "describe", "logs", "heal", "down"}},
	{"look something up", {"explain", "manual", "schema", "completion"}},
};

static void help_options(const struct command *c, struct strbuf *out)
{
	strbuf_addstr(out, "\noptions:\n");
	for (size_t o = 0; o < OPTION_COUNT; o++) {
		const struct option_row *row = &cli_options[o];
		char left[40];

		if (!cli_allows(c, o))
			continue;
		(void)snprintf(left, sizeof(left), "--%s%s%s", row->name,
			       row->arg ? " " : "", row->arg ? row->arg : "");
		if (row->letter)
			strbuf_addf(out, "  -%c, %-18s %s\n", row->letter, left,
				    row->help);
		else
			strbuf_addf(out, "      %-18s %s\n", left, row->help);
	}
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
		"  kchaos do stop \"leader of orders/0\" --for 10s\n"
		"  kchaos do configure --topic orders --config min.insync.replicas=3\n"
		"  kchaos do wait --isr full\n"
		"  kchaos do heal\n"
		"\nactions:\n  ");
	layout_wrap(out, names, 2, 2, HELP_WIDTH);
	free(names);
}

static void help_of_command(const struct command *c, struct strbuf *out)
{
	strbuf_addf(out, "usage: kchaos %s [options] %s\n\n%s\n", c->name, c->args,
		    c->summary);
	if (c->run == command_run)
		strbuf_addstr(
			out,
			"SCENARIO is a file or a name; `kchaos run` alone lists the names.\n");
	if (c->run == command_check)
		strbuf_addstr(
			out,
			"It starts the project of the folder (default: this one) and COMMAND, injects faults for\n"
			"two minutes, and leaves its scenario in kchaos-check.yaml. Without a Compose file, COMMAND\n"
			"gets a cluster at localhost:9092. --program, --header and --arrives may be given several times.\n");
	if (c->run == command_do)
		help_actions(out);
	help_options(c, out);
	if (c->run == command_report)
		help_formats(out);
}

static void help_command_line(const char *name, struct strbuf *out)
{
	for (const struct command *c = commands; c->name; c++) {
		int room = USAGE_WIDTH - (int)strlen(c->name);

		if (strcmp(c->name, name) != 0)
			continue;
		strbuf_addf(out, "  %s %-*s", c->name, room, c->args);
		if ((int)strlen(c->args) > room)
			strbuf_addf(out, "\n   %*s", USAGE_WIDTH, "");
		strbuf_addf(out, " %s\n", c->summary);
	}
}

static void help_of_program(struct strbuf *out)
{
	strbuf_addstr(
		out,
		"usage: kchaos COMMAND [options] ...\n\n"
		"examples:\n"
		"  kchaos check                          test the application of this folder against Kafka's failures\n"
		"  kchaos run minority-outage -o first   stop one of three nodes under load, and judge the outage\n"
		"  kchaos report first --format md       write this run up; --lang ru: in Russian\n"
		"  kchaos explain ISR                    look up a term or an error\n\n"
		"kchaos injects faults into a Kafka cluster under load and measures when, for how long and for\n"
		"which clients the cluster was unavailable, and whether records were lost. `kchaos run` alone\n"
		"lists the scenarios; `kchaos COMMAND --help` shows the options of a command.\n");
	for (size_t g = 0; g < ARRAY_LEN(command_groups); g++) {
		strbuf_addf(out, "\n%s:\n", command_groups[g].title);
		for (size_t i = 0; i < GROUP_MOST && command_groups[g].commands[i]; i++)
			help_command_line(command_groups[g].commands[i], out);
	}
	help_options(NULL, out);
	strbuf_addstr(
		out,
		"\nexit codes: 0 every expectation holds, 1 an expectation failed, 2 incorrect usage or\n"
		"scenario, 3 problem of the environment, 4 inconclusive, 130 interrupted (faults are\n"
		"reverted)\nmessage codes such as [K414]: kchaos explain K414\n");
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

void cli_help_missing_argument(const struct cli *cli)
{
	struct strbuf list = STRBUF_INIT;

	if (!cli->command || cli->command->run != command_run || cli->n_args ||
	    cli->count[OPTION_JSON] || cli->count[OPTION_QUIET])
		return;
	explain_known_scenarios(live_columns(), &list);
	cli_print(&list);
	(void)fflush(stdout); /* before the error */
}
