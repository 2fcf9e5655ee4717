#include "predict/what_if/restart_advice.h"

#include "base/mem.h"
#include "base/server_list.h"
#include "base/shell_word.h"
#include "model/cluster/topology.h"
#include "model/failures/node_names.h"
#include "predict/simulation/forecast.h"
#include "predict/what_if/what_if_text.h"

enum { BLOCKING_SHOWN = 10, COMMANDS_SHOWN = 10, TOPICS_NAMED = 8 };

/* ---- the order ---- */

static void batch_nodes_text(const struct what_if *w, const struct ids *nodes,
			     struct strbuf *out)
{
	for (size_t i = 0; i < nodes->len; i++) {
		char *title = described_node_title(w->in.now, nodes->id[i]);

		strbuf_addf(out, "%s%s", i ? ", " : "", title);
		free(title);
	}
}

static void batch_row(const struct what_if *w, const struct node_loss *batch,
		      struct strbuf *out)
{
	const char *rack = described_rack(w->in.now, batch->nodes.id[0]);
	enum unclean_risk risk = affected_risk(&batch->stop);

	strbuf_addf(out, "%-9s ",
		    batch->safety == SAFETY_SAFE     ? "ok"
		    : batch->safety == SAFETY_UNSAFE ? "outage"
						     : "unknown");
	if (rack) {
		char *title = rack_title(rack);

		strbuf_addf(out, "%s: ", title);
		free(title);
	}
	batch_nodes_text(w, &batch->nodes, out);
	if (ids_has(&w->down, batch->nodes.id[0]))
		strbuf_addstr(out, " (down now)");
	else if (batch->has_controller)
		strbuf_addstr(out, " (active controller)");
	if (risk) {
		strbuf_addf(out, "; %s of ", unclean_risk_words(risk));
		what_if_topics_text(w->in.now, &batch->stop.by_risk[risk].topics,
				    TOPICS_NAMED, out);
	}
	strbuf_addch(out, '\n');
}

void restart_order_text(const struct what_if_answer *a, const struct restart_order *o,
			struct strbuf *out)
{
	const struct what_if *w = a->all;

	what_if_current_text(w, out);
	strbuf_addstr(out, "batch  stop now  nodes\n");
	for (size_t i = 0; i < o->len; i++) {
		strbuf_addf(out, "%-6zu ", i + 1);
		batch_row(w, &o->batches[i], out);
	}
	if (!w->n_voters)
		strbuf_addstr(out,
			      "The controllers are unknown: one broker at a time, and "
			      "restart the active controller last.\n");
	else if (w->in.evidence.voters_are_stated)
		strbuf_addstr(out,
			      "The active controller is unknown: restart it last.\n");
	what_if_verdict_text(a, out);
}

void restart_order_lines(const struct restart_order *o, struct strbuf *out)
{
	for (size_t i = 0; i < o->len; i++) {
		ids_text(&o->batches[i].nodes, out);
		strbuf_addch(out, '\n');
	}
}

static bool topics_allow_unclean(const struct what_if *w, const struct ids *topics)
{
	for (size_t i = 0; i < topics->len; i++)
		if (what_if_allows_unclean(&w->in, &w->in.now->topics[topics->id[i]]) ==
		    TRUTH_YES)
			return true;
	return false;
}

void ignored_topics_text(const struct what_if *w, const struct ignored_topics *t,
			 struct strbuf *out)
{
	if (!t->topics.len)
		return;
	strbuf_addf(out, "Ignored, so they may have an outage%s: ",
		    topics_allow_unclean(w, &t->topics) ? " or lose records" : "");
	what_if_topics_text(w->in.now, &t->topics, TOPICS_NAMED, out);
	strbuf_addch(out, '\n');
}

/* ---- the partitions that block ---- */

enum {
	COLUMN_PARTITION,
	COLUMN_REPLICAS,
	COLUMN_ISR,
	COLUMN_MINIMUM,
	COLUMN_RESULT,
	BLOCKING_COLUMNS
};

struct blocking_row {
	struct strbuf cells[BLOCKING_COLUMNS];
};

