/* coverage_records.c - the items of the account for those who write records, and for their topics. */
#include "runner/analyse/coverage/coverage.h"

#include "runner/analyse/subjects/subject.h"

/* ---- producers ---- */

static void cover_requests(const struct workload_plan *w,
			   const struct arrival_finding *ids, struct coverage *c)
{
	struct coverage_item *x = coverage_add(c, COVERED_PRODUCER, w->name,
					       MESSAGE(COVERED_REQUESTS, w->name));

	if (!ids) {
		coverage_leave_out(x, MESSAGE_PLAIN(UNCHECKED_NO_ARRIVES),
				   MESSAGE_PLAIN(INCLUDE_ARRIVES));
		return;
	}
	if (ids->doubt.en)
		coverage_leave_out(x, ids->doubt, MESSAGE_NONE);
	if (ids->before_start)
		coverage_leave_out(
			coverage_add(c, COVERED_PRODUCER, w->name,
				     MESSAGE(COVERED_EARLY, ids->before_start)),
			MESSAGE_PLAIN(UNCHECKED_EARLY), MESSAGE_PLAIN(INCLUDE_EARLY));
	if (ids->behind_poison)
		coverage_leave_out(
			coverage_add(c, COVERED_PRODUCER, w->name,
				     MESSAGE(COVERED_POISONED, ids->behind_poison)),
			MESSAGE_PLAIN(UNCHECKED_POISONED),
			MESSAGE_PLAIN(INCLUDE_POISONED));
}

static struct coverage_item *coverage_add_producer(struct coverage *c, const char *name)
{
	return coverage_add(c, COVERED_PRODUCER, name, MESSAGE(COVERED_RECORDS, name));
}

static void cover_workload(const struct findings *f, size_t workload, struct coverage *c)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct subject s = subject_of_workload(f, workload);
	struct coverage_item *x = s.ledger && s.tally.sent
					  ? coverage_add_producer(c, w->name)
					  : NULL;

	if (x && subject_doubt_code(f, &s, DAMAGE_LOST) == CODE_READ_BACK)
		coverage_leave_out(x, subject_doubt(f, &s, DAMAGE_LOST).text,
				   MESSAGE_NONE);
	if (s.ids || operation_is_of_application(workload_operation(w)))
		cover_requests(w, s.ids, c);
}

/* With TLS the clients of kchaos cannot be told from others on this machine. */
static bool client_is_likely_kchaos(const struct findings *f,
				    const struct captured_client *seen)
{
	return !seen->client_id && !seen->service && !seen->address &&
	       !f->run->header.plan.n_programs && f->capture->n_clients > 1;
}

static void cover_captured(const struct findings *f, struct coverage *c)
{
	const struct capture_findings *all = f->capture;

	for (size_t i = 0; i < all->n_clients; i++) {
		const struct captured_client *seen = &all->clients[i];
		bool has_tls = seen->n_unobserved &&
			       seen->unobserved[0].id == MSG_UNSEEN_TLS;
		struct coverage_item *x;

		if (seen->is_unjudged ||
		    !(seen->produces || (has_tls && !client_is_likely_kchaos(f, seen))))
			continue;
		x = coverage_add(c, COVERED_PRODUCER, seen->name.en,
				 has_tls ? MESSAGE(COVERED_TRAFFIC, seen->name)
					 : MESSAGE(COVERED_RECORDS, seen->name));
		if (seen->is_lost_open)
			coverage_leave_out(x,
					   seen->n_unobserved ? seen->unobserved[0]
							      : all->lost_doubt,
					   has_tls ? MESSAGE_PLAIN(INCLUDE_PLAINTEXT)
						   : MESSAGE_NONE);
	}
}

void cover_producers(const struct findings *f, struct coverage *c)
{
	const struct plan *p = &f->run->header.plan;

	for (size_t i = 0; i < p->n_workloads; i++)
		cover_workload(f, i, c);
	if (f->capture)
		cover_captured(f, c);
	for (size_t i = 0; !f->capture && !f->n_arrivals && i < p->n_programs; i++)
		if (p->programs[i].program_role != PROGRAM_CONSUMER)
			coverage_leave_out(coverage_add_producer(c, p->programs[i].name),
					   MESSAGE_PLAIN(UNCHECKED_NO_CAPTURE),
					   MESSAGE_PLAIN(INCLUDE_CAPTURE));
}

