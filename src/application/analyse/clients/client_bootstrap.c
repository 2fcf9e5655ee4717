/* client_bootstrap.c - whether a client that kchaos has restarted knows more than one broker. */
#include "application/analyse/clients/client_returns.h"

struct bootstrap_case {
	const struct findings *f;
	const struct application *a;
	const struct application_client *c;
	int64_t restarted_ns;
	/* Its very first connection, which is the one to a bootstrap server; the first one after the restart, or NULL. */
	const struct client_connection *first, *next;
	/* From the restart on, the time for which the broker of `first` was down. */
	struct span away;
};

/* The capture began later than the client's first connection, which may therefore be one to any leader. */
static bool bootstrap_was_not_seen(const struct bootstrap_case *x)
{
	return !x->first->is_start_seen;
}

/* kchaos has replaced the file's Kafka, so the client cannot know the other nodes. */
static bool bootstrap_is_of_replaced_kafka(const struct bootstrap_case *x)
{
	return x->f->run->header.replacement.nodes;
}

/* The client began with another broker this time, and did not wait for the first one. */
static bool client_reached_other_broker(const struct bootstrap_case *x)
{
	return x->next && x->next->node != x->first->node &&
	       (!span_ns(x->away) || x->next->opened_ns < x->away.to_ns);
}

/* The process did connect while the broker was down, but with another client id, such as one that holds its PID. */
static bool successor_reached_other_broker(const struct bootstrap_case *x)
{
	int64_t successor_ns = client_successor_ns(x->a, x->c->seen, x->restarted_ns);

	return successor_ns != NEVER && successor_ns < x->away.to_ns;
}

/* The process ended while the broker was down, but its log names another cause, such as its database. */
static bool start_failed_outside_kafka(const struct bootstrap_case *x)
{
	const struct exit_finding *end = client_exit_in(x->f, x->c, x->away);

	return end && !exit_mentions_kafka(end);
}

/* The broker was up at the restart. Or the process may still have been starting when it returned: the process had little
 * more time than its first start took, or then came by another broker. */
static bool broker_was_back_in_time(const struct bootstrap_case *x)
{
	int64_t first_start_ns = x->first->opened_ns - client_started_ns(x->f, x->c);

	if (!span_ns(x->away))
		return true;
	return !client_exit_in(x->f, x->c, x->away) &&
	       ((x->next && x->next->node != x->first->node) ||
		span_ns(x->away) <= first_start_ns + SLOWER_START_NS);
}

static const struct bootstrap_rule {
	struct judge_rule rule;
	bool (*holds)(const struct bootstrap_case *x);
	enum truth knows_several;
} bootstrap_rules[] = {
	{RULE(bootstrap_was_not_seen, "planted-clients, edited"), TRUTH_UNKNOWN},
	{RULE(bootstrap_is_of_replaced_kafka, "planted-clients, edited"), TRUTH_UNKNOWN},
	{RULE(client_reached_other_broker, "planted-clients"), TRUTH_YES},
	{RULE(successor_reached_other_broker, "planted-clients, edited"), TRUTH_UNKNOWN},
	{RULE(start_failed_outside_kafka, "planted-clients, edited"), TRUTH_UNKNOWN},
	{RULE(broker_was_back_in_time, "planted-clients, edited"), TRUTH_UNKNOWN},
	{OTHERWISE, TRUTH_NO},
};
const struct judge_rule_table bootstrap_rule_table = RULE_TABLE(bootstrap_rules);

/* Its first connection after an instant, or NULL. */
static const struct client_connection *client_connection_after(
	const struct captured_client *seen, int64_t after_ns)
{
	for (size_t i = 0; i < seen->n_connections; i++)
		if (seen->connections[i].opened_ns > after_ns)
			return &seen->connections[i];
	return NULL;
}

void client_judge_bootstrap(const struct findings *f, const struct application *a,
			    struct application_client *c)
{
	struct bootstrap_case x = {.f = f,
				   .a = a,
				   .c = c,
				   .restarted_ns = client_restarted_ns(f, c),
				   .first = c->seen->connections};
	const struct bootstrap_rule *row = bootstrap_rules;

	if (x.restarted_ns == NEVER || !c->seen->n_connections ||
	    x.first->opened_ns > x.restarted_ns)
		return;
	x.next = client_connection_after(c->seen, x.restarted_ns);
	x.away = node_absence_at(f, x.first->node, x.restarted_ns);
	while (RULE_PASSES(f, row, &x))
		row++;
	c->is_bootstrap_tried = row->knows_several != TRUTH_UNKNOWN;
	if (row->knows_several == TRUTH_NO)
		client_add_problem(
			c, PROBLEM_ONE_BOOTSTRAP, 0,
			MESSAGE(APP_ONE_BOOTSTRAP,
				topology_name(&f->run->header.topology, x.first->node),
				message_duration(span_ns(x.away))));
}
