#include "runner/record/json_layout.h"

#include "base/ids.h"
#include "base/mem.h"
#include "base/params.h"

#include <inttypes.h>

static_assert(sizeof(int) == sizeof(int32_t), "MEMBER_INT32 is for both");
static_assert(sizeof(enum json_member_type) == sizeof(unsigned),
	      "MEMBER_ENUM reads any enum as unsigned");

/* Reads a member with memcpy(), so that the same code serves enums, int and int32_t. */
#define TAKE(type, from) (*(type *)memcpy(&(type){0}, (from), sizeof(type)))

static const char *json_pointer_at(const char *from)
{
	const char *to;

	memcpy(&to, from, sizeof(to));
	return to;
}

/* ---- writing. As text without jansson, because at the start of a phase every broker reports
 * all partitions ---- */

static void json_append_number(struct strbuf *out, int64_t n)
{
	char digits[24], *at = digits + sizeof(digits);
	uint64_t left = n < 0 ? 0 - (uint64_t)n : (uint64_t)n;

	do {
		*--at = (char)('0' + left % 10);
		left /= 10;
	} while (left);
	if (n < 0)
		*--at = '-';
	strbuf_add(out, at, (size_t)(digits + sizeof(digits) - at));
}

void json_append_limited(struct strbuf *out, int64_t n)
{
	json_append_number(out, n < -SPAN_MOST  ? -SPAN_MOST
				: n > SPAN_MOST ? SPAN_MOST
						: n);
}

static bool is_plain(const char *text)
{
	for (const char *c = text; *c; c++)
		if (*c < ' ' || *c > '~' || *c == '"' || *c == '\\')
			return false;
	return true;
}

/* In a text that is not valid UTF-8, '?' replaces each byte that is not ASCII. */
static void json_append_escaped(struct strbuf *out, const char *text)
{
	char *ascii = xstrdup(text), *escaped;
	json_t *value = json_string(text);

	for (char *c = ascii; !value && *c; c++)
		if ((unsigned char)*c >= 0x80)
			*c = '?';
	if (!value)
		value = json_string(ascii);
	escaped = json_dumps(value, JSON_ENCODE_ANY);
	strbuf_addstr(out, escaped);
	free(escaped);
	free(ascii);
	json_decref(value);
}

static void json_append_text(struct strbuf *out, const char *text)
{
	if (!is_plain(text)) {
		json_append_escaped(out, text);
		return;
	}
	strbuf_addch(out, '"');
	strbuf_addstr(out, text);
	strbuf_addch(out, '"');
}

/* Appends a comma, except before the first item or member. */
static void json_append_comma(struct strbuf *out)
{
	char last = (char)(out->len ? out->buf[out->len - 1] : '{');

	if (last != '{' && last != '[')
		strbuf_addch(out, ',');
}

static void json_append_flags(struct strbuf *out, unsigned flags,
			      const char *const *words)
{
	for (unsigned bit = 0; words[bit]; bit++) {
		if (!(flags & 1U << bit))
			continue;
		json_append_comma(out);
		json_append_text(out, words[bit]);
	}
}

static void json_append_ids(struct strbuf *out, const struct ids *ids)
{
	for (size_t i = 0; i < ids->len; i++) {
		json_append_comma(out);
		json_append_number(out, ids->id[i]);
	}
}

static void json_append_shown(struct strbuf *out, const struct json_member *row,
			      const char *name, const char *text)
{
	char *shown = NULL;

	if (row->shown_text)
		shown = row->shown_text(text);
	else if (row->shown_param)
		shown = row->shown_param(name, text);
	json_append_text(out, shown ? shown : text);
	free(shown);
}

static void json_append_params(struct strbuf *out, const struct json_member *row,
			       const struct params *params)
{
	for (size_t i = 0; i < params->len; i++) {
		const struct param *p = &params->item[i];

		json_append_comma(out);
		json_append_text(out, p->name);
		strbuf_addstr(out, ":{\"text\":");
		json_append_shown(out, row, p->name, p->text);
		strbuf_addf(out, ",\"num\":%" PRId64 "}", p->num);
	}
}

