#include "model/failures/rules.h"

#include <math.h>

#define MS(n) ((int64_t)(n)*NS_PER_MS)

/* ---- durations ---- */

/* What takes longer on a busy machine. */
static struct delay machine_delay(const struct failover_settings *s, int64_t least_ms,
				  int64_t most_ms)
{
	return (struct delay){MS(least_ms), (int64_t)((double)MS(most_ms) * s->slowness)};
}

/* Followers notice it after the fetch timeout; then a round of voting or two. */
static struct delay after_controller_fails(const struct failover_settings *s)
{
	return (struct delay){s->quorum_fetch_ns * 85 / 100,
			      s->quorum_fetch_ns + 2 * s->quorum_election_ns};
}

static struct delay after_majority_is_lost(const struct failover_settings *s)
{
	return (struct delay){s->quorum_fetch_ns * 3 / 2, s->quorum_fetch_ns * 3 / 2};
}

static struct delay after_majority_returns(const struct failover_settings *s)
{
	return (struct delay){MS(100), s->quorum_election_ns * 5 / 2};
}

/* Counted from the crash: the last heartbeat was up to one interval earlier. */
static struct delay after_broker_crashes(const struct failover_settings *s)
{
	int checks = kafka_series_rows[s->series].session_checks;
	int64_t most = s->session_ns + (checks ? s->session_ns / checks : 0);

	return (struct delay){
		s->session_ns > s->heartbeat_ns ? s->session_ns - s->heartbeat_ns : 0,
		most};
}

static struct delay after_replica_lags(const struct failover_settings *s)
{
	return (struct delay){s->replica_lag_ns, s->replica_lag_ns * 3 / 2};
}

/* Its delay starts again if it has to drop records first. */
static struct delay after_replica_is_refused(const struct failover_settings *s)
{
	return (struct delay){s->fetch_backoff_ns, s->fetch_backoff_ns * 9 / 4};
}

static struct delay after_controller_is_gone(const struct failover_settings *s)
{
	return (struct delay){s->connection_setup_ns * 8 / 10,
			      s->connection_setup_ns * 12 / 10};
}

static struct delay after_balance_check(const struct failover_settings *s)
{
	return (struct delay){0, s->balance_check_ns};
}

/* The first time-out of TCP; each further one is twice as long. */
static struct delay after_packet_loss(UNUSED const struct failover_settings *s)
{
	return (struct delay){MS(200), MS(240)};
}

static struct delay after_leader_moves_for_consumers(const struct failover_settings *s)
{
	return s->has_slow_consumers ? machine_delay(s, 1500, 2500)
				     : rule_delay(RULE_PRODUCER_MOVES, s);
}

/* An attempt to connect to the address of a dead broker lasts for 10 s, the next one for 20 s. */
static struct delay after_java_waits(UNUSED const struct failover_settings *s)
{
	return (struct delay){MS(5000), MS(30000)};
}

static struct delay after_member_is_killed(const struct failover_settings *s)
{
	return (struct delay){s->group_session_ns - s->group_heartbeat_ns,
			      s->group_session_ns + s->group_heartbeat_ns};
}

/* Members learn from their next heartbeat that the group shares its partitions anew. */
static struct delay after_member_joins(const struct failover_settings *s)
{
	return (struct delay){0, s->group_heartbeat_ns};
}

/* The coordinator looks for them every transaction.abort.timed.out.transaction.cleanup.interval.ms,
 * which is 10 s by default. */
static struct delay after_transaction_hangs(const struct failover_settings *s)
{
	return (struct delay){s->transaction_ns, s->transaction_ns + MS(10000)};
}

/* ---- the table ---- */

/* clang-format off */
#define AT_ONCE                       {NULL, 0, 0}
#define FOLLOWS(function)             {(function), 0, 0}
#define TAKES_MS(least_ms, most_ms)   {NULL, (least_ms), (most_ms)}

