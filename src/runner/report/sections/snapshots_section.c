/* snapshots_section.c - the state of the cluster at the start of each phase, and the changes since the phase before. */
#include "runner/report/sections/cluster_tables.h"
#include "runner/report/sections/section_list.h"

#include "base/mem.h"
#include "runner/analyse/findings/phase_name.h"

enum { PARTITIONS_SHOWN = 200 /* of a moment */ };

/* Everything of one moment, as cells. */
struct cluster_snapshot {
	const struct description *d;
	struct table nodes, status, quorum, topics;
	size_t others, partitions_left_out;
};

static void add_ids(struct table *t, const struct ids *l)
{
	SCOPED(strbuf_release) struct strbuf b = STRBUF_INIT;

	ids_text(l, &b);
	table_add(t, "%s", strbuf_text(&b));
}

static void snapshot_add_partition(struct table *t, const char *topic,
				   const struct described_partition *p)
{
	table_add(t, "%s", topic);
	table_add(t, "%d", p->partition);
	table_add(t, p->leader < 0 ? "none" : "%d", p->leader);
	add_ids(t, &p->replicas);
	add_ids(t, &p->isr);
	add_ids(t, &p->elr);
	add_ids(t, &p->last_known_elr);
}

/* The scenario's own topics; Kafka's are counted. */
static void snapshot_add_topics(const struct report *r, struct cluster_snapshot *m)
{
	static const char *const heads[] = {
		"Topic", "Partition", "Leader", "Replicas", "Isr", "Elr", "LastKnownElr"};
	size_t shown = 0;

	table_add_texts(&m->topics, heads, ARRAY_LEN(heads));
	for (size_t i = 0; i < m->d->n_topics; i++) {
		const struct described_topic *t = &m->d->topics[i];

		if (!plan_topic(&r->f->run->header.plan, t->name)) {
			m->others++;
			continue;
		}
		for (size_t k = 0; k < t->n_partitions; k++) {
			if (shown++ < PARTITIONS_SHOWN)
				snapshot_add_partition(&m->topics, t->name,
						       &t->partitions[k]);
			else
				m->partitions_left_out++;
		}
	}
}

static struct cluster_snapshot snapshot_make(const struct report *r,
					     const struct description *d)
{
	struct cluster_snapshot m = {.d = d, .topics = {.align = "lrrllll"}};

	m.nodes = report_node_cells(d, r->lang);
	m.status = report_status_cells(d);
	m.quorum = report_quorum_cells(d);
	snapshot_add_topics(r, &m);
	return m;
}

static void snapshot_clear(struct cluster_snapshot *m)
{
	table_clear(&m->nodes);
	table_clear(&m->status);
	table_clear(&m->quorum);
	table_clear(&m->topics);
}

/* The row of `before` with the same first `keys` cells; NULL: it has none. */
static char **row_like(const struct table *before, char **row, size_t keys)
{
	size_t n = strlen(before->align);

	for (size_t i = n; i + n <= before->len; i += n) {
		bool is_same = true;

		for (size_t k = 0; k < keys; k++)
			is_same = is_same && strcmp(before->cells[i + k], row[k]) == 0;
		if (is_same)
			return &before->cells[i];
	}
	return NULL;
}

/* Marks each cell that differs from `before`, with its old value. Returns how many do. */
static size_t table_mark_changes(const struct report *r, struct table *t,
				 const struct table *before, size_t keys)
{
	size_t n = strlen(t->align), marked = 0;

	for (size_t i = n; i + n <= t->len; i += n) {
		char **row = &t->cells[i], **was = row_like(before, row, keys);

		for (size_t c = keys; was && c < n; c++) {
			char *now = row[c];

			if (strcmp(was[c], now) == 0)
				continue;
			row[c] = xasprintf(
				WARNING_TEXT("◆") " %s " EMPHASIS_TEXT("%s %s"), now,
				phrase_template(MSG_PAGE_WAS, r->lang),
				*was[c] ? was[c] : "-");
			free(now);
			marked++;
		}
	}
	return marked;
}

