#include "base/yaml/tree.h"

#include "base/mem.h"
#include "base/utf8.h"
#include "base/yaml/parse.h"

static void node_free(struct ynode *n)
{
	free(n->written);
	free(n->replaced);
	free(n->items);
	free(n);
}

int yaml_parse(struct yaml_doc *doc, const char *path, const char *text, size_t len,
	       struct diags *d)
{
	*doc = (struct yaml_doc){0};
	source_init(&doc->source, path, text, len);
	return parse_document(doc, false, d);
}

static int load_source(struct yaml_doc *doc, const char *path, struct diags *d)
{
	struct err e = {0};

	*doc = (struct yaml_doc){0};
	if (source_load(&doc->source, path, &e) == 0)
		return 0;
	diags_report_at(d, e.code, NULL, "%s", e.msg);
	return -1;
}

int yaml_load(struct yaml_doc *doc, const char *path, struct diags *d)
{
	return load_source(doc, path, d) < 0 ? -1 : parse_document(doc, false, d);
}

int yaml_load_layers(struct yaml_doc *doc, const char *path, const char *text, size_t len,
		     struct diags *d)
{
	*doc = (struct yaml_doc){0};
	if (text)
		source_init(&doc->source, path, text, len);
	else if (load_source(doc, path, d) < 0)
		return -1;
	return parse_document(doc, true, d);
}

void yaml_release(struct yaml_doc *doc)
{
	if (!doc)
		return;
	for (size_t i = 0; i < doc->n_nodes; i++)
		node_free(doc->nodes[i]);
	free(doc->nodes);
	free(doc->hidden);
	free(doc->layers);
	source_release(&doc->source);
	*doc = (struct yaml_doc){0};
}

static const struct yentry *ymap_find_entry(const struct ynode *map, const char *key)
{
	if (ynode_is_map(map))
		for (size_t i = 0; i < map->len; i++)
			if (strcmp(map->items[i].key->text, key) == 0)
				return &map->items[i];
	return NULL;
}

struct ynode *ynode_get(const struct ynode *map, const char *key)
{
	const struct yentry *e = ymap_find_entry(map, key);

	return e ? e->value : NULL;
}

const struct ynode *ynode_key(const struct ynode *map, const char *key)
{
	const struct yentry *e = ymap_find_entry(map, key);

	return e ? e->key : NULL;
}

const char *ynode_written(const struct ynode *n)
{
	return n->written ? n->written : n->text;
}

bool ynode_is_null(const struct ynode *n)
{
	return !n || n->is_null;
}

bool ynode_is_scalar(const struct ynode *n)
{
	return n && n->kind == YNODE_SCALAR;
}

bool ynode_is_map(const struct ynode *n)
{
	return n && n->kind == YNODE_MAP;
}

bool ynode_is_list(const struct ynode *n)
{
	return n && n->kind == YNODE_LIST;
}

const char *ynode_kind_name(const struct ynode *n)
{
	if (ynode_is_null(n))
		return "nothing";
	if (n->kind == YNODE_SCALAR)
		return "a text";
	return n->kind == YNODE_MAP ? "a mapping" : "a list";
}

const struct yentry *ynode_first(const struct ynode *n)
{
	return n && n->len ? n->items : NULL;
}

const struct yentry *ynode_next(const struct ynode *n, const struct yentry *e)
{
	return e + 1 < n->items + n->len ? e + 1 : NULL;
}

/* ---- nodes beside those of a file ---- */

struct ynode *ynode_new(struct yaml_doc *owner, enum ynode_kind kind,
			const struct ynode *place)
{
	struct ynode *n = xcalloc(1, sizeof(*n));

	*GROW(owner->nodes, owner->n_nodes) = n;
	*n = (struct ynode){.kind = kind, .pos = place->pos, .text = "", .weight = 1};
	return n;
}

struct ynode *ynode_new_text(struct yaml_doc *owner, const char *text,
			     const struct ynode *place)
{
	struct ynode *n = ynode_new(owner, YNODE_SCALAR, place);

	ynode_set_text(n, text);
	return n;
}

void ynode_put(struct ynode *to, const struct ynode *key, struct ynode *value)
{
	for (size_t i = 0; key && i < to->len; i++)
		if (strcmp(to->items[i].key->text, key->text) == 0) {
			to->items[i] = (struct yentry){.key = key, .value = value};
			return;
		}
	*GROW(to->items, to->len) = (struct yentry){.key = key, .value = value};
}

