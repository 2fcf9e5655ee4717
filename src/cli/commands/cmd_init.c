/* cmd_init.c - `kchaos init`: a scenario to begin with, and a Compose file unless the user has
 * one. Nothing is overwritten or hidden. */
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "cli/arguments/command.h"
#include "cli/commands/init_ci.h"
#include "cli/commands/init_fit.h"
#include "cli/commands/init_fixture.h"
#include "cli/help/template.h"
#include "cli/open/open.h"
#include "cli/open/project_folder.h"
#include "cli/open/replace_option.h"
#include "runner/scenario/scenario.h"

enum { INIT_FILE_MAX = 256 * 1024 };

struct beginning {
	const struct template_row *row;
	const char *dir;
	int nodes;
	bool dedicated;
	/* an option asks for a cluster of a certain shape */
	bool wants_cluster;
	bool is_quiet;
	bool is_ci;
	struct init_ci ci;
	const struct cli *cli;
	/* the file of --compose; NULL: none is given */
	char *given;
};

struct written {
	char *path;
	struct strbuf text;
	bool is_private; /* it may have passwords of the user's files */
};

/* What is written, in this order: a file after those that it names. */
struct written_files {
	struct written at[4];
	size_t len;
	/* one of their paths */
	const char *scenario;
	/* the user's Compose file, as a path from the scenario's folder; NULL: none */
	char *found;
	/* the name in the file with a replaced Kafka; NULL: none is written */
	char *project;
};

static struct written *written_add(struct written_files *files, const struct beginning *b,
				   const char *name)
{
	struct written *w = &files->at[files->len++];

	w->path = path_join(b->dir, name);
	return w;
}

/* `nodes` is the value of --nodes, or NULL. */
static int cmd_init_parse_nodes(const char *nodes, struct beginning *b, struct err *e)
{
	int64_t n = TEMPLATE_LEAST;

	if (strcmp(b->row->name, "single") == 0) {
		b->nodes = 1;
		return (nodes && strcmp(nodes, "1") != 0) || b->dedicated
			       ? err_set(e, CODE_OPTIONS_TOGETHER,
					 "template 'single' has one combined node: omit --nodes and --controllers")
			       : 0;
	}
	if (nodes && (!str_to_int(nodes, &n) || n < TEMPLATE_LEAST || n > TEMPLATE_MOST))
		return err_set(
			e, CODE_OPTION_VALUE,
			"--nodes must be %d to %d, not '%s': a smaller cluster does not survive the failure of a node; for one node, give --nodes 1 without --template",
			TEMPLATE_LEAST, TEMPLATE_MOST, nodes);
	if (b->dedicated && !b->row->dedicated)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "template '%s' has combined nodes: omit --controllers",
			       b->row->name);
	if (n != TEMPLATE_LEAST && !b->row->any_number)
		return err_set(e, CODE_OPTIONS_TOGETHER,
			       "template '%s' has %d nodes: omit --nodes", b->row->name,
			       TEMPLATE_LEAST);
	if (b->dedicated && n != TEMPLATE_LEAST)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"the cluster with dedicated controllers has %d brokers: omit --nodes",
			TEMPLATE_LEAST);
	b->nodes = (int)n;
	return 0;
}

static int cmd_init_parse_options(const struct cli *cli, struct beginning *b,
				  struct err *e)
{
	const char *name = cli->value[OPTION_TEMPLATE], *nodes = cli->value[OPTION_NODES];
	const char *controllers = cli->value[OPTION_CONTROLLERS];
	bool is_single = nodes && strcmp(nodes, "1") == 0;

	b->row = template_find(name ? name : is_single ? "single" : "minority");
	b->cli = cli;
	b->dir = cli->n_args ? cli->args[0] : ".";
	b->is_quiet = cli->count[OPTION_QUIET] > 0;
	b->dedicated = controllers && strcmp(controllers, "dedicated") == 0;
	b->wants_cluster = nodes || (controllers && !cli->value[OPTION_COMPOSE]);
	if (!b->row)
		return err_set(
			e, CODE_WORD_UNKNOWN,
			"there is no template '%s': minority, majority, controller, load, single, homework, ci, pytest, junit, kubernetes or systemd",
			name);
	if (controllers && !b->dedicated && strcmp(controllers, "combined") != 0)
		return err_set(e, CODE_OPTION_VALUE,
			       "--controllers must be combined or dedicated, not '%s'",
			       controllers);
	if (b->dedicated && cli->value[OPTION_COMPOSE])
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"the nodes that replace a file's Kafka are combined: omit --controllers");
	return cmd_init_parse_nodes(nodes, b, e);
}

