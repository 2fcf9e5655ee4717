#include "model/cluster/setting_names.h"

#include "base/mem.h"
#include "base/pattern.h"
#include "base/str.h"

#include <strings.h>

/* As a node logs them at its start, without those of node_setting_families. */
/* clang-format off */
static const char *const node_setting_names[] = {
	"add.partitions.to.txn.retry.backoff.max.ms", "add.partitions.to.txn.retry.backoff.ms", "advertised.listeners",
	"alter.config.policy.class.name", "alter.log.dirs.replication.quota.window.num",
	"alter.log.dirs.replication.quota.window.size.seconds", "authorizer.class.name", "auto.create.topics.enable",
	"auto.leader.rebalance.enable", "background.threads", "broker.heartbeat.interval.ms", "broker.id",
	"broker.rack", "broker.session.timeout.ms", "client.quota.callback.class", "compression.gzip.level",
	"compression.lz4.level", "compression.type", "compression.zstd.level", "config.providers",
	"connection.failed.authentication.delay.ms", "connections.max.idle.ms", "connections.max.reauth.ms",
	"controlled.shutdown.enable", "controlled.shutdown.max.retries", "controlled.shutdown.retry.backoff.ms",
	"controller.listener.names", "controller.performance.always.log.threshold.ms",
	"controller.performance.sample.period.ms", "controller.quorum.append.linger.ms",
	"controller.quorum.auto.join.enable", "controller.quorum.bootstrap.servers",
	"controller.quorum.election.backoff.max.ms", "controller.quorum.election.timeout.ms",
	"controller.quorum.fetch.max.bytes", "controller.quorum.fetch.snapshot.max.bytes",
	"controller.quorum.fetch.timeout.ms", "controller.quorum.request.timeout.ms",
	"controller.quorum.retry.backoff.ms", "controller.quorum.voters", "controller.quota.window.num",
	"controller.quota.window.size.seconds", "controller.socket.timeout.ms", "cordoned.log.dirs",
	"create.topic.policy.class.name", "default.replication.factor",
	"delete.records.purgatory.purge.interval.requests", "delete.topic.enable", "early.start.listeners",
	"eligible.leader.replicas.enable", "errors.deadletterqueue.auto.create.topics.enable",
	"errors.deadletterqueue.topic.name.prefix", "fetch.max.bytes", "fetch.purgatory.purge.interval.requests",
	"follower.fetch.last.tiered.offset.enable", "group.consumer.assignment.interval.ms", "group.consumer.assignors",
	"group.consumer.assignor.offload.enable",
	"group.consumer.heartbeat.interval.ms", "group.consumer.max.assignment.interval.ms",
	"group.consumer.max.heartbeat.interval.ms", "group.consumer.max.session.timeout.ms", "group.consumer.max.size",
	"group.consumer.migration.policy", "group.consumer.min.assignment.interval.ms",
	"group.consumer.min.heartbeat.interval.ms", "group.consumer.min.session.timeout.ms",
	"group.consumer.regex.refresh.interval.ms", "group.consumer.session.timeout.ms",
	"group.coordinator.append.linger.ms", "group.coordinator.background.threads",
	"group.coordinator.cached.buffer.max.bytes", "group.coordinator.rebalance.protocols",
	"group.coordinator.threads", "group.initial.rebalance.delay.ms", "group.max.session.timeout.ms",
	"group.max.size", "group.min.session.timeout.ms", "initial.broker.registration.timeout.ms",
	"inter.broker.listener.name", "kafka.metrics.polling.interval.secs", "kafka.metrics.reporters",
	"leader.imbalance.check.interval.seconds", "leader.imbalance.per.broker.percentage",
	"listener.security.protocol.map", "listeners", "log.cleaner.backoff.ms", "log.cleaner.dedupe.buffer.size",
	"log.cleaner.delete.retention.ms", "log.cleaner.enable", "log.cleaner.io.buffer.load.factor",
	"log.cleaner.io.buffer.size", "log.cleaner.io.max.bytes.per.second", "log.cleaner.max.compaction.lag.ms",
	"log.cleaner.min.cleanable.ratio", "log.cleaner.min.compaction.lag.ms", "log.cleaner.threads",
	"log.cleanup.policy", "log.dir", "log.dir.failure.timeout.ms", "log.dirs", "log.flush.interval.messages",
	"log.flush.interval.ms", "log.flush.offset.checkpoint.interval.ms", "log.flush.scheduler.interval.ms",
	"log.flush.start.offset.checkpoint.interval.ms", "log.index.interval.bytes", "log.index.size.max.bytes",
	"log.initial.task.delay.ms", "log.local.retention.bytes", "log.local.retention.ms",
	"log.message.downconversion.enable", "log.message.timestamp.after.max.ms",
	"log.message.timestamp.before.max.ms", "log.message.timestamp.difference.max.ms", "log.message.timestamp.type",
	"log.preallocate", "log.remote.copy.lag.bytes", "log.remote.copy.lag.ms",
	"log.retention.bytes", "log.retention.check.interval.ms", "log.retention.hours",
	"log.retention.minutes", "log.retention.ms", "log.roll.hours", "log.roll.jitter.hours", "log.roll.jitter.ms",
	"log.roll.ms", "log.segment.bytes", "log.segment.delete.delay.ms", "max.connection.creation.rate",
	"max.connections", "max.connections.per.ip", "max.connections.per.ip.overrides", "max.decompressed.message.bytes",
	"max.incremental.fetch.session.cache.slots", "max.request.partition.size.limit", "message.max.bytes",
	"metadata.log.dir", "metadata.log.max.record.bytes.between.snapshots", "metadata.log.max.snapshot.interval.ms",
	"metadata.log.segment.bytes", "metadata.log.segment.ms", "metadata.max.idle.interval.ms",
	"metadata.max.retention.bytes", "metadata.max.retention.ms", "metric.reporters", "metrics.num.samples",
	"metrics.recording.level", "metrics.sample.window.ms", "min.insync.replicas", "node.id", "num.io.threads",
	"num.network.threads", "num.partitions", "num.recovery.threads.per.data.dir",
	"num.replica.alter.log.dirs.threads", "num.replica.fetchers", "offset.metadata.max.bytes",
	"offsets.commit.required.acks", "offsets.commit.timeout.ms", "offsets.load.buffer.size",
	"offsets.retention.check.interval.ms", "offsets.retention.minutes", "offsets.topic.compression.codec",
	"offsets.topic.num.partitions", "offsets.topic.replication.factor", "offsets.topic.segment.bytes",
	"principal.builder.class", "process.roles", "producer.id.expiration.check.interval.ms",
	"producer.id.expiration.ms", "producer.purgatory.purge.interval.requests", "queued.max.request.bytes",
	"queued.max.requests", "quota.window.num", "quota.window.size.seconds", "remote.fetch.max.wait.ms",
	"remote.list.offsets.request.timeout.ms", "remote.log.index.file.cache.total.size.bytes",
	"remote.log.index.file.cache.ttl.ms", "remote.log.reader.max.pending.tasks", "remote.log.reader.threads",
	"remote.log.storage.manager.class.name", "remote.log.storage.manager.class.path",
	"remote.log.storage.manager.impl.prefix", "remote.log.storage.system.enable", "replica.fetch.backoff.ms",
	"replica.fetch.max.bytes", "replica.fetch.min.bytes", "replica.fetch.response.max.bytes",
	"replica.fetch.wait.max.ms", "replica.high.watermark.checkpoint.interval.ms", "replica.lag.time.max.ms",
	"replica.selector.class", "replica.socket.receive.buffer.bytes", "replica.socket.timeout.ms",
	"replication.quota.window.num", "replication.quota.window.size.seconds", "request.timeout.ms",
	"security.inter.broker.protocol", "security.providers", "server.max.startup.time.ms",
	"socket.connection.setup.timeout.max.ms", "socket.connection.setup.timeout.ms", "socket.listen.backlog.size",
	"socket.receive.buffer.bytes", "socket.request.max.bytes", "socket.send.buffer.bytes", "telemetry.max.bytes",
	"transaction.abort.timed.out.transaction.cleanup.interval.ms", "transaction.max.timeout.ms",
	"transaction.partition.verification.enable", "transaction.remove.expired.transaction.cleanup.interval.ms",
	"transaction.state.log.load.buffer.size", "transaction.state.log.min.isr",
	"transaction.state.log.num.partitions", "transaction.state.log.replication.factor",
	"transaction.state.log.segment.bytes", "transaction.two.phase.commit.enable", "transactional.id.expiration.ms",
	"unclean.leader.election.enable", "unclean.leader.election.interval.ms", "unstable.api.versions.enable",
	"unstable.feature.versions.enable",
};
/* clang-format on */

