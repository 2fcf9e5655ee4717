#include "runner/record/writer.h"

#include "base/crc32c.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/strbuf.h"
#include "runner/record/captured_files.h"
#include "runner/record/description_json.h"
#include "runner/record/header_json.h"
#include "runner/record/ledger_file.h"
#include "runner/record/lengths.h"
#include "runner/record/vacant_dir.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <pthread.h>
#include <unistd.h>

/*
 * The threads append to `fresh`, in memory. record_flush() exchanges it with `going` and writes
 * that to the file, while the threads continue. So a slow disk delays a workload only if its rows
 * of one second need more than WRITE_OUT_BYTES, and a file ends with an incomplete line or row only
 * if a write was interrupted.
 *
 * Newer streams are written first, and none after the first failure. So an event that calls a ledger
 * complete does not reach a full disk without the ledger's rows, which would count as lost records.
 */
enum { WRITE_OUT_BYTES = 1024 * 1024 };

struct stream {
	struct record *record;
	struct stream *next; /* const after it was added to the record's list */
	char *name;          /* path in the run directory */
	int fd;
	pthread_mutex_t lock; /* for `fresh`, `kept`, `entries` and `is_sealed` */
	struct strbuf fresh, kept;
	size_t entries;     /* added so far; an entry is a line or a row */
	bool is_sealed;     /* the run's last event has its length, so it takes no more */
	pthread_mutex_t io; /* for `going`, `fd` and `sum`; locked before `lock` */
	struct strbuf going;
	struct file_sum sum; /* of what was written out */
};

struct record {
	char *dir;
	bool keeps_logs;
	/* for all members below; locked after the locks of a stream */
	pthread_mutex_t lock;
	struct stream *streams; /* newest first; new ones are added only at the start */
	char *failed_name;      /* the file whose write failed first; NULL: none */
	int failed_errno;
};

static void record_mutex_lock(pthread_mutex_t *m)
{
	if (pthread_mutex_lock(m) != 0)
		abort(); /* fails only because of a defect */
}

static void record_mutex_unlock(pthread_mutex_t *m)
{
	if (pthread_mutex_unlock(m) != 0)
		abort();
}

int record_make_dir(const char *dir, struct err *e)
{
	return record_check_vacant(dir, e) < 0 ? -1 : file_make_dirs(dir, e);
}

struct record *record_create(const char *dir, struct err *e)
{
	struct record *r;

	if (record_make_dir(dir, e) < 0)
		return NULL;
	r = xcalloc(1, sizeof(*r));
	r->dir = xstrdup(dir);
	(void)pthread_mutex_init(&r->lock, NULL); /* cannot fail on Linux */
	return r;
}

/* Only the first failure is reported, because later ones are its consequences. */
static void record_set_failure(struct record *r, const char *name, int why)
{
	record_mutex_lock(&r->lock);
	if (!r->failed_name) {
		r->failed_name = xstrdup(name);
		r->failed_errno = why;
	}
	record_mutex_unlock(&r->lock);
}

bool record_failed(struct record *r, struct err *e)
{
	bool failed;

	record_mutex_lock(&r->lock);
	failed = r->failed_name != NULL;
	if (failed) {
		errno = r->failed_errno;
		err_set_errno(e, CODE_RUN_WRITE, "cannot write '%s/%s'", r->dir,
			      r->failed_name);
	}
	record_mutex_unlock(&r->lock);
	return failed;
}

static void stream_write_out(struct stream *s)
{
	struct strbuf swap;

	record_mutex_lock(&s->io);
	record_mutex_lock(&s->lock);
	swap = s->going;
	s->going = s->fresh;
	s->fresh = swap;
	s->sum.lines = s->entries;
	record_mutex_unlock(&s->lock);
	s->sum.bytes += s->going.len;
	s->sum.crc = crc32c(s->sum.crc, s->going.buf, s->going.len);
	if (s->going.len > 0 && !record_failed(s->record, &(struct err){0}) &&
	    !file_write_all(s->fd, s->going.buf, s->going.len))
		record_set_failure(s->record, s->name, errno);
	strbuf_clear(&s->going);
	record_mutex_unlock(&s->io);
}

