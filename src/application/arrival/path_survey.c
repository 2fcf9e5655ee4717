#include "application/arrival/path_survey.h"

#include "application/arrival/stage_roles.h"
#include "application/stores/script.h"
#include "base/log.h"
#include "base/mem.h"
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

/* A reader that begins at the end of its topic never gets the requests from before its start. */
static size_t place_sample_begin(const struct place *p, const struct sent_requests *sent)
{
	size_t first = 0, later = 0;

	while (first < sent->len && !p->reader.counts[first])
		first++;
	for (size_t seq = first; seq < sent->len; seq++)
		later += sent->at[seq].is_accepted;
	return later >= SAMPLE_IDS / 2 && !p->reader.may_be_deleted ? first : 0;
}

static struct sample place_sample(const struct place *p, const struct sent_requests *sent)
{
	const size_t begin = place_sample_begin(p, sent);
	struct sample s = {.least_times = UINT32_MAX};

	for (size_t seq = sent->len; seq-- > begin && s.ids < SAMPLE_IDS;) {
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

/* Keys that are deleted soon, such as locks, are few. */
static bool place_is_filling(const struct place *p, struct sample s)
{
	return s.found < s.ids && !p->reader.is_transient &&
	       place_count_ids(p) > (p->reader.may_be_deleted ? s.ids / 4 : 0);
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

		if (place_is_filling(all->at[i], s))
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

static void place_await_sample(struct place *p, const struct sent_requests *sent,
			       int64_t until_ns)
{
	const struct stage_context *c = p->reader.context;

	while (place_read(p) && place_is_filling(p, place_sample(p, sent)) &&
	       clock_now(c->clock) < until_ns && !atomic_load(c->cancel))
		stage_pause(c, SURVEY_PAUSE_NS);
}

/* After the topics have been read. */
static void path_survey_read_further(struct places *all, const struct workload_plan *w)
{
	const struct stage_context *c = all->context;
	size_t from = all->len;
	int64_t until_ns;

	for (size_t i = 0; i < w->databases.len; i++) {
		places_add_passed_tables(all, w->databases.items[i]);
		places_add_aliased_tables(all, w->databases.items[i]);
	}
	until_ns = clock_now(c->clock) + SURVEY_NS / 2;
	for (size_t i = from; i < all->len; i++)
		place_await_sample(all->at[i], all->requests, until_ns);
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

/* A view of the requests with the aliases of this topic alone. The caller frees those. */
static struct sent_requests requests_in_topic(const struct stage_context *c,
					      const struct sent_requests *sent,
					      const struct stage_plan *topic)
{
	struct sent_requests view = *sent;
	struct places one = {.context = c, .requests = &view};

	view.aliases = id_aliases_new(sent->len);
	places_add(&one, topic);
	(void)places_read(&one);
	places_release(&one);
	return view;
}

/* A service may store a key that it makes up for its own records. That says nothing of the records which it reads. */
static unsigned survey_unrelated_topics(const struct path_survey *s,
					const struct place *table,
					const struct sent_requests *sent)
{
	unsigned topics = 0;

	for (size_t i = 0; i < s->len && s->at[i].plan.kind == STAGE_TOPIC; i++) {
		struct sent_requests view = requests_in_topic(table->reader.context, sent,
							      &s->at[i].plan);
		struct places one = {.context = table->reader.context, .requests = &view};
		struct sample found;

		places_add(&one, &table->plan);
		if (id_aliases_unique(view.aliases)->len)
			(void)places_read(&one);
		found = place_sample(one.at[0], &view);
		topics |= found.found < found.ids ? 1U << i : 0;
		places_release(&one);
		id_aliases_free(view.aliases);
	}
	return topics;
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
	if (p->reader.is_transient ||
	    ((p->reader.may_be_deleted || p->plan.has_aliases) &&
	     found.found < found.ids))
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
	if (p->plan.has_aliases)
		taken.unrelated_topics = survey_unrelated_topics(s, p, sent);
	if (is_table)
		survey_hold_table(&taken, p);
	s->at[s->len++] = taken;
}

/* ---- branches that a healthy application takes, such as its topic for rejects ---- */

static bool place_has_few(const struct place *p, const struct sent_requests *sent)
{
	struct sample s = place_sample(p, sent);

	return p->plan.kind == STAGE_TOPIC && s.found && 2 * s.found < s.ids;
}

/* A copy of the requests in which those that took a branch are not accepted. The caller frees `at`. */
static struct sent_requests survey_without_branches(const struct places *all)
{
	struct sent_requests rest = *all->requests;

	rest.at = xcalloc(rest.len + 1, sizeof(*rest.at));
	for (size_t seq = 0; seq < rest.len; seq++)
		rest.at[seq] = all->requests->at[seq];
	for (size_t i = 0; i < all->len; i++) {
		bool is_branch = place_has_few(all->at[i], all->requests);

		for (size_t seq = 0; is_branch && seq < rest.len; seq++)
			rest.at[seq].is_accepted &= !all->at[i]->reader.counts[seq];
	}
	return rest;
}

/* Has it all requests that took no branch, but not the others? */
static bool place_has_only(const struct place *p, const struct sent_requests *rest,
			   const struct sent_requests *all)
{
	struct sample of_rest = place_sample(p, rest), of_all = place_sample(p, all);

	return of_rest.ids && of_rest.found == of_rest.ids && of_all.found < of_all.ids;
}

static void path_survey_take_all(struct path_survey *s, const struct places *all,
				 size_t room)
{
	static const enum stage_kind kinds[] = {STAGE_TOPIC, STAGE_TABLE};
	struct sent_requests rest = survey_without_branches(all);
	bool has_branch = false;

	for (size_t i = 0; i < all->len; i++)
		has_branch |= place_has_only(all->at[i], &rest, all->requests);
	for (size_t k = 0; k < ARRAY_LEN(kinds); k++)
		for (size_t i = 0; i < all->len; i++)
			if (all->at[i]->plan.kind == kinds[k] &&
			    !(has_branch && place_has_few(all->at[i], all->requests)))
				path_survey_take(s, all->at[i],
						 has_branch ? &rest : all->requests,
						 room);
	free(rest.at);
}

void path_survey_find(struct path_survey *s, const struct stage_context *c,
		      const struct workload_plan *w, const struct sent_requests *sent)
{
	int64_t until_ns = clock_now(c->clock) + SURVEY_NS;
	struct places all = {.context = c, .requests = sent};

	for (bool is_first = true;
	     !path_survey_read(&all, w, is_first) && clock_now(c->clock) < until_ns &&
	     !atomic_load(c->cancel);
	     is_first = false)
		stage_pause(c, SURVEY_PAUSE_NS);
	path_survey_read_further(&all, w);
	s->n_requests = sent->len;
	path_survey_take_all(s, &all, STAGES_MAX - w->n_arrives);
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

/* ---- logs ---- */

struct log_search {
	const struct stage_context *context;
	const struct sent_requests *sent;
	struct workload_plan *out;
	int64_t until_ns;
	/* A reading of the current log has had an id. */
	bool has_some;
};

static bool log_search_try(struct log_search *s, const struct wanted_log *log,
			   const char *contains, bool has_aliases)
{
	struct places one = {.context = s->context, .requests = s->sent};
	struct stage_plan plan = {.kind = STAGE_LOG,
				  .target = xstrdup(log->origin),
				  .by = xstrdup(log->origin),
				  .contains = xstrdup_or_null(contains),
				  .has_aliases = has_aliases,
				  .skips = (int)s->out->n_arrives - 1 - log->topic,
				  .times = 1};
	struct sample found;
	bool has_all;

	places_add(&one, &plan);
	place_await_sample(one.at[0], s->sent, s->until_ns);
	found = place_sample(one.at[0], s->sent);
	has_all = found.ids && found.found == found.ids;
	s->has_some |= place_count_ids(one.at[0]) > 0;
	stage_set_role(&plan, STAGE_KEEPS, one.at[0], s->sent);
	if (has_all)
		*GROW(s->out->arrives, s->out->n_arrives) = plan;
	else
		stage_plan_release(&plan);
	places_release(&one);
	return has_all;
}

static bool log_search_lines(struct log_search *s, const struct wanted_log *log,
			     bool has_aliases)
{
	/* What only a reader prints. The first is in the names of Spring's listener threads. */
	static const char *const marks[] = {"-C-", "consumed", "consuming", "from kafka",
					    "from topic"};

	if (!log->is_also_writer)
		return log_search_try(s, log, NULL, has_aliases);
	for (size_t i = 0; i < ARRAY_LEN(marks); i++)
		if (log_search_try(s, log, marks[i], has_aliases))
			return true;
	return false;
}

static bool log_search_aliases(struct log_search *s, const struct wanted_log *log)
{
	struct sent_requests view = requests_in_topic(s->context, s->sent,
						      &s->out->arrives[log->topic]);
	struct log_search aliased = {s->context, &view, s->out, s->until_ns, false};
	bool is_found = id_aliases_unique(view.aliases)->len &&
			log_search_lines(&aliased, log, true);

	id_aliases_free(view.aliases);
	return is_found;
}

void path_survey_add_logs(const struct path_survey *s, const struct stage_context *c,
			  struct workload_plan *w, const struct sent_requests *sent,
			  const struct wanted_logs *wanted)
{
	/* Later requests may still wait in an outbox. */
	struct sent_requests surveyed = *sent;
	struct log_search search = {c, &surveyed, w, clock_now(c->clock) + SURVEY_NS / 2,
				    false};

	surveyed.len = s->n_requests < sent->len ? s->n_requests : sent->len;
	for (size_t i = 0; i < wanted->len && w->n_arrives < STAGES_MAX; i++) {
		const struct wanted_log *log = &wanted->at[i];

		search.has_some = false;
		if (log_search_lines(&search, log, false) ||
		    log_search_aliases(&search, log))
			continue;
		if (search.has_some)
			log_warning(
				CODE_STAGE_UNREAD, "run",
				"log %s is not judged: it has only some of the ids; if its output is buffered, turn that off, as with PYTHONUNBUFFERED=1",
				log->origin);
		else if (log->is_also_writer)
			log_warning(
				CODE_STAGE_UNREAD, "run",
				"log %s is not judged: it both sends and reads the ids; if the reader prints them, name a text of its lines with '--arrives log:%s:TEXT'",
				log->origin, log->origin);
	}
}

void path_survey_release(struct path_survey *s)
{
	for (size_t i = 0; i < s->len; i++) {
		stage_plan_release(&s->at[i].plan);
		text_list_release(&s->at[i].readers);
		text_list_release(&s->at[i].writers);
		text_list_release(&s->at[i].services);
	}
	s->len = 0;
}
