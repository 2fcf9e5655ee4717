#include "cli/output/completion.h"

#include "base/mem.h"
#include "cli/arguments/usage.h"
#include "cli/help/schema.h"
#include "cli/help/template.h"
#include "cli/output/formats.h"

/* What stands for an argument or an option's value, by its name in help ("SCENARIO"). */
enum completion_kind {
	COMPLETE_NOTHING, /* there is no list of possible values */
	COMPLETE_WORDS,   /* one of a few */
	COMPLETE_FORMATS, /* rows of formats.h */
	COMPLETE_TEMPLATES,
	COMPLETE_SCHEMAS,
	COMPLETE_FILES, /* *.yaml */
	COMPLETE_DIRS,
	COMPLETE_SCENARIOS, /* *.yaml, or a shipped one */
	COMPLETE_RUNS,
	COMPLETE_NODES,
	COMPLETE_PROJECTS, /* ours that are there */
	COMPLETE_TERMS,
	COMPLETE_ACTIONS,
};

struct completion_values {
	enum completion_kind kind;
	const char *words; /* of COMPLETE_WORDS, separated by blanks; else NULL */
};

static struct completion_values completion_values_of(const char *arg)
{
	static const struct {
		const char *arg;
		struct completion_values wanted;
	} rows[] = {
		{"SCENARIO", {COMPLETE_SCENARIOS, NULL}},
		{"FILE...", {COMPLETE_SCENARIOS, NULL}},
		{"COMPOSE", {COMPLETE_FILES, NULL}},
		{"[FOLDER|FILE] [-- COMMAND]", {COMPLETE_FILES, NULL}},
		{"SCENARIO|RUN", {COMPLETE_SCENARIOS, NULL}},
		{"[CLUSTER]", {COMPLETE_PROJECTS, NULL}},
		{"[RUN]", {COMPLETE_RUNS, NULL}},
		{"[RUN] [RECORD]", {COMPLETE_RUNS, NULL}},
		{"[RUN...]", {COMPLETE_RUNS, NULL}},
		{"[RUN RUN...]", {COMPLETE_RUNS, NULL}},
		{"[PROJECT|RUN]", {COMPLETE_RUNS, NULL}},
		{"[DIR]", {COMPLETE_DIRS, NULL}},
		{"PATH", {COMPLETE_DIRS, NULL}},
		{"[RUN] [SOURCE...]", {COMPLETE_NODES, NULL}},
		{"MODE", {COMPLETE_WORDS, "copy empty in-place"}},
		{"[PROJECT]", {COMPLETE_PROJECTS, NULL}},
		{"NAME", {COMPLETE_PROJECTS, NULL}},
		{"[NAME...]", {COMPLETE_TERMS, NULL}},
		{"ACTION [VALUE]", {COMPLETE_ACTIONS, NULL}},
		{"SHELL", {COMPLETE_WORDS, "bash zsh fish"}},
		{"[PAGE]", {COMPLETE_WORDS, "kchaos kchaos-scenario kchaos-run"}},
		{"[WHAT]", {COMPLETE_SCHEMAS, NULL}},
		{"F", {COMPLETE_FORMATS, NULL}},
		{"L", {COMPLETE_WORDS, "en ru"}},
		{"T", {COMPLETE_TEMPLATES, NULL}},
		{"C", {COMPLETE_WORDS, "combined dedicated"}},
	};

	for (size_t i = 0; arg && i < ARRAY_LEN(rows); i++)
		if (strcmp(rows[i].arg, arg) == 0)
			return rows[i].wanted;
	return (struct completion_values){COMPLETE_NOTHING, NULL};
}

/* The command that lists the names; NULL: the shell has them. */
static const char *completion_list_name(struct completion_values w)
{
	switch (w.kind) {
	case COMPLETE_SCENARIOS: return "scenarios";
	case COMPLETE_RUNS: return "runs";
	case COMPLETE_NODES: return "nodes";
	case COMPLETE_PROJECTS: return "projects";
	case COMPLETE_TERMS: return "terms";
	case COMPLETE_ACTIONS: return "actions";
	case COMPLETE_NOTHING:
	case COMPLETE_WORDS:
	case COMPLETE_FORMATS:
	case COMPLETE_TEMPLATES:
	case COMPLETE_SCHEMAS:
	case COMPLETE_FILES:
	case COMPLETE_DIRS: break;
	}
	return NULL;
}

