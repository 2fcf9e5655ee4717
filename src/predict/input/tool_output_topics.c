/* tool_output_topics.c - the lines of `kafka-topics --describe`. */
#include "base/mem.h"
#include "base/str.h"
#include "predict/input/tool_output_reader.h"

#include <string.h>

#define SAVE_AGAIN "save the complete output of 'kafka-topics --describe'"

/* ---- the fields of a record ---- */

enum topic_field {
	TOPIC_NAME,
	TOPIC_ID,
	TOPIC_COUNT,
	TOPIC_PARTITION,
	/* Those above can follow a name, those below only a number or a list. */
	TOPIC_LEADER,
	TOPIC_REPLICAS,
	TOPIC_ISR,
	TOPIC_ELR,
	TOPIC_LAST_ELR,
	TOPIC_REPLICATION,
	TOPIC_CONFIGS,
	TOPIC_ADDING,
	TOPIC_REMOVING,
	TOPIC_OFFLINE,
	TOPIC_OBSERVERS,
	TOPIC_LIVE_OBSERVERS,
	TOPIC_FIELDS,
};

static const char *const topic_keys[TOPIC_FIELDS] = {
	[TOPIC_NAME] = "Topic:",
	[TOPIC_ID] = "TopicId:",
	[TOPIC_COUNT] = "PartitionCount:",
	[TOPIC_PARTITION] = "Partition:",
	[TOPIC_LEADER] = "Leader:",
	[TOPIC_REPLICAS] = "Replicas:",
	[TOPIC_ISR] = "Isr:",
	[TOPIC_ELR] = "Elr:",
	[TOPIC_LAST_ELR] = "LastKnownElr:",
	[TOPIC_REPLICATION] = "ReplicationFactor:",
	[TOPIC_CONFIGS] = "Configs:",
	[TOPIC_ADDING] = "AddingReplicas:",
	[TOPIC_REMOVING] = "RemovingReplicas:",
	[TOPIC_OFFLINE] = "Offline:",
	[TOPIC_OBSERVERS] = "Observers:",
	[TOPIC_LIVE_OBSERVERS] = "LiveObservers:",
};

struct topic_value {
	/* NULL: the record lacks the field */
	const char *at;
	size_t len;
};

struct topic_values {
	struct topic_value of[TOPIC_FIELDS];
	/* it ends within a key or a word */
	bool is_cut;
	size_t fit;
};

/* A name ends where the next key begins. Returns that field; TOPIC_FIELDS: there is none. */
static enum topic_field split_name(struct topic_value *v, const char **end)
{
	v->len = strcspn(v->at, ":");
	*end = v->at + v->len;
	for (enum topic_field f = TOPIC_ID; **end == ':' && f <= TOPIC_PARTITION; f++) {
		size_t len = strlen(topic_keys[f]) - 1;

		if (v->len >= len && memcmp(*end - len, topic_keys[f], len) == 0) {
			v->len -= len;
			*end -= len;
			return f;
		}
	}
	return TOPIC_FIELDS;
}

static enum topic_field split_numbers(struct topic_value *v, const char **end)
{
	const char *at = v->at;

	if (*at == 'n' || *at == 'N')
		at += str_starts(at, "none") ? 4 : str_starts(at, "N/A") ? 3 : 0;
	else
		while ((*at >= '0' && *at <= '9') || *at == ',' || *at == '-')
			at++;
	v->len = (size_t)(at - v->at);
	*end = at;
	for (enum topic_field f = TOPIC_LEADER; *at && f < TOPIC_FIELDS; f++)
		if (*at == *topic_keys[f] && str_starts(at, topic_keys[f]))
			return f;
	return TOPIC_FIELDS;
}

static bool text_begins_a_word(const char *text)
{
	for (enum topic_field f = TOPIC_LEADER; f < TOPIC_FIELDS; f++)
		if (str_starts(topic_keys[f], text))
			return true;
	return str_starts("none", text) || str_starts("N/A", text);
}

