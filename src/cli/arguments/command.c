#include "cli/arguments/command.h"

#include "base/mem.h"
#include "base/str.h"
#include "cli/arguments/products.h"

#define LATEST_RUN "Without RUN, it reads the latest run in runs/."

struct cli_products cli_products;

/* A row without a function belongs to another product. */
struct command commands[] = {
	{"run", "SCENARIO", "run a scenario and print the verdict", 1, 1, command_run,
	 COMMANDS_MAIN,
	 "SCENARIO is a file or a name; `kchaos run` alone lists the names. You can repeat --program. With -o FILE.md, .pdf or .docx, that file gets the write-up."},
	{"check", "[FOLDER|FILE] [-- COMMAND]",
	 "find lost and duplicated records when Kafka fails", 0, SIZE_MAX, nullptr,
	 COMMANDS_MAIN,
	 "It starts the project (default: this folder) and COMMAND, injects faults for minutes, and saves kchaos-check.yaml. Without a Compose file, COMMAND gets a cluster at localhost:9092. Commands, headers and places can repeat."},
	{"hunt", "[SCENARIO]", "search for faults that do harm, and shrink them", 0, 1,
	 command_hunt, COMMANDS_EXPERIMENTS,
	 "It keeps the cluster, the workloads and the expectations about safety. Without SCENARIO it tests Kafka's own promises. A failure is saved as NAME-found.yaml."},
	{"watch", "SERVERS [-- COMMAND]", "measure any cluster during a maintenance", 1,
	 SIZE_MAX, nullptr, COMMANDS_MAIN,
	 "It judges partitions, commits, connections, quorum and a topic of its own while COMMAND runs, or for --for, or until Ctrl-C. It needs no Docker, and leaves its scenario in kchaos-watch.yaml."},
	{"init", "[DIR]", "create a scenario from a template", 0, 1, command_init,
	 COMMANDS_MAIN, "It also writes a Compose file if there is none."},
	{"validate", "FILE...", "check scenarios and their clusters without Docker", 1,
	 SIZE_MAX, command_validate, COMMANDS_EXPERIMENTS,
	 "It takes all options of `run`, and starts nothing."},
	{"plan", "SCENARIO|RUN", "predict the outages of a scenario", 1, 1, nullptr,
	 COMMANDS_PREDICTIONS,
	 "For a run, it compares the prediction with what was observed."},
	{"sweep", "[COMPOSE...]", "compare clusters under the usual failures", 0,
	 SIZE_MAX, nullptr, COMMANDS_PREDICTIONS,
	 "It predicts the outages; with --run it measures them."},
	{"analyse", "[RUN]", "repeat the analysis of a finished run", 0, 1,
	 command_analyse, COMMANDS_RESULTS, LATEST_RUN},
	{"report", "[RUN...]", "print results: text, web page, write-up, JUnit", 0,
	 SIZE_MAX, command_report, COMMANDS_MAIN, LATEST_RUN},
	{"history", "[RUN] [RECORD]", "print what happened to a record", 0, 2,
	 command_history, COMMANDS_RESULTS,
	 "Without RECORD it takes the examples of the findings, and without RUN the latest run."},
	{"explain", "[NAME...]", "explain a term, error, action, command or scenario", 0,
	 SIZE_MAX, command_explain, COMMANDS_MAIN, NULL},
	{"doctor", "", "check the requirements of kchaos", 0, 0, command_doctor,
	 COMMANDS_EXPERIMENTS, NULL},
	{"schema", "[WHAT]", "print a JSON Schema: scenario, results, events", 0, 1,
	 command_schema, COMMANDS_REFERENCE, NULL},
	{"completion", "SHELL", "print the completion script for bash, zsh or fish", 1, 1,
	 command_completion, COMMANDS_REFERENCE, NULL},
	{"manual", "[PAGE]", "print a manual page: kchaos manual | man -l -", 0, 1,
	 command_manual, COMMANDS_REFERENCE,
	 "PAGE is kchaos, kchaos-scenario or kchaos-run; or a page of the reference as Markdown, such as actions.md."},
	{"compare", "[RUN RUN...]", "compare runs with the first one", 0, SIZE_MAX,
	 command_compare, COMMANDS_RESULTS,
	 "Without RUN, it compares the latest two runs in runs/. Differences have error bars."},
	{"runs", "[DIR]", "list the runs in DIR (default runs/), newest first", 0, 1,
	 command_runs, COMMANDS_RESULTS, NULL},
	{"show", "[RUN]", "summarise a run: verdict, environment, files", 0, 1,
	 command_show, COMMANDS_RESULTS, LATEST_RUN},
	{"up", "[COMPOSE...]", "start a cluster and wait until it is ready", 0, SIZE_MAX,
	 command_up, COMMANDS_CLUSTER,
	 "Without COMPOSE, it starts the Compose file of this folder."},
	{"do", "ACTION [VALUE]", "run one action, as in `do kill controller`", 1,
	 SIZE_MAX, command_do, COMMANDS_CLUSTER, NULL},
	{"status", "[PROJECT]", "show nodes, quorum, lag, ISR and leaders", 0, 1,
	 command_status, COMMANDS_CLUSTER, NULL},
	{"describe", "[PROJECT|RUN]", "print or draw topics, quorum and nodes", 0, 1,
	 command_describe, COMMANDS_CLUSTER, NULL},
	{"what-if", "[CLUSTER]", "tell whether it is safe to stop or restart nodes", 0, 1,
	 nullptr, COMMANDS_PREDICTIONS,
	 "It reads a running cluster, or the saved output of Kafka's tools, and changes nothing."},
	{"logs", "[RUN] [SOURCE...]", "print the logs of a run or running node", 0,
	 SIZE_MAX, command_logs, COMMANDS_CLUSTER, NULL},
	{"heal", "[PROJECT]", "revert the faults of `kchaos do`, or of a killed run", 0,
	 1, command_heal, COMMANDS_CLUSTER, NULL},
	{"down", "[PROJECT]", "remove a cluster, its networks and volumes", 0, 1,
	 command_down, COMMANDS_CLUSTER, NULL},
	{0},
};

