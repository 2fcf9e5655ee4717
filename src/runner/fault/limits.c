/*
 * cpu, memory: limit the CPU time or the memory of a node. Without CPU time, the kernel's scheduler delays the
 * node. If the node needs more memory, the kernel kills it; Docker reports this as "oom".
 *
 * A limit below the memory in use kills the node with cgroup v2, and is refused with v1. With `restart`, the limit is
 * set while the node is stopped. Limits can overlap: the newest pending one is in effect. When the last one ends, the
 * original limit is restored. So each journal entry has its own limit and the original ones: "want=200000000 ran=1 ...".
 */
#include "runner/fault/limits.h"

#include "base/format.h"
#include "base/log.h"
#include "runner/fault/job.h"
#include "runner/fault/undo.h"

#include <inttypes.h>
#include <signal.h>

enum { DEFAULT_PERIOD_US = 100000 }; /* the kernel's, if Docker reports none */
/* Docker may learn of an exit later than it fails an update of that container. */
#define EXIT_KNOWN_NS (2 * NS_PER_S)
#define EXIT_POLL_NS  (100 * NS_PER_MS)

static const struct field cpu_fields[] = {
	ACTION_NODE,
	{"limit", FIELD_CPUS, FIELD_REQUIRED, NULL, NULL, "number of CPUs, 0.01 to 1024"},
	ACTION_FAULT_KEYS,
};

static const struct field memory_fields[] = {
	ACTION_NODE,
	{"limit", FIELD_SIZE, FIELD_REQUIRED, NULL, NULL, "memory limit, 6MiB or more"},
	{"restart", FIELD_BOOL, 0, "false", NULL,
	 "true: stop the node, set the limit and start it again. Without it, a limit below the current usage kills the node (cgroup v2) or is refused (v1)"},
	ACTION_FAULT_KEYS,
};

static const struct bound memory_bounds[] = {
	{"limit", INT64_C(6) << 20, INT64_C(1) << 50, "6MiB or more"},
	ACTION_BOUNDS,
};

void limit_write(const struct limit_detail *l, bool ran, struct strbuf *out)
{
	const struct node_limits *o = &l->original;

	strbuf_addf(out,
		    "want=%" PRId64 " ran=%d nano=%" PRId64 " quota=%" PRId64
		    " period=%" PRId64 " memory=%" PRId64 " swap=%" PRId64,
		    l->want, ran, o->nano_cpus, o->cpu_quota_us, o->cpu_period_us,
		    o->memory_bytes, o->memory_swap_bytes);
}

void limit_read(const char *detail, struct limit_detail *out)
{
	*out = (struct limit_detail){
		.want = undo_detail_num(detail, "want", 0),
		.original = {.nano_cpus = undo_detail_num(detail, "nano", 0),
			     .cpu_quota_us = undo_detail_num(detail, "quota", 0),
			     .cpu_period_us = undo_detail_num(detail, "period", 0),
			     .memory_bytes = undo_detail_num(detail, "memory", 0),
			     .memory_swap_bytes = undo_detail_num(detail, "swap", 0)}};
}

int64_t limit_cpus(const struct node_limits *l)
{
	int64_t period = l->cpu_period_us > 0 ? l->cpu_period_us : DEFAULT_PERIOD_US;

	if (l->nano_cpus > 0)
		return l->nano_cpus;
	return l->cpu_quota_us > 0 ? l->cpu_quota_us * NS_PER_S / period : 0;
}

/* The newest pending limit of the node, without entry `except` (0: none). `out` is 0 if there is none. */
static bool limit_pending(struct journal *j, enum undo undo, int32_t node, int64_t except,
			  struct limit_detail *out)
{
	struct undo_entries all;
	bool found = false;

	*out = (struct limit_detail){0};
	journal_list(j, undo, node, &all);
	for (size_t i = all.len; i-- > 0 && !found;) {
		found = all.item[i].number != except;
		if (found)
			limit_read(all.item[i].detail, out);
	}
	undo_entries_release(&all);
	return found;
}

