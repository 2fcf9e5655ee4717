/*
 * slow-disk: limits how fast a node may write to the devices of its log directories.
 *
 * The limit is written to the cgroup of the node's container, because Docker changes it for a running
 * container only from API 1.55 on. Kafka writes to the page cache, and waits for the disk only when
 * it flushes. With cgroups of version 1, the kernel's own write-back is not limited either.
 * If several such faults are pending, the lowest limit counts.
 */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/admin/admin.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"

#include <inttypes.h>

#define ASK_NS (5 * NS_PER_S)
/* The write that proves the limit should take this long, and must take half of it. */
#define PROBE_NS     (500 * NS_PER_MS)
#define NS_PER_CENTI (10 * NS_PER_MS)

enum { NO_LIMIT = 0 };

static const struct field slow_disk_fields[] = {
	ACTION_NODE,
	{"per_second", FIELD_SIZE, FIELD_REQUIRED, NULL, NULL,
	 "bytes that the node may write in a second, 16KiB to 100MiB"},
	ACTION_FAULT_KEYS,
};

static const struct bound slow_disk_bounds[] = {
	{"per_second", INT64_C(16) << 10, INT64_C(100) << 20, "16KiB to 100MiB"},
	ACTION_BOUNDS,
};

/* Sets `file` and `devices`. Only a cgroup with the container's id in its name is taken. Limits are
 * for whole disks, not for their partitions. */
#define FIND_CGROUP                                                                                                                               \
	"need find stat cat grep date\n"                                                                                                          \
	"version=1 top=$CGROUPS/blkio name=blkio.throttle.write_bps_device\n"                                                                     \
	"if [ -e $CGROUPS/cgroup.controllers ]; then version=2 top=$CGROUPS name=io.max; fi\n"                                                    \
	"own=$(find $top/ -type d -name \"*$CONTAINER*\" ! -name '*conmon*' -prune 2>/dev/null) || :\n"                                           \
	"file=$own/$name\n"                                                                                                                       \
	"[ -n \"$own\" ] && [ -w \"$file\" ] ||\n"                                                                                                \
	"	fail \"its cgroup has no $name that can be written: this needs a Docker daemon that runs as root, and a kernel with I/O throttling\"\n" \
	"devices=\n"                                                                                                                              \
	"for d; do\n"                                                                                                                             \
	"	n=$(stat -c %d \"$d\"); dev=$(((n >> 8) & 4095)):$(((n & 255) | ((n >> 12) & 1048320)))\n"                                              \
	"	[ -e /sys/dev/block/$dev ] ||\n"                                                                                                        \
	"		fail \"$d is on $(stat -f -c %T \"$d\"), which has no block device to limit: use a volume on ext4 or XFS\"\n"                          \
	"	if [ -e /sys/dev/block/$dev/partition ]; then dev=$(cat /sys/dev/block/$dev/../dev); fi\n"                                              \
	"	devices=\"$devices $dev\"\n"                                                                                                            \
	"done\n"                                                                                                                                  \
	"echo version $version\n"

static const char can_limit_script[] = FIND_CGROUP
	"if grep -Eq '^[0-9:]+ [0-9]+$|wbps=[0-9]' \"$file\"; then\n"
	"	fail \"it has a limit for writing already, which would be lost: remove blkio_config\"\n"
	"fi\n";

static const char limit_script[] = FIND_CGROUP
	"was=$(cat \"$file\")\n"
	"if [ $version = 1 ]; then to=$bps; elif [ $bps = 0 ]; then to=wbps=max; else to=wbps=$bps; fi\n"
	"for dev in $devices; do\n"
	"	echo \"$dev $to\" >\"$file\" || fail \"the kernel refuses the limit for device $dev\"\n"
	"done\n"
	"echo at $(date +%s%N)\n"
	"[ \"$was\" = \"$(cat \"$file\")\" ] || echo changed 1\n";

/* Runs in the node's own container, and so in its cgroup. Prints hundredths of a second. */
static const char probe_script[] =
	"f=$1/.kchaos-probe; trap 'rm -f \"$f\"' EXIT\n"
	"read -r a _ </proc/uptime\n"
	"said=$(dd if=/dev/zero of=\"$f\" bs=$2 count=1 conv=fsync 2>&1) || { echo \"$said\"; exit 1; }\n"
	"read -r b _ </proc/uptime\n"
	"echo $((${b%.*}${b#*.} - ${a%.*}${a#*.}))\n";

