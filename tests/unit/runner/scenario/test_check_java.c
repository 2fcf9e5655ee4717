/* The properties of `client: java`, against the client in the brokers' image. */
#include "base/mem.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#define WRITES(config) "produce: t, config: {" config "}"
#define READS(config)  "consume: t, group: g, config: {" config "}"
#define NEW            "apache/kafka:4.3.1"
#define OLD            "confluentinc/cp-kafka:7.3.0"

static const struct {
	const char *image, *workload;
	size_t errors;
	const char *said; /* NULL: nothing */
} cases[] = {
	{NEW, WRITES("delivery.timout.ms: 5"), 1, "did you mean 'delivery.timeout.ms'"},
	{NEW, WRITES("socket.timeout.ms: 5"), 1, "no property 'socket.timeout.ms'"},
	{"apache/kafka:latest", WRITES("of.a.later.kafka: 5"), 0, "ignores it"},
	{NEW, WRITES("metric.reporters: a.B, statsd.host: h"), 0, NULL},
	{NEW, WRITES("metric.reporters: a.B, lingr.ms: 1"), 0, "did you mean"},
	{NEW, WRITES("max.poll.records: 5"), 0, "no effect on Java's producer"},
	{NEW, WRITES("partitioner.ignore.keys: true"), 1, "from its key"},
	{NEW, WRITES("partitioner.ignore.keys: false, buffer.memory: 32MiB"), 0, NULL},
	{NEW, WRITES("linger.ms: 0.5"), 1, "whole number"},
	{NEW, WRITES("compression.type: LZ4"), 1, "none|gzip"},
	{NEW, WRITES("delivery.timeout.ms: 30s"), 1, "here 30005"},
	{OLD, WRITES("delivery.timeout.ms: 30s"), 0, NULL},
	{NEW, WRITES("delivery.timeout.ms: 5s, request.timeout.ms: 4s"), 0, NULL},
	{NEW, WRITES("retries: 0"), 1, "idempotent: false"},
	{NEW, WRITES("retries: 0") ", acks: 1", 0, NULL},
	{NEW, WRITES("max.in.flight.requests.per.connection: 6"), 1, "above 5"},
	{OLD, WRITES("retry.backoff.max.ms: 1s"), 0, "from Kafka 3.7 on"},
	{NEW, READS("group.protocol: CONSUMER"), 0, NULL},
	{OLD, READS("group.protocol: CONSUMER"), 1, "from Kafka 3.7 on"},
	{NEW, READS("group.protocol: CONSUMER, session.timeout.ms: 6s"), 1,
	 "the brokers set it"},
	{NEW, READS("group.remote.assignor: range"), 1, "needs 'group.protocol"},
	{NEW, READS("heartbeat.interval.ms: 45s"), 1, "below session.timeout.ms"},
	{NEW, READS("partition.assignment.strategy: cooperative-sticky"), 0, NULL},
	{NEW, READS("partition.assignment.strategy: stiky"), 1, "must be one of"},
	{NEW, READS("auto.offset.reset: smallest"), 1, "earliest"},
	{"apache/kafka-native:4.3.1", "produce: t", 1, "apache/kafka-native has none"},
};

LOOP_TEST(what_the_client_would_ignore_or_die_of_is_reported, ARRAY_LEN(cases))
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\ntopics: {t: {}}\n"
		"workloads: {w: {client: java, %s}}\nphases: [{name: p, for: 10s}]\n",
		cases[_i].workload);
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	struct topology t = {.image = xstrdup(cases[_i].image)};
	struct strbuf said = STRBUF_INIT;
	struct diags d = DIAGS_INIT;
	struct scenario s = {0};

	ck_assert_int_eq(scenario_parse(&s, &src, &d), 0);
	scenario_check_java(&s, &t, &d);
	diags_text(&d, &said);
	ck_assert_uint_eq(diags_count_errors(&d), cases[_i].errors);
	ck_assert_msg(cases[_i].said ? strstr(strbuf_text(&said), cases[_i].said) != NULL
				     : said.len == 0,
		      "%s", strbuf_text(&said));
	strbuf_release(&said);
	diags_release(&d);
	scenario_release(&s);
	topology_release(&t);
	free(text);
}
