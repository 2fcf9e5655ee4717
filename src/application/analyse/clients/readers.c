#include "application/analyse/clients/readers.h"

#include "base/mem.h"
#include "base/truth.h"
#include "model/run/client_habits.h"
#include "runner/analyse/programs/stalls.h"

bool reader_has_client(const struct application_reader *r,
		       const struct captured_client *c)
{
	return r->group ? captured_is_member(c, r->group) : r->seen == c;
}

bool stage_may_be_of(const struct stage_plan *s, const struct captured_client *c)
{
	if (s->group)
		return captured_is_member(c, s->group);
	return !s->by || !client_origin(c) || strcmp(s->by, client_origin(c)) == 0;
}

static void readers_add_client(struct application_readers *all,
			       const struct captured_client *c)
{
	bool is_known = false;

	for (size_t i = 0; i < all->len; i++) {
		struct application_reader *r = &all->at[i];

		if (!reader_has_client(r, c) && (r->group || !r->seen || c->n_groups ||
						 !client_does_work_of(c, r->seen)))
			continue;
		r->seen = r->seen ? r->seen : c;
		is_known = true;
	}
	if (!is_known && c->topics_read.len)
		*GROW(all->at, all->len) = (struct application_reader){
			.group = c->n_groups ? c->groups[0].name : NULL,
			.seen = c,
			.topics = &c->topics_read};
}

/* Of a topic: clients in the process of a reader, and others. */
struct topic_writers {
	size_t own, others;
};

static struct topic_writers reader_count_writers(const struct findings *f,
						 const struct application_reader *r,
						 const char *topic)
{
	struct topic_writers n = {0};

	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		if (text_list_has(&c->topics_written, topic))
			*(r->seen && clients_share_origin(c, r->seen) ? &n.own
								      : &n.others) += 1;
	}
	return n;
}

/* What a reader writes for itself only during faults are retries and dead letters. */
static bool reader_has_work_in(const struct findings *f,
			       const struct application_reader *r, const char *topic)
{
	const struct watch_finding *w = findings_watch(f, topic, false);

	if (topic_is_of_framework(topic))
		return false;
	return plan_follows_ids_in(&f->run->header.plan, topic) || !w || w->is_active ||
	       (r->seen ? reader_count_writers(f, r, topic).others > 0 : w->records > 0);
}

/* The service that takes the requests may have put the ids there itself. */
static bool stage_may_bypass_kafka(const struct workload_plan *w, size_t stage)
{
	const struct stage_plan *s = &w->arrives[stage];

	return s->is_unplaced ||
	       (stage_source(w, stage) == FROM_REQUEST && w->ask != OPERATION_RECORD &&
		!s->group && (!s->by || w->finds_path));
}

/* It may have printed the ids when it sent them. */
static bool log_may_bypass_kafka(const struct findings *f,
				 const struct application_reader *r,
				 const struct workload_plan *w, size_t stage)
{
	const struct stage_plan *s = &w->arrives[stage];

	if (s->kind != STAGE_LOG || s->contains)
		return false;
	for (size_t i = 0; i < r->topics->len; i++)
		if (reader_count_writers(f, r, r->topics->items[i]).own &&
		    (!path_first_topic(w) ||
		     plan_follows_ids_in(&f->run->header.plan, r->topics->items[i])))
			return true;
	for (int i = stage_source(w, stage); i != FROM_REQUEST;
	     i = stage_source(w, (size_t)i))
		if (reader_count_writers(f, r, w->arrives[i].target).own)
			return true;
	return path_passes_before(w, stage_parent(w, stage), s->target);
}

/* A path without a topic may end with the results of a reader of any topic. */
static bool reader_may_feed(const struct findings *f, const struct application_reader *r,
			    const struct workload_plan *w, size_t stage)
{
	const struct stage_plan *s = &w->arrives[stage];
	int source = stage_source(w, stage);
	struct topic_writers writers = {0};

	if (source == FROM_REQUEST
		    ? !s->is_unplaced && (path_first_topic(w) || s->kind == STAGE_TABLE)
		    : !text_list_has(r->topics, w->arrives[source].target))
		return false;
	if (s->group)
		return r->group && strcmp(r->group, s->group) == 0;
	if (s->kind == STAGE_TOPIC)
		writers = reader_count_writers(f, r, s->target);
	return r->has_work && (!r->seen || (stage_may_be_of(s, r->seen) &&
					    (writers.own || !writers.others)));
}

