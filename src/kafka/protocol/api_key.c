#include "kafka/protocol/api_key.h"

#include "model/kafka/kafka_error.h"

static const struct kapi_row apis[] = {
	/* Fetch only as the read-only quorum probe, which needs topic ids: v13. */
	{"Fetch", KAPI_FETCH, 12, 13, 13},
	{"ListOffsets", KAPI_LIST_OFFSETS, 6, 2, 7},
	/* Before v4, asking for a topic may create it. */
	{"Metadata", KAPI_METADATA, 9, 4, 12},
	{"OffsetCommit", KAPI_OFFSET_COMMIT, 8, 3, 8},
	{"OffsetFetch", KAPI_OFFSET_FETCH, 6, 3, 7},
	{"FindCoordinator", KAPI_FIND_COORDINATOR, 3, 1, 4},
	{"JoinGroup", KAPI_JOIN_GROUP, 6, 2, 6},
	{"LeaveGroup", KAPI_LEAVE_GROUP, 4, 1, 4},
	{"SyncGroup", KAPI_SYNC_GROUP, 4, 1, 4},
	{"DescribeGroups", KAPI_DESCRIBE_GROUPS, 5, 5, 5},
	{"ListGroups", KAPI_LIST_GROUPS, 3, 1, 4},
	/* Never flexible. */
	{"SaslHandshake", KAPI_SASL_HANDSHAKE, INT16_MAX, 1, 1},
	{"ApiVersions", KAPI_API_VERSIONS, 3, 0, 3},
	{"CreateTopics", KAPI_CREATE_TOPICS, 5, 2, 7},
	{"DeleteTopics", KAPI_DELETE_TOPICS, 4, 1, 6},
	{"OffsetForLeaderEpoch", KAPI_OFFSET_FOR_LEADER_EPOCH, 4, 4, 4},
	{"DescribeAcls", KAPI_DESCRIBE_ACLS, 2, 1, 3},
	{"DescribeConfigs", KAPI_DESCRIBE_CONFIGS, 4, 1, 4},
	{"DescribeLogDirs", KAPI_DESCRIBE_LOG_DIRS, 2, 0, 4},
	/* Sent before the versions are known, so in the one that most brokers have. */
	{"SaslAuthenticate", KAPI_SASL_AUTHENTICATE, 2, 1, 1},
	{"CreatePartitions", KAPI_CREATE_PARTITIONS, 2, 2, 3},
	{"DeleteGroups", KAPI_DELETE_GROUPS, 2, 0, 2},
	{"ElectLeaders", KAPI_ELECT_LEADERS, 2, 2, 2},
	{"IncrementalAlterConfigs", KAPI_INCREMENTAL_ALTER_CONFIGS, 1, 0, 1},
	{"AlterPartitionReassignments", KAPI_ALTER_PARTITION_REASSIGNMENTS, 0, 0, 0},
	{"ListPartitionReassignments", KAPI_LIST_PARTITION_REASSIGNMENTS, 0, 0, 0},
	{"DescribeClientQuotas", KAPI_DESCRIBE_CLIENT_QUOTAS, 1, 1, 1},
	{"AlterClientQuotas", KAPI_ALTER_CLIENT_QUOTAS, 1, 1, 1},
	{"DescribeQuorum", KAPI_DESCRIBE_QUORUM, 0, 0, 2},
	{"DescribeCluster", KAPI_DESCRIBE_CLUSTER, 0, 0, 2},
	{"DescribeProducers", KAPI_DESCRIBE_PRODUCERS, 0, 0, 0},
	{"ConsumerGroupDescribe", KAPI_CONSUMER_GROUP_DESCRIBE, 0, 0, 0},
	{"DescribeTopicPartitions", KAPI_DESCRIBE_TOPIC_PARTITIONS, 0, 0, 0},
	{"ShareGroupHeartbeat", KAPI_SHARE_GROUP_HEARTBEAT, 0, 1, 1},
	{"ShareGroupDescribe", KAPI_SHARE_GROUP_DESCRIBE, 0, 1, 1},
	{"AddRaftVoter", KAPI_ADD_RAFT_VOTER, 0, 0, 0},
	{"RemoveRaftVoter", KAPI_REMOVE_RAFT_VOTER, 0, 0, 0},
	{"StreamsGroupHeartbeat", KAPI_STREAMS_GROUP_HEARTBEAT, 0, 0, 0},
	{"StreamsGroupDescribe", KAPI_STREAMS_GROUP_DESCRIBE, 0, 0, 0},
	/* Version 0 has no lag. */
	{"DescribeShareGroupOffsets", KAPI_DESCRIBE_SHARE_GROUP_OFFSETS, 0, 1, 1},
};

const struct kapi_row *kapi_row(enum kapi api)
{
	for (size_t i = 0; i < ARRAY_LEN(apis); i++)
		if (apis[i].api == api)
			return &apis[i];
	abort(); /* a defect of kchaos */
}

void kapi_explain_missing(char *buf, size_t cap, enum kapi api)
{
	const struct kapi_row *row = kapi_row(api);

	(void)snprintf(
		buf, cap, "lacks the request %s (versions %d to %d); %s", row->name,
		row->min_version, row->max_version,
		api > KAPI_DESCRIBE_PRODUCERS || api == KAPI_DESCRIBE_QUORUM
			? "it needs a recent Kafka in KRaft mode"
			: "kchaos supports Kafka 2.8 or later, and brokers with its requests");
}

char *kerr_text(char *buf, size_t cap, int code)
{
	const struct kafka_error *row = kafka_error_find(code);

	if (row->code == code)
		(void)snprintf(buf, cap, "%s", row->name);
	else
		(void)snprintf(buf, cap, "error %d", code);
	return buf;
}