static struct topic_values topic_split(const struct strbuf *record)
{
	struct topic_values v = {.fit = record->len};
	const char *at = record->buf;

	for (enum topic_field f = TOPIC_NAME; f < TOPIC_FIELDS && !v.of[f].at;) {
		struct topic_value *value = &v.of[f];

		value->at = at + strlen(topic_keys[f]);
		if (f == TOPIC_CONFIGS) {
			value->len = record->len - (size_t)(value->at - record->buf);
			return v;
		}
		f = f <= TOPIC_ID ? split_name(value, &at) : split_numbers(value, &at);
	}
	v.is_cut = *at && at[strcspn(at, ":")] != ':' && text_begins_a_word(at);
	if (!v.is_cut)
		v.fit = (size_t)(at - record->buf);
	return v;
}

size_t tool_topic_fit(const struct tool_reader *r)
{
	return topic_split(&r->record).fit;
}

bool tool_topic_is_in_configs(const struct tool_reader *r)
{
	return strstr(r->record.buf, topic_keys[TOPIC_CONFIGS]) != NULL;
}

static bool value_is(struct topic_value v, const char *text)
{
	return v.at && v.len == strlen(text) && memcmp(v.at, text, v.len) == 0;
}

/* From 0 to INT32_MAX. */
static bool value_to_id(struct topic_value v, int32_t *out)
{
	int64_t n = 0;

	for (size_t i = 0; i < v.len && n <= INT32_MAX; i++) {
		if (v.at[i] < '0' || v.at[i] > '9')
			return false;
		n = n * 10 + (v.at[i] - '0');
	}
	*out = (int32_t)(n & INT32_MAX);
	return v.len && n <= INT32_MAX;
}

/* ---- the line of a topic ---- */

static struct described_topic *tool_last_topic(const struct tool_reader *r)
{
	const struct description *d = &r->out->now;

	return d->n_topics ? &d->topics[d->n_topics - 1] : NULL;
}

/* Wherever a line break or other text cuts the key in two, one of them is left. */
bool text_has_part_of_min_isr(const char *text)
{
	return strstr(text, "min.ins") || strstr(text, "nc.replicas=");
}

/* NULL: it is not there. Caller frees. */
static char *configs_value(const char *configs, enum setting_id id)
{
	const char *key = kafka_setting_rows[id].key, *found;
	size_t len = strlen(key);

	for (const char *at = configs; (found = strstr(at, key)); at = found + len)
		if ((found == configs || found[-1] == ',') && found[len] == '=')
			return xstrndup(found + len + 1, strcspn(found + len + 1, ","));
	return NULL;
}

static void topic_add_config(struct described_topic *t, enum setting_id id, char *value)
{
	struct described_config *c;

	if (!value)
		return;
	c = GROW(t->configs, t->n_configs);
	c->name = xstrdup(kafka_setting_rows[id].key);
	c->value = value;
}

/* Does it end within a key? Values can be lists, such as "compact,delete". */
static bool configs_are_cut(const char *configs)
{
	const char *comma = strrchr(configs, ','), *last = comma ? comma + 1 : configs;

	return *configs && !strchr(last, '=') &&
	       (!comma || strchr(last, '.') ||
		str_starts(kafka_setting_rows[SETTING_MIN_ISR].key, last));
}

static int tool_topic_configs(struct tool_reader *r, struct described_topic *t,
			      struct topic_value all)
{
	SCOPED(text_free) char *configs = xstrndup(all.at, all.len);
	char *mark = strstr(configs, "MarkedForDeletion:");
	bool is_garbled;