static void blocking_row_fill(struct blocking_row *row,
			      const struct blocking_partition *b)
{
	struct strbuf *c = row->cells;

	strbuf_addf(&c[COLUMN_PARTITION], "%s/%d", b->topic->name,
		    (int)b->partition->partition);
	ids_text(&b->partition->replicas, &c[COLUMN_REPLICAS]);
	ids_text(&b->partition->isr, &c[COLUMN_ISR]);
	strbuf_addstr(&c[COLUMN_ISR], b->partition->isr.len ? "" : "-");
	strbuf_addf(&c[COLUMN_MINIMUM], b->min_insync ? "%d" : "?", b->min_insync);
	strbuf_addf(&c[COLUMN_RESULT], "%zu in sync", b->in_sync_after);
	if (b->risk != UNCLEAN_CERTAIN)
		strbuf_addf(&c[COLUMN_RESULT], ", %s%s",
			    b->after == SERVICE_OFFLINE ? "offline" : "refuses acks=all",
			    b->after <= b->now ? " as already now" : "");
	if (b->risk)
		strbuf_addf(&c[COLUMN_RESULT], ", %s", unclean_risk_words(b->risk));
}

static void blocking_rows_text(struct blocking_row *rows, size_t n, struct strbuf *out)
{
	size_t widths[BLOCKING_COLUMNS] = {0};

	for (size_t i = 0; i < n; i++)
		for (size_t c = 0; c < COLUMN_RESULT; c++)
			if (rows[i].cells[c].len + 2 > widths[c])
				widths[c] = rows[i].cells[c].len + 2;
	for (size_t i = 0; i < n; i++) {
		for (size_t c = 0; c < BLOCKING_COLUMNS; c++) {
			strbuf_addf(out, "%-*s", (int)widths[c],
				    strbuf_text(&rows[i].cells[c]));
			strbuf_release(&rows[i].cells[c]);
		}
		strbuf_addch(out, '\n');
	}
}

static void left_out_text(const char *indent, size_t all, size_t shown,
			  struct strbuf *out)
{
	if (all > shown)
		strbuf_addf(out, "%sand %zu more; -v lists all\n", indent, all - shown);
}

static void blocking_text(const struct restart_advice *advice, struct strbuf *out)
{
	static const char *const heads[] = {"blocked by", "replicas", "ISR", "minimum",
					    "after the stop"};
	const struct remedy *r = &advice->remedy;
	size_t n = advice->lists_all || r->n_blocking < BLOCKING_SHOWN ? r->n_blocking
								       : BLOCKING_SHOWN;
	struct blocking_row *rows = xcalloc(n + 1, sizeof(*rows));

	for (size_t c = 0; c < BLOCKING_COLUMNS; c++)
		strbuf_addstr(&rows[0].cells[c], heads[c]);
	for (size_t i = 0; i < n; i++)
		blocking_row_fill(&rows[i + 1], &r->blocking[i]);
	strbuf_addch(out, '\n');
	blocking_rows_text(rows, n + 1, out);
	left_out_text("", r->n_blocking, n, out);
	free(rows);
}

/* ---- the remedy ---- */

static void tool_command(const char *tool, const struct restart_advice *advice,
			 struct strbuf *out)
{
	char *servers = server_list_normalise(advice->servers ? advice->servers
							      : "HOST:PORT");

	strbuf_addf(out, "%s --bootstrap-server ", tool);
	shell_append_quoted(out, servers);
	free(servers);
	if (!advice->client_config)
		return;
	strbuf_addstr(out, " --command-config ");
	shell_append_quoted(out, advice->client_config);
}

void min_isr_change_command(const struct restart_advice *advice,
			    const struct min_isr_change *c, struct strbuf *out)
{
	tool_command("kafka-configs.sh", advice, out);
	strbuf_addstr(out, " --alter --topic ");
	shell_append_quoted(out, c->topic);
	strbuf_addf(out, " --add-config min.insync.replicas=%d", c->min_insync);
}

static void min_isr_changes_text(const struct restart_advice *advice, struct strbuf *out)
{
	const struct remedy *r = &advice->remedy;
	size_t i = 0;

	strbuf_addstr(
		out,
		"- Lower min.insync.replicas; acks=all then guarantees only that many copies:\n");
	for (; i < r->n_min_isr_changes && (advice->lists_all || i < COMMANDS_SHOWN);
	     i++) {
		strbuf_addstr(out, "    ");
		min_isr_change_command(advice, &r->min_isr_changes[i], out);
		strbuf_addch(out, '\n');
	}
	left_out_text("    ", r->n_min_isr_changes, i, out);
}

