/* sim_quorum.c - which node is the active controller. */
#include "predict/simulation/simulation.h"

static bool sim_votes(const struct simulation *s, int node)
{
	const struct sim_node *n = &s->nodes[node];

	return n->is_voter && n->process == PROCESS_RUNNING && s->now_ns >= n->votes_ns;
}

/* RULE_MAJORITY */
static bool sim_has_majority(const struct simulation *s, int candidate)
{
	size_t votes = 0;

	for (int i = 0; i < s->n_nodes; i++)
		votes += sim_votes(s, i) && sim_linked(s, candidate, i);
	return votes >= quorum_majority(topology_voters(s->topology));
}

static int sim_candidates(const struct simulation *s, int *out)
{
	int n = 0;

	for (int i = 0; i < s->n_nodes; i++)
		if (sim_votes(s, i) && sim_has_majority(s, i))
			out[n++] = i;
	return n;
}

static void sim_lose_controller(struct simulation *s)
{
	const struct sim_node *n = &s->nodes[s->controller];
	int candidates[SIM_NODES_MAX];
	bool any_votes = false;

	s->former_controller = s->elected_controller = s->controller;
	s->controller = NO_INDEX;
	s->lost_ns = s->changed_ns = s->now_ns;
	s->elected_ns = NEVER;
	s->had_majority = true;
	s->left_orderly = n->process == PROCESS_EXITED && n->ended_orderly;
	for (int i = 0; i < s->n_nodes; i++)
		any_votes |= sim_votes(s, i);
	/* It handed over to a voter that cannot lead without a majority either. */
	if (s->left_orderly && any_votes && sim_candidates(s, candidates) == 0)
		s->controller_changes++;
}

static int64_t sim_election_delay(struct simulation *s)
{
	if (!s->had_majority && topology_voters(s->topology) == 1)
		return sim_between(s, 0, 300 * NS_PER_MS);
	if (!s->had_majority) {
		int64_t d = sim_delay(s, RULE_MAJORITY_RETURNS);

		/* A voter with a short log can begin a round, but cannot win it. */
		return rng_below(&s->rng, 10) < 3 ? d + sim_between(s, 0, 5 * NS_PER_S)
						  : d;
	}
	return sim_delay(s,
			 s->left_orderly ? RULE_CONTROLLER_STOPS : RULE_CONTROLLER_FAILS);
}

void sim_elect_controller(struct simulation *s, int node)
{
	int former = s->former_controller;
	/* The former controller still responds and reports its followers. */
	bool is_told = former != NO_INDEX &&
		       (s->nodes[former].process == PROCESS_RUNNING ||
			s->nodes[former].ended_orderly);

	s->controller = node;
	s->lost_ns = s->elected_ns = NEVER;
	s->left_orderly = false;
	s->controller_changes++;
	s->changed_ns = s->now_ns;
	for (int i = 0; i < s->n_nodes; i++) {
		struct sim_node *n = &s->nodes[i];

		if (is_told)
			n->requests = (struct sim_route){node, NO_INDEX, NEVER};
		/* RULE_SESSIONS_RESTART: a new controller has no record of earlier heartbeats. */
		n->contact_ns = n->is_fenced ? s->now_ns - 2 * s->settings->session_ns
					     : s->now_ns;
	}
}

/* Voters that have lost their log copy it from the controller. If they are a majority, they may
 * elect one of themselves; brokers then find a log that contradicts their own, and end. */
static void sim_metadata_step(struct simulation *s)
{
	size_t lacking = 0;

	for (int i = 0; i < s->n_nodes; i++) {
		struct sim_node *n = &s->nodes[i];

		if (n->lacks_metadata && s->controller != NO_INDEX &&
		    s->controller != i && sim_votes(s, i) &&
		    sim_linked(s, i, s->controller))
			n->lacks_metadata = false;
		lacking += n->is_voter && n->lacks_metadata;
	}
	if (lacking && lacking >= quorum_majority(topology_voters(s->topology)))
		sim_give_up(s,
			    "a majority of the controllers that has lost its metadata");
}

void sim_quorum_step(struct simulation *s)
{
	int candidates[SIM_NODES_MAX], n;

	sim_metadata_step(s);
	if (s->controller != NO_INDEX &&
	    (!sim_votes(s, s->controller) || !sim_has_majority(s, s->controller)))
		sim_lose_controller(s);
	if (s->controller != NO_INDEX)
		return;
	n = sim_candidates(s, candidates);
	if (s->lost_ns != NEVER &&
	    s->now_ns - s->lost_ns <
		    rule_delay(RULE_CONTROLLER_STAYS, s->settings).least_ns)
		for (int i = 0; i < n; i++)
			if (candidates[i] == s->elected_controller) {
				s->controller = candidates[i];
				s->changed_ns = s->now_ns;
				return;
			}
	if (n == 0) {
		s->elected_ns = NEVER;
		s->had_majority = false;
	} else if (s->elected_ns == NEVER) {
		s->elected_ns = s->now_ns + sim_election_delay(s);
		s->had_majority = true;
	} else if (s->now_ns >= s->elected_ns) {
		sim_elect_controller(s, candidates[rng_below(&s->rng, (uint64_t)n)]);
	}
}

bool sim_routed(struct simulation *s, struct sim_route *r)
{
	if (s->controller == NO_INDEX)
		return false;
	if (r->to == s->controller)
		return true;
	if (r->next != s->controller) {
		bool is_gone = r->to != NO_INDEX &&
			       s->nodes[r->to].process == PROCESS_EXITED;

		r->next = s->controller;
		r->next_ns = s->now_ns + (is_gone ? sim_delay(s, RULE_OLD_CONTROLLER)
						  : 200 * NS_PER_MS);
	}
	if (sim_before(s, r->next_ns))
		return false;
	*r = (struct sim_route){s->controller, NO_INDEX, NEVER};
	return true;
}