static const char *const node_setting_families[] = {"sasl.*",
						    "ssl.*",
						    "listener.name.*",
						    "group.share.*",
						    "group.streams.*",
						    "share.coordinator.*",
						    "remote.log.manager.*",
						    "remote.log.metadata.*",
						    "delegation.token.*",
						    NULL};
static const char *const plugin_settings[] = {"super.users",
					      "allow.everyone.if.no.acl.found",
					      "rsm.config.*",
					      "rlmm.config.*",
					      "config.providers.*",
					      "confluent.*",
					      NULL};
static const char *const hidden_settings[] = {"*ssl.*.password",   "*sasl.jaas.config",
					      "*ssl.keystore.key", "*ssl.*.certificate*",
					      "*.secret",          "*.secret.key",
					      "listener.name.*",   NULL};

static const struct {
	const char *name, *on_nodes;
} topic_setting_names[] = {
	{"cleanup.policy", "log.cleanup.policy"},
	{"compression.gzip.level", "compression.gzip.level"},
	{"compression.lz4.level", "compression.lz4.level"},
	{"compression.type", "compression.type"},
	{"compression.zstd.level", "compression.zstd.level"},
	{"delete.retention.ms", "log.cleaner.delete.retention.ms"},
	{"errors.deadletterqueue.group.enable", NULL},
	{"file.delete.delay.ms", "log.segment.delete.delay.ms"},
	{"flush.messages", "log.flush.interval.messages"},
	{"flush.ms", "log.flush.interval.ms"},
	{"follower.replication.throttled.replicas", NULL},
	{"index.interval.bytes", "log.index.interval.bytes"},
	{"leader.replication.throttled.replicas", NULL},
	{"local.retention.bytes", "log.local.retention.bytes"},
	{"local.retention.ms", "log.local.retention.ms"},
	{"max.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"},
	{"max.decompressed.message.bytes", "max.decompressed.message.bytes"},
	{"max.message.bytes", "message.max.bytes"},
	{"message.downconversion.enable", "log.message.downconversion.enable"},
	{"message.timestamp.after.max.ms", "log.message.timestamp.after.max.ms"},
	{"message.timestamp.before.max.ms", "log.message.timestamp.before.max.ms"},
	{"message.timestamp.difference.max.ms",
	 "log.message.timestamp.difference.max.ms"},
	{"message.timestamp.type", "log.message.timestamp.type"},
	{"min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio"},
	{"min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms"},
	{"min.insync.replicas", "min.insync.replicas"},
	{"partitions", NULL},
	{"preallocate", "log.preallocate"},
	{"remote.copy.lag.bytes", "log.remote.copy.lag.bytes"},
	{"remote.copy.lag.ms", "log.remote.copy.lag.ms"},
	{"remote.log.copy.disable", NULL},
	{"remote.log.delete.on.disable", NULL},
	{"remote.storage.enable", NULL},
	{"replication.factor", NULL},
	{"retention.bytes", "log.retention.bytes"},
	{"retention.ms", "log.retention.ms"},
	{"segment.bytes", "log.segment.bytes"},
	{"segment.index.bytes", "log.index.size.max.bytes"},
	{"segment.jitter.ms", "log.roll.jitter.ms"},
	{"segment.ms", "log.roll.ms"},
	{"unclean.leader.election.enable", "unclean.leader.election.enable"},
};

