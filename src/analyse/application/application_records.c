/* application_records.c - why the application's clients lost or doubled records. */
#include "analyse/application/application.h"

#include "analyse/application/application_times.h"
#include "analyse/application/arrivals.h"
#include "analyse/application/poisoned.h"
#include "analyse/application/stalls.h"
#include "analyse/application/subject.h"
#include "model/run/client_habits.h"

/* The capture misses the last acknowledgements of a broker that is killed. */
enum { ACKS_MISSED_LEAST = 3, ACKS_MISSED_SHARE = 10 };

/* For how long a reader may keep a committed record in a queue of its own. */
#define QUEUED_NS (10 * NS_PER_S)

/* ---- by the capture ---- */

static void client_judge_losses(struct application_client *c)
{
	const struct captured_client *s = c->seen;
	const char *acks = s->acks & USED_ACKS_0 ? "0" : "1";
	uint64_t captured = s->records.lost +
			    (s->acks == USED_ACKS_0 ? s->records.abandoned : 0);
	uint64_t lost = captured + c->lost_unseen;

	if (c->lost_unseen)
		client_add_problem(c, PROBLEM_ACKS, lost,
				   MESSAGE(APP_PARTLY_CAPTURED,
					   MESSAGE(APP_ACKS_LOST, message_text(acks),
						   message_number(lost)),
					   message_number(c->lost_unseen)));
	else if (s->acks == USED_ACKS_ALL && lost)
		client_add_problem(c, PROBLEM_REPLICAS, lost,
				   MESSAGE(APP_LOST_WITH_ALL, message_number(lost)));
	else if (lost)
		client_add_problem(
			c, PROBLEM_ACKS, lost,
			MESSAGE(APP_ACKS_LOST, message_text(acks), message_number(lost)));
	else if (s->acks & (USED_ACKS_0 | USED_ACKS_1))
		client_add_problem(c, PROBLEM_ACKS, 0,
				   MESSAGE(APP_ACKS_RISK, message_text(acks)))
			->is_risk = true;
}

static struct client_problem *client_add_duplicates(struct application_client *c,
						    uint64_t n)
{
	if (c->seen->is_idempotent)
		return client_add_problem(c, PROBLEM_RESENT, n,
					  MESSAGE(APP_RESENT, message_number(n)));
	return client_add_problem(c, PROBLEM_RETRIES, n,
				  MESSAGE(APP_RETRIES, message_number(n)));
}

/* Has the last stage of some ids more of them than it should? */
static bool ids_end_doubled(const struct findings *f)
{
	for (size_t i = 0; i < f->n_arrivals; i++)
		if (f->arrivals[i].tally.duplicated > f->arrivals[i].redelivered)
			return true;
	return false;
}

/* After the ids, which may show duplicates that the capture cannot prove. */
static void client_judge_duplicates(const struct findings *f,
				    struct application_client *c)
{
	const struct captured_client *s = c->seen;

	for (size_t i = 0; i < c->n_problems; i++)
		if (c->problems[i].kind == PROBLEM_RETRIES ||
		    c->problems[i].kind == PROBLEM_RESENT)
			return;
	if (s->records.duplicated)
		client_add_duplicates(c, s->records.duplicated)->is_risk =
			client_duplicates_on_the_way(f, s) == s->records.duplicated &&
			!ids_end_doubled(f);
	else if (!s->is_idempotent && s->acks != USED_ACKS_0)
		client_add_problem(c, PROBLEM_RETRIES, 0, MESSAGE_PLAIN(APP_RETRIES_RISK))
			->is_risk = true;
}

/* ---- by ids ---- */

/* The clients that write to a topic, or read it and commit. */
struct topic_users {
	/* NULL: none */
	struct application_client *first;
	bool has_one_origin;
	/* The capture has all their acknowledgements, and they ask for them. */
	bool are_acks_seen;
	/* USED_ACKS_... of all of them */
	unsigned acks;
	uint64_t lost, duplicated, abandoned;
};

