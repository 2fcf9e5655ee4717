/*
 * fail-database: PostgreSQL, MySQL and MariaDB refuse writes; any other service is stopped.
 *
 * A stopped database often causes no error, because connection pools wait for it. 
 */
#include "application/stores/script.h"
#include "base/mem.h"
#include "runner/fault/job.h"
#include "runner/fault/undo.h"

#define SCRIPT_NS (15 * NS_PER_S)
#define GRACE_NS  (2 * NS_PER_S)
#define LOGIN_NS  (30 * NS_PER_S) /* a server that was just started */
#define POLL_NS   (200 * NS_PER_MS)

static const struct field fail_database_fields[] = {
	{"service", FIELD_SELECTOR, FIELD_REQUIRED, NULL, NULL,
	 "names of services of the Compose file"},
	{"for", FIELD_DURATION, 0, "3s", NULL, "time in which writes fail"},
	ACTION_AT,
	FIELD_END,
};

struct database {
	struct cluster *cluster;
	const struct node *node;
	/* for store_at() */
	size_t kind;
	int64_t saved;
};

/* They come first. */
static bool store_can_refuse(size_t kind)
{
	return store_at(kind) && store_at(kind)->can_refuse;
}

/* false also for a container without a shell. */
static bool database_call(const struct database *d, const char *function,
			  struct strbuf *out)
{
	SCOPED(text_free)
	char *script = store_refusal_script(store_at(d->kind), function, d->saved);
	const char *const argv[] = {"sh", "-c", script, NULL};
	SCOPED(strbuf_release) struct strbuf unused = STRBUF_INIT;
	struct err ignored = {0};
	int code = 0;
	int rc = cluster_exec(d->cluster, d->node, argv, SCRIPT_NS, &code,
			      out ? out : &unused, &ignored);

	return rc == 0 && code == 0;
}

/* ---- the action ---- */

/* Sets `kind` and `saved`. 1: it refuses writes; 0: it accepts them; -1: no login. */
static int64_t database_probe(struct database *d)
{
	int64_t refuses = -1;

	for (size_t i = 0; refuses < 0 && store_can_refuse(i); i++) {
		SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;

		d->kind = i;
		if (database_call(d, "look", &out) && out.len) {
			out.buf[strcspn(out.buf, "\n")] = '\0';
			refuses = undo_detail_num(out.buf, "refuses", -1);
			d->saved = undo_detail_num(out.buf, "saved", 0);
		}
	}
	return refuses;
}

static int database_stop(struct node_job *job, const char *cause, struct err *e)
{
	struct err said = {0};
	struct node_state s;
	int rc;

	if (job_cancelled(job->ctx))
		return err_set(e, CODE_INTERRUPTED, "interrupted");
	if (job_add_undo(job, UNDO_START, NULL, e) < 0)
		return -1;
	rc = cluster_stop(job->ctx->cluster, job->node, GRACE_NS, &said);
	if (job_verify(job, PROCESS_EXITED, rc, &said, &s, e) < 0)
		return -1;
	job_effect(job, s.finished_wall_ns, "stopped: %s", cause);
	return 0;
}

/* -1: unknown. */
static int64_t database_count_writes(const struct database *d)
{
	SCOPED(strbuf_release) struct strbuf out = STRBUF_INIT;

	return database_call(d, "count", &out)
		       ? undo_detail_num(strbuf_text(&out), "written", -1)
		       : -1;
}

static int database_add_undo(struct node_job *job, const struct database *d,
			     int64_t written, struct err *e)
{
	char detail[96];

	(void)snprintf(detail, sizeof(detail), "kind=%zu saved=%lld written=%lld",
		       d->kind, (long long)d->saved, (long long)written);
	return job_add_undo(job, UNDO_DATABASE, detail, e);
}

/* Replaces the journal's entry, so that reverting can tell whether slow writers went on. */
static int database_note_writes(struct node_job *job, const struct database *d,
				struct err *e)
{
	size_t old = job->n_numbers - 1;

	if (database_add_undo(job, d, database_count_writes(d), e) < 0)
		return -1;
	journal_done(job->ctx->journal, job->numbers[old]);
	job->numbers[old] = job->numbers[--job->n_numbers];
	return 0;
}

static int fail_database_node(struct node_job *job, struct err *e)
{
	struct database d = {.cluster = job->ctx->cluster, .node = job->node};
	int64_t refuses = database_probe(&d);

	if (refuses < 0)
		return database_stop(
			job,
			"it is no PostgreSQL, MySQL or MariaDB that kchaos has credentials for",
			e);
	if (refuses)
		return err_set(e, CODE_NO_EFFECT, "no effect: %s is read-only already",
			       job->node->name);
	if (database_add_undo(job, &d, -1, e) < 0)
		return -1;
	if (database_call(&d, "refuse", NULL)) {
		job_effect(job, NEVER, "refuses writes (%s, read-only)",
			   store_at(d.kind)->name);
		if (database_call(&d, "confirm", NULL))
			return store_at(d.kind)->may_be_bypassed
				       ? database_note_writes(job, &d, e)
				       : 0;
	}
	if (database_call(&d, "restore", NULL))
		journal_done(job->ctx->journal, job->numbers[--job->n_numbers]);
	return database_stop(job, "making it read-only did not end its writes", e);
}