static bool completion_is_fixed_list(struct completion_values w)
{
	return w.kind == COMPLETE_WORDS || w.kind == COMPLETE_FORMATS ||
	       w.kind == COMPLETE_TEMPLATES || w.kind == COMPLETE_SCHEMAS;
}

/* Separated by blanks. */
static void completion_append_words(struct completion_values w, struct strbuf *out)
{
	if (w.kind == COMPLETE_WORDS)
		strbuf_addstr(out, w.words);
	for (const struct format *f = formats; w.kind == COMPLETE_FORMATS && f->name; f++)
		strbuf_addf(out, "%s%s", f == formats ? "" : " ", f->name);
	for (const struct template_row *r = template_rows;
	     w.kind == COMPLETE_TEMPLATES && r->name; r++)
		strbuf_addf(out, "%s%s", r == template_rows ? "" : " ", r->name);
	for (const struct schema_row *r = schema_rows;
	     w.kind == COMPLETE_SCHEMAS && r->name; r++)
		strbuf_addf(out, "%s%s", r == schema_rows ? "" : " ", r->name);
}

static void options_of(const struct command *c, struct strbuf *out)
{
	for (size_t o = 0; o < OPTION_COUNT; o++)
		if (cli_allows(c, o))
			strbuf_addf(out, " --%s", cli_options[o].name);
}

static void completion_append_commands(struct strbuf *out)
{
	for (const struct command *c = commands; c->name; c++)
		strbuf_addf(out, "%s%s", c == commands ? "" : " ", c->name);
}

/* ---- bash ---- */

/* Appends what fills COMPREPLY. */
static void bash_reply(struct completion_values w, struct strbuf *out)
{
	if (completion_is_fixed_list(w)) {
		strbuf_addstr(out, "mapfile -t COMPREPLY < <(compgen -W '");
		completion_append_words(w, out);
		strbuf_addstr(out, "' -- \"$cur\")");
		return;
	}
	if (w.kind == COMPLETE_FILES)
		strbuf_addstr(
			out,
			"mapfile -t COMPREPLY < <(compgen -f -X '!*.yaml' -- \"$cur\"; compgen -d -- \"$cur\")");
	else if (w.kind == COMPLETE_DIRS)
		strbuf_addstr(out, "mapfile -t COMPREPLY < <(compgen -d -- \"$cur\")");
	else if (completion_list_name(w))
		strbuf_addf(
			out,
			"mapfile -t COMPREPLY < <(compgen -W \"$(kchaos completion %s 2>/dev/null)\" -- \"$cur\"%s)",
			completion_list_name(w),
			w.kind == COMPLETE_SCENARIOS
				? "; compgen -f -X '!*.yaml' -- \"$cur\"; compgen -d -- \"$cur\""
			: w.kind == COMPLETE_RUNS ? "; compgen -d -- \"$cur\""
						  : "");
	else
		strbuf_addstr(out, "COMPREPLY=()");
}

static void bash_values(struct strbuf *out)
{
	for (size_t o = 0; o < OPTION_COUNT; o++) {
		if (!cli_options[o].arg)
			continue;
		strbuf_addf(out, "\t--%s", cli_options[o].name);
		if (cli_options[o].letter)
			strbuf_addf(out, " | -%c", cli_options[o].letter);
		strbuf_addstr(out, ") ");
		bash_reply(completion_values_of(cli_options[o].arg), out);
		strbuf_addstr(out, "; return ;;\n");
	}
}

