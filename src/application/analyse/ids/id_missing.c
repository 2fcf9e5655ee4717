/* id_missing.c - why a stage may lack an id that is not lost. */
#include "application/analyse/ids/id_lookup.h"

#include "application/analyse/clients/poisoned.h"

struct missing_id_case {
	const struct id_lookup *t;
	const struct scheduled_record *r;
	size_t stage;
	/* lookup_dead_letter() */
	enum id_fate as_letter;
};

bool request_precedes_fault(const struct findings *f, const struct scheduled_record *r)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].is_fault && !(f->actions[i].traits & ACTION_POISONS) &&
		    r->sent_ns < f->actions[i].requested_ns)
			return true;
	return false;
}

bool request_was_wiped(const struct id_lookup *t, const struct scheduled_record *r,
		       size_t stage)
{
	const struct stage_plan *s = &t->plan->arrives[stage];

	return s->role == STAGE_KEEPS && s->kind != STAGE_TOPIC && s->kind != STAGE_LOG &&
	       t->first_sent_ns[stage] > ns_max(r->sent_ns, t->f->first_fault_ns);
}

bool request_may_be_purged(const struct id_lookup *t, const struct scheduled_record *r,
			   size_t stage)
{
	return t->purged_ns[stage] && r->sent_ns < t->purged_ns[stage];
}

/* ---- the id may be elsewhere ---- */

/* The reader gave the record up, and wrote it to a place such as orders-dlt. */
static bool id_is_dead_letter(const struct missing_id_case *x)
{
	return x->as_letter == FATE_SET_ASIDE;
}

/* Two readers lack the id, and there is only one dead letter, which may be that of either. */
static bool id_is_dead_letter_of_some_reader(const struct missing_id_case *x)
{
	return x->as_letter == FATE_MAYBE_SET_ASIDE;
}

/* The id is in a topic such as failed-orders, and only the name suggests that this holds dead letters. */
static bool id_is_in_unproven_topic(const struct missing_id_case *x)
{
	return x->as_letter == FATE_IN_UNPROVEN_TOPIC;
}

/* A topic beside the path could not be read, and may have the id. */
static bool id_may_be_in_unread_topic(const struct missing_id_case *x)
{
	return x->t->unread_beside != NULL;
}

/* ---- the id may still come ---- */

/* A topic to which the requests are written directly gets nothing from a reader. */
static bool stage_may_need_reader(const struct missing_id_case *x)
{
	return stage_parent(x->t->plan, x->stage) != FROM_REQUEST ||
	       x->t->plan->arrives[x->stage].kind != STAGE_TOPIC;
}

/* The id is in a topic, and a group has not committed it yet. */
static bool id_is_uncommitted(const struct missing_id_case *x)
{
	return stage_may_need_reader(x) && x->t->is_uncommitted[x->r->seq];
}

/* The same after a reader has stopped at the poison record, and no other fault came after the request. */
static bool id_is_uncommitted_behind_poison(const struct missing_id_case *x)
{
	return id_is_uncommitted(x) && x->t->horizon_ns != INT64_MAX &&
	       !request_precedes_fault(x->t->f, x->r);
}

/* A reader stopped at the poison record, with the id still in its hands or in its backlog. */
static bool id_is_beyond_poison_horizon(const struct missing_id_case *x)
{
	return stage_may_need_reader(x) && x->r->sent_ns >= x->t->horizon_ns;
}

/* When the last of the readers that began before the faults first fetched; INT64_MAX: the capture does not show one. */
static int64_t readers_started_ns(const struct findings *f)
{
	int64_t last_ns = NEVER;

	for (size_t i = 0;
	     f->capture && findings_have_fault(f) && i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		if (c->fetches && c->produces)
			return INT64_MAX;
		if (c->fetches && c->first_success_ns < f->first_fault_ns)
			last_ns = ns_max(last_ns, c->first_success_ns);
	}
	return last_ns == NEVER ? INT64_MAX : last_ns;
}

/* The request came while the application started, and a reader with auto.offset.reset=latest began behind it. An id that
 * the stage had before the first fault was not missed in that way. */
