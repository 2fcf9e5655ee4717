#include "cli/open/replace_option.h"

#include <unistd.h>

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose/service.h"
#include "compose/write.h"
#include "runner/report/sections/replacement_story.h"

int replace_plan_of_option(const struct cli *cli, struct replace_plan *plan,
			   struct err *e)
{
	const char *text = cli->value[OPTION_NODES];
	int64_t n = plan->nodes;

	if (text && (!str_to_int(text, &n) || n < 1 || n > REPLACE_NODES_MAX))
		return err_set(e, CODE_OPTION_VALUE, "--nodes must be 1 to %d, not '%s'",
			       REPLACE_NODES_MAX, text);
	plan->nodes = (int)n;
	if (cli->value[OPTION_KAFKA]) {
		free(plan->kafka);
		plan->kafka = xstrdup(cli->value[OPTION_KAFKA]);
	}
	return 0;
}

void print_replacement(const struct replacement *r, const char *image)
{
	enum { WIDTH = 80 };
	struct strbuf text = STRBUF_INIT;

	replacement_append_text(r, image, WIDTH, &text);
	(void)fputs(strbuf_text(&text), stderr);
	strbuf_release(&text);
}

static void append_option(struct strbuf *out, size_t option, const char *value)
{
	strbuf_addf(out, " --%s%s", cli_options[option].name, value ? " " : "");
	if (value)
		shell_append_quoted(out, value);
}

void advise_nodes(const struct cli *cli, int nodes)
{
	struct strbuf command = STRBUF_INIT;

	if (nodes == 0 || !cli->command || !cli_allows(cli->command, OPTION_NODES))
		return;
	for (size_t i = 0; i < cli->n_args; i++) {
		strbuf_addch(&command, ' ');
		shell_append_quoted(&command, cli->args[i]);
	}
	for (size_t i = 0; i < OPTION_COUNT; i++)
		if (cli->count[i] && i != OPTION_NODES && i != OPTION_PROGRAM &&
		    i != OPTION_SET)
			append_option(&command, i,
				      cli_options[i].arg ? cli->value[i] : NULL);
	for (size_t i = 0; i < cli->sets.len; i++)
		append_option(&command, OPTION_SET, cli->sets.items[i]);
	for (size_t i = 0; i < cli->more_compose.len; i++)
		append_option(&command, OPTION_COMPOSE, cli->more_compose.items[i]);
	for (size_t i = 0; i < cli->programs.len; i++)
		append_option(&command, OPTION_PROGRAM, cli->programs.items[i]);
	(void)fprintf(
		stderr,
		"kchaos: to test the application on %d KRaft nodes instead of the file's Kafka:\n  kchaos %s%s --nodes %d\n",
		nodes, cli->command->name, strbuf_text(&command), nodes);
	strbuf_release(&command);
}

void advise_usual_nodes(const struct cli *cli, const char *path,
			const struct compose_opts *opts)
{
	const struct nodes_wish any = {.least = REPLACE_USUAL_NODES};

	if (!opts->replace->nodes)
		advise_nodes(cli, compose_nodes_that_help(path, opts, &any));
}

void warn_of_replacement(const struct compose *c, struct diags *d)
{
	const struct replacement *r = &compose_topology(c)->replacement;

	for (size_t i = 0; i < r->n_changes; i++) {
		const char *lacks = replacement_change_breaks(&r->changes[i]);
		const struct service *s = compose_service(c, r->changes[i].subject);

		if (lacks && s)
			diags_report(
				d, CODE_MAY_BREAK, s->at,
				"service '%s' may need what the new nodes lack (%s): see 'kchaos explain K351'",
				s->name, lacks);
	}
}

int link_dotenv(const char *path, const char *dir, struct err *e)
{
	char *folder = path_dir(path), *beside = path_join(folder, ".env");
	char *from = path_from_folder(dir, beside), *to = path_join(dir, ".env");
	bool is_needed = file_exists(beside) && strcmp(from, ".env") != 0;
	int rc = 0;

	if (is_needed && file_exists(to))
		log_warning(
			CODE_COMPOSE_IGNORED, "init",
			"the new file takes its variables from '%s', not from '%s': add them there",
			to, beside);
	else if (is_needed && symlink(from, to) != 0)
		rc = err_set_errno(e, CODE_FILE_WRITE, "cannot link '%s' to '%s'", to,
				   from);
	free(folder);
	free(beside);
	free(from);
	free(to);
	return rc;
}

static void append_replaced_file(struct compose *c, const char *name, const char *dir,
				 struct strbuf *out)
{
	struct text_list spelled = {0};

	strbuf_addstr(
		out,
		"# Written by 'kchaos init': the project with a KRaft cluster instead of its Kafka.\n"
		"# The old brokers' services pass connections to a node that answers, as a load balancer does.\n");
	compose_write(c, name, dir, out, &spelled);
	for (size_t i = 0; i < spelled.len; i++)
		log_warning(
			CODE_COMPOSE_IGNORED, "init",
			"the new file has the value of %s written out: if it is a secret, move it to .env before you share the file",
			spelled.items[i]);
	text_list_release(&spelled);
}

int replaced_compose_text(const struct cli *cli, const char *path, const char *dir,
			  struct strbuf *out, char **out_project, struct err *e)
{
	struct replace_plan plan = {0};
	struct params variables = {0};
	struct compose_opts opts = {.replace = &plan,
				    .variables = &variables,
				    .more_files = &cli->more_compose};
	struct diags d = DIAGS_INIT;
	struct compose *c;

	if (replace_plan_of_option(cli, &plan, e) < 0)
		return -1;
	if (cli->value[OPTION_PROFILE])
		params_set(&variables, "COMPOSE_PROFILES", cli->value[OPTION_PROFILE], 0);
	c = compose_load(path, &opts, &d);
	diags_print(&d);
	diags_release(&d);
	params_release(&variables);
	replace_plan_release(&plan);
	if (!c)
		return err_set(e, CODE_FILE_INVALID,
			       "'%s' has errors; nothing was written", path);
	if (!cli->count[OPTION_QUIET])
		print_replacement(&compose_topology(c)->replacement,
				  compose_topology(c)->image);
	*out_project = xasprintf("%s-kraft", compose_project(c));
	append_replaced_file(c, *out_project, dir, out);
	compose_free(c);
	return 0;
}
