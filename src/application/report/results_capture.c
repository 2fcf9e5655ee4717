/* results_capture.c - the tables of results.json for the clients that the capture has seen. */
#include "application/analyse/steps.h"
#include "model/kafka/kafka_error.h"
#include "runner/report/json/results.h"

#define ACTION_HELP "index in `actions` of the fault of that moment"

static json_t *captured_role_json(UNUSED const void *context, const void *is_of_fetches)
{
	return value_text(*(const bool *)is_of_fetches ? "fetches" : "writes");
}

static json_t *captured_negation_json(UNUSED const void *context, const void *flag)
{
	return json_boolean(!*(const bool *)flag);
}

#define PAUSE(member) VALUE_AT(struct client_pause, outage.member)
static const struct json_row client_pause_rows[] = {
	{"of", VALUE_BY(struct client_pause, is_of_fetches, "s", captured_role_json),
	 "writes or fetches"},
	{"from_ns", PAUSE(from_ns), NULL},
	{"to_ns", PAUSE(to_ns), NULL},
	{"open", PAUSE(open), "nothing succeeded after it"},
	{"waiting",
	 VALUE_BY(struct client_pause, outage.may_be_idle, "b", captured_negation_json),
	 "a request failed or waited; false: the client may have been idle"},
	{"action", VALUE_KNOWN(struct client_pause, outage.action), ACTION_HELP},
	JSON_ROW_END,
};
static const struct json_table client_pause_table = {.name = "client_pause",
						     .rows = client_pause_rows};

static const struct json_row client_return_rows[] = {
	{"of", VALUE_BY(struct client_return, is_of_fetches, "s", captured_role_json),
	 "writes or fetches"},
	{"action", VALUE_AT(struct client_return, action), "index in `actions`"},
	{"since_ns", VALUE_AT(struct client_return, since_ns),
	 "when the fault ended, or took effect if it never ended"},
	{"back_ns", VALUE_INSTANT(struct client_return, back_ns),
	 "the first success from then on"},
	JSON_ROW_END,
};
static const struct json_table client_return_table = {.name = "client_return",
						      .rows = client_return_rows};

static json_t *captured_error_name_json(UNUSED const void *context, const void *code)
{
	return value_text(kafka_error_name(*(const int *)code));
}

#define ERROR_AT(member) VALUE_AT(struct client_error, member)
static const struct json_row client_error_rows[] = {
	{"request", ERROR_AT(request), "Produce, Fetch, OffsetCommit, ..."},
	{"code", ERROR_AT(code), NULL},
	{"name", VALUE_BY(struct client_error, code, "s", captured_error_name_json),
	 NULL},
	{"count", ERROR_AT(count), NULL},
	{"first_ns", ERROR_AT(first_ns), NULL},
	{"last_ns", ERROR_AT(last_ns), NULL},
	JSON_ROW_END,
};
static const struct json_table client_error_table = {.name = "client_error",
						     .rows = client_error_rows};

#define GROUP(member) VALUE_AT(struct client_group, member)
static const struct json_row client_group_rows[] = {
	{"name", GROUP(name), NULL},
	{"consumer_protocol", GROUP(has_consumer_protocol), "group.protocol=consumer"},
	{"share_group", GROUP(is_share_group),
	 "its commits are requests that acknowledge records"},
	{"session_timeout_ms", VALUE_KNOWN(struct client_group, session_timeout_ms),
	 NULL},
	{"rebalance_timeout_ms", VALUE_KNOWN(struct client_group, rebalance_timeout_ms),
	 NULL},
	{"joins", GROUP(joins), "requests to join"},
	{"commits", GROUP(commits), "that succeeded"},
	{"last_commit_ns", VALUE_INSTANT(struct client_group, last_commit_ns), NULL},
	JSON_ROW_END,
};
static const struct json_table client_group_table = {.name = "client_group",
						     .rows = client_group_rows};

static json_t *damage_kind_json(UNUSED const void *context, const void *kind)
{
	return value_text(damage_kind_name(*(const enum damage_kind *)kind));
}

