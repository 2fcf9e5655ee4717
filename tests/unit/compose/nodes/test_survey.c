/* Which brokers of a file are one cluster. */
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "replace_kit.h"
#include "unit.h"

#define WITH_ZOO(address) \
	"image: cp-kafka, environment: {KAFKA_ZOOKEEPER_CONNECT: '" address "'}"
#define KRAFT(more)                                                                      \
	"image: cp-kafka, environment: {KAFKA_PROCESS_ROLES: 'broker,controller', " more \
	"}"
#define VOTERS(list) KRAFT("KAFKA_CONTROLLER_QUORUM_VOTERS: '" list "'")

static const struct {
	const char *a, *b;
	bool is_one;
} pairs[] = {
	{"image: apache/kafka", "image: apache/kafka", false},
	{WITH_ZOO("zoo:2181"), WITH_ZOO("keeper"), true},
	{WITH_ZOO("192.0.2.1:2181"), WITH_ZOO("192.0.2.1:2181"), true},
	{WITH_ZOO("zoo:2181/east/k"), WITH_ZOO("zoo:2181/west/k"), false},
	{WITH_ZOO("zoo:2181"), WITH_ZOO("other:2181"), false},
	{WITH_ZOO("zoo:2181"), VOTERS("1@b:9093"), false},
	{VOTERS("1@a:9093"), VOTERS("1@a:9093"), true},
	{VOTERS("1@localhost:9093"), VOTERS("1@localhost:9093"), false},
	{KRAFT("KAFKA_NODE_ID: 1"), KRAFT("KAFKA_NODE_ID: 2"), true},
	{KRAFT("KAFKA_NODE_ID: 1"), KRAFT("KAFKA_NODE_ID: 1"), false},
	{"image: redpanda", "image: redpanda, command: 'start --seeds a:33145'", true},
	{"image: redpanda, hostname: redpanda",
	 "image: redpanda, command: redpanda start", false},
	{"links: ['zoo:zk'], " WITH_ZOO("zk:2181"),
	 "links: ['other:zk'], " WITH_ZOO("zk:2181"), false},
	{"image: redpanda", "image: apache/kafka", false},
};

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

LOOP_TEST(two_clusters_are_never_merged, ARRAY_LEN(pairs))
{
	char *text = xasprintf(
		"services:\n  zoo: {image: zookeeper, hostname: keeper}\n"
		"  other: {image: zookeeper, command: start zoo}\n  a: {%s}\n  b: {%s}\n",
		pairs[_i].a, pairs[_i].b);

	compose = compose_parse("/nowhere/proj/compose.yaml", text, strlen(text),
				&kit_opts, NULL);
	ck_assert_msg((compose != NULL) == pairs[_i].is_one, "%s", text);
	if (!compose) {
		kit_plan.kafka = xstrdup("a");
		replace_kit_load(text);
	}
	ck_assert(NOTED(BROKER, "a") && NOTED(BROKER, "b") == pairs[_i].is_one);
	ck_assert(NOTED(OTHER_KAFKA, "b") != pairs[_i].is_one);
	ck_assert(!NOTED(REMOVED, "other"));
	free(text);
}