static void replica_changes_text(const struct restart_advice *advice, struct strbuf *out)
{
	const struct remedy *r = &advice->remedy;

	strbuf_addf(out, "- Add or move replicas of %s, ",
		    COUNTED(r->n_replica_changes, "partition"));
	if (r->n_racks > 1)
		strbuf_addf(out, "spread over %zu racks", r->n_racks);
	else
		strbuf_addstr(out, "with no racks known");
	if (!advice->reassignment_file) {
		strbuf_addstr(out, "; --reassignment FILE writes the plan.\n");
		return;
	}
	strbuf_addstr(out, ":\n    ");
	tool_command("kafka-reassign-partitions.sh", advice, out);
	strbuf_addstr(out, " --execute --reassignment-json-file ");
	shell_append_quoted(out, advice->reassignment_file);
	strbuf_addch(out, '\n');
}

static void ignore_option_text(const struct what_if *w, const struct ids *topics,
			       struct strbuf *out)
{
	const struct description *d = w->in.now;
	struct strbuf names = STRBUF_INIT;

	strbuf_addf(out, "- Or accept the outage%s of %s: --ignore ",
		    topics_allow_unclean(w, topics) ? " or lost records" : "",
		    COUNTED(topics->len, "topic"));
	for (size_t i = 0; i < topics->len && topics->len <= TOPICS_NAMED; i++)
		strbuf_addf(&names, "%s%s", i ? "," : "", d->topics[topics->id[i]].name);
	shell_append_quoted(out, names.len ? names.buf : "TOPICS");
	strbuf_addch(out, '\n');
	strbuf_release(&names);
}

static bool losses_lose_quorum(const struct node_loss *l, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (!l[i].has_quorum)
			return true;
	return false;
}

static bool answer_loses_quorum(const struct what_if_answer *a,
				const struct restart_advice *advice)
{
	if (advice->order.len)
		return losses_lose_quorum(advice->order.batches, advice->order.len);
	return a->n_steps ? losses_lose_quorum(a->steps, a->n_steps)
			  : losses_lose_quorum(a->all->nodes, a->all->n_nodes);
}

/* "node 12 to follow the active controller", for a quorum that has not all of its voters. */
static void awaited_voters_text(const struct what_if *w, struct strbuf *out)
{
	const struct description *d = w->in.now;
	struct ids voters = {0};

	for (size_t i = 0; i < d->n_replicas; i++) {
		int32_t id = d->replicas[i].id;

		if (d->replicas[i].is_voter && !ids_has(&w->lost_voters, id) &&
		    (ids_has(&w->down, id) || ids_has(&w->behind, id)))
			ids_add_once(&voters, id);
	}
	what_if_nodes_text(w, &voters, out);
	strbuf_addf(out, "%s to catch up with the quorum",
		    voters.len ? "" : "all controllers");
	ids_release(&voters);
}

static void awaited_replicas_text(const struct what_if *w, const struct remedy *r,
				  struct strbuf *out)
{
	what_if_nodes_text(w, &r->awaited, out);
	strbuf_addf(out, " to be in sync for %s", COUNTED(r->n_awaiting, "partition"));
}

static bool quorum_lacks_voters(const struct what_if *w)
{
	return !w->has_quorum || w->n_voters_up < w->n_voters;
}

/* Appends what time may bring, with "; " between the parts. */
static void awaited_nodes_text(const struct what_if_answer *a,
			       const struct restart_advice *advice, struct strbuf *out)
{
	size_t from = out->len;

	if (answer_loses_quorum(a, advice) &&
	    (what_if_voters_away(a->all) || a->all->in.evidence.has_no_leader))
		awaited_voters_text(a->all, out);
	if (advice->remedy.n_awaiting) {
		strbuf_addstr(out, out->len > from ? "; " : "");
		awaited_replicas_text(a->all, &advice->remedy, out);
	}
	if (out->len == from && a->all->awaits_fencing)
		strbuf_addstr(out, "the controller to fence the broker that is down");
}

static bool stop_is_too_large(const struct what_if_answer *a,
			      const struct restart_advice *advice)
{
	return advice->remedy.n_too_many ||
	       (answer_loses_quorum(a, advice) && !quorum_lacks_voters(a->all));
}

