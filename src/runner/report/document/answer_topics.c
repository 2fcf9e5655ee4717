/* answer_topics.c - answers about topics: leaders, ISR, and what partitions and replicas are for. */
#include "runner/report/document/answers.h"
#include "runner/report/sections/cluster_story.h"

#include "runner/analyse/common/partition_history.h"

enum { MOVES_LISTED = 8 /* of a topic */ };

const struct isr_step *isr_step_at(const struct topic_finding *t, int64_t at_ns)
{
	const struct isr_step *last = NULL;

	for (size_t i = 0; i < t->n_steps && t->steps[i].at_ns < at_ns; i++)
		last = &t->steps[i];
	return last;
}

/* ---- leaders ---- */

static size_t partitions_with_new_leader(const struct topic_finding *t, struct span s)
{
	struct ids moved = {0};
	size_t n;

	for (const struct leader_step *x = t->leaders;
	     t->n_leaders && x < t->leaders + t->n_leaders; x++)
		if (!x->first && x->from != x->node && x->at_ns >= s.from_ns &&
		    x->at_ns < s.to_ns)
			ids_add_once(&moved, x->partition);
	n = moved.len;
	ids_release(&moved);
	return n;
}

/* Returns how many are left out. */
static size_t leaders_write_rows(struct writer *w, size_t topic, struct span s)
{
	struct leader_move moves[MOVES_LISTED];
	size_t n = leader_moves_find(&w->f->topics[topic], s, false, moves, MOVES_LISTED);

	for (size_t i = 0; i < n && i < MOVES_LISTED; i++)
		w_table_row(w, VALUES(w_when(w, moves[i].step->at_ns), w_topic(w, topic),
				      (char *)message_pool_keep(
					      strbuf_detach(&moves[i].partitions)),
				      sentence_node(w->f, moves[i].step->from),
				      sentence_node(w->f, moves[i].step->node)));
	return n > MOVES_LISTED ? n - MOVES_LISTED : 0;
}

void answer_leaders(struct writer *w, const struct answer_query *q)
{
	size_t moved = 0, all = 0, left_out = 0, table_at = w->tree->len;

	if (!w->f->observed) {
		w_say(w, MESSAGE_PLAIN(NOT_OBSERVED));
		return;
	}
	HEAD(w, MSG_T_FROM, MSG_T_TOPIC, MSG_T_PARTITIONS, MSG_T_OLD_LEADER,
	     MSG_T_NEW_LEADER);
	for (size_t i = 0; i < w->plan->n_topics; i++) {
		if (!question_means_topic(w, q, ANSWER_LEADERS, i) ||
		    !w->f->topics[i].n_leaders)
			continue;
		moved += partitions_with_new_leader(&w->f->topics[i], q->s);
		all += (size_t)w->plan->topics[i].partitions;
		left_out += leaders_write_rows(w, i, q->s);
	}
	if (left_out)
		w_paragraph(w, MESSAGE(LEFT_OUT, left_out));
	if (!moved || !w->is_verbose)
		tree_cut(w->tree, table_at);
	if (all)
		w_say(w, MESSAGE_OF(moved ? MSG_R_LEADERS_MOVED : MSG_R_LEADERS_STAYED,
				    moved, all));
}

/* ---- ISR ---- */

/* The smallest ISR of some topics. */
struct isr_course {
	unsigned begin, lowest, end;
	size_t partitions;
	bool is_stale, has_changed;
	/* Only its start and its end are known. */
	bool is_sampled;
	struct message_list topics;
	/* Replicas that are not in sync at the end. */
	struct ids missing;
};

static void keep_lower(unsigned *least, unsigned value)
{
	if (value < *least)
		*least = value;
}

static void isr_course_add(struct isr_course *c, const struct findings *f, size_t topic,
			   struct span s)
{
	const struct topic_finding *t = &f->topics[topic];
	const struct isr_step *a = isr_step_at(t, s.from_ns + 1),
			      *b = isr_step_at(t, s.to_ns);

