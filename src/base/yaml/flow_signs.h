/*
 * flow_signs.h - ':' and '?' between brackets, as YAML 1.2 and Docker Compose read them.
 *
 * libyaml refuses `[:8080]`, `{default:}` and `[a:?b]`, and takes `[?x]` for a key. So it gets a text in which each such
 * sign is a stand-in of one character, which is part of a plain text for it. Lines and columns stay, and outside of brackets
 * nothing changes, because there the signs are part of a text anyway.
 * Pure. Owner: the caller. Threads: any. Fails: never.
 */
#ifndef YAML_FLOW_SIGNS_H
#define YAML_FLOW_SIGNS_H

#include "base/strbuf.h"
#include "base/yaml/source.h"

/* Appends the text for libyaml. */
void flow_signs_hide(const struct source *s, struct strbuf *out);

/* A scalar of libyaml with its signs put back. Caller frees. */
char *flow_signs_restore(const char *text, size_t len);

/* Of a plain scalar: the bytes at its end that make it a key without a value, as in `{default:}`. 0: it is none. */
size_t flow_signs_bare_colon(const char *text, size_t len);

/* A file must not have these characters. */
bool flow_signs_use(uint32_t c);

#endif
