/* glossary_kafka.c - the concepts of Kafka that kchaos mentions. */
#include "cli/help/term.h"

/* clang-format off */
const struct glossary_row kafka_concepts[] = {
	/* the cluster */
	{"cluster", "ClusterId",
	 "the Kafka nodes that work together: brokers, which store the data, and controllers, "
	 "which decide who does what"},
	{"node", "NodeId|roles|combined node|dedicated controller|dedicated broker",
	 "one Kafka process, in one container. A dedicated broker or dedicated controller has "
	 "only that role, a combined node has both; process.roles decides"},
	{"broker", NULL,
	 "a node that stores partitions and serves producers and consumers"},
	{"controller", "active controller|quorum leader|LeaderId",
	 "a node that keeps the cluster's metadata. One of them, the active controller, is "
	 "elected by the quorum; it fences dead brokers, elects leaders of partitions and "
	 "creates topics. Without it, existing leaders go on serving, but no failed one is "
	 "replaced"},
	{"ZooKeeper", NULL,
	 "the servers that kept a cluster's metadata before KRaft; Kafka 4 has dropped them. "
	 "--nodes puts a KRaft cluster instead of brokers that use ZooKeeper"},
	{"quorum", "KRaft|Raft",
	 "the controllers, which elect the active controller and store each change of the "
	 "metadata by majority. Three controllers survive the loss of one, five the loss of two. "
	 "Without a majority there is no active controller"},
	{"voter", "CurrentVoters|DirectoryId",
	 "a controller that has a vote in the quorum; it is known by its node id and the id of "
	 "its metadata directory"},
	{"dynamic quorum", "add-controller|remove-controller",
	 "a quorum whose voters can change while it runs, by add-controller and remove-controller "
	 "of kafka-metadata-quorum.sh. A voter that gets a new disk has no vote until it is "
	 "removed and added"},
	{"observer", "CurrentObservers",
	 "in the quorum: a node that copies the metadata but has no vote, as every dedicated "
	 "broker does. In evidence: the part of kchaos that asks the nodes for their state"},
	{"majority", NULL,
	 "more than half of the voters: 2 of 3, 3 of 4, 3 of 5"},
	{"minority", NULL,
	 "as many voters as may fail while a majority is left: 1 of 3, 1 of 4, 2 of 5"},
	{"epoch", "LeaderEpoch",
	 "a number that rises with each election: of the active controller, or of a partition's "
	 "leader. Requests with an older epoch are refused, so a former leader cannot overwrite "
	 "its successor"},
	{"election", "elected|candidate|resigned|controller election",
	 "the choice of a new active controller by the voters, among those that stand as "
	 "candidates; or of a partition's leader by the active controller. A controller that "
	 "resigns starts an election"},
	{"stale controller", NULL,
	 "a former active controller that still considers itself active, for example after a "
	 "pause, although a newer epoch has begun"},
	{"metadata", "metadata log",
	 "which brokers and topics exist, and the leader and ISR of each partition. The quorum "
	 "stores it in a log; brokers copy it and pass it on to clients"},
	{"fenced", "fencing|fence|unfenced|unfencing",
	 "a fenced broker is one that the controller has excluded: it leads nothing and is in no "
	 "ISR that has other members. This happens when its session expires or it shuts down; it "
	 "is unfenced when it is back and has the current metadata. A producer is fenced when a "
	 "newer one takes over its transactional id"},
	{"registered", "register|registration|unregistered",
	 "a broker announces itself to the active controller each time it starts; until then "
	 "clients do not learn of it"},
	{"session", "heartbeat",
	 "brokers send heartbeats to the controller, consumers to their coordinator. One that "
	 "sends none for the length of its session counts as dead: by default 9 s for a broker, "
	 "45 s for a consumer"},
	{"graceful shutdown", "controlled shutdown|graceful|gracefully|shutdown|orderly|clean shutdown",
	 "Kafka's controlled shutdown, on SIGTERM: the controller first moves its leaderships to other "
	 "brokers, so clients hardly wait. A killed broker cannot do this"},
	{"rack", NULL,
	 "a group of nodes that may fail together (broker.rack); Kafka spreads the replicas of a "
	 "partition over racks"},
	{"listener", "advertised listener",
	 "an address at which a node accepts connections; the advertised one is what it tells "
	 "clients to use"},
	{"bootstrap", "bootstrap server|bootstrap-server",
	 "the brokers that a new client asks first; from any of them it learns the addresses of "
	 "all others"},
	/* data */
	{"topic", "TopicId",
	 "a named stream of records, divided into partitions"},
	{"partition", "PartitionCount",
	 "a part of a topic, with its own log, leader and replicas. Order holds within a "
	 "partition only, and in a consumer group one member reads it; so more partitions allow "
	 "more parallel writing and reading. (A cut network is a network partition: the action "
	 "below)"},
	{"record", "message",
	 "one entry of a partition: a value, and optionally a key"},
	{"offset", "LogEndOffset|log end offset",
	 "the position of a record in its partition, counted from 0; the log end offset is the "
	 "one that the next record gets"},
	{"log", "segment|log directory",
	 "the files (segments) in which a broker stores a replica, in one of its log "
	 "directories. Also: the text that a node prints while it runs"},
	{"replica", "replication|replication factor",
	 "a copy of a partition on one broker. The replication factor is the number of copies; "
	 "one is the leader, the others follow it"},
	{"leader", "leadership|lead|led",
	 "the replica of a partition that accepts its writes and serves its reads. When its "
	 "broker fails, the controller elects another one from the ISR"},
	{"follower", "fetch|fetches|LastFetchTimestamp|LastCaughtUpTimestamp",
	 "a replica that is not the leader, or a voter that is not the active controller. It "
	 "fetches new records from the leader, and has caught up when it has all of them"},
	{"ISR", "in-sync replicas|in-sync|smallest ISR|minimum ISR|sync",
	 "in-sync replicas: the leader of a partition and the followers that keep up with it. A "
	 "write with acks=all is acknowledged when all of them have it, and is refused if they "
	 "are fewer than min.insync.replicas. A replica leaves the ISR when its broker is "
	 "fenced, or when it is behind for replica.lag.time.max.ms"},
	{"ELR", "eligible leader replicas|eligible|LastKnownElr",
	 "eligible leader replicas (Kafka 4): replicas that left the ISR while it was below "
	 "min.insync.replicas. They have all records up to the high watermark, so they may "
	 "become the leader without a loss"},
	{"high watermark", "watermark",
	 "the offset up to which all in-sync replicas have a partition's records. Consumers get "
	 "only records below it. In the quorum: up to which a majority has the metadata"},
	{"lag", "MaxFollowerLag|MaxFollowerLagTimeMs",
	 "how far a follower or a consumer is behind the leader, in records or in time"},
	{"stall", "standing still|stood still|stood|moving|caught up",
	 "a time in which a partition of your group had lag and no commit, or your topic got no "
	 "record, clearly longer than before the first fault"},
	{"finished", NULL,
	 "a program with `finite: true` has ended by itself with exit code 0; this is no exit"},
	{"under-replicated", NULL,
	 "a partition whose ISR lacks at least one replica; it still works"},
	{"under min", "under-min-isr|refusing",
	 "a partition whose ISR is smaller than min.insync.replicas: it refuses writes with "
	 "acks=all, while acks=1 is accepted and what was written before can be read"},
	{"offline", "leaderless",
	 "a partition without a leader: it can be neither written nor read"},
	{"failover", "fail-over",
	 "the change to a new leader or active controller after the old one has failed"},
	{"preferred leader", "preferred|preferred replica|preferred election",
	 "the first replica in a partition's list. If each partition is led by it, the load is "
	 "spread evenly; a preferred election gives the leadership back to it after a restart"},
	{"unclean election", "unclean|unclean leader election",
	 "the election of a replica that is not in the ISR, because no other is left. The "
	 "partition works again, but loses the records that this replica lacks"},
	{"reassignment", NULL,
	 "moving replicas of a partition to other brokers"},
	{"compaction", "compacted",
	 "with cleanup.policy=compact, Kafka removes a record when a later one has the same key"},
	{"tombstone", NULL,
	 "a record with a key and no value; in a compacted topic it deletes that key"},
	{"retention", NULL,
	 "how long, or up to which size, a partition keeps its records"},
	{"truncation", "truncated",
	 "a replica deletes the end of its log, because the new leader does not have these "
	 "records"},
	{"unflushed", "page cache",
	 "Kafka acknowledges records when they are in the operating system's memory, before they "
	 "are on the disk. A killed process loses nothing of this; a power failure does"},
	{"__consumer_offsets", NULL,
	 "Kafka's own topic for the members and committed offsets of consumer groups; the leader "
	 "of a group's partition is its coordinator"},
	{"__transaction_state", NULL,
	 "Kafka's own topic for the state of transactions; the leader of a producer's partition "
	 "is its coordinator"},
	/* clients */
	{"client", "librdkafka",
	 "a program that uses the cluster. Those of kchaos use the library librdkafka, as "
	 "confluent-kafka for Python does, or Kafka's Java client"},
	{"producer", NULL,
	 "a client that writes records"},
	{"consumer", NULL,
	 "a client that reads records"},
	{"acks", "acknowledged|acknowledgement",
	 "what a producer waits for before a record counts as written: nothing (acks=0), the "
	 "leader (acks=1), or all in-sync replicas (acks=all). The more it waits for, the less "
	 "can be lost, and the more failures make it wait"},
	{"acks=all", "acks=-1",
	 "a record is acknowledged when all in-sync replicas have it, and refused if they are "
	 "fewer than min.insync.replicas. It survives as long as one of them does; but writes "
	 "wait while a dead broker is still in the ISR"},
	{"acks=1", NULL,
	 "a record is acknowledged when the leader has it. It is lost if the leader fails before "
	 "a follower has copied it"},
	{"acks=0", NULL,
	 "the producer waits for no acknowledgement, so nobody knows whether a record arrived; "
	 "kchaos cannot measure its availability"},
	{"idempotent", "idempotence",
	 "a producer that numbers its records, so that a retry stores no duplicate and keeps the "
	 "order"},
	{"batch", NULL,
	 "records for one partition that are sent and stored together; see linger.ms and "
	 "batch.size"},
	{"request type",
	 "ApiVersions|SaslHandshake|InitProducerId|EndTxn|TxnOffsetCommit|OffsetCommit|JoinGroup|"
	 "SyncGroup|ConsumerGroupHeartbeat|StreamsGroupHeartbeat|ShareGroupHeartbeat|ShareFetch|"
	 "ShareAcknowledge",
	 "the name of a request in Kafka's protocol. A client asks what a broker supports "
	 "(ApiVersions) and authenticates (SaslHandshake). A producer gets its id (InitProducerId), "
	 "writes (Produce) and ends transactions (EndTxn). A consumer takes its place in a group "
	 "(JoinGroup and SyncGroup, or ConsumerGroupHeartbeat), reads (Fetch) and commits "
	 "(OffsetCommit, or TxnOffsetCommit in a transaction). Those of share groups begin with Share"},
	{"share group", NULL,
	 "consumers that read the same partitions as a queue, and acknowledge single records"},
	{"consumer group", "group|member",
	 "consumers (members) that share the partitions of a topic, so that each is read by one "
	 "of them, and that store how far they have read"},
	{"coordinator", NULL,
	 "the broker that manages a consumer group, or the transactions of a producer"},
	{"rebalance", "rebalancing|assigned|assignment",
	 "a consumer group assigns its partitions anew, because a member joined, left or was "
	 "silent for its session. Partitions that change their member are not read meanwhile"},
	{"cooperative rebalance", "cooperative",
	 "members keep reading the partitions that stay with them"},
	{"worker", NULL, "a process of Kafka Connect, or a reader's thread"},
	{"connector", "task",
	 "a job of Kafka Connect, whose tasks copy data"},
	{"static member", "static",
	 "a consumer with a group.instance.id: if it restarts within its session, it gets its "
	 "partitions back without a rebalance"},
	{"commit", "committed",
	 "a consumer commits an offset to store how far it has read; a producer commits a "
	 "transaction to make its records visible"},
	{"redelivered", "delivered again",
	 "a consumer group received a record twice, because a member went on from the last "
	 "committed offset"},
	{"transaction", "transactional|aborted|abort",
	 "records, in any partitions, that become visible together when the transaction is "
	 "committed, or never if it is aborted"},
	{"read_committed", NULL,
	 "a consumer with this isolation.level gets no records of aborted transactions, and none "
	 "behind the first record of an open one. So one open transaction holds it up"},
	{"read_uncommitted", NULL,
	 "a consumer with this isolation.level also gets the records of open and aborted "
	 "transactions"},
	{"exactly once", NULL,
	 "each record of a source is in the copy once: the offsets that were read are committed "
	 "in the same transaction as the copies"},
	{"fatal error", "fatal",
	 "an error after which a client cannot go on and must be replaced by a new one"},
	{"SASL", "TLS|SSL",
	 "TLS (in settings: SSL) encrypts the connections to Kafka; SASL is how a client authenticates"},
	{"authentication", "login|credentials|OAUTHBEARER|SCRAM|PLAIN",
	 "the credentials with which kchaos connects to a secured cluster (--client-config): a "
	 "certificate, a password (PLAIN, SCRAM) or a token (OAUTHBEARER)"},
	{"ACL", "DescribeConfigs",
	 "a right of a user. To read a cluster's state, kchaos needs Describe and "
	 "DescribeConfigs on the cluster and its topics"},
	{"backoff", NULL,
	 "the pause before something that has failed is tried again; it often grows with each "
	 "attempt"},
	{0},
};
/* clang-format on */
