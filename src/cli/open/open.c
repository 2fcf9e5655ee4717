#include "cli/open/open.h"

#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/str.h"
#include "cli/open/file_review.h"
#include "cli/open/fitted_scenario.h"
#include "cli/open/hosts.h"
#include "cli/open/nodes.h"
#include "cli/open/outside_check.h"
#include "cli/open/plan_options.h"
#include "cli/open/replace_option.h"
#include "cli/open/running_cluster.h"
#include "compose/nodes/load.h"
#include "compose/nodes/translate.h"
#include "compose/variable_names.h"
#include "model/plan/expectation.h"
#include "model/plan/survival.h"
#include "runner/load/load.h"
#include "runner/scenario/scenario.h"
#include "runner/scenario/script_source.h"

#include <inttypes.h>

static const char *diag_source(const struct diag *d)
{
	return d->code == CODE_SET_REFUSED ? SETS_SOURCE : d->path;
}

/* Names `what`, unless all errors are in one other file. */
int diags_check_errors(const struct diags *d, const char *what, struct err *e)
{
	size_t errors = diags_count_errors(d);
	const char *file = NULL;

	if (errors == 0)
		return 0;
	for (size_t i = 0; i < d->len; i++) {
		const char *path = diag_source(&d->list[i]);

		if (d->list[i].kind == DIAG_ERROR)
			file = path && (!file || strcmp(file, path) == 0) ? path : what;
	}
	return err_set(e, CODE_FILE_INVALID, "%s has %zu error%s; nothing was started",
		       file ? file : what, errors, errors == 1 ? "" : "s");
}

static const struct client_config *client_of(const struct plan *plan)
{
	return plan->client.dir ? &plan->client : NULL;
}

static struct compose_opts compose_opts_of(const struct plan *plan)
{
	return (struct compose_opts){.variables = &plan->variables,
				     .more_files = &plan->more_compose,
				     .image_env = cluster_image_env,
				     .client = client_of(plan),
				     .image = plan->image,
				     .replace = &plan->replace,
				     .overrides = &plan->overrides,
				     .hosts = &plan->hosts};
}

enum { SUFFIX_SIZE = 16 };

/* Without --project, "shop" becomes "shop-1f2e3d4c": two runs side by side must not meet. */
static const char *fresh_project_suffix(char suffix[SUFFIX_SIZE])
{
	(void)snprintf(suffix, SUFFIX_SIZE, "%08" PRIx32, (uint32_t)rng_fresh_seed());
	return suffix;
}

/* NULL with errors in `d`. */
static struct compose *load_compose(const struct plan *plan,
				    const struct cli *cli /* or NULL */,
				    bool choose_ports, struct diags *d)
{
	struct compose_opts opts = compose_opts_of(plan);
	char suffix[SUFFIX_SIZE];

	opts.project = cli ? cli->value[OPTION_PROJECT] : NULL;
	opts.project_suffix = cli && cli->project_suffix ? cli->project_suffix
							 : fresh_project_suffix(suffix);
	opts.choose_ports = choose_ports;
	opts.ports_on_other_machine = choose_ports && !plan->hosts.len &&
				      cluster_ports_on_other_machine();
	return compose_load(plan->compose, &opts, d);
}

char *compose_find_first(const char *name, struct err *e)
{
	struct err unfound = {0};
	char *usual = compose_find(name, &unfound);
	bool is_folder = path_is_dir(name) && (!usual || str_starts(usual, name));
	char *named = is_folder ? compose_file_of_variable(name) : NULL;

	if (!named && !usual)
		*e = unfound;
	if (!named)
		return usual;
	free(usual);
	if (path_is_file(named))
		return named;
	(void)err_set(
		e, CODE_COMPOSE_MISSING,
		"COMPOSE_FILE names '%s', which does not exist: correct it in the environment or in .env",
		named);
	free(named);
	return NULL;
}

