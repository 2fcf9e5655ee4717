/* The scenario of `kchaos check` is valid, keeps the user's texts, and shows when it was edited. */
#include "application/cli/check_text.h"
#include "base/yaml/diag.h"
#include "cli/output/written_scenario.h"
#include "model/plan/action.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

static struct check_request request;
static struct scenario scenario;
static struct strbuf text;

static void begin(void)
{
	request = (struct check_request){0};
	scenario = (struct scenario){0};
	text_list_add(&request.compose, "it's here/compose.yaml");
}

static void end(void)
{
	text_list_release(&request.compose);
	text_list_release(&request.arrives);
	text_list_release(&request.commands);
	text_list_release(&request.databases);
	text_list_release(&request.searched);
	text_list_release(&request.ignored);
	text_list_release(&request.skipped);
	pair_list_release(&request.headers);
	scenario_release(&scenario);
	strbuf_release(&text);
}

static const struct plan *written_plan(void)
{
	struct scenario_source source = {.path = "kchaos-check.yaml",
					 .trust_files = true};
	struct diags d = {0};
	struct err e = {0};
	int rc;

	ck_assert_msg(check_text_write(&request, &text, &e) == 0, "%s", e.msg);
	source.text = strbuf_text(&text);
	source.len = text.len;
	rc = scenario_parse(&scenario, &source, &d);
	diags_print(&d);
	diags_release(&d);
	ck_assert_int_eq(rc, 0);
	return &scenario.plan;
}

static bool plan_restarts_application(const struct plan *p)
{
	for (size_t i = 0; i < p->n_phases; i++)
		for (size_t k = 0; k < p->phases[i].n_actions; k++)
			if (strcmp(p->phases[i].actions[k].kind, "restart-application") ==
			    0)
				return true;
	return false;
}

SUITE(.setup = begin, .teardown = end);

TEST(a_setup_runs_in_the_service_that_it_names)
{
	const struct plan *p;

	text_list_add(&request.services, "db");
	text_list_add(&request.setup, "db:migrate $X");
	text_list_add(&request.setup, "npm run db:seed");
	request.url = "http://api/{id}";
	pair_list_set(&request.headers, "Authorization", "Bearer {{TOKEN}}");
	p = written_plan();
	ck_assert_str_eq(p->setup[0].service, "db");
	ck_assert_str_eq(p->setup[0].run, "migrate $X");
	ck_assert_ptr_null(p->setup[1].service);
	ck_assert_str_eq(p->workloads->headers.item->text, "Bearer {{TOKEN}}");
	ck_assert(p->workloads->fits_rate);
	text_list_release(&request.services);
	text_list_release(&request.setup);
}

LOOP_TEST(a_sender_without_a_placeholder_reads_its_ids, 2)
{
	const struct workload_plan *w;

	request.send = _i ? "./send" : "./send {uuid}";
	request.every_ns = NS_PER_S;
	w = written_plan()->workloads;
	ck_assert_int_eq(w->reads_ids, _i);
	ck_assert(w->finds_path && !w->fits_rate && w->every_ns == NS_PER_S);
}

TEST(a_jar_names_its_program)
{
	const struct plan *p;

	text_list_add(&request.commands, "java -Xmx1g -jar order-service.jar");
	text_list_add(&request.commands,
		      "/opt/java -jar 'a b/billing-0.1-SNAPSHOT.jar' x");
	p = written_plan();
	ck_assert_str_eq(p->programs[0].name, "order-service");
	ck_assert_str_eq(p->programs[1].name, "billing");
}

TEST(a_project_alone_needs_no_workload)
{
	const struct plan *p;

	request.nodes = 3;
	request.image = "apache/kafka:3.9.1";
	request.profiles = "tools,web";
	p = written_plan();
	ck_assert(p->capture && p->all_services && p->watch.all_groups);
	ck_assert_int_eq(p->replace.nodes, 3);
	ck_assert_str_eq(p->image, request.image);
	ck_assert_str_eq(params_text(&p->variables, "COMPOSE_PROFILES", ""), "tools,web");
	ck_assert_uint_eq(p->n_workloads + p->n_programs + p->n_topics, 0);
	ck_assert(!plan_restarts_application(p));
}

static const char *const commands_typed[] = {
	"python3 app.py",
	"echo 'a: b' \"$HOME\" ${X:-y} $$ # \\n",
	"first \"$1\" \\\n\tsecond 'x'",
};

LOOP_TEST(a_command_stays_as_it_was_typed, ARRAY_LEN(commands_typed))
{
	const struct plan *p;

	text_list_add(&request.commands, commands_typed[_i]);
	request.bootstrap_node = "kafka1";
	p = written_plan();
	ck_assert_str_eq(p->programs[0].target, commands_typed[_i]);
	ck_assert(plan_restarts_application(p));
}