	if (!a || !b)
		return;
	message_list_add(&c->topics,
			 message_code(f->run->header.plan.topics[topic].name));
	c->partitions += b->partitions;
	c->is_stale |= b->stale;
	keep_lower(&c->begin, a->min_isr);
	keep_lower(&c->end, b->min_isr);
	for (; a <= b; a++) {
		keep_lower(&c->lowest, a->min_isr);
		c->has_changed |= a->min_isr != b->min_isr;
	}
	for (int32_t i = 0; i < f->run->header.plan.topics[topic].partitions; i++) {
		const struct partition_step *p = partition_step_at(
			partition_history_of(f, topic, i), s.to_ns - 1);

		for (size_t k = 0; p && k < p->replicas.len; k++)
			if (!ids_has(&p->isr, p->replicas.id[k]))
				ids_add_once(&c->missing, p->replicas.id[k]);
	}
}

/* Of a topic that the scenario does not have, by the tables at the start and at the end. */
static void isr_course_add_described(struct isr_course *c,
				     const struct description *before,
				     const struct description *after, const char *name)
{
	const struct described_topic *a = before ? description_topic(before, name) : NULL;
	const struct described_topic *b = after ? description_topic(after, name) : NULL;

	if (!a || !b || !a->n_partitions || !b->n_partitions)
		return;
	message_list_add(&c->topics, message_code(name));
	c->is_sampled = true;
	c->partitions += b->n_partitions;
	for (size_t i = 0; i < a->n_partitions; i++)
		keep_lower(&c->begin, (unsigned)a->partitions[i].isr.len);
	for (size_t i = 0; i < b->n_partitions; i++) {
		const struct described_partition *p = &b->partitions[i];

		keep_lower(&c->end, (unsigned)p->isr.len);
		for (size_t k = 0; k < p->replicas.len; k++)
			if (!ids_has(&p->isr, p->replicas.id[k]))
				ids_add_once(&c->missing, p->replicas.id[k]);
	}
}

/* Is it the topic of a producer that stands in for the programs? Then theirs are added instead, if the tables have them. */
static bool isr_course_add_programs(struct isr_course *c, const struct writer *w,
				    const struct answer_query *q, size_t topic)
{
	bool stands_in = false;

	for (size_t i = 0; !w->is_verbose && i < w->plan->n_workloads; i++)
		stands_in |= w->plan->workloads[i].kind == WORKLOAD_PRODUCE &&
			     w->f->workloads[i].topic == topic &&
			     workload_stands_in(w, i, q->s);
	if (!stands_in || c->is_sampled)
		return stands_in;
	for (struct subject x = {0};
	     c->topics.len < NAMES_SHOWN &&
	     programs_next_subject(w, q->s, KIND_BIT(SUBJECT_TOPIC), &x);)
		isr_course_add_described(c, tables_at(w, q->first),
					 tables_at(w, q->last + 1), x.watch->name);
	return c->is_sampled;
}

static enum msg_id isr_course_change(const struct isr_course *c, bool dipped)
{
	if (c->is_sampled)
		return c->end < c->begin   ? MSG_B_ISR_SHRANK
		       : c->end > c->begin ? MSG_B_ISR_GREW
					   : MSG_B_ISR_ENDED;
	if (dipped)
		return MSG_R_ISR_DIPPED;
	if (c->end != c->begin)
		return c->end < c->begin ? MSG_R_ISR_SHRANK : MSG_R_ISR_GREW;
	return c->has_changed ? MSG_R_ISR_SAME_AGAIN : MSG_R_ISR_SAME;
}

