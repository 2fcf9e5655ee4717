#include "base/shell_word.h"

void shell_append_quoted(struct strbuf *out, const char *text)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789-._/:@,+=";

	if (text[strspn(text, plain)] == '\0') {
		strbuf_addstr(out, text);
		return;
	}
	strbuf_addch(out, '\'');
	for (; *text; text++)
		strbuf_addstr(out, *text == '\'' ? "'\\''" : (char[2]){*text, '\0'});
	strbuf_addch(out, '\'');
}
