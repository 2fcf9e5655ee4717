/*
 * writer.h - writes the run directory. Layout and formats: docs/reference/run-directory.md.
 *
 *   run.json               the header: plan, topology, environment; complete or missing
 *   scenario.yaml, compose.yaml   copies of the files
 *   events.jsonl observer.jsonl engine.jsonl instrument.jsonl   events, one in each line. Each
 *                          stream is written by one thread, engine.jsonl by one for each host
 *   snapshots.jsonl        descriptions of the cluster at the start and end of phases
 *   load/NAME-M.produced   rows of model/run/ledger.h, one file for each producer or consumer
 *   load/NAME-M.consumed
 *   load/NAME-M.asked
 *   load/NAME-M.intervals .latencies .outcomes   without a schedule, instead of a row per record
 *   settle/found           the records that were read back
 *   settle/arrived         the ids of requests that were found
 *   settle/copies, order   the same for workloads without a schedule
 *   logs/NODE.log          log lines of the node, with run time
 *   kchaos.log             the log of kchaos
 *   results.json           written by the analysis
 *
 * Streams are buffered, and only appended to. The run calls record_flush() every second, so a
 * SIGKILL loses at most the data of one second. After a write error, such as a full disk,
 * record_failed() returns true, and the run ends and reverts its faults.
 *
 * Threads: a stream belongs to one thread, or to several if the order of their rows does not
 * matter. Each line or row is added as a whole. record_flush() may be called by any thread.
 * Owner: the run.
 */
#ifndef RECORD_WRITER_H
#define RECORD_WRITER_H

#include "base/err.h"
#include "base/strbuf.h"
#include "model/cluster/description.h"
#include "model/run/event.h"
#include "model/run/header.h"
#include "model/run/ledger.h"

struct record;
struct stream;

/* Creates the directory of a run. It may exist if it is empty. */
int record_make_dir(const char *dir, struct err *e);
/* The same, and opens it for writing. */
struct record *record_create(const char *dir, struct err *e);
/* Flushes and closes all streams. -1: some data could not be written. */
int record_close(struct record *r, struct err *e);

int record_header(struct record *r, const struct run_header *h, struct err *e);
int record_file(struct record *r, const char *name, const void *bytes, size_t n,
		struct err *e);

/* Creates a stream, such as "events.jsonl", "load/checkout-0.produced" or "logs/kafka1.log". It
 * belongs to the record; record_close() closes it. */
struct stream *record_stream(struct record *r, const char *name, struct err *e);

void stream_event(struct stream *s, const struct event *ev);
/* Writes all streams out, and lists them in the event (lengths.h), which must be the next and last of `events`. The other
 * listed streams take no more: a client that hangs in closing may still add rows. */
void stream_list_others(struct stream *events, struct event *end);
void stream_description(struct stream *s, const struct description *d);
void stream_produced(struct stream *s, const struct produced *row); /* also requests */
void stream_consumed(struct stream *s, const struct consumed *row);
void stream_readback_record(struct stream *s, const struct readback_record *row);
void stream_arrived(struct stream *s, const struct arrived *row);
void stream_interval(struct stream *s, const struct perf_interval *row);
void stream_latency(struct stream *s, const struct perf_latency *row);
void stream_outcome(struct stream *s, const struct perf_outcome *row);
void stream_copies(struct stream *s, const struct perf_copies *row);
void stream_order(struct stream *s, const struct perf_order *row);
void stream_log_line(struct stream *s, int64_t at_ns, bool is_stderr, const char *line);

/* Recorded logs are cut and masked. So for the search for ids, this much of each one also stays in memory. */
enum { KEPT_LOG_BYTES = 64 << 20 };
/* Before the first stream of a log is created. */
void record_keep_logs(struct record *r);
void stream_keep_line(struct stream *s, int64_t at_ns, const char *line);
/* Appends the kept lines of a stream, if there is one: nanoseconds, a space, the text. False: later ones had no room. */
bool record_copy_kept(struct record *r, const char *name, struct strbuf *out);

void record_flush(struct record *r);
/* True if a write has failed; `e` has the error. Any thread. */
bool record_failed(struct record *r, struct err *e);

/* Returns an event as one line of JSON without newline, as --json prints it. Caller frees. */
char *event_to_json(const struct event *ev);

#endif
