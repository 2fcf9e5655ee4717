/*
 * net_script.c - the script that sets the rules of a node's kernel (iptables, tc). A helper container runs it
 * in the node's network namespace.
 */
#include "runner/fault/net_script.h"

#include <inttypes.h>

/* ---- the rules of the chain KCHAOS: packets to drop ---- */

/* The data for writing the rules of a fault. */
struct rule_writer {
	struct strbuf *out;
	const struct net_world *world;
	const struct node *self;
	struct net_item *item;
};

/* `match`: "-p tcp --dport 9093 ", for example. $(n ...) has the counters of the existing rule. */
static void add_rule(struct rule_writer *r, const char *source, size_t source_len,
		     const char *match)
{
	struct net_item *item = r->item;

	strbuf_addf(r->out, "$(n %" PRId64 ":%zu) -A %s ", item->number, item->rules,
		    item->net_fault.kind == NET_RESPONSES ? "KCHAOS-OUT" : "KCHAOS");
	if (source_len) {
		strbuf_addstr(r->out, "-s ");
		strbuf_add(r->out, source, source_len);
		strbuf_addch(r->out, ' ');
	}
	strbuf_addstr(r->out, match);
	if (item->net_fault.kind == NET_LOSS)
		strbuf_addf(r->out, "-m statistic --mode random --probability %.6f ",
			    (double)item->net_fault.ppm / 1e6);
	strbuf_addf(r->out, "-m comment --comment kchaos:%" PRId64 ":%zu -j DROP\n",
		    item->number, item->rules);
	item->rules++;
}

/* Packets to the listener of this node, and responses from the listener of the other one. */
static void net_rules_add_ports(struct rule_writer *r, const char *source,
				size_t source_len, const struct node *peer)
{
	enum net_listener l = r->item->net_fault.listener;
	int ours = net_port(r->self, l), theirs = peer ? net_port(peer, l) : 0;
	char match[64];

	if (l == NET_ANY)
		add_rule(r, source, source_len, "");
	if (ours) {
		(void)snprintf(match, sizeof(match), "-p tcp --dport %d ", ours);
		add_rule(r, source, source_len, match);
	}
	if (theirs) {
		(void)snprintf(match, sizeof(match), "-p tcp --sport %d ", theirs);
		add_rule(r, source, source_len, match);
	}
}

static const char *next_address(const char **rest, size_t *out_len)
{
	const char *a = *rest + strspn(*rest, " ");

	*out_len = strcspn(a, " ");
	*rest = a + *out_len;
	return *out_len ? a : NULL;
}

static void add_peer(struct rule_writer *r, int32_t id)
{
	size_t i = topology_index(r->world->topology, id), len;
	const char *rest, *a;

	if (i == r->world->topology->len)
		return; /* the node no longer exists */
	rest = r->world->addresses[i];
	while ((a = next_address(&rest, &len)))
		net_rules_add_ports(r, a, len, &r->world->topology->nodes[i]);
}

static void add_item_rules(struct rule_writer *r)
{
	const struct net_fault *w = &r->item->net_fault;

	if (w->kind != NET_DROP && w->kind != NET_LOSS)
		return;
	for (size_t i = 0; i < w->from.len; i++)
		add_peer(r, w->from.id[i]);
	if (!w->from.len)
		net_rules_add_ports(r, NULL, 0, NULL);
}

/* Exempts the addresses of all nodes, so that the rules after these apply to clients only. */
static void net_rules_exempt_nodes(const struct net_world *w, const char *chain_and_side,
				   struct strbuf *out)
{
	const char *rest, *a;
	size_t len;

	for (size_t i = 0; i < w->topology->len; i++) {
		rest = w->addresses[i];
		while ((a = next_address(&rest, &len)))
			strbuf_addf(out, "-A %s %.*s -j RETURN\n", chain_and_side,
				    (int)len, a);
	}
}

static bool has_clients(const struct net_plan *p)
{
	for (size_t i = 0; i < p->len; i++)
		if (p->items[i].net_fault.from_clients)
			return true;
	return false;
}

static void add_fault_rules(struct rule_writer *r, struct net_plan *p, bool of_clients)
{
	for (size_t i = 0; i < p->len; i++) {
		r->item = &p->items[i];
		if (r->item->net_fault.from_clients == of_clients)
			add_item_rules(r);
	}
}

static bool loses_responses(const struct net_plan *p)
{
	for (size_t i = 0; i < p->len; i++)
		if (p->items[i].net_fault.kind == NET_RESPONSES)
			return true;
	return false;
}

/* Packets without data pass, so that clients go on sending requests. They have at most 80 bytes; a packet
 * with so little data is the end of a response, and has the flag PSH. */