void completion_bash(struct strbuf *out)
{
	strbuf_addstr(
		out,
		"# Completion of kchaos for bash: source <(kchaos completion bash)\n"
		"_kchaos() {\n"
		"\tlocal cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD - 1]} command='' word\n"
		"\t# --option=value is three words to bash.\n"
		"\tif [[ $cur == = ]]; then cur=''; elif [[ $prev == = ]]; then prev=${COMP_WORDS[COMP_CWORD - 2]}; fi\n"
		"\tfor word in \"${COMP_WORDS[@]:1:COMP_CWORD - 1}\"; do\n"
		"\t\tcase $word in -*) ;; *) command=$word; break ;; esac\n"
		"\tdone\n"
		"\tcase $prev in\n");
	bash_values(out);
	strbuf_addstr(
		out,
		"\tesac\n\tcase $command:$cur in\n\t:-*) mapfile -t COMPREPLY < <(compgen -W '");
	options_of(NULL, out);
	strbuf_addstr(out,
		      "' -- \"$cur\") ;;\n\t:*) mapfile -t COMPREPLY < <(compgen -W '");
	completion_append_commands(out);
	strbuf_addstr(out, "' -- \"$cur\") ;;\n");
	for (const struct command *c = commands; c->name; c++) {
		struct completion_values w = completion_values_of(c->args);

		strbuf_addf(out, "\t%s:-*) mapfile -t COMPREPLY < <(compgen -W '",
			    c->name);
		options_of(c, out);
		strbuf_addf(out, "' -- \"$cur\") ;;\n\t%s:*) ", c->name);
		bash_reply(w, out);
		strbuf_addstr(out, " ;;\n");
	}
	strbuf_addstr(out, "\tesac\n}\ncomplete -o filenames -F _kchaos kchaos\n");
}

/* ---- zsh ---- */

/* In single quotes, with what _arguments and _describe take for their own escaped. */
static void zsh_text(const char *text, struct strbuf *out)
{
	for (; *text; text++) {
		if (*text == '\'')
			strbuf_addstr(out, "'\\'");
		else if (strchr(":[]\\", *text))
			strbuf_addch(out, '\\');
		strbuf_addch(out, *text);
	}
}

static void zsh_action(struct completion_values w, struct strbuf *out)
{
	if (completion_is_fixed_list(w)) {
		strbuf_addch(out, '(');
		completion_append_words(w, out);
		strbuf_addch(out, ')');
		return;
	}
	if (w.kind == COMPLETE_FILES)
		strbuf_addstr(out, "_files -g \"*.yaml\"");
	else if (w.kind == COMPLETE_DIRS)
		strbuf_addstr(out, "_files -/");
	else if (completion_list_name(w))
		strbuf_addf(out, "_kchaos_names %s", completion_list_name(w));
	else
		strbuf_addstr(out, " ");
}

/* "'(-o --out)'{-o,--out}'[what to write]:PATH:...'" */
static void zsh_options(const struct command *c, struct strbuf *out)
{
	for (size_t o = 0; o < OPTION_COUNT; o++) {
		const char *name = cli_options[o].name;
		const char *equals = cli_options[o].arg ? "=" : ""; /* or a blank */
		char letter = cli_options[o].letter;

		if (!cli_allows(c, o))
			continue;
		strbuf_addstr(out, " \\\n\t\t\t");
		if (letter)
			strbuf_addf(out, "'(-%c --%s)'{-%c,--%s%s}'[", letter, name,
				    letter, name, equals);
		else
			strbuf_addf(out, "'--%s%s[", name, equals);
		zsh_text(cli_option_help(c, o), out);
		strbuf_addch(out, ']');
		if (cli_options[o].arg) {
			strbuf_addf(out, ":%s:", cli_options[o].arg);
			zsh_action(completion_values_of(cli_options[o].arg), out);
		}
		strbuf_addch(out, '\'');
	}
}

