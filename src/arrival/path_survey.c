#include "arrival/path_survey.h"

#include "arrival/stage_roles.h"
#include "arrival/table_script.h"
#include "base/log.h"
#include "model/plan/path.h"

/* The times of a hold are known to within this. */
#define HOLD_ERROR_NS (150 * NS_PER_MS)

/* Enough to expose a place that gets only most requests, and few enough to be younger than the readers. */
enum { SAMPLE_IDS = 40 };

/* The last accepted requests at a place. */
struct sample {
	size_t ids, found;
	uint32_t least_times, most_times;
	uint64_t sum_ms;
};

static struct sample place_sample(const struct place *p, const struct sent_requests *sent)
{
	struct sample s = {.least_times = UINT32_MAX};

	for (size_t seq = sent->len; seq-- > 0 && s.ids < SAMPLE_IDS;) {
		uint32_t n = p->reader.counts[seq];

		if (!sent->at[seq].is_accepted)
			continue;
		s.ids++;
		s.found += n > 0;
		s.most_times = n > s.most_times ? n : s.most_times;
		s.least_times = n < s.least_times ? n : s.least_times;
		s.sum_ms += n && p->reader.positions
				    ? (uint64_t)p->reader.positions[seq].timestamp_ms
				    : 0;
	}
	return s;
}

/* A topic with a reader has the sample, and no place has only a part of it. */
static bool survey_is_settled(const struct places *all, const struct watched *w)
{
	bool has_topic = false;

	for (size_t i = 0; i < all->len; i++) {
		struct sample s = place_sample(all->at[i], all->requests);
		const struct watched_topic *t =
			all->at[i]->plan.kind == STAGE_TOPIC
				? watched_topic(w, all->at[i]->plan.target)
				: NULL;

		if (s.found < s.ids && place_count_ids(all->at[i]) &&
		    !all->at[i]->reader.is_transient)
			return false;
		has_topic |= s.found && t && t->n_readers;
	}
	return has_topic;
}

/* Returns whether it is settled. */
static bool path_survey_read(struct places *all, const struct workload_plan *w,
			     bool is_first)
{
	struct watched *now = all->context->copy_watched(all->context->arg);
	bool is_settled;

	for (size_t i = 0; i < w->databases.len; i++) {
		struct err e = {0};

		if (places_add_tables(all, w->databases.items[i], &e) < 0 && is_first)
			log_warning(
				CODE_STAGE_UNREAD, w->name,
				"ids are not looked for in service '%s': %s; name a command that prints them, with '--arrives'",
				w->databases.items[i], e.msg);
	}
	places_add_topics(all, now, NULL);
	(void)places_read(all);
	is_settled = survey_is_settled(all, now);
	watched_free(now);
	return is_settled;
}

static void place_warn(const struct place *p, const char *what, const char *why)
{
	char *name = stage_text(&p->plan);

	log_warning(CODE_STAGE_UNREAD, "run",
		    "%s %s: %s; name the places yourself, under 'arrives'", name, what,
		    why);
	free(name);
}

static void survey_hold_table(struct surveyed_place *taken, const struct place *p)
{
	struct text_list lines = {0};
	int64_t until_ns = stage_hold_table(&p->reader, &lines);

	taken->has_no_lock = text_list_has(&lines, NO_LOCK_MARK);
	for (size_t i = 0; i < lines.len; i++)
		if (strcmp(lines.items[i], NO_LOCK_MARK) != 0)
			text_list_add(&taken->writers, lines.items[i]);
	text_list_release(&lines);
	if (taken->has_no_lock)
		return;
	taken->held_until_ns = until_ns;
	if (until_ns == NEVER) {
		place_warn(p, "may be out of order", "it could not be locked");
		taken->plan.is_unsure = true;
	}
	stage_pause(p->reader.context, 2 * HOLD_ERROR_NS);
}

