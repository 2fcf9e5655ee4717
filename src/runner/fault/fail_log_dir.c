/*
 * fail-log-dir: one log directory of a broker fails, as one disk of several does (JBOD).
 *
 * Kafka takes a whole directory offline at the first write to it that fails. Every few seconds it
 * writes the high watermarks to a new file in each directory with partitions. A dangling link in the
 * place of that file makes this write fail for any user and on any file system, and changes no data.
 * Kafka uses the directory again only after a restart.
 */
#include "base/format.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/admin/admin.h"
#include "runner/fault/disk.h"
#include "runner/fault/job.h"
#include "runner/fault/stored.h"

#define POLL_NS (100 * NS_PER_MS)
#define ASK_NS  NS_PER_S
#define LINK    "replication-offset-checkpoint.tmp"
/* In the journal, the path follows this to the end of the line. */
#define DIR_KEY " dir="

enum { LOG_LINES = 2000 };

static const struct field fail_log_dir_fields[] = {
	ACTION_NODE,
	{"dir", FIELD_TEXT, 0, NULL, NULL, "the directory, as in log.dirs"},
	{"holding", FIELD_TEXT, 0, NULL, NULL,
	 "TOPIC/PARTITION: the directory that holds the broker's replica of it"},
	{"timeout", FIELD_DURATION, 0, "30s", NULL,
	 "time limit for the broker to notice the failure"},
	ACTION_FAULT_KEYS,
};

/* Prints the number of the directory: `n` if that is not 0, else of the one with the folder `log`. */
static const char find_script[] =
	"i=0\n"
	"for d; do i=$((i + 1)); if [ $n = 0 ] && [ -d \"$d/$log\" ]; then n=$i; fi; done\n"
	"[ $n != 0 ] || fail \"it has no replica $log in $*\"\n"
	"shift $((n - 1)); cd \"$1\"\n"
	"[ ! -L " LINK " ] || fail \"$1 has failed already\"\n"
	"count=0\n"
	"for p in *-[0-9]*/; do\n"
	"	if [ -d \"$p\" ] && [ \"$p\" != __cluster_metadata-0/ ]; then count=$((count + 1)); fi\n"
	"done\n"
	"[ $count != 0 ] || fail \"$1 holds no partition, so the broker would not notice\"\n"
	"echo number $n\necho partitions $count\n";

/* The name is taken for a moment while the broker writes the file. */
static const char link_script[] =
	"try=0\n"
	"until said=$(ln -sT /kchaos/failed-disk " LINK " 2>&1); do\n"
	"	try=$((try + 1)); [ $try -lt 50 ] || fail \"$said\"; sleep 0.1\n"
	"done\n";

static const char is_linked_script[] = "if [ -L " LINK " ]; then echo linked 1; fi\n";
static const char unlink_script[] = "if [ -L " LINK " ]; then rm " LINK "; fi\n";

static int log_dir_script(struct cluster *c, const struct node *node, const char *dir,
			  const struct disk_task *task, struct params *said,
			  struct err *e)
{
	struct node_disk one = {.dir = xstrdup(dir)};
	int rc = disk_script(c, node, &one, task, said, e);

	node_disk_release(&one);
	return rc;
}

/* ---- which directory ---- */

/* The place of `path` among the node's directories, from 1; -1: it has no such. */
static int log_dir_number(const struct node *node, const struct node_disk *all,
			  const char *path, struct err *e)
{
	struct strbuf names = STRBUF_INIT;
	size_t len = strlen(path);
	int number = 0, found = -1;

	while (len > 1 && path[len - 1] == '/')
		len--;
	for (const struct node_disk *d = all; d; d = d->next) {
		number++;
		if (strlen(d->dir) == len && strncmp(d->dir, path, len) == 0)
			found = number;
		strbuf_addf(&names, "%s%s", names.len ? ", " : "", d->dir);
	}
	if (found < 0)
		(void)err_set(e, CODE_DISK_UNFIT,
			      "%s has no log directory '%.100s': name one of %s",
			      node_title(node).text, path, strbuf_text(&names));
	strbuf_release(&names);
	return found;
}

