/* A Compose file with an application: replicas, builds, several files, and services with errors. */
#include "compose/nodes/load.h"

#include "base/file.h"
#include "base/mem.h"
#include "compose/build.h"
#include "compose_kit.h"
#include "scratch.h"
#include "unit.h"

#define WITH_NODE "services:\n" COMPOSE_NODE

static const struct node *other(const char *name)
{
	return topology_any_by_name(compose_topology(compose), name);
}

static void assert_refused(const char *text, const char *words)
{
	struct strbuf said = STRBUF_INIT;

	ck_assert_ptr_null(compose_parse("/nowhere/compose.yaml", text, strlen(text),
					 &(struct compose_opts){0}, &diags));
	diags_text(&diags, &said);
	ck_assert_msg(strstr(strbuf_text(&said), words), "%s", strbuf_text(&said));
	strbuf_release(&said);
}

/* ---- replicas ---- */

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

static const struct {
	const char *service;
	int port;
} workers[] = {
	{"{image: confluentinc/cp-kafka-connect:8.0.0, environment: {CONNECT_CONFIG_STORAGE_TOPIC: c, CONNECT_REST_PORT: 28083}}",
	 8083},
	{"{image: debezium/connect:3.0, environment: {CONFIG_STORAGE_TOPIC: c}}", 8083},
	{"{image: own, environment: {CONNECT_CONFIG_STORAGE_TOPIC: c, CONNECT_LISTENERS: 'http://0.0.0.0:9083'}}",
	 9083},
	{"{image: apache/kafka:4.4.0, command: /opt/kafka/bin/connect-standalone.sh a b}",
	 8083},
	{"{image: curlimages/curl, command: 'curl -d @sink.json connect:8083/connectors'}",
	 0},
};

LOOP_TEST(a_worker_of_connect_is_known_with_its_port, ARRAY_LEN(workers))
{
	char *text = xasprintf(WITH_NODE "  connect: %s\n", workers[_i].service);

	compose_kit_load(text, NULL);
	ck_assert_int_eq(other("connect")->connect_port, workers[_i].port);
	free(text);
}

TEST(replicas_share_the_name_but_not_the_port)
{
	const struct service *third, *proxy;

	compose_kit_load(
		WITH_NODE
		"  app: {image: a, deploy: {replicas: 3}, ports: ['8080:80']}\n"
		"  app-2: {image: b}\n"
		"  proxy: {image: p, depends_on: {app: {condition: service_healthy}}}\n",
		NULL);
	third = compose_service(compose, "app-3");
	proxy = compose_service(compose, "proxy");
	ck_assert_str_eq(third->container, "proj-app-3");
	ck_assert(service_has_name(third, "app"));
	ck_assert_int_eq(third->spec.ports[0].host_port, 0);
	ck_assert_int_eq(compose_service(compose, "app")->spec.ports[0].host_port, 8080);
	ck_assert_str_eq(compose_service(compose, "app-replica-2")->spec.image, "a");
	ck_assert_uint_eq(proxy->n_depends, 3);
	ck_assert_int_eq(proxy->depends[2].kind, DEPENDS_HEALTHY);
}

TEST(no_replicas_is_no_container_and_nothing_to_wait_for)
{
	compose_kit_load(WITH_NODE "  app: {image: a, scale: 0}\n"
				   "  proxy: {image: p, depends_on: [app]}\n",
			 NULL);
	ck_assert_ptr_null(other("app"));
	ck_assert_ptr_null(other("proxy")->left_out);
}

TEST(a_node_has_one_replica)
{
	assert_refused(WITH_NODE "    scale: 3\n", "'kafka1' can have only 1 replica");
}

/* ---- services with errors ---- */

static const char *const faulty[][2] = {
	{"  app: {image: a, ports: ['7000-7110:7000-7110']}\n", "a range of 111 ports"},
	{"  app: {image: a, env_file: absent.env}\n", "absent.env"},
	{"  app: {image: a, environment: {A: '${KCHAOS_UNSET:?say it}'}}\n", "say it"},
	{"  app: {image: a, networks: [absent]}\n", "network 'absent'"},
	{"  app: {image: a, depends_on: [absent]}\n", "'absent', which is not there"},
	{"  app: {image: a, depends_on: [db]}\n  db: {image: d, profiles: [db]}\n",
	 "it needs db"},
	{"  app: {image: a, depends_on: [db]}\n  db: {image: d, colour: red}\n",
	 "it needs db"},
	{"  app: {image: 'a:'}\n", "no tag"},
	{"  app: {<<: *bad, image: a}\n", "'restart' is"},
	{"  app: {image: 'apache/kafka:4.3.1', environment: {KAFKA_PROCESS_ROLES: broker}}\n",
	 "no KAFKA_NODE_ID"},
};

