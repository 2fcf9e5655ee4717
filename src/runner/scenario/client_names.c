#include "runner/scenario/client_names.h"

#include "base/str.h"

/* clang-format off */
static const char *const librdkafka_common[] = {
	"allow.auto.create.topics", "api.version.request.timeout.ms", "bootstrap.servers", "broker.address.family",
	"broker.address.ttl", "client.dns.lookup", "client.id", "client.rack", "connections.max.idle.ms", "debug",
	"enable.metrics.push", "max.in.flight", "max.in.flight.requests.per.connection", "message.copy.max.bytes",
	"message.max.bytes", "metadata.max.age.ms", "metadata.recovery.rebootstrap.trigger.ms",
	"metadata.recovery.strategy", "receive.message.max.bytes", "reconnect.backoff.max.ms", "reconnect.backoff.ms",
	"retry.backoff.max.ms", "retry.backoff.ms", "security.protocol", "socket.connection.setup.timeout.ms",
	"socket.keepalive.enable", "socket.max.fails", "socket.nagle.disable", "socket.receive.buffer.bytes",
	"socket.send.buffer.bytes", "socket.timeout.ms", "topic.metadata.propagation.max.ms",
	"topic.metadata.refresh.fast.interval.ms", "topic.metadata.refresh.interval.ms",
	"topic.metadata.refresh.sparse",
};
static const char *const librdkafka_producer[] = {
	"acks", "batch.num.messages", "batch.size", "compression.codec", "compression.level", "compression.type",
	"delivery.timeout.ms", "enable.gapless.guarantee", "enable.idempotence", "linger.ms",
	"message.send.max.retries", "message.timeout.ms", "partitioner", "queue.buffering.backpressure.threshold",
	"queue.buffering.max.kbytes", "queue.buffering.max.messages", "queue.buffering.max.ms", "request.required.acks",
	"request.timeout.ms", "retries", "sticky.partitioning.linger.ms", "transaction.timeout.ms", "transactional.id",
};
static const char *const librdkafka_consumer[] = {
	"auto.commit.interval.ms", "auto.offset.reset", "check.crcs", "coordinator.query.interval.ms",
	"enable.auto.commit", "enable.auto.offset.store", "fetch.error.backoff.ms", "fetch.max.bytes",
	"fetch.message.max.bytes", "fetch.min.bytes", "fetch.queue.backoff.ms", "fetch.wait.max.ms", "group.id",
	"group.instance.id", "group.protocol", "group.remote.assignor", "heartbeat.interval.ms", "isolation.level",
	"max.partition.fetch.bytes", "max.poll.interval.ms", "partition.assignment.strategy",
	"queued.max.messages.kbytes", "queued.min.messages", "session.timeout.ms",
};
/* clang-format on */

static const struct librdkafka_names {
	const char *const *names;
	size_t len;
	enum java_clients clients;
} librdkafka_names[] = {
	{librdkafka_producer, ARRAY_LEN(librdkafka_producer), JAVA_PRODUCER},
	{librdkafka_consumer, ARRAY_LEN(librdkafka_consumer), JAVA_CONSUMER},
	{librdkafka_common, ARRAY_LEN(librdkafka_common), JAVA_BOTH},
};

static const char *const client_synonyms[][2] = {
	{"acks", "request.required.acks"},
	{"compression.type", "compression.codec"},
	{"delivery.timeout.ms", "message.timeout.ms"},
	{"fetch.max.wait.ms", "fetch.wait.max.ms"},
	{"linger.ms", "queue.buffering.max.ms"},
	{"max.in.flight.requests.per.connection", "max.in.flight"},
	{"max.partition.fetch.bytes", "fetch.message.max.bytes"},
	{"retries", "message.send.max.retries"},
};

unsigned client_name_users(const char *name, bool is_java)
{
	const struct java_property *p = java_property_find(name);

	if (is_java)
		return p ? p->clients : 0;
	for (size_t i = 0; i < ARRAY_LEN(librdkafka_names); i++)
		for (size_t k = 0; k < librdkafka_names[i].len; k++)
			if (strcmp(librdkafka_names[i].names[k], name) == 0)
				return librdkafka_names[i].clients;
	return str_starts(name, "ssl.") || str_starts(name, "sasl.") ? JAVA_BOTH : 0;
}

const char *client_name_synonym(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(client_synonyms); i++)
		for (size_t k = 0; k < 2; k++)
			if (strcmp(client_synonyms[i][k], name) == 0)
				return client_synonyms[i][1 - k];
	return name;
}

const char *client_name_nearest(const char *name)
{
	const char *near = java_property_nearest(name);

	for (size_t i = 0; !near && i < ARRAY_LEN(librdkafka_names); i++)
		near = str_nearest(name, librdkafka_names[i].names,
				   librdkafka_names[i].len, sizeof(char *));
	return near;
}
