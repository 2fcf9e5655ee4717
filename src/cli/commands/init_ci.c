#include "cli/commands/init_ci.h"

#include <unistd.h>

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/secret_variables.h"
#include "base/shipped.h"
#include "base/str.h"
#include "base/yaml/quote.h"
#include "cli/arguments/products.h"
#include "cli/open/open.h"
#include "cli/open/project_folder.h"
#include "cli/output/written_scenario.h"
#include "compose/build.h"
#include "compose/nodes/load.h"
#include "model/plan/expectation.h"
#include "runner/scenario/texts.h"

enum { JOB_FILE_MAX = 256 * 1024 };

#define CHECK_OPTIONS                                                       \
	[OPTION_URL] = true, [OPTION_TOPIC] = true, [OPTION_METHOD] = true, \
	[OPTION_HEADER] = true, [OPTION_KEY] = true, [OPTION_BODY] = true,  \
	[OPTION_ARRIVES] = true, [OPTION_EXACTLY_ONCE] = true
static const bool ci_check_options[OPTION_COUNT] = {CHECK_OPTIONS};
static const bool ci_job_options[OPTION_COUNT] = {
	CHECK_OPTIONS, [OPTION_IMAGE] = true, [OPTION_CLIENT_CONFIG] = true,
	[OPTION_SCENARIO] = true};
static const bool ci_cluster_options[OPTION_COUNT] = {
	CHECK_OPTIONS, [OPTION_COMPOSE] = true, [OPTION_NODES] = true,
	[OPTION_CONTROLLERS] = true};

/* No account can have this name, so an unedited job runs nobody's code. */
#define NO_REPOSITORY "<owner>/<name>"
#define ACTION_PATH   "/.github/actions/kchaos@"

static int ci_refuse_any(const struct cli *cli, const bool *options, const char *needs,
			 struct err *e)
{
	for (size_t i = 0; i < OPTION_COUNT; i++)
		if (cli->count[i] && options[i])
			return err_set(e, CODE_OPTIONS_TOGETHER, "option '--%s' needs %s",
				       cli_options[i].name, needs);
	return 0;
}

int init_ci_refuse_options(const struct cli *cli, struct err *e)
{
	return ci_refuse_any(cli, ci_job_options, "'--template ci': add that, or omit it",
			     e);
}

int init_ci_read_project(struct init_ci *out, const struct cli *cli, const char *dir,
			 const char *compose, int nodes, struct err *e)
{
	bool has_errors = false;

	*out = (struct init_ci){.cli = cli, .dir = dir};
	if (compose) {
		out->compose = path_join(dir, compose);
		has_errors = !cli_products.read_ci_project(out);
		if (!out->runs_as_it_is || cli->count[OPTION_NODES])
			out->nodes = nodes;
		out->checks = out->has_application && nodes == REPLACE_USUAL_NODES;
	}
	out->runs_scenario = !out->checks || !out->nodes;
	out->root = project_root(dir, out->compose);
	if (cli->value[OPTION_SCENARIO])
		return ci_refuse_any(
			cli, ci_cluster_options,
			"jobs without '--scenario': write it into your scenario instead",
			e);
	if (out->checks || has_errors)
		return 0;
	return ci_refuse_any(
		cli, ci_check_options,
		"jobs that run 'kchaos check': name a Compose file that has your application with --compose, and omit --nodes and --controllers",
		e);
}

/* ---- paths and options ---- */

/* GitHub replaces "${{", and each value has one line of the action's input. */
static bool ci_is_plain(const char *text)
{
	size_t len = strlen(text);

	return len && *text != ' ' && text[len - 1] != ' ' && !strstr(text, "${{") &&
	       !strpbrk(text, "\t\n\r") && !yaml_needs_escapes(text);
}

/* Caller frees. */
static char *ci_path(const struct init_ci *ci, const char *path, struct err *e)
{
	char *inside = project_path_from_root(ci->root, path);

	if (inside && ci_is_plain(inside) && !strchr(inside, '$'))
		return inside;
	if (inside)
		(void)err_set(
			e, CODE_OPTION_VALUE,
			"a CI job cannot name '%s', which has a '$' or a control character: choose another directory",
			inside);
	else
		(void)err_set(
			e, CODE_OPTION_VALUE,
			"'%s' is outside the repository '%s', so a CI job would not have it: move it there",
			path, ci->root);
	free(inside);
	return NULL;
}

