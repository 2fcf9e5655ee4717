#include "base/str.h"
#include "base/strbuf.h"
#include "cli/arguments/usage.h"
#include "cli/output/formats.h"
#include "unit.h"

enum { PAGE_TEXTS = 12 };

/* A command line as an argv that may be reordered; words are separated by single spaces, and may be quoted. */
struct line {
	char text[400];
	char *argv[PAGE_TEXTS + 2];
	int argc;
};

static void split(struct line *l, const char *words)
{
	static char program[] = "kchaos";
	char *p = l->text;

	(void)snprintf(l->text, sizeof(l->text), "%s", words);
	l->argv[0] = program;
	l->argc = 1;
	while (*p) {
		char end[2] = " ";

		if (*p == '"' || *p == '\'')
			end[0] = *p++;
		l->argv[l->argc++] = p;
		p += strcspn(p, end);
		if (*p)
			*p++ = '\0';
		p += *p == ' ';
	}
	l->argv[l->argc] = NULL;
}

static const struct {
	const char *line;
	const char *command; /* or NULL: none given */
	const char *args;    /* joined by ',' */
	enum option option;  /* looked at when count > 0 */
	int count;
	const char *value; /* or NULL */
} good[] = {
	{"", NULL, "", OPTION_HELP, 0, NULL},
	{"run a.yaml", "run", "a.yaml", OPTION_HELP, 0, NULL},
	{"validate a.yaml b.yaml c.yaml", "validate", "a.yaml,b.yaml,c.yaml", OPTION_HELP,
	 0, NULL},
	{"status", "status", "", OPTION_HELP, 0, NULL},
	{"status p", "status", "p", OPTION_HELP, 0, NULL},
	{"describe runs/x --phase end", "describe", "runs/x", OPTION_PHASE, 1, "end"},
	{"run a.yaml --json", "run", "a.yaml", OPTION_JSON, 1, NULL},
	{"run --json a.yaml", "run", "a.yaml", OPTION_JSON, 1, NULL},
	{"--json run a.yaml", "run", "a.yaml", OPTION_JSON, 1, NULL},
	{"run --out d a.yaml", "run", "a.yaml", OPTION_OUT, 1, "d"},
	{"run --out=d a.yaml", "run", "a.yaml", OPTION_OUT, 1, "d"},
	{"run --out=a=b a.yaml", "run", "a.yaml", OPTION_OUT, 1, "a=b"},
	{"run -o d a.yaml", "run", "a.yaml", OPTION_OUT, 1, "d"},
	{"run -od a.yaml", "run", "a.yaml", OPTION_OUT, 1, "d"},
	{"run -o -d a.yaml", "run", "a.yaml", OPTION_OUT, 1, "-d"},
	{"run --seed -1 a.yaml", "run", "a.yaml", OPTION_SEED, 1, "-1"},
	{"run --seed 2 --seed 2 a.yaml", "run", "a.yaml", OPTION_SEED, 2, "2"},
	{"what-if --stop 1 --stop 2,3 --stop=4", "what-if", "", OPTION_STOP, 3,
	 "1,2,3,4"},
	{"down a -p a", "down", "a", OPTION_PROJECT, 1, "a"},
	{"up a.yaml -p b", "up", "a.yaml", OPTION_PROJECT, 1, "b"},
	{"logs -n 5 kafka1", "logs", "kafka1", OPTION_TAIL, 1, "5"},
	{"run --adopt kc a.yaml", "run", "a.yaml", OPTION_ADOPT, 1, "kc"},
	{"run -v -v a.yaml", "run", "a.yaml", OPTION_VERBOSE, 2, NULL},
	{"run -vv a.yaml", "run", "a.yaml", OPTION_VERBOSE, 2, NULL},
	{"run -vqo d a.yaml", "run", "a.yaml", OPTION_OUT, 1, "d"},
	{"run -vqod a.yaml", "run", "a.yaml", OPTION_QUIET, 1, NULL},
	{"run -- --json", "run", "--json", OPTION_JSON, 0, NULL},
	{"run -- --", "run", "--", OPTION_HELP, 0, NULL},
	{"-- run a.yaml", "run", "a.yaml", OPTION_HELP, 0, NULL},
	{"run -", "run", "-", OPTION_HELP, 0, NULL},
	{"run --help", "run", "", OPTION_HELP, 1, NULL},
	{"run -h a b c", "run", "a,b,c", OPTION_HELP, 1, NULL},
	{"--help", NULL, "", OPTION_HELP, 1, NULL},
	{"help", NULL, "", OPTION_HELP, 1, NULL},
	{"help run", "run", "", OPTION_HELP, 1, NULL},
	{"-V", NULL, "", OPTION_VERSION, 1, NULL},
	{"run --version", "run", "", OPTION_VERSION, 1, NULL},
};

