/* client_exits.c - what it means that a process of the application ended with an error. */
#include "application/analyse/clients/client_returns.h"

#include "application/analyse/clients/poisoned.h"
#include "base/str.h"
#include "model/kafka/log_format.h"
#include "model/plan/action.h"
#include "runner/analyse/cluster/exits.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/subject.h"

/* librdkafka warns of unsent records whatever has ended the program. */
static bool exit_line_is_routine(const char *line)
{
	enum line_level level = line ? log_librdkafka_level(line) : LINE_HAS_NO_LEVEL;

	return level == LINE_IS_INFO || level == LINE_IS_WARNING;
}

/* A stack trace does not count, because it passes through the client whatever has failed. Its lines are indented, except
 * those after Go's "panic: ". */
bool exit_mentions_kafka(const struct exit_finding *x)
{
	const char *last = x->last_message && !exit_line_is_routine(x->last_message)
				   ? x->last_message
				   : x->cause;
	bool does = str_mentions(last, "kafka") || str_mentions(last, "broker");

	for (size_t i = 0; i < x->log.len && !(last && str_starts(last, "panic: ")); i++)
		does |= x->log.items[i][0] != ' ' &&
			!exit_line_is_routine(x->log.items[i]) &&
			str_mentions(x->log.items[i], "kafka");
	return does;
}

static bool exit_is_during(const struct findings *f, const struct exit_finding *x,
			   unsigned traits)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		/* One that consists of other actions is no fault itself. */
		const struct span s = a->is_fault ? a->in_effect
						  : (struct span){a->requested_ns,
								  a->done_ns};

		if (a->traits & traits && x->at_ns >= s.from_ns &&
		    x->at_ns - CLIENT_REACTS_NS <= s.to_ns)
			return true;
	}
	return false;
}

struct exit_case {
	const struct findings *f;
	/* one client of the process */
	const struct application_client *c;
	const struct exit_finding *exit;
};

/* ---- the kind of an exit ---- */

/* The process ended before the first fault, for example because a variable was not set. */
static bool exit_is_early(const struct exit_case *x)
{
	return x->exit->at_ns < x->f->first_fault_ns;
}

/* The program never reached the cluster, so its end says nothing about how it handles errors. */
static bool exit_is_of_wrong_address(const struct exit_case *x)
{
	SCOPED(text_free) char *tried = exit_foreign_addresses(x->f, x->exit);

	return tried != NULL;
}

/* A signal that kchaos did not send has ended the process, such as that of the user's `docker kill`. */
static bool exit_is_from_outside(const struct exit_case *x)
{
	return x->exit->from_outside;
}

/* The process ended at an error that no retry can fix, such as a refused commit or a fatal one of its client, and Docker
 * started it again. That is a way to lose nothing. */
static bool exit_is_restart_after_refusal(const struct exit_case *x)
{
	return x->exit->started_ns != NEVER &&
	       (log_line_ends_client(x->exit->cause) ||
		exit_is_during(x->f, x->exit,
			       ACTION_FAILS_DATABASE | ACTION_REFUSES_WRITES |
				       ACTION_PAUSES_APPLICATION));
}

/* The log mentions Kafka, but the database was failing. A client may wrap that error, as in KafkaJSNonRetriableError. */
static bool exit_may_wrap_database_error(const struct exit_case *x)
{
	return exit_mentions_kafka(x->exit) &&
	       exit_is_during(x->f, x->exit, ACTION_FAILS_DATABASE);
}

/* The process is no client, and its log does not mention Kafka: a database, for example. */
static bool exit_is_of_bystander(const struct exit_case *x)
{
	return !x->c->seen && !exit_mentions_kafka(x->exit);
}

/* The process is a client, but its log does not mention Kafka. So Kafka is not named as the cause. */
static bool exit_is_silent_about_kafka(const struct exit_case *x)
{
	return !exit_mentions_kafka(x->exit);
}

static const struct exit_rule {
	struct judge_rule rule;
	bool (*holds)(const struct exit_case *x);
	enum problem_kind kind;
	/* The sentence around the exit; MSG_COUNT: none. */
	enum msg_id message;
	/* as in struct client_problem */
	bool is_risk, is_outside_kafka;
} exit_rules[] = {
	{RULE(exit_is_of_wrong_address, "unknown-port"), PROBLEM_EXIT, MSG_COUNT,
	 .is_risk = true},
	{RULE(exit_is_early, "planted-clients, edited"), PROBLEM_EXIT, MSG_COUNT},
	{RULE(exit_is_from_outside, "planted-clients, edited"), PROBLEM_EXIT, MSG_COUNT},
	{RULE(exit_is_restart_after_refusal, "design-outbox, edited"), PROBLEM_CRASH,
	 MSG_APP_CRASH_DURING, .is_risk = true},
	{RULE(exit_may_wrap_database_error, "kafkajs-bugs"), PROBLEM_CRASH,
	 MSG_APP_CRASH_DURING},
	{RULE(exit_is_of_bystander, "planted-clients, edited"), PROBLEM_EXIT,
	 MSG_APP_CRASH_DURING, .is_outside_kafka = true},
	{RULE(exit_is_silent_about_kafka, "planted-clients, edited"), PROBLEM_CRASH,
	 MSG_APP_CRASH_DURING, .is_outside_kafka = true},
	{OTHERWISE, PROBLEM_CRASH, MSG_APP_CRASH},
};
const struct judge_rule_table exit_rule_table = RULE_TABLE(exit_rules);