int ci_read_header(const char *header, struct pair_list *out, struct err *e)
{
	size_t len = strcspn(header, ":");
	const char *value = header + len + strspn(header + len, ": ");
	SCOPED(text_free) char *name = nullptr;

	if (!len || !*value)
		return err_set(e, CODE_OPTION_VALUE,
			       "option '--header' must be 'Name: value'");
	name = xstrndup(header, len);
	pair_list_set(out, name, value);
	return 0;
}

static void ci_refer_to_credential(void *variables, const char *name, const char *value,
				   struct strbuf *out)
{
	strbuf_addf(out, JOB_SECRET_BEGIN "%s" JOB_SECRET_END,
		    secret_variable_add(variables, "secret", name, value));
}

/* Caller frees. */
static char *ci_refer_to_header(struct pair_list *variables, const char *header)
{
	char *name = xstrndup(header, strcspn(header, ":")), *text;
	const char *value = header + strlen(name) + strspn(header + strlen(name), ": ");
	const char *secret = value + secret_variable_scheme_length(value);

	if (header_is_public(name, value))
		text = xstrdup(header);
	else
		text = xasprintf("%.*s" JOB_SECRET_BEGIN "%s" JOB_SECRET_END,
				 (int)(secret - header), header,
				 secret_variable_add(variables, "header", name, secret));
	free(name);
	return text;
}

static int ci_check_value(size_t option, const char *value, struct err *e)
{
	if (!ci_is_plain(value))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--%s' cannot stand in a job: give one line without '${{' and without blanks at its ends%s",
			cli_options[option].name,
			option == OPTION_BODY ? ", or @FILE" : "");
	if (option == OPTION_ARRIVES && str_starts(value, "command:"))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--arrives': the GitLab job has no programs for 'command:'; run it in a service, as SERVICE:COMMAND");
	return 0;
}

static int ci_add_option(struct init_ci *ci, struct template_job *job, size_t option,
			 const char *value, struct err *e)
{
	bool is_body_file = option == OPTION_BODY && *value == '@';
	char *shown;

	if (ci_check_options[option] && !job->is_check)
		return 0;
	if (is_body_file || option == OPTION_COMPOSE || option == OPTION_CLIENT_CONFIG)
		shown = ci_path(ci, value + is_body_file, e);
	else if (ci_check_value(option, value, e) < 0)
		shown = NULL;
	else if (option == OPTION_HEADER)
		shown = ci_refer_to_header(&ci->secrets, value);
	else
		shown = secret_replace_credentials(value, ci_refer_to_credential,
						   &ci->secrets);
	if (!shown)
		return -1;
	*GROW(job->options.items, job->options.len) = xasprintf(
		"--%s %s%s", cli_options[option].name, is_body_file ? "@" : "", shown);
	free(shown);
	return 0;
}

static int ci_add_each(struct init_ci *ci, struct template_job *job, size_t option,
		       const struct text_list *values, struct err *e)
{
	for (size_t i = 0; i < values->len; i++)
		if (ci_add_option(ci, job, option, values->items[i], e) < 0)
			return -1;
	return 0;
}

static int ci_add_options(struct init_ci *ci, struct template_job *job, struct err *e)
{
	static const enum option single[] = {
		OPTION_PROFILE,       OPTION_KAFKA,        OPTION_IMAGE,
		OPTION_CLIENT_CONFIG, OPTION_URL,          OPTION_TOPIC,
		OPTION_METHOD,        OPTION_KEY,          OPTION_BODY,
		OPTION_ALLOW_OUTSIDE, OPTION_BLOCK_OUTSIDE};
	const struct cli *cli = ci->cli;

	if (job->is_check &&
	    ci_add_each(ci, job, OPTION_COMPOSE, &cli->more_compose, e) < 0)
		return -1;
	for (size_t i = 0; i < ARRAY_LEN(single); i++)
		if (cli->value[single[i]] &&
		    ci_add_option(ci, job, single[i], cli->value[single[i]], e) < 0)
			return -1;
	if (job->is_check && cli->count[OPTION_EXACTLY_ONCE])
		text_list_add(&job->options, "--exactly-once");
	if (ci_add_each(ci, job, OPTION_HEADER, &cli->headers, e) < 0)
		return -1;
	return ci_add_each(ci, job, OPTION_ARRIVES, &cli->arrives, e);
}

/* ---- would it run in a checkout? ---- */

/* A job may get it from another checkout, so this is no error. */
static void ci_warn_if_outside(const struct init_ci *ci, const struct service *s,
			       const char *path)
{
	SCOPED(text_free) char *inside = project_path_from_root(ci->root, path);

	if (!inside && !str_starts(path, "/var/run/") && !str_starts(path, "/etc/"))
		log_warning(
			CODE_COMPOSE_IGNORED, "init",
			"service '%s' needs '%s', which is outside the repository: move it there, or let the job provide it",
			s->name, path);
}

static bool ci_needs_buildkit(const struct service_build *b)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err unread = {0};
	SCOPED(text_free)
	char *feature = !b->is_remote && service_build_dockerfile(b, &text, &unread) == 0
				? dockerfile_buildkit_feature(strbuf_text(&text),
							      &b->args)
				: NULL;

	return feature || b->is_remote || b->plugin_key;
}

