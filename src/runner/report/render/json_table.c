#include "runner/report/render/json_table.h"

#include "base/codes.h"
#include "base/utf8.h"

#include <math.h>

/* Members are read by memcpy: `long` and `long long` may be the same type to us, but not to the compiler. */
#define LOAD(type, at) (*(type *)memcpy(&(type){0}, (at), sizeof(type)))

static const char *json_load_pointer(const char *at)
{
	const char *pointer;

	memcpy(&pointer, at, sizeof(pointer));
	return pointer;
}

static int64_t json_load_integer(const char *at, size_t size, bool is_signed)
{
	switch (size) {
	case sizeof(uint16_t): return LOAD(uint16_t, at);
	case sizeof(uint32_t):
		return is_signed ? (int64_t)LOAD(int32_t, at)
				 : (int64_t)LOAD(uint32_t, at);
	default: return LOAD(int64_t, at);
	}
}

static json_t *json_write_integer(const struct json_source *s, const char *at)
{
	int64_t n = json_load_integer(at, s->size, s->kind == JSON_KIND_SIGNED);

	if ((s->null == JSON_NULL_NEGATIVE && n < 0) ||
	    (s->null == JSON_NULL_INSTANT && n == NEVER))
		return json_null();
	return json_integer(n);
}

static json_t *json_write_double(const struct json_source *s, double value)
{
	bool known = isfinite(value) && (value >= 0 || s->null != JSON_NULL_NEGATIVE);

	return known ? json_real(value) : json_null();
}

/* NOLINTBEGIN(misc-no-recursion): as deep as the const tables */
static json_t *json_write_one(const struct json_source *s, const char *at,
			      const void *context)
{
	switch (s->kind) {
	case JSON_KIND_BOOL: return json_boolean(LOAD(bool, at));
	case JSON_KIND_SIGNED:
	case JSON_KIND_UNSIGNED: return json_write_integer(s, at);
	case JSON_KIND_DOUBLE: return json_write_double(s, LOAD(double, at));
	case JSON_KIND_TEXT: return value_text(json_load_pointer(at));
	case JSON_KIND_TABLE: return json_table_object(s->table, at, context);
	case JSON_KIND_MADE:
		if (s->make)
			return s->make(context, at);
		return s->table->make ? s->table->make(context, at) : nullptr;
	}
	return NULL;
}

static json_t *json_write_source(const struct json_source *s, const char *from,
				 const void *context)
{
	const char *at = from + s->at;
	json_t *list;

	if (s->count == JSON_ONE)
		return json_write_one(s, at, context);
	if (s->count == JSON_POINTER)
		at = json_load_pointer(at);
	list = json_array();
	for (size_t i = 0, n = LOAD(size_t, from + s->len_at); i < n; i++)
		value_push(list, json_write_one(s, at + i * s->size, context));
	return list;
}

json_t *json_table_object(const struct json_table *t, const void *from,
			  const void *context)
{
	json_t *o = json_object();

	for (const struct json_row *row = t->rows; row->name; row++) {
		json_t *value = json_write_source(&row->value, from, context);

		if (value)
			value_put(o, row->name, value);
	}
	return o;
}
/* NOLINTEND(misc-no-recursion) */

json_t *json_table_list(const struct json_table *t, const void *from, size_t n,
			size_t size, const void *context)
{
	json_t *list = json_array();

	for (size_t i = 0; i < n; i++)
		value_push(list,
			   json_table_object(t, (const char *)from + i * size, context));
	return list;
}

json_t *json_table_columns(const struct json_table *t, const void *from, size_t n,
			   size_t size, const void *context)
{
	json_t *o = json_object();

	for (const struct json_row *row = t->rows; row->name; row++) {
		json_t *column = json_array();

		for (size_t i = 0; i < n; i++)
			value_push(column,
				   json_write_source(&row->value,
						     (const char *)from + i * size,
						     context));
		value_put(o, row->name, column);
	}
	return o;
}

json_t *value_ns(int64_t value)
{
	return value == NEVER ? json_null() : json_integer(value);
}

json_t *value_count(uint64_t value)
{
	return json_integer((json_int_t)value);
}

/* Invalid bytes become U+FFFD. */
static json_t *value_repaired_text(const char *s)
{
	SCOPED(strbuf_release) struct strbuf b = STRBUF_INIT;
	json_t *value;
	uint32_t c;

	for (size_t left = strlen(s), n; left; s += n, left -= n) {
		n = utf8_decode(s, left, &c);
		strbuf_add(&b, c == UTF8_BAD ? "\xef\xbf\xbd" : s, c == UTF8_BAD ? 3 : n);
	}
	value = json_string(strbuf_text(&b));
	return value;
}

json_t *value_text(const char *s)
{
	json_t *value = s ? json_string(s) : json_null();

	return value || !s ? value : value_repaired_text(s);
}

json_t *value_code(UNUSED const void *context, const void *code)
{
	enum code c = *(const enum code *)code;

	return value_text(c ? code_text(c) : NULL);
}

json_t *value_span(UNUSED const void *context, const void *span)
{
	const struct span *s = span;

	return json_pack("[I,I]", (json_int_t)s->from_ns, (json_int_t)s->to_ns);
}

void value_put(json_t *object, const char *key, json_t *value)
{
	(void)json_object_set_new(object, key, value); /* fails only without memory */
}

void value_push(json_t *array, json_t *value)
{
	(void)json_array_append_new(array, value);
}

void value_dump(json_t *value, struct strbuf *out)
{
	char *text = json_dumps(value, JSON_INDENT(1) | JSON_REAL_PRECISION(12));

	strbuf_addf(out, "%s\n", text);
	free(text);
	json_decref(value);
}
