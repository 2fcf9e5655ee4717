/* The phase loop on a scripted cluster: what it does and finds, and that no single answer changes that. */
#include "base/rng.h"
#include "scripted_run.h"
#include "unit.h"

#define STEADY "phases:\n- {name: steady, for: 2s, expect: [quorum: {leader: present}]}\n"
#define AFTER_FAILOVER \
	"- {name: b, for: 2s, expect: [isr: {topic: orders, full: false}, leaders: {topic: orders, are: elsewhere}]}\n"
#define ROLL(nodes)                                                   \
	"phases:\n- {name: roll, do: [rolling-restart: {node: " nodes \
	", down_for: 200ms}], "                                       \
	"until: {nodes: up, timeout: 2m}, expect: [controller_changes: {at_most: 1}]}\n"

static const struct {
	const char *about;
	struct script script;
	const char *actions, *verdicts;
} cases[] = {
	{"until does not take the state from before the fault",
	 {.text = "phases:\n- {name: s, for: 1s}\n- {name: a, do: [pause: controller], until: {quorum: present}, expect: [controller_changes: {at_least: 1}]}\n"},
	 "pause 1; ",
	 "p"},
	{"nor for leaders",
	 {.text = "phases:\n- {name: a, do: [pause: leader of orders/1], until: {leaders: present}, expect: [leaders: {topic: orders, are: elsewhere}]}\n"},
	 "pause 2; ",
	 "p"},
	{"the second selector waits for the election",
	 {.text = STEADY
	  "- {name: a, do: [stop: controller, stop: controller], until: {quorum: absent}}\n"
	  "- {name: b, for: 2s, expect: [quorum: {leader: absent}]}\n"},
	 "stop 1; stop 2; ",
	 "pp"},
	{"and for the next leader",
	 {.text = STEADY
	  "- {name: a, do: [kill: leader of orders/0, kill: leader of orders/0], for: 12s, expect: [isr: {topic: orders, at_least: 2}]}\n",
	  .is_dedicated = true},
	 "kill 4; kill 5; ",
	 "pf"},
	{"a phase ends by the clock, also during a failover",
	 {.text = STEADY "- {name: a, do: [kill: controller], for: 1s}\n" AFTER_FAILOVER},
	 "kill 1; ",
	 "pff"},
	{"unless it is to settle",
	 {.text = STEADY
	  "- {name: a, do: [kill: controller], settle: true, for: 1s}\n" AFTER_FAILOVER},
	 "kill 1; ",
	 "ppp"},
	{"the failover is not deducted from its timeout",
	 {.text = STEADY
	  "- {name: a, do: [kill: controller], settle: true, until: {leaders: present, timeout: 2s}}\n" AFTER_FAILOVER},
	 "kill 1; ",
	 "ppp"},
	{"a minority spares the controller",
	 {.text = STEADY
	  "- {name: a, do: [stop: minority], for: 3s, expect: [quorum: {leader: present, within: 1s}, controller_changes: {at_most: 0}]}\n"},
	 NULL,
	 "ppp"},
	{"a majority does not",
	 {.text = STEADY
	  "- {name: a, do: [kill: majority], for: 2s, expect: [quorum: {leader: present}]}\n"},
	 NULL,
	 "pf"},
	{"a slow election fails",
	 {.text = STEADY
	  "- {name: a, do: [kill: controller], for: 3s, expect: [quorum: {leader: present, within: 1s}, quorum: {leader: present, within: 2300ms}]}\n"
	  "- {name: b, do: [start: former controller], for: 1s}\n"},
	 "kill 1; start 1; ",
	 "pfp"},
	{"a controller that writes nothing is active",
	 {.text = STEADY
	  "- {name: a, do: [stop: controller], until: {quorum: present}}\n",
	  .is_quiet = true},
	 "stop 1; ",
	 "p"},
	{"after a failed wait, the second node stays up",
	 {.text = STEADY
	  "- {name: a, do: [stop: kafka1], until: {isr: full, timeout: 5s}}\n"
	  "- {name: b, do: [stop: kafka2], for: 1s}\n- {name: c, do: [start: stopped], for: 1s, expect: [quorum: {leader: absent}]}\n"},
	 "stop 1; stop K620; start 1; ",
	 "pi"},
	{"on a whole cluster faults go on, but limits do not count",
	 {.text = "phases:\n- {name: a, do: [start: kafka1], for: 1s}\n- {name: b, do: [stop: kafka3], for: 3s, expect: [quorum: {leader: absent}]}\n"},
	 "start K607; stop 3; ",
	 "i"},
	{"a kill of the brokers needs no node if the kill before it took them all",
	 {.text = STEADY
	  "- {name: a, do: [kill: 'kafka1, kafka2, kafka3', wait: 1s, kill: brokers], for: 5s, expect: [quorum: {leader: absent}]}\n"},
	 "kill 1,2,3; wait ; kill ; ",
	 "pp"},
	{"also if that was in the phase before",
	 {.text = STEADY
	  "- {name: a, do: [kill: all], for: 1s}\n- {name: b, do: [kill: brokers], for: 5s, expect: [quorum: {leader: absent}]}\n"},
	 "kill 1,2,3; kill ; ",
	 "pp"},
	{"a violation before the failure counts",
	 {.text = "phases:\n- {name: s, for: 1s}\n- {name: a, do: [kill: controller], for: 5s}\n- {name: b, do: [start: kafka3], for: 1s}\nexpect: [controller_changes: {at_most: 0}]\n"},
	 "kill 1; start K607; ",
	 "f"},
	{"also in the same phase",
	 {.text = STEADY
	  "- {name: a, do: [kill: controller, wait: 5s, start: kafka3], for: 7s, expect: [controller_changes: {at_most: 0}, controller_changes: {at_most: 1}]}\n"},
	 NULL,
	 "pfi"},
	{"a roll does not take the majority",
	 {.text = STEADY
	  "- {name: a, do: [stop: kafka3, rolling-restart: {node: kafka2, timeout: 5s}], for: 1s}\n"},
	 "stop 3; rolling-restart K615; ",
	 "i"},
	{"controllers are rolled",
	 {.text = ROLL("controllers"), .is_dedicated = true},
	 "rolling-restart 2,3,1; restart 2; restart 3; restart 1; ",
	 "p"},
	{"combined nodes are rolled",
	 {.text = ROLL("all")},
	 "rolling-restart 2,3,1; restart 2; restart 3; restart 1; ",
	 "p"},
};

