/* Each rule at work in a small scenario: its outage, its time, its reason. */
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "predict/simulation/forecast.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#include <string.h>

enum { DRAWS = 32, ANY = -1 };

/* The last phase of a scenario, with one workload `w` on topic t. Limits in ms; ANY: any value. */
struct rule_case {
	enum rule_id rule;
	const char *compose;  /* "combined-3" */
	const char *workload; /* "{produce: t, rate: 100/s}" */
	const char *phases;
	int least, most; /* longest outage of a partition, over all simulations */
	int length_least, length_most; /* of the phase */
	bool is_reason;                /* the rule is named as the reason of the outage */
};

#define WRITE   "{produce: t, rate: 100/s}"
#define WRITE_1 "{produce: t, rate: 100/s, acks: 1}"
#define KILL_ONE \
	"[{name: p, for: 25s, do: [kill: random 1 of brokers except controller]}]"

#define TRANSACTIONS "{produce: t, rate: 100/s, transactional: true}"
#define GROUP        "{consume: t, group: g, members: 3}"
#define JAVA_WRITE   "{produce: t, rate: 100/s, client: java}"
#define JAVA_GROUP   "{consume: t, group: g, client: java}"

static const struct rule_case cases[] = {
	{RULE_MAJORITY, "combined-3", "{ask: admin, every: 500ms}",
	 "[{name: p, for: 20s, do: [kill: majority]}]", 15000, ANY, ANY, ANY, false},
	{RULE_CONTROLLER_FAILS, "combined-3", WRITE,
	 "[{name: a, for: 2s}, {name: p, do: [kill: controller, wait: {quorum: absent}], settle: false, until: {quorum: present, timeout: 30s}}]",
	 ANY, ANY, 1600, 4500, false},
	{RULE_CONTROLLER_STOPS, "dedicated-3c3b", WRITE,
	 "[{name: a, do: [stop: controller], until: {quorum: present, timeout: 9s}}, {name: p, for: 5s}]",
	 0, 0, ANY, ANY, false},
	{RULE_CONTROLLER_STAYS, "dedicated-3c3b", "{ask: admin, every: 500ms}",
	 "[{name: p, for: 8s, do: [partition: {node: controller, for: 500ms}]}]", 0, 3100,
	 ANY, ANY, false},
	{RULE_MAJORITY_RETURNS, "combined-3", WRITE,
	 "[{name: a, for: 20s, do: [kill: majority]}, {name: p, do: [start: stopped], until: {quorum: present, timeout: 60s}}]",
	 ANY, ANY, 1200, 10000, false},
	{RULE_SESSIONS_RESTART, "combined-3", WRITE,
	 "[{name: p, for: 25s, do: [kill: controller]}]", 10500, 17000, ANY, ANY, false},
	{RULE_BROKER_FENCED, "combined-3", WRITE, KILL_ONE, 6900, 12500, ANY, ANY, false},
	{RULE_BROKER_STOPS, "combined-3", WRITE,
	 "[{name: p, for: 15s, do: [stop: random 1 of brokers except controller]}]", 0,
	 3000, ANY, ANY, false},
	{RULE_STOP_TAKES, "combined-3", WRITE,
	 "[{name: p, for: 100ms, do: [stop: random 1 of brokers except controller]}]",
	 ANY, ANY, 400, 4200, false},
	{RULE_STOP_HANGS, "dedicated-1c3b", WRITE,
	 "[{name: a, for: 3s, do: [stop: controllers]}, {name: p, for: 5s, settle: false, do: [stop: {node: random 1 of brokers, timeout: 7s}]}]",
	 0, 500, 7000, 7500, false},
	{RULE_VOTER_STARTS, "dedicated-1c3b", "{ask: admin, every: 500ms}",
	 "[{name: a, for: 3s, do: [stop: controllers]}, {name: p, do: [start: stopped], until: {quorum: present, timeout: 30s}}]",
	 ANY, ANY, 1200, 6200, false},
	{RULE_BROKER_STARTS, "combined-3", WRITE,
	 "[{name: a, for: 30s, do: [stop: minority]}, {name: p, do: [start: stopped], until: {nodes: up, timeout: 30s}}]",
	 ANY, ANY, 1700, 7300, false},
	{RULE_OLD_SESSION, "combined-3", "{ask: metadata, topic: t, every: 500ms}",
	 "[{name: p, for: 30s, do: [kill: {node: random 1 of brokers except controller, for: 1s}]}]",
	 7000, 14000, ANY, ANY, false},
	{RULE_NEW_DISK, "combined-3", WRITE,
	 "[{name: p, for: 15s, do: [wipe-disk: random 1 of brokers except controller]}]",
	 2000, 8000, ANY, ANY, false},
	{RULE_NEXT_LEADER, "combined-3", WRITE_1,
	 "[{name: a, for: 15s, do: [kill: leader of t/0]}, {name: p, for: 5s}]", 0, 1500,
	 ANY, ANY, false},
	{RULE_REPLICA_LAGS, "dedicated-1c3b", "{produce: t, partition: 0, rate: 100/s}",
	 "[{name: p, for: 60s, do: [partition: {node: random 1 of followers of t/0, from: leader of t/0}]}]",
	 28000, 48000, ANY, ANY, false},
	{RULE_REPLICA_RETURNS, "combined-3", WRITE,
	 "[{name: a, for: 30s, do: [stop: minority]}, {name: p, do: [start: stopped], until: {isr: full, timeout: 30s}}]",
	 ANY, ANY, 1800, 9000, false},
	{RULE_REPLICA_RETRIES, "combined-5", WRITE,
	 "[{name: p, for: 10s, do: [stop: leader of t/0]}]", 0, 2800, ANY, ANY, true},
	{RULE_OLD_CONTROLLER, "combined-3", "{ask: describe, every: 500ms}",
	 "[{name: a, for: 1s, do: [kill: controller]}, {name: p, for: 3s, do: [wait: {quorum: present}]}, {name: q, for: 4s}]",
	 2000, ANY, ANY, ANY, false},
	{RULE_LEADERS_BALANCED, "combined-3", WRITE,
	 "[{name: a, for: 12s, do: [stop: minority]}, {name: b, do: [start: stopped], until: {isr: full, timeout: 60s}}, "
	 "{name: p, until: {leaders: preferred, timeout: 60s}}]",
	 ANY, ANY, 0, 5100, false},
	{RULE_NO_LEADER, "combined-3", WRITE_1,
	 "[{name: p, for: 25s, do: [kill: leader of t/0]}]", 6900, 17000, ANY, ANY, true},
	{RULE_BELOW_MIN_ISR, "dedicated-1c3b", WRITE,
	 "[{name: a, for: 5s, do: [stop: random 2 of brokers]}, {name: p, for: 10s}]",
	 9900, 10100, ANY, ANY, true},
	{RULE_SILENT_REPLICA, "combined-3", WRITE, KILL_ONE, 6900, 12500, ANY, ANY, true},
	{RULE_READ_BELOW_MIN_ISR, "dedicated-1c3b", "{consume: t}, x: " WRITE_1,
	 "[{name: a, for: 5s, do: [stop: random 2 of brokers]}, {name: p, for: 10s}]",
	 9900, 10100, ANY, ANY, true},
	{RULE_READ_AWAITS_REPLICA, "combined-3", "{consume: t}, x: " WRITE_1, KILL_ONE,
	 6900, 13500, ANY, ANY, true},
	{RULE_NO_CONTROLLER, "dedicated-1c3b", "{ask: admin, every: 500ms}",
	 "[{name: p, for: 10s, do: [stop: controllers]}]", 9000, ANY, ANY, ANY, true},
	{RULE_BROKER_DOWN, "combined-3", "{ask: metadata, topic: t, every: 500ms}",
	 "[{name: p, for: 10s, do: [stop: minority]}]", 5500, ANY, ANY, ANY, true},
	{RULE_NO_COORDINATOR, "dedicated-1c3b", "{ask: group, topic: t, every: 500ms}",
	 "[{name: p, for: 10s, do: [kill: brokers]}]", 9000, ANY, ANY, ANY, true},
	{RULE_MEMBER_KILLED, "combined-3", GROUP,
	 "[{name: p, do: [kill-client: {workload: w, member: 1}], until: {served: all, timeout: 90s}}]",
	 39000, 49000, 41000, 53000, true},
	{RULE_MEMBER_STOPS, "combined-3", GROUP,
	 "[{name: p, for: 9s, do: [stop-client: {workload: w, member: 1}]}]", 0, 3500,
	 ANY, ANY, true},
	{RULE_MEMBER_JOINS, "combined-3", GROUP,
	 "[{name: a, for: 60s, do: [kill-client: {workload: w, member: 1}]}, {name: p, for: 9s, do: [start-client: w]}]",
	 0, 5500, ANY, ANY, true},
	{RULE_MEMBER_STOPS, "combined-3", GROUP,
	 "[{name: p, for: 9s, do: [scale-group: {workload: w, members: 1}]}]", 0, 3500,
	 ANY, ANY, true},
	{RULE_MEMBER_JOINS, "combined-3", GROUP,
	 "[{name: p, for: 9s, do: [scale-group: {workload: w, members: 4}]}]", 0, 3500,
	 ANY, ANY, true},
	{RULE_MEMBER_JOINS, "combined-3", GROUP,
	 "[{name: a, for: 9s, do: [scale-group: {workload: w, members: 2, for: 10s}]}, {name: p, for: 9s}]",
	 0, 3500, ANY, ANY, true},
	{RULE_STATIC_MEMBER, "combined-3",
	 "{consume: t, group: g, members: 3, config: {group.instance.id: i}}",
	 "[{name: p, for: 15s, do: [kill-client: {workload: w, member: 1, for: 5s}]}]",
	 4900, 7000, ANY, ANY, true},
	{RULE_READER_AWAY, "combined-3",
	 "{consume: t, group: g, members: 3, client: java}",
	 "[{name: p, do: [pause-client: {workload: w, member: 1}], until: {served: all, timeout: 90s}}]",
	 39000, 49000, 41000, 53000, true},
	{RULE_COMMIT_WAITS, "dedicated-1c3b", TRANSACTIONS,
	 "[{name: p, for: 5s, do: [kill: replicas of __transaction_state/0]}]", 4000, ANY,
	 ANY, ANY, false},
	{RULE_WHOLE_TRANSACTION, "combined-3", TRANSACTIONS,
	 "[{name: p, for: 25s, do: [kill: random 1 of brokers except coordinator of w]}]",
	 6900, 18000, ANY, ANY, false},
	{RULE_STALE_LEADER, "combined-5", WRITE,
	 "[{name: a, for: 12s, do: [partition: leader of t/0]}, {name: p, for: 10s}]",
	 9900, 10100, ANY, ANY, true},
	{RULE_STALE_LEADER, "combined-5",
	 "{produce: t, rate: 100/s, config: {socket.timeout.ms: 20000}}",
	 "[{name: p, for: 50s, do: [partition: leader of t/0]}]", 19500, 23000, ANY, ANY,
	 false},
	{RULE_CONNECTIONS_RETRY, "combined-3", WRITE,
	 "[{name: a, for: 16s, do: [partition: {node: random 1 of brokers except controller, for: 15s}]}, {name: p, for: 20s}]",
	 5000, 16000, ANY, ANY, false},
	{RULE_RETURNING_REPLICA, "combined-3", WRITE,
	 "[{name: a, for: 16s, do: [partition: {node: random 1 of brokers except controller, for: 15s}]}, {name: p, for: 20s}]",
	 5000, 16000, ANY, ANY, true},
	{RULE_PRODUCER_MOVES, "combined-3", WRITE_1,
	 "[{name: p, for: 10s, do: [stop: leader of t/0]}]", 0, 3000, ANY, ANY, true},
	{RULE_CONSUMER_MOVES, "combined-3", "{consume: t}",
	 "[{name: p, for: 10s, do: [stop: leader of t/0]}]", 0, 3000, ANY, ANY, false},
	{RULE_FROZEN_LEADER, "combined-3", WRITE_1,
	 "[{name: p, for: 30s, do: [pause: {node: leader of t/0, for: 20s}]}]", 19500,
	 23000, ANY, ANY, true},
	{RULE_FROZEN_LEADER, "combined-3", JAVA_WRITE,
	 "[{name: p, for: 50s, do: [pause: {node: leader of t/0, for: 45s}]}]", 29500,
	 33000, ANY, ANY, true},
	{RULE_JAVA_PRODUCER_MOVES, "combined-3",
	 "{produce: t, rate: 100/s, client: java, acks: 1}",
	 "[{name: p, for: 10s, do: [stop: leader of t/0]}]", 0, 600, ANY, ANY, true},
	{RULE_DISK_FULL, "small-disks-3", WRITE_1,
	 "[{name: p, for: 25s, do: [fill-disk: {node: leader of t/0, leave: 0B}]}]", 6900,
	 17000, ANY, ANY, false},
	{RULE_REQUEST_REPEATED, "dedicated-1c3b",
	 "{ask: admin, every: 500ms, timeout: 3s}",
	 "[{name: p, for: 20s, do: [pause: kafka1]}]", 2900, 6600, ANY, ANY, false},
	{RULE_NO_MEMBER, "combined-3", GROUP,
	 "[{name: a, for: 60s, do: [kill-client: w]}, {name: p, for: 10s}]", 9900, 10100,
	 ANY, ANY, true},
	{RULE_NO_MEMBER, "combined-3", GROUP,
	 "[{name: a, for: 9s, do: [pause-client: w]}, {name: p, for: 9s, do: [heal]}]", 0,
	 300, ANY, ANY, false},
	{RULE_SESSION_EXPIRES, "dedicated-1c3b",
	 "{consume: t, group: g, config: {session.timeout.ms: 6000}}",
	 "[{name: a, for: 7s, do: [partition: {node: coordinator of g, from: clients}]}, {name: p, for: 9s}]",
	 8900, 9100, ANY, ANY, true},
	{RULE_OPEN_TRANSACTION, "combined-3", GROUP ", x: " TRANSACTIONS,
	 "[{name: p, for: 20s, do: [pause-client: {workload: x, for: 10s}]}]", 0, 10300,
	 ANY, ANY, true},
	{RULE_NO_BOOTSTRAP, "dedicated-1c3b",
	 "{produce: t, rate: 100/s, bootstrap: kafka1}",
	 "[{name: a, for: 9s, do: [stop: kafka1, kill-client: {workload: w, for: 1s}]}, {name: p, for: 9s}]",
	 8900, 9100, ANY, ANY, true},
	{RULE_NO_BOOTSTRAP, "dedicated-1c3b",
	 "{produce: t, rate: 100/s, bootstrap: kafka1}",
	 "[{name: a, for: 9s, do: [stop: kafka1]}, {name: p, for: 9s}]", 0, 0, ANY, ANY,
	 false},
	{RULE_CONGESTED_LINK, "combined-3", WRITE,
	 "[{name: p, for: 6s, do: [rate: {node: minority, per_second: 4KiB}]}]", 0, 6000,
	 ANY, ANY, true},
	{RULE_JAVA_TIMES_OUT, "combined-3", JAVA_WRITE,
	 "[{name: p, for: 50s, do: [disconnect: {node: leader of t/0, for: 45s}]}]",
	 29500, 33000, ANY, ANY, true},
	{RULE_JAVA_CONSUMER_WAITS, "combined-3", JAVA_GROUP,
	 "[{name: p, for: 60s, do: [kill: leader of t/0]}]", 4000, 30500, ANY, ANY, true},
	{RULE_JAVA_CONSUMER_MOVES, "combined-3", JAVA_GROUP,
	 "[{name: p, for: 15s, do: [stop: leader of t/0]}]", 0, 1500, ANY, ANY, true},
};

