/* undo.c - common parts of the functions that revert faults, and the functions for changes that
 * the run made without an action. */
#include "runner/fault/undo.h"

#include "base/clock.h"
#include "base/mem.h"
#include "base/str.h"
#include "runner/admin/admin.h"
#include "runner/cluster/cluster_ops.h"
#include "runner/fault/disk.h"
#include "runner/fault/net.h"

#include <pthread.h>

/* Brokers that were just started respond late, and the session of a dead member ends after 45 s. */
#define DELETE_NS (90 * NS_PER_S)
#define POLL_NS   (50 * NS_PER_MS)

/* ---- locks ---- */

enum { NODES = 16 }; /* with more nodes, some share a lock */

static pthread_mutex_t locks[LOCK_COUNT][NODES];
static pthread_once_t locks_made = PTHREAD_ONCE_INIT;

static void make_locks(void)
{
	for (size_t i = 0; i < LOCK_COUNT; i++)
		for (size_t k = 0; k < NODES; k++)
			(void)pthread_mutex_init(&locks[i][k], NULL); /* cannot fail */
}

void node_lock(int what, int32_t node)
{
	(void)pthread_once(&locks_made, make_locks); /* these fail on misuse only */
	(void)pthread_mutex_lock(&locks[what][(uint32_t)node % NODES]);
}

void node_unlock(int what, int32_t node)
{
	(void)pthread_mutex_unlock(&locks[what][(uint32_t)node % NODES]);
}

/* ---- common parts of the undo functions ---- */

int undo_cluster_is_there(const struct undo_job *job, bool *out, struct err *e)
{
	const struct topology *t = cluster_topology(job->cluster);

	*out = false;
	for (size_t i = 0; i < t->len && !*out; i++) {
		struct node_state s;

		if (cluster_inspect(job->cluster, &t->nodes[i], &s, e) < 0)
			return -1;
		*out = s.exists;
	}
	return 0;
}

int undo_damaged(const struct undo_job *job, struct err *e)
{
	return err_set(e, CODE_JOURNAL_GARBLED,
		       "cannot revert '%s': the undo journal says only '%.100s'",
		       undo_name(job->undo_entry->undo), job->undo_entry->detail);
}

void undo_append_text(struct undo_job *job, const char *fmt, ...)
{
	va_list ap;

	if (job->text.len)
		strbuf_addstr(&job->text, "; ");
	if (job->node)
		strbuf_addf(&job->text, "%s ", node_title(job->node).text);
	va_start(ap, fmt);
	strbuf_vaddf(&job->text, fmt, ap);
	va_end(ap);
}

int undo_by_call(struct undo_job *job, const struct undo_call *call, struct err *e)
{
	struct err said = {0}, why = {0};
	struct node_state now;
	int rc;

	if (job->before.state != call->broken)
		return 0;
	rc = call->call(job->cluster, job->node, &said);
	if (cluster_inspect(job->cluster, job->node, &now, &why) == 0) {
		if (!now.exists || now.state != call->broken) {
			undo_append_text(job, "%s", call->done);
			return 0;
		}
		err_set(&why, CODE_STILL_THERE, "%s is still %s",
			node_title(job->node).text, call->still);
	}
	*e = rc < 0 ? said : why;
	return -1;
}

/* ---- faults that overlap on a node ---- */

int64_t undo_detail_num(const char *detail, const char *key, int64_t fallback)
{
	size_t len = strlen(key);
	int64_t value = fallback;

	for (const char *p = detail; *p; p += strspn(p, " ")) {
		size_t word = strcspn(p, " ");

		if (strncmp(p, key, len) == 0 && p[len] == '=') {
			SCOPED(text_free)
			char *text = xstrndup(p + len + 1, word - len - 1);

			(void)str_to_int(text, &value); /* invalid: the fallback */
			return value;
		}
		p += word;
	}
	return fallback;
}

int node_process_runs(struct cluster *c, const struct node *node, bool *out,
		      struct err *e)
{
	struct node_state s;

	if (cluster_inspect(c, node, &s, e) < 0)
		return err_wrap(e, "cannot look at %s", node_short_name(node).text);
	*out = s.exists && s.state != PROCESS_EXITED;
	return 0;
}

