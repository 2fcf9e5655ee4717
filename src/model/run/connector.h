/*
 * connector.h - the state of a connector of Kafka Connect, as its workers report it, and the note that records it.
 *
 * Owner: the caller; connector_status_release(). Threads: any. Fails: never.
 */
#ifndef MODEL_RUN_CONNECTOR_H
#define MODEL_RUN_CONNECTOR_H

#include "base/lists.h"
#include "model/run/fact.h"

/* Of a connector together with its tasks: the last of these that one of them has. */
enum connector_state {
	/* No worker responded, or none knows it. */
	CONNECTOR_UNKNOWN,
	CONNECTOR_RUNNING,
	/* It runs, and has no task: not yet, or because it has nothing to copy. */
	CONNECTOR_IDLE,
	CONNECTOR_PAUSED,
	/* A task has no worker, or is being started. */
	CONNECTOR_UNASSIGNED,
	CONNECTOR_FAILED,
};
const char *connector_state_name(enum connector_state state);

/* Instead of the number of a task. */
enum { CONNECTOR_ITSELF = -1 };

struct connector_status {
	char *name;
	bool is_sink;
	enum connector_state state;
	/* when that was first reported; only while the run lasts */
	int64_t since_ns;
	/* Of CONNECTOR_RUNNING: the services that its tasks are said to run in, as far as these are known. */
	struct text_list workers;
	/* The rest is of CONNECTOR_FAILED; unknown texts are NULL or empty. */
	/* its first failed task */
	int task;
	/* the exceptions of that task's chain, each with its first frames */
	char *trace;
	/* its own settings for retries, as "max.retries=0, retry.backoff.ms=1000" */
	char *retries;
	/* It has errors.tolerance=all. */
	bool tolerates_errors;
};
void connector_status_release(struct connector_status *s);

/* Is a task of it still to be expected? */
[[nodiscard]] bool connector_is_starting(const struct connector_status *s,
					 int64_t now_ns);

struct fact connector_status_to_fact(const struct connector_status *s);
/* False: it is another fact. */
bool connector_status_from_fact(const struct fact *f, struct connector_status *out);

#endif
