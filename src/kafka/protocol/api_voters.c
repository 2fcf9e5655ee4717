#include "kafka/protocol/api_voters.h"

static const struct response_field voter_change_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(change_result, error), FIELD_OR_NULL(change_result, message), FIELD_END};
const struct response add_voter_response = RESPONSE(ADD_RAFT_VOTER, change_result,
						    voter_change_fields);
const struct response remove_voter_response = RESPONSE(REMOVE_RAFT_VOTER, change_result,
						       voter_change_fields);

void add_voter_request(struct strbuf *body, const struct quorum_replica *observer,
		       const struct voter_listener *at, int32_t timeout_ms)
{
	wire_put_str(body, NULL); /* cluster id: not checked */
	wire_put_i32(body, timeout_ms);
	wire_put_i32(body, observer->id);
	wire_put_uuid(body, observer->directory);
	wire_put_count(body, 1);
	wire_put_str(body, at->name);
	wire_put_str(body, at->host);
	wire_put_i16(body, (int16_t)at->port);
	wire_put_no_tags(body);
	wire_put_no_tags(body);
}

void remove_voter_request(struct strbuf *body, const struct quorum_replica *voter)
{
	wire_put_str(body, NULL); /* cluster id: not checked */
	wire_put_i32(body, voter->id);
	wire_put_uuid(body, voter->directory);
	wire_put_no_tags(body);
}