static void isr_course_say(struct writer *w, const struct isr_course *c, bool is_frozen)
{
	bool dipped = !c->is_sampled && c->lowest < c->begin && c->lowest < c->end;
	struct message m = MESSAGE_OF(
		isr_course_change(c, dipped), dipped ? c->lowest : c->begin, c->end,
		name_form(c->partitions), message_list_and(&c->topics));

	if (c->missing.len)
		message_append(&m, "",
			       MESSAGE(R_ISR_MISSING, w_node_names(w, &c->missing)));
	if (c->is_stale || is_frozen)
		message_append(&m, "",
			       WORDED_PLAIN(w, c->is_stale ? MSG_R_ISR_STALE
							   : MSG_R_ISR_FROZEN));
	w_say(w, MESSAGE_FILL("{0}.", m));
}

void answer_isr(struct writer *w, const struct answer_query *q)
{
	struct isr_course c = {
		.begin = UINT16_MAX, .lowest = UINT16_MAX, .end = UINT16_MAX};
	const struct controller_span *active = controller_at_end(w->f, q->s);

	if (!w->f->observed) {
		w_say(w, MESSAGE_PLAIN(NOT_OBSERVED));
		return;
	}
	for (size_t i = 0; i < w->plan->n_topics; i++) {
		if (!question_means_topic(w, q, ANSWER_ISR, i))
			continue;
		if (!isr_course_add_programs(&c, w, q, i))
			isr_course_add(&c, w->f, i, q->s);
		evidence_topic(w, q, i);
	}
	if (c.partitions)
		isr_course_say(w, &c, active && active->node < 0);
	ids_release(&c.missing);
}

/* ---- what partitions and replicas are for ---- */

/* ", and 3 brokers share the load as their leaders"; empty: one did, or it is not known. */
static struct message topic_leaders_text(struct writer *w, size_t topic, int64_t at_ns)
{
	struct ids leaders = {0};
	size_t n;

	for (int32_t i = 0; i < w->plan->topics[topic].partitions; i++) {
		const struct partition_step *p = partition_step_at(
			partition_history_of(w->f, topic, i), at_ns);

		if (p && p->leader >= 0)
			ids_add_once(&leaders, p->leader);
	}
	n = leaders.len;
	ids_release(&leaders);
	return n > 1 ? MESSAGE(R_LED_BY, n) : MESSAGE_EMPTY;
}

void answer_partitions(struct writer *w, const struct answer_query *q)
{
	bool any_with_several = false;

	for (size_t i = 0; i < w->plan->n_topics; i++) {
		const struct topic_plan *t = &w->plan->topics[i];

		if (!question_means_topic(w, q, ANSWER_PARTITIONS, i) ||
		    !topic_is_known(t))
			continue;
		any_with_several |= t->partitions > 1;
		w_say(w,
		      WORDED(w,
			     t->partitions > 1 ? MSG_R_PARTITIONS : MSG_R_ONE_PARTITION,
			     w_topic(w, i), t->partitions,
			     topic_leaders_text(w, i, q->s.to_ns - 1)));
		evidence_topic(w, q, i);
	}
	if (any_with_several)
		w_say(w, WORDED_PLAIN(w, MSG_R_IF_ONE_PARTITION));
}

void answer_replication(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; i < w->plan->n_topics; i++) {
		const struct topic_plan *t = &w->plan->topics[i];
		uint64_t copies = (uint64_t)t->replication;
		struct setting_value least;

		if (!question_means_topic(w, q, ANSWER_REPLICATION, i) ||
		    !topic_is_known(t))
			continue;
		w_say(w, WORDED(w, copies > 1 ? MSG_R_REPLICATION : MSG_R_ONE_REPLICA,
				w_topic(w, i), copies, copies - 1));
		if (w_first_time(w, "ISR"))
			w_say(w, WORDED_PLAIN(w, MSG_R_ISR_IS));
		least = topic_min_isr_at(&w->f->run->settings, t->name, copies,
					 q->s.from_ns);
		if (least.source)
			w_say(w, WORDED(w, MSG_R_MIN_ISR, least.value));
		evidence_topic(w, q, i);
	}
}
