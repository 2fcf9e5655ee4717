/* picture_cast.c - chooses the nodes, topics and clients that all pictures of a run show. */
#include "runner/report/picture/picture_model.h"

#include "base/mem.h"
#include "model/plan/probe_topic.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/report/sections/watch_story.h"

/* ---- topics ---- */

/* The lowest gets a shelf first. */
enum topic_rank {
	RANK_OF_USER,
	RANK_OF_SCENARIO,
	RANK_TROUBLED,
	RANK_OTHER,
	TOPIC_RANKS
};

struct ranked_topic {
	const char *name;
	size_t partitions;
	enum topic_rank rank;
};

struct ranked_topics {
	/* by name */
	struct ranked_topic *at;
	size_t len;
};

bool picture_shows_topic(const char *topic)
{
	return !str_starts(topic, "__") && !str_starts(topic, PROBE_TOPIC_PREFIX);
}

static void cast_add_partition(struct partition_views *to, const struct event *ev)
{
	if (ev->replicas.len && !partition_views_find(to, ev->topic, ev->partition))
		partition_views_apply(to, ev);
}

void picture_add_described(struct partition_views *to, const struct description *d)
{
	for (const struct described_topic *t = d->topics; t < d->topics + d->n_topics;
	     t++)
		for (size_t i = 0; i < t->n_partitions; i++) {
			const struct described_partition *p = &t->partitions[i];

			cast_add_partition(to, &(struct event){.kind = EVENT_PARTITION,
							       .topic = t->name,
							       .partition = p->partition,
							       .leader = p->leader,
							       .epoch = p->epoch,
							       .replicas = p->replicas,
							       .isr = p->isr});
		}
}

static struct ranked_topics cast_list_topics(const struct partition_views *all)
{
	struct ranked_topics t = {0};

	for (size_t i = 0; i < all->len; i++) {
		const struct partition_view *p = all->at[i];

		if (!picture_shows_topic(p->topic) || p->partition < 0)
			continue;
		if (!t.len || strcmp(t.at[t.len - 1].name, p->topic) != 0)
			*GROW(t.at, t.len) = (struct ranked_topic){p->topic, 0,
								   RANK_OTHER};
		t.at[t.len - 1].partitions = (size_t)p->partition + 1;
	}
	return t;
}

static int ranked_topic_compare(const void *name, const void *topic)
{
	return strcmp(name, ((const struct ranked_topic *)topic)->name);
}

static void cast_rank(struct ranked_topics *all, const char *name, enum topic_rank rank)
{
	struct ranked_topic *t = all->len
					 ? bsearch(name, all->at, all->len,
						   sizeof(*all->at), ranked_topic_compare)
					 : NULL;

	if (t)
		t->rank = rank;
}

/* A later call overrules an earlier one. */
static void cast_rank_topics(struct ranked_topics *all, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < f->partition_outages.len; i++)
		if (f->partition_outages.at[i].is_lasting)
			cast_rank(all, f->partition_outages.at[i].topic, RANK_TROUBLED);
	for (struct subject s = {0}; subject_next_watched(f, &s);)
		if (s.kind == SUBJECT_TOPIC && s.is_active)
			cast_rank(all, s.watch->name, RANK_OF_USER);
	for (const struct topic_plan *t = plan->topics; t < plan->topics + plan->n_topics;
	     t++)
		cast_rank(all, t->name,
			  t->existing    ? RANK_OF_USER
			  : t->is_canary ? RANK_OTHER
					 : RANK_OF_SCENARIO);
}

static void cast_fill_shelves(struct picture_cast *c, const struct ranked_topics *all)
{
	size_t room = c->n_brokers > PICTURE_COLUMNS ? 1 : PICTURE_SHELVES;
	size_t named = all->len <= room ? all->len : room - 1;
	struct shelf sum = {0};

	for (enum topic_rank rank = 0; rank < TOPIC_RANKS; rank++)
		for (size_t i = 0; i < all->len; i++) {
			const struct ranked_topic *t = &all->at[i];

			if (t->rank != rank)
				continue;
			if (c->n_shelves < named) {
				c->shelves[c->n_shelves++] = (struct shelf){
					xstrdup(t->name), 1, t->partitions};
				continue;
			}
			sum.topics++;
			sum.partitions += t->partitions;
		}
	if (sum.topics)
		c->shelves[c->n_shelves++] = sum;
}

/* Releases `partitions`. */
static void cast_choose_topics(struct picture_cast *c, struct partition_views *partitions,
			       const struct findings *f /* or NULL */)
{
	struct ranked_topics all = cast_list_topics(partitions);

	if (f)
		cast_rank_topics(&all, f);
	cast_fill_shelves(c, &all);
	free(all.at);
	partition_views_release(partitions);
}

/* ---- writing and reading ---- */

static void cast_add_witness(struct witnesses *to, struct timeline_row row,
			     int64_t patience_ns)
{
	*GROW(to->at, to->len) = (struct witness){row, patience_ns};
}

