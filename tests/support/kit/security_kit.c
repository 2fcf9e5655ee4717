#include "security_kit.h"

#include "base/file.h"

int security_read_file(UNUSED void *arg, const char *path, struct strbuf *out,
		       struct err *e)
{
	return file_read(path, 1 << 20, out, e);
}

char *security_file(const char *name)
{
	struct strbuf path = STRBUF_INIT, text = STRBUF_INIT;
	struct err e = {0};

	strbuf_addf(&path, SECURITY_FOLDER "%s", name);
	if (file_read(strbuf_text(&path), 1 << 20, &text, &e) < 0)
		abort();
	strbuf_release(&path);
	return strbuf_detach(&text);
}

size_t count_of(const char *text, const char *part)
{
	size_t n = 0;

	for (const char *p = text; p && (p = strstr(p, part)) != NULL; p++)
		n++;
	return n;
}
