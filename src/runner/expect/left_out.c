#include "runner/expect/left_out.h"

#include "base/str.h"
#include "base/utf8.h"

enum { CAUSES_SHOWN = 3, CAUSE_CHARS_MAX = 160 };

/* A long one loses its advice, which follows a semicolon. */
static struct message left_out_cause(const struct node *service)
{
	const char *text = service->left_out;
	size_t len = strlen(text), shown = utf8_skip(text, len, CAUSE_CHARS_MAX);

	if (service->missing_service)
		return MESSAGE(LEFT_OUT_NEEDS, service->missing_service);
	if (service->missing_image)
		return MESSAGE_PLAIN(LEFT_OUT_IMAGE);
	if (shown == len)
		return message_text(text);
	for (size_t i = shown; i > 0; i--)
		if (str_starts(text + i, "; "))
			return message_textf("%.*s", (int)i, text);
	return message_textf("%.*s...", (int)shown, text);
}

struct message left_out_sentence(const struct topology *t)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < t->n_aux_services; i++) {
		const struct node *s = &t->aux_services[i];

		if (!s->left_out)
			continue;
		message_append(&all, ", ", message_text(s->name));
		if (n++ < CAUSES_SHOWN)
			message_append(&all, "", MESSAGE(ABOUT, left_out_cause(s)));
	}
	return n ? MESSAGE(SENTENCE_LEFT_OUT, all) : all;
}

struct message left_out_unignored(const struct topology *t, const struct plan *plan)
{
	for (size_t i = 0; i < t->n_aux_services; i++) {
		const struct node *s = &t->aux_services[i];

		if (s->left_out && !plan_ignores(plan, s->name))
			return MESSAGE(RECOVERED_LEFT_OUT, s->name, left_out_cause(s));
	}
	return MESSAGE_NONE;
}

struct message may_break_sentence(const struct replacement *r)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (size_t i = 0; i < r->n_changes; i++) {
		const char *lacks = replacement_change_breaks(&r->changes[i]);

		if (lacks && n++ < CAUSES_SHOWN)
			message_append(
				&all, ", ",
				message_textf("%s (%s)", r->changes[i].subject, lacks));
	}
	if (n > CAUSES_SHOWN)
		all = MESSAGE(REPLACED_MORE, all, n - CAUSES_SHOWN);
	return n ? MESSAGE(REPLACED_IMPAIRED, all) : all;
}
