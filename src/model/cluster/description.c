#include "model/cluster/description.h"

#include "base/mem.h"
#include "model/cluster/quorum_report.h"

static void release_partition(struct described_partition *p)
{
	ids_release(&p->replicas);
	ids_release(&p->isr);
	ids_release(&p->elr);
	ids_release(&p->last_known_elr);
}

static void release_configs(struct described_config *configs, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(configs[i].name);
		free(configs[i].value);
	}
	free(configs);
}

static void release_topic(struct described_topic *t)
{
	release_configs(t->configs, t->n_configs);
	for (size_t i = 0; i < t->n_partitions; i++)
		release_partition(&t->partitions[i]);
	free(t->partitions);
	free(t->name);
	free(t->id);
}

static void release_node(struct described_node *n)
{
	free(n->name);
	free(n->process);
	free(n->registered);
	free(n->rack);
	free(n->host);
	release_configs(n->configs, n->n_configs);
	free(n->why);
}

void description_release(struct description *d)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		free(d->replicas[i].directory);
	for (size_t i = 0; i < d->n_topics; i++)
		release_topic(&d->topics[i]);
	for (size_t i = 0; i < d->n_nodes; i++)
		release_node(&d->nodes[i]);
	free(d->replicas);
	free(d->topics);
	free(d->nodes);
	free(d->cluster_id);
	*d = (struct description){0};
}

static const char *config_value(const struct described_config *configs, size_t n,
				const char *name)
{
	for (size_t i = 0; i < n; i++)
		if (strcmp(configs[i].name, name) == 0)
			return configs[i].value;
	return NULL;
}

static int topic_name_compare(const void *name, const void *topic)
{
	return strcmp(name, ((const struct described_topic *)topic)->name);
}

const struct described_topic *description_topic(const struct description *d,
						const char *name)
{
	return d->n_topics ? bsearch(name, d->topics, d->n_topics, sizeof(*d->topics),
				     topic_name_compare)
			   : NULL;
}

bool described_topic_is_of_kafka(const struct described_topic *t)
{
	return t->is_internal || strncmp(t->name, "__", 2) == 0;
}

bool described_node_sets(const struct described_node *n, enum setting_id id)
{
	return config_value(n->configs, n->n_configs, kafka_setting_rows[id].key) != NULL;
}

const char *described_config(const struct described_topic *t, const char *name)
{
	return config_value(t->configs, t->n_configs, name);
}

static struct setting_value reported_setting(const struct described_config *configs,
					     size_t n, bool is_told, enum setting_id id)
{
	const char *text = config_value(configs, n, kafka_setting_rows[id].key);

	if (!text && is_told)
		return (struct setting_value){kafka_setting_default(id), SOURCE_CLUSTER};
	return kafka_setting_parse(id, text, SOURCE_CLUSTER);
}

struct setting_value described_topic_setting(const struct described_topic *t,
					     enum setting_id id)
{
	return reported_setting(t->configs, t->n_configs, t->configs_told, id);
}

struct setting_value described_node_setting(const struct described_node *n,
					    enum setting_id id)
{
	bool is_told = id == SETTING_DEFAULT_REPLICAS ? n->default_replicas_told
						      : n->configs_told;

	if (id < SETTINGS_WITH_KEY)
		return reported_setting(n->configs, n->n_configs, is_told, id);
	if (n->kafka_version <= 0)
		return (struct setting_value){0, SOURCE_UNKNOWN};
	return (struct setting_value){id == SETTING_ELR ? n->has_elr : n->kafka_version,
				      SOURCE_CLUSTER};
}

int described_min_isr(const struct described_topic *t,
		      const struct described_partition *p, int64_t version)
{
	return kafka_min_isr(described_topic_setting(t, SETTING_MIN_ISR).value,
			     p->replicas.len, version);
}

bool description_has_node(const struct description *d, int32_t id)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].id == id)
			return true;
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].is_voter && d->replicas[i].id == id)
			return true;
	for (size_t t = 0; t < d->n_topics; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++)
			if (ids_has(&d->topics[t].partitions[i].replicas, id))
				return true;
	return false;
}

char *described_node_title(const struct description *d, int32_t id)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].id == id && d->nodes[i].name)
			return xstrdup(d->nodes[i].name);
	return xasprintf("node %d", id);
}

struct described_share described_share(const struct description *d, int32_t node)
{
	struct described_share s = {0};
	int32_t version = 0;

	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].id == node)
			version = d->nodes[i].kafka_version;
	for (size_t i = 0; i < d->n_topics; i++) {
		const struct described_topic *t = &d->topics[i];

		for (size_t k = 0; k < t->n_partitions; k++) {
			const struct described_partition *p = &t->partitions[k];

			if (!ids_has(&p->replicas, node))
				continue;
			s.replicas++;
			s.in_sync += ids_has(&p->isr, node);
			s.leads += p->leader == node;
			s.under_min += (int)p->isr.len < described_min_isr(t, p, version);
			s.offline += p->leader < 0;
		}
	}
	return s;
}

int64_t described_lag(const struct description *d, const struct described_replica *r)
{
	const struct described_replica *l = quorum_leader(d);

	if (!l || l->log_end < 0 || r->log_end < 0)
		return -1;
	return l->log_end > r->log_end ? l->log_end - r->log_end : 0;
}

int64_t described_lag_ms(const struct description *d, const struct described_replica *r)
{
	const struct described_replica *l = quorum_leader(d);

	if (!l || l->last_caught_up_wall_ms < 0 || r->last_caught_up_wall_ms < 0)
		return -1;
	return l->last_caught_up_wall_ms > r->last_caught_up_wall_ms
		       ? l->last_caught_up_wall_ms - r->last_caught_up_wall_ms
		       : 0;
}

int described_partition_compare(const void *x, const void *y)
{
	const struct described_partition *a = x, *b = y;

	return (a->partition > b->partition) - (a->partition < b->partition);
}

int described_topic_compare(const void *x, const void *y)
{
	const struct described_topic *a = x, *b = y;

	return strcmp(a->name, b->name);
}
