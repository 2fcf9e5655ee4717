/* workload_java.c - workloads of Kafka's Java client (`client: java`). */
#include "runner/scenario/build.h"

#include "model/kafka/java_keys.h"

/* Keys of a workload that writes, which Kafka's tool has no option for. */
static const struct {
	const char *name;
	const char *why;
} java_unfit_keys[] = {
	{"from", "Kafka's tool writes its own records"},
	{"records", "it has a 'rate'"},
	{"phase", "it writes in all phases"},
	{"transactional", "Kafka's tool has no transactions"},
	{"partition",
	 "Kafka's tool chooses partitions by key; 'keys: 1' gives a single one"},
	{"value", "Kafka's tool writes numbers"},
	{"tombstones", "Kafka's tool gives each record a value"},
};

/* Java's names for properties that librdkafka calls otherwise, and properties that kchaos depends on. */
static const struct {
	const char *name;
	const char *instead;
} java_unfit_properties[] = {
	{"message.timeout.ms", "Java's client calls it delivery.timeout.ms"},
	{"queue.buffering.max.ms", "Java's client calls it linger.ms"},
	{"queue.buffering.max.messages", "Java's client has buffer.memory"},
	{"message.send.max.retries", "Java's client calls it retries"},
	{"key.serializer", "kchaos must recognise its records"},
	{"value.serializer", "kchaos must recognise its records"},
	{"key.deserializer", "kchaos must recognise its records"},
	{"value.deserializer", "kchaos must recognise its records"},
	{"interceptor.classes", "kchaos must recognise its records"},
	{"enable.auto.commit", "Kafka's tool commits with it"},
	{"partitioner.class", "kchaos computes the partition of each record"},
};

static void java_check_producer(struct build *b, const struct ynode *map,
				const struct workload_plan *w)
{
	for (size_t i = 0; i < ARRAY_LEN(java_unfit_keys); i++)
		if (ynode_key(map, java_unfit_keys[i].name))
			diags_report(b->diags, CODE_KEYS_TOGETHER,
				     ynode_key(map, java_unfit_keys[i].name),
				     "'%s' does not go with 'client: java': %s",
				     java_unfit_keys[i].name, java_unfit_keys[i].why);
	if (w->rate_mps % 1000 != 0)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "rate"),
			     "'client: java' needs a whole number of records per second");
	if (w->acks == ACKS_NONE)
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, ynode_get(map, "acks"),
			     "'client: java' needs acks all or 1");
}

static void java_check_properties(struct build *b, const struct ynode *config)
{
	for (size_t i = 0; i < ARRAY_LEN(java_unfit_properties); i++) {
		const struct ynode *key = ynode_key(config,
						    java_unfit_properties[i].name);

		if (key)
			diags_report(b->diags, CODE_CLIENT_PROPERTY, key,
				     "'%s' cannot be set with 'client: java': %s",
				     java_unfit_properties[i].name,
				     java_unfit_properties[i].instead);
	}
}

/* Without keys, Java's client writes many records to one partition before it changes to another, and avoids partitions
 * without a leader. So each record gets one of a few keys; for an existing topic, the run chooses them. */
static void java_choose_keys(struct build *b, struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(b->plan, w->topic);

	if (w->spread != SPREAD_KEY)
		w->keys = t ? java_fewest_keys(t->partitions) : 1;
	w->spread = SPREAD_KEY;
}

void read_java_workload(struct build *b, const struct ynode *map, struct workload_plan *w)
{
	if (!workload_is_java(w))
		return;
	java_check_properties(b, ynode_get(map, "config"));
	if (w->kind == WORKLOAD_CONSUME && !w->group && !b->has_unread_workload)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "client"),
			     "'client: java' reads in a group: set 'group'");
	if (w->kind == WORKLOAD_CONSUME)
		return;
	java_check_producer(b, map, w);
	if (!ynode_key(map, "idempotent")) /* Java's own default */
		w->idempotent = w->acks == ACKS_ALL;
	java_choose_keys(b, w);
}