static void topic_users_add(struct topic_users *u, struct application_client *c,
			    const char *topic)
{
	const struct captured_client *s = c->seen;

	if (!u->first)
		u->first = c;
	u->acks |= s->acks;
	u->has_one_origin &= clients_share_origin(u->first->seen, s);
	u->are_acks_seen &= !s->is_partly_seen && !s->records.unverified &&
			    !(s->acks & USED_ACKS_0);
	for (size_t i = 0; i < s->n_damages; i++) {
		const struct client_damage *d = &s->damages[i];

		if (strcmp(d->topic, topic) != 0)
			continue;
		u->lost += d->damage.kind == DAMAGE_LOST ? d->damage.records : 0;
		u->abandoned += d->damage.kind == DAMAGE_ABANDONED ? d->damage.records
								   : 0;
		u->duplicated += d->damage.kind == DAMAGE_DUPLICATED ? d->damage.records
								     : 0;
	}
}

static bool client_commits(const struct captured_client *s)
{
	for (size_t i = 0; i < s->n_groups; i++)
		if (s->groups[i].commits)
			return true;
	return false;
}

static struct topic_users topic_users_of(struct application *a, const char *topic,
					 bool writes)
{
	struct topic_users u = {.has_one_origin = true, .are_acks_seen = true};

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct captured_client *s = a->clients[i].seen;

		if (s && (writes ? text_list_has(&s->topics_written, topic)
				 : text_list_has(&s->topics_read, topic) &&
					   (client_commits(s) ||
					    client_id_is_streams(s->client_id))))
			topic_users_add(&u, &a->clients[i], topic);
	}
	return u;
}

/* If several services may be the one, none of them is blamed. */
static struct application_client *topic_users_blamed(struct application *a,
						     const struct topic_users *u,
						     const char *topic)
{
	return u->has_one_origin ? u->first : application_entry(a, message_text(topic));
}

/* If every id is there several times, that is the application's design, and no fault's doing. */
static uint64_t stage_surplus(const struct workload_plan *w,
			      const struct arrival_finding *ids, size_t s)
{
	return ids->stages[s].least_times > (uint32_t)w->arrives[s].times
		       ? 0
		       : ids->stages[s].duplicated;
}

static void ids_judge_writers(struct application *a, const struct workload_plan *w,
			      const struct arrival_finding *ids)
{
	const struct arrival_stage_finding *stage = &ids->stages[0];
	const char *topic = w->arrives[0].target;
	struct topic_users u = topic_users_of(a, topic, true);
	uint64_t explained =
		u.lost ? u.lost + u.lost / ACKS_MISSED_SHARE + ACKS_MISSED_LEAST : 0;

	if (!u.first)
		return;
	if (stage_surplus(w, ids, 0) && !u.duplicated && u.has_one_origin)
		client_add_duplicates(u.first, stage->duplicated)->is_risk =
			ids->tally.duplicated == ids->redelivered;
	/* Without acknowledgements, a client goes on writing to a broker that is gone, where nothing is captured. */
	if (u.acks == USED_ACKS_0 && u.has_one_origin && stage->lost > u.abandoned)
		u.first->lost_unseen += stage->lost - u.abandoned;
	if (u.are_acks_seen && stage->lost > explained)
		client_add_problem(topic_users_blamed(a, &u, topic),
				   PROBLEM_UNCHECKED_SEND, stage->lost - u.lost,
				   MESSAGE(APP_UNCHECKED,
					   message_number(stage->lost - u.lost),
					   arrival_stage_name(w, 0)));
}

/* Is there a group that reads it, and have all of them committed everything, up to a poison record? */
static bool topic_is_committed(const struct findings *f, const char *topic)
{
	bool any = false;

	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];

		if (!g->is_group || !g->is_measured || !text_list_has(&g->topics, topic))
			continue;
		if (g->drained != WATCH_YES && !group_stops_at_poison(f, g))
			return false;
		any = true;
	}
	return any;
}

/* Ids that were lost with the end of their reader; it has skipped the others while it ran. */
static uint64_t stage_lost_with_reader(const struct findings *f,
				       const struct application_client *reader,
				       const struct arrival_finding *ids, size_t s)
{
	uint64_t n = 0;

	for (size_t i = 0; i < ids->n_groups; i++) {
		const struct damage *d = &ids->groups[i].damage;
		struct span soon = {d->from_ns, ns_min(d->to_ns + QUEUED_NS, f->end_ns)};
		bool has_failed = d->action >= 0 &&
				  action_fails_processing(&f->actions[d->action]);
		bool is_killed =
			client_next_touched_ns(f, reader, soon.from_ns) < soon.to_ns ||
			(d->action >= 0 &&
			 (ids_has(&f->actions[d->action].nodes, reader->service) ||
			  f->actions[d->action].traits & ACTION_STOPS_CLIENTS));

		if (has_failed)
			soon.to_ns = d->to_ns + MOMENT_NS;
		if (ids->groups[i].stage == s && d->kind == DAMAGE_LOST &&
		    (client_exit_in(f, reader, soon) || (is_killed && !has_failed)))
			n += d->records;
	}
	return n;
}

