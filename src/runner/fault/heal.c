#include "runner/fault/heal.h"

#include "base/clock.h"
#include "base/format.h"
#include "base/mem.h"
#include "runner/fault/job.h"
#include "runner/fault/stored.h"
#include "runner/fault/undo.h"

struct healing {
	struct cluster *cluster;
	struct journal *journal;
	heal_fn *on_step;
	void *arg;
	const int64_t *only; /* reverts only entries with these numbers; NULL: all */
	size_t n_only;
	struct effect *effect;
	size_t undone, left;
	struct ids away;  /* hosts that did not respond */
	struct err first; /* the first failure */
};

static void heal_report(struct healing *h, int32_t node, bool is_error, const char *text)
{
	if (h->on_step)
		h->on_step(h->arg, node, is_error, text);
}

static bool heal_includes_entry(const struct healing *h, int64_t number)
{
	for (size_t i = 0; i < h->n_only; i++)
		if (h->only[i] == number)
			return true;
	return h->only == NULL;
}

/* After a host has not responded once, no further fault on it is tried. */
static int heal_call_undo(struct healing *h, struct undo_job *job, struct err *e)
{
	const struct undo_entry *in = job->undo_entry;
	const struct node *n = job->node;
	const struct host *host = n ? topology_host(cluster_topology(h->cluster), n)
				    : NULL;
	const char *missing = cluster_missing(h->cluster);
	int rc;

	if (!n && in->node != NO_NODE) /* it may be on a host that does not respond */
		return missing ? err_set(e, CODE_STILL_TO_UNDO,
					 "still to revert: '%s' of node %d: %s",
					 undo_name(in->undo), (int)in->node, missing)
			       : 0;
	if (n && ids_has(&h->away, n->host))
		rc = err_set(e, CODE_STILL_TO_UNDO, "its Docker daemon does not answer");
	else if (n && cluster_inspect(h->cluster, n, &job->before, e) < 0)
		rc = -1;
	else
		rc = n && !job->before.exists ? 0 : undo_rows[in->undo].revert(job, e);
	if (rc == 0 || !host)
		return rc;
	if (cluster_engine_is_away(e))
		ids_add(&h->away, n->host);
	return err_wrap(e, "still to revert: '%s' of %s on host %s", undo_name(in->undo),
			node_short_name(n).text, host->name);
}

static void heal_undo_entry(struct healing *h, const struct undo_entry *undo_entry)
{
	struct undo_job job = {.cluster = h->cluster,
			       .journal = h->journal,
			       .undo_entry = undo_entry,
			       .effect = h->effect,
			       .node = topology_any_by_id(cluster_topology(h->cluster),
							  undo_entry->node),
			       .text = STRBUF_INIT};
	struct err why = {0};
	int rc = heal_call_undo(h, &job, &why);

	if (rc == 0 && undo_entry->node != NO_NODE && !job.before.exists)
		stored_warn_orphan(h->cluster, undo_entry);
	if (rc == 0 && job.text.len) {
		h->undone++;
		heal_report(h, undo_entry->node, false, strbuf_text(&job.text));
	}
	if (rc == 0) {
		journal_done(h->journal, undo_entry->number);
	} else {
		if (h->left++ == 0)
			h->first = why;
		heal_report(h, undo_entry->node, true, why.msg);
	}
	strbuf_release(&job.text);
}

/*
 * Only one entry of a kind is reverted at a time on a node, from reading the other pending entries until this one is
 * marked as reverted. Otherwise, of two faults that end at the same time, each would leave the node to the other.
 * Commands have no lock, because they may take long and do not depend on each other.
 */
static void heal_entry_locked(struct healing *h, const struct undo_entry *undo_entry)
{
	bool has_lock = undo_entry->undo != UNDO_COMMAND;

	if (has_lock)
		node_lock((int)undo_entry->undo, undo_entry->node);
	if (journal_is_pending(h->journal, undo_entry->number))
		heal_undo_entry(h, undo_entry);
	if (has_lock)
		node_unlock((int)undo_entry->undo, undo_entry->node);
}

static void heal_all_of(struct healing *h, enum undo undo)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};

	journal_list(h->journal, undo, JOURNAL_ANY_NODE, &pending);
	for (size_t i = pending.len; i-- > 0;)
		if (heal_includes_entry(h, pending.item[i].number))
			heal_entry_locked(h, &pending.item[i]);
}

static int heal_finish(struct healing *h, struct err *e)
{
	ids_release(&h->away);
	if (h->left == 0)
		return 0;
	*e = h->first;
	return err_wrap(e, "%zu fault%s could not be reverted", h->left,
			h->left == 1 ? "" : "s");
}

/* After a crash: reads the containers and addresses of adopted nodes from the journal. Errors are reported
 * later, when the entry is reverted. */
