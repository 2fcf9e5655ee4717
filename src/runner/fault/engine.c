/*
 * stop-engine, kill-engine, start-engine: stop, kill and start the Docker daemon ("engine") of a host, with the
 * commands that the user has configured (model/cluster/hosts.h). They run on the machine of kchaos.
 *
 * When a daemon ends, its containers end with it, or keep running without it (live-restore). Before the command, the
 * undo journal gets an entry UNDO_START for each running container, and UNDO_ENGINE for the daemon. The daemon is
 * started before everything else is reverted, because nothing can be inspected without it.
 */
#include "runner/fault/engine.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/cluster/parallel.h"
#include "runner/fault/heal.h"
#include "runner/fault/host.h"
#include "runner/fault/job.h"
#include "runner/fault/saved_command.h"
#include "runner/fault/undo.h"

#define TIMEOUT_NS       (60 * NS_PER_S)
#define POLL_NS          (50 * NS_PER_MS)
#define AFTER_FAILURE_NS (2 * NS_PER_S)

enum {
	NO_HOST = -1,
	IN_A_ROW =
		2, /* requests without a response after which a daemon counts as stopped */
};

enum engine_change { ENGINE_STOPPED, ENGINE_KILLED, ENGINE_STARTED };

#define ENGINE_NODE                                                         \
	{                                                                   \
		"node", FIELD_SELECTOR, FIELD_REQUIRED, NULL, NULL,         \
			"their hosts, as in host a, or hosts of controller" \
	}
#define ENGINE_TIMEOUT                                                                          \
	{                                                                                       \
		"timeout", FIELD_DURATION, 0, "60s", NULL,                                      \
			"time limit for the command of the host file, and again for its effect" \
	}

static const struct field engine_down_fields[] = {
	ENGINE_NODE,
	ENGINE_TIMEOUT,
	ACTION_FAULT_KEYS,
};

static const struct field engine_up_fields[] = {
	ENGINE_NODE,
	ENGINE_TIMEOUT,
	ACTION_LAST_KEYS,
};

/* ---- the commands of a host ---- */

static enum engine_change engine_change_of(const struct action_type *type)
{
	if (!type->stops)
		return ENGINE_STARTED;
	return type->traits & ACTION_KILLS_DAEMON ? ENGINE_KILLED : ENGINE_STOPPED;
}

static const char *engine_command(const struct host *h, enum engine_change to)
{
	return to == ENGINE_STOPPED  ? h->engine_stop
	       : to == ENGINE_KILLED ? h->engine_kill
				     : h->engine_start;
}

static const char *engine_command_key(enum engine_change to)
{
	static const char *const keys[] = {[ENGINE_STOPPED] = "engine_stop",
					   [ENGINE_KILLED] = "engine_kill",
					   [ENGINE_STARTED] = "engine_start"};

	return keys[to];
}

/* Are the commands for this change configured for the hosts of these nodes? */
static int engine_suits(const struct action_row *row, const struct topology *t,
			const struct ids *may, struct err *e)
{
	enum engine_change to = engine_change_of(&row->type), missing;

	if (t->hosts.len == 0)
		return err_set(
			e, CODE_HOST_COMMANDS,
			"it requires a cluster on several hosts: name them under 'cluster: hosts', or with --hosts");
	for (size_t i = 0; i < may->len; i++) {
		const struct node *n = topology_any_by_id(t, may->id[i]);
		const struct host *h = n ? topology_host(t, n) : NULL;

		missing = h && engine_command(h, to) ? ENGINE_STARTED : to;
		if (h && !engine_command(h, missing))
			return err_set(
				e, CODE_HOST_COMMANDS,
				"host '%s' has no '%s': add the command to it, in the hosts file or under 'cluster: hosts'%s",
				h->name, engine_command_key(missing),
				missing == ENGINE_STARTED
					? "; kchaos must be able to start the Docker daemon again"
					: "");
	}
	return 0;
}

/* ---- one daemon ---- */

struct engine_task {
	struct cluster *cluster;
	const struct clock *clock;
	const char *name;   /* of the host */
	const char *script; /* the command for this change */
	int32_t host; /* NO_HOST: unknown, so only the result of the command counts */
	enum engine_change to;
	int64_t timeout_ns;
	const atomic_bool *cancel; /* NULL: never */
	/* number of requests in a row that showed the new state */
	int seen;
	int64_t effective_ns; /* time of the first of these requests */

	bool is_done;
};

static void engine_update_state(void *arg)
{
	struct engine_task *t = arg;
	int64_t now = clock_now(t->clock);

	if (t->host == NO_HOST)
		return;
	if (cluster_engine_answers(t->cluster, t->host) != (t->to == ENGINE_STARTED))
		t->seen = 0;
	else if (t->seen++ == 0)
		t->effective_ns = now;
}

