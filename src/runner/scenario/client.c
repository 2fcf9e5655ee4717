/* client.c - the login of clients in a secured cluster: from the scenario, or from a file of its own. */
#include "base/file.h"
#include "base/mem.h"
#include "runner/scenario/build.h"

static void read_properties(struct build *b, const struct ynode *map,
			    struct client_config *out)
{
	struct err refused = {0};

	if (map->len == 0)
		diags_report(b->diags, CODE_EMPTY, map, "'client' names no property");
	if (!read_count(b, map, MAX_ITEMS, "properties of 'client'"))
		return;
	yaml_foreach (e, map) {
		if (!ynode_is_scalar(e->value) || ynode_is_null(e->value))
			diags_report(b->diags, CODE_WRONG_SHAPE, e->key,
				     "'client' requires a text for '%.60s', not %s",
				     e->key->text, ynode_kind_name(e->value));
		else
			pair_list_set(&out->properties, e->key->text, e->value->text);
	}
	out->dir = xstrdup(b->dir);
	if (!b->src->trust_files && client_config_prepare(out, &refused) < 0)
		diags_report(b->diags, refused.code, map, "%s", refused.msg);
}

static void client_config_read_file(struct build *b, const struct ynode *at,
				    struct client_config *out)
{
	char *path = path_join(b->dir, at->text);
	struct err e = {0};

	if (!b->src->trust_files && client_config_load(out, path, &e) < 0)
		diags_report(b->diags, e.code, at, "%s", e.msg);
	free(path);
}

void read_client(struct build *b, const struct ynode *cluster)
{
	const struct ynode *client = ynode_get(cluster, "client");
	struct plan *plan = b->plan;

	if (!client)
		return;
	if (ynode_is_map(client))
		read_properties(b, client, &plan->client);
	else if (ynode_is_scalar(client) && !ynode_is_null(client) && *client->text)
		client_config_read_file(b, client, &plan->client);
	else if (!ynode_is_list(client)) /* its type refuses a list */
		diags_report(
			b->diags, CODE_WRONG_SHAPE, ynode_key(cluster, "client"),
			"'client' must contain properties, such as {security.protocol: SSL}, "
			"or the path of a client.properties, not %s",
			ynode_kind_name(client));
	plan->client_names = client_config_names(&plan->client);
}