	if (mark)
		*mark = '\0';
	for (enum setting_id id = 0; id < SETTINGS_OF_TOPICS; id++)
		topic_add_config(t, id, configs_value(configs, id));
	/* It may have been in the rest. An empty value is an unknown one. */
	if (configs_are_cut(configs) &&
	    !described_config(t, kafka_setting_rows[SETTING_UNCLEAN_ELECTION].key))
		topic_add_config(t, SETTING_UNCLEAN_ELECTION, xstrdup(""));
	if (described_config(t, kafka_setting_rows[SETTING_MIN_ISR].key))
		is_garbled = !described_topic_setting(t, SETTING_MIN_ISR).source;
	else
		is_garbled = r->skipped_min_isr || text_has_part_of_min_isr(configs) ||
			     configs_are_cut(configs);
	r->promotes_observers = strstr(configs, "Policy\":\"under-min-isr\"") ||
				strstr(configs, "Policy\":\"under-replicated\"");
	return is_garbled
		       ? tool_refuse(
				 r, r->record_line,
				 "min.insync.replicas of topic '%.100s' cannot be "
				 "read, because Configs is cut or garbled; " SAVE_AGAIN,
				 t->name)
		       : 0;
}

static int tool_check_last_topic(struct tool_reader *r)
{
	struct described_topic *t = tool_last_topic(r);

	if (!t)
		return 0;
	if ((int64_t)t->n_partitions != r->partitions_due)
		return tool_refuse(
			r, r->topic_line,
			"topic '%.100s' has %lld partitions, but %zu are listed; " SAVE_AGAIN,
			t->name, (long long)r->partitions_due, t->n_partitions);
	if (t->n_partitions)
		qsort(t->partitions, t->n_partitions, sizeof(*t->partitions),
		      described_partition_compare);
	for (size_t i = 1; i < t->n_partitions; i++)
		if (t->partitions[i].partition == t->partitions[i - 1].partition)
			return tool_refuse(
				r, r->topic_line,
				"partition %d of topic '%.100s' is listed twice; " SAVE_AGAIN,
				t->partitions[i].partition, t->name);
	return 0;
}

static int tool_add_topic(struct tool_reader *r, const struct topic_values *v)
{
	struct description *d = &r->out->now;
	struct described_topic *t;
	int32_t count;

	if (!v->of[TOPIC_NAME].len || !value_to_id(v->of[TOPIC_COUNT], &count) ||
	    !v->of[TOPIC_CONFIGS].at)
		return tool_refuse(r, r->record_line,
				   "the line is cut or garbled: a topic needs a name, "
				   "PartitionCount and Configs; " SAVE_AGAIN);
	if (tool_check_last_topic(r) < 0)
		return -1;
	r->partitions_due = count;
	r->topic_line = r->record_line;
	t = GROW(d->topics, d->n_topics);
	t->name = xstrndup(v->of[TOPIC_NAME].at, v->of[TOPIC_NAME].len);
	t->configs_told = true;
	r->has_topic_ids |= v->of[TOPIC_ID].at != NULL;
	return tool_topic_configs(r, t, v->of[TOPIC_CONFIGS]);
}

/* ---- the line of a partition ---- */

/* "N/A" and "none" are no nodes. */
static int tool_ids(struct tool_reader *r, struct topic_value v, struct ids *out)
{
	if (!v.at || !v.len || *v.at == 'N' || *v.at == 'n')
		return 0;
	for (const char *at = v.at, *end = v.at + v.len; at <= end; at++) {
		struct topic_value one = {at, 0};
		int32_t id;

		for (; at < end && *at != ','; at++)
			one.len++;
		if (!value_to_id(one, &id) || ids_has(out, id))
			return tool_refuse(
				r, r->record_line,
				"a list of replicas is cut, or has a value that is "
				"not a node id or is there twice; " SAVE_AGAIN);
		if (out->len == TOOL_OUTPUT_REPLICAS_MAX)
			return tool_refuse(r, r->record_line,
					   "a partition has more than %d replicas",
					   TOOL_OUTPUT_REPLICAS_MAX);
		ids_add(out, id);
	}
	return 0;
}