/* ---- what a scenario is made of ---- */

static struct scenario scenario;
static struct compose *compose;
static struct failover_settings settings;
static struct forecast forecast;
static const struct node_traits *traits; /* NULL: no racks */

static void setup(void)
{
	settings = failover_settings_of(KAFKA_4_1);
	settings.offsets_partitions = 5;
	settings.balance_check_ns = 5 * NS_PER_S;
	settings.balances_leaders = 0;
	scenario = (struct scenario){0};
	forecast = (struct forecast){0};
	compose = NULL;
	traits = NULL;
}

static void teardown(void)
{
	forecast_release(&forecast);
	compose_free(compose);
	scenario_release(&scenario);
}

static void load(const char *name, const char *topic, const char *workload,
		 const char *phases)
{
	char *file = xasprintf("compose/%s.yaml", name);
	char *text = xasprintf("name: rule\ncluster: {compose: %s}\ntopics: {t: %s}\n"
			       "workloads: {w: %s%s}\nphases: %s\n",
			       file, topic, workload,
			       strstr(workload, "group: g") ? ", feed: " WRITE : "",
			       phases);
	struct scenario_source source = {
		.path = "./rule.yaml", .text = text, .len = strlen(text)};
	struct compose_opts opts = {0};
	struct diags d = {0};
	struct strbuf why = STRBUF_INIT;

	compose = compose_load(file, &opts, &d);
	ck_assert_ptr_nonnull(compose);
	(void)scenario_parse(&scenario, &source, &d);
	if (!diags_count_errors(&d))
		(void)scenario_check(&scenario, compose_topology(compose), &d);
	diags_text(&d, &why);
	ck_assert_msg(diags_count_errors(&d) == 0, "%s", strbuf_text(&why));
	strbuf_release(&why);
	diags_release(&d);
	free(text);
	free(file);
}

