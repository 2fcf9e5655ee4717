/* cmd_check.c - `kchaos check`: writes a scenario for the user's project, and runs it as `kchaos run` does. */
#include "application/cli/check_project.h"
#include "application/cli/check_text.h"
#include "base/file.h"
#include "base/http_target.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "base/word_list.h"
#include "cli/arguments/command.h"
#include "cli/arguments/products.h"
#include "cli/output/written_scenario.h"
#include "compose/nodes/load.h"
#include "model/run/client_habits.h"
#include "runner/analyse/coverage/coverage.h"
#include "runner/report/loaded_run.h"
#include "runner/scenario/body_file.h"
#include "runner/scenario/scenario.h"

enum { CHECK_FILE_MAX = 256 * 1024 };

static const char shipped_cluster[] = "localhost-3";

struct check {
	const struct cli *cli;
	struct check_request request;
	struct check_project project;
	char *body, *method, *scenario;
	/* that the scenario needs */
	struct pair_list variables;
};

/* ---- files ---- */

static bool check_is_silent(const struct cli *cli)
{
	return cli->count[OPTION_QUIET] || cli->count[OPTION_JSON];
}

/* A copy, so that the scenario also runs where kchaos is installed in another place. */
static char *check_write_cluster(const struct cli *cli, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	char *shipped = compose_find(shipped_cluster, e), *path = NULL;

	if (shipped && file_read(shipped, CHECK_FILE_MAX, &text, e) == 0)
		path = written_scenario_save(cli, "kchaos-check-cluster",
					     strbuf_text(&text), e);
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

static char *check_find_compose(struct check *c, struct err *e)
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
	c->request.is_shipped = !found && c->request.commands.len;
	if (found || c->request.is_shipped)
		return found ? found : check_write_cluster(cli, e);
	found = compose_find(named ? named : ".", e);
	if (!found)
		(void)err_wrap(e, "name a Compose file, or a program after '--'");
	return found;
}

static int check_read_services(const struct check *c, enum option option,
			       struct text_list *out, struct err *e)
{
	cli_split_list(c->cli, option, out);
	for (size_t i = 0; c->project.is_read && i < out->len; i++)
		if (!text_list_has(&c->project.services, out->items[i]))
			return err_set(
				e, CODE_OPTION_VALUE,
				"option '--%s': the project has no service '%.100s' beside Kafka",
				cli_options[option].name, out->items[i]);
	return 0;
}

/* An application that the user starts by hand may be behind the URL, or read the topic. */
static int check_require_application(const struct check *c, const char *path,
				     struct err *e)
{
	const struct check_request *r = &c->request;
	struct err none = {0};

	if (!c->project.is_read || c->project.has_application || r->commands.len)
		return 0;
	(void)err_set(
		&none, CODE_NOTHING_TO_CHECK,
		"'%s' has only Kafka, its tools and databases; name the command that starts your application: 'kchaos check -- COMMAND'",
		path);
	if (r->url || r->topic || r->send) {
		log_warning(none.code, "check",
			    "%s; going on, in case you start it yourself", none.msg);
		return 0;
	}
	*e = none;
	return -1;
}

/* Borrowed from the project; NULL: the URL names none of its own services. */
static const char *check_find_entry(const struct check *c)
{
	const struct text_list *own = &c->project.own;
	struct http_target to;

	if (!c->request.url || http_target_parse(c->request.url, &to) ||
	    text_list_has(&c->request.ignored, to.host))
		return NULL;
	for (size_t i = 0; i < own->len; i++)
		if (strcmp(own->items[i], to.host) == 0)
			return own->items[i];
	return NULL;
}

static int check_read_project(struct check *c, const char *path, struct err *e)
{
	const struct check_project *p = &c->project;
	struct check_request *r = &c->request;

	check_project_read(&c->project, c->cli, path, &r->commands);
	if (check_require_application(c, path, e) < 0)
		return -1;
	if (check_read_services(c, OPTION_DATABASE, &r->databases, e) < 0 ||
	    check_read_services(c, OPTION_IGNORE, &r->ignored, e) < 0)
		return -1;
	for (size_t i = 0; !c->cli->count[OPTION_DATABASE] && i < p->databases.len; i++)
		if (!text_list_has(&r->ignored, p->databases.items[i]))
			text_list_add(&r->databases, p->databases.items[i]);
	text_list_copy(&r->searched, &r->databases);
	for (size_t i = 0; i < p->caches.len; i++)
		if (!text_list_has(&r->ignored, p->caches.items[i]) &&
		    !text_list_has(&r->searched, p->caches.items[i]))
			text_list_add(&r->searched, p->caches.items[i]);
	text_list_copy(&r->ignored, &p->tools);
	r->services = p->all_services;
	r->entry = check_find_entry(c);
	r->nodes = p->first_broker ? 0 : REPLACE_USUAL_NODES;
	if (!c->cli->count[OPTION_TRY_BOOTSTRAP])
		return 0;
	r->bootstrap_node = p->first_broker;
	if (p->is_read && !p->first_broker)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"option '--try-bootstrap' needs a Compose file with three KRaft brokers: the Kafka of '%s' is replaced, and its address leads to every node",
			path);
	return 0;
}

