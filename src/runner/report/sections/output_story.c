#include "runner/report/sections/output_story.h"

#include "base/utf8.h"

enum { OUTPUT_ERRORS_NAMED = 3, OUTPUT_HEAD_CHARS = 110, OUTPUT_TAIL_CHARS = 110 };

static size_t output_errors_named(const struct output_digest *d)
{
	size_t n = 0;

	while (n < d->len && n < OUTPUT_ERRORS_NAMED &&
	       d->kinds[n].first->weight == LINE_ERROR)
		n++;
	return n;
}

struct message sentence_output(struct message name, const struct output_digest *d)
{
	struct message m = d->lines ? MESSAGE(OUTPUT_LINES, name, d->lines)
				    : MESSAGE(OUTPUT_NOTHING, name);

	for (size_t i = 0; i < output_errors_named(d); i++)
		message_append(&m, ", ",
			       MESSAGE(OUTPUT_ERRORS, d->kinds[i].count,
				       d->kinds[i].first->kind));
	return d->has_gap ? MESSAGE(OUTPUT_GAP, m) : m;
}

struct message sentence_output_alike(const struct findings *f,
				     const struct output_kind *k)
{
	return MESSAGE(OUTPUT_ALIKE, k->count, message_at(k->last->at_ns - f->begin_ns));
}

char *output_line_shown(const struct output_line *l)
{
	struct strbuf text = STRBUF_INIT;
	size_t bytes = strlen(l->text), chars = utf8_count(l->text, bytes);
	bool is_long = chars > OUTPUT_HEAD_CHARS + OUTPUT_TAIL_CHARS;

	utf8_add_escaped(&text, l->text, is_long ? OUTPUT_HEAD_CHARS : chars);
	if (is_long)
		utf8_add_escaped(
			&text,
			l->text + utf8_skip(l->text, bytes, chars - OUTPUT_TAIL_CHARS),
			OUTPUT_TAIL_CHARS);
	return strbuf_detach(&text);
}

void story_add_output_errors(struct sentences *all, const struct findings *f,
			     const struct program_finding *p, bool details)
{
	struct output_digest d = program_output_within(
		&p->output, (struct span){f->begin_ns, f->end_ns});

	if (output_errors_named(&d))
		sentences_add(all, SENTENCE_BAD,
			      sentence_output(message_text(p->plan->name), &d));
	for (size_t i = 0; details && i < output_errors_named(&d); i++) {
		char *line = output_line_shown(d.kinds[i].first);

		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(P_OF,
				      message_at(d.kinds[i].first->at_ns - f->begin_ns),
				      line));
		free(line);
	}
	free(d.kinds);
}