static const struct expected_phase *last_phase(void)
{
	struct forecast_input in = {.plan = &scenario.plan,
				    .topology = compose_topology(compose),
				    .settings = &settings,
				    .traits = traits,
				    .draws = DRAWS};

	forecast_release(&forecast);
	forecast_make(&forecast, &in);
	return &forecast.phases[scenario.plan.n_phases - 1];
}

#define TOPIC "{partitions: 6, replication: 3, config: {min.insync.replicas: 2}}"

/* ---- tests ---- */

static void is_within(const char *what, struct range ns, int least, int most)
{
	long long from = ns.least / NS_PER_MS, to = ns.most / NS_PER_MS;

	ck_assert_msg(least == ANY || from >= least,
		      "%s: %lld to %lld ms, not from %d on", what, from, to, least);
	ck_assert_msg(most == ANY || to <= most, "%s: %lld to %lld ms, not up to %d",
		      what, from, to, most);
}

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

LOOP_TEST(rule_at_work, ARRAY_LEN(cases))
{
	const struct rule_case *c = &cases[_i];
	const char *name = rules[c->rule].name;
	const struct expected_phase *p;

	settings.balances_leaders = c->rule == RULE_LEADERS_BALANCED;
	load(c->compose, TOPIC, c->workload, c->phases);
	p = last_phase();
	ck_assert_ptr_null(p->no_claim);
	is_within(name, p->workloads[0].ns, c->least, c->most);
	is_within(name, p->length_ns, c->length_least, c->length_most);
	if (c->rule == RULE_CONTROLLER_STAYS)
		ck_assert_int_eq(p->controller_changes.most, 0);
	if (c->is_reason)
		ck_assert_msg(p->workloads[0].why == c->rule, "%s: the reason is %s",
			      name,
			      p->workloads[0].why == RULE_NONE
				      ? "none"
				      : rules[p->workloads[0].why].name);
}