static int read_beside(const char *scenario, const char *file, struct strbuf *out,
		       struct err *e)
{
	char *dir = path_dir(scenario), *path = path_join(dir, file);
	int rc = file_read(path, INIT_FILE_MAX, out, e);

	free(dir);
	free(path);
	return rc;
}

/* The path that the scenario names, or that of dedicated controllers. */
static char *compose_of(const struct beginning *b, const char *text)
{
	const char *at = strstr(text, "../compose/");

	if (b->dedicated || !at)
		return xstrdup("../compose/dedicated-3c3b.yaml");
	return xstrndup(at, strcspn(at, " \n"));
}

static int cmd_init_generate_compose(const struct beginning *b, const char *shipped_path,
				     const char *shipped_text, struct strbuf *out,
				     struct err *e)
{
	struct strbuf old = STRBUF_INIT;
	char *file = compose_of(b, shipped_text);
	int rc = read_beside(shipped_path, file, &old, e);

	if (rc == 0 && (b->dedicated || b->nodes == 1))
		strbuf_addstr(out, strbuf_text(&old));
	else if (rc == 0)
		rc = template_compose(strbuf_text(&old), b->nodes, out, e);
	strbuf_release(&old);
	free(file);
	return rc;
}

/* A compose.yaml would take the place of the user's file, so a second cluster has another name. */
static const char *cmd_init_compose_name(const struct beginning *b, const char *found)
{
	if (!found)
		return "compose.yaml";
	return b->wants_cluster ? "kafka-cluster.yaml" : found;
}

/* The user's Compose file, or the shipped one that the new file is made of; NULL: neither tells its ports and shape. */
static struct compose *cmd_init_load_cluster(const struct beginning *b,
					     const struct written_files *files,
					     const char *shipped_path)
{
	bool is_own = files->found && !b->wants_cluster;
	char *dir = is_own ? xstrdup(b->dir) : path_dir(shipped_path);
	char *path = path_join(dir, is_own ? files->found : "../compose/combined-3.yaml");
	struct compose *c = is_own || !b->given ? init_load_compose(b->cli, path) : NULL;

	free(path);
	free(dir);
	return c;
}

static int cmd_init_fit_scenario(const struct beginning *b,
				 const struct written_files *files,
				 const char *shipped_path, struct strbuf *text,
				 struct strbuf *out, struct err *e)
{
	struct compose *c = cmd_init_load_cluster(b, files, shipped_path);
	bool is_own = c && files->found && !b->wants_cluster && !b->ci.nodes,
	     is_homework = strcmp(b->row->name, "homework") == 0;
	size_t n = (size_t)b->nodes;
	int rc;

	if (is_own || is_homework)
		template_fit(
			is_own ? cluster_shape_of(compose_topology(c))
			       : (struct cluster_shape){b->dedicated ? 2 * n : n, n, n},
			text);
	template_scenario(strbuf_text(text), is_homework ? TEMPLATE_LEAST : b->nodes,
			  cmd_init_compose_name(b, files->found), out);
	rc = init_add_options(b->cli, c, b->dir, out, e);
	compose_free(c);
	return rc;
}

static int cmd_init_add_scenario(const struct beginning *b, struct written_files *files,
				 struct err *e)
{
	const char *compose = cmd_init_compose_name(b, files->found);
	char *path = scenario_find(b->row->scenario, e);
	char *name = xasprintf("%s.yaml", b->row->scenario);
	struct strbuf text = STRBUF_INIT;
	int rc = path ? file_read(path, INIT_FILE_MAX, &text, e) : -1;