static int ci_add_compose_file(const struct init_ci *ci, struct template_job *job,
			       const char *path, struct err *e)
{
	char *inside = ci_path(ci, path, e);

	if (!inside)
		return -1;
	*GROW(job->files.items, job->files.len) = inside;
	return 0;
}

/* A job that is green without a part of the application would be believed. */
static int ci_review_project(struct init_ci *ci, struct template_job *job,
			     const struct compose *c, struct err *e)
{
	int rc = ci_add_compose_file(ci, job, c->path, e);

	for (size_t i = 0; rc == 0 && i < c->merged.len; i++)
		rc = ci_add_compose_file(ci, job, c->merged.items[i], e);
	if (rc == 0 && c->left_out.len)
		return err_set(
			e, CODE_FILE_INVALID,
			"the jobs would run without service '%s' (%.250s): correct that, or give the service a profile that is not active",
			c->left_out.items[0].key, c->left_out.items[0].value);
	for (const struct service *s = c->services;
	     rc == 0 && s < c->services + c->n_services; s++) {
		if (service_lacks_dockerfile(s))
			return err_set(
				e, CODE_FILE_INVALID,
				"the jobs would run without service '%s', which has no Dockerfile: add it, or give the service a profile that is not active",
				s->name);
		if (s->build && !s->build->is_remote)
			ci_warn_if_outside(ci, s, s->build->context);
		for (size_t i = 0; i < s->spec.n_mounts; i++)
			if (s->spec.mounts[i].kind == MOUNT_BIND)
				ci_warn_if_outside(ci, s, s->spec.mounts[i].source);
		job->needs_buildkit |= s->build && ci_needs_buildkit(s->build);
	}
	ci->has_dotenv = c->dotenv.len > 0;
	return rc;
}

/* Nothing that the user commits could make such a job red. */
static int ci_refuse_substitute(const struct template_job *job, const struct init_ci *ci,
				const struct opened *o, struct err *e)
{
	const struct plan *plan = &o->plan;
	bool may_judge_application = ci->cli->value[OPTION_SCENARIO] &&
				     (o->compose->topology.n_aux_services ||
				      plan->n_programs);

	if (!plan->replace.nodes || may_judge_application)
		return 0;
	return err_set(
		e, CODE_OPTIONS_TOGETHER,
		"the jobs would test only the nodes that kchaos puts in the place of your Kafka: give %s three KRaft nodes or your application, and omit --nodes",
		job->files.items[0]);
}

