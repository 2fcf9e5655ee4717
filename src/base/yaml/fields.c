#include "base/yaml/fields.h"

#include "base/guess.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/yaml/hint.h"

enum { QUOTED_CHARS = 60 }; /* of a value that is repeated in a message */

static void add_choices(struct strbuf *out, const char *choices)
{
	const char *last = strrchr(choices, '|');

	strbuf_addstr(out, last ? "one of " : "");
	for (const char *p = choices; *p; p++) {
		if (*p != '|')
			strbuf_addch(out, *p);
		else
			strbuf_addstr(out, p == last ? " or " : ", ");
	}
}

static void add_wants(struct strbuf *out, const struct field *row)
{
	if (row->type == FIELD_CHOICE)
		add_choices(out, row->choices);
	else
		strbuf_addstr(out, field_wants(row->type));
}

/* "-lost: 0" is a key that is called so, and "-stop" a text. */
static bool is_tight_dash(const struct ynode *v)
{
	const struct ynode *first = ynode_is_map(v) && v->len ? v->items[0].key : v;

	return ynode_is_scalar(first) && first->is_plain && first->text[0] == '-';
}

/* The value is of another kind than that of the row. */
static bool refuse_kind(const struct ynode *v, const struct field *row, struct diags *d)
{
	struct strbuf m = STRBUF_INIT;

	if (row->type == FIELD_LIST && is_tight_dash(v)) {
		diags_report(d, CODE_WRONG_SHAPE, v, "a space is missing behind '-'");
		return false;
	}
	strbuf_addf(&m, "'%s' must be ", row->name);
	add_wants(&m, row);
	if (ynode_is_null(v)) {
		strbuf_addstr(&m, ", but has no value");
	} else if (v->kind == YNODE_SCALAR) {
		strbuf_addstr(&m, ", not '");
		utf8_add_escaped(&m, v->text, QUOTED_CHARS);
		strbuf_addstr(&m, "'");
	} else {
		strbuf_addf(&m, ", not %s", ynode_kind_name(v));
	}
	diags_report(d, CODE_WRONG_SHAPE, v, "%s", strbuf_text(&m));
	if (row->type == FIELD_LIST && ynode_is_null(v))
		diags_note(d, NULL,
			   "without items, also where they are comments, leave out '%s:' "
			   "or write '%s: []'",
			   row->name, row->name);
	strbuf_release(&m);
	return false;
}

static bool refuse_text(const struct ynode *v, const struct field *row, struct diags *d)
{
	char *hint = hint_unit(row, v->text);
	struct strbuf m = STRBUF_INIT;

	if (hint) {
		strbuf_addf(&m, "'%s' requires a unit: did you mean '%s'?", row->name,
			    hint);
	} else {
		strbuf_addf(&m, "'%s' must be ", row->name);
		add_wants(&m, row);
		strbuf_addstr(&m, ", not '");
		utf8_add_escaped(&m, v->text, QUOTED_CHARS);
		hint = hint_spelling(row, v->text);
		strbuf_addstr(&m, "'");
		if (hint)
			strbuf_addf(&m, " (did you mean '%s'?)", hint);
	}
	diags_report(d, CODE_WRONG_VALUE, v, "%s", strbuf_text(&m));
	strbuf_release(&m);
	free(hint);
	return false;
}

/* An item of a selector's list; what is broken was reported before. */
static bool yfield_check_item(const struct ynode *item, const struct field *row,
			      struct diags *d)
{
	if (item->is_broken)
		return false;
	if (ynode_is_scalar(item) && !ynode_is_null(item))
		return true;
	diags_report(d, CODE_WRONG_SHAPE, item,
		     "the list of '%s' must contain texts, not %s", row->name,
		     ynode_kind_name(item));
	return false;
}

static bool yfield_check_selector(const struct ynode *v, const struct field *row,
				  struct diags *d)
{
	bool ok = true;