/* NOLINTBEGIN(misc-no-recursion): as deep as the const tables, see PART_OF() and LIST_OF() */
static void json_append_list(struct strbuf *out, const struct json_layout *part,
			     const char *items, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		json_append_comma(out);
		strbuf_addch(out, '{');
		json_layout_append(part, items + i * part->bytes, out);
		strbuf_addch(out, '}');
	}
}

static void json_append_member(struct strbuf *out, const struct json_member *row,
			       const char *from)
{
	const char *at = from + row->at;

	switch (row->type) {
	case MEMBER_BOOL: strbuf_addstr(out, TAKE(bool, at) ? "true" : "false"); break;
	case MEMBER_INT32: json_append_number(out, TAKE(int32_t, at)); break;
	case MEMBER_INT64:
	case MEMBER_SOME64: json_append_limited(out, TAKE(int64_t, at)); break;
	case MEMBER_WALL: json_append_number(out, TAKE(int64_t, at)); break;
	case MEMBER_UINT32: json_append_number(out, TAKE(uint32_t, at)); break;
	case MEMBER_UINT64:
		strbuf_addf(out, "\"%" PRIu64 "\"", TAKE(uint64_t, at));
		break;
	case MEMBER_TEXT:
		json_append_shown(out, row, row->name, json_pointer_at(at));
		break;
	case MEMBER_ENUM: json_append_text(out, row->words[TAKE(unsigned, at)]); break;
	case MEMBER_FLAGS:
		strbuf_addch(out, '[');
		json_append_flags(out, TAKE(unsigned, at), row->words);
		strbuf_addch(out, ']');
		break;
	case MEMBER_IDS:
		strbuf_addch(out, '[');
		json_append_ids(out, (const void *)at);
		strbuf_addch(out, ']');
		break;
	case MEMBER_SOME_PARAMS:
	case MEMBER_PARAMS:
		strbuf_addch(out, '{');
		json_append_params(out, row, (const void *)at);
		strbuf_addch(out, '}');
		break;
	case MEMBER_PART:
		strbuf_addch(out, '{');
		json_layout_append(row->part, at, out);
		strbuf_addch(out, '}');
		break;
	case MEMBER_SOME_LIST:
	case MEMBER_LIST:
		strbuf_addch(out, '[');
		json_append_list(out, row->part, json_pointer_at(at),
				 TAKE(size_t, from + row->len_at));
		strbuf_addch(out, ']');
		break;
	}
}

void json_layout_append(const struct json_layout *s, const void *from, struct strbuf *out)
{
	const char *base = from;

	for (const struct json_member *row = s->rows; row->name; row++) {
		if ((row->type == MEMBER_TEXT && !json_pointer_at(base + row->at)) ||
		    (row->type == MEMBER_SOME64 && !TAKE(int64_t, base + row->at)) ||
		    (row->type == MEMBER_SOME_LIST &&
		     !TAKE(size_t, base + row->len_at)) ||
		    (row->type == MEMBER_SOME_PARAMS &&
		     !TAKE(size_t, base + row->at + offsetof(struct params, len))))
			continue;
		json_append_comma(out);
		strbuf_addch(out, '"');
		strbuf_addstr(out, row->name);
		strbuf_addstr(out, "\":");
		json_append_member(out, row, base);
	}
}
/* NOLINTEND(misc-no-recursion) */

char *json_layout_text(const struct json_layout *s, const void *from, size_t indent)
{
	struct strbuf text = STRBUF_INIT;
	char *indented;
	json_t *root;

	strbuf_addch(&text, '{');
	json_layout_append(s, from, &text);
	strbuf_addch(&text, '}');
	if (indent == 0)
		return strbuf_detach(&text);
	root = json_loads(strbuf_text(&text), 0, NULL);
	indented = json_dumps(root, JSON_INDENT(indent));
	json_decref(root);
	strbuf_release(&text);
	return indented;
}