static void join(const struct cli *cli, struct strbuf *out)
{
	for (size_t i = 0; i < cli->n_args; i++)
		strbuf_addf(out, "%s%s", i ? "," : "", cli->args[i]);
}

LOOP_TEST(a_command_line_is_understood, ARRAY_LEN(good))
{
	struct strbuf args = STRBUF_INIT;
	struct err e = {0};
	struct line l;
	struct cli cli;

	split(&l, good[_i].line);
	ck_assert_msg(cli_parse(&cli, l.argc, l.argv, &e) == 0, "%s: %s", good[_i].line,
		      e.msg);
	ck_assert_pstr_eq(cli.command ? cli.command->name : NULL, good[_i].command);
	join(&cli, &args);
	ck_assert_str_eq(strbuf_text(&args), good[_i].args);
	ck_assert_int_eq(cli.count[good[_i].option], good[_i].count);
	ck_assert_pstr_eq(cli.value[good[_i].option], good[_i].value);
	strbuf_release(&args);
	cli_release(&cli);
}

static const struct {
	const char *line, *want;
} bad[] = {
	{"ruun a.yaml", "unknown command 'ruun' (did you mean 'run'?)"},
	{"stauts", "unknown command 'stauts' (did you mean 'status'?)"},
	{"frobnicate", "unknown command 'frobnicate'; see 'kchaos --help'"},
	{"-", "unknown command '-'; see 'kchaos --help'"},
	{"--help frobnicate", "unknown command 'frobnicate'; see 'kchaos --help'"},
	{"run", "'kchaos run' requires SCENARIO; see 'kchaos run --help'"},
	{"validate", "'kchaos validate' requires FILE...; see 'kchaos validate --help'"},
	{"run a b", "'kchaos run' does not accept the extra argument 'b'"},
	{"status --phase 2",
	 "'kchaos status' has no option '--phase'; see 'kchaos status --help'"},
	{"status a b", "'kchaos status' does not accept the extra argument 'b'"},
	{"run a --jsno", "unknown option '--jsno' (did you mean '--json'?)"},
	{"run a --seeed=4", "unknown option '--seeed' (did you mean '--seed'?)"},
	{"run a --frobnicate", "unknown option '--frobnicate'; see 'kchaos --help'"},
	{"run a --=x", "unknown option '--'; see 'kchaos --help'"},
	{"run a --js", "unknown option '--js'; see 'kchaos --help'"},
	{"run a -x", "unknown option '-x'; see 'kchaos --help'"},
	{"run a -vx", "unknown option '-x'; see 'kchaos --help'"},
	{"run a -v=1", "unknown option '-='; see 'kchaos --help'"},
	{"run a --json=1", "option '--json' takes no value"},
	{"run a --adopt", "option '--adopt' requires a value: PROJECT"},
	{"up a --adopt p", "'kchaos up' has no option '--adopt'; see 'kchaos up --help'"},
	{"run a --out", "option '--out' requires a value: PATH"},
	{"run a --out=", "option '--out' requires a value: PATH"},
	{"run a -o", "option '--out' requires a value: PATH"},
	{"heal --json", "'kchaos heal' has no option '--json'; see 'kchaos heal --help'"},
	{"run a --keep-volumes",
	 "'kchaos run' has no option '--keep-volumes'; see 'kchaos run --help'"},
	{"run a -o x --out=y",
	 "option '--out' is given twice, as 'x' and as 'y'; it takes one value, so omit one of them"},
	{"down a -p b",
	 "the cluster is given twice, as 'a' and by '--project b'; omit one of them"},
	{"what-if a:9092 -p b",
	 "the cluster is given twice, as 'a:9092' and by '--project b'; omit one of them"},
	{"run a -n5", "'kchaos run' has no option '--tail'; see 'kchaos run --help'"},
};

