/*
 * packets.c - the actions that drop, limit or change packets. Each is a fault of net.h.
 */
#include "runner/fault/job.h"
#include "runner/fault/net.h"

/* ---- partition: blocks the network between two groups of nodes, or between nodes and clients ---- */

/* The ends of the sentences: which packets are affected. */
#define ONE_WAY_EN "[direction=in:, incoming only][direction=out:, outgoing only]"
#define ONE_WAY_RU "[direction=in:, только входящие][direction=out:, только исходящие]"
#define PATH_EN    "[from: on the link with {from}]" ONE_WAY_EN
#define PATH_RU    "[from: на связи с {from}]" ONE_WAY_RU

static const struct field partition_fields[] = {
	ACTION_NODE,
	{"from", FIELD_SELECTOR, 0, NULL, FROM_CLIENTS,
	 "the other side: a selector, or clients; default: all other nodes"},
	{"direction", FIELD_CHOICE, 0, "both", "both|in|out",
	 "in: packets from the other side to the nodes are dropped; out: packets from the nodes to the other side"},
	{"listener", FIELD_CHOICE, 0, "all", "all|controller|replication|clients",
	 "only traffic to this Kafka listener of either side"},
	ACTION_FAULT_KEYS,
};

static int partition_fits(UNUSED const struct plan *plan, const struct action_plan *a,
			  struct err *e)
{
	if (net_is_to_clients(a) && action_text_is(a, "direction", "out"))
		return err_set(
			e, CODE_ACTION_VALUE,
			"'direction: out' from clients is not possible: the packets would "
			"have to be dropped where the clients run; 'in' and 'both' drop "
			"what clients send, which ends their connections, too");
	return 0;
}

/* If replication uses the listener of the clients, a rule for its port would affect both. */
static int partition_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	const struct topology *t = ctx->topology;
	bool is_for_clients = action_text_is(a, "listener", "clients");

	for (size_t i = 0; is_for_clients && !net_is_to_clients(a) && i < t->len; i++) {
		const struct listens *l = &t->nodes[i].listens;

		if (l->clients && l->clients == l->replication)
			return err_set(
				e, CODE_ACTION_VALUE,
				"'listener: clients' between nodes would cut off "
				"replication, too: on %s both use port %d; write "
				"'from: clients', or give replication a listener of "
				"its own",
				node_title(&t->nodes[i]).text, l->clients);
	}
	return net_possible(ctx, a, e);
}

static const struct action_row partition_row = {
	.type.name = "partition",
	.type.traits = ACTION_CUTS_LINKS,
	.type.order = 100,
	.type.fields = partition_fields,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence =
		{"{0} cut off[from: from {from}] by a network partition" ONE_WAY_EN
		 "[listener:, on the {listener} listener only]",
		 "{0}: разрыв сети[from: с {from}]" ONE_WAY_RU
		 "[listener=controller:, только слушатель контроллера]"
		 "[listener=replication:, только слушатель репликации]"
		 "[listener=clients:, только слушатель клиентов]"},
	.help = "network partition: drop all packets between two groups of nodes, or between nodes and clients",
	.example = "partition: {node: controller, for: 20s}",
	.needs = "a helper image with iptables",
	.proven = "the node's kernel lists the rules",
	.undone = "the rules are removed, and the number of dropped packets is logged",
	.shorthand = "node",
	.fits = partition_fits,
	.possible = partition_possible,
	NET_ROW,
};
ACTION_REGISTER(partition_row)

/* ---- loss: drops a share of the packets to a node, as on a bad link ---- */

static const struct field loss_fields[] = {
	ACTION_NODE,
	{"percent", FIELD_PERCENT, FIELD_REQUIRED, NULL, NULL,
	 "share of the arriving packets that are dropped"},
	{"from", FIELD_SELECTOR, 0, NULL, FROM_CLIENTS,
	 "only packets from these nodes: a selector, or clients; default: all packets"},
	NET_DIRECTION(
		"in",
		"in: packets to the nodes; out: packets from the nodes to those of `from`; both: both directions"),
	ACTION_FAULT_KEYS,
};