bool setting_is_of_nodes(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(node_setting_names); i++)
		if (strcmp(node_setting_names[i], name) == 0)
			return true;
	return name_matches_any(name, node_setting_families) ||
	       name_matches_any(name, plugin_settings);
}

bool setting_is_of_topics(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(topic_setting_names); i++)
		if (strcmp(topic_setting_names[i].name, name) == 0)
			return true;
	return false;
}

bool setting_is_unreported(const char *name)
{
	return name_matches_any(name, hidden_settings) ||
	       name_matches_any(name, plugin_settings);
}

const char *setting_nearest_of_nodes(const char *name)
{
	return str_nearest(name, node_setting_names, ARRAY_LEN(node_setting_names),
			   sizeof(*node_setting_names));
}

/* "unclean.leader.election" and "insync.replicas" each lack one word. */
static bool setting_lacks_word(const char *name, const char *whole)
{
	const char *first_dot = strchr(whole, '.');
	const char *last_dot = strrchr(whole, '.');

	if (!first_dot || !strchr(name, '.'))
		return false;
	return str_is(name, first_dot + 1) ||
	       (strlen(name) == (size_t)(last_dot - whole) && str_starts(whole, name));
}

const char *setting_meant_of_nodes(const char *name)
{
	/* Shorter names, such as "jmx.port", are near to others by chance. */
	constexpr size_t least_length = 12;

	if (setting_is_of_nodes(name))
		return nullptr;
	if (setting_default_on_nodes(name) || strlen(name) < least_length)
		return setting_default_on_nodes(name);
	for (size_t i = 0; i < ARRAY_LEN(node_setting_names); i++)
		if (setting_lacks_word(name, node_setting_names[i]))
			return node_setting_names[i];
	return setting_nearest_of_nodes(name);
}

