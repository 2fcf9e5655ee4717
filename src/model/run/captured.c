#include "model/run/captured.h"

const char *captured_request_name(int64_t request)
{
	static const char *const names[] = {
		[CAPTURED_PRODUCE] = "Produce",
		[CAPTURED_FETCH] = "Fetch",
		[CAPTURED_METADATA] = "Metadata",
		[CAPTURED_OFFSET_COMMIT] = "OffsetCommit",
		[CAPTURED_JOIN_GROUP] = "JoinGroup",
		[CAPTURED_HEARTBEAT] = "Heartbeat",
		[CAPTURED_SYNC_GROUP] = "SyncGroup",
		[CAPTURED_SASL_HANDSHAKE] = "SaslHandshake",
		[CAPTURED_API_VERSIONS] = "ApiVersions",
		[CAPTURED_DELETE_RECORDS] = "DeleteRecords",
		[CAPTURED_INIT_PRODUCER_ID] = "InitProducerId",
		[CAPTURED_END_TXN] = "EndTxn",
		[CAPTURED_TXN_OFFSET_COMMIT] = "TxnOffsetCommit",
		[CAPTURED_GROUP_HEARTBEAT] = "ConsumerGroupHeartbeat",
		[CAPTURED_SHARE_HEARTBEAT] = "ShareGroupHeartbeat",
		[CAPTURED_SHARE_FETCH] = "ShareFetch",
		[CAPTURED_SHARE_ACKNOWLEDGE] = "ShareAcknowledge",
		[CAPTURED_STREAMS_HEARTBEAT] = "StreamsGroupHeartbeat",
	};

	return (uint64_t)request < ARRAY_LEN(names) && names[request] ? names[request]
								      : "unknown";
}

bool captured_request_is_fetch(int64_t request)
{
	return request == CAPTURED_FETCH || request == CAPTURED_SHARE_FETCH;
}

bool fetch_progress_add(struct fetch_progress *all, struct fetch_progress more)
{
	if (more.at_end_ns > all->at_end_ns)
		all->at_end_ns = more.at_end_ns;
	if (more.behind_ns > all->behind_ns)
		all->behind_ns = more.behind_ns;
	return all->at_end_ns != NEVER && all->at_end_ns >= all->behind_ns;
}
