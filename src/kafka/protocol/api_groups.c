#include "kafka/protocol/api_groups.h"

/* For responses that are read into an int16_t. */
struct error_only {
	int16_t error;
};

/* ---- FindCoordinator, ListGroups, DeleteGroups ---- */

static const struct response_field coordinator_fields[] = {
	FIELD_SKIP(TEXT), /* group */
	FIELD(coordinator_view, node),
	FIELD_SKIP(TEXT),  /* host: the topology has the addresses */
	FIELD_SKIP(INT32), /* port */
	FIELD(coordinator_view, error),
	FIELD_OR_NULL(coordinator_view, message),
	FIELD_END};
static const struct response_field old_coordinator_fields[] = {
	FIELD(coordinator_view, error),
	FIELD_OR_NULL(coordinator_view, message),
	FIELD(coordinator_view, node),
	FIELD_SKIP(TEXT),  /* host */
	FIELD_SKIP(INT32), /* port */
	FIELD_END};
static const struct response_field find_coordinator_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD_VERSIONS(1, 3, old_coordinator_fields),
	FIELD_ONE_SINCE(4, coordinator_fields), FIELD_END};

static void coordinator_view_check(void *read, UNUSED struct wire_reader *r)
{
	struct coordinator_view *v = read;

	if (v->error)
		v->node = -1;
}

const struct response find_coordinator_response = {
	.api = KAPI_FIND_COORDINATOR,
	.bytes = sizeof(struct coordinator_view),
	.fields = find_coordinator_fields,
	.empty = &(const struct coordinator_view){.node = -1},
	.check = coordinator_view_check};

void find_coordinator_request(struct strbuf *body, const char *group)
{
	wire_put_i8(body, 0); /* CoordinatorType.GROUP */
	wire_put_count(body, 1);
	wire_put_str(body, group);
	wire_put_no_tags(body);
}

static const struct response_field listed_group_fields[] = {
	FIELD(listed_group, name), FIELD(listed_group, protocol),
	FIELD_SINCE(4, listed_group, state), FIELD_END};
static const struct response_field list_groups_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(group_list, error), FIELD_LIST(group_list, rows, len, listed_group_fields),
	FIELD_END};
const struct response list_groups_response = RESPONSE(LIST_GROUPS, group_list,
						      list_groups_fields);

void list_groups_request(struct strbuf *body)
{
	wire_put_count(body, 0); /* in any state */
	wire_put_no_tags(body);
}

static const struct response_field deleted_group_fields[] = {
	FIELD_SKIP(TEXT), FIELD(error_only, error), FIELD_END};
static const struct response_field delete_groups_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD_ONE(deleted_group_fields), FIELD_END};
const struct response delete_groups_response = RESPONSE(DELETE_GROUPS, error_only,
							delete_groups_fields);

void delete_groups_request(struct strbuf *body, const char *group)
{
	wire_put_count(body, 1);
	wire_put_str(body, group);
	wire_put_no_tags(body);
}

/* ---- JoinGroup, SyncGroup, LeaveGroup ---- */

static const struct response_field member_fields[] = {
	FIELD_SKIP(TEXT),          /* name */
	FIELD_SKIP_SINCE(5, TEXT), /* instance */
	FIELD_SKIP(BYTES),         /* metadata */
	FIELD_END};
static const struct response_field join_group_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(joined, error),
	FIELD(joined, generation),
	FIELD_SKIP(TEXT), /* protocol */
	FIELD_SKIP(TEXT), /* leader */
	FIELD(joined, member),
	FIELD_SKIP_LIST(0, member_fields),
	FIELD_END};
const struct response join_group_response = {
	.api = KAPI_JOIN_GROUP,
	.bytes = sizeof(struct joined),
	.fields = join_group_fields,
	.empty = &(const struct joined){.generation = -1}};

void join_group_request(struct strbuf *body, const struct join *j)
{
	wire_put_str(body, j->group);
	wire_put_i32(body, j->session_timeout_ms);
	wire_put_i32(body, j->rebalance_timeout_ms);
	wire_put_str(body, j->member);
	wire_put_str(body, NULL); /* instance */
	wire_put_str(
		body,
		"kchaos"); /* protocol type; the coordinator would parse the metadata of "consumer" */
	wire_put_count(body, 1);
	wire_put_str(body, "ask"); /* protocol */
	wire_put_str(body, "");    /* metadata */
	wire_put_no_tags(body);
	wire_put_no_tags(body);
}

