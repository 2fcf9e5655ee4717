/* application_returns.c - which clients and groups are asked whether they came back, and in which order. */
#include "application/analyse/clients/client_returns.h"

#include "runner/analyse/cluster/exits.h"

/* ---- clients that the capture has seen ---- */

struct client_case {
	const struct findings *f;
	const struct application *a;
	const struct application_client *c;
	const struct captured_client *seen;
};

/* A writer with acks=0 gets no response that shows a success. A record that it stored after an outage proves its return,
 * unless kchaos had restarted it by then. */
static bool client_is_back_by_records(const struct client_case *x)
{
	return x->seen->first_success_ns == NEVER && !x->seen->fetches &&
	       x->seen->stored_again_ns &&
	       x->seen->last_request_ns > client_restarted_ns(x->f, x->c) &&
	       x->seen->stored_again_ns <
		       client_next_touched_ns(x->f, x->c, x->f->first_fault_ns);
}

/* The client sent requests during the faults, none was seen to succeed, and no other client took its place. */
static bool client_never_succeeded(const struct client_case *x)
{
	return x->seen->first_success_ns == NEVER &&
	       x->seen->last_request_ns > x->f->first_fault_ns &&
	       client_successor_ns(x->a, x->seen, x->seen->last_request_ns) == NEVER;
}

/* The client worked only before the first fault, as one that loads test data, or only after the last phase. */
static bool client_met_no_fault(const struct client_case *x)
{
	return x->seen->first_success_ns == NEVER ||
	       x->seen->first_success_ns >= x->f->end_ns ||
	       (x->seen->last_request_ns <= x->f->first_fault_ns &&
		x->seen->last_success_ns <= x->f->first_fault_ns - STILL_AT_WORK_NS);
}

/* The capture lacks a part of the client's traffic, so a pause may be a gap in the capture. */
static bool client_is_partly_seen(const struct client_case *x)
{
	return x->seen->is_partly_seen;
}

static struct message say_return_unknown(const struct application_client *c)
{
	return MESSAGE(APP_CLIENT, c->name, MESSAGE_PLAIN(APP_RETURN_UNKNOWN));
}

static struct message say_partly_seen(const struct application_client *c)
{
	return MESSAGE(RECOVERED_PARTLY_SEEN, c->name);
}

static const struct client_rule {
	struct judge_rule rule;
	bool (*holds)(const struct client_case *x);
	/* COMEBACK_UNKNOWN has a `doubt`. */
	enum comeback outcome;
	struct message (*doubt)(const struct application_client *c);
} client_rules[] = {
	{RULE(client_is_back_by_records, "kafka-go-bugs"), .outcome = COMEBACK_YES},
	{RULE(client_never_succeeded, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_return_unknown},
	{RULE(client_met_no_fault, "planted-clients, edited"),
	 .outcome = COMEBACK_UNTESTED},
	{RULE(client_is_partly_seen, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_partly_seen},
	/* It came back, unless its bootstrap servers or its pauses show otherwise. */
	{OTHERWISE, .outcome = COMEBACK_YES},
};
const struct judge_rule_table client_rule_table = RULE_TABLE(client_rules);

static void application_judge_client(const struct findings *f, struct application *a,
				     struct application_client *c)
{
	const struct client_case x = {f, a, c, c->seen};
	const struct client_rule *row = client_rules;

	while (RULE_PASSES(f, row, &x))
		row++;
	if (row->outcome == COMEBACK_UNKNOWN)
		client_set_doubt(c, row->doubt(c));
	if (row->outcome == COMEBACK_YES)
		c->comeback = COMEBACK_YES;
	if (row->holds)
		return;
	client_judge_bootstrap(f, a, c);
	client_judge_pauses(f, a, c);
}

/* ---- groups ---- */

/* Members may read different topics. The stall is that of one that is gone, and else of one that kchaos left running. */
static int member_suspicion(const struct findings *f, const struct application_client *c)
{
	if (c->comeback == COMEBACK_NO)
		return 2;
	return client_last_downtime(f, c, f->end_ns).to_ns < f->end_ns;
}

/* A group is judged by its commits, too: a library may go on fetching for an application that takes no more records. */
static void application_judge_group(const struct findings *f, struct application *a,
				    struct watch_finding *g)
{
	struct application_client *c = NULL;

	for (size_t i = 0; i < a->n_clients; i++)
		if (client_is_member(&a->clients[i], g->name) &&
		    (!c || member_suspicion(f, &a->clients[i]) > member_suspicion(f, c)))
			c = &a->clients[i];
	if (!c)
		c = application_entry(a, watch_name(g));
	if (c->comeback == COMEBACK_UNTESTED && g->comeback == COMEBACK_YES &&
	    g->moved_ns != NEVER && g->moved_ns > f->first_fault_ns)
		c->comeback = COMEBACK_YES;
	for (size_t i = 0; i < g->n_stalls; i++) {
		struct outage o = g->stalls[i];

		if (o.open)
			o.to_earliest_ns = o.to_ns = f->end_ns;
		client_judge_outage(f, c, &o, g);
	}
	/* The group gets the result of its member, whose exit and session timeout are known, too. */
	if (g->unended && g->is_seen_at_end)
		g->comeback = c->comeback == COMEBACK_NO ? COMEBACK_NO : COMEBACK_UNKNOWN;
}

/* ---- a Kafka that kchaos has replaced ---- */

/* A service may need what only the file's own Kafka has, such as its schema registry. Whether it comes back is then unknown. */
static const struct judge_rule replaced_kafka_rules[] = {
	{"service_lacks_its_kafka", "kafkajs-bugs, edited"}};
const struct judge_rule_table replaced_kafka_rule_table = RULE_TABLE(
	replaced_kafka_rules);

/* Records that the client has lost or duplicated stay its own problem. */
static void client_excuse(const struct findings *f, struct application_client *c)
{
	struct message excuse = service_excuse(f, c->service);
	size_t kept = 0;

	if (!excuse.en)
		return;
	for (size_t i = 0; i < c->n_problems; i++)
		if (problem_anomaly(c->problems[i].kind) != ANOMALY_NO_RECOVERY)
			c->problems[kept++] = c->problems[i];
	c->is_excused = kept < c->n_problems || c->comeback >= COMEBACK_UNKNOWN;
	c->n_problems = kept;
	if (!c->is_excused)
		return;
	c->doubt = excuse;
	c->comeback = COMEBACK_UNKNOWN;
	for (size_t i = 0; i < f->n_watches; i++)
		if (f->watches[i].is_group && f->watches[i].comeback == COMEBACK_NO &&
		    client_is_member(c, f->watches[i].name))
			f->watches[i].comeback = COMEBACK_UNKNOWN;
}

void find_client_returns(const struct findings *f, struct application *a)
{
	for (size_t i = 0; i < a->n_clients; i++)
		if (a->clients[i].seen)
			application_judge_client(f, a, &a->clients[i]);
	for (size_t i = 0; findings_have_fault(f) && i < f->n_watches; i++) {
		struct watch_finding *g = &f->watches[i];

		if (g->is_group && g->is_active && g->is_measured &&
		    !group_is_ignored(f, g->name))
			application_judge_group(f, a, g);
	}
	for (size_t i = 0; i < f->n_exits; i++) {
		const struct exit_finding *x = &f->exits[i];

		if (x->exit_code != 0 && (x->program || is_aux_service(x->node)))
			application_judge_exit(f, a, x);
	}
	for (size_t i = 0; rule_is_in_force(f, replaced_kafka_rules) && i < a->n_clients;
	     i++)
		client_excuse(f, &a->clients[i]);
}
