/* The copy of a scenario has no secrets, and the one for committing means the same as the original. */
#include "base/secret.h"
#include "runner/scenario/scenario.h"
#include "runner/scenario/secrets.h"
#include "unit.h"

static const char original[] =
	"name: x   # was password=MARK-1\n"
	"cluster: {compose: c.yaml, nodes: 3, settings: {ssl.key.password: MARK-2}}\n"
	"topics: {t: {}}\n"
	"setup:\n"
	"  - run: &login tool MARK-3 --password \"pa$$MARK\"\n"
	"  - run: |\n"
	"      TOKEN=${A:-MARK-4} a\n"
	"      b # no comment\n"
	"  - {run: *login}\n"
	"workloads:\n"
	"  w: {ask: http, url: 'http://localhost/{id}?api_key=MARK-5', method: POST,\n"
	"      headers: {Authorization: Bearer MARK-6, X-A: MARK-7}, body: \"{\\\"pin\\\": \\\"MARK\\\"}\"}\n"
	"phases: [{name: p, for: 10s}]\n";

static void parse(struct scenario *s, const char *text)
{
	struct scenario_source source = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	struct diags d = DIAGS_INIT;
	int rc = scenario_load_source(s, source, &d);

	diags_print(&d);
	diags_release(&d);
	ck_assert_msg(rc == 0, "%s", text);
}

TEST(the_recorded_copy_is_valid_and_has_no_secret)
{
	struct scenario s, again;
	char *copy;

	parse(&s, original);
	secret_add_setting("ANY", "MARK-3");
	copy = scenario_without_secrets(s.plan.file_text);
	ck_assert_msg(!strstr(copy, "MARK"), "%s", copy);
	ck_assert_ptr_nonnull(strstr(copy, "name: x   # was password=***\n"));
	parse(&again, copy);
	ck_assert_str_eq(again.plan.workloads->target,
			 "http://localhost/{id}?api_key=***");
	ck_assert_str_eq(again.plan.setup[1].run, "TOKEN=*** a\nb # no comment\n");
	scenario_release(&again);
	scenario_release(&s);
	free(copy);
	secret_forget_all();
}

TEST(variables_give_the_same_plan)
{
	struct pair_list variables = {0};
	struct scenario s, again;
	char *copy;

	secret_add_setting("DB_PASSWORD", "MARK-3");
	(void)setenv("MINE", "MARK-6", 1);
	copy = scenario_with_variables(original, &variables);
	ck_assert_msg(!strstr(copy, "MARK"), "%s", copy);
	ck_assert_ptr_nonnull(strstr(copy, "'Bearer ${MINE:?}'"));
	ck_assert_ptr_nonnull(strstr(copy, "api_key=${KCHAOS_SECRET_API_KEY:?}"));
	for (size_t i = 0; i < variables.len; i++)
		(void)setenv(variables.items[i].key, variables.items[i].value, 1);
	parse(&s, original);
	parse(&again, copy);
	for (size_t i = 0; i < s.plan.n_setup; i++)
		ck_assert_str_eq(again.plan.setup[i].run, s.plan.setup[i].run);
	ck_assert_str_eq(again.plan.workloads->target, s.plan.workloads->target);
	ck_assert_str_eq(again.plan.workloads->body, s.plan.workloads->body);
	ck_assert_str_eq(params_text(&again.plan.workloads->headers, "X-A", ""),
			 "MARK-7");
	for (size_t i = 0; i < variables.len; i++)
		(void)unsetenv(variables.items[i].key);
	scenario_release(&again);
	scenario_release(&s);
	pair_list_release(&variables);
	free(copy);
	secret_forget_all();
}