void ynode_drop(struct ynode *map, const char *key)
{
	size_t kept = 0;

	for (size_t i = 0; i < map->len; i++)
		if (strcmp(map->items[i].key->text, key) != 0)
			map->items[kept++] = map->items[i];
	map->len = kept;
}

void ynode_set_text(struct ynode *n, const char *text)
{
	char *old = n->replaced;

	n->replaced = xstrdup(text);
	n->text = n->replaced;
	n->interpolated = true;
	n->is_plain = false;
	n->is_null = false;
	free(old);
}

void ynode_set_written(struct ynode *n, const char *written)
{
	free(n->written);
	n->written = xstrdup(written);
}

static bool has_equal(const struct ynode *map, const struct yentry *e)
{
	const struct ynode *other = ynode_get(map, e->key->text);

	return other && ynode_equal(other, e->value);
}

bool ynode_equal(const struct ynode *a, const struct ynode *b)
{
	if (a == b)
		return true;
	if (a->kind != b->kind || a->len != b->len || a->is_null != b->is_null)
		return false;
	for (size_t i = 0; i < a->len; i++)
		if (a->kind == YNODE_MAP
			    ? !has_equal(b, &a->items[i])
			    : !ynode_equal(a->items[i].value, b->items[i].value))
			return false;
	return strcmp(a->text, b->text) == 0;
}

/* ---- duplicate keys, and << ---- */

/* By key, then by position in the list. */
static int yentry_compare_key(const void *left, const void *right)
{
	const struct yentry *l = *(const struct yentry *const *)left;
	const struct yentry *r = *(const struct yentry *const *)right;
	int by = strcmp(l->key->text, r->key->text);

	if (by == 0)
		by = l < r ? -1 : l > r;
	return by;
}

/* For each entry the index of the first one with its key. Sorted, as a file may have 50 000 keys
 * in one mapping. Caller frees. */
static size_t *first_of_each(const struct yentry *items, size_t n)
{
	const struct yentry **order = xcalloc(n, sizeof(*order));
	size_t *first = xcalloc(n, sizeof(*first)), found = 0;

	for (size_t i = 0; i < n; i++)
		order[i] = &items[i];
	qsort(order, n, sizeof(*order), yentry_compare_key);
	for (size_t i = 0; i < n; i++) {
		size_t at = (size_t)(order[i] - items);

		if (i == 0 || strcmp(order[i]->key->text, order[i - 1]->key->text) != 0)
			found = at;
		first[at] = found;
	}
	free(order);
	return first;
}

/* Keeps the first of each key; `d` NULL: a repetition is no mistake. */
static void drop_repeated(struct ynode *map, struct diags *d)
{
	size_t *first = first_of_each(map->items, map->len);
	size_t kept = 0;

	for (size_t i = 0; i < map->len && d; i++) {
		const struct ynode *key = map->items[i].key;

		if (first[i] == i)
			continue;
		diags_report(d, CODE_KEY_TWICE, key, "duplicate key '%s'", key->text);
		diags_note(d, map->items[first[i]].key, "'%s' stands here first",
			   key->text);
	}
	for (size_t i = 0; i < map->len; i++)
		if (first[i] == i)
			map->items[kept++] = map->items[i];
	map->len = kept;
	free(first);
}

static bool is_merge(const struct yentry *e)
{
	return e->key->is_plain && strcmp(e->key->text, "<<") == 0;
}

struct yentry_list {
	struct yentry *items;
	size_t len;
};

static void yentry_list_append(struct yentry_list *to, const struct ynode *from)
{
	yaml_foreach (e, from)
		*GROW(to->items, to->len) = *e;
}

static void append_merged(struct yentry_list *to, const struct ynode *from,
			  struct diags *d)
{
	if (ynode_is_map(from)) {
		yentry_list_append(to, from);
		return;
	}
	if (!ynode_is_list(from)) {
		diags_report(d, CODE_NO_YAML, from,
			     "'<<' must be a mapping or a list of mappings, not %s",
			     ynode_kind_name(from));
		return;
	}
	yaml_foreach (e, from) {
		if (ynode_is_map(e->value))
			yentry_list_append(to, e->value);
		else
			diags_report(d, CODE_NO_YAML, e->value,
				     "the list of '<<' must contain mappings, not %s",
				     ynode_kind_name(e->value));
	}
}

