/* coverage_results.c - the items of the account for readers, the stores of their results, and the known bugs. */
#include "runner/analyse/coverage/coverage.h"

#include "application/analyse/clients/readers.h"
#include "base/str.h"

/* With --arrives, `check` searches no tables, so those that it has found would be left out instead. */
static struct message coverage_how_to_add(const struct findings *f, const char *service)
{
	if (plan_has_table_in(&f->run->header.plan, NULL))
		return MESSAGE_PLAIN(INCLUDE_STAGE);
	return service ? MESSAGE(INCLUDE_COMMAND, service)
		       : MESSAGE_PLAIN(INCLUDE_RESULTS);
}

/* ---- readers ---- */

static void coverage_end_at(struct coverage *c, const char *topic)
{
	if (!text_list_has(&c->last_topics, topic))
		text_list_add(&c->last_topics, topic);
}

static void cover_log(const char *log, struct coverage *c)
{
	if (text_list_has(&c->last_logs, log))
		return;
	text_list_add(&c->last_logs, log);
	coverage_add(c, COVERED_APPLICATION, log, MESSAGE(COVERED_WORK, log))->state =
		COVERAGE_NOT_SEEN;
}

/* Is the log of its service or program a stage in which all lines count? */
static bool reader_has_whole_log(const struct plan *p, const struct application_reader *r)
{
	for (size_t i = 0; r->seen && i < p->n_workloads; i++)
		for (size_t k = 0; k < p->workloads[i].n_arrives; k++) {
			const struct stage_plan *s = &p->workloads[i].arrives[k];

			if (s->kind == STAGE_LOG && !s->contains &&
			    stage_may_be_of(s, r->seen))
				return true;
		}
	return false;
}

static void cover_reader(const struct findings *f, const struct application_reader *r,
			 struct coverage *c)
{
	struct message who = r->group ? MESSAGE(COVERED_GROUP, r->group) : r->seen->name;
	struct coverage_item *x = coverage_add(
		c, COVERED_GROUP, r->group ? r->group : r->seen->name.en,
		r->only_log && !r->unfollowed ? MESSAGE(COVERED_RECEIPT, who)
					      : MESSAGE(COVERED_READER, who));
	bool has_ids = r->unfollowed &&
		       plan_follows_ids_in(&f->run->header.plan, r->unfollowed);

	if (!r->unfollowed) {
		if (r->only_log)
			cover_log(r->only_log, c);
		return;
	}
	if (r->is_confused)
		coverage_leave_out(x, MESSAGE(UNCHECKED_WHOSE, r->unfollowed),
				   MESSAGE_PLAIN(INCLUDE_GROUP));
	else if (r->may_be_bypassed)
		coverage_leave_out(x, MESSAGE(UNCHECKED_BYPASSED, r->unfollowed),
				   reader_has_whole_log(&f->run->header.plan, r)
					   ? MESSAGE_PLAIN(INCLUDE_CONTAINS)
					   : MESSAGE_PLAIN(INCLUDE_ORDER));
	else if (has_ids)
		coverage_leave_out(x,
				   plan_finds_paths(&f->run->header.plan)
					   ? MESSAGE_PLAIN(UNCHECKED_NO_RESULTS)
					   : MESSAGE(UNCHECKED_PATH_ENDS, r->unfollowed),
				   coverage_how_to_add(f, NULL));
	else
		coverage_leave_out(x, MESSAGE(UNCHECKED_NO_IDS, r->unfollowed),
				   MESSAGE_PLAIN(INCLUDE_IDS));
	if (has_ids)
		coverage_end_at(c, r->unfollowed);
	if (has_ids && !c->lost_track.en && plan_finds_paths(&f->run->header.plan))
		c->lost_track = MESSAGE(LOST_TRACK, who, r->unfollowed);
}

void cover_readers(const struct findings *f, struct coverage *c)
{
	const struct plan *p = &f->run->header.plan;
	struct application_readers all = findings_readers(f);

	for (size_t i = 0; i < all.len; i++)
		if (all.at[i].has_work)
			cover_reader(f, &all.at[i], c);
	free(all.at);
	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		for (size_t k = 0; k < w->n_arrives; k++)
			if (w->arrives[k].kind == STAGE_TOPIC && stage_is_last(w, k) &&
			    !stage_has_log(w, k))
				coverage_end_at(c, w->arrives[k].target);
	}
}

/* ---- stores ---- */

/* With `table` NULL: anything in the service. A command reads the tables that it names. */
static bool stage_reads(const struct stage_plan *s, const char *service,
			const struct fact *table)
{
	if (!s->service || strcmp(s->service, service) != 0)
		return false;
	if (!table || s->kind != STAGE_TABLE)
		return !table || str_mentions(s->target, fact_value(table, "table"));
	return strcmp(s->target +
			      (str_starts(s->target, "public.") ? strlen("public.") : 0),
		      fact_value(table, "table")) == 0 &&
	       (!s->database || strcmp(s->database, fact_value(table, "database")) == 0);
}

static bool plan_reads_store(const struct plan *p, const char *service,
			     const struct fact *table)
{
	bool does = false;

	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		for (size_t k = 0; k < w->n_arrives; k++)
			does |= stage_reads(&w->arrives[k], service, table);
		for (size_t k = 0; k < w->n_dead_letters; k++)
			does |= stage_reads(&w->dead_letters[k], service, table);
	}
	return does;
}

static struct message table_why_unchecked(const struct fact *table)
{
	const char *why = fact_value(table, "why");