static bool limit_is_set(enum undo undo, int64_t want, const struct node_limits *now)
{
	if (undo == UNDO_CPU)
		return limit_cpus(now) == want;
	return now->memory_bytes == want && now->memory_swap_bytes == want;
}

/* Writes `want` and the original limits to the journal. */
static int limit_add_undo(struct node_job *job, enum undo undo, int64_t want,
			  struct limit_detail *out, bool *out_ran, struct err *e)
{
	struct cluster *c = job->ctx->cluster;
	struct strbuf detail = STRBUF_INIT;
	int rc = 0;

	if (!limit_pending(job->ctx->journal, undo, job->node->id, 0, out)) {
		rc = cluster_limits(c, job->node, &out->original, e);
		if (rc == 0 && limit_is_set(undo, want, &out->original))
			rc = err_set(e, CODE_NO_EFFECT,
				     "no effect: %s has this limit already",
				     node_title(job->node).text);
	}
	out->want = want;
	if (rc == 0)
		rc = node_process_runs(c, job->node, out_ran, e);
	if (rc == 0) {
		limit_write(out, *out_ran, &detail);
		rc = job_add_undo(job, undo, strbuf_text(&detail), e);
	}
	strbuf_release(&detail);
	return rc;
}

/* All nodes have the same kind of Docker daemon. */
static int limit_possible(struct action_ctx *ctx, UNUSED const struct action_plan *a,
			  struct err *e)
{
	return cluster_can(ctx->cluster, &ctx->topology->nodes[0], CAN_LIMIT, e);
}

/* ---- cpu ---- */

/* Docker rounds a limit to whole microseconds of a period. */
static bool cpu_limit_is_same(int64_t a, int64_t b)
{
	int64_t difference = a > b ? a - b : b - a;

	return difference <= (a > b ? a : b) / 100;
}

/* Only the limit that Docker reports afterwards counts, not the result of the call. */
static int cpu_set_limit(struct cluster *c, const struct node *node, int64_t want,
			 const struct node_limits *original, struct node_limits *now,
			 struct err *e)
{
	struct err said = {0};
	int64_t goal = want ? want : limit_cpus(original);
	int rc = cluster_limit_cpu(c, node, want, original, &said);

	if (cluster_limits(c, node, now, e) < 0)
		return -1;
	if (cpu_limit_is_same(limit_cpus(now), goal))
		return 0;
	if (rc < 0) {
		*e = said;
		return -1;
	}
	return err_set(e, CODE_NO_EFFECT,
		       "no effect: %s has a limit of %.2f CPUs instead of %.2f (0: none)",
		       node_title(node).text, (double)limit_cpus(now) / 1e9,
		       (double)goal / 1e9);
}

static int cpu_node(struct node_job *job, struct err *e)
{
	int64_t want = action_num(job->plan, "limit");
	struct node_limits now = {0};
	struct limit_detail l;
	bool ran = false;

	if (limit_add_undo(job, UNDO_CPU, want, &l, &ran, e) < 0 ||
	    cpu_set_limit(job->ctx->cluster, job->node, want, &l.original, &now, e) < 0)
		return -1;
	job_effect(job, NEVER, "limited to %.2f CPUs", (double)limit_cpus(&now) / 1e9);
	return 0;
}

static int cpu_restore_limit(struct undo_job *job, struct err *e)
{
	struct limit_detail mine, other;
	struct node_limits now;

	limit_read(job->undo_entry->detail, &mine);
	(void)limit_pending(job->journal, UNDO_CPU, job->node->id,
			    job->undo_entry->number, &other);
	if (cluster_limits(job->cluster, job->node, &now, e) < 0)
		return -1;
	if (cpu_limit_is_same(limit_cpus(&now),
			      other.want ? other.want : limit_cpus(&mine.original)))
		return 0;
	if (cpu_set_limit(job->cluster, job->node, other.want, &mine.original, &now, e) <
	    0)
		return -1;
	if (limit_cpus(&now) == 0)
		undo_append_text(job, "has all CPUs again");
	else
		undo_append_text(job, "has %.2f CPUs again",
				 (double)limit_cpus(&now) / 1e9);
	return 0;
}