static void database_report_bypass(struct undo_job *job, const struct database *d)
{
	int64_t before = undo_detail_num(job->undo_entry->detail, "written", -1);
	int64_t n = before < 0 ? 0 : database_count_writes(d) - before;

	if (n <= 0)
		return;
	undo_append_text(job, "was written to nevertheless (transactions: %lld)",
			 (long long)n);
	if (job->effect)
		job->effect->flags |= EFFECT_BYPASSED;
}

static int undo_database(struct undo_job *job, struct err *e)
{
	const char *detail = job->undo_entry->detail;
	struct database d = {job->cluster, job->node,
			     (size_t)undo_detail_num(detail, "kind", -1),
			     undo_detail_num(detail, "saved", 0)};
	bool runs = job->before.state == PROCESS_RUNNING;
	struct clock clock;

	if (!job->node || !store_can_refuse(d.kind))
		return undo_damaged(job, e);
	if (job->before.state == PROCESS_EXITED && !store_at(d.kind)->refusal_persists)
		return 0;
	if (runs)
		database_report_bypass(job, &d);
	for (clock_start(&clock); runs && clock_now(&clock) < LOGIN_NS;) {
		if (database_call(&d, "restore", NULL)) {
			undo_append_text(job, "accepts writes again");
			return 0;
		}
		clock_sleep_until(&clock, clock_now(&clock) + POLL_NS);
		if (node_process_runs(job->cluster, job->node, &runs, e) < 0)
			return -1;
	}
	return err_set(
		e, CODE_STILL_THERE, "%s is still read-only, because it %s; %s",
		job->node->name, runs ? "does not accept the change" : "is not running",
		store_at(d.kind)->refusal_persists
			? "run ALTER SYSTEM RESET default_transaction_read_only in it, and restart it"
			: "restart it");
}

static void database_repair(const struct undo_entry *entry, struct strbuf *out)
{
	size_t kind = (size_t)undo_detail_num(entry->detail, "kind", -1);

	if (store_can_refuse(kind) && store_at(kind)->refusal_persists)
		strbuf_addstr(
			out,
			"psql -U \"${POSTGRES_USER:-postgres}\" -d postgres -c 'alter system reset default_transaction_read_only' -c 'select pg_reload_conf()'");
}

/* ---- checks ---- */

static int fail_database_suits(UNUSED const struct action_row *row,
			       const struct topology *t, const struct ids *may,
			       struct err *e)
{
	for (size_t i = 0; i < may->len; i++)
		if (!is_aux_service(may->id[i]))
			return err_set(
				e, CODE_ACTION_VALUE,
				"'%s' is a Kafka node: name the service of a database",
				topology_name(t, may->id[i]));
	return 0;
}

static int fail_database_has_subject(struct action_ctx *ctx, const struct action_plan *a,
				     struct err *e)
{
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	SCOPED(ids_release) struct ids services = {0};
	bool runs = false;
	int rc = action_select_nodes(ctx, a, action_text(a, "service"), &services, &seen,
				     e);

	for (size_t i = 0; rc == 0 && !runs && i < services.len; i++)
		rc = node_process_runs(ctx->cluster,
				       topology_any_by_id(ctx->topology, services.id[i]),
				       &runs, e);
	return rc < 0 || runs ? rc
			      : err_set(e, CODE_NO_EFFECT, "the database is not running");
}

static const struct action_row fail_database_row = {
	.type.name = "fail-database",
	.type.traits = ACTION_FAILS_DATABASE,
	.type.order = 347,
	.type.fields = fail_database_fields,
	.type.lasts = true,
	.type.sentence = {"database {0} made to fail", "{0}: отказ базы данных"},
	.help = "let PostgreSQL, MySQL or MariaDB refuse writes, also on open connections; any other service is stopped",
	.example = "fail-database: {service: db, for: 5s}",
	.needs =
		"the administrator's credentials in the service's environment; without them, the service is stopped",
	.proven =
		"the database reports that it is read-only, or Docker that the container has exited",
	.undone = "it accepts writes again, or is started",
	.shorthand = "service",
	.any_container = true,
	.goal = PROCESS_EXITED,
	.lock = UNDO_DATABASE,
	.suits = fail_database_suits,
	.has_subject = fail_database_has_subject,
	.node = fail_database_node,
};
ACTION_REGISTER(fail_database_row)

REGISTER_ROW(undo_rows, UNDO_DATABASE, .revert = undo_database, .repair = database_repair)