static bool id_precedes_reader(const struct missing_id_case *x)
{
	const struct id_lookup *t = x->t;
	const struct stage_plan *s = &t->plan->arrives[x->stage];
	const struct plan *plan = &t->f->run->header.plan;
	int64_t earliest_ns = x->r->sent_ns - ID_REACHES_READER_NS;

	if (!stage_may_need_reader(x) || !plan->tests_application ||
	    x->r->sent_ns >= t->f->phases[plan->start_phase].end_ns ||
	    earliest_ns >= t->first_sent_ns[x->stage])
		return false;
	if (s->role == STAGE_KEEPS)
		return x->r->seq < s->whole_from;
	return !t->purged_ns[x->stage] && earliest_ns < readers_started_ns(t->f);
}

/* ---- a log may lack the line of an id that was processed ---- */

static bool stage_is_log(const struct missing_id_case *x)
{
	return x->t->plan->arrives[x->stage].kind == STAGE_LOG;
}

/* The stage has no id of a later request. Request 8 can be stored before request 7 while 7 is unanswered, so "later" means
 * after the response. */
static bool id_is_among_last(const struct missing_id_case *x)
{
	return ns_max(x->r->sent_ns, x->r->done_ns) > x->t->last_sent_ns[x->stage];
}

/* The run has recorded why lines may be missing, such as a kill that emptied the buffer of the output. */
static bool log_has_known_gap(const struct missing_id_case *x)
{
	return stage_is_log(x) && x->t->events[x->stage] && x->t->events[x->stage]->text;
}

/* The reader may print its line after its commit, and the log lacks at most one id for each end of the reader. */
static bool log_may_be_printed_late(const struct missing_id_case *x)
{
	return stage_is_log(x) && x->t->may_print_late[x->stage];
}

/* A Docker daemon was killed. It may have lost lines, or have rotated the log while kchaos could not follow it. */
static bool log_lost_its_daemon(const struct missing_id_case *x)
{
	return stage_is_log(x) && findings_have_action(x->t->f, ACTION_KILLS_DAEMON);
}

/* Another service or program has been in a group of the reader, and may have got the record. */
static bool log_is_of_one_member(const struct missing_id_case *x)
{
	const struct capture_findings *all = x->t->f->capture;
	const char *origin = x->t->plan->arrives[x->stage].target;

	for (size_t i = 0; stage_is_log(x) && all && i < all->n_clients; i++)
		for (size_t k = 0; k < all->n_clients; k++) {
			const struct captured_client *own = &all->clients[i],
						     *other = &all->clients[k];

			if (own->n_groups && client_origin(own) && client_origin(other) &&
			    strcmp(client_origin(own), origin) == 0 &&
			    strcmp(client_origin(other), origin) != 0 &&
			    captured_is_member(other, own->groups[0].name))
				return true;
		}
	return false;
}

/* The log has no later id, so it may have ended, or its last lines may wait in a buffer. */
static bool log_may_have_ended(const struct missing_id_case *x)
{
	return stage_is_log(x) && id_is_among_last(x);
}

/* ---- the stage may have removed the id, or be behind ---- */

/* The topic was deleted and created again after the request. */
static bool topic_was_recreated(const struct missing_id_case *x)
{
	return x->r->sent_ns < x->t->recreated_ns[x->stage];
}

/* The table lacks its oldest ids, as an outbox does that is cleaned once a minute, or others that it once had. */
static bool table_may_be_purged(const struct missing_id_case *x)
{
	return request_may_be_purged(x->t, x->r, x->stage);
}

/* Compaction has removed records of the topic. */
static bool topic_was_compacted(const struct missing_id_case *x)
{
	return x->t->is_compacted[x->stage];
}

/* The stage still got other data at the end. Such a backlog holds up the last ids only. */
static bool stage_is_busy(const struct missing_id_case *x)
{
	const struct event *ev = x->t->events[x->stage];

	return ev && ev->foreign > 0 && id_is_among_last(x);
}

/* No later id has overtaken it. The application may collect records until it has enough for a batch. */
static bool id_may_wait_in_writer(const struct missing_id_case *x)
{
	return x->r->outcome == OUTCOME_ACKED && x->t->plan->ask != OPERATION_RECORD &&
	       !stage_may_need_reader(x) && id_is_among_last(x);
}