	if (v->kind == YNODE_SCALAR)
		return true;
	if (v->kind == YNODE_MAP)
		return refuse_kind(v, row, d);
	if (v->len == 0) {
		diags_report(d, CODE_EMPTY, v, "'%s' is an empty list", row->name);
		return false;
	}
	yaml_foreach (e, v)
		ok = yfield_check_item(e->value, row, d) && ok;
	return ok;
}

static bool check_scalar(const struct ynode *v, const struct field *row, struct diags *d)
{
	int64_t ignored;

	if (v->kind != YNODE_SCALAR)
		return refuse_kind(v, row, d);
	return field_parse(row, v->text, &ignored) || refuse_text(v, row, d);
}

bool yfield_check(const struct ynode *v, const struct field *row, struct diags *d)
{
	if (v && v->is_broken)
		return false;
	if (row->type == FIELD_ANY)
		return v && v->kind != YNODE_LIST ? true : refuse_kind(v, row, d);
	if (ynode_is_null(v))
		return refuse_kind(v, row, d);
	switch (row->type) {
	case FIELD_TEXT:
	case FIELD_INT:
	case FIELD_BOOL:
	case FIELD_DURATION:
	case FIELD_SIZE:
	case FIELD_RATE:
	case FIELD_PERCENT:
	case FIELD_CPUS:
	case FIELD_CHOICE: return check_scalar(v, row, d);
	case FIELD_SELECTOR: return yfield_check_selector(v, row, d);
	case FIELD_PROSE: return v->kind != YNODE_LIST || refuse_kind(v, row, d);
	case FIELD_LIST: return v->kind == YNODE_LIST || refuse_kind(v, row, d);
	case FIELD_MAP: return v->kind == YNODE_MAP || refuse_kind(v, row, d);
	case FIELD_ANY: break; /* dealt with above */
	}
	return true;
}

static const char *nearest_key(const struct ynode *key, const struct field *rows)
{
	return guess_name(key->text, rows, field_count(rows), sizeof(*rows));
}

/* "name:x" in braces is a key that is called so. */
static bool is_missing_space(const struct ynode *key, const struct field *rows)
{
	size_t len = strcspn(key->text, ":");
	char *name = xstrndup(key->text, len);
	bool is_one = key->text[len] && field_find(rows, name);

	free(name);
	return is_one;
}

static bool refuse_key(const struct ynode *key, const struct field *rows,
		       const char *what, struct diags *d)
{
	const char *near = nearest_key(key, rows);
	bool is_setting = strchr(key->text, '.') && field_find(rows, "config");
	struct strbuf m = STRBUF_INIT;

	if (key->is_plain && is_missing_space(key, rows)) {
		diags_report(d, CODE_KEY_UNKNOWN, key, "a space is missing behind ':'");
		return false;
	}

	strbuf_addstr(&m, "unknown key '");
	utf8_add_escaped(&m, key->text, QUOTED_CHARS);
	strbuf_addf(&m, "' in %s (", what);
	if (near)
		strbuf_addf(&m, "did you mean '%s'?", near);
	else if (is_setting)
		strbuf_addstr(&m, "a setting of Kafka belongs under 'config'");
	else
		strbuf_addstr(&m, "known: ");
	for (const struct field *f = rows; f->name && !near && !is_setting; f++)
		strbuf_addf(&m, "%s%s", f == rows ? "" : ", ", f->name);
	diags_report(d, CODE_KEY_UNKNOWN, key, "%s)", strbuf_text(&m));
	strbuf_release(&m);
	return false;
}

bool yfields_has_misspelt(const struct ynode *map, const struct field *rows,
			  const char *name)
{
	yaml_foreach (e, map) {
		const char *near = field_find(rows, e->key->text)
					   ? NULL
					   : nearest_key(e->key, rows);

		if (near && strcmp(near, name) == 0)
			return true;
	}
	return false;
}

