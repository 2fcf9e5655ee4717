#include "runner/cluster/crash_loop.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "docker/spec.h"

/* Many services end and are restarted until their database or Kafka is up. */
#define CRASHES_TOLERATED_NS (20 * NS_PER_S)

enum {
	CRASH_LOOP_LEAST = 3,
	CRASH_LOG_LINES = 100,
	LAST_LINES_SHOWN = 3,
	LAST_LINE_CHARS = 100
};

enum crash_news crash_loop_update(int *seen, int restarts, int64_t waited_ns)
{
	int before = *seen;

	*seen = restarts;
	if (restarts < CRASH_LOOP_LEAST || restarts <= before)
		return CRASHES_NO_NEWS;
	if (waited_ns > CRASHES_TOLERATED_NS)
		return CRASHES_GO_ON;
	return before < CRASH_LOOP_LEAST ? CRASHES_BEGAN : CRASHES_NO_NEWS;
}

/* Without the indented frames of a stack trace. */
static void append_last_lines(const char *log, struct strbuf *out)
{
	struct text_list lines = {0};

	while (*(log += strspn(log, "\r\n"))) {
		size_t n = strcspn(log, "\r\n");

		if (*log != ' ' && *log != '\t' &&
		    !(lines.len && strncmp(lines.items[lines.len - 1], log, n) == 0))
			text_list_take(&lines, xstrndup(log, n));
		log += n;
	}
	strbuf_addstr(out, lines.len ? "; its log ends with: " : "");
	for (size_t i = lines.len > LAST_LINES_SHOWN ? lines.len - LAST_LINES_SHOWN : 0;
	     i < lines.len; i++) {
		utf8_add_escaped(out, lines.items[i], LAST_LINE_CHARS);
		strbuf_addstr(out, i + 1 < lines.len ? " | " : "");
	}
	text_list_release(&lines);
}

void crash_append_log(struct cluster *c, const struct node *n, struct strbuf *out)
{
	struct strbuf log = STRBUF_INIT;
	struct err unread = {0};

	if (cluster_log_tail(c, n, CRASH_LOG_LINES, &log, &unread) == 0) {
		/* before it is cut */
		char *masked = secret_mask_output(strbuf_text(&log));

		append_last_lines(masked, out);
		free(masked);
	}
	strbuf_release(&log);
}