	if (rc == 0 && compose != files->found) {
		struct written *w = written_add(files, b, compose);

		w->is_private = b->given != NULL;
		rc = b->given ? replaced_compose_text(b->cli, b->given, b->dir, &w->text,
						      &files->project, e)
			      : cmd_init_generate_compose(b, path, strbuf_text(&text),
							  &w->text, e);
	}
	if (rc == 0) {
		struct written *w = written_add(files, b, name);

		rc = cmd_init_fit_scenario(b, files, path, &text, &w->text, e);
		if (b->given && b->wants_cluster && b->nodes > 1)
			template_add_replicas(REPLACE_USUAL_NODES, &w->text);
		if (!b->wants_cluster && b->cli->value[OPTION_KAFKA])
			template_add_kafka(b->cli->value[OPTION_KAFKA], &w->text);
		files->scenario = w->path;
	}
	strbuf_release(&text);
	free(name);
	free(path);
	return rc;
}

/* A job tests the user's file itself: a copy with other nodes would not follow its changes. */
static int cmd_init_read_ci_project(struct beginning *b, const char *found, struct err *e)
{
	if (found && b->dedicated)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"the jobs would test another cluster than that of your Compose file: omit --controllers");
	b->wants_cluster = b->wants_cluster && !found;
	return init_ci_read_project(&b->ci, b->cli, b->dir, found, b->nodes, e);
}

static int cmd_init_add_jobs(struct beginning *b, struct written_files *files,
			     struct err *e)
{
	const struct text_list *more = &b->cli->more_compose;
	struct written *scenario = files->len ? &files->at[files->len - 1] : nullptr;
	struct written *github = written_add(files, b, "github-workflow.yml");
	struct written *gitlab = written_add(files, b, "gitlab-ci.yml");
	struct text_list merge = {0};

	if (!scenario)
		return init_ci_write_jobs(&b->ci, files->scenario, nullptr, &github->text,
					  &gitlab->text, e);
	for (size_t i = 0; i < more->len; i++)
		*GROW(merge.items, merge.len) = path_from_folder(b->dir, more->items[i]);
	if (b->ci.compose)
		template_add_project(b->ci.nodes, &merge, &scenario->text);
	text_list_release(&merge);
	return init_ci_write_jobs(&b->ci, scenario->path, strbuf_text(&scenario->text),
				  &github->text, &gitlab->text, e);
}

/* A file that is there is the user's. */
static int cmd_init_check_absent(const char *path, struct err *e)
{
	return file_exists(path)
		       ? err_set(e, CODE_OUTPUT_TAKEN,
				 "'%s' exists already and is not overwritten: choose another directory",
				 path)
		       : 0;
}

static int cmd_init_write_files(const struct beginning *b,
				const struct written_files *files, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < files->len; i++)
		rc = cmd_init_check_absent(files->at[i].path, e);
	for (size_t i = 0; rc == 0 && i < files->len; i++) {
		const struct written *w = &files->at[i];
		mode_t usual = umask(S_IRWXG | S_IRWXO);

		if (!w->is_private)
			(void)umask(usual);
		rc = file_write_atomic(w->path, strbuf_text(&w->text), w->text.len, e);
		(void)umask(usual);
		if (rc == 0 && !b->is_quiet)
			(void)printf("wrote %s\n", w->path);
	}
	return rc;
}

/* Without -p, a COMPOSE_PROJECT_NAME would give the new file the user's containers and volumes. */
static void cmd_init_print_cluster(const struct beginning *b,
				   const struct written_files *files)
{
	char *path = path_join(b->dir, files->found);

	if (files->project)
		(void)printf(
			"your %s is unchanged; 'docker compose -p %s -f kafka-cluster.yaml up' starts the new file\n",
			b->given, files->project);
	else if (b->wants_cluster)
		(void)printf(
			"the scenario does not test your %s; with --compose it would test your application on such a cluster\n",
			path);
	else if (b->given)
		(void)printf(
			"the scenario tests your %s; --nodes 3 would put a cluster instead of its Kafka\n",
			b->given);
	else
		(void)printf(
			"the scenario tests your %s; --nodes 3 would write a separate cluster\n",
			path);
	free(path);
}