/* ---- reading ---- */

static int json_layout_fail_expected(const char *what, struct err *e)
{
	return err_set(e, CODE_RUN_DAMAGED, "%s expected", what);
}

static int json_layout_read_integer(json_t *v, int64_t min, int64_t max, int64_t *out,
				    struct err *e)
{
	int64_t n = json_integer_value(v);

	if (!json_is_integer(v) || n < min || n > max)
		return err_set(e, CODE_RUN_DAMAGED,
			       "a whole number from %" PRId64 " to %" PRId64 " expected",
			       min, max);
	*out = n;
	return 0;
}

/* Reads a number into a member of 4 or 8 bytes. */
static int json_layout_read_number(json_t *v, int64_t min, int64_t max, void *at,
				   size_t bytes, struct err *e)
{
	int64_t n = 0;
	uint32_t narrow;

	if (json_layout_read_integer(v, min, max, &n, e) < 0)
		return -1;
	narrow = (uint32_t)n;
	memcpy(at, bytes == sizeof(narrow) ? (void *)&narrow : (void *)&n, bytes);
	return 0;
}

static int json_layout_read_uint64(json_t *v, void *at, struct err *e)
{
	const char *text = json_string_value(v);
	char *end = NULL;
	uint64_t n;

	if (!text || *text < '0' || *text > '9' || strlen(text) > 20)
		return json_layout_fail_expected("a whole number as a text", e);
	n = strtoull(text, &end, 10);
	if (*end != '\0')
		return json_layout_fail_expected("a whole number as a text", e);
	memcpy(at, &n, sizeof(n));
	return 0;
}

static int json_layout_read_bool(json_t *v, void *at, struct err *e)
{
	bool b = json_is_true(v);

	if (!json_is_boolean(v))
		return json_layout_fail_expected("true or false", e);
	memcpy(at, &b, sizeof(b));
	return 0;
}

static int json_layout_read_text(json_t *v, void *at, struct err *e)
{
	char *copy;

	if (!json_is_string(v))
		return json_layout_fail_expected("a text", e);
	copy = xstrdup(json_string_value(v));
	memcpy(at, &copy, sizeof(copy));
	return 0;
}

static int json_layout_find_enum(json_t *v, const char *const *words, unsigned *out,
				 struct err *e)
{
	const char *text = json_string_value(v);

	for (unsigned i = 0; text && words[i]; i++)
		if (strcmp(words[i], text) == 0) {
			*out = i;
			return 0;
		}
	return err_set(e, CODE_RUN_DAMAGED, "unknown word '%s'", text ? text : "");
}

static int json_layout_read_enum(json_t *v, const char *const *words, void *at,
				 struct err *e)
{
	unsigned n = 0;

	if (json_layout_find_enum(v, words, &n, e) < 0)
		return -1;
	memcpy(at, &n, sizeof(n));
	return 0;
}

static int json_layout_read_flags(json_t *v, const char *const *words, void *at,
				  struct err *e)
{
	unsigned flags = 0, bit = 0;

	if (!json_is_array(v))
		return json_layout_fail_expected("a list", e);
	for (size_t i = 0; i < json_array_size(v); i++) {
		if (json_layout_find_enum(json_array_get(v, i), words, &bit, e) < 0)
			return -1;
		flags |= 1U << bit;
	}
	memcpy(at, &flags, sizeof(flags));
	return 0;
}

static int json_layout_read_ids(json_t *v, struct ids *to, struct err *e)
{
	int32_t id;

	if (!json_is_array(v))
		return json_layout_fail_expected("a list", e);
	for (size_t i = 0; i < json_array_size(v); i++) {
		if (json_layout_read_number(json_array_get(v, i), INT32_MIN, INT32_MAX,
					    &id, sizeof(id), e) < 0)
			return -1;
		ids_add(to, id);
	}
	return 0;
}

