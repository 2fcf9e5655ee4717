/* select_nodes.c - resolves selectors to nodes, by the current state of the cluster. */
#include "runner/selector/select_nodes.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "model/run/coordinator.h"
#include "model/run/view_answers.h"

void selection_release(struct selection *s)
{
	ids_release(&s->ids);
	strbuf_release(&s->note);
}

/* ---- lists ---- */

bool selector_node_is_stopped(const struct selector_world *w, int32_t id)
{
	return (w->stopped && ids_has(w->stopped, id)) ||
	       (w->absent && ids_has(w->absent, id));
}

bool selector_node_is_down(const struct selector_world *w, int32_t id)
{
	return selector_node_is_stopped(w, id) || (w->paused && ids_has(w->paused, id));
}

static void ids_subtract(struct ids *s, const struct ids *gone)
{
	size_t n = 0;

	for (size_t i = 0; i < s->len; i++)
		if (!ids_has(gone, s->id[i]))
			s->id[n++] = s->id[i];
	s->len = n;
}

static void ids_intersect(struct ids *s, const struct ids *these)
{
	size_t n = 0;

	for (size_t i = 0; i < s->len; i++)
		if (ids_has(these, s->id[i]))
			s->id[n++] = s->id[i];
	s->len = n;
}

static int node_id_compare(const void *a, const void *b)
{
	int32_t x = *(const int32_t *)a, y = *(const int32_t *)b;

	return (x > y) - (x < y);
}

void ids_sort(struct ids *s)
{
	if (s->len)
		qsort(s->id, s->len, sizeof(*s->id), node_id_compare);
}

void ids_shuffle(struct ids *s, struct rng *rng)
{
	for (size_t i = s->len; i > 1; i--) {
		size_t j = (size_t)rng_below(rng, i);
		int32_t swap = s->id[i - 1];

		s->id[i - 1] = s->id[j];
		s->id[j] = swap;
	}
}

static void ids_move_to_front(struct ids *s, int32_t id)
{
	for (size_t i = 1; i < s->len; i++) {
		if (s->id[i] != id)
			continue;
		memmove(&s->id[1], &s->id[0], i * sizeof(*s->id));
		s->id[0] = id;
		return;
	}
}

void ids_move_to_back(struct ids *s, int32_t id)
{
	for (size_t i = 0; i + 1 < s->len; i++) {
		if (s->id[i] != id)
			continue;
		memmove(&s->id[i], &s->id[i + 1], (s->len - i - 1) * sizeof(*s->id));
		s->id[s->len - 1] = id;
		return;
	}
}

/* Before the run, and in a static quorum, each controller is a voter. */
static bool selector_is_voter(const struct selector_world *w, const struct node *n)
{
	return n->roles & ROLE_CONTROLLER &&
	       (!w->view || !w->view->voters.len || view_is_voter(w->view, n->id));
}

/* Its roles, with ROLE_CONTROLLER only for a voter. */
static unsigned selector_voting_roles(const struct selector_world *w,
				      const struct node *n)
{
	return (n->roles & ROLE_BROKER) |
	       (selector_is_voter(w, n) ? ROLE_CONTROLLER : 0U);
}

static void select_by_vote(const struct selector_world *w, bool votes, struct ids *out)
{
	for (size_t i = 0; i < w->topology->len; i++)
		if (selector_is_voter(w, &w->topology->nodes[i]) == votes)
			ids_add(out, w->topology->nodes[i].id);
}

static void select_role(const struct selector_world *w, unsigned roles, struct ids *out)
{
	for (size_t i = 0; i < w->topology->len; i++)
		if ((w->topology->nodes[i].roles & roles) == roles)
			ids_add(out, w->topology->nodes[i].id);
}

static void add_nodes_text(const struct selector_world *w, const struct ids *ids,
			   struct strbuf *seen)
{
	for (size_t i = 0; ids->id && i < ids->len; i++) {
		const struct node *n = topology_any_by_id(w->topology, ids->id[i]);

		strbuf_addstr(seen, i ? ", " : "");
		if (n)
			strbuf_addstr(seen, node_title(n).text);
		else
			strbuf_addf(seen, "node %d", ids->id[i]);
	}
}

/* ---- labels of earlier actions ---- */

void node_labels_release(struct node_labels *p)
{
	for (size_t i = 0; i < p->len; i++) {
		free(p->item[i].label);
		ids_release(&p->item[i].ids);
	}
	free(p->item);
	*p = (struct node_labels){0};
}

