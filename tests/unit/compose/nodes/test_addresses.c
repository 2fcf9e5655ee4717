/* Which listener kchaos's clients use, where it is reached, and how they log in there. */
#include "base/str.h"
#include "compose/nodes/load.h"
#include "compose_kit.h"
#include "unit.h"

/* Two brokers with the same listeners; %d is the node's number. */
static void load_brokers(const char *ports, const char *advertised, const char *protocols,
			 const char *more)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addstr(&text, "services:\n");
	for (int i = 1; i <= 2; i++) {
		char number[2] = {(char)('0' + i), '\0'};

		strbuf_addf(&text, "  k%d:\n    image: k\n", i);
		strbuf_addf(&text, "    ports: [%s]\n", ports);
		strbuf_addf(&text,
			    "    environment:\n      KAFKA_NODE_ID: %d\n"
			    "      KAFKA_PROCESS_ROLES: broker\n"
			    "      KAFKA_LISTENERS: IN://:9092,OUT://:9094\n"
			    "      KAFKA_INTER_BROKER_LISTENER_NAME: IN\n"
			    "      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: %s\n"
			    "      KAFKA_ADVERTISED_LISTENERS: ",
			    i, protocols);
		for (const char *p = advertised; *p; p++)
			strbuf_addstr(&text, *p == '#' ? number : (char[]){*p, '\0'});
		strbuf_addf(&text, "\n%s", more);
	}
	compose_kit_load(strbuf_text(&text), NULL);
	strbuf_release(&text);
}

static const struct node *broker(size_t i)
{
	return &compose_topology(compose)->nodes[i];
}

#define PLAIN "'IN:PLAINTEXT,OUT:PLAINTEXT'"

SUITE(.setup = compose_kit_open, .teardown = compose_kit_close);

TEST(brokers_that_advertise_their_names_only_are_reached)
{
	const struct address *at;

	load_brokers("", "'IN://k#:9092,OUT://k#:9094'", PLAIN, "");
	at = &broker(1)->broker;
	ck_assert_str_eq(at->host, "127.0.0.1");
	ck_assert_str_eq(at->advertised_host, "k2");
	ck_assert_int_eq(at->advertised_port, 9094);
	ck_assert_int_eq(broker(1)->listens.clients, 9094);
	ck_assert_ptr_eq(topology_advertised_at(compose_topology(compose), "K2", 9094),
			 at);
}

TEST(a_published_listener_is_preferred)
{
	load_brokers("'9092'", "'IN://k#:9092,OUT://k#:9094'", PLAIN, "");
	ck_assert_int_eq(broker(0)->listens.clients, 9092);
}

TEST(a_plain_listener_is_preferred_wherever_it_stands)
{
	load_brokers("'9094'", "'OUT://localhost:2909#,IN://k#:9092'",
		     "'IN:PLAINTEXT,OUT:SASL_PLAINTEXT'", "");
	ck_assert_int_eq(broker(0)->listens.clients, 9092);
	ck_assert_int_eq(broker(0)->broker.protocol, SECURITY_PLAINTEXT);
}

TEST(brokers_that_look_for_each_other_at_localhost_are_refused)
{
	struct compose_opts opts = {0};
	static const char text[] =
		"services:\n"
		"  k1: {image: k, environment: &e {KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: "
		"broker, KAFKA_LISTENERS: 'PLAINTEXT://:9092', KAFKA_ADVERTISED_LISTENERS: "
		"'PLAINTEXT://127.0.0.1:29091'}}\n"
		"  k2: {image: k, environment: {<<: *e, KAFKA_NODE_ID: 2, "
		"KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://127.0.0.1:29092'}}\n";
	struct strbuf said = STRBUF_INIT;

	ck_assert_ptr_null(
		compose_parse("/nowhere/c.yaml", text, strlen(text), &opts, &diags));
	diags_text(&diags, &said);
	ck_assert_msg(strstr(strbuf_text(&said), "nothing would be replicated. Advertise "
						 "'k1:9092'") != NULL,
		      "%s", strbuf_text(&said));
	strbuf_release(&said);
}

TEST(a_login_is_that_of_the_brokers)
{
	const struct client_security *s;

	load_brokers("", "'IN://k#:9092,OUT://k#:9094'",
		     "'IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT'",
		     "      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN,SCRAM-SHA-512\n"
		     "      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-512\n"
		     "      KAFKA_LISTENER_NAME_OUT_SCRAM-SHA-512_SASL_JAAS_CONFIG: "
		     "'org.apache.kafka.common.security.scram.ScramLoginModule required "
		     "username=\"admin\" password=\"secret\";'\n");
	s = &compose_topology(compose)->security;
	ck_assert_int_eq(broker(0)->broker.protocol, SECURITY_SASL_PLAINTEXT);
	ck_assert_str_eq(s->mechanism, "SCRAM-SHA-512");
	ck_assert_str_eq(s->username, "admin");
	ck_assert_str_eq(s->password, "secret");
}

TEST(a_login_of_bitnamis_variables_is_found)
{
	load_brokers("", "'IN://k#:9092,OUT://k#:9094'",
		     "'IN:SASL_PLAINTEXT,OUT:SASL_PLAINTEXT'",
		     "      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN\n"
		     "      KAFKA_CLIENT_USERS: alice,bob\n"
		     "      KAFKA_CLIENT_PASSWORDS: one,two\n");
	ck_assert_str_eq(compose_topology(compose)->security.username, "alice");
	ck_assert_str_eq(compose_topology(compose)->security.password, "one");
}

TEST(certificates_in_an_image_are_read_when_it_runs)
{
	load_brokers("", "'IN://k#:9092,OUT://k#:9094'", "'IN:SSL,OUT:SSL'",
		     "      KAFKA_SSL_TRUSTSTORE_LOCATION: /in/the/image/trust.jks\n"
		     "      KAFKA_SSL_TRUSTSTORE_PASSWORD: secret\n");
	ck_assert(compose_topology(compose)->has_login_inside);
}
