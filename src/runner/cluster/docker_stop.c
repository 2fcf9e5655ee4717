/*
 * docker_stop.c - stops and kills containers, and repeats a signal that a starting node may have lost.
 *
 * The kernel drops a signal for PID 1 that has no handler. In Kafka's images, PID 1 is a shell while the storage is
 * formatted, and then a JVM that installs its handlers a moment later. Kafka logs a signal that it got; where its log
 * is elsewhere, it ignores further ones. A shell gets none: with a trap it has got the first, and a second one could end
 * it before Kafka.
 */
#include "base/clock.h"
#include "docker/exec.h"
#include "docker/processes.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/parallel.h"

#define REPEAT_NS NS_PER_S
enum { REPEATS = 2, START_SCRIPT_MS = 10000, SHUTDOWN_LINES = 2000 };

struct stopping {
	struct cluster *cluster;
	const struct node *node;
	struct engine *en;  /* of the call that waits for the exit */
	const char *signal; /* NULL: the container's stop signal */
	int grace_s;
	struct clock since_look;
	int repeats;
};

static void line_find_signal(void *arg, const struct container_log_line *line)
{
	bool *is_found = arg;

	*is_found |= strstr(line->text, "Terminating process due to signal") != NULL;
}

static bool node_has_logged_signal(struct engine *en, const struct container_state *is)
{
	struct logs_query query = {.tail = SHUTDOWN_LINES,
				   .since_wall_ns = is->started_at_ns};
	struct err ignored = {0}; /* the signal is repeated then */
	bool is_found = false;

	(void)container_logs(en, is->id, &query, line_find_signal, &is_found, &ignored);
	return is_found;
}

static void stopping_send_again(struct stopping *s, struct engine *en, struct err *e)
{
	struct container_state is = {0};

	if (docker_inspect_container(en, s->node, &is, e) == 0 && is.running &&
	    !node_has_logged_signal(en, &is)) {
		const char *own = *is.stop_signal ? is.stop_signal : "SIGTERM";

		(void)container_kill(en, s->node->container, s->signal ? s->signal : own,
				     e);
	}
	container_state_release(&is);
	s->repeats++;
}

static void stopping_tick(void *arg)
{
	struct stopping *s = arg;
	struct err ignored = {0}; /* the call that waits reports it */
	struct engine *en;

	if (is_aux_service(s->node->id) || s->repeats == REPEATS ||
	    clock_now(&s->since_look) < REPEAT_NS)
		return;
	en = docker_take(s->cluster, s->node, &ignored);
	if (en && !container_runs_shell(en, s->node->container))
		stopping_send_again(s, en, &ignored);
	pool_put(docker_pool(docker_cluster_of(s->cluster), s->node), en);
	clock_start(&s->since_look);
}

static int stopping_repeat_during(struct stopping *s, parallel_fn *call, struct err *e)
{
	clock_start(&s->since_look);
	return parallel(1, call, stopping_tick, s, e);
}

static int stopping_stop(void *arg, UNUSED size_t i, struct err *e)
{
	const struct stopping *s = arg;

	return docker_result_to_rc(
		container_stop(s->en, s->node->container, s->grace_s, e), s->node, e);
}

static int stopping_wait(void *arg, UNUSED size_t i, struct err *e)
{
	const struct stopping *s = arg;
	int exit_code;

	return docker_result_to_rc(
		container_wait(s->en, s->node->container, START_SCRIPT_MS, &exit_code, e),
		s->node, e);
}

int docker_stop_node(struct cluster *c, const struct node *n, int64_t grace_ns,
		     struct err *e)
{
	struct stopping s = {.cluster = c, .node = n, .en = docker_take(c, n, e)};

	s.grace_s = grace_ns < 0 ? -1 : (int)((grace_ns + NS_PER_S - 1) / NS_PER_S);
	return docker_put(c, n, s.en, "stop",
			  s.en ? stopping_repeat_during(&s, stopping_stop, e) : -1, e);
}

int docker_kill_node(struct cluster *c, const struct node *n, const char *signal,
		     struct err *e)
{
	struct stopping s = {
		.cluster = c, .node = n, .en = docker_take(c, n, e), .signal = signal};
	bool may_be_lost = s.en && strcmp(signal, "SIGKILL") != 0 &&
			   !is_aux_service(n->id) &&
			   container_runs_shell(s.en, n->container);
	int rc = s.en ? docker_result_to_rc(container_kill(s.en, n->container, signal, e),
					    n, e)
		      : -1;

	if (rc == 0 && may_be_lost)
		rc = stopping_repeat_during(&s, stopping_wait, e);
	return docker_put(c, n, s.en, "kill", rc, e);
}