void node_labels_set(struct node_labels *p, const char *label, const struct ids *ids)
{
	struct labelled_nodes *slot = NULL;

	for (size_t i = 0; i < p->len && !slot; i++)
		if (strcmp(p->item[i].label, label) == 0)
			slot = &p->item[i];
	if (!slot) {
		slot = GROW(p->item, p->len);
		slot->label = xstrdup(label);
	}
	ids_release(&slot->ids);
	ids_copy(&slot->ids, ids);
}

/* NULL: no action with this label has selected nodes. */
static const struct ids *node_labels_get(const struct node_labels *p, const char *label)
{
	for (size_t i = 0; p && i < p->len; i++)
		if (strcmp(p->item[i].label, label) == 0)
			return &p->item[i].ids;
	return NULL;
}

/* ---- by name, role and state ---- */

static int select_set(const struct ids *from, const char *what, struct ids *out,
		      struct err *e)
{
	for (size_t i = 0; from && i < from->len; i++)
		ids_add(out, from->id[i]);
	return out->len ? 0 : err_set(e, CODE_PICKED_NOBODY, "nothing is %s now", what);
}

static int select_same(const struct selector_world *w, const char *label, struct ids *out,
		       struct err *e)
{
	const struct ids *earlier = node_labels_get(w->node_labels, label);

	if (!earlier || !earlier->len)
		return err_set(e, CODE_NOT_KNOWN_YET,
			       "no action with the label '%s' has selected nodes yet",
			       label);
	return select_set(earlier, label, out, e);
}

static int select_name(const struct selector_world *w, const struct selector_term *t,
		       struct ids *out, struct err *e)
{
	const struct node *n = t->kind == SELECT_NODE
				       ? topology_by_id(w->topology, t->number)
				       : topology_any_by_name(w->topology, t->name);

	if (!n)
		return err_set(e, CODE_NODE_UNKNOWN, "there is no such node");
	ids_add(out, n->id);
	return 0;
}

/* For "brokers of host a": keeps only nodes that `of` selects, too. */
static int selector_intersect_term(const struct selector_world *w,
				   const struct selector_term *of, struct selection *out,
				   struct err *e)
{
	struct selection these = {0};
	int rc = select_term(w, of, &these, e);

	if (rc == 0) {
		ids_intersect(&out->ids, &these.ids);
		strbuf_addstr(&out->note, ", of ");
		select_describe(w, of, &these, &out->note);
	}
	selection_release(&these);
	return rc;
}

static int select_by_role(const struct selector_world *w, const struct selector_term *t,
			  struct selection *out, struct err *e)
{
	if (t->kind == SELECT_VOTERS || t->kind == SELECT_OBSERVERS)
		select_by_vote(w, t->kind == SELECT_VOTERS, &out->ids);
	else if (t->kind == SELECT_ALL)
		select_role(w, 0, &out->ids);
	else
		select_role(w, t->kind == SELECT_BROKERS ? ROLE_BROKER : ROLE_CONTROLLER,
			    &out->ids);
	if (!out->ids.len)
		return err_set(e, CODE_PICKED_NOBODY, "no node is one of '%s'",
			       selector_title(t->kind));
	return t->of ? selector_intersect_term(w, t->of, out, e) : 0;
}

/* ---- controllers and voters ---- */

static int select_controller(const struct selector_world *w, struct selection *out,
			     struct err *e)
{
	int32_t epoch, id = view_controller(w->view, w->now_ns, &epoch);

	if (id < 0 && view_hides_voters(w->view))
		return err_set(
			e, CODE_CANNOT_ASK,
			"kchaos cannot reach the controllers: publish their ports, or name a node");
	if (id < 0)
		return err_set(
			e, CODE_NO_LEADER,
			"there is no active controller now: no controller claims to lead "
			"the quorum");
	if (selector_node_is_stopped(w, id))
		return err_set(
			e, CODE_NO_LEADER,
			"the active controller last seen is node %d, which is stopped",
			id);
	ids_add(&out->ids, id);
	strbuf_addf(&out->note, ", epoch %d", epoch);
	return 0;
}

static int select_former(const struct selector_world *w, struct selection *out,
			 struct err *e)
{
	int32_t now = view_controller(w->view, w->now_ns, NULL);
	int32_t id = view_former_controller(w->view, w->now_ns);

	if (id < 0 && now < 0)
		return err_set(
			e, CODE_NOT_KNOWN_YET,
			"no controller has led the quorum yet, as far as was seen");
	if (id < 0)
		return err_set(
			e, CODE_NOT_KNOWN_YET,
			"node %d is the only active controller that was seen so far",
			now);
	ids_add(&out->ids, id);
	if (now < 0)
		strbuf_addstr(&out->note, ", there being none now");
	else
		strbuf_addf(&out->note, ", the present one being node %d", now);
	return 0;
}