int undo_cpu(struct undo_job *job, struct err *e)
{
	int rc;

	node_lock(LOCK_NODE, job->node->id);
	rc = cpu_restore_limit(job, e);
	node_unlock(LOCK_NODE, job->node->id);
	return rc;
}

/* ---- memory ---- */

static int memory_check_node(struct cluster *c, const struct node *node, struct err *e)
{
	struct node_limits now;

	if (cluster_limits(c, node, &now, e) < 0)
		return -1;
	if (now.memory_bytes > 0 && now.memory_swap_bytes > 0)
		return 0;
	return err_set(
		e, CODE_HOST_MEMORY,
		"%s is of an adopted cluster and has no limit of memory and swap, and Docker cannot remove a limit: give the service a mem_limit and a memswap_limit, or let kchaos start the cluster",
		node_title(node).text);
}

/* Docker cannot remove a memory limit. This matters only for containers that exist after the run. */
static int memory_possible(struct action_ctx *ctx, const struct action_plan *a,
			   struct err *e)
{
	const struct node *n;

	if (limit_possible(ctx, a, e) < 0)
		return -1;
	if (!cluster_is_adopted(ctx->cluster))
		return 0;
	for (size_t i = 0; (n = topology_each(ctx->topology, i)); i++)
		if (action_may_select(ctx, a, n) &&
		    memory_check_node(ctx->cluster, n, e) < 0)
			return -1;
	return 0;
}

static int memory_set_limit(struct node_job *job, int64_t want,
			    const struct node_limits *original, struct err *e)
{
	struct cluster *c = job->ctx->cluster;
	struct err said = {0};
	struct node_limits now;
	int rc = cluster_limit_memory(c, job->node, want, original, &said);

	if (cluster_limits(c, job->node, &now, e) < 0)
		return -1;
	if (now.memory_bytes == want)
		return 0;
	if (rc < 0) {
		*e = said;
		return -1;
	}
	return err_set(e, CODE_NO_EFFECT,
		       "no effect: %s has a memory limit of %s instead of %s",
		       node_title(job->node).text, BYTES_TEXT(now.memory_bytes),
		       BYTES_TEXT(want));
}

/* Docker misses the kernel's report if the cgroup goes first. It then knows only the signal. */
static bool memory_limit_has_killed(struct node_job *job)
{
	const struct clock *clock = job->ctx->clock;
	int64_t until_ns = clock_now(clock) + EXIT_KNOWN_NS;
	struct err ignored = {0}; /* the error of the limit stands */
	struct node_state s;

	while (cluster_inspect(job->ctx->cluster, job->node, &s, &ignored) == 0) {
		if (s.state != PROCESS_RUNNING || clock_now(clock) >= until_ns)
			return s.state == PROCESS_EXITED &&
			       (s.oom_killed || s.exit_code == 128 + SIGKILL);
		clock_sleep_until(clock, clock_now(clock) + EXIT_POLL_NS);
	}
	return false;
}

static int memory_node(struct node_job *job, struct err *e)
{
	int64_t want = action_num(job->plan, "limit");
	bool restart = action_num(job->plan, "restart") != 0;
	struct err refusal = {0};
	struct node_state s;
	struct limit_detail l;
	bool ran = false;

	if (limit_add_undo(job, UNDO_MEMORY, want, &l, &ran, e) < 0 ||
	    (restart && job_stop(job, &s, e) < 0))
		return -1;
	if (memory_set_limit(job, want, &l.original, &refusal) < 0) {
		job->effective_ns = clock_now(job->ctx->clock);
		if (restart || !ran || !memory_limit_has_killed(job)) {
			*e = refusal;
			return -1;
		}
		log_warning(
			CODE_HOST_MEMORY, "memory",
			"%s used more than the limit, and was killed for lack of memory; with 'restart' it starts under the limit",
			node_title(job->node).text);
		job_effect(job, NEVER, "killed for lack of memory by a limit of %s",
			   BYTES_TEXT(want));
		return 0;
	}
	job_effect(job, NEVER, "limited to %s of memory%s", BYTES_TEXT(want),
		   restart ? ", started again with it" : "");
	return restart ? node_start_with_fault(job->ctx->cluster, job->ctx->journal,
					       job->node, e)
		       : 0;
}

