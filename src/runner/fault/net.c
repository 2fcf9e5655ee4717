#include "runner/fault/net.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/fault/job.h"
#include "runner/fault/net_script.h"

#include <ctype.h>
#include <inttypes.h>

/* Sets the rules of a node's kernel according to its pending faults. */
struct net_act {
	struct cluster *cluster;
	struct journal *journal;
	const struct node *node;
	int64_t except;       /* the entry that is being reverted; 0: none */
	struct net_plan plan; /* out, also for a node that is down */
	struct net_seen seen;
	bool is_up;
};

static void net_apply_release(struct net_act *a)
{
	net_plan_release(&a->plan);
	net_seen_release(&a->seen);
}

/* Checks Docker's output, because it becomes part of a script. */
static bool is_addresses(const char *text)
{
	for (; *text; text++)
		if (!isdigit((unsigned char)*text) && *text != '.' && *text != ' ')
			return false;
	return true;
}

/* A removed node has no addresses. The faults of the other nodes must be reverted nevertheless. */
static bool net_node_is_gone(struct cluster *c, const struct node *n)
{
	struct node_state s;
	struct err ignored = {0};

	return cluster_inspect(c, n, &s, &ignored) == 0 && !s.exists;
}

static int net_read_addresses(struct cluster *c, const struct node *n, char **out,
			      struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	struct err why = {0};
	int rc = cluster_addresses(c, n, &text, &why);

	if (rc < 0 && net_node_is_gone(c, n))
		rc = 0;
	else if (rc < 0)
		*e = why;
	else if (!is_addresses(strbuf_text(&text)))
		rc = err_set(e, CODE_NETWORK_FAULT, "'%s' are no IPv4 addresses",
			     strbuf_text(&text));
	if (rc == 0)
		*out = strbuf_detach(&text);
	strbuf_release(&text);
	return rc < 0 ? err_wrap(e, "no addresses of node %d (%s)", n->id, n->name) : 0;
}

static bool net_plan_names_peers(const struct net_plan *p)
{
	for (size_t i = 0; i < p->len; i++)
		if (p->items[i].net_fault.from_clients || p->items[i].net_fault.from.len)
			return true;
	return p->resets_for != 0;
}

/* The nodes' addresses are only needed if a fault is about certain nodes. */
static int world_make(struct net_world *w, struct cluster *c, const struct net_plan *p,
		      struct err *e)
{
	bool needed = net_plan_names_peers(p);

	w->topology = cluster_topology(c);
	w->addresses = xcalloc(w->topology->len, sizeof(*w->addresses));
	for (size_t i = 0; i < w->topology->len; i++)
		if (!needed)
			w->addresses[i] = xstrdup("");
		else if (net_read_addresses(c, &w->topology->nodes[i], &w->addresses[i],
					    e) < 0)
			return -1;
	return 0;
}

static int run_script(struct net_act *a, const char *script, struct err *e)
{
	struct helper_job job = {
		.script = script, .caps = "NET_ADMIN NET_RAW", .in_network = true};
	struct strbuf out = STRBUF_INIT;
	int code = 0;
	int rc = cluster_help(a->cluster, a->node, &job, &code, &out, e);
	size_t n;
	const char *reason = str_last_line(strbuf_text(&out), &n);

	if (rc == 0 && code != 0)
		rc = err_set(e, CODE_NETWORK_FAULT, "%.*s (exit code %d)", (int)n, reason,
			     code);
	else if (rc == 0 && !net_seen_read(strbuf_text(&out), &a->seen))
		rc = err_set(e, CODE_NETWORK_FAULT, "the helper showed nothing");
	strbuf_release(&out);
	return rc;
}

static int net_inspect_node(struct net_act *a, struct err *e)
{
	struct node_state s;

	if (cluster_inspect(a->cluster, a->node, &s, e) < 0)
		return -1;
	a->is_up = s.exists && (s.state == PROCESS_RUNNING || s.state == PROCESS_PAUSED);
	return 0;
}