/* ---- options ---- */

/* The scenario reads the file again; here it is only searched for an id. */
static int check_read_body(struct check *c, const char *path, struct err *e)
{
	c->request.body_file = path;
	c->request.body = c->body = body_file_read(path, e);
	return c->body ? 0 : err_wrap(e, "option '--body'");
}

/* The message does not repeat the header, which may be a credential. */
static int check_read_header(struct check *c, const char *header, struct err *e)
{
	const char *colon = strchr(header, ':');
	const char *value = colon ? colon + 1 + strspn(colon + 1, " \t") : "";
	struct text_pair pair;

	if (!*value || colon == header)
		return err_set(e, CODE_OPTION_VALUE,
			       "option '--header' must be 'Name: value'");
	pair = (struct text_pair){xstrndup(header, (size_t)(colon - header)),
				  xstrdup(value)};
	pair_list_set(&c->request.headers, pair.key, pair.value);
	free(pair.key);
	free(pair.value);
	return 0;
}

static int check_read_rate(const char *text, int64_t *out_every_ns, struct err *e)
{
	int64_t rate_mps = 0;

	if (!text)
		return 0;
	if (str_to_rate(text, &rate_mps))
		*out_every_ns = 1000 * NS_PER_S / rate_mps;
	if (*out_every_ns < 50 * NS_PER_MS || *out_every_ns > RAREST_REQUESTS_NS)
		return err_set(e, CODE_OPTION_VALUE,
			       "option '--rate' must be from 0.5/s to 20/s, not '%.100s'",
			       text);
	return 0;
}

static int check_read_options(struct check *c, struct err *e)
{
	const struct cli *cli = c->cli;
	struct check_request *r = &c->request;
	char *command = check_join_command(cli);

	c->method = check_capitals(cli->value[OPTION_METHOD]);
	*r = (struct check_request){.image = cli->value[OPTION_IMAGE],
				    .client_config = cli->value[OPTION_CLIENT_CONFIG],
				    .profiles = cli->value[OPTION_PROFILE],
				    .kafka = cli->value[OPTION_KAFKA],
				    .url = cli->value[OPTION_URL],
				    .topic = cli->value[OPTION_TOPIC],
				    .send = cli->value[OPTION_SEND],
				    .method = c->method,
				    .key = cli->value[OPTION_KEY],
				    .body = cli->value[OPTION_BODY],
				    .arrives = cli->arrives,
				    .dead_letters = cli->dead_letters,
				    .setup = cli->setup,
				    .invariants = cli->invariants,
				    .is_in_order = cli->count[OPTION_IN_ORDER] > 0,
				    .id_from = cli->value[OPTION_ID_FROM],
				    .has_slow_faults = cli->count[OPTION_SLOW_FAULTS] > 0,
				    .is_exactly_once = cli->count[OPTION_EXACTLY_ONCE] >
						       0};
	text_list_copy(&r->commands, &cli->programs);
	if (command)
		text_list_add(&r->commands, command);
	free(command);
	if (check_read_rate(cli->value[OPTION_RATE], &r->every_ns, e) < 0)
		return -1;
	r->in_place = cli->in_place;
	cli_split_list(cli, OPTION_ALLOW_OUTSIDE, &r->allowed_outside);
	cli_split_list(cli, OPTION_BLOCK_OUTSIDE, &r->blocked_outside);
	cli_split_list(cli, OPTION_SKIP, &r->skipped);
	for (size_t i = 0; i < r->skipped.len; i++)
		if (!word_list_has(
			    "refused-writes database sessions restart deployment second-instance replay poison",
			    r->skipped.items[i]))
			return err_set(
				e, CODE_OPTION_VALUE,
				"option '--skip' takes refused-writes, database, sessions, restart, deployment, second-instance, replay and poison, not '%.100s'",
				r->skipped.items[i]);
	for (size_t i = 0; i < cli->headers.len; i++)
		if (check_read_header(c, cli->headers.items[i], e) < 0)
			return -1;
	return r->body && *r->body == '@' ? check_read_body(c, r->body + 1, e) : 0;
}

