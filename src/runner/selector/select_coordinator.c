/* select_coordinator.c - the coordinator of a group, or of the transactions of a workload or a captured client. */
#include "runner/selector/select_nodes.h"

#include "base/utf8.h"
#include "model/run/coordinator.h"

/* The transactional workload with this name. NULL: the name is that of a group, which has
 * priority. */
static const struct workload_plan *selector_transactional(const struct plan *plan,
							  const char *name)
{
	const struct workload_plan *w = plan ? plan_workload(plan, name) : NULL;

	for (size_t i = 0; plan && i < plan->n_workloads; i++)
		if (plan->workloads[i].group &&
		    strcmp(plan->workloads[i].group, name) == 0)
			return NULL;
	return w && workload_is_transactional(w) ? w : NULL;
}

static int select_transactions(const struct selector_world *w, const char *name,
			       const char *id, struct selection *out, struct err *e)
{
	const struct partition_view *p = coordinator_view_in(w->view, TRANSACTIONS_TOPIC,
							     id);

	if (!p || p->leader < 0 || selector_node_is_stopped(w, p->leader))
		return err_set(
			e, CODE_NO_LEADER,
			"the transactions of workload '%s' have no coordinator now",
			name);
	ids_add(&out->ids, p->leader);
	strbuf_addf(&out->note, ", of the transactions of %s", name);
	return 0;
}

/* The client in the program or service of this name that has transactions, else one with a group. NULL: there is none, or
 * a group has this name. */
static const struct live_client *selector_captured(const struct live_traffic *t,
						   const char *name)
{
	const struct live_client *found = NULL;

	for (size_t i = 0; t && i < t->n_clients; i++) {
		const struct live_client *c = &t->clients[i];
		const char *origin = c->service ? c->service : c->program;

		if (text_list_has(&c->groups, name))
			return NULL;
		if (origin && strcmp(origin, name) == 0 &&
		    (c->transactional_id || (c->groups.len && !found)))
			found = c;
	}
	return found;
}

static int select_group_coordinator(const struct selector_world *w, const char *group,
				    struct selection *out, struct err *e)
{

	int32_t id;

	if (!w->ask || !w->ask->coordinator)
		return err_set(e, CODE_CANNOT_ASK,
			       "the coordinator of a group cannot be requested here");
	if (w->ask->coordinator(w->ask_arg, group, &id, e) < 0)
		return -1;
	if (!topology_by_id(w->topology, id))
		return err_set(
			e, CODE_PICKED_WRONG,
			"the coordinator of group '%s' is node %d, which is not part of the scenario's cluster",
			group, id);
	if (selector_node_is_stopped(w, id))
		return err_set(e, CODE_NO_LEADER,
			       "the coordinator of group '%s' last named is node %d, "
			       "which is stopped",
			       group, id);
	ids_add(&out->ids, id);
	strbuf_addstr(&out->note, ", of group ");
	utf8_add_escaped(&out->note, group, strlen(group));
	return 0;
}

int select_coordinator(const struct selector_world *w, const char *group,
		       struct selection *out, struct err *e)
{
	const struct workload_plan *workload = selector_transactional(w->plan, group);
	const struct live_client *client = selector_captured(w->traffic, group);

	if (workload) {
		char *id = workload_transactional_id(w->plan, workload);
		int rc = select_transactions(w, group, id, out, e);

		free(id);
		return rc;
	}
	if (client && client->transactional_id)
		return select_transactions(w, group, client->transactional_id, out, e);
	return select_group_coordinator(w, client ? client->groups.items[0] : group, out,
					e);
}

int select_any_transaction(const struct selector_world *w, struct selection *out,
			   struct err *e)
{
	const char *id = NULL;
	bool may_lose = false;

	for (size_t i = 0; w->traffic && i < w->traffic->n_clients; i++) {
		id = id ? id : w->traffic->clients[i].transactional_id;
		may_lose |= w->traffic->clients[i].has_weak_acks;
	}
	if (id && !may_lose)
		return select_transactions(w, id, id, out, e);
	strbuf_addstr(&out->note, ", instead: the leader");
	return select_busiest_leader(w, out, e);
}
