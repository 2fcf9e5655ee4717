/* stage_log.c - the part of stage_reader.h for the log of a service or program. An id is there once, or not at all. */
#include "application/arrival/stage_reader.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/record/service_log.h"

/* A buffer hands over many lines at once. So output is unbuffered if that many ids in a row have come one by one. */
#define LOG_APART_NS (2 * NS_PER_MS)
enum { LOG_SINGLE_IDS = 10 };

/* Has it a new id? */
static bool log_search_line(struct stage_reader *r, const char *line)
{
	uint64_t before = r->n_counted;

	r->read += (int64_t)strlen(line);
	if (!r->plan->contains || str_mentions(line, r->plan->contains))
		stage_search_text(r, line, strlen(line));
	return r->n_counted > before;
}

/* Cuts the text apart. Returns whether the output is unbuffered. */
static bool log_search_kept(struct stage_reader *r, char *rest)
{
	int64_t last_ns = 0;
	size_t single = 0;

	for (const char *line; (line = strsep(&rest, "\n"));) {
		char *text;
		int64_t at_ns = strtoll(line, &text, 10);

		if (!log_search_line(r, text) || single == LOG_SINGLE_IDS)
			continue;
		single = at_ns >= last_ns + LOG_APART_NS ? single + 1 : 0;
		last_ns = at_ns;
	}
	return single == LOG_SINGLE_IDS;
}

/* That of the second instance during deployments. Returns whether it is complete. */
static bool log_search_second(struct stage_reader *r)
{
	char *path = xasprintf("%s/logs/%s.second.log", r->context->dir, r->plan->target);
	struct strbuf text = STRBUF_INIT;
	bool is_whole = !file_exists(path) ||
			file_read(path, KEPT_LOG_BYTES, &text, &(struct err){0}) == 0;
	char *rest = text.len ? text.buf : NULL;

	for (char *line; (line = strsep(&rest, "\n"));) {
		is_whole &= strlen(line) < SERVICE_LOG_LINE_CHARS &&
			    !strstr(line, SERVICE_LOG_GAP);
		(void)strsep(&line, " ");
		(void)strsep(&line, " ");
		(void)log_search_line(r, line ? line : "");
	}
	strbuf_release(&text);
	free(path);
	return is_whole;
}

void stage_read_log(struct stage_reader *r)
{
	static const char *const endings[] = {"log", "program.log", "second.log"};
	struct strbuf text = STRBUF_INIT;
	bool is_whole = true;

	for (size_t i = 0; i < ARRAY_LEN(endings); i++) {
		char *name = xasprintf("logs/%s.%s", r->plan->target, endings[i]);

		is_whole &= record_copy_kept(r->context->record, name, &text);
		free(name);
	}
	r->log_doubt = text.len && log_search_kept(r, text.buf) ? NULL : "buffered";
	if (!log_search_second(r) || !is_whole)
		r->log_doubt = "cut";
	strbuf_release(&text);
}
