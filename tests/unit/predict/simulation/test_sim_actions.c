/* No key of an action is ignored: it changes the simulation, is said not to, or gives no claim. */
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "predict/simulation/forecast.h"
#include "predict/simulation/simulation.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#include <string.h>

static struct scenario scenario;
static struct compose *compose;
static struct failover_settings settings;
static struct forecast forecast;

static void actions_set_up(void)
{
	struct compose_opts opts = {0};
	struct diags d = {0};

	settings = failover_settings_of(KAFKA_4_1);
	settings.offsets_partitions = 3;
	settings.min_insync = 2;
	settings.balances_leaders = 0;
	compose = compose_load("compose/combined-3.yaml", &opts, &d);
	ck_assert_ptr_nonnull(compose);
	diags_release(&d);
}

static void actions_tear_down(void)
{
	forecast_release(&forecast);
	scenario_release(&scenario);
	compose_free(compose);
}

/* The phases: steady, one with these actions, and one after it. */
static void load_actions(const char *actions, int for_s)
{
	char *text = xasprintf(
		"name: keys\ncluster: {compose: compose/combined-3.yaml}\n"
		"topics: {t: {partitions: 6, replication: 3}, u: {partitions: 3, replication: 3}}\n"
		"workloads: {w: {produce: t, rate: 50/s, acks: all},\n"
		"  g: {consume: t, group: g, members: 3},\n"
		"  s: {consume: t, group: s, members: 3, config: {group.instance.id: i}}}\n"
		"phases: [{name: steady, for: 5s}, {name: fault, for: %ds, do: [%s]},\n"
		"  {name: after, for: 30s}]\n",
		for_s, actions);
	struct scenario_source source = {
		.path = "./keys.yaml", .text = text, .len = strlen(text)};
	struct strbuf why = STRBUF_INIT;
	struct diags d = {0};

	forecast_release(&forecast);
	scenario_release(&scenario);
	(void)scenario_parse(&scenario, &source, &d);
	diags_text(&d, &why);
	ck_assert_msg(diags_count_errors(&d) == 0, "%s", strbuf_text(&why));
	strbuf_release(&why);
	diags_release(&d);
	free(text);
}

static void forecast_actions(const char *actions, int for_s, int draws)
{
	struct forecast_input in = {.plan = &scenario.plan,
				    .topology = compose_topology(compose),
				    .settings = &settings,
				    .draws = draws};

	load_actions(actions, for_s);
	forecast_make(&forecast, &in);
}

/* ---- each key ---- */

static uint64_t course_add(uint64_t sum, int64_t value)
{
	return (sum ^ (uint64_t)value) * UINT64_C(0x100000001b3);
}

/* A checksum of what happens in a simulation: when each action returns, the state of nodes and
 * partitions in the next minute, and all outages. */
static uint64_t course_of_steps(const char *actions, uint64_t seed, bool looks_always)
{
	const struct phase_plan *p;
	struct simulation s;
	uint64_t sum = 0;

	load_actions(actions, 60);
	p = &scenario.plan.phases[1];
	simulation_make(&s, &scenario.plan, compose_topology(compose), &settings, NULL,
			seed);
	for (size_t i = 0; i < p->n_actions; i++) {
		sim_play_action(&s, &p->actions[i]);
		sum = course_add(sum, s.now_ns);
	}
	for (int step = 0; step < 600; step++, sim_step(&s)) {
		if (looks_always)
			s.wakes_ns = 0;
		for (int i = 0; i < s.n_nodes; i++)
			sum = course_add(course_add(sum, s.nodes[i].process),
					 s.nodes[i].is_fenced);
		for (int i = 0; i < s.n_partitions; i++)
			sum = course_add(
				course_add(course_add(sum, s.partitions[i].leader),
					   (int64_t)s.partitions[i].isr),
				(int64_t)s.partitions[i].damaged);
	}
	sim_end_outages(&s);
	for (size_t i = 0; i < s.n_outages; i++)
		sum = course_add(course_add(course_add(sum, (int64_t)s.outages[i].target),
					    s.outages[i].from_ns),
				 s.outages[i].to_ns);
	simulation_release(&s);
	return sum;
}

static uint64_t course_of(const char *actions)
{
	return course_of_steps(actions, 1, false);
}

