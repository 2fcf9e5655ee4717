/* lessons.c - the conclusions in plain words: what the cluster bore, and what it cost. */
#include "report/document/sections.h"
#include "report/sections/story.h"
#include "report/sections/whole_cluster.h"

#include "base/mem.h"

enum { LOSSES_OF_NODES_TOLD = 6, EXPECTATIONS_TOLD = 5 };

/* An answer as an item, without its evidence. */
static void lesson_of_answer(struct writer *w, answer_fn *answer,
			     const struct answer_query *q)
{
	size_t before = w->tree->len;

	answer(w, q);
	tree_cut(w->tree, before);
	w_said_item(w);
}

/* ---- with nodes down ---- */

static struct ids nodes_down_after(const struct writer *w, size_t phase)
{
	const struct topology *t = &w->f->run->header.topology;
	struct ids down = {0};

	for (size_t i = 0;
	     phase < w->plan->n_phases && w->f->phases[phase].begun && i < t->len; i++)
		if (node_state_before(w->f, i, w->f->phases[phase].end_ns) ==
		    NODE_STOPPED)
			ids_add(&down, t->nodes[i].id);
	return down;
}

/* Since when exactly these nodes were stopped. */
static int64_t nodes_down_since_ns(const struct findings *f, int64_t until_ns)
{
	int64_t since_ns = f->begin_ns;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];
		int64_t change_ns = s->to_ns < until_ns ? s->to_ns : s->from_ns;

		if (s->state == NODE_STOPPED && change_ns < until_ns &&
		    change_ns > since_ns)
			since_ns = change_ns;
	}
	return since_ns;
}

/* "`events` was not served, but `lister` was served" at the end of `s`; "": nothing was measured. */
static const char *clients_at_end_text(struct writer *w, struct span s)
{
	struct names out = {0}, served = {0};
	const char *bad, *good;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		enum availability state = availability_at_end(w->f, i, s);

		if (availability_is_out(state))
			names_add(
				w, &out,
				state == AVAILABILITY_PARTLY
					? w_text(w, MSG_C_IN_PART, VALUES(w_client(w, i)))
					: w_client(w, i));
		else if (state == AVAILABILITY_SERVED || state == AVAILABILITY_LATE ||
			 state == AVAILABILITY_BROKER_SILENT)
			names_add(w, &served, w_client(w, i));
	}
	bad = w_text(w, MSG_R_STILL_OUT, VALUES(w_names(w, &out), w_form(out.len)));
	good = w_text(w, MSG_C_DOWN_SERVED,
		      VALUES(w_names(w, &served), w_form(served.len)));
	if (out.len && served.len)
		return w_text(w, MSG_C_STILL_SERVED, VALUES(bad, good));
	return out.len ? bad : served.len ? good : "";
}

/* False: the same was seen before with as many nodes down. */
static bool lesson_of_nodes_down(struct writer *w, const struct ids *down,
				 int64_t until_ns)
{
	struct span s = {nodes_down_since_ns(w->f, until_ns), until_ns};
	const char *clients = clients_at_end_text(w, s);

	if (!*clients || !w_first_time(w, w_keepf(w, "down %zu %s", down->len, clients)))
		return false;
	w_item(w, MSG_C_DOWN_OUT,
	       VALUES(w_length(w, s.to_ns - s.from_ns), w_number(w, down->len),
		      w_number(w, w->f->run->header.topology.len), w_node_names(w, down),
		      clients));
	return true;
}

/* At the end of each row of phases in which the same nodes were down. */
static void lessons_of_nodes_down(struct writer *w)
{
	for (size_t i = 0, n = 0; i < w->plan->n_phases && n < LOSSES_OF_NODES_TOLD;
	     i++) {
		struct ids down = nodes_down_after(w, i),
			   next = nodes_down_after(w, i + 1);

		if (down.len && !ids_same(&down, &next))
			n += lesson_of_nodes_down(w, &down, w->f->phases[i].end_ns);
		ids_release(&down);
		ids_release(&next);
	}
}

/* ---- the whole run ---- */

/* Of kchaos' own workloads. The user's clients, groups and topics have their own sentences. */
static void lesson_of_longest_outage(struct writer *w, const struct answer_query *q)
{
	const struct span run = {w->f->begin_ns, w->f->end_ns};
	struct subject worst = {0};
	int64_t longest_ns = 0;
	bool any_measured = false;

	for (struct subject s = {0};
	     subject_next(w->f, &s) && s.kind == SUBJECT_WORKLOAD;) {
		const struct workload_finding *load = &w->f->workloads[s.workload];
		int64_t ns = subject_outage_within(w->f, &s, run).ns;

		if (!workload_is_scheduled(load) || !load->run.due)
			continue;
		any_measured = true;
		if (ns > longest_ns) {
			longest_ns = ns;
			worst = s;
		}
	}
	if (longest_ns)
		answer_longest_outage(w, q, worst.workload);
	else if (any_measured && !findings_longest_outage(w->f, &worst).ns)
		w_say(w, MSG_C_NO_OUTAGE, NULL);
	w_said_item(w);
}

