/*
 * decoder_requests.c - the table of the requests that are decoded, and all of them but writes, fetches and acknowledgements.
 * Each function reads only as far as it needs to.
 */
#include "application/capture/decoder_parts.h"
#include "base/mem.h"
#include "base/str.h"

enum { MEMBER_ID_REQUIRED = 79 };

bool client_id_is_own(const char *id)
{
	static const char *const own[] = {"kchaos",       "kchaos-admin",
					  "kchaos-ask",   "kchaos-observer",
					  "kchaos-ready", "kchaos-watch"};

	for (size_t i = 0; i < ARRAY_LEN(own); i++)
		if (strcmp(id, own[i]) == 0)
			return true;
	return false;
}

/* "broker-2-fetcher-0", or one of the requests that only nodes send. */
static bool request_is_of_node(const char *id, int key)
{
	static const int keys[] = {4,  5,  6,  7,  27, 52, 53, 54,
				   56, 58, 59, 62, 63, 67, 70, 73};

	for (size_t i = 0; i < ARRAY_LEN(keys); i++)
		if (key == keys[i] && *id && !id[strspn(id, "0123456789")])
			return true;
	return str_starts(id, "broker-") && strstr(id, "-fetcher-");
}

/* These libraries number their producers, and need a new one after an error. All of them count as the first one.
 * Caller frees. */
static char *client_id_of_series(const char *id)
{
	static const char *const series[] = {"kafka-python-producer-",
					     "aiokafka-producer-"};
	int64_t number;

	for (size_t i = 0; i < ARRAY_LEN(series); i++)
		if (str_starts(id, series[i]) &&
		    str_to_int(id + strlen(series[i]), &number))
			return xasprintf("%s1", series[i]);
	return xstrdup(id);
}

void connection_identify(struct followed_connection *c, const struct exchange *x)
{
	c->client_id = client_id_of_series(x->client_id);
	c->is_own = client_id_is_own(c->client_id);
	if (c->is_own && c->address)
		decoder_note_own_address(c->decoder, c->address);
	if (c->is_own ? !c->decoder->follows_own || strcmp(c->client_id, "kchaos") != 0
		      : request_is_of_node(c->client_id, x->key)) {
		connection_leave_out(c);
		return;
	}
	live_note_client_id(c);
	if (c->number)
		connection_note(c, (struct capture_note){.kind = NOTED_NAMED,
							 .at_ns = c->now_ns,
							 .name = c->client_id});
}

static void versions_read_request(struct followed_connection *c,
				  UNUSED struct exchange *x, struct wire_reader *r)
{
	struct capture_note note = {.kind = NOTED_LIBRARY, .at_ns = c->now_ns};

	if (r->version < 3)
		return;
	note.name = field_text(r);
	note.text = field_text(r);
	if (!r->bad && !c->is_unconfirmed)
		connection_note(c, note);
	free(note.name);
	free(note.text);
}

/* How many tokens each side sends; 0: that varies. */
static int handshake_count_tokens(struct wire_reader *r)
{
	char *mechanism = field_text(r);
	int n = str_starts(mechanism, "SCRAM-SHA-") ? 2 : strcmp(mechanism, "PLAIN") == 0;

	free(mechanism);
	return n;
}

/* After version 0 the tokens of SASL follow without a header, and must not be taken for requests. */
static void handshake_read_request(struct followed_connection *c, struct exchange *x,
				   struct wire_reader *r)
{
	if (r->version > 0)
		return;
	c->from_client.tokens = x->tokens = handshake_count_tokens(r);
	if (x->tokens && !c->is_unconfirmed)
		return;
	connection_note_unread(c, UNREAD_VERSION, "SaslHandshake v0");
	c->is_ignored = true;
}

/* ---- Metadata ---- */

static void metadata_skip_partition(struct wire_reader *r)
{
	field_skip(r, r->version >= 7 ? 14 : 10);
	/* replicas, those in sync, and those that are offline */
	for (int lists = r->version >= 5 ? 3 : 2; lists > 0; lists--)
		field_skip_array(r, 4);
	field_skip_tags(r);
}

static void metadata_read_topic(struct followed_connection *c, const struct exchange *x,
				struct wire_reader *r)
{
	int code = wire_get_i16(r);
	char *name = field_text(r);
	const uint8_t *id = r->version >= 10 ? wire_get_bytes(r, sizeof(struct wire_uuid))
					     : NULL;
	struct seen_topic *topic = id && !code && *name
					   ? decoder_topic(c->decoder, id,
							   sizeof(struct wire_uuid), true)
					   : NULL;

