/* running_cluster.c - opens a scenario on a cluster that runs already: an adopted or an external one. */
#include "cli/open/running_cluster.h"

#include "base/mem.h"
#include "cli/arguments/products.h"
#include "cli/open/fitted_scenario.h"
#include "cli/open/hosts.h"
#include "cli/open/plan_options.h"

struct scenario_source external_source(const struct cli *cli, struct scenario_source src)
{
	src.sets = &cli->sets;
	src.cluster = cli->value[OPTION_CLUSTER];
	src.cluster_prefix = src.cluster && src.path && scenario_is_shipped(src.path)
				     ? "kchaos-"
				     : NULL;
	return src;
}

int external_apply_options(const struct cli *cli, struct plan *plan, struct err *e)
{
	static const enum option of_containers[] = {
		OPTION_KEEP,          OPTION_PROJECT,      OPTION_PROFILE,
		OPTION_IMAGE,         OPTION_HOSTS,        OPTION_CAPTURE,
		OPTION_NODES,         OPTION_KAFKA,        OPTION_DATA,
		OPTION_STEP,          OPTION_CREATE_TOPIC, OPTION_IN_PLACE,
		OPTION_ALLOW_OUTSIDE, OPTION_BLOCK_OUTSIDE};

	for (size_t i = 0; i < ARRAY_LEN(of_containers); i++)
		if (cli->count[of_containers[i]])
			return err_set(
				e, CODE_OPTIONS_TOGETHER,
				"'--%s' is for a cluster of containers, not for one with 'bootstrap': omit it",
				cli_options[of_containers[i]].name);
	cli_save_options(cli, plan);
	return cli_apply_client_config(cli, plan, e);
}

struct credentials_place external_credentials_place(const struct cli *cli,
						    const struct plan *plan)
{
	if (cli->value[OPTION_CLIENT_CONFIG] || !plan->client.dir)
		return (struct credentials_place){
			.properties = cli->value[OPTION_CLIENT_CONFIG]};
	return (struct credentials_place){.yaml = cli->value[OPTION_CLUSTER]
							  ? cli->value[OPTION_CLUSTER]
							  : plan->file};
}

/* The scenario's Compose file is not read: whatever the cluster was started from, it is there. */
static int load_adopted(const struct cli *cli, struct scenario *s, const char *path,
			struct err *e)
{
	struct scenario_source src = {
		.path = path, .is_adopted = true, .sets = &cli->sets};
	struct diags d = {0};
	int rc;

	(void)scenario_load_source(s, src, &d); /* counted below */
	diags_print(&d);
	rc = diags_check_errors(&d, path, e);
	diags_release(&d);
	s->plan.capture = s->plan.capture || cli->count[OPTION_CAPTURE];
	return rc < 0 ? -1 : cli_apply_client_config(cli, &s->plan, e);
}

/* The cluster may have borrowed the login. */
static int scenario_fit_adopted(const struct cli *cli, struct scenario *s,
				const char *path, const struct topology *t, struct err *e)
{
	struct client_config client = s->plan.client;
	char *client_names = s->plan.client_names;
	struct diags d = DIAGS_INIT;
	int rc;

	if (!scenario_may_change(cli, path))
		return 0;
	s->plan.client = (struct client_config){0};
	s->plan.client_names = NULL;
	rc = scenario_reload_fitted(
		s,
		external_source(
			cli, (struct scenario_source){.path = path, .is_adopted = true}),
		cli, NULL, t, &d, e);
	client_config_release(&s->plan.client);
	free(s->plan.client_names);
	s->plan.client = client;
	s->plan.client_names = client_names;
	s->plan.capture = s->plan.capture || cli->count[OPTION_CAPTURE];
	cli_save_options(cli, &s->plan);
	if (rc == 0 && (rc = diags_check_errors(&d, path, e)) < 0)
		diags_print(&d);
	diags_release(&d);
	return rc;
}

static int scenario_check_adopted(struct scenario *s, const char *path,
				  const struct topology *t, struct err *e)
{
	SCOPED(diags_release) struct diags d = {0};
	int rc;

	(void)scenario_check(s, t, &d);      /* counted below */
	(void)scenario_check_urls(s, t, &d); /* likewise */
	rc = diags_check_errors(&d, path, e);
	if (rc == 0)
		rc = scenario_check_clients(s, t->image, &d, e);
	diags_print(&d);
	return rc;
}

static int unattached_apply_options(const struct cli *cli, struct plan *plan,
				    struct err *e)
{
	return cli->count[OPTION_ADOPT] ? cli_apply_options(cli, plan, e)
					: external_apply_options(cli, plan, e);
}

int scenario_apply_unattached(const struct cli *cli, struct scenario_source src,
			      struct scenario *s, struct diags *d, struct err *e)
{
	if (unattached_apply_options(cli, &s->plan, e) < 0)
		return -1;
	if (!scenario_may_change(cli, src.path))
		return 0;
	if (scenario_reload_fitted(s, src, cli, NULL, NULL, d, e) < 0)
		return -1;
	return unattached_apply_options(cli, &s->plan, e);
}

int open_adopted(struct opened *o, const struct cli *cli, struct err *e)
{
	struct cluster_opts opts = {.adopt = true};
	SCOPED(scenario_release) struct scenario s = {0};
	SCOPED(text_free) char *path = scenario_find(cli->args[0], e);
	int rc = path ? load_adopted(cli, &s, path, e) : -1;

	*o = (struct opened){0};
	if (rc == 0) {
		opts.client = s.plan.client.dir ? &s.plan.client : NULL;
		o->cluster = attach_project(cli, cli->value[OPTION_ADOPT], &opts, e);
		rc = o->cluster ? scenario_fit_adopted(cli, &s, path,
						       cluster_topology(o->cluster), e)
				: -1;
	}
	if (rc == 0)
		rc = scenario_check_adopted(&s, path, cluster_topology(o->cluster), e);
	cli_save_sets(cli, &s.plan);
	cli_apply_outside(cli, &s.plan);
	if (rc == 0)
		scenario_take_plan(&s, &o->plan);
	return rc;
}

int open_external(struct opened *o, const struct cli *cli, struct scenario *s,
		  struct err *e)
{
	const struct topology *t;
	bool has_failed;
	SCOPED(text_free) char *path = nullptr;

	o->cluster = cli_products.open_external(&s->plan.external, &s->plan.client, e);
	if (!o->cluster)
		return -1;
	t = cluster_topology(o->cluster);
	path = xstrdup(s->plan.file);
	has_failed = scenario_fit_adopted(cli, s, path, t, e) < 0 ||
		     scenario_check_adopted(s, path, t, e) < 0 ||
		     cli_products.confirm_external(cli, &s->plan, t, e) < 0 ||
		     cli_products.choose_external_topics(o->cluster, &s->plan, e) < 0;
	scenario_allow_distance(s, t);
	return has_failed ? -1 : 0;
}
