/*
 * read-only: makes the disk of the node's log read-only, as a file system does after an error.
 *
 * The kernel refuses this while files are open for writing. So the node is stopped first and started
 * again. Kafka then ends at once, because it cannot lock the disk.
 */
#include "base/clock.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"
#include "runner/fault/undo.h"

/* Time between the start on a read-only disk and the end of the process. */
#define ENDS_WITHIN_NS (5 * NS_PER_S)

static const struct field read_only_fields[] = {
	ACTION_NODE,
	{"timeout", FIELD_DURATION, 0, NULL, NULL,
	 "time between SIGTERM and SIGKILL when the node is stopped; default: the container's stop timeout"},
	ACTION_FAULT_KEYS,
};

/* Only for a whole file system: for a directory of the host's disk, the host's file system would become read-only,
 * because remounting without "bind" changes the file system everywhere. */
static const char remount_script[] =
	"need df tail head mount rm date\n"
	"mnt=$(df -P . | { read -r _; read -r _ _ _ _ _ m; echo \"$m\"; })\n"
	"line=$(while read -r l; do set -- $l; [ \"$5\" = \"$mnt\" ] && echo \"$l\"; done "
	"</proc/self/mountinfo | tail -n 1)\n"
	"set -- $line\n"
	"[ \"$4\" = / ] || fail \"$mnt is a folder of another file system: not touched\"\n"
	"case $line in *' - tmpfs '*) ;; *) fail \"$mnt is no tmpfs: not touched\" ;; esac\n"
	"can_write() { (: >.kchaos-write) 2>/dev/null && rm -f .kchaos-write; }\n"
	"if can_write; then was=rw; else was=ro; fi\n"
	"said=$(mount -o remount,$to \"$mnt\" 2>&1) ||\n"
	"	fail \"it cannot be made $to: $(echo \"$said\" | head -n 1)\"\n"
	"why=$( { : >.kchaos-write; } 2>&1) && is=rw || is=ro\n"
	"[ $is = ro ] || rm -f .kchaos-write\n"
	"echo at $(date +%s%N)\n"
	"echo was $was\necho is $is\necho why ${why##*: }\n";

static int read_only_remount_disk(struct cluster *c, const struct node *node,
				  bool is_readonly, struct params *said, struct err *e)
{
	struct disk_task task = {"remount", "SYS_ADMIN", is_readonly ? "to=ro" : "to=rw",
				 remount_script};
	struct node_disk d;
	int rc = disk_find(c, node, DISK_LIMITED, &d, e);

	if (rc == 0)
		rc = disk_script(c, node, &d, &task, said, e);
	if (rc == 0 &&
	    strcmp(params_text(said, "is", ""), is_readonly ? "ro" : "rw") != 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: node %d (%s) can%s write to %s", node->id,
			     node->name, is_readonly ? "" : "not", d.dir);
	node_disk_release(&d);
	return rc;
}

static int read_only_node(struct node_job *job, struct err *e)
{
	struct params said = {0};
	struct node_state s;
	bool ran;
	int rc = node_process_runs(job->ctx->cluster, job->node, &ran, e);

	if (rc == 0)
		rc = job_add_undo(job, UNDO_READONLY, ran ? "ran=1" : "ran=0", e);
	if (rc == 0)
		rc = job_stop(job, &s, e);
	if (rc == 0)
		rc = read_only_remount_disk(job->ctx->cluster, job->node, true, &said, e);
	if (rc == 0)
		job_effect(job, disk_at(&said), "a write fails: %s%s",
			   params_text(&said, "why", "?"), ran ? "; started on it" : "");
	if (rc == 0 && ran)
		rc = node_start_with_fault(job->ctx->cluster, job->ctx->journal,
					   job->node, e);
	params_release(&said);
	return rc;
}

/* Remounting a writable disk as writable needs the same permissions. */
static int read_only_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	static const struct disk_task probe = {"look", "SYS_ADMIN", "to=rw",
					       remount_script};

	return disk_possible(ctx, a, DISK_LIMITED, &probe, e);
}

/* Kafka ends soon after its start on such a disk, so it may be about to. The time since the start is computed
 * with the host's clock, which may differ from this machine's. */
static bool is_just_started(const struct node_state *s)
{
	int64_t now = s->reported_wall_ns;
	struct clock ours;

	clock_start(&ours);
	if (!now)
		now = ours.wall_start_ns;
	return s->state == PROCESS_RUNNING && s->started_wall_ns != NEVER &&
	       now - s->started_wall_ns < ENDS_WITHIN_NS;
}

int undo_readonly(struct undo_job *job, struct err *e)
{
	struct params said = {0};
	int rc = 0;

	node_lock(LOCK_NODE, job->node->id);
	if (!journal_has(job->journal, UNDO_READONLY, job->node->id,
			 job->undo_entry->number))
		rc = read_only_remount_disk(job->cluster, job->node, false, &said, e);
	node_unlock(LOCK_NODE, job->node->id);
	if (rc == 0 && strcmp(params_text(&said, "was", ""), "ro") == 0)
		undo_append_text(job, "can write to its disk again");
	params_release(&said);
	if (rc == 0 && is_just_started(&job->before))
		rc = undo_await_exit(job, ENDS_WITHIN_NS, e);
	return rc == 0 ? undo_restart_if_exited(job, e) : rc;
}

static const struct action_row read_only_row = {
	.type.name = "read-only",
	.type.stops = true,
	.type.order = 210,
	.type.fields = read_only_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"disk of {0} made read-only", "{0}: диск только для чтения"},
	.help = "stop the node, make the disk of its log directory read-only, start it; the node then fails",
	.example = "read-only: kafka2",
	.needs =
		"a log directory on a volume of limited size, see compose/small-disks-3.yaml",
	.proven = "writing a file to the disk fails",
	.undone = "the disk is made writable, and the node is started again",
	.shorthand = "node",
	.reverts = REVERTS(UNPAUSE), /* Docker unpauses a container that it stops */
	.possible = read_only_possible,
	.lock = LOCK_NODE,
	.node = read_only_node,
};
ACTION_REGISTER(read_only_row)
