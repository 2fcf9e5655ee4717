/*
 * lengths.h - how long the files of a complete run are, as its last event lists them.
 *
 * A power failure or an interrupted copy can cut a file off at any line or row. The rest would look like a run
 * with fewer outages, or with lost records.
 * Threads: no shared state. Fails: lengths_check(), with kind ERR_USAGE.
 */
#ifndef RECORD_LENGTHS_H
#define RECORD_LENGTHS_H

#include "base/err.h"
#include "record/json_layout.h"

struct file_length {
	char *file; /* path in the run directory */
	int64_t length;
};

struct lengths {
	struct file_length *at;
	size_t len;
};

/* The member that the last event gets. */
extern const struct json_layout lengths_layout;

/* Lists a file unless it is a log: users may remove those. */
void lengths_add(struct lengths *l, const char *file, size_t bytes, size_t lines);
void lengths_release(struct lengths *l);

/* Returns the JSON object `line` with the list as its last member. Caller frees. */
char *lengths_extend_line(const struct lengths *l, const char *line);

/* Fails if a file in `dir` is shorter than `line` says. Runs of earlier versions have no list. */
int lengths_check(const char *dir, const char *line, size_t n, struct err *e);

#endif
