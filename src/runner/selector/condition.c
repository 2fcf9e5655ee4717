#include "runner/selector/condition.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/cluster/quorum_report.h"
#include "model/plan/client_kind.h"
#include "model/run/view_answers.h"
#include "runner/admin/admin.h"

/* A killed replica stays in the ISR until its session ends, so "full" also requires that it responds. */
static bool is_in_sync(const struct condition_partition *p, const char *want)
{
	int64_t least;

	if (str_to_int(want, &least))
		return p->has_leader && (int64_t)p->in_sync >= least;
	return p->has_leader && p->in_sync == p->replicas && p->responding == p->replicas;
}

static bool is_led(const struct condition_partition *p, const char *want)
{
	return p->leader_responds &&
	       (strcmp(want, "present") == 0 || p->leader_is_preferred);
}

/* Does the condition hold for each partition of the scenario's topics? */
static bool partitions_hold(const char *kind, const char *want,
			    const struct condition_state *s, struct strbuf *seen)
{
	size_t good = 0,
	       due = s->planned > s->n_partitions ? s->planned : s->n_partitions;
	bool isr = strcmp(kind, "isr") == 0;

	if (s->has_no_topics) {
		if (seen)
			strbuf_addf(
				seen,
				"%s %s: there are no topics; %zu of %zu nodes respond",
				kind, want, s->nodes_up, s->nodes);
		return strcmp(want, "full") != 0 || s->nodes_up == s->nodes;
	}
	for (size_t i = 0; i < s->n_partitions; i++)
		good += isr ? is_in_sync(&s->partitions[i], want)
			    : is_led(&s->partitions[i], want);
	if (seen)
		strbuf_addf(seen, "%s %s: %zu of %zu partitions", kind, want, good, due);
	return good == due && due > 0 && s->any_broker_responds;
}

static bool quorum_holds(const char *want, const struct condition_state *s,
			 struct strbuf *seen)
{
	if (seen && s->controller >= 0)
		strbuf_addf(seen, "quorum: node %d is the leader, epoch %d",
			    s->controller, s->epoch);
	else if (seen && s->is_leader_resigning)
		strbuf_addstr(seen,
			      "quorum: no majority, but the leader has not resigned yet");
	else if (seen)
		strbuf_addstr(seen, s->is_controller_unknown ? "quorum: not observed"
							     : "quorum: no leader");
	return !s->is_controller_unknown && !s->is_leader_resigning &&
	       (s->controller >= 0) == (strcmp(want, "present") == 0);
}

static bool nodes_hold(const char *want, const struct condition_state *s,
		       struct strbuf *seen)
{
	bool are_up = s->nodes_up == s->nodes;

	if (!are_up || strcmp(want, "up") == 0) {
		if (seen)
			strbuf_addf(seen, "nodes: %zu of %zu respond", s->nodes_up,
				    s->nodes);
		return are_up;
	}
	if (s->controller < 0 && !s->is_quorum_hidden)
		return quorum_holds("present", s, seen);
	if (s->voters_lost && seen)
		strbuf_addstr(
			seen,
			"nodes: a voter has a new disk, and cannot vote before remove-voter and add-voter");
	if (s->voters_lost)
		return false;
	if (s->voters_behind && seen)
		strbuf_addf(seen, "nodes: %zu %s behind the active controller",
			    s->voters_behind,
			    s->voters_behind == 1 ? "voter is" : "voters are");
	return !s->voters_behind && partitions_hold("isr", "full", s, seen);
}

bool condition_holds_in(const char *kind, const char *want,
			const struct condition_state *state, struct strbuf *seen)
{
	if (strcmp(kind, "isr") == 0 || strcmp(kind, "leaders") == 0)
		return partitions_hold(kind, want, state, seen);
	if (strcmp(kind, "quorum") == 0)
		return quorum_holds(want, state, seen);
	return strcmp(kind, "nodes") == 0 && nodes_hold(want, state, seen);
}

enum failover_stage condition_settling_in(const struct condition_state *state)
{
	enum failover_stage found = FAILOVER_IS_OVER;

	if (state->controller < 0 && !state->is_quorum_hidden)
		return state->can_elect || state->is_leader_resigning
			       ? FAILOVER_GOES_ON
			       : FAILOVER_LEFT_DEGRADED;
	if (!state->any_broker_responds)
		return state->has_no_broker ? FAILOVER_LEFT_DEGRADED : FAILOVER_GOES_ON;
	for (size_t i = 0; i < state->n_partitions; i++) {
		const struct condition_partition *p = &state->partitions[i];

		if (p->has_leader && p->silent_in_sync)
			return FAILOVER_GOES_ON;
		if (!p->has_leader || p->is_below_min_isr)
			found = FAILOVER_LEFT_DEGRADED;
	}
	return found;
}

