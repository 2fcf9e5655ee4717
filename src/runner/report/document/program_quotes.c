/* program_quotes.c - what the user's programs printed: the last success, the errors, and the first success after them. */
#include "runner/report/document/answers.h"
#include "runner/report/document/steps.h"
#include "runner/report/sections/output_story.h"

enum { TROUBLES_QUOTED = 3 /* kinds */ };

/* The lines of a program within some time. */
struct output_course {
	const struct output_line *first, *last;
	/* NULL: it printed none. */
	const struct output_line *first_trouble;
	/* The lines around the troubles; NULL: there is none. */
	const struct output_line *before, *after;
	/* Usual lines between the first trouble and the last. */
	size_t meanwhile;
	/* What it printed before the first fault. */
	struct output_digest usual;
};

static bool output_was_usual(const struct output_course *c, const struct output_line *l)
{
	for (size_t i = 0; i < c->usual.len; i++)
		if (c->usual.kinds[i].first->weight != LINE_ERROR &&
		    strcmp(c->usual.kinds[i].first->kind, l->kind) == 0)
			return true;
	return false;
}

/* A word such as "failed" is data in a line that the program also printed while all was well. */
static bool output_is_trouble(const struct output_course *c, const struct output_line *l)
{
	return l->weight == LINE_ERROR ||
	       (l->weight == LINE_COMPLAINT && !output_was_usual(c, l));
}

/* A line such as "retrying" is no success. */
static bool output_is_success(const struct output_course *c, const struct output_line *l)
{
	return l->weight != LINE_DETAIL && !output_is_trouble(c, l) &&
	       (!c->usual.len || output_was_usual(c, l));
}

/* The caller frees `usual.kinds`. */
static struct output_course output_course_of(const struct findings *f,
					     const struct program_output *o,
					     struct span s)
{
	struct output_course c = {
		.usual = program_output_within(
			o, (struct span){-1, findings_have_fault(f) ? f->first_fault_ns
								    : f->end_ns})};
	size_t successes = 0;

	for (size_t i = 0; i < o->len && o->lines[i].at_ns < s.to_ns; i++) {
		const struct output_line *l = &o->lines[i];

		if (l->at_ns < s.from_ns)
			continue;
		c.first = c.first ? c.first : l;
		c.last = l;
		if (output_is_trouble(&c, l)) {
			c.first_trouble = c.first_trouble ? c.first_trouble : l;
			c.meanwhile = successes;
			c.after = NULL;
		} else if (output_is_success(&c, l) && !c.first_trouble) {
			c.before = l;
		} else if (output_is_success(&c, l)) {
			c.after = c.after ? c.after : l;
			successes++;
		}
	}
	return c;
}

/* `l` may be NULL, and `remark` none. */
static void quote_add_line(const struct writer *w, const struct output_line *l,
			   struct message remark, struct strbuf *out)
{
	const char *when = l ? w_plain(w, w_when(w, l->at_ns)) : NULL;

	if (!l)
		return;
	strbuf_addf(out, "%s  %s\n", when,
		    (char *)message_pool_keep(output_line_shown(l)));
	if (remark.en)
		strbuf_addf(out, "%*s  (%s)\n", (int)layout_width(when), "",
			    w_plain(w, remark));
}

static int output_kind_compare_time(const void *left, const void *right)
{
	const struct output_kind *a = left, *b = right;

	return a->first < b->first ? -1 : a->first > b->first;
}

/* Reorders the kinds of `d`. */
static void quote_add_troubles(const struct writer *w, const struct output_course *c,
			       struct output_digest *d, struct strbuf *out)
{
	size_t n = 0;

	for (size_t i = 0; i < d->len && n < TROUBLES_QUOTED; i++)
		if (output_is_trouble(c, d->kinds[i].first))
			d->kinds[n++] = d->kinds[i];
	qsort(d->kinds, n, sizeof(*d->kinds), output_kind_compare_time);
	for (size_t i = 0; i < n; i++) {
		struct message remark =
			d->kinds[i].count > 1 ? sentence_output_alike(w->f, &d->kinds[i])
					      : MESSAGE_NONE;

		if (i + 1 == n && c->meanwhile)
			message_append(&remark, "; ",
				       MESSAGE(B_OUTPUT_MEANWHILE, c->meanwhile));
		quote_add_line(w, d->kinds[i].first, remark, out);
	}
}