/* The number of voters that are down after the fault. */
static size_t voters_wanted(enum selector_kind kind, size_t voters)
{
	if (kind == SELECT_MINORITY)
		return quorum_minority(voters);
	if (kind == SELECT_MAJORITY)
		return quorum_majority(voters);
	return voters - quorum_majority(voters) + 1;
}

static int select_voters(const struct selector_world *w, const struct selector_term *t,
			 struct selection *out, struct err *e)
{
	int32_t controller = view_controller(w->view, w->now_ns, NULL);
	size_t voters = w->view->voters.len ? w->view->voters.len
					    : topology_voters(w->topology);
	size_t want = voters_wanted(t->kind, voters), down;
	struct ids all = {0};

	select_by_vote(w, true, &all);
	for (size_t i = 0; i < all.len; i++)
		if (!selector_node_is_down(w, all.id[i]) &&
		    !ids_has(&w->view->lost_voters, all.id[i]))
			ids_add(&out->ids, all.id[i]);
	ids_release(&all);
	down = voters - out->ids.len;
	if (down >= want)
		return err_set(e, CODE_TOO_MANY_DOWN,
			       "'%s' of %zu voters is %zu, and %zu %s down%s already",
			       selector_title(t->kind), voters, want, down,
			       down == 1 ? "is" : "are",
			       w->view->lost_voters.len ? " or on a new disk" : "");
	ids_shuffle(&out->ids, w->rng);
	if (t->kind == SELECT_MINORITY)
		ids_move_to_back(&out->ids, controller);
	else
		ids_move_to_front(&out->ids, controller);
	/* `node 1, quorum-breaking` takes two of three voters, and never all. */
	if (t->kind == SELECT_QUORUM_BREAKING && !t->n_except && w->listed)
		for (size_t i = w->listed->len; i > 0; i--)
			ids_move_to_front(&out->ids, w->listed->id[i - 1]);
	out->ids.len = want - down;
	strbuf_addf(&out->note, ", of %zu voters", voters);
	if (controller >= 0)
		strbuf_addf(&out->note, ", the active controller being node %d",
			    controller);
	else if (view_hides_voters(w->view))
		strbuf_addstr(&out->note, ", the active controller being unknown");
	return 0;
}

static unsigned selected_roles(const struct selector_world *w, const struct ids *ids)
{
	unsigned roles = 0;

	for (size_t i = 0; i < ids->len; i++) {
		const struct node *n = topology_by_id(w->topology, ids->id[i]);

		roles |= n ? selector_voting_roles(w, n) : 0;
	}
	return roles;
}

/* Adds a running node with exactly these roles, unless `out` has one of them already. So no second
 * broker or voter is added, even if a role remains lacking. */
static void select_lacking_roles(const struct selector_world *w, unsigned roles,
				 struct ids *out)
{
	struct ids from = {0};

	if (selected_roles(w, out) & roles)
		return;
	for (size_t i = 0; i < w->topology->len; i++) {
		const struct node *n = &w->topology->nodes[i];

		if (selector_voting_roles(w, n) == roles &&
		    !selector_node_is_down(w, n->id))
			ids_add(&from, n->id);
	}
	ids_shuffle(&from, w->rng);
	ids_move_to_back(&from, view_controller(w->view, w->now_ns, NULL));
	if (from.len)
		ids_add(out, from.id[0]);
	ids_release(&from);
}

static int select_broker_and_voter(const struct selector_world *w,
				   const struct selector_term *t, struct selection *out,
				   struct err *e)
{
	if (t->of && select_term(w, t->of, out, e) < 0)
		return -1;
	select_lacking_roles(w, ROLE_BROKER | ROLE_CONTROLLER, &out->ids);
	select_lacking_roles(w, ROLE_BROKER, &out->ids);
	select_lacking_roles(w, ROLE_CONTROLLER, &out->ids);
	return out->ids.len
		       ? 0
		       : err_set(e, CODE_PICKED_NOBODY, "every node is down already");
}

/* ---- terms ---- */

static bool selector_is_by_state(const struct selector_term *t)
{
	return t && (t->kind == SELECT_STOPPED || t->kind == SELECT_PAUSED);
}

static int select_random(const struct selector_world *w, const struct selector_term *t,
			 struct selection *out, struct err *e)
{
	struct ids from;