static void heal_recall_adopted_nodes(struct cluster *c, struct journal *j)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};

	journal_list(j, UNDO_ADOPTED, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		struct err ignored = {0};
		int32_t node;

		(void)cluster_recall(c, pending.item[i].detail, &node, &ignored);
	}
}

static int heal_from_to(struct healing *h, int from, int to, size_t *out_undone,
			struct err *e)
{
	heal_recall_adopted_nodes(h->cluster, h->journal);
	for (int u = from; u < to; u++)
		heal_all_of(h, (enum undo)u);
	if (out_undone)
		*out_undone = h->undone;
	return heal_finish(h, e);
}

int heal(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
	 size_t *out_undone, struct err *e)
{
	struct healing h = {.cluster = c, .journal = j, .on_step = on_step, .arg = arg};

	return heal_from_to(&h, UNDO_NONE + 1, UNDO_LASTING, out_undone, e);
}

int heal_adopted(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		 size_t *out_undone, struct err *e)
{
	struct healing h = {.cluster = c, .journal = j, .on_step = on_step, .arg = arg};

	return heal_from_to(&h, UNDO_LASTING, UNDO_COUNT, out_undone, e);
}

int heal_and_restore(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		     struct err *e)
{
	bool is_external = topology_is_external(cluster_topology(c));
	struct err unhealed = {0};

	if (heal(c, j, on_step, arg, NULL, is_external ? &unhealed : e) < 0 &&
	    !is_external)
		return -1;
	if (heal_adopted(c, j, on_step, arg, NULL, e) < 0)
		return -1;
	return unhealed.code ? heal(c, j, on_step, arg, NULL, e) : 0;
}

int heal_kind(struct cluster *c, struct journal *j, enum undo undo, heal_fn *on_step,
	      void *arg, struct err *e)
{
	struct healing h = {.cluster = c, .journal = j, .on_step = on_step, .arg = arg};

	heal_all_of(&h, undo);
	return heal_finish(&h, e);
}

static int heal_listed(struct healing *h, struct err *e)
{
	for (int u = UNDO_NONE + 1; u < UNDO_COUNT; u++)
		heal_all_of(h, (enum undo)u);
	return heal_finish(h, e);
}

int heal_these(struct cluster *c, struct journal *j, const int64_t *numbers, size_t n,
	       heal_fn *on_step, void *arg, struct err *e)
{
	struct healing h = {.cluster = c,
			    .journal = j,
			    .on_step = on_step,
			    .arg = arg,
			    .only = numbers,
			    .n_only = n};

	return heal_listed(&h, e);
}

void heal_append_report(void *arg, int32_t node, bool is_error, const char *text)
{
	struct heal_report *r = arg;

	strbuf_addf(r->text, "%s%s", r->text->len ? "; " : "", text);
	if (r->nodes && !is_error && node != NO_NODE)
		ids_add_once(r->nodes, node);
}

int heal_with_report(struct cluster *c, struct journal *j, const int64_t *numbers,
		     size_t n, struct heal_report *report, struct err *e)
{
	struct healing h = {.cluster = c,
			    .journal = j,
			    .on_step = heal_append_report,
			    .arg = report,
			    .only = numbers,
			    .n_only = n,
			    .effect = report->effect};

	return numbers ? heal_listed(&h, e)
		       : heal_from_to(&h, UNDO_NONE + 1, UNDO_LASTING, NULL, e);
}

int heal_machine(struct cluster *c, struct journal *j, heal_fn *on_step, void *arg,
		 struct err *e)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};
	int64_t *numbers = NULL;
	size_t n = 0;
	int rc = 0;

	journal_list(j, UNDO_NONE, NO_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++)
		if (pending.item[i].undo == UNDO_COMMAND ||
		    pending.item[i].undo == UNDO_ENGINE)
			*GROW(numbers, n) = pending.item[i].number;
	if (n > 0)
		rc = heal_these(c, j, numbers, n, on_step, arg, e);
	free(numbers);
	return rc;
}

int heal_due(struct cluster *c, struct journal *j, int64_t wall_ns, struct err *e)
{
	struct undo_entries pending;
	int64_t *numbers = NULL;
	size_t n = 0;
	int rc;

	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++)
		if (pending.item[i].due_wall_ns > 0 &&
		    pending.item[i].due_wall_ns <= wall_ns)
			*GROW(numbers, n) = pending.item[i].number;
	undo_entries_release(&pending);
	rc = n ? heal_these(c, j, numbers, n, NULL, NULL, e) : 0;
	free(numbers);
	return rc;
}

int64_t heal_next_due(struct journal *j)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};
	int64_t next = 0;

	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		int64_t due = pending.item[i].due_wall_ns;

		if (due > 0 && (!next || due < next))
			next = due;
	}
	return next;
}

