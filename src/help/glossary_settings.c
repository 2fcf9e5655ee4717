/* glossary_settings.c - the settings of Kafka and its clients that kchaos mentions. */
#include "help/term.h"

/* clang-format off */
const struct glossary_row setting_concepts[] = {
	/* of topics */
	{"cleanup.policy", NULL,
	 "of a topic: delete removes old records; compact keeps the last one of each key"},
	{"max.message.bytes", "message.max.bytes",
	 "of a topic: the largest batch. message.max.bytes is its default on a broker, and the largest request of librdkafka"},
	{"segment.bytes", NULL,
	 "of a topic: the size of one file of its log"},
	{"message.timestamp.before.max.ms", "message.timestamp.after.max.ms",
	 "of a topic: how far a record's time may be from the broker's"},
	{"min.insync.replicas", "min ISR",
	 "of a topic: the smallest ISR with which writes with acks=all are accepted. With 3 "
	 "replicas and the value 2, one broker may fail, and each acknowledged record has two "
	 "copies"},
	{"unclean.leader.election.enable", NULL,
	 "of a topic: may a replica that is not in the ISR become the leader? true ends an "
	 "outage at the price of lost records. Its default for all topics belongs on the "
	 "controllers, as `kchaos run unclean-role` shows"},
	{"retention.ms", "retention.bytes|log.retention.hours",
	 "of a topic: the age, or the size of a partition, beyond which the oldest records are "
	 "deleted, whether or not a consumer has read them"},
	{"log.retention.check.interval.ms", "file.delete.delay.ms",
	 "of a broker: how often it looks for segments beyond the retention, and how long it "
	 "keeps their files afterwards. The disk must hold what is written meanwhile"},
	{"delete.retention.ms", NULL,
	 "of a compacted topic: how long a tombstone stays. A consumer or replica that is away "
	 "for longer may miss it, and keep the deleted key"},
	/* of nodes */
	{"process.roles", NULL,
	 "of a node: broker, controller, or both"},
	{"controller.quorum.voters", "controller.quorum.bootstrap.servers",
	 "of a node: the controllers of the quorum, and their addresses"},
	{"delete.topic.enable", NULL,
	 "of a node: with false, requests to delete a topic are refused"},
	{"broker.rack", NULL,
	 "of a broker: the name of its rack"},
	{"broker.session.timeout.ms", NULL,
	 "of the controllers: how long they wait for a broker's heartbeat before they fence it. "
	 "After a crash, writes with acks=all wait about this long"},
	{"initial.broker.registration.timeout.ms", NULL,
	 "of a broker: how long it tries to register with the controllers at its start before it exits"},
	{"log.dirs", NULL, "of a node: the folders that hold its partitions"},
	{"flush.messages", NULL,
	 "of a topic: after this number of records the broker writes them to the disk; by default it leaves that to the kernel"},
	{"KAFKA_HEAP_OPTS", NULL,
	 "variable of Kafka's start scripts that sets the size of the Java heap, such as -Xmx1g"},
	{"broker.heartbeat.interval.ms", NULL,
	 "of a broker: the time between two heartbeats to the controller"},
	{"group.initial.rebalance.delay.ms", NULL,
	 "of a broker: how long an empty group waits for more members before it assigns partitions"},
	{"processing.guarantee", NULL,
	 "of Kafka Streams: with exactly_once_v2 it writes results and offsets in one transaction; "
	 "by default, a restart repeats the results since the last commit"},
	{"replica.lag.time.max.ms", NULL,
	 "of a broker: how long a follower may be behind before the leader takes it out of the "
	 "ISR"},
	{"replica.fetch.wait.max.ms", NULL,
	 "of a broker: how long the fetch of a follower waits for new records"},
	{"replica.fetch.backoff.ms", NULL,
	 "of a broker: how long a follower waits after a failed fetch"},
	{"controller.quorum.fetch.timeout.ms", NULL,
	 "of a controller: how long it waits for the active controller before it starts an "
	 "election"},
	{"controller.quorum.election.timeout.ms", NULL,
	 "of a controller: how long an election may take before the next one starts"},
	{"socket.connection.setup.timeout.ms", NULL,
	 "of a node or a client: how long it waits for a new connection"},
	{"auto.leader.rebalance.enable", NULL,
	 "of the controllers: do they give partitions back to their preferred leaders by "
	 "themselves? `kchaos run rebalance-role` shows that brokers ignore it"},
	{"leader.imbalance.check.interval.seconds", NULL,
	 "of the controllers: how often they give partitions back to their preferred leaders"},
	{"unclean.leader.election.interval.ms", NULL,
	 "of the controllers: how often they look for partitions that need an unclean election"},
	{"default.replication.factor", "replication.factor",
	 "of the nodes: the number of replicas of a topic that is created without one"},
	{"offsets.retention.minutes", NULL,
	 "of a broker: how long a group without members keeps its committed offsets"},
	{"offsets.topic.num.partitions", NULL,
	 "of a broker: the number of partitions of __consumer_offsets"},
	{"offsets.topic.replication.factor", NULL,
	 "of a broker: the number of replicas of __consumer_offsets. With 1, groups lose their "
	 "coordinator while one broker is down"},
	{"transaction.state.log.num.partitions", NULL,
	 "of a broker: the number of partitions of __transaction_state"},
	{"transaction.state.log.replication.factor", NULL,
	 "of a broker: the number of replicas of __transaction_state"},
	{"transaction.state.log.min.isr", NULL,
	 "of a broker: min.insync.replicas of __transaction_state"},
	{"group.consumer.session.timeout.ms", NULL,
	 "of a broker: the session of consumers with group.protocol=consumer"},
	{"group.consumer.heartbeat.interval.ms", NULL,
	 "of a broker: the time between two heartbeats of consumers with group.protocol=consumer"},
	/* of producers */
	{"linger.ms", NULL,
	 "of a producer: how long it collects records for a batch. More gives larger batches and "
	 "more throughput, and adds up to this time to the latency"},
	{"batch.size", NULL,
	 "of a producer: the largest batch for one partition, in bytes; a full batch is sent "
	 "without waiting for linger.ms"},
	{"message.timeout.ms", "delivery.timeout.ms",
	 "of a producer: how long it tries to deliver a record, with all retries, before it "
	 "reports an error"},
	{"message.send.max.retries", "retries",
	 "of a producer: how often it sends a record again after an error"},
	{"max.in.flight", "max.in.flight.requests.per.connection",
	 "of a producer: how many requests may wait for a response on one connection; with more "
	 "than 1, a retry can reorder records unless it is idempotent"},
	{"enable.idempotence", NULL,
	 "of a producer: true makes it idempotent, so that retries store no duplicates"},
	{"transactional.id", NULL,
	 "of a producer: its name for transactions; a new producer with the same name fences the "
	 "old one"},
	{"transaction.timeout.ms", NULL,
	 "of a producer: the coordinator aborts a transaction that is open for longer"},
	/* of all clients */
	{"topic.metadata.refresh.interval.ms", "metadata.max.age.ms",
	 "of a client: how often it asks for topics and partitions while there is no error"},
	{"bootstrap.servers", NULL,
	 "of a client: the brokers that it asks first"},
	{"request.timeout.ms", NULL,
	 "of a client: how long it waits for a response. In librdkafka: how long the leader "
	 "waits for the replicas"},
	{"socket.timeout.ms", NULL,
	 "of librdkafka: how long it waits for a response"},
	{"retry.backoff.ms", "retry.backoff.max.ms",
	 "of a client: the first and the longest pause before it repeats a request"},
	{"reconnect.backoff.ms", "reconnect.backoff.max.ms",
	 "of a client: the first and the longest pause before it connects to a broker again"},
	{"queue.buffering.max.messages", "queue.buffering.max.kbytes", "of a librdkafka producer: how much may wait for acknowledgement, in all partitions together"},
{"producer_byte_rate", NULL, "a quota: the bytes per second that a client may write to each broker"},
{"consumer_byte_rate", NULL, "a quota: the bytes per second that a client may read from each broker"},
{"request_percentage", NULL, "a quota: the share of one thread's time that a client may use on each broker"},
/* of consumers */
	{"session.timeout.ms", NULL,
	 "of a consumer: how long the coordinator waits for its heartbeat before other members "
	 "get its partitions"},
	{"heartbeat.interval.ms", NULL,
	 "of a consumer: the time between two heartbeats, with which it also learns of a "
	 "rebalance"},
	{"max.poll.interval.ms", NULL,
	 "of a consumer: how long the program may take between two polls before it loses its "
	 "partitions"},
	{"errors.tolerance", "errors.deadletterqueue.topic.name",
	 "of a connector: skip records that cannot be converted, and put them into this topic"},
	{"producer.override.enable.idempotence", NULL,
	 "of a connector: enable.idempotence of its producers"},
	{"scheduled.rebalance.max.delay.ms", NULL,
	 "of a worker: how long the tasks of a stopped worker wait for its return"},
	{"group.protocol", NULL,
	 "of a consumer: classic, or consumer (Kafka 4), in which the coordinator assigns the "
	 "partitions and the other members go on reading"},
	{"group.instance.id", NULL,
	 "of a consumer: makes it a static member"},
	{"partition.assignment.strategy", NULL,
	 "of a consumer with the classic protocol: how the group divides the partitions"},
	{"auto.offset.reset", NULL,
	 "of a consumer: where it begins if its group has no valid committed offset"},
	{"enable.auto.offset.store", NULL,
	 "of a consumer with librdkafka: true lets it commit a record as soon as it is handed out, before the work is done"},
	{"auto.commit.interval.ms", NULL,
	 "of a consumer: the time between two automatic commits"},
	{"fetch.min.bytes", "fetch.wait.max.ms",
	 "of a consumer: the broker answers a fetch when it has so much, or after fetch.wait.max.ms"},
	{"queued.max.messages.kbytes", "fetch.queue.backoff.ms",
	 "of a consumer: how much it fetches ahead; then it pauses for fetch.queue.backoff.ms"},
	{"fetch.error.backoff.ms", NULL,
	 "of a consumer with librdkafka: how long it waits after a failed fetch"},
	{"isolation.level", NULL,
	 "of a consumer: read_committed or read_uncommitted"},
	{"client.rack", NULL,
	 "of a consumer: its rack, so that it may read from a follower there"},
	{0},
};
/* clang-format on */
