/* What a client configuration leads to: a listener that is at least as safe, or an error. */
#include "base/mem.h"
#include "base/properties.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "unit.h"

#define USER           "sasl.username=app\nsasl.password=app-pw\n"
#define ASKS(protocol) "security.protocol=" protocol "\n" USER
#define OUT(protocol)  "CONTROLLER:PLAINTEXT,OUT:" protocol
#define ALL_SASL       "CONTROLLER:SASL_PLAINTEXT,OUT:SASL_SSL"

/* A node with a plain listener and two more. Returns the errors; caller frees. */
static char *load(const char *properties, const char *protocols,
		  const char *controller_user)
{
	struct client_config client = {.dir = xstrdup("")};
	struct compose_opts opts = {.client = &client};
	struct strbuf said = STRBUF_INIT;
	struct err e = {0};
	char *text = xasprintf(
		"services:\n  k:\n    image: k\n    environment:\n"
		"      KAFKA_NODE_ID: 1\n"
		"      KAFKA_PROCESS_ROLES: broker,controller\n"
		"      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER\n"
		"      KAFKA_INTER_BROKER_LISTENER_NAME: OUT\n"
		"      KAFKA_LISTENERS: IN://:9092,CONTROLLER://:9093,OUT://:9094\n"
		"      KAFKA_ADVERTISED_LISTENERS: IN://k:9092,OUT://k:9094\n"
		"      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,%s\n"
		"      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN\n"
		"      KAFKA_LISTENER_NAME_CONTROLLER_PLAIN_SASL_JAAS_CONFIG: PlainLoginModule required %s;\n",
		protocols, controller_user);

	ck_assert(properties_parse(properties, &client.properties));
	if (client_config_prepare(&client, &e) == 0)
		compose = compose_parse("/nowhere/c.yaml", text, strlen(text), &opts,
					&diags);
	strbuf_addstr(&said, e.msg);
	diags_text(&diags, &said);
	client_config_release(&client);
	free(text);
	return strbuf_detach(&said);
}

static const struct {
	const char *properties, *protocols;
	enum security_protocol used;
} obeyed[] = {
	{ASKS("SASL_PLAINTEXT"), OUT("SASL_PLAINTEXT"), SECURITY_SASL_PLAINTEXT},
	{ASKS("SASL_PLAINTEXT"), OUT("SASL_SSL"), SECURITY_SASL_SSL},
	{ASKS("PLAINTEXT"), OUT("SASL_SSL"), SECURITY_PLAINTEXT},
	{USER, OUT("SASL_PLAINTEXT"), SECURITY_SASL_PLAINTEXT},
	{"client.id=classloader", OUT("SSL"), SECURITY_PLAINTEXT},
};

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

LOOP_TEST(the_listener_is_as_safe_as_asked_for, ARRAY_LEN(obeyed))
{
	char *said = load(obeyed[_i].properties, obeyed[_i].protocols, "");

	ck_assert_msg(compose != NULL, "%s", said);
	ck_assert_int_eq(compose_topology(compose)->nodes[0].broker.protocol,
			 obeyed[_i].used);
	free(said);
}

static const struct {
	const char *properties, *protocols, *error;
} refused[] = {
	{ASKS("SASL_SSL"), OUT("SASL_PLAINTEXT"), "asks for SASL_SSL"},
	{ASKS("SASL_SSL"), OUT("SSL"), "asks for SASL_SSL"},
	{ASKS("SSL"), OUT("PLAINTEXT"), "asks for SSL"},
	{USER, OUT("PLAINTEXT"), "asks for SASL_PLAINTEXT"},
	{ASKS("SASL_SSL"), ALL_SASL, "'CONTROLLER' is SASL_PLAINTEXT"},
	{ASKS("SASL-SSL"), OUT("SASL_SSL"), "'SASL-SSL' is none of"},
	{ASKS("\"SSL\""), OUT("SSL"), "is none of"},
	{ASKS("SSL # safe"), OUT("SSL"), "is none of"},
	{ASKS(""), OUT("SSL"), "is none of"},
	{"spring.kafka.security.protocol=SSL", OUT("SSL"), "without a prefix"},
	{"export KAFKA_SECURITY_PROTOCOL=SSL", OUT("SSL"), "without a prefix"},
	{"security:\n  protocol: ssl", OUT("SSL"), "without a prefix"},
	{"security.protocl=SSL", OUT("SSL"), "did you mean 'security.protocol'"},
	{ASKS("SASL_SSL") "sasl.mechansim=SCRAM-SHA-512", OUT("SASL_SSL"),
	 "did you mean 'sasl.mechanism'"},
};

LOOP_TEST(anything_weaker_is_an_error, ARRAY_LEN(refused))
{
	char *said = load(refused[_i].properties, refused[_i].protocols, "");

	ck_assert_ptr_null(compose);
	ck_assert_msg(strstr(said, refused[_i].error) != NULL, "%s", said);
	free(said);
}

static const struct {
	const char *in_settings, *user;
} controllers[] = {{"username=quorum password=quorum-pw", "quorum"}, {"", "app"}};

LOOP_TEST(a_controller_gets_the_nodes_own_login_if_there_is_one, ARRAY_LEN(controllers))
{
	char *said = load(ASKS("SASL_PLAINTEXT"), ALL_SASL, controllers[_i].in_settings);

	ck_assert_msg(compose != NULL, "%s", said);
	ck_assert_str_eq(compose_topology(compose)->security.username, "app");
	ck_assert_str_eq(compose_topology(compose)->controller_security.username,
			 controllers[_i].user);
	free(said);
}

TEST(a_java_workload_may_not_be_weaker_either)
{
	struct client_config client = {0};
	struct err e = {0};

	ck_assert_int_eq(client_config_check_java(&client, "PLAINTEXT", &e), 0);
	pair_list_set(&client.properties, "security.protocol", "SSL");
	ck_assert_int_eq(client_config_check_java(&client, "SASL_SSL", &e), 0);
	ck_assert_int_eq(client_config_check_java(&client, "PLAINTEXT", &e), -1);
	client_config_release(&client);
}
