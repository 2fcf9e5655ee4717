#include "runner/scenario/java_properties.h"

#include "base/mem.h"
#include "base/str.h"

#include <fnmatch.h>

#define TEXT              0, 0, NULL, false
#define NUMBER(min, max)  min, max, NULL, false
#define ONE_OF(choices)   0, 0, choices, false
#define ANY_CASE(choices) 0, 0, choices, true

/* As ProducerConfig.configDef() and ConsumerConfig.configDef() list them. load/drivers/java_consumer.c makes classes of
 * librdkafka's names of assignors. */
static const struct java_property java_properties[] = {
	{"acks", JAVA_PRODUCER, 0, ONE_OF("all|-1|0|1")},
	{"allow.auto.create.topics", JAVA_CONSUMER, 0, ANY_CASE("true|false")},
	{"auto.commit.interval.ms", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"auto.include.jmx.reporter", JAVA_BOTH, 304, ANY_CASE("true|false")},
	{"auto.offset.reset", JAVA_CONSUMER, 0,
	 ONE_OF("latest|earliest|none|by_duration:P*")},
	{"batch.size", JAVA_PRODUCER, 0, NUMBER(0, INT32_MAX)},
	{"bootstrap.resolve.timeout.ms", JAVA_BOTH, 404, NUMBER(0, INT64_MAX)},
	{"bootstrap.servers", JAVA_BOTH, 0, TEXT},
	{"buffer.memory", JAVA_PRODUCER, 0, NUMBER(0, INT64_MAX)},
	{"buffer.memory.allocation.strategy", JAVA_PRODUCER, 404,
	 ANY_CASE("full|incremental")},
	{"check.crcs", JAVA_CONSUMER, 0, ANY_CASE("true|false")},
	{"client.dns.lookup", JAVA_BOTH, 0,
	 ONE_OF("use_all_dns_ips|resolve_canonical_bootstrap_servers_only")},
	{"client.id", JAVA_BOTH, 0, TEXT},
	{"client.rack", JAVA_BOTH, 0, TEXT},
	{"compression.gzip.level", JAVA_PRODUCER, 308, NUMBER(-1, 9)},
	{"compression.lz4.level", JAVA_PRODUCER, 308, NUMBER(1, 17)},
	{"compression.type", JAVA_PRODUCER, 0, ONE_OF("none|gzip|snappy|lz4|zstd")},
	{"compression.zstd.level", JAVA_PRODUCER, 308, NUMBER(-131072, 22)},
	{"config.providers", JAVA_BOTH, 0, TEXT},
	{"connections.max.idle.ms", JAVA_BOTH, 0, NUMBER(INT64_MIN, INT64_MAX)},
	{"default.api.timeout.ms", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"delivery.timeout.ms", JAVA_PRODUCER, 0, NUMBER(0, INT32_MAX)},
	{"enable.auto.commit", JAVA_CONSUMER, 0, ANY_CASE("true|false")},
	{"enable.idempotence", JAVA_PRODUCER, 0, ANY_CASE("true|false")},
	{"enable.metrics.push", JAVA_BOTH, 307, ANY_CASE("true|false")},
	{"exclude.internal.topics", JAVA_CONSUMER, 0, ANY_CASE("true|false")},
	{"fetch.max.bytes", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"fetch.max.wait.ms", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"fetch.min.bytes", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"group.id", JAVA_CONSUMER, 0, TEXT},
	{"group.instance.id", JAVA_CONSUMER, 0, TEXT},
	{"group.protocol", JAVA_CONSUMER, 307, ANY_CASE("consumer|classic")},
	{"group.remote.assignor", JAVA_CONSUMER, 307, TEXT},
	{"heartbeat.interval.ms", JAVA_CONSUMER, 0, NUMBER(INT32_MIN, INT32_MAX)},
	{"interceptor.classes", JAVA_BOTH, 0, TEXT},
	{"internal.leave.group.on.close", JAVA_CONSUMER, 0, ANY_CASE("true|false")},
	{"internal.throw.on.fetch.stable.offset.unsupported", JAVA_CONSUMER, 0,
	 ANY_CASE("true|false")},
	{"isolation.level", JAVA_CONSUMER, 0, ONE_OF("read_committed|read_uncommitted")},
	{"key.deserializer", JAVA_CONSUMER, 0, TEXT},
	{"key.serializer", JAVA_PRODUCER, 0, TEXT},
	{"linger.ms", JAVA_PRODUCER, 0, NUMBER(0, INT64_MAX)},
	{"max.block.ms", JAVA_PRODUCER, 0, NUMBER(0, INT64_MAX)},
	{"max.in.flight.requests.per.connection", JAVA_PRODUCER, 0, NUMBER(1, INT32_MAX)},
	{"max.partition.fetch.bytes", JAVA_CONSUMER, 0, NUMBER(0, INT32_MAX)},
	{"max.poll.interval.ms", JAVA_CONSUMER, 0, NUMBER(1, INT32_MAX)},
	{"max.poll.records", JAVA_CONSUMER, 0, NUMBER(1, INT32_MAX)},
	{"max.request.size", JAVA_PRODUCER, 0, NUMBER(0, INT32_MAX)},
	{"metadata.cluster.check.enable", JAVA_BOTH, 404, ANY_CASE("true|false")},
	{"metadata.max.age.ms", JAVA_BOTH, 0, NUMBER(0, INT64_MAX)},
	{"metadata.max.idle.ms", JAVA_PRODUCER, 0, NUMBER(5000, INT64_MAX)},
	{"metadata.recovery.rebootstrap.trigger.ms", JAVA_BOTH, 400,
	 NUMBER(0, INT64_MAX)},
	{"metadata.recovery.strategy", JAVA_BOTH, 308, ANY_CASE("rebootstrap|none")},
	{"metric.reporters", JAVA_BOTH, 0, TEXT},
	{"metrics.num.samples", JAVA_BOTH, 0, NUMBER(1, INT32_MAX)},
	{"metrics.recording.level", JAVA_BOTH, 0, ONE_OF("INFO|DEBUG|TRACE")},
	{"metrics.sample.window.ms", JAVA_BOTH, 0, NUMBER(0, INT64_MAX)},
	{"partition.assignment.strategy", JAVA_CONSUMER, 0,
	 ONE_OF("range|roundrobin|range,roundrobin|cooperative-sticky|*.*")},
	{"partitioner.adaptive.partitioning.enable", JAVA_PRODUCER, 0,
	 ANY_CASE("true|false")},
	{"partitioner.availability.timeout.ms", JAVA_PRODUCER, 0, NUMBER(0, INT64_MAX)},
	{"partitioner.class", JAVA_PRODUCER, 0, TEXT},
	{"partitioner.ignore.keys", JAVA_PRODUCER, 0, ANY_CASE("true|false")},
	{"partitioner.rack.aware", JAVA_PRODUCER, 404, ANY_CASE("true|false")},
	{"receive.buffer.bytes", JAVA_BOTH, 0, NUMBER(-1, INT32_MAX)},
	{"reconnect.backoff.max.ms", JAVA_BOTH, 0, NUMBER(0, INT64_MAX)},
	{"reconnect.backoff.ms", JAVA_BOTH, 0, NUMBER(0, INT64_MAX)},
	{"request.timeout.ms", JAVA_BOTH, 0, NUMBER(0, INT32_MAX)},
	{"retries", JAVA_PRODUCER, 0, NUMBER(0, INT32_MAX)},
	{"retry.backoff.max.ms", JAVA_BOTH, 307, NUMBER(0, INT64_MAX)},
	{"retry.backoff.ms", JAVA_BOTH, 0, NUMBER(0, INT64_MAX)},
	{"sasl.client.callback.handler.class", JAVA_BOTH, 0, TEXT},
	{"sasl.jaas.config", JAVA_BOTH, 0, TEXT},
	{"sasl.kerberos.kinit.cmd", JAVA_BOTH, 0, TEXT},
	{"sasl.kerberos.min.time.before.relogin", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.kerberos.service.name", JAVA_BOTH, 0, TEXT},
	{"sasl.kerberos.ticket.renew.jitter", JAVA_BOTH, 0, TEXT},
	{"sasl.kerberos.ticket.renew.window.factor", JAVA_BOTH, 0, TEXT},
	{"sasl.login.callback.handler.class", JAVA_BOTH, 0, TEXT},
	{"sasl.login.class", JAVA_BOTH, 0, TEXT},
	{"sasl.login.connect.timeout.ms", JAVA_BOTH, 0, NUMBER(INT32_MIN, INT32_MAX)},
	{"sasl.login.read.timeout.ms", JAVA_BOTH, 0, NUMBER(INT32_MIN, INT32_MAX)},
	{"sasl.login.refresh.buffer.seconds", JAVA_BOTH, 0, NUMBER(0, 3600)},
	{"sasl.login.refresh.min.period.seconds", JAVA_BOTH, 0, NUMBER(0, 900)},
	{"sasl.login.refresh.window.factor", JAVA_BOTH, 0, TEXT},
	{"sasl.login.refresh.window.jitter", JAVA_BOTH, 0, TEXT},
	{"sasl.login.retry.backoff.max.ms", JAVA_BOTH, 0, NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.login.retry.backoff.ms", JAVA_BOTH, 0, NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.mechanism", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.allow.unverified.audience", JAVA_BOTH, 404,
	 ANY_CASE("true|false")},
	{"sasl.oauthbearer.allow.unverified.issuer", JAVA_BOTH, 404,
	 ANY_CASE("true|false")},
	{"sasl.oauthbearer.assertion.algorithm", JAVA_BOTH, 401, ANY_CASE("es256|rs256")},
	{"sasl.oauthbearer.assertion.claim.aud", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.claim.exp.seconds", JAVA_BOTH, 401,
	 NUMBER(0, 86400)},
	{"sasl.oauthbearer.assertion.claim.iss", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.claim.jti.include", JAVA_BOTH, 401,
	 ANY_CASE("true|false")},
	{"sasl.oauthbearer.assertion.claim.nbf.seconds", JAVA_BOTH, 401, NUMBER(0, 3600)},
	{"sasl.oauthbearer.assertion.claim.sub", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.file", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.private.key.file", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.private.key.passphrase", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.assertion.template.file", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.client.credentials.client.id", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.client.credentials.client.secret", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.clock.skew.seconds", JAVA_BOTH, 0,
	 NUMBER(INT32_MIN, INT32_MAX)},
	{"sasl.oauthbearer.expected.audience", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.expected.issuer", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.header.urlencode", JAVA_BOTH, 309, ANY_CASE("true|false")},
	{"sasl.oauthbearer.jwks.endpoint.refresh.ms", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"sasl.oauthbearer.jwks.endpoint.url", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.jwt.retriever.class", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.jwt.validator.class", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.scope", JAVA_BOTH, 401, TEXT},
	{"sasl.oauthbearer.scope.claim.name", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.sub.claim.name", JAVA_BOTH, 0, TEXT},
	{"sasl.oauthbearer.token.endpoint.url", JAVA_BOTH, 0, TEXT},
	{"security.protocol", JAVA_BOTH, 0,
	 ANY_CASE("sasl_ssl|plaintext|ssl|sasl_plaintext")},
	{"security.providers", JAVA_BOTH, 0, TEXT},
	{"send.buffer.bytes", JAVA_BOTH, 0, NUMBER(-1, INT32_MAX)},
	{"session.timeout.ms", JAVA_CONSUMER, 0, NUMBER(INT32_MIN, INT32_MAX)},
	{"socket.connection.setup.timeout.max.ms", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"socket.connection.setup.timeout.ms", JAVA_BOTH, 0,
	 NUMBER(INT64_MIN, INT64_MAX)},
	{"ssl.cipher.suites", JAVA_BOTH, 0, TEXT},
	{"ssl.enabled.protocols", JAVA_BOTH, 0, TEXT},
	{"ssl.endpoint.identification.algorithm", JAVA_BOTH, 0, TEXT},
	{"ssl.engine.factory.class", JAVA_BOTH, 0, TEXT},
	{"ssl.key.password", JAVA_BOTH, 0, TEXT},
	{"ssl.keymanager.algorithm", JAVA_BOTH, 0, TEXT},
	{"ssl.keystore.certificate.chain", JAVA_BOTH, 0, TEXT},
	{"ssl.keystore.key", JAVA_BOTH, 0, TEXT},
	{"ssl.keystore.location", JAVA_BOTH, 0, TEXT},
	{"ssl.keystore.password", JAVA_BOTH, 0, TEXT},
	{"ssl.keystore.type", JAVA_BOTH, 0, TEXT},
	{"ssl.protocol", JAVA_BOTH, 0, TEXT},
	{"ssl.provider", JAVA_BOTH, 0, TEXT},
	{"ssl.secure.random.implementation", JAVA_BOTH, 0, TEXT},
	{"ssl.trustmanager.algorithm", JAVA_BOTH, 0, TEXT},
	{"ssl.truststore.certificates", JAVA_BOTH, 0, TEXT},
	{"ssl.truststore.location", JAVA_BOTH, 0, TEXT},
	{"ssl.truststore.password", JAVA_BOTH, 0, TEXT},
	{"ssl.truststore.type", JAVA_BOTH, 0, TEXT},
	{"transaction.timeout.ms", JAVA_PRODUCER, 0, NUMBER(INT32_MIN, INT32_MAX)},
	{"transaction.two.phase.commit.enable", JAVA_PRODUCER, 401,
	 ANY_CASE("true|false")},
	{"transactional.id", JAVA_PRODUCER, 0, TEXT},
	{"value.deserializer", JAVA_CONSUMER, 0, TEXT},
	{"value.serializer", JAVA_PRODUCER, 0, TEXT},
};

const struct java_property *java_property_find(const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(java_properties); i++)
		if (strcmp(java_properties[i].name, name) == 0)
			return &java_properties[i];
	return NULL;
}

const char *java_property_nearest(const char *name)
{
	return str_nearest(name, java_properties, ARRAY_LEN(java_properties),
			   sizeof(*java_properties));
}

static bool java_is_choice(const struct java_property *p, const char *value)
{
	char *all = xstrdup(p->choices), *rest = all;
	bool found = false;

	for (const char *choice; !found && (choice = strsep(&rest, "|"));)
		found = (p->is_any_case ? strcasecmp(choice, value)
					: fnmatch(choice, value, 0)) == 0;
	free(all);
	return found;
}

bool java_property_takes(const struct java_property *p, const char *value)
{
	int64_t n;

	if (p->choices)
		return java_is_choice(p, value);
	return p->min == p->max || (str_to_int(value, &n) && n >= p->min && n <= p->max);
}