/* The lowest limit of all pending faults, without entry `except`. */
static int64_t slow_disk_lowest_limit(struct journal *j, const struct node *node,
				      int64_t except)
{
	struct undo_entries all;
	int64_t lowest = NO_LIMIT;

	journal_list(j, UNDO_SLOW_DISK, node->id, &all);
	for (size_t i = 0; i < all.len; i++) {
		int64_t n = undo_detail_num(all.item[i].detail, "bps", NO_LIMIT);

		if (all.item[i].number != except && n > 0 &&
		    (lowest == NO_LIMIT || n < lowest))
			lowest = n;
	}
	undo_entries_release(&all);
	return lowest;
}

static int slow_disk_run(struct cluster *c, const struct node *node,
			 const struct disk_task *task, struct params *said, struct err *e)
{
	struct node_disk d;
	int rc = disk_find(c, node, DISK_OURS, &d, e);

	if (rc == 0)
		rc = disk_cgroup_script(c, node, &d, task, said, e);
	if (rc == 0)
		params_set(said, "dir", d.dir, 0);
	node_disk_release(&d);
	return rc;
}

static int slow_disk_set(struct cluster *c, const struct node *node, int64_t bps,
			 struct params *said, struct err *e)
{
	char *vars = xasprintf("bps=%" PRId64, bps);
	struct disk_task task = {"throttle", "", vars, limit_script};
	int rc = slow_disk_run(c, node, &task, said, e);

	free(vars);
	return rc;
}

/* ---- does Kafka meet the limit? ---- */

/* Does a topic of the scenario make its producers wait for the disk? */
static int slow_disk_any_topic_flushes(const struct action_ctx *ctx, bool *out,
				       struct err *e)
{
	*out = false;
	for (size_t i = 0; i < ctx->plan->n_topics && !*out; i++) {
		int64_t messages = INT64_MAX;
		char *value = NULL;

		if (admin_topic_value(ctx->cluster, ctx->plan->topics[i].name,
				      "flush.messages", ASK_NS, &value, e) < 0)
			return -1;
		*out = value && str_to_int(value, &messages) && messages < INT64_MAX;
		free(value);
	}
	return 0;
}

static int slow_disk_probe(struct node_job *job, const char *dir, int64_t bytes,
			   int64_t *out_ns, struct err *e)
{
	char *size = xasprintf("%" PRId64, bytes);
	const char *const argv[] = {"/bin/sh", "-c", probe_script, "probe",
				    dir,       size, NULL};
	struct strbuf out = STRBUF_INIT;
	int code = 0,
	    rc = cluster_exec(job->ctx->cluster, job->node, argv, 0, &code, &out, e);

	if (rc == 0 && code != 0)
		rc = err_set(e, CODE_DISK_SCRIPT,
			     "%s: the write that measures the limit failed: %.200s",
			     node_title(job->node).text, strbuf_text(&out));
	*out_ns = strtol(strbuf_text(&out), NULL, 10) % INT32_MAX * NS_PER_CENTI;
	strbuf_release(&out);
	free(size);
	return rc;
}

static int slow_disk_check_effect(struct node_job *job, int64_t bps,
				  const struct params *said, bool is_cached,
				  struct err *e)
{
	int64_t bytes = bps * PROBE_NS / NS_PER_S, took_ns;

	if (slow_disk_probe(job, params_text(said, "dir", "."), bytes, &took_ns, e) < 0)
		return -1;
	if (took_ns < PROBE_NS / 2)
		return err_set(
			e, CODE_NO_EFFECT,
			"no effect: %s wrote and flushed %s in %s, so the kernel does not apply the limit to this file system: use a volume on ext4 or XFS",
			node_title(job->node).text, BYTES_TEXT(bytes),
			DURATION_TEXT(took_ns));
	job_effect(
		job, disk_at(said), "writes limited to %s/s: flushing %s took %s%s",
		BYTES_TEXT(bps), BYTES_TEXT(bytes), DURATION_TEXT(took_ns),
		is_cached
			? "; no topic has flush.messages, so records wait only when the page cache is full"
			: "");
	return 0;
}

/* ---- the action ---- */

static int slow_disk_check_version(struct node_job *job, struct err *e)
{
	static const struct disk_task look = {"cgroup", "", "", FIND_CGROUP};
	struct params said = {0};
	int rc = slow_disk_run(job->ctx->cluster, job->node, &look, &said, e);

	if (rc == 0 && params_num(&said, "version", 0) == 1)
		rc = err_set(
			e, CODE_NO_EFFECT,
			"no effect: %s writes records to the page cache, which cgroups of version 1 do not limit: give a topic 'config: {flush.messages: 1}'",
			node_title(job->node).text);
	params_release(&said);
	return rc;
}

