/* cmd_check.c - `kchaos check`: writes a scenario for the user's project, and runs it as `kchaos run` does. */
#include "base/file.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "cli/arguments/command.h"
#include "cli/output/check_text.h"
#include "cluster/cluster.h"
#include "compose/service.h"
#include "nodes/load.h"
#include "scenario/scenario.h"

enum { CHECK_NODES = 3, CHECK_FILE_MAX = 256 * 1024 };

static const char shipped_cluster[] = "localhost-3";

struct check {
	const struct cli *cli;
	struct check_request request;
	char *command, *bootstrap_node;
};

/* ---- files ---- */

static bool check_may_replace(const char *path)
{
	struct strbuf text = STRBUF_INIT;
	struct err unread = {0};
	bool may = !file_exists(path) ||
		   (file_read(path, CHECK_FILE_MAX, &text, &unread) == 0 &&
		    check_text_is_unedited(strbuf_text(&text)));

	strbuf_release(&text);
	return may;
}

static bool check_is_silent(const struct cli *cli)
{
	return cli->count[OPTION_QUIET] || cli->count[OPTION_JSON];
}

/* To NAME.yaml in the current folder, or NAME-2.yaml if the user has edited that. Caller frees. */
static char *check_write_file(const struct cli *cli, const char *name, const char *text,
			      struct err *e)
{
	struct strbuf sealed = STRBUF_INIT;
	char *path = xasprintf("%s.yaml", name);
	int rc;

	for (int i = 2; !check_may_replace(path); i++) {
		if (!check_is_silent(cli))
			(void)fprintf(stderr,
				      "%s has your edits: it is kept, and not used\n",
				      path);
		free(path);
		path = xasprintf("%s-%d.yaml", name, i);
	}
	check_text_seal(text, &sealed);
	rc = file_write_atomic(path, strbuf_text(&sealed), sealed.len, e);
	strbuf_release(&sealed);
	if (rc == 0)
		return path;
	free(path);
	return NULL;
}

/* A copy, so that the scenario also runs where kchaos is installed in another place. */
static char *check_write_cluster(const struct cli *cli, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	char *shipped = compose_find(shipped_cluster, e), *path = NULL;

	if (shipped && file_read(shipped, CHECK_FILE_MAX, &text, e) == 0)
		path = check_write_file(cli, "kchaos-check-cluster", strbuf_text(&text),
					e);
	strbuf_release(&text);
	free(shipped);
	return path;
}

/* ---- the project ---- */

/* One word is a line for the shell; several are a program with its arguments. Caller frees. */
static char *check_join_command(const struct cli *cli)
{
	const char *const *words = cli->args + cli->n_args - cli->n_after_dashes;
	struct strbuf text = STRBUF_INIT;

	if (cli->n_after_dashes < 2)
		return cli->n_after_dashes ? xstrdup(words[0]) : NULL;
	for (size_t i = 0; i < cli->n_after_dashes; i++) {
		strbuf_addstr(&text, i ? " " : "");
		shell_append_quoted(&text, words[i]);
	}
	return strbuf_detach(&text);
}

static char *check_find_compose(const struct check *c, struct err *e)
{
	const struct cli *cli = c->cli;
	size_t n = cli->n_args - cli->n_after_dashes;
	const char *named = n ? cli->args[0] : cli->value[OPTION_COMPOSE];
	char *found;

	if (n > 1 || (n && cli->value[OPTION_COMPOSE])) {
		(void)err_set(
			e, CODE_ARGUMENTS,
			"'kchaos check' takes one folder or Compose file, or several by '--compose'; a program follows '--'");
		return NULL;
	}
	if (named && !path_is_dir(named))
		return compose_find(named, e);
	found = compose_find_in_folder(named ? named : ".");
	if (found || c->command)
		return found ? found : check_write_cluster(cli, e);
	found = compose_find(named ? named : ".", e);
	if (!found)
		(void)err_wrap(e, "name a Compose file, or a program after '--'");
	return found;
}

static bool text_names_broker(const char *text, const struct node *n)
{
	char *inside = xasprintf("%s:", n->name);
	char *outside = xasprintf(":%d", n->broker.port);
	bool does = strstr(text, inside) ||
		    ((strstr(text, "localhost:") || strstr(text, "127.0.0.1:")) &&
		     strstr(text, outside));

	free(inside);
	free(outside);
	return does;
}