bool settling_awaits(const struct phase_plan *phase, const struct workload_plan *w)
{
	return !phase->until.kind && workload_measurable(w) &&
	       operation_targets(workload_operation(w)) != TARGETS_NODES;
}

/* ---- the state by a view ---- */

static bool condition_node_responds(const struct view *v, int32_t id, enum side side)
{
	return view_responds(v, id, side) == TRUTH_YES;
}

/* The broker of a combined node starts after its controller. */
static bool node_is_up(const struct view *v, int32_t id)
{
	const struct node_view *n = view_node(v, id);

	if (!n ||
	    ((n->roles & ROLE_BROKER) && !condition_node_responds(v, id, SIDE_BROKER)))
		return false;
	return !(n->roles & ROLE_CONTROLLER) ||
	       ((n->roles & ROLE_BROKER) && n->is_hidden[SIDE_CONTROLLER]) ||
	       condition_node_responds(v, id, SIDE_CONTROLLER);
}

/* In a dynamic quorum a controller need not be a voter: the active one says which are. */
static bool voter_is_behind(const struct view *v, int32_t controller, int32_t id)
{
	const struct node_view *active = view_node(v, controller);

	for (size_t i = 0; active && i < active->n_voters; i++)
		if (active->voters[i].id == id)
			return ids_has(&active->voters_behind, id) ||
			       view_voter_lag(v, controller, id) != 0;
	return false;
}

static struct condition_partition condition_partition_of(const struct condition_world *w,
							 const struct partition_view *p)
{
	const struct view *v = w->view;
	struct condition_partition out = {
		.has_leader = p->leader >= 0,
		.leader_responds = condition_node_responds(v, p->leader, SIDE_BROKER),
		.leader_is_preferred = partition_has_preferred_leader(p),
		.replicas = p->replicas.len,
		.in_sync = p->isr.len};

	for (size_t i = 0; i < p->replicas.len; i++)
		out.responding += condition_node_responds(v, p->replicas.id[i],
							  SIDE_BROKER);
	for (size_t i = 0; i < p->isr.len; i++)
		out.silent_in_sync += !condition_node_responds(v, p->isr.id[i],
							       SIDE_BROKER);
	out.is_below_min_isr = w->settings &&
			       (int64_t)p->isr.len <
				       topic_min_isr_at(w->settings, p->topic,
							p->replicas.len, w->now_ns)
					       .value;
	return out;
}

/* A broker is asked for the registered brokers after its partitions. */
static bool any_broker_has_reported(const struct view *v)
{
	for (size_t i = 0; i < v->len; i++)
		if (v->nodes[i].answers[SIDE_BROKER] && v->nodes[i].unfenced.len)
			return true;
	return false;
}

/* The caller frees its partitions. */
static struct condition_state condition_state_of(const struct condition_world *w)
{
	const struct quorum_answer quorum = view_quorum(w->view, w->now_ns);
	struct condition_state s = {.any_broker_responds = view_knows_partitions(w->view),
				    .has_no_broker = true,
				    .can_elect = quorum.can_elect,
				    .voters_lost = w->view->lost_voters.len,
				    .is_quorum_hidden = w->view->is_quorum_relayed &&
							!w->view->n_voters};
	size_t len;
	const struct partition_view **all = view_partitions(w->view, &len);

	s.has_no_topics = w->may_have_no_topics && !len &&
			  any_broker_has_reported(w->view);
	s.controller = view_controller(w->view, w->now_ns, &s.epoch);
	s.is_controller_unknown = quorum.has_controller == TRUTH_UNKNOWN;
	s.is_leader_resigning = view_awaits_resignation(w->view, w->now_ns);
	for (size_t i = 0; i < w->topology->len; i++) {
		const struct node *n = &w->topology->nodes[i];

		if (w->absent && ids_has(w->absent, n->id))
			continue;
		s.nodes++;
		s.has_no_broker &= !(n->roles & ROLE_BROKER) ||
				   view_responds(w->view, n->id, SIDE_BROKER) == TRUTH_NO;
		s.nodes_up += node_is_up(w->view, n->id);
		s.voters_behind += voter_is_behind(w->view, s.controller, n->id);
	}
	for (size_t i = 0; w->plan && i < w->plan->n_topics; i++)
		s.planned += (size_t)w->plan->topics[i].partitions;
	s.partitions = xcalloc(len + 1, sizeof(*s.partitions));
	for (size_t i = 0; i < len; i++)
		if (!w->plan || !w->plan->n_topics || plan_topic(w->plan, all[i]->topic))
			s.partitions[s.n_partitions++] = condition_partition_of(w,
										all[i]);
	free(all);
	return s;
}