/* ---- topics ---- */

static bool capture_is_complete(const struct findings *f)
{
	return f->capture && !f->capture->lost_doubt.en;
}

static bool topic_is_checked(const struct findings *f, const char *topic)
{
	for (size_t i = 0; capture_is_complete(f) && i < f->capture->n_clients; i++)
		if (!f->capture->clients[i].is_unjudged &&
		    text_list_has(&f->capture->clients[i].topics_written, topic))
			return true;
	return plan_follows_ids_in(&f->run->header.plan, topic);
}

uint64_t unchecked_foreign_records(const struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	bool is_any_checked = findings_have_users_records(f);
	uint64_t checked = 0;

	for (size_t i = 0; is_any_checked && i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_SETTLED && ev->topic && ev->foreign > 0 &&
		    topic_is_checked(f, ev->topic))
			checked += (uint64_t)ev->foreign;
	}
	return f->foreign > checked ? f->foreign - checked : 0;
}

static bool run_has_application(const struct run_header *h)
{
	for (size_t i = 0; i < h->plan.n_workloads; i++)
		if (operation_is_of_application(
			    workload_operation(&h->plan.workloads[i])))
			return true;
	for (size_t i = 0; i < h->topology.n_aux_services; i++)
		if (!h->topology.aux_services[i].left_out)
			return true;
	return false;
}

/* A complete capture has all writers. */
static bool topic_may_have_got_records(const struct findings *f, const char *topic)
{
	const struct watch_finding *w = findings_watch(f, topic, false);

	return !capture_is_complete(f) && (!w || w->records > 0);
}

static void coverage_leave_to_capture(const struct findings *f, struct coverage_item *x)
{
	if (topology_is_external(&f->run->header.topology))
		coverage_leave_out(x, MESSAGE_PLAIN(UNCHECKED_EXTERNAL),
				   MESSAGE_PLAIN(INCLUDE_CHECK));
	else if (!f->capture)
		coverage_leave_out(x, MESSAGE_PLAIN(UNCHECKED_NO_CAPTURE),
				   MESSAGE_PLAIN(INCLUDE_CAPTURE));
	else
		coverage_leave_out(x,
				   f->capture->lost_doubt.en
					   ? f->capture->lost_doubt
					   : MESSAGE_PLAIN(TRY_NO_WRITER),
				   MESSAGE_PLAIN(INCLUDE_IDS));
}

static struct coverage_item *coverage_add_topic(struct coverage *c, const char *name)
{
	return coverage_add(c, COVERED_TOPIC, name, MESSAGE(UNCHECKED_TOPICS, name));
}

/* Stages have their items already. */
static void cover_checked_topics(const struct findings *f, struct coverage *c)
{
	const struct plan *p = &f->run->header.plan;

	for (size_t i = 0; f->settled && i < p->n_topics; i++) {
		const char *name = p->topics[i].name;

		if (plan_writes_to(p, name) && plan_creates_topic(p, name) &&
		    !topic_is_checked(f, name))
			(void)coverage_add_topic(c, name);
	}
	for (size_t i = 0; f->capture && i < f->capture->topics.len; i++) {
		const char *name = f->capture->topics.items[i];

		if (topic_is_checked(f, name) && !plan_follows_ids_in(p, name))
			(void)coverage_add_topic(c, name);
	}
}

void cover_topics(const struct findings *f, struct coverage *c)
{
	const struct text_list *others = &f->design.other_topics;
	uint64_t foreign = unchecked_foreign_records(f);

	cover_checked_topics(f, c);
	if (foreign)
		coverage_leave_to_capture(
			f, coverage_add(c, COVERED_TOPIC, NULL,
					MESSAGE(UNCHECKED_FOREIGN, foreign)));
	for (size_t i = 0; !f->health && i < others->len; i++)
		if (!topic_is_checked(f, others->items[i]) &&
		    topic_may_have_got_records(f, others->items[i]))
			coverage_leave_to_capture(
				f, coverage_add_topic(c, others->items[i]));
	if (!coverage_next(f, COVERAGE_NOT_CHECKED, NULL) &&
	    !findings_have_users_records(f) && run_has_application(&f->run->header))
		coverage_leave_to_capture(
			f, coverage_add(c, COVERED_APPLICATION, NULL,
					MESSAGE_PLAIN(UNCHECKED_APPLICATION)));
}