/* `text` is read from a file in the scenario's folder, where its paths start; nullptr: `scenario` is there. */
static int ci_validate(struct init_ci *ci, struct template_job *job, const char *scenario,
		       const char *text, struct err *e)
{
	SCOPED(text_free)
	char *draft = xasprintf("%s/.kchaos-job-%d.yaml", ci->dir, (int)getpid());
	struct cli quiet = *ci->cli;
	SCOPED(opened_release) struct opened o = {};
	int rc = text ? file_write_atomic(draft, text, strlen(text), e) : 0;

	quiet.count[OPTION_QUIET] = 1;
	quiet.value[OPTION_COMPOSE] = NULL;
	quiet.more_compose = (struct text_list){};
	if (rc == 0)
		rc = check_scenario(&o, &quiet, text ? draft : scenario, e);
	if (text)
		(void)unlink(draft);
	if (rc < 0 && e->code == CODE_FILE_INVALID) {
		*e = (struct err){};
		return err_set(
			e, CODE_FILE_INVALID,
			"the jobs would end with the errors above; nothing was written");
	}
	if (rc < 0 || !o.compose)
		return rc;
	if (ci_review_project(ci, job, o.compose, e) < 0 ||
	    (!job->is_check && ci_refuse_substitute(job, ci, &o, e) < 0))
		return -1;
	if (!job->is_check)
		diags_print(&o.risks);
	if (plan_expectation(&o.plan, EXPECT_OF_REVIEW))
		review_list_rules(&o.review, false, &ci->risks);
	return 0;
}

/* ---- the jobs ---- */

static int ci_read_shipped(const char *name, struct strbuf *out, struct err *e)
{
	SCOPED(text_free) char *path = shipped_path(name);

	return file_read(path, JOB_FILE_MAX, out, e);
}

