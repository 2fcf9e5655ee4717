#include "compose/nodes/node_set.h"

#include "base/mem.h"

const struct kafka_node *node_set_find(const struct node_set *set, int32_t id)
{
	for (size_t i = 0; i < set->len; i++)
		if (set->nodes[i].id == id)
			return &set->nodes[i];
	return NULL;
}

void node_set_release(struct node_set *set)
{
	for (size_t i = 0; i < set->len; i++)
		kafka_node_release(&set->nodes[i]);
	free(set->nodes);
}

/* ---- services that share the settings of a node, but are none ---- */

/* Does another service wait until this one has ended? A server does not end. */
static bool service_is_awaited(const struct compose *c, const struct service *s)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].n_depends; k++) {
			const struct dependency *d = &c->services[i].depends[k];

			if (d->kind == DEPENDS_COMPLETED &&
			    strcmp(d->service, s->name) == 0)
				return true;
		}
	return false;
}

static bool is_voter(const struct kafka_node *n)
{
	const char *text = kafka_node_setting(n, "controller.quorum.voters", NULL);
	struct voters voters = {0};
	bool found = false;

	if (text && voters_parse(text, &voters))
		for (size_t i = 0; i < voters.len; i++)
			found |= voters.items[i].id == n->id &&
				 service_has_name(n->service, voters.items[i].host);
	voters_release(&voters);
	return found;
}

static bool publishes_listener(const struct kafka_node *n)
{
	const struct container_spec *spec = &n->service->spec;

	for (size_t i = 0; i < spec->n_ports; i++)
		for (size_t k = 0; spec->ports[i].is_published && k < n->listeners.len;
		     k++)
			if (n->listeners.items[k].port == spec->ports[i].container_port)
				return true;
	return false;
}

/* Does it start something else than the node: another image, another command, or once only? */
static bool runs_otherwise(const struct service *s, const struct service *node)
{
	const struct container_spec *a = &s->spec, *b = &node->spec;

	return strcmp(a->image ? a->image : "", b->image ? b->image : "") != 0 ||
	       !text_lists_same(&a->cmd, &b->cmd) ||
	       !text_lists_same(&a->entrypoint, &b->entrypoint) ||
	       (a->restart_policy && strcmp(a->restart_policy, "no") == 0);
}

/* Of two that have one node id: is `n` no node, but a service that shares the variables of `other`? */
static bool is_helper_of(const struct kafka_node *n, const struct kafka_node *other)
{
	const struct service *s = n->service;

	if (s->has_ended != other->service->has_ended)
		return s->has_ended;
	return runs_otherwise(s, other->service) && !is_voter(n) &&
	       !publishes_listener(n) &&
	       (is_voter(other) || service_depends_on(s, other->service->name));
}

static bool is_helper(const struct node_set *set, const struct kafka_node *n)
{
	for (size_t i = 0; i < set->len; i++)
		if (&set->nodes[i] != n && set->nodes[i].id == n->id &&
		    is_helper_of(n, &set->nodes[i]))
			return true;
	return false;
}

void node_set_drop_helpers(struct node_set *set)
{
	for (size_t i = 0; i < set->len;) {
		struct kafka_node *n = &set->nodes[i];

		if (!is_helper(set, n)) {
			i++;
			continue;
		}
		kafka_node_release(n);
		set->len--;
		memmove(n, n + 1, (set->len - i) * sizeof(*n));
	}
}

void node_set_read(struct node_set *set, bool alone)
{
	for (size_t i = 0; i < set->compose->n_services; i++) {
		const struct service *s = &set->compose->services[i];
		struct kafka_node n = {0};
		int rc;

		if (service_is_awaited(set->compose, s))
			continue;
		rc = kafka_node_read(s, alone, &n, set->diags);
		if (rc > 0)
			*GROW(set->nodes, set->len) = n;
		else
			kafka_node_release(&n);
		set->is_partial |= rc < 0;
	}
}

void kafka_find_helpers(struct compose *c, struct text_list *out)
{
	struct node_set set = {.compose = c};

	node_set_read(&set, false);
	for (size_t i = 0; i < set.len; i++)
		if (is_helper(&set, &set.nodes[i]))
			text_list_add(out, set.nodes[i].service->name);
	for (size_t i = 0; i < c->n_services; i++)
		if (service_is_awaited(c, &c->services[i]))
			text_list_add(out, c->services[i].name);
	node_set_release(&set);
}
