/*
 * scripted_run.h - the real phase loop, record, analysis and verdict, on a scripted Kafka cluster in virtual time.
 *
 * The cluster elects a controller 2 s after it has lost one, fences a silent broker after 4 s, and needs 3 s to start a
 * node and some more to let it catch up. It has the topics "orders" and "__consumer_offsets". Each listener is asked
 * every 100 ms, and the answers are numbered. Owner: the test; one run at a time. Fails: aborts.
 */
#ifndef TESTS_SCRIPTED_RUN_H
#define TESTS_SCRIPTED_RUN_H

#include "base/base.h"

struct script {
	/* `phases` and `expect` of a scenario */
	const char *text;
	/* controllers 1 to 3 and brokers 4 to 6, instead of three combined nodes */
	bool is_dedicated;
	/* as with metadata.max.idle.interval.ms=0 */
	bool is_quiet;
	/* no controller answers once the phases have begun */
	bool hides_controllers;
	bool ends_at_timeout; /* as in struct run_opts */
	/* The answer with this number, from 1, comes so much later. From 1 s on, its query times out. */
	int disturbed;
	int64_t delay_ns;
};

struct scripted_result {
	/* a letter for the run, and for each expectation: p, f or i */
	char overall;
	char verdicts[32];
	/* "stop 1; start 1; kill K620; " */
	char actions[512];
	int answers;
	/* the most voters, and brokers, that had not caught up at the same time */
	int voters_out, brokers_out;
	bool is_repeated_by_retry;
};

struct scripted_result scripted_run(const struct script *s);

/* Its last step. */
void scripted_judge(const char *dir, struct scripted_result *out);

#endif
