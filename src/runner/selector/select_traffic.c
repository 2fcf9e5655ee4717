/* select_traffic.c - selectors by the traffic of the user's groups and topics. */
#include "runner/selector/select_nodes.h"

#include "model/run/watched.h"

int select_busiest_leader(const struct selector_world *w, struct selection *out,
			  struct err *e)
{
	struct selector_term leader = {.kind = SELECT_LEADER};
	const struct watched_topic *t = watched_busiest_topic(w->view->watched, w->now_ns,
							      &leader.number);

	if (!t)
		return err_set(
			e, CODE_NOT_KNOWN_YET,
			"no watched topic has got a record so far; wait for one with 'until: {traffic: any}'");
	leader.name = t->name;
	strbuf_addf(&out->note, ", of %s/%d", t->name, leader.number);
	return select_by_partition(w, &leader, out, e);
}

int select_busiest_coordinator(const struct selector_world *w, struct selection *out,
			       struct err *e)
{
	const struct watched_group *g = watched_busiest_group(w->view->watched,
							      w->now_ns);

	if (g)
		return select_coordinator(w, g->name, out, e);
	strbuf_addstr(&out->note, ", no group is active: the leader");
	return select_busiest_leader(w, out, e);
}