TEST(places_become_stages_in_their_order)
{
	static const char *const places[] = {"topic:orders", "db:psql -c 'select id'",
					     "command:cat a:b", "http://api:80/orders"};
	const struct workload_plan *w;

	request.url = "http://api:80/orders";
	request.body = "{\"order\": \"{id}\"}";
	for (size_t i = 0; i < 4; i++)
		text_list_add(&request.arrives, places[i]);
	w = written_plan()->workloads;
	ck_assert_str_eq(w->body, request.body);
	ck_assert_str_eq(w->method, "POST");
	ck_assert_uint_eq(w->n_arrives, 4);
	ck_assert_int_eq(w->arrives[0].kind, STAGE_TOPIC);
	ck_assert_str_eq(w->arrives[1].service, "db");
	ck_assert_str_eq(w->arrives[2].target, "cat a:b");
	ck_assert_ptr_null(w->arrives[2].service);
	ck_assert_int_eq(w->arrives[3].kind, STAGE_URL);
}

static const struct {
	const char *url, *body, *place, *error;
} mistakes[] = {
	{NULL, "x", NULL, "'--body' is about requests"},
	{"http://api/", "tea", "topic:orders", "needs an id"},
	{"http://api/{uuid}", NULL, "orders", "must be topic:NAME"},
	{"http://api/{id}", NULL, "api:8080/orders", "'http://api:8080/orders'"},
};

LOOP_TEST(options_that_do_not_fit_are_named, ARRAY_LEN(mistakes))
{
	struct err e = {0};

	request.url = mistakes[_i].url;
	request.body = mistakes[_i].body;
	if (mistakes[_i].place)
		text_list_add(&request.arrives, mistakes[_i].place);
	ck_assert_int_eq(check_text_write(&request, &text, &e), -1);
	ck_assert_msg(strstr(e.msg, mistakes[_i].error), "%s", e.msg);
}

LOOP_TEST(records_go_into_a_topic_that_is_their_first_stage, 2)
{
	const struct plan *p;

	request.topic = "orders";
	request.body = "tea";
	request.key = "{id}";
	text_list_add(&request.compose, "more.yaml");
	text_list_add(&request.commands, "./one");
	text_list_add(&request.commands, "./two");
	text_list_add(&request.arrives, "db:psql");
	text_list_add(&request.databases, "db");
	text_list_add(&request.searched, "db");
	text_list_add(&request.ignored, "ui");
	text_list_add(&request.skipped, _i ? "restart" : "poison");
	p = written_plan();
	ck_assert_int_eq(p->workloads[0].ask, OPERATION_RECORD);
	ck_assert_str_eq(p->workloads[0].arrives[0].target, "orders");
	ck_assert_uint_eq(p->n_programs, 2);
	ck_assert_uint_eq(p->more_compose.len, 1);
	ck_assert(plan_ignores(p, "ui") && p->allows_redelivery);
	ck_assert_int_eq(plan_restarts_application(p), !_i);
	ck_assert_int_eq(strstr(text.buf, "- poison") != NULL, _i);
}

TEST(a_header_that_may_be_secret_is_not_written)
{
	struct pair_list variables = {0};
	struct err e = {0};

	request.url = "http://api/";
	pair_list_set(&request.headers, "X-Api-Key", "hunter2");
	pair_list_set(&request.headers, "Content-Type", "text/plain");
	ck_assert_int_eq(check_text_write(&request, &text, &e), 0);
	written_scenario_refer(&text, &variables);
	pair_list_release(&variables);
	ck_assert(!strstr(text.buf, "hunter2") && strstr(text.buf, "text/plain"));
	ck_assert_ptr_nonnull(strstr(text.buf, "${KCHAOS_HEADER_X_API_KEY:?"));
}

TEST(any_edit_breaks_the_seal)
{
	written_scenario_seal("check", "name: check\n", &text);
	ck_assert(written_scenario_is_unedited("check", strbuf_text(&text)));
	strbuf_addstr(&text, "# mine\n");
	ck_assert(!written_scenario_is_unedited("check", strbuf_text(&text)));
	ck_assert(!written_scenario_is_unedited("check", "name: mine\n"));
	ck_assert(!written_scenario_is_unedited("check", ""));
}

static const struct {
	const char *skipped;
	/* -1: there is no deployment */
	int64_t second_instance;
} deployments[] = {
	{"poison", 1}, {"second-instance", 0}, {"deployment", -1}, {"restart", -1}};

LOOP_TEST(a_deployment_can_be_left_out, ARRAY_LEN(deployments))
{
	int64_t second_instance = -1;
	const struct plan *p;

	request.url = "http://api/{id}";
	text_list_add(&request.skipped, deployments[_i].skipped);
	p = written_plan();
	for (size_t i = 0; i < p->n_phases; i++)
		if (strcmp(p->phases[i].name, "deployment") == 0)
			second_instance = action_num(p->phases[i].actions,
						     "second_instance");
	ck_assert_int_eq(second_instance, deployments[_i].second_instance);
	text_list_release(&request.skipped);
}

LOOP_TEST(a_service_called_log_keeps_its_commands, 2)
{
	request.url = "http://api/{id}";
	text_list_add(&request.services, _i ? "log" : "worker");
	text_list_add(&request.arrives, "log:worker");
	ck_assert_int_eq(written_plan()->workloads->arrives->kind,
			 _i ? STAGE_COMMAND : STAGE_LOG);
	text_list_release(&request.services);
}
