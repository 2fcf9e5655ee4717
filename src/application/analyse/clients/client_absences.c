/* client_absences.c - what it means that a client did not end an outage by itself. */
#include "application/analyse/clients/client_returns.h"

#include "application/analyse/clients/poisoned.h"
#include "base/str.h"
#include "model/run/client_habits.h"
#include "runner/analyse/cluster/exits.h"

void client_set_doubt(struct application_client *c, struct message why)
{
	if (c->comeback >= COMEBACK_UNKNOWN)
		return;
	c->comeback = COMEBACK_UNKNOWN;
	c->doubt = why;
}

/* Its writes and its commits are judged one after the other, and the first absence is told. */
static void client_set_gone(struct application_client *c, struct span absence,
			    struct message why)
{
	c->comeback = COMEBACK_NO;
	if (!client_has_problem(c, PROBLEM_NEVER_BACK))
		client_add_problem(c, PROBLEM_NEVER_BACK, 0, why)->absence = absence;
	for (size_t i = 0; i < c->n_problems; i++) {
		struct client_problem *p = &c->problems[i];

		if (p->kind == PROBLEM_NEVER_BACK &&
		    absence.to_ns <= p->absence.from_ns) {
			p->text = why;
			p->absence = absence;
		}
	}
}

/* The longest time that the client was idle without a fault. */
static int64_t client_idle_ns(const struct findings *f,
			      const struct application_client *c)
{
	int64_t longest = 0;

	for (size_t i = 0; c->seen && i < c->seen->n_pauses; i++) {
		const struct client_pause *p = &c->seen->pauses[i];

		if (!p->outage.open && p->outage.may_be_idle && p->outage.action < 0 &&
		    p->outage.to_ns < client_next_touched_ns(f, c, p->outage.from_ns))
			longest = ns_max(longest, p->outage.to_ns - p->outage.from_ns);
	}
	return longest;
}

static int64_t client_session_ns(const struct application_client *c)
{
	int64_t ns = 0;

	for (size_t i = 0; c->seen && i < c->seen->n_groups; i++)
		ns = ns_max(ns, c->seen->groups[i].session_timeout_ms * NS_PER_MS);
	return ns;
}

/* ---- one absence ---- */

/* A part of an outage that lasted until the run ended, or until kchaos stopped or restarted the client. */
struct absence_case {
	const struct findings *f;
	const struct application_client *c;
	/* the one whose offsets show the outage; NULL: the capture does */
	const struct watch_finding *group;
	struct span span;
	/* The part of it that is the client's. It is shorter if the group has resumed its commits in other partitions. */
	struct span own;
	bool may_be_idle;
	/* It began with a restart by kchaos. */
	bool follows_restart;
	/* what its length alone says */
	enum comeback by_length;
	/* The end of the process that explains it, or NULL; when that ended with exit code 0, or NEVER. */
	const struct exit_finding *exit;
	int64_t finished_ns;
};

static bool event_is_commit_in(const struct event *ev, const struct absence_case *x)
{
	return ev->kind == EVENT_OFFSETS && str_is(ev->name, x->group->name) &&
	       ev->at_ns > x->span.from_ns && ev->at_ns < x->span.to_ns;
}

/* NEVER: it has none within the absence. */
static int64_t group_last_commit_ns(const struct absence_case *x)
{
	const struct timeline *t = &x->f->run->timeline;

	for (size_t i = t->len; i-- > 0;)
		if (event_is_commit_in(&t->at[i], x))
			return t->at[i].at_ns;
	return NEVER;
}

/* Kafka may hold a whole group in a rebalance. So a partition's time counts from the commit that ended the group's last silence. */
static struct span absence_own_span(const struct absence_case *x)
{
	const struct timeline *t = &x->f->run->timeline;
	int64_t last_ns = x->span.from_ns;
	struct span own = x->span;

	for (size_t i = 0; x->group && i < t->len; i++) {
		if (!event_is_commit_in(&t->at[i], x))
			continue;
		if (t->at[i].at_ns - last_ns >
		    ns_max(SILENCE_IGNORED_NS, stall_threshold_ns(x->group)))
			own.from_ns = t->at[i].at_ns;
		last_ns = t->at[i].at_ns;
	}
	return own;
}