static const struct response_field sync_group_fields[] = {
	FIELD_SKIP(INT32),                           /* throttle time */
	FIELD(error_only, error), FIELD_SKIP(BYTES), /* assignment */
	FIELD_END};
const struct response sync_group_response = RESPONSE(SYNC_GROUP, error_only,
						     sync_group_fields);

void sync_group_request(struct strbuf *body, const char *group, int32_t generation,
			const char *member)
{
	wire_put_str(body, group);
	wire_put_i32(body, generation);
	wire_put_str(body, member);
	wire_put_str(body, NULL); /* instance */
	wire_put_count(body, 1);
	wire_put_str(body, member);
	wire_put_str(body, ""); /* assignment */
	wire_put_no_tags(body);
	wire_put_no_tags(body);
}

static const struct response_field left_member_fields[] = {
	FIELD_SKIP(TEXT), /* member */
	FIELD_SKIP(TEXT), /* instance */
	FIELD(error_only, error), FIELD_END};
static const struct response_field leave_group_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(error_only, error), FIELD_AT_MOST_ONE_SINCE(3, left_member_fields),
	FIELD_END};
const struct response leave_group_response = RESPONSE(LEAVE_GROUP, error_only,
						      leave_group_fields);

void leave_group_request(struct strbuf *body, const char *group, const char *member)
{
	wire_put_str(body, group);
	wire_put_count(body, 1);
	wire_put_str(body, member);
	wire_put_str(body, NULL); /* instance */
	wire_put_no_tags(body);
	wire_put_no_tags(body);
}

/* ---- StreamsGroupHeartbeat, ShareGroupHeartbeat ---- */

static void last_heartbeat_begin(struct strbuf *body, const char *group,
				 const char *member)
{
	constexpr int32_t EPOCH_OF_LEAVING = -1;

	wire_put_str(body, group);
	wire_put_str(body, member);
	wire_put_i32(body, EPOCH_OF_LEAVING);
}

void leave_streams_group_request(struct strbuf *body, const char *group,
				 const char *member)
{
	constexpr int8_t NULL_STRUCT = -1;

	last_heartbeat_begin(body, group, member);
	wire_put_i32(body, 0);          /* epoch of the endpoints */
	wire_put_str(body, nullptr);    /* instance */
	wire_put_str(body, nullptr);    /* rack */
	wire_put_i32(body, -1);         /* rebalance timeout */
	wire_put_i8(body, NULL_STRUCT); /* topology */
	wire_put_null_array(body);      /* active tasks */
	wire_put_null_array(body);      /* standby tasks */
	wire_put_null_array(body);      /* warm-up tasks */
	wire_put_str(body, nullptr);    /* process */
	wire_put_i8(body, NULL_STRUCT); /* endpoint */
	wire_put_null_array(body);      /* tags of the client */
	wire_put_null_array(body);      /* offsets in the changelogs */
	wire_put_null_array(body);      /* their ends */
	wire_put_bool(body, false);     /* shut the application down */
	wire_put_no_tags(body);
}

static const struct response_field streams_status_fields[] = {
	FIELD_SKIP(INT8), FIELD_SKIP(TEXT), FIELD_END};
/* Of a subtopology or a topic. */
static const struct response_field streams_partitions_fields[] = {
	FIELD_SKIP(TEXT), FIELD_SKIP(IDS), FIELD_END};
static const struct response_field streams_endpoint_fields[] = {
	FIELD_SKIP(TEXT),  /* host */
	FIELD_SKIP(INT16), /* port */
	FIELD_SKIP(INT8),  /* 0: these two have no tagged field */
	FIELD_SKIP_LIST(0, streams_partitions_fields), /* active */
	FIELD_SKIP_LIST(0, streams_partitions_fields), /* standby */
	FIELD_END};
static const struct response_field streams_heartbeat_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(error_only, error),
	FIELD_SKIP(TEXT),  /* its text */
	FIELD_SKIP(TEXT),  /* member */
	FIELD_SKIP(INT32), /* its epoch */
	FIELD_SKIP(INT32), /* interval of heartbeats */
	FIELD_SKIP(INT32), /* acceptable lag */
	FIELD_SKIP(INT32), /* interval of offsets */
	FIELD_SKIP_LIST(0, streams_status_fields),
	FIELD_SKIP_LIST(0, streams_partitions_fields), /* active tasks */
	FIELD_SKIP_LIST(0, streams_partitions_fields), /* standby tasks */
	FIELD_SKIP_LIST(0, streams_partitions_fields), /* warm-up tasks */
	FIELD_SKIP(INT32),                             /* epoch of the endpoints */
	FIELD_SKIP_LIST(0, streams_endpoint_fields),
	FIELD_END};