/* Runs the script, and compares the rules of the kernel with the plan. */
static int net_apply_plan(struct net_act *a, struct err *e)
{
	struct strbuf script = STRBUF_INIT;
	struct net_world w = {0};
	int rc = world_make(&w, a->cluster, &a->plan, e);

	if (rc == 0) {
		net_script(&a->plan, &w, &script);
		rc = run_script(a, strbuf_text(&script), e);
	}
	if (rc == 0)
		rc = net_seen_check(&a->seen, &a->plan, a->except, e);
	for (size_t i = 0; i < w.topology->len; i++)
		free(w.addresses[i]);
	free(w.addresses);
	strbuf_release(&script);
	return rc;
}

/* A node that is down, or has ended meanwhile, has no network and is not changed. */
static int net_apply(struct net_act *a, struct err *e)
{
	struct err why = {0};

	net_plan_make(&a->plan, a->journal, a->node, a->except);
	if (net_inspect_node(a, e) < 0)
		return -1;
	if (!a->is_up || net_apply_plan(a, &why) == 0)
		return 0;
	if (net_inspect_node(a, e) < 0)
		return -1;
	if (!a->is_up)
		return 0;
	*e = why;
	return err_wrap(e, "cannot change the network of node %d (%s)", a->node->id,
			a->node->name);
}

/* ---- actions ---- */

/* For a node that is down: a partition is in effect at once, because the node receives nothing. Other faults
 * are not. */
static int net_defer_fault(struct node_job *job, const struct net_item *item,
			   struct err *e)
{
	struct strbuf is = STRBUF_INIT;
	int rc = 0;

	net_fault_format(&item->net_fault, &is);
	if (item->net_fault.kind == NET_DROP)
		job_effect(job, NEVER, "is down; %s when it is started",
			   strbuf_text(&is));
	else
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: node %d (%s) is down: it has no network now",
			     job->node->id, job->node->name);
	strbuf_release(&is);
	return rc;
}

static bool is_rules(const struct net_fault *w)
{
	return net_kind_drops(w->kind);
}

/* The reason why a fault has no effect although the kernel has accepted it. NULL: it has an
 * effect. */
static const char *net_no_effect_reason(const struct net_act *a,
					const struct net_item *item)
{
	if (item->is_left_out)
		return "it cannot be laid over another fault on that node";
	if (item->net_fault.kind == NET_RESPONSES && !item->rules)
		return "it is not a broker";
	if (is_rules(&item->net_fault) && !item->rules)
		return "none of these has an address and such a port now";
	if (!is_rules(&item->net_fault) && !a->seen.has_devices)
		return "it is connected to no network now";
	if ((item->net_fault.kind > NET_RATE || item->net_fault.from.len) &&
	    a->plan.filter_is_empty)
		return "none of these has an address now";
	return NULL;
}

static int net_check_effect(struct node_job *job, const struct net_act *a,
			    const struct net_item *item, struct err *e)
{
	const char *not = net_no_effect_reason(a, item);
	struct strbuf is = STRBUF_INIT;
	int rc = 0;

	net_fault_format(&item->net_fault, &is);
	if (not )
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: node %d (%s) would be %s, but %s", job->node->id,
			     job->node->name, strbuf_text(&is), not );
	else if (is_rules(&item->net_fault))
		job_effect(job, a->seen.at_wall_ns, "%s: %zu rule%s", strbuf_text(&is),
			   item->rules, item->rules == 1 ? "" : "s");
	else
		job_effect(job, a->seen.at_wall_ns, "%s", strbuf_text(&is));
	strbuf_release(&is);
	return rc;
}

/* With rules on both sides, the responses are dropped even if the requests are not. */
static bool net_is_one_way_cut(const struct action_plan *a)
{
	return net_kind_of(a) == NET_DROP && !action_text_is(a, "direction", "both");
}

int net_node(struct node_job *job, struct err *e)
{
	struct net_act a = {.cluster = job->ctx->cluster,
			    .journal = job->ctx->journal,
			    .node = job->node};
	int rc = net_apply(&a, e);
	/* the entry of action_row.undo */
	const struct net_item *item = net_plan_find(&a.plan, job->numbers[0]);

	if (rc == 0 && !item)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: the fault was reverted before it started");
	else if (rc == 0)
		rc = a.is_up ? net_check_effect(job, &a, item, e)
			     : net_defer_fault(job, item, e);
	if (rc == 0 && a.is_up && net_is_one_way_cut(job->plan))
		rc = net_check_cut(a.cluster, a.node, &item->net_fault, e);
	if (rc == 0 && item)
		net_fault_record(&item->net_fault, &job->effect);
	net_apply_release(&a);
	return rc;
}

