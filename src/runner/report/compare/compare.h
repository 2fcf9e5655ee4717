/*
 * compare.h - compares runs: different settings, results, and whether a difference from the first run is
 * larger than the error of a single run.
 *
 * Phases and workloads are matched by name. Those that the first run does not have are listed, not compared.
 * The criterion for each number: docs/reference/measurement-rules.md, "Two runs".
 * Owner: the caller; compare_release(). The runs are borrowed. Threads: one. Fails: never.
 */
#ifndef REPORT_COMPARE_COMPARE_H
#define REPORT_COMPARE_COMPARE_H

#include "runner/report/loaded_run.h"

struct json_table;

/* A number of one run, and its error interval. */
struct value {
	bool there; /* else the run has no such number; nothing else is filled */
	double at, lo, hi;
	char *text;
	const char *caveat; /* why it cannot be compared; NULL: it can */
	/* An outage that lasted until the run ended, so `at` is a lower bound. */
	bool is_unended;
};

enum sense {
	SENSE_LESS,    /* is better */
	SENSE_MORE,    /* is better */
	SENSE_NEITHER, /* another number is another number */
	SENSE_CHANCE,  /* and of one run each nothing follows from it */
};

struct compared {
	const char *what;
	enum sense sense;
	struct value *of; /* as the runs */
	/* see compare_make() */
	double tolerance;
};

enum difference {
	DIFFERENCE_NONE,   /* one of the runs has no such number */
	DIFFERENCE_CAVEAT, /* one of the numbers proves nothing */
	DIFFERENCE_SAME,   /* equal numbers */
	DIFFERENCE_WITHIN, /* not larger than the error bars */
	DIFFERENCE_CHANCE, /* these runs do not show whether it is chance */
	DIFFERENCE_OTHER,  /* larger than the bars; neither is better */
	DIFFERENCE_BETTER,
	DIFFERENCE_WORSE,
};

/* Of a row's number in run `i` against the first run's. */
enum difference compared_difference(const struct compared *c, size_t i);

/* What belongs together: the whole run, a phase, a workload in one of these. */
struct compared_part {
	char *title;
	struct compared *rows;
	size_t len;
};

/* A setting that is not the same in all runs. */
struct compared_setting {
	char *what;
	char **of; /* as the runs; NULL: it has none */
};

struct comparison {
	const struct loaded_run *runs;
	size_t len;
	double tolerance;
	struct compared_setting *settings;
	size_t n_settings;
	char **unshared; /* what was not compared, a sentence each */
	size_t n_unshared;
	struct compared_part *parts;
	size_t n_parts;
};

/* Equal runs differ by up to this share of a value, as when the killed node is the controller in only one of them. */
#define COMPARE_USUAL_TOLERANCE 1.0

/* `len` >= 2. A value is better or worse only if it differs by more than the share `tolerance`, beyond the error bars. */
void compare_make(struct comparison *c, const struct loaded_run *runs, size_t len,
		  double tolerance);
void compare_release(struct comparison *c);

/* Did anything get worse beyond its error bars, in any run against the first? */
bool compare_is_worse(const struct comparison *c);

/* All of it as text, with the runs' timelines one above the other. Appends. */
void compare_text(const struct comparison *c, int columns, bool colour,
		  struct strbuf *out);

/* The same for machines, without the timelines: an object, which comparison_table describes (json_table.h).
 * Appends. */
void compare_json(const struct comparison *c, struct strbuf *out);
extern const struct json_table comparison_table;

#endif
