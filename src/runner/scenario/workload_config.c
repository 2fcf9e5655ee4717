/*
 * workload_config.c - properties of a client that depend on what its workload does.
 *
 * A client accepts these and says nothing if they do not apply. They get warnings, not errors,
 * because workloads may share a `config`. What librdkafka itself says: kafka/client/conf_review.c.
 */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "runner/scenario/java_properties.h"

#include <fnmatch.h>

/* Returns why the property has no effect, "without 'group'"; NULL: it has one. */
typedef const char *void_reason_fn(const struct workload_plan *w);

static bool config_is(const struct workload_plan *w, const char *name, const char *value)
{
	return strcasecmp(params_text(&w->config, name, ""), value) == 0;
}

static const char *unless_client_partitions(const struct workload_plan *w)
{
	return workload_is_perf(w)             ? "with 'records'"
	       : w->spread == SPREAD_PARTITION ? "with 'partition'"
					       : NULL;
}

static const char *unless_sticky(const struct workload_plan *w)
{
	if (workload_is_java(w))
		return "with 'client: java'";
	if (config_is(w, "partitioner", "random"))
		return "with 'partitioner: random'";
	return w->keys ? "with 'keys'" : unless_client_partitions(w);
}

static const char *unless_transactional(const struct workload_plan *w)
{
	return workload_is_transactional(w) ? NULL : "without 'transactional'";
}

static const char *unless_compressed(const struct workload_plan *w)
{
	const char *codec = params_text(&w->config, "compression.codec", "none");

	return strcmp(params_text(&w->config, "compression.type", codec), "none") == 0
		       ? "without 'compression.type'"
		       : NULL;
}

static const char *unless_group(const struct workload_plan *w)
{
	return w->group ? NULL : "without 'group'";
}

static const char *unless_new_protocol(const struct workload_plan *w)
{
	return w->group && !config_is(w, "group.protocol", "consumer")
		       ? "without 'group.protocol: consumer'"
		       : unless_group(w);
}

static const char *unless_committing(const struct workload_plan *w)
{
	if (workload_commits_by_hand(w))
		return "with 'commit: sync' or 'commit: async'";
	return config_is(w, "enable.auto.commit", "false")
		       ? "with 'enable.auto.commit: false'"
		       : unless_group(w);
}

static const char *unless_storing(const struct workload_plan *w)
{
	return workload_commits_by_hand(w) ? unless_committing(w) : unless_group(w);
}

/* The first row that matches counts. */
static const struct dependent_property {
	const char *pattern;
	enum workload_kind kind;
	void_reason_fn *void_reason;
} dependent_properties[] = {
	{"partitioner", WORKLOAD_PRODUCE, unless_client_partitions},
	{"sticky.partitioning.linger.ms", WORKLOAD_PRODUCE, unless_sticky},
	/* Records of Java's client always have keys here. */
	{"partitioner.a*", WORKLOAD_PRODUCE, unless_sticky},
	{"transaction.*", WORKLOAD_PRODUCE, unless_transactional},
	{"compression*.level", WORKLOAD_PRODUCE, unless_compressed},
	{"group.remote.assignor", WORKLOAD_CONSUME, unless_new_protocol},
	{"auto.commit.interval.ms", WORKLOAD_CONSUME, unless_committing},
	{"enable.auto.offset.store", WORKLOAD_CONSUME, unless_storing},
	{"group.*", WORKLOAD_CONSUME, unless_group},
	{"enable.auto.*", WORKLOAD_CONSUME, unless_group},
	{"partition.assignment.strategy", WORKLOAD_CONSUME, unless_group},
	{"session.timeout.ms", WORKLOAD_CONSUME, unless_group},
	{"heartbeat.interval.ms", WORKLOAD_CONSUME, unless_group},
	{"max.poll.interval.ms", WORKLOAD_CONSUME, unless_group},
	{"coordinator.query.interval.ms", WORKLOAD_CONSUME, unless_group},
};

static const char *property_void_reason(const struct workload_plan *w, const char *name)
{
	for (size_t i = 0; i < ARRAY_LEN(dependent_properties); i++) {
		const struct dependent_property *row = &dependent_properties[i];

		if (row->kind == w->kind && fnmatch(row->pattern, name, 0) == 0)
			return row->void_reason(w);
	}
	return NULL;
}

/* check_java.c reports it. */
static bool is_of_other_java_client(const struct workload_plan *w, const char *name)
{
	const struct java_property *p = workload_is_java(w) ? java_property_find(name)
							    : NULL;

	return p && !(p->clients &
		      (w->kind == WORKLOAD_CONSUME ? JAVA_CONSUMER : JAVA_PRODUCER));
}

void apply_workload_config(struct workload_plan *w)
{
	if (w->kind == WORKLOAD_PRODUCE && !unless_client_partitions(w) &&
	    (params_get(&w->config, "partitioner") ||
	     params_get(&w->config, "sticky.partitioning.linger.ms")))
		w->spread = SPREAD_KEY;
	for (size_t i = 0; i < w->config.len; i++) {
		const char *name = w->config.item[i].name;
		const char *why = property_void_reason(w, name);

		if (why)
			workload_add_config_warning(
				w, name, xasprintf("'%s' has no effect %s", name, why),
				NULL, true);
		else if (is_of_other_java_client(w, name))
			workload_add_config_warning(w, name, NULL, NULL, true);
	}
}

void scenario_report_config_warnings(const struct scenario *s, struct diags *d)
{
	for (size_t i = 0; i < s->plan.n_workloads; i++) {
		const struct workload_plan *w = &s->plan.workloads[i];
		const struct ynode *map = ynode_get(ynode_get(s->doc.root, "workloads"),
						    w->name);

		for (size_t k = 0; k < w->n_config_warnings; k++) {
			const struct config_warning *x = &w->config_warnings[k];
			const struct ynode *key = ynode_key(ynode_get(map, "config"),
							    x->property);

			if (x->text)
				diags_report(d, CODE_CLIENT_PROPERTY_VOID,
					     key ? key : ynode_key(map, "config"),
					     "workload '%s': %s", w->name, x->text);
		}
	}
}