#define DAMAGE(member) VALUE_AT(struct client_damage, member)
static const struct json_row client_damage_rows[] = {
	{"kind", VALUE_BY(struct client_damage, damage.kind, "s", damage_kind_json),
	 "lost, duplicated or abandoned"},
	{"topic", DAMAGE(topic), NULL},
	{"records", DAMAGE(damage.records), NULL},
	{"from_ns", DAMAGE(damage.from_ns), "when the first of them was sent"},
	{"to_ns", DAMAGE(damage.to_ns), NULL},
	{"partition", DAMAGE(partition), "of the first"},
	{"offset", VALUE_KNOWN(struct client_damage, offset), "of the first"},
	{"action", VALUE_KNOWN(struct client_damage, damage.action), ACTION_HELP},
	JSON_ROW_END,
};
static const struct json_table client_damage_table = {.name = "client_damage",
						      .rows = client_damage_rows};

#define RECORDS(member) VALUE_AT(struct tally, member)
static const struct json_row client_records_rows[] = {
	{"sent", RECORDS(sent), "a record that was sent several times counts once"},
	{"acknowledged", RECORDS(acked), "found + lost + unverified"},
	{"found", RECORDS(found), NULL},
	{"lost", RECORDS(lost), "as far as observed: see `lost_observed`"},
	{"unverified", RECORDS(unverified), NULL},
	{"duplicated", RECORDS(duplicated),
	 "copies beyond the first, as far as observed"},
	{"maybe_duplicated", RECORDS(maybe_duplicated),
	 "copies that may as well be other events with the same content"},
	{"stored_unacknowledged", RECORDS(unknown_found), NULL},
	{"abandoned", RECORDS(abandoned), "neither acknowledged, stored nor sent again"},
	JSON_ROW_END,
};
static const struct json_table client_records_table = {.name = "client_records",
						       .rows = client_records_rows};

static json_t *captured_family_json(UNUSED const void *context, const void *family)
{
	return value_text(client_family_name(*(const enum client_family *)family));
}

static json_t *captured_acks_json(UNUSED const void *context, const void *acks)
{
	static const char *const names[] = {"0", "1", "all"};
	json_t *list = json_array();

	for (unsigned bit = 0; bit < ARRAY_LEN(names); bit++)
		if (*(const unsigned *)acks & 1U << bit)
			value_push(list, value_text(names[bit]));
	return list;
}

static json_t *captured_idempotent_json(UNUSED const void *context, const void *client)
{
	const struct captured_client *c = client;

	return c->acks ? json_boolean(c->is_idempotent) : json_null();
}

static json_t *captured_nodes_json(UNUSED const void *context, const void *client)
{
	const struct captured_client *c = client;
	json_t *list = json_array();
	SCOPED(ids_release) struct ids seen = {0};

	for (size_t i = 0; i < c->n_connections; i++) {
		if (ids_has(&seen, c->connections[i].node))
			continue;
		ids_add(&seen, c->connections[i].node);
		value_push(list, json_integer(c->connections[i].node));
	}
	return list;
}

#define CLIENT(member)      VALUE_AT(struct captured_client, member)
#define CLIENT_TEXT(member) VALUE_OR_NULL(struct captured_client, member)
#define CLIENT_NOT(member) \
	VALUE_BY(struct captured_client, member, "b", captured_negation_json)