/* The cluster that the scenario was written for, if its Compose file is there. */
static struct compose *scenario_load_own_compose(const struct scenario *s)
{
	const struct ynode *named = ynode_get(ynode_get(s->doc.root, "cluster"),
					      "compose");
	SCOPED(text_free) char *dir = path_dir(s->plan.file);
	SCOPED(text_free) char *path = named ? path_join(dir, named->text) : NULL;
	struct compose_opts opts = {0};
	SCOPED(diags_release) struct diags ignored = {0};

	return path && file_exists(path) ? compose_load(path, &opts, &ignored) : NULL;
}

static void scenario_check_with_compose(struct scenario *s, const struct compose *c,
					bool is_other, struct diags *d)
{
	struct compose *own = is_other ? scenario_load_own_compose(s) : NULL;

	(void)scenario_check(s, compose_topology(c),
			     d); /* errors are counted by the caller */
	(void)scenario_check_urls(s, compose_topology(c), d); /* likewise */
	scenario_check_images(s, compose_check_next_image, c, d);
	variables_check(c, ynode_get(ynode_get(s->doc.root, "cluster"), "variables"), d);
	if (is_other)
		scenario_check_other(s, own ? compose_topology(own) : NULL,
				     compose_topology(c), d);
	if (is_other &&
	    (diags_count_errors(d) ||
	     plan_outgrows_cluster(&s->plan, compose_topology(c))) &&
	    scenario_is_shipped(s->plan.file))
		scenario_suggest_other(compose_topology(c), d);
	compose_free(own);
}

int scenario_check_clients(struct scenario *s, const char *image, struct diags *d,
			   struct err *e)
{
	if (load_check(&s->plan, e) < 0)
		return -1;
	load_review_config(&s->plan);
	scenario_report_config_warnings(s, d);
	return scenario_check_overrides(&s->plan, image, e);
}

/* Only the cluster tells how the scenario must change. Its file is read again only for other ports or settings. */
static int scenario_load_cluster(const struct cli *cli, struct scenario_source src,
				 bool choose_ports, struct scenario *s,
				 struct compose **out, struct diags *d, struct err *e)
{
	size_t variables;

	if (cli_apply_options(cli, &s->plan, e) < 0)
		return -1;
	*out = load_compose(&s->plan, cli, choose_ports, d);
	if (!*out || !scenario_may_change(cli, src.path))
		return 0;
	variables = s->plan.variables.len;
	if (scenario_reload_fitted(s, src, cli, *out, compose_topology(*out), d, e) < 0 ||
	    cli_apply_options(cli, &s->plan, e) < 0)
		return -1;
	if (diags_count_errors(d) || s->plan.variables.len != variables ||
	    cli->sets.len) {
		compose_free(*out);
		*out = diags_count_errors(d)
			       ? NULL
			       : load_compose(&s->plan, cli, choose_ports, d);
	}
	return 0;
}

/* So that one pass finds wrong names of nodes, too. */
static void scenario_check_despite_errors(const struct cli *cli, struct scenario *s,
					  struct diags *d)
{
	SCOPED(diags_release) struct diags later = DIAGS_INIT;
	struct err again = {0};
	struct compose *c = s->plan.compose && !s->has_cluster_errors &&
					    cli_apply_options(cli, &s->plan, &again) == 0
				    ? load_compose(&s->plan, NULL, false, &later)
				    : NULL;

	if (c)
		scenario_check_selectors(s, compose_topology(c), d);
	compose_free(c);
}

static struct scenario_source scenario_source_of(const struct cli *cli, const char *path,
						 const char *compose)
{
	const char *text = cli->scenario_text;

	return external_source(cli, (struct scenario_source){
					    .path = path,
					    .text = text,
					    .len = text ? strlen(text) : 0,
					    .compose = compose,
					    .is_adopted = cli->count[OPTION_ADOPT] > 0});
}

static int scenario_check_source(const struct scenario_source *src, const char *name,
				 struct diags *d, struct err *e)
{
	if (src->compose && src->cluster)
		return err_set(
			e, CODE_OPTIONS_TOGETHER,
			"'--compose' and '--cluster' each name the cluster: give only one");
	if (!src->text && str_ends(name, ".yaml") && !path_is_file(name))
		diags_remark(d, NULL, "there is no '%s' here, so this is %s", name,
			     src->path);
	return 0;
}