LOOP_TEST(a_service_that_is_no_node_is_left_out_for_its_error, ARRAY_LEN(faulty))
{
	char *text = xasprintf("x-bad: &bad {restart: often}\n" WITH_NODE "%s",
			       faulty[_i][0]);

	compose_kit_load(text, NULL);
	ck_assert_uint_eq(diags_count_errors(&diags), 0);
	ck_assert_uint_eq(compose_topology(compose)->len, 1);
	ck_assert_ptr_null(compose_service(compose, "app"));
	ck_assert_msg(strstr(other("app")->left_out, faulty[_i][1]), "%s",
		      other("app")->left_out);
	ck_assert_pstr_eq(other("app")->missing_service,
			  strstr(faulty[_i][0], "[db]") ? "db" : NULL);
	free(text);
}

TEST(an_inactive_profile_is_the_cause_although_the_service_has_an_error)
{
	struct strbuf said = STRBUF_INIT;

	compose_kit_load(
		WITH_NODE
		"  app:\n    image: a\n    profiles: [dev]\n    env_file: absent.env\n",
		NULL);
	diags_text(&diags, &said);
	ck_assert_ptr_null(other("app"));
	ck_assert_ptr_nonnull(strstr(strbuf_text(&said), "--profile dev starts it"));
	ck_assert_ptr_null(strstr(strbuf_text(&said), "absent.env"));
	strbuf_release(&said);
}

static const char *const refused[][2] = {
	{WITH_NODE "    profiles: [kafka]\n", "if Kafka has a profile, add --profile"},
	{"services: \n  k: {image: spotify/kafka}\n  app: {image: a, env_file: absent}",
	 "'--nodes 3'"},
	{WITH_NODE "    depends_on: [db]\n  db: {image: d, colour: red}\n",
	 "error: unknown key 'colour'"},
	{WITH_NODE "  kafka2: {image: 'apache/kafka:4.3.1', enviroment: {}}\n",
	 "error: unknown key 'enviroment'"},
	{WITH_NODE
	 "  kafka2: {image: k, ports: [9092], environment: {KAFKA_PROCESS_ROLES: broker}}\n",
	 "error: service 'kafka2' has KAFKA_PROCESS_ROLES and no"},
	{WITH_NODE "      KAFKA_BROKER_SESSION_TIMEOUT_MS: 30s\n",
	 "without a unit, not '30s'"},
	{WITH_NODE "---\nservices: {kafka1: {image: 'apache/kafka:${KCHAOS_UNSET}'}}",
	 "no tag behind ':': set KCHAOS_UNSET"},
	{"services:\n  k:\n    image:\xC2\xA0"
	 "a\n    environment:\n      A: 1\n",
	 ":3:10: error: a no-break space"},
};

LOOP_TEST(an_error_of_a_node_or_of_what_it_needs_stays_one, ARRAY_LEN(refused))
{
	assert_refused(refused[_i][0], refused[_i][1]);
}

/* ---- settings of images ---- */

static void own_image_env(const char *image, struct text_list *out)
{
	text_list_add(out, "KAFKA_HOME=/opt/kafka");
	if (strcmp(image, "own/kafka") != 0)
		return;
	text_list_add(out, "KAFKA_NODE_ID=5");
	text_list_add(out, "KAFKA_PROCESS_ROLES=broker,controller");
	text_list_add(out, "KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER");
	text_list_add(out, "KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093");
}

TEST(a_node_is_known_by_the_env_of_its_image_and_the_file_has_priority)
{
	compose_kit_load(
		"services:\n  k: {image: own/kafka, environment: {KAFKA_NODE_ID: 7}}\n"
		"  app: {image: a}\n",
		&(struct compose_opts){.image_env = own_image_env});
	ck_assert_int_eq(other("k")->id, 7);
	ck_assert_uint_eq(compose_service(compose, "app")->n_env, 0);
}

