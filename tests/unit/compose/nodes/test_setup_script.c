/* Which scripts do the same in Apache's image. */
#include "compose/nodes/setup_script.h"

#include "replace_kit.h"
#include "unit.h"

static const struct {
	const char *shell, *script;
	bool is_portable;
} scripts[] = {
	{"sh",
	 "# it's a comment\nkafka-topics --list \\\n --x >/dev/null 2>&1 && echo 'curl; jq'",
	 true},
	{"sh", "for t in a b; do /usr/bin/kafka-topics --topic \"$t\" || exit 1; done",
	 true},
	{"sh", "make() { kafka-topics $1; }\nmake a; n=$((1 + 2)); tail -f /dev/null",
	 true},
	{"sh",
	 "until [ \"$(bin/kafka-topics.sh --list | wc -l)\" = 2 ]; do sleep 1; done",
	 true},
	{"bash", "all=(a b); for t in \"${all[@]}\"; do kafka-topics $t; done", true},
	{"sh", "all=(a b); kafka-topics", false},
	{"sh", "kafka-topics --command-config admin.properties", false},
	{"sh", "kafka-topics --zookeeper z --alter --config a=1", false},
	{"sh", "echo nothing of Kafka", false},
	{"sh", "kafka-topics --topic \"$(curl names)\"", false},
	{"sh", "kafka-topics --topic `uuidgen`", false},
	{"sh", "kafka-topics --command-config=/etc/kafka/client.properties", false},
	{"sh", "kafka-topics >/var/log/topics", false},
	{"sh", "kafka-topics; /wait-for-it.sh", false},
	{"sh", "kafka-topics; echo ruok | nc zookeeper 2181", false},
	{"sh", "kafka-topics; bash -c 'python3 x'", false},
	{"sh", "kafka-topics 'open", false},
	{"sh", "kafka-topics $($($($($($($($($($($($($($($($($($(", false},
};

SUITE(.setup = replace_kit_open, .teardown = replace_kit_close);

LOOP_TEST(only_what_is_known_to_be_there_counts, ARRAY_LEN(scripts))
{
	struct service s = {0};
	struct setup_needs needs = {0};

	text_list_add(&s.spec.cmd, scripts[_i].shell);
	text_list_add(&s.spec.cmd, "-ec");
	text_list_add(&s.spec.cmd, scripts[_i].script);
	ck_assert_msg(setup_is_portable(&s, &needs) == scripts[_i].is_portable, "%s",
		      scripts[_i].script);
	text_list_release(&needs.tools);
	service_release(&s);
}
