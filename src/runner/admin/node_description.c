#include "runner/admin/node_description.h"

#include "base/mem.h"
#include "model/cluster/description.h"

enum {
	PAGES_MOST = 1000,    /* a node may send the same one again and again */
	TOPICS_AT_ONCE = 500, /* their settings */
};

/* ---- topics ---- */

static void description_add_topic(struct description *d, const struct topic_row *from)
{
	struct described_topic *t = GROW(d->topics, d->n_topics);

	*t = (struct described_topic){.name = xstrdup(from->name),
				      .id = wire_uuid_text(from->id),
				      .is_internal = from->is_internal};
	for (size_t i = 0; i < from->n_partitions; i++) {
		const struct partition_row *p = &from->partitions[i];
		struct described_partition *to = GROW(t->partitions, t->n_partitions);

		to->partition = p->index;
		to->leader = p->leader;
		to->epoch = p->epoch;
		ids_copy(&to->replicas, &p->replicas);
		ids_copy(&to->isr, &p->isr);
		ids_copy(&to->elr, &p->elr);
		ids_copy(&to->last_known_elr, &p->last_known_elr);
	}
	if (t->n_partitions)
		qsort(t->partitions, t->n_partitions, sizeof(*t->partitions),
		      described_partition_compare);
}

static const struct text_list *query_observed_topics(const struct node_query *a)
{
	static const struct text_list all;

	return a->cluster ? &cluster_topology(a->cluster)->observed_topics : &all;
}

static void description_set_topics(struct description *d, const struct topic_list *topics)
{
	for (size_t i = 0; i < topics->len; i++) {
		d->topics_hidden |= topics->rows[i].error ==
				    KERR_TOPIC_AUTHORIZATION_FAILED;
		if (topics->rows[i].error == KERR_NONE)
			description_add_topic(d, &topics->rows[i]);
	}
	if (d->n_topics)
		qsort(d->topics, d->n_topics, sizeof(*d->topics),
		      described_topic_compare);
	d->topics_told = true;
}

/* Kafka before 3.8 has only Metadata, which does not show the ELR. */
static bool description_query_metadata(struct description *d, struct node_query *a,
				       struct queried_node *n)
{
	struct metadata_view v = {0};

	if (node_query_metadata(a, n, query_observed_topics(a), 0, &v) < 0)
		return false;
	description_set_topics(d, &v.topics);
	response_release(&metadata_response, &v);
	return true;
}

bool description_query_topics(struct description *d, struct node_query *a,
			      struct queried_node *n)
{
	SCOPED(topic_list_release) struct topic_list all = {0};
	struct topic_page page = {0};
	bool answered = true;

	if (kconn_version(&n->conn, KAPI_DESCRIBE_TOPIC_PARTITIONS, 0) < 0)
		return description_query_metadata(d, a, n);
	for (int i = 0; answered && i < PAGES_MOST && (i == 0 || page.next.topic); i++) {
		struct strbuf body = STRBUF_INIT;
		struct topic_page next = {0};

		describe_topic_partitions_request(&body, query_observed_topics(a),
						  &page.next);
		answered = node_query_read(a, n, &describe_topic_partitions_response,
					   &body, &next) == 0;
		response_release(&describe_topic_partitions_response, &page);
		page = next;
		topic_list_append(&all, &page.topics);
	}
	if (answered && page.next.topic) {
		(void)snprintf(n->why, sizeof(n->why),
			       "lists topics on more than %d pages", PAGES_MOST);
		answered = false;
	}
	if (answered)
		description_set_topics(d, &all);
	response_release(&describe_topic_partitions_response, &page);
	return answered;
}

/* ---- the quorum ---- */

static void description_add_replicas(struct description *d,
				     const struct quorum_replica *from, size_t n,
				     bool are_voters)
{
	for (size_t i = 0; i < n; i++)
		*GROW(d->replicas, d->n_replicas) = (struct described_replica){
			.id = from[i].id,
			.is_voter = are_voters,
			.directory = wire_uuid_text(from[i].directory),
			.log_end = from[i].log_end_offset,
			.last_fetch_wall_ms = from[i].last_fetch_wall_ms,
			.last_caught_up_wall_ms = from[i].last_caught_up_wall_ms};
}

void description_set_quorum(struct description *d, const struct quorum_view *v)
{
	if (v->error != KERR_NONE || (d->leader >= 0 && v->epoch <= d->epoch))
		return;
	for (size_t i = 0; i < d->n_replicas; i++)
		free(d->replicas[i].directory);
	free(d->replicas);
	d->replicas = NULL;
	d->n_replicas = 0;
	d->leader = v->leader;
	d->epoch = v->epoch;
	d->high_watermark = v->high_watermark;
	description_add_replicas(d, v->voters, v->n_voters, true);
	description_add_replicas(d, v->observers, v->n_observers, false);
}

/* ---- settings of several topics or a node: DescribeConfigs v4 ---- */

enum config_owner_type { CONFIG_OWNER_TOPIC = 2, CONFIG_OWNER_BROKER = 4 };
enum config_choice { CONFIGS_OF_BROKER, CONFIGS_OF_TOPIC, CONFIGS_MIN_ISR };

static const struct response_field config_owner_fields[] = {
	FIELD(config_owner, error),
	FIELD_SKIP(TEXT), /* message */
	FIELD_SKIP(INT8), /* type */
	FIELD(config_owner, name),
	FIELD_LIST(config_owner, rows, len, config_row_fields),
	FIELD_END};