/* ---- the command ---- */

static char *check_write_scenario(struct check *c, const char *compose, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	char *path = NULL;

	text_list_add(&c->request.compose, compose);
	text_list_copy(&c->request.compose, &c->cli->more_compose);
	if (check_read_project(c, compose, e) == 0 &&
	    check_text_write(&c->request, &text, e) == 0) {
		written_scenario_refer(&text, &c->variables);
		written_scenario_export(&c->variables);
		path = written_scenario_save(c->cli, "kchaos-check", strbuf_text(&text),
					     e);
	}
	return path;
}

/* A path in the scenario is the user's word on where it ends, so one that lacks a reader is not saved. */
static bool check_path_is_sure(const struct workload_plan *w, const char *dir)
{
	struct loaded_run run;
	struct err ignored = {};
	bool is_whole;

	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].is_unsure)
			return false;
	if (!w->finds_path || !path_first_topic(w) ||
	    loaded_run_open(&run, dir, 0, &ignored) < 0)
		return false;
	is_whole = !run.f.coverage->lost_track.en;
	loaded_run_close(&run);
	return is_whole;
}

/* If this fails, the scenario looks for the path and the rate again. */
static void check_save_path(void *arg, const struct plan *plan, const char *dir)
{
	struct check *c = arg;
	struct check_request r = c->request;
	struct strbuf text = STRBUF_INIT, sealed = STRBUF_INIT;
	struct err e = {0};
	const struct workload_plan *users = plan_workload(plan, "users");

	if (!users)
		return;
	r.found = check_path_is_sure(users, dir) ? users : NULL;
	if (users->was_slowed)
		r.every_ns = users->every_ns;
	if ((r.found || users->was_slowed) &&
	    written_scenario_may_replace("check", c->scenario) &&
	    check_text_write(&r, &text, &e) == 0) {
		written_scenario_refer(&text, &c->variables);
		written_scenario_seal("check", strbuf_text(&text), &sealed);
		if (file_write_atomic(c->scenario, strbuf_text(&sealed), sealed.len, &e) <
		    0)
			log_failure(e.code, "check",
				    "%s; the scenario stays without the path", e.msg);
	}
	strbuf_release(&text);
	strbuf_release(&sealed);
}

static int check_run_scenario(struct check *c, struct err *e)
{
	const struct cli *cli = c->cli;
	const char *scenario = c->scenario;
	struct cli run = *cli;

	if (!check_is_silent(cli))
		(void)fprintf(stderr, "wrote %s; to repeat or edit it: kchaos run %s%s\n",
			      scenario, scenario,
			      cli->sets.len ? ", with the same --set" : "");
	written_scenario_name_variables(cli, scenario, &c->variables);
	run.args = &scenario;
	run.n_args = 1;
	run.verifies_if_interrupted = true;
	run.after_run = check_save_path;
	run.after_run_arg = c;
	run.count[OPTION_COMPOSE] = 0;
	run.value[OPTION_COMPOSE] = NULL;
	run.more_compose = run.programs = (struct text_list){0};
	return command_run(&run, e);
}

static int command_check(const struct cli *cli, struct err *e)
{
	struct check c = {.cli = cli};
	char *compose = check_read_options(&c, e) == 0 ? check_find_compose(&c, e) : NULL;
	int rc;

	c.scenario = compose ? check_write_scenario(&c, compose, e) : NULL;
	rc = c.scenario ? check_run_scenario(&c, e) : -1;
	free(c.scenario);
	free(compose);
	free(c.body);
	free(c.method);
	check_project_release(&c.project);
	text_list_release(&c.request.compose);
	text_list_release(&c.request.commands);
	text_list_release(&c.request.databases);
	text_list_release(&c.request.searched);
	text_list_release(&c.request.ignored);
	text_list_release(&c.request.skipped);
	text_list_release(&c.request.allowed_outside);
	text_list_release(&c.request.blocked_outside);
	pair_list_release(&c.request.headers);
	pair_list_release(&c.variables);
	return rc;
}

BEFORE_MAIN(command_check_register)
{
	cli_provide_command("check", command_check);
}