static void stream_add(struct stream *s, const void *bytes, size_t n)
{
	bool is_much;

	record_mutex_lock(&s->lock);
	if (!s->is_sealed) {
		strbuf_add(&s->fresh, bytes, n);
		s->entries++;
	}
	is_much = s->fresh.len >= WRITE_OUT_BYTES;
	record_mutex_unlock(&s->lock);
	if (is_much)
		stream_write_out(s);
}

/* The list can be walked without the lock: streams are added only before this one. */
static struct stream *record_newest_stream(struct record *r)
{
	struct stream *s;

	record_mutex_lock(&r->lock);
	s = r->streams;
	record_mutex_unlock(&r->lock);
	return s;
}

void record_flush(struct record *r)
{
	for (struct stream *s = record_newest_stream(r); s; s = s->next)
		stream_write_out(s);
}

static struct stream *stream_new(struct record *r, const char *name, int fd)
{
	struct stream *s = xcalloc(1, sizeof(*s));

	s->record = r;
	s->name = xstrdup(name);
	s->fd = fd;
	(void)pthread_mutex_init(&s->lock, NULL); /* cannot fail on Linux */
	(void)pthread_mutex_init(&s->io, NULL);
	return s;
}

static void stream_close(struct stream *s)
{
	stream_write_out(s);
	if (close(s->fd) != 0)
		record_set_failure(s->record, s->name, errno);
	strbuf_release(&s->fresh);
	strbuf_release(&s->kept);
	strbuf_release(&s->going);
	(void)pthread_mutex_destroy(&s->lock);
	(void)pthread_mutex_destroy(&s->io);
	free(s->name);
	free(s);
}

int record_close(struct record *r, struct err *e)
{
	int rc;

	if (!r)
		return 0;
	for (struct stream *s = r->streams, *next; s; s = next) {
		next = s->next;
		stream_close(s);
	}
	rc = record_failed(r, e) ? -1 : 0;
	(void)pthread_mutex_destroy(&r->lock);
	free(r->failed_name);
	free(r->dir);
	free(r);
	return rc;
}

/* The path of a file in the directory; its folder is created. NULL on failure. Caller
 * frees. */
static char *record_make_path(struct record *r, const char *name, struct err *e)
{
	char *path = path_join(r->dir, name);
	char *folder = path_dir(path);

	if (file_make_dirs(folder, e) < 0) {
		free(path);
		path = NULL;
	}
	free(folder);
	return path;
}

int record_file(struct record *r, const char *name, const void *bytes, size_t n,
		struct err *e)
{
	char *path = record_make_path(r, name, e);
	int rc = path ? file_write_atomic(path, bytes, n, e) : -1;

	free(path);
	return rc;
}

int record_header(struct record *r, const struct run_header *h, struct err *e)
{
	char *text = header_to_json(h);
	int rc = record_file(r, "run.json", text, strlen(text), e);

	free(text);
	return rc;
}

static void begin_ledger(struct stream *s)
{
	uint8_t head[LEDGER_HEADER_BYTES];
	enum ledger_kind kind;

	if (!ledger_kind_of(s->name, &kind))
		return;
	ledger_header_write(head, kind);
	stream_add(s, head, sizeof(head));
}

struct stream *record_stream(struct record *r, const char *name, struct err *e)
{
	char *path = record_make_path(r, name, e);
	struct stream *s = NULL;
	int fd;

	if (!path)
		return NULL;
	if (str_starts(name, "settle/"))
		record_flush(r); /* see run_check_events() */
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0644);
	if (fd < 0) {
		err_set_errno(e, CODE_RUN_WRITE, "cannot create '%s'", path);
		goto out;
	}
	s = stream_new(r, name, fd);
	begin_ledger(s);
	record_mutex_lock(&r->lock);
	s->next = r->streams;
	r->streams = s;
	record_mutex_unlock(&r->lock);
out:
	free(path);
	return s;
}

/* Takes ownership of `json`. */
static void stream_add_line(struct stream *s, char *json)
{
	size_t n = strlen(json);

	/* in place of the NUL, so that the whole line is appended at once */
	json[n] = '\n';
	stream_add(s, json, n + 1);
	free(json);
}

void stream_event(struct stream *s, const struct event *ev)
{
	stream_add_line(s, event_to_json(ev));
}