/* A table is among the places because it had an id. */
static void path_survey_take(struct path_survey *s, const struct place *p,
			     const struct sent_requests *sent, size_t room)
{
	struct sample found = place_sample(p, sent);
	bool is_table = p->plan.kind == STAGE_TABLE;
	bool is_emptied = !place_count_ids(p);
	struct surveyed_place taken = {.sum_ms = found.sum_ms, .held_until_ns = NEVER};
	const char *why_not = s->len == room ? "the path is too long" : NULL;

	/* The account of the run names it. */
	if (p->reader.is_transient)
		return;
	if (p->failure.code)
		why_not = p->failure.msg;
	else if (is_emptied && !is_table)
		return;
	else if (!is_emptied && (!found.ids || found.found < found.ids))
		why_not = "it has only some of the ids";
	if (why_not) {
		place_warn(p, "is not judged", why_not);
		return;
	}
	taken.plan = stage_plan_copy(&p->plan);
	taken.plan.times = is_emptied ? 1 : (int)found.least_times;
	stage_set_role(&taken.plan, is_emptied ? STAGE_PASSES_ON : STAGE_KEEPS, p, sent);
	taken.plan.is_unsure = found.least_times < found.most_times;
	if (is_table)
		survey_hold_table(&taken, p);
	s->at[s->len++] = taken;
}

void path_survey_find(struct path_survey *s, const struct stage_context *c,
		      const struct workload_plan *w, const struct sent_requests *sent)
{
	static const enum stage_kind kinds[] = {STAGE_TOPIC, STAGE_TABLE};
	int64_t until_ns = clock_now(c->clock) + SURVEY_NS;
	struct places all = {.context = c, .requests = sent};

	for (bool is_first = true;
	     !path_survey_read(&all, w, is_first) && clock_now(c->clock) < until_ns &&
	     !atomic_load(c->cancel);
	     is_first = false)
		stage_pause(c, SURVEY_PAUSE_NS);
	for (size_t k = 0; k < ARRAY_LEN(kinds); k++)
		for (size_t i = 0; i < all.len; i++)
			if (all.at[i]->plan.kind == kinds[k])
				path_survey_take(s, all.at[i], sent,
						 STAGES_MAX - w->n_arrives);
	places_release(&all);
}

/* By the requests of the first half of its hold. `topics` has the indices of the survey. */
static void survey_time_table(struct surveyed_place *table, const struct places *topics)
{
	const struct sent_requests *sent = topics->requests;
	int64_t from_ns = table->held_until_ns - TABLE_HOLD_NS,
		early_ns = table->held_until_ns - HOLD_ERROR_NS;
	int64_t early_ms = clock_to_wall(topics->context->clock, early_ns) / NS_PER_MS;
	size_t n = 0, waited = 0;

	table->delayed_topics = (1U << topics->len) - 1;
	for (size_t seq = 0; seq < sent->len; seq++) {
		const struct sent_request *r = &sent->at[seq];

		if (!r->is_accepted || r->sent_ns < from_ns + HOLD_ERROR_NS / 3 ||
		    r->sent_ns > from_ns + TABLE_HOLD_NS / 2)
			continue;
		n++;
		waited += r->done_ns > early_ns;
		for (size_t i = 0; i < topics->len; i++)
			if (topics->at[i]->reader.counts[seq] &&
			    topics->at[i]->reader.positions[seq].timestamp_ms < early_ms)
				table->delayed_topics &= ~(1U << i);
	}
	table->plan.is_unsure |= n == 0;
	table->delays_responses = n && waited == n;
}

void path_survey_time(struct path_survey *s, const struct stage_context *c,
		      const struct sent_requests *sent)
{
	struct places topics = {.context = c, .requests = sent};

	for (size_t i = 0; i < s->len && s->at[i].plan.kind == STAGE_TOPIC; i++)
		places_add(&topics, &s->at[i].plan);
	if (topics.len < s->len)
		(void)places_read(&topics);
	for (size_t i = topics.len; i < s->len; i++)
		if (s->at[i].held_until_ns != NEVER)
			survey_time_table(&s->at[i], &topics);
	places_release(&topics);
}

void path_survey_release(struct path_survey *s)
{
	for (size_t i = 0; i < s->len; i++) {
		stage_plan_release(&s->at[i].plan);
		text_list_release(&s->at[i].readers);
		text_list_release(&s->at[i].writers);
	}
	s->len = 0;
}
