#include "runner/record/description_json.h"

#include "base/mem.h"
#include "base/secret.h"
#include "runner/record/json_layout.h"

#define OF(type, kind, member) MEMBER(kind, struct type, member)

static const struct json_member partition_rows[] = {
	OF(described_partition, INT32, partition),
	OF(described_partition, INT32, leader),
	OF(described_partition, INT32, epoch),
	OF(described_partition, IDS, replicas),
	OF(described_partition, IDS, isr),
	OF(described_partition, IDS, elr),
	OF(described_partition, IDS, last_known_elr),
	MEMBER_END};
static const struct json_layout partition = {sizeof(struct described_partition),
					     partition_rows};

static const struct json_member config_rows[] = {
	OF(described_config, TEXT, name),
	TEXT_SHOWN("value", false, struct described_config, value, secret_mask),
	MEMBER_END};
static const struct json_layout config = {sizeof(struct described_config), config_rows};

static const struct json_member topic_rows[] = {
	OF(described_topic, TEXT, name),
	OF(described_topic, TEXT, id),
	MEMBER_AS("internal", BOOL, struct described_topic, is_internal),
	OF(described_topic, BOOL, configs_told),
	LIST_OF("configs", struct described_topic, configs, n_configs, &config),
	LIST_OF("partitions", struct described_topic, partitions, n_partitions,
		&partition),
	MEMBER_END};
static const struct json_layout topic = {sizeof(struct described_topic), topic_rows};

static const struct json_member replica_rows[] = {
	OF(described_replica, INT32, id),
	MEMBER_AS("voter", BOOL, struct described_replica, is_voter),
	OF(described_replica, TEXT, directory),
	OF(described_replica, INT64, log_end),
	MEMBER_AS("last_fetch_ms", INT64, struct described_replica, last_fetch_wall_ms),
	MEMBER_AS("last_caught_up_ms", INT64, struct described_replica,
		  last_caught_up_wall_ms),
	MEMBER_END};
static const struct json_layout replica = {sizeof(struct described_replica),
					   replica_rows};

static const struct json_member node_rows[] = {
	OF(described_node, INT32, id),
	OF(described_node, TEXT, name),
	OF(described_node, TEXT, process),
	MEMBER_AS("broker", BOOL, struct described_node, is_broker),
	MEMBER_AS("controller", BOOL, struct described_node, is_controller),
	OF(described_node, BOOL, broker_answers),
	OF(described_node, BOOL, controller_answers),
	OF(described_node, BOOL, controller_hidden),
	OF(described_node, TEXT, registered),
	OF(described_node, TEXT, rack),
	OF(described_node, TEXT, host),
	OF(described_node, INT64, bytes),
	OF(described_node, TEXT, why),
	MEMBER_OPTIONAL(INT32, struct described_node, kafka_version),
	MEMBER_OPTIONAL(BOOL, struct described_node, has_elr),
	MEMBER_OPTIONAL(BOOL, struct described_node, configs_told),
	MEMBER_OPTIONAL(BOOL, struct described_node, default_replicas_told),
	LIST_OPTIONAL("configs", struct described_node, configs, n_configs, &config),
	MEMBER_END};
static const struct json_layout node = {sizeof(struct described_node), node_rows};

static const struct json_member rows[] = {
	MEMBER_AS("t", INT64, struct description, at_ns),
	OF(description, INT64, took_ns),
	OF(description, INT32, phase),
	OF(description, TEXT, cluster_id),
	OF(description, INT32, leader),
	OF(description, INT32, epoch),
	OF(description, INT64, high_watermark),
	LIST_OF("replicas", struct description, replicas, n_replicas, &replica),
	OF(description, BOOL, topics_told),
	MEMBER_OPTIONAL(BOOL, struct description, topics_hidden),
	LIST_OF("topics", struct description, topics, n_topics, &topic),
	LIST_OF("nodes", struct description, nodes, n_nodes, &node),
	MEMBER_END};
static const struct json_layout whole = {sizeof(struct description), rows};

const struct json_layout *description_layout(void)
{
	return &whole;
}

char *description_to_json(const struct description *d, bool indented)
{
	return json_layout_text(&whole, d, indented);
}

static int configs_check_names(const struct described_config *configs, size_t n,
			       const char *owners, size_t owner, struct err *e)
{
	for (size_t k = 0; k < n; k++)
		if (!configs[k].name)
			return err_set(e, CODE_RUN_DAMAGED,
				       "%s: item %zu: configs: item %zu: no name", owners,
				       owner, k);
	return 0;
}

/* Checks texts that other functions require. */
static int description_check_texts(const struct description *d, struct err *e)
{
	for (size_t i = 0; i < d->n_topics; i++) {
		const struct described_topic *t = &d->topics[i];

		if (!t->name)
			return err_set(e, CODE_RUN_DAMAGED, "topics: item %zu: no name",
				       i);
		if (configs_check_names(t->configs, t->n_configs, "topics", i, e) < 0)
			return -1;
	}
	for (size_t i = 0; i < d->n_nodes; i++)
		if (configs_check_names(d->nodes[i].configs, d->nodes[i].n_configs,
					"nodes", i, e) < 0)
			return -1;
	return 0;
}

int description_from_json(struct description *d, const char *text, size_t n,
			  struct err *e)
{
	json_error_t why;
	json_t *root = json_loadb(text, n, JSON_REJECT_DUPLICATES, &why);
	int rc = -1;

	*d = (struct description){0};
	if (!root)
		return err_set(e, CODE_RUN_DAMAGED, "%s", why.text);
	if (json_layout_read(&whole, root, d, e) == 0)
		rc = description_check_texts(d, e);
	json_decref(root);
	return rc;
}
