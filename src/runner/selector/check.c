/* check.c - checks selectors before the cluster is started: which nodes can they select? */
#include "runner/selector/select_nodes.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/plan/action.h"
#include "model/run/watched.h"

/* ---- names ---- */

static int no_such_id(const struct topology *t, int32_t id, struct err *e)
{
	struct strbuf known = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++)
		strbuf_addf(&known, "%s%d", i ? ", " : "", t->nodes[i].id);
	err_set(e, CODE_NODE_UNKNOWN, "no node has the id %d (there are %s)", id,
		strbuf_text(&known));
	strbuf_release(&known);
	return -1;
}

/* "kafka9", "node-a" and "broker_b" mean one node, so no selector is suggested for them. */
static bool name_means_one_node(const char *name)
{
	const char *mark = strpbrk(name, "-_.");

	return strpbrk(name, "0123456789") || (mark && strlen(mark + 1) <= 2);
}

static int no_such_name(const struct topology *t, const char *name, struct err *e)
{
	enum { NODES_LISTED = 12 };
	struct text_list names = {0};
	struct strbuf hint = STRBUF_INIT;
	const struct node *node;
	const char *near;

	for (size_t i = 0; !name_means_one_node(name) && i < selector_row_count(); i++)
		if (strcmp(selector_rows[i].name, "node") !=
		    0) /* it selects nothing by itself */
			text_list_add(&names, selector_rows[i].name);
	for (size_t i = 0; (node = topology_each(t, i)); i++)
		text_list_add(&names, node->name);
	near = str_nearest(name, names.items, names.len, sizeof(*names.items));
	if (near)
		strbuf_addf(&hint, "did you mean '%s'?", near);
	for (size_t i = 0; !near && i < t->len && i <= NODES_LISTED; i++)
		strbuf_addf(&hint, "%s%s", i ? ", " : "the nodes are ",
			    i < NODES_LISTED ? t->nodes[i].name : "...");
	err_set(e, CODE_NODE_UNKNOWN, "no node and no selector is called '%s' (%s)", name,
		strbuf_text(&hint));
	text_list_release(&names);
	strbuf_release(&hint);
	return -1;
}

static int selector_check_node_name(const struct topology *t, const char *name,
				    struct err *e)
{
	const struct node *n = topology_any_by_name(t, name);

	if (!n)
		return no_such_name(t, name, e);
	return n->left_out ? err_set(e, CODE_NODE_UNKNOWN, "service '%s' is left out: %s",
				     name, n->left_out)
			   : 0;
}

/* " (did you mean 'x'?)", or nothing. Caller frees. */
static char *suggestion_format(const char *near)
{
	return near ? xasprintf(" (did you mean '%s'?)", near) : xstrdup("");
}

static const struct topic_plan *find_topic(const struct plan *plan, const char *name,
					   struct err *e)
{
	const struct topic_plan *topic = plan_topic(plan, name);
	char *meant;

	if (topic)
		return topic;
	meant = suggestion_format(
		str_nearest(name, plan->topics, plan->n_topics, sizeof(*plan->topics)));
	err_set(e, CODE_NAME_UNKNOWN, "no topic is called '%s'%s", name, meant);
	free(meant);
	return NULL;
}

/* Kafka's own topics exist without the scenario; some only when they are needed. How many partitions they have is the
 * cluster's setting, so the partition is checked when the action runs. */
static bool selector_is_internal_topic(const char *name)
{
	static const char *const names[] = {"__consumer_offsets", "__transaction_state",
					    "__share_group_state"};

	for (size_t i = 0; i < ARRAY_LEN(names); i++)
		if (strcmp(name, names[i]) == 0)
			return true;
	return false;
}

static int selector_check_topic(const struct selector_term *t, const struct plan *plan,
				struct err *e)
{
	if (!plan || !t->name || selector_is_internal_topic(t->name) ||
	    plan_watches_topic(plan, t->name))
		return 0;
	return find_topic(plan, t->name, e) ? 0 : -1;
}

static int selector_check_partition(const struct selector_term *t,
				    const struct plan *plan, struct err *e)
{
	const struct topic_plan *topic;

	if (!plan ||
	    ((selector_is_internal_topic(t->name) || plan_watches_topic(plan, t->name)) &&
	     !plan_topic(plan, t->name)))
		return 0;
	topic = find_topic(plan, t->name, e);
	if (!topic)
		return -1;
	if (t->number >= plan_most_partitions(plan, topic))
		return err_set(e, CODE_NO_PARTITION,
			       "'%s' has no partition %d; it has 0 to %d", topic->name,
			       t->number, plan_most_partitions(plan, topic) - 1);
	if ((t->kind == SELECT_FOLLOWERS || t->kind == SELECT_LAGGARD) &&
	    topic->replication == 1)
		return err_set(e, CODE_SELECTOR_NOBODY,
			       "'%s' has no followers, as its replication is 1",
			       topic->name);
	return 0;
}

