/* id_dead_letters.c - which places beside the path hold dead letters, and whether one excuses a missing id. */
#include "application/analyse/ids/id_lookup.h"

#include "base/truth.h"
#include "model/run/client_habits.h"
#include "runner/analyse/programs/stalls.h"

#define BESIDE_BIT(i) (UINT64_C(1) << (i))

/* ---- places ---- */

static bool plan_has_dead_letters_in(const struct workload_plan *w, const char *place)
{
	bool has = false;

	for (size_t i = 0; i < w->n_dead_letters; i++) {
		char *name = stage_beside_name(&w->dead_letters[i]);

		has |= strcmp(name, place) == 0;
		free(name);
	}
	return has;
}

static bool topic_is_read(const struct findings *f, const char *topic)
{
	bool is = false;

	for (size_t i = 0; i < f->n_watches; i++)
		is |= text_list_has(&f->watches[i].topics, topic);
	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++)
		is |= !f->capture->clients[i].is_unjudged &&
		      text_list_has(&f->capture->clients[i].topics_read, topic);
	return is;
}

static bool readers_are_all_known(const struct findings *f)
{
	return f->n_watches &&
	       ((f->capture && !f->capture->lost_doubt.en) ||
		(f->run->header.plan.watch.all_groups && !findings_watch_is_partial(f)));
}

static bool topic_is_named_like_dead_letters(const char *topic)
{
	static const char *const words[] = {"dlt",   "dlq",  "dead",
					    "error", "fail", "park"};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (str_mentions(topic, words[i]))
			return true;
	return false;
}

static bool id_has_arrived(const struct id_lookup *t, uint32_t seq)
{
	for (size_t i = 0; i < t->plan->n_arrives; i++)
		if (!t->counts[seq][i] && !t->out->stages[i].is_emptied &&
		    stage_is_last(t->plan, i))
			return false;
	return true;
}

/* The ids in one topic beside the path. */
struct beside_ids {
	size_t all, arrived, undisturbed, undisturbed_arrived;
	/* the undisturbed requests that are not there */
	size_t undisturbed_others;
	/* the other such topics that have all of them, and those that have further ones, as bits */
	uint64_t also_in, larger;
};

static struct beside_ids lookup_count_beside(const struct id_lookup *t, size_t place)
{
	struct beside_ids n = {.also_in = ~BESIDE_BIT(place)};

	for (size_t i = 0; i < t->requests->len; i++) {
		const struct scheduled_record *r = &t->requests->items[i];

		if (!(t->beside[r->seq] & BESIDE_BIT(place))) {
			n.larger |= t->beside[r->seq];
			n.undisturbed_others += request_is_undisturbed(t, r);
			continue;
		}
		n.all++;
		n.arrived += id_has_arrived(t, r->seq);
		n.undisturbed += request_is_undisturbed(t, r);
		n.undisturbed_arrived += request_is_undisturbed(t, r) &&
					 id_has_arrived(t, r->seq);
		n.also_in &= t->beside[r->seq];
	}
	return n;
}

/* The healthy application puts a few ids there instead, such as those that it rejects. Retries are meant to arrive. */
static bool topic_is_usual_branch(const char *topic, const struct beside_ids *n)
{
	return n->undisturbed && n->undisturbed < n->undisturbed_others &&
	       !str_mentions(topic, "retry");
}

/* A topic that gets ids which arrive is another branch, or one for retries. */
static enum truth topic_has_dead_letters(const struct id_lookup *t, size_t place)
{
	const struct event *ev = t->beside_events[place];
	struct beside_ids n = lookup_count_beside(t, place);
	bool is_read = topic_is_read(t->f, ev->topic);
	bool ends_retries = n.also_in & n.larger && topic_has_dlt_suffix(ev->topic);

	if (n.undisturbed_arrived)
		return TRUTH_NO;
	if (ev->dead_letters > 0 || topic_is_usual_branch(ev->topic, &n))
		return TRUTH_YES;
	if (is_read &&
	    (2 * n.arrived > n.all || !topic_is_named_like_dead_letters(ev->topic)))
		return TRUTH_NO;
	return !n.undisturbed && (is_read ? ends_retries : readers_are_all_known(t->f))
		       ? TRUTH_YES
		       : TRUTH_UNKNOWN;
}

void lookup_find_dead_letters(struct id_lookup *t)
{
	for (size_t i = 0; i < TOPICS_BESIDE_MAX; i++) {
		enum truth has = TRUTH_NO;

		if (t->beside_events[i] && !t->plan->names_dead_letters)
			has = topic_has_dead_letters(t, i);
		else if (t->beside_events[i] &&
			 plan_has_dead_letters_in(t->plan, t->beside_events[i]->topic))
			has = TRUTH_YES;
		t->dead_letters |= has == TRUTH_YES ? BESIDE_BIT(i) : 0;
		t->unproven_letters |= has == TRUTH_UNKNOWN ? BESIDE_BIT(i) : 0;
	}
}

/* ---- the share of the ids ---- */

/* `phase` NO_PHASE: of the undisturbed requests. */
static struct letter_share lookup_count_letters(const struct id_lookup *t, int phase)
{
	const struct phase_finding *p = phase == NO_PHASE ? NULL : &t->f->phases[phase];
	struct letter_share n = {.phase = phase};

