/* links.c - the keys by which a service refers to networks and to other services. */
#include "base/mem.h"
#include "base/str.h"
#include "compose/readers.h"

static void read_priority(struct compose_reader *r, const struct ynode *map,
			  const char *key, int64_t *out)
{
	const struct ynode *v = ynode_get(map, key);

	if (v)
		(void)compose_read_int(v, key, INT32_MIN, INT32_MAX, out, r->diags);
}

static void read_network(struct compose_reader *r, struct service *s,
			 const struct yentry *e)
{
	struct service_network *n = service_add_network(s, e->key->text, e->key);
	const struct ynode *interface = ynode_get(e->value, "interface_name");

	if (!ynode_is_null(e->value))
		(void)compose_check_map(e->value, "a service's network", r->diags);
	compose_read_list(r, e->value, "aliases", &n->aliases);
	compose_read_list(r, e->value, "link_local_ips", &n->link_local_ips);
	compose_read_map(r, e->value, "driver_opts", &n->driver_options);
	if (interface)
		pair_list_set(&n->driver_options, "com.docker.network.endpoint.ifname",
			      interface->text);
	n->ipv4 = compose_read_text(r, e->value, "ipv4_address");
	n->ipv6 = compose_read_text(r, e->value, "ipv6_address");
	n->mac = compose_read_text(r, e->value, "mac_address");
	read_priority(r, e->value, "priority", &n->priority);
	read_priority(r, e->value, "gw_priority", &n->gateway_priority);
}

void read_service_networks(struct compose_reader *r, struct service *s,
			   const struct ynode *v)
{
	if (!compose_check_items(v, "'networks'", r->diags))
		return;
	yaml_foreach (e, v) {
		if (e->key)
			read_network(r, s, e);
		else if (compose_check_scalar(e->value, "networks", r->diags))
			(void)service_add_network(s, e->value->text, e->value);
	}
}

static void read_dependency(struct compose_reader *r, struct service *s,
			    const struct yentry *e)
{
	static const char *const words[] = {
		[DEPENDS_STARTED] = "service_started",
		[DEPENDS_HEALTHY] = "service_healthy",
		[DEPENDS_COMPLETED] = "service_completed_successfully"};
	struct dependency *dep = GROW(s->depends, s->n_depends);
	const struct ynode *condition = ynode_get(e->value, "condition");
	const struct ynode *required = ynode_get(e->value, "required");
	size_t i = 0;
	bool must = true;

	dep->at = e->key ? e->key : e->value;
	dep->service = xstrdup(dep->at->text);
	if (required && compose_read_bool(required, "required", &must, r->diags))
		dep->is_optional = !must;
	if (!condition)
		return;
	while (i < ARRAY_LEN(words) && strcmp(condition->text, words[i]) != 0)
		i++;
	if (i == ARRAY_LEN(words))
		diags_report(r->diags, CODE_WRONG_VALUE, condition,
			     "'condition' is service_started, service_healthy or "
			     "service_completed_successfully, not '%s'",
			     condition->text);
	else
		dep->kind = (enum dependency_kind)i;
}

void read_depends_on(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	if (!compose_check_items(v, "'depends_on'", r->diags))
		return;
	yaml_foreach (e, v)
		if (e->key || compose_check_scalar(e->value, "depends_on", r->diags))
			read_dependency(r, s, e);
}

/* "service" or "service:alias"; only this service has the alias. */
void read_links(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	yaml_foreach (e, ynode_is_list(v) ? v : NULL) {
		char *name;

		if (!compose_check_scalar(e->value, "links", r->diags))
			continue;
		text_list_add(&s->links, e->value->text);
		name = xstrndup(e->value->text, strcspn(e->value->text, ":"));
		service_add_dependency(s, name, e->value);
		free(name);
	}
}

/* The same for containers that are not of this file. */
void read_external_links(struct compose_reader *r, struct service *s,
			 const struct ynode *v)
{
	(void)compose_read_texts(v, "external_links", &s->external_links, r->diags);
}

/* "service[:ro]" or "container:name[:ro]" */
void read_volumes_from(struct compose_reader *r, struct service *s, const struct ynode *v)
{
	(void)compose_read_texts(v, "volumes_from", &s->spec.volumes_from, r->diags);
	for (size_t i = 0; i < s->spec.volumes_from.len; i++) {
		const char *text = s->spec.volumes_from.items[i];
		char *name = xstrndup(text, strcspn(text, ":"));

		if (!str_starts(text, "container:"))
			service_add_dependency(s, name, v);
		free(name);
	}
}
