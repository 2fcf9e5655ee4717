/* A node on the image of another maker: what its container gets, and what is refused. */
#include "compose/nodes/translate.h"

#include "base/mem.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "unit.h"

#define APACHE    "apache/kafka:4.3.1"
#define NATIVE    "apache/kafka-native:4.3.1"
#define CONFLUENT "confluentinc/cp-kafka:8.0.0"
#define BITNAMI   "bitnamilegacy/kafka:3.9.0"

#define MOUNTED(folder) "volumes: ['./server.properties:" folder "/server.properties']"
#define SECURED \
	"LISTENER_SECURITY_PROTOCOL_MAP: 'PLAINTEXT:PLAINTEXT,controller:SASL_PLAINTEXT'"

/* `has` and `lacks` are about the messages, variables, mounts and commands, each on a line. */
struct example {
	const char *from, *to, *variables, *keys, *has, *lacks;
};

/* clang-format off */
static const struct example translated[] = {
	{BITNAMI, APACHE, "KAFKA_CFG_MIN_INSYNC_REPLICAS: 2", "", "\nKAFKA_MIN_INSYNC_REPLICAS=2\n", "\nKAFKA_CFG_"},
	{BITNAMI, CONFLUENT, "KAFKA_KRAFT_CLUSTER_ID: x", "", "\nCLUSTER_ID=x\n", "KRAFT"},
	{BITNAMI, APACHE, "", "", "\nKAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1\n", "warning: bitnami"},
	{BITNAMI, APACHE, "KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR: 2", "", "LOG_MIN_ISR=2\n", NULL},
	{BITNAMI, APACHE, "KAFKA_CFG_LOG_SEGMENT_BYTES: 1, KAFKA_SEGMENT_BYTES: 2", "", "\nKAFKA_LOG_SEGMENT_BYTES=2\n", NULL},
	{BITNAMI, APACHE, "KAFKA_MIN_INSYNC_REPLICAS: 2", "", "ignores KAFKA_MIN_INSYNC_REPLICAS", NULL},
	{BITNAMI, APACHE, "KAFKA_A: 1, KAFKA_CFG_A: 2", "", "\nKAFKA_A=2\n", "ignores"},
	{BITNAMI, APACHE, "KAFKA_CLIENT_PASSWORDS: s3cret", "", "without effect there: KAFKA_CLIENT_PASSWORDS", "s3cret"},
	{BITNAMI, APACHE, "", "volumes: ['a:/bitnami/kafka/']", "\nKAFKA_LOG_DIRS=/var/lib/kafka/data/data\nmount /var/lib/kafka/data\n", NULL},
	{BITNAMI, NATIVE, "", "volumes: ['a:/bitnami']", "\nKAFKA_LOG_DIRS=/home/appuser/kafka/data\nmount /home/appuser\n", NULL},
	{BITNAMI, APACHE, "", "tmpfs: /bitnami/kafka", "\nKAFKA_LOG_DIRS=/bitnami/kafka/data\nmount /bitnami/kafka\n", NULL},
	{BITNAMI, APACHE, "KAFKA_CFG_NUM_IO_THREADS: 9", MOUNTED("/bitnami/kafka/config"), "\nKAFKA_NUM_IO_THREADS=2\n", "OFFSETS"},
	{BITNAMI, APACHE, "", "healthcheck: {test: 'kafka-topics.sh -b kafka-cluster:1'}", "\n/opt/kafka/bin/kafka-topics.sh -b kafka-cluster:1\n", NULL},
	{BITNAMI, CONFLUENT, "", "volumes: ['./a.jar:/opt/bitnami/kafka/libs/a.jar']", "mount /usr/share/java/kafka/a.jar\n", NULL},
	{BITNAMI, "bitnami/kafka:4.0", "", "", "\nKAFKA_CFG_NODE_ID=1\n", "translated"},
	{BITNAMI, "our/kafka", "", "", "\nKAFKA_CFG_NODE_ID=1\n", "translated"},
	{APACHE, BITNAMI, "CLUSTER_ID: x", "", "\nKAFKA_CLUSTER_ID=x\nKAFKA_KRAFT_CLUSTER_ID=x\n", "\nKAFKA_NODE_ID"},
	{APACHE, BITNAMI, "KAFKA_HEAP_OPTS: x", "", "\nKAFKA_HEAP_OPTS=x\n", NULL},
	{APACHE, BITNAMI, "", "", "\nKAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR=3\n", NULL},
	{APACHE, CONFLUENT, "", MOUNTED("/mnt/shared/config"), "\nKAFKA_NUM_IO_THREADS=2\n", NULL},
	{APACHE, CONFLUENT, "KAFKA_NUM_IO_THREADS: 9", MOUNTED("/mnt/shared/config"), "\nKAFKA_NUM_IO_THREADS=9\n", NULL},
	{APACHE, CONFLUENT, "", "command: sh -c 'true; /etc/kafka/docker/run'", "\ntrue; /etc/confluent/docker/run\n", NULL},
	{APACHE, NATIVE, "KAFKA_LOG_DIRS: /var/lib/kafka/data", "", "\nKAFKA_LOG_DIRS=/home/appuser/data\n", NULL},
	{CONFLUENT, APACHE, "", "", "\nKAFKA_LOG_DIRS=/var/lib/kafka/data\n", NULL},
	{CONFLUENT, BITNAMI, "", "volumes: ['a:/var/lib/kafka/data']", "\nmount /bitnami/kafka/data\n", "/var/lib"},
	{"${IMAGE:-" APACHE "}", NULL, "", "", "\nKAFKA_CFG_NODE_ID=1\n", NULL},
	{"${IMAGE}", NULL, "", "", "\nKAFKA_CFG_NODE_ID=1\n", NULL},
	{"bitnami/kafka:${TAG:-3.9}", NULL, "", "", "\nKAFKA_NODE_ID=1\n", "translated"},
};

