#include "application/arrival/table_writes.h"

#include "base/mem.h"

static void table_writes_add(struct table_writes *w, const char *line)
{
	const char *table = strchr(line, '\t');
	const char *end = table ? strchr(table + 1, '\t') : NULL;

	if (!end)
		return;
	for (size_t i = 0; i < w->written.len; i++)
		if (strncmp(w->written.items[i], line, (size_t)(end - line) + 1) == 0) {
			free(w->written.items[i]);
			w->written.items[i] = xstrdup(line);
			return;
		}
	text_list_add(&w->written, line);
}

void table_writes_update(struct table_writes *w, struct text_list now)
{
	for (size_t i = 0; i < now.len; i++)
		if (!text_list_has(&w->lines, now.items[i]))
			table_writes_add(w, now.items[i]);
	text_list_release(&w->lines);
	w->lines = now;
}

void table_writes_begin(struct table_writes *w)
{
	text_list_release(&w->written);
	for (size_t i = 0; i < w->lines.len; i++) {
		const char *at = w->lines.items[i];

		for (int tabs = 0; *at && tabs < 3; at++)
			tabs += *at == '\t';
		if (*at)
			table_writes_add(w, w->lines.items[i]);
	}
}

void table_writes_release(struct table_writes *w)
{
	text_list_release(&w->lines);
	text_list_release(&w->written);
}
