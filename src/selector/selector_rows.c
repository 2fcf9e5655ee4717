/* selector_rows.c - the table of all selectors. */
#include "selector/selector.h"

const struct selector_row selector_rows[] = {
	{"controller", "controller", SELECT_CONTROLLER, SYNTAX_WORD,
	 "the active controller, which is the current leader of the quorum", NULL},
	{"former", "former controller", SELECT_FORMER, SYNTAX_FORMER,
	 "the previous active controller; while there is no active controller, the last one",
	 "former controller"},
	{"node", "node N", SELECT_NODE, SYNTAX_NUMBER, "the node with this node.id",
	 NULL},
	{"leader", "leader of TOPIC/PARTITION", SELECT_LEADER, SYNTAX_PARTITION,
	 "the current leader of the partition", NULL},
	{"leader", "leader of most partitions [of TOPIC]", SELECT_LEADER_OF_MOST,
	 SYNTAX_PARTITION,
	 "the broker that leads the most partitions of the topic; without a topic, of all topics, including Kafka's internal ones",
	 "leader of most partitions"},
	{"followers", "followers of TOPIC/PARTITION", SELECT_FOLLOWERS, SYNTAX_PARTITION,
	 "the replicas of the partition except the leader, in sync or not", NULL},
	{"replicas", "replicas of TOPIC/PARTITION", SELECT_REPLICAS, SYNTAX_PARTITION,
	 "all replicas of the partition, in sync or not", NULL},
	{"laggard", "laggard of TOPIC/PARTITION", SELECT_LAGGARD, SYNTAX_PARTITION,
	 "the in-sync follower with the greatest lag, in records", NULL},
	{"coordinator", "coordinator of GROUP", SELECT_COORDINATOR, SYNTAX_GROUP,
	 "the current coordinator of the consumer group; with the name of a workload: of its transactions",
	 NULL},
	{"minority", "minority", SELECT_MINORITY, SYNTAX_WORD,
	 "the largest set of voters whose failure the quorum survives; voters already down count; the active controller is chosen last",
	 NULL},
	{"majority", "majority", SELECT_MAJORITY, SYNTAX_WORD,
	 "the smallest set of voters that is a majority; voters already down count; the active controller is chosen first",
	 NULL},
	{"quorum-breaking", "quorum-breaking", SELECT_QUORUM_BREAKING, SYNTAX_WORD,
	 "the smallest set of voters whose failure breaks the quorum; voters already down count; the active controller is chosen first",
	 NULL},
	{"broker-and-voter", "broker-and-voter [of SELECTOR]", SELECT_BROKER_AND_VOTER,
	 SYNTAX_ROLE,
	 "one broker and one voter, which are one node if a running node has both roles; the active controller is chosen last; of SELECTOR: its nodes, and a node that has only the role that they lack",
	 NULL},
	{"isr-below-min", "isr-below-min of TOPIC", SELECT_ISR_BELOW_MIN, SYNTAX_TOPIC,
	 "the smallest set of brokers whose failure puts a partition of the topic below min.insync.replicas; brokers already down count; the leader is chosen last",
	 NULL},
	{"leaderless", "leaderless of TOPIC", SELECT_LEADERLESS, SYNTAX_TOPIC,
	 "the smallest set of brokers whose failure takes a partition of the topic offline: its whole ISR and the other eligible leader replicas (ELR); brokers already down count",
	 NULL},
	{"brokers", "brokers [of SELECTOR]", SELECT_BROKERS, SYNTAX_ROLE,
	 "every node with the broker role; of SELECTOR: only nodes of that selector",
	 NULL},
	{"controllers", "controllers [of SELECTOR]", SELECT_CONTROLLERS, SYNTAX_ROLE,
	 "every node with the controller role; of SELECTOR: only nodes of that selector",
	 NULL},
	{"voters", "voters [of SELECTOR]", SELECT_VOTERS, SYNTAX_ROLE,
	 "every voter of the quorum, which are the same nodes as `controllers`", NULL},
	{"observers", "observers [of SELECTOR]", SELECT_OBSERVERS, SYNTAX_ROLE,
	 "every broker that is not a voter of the quorum", NULL},
	{"all", "all", SELECT_ALL, SYNTAX_ALL, "every node", NULL},
	{"all", "all but SELECTOR", SELECT_ALL, SYNTAX_ALL,
	 "every node except these; it cannot be part of a list", NULL},
	{"host", "host NAME", SELECT_HOST, SYNTAX_PLACE,
	 "every node on this host, in a cluster on several hosts", NULL},
	{"rack", "rack NAME", SELECT_RACK, SYNTAX_PLACE,
	 "every node in this rack: that of its host, or on one machine its broker.rack",
	 NULL},
	{"hosts", "hosts of SELECTOR", SELECT_HOSTS, SYNTAX_PLACES,
	 "every node on the hosts of the selected nodes", NULL},
	{"racks", "racks of SELECTOR", SELECT_RACKS, SYNTAX_PLACES,
	 "every node in the racks of the selected nodes", NULL},
	{"stopped", "stopped", SELECT_STOPPED, SYNTAX_WORD,
	 "nodes that this run has stopped or killed and not started again", NULL},
	{"paused", "paused", SELECT_PAUSED, SYNTAX_WORD,
	 "nodes that this run has paused and not unpaused", NULL},
	{"random", "random N [of SELECTOR]", SELECT_RANDOM, SYNTAX_RANDOM,
	 "N random nodes of the selector, repeatable with the same seed; without `of`, of all running nodes",
	 NULL},
	{"same", "same as LABEL", SELECT_SAME, SYNTAX_LABEL,
	 "the nodes that an earlier action with `as: LABEL` selected", NULL},
	{"except", "SELECTOR except SELECTOR", SELECT_EXCEPT, SYNTAX_BETWEEN,
	 "nodes of the first selector that are not in the second; evaluated left to right, before commas; `random N of` applies to the result",
	 NULL},
	{0},
};

size_t selector_row_count(void)
{
	return ARRAY_LEN(selector_rows) - 1;
}

const char *selector_title(enum selector_kind kind)
{
	for (const struct selector_row *row = selector_rows; row->name; row++)
		if (row->kind == kind)
			return row->title ? row->title : row->name;
	return "node";
}