void cli_provide_command(const char *name,
			 int (*run)(const struct cli *cli, struct err *e))
{
	for (struct command *c = commands; c->name; c++)
		if (strcmp(c->name, name) == 0)
			c->run = run;
}

static size_t find_option(const char *name, size_t len)
{
	for (size_t i = 0; i < OPTION_COUNT; i++)
		if (strlen(cli_options[i].name) == len &&
		    strncmp(cli_options[i].name, name, len) == 0)
			return i;
	return OPTION_COUNT;
}

static size_t find_letter(char letter)
{
	for (size_t i = 0; i < OPTION_COUNT; i++)
		if (cli_options[i].letter && cli_options[i].letter == letter)
			return i;
	return OPTION_COUNT;
}

static int unknown_option(const char *name, size_t len, struct err *e)
{
	/* "--sed=4": the value is no part of the mistake */
	SCOPED(text_free) char *word = xstrndup(name, len);
	const char *near = str_nearest(word, cli_options, OPTION_COUNT,
				       sizeof(cli_options[0]));

	if (near)
		(void)err_set(e, CODE_OPTION_UNKNOWN,
			      "unknown option '--%s' (did you mean '--%s'?)", word, near);
	else
		(void)err_set(e, CODE_OPTION_UNKNOWN,
			      "unknown option '--%s'; see 'kchaos --help'", word);
	return -1;
}

/* `value`: what came with the option itself, or NULL: then the next argument is taken. */
static int set_option(struct cli *cli, size_t o, const char *value, char **argv, int argc,
		      int *i, struct err *e)
{
	if (cli_options[o].arg && !value && *i + 1 < argc)
		value = argv[++*i];
	if (cli_options[o].arg && (!value || !*value))
		return err_set(e, CODE_OPTION_VALUE, "option '--%s' requires a value: %s",
			       cli_options[o].name, cli_options[o].arg);
	if (!cli_options[o].arg && value)
		return err_set(e, CODE_OPTION_VALUE, "option '--%s' takes no value",
			       cli_options[o].name);
	return cli_add_option(cli, o, value, e);
}

/* "--for 10s", "--for=10s", "--new-address" */
static void cli_parse_key(struct cli *cli, char **argv, int argc, int *i)
{
	const char *name = argv[*i] + 2, *value = "true";
	size_t len = strcspn(name, "=");

	if (name[len])
		value = name + len + 1;
	else if (*i + 1 < argc && argv[*i + 1][0] != '-')
		value = argv[++*i];
	*GROW(cli->keys.items, cli->keys.len) = xstrndup(name, len);
	text_list_add(&cli->key_values, value);
}

/* "--out DIR", "--out=DIR" */
static int cli_parse_long_option(struct cli *cli, char **argv, int argc, int *i,
				 struct err *e)
{
	const char *name = argv[*i] + 2, *equals = strchr(name, '=');
	size_t len = equals ? (size_t)(equals - name) : strlen(name);
	size_t o = find_option(name, len);

	if (cli_takes_keys(cli->command) &&
	    (o == OPTION_COUNT || !cli_allows(cli->command, o))) {
		cli_parse_key(cli, argv, argc, i);
		return 0;
	}
	if (o == OPTION_COUNT)
		return unknown_option(name, len, e);
	return set_option(cli, o, equals ? equals + 1 : NULL, argv, argc, i, e);
}

/* "-v", "-vv", "-o DIR", "-oDIR", "-vo DIR" */
static int cli_parse_short_option(struct cli *cli, char **argv, int argc, int *i,
				  struct err *e)
{
	for (const char *p = argv[*i] + 1; *p; p++) {
		size_t o = find_letter(*p);
		const char *value = NULL;

		if (o == OPTION_COUNT)
			return err_set(e, CODE_OPTION_UNKNOWN,
				       "unknown option '-%c'; see 'kchaos --help'", *p);
		if (cli_options[o].arg && p[1])
			value = p + 1;
		if (set_option(cli, o, value, argv, argc, i, e) < 0)
			return -1;
		if (cli_options[o].arg)
			break;
	}
	return 0;
}

