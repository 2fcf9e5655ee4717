/* What the files show about the start of Kafka and the place of its data. */
#include "base/mem.h"
#include "compose/nodes/container_habits.h"
#include "compose_kit.h"
#include "unit.h"

static const struct {
	const char *keys;
	bool lacks_exec, lacks_volume;
} habit_cases[] = {
	{"", false, true},
	{"      KAFKA_LOG_DIRS: /var/lib/kafka/data", false, false},
	{"    command: [bash, -c, '/etc/kafka/docker/run; exit']", true, true},
	{"    entrypoint: [/bin/sh, -ec]\n    command: ['bin/kafka-server-start.sh f & wait']",
	 true, true},
	{"    command: [bash, -c, 'sleep 1 && /etc/kafka/docker/run']", false, true},
	{"    command: [bash, -c, 'exec /etc/kafka/docker/run; exit']", false, true},
	{"    command: [bash, -c, 'trap stop TERM; /etc/kafka/docker/run & wait']", false,
	 true},
	{"    command: [bash, -c, 'chmod +x /etc/kafka/docker/run; /unknown.sh']", false,
	 true},
	{"    volumes: ['./x:/tmp/kafka-logs']", false, false},
	{"      KAFKA_LOG_DIRS: /d/a,/d/b\n    volumes: ['./x:/d']", false, false},
	{"      KAFKA_LOG_DIRS: /d/a,/e\n    volumes: ['./x:/d']", false, true},
	{"      KAFKA_LOG_DIRS: /d\n    volumes: ['./x:/var/lib/kafka/data']", false,
	 true},
};

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(start_and_data_are_read_from_the_service, ARRAY_LEN(habit_cases))
{
	char *text = xasprintf("services:\n" COMPOSE_NODE "%s\n", habit_cases[_i].keys);
	const struct service *s = compose_service(compose_kit_load(text, NULL), "kafka1");

	ck_assert_int_eq(service_starts_without_exec(s), habit_cases[_i].lacks_exec);
	ck_assert_int_eq(service_lacks_data_volume(s), habit_cases[_i].lacks_volume);
	free(text);
}