#define CLIENT_LIST(member, table) \
	VALUE_LIST(struct captured_client, member, n_##member, table)
static const struct json_row captured_client_rows[] = {
	{"name", CLIENT(name.en), "as in the reports"},
	{"service", CLIENT_TEXT(service), "of the Compose file"},
	{"address", CLIENT_TEXT(address),
	 "of a client that is neither a service nor on this machine"},
	{"client_id", CLIENT_TEXT(client_id), "null: it could not be read"},
	{"program", VALUE_OR_NULL(struct captured_client, program),
	 "the program of the scenario that it runs in, if that is known"},
	{"rewritten", CLIENT(rewritten),
	 "records that a new process wrote again, at least; they are no duplicates of the producer"},
	{"own", CLIENT(is_own), "the producers of kchaos, which are in no total"},
	{"library", CLIENT_TEXT(library), NULL},
	{"library_version", CLIENT_TEXT(library_version), NULL},
	{"library_inferred", CLIENT(is_library_inferred), "it has not named its library"},
	{"family", VALUE_BY(struct captured_client, family, "s", captured_family_json),
	 "java, librdkafka, kafka-python, aiokafka, kafkajs, sarama, franz-go, kafka-go or unknown"},
	{"acks", VALUE_BY(struct captured_client, acks, "[s]", captured_acks_json),
	 "those of 0, 1 and all that it has used"},
	{"idempotent", VALUE_MADE("b?", captured_idempotent_json),
	 "in all its writes; null: none was seen"},
	{"transactional", CLIENT(is_transactional), NULL},
	{"topics_written",
	 VALUE_PLAIN_LIST(struct captured_client, topics_written.items,
			  topics_written.len),
	 NULL},
	{"topics_read",
	 VALUE_PLAIN_LIST(struct captured_client, topics_read.items, topics_read.len),
	 NULL},
	{"groups", CLIENT_LIST(groups, &client_group_table), NULL},
	{"errors", CLIENT_LIST(errors, &client_error_table),
	 "in the responses of brokers"},
	{"connections", CLIENT(n_connections), NULL},
	{"nodes", VALUE_MADE("[i]", captured_nodes_json),
	 "in the order of its first connection to each"},
	{"first_success_ns", VALUE_INSTANT(struct captured_client, first_success_ns),
	 "an acknowledgement, or a fetch without an error"},
	{"last_success_ns", VALUE_INSTANT(struct captured_client, last_success_ns), NULL},
	{"pauses", CLIENT_LIST(pauses, &client_pause_table), "of 1 s or more"},
	{"returns", CLIENT_LIST(returns, &client_return_table), "after each fault"},
	{"records", VALUE_OBJECT(struct captured_client, records, &client_records_table),
	 NULL},
	{"fetched", CLIENT(fetched),
	 "records in the responses to its fetches, repetitions included"},
	{"damages", CLIENT_LIST(damages, &client_damage_table),
	 "records by kind, topic and fault"},
	{"lost_observed", CLIENT_NOT(is_lost_open), "false: more may be lost"},
	{"duplicated_observed", CLIENT_NOT(is_duplicated_open),
	 "false: more may be duplicated"},
	{"pauses_observed", CLIENT_NOT(is_partly_seen),
	 "false: `pauses` and `returns` may be wrong"},
	{"not_observed", VALUE_MESSAGES(struct captured_client, unobserved, n_unobserved),
	 "the wording may change"},
	JSON_ROW_END,
};
static const struct json_table captured_client_table = {.name = "captured_client",
							.rows = captured_client_rows};

static json_t *captured_no_doubt_json(UNUSED const void *context, const void *doubt)
{
	return json_boolean(!((const struct message *)doubt)->en);
}

static const struct json_row capture_rows[] = {
	{"clients",
	 VALUE_LIST(struct capture_findings, clients, n_clients, &captured_client_table),
	 NULL},
	{"records", VALUE_OBJECT(struct capture_findings, total, &client_records_table),
	 "of all clients"},
	{"lost_observed",
	 VALUE_BY(struct capture_findings, lost_doubt, "b", captured_no_doubt_json),
	 "false: more may be lost"},
	{"duplicated_observed",
	 VALUE_BY(struct capture_findings, duplicated_doubt, "b", captured_no_doubt_json),
	 "false: more may be duplicated"},
	{"packets", VALUE_AT(struct capture_findings, packets), NULL},
	{"dropped_packets", VALUE_KNOWN(struct capture_findings, dropped), NULL},
	{"not_observed",
	 VALUE_MESSAGES(struct capture_findings, unobserved, n_unobserved),
	 "what limits all clients; the wording may change"},
	JSON_ROW_END,
};
static const struct json_table capture_table = {.name = "capture", .rows = capture_rows};

static json_t *capture_json(const void *context, UNUSED const void *at)
{
	const struct findings *f = results_findings(context);

	return f->capture ? json_table_object(&capture_table, f->capture, context) : NULL;
}

RESULTS_PART(PART_CAPTURE, capture_json, &capture_table, &captured_client_table,
	     &client_records_table, &client_damage_table, &client_group_table,
	     &client_error_table, &client_pause_table, &client_return_table)