LOOP_TEST(a_mistake_is_reported_with_a_suggestion, ARRAY_LEN(bad))
{
	struct err e = {0};
	struct line l;
	struct cli cli;

	split(&l, bad[_i].line);
	ck_assert_msg(cli_parse(&cli, l.argc, l.argv, &e) == -1, "%s", bad[_i].line);
	ck_assert_str_eq(e.msg, bad[_i].want);
	ck_assert_int_eq(e.kind, ERR_USAGE);
}

static int parse_twice(const struct command *c, const struct option_row *o,
		       struct line *l, struct cli *cli, struct err *e)
{
	char words[200];

	(void)snprintf(words, sizeof(words), "%s --help --%s%s --%s%s", c->name, o->name,
		       o->arg ? " a" : "", o->name, o->arg ? " b" : "");
	split(l, words);
	return cli_parse(cli, l->argc, l->argv, e);
}

/* The loop index is the option. Its help says whether it is a list. */
LOOP_TEST(an_option_given_twice_is_combined_or_refused_by_every_command, OPTION_COUNT)
{
	const struct option_row *o = &cli_options[_i];
	bool is_list = strstr(o->help, "with commas") || _i == OPTION_THEN;
	size_t tried = 0;

	for (const struct command *c = commands; c->name; c++) {
		struct err e = {0};
		struct line l;
		struct cli cli;
		const struct text_list *const lists[OPTION_COUNT] = {
			[OPTION_ARRIVES] = &cli.arrives,
			[OPTION_DEAD_LETTERS] = &cli.dead_letters,
			[OPTION_INVARIANT] = &cli.invariants,
			[OPTION_HEADER] = &cli.headers,
			[OPTION_PROGRAM] = &cli.programs,
			[OPTION_SETUP] = &cli.setup,
			[OPTION_IN_PLACE] = &cli.in_place,
			[OPTION_SET] = &cli.sets,
			[OPTION_VARY] = &cli.varied};
		const struct text_list *all = lists[_i];
		int rc;

		if (!cli_allows(c, (size_t)_i))
			continue;
		rc = parse_twice(c, o, &l, &cli, &e);
		if (_i == OPTION_COMPOSE) {
			ck_assert_msg(rc == 0, "%s", e.msg);
			ck_assert_str_eq(cli.value[_i], "a");
			ck_assert_uint_eq(cli.more_compose.len, 1);
			ck_assert_str_eq(cli.more_compose.items[0], "b");
		} else if (all) {
			ck_assert_msg(rc == 0, "%s", e.msg);
			ck_assert_uint_eq(all->len, 2);
			ck_assert_str_eq(all->items[1], "b");
		} else if (o->arg && !is_list) {
			ck_assert_msg(rc < 0, "%s --%s", c->name, o->name);
			ck_assert_int_eq(e.code, CODE_OPTIONS_TOGETHER);
		} else {
			ck_assert_msg(rc == 0, "%s", e.msg);
			ck_assert_int_ge(cli.count[_i], 2);
			ck_assert_pstr_eq(cli.value[_i], is_list ? "a,b" : NULL);
		}
		cli_release(&cli);
		tried++;
	}
	ck_assert_uint_gt(tried, 0);
}

TEST(a_program_without_even_a_name_is_no_crash)
{
	char *argv[] = {NULL, NULL};
	struct err e = {0};
	struct cli cli;

	ck_assert_int_eq(cli_parse(&cli, 0, argv, &e), 0);
	ck_assert_ptr_null(cli.command);
	ck_assert_uint_eq(cli.n_args, 0);
}

static void help_text(const struct command *c, char *out, size_t cap)
{
	FILE *f = fmemopen(out, cap, "w");

	cli_help(f, c);
	(void)fclose(f);
}

static int n_commands(void)
{
	int n = 0;

	while (commands[n].name)
		n++;
	return n;
}

/* The loop index is the command's row. */
LOOP_TEST(help_of_a_command_lists_its_own_options_and_no_others, n_commands())
{
	const struct command *c = &commands[_i];
	char text[8000] = "", with[40];

	help_text(c, text, sizeof(text));
	ck_assert_ptr_nonnull(strstr(text, c->summary));
	(void)snprintf(with, sizeof(with), "usage: kchaos %s [options] ", c->name);
	ck_assert_ptr_nonnull(strstr(text, with));
	ck_assert_ptr_nonnull(strstr(text, "-h, --help"));
	ck_assert_int_eq(strstr(text, "--out PATH") != NULL, cli_allows(c, OPTION_OUT));
	ck_assert_int_eq(strstr(text, "--keep-volumes") != NULL,
			 cli_allows(c, OPTION_VOLUMES));
}