/* The client was started while its only bootstrap server was down. That is named already. */
static bool absence_is_of_bootstrap(const struct absence_case *x)
{
	return x->follows_restart && client_has_problem(x->c, PROBLEM_ONE_BOOTSTRAP);
}

/* The consumer ended with exit code 0 although its group had lag, as a loop does that takes an error for the end of its input. */
static bool consumer_finished_with_lag(const struct absence_case *x)
{
	return x->finished_ns != NEVER && x->group;
}

/* The same for a member that never commits, and so shows no lag: its topic got further records. */
static bool consumer_finished_before_topic(const struct absence_case *x)
{
	const struct captured_client *seen = x->c->seen;

	if (x->finished_ns == NEVER || !seen || !seen->n_groups ||
	    seen->groups[0].commits)
		return false;
	for (size_t i = 0; i < seen->topics_read.len; i++) {
		const struct watch_finding *t = findings_watch(
			x->f, seen->topics_read.items[i], false);

		if (t && t->moved_ns > x->finished_ns + LEFT_BEHIND_NS)
			return true;
	}
	return false;
}

/* The process ended with exit code 0. A producer of 100 records may simply be done. */
static bool client_finished(const struct absence_case *x)
{
	return x->finished_ns != NEVER;
}

/* The process ended with an error, and nothing started it again. client_exits.c names the crash. */
static bool client_crashed_for_good(const struct absence_case *x)
{
	return x->exit &&
	       (x->exit->started_ns == NEVER || x->exit->started_ns >= x->span.to_ns);
}

/* The client is silent for no longer than it usually is, as between its last commit and the end of the run. */
static bool absence_is_short(const struct absence_case *x)
{
	return x->by_length == COMEBACK_YES;
}

/* No request of the writer failed, so it may have had nothing to write. */
static bool writer_may_be_idle(const struct absence_case *x)
{
	return x->may_be_idle;
}

/* Has one of the group's topics got a record? */
static bool group_got_input(const struct findings *f, const struct watch_finding *g,
			    struct span s)
{
	for (size_t i = 0; i < g->topics.len; i++) {
		const struct watch_finding *t = findings_watch(f, g->topics.items[i],
							       false);

		for (size_t k = 0; t && k < t->n_growth; k++)
			if (t->growth[k].at_ns > s.from_ns &&
			    t->growth[k].at_ns < s.to_ns)
				return true;
	}
	return false;
}

/* The writer passes on what it reads, and its input had dried up, for example because the service before it has crashed. */
static bool writer_had_no_input(const struct absence_case *x)
{
	const struct captured_client *seen = x->c->seen;
	struct span later = {x->span.from_ns + CLIENT_REACTS_NS, x->span.to_ns};
	bool has_group = false;

	for (size_t i = 0; seen && i < seen->n_pauses; i++)
		if (seen->pauses[i].is_of_fetches &&
		    seen->pauses[i].outage.to_ns >= later.to_ns &&
		    seen->pauses[i].outage.from_ns < later.to_ns - READER_SILENCE_NS)
			return false;
	for (size_t i = 0; !x->group && i < x->f->n_watches; i++) {
		const struct watch_finding *g = &x->f->watches[i];

		if (!g->is_group || !g->is_measured || !client_is_member(x->c, g->name))
			continue;
		if (watch_lag_within(g, (struct span){later.to_ns - READER_SILENCE_NS,
						      later.to_ns}) ||
		    group_got_input(x->f, g, later))
			return false;
		has_group = true;
	}
	return has_group;
}

/* The group has no member, because the new process has another group.id, and commits there. */
static bool member_moved_to_new_group(const struct absence_case *x)
{
	const struct captured_client *seen = x->c->seen;
	int64_t left_ns = NEVER;

	for (size_t i = 0; x->group && seen && i < seen->n_groups; i++)
		if (strcmp(seen->groups[i].name, x->group->name) == 0)
			left_ns = ns_max(seen->groups[i].first_join_ns,
					 seen->groups[i].last_commit_ns);
	for (size_t i = 0; left_ns != NEVER && i < seen->n_groups; i++)
		if (seen->groups[i].first_join_ns > left_ns &&
		    seen->groups[i].last_commit_ns > x->span.from_ns)
			return true;
	return false;
}