static const struct exit_rule *exit_rule_of(const struct exit_case *x)
{
	const struct exit_rule *row = exit_rules;

	while (RULE_PASSES(x->f, row, x))
		row++;
	return row;
}

static void client_add_exit(const struct findings *f, struct application_client *c,
			    const struct exit_finding *end)
{
	const struct exit_case x = {f, c, end};
	const struct exit_rule *row = exit_rule_of(&x);
	struct message m = MESSAGE(EXIT_AT, exit_message(f, end),
				   message_when(f, end->at_ns));
	struct client_problem *p;

	if (row->holds == exit_is_of_wrong_address)
		message_append(&m, "; ", MESSAGE_PLAIN(APP_NO_BROKER_REACHED));
	else if (end->cause)
		message_append(&m, "; ", MESSAGE(EXIT_CAUSE, end->cause));
	if (exit_is_early(&x) && exit_mentions_kafka(end) &&
	    f->run->header.replacement.nodes)
		message_append(&m, "; ", MESSAGE_PLAIN(APP_EXIT_ON_REPLACED));
	if (row->message != MSG_COUNT)
		m = MESSAGE_OF(row->message, m);
	p = client_add_problem(c, row->kind, 0, m);
	p->is_risk = row->is_risk;
	p->has_fatal_error = log_line_ends_client(end->cause);
	p->is_outside_kafka = row->is_outside_kafka ||
			      (row->is_risk &&
			       exit_is_during(f, end, ACTION_FAILS_DATABASE));
}

/* ---- exits that are not named ---- */

/* The process died of the poison record, which has its own warning. */
static bool exit_follows_poison(const struct exit_case *x)
{
	return x->c->is_poisoned && x->exit->at_ns >= findings_poison_ns(x->f);
}

/* An earlier exit of the process is named, as in a loop of crashes. A mere warning hides no failure, though, and an
 * accepted exit hides neither a final one nor one of the other kind. */
static bool exit_repeats_named_one(const struct exit_case *x)
{
	for (size_t i = 0; i < x->c->n_problems; i++) {
		const struct client_problem *p = &x->c->problems[i];

		if ((p->kind == PROBLEM_CRASH || p->kind == PROBLEM_EXIT) &&
		    (!p->is_risk || exit_is_restart_after_refusal(x)) &&
		    (!problem_acceptance(x->f, x->c, p) ||
		     (x->exit->started_ns != NEVER && exit_rule_of(x)->kind == p->kind)))
			return true;
	}
	return false;
}

/* The process gave up because its only bootstrap server was down. That is named already. */
static bool exit_is_of_bootstrap(const struct exit_case *x)
{
	return client_has_problem(x->c, PROBLEM_ONE_BOOTSTRAP) &&
	       x->exit->at_ns > client_restarted_ns(x->f, x->c);
}

static const struct unnamed_exit_rule {
	struct judge_rule rule;
	bool (*holds)(const struct exit_case *x);
	bool is_named;
} unnamed_exit_rules[] = {
	{RULE(exit_follows_poison, "kafka-go-bugs"), false},
	{RULE(exit_repeats_named_one, "planted-clients, edited"), false},
	{RULE(exit_is_of_bootstrap, "planted-clients"), false},
	{OTHERWISE, true},
};
const struct judge_rule_table unnamed_exit_rule_table = RULE_TABLE(unnamed_exit_rules);

static bool exit_is_named(const struct exit_case *x)
{
	const struct unnamed_exit_rule *row = unnamed_exit_rules;

	while (RULE_PASSES(x->f, row, x))
		row++;
	return row->is_named;
}

/* The exit becomes a problem of the first client of its process. */
void application_judge_exit(const struct findings *f, struct application *a,
			    const struct exit_finding *x)
{
	const char *name = x->program ? x->program
				      : topology_name(&f->run->header.topology, x->node);
	struct application_client *c = NULL;

	if (!x->program && plan_ignores(&f->run->header.plan, name))
		return;
	for (size_t i = a->n_clients; i-- > 0;) {
		if (!exit_is_of_client(x, &a->clients[i]))
			continue;
		c = &a->clients[i];
		if (!exit_is_named(&(struct exit_case){f, c, x}))
			return;
	}
	if (!c) {
		c = application_entry(a, message_text(name ? name : "?"));
		c->service = x->node;
		c->program = x->program;
	}
	client_add_exit(f, c, x);
	if (x->started_ns == NEVER)
		c->comeback = COMEBACK_NO;
}