static int engine_run_command(struct engine_task *t, struct err *e)
{
	char *script = saved_command_expand(t->script, e);
	const struct host_job run = {.script = script,
				     .timeout_ns = t->timeout_ns,
				     .cancel = t->cancel,
				     .topology = cluster_topology(t->cluster),
				     .on_wait = engine_update_state,
				     .arg = t};
	struct strbuf out = STRBUF_INIT, tail = STRBUF_INIT;
	int code = 0, rc = script ? host_run(&run, &code, &out, e) : -1;

	free(script);
	host_tail(&tail, strbuf_text(&out));
	if (rc < 0)
		rc = err_wrap(e, "'%s' of host '%s'", engine_command_key(t->to), t->name);
	else if (code != 0)
		rc = err_set(e, CODE_COMMAND_FAILED,
			     "'%s' of host '%s' ended with exit code %d%s%s",
			     engine_command_key(t->to), t->name, code,
			     tail.len ? ": " : "", strbuf_text(&tail));
	strbuf_release(&out);
	strbuf_release(&tail);
	return rc;
}

/* Returns when the daemon has stopped responding, or responds again. The result of the command is reported only if it
 * had no effect; after a failed command, an effect is unlikely. */
static int engine_change(struct engine_task *t, struct err *e)
{
	int need = t->to == ENGINE_STARTED ? 1 : IN_A_ROW;
	struct err said = {0};
	int rc = engine_run_command(t, &said);
	int64_t until = clock_now(t->clock) + (rc < 0 && t->timeout_ns > AFTER_FAILURE_NS
						       ? AFTER_FAILURE_NS
						       : t->timeout_ns);

	while (t->host != NO_HOST && t->seen < need) {
		if (t->cancel && atomic_load(t->cancel))
			return err_set(e, CODE_INTERRUPTED, "interrupted");
		if (clock_now(t->clock) >= until && rc == 0)
			return err_set(
				e, CODE_NO_EFFECT,
				"no effect: the Docker daemon of host '%s' %s %s after '%s'",
				t->name,
				t->to == ENGINE_STARTED ? "does not answer"
							: "still answers",
				DURATION_TEXT(t->timeout_ns), engine_command_key(t->to));
		if (clock_now(t->clock) >= until)
			break;
		clock_sleep_until(t->clock, clock_now(t->clock) + POLL_NS);
		engine_update_state(t);
	}
	if (rc == 0 || t->seen >= need)
		return 0;
	*e = said;
	return -1;
}

/* ---- the entry of the undo journal: "HOST\nNODES\nSCRIPT" ---- */

void engine_undo_entry_release(struct engine_undo_entry *i)
{
	free(i->host);
	free(i->script);
	ids_release(&i->nodes);
	*i = (struct engine_undo_entry){0};
}

char *engine_undo_entry_write(const struct engine_undo_entry *i)
{
	struct strbuf b = STRBUF_INIT;

	strbuf_addf(&b, "%s\n", i->host);
	ids_text(&i->nodes, &b);
	strbuf_addf(&b, "\n%s", i->script);
	return strbuf_detach(&b);
}

bool engine_undo_entry_read(const char *text, struct engine_undo_entry *out)
{
	const char *nodes = strchr(text, '\n');
	const char *script = nodes ? strchr(nodes + 1, '\n') : NULL;

	*out = (struct engine_undo_entry){0};
	if (!script || nodes == text || !script[1] ||
	    !ids_from_text(nodes + 1, (size_t)(script - nodes - 1), INT32_MIN,
			   &out->nodes)) {
		engine_undo_entry_release(out);
		return false;
	}
	out->host = xstrndup(text, (size_t)(nodes - text));
	out->script = xstrdup(script + 1);
	return true;
}

void heal_ended_hosts(struct cluster *c, struct journal *j, struct ids *out)
{
	const struct hosts *hosts = &cluster_topology(c)->hosts;
	struct undo_entries pending;

	journal_list(j, UNDO_ENGINE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		struct engine_undo_entry in;
		size_t host;

		if (!engine_undo_entry_read(pending.item[i].detail, &in))
			continue; /* reported when it is reverted */
		host = hosts_index(hosts, in.host);
		if (host < hosts->len)
			ids_add(out, (int32_t)host);
		engine_undo_entry_release(&in);
	}
	undo_entries_release(&pending);
}

/* ---- the daemons of an action ---- */

struct engine_action {
	struct action_ctx *ctx;
	struct action_result *result;
	enum engine_change to;
	struct engine_task *tasks; /* one for each host */
	size_t len;
	struct strbuf *text;
};