/* B leaves second to last, in order; A is last and crashes. */
#define LAST_ONE_DIES                                                           \
	"[{name: a, for: 3s, do: [stop: {node: random 1 of brokers, as: x}]}, " \
	"{name: b, for: 3s, do: [stop: {node: random 1 of brokers, as: y}]}, "  \
	"{name: c, for: 15s, do: [kill: brokers except stopped]}, "             \
	"{name: p, do: [start: same as y], until: {leaders: present, timeout: 40s}}]"

TEST(an_eligible_replica_leads_although_it_left_the_isr)
{
	load("dedicated-1c3b", TOPIC, WRITE_1, LAST_ONE_DIES);
	ck_assert_int_lt(last_phase()->length_ns.most, 15 * NS_PER_S);
	settings.has_elr = false;
	ck_assert_int_ge(last_phase()->length_ns.least, 40 * NS_PER_S);
}

TEST(an_unclean_leader_is_fast_and_loses_records)
{
	settings.has_elr = false;
	load("dedicated-1c3b",
	     "{partitions: 6, replication: 3, config: {unclean.leader.election.enable: true}}",
	     WRITE, LAST_ONE_DIES);
	ck_assert_int_lt(last_phase()->length_ns.most, 15 * NS_PER_S);
	ck_assert_double_gt(forecast.records[0].may_lose, 0.9);
}