#define NO_QUORUM  "kill: \"kafka2, kafka3\", wait: 5s"
#define ONE_DOWN   "stop: kafka1, wait: 5s"
#define ONE_KILLED "kill: {node: kafka1, for: 15s}"
#define ONE_BACK   ONE_DOWN ", start: kafka1, wait: 20s"
#define THEN_KILL  "wait: 15s, kill: kafka1"

/* Two values of a key, between the actions `before` and `after`. */
static const struct key_sample {
	const char *kind, *key, *one, *other;
	const char *more_keys, *before, *after;
} key_samples[] = {
	{"stop", "timeout", "5s", "20s", "node: kafka1", .before = NO_QUORUM},
	{"stop", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"kill", "signal", "SIGKILL", "SIGTERM", .more_keys = "node: kafka1"},
	{"kill", "timeout", "5s", "20s", "node: kafka1, signal: SIGTERM",
	 .before = NO_QUORUM},
	{"kill", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"power-cut", "unflushed", "1s", "9s", .more_keys = "node: kafka1"},
	{"power-cut", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"restart", "timeout", "5s", "20s", "node: kafka1", .before = NO_QUORUM},
	{"restart", "down_for", "0s", "20s", .more_keys = "node: kafka1"},
	{"restart", "image", "apache/kafka:3.9.1", "apache/kafka:4.1.0", "node: all",
	 .after = "wait: 30s, restart: kafka1"},
	{"restart", "config", "{broker.session.timeout.ms: 9000}",
	 "{broker.session.timeout.ms: 30000}", "node: all", .after = THEN_KILL},
	{"rolling-restart", "wait", "isr", "no", .more_keys = "node: all"},
	{"rolling-restart", "timeout", "5s", "20s", "node: kafka1", .before = NO_QUORUM},
	{"rolling-restart", "down_for", "0s", "5s", .more_keys = "node: all"},
	{"rolling-restart", "image", "apache/kafka:3.9.1", "apache/kafka:4.1.0",
	 "node: all", .after = "restart: kafka1"},
	{"rolling-restart", "config", "{broker.session.timeout.ms: 9000}",
	 "{broker.session.timeout.ms: 30000}", "node: all", .after = THEN_KILL},
	{"crash-loop", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"crash-loop", "after", "0s", "15s", .more_keys = "node: kafka1, for: 40s"},
	{"crash-loop", "down_for", "1s", "15s", .more_keys = "node: kafka1, after: 15s"},
	{"pause", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"partition", "from", "kafka2", "clients", .more_keys = "node: kafka1"},
	{"partition", "listener", "all", "replication", .more_keys = "node: kafka1"},
	{"partition", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"partition", "direction", "both", "in", .more_keys = "node: kafka1"},
	{"rate", "per_second", "1KiB", "1MiB", .more_keys = "node: kafka1"},
	{"rate", "for", "5s", "55s", .more_keys = "node: kafka1, per_second: 1KiB"},
	{"rate", "direction", "both", "in",
	 .more_keys = "node: kafka1, per_second: 1KiB"},
	{"disconnect", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"fill-disk", "for", "5s", "20s", .more_keys = "node: kafka1, leave: 0B"},
	{"fill-disk", "leave", "0B", "1MiB", .more_keys = "node: kafka1"},
	{"read-only", "timeout", "5s", "20s", "node: kafka1", .before = NO_QUORUM},
	{"read-only", "for", "5s", "20s", .more_keys = "node: kafka1"},
	{"corrupt", "what", "t/0", "t/1", "node: kafka1", .before = ONE_DOWN},
	{"corrupt", "how", "garble", "truncate", "node: kafka1, what: t/0",
	 .before = ONE_DOWN},
	{"corrupt", "bytes", "1B", "1MiB", "node: kafka1, what: t/0", .before = ONE_DOWN},
	{"stop-client", "workload", "g", "s", .more_keys = "member: 0"},
	{"stop-client", "member", "0", "1", .more_keys = "workload: s"},
	{"stop-client", "for", "5s", "20s", .more_keys = "workload: s"},
	{"kill-client", "workload", "g", "s", .more_keys = "for: 5s"},
	{"kill-client", "member", "0", "1", .more_keys = "workload: s"},
	{"kill-client", "for", "5s", "20s", .more_keys = "workload: s"},
	{"pause-client", "workload", "g", "w", .more_keys = "member: 0"},
	{"pause-client", "member", "0", "1", .more_keys = "workload: s"},
	{"pause-client", "for", "5s", "20s", .more_keys = "workload: s"},
	{"start-client", "workload", "g", "s", "member: 0", .before = "kill-client: s"},
	{"start-client", "member", "0", "1", "workload: s", .before = "kill-client: s"},
	{"scale-group", "workload", "g", "s", .more_keys = "members: 1"},
	{"scale-group", "members", "1", "3", .more_keys = "workload: g"},
	{"scale-group", "for", "5s", "20s", .more_keys = "workload: g, members: 1"},
	{"configure", "topic", "t", "u", "config: {min.insync.replicas: 3}",
	 .before = ONE_DOWN},
	{"configure", "config", "{min.insync.replicas: 1}", "{min.insync.replicas: 3}",
	 "topic: t", .before = ONE_DOWN},
	{"configure", "for", "5s", "20s", "topic: t, config: {min.insync.replicas: 3}",
	 .before = ONE_DOWN},
	{"elect", "type", "preferred", "unclean", "topic: t", .before = ONE_BACK},
	{"elect", "topic", "t", "u", "type: preferred", .before = ONE_BACK},
	{"elect", "partition", "0", "1", "type: preferred, topic: t",
	 .before = "stop: leader of t/0, start: stopped, wait: 20s"},
	{"elect", "timeout", "5s", "20s", "type: preferred", .before = ONE_DOWN},
	{"wait", "for", "5s", .other = "20s"},
	{"wait", "isr", "2", "full", .before = ONE_KILLED},
	{"wait", "quorum", "present", .other = "absent"},
	{"wait", "leaders", "present", "preferred", .before = ONE_DOWN},
	{"wait", "nodes", "up", NULL, .before = ONE_KILLED},
	{"wait", "timeout", "5s", "20s", .more_keys = "quorum: absent"},
	{"note", "text", "a", .other = "b"},
	{"repeat", "every", "1s", "9s", .more_keys = "times: 2, do: [heal]"},
	{"repeat", "jitter", "0s", "9s", .more_keys = "every: 9s, times: 2, do: [heal]"},
	{"repeat", "times", "1", "2", .more_keys = "every: 9s, do: [heal]"},
	{"repeat", "for", "5s", "20s", .more_keys = "every: 9s, do: [heal]"},
	{"repeat", "until", "{quorum: present}", "{quorum: absent}",
	 .more_keys = "every: 9s, do: [heal]"},
	{"repeat", "do", "[heal]", "[kill: kafka1]", .more_keys = "every: 9s, times: 1"},
	{"storm", "for", "5s", "20s", .more_keys = "every: 9s, of: [heal]"},
	{"storm", "every", "2s", "9s",
	 .more_keys = "for: 9s, at_once: all, of: [kill: random 1]"},
	{"storm", "jitter", "0s", "9s",
	 .more_keys = "for: 9s, every: 9s, of: [kill: kafka1]"},
	{"storm", "at_once", "minority", "2",
	 .more_keys = "for: 9s, every: 2s, of: [kill: random 1]"},
	{"storm", "of", "[kill: kafka1]", "[stop: kafka1]",
	 .more_keys = "for: 9s, every: 9s"},
};

