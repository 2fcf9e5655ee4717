/* The program, library and name of a captured client. */
#include "capture_kit.h"

#include "application/analyse/steps.h"
#include "application/capture/decoder_parts.h"
#include "base/mem.h"

#define STORY_HAS(part) \
	ck_assert_msg(strstr(kit_story(), part), "no \"%s\" in:\n%s", part, kit_story())

static struct kit_connection *machine_writes(int64_t at_ms, const char *records)
{
	const struct traffic_connection from = {
		.node = 1, .origin = TRAFFIC_FROM_MACHINE, .is_start_seen = true};
	struct kit_connection *c = kit_connect_from(&from, "p", at_ms);

	kit_write(c, records, 0, at_ms);
	return c;
}

/* The first socket is that of the program "api". */
static void sample(int64_t at_ms, struct kit_connection *const both[2],
		   const char *second)
{
	struct socket_sample s = {.at_ns = MS(at_ms)};

	for (size_t i = 0; i < 2; i++) {
		const struct followed_connection *c = both[i]->followed;

		*GROW(s.sockets, s.len) = (struct owned_socket){
			c->owner.sent, c->owner.received, i ? second : "api"};
	}
	decoder_add_sockets(captured.decoder, s);
}

static const struct {
	const char *second, *its_records;
	int64_t samples;
	bool has_short_connection;
	size_t clients;
	const char *line;
} programs[] = {
	{"worker", "bb", 2, false, 2, "\nworker: "},
	{"", "bb", 2, false, 2, "\np on this machine: "},
	{"api", "bb", 2, true, 1, "\napi: "},
	{"worker", "b", 2, false, 1, "\np on this machine: "},
	{"worker", "bb", 1, false, 1, "\np on this machine: "},
	{"worker", "bb", 2, true, 1, "\np on this machine: "},
};

SUITE(CAPTURE_FIXTURE);

LOOP_TEST(programs_are_told_apart_unless_that_is_ambiguous, ARRAY_LEN(programs))
{
	struct kit_connection *both[] = {machine_writes(0, "a"),
					 machine_writes(0, programs[_i].its_records)};
	struct live_traffic live;

	for (int64_t i = 1; i <= programs[_i].samples; i++)
		sample(200 * i, both, programs[_i].second);
	kit_write(both[0], "c", 1, 1000);
	kit_write(both[1], "d", 2, 2000);
	kit_write(both[0], "e", 3, 3000);
	if (programs[_i].has_short_connection)
		(void)machine_writes(4000, "f");
	live = decoder_live(captured.decoder);
	if (_i == 0) {
		ck_assert_uint_eq(live.n_clients, 2);
		ck_assert_str_eq(live.clients[0].program, "api");
		ck_assert_int_eq(live.clients[1].acknowledged_ns, MS(2005));
		ck_assert(!clients_share_origin(&kit_analyse()->clients[0],
						&kit_analyse()->clients[1]));
	}
	live_traffic_release(&live);
	ck_assert_uint_eq(kit_analyse()->n_clients, programs[_i].clients);
	STORY_HAS(programs[_i].line);
}

static const struct {
	const char *id;
	int api_versions, metadata, produce;
	enum client_family family;
} spoken[] = {
	{"shop", 2, 6, 7, FAMILY_KAFKAJS},  {"shop", 0, 5, 7, FAMILY_AIOKAFKA},
	{"shop", 0, 8, 8, FAMILY_KAFKA_GO}, {"", 0, 1, 8, FAMILY_KAFKA_GO},
	{"shop", 0, 1, 7, FAMILY_UNKNOWN},  {"shop", 2, 7, 7, FAMILY_UNKNOWN},
};