/* Every name has a coordinator, but a group that no workload uses is probably a typing error. */
static int check_group(const char *group, const struct plan *plan, struct err *e)
{
	const char **names;
	char *meant;
	size_t n = 0;
	bool found = !plan || plan_watches_group(plan, group);
	const struct workload_plan *program = plan ? plan_program(plan, group) : NULL;

	if (program && plan->capture)
		return 0;
	if (program && program->program_role == PROGRAM_PRODUCER &&
	    !plan_names_watched(plan, group, true))
		return err_set(
			e, CODE_NAME_UNKNOWN,
			"'%s' is a program, and its transactional id is unknown; add 'capture: true', or name a consumer group (under 'watch', if it has this name)",
			group);

	if (found)
		return 0;
	names = xcalloc(plan->n_workloads + 1, sizeof(*names));
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const char *name = workload_is_transactional(w) ? w->name : w->group;

		if (name)
			names[n++] = name;
		found |= name && strcmp(name, group) == 0;
	}
	meant = suggestion_format(found ? NULL
					: str_nearest(group, names, n, sizeof(*names)));
	if (!found)
		err_set(e, CODE_NAME_UNKNOWN,
			"no workload reads in group '%s', and no workload with transactions has this name%s",
			group,
			*meant ? meant
			       : "; for a group of your application, add 'watch: all'");
	free(meant);
	free(names);
	return found ? 0 : -1;
}

static int selector_check_quorum(const struct selector_term *t,
				 const struct topology *topo, struct err *e)
{
	size_t voters = topology_voters(topo);

	if (voters == 0)
		return err_set(e, CODE_SELECTOR_NOBODY,
			       "no node of this cluster is a controller");
	if (t->kind == SELECT_MINORITY && quorum_minority(voters) == 0)
		return err_set(
			e, CODE_SELECTOR_NOBODY,
			"'minority' selects no node: a quorum of %zu voter%s does not survive a failure",
			voters, voters == 1 ? "" : "s");
	return 0;
}

/* ---- numbers ---- */

/* Does the selection depend on the topology only? */
static bool selector_is_static(const struct selector_term *t, const struct topology *topo)
{
	bool by_vote = t->kind == SELECT_VOTERS || t->kind == SELECT_OBSERVERS;
	bool is = t->kind == SELECT_NODE || t->kind == SELECT_NAME ||
		  t->kind == SELECT_BROKERS || t->kind == SELECT_CONTROLLERS ||
		  (by_vote && topo->quorum != QUORUM_DYNAMIC) || t->kind == SELECT_ALL ||
		  selector_kind_is_place(t->kind);

	for (size_t i = 0; is && i < t->n_except; i++)
		is = selector_is_static(&t->except[i], topo);
	return is && (!t->of || selector_is_static(t->of, topo));
}

/* The nodes that it selects. False: they are not known before the run. */
static bool selector_resolve_static(const struct selector_term *t,
				    const struct topology *topo, struct ids *out)
{
	const struct selector_world w = {.topology = topo};
	struct selection s = {0};
	struct err none = {0};

	if (!selector_is_static(t, topo))
		return false;
	if (select_term(&w, t, &s, &none) == 0)
		ids_copy(out, &s.ids);
	selection_release(&s);
	return true;
}

/* The maximum number of nodes that a term can select in this cluster, without its "except". */
static size_t selector_kind_max_nodes(const struct selector_term *t,
				      const struct topology *topo,
				      const struct plan *plan)
{
	const struct topic_plan *topic = plan && t->name ? plan_topic(plan, t->name)
							 : NULL;
	size_t voters = topology_voters(topo);
	size_t replicas = topic && topic_is_known(topic) ? (size_t)topic->replication
							 : topo->len;

	switch ((unsigned)t->kind) {
	case SELECT_CONTROLLER:
	case SELECT_FORMER:
	case SELECT_LEADER:
	case SELECT_LAGGARD:
	case SELECT_LEADER_OF_MOST:
	case SELECT_ANY_TRANSACTION:
	case SELECT_BUSIEST_LEADER:
	case SELECT_BUSIEST_COORDINATOR:
	case SELECT_COORDINATOR: return 1;
	case SELECT_FOLLOWERS: return replicas - (topic != NULL);
	case SELECT_REPLICAS:
	case SELECT_ISR_BELOW_MIN:
	case SELECT_LEADERLESS: return replicas;
	case SELECT_MINORITY: return quorum_minority(voters);
	case SELECT_MAJORITY: return quorum_majority(voters);
	case SELECT_QUORUM_BREAKING: return voters - quorum_majority(voters) + 1;
	case SELECT_RANDOM: return (size_t)t->number;
	default: return topo->len;
	}
}

static size_t selector_max_nodes(const struct selector_term *t,
				 const struct topology *topo, const struct plan *plan)
{
	struct selector_term whole = *t;
	struct ids ids = {0};
	size_t n;

	whole.n_except = 0;
	if (selector_resolve_static(t, topo, &ids) ||
	    selector_resolve_static(&whole, topo, &ids))
		n = ids.len;
	else
		n = selector_kind_max_nodes(t, topo, plan);
	ids_release(&ids);
	return n;
}