/* NULL: failed. `said` gets the number of its "partitions". */
static const char *log_dir_choose(struct node_job *job, const struct node_disk *all,
				  struct params *said, struct err *e)
{
	const char *path = action_text(job->plan, "dir");
	int number = path ? log_dir_number(job->node, all, path, e) : 0;
	struct disk_task task = {"which", "", "", find_script};
	char *folder, *vars;
	int rc;

	if (number < 0)
		return NULL;
	folder = path ? NULL : disk_partition_folder(action_text(job->plan, "holding"));
	task.vars = vars = xasprintf("n=%d log=%s", number, folder ? folder : "none");
	rc = disk_script(job->ctx->cluster, job->node, all, &task, said, e);
	free(folder);
	free(vars);
	for (int64_t i = params_num(said, "number", 1); i > 1 && all->next; i--)
		all = all->next;
	return rc < 0 ? NULL : all->dir;
}

/* ---- the effect ---- */

/* Kafka ends if it loses its last log directory, or the one with the metadata. */
static int log_dir_check_exit(struct node_job *job, const char *dir,
			      const struct node_state *s, struct err *e)
{
	struct strbuf log = STRBUF_INIT;
	int rc = cluster_log_tail(job->ctx->cluster, job->node, LOG_LINES, &log, e);

	if (rc == 0 && !strstr(strbuf_text(&log), LINK))
		rc = err_set(
			e, CODE_NO_EFFECT,
			"no effect: %s has exited (%d), and its log does not name a failed write to %s",
			node_title(job->node).text, s->exit_code, dir);
	if (rc == 0)
		job_effect(job, s->finished_wall_ns,
			   "a write to %s failed, and the broker exited (%d)", dir,
			   s->exit_code);
	strbuf_release(&log);
	return rc;
}

static int log_dir_await_failure(struct node_job *job, const char *dir,
				 int64_t partitions, struct err *e)
{
	const struct action_ctx *ctx = job->ctx;
	int64_t limit_ns = action_num(job->plan, "timeout");
	int64_t until_ns = clock_now(ctx->clock) + limit_ns;

	for (;;) {
		struct err silent = {0};
		struct node_state s;
		bool is_offline = false;

		(void)admin_log_dir_is_offline(ctx->cluster, job->node->id, dir, ASK_NS,
					       &is_offline, &silent);
		if (is_offline) {
			job_effect(job, NEVER,
				   "reports %s as offline, with %lld replica%s", dir,
				   (long long)partitions, partitions == 1 ? "" : "s");
			return 0;
		}
		if (cluster_inspect(ctx->cluster, job->node, &s, e) < 0)
			return -1;
		if (s.state == PROCESS_EXITED)
			return log_dir_check_exit(job, dir, &s, e);
		if (clock_now(ctx->clock) >= until_ns)
			return err_set(
				e, CODE_NO_EFFECT,
				"no effect: %s does not report %s as offline after %s (%.200s); 'timeout' must be longer than replica.high.watermark.checkpoint.interval.ms",
				node_title(job->node).text, dir, DURATION_TEXT(limit_ns),
				silent.kind == ERR_NONE ? "it still uses it"
							: silent.msg);
		if (action_sleep(ctx, clock_now(ctx->clock) + POLL_NS, e) < 0)
			return -1;
	}
}

/* ---- the action ---- */

static int log_dir_break(struct node_job *job, const char *dir, struct err *e)
{
	static const struct disk_task task = {"link", "", "", link_script};
	char *detail = xasprintf("ran=1" DIR_KEY "%s", dir);
	int rc = job_add_undo(job, UNDO_LOG_DIR, detail, e);

	free(detail);
	return rc < 0 ? -1
		      : log_dir_script(job->ctx->cluster, job->node, dir, &task, NULL, e);
}

static int log_dir_check_broker(struct node_job *job, struct err *e)
{
	struct node_state s;

	if (cluster_inspect(job->ctx->cluster, job->node, &s, e) < 0)
		return -1;
	if (job->node->roles & ROLE_BROKER && s.state == PROCESS_RUNNING)
		return 0;
	return err_set(e, CODE_NO_EFFECT,
		       "no effect: %s is not a running broker: select one",
		       node_title(job->node).text);
}

