/* prose.c - texts for the readers of a report: one text, or {en: ..., ru: ...}. */
#include "base/mem.h"
#include "base/utf8.h"
#include "runner/scenario/build.h"

const struct ynode *prose_node(const struct ynode *at, enum lang lang)
{
	const struct ynode *en = ynode_get(at, "en"), *ru = ynode_get(at, "ru");

	if (!ynode_is_map(at))
		return at;
	return (lang == LANG_RU && ru) || !en ? ru : en;
}

/* NULL if `at` is no text, which the table of its keys has reported. */
static char *prose_read_text(struct build *b, const struct ynode *at, const char *what,
			     size_t max)
{
	size_t n;

	if (!ynode_is_scalar(at) || ynode_is_null(at))
		return NULL;
	n = utf8_count(at->text, strlen(at->text));
	(void)names_check_shown(b, at, what);
	if (max != PROSE_ANY_LENGTH && (n == 0 || n > max))
		diags_report(b->diags, CODE_NAME_FORM, at, "%s has 1 to %zu characters",
			     what, max);
	return xstrdup(at->text);
}

void prose_read(struct build *b, const struct ynode *at, const char *what, size_t max,
		char **out_text, char **out_russian)
{
	struct params p = {0};

	if (ynode_is_map(at) && read_fields(b, at, prose_fields, NULL, what, &p))
		(void)read_some_of(b, at, at, "en|ru", what);
	params_release(&p);
	*out_text = prose_read_text(b, prose_node(at, LANG_EN), what, max);
	if (ynode_get(at, "en"))
		*out_russian = prose_read_text(b, ynode_get(at, "ru"), what, max);
	else if (ynode_get(at, "ru"))
		*out_russian = xstrdup_or_null(*out_text);
}