static void add_response_rules(struct rule_writer *r)
{
	static const char *const with_data[] = {"--tcp-flags PSH PSH",
						"-m length --length 81:65535"};
	const struct listens *l = &r->self->listens;
	char match[64];

	for (size_t i = 0; i < l->n_client_ports; i++)
		for (size_t k = 0; k < ARRAY_LEN(with_data); k++) {
			(void)snprintf(match, sizeof(match), "-p tcp --sport %d %s ",
				       l->client_ports[i].port, with_data[k]);
			add_rule(r, NULL, 0, match);
		}
}

static void add_outgoing_rules(struct rule_writer *r, struct net_plan *p)
{
	strbuf_addstr(r->out, "-A KCHAOS-OUT -o lo -j RETURN\n");
	net_rules_exempt_nodes(r->world, "KCHAOS-OUT -d", r->out);
	for (size_t i = 0; i < p->len; i++) {
		r->item = &p->items[i];
		if (r->item->net_fault.kind == NET_RESPONSES)
			add_response_rules(r);
	}
}

void net_rules(struct net_plan *p, const struct net_world *w, struct strbuf *out)
{
	struct rule_writer r = {.out = out, .world = w, .self = p->node};

	strbuf_addstr(out,
		      "-A KCHAOS -i lo -j RETURN\n"); /* connections within the node */
	add_fault_rules(&r, p, false);
	if (!has_clients(p))
		return;
	net_rules_exempt_nodes(w, "KCHAOS -s", out);
	add_fault_rules(&r, p, true);
	if (loses_responses(p))
		add_outgoing_rules(&r, p);
}

/* ---- tc commands: bandwidth, latency and changed packets ---- */

enum {
	BURST_LEAST = 8 * 1024, /* bytes: some packets */
	FILTERED = 2,           /* the class of the affected packets; 1 has the others */
	NETEM_LIMIT = 20000,    /* packets in the queue; the default of 1000 drops some */
};

/* Nested qdiscs. `parent`: of the next one. */
struct qdisc_stack {
	struct strbuf *out;
	char parent[32];
	unsigned handle;
};

static struct qdisc_stack tc_stack_init(struct strbuf *out)
{
	return (struct qdisc_stack){.out = out, .parent = "root", .handle = 0x6b63};
}

static void add_qdisc(struct qdisc_stack *s, const char *dev)
{
	strbuf_addf(s->out, "tc qdisc add dev %s %s handle %x: ", dev, s->parent,
		    s->handle);
}

/* The next qdisc is in class `minor` of this one. */
static void tc_enter_class(struct qdisc_stack *s, unsigned minor)
{
	(void)snprintf(s->parent, sizeof(s->parent), "parent %x:%x", s->handle, minor);
	s->handle++;
}

/* 20 ms of traffic at once, so that a coarse kernel timer does not slow it further. */
static void tc_append_rate_limit(struct qdisc_stack *s, const char *dev, int64_t rate)
{
	int64_t burst = rate / 50 > BURST_LEAST ? rate / 50 : BURST_LEAST;

	add_qdisc(s, dev);
	strbuf_addf(s->out, "tbf rate %" PRId64 "bps burst %" PRId64 " latency 400ms\n",
		    rate, burst);
	tc_enter_class(s, 1);
}

static void add_filters(struct qdisc_stack *s, const char *addresses, int class)
{
	const char *a;
	size_t len;

	while ((a = next_address(&addresses, &len)))
		strbuf_addf(s->out,
			    "tc filter add dev \"$d\" parent %x: protocol ip prio 1 u32 "
			    "match ip dst %.*s/32 flowid %x:%d\n",
			    s->handle, (int)len, a, s->handle, class);
}

/* Two classes without a limit: the affected packets and the others. For clients, the filters select the nodes, and all
 * other packets are affected. */
static void tc_append_filter_classes(struct qdisc_stack *s,
				     const struct net_fault *filter,
				     const struct net_world *w)
{
	add_qdisc(s, "\"$d\"");
	strbuf_addf(s->out, "htb default %d\n", filter->from_clients ? FILTERED : 1);
	for (int class = 1; class <= FILTERED; class ++)
		strbuf_addf(s->out,
			    "tc class add dev \"$d\" parent %x: classid %x:%d htb rate "
			    "10gbit quantum 60000\n",
			    s->handle, s->handle, class);
	for (size_t i = 0; i < w->topology->len; i++)
		if (filter->from_clients)
			add_filters(s, w->addresses[i], 1);
		else if (ids_has(&filter->from, w->topology->nodes[i].id))
			add_filters(s, w->addresses[i], FILTERED);
	tc_enter_class(s, FILTERED);
}

static void add_share(struct strbuf *out, const char *name, int64_t ppm)
{
	if (ppm)
		strbuf_addf(out, " %s %.4f%%", name, (double)ppm / 1e4);
}