/* Offsets and times of the replicas change all the time, so they are not compared. */
static void snapshot_tell_quorum(const struct report *r, struct cluster_snapshot *now,
				 const struct cluster_snapshot *before)
{
	if (now->d->leader < 0) {
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_NO_LEADER), STYLE_WARNING);
		return;
	}
	if (before && before->d->leader >= 0)
		(void)table_mark_changes(r, &now->status, &before->status, 1);
	report_add_table(r, &now->status, "kafka-metadata-quorum --status", true);
	report_add_table(r, &now->quorum, "kafka-metadata-quorum --replication", true);
}

static void snapshot_tell_topics(const struct report *r, struct cluster_snapshot *now)
{
	if (!now->d->topics_told) {
		report_add_paragraph(r, MESSAGE_PLAIN(PAGE_TOPICS_UNREPORTED),
				     STYLE_WARNING);
		return;
	}
	report_add_table(r, &now->topics, "kafka-topics --describe", true);
	report_add_left_out(r, now->partitions_left_out, 0);
	if (now->others)
		(void)tree_add(r->tree, BLOCK_PARAGRAPH, "+ %zu %s", now->others,
			       phrase_template(MSG_PAGE_OTHER_TOPICS, r->lang));
}

/* Marks the changes of nodes and topics, and counts them in the title. */
static void snapshot_tell_title(const struct report *r, struct cluster_snapshot *now,
				const struct cluster_snapshot *before)
{
	const struct plan *plan = &r->f->run->header.plan;
	const char *controller = topology_name(&r->f->run->header.topology,
					       now->d->leader);
	struct message when = message_at(now->d->at_ns - r->f->begin_ns);
	SCOPED(strbuf_release) struct strbuf title = STRBUF_INIT;
	int phase = now->d->phase;

	if (phase >= 0 && (size_t)phase < plan->n_phases)
		strbuf_addf(&title, "%s %s",
			    phrase_template(MSG_PAGE_WHEN_BEGAN, r->lang),
			    phase_name_in(&plan->phases[phase], r->lang));
	else
		strbuf_addstr(&title, phrase_template(MSG_PAGE_AT_END, r->lang));
	strbuf_addf(&title, " · %s: %s", phrase_template(MSG_PAGE_CONTROLLER, r->lang),
		    controller ? controller : phrase_template(MSG_PAGE_NOBODY, r->lang));
	if (before)
		strbuf_addf(
			&title, " · ◆ %zu %s",
			table_mark_changes(r, &now->nodes, &before->nodes, 2) +
				table_mark_changes(r, &now->topics, &before->topics, 2),
			phrase_template(MSG_PAGE_CHANGES, r->lang));
	(void)tree_add(r->tree, BLOCK_FOLD, BOLD_TEXT("%s") " %s",
		       message_in(&when, r->lang), strbuf_text(&title));
}

static void snapshot_tell(const struct report *r, const struct description *d,
			  const struct cluster_snapshot *before)
{
	struct cluster_snapshot now = snapshot_make(r, d);

	snapshot_tell_title(r, &now, before);
	tree_open(r->tree);
	report_add_table(r, &now.nodes, phrase_template(MSG_PAGE_NODES, r->lang), true);
	for (size_t i = 0; i < d->n_nodes; i++) {
		SCOPED(text_free)
		char *why = d->nodes[i].why ? styled_of_plain(d->nodes[i].why) : NULL;

		if (why)
			(void)tree_add(r->tree, BLOCK_PARAGRAPH, "%s: " CODE_TEXT("%s"),
				       d->nodes[i].name ? d->nodes[i].name : "?", why);
	}
	snapshot_tell_quorum(r, &now, before);
	snapshot_tell_topics(r, &now);
	tree_close(r->tree);
	snapshot_clear(&now);
}

void section_snapshots(const struct report *r)
{
	const struct description *all = r->f->run->snapshots;
	size_t len = r->f->run->n_snapshots;

	report_add_phrase(r, len ? MSG_PAGE_CLUSTER_HELP : MSG_PAGE_NO_TABLES);
	for (size_t i = 0; i < len; i++) {
		struct cluster_snapshot before = {0};

		if (i)
			before = snapshot_make(r, &all[i - 1]);
		snapshot_tell(r, &all[i], i ? &before : NULL);
		snapshot_clear(&before);
	}
}