TEST(a_dockerfile_has_priority_over_its_base_image)
{
	compose_kit_load(
		"services:\n  k:\n    build:\n      args: {ID: 9}\n"
		"      dockerfile_inline: \"FROM own/kafka\\nARG ID\\nENV KAFKA_NODE_ID=$$ID\"\n",
		&(struct compose_opts){.image_env = own_image_env});
	ck_assert_int_eq(other("k")->id, 9);
	ck_assert(compose_service(compose, "k")->has_build);
}

TEST(a_listener_without_a_host_gets_the_name_of_the_service)
{
	compose_kit_load("services: {k: {image: own/kafka}}",
			 &(struct compose_opts){.image_env = own_image_env});
	ck_assert_str_eq(compose_service(compose, "k")->spec.hostname, "k");
	ck_assert_str_eq(other("k")->broker.advertised_host, "k");
}

TEST(no_build_takes_the_name_of_the_image_for_the_nodes)
{
	compose_kit_load(
		WITH_NODE
		"    depends_on: {format: {condition: service_completed_successfully}}\n"
		"  format: {build: ., environment: {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: broker}}\n",
		&(struct compose_opts){.image = "apache/kafka:4.0.0"});
	ck_assert_str_eq(compose_service(compose, "format")->spec.image,
			 "apache/kafka:4.0.0");
	ck_assert(!compose_service(compose, "format")->has_build);
}

/* ---- several files ---- */

/* Caller frees. */
static char *write_in(const char *dir, const char *name, const char *text)
{
	char *path = path_join(dir, name), *folder = path_dir(path);
	struct err e = {0};

	ck_assert_int_eq(file_make_dirs(folder, &e), 0);
	ck_assert_int_eq(file_write_atomic(path, text, strlen(text), &e), 0);
	free(folder);
	return path;
}

/* By the caller, or by COMPOSE_FILE. */
LOOP_TEST(named_files_replace_the_override_and_have_the_first_ones_folder, 2)
{
	char *dir = scratch_dir();
	char *first = write_in(dir, "compose.yaml", WITH_NODE "  app: {build: ./one}\n");
	char *second = write_in(
		dir, "more/b.yaml",
		"services: {app: {build: {args: [A=1]}}, db: {build: ./two}}");
	struct text_list more = {&second, _i == 0};
	char *found, *two;

	free(write_in(dir, "compose.override.yaml", "services: {unwanted: {image: u}}"));
	if (_i == 1)
		free(write_in(dir, ".env", "COMPOSE_FILE=compose.yaml:more/b.yaml\n"));
	found = compose_file_of_variable(dir);
	ck_assert_pstr_eq(found, _i ? first : NULL);
	compose = compose_load(first, &(struct compose_opts){.more_files = &more},
			       &diags);
	ck_assert_ptr_nonnull(compose);
	ck_assert_ptr_null(other("unwanted"));
	ck_assert_str_eq(path_last(compose_service(compose, "app")->build->context),
			 "one");
	ck_assert_str_eq(
		pair_list_get(&compose_service(compose, "app")->build->args, "A"), "1");
	two = path_join(compose->dir, "two");
	ck_assert_str_eq(compose_service(compose, "db")->build->context, two);
	FREE_TEXTS(dir, first, second, found, two);
}

TEST(compose_file_may_name_files_of_a_folder_below)
{
	char *dir = scratch_dir();
	char *first = write_in(dir, "deploy/a.yaml", WITH_NODE);

	free(write_in(dir, "deploy/b.yaml",
		      "services: {app: {image: '$KCHAOS_A:$KCHAOS_B'}}"));
	free(write_in(dir, "deploy/.env", "KCHAOS_A=inner\nKCHAOS_B=inner\n"));
	free(write_in(dir, ".env",
		      "COMPOSE_FILE=deploy/a.yaml:deploy/b.yaml\nKCHAOS_A=outer\n"));
	compose = compose_load(first, &(struct compose_opts){0}, &diags);
	ck_assert_ptr_nonnull(compose);
	ck_assert_ptr_nonnull(compose_service(compose, "app"));
	ck_assert_str_eq(compose_service(compose, "app")->spec.image, "outer:inner");
	FREE_TEXTS(dir, first);
}