/* ---- restarted nodes, and reverting ---- */

/* Restores the faults of a node, if one of them is about node `about`. */
static int net_restore_node(struct cluster *c, struct journal *j, const struct node *node,
			    int32_t about, struct err *e)
{
	struct net_act a = {.cluster = c, .journal = j, .node = node};
	struct net_plan p;
	bool is_needed;
	int rc = 0;

	node_lock(UNDO_NET, node->id);
	net_plan_make(&p, j, node, 0);
	is_needed = p.len > 0 && node->id == about;
	for (size_t i = 0; i < p.len; i++)
		is_needed = is_needed || p.items[i].net_fault.from_clients ||
			    ids_has(&p.items[i].net_fault.from, about);
	net_plan_release(&p);
	if (is_needed)
		rc = net_apply(&a, e);
	node_unlock(UNDO_NET, node->id);
	net_apply_release(&a);
	return rc;
}

/* The node itself first, because its faults are not active until then. */
int net_restore(struct cluster *c, struct journal *j, const struct node *node,
		struct err *e)
{
	const struct topology *t = cluster_topology(c);
	int rc = net_restore_node(c, j, node, node->id, e);

	for (size_t i = 0; rc == 0 && i < t->len; i++)
		if (t->nodes[i].id != node->id)
			rc = net_restore_node(c, j, &t->nodes[i], node->id, e);
	return rc;
}

/* No text if the kernel had no rule of the fault. */
static void net_report_undone(struct undo_job *job, const struct net_act *a)
{
	struct net_fault w;
	struct strbuf is = STRBUF_INIT;
	int64_t packets;
	size_t rules = net_count_rules(a->seen.was, a->except, &packets);

	if (!net_fault_parse(job->undo_entry->detail, &w))
		return;
	net_fault_format(&w, &is);
	if (rules)
		undo_append_text(job, "no longer %s; %" PRId64 " packet%s dropped",
				 strbuf_text(&is), packets,
				 packets == 1 ? " was" : "s were");
	else if (!is_rules(&w) && net_has_qdiscs(a->seen.was))
		undo_append_text(job, "no longer %s", strbuf_text(&is));
	if (a->seen.reset_failed)
		strbuf_addstr(
			&job->text,
			"; not all connections could be reset, so responses may arrive late");
	else if (rules && w.kind == NET_RESPONSES)
		strbuf_addf(&job->text, "; %zu connection%s with unsent responses reset",
			    a->seen.resets, a->seen.resets == 1 ? "" : "s");
	strbuf_release(&is);
	net_fault_release(&w);
}

int undo_net(struct undo_job *job, struct err *e)
{
	struct net_act a = {.cluster = job->cluster,
			    .journal = job->journal,
			    .node = job->node,
			    .except = job->undo_entry->number};
	int rc = net_apply(&a, e);

	if (rc == 0 && a.is_up)
		net_report_undone(job, &a);
	net_apply_release(&a);
	return rc;
}

/* ---- what the actions share ---- */

/* Are the packets changed where they are sent, not where they arrive? */
static bool net_acts_at_sender(enum net_kind kind)
{
	return !net_kind_drops(kind);
}

enum net_kind net_kind_of(const struct action_plan *a)
{
	enum net_kind kind = NET_DROP; /* its action is called partition */

	(void)net_kind_from(a->kind, &kind);
	return kind;
}

bool net_is_to_clients(const struct action_plan *a)
{
	return action_text_is(a, "from", FROM_CLIENTS);
}

static enum net_listener net_listener_of(const struct action_plan *a)
{
	enum net_listener l = NET_ANY;

	if (action_sets(a, "listener"))
		(void)net_listener_from(action_text(a, "listener"), &l);
	return l;
}

