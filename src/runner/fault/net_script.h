/*
 * net_script.h - makes the script that sets the rules of a node's kernel, and reads its output. Private to
 * fault/.
 *
 * Everything that kchaos adds to the kernel is marked, so that other rules are not changed: the chain KCHAOS,
 * first in INPUT, and KCHAOS-OUT, first in OUTPUT, in which each rule has the comment "kchaos:NUMBER:n";
 * qdiscs with the handles from 6b63: on; for incoming packets, an interface kchaos0 and the ingress qdisc that
 * leads to it. The chains are replaced in one step, and the counters of their rules are kept. Rules that no
 * fault needs are removed.
 * Pure. Owner: the caller.
 */
#ifndef FAULT_NET_SCRIPT_H
#define FAULT_NET_SCRIPT_H

#include "runner/fault/net.h"

/* The nodes' addresses, in the order of the topology: "10.0.0.2 10.1.0.2", or "". */
struct net_world {
	const struct topology *topology;
	char **addresses;
};

/* Writes the rules of the chain, for iptables-restore, and sets net_item.rules. */
void net_rules(struct net_plan *p, const struct net_world *w, struct strbuf *out);

/* Writes the whole script. Calls net_rules(). */
void net_script(struct net_plan *p, const struct net_world *w, struct strbuf *out);

/* Defines `reset_connections FILTER`, with a filter of ss. It needs $ipt, and may leave rules in KCHAOS-OUT. */
extern const char net_reset_function[];

/* The tc commands for one interface, $d: "tc qdisc add dev "$d" root ...". */
void tc_params_write_egress(const struct tc_params *s, const struct net_world *w,
			    struct strbuf *out);
void tc_params_write_ingress(const struct tc_params *s, struct strbuf *out);

/* The output of the script: rules and qdiscs of the kernel before and after. */
struct net_seen {
	char *was, *is;
	int64_t at_wall_ns; /* time of the change; NEVER: unknown */
	bool has_devices;   /* the node is connected to a network */
	size_t resets; /* connections that were reset while they had something to send */
	bool reset_failed;
};
bool net_seen_read(const char *output, struct net_seen *out);
void net_seen_release(struct net_seen *s);

/* The number of rules of this journal entry in the output, and of the packets that they dropped. */
size_t net_count_rules(const char *look, int64_t number, int64_t *out_packets);
bool net_has_qdiscs(const char *look); /* is there a qdisc of kchaos? */

/* Does the kernel have the rules of the plan? */
int net_seen_check(const struct net_seen *s, const struct net_plan *p, int64_t except,
		   struct err *e);

#endif