/* NULL: nothing is. */
static const char *partition_defect(const struct described_partition *p,
				    const struct topic_values *v)
{
	if (!p->replicas.len)
		return "has no replicas";
	if (!v->of[TOPIC_ISR].at)
		return "has no Isr";
	for (size_t i = 0; i < p->isr.len; i++)
		if (!ids_has(&p->replicas, p->isr.id[i]))
			return "has a node in its Isr that is no replica";
	if (p->leader >= 0 && !ids_has(&p->isr, p->leader))
		return "has a leader that is not in its Isr";
	return v->is_cut ? "is cut" : NULL;
}

static int tool_add_observers(struct tool_reader *r, const struct topic_values *v,
			      const struct described_topic *t, int32_t partition)
{
	struct evidence *e = &r->out->evidence;
	struct observer_replicas *o;
	SCOPED(ids_release) struct ids offline = {0};
	int rc;

	if (!v->of[TOPIC_OBSERVERS].len)
		return 0;
	o = GROW(e->observers, e->n_observers);
	*o = (struct observer_replicas){.topic = t->name,
					.partition = partition,
					.are_promoted = r->promotes_observers};
	rc = tool_ids(r, v->of[TOPIC_OBSERVERS], &o->nodes);
	if (rc == 0)
		rc = tool_ids(r, v->of[TOPIC_OFFLINE], &offline);
	for (size_t i = 0; i < offline.len; i++)
		ids_remove(&o->nodes, offline.id[i]);
	return rc;
}

static int tool_partition_values(struct tool_reader *r, const struct topic_values *v,
				 struct described_partition *p)
{
	struct topic_value leader = v->of[TOPIC_LEADER];

	if (!value_to_id(v->of[TOPIC_PARTITION], &p->partition))
		return tool_refuse(r, r->record_line,
				   "Partition has no number; " SAVE_AGAIN);
	if (value_is(leader, "none") || value_is(leader, "-1"))
		p->leader = -1;
	else if (!value_to_id(leader, &p->leader))
		return tool_refuse(
			r, r->record_line,
			"the leader is neither a node id nor 'none'; " SAVE_AGAIN);
	if (tool_ids(r, v->of[TOPIC_REPLICAS], &p->replicas) < 0 ||
	    tool_ids(r, v->of[TOPIC_ISR], &p->isr) < 0 ||
	    tool_ids(r, v->of[TOPIC_ELR], &p->elr) < 0)
		return -1;
	return tool_ids(r, v->of[TOPIC_LAST_ELR], &p->last_known_elr);
}

static void sorted_ids_add_once(struct ids *s, int32_t id)
{
	size_t from = 0, to = s->len;

	while (from < to) {
		size_t middle = (from + to) / 2;

		if (s->id[middle] == id)
			return;
		if (s->id[middle] < id)
			from = middle + 1;
		else
			to = middle;
	}
	ids_add(s, id);
	memmove(s->id + from + 1, s->id + from, (s->len - 1 - from) * sizeof(id));
	s->id[from] = id;
}

static int tool_count_replicas(struct tool_reader *r, const struct ids *replicas)
{
	for (size_t i = 0; i < replicas->len; i++)
		sorted_ids_add_once(&r->replica_nodes, replicas->id[i]);
	r->n_replicas += replicas->len;
	if (r->replica_nodes.len > TOOL_OUTPUT_NODES_MAX)
		return tool_refuse(r, r->record_line, "there are more than %d nodes",
				   TOOL_OUTPUT_NODES_MAX);
	if (r->n_replicas > TOOL_OUTPUT_ALL_REPLICAS_MAX)
		return tool_refuse(
			r, r->record_line,
			"there are more than %d replicas; ask about fewer topics at a time",
			TOOL_OUTPUT_ALL_REPLICAS_MAX);
	return 0;
}

