/* Programs and services as workloads, and the names of the user's groups and topics. */
#include "base/mem.h"
#include "base/secret.h"
#include "model/plan/program.h"
#include "model/run/watched.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct scenario s;
static struct diags d;

static void begin(void)
{
	d = (struct diags){0};
}

static void end(void)
{
	scenario_release(&s);
	diags_release(&d);
	secret_forget_all();
}

static const char *password(UNUSED void *arg, UNUSED const char *name)
{
	return "s3cr3t-W0rd";
}

/* With the node kafka1 and the service worker. */
static int read_and_check(const char *more)
{
	char *text = xasprintf(
		"name: x\ncluster: {compose: c.yaml}\n%s\n%s", more,
		strstr(more, "phases") ? "" : "phases: [{name: p, for: 10s}]\n");
	struct scenario_source src = {.path = "dir/x.yaml",
				      .text = text,
				      .len = strlen(text),
				      .lookup = password,
				      .trust_files = true};
	struct topology t = {0};
	int rc = scenario_parse(&s, &src, &d);

	*topology_add(&t) = (struct node){.id = 1,
					  .name = xstrdup("kafka1"),
					  .roles = ROLE_BROKER | ROLE_CONTROLLER};
	(void)topology_add_aux_service(&t, "worker");
	rc = rc == 0 ? scenario_check(&s, &t, &d) : rc;
	topology_release(&t);
	free(text);
	return rc;
}

SUITE(.setup = begin, .teardown = end);

TEST(a_program_is_enough_and_has_everything_watched)
{
	ck_assert_int_eq(
		read_and_check(
			"workloads: {app: {program: ./a.py, role: consumer, finite: true}}"),
		0);
	ck_assert_uint_eq(s.plan.n_workloads, 0);
	ck_assert_str_eq(s.plan.programs[0].target, "./a.py");
	ck_assert_int_eq(strncmp(s.plan.programs[0].dir, "dir", 3), 0);
	ck_assert(s.plan.programs[0].is_finite &&
		  s.plan.programs[0].program_role == PROGRAM_CONSUMER);
	ck_assert(plan_watches_group(&s.plan, "any") &&
		  !plan_watches_topic(&s.plan, "__consumer_offsets"));
}

TEST(what_kchaos_writes_and_reads_itself_is_not_watched)
{
	ck_assert_int_eq(
		read_and_check(
			"watch: all\ntopics: {t: {replication: 1}, yours: {replication: 1}}\n"
			"workloads: {w: {produce: t}, r: {consume: t, group: g}}"),
		0);
	ck_assert(!plan_watches_topic(&s.plan, "t") &&
		  plan_watches_topic(&s.plan, "yours"));
	ck_assert(!plan_watches_group(&s.plan, "g"));
}

TEST(each_name_is_kept_to_be_checked_in_the_cluster)
{
	ck_assert_int_eq(
		read_and_check(
			"watch: all\nphases:\n"
			"- {name: p, do: [kill: coordinator of a, kill: leader of b/3, kill: leader of busiest partition, kill: coordinator of busiest group], until: {caught_up: c}}\n"
			"- {name: q, until: {traffic: any}}\n"
			"expect: [lag: {group: d, records: 0}, stalled: {topic: e, at_most: 5s}, stalled: {group: all, at_most: 5s}]"),
		0);
	ck_assert_uint_eq(s.plan.watch.n_names, 5);
	for (const char *p = "abcde"; *p; p++)
		ck_assert(plan_names_watched(&s.plan, (char[]){*p, '\0'},
					     strchr("acd", *p)));
}

TEST(an_action_on_a_service_is_one_on_its_container)
{
	const struct action_plan *a;

	ck_assert_int_eq(
		read_and_check(
			"workloads: {w: {service: worker}}\n"
			"phases: [{name: p, do: [kill-client: {workload: w, for: 2s}], for: 5s}]"),
		0);
	a = s.plan.phases[0].actions;
	ck_assert_str_eq(a->kind, "kill");
	ck_assert_str_eq(params_text(&a->params, "target", ""), "worker");
	ck_assert_int_eq(params_num(&a->params, "for", 0), 2 * NS_PER_S);
}

static const char *const refused[][2] = {
	{"", "the scenario needs 'workloads'"},
	{"watch: some", "'watch' must be all"},
	{"watch: {}", "'watch' needs names under 'groups' or 'topics'"},
	{"watch: {topics: [a/b]}", "a topic's name may contain"},
	{"workloads: {w: {programm: x}}", "did you mean 'program'"},
	{"workloads: {w: {program: ' '}}", "'program' is empty"},
	{"workloads: {w: {program: x, service: worker}}", "takes only one of"},
	{"workloads: {w: {service: wroker}}",
	 "no service 'wroker' (did you mean 'worker'?)"},
	{"workloads: {w: {service: kafka1}}", "is a Kafka node"},
	{"workloads: {w: {service: worker, dir: x}}", "'dir' belongs to 'program'"},
	{"workloads: {v: {service: worker}, w: {service: worker}}",
	 "is workload 'v' already"},
	{"workloads: {w: {program: x}}\nexpect: [outage: {workload: w, at_most: 5s}]",
	 "expect 'stalled'"},
	{"watch: all\nexpect: [stalled: {group: g, at_most: 100ms}]", "1s or more"},
	{"watch: all\nexpect: [lag: {group: g, time: 5s}]",
	 "expect 'stalled' of the group"},
	{"watch: all\nphases: [{name: p, until: {served: all}}]", "wait with 'traffic'"},
	{"watch: {groups: [g]}\nphases: [{name: p, do: [kill: coordinator of h], for: 1s}]",
	 "group 'h'"},
	{"workloads: {w: {program: x, role: producer}}\nphases: [{name: p, do: [kill: coordinator of w], for: 1s}]",
	 "'w' is a program"},
};

LOOP_TEST(a_mistake_is_named, ARRAY_LEN(refused))
{
	struct strbuf text = STRBUF_INIT;

	ck_assert_int_eq(read_and_check(refused[_i][0]), -1);
	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), refused[_i][1]), "%s",
		      strbuf_text(&text));
	strbuf_release(&text);
}

TEST(a_variable_in_a_program_is_a_secret)
{
	char *recorded, *masked;

	ck_assert_int_eq(read_and_check("workloads: {app: {program: './a.py ${PW}'}}"),
			 0);
	recorded = secret_as_written(s.plan.programs[0].target);
	masked = secret_mask_output("login with s3cr3t-W0rd");
	ck_assert_str_eq(recorded, "./a.py ${PW}");
	ck_assert_str_eq(masked, "login with ***");
	free(recorded);
	free(masked);
}

LOOP_TEST(a_program_without_a_role_stops_last_if_ids_must_arrive, 2)
{
	ck_assert_int_eq(
		read_and_check(
			_i ? "workloads: {app: {program: x}, users: {ask: command, command: 'x {id}', arrives: [topic: t]}}"
			   : "workloads: {app: {program: x}}"),
		0);
	ck_assert_int_eq(program_stops_last(&s.plan, s.plan.programs), _i);
}