	if (topic && !topic->name)
		decoder_name_topic(c->decoder, topic, xstrdup(name));
	free(name);
	field_skip(r, r->version >= 1 ? 1 : 0); /* is internal */
	for (size_t n = field_length(r); n > 0 && !r->bad; n--)
		metadata_skip_partition(r);
	field_skip(r, r->version >= 8 ? 4 : 0); /* authorized operations */
	field_skip_tags(r);
	if (!r->bad)
		connection_note_error(c, x, code);
}

static void metadata_read_response(struct followed_connection *c, struct exchange *x,
				   struct wire_reader *r)
{
	field_skip(r, r->version >= 3 ? 4 : 0); /* throttle time */
	for (size_t brokers = field_length(r); brokers > 0 && !r->bad; brokers--) {
		field_skip(r, 4);
		field_skip_text(r);
		field_skip(r, 4);
		if (r->version >= 1)
			field_skip_text(r);
		field_skip_tags(r);
	}
	if (r->version >= 2)
		field_skip_text(r);             /* cluster id */
	field_skip(r, r->version >= 1 ? 4 : 0); /* controller */
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--)
		metadata_read_topic(c, x, r);
}

/* ---- groups and transactions ---- */

/* Of the responses that begin with a throttle time and an error. */
static int response_read_error(const struct exchange *x, struct wire_reader *r)
{
	enum captured_request key = x->type->key;
	int first_throttled = key == CAPTURED_JOIN_GROUP ? 2
			      : key == CAPTURED_HEARTBEAT || key == CAPTURED_SYNC_GROUP
				      ? 1
				      : 0;

	field_skip(r, r->version >= first_throttled ? 4 : 0);
	return wire_get_i16(r);
}

/* A first JoinGroup is always answered with MEMBER_ID_REQUIRED. */
static void plain_read_response(struct followed_connection *c, struct exchange *x,
				struct wire_reader *r)
{
	int code = response_read_error(x, r);

	connection_note_error(c, x, code == MEMBER_ID_REQUIRED ? 0 : code);
}

static void heartbeat_read_response(struct followed_connection *c, struct exchange *x,
				    struct wire_reader *r)
{
	int code = response_read_error(x, r);

	connection_note_error(c, x, code);
	if (!code && !r->bad)
		connection_note_coordinated(c);
}

static void connection_note_join(struct followed_connection *c, struct capture_note note)
{
	connection_note(c, note);
	live_note_group(c, note.name);
}

static void join_read_request(struct followed_connection *c, struct exchange *x,
			      struct wire_reader *r)
{
	struct capture_note note = {
		.kind = NOTED_JOIN, .at_ns = c->now_ns, .request = x->type->key};

	note.name = field_text(r);
	note.value = wire_get_i32(r);
	note.other = r->version >= 1 ? wire_get_i32(r) : note.value;
	if (!r->bad && !c->is_unconfirmed)
		connection_note_join(c, note);
	free(note.name);
}

/* A member joins with epoch 0. The session timeout is a setting of the broker. */
static void member_read_request(struct followed_connection *c, struct exchange *x,
				struct wire_reader *r)
{
	struct capture_note note = {.kind = NOTED_JOIN,
				    .at_ns = c->now_ns,
				    .request = x->type->key,
				    .value = -1,
				    .other = -1};
	int32_t epoch;

	note.name = field_text(r);
	field_skip_text(r); /* member */
	epoch = wire_get_i32(r);
	if (x->type->key == CAPTURED_STREAMS_HEARTBEAT)
		field_skip(r, 4); /* epoch of the endpoints */
	if (x->type->key != CAPTURED_SHARE_HEARTBEAT) {
		field_skip_text(r); /* instance */
		field_skip_text(r); /* rack */
		note.other = wire_get_i32(r);
	}
	if (!r->bad && !c->is_unconfirmed && epoch == 0)
		connection_note_join(c, note);
	free(note.name);
}

static void commit_read_request(UNUSED struct followed_connection *c, struct exchange *x,
				struct wire_reader *r)
{
	if (x->type->key == CAPTURED_TXN_OFFSET_COMMIT)
		field_skip_text(r); /* transactional id */
	x->group = field_text(r);
}

static void commit_read_response(struct followed_connection *c, struct exchange *x,
				 struct wire_reader *r)
{
	bool is_plain = x->type->key == CAPTURED_OFFSET_COMMIT;
	int first_with_ids = is_plain ? 10 : 6;
	int code = 0;

	field_skip(r, !is_plain || r->version >= 3 ? 4 : 0); /* throttle time */
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		if (r->version >= first_with_ids)
			field_skip(r, sizeof(struct wire_uuid));
		else
			field_skip_text(r);
		for (size_t n = field_length(r); n > 0 && !r->bad; n--) {
			int of_partition;

			field_skip(r, 4);
			of_partition = wire_get_i16(r);
			code = code ? code : of_partition;
			field_skip_tags(r);
		}
		field_skip_tags(r);
	}
	connection_note_error(c, x, code);
	if (code || r->bad)
		return;
	connection_note_span(c, (struct capture_note){.kind = NOTED_COMMIT,
						      .at_ns = c->now_ns,
						      .until_ns = c->now_ns,
						      .name = x->group,
						      .value = !is_plain,
						      .count = 1});
	live_note_group(c, x->group);
	connection_note_coordinated(c);
}

