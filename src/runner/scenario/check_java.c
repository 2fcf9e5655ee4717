/*
 * check_java.c - workloads with `client: java` against the Java client in the brokers' image.
 *
 * That client ignores a property that it does not know, and ends at a value that it does not take.
 */
#include "base/str.h"
#include "model/kafka/image_maker.h"
#include "runner/scenario/java_properties.h"
#include "runner/scenario/scenario.h"

#include <inttypes.h>

struct java_check {
	const struct workload_plan *workload;
	const struct ynode *config;
	int version; /* of Kafka; 0: unknown */
	struct diags *diags;
};

static bool java_is_before(const struct java_check *c, int version)
{
	return c->version && c->version < version;
}

static bool java_has_value(const struct java_check *c, const char *name,
			   const char *value)
{
	return strcasecmp(params_text(&c->workload->config, name, ""), value) == 0;
}

static int64_t java_number(const struct java_check *c, const char *name, int64_t fallback)
{
	int64_t n;

	return str_to_int(params_text(&c->workload->config, name, ""), &n) && n >= 0 &&
			       n <= INT32_MAX
		       ? n
		       : fallback;
}

/* ---- each property ---- */

/* A plug-in gets all properties, and may have some of its own. */
static bool java_has_plugin(const struct java_check *c)
{
	const struct params *all = &c->workload->config;
	const char *assignor = params_text(all, "partition.assignment.strategy", "");

	for (size_t i = 0; i < all->len; i++)
		if (java_property_find(all->item[i].name) &&
		    (str_ends(all->item[i].name, ".class") ||
		     str_ends(all->item[i].name, ".providers") ||
		     str_ends(all->item[i].name, ".reporters")))
			return true;
	return strchr(assignor, '.') && !str_starts(assignor, "org.apache.kafka.");
}

static void java_report_unknown(const struct java_check *c, const struct ynode *key)
{
	const char *meant = java_property_nearest(key->text);
	bool has_plugin = java_has_plugin(c) || str_starts(key->text, "confluent.");
	bool may_be_new = !java_is_before(c, JAVA_PROPERTIES_NEWEST + 1);

	if (meant)
		diags_report(c->diags, has_plugin ? CODE_WARNING : CODE_CLIENT_PROPERTY,
			     key,
			     "Java's client has no property '%.60s' (did you mean '%s'?)",
			     key->text, meant);
	else if (!has_plugin)
		diags_report(
			c->diags, may_be_new ? CODE_WARNING : CODE_CLIENT_PROPERTY, key,
			"Java's client up to Kafka %d.%d has no property '%.60s' and ignores it: remove it, or use Java's name for it",
			JAVA_PROPERTIES_NEWEST / 100, JAVA_PROPERTIES_NEWEST % 100,
			key->text);
}

static void java_check_value(const struct java_check *c, const struct java_property *p,
			     const struct ynode *at)
{
	const char *value = params_text(&c->workload->config, p->name, NULL);

	if (!value || strstr(value, "${") ||
	    java_property_takes(p, value)) /* a provider fills in ${...} */
		return;
	if (p->choices)
		diags_report(c->diags, CODE_CLIENT_PROPERTY, at,
			     "for Java's client '%s' must be one of %s", p->name,
			     p->choices);
	else
		diags_report(c->diags, CODE_CLIENT_PROPERTY, at,
			     "for Java's client '%s' must be a whole number from %" PRId64
			     " to %" PRId64,
			     p->name, p->min, p->max);
}

/* Workloads may share a `config`, and a scenario may be run with several versions. */
static void java_check_property(const struct java_check *c, const struct yentry *e)
{
	const struct java_property *p = java_property_find(e->key->text);
	bool reads = c->workload->kind == WORKLOAD_CONSUME;

	if (!p)
		java_report_unknown(c, e->key);
	else if (!(p->clients & (reads ? JAVA_CONSUMER : JAVA_PRODUCER)))
		diags_report(c->diags, CODE_WARNING, e->key,
			     "'%s' has no effect on Java's %s: remove it", p->name,
			     reads ? "consumer" : "producer");
	else if (java_is_before(c, p->since))
		diags_report(
			c->diags,
			java_has_value(c, p->name, "consumer") ? CODE_CLIENT_PROPERTY
							       : CODE_WARNING,
			e->key,
			"Java's client has '%s' from Kafka %d.%d on, and the image is older: remove it, or take a newer image",
			p->name, p->since / 100, p->since % 100);
	else
		java_check_value(c, p, e->value);
}

