/* listener_check.c - follows the addresses that the running brokers advertise, from the host and from their network. */
#include "runner/run/running.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/nodes/listeners.h"
#include "compose/service.h"
#include "runner/admin/reported_settings.h"

constexpr int64_t LISTENER_SCRIPT_NS = 10 * NS_PER_S;

/* For each triple of host, port and the broker's own addresses: "+" if the port of that broker is open there, else "-". It
 * connects to no other address. */
static const char follow_script[] =
	"while [ $# -gt 0 ]; do answer=-; "
	"for ip in $(timeout 2 getent ahostsv4 \"$1\" | cut -d' ' -f1 | sort -u) \"$1\"; do "
	"case \" $3 \" in *\" $ip \"*) (: <>\"/dev/tcp/$ip/$2\") 2>/dev/null && answer=+;; esac; "
	"done; printf %s $answer; shift 3; done";

struct route {
	const struct node *broker;
	struct listener listener;
	bool is_plain;
	/* from another container */
	bool leads_to_broker;
};

struct routes {
	struct running_scenario *run;
	struct route *at;
	size_t len;
	atomic_bool cancel;
	/* why the load cannot run; without a code: it can */
	struct err obstacle;
};

static void routes_release(struct routes *all)
{
	for (size_t i = 0; i < all->len; i++)
		FREE_TEXTS(all->at[i].listener.name, all->at[i].listener.host);
	free(all->at);
}

static void routes_add_broker(struct routes *all, const struct node *n)
{
	SCOPED(params_release) struct params settings = {};
	SCOPED(listeners_release) struct listeners advertised = {};

	if (!admin_node_settings(all->run->cluster, n, &settings) ||
	    !listeners_parse(params_text(&settings, "advertised.listeners", ""),
			     &advertised))
		return;
	for (size_t i = 0; i < advertised.len; i++) {
		const struct listener *l = &advertised.items[i];
		SCOPED(text_free)
		char *protocol = names_value(
			params_text(&settings, "listener.security.protocol.map", ""),
			l->name);

		if (*l->host &&
		    !names_has(params_text(&settings, "controller.listener.names", ""),
			       l->name))
			*GROW(all->at, all->len) = (struct route){
				n,
				{xstrdup(l->name), xstrdup(l->host), l->port},
				str_is(protocol, "PLAINTEXT"),
				false};
	}
}

static void routes_report(struct routes *all, const struct route *a, const char *problem)
{
	struct review *review = &all->run->header.review;
	const struct file_line *at = review_line_of(review, a->broker->name,
						    "advertised.listeners");
	SCOPED(text_free)
	char *rule = xstrdup(review_rule_names[REVIEW_ADVERTISED_ADDRESS]);
	SCOPED(text_free)
	char *seen = xasprintf(
		"%s advertises %s as %s:%d, %s, so clients cannot reach its partitions",
		a->broker->name, a->listener.name, a->listener.host, a->listener.port,
		problem);
	SCOPED(text_free) char *text = secret_mask(seen);
	SCOPED(text_free)
	char *fix = xasprintf("advertise an address that leads to %s", a->broker->name);

	/* The clients of kchaos repair only the addresses that the files show. */
	if (!all->obstacle.code &&
	    str_is(a->listener.name, all->run->topology->client_listener))
		(void)err_set(&all->obstacle, CODE_CLUSTER_BROKEN,
			      "%s: correct its advertised.listeners", text);
	if (!at)
		at = review_line_of(review, a->broker->name, nullptr);
	review_add(review, &(struct review_finding){
				   .rule = rule,
				   .level = LEVEL_BROKEN,
				   .is_accepted = text_list_has(
					   &all->run->plan->accepted_risks, rule),
				   .at = at ? *at : (struct file_line){},
				   .text = text,
				   .fix = fix});
}

/* ---- from the host ---- */