/* Stage `s` follows a topic. What a writer has lost or doubled there is not the reader's fault. */
static void ids_judge_readers(const struct findings *f, struct application *a,
			      const struct arrival_finding *ids, size_t s)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[ids->workload];
	const struct arrival_stage_finding *stage = &ids->stages[s];
	const char *topic = w->arrives[s - 1].target;
	struct topic_users next = {0}, u = topic_users_of(a, topic, false);
	struct application_client *c;
	uint64_t doubled = stage[-1].duplicated, early;
	bool is_skipped;

	if (w->arrives[s].kind == STAGE_TOPIC)
		next = topic_users_of(a, w->arrives[s].target, true);
	doubled += next.duplicated;
	is_skipped = stage->lost && !next.lost && topic_is_committed(f, topic);
	if (!u.first || (!is_skipped && stage_surplus(w, ids, s) <= doubled))
		return;
	early = stage_lost_with_reader(f, u.first, ids, s);
	c = topic_users_blamed(a, &u, topic);
	if (is_skipped && early)
		client_add_problem(c, PROBLEM_EARLY_COMMIT, early,
				   MESSAGE(APP_EARLY_COMMIT, message_number(early),
					   arrival_stage_name(w, s - 1),
					   arrival_stage_name(w, s)));
	if (is_skipped && stage->lost > early)
		client_add_problem(
			c, PROBLEM_SKIPPED, stage->lost - early,
			MESSAGE(APP_SKIPPED, message_number(stage->lost - early),
				arrival_stage_name(w, s - 1), arrival_stage_name(w, s)));
	if (stage_surplus(w, ids, s) > doubled) {
		uint64_t n = stage->duplicated - doubled;
		struct client_problem *p = client_add_problem(
			c, PROBLEM_REPROCESSED, n,
			MESSAGE(APP_REPROCESSED, message_number(n),
				arrival_stage_name(w, s), arrival_stage_name(w, s - 1)));

		p->is_risk = f->run->header.plan.allows_redelivery;
		p->is_outside_kafka = w->arrives[s].kind != STAGE_TOPIC;
	}
}

static void ids_judge(const struct findings *f, struct application *a,
		      const struct arrival_finding *ids)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[ids->workload];
	size_t last = w->n_arrives - 1;

	if (w->arrives[0].kind == STAGE_TOPIC)
		ids_judge_writers(a, w, ids);
	else if (ids->stages[0].lost)
		application_add_unseen(a, MESSAGE_PLAIN(APP_UNSEEN_WHERE));
	if (w->arrives[0].kind != STAGE_TOPIC && ids->redelivered)
		client_add_problem(
			application_entry(a, arrival_stage_name(w, last)),
			PROBLEM_REPROCESSED, ids->redelivered,
			MESSAGE(APP_REPROCESSED_ALONE, message_number(ids->redelivered)))
			->is_risk = true;
	for (size_t s = 1; s <= last; s++)
		if (w->arrives[s - 1].kind == STAGE_TOPIC)
			ids_judge_readers(f, a, ids, s);
	if (w->arrives[last].kind == STAGE_TOPIC)
		application_add_unseen(
			a, MESSAGE(APP_UNSEEN_AFTER, arrival_stage_name(w, last)));
}

void find_record_problems(const struct findings *f, struct application *a)
{
	if (!f->n_arrivals)
		application_add_unseen(a, MESSAGE_PLAIN(APP_UNSEEN_INSIDE));
	for (size_t i = 0; i < f->n_arrivals; i++)
		ids_judge(f, a, &f->arrivals[i]);
	for (size_t i = 0; i < a->n_clients; i++) {
		struct application_client *c = &a->clients[i];

		if (!c->seen || !c->seen->produces)
			continue;
		client_judge_losses(c);
		client_judge_duplicates(f, c);
	}
}
