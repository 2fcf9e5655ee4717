/* listeners.c - listeners with which Kafka refuses to start, or which nobody can reach. */
#include "base/str.h"
#include "runner/review/reviewer.h"

#include <strings.h>

static bool node_command_mentions(const struct kafka_node *n, const char *word)
{
	return words_mention(&n->service->spec.cmd, word) ||
	       words_mention(&n->service->spec.entrypoint, word);
}

bool node_shows_listeners(const struct kafka_node *n)
{
	static const char *const keys[] = {"listeners", "advertised.listeners"};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++) {
		const char *text = node_known_text(
			n, keys[i], service_has_command(n->service) ? nullptr : "");

		if (!text || strchr(text, '{'))
			return false;
	}
	return !node_command_mentions(n, "LISTENERS");
}

/* Docker also resolves NAME.NETWORK, and a host name may have a domain. */
bool service_is_found_as(const struct service *s, const char *host)
{
	SCOPED(text_list_release) struct text_list names = {};

	service_names(s, &names);
	for (size_t i = 0; i < names.len; i++) {
		size_t len = strlen(names.items[i]);

		if (strncasecmp(host, names.items[i], len) == 0 &&
		    (!host[len] || host[len] == '.'))
			return true;
	}
	return false;
}

/* Kafka compares the names in capitals. */
static bool listeners_have(const struct listeners *all, const char *name)
{
	for (size_t i = 0; i < all->len; i++)
		if (strcasecmp(all->items[i].name, name) == 0)
			return true;
	return false;
}

/* The line of `listeners`, in which `changed` listens on every address. Caller frees. */
static char *listeners_spell_unbound(const struct kafka_node *n,
				     const struct listener *changed)
{
	SCOPED(strbuf_release) struct strbuf list = STRBUF_INIT;

	for (const struct listener *l = n->listeners.items;
	     l < n->listeners.items + n->listeners.len; l++)
		strbuf_addf(&list, "%s%s://%s:%d", list.len ? "," : "", l->name,
			    l == changed ? "" : l->host, l->port);
	return node_spell_fix(n, "listeners", "%s", strbuf_text(&list));
}

/* ---- the node would end at its start ---- */

static struct draft_finding listeners_draft(const struct kafka_node *n, const char *key,
					    const char *other_key)
{
	return (struct draft_finding){.rule = REVIEW_INVALID_LISTENERS,
				      .level = LEVEL_FATAL,
				      .at = kafka_node_place(n, key),
				      .other = other_key ? node_written_at(n, other_key)
							 : nullptr};
}

static void listeners_check_advertised(struct reviewer *r, const struct kafka_node *n,
				       const struct listener *l)
{
	struct draft_finding draft = listeners_draft(n, "advertised.listeners", nullptr);
	SCOPED(text_free) char *listeners = node_spell_name(n, "listeners");

	if (!listeners_have(&n->listeners, l->name)) {
		draft.other = node_written_at(n, "listeners");
		draft.fix = xasprintf("add it to %s, or remove it here", listeners);
		review_report(
			r, draft,
			"%s advertises %s and has no such listener, so it ends at its start",
			n->service->name, l->name);
	} else if (str_is(l->host, "0.0.0.0")) {
		draft.fix = xasprintf(
			"write a name that clients know, such as %s; 0.0.0.0 belongs into %s",
			n->service->name, listeners);
		review_report(r, draft,
			      "%s advertises %s as 0.0.0.0, so it ends at its start",
			      n->service->name, l->name);
	}
}

static void listeners_check_replication(struct reviewer *r, const struct kafka_node *n)
{
	static const char key[] = "inter.broker.listener.name";
	const char *name = node_known_text(
		n, key,
		node_known_text(n, "security.inter.broker.protocol", "PLAINTEXT"));
	struct draft_finding draft = listeners_draft(n, key, "advertised.listeners");

	if (!name || listeners_have(&n->advertised, name))
		return;
	/* Other images choose one by themselves. */
	if (!node_written_at(n, key) && service_has_command(n->service))
		return;
	draft.fix = node_spell_fix(n, key, "%s", n->advertised.items[0].name);
	review_report(r, draft,
		      "%s is %s%s, which %s does not advertise, so it ends at its start",
		      key, name, node_by_default(n, key), n->service->name);
}

static void listeners_check_port(struct reviewer *r, const struct kafka_node *n,
				 const struct listener *l)
{
	for (const struct listener *before = n->listeners.items; before < l; before++) {
		struct draft_finding draft = listeners_draft(n, "listeners", nullptr);

		/* An IPv4 and an IPv6 address may share a port. */
		if (before->port != l->port || strchr(before->host, ':') ||
		    strchr(l->host, ':'))
			continue;
		draft.fix = xasprintf("give %s a port of its own", l->name);
		review_report(
			r, draft,
			"%s and %s both listen on port %d, so the node ends at its start",
			before->name, l->name, l->port);
	}
}