const struct response streams_heartbeat_response = RESPONSE(
	STREAMS_GROUP_HEARTBEAT, error_only, streams_heartbeat_fields);

void leave_share_group_request(struct strbuf *body, const char *group, const char *member)
{
	last_heartbeat_begin(body, group, member);
	wire_put_str(body, nullptr); /* rack */
	wire_put_null_array(body);   /* topics */
	wire_put_no_tags(body);
}

static const struct response_field share_partitions_fields[] = {
	FIELD_SKIP(UUID), FIELD_SKIP(IDS), FIELD_END};
static const struct response_field share_assignment_fields[] = {
	FIELD_SKIP_LIST(0, share_partitions_fields), FIELD_END};
static const struct response_field share_heartbeat_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD(error_only, error),
	FIELD_SKIP(TEXT),  /* its text */
	FIELD_SKIP(TEXT),  /* member */
	FIELD_SKIP(INT32), /* its epoch */
	FIELD_SKIP(INT32), /* interval of heartbeats */
	FIELD_PART(error_only, error, share_assignment_fields),
	FIELD_END};
const struct response share_heartbeat_response = RESPONSE(
	SHARE_GROUP_HEARTBEAT, error_only, share_heartbeat_fields);

/* ---- OffsetCommit, OffsetFetch ---- */

static const struct response_field commit_partition_fields[] = {
	FIELD_SKIP(INT32), FIELD(error_only, error), FIELD_END};
static const struct response_field commit_topic_fields[] = {
	FIELD_SKIP(TEXT), FIELD_ONE(commit_partition_fields), FIELD_END};
static const struct response_field offset_commit_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD_ONE(commit_topic_fields), FIELD_END};
const struct response offset_commit_response = RESPONSE(OFFSET_COMMIT, error_only,
							offset_commit_fields);

void offset_commit_request(struct strbuf *body, const struct commit *c)
{
	wire_put_str(body, c->group);
	wire_put_i32(body, c->generation);
	wire_put_str(body, c->member);
	wire_put_str(body, NULL); /* instance */
	wire_put_count(body, 1);
	wire_put_str(body, c->topic);
	wire_put_count(body, 1);
	wire_put_i32(body, c->partition);
	wire_put_i64(body, c->offset);
	wire_put_i32(body, -1);   /* leader epoch: unknown */
	wire_put_str(body, NULL); /* metadata */
	wire_put_no_tags(body);
	wire_put_no_tags(body);
	wire_put_no_tags(body);
}

static const struct response_field committed_partition_fields[] = {
	FIELD(committed, partition),
	FIELD(committed, offset),
	FIELD_SKIP_SINCE(5, INT32), /* leader epoch */
	FIELD_SKIP(TEXT),           /* metadata */
	FIELD(committed, error),
	FIELD_END};
static const struct response_field committed_topic_fields[] = {
	FIELD_SKIP(TEXT), FIELD_ONE(committed_partition_fields), FIELD_END};
static const struct response_field offset_fetch_fields[] = {
	FIELD_SKIP(INT32),                         /* throttle time */
	FIELD_AT_MOST_ONE(committed_topic_fields), /* none if the group has an error */
	FIELD(committed, error), FIELD_END};

static void committed_check(void *read, struct wire_reader *r)
{
	struct committed *c = read;

	r->bad = c->partition < 0 && !c->error; /* neither an offset nor a reason */
	if (c->error)
		c->offset = -1;
}

const struct response offset_fetch_response = {
	.api = KAPI_OFFSET_FETCH,
	.bytes = sizeof(struct committed),
	.fields = offset_fetch_fields,
	.empty = &(const struct committed){.partition = -1, .offset = -1},
	.check = committed_check};

void offset_fetch_request(struct strbuf *body, const char *group, const char *topic,
			  int32_t partition)
{
	wire_put_str(body, group);
	wire_put_count(body, 1);
	wire_put_str(body, topic);
	wire_put_count(body, 1);
	wire_put_i32(body, partition);
	wire_put_no_tags(body);
	wire_put_bool(body, false); /* also while a transaction is open */
	wire_put_no_tags(body);
}