	for (size_t i = 0; i < t->requests->len; i++) {
		const struct scheduled_record *r = &t->requests->items[i];

		if (p ? r->outcome != OUTCOME_ACKED || !p->begun ||
				    r->sent_ns < p->begin_ns || r->sent_ns >= p->end_ns
		      : !request_is_undisturbed(t, r))
			continue;
		n.accepted++;
		n.set_aside += t->beside[r->seq] & t->dead_letters &&
			       !id_has_arrived(t, r->seq);
	}
	return n;
}

/* A share has jumped if it is twice the usual one, by more ids than chance gives. */
void lookup_find_letter_shares(struct id_lookup *t)
{
	enum { JUMP_LEAST = 8 };
	struct arrival_finding *a = t->out;
	double most = JUMP_LEAST;

	a->usual_letters = lookup_count_letters(t, NO_PHASE);
	for (size_t i = 0;
	     a->usual_letters.set_aside && i < t->f->run->header.plan.n_phases; i++) {
		struct letter_share n = lookup_count_letters(t, (int)i);
		double beyond = (double)n.set_aside -
				2 * letter_share_of(&a->usual_letters) *
					(double)n.accepted;

		if (beyond < most)
			continue;
		most = beyond;
		a->jumped_letters = n;
	}
}

/* ---- one id ---- */

/* Unknown for a table, or without a capture. */
static enum truth place_is_written_by(const struct findings *f, const char *place,
				      const char *origin)
{
	enum truth is = TRUTH_UNKNOWN;

	for (size_t i = 0; origin && f->capture && i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		if (!text_list_has(&c->topics_written, place))
			continue;
		if (!client_origin(c) || strcmp(client_origin(c), origin) == 0)
			return TRUTH_YES;
		is = TRUTH_NO;
	}
	return is;
}

/* The service or program that puts the ids there; NULL: unknown. */
static const char *stage_writer_name(const struct findings *f, const struct stage_plan *s)
{
	for (size_t i = 0; s->group && f->capture && i < f->capture->n_clients; i++)
		if (captured_is_member(&f->capture->clients[i], s->group))
			return client_origin(&f->capture->clients[i]);
	return s->by;
}

/* Those that read the topic; with an origin, only those with a member there. */
static size_t topic_count_groups(const struct findings *f, const char *topic,
				 const char *origin)
{
	size_t n = 0;

	for (size_t i = 0; i < f->n_watches; i++) {
		bool is_there = !origin;

		if (!text_list_has(&f->watches[i].topics, topic))
			continue;
		for (size_t k = 0; !is_there && f->capture && k < f->capture->n_clients;
		     k++) {
			const struct captured_client *c = &f->capture->clients[k];

			is_there = c->n_groups && client_origin(c) &&
				   strcmp(client_origin(c), origin) == 0 &&
				   captured_is_member(c, f->watches[i].name);
		}
		n += is_there;
	}
	return n;
}

/* The dead letter of one reader excuses no other one. */
static enum id_fate lookup_letter_among(const struct id_lookup *t, uint32_t seq,
					size_t stage, uint64_t places)
{
	int source = stage_source(t->plan, stage);
	const char *origin = stage_writer_name(t->f, &t->plan->arrives[stage]);
	size_t letters = 0, own = 0, lacking = 0, groups;

	for (size_t i = 0; i < TOPICS_BESIDE_MAX; i++) {
		enum truth is_its = TRUTH_NO;

		if (t->beside[seq] & places & BESIDE_BIT(i))
			is_its = place_is_written_by(t->f, t->beside_events[i]->topic,
						     origin);
		letters += is_its != TRUTH_NO;
		own += is_its == TRUTH_YES;
	}
	if (!letters || source == FROM_REQUEST)
		return letters ? FATE_SET_ASIDE : FATE_LOST;
	for (size_t i = 0; i < t->plan->n_arrives; i++)
		lacking += stage_parent(t->plan, i) == source && !t->counts[seq][i];
	groups = topic_count_groups(t->f, t->plan->arrives[source].target,
				    own ? origin : NULL);
	return lacking > letters && (groups > letters || (!groups && !own))
		       ? FATE_MAYBE_SET_ASIDE
		       : FATE_SET_ASIDE;
}

enum id_fate lookup_dead_letter(const struct id_lookup *t, uint32_t seq, size_t stage)
{
	enum id_fate fate = lookup_letter_among(t, seq, stage, t->dead_letters);

	if (fate == FATE_LOST &&
	    lookup_letter_among(t, seq, stage, t->unproven_letters) != FATE_LOST)
		return FATE_IN_UNPROVEN_TOPIC;
	return fate;
}

void lookup_note_letters(struct id_lookup *t, uint32_t seq, enum id_fate fate)
{
	struct text_list *topics = &t->out->dead_letter_topics;

	for (size_t i = 0; t->beside[seq] && i < TOPICS_BESIDE_MAX; i++) {
		uint64_t bit = t->beside[seq] & BESIDE_BIT(i);

		if (fate == FATE_IN_UNPROVEN_TOPIC && bit & t->unproven_letters)
			t->unproven_topic = t->beside_events[i]->topic;
		if (fate == FATE_SET_ASIDE && bit & t->dead_letters &&
		    !text_list_has(topics, t->beside_events[i]->topic))
			text_list_add(topics, t->beside_events[i]->topic);
	}
}