/* Name, time, source and evidence; when it applies, and if; what happens then. */
const struct rule rules[RULE_COUNT] = {
	[RULE_MAJORITY] = {"majority", AT_ONCE, "KafkaRaftClient", RULE_KNOWN,
		"more than half of all voters run and reach each other", "",
		"there is an active controller; otherwise there is none"},
	[RULE_CONTROLLER_FAILS] = {"controller-fails", FOLLOWS(after_controller_fails), "QuorumState", RULE_KNOWN,
		"the active controller crashes, freezes or is cut off", "a majority is left",
		"another controller becomes active"},
	[RULE_CONTROLLER_STOPS] = {"controller-stops", TAKES_MS(50, 400), "ControllerServer", RULE_KNOWN,
		"the active controller is stopped", "a majority is left",
		"it hands over to another controller"},
	[RULE_CONTROLLER_STAYS] = {"controller-stays", FOLLOWS(after_majority_is_lost), "LeaderState", RULE_SEEN,
		"the active controller loses its majority", "the majority is back within this time",
		"it stays active"},
	[RULE_MAJORITY_RETURNS] = {"majority-returns", FOLLOWS(after_majority_returns), "KafkaRaftClient", RULE_SEEN,
		"a majority of the voters is back", "there was none before",
		"a controller becomes active; sometimes 5 s later"},
	[RULE_SESSIONS_RESTART] = {"sessions-restart", AT_ONCE, "ClusterControlManager", RULE_KNOWN,
		"another controller becomes active", "",
		"the session of every unfenced broker starts again, also of a dead one; those of fenced brokers end"},
	[RULE_BROKER_FENCED] = {"broker-fenced", FOLLOWS(after_broker_crashes), "BrokerHeartbeatManager", RULE_KNOWN,
		"a broker crashes, freezes or is cut off", "there is an active controller",
		"it is fenced: it leaves every ISR, and others lead its partitions"},
	[RULE_BROKER_STOPS] = {"broker-stops", TAKES_MS(50, 500), "ReplicationControlManager", RULE_KNOWN,
		"a broker is stopped", "there is an active controller",
		"others lead its partitions, and it leaves every ISR"},
	[RULE_STOP_TAKES] = {"stop-takes", TAKES_MS(400, 3800), "BrokerServer", RULE_KNOWN,
		"a broker is stopped", "there is an active controller",
		"its process ends"},
	[RULE_STOP_HANGS] = {"stop-hangs", AT_ONCE, "BrokerServer", RULE_KNOWN,
		"a broker is stopped", "there is no active controller",
		"it keeps serving until it is killed after its grace period"},
	[RULE_VOTER_STARTS] = {"voter-starts", TAKES_MS(1200, 5600), "runs of kchaos", RULE_SEEN,
		"a controller is started", "",
		"it votes; mostly within 2.5 s"},
	[RULE_BROKER_STARTS] = {"broker-starts", TAKES_MS(1800, 7000), "runs of kchaos", RULE_SEEN,
		"a broker is started", "there is an active controller",
		"its replicas fetch; mostly within 3.5 s"},
	[RULE_OLD_SESSION] = {"old-session", AT_ONCE, "ClusterControlManager", RULE_KNOWN,
		"a broker is started", "the session of its previous process has not ended",
		"it replicates, but serves no clients until that session has ended"},
	[RULE_NEW_DISK] = {"new-disk", AT_ONCE, "ReplicationControlManager", RULE_SEEN_ONCE,
		"a broker starts with an empty disk", "",
		"it leaves every ISR when it registers"},
	[RULE_DISK_FULL] = {"disk-full", TAKES_MS(100, 2000), "LogManager", RULE_SEEN,
		"a write fails because the only disk is full", "",
		"the node ends as by a crash"},
	[RULE_NEXT_LEADER] = {"next-leader", AT_ONCE, "PartitionChangeBuilder", RULE_KNOWN,
		"a leader leaves the ISR", "",
		"the first replica of the assignment that is in the ISR and unfenced leads"},
	[RULE_ELIGIBLE_REPLICAS] = {"eligible-replicas", AT_ONCE, "PartitionChangeBuilder", RULE_SEEN,
		"the ISR becomes smaller than min.insync.replicas", "eligible leader replicas are enabled",
		"replicas that leave it stay eligible as leaders, unless they crash"},
	[RULE_UNCLEAN_LEADER] = {"unclean-leader", AT_ONCE, "PartitionChangeBuilder", RULE_KNOWN,
		"no replica may lead", "unclean.leader.election.enable is true, or an election is requested",
		"the first unfenced replica leads; records that it does not have are lost"},
	[RULE_REPLICA_LAGS] = {"replica-lags", FOLLOWS(after_replica_lags), "Partition", RULE_KNOWN,
		"a replica does not fetch", "its broker is not fenced",
		"it leaves the ISR"},
	[RULE_REPLICA_RETURNS] = {"replica-returns", TAKES_MS(100, 1500), "Partition", RULE_KNOWN,
		"a broker is unfenced", "it has few records to copy",
		"its replicas are in the ISR again"},
	[RULE_REPLICA_RETRIES] = {"replica-retries", FOLLOWS(after_replica_is_refused), "AbstractFetcherThread", RULE_KNOWN,
		"a partition has another leader", "a replica in the ISR fetches from it before it is ready",
		"the replica tries again after replica.fetch.backoff.ms; acks=all waits for it"},
	[RULE_UNCOPIED_RECORDS] = {"uncopied-records", AT_ONCE, "AbstractFetcherThread", RULE_KNOWN,
		"a partition has another leader", "records were written with acks=1",
		"those that it had not copied yet are lost; without a majority, this happens when the nodes are back"},
	[RULE_DAMAGED_LOGS] = {"damaged-logs", AT_ONCE, "AbstractFetcherThread", RULE_KNOWN,
		"a replica lost the end of its log in a power cut or by damage, or all of it with its disk", "it leads before it has copied the log again",
		"the records are lost, also with acks=all"},
	[RULE_OLD_CONTROLLER] = {"old-controller", FOLLOWS(after_controller_is_gone), "NodeToControllerChannelManager", RULE_KNOWN,
		"the host or container of the active controller disappears", "",
		"brokers still send their requests there"},
	[RULE_LEADERS_BALANCED] = {"leaders-balanced", FOLLOWS(after_balance_check), "QuorumController", RULE_KNOWN,
		"partitions are not led by their first replica", "auto.leader.rebalance.enable is true",
		"the first replicas lead again"},
	[RULE_NO_LEADER] = {"no-leader", AT_ONCE, "ReplicaManager", RULE_KNOWN,
		"a client uses a partition", "it has no leader that is up",
		"nothing can be written or read"},
	[RULE_BELOW_MIN_ISR] = {"below-min-isr", AT_ONCE, "Partition", RULE_KNOWN,
		"a producer writes with acks=all", "the ISR is smaller than min.insync.replicas",
		"the write is refused"},
	[RULE_SILENT_REPLICA] = {"silent-replica", AT_ONCE, "DelayedProduce", RULE_KNOWN,
		"a producer writes with acks=all", "a replica in the ISR does not fetch",
		"the write waits until the replica fetches or leaves the ISR"},
	[RULE_READ_BELOW_MIN_ISR] = {"read-below-min-isr", AT_ONCE, "Partition", RULE_SEEN,
		"a consumer reads a partition", "the ISR is smaller than min.insync.replicas",
		"it gets no new record, although acks=1 is acknowledged"},
	[RULE_READ_AWAITS_REPLICA] = {"read-awaits-replica", AT_ONCE, "Partition", RULE_KNOWN,
		"a consumer reads a partition", "a replica in the ISR does not fetch",
		"it gets no new record until the replica fetches or leaves the ISR"},
	[RULE_SHARED_CONNECTION] = {"shared-connection", AT_ONCE, "SocketServer", RULE_KNOWN,
		"a write waits for a replica", "",
		"the same producer's other writes to this broker wait, too"},
	[RULE_NO_CONTROLLER] = {"no-controller", AT_ONCE, "ForwardingManager", RULE_KNOWN,
		"a client describes or changes the cluster", "there is no active controller",
		"the request fails"},
	[RULE_BROKER_DOWN] = {"broker-down", AT_ONCE, "BrokerServer", RULE_KNOWN,
		"a client asks one broker", "it is down, or has not been unfenced since its start",
		"it does not respond"},
	[RULE_NO_COORDINATOR] = {"no-coordinator", AT_ONCE, "GroupCoordinatorService", RULE_KNOWN,
		"a consumer joins a group or commits", "the group's partition of __consumer_offsets is not available",
		"the request fails"},
	[RULE_REQUEST_REPEATED] = {"request-repeated", AT_ONCE, "runs of kchaos", RULE_SEEN,
		"a request gets no response", "",
		"the client waits for its timeout; then it asks again, and another broker if any will do"},
	[RULE_RECORD_BEHIND] = {"record-behind", AT_ONCE, "runs of kchaos", RULE_SEEN,
		"a consumer cannot read a partition", "nothing new is acknowledged there",
		"it has an outage only if it had not yet received an acknowledged record"},
	[RULE_MEMBER_KILLED] = {"member-killed", FOLLOWS(after_member_is_killed), "GroupMetadataManager", RULE_KNOWN,
		"a member of a consumer group is killed", "it is not static",
		"its partitions are not read until its session has ended and others get them"},
	[RULE_MEMBER_STOPS] = {"member-stops", TAKES_MS(100, 3000), "GroupMetadataManager", RULE_SEEN,
		"a member of a consumer group is shut down gracefully", "it is not static",
		"others get its partitions"},
	[RULE_MEMBER_JOINS] = {"member-joins", FOLLOWS(after_member_joins), "GroupMetadataManager", RULE_SEEN,
		"a member joins a consumer group", "",
		"partitions that move are not read for a time"},
	[RULE_STATIC_MEMBER] = {"static-member", TAKES_MS(100, 1500), "GroupMetadataManager", RULE_SEEN_ONCE,
		"a static member ends", "it returns before its session has ended",
		"it gets its partitions back; others do not get them before"},
	[RULE_READER_AWAY] = {"reader-away", AT_ONCE, "runs of kchaos", RULE_SEEN,
		"a consumer hangs, or one without a group ends", "",
		"its partitions are not read until it is back, or its group gives up on it"},
	[RULE_NO_MEMBER] = {"no-member", AT_ONCE, "runs of kchaos", RULE_SEEN,
		"all members of a consumer have ended or hang", "",
		"nothing is read until one of them is back"},
	[RULE_SESSION_EXPIRES] = {"session-expires", TAKES_MS(100, 4000), "librdkafka", RULE_SEEN,
		"the coordinator of a group does not respond for session.timeout.ms", "the client is librdkafka",
		"the members read nothing until the coordinator is available and they have joined again"},
	[RULE_COMMIT_WAITS] = {"commit-waits", TAKES_MS(0, 2000), "TransactionCoordinator", RULE_SEEN,
		"a producer commits a transaction", "its partition of __transaction_state is not available",
		"the commit and all later records of this producer wait; mostly 0.3 s longer than the partition, and after a crash of the coordinator also for the reconnect back-off, up to 10 s"},
	[RULE_WHOLE_TRANSACTION] = {"whole-transaction", AT_ONCE, "librdkafka", RULE_SEEN,
		"a record of a transaction waits", "",
		"the commit and all later records of this producer wait"},
	[RULE_OPEN_TRANSACTION] = {"open-transaction", AT_ONCE, "UnifiedLog", RULE_KNOWN,
		"a producer cannot end its transaction", "",
		"consumers with read_committed get no later record, also none of other producers"},
	[RULE_TRANSACTION_EXPIRES] = {"transaction-expires", FOLLOWS(after_transaction_hangs), "TransactionCoordinator", RULE_SEEN,
		"a producer hangs or dies within a transaction", "it does not return",
		"the coordinator aborts the transaction; until then read_committed gets no later record"},
	[RULE_STALE_LEADER] = {"stale-leader", AT_ONCE, "Partition", RULE_KNOWN,
		"a leader is cut off from the controller, not from clients", "",
		"it still accepts acks=1, and these records are lost; consumers get nothing new; acks=all waits until the request times out"},
	[RULE_LONE_LEADER] = {"lone-leader", AT_ONCE, "Partition", RULE_SEEN,
		"a leader is cut off from the controller", "it is alone in the ISR, and min.insync.replicas is 1",
		"it still confirms acks=all; an unclean election loses these records"},
	[RULE_CONGESTED_LINK] = {"congested-link", AT_ONCE, "TCP", RULE_SEEN,
		"the link of a node is too slow for its traffic", "",
		"records are late; the slower it is, the likelier its connections stall as in a network partition"},
	[RULE_CONNECTIONS_RETRY] = {"connections-retry", FOLLOWS(after_packet_loss), "TCP", RULE_KNOWN,
		"a network partition ends", "data was on its way when it began",
		"connections work again at this time, twice as long for each retry"},
	[RULE_RETURNING_REPLICA] = {"returning-replica", AT_ONCE, "Partition", RULE_KNOWN,
		"a broker that was cut off is unfenced", "the network partition was shorter than replica.lag.time.max.ms",
		"acks=all waits until its connections work again"},
	[RULE_PRODUCER_MOVES] = {"producer-moves", TAKES_MS(0, 2200), "librdkafka", RULE_KNOWN,
		"a partition has another leader", "the producer is librdkafka",
		"it writes there; within 0.5 s if the former leader responds"},
	[RULE_CONSUMER_MOVES] = {"consumer-moves", FOLLOWS(after_leader_moves_for_consumers), "librdkafka", RULE_SEEN,
		"a partition has another leader", "the consumer is librdkafka",
		"it reads there; before librdkafka 2.10 after 1.5 to 2.5 s if the former leader was stopped"},
	[RULE_CLIENT_BACKS_OFF] = {"client-backs-off", AT_ONCE, "librdkafka", RULE_SEEN,
		"a killed broker leads again", "",
		"clients find it after their reconnect back-off: librdkafka up to 10 s later, Java's client up to 1 s"},
	[RULE_NO_BOOTSTRAP] = {"no-bootstrap", AT_ONCE, "librdkafka, NetworkClient", RULE_SEEN,
		"a client starts, or has lost all brokers", "none of its bootstrap servers responds",
		"it finds no broker until one of them does"},
	[RULE_FROZEN_LEADER] = {"frozen-leader", AT_ONCE, "librdkafka, NetworkClient", RULE_KNOWN,
		"a leader freezes", "its connections stay open",
		"clients wait until it continues or their request times out: librdkafka for 60 s, Java's client for 30 s"},
	[RULE_JAVA_PRODUCER_MOVES] = {"java-producer-moves", TAKES_MS(0, 500), "four runs of java-client", RULE_SEEN,
		"a partition has another leader", "the producer is Kafka's Java client",
		"it writes there"},
	[RULE_JAVA_TIMES_OUT] = {"java-times-out", TAKES_MS(30000, 30000), "NetworkClient", RULE_SEEN,
		"the node of a leader leaves the network", "the client is Kafka's Java client, in the same network",
		"it waits until its request times out"},
	[RULE_JAVA_CONSUMER_WAITS] = {"java-consumer-waits", FOLLOWS(after_java_waits), "four runs of java-client", RULE_SEEN,
		"a partition has another leader because its broker was killed", "the consumer is Kafka's Java client",
		"it reads from the new leader"},
	[RULE_JAVA_CONSUMER_MOVES] = {"java-consumer-moves", TAKES_MS(0, 1000), "four runs of java-client", RULE_SEEN,
		"a leader moved because its broker was stopped", "the consumer is Kafka's Java client",
		"it reads from the new leader"},
};
/* clang-format on */