int join_network(struct cluster *c, struct journal *j, struct err *e)
{
	SCOPED(text_free) char *line = NULL;
	int rc = cluster_plan_join(c, true, &line, e);
	int64_t number = 0;

	if (rc == 0 && line) {
		number = journal_add_undo(j, UNDO_JOIN_NETWORK, NULL, line, e);
		rc = number < 0 ? -1 : cluster_join_network(c, line, e);
		if (rc == 0)
			rc = journal_applied(j, number, e);
	}
	return rc;
}

int leave_network(struct cluster *c, struct journal *j, struct err *e)
{
	return heal_kind(c, j, UNDO_JOIN_NETWORK, NULL, NULL, e);
}

/* ---- after a crash: requests that Docker may still execute ---- */

#define POLL_NS (100 * NS_PER_MS)

/* A stop takes up to the stop timeout of the container, which is 30 s in the Compose files of kchaos. */
#define STOP_NS (35 * NS_PER_S)

/* Other requests take milliseconds, a script in a helper container one second. */
#define OTHERS_NS (3 * NS_PER_S)

static bool heal_node_is_down(struct cluster *c, int32_t id)
{
	const struct node *node = topology_any_by_id(cluster_topology(c), id);
	struct node_state s;
	struct err ignored = {0}; /* reported when the entry is reverted */

	if (!node || cluster_inspect(c, node, &s, &ignored) < 0)
		return true;
	return !s.exists || s.state == PROCESS_EXITED;
}

/* Time during which a request can still take effect. 0: there is none. */
static int64_t heal_max_inflight_ns(struct cluster *c, struct journal *j)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};
	struct timespec now;
	int64_t most = 0, since_ns;

	(void)clock_gettime(CLOCK_REALTIME, &now); /* cannot fail with this clock */
	since_ns = now.tv_sec * NS_PER_S + now.tv_nsec - journal_last_write_ns(j);
	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		const struct undo_entry *in = &pending.item[i];
		bool is_long = in->undo == UNDO_START || in->undo == UNDO_ENGINE;
		int64_t ns = (is_long ? STOP_NS : OTHERS_NS) - since_ns;

		if (ns > most && in->in_doubt &&
		    !(in->undo == UNDO_START && heal_node_is_down(c, in->node)))
			most = ns;
	}
	return most;
}

void heal_await_inflight(struct cluster *c, struct journal *j, heal_fn *on_step,
			 void *arg)
{
	int64_t ns = heal_max_inflight_ns(c, j);
	struct clock clock;
	char text[128];

	if (ns <= 0)
		return;
	(void)snprintf(text, sizeof(text), "waiting for the last %s, at most %s",
		       topology_is_external(cluster_topology(c))
			       ? "commands"
			       : "requests to the Docker daemon",
		       DURATION_TEXT(ns));
	if (on_step)
		on_step(arg, NO_NODE, false, text);
	clock_start(&clock);
	while (clock_now(&clock) < STOP_NS && heal_max_inflight_ns(c, j) > 0)
		clock_sleep_until(&clock, clock_now(&clock) + POLL_NS);
}

/* ---- the action: reverts all active faults of the run ---- */

static const struct field heal_fields[] = {
	ACTION_AT,
	FIELD_END,
};

/* Starts ended clients and resumes paused ones. The journal has no entries for them, because they end with kchaos. */
static int heal_action_clients(struct action_ctx *ctx, struct strbuf *text, struct err *e)
{
	const struct client_change all = {.member = ALL_MEMBERS, .want = CLIENT_RUNNING};
	SCOPED(strbuf_release) struct strbuf done = STRBUF_INIT;
	int64_t at_ns;
	int rc = ctx->change_clients
			 ? ctx->change_clients(ctx->arg, &all, &done, &at_ns, e)
			 : 0;

	if (done.len)
		strbuf_addf(text, "%sclients running again: %s", text->len ? "; " : "",
			    strbuf_text(&done));
	return rc;
}

static int heal_action(struct action_ctx *ctx, UNUSED const struct action_plan *a,
		       struct action_result *r, struct strbuf *text, struct err *e)
{
	struct heal_report report = {text, &r->nodes, &r->effect};
	int rc = heal_with_report(ctx->cluster, ctx->journal, NULL, 0, &report, e);

	if (rc == 0)
		rc = heal_action_clients(ctx, text, e);
	if (rc == 0 && !text->len)
		strbuf_addstr(text, "no faults were active");
	return rc;
}

static const struct action_row heal_row = {
	.type.name = "heal",
	.type.traits = ACTION_REVERTS_ALL,
	.type.order = 280,
	.type.fields = heal_fields,
	.type.effect = ACTION_BRINGS_BACK,
	.type.sentence = {"all faults reverted", "все отказы отменены"},
	.help = "revert all active faults of this run",
	.example = "heal",
	.proven = "kchaos checks each reverted fault",
	.on_cluster = heal_action,
	.external = EXTERNAL_NOTHING,
};
ACTION_REGISTER(heal_row)
