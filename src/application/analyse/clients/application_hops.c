/* application_hops.c - which client has lost or duplicated ids between two stages, and why. */

#include "application/analyse/clients/application_times.h"
#include "application/analyse/clients/poisoned.h"
#include "application/analyse/clients/problem_signs.h"
#include "application/analyse/clients/readers.h"
#include "model/run/client_habits.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/subject.h"

/* The capture misses the last acknowledgements of a broker that is killed. */
enum { ACKS_MISSED_LEAST = 3, ACKS_MISSED_SHARE = 10 };

/* The clients that write to a topic, or read it and commit. */
struct topic_users {
	/* The one that ran at `at_ns`, or else the oldest; NULL: none. */
	struct application_client *first;
	int64_t at_ns;
	bool has_one_origin;
	/* The capture has all their acknowledgements, and they ask for them. */
	bool are_acks_seen;
	/* USED_ACKS_... of all of them */
	unsigned acks;
	uint64_t lost, duplicated, abandoned, rewritten;
};

static bool client_ran_at(const struct captured_client *s, int64_t at_ns)
{
	return s->connections[0].opened_ns <= at_ns && s->last_request_ns >= at_ns;
}

static bool client_fits_better(const struct captured_client *s,
			       const struct captured_client *than, int64_t at_ns)
{
	if (client_ran_at(s, at_ns) != client_ran_at(than, at_ns))
		return client_ran_at(s, at_ns);
	return s->connections[0].opened_ns < than->connections[0].opened_ns;
}

