/* answer_quorum.c - who was the active controller, or why none was. */
#include "runner/report/document/answers.h"
#include "runner/report/sections/cluster_story.h"

#include "runner/analyse/workloads/spans.h"

enum { CONTROLLERS_SHOWN = 12 };

const struct controller_span *controller_at_end(const struct findings *f, struct span s)
{
	const struct controller_span *c = controller_span_at(f, s.to_ns - 1);

	if (!f->observed || (c && c->is_unknown) ||
	    spans_covered(f->gaps, f->n_gaps, (struct span){s.to_ns - 1, s.to_ns}))
		return NULL;
	return c;
}

/* "kafka2 (epoch 5)"; the first one explains the term. */
static struct message controller_name(struct writer *w, const struct controller_span *c)
{
	return WORDED(w,
		      w_first_time(w, "epoch") ? MSG_R_EPOCH_FIRST : MSG_CONTROLLER_SPAN,
		      sentence_node(w->f, c->node), MESSAGE_FILL("{0}", c->epoch));
}

/* Empty: a majority may have been running. */
static struct message quorum_shortage(struct writer *w, int64_t at_ns)
{
	size_t voters = changes_voters_at(&w->f->changes, at_ns)->voters.len;
	size_t running = voters_running_before(w->f, at_ns);

	if (running >= quorum_majority(voters))
		return MESSAGE_EMPTY;
	return MESSAGE(R_FEW_VOTERS, running, voters, quorum_majority(voters));
}

static void controller_say_none(struct writer *w, const struct controller_span *c,
				struct span s)
{
	struct message from = w_when(w, c->from_ns), why = quorum_shortage(w, s.to_ns);

	if (c->to_ns >= w->f->end_ns)
		w_say(w, WORDED(w, MSG_R_NONE_TO_THE_END, from, why));
	else
		w_say(w, WORDED(w, MSG_R_NONE_ACTIVE, from, w_when(w, c->to_ns), why));
	if (*why.en)
		settings_say_even_voters(w);
}

/* `c` is not the first of the run. A moment between two controllers is only the election. */
static void controller_say_new(struct writer *w, const struct controller_span *c)
{
	const struct controller_span *before = c - 1;
	int64_t without_ns = before->node < 0 && !before->is_unknown
				     ? before->to_ns - before->from_ns
				     : 0;

	if (without_ns && without_ns < NS_PER_S / 2 && before > w->f->controllers)
		before--;
	if (before->node >= 0 && before->node != c->node)
		w_say(w,
		      WORDED(w, MSG_R_TOOK_OVER, controller_name(w, c),
			     w_when(w, c->from_ns), sentence_node(w->f, before->node)));
	else if (without_ns)
		w_say(w, WORDED(w, MSG_R_ELECTED, controller_name(w, c),
				w_when(w, c->from_ns), message_duration(without_ns)));
	else
		w_say(w, MESSAGE(CONTROLLER_WAS, controller_name(w, c)));
}

static void controllers_write_table(struct writer *w, const struct controller_span *first,
				    const struct controller_span *last)
{
	HEAD(w, MSG_T_FROM, MSG_T_TO, MSG_ROW_CONTROLLER);
	for (const struct controller_span *c = first;
	     c <= last && c < first + CONTROLLERS_SHOWN; c++)
		w_table_row(w, VALUES(w_when(w, c->from_ns), w_when(w, c->to_ns),
				      c->node < 0 ? MESSAGE_PLAIN(STATE_NO_CONTROLLER)
						  : sentence_controller(w->f, c)));
	if (last - first >= CONTROLLERS_SHOWN)
		w_paragraph(w, MESSAGE(LEFT_OUT,
				       (uint64_t)(last - first) + 1 - CONTROLLERS_SHOWN));
}

static bool controllers_are_partly_unknown(const struct controller_span *first,
					   const struct controller_span *last)
{
	while (first < last && !first->is_unknown)
		first++;
	return first->is_unknown;
}

void answer_controller(struct writer *w, const struct answer_query *q)
{
	const struct controller_span *first = controller_span_at(w->f, q->s.from_ns);
	const struct controller_span *last = controller_at_end(w->f, q->s);
	size_t changes = findings_controller_changes(w->f, q->s.from_ns, q->s.to_ns);

	if (!w->f->observed) {
		w_say(w, MESSAGE_PLAIN(NOT_OBSERVED));
		return;
	}
	if (!first || !last || controllers_are_partly_unknown(first, last) ||
	    spans_covered(w->f->gaps, w->f->n_gaps,
			  (struct span){q->s.from_ns, q->s.to_ns})) {
		w_say_all(w, sentences_of(sentence_controllers(w->f, q->s)));
		return;
	}
	if (last->node < 0)
		controller_say_none(w, last, q->s);
	else if (first == last)
		w_say(w, MESSAGE(CONTROLLER_SAME, controller_name(w, last)));
	else if (changes > 1)
		w_say(w, MESSAGE(R_CONTROLLERS, changes, controller_name(w, last)));
	else
		controller_say_new(w, last);
	if (last - first > 2 && w->is_verbose)
		controllers_write_table(w, first, last);
	if (!q->is_whole || last - first <= 2)
		evidence_quorum(w, q);
}
