/* phases.c - the phases one by one: actions, observations, reasons of outages, tables of the cluster. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/cluster_tables.h"
#include "runner/report/sections/workload_story.h"

#include "base/mem.h"
#include "runner/analyse/workloads/availability.h"

/* ---- tables of the cluster, in the form of Kafka's own tools ---- */

enum { PHASE_COLUMNS = 140, PARTITIONS_SHOWN = 64 };

void write_nodes_table(struct writer *w, const struct description *d)
{
	struct strbuf text = STRBUF_INIT;

	report_nodes(d, PHASE_COLUMNS, &text);
	w_fence(w, strbuf_text(&text));
	strbuf_release(&text);
}

/* The user's own topics; Kafka's internal ones would be most of the text. A shallow copy, of which only the
 * list is new. */
static struct description without_internal(const struct description *d,
					   size_t *partitions)
{
	struct description own = *d;

	own.topics = xcalloc(d->n_topics + 1, sizeof(*own.topics));
	own.n_topics = 0;
	for (size_t i = 0; i < d->n_topics; i++) {
		if (d->topics[i].is_internal)
			continue;
		own.topics[own.n_topics++] = d->topics[i];
		*partitions += d->topics[i].n_partitions;
	}
	return own;
}

static void write_tables(struct writer *w, const struct description *d)
{
	struct strbuf text = STRBUF_INIT;
	size_t partitions = 0;
	struct description own = without_internal(d, &partitions);

	if (partitions > PARTITIONS_SHOWN)
		own.n_topics = 0;
	report_description_of(d, &own, PHASE_COLUMNS, &text);
	while (text.len > 1 && text.buf[text.len - 2] == '\n')
		text.buf[--text.len] = '\0';
	w_fence(w, strbuf_text(&text));
	if (partitions > PARTITIONS_SHOWN)
		w_paragraph(
			w, MESSAGE(TABLES_LARGE, partitions, loaded_run_name(w->loaded)));
	free(own.topics);
	strbuf_release(&text);
}

/* ---- reasons of outages ---- */

/* The start of an outage is the middle of its error bar, which can be before the action that caused it. */
static int64_t begin_ns(const struct writer *w, const struct window *x)
{
	int64_t start = x->unstarted ? x->outage.from_ns : outage_start_ns(&x->outage);
	int64_t asked = x->outage.action < 0
				? start
				: w->f->actions[x->outage.action].requested_ns;

	return asked > start ? asked : start;
}

static bool begins_in(const struct writer *w, const struct window *x, size_t phase)
{
	const struct phase_finding *p = &w->f->phases[phase];
	int64_t at_ns = begin_ns(w, x);

	return p->begun && at_ns >= p->begin_ns && at_ns < p->end_ns;
}

enum { PARTS_SHOWN = 8, GROUPS_SHOWN = 60 /* of a phase */ };

void write_outage_evidence(struct writer *w, const struct window *x)
{
	w_detail(w, sentence_reason_shares(x));
	for (size_t i = 0; i < x->why.n_evidence; i++)
		w_detail(w, MESSAGE(WHY_EVIDENCE, x->why.evidence[i]));
}

static void reason_write_group(struct writer *w, const struct outage_group *group)
{
	struct outage_sum g = outage_group_sum(group);
	const struct window *x = g.longest;
	enum reason r = x->why.reason;
	struct message length = message_units("%s", WINDOW_LENGTH_TEXT(w->f, x));

	w_item(w, MESSAGE(WHY_GROUP_OF, w_workload_name(w, x->workload),
			  MESSAGE_OF(g.is_open ? MSG_WHY_LENGTH_OPEN
				     : window_is_silent_broker(w->f, x)
					     ? MSG_WHY_LENGTH_SILENT
					     : MSG_WHY_LENGTH,
				     g.n, length),
			  sentence_reason(r), reason_meaning_in(r, w->lang)));
	w_detail(w, x->outage.action < 0 ? MESSAGE_PLAIN(WHY_UNEXPLAINED)
					 : MESSAGE(WHY_CAUSE, sentence_cause(w->f, x)));
	write_outage_evidence(w, x);
	w_detail(w, MESSAGE(WHY_PARTS, sentence_targets(w->f, &g, PARTS_SHOWN),
			    MESSAGE(WHY_UNSERVED, g.records, g.unserved)));
	ids_release(&g.targets);
}

/* Requests can fail or be late without an outage: between two that succeed in time. */
static void write_without_outage(struct writer *w, size_t phase)
{
	const struct answer_query q = {
		.first = phase, .last = phase, .phase = &phase, .n_phases = 1};
	const struct span s = {w->f->phases[phase].begin_ns, w->f->phases[phase].end_ns};
	bool any = false, is_out = false;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		if (workload_lacks_outcomes(&w->f->workloads[i], s))
			return;
		is_out |= availability_is_out(availability_within(w->f, i, s).state);
	}
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct scheduled_load *d = &w->f->workloads[i].phases[phase];

		if (!workload_is_scheduled(&w->f->workloads[i]) || d->served == d->due)
			continue;
		if (!any)
			w_paragraph(w, MESSAGE_PLAIN(WHY_NOT_ALL_SERVED));
		any = true;
		w_sentence(w, sentence_availability(w->f, i, (int)phase));
		if (d->errors[0].count)
			write_errors(w, &q, i);
	}
	/* A client whose queue has filled in an earlier outage schedules nothing. */
	if (!any)
		w_paragraph(w, is_out ? MESSAGE_PLAIN(WHY_NOTHING_NEW)
				      : MESSAGE_PLAIN(WHY_NOTHING));
}

