/* Scenarios on another Compose file than their own, and how such a file is found. */
#include "base/file.h"
#include "base/mem.h"
#include "compose/nodes/load.h"
#include "compose/variable_names.h"
#include "runner/scenario/scenario.h"
#include "scratch.h"
#include "unit.h"

#include <sys/stat.h>
#include <unistd.h>

static struct diags d;

/* What is said of a shipped scenario on the cluster of `compose`. Caller frees. */
static char *checked(const char *scenario, const char *own_file, const char *compose)
{
	struct compose_opts opts = {0};
	struct diags ignored = DIAGS_INIT;
	struct strbuf text = STRBUF_INIT;
	struct compose *own = compose_load(own_file, &opts, &ignored);
	struct compose *c = compose_load(compose, &opts, &ignored);
	struct scenario s;

	ck_assert(own && c);
	ck_assert_int_eq(
		scenario_load_source(
			&s,
			(struct scenario_source){.path = scenario, .compose = compose},
			&d),
		0);
	ck_assert_str_eq(s.plan.compose, compose);
	variables_check(c, ynode_get(ynode_get(s.doc.root, "cluster"), "variables"), &d);
	(void)scenario_check(&s, compose_topology(c), &d);
	scenario_check_other(&s, compose_topology(own), compose_topology(c), &d);
	diags_text(&d, &text);
	diags_release(&d);
	diags_release(&ignored);
	scenario_release(&s);
	compose_free(own);
	compose_free(c);
	return strbuf_detach(&text);
}

TEST(what_fits_is_said_nothing_about)
{
	char *text = checked("scenarios/minority-outage.yaml", "compose/combined-3.yaml",
			     "compose/combined-5.yaml");

	ck_assert_str_eq(text, "");
	free(text);
}

TEST(dedicated_controllers_are_told_from_combined_nodes)
{
	char *text = checked("scenarios/controller-only.yaml",
			     "compose/dedicated-1c3b.yaml", "compose/combined-3.yaml");

	ck_assert_ptr_nonnull(strstr(text, "'controllers' is meant for controllers apart "
					   "from the brokers"));
	ck_assert_ptr_nonnull(strstr(text, "[K241]"));
	ck_assert_ptr_nonnull(strstr(text, "has 3 brokers (kafka1, kafka2, kafka3) and 3 "
					   "controllers (kafka1, kafka2, kafka3)"));
	free(text);
	text = checked("scenarios/controller-only.yaml", "compose/dedicated-1c3b.yaml",
		       "compose/dedicated-3c3b.yaml");
	ck_assert_str_eq(text, "");
	free(text);
}

TEST(too_few_brokers_come_with_what_to_write)
{
	char *text = checked("scenarios/load-test.yaml", "compose/combined-3.yaml",
			     "compose/combined-1.yaml");

	ck_assert_ptr_nonnull(strstr(text, "requires 3 replicas, but there is 1 broker: "
					   "write 'replication: 1'"));
	free(text);
}

static void check_found(const char *name, const char *want)
{
	struct err e = {0};
	char *found = compose_find(name, &e);

	ck_assert_msg(found != NULL, "%s", e.msg);
	ck_assert_str_eq(found, want);
	free(found);
}

static void check_missing(const char *name, const char *why)
{
	struct err e = {0};

	ck_assert_ptr_null(compose_find(name, &e));
	ck_assert_int_eq(e.code, CODE_COMPOSE_MISSING);
	ck_assert_msg(strstr(e.msg, why) != NULL, "%s", e.msg);
}

TEST(a_compose_file_is_found_by_path_name_or_folder)
{
	char *dir = scratch_dir(), *name = path_join(dir, "docker-compose.yml");
	struct err e = {0};

	check_found("compose/combined-3.yaml", "compose/combined-3.yaml");
	check_found("combined-3", "compose/combined-3.yaml");
	check_found("combined-3.yaml", "compose/combined-3.yaml");
	check_missing("combined3", "(did you mean 'combined-3'?)");
	check_missing("compose/combined3", "(did you mean 'combined-3'?)");
	check_missing(dir, "has no Compose file");
	ck_assert_int_eq(file_write_atomic(name, "", 0, &e), 0);
	check_found(dir, name);
	free(name);
	name = path_join(dir, "compose.yaml"); /* comes first */
	ck_assert_int_eq(file_write_atomic(name, "", 0, &e), 0);
	check_found(dir, name);
	ck_assert_int_eq(chdir(dir), 0);
	check_found(".", "./compose.yaml");
	free(name);
	free(dir);
}
