#include "application/cli/check_project.h"

#include "base/mem.h"
#include "base/str.h"
#include "cli/open/plan_options.h"
#include "compose/nodes/load.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/service_kind.h"
#include "compose/service.h"
#include "runner/cluster/cluster.h"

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
static char *check_choose_broker(const struct compose *compose,
				 const struct text_list *programs)
{
	const struct topology *t = compose_topology(compose);
	const struct node *n = NULL;

	for (size_t i = 0; !n && i < programs->len; i++)
		n = text_only_broker(programs->items[i], t);
	for (size_t i = 0; !n && i < compose->n_services; i++) {
		const struct service *s = &compose->services[i];

		for (size_t k = 0; !n && !s->is_kafka && k < s->n_env; k++)
			n = s->env[k].value ? text_only_broker(s->env[k].value, t) : NULL;
	}
	for (size_t i = 0; !n && i < t->len; i++)
		n = t->nodes[i].roles & ROLE_BROKER ? &t->nodes[i] : NULL;
	return n ? xstrdup(n->name) : NULL;
}

static bool service_only_sets_up(const struct replacement *changes,
				 const struct service *s)
{
	char *text = service_config_text(s);
	bool does = replacement_has(changes, REPLACED_SETUP, s->name) &&
		    !strstr(text, "producer");

	free(text);
	return does;
}

static void check_project_add(struct check_project *p, const struct compose *c,
			      const struct service *s)
{
	const struct replacement *changes = &compose_topology(c)->replacement;

	text_list_add(&p->all_services, s->name);
	if (s->is_kafka || replacement_has(changes, REPLACED_BROKER, s->name))
		return;
	text_list_add(&p->services, s->name);
	if (service_is_only_searched(s) && !s->left_out &&
	    !service_is_awaited_to_end(c, s))
		text_list_add(&p->caches, s->name);
	if (!service_is_tool(s) && !service_is_proxy(s) && !service_is_store(c, s))
		text_list_add(&p->own, s->name);
	if (service_is_tool(s))
		text_list_add(&p->tools, s->name);
	else if (!service_is_database(s))
		p->has_application |= !service_only_sets_up(changes, s);
	else if (!s->left_out && !service_is_awaited_to_end(c, s))
		text_list_add(&p->databases, s->name);
}

static struct compose *check_project_load(const struct cli *cli, const char *path,
					  int nodes)
{
	struct plan plan = {
		.replace = {.nodes = nodes,
			    .kafka = xstrdup_or_null(cli->value[OPTION_KAFKA])},
		.image = xstrdup_or_null(cli->value[OPTION_IMAGE])};
	struct compose_opts opts = {.replace = &plan.replace,
				    .more_files = &plan.more_compose,
				    .variables = &plan.variables,
				    .image_env = cluster_image_env};
	struct compose *compose;

	cli_apply_compose_options(cli, &plan);
	for (size_t i = 0; i < cli->sets.len; i++)
		(void)override_parse(&plan.overrides, cli->sets.items[i],
				     &(struct err){0});
	plan_apply_overrides(&plan);
	opts.image = plan.image;
	compose = compose_load(path, &opts, NULL);
	plan_release(&plan);
	return compose;
}

void check_project_read(struct check_project *out, const struct cli *cli,
			const char *path, const struct text_list *programs)
{
	struct compose *compose = check_project_load(cli, path, 0);

	*out = (struct check_project){0};
	if (compose &&
	    topology_brokers(compose_topology(compose)) >= REPLACE_USUAL_NODES) {
		out->first_broker = check_choose_broker(compose, programs);
	} else {
		compose_free(compose);
		compose = check_project_load(cli, path, REPLACE_USUAL_NODES);
	}
	out->is_read = compose != NULL;
	for (size_t i = 0; compose && i < compose->n_services; i++)
		check_project_add(out, compose, &compose->services[i]);
	compose_free(compose);
}

void check_project_release(struct check_project *p)
{
	free(p->first_broker);
	text_list_release(&p->all_services);
	text_list_release(&p->services);
	text_list_release(&p->databases);
	text_list_release(&p->tools);
	text_list_release(&p->caches);
	text_list_release(&p->own);
}
