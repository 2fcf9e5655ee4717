#include "runner/report/render/tree.h"

#include "base/mem.h"

struct block *tree_add(struct tree *t, enum block_kind kind, const char *fmt, ...)
{
	struct block *b = GROW(t->at, t->len);
	struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	*b = (struct block){
		.kind = kind, .depth = t->depth, .text = strbuf_detach(&text)};
	return b;
}

void tree_add_heading(struct tree *t, size_t rank, const char *title, const char *note)
{
	struct block *b = tree_add(t, BLOCK_HEADING, "%s", title);

	b->number = rank;
	b->note = note ? xstrdup(note) : NULL;
}

struct block *tree_add_entry(struct tree *t, const char *label, size_t column,
			     const char *text)
{
	struct block *b = tree_add(t, BLOCK_ENTRY, "%s", text);

	b->number = column;
	b->note = xstrdup(label);
	return b;
}

/* The caller's text of the alignment may end before the tree, so the block keeps it as its text. */
struct block *tree_add_table(struct tree *t, struct table *table)
{
	struct block *b = tree_add(t, BLOCK_TABLE, "%s", table->align);

	b->table = *table;
	b->table.align = b->text;
	table->cells = NULL;
	table->len = 0;
	return b;
}

void tree_open(struct tree *t)
{
	t->depth++;
}

void tree_close(struct tree *t)
{
	const struct block *last = &t->at[t->len - 1];

	if (last->depth == --t->depth &&
	    (last->kind == BLOCK_HEADING || last->kind == BLOCK_FOLD ||
	     (last->kind == BLOCK_ENTRY && !*last->text)))
		tree_cut(t, t->len - 1);
}

void tree_cut(struct tree *t, size_t len)
{
	while (t->len > len) {
		struct block *b = &t->at[--t->len];

		table_clear(&b->table);
		free(b->text);
		free(b->note);
	}
}

void tree_release(struct tree *t)
{
	tree_cut(t, 0);
	free(t->at);
	*t = (struct tree){0};
}

size_t tree_next(const struct tree *t, size_t i)
{
	size_t next = i + 1;

	while (next < t->len && t->at[next].depth > t->at[i].depth)
		next++;
	return next;
}

bool block_is_item(const struct block *b)
{
	return b->kind == BLOCK_ITEM || b->kind == BLOCK_SENTENCE;
}

bool block_is_entry(const struct block *b)
{
	return b->kind == BLOCK_ENTRY || b->kind == BLOCK_KEY_FIGURE;
}

bool block_is_empty(const struct block *b)
{
	return b->kind == BLOCK_PARAGRAPH && !*b->text;
}

const char *block_full_stop(const struct block *b)
{
	size_t len = strlen(b->text);

	return b->kind != BLOCK_SENTENCE || (len && b->text[len - 1] == '.') ? "" : ".";
}