static void engine_add_task(struct engine_action *t, int32_t host, int64_t timeout_ns)
{
	const struct host *h = &t->ctx->topology->hosts.at[host];

	for (size_t i = 0; i < t->len; i++)
		if (t->tasks[i].host == host)
			return;
	if (cluster_engine_answers(t->ctx->cluster, host) == (t->to == ENGINE_STARTED)) {
		strbuf_addf(t->text, "; the Docker daemon of host '%s' is so already",
			    h->name);
		return;
	}
	*GROW(t->tasks, t->len) = (struct engine_task){.cluster = t->ctx->cluster,
						       .clock = t->ctx->clock,
						       .name = h->name,
						       .script = engine_command(h, t->to),
						       .host = host,
						       .to = t->to,
						       .timeout_ns = timeout_ns,
						       .cancel = t->ctx->cancel};
}

static int engine_find_hosts(struct engine_action *t, const struct action_plan *a,
			     struct err *e)
{
	const struct topology *topo = t->ctx->topology;
	struct ids selected = {0};
	int rc = action_select_nodes(t->ctx, a, action_text(a, "node"), &selected,
				     t->text, e);

	for (size_t i = 0; i < topo->len && rc == 0; i++)
		if (ids_has(&selected, topo->nodes[i].id))
			engine_add_task(t, topo->nodes[i].host, action_num(a, "timeout"));
	ids_release(&selected);
	if (rc == 0 && !t->len)
		return err_set(e, CODE_NO_EFFECT, "no effect: %s", strbuf_text(t->text));
	return rc;
}

static int engine_run_task(void *arg, size_t i, struct err *e)
{
	struct engine_action *t = arg;

	t->tasks[i].is_done = engine_change(&t->tasks[i], e) == 0;
	return t->tasks[i].is_done ? 0 : -1;
}

/* Changes all daemons at the same time. */
static int engine_run_tasks(struct engine_action *t, struct err *e)
{
	int rc = parallel(t->len, engine_run_task, NULL, t, e);

	for (size_t i = 0; i < t->len; i++) {
		const struct engine_task *task = &t->tasks[i];

		if (!task->is_done)
			continue;
		strbuf_addf(t->text, "; the Docker daemon of host '%s' %s", task->name,
			    t->to == ENGINE_STARTED ? "answers"
						    : "does not answer any more");
		if (task->effective_ns > t->result->effective_ns) /* NEVER is the least */
			t->result->effective_ns = task->effective_ns;
	}
	return rc;
}

/* Writes a journal entry for the daemon, and for each running container of the host, so that it is started again. */
static int engine_write_undo(struct engine_action *t, int32_t host, struct err *e)
{
	const struct host *h = &t->ctx->topology->hosts.at[host];
	struct engine_undo_entry in = {.host = xstrdup(h->name),
				       .script = saved_command_new(h->engine_start)};
	struct journal *j = t->ctx->journal;
	const struct node *n;
	char *detail;
	int rc = 0;

	for (size_t i = 0; rc == 0 && (n = topology_each(t->ctx->topology, i)); i++) {
		bool runs = false;

		if (n->host == host && !n->left_out)
			rc = node_process_runs(t->ctx->cluster, n, &runs, e);
		if (rc < 0 || !runs)
			continue;
		rc = result_add_undo(t->result, j, UNDO_START, n, NULL, e);
		ids_add(&in.nodes, n->id);
		ids_add(&t->result->nodes, n->id);
	}
	detail = engine_undo_entry_write(&in);
	if (rc == 0)
		rc = result_add_undo(t->result, j, UNDO_ENGINE, NULL, detail, e);
	free(detail);
	engine_undo_entry_release(&in);
	return rc;
}

/* Reverts the journal entries of the host's daemon and of the nodes that ran on it. */
static int engine_start_nodes(struct engine_action *t, const char *host, struct err *e)
{
	struct heal_report report = {t->text, &t->result->nodes, NULL};
	struct journal *j = t->ctx->journal;
	struct undo_entries all;
	struct ids nodes = {0};
	int64_t *numbers = NULL;
	size_t n = 0;
	int rc = 0;

	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, &all);
	for (size_t i = 0; i < all.len; i++) {
		struct engine_undo_entry in;

		if (all.item[i].undo != UNDO_ENGINE ||
		    !engine_undo_entry_read(all.item[i].detail, &in))
			continue;
		if (strcmp(in.host, host) == 0) {
			*GROW(numbers, n) = all.item[i].number;
			for (size_t k = 0; k < in.nodes.len; k++)
				ids_add(&nodes, in.nodes.id[k]);
		}
		engine_undo_entry_release(&in);
	}
	for (size_t i = 0; i < all.len; i++)
		if (all.item[i].undo == UNDO_START && ids_has(&nodes, all.item[i].node))
			*GROW(numbers, n) = all.item[i].number;
	if (n > 0)
		rc = heal_these(t->ctx->cluster, j, numbers, n, heal_append_report,
				&report, e);
	undo_entries_release(&all);
	ids_release(&nodes);
	free(numbers);
	return rc;
}

