/*
 * json_layout.h - writes structs as JSON and reads them by the same table, so that both directions
 * always match.
 *
 * Each row is a member of the struct. All members are written, in the order of the table, and are
 * required when reading. Exceptions are texts, which may be NULL, and members that earlier versions
 * did not have. Unknown members are ignored, because later versions may add some.
 * Owner: the struct; the caller releases it, also after a failure of json_layout_read(). Threads:
 * const tables, pure functions. Fails: json_layout_read() with kind ERR_USAGE; the text has the
 * path of the member: "plan: phases[2]: name: a text expected".
 */
#ifndef RECORD_JSON_LAYOUT_H
#define RECORD_JSON_LAYOUT_H

#include "base/err.h"
#include "base/strbuf.h"

#include <jansson.h>

enum json_member_type {
	MEMBER_BOOL,
	MEMBER_INT32, /* int and int32_t */
	/* within +-SPAN_MOST, so that sums do not overflow */
	MEMBER_INT64,
	/* the same, but 0 is not written */
	MEMBER_SOME64,
	MEMBER_WALL, /* int64_t ns since 1970; until the year 2116 */
	MEMBER_UINT32,
	/* as a text, because JSON readers keep only 53 bits of a number */
	MEMBER_UINT64,
	MEMBER_TEXT, /* char *, NULL: left out */
	/* an enum; `words` has its names */
	MEMBER_ENUM,
	/* unsigned; a list of the names in `words`, from bit 0 on */
	MEMBER_FLAGS,
	MEMBER_IDS, /* struct ids */
	/* struct params; an object in the same order */
	MEMBER_PARAMS,
	/* the same, but left out if there are none */
	MEMBER_SOME_PARAMS,
	/* a struct within this one; `part` is its layout */
	MEMBER_PART,
	/* an array of structs with the layout `part`; their number is at `len_at` (size_t) */
	MEMBER_LIST,
	/* the same, but left out if it is empty */
	MEMBER_SOME_LIST,
};

struct json_member {
	const char *name; /* NULL ends the table */
	enum json_member_type type;
	/* may be missing when reading; the member keeps its default value */
	bool may_be_absent;
	size_t at; /* offset of the member in the struct */
	size_t len_at;
	const struct json_layout *part;
	const char *const *words; /* NULL ends them */
	/* What is written in place of a text or parameter that may have secrets; the result is freed. Or NULL. */
	char *(*shown_text)(const char *text);
	char *(*shown_param)(const char *name, const char *text);
};

struct json_layout {
	size_t bytes; /* of the struct */
	const struct json_member *rows;
};

/* clang-format off */
#define MEMBER_ROW(name, kind, may_be_absent, at, len_at, part, words) \
	{name, MEMBER_##kind, may_be_absent, at, len_at, part, words, NULL, NULL}
#define TEXT_SHOWN(name, may_be_absent, type, member, shown) \
	{name, MEMBER_TEXT, may_be_absent, offsetof(type, member), 0, NULL, NULL, shown, NULL}
#define PARAMS_SHOWN(may_be_absent, type, member, shown) \
	{#member, MEMBER_PARAMS, may_be_absent, offsetof(type, member), 0, NULL, NULL, NULL, shown}
/* clang-format on */
#define MEMBER(kind, type, member) MEMBER_AS(#member, kind, type, member)
#define MEMBER_AS(name, kind, type, member) \
	MEMBER_ROW(name, kind, false, offsetof(type, member), 0, NULL, NULL)
/* A member that runs of earlier versions do not have. */
#define MEMBER_OPTIONAL(kind, type, member) \
	MEMBER_ROW(#member, kind, true, offsetof(type, member), 0, NULL, NULL)
#define MEMBER_OF(name, kind, type, member, words) \
	MEMBER_ROW(name, kind, false, offsetof(type, member), 0, NULL, words)
#define ENUM_OPTIONAL(name, type, member, words) \
	MEMBER_ROW(name, ENUM, true, offsetof(type, member), 0, NULL, words)
#define PART_OF(name, type, member, part) \
	MEMBER_ROW(name, PART, false, offsetof(type, member), 0, part, NULL)
#define PART_OPTIONAL(name, type, member, part) \
	MEMBER_ROW(name, PART, true, offsetof(type, member), 0, part, NULL)
#define LIST_OF(name, type, member, len, part)                                           \
	MEMBER_ROW(name, LIST, false, offsetof(type, member), offsetof(type, len), part, \
		   NULL)
#define LIST_OPTIONAL(name, type, member, len, part)                                    \
	MEMBER_ROW(name, LIST, true, offsetof(type, member), offsetof(type, len), part, \
		   NULL)
#define MEMBER_END MEMBER_ROW(NULL, BOOL, false, 0, 0, NULL, NULL)

/* Appends the members of the struct at `from`: "\"node\":1,\"epoch\":5". */
void json_layout_append(const struct json_layout *s, const void *from,
			struct strbuf *out);

/* Returns the object as text. `indent` 0: on one line. Caller frees. */
char *json_layout_text(const struct json_layout *s, const void *from, size_t indent);

/* Sets the members of `to` from `object`. `to` must have its default values. */
int json_layout_read(const struct json_layout *s, json_t *object, void *to,
		     struct err *e);

/* Appends a number, limited to what json_layout_read() accepts. Nodes and Docker may report any
 * number, and the run must stay readable. */
void json_append_limited(struct strbuf *out, int64_t n);

#endif