SUITE(.timeout = 300, .is_long = true);

LOOP_TEST(the_run_does_what_the_scenario_means, ARRAY_LEN(cases))
{
	struct scripted_result r = scripted_run(&cases[_i].script);

	if (cases[_i].actions)
		ck_assert_str_eq(r.actions, cases[_i].actions);
	ck_assert_msg(strcmp(r.verdicts, cases[_i].verdicts) == 0, "%s: %s",
		      cases[_i].about, r.verdicts);
}

LOOP_TEST(a_rolling_restart_has_one_node_out_at_a_time, 2)
{
	struct scripted_result r = scripted_run(
		&(struct script){.text = ROLL("all"), .is_dedicated = _i});

	ck_assert_int_eq(r.overall, 'p');
	ck_assert_int_eq(r.voters_out, 1);
	ck_assert_int_eq(r.brokers_out, 1);
}

TEST(silent_controllers_are_unknown_and_no_node_is_guessed)
{
	struct scripted_result r = scripted_run(&(struct script){
		.text = STEADY "- {name: a, do: [stop: minority], for: 1s}\n",
		.hides_controllers = true});

	ck_assert_str_eq(r.actions, "stop K621; ");
	ck_assert_str_eq(r.verdicts, "i");
	ck_assert(r.is_repeated_by_retry);
}

TEST(a_mistake_of_the_scenario_is_not_repeated)
{
	struct scripted_result r = scripted_run(&(struct script){
		.text = STEADY "- {name: a, do: [start: kafka1], for: 1s}\n"});

	ck_assert_int_eq(r.overall, 'i');
	ck_assert(!r.is_repeated_by_retry);
}

LOOP_TEST(a_run_of_a_search_ends_at_its_first_timeout, 2)
{
	struct scripted_result r = scripted_run(&(struct script){
		.text = STEADY
		"- {name: a, do: [stop: kafka1], until: {isr: full, timeout: 5s}}\n"
		"- {name: b, do: [start: kafka1], for: 1s}\n",
		.ends_at_timeout = _i});

	ck_assert_str_eq(r.actions, _i ? "stop 1; " : "stop 1; start 1; ");
	ck_assert_int_eq(r.overall, 'i');
}

static void check_disturbed(const char *about, const struct script *s,
			    const struct scripted_result *calm)
{
	struct scripted_result r = scripted_run(s);
	bool agrees = strcmp(r.actions, calm->actions) == 0 &&
		      r.voters_out <= calm->voters_out &&
		      r.brokers_out <= calm->brokers_out;

	for (size_t i = 0; calm->verdicts[i]; i++)
		agrees &= r.verdicts[i] == calm->verdicts[i] || r.verdicts[i] == 'i';
	ck_assert_msg(agrees, "%s: with answer %d %d ms late: %s%s", about, s->disturbed,
		      (int)(s->delay_ns / NS_PER_MS), r.actions, r.verdicts);
}

/* KCHAOS_EVERY_ANSWER=1 takes each answer instead of a seeded sample. */
LOOP_TEST(no_single_answer_changes_a_verdict_or_a_node, ARRAY_LEN(cases))
{
	enum { SAMPLES = 25 };
	struct script s = cases[_i].script;
	struct scripted_result calm = scripted_run(&s);
	bool takes_all = getenv("KCHAOS_EVERY_ANSWER") != NULL;
	struct rng rng;

	rng_init(&rng, 57, cases[_i].about);
	for (int i = 0; i < (takes_all ? calm.answers : SAMPLES); i++) {
		s.disturbed = 1 +
			      (takes_all ? i
					 : (int)rng_below(&rng, (uint64_t)calm.answers));
		s.delay_ns = NS_PER_S;
		check_disturbed(cases[_i].about, &s, &calm);
		s.delay_ns = (int64_t)rng_below(&rng, NS_PER_S);
		check_disturbed(cases[_i].about, &s, &calm);
	}
}