static int slow_disk_limit(struct node_job *job, bool is_cached, struct err *e)
{
	char *detail = xasprintf("bps=%" PRId64, action_num(job->plan, "per_second"));
	struct params said = {0};
	int64_t bps;
	int rc;

	node_lock(UNDO_SLOW_DISK, job->node->id);
	rc = job_add_undo(job, UNDO_SLOW_DISK, detail, e);
	bps = slow_disk_lowest_limit(job->ctx->journal, job->node, 0);
	if (rc == 0)
		rc = slow_disk_set(job->ctx->cluster, job->node, bps, &said, e);
	node_unlock(UNDO_SLOW_DISK, job->node->id);
	if (rc == 0)
		rc = slow_disk_check_effect(job, bps, &said, is_cached, e);
	params_release(&said);
	free(detail);
	return rc;
}

/* A node that is only a controller flushes all that it writes. */
static int slow_disk_node(struct node_job *job, struct err *e)
{
	struct node_state s;
	bool flushes = true;

	if (cluster_inspect(job->ctx->cluster, job->node, &s, e) < 0)
		return -1;
	if (s.state != PROCESS_RUNNING)
		return err_set(e, CODE_NO_EFFECT,
			       "no effect: %s is %s: select a running node",
			       node_title(job->node).text, process_state_name(s.state));
	if (job->node->roles & ROLE_BROKER &&
	    slow_disk_any_topic_flushes(job->ctx, &flushes, e) < 0)
		return -1;
	if (!flushes && slow_disk_check_version(job, e) < 0)
		return -1;
	return slow_disk_limit(job, !flushes, e);
}

static int slow_disk_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	static const struct disk_task look = {"cgroup", "", "", can_limit_script};
	struct params said = {0};
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < ctx->topology->len; i++)
		if (action_may_select(ctx, a, &ctx->topology->nodes[i]))
			rc = slow_disk_run(ctx->cluster, &ctx->topology->nodes[i], &look,
					   &said, e);
	params_release(&said);
	return rc;
}

/* ---- reverting, and restarts. A container that has ended has no cgroup ---- */

static int slow_disk_update(struct cluster *c, struct journal *j, const struct node *node,
			    int64_t except, struct params *said, struct err *e)
{
	struct err why = {0};
	bool runs;

	if (node_process_runs(c, node, &runs, e) < 0)
		return -1;
	if (!runs || slow_disk_set(c, node, slow_disk_lowest_limit(j, node, except), said,
				   &why) == 0)
		return 0;
	if (node_process_runs(c, node, &runs, e) < 0)
		return -1;
	if (runs)
		*e = why;
	return runs ? -1 : 0;
}

int undo_slow_disk(struct undo_job *job, struct err *e)
{
	int64_t number = job->undo_entry->number;
	struct params said = {0};
	int rc;

	rc = slow_disk_update(job->cluster, job->journal, job->node, number, &said, e);
	if (rc == 0 && params_num(&said, "changed", 0))
		undo_append_text(
			job, "writes %s again",
			journal_has(job->journal, UNDO_SLOW_DISK, job->node->id, number)
				? "faster"
				: "at full speed");
	params_release(&said);
	return rc;
}

/* The lock keeps a fault from being set again while it is reverted. */
int slow_disk_restore(struct cluster *c, struct journal *j, const struct node *node,
		      struct err *e)
{
	struct params said = {0};
	int rc = 0;

	if (!journal_has(j, UNDO_SLOW_DISK, node->id, 0))
		return 0;
	node_lock(UNDO_SLOW_DISK, node->id);
	rc = slow_disk_update(c, j, node, 0, &said, e);
	node_unlock(UNDO_SLOW_DISK, node->id);
	params_release(&said);
	return rc < 0 ? err_wrap(e, "%s runs, but without its slow disk",
				 node_title(node).text)
		      : 0;
}

static const struct action_row slow_disk_row = {
	.type.name = "slow-disk",
	.type.traits = ACTION_SLOWS,
	.type.order = 217,
	.type.fields = slow_disk_fields,
	.type.lasts = true,
	.type.ends_with_process = true,
	.type.sentence = {"disk of {0} limited to {per_second}/s",
			  "{0}: запись на диск ограничена до {per_second}/с"},
	.help = "limit how fast the node writes to the disk of its log; Kafka waits for the disk only when it flushes",
	.example = "slow-disk: {node: kafka2, per_second: 256KiB}",
	.needs =
		"a Docker daemon that runs as root, I/O throttling in the kernel, and log directories on volumes of a block device",
	.proven = "a flushed write in the container takes as long as the limit demands",
	.undone = "the limit is removed",
	.bounds = slow_disk_bounds,
	.possible = slow_disk_possible,
	.node = slow_disk_node,
	.needs_log_volume = action_always,
};
ACTION_REGISTER(slow_disk_row)
