/*
 * json_table.h - JSON objects as tables: a row for each member, with its name, its value and its meaning.
 *
 * results.json and what commands print with --json are written by these tables, and their JSON
 * Schemas (help/schema.h) are made of them. Files that kchaos
 * reads back have tables of another kind, which leave out what is absent: record/json_layout.h.
 *
 * Owner: const tables; the caller owns what is returned. Threads: any. Fails: only without memory.
 */
#ifndef REPORT_RENDER_JSON_TABLE_H
#define REPORT_RENDER_JSON_TABLE_H

#include "base/strbuf.h"
#include "runner/analyse/findings/findings.h"
#include <jansson.h>

struct json_table;

enum json_kind {
	JSON_KIND_BOOL,
	JSON_KIND_SIGNED,
	JSON_KIND_UNSIGNED,
	JSON_KIND_DOUBLE,
	JSON_KIND_TEXT,
	JSON_KIND_TABLE, /* an object, written by `table` */
	JSON_KIND_MADE,  /* by the function `make` */
};

/* When a value is written as null. A text always is when it is NULL, a double when it is not finite. */
enum json_null {
	JSON_NULL_NEVER,
	JSON_NULL_POSSIBLE, /* only as said above */
	JSON_NULL_INSTANT,  /* when it is NEVER */
	JSON_NULL_NEGATIVE,
};

enum json_count {
	JSON_ONE,
	JSON_POINTER, /* a list: a pointer, and its length */
	JSON_INSIDE,  /* a list: an array within the struct, and its length */
};

/* Returns NULL to leave the member out. `context`: what json_table_object() got; `at`: the member. */
typedef json_t *json_make_fn(const void *context, const void *at);

/* How a value is read from a struct; the macros below fill it. */
struct json_source {
	enum json_kind kind;
	enum json_null null;
	enum json_count count;
	size_t at, size; /* of the member; of a list, `size` is that of an element */
	size_t len_at;   /* of a list's length, a size_t */
	const struct json_table *table;
	json_make_fn *make;
	const char *json; /* type of what `make` returns, see VALUE_MADE() */
};

struct json_row {
	const char *name; /* NULL ends the table */
	struct json_source value;
	const char *help; /* NULL: the name says it */
};

struct json_table {
	const char *name; /* of the object in schemas and in the reference */
	const struct json_row *rows;
	bool is_columns; /* written by json_table_columns() */
	/* Of a file, or of what a command prints: the tables of all objects in it, NULL ends them. */
	const struct json_table *const *objects;
	/* Of a part that a product fills, which has only this and `objects`. NULL: the member is left out. */
	json_make_fn *make;
};

#define JSON_MEMBER(type, member) (((const type *)0)->member)

/* The kind of a plain value follows from its C type, so that a row cannot name a wrong one. */
#define JSON_KIND(x) \
	_Generic((x),                                  \
		bool: JSON_KIND_BOOL,                  \
		int: JSON_KIND_SIGNED,                 \
		long: JSON_KIND_SIGNED,                \
		long long: JSON_KIND_SIGNED,           \
		unsigned short: JSON_KIND_UNSIGNED,    \
		unsigned: JSON_KIND_UNSIGNED,          \
		unsigned long: JSON_KIND_UNSIGNED,     \
		unsigned long long: JSON_KIND_UNSIGNED, \
		double: JSON_KIND_DOUBLE,              \
		char *: JSON_KIND_TEXT,                \
		const char *: JSON_KIND_TEXT)

#define JSON_PLAIN(type, member, when)                                                  \
	{                                                                               \
		.kind = JSON_KIND(JSON_MEMBER(type, member)), .null = (when),           \
		.at = offsetof(type, member), .size = sizeof(JSON_MEMBER(type, member)) \
	}
#define JSON_LIST(form, type, member, len)             \
	.count = (form), .at = offsetof(type, member), \
	.size = sizeof(JSON_MEMBER(type, member)[0]), .len_at = offsetof(type, len)

