#include "runner/fault/disk.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/fault/job.h"

#include <inttypes.h>

enum { NAME_MAX_LEN = 40, REASON_MAX = 300 };

/* Kafka's rules for the name of a topic. */
enum { TOPIC_MAX = 249 };
#define TOPIC_CHARACTERS \
	"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789._-"

char *disk_partition_folder(const char *text)
{
	char *topic, *dir = NULL;
	int32_t partition;

	if (!partition_from_text(text, &topic, &partition))
		return NULL;
	if (*topic != '.' && strlen(topic) <= TOPIC_MAX &&
	    topic[strspn(topic, TOPIC_CHARACTERS)] == '\0')
		dir = xasprintf("%s-%d", topic, partition);
	free(topic);
	return dir;
}

static const char *disk_advice(const struct node_disk *d, enum disk_need need)
{
	if (d->is_bound)
		return " but a directory of the host, and hence not touched: give the service a named volume there";
	if (d->is_volatile)
		return " but a tmpfs that only the running node has: use a volume like those of compose/small-disks-3.yaml";
	if (need == DISK_LIMITED)
		return ": give the service one of limited size there, as compose/small-disks-3.yaml does";
	return ": name this directory in the service's settings (KAFKA_LOG_DIRS), so that kchaos puts one there";
}

static int disk_check_own(const struct node *node, const struct node_disk *d,
			  enum disk_need need, struct err *e)
{
	if (!d->volume)
		return err_set(e, CODE_DISK_UNFIT,
			       "%s keeps its log in %s, which is no volume%s",
			       node_title(node).text, d->dir, disk_advice(d, need));
	if (!d->is_ours)
		return err_set(
			e, CODE_DISK_UNFIT,
			"%s keeps its log on volume '%.80s', which holds data of yours and is hence not touched: give the service a plain volume of the project there",
			node_title(node).text, d->volume);
	return 0;
}

int disk_find(struct cluster *c, const struct node *node, enum disk_need need,
	      struct node_disk *out, struct err *e)
{
	*out = (struct node_disk){0};
	if (cluster_disk(c, node, out, e) < 0 || disk_check_own(node, out, need, e) < 0)
		return -1;
	for (const struct node_disk *d = out->next; d && need == DISK_OURS; d = d->next)
		if (disk_check_own(node, d, need, e) < 0)
			return -1;
	if (need == DISK_LIMITED && out->size_bytes <= 0)
		return err_set(
			e, CODE_DISK_UNFIT,
			"the volume '%.80s' of node %d (%s) has no size limit and is on the host's disk: use one like those of compose/small-disks-3.yaml (driver_opts: type tmpfs, o \"size=300m\")",
			out->volume, node->id, node->name);
	return 0;
}

static void disk_append_shell_quoted(struct strbuf *out, const char *text)
{
	strbuf_addch(out, '\'');
	for (const char *p = text; *p; p++)
		if (*p == '\'')
			strbuf_addstr(out, "'\\''");
		else
			strbuf_addch(out, *p);
	strbuf_addch(out, '\'');
}

/* "name value" -> a parameter; a value that is a number also has one. */
static void disk_parse_output_line(const char *line, size_t len, struct params *said)
{
	char *name = xstrndup(line, len), *value = strchr(name, ' ');
	int64_t num = 0;

	if (value && value - name <= NAME_MAX_LEN) {
		*value++ = '\0';
		if (!str_to_int(value, &num))
			num = 0;
		params_set(said, name, value, num);
	}
	free(name);
}

static void disk_parse_output(const char *text, struct params *said)
{
	for (const char *p = text; *p;) {
		size_t len = strcspn(p, "\n");

		disk_parse_output_line(p, len, said);
		p += len + (p[len] != '\0');
	}
}

/* The last line of the output is the reason. */
static int script_failed(const struct node *node, const char *text, int exit_code,
			 struct err *e)
{
	size_t len;
	const char *reason = str_last_line(text, &len);

	if (len == 0)
		return err_set(e, CODE_DISK_SCRIPT,
			       "node %d (%s): the script on its disk ended with code %d",
			       node->id, node->name, exit_code);
	return err_set(e, CODE_DISK_SCRIPT, "node %d (%s): %.*s", node->id, node->name,
		       (int)(len < REASON_MAX ? len : REASON_MAX), reason);
}

