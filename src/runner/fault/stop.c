/* stop, kill, start, pause, unpause: the process of a node, as `docker stop` and the like do it. */
#include "runner/fault/stop.h"

#include "runner/fault/job.h"
#include "runner/fault/undo.h"

/* ---- stop, start. Kafka responds some seconds after the start ---- */

static const struct field stop_fields[] = {
	ACTION_NODE,
	{"timeout", FIELD_DURATION, 0, NULL, NULL,
	 "time between SIGTERM and SIGKILL; default: the container's stop timeout"},
	ACTION_FAULT_KEYS,
};

/* False: it has a container, which tells more. */
static bool job_effect_by_command(struct node_job *job, int64_t wall_ns,
				  const char *proof)
{
	if (topology_is_external(job->ctx->topology))
		job_effect(job, wall_ns, "%s", proof);
	return topology_is_external(job->ctx->topology);
}

static bool job_ended_by_command(struct node_job *job, const struct node_state *s)
{
	return job_effect_by_command(
		job, s->finished_wall_ns,
		s->has_returned ? "stopped responding, and was restarted at once"
				: "stopped responding");
}

int stop_node(struct node_job *job, struct err *e)
{
	struct node_state s;

	if (job_stop(job, &s, e) < 0)
		return -1;
	if (job_ended_by_command(job, &s))
		return 0;
	if (s.exit_code == 137)
		job->effect.flags |= EFFECT_KILLED;
	job_effect(job, s.finished_wall_ns, "exited (%d)%s", s.exit_code,
		   job->effect.flags & EFFECT_KILLED ? ", killed when its grace was over"
						     : "");
	return 0;
}

int start_node(struct node_job *job, struct err *e)
{
	struct node_state s;

	if (job_call(job, cluster_start, PROCESS_RUNNING, &s, e) < 0)
		return -1;
	if (job_effect_by_command(job, NEVER, "its start command has succeeded"))
		return 0;
	job_effect(job, s.started_wall_ns, "running");
	return node_restore_faults(job->ctx->cluster, job->ctx->journal, job->node, e);
}

int undo_start(struct undo_job *job, struct err *e)
{
	static const struct undo_call r = {cluster_start, PROCESS_EXITED, "started again",
					   "down"};

	if (undo_by_call(job, &r, e) < 0)
		return -1;
	return job->text.len
		       ? node_restore_faults(job->cluster, job->journal, job->node, e)
		       : 0;
}

static const struct action_row stop_row = {
	.type.name = "stop",
	.type.compose_verb = "stop",
	.type.traits = ACTION_IS_ORDERLY | ACTION_STOPS_GRACEFULLY,
	.type.reverted_by = "start",
	.type.stops = true,
	.type.order = 10,
	.type.fields = stop_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} stopped", "{0}: остановка"},
	.help = "stop the node with SIGTERM (controlled shutdown), then SIGKILL after a timeout",
	.example = "stop: minority",
	.proven =
		"Docker reports the container as exited, with its exit code; an external node stops responding",
	.undone = "the node is started again",
	.any_container = true,
	.shorthand = "node",
	.undo = UNDO_START,
	.reverts = REVERTS(UNPAUSE), /* Docker unpauses a container that it stops */
	.goal = PROCESS_EXITED,
	.node = stop_node,
	.external = EXTERNAL_STOP | EXTERNAL_START,
	.container_keys = "timeout",
};
ACTION_REGISTER(stop_row)

static const struct action_row start_row = {
	.type.name = "start",
	.type.compose_verb = "start",
	.type.traits = ACTION_STARTS,
	.type.order = 40,
	.type.fields = action_node_fields,
	.type.effect = ACTION_BRINGS_BACK,
	.type.sentence = {"{0} started", "{0}: запуск"},
	.help = "start stopped nodes",
	.example = "start: stopped",
	.proven =
		"Docker reports the container as running; for an external node, its command succeeds",
	.any_container = true,
	.shorthand = "node",
	.reverts = REVERTS(START),
	.goal = PROCESS_RUNNING,
	.node = start_node,
	.external = EXTERNAL_START,
};
ACTION_REGISTER(start_row)

/* ---- kill: SIGKILL, as in a crash. Data that the kernel has accepted still reaches the disk ---- */

