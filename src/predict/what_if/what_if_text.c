/* what_if_text.c - a what-if analysis on one screen. */
#include "predict/what_if/what_if_text.h"
#include "base/mem.h"
#include "model/cluster/topology.h"
#include "predict/simulation/forecast.h"

#include <string.h>

enum {
	TOPICS_SHOWN = 8, /* in a list of their own */
	NODES_SHOWN = 12,
};

void what_if_topics_text(const struct description *d, const struct ids *topics,
			 size_t most, struct strbuf *out)
{
	for (size_t i = 0; i < topics->len && i < most; i++)
		strbuf_addf(out, "%s%s", i ? ", " : "", d->topics[topics->id[i]].name);
	if (topics->len > most)
		strbuf_addf(out, " and %zu more", topics->len - most);
}

/* "TITLEpayments, orders" on a line of its own; nothing without topics. */
static void topics_line(const struct what_if *w, const char *title,
			const struct ids *topics, struct strbuf *out)
{
	if (!topics->len)
		return;
	strbuf_addstr(out, title);
	what_if_topics_text(w->in.now, topics, TOPICS_SHOWN, out);
	strbuf_addch(out, '\n');
}

void what_if_nodes_text(const struct what_if *w, const struct ids *nodes,
			struct strbuf *out)
{
	for (size_t i = 0; i < nodes->len && i < NODES_SHOWN; i++) {
		char *title = described_node_title(w->in.now, nodes->id[i]);

		strbuf_addf(out, "%s%s", i ? ", " : "", title);
		free(title);
	}
	if (nodes->len > NODES_SHOWN)
		strbuf_addf(out, " and %zu more", nodes->len - NODES_SHOWN);
}

/* ---- the cluster ---- */

/* "1 partition refuses acks=all" */
static void partitions_refuse_text(size_t partitions, struct strbuf *out)
{
	strbuf_addf(out, "%s %s acks=all", COUNTED(partitions, "partition"),
		    partitions == 1 ? "refuses" : "refuse");
}

const char *unclean_risk_words(enum unclean_risk risk)
{
	return risk == UNCLEAN_CERTAIN ? "loses records"
	       : risk == UNCLEAN_NO    ? NULL
				       : "may lose records";
}

/* "1 partition offlineUNTIL", or what an unclean election makes of that. */
static void partitions_offline_text(size_t partitions, enum unclean_risk risk,
				    const char *until, struct strbuf *out)
{
	const char *lose = partitions == 1 ? "loses" : "lose";

	strbuf_addstr(out, COUNTED(partitions, "partition"));
	if (risk == UNCLEAN_CERTAIN)
		strbuf_addf(out, " %s records by an unclean election", lose);
	else
		strbuf_addf(out, " offline%s", until);
	if (risk == UNCLEAN_POSSIBLE)
		strbuf_addf(out, ", and %s records if an out-of-sync replica is up first",
			    lose);
	if (risk == UNCLEAN_UNKNOWN)
		strbuf_addf(out, ", and may lose records, as %s is unknown",
			    kafka_setting_rows[SETTING_UNCLEAN_ELECTION].key);
}

/* "TITLEkafka1, kafka2" on a line of its own; nothing without nodes. */
static void what_if_nodes_line(const struct what_if *w, const char *title,
			       const struct ids *nodes, struct strbuf *out)
{
	if (!nodes->len)
		return;
	strbuf_addstr(out, title);
	what_if_nodes_text(w, nodes, out);
	strbuf_addch(out, '\n');
}

static void current_outages_text(const struct what_if *w, struct strbuf *out)
{
	if (!w->has_quorum)
		strbuf_addstr(out,
			      w->in.evidence.has_no_leader
				      ? "now: no active controller\n"
				      : "now: no majority of the controllers follows\n");
	for (enum unclean_risk risk = UNCLEAN_RISKS; risk-- > 0;) {
		const struct offline_group *g = &w->current.by_risk[risk];

		if (!g->partitions)
			continue;
		strbuf_addstr(out, "now: ");
		partitions_offline_text(g->partitions, risk, "", out);
		topics_line(w, ": ", &g->topics, out);
	}
	if (w->current.refuse) {
		strbuf_addstr(out, "now: ");
		partitions_refuse_text(w->current.refuse, out);
		topics_line(w, ", and consumers get nothing new: ",
			    &w->current.refuse_topics, out);
	}
	if (w->awaits_fencing)
		strbuf_addstr(out,
			      "now: acks=all waits for a broker that is down, but still "
			      "in the ISR\n");
}

