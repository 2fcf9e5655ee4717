/*
 * api_key.h - a table of the supported requests: number, name, first flexible version, and the versions that kchaos can
 * write and read. Also Kafka's error codes.
 *
 * Source: the request schemas of Kafka (clients/src/main/resources/common/message). All const.
 */
#ifndef KAFKA_PROTOCOL_API_KEY_H
#define KAFKA_PROTOCOL_API_KEY_H

#include "base/base.h"

enum kapi {
	KAPI_FETCH = 1,
	KAPI_LIST_OFFSETS = 2,
	KAPI_METADATA = 3,
	KAPI_OFFSET_COMMIT = 8,
	KAPI_OFFSET_FETCH = 9,
	KAPI_FIND_COORDINATOR = 10,
	KAPI_JOIN_GROUP = 11,
	KAPI_LEAVE_GROUP = 13,
	KAPI_SYNC_GROUP = 14,
	KAPI_DESCRIBE_GROUPS = 15,
	KAPI_LIST_GROUPS = 16,
	KAPI_SASL_HANDSHAKE = 17,
	KAPI_API_VERSIONS = 18,
	KAPI_CREATE_TOPICS = 19,
	KAPI_DELETE_TOPICS = 20,
	KAPI_DESCRIBE_ACLS = 29,
	KAPI_DESCRIBE_CONFIGS = 32,
	KAPI_DESCRIBE_LOG_DIRS = 35,
	KAPI_SASL_AUTHENTICATE = 36,
	KAPI_DELETE_GROUPS = 42,
	KAPI_ELECT_LEADERS = 43,
	KAPI_INCREMENTAL_ALTER_CONFIGS = 44,
	KAPI_ALTER_PARTITION_REASSIGNMENTS = 45,
	KAPI_LIST_PARTITION_REASSIGNMENTS = 46,
	KAPI_DESCRIBE_QUORUM = 55,
	KAPI_DESCRIBE_CLUSTER = 60,
	KAPI_CONSUMER_GROUP_DESCRIBE = 69,
	KAPI_DESCRIBE_TOPIC_PARTITIONS = 75,
};

struct kapi_row {
	const char *name;
	enum kapi api;
	int first_flexible;
	int min_version; /* supported versions, both included */
	int max_version;
};

/* The row of `api`; every enum value has one. */
const struct kapi_row *kapi_row(enum kapi api);

/* Error codes that a probe must distinguish; all others only need a name. */
enum {
	KERR_NONE = 0,
	KERR_UNKNOWN_TOPIC_OR_PARTITION = 3,
	KERR_LEADER_NOT_AVAILABLE = 5,
	KERR_NOT_LEADER_OR_FOLLOWER = 6,
	KERR_REQUEST_TIMED_OUT = 7,
	KERR_BROKER_NOT_AVAILABLE = 8,
	KERR_COORDINATOR_LOAD_IN_PROGRESS = 14,
	KERR_COORDINATOR_NOT_AVAILABLE = 15,
	KERR_NOT_COORDINATOR = 16,
	KERR_TOPIC_AUTHORIZATION_FAILED = 29,
	KERR_CLUSTER_AUTHORIZATION_FAILED = 31,
	KERR_UNSUPPORTED_SASL_MECHANISM = 33,
	KERR_ILLEGAL_SASL_STATE = 34,
	KERR_UNSUPPORTED_VERSION = 35,
	KERR_TOPIC_ALREADY_EXISTS = 36,
	KERR_INVALID_REPLICATION_FACTOR = 38,
	KERR_NOT_CONTROLLER = 41,
	KERR_SECURITY_DISABLED = 54,
	KERR_SASL_AUTHENTICATION_FAILED = 58,
	KERR_NON_EMPTY_GROUP = 68,
	KERR_GROUP_ID_NOT_FOUND = 69,
	KERR_FENCED_LEADER_EPOCH = 74,
	KERR_MEMBER_ID_REQUIRED = 79,
	KERR_ELECTION_NOT_NEEDED = 84,
	KERR_THROTTLING_QUOTA_EXCEEDED = 89,
	KERR_NO_REASSIGNMENT_IN_PROGRESS = 85,
	KERR_MISMATCHED_ENDPOINT_TYPE = 114,
};

/* "NOT_LEADER_OR_FOLLOWER", or "error 12345" for an unknown code. Returns buf. */
char *kerr_text(char *buf, size_t cap, int code);
#define KERR_TEXT(code) kerr_text((char[48]){0}, 48, (code))

#endif