/* ---- terms ---- */

const struct node *selector_aux_service(const struct selector_term *term,
					const struct topology *t)
{
	const struct node *n = term->kind == SELECT_NAME
				       ? topology_any_by_name(t, term->name)
				       : NULL;

	return n && is_aux_service(n->id) ? n : NULL;
}

struct selector_check_ctx {
	const struct topology *topology;
	const struct plan *plan; /* or NULL */
	struct selector_place *place;
};

static int selector_check_term(const struct selector_check_ctx *c,
			       const struct selector_term *t, struct err *e);

static int check_random(const struct selector_check_ctx *c, const struct selector_term *t,
			struct err *e)
{
	size_t room = c->topology->len;

	if (t->of && selector_check_term(c, t->of, e) < 0)
		return -1;
	if (t->of && selector_aux_service(t->of, c->topology))
		return err_set(
			e, CODE_SELECTOR_NOBODY,
			"'random' selects Kafka nodes, and '%s' is another service",
			t->of->name);
	*c->place = (struct selector_place){t->offset, t->length};
	if (t->of)
		room = selector_max_nodes(t->of, c->topology, c->plan);
	if ((size_t)t->number > room)
		return err_set(e, CODE_SELECTOR_NOBODY,
			       "'random %d' has only %zu node%s to pick from", t->number,
			       room, room == 1 ? "" : "s");
	return 0;
}

static int selector_check_scope(const struct selector_check_ctx *c,
				const struct selector_term *t, struct err *e)
{
	if (selector_kind_is_place(t->kind) && place_check(t, c->topology, e) < 0)
		return -1;
	return t->of ? selector_check_term(c, t->of, e) : 0;
}

static int check_operand(const struct selector_check_ctx *c,
			 const struct selector_term *t, struct err *e)
{
	switch ((unsigned)t->kind) {
	case SELECT_NODE:
		return topology_by_id(c->topology, t->number)
			       ? 0
			       : no_such_id(c->topology, t->number, e);
	case SELECT_NAME: return selector_check_node_name(c->topology, t->name, e);
	case SELECT_LEADER:
	case SELECT_FOLLOWERS:
	case SELECT_REPLICAS:
	case SELECT_LAGGARD: return selector_check_partition(t, c->plan, e);
	case SELECT_LEADER_OF_MOST:
	case SELECT_ISR_BELOW_MIN:
	case SELECT_LEADERLESS: return selector_check_topic(t, c->plan, e);
	case SELECT_COORDINATOR: return check_group(t->name, c->plan, e);
	case SELECT_ANY_TRANSACTION:
	case SELECT_BUSIEST_LEADER:
	case SELECT_BUSIEST_COORDINATOR:
		return !c->plan || plan_watches(c->plan)
			       ? 0
			       : err_set(e, CODE_SELECTOR_NOBODY,
					 "'%s' goes by the traffic of your application: add 'watch: all' to the scenario",
					 selector_title(t->kind));
	case SELECT_CONTROLLER:
	case SELECT_FORMER:
	case SELECT_MINORITY:
	case SELECT_MAJORITY:
	case SELECT_QUORUM_BREAKING: return selector_check_quorum(t, c->topology, e);
	case SELECT_RANDOM: return check_random(c, t, e);
	default: return selector_check_scope(c, t, e);
	}
}

/* After an error, c->place is the invalid part of the term. */
static int selector_check_term(const struct selector_check_ctx *c,
			       const struct selector_term *t, struct err *e)
{
	*c->place = (struct selector_place){t->offset, t->length};
	if (check_operand(c, t, e) < 0)
		return -1;
	for (size_t i = 0; i < t->n_except; i++)
		if (selector_check_term(c, &t->except[i], e) < 0)
			return -1;
	*c->place = (struct selector_place){t->offset, t->length};
	if (selector_max_nodes(t, c->topology, c->plan))
		return 0;
	if (t->n_except)
		return err_set(e, CODE_SELECTOR_NOBODY,
			       "'%s' without these selects no node",
			       selector_title(t->kind));
	return err_set(e, CODE_SELECTOR_NOBODY, "'%s' selects no node of this cluster",
		       selector_title(t->kind));
}

int selector_check(const struct selector *s, const struct topology *t,
		   const struct plan *plan, struct selector_place *place, struct err *e)
{
	const struct selector_check_ctx c = {t, plan, place};

	for (size_t i = 0; i < s->len; i++)
		if (selector_check_term(&c, &s->terms[i], e) < 0)
			return -1;
	return 0;
}

void selector_may_select(const struct selector *s, const struct topology *t,
			 struct ids *out)
{
	for (size_t i = 0; i < s->len; i++) {
		struct ids ids = {0};

		if (!selector_resolve_static(&s->terms[i], t, &ids))
			for (size_t k = 0; k < t->len; k++)
				ids_add(&ids, t->nodes[k].id);
		ids_merge(out, &ids);
		ids_release(&ids);
	}
}