void what_if_current_text(const struct what_if *w, struct strbuf *out)
{
	size_t away = what_if_voters_away(w);

	current_outages_text(w, out);
	what_if_nodes_line(w, "now: down or starting: ", &w->down, out);
	what_if_nodes_line(w, "now: behind the active controller: ", &w->behind, out);
	if (w->lost_voters.len) {
		strbuf_addstr(out, "now: no vote, because of a new directory id: ");
		what_if_nodes_text(w, &w->lost_voters, out);
		strbuf_addstr(
			out,
			"\n   Fix: kafka-metadata-quorum remove-controller, then add-controller\n");
	}
	if (away)
		strbuf_addf(out, "now: %s%s down or behind\n",
			    w->uncertain.len ? "at least " : "",
			    COUNTED(away, "controller"));
	if (w->not_in_sync)
		strbuf_addf(out, "now: %s not in sync\n",
			    COUNTED(w->not_in_sync, "replica"));
}

static void size_text(const struct what_if *w, struct strbuf *out)
{
	size_t majority = quorum_majority(w->n_voters);
	size_t spare = w->has_quorum && w->n_voters_up > majority
			       ? w->n_voters_up - majority
			       : 0;

	strbuf_addf(out, "%s, %s with %s; ", COUNTED(w->n_brokers, "broker"),
		    COUNTED(w->in.now->n_topics, "topic"),
		    COUNTED(w->n_partitions, "partition"));
	if (w->n_voters == 0)
		strbuf_addstr(out, "controllers unknown\n");
	else
		strbuf_addf(out, "%s, %s%zu can fail\n",
			    COUNTED(w->n_voters, "controller"),
			    spare && w->uncertain.len ? "at most " : "", spare);
}

/* ---- what follows from the table ---- */

static void pairs_text(const struct what_if *w, struct strbuf *out)
{
	size_t bad = w->n_lasting_pairs, named = 0;

	if (w->n_all_pairs <= PAIRS_SHOWN)
		return;
	strbuf_addf(
		out,
		"Pairs of nodes: %s%zu of %zu can crash together without a lasting outage",
		w->pairs_are_uncertain ? "at most " : "", w->n_all_pairs - bad,
		w->n_all_pairs);
	for (size_t i = 0; i < w->n_pairs && bad <= PAIRS_SHOWN; i++)
		if (node_loss_lasts(&w->pairs[i]))
			strbuf_addf(out, "%s%s", named++ ? ", " : "; not ",
				    w->pairs[i].name);
	strbuf_addch(out, '\n');
}

static void worst_text(const struct what_if *w, struct strbuf *out)
{
	const struct node_loss *l;

	if (w->worst == w->n_nodes)
		return;
	l = &w->nodes[w->worst];
	strbuf_addf(out, "\nMost harmful node: %s", l->name);
	if (!l->has_quorum)
		strbuf_addstr(out, "; without it there is no active controller");
	if (l->crash.offline) {
		enum unclean_risk risk = affected_risk(&l->crash);

		strbuf_addstr(out, "; ");
		partitions_offline_text(l->crash.by_risk[risk].partitions, risk,
					" until it is back", out);
	} else if (l->crash.refuse) {
		strbuf_addstr(out, "; ");
		partitions_refuse_text(l->crash.refuse, out);
		strbuf_addstr(out, " until it is back");
	} else if (l->waits.most_ns) {
		strbuf_addstr(out, "; acks=all waits for ");
		rule_delay_text(l->waits, out);
	}
	strbuf_addch(out, '\n');
}

static void table_text(const struct what_if *w, struct strbuf *out)
{
	size_text(w, out);
	if (w->n_nodes)
		what_if_rows_text(w, out);
	worst_text(w, out);
	pairs_text(w, out);
}

static void fragile_text(const struct what_if *w, struct strbuf *out)
{
	topics_line(w, "One replica, offline while its broker is down: ", &w->one_replica,
		    out);
	topics_line(w, "No spare replica, refuses acks=all while one is down: ",
		    &w->no_spare, out);
}

/* ---- a sequence ---- */

static void affected_text(const struct description *d, const struct affected *a,
			  struct strbuf *out)
{
	size_t from = out->len;

	for (enum unclean_risk risk = UNCLEAN_RISKS; risk-- > 0;) {
		const struct offline_group *g = &a->by_risk[risk];

		if (!g->partitions)
			continue;
		strbuf_addstr(out, out->len > from ? "; " : "");
		partitions_offline_text(g->partitions, risk, " until a node is back",
					out);
		strbuf_addstr(out, " (");
		what_if_topics_text(d, &g->topics, TOPICS_SHOWN, out);
		strbuf_addstr(out, ")");
	}
	if (a->refuse) {
		strbuf_addstr(out, a->offline ? "; " : "");
		partitions_refuse_text(a->refuse, out);
		strbuf_addstr(out, " until a node is back (");
		what_if_topics_text(d, &a->refuse_topics, TOPICS_SHOWN, out);
		strbuf_addstr(out, ")");
	}
}

static void orderly_stop_text(const struct description *d, const struct node_loss *l,
			      struct strbuf *out)
{
	bool adds = l->stop.offline || l->stop.refuse;

