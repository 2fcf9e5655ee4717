#include "runner/analyse/common/roles.h"

#include "model/run/coordinator.h"
#include "runner/analyse/common/missed_stop.h"

const char *nodes_rack(const struct findings *f, const struct ids *nodes)
{
	const char *rack = NULL;

	for (size_t i = 0; i < nodes->len; i++) {
		const struct node *n = topology_by_id(&f->run->header.topology,
						      nodes->id[i]);

		if (!n || !n->rack || (rack && strcmp(rack, n->rack) != 0))
			return NULL;
		rack = n->rack;
	}
	return rack;
}

static bool event_reports_topic(const struct event *ev, const char *topic)
{
	return ev->kind == EVENT_PARTITION && ev->topic && strcmp(ev->topic, topic) == 0;
}

int32_t findings_coordinator_partition(const struct findings *f, const char *topic,
				       const char *name)
{
	const struct timeline *t = &f->run->timeline;
	int32_t last = -1;

	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].partition > last && event_reports_topic(&t->at[i], topic))
			last = t->at[i].partition;
	return last < 0 || last == INT32_MAX ? -1 : coordinator_partition(name, last + 1);
}

int32_t findings_coordinator_at(const struct findings *f, const char *topic,
				const char *name, int64_t at_ns)
{
	const struct timeline *t = &f->run->timeline;
	int32_t partition = findings_coordinator_partition(f, topic, name);
	const struct event *newest = NULL;

	for (size_t i = 0; i < t->len && t->at[i].at_ns <= at_ns; i++) {
		const struct event *ev = &t->at[i];

		if (ev->partition == partition && event_reports_topic(ev, topic) &&
		    (!newest || ev->epoch >= newest->epoch))
			newest = ev;
	}
	return newest ? newest->leader : NO_NODE;
}

bool stop_lacked_controller(const struct findings *f, const struct action_finding *a)
{
	const struct node *n = a->killed.len ? topology_by_id(&f->run->header.topology,
							      a->killed.id[0])
					     : NULL;

	for (size_t i = 0; n && n->roles & ROLE_BROKER && i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->node < 0 && !c->is_unknown &&
		    c->from_ns <=
			    a->requested_ns + (a->effective_ns - a->requested_ns) / 2 &&
		    c->to_ns >= a->effective_ns)
			return !stop_missed_kafka(f, a);
	}
	return false;
}

uint64_t offsets_topic_lacks_brokers(const struct findings *f, int64_t at_ns)
{
	struct setting_value replicas = cluster_setting_at(
		&f->run->settings, SETTING_OFFSETS_REPLICAS, at_ns);

	return replicas.source && replicas.value > (int64_t)topology_brokers(
							   &f->run->header.topology)
		       ? (uint64_t)replicas.value
		       : 0;
}