	if (t->of && select_term(w, t->of, out, e) < 0)
		return -1;
	if (!t->of)
		select_role(w, 0, &out->ids);
	from = out->ids;
	out->ids = (struct ids){0};
	for (size_t i = 0; i < from.len; i++)
		if (!is_aux_service(from.id[i]) &&
		    (selector_is_by_state(t->of) ||
		     !selector_node_is_down(w, from.id[i])))
			ids_add(&out->ids, from.id[i]);
	ids_release(&from);
	if (out->ids.len < (size_t)t->number)
		return err_set(e, CODE_PICKED_NOBODY,
			       "'random %d' has only %zu node%s to pick from", t->number,
			       out->ids.len, out->ids.len == 1 ? "" : "s");
	ids_shuffle(&out->ids, w->rng);
	out->ids.len = (size_t)t->number;
	return 0;
}

int selector_check_controller(const struct selector_world *w, struct err *e)
{
	struct quorum_answer q = view_quorum(w->view, w->now_ns);

	if (!w->view->is_live || view_hides_voters(w->view))
		return 0;
	if (q.has_controller == TRUTH_UNKNOWN)
		return err_set(
			e, CODE_STATE_UNKNOWN,
			"the controllers' answers do not show which one is active");
	if (q.has_controller == TRUTH_NO && q.can_elect && w->waits)
		return err_set(e, CODE_NO_LEADER, "the voters are electing a controller");
	return 0;
}

static bool view_may_have_broker(const struct view *v)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].roles & ROLE_BROKER &&
		    view_responds(v, v->nodes[i].id, SIDE_BROKER) != TRUTH_NO)
			return true;
	return false;
}

/* While all brokers are down, their last report stands. */
static int selector_check_partitions(const struct selector_world *w, struct err *e)
{
	if (view_knows_partitions(w->view) || !view_reference_broker(w->view) ||
	    !view_may_have_broker(w->view))
		return 0;
	return err_set(e, CODE_STATE_UNKNOWN,
		       "no broker has reported the current partitions");
}

static int selector_check_known(const struct selector_world *w, enum selector_kind kind,
				struct err *e)
{
	struct selector_world at_once = *w;

	at_once.waits = false;
	if (!w->view || !w->view->is_live)
		return 0;
	switch ((unsigned)kind) {
	case SELECT_FORMER: return selector_check_controller(&at_once, e);
	case SELECT_CONTROLLER:
	case SELECT_MINORITY:
	case SELECT_MAJORITY:
	case SELECT_QUORUM_BREAKING:
	case SELECT_BROKER_AND_VOTER: return selector_check_controller(w, e);
	case SELECT_LEADER:
	case SELECT_FOLLOWERS:
	case SELECT_REPLICAS:
	case SELECT_LAGGARD:
	case SELECT_LEADER_OF_MOST:
	case SELECT_ISR_BELOW_MIN:
	case SELECT_LEADERLESS:
	case SELECT_COORDINATOR:
	case SELECT_BUSIEST_LEADER:
	case SELECT_ANY_TRANSACTION:
	case SELECT_BUSIEST_COORDINATOR: return selector_check_partitions(w, e);
	default: return 0;
	}
}

static int select_operand(const struct selector_world *w, const struct selector_term *t,
			  struct selection *out, struct err *e)
{
	switch (t->kind) {
	case SELECT_NODE:
	case SELECT_NAME: return select_name(w, t, &out->ids, e);
	case SELECT_CONTROLLER: return select_controller(w, out, e);
	case SELECT_FORMER: return select_former(w, out, e);
	case SELECT_LEADER:
	case SELECT_FOLLOWERS:
	case SELECT_REPLICAS: return select_by_partition(w, t, out, e);
	case SELECT_LAGGARD: return select_laggard(w, t, out, e);
	case SELECT_LEADER_OF_MOST: return select_leader_of_most(w, t, out, e);
	case SELECT_ISR_BELOW_MIN:
	case SELECT_LEADERLESS: return select_by_loss(w, t, out, e);
	case SELECT_COORDINATOR: return select_coordinator(w, t->name, out, e);
	case SELECT_BUSIEST_LEADER: return select_busiest_leader(w, out, e);
	case SELECT_ANY_TRANSACTION: return select_any_transaction(w, out, e);
	case SELECT_BUSIEST_COORDINATOR: return select_busiest_coordinator(w, out, e);
	case SELECT_MINORITY:
	case SELECT_MAJORITY:
	case SELECT_QUORUM_BREAKING: return select_voters(w, t, out, e);
	case SELECT_BROKER_AND_VOTER: return select_broker_and_voter(w, t, out, e);
	case SELECT_BROKERS:
	case SELECT_CONTROLLERS:
	case SELECT_VOTERS:
	case SELECT_OBSERVERS:
	case SELECT_ALL: return select_by_role(w, t, out, e);
	case SELECT_HOST:
	case SELECT_RACK: return select_by_place(w, t, out, e);
	case SELECT_HOSTS:
	case SELECT_RACKS: return select_by_places(w, t, out, e);
	case SELECT_STOPPED: return select_set(w->stopped, "stopped", &out->ids, e);
	case SELECT_PAUSED: return select_set(w->paused, "paused", &out->ids, e);
	case SELECT_RANDOM: return select_random(w, t, out, e);
	case SELECT_SAME: return select_same(w, t->name, &out->ids, e);
	case SELECT_EXCEPT: break; /* no selector */
	}
	return err_set(e, CODE_SELECTOR_FORM, "this is no selector");
}