/* Without an original limit, there is no value to compare with: anything above the fault's limit is correct. */
static bool memory_is_restored(const struct node_limits *now, int64_t goal, int64_t mine)
{
	if (goal)
		return now->memory_bytes == goal;
	return now->memory_bytes == 0 || now->memory_bytes > mine;
}

static int memory_restore_limit(struct undo_job *job, struct err *e)
{
	struct limit_detail mine, other;
	struct err said = {0};
	struct node_limits now;
	int64_t goal;
	int rc;

	limit_read(job->undo_entry->detail, &mine);
	(void)limit_pending(job->journal, UNDO_MEMORY, job->node->id,
			    job->undo_entry->number, &other);
	goal = other.want ? other.want : mine.original.memory_bytes;
	if (cluster_limits(job->cluster, job->node, &now, e) < 0)
		return -1;
	if (memory_is_restored(&now, goal, mine.want))
		return 0;
	rc = cluster_limit_memory(job->cluster, job->node, other.want, &mine.original,
				  &said);
	if (cluster_limits(job->cluster, job->node, &now, e) < 0)
		return -1;
	if (!memory_is_restored(&now, goal, mine.want)) {
		if (rc == 0)
			return err_set(e, CODE_STILL_THERE,
				       "%s is still limited to %s of memory",
				       node_title(job->node).text,
				       BYTES_TEXT(now.memory_bytes));
		*e = said;
		return -1;
	}
	if (goal)
		undo_append_text(job, "has %s of memory again", BYTES_TEXT(goal));
	else
		undo_append_text(job, "has all memory again");
	return 0;
}

int undo_memory(struct undo_job *job, struct err *e)
{
	int rc;

	node_lock(LOCK_NODE, job->node->id);
	rc = memory_restore_limit(job, e);
	node_unlock(LOCK_NODE, job->node->id);
	if (rc == 0 && job->before.state == PROCESS_EXITED && job->before.oom_killed)
		undo_append_text(job, "had been killed for lack of memory");
	return rc == 0 ? undo_restart_if_exited(job, e) : rc;
}

static const struct action_row cpu_row = {
	.type.name = "cpu",
	.type.traits = ACTION_SLOWS,
	.type.order = 230,
	.type.fields = cpu_fields,
	.type.lasts = true,
	.type.sentence = {"{0} limited to {limit} CPU",
			  "{0}: процессорное время ограничено до {limit} ядра"},
	.help = "limit the CPU time of the node",
	.example = "cpu: {node: kafka2, limit: 0.2}",
	.proven = "Docker reports the limit",
	.undone = "the previous limit is restored",
	.any_container = true,
	.possible = limit_possible,
	.lock = LOCK_NODE,
	.node = cpu_node,
};
ACTION_REGISTER(cpu_row)

static const struct action_row memory_row = {
	.type.name = "memory",
	.type.order = 240,
	.type.fields = memory_fields,
	.type.lasts = true,
	.type.sentence = {"memory of {0} limited to {limit}[restart:, with a restart]",
			  "{0}: память ограничена до {limit}[restart:, с перезапуском]"},
	.help = "limit the memory of the node, without swap; the kernel kills a process that exceeds the limit",
	.example = "memory: {node: kafka2, limit: 256MiB}",
	.proven = "Docker reports the limit, or that the limit has killed the node",
	.undone =
		"the previous limit is restored; a node that was killed is started again",
	.any_container = true,
	.bounds = memory_bounds,
	.possible = memory_possible,
	.lock = LOCK_NODE,
	.node = memory_node,
	.may_end_process = true,
};
ACTION_REGISTER(memory_row)