static const struct response_field config_owners_fields[] = {
	FIELD_SKIP(INT32), /* throttle time */
	FIELD_LIST(config_owner_list, owners, len, config_owner_fields), FIELD_END};
const struct response config_owners_response = RESPONSE(
	DESCRIBE_CONFIGS, config_owner_list, config_owners_fields);

/* Nodes have hundreds of settings, and secrets among them. */
static void put_setting_keys(struct strbuf *body, enum config_choice choice)
{
	if (choice == CONFIGS_OF_TOPIC) {
		wire_put_null_array(body); /* all settings */
	} else if (choice == CONFIGS_MIN_ISR) {
		wire_put_count(body, 1);
		wire_put_str(body, kafka_setting_rows[SETTING_MIN_ISR].key);
	} else {
		wire_put_count(body, SETTINGS_WITH_KEY);
		for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++)
			wire_put_str(body, kafka_setting_rows[id].key);
	}
}

static void put_configs_of_owners(struct strbuf *body, enum config_choice choice,
				  const char *const *names, size_t n_names)
{
	wire_put_count(body, n_names);
	for (size_t i = 0; i < n_names; i++) {
		wire_put_i8(body, choice == CONFIGS_OF_BROKER ? CONFIG_OWNER_BROKER
							      : CONFIG_OWNER_TOPIC);
		wire_put_str(body, names[i]);
		put_setting_keys(body, choice);
		wire_put_no_tags(body);
	}
	wire_put_bool(body, false); /* synonyms */
	wire_put_bool(body, false); /* documentation */
	wire_put_no_tags(body);
}

void topic_configs_request(struct strbuf *body, const char *const *topics, size_t n)
{
	put_configs_of_owners(body, CONFIGS_OF_TOPIC, topics, n);
}

static int node_query_configs(struct node_query *a, struct queried_node *n,
			      enum config_choice choice, const char *const *names,
			      size_t n_names, struct config_owner_list *out)
{
	struct strbuf body = STRBUF_INIT;

	put_configs_of_owners(&body, choice, names, n_names);
	return node_query_read(a, n, &config_owners_response, &body, out);
}

/* False: the node refused to report them. */
static bool copy_configs(const struct config_owner *from, struct described_config **to,
			 size_t *n)
{
	if (from->error != KERR_NONE)
		return false;
	for (size_t i = 0; i < from->len; i++)
		if (from->rows[i].source != CONFIG_OF_DEFAULT)
			*GROW(*to, *n) = (struct described_config){
				xstrdup(from->rows[i].name),
				xstrdup_or_null(from->rows[i].value)};
	return true;
}

void described_node_set_version(struct described_node *to, const struct queried_node *n)
{
	const struct api_versions *v = &n->conn.versions;
	int in_use = api_versions_feature(v, "metadata.version");
	int newest = api_versions_supported(v, "metadata.version");
	int elr = api_versions_feature(v, "eligible.leader.replicas.version");

	if (in_use < 0) /* it has no metadata yet */
		return;
	to->kafka_version = kafka_version_of_metadata(newest > in_use ? newest : in_use);
	/* Older requests leave the feature out. A cluster has it if 4.1 or later created it. */
	to->has_elr = elr >= 0 ? elr > 0 : kafka_version_of_metadata(in_use) >= 401;
}

bool described_node_query_configs(struct described_node *to, struct node_query *a,
				  struct queried_node *n)
{
	SCOPED(text_free) char *id = xasprintf("%d", to->id);
	struct config_owner_list read = {0};
	int rc = node_query_configs(a, n, CONFIGS_OF_BROKER, (const char *[]){id}, 1,
				    &read);

	if (read.len == 1 && strcmp(read.owners->name, id) == 0)
		to->configs_told = copy_configs(read.owners, &to->configs,
						&to->n_configs);
	to->default_replicas_told = to->configs_told;
	response_release(&config_owners_response, &read);
	return rc == 0;
}

static void description_set_configs(struct description *d,
				    const struct config_owner *from)
{
	const struct described_topic *found = description_topic(d, from->name);
	struct described_topic *t = found ? &d->topics[found - d->topics] : NULL;

	if (t && !t->configs_told)
		t->configs_told = copy_configs(from, &t->configs, &t->n_configs);
}

static bool description_query_chosen(struct description *d, struct node_query *a,
				     struct queried_node *n, enum config_choice choice)
{
	for (size_t at = 0;;) {
		const char *names[TOPICS_AT_ONCE];
		struct config_owner_list read;
		size_t len = 0;

		for (; at < d->n_topics && len < TOPICS_AT_ONCE; at++)
			if (!d->topics[at].configs_told)
				names[len++] = d->topics[at].name;
		if (!len)
			return true;
		if (node_query_configs(a, n, choice, names, len, &read) < 0)
			return false;
		for (size_t i = 0; i < read.len; i++)
			description_set_configs(d, &read.owners[i]);
		response_release(&config_owners_response, &read);
	}
}

bool description_query_configs(struct description *d, struct node_query *a,
			       struct queried_node *n)
{
	return description_query_chosen(d, a, n, CONFIGS_OF_TOPIC);
}

bool description_query_min_isr(struct description *d, struct node_query *a,
			       struct queried_node *n)
{
	return description_query_chosen(d, a, n, CONFIGS_MIN_ISR);
}