TEST(a_killed_leader_is_found_late_when_it_leads_again)
{
	load("combined-3", TOPIC, WRITE_1,
	     "[{name: a, for: 12s, do: [kill: leader of t/0]}, "
	     "{name: b, do: [start: stopped], until: {isr: full, timeout: 60s}}, "
	     "{name: p, for: 15s, do: [elect: {type: preferred}]}]");
	ck_assert_int_gt(last_phase()->workloads[0].ns.most, 4 * NS_PER_S);
	ck_assert_int_le(forecast.phases[2].workloads[0].ns.most, 11 * NS_PER_S);
}

#define KILL_COORDINATOR \
	"[{name: a, for: 2s}, {name: p, for: 40s, do: [kill: coordinator of w]}]"

/* The cluster needs at most 12.5 s, or 17 s if the coordinator was the controller. The backoff may add little. */
TEST(a_new_coordinator_of_transactions_is_found_after_the_backoff)
{
	load("combined-3", TOPIC, TRANSACTIONS, KILL_COORDINATOR);
	ck_assert_int_gt(last_phase()->workloads[0].ns.most, 18 * NS_PER_S);
	ck_assert_int_le(forecast.phases[1].workloads[0].ns.most, 29 * NS_PER_S);
	ck_assert_int_lt(forecast.phases[1].workloads[0].ns.least, 12500 * NS_PER_MS);
}

TEST(a_short_backoff_finds_the_new_coordinator_soon)
{
	load("combined-3", TOPIC,
	     "{produce: t, rate: 100/s, transactional: true, config: {reconnect.backoff.max.ms: 200}}",
	     KILL_COORDINATOR);
	ck_assert_int_le(last_phase()->workloads[0].ns.most, 18 * NS_PER_S);
}

/* A scenario without a seed gets a new one whenever it is read, and the transactional id follows from it. */
RANGE_TEST(the_seed_of_a_scenario_does_not_change_its_forecast, 1, 4)
{
	struct range first;

	load("combined-3", TOPIC, TRANSACTIONS, KILL_COORDINATOR);
	scenario.plan.seed = 0;
	first = last_phase()->workloads[0].ns;
	scenario.plan.seed = (uint64_t)_i;
	ck_assert_int_eq(last_phase()->workloads[0].ns.least, first.least);
	ck_assert_int_eq(forecast.phases[1].workloads[0].ns.most, first.most);
}

#define KILL_MAJORITY "[{name: p, for: 20s, do: [kill: majority]}]"

/* Without a controller, no new leader is elected until the nodes are started again after the last phase. */
TEST(a_leader_that_is_replaced_after_the_run_loses_records)
{
	load("combined-3", TOPIC, WRITE_1, KILL_MAJORITY);
	ck_assert_double_gt(last_phase()->workloads[0].to_end, 0.99);
	ck_assert_double_gt(forecast.records[0].may_lose, 0.99);
}

TEST(a_leader_that_comes_back_as_leader_loses_nothing)
{
	load("combined-3", "{partitions: 6, replication: 1}", WRITE_1, KILL_MAJORITY);
	ck_assert_double_gt(last_phase()->workloads[0].to_end, 0.99);
	ck_assert_double_eq(forecast.records[0].may_lose, 0);
}

TEST(a_power_cut_of_all_nodes_loses_records_of_all_producers)
{
	load("combined-3", TOPIC, WRITE,
	     "[{name: a, for: 12s, do: [power-cut: all]}, "
	     "{name: p, do: [start: stopped], until: {isr: full, timeout: 60s}}]");
	(void)last_phase();
	ck_assert_double_gt(forecast.records[0].may_lose, 0.99);
}