static const struct example refused[] = {
	{BITNAMI, APACHE, "KAFKA_CFG_" SECURED, "", "'CONTROLLER' has TLS or authentication", "translated"},
	{CONFLUENT, BITNAMI, "KAFKA_" SECURED, "", "has TLS or authentication", NULL},
	{BITNAMI, APACHE, "KAFKA_NODE_ID_COMMAND: x", "", "nothing like KAFKA_NODE_ID_COMMAND", NULL},
	{BITNAMI, APACHE, "", "command: sh -c x", "'entrypoint' of its own", NULL},
	{BITNAMI, APACHE, "", "user: '1001'", "remove 'user'", NULL},
	{BITNAMI, APACHE, "", "volumes: ['kept:/bitnami']", "is for user 1001", NULL},
	{BITNAMI, APACHE, "", "volumes: ['./x:/docker-entrypoint-initdb.d']", "does not run", NULL},
	{BITNAMI, APACHE, "", "volumes: ['a:/bitnami/kafka/config']", "write the settings as variables", NULL},
	{BITNAMI, APACHE, "KAFKA_OPTS: '-javaagent:/opt/bitnami/a.jar'", "", "KAFKA_OPTS uses", NULL},
	{BITNAMI, APACHE, "KAFKA_CFG_METADATA_LOG_DIR: /bitnami/kafka/m", "volumes: [/bitnami/kafka/m, /bitnami/kafka/data]", "one volume only", NULL},
	{APACHE, BITNAMI, "KAFKA_A__B: 1", "", "no variable for 'a_b'", NULL},
	{APACHE, NATIVE, "", "healthcheck: {test: /opt/kafka/bin/kafka-topics.sh}", "uses kafka-topics", NULL},
	{CONFLUENT, APACHE, "", "healthcheck: {test: cub kafka-ready}", "uses cub", NULL},
	{CONFLUENT, APACHE, "KAFKA_METRIC_REPORTERS: io.confluent.X", "", "a class of Confluent", NULL},
};

/* `has`: why a restart with the image `to` is refused; NULL: it is not. */
static const struct example restarts[] = {
	{APACHE, "apache/kafka:3.9.1", "", "", NULL, NULL},
	{APACHE, CONFLUENT, "CLUSTER_ID: x, KAFKA_LOG_DIRS: /var/lib/kafka/data", "", NULL, NULL},
	{APACHE, CONFLUENT, "", "", "needs CLUSTER_ID", NULL},
	{APACHE, BITNAMI, "", "", "other variables", NULL},
};
/* clang-format on */