/* Kafka was not whole for long enough. A member may, for example, still wait for the session of a dead one to expire. */
static bool absence_ended_too_soon(const struct absence_case *x)
{
	return x->by_length == COMEBACK_UNKNOWN;
}

/* Kafka refused the member's attempts to join. A coordinator can hang although its partition has a leader and a full ISR. */
static bool member_was_kept_out(const struct absence_case *x)
{
	enum { COORDINATOR_NOT_AVAILABLE = 15, ATTEMPTS_LEAST = 5 };
	const struct captured_client *seen = x->c->seen;

	for (size_t i = 0; seen && i < seen->n_errors; i++) {
		const struct client_error *e = &seen->errors[i];
		struct span refused = span_within((struct span){e->first_ns, e->last_ns},
						  x->span);

		if (e->code == COORDINATOR_NOT_AVAILABLE && e->count >= ATTEMPTS_LEAST &&
		    strcmp(e->request, "JoinGroup") == 0 && span_ns(refused) &&
		    2 * cluster_whole_ns(x->f, refused) > cluster_whole_ns(x->f, x->span))
			return true;
	}
	return false;
}

/* The reader of a topic such as orders-retry sleeps until its record is due, for up to max.poll.interval.ms. */
static bool reader_may_await_retry(const struct absence_case *x)
{
	const struct captured_client *seen = x->c->seen;

	if (!seen || !seen->n_groups || !seen->topics_read.len ||
	    span_ns(x->span) > seen->groups[0].rebalance_timeout_ms * NS_PER_MS)
		return false;
	for (size_t i = 0; i < seen->topics_read.len; i++)
		if (!topic_is_for_retries(seen->topics_read.items[i]))
			return false;
	return true;
}

static struct message say_consumer_ended(const struct absence_case *x)
{
	return MESSAGE(APP_CONSUMER_ENDED, message_when(x->f, x->finished_ns));
}

static struct message say_finished(const struct absence_case *x)
{
	return MESSAGE(RECOVERED_ENDED, x->c->name, message_when(x->f, x->finished_ns));
}

static struct message say_not_seen(const struct absence_case *x)
{
	return MESSAGE(APP_CLIENT, x->c->name, MESSAGE_PLAIN(APP_RETURN_UNKNOWN));
}

static struct message say_new_group(const struct absence_case *x)
{
	return MESSAGE(RECOVERED_NEW_GROUP, x->c->name, x->group->name);
}

static struct message say_too_soon(const struct absence_case *x)
{
	return MESSAGE(RECOVERED_TOO_SOON, x->c->name,
		       message_duration(cluster_whole_ns(x->f, x->own)));
}

static struct message say_kept_out(const struct absence_case *x)
{
	return MESSAGE(RECOVERED_KEPT_OUT, x->c->name);
}

static struct message say_may_wait(const struct absence_case *x)
{
	return MESSAGE(RECOVERED_MAY_WAIT, x->c->name);
}

static struct message say_never_back(const struct absence_case *x)
{
	struct message since = message_when(x->f, x->span.from_ns);
	struct message whole = message_duration(cluster_whole_ns(x->f, x->own));

	if (x->group && group_last_commit_ns(x) > x->span.from_ns + SILENCE_IGNORED_NS)
		return MESSAGE(APP_PARTITION_NEVER_BACK, x->group->name, since, whole);
	return x->group ? MESSAGE(APP_GROUP_NEVER_BACK, x->group->name, since, whole)
			: MESSAGE(APP_NEVER_BACK, since, whole);
}