/* The written entries, then the merged ones: the first of each key counts. */
static void ymap_merge(struct ynode *map, const struct ynode *from, struct diags *d)
{
	struct yentry_list all = {0};

	yaml_foreach (e, map)
		if (!is_merge(e))
			*GROW(all.items, all.len) = *e;
	append_merged(&all, from, d);
	free(map->items);
	map->items = all.items;
	map->len = all.len;
	drop_repeated(map, NULL);
}

void parse_finish_map(struct ynode *map, struct diags *d)
{
	const struct ynode *from = NULL;

	if (map->len > 1)
		drop_repeated(map, d);
	yaml_foreach (e, map) /* at most one is left */
		if (is_merge(e))
			from = e->value;
	if (from)
		ymap_merge(map, from, d);
}

/* ---- secret values ---- */

/* The byte of the source where a character of a line stands. */
static size_t offset_of(const struct source *s, struct yaml_cursor *c, size_t line,
			size_t col)
{
	size_t len;
	const char *text = source_line(s, line, &len);

	if (line > s->n_lines)
		return s->len;
	if (c->line != line || c->col > col)
		*c = (struct yaml_cursor){line, 1, 0};
	c->bytes += utf8_skip(text + c->bytes, len - c->bytes, col - c->col);
	c->col = col;
	return (size_t)(text - s->text) + c->bytes;
}

static bool yaml_char_is_space(char c)
{
	return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/* Characters keep their number of bytes, so that lines and columns stay where they are. */
static void overwrite(char *p, size_t n)
{
	static const char *const fill[] = {"", "x", "\xC2\xB7", "\xE2\x80\xA2",
					   "\xF0\x9D\x91\xA5"};
	uint32_t c;

	for (size_t i = 0, len; i < n; i += len) {
		len = utf8_decode(p + i, n - i, &c);
		if (!yaml_char_is_space(p[i]) && len < ARRAY_LEN(fill))
			memcpy(p + i, fill[len], len);
	}
}

struct yaml_bytes ynode_bytes(const struct yaml_doc *doc, const struct ynode *scalar,
			      struct yaml_cursor *cursor)
{
	const struct source *s = &doc->source;
	size_t from, to;

	if (!scalar->end_line) /* it was not read, but made */
		return (struct yaml_bytes){0};
	from = offset_of(s, cursor, scalar->pos.line, scalar->pos.col);
	to = offset_of(s, cursor, scalar->end_line, scalar->end_col);
	while (to > from &&
	       yaml_char_is_space(s->text[to - 1])) /* a block ends with its lines */
		to--;
	return (struct yaml_bytes){from, to};
}

static void hide_one(struct yaml_doc *doc, const struct ynode *n)
{
	struct yaml_bytes at = ynode_bytes(doc, n, &(struct yaml_cursor){0});

	if (at.to <= at.from)
		return;
	overwrite(doc->source.text + at.from, at.to - at.from);
	*GROW(doc->hidden, doc->n_hidden) = at;
}

void yaml_hide(struct yaml_doc *doc, const struct ynode *scalar)
{
	for (size_t i = 0; i < doc->n_nodes; i++)
		if (doc->nodes[i]->kind == YNODE_SCALAR &&
		    doc->nodes[i]->text == scalar->text)
			hide_one(doc, doc->nodes[i]);
}

static int compare_hidden(const void *a, const void *b)
{
	const struct yaml_bytes *x = a, *y = b;

	return x->from < y->from ? -1 : x->from > y->from;
}

char *yaml_text_to_show(struct yaml_doc *doc)
{
	const struct source *s = &doc->source;
	struct strbuf out = STRBUF_INIT;
	size_t done = 0;

	if (doc->n_hidden)
		qsort(doc->hidden, doc->n_hidden, sizeof(*doc->hidden), compare_hidden);
	for (size_t i = 0; i < doc->n_hidden; i++) {
		const struct yaml_bytes *h = &doc->hidden[i];

		if (h->from < done) /* hidden twice */
			continue;
		strbuf_add(&out, s->text + done, h->from - done);
		strbuf_addstr(&out, "'***'");
		done = h->to;
	}
	strbuf_add(&out, s->text + done, s->len - done);
	return strbuf_detach(&out);
}