bool condition_holds(const char *kind, const char *want, const struct condition_world *w,
		     struct strbuf *seen)
{
	struct condition_state s = condition_state_of(w);
	bool holds = condition_holds_in(kind, want, &s, seen);

	free(s.partitions);
	return holds;
}

enum failover_stage condition_settling(const struct condition_world *w)
{
	struct condition_state s = condition_state_of(w);
	enum failover_stage found;

	/* Where no wait makes the controller known, the partitions show the failover. */
	s.is_quorum_hidden |= s.can_elect && view_hides_voters(w->view);
	found = condition_settling_in(&s);
	free(s.partitions);
	return found;
}

bool condition_reassignments_are_done(struct cluster *c, struct strbuf *seen)
{
	constexpr int64_t answer_ns = 5 * NS_PER_S;
	bool is_reassigning = true;
	struct err why = {};

	if (admin_is_reassigning(c, nullptr, -1, answer_ns, &is_reassigning, &why) < 0) {
		strbuf_addstr(seen, why.msg);
		return false;
	}
	if (is_reassigning)
		strbuf_addstr(
			seen,
			"a reassignment is in progress; one of its brokers may be down or slow");
	else
		strbuf_addstr(seen, "no reassignment is in progress");
	return !is_reassigning;
}

/* ---- between the steps of a rolling restart ---- */

bool condition_quorum_spares(int32_t node, const struct condition_world *w,
			     struct strbuf *seen)
{
	const struct view *v = w->view;
	const struct node_view *active = view_node(v,
						   view_controller(v, w->now_ns, NULL));
	size_t others = 0;

	if (!view_is_voter(v, node))
		return true;
	for (const struct node_view *n = v->nodes; n < v->nodes + v->len; n++)
		others += n->id != node && view_is_voter(v, n->id) &&
			  view_responds(v, n->id, SIDE_CONTROLLER) != TRUTH_NO &&
			  !ids_has(&v->lost_voters, n->id) &&
			  (active ? !ids_has(&active->voters_behind, n->id)
				  : view_hides_voters(v));
	strbuf_addf(seen, "without it %zu of %zu voters keep up, which is no majority",
		    others, v->n_voters);
	return quorum_allows_restart(v->n_voters, others);
}

/* After a change of the leader, the other voters have to catch up, too. */
static bool voters_have_caught_up(const struct view *v, int64_t now_ns,
				  struct strbuf *seen)
{
	const struct node_view *active = view_node(v, view_controller(v, now_ns, NULL));

	/* A combined node serves clients only when it has the metadata log. */
	if (!active && view_hides_voters(v))
		return true;
	if (!active) {
		strbuf_addstr(seen, "no active controller is seen");
		return false;
	}
	for (size_t i = 0; i < active->voters_behind.len; i++) {
		int32_t id = active->voters_behind.id[i];

		if (ids_has(&v->lost_voters, id) ||
		    view_responds(v, id, SIDE_CONTROLLER) == TRUTH_NO)
			continue;
		strbuf_addf(seen, "voter %d has not caught up", id);
		return false;
	}
	return true;
}

static bool node_is_in_its_isrs(const struct view *v, int32_t id, struct strbuf *seen)
{
	size_t len, i = 0;
	const struct partition_view **all = view_partitions(v, &len);

	while (i < len && (!ids_has(&all[i]->replicas, id) || ids_has(&all[i]->isr, id)))
		i++;
	if (i < len)
		strbuf_addf(seen, "it is not in the ISR of %s/%d", all[i]->topic,
			    all[i]->partition);
	free(all);
	return i == len;
}

bool condition_node_is_back(int32_t node, const struct condition_world *w,
			    struct strbuf *seen)
{
	struct condition_world topics = *w;

	topics.may_have_no_topics = true;
	if (!condition_holds("isr", "full", &topics, seen))
		return false;
	strbuf_clear(seen);
	if (!node_is_up(w->view, node)) {
		strbuf_addstr(seen, "it does not respond");
		return false;
	}
	return node_is_in_its_isrs(w->view, node, seen) &&
	       (!view_is_voter(w->view, node) ||
		voters_have_caught_up(w->view, w->now_ns, seen));
}