/* `value` NULL: without the action. */
static uint64_t course_with(const struct key_sample *k, const char *value)
{
	char *action = value ? xasprintf("%s: {%s: %s, %s}", k->kind, k->key, value,
					 k->more_keys ? k->more_keys : "at: 0s")
			     : xstrdup("wait: {quorum: present}");
	char *all = xasprintf("%s, %s, %s", k->before ? k->before : "note: begin", action,
			      k->after ? k->after : "note: end");
	uint64_t course = course_of(all);

	for (size_t i = 0; i < scenario.plan.phases[1].n_actions; i++)
		ck_assert_pstr_eq(
			sim_missing_rule(&scenario.plan.phases[1].actions[i], false),
			NULL);
	free(action);
	free(all);
	return course;
}

static const struct key_sample *key_sample_find(const char *kind, const char *key)
{
	for (size_t i = 0; i < ARRAY_LEN(key_samples); i++)
		if (strcmp(key_samples[i].kind, kind) == 0 &&
		    strcmp(key_samples[i].key, key) == 0)
			return &key_samples[i];
	return NULL;
}

static void check_key_has_no_claim(const struct action_type *type, const struct field *f)
{
	struct action_plan a = {.kind = xstrdup(type->name)};
	char *missing;

	params_set(&a.params, f->name, "not the default", INT64_MAX);
	missing = sim_missing_rule(&a, false);
	ck_assert_msg(missing != NULL, "'%s' of '%s' is ignored", f->name, type->name);
	free(missing);
	params_release(&a.params);
	free(a.kind);
}

