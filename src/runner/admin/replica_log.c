#include "runner/admin/replica_log.h"

#include "base/mem.h"

#include <inttypes.h>
#include <unistd.h>

/* ---- the batches of the first replica ---- */

struct row {
	int64_t base, last;
	uint32_t crc;
	uint32_t unused; /* so that no byte of the file is undefined */
};

struct batch_index {
	FILE *file;
};

struct batch_index *batch_index_new(struct err *e)
{
	struct batch_index *t = xcalloc(1, sizeof(*t));

	t->file = tmpfile();
	if (t->file)
		return t;
	(void)err_set_errno(e, CODE_FILE_WRITE,
			    "cannot make a file in the folder for temporary ones");
	free(t);
	return NULL;
}

void batch_index_free(struct batch_index *t)
{
	if (!t)
		return;
	(void)fclose(t->file); /* a temporary file: an error loses nothing */
	free(t);
}

/* ---- reading ---- */

struct replica_log_reader {
	const struct log_span *span;
	struct batch_index *batch_index;
	bool record;
	replica_stop_fn *stop;
	void *stop_arg;
	struct batches batches;
	bool in_segment;
	char segment[32]; /* its file's name */
	int64_t next;     /* offset expected */
	bool is_at_end;   /* all of the span was seen */
	bool is_settled;  /* out->what is the reason, the rest is not needed */
	struct replica_result *out;
};

/* Takes `what`. */
static void replica_log_set_result(struct replica_log_reader *r, enum replica_state state,
				   int64_t at, char *what)
{
	r->out->state = state;
	r->out->at_offset = at;
	free(r->out->what);
	r->out->what = what;
	r->is_settled = true;
}

static void replica_log_set_broken(struct replica_log_reader *r, int64_t at, char *what)
{
	replica_log_set_result(r, REPLICA_DIFFERS, at, what);
	r->out->is_broken = true;
}

static bool replica_log_write_row(struct replica_log_reader *r, const struct batch *b)
{
	const struct row row = {b->base_offset, b->last_offset, b->crc, 0};

	if (fwrite(&row, sizeof(row), 1, r->batch_index->file) == 1)
		return true;
	replica_log_set_result(
		r, REPLICA_UNREAD, -1,
		xstrdup("the folder for temporary files has no room for the comparison"));
	return false;
}

/* The batch with the lower offset is missing in the other replica. */
static bool replica_log_compare_row(struct replica_log_reader *r, const struct batch *b)
{
	struct row row;

	if (fread(&row, sizeof(row), 1, r->batch_index->file) != 1) {
		replica_log_set_result(r, REPLICA_DIFFERS, b->base_offset,
				       xasprintf("has a batch of offsets %" PRId64
						 " to %" PRId64 " that is not there",
						 b->base_offset, b->last_offset));
	} else if (row.base != b->base_offset || row.last != b->last_offset) {
		replica_log_set_result(
			r, REPLICA_DIFFERS,
			row.base < b->base_offset ? row.base : b->base_offset,
			xasprintf("a batch of offsets %" PRId64 " to %" PRId64
				  " where there is one of %" PRId64 " to %" PRId64,
				  b->base_offset, b->last_offset, row.base, row.last));
	} else if (row.crc != b->crc) {
		replica_log_set_result(
			r, REPLICA_DIFFERS, b->base_offset,
			xasprintf("other bytes in the batch of offsets %" PRId64
				  " to %" PRId64 ": checksum %08" PRIx32
				  " instead of %08" PRIx32,
				  b->base_offset, b->last_offset, b->crc, row.crc));
	} else {
		return true;
	}
	return false;
}

static bool is_well(struct replica_log_reader *r, const struct batch *b)
{
	if (b->base_offset < r->next && r->out->batches > 0)
		replica_log_set_broken(r, r->next,
				       xasprintf("%s goes back to offset %" PRId64
						 " at byte %" PRId64,
						 r->segment, b->base_offset, b->at));
	else if (b->crc != b->said_crc)
		replica_log_set_broken(
			r, b->base_offset,
			xasprintf("the bytes of the batch of offsets %" PRId64
				  " to %" PRId64 " (%s, byte %" PRId64
				  ") do not have its checksum",
				  b->base_offset, b->last_offset, r->segment, b->at));
	return !r->is_settled;
}

static bool on_batch(void *arg, const struct batch *b)
{
	struct replica_log_reader *r = arg;

	if (b->last_offset < r->span->from)
		return true;
	if (b->base_offset >= r->span->to) {
		r->is_at_end = true;
		return false;
	}
	if (!is_well(r, b) ||
	    !(r->record ? replica_log_write_row(r, b) : replica_log_compare_row(r, b)))
		return false;
	r->next = b->last_offset + 1;
	r->out->batches++;
	r->out->records += b->records > 0 ? b->records : 0;
	r->is_at_end = r->next >= r->span->to;
	return !r->is_at_end;
}