static void lost_voters_text(const struct what_if *w, const struct restart_advice *advice,
			     struct strbuf *out)
{
	const struct description *d = w->in.now;
	/* add-controller takes the node's identity from this file */
	const struct restart_advice on_node = {.servers = advice->servers,
					       .client_config = "NODE.properties"};

	for (size_t i = 0; i < d->n_replicas; i++) {
		const struct described_replica *r = &d->replicas[i];

		if (!r->is_voter || !r->directory || !ids_has(&w->lost_voters, r->id))
			continue;
		strbuf_addf(
			out,
			"- Make node %d a voter again; run the second command there, with its settings:\n    ",
			r->id);
		tool_command("kafka-metadata-quorum.sh", advice, out);
		strbuf_addf(
			out,
			" remove-controller --controller-id %d --controller-directory-id %s\n    ",
			r->id, r->directory);
		tool_command("kafka-metadata-quorum.sh", &on_node, out);
		strbuf_addstr(out, " add-controller\n");
	}
}

static void remedy_steps_text(const struct what_if_answer *a,
			      const struct restart_advice *advice, struct strbuf *out)
{
	const struct remedy *r = &advice->remedy;
	struct strbuf awaited = STRBUF_INIT;

	awaited_nodes_text(a, advice, &awaited);
	if (awaited.len)
		strbuf_addf(out, "- Start what is down, and wait (--wait TIME) for %s.\n",
			    awaited.buf);
	if (answer_loses_quorum(a, advice))
		lost_voters_text(a->all, advice, out);
	if (answer_loses_quorum(a, advice) && a->all->n_voters && a->all->n_voters < 3)
		strbuf_addstr(
			out,
			"- Add controllers: the quorum can spare one only if it has three.\n");
	else if (stop_is_too_large(a, advice))
		strbuf_addstr(out,
			      "- Stop fewer nodes at a time; --order lists batches.\n");
	if (r->n_min_isr_changes)
		min_isr_changes_text(advice, out);
	if (r->n_replica_changes)
		replica_changes_text(advice, out);
	if (r->needs_broker)
		strbuf_addstr(out, "- Add a broker, and a second replica on it.\n");
	if (r->topics.len)
		ignore_option_text(a->all, &r->topics, out);
	strbuf_release(&awaited);
}

void remedy_text(const struct what_if_answer *a, const struct restart_advice *advice,
		 struct strbuf *out)
{
	struct strbuf steps = STRBUF_INIT;

	if (a->safety != SAFETY_UNSAFE)
		return;
	if (advice->remedy.n_blocking)
		blocking_text(advice, out);
	remedy_steps_text(a, advice, &steps);
	if (steps.len)
		strbuf_addf(out, "\nTo make it safe:\n%s", steps.buf);
	strbuf_release(&steps);
}

/* ---- while waiting ---- */

static void awaited_facts_text(const struct what_if_answer *a, struct strbuf *out)
{
	const char *between = "";

	for (enum missing_kind kind = 0; kind < MISSING_KINDS; kind++) {
		if (!(a->missing & 1U << kind))
			continue;
		strbuf_addstr(out, between);
		missing_text(a->all, kind, out);
		between = "; ";
	}
}

void awaited_text(const struct what_if_answer *a, const struct restart_advice *advice,
		  struct strbuf *out)
{
	const struct remedy *r = &advice->remedy;
	size_t from = out->len;

	if (a->safety == SAFETY_UNKNOWN) {
		awaited_facts_text(a, out);
		return;
	}
	awaited_nodes_text(a, advice, out);
	if (a->all->lost_voters.len && answer_loses_quorum(a, advice)) {
		strbuf_addf(out, "%sremove-controller and add-controller for ",
			    out->len > from ? "; " : "");
		what_if_nodes_text(a->all, &a->all->lost_voters, out);
		strbuf_addstr(out, " (time alone does not help)");
	}
	if (r->topics.len) {
		strbuf_addf(out, "%sa change of ", out->len > from ? "; " : "");
		what_if_topics_text(a->all->in.now, &r->topics, TOPICS_NAMED, out);
		strbuf_addstr(out, " (time alone does not help)");
	} else if (stop_is_too_large(a, advice)) {
		strbuf_addf(out,
			    "%smore replicas or controllers (time alone does not help)",
			    out->len > from ? "; " : "");
	} else if (out->len == from) {
		strbuf_addf(out, "more replicas in sync for %s",
			    COUNTED(r->n_blocking, "partition"));
	}
}