/* With the options that the scenario does not hold. */
static void cmd_init_print_next_steps(const struct cli *cli, const char *scenario)
{
	static const enum option options[] = {OPTION_IMAGE, OPTION_CLIENT_CONFIG,
					      OPTION_PROFILE};
	SCOPED(strbuf_release) struct strbuf path = STRBUF_INIT;
	SCOPED(strbuf_release) struct strbuf more = STRBUF_INIT;

	shell_append_quoted(&path, scenario);
	for (size_t i = 0; i < ARRAY_LEN(options); i++) {
		if (!cli->value[options[i]])
			continue;
		strbuf_addf(&more, " --%s ", cli_options[options[i]].name);
		shell_append_quoted(&more, cli->value[options[i]]);
	}
	(void)printf(
		"next: kchaos validate %s%s\n      kchaos explain %s\n      kchaos run %s%s\n",
		path.buf, strbuf_text(&more), path.buf, path.buf, strbuf_text(&more));
}

static void cmd_init_print_result(const struct beginning *b,
				  const struct written_files *files)
{
	if (b->is_ci)
		init_ci_print(&b->ci);
	else if (files->found)
		cmd_init_print_cluster(b, files);
	cmd_init_print_next_steps(b->cli, files->scenario);
}

/* The file of --compose, or else the folder's own, as a path from the folder. */
static int cmd_init_find_compose(struct beginning *b, struct written_files *files,
				 struct err *e)
{
	const char *name = b->cli->value[OPTION_COMPOSE];

	if (!name) {
		files->found = project_find_compose(b->dir);
		return 0;
	}
	if (b->cli->more_compose.len && !b->wants_cluster && !b->is_ci)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"several files are only merged with --nodes: give the first one, and add the others to 'compose' in the scenario");
	b->given = compose_find_first(name, e);
	if (!b->given)
		return -1;
	files->found = path_from_folder(b->dir, b->given);
	return 0;
}

static int cmd_init_make_files(struct beginning *b, struct written_files *files,
			       struct err *e)
{
	files->scenario = b->cli->value[OPTION_SCENARIO];
	if (!files->scenario && cmd_init_find_compose(b, files, e) < 0)
		return -1;
	if (b->is_ci && cmd_init_read_ci_project(b, files->found, e) < 0)
		return -1;
	if (!files->scenario && cmd_init_add_scenario(b, files, e) < 0)
		return -1;
	return b->is_ci ? cmd_init_add_jobs(b, files, e) : 0;
}

static bool cmd_init_changes_scenario(const struct cli *cli)
{
	return cli->programs.len || cli->count[OPTION_RECORDS] ||
	       cli->count[OPTION_CREATE_TOPIC];
}

int command_init(const struct cli *cli, struct err *e)
{
	struct written_files files = {0};
	struct beginning b = {0};
	const char *name = cli->value[OPTION_TEMPLATE];
	int rc;

	b.is_ci = name && strcmp(name, "ci") == 0;
	if (!b.is_ci && init_ci_refuse_options(cli, e) < 0)
		return -1;
	if ((b.is_ci || init_is_fixture(name)) && cmd_init_changes_scenario(cli))
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"template '%s' takes neither '--program', '--create-topic' nor '--records': omit them",
			name);
	if (init_is_fixture(name))
		return init_fixture(cli, e);
	if (cmd_init_parse_options(cli, &b, e) < 0 || file_make_dirs(b.dir, e) < 0)
		return -1;
	rc = cmd_init_make_files(&b, &files, e);
	if (rc == 0)
		rc = cmd_init_write_files(&b, &files, e);
	if (rc == 0 && b.given && b.wants_cluster)
		rc = link_dotenv(b.given, b.dir, e);
	if (rc == 0 && !b.is_quiet)
		cmd_init_print_result(&b, &files);
	for (size_t i = 0; i < files.len; i++) {
		free(files.at[i].path);
		strbuf_release(&files.at[i].text);
	}
	free(files.project);
	free(files.found);
	free(b.given);
	init_ci_release(&b.ci);
	return rc;
}