static const struct absence_rule {
	struct judge_rule rule;
	bool (*holds)(const struct absence_case *x);
	/* COMEBACK_YES: this absence does not count. */
	enum comeback outcome;
	/* The doubt, or the problem. NULL: there is none, or another file names it. */
	struct message (*say)(const struct absence_case *x);
} absence_rules[] = {
	{RULE(absence_is_of_bootstrap, "planted-clients, edited"), COMEBACK_NO, NULL},
	{RULE(consumer_finished_with_lag, "consumer-ends"), COMEBACK_NO,
	 say_consumer_ended},
	{RULE(consumer_finished_before_topic, "planted-clients, edited"), COMEBACK_NO,
	 say_consumer_ended},
	{RULE(client_finished, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_finished},
	{RULE(client_crashed_for_good, "planted-clients"), COMEBACK_NO, NULL},
	{RULE(absence_is_short, "design-outbox"), COMEBACK_YES, NULL},
	{RULE(writer_may_be_idle, "design-outbox, edited"), COMEBACK_UNKNOWN,
	 say_not_seen},
	{RULE(writer_had_no_input, "worker-without-input"), COMEBACK_UNKNOWN,
	 say_not_seen},
	{RULE(member_moved_to_new_group, "new-group-each-start"), COMEBACK_UNKNOWN,
	 say_new_group},
	{RULE(absence_ended_too_soon, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_too_soon},
	{RULE(member_was_kept_out, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_kept_out},
	{RULE(reader_may_await_retry, "planted-clients, edited"), COMEBACK_UNKNOWN,
	 say_may_wait},
	{OTHERWISE, COMEBACK_NO, say_never_back},
};
const struct judge_rule_table absence_rule_table = RULE_TABLE(absence_rules);

/* The time in which an end of the process explains the absence. A group shows one only once there are records to read. */
static struct span absence_ending_span(const struct absence_case *x)
{
	const struct exit_finding *earlier = client_exit_in(
		x->f, x->c, (struct span){x->f->begin_ns, x->span.from_ns});
	bool is_final = x->group && earlier && earlier->started_ns == NEVER;

	return (struct span){is_final ? earlier->at_ns
				      : x->span.from_ns - PAUSE_ONSET_SLACK_NS,
			     x->span.to_ns};
}

/* `x` has its members up to `follows_restart`. */
static void client_judge_absence(struct application_client *c, struct absence_case x)
{
	const struct absence_rule *row = absence_rules;
	struct span ending;

	if (c->is_poisoned && x.span.from_ns < findings_poison_ns(x.f))
		x.span.to_ns = ns_min(x.span.to_ns, findings_poison_ns(x.f));
	x.may_be_idle &= !client_lacked_worker(c, x.span);
	ending = absence_ending_span(&x);
	x.exit = client_exit_in(x.f, c, ending);
	x.finished_ns = client_finished_ns(x.f, c, ending);
	x.own = absence_own_span(&x);
	x.by_length = comeback_after(
		x.f,
		(struct absence){.span = x.own,
				 .may_be_idle = x.may_be_idle,
				 .has_lag = x.group != NULL,
				 .commit_ns = x.group ? stall_threshold_ns(x.group) : 0,
				 .idle_ns = client_idle_ns(x.f, c),
				 .session_ns = client_session_ns(c)});
	while (RULE_PASSES(x.f, row, &x))
		row++;
	c->lacked_worker |= row->outcome == COMEBACK_NO &&
			    client_lacked_worker(c, x.span);
	if (row->outcome == COMEBACK_UNKNOWN)
		client_set_doubt(c, row->say(&x));
	else if (row->outcome == COMEBACK_NO && row->say)
		client_set_gone(c, x.span, row->say(&x));
	else if (row->outcome == COMEBACK_NO)
		c->comeback = COMEBACK_NO;
}

/* ---- one outage ---- */

/* The outage began when a reader in the client's process stopped at the poison record, which is only a warning. */
static bool outage_follows_poison(const struct findings *f,
				  const struct application_client *c,
				  const struct outage *o,
				  const struct watch_finding *group)
{
	return c->is_poisoned &&
	       o->from_latest_ns >
		       findings_poison_ns(f) -
			       (group ? stall_threshold_ns(group) : PAUSE_ONSET_SLACK_NS);
}

static const struct judge_rule poisoned_outage_rules[] = {
	{"outage_follows_poison", "streams-bugs"}};
const struct judge_rule_table poisoned_outage_rule_table = RULE_TABLE(
	poisoned_outage_rules);

static void client_note_still(struct application_client *c, struct span s)
{
	if (span_ns(s) >= CLIENT_PAUSE_LEAST_NS && span_ns(s) > span_ns(c->still))
		c->still = s;
}

/* The part of an outage before kchaos touched the process. It is empty if kchaos had taken the process down already: a
 * group stalls only when records wait, and a last response may follow the request to stop. */
static struct span outage_first_part(const struct findings *f,
				     const struct application_client *c, struct span s)
{
	struct span down = client_last_downtime(f, c, s.from_ns);

	if (s.from_ns < down.to_ns)
		return (struct span){down.from_ns, down.from_ns};
	return (struct span){s.from_ns,
			     ns_min(s.to_ns, client_next_touched_ns(f, c, s.from_ns))};
}

/* The part after the one that `x` has: from when kchaos let the process run again until it touched it next. */
static struct span outage_next_part(const struct absence_case *x)
{
	const struct span down = client_last_downtime(x->f, x->c,
						      x->span.to_ns + RESTART_STEPS_NS);
	const int64_t from_ns = ns_min(ns_max(down.to_ns, x->span.to_ns), x->f->end_ns);

	return (struct span){
		from_ns, client_next_touched_ns(x->f, x->c, from_ns + RESTART_STEPS_NS)};
}

/* kchaos has kept its process down until the end. */
static void client_judge_last_downtime(struct application_client *c,
				       struct absence_case x)
{
	x.span = (struct span){client_last_downtime(x.f, c, x.f->end_ns).from_ns,
			       x.f->end_ns};
	/* Another worker of Connect could have taken the task. */
	if (client_lacked_worker(c, x.span))
		client_judge_absence(c, x);
	else if (x.group) /* It has no other member that could have come back. */
		client_set_doubt(c, say_not_seen(&x));
}

/* Those that the client did not end by itself. `x` has the first part. */
static void client_judge_later_parts(struct application_client *c, struct absence_case x,
				     const struct outage *o)
{
	const int64_t end_ns = o->open ? x.f->end_ns
				       : ns_min(outage_sure(o).to_ns, x.f->end_ns);

	while (x.span.to_ns < end_ns) {
		x.span = outage_next_part(&x);
		if (x.span.from_ns >= x.f->end_ns) {
			if (o->open)
				client_judge_last_downtime(c, x);
			return;
		}
		if (!o->open && x.span.to_ns >= end_ns)
			return;
		x.follows_restart = client_restarted_ns(x.f, c) != NEVER &&
				    client_restarted_ns(x.f, c) <=
					    x.span.from_ns + RESTART_STEPS_NS;
		client_note_still(c, x.span);
		client_judge_absence(c, x);
	}
}

/* A restart by kchaos ends an outage, but proves nothing: the parts between its actions are judged apart. */
void client_judge_outage(const struct findings *f, struct application_client *c,
			 const struct outage *o, const struct watch_finding *group)
{
	struct span s = span_within(outage_sure(o),
				    (struct span){f->begin_ns, f->end_ns});
	struct absence_case x = {.f = f,
				 .c = c,
				 .group = group,
				 .span = outage_first_part(f, c, s),
				 .may_be_idle = o->may_be_idle};
	int64_t restarted_ns = client_restarted_ns(f, c);
	bool is_cut = x.span.to_ns < s.to_ns;

	if (rule_is_in_force(f, poisoned_outage_rules) &&
	    outage_follows_poison(f, c, o, group))
		return;
	/* The capture does not see refused connections, so a client may wait without a failed request. */
	if (!o->may_be_idle || span_ns(x.span) > 2 * client_idle_ns(f, c))
		client_note_still(c, x.span);
	if (group && is_cut && restarted_ns >= x.span.to_ns)
		client_note_still(c, span_within(outage_sure(o),
						 (struct span){restarted_ns, f->end_ns}));
	if (o->open || is_cut)
		client_judge_absence(c, x);
	client_judge_later_parts(c, x, o);
}
