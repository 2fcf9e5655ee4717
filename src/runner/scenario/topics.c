/* topics.c - the topics: ranges and checks. Their keys and defaults are in tables.c. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "base/str.h"

#include <limits.h>

enum { TOPIC_NAME_MAX = 249 }; /* Kafka's own limit */

static const struct bound topic_bounds[] = {
	{"partitions", 1, 10000, "1 to 10000"},
	{"replication", 1, 100, "1 to 100"},
	{0},
};

/* min.insync.replicas above the replication refuses every record with acks all. */
static void check_min_insync(struct build *b, const struct ynode *map,
			     const struct topic_plan *t)
{
	const struct ynode *at = ynode_get(ynode_get(map, "config"),
					   "min.insync.replicas");
	int64_t min;

	if (!at || !ynode_is_scalar(at))
		return;
	if (!str_to_int(at->text, &min) || min < 1)
		diags_report(
			b->diags, CODE_WRONG_VALUE, at,
			"'min.insync.replicas' must be a whole number from 1, not '%.40s'",
			at->text);
	else if (min > t->replication)
		diags_report(
			b->diags, CODE_REPLICATION, at,
			"'min.insync.replicas' %lld is more than the replication of %d: nothing "
			"could be written",
			(long long)min, t->replication);
}

static void refuse_keys_of_new_topic(struct build *b, const struct ynode *map)
{
	for (const struct field *f = topic_fields; f->name; f++)
		if (strcmp(f->name, "existing") != 0 && ynode_key(map, f->name))
			diags_report(
				b->diags, CODE_KEYS_TOGETHER, ynode_key(map, f->name),
				"'%s' does not go with 'existing: true': the topic stays as the cluster has it",
				f->name);
}

static void read_new_topic(struct build *b, const struct ynode *map,
			   const struct params *p, const char *what, struct topic_plan *t)
{
	/* If the number was refused, there is nothing to compare with. */
	t->partitions = (int)params_num(p, "partitions", INT_MAX);
	t->replication = (int)params_num(p, "replication", INT_MAX);
	read_kafka_config(b, ynode_get(map, "config"), what, &t->config);
	if (params_get(p, "replication"))
		check_min_insync(b, map, t);
}

static void scenario_read_topic(struct build *b, const struct yentry *e)
{
	const char *name = e->key->text;
	struct topic_plan *t = GROW(b->plan->topics, b->plan->n_topics);
	char *what = xasprintf("topic '%.80s'", name);
	struct params p = {0};

	t->name = xstrdup(name);
	scenario_check_name(b, e->key, name, "a topic's name", TOPIC_NAME_MAX);
	read_fields(b, e->value, topic_fields, topic_bounds, what, &p);
	t->existing = params_num(&p, "existing", 0);
	t->is_canary = params_num(&p, "canary", 0);
	if (t->existing)
		refuse_keys_of_new_topic(b, e->value);
	else
		read_new_topic(b, e->value, &p, what, t);
	params_release(&p);
	free(what);
}

void read_topics(struct build *b, const struct ynode *map)
{
	b->has_unread_topics = !ynode_is_null(map) && !ynode_is_map(map);
	if (!ynode_is_map(map) || !read_count(b, map, MAX_TOPICS, "topics"))
		return;
	yaml_foreach (e, map)
		scenario_read_topic(b, e);
	if (map->len == 0)
		diags_report(b->diags, CODE_EMPTY, map,
			     "'topics' names none: nothing could be written or read");
}