/* A member of a struct: a number, a text, true or false. */
#define VALUE_AT(type, member) JSON_PLAIN(type, member, JSON_NULL_NEVER)
/* The same, or null: a text that is NULL, a double that is not finite. */
#define VALUE_OR_NULL(type, member) JSON_PLAIN(type, member, JSON_NULL_POSSIBLE)
/* The same, and null below 0 ("-1: unknown"). */
#define VALUE_KNOWN(type, member) JSON_PLAIN(type, member, JSON_NULL_NEGATIVE)
/* An int64_t in ns, null when it is NEVER. */
#define VALUE_INSTANT(type, member) JSON_PLAIN(type, member, JSON_NULL_INSTANT)

/* A struct within the struct, as an object. */
#define VALUE_OBJECT(type, member, its_table)                          \
	{                                                              \
		.kind = JSON_KIND_TABLE, .at = offsetof(type, member), \
		.table = (its_table)                                   \
	}
/* Structs at a pointer, or in an array; `len` is the member with their number. */
#define VALUE_LIST(type, member, len, its_table)               \
	{                                                      \
		.kind = JSON_KIND_TABLE, .table = (its_table), \
		JSON_LIST(JSON_POINTER, type, member, len)     \
	}
#define VALUE_ARRAY(type, member, len, its_table)              \
	{                                                      \
		.kind = JSON_KIND_TABLE, .table = (its_table), \
		JSON_LIST(JSON_INSIDE, type, member, len)      \
	}
/* Plain values at a pointer: ids, texts. */
#define VALUE_PLAIN_LIST(type, member, len)                      \
	{                                                        \
		.kind = JSON_KIND(JSON_MEMBER(type, member)[0]), \
		JSON_LIST(JSON_POINTER, type, member, len)       \
	}

/* Intervals at a pointer: [[from_ns, to_ns], ...] */
#define VALUE_SPANS(type, member, len)                                       \
	{                                                                    \
		.kind = JSON_KIND_MADE, .json = "[[i]]", .make = value_span, \
		JSON_LIST(JSON_POINTER, type, member, len)                   \
	}

/* Messages at a pointer, as their English text, which is their first member. */
#define VALUE_MESSAGES(type, member, len)                                          \
	{                                                                          \
		.kind = JSON_KIND_TEXT, JSON_LIST(JSON_POINTER, type, member, len) \
	}

/*
 * Made by a function, which gets the address of the member (VALUE_BY) or of the struct (VALUE_MADE).
 * `json_type` is for the schema: i integer, n number, b boolean, s text, * anything; NAME an object of that table;
 * "?" behind it: or null; "[...]" a list of it; "~" before it: the member may be missing.
 */
#define VALUE_BY(type, member, json_type, function)                   \
	{                                                             \
		.kind = JSON_KIND_MADE, .at = offsetof(type, member), \
		.json = (json_type), .make = (function)               \
	}
#define VALUE_MADE(json_type, function)                                         \
	{                                                                       \
		.kind = JSON_KIND_MADE, .json = (json_type), .make = (function) \
	}

/* The same by the function of a part. */
#define VALUE_PART(json_type, part)                                          \
	{                                                                    \
		.kind = JSON_KIND_MADE, .json = (json_type), .table = (part) \
	}

/* An enum code, as the text that `kchaos explain` takes; null: none. */
#define VALUE_CODE(type, member) VALUE_BY(type, member, "s?", value_code)

#define JSON_ROW_END         \
	{                    \
		.name = NULL \
	}

/* The struct at `from` as an object. */
json_t *json_table_object(const struct json_table *t, const void *from,
			  const void *context);

/* An array of such objects, of `n` structs of `size` bytes each. */
json_t *json_table_list(const struct json_table *t, const void *from, size_t n,
			size_t size, const void *context);

/* The same as one object, in which each member is the array of its values. */
json_t *json_table_columns(const struct json_table *t, const void *from, size_t n,
			   size_t size, const void *context);

/* ---- values ---- */

json_t *value_ns(int64_t value); /* an instant or a length; null when it never came */
json_t *value_count(uint64_t value);

/* null for NULL. Bytes that are not UTF-8 (proofs and logs come from outside) become U+FFFD. */
json_t *value_text(const char *s);

/* Of VALUE_CODE() and VALUE_SPANS(). */
json_make_fn value_code, value_span;

void value_put(json_t *object, const char *key, json_t *value);
void value_push(json_t *array, json_t *value);

/* Appends it as a command prints it: indented, with a line end. Takes it. */
void value_dump(json_t *value, struct strbuf *out);

#endif
