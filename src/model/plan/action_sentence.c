#include "model/plan/action_sentence.h"

#include "base/format.h"
#include "base/mem.h"
#include "base/utf8.h"

/* Characters of a shell command. */
enum { COMMAND_SHOWN = 48 };

/* ---- values ---- */

/* "min.insync.replicas=1, retention.ms=1000". False: there is no setting. */
static bool action_add_settings(const struct action_plan *a, struct strbuf *out)
{
	size_t n = 0;

	for (size_t i = 0; i < a->params.len; i++) {
		const struct param *p = &a->params.item[i];

		if (action_config_key(p))
			strbuf_addf(out, "%s%s=%s", n++ ? ", " : "", action_config_key(p),
				    p->text);
	}
	return n > 0;
}

/* False: values of this type have no unit. */
static bool action_format_number(char *buf, size_t cap, enum field_type type, int64_t num)
{
	if (type == FIELD_DURATION)
		(void)format_duration(buf, cap, num);
	else if (type == FIELD_SIZE)
		(void)format_bytes(buf, cap, num);
	else if (type == FIELD_PERCENT)
		(void)snprintf(buf, cap, "%g %%", (double)num / 1e4);
	else if (type == FIELD_RATE || type == FIELD_CPUS)
		(void)snprintf(buf, cap, "%.10g",
			       (double)num / (type == FIELD_RATE ? 1e3 : 1e9));
	else
		return false;
	return true;
}

/* False: it is unknown. */
static bool action_add_value(const struct action_words *w, const char *key,
			     struct strbuf *out)
{
	const struct field *f = field_find(action_type_find(w->kind)->fields, key);
	const char *text = w->plan ? action_text(w->plan, key) : NULL;
	char number[40];

	if (strcmp(key, "0") == 0 || (strcmp(key, "from") == 0 && *w->others)) {
		strbuf_addstr(out, *key == '0' ? w->nodes : w->others);
		return true;
	}
	if (w->plan && strcmp(key, "config") == 0)
		return action_add_settings(w->plan, out);
	if (!text || !f)
		return false;
	if (strcmp(key, "run") == 0)
		utf8_add_escaped(out, text, COMMAND_SHOWN);
	else if (!action_format_number(number, sizeof(number), f->type,
				       action_num(w->plan, key)))
		strbuf_addstr(out, text);
	else if (w->add_russian_number)
		w->add_russian_number(number, out);
	else
		strbuf_addstr(out, number);
	return true;
}

/* ---- the sentence ---- */

/* "key" or "key=word", which is changed. */
static bool action_condition_holds(const struct action_words *w, char *condition)
{
	char *word = strchr(condition, '=');

	if (strcmp(condition, "0") == 0)
		return *w->nodes != '\0';
	if (!w->plan)
		return false;
	if (word) {
		*word = '\0';
		return action_text_is(w->plan, condition, word + 1);
	}
	for (size_t i = 0; strcmp(condition, "config") == 0 && i < w->plan->params.len;
	     i++)
		if (action_config_key(&w->plan->params.item[i]))
			return true;
	return action_sets(w->plan, condition);
}

/* Of the place that begins at `p`. Returns what follows it; NULL: its value is unknown. */
static const char *action_add_place(const struct action_words *w, const char *p,
				    struct strbuf *out)
{
	size_t len = strcspn(p + 1, ":}");
	char *key = xstrndup(p + 1, len);
	const char *next = p + len + 2;
	bool is_negated = *key == '!';

	if (*p == '{' && !action_add_value(w, key, out))
		next = NULL;
	else if (*p == '[' && action_condition_holds(w, key + is_negated) == is_negated)
		next += strcspn(next, "]");
	free(key);
	return next;
}

char *action_sentence(const struct action_words *w)
{
	const struct action_type *type = action_type_find(w->kind);
	struct strbuf out = STRBUF_INIT;
	const char *p;

	if (!type)
		return NULL;
	p = w->add_russian_number ? type->sentence.ru : type->sentence.en;
	while (p && *p) {
		size_t plain = strcspn(p, "{[]");

		strbuf_add(&out, p, plain);
		p += plain;
		if (*p)
			p = *p == ']' ? p + 1 : action_add_place(w, p, &out);
	}
	if (p)
		return strbuf_detach(&out);
	strbuf_release(&out);
	return NULL;
}

/* ---- the actions in lists ---- */

const struct action_plan *plan_listed_action(const struct plan *p, int phase, int number)
{
	size_t left = (size_t)number;
	const struct action_plan *outer;

	for (int i = 0; number > 0 && (outer = plan_action(p, phase, i)); i++) {
		if (left <= outer->n_inner)
			return &outer->inner[left - 1];
		left -= outer->n_inner;
	}
	return NULL;
}

int plan_listed_number(const struct plan *p, int phase, const struct action_plan *a)
{
	const struct action_plan *listed;

	for (int n = 1; (listed = plan_listed_action(p, phase, n)); n++)
		if (listed == a)
			return n;
	return 0;
}
