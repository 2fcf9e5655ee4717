/*
 * programs.h - when the user's programs and services ran. Their ends by themselves are also among
 * the exits of the findings.
 *
 * Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_PROGRAMS_PROGRAMS_H
#define ANALYSE_PROGRAMS_PROGRAMS_H

#include "model/plan/program.h"
#include "runner/analyse/findings/findings.h"
#include "runner/analyse/programs/program_output.h"

enum program_state {
	PROGRAM_RUNS,
	PROGRAM_IS_PAUSED,
	/* by an action, or at the end of the run */
	PROGRAM_IS_STOPPED,
	/* by itself with exit code 0, as `finite` allows */
	PROGRAM_HAS_FINISHED,
	/* by itself in any other way */
	PROGRAM_HAS_EXITED,
};

struct program_span {
	int64_t from_ns, to_ns;
	enum program_state state;
};

struct program_finding {
	/* borrowed from the run */
	const struct workload_plan *plan;
	/* by time, from its start on; the last one ends at INT64_MAX */
	struct program_span *spans;
	size_t n_spans;
	/* the first time; NEVER: it did not */
	int64_t finished_ns;
	size_t exits;
	/* When it was to stop in order, it had to be killed. */
	bool ignored_stop;
	struct program_output output;
};

enum program_state program_state_at(const struct program_finding *p, int64_t at_ns);

/* After find_exits(). */
void find_programs(struct findings *f);
void release_programs(struct findings *f);

#endif
