#include "runner/record/service_log.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"

/* The time and the name of the stream before each line. */
enum { STAMP_BYTES = 20 };

struct held_line {
	int64_t at_ns;
	bool is_stderr;
	char *text;
};

struct service_log {
	struct stream *to;
	size_t bytes, limit;
	/* A ring. */
	struct held_line held[SERVICE_LOG_LAST_LINES];
	/* Lines since the last flush, including those that were overwritten. */
	size_t n_held;
	/* Lines that wait while secret_expects_more(). */
	struct held_line *early;
	size_t n_early, early_bytes;
};

struct service_log *service_log_new(struct stream *to)
{
	struct service_log *l = xcalloc(1, sizeof(*l));

	l->to = to;
	l->limit = SERVICE_LOG_BYTES;
	return l;
}

void service_log_set_limit(struct service_log *l, size_t bytes)
{
	l->limit = bytes;
}

/* Masked before it is cut, because a part of a secret is not recognised. */
static void service_log_write(struct service_log *l, int64_t at_ns, bool is_stderr,
			      const char *text)
{
	char *masked = secret_mask_output(text);

	masked[utf8_skip(masked, strlen(masked), SERVICE_LOG_LINE_CHARS)] = '\0';
	stream_log_line(l->to, at_ns, is_stderr, masked);
	l->bytes += STAMP_BYTES + strlen(masked);
	free(masked);
}

static void service_log_write_early(struct service_log *l)
{
	for (size_t i = 0; i < l->n_early; i++) {
		service_log_write(l, l->early[i].at_ns, l->early[i].is_stderr,
				  l->early[i].text);
		free(l->early[i].text);
	}
	free(l->early);
	l->early = NULL;
	l->n_early = l->early_bytes = 0;
}

void service_log_add(struct service_log *l, int64_t at_ns, bool is_stderr,
		     const char *text)
{
	struct held_line *slot = &l->held[l->n_held % SERVICE_LOG_LAST_LINES];
	bool is_early = secret_expects_more();

	stream_keep_line(l->to, at_ns, text);
	if (is_early && l->early_bytes < l->limit) {
		*GROW(l->early, l->n_early) = (struct held_line){at_ns, is_stderr,
								 xstrdup(text)};
		l->early_bytes += STAMP_BYTES + strlen(text);
		return;
	}
	if (!is_early && l->n_early)
		service_log_flush(l);
	if (!is_early && l->bytes < l->limit) {
		service_log_write(l, at_ns, is_stderr, text);
		return;
	}
	free(slot->text);
	*slot = (struct held_line){at_ns, is_stderr, xstrdup(text)};
	l->n_held++;
}

static void service_log_note_gap(struct service_log *l, size_t lines)
{
	char *note = xasprintf(SERVICE_LOG_GAP "%zu lines left out]", lines);

	stream_log_line(l->to, l->held[lines % SERVICE_LOG_LAST_LINES].at_ns, true, note);
	free(note);
}

static void service_log_write_held(struct service_log *l)
{
	size_t first;

	if (!l)
		return;
	service_log_write_early(l);
	first = l->n_held > SERVICE_LOG_LAST_LINES ? l->n_held - SERVICE_LOG_LAST_LINES
						   : 0;
	if (first)
		service_log_note_gap(l, first);
	for (size_t i = first; i < l->n_held; i++) {
		struct held_line *line = &l->held[i % SERVICE_LOG_LAST_LINES];

		service_log_write(l, line->at_ns, line->is_stderr, line->text);
		free(line->text);
		line->text = NULL;
	}
	l->n_held = 0;
}

void service_log_flush(struct service_log *l)
{
	if (!secret_expects_more())
		service_log_write_held(l);
}

void service_log_free(struct service_log *l)
{
	service_log_write_held(l);
	free(l);
}