TEST(a_power_cut_of_one_node_loses_nothing_that_others_have)
{
	load("combined-3", TOPIC, WRITE,
	     "[{name: a, for: 25s, do: [power-cut: leader of t/0]}, "
	     "{name: p, do: [start: stopped], until: {isr: full, timeout: 60s}}]");
	(void)last_phase();
	ck_assert_double_eq(forecast.records[0].may_lose, 0);
}

TEST(partitions_of_a_waiting_connection_wait_too)
{
	load("combined-5", "{partitions: 20, replication: 3}", WRITE, KILL_ONE);
	/* 12 of 20 have a replica on the dead broker. */
	ck_assert_int_gt(last_phase()->workloads[0].targets.least, 14);
}

TEST(a_hanging_transaction_ends_at_the_first_check_after_its_timeout)
{
	struct failover_settings s = {.transaction_ns = 5 * NS_PER_S};
	struct delay d = rule_delay(RULE_TRANSACTION_EXPIRES, &s);

	ck_assert_int_eq(d.least_ns, 5 * NS_PER_S);
	ck_assert_int_eq(d.most_ns, 15 * NS_PER_S);
}

TEST(every_rule_has_a_test)
{
	static const enum rule_id others[] = {
		RULE_ELIGIBLE_REPLICAS,   RULE_UNCLEAN_LEADER,   RULE_UNCOPIED_RECORDS,
		RULE_DAMAGED_LOGS,        RULE_CLIENT_BACKS_OFF, RULE_SHARED_CONNECTION,
		RULE_TRANSACTION_EXPIRES, RULE_LONE_LEADER,      RULE_RECORD_BEHIND};
	bool tested[RULE_COUNT] = {false};

	for (size_t i = 0; i < ARRAY_LEN(cases); i++)
		tested[cases[i].rule] = true;
	for (size_t i = 0; i < ARRAY_LEN(others); i++)
		tested[others[i]] = true;
	for (size_t i = 0; i < RULE_COUNT; i++)
		ck_assert_msg(tested[i], "%s has no test", rules[i].name);
}

static void check_text_has(const char *part)
{
	struct strbuf text = STRBUF_INIT;

	forecast_text(&forecast, &text);
	ck_assert_msg(strstr(strbuf_text(&text), part), "'%s' is not in\n%s", part,
		      strbuf_text(&text));
	strbuf_release(&text);
}

static void check_nothing_is_claimed(const char *what)
{
	ck_assert_pstr_eq(last_phase()->no_claim, what);
	ck_assert_ptr_null(forecast.phases[0].no_claim);
	ck_assert(!forecast.phases[2].workloads[0].has_claim);
	ck_assert_double_gt(forecast.records[0].may_lose, 0);
	check_text_has("5 s      no claim         no claim   no claim\n");
}

#define BETWEEN_PHASES(actions) \
	"[{name: a, for: 5s}, {name: b, for: 9s, do: [" actions "]}, {name: p, for: 5s}]"

static const struct {
	const char *phases, *no_claim;
} unknown_courses[] = {
	{BETWEEN_PHASES("cpu: {node: kafka1, limit: 0.1, for: 5s}"), "cpu"},
	{BETWEEN_PHASES("start: stopped"), "start of 'stopped', which selects no node"},
	{BETWEEN_PHASES("repeat: {times: 4, every: 1s, do: [kill: random 1 of brokers]}"),
	 "kill of 'random 1 of brokers', which selects no node"},
	{BETWEEN_PHASES("partition: {node: kafka1, from: paused}"),
	 "partition from 'paused', which selects no other node"},
	{BETWEEN_PHASES("storm: {for: 5s, every: 1s, of: [kill: paused]}"),
	 "a storm that skips all its faults"},
	{BETWEEN_PHASES("wipe-disk: controller"),
	 "a majority of the controllers that has lost its metadata"},
};

LOOP_TEST(there_is_no_claim_from_an_unknown_course_on, ARRAY_LEN(unknown_courses))
{
	load("dedicated-1c3b", TOPIC, WRITE, unknown_courses[_i].phases);
	check_nothing_is_claimed(unknown_courses[_i].no_claim);
	check_text_has("may be lost: no claim;");
}

TEST(there_is_no_claim_about_failures_in_an_unknown_version)
{
	load("combined-3", TOPIC, WRITE, BETWEEN_PHASES("kill: minority"));
	settings = failover_settings_from(&(struct effective_settings){0});
	settings.from = NULL;
	check_nothing_is_claimed(
		"an unknown version of Kafka; give the image a tag such as 4.3.1");
	failover_settings_set_image(&settings, "bitnami/kafka:2.8.1");
	check_nothing_is_claimed("Kafka 2.8");
	failover_settings_set_image(&settings, "confluentinc/cp-kafka:7.6.1");
	ck_assert_ptr_null(last_phase()->no_claim);
	check_text_has("\nKafka 3.6, 3 brokers");
}

static const struct {
	const char *compose, *topic, *node;
	bool loses;
} wiped_disks[] = {
	{"dedicated-1c3b", TOPIC, "brokers", true},
	{"combined-3", TOPIC, "all", true},
	{"combined-3", "{partitions: 1, replication: 1}", "leader of t/0", true},
	{"combined-3", TOPIC, "leader of t/0", false},
};