static void check_key(const struct action_type *type, const struct field *f)
{
	const struct key_sample *k = key_sample_find(type->name, f->name);
	bool is_read = sim_reads_key(type->name, f->name);
	bool is_idle = sim_idle_key_reason(type->name, f->name) != NULL;

	if (!is_read && !is_idle) {
		ck_assert_msg(!k, "'%s' of '%s' has lost its claim", f->name, type->name);
		check_key_has_no_claim(type, f);
		return;
	}
	/* The same code reads these for all actions: see the next test. */
	if (strcmp(f->name, "node") == 0 || strcmp(f->name, "at") == 0 ||
	    strcmp(f->name, "as") == 0)
		return;
	ck_assert_msg(k != NULL, "key_samples lacks '%s' of '%s'", f->name, type->name);
	ck_assert_msg((course_with(k, k->one) != course_with(k, k->other)) == is_read,
		      "'%s' of '%s' %s the simulation", f->name, type->name,
		      is_read ? "does not change" : "changes");
}

SUITE(.setup = actions_set_up, .teardown = actions_tear_down, .timeout = 60);

LOOP_TEST(key_is_simulated_or_without_bearing_or_has_no_claim, action_count())
{
	const struct action_type *type = action_type_at((size_t)_i);

	for (const struct field *f = type->fields; f->name; f++)
		check_key(type, f);
}

TEST(node_at_and_as_are_simulated)
{
	ck_assert(course_of("kill: kafka1") != course_of("kill: kafka2"));
	ck_assert(course_of("crash-loop: {node: kafka1, as: x}, kill: same as x") ==
		  course_of("crash-loop: kafka1, kill: kafka1"));
	forecast_actions("kill: {node: all, at: 50s}", 60, 4);
	ck_assert_int_le(forecast.phases[1].workloads[0].ns.most, 10 * NS_PER_S);
	ck_assert_int_ge(forecast.phases[1].workloads[0].ns.least, 9 * NS_PER_S);
}

/* ---- steps without a look ---- */

static const char *const lasting_actions[] = {
	"kill: {node: controller, for: 20s}",
	"stop: {node: majority, for: 9s}",
	"pause: {node: kafka1, for: 15s}, kill: {node: kafka2, for: 2s}",
	"partition: {node: controller, for: 15s}",
	"partition: {node: kafka1, from: clients, for: 50s}",
	"partition: {node: kafka1, listener: replication, for: 48s}",
	"disconnect: {node: kafka1, for: 12s}",
	"rate: {node: kafka1, per_second: 1KiB, for: 20s}",
	"kill-client: {workload: g, member: 1, for: 5s}, pause-client: {workload: s, for: 9s}",
	"wipe-disk: kafka1, fill-disk: {node: kafka2, leave: 0B, for: 20s}",
};

LOOP_TEST(partitions_and_clients_miss_nothing_between_their_looks,
	  ARRAY_LEN(lasting_actions))
{
	for (uint64_t seed = 1; seed <= 8; seed++)
		ck_assert_msg(course_of_steps(lasting_actions[_i], seed, false) ==
				      course_of_steps(lasting_actions[_i], seed, true),
			      "%s, seed %d", lasting_actions[_i], (int)seed);
}

/* ---- no claim ---- */

