/*
 * series_runner.h - the runs of `sweep --run`, --vary, --repeat, --try-fixes and `hunt`.
 *
 * A run is a process of its own, forked before kchaos has any thread, so it does not differ from `kchaos run`. Ctrl-C ends
 * the current run in order, and it dies with this process (lifeline.h). Threads: main.
 */
#ifndef CLI_PROCESS_SERIES_RUNNER_H
#define CLI_PROCESS_SERIES_RUNNER_H

#include "base/clock.h"
#include "cli/arguments/command.h"
#include "cli/process/shared_cluster.h"
#include "model/plan/shard.h"

#include <signal.h>

enum { SERIES_JOBS_MAX = 16 };

/* The place of one run at a time. */
struct series_slot {
	/* 0: it is free */
	pid_t child;
	/* on which the run sends its `cluster` back */
	int from_child;
	size_t tag;
	struct shared_cluster cluster;
};

struct series_runner {
	/* Set by the caller: the number of runs, 0 if that is open; and what one takes until one has been timed. */
	size_t all;
	int64_t usual_ns;
	/* runs at once; 0: one */
	size_t jobs;

	struct series_slot *slots;
	size_t running;
	bool wants_fresh;
	struct clock clock;
	size_t done, failed_in_turn;
	bool is_quiet, is_interrupted;
	sigset_t signals, mask_before;
};

/* The time that an option allows; *ns stays without it. */
int series_budget_of_option(const struct cli *cli, enum option option, int64_t *ns,
			    struct err *e);

/* *out stays without --shard. */
int series_shard_of_option(const struct cli *cli, struct shard *out, struct err *e);

/* 1 without --jobs. */
int series_jobs_of_option(const struct cli *cli, int64_t *out, struct err *e);

void series_begin(struct series_runner *r, const struct cli *cli);
void series_end(struct series_runner *r);

/* The command line of one run, with further values of --set or NULL. The caller releases its `sets`; the rest is borrowed. */
struct cli series_single_cli(const struct cli *cli, const struct text_list *sets);
/* Those further values, masked; `cli` is that of the series. Caller frees. */
char *series_label(const struct cli *cli, const struct plan *p);

/* How a run differs from the command line. */
struct series_turn {
	const char *dir;
	/* further values of --set, and the seed; NULL: none */
	const struct text_list *sets;
	const uint64_t *seed;
	/* It prints its progress and its verdict as a single run does. */
	bool is_shown;
	/* It gets a cluster of its own; the next run cannot use its cluster. */
	bool needs_fresh, is_last;
	/* for series_wait() */
	size_t tag;
};

/* What the files say of a run. */
struct series_preview {
	uint64_t seed;
	int64_t about_ns;
	bool starts_cluster;
	/* Why two such runs cannot take place at once; NULL: they can. A literal, since it comes from another process. */
	const char *why_alone;
	size_t nodes;
	/* of reuse.h */
	uint64_t reuse_key;
	char name[128];
	/* its further settings, masked */
	char label[256];
};

/* PREVIEW_REFUSES: it also fails for an outside server that cannot be blocked. */
enum preview_mode { PREVIEW_SILENT, PREVIEW_PRINTS, PREVIEW_REFUSES };

/* Checks the files and the settings, and starts nothing. */
int series_preview(const struct cli *cli, const struct text_list *sets,
		   enum preview_mode mode, struct series_preview *out, struct err *e);

/* As many of `wanted` as can run at once without measuring each other. It warns if they are fewer. */
size_t series_count_jobs(const struct series_preview *p, size_t wanted);

/* "run 2 of 6, about 4 min left: ..." */
void series_announce(const struct series_runner *r, const char *fmt, ...)
	PRINTF_LIKE(2, 3);
/* Returns its exit code; it has printed its error. -1: it could not be started. */
int series_run(struct series_runner *r, const struct cli *cli, struct series_turn turn,
	       struct err *e);

/* The same in two steps, for several jobs. A run can start while `running` is below `jobs`. */
int series_start(struct series_runner *r, const struct cli *cli, struct series_turn turn,
		 struct err *e);
int series_wait(struct series_runner *r, size_t *out_tag);

/* Also by a signal that came between two runs. */
bool series_was_interrupted(struct series_runner *r);

bool exit_code_is_verdict(int code);
/* What has made two runs fail in turn will make the next one fail, too. */
bool series_is_stuck(const struct series_runner *r);
int64_t series_each_ns(const struct series_runner *r);

#endif
