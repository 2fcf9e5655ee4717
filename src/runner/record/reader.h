/*
 * reader.h - reads a run directory, which is the only input of analysis, verdict and reports.
 *
 * A run that was killed is readable: an incomplete last line or row is skipped and counted, and a
 * missing stream counts as empty. Errors, all with kind ERR_USAGE: a newer format, an invalid
 * header, an invalid complete line (the text has file and line number), zeroed parts,
 * a file of a complete run that is not as it was written.
 * Owner: the caller of run_open(). The data is const afterwards.
 */
#ifndef RECORD_READER_H
#define RECORD_READER_H

#include "base/err.h"
#include "model/cluster/description.h"
#include "model/run/effective_settings.h"
#include "model/run/event.h"
#include "model/run/header.h"
#include "model/run/ledger.h"
#include "runner/record/samples.h"

enum ledger_kind {
	LEDGER_PRODUCED,
	LEDGER_CONSUMED,
	LEDGER_READBACK,
	LEDGER_REQUESTS,
	LEDGER_ARRIVED,
	/* of workloads without a schedule (model/run/ledger.h) */
	LEDGER_INTERVALS,
	LEDGER_LATENCIES,
	LEDGER_OUTCOMES,
	LEDGER_COPIES,
	LEDGER_ORDER,
};

struct ledger {
	enum ledger_kind kind;
	size_t workload; /* index in the plan; unused for records that were read back */
	int member;
	const uint8_t *rows; /* mapped memory; see ledger_row() */
	size_t row_bytes;
	size_t len;
	size_t torn_bytes;
	void *map; /* only for reader.c */
	size_t map_bytes;
};

const uint8_t *ledger_row(const struct ledger *l, size_t i);

struct node_log_line {
	int64_t at_ns;
	int32_t node;
	bool is_stderr;
	char *text;
};

struct run {
	char *dir;
	struct run_header header;
	/* all streams merged by time, without the samples */
	struct timeline timeline;
	struct event_samples samples;
	/* of the cluster at the start and end of phases, in order; runs of earlier versions
	 * have none */
	struct description *snapshots;
	size_t n_snapshots;
	struct effective_settings settings;
	struct ledger *ledgers;
	size_t n_ledgers;
	size_t torn_lines; /* number of incomplete last lines, which were skipped */
	size_t new_lines;  /* number of events of unknown kinds, which were skipped */
	/* the last event of the run exists, so the recording is complete */
	bool ended;
};

bool run_dir_exists(const char *dir); /* Is it the directory of a run? */
/* Is it the place of a recorded file in one, whether or not this run has that file? Reports are not. */
bool run_dir_needs(const char *path);

/* Reads only run.json. The caller releases the header. */
int run_read_header(struct run_header *h, const char *dir, struct err *e);

int run_open(struct run *run, const char *dir, struct err *e);
void run_close(struct run *run);

/* For a verdict: fails if events.jsonl is missing or has lost its end. Faults would look like the cluster's own failures. */
int run_check_events(const struct run *run, struct err *e);

/* Returns the log lines of all nodes from from_ns to to_ns, both included, sorted by time. Lines
 * with equal times keep the order of their log, and then of the topology. The caller calls
 * run_log_lines_free(). A missing log is not an error. */
int run_log_lines(const struct run *run, int64_t from_ns, int64_t to_ns,
		  struct node_log_line **out, size_t *out_len, struct err *e);
/* The same for the container's log of one node or other service, in its own order. */
int run_container_log(const struct run *run, const struct node *n,
		      struct node_log_line **out, size_t *out_len, struct err *e);
void run_log_lines_free(struct node_log_line *lines, size_t len);

/* May the cluster have had topics that the login of the run could not see? */
bool run_has_hidden_topics(const struct run *run);

/* A step of run_open(), also for a run that is made in memory: fills `settings` from header,
 * timeline and snapshots. */
void run_find_settings(struct run *run);

#endif
