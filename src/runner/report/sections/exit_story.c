#include "runner/report/sections/exit_story.h"

#include "base/mem.h"
#include "runner/analyse/cluster/exits.h"

static bool exits_are_of_one(const struct exit_finding *a, const struct exit_finding *b)
{
	return a->node == b->node && a->program == b->program;
}

static bool exit_is_first(const struct findings *f, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (exits_are_of_one(&f->exits[k], &f->exits[i]))
			return false;
	return true;
}

const struct exit_finding *exit_next_first(const struct findings *f,
					   const struct exit_finding *x)
{
	for (size_t i = x ? (size_t)(x - f->exits) + 1 : 0; i < f->n_exits; i++)
		if (exit_is_first(f, i))
			return &f->exits[i];
	return NULL;
}

struct message sentence_exit(const struct findings *f, const struct exit_finding *first,
			     bool with_time)
{
	const struct exit_finding *last = first;
	struct message m = exit_message(f, first);
	size_t more = 0;

	for (const struct exit_finding *x = first + 1; x < f->exits + f->n_exits; x++)
		if (exits_are_of_one(x, first)) {
			last = x;
			more++;
		}
	if (with_time)
		m = MESSAGE(EXIT_AT, m, message_at(first->at_ns - f->begin_ns));
	if (more)
		m = MESSAGE(EXIT_REPEATED, m, more,
			    message_at(last->at_ns - f->begin_ns));
	if (last->started_ns == NEVER)
		return MESSAGE(EXIT_STAYED_DOWN, m);
	return MESSAGE(EXIT_STARTED_AGAIN, m, message_at(last->started_ns - f->begin_ns));
}

struct message sentence_exit_cause(const struct exit_finding *x)
{
	struct message m = x->cause ? MESSAGE(EXIT_CAUSE, x->cause)
				    : MESSAGE_PLAIN(EXIT_NO_LOG);

	return x->starting_ns
		       ? MESSAGE(EXIT_WHILE_STARTING, message_duration(x->starting_ns), m)
		       : m;
}

struct sentences story_exits(const struct findings *f)
{
	struct sentences all = {0};

	for (const struct exit_finding *x = NULL; (x = exit_next_first(f, x));) {
		sentences_add(&all, SENTENCE_BAD, sentence_exit(f, x, true));
		sentences_add(&all, SENTENCE_DETAIL, sentence_exit_cause(x));
	}
	return all;
}

char *exit_log_text(const struct exit_finding *x, const char *indent)
{
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < x->log.len; i++)
		strbuf_addf(&out, "%s%s\n", indent, x->log.items[i]);
	return strbuf_detach(&out);
}

void exits_append_text(const struct findings *f, struct strbuf *out)
{
	for (const struct exit_finding *x = NULL; (x = exit_next_first(f, x));) {
		struct message what = sentence_exit(f, x, true),
			       why = sentence_exit_cause(x);
		char *log = exit_log_text(x, "  | ");

		strbuf_addf(out, "\n%s\n  %s\n%s", what.en, why.en, log);
		free(log);
	}
}