	affected_text(d, &l->stop, out);
	if (l->prolonged)
		strbuf_addf(out, "%sdeepens or prolongs the outage of %s",
			    adds ? "; " : "", COUNTED(l->prolonged, "partition"));
	if (adds || l->prolonged)
		return;
	if (!l->has_quorum)
		strbuf_addstr(out, "clients work as before");
	else if (l->delays_fencing)
		strbuf_addstr(out, "acks=all waits longer for the broker that is down");
	else
		strbuf_addstr(out, l->safety == SAFETY_SAFE ? "no outage" : "unknown");
}

static void step_text(const struct what_if_input *in, const struct node_loss *l,
		      struct strbuf *out)
{
	strbuf_addstr(out, "   graceful shutdown: ");
	orderly_stop_text(in->now, l, out);
	strbuf_addstr(out, "\n   crash: ");
	if (l->waits.most_ns) {
		strbuf_addstr(out, "acks=all waits for ");
		rule_delay_text(l->waits, out);
	}
	if (l->crash.offline || l->crash.refuse) {
		strbuf_addstr(out, l->waits.most_ns ? "; then " : "");
		affected_text(in->now, &l->crash, out);
	} else if (!l->waits.most_ns) {
		strbuf_addstr(out, l->safety == SAFETY_SAFE ? "no outage" : "the same");
	}
	strbuf_addch(out, '\n');
	if (!l->has_quorum)
		strbuf_addstr(
			out, "   no majority of the controllers is left: no new leaders, "
			     "no changes of topics until one is back\n");
}

static void sequence_text(const struct what_if_input *in, const struct node_loss *steps,
			  size_t n, struct strbuf *out)
{
	for (size_t i = 0; i < n; i++) {
		strbuf_addf(out, "%zu. %s%s %s down\n", i + 1, i ? "then " : "",
			    steps[i].name, steps[i].nodes.len == 1 ? "is" : "are");
		step_text(in, &steps[i], out);
	}
}

/* ---- the verdict ---- */

static void rolling_outage_text(const struct what_if *w, struct strbuf *out)
{
	bool loses_quorum = false;

	for (size_t i = 0; i < w->n_nodes; i++)
		loses_quorum |= !w->nodes[i].has_quorum;
	if (w->current.offline || w->current.refuse || w->awaits_fencing ||
	    !w->has_quorum)
		strbuf_addstr(out, "; it deepens or prolongs the present one");
	if (affected_leaderless(&w->rolling))
		strbuf_addf(out, "; %s offline for a time",
			    COUNTED(affected_leaderless(&w->rolling), "partition"));
	if (w->rolling.refuse) {
		strbuf_addstr(out, "; ");
		partitions_refuse_text(w->rolling.refuse, out);
		strbuf_addstr(out, " for a time");
	}
	if (loses_quorum && w->has_quorum)
		strbuf_addstr(out, "; no active controller for a time");
}

static void verdict_line(const struct what_if_answer *a, struct strbuf *out)
{
	const struct what_if *w = a->all;

	strbuf_addstr(out, a->n_steps ? "Stopping " : "Rolling restart");
	for (size_t i = 0; i < a->n_steps; i++)
		strbuf_addf(out, "%s%s", i ? ", then " : "", a->steps[i].name);
	strbuf_addstr(out, " now: ");
	if (a->safety == SAFETY_UNKNOWN)
		strbuf_addstr(out, "unknown");
	else if (a->safety == SAFETY_SAFE)
		strbuf_addstr(out, "no outage");
	else
		strbuf_addstr(out, "an outage");
	if (a->risk)
		strbuf_addf(out, " that %s", unclean_risk_words(a->risk));
	if (a->safety == SAFETY_UNSAFE && !a->n_steps)
		rolling_outage_text(w, out);
	if (a->safety == SAFETY_SAFE && a->n_steps)
		strbuf_addf(out, " for %s", COUNTED(w->in.now->n_topics, "topic"));
	if (a->safety == SAFETY_SAFE && !w->n_voters)
		strbuf_addstr(out, ", if the controllers are available");
	strbuf_addch(out, '\n');
}

void what_if_verdict_text(const struct what_if_answer *a, struct strbuf *out)
{
	verdict_line(a, out);
	for (enum missing_kind kind = 0; kind < MISSING_KINDS; kind++) {
		if (!(a->missing & 1U << kind))
			continue;
		strbuf_addstr(out, "Missing: ");
		missing_text(a->all, kind, out);
		strbuf_addf(out, "\n   to get it: %s\n", missing_remedy(a->all, kind));
	}
}

void what_if_answer_text(const struct what_if_answer *a, struct strbuf *out)
{
	what_if_current_text(a->all, out);
	if (a->n_steps)
		sequence_text(&a->all->in, a->steps, a->n_steps, out);
	else
		table_text(a->all, out);
	what_if_verdict_text(a, out);
	if (!a->n_steps)
		fragile_text(a->all, out);
	if (a->assumed)
		strbuf_addf(out, "Not read: %s\n", a->assumed);
}

void what_if_text(const struct what_if *w, struct strbuf *out)
{
	struct what_if_answer a = what_if_answer_of(w, NULL, 0);

	what_if_answer_text(&a, out);
}
