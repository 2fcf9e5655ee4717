#include "base/yaml/flow_signs.h"

#include "base/str.h"

/* Unicode keeps these for the inside of programs. */
#define HIDDEN_COLON      "\uFDD0"
#define HIDDEN_BARE_COLON "\uFDD1"
#define HIDDEN_QUESTION   "\uFDD2"
enum { HIDDEN_BYTES = sizeof(HIDDEN_COLON) - 1 };

#define FLOW_BLANKS " \t\r\n"

bool flow_signs_use(uint32_t c)
{
	return c >= U'\uFDD0' && c <= U'\uFDD2';
}

static bool flow_char_is_in(char c, const char *set)
{
	return c != '\0' && strchr(set, c) != NULL;
}

/* NULL: libyaml reads it right. `before` is the character before the sign, and `solid` the last one that is not blank. */
static const char *flow_stand_in(const char *sign, char before, char solid)
{
	bool begins_text;

	/* Behind a quote or a bracket, a colon needs no space, as in JSON. */
	if (!flow_char_is_in(*sign, ":?") || flow_char_is_in(solid, "\"']}"))
		return NULL;
	begins_text = flow_char_is_in(before, FLOW_BLANKS ",[{") && sign[1] != '\0' &&
		      !flow_char_is_in(sign[1], FLOW_BLANKS "[{");
	if (*sign == '?')
		return begins_text ? HIDDEN_QUESTION : NULL;
	if (flow_char_is_in(sign[1], ",]}"))
		return HIDDEN_BARE_COLON;
	return begins_text || sign[1] == '?' ? HIDDEN_COLON : NULL;
}

void flow_signs_hide(const struct source *s, struct strbuf *out)
{
	char before = '\0', solid = '\0';

	for (const char *p = s->text; p < s->text + s->len; before = *p++) {
		const char *stand_in = flow_stand_in(p, before, solid);

		if (stand_in)
			strbuf_addstr(out, stand_in);
		else
			strbuf_addch(out, *p);
		if (!flow_char_is_in(*p, FLOW_BLANKS))
			solid = *p;
	}
}

char *flow_signs_restore(const char *text, size_t len)
{
	struct strbuf out = STRBUF_INIT;

	for (const char *p = text; p < text + len; p++) {
		bool is_colon = str_starts(p, HIDDEN_COLON) ||
				str_starts(p, HIDDEN_BARE_COLON);

		if (is_colon || str_starts(p, HIDDEN_QUESTION)) {
			strbuf_addch(&out, is_colon ? ':' : '?');
			p += HIDDEN_BYTES - 1;
		} else {
			strbuf_addch(&out, *p);
		}
	}
	return strbuf_detach(&out);
}

size_t flow_signs_bare_colon(const char *text, size_t len)
{
	size_t n = HIDDEN_BYTES;

	if (len < n || memcmp(text + len - n, HIDDEN_BARE_COLON, n) != 0)
		return 0;
	while (n < len && flow_char_is_in(text[len - n - 1], FLOW_BLANKS))
		n++;
	return n;
}
