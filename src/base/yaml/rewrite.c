#include "base/yaml/rewrite.h"

#include "base/mem.h"
#include "base/yaml/quote.h"

void yaml_edits_add(struct yaml_edits *edits, const struct ynode *scalar, char *text)
{
	if (strcmp(scalar->text, text) != 0)
		*GROW(edits->items, edits->len) = (struct yaml_edit){scalar, text};
	else
		free(text);
}

void yaml_edits_release(struct yaml_edits *edits)
{
	for (size_t i = 0; i < edits->len; i++)
		free(edits->items[i].text);
	free(edits->items);
	*edits = (struct yaml_edits){0};
}

/* An alias shares the text of its scalar. */
static const char *rewrite_find_edit(const struct yaml_edits *edits,
				     const struct ynode *n)
{
	for (size_t i = 0; i < edits->len; i++)
		if (edits->items[i].scalar->text == n->text)
			return edits->items[i].text;
	return NULL;
}

/* Between two scalars, a '#' can only begin a comment. */
static void rewrite_add_between(struct strbuf *out, const char *from, const char *to,
				char *(*change_comment)(const char *text))
{
	for (const char *mark; (mark = memchr(from, '#', (size_t)(to - from)));) {
		size_t len = strcspn(++mark, "\r\n"), most = (size_t)(to - mark);
		char *comment = xstrndup(mark, len < most ? len : most);
		char *changed = change_comment(comment);

		strbuf_add(out, from, (size_t)(mark - from));
		strbuf_addstr(out, changed);
		from = mark + strlen(comment);
		free(changed);
		free(comment);
	}
	strbuf_add(out, from, (size_t)(to - from));
}

/* The nodes of a file are in its order; those that were added later have the place of an earlier one. */
char *yaml_rewrite(const struct yaml_doc *doc, const struct yaml_edits *edits,
		   char *(*change_comment)(const char *text))
{
	const char *text = doc->source.text;
	struct strbuf out = STRBUF_INIT;
	struct yaml_cursor cursor = {0};
	size_t done = 0;

	for (size_t i = 0; i < doc->n_nodes; i++) {
		const struct ynode *n = doc->nodes[i];
		const char *edit = rewrite_find_edit(edits, n);
		struct yaml_bytes at = {0};

		if (n->kind == YNODE_SCALAR)
			at = ynode_bytes(doc, n, &cursor);
		if (at.to <= at.from || at.from < done)
			continue;
		rewrite_add_between(&out, text + done, text + at.from, change_comment);
		if (edit)
			yaml_add_scalar(&out, edit);
		else
			strbuf_add(&out, text + at.from, at.to - at.from);
		done = at.to;
	}
	rewrite_add_between(&out, text + done, text + doc->source.len, change_comment);
	return strbuf_detach(&out);
}