static int tool_add_partition(struct tool_reader *r, const struct topic_values *v)
{
	struct described_topic *t = tool_last_topic(r);
	bool has_elr = v->of[TOPIC_ELR].at != NULL;
	struct described_partition *p;
	const char *defect;

	if (!t || !value_is(v->of[TOPIC_NAME], t->name))
		return tool_refuse(
			r, r->record_line,
			"a partition without the line of its topic above it; " SAVE_AGAIN);
	p = GROW(t->partitions, t->n_partitions);
	p->epoch = -1;
	if (tool_partition_values(r, v, p) < 0 ||
	    tool_count_replicas(r, &p->replicas) < 0)
		return -1;
	defect = partition_defect(p, v);
	/* Only the field behind it shows that an Isr is whole. */
	if (!defect && t->n_partitions > 1 && has_elr != r->has_elr)
		defect = "or the one above it is cut before Elr";
	r->has_elr = has_elr;
	if (defect)
		return tool_refuse(r, r->record_line,
				   "partition %d of topic '%.100s' %s; " SAVE_AGAIN,
				   p->partition, t->name, defect);
	return tool_add_observers(r, v, t, p->partition);
}

int tool_topic_end(struct tool_reader *r)
{
	struct topic_values v = topic_split(&r->record);

	return v.of[TOPIC_PARTITION].at ? tool_add_partition(r, &v)
					: tool_add_topic(r, &v);
}

/* ---- all topics ---- */

static bool topic_lists_min_isr(const struct described_topic *t)
{
	return described_config(t, kafka_setting_rows[SETTING_MIN_ISR].key) != NULL;
}

bool tool_fill_min_isr(struct description *d, int64_t minimum)
{
	bool is_used = false;

	for (size_t i = 0; i < d->n_topics; i++) {
		if (topic_lists_min_isr(&d->topics[i]))
			continue;
		topic_add_config(&d->topics[i], SETTING_MIN_ISR,
				 xasprintf("%lld", (long long)minimum));
		is_used = true;
	}
	return is_used;
}

/* Through a broker, the tool lists each setting that is not Kafka's default. With --zookeeper, up to
 * Kafka 2.8, it listed only a topic's own. Elr and a quorum rule that out; TopicId does not. */
static void tool_inherit_min_isr(struct tool_reader *r)
{
	struct cluster_state *s = r->out;

	if (!(s->settings.assumed & 1U << SETTING_MIN_ISR))
		(void)tool_fill_min_isr(&s->now, s->settings.min_insync);
	if (r->has_elr || r->mentions_quorum)
		return;
	s->evidence.may_lack_inherited = true;
	for (size_t i = 0; i < s->now.n_topics; i++)
		s->now.topics[i].configs_told = topic_lists_min_isr(&s->now.topics[i]);
	cluster_state_explain(
		s, MISSING_MIN_ISR,
		"Configs lacks it, and older tools leave out the brokers' value",
		"add the output of 'kafka-configs --describe --all --entity-type "
		"brokers --entity-name ID', or state that value with --min-isr N");
}

static void tool_sort_observers(struct cluster_state *s)
{
	struct evidence *e = &s->evidence;
	bool are_promoted = false;

	if (e->n_observers)
		qsort(e->observers, e->n_observers, sizeof(*e->observers),
		      observer_replicas_compare);
	for (size_t i = 0; i < e->n_observers; i++)
		are_promoted |= e->observers[i].are_promoted;
	if (are_promoted)
		cluster_state_assume(s, "observers are taken as caught up, and ready to "
					"join the ISR");
}

int tool_topics_finish(struct tool_reader *r)
{
	struct description *d = &r->out->now;

	if (tool_check_last_topic(r) < 0)
		return -1;
	if (!d->n_topics)
		return err_set(r->e, CODE_FILE_INVALID,
			       "%s has no topics: it must contain the output of "
			       "'kafka-topics --describe'",
			       r->name);
	qsort(d->topics, d->n_topics, sizeof(*d->topics), described_topic_compare);
	for (size_t i = 1; i < d->n_topics; i++)
		if (strcmp(d->topics[i].name, d->topics[i - 1].name) == 0)
			return err_set(
				r->e, CODE_FILE_INVALID,
				"%s describes topic '%.100s' twice; save one output of "
				"'kafka-topics --describe'",
				r->name, d->topics[i].name);
	tool_inherit_min_isr(r);
	tool_sort_observers(r->out);
	d->topics_told = true;
	return 0;
}
