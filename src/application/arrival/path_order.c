/* path_order.c - which place follows which, and who carries the ids there. */
#include "application/arrival/path_survey.h"

#include "base/mem.h"
#include "base/word_list.h"
#include "model/plan/path.h"

bool client_has_group_in(const struct live_client *c, const struct watched *w,
			 const char *topic)
{
	const struct watched_topic *t = watched_topic(w, topic);

	for (size_t i = 0; t && i < t->n_readers; i++)
		if (text_list_has(&c->groups, w->groups[t->readers[i]].name))
			return true;
	return false;
}

void path_survey_name_clients(struct path_survey *s, const struct live_traffic *t,
			      const struct watched *w)
{
	for (struct surveyed_place *p = s->at; p < s->at + s->len; p++)
		for (size_t i = 0; p->plan.kind == STAGE_TOPIC && i < t->n_clients; i++) {
			const struct live_client *c = &t->clients[i];
			const char *origin = c->service ? c->service : c->program;

			if (origin && !p->plan.by &&
			    text_list_has(&c->topics_written, p->plan.target))
				p->plan.by = xstrdup(origin);
			if (origin && !text_list_has(&p->readers, origin) &&
			    client_has_group_in(c, w, p->plan.target))
				text_list_add(&p->readers, origin);
		}
}

void path_survey_name_writer(struct path_survey *s, const char *service,
			     const char *addresses)
{
	for (struct surveyed_place *p = s->at; p < s->at + s->len; p++) {
		size_t n = 0;

		for (size_t i = 0; i < p->writers.len; i++)
			n += word_list_has(addresses, p->writers.items[i]);
		if (n)
			text_list_add(&p->services, service);
		if (n && n == p->writers.len && !p->plan.by)
			p->plan.by = xstrdup(service);
	}
}

void path_survey_ignore_client(struct path_survey *s, const char *addresses)
{
	for (struct surveyed_place *p = s->at; p < s->at + s->len; p++)
		for (size_t i = p->writers.len; p->has_no_lock && i-- > 0;)
			if (word_list_has(addresses, p->writers.items[i])) {
				free(p->writers.items[i]);
				p->writers.items[i] = p->writers.items[--p->writers.len];
			}
}

/* Kafka Streams keeps timestamps. Then the topic that kchaos writes comes first, and one that nobody reads last. */
static bool topic_is_earlier(const struct surveyed_place *a,
			     const struct surveyed_place *b)
{
	if (a->sum_ms != b->sum_ms)
		return a->sum_ms < b->sum_ms;
	if (!a->plan.by != !b->plan.by)
		return !a->plan.by;
	return !a->readers.len != !b->readers.len ? a->readers.len > 0 : a < b;
}

static bool writer_reads_earlier_topic(const struct path_survey *s,
				       const struct surveyed_place *p)
{
	for (size_t i = 0; i < s->len; i++)
		if (text_list_has(&s->at[i].readers, p->plan.by) &&
		    topic_is_earlier(&s->at[i], p))
			return true;
	return false;
}

/* May the ids have come from this topic? A reader without a group is known only by being another service than its writer. */
static bool topic_may_feed(const struct path_survey *s, size_t topic,
			   const struct surveyed_place *p)
{
	const struct surveyed_place *t = &s->at[topic];

	if (t->plan.kind != STAGE_TOPIC || t == p || p->unrelated_topics & 1U << topic)
		return false;
	if (p->plan.kind != STAGE_TOPIC)
		return t->readers.len && !(p->delayed_topics & 1U << topic) &&
		       (!p->plan.by || text_list_has(&t->readers, p->plan.by));
	if (!topic_is_earlier(t, p))
		return false;
	return !p->plan.by || !t->plan.by ||
	       (t->readers.len ? text_list_has(&t->readers, p->plan.by)
			       : strcmp(t->plan.by, p->plan.by) != 0 &&
					 !writer_reads_earlier_topic(s, p));
}

/* FROM_REQUEST: there is none. */
static int survey_first_topic(const struct path_survey *s)
{
	int first = FROM_REQUEST;

	for (size_t i = 0; i < s->len; i++)
		if (s->at[i].plan.kind == STAGE_TOPIC &&
		    (first < 0 || topic_is_earlier(&s->at[i], &s->at[first])))
			first = (int)i;
	return first;
}