/* "controller: node 2 (kafka2), epoch 5" */
void select_describe(const struct selector_world *w, const struct selector_term *t,
		     const struct selection *selected, struct strbuf *out)
{
	if (t->kind != SELECT_NAME && t->kind != SELECT_NODE)
		strbuf_addf(out, "%s: ", selector_title(t->kind));
	add_nodes_text(w, &selected->ids, out);
	strbuf_addstr(out, strbuf_text(&selected->note));
}

/* For "SELECTOR except T". If no node is stopped or paused, no node is excluded. Other errors are returned, because
 * "except controller" must not select a controller that is not known. */
static int selector_exclude_term(const struct selector_world *w,
				 const struct selector_term *t, struct selection *out,
				 struct err *e)
{
	struct selector_world alone = *w;
	struct selection gone = {0};
	struct err why = {0};
	int rc;

	alone.listed = NULL;
	rc = select_term(&alone, t, &gone, &why);
	if (rc == 0) {
		ids_subtract(&out->ids, &gone.ids);
		strbuf_addstr(&out->note, ", except ");
		select_describe(w, t, &gone, &out->note);
	} else if (selector_is_by_state(t)) {
		rc = 0;
	} else {
		*e = why;
		err_wrap(e, "whom to leave out");
	}
	selection_release(&gone);
	return rc;
}

int select_term(const struct selector_world *w, const struct selector_term *t,
		struct selection *out, struct err *e)
{
	int rc = selector_check_known(w, t->kind, e) < 0 ? -1
							 : select_operand(w, t, out, e);

	for (size_t i = 0; i < t->n_except && rc == 0; i++)
		rc = selector_exclude_term(w, &t->except[i], out, e);
	if (rc == 0 && !out->ids.len)
		return err_set(e, CODE_PICKED_NOBODY, "'%s' leaves nobody%s",
			       selector_title(t->kind), strbuf_text(&out->note));
	return rc;
}

/* For actions that support Kafka nodes only. */
static int drop_aux_services(struct ids *selected, struct err *e)
{
	size_t n = 0;

	for (size_t i = 0; i < selected->len; i++)
		if (!is_aux_service(selected->id[i]))
			selected->id[n++] = selected->id[i];
	selected->len = n;
	return n > 0 ? 0
		     : err_set(e, CODE_PICKED_WRONG,
			       "these services are not Kafka nodes, and the action supports only Kafka nodes");
}

int selector_resolve(const struct selector *s, const struct selector_world *w,
		     struct ids *out, struct strbuf *seen, struct err *e)
{
	struct selector_world in_list = *w;
	struct selection all = {0};
	int rc = 0;

	in_list.listed = &all.ids;
	for (size_t i = 0; i < s->len && rc == 0; i++) {
		struct selection one = {0};

		rc = select_term(&in_list, &s->terms[i], &one, e);
		if (rc == 0 && !w->aux_services)
			rc = drop_aux_services(&one.ids, e);
		for (size_t k = 0;
		     rc == 0 && topology_is_external(w->topology) && k < one.ids.len; k++)
			if (!topology_by_id(w->topology, one.ids.id[k]))
				rc = err_set(
					e, CODE_NOT_EXTERNAL,
					"broker %d has joined during the run, so no action can take it; start another run",
					(int)one.ids.id[k]);
		strbuf_addstr(&all.note, i ? "; " : "");
		select_describe(w, &s->terms[i], &one, &all.note);
		ids_merge(&all.ids, &one.ids);
		selection_release(&one);
	}
	if (rc == 0)
		ids_merge(out, &all.ids);
	if (rc == 0 && all.note.len) {
		/* after other text, but not after a word such as "from " */
		if (seen->len && seen->buf[seen->len - 1] != ' ')
			strbuf_addstr(seen, "; ");
		strbuf_addstr(seen, strbuf_text(&all.note));
	}
	selection_release(&all);
	return rc;
}
