/*
 * net_probe.c - checks whether the kernel of the Docker host supports a network fault, in the network
 * namespace of a helper container, where it affects no node; and whether a cut keeps the other side out.
 */
#include "runner/fault/job.h"
#include "runner/fault/net_script.h"

/* `try MODULE COMMAND...`: if the command fails, the message names the kernel module that it needs. */
static const char frame[] =
	"has() { command -v \"$1\" >/dev/null || { echo \"no-tool $1\"; exit 3; }; }\n"
	"try() {\n"
	"  m=$1; shift\n"
	"  said=$(\"$@\" 2>&1) || { echo \"no-module $m\"; exit 3; }\n"
	"}\n"
	"has iptables\n"
	"has tc\n"
	"ipt=iptables\n"
	"$ipt -w 5 -S INPUT >/dev/null 2>&1 || ipt=iptables-legacy\n";

static const char rules[] =
	"try nf_tables $ipt -N KCHAOS\n"
	"try xt_comment $ipt -A KCHAOS -m comment --comment kchaos -j DROP\n";

static const char loss[] =
	"try xt_statistic $ipt -A KCHAOS -m statistic --mode random --probability 0.5 -j "
	"DROP\n";

/* Both ends of an idle connection must go. An image without socat is not tested. */
static const char responses[] =
	"try xt_length $ipt -A KCHAOS -m length --length 81:65535 -j DROP\n"
	"has ss\n"
	"command -v socat >/dev/null || exit 0\n"
	"$ipt -N KCHAOS-OUT\n"
	"$ipt -A OUTPUT -j KCHAOS-OUT\n"
	"socat -u TCP4-LISTEN:9092 /dev/null >/dev/null 2>&1 &\n"
	"socat -u TCP4:127.0.0.1:9092,retry=500,interval=0.02 /dev/null >/dev/null 2>&1 &\n"
	"connected() { [ -n \"$(ss -Hnt state established)\" ]; }\n"
	"until connected; do sleep 0.02; done\n"
	"reset_connections 'sport = :9092' || { echo no-reset; exit 3; }\n"
	"if connected && sleep 0.5 && connected; then echo no-reset; exit 3; fi\n";

static const char rate[] =
	"try sch_tbf tc qdisc add dev lo root tbf rate 1mbps burst 32768 latency 400ms\n"
	"try ifb ip link add kchaos0 type ifb\n"
	"try sch_ingress tc qdisc add dev lo handle ffff: ingress\n"
	"try act_mirred tc filter add dev lo parent ffff: protocol ip u32 match u32 0 0 "
	"action mirred egress redirect dev kchaos0\n";

static const char netem[] = "try sch_netem tc qdisc add dev lo root netem delay 1ms\n";

static const char filter[] = "try sch_htb tc qdisc replace dev lo root handle 1: htb\n"
			     "try cls_u32 tc filter add dev lo parent 1: protocol ip u32 "
			     "match u32 0 0 flowid 1:1\n";

/* "no-module sch_netem" */
static const char *net_probe_text_after(const char *said, const char *word)
{
	const char *at = strstr(said, word);

	return at ? at + strlen(word) : NULL;
}

static int net_probe_fail(const struct strbuf *out, int code, struct err *e)
{
	const char *said = strbuf_text(out);
	const char *tool = net_probe_text_after(said, "no-tool "),
		   *module = net_probe_text_after(said, "no-module ");
	const char *name = module ? module : tool ? tool : said;
	int len = (int)strcspn(name, "\n");

	if (strstr(said, "no-reset"))
		return err_set(
			e, CODE_KERNEL_MODULE,
			"the kernel of the Docker host cannot reset connections: it needs the module ipt_REJECT, or the option CONFIG_INET_DIAG_DESTROY");
	if (module)
		return err_set(
			e, CODE_KERNEL_MODULE,
			"the kernel of the Docker host has no %.*s: load the module there (modprobe %.*s; cloud images have it in a "
			"package such as linux-modules-extra or kernel-modules-extra)",
			len, name, len, name);
	if (tool)
		return err_set(
			e, CODE_HELPER_MISSING,
			"the helper image has no '%.*s': kchaos builds one that has it if KCHAOS_HELPER_IMAGE is not set",
			len, name);
	return err_set(e, CODE_HELPER_FAILED,
		       "a test in a helper container failed: %.*s (exit code %d)", len,
		       name, code);
}

