#include "model/messages/styled.h"

#include "base/mem.h"

/* In the order of enum style. */
static const char marks[] = "\370\371\372\373\374\375";

const char *style_mark(enum style s)
{
	static const char *const texts[STYLE_COUNT] = {"",     "\370", "\371", "\372",
						       "\373", "\374", "\375"};

	return texts[s];
}

bool styled_has_marks(const char *text)
{
	return strpbrk(text, marks) != NULL;
}

char *styled_of_plain(const char *text)
{
	struct strbuf out = STRBUF_INIT;

	while (*text) {
		size_t n = strcspn(text, marks);

		strbuf_add(&out, text, n);
		if (text[n])
			strbuf_addstr(&out, "\xef\xbf\xbd");
		text += n + (text[n] != '\0');
	}
	return strbuf_detach(&out);
}

char *styled_of_markup(const char *text)
{
	struct strbuf out = STRBUF_INIT;
	bool is_code = false;

	for (; *text; text++) {
		if (*text == '`') {
			is_code = !is_code;
			strbuf_addstr(&out, style_mark(STYLE_CODE));
		} else if (*text == '*' && !is_code) {
			bool is_strong = text[1] == '*';

			strbuf_addstr(&out, style_mark(is_strong ? STYLE_STRONG
								 : STYLE_EMPHASIS));
			text += is_strong;
		} else {
			strbuf_addch(&out, *text);
		}
	}
	return strbuf_detach(&out);
}

bool styled_read(struct styled_reader *r)
{
	size_t n;

	free(r->text);
	r->text = NULL;
	if (!*r->rest)
		return false;
	n = strcspn(r->rest, marks);
	r->text = xstrndup(r->rest, n);
	r->mark = STYLE_NONE;
	if (r->rest[n])
		r->mark = (enum style)(STYLE_STRONG + (r->rest[n++] - marks[0]));
	r->is_on[r->mark] = !r->is_on[r->mark];
	r->rest += n;
	return true;
}