static const struct action_row loss_row = {
	.type.name = "loss",
	.type.traits = ACTION_SLOWS,
	.type.order = 110,
	.type.fields = loss_fields,
	.type.sentence = {"{percent} of the packets of {0} dropped" PATH_EN,
			  "{0}: теряется {percent} пакетов" PATH_RU},
	.help = "packet loss: drop a share of the arriving packets",
	.example = "loss: {node: kafka2, percent: 20%}",
	.needs = "a helper image with iptables; kernel: xt_statistic",
	.proven = "the node's kernel lists the rules",
	.undone = "the rules are removed, and the number of dropped packets is logged",
	.fits = net_fits,
	.possible = net_possible,
	NET_ROW,
};
ACTION_REGISTER(loss_row)

/* ---- lose-responses: brokers handle requests, and the clients never hear of it ---- */

static const struct field lose_responses_fields[] = {
	ACTION_NODE,
	{"for", FIELD_DURATION, 0, "2s", NULL, "time in which responses are dropped"},
	ACTION_LAST_KEYS,
};

static const struct action_row lose_responses_row = {
	.type.name = "lose-responses",
	.type.traits = ACTION_LOSES_RESPONSES,
	.type.order = 115,
	.type.fields = lose_responses_fields,
	.type.sentence = {"responses of {0} to clients dropped",
			  "{0}: ответы клиентам теряются"},
	.type.lasts = true,
	.help = "lost responses: brokers store writes, but what they send to clients is dropped",
	.example = "lose-responses: {node: leader of payments/0, for: 3s}",
	.needs =
		"a helper image with iptables, ss and socat; kernel: xt_length, and ipt_REJECT or CONFIG_INET_DIAG_DESTROY",
	.proven = "the node's kernel lists the rules",
	.undone =
		"the clients' connections are reset, so that no response arrives late; then the rules are removed, and dropped packets and connections are counted",
	.shorthand = "node",
	.in_network = true,
	.undo = UNDO_NET,
	.lock = UNDO_NET,
	.goal = PROCESS_UNKNOWN,
	.possible = net_possible,
	.detail = net_detail,
	.node = net_node,
};
ACTION_REGISTER(lose_responses_row)

/* ---- rate: limits the bandwidth. Packets above the limit are delayed, and dropped if the delay would be too long ---- */

static const struct field rate_fields[] = {
	ACTION_NODE,
	{"per_second", FIELD_SIZE, FIELD_REQUIRED, NULL, NULL,
	 "bandwidth in bytes per second, 1KiB or more; for each direction and each network of the node"},
	{"from", FIELD_SELECTOR, 0, NULL, FROM_CLIENTS,
	 "only traffic with these nodes: a selector; or clients, with `direction: out`; default: all traffic"},
	NET_DIRECTION("both",
		      "in: packets that the node receives; out: packets that it sends"),
	ACTION_FAULT_KEYS,
};

static const struct bound rate_bounds[] = {
	{"per_second", 1024, INT64_C(1) << 40, "1KiB to 1TiB"},
	ACTION_BOUNDS,
};

static int rate_fits(UNUSED const struct plan *plan, const struct action_plan *a,
		     struct err *e)
{
	if (net_is_to_clients(a) && !action_text_is(a, "direction", "out"))
		return err_set(
			e, CODE_ACTION_VALUE,
			"packets that clients send can only be limited where the clients run; 'direction: out' limits those that they receive");
	return 0;
}

static const struct action_row rate_row = {
	.type.name = "rate",
	.type.traits = ACTION_SLOWS,
	.type.order = 120,
	.type.fields = rate_fields,
	.type.sentence = {"network of {0} limited to {per_second}/s" PATH_EN,
			  "{0}: сеть ограничена до {per_second}/с" PATH_RU},
	.help = "limit the network bandwidth",
	.example = "rate: {node: kafka2, per_second: 256KiB}",
	.needs =
		"a helper image with tc; kernel: sch_tbf, ifb, act_mirred; with `from`: sch_htb",
	.proven = "the node's kernel lists the limit",
	.undone = "the limit is removed",
	.bounds = rate_bounds,
	.fits = rate_fits,
	.possible = net_possible,
	NET_ROW,
};
ACTION_REGISTER(rate_row)

/* ---- delay, reorder-packets, duplicate-packets, corrupt-packets: change what a node sends, with the kernel's netem ---- */

#define NETEM_TO                                                                                    \
	{                                                                                           \
		"from", FIELD_SELECTOR, 0, NULL, FROM_CLIENTS,                                      \
			"only packets to these nodes: a selector, or clients; default: all packets" \
	}
#define NETEM_DIRECTION \
	NET_DIRECTION(  \
		"out",  \
		"out: packets from the nodes; in: packets from those of `from` to the nodes; both: both directions")