/* A scenario in memory needs no file. Caller frees; NULL: `e` says why. */
static char *scenario_path_of(const struct cli *cli, const char *name, struct err *e)
{
	return cli->scenario_text ? xstrdup(name) : scenario_find(name, e);
}

/* Mistakes in the files go to `d`, and return 0. */
static int scenario_load_files(const struct cli *cli, struct scenario_source src,
			       bool choose_ports, struct scenario *s,
			       struct compose **out, struct diags *d, struct err *e)
{
	if (scenario_load_source(s, src, d) < 0) {
		if (!src.is_adopted)
			scenario_check_despite_errors(cli, s, d);
		return 0;
	}
	if (src.is_adopted || s->plan.external.servers)
		return choose_ports ? external_apply_options(cli, &s->plan, e)
				    : scenario_apply_unattached(cli, src, s, d, e);
	if (scenario_load_cluster(cli, src, choose_ports, s, out, d, e) < 0)
		return -1;
	if (*out)
		scenario_check_with_compose(s, *out, cli->value[OPTION_COMPOSE] != NULL,
					    d);
	return 0;
}

/* Reads both files and checks the scenario against the Compose file. The caller prints the diagnostics. */
static int scenario_load_with_compose(const struct cli *cli, const char *name,
				      bool choose_ports, struct scenario *s,
				      struct opened *o, struct diags *d, struct err *e)
{
	const char *other = cli->value[OPTION_COMPOSE];
	SCOPED(text_free) char *path = scenario_path_of(cli, name, e);
	SCOPED(text_free)
	char *compose = path && other ? compose_find_first(other, e) : NULL;
	struct scenario_source src = scenario_source_of(cli, path, compose);
	int rc = path && (compose || !other) ? 0 : -1;

	if (rc == 0)
		rc = scenario_check_source(&src, name, d, e);
	if (rc == 0)
		rc = scenario_load_files(cli, src, choose_ports, s, &o->compose, d, e);
	if (rc == 0 && o->compose)
		opened_review(o, &s->plan, compose_opts_of(&s->plan), d);
	if (rc == 0)
		rc = diags_check_errors(d, path, e);
	if (rc == 0 && (o->compose || !choose_ports))
		rc = scenario_check_clients(
			s, o->compose ? compose_topology(o->compose)->image : NULL, d, e);
	return rc;
}

struct scenario_trial {
	struct scenario *scenario;
	bool is_other; /* the Compose file is not the scenario's own */
};

static bool scenario_fits(const void *arg, const struct compose *c)
{
	const struct scenario_trial *t = arg;
	SCOPED(diags_release) struct diags d = DIAGS_INIT;

	scenario_check_with_compose(t->scenario, c, t->is_other, &d);
	return diags_count_errors(&d) == 0;
}

/* The fewest nodes, more than the file has, with which the scenario is accepted; 0: that does not help. */
static int nodes_that_help(const struct cli *cli, struct scenario *s,
			   const struct compose *c /* or NULL */, const struct diags *d)
{
	struct compose_opts opts = compose_opts_of(&s->plan);
	struct scenario_trial trial = {s, cli->value[OPTION_COMPOSE] != NULL};
	int has = c ? (int)topology_brokers(compose_topology(c)) : 0;
	struct nodes_wish wish = {has < REPLACE_USUAL_NODES ? REPLACE_USUAL_NODES
							    : has + 1,
				  scenario_fits, &trial};

	if (!c && (!s->plan.compose || s->plan.replace.nodes || cli->count[OPTION_ADOPT]))
		return 0;
	for (size_t i = 0; !c && i < d->len; i++)
		if (d->list[i].kind == DIAG_ERROR && diag_source(&d->list[i]) &&
		    (strcmp(diag_source(&d->list[i]), s->doc.source.path) == 0 ||
		     strcmp(diag_source(&d->list[i]), SETS_SOURCE) == 0))
			return 0; /* the scenario itself has errors */
	return compose_nodes_that_help(s->plan.compose, &opts, &wish);
}