static void load_example(const struct example *x, const char *image)
{
	const char *p = strcmp(x->from, BITNAMI) == 0 ? "KAFKA_CFG_" : "KAFKA_";
	char *text = xasprintf(
		"volumes: {a: {}, kept: {external: true}}\nservices:\n k:\n  image: '%s'\n  %s\n"
		"  environment: {%sNODE_ID: 1, %sPROCESS_ROLES: 'broker,controller',\n"
		"   %sCONTROLLER_QUORUM_VOTERS: '1@k:9093', %sCONTROLLER_LISTENER_NAMES: CONTROLLER,\n"
		"   %sLISTENERS: 'PLAINTEXT://:9092,CONTROLLER://:9093',\n"
		"   %sADVERTISED_LISTENERS: 'PLAINTEXT://k:9092',\n   %s}\n",
		x->from, x->keys, p, p, p, p, p, p, x->variables);
	struct params variables = {0};
	struct compose_opts opts = {.image = image, .variables = &variables};

	params_set(&variables, "IMAGE", BITNAMI, 0);
	compose = compose_parse("tests/data/makers/compose.yaml", text, strlen(text),
				&opts, &diags);
	params_release(&variables);
	free(text);
}

static void describe_service(const struct service *s, struct strbuf *out)
{
	for (size_t i = 0; i < s->n_env; i++)
		strbuf_addf(out, "\n%s=%s", s->env[i].key, s->env[i].value);
	for (size_t i = 0; i < s->spec.n_mounts; i++)
		strbuf_addf(out, "\nmount %s", s->spec.mounts[i].target);
	for (size_t i = 0; i < s->spec.cmd.len; i++)
		strbuf_addf(out, "\n%s", s->spec.cmd.items[i]);
	for (size_t i = 0; i < s->spec.health.test.len; i++)
		strbuf_addf(out, "\n%s", s->spec.health.test.items[i]);
	strbuf_addch(out, '\n');
}

static void check_example(const struct example *x, bool is_taken)
{
	struct strbuf all = STRBUF_INIT;
	const char *text;

	load_example(x, x->to);
	diags_text(&diags, &all);
	if (compose)
		describe_service(&compose->services[0], &all);
	text = strbuf_text(&all);
	ck_assert_msg((compose != NULL) == is_taken && strstr(text, x->has) &&
			      !(x->lacks && strstr(text, x->lacks)),
		      "%s", text);
	strbuf_release(&all);
}

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(kafka_gets_what_it_would_have_had, ARRAY_LEN(translated))
{
	check_example(&translated[_i], true);
}

LOOP_TEST(what_cannot_be_translated_is_refused, ARRAY_LEN(refused))
{
	check_example(&refused[_i], false);
}

LOOP_TEST(a_restart_needs_an_image_that_takes_the_node_as_it_is, ARRAY_LEN(restarts))
{
	const struct example *x = &restarts[_i];
	struct err e = {0};

	load_example(x, NULL);
	ck_assert_ptr_nonnull(compose);
	ck_assert_int_eq(service_check_next_image(&compose->services[0], x->to, &e),
			 x->has ? -1 : 0);
	ck_assert_msg(!x->has || strstr(e.msg, x->has), "%s", e.msg);
}

TEST(a_service_that_only_shares_the_variables_keeps_its_image)
{
	compose = compose_load("tests/data/compose-wild/helpers.yaml",
			       &(struct compose_opts){.image = BITNAMI}, &diags);
	ck_assert_ptr_nonnull(compose);
	ck_assert_str_eq(compose_service(compose, "kafka")->spec.image, BITNAMI);
	ck_assert_str_ne(compose_service(compose, "ui")->spec.image, BITNAMI);
}

TEST(a_node_without_settings_takes_only_images_of_apache)
{
	static const char path[] = "tests/data/compose-wild/single.yaml";

	compose = compose_load(path, &(struct compose_opts){.image = NATIVE}, &diags);
	ck_assert_ptr_nonnull(compose);
	ck_assert_str_eq(compose_topology(compose)->image, NATIVE);
	ck_assert_ptr_null(
		compose_load(path, &(struct compose_opts){.image = BITNAMI}, &diags));
}