LOOP_TEST(help_of_a_command_begins_with_examples_that_it_accepts, n_commands())
{
	const struct command *c = &commands[_i];
	char text[8000] = "";

	help_text(c, text, sizeof(text));
	ck_assert(str_starts(text + strcspn(text, "\n"), "\n\nexamples:\n  kchaos "));
	for (const char *const *x = cli_usage(c)->examples; *x; x++) {
		struct err e = {0};
		struct line l;
		struct cli cli;

		split(&l, *x);
		ck_assert_msg(cli_parse(&cli, l.argc, l.argv, &e) == 0, "%s: %s", *x,
			      e.msg);
		ck_assert_ptr_eq(cli.command, c);
		cli_release(&cli);
	}
}

LOOP_TEST(the_lists_of_a_command_end_and_name_each_option_once, n_commands())
{
	const struct command_usage *usage = cli_usage(&commands[_i]);

	ck_assert(!usage->examples[USAGE_EXAMPLES] && !usage->groups[USAGE_GROUPS].title);
	for (const struct option_group *g = usage->groups; g->title; g++) {
		ck_assert(!g->uses[USAGE_GROUP_OPTIONS].option);
		for (const struct option_use *u = g->uses; u->option; u++)
			ck_assert_ptr_eq(cli_option_use(&commands[_i], u->option), u);
	}
}

TEST(options_stand_in_groups_and_in_the_words_of_their_command)
{
	char text[8000] = "";

	help_text(cli_find_command("check"), text, sizeof(text));
	ck_assert_ptr_nonnull(strstr(text, ".\n\nwhat to send:\n      --url URL"));
	ck_assert_ptr_nonnull(strstr(text, "services to leave out of the verdict"));
	ck_assert_ptr_null(strstr(text, "what-if"));
	help_text(cli_find_command("what-if"), text, sizeof(text));
	ck_assert_ptr_nonnull(strstr(text, "patterns of topics"));
}

TEST(the_help_lists_every_command_and_every_exit_code)
{
	static const char *const codes[] = {"0 every",        "1 an expectation",
					    "2 incorrect",    "3 problem",
					    "4 inconclusive", "130 interrupted"};
	char text[8000] = "";

	help_text(NULL, text, sizeof(text));
	for (const struct command *c = commands; c->name; c++)
		ck_assert_ptr_nonnull(strstr(text, c->summary));
	for (size_t i = 0; i < ARRAY_LEN(codes); i++)
		ck_assert_msg(strstr(text, codes[i]) != NULL, "%s", codes[i]);
}

TEST(the_help_begins_with_three_examples_and_groups_the_commands)
{
	char text[8000] = "";
	const char *line;

	help_text(NULL, text, sizeof(text));
	line = strstr(text, "...\n\nexamples:\n");
	ck_assert_ptr_nonnull(line);
	line = strstr(line, ":\n");
	for (int i = 0; i < 3; i++) {
		line = strchr(line, '\n') + 1;
		ck_assert_msg(str_starts(line, "  kchaos "), "%s", line);
	}
	ck_assert_ptr_nonnull(strstr(text, "\nmain commands:\n  run SCENARIO "));
	ck_assert_ptr_nonnull(
		strstr(text, "\nlook into finished runs:\n  analyse [RUN] "));
}

TEST(the_help_of_report_names_every_format)
{
	const struct command *c = commands;
	char text[8000] = "", line[40];

	while (c->run != command_report)
		c++;
	help_text(c, text, sizeof(text));
	for (const struct format *f = formats; f->name; f++) {
		(void)snprintf(line, sizeof(line), "\n  %s  ", f->name);
		ck_assert_msg(strstr(text, line) != NULL, "%s", f->name);
	}
}

RANGE_TEST(help_fits_a_terminal_of_100_columns, -1, n_commands())
{
	char text[8000] = "";

	help_text(_i < 0 ? NULL : &commands[_i], text, sizeof(text));
	for (const char *p = text; *p; p += strcspn(p, "\n") + 1)
		ck_assert_uint_le(strcspn(p, "\n"), 100);
}