#define NETEM_PERCENT(help)                                                  \
	{                                                                    \
		"percent", FIELD_PERCENT, FIELD_REQUIRED, NULL, NULL, (help) \
	}

static const struct field delay_fields[] = {
	ACTION_NODE,
	{"time", FIELD_DURATION, FIELD_REQUIRED, NULL, NULL,
	 "additional latency of each packet"},
	{"jitter", FIELD_DURATION, 0, "0s", NULL,
	 "random variation of the latency, up or down; packets keep their order, so under load most get nearly the longest"},
	NETEM_TO,
	NETEM_DIRECTION,
	ACTION_FAULT_KEYS,
};

static const struct field reorder_fields[] = {
	ACTION_NODE,
	NETEM_PERCENT("share of the packets that are sent before earlier ones"),
	{"time", FIELD_DURATION, 0, "10ms", NULL, "delay of the other packets"},
	NETEM_TO,
	NETEM_DIRECTION,
	ACTION_FAULT_KEYS,
};

static const struct field duplicate_fields[] = {
	ACTION_NODE,       NETEM_PERCENT("share of the packets that are sent twice"),
	NETEM_TO,          NETEM_DIRECTION,
	ACTION_FAULT_KEYS,
};

static const struct field corrupt_packets_fields[] = {
	ACTION_NODE,
	NETEM_PERCENT(
		"share of the packets that get a bit error; checksums detect most of them"),
	NETEM_TO,
	NETEM_DIRECTION,
	ACTION_FAULT_KEYS,
};

static const struct bound netem_bounds[] = {
	{"time", 1, 60 * NS_PER_S, "at most 60s"},
	ACTION_BOUNDS,
};

/* What the four have in common. */
#define NETEM_ROW                                                                      \
	.needs = "a helper image with tc; kernel: sch_netem",                          \
	.proven = "the node's kernel lists the rule", .undone = "the rule is removed", \
	.bounds = netem_bounds, .fits = net_fits, .possible = net_possible, NET_ROW

static const struct action_row delay_row = {
	.type.name = "delay",
	.type.traits = ACTION_SLOWS,
	.type.order = 130,
	.type.fields = delay_fields,
	.type.sentence =
		{"packets of {0} delayed by {time}[jitter: ± {jitter}]" PATH_EN,
		 "{0}: пакеты задерживаются на {time}[jitter: ± {jitter}]" PATH_RU},
	.help = "add latency to the packets that the node sends",
	.example = "delay: {node: kafka2, time: 200ms, jitter: 50ms}",
	NETEM_ROW,
};
ACTION_REGISTER(delay_row)

static const struct action_row reorder_packets_row = {
	.type.name = "reorder-packets",
	.type.traits = ACTION_SLOWS,
	.type.order = 140,
	.type.fields = reorder_fields,
	.type.sentence = {"{percent} of the packets of {0} reordered" PATH_EN,
			  "{0}: нарушен порядок {percent} пакетов" PATH_RU},
	.help = "change the order of the packets that the node sends",
	.example = "reorder-packets: {node: kafka2, percent: 25%}",
	NETEM_ROW,
};
ACTION_REGISTER(reorder_packets_row)

static const struct action_row duplicate_packets_row = {
	.type.name = "duplicate-packets",
	.type.order = 150,
	.type.fields = duplicate_fields,
	.type.sentence = {"{percent} of the packets of {0} duplicated" PATH_EN,
			  "{0}: дублируется {percent} пакетов" PATH_RU},
	.help = "duplicate a share of the packets that the node sends",
	.example = "duplicate-packets: {node: kafka2, percent: 10%}",
	NETEM_ROW,
};
ACTION_REGISTER(duplicate_packets_row)

static const struct action_row corrupt_packets_row = {
	.type.name = "corrupt-packets",
	.type.traits = ACTION_SLOWS | ACTION_CORRUPTS_PACKETS,
	.type.order = 160,
	.type.fields = corrupt_packets_fields,
	.type.sentence = {"{percent} of the packets of {0} corrupted" PATH_EN,
			  "{0}: повреждается {percent} пакетов" PATH_RU},
	.help = "corrupt a share of the packets that the node sends",
	.example = "corrupt-packets: {node: kafka2, percent: 5%}",
	NETEM_ROW,
};
ACTION_REGISTER(corrupt_packets_row)