static int json_layout_read_params(json_t *v, struct params *to, struct err *e)
{
	void *iter = json_object_iter(v);

	if (!json_is_object(v))
		return json_layout_fail_expected("an object", e);
	for (; iter; iter = json_object_iter_next(v, iter)) {
		json_t *p = json_object_iter_value(iter);
		const char *text = json_string_value(json_object_get(p, "text"));
		int64_t num = 0;

		if (!text)
			return json_layout_fail_expected("a text and a num", e);
		if (json_layout_read_integer(json_object_get(p, "num"), -SPAN_MOST,
					     SPAN_MOST, &num, e) < 0)
			return -1;
		params_set(to, json_object_iter_key(iter), text, num);
	}
	return 0;
}

/* NOLINTBEGIN(misc-no-recursion): as deep as the const tables */
/* Adds the items one by one, so that the list can be released after a failure. */
static int json_layout_read_list(const struct json_member *row, json_t *v, char *base,
				 struct err *e)
{
	char *items = NULL;
	int rc = 0;

	if (!json_is_array(v))
		return json_layout_fail_expected("a list", e);
	for (size_t i = 0; rc == 0 && i < json_array_size(v); i++) {
		size_t len = i + 1;

		items = mem_grow(items, i, row->part->bytes);
		memcpy(base + row->at, &items, sizeof(items));
		memcpy(base + row->len_at, &len, sizeof(len));
		rc = json_layout_read(row->part, json_array_get(v, i),
				      items + i * row->part->bytes, e);
		if (rc < 0)
			err_wrap(e, "item %zu", i);
	}
	return rc;
}

static int json_layout_read_member(const struct json_member *row, json_t *v, char *base,
				   struct err *e)
{
	void *at = base + row->at;

	switch (row->type) {
	case MEMBER_BOOL: return json_layout_read_bool(v, at, e);
	case MEMBER_INT32:
		return json_layout_read_number(v, INT32_MIN, INT32_MAX, at, 4, e);
	case MEMBER_INT64:
	case MEMBER_SOME64:
		return json_layout_read_number(v, -SPAN_MOST, SPAN_MOST, at, 8, e);
	case MEMBER_WALL: return json_layout_read_number(v, 0, 2 * SPAN_MOST, at, 8, e);
	case MEMBER_UINT32: return json_layout_read_number(v, 0, UINT32_MAX, at, 4, e);
	case MEMBER_UINT64: return json_layout_read_uint64(v, at, e);
	case MEMBER_TEXT: return json_layout_read_text(v, at, e);
	case MEMBER_ENUM: return json_layout_read_enum(v, row->words, at, e);
	case MEMBER_FLAGS: return json_layout_read_flags(v, row->words, at, e);
	case MEMBER_IDS: return json_layout_read_ids(v, at, e);
	case MEMBER_SOME_PARAMS:
	case MEMBER_PARAMS: return json_layout_read_params(v, at, e);
	case MEMBER_PART: return json_layout_read(row->part, v, at, e);
	case MEMBER_SOME_LIST:
	case MEMBER_LIST: return json_layout_read_list(row, v, base, e);
	}
	return 0;
}

int json_layout_read(const struct json_layout *s, json_t *object, void *to, struct err *e)
{
	if (!json_is_object(object))
		return json_layout_fail_expected("an object", e);
	for (const struct json_member *row = s->rows; row->name; row++) {
		json_t *v = json_object_get(object, row->name);

		if (!v && (row->may_be_absent || row->type == MEMBER_TEXT))
			continue;
		if (!v)
			return err_set(e, CODE_RUN_DAMAGED, "'%s' is missing", row->name);
		if (json_layout_read_member(row, v, to, e) < 0)
			return err_wrap(e, "%s", row->name);
	}
	return 0;
}
/* NOLINTEND(misc-no-recursion) */
