#include "runner/fault/stored.h"

#include "base/log.h"
#include "runner/fault/undo.h"

#define SHUTDOWN_NS (20 * NS_PER_S)

/* An entry without a node is stored by all Kafka nodes. */
static bool node_stores_entry(const struct node *n, const struct undo_entry *in)
{
	return in->node == NO_NODE ? !is_aux_service(n->id) : n->id == in->node;
}

static bool entry_has_container(struct cluster *c, const struct undo_entry *in)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(cluster_topology(c), i)); i++) {
		struct err unknown = {0};
		struct node_state s;

		if (node_stores_entry(n, in) &&
		    (cluster_inspect(c, n, &s, &unknown) < 0 || s.exists))
			return true;
	}
	return cluster_missing(c) != NULL;
}

static bool entry_is_in_users_data(struct cluster *c, const struct undo_entry *in)
{
	const struct node *n = topology_any_by_id(cluster_topology(c), in->node);

	if (in->node == NO_NODE)
		return cluster_has_users_logs(c);
	return !n || cluster_data_owner(c, n) != DATA_OF_KCHAOS;
}

/* NULL: it is not stored. Caller frees. */
static char *entry_repair(const struct cluster *c, const struct undo_entry *in)
{
	const char *name = topology_name(cluster_topology(c), in->node);
	struct strbuf text = STRBUF_INIT;

	if (undo_rows[in->undo].repair)
		undo_rows[in->undo].repair(in, &text);
	if (text.len && name)
		strbuf_addf(&text, " (in service %s)", name);
	return text.len ? strbuf_detach(&text) : NULL;
}

void stored_warn_orphan(const struct cluster *c, const struct undo_entry *in)
{
	SCOPED(text_free) char *repair = entry_repair(c, in);

	if (repair)
		log_warning(
			CODE_NOT_HEALED, "heal",
			"containers were removed before a fault was reverted; if their data still exists, start them again and run: %s",
			repair);
}

void stored_faults_forget(const struct cluster *c, struct journal *j)
{
	SCOPED(undo_entries_release) struct undo_entries pending = {};

	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, &pending);
	for (size_t i = 0; i < pending.len; i++) {
		SCOPED(text_free) char *repair = entry_repair(c, &pending.item[i]);

		if (repair)
			journal_done(j, pending.item[i].number);
	}
}

/* They may have ended without a fault, as by a restart of the machine. Reverting reports what does not start. */
static void entry_start_containers(struct cluster *c, struct journal *j,
				   const struct undo_entry *in)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(cluster_topology(c), i)); i++) {
		struct err ignored = {0};
		bool runs = true;

		if (node_stores_entry(n, in) &&
		    node_process_runs(c, n, &runs, &ignored) == 0 && !runs)
			(void)journal_add_undo(j, UNDO_START, n, NULL, &ignored);
	}
}

/* Keeps the entries that would outlive the cluster. */
static void stored_faults_list(struct cluster *c, struct journal *j, bool keeps_volumes,
			       struct undo_entries *out)
{
	size_t n = 0;

	journal_list(j, UNDO_NONE, JOURNAL_ANY_NODE, out);
	for (size_t i = 0; i < out->len; i++) {
		const struct undo_entry *in = &out->item[i];
		SCOPED(text_free) char *repair = entry_repair(c, in);
		bool is_orphan = repair && !entry_has_container(c, in);

		if (is_orphan) {
			stored_warn_orphan(c, in);
			journal_done(j, in->number);
		}
		if (repair && !is_orphan &&
		    (keeps_volumes || entry_is_in_users_data(c, in)))
			out->item[n++] = *in;
		else
			free(in->detail);
	}
	out->len = n;
}

/* An error has room for one command, so the others are logged before it. */
static int stored_faults_report(struct cluster *c, struct journal *j,
				const struct undo_entries *stored, struct err *e)
{
	size_t left = 0;

	for (size_t i = 0; i < stored->len; i++) {
		SCOPED(text_free) char *repair = nullptr;

		if (!journal_is_pending(j, stored->item[i].number))
			continue;
		if (left++)
			log_failure(e->code, "heal", "%s", e->msg);
		repair = entry_repair(c, &stored->item[i]);
		*e = (struct err){0};
		(void)err_set(
			e, CODE_FAULT_STORED,
			"%s is still stored with the project's data; start the project and run: %s",
			left > 1 ? "beside the above, one more fault" : "a fault",
			repair);
	}
	return left ? -1 : 0;
}

/* All faults are reverted, because the stored ones need nodes that run and reach each other. */
static int stored_faults_heal(struct cluster *c, struct journal *j, bool keeps_volumes,
			      heal_fn *on_step, void *arg, struct err *e)
{
	SCOPED(undo_entries_release) struct undo_entries stored = {};

	stored_faults_list(c, j, keeps_volumes, &stored);
	if (stored.len) {
		if (on_step)
			on_step(arg, NO_NODE, false,
				"reverting the faults first, because they are stored with data that stays");
		(void)join_network(c, j, &(struct err){0});
		heal_await_inflight(c, j, on_step, arg);
		for (size_t i = 0; i < stored.len; i++)
			entry_start_containers(c, j, &stored.item[i]);
		(void)heal(c, j, on_step, arg, NULL,
			   &(struct err){0}); /* `on_step` gets the errors */
	}
	return stored_faults_report(c, j, &stored, e);
}

/* The removal kills, and a store such as Redis would lose what it has in memory. Kafka has written all. */
static void stores_shut_down(struct cluster *c)
{
	const struct topology *t = cluster_topology(c);

	for (size_t i = 0; i < t->n_aux_services; i++) {
		const struct node *n = &t->aux_services[i];

		if (n->left_out || cluster_data_owner(c, n) != DATA_OF_USER)
			continue;
		(void)cluster_unpause(c, n, &(struct err){0});
		(void)cluster_stop(c, n, SHUTDOWN_NS, &(struct err){0});
	}
}

int stored_faults_revert(struct cluster *c, struct journal *j, bool keeps_volumes,
			 heal_fn *on_step, void *arg, struct err *e)
{
	int rc = j ? stored_faults_heal(c, j, keeps_volumes, on_step, arg, e) : 0;

	stores_shut_down(c);
	return rc;
}

int stored_check_irreversible(struct cluster *c, const char *what, struct err *e)
{
	const char *project = cluster_topology(c)->project;

	if (cluster_is_adopted(c))
		return err_set(e, CODE_NOT_ADOPTED, "project '%s' is adopted, and %s",
			       project, what);
	if (cluster_has_users_logs(c))
		return err_set(e, CODE_USERS_DATA, "Kafka works on your own data, and %s",
			       what);
	return 0;
}