LOOP_TEST(a_library_is_inferred_also_behind_a_forwarder, 2 * ARRAY_LEN(spoken))
{
	const struct traffic_connection from = {.service = _i % 2 ? "kafka" : "app",
						.is_start_seen = true};
	struct kit_connection *first = kit_connect_from(&from, spoken[_i / 2].id, 0);
	struct strbuf b = STRBUF_INIT;

	replacement_add(&captured.run.run.header.replacement, REPLACED_BROKER, "kafka",
			NULL, NULL);
	kit_request(first, CAPTURED_API_VERSIONS, spoken[_i / 2].api_versions, &b, 1);
	kit_request(first, CAPTURED_METADATA, spoken[_i / 2].metadata, &b, 2);
	kit_request(kit_connect(first->client_id, 3), CAPTURED_PRODUCE,
		    spoken[_i / 2].produce, &b, 3);
	ck_assert_uint_eq(kit_analyse()->n_clients, 1);
	ck_assert_int_eq(kit_analyse()->clients[0].family, spoken[_i / 2].family);
}

TEST(api_versions_5_names_the_library)
{
	static const char body[] = "\0\22apache-kafka-java\0064.4.0\0\377\377\377\377\0";
	struct strbuf b = STRBUF_INIT;

	strbuf_add(&b, body, sizeof(body) - 1);
	kit_request(kit_connect("p", 0), CAPTURED_API_VERSIONS, 5, &b, 1);
	STORY_HAS("app: apache-kafka-java 4.4.0");
}

TEST(names_have_no_uuids_and_differ)
{
	kit_write(kit_connect("count-f81d4fae-7dec-11d0-a765-00a0c91e6bf6-producer", 0),
		  "a", 0, 1);
	kit_write(kit_connect("count-081d4fae-7dec-11d0-a765-00a0c91e6bf6-producer", 9),
		  "b", 1, 9);
	kit_write(kit_connect("f81d4fae-7dec-11d0-a765-00a0c91e6bf6", 0), "c", 2, 1);
	ck_assert_str_eq(kit_analyse()->clients[0].name.en, "app (count-producer #2)");
	ck_assert_str_eq(kit_analyse()->clients[1].name.en, "app (count-producer)");
	ck_assert_str_eq(kit_analyse()->clients[2].name.en, "app (a client)");
}

/* Through Docker Desktop, a broker sees this machine under an address that is no gateway. */
LOOP_TEST(the_address_of_own_connections_is_this_machine, 2)
{
	struct traffic_connection from = {.node = 1,
					  .origin = TRAFFIC_FROM_ELSEWHERE,
					  .peer = "192.168.65.1",
					  .is_start_seen = true};

	kit_produce(kit_connect_from(&from, "kchaos", 0), "own", 500);
	if (_i)
		memcpy(from.peer, "10.1.2.3", sizeof("10.1.2.3"));
	kit_write(kit_connect_from(&from, "p", 1000), "a", 0, 1000);
	kit_log(0, "a");
	ck_assert_uint_eq(kit_analyse()->n_clients, 1);
	STORY_HAS(_i ? "10.1.2.3" : "\np on this machine: ");
}

TEST(a_connection_without_a_response_belongs_to_the_only_writer)
{
	struct traffic_connection from = {
		.node = 1, .origin = TRAFFIC_FROM_MACHINE, .is_start_seen = true};

	for (int i = 0; i < 2; i++) {
		struct kit_connection *c = kit_connect_from(&from, "", i ? 31000 : 0);

		c->acks = 0;
		kit_produce(c, i ? "b" : "a", i ? 59900 : 1000);
		from.is_start_seen = false;
	}
	kit_log(0, "a b");
	ck_assert_uint_eq(kit_analyse()->n_clients, 1);
	ck_assert_int_eq(captured.run.findings.application->clients[0].comeback,
			 COMEBACK_YES);
}

LOOP_TEST(a_refused_batch_of_one_record_reaches_the_application, 2)
{
	struct kit_connection *c = kit_connect("p", 0);

	kit_produce(c, _i ? "a" : "a b", 1000);
	kit_answer(c, REFUSED_AS_TOO_LARGE, -1, 1005);
	ck_assert_int_eq(kit_analyse()->clients[0].has_refused_record, _i);
}