static bool net_node_listens(const struct topology *t, int32_t id, enum net_listener l)
{
	const struct node *n = topology_by_id(t, id);

	return n && net_port(n, l);
}

static bool net_side_listens(const struct topology *t, const struct ids *side,
			     enum net_listener l)
{
	for (size_t i = 0; i < side->len; i++)
		if (net_node_listens(t, side->id[i], l))
			return true;
	return false;
}

/* A link of which neither end has the listener needs no rules, as that of two brokers for `controller`. If all links are
 * such, the nodes stay, and net_check_effect() says why the fault has no effect. */
static void net_add_side(const struct topology *t, enum net_listener l,
			 const struct ids *side, const struct ids *opposite,
			 struct ids *out)
{
	bool takes_all = net_side_listens(t, opposite, l) ||
			 !net_side_listens(t, side, l);

	for (size_t i = 0; i < side->len; i++)
		if (takes_all || net_node_listens(t, side->id[i], l))
			ids_add(out, side->id[i]);
}

void net_targets(const struct topology *t, const struct action_plan *a,
		 const struct ids *group, const struct ids *others, struct ids *out)
{
	bool at_sender = net_acts_at_sender(net_kind_of(a));
	bool is_in = action_text_is(a, "direction", "in");
	bool is_out = action_text_is(a, "direction", "out");

	/* Without another side, the selected nodes limit both directions. */
	if (net_kind_of(a) == NET_RATE && !action_text(a, "from")) {
		ids_copy(out, group);
		return;
	}
	if (!(at_sender ? is_in : is_out))
		net_add_side(t, net_listener_of(a), group, others, out);
	if (!(at_sender ? is_out : is_in))
		net_add_side(t, net_listener_of(a), others, group, out);
}

int net_fits(UNUSED const struct plan *plan, const struct action_plan *a, struct err *e)
{
	/* The default is always possible. */
	const char *own =
		field_find(action_type_find(a->kind)->fields, "direction")->fallback;
	const char *direction = action_text(a, "direction");

	if (strcmp(direction, own) == 0)
		return 0;
	if (!action_text(a, "from"))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'direction: %s' requires 'from': the other side of the link",
			direction);
	if (net_is_to_clients(a))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'direction: %s' from clients is not possible, because packets would have to be changed where the clients run: use '%s'",
			direction, own);
	return 0;
}

/* The fault of the action on one of the nodes that are changed. */
static void net_fault_make(const struct node_job *job, struct net_fault *w)
{
	const char *direction = action_text(job->plan, "direction");
	bool has_other_side = action_text(job->plan, "from") != NULL;

	*w = (struct net_fault){.kind = net_kind_of(job->plan),
				.from_clients = net_is_to_clients(job->plan),
				.listener = net_listener_of(job->plan),
				.ppm = action_num(job->plan, "percent"),
				.delay_ns = action_num(job->plan, "time"),
				.jitter_ns = action_num(job->plan, "jitter")};
	/* Receivers cannot limit the bandwidth by source. */
	if (strcmp(direction, "out") != 0 && !has_other_side)
		w->in_rate = action_num(job->plan, "per_second");
	if (strcmp(direction, "in") != 0 || has_other_side)
		w->out_rate = action_num(job->plan, "per_second");
	if (!w->from_clients && (has_other_side || w->kind == NET_DROP))
		ids_copy(&w->from,
			 ids_has(job->group, job->node->id) ? job->others : job->group);
}

int net_detail(struct node_job *job, struct strbuf *out, struct err *e)
{
	struct net_fault w = {.kind = NET_RESPONSES, .from_clients = true};
	struct net_plan p;
	int rc;

	if (net_kind_of(job->plan) != NET_RESPONSES)
		net_fault_make(job, &w);
	net_plan_make(&p, job->ctx->journal, job->node, 0);
	rc = tc_params_add(&p.tc_params, &w, e);
	net_plan_release(&p);
	if (rc == 0)
		net_fault_write(&w, out);
	else
		err_wrap(e, "no effect on node %d (%s)", job->node->id, job->node->name);
	net_fault_release(&w);
	return rc;
}