static void add_netem(struct qdisc_stack *s, const struct tc_params *tc_params)
{
	add_qdisc(s, "\"$d\"");
	strbuf_addf(s->out, "netem limit %d", NETEM_LIMIT);
	if (tc_params->delay_ns)
		strbuf_addf(s->out, " delay %" PRId64 "us",
			    tc_params->delay_ns / NS_PER_US);
	if (tc_params->delay_ns && tc_params->jitter_ns)
		strbuf_addf(s->out, " %" PRId64 "us", tc_params->jitter_ns / NS_PER_US);
	/* With a rate, no packet leaves before the one ahead of it. */
	if (tc_params->delay_ns && tc_params->jitter_ns && !tc_params->ppm[NET_REORDER])
		strbuf_addstr(s->out, " rate 10gbit");
	add_share(s->out, "reorder", tc_params->ppm[NET_REORDER]);
	add_share(s->out, "duplicate", tc_params->ppm[NET_DUPLICATE]);
	add_share(s->out, "corrupt", tc_params->ppm[NET_CORRUPT]);
	strbuf_addch(s->out, '\n');
}

void tc_params_write_egress(const struct tc_params *tc_params, const struct net_world *w,
			    struct strbuf *out)
{
	struct qdisc_stack s = tc_stack_init(out);

	if (tc_params->out_rate)
		tc_append_rate_limit(&s, "\"$d\"", tc_params->out_rate);
	if (tc_params->filter &&
	    (tc_params->filter->from_clients || tc_params->filter->from.len))
		tc_append_filter_classes(&s, tc_params->filter, w);
	if (tc_params->link_rate)
		tc_append_rate_limit(&s, "\"$d\"", tc_params->link_rate);
	if (tc_params->has_netem)
		add_netem(&s, tc_params);
}

void tc_params_write_ingress(const struct tc_params *tc_params, struct strbuf *out)
{
	struct qdisc_stack s = tc_stack_init(out);

	if (tc_params->in_rate)
		tc_append_rate_limit(&s, "kchaos0", tc_params->in_rate);
}

/* ---- the whole script ---- */

/* Uses iptables with nftables, or the legacy version on kernels without it. `look` prints the rules of kchaos. */
static const char head[] =
	"ipt=iptables\n"
	"$ipt -w 5 -S INPUT >/dev/null 2>&1 || ipt=iptables-legacy\n"
	"rules() { $ipt-save -c -t filter 2>/dev/null | grep KCHAOS || :; }\n"
	"look() { rules; tc qdisc show; }\n"
	"n() {\n"
	"  c=$(echo \"$was\" | sed -n \"s/^\\(\\[[0-9:]*\\]\\) .*kchaos:$1\\\"* .*/\\1/p\")\n"
	"  echo \"${c:-[0:0]}\"\n"
	"}\n"
	"was=$(look)\n"
	"devices=$(ip -o -4 addr show scope global | cut -d' ' -f2 | sort -u)\n";

/* Only IPv4 packets are dropped, so the node must not have IPv6 addresses. */
static const char no_ipv6[] =
	"if ip -o -6 addr show scope global | grep -q .; then\n"
	"  echo 'it has IPv6 addresses too, and only IPv4 would be cut off: leave "
	"enable_ipv6 out of the network'\n"
	"  exit 4\n"
	"fi\n";

static const char refill[] = "$ipt-restore -w 5 --noflush --counters <<END\n"
			     "*filter\n"
			     ":KCHAOS - [0:0]\n";
static const char hook[] = "COMMIT\n"
			   "END\n"
			   "$ipt -w 5 -C INPUT -j KCHAOS 2>/dev/null || "
			   "$ipt -w 5 -I INPUT 1 -j KCHAOS\n";

static const char remove_rules[] =
	"case \"$was\" in *KCHAOS*)\n"
	"  while $ipt -w 5 -D INPUT -j KCHAOS 2>/dev/null; do :; done\n"
	"  $ipt -w 5 -F KCHAOS\n"
	"  $ipt -w 5 -X KCHAOS ;;\n"
	"esac\n";

static const char refill_outgoing[] = ":KCHAOS-OUT - [0:0]\n";
static const char hook_outgoing[] = "$ipt -w 5 -C OUTPUT -j KCHAOS-OUT 2>/dev/null || "
				    "$ipt -w 5 -I OUTPUT 1 -j KCHAOS-OUT\n";

static const char remove_outgoing[] =
	"case \"$was\" in *KCHAOS-OUT*)\n"
	"  while $ipt -w 5 -D OUTPUT -j KCHAOS-OUT 2>/dev/null; do :; done\n"
	"  $ipt -w 5 -F KCHAOS-OUT\n"
	"  $ipt -w 5 -X KCHAOS-OUT ;;\n"
	"esac\n";

