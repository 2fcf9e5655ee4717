/* The table of rules, and the durations that follow from Kafka's settings. */
#include "base/mem.h"
#include "model/failures/rules.h"
#include "reference_kit.h"
#include "unit.h"

#include <string.h>

static struct failover_settings s;

static void setup(void)
{
	s = failover_settings_of(KAFKA_4_1);
}

static void is_delay(struct delay d, int64_t least_ms, int64_t most_ms)
{
	ck_assert_int_eq(d.least_ns / NS_PER_MS, least_ms);
	ck_assert_int_eq(d.most_ns / NS_PER_MS, most_ms);
}

SUITE(.setup = setup);

TEST(every_rule_is_complete_and_has_its_own_name)
{
	for (size_t i = 0; i < RULE_COUNT; i++) {
		ck_assert_msg(rules[i].name && *rules[i].when && *rules[i].effect &&
				      *rules[i].source && rules[i].condition,
			      "rule %zu is incomplete", i);
		ck_assert_int_ge(rules[i].support, RULE_SEEN_ONCE);
		for (size_t k = 0; k < i; k++)
			ck_assert_str_ne(rules[i].name, rules[k].name);
	}
}

TEST(a_longest_delay_is_never_shorter_than_the_shortest)
{
	for (size_t i = 0; i < RULE_COUNT; i++) {
		struct delay d = rule_delay((enum rule_id)i, &s);

		ck_assert_int_le(d.least_ns, d.most_ns);
	}
}

TEST(a_dead_broker_leaves_when_its_session_has_ended)
{
	is_delay(rule_delay(RULE_BROKER_FENCED, &s), 7000, 10125);
	s = failover_settings_of(KAFKA_3_9); /* which looks exactly on time */
	is_delay(rule_delay(RULE_BROKER_FENCED, &s), 7000, 9000);
}

TEST(a_shorter_session_shortens_the_wait)
{
	ck_assert(failover_settings_set(&s, "broker.session.timeout.ms", "4000"));
	ck_assert(failover_settings_set(&s, "broker.heartbeat.interval.ms", "1000"));
	is_delay(rule_delay(RULE_BROKER_FENCED, &s), 3000, 4500);
}

TEST(a_crash_of_the_active_controller_adds_an_election)
{
	is_delay(rule_crash_delay(&s, false), 7000, 10125);
	is_delay(rule_crash_delay(&s, true), 10700, 14125);
	ck_assert(
		failover_settings_set(&s, "controller.quorum.fetch.timeout.ms", "4000"));
	is_delay(rule_crash_delay(&s, true), 12400, 16125);
}

TEST(a_slow_machine_lengthens_only_what_depends_on_it)
{
	s.slowness = 2;
	is_delay(rule_delay(RULE_BROKER_STARTS, &s), 1800, 14000);
	is_delay(rule_delay(RULE_BROKER_FENCED, &s), 7000, 10125);
}

TEST(values_that_kafka_would_refuse_change_nothing)
{
	static const char *const bad[] = {"", "0", "-1", "9s", "99999999999"};

	for (size_t i = 0; i < ARRAY_LEN(bad); i++)
		ck_assert(
			!failover_settings_set(&s, "broker.session.timeout.ms", bad[i]));
	ck_assert(!failover_settings_set(&s, "auto.leader.rebalance.enable", "1"));
	ck_assert(!failover_settings_set(&s, "log.dirs", "/data"));
	ck_assert_int_eq(s.session_ns, 9 * NS_PER_S);
	ck_assert_int_eq(s.balances_leaders, 1);
	ck_assert(failover_settings_set(&s, "auto.leader.rebalance.enable", "False"));
	ck_assert_int_eq(s.balances_leaders, 0);
}

TEST(the_version_is_read_from_the_image)
{
	static const struct {
		const char *text;
		enum kafka_series series;
	} cases[] = {{"apache/kafka:3.9.1", KAFKA_3_9},
		     {"mirror/broker:4.0.0", KAFKA_4_0},
		     {"confluentinc/cp-kafka:7.9.1", KAFKA_3_9},
		     {"apache/kafka:4.0", KAFKA_4_0},
		     {"apache/kafka:4.3.1", KAFKA_4_1},
		     {"localhost:5000/kafka", KAFKA_4_1},
		     {NULL, KAFKA_4_1}};

	for (size_t i = 0; i < ARRAY_LEN(cases); i++) {
		struct node node = {.id = 1, .roles = ROLE_BROKER};
		struct topology t = {.image = xstrdup_or_null(cases[i].text),
				     .nodes = &node,
				     .len = 1};
		struct effective_settings all = {0};

		effective_settings_add_image(&all, &t);
		ck_assert_int_eq(failover_settings_from(&all).series, cases[i].series);
		effective_settings_release(&all);
		free(t.image);
	}
	ck_assert(!failover_settings_of(KAFKA_4_0).has_elr);
	ck_assert(failover_settings_of(KAFKA_4_1).has_elr);
}

TEST(the_manual_has_the_table_of_rules)
{
	struct strbuf text = STRBUF_INIT;

	rules_markdown(&text);
	reference_block("docs/reference/prediction-rules.md", "rules",
			strbuf_text(&text));
	strbuf_release(&text);
}
