#include "model/cluster/command_environment.h"

#include "base/mem.h"
#include "base/spawn.h"
#include "base/strbuf.h"
#include "model/cluster/address_book.h"

struct variables {
	char **item;
	size_t len;
};

static char *command_join_names(const struct topology *t, bool containers)
{
	struct strbuf b = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++) {
		const char *name = containers ? t->nodes[i].container : t->nodes[i].name;

		if (name)
			strbuf_addf(&b, "%s%s", b.len ? " " : "", name);
	}
	return strbuf_detach(&b);
}

/* Replaces an inherited variable. Takes ownership of `value`. */
static void command_set_variable(struct variables *env, const char *name, char *value)
{
	char *text = xasprintf("%s=%s", name, value);
	size_t len = strlen(name) + 1;

	free(value);
	for (size_t i = 0; i < env->len; i++) {
		if (strncmp(env->item[i], text, len) != 0)
			continue;
		free(env->item[i]);
		env->item[i] = text;
		return;
	}
	*GROW(env->item, env->len) = text;
}

char **command_environment_new(const struct topology *t)
{
	struct variables env = {0};

	for (char **e = environ; *e; e++)
		*GROW(env.item, env.len) = xstrdup(*e);
	if (t) {
		command_set_variable(&env, "KCHAOS_PROJECT",
				     xstrdup(t->project ? t->project : ""));
		command_set_variable(&env, "KCHAOS_NODES", command_join_names(t, false));
		command_set_variable(&env, "KCHAOS_CONTAINERS",
				     command_join_names(t, true));
		command_set_variable(&env, "KCHAOS_BOOTSTRAP", topology_bootstrap(t));
	}
	(void)GROW(env.item, env.len); /* the NULL at the end */
	return env.item;
}

char **command_environment_of_program(const struct topology *t)
{
	struct variables env = {command_environment_new(t), 0};

	while (env.item[env.len])
		env.len++;
	command_set_variable(&env, "PYTHONUNBUFFERED", xstrdup("1"));
	(void)GROW(env.item, env.len);
	return env.item;
}

char **command_environment_of_node(const struct topology *t, const struct node *n)
{
	struct variables env = {command_environment_new(t), 0};
	int port = 0;
	char *host = address_book_get(t->addresses, n->id, &port);

	if (!host)
		host = xstrdup(n->controller.advertised_host
				       ? n->controller.advertised_host
				       : "");
	while (env.item[env.len])
		env.len++;
	command_set_variable(&env, "KCHAOS_NODE_ID", xasprintf("%d", (int)n->id));
	command_set_variable(&env, "KCHAOS_NODE_HOST", host);
	(void)GROW(env.item, env.len);
	return env.item;
}

char **command_environment_add(char **env, const struct pair_list *variables)
{
	struct variables all = {env, 0};

	while (all.item[all.len])
		all.len++;
	for (size_t i = 0; i < variables->len; i++)
		command_set_variable(&all, variables->items[i].key,
				     xstrdup(variables->items[i].value));
	(void)GROW(all.item, all.len);
	return all.item;
}

void command_environment_free(char **env)
{
	for (char **e = env; e && *e; e++)
		free(*e);
	free(env);
}
