#include "runner/scenario/body_file.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/utf8.h"

enum { BODY_FILE_MAX = 1024 * 1024 };

char *body_file_read(const char *path, struct err *e)
{
	struct strbuf text = STRBUF_INIT;
	int rc = file_read(path, BODY_FILE_MAX, &text, e);
	const char *all = strbuf_text(&text);
	size_t from = utf8_mark_length(all, text.len), to = text.len;
	char *body;

	while (to > from && (all[to - 1] == '\n' || all[to - 1] == '\r'))
		to--;
	if (rc == 0 && to == from)
		rc = err_set(e, CODE_WRONG_VALUE,
			     "'%s' is empty; write the content into it", path);
	else if (rc == 0 && (strlen(all) < text.len || !utf8_is_valid(all, text.len)))
		rc = err_set(e, CODE_WRONG_VALUE,
			     "'%s' is not UTF-8 text; save it in that encoding", path);
	body = rc == 0 ? xstrndup(all + from, to - from) : NULL;
	strbuf_release(&text);
	return body;
}
