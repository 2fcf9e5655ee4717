#include "cli/open/plan_options.h"

#include "base/harmless.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/shell_word.h"
#include "base/word_list.h"
#include "cli/open/hosts.h"
#include "cli/open/nodes.h"
#include "cli/open/replace_option.h"
#include "kafka/oauth/token.h"
#include "model/plan/client_kind.h"

/* Those of the command line take the place of the scenario's own. */
static int cli_apply_hosts(const struct cli *cli, struct plan *plan, struct err *e)
{
	struct hosts given;

	if (hosts_of_option(cli, &given, e) < 0)
		return -1;
	if (given.len == 0)
		return 0;
	hosts_release(&plan->hosts);
	plan->hosts = given;
	return 0;
}

static void plan_replace_text(char **text, const char *given)
{
	if (!given)
		return;
	free(*text);
	*text = xstrdup(given);
}

static int cli_check_java_logins(const struct plan *plan, struct err *e)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const char *protocol = params_text(&w->config, "security.protocol",
						   "PLAINTEXT");

		if (client_kind_of(w)->in_container &&
		    client_config_check_java(&plan->client, protocol, e) < 0)
			return err_wrap(e, "workload '%s'", w->name);
	}
	return 0;
}

/* Commands that connect to nothing only check the other properties. */
static int plan_fetch_token(const struct cli *cli, struct client_config *client,
			    struct err *e)
{
	const char *command = cli && cli->command ? cli->command->name : "";
	struct oauth_token token = {0};
	int rc = 0;

	if (word_list_has("validate plan", command)) {
		token = (struct oauth_token){.value = xstrdup("unused"),
					     .lifetime_ns = INT64_MAX};
		clock_start(&token.age);
	}
	if (client->dir && (token.value || word_list_has("run watch", command)))
		rc = oauth_log_in(client, &token, e);
	oauth_token_release(&token);
	return rc;
}

int cli_apply_client_config(const struct cli *cli, struct plan *plan, struct err *e)
{
	struct client_config given;

	if (client_config_of_option(cli, &given, e) < 0)
		return -1;
	if (given.dir) {
		client_config_release(&plan->client);
		free(plan->client_names);
		plan->client = given;
		plan->client_names = client_config_names(&given);
	}
	return plan_fetch_token(cli, &plan->client, e) < 0
		       ? -1
		       : cli_check_java_logins(plan, e);
}

void cli_save_options(const struct cli *cli, struct plan *plan)
{
	static const enum option noted[] = {
		OPTION_COMPOSE, OPTION_PROFILE,       OPTION_NODES,
		OPTION_KAFKA,   OPTION_IMAGE,         OPTION_CLIENT_CONFIG,
		OPTION_DATA,    OPTION_RECORDS,       OPTION_CREATE_TOPIC,
		OPTION_CLUSTER, OPTION_ALLOW_OUTSIDE, OPTION_BLOCK_OUTSIDE};
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < ARRAY_LEN(noted); i++) {
		if (!cli->value[noted[i]])
			continue;
		strbuf_addf(&text, " --%s ", cli_options[noted[i]].name);
		shell_append_quoted(&text, cli->value[noted[i]]);
	}
	for (size_t i = 0; i < cli->programs.len; i++) {
		char *masked = secret_hide_credentials(cli->programs.items[i]);

		strbuf_addstr(&text, " --program ");
		shell_append_quoted(&text, masked);
		free(masked);
	}
	if (cli->count[OPTION_CAPTURE])
		strbuf_addstr(&text, " --capture");
	if (cli->count[OPTION_NO_CPU_PRIORITY])
		strbuf_addstr(&text, " --no-cpu-priority");
	for (size_t i = 0; i < cli->more_compose.len; i++) {
		strbuf_addstr(&text, " --compose ");
		shell_append_quoted(&text, cli->more_compose.items[i]);
	}
	for (size_t i = 0; i < cli->in_place.len; i++) {
		strbuf_addstr(&text, " --in-place ");
		shell_append_quoted(&text, cli->in_place.items[i]);
	}
	if (text.len)
		plan->options = strbuf_detach(&text);
	strbuf_release(&text);
}

void cli_save_sets(const struct cli *cli, struct plan *plan)
{
	struct strbuf text = STRBUF_INIT;

	if (!cli->sets.len)
		return;
	strbuf_addstr(&text, plan->options ? plan->options : "");
	for (size_t i = 0; i < cli->sets.len; i++) {
		char *masked = override_mask(cli->sets.items[i]);

		text_list_add(&plan->sets, masked);
		strbuf_addstr(&text, " --set ");
		shell_append_quoted(&text, masked);
		free(masked);
	}
	free(plan->options);
	plan->options = strbuf_detach(&text);
}

/* The report names the settings of new nodes, which have both roles. */
static bool override_is_of_replacement(const struct plan *plan, const struct override *o)
{
	return plan->replace.nodes && override_is_of_nodes(o) && !o->target &&
	       value_is_harmless(o->name, o->value);
}

void plan_apply_overrides(struct plan *plan)
{
	for (size_t i = 0; i < plan->overrides.len; i++) {
		const struct override *o = &plan->overrides.items[i];

		if (override_is_variable(o))
			params_set(&plan->variables, o->name, o->value, 0);
		else if (o->place == OVERRIDE_IMAGE)
			plan_replace_text(&plan->image, o->value);
		else if (override_is_of_replacement(plan, o))
			params_set(&plan->replace.settings, o->name, o->value, 0);
	}
}

void cli_apply_outside(const struct cli *cli, struct plan *plan)
{
	cli_split_list(cli, OPTION_ALLOW_OUTSIDE, &plan->allowed_outside);
	cli_split_list(cli, OPTION_BLOCK_OUTSIDE, &plan->blocked_outside);
}

void cli_apply_compose_options(const struct cli *cli, struct plan *plan)
{
	text_list_copy(&plan->in_place, &cli->in_place);
	text_list_copy(&plan->more_compose, &cli->more_compose);
	if (cli->value[OPTION_PROFILE])
		params_set(&plan->variables, "COMPOSE_PROFILES",
			   cli->value[OPTION_PROFILE], 0);
}

int cli_apply_options(const struct cli *cli, struct plan *plan, struct err *e)
{
	cli_save_options(cli, plan);
	plan->capture = plan->capture || cli->count[OPTION_CAPTURE];
	cli_apply_compose_options(cli, plan);
	cli_apply_outside(cli, plan);
	plan_replace_text(&plan->image, cli->value[OPTION_IMAGE]);
	if (replace_plan_of_option(cli, &plan->replace, e) < 0)
		return -1;
	plan_apply_overrides(plan);
	return cli_apply_hosts(cli, plan, e) < 0 ? -1
						 : cli_apply_client_config(cli, plan, e);
}

int cli_apply_data_mode(const struct cli *cli, enum data_mode *mode, struct err *e)
{
	static const char *const names[] = {[DATA_IN_PLACE] = "in-place",
					    [DATA_COPY] = "copy",
					    [DATA_EMPTY] = "empty"};
	const char *given = cli->value[OPTION_DATA];

	if (!given)
		return 0;
	for (size_t i = DATA_IN_PLACE; i < ARRAY_LEN(names); i++)
		if (strcmp(given, names[i]) == 0) {
			*mode = (enum data_mode)i;
			return 0;
		}
	return err_set(e, CODE_OPTION_VALUE,
		       "option '--data' takes copy, empty or in-place, not '%.100s'",
		       given);
}