	if (fact_id(table) == FACT_TABLE_WRITTEN)
		return MESSAGE_PLAIN(UNCHECKED_OFF_PATH);
	if (strcmp(why, "expires") == 0)
		return MESSAGE_PLAIN(UNCHECKED_EXPIRES);
	if (strcmp(why, "evicts") == 0)
		return MESSAGE_PLAIN(UNCHECKED_EVICTS);
	return strcmp(why, "capped") == 0 ? MESSAGE_PLAIN(UNCHECKED_CAPPED)
					  : MESSAGE_PLAIN(UNCHECKED_REMOVES);
}

/* Returns whether the run has recorded which of its tables were written to. */
static bool cover_tables(const struct findings *f, const char *service,
			 struct coverage *c)
{
	bool is_listed = false;

	for (size_t i = 0; i < f->run->timeline.len; i++) {
		const struct fact *fact = &f->run->timeline.at[i].fact;
		const char *table = fact_value(fact, "table");
		bool is_transient = fact_id(fact) == FACT_TABLE_TRANSIENT;

		if (strcmp(fact_value(fact, "service"), service) != 0)
			continue;
		is_listed |= fact_id(fact) == FACT_TABLES_LISTED;
		if ((is_transient || fact_id(fact) == FACT_TABLE_WRITTEN) &&
		    !plan_reads_store(&f->run->header.plan, service, fact))
			coverage_leave_out(coverage_add(c, COVERED_STORE, table,
							MESSAGE(COVERED_ROWS, table, 1)),
					   table_why_unchecked(fact),
					   is_transient
						   ? MESSAGE_PLAIN(INCLUDE_KEEPS)
						   : coverage_how_to_add(f, service));
	}
	return is_listed;
}

/* A database may have an image of any name. */
static bool node_is_store(const struct findings *f, const struct node *n)
{
	return n->is_store || service_was_made_to_fail(f, n->id);
}

static void cover_stages(const struct findings *f, const struct arrival_finding *ids,
			 struct coverage *c)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[ids->workload];

	for (size_t i = 0; i < w->n_arrives; i++) {
		const struct stage_plan *s = &w->arrives[i];
		struct coverage_item *x = coverage_add(
			c, s->kind == STAGE_TOPIC ? COVERED_TOPIC : COVERED_STORE,
			s->kind == STAGE_TOPIC || s->kind == STAGE_TABLE ? s->target
									 : s->service,
			arrival_stage_name(w, i));

		if (!ids->stages[i].is_observed && !ids->stages[i].is_emptied)
			coverage_leave_out(x, ids->doubt, MESSAGE_NONE);
		if (ids->stages[i].unlogged)
			coverage_leave_out(
				coverage_add(c, COVERED_STORE, s->target,
					     MESSAGE(COVERED_UNLOGGED,
						     ids->stages[i].unlogged, s->target)),
				MESSAGE_PLAIN(UNCHECKED_UNLOGGED),
				MESSAGE_PLAIN(INCLUDE_UNBUFFERED));
	}
}

void cover_stores(const struct findings *f, struct coverage *c)
{
	const struct run_header *h = &f->run->header;

	for (size_t i = 0; i < f->n_arrivals; i++)
		cover_stages(f, &f->arrivals[i], c);
	for (size_t i = 0;
	     (f->application || f->n_arrivals) && i < h->topology.n_aux_services; i++) {
		const struct node *n = &h->topology.aux_services[i];

		if (n->left_out || plan_ignores(&h->plan, n->name) ||
		    cover_tables(f, n->name, c) || !node_is_store(f, n) ||
		    plan_reads_store(&h->plan, n->name, NULL))
			continue;
		coverage_leave_out(coverage_add(c, COVERED_STORE, n->name,
						MESSAGE(COVERED_DATA, n->name)),
				   MESSAGE_PLAIN(UNCHECKED_UNSEARCHED),
				   f->n_arrivals ? coverage_how_to_add(f, n->name)
						 : MESSAGE_PLAIN(INCLUDE_IDS));
	}
}

/* ---- clients ---- */

static void cover_bug(const struct checklist_item *bug, struct coverage *c)
{
	struct coverage_item *x = coverage_add(c, COVERED_BUG,
					       problem_kind_name(bug->kind), bug->name);
	struct message clients = MESSAGE_NONE;

	x->state = bug->hint.en ? COVERAGE_NOT_TRIED : COVERAGE_CHECKED;
	x->why = bug->hint;
	for (size_t i = 0; i < bug->n_untried_clients; i++)
		message_append(&clients, ", ", bug->untried_clients[i]);
	if (clients.en)
		x->what = MESSAGE(UNTRIED_FOR, x->what, clients);
}

/* What follows the last stage is said by the items of its readers. */
void cover_application(const struct findings *f, struct coverage *c)
{
	const struct application *a = f->application;

	for (size_t i = 0; i < a->n_checklist; i++)
		cover_bug(&a->checklist[i], c);
	for (size_t i = 0; i < a->n_unseen; i++) {
		enum msg_id id = a->unseen[i].id;

		if (id == MSG_APP_UNSEEN_SLOW || id == MSG_APP_UNSEEN_LONGER)
			coverage_add(c, COVERED_FAULT, NULL, a->unseen[i])->state =
				COVERAGE_NOT_TRIED;
		else if (id != MSG_APP_UNSEEN_AFTER && id != MSG_APP_UNSEEN_PHASE)
			coverage_add(c, COVERED_APPLICATION, NULL, a->unseen[i])->state =
				COVERAGE_NOT_SEEN;
	}
}
