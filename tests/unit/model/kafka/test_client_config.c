/* What lets clients into a secured cluster: read as it is written, and shown to nobody. */
#include "base/file.h"
#include "base/mem.h"
#include "runner/record/header_json.h"
#include "runner/record/json_layout.h"
#include "runner/scenario/scenario.h"
#include "scratch.h"
#include "unit.h"

#define SCENARIO(client)                                                          \
	"name: x\n"                                                               \
	"cluster:\n"                                                              \
	"  compose: c.yaml\n" client "topics: {payments: }\n"                     \
	"workloads:\n"                                                            \
	"  w: {produce: payments, config: {sasl.password: &pw other, linger.ms: " \
	"5}}\n"                                                                   \
	"  v: {consume: payments, config: {sasl.password: *pw}}\n"                \
	"phases: [{name: steady, for: 10s}]\n"

static char *dir;
static struct scenario s;
static struct diags d;

static void set_up(void)
{
	dir = scratch_dir();
}

static void tear_down(void)
{
	scenario_release(&s);
	diags_release(&d);
	free(dir);
}

static const char *set_password(void *arg UNUSED, const char *name)
{
	return strcmp(name, "PASSWORD") == 0 ? "from outside" : NULL;
}

static int read_text(const char *text)
{
	char *path = path_join(dir, "x.yaml"), *compose = path_join(dir, "c.yaml");
	struct scenario_source src = {
		.path = path, .text = text, .len = strlen(text), .lookup = set_password};
	struct err e = {0};
	int rc;

	/* Only looked for. */
	ck_assert_int_eq(file_write_atomic(compose, "", 0, &e), 0);
	rc = scenario_parse(&s, &src, &d);
	free(path);
	free(compose);
	return rc;
}

/* Must be without mistakes, and without warnings where there are none in `want`. */
static void read_good(const char *text, const char *want)
{
	struct strbuf got = STRBUF_INIT;

	ck_assert_int_eq(read_text(text), 0);
	diags_text(&d, &got);
	if (want)
		ck_assert_ptr_nonnull(strstr(strbuf_text(&got), want));
	else
		ck_assert_str_eq(strbuf_text(&got), "");
	strbuf_release(&got);
}

static bool shows(const char *what)
{
	struct strbuf diagnostics = STRBUF_INIT;
	char *recorded = json_layout_text(&plan_layout, &s.plan, 0);
	bool does;

	diags_text(&d, &diagnostics);
	does = strstr(strbuf_text(&diagnostics), what) || strstr(recorded, what) ||
	       strstr(s.plan.file_text, what);
	free(recorded);
	strbuf_release(&diagnostics);
	return does;
}

SUITE(.setup = set_up, .teardown = tear_down);

TEST(properties_of_a_scenario_are_kept_with_their_names)
{
	const struct pair_list *p = &s.plan.client.properties;

	read_good(SCENARIO("  client:\n"
			   "    security.protocol: SASL_SSL\n"
			   "    sasl.password: ${PASSWORD}\n"),
		  NULL);
	ck_assert_str_eq(pair_list_get(p, "security.protocol"), "SASL_SSL");
	ck_assert_str_eq(pair_list_get(p, "sasl.password"), "from outside");
	ck_assert_str_eq(s.plan.client.dir, dir);
	ck_assert_str_eq(s.plan.client_names, "security.protocol, sasl.password");
	ck_assert(!shows("from outside"));
	ck_assert(shows("sasl.password: ${PASSWORD}"));
}

TEST(a_password_in_the_file_is_warned_of_and_shown_nowhere)
{
	read_good(
		SCENARIO(
			"  client: {sasl.username: me, sasl.password: \"h\u00fcnt\\ter 2\", "
			"ssl.key.password: 'k}ey'}\n"),
		"[K239]");
	ck_assert_str_eq(pair_list_get(&s.plan.client.properties, "sasl.password"),
			 "h\u00fcnt\ter 2");
	ck_assert(!shows("ter 2"));
	ck_assert(!shows("k}ey"));
	ck_assert(strstr(
		s.plan.file_text,
		"{sasl.username: me, sasl.password: '***', ssl.key.password: '***'}\n"));
}

TEST(a_password_of_a_workload_is_recorded_nowhere_either)
{
	read_good(SCENARIO(""), NULL);
	ck_assert_str_eq(params_text(&s.plan.workloads[1].config, "sasl.password", ""),
			 "other");
	ck_assert(!shows("other"));
	ck_assert(shows("linger.ms"));
	ck_assert(strstr(s.plan.file_text, "{sasl.password: '***', linger.ms: 5}}"));
	ck_assert(strstr(s.plan.file_text, "{sasl.password: '***'}}"));
}

TEST(a_block_of_text_is_hidden_as_a_whole)
{
	struct scenario again;
	struct diags none = DIAGS_INIT;

	read_good(SCENARIO("  client:\n"
			   "    sasl.jaas.config: |\n"
			   "      Module required\n"
			   "      password=hunter2;\n"
			   "    security.protocol: SSL\n"),
		  "[K239]");
	ck_assert(!shows("hunter2"));
	ck_assert(!shows("Module"));
	ck_assert(strstr(s.plan.file_text, "    sasl.jaas.config: '***'\n"
					   "    security.protocol: SSL\n"));
	/* The copy is a scenario as well. */
	ck_assert_int_eq(
		scenario_parse(&again,
			       &(struct scenario_source){.path = "copy",
							 .text = s.plan.file_text,
							 .len = strlen(s.plan.file_text),
							 .trust_files = true},
			       &none),
		0);
	scenario_release(&again);
	diags_release(&none);
}

TEST(a_file_of_properties_is_found_from_the_scenarios_folder)
{
	char *path = path_join(dir, "client.properties");
	static const char text[] = "# Kafka's own\nsecurity.protocol=SSL\n"
				   "ssl.truststore.password = geheim\n";
	struct err e = {0};

	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
	read_good(SCENARIO("  client: client.properties\n"), NULL);
	ck_assert_str_eq(
		pair_list_get(&s.plan.client.properties, "ssl.truststore.password"),
		"geheim");
	ck_assert_str_eq(s.plan.client.dir, dir);
	ck_assert(!shows("geheim"));
	free(path);
}

LOOP_TEST(what_is_no_configuration_is_told, 4)
{
	static const char *const bad[] = {
		SCENARIO("  client: [a]\n"), SCENARIO("  client: {}\n"),
		SCENARIO("  client: {a: [b]}\n"), SCENARIO("  client: missing.txt\n")};

	ck_assert_int_eq(read_text(bad[_i]), -1);
	ck_assert_uint_eq(diags_count_errors(&d), 1);
}

TEST(a_copy_is_one_of_its_own)
{
	struct client_config one = {.dir = xstrdup("/x")}, two;

	pair_list_set(&one.properties, "a", "b");
	client_config_copy(&two, &one);
	client_config_release(&one);
	ck_assert_ptr_null(client_config_names(&one));
	ck_assert_str_eq(pair_list_get(&two.properties, "a"), "b");
	ck_assert_str_eq(two.dir, "/x");
	client_config_release(&two);
}
