#include "compose/nodes/quorum.h"

#include "base/mem.h"
#include "base/str.h"

/* Another service may give it one more name: "links: [kafka1:broker1]". */
static bool is_linked_as(const struct node_set *set, const struct service *s,
			 const char *host)
{
	for (size_t i = 0; i < set->compose->n_services; i++) {
		const struct ynode *links = ynode_get(set->compose->services[i].map,
						      "links");

		yaml_foreach (e, ynode_is_list(links) ? links : NULL) {
			const char *colon = strchr(e->value->text, ':');
			size_t n = colon ? (size_t)(colon - e->value->text) : 0;

			if (colon && strcmp(colon + 1, host) == 0 &&
			    strlen(s->name) == n && str_starts(e->value->text, s->name))
				return true;
		}
	}
	return false;
}

/* Names of the machine itself, under which a node finds itself only. */
static bool is_own_machine(const char *host)
{
	return strcmp(host, "localhost") == 0 || str_starts(host, "127.") ||
	       strcmp(host, "::1") == 0 || strcmp(host, "0.0.0.0") == 0 ||
	       strcmp(host, "host.docker.internal") == 0;
}

static bool is_found_at(const struct node_set *set, const struct kafka_node *n,
			const char *host)
{
	return service_has_name(n->service, host) ||
	       is_linked_as(set, n->service, host) ||
	       (is_own_machine(host) &&
		(set->len == 1 || service_is_on_host(n->service)));
}

static void check_voter(struct node_set *set, const struct ynode *at,
			const struct voter *v)
{
	const struct kafka_node *n = node_set_find(set, v->id);
	const struct listener *l = n ? kafka_node_controller(n) : NULL;

	if (!n && set->is_partial)
		return; /* it may be a node whose mistakes were reported already */
	if (!n)
		diags_report(set->diags, CODE_KAFKA_VOTERS, at,
			     "voter %d@%s:%d: no service has node id %d", (int)v->id,
			     v->host, v->port, (int)v->id);
	else if (!(n->roles & ROLE_CONTROLLER))
		diags_report(set->diags, CODE_KAFKA_VOTERS, at,
			     "voter %d@%s:%d: service '%s' is not a controller",
			     (int)v->id, v->host, v->port, n->service->name);
	else if (!is_found_at(set, n, v->host))
		diags_report(
			set->diags, CODE_KAFKA_VOTERS, at,
			"voter %d@%s:%d: node %d is service '%s', which has no name '%s'",
			(int)v->id, v->host, v->port, (int)v->id, n->service->name,
			v->host);
	else if (l && !kafka_node_controller_at(n, v->port))
		diags_report(
			set->diags, CODE_KAFKA_VOTERS, at,
			"voter %d@%s:%d: the controller listener of service '%s' has port %d",
			(int)v->id, v->host, v->port, n->service->name, l->port);
}

static bool holds_all(const struct voters *all, const struct voters *of)
{
	for (size_t i = 0; i < of->len; i++) {
		const struct voter *v = &of->items[i];
		bool found = false;

		for (size_t k = 0; k < all->len && !found; k++)
			found = all->items[k].id == v->id &&
				all->items[k].port == v->port &&
				strcmp(all->items[k].host, v->host) == 0;
		if (!found)
			return false;
	}
	return true;
}

bool voters_same(const char *a, const char *b)
{
	struct voters left = {0}, right = {0};
	bool same = strcmp(a, b) == 0;

	if (!same && voters_parse(a, &left) && voters_parse(b, &right))
		same = holds_all(&left, &right) && holds_all(&right, &left);
	voters_release(&left);
	voters_release(&right);
	return same;
}

static bool has_voter(const struct voters *v, int32_t id)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->items[i].id == id)
			return true;
	return false;
}

static void check_voters(struct node_set *set, const char *text, const struct ynode *at)
{
	struct voters voters = {0};

	if (!voters_parse(text, &voters)) {
		diags_report(set->diags, CODE_KAFKA_VOTERS, at,
			     "'%s' is no list of voters such as 1@kafka1:9093", text);
		goto out;
	}
	for (size_t i = 0; i < voters.len; i++)
		check_voter(set, at, &voters.items[i]);
	for (size_t i = 0; i < set->len; i++)
		if ((set->nodes[i].roles & ROLE_CONTROLLER) &&
		    !has_voter(&voters, set->nodes[i].id))
			diags_report(
				set->diags, CODE_KAFKA_VOTERS,
				kafka_node_place(&set->nodes[i], "process.roles"),
				"service '%s' is a controller, but node %d is not among the "
				"voters '%s'",
				set->nodes[i].service->name, (int)set->nodes[i].id, text);
out:
	voters_release(&voters);
}

static bool is_controller_at(const struct node_set *set, const struct voter *server)
{
	for (size_t i = 0; i < set->len; i++) {
		const struct kafka_node *n = &set->nodes[i];

		if ((n->roles & ROLE_CONTROLLER) &&
		    kafka_node_controller_at(n, server->port) &&
		    is_found_at(set, n, server->host))
			return true;
	}
	return false;
}

static void check_servers(struct node_set *set, const char *text, const struct ynode *at)
{
	struct voters servers = {0};

	if (!servers_parse(text, &servers))
		diags_report(set->diags, CODE_KAFKA_VOTERS, at,
			     "'%s' is no list of servers such as kafka1:9093", text);
	for (size_t i = 0; i < servers.len; i++)
		if (!is_controller_at(set, &servers.items[i]))
			diags_report(
				set->diags, CODE_KAFKA_VOTERS, at,
				"bootstrap server %s:%d: no controller has that name and port",
				servers.items[i].host, servers.items[i].port);
	voters_release(&servers);
}

/* The first voters of a dynamic quorum; other controllers have no vote until they are added. */
static void check_initial(struct node_set *set, const struct kafka_node *n)
{
	const struct ynode *at = NULL;
	const char *text = kafka_node_setting(n, "initial.controllers", &at);
	struct voters voters = {0};

	if (!text)
		return;
	if (!initial_voters_parse(text, &voters))
		diags_report(set->diags, CODE_KAFKA_VOTERS, at,
			     "'%s' is no list of initial controllers such as "
			     "1@kafka1:9093:JEXY6aqzQY-32P5TStzaFg",
			     text);
	else if (!has_voter(&voters, n->id))
		diags_report(set->diags, CODE_KAFKA_NO_VOTE, at,
			     "service '%s' is a controller, but node %d is not among the "
			     "initial ones: it has no vote until it is added",
			     n->service->name, (int)n->id);
	for (size_t i = 0; i < voters.len; i++)
		check_voter(set, at, &voters.items[i]);
	voters_release(&voters);
}

enum quorum_kind node_set_check_quorum(struct node_set *set)
{
	const struct kafka_node *first = &set->nodes[0];
	const struct ynode *at = NULL;
	const char *text = kafka_node_setting(first, "controller.quorum.voters", &at);

	if (text) {
		check_voters(set, text, at);
		return QUORUM_STATIC;
	}
	text = kafka_node_setting(first, "controller.quorum.bootstrap.servers", &at);
	if (!text)
		return QUORUM_UNKNOWN; /* the node itself reports it */
	check_servers(set, text, at);
	for (size_t i = 0; i < set->len; i++)
		if (set->nodes[i].roles & ROLE_CONTROLLER)
			check_initial(set, &set->nodes[i]);
	return QUORUM_DYNAMIC;
}