static int open_checked(struct opened *o, const struct cli *cli, const char *name,
			bool choose_ports, struct err *e)
{
	SCOPED(scenario_release) struct scenario s = {0};
	struct diags d = {0};
	int rc;

	*o = (struct opened){0};
	rc = scenario_load_with_compose(cli, name, choose_ports, &s, o, &d, e);
	diags_print(&d);
	if (rc < 0 ? e->code == CODE_FILE_INVALID &&
			     !review_count(&o->review, LEVEL_FATAL)
		   : o->compose &&
			     plan_outgrows_cluster(&s.plan, compose_topology(o->compose)))
		advise_nodes(cli, nodes_that_help(cli, &s, o->compose, &d));
	diags_release(&d);
	if (rc == 0 && !o->compose && choose_ports)
		rc = open_external(o, cli, &s, e);
	/* The command that repeats the run must work on another machine, too. */
	if (rc == 0 && *s.plan.file == '/' && !path_is_file(name)) {
		free(s.plan.file);
		s.plan.file = xstrdup(name);
	}
	cli_save_sets(cli, &s.plan);
	if (rc == 0)
		scenario_take_plan(&s, &o->plan);
	return rc;
}

int check_scenario(struct opened *o, const struct cli *cli, const char *name,
		   struct err *e)
{
	if (open_checked(o, cli, name, false, e) < 0)
		return -1;
	if (!o->compose)
		return 0;
	if (!cli->count[OPTION_QUIET] && !cli->count[OPTION_JSON])
		print_replacement(&compose_topology(o->compose)->replacement,
				  compose_topology(o->compose)->image);
	if (cli->count[OPTION_VERBOSE])
		print_hosts(stdout, compose_topology(o->compose));
	return 0;
}

bool checked_has_fixed_address(const struct opened *o)
{
	SCOPED(diags_release) struct diags told_before = DIAGS_INIT;
	struct compose *c = load_compose(&o->plan, NULL, true, &told_before);
	bool is_fixed = !c || compose_has_fixed_address(c);

	compose_free(c);
	return is_fixed;
}

int diagnose_scenario(struct opened *o, const struct cli *cli, const char *name,
		      struct diags *out, struct err *e)
{
	SCOPED(scenario_release) struct scenario s = {0};
	int rc;

	*o = (struct opened){0};
	rc = scenario_load_with_compose(cli, name, false, &s, o, out, e);
	if (o->compose)
		warn_of_replacement(o->compose, out);
	if (rc == 0 && o->compose) {
		outside_diagnose(o->compose, &s.plan, out);
		diags_add_all(out, &o->risks, nullptr);
	}
	if (rc == 0)
		scenario_take_plan(&s, &o->plan);
	return rc;
}

static enum cpu_priority_level cli_cpu_priority(const struct cli *cli,
						enum cpu_priority_level usual)
{
	return cli->count[OPTION_NO_CPU_PRIORITY] ? CPU_PRIORITY_OFF : usual;
}

static void judges_add(struct strbuf *out, const char *command, const char *service)
{
	struct script_source source;

	if (service || !command)
		return;
	script_source_read(&source, command, ".");
	strbuf_addstr(out, source.text);
	script_source_release(&source);
}

static void judges_add_stages(struct strbuf *out, const struct stage_plan *all,
			      size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (all[i].kind == STAGE_COMMAND)
			judges_add(out, all[i].target, all[i].service);
}

/* For cluster_opts. Caller frees. */
static char *plan_judges(const struct plan *p)
{
	struct strbuf out = STRBUF_INIT;

	for (const struct workload_plan *w = p->workloads;
	     w < p->workloads + p->n_workloads; w++) {
		judges_add_stages(&out, w->arrives, w->n_arrives);
		judges_add_stages(&out, w->dead_letters, w->n_dead_letters);
	}
	for (const struct expect_plan *x = p->expects; x < p->expects + p->n_expects; x++)
		if (expect_is(x, EXPECT_RUNS_COMMAND))
			judges_add(&out, params_text(&x->params, "run", NULL),
				   params_text(&x->params, "in", NULL));
	return strbuf_detach(&out);
}