/* Tools are looked for beforehand, because pipes and substitutions hide their absence. */
static const char disk_functions[] =
	"fail() { echo \"$*\"; exit 1; }\n"
	"need() { for t; do command -v $t >/dev/null ||\n"
	"	fail \"the helper image has no $t: add it, or unset KCHAOS_HELPER_IMAGE\"; done; }\n";

static int disk_run_helper(struct cluster *c, const struct node *node,
			   const struct node_disk *disk, const struct disk_task *task,
			   struct helper_job job, struct params *said, struct err *e)
{
	struct strbuf script = STRBUF_INIT, out = STRBUF_INIT, caps = STRBUF_INIT;
	int exit_code = 0, rc;

	strbuf_addf(&script, "# %s\n%s", task->name, disk_functions);
	strbuf_addf(&script, "limit=%" PRId64 " %s\nset --", disk->size_bytes,
		    task->vars);
	for (const struct node_disk *d = disk; d; d = d->next) {
		strbuf_addch(&script, ' ');
		disk_append_shell_quoted(&script, d->dir);
	}
	strbuf_addf(&script, "\ncd \"$1\"\n%s", task->body);
	strbuf_addf(&caps, "DAC_OVERRIDE FOWNER%s%s", *task->caps ? " " : "", task->caps);
	job.script = strbuf_text(&script);
	job.caps = strbuf_text(&caps);
	rc = cluster_help(c, node, &job, &exit_code, &out, e);
	if (rc == 0 && exit_code != 0)
		rc = script_failed(node, strbuf_text(&out), exit_code, e);
	if (rc == 0 && said)
		disk_parse_output(strbuf_text(&out), said);
	strbuf_release(&script);
	strbuf_release(&out);
	strbuf_release(&caps);
	return rc;
}

int disk_script(struct cluster *c, const struct node *node, const struct node_disk *disk,
		const struct disk_task *task, struct params *said, struct err *e)
{
	return disk_run_helper(c, node, disk, task,
			       (struct helper_job){.with_volumes = true}, said, e);
}

int disk_cgroup_script(struct cluster *c, const struct node *node,
		       const struct node_disk *disk, const struct disk_task *task,
		       struct params *said, struct err *e)
{
	return disk_run_helper(
		c, node, disk, task,
		(struct helper_job){.with_volumes = true, .with_cgroups = true}, said, e);
}

int64_t disk_at(const struct params *said)
{
	int64_t at = params_num(said, "at", 0);

	return at > 0 ? at : NEVER;
}

int disk_run(struct cluster *c, const struct node *node, enum disk_need need,
	     const struct disk_task *task, struct params *said, struct err *e)
{
	struct node_disk d;
	int rc = disk_find(c, node, need, &d, e);

	if (rc == 0)
		rc = disk_script(c, node, &d, task, said, e);
	node_disk_release(&d);
	return rc;
}

int disk_possible(const struct action_ctx *ctx, const struct action_plan *a,
		  enum disk_need need, const struct disk_task *probe, struct err *e)
{
	for (size_t i = 0; i < ctx->topology->len; i++) {
		const struct node *node = &ctx->topology->nodes[i];

		if (action_may_select(ctx, a, node) &&
		    disk_run(ctx->cluster, node, need, probe, NULL, e) < 0)
			return -1;
	}
	return 0;
}

/* Every node has the metadata log: without it, these are not its directories. */
int disk_possible_writable(const struct action_ctx *ctx, const struct action_plan *a,
			   const char *check, struct err *e)
{
	char *body = xasprintf(
		"%s\nfound=\nfor d; do\n"
		"	[ -w \"$d\" ] || fail \"$d is missing or read-only\"\n"
		"	[ ! -d \"$d/__cluster_metadata-0\" ] || found=yes\n"
		"done\n"
		"[ -n \"$found\" ] || fail \"there is no metadata log in $*: set KAFKA_LOG_DIRS\"\n",
		check);
	struct disk_task probe = {"look", "", "", body};
	int rc = disk_possible(ctx, a, DISK_OURS, &probe, e);

	free(body);
	return rc;
}