static void end_txn_read_request(UNUSED struct followed_connection *c, struct exchange *x,
				 struct wire_reader *r)
{
	x->group = field_text(r);
	x->producer_id = wire_get_i64(r);
	x->epoch = wire_get_i16(r);
	x->commits = wire_get_bool(r);
}

static void end_txn_read_response(struct followed_connection *c, struct exchange *x,
				  struct wire_reader *r)
{
	int code = response_read_error(x, r);

	connection_note_error(c, x, code);
	if (code || r->bad)
		return;
	live_note_transaction(c, x->group);
	connection_note(c, (struct capture_note){.kind = NOTED_TRANSACTION,
						 .name = x->group,
						 .at_ns = x->sent_ns,
						 .value = x->producer_id,
						 .other = x->epoch,
						 .count = x->commits});
}

/* The leader deletes at once, also if the response is lost or reports a timeout. */
static void delete_read_request(struct followed_connection *c, UNUSED struct exchange *x,
				struct wire_reader *r)
{
	if (c->is_unconfirmed)
		return;
	for (size_t topics = field_length(r); topics > 0 && !r->bad; topics--) {
		struct seen_topic *topic = field_topic(c, r, false);

		for (size_t n = field_length(r); n > 0 && !r->bad; n--) {
			struct capture_note note = {.kind = NOTED_DELETES,
						    .at_ns = c->now_ns,
						    .partition = wire_get_i32(r)};

			field_skip(r, 8); /* offset */
			field_skip_tags(r);
			if (!topic || r->bad)
				continue;
			note.topic = decoder_topic_number(c->decoder, topic);
			connection_note(c, note);
		}
		field_skip_tags(r);
	}
}

/* The highest versions are those of Kafka 4.4. The responses to fetches are read in parts. */
static const struct request_type request_types[] = {
	{CAPTURED_PRODUCE, 0, 13, 9, produce_read_request, produce_read_response, true},
	{CAPTURED_FETCH, 0, 18, 12, fetch_read_request, NULL, true},
	{CAPTURED_METADATA, 0, 13, 9, NULL, metadata_read_response, false},
	{CAPTURED_OFFSET_COMMIT, 0, 10, 8, commit_read_request, commit_read_response,
	 true},
	{CAPTURED_JOIN_GROUP, 0, 9, 6, join_read_request, plain_read_response, true},
	{CAPTURED_HEARTBEAT, 0, 4, 4, NULL, heartbeat_read_response, false},
	{CAPTURED_SYNC_GROUP, 0, 5, 4, NULL, plain_read_response, false},
	{CAPTURED_SASL_HANDSHAKE, 0, 1, 2, handshake_read_request, NULL, false},
	{CAPTURED_API_VERSIONS, 0, 5, 3, versions_read_request, NULL, false},
	{CAPTURED_DELETE_RECORDS, 0, 2, 2, delete_read_request, NULL, false},
	{CAPTURED_INIT_PRODUCER_ID, 0, 6, 2, NULL, plain_read_response, false},
	{CAPTURED_END_TXN, 0, 5, 3, end_txn_read_request, end_txn_read_response, true},
	{CAPTURED_TXN_OFFSET_COMMIT, 0, 6, 3, commit_read_request, commit_read_response,
	 true},
	{CAPTURED_GROUP_HEARTBEAT, 0, 1, 0, member_read_request, heartbeat_read_response,
	 true},
	{CAPTURED_SHARE_HEARTBEAT, 1, 1, 0, member_read_request, heartbeat_read_response,
	 true},
	{CAPTURED_SHARE_FETCH, 1, 2, 0, share_read_request, NULL, true},
	{CAPTURED_SHARE_ACKNOWLEDGE, 1, 2, 0, share_read_request,
	 share_acknowledge_read_response, true},
	{CAPTURED_STREAMS_HEARTBEAT, 0, 1, 0, member_read_request,
	 heartbeat_read_response, false},
};
static_assert(ARRAY_LEN(request_types) <= 32, "a bit for each");

uint32_t request_type_bit(const struct request_type *type)
{
	return 1U << (type - request_types);
}

const struct request_type *request_type_find(int key)
{
	for (size_t i = 0; i < ARRAY_LEN(request_types); i++)
		if ((int)request_types[i].key == key)
			return &request_types[i];
	return NULL;
}