/* One mistake, one message. */
static bool yfield_is_missing(const struct ynode *map, const struct field *rows,
			      const struct field *row)
{
	return (row->flags & FIELD_REQUIRED) && !ynode_key(map, row->name) &&
	       !yfields_has_misspelt(map, rows, row->name);
}

static bool refuse_missing(const struct ynode *map, const struct field *row,
			   const char *what, struct diags *d)
{
	struct strbuf m = STRBUF_INIT;

	strbuf_addf(&m, "%s needs '%s': ", what, row->name);
	add_wants(&m, row);
	diags_report(d, CODE_KEY_MISSING, map, "%s", strbuf_text(&m));
	strbuf_release(&m);
	return false;
}

/*
 * In braces a comma ends a value: {at_least: 99,9%} is 99 and a key "9%". Is that what `e` and the entry behind it are?
 * Then it is reported.
 */
static bool refuse_comma(const struct ynode *map, const struct yentry *e,
			 const struct field *row, struct diags *d)
{
	const struct yentry *rest = ynode_next(map, e);
	char *written, *hint;
	bool is_split;

	if (!row || !rest || !ynode_is_scalar(e->value) || !ynode_is_null(rest->value) ||
	    rest->key->text[0] < '0' || rest->key->text[0] > '9')
		return false;
	written = xasprintf("%s,%s", e->value->text, rest->key->text);
	hint = hint_comma(row, written);
	is_split = hint != NULL;
	if (hint)
		diags_report(
			d, CODE_WRONG_VALUE, e->value,
			"'%s' requires a decimal point, not a comma: did you mean '%s'?",
			row->name, hint);
	free(written);
	free(hint);
	return is_split;
}

bool yfields_check(const struct ynode *map, const struct field *rows, const char *what,
		   struct diags *d)
{
	const struct yentry *split = NULL; /* behind a number with a comma */
	bool ok = true;

	if (!ynode_is_map(map)) {
		diags_report(d, CODE_WRONG_SHAPE, map, "%s must be a mapping, not %s",
			     what, ynode_kind_name(map));
		return false;
	}
	yaml_foreach (e, map) {
		const struct field *row = field_find(rows, e->key->text);

		if (e == split)
			continue;
		if (refuse_comma(map, e, row, d)) {
			split = ynode_next(map, e);
			ok = false;
			continue;
		}
		if (!(row ? yfield_check(e->value, row, d)
			  : refuse_key(e->key, rows, what, d)))
			ok = false;
	}
	for (const struct field *row = rows; row->name; row++)
		if (yfield_is_missing(map, rows, row))
			ok = refuse_missing(map, row, what, d);
	return ok;
}

static void yfield_join_texts(struct strbuf *out, const struct ynode *list)
{
	yaml_foreach (e, list) {
		strbuf_addstr(out, e == ynode_first(list) ? "" : ", ");
		strbuf_addstr(out, e->value->text);
	}
}

static bool yfield_is_valid(const struct ynode *v, const struct field *row)
{
	struct diags unheard = DIAGS_INIT; /* yfields_check() has reported them */
	bool ok = yfield_check(v, row, &unheard);

	diags_release(&unheard);
	return ok;
}

static void yfield_visit(const struct field *row, const struct ynode *v, yfields_fn *fn,
			 void *arg)
{
	const char *text = v ? v->text : row->fallback;
	struct strbuf joined = STRBUF_INIT;
	int64_t value = 0;

	if (v ? !yfield_is_valid(v, row) : !text)
		return;
	if (ynode_is_list(v) && row->type == FIELD_SELECTOR) {
		yfield_join_texts(&joined, v);
		text = strbuf_text(&joined);
	}
	if (field_parse(row, text, &value))
		fn(arg, row, v, text, value);
	strbuf_release(&joined);
}

void yfields_each(const struct ynode *map, const struct field *rows, yfields_fn *fn,
		  void *arg)
{
	for (const struct field *row = rows; row->name; row++)
		yfield_visit(row, ynode_get(map, row->name), fn, arg);
}
