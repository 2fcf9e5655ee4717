/* saturation.c - compares the traffic that the load causes with the limits on the brokers' links. */
#include "runner/advice/evidence.h"

#include "base/str.h"

/* Each group, and each consumer without one, gets a record once. */
static size_t saturation_readers(const struct plan *p, const char *topic)
{
	size_t n = 0;

	for (size_t i = 0; i < p->n_workloads; i++) {
		bool is_new = p->workloads[i].kind == WORKLOAD_CONSUME &&
			      str_is(p->workloads[i].topic, topic);

		for (size_t k = 0; k < i; k++)
			is_new &= !workloads_read_together(&p->workloads[k],
							   &p->workloads[i]);
		n += is_new;
	}
	return n;
}

/* Of all brokers together; only values count, and none that are compressed. */
static double saturation_traffic(const struct plan *p, size_t brokers, bool is_out)
{
	double bytes = 0;

	for (const struct workload_plan *w = p->workloads;
	     w < p->workloads + p->n_workloads; w++) {
		const struct topic_plan *topic = w->kind == WORKLOAD_PRODUCE
							 ? plan_topic(p, w->topic)
							 : NULL;
		size_t copies;

		if (!topic || topic->replication < 1 ||
		    params_get(&w->config, "compression.type") ||
		    params_get(&w->config, "compression.codec"))
			continue;
		copies = (size_t)topic->replication < brokers ? (size_t)topic->replication
							      : brokers;
		bytes += (double)w->rate_mps / 1000 * (double)w->value_bytes *
			 (double)(is_out ? copies - 1 + saturation_readers(p, w->topic)
					 : copies);
	}
	return bytes;
}

/* 0: one of them has no limit. */
static size_t saturation_running_brokers(const struct findings *f,
					 const struct action_finding *a, int64_t at_ns)
{
	const struct topology *t = &f->run->header.topology;
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++) {
		enum node_condition state = advice_node_state(f, t->nodes[i].id, at_ns);

		if (!(t->nodes[i].roles & ROLE_BROKER) || state == NODE_STOPPED ||
		    state == NODE_PAUSED)
			continue;
		if (!ids_has(&a->nodes, t->nodes[i].id))
			return 0;
		n++;
	}
	return n;
}

static struct saturation saturation_of(const struct advice_search *s,
				       const struct action_finding *a)
{
	const struct action_plan *planned = plan_action(s->plan, a->phase, a->action);
	struct span limited = span_within(a->in_effect, s->scope);
	struct saturation x = {0};
	const char *direction;
	double in, out;

	if (!planned || a->failed || a->others.len || !str_is(a->kind, "rate") ||
	    span_ns(limited) <= SAME_CHANGE_NS)
		return x;
	x.brokers = saturation_running_brokers(s->f, a, limited.to_ns - SAME_CHANGE_NS);
	if (!x.brokers)
		return x;
	direction = params_text(&planned->params, "direction", "both");
	in = str_is(direction, "out") ? 0 : saturation_traffic(s->plan, x.brokers, false);
	out = str_is(direction, "in") ? 0 : saturation_traffic(s->plan, x.brokers, true);
	in = (in > out ? in : out) / (double)x.brokers;
	x.needed = in < (double)(INT64_MAX / 2) ? (int64_t)in : 0;
	x.limit = params_num(&planned->params, "per_second", INT64_MAX);
	return x.needed > x.limit ? x : (struct saturation){0};
}

struct saturation advice_saturation(const struct advice_search *s)
{
	struct saturation x = {0};

	for (size_t i = 0; i < s->f->n_actions && !x.brokers; i++)
		x = saturation_of(s, &s->f->actions[i]);
	return x;
}