int open_scenario(struct opened *o, const struct cli *cli, struct err *e)
{
	struct cluster_opts opts = {.data = DATA_COPY};

	if (open_checked(o, cli, cli->args[0], true, e) < 0 ||
	    cli_apply_data_mode(cli, &opts.data, e) < 0)
		return -1;
	if (o->cluster)
		return 0;
	opts.in_place = o->plan.in_place;
	opts.judges = o->judges = plan_judges(&o->plan);
	opts.cpu_priority = cli_cpu_priority(cli, cpu_priority_for_plan(&o->plan));
	o->cluster = cluster_open(o->compose, &opts, e);
	return o->cluster ? 0 : -1;
}

/* Nothing was made where there is no cluster: then a note is of no use, unless it was there before. */
static int open_noted(struct opened *o, const struct hosts *hosts,
		      const struct cluster_opts *opts, struct err *e)
{
	const char *project = compose_project(o->compose);
	bool is_new = !hosts_are_noted(project);

	if (hosts_note(project, hosts, e) < 0)
		return -1;
	o->cluster = cluster_open(o->compose, opts, e);
	if (!o->cluster && is_new)
		hosts_forget(project);
	return o->cluster ? 0 : -1;
}

int open_compose(struct opened *o, const struct cli *cli, struct err *e)
{
	SCOPED(hosts_release) struct hosts hosts = {0};
	char suffix[SUFFIX_SIZE];
	struct compose_opts how = {
		.project = cli->value[OPTION_PROJECT],
		.project_suffix = cli->count[OPTION_RM] ? fresh_project_suffix(suffix)
							: NULL,
		.image = cli->value[OPTION_IMAGE],
		.hosts = &hosts,
		.choose_ports = true};
	/* Modest, because the programs that will use this cluster are unknown. */
	struct cluster_opts opts = {
		.reuse = !cli->count[OPTION_RM],
		.data = cli->count[OPTION_RM] ? DATA_COPY : DATA_AS_COMPOSE,
		.in_place = cli->in_place,
		.cpu_priority = cli_cpu_priority(cli, CPU_PRIORITY_MODEST)};
	struct diags d = {0};
	SCOPED(text_free)
	char *path = compose_find_first(cli->n_args ? cli->args[0] : ".", e);
	int rc = path ? hosts_of_option(cli, &hosts, e) : -1;

	*o = (struct opened){0};
	if (rc == 0)
		rc = cli_apply_client_config(cli, &o->plan, e);
	if (rc == 0)
		rc = cli_apply_data_mode(cli, &opts.data, e);
	if (rc == 0)
		rc = replace_plan_of_option(cli, &o->plan.replace, e);
	if (rc == 0) {
		how.ports_on_other_machine = !hosts.len &&
					     cluster_ports_on_other_machine();
		how.client = client_of(&o->plan);
		cli_apply_compose_options(cli, &o->plan);
		for (size_t i = 1; i < cli->n_args; i++)
			text_list_add(&o->plan.more_compose, cli->args[i]);
		how.more_files = &o->plan.more_compose;
		how.variables = &o->plan.variables;
		how.image_env = cluster_image_env;
		how.replace = &o->plan.replace;
		o->compose = compose_load(path, &how, &d);
		diags_print(&d);
		rc = diags_check_errors(&d, path, e);
		if (rc < 0)
			advise_usual_nodes(cli, path, &how);
	}
	diags_release(&d);
	if (rc == 0)
		rc = open_noted(o, &hosts, &opts, e);
	return rc;
}

void opened_release(struct opened *o)
{
	cluster_free(o->cluster);
	compose_free(o->compose);
	plan_release(&o->plan);
	free(o->judges);
	review_release(&o->review);
	diags_release(&o->risks);
	*o = (struct opened){0};
}
