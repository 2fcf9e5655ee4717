#include "base/escapes.h"

#include "base/strbuf.h"

#include <ctype.h>

/* 0: they are not all digits. */
static unsigned escape_read_hex(const char *at, size_t digits)
{
	char number[sizeof("ffff")] = "";

	for (size_t i = 0; i < digits; i++) {
		if (!isxdigit((unsigned char)at[i]))
			return 0;
		number[i] = at[i];
	}
	return (unsigned)strtoul(number, NULL, 16);
}

static void escape_write_utf8(unsigned c, char *out)
{
	if (c < 0x80) {
		*out = (char)c;
		return;
	}
	if (c < 0x800) {
		*out++ = (char)(0xC0 | c >> 6);
	} else {
		*out++ = (char)(0xE0 | c >> 12);
		*out++ = (char)(0x80 | (c >> 6 & 0x3F));
	}
	*out = (char)(0x80 | (c & 0x3F));
}

size_t escape_read(const char *at, char out[ESCAPED_BYTES])
{
	static const char letters[] = "\"'\\/nrt", meant[] = "\"'\\/\n\r\t";
	const char *letter = *at == '\\' && at[1] ? strchr(letters, at[1]) : NULL;
	size_t len = 2;

	memset(out, 0, ESCAPED_BYTES);
	if (letter) {
		*out = meant[letter - letters];
	} else if (*at == '\\' && at[1] == 'u') {
		escape_write_utf8(escape_read_hex(at + 2, 4), out);
		len = strlen("\\u0000");
	} else if (*at == '%') {
		*out = (char)escape_read_hex(at + 1, 2);
		len = strlen("%00");
	} else if (*at == '+') {
		*out = ' ';
		len = 1;
	} else if (*at == '$' && at[1] == '$') {
		*out = '$';
	}
	return *out ? len : 0;
}

char *escapes_read_all(const char *text)
{
	struct strbuf out = STRBUF_INIT;

	while (*text) {
		char meant[ESCAPED_BYTES];
		size_t len = escape_read(text, meant);

		if (len)
			strbuf_addstr(&out, meant);
		else
			strbuf_addch(&out, *text);
		text += len ? len : 1;
	}
	return strbuf_detach(&out);
}