static int net_probe_node(struct action_ctx *ctx, const struct node *node,
			  const char *what, const char *more, struct err *e)
{
	struct strbuf script = STRBUF_INIT, out = STRBUF_INIT;
	struct helper_job job = {.caps = "NET_ADMIN NET_RAW"};
	int code = 0, rc;

	strbuf_addf(&script, "%s%s%s%s", frame, net_reset_function, what, more);
	job.script = strbuf_text(&script);
	rc = cluster_help(ctx->cluster, node, &job, &code, &out, e);
	if (rc == 0 && code != 0)
		rc = net_probe_fail(&out, code, e);
	strbuf_release(&script);
	strbuf_release(&out);
	return rc;
}

static bool is_first_of_its_host(const struct topology *t, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (t->nodes[k].host == t->nodes[i].host)
			return false;
	return true;
}

static int net_probe_hosts(struct action_ctx *ctx, const char *what, const char *more,
			   struct err *e)
{
	const struct topology *t = ctx->topology;

	for (size_t i = 0; i < t->len; i++) {
		const struct host *h = topology_host(t, &t->nodes[i]);

		if (is_first_of_its_host(t, i) &&
		    net_probe_node(ctx, &t->nodes[i], what, more, e) < 0)
			return h ? err_wrap(e, "host '%s'", h->name) : -1;
	}
	return 0;
}

int net_possible(struct action_ctx *ctx, const struct action_plan *a, struct err *e)
{
	switch (net_kind_of(a)) {
	case NET_DROP: return net_probe_hosts(ctx, rules, "", e);
	case NET_LOSS: return net_probe_hosts(ctx, rules, loss, e);
	case NET_RESPONSES: return net_probe_hosts(ctx, rules, responses, e);
	case NET_RATE:
		return net_probe_hosts(ctx, rate, action_text(a, "from") ? filter : "",
				       e);
	case NET_DELAY:
	case NET_REORDER:
	case NET_DUPLICATE:
	case NET_CORRUPT: break;
	}
	return net_probe_hosts(ctx, netem, filter, e);
}

/* ---- a cut that lets packets through ---- */

/* Only a connection that was made counts: the peer may be down, and an image may lack socat. */
static bool net_peer_connects(struct cluster *c, const struct node *peer,
			      const char *addresses, int port)
{
	struct strbuf script = STRBUF_INIT, out = STRBUF_INIT;
	struct helper_job job = {.in_network = true};
	int code = 0;
	bool does;

	strbuf_addf(
		&script,
		"connects() { socat -u /dev/null TCP4:$1:%d,connect-timeout=0.2; }\n"
		"for a in %s; do connects $a 2>/dev/null && echo connected || :; done\n",
		port, addresses);
	job.script = strbuf_text(&script);
	does = cluster_help(c, peer, &job, &code, &out, &(struct err){0}) == 0 &&
	       strstr(strbuf_text(&out), "connected");
	strbuf_release(&script);
	strbuf_release(&out);
	return does;
}

/* The rules know a peer by its address. NAT on the host changes that for all peers alike, so one is tried. */
int net_check_cut(struct cluster *c, const struct node *node, const struct net_fault *w,
		  struct err *e)
{
	const struct listens *l = &node->listens;
	const struct node *peer =
		w->from.len ? topology_by_id(cluster_topology(c), w->from.id[0]) : NULL;
	int any_port = l->replication ? l->replication : l->controller;
	int port = w->listener == NET_ANY ? any_port : net_port(node, w->listener);
	struct strbuf addresses = STRBUF_INIT;
	const char *text;
	bool leaks = peer && port &&
		     cluster_addresses(c, node, &addresses, &(struct err){0}) == 0;

	text = strbuf_text(&addresses);
	leaks = leaks && !text[strspn(text, "0123456789. ")] &&
		net_peer_connects(c, peer, text, port);
	strbuf_release(&addresses);
	if (!leaks)
		return 0;
	return err_set(
		e, CODE_NO_EFFECT,
		"no effect: %s still connects to %s, so its packets arrive from another address; a leftover Docker "
		"bridge can do this: look for its MASQUERADE rule with 'iptables -t nat -S POSTROUTING'",
		node_title(peer).text, node_title(node).text);
}
