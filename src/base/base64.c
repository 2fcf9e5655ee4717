#include "base/base64.h"

#include <openssl/evp.h>

#include "base/mem.h"

void base64_add(struct strbuf *out, const void *bytes, size_t n)
{
	unsigned char *text = xcalloc((n + 2) / 3 * 4 + 1, 1);

	strbuf_add(out, text, (size_t)EVP_EncodeBlock(text, bytes, (int)n));
	free(text);
}

static void base64_swap_digits(char *text, const char *from, const char *to)
{
	while ((text = strpbrk(text, from)))
		*text = to[*text == from[1]];
}

void base64url_add(struct strbuf *out, const void *bytes, size_t n)
{
	size_t begin = out->len;

	base64_add(out, bytes, n);
	if (out->len > begin)
		base64_swap_digits(out->buf + begin, "+/", "-_");
}

/* OpenSSL decodes whole groups of four digits, so the last one is filled up with zeros. */
const char *base64_read(const char *text, struct strbuf *out)
{
	size_t n = strspn(
		text,
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_");
	size_t groups = (n + 3) / 4;
	char *digits = xasprintf("%.*sAAA", (int)n, text);
	unsigned char *bytes = xcalloc(3 * groups + 1, 1);

	base64_swap_digits(digits, "-_", "+/");
	(void)EVP_DecodeBlock(bytes, (const unsigned char *)digits, (int)(4 * groups));
	strbuf_add(out, bytes, n * 3 / 4);
	free(bytes);
	free(digits);
	return text + n;
}
