/*
 * corrupt: cuts off or overwrites the end of a log's newest segment, like a disk that lost writes it had
 * confirmed. Only for a stopped node, because a running one has the end in its memory.
 */
#include "base/mem.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"

#include <inttypes.h>

static const struct field corrupt_fields[] = {
	ACTION_NODE,
	{"what", FIELD_TEXT, 0, "metadata", NULL,
	 "log to damage: metadata (the KRaft metadata log) or TOPIC/PARTITION"},
	{"how", FIELD_CHOICE, 0, "garble", "garble|truncate",
	 "garble: overwrite the end of the log; truncate: cut it off"},
	{"bytes", FIELD_SIZE, 0, "1KiB", NULL,
	 "number of bytes at the end of the log, 1B to 64MiB"},
	ACTION_LAST_KEYS,
};

static const struct bound corrupt_bounds[] = {
	{"bytes", 1, INT64_C(64) << 20, "1B to 64MiB"},
	ACTION_BOUNDS,
};

/* The names of segments are their first offsets with leading zeros, so the last name is the newest. The active
 * segment may still be empty. */
static const char corrupt_script[] =
	"for d; do if [ -d \"$d/$log\" ]; then cd \"$d\"; fi; done\n"
	"[ -d \"$log\" ] || fail \"there is no $log in $*\"\n"
	"cd \"$log\"\n"
	"f=''\n"
	"for s in [0-9]*.log; do if [ -s \"$s\" ]; then f=$s; fi; done\n"
	"[ -n \"$f\" ] || fail \"every segment of $log is empty\"\n"
	"size=$(wc -c <\"$f\")\n"
	"if [ $bytes -gt $size ]; then bytes=$size; fi\n"
	"echo segment $f\necho before $size\necho sum_before $(cksum <\"$f\")\n"
	"if [ $how = truncate ]; then truncate -s $((size - bytes)) \"$f\"\n"
	"else head -c $bytes /dev/zero | LC_ALL=C tr '\\000' '\\245' |\n"
	"	dd of=\"$f\" bs=65536 oflag=seek_bytes seek=$((size - bytes)) conv=notrunc "
	"2>/dev/null\n"
	"fi\n"
	"sync \"$f\"\n"
	"echo at $(date +%s%N)\n"
	"echo bytes $bytes\necho after $(wc -c <\"$f\")\necho sum_after $(cksum <\"$f\")\n";

/* NULL: invalid text. Caller frees. */
static char *corrupt_log_directory(const char *what)
{
	return strcmp(what, "metadata") == 0 ? xstrdup("__cluster_metadata-0")
					     : disk_partition_folder(what);
}

static int corrupt_fits(const struct plan *plan, const struct action_plan *a,
			struct err *e)
{
	const char *what = action_text(a, "what");
	char *folder = corrupt_log_directory(what), *topic;
	int32_t partition;
	int rc = 0;

	if (!folder)
		return err_set(
			e, CODE_ACTION_VALUE,
			"'what: %.60s' is neither metadata nor a partition such as "
			"payments/0",
			what);
	free(folder);
	if (!partition_from_text(what, &topic, &partition))
		return 0; /* metadata */
	rc = action_check_own_topic(plan, topic, partition, e);
	free(topic);
	return rc;
}

static int corrupt_check_node_is_down(struct node_job *job, struct err *e)
{
	struct node_state s;

	if (cluster_inspect(job->ctx->cluster, job->node, &s, e) < 0)
		return -1;
	if (s.state == PROCESS_EXITED)
		return 0;
	return err_set(
		e, CODE_NODE_UP,
		"node %d (%s) is running, and would overwrite the end of the log from its memory: stop or kill it first",
		job->node->id, job->node->name);
}

static int corrupt_check_effect(struct node_job *job, const struct params *said,
				struct err *e)
{
	const char *before = params_text(said, "sum_before", "?");
	const char *after = params_text(said, "sum_after", "?");

	if (strcmp(before, after) == 0)
		return err_set(e, CODE_NO_EFFECT, "no effect: %s of node %d is as it was",
			       params_text(said, "segment", "?"), job->node->id);
	job_effect(job, disk_at(said),
		   "%s of %s: %s bytes before, %s after, cksum %.*s, then %.*s",
		   params_text(said, "segment", "?"), action_text(job->plan, "what"),
		   params_text(said, "before", "?"), params_text(said, "after", "?"),
		   (int)strcspn(before, " "), before, (int)strcspn(after, " "), after);
	return 0;
}

static int corrupt_segment(struct node_job *job, struct params *said, struct err *e)
{
	char *folder = corrupt_log_directory(action_text(job->plan, "what"));
	char *vars = xasprintf("log=%s how=%s bytes=%" PRId64, folder,
			       action_text(job->plan, "how"),
			       action_num(job->plan, "bytes"));
	struct disk_task task = {"corrupt", "", vars, corrupt_script};
	int rc = disk_run(job->ctx->cluster, job->node, DISK_OURS, &task, said, e);

	free(folder);
	free(vars);
	return rc;
}

static int corrupt_node(struct node_job *job, struct err *e)
{
	struct params said = {0};
	int rc = corrupt_check_node_is_down(job, e);

	if (rc == 0)
		rc = corrupt_segment(job, &said, e);
	if (rc == 0)
		rc = corrupt_check_effect(job, &said, e);
	params_release(&said);
	return rc;
}

static int corrupt_possible(struct action_ctx *ctx, const struct action_plan *a,
			    struct err *e)
{
	return disk_possible_writable(ctx, a,
				      "need wc cksum truncate head tr dd sync date", e);
}

static const struct action_row corrupt_row = {
	.type.name = "corrupt",
	.type.traits = ACTION_DAMAGES_LOGS,
	.type.order = 220,
	.type.fields = corrupt_fields,
	.type.sentence =
		{"last {bytes} of the {what} log of {0} "
		 "[how=garble:overwritten][how=truncate:cut off]",
		 "{0}: конец лога[what=metadata: метаданных][what: {what}] ({bytes}) "
		 "[how=garble:испорчен][how=truncate:отрезан]"},
	.help = "overwrite or truncate the end of a log of a stopped node",
	.example = "corrupt: {node: stopped, what: payments/0, how: truncate}",
	.needs = "a stopped node with its log directory on a volume",
	.proven = "size or checksum of the log segment have changed",
	.undone = "not possible; use wipe-disk",
	.bounds = corrupt_bounds,
	.shorthand = "node",
	.fits = corrupt_fits,
	.not_adopted = "corrupt overwrites data that kchaos cannot restore",
	.possible = corrupt_possible,
	.node = corrupt_node,
	.needs_log_volume = action_always,
};
ACTION_REGISTER(corrupt_row)