/* ---- properties together ---- */

/* If it is set. */
static void java_refuse(const struct java_check *c, const char *name, const char *why)
{
	const struct ynode *key = ynode_key(c->config, name);

	if (key)
		diags_report(c->diags, CODE_CLIENT_PROPERTY, key,
			     "with 'client: java', '%s' %s", name, why);
}

static void java_check_writer(const struct java_check *c)
{
	int64_t least = java_number(c, "request.timeout.ms", 30000) +
			java_number(c, "linger.ms", c->version >= 400 ? 5 : 0);

	if (java_number(c, "delivery.timeout.ms", INT32_MAX) <
	    (least < INT32_MAX ? least : INT32_MAX))
		diags_report(
			c->diags, CODE_CLIENT_PROPERTY,
			ynode_key(c->config, "delivery.timeout.ms"),
			"for Java's client 'delivery.timeout.ms' must be at least request.timeout.ms + linger.ms, here %" PRId64
			": raise it, or lower request.timeout.ms",
			least);
	if (java_has_value(c, "partitioner.ignore.keys", "true"))
		java_refuse(
			c, "partitioner.ignore.keys",
			"must be false: kchaos computes the partition of each record from its key");
	if (c->workload->idempotent && java_number(c, "retries", 1) == 0)
		java_refuse(c, "retries", "can be 0 only with 'idempotent: false'");
	if (c->workload->idempotent &&
	    java_number(c, "max.in.flight.requests.per.connection", 5) > 5)
		java_refuse(c, "max.in.flight.requests.per.connection",
			    "can be above 5 only with 'idempotent: false'");
}

static void java_check_reader(const struct java_check *c)
{
	static const char *const of_classic[] = {"session.timeout.ms",
						 "heartbeat.interval.ms"};
	bool is_classic = !java_has_value(c, "group.protocol", "consumer");
	bool is_late = java_number(c, "heartbeat.interval.ms", 3000) >=
		       java_number(c, "session.timeout.ms", 45000);

	for (size_t i = 0; is_classic && is_late && i < ARRAY_LEN(of_classic); i++)
		java_refuse(
			c, of_classic[i],
			"must leave heartbeat.interval.ms (default 3000) below session.timeout.ms (default 45000)");
	if (java_is_before(c, 400))
		return;
	if (is_classic) {
		java_refuse(c, "group.remote.assignor",
			    "needs 'group.protocol: consumer'");
		return;
	}
	for (size_t i = 0; i < ARRAY_LEN(of_classic); i++)
		java_refuse(
			c, of_classic[i],
			"does not go with 'group.protocol: consumer': the brokers set it");
	java_refuse(
		c, "partition.assignment.strategy",
		"does not go with 'group.protocol: consumer': use group.remote.assignor");
}

static void java_check_workload(const struct workload_plan *w, const struct ynode *map,
				const char *image, struct diags *d)
{
	const struct image_maker *maker = image_maker_of(image);
	struct java_check c = {.workload = w,
			       .config = ynode_get(map, "config"),
			       .version = image_kafka_version(image),
			       .diags = d};

	if (maker && !maker->tools)
		diags_report(
			d, CODE_WORKLOAD_UNFIT, ynode_get(map, "client"),
			"'client: java' runs Kafka's tools from the brokers' image, and %s has none: take apache/kafka, or use librdkafka",
			maker->images[0]);
	yaml_foreach (e, c.config)
		if (e->key)
			java_check_property(&c, e);
	if (w->kind == WORKLOAD_CONSUME)
		java_check_reader(&c);
	else
		java_check_writer(&c);
}

void scenario_check_java(const struct scenario *s, const struct topology *t,
			 struct diags *d)
{
	const struct ynode *workloads = ynode_get(s->doc.root, "workloads");

	for (size_t i = 0; i < s->plan.n_workloads; i++) {
		const struct workload_plan *w = &s->plan.workloads[i];

		if (workload_is_java(w))
			java_check_workload(w, ynode_get(workloads, w->name), t->image,
					    d);
	}
}