void stream_list_others(struct stream *events, struct event *end)
{
	for (struct stream *s = record_newest_stream(events->record); s; s = s->next) {
		bool is_listed = lengths_lists(s->name);

		record_mutex_lock(&s->lock);
		s->is_sealed = is_listed && s != events;
		record_mutex_unlock(&s->lock);
		stream_write_out(s);
		record_mutex_lock(&s->io);
		if (is_listed)
			lengths_add(end, s->name, s->sum);
		record_mutex_unlock(&s->io);
	}
}

void stream_description(struct stream *s, const struct description *d)
{
	stream_add_line(s, description_to_json(d, false));
}

void stream_capture_note(struct stream *s, const struct capture_note *note)
{
	stream_add_line(s, capture_note_to_json(note));
}

#define STREAM_ROW(function, row_name, BYTES)                       \
	void function(struct stream *s, const struct row_name *row) \
	{                                                           \
		uint8_t bytes[BYTES];                               \
                                                                    \
		row_name##_pack(bytes, row);                        \
		stream_add(s, bytes, sizeof(bytes));                \
	}

STREAM_ROW(stream_produced, produced, PRODUCED_BYTES)
STREAM_ROW(stream_consumed, consumed, CONSUMED_BYTES)
STREAM_ROW(stream_readback_record, readback_record, READBACK_RECORD_BYTES)
STREAM_ROW(stream_captured_write, captured_write, CAPTURED_WRITE_BYTES)
STREAM_ROW(stream_captured_record, captured_record, CAPTURED_RECORD_BYTES)
STREAM_ROW(stream_stored_record, stored_record, STORED_RECORD_BYTES)
STREAM_ROW(stream_interval, perf_interval, PERF_INTERVAL_BYTES)
STREAM_ROW(stream_latency, perf_latency, PERF_LATENCY_BYTES)
STREAM_ROW(stream_outcome, perf_outcome, PERF_OUTCOME_BYTES)
STREAM_ROW(stream_arrived, arrived, ARRIVED_BYTES)
STREAM_ROW(stream_copies, perf_copies, PERF_COPIES_BYTES)
STREAM_ROW(stream_order, perf_order, PERF_ORDER_BYTES)

/* Writes "+12.345678901 out text": run time in seconds, out or err, and the line of the node
 * (docs/reference/run-directory.md). */
void stream_log_line(struct stream *s, int64_t at_ns, bool is_stderr, const char *line)
{
	uint64_t ns = at_ns < 0 ? 0 - (uint64_t)at_ns : (uint64_t)at_ns;
	struct strbuf b = STRBUF_INIT;
	char *masked = secret_mask(line);
	size_t text;

	strbuf_addf(&b, "%c%" PRIu64 ".%09" PRIu64 " %s ", at_ns < 0 ? '-' : '+',
		    ns / (uint64_t)NS_PER_S, ns % (uint64_t)NS_PER_S,
		    is_stderr ? "err" : "out");
	text = b.len;
	strbuf_addstr(&b, masked);
	free(masked);
	for (char *c = b.buf + text; *c; c++)
		if (*c == '\n')
			*c = ' '; /* a line break would end the line */
	strbuf_addch(&b, '\n');
	stream_add(s, b.buf, b.len);
	strbuf_release(&b);
}

void record_keep_logs(struct record *r)
{
	r->keeps_logs = true;
}

void stream_keep_line(struct stream *s, int64_t at_ns, const char *line)
{
	if (!s->record->keeps_logs)
		return;
	record_mutex_lock(&s->lock);
	if (s->kept.len < KEPT_LOG_BYTES)
		strbuf_addf(&s->kept, "%" PRId64 " %s\n", at_ns, line);
	record_mutex_unlock(&s->lock);
}

bool record_copy_kept(struct record *r, const char *name, struct strbuf *out)
{
	bool is_whole = true;

	for (struct stream *s = record_newest_stream(r); s; s = s->next) {
		if (strcmp(s->name, name) != 0)
			continue;
		record_mutex_lock(&s->lock);
		strbuf_add(out, strbuf_text(&s->kept), s->kept.len);
		is_whole = s->kept.len < KEPT_LOG_BYTES;
		record_mutex_unlock(&s->lock);
	}
	return is_whole;
}