/* In sums, where they say it all. */
static void lesson_of_records(struct writer *w, const struct answer_query *q)
{
	struct subject sum = subject_of_producers(w->f, NULL);
	bool has_doubt = sum.source == SOURCE_NONE;

	for (struct subject s = {0}; subject_next(w->f, &s);)
		has_doubt |= s.ledger && subject_doubt_code(w->f, &s, DAMAGE_LOST);
	if (has_doubt || sum.tally.unaccounted || sum.tally.rejected_found ||
	    w->f->n_transactions || findings_have_users_records(w->f) ||
	    (sum.tally.lost && w_first_time(w, "cause of a loss")))
		lesson_of_answer(w, answer_reconciliation, q);
	else
		w_item(w, MSG_C_RECORDS,
		       VALUES(w_number(w, sum.tally.acked), w_number(w, sum.tally.lost),
			      w_number(w, sum.tally.duplicated),
			      w_number(w, sum.tally.reordered)));
}

static void lessons_of_run(struct writer *w)
{
	size_t *list = xcalloc(w->plan->n_phases + 1, sizeof(*list));
	size_t n = phases_reached(w, NULL, list);

	if (n) {
		struct answer_query q = answer_query_of(w, list, n);

		q.is_whole = true;
		lesson_of_longest_outage(w, &q);
		lesson_of_records(w, &q);
		if (w->f->replicas.differ)
			lesson_of_answer(w, answer_replicas, &q);
		lesson_of_answer(w, answer_health, &q);
	}
	free(list);
}

static void lessons_of_expectations(struct writer *w, enum verdict verdict)
{
	const struct verdicts *v = &w->loaded->v;
	size_t n = 0;

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == verdict && n++ < EXPECTATIONS_TOLD)
			w_item(w, MSG_C_NOT_HELD,
			       VALUES(w_take(w, sentence_verdict(verdict)),
				      expectation_scope(w, j), w_message(w, &j->expected),
				      w_take(w, sentence_observed(j))));
	}
	if (n > EXPECTATIONS_TOLD)
		w_item(w, MSG_LEFT_OUT, VALUES(w_number(w, n - EXPECTATIONS_TOLD)));
}

/* What a reader must know beside the verdict; the details have all of it. */
static void lessons_of_whole_cluster(struct writer *w)
{
	struct sentences all = story_whole_cluster_short(w->f, &w->loaded->v);
	struct message unchecked = sentences_join(story_not_checked(w->f));

	for (size_t i = 0; i < all.len; i++)
		if (all.at[i].flags & SENTENCE_BAD)
			w_item(w, MSG_C_WHOLE_CLUSTER,
			       VALUES(w_message(w, &all.at[i].text)));
	sentences_release(&all);
	if (unchecked.en)
		w_item(w, MSG_C_NOTE, VALUES(w_take(w, MESSAGE(NOT_CHECKED, unchecked))));
}

static void lessons_of_remarks(struct writer *w)
{
	struct sentences all = story_remarks(w->f, &w->loaded->v);

	for (size_t i = 0; i < all.len; i++)
		w_item(w, MSG_C_NOTE, VALUES(w_message(w, &all.at[i].text)));
	sentences_release(&all);
}

/* Those sections that neither the set-up, the answers nor other conclusions have. */
static void lessons_of_sections(struct writer *w)
{
	const unsigned placed =
		SECTION_BIT(SECTION_PHASES) | SECTION_BIT(SECTION_ACTIONS) |
		SECTION_BIT(SECTION_OUTAGES) | SECTION_BIT(SECTION_AVAILABILITY) |
		SECTION_BIT(SECTION_THROUGHPUT) | SECTION_BIT(SECTION_LEADERS) |
		SECTION_BIT(SECTION_LOGS) | SECTION_BIT(SECTION_RECORDS) |
		SECTION_BIT(SECTION_EXPECTATIONS) | SECTION_BIT(SECTION_REPLACED) |
		SECTION_BIT(SECTION_IDS) | SECTION_BIT(SECTION_CAPTURE) |
		SECTION_BIT(SECTION_MEASUREMENT) | SECTION_BIT(SECTION_CLUSTER) |
		SECTION_BIT(SECTION_APPLICATION) | SECTION_BIT(SECTION_NEXT_STEPS);

	for (enum section_id id = 0; id < SECTION_COUNT; id++)
		if (!(placed & SECTION_BIT(id)))
			w_section(w, id,
				  w->is_verbose || id == SECTION_EXITS ? DETAIL_FULL
								       : DETAIL_SUMMARY);
}

void write_lessons(struct writer *w)
{
	size_t not_held = 0;

	for (size_t i = 0; i < w->loaded->v.len; i++)
		not_held += w->loaded->v.expect_result[i].verdict != VERDICT_PASS;
	/* The verdict's own sentence is about one of them. */
	if (not_held > 1) {
		lessons_of_expectations(w, VERDICT_FAIL);
		lessons_of_expectations(w, VERDICT_INCONCLUSIVE);
	}
	w_section(w, SECTION_APPLICATION, DETAIL_FULL);
	lessons_of_nodes_down(w);
	lessons_of_run(w);
	lessons_of_sections(w);
	if (!w->is_verbose)
		lessons_of_whole_cluster(w);
	lessons_of_remarks(w);
	if (!w->f->run->ended && !w->is_verbose)
		w_item(w, MSG_METHOD_CUT, NULL);
}