/* `groups`: of each workload. */
static void write_outage_reasons(struct writer *w, size_t phase,
				 const struct outage_groups *groups)
{
	bool any = false;
	size_t n_written = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		any |= w->f->workloads[i].phases[phase].longest_ns > 0;
		for (size_t k = 0; k < groups[i].len; k++) {
			if (!begins_in(w, groups[i].at[k].windows[0], phase) ||
			    n_written++ >= GROUPS_SHOWN)
				continue;
			if (n_written == 1)
				w_paragraph(w, MESSAGE_PLAIN(WHY));
			reason_write_group(w, &groups[i].at[k]);
		}
	}
	if (n_written > GROUPS_SHOWN)
		w_item(w, MESSAGE(LEFT_OUT, n_written - GROUPS_SHOWN));
	if (!n_written && any)
		w_paragraph(w, MESSAGE_PLAIN(WHY_NOTHING_NEW));
	else if (!n_written)
		write_without_outage(w, phase);
}

/* ---- phases ---- */

/* A load that begins with the phase is something done. */
static bool perf_begins(struct writer *w, size_t phase)
{
	bool any = false;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		const struct workload_plan *p = &w->plan->workloads[i];

		if (!workload_is_perf(p) || p->begin_phase != (int)phase)
			continue;
		any = true;
		w_paragraph(w, MESSAGE(DONE_BULK, p->name, p->records));
	}
	return any;
}

static void phase_write_actions(struct writer *w, size_t phase)
{
	const struct until_plan *u = &w->plan->phases[phase].until;
	struct table t = actions_table(w->f, (int)phase, SIZE_MAX, w->lang);

	if (t.len > strlen(t.align)) {
		w_paragraph(w, MESSAGE_PLAIN(DONE));
		w_table(w, &t);
	} else if (!perf_begins(w, phase)) {
		w_paragraph(w, MESSAGE_PLAIN(DONE_NOTHING));
	}
	table_clear(&t);
	if (u->kind)
		w_paragraph(w, MESSAGE(DONE_WAITED, u->kind, u->want ? u->want : ""));
}

static void how_it_ended(struct writer *w, const struct phase_finding *p)
{
	if (!p->ended)
		w_paragraph(w, MESSAGE_PLAIN(PHASE_CUT));
	else if (p->ended_by == PHASE_END_TIMEOUT)
		w_paragraph(w, MESSAGE_PLAIN(PHASE_TIMEOUT));
	else if (p->ended_by == PHASE_END_INTERRUPTED)
		w_paragraph(w, MESSAGE_PLAIN(PHASE_INTERRUPTED));
	else if (p->ended_by == PHASE_END_LEFT_OUT)
		w_paragraph(w, MESSAGE(PHASE_LEFT_OUT,
				       w_recorded(w, fact_value(p->end_fact, "why"))));
}

static void phase_write_tables(struct writer *w, const struct description *d,
			       enum msg_id title)
{
	if (!d)
		return;
	(void)tree_add(w->tree, BLOCK_FOLD, "%s", phrase_template(title, w->lang));
	tree_open(w->tree);
	write_tables(w, d);
	tree_close(w->tree);
}

static void phase_write_section(struct writer *w, size_t i,
				const struct outage_groups *groups)
{
	const struct phase_finding *p = &w->f->phases[i];
	const char *about = phase_about_in(&w->plan->phases[i], w->lang);

	w_part_begin(w, message_textf("phase-%zu", i + 1).en);
	tree_add_heading(w->tree, 3, w_phase_title(w, i), NULL);
	if (*about)
		(void)tree_add(w->tree, BLOCK_PARAGRAPH, "%s", about);
	if (!p->begun) {
		w_paragraph(w, MESSAGE_PLAIN(PHASE_NOT_BEGUN));
		tree_close(w->tree);
		return;
	}
	w_paragraph(w, MESSAGE(PHASE_TIME, w_when(w, p->begin_ns), w_when(w, p->end_ns),
			       message_duration(p->end_ns - p->begin_ns)));
	phase_write_actions(w, i);
	how_it_ended(w, p);
	write_seen(w, i);
	write_outage_reasons(w, i, groups);
	(void)write_log_rows(w, (struct span){p->begin_ns, p->end_ns}, ANY_NODE);
	phase_write_tables(w, tables_at(w, i + 1), MSG_TABLES_END);
	tree_close(w->tree);
}

void write_phases(struct writer *w)
{
	struct outage_groups *groups = xcalloc(w->plan->n_workloads + 1, sizeof(*groups));

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		groups[i] = outage_groups_of_workload(w->f, i);
	w_part_begin(w, "phases");
	w_heading(w, MSG_H_PHASES);
	phase_write_tables(w, tables_at(w, 0), MSG_TABLES_BEGIN);
	tree_close(w->tree);
	for (size_t i = 0; i < w->plan->n_phases; i++)
		phase_write_section(w, i, groups);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		outage_groups_release(&groups[i]);
	free(groups);
}