void rule_sentence(enum rule_id id, struct strbuf *out)
{
	const struct rule *r = &rules[id];

	strbuf_addf(out, "if %s%s%s, %s", r->when, *r->condition ? " and " : "",
		    r->condition, r->effect);
}

struct delay rule_delay(enum rule_id id, const struct failover_settings *s)
{
	const struct rule_time *after = &rules[id].after;

	return after->follows ? after->follows(s)
			      : machine_delay(s, after->least_ms, after->most_ms);
}

struct delay rule_crash_delay(const struct failover_settings *s,
			      bool has_active_controller)
{
	struct delay session = rule_delay(RULE_BROKER_FENCED, s);
	struct delay election = rule_delay(RULE_CONTROLLER_FAILS, s);

	if (!has_active_controller)
		return session;
	/* The session starts again with the next controller. */
	return (struct delay){election.least_ns + s->session_ns,
			      election.most_ns + session.most_ns};
}

void rule_delay_text(struct delay d, struct strbuf *out)
{
	double least = ns_to_s(d.least_ns), most = ns_to_s(d.most_ns);
	bool is_short = most < 5;

	if (is_short && lround(least * 10) != lround(most * 10))
		strbuf_addf(out, "%.1f to %.1f s", least, most);
	else if (is_short)
		strbuf_addf(out, "%.1f s", most);
	else if (lround(least) != lround(most))
		strbuf_addf(out, "%.0f to %.0f s", least, most);
	else
		strbuf_addf(out, "%.0f s", most);
}

