/*
 * secret_find.h - the one rule for where a text of any language has credentials: by their names and forms.
 *
 * References such as $NAME, and values with a placeholder, are none.
 * Threads: any. Fails: never. The time is linear in the length of the text.
 */
#ifndef BASE_SECRET_FIND_H
#define BASE_SECRET_FIND_H

#include "base/base.h"

enum secret_kind {
	SECRET_OTHER_VALUE, /* no credential: the value of another name, which is not harmless */
	SECRET_OPAQUE, /* a token, or a value of a query, header or default that is no word */
	SECRET_NAMED, /* behind the name of a credential; in a program it may be an expression */
	SECRET_LITERAL, /* a credential in any language: quoted, in a URL, behind "Bearer" */
};

struct secret_span {
	enum secret_kind kind;
	const char *at;
	size_t len;
	/* valid during the call */
	const char *name;
};

/* Gets the spans in their order. Only other values may have further spans inside. */
typedef void secret_span_fn(void *arg, const struct secret_span *span);
void secret_find(const char *text, secret_span_fn *use, void *arg);

/* In any spelling: DB_PASSWORD, apiKey, --auth-token. */
bool name_is_of_credential(const char *name);

/* {id}, {uuid}, {number}, {key} or {{NAME}} */
bool secret_has_placeholder(const char *at, size_t len);

#endif