static void topic_users_add(struct topic_users *u, struct application_client *c,
			    const char *topic)
{
	const struct captured_client *s = c->seen;

	u->has_one_origin &= !u->first || clients_share_origin(u->first->seen, s);
	if (!u->first || client_fits_better(s, u->first->seen, u->at_ns))
		u->first = c;
	u->acks |= s->acks;
	u->rewritten += s->rewritten;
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

/* `to`: the stage for which they read; NULL: they write. `beside`: only those of its service or program; NULL: all. */
static struct topic_users topic_users_of(struct application *a, const char *topic,
					 const struct stage_plan *to,
					 const struct captured_client *beside,
					 int64_t at_ns)
{
	struct topic_users u = {
		.at_ns = at_ns, .has_one_origin = true, .are_acks_seen = true};

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct captured_client *s = a->clients[i].seen;

		if (s && (!beside || clients_share_origin(s, beside)) &&
		    (!to ? text_list_has(&s->topics_written, topic)
			 : text_list_has(&s->topics_read, topic) &&
				     stage_may_be_of(to, s) &&
				     (client_commits(s) ||
				      client_commit_ns(s->client_id) > AUTO_COMMIT_NS)))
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
static uint64_t stage_surplus(const struct arrival_finding *ids, size_t s)
{
	return ids->stages[s].least_times > ids->stages[s].most_due
		       ? 0
		       : ids->stages[s].duplicated;
}

static struct record_ref stage_duplicated_example(const struct arrival_stage_finding *s)
{
	return s->first_surplus.kind ? s->first_surplus : s->first_repeated;
}

/* The way from a stage, or from the request, to stage `to`. */
struct hop {
	const struct findings *f;
	struct application *a;
	const struct workload_plan *w;
	const struct arrival_finding *ids;
	size_t to;
	/* the topic that is read for it; FROM_REQUEST: none */
	int source;
	/* of stage `to`, if it is a topic */
	struct topic_users writers;
};

static uint64_t hop_lost_to(const struct hop *h, unsigned trait)
{
	uint64_t n = 0;

	for (size_t i = 0; i < h->ids->n_groups; i++) {
		const struct damage *d = &h->ids->groups[i].damage;

		if (h->ids->groups[i].stage == h->to && d->kind == DAMAGE_LOST &&
		    d->action >= 0 && h->f->actions[d->action].traits & trait)
			n += d->records;
	}
	return n;
}

/* A loss by a fault with one of these traits comes first. nullptr: there is none. */
static const struct arrival_group *hop_largest_loss(const struct hop *h, unsigned traits)
{
	const struct arrival_group *best = nullptr;
	bool best_fits = false;

	for (size_t i = 0; i < h->ids->n_groups; i++) {
		const struct arrival_group *g = &h->ids->groups[i];
		bool fits = g->damage.action >= 0 &&
			    h->f->actions[g->damage.action].traits & traits;

		if (g->stage != h->to || g->damage.kind != DAMAGE_LOST ||
		    (best &&
		     (fits == best_fits ? g->damage.records <= best->damage.records
					: best_fits)))
			continue;
		best = g;
		best_fits = fits;
	}
	return best;
}

static struct record_ref hop_lost_example(const struct hop *h, unsigned traits)
{
	const struct arrival_group *g = hop_largest_loss(h, traits);

	return g ? record_ref_of(h->ids->workload, g->first_seq) : (struct record_ref){0};
}

/* NEVER: it has lost nothing. */
static int64_t hop_loss_ns(const struct hop *h)
{
	const struct arrival_group *g = hop_largest_loss(h, 0);

	return g ? g->in_hand.from_ns : NEVER;
}

static struct client_problem *hop_own(const struct hop *h, struct client_problem *p)
{
	p->ids = h->ids;
	p->stage = h->to;
	return p;
}

/* Notes how much of the problem a deployment has caused. */
static void hop_mark_deployment(const struct hop *h, enum damage_kind kind,
				struct client_problem *p)
{
	uint64_t n = 0;

	for (size_t i = 0; p->kind != PROBLEM_SKIPPED && i < h->ids->n_groups; i++) {
		const struct damage *d = &h->ids->groups[i].damage;

		if (h->ids->groups[i].stage == h->to && d->kind == kind &&
		    d->action >= 0 && deployment_around(h->f, &h->f->actions[d->action]))
			n += d->records;
	}
	p->in_deployment = n < p->count ? n : p->count;
}

/* One that waits for its sends loses nothing when it is killed while Kafka hangs. */
static void hop_add_unchecked(const struct hop *h, uint64_t n)
{
	bool waits = client_was_killed_in_hang(h->f, h->writers.first) &&
		     hop_lost_to(h, ACTION_REFUSES_WRITES) >= n &&
		     h->source == FROM_REQUEST;
	struct client_problem *p = client_add_problem(
		topic_users_blamed(h->a, &h->writers, h->w->arrives[h->to].target),
		PROBLEM_UNCHECKED_SEND, n,
		MESSAGE(APP_UNCHECKED, n, arrival_stage_name(h->w, h->to)));

	hop_own(h, p)->has_usual_fix = waits;
	p->example = hop_lost_example(h, ACTION_REFUSES_WRITES);
	if (h->source == FROM_REQUEST)
		hop_mark_deployment(h, DAMAGE_LOST, p);
}

/* Converts lost records to lost requests, for a stage at which one request has several records. */
static uint64_t stage_requests_of(const struct arrival_stage_finding *s, uint64_t records)
{
	if (s->lost_copies <= s->lost)
		return records;
	if (records >= s->lost_copies)
		return s->lost + records - s->lost_copies;
	return (records * s->lost + s->lost_copies - 1) / s->lost_copies;
}

/* Does at-least-once delivery allow the duplicates that begin here? Not if they reach a last stage that may not repeat. */
static bool hop_may_repeat(const struct hop *h)
{
	const struct plan *plan = &h->f->run->header.plan;

	for (size_t last = h->to; last < h->w->n_arrives; last++) {
		if (!stage_is_last(h->w, last) || !h->ids->stages[last].duplicated ||
		    stage_may_repeat(plan, &h->w->arrives[last]))
			continue;
		for (int i = (int)last; i != FROM_REQUEST;
		     i = stage_parent(h->w, (size_t)i))
			if (i == (int)h->to)
				return false;
	}
	return plan->allows_redelivery;
}

/* The capture counts retries. Records that a new process has written again are duplicates only by their ids. */
static void hop_judge_copies(const struct hop *h)
{
	const struct arrival_stage_finding *stage = &h->ids->stages[h->to];
	const struct topic_users *u = &h->writers;
	uint64_t rest = stage->duplicated > u->duplicated
				? stage->duplicated - u->duplicated
				: 0;
	uint64_t again = rest < u->rewritten ? rest : u->rewritten;
	struct client_problem *p;

	if (u->duplicated && (!again || u->first->seen->is_idempotent))
		return;
	p = u->duplicated ? client_add_problem(u->first, PROBLEM_RESENT, again,
					       MESSAGE(APP_RESENT, again))
			  : client_add_duplicates(u->first, stage->duplicated);
	hop_own(h, p)->is_risk = h->ids->tally.duplicated == h->ids->redelivered;
	p->example = stage_duplicated_example(stage);
}

/* Returns the lost ids that are theirs. Behind a reader, these are the ones that were refused. */
static uint64_t hop_judge_writers(const struct hop *h)
{
	const struct arrival_stage_finding *stage = &h->ids->stages[h->to];
	const struct topic_users *u = &h->writers;
	uint64_t lost = h->source == FROM_REQUEST ? stage->lost
						  : hop_lost_to(h, ACTION_REFUSES_WRITES);
	uint64_t by_kafka = h->source == FROM_REQUEST ? stage_requests_of(stage, u->lost)
						      : 0;
	uint64_t captured = u->acks == USED_ACKS_0 ? u->abandoned : u->lost,
		 in_vain = stage_requests_of(stage, captured);
	uint64_t explained = by_kafka ? by_kafka + by_kafka / ACKS_MISSED_SHARE +
						ACKS_MISSED_LEAST
				      : 0;

	if (h->source == FROM_REQUEST && stage_surplus(h->ids, h->to) &&
	    u->has_one_origin)
		hop_judge_copies(h);
	/* Without acknowledgements, a client goes on writing to a broker that is gone, where nothing is captured. */
	if (u->acks == USED_ACKS_0 && u->has_one_origin && lost > in_vain) {
		u->first->lost_unseen += lost - in_vain;
		u->first->unseen_example = hop_lost_example(h, ACTION_KILLS);
		u->first->unseen_stage = h->to;
	}
	u->first->lost_further_copies += captured - in_vain;
	if (u->are_acks_seen && lost > explained)
		hop_add_unchecked(h, lost - by_kafka);
	return lost;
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
		const struct damage d = ids_in_hand(&ids->groups[i]);

		if (ids->groups[i].stage == s && d.kind == DAMAGE_LOST &&
		    client_ended_with_ids(f, reader, &d))
			n += d.records;
	}
	return n;
}

static struct message hop_branch(const struct hop *h)
{
	return path_has_branches(h->w) ? arrival_stage_name(h->w, h->to) : MESSAGE_NONE;
}

static void hop_add_reader_problem(const struct hop *h, struct application_client *c,
				   enum problem_kind kind, enum msg_id text, uint64_t n)
{
	struct client_problem *p;

	if (!n)
		return;
	p = client_add_problem(c, kind, n,
			       MESSAGE_OF(text, n,
					  arrival_stage_name(h->w, (size_t)h->source),
					  arrival_stage_name(h->w, h->to)));
	hop_mark_deployment(h, DAMAGE_LOST, p);
	p->example = hop_lost_example(
		h, kind == PROBLEM_SKIPPED ? ACTION_FAILS_DATABASE | ACTION_RUNS_COMMAND
					   : ACTION_KILLS | ACTION_STOPS_GRACEFULLY |
						     ACTION_STOPS_CLIENTS);
	hop_own(h, p)->has_usual_fix = kind == PROBLEM_SKIPPED && h->ids->set_aside;
	p->place = hop_branch(h);
}

/* What a writer has lost or doubled at the next stage is not the reader's fault. `writer`: its only one, or NULL. */
static void hop_judge_readers(const struct hop *h, const struct captured_client *writer,
			      uint64_t lost)
{
	const char *topic = h->w->arrives[h->source].target;
	struct topic_users u = topic_users_of(h->a, topic, &h->w->arrives[h->to], writer,
					      hop_loss_ns(h));
	uint64_t doubled = h->ids->stages[stage_parent(h->w, h->to)].duplicated +
			   h->writers.duplicated;
	uint64_t surplus = stage_surplus(h->ids, h->to), early;
	struct application_client *c;
	struct client_problem *p;

	/* A writer that ignores failed sends may have lost the rest, too: a reader that lags meets a fault with old ids. */
	if (h->writers.lost ||
	    (h->writers.first && hop_lost_to(h, ACTION_REFUSES_WRITES)) ||
	    !topic_is_committed(h->f, topic))
		lost = 0;
	if (!u.first)
		u = topic_users_of(h->a, topic, &h->w->arrives[h->to], NULL,
				   hop_loss_ns(h));
	if (!u.first || (!lost && surplus <= doubled))
		return;
	early = stage_lost_with_reader(h->f, u.first, h->ids, h->to);
	early = early < lost ? early : lost;
	c = topic_users_blamed(h->a, &u, topic);
	hop_add_reader_problem(h, c, PROBLEM_EARLY_COMMIT, MSG_APP_EARLY_COMMIT, early);
	hop_add_reader_problem(h, c, PROBLEM_SKIPPED, MSG_APP_SKIPPED, lost - early);
	if (surplus <= doubled)
		return;
	p = client_add_problem(c, PROBLEM_REPROCESSED, surplus - doubled,
			       MESSAGE(APP_REPROCESSED, surplus - doubled,
				       arrival_stage_name(h->w, h->to),
				       arrival_stage_name(h->w, (size_t)h->source)));
	hop_mark_deployment(h, DAMAGE_DUPLICATED, p);
	p->example = stage_duplicated_example(&h->ids->stages[h->to]);
	p->is_risk = hop_may_repeat(h);
	if (client_has_problem(c, PROBLEM_LOW_COMMIT))
		p->seen = MESSAGE_PLAIN(SEEN_LOW_COMMIT);
	p->place = hop_branch(h);
	p->is_outside_kafka = h->w->arrives[h->to].kind != STAGE_TOPIC;
}

/* The service that takes the requests is known as the writer of their first topic, unless that is a relay. */
static struct application_client *path_entry(struct application *a,
					     const struct workload_plan *w)
{
	const char *topic = path_first_topic(w);
	const char *by = w->arrives[0].kind == STAGE_TABLE &&
					 stage_source(w, 0) == FROM_REQUEST
				 ? w->arrives[0].by
				 : NULL;
	struct topic_users u = topic_users_of(a, topic, NULL, NULL, NEVER);

	if (by && !(u.first && client_is_called(u.first, by)))
		return application_entry(a, message_text(by));
	return u.first ? topic_users_blamed(a, &u, topic)
		       : application_entry(a, message_text(w->name));
}

/* Of a table that needs no reader. Unless the path names its writer, a relay is not taken for it. */
static struct application_client *hop_table_writer(const struct hop *h)
{
	for (size_t i = 0; !h->w->arrives[h->to].by && i < h->w->n_arrives; i++)
		if (h->w->arrives[i].kind == STAGE_TOPIC &&
		    stage_source(h->w, i) == FROM_REQUEST &&
		    stage_parent(h->w, i) != FROM_REQUEST &&
		    h->f->run->header.plan.n_programs > 1)
			return application_entry(h->a, arrival_stage_name(h->w, h->to));
	return path_entry(h->a, h->w);
}

static void hop_judge_order(const struct hop *h)
{
	const struct arrival_stage_finding *s = &h->ids->stages[h->to];
	const char *topic = h->w->arrives[h->to].target;
	struct topic_users u = topic_users_of(h->a, topic, NULL, NULL, NEVER);
	struct client_problem *p = client_add_problem(
		u.first ? topic_users_blamed(h->a, &u, topic)
			: application_entry(h->a, arrival_stage_name(h->w, h->to)),
		PROBLEM_OUT_OF_ORDER, 0,
		MESSAGE(APP_OUT_OF_ORDER, s->out_of_order,
			arrival_stage_name(h->w, h->to), (uint64_t)s->overtaken_seq,
			(uint64_t)s->overtaking_seq));

	p->is_risk = !plan_counts(&h->f->run->header.plan, ANOMALY_OUT_OF_ORDER);
	p->example = record_ref_of(h->ids->workload, s->overtaken_seq);
}

/* What is wrong with the stage itself. Copies are named where they begin. */
static void hop_judge_stage(const struct hop *h)
{
	const struct stage_plan *s = &h->w->arrives[h->to];
	int parent = stage_parent(h->w, h->to);
	struct message name = arrival_stage_name(h->w, h->to);
	struct topic_users u = topic_users_of(
		h->a, s->kind == STAGE_TOPIC ? s->target : "", NULL, NULL, NEVER);

	if (s->has_identical_copies &&
	    (parent == FROM_REQUEST || !h->w->arrives[parent].has_identical_copies)) {
		struct client_problem *p = client_add_problem(
			u.first ? topic_users_blamed(h->a, &u, s->target)
				: application_entry(h->a, name),
			PROBLEM_COPIES, 0, MESSAGE(APP_COPIES, name));

		p->is_risk = true;
		p->example = h->ids->stages[h->to].first_repeated;
	}
	if (h->ids->stages[h->to].wiped)
		client_add_problem(
			application_entry(h->a,
					  s->service ? message_text(s->service) : name),
			PROBLEM_WIPED, h->ids->stages[h->to].wiped,
			MESSAGE(APP_WIPED, name))
			->example = hop_lost_example(h, 0);
}

static void hop_judge(struct hop *h)
{
	const struct stage_plan *to = &h->w->arrives[h->to];
	const struct captured_client *writer = NULL;
	uint64_t lost = h->ids->stages[h->to].lost - h->ids->stages[h->to].wiped;

	hop_judge_stage(h);
	if (h->ids->stages[h->to].out_of_order)
		hop_judge_order(h);
	if (to->kind == STAGE_TOPIC)
		h->writers = topic_users_of(h->a, to->target, NULL, NULL, hop_loss_ns(h));
	if (h->writers.first) {
		writer = h->writers.has_one_origin ? h->writers.first->seen : NULL;
		lost -= hop_judge_writers(h);
	}
	if (h->source != FROM_REQUEST)
		hop_judge_readers(h, writer, lost);
	else if (lost && !path_first_topic(h->w))
		application_add_unseen(h->a, MESSAGE_PLAIN(APP_UNSEEN_WHERE));
	else if (lost && to->kind == STAGE_TABLE && !to->is_unplaced)
		hop_own(h, client_add_problem(hop_table_writer(h),
					      PROBLEM_UNCHECKED_WRITE, lost,
					      MESSAGE(APP_UNCHECKED_WRITE,
						      arrival_stage_name(h->w, h->to))))
			->example = hop_lost_example(h, ACTION_FAILS_DATABASE);
	if (h->ids->stages[h->to].is_emptied && !stage_is_last(h->w, h->to))
		application_add_unseen(h->a, MESSAGE(APP_UNSEEN_EMPTIED,
						     arrival_stage_name(h->w, h->to)));
	if ((to->kind == STAGE_TOPIC || h->ids->stages[h->to].is_emptied) &&
	    stage_is_last(h->w, h->to))
		application_add_unseen(
			h->a, MESSAGE(APP_UNSEEN_AFTER, arrival_stage_name(h->w, h->to)));
}

/* The records and ids that have been put down to a client so far. */
static uint64_t application_traced(const struct application *a, enum damage_kind kind)
{
	uint64_t n = 0;

	for (size_t i = 0; i < a->n_clients; i++) {
		const struct application_client *c = &a->clients[i];

		n += kind == DAMAGE_LOST ? c->lost_unseen : 0;
		for (size_t k = 0; k < c->n_problems; k++)
			if (problem_anomaly(c->problems[k].kind) == damage_anomaly(kind))
				n += c->problems[k].count;
	}
	return n;
}

/* Those that begin outside Kafka count only if they may not repeat, or if every id has them. */
static bool hop_duplicates_may_count(const struct hop *h)
{
	return h->ids->tally.duplicated > h->ids->redelivered &&
	       (!hop_may_repeat(h) || h->w->arrives[h->to].kind == STAGE_TOPIC ||
		!stage_surplus(h->ids, h->to));
}

/* Judges it, and counts the damage that neither its problems nor the capture of its writers explain. */
static void hop_account(struct hop *h)
{
	const struct arrival_stage_finding *stage = &h->ids->stages[h->to];
	const struct topic_users *u = &h->writers;
	int parent = stage_parent(h->w, h->to);
	uint64_t lost = application_traced(h->a, DAMAGE_LOST);
	uint64_t doubled = application_traced(h->a, DAMAGE_DUPLICATED);

	hop_judge(h);
	lost = application_traced(h->a, DAMAGE_LOST) - lost +
	       stage_requests_of(stage, u->acks == USED_ACKS_0 ? u->abandoned : u->lost);
	doubled = application_traced(h->a, DAMAGE_DUPLICATED) - doubled + u->duplicated +
		  (parent == FROM_REQUEST ? 0 : h->ids->stages[parent].duplicated);
	if (stage->lost > lost) {
		h->a->untraced_lost += stage->lost - lost;
		h->a->untraced_loss = hop_lost_example(h, 0);
	}
	if (stage->duplicated > doubled && hop_duplicates_may_count(h)) {
		h->a->untraced_duplicated += stage->duplicated - doubled;
		h->a->untraced_duplicate = stage_duplicated_example(stage);
	}
}

static void ids_judge(const struct findings *f, struct application *a,
		      const struct arrival_finding *ids)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[ids->workload];

	for (size_t s = 0; s < w->n_arrives; s++)
		hop_account(&(struct hop){.f = f,
					  .a = a,
					  .w = w,
					  .ids = ids,
					  .to = s,
					  .source = stage_source(w, s)});
	if (!path_first_topic(w) && ids->tally.duplicated) {
		struct client_problem *p = client_add_problem(
			application_entry(a, arrival_stage_name(w, w->n_arrives - 1)),
			PROBLEM_REPROCESSED, ids->tally.duplicated,
			MESSAGE(APP_REPROCESSED_ALONE, ids->tally.duplicated));

		p->is_risk = ids->tally.duplicated == ids->redelivered;
		p->example = stage_duplicated_example(&ids->stages[w->n_arrives - 1]);
	}
	if (ids->dual_writes) {
		struct client_problem *p = client_add_problem(
			path_entry(a, w), PROBLEM_DUAL_WRITE, 0,
			MESSAGE(APP_DUAL_WRITE, ids->dual_writes,
				arrival_stage_name(w, ids->dual_write_has),
				arrival_stage_name(w, ids->dual_write_lacks)));

		p->is_risk = !plan_counts(&f->run->header.plan, ANOMALY_DUAL_WRITE);
		p->example = record_ref_of(ids->workload, ids->dual_write_seq);
	}
}

void find_hop_problems(const struct findings *f, struct application *a)
{
	if (!f->n_arrivals)
		application_add_unseen(a, MESSAGE_PLAIN(APP_UNSEEN_INSIDE));
	for (size_t i = 0; i < f->n_arrivals; i++)
		ids_judge(f, a, &f->arrivals[i]);
}