/* The table before the topic still has the row of an accepted request, and may be an outbox that tries again later. */
static bool row_may_await_retry(const struct missing_id_case *x)
{
	const struct id_lookup *t = x->t;
	const int parent = stage_parent(t->plan, x->stage);
	const struct stage_plan *before;

	if (x->r->outcome != OUTCOME_ACKED || parent == FROM_REQUEST ||
	    t->plan->arrives[x->stage].kind != STAGE_TOPIC)
		return false;
	before = &t->plan->arrives[parent];
	return before->kind == STAGE_TABLE && t->counts[x->r->seq][parent] &&
	       !(before->is_role_given && before->role == STAGE_KEEPS);
}

/* The project has a second Kafka, which kchaos does not read. A mirror may have left the id there. */
static bool id_may_wait_in_other_kafka(const struct missing_id_case *x)
{
	const struct id_lookup *t = x->t;

	return replacement_has(&t->f->run->header.replacement, REPLACED_OTHER_KAFKA,
			       NULL) &&
	       (t->plan->ask != OPERATION_RECORD || stage_may_need_reader(x));
}

static const struct missing_id_rule missing_id_rules[] = {
	{RULE(id_is_dead_letter, "design-dead-letters"), FATE_SET_ASIDE},
	{RULE(id_is_dead_letter_of_some_reader, "stores-second-group, edited"),
	 FATE_MAYBE_SET_ASIDE},
	{RULE(id_is_in_unproven_topic, "stores-dead-letters, edited"),
	 FATE_IN_UNPROVEN_TOPIC},
	{RULE(id_may_be_in_unread_topic, "documents-mongo-correct, edited"),
	 FATE_UNKNOWN},
	{RULE(id_is_uncommitted_behind_poison, "spring-bugs, edited"),
	 FATE_BEHIND_POISON},
	{RULE(id_is_uncommitted, "documents-mongo-correct, edited"), FATE_ON_ITS_WAY},
	{RULE(id_is_beyond_poison_horizon, "streams-bugs"), FATE_BEHIND_POISON},
	{RULE(id_precedes_reader, "documents-mongo-correct, edited"), FATE_BEFORE_START},
	{RULE(log_has_known_gap, "documents-mongo-correct, edited"), FATE_UNLOGGED},
	{RULE(log_may_be_printed_late, "documents-mongo-correct, edited"), FATE_UNLOGGED},
	{RULE(log_lost_its_daemon, "documents-mongo-correct, edited"), FATE_UNLOGGED},
	{RULE(log_is_of_one_member, "documents-mongo-correct, edited"), FATE_UNLOGGED},
	{RULE(log_may_have_ended, "documents-mongo-correct, edited"), FATE_UNLOGGED},
	{RULE(topic_was_recreated, "documents-mongo-correct, edited"), FATE_EXCUSED,
	 CODE_STAGE_UNREAD, MSG_ARRIVAL_RECREATED},
	{RULE(table_may_be_purged, "design-outbox, edited"), FATE_EXCUSED,
	 CODE_ROLE_UNKNOWN, MSG_ARRIVAL_PURGED},
	{RULE(topic_was_compacted, "documents-mongo-correct, edited"), FATE_EXCUSED,
	 CODE_STAGE_UNREAD, MSG_ARRIVAL_COMPACTED},
	{RULE(stage_is_busy, "documents-mongo-correct, edited"), FATE_EXCUSED,
	 CODE_NOT_DRAINED, MSG_ARRIVAL_BUSY},
	{RULE(id_may_wait_in_writer, "documents-mongo-correct, edited"), FATE_EXCUSED,
	 CODE_NOT_DRAINED, MSG_ARRIVAL_MAY_BE_HELD},
	{RULE(row_may_await_retry, "late-outbox"), FATE_EXCUSED, CODE_ROLE_UNKNOWN,
	 MSG_ARRIVAL_MAY_WAIT},
	{RULE(id_may_wait_in_other_kafka, "documents-mongo-correct, edited"),
	 FATE_EXCUSED, CODE_STAGE_UNREAD, MSG_ARRIVAL_OTHER_KAFKA},
	{OTHERWISE, FATE_LOST},
};
const struct judge_rule_table missing_id_rule_table = RULE_TABLE(missing_id_rules);

const struct missing_id_rule *lookup_missing(const struct id_lookup *t,
					     const struct scheduled_record *r,
					     size_t stage)
{
	const struct missing_id_case x = {t, r, stage,
					  lookup_dead_letter(t, r->seq, stage)};
	const struct missing_id_rule *row = missing_id_rules;

	while (RULE_PASSES(t->f, row, &x))
		row++;
	return row;
}