static void end_segment(struct replica_log_reader *r)
{
	struct err e = {0};

	if (r->in_segment && !r->is_settled && !r->is_at_end &&
	    batches_end(&r->batches, &e) < 0)
		replica_log_set_broken(r, r->next,
				       xasprintf("%s: %s", r->segment, e.msg));
	r->in_segment = false;
}

/* Twenty digits, the first offset, and nothing but ".log" behind them. */
static bool is_segment(const char *name)
{
	return strspn(name, "0123456789") == 20 && strcmp(name + 20, ".log") == 0;
}

static bool on_file(void *arg, const char *path)
{
	struct replica_log_reader *r = arg;
	const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;

	end_segment(r);
	if (r->is_settled || !is_segment(name))
		return false;
	(void)snprintf(r->segment, sizeof(r->segment), "%s", name);
	batches_init(&r->batches, on_batch, r);
	r->in_segment = true;
	return true;
}

static bool replica_log_on_bytes(void *arg, const char *bytes, size_t n)
{
	struct replica_log_reader *r = arg;
	struct err e = {0};

	if (r->stop && r->stop(r->stop_arg))
		replica_log_set_result(r, REPLICA_UNREAD, -1,
				       xstrdup("there was no time left for it"));
	else if (batches_feed(&r->batches, bytes, n, &e) < 0)
		replica_log_set_broken(r, r->next,
				       xasprintf("%s: %s", r->segment, e.msg));
	return !r->is_settled && !r->is_at_end;
}

/* Checks that nothing is missing at the end. */
static void replica_log_check_end(struct replica_log_reader *r)
{
	struct row row;

	if (!*r->segment)
		replica_log_set_result(r, REPLICA_UNREAD, -1,
				       xstrdup("no segment was found there"));
	else if (!r->is_at_end)
		replica_log_set_broken(r, r->next,
				       xasprintf("ends before offset %" PRId64
						 ", the high watermark being %" PRId64,
						 r->next, r->span->to));
	else if (!r->record && fread(&row, sizeof(row), 1, r->batch_index->file) == 1)
		replica_log_set_result(r, REPLICA_DIFFERS, row.base,
				       xasprintf("lacks the batch of offsets %" PRId64
						 " to %" PRId64,
						 row.base, row.last));
}

/* Starts again, with an empty index if it is to be written. */
static void restart(struct replica_log_reader *r)
{
	struct replica_result *out = r->out;

	free(out->what);
	out->what =
		NULL; /* by itself: the analyzer does not see through a whole struct */
	out->state = REPLICA_SAME;
	out->batches = out->records = 0;
	out->at_offset = -1;
	out->is_broken = false;
	r->next = r->span->from;
	r->segment[0] = '\0';
	r->in_segment = r->is_at_end = r->is_settled = false;
	clearerr(r->batch_index->file);
	if (fseek(r->batch_index->file, 0, SEEK_SET) < 0 ||
	    (r->record && ftruncate(fileno(r->batch_index->file), 0) < 0))
		replica_log_set_result(
			r, REPLICA_UNREAD, -1,
			xstrdup("the folder for temporary files cannot be written"));
}

/*
 * Segment by segment, each called by the offset that follows the one before: nothing else is sent, such
 * as indexes, which are large and mostly empty. false: the names are not like that.
 */
static bool read_segments(struct replica_log_reader *r, struct cluster *c,
			  const struct node *node, const char *dir)
{
	int64_t name = r->span->begin;

	while (!r->is_at_end && !r->is_settled) {
		char *path = xasprintf("%s/%020" PRId64 ".log", dir, name);
		struct err e = {0};
		int rc = cluster_read_dir(c, node, path, on_file, replica_log_on_bytes, r,
					  &e);

		free(path);
		end_segment(r);
		if (!r->is_settled && !r->is_at_end && (rc < 0 || r->next <= name))
			return false;
		name = r->next;
	}
	return true;
}

static void replica_log_read_dir(struct replica_log_reader *r, struct cluster *c,
				 const struct node *node, const char *dir)
{
	struct err e = {0};

	if (cluster_read_dir(c, node, dir, on_file, replica_log_on_bytes, r, &e) < 0 &&
	    !r->is_settled)
		replica_log_set_result(r, REPLICA_UNREAD, -1, xstrdup(e.msg));
	end_segment(r);
}

void replica_log_read(struct cluster *c, const struct node *node, const char *dir,
		      const struct log_span *span, struct batch_index *batch_index,
		      bool record, replica_stop_fn *stop, void *arg,
		      struct replica_result *out)
{
	struct replica_log_reader r = {.span = span,
				       .batch_index = batch_index,
				       .record = record,
				       .stop = stop,
				       .stop_arg = arg,
				       .out = out};

	*out = (struct replica_result){.state = REPLICA_SAME, .at_offset = -1};
	if (span->to <= span->from)
		return;
	restart(&r);
	if (!r.is_settled && !read_segments(&r, c, node, dir)) {
		restart(&r);
		if (!r.is_settled)
			replica_log_read_dir(&r, c, node, dir);
	}
	if (!r.is_settled)
		replica_log_check_end(&r);
}
