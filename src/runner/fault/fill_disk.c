/*
 * fill-disk: fills the free space of the log's disk with a file. The broker notices at its next write, and
 * ends if this was its only disk.
 *
 * There is one file per node. If several such faults are pending, the one that leaves the least space sets
 * its size.
 */
#include "base/format.h"
#include "base/mem.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"
#include "runner/fault/undo.h"

#include <inttypes.h>

enum { NO_FAULT_PENDING = -1 };

/* Time between the first failed write and the end of the process. */
#define ENDS_WITHIN_NS (2 * NS_PER_S)

static const struct field fill_disk_fields[] = {
	ACTION_NODE,
	{"leave", FIELD_SIZE, 0, "1MiB", NULL, "free space that remains"},
	ACTION_FAULT_KEYS,
};

/* df(1) counts in KiB. A file system larger than the volume is the host's, and must not be filled. */
static const char look_script[] =
	"need df wc truncate dd rm date\n"
	"size() { df -Pk . | { read -r _; read -r _ n _; echo $((n * 1024)); }; }\n"
	"free() { df -Pk . | { read -r _; read -r _ _ _ n _; echo $((n * 1024)); }; }\n"
	"[ $(size) -le $limit ] ||\n"
	"	fail \"the file system has $(size) bytes, its volume only $limit: not touched\"\n";

static const char disk_filler_script[] =
	"b=.kchaos-ballast had=0 want=0\n"
	"[ ! -e $b ] || had=$(wc -c <$b)\n"
	"before=$(free)\n"
	"if [ $leave -ge 0 ]; then want=$((had + before - leave)); fi\n"
	"if [ $want -le 0 ]; then rm -f $b; want=0\n"
	"elif [ $want -lt $had ]; then truncate -s $want $b\n"
	"elif [ $want -gt $had ]; then\n"
	"	fallocate -l $want $b 2>/dev/null || {\n"
	"		dd if=/dev/zero bs=4096 count=$(((want - had) / 4096)) 2>/dev/null >>$b || :\n"
	"		[ $(wc -c <$b) -gt $had ]\n"
	"	}\n"
	"fi\n"
	"echo at $(date +%s%N)\n"
	"echo had $had\necho has $want\necho before $before\necho after $(free)\n";

/* The least free space of all pending faults, without entry `except`. NO_FAULT_PENDING: no fault is pending. */
static int64_t fill_disk_free_target(struct journal *j, const struct node *node,
				     int64_t except)
{
	struct undo_entries all;
	int64_t leave = NO_FAULT_PENDING;

	journal_list(j, UNDO_DISK_FILLER, node->id, &all);
	for (size_t i = 0; i < all.len; i++) {
		int64_t n = undo_detail_num(all.item[i].detail, "leave",
					    NO_FAULT_PENDING);

		if (all.item[i].number != except && n >= 0 && (leave < 0 || n < leave))
			leave = n;
	}
	undo_entries_release(&all);
	return leave;
}

static int fill_disk_resize_file(struct cluster *c, struct journal *j,
				 const struct node *node, int64_t except,
				 struct params *said, struct err *e)
{
	char *vars = xasprintf("leave=%" PRId64, fill_disk_free_target(j, node, except));
	char *body = xasprintf("%s%s", look_script, disk_filler_script);
	struct disk_task task = {"ballast", "", vars, body};
	int rc = disk_run(c, node, DISK_LIMITED, &task, said, e);

	free(vars);
	free(body);
	return rc;
}

static int fill_disk_check_effect(struct node_job *job, const struct params *said,
				  struct err *e)
{
	int64_t has = params_num(said, "has", 0), after = params_num(said, "after", 0);

	if (has <= params_num(said, "had", 0))
		return err_set(e, CODE_NO_EFFECT,
			       "no effect: node %d (%s) has only %s of its disk free",
			       job->node->id, job->node->name,
			       BYTES_TEXT(params_num(said, "before", 0)));
	job_effect(job, disk_at(said), "disk filled by %s, %s free", BYTES_TEXT(has),
		   BYTES_TEXT(after));
	return 0;
}

static int fill_disk_write_undo(struct node_job *job, struct err *e)
{
	char *detail;
	bool ran;
	int rc;

	if (node_process_runs(job->ctx->cluster, job->node, &ran, e) < 0)
		return -1;
	detail = xasprintf("leave=%" PRId64 " ran=%d", action_num(job->plan, "leave"),
			   ran);
	rc = job_add_undo(job, UNDO_DISK_FILLER, detail, e);
	free(detail);
	return rc;
}

static int fill_disk_node(struct node_job *job, struct err *e)
{
	struct params said = {0};
	int rc = fill_disk_write_undo(job, e);

	if (rc == 0)
		rc = fill_disk_resize_file(job->ctx->cluster, job->ctx->journal,
					   job->node, 0, &said, e);
	if (rc == 0)
		rc = fill_disk_check_effect(job, &said, e);
	params_release(&said);
	return rc;
}

static int fill_disk_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	static const struct disk_task probe = {"look", "", "", look_script};

	return disk_possible(ctx, a, DISK_LIMITED, &probe, e);
}

/* Did a write of the broker fail? Not if there was still free space. */
static bool broker_saw_full_disk(const struct params *said)
{
	enum { TO_SPARE = 256 * 1024 };

	return params_num(said, "had", 0) > 0 && params_num(said, "before", 0) < TO_SPARE;
}

static int fill_disk_release_space(struct undo_job *job, struct params *said,
				   struct err *e)
{
	int64_t had, has;
	int rc;

	node_lock(LOCK_NODE, job->node->id);
	rc = fill_disk_resize_file(job->cluster, job->journal, job->node,
				   job->undo_entry->number, said, e);
	node_unlock(LOCK_NODE, job->node->id);
	had = params_num(said, "had", 0);
	has = params_num(said, "has", 0);
	if (rc == 0 && had > has)
		undo_append_text(job, "has %s of its disk back", BYTES_TEXT(had - has));
	return rc;
}

int undo_disk_filler(struct undo_job *job, struct err *e)
{
	struct params said = {0};
	int rc = fill_disk_release_space(job, &said, e);

	if (rc == 0 && broker_saw_full_disk(&said))
		rc = undo_await_exit(job, ENDS_WITHIN_NS, e);
	if (rc == 0)
		rc = undo_restart_if_exited(job, e);
	params_release(&said);
	return rc;
}

static const struct action_row fill_disk_row = {
	.type.name = "fill-disk",
	.type.order = 190,
	.type.fields = fill_disk_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"disk of {0} filled[leave: but for {leave}]",
			  "{0}: диск заполнен[leave:, свободно {leave}]"},
	.help = "fill the disk of the log directory; the broker shuts down at its next failed write",
	.example = "fill-disk: {node: leader of payments/0, leave: 0B}",
	.needs =
		"a log directory on a volume of limited size, see compose/small-disks-3.yaml",
	.proven = "df reports the free space of the node's log directory",
	.undone = "the filler is removed; a node that the full disk stopped is restarted",
	.shorthand = "node",
	.possible = fill_disk_possible,
	.lock = LOCK_NODE,
	.node = fill_disk_node,
};
ACTION_REGISTER(fill_disk_row)