static void listeners_check_host(struct reviewer *r, const struct kafka_node *n,
				 const struct listener *l)
{
	struct draft_finding draft = listeners_draft(n, "listeners", nullptr);

	if (service_is_found_as(n->service, l->host) || !node_written_at(n, "listeners"))
		return;
	FOR_EACH_NODE (other, r)
		if (service_is_found_as(other->service, l->host)) {
			draft.fix = listeners_spell_unbound(n, l);
			review_report(
				r, draft,
				"%s listens for %s on the address of %s, so it ends at its start",
				n->service->name, l->name, other->service->name);
			return;
		}
}

/* ---- nobody would get through ---- */

static bool node_publishes(const struct kafka_node *n, int port)
{
	const struct container_spec *spec = &n->service->spec;

	for (size_t i = 0; i < spec->n_ports; i++)
		if (spec->ports[i].host_port && spec->ports[i].container_port == port)
			return true;
	return false;
}

static void listeners_check_loopback(struct reviewer *r, const struct kafka_node *n,
				     const struct listener *l)
{
	const struct listens ports = kafka_node_listens(n);
	bool is_for_load = str_is(r->compose->topology.client_listener, l->name);
	bool is_for_nodes = (l->port == ports.controller && r->set.len > 1) ||
			    (l->port == ports.replication &&
			     topology_brokers(&r->compose->topology) > 1);

	if (!host_is_loopback(l->host) || service_is_on_host(n->service) ||
	    !node_written_at(n, "listeners"))
		return;
	if (is_for_nodes || node_publishes(n, l->port))
		review_report(
			r,
			(struct draft_finding){.rule = REVIEW_ADVERTISED_ADDRESS,
					       .level = is_for_nodes || is_for_load
								? LEVEL_FATAL
								: LEVEL_BROKEN,
					       .at = kafka_node_place(n, "listeners"),
					       .fix = listeners_spell_unbound(n, l)},
			"%s listens on %s, which %s cannot reach from outside the container",
			l->name, l->host, is_for_nodes ? "other nodes" : "clients");
}

/* Over PLAINTEXT, other nodes are anonymous. An ACL for them cannot be created before they get in. */
static void listeners_check_authorizer(struct reviewer *r, const struct kafka_node *n)
{
	static const char key[] = "authorizer.class.name";
	const char *authorizer = node_known_text(n, key, nullptr);
	const char *allows_all = node_known_text(n, "allow.everyone.if.no.acl.found",
						 "false");
	const char *users = node_known_text(n, "super.users", "");
	const struct listener *quorum = n->roles & ROLE_CONTROLLER
						? kafka_node_controller(n)
						: nullptr;
	enum security_protocol protocol;

	if (!authorizer || !str_ends(authorizer, ".StandardAuthorizer") || !quorum ||
	    !kafka_node_protocol(n, quorum->name, &protocol) ||
	    protocol != SECURITY_PLAINTEXT)
		return;
	if (!allows_all || strcasecmp(allows_all, "true") == 0 || !users ||
	    strstr(users, "User:ANONYMOUS") ||
	    settings_find(&n->settings, "principal.builder.class"))
		return;
	review_report(
		r,
		(struct draft_finding){.rule = REVIEW_NODES_NOT_AUTHORIZED,
				       .level = LEVEL_FATAL,
				       .at = kafka_node_place(n, key),
				       .other = node_written_at(n, "super.users"),
				       .fix = node_spell_fix(n, "super.users",
							     "%s%sUser:ANONYMOUS", users,
							     *users ? ";" : "")},
		"the authorizer refuses the nodes, which are anonymous on %s, so the cluster does not start",
		quorum->name);
}

static bool services_share_network(const struct service *a, const struct service *b)
{
	for (size_t i = 0; i < a->n_networks; i++)
		for (size_t k = 0; k < b->n_networks; k++)
			if (str_is(a->networks[i].key, b->networks[k].key))
				return true;
	return !a->n_networks || !b->n_networks;
}

static void listeners_check_networks(struct reviewer *r, const struct kafka_node *n)
{
	const struct kafka_node *missed = nullptr;

	FOR_EACH_NODE (other, r) {
		if (other != n && services_share_network(n->service, other->service))
			return;
		if (other != n && other->roles & ROLE_CONTROLLER)
			missed = other;
	}
	if (missed)
		review_report(
			r,
			(struct draft_finding){
				.rule = REVIEW_ADVERTISED_ADDRESS,
				.level = LEVEL_FATAL,
				.at = node_key_place(n, "networks"),
				.fix = xasprintf("write networks: [%s]",
						 missed->service->networks[0].key)},
			"%s shares no network with the other nodes, so it cannot join them",
			n->service->name);
}

void review_listeners(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		listeners_check_networks(r, n);
		listeners_check_authorizer(r, n);
		if (!node_shows_listeners(n))
			continue;
		for (size_t i = 0; i < n->listeners.len; i++) {
			listeners_check_port(r, n, &n->listeners.items[i]);
			listeners_check_host(r, n, &n->listeners.items[i]);
			listeners_check_loopback(r, n, &n->listeners.items[i]);
		}
		if (!(n->roles & ROLE_BROKER))
			continue;
		for (size_t i = 0; i < n->advertised.len; i++)
			if (!names_has(n->controller_names, n->advertised.items[i].name))
				listeners_check_advertised(r, n, &n->advertised.items[i]);
		listeners_check_replication(r, n);
	}
}
