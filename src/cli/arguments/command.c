#include "cli/arguments/command.h"

#include "base/mem.h"
#include "base/str.h"

const struct command commands[] = {
	{"run", "SCENARIO", "run a scenario on a Kafka cluster and print the verdict", 1,
	 1,
	 OPT(JSON) | OPT(KEEP) | OPT(STRICT) | OPT(OUT) | OPT(SEED) | OPT(PROJECT) |
		 OPT(COMPOSE) | OPT(IMAGE) | OPT(CLIENT_CONFIG) | OPT(ADOPT) |
		 OPT(HOSTS) | OPT(CAPTURE) | OPT(NODES) | OPT(RETRY) |
		 OPT(NO_CPU_PRIORITY),
	 command_run},
	{"check", "[FOLDER|FILE] [-- COMMAND]",
	 "find out whether an application loses or doubles records when Kafka fails", 0,
	 SIZE_MAX,
	 OPT(URL) | OPT(TOPIC) | OPT(METHOD) | OPT(HEADER) | OPT(KEY) | OPT(PROGRAM) |
		 OPT(DATABASE) | OPT(EXACTLY_ONCE) | OPT(TRY_BOOTSTRAP) | OPT(SKIP) |
		 OPT(IGNORE) | OPT(BODY) | OPT(ARRIVES) | OPT(JSON) | OPT(KEEP) |
		 OPT(STRICT) | OPT(OUT) | OPT(SEED) | OPT(PROJECT) | OPT(COMPOSE) |
		 OPT(IMAGE) | OPT(CLIENT_CONFIG) | OPT(RETRY) | OPT(NO_CPU_PRIORITY),
	 command_check},
	{"init", "[DIR]",
	 "create a scenario from a template, and a Compose file if there is none", 0, 1,
	 OPT(TEMPLATE) | OPT(NODES) | OPT(CONTROLLERS) | OPT(COMPOSE) | OPT(URL) |
		 OPT(TOPIC) | OPT(METHOD) | OPT(HEADER) | OPT(KEY) | OPT(BODY) |
		 OPT(ARRIVES) | OPT(EXACTLY_ONCE) | OPT(IMAGE) | OPT(CLIENT_CONFIG),
	 command_init},
	{"validate", "FILE...", "check scenario files; does not require Docker", 1,
	 SIZE_MAX,
	 OPT(COMPOSE) | OPT(IMAGE) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON) |
		 OPT(NODES),
	 command_validate},
	{"plan", "SCENARIO|RUN",
	 "predict a scenario's outages, or check the prediction against a run", 1, 1,
	 OPT(COMPOSE) | OPT(IMAGE) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON) |
		 OPT(NODES),
	 command_plan},
	{"sweep", "[COMPOSE...]",
	 "compare clusters: predict the outages of usual failures, or measure them", 0,
	 SIZE_MAX,
	 OPT(RUN) | OPT(FAULTS) | OPT(OUT) | OPT(PROJECT) | OPT(JSON) | OPT(FORMAT) |
		 OPT(NODES) | OPT(NO_CPU_PRIORITY),
	 command_sweep},
	{"analyse", "RUN", "repeat the analysis of a finished run", 1, 1,
	 OPT(JSON) | OPT(STRICT), command_analyse},
	{"report", "RUN...",
	 "print the results of runs: as text, a web page, a write-up, JUnit, ...", 1,
	 SIZE_MAX, OPT(FORMAT) | OPT(LANG) | OPT(OUT) | OPT(STRICT), command_report},
	{"explain", "[NAME...]",
	 "explain a term of Kafka or kchaos, an error, an action or a scenario", 0,
	 SIZE_MAX, 0, command_explain},
	{"doctor", "", "check the requirements of kchaos", 0, 0, OPT(JSON) | OPT(HOSTS),
	 command_doctor},
	{"schema", "[WHAT]", "print a JSON Schema: of scenarios, results, events, ...", 0,
	 1, 0, command_schema},
	{"completion", "SHELL", "print the completion script for bash, zsh or fish", 1, 1,
	 0, command_completion},
	{"manual", "[PAGE]", "print a manual page: kchaos manual | man -l -", 0, 1, 0,
	 command_manual},
	{"compare", "RUN RUN...",
	 "compare runs with the first one; differences have error bars", 2, SIZE_MAX,
	 OPT(JSON) | OPT(STRICT) | OPT(REGRESSION), command_compare},
	{"runs", "[DIR]", "list the runs in a directory (default runs/), newest first", 0,
	 1, OPT(JSON), command_runs},
	{"show", "RUN", "summarise a run: question, verdict, environment, files", 1, 1, 0,
	 command_show},
	{"up", "COMPOSE...", "start a cluster and wait until it is ready", 1, SIZE_MAX,
	 OPT(PROJECT) | OPT(IMAGE) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(NODES) |
		 OPT(NO_CPU_PRIORITY) | OPT(JSON) | OPT(RM),
	 command_up},
	{"do", "ACTION [VALUE]",
	 "run one action on a running cluster: do kill controller", 1, SIZE_MAX,
	 OPT(PROJECT) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON) | OPT(SEED),
	 command_do},
	{"status", "[PROJECT]",
	 "show nodes, quorum, lag, ISR and leaders of a running cluster", 0, 1,
	 OPT(PROJECT) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON), command_status},
	{"describe", "[PROJECT|RUN]",
	 "print topics, quorum and nodes of a cluster or a run", 0, 1,
	 OPT(PROJECT) | OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON) | OPT(PHASE),
	 command_describe},
	{"what-if", "[CLUSTER]",
	 "predict what the failure or restart of nodes would do to a running cluster", 0,
	 1,
	 OPT(STOP) | OPT(THEN) | OPT(WAIT) | OPT(IGNORE) | OPT(ORDER) |
		 OPT(REASSIGNMENT) | OPT(VOTERS) | OPT(MIN_ISR) | OPT(PROJECT) |
		 OPT(CLIENT_CONFIG) | OPT(HOSTS) | OPT(JSON),
	 command_what_if},
	{"logs", "NODE", "print the last log lines of a node", 1, 1,
	 OPT(PROJECT) | OPT(HOSTS) | OPT(TAIL), command_logs},
	{"heal", "[PROJECT]", "revert the faults of `kchaos do`, or of a killed run", 0,
	 1, OPT(PROJECT) | OPT(HOSTS) | OPT(FORCE), command_heal},
	{"down", "[PROJECT]",
	 "remove a cluster with its containers, networks and volumes", 0, 1,
	 OPT(PROJECT) | OPT(HOSTS) | OPT(VOLUMES) | OPT(FORCE), command_down},
	{0},
};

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
	char *word = xstrndup(name,
			      len); /* "--sed=4": the value is no part of the mistake */
	const char *near = str_nearest(word, cli_options, OPTION_COUNT,
				       sizeof(cli_options[0]));

	if (near)
		(void)err_set(e, CODE_OPTION_UNKNOWN,
			      "unknown option '--%s' (did you mean '--%s'?)", word, near);
	else
		(void)err_set(e, CODE_OPTION_UNKNOWN,
			      "unknown option '--%s'; see 'kchaos --help'", word);
	free(word);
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

static int find_command(struct cli *cli, const char *name, struct err *e)
{
	const char *near;
	size_t n = 0;

	for (; commands[n].name; n++)
		if (strcmp(commands[n].name, name) == 0)
			cli->command = &commands[n];
	if (cli->command)
		return 0;
	if (strcmp(name, "help") == 0) { /* "kchaos help run": people try it */
		cli->count[OPTION_HELP]++;
		return 0;
	}
	near = str_nearest(name, commands, n, sizeof(commands[0]));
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
			if (find_command(cli, argv[i], e) < 0)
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