static const char remove_shape[] =
	"for d in $devices; do\n"
	"  if tc qdisc show dev \"$d\" | grep -q ' 6b63: root'; then\n"
	"    tc qdisc del dev \"$d\" root\n"
	"  fi\n"
	"  if tc filter show dev \"$d\" parent ffff: 2>/dev/null | grep -q kchaos0; then\n"
	"    tc qdisc del dev \"$d\" ingress\n"
	"  fi\n"
	"done\n"
	"if ip link show kchaos0 >/dev/null 2>&1; then ip link del kchaos0; fi\n";

static const char make_ingress[] = "ip link add kchaos0 type ifb\n"
				   "ip link set kchaos0 up\n";
static const char lead_in[] =
	"tc qdisc add dev \"$d\" handle ffff: ingress\n"
	"tc filter add dev \"$d\" parent ffff: protocol ip u32 match u32 0 0 "
	"action mirred egress redirect dev kchaos0\n";

static const char tail[] = "echo \"kchaos: at $(date +%s.%N)\" $devices\n"
			   "echo 'kchaos: was'\n"
			   "echo \"$was\"\n"
			   "echo 'kchaos: is'\n"
			   "look\n";

/* True if none of the nodes that the fault is about has an address. */
static bool filter_is_empty(const struct net_fault *filter, const struct net_world *w)
{
	if (!filter || !filter->from.len)
		return false;
	for (size_t i = 0; i < w->topology->len; i++)
		if (ids_has(&filter->from, w->topology->nodes[i].id) && *w->addresses[i])
			return false;
	return true;
}

static bool wants_rules(const struct net_plan *p)
{
	for (size_t i = 0; i < p->len; i++)
		if (net_kind_drops(p->items[i].net_fault.kind))
			return true;
	return false;
}

/* While the rules are still there. A reset discards what the kernel would send again. If it fails, the
 * rules must go nevertheless. */
static void add_reset(const struct net_plan *p, const struct net_world *w,
		      struct strbuf *out)
{
	const struct listens *l = &p->node->listens;
	const char *rest, *a;
	size_t len;

	strbuf_addstr(out, net_reset_function);
	strbuf_addf(out,
		    "case \"$was\" in *kchaos:%" PRId64 ":*)\n  reset_connections '(",
		    p->resets_for);
	for (size_t i = 0; i < l->n_client_ports; i++)
		strbuf_addf(out, "%s sport = :%d", i ? " or" : "",
			    l->client_ports[i].port);
	strbuf_addstr(out, " ) and not dst 127.0.0.0/8 and not dst [::1]");
	for (size_t i = 0; i < w->topology->len; i++) {
		rest = w->addresses[i];
		while ((a = next_address(&rest, &len)))
			strbuf_addf(out, " and not dst %.*s", (int)len, a);
	}
	strbuf_addstr(out, "' || echo 'kchaos: not reset' ;;\n"
			   "esac\n");
}

static void add_rules(struct net_plan *p, const struct net_world *w, struct strbuf *out)
{
	bool has_outgoing = loses_responses(p);

	if (p->resets_for && p->node->listens.n_client_ports)
		add_reset(p, w, out);
	if (!has_outgoing)
		strbuf_addstr(out, remove_outgoing);
	if (!wants_rules(p)) {
		strbuf_addstr(out, remove_rules);
		return;
	}
	strbuf_addstr(out, no_ipv6);
	strbuf_addstr(out, refill);
	strbuf_addstr(out, has_outgoing ? refill_outgoing : "");
	net_rules(p, w, out);
	strbuf_addstr(out, hook);
	strbuf_addstr(out, has_outgoing ? hook_outgoing : "");
}

/* Removes all qdiscs first, because a qdisc cannot be replaced by one of another kind. */
static void add_shape(const struct tc_params *s, const struct net_world *w,
		      struct strbuf *out)
{
	strbuf_addstr(out, remove_shape);
	if (s->in_rate) {
		strbuf_addstr(out, make_ingress);
		tc_params_write_ingress(s, out);
	}
	strbuf_addstr(out, "for d in $devices; do :\n");
	tc_params_write_egress(s, w, out);
	if (s->in_rate)
		strbuf_addstr(out, lead_in);
	strbuf_addstr(out, "done\n");
}

void net_script(struct net_plan *p, const struct net_world *w, struct strbuf *out)
{
	p->filter_is_empty = filter_is_empty(p->tc_params.filter, w);
	strbuf_addstr(out, head);
	add_rules(p, w, out);
	add_shape(&p->tc_params, w, out);
	strbuf_addstr(out, tail);
}