static int fail_log_dir_node(struct node_job *job, struct err *e)
{
	struct node_disk all = {0};
	struct params said = {0};
	const char *dir = NULL;
	int rc = -1;

	if (log_dir_check_broker(job, e) == 0 &&
	    disk_find(job->ctx->cluster, job->node, DISK_OURS, &all, e) == 0)
		dir = log_dir_choose(job, &all, &said, e);
	if (dir && log_dir_break(job, dir, e) == 0)
		rc = log_dir_await_failure(job, dir, params_num(&said, "partitions", 0),
					   e);
	params_release(&said);
	node_disk_release(&all);
	return rc;
}

static int fail_log_dir_fits(const struct plan *plan, const struct action_plan *a,
			     struct err *e)
{
	const char *holding = action_text(a, "holding"), *dir = action_text(a, "dir");
	char *folder = holding ? disk_partition_folder(holding) : NULL, *topic = NULL;
	int32_t partition;
	int rc = 0;

	if (dir && *dir != '/')
		rc = err_set(e, CODE_ACTION_VALUE,
			     "'dir: %.60s' is not an absolute path, as in log.dirs", dir);
	else if (folder && partition_from_text(holding, &topic, &partition))
		rc = action_check_topic(plan, topic, partition, e);
	else if (holding)
		rc = err_set(e, CODE_ACTION_VALUE,
			     "'holding: %.60s' is not a partition such as payments/0",
			     holding);
	free(folder);
	free(topic);
	return rc;
}

static int fail_log_dir_possible(struct action_ctx *ctx, const struct action_plan *a,
				 struct err *e)
{
	return disk_possible_writable(ctx, a, "need ln rm sleep", e);
}

/* ---- reverting ---- */

/* The link is removed while the broker is stopped: as long as it is there, the restart is still to do. */
int undo_log_dir(struct undo_job *job, struct err *e)
{
	static const struct disk_task look = {"linked", "", "", is_linked_script};
	static const struct disk_task repair = {"unlink", "", "", unlink_script};
	const char *dir = strstr(job->undo_entry->detail, DIR_KEY);
	struct params said = {0};
	bool is_linked;
	int rc;

	if (!dir)
		return undo_damaged(job, e);
	dir += strlen(DIR_KEY);
	rc = log_dir_script(job->cluster, job->node, dir, &look, &said, e);
	is_linked = params_num(&said, "linked", 0) != 0;
	params_release(&said);
	if (rc < 0)
		return -1;
	if (is_linked) {
		if (cluster_stop(job->cluster, job->node, -1, e) < 0 ||
		    log_dir_script(job->cluster, job->node, dir, &repair, NULL, e) < 0)
			return -1;
		undo_append_text(job, "can write to %s again", dir);
	}
	return undo_restart_if_exited(job, e);
}

void log_dir_repair(UNUSED const struct undo_entry *entry, struct strbuf *out)
{
	strbuf_addstr(out, "rm LOG_DIRECTORY/" LINK);
}

static const struct action_row fail_log_dir_row = {
	.type.name = "fail-log-dir",
	.type.order = 214,
	.type.fields = fail_log_dir_fields,
	.type.lasts = true,
	.type.revert_restarts = true,
	.type.sentence =
		{"log directory[dir: {dir}][holding: with {holding}] of {0} failed",
		 "{0}: отказ каталога данных[dir: {dir}][holding: с партицией {holding}]"},
	.help = "let one log directory of a broker fail, as one disk of several does (JBOD)",
	.example = "fail-log-dir: {node: leader of payments/0, holding: payments/0}",
	.needs = "log directories on volumes",
	.proven =
		"the broker reports the directory as offline, or exits and names the failed write in its log",
	.undone = "the directory is repaired during a restart of the broker",
	.one_of = "dir|holding",
	.may_end_process = true,
	.fits = fail_log_dir_fits,
	.possible = fail_log_dir_possible,
	.node = fail_log_dir_node,
	.needs_log_volume = action_always,
};
ACTION_REGISTER(fail_log_dir_row)
