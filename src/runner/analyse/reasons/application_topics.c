/* application_topics.c - the partitions that an application writes while it handles a request. */
#include "base/mem.h"
#include "model/plan/path.h"
#include "model/run/client_habits.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/reasons/outage_reasons.h"
#include "runner/analyse/reasons/steps.h"
#include "runner/analyse/subjects/captured_clients.h"

enum { NEEDED_PARTITIONS_MOST = 10000 };

/* The captured client after `c`, or with NULL the first one, that writes the topic. If the service that takes the
 * requests is among them, only its clients count. NULL: there are no more. */
static const struct captured_client *topic_next_writer(const struct findings *f,
						       const struct node *service,
						       const char *topic,
						       const struct captured_client *c)
{
	const struct captured_client *own = NULL, *any = NULL;
	bool has_own = false;

	for (size_t i = f->capture ? f->capture->n_clients : 0; i-- > 0;) {
		const struct captured_client *x = &f->capture->clients[i];
		bool is_own = service && x->service &&
			      strcmp(x->service, service->name) == 0;

		if (x->is_own || !text_list_has(&x->topics_written, topic))
			continue;
		has_own |= is_own;
		if (!c || x > c) {
			any = x;
			own = is_own ? x : own;
		}
	}
	return has_own ? own : any;
}

/* Also if that is unknown. */
static bool application_awaits_replicas(const struct findings *f,
					const struct workload_plan *w, const char *topic)
{
	const struct node *service = application_service(f, w);
	unsigned acks = 0;

	for (const struct captured_client *c = NULL;
	     (c = topic_next_writer(f, service, topic, c));)
		acks |= c->acks;
	return w->ask == OPERATION_RECORD || !acks || acks & USED_ACKS_ALL;
}

static int32_t topic_seen_partitions(const struct run *run, const char *topic)
{
	const struct topic_plan *planned = plan_topic(&run->header.plan, topic);
	int32_t n = planned ? (int32_t)planned->partitions : 1;

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind == EVENT_PARTITION && ev->partition >= n &&
		    ev->partition < NEEDED_PARTITIONS_MOST && ev->topic &&
		    strcmp(ev->topic, topic) == 0)
			n = ev->partition + 1;
	}
	return n;
}

static void needs_add_topic(struct application_needs *all, const struct findings *f,
			    const struct workload_plan *w, const char *topic)
{
	struct prerequisites p = {
		.topic = topic,
		.node = NO_NODE,
		.all_replicas = application_awaits_replicas(f, w, topic)};

	for (size_t i = 0; i < all->len; i++)
		if (strcmp(all->at[i].topic, topic) == 0)
			return;
	for (int32_t n = topic_seen_partitions(f->run, topic); p.partition < n;
	     p.partition++)
		*GROW(all->at, all->len) = p;
}

/* Does a reader, or the relay of an outbox, write it after the request was answered? */
static bool stage_is_written_later(const struct workload_plan *w, size_t stage)
{
	const char *by = w->arrives[stage].by;

	for (int i = stage_parent(w, stage); i != FROM_REQUEST;
	     i = stage_parent(w, (size_t)i)) {
		const struct stage_plan *s = &w->arrives[i];
		bool are_known = by && s->by,
		     is_same = are_known && strcmp(by, s->by) == 0;

		if (s->kind == STAGE_TOPIC || s->role == STAGE_PASSES_ON ||
		    (are_known && !is_same))
			return true;
	}
	return false;
}

static void needs_add_captured(struct application_needs *all, const struct findings *f,
			       const struct workload_plan *w)
{
	const struct node *service = application_service(f, w);

	for (size_t i = 0; service && f->capture && i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		if (!c->service || strcmp(c->service, service->name) != 0)
			continue;
		for (size_t k = 0; k < c->topics_written.len; k++)
			if (!topic_is_of_framework(c->topics_written.items[k]))
				needs_add_topic(all, f, w, c->topics_written.items[k]);
	}
}

struct application_needs application_needs_of(const struct findings *f,
					      const struct workload_plan *w)
{
	const struct plan *plan = &f->run->header.plan;
	struct application_needs all = {0};

	if (w->ask == OPERATION_RECORD) {
		needs_add_topic(&all, f, w, w->topic);
		return all;
	}
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC && !stage_is_written_later(w, i))
			needs_add_topic(&all, f, w, w->arrives[i].target);
	if (path_first_topic(w))
		return all;
	needs_add_captured(&all, f, w);
	if (all.len)
		return all;
	for (size_t i = 0; i < plan->n_topics; i++)
		needs_add_topic(&all, f, w, plan->topics[i].name);
	return all;
}

/* ---- refused writes ---- */

static bool writer_was_refused_in(const struct findings *f, const struct window *w,
				  const char *topic)
{
	const struct node *service = application_service(
		f, &f->run->header.plan.workloads[w->workload]);

	for (const struct captured_client *c = NULL;
	     (c = topic_next_writer(f, service, topic, c));)
		for (size_t i = 0; i < c->n_errors; i++)
			if (c->errors[i].code == REFUSED_AS_TOO_LARGE &&
			    c->errors[i].first_ns <= w->outage.to_ns &&
			    c->errors[i].last_ns >= w->outage.from_ns)
				return true;
	return false;
}

const struct action_finding *application_find_refusal(const struct findings *f,
						      const struct window *w,
						      const char *topic)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct action_plan *planned;
		const char *named;

		if (!(a->traits & ACTION_REFUSES_WRITES) || !fault_covers_onset(f, a, w))
			continue;
		planned = plan_action(&f->run->header.plan, a->phase, a->action);
		named = planned ? params_text(&planned->params, "topic", NULL) : NULL;
		if (named ? strcmp(named, topic) == 0
			  : writer_was_refused_in(f, w, topic))
			return a;
	}
	return NULL;
}
