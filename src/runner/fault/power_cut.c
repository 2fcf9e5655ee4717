/*
 * power-cut: kills nodes, and removes the data that they wrote in the last seconds, as if the power
 * of their machines had failed. Kafka relies on the operating system to write data to the disk, so
 * a `kill` loses nothing.
 *
 * The sizes of all logs are recorded `unflushed` before the kill, and restored after it. The
 * metadata log is not changed, because Kafka flushes it before it confirms a change.
 */
#include "base/format.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"

#include <inttypes.h>

/* Time that helper containers need to record the sizes. Several nodes are killed at the same time. */
#define RECORDING_NS (3 * NS_PER_S)

static const struct field power_cut_fields[] = {
	ACTION_NODE,
	{"unflushed", FIELD_DURATION, 0, "5s", NULL,
	 "what was written in this time before the power cut is lost, 100ms to 60s"},
	ACTION_FAULT_KEYS,
};

static const struct bound power_cut_bounds[] = {
	{"unflushed", 100 * NS_PER_MS, 60 * NS_PER_S, "100ms to 60s"},
	ACTION_BOUNDS,
};

#define SIZES ".kchaos-sizes"

/* Lines "SIZE ./PARTITION/SEGMENT" of the current directory. It fails if retention deletes a segment meanwhile. */
#define LIST_SIZES                                                                            \
	"sizes() { set -- ./*/*.log; [ \"$1\" = './*/*.log' ] || stat -c '%s %n' \"$@\"; }\n" \
	"is_metadata() { case $1 in ./__cluster_metadata-0/*) ;; *) false ;; esac; }\n"

static const char record_script[] = LIST_SIZES
	"logs=0\n"
	"for d; do\n"
	"	cd \"$d\"\n"
	"	sizes >" SIZES " || sizes >" SIZES "\n"
	"	while read -r _ log; do is_metadata \"$log\" || logs=$((logs + 1)); done <" SIZES
	"\n"
	"done\n"
	"echo logs $logs\n";

/* A segment that was not listed is new. Kafka rebuilds the indexes, because the shutdown was not clean. */
static const char cut_script[] = LIST_SIZES
	"logs=0 bytes=0\n"
	"for d; do\n"
	"	cd \"$d\"\n"
	"	sizes >" SIZES ".now\n"
	"	while read -r now log; do\n"
	"		if [ \"$now\" = 0 ] || is_metadata \"$log\"; then continue; fi\n"
	"		before=$(grep -F \" $log\" " SIZES ") || [ $? = 1 ]\n"
	"		before=${before%% *}\n"
	"		[ \"$now\" -gt \"${before:=0}\" ] || continue\n"
	"		truncate -s \"$before\" \"$log\"\n"
	"		[ \"$(stat -c %s \"$log\")\" = \"$before\" ] || fail \"no effect: $log was not cut\"\n"
	"		logs=$((logs + 1)) bytes=$((bytes + now - before))\n"
	"	done <" SIZES ".now\n"
	"	rm -f " SIZES " " SIZES ".now\n"
	"	sync .\n"
	"done\n"
	"echo logs $logs\necho bytes $bytes\n";

/* A node that is only a controller has nothing but the metadata log. */
static int power_cut_list_logs(struct node_job *job, const struct node_disk *d,
			       struct err *e)
{
	static const struct disk_task task = {"sizes", "", "", record_script};
	struct params said = {0};
	int rc = disk_script(job->ctx->cluster, job->node, d, &task, &said, e);

	if (rc == 0 && (job->node->roles & ROLE_BROKER) &&
	    params_num(&said, "logs", 0) == 0)
		rc = err_set(
			e, CODE_NO_EFFECT,
			"no effect: %s has no log of a partition in %s; use 'kill' for a broker without replicas",
			node_title(job->node).text, d->dir);
	params_release(&said);
	return rc;
}

static int power_cut_record_sizes(struct node_job *job, const struct node_disk *d,
				  int64_t *out_kill_ns, struct err *e)
{
	int64_t unflushed_ns = action_num(job->plan, "unflushed");
	int64_t recorded_ns;

	if (power_cut_list_logs(job, d, e) < 0)
		return -1;
	recorded_ns = clock_now(job->ctx->clock);
	if (job->group->len > 1 && recorded_ns < job->requested_ns + RECORDING_NS)
		recorded_ns = job->requested_ns + RECORDING_NS;
	*out_kill_ns = recorded_ns + unflushed_ns;
	return 0;
}

static int power_cut_truncate(struct node_job *job, const struct node_disk *d,
			      struct err *e)
{
	static const struct disk_task task = {"cut", "", "", cut_script};
	struct params said = {0};
	int rc = disk_script(job->ctx->cluster, job->node, d, &task, &said, e);
	int64_t logs;

	logs = params_num(&said, "logs", 0);
	if (rc == 0 && logs == 0)
		job_effect(job, NEVER,
			   "killed; it had written nothing that could be lost");
	else if (rc == 0)
		job_effect(job, NEVER,
			   "killed, and lost the last %s of %" PRId64 " log%s",
			   BYTES_TEXT(params_num(&said, "bytes", 0)), logs,
			   logs == 1 ? "" : "s");
	params_release(&said);
	return rc;
}

static int power_cut_node(struct node_job *job, struct err *e)
{
	struct node_disk d;
	int64_t kill_ns = 0;
	int rc = disk_find(job->ctx->cluster, job->node, DISK_OURS, &d, e);

	if (rc == 0)
		rc = power_cut_record_sizes(job, &d, &kill_ns, e);
	if (rc == 0)
		rc = action_sleep(job->ctx, kill_ns, e);
	if (rc == 0)
		rc = job_kill(job, e);
	if (rc == 0)
		rc = power_cut_truncate(job, &d, e);
	node_disk_release(&d);
	return rc;
}

static int power_cut_possible(struct action_ctx *ctx, const struct action_plan *a,
			      struct err *e)
{
	return disk_possible_writable(ctx, a,
				      "need stat grep truncate rm sync\n"
				      "stat -c %s . >/dev/null",
				      e);
}

static const struct action_row power_cut_row = {
	.type.name = "power-cut",
	.type.traits = ACTION_DAMAGES_LOGS,
	.type.reverted_by = "start",
	.type.stops = true,
	.type.order = 30,
	.type.fields = power_cut_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence =
		{"power of {0} cut: unflushed writes of the last {unflushed} are lost",
		 "{0}: отключение питания, потеряно не сброшенное на диск "
		 "за последние {unflushed}"},
	.help = "kill the node, and lose what it had not flushed to its disk",
	.example = "power-cut: {node: leader of payments/0, unflushed: 5s}",
	.needs = "a log directory on a volume",
	.proven = "Docker reports the container as exited, and its logs are shorter",
	.undone = "the node is started again; the lost records stay lost",
	.bounds = power_cut_bounds,
	.shorthand = "node",
	.undo = UNDO_START,
	.reverts = REVERTS(UNPAUSE),
	.goal = PROCESS_EXITED,
	.not_adopted = "power-cut deletes data that kchaos cannot restore",
	.possible = power_cut_possible,
	.node = power_cut_node,
	.needs_log_volume = action_always,
};
ACTION_REGISTER(power_cut_row)