/* It connects only to ports of the project. One that is silent may be a proxy that a test has yet to set up. */
static void routes_check_from_host(struct routes *all, const struct route *a)
{
	if (!compose_has_host_port(all->run->opts->compose, (uint16_t)a->listener.port)) {
		routes_report(all, a, "where nothing is published");
		return;
	}

	const struct node *found = a->is_plain
					   ? admin_broker_at(all->run->topology,
							     (uint16_t)a->listener.port)
					   : nullptr;

	if (found && found != a->broker) {
		SCOPED(text_free)
		char *problem = xasprintf("where %s answers", found->name);

		routes_report(all, a, problem);
	}
}

/* ---- from the network ---- */

/* An image without these tools reaches nothing, and then nothing is reported. */
static void routes_probe_network(struct routes *all)
{
	struct cluster *c = all->run->cluster;
	SCOPED(text_list_release) struct text_list argv = {};
	SCOPED(strbuf_release) struct strbuf answers = STRBUF_INIT;
	const char *const command[] = {"bash", "-c", follow_script, "kchaos-listeners"};
	struct err unknown = {};
	int exit_code = 0;

	for (size_t i = 0; i < ARRAY_LEN(command); i++)
		text_list_add(&argv, command[i]);
	for (size_t i = 0; i < all->len; i++) {
		SCOPED(strbuf_release) struct strbuf own = STRBUF_INIT;

		if (cluster_addresses(c, all->at[i].broker, &own, &unknown) < 0)
			return;
		text_list_add(&argv, all->at[i].listener.host);
		text_list_take(&argv, xasprintf("%d", all->at[i].listener.port));
		text_list_add(&argv, strbuf_text(&own));
	}
	*GROW(argv.items, argv.len) = nullptr;
	if (cluster_exec(c, all->at[0].broker, (const char *const *)argv.items,
			 LISTENER_SCRIPT_NS, &exit_code, &answers, &unknown) < 0 ||
	    answers.len != all->len)
		return;
	for (size_t i = 0; i < all->len; i++)
		all->at[i].leads_to_broker = answers.buf[i] == '+';
}

/* A listener is meant for the network if most of its addresses work there. */
static bool routes_is_for_network(const struct routes *all, const char *listener)
{
	int majority = 0;

	for (size_t i = 0; i < all->len; i++)
		if (str_is(all->at[i].listener.name, listener))
			majority += all->at[i].leads_to_broker ? 1 : -1;
	return majority > 0;
}

/* ---- the whole ---- */

static void routes_check_all(void *arg)
{
	struct routes *all = arg;
	const struct running_scenario *r = all->run;

	for (size_t i = 0; i < r->topology->len; i++)
		if (r->topology->nodes[i].roles & ROLE_BROKER)
			routes_add_broker(all, &r->topology->nodes[i]);
	if (all->len)
		routes_probe_network(all);
	for (const struct route *a = all->at; a && a < all->at + all->len; a++) {
		const struct node *named = topology_any_by_name(r->topology,
								a->listener.host);

		/* Another kind of service may be a proxy. */
		if (a->leads_to_broker || (named && is_aux_service(named->id)))
			continue;
		if (routes_is_for_network(all, a->listener.name))
			routes_report(
				all, a,
				"which does not lead to it from the other containers");
		else if (host_is_loopback(a->listener.host) && !r->opts->has_moved_ports)
			routes_check_from_host(all, a);
	}
}

static bool review_has_rule(const struct review *review, enum review_rule rule)
{
	for (size_t i = 0; i < review->n_findings; i++)
		if (review_rule_named(review->findings[i].rule) == rule)
			return true;
	return false;
}

int running_check_listeners(struct running_scenario *r, struct err *e)
{
	SCOPED(routes_release) struct routes all = {.run = r};
	const struct review *review = &r->header.review;

	if (!review->is_done || topology_brokers(r->topology) < 2 ||
	    review_has_rule(review, REVIEW_ADVERTISED_ADDRESS))
		return 0;
	cluster_set_cancel(r->cluster, &all.cancel);

	int rc = running_call(r, routes_check_all, &all, &all.cancel, e);

	cluster_set_cancel(r->cluster, &r->cancel);
	if (rc < 0 || !all.obstacle.code)
		return rc;
	*e = all.obstacle;
	return -1;
}
