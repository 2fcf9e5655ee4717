/* chronology.c - the list of all changes in order of time. */
#include "report/document/sections.h"
#include "report/timeline_rows.h"

#include "base/mem.h"

#include <stdlib.h>

struct chronology_entry {
	int64_t at_ns;
	size_t order; /* as it was added: qsort() is not stable */
	const char *text;
};

struct chronology_entries {
	struct chronology_entry *at;
	size_t len;
};

/* Appends the phrase; nothing if it never happened. */
static void chronology_append(struct writer *w, struct chronology_entries *all,
			      int64_t at_ns, enum msg_id id, const char *const *values)
{
	if (at_ns != NEVER)
		*GROW(all->at, all->len) = (struct chronology_entry){
			.at_ns = at_ns, .order = all->len, .text = w_text(w, id, values)};
}

static void phases_and_actions(struct writer *w, struct chronology_entries *all)
{
	for (size_t i = 0; i < w->plan->n_phases; i++)
		if (w->f->phases[i].begun)
			chronology_append(
				w, all, w->f->phases[i].begin_ns, MSG_E_PHASE,
				VALUES(w_number(w, i + 1),
				       w_name(w, phase_name_in(&w->plan->phases[i],
							       w->lang))));
	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];

		if (!a->failed && a->nodes.len)
			chronology_append(w, all, a->effective_ns, MSG_E_ACTION,
					  VALUES(a->kind, w_node_names(w, &a->nodes)));
	}
}

/* Being late, and having no load, are no events. */
static bool bar_is_usual(const struct row_bar *b)
{
	return b->look == LOOK_FINE ||
	       (b->look <= LOOK_DEGRADED && b->state != MSG_COUNT &&
		b->state != MSG_STATE_NOTHING_TO_READ);
}

/* What was so before the measurement is no change, but a workload's outage is always listed. */
static void chronology_add_row(struct writer *w, struct chronology_entries *all,
			       enum row_kind kind, size_t index)
{
	struct timeline_row r = timeline_row_make(w->f, kind, index);
	const char *who = w_name(w, r.name ? r.name : message_in(&r.what, w->lang));
	enum msg_id usual = kind == ROW_NODE ? MSG_E_NODE_UP : MSG_E_SERVED;

	for (size_t i = kind != ROW_WORKLOAD; i < r.len; i++) {
		const struct row_bar *b = &r.bars[i];

		if (!bar_is_usual(b))
			chronology_append(
				w, all, b->from_ns, MSG_P_OF,
				VALUES(who, b->state == MSG_COUNT
						    ? w_message(w, &b->text)
						    : w_text(w, b->state, NULL)));
		else if (i > 0 && !bar_is_usual(b - 1))
			chronology_append(w, all, b->from_ns,
					  b[-1].look == LOOK_IDLE ? MSG_E_READS : usual,
					  VALUES(who));
		if (kind == ROW_WORKLOAD && i + 1 == r.len && b->look >= LOOK_SILENT &&
		    b->look <= LOOK_DOWN)
			chronology_append(w, all, b->to_ns, MSG_E_NEVER_SERVED,
					  VALUES(who));
	}
	timeline_row_release(&r);
}

static void chronology_add_rows(struct writer *w, struct chronology_entries *all,
				enum row_kind kind)
{
	for (size_t i = 0; i < timeline_rows_count(w->f, kind); i++)
		chronology_add_row(w, all, kind, i);
}

static void chronology_add_replicas(struct writer *w, struct chronology_entries *all)
{
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++) {
		const struct topic_finding *t = &w->f->topics[i];
		const char *topic = w_name(w, w->plan->topics[i].name);

		for (size_t k = 1; k < t->n_steps; k++) {
			const struct isr_step *s = &t->steps[k];
			bool full = s->in_sync == s->replicas;

			if (full == (s[-1].in_sync == s[-1].replicas) ||
			    s->at_ns < w->f->begin_ns)
				continue;
			chronology_append(w, all, s->at_ns,
					  full ? MSG_E_ISR_FULL : MSG_E_ISR_SHORT,
					  VALUES(topic, w_number(w, s->replicas)));
		}
	}
}

static int chronology_compare_time(const void *a, const void *b)
{
	const struct chronology_entry *x = a, *y = b;

	if (x->at_ns != y->at_ns)
		return x->at_ns < y->at_ns ? -1 : 1;
	return x->order < y->order ? -1 : x->order > y->order;
}

enum { ROWS_SHOWN = 200 };

void write_chronology(struct writer *w)
{
	struct chronology_entries all = {0};

	phases_and_actions(w, &all);
	chronology_add_rows(w, &all, ROW_NODE);
	chronology_add_rows(w, &all, ROW_CONTROLLER);
	chronology_add_replicas(w, &all);
	chronology_add_rows(w, &all, ROW_WORKLOAD);
	if (all.len)
		qsort(all.at, all.len, sizeof(*all.at), chronology_compare_time);
	w_block_begin(w, "chronology");
	w_paragraph(w, MSG_H_CHRONOLOGY, NULL);
	w_paragraph(w, MSG_CHRONOLOGY, NULL);
	HEAD(w, MSG_T_WHEN, MSG_T_WHAT);
	for (size_t i = 0; i < all.len && i < ROWS_SHOWN; i++)
		w_table_row(w, VALUES(w_when(w, all.at[i].at_ns), all.at[i].text));
	strbuf_addch(w->out, '\n');
	if (all.len > ROWS_SHOWN)
		w_paragraph(w, MSG_LEFT_OUT, VALUES(w_number(w, all.len - ROWS_SHOWN)));
	w_block_end(w, "chronology");
	free(all.at);
}