/* It is not known which database a URL or a command reads. */
static bool stage_may_have_failed(const struct findings *f, const struct stage_plan *s)
{
	const struct node *n = s->service ? topology_any_by_name(&f->run->header.topology,
								 s->service)
					  : NULL;

	if (n && (s->kind == STAGE_TABLE || n->is_store))
		return service_was_made_to_fail(f, n->id);
	return s->kind != STAGE_TOPIC && s->kind != STAGE_LOG;
}

/* Is a stage of these ids known to have what `r` makes of the topic? Unknown: it may have another reader's results. */
static enum truth reader_follow(const struct findings *f,
				const struct application_readers *all,
				struct application_reader *r,
				const struct arrival_finding *ids, const char *topic)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[ids->workload];
	enum truth has = TRUTH_NO;
	const char *log = NULL;

	for (size_t i = 0; i < w->n_arrives; i++) {
		int source = stage_source(w, i);
		size_t n = 0;

		if (!ids->stages[i].is_observed || !reader_may_feed(f, r, w, i) ||
		    (source != FROM_REQUEST &&
		     strcmp(w->arrives[source].target, topic) != 0))
			continue;
		if (stage_may_bypass_kafka(w, i) || log_may_bypass_kafka(f, r, w, i)) {
			r->may_be_bypassed = true;
			continue;
		}
		for (size_t k = 0; k < all->len; k++)
			n += reader_may_feed(f, &all->at[k], w, i);
		if (n == 1 && w->arrives[i].kind == STAGE_LOG) {
			log = w->arrives[i].target;
			continue;
		}
		r->has_store |= n == 1 && stage_may_have_failed(f, &w->arrives[i]);
		has = n == 1 || has == TRUTH_YES ? TRUTH_YES : TRUTH_UNKNOWN;
	}
	if (log && has != TRUTH_YES)
		r->only_log = log;
	return log ? TRUTH_YES : has;
}

static void reader_judge(const struct findings *f, const struct application_readers *all,
			 struct application_reader *r)
{
	for (size_t i = 0; i < r->topics->len && !r->unfollowed; i++) {
		const char *topic = r->topics->items[i];
		bool is_followed = !reader_has_work_in(f, r, topic);

		r->is_confused = r->may_be_bypassed = false;
		for (size_t k = 0; k < f->n_arrivals && !is_followed; k++) {
			enum truth has = reader_follow(f, all, r, &f->arrivals[k], topic);

			is_followed = has == TRUTH_YES;
			r->is_confused |= has == TRUTH_UNKNOWN;
		}
		r->unfollowed = is_followed ? NULL : topic;
	}
}

struct application_readers findings_readers(const struct findings *f)
{
	struct application_readers all = {0};

	for (size_t i = 0; i < f->n_watches; i++) {
		const struct watch_finding *g = &f->watches[i];

		if (g->is_group && g->is_active && g->topics.len &&
		    !(f->capture && group_is_ignored(f, g->name)))
			*GROW(all.at, all.len) = (struct application_reader){
				.group = g->name, .topics = &g->topics};
	}
	for (size_t i = 0; f->capture && i < f->capture->n_clients; i++)
		if (!f->capture->clients[i].is_unjudged &&
		    !client_id_restores(f->capture->clients[i].client_id))
			readers_add_client(&all, &f->capture->clients[i]);
	for (size_t i = 0; i < all.len; i++)
		for (size_t k = 0; k < all.at[i].topics->len; k++)
			all.at[i].has_work |= reader_has_work_in(
				f, &all.at[i], all.at[i].topics->items[k]);
	for (size_t i = 0; i < all.len; i++)
		reader_judge(f, &all, &all.at[i]);
	return all;
}