static int engine_action(struct action_ctx *ctx, const struct action_plan *a,
			 struct action_result *r, struct strbuf *text, struct err *e)
{
	struct engine_action t = {.ctx = ctx,
				  .result = r,
				  .to = engine_change_of(action_type_find(a->kind)),
				  .text = text};
	bool starts = t.to == ENGINE_STARTED;
	int rc = engine_find_hosts(&t, a, e);

	for (size_t i = 0; rc == 0 && !starts && i < t.len; i++)
		rc = engine_write_undo(&t, t.tasks[i].host, e);
	if (rc == 0)
		rc = engine_run_tasks(&t, e);
	for (size_t i = 0; rc == 0 && starts && i < t.len; i++)
		rc = engine_start_nodes(&t, t.tasks[i].name, e);
	for (size_t i = 0; rc == 0 && !starts && i < r->n_numbers; i++) {
		struct err ignored = {0}; /* then reverting only waits longer */

		(void)journal_applied(ctx->journal, r->numbers[i], &ignored);
	}
	free(t.tasks);
	return rc;
}

int undo_engine(struct undo_job *job, struct err *e)
{
	const struct hosts *hosts = &cluster_topology(job->cluster)->hosts;
	struct engine_undo_entry in;
	struct engine_task start;
	struct clock clock;
	size_t host;
	int rc = 0;

	if (!engine_undo_entry_read(job->undo_entry->detail, &in))
		return undo_damaged(job, e);
	clock_start(&clock);
	host = hosts_index(hosts, in.host);
	start = (struct engine_task){.cluster = job->cluster,
				     .clock = &clock,
				     .name = in.host,
				     .script = in.script,
				     .host = host < hosts->len ? (int32_t)host : NO_HOST,
				     .to = ENGINE_STARTED,
				     .timeout_ns = TIMEOUT_NS};
	if (start.host == NO_HOST || !cluster_engine_answers(job->cluster, start.host)) {
		rc = engine_change(&start, e);
		if (rc == 0)
			undo_append_text(job,
					 "the Docker daemon of host '%s' started again",
					 in.host);
	}
	engine_undo_entry_release(&in);
	return rc;
}

/* Members that stop-engine and kill-engine have in common. */
#define ENGINE_DOWN_ROW                                                             \
	.proven = "the Docker daemon does not respond",                             \
	.undone = "the Docker daemon and its nodes are started",                    \
	.type.fields = engine_down_fields, .shorthand = "node", .type.lasts = true, \
	.ends_hosts = true, .suits = engine_suits, .on_cluster = engine_action

static const struct action_row stop_engine_row = {
	.type.name = "stop-engine",
	.type.stops = true,
	.type.order = 250,
	.type.sentence = {"Docker daemon of {0} stopped", "{0}: демон Docker остановлен"},
	.help = "stop the Docker daemon of a host and all its containers (except with live-restore)",
	.example = "stop-engine: hosts of controller",
	.needs =
		"a cluster on several hosts, with engine_stop and engine_start in the hosts file",
	ENGINE_DOWN_ROW,
};
ACTION_REGISTER(stop_engine_row)

static const struct action_row kill_engine_row = {
	.type.name = "kill-engine",
	.type.traits = ACTION_KILLS_DAEMON,
	.type.stops = true,
	.type.order = 260,
	.type.sentence = {"Docker daemon of {0} killed",
			  "{0}: демон Docker принудительно завершён"},
	.help = "kill the Docker daemon of a host; its containers end, or keep running without a daemon",
	.example = "kill-engine: hosts of leader of payments/0",
	.needs =
		"a cluster on several hosts, with engine_kill and engine_start in the hosts file",
	ENGINE_DOWN_ROW,
};
ACTION_REGISTER(kill_engine_row)

static const struct action_row start_engine_row = {
	.type.name = "start-engine",
	.repairs = true,
	.type.order = 270,
	.type.fields = engine_up_fields,
	.type.sentence = {"Docker daemon of {0} started", "{0}: демон Docker запущен"},
	.help = "start the Docker daemon of a host and the nodes that ran there",
	.example = "start-engine: host a",
	.needs = "a cluster on several hosts, with engine_start in the hosts file",
	.proven = "the Docker daemon responds and reports the containers as running",
	.shorthand = "node",
	.ends_hosts = true,
	.suits = engine_suits,
	.on_cluster = engine_action,
};
ACTION_REGISTER(start_engine_row)