/* The container has started if the time of its start is new. It may have ended again. */
static int node_start_container(struct cluster *c, const struct node *node, struct err *e)
{
	struct err said = {0};
	struct node_state before, after;

	if (cluster_inspect(c, node, &before, e) < 0)
		return -1;
	if (cluster_start(c, node, &said) == 0)
		return 0;
	if (cluster_inspect(c, node, &after, e) < 0)
		return -1;
	if (after.started_wall_ns != before.started_wall_ns)
		return 0;
	*e = said;
	return -1;
}

int node_restore_faults(struct cluster *c, struct journal *j, const struct node *node,
			struct err *e)
{
	return net_restore_after_start(c, j, node, e) < 0
		       ? -1
		       : slow_disk_restore(c, j, node, e);
}

int node_start_with_fault(struct cluster *c, struct journal *j, const struct node *node,
			  struct err *e)
{
	return node_start_container(c, node, e) < 0 ? -1
						    : node_restore_faults(c, j, node, e);
}

int undo_await_exit(struct undo_job *job, int64_t limit_ns, struct err *e)
{
	struct node_state s;
	struct clock clock;

	clock_start(&clock);
	for (;;) {
		if (cluster_inspect(job->cluster, job->node, &s, e) < 0)
			return -1;
		if (!s.exists || s.state == PROCESS_EXITED ||
		    clock_now(&clock) >= limit_ns)
			return 0;
		clock_sleep_until(&clock, clock_now(&clock) + POLL_NS);
	}
}

int undo_restart_if_exited(struct undo_job *job, struct err *e)
{
	if (!undo_detail_num(job->undo_entry->detail, "ran", 0) ||
	    journal_has(job->journal, UNDO_START, job->node->id, 0))
		return 0;
	if (cluster_inspect(job->cluster, job->node, &job->before, e) < 0)
		return -1;
	return undo_start(job, e);
}

/* ---- adopted clusters: the original state of the nodes, topics and groups of the run ---- */

int undo_adopted(struct undo_job *job, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf did = STRBUF_INIT;
	const struct node *node;
	int32_t id = NO_NODE;
	int rc = cluster_recall(job->cluster, job->undo_entry->detail, &id, e);

	node = rc == 0 ? topology_by_id(cluster_topology(job->cluster), id) : NULL;
	if (node)
		rc = cluster_restore(job->cluster, node, &did, e);
	if (node && rc == 0 && did.len)
		undo_append_text(job, "node %d (%s) %s", (int)node->id, node->name,
				 strbuf_text(&did));
	if (rc == 0 && !node)
		undo_append_text(job, "node %d has no container any more", (int)id);
	return rc;
}

typedef int delete_fn(struct cluster *c, const char *name, int64_t timeout_ns,
		      bool *out_was_there, struct err *e);

static int undo_delete_created(struct undo_job *job, delete_fn *delete, const char *what,
			       struct err *e)
{
	const char *name = job->undo_entry->detail;
	int64_t timeout_ns = job->cluster->deletion_ns ? job->cluster->deletion_ns
						       : DELETE_NS;
	bool is_there = false, was_there = false;

	if (undo_cluster_is_there(job, &is_there, e) < 0)
		return -1;
	if (is_there && delete (job->cluster, name, timeout_ns, &was_there, e) < 0)
		return -1;
	if (was_there)
		undo_append_text(job, "%s '%s' deleted", what, name);
	return 0;
}

int undo_group(struct undo_job *job, struct err *e)
{
	return undo_delete_created(job, admin_delete_group, "group", e);
}

int undo_topic(struct undo_job *job, struct err *e)
{
	return undo_delete_created(job, admin_delete_topic, "topic", e);
}

/* ---- the container in which kchaos runs ---- */

int undo_join_network(struct undo_job *job, struct err *e)
{
	SCOPED(strbuf_release) struct strbuf did = STRBUF_INIT;
	int rc = cluster_leave_network(job->cluster, job->undo_entry->detail, &did, e);

	if (rc == 0 && did.len)
		undo_append_text(job, "%s", strbuf_text(&did));
	return rc;
}

int undo_of_product(struct undo_job *job, struct err *e)
{
	return err_set(
		e, CODE_NOT_HEALED,
		"this build cannot revert '%s'; run 'kchaos heal' of a complete build",
		undo_name(job->undo_entry->undo));
}

struct undo_row undo_rows[UNDO_COUNT] = {
#define UNDO_ROW(id, name, function, repair) [UNDO_##id] = {function, repair},
	UNDOS(UNDO_ROW)};