/* Of a table whose writer gets the ids only from Kafka: the earliest topic that it reads; else FROM_REQUEST. In request and
 * reply, a hold also delays the responses, and the topics of callers that wait for each reply. */
static int survey_writers_topic(const struct path_survey *s,
				const struct surveyed_place *p)
{
	int first = survey_first_topic(s), topic = FROM_REQUEST;

	if (p->plan.kind != STAGE_TABLE || !p->plan.by || first < 0 ||
	    (p->delays_responses && p->delayed_topics & 1U << first) ||
	    (s->at[first].plan.by && strcmp(s->at[first].plan.by, p->plan.by) == 0))
		return topic;
	for (size_t i = 0; i < s->len; i++)
		if (text_list_has(&s->at[i].readers, p->plan.by) &&
		    (topic < 0 || topic_is_earlier(&s->at[i], &s->at[topic])))
			topic = (int)i;
	return topic;
}

/* Without a lock: it is emptied, the writer of the first topic is connected to it, and no reader is. */
static bool table_is_unlocked_outbox(const struct path_survey *s,
				     const struct surveyed_place *p)
{
	int first = survey_first_topic(s);

	if (!p->has_no_lock || p->plan.role != STAGE_PASSES_ON || first < 0 ||
	    !s->at[first].plan.by)
		return false;
	for (size_t i = 0; i < s->len; i++)
		for (size_t k = 0; k < p->services.len; k++)
			if (text_list_has(&s->at[i].readers, p->services.items[k]))
				return false;
	return text_list_has(&p->services, s->at[first].plan.by);
}

/* The table that a first topic has waited for, by preference an outbox. */
static int survey_table_before(const struct path_survey *s,
			       const struct surveyed_place *p)
{
	int parent = FROM_REQUEST;

	for (size_t i = 0; i < s->len; i++)
		if (s->at[i].delays_responses && !s->at[i].plan.has_aliases &&
		    s->at[i].delayed_topics & 1U << (p - s->at) &&
		    survey_writers_topic(s, &s->at[i]) < 0 &&
		    (parent < 0 || s->at[parent].plan.role != STAGE_PASSES_ON))
			parent = (int)i;
	for (size_t i = 0; parent < 0 && i < s->len; i++)
		if (p - s->at == survey_first_topic(s) &&
		    table_is_unlocked_outbox(s, &s->at[i]))
			parent = (int)i;
	return parent;
}

/* The latest topic that may feed it. */
static int survey_parent(const struct path_survey *s, const struct surveyed_place *p)
{
	int parent = FROM_REQUEST, read = survey_writers_topic(s, p);

	if (p->delays_responses && read < 0)
		return parent;
	for (size_t i = 0; i < s->len; i++)
		if (topic_may_feed(s, i, p) &&
		    (parent < 0 || topic_is_earlier(&s->at[parent], &s->at[i])))
			parent = (int)i;
	if (parent >= 0 || read >= 0)
		return parent >= 0 ? parent : read;
	if (p->plan.has_aliases)
		return FROM_REQUEST;
	return p->plan.kind == STAGE_TOPIC ? survey_table_before(s, p)
					   : survey_first_topic(s);
}

static bool text_equals(const char *a, const char *b)
{
	return a && b && strcmp(a, b) == 0;
}

/* Of a table: the only reader of its topic, or else the writer of the first one. NULL: unknown. */
static const char *survey_table_writer(const struct path_survey *s, int parent)
{
	int first = survey_first_topic(s),
	    before = first < 0 ? first : survey_table_before(s, &s->at[first]);

	/* The relay of an outbox may be another process than the one that fills it. */
	if (parent == FROM_REQUEST && before >= 0 &&
	    (s->has_several_programs || s->at[before].has_no_lock ||
	     (s->entry && !text_equals(s->entry, s->at[first].plan.by))))
		return NULL;
	if (parent == FROM_REQUEST)
		return first < 0 ? NULL : s->at[first].plan.by;
	return s->at[parent].readers.len == 1 ? s->at[parent].readers.items[0] : NULL;
}

enum { UNPLACED = FROM_REQUEST - 1 };

