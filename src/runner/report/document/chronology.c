/* chronology.c - the list of all changes in order of time. */
#include "runner/report/document/sections.h"
#include "runner/report/timeline/timeline_rows.h"

static void phases_and_actions(struct writer *w, struct timed_texts *all)
{
	for (size_t i = 0; i < w->plan->n_phases; i++)
		if (w->f->phases[i].begun)
			timed_texts_add(all, w->f->phases[i].begin_ns,
					MESSAGE(E_PHASE, w_phase_title(w, i)));
	for (size_t i = 0; i < w->f->n_actions; i++) {
		const struct action_finding *a = &w->f->actions[i];

		if (!a->failed && a->nodes.len)
			timed_texts_add(
				all, a->effective_ns,
				MESSAGE(E_ACTION, a->kind, w_node_names(w, &a->nodes)));
	}
}

/* Being late, and having no load, are no events. */
static bool bar_is_usual(const struct row_bar *b)
{
	return b->look == LOOK_FINE || b->look == LOOK_RUNNING ||
	       (b->look <= LOOK_DEGRADED && b->state != MSG_COUNT &&
		b->state != MSG_STATE_NOTHING_TO_READ);
}

static struct message chronology_row_name(const struct writer *w,
					  const struct timeline_row *r,
					  enum row_kind kind)
{
	if (kind == ROW_YOURS)
		return message_text(message_pool_keep(timeline_row_label(r, w->lang)));
	return message_text(r->name ? r->name : message_in(&r->what, w->lang));
}

/* What was so before the measurement is no change, but a workload's outage is always listed. */
static void chronology_add_row(struct writer *w, struct timed_texts *all,
			       enum row_kind kind, size_t index)
{
	struct timeline_row r = timeline_row_make(w->f, kind, index);
	struct message who = chronology_row_name(w, &r, kind);
	enum msg_id usual = kind == ROW_NODE    ? MSG_E_NODE_UP
			    : kind == ROW_YOURS ? MSG_LANE_WORKS_AGAIN
						: MSG_E_SERVED;

	for (size_t i = kind != ROW_WORKLOAD; i < r.len; i++) {
		const struct row_bar *b = &r.bars[i];

		if (!bar_is_usual(b))
			timed_texts_add(all, b->from_ns,
					MESSAGE(P_OF, who,
						b->state == MSG_COUNT
							? b->text
							: message_make(b->state, NULL)));
		else if (i > 0 && !bar_is_usual(b - 1))
			timed_texts_add(
				all, b->from_ns,
				MESSAGE_OF(b[-1].look == LOOK_IDLE ? MSG_E_READS : usual,
					   who));
		if (kind == ROW_WORKLOAD && i + 1 == r.len && b->look >= LOOK_SILENT &&
		    b->look <= LOOK_DOWN)
			timed_texts_add(all, b->to_ns, MESSAGE(E_NEVER_SERVED, who));
	}
	timeline_row_release(&r);
}

static void chronology_add_rows(struct writer *w, struct timed_texts *all,
				enum row_kind kind)
{
	for (size_t i = 0; i < timeline_rows_count(w->f, kind); i++)
		chronology_add_row(w, all, kind, i);
}

static void chronology_add_replicas(struct writer *w, struct timed_texts *all)
{
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++) {
		const struct topic_finding *t = &w->f->topics[i];
		const char *topic = w->plan->topics[i].name;

		for (size_t k = 1; k < t->n_steps; k++) {
			const struct isr_step *s = &t->steps[k];
			bool full = s->in_sync == s->replicas;

			if (full == (s[-1].in_sync == s[-1].replicas) ||
			    s->at_ns < w->f->begin_ns)
				continue;
			timed_texts_add(
				all, s->at_ns,
				MESSAGE_OF(full ? MSG_E_ISR_FULL : MSG_E_ISR_SHORT, topic,
					   s->replicas));
		}
	}
}

void write_chronology(struct writer *w)
{
	struct timed_texts all = {0};

	phases_and_actions(w, &all);
	chronology_add_rows(w, &all, ROW_NODE);
	chronology_add_rows(w, &all, ROW_CONTROLLER);
	chronology_add_replicas(w, &all);
	chronology_add_rows(w, &all, ROW_WORKLOAD);
	chronology_add_rows(w, &all, ROW_YOURS);
	timed_texts_sort(&all);
	w_part_begin(w, "chronology");
	w_heading(w, MSG_H_CHRONOLOGY);
	w_paragraph(w, MESSAGE_PLAIN(CHRONOLOGY));
	timed_texts_write(w, &all);
	tree_close(w->tree);
}