LOOP_TEST(records_are_lost_with_the_last_disk_that_has_them, ARRAY_LEN(wiped_disks))
{
	char *phases = xasprintf("[{name: p, for: 30s, do: [wipe-disk: %s]}]",
				 wiped_disks[_i].node);

	load(wiped_disks[_i].compose, wiped_disks[_i].topic, WRITE, phases);
	(void)last_phase();
	check_text_has(wiped_disks[_i].loses ? "may be lost: w;" : "may be lost: none;");
	free(phases);
}

TEST(a_leader_that_is_alone_in_the_isr_confirms_what_an_unclean_election_loses)
{
	settings.replica_lag_ns = 5 * NS_PER_S;
	load("dedicated-1c3b",
	     "{partitions: 1, replication: 3, config: {min.insync.replicas: 1, unclean.leader.election.enable: true}}",
	     WRITE,
	     "[{name: a, for: 12s, do: [partition: {node: leader of t/0, from: followers of t/0, as: old}]}, "
	     "{name: p, for: 20s, do: [partition: {node: same as old, from: controllers}]}]");
	ck_assert_int_eq(last_phase()->workloads[0].ns.most, 0);
	ck_assert_double_eq(forecast.records[0].may_lose, 1);
}

/* All partitions are led by the killed node, so nothing new is acknowledged. */
TEST(a_consumer_may_miss_what_was_acknowledged_with_acks_1)
{
	load("dedicated-1c3b", "{partitions: 1, replication: 1}",
	     "{consume: t}, x: " WRITE_1,
	     "[{name: p, for: 10s, do: [kill: leader of t/0]}]");
	ck_assert_int_eq(last_phase()->workloads[0].ns.least, 0);
	ck_assert_int_ge(forecast.phases[0].workloads[0].ns.most, 9 * NS_PER_S);
}

TEST(a_producer_without_a_rate_has_a_table_and_may_write_twice)
{
	load("combined-3", TOPIC, "{produce: t, records: 1000000, value: {size: 1000B}}",
	     KILL_ONE);
	(void)last_phase();
	check_text_has("length   controller in sync\n");
	check_text_has("No claim for w: without a rate");
	check_text_has("duplicated: w\n");
}

TEST(the_rules_of_librdkafka_are_not_applied_to_other_clients)
{
	load("combined-3", TOPIC, "{produce: t, rate: 100/s, client: java, acks: 1}",
	     "[{name: a, for: 12s, do: [kill: leader of t/0]}, "
	     "{name: b, do: [start: stopped], until: {isr: full, timeout: 60s}}, "
	     "{name: p, for: 15s, do: [elect: {type: preferred}]}]");
	ck_assert_int_le(last_phase()->workloads[0].ns.most, 1200 * NS_PER_MS);
	check_text_has("The times are those of Kafka's Java client;");
	free(scenario.plan.workloads[0].client);
	scenario.plan.workloads[0].client = xstrdup("another");
	ck_assert(!last_phase()->workloads[0].has_claim);
	check_text_has("No claim for w: there are rules only for librdkafka");
}

TEST(java_consumers_have_a_claim_only_for_failures_that_are_known)
{
	load("combined-3", TOPIC, JAVA_GROUP,
	     "[{name: a, for: 5s, do: [kill: {node: kafka1, for: 2s}]}, "
	     "{name: b, for: 9s, do: [rate: {node: kafka1, per_second: 1MiB, for: 5s}]}, {name: p, for: 5s}]");
	ck_assert(!last_phase()->workloads[0].has_claim);
	ck_assert(forecast.phases[0].workloads[0].has_claim);
	ck_assert(!forecast.phases[1].workloads[0].has_claim);
	ck_assert(forecast.phases[1].workloads[1].has_claim); /* the producer */
}

/* Three replicas in three racks: one is lost with each rack. */
TEST(replicas_are_spread_over_racks)
{
	static const struct node_traits in_racks[] = {{.grace_ns = NS_PER_S, .rack = 1},
						      {.grace_ns = NS_PER_S, .rack = 1},
						      {.grace_ns = NS_PER_S, .rack = 2},
						      {.grace_ns = NS_PER_S, .rack = 2},
						      {.grace_ns = NS_PER_S, .rack = 3}};

	load("combined-5", TOPIC, WRITE,
	     "[{name: p, for: 25s, do: [kill: \"kafka1, kafka2\"]}]");
	ck_assert_double_gt(last_phase()->workloads[0].to_end, 0.5);
	traits = in_racks;
	ck_assert_double_eq(last_phase()->workloads[0].to_end, 0);
}

TEST(a_rolling_restart_that_cannot_go_on_ends)
{
	load("combined-3", TOPIC, WRITE,
	     "[{name: a, for: 2s, do: [kill: majority]}, "
	     "{name: p, for: 5s, do: [rolling-restart: {node: brokers except stopped, timeout: 30s}]}]");
	ck_assert_int_lt(last_phase()->length_ns.most, 200 * NS_PER_S);
	ck_assert_double_gt(last_phase()->workloads[0].to_end, 0.99);
}

