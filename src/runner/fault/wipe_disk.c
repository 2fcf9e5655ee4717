/*
 * wipe-disk: a node that returns with a new, empty disk: it is killed, its log deleted, and the node started.
 * Its replicas are copied from the other nodes. With a static quorum, it is a voter again.
 */
#include "base/format.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"

#include <inttypes.h>

/* A directory that lies in another one is deleted with it. */
static const char wipe_script[] =
	"count() { all=$(find . -type f); n=0; [ -z \"$all\" ] || n=$(echo \"$all\" | wc -l); }\n"
	"files=0 kib=0 left=0\n"
	"for d; do\n"
	"	[ -d \"$d\" ] || continue\n"
	"	cd \"$d\"\n"
	"	count; files=$((files + n)) kib=$((kib + $(du -sk . | cut -f1)))\n"
	"	find . -mindepth 1 -maxdepth 1 -exec rm -rf {} +\n"
	"	count; left=$((left + n))\n"
	"done\n"
	"echo files $files\necho bytes $((kib * 1024))\necho left $left\n";

static int wipe_disk_delete_log(struct node_job *job, struct params *said, struct err *e)
{
	static const struct disk_task task = {"wipe", "", "", wipe_script};
	int rc = disk_run(job->ctx->cluster, job->node, DISK_OURS, &task, said, e);

	if (rc == 0 && params_num(said, "left", 1) != 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: node %d (%s) still has %" PRId64
			     " files in its log directory",
			     job->node->id, job->node->name, params_num(said, "left", 1));
	return rc;
}

static int start_again(struct node_job *job, const struct params *said, struct err *e)
{
	int64_t down_ns = job->effective_ns;
	struct node_state s;

	if (job_call(job, cluster_start, PROCESS_RUNNING, &s, e) < 0)
		return -1;
	job_effect(job, s.started_wall_ns, "running");
	job_effect(job, NEVER,
		   "killed, %" PRId64 " files (%s) deleted, running again %.2f s later",
		   params_num(said, "files", 0), BYTES_TEXT(params_num(said, "bytes", 0)),
		   ns_to_s(job->effective_ns - down_ns));
	job->effective_ns = down_ns;
	return node_restore_faults(job->ctx->cluster, job->ctx->journal, job->node, e);
}

static int wipe_disk_node(struct node_job *job, struct err *e)
{
	struct params said = {0};
	int rc = job_kill(job, e);

	if (rc == 0)
		rc = wipe_disk_delete_log(job, &said, e);
	if (rc == 0)
		rc = start_again(job, &said, e);
	if (rc == 0 && params_num(&said, "files", 0) == 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: %s had no files in its log directory",
			     node_title(job->node).text);
	params_release(&said);
	return rc;
}

static int wipe_disk_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	return disk_possible_writable(ctx, a, "need find rm wc du cut", e);
}

static const struct action_row wipe_disk_row = {
	.type.name = "wipe-disk",
	.type.traits = ACTION_DAMAGES_LOGS,
	.type.stops = true,
	.type.order = 200,
	.type.fields = action_node_fields,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"disk of {0} replaced by an empty one",
			  "{0}: диск заменён пустым"},
	.help = "replace the disk: kill the node, delete everything in its log directory, start it",
	.example = "wipe-disk: kafka2",
	.needs = "a log directory on a volume",
	.proven =
		"the log directory is empty, then Docker reports the container as running",
	.undone = "not possible; the node copies its replicas from the other brokers",
	.shorthand = "node",
	.undo = UNDO_START,
	.reverts = REVERTS(START) | REVERTS(UNPAUSE),
	.not_adopted = "wipe-disk deletes data that kchaos cannot restore",
	.possible = wipe_disk_possible,
	.node = wipe_disk_node,
	.needs_log_volume = action_always,
};
ACTION_REGISTER(wipe_disk_row)
