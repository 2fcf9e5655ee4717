#include "kafka/protocol/api_group_state.h"

#include "base/mem.h"

/* ---- OffsetFetch ---- */

static const struct response_field group_offset_fields[] = {
	FIELD(offset_row, partition),
	FIELD(offset_row, offset),
	FIELD_SKIP(INT32), /* leader epoch */
	FIELD_SKIP(TEXT),  /* metadata */
	FIELD(offset_row, error),
	FIELD_END};
static const struct response_field group_topic_fields[] = {
	FIELD(offset_topic, name),
	FIELD_LIST(offset_topic, rows, n_rows, group_offset_fields), FIELD_END};
static const struct response_field group_offsets_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD_LIST(group_offsets, topics, n_topics, group_topic_fields),
	FIELD(group_offsets, error), FIELD_END};
const struct response group_offsets_response = RESPONSE(OFFSET_FETCH, group_offsets,
							group_offsets_fields);

void group_offsets_request(struct strbuf *body, const char *group)
{
	wire_put_str(body, group);
	wire_put_null_array(body);
	wire_put_bool(body, false); /* also while a transaction is open */
	wire_put_no_tags(body);
}

/* ---- DescribeGroups and ConsumerGroupDescribe; an assignment is a message within a message, so there is no table ---- */

void describe_group_request(struct strbuf *body, const char *group)
{
	wire_put_count(body, 1);
	wire_put_str(body, group);
	wire_put_bool(body, false); /* authorized operations */
	wire_put_no_tags(body);
}

static void group_skip_texts(struct wire_reader *r, size_t n)
{
	for (size_t i = 0; i < n && !r->bad; i++)
		wire_skip_bytes(r);
}

/* Java writes an address as "/172.18.0.5". */
static void group_read_client(struct wire_reader *r, const char *member,
			      struct group_description *d)
{
	char *id = wire_get_str(r), *host = wire_get_str(r);

	if (id && host)
		*GROW(d->members.items,
		      d->members.len) = xasprintf("%s@%s", id, host + (*host == '/'));
	if (member && id)
		*GROW(d->client_ids.items, d->client_ids.len) = (struct text_pair){
			xstrdup(member), xstrdup(id)};
	free(id);
	free(host);
}

/* The bytes are the client's: what cannot be read is no fault of the broker. */
static void group_read_classic_assignment(struct wire_reader r,
					  struct group_description *d)
{
	(void)wire_get_i16(&r); /* version */
	for (size_t n = wire_get_count32(&r, 6); n > 0; n--) {
		size_t len = wire_get_u16(&r);
		const uint8_t *name = wire_get_bytes(&r, len);
		size_t partitions = wire_get_count32(&r, 4);
		struct assigned_topic *t;

		if (r.bad || !name)
			return;
		t = GROW(d->assigned, d->n_assigned);
		t->name = xstrndup((const char *)name, len);
		while (partitions-- > 0)
			ids_add(&t->partitions, wire_get_i32(&r));
	}
}

static void group_read_classic_member(struct wire_reader *r, struct group_description *d)
{
	char *member = wire_get_nullable_str(r);
	const uint8_t *assignment;
	uint32_t len;

	wire_skip_bytes(r); /* instance */
	group_read_client(r, member, d);
	free(member);
	wire_skip_bytes(r); /* subscription */
	len = wire_get_uvarint(r);
	assignment = len > 1 ? wire_get_bytes(r, len - 1) : NULL;
	if (assignment)
		group_read_classic_assignment(wire_reader_of(assignment, len - 1), d);
}

static void group_read_assignment(struct wire_reader *r, struct group_description *d)
{
	for (size_t n = wire_get_count(r, 19); n > 0 && !r->bad; n--) {
		struct assigned_topic *t = GROW(d->assigned, d->n_assigned);

		(void)wire_get_uuid(r);
		t->name = wire_get_str(r);
		wire_get_ids(&t->partitions, r);
		wire_skip_tags(r);
	}
	wire_skip_tags(r);
}

static void group_read_member(struct wire_reader *r, struct group_description *d)
{
	char *member = wire_get_nullable_str(r);

	group_skip_texts(r, 2); /* instance, rack */
	(void)wire_get_i32(r);  /* epoch */
	group_read_client(r, member, d);
	free(member);
	group_skip_texts(r, wire_get_count(r, 1) + 1); /* topics, and their pattern */
	group_read_assignment(r, d);
	group_read_assignment(r, d); /* the one that it is to get */
}

int group_description_read(enum kapi api, struct wire_reader *r,
			   struct group_description *out, struct err *e)
{
	bool is_classic = api == KAPI_DESCRIBE_GROUPS;

	r->is_flexible = true;
	(void)wire_get_i32(r); /* throttle time */
	if (wire_get_count(r, 1) != 1)
		r->bad = true;
	out->error = wire_get_i16(r);
	group_skip_texts(r, is_classic ? 1 : 2); /* text of the error, name */
	out->state = wire_get_str(r);
	if (!is_classic)
		(void)wire_get_i64(r);           /* two epochs */
	group_skip_texts(r, is_classic ? 2 : 1); /* type of protocol, assignor */
	for (size_t n = wire_get_count(r, 7); n > 0 && !r->bad; n--) {
		if (is_classic)
			group_read_classic_member(r, out);
		else
			group_read_member(r, out);
		wire_skip_tags(r);
	}
	(void)wire_get_i32(r); /* authorized operations */
	wire_skip_tags(r);
	wire_skip_tags(r);
	return wire_done(r, api, e);
}

void group_description_release(struct group_description *d)
{
	for (size_t i = 0; i < d->n_assigned; i++) {
		free(d->assigned[i].name);
		ids_release(&d->assigned[i].partitions);
	}
	free(d->assigned);
	free(d->state);
	pair_list_release(&d->client_ids);
	text_list_release(&d->members);
	*d = (struct group_description){0};
}
