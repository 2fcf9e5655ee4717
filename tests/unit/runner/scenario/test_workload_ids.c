/* Placeholders, `headers` and `arrives` are read, or refused by name. */
#include "base/mem.h"
#include "base/secret.h"
#include "runner/scenario/scenario.h"
#include "unit.h"

#define HTTP "ask: http, url: 'http://localhost/{uuid}', "

static struct scenario s;
static struct diags d;

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
	secret_forget_all();
}

static int read_workload(const char *keys)
{
	char *text = xasprintf("name: x\ncluster: {compose: c.yaml}\ntopics: {t: {}}\n"
			       "workloads: {w: {%s}}\nphases: [{name: p, for: 10s}]\n"
			       "expect: [lost: {workload: w, at_most: 0}]\n",
			       keys);
	struct scenario_source src = {
		.path = "x.yaml", .text = text, .len = strlen(text), .trust_files = true};
	int rc = scenario_parse(&s, &src, &d);

	free(text);
	return rc;
}

static void assert_said(const char *words)
{
	struct strbuf text = STRBUF_INIT;

	diags_text(&d, &text);
	ck_assert_msg(strstr(strbuf_text(&text), words), "no '%s' in: %s", words,
		      strbuf_text(&text));
	strbuf_release(&text);
}

SUITE(.teardown = tear_down);

TEST(stages_are_read_in_turn)
{
	const struct workload_plan *w;

	ck_assert_int_eq(
		read_workload(HTTP
			      "arrives: [topic: other, {command: ls, in: db, times: 2}]"),
		0);
	w = s.plan.workloads;
	ck_assert_int_eq(w->id_form, ID_UUID);
	ck_assert_uint_eq(w->n_arrives, 2);
	ck_assert_int_eq(w->arrives[0].kind, STAGE_TOPIC);
	ck_assert_str_eq(w->arrives[1].service, "db");
	ck_assert_int_eq(w->arrives[1].times, 2);
	ck_assert_int_eq(w->drain_quiet_ns, 60 * NS_PER_S);
}

TEST(a_header_may_be_a_secret)
{
	ck_assert_int_eq(
		read_workload(HTTP
			      "arrives: [topic: t], "
			      "headers: {X-Key: '{uuid}', X-Token: very-secret-word}"),
		0);
	ck_assert_str_eq(params_text(&s.plan.workloads->headers, "X-Token", ""),
			 "very-secret-word");
	ck_assert_ptr_null(strstr(s.plan.file_text, "very-secret-word"));
	ck_assert_ptr_nonnull(strstr(s.plan.file_text, "X-Key: '{uuid}'"));
}

TEST(a_service_must_exist)
{
	ck_assert_int_eq(read_workload(HTTP "arrives: [{command: ls, in: db}]"), 0);
	ck_assert_int_eq(scenario_check_urls(&s, &(struct topology){0}, &d), -1);
	assert_said("no service is called 'db'");
}

static const char *const mistakes[][2] = {
	{"ask: command, command: ls, arrives: [topic: t]",
	 "needs {id}, {uuid} or {number} in 'command'"},
	{"ask: command, command: 'ls {id}'", "workload 'w' has no 'arrives'"},
	{"ask: command, command: ls, headers: {a: b}", "'ask: command' has no 'headers'"},
	{"ask: admin, arrives: [topic: t]", "'ask: admin' has no 'arrives'"},
	{HTTP "headers: {a: '{id}'}", "both {id} and {uuid}"},
	{HTTP "headers: {'a b': c}", "not the name of an HTTP header"},
	{HTTP "headers: {a: \"b\\r\\nc: d\"}", "must be one line"},
	{HTTP "arrives: []", "'arrives' needs a stage"},
	{HTTP "arrives: [orders]", "must be a mapping"},
	{HTTP "arrives: [{topic: t, command: ls}]", "takes only one of"},
	{HTTP "arrives: [{topic: t, in: db}]", "'in' says where a 'command' runs"},
	{HTTP "arrives: [url: localhost]", "has no 'http://' in front"},
	{HTTP "arrives: [url: 'http://localhost/{uuid}']", "must list all ids"},
	{HTTP "arrives: [topic: t], drain_timeout: 30s",
	 "must be longer than 'drain_quiet' (60s)"},
	{HTTP "dead_letters: []", "'dead_letters' needs 'arrives'"},
	{HTTP "arrives: [topic: t], dead_letters: [d]", "must be a mapping"},
	{HTTP "arrives: [topic: t], dead_letters: [{topic: d, times: 2}]",
	 "not for dead letters"},
	{HTTP "arrives: [{topic: t, role: outbox}]", "passes-on"},
	{HTTP "drain_quiet: 5s", "'drain_quiet' needs 'arrives'"},
};

LOOP_TEST(mistakes_are_named, ARRAY_LEN(mistakes))
{
	ck_assert_int_eq(read_workload(mistakes[_i][0]), -1);
	assert_said(mistakes[_i][1]);
}

TEST(roles_can_be_given)
{
	const struct workload_plan *w;

	ck_assert_int_eq(
		read_workload(
			HTTP
			"arrives: [{table: o, in: db, role: passes-on}, {topic: t, group: g, by: b}], dead_letters: [topic: d]"),
		0);
	w = s.plan.workloads;
	ck_assert(w->arrives[0].role == STAGE_PASSES_ON && w->arrives[0].is_role_given);
	ck_assert(w->arrives[1].role == STAGE_UNDECIDED && !w->arrives[1].is_role_given);
	ck_assert_str_eq(w->arrives[1].group, "g");
	ck_assert_str_eq(w->arrives[1].by, "b");
	ck_assert(w->names_dead_letters && w->n_dead_letters == 1);
}