/* NULL: it names none, or several. */
static const struct node *text_only_broker(const char *text, const struct topology *t)
{
	const struct node *only = NULL;

	for (size_t i = 0; i < t->len; i++) {
		if (!(t->nodes[i].roles & ROLE_BROKER) ||
		    !text_names_broker(text, &t->nodes[i]))
			continue;
		if (only)
			return NULL;
		only = &t->nodes[i];
	}
	return only;
}

/* The broker that a client is most likely to know alone: one that is named alone, else the first. */
static char *check_choose_broker(const struct compose *compose, const char *command)
{
	const struct topology *t = compose_topology(compose);
	const struct node *n = command ? text_only_broker(command, t) : NULL;

	for (size_t i = 0; !n && i < compose->n_services; i++) {
		const struct service *s = &compose->services[i];

		for (size_t k = 0; !n && !s->is_kafka && k < s->n_env; k++)
			n = s->env[k].value ? text_only_broker(s->env[k].value, t) : NULL;
	}
	for (size_t i = 0; !n && i < t->len; i++)
		n = t->nodes[i].roles & ROLE_BROKER ? &t->nodes[i] : NULL;
	return n ? xstrdup(n->name) : NULL;
}

/* What is wrong with the file is reported when the run reads it. */
static void check_read_project(struct check *c, const char *path)
{
	const struct cli *cli = c->cli;
	struct params variables = {0};
	struct replace_plan as_it_is = {
		.kafka = xstrdup_or_null(cli->value[OPTION_KAFKA])};
	struct compose_opts opts = {.replace = &as_it_is,
				    .more_files = &cli->more_compose,
				    .variables = &variables,
				    .image = cli->value[OPTION_IMAGE],
				    .image_env = cluster_image_env};
	struct compose *compose;

	if (cli->value[OPTION_PROFILE])
		params_set(&variables, "COMPOSE_PROFILES", cli->value[OPTION_PROFILE], 0);
	compose = compose_load(path, &opts, NULL);
	/* The old name of a replaced broker leads to every node. */
	if (compose && topology_brokers(compose_topology(compose)) >= CHECK_NODES)
		c->bootstrap_node = check_choose_broker(compose, c->command);
	else
		c->request.nodes = CHECK_NODES;
	compose_free(compose);
	replace_plan_release(&as_it_is);
	params_release(&variables);
}

static char *check_write_scenario(struct check *c, const char *compose, struct err *e)
{
	const struct cli *cli = c->cli;
	struct check_request *r = &c->request;
	struct strbuf text = STRBUF_INIT;
	char *path = NULL;

	check_read_project(c, compose);
	text_list_add(&r->compose, compose);
	text_list_copy(&r->compose, &cli->more_compose);
	r->bootstrap_node = c->bootstrap_node;
	r->command = c->command;
	r->image = cli->value[OPTION_IMAGE];
	r->client_config = cli->value[OPTION_CLIENT_CONFIG];
	r->profiles = cli->value[OPTION_PROFILE];
	r->kafka = cli->value[OPTION_KAFKA];
	r->url = cli->value[OPTION_URL];
	r->body = cli->value[OPTION_BODY];
	r->arrives = cli->arrives;
	if (check_text_write(r, &text, e) == 0)
		path = check_write_file(cli, "kchaos-check", strbuf_text(&text), e);
	text_list_release(&r->compose);
	strbuf_release(&text);
	return path;
}

static int check_run_scenario(const struct cli *cli, const char *scenario, struct err *e)
{
	struct cli run = *cli;

	if (!check_is_silent(cli))
		(void)fprintf(stderr, "wrote %s; to repeat or edit it: kchaos run %s\n",
			      scenario, scenario);
	run.args = &scenario;
	run.n_args = 1;
	run.count[OPTION_COMPOSE] = 0;
	run.value[OPTION_COMPOSE] = NULL;
	run.more_compose = (struct text_list){0};
	return command_run(&run, e);
}

int command_check(const struct cli *cli, struct err *e)
{
	struct check c = {.cli = cli, .command = check_join_command(cli)};
	char *compose = check_find_compose(&c, e);
	char *scenario = compose ? check_write_scenario(&c, compose, e) : NULL;
	int rc = scenario ? check_run_scenario(cli, scenario, e) : -1;

	free(scenario);
	free(compose);
	free(c.bootstrap_node);
	free(c.command);
	return rc;
}
