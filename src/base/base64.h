/* base64.h - base64 of RFC 4648, by OpenSSL. All append. Threads: any. Fails: never. */
#ifndef BASE_BASE64_H
#define BASE_BASE64_H

#include "base/strbuf.h"

void base64_add(struct strbuf *out, const void *bytes, size_t n);

/* With '-' and '_' in the place of '+' and '/'; padded, too. */
void base64url_add(struct strbuf *out, const void *bytes, size_t n);

/* Decodes the digits of either alphabet at the start of `text`. Returns the rest: padding, if any. */
const char *base64_read(const char *text, struct strbuf *out);

#endif