const char *setting_nearest_of_topics(const char *name)
{
	return str_nearest(name, topic_setting_names, ARRAY_LEN(topic_setting_names),
			   sizeof(*topic_setting_names));
}

const char *setting_default_on_nodes(const char *of_topics)
{
	for (size_t i = 0; i < ARRAY_LEN(topic_setting_names); i++)
		if (strcmp(topic_setting_names[i].name, of_topics) == 0)
			return topic_setting_names[i].on_nodes;
	return NULL;
}

const char *setting_override_on_topics(const char *of_nodes)
{
	for (const char *name = of_nodes; name; name = setting_stronger(name))
		for (size_t i = 0; i < ARRAY_LEN(topic_setting_names); i++)
			if (topic_setting_names[i].on_nodes &&
			    strcmp(topic_setting_names[i].on_nodes, name) == 0)
				return topic_setting_names[i].name;
	return NULL;
}

const char *setting_stronger(const char *of_nodes)
{
	static const char *const pairs[][2] = {
		{"log.retention.hours", "log.retention.minutes"},
		{"log.retention.minutes", "log.retention.ms"},
		{"log.roll.hours", "log.roll.ms"},
		{"log.roll.jitter.hours", "log.roll.jitter.ms"},
		{"log.dir", "log.dirs"},
	};

	for (size_t i = 0; i < ARRAY_LEN(pairs); i++)
		if (strcmp(pairs[i][0], of_nodes) == 0)
			return pairs[i][1];
	return NULL;
}

/* Caller frees. */
static char *setting_value_bare(const char *value)
{
	char *bare = xstrdup(value), *to = bare;

	for (; *value; value++)
		if (!strchr("[] \t", *value))
			*to++ = *value;
	*to = '\0';
	return bare;
}

static bool setting_numbers_equal(const char *a, const char *b)
{
	char *end_a, *end_b;
	double x = strtod(a, &end_a), y = strtod(b, &end_b);
	int64_t whole_a, whole_b;

	if (str_to_int(a, &whole_a) && str_to_int(b, &whole_b))
		return whole_a == whole_b;
	return *a && *b && !*end_a && !*end_b && x <= y && y <= x;
}

bool setting_values_equal(const char *a, const char *b)
{
	char *x = setting_value_bare(a), *y = setting_value_bare(b);
	bool are = strcasecmp(x, y) == 0 || setting_numbers_equal(x, y);

	free(x);
	free(y);
	return are;
}
