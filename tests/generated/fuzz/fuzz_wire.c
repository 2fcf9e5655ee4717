#include "base/mem.h"
#include "kafka/protocol/api_group_state.h"
#include "kafka/protocol/api_groups.h"
#include "kafka/protocol/api_partitions.h"
#include "kafka/protocol/api_producers.h"
#include "kafka/protocol/api_quotas.h"
#include "kafka/protocol/api_sasl.h"
#include "kafka/protocol/api_voters.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const struct response *const messages[] = {
	&api_versions_response,
	&describe_quorum_response,
	&fetch_leader_response,
	&describe_cluster_response,
	&metadata_response,
	&describe_topic_partitions_response,
	&list_offsets_response,
	&create_topics_response,
	&delete_topics_response,
	&elect_leaders_response,
	&describe_configs_response,
	&alter_configs_response,
	&describe_quotas_response,
	&alter_quota_response,
	&alter_reassignments_response,
	&list_reassignments_response,
	&describe_log_dirs_response,
	&find_coordinator_response,
	&offset_commit_response,
	&offset_fetch_response,
	&join_group_response,
	&sync_group_response,
	&leave_group_response,
	&delete_groups_response,
	&list_groups_response,
	&describe_acls_response,
	&group_offsets_response,
	&share_offsets_response,
	&create_partitions_response,
	&add_voter_response,
	&remove_voter_response,
	&describe_producers_response,
	&epoch_ends_response,
	&offsets_of_groups_response,
	&all_acls_response,
	&all_quotas_response,
	&streams_heartbeat_response,
	&share_heartbeat_response,
};

static const enum kapi descriptions[] = {KAPI_CONSUMER_GROUP_DESCRIBE,
					 KAPI_SHARE_GROUP_DESCRIBE, KAPI_DESCRIBE_GROUPS,
					 KAPI_STREAMS_GROUP_DESCRIBE};

/* What callers do with a message. */
static void use(const struct response *m, void *read)
{
	struct topic_list all = {0};

	if (m == &api_versions_response) {
		(void)api_versions_best(read, KAPI_METADATA, 12);
		(void)api_versions_feature(read, "metadata.version");
	} else if (m == &metadata_response) {
		(void)topic_list_find(&((struct metadata_view *)read)->topics, "t");
	} else if (m == &describe_topic_partitions_response) {
		topic_list_append(&all, &((struct topic_page *)read)->topics);
		topic_list_release(&all);
	} else if (m == &list_offsets_response) {
		(void)offset_view_find(read, "t", 0);
	} else if (m == &describe_configs_response) {
		(void)config_view_find(read, "min.insync.replicas");
	} else if (m == &list_reassignments_response) {
		(void)reassignment_view_find(read, "t", 0);
	}
}

static int read_message(const struct response *m, struct wire_reader *r, int version,
			struct err *e)
{
	const struct kapi_row *row = kapi_row(m->api);
	void *read = xcalloc(1, m->bytes);
	int rc;

	r->version = row->min_version +
		     version % (row->max_version - row->min_version + 1);
	rc = m == &api_versions_response ? api_versions_read(read, r, e)
					 : response_read(m, r, read, e);
	use(m, read);
	response_release(m, read);
	free(read);
	return rc;
}

/* Reads it as each version, and returns the result of `first`. */
static int read_versions(const struct response *m, struct wire_reader *r, int first,
			 struct err *e)
{
	const struct kapi_row *row = kapi_row(m->api);

	for (int v = 0; v <= row->max_version - row->min_version; v++) {
		struct wire_reader again = *r;

		if (v != first)
			(void)read_message(m, &again, v, &(struct err){0});
	}
	return read_message(m, r, first, e);
}

static int handshake(struct wire_reader *r, struct err *e)
{
	struct sasl_handshake h = {0};
	int rc = sasl_handshake_decode(&h, r, e);

	sasl_handshake_release(&h);
	return rc;
}

static int authenticated(struct wire_reader *r, struct err *e)
{
	struct sasl_answer a = {0};
	int rc = sasl_authenticate_decode(&a, r, e);

	sasl_answer_release(&a);
	return rc;
}

static int described(enum kapi api, struct wire_reader *r, struct err *e)
{
	struct group_description d = {0};
	int rc = group_description_read(api, r, &d, e);

	group_description_release(&d);
	return rc;
}

/* The first byte selects message and version. Whatever follows: read, or refused with a reason. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct err e = {0};
	struct wire_reader r;
	size_t i;
	int rc;

	if (size == 0)
		return 0;
	i = (data[0] & 0x3f) % (ARRAY_LEN(messages) + 3);
	r = wire_reader_of(data + 1, size - 1);
	if (i < ARRAY_LEN(messages))
		rc = read_versions(messages[i], &r, data[0] >> 6, &e);
	else if (i == ARRAY_LEN(messages) + 2)
		rc = described(descriptions[data[0] >> 6], &r, &e);
	else
		rc = i == ARRAY_LEN(messages) ? handshake(&r, &e) : authenticated(&r, &e);
	if (rc == 0 ? e.kind != ERR_NONE : e.kind != ERR_ENVIRONMENT)
		abort();
	return 0;
}