static int cli_parse_option(struct cli *cli, char **argv, int argc, int *i, struct err *e)
{
	return argv[*i][1] == '-' ? cli_parse_long_option(cli, argv, argc, i, e)
				  : cli_parse_short_option(cli, argv, argc, i, e);
}

const struct command *cli_find_command(const char *name)
{
	if (strcmp(name, "analyze") == 0)
		name = "analyse";
	for (const struct command *c = commands; c->name; c++)
		if (strcmp(c->name, name) == 0)
			return c;
	return NULL;
}

/* "rnu" and "run" */
static bool has_two_letters_swapped(const char *a, const char *b)
{
	for (; *a && *a == *b; a++)
		b++;
	return *a && *b && a[0] == b[1] && a[1] == b[0] && strcmp(a + 2, b + 2) == 0;
}

/* For a typing mistake, or a command of other tools; NULL: none. */
static const char *suggest_command(const char *name)
{
	static const struct {
		const char *typed, *meant;
	} habits[] = {
		{"list", "runs"},      {"ls", "runs"},       {"ps", "status"},
		{"test", "check"},     {"start", "up"},      {"stop", "do stop"},
		{"kill", "do kill"},   {"rm", "down"},       {"new", "init"},
		{"diff", "compare"},   {"lint", "validate"}, {"man", "manual"},
		{"results", "report"}, {"revert", "heal"},
	};

	for (size_t i = 0; i < ARRAY_LEN(habits); i++)
		if (strcmp(habits[i].typed, name) == 0)
			return habits[i].meant;
	for (const struct command *c = commands; c->name; c++)
		if (has_two_letters_swapped(name, c->name))
			return c->name;
	return str_nearest(name, commands, ARRAY_LEN(commands) - 1, sizeof(commands[0]));
}

static int cli_parse_command(struct cli *cli, const char *name, struct err *e)
{
	const char *near;

	cli->command = cli_find_command(name);
	if (cli->command)
		return 0;
	if (strcmp(name, "help") == 0) { /* "kchaos help run": people try it */
		cli->count[OPTION_HELP]++;
		return 0;
	}
	if (strcmp(name, "version") == 0) {
		cli->count[OPTION_VERSION]++;
		return 0;
	}
	near = suggest_command(name);
	if (near)
		return err_set(e, CODE_COMMAND_UNKNOWN,
			       "unknown command '%s' (did you mean '%s'?)", name, near);
	return err_set(e, CODE_COMMAND_UNKNOWN,
		       "unknown command '%s'; see 'kchaos --help'", name);
}

/* Some commands take the cluster as their argument or by --project. */
static int cli_check_one_cluster(const struct cli *cli, struct err *e)
{
	const char *args = cli->command->args, *project = cli->value[OPTION_PROJECT];

	if (!project || !cli->n_args || strcmp(project, cli->args[0]) == 0 ||
	    !(strstr(args, "PROJECT") || strstr(args, "CLUSTER")))
		return 0;
	return err_set(
		e, CODE_OPTIONS_TOGETHER,
		"the cluster is given twice, as '%.100s' and by '--project %.100s'; "
		"omit one of them",
		cli->args[0], project);
}

static int cli_check_usage(const struct cli *cli, struct err *e)
{
	const struct command *c = cli->command;

	for (size_t o = 0; o < OPTION_COUNT; o++)
		if (cli->count[o] && !cli_allows(c, o))
			return err_set(
				e, CODE_OPTION_UNKNOWN,
				"'kchaos %s' has no option '--%s'; see 'kchaos %s --help'",
				c->name, cli_options[o].name, c->name);
	if (cli->count[OPTION_HELP] || cli->count[OPTION_VERSION])
		return 0;
	if (cli->n_args < c->min_args)
		return err_set(e, CODE_ARGUMENTS,
			       "'kchaos %s' requires %s; see 'kchaos %s --help'", c->name,
			       c->args, c->name);
	if (cli->n_args > c->max_args)
		return err_set(e, CODE_ARGUMENTS,
			       "'kchaos %s' does not accept the extra argument '%s'",
			       c->name, cli->args[c->max_args]);
	return cli_check_one_cluster(cli, e);
}

int cli_parse(struct cli *cli, int argc, char **argv, struct err *e)
{
	int kept = 1;
	bool only_args = false;

	*cli = (struct cli){0};
	for (int i = 1; i < argc; i++) {
		if (!only_args && strcmp(argv[i], "--") == 0) {
			only_args = true;
		} else if (!only_args && argv[i][0] == '-' && argv[i][1]) {
			if (cli_parse_option(cli, argv, argc, &i, e) < 0)
				return -1;
		} else if (!cli->command) {
			if (cli_parse_command(cli, argv[i], e) < 0)
				return -1;
		} else {
			argv[kept++] = argv[i];
			cli->n_after_dashes += only_args;
		}
	}
	cli->args = (const char *const *)argv + 1;
	cli->n_args = (size_t)kept - 1;
	return cli->command ? cli_check_usage(cli, e) : 0;
}
