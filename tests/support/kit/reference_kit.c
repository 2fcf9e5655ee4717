#include "reference_kit.h"

#include "base/file.h"
#include "base/mem.h"
#include "unit.h"

enum { FILE_MAX = 256 * 1024 };

/* Where the block's text begins and ends. */
static void find_block(const char *page, const char *name, const char **begin,
		       const char **end)
{
	char *first = xasprintf("<!-- %s: written ", name);
	char *last = xasprintf("<!-- end of %s -->\n", name);
	const char *at = strstr(page, first);

	ck_assert_msg(at != NULL, "no mark '%s'", first);
	*begin = strchr(at, '\n');
	ck_assert_ptr_nonnull(*begin);
	(*begin)++;
	*end = strstr(*begin, last);
	ck_assert_msg(*end != NULL, "no mark '%s'", last);
	free(first);
	free(last);
}

static void replace(const char *path, const char *page, const char *begin,
		    const char *end, const char *text)
{
	struct strbuf out = STRBUF_INIT;
	struct err e = {0};

	strbuf_add(&out, page, (size_t)(begin - page));
	strbuf_addstr(&out, text);
	strbuf_addstr(&out, end);
	ck_assert_int_eq(file_write_atomic(path, strbuf_text(&out), out.len, &e), 0);
	strbuf_release(&out);
}

/* Says the first line that is another. */
static void compare(const char *path, const char *is, const char *text)
{
	size_t same = 0, line = 0;

	for (; is[same] && is[same] == text[same]; same++)
		if (text[same] == '\n')
			line = same + 1;
	ck_assert_msg(is[same] == text[same],
		      "%s is not what the tables say (KCHAOS_ACCEPT=1 writes it):\n"
		      "is     %.*s\nshould %.*s",
		      path, (int)strcspn(is + line, "\n"), is + line,
		      (int)strcspn(text + line, "\n"), text + line);
}

void reference_block(const char *path, const char *name, const char *text)
{
	struct strbuf page = STRBUF_INIT;
	struct err e = {0};
	const char *begin, *end;
	char *is;

	ck_assert_int_eq(file_read(path, FILE_MAX, &page, &e), 0);
	find_block(strbuf_text(&page), name, &begin, &end);
	is = xstrndup(begin, (size_t)(end - begin));
	if (getenv("KCHAOS_ACCEPT")) /* the tables are right: write them down */
		replace(path, strbuf_text(&page), begin, end, text);
	else
		compare(path, is, text);
	free(is);
	strbuf_release(&page);
}
