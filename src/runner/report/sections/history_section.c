#include "runner/report/sections/history_section.h"

#include "base/mem.h"
#include "runner/report/sections/story.h"

struct message sentence_history_time(const struct findings *f,
				     const struct history_step *s)
{
	if (s->at_ns == HISTORY_AT_END)
		return MESSAGE_PLAIN(HISTORY_END);
	return s->at_ns == NEVER ? message_text("-") : message_at(s->at_ns - f->begin_ns);
}

struct message sentence_history_step(const struct findings *f,
				     const struct history_step *s)
{
	struct message m = s->action ? sentence_action_done(f, s->action) : s->text;

	if (s->action && s->action->in_effect.to_ns != NOT_ENDED)
		message_append(
			&m, ", ",
			MESSAGE(HISTORY_UNTIL,
				message_at(s->action->in_effect.to_ns - f->begin_ns)));
	return m;
}

static enum style history_step_mood(const struct history_step *s)
{
	if (s->kind == HISTORY_MISSING || s->kind == HISTORY_REJECTED)
		return STYLE_BAD;
	return s->kind == HISTORY_FAULT || s->kind == HISTORY_EXIT ? STYLE_WARNING
								   : STYLE_NONE;
}

void section_history(const struct report *r, const struct history *h)
{
	for (size_t i = 0; i < h->len; i++) {
		struct message when = sentence_history_time(r->f, &h->steps[i]),
			       what = sentence_history_step(r->f, &h->steps[i]);
		char *label = xasprintf("%*s", CLOCK_WIDTH + 1,
					message_in(&when, r->lang)),
		     *text = styled_of_plain(message_in(&what, r->lang));

		tree_add_entry(r->tree, label, ENTRY_COLUMN + 1, text)->mood =
			history_step_mood(&h->steps[i]);
		free(label);
		free(text);
	}
}