static const struct {
	const char *actions, *what;
} missing_rules[] = {
	{"add-voter: kafka1, heal", "add-voter"},
	{"remove-voter: kafka1, heal", "remove-voter"},
	{"add-partitions: {topic: t, to: 9}, heal", "add-partitions"},
	{"slow-client: {workload: g, each_record: 50ms, for: 10s}", "slow-client"},
	{"partition: {node: kafka1, listener: controller, for: 5s}",
	 "partition with listener: controller"},
	{"kill: {node: kafka1, signal: SIGQUIT}, heal", "kill with signal: SIGQUIT"},
	{"fill-disk: {node: kafka1, leave: 200MiB, for: 5s}",
	 "fill-disk with leave: 200MiB"},
	{"rate: {node: kafka1, per_second: 1KiB, direction: out, for: 5s}",
	 "rate with direction: out"},
	{"configure: {topic: t, config: {max.message.bytes: 1}, for: 5s}",
	 "configure with max.message.bytes"},
	{"restart: {node: all, config: {num.io.threads: 1}}, heal",
	 "restart with num.io.threads"},
	{"restart: {node: kafka1, config: {broker.session.timeout.ms: 30000}}",
	 "restart with broker.session.timeout.ms"},
	{"restart: {node: kafka1, image: mine}", "restart with image: mine"},
	{"storm: {for: 9s, every: 3s, of: [cpu: {node: kafka1, limit: 1}]}", "cpu"},
	{"storm: {for: 9s, every: 3s, of: [cpu: {node: kafka1, limit: 1, for: 1s}]}",
	 "cpu"},
	{"wait: 50s, cpu: {node: kafka1, limit: 1, for: 20s}", "cpu"},
	{"repeat: {every: 100ms, times: 3000, do: [heal]}",
	 "an action made of more than 2000 others"},
};

LOOP_TEST(missing_rule_gives_no_claim_from_there_on, ARRAY_LEN(missing_rules))
{
	forecast_actions(missing_rules[_i].actions, 60, 1);
	ck_assert_pstr_eq(forecast.phases[0].no_claim, NULL);
	ck_assert_pstr_eq(forecast.phases[1].no_claim, missing_rules[_i].what);
	ck_assert(!forecast.phases[1].workloads[0].has_claim);
	ck_assert_pstr_eq(forecast.phases[2].no_claim, missing_rules[_i].what);
}

/* ---- forecasts that depend on a key or on the schedule ---- */

/* The producer's longest outage in the phase with the actions, in s, and whether it is out for
 * all of the next one. */
static const struct {
	const char *actions;
	int for_s, least, most;
	bool stays_out;
} outages[] = {
	{"storm: {for: 20s, every: 2s, at_once: all, of: [kill: random 1]}", 60, 59, 60,
	 true},
	{"repeat: {times: 3, every: 2s, do: [kill: random 1]}", 60, 59, 60, true},
	{"storm: {for: 20s, every: 2s, of: [kill: random 1]}", 60, 7, 17, false},
	{"configure: {topic: t, config: {min.insync.replicas: 3}, for: 5s}, wait: 15s, stop: minority",
	 60, 0, 3, false},
	{"configure: {topic: t, config: {min.insync.replicas: 3}}, heal, stop: minority",
	 60, 0, 3, false},
	{"configure: {topic: t, config: {min.insync.replicas: 3}}, wait: 15s, stop: minority",
	 60, 43, 45, true},
	{"read-only: {node: majority, for: 10s}", 60, 10, 45, false},
	{"crash-loop: {node: kafka1, for: 60s}, wait: 20s, stop: kafka2", 120, 7, 17,
	 false},
	{"crash-loop: {node: kafka1, for: 60s}, stop: {node: kafka2, at: 80s}", 120, 7,
	 17, false},
	{"rolling-restart: {node: all, config: {broker.session.timeout.ms: 30000}}, kill: minority",
	 120, 28, 36, false},
	{"kill: {node: minority, signal: SIGTERM}", 60, 0, 3, false},
	{"repeat: {every: 10s, until: {isr: 2}, do: [stop: random 1]}", 60, 0, 3, false},
	{"restart: {node: kafka1, down_for: 20s}, wait: 10s, stop: kafka2", 60, 0, 3,
	 false},
	{"stop: kafka1, power-cut: kafka1", 60, 0, 3, false},
};

LOOP_TEST(outage_follows_keys_and_schedule, ARRAY_LEN(outages))
{
	const struct expected_outage *o, *after;

	forecast_actions(outages[_i].actions, outages[_i].for_s, 16);
	o = &forecast.phases[1].workloads[0];
	after = &forecast.phases[2].workloads[0];
	ck_assert(o->has_claim && after->has_claim);
	ck_assert_msg(o->ns.least >= outages[_i].least * NS_PER_S &&
			      o->ns.most <= outages[_i].most * NS_PER_S,
		      "%s: %.1f to %.1f s", outages[_i].actions, ns_to_s(o->ns.least),
		      ns_to_s(o->ns.most));
	if (outages[_i].stays_out)
		ck_assert_double_eq(after->to_end, 1);
	else
		ck_assert_int_eq(after->ns.most, 0);
}