static void quote_write(struct writer *w, const struct output_course *c,
			struct output_digest *d)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

	if (c->first_trouble) {
		quote_add_line(w, c->before, MESSAGE_NONE, &text);
		quote_add_troubles(w, c, d, &text);
		quote_add_line(w, c->after, MESSAGE_NONE, &text);
	} else {
		quote_add_line(w, c->first,
			       d->lines > 2 ? MESSAGE(B_OUTPUT_MORE, d->lines - 2)
					    : MESSAGE_NONE,
			       &text);
		quote_add_line(w, c->last == c->first ? NULL : c->last, MESSAGE_NONE,
			       &text);
	}
	w_fence(w, strbuf_text(&text));
}

/* Adds its first new start and its first end within `s` to the sentence. */
static struct message program_add_course(const struct writer *w,
					 const struct program_finding *p, struct span s,
					 struct message text)
{
	for (size_t i = 1, told = 0; i < p->n_spans && told < 2; i++) {
		const struct program_span *x = &p->spans[i];
		bool has_ended = x->state >= PROGRAM_HAS_FINISHED;

		if (x->from_ns < s.from_ns || x->from_ns >= s.to_ns ||
		    !(has_ended ||
		      (x->state == PROGRAM_RUNS && x[-1].state != PROGRAM_IS_PAUSED)))
			continue;
		text = MESSAGE_OF(has_ended ? MSG_OUTPUT_ENDED : MSG_OUTPUT_RERUN, text,
				  w_when(w, x->from_ns));
		told++;
	}
	return text;
}

static struct message quote_caption(const struct writer *w,
				    const struct program_finding *p, struct span s,
				    const struct output_digest *d)
{
	struct message name = message_code(p->plan->name);

	if (w->is_verbose || !d->lines || d->has_gap ||
	    program_add_course(w, p, s, name).id != name.id)
		return program_add_course(w, p, s,
					  MESSAGE(B_OUTPUT_OF, sentence_output(name, d)));
	return name;
}

/* Silence says something only of a program that runs, and that prints at other times. */
static bool program_is_worth_quoting(const struct writer *w,
				     const struct program_finding *p, struct span s,
				     const struct output_digest *d)
{
	if (program_is_service(p->plan) && !w->is_verbose)
		return false;
	return d->lines ||
	       (p->output.len && program_state_at(p, s.to_ns - 1) == PROGRAM_RUNS);
}

void write_program_quotes(struct writer *w, struct span s, bool is_wanted)
{
	for (size_t i = 0; w->f->programs && i < w->plan->n_programs; i++) {
		const struct program_finding *p = &w->f->programs[i];
		struct output_course c = output_course_of(w->f, &p->output, s);
		struct output_digest d = program_output_within(&p->output, s);

		if (c.first_trouble ||
		    (is_wanted && program_is_worth_quoting(w, p, s, &d))) {
			w_paragraph(w, MESSAGE_FILL(c.first ? "{0}:" : "{0}.",
						    quote_caption(w, p, s, &d)));
			if (c.first)
				quote_write(w, &c, &d);
		}
		free(d.kinds);
		free(c.usual.kinds);
	}
}

void programs_say_errors(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; w->f->programs && i < w->plan->n_programs; i++) {
		const struct program_finding *p = &w->f->programs[i];
		struct output_course c = output_course_of(w->f, &p->output, q->s);
		struct output_digest d = program_output_within(&p->output, q->s);

		if (d.len && d.kinds[0].first->weight == LINE_ERROR)
			w_say(w, MESSAGE_OF(c.after ? MSG_B_SCRIPT_ERROR_ENDED
						    : MSG_B_SCRIPT_ERROR,
					    message_code(p->plan->name),
					    message_code(d.kinds[0].first->kind),
					    d.kinds[0].count));
		else if (!c.first_trouble && !d.has_gap && !program_is_service(p->plan) &&
			 p->plan->program_role != PROGRAM_CONSUMER &&
			 programs_progress(w, q->s, KIND_BIT(SUBJECT_TOPIC)).stopped)
			w_say(w, MESSAGE(B_SCRIPT_NO_ERROR, message_code(p->plan->name)));
		free(d.kinds);
		free(c.usual.kinds);
	}
}