/* Without a lock: the only way on which ids can get to the table's writer, or UNPLACED. A reader may write the first topic, too. */
static int survey_only_source(const struct path_survey *s, const struct surveyed_place *p,
			      bool begins_in_kafka)
{
	int first = survey_first_topic(s), source = FROM_REQUEST;
	const char *entry = first < 0 ? NULL : s->at[first].plan.by;
	bool is_known = entry && p->plan.by;
	size_t ways = !begins_in_kafka && is_known &&
		      (text_equals(entry, p->plan.by) ||
		       text_equals(s->entry, p->plan.by));

	if (table_is_unlocked_outbox(s, p))
		return FROM_REQUEST;
	if (!begins_in_kafka && !is_known)
		return UNPLACED;
	for (size_t i = 0; i < s->len; i++)
		if (topic_may_feed(s, i, p)) {
			ways++;
			source = (int)i;
		}
	return ways == 1 ? source : UNPLACED;
}

/* Responses have waited for it, and so has a topic of replies, but not that of requests: anyone on the way may write it. */
static bool table_is_within_reply(const struct path_survey *s,
				  const struct surveyed_place *p)
{
	int first = survey_first_topic(s);

	if (p->plan.by || !p->delays_responses || first < 0 || !s->at[first].plan.by ||
	    p->delayed_topics & 1U << first)
		return false;
	for (size_t i = 0; i < s->len; i++)
		if (p->delayed_topics & 1U << i &&
		    text_list_has(&s->at[i].readers, s->at[first].plan.by))
			return true;
	return false;
}

struct arrangement {
	const struct path_survey *survey;
	struct workload_plan *out;
	/* the index among the stages, of each place */
	int stage[STAGES_MAX];
};

static void arrangement_add(struct arrangement *a, struct stage_plan plan, int parent)
{
	plan.skips = (int)a->out->n_arrives - 1 -
		     (parent < 0 ? FROM_REQUEST : a->stage[parent]);
	if (plan.kind != STAGE_TOPIC && !plan.by && !plan.is_unplaced)
		plan.by = xstrdup_or_null(survey_table_writer(a->survey, parent));
	*GROW(a->out->arrives, a->out->n_arrives) = plan;
}

/* A table that is emptied, and that nothing follows, shows nothing. */
/* NOLINTNEXTLINE(misc-no-recursion): at most STAGES_MAX deep */
static void arrangement_add_after(struct arrangement *a, int parent)
{
	const struct path_survey *s = a->survey;

	for (size_t i = 0; i < s->len; i++) {
		int source = s->at[i].has_no_lock
				     ? survey_only_source(s, &s->at[i],
							  a->out->ask == OPERATION_RECORD)
				     : survey_parent(s, &s->at[i]);
		struct stage_plan plan;

		if (table_is_within_reply(s, &s->at[i]))
			source = UNPLACED;
		/* An id has an alias only once it is in a topic. */
		if (s->at[i].plan.has_aliases &&
		    (source < 0 || s->at[i].unrelated_topics & 1U << source))
			continue;
		if ((source == UNPLACED ? FROM_REQUEST : source) != parent)
			continue;
		plan = stage_plan_copy(&s->at[i].plan);
		plan.is_unplaced = source == UNPLACED;
		plan.is_unsure |= plan.is_unplaced;
		a->stage[i] = (int)a->out->n_arrives;
		arrangement_add(a, plan, parent);
		arrangement_add_after(a, (int)i);
		if (s->at[i].plan.role == STAGE_PASSES_ON &&
		    a->stage[i] + 1 == (int)a->out->n_arrives)
			stage_plan_release(&a->out->arrives[--a->out->n_arrives]);
	}
}

void path_survey_arrange(const struct path_survey *s, struct workload_plan *w)
{
	struct arrangement a = {.survey = s, .out = w};
	struct stage_plan *given = w->arrives;
	size_t n_given = w->n_arrives;

	w->arrives = NULL;
	w->n_arrives = 0;
	arrangement_add_after(&a, FROM_REQUEST);
	for (size_t i = 0; i < n_given; i++) {
		const struct surveyed_place other = {
			.plan = {.kind = STAGE_COMMAND,
				 .by = given[i].kind == STAGE_LOG ? given[i].by : NULL}};

		if (given[i].skips == (int)i)
			arrangement_add(&a, given[i], survey_parent(s, &other));
		else
			*GROW(w->arrives, w->n_arrives) = given[i];
	}
	free(given);
}