void completion_zsh(struct strbuf *out)
{
	strbuf_addstr(
		out,
		"#compdef kchaos\n"
		"# Completion of kchaos for zsh: kchaos completion zsh > a folder of $fpath, as _kchaos\n"
		"# _arguments puts options for compadd before what it is to be given.\n"
		"_kchaos_names() {\n"
		"\tlocal kind=$@[-1]\n"
		"\tlocal -a found how\n"
		"\thow=(\"${@[1,-2]}\")\n"
		"\tfound=(${(f)\"$(kchaos completion $kind 2>/dev/null)\"})\n"
		"\tcompadd \"${how[@]}\" -a found\n"
		"\tcase $kind in scenarios) _files \"${how[@]}\" -g '*.yaml' ;; runs) _files \"${how[@]}\" -/ ;; esac\n"
		"}\n"
		"_kchaos() {\n"
		"\tlocal -a names\n"
		"\tnames=(\n");
	for (const struct command *c = commands; c->name; c++) {
		strbuf_addf(out, "\t\t'%s:", c->name);
		zsh_text(c->summary, out);
		strbuf_addstr(out, "'\n");
	}
	strbuf_addstr(
		out,
		"\t)\n"
		"\tif (( CURRENT == 2 )) && [[ $words[2] == -* ]]; then\n\t\t_arguments");
	zsh_options(NULL, out);
	strbuf_addstr(
		out, "\n\t\treturn\n\tfi\n"
		     "\tif (( CURRENT == 2 )); then _describe command names; return; fi\n"
		     "\tshift words\n\t(( CURRENT-- ))\n"
		     "\tcase $words[1] in\n");
	for (const struct command *c = commands; c->name; c++) {
		struct completion_values w = completion_values_of(c->args);

		strbuf_addf(out, "\t%s)\n\t\t_arguments", c->name);
		zsh_options(c, out);
		strbuf_addstr(out, " \\\n\t\t\t'*:argument:");
		zsh_action(w, out);
		strbuf_addstr(out, "' ;;\n");
	}
	strbuf_addstr(out, "\tesac\n}\n_kchaos \"$@\"\n");
}

/* ---- fish ---- */

static void fish_text(const char *text, struct strbuf *out)
{
	strbuf_addch(out, '\'');
	for (; *text; text++) {
		if (*text == '\'' || *text == '\\')
			strbuf_addch(out, '\\');
		strbuf_addch(out, *text);
	}
	strbuf_addch(out, '\'');
}

/* The words that may stand there, as an argument of -a; files only where there may be some. */
static void fish_words(struct completion_values w, struct strbuf *out)
{
	bool files = w.kind == COMPLETE_FILES || w.kind == COMPLETE_DIRS ||
		     w.kind == COMPLETE_SCENARIOS || w.kind == COMPLETE_RUNS;

	if (!files)
		strbuf_addstr(out, " -f");
	if (completion_is_fixed_list(w)) {
		strbuf_addstr(out, " -a '");
		completion_append_words(w, out);
		strbuf_addch(out, '\'');
	} else if (completion_list_name(w)) {
		strbuf_addf(out, " -a '(kchaos completion %s 2>/dev/null)'",
			    completion_list_name(w));
	}
}

/* `when`: the condition under which they may stand there. */
static void fish_options(const struct command *c, const char *when, struct strbuf *out)
{
	for (size_t o = 0; o < OPTION_COUNT; o++) {
		if (!cli_allows(c, o))
			continue;
		strbuf_addf(out, "complete -c kchaos -n '%s' -l %s", when,
			    cli_options[o].name);
		if (cli_options[o].letter)
			strbuf_addf(out, " -s %c", cli_options[o].letter);
		if (cli_options[o].arg)
			strbuf_addstr(out, " -r");
		strbuf_addstr(out, " -d ");
		fish_text(cli_option_help(c, o), out);
		if (cli_options[o].arg)
			fish_words(completion_values_of(cli_options[o].arg), out);
		strbuf_addch(out, '\n');
	}
}

static void fish_command(const struct command *c, struct strbuf *out)
{
	char *when = xasprintf("__fish_seen_subcommand_from %s", c->name);

	strbuf_addf(out, "complete -c kchaos -n __fish_use_subcommand -a %s -d ",
		    c->name);
	fish_text(c->summary, out);
	strbuf_addf(out, "\ncomplete -c kchaos -n '%s'", when);
	fish_words(completion_values_of(c->args), out);
	strbuf_addch(out, '\n');
	fish_options(c, when, out);
	free(when);
}

void completion_fish(struct strbuf *out)
{
	strbuf_addstr(out,
		      "# Completion of kchaos for fish: kchaos completion fish | source\n"
		      "complete -c kchaos -f -n __fish_use_subcommand\n");
	fish_options(NULL, "__fish_use_subcommand", out);
	for (const struct command *c = commands; c->name; c++)
		fish_command(c, out);
}