TEST(the_same_scenario_has_the_same_forecast)
{
	struct strbuf first = STRBUF_INIT, second = STRBUF_INIT;

	load("combined-3", TOPIC, WRITE, KILL_ONE);
	(void)last_phase();
	forecast_text(&forecast, &first);
	(void)last_phase();
	forecast_text(&forecast, &second);
	ck_assert_str_eq(strbuf_text(&first), strbuf_text(&second));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&first), "silent-replica"));
	strbuf_release(&first);
	strbuf_release(&second);
}

/* What the consumer `w` and the records of its producer have no claim for; NULL: they have one. */
static const struct {
	const char *config, *cause;
	int64_t broker_ms;
} removals[] = {
	{"cleanup.policy: compact", "compaction removes", 0},
	{"retention.ms: 5s", "retention removes", 0},
	{"retention.bytes: 1MiB", "retention removes", 0},
	{"cleanup.policy: delete", "retention removes", 5000},
	{"retention.ms: -1", NULL, 5000},
	{"retention.ms: 1h", NULL, 0},
};

LOOP_TEST(there_is_no_claim_about_records_that_kafka_removes, ARRAY_LEN(removals))
{
	char *topic = xasprintf("{partitions: 3, config: {%s}}", removals[_i].config);
	static struct node_traits brokers[3];

	brokers[1].retention_ms = removals[_i].broker_ms;
	traits = brokers;
	load("combined-3", topic, "{consume: t}, x: {produce: t, rate: 9/s, keys: 20}",
	     KILL_ONE);
	free(topic);
	ck_assert_int_eq(last_phase()->workloads[0].has_claim, !removals[_i].cause);
	ck_assert(forecast.phases[0].workloads[1].has_claim);
	ck_assert_int_eq(forecast.records[1].loss_is_unknown, removals[_i].cause != NULL);
	check_text_has(removals[_i].cause ? removals[_i].cause : "may be lost: none");
}

TEST(a_slow_consumer_has_no_claim_and_its_producer_has_one)
{
	load("combined-3", TOPIC, "{consume: t, group: g, each_record: 50ms}", KILL_ONE);
	ck_assert(!last_phase()->workloads[0].has_claim);
	ck_assert(forecast.phases[0].workloads[1].has_claim);
	check_text_has("with each_record");
}

static const struct {
	const char *phases, *no_claim;
	bool lacks_vote;
} dynamic_courses[] = {
	{BETWEEN_PHASES("kill: controller"), NULL, false},
	{BETWEEN_PHASES("wipe-disk: random 1 of brokers"), NULL, false},
	{BETWEEN_PHASES("wipe-disk: controller"),
	 "wipe-disk of a voter in a dynamic quorum, which may lose its vote", false},
	{BETWEEN_PHASES("kill: controller"),
	 "a dynamic quorum in which some controller may have no vote", true},
};

LOOP_TEST(a_dynamic_quorum_has_a_claim_while_its_voters_are_known,
	  ARRAY_LEN(dynamic_courses))
{
	struct node_traits nodes[6] = {{.may_lack_vote = dynamic_courses[_i].lacks_vote}};
	struct topology t;

	load("dedicated-3c3b", TOPIC, WRITE, dynamic_courses[_i].phases);
	t = *compose_topology(compose);
	t.quorum = QUORUM_DYNAMIC;
	forecast_make(&forecast, &(struct forecast_input){.plan = &scenario.plan,
							  .topology = &t,
							  .settings = &settings,
							  .traits = nodes,
							  .draws = 4});
	ck_assert_ptr_null(forecast.phases[0].no_claim);
	ck_assert_pstr_eq(forecast.phases[2].no_claim, dynamic_courses[_i].no_claim);
}

LOOP_TEST(a_recorded_change_that_no_action_made_ends_the_claim, 2)
{
	char name[] = "t";
	struct described_replica voters[] = {{.id = 1, .is_voter = true},
					     {.id = 2, .is_voter = true}};
	struct described_topic topic = {.name = name};
	struct description states[] = {{.replicas = voters, .n_replicas = 2},
				       {.topics = &topic, .n_topics = 1}};
	struct seen_phase seen[] = {{.length_ns = NS_PER_S},
				    {.length_ns = NS_PER_S, .state = &states[_i]}};
	struct topology t;

	load("combined-3", TOPIC, WRITE, "[{name: a, for: 1s}, {name: p, for: 1s}]");
	t = *compose_topology(compose);
	t.quorum = QUORUM_DYNAMIC;
	forecast_make(&forecast, &(struct forecast_input){.plan = &scenario.plan,
							  .topology = &t,
							  .settings = &settings,
							  .seen = seen,
							  .draws = 1});
	ck_assert_ptr_null(forecast.phases[0].no_claim);
	check_text_has(_i ? "other partitions" : "other voters");
}
