#include "runner/analyse/common/missed_stop.h"

/* A busy node may need this long to log the signal. */
#define SIGNAL_LOGGED_NS (2 * NS_PER_S)

/* From the last start of its container to the kill; either may be NEVER. */
static struct span killed_node_life(const struct findings *f,
				    const struct action_finding *a, int32_t node)
{
	const struct timeline *t = &f->run->timeline;
	struct span life = {NEVER, NEVER};

	for (size_t i = 0; i < t->len && life.to_ns == NEVER; i++) {
		const struct event *ev = &t->at[i];

		if (ev->node != node || !ev->name)
			continue;
		if (ev->kind == EVENT_ENGINE && strcmp(ev->name, "start") == 0)
			life.from_ns = ev->at_ns;
		if (ev->effect.flags & EFFECT_KILLED && ev->at_ns >= a->requested_ns)
			life.to_ns = ev->at_ns;
	}
	return life;
}

/* A node that is frozen or starved may get the signal and log nothing. */
static bool stop_met_other_fault(const struct findings *f, const struct action_finding *a,
				 int32_t node, int64_t killed_ns)
{
	for (const struct action_finding *b = f->actions; b < f->actions + f->n_actions;
	     b++)
		if (b != a && b->is_fault && ids_has(&b->nodes, node) &&
		    !ids_has(&b->killed, node) &&
		    span_ns(span_within(b->in_effect,
					(struct span){a->requested_ns, killed_ns})) > 0)
			return true;
	return false;
}

static bool line_tells_of_shutdown(const char *text)
{
	return strstr(text, "Terminating process due to signal") ||
	       strstr(text, "to SHUTTING_DOWN") ||
	       strstr(text, "Beginning controlled shutdown") ||
	       strstr(text, "] shutting down (kafka.server.");
}

/* Kafka had started, logs at the level of a shutdown, and was still recorded after the request. */
static bool log_lacks_shutdown(const struct node_log_line *lines, size_t len,
			       struct span life, int64_t requested_ns)
{
	const char *sign = life.from_ns == NEVER ? " (kafka.server."
						 : "Kafka Server started";
	bool was_up = false;

	for (size_t i = 0; i < len && lines[i].at_ns <= life.to_ns; i++) {
		const struct node_log_line *l = &lines[i];

		if (life.from_ns != NEVER && l->at_ns < life.from_ns)
			continue;
		if (line_tells_of_shutdown(l->text))
			return false;
		was_up |= l->at_ns < requested_ns && strstr(l->text, "INFO") &&
			  strstr(l->text, sign);
	}
	return was_up && lines[len - 1].at_ns > requested_ns;
}

int64_t stop_missed_kafka_ns(const struct findings *f, const struct action_finding *a,
			     int32_t node)
{
	const struct node *n = topology_by_id(&f->run->header.topology, node);
	struct err ignored = {0}; /* the notes of the run have it */
	struct node_log_line *lines;
	struct span life;
	bool is_missed;
	size_t len;

	if (!n || !f->run->dir || !ids_has(&a->killed, node))
		return NEVER;
	life = killed_node_life(f, a, node);
	if (life.to_ns == NEVER || life.to_ns - a->requested_ns < SIGNAL_LOGGED_NS ||
	    stop_met_other_fault(f, a, node, life.to_ns) ||
	    run_container_log(f->run, n, &lines, &len, &ignored) < 0)
		return NEVER;
	is_missed = log_lacks_shutdown(lines, len, life, a->requested_ns);
	run_log_lines_free(lines, len);
	return is_missed ? life.to_ns : NEVER;
}

bool stop_missed_kafka(const struct findings *f, const struct action_finding *a)
{
	for (size_t i = 0; i < a->killed.len; i++)
		if (stop_missed_kafka_ns(f, a, a->killed.id[i]) != NEVER)
			return true;
	return false;
}