static const struct field kill_fields[] = {
	ACTION_NODE,
	{"signal", FIELD_CHOICE, 0, "SIGKILL",
	 "SIGKILL|SIGTERM|SIGINT|SIGHUP|SIGQUIT|SIGABRT|SIGSEGV|SIGBUS",
	 "signal to send; it must terminate the process"},
	{"timeout", FIELD_DURATION, 0, "60s", NULL,
	 "time limit; the action fails if the process still runs"},
	ACTION_FAULT_KEYS,
};

static int kill_node(struct node_job *job, struct err *e)
{
	const char *signal = action_text(job->plan, "signal");
	struct err said = {0};
	struct node_state s;
	int rc = cluster_kill(job->ctx->cluster, job->node, signal, &said);

	if (rc == 0 && strcmp(signal, "SIGKILL") != 0)
		rc = job_wait(job, PROCESS_EXITED, action_num(job->plan, "timeout"), &s,
			      &said);
	if (job_verify(job, PROCESS_EXITED, rc, &said, &s, e) < 0)
		return -1;
	if (!job_ended_by_command(job, &s))
		job_effect(job, s.finished_wall_ns, "exited (%d) of %s", s.exit_code,
			   signal);
	return 0;
}

static const struct action_row kill_row = {
	.type.name = "kill",
	.type.compose_verb = "kill",
	.type.traits = ACTION_IS_SUDDEN | ACTION_KILLS,
	.type.reverted_by = "start",
	.type.stops = true,
	.type.order = 20,
	.type.fields = kill_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} killed[signal: with {signal}]",
			  "{0}: принудительное завершение[signal: сигналом {signal}]"},
	.help = "kill the process with SIGKILL, as in a crash",
	.example = "kill: controller",
	.proven =
		"Docker reports the container as exited, with its exit code; an external node stops responding",
	.undone = "the node is started again",
	.any_container = true,
	.shorthand = "node",
	.undo = UNDO_START,
	.reverts = REVERTS(UNPAUSE),
	.goal = PROCESS_EXITED,
	.node = kill_node,
	.external = EXTERNAL_KILL | EXTERNAL_START,
	.container_keys = "signal",
};
ACTION_REGISTER(kill_row)

/* ---- pause, unpause: connections stay open, so clients wait instead of being refused ---- */

static int pause_possible(struct action_ctx *ctx, UNUSED const struct action_plan *a,
			  struct err *e)
{
	return cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_PAUSE, e);
}

static int pause_node(struct node_job *job, struct err *e)
{
	struct node_state s;

	strbuf_addstr(&job->proof, "paused");
	return job_call(job, cluster_pause, PROCESS_PAUSED, &s, e);
}

static int unpause_node(struct node_job *job, struct err *e)
{
	struct node_state s;

	strbuf_addstr(&job->proof, "running again");
	return job_call(job, cluster_unpause, PROCESS_RUNNING, &s, e);
}

int undo_unpause(struct undo_job *job, struct err *e)
{
	static const struct undo_call r = {cluster_unpause, PROCESS_PAUSED, "unpaused",
					   "paused"};

	return undo_by_call(job, &r, e);
}

static const struct action_row pause_row = {
	.type.name = "pause",
	.type.compose_verb = "pause",
	.type.traits = ACTION_IS_SUDDEN,
	.type.reverted_by = "unpause",
	.type.order = 80,
	.type.fields = action_fault_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} paused", "{0}: пауза"},
	.help = "freeze the processes of the container: connections stay open, but the node does not respond",
	.example = "pause: {node: controller, for: 10s}",
	.proven = "Docker reports the container as paused",
	.undone = "the container is unpaused",
	.any_container = true,
	.shorthand = "node",
	.undo = UNDO_UNPAUSE,
	.goal = PROCESS_PAUSED,
	.possible = pause_possible,
	.node = pause_node,
};
ACTION_REGISTER(pause_row)

static const struct action_row unpause_row = {
	.type.name = "unpause",
	.type.compose_verb = "unpause",
	.type.order = 90,
	.type.fields = action_node_fields,
	.type.effect = ACTION_BRINGS_BACK,
	.type.sentence = {"{0} resumed", "{0}: продолжение после паузы"},
	.help = "resume a paused node",
	.example = "unpause: kafka2",
	.proven = "Docker reports the container as running",
	.any_container = true,
	.shorthand = "node",
	.reverts = REVERTS(UNPAUSE),
	.goal = PROCESS_RUNNING,
	.node = unpause_node,
};
ACTION_REGISTER(unpause_row)