static void series_markdown(struct strbuf *out)
{
	strbuf_addstr(
		out,
		"| Kafka | eligible leader replicas | a broker restarted after a graceful shutdown waits for its old session | a dead broker is fenced after |\n"
		"| --- | --- | --- | --- |\n");
	for (size_t i = 0; i < KAFKA_SERIES; i++) {
		const struct kafka_series_row *row = &kafka_series_rows[i];
		struct failover_settings s = failover_settings_of((enum kafka_series)i);

		strbuf_addf(out, "| %s | %s | %s | ", row->name,
			    row->has_elr ? "yes" : "no",
			    row->keeps_session_after_stop ? "yes" : "no");
		rule_delay_text(rule_delay(RULE_BROKER_FENCED, &s), out);
		strbuf_addstr(out, " |\n");
	}
}

void rules_markdown(struct strbuf *out)
{
	static const char *const support[] = {[RULE_SEEN_ONCE] = "one run",
					      [RULE_SEEN] = "good",
					      [RULE_KNOWN] = "very good"};
	struct failover_settings s = failover_settings_of(KAFKA_4_1);

	strbuf_addstr(out, "| rule | when | if | then | after | source | evidence |\n"
			   "| --- | --- | --- | --- | --- | --- | --- |\n");
	for (size_t i = 0; i < RULE_COUNT; i++) {
		const struct rule *r = &rules[i];

		strbuf_addf(out, "| `%s` | %s | %s | %s | ", r->name, r->when,
			    r->condition, r->effect);
		if (r->after.follows || r->after.most_ms)
			rule_delay_text(rule_delay((enum rule_id)i, &s), out);
		strbuf_addf(out, " | %s | %s |\n", r->source, support[r->support]);
	}
	strbuf_addch(out, '\n');
	series_markdown(out);
}

struct elected_leader rule_elect(struct leader_candidates c, bool may_be_unclean)
{
	int clean = c.in_sync >= 0    ? c.in_sync
		    : c.eligible >= 0 ? c.eligible
				      : c.last_leader;

	if (clean < 0 && may_be_unclean)
		return (struct elected_leader){c.any, c.any >= 0};
	return (struct elected_leader){clean, false};
}

int64_t rule_failover_limit_ns(const struct failover_settings *s)
{
	const int64_t least_ns = 15 * NS_PER_S,
		      by_rules_ns = rule_crash_delay(s, true).most_ns;

	return by_rules_ns > least_ns ? by_rules_ns : least_ns;
}

int64_t rule_settling_limit_ns(const struct failover_settings *s)
{
	const int64_t request_timeout_ns = 30 * NS_PER_S;

	return rule_failover_limit_ns(s) + request_timeout_ns;
}