/* Parts of letters, digits and ".-_+" with a '/' between them. Returns how many; 0: it is something else. */
static size_t ci_count_name_parts(const char *name)
{
	static const char allowed[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.-_+";

	for (size_t parts = 1;; parts++) {
		size_t len = strspn(name, allowed);

		if (strspn(name, ".") == len || (name[len] && name[len] != '/'))
			return 0;
		if (!name[len])
			return parts;
		name += len + 1;
	}
}

/* In the text itself, because a pull request from a fork gets no variables. A release ships the job with its own. */
static int ci_name_action(struct init_ci *ci, struct strbuf *github, struct err *e)
{
	const char *repository = environment_text("KCHAOS_REPOSITORY");
	const char *version = environment_text("KCHAOS_VERSION");
	const char *text = strbuf_text(github), *path = strstr(text, ACTION_PATH);
	const char *begin = path, *ref;
	struct strbuf named = STRBUF_INIT;

	if (repository && ci_count_name_parts(repository) != 2)
		return err_set(
			e, CODE_OPTION_VALUE,
			"KCHAOS_REPOSITORY must be the repository of kchaos on GitHub, as OWNER/NAME: correct it, or unset it");
	if (version && !ci_count_name_parts(version))
		return err_set(
			e, CODE_OPTION_VALUE,
			"KCHAOS_VERSION must be a tag, a branch or a commit of kchaos: correct it, or unset it");
	if (!path)
		return err_set(e, CODE_WRONG_SHAPE,
			       "the shipped job has no '%s': install kchaos again",
			       ACTION_PATH);
	while (begin > text && begin[-1] != ' ')
		begin--;
	ref = path + strlen(ACTION_PATH);
	ci->lacks_repository = !repository && str_starts(begin, NO_REPOSITORY);
	strbuf_addf(&named, "%.*s%s" ACTION_PATH "%s%s",
		    (int)((repository ? begin : path) - text), text,
		    repository ? repository : "", version ? version : "",
		    version ? ref + strcspn(ref, "\n") : ref);
	strbuf_release(github);
	*github = named;
	return 0;
}

/* nullptr: `e` says why. */
static struct template_job *ci_add_job(struct init_ci *ci, bool is_check,
				       const char *path, struct err *e)
{
	struct template_job *job = &ci->jobs[ci->n_jobs++];

	*job = (struct template_job){.is_check = is_check,
				     .path = ci_path(ci, path, e),
				     .profiles = ci->cli->value[OPTION_PROFILE]};
	return job->path && ci_add_options(ci, job, e) == 0 ? job : nullptr;
}

static int ci_add_scenario_job(struct init_ci *ci, const char *scenario, const char *text,
			       struct err *e)
{
	struct template_job *job = ci_add_job(ci, false, scenario, e);

	if (!job)
		return -1;
	/* A cluster that init writes is not there yet. */
	return ci->compose || !text ? ci_validate(ci, job, scenario, text, e) : 0;
}

static int ci_add_check_job(struct init_ci *ci, struct err *e)
{
	struct template_job *job = ci_add_job(ci, true, ci->compose, e);
	SCOPED(strbuf_release) struct strbuf check = STRBUF_INIT;
	SCOPED(pair_list_release) struct pair_list variables = {};

	if (!job || cli_products.write_ci_check(ci, &check, e) < 0)
		return -1;
	written_scenario_refer(&check, &variables);
	written_scenario_export(&variables);
	return ci_validate(ci, job, nullptr, strbuf_text(&check), e);
}

int init_ci_write_jobs(struct init_ci *ci, const char *scenario, const char *text,
		       struct strbuf *github, struct strbuf *gitlab, struct err *e)
{
	if (ci->runs_scenario && ci_add_scenario_job(ci, scenario, text, e) < 0)
		return -1;
	if (ci->checks && ci_add_check_job(ci, e) < 0)
		return -1;
	if (ci_read_shipped("docs/ci/github.yml", github, e) < 0 ||
	    ci_read_shipped("docs/ci/gitlab.yml", gitlab, e) < 0 ||
	    ci_name_action(ci, github, e) < 0 ||
	    template_github(ci->jobs, ci->n_jobs, github, e) < 0)
		return -1;
	return template_gitlab(ci->jobs, ci->n_jobs, gitlab, e);
}

static void ci_print_job(const struct init_ci *ci, const struct template_job *job)
{
	if (job->is_check)
		(void)printf(
			"the jobs run 'kchaos check' on the application of your %s\n",
			job->path);
	else if (job->files.len)
		(void)printf("the jobs run %s, which tests the cluster of your %s\n",
			     job->path, job->files.items[0]);
	else
		(void)printf("the jobs run %s\n", job->path);
	if (job->is_check || !ci->risks.len)
		return;
	(void)printf(
		"they are red until you fix the findings above, or accept them with this line in the scenario:\n  accept: [");
	for (size_t i = 0; i < ci->risks.len; i++)
		(void)printf("%s{finding: %s}", i ? ", " : "", ci->risks.items[i]);
	(void)puts("]");
}

void init_ci_print(const struct init_ci *ci)
{
	const struct cli *cli = ci->cli;

	for (size_t i = 0; i < ci->n_jobs; i++)
		ci_print_job(ci, &ci->jobs[i]);
	if (ci->nodes)
		(void)printf(
			"%d KRaft nodes replace the file's Kafka; the scenario is for limits on outages, as a further step\n",
			ci->nodes);
	if (ci->checks && !cli->count[OPTION_URL] && !cli->count[OPTION_TOPIC])
		(void)printf(
			"if the application writes no records by itself, the jobs need --url or --topic, as 'kchaos check' does\n");
	for (size_t i = 0; i < ci->secrets.len; i++)
		(void)printf(
			"%s %s%s",
			i ? ","
			  : "the jobs take these from the secrets of your CI; set them there:",
			ci->secrets.items[i].key, i + 1 == ci->secrets.len ? "\n" : "");
	if (ci->has_dotenv)
		(void)printf("if .env is not committed, set its variables in the jobs\n");
	(void)printf(
		"GitHub: move github-workflow.yml to .github/workflows/%s\n"
		"GitLab: move gitlab-ci.yml to .gitlab-ci.yml, and set the variable KCHAOS_IMAGE\n",
		ci->lacks_repository ? ", and replace " NO_REPOSITORY
				       " in it with the repository of kchaos"
				     : "");
}

void init_ci_release(struct init_ci *ci)
{
	FREE_TEXTS(ci->root, ci->compose);
	for (size_t i = 0; i < ci->n_jobs; i++) {
		free(ci->jobs[i].path);
		text_list_release(&ci->jobs[i].options);
		text_list_release(&ci->jobs[i].files);
	}
	text_list_release(&ci->risks);
	pair_list_release(&ci->secrets);
}