static void cast_add_yours(struct picture_cast *c, const struct findings *f)
{
	size_t rows = timeline_rows_count(f, ROW_YOURS) - (f->health != NULL);

	for (size_t i = 0; i < rows; i++) {
		struct subject s;

		if (!watch_of_row(f, i, &s))
			cast_add_witness(&c->duties[DUTY_PROGRAMS],
					 timeline_row_make(f, ROW_YOURS, i), 0);
		else
			cast_add_witness(&c->duties[s.watch->is_group ? DUTY_READING
								      : DUTY_WRITING],
					 timeline_row_make(f, ROW_YOURS, i),
					 stall_threshold_ns(s.watch));
	}
	if (f->health)
		cast_add_witness(&c->duties[DUTY_WHOLE_CLUSTER],
				 timeline_row_make(f, ROW_YOURS, rows), 0);
}

/* No state of the cluster shows a loss, so all pictures of the run name it. */
static void cast_add_damaged(struct witnesses *to, const struct findings *f)
{
	for (size_t i = 0; i < timeline_rows_count(f, ROW_DAMAGED); i++)
		cast_add_witness(to, timeline_row_make(f, ROW_DAMAGED, i), 0);
	for (struct subject s = {0}; subject_next(f, &s);) {
		struct timeline_row row = {.kind = ROW_DAMAGED};

		if (s.source == SOURCE_NONE || !s.tally.lost)
			continue;
		row.what = subject_name(f, &s);
		*GROW(row.bars, row.len) = (struct row_bar){
			.from_ns = f->begin_ns,
			.to_ns = f->end_ns,
			.look = LOOK_DOWN,
			.state = s.source == SOURCE_IDS ? MSG_PAGE_REQUESTS_LOST
							: MSG_STATE_RECORDS_LOST};
		cast_add_witness(to, row, 0);
	}
}

static void cast_add_ours(struct witnesses *to, const struct findings *f,
			  enum operation operation)
{
	const struct plan *plan = &f->run->header.plan;

	to->are_ours = !to->len;
	for (size_t i = 0; to->are_ours && i < plan->n_workloads; i++)
		if (f->workloads[i].operation == operation)
			cast_add_witness(to, timeline_row_make(f, ROW_WORKLOAD, i),
					 plan->workloads[i].late_after_ns);
}

size_t cast_chips(const struct witnesses *w)
{
	size_t most = w->are_ours ? 1 : PICTURE_CHIPS;

	return w->len < most ? w->len : most;
}

/* ---- the whole ---- */

static void cast_add_node(struct picture_cast *c, struct cast_node n)
{
	*GROW(c->nodes, c->n_nodes) = n;
	c->n_brokers += n.is_broker;
}

void cast_of_run(struct picture_cast *c, const struct findings *f)
{
	const struct run *run = f->run;
	const struct topology *t = &run->header.topology;
	struct partition_views partitions = {0};

	*c = (struct picture_cast){.lacks_topics = run_has_hidden_topics(run),
				   .begin_ns = f->begin_ns};
	for (const struct node *n = t->nodes; n < t->nodes + t->len; n++)
		cast_add_node(c,
			      (struct cast_node){n->id, n->name, n->roles & ROLE_BROKER});
	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].kind == EVENT_PARTITION &&
		    run->timeline.at[i].at_ns < f->end_ns)
			cast_add_partition(&partitions, &run->timeline.at[i]);
	for (size_t i = 0; i < run->n_snapshots; i++)
		picture_add_described(&partitions, &run->snapshots[i]);
	cast_choose_topics(c, &partitions, f);
	cast_add_damaged(&c->duties[DUTY_DAMAGED], f);
	cast_add_yours(c, f);
	cast_add_ours(&c->duties[DUTY_WRITING], f, OPERATION_PRODUCE);
	cast_add_ours(&c->duties[DUTY_READING], f, OPERATION_CONSUME);
}

void cast_of_description(struct picture_cast *c, const struct description *d)
{
	struct partition_views partitions = {0};

	*c = (struct picture_cast){.lacks_topics = d->topics_hidden, .begin_ns = NEVER};
	for (const struct described_node *n = d->nodes; n < d->nodes + d->n_nodes; n++)
		cast_add_node(c, (struct cast_node){n->id, n->name ? n->name : "?",
						    n->is_broker});
	picture_add_described(&partitions, d);
	cast_choose_topics(c, &partitions, NULL);
}

void cast_release(struct picture_cast *c)
{
	for (size_t i = 0; i < c->n_shelves; i++)
		free(c->shelves[i].topic);
	for (struct witnesses *w = c->duties; w < c->duties + DUTIES; w++) {
		for (size_t i = 0; i < w->len; i++)
			timeline_row_release(&w->at[i].row);
		free(w->at);
	}
	free(c->nodes);
}
