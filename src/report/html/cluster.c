/* cluster.c - the state of the cluster at the start of each phase, and the changes since the phase before. */
#include "report/html/html.h"

#include "base/mem.h"
#include "report/sections/cluster_tables.h"

#include <inttypes.h>

enum { PARTITIONS_SHOWN = 200 /* of a moment */ };

/* Everything of one moment, as cells. */
struct cluster_snapshot {
	const struct description *d;
	struct table nodes, status, quorum, topics;
	size_t others, partitions_left_out;
};

static void add_ids(struct table *t, const struct ids *l)
{
	struct strbuf b = STRBUF_INIT;

	ids_text(l, &b);
	table_add(t, "%s", strbuf_text(&b));
	strbuf_release(&b);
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
static void snapshot_add_topics(const struct page *p, struct cluster_snapshot *m)
{
	static const char *const heads[] = {
		"Topic", "Partition", "Leader", "Replicas", "Isr", "Elr", "LastKnownElr"};
	size_t shown = 0;

	table_add_texts(&m->topics, heads, ARRAY_LEN(heads));
	for (size_t i = 0; i < m->d->n_topics; i++) {
		const struct described_topic *t = &m->d->topics[i];

		if (!plan_topic(p->plan, t->name)) {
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

static struct cluster_snapshot snapshot_make(const struct page *p,
					     const struct description *d)
{
	struct cluster_snapshot m = {.d = d, .topics = {.align = "lrrllll"}};

	m.nodes = report_node_cells(d, p->t->lang);
	m.status = report_status_cells(d);
	m.quorum = report_quorum_cells(d);
	snapshot_add_topics(p, &m);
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
static size_t table_mark_changes(const struct page *p, struct table *t,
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
				W(p, WAS), *was[c] ? was[c] : "-");
			free(now);
			marked++;
		}
	}
	return marked;
}

/* Takes the cells. */
static void snapshot_write_table(const struct page *p, struct table *t,
				 const char *caption)
{
	struct tree tree = {0};
	struct report r = page_report(p, &tree);

	report_add_table(&r, t, caption, true);
	html_write_tree(p, &tree);
}

/* Offsets and times of the replicas change all the time, so they are not compared. */
static void snapshot_write_quorum(const struct page *p, struct cluster_snapshot *now,
				  const struct cluster_snapshot *before)
{
	bool is_known = before && before->d->leader >= 0;

	if (now->d->leader < 0) {
		element(p, "p", "warn", W(p, NO_LEADER));
		return;
	}
	if (is_known)
		(void)table_mark_changes(p, &now->status, &before->status, 1);
	snapshot_write_table(p, &now->status, "kafka-metadata-quorum --status");
	snapshot_write_table(p, &now->quorum, "kafka-metadata-quorum --replication");
}

static void snapshot_write_topics(const struct page *p, struct cluster_snapshot *now)
{
	if (!now->d->topics_told) {
		element(p, "p", "warn", W(p, TOPICS_UNREPORTED));
		return;
	}
	snapshot_write_table(p, &now->topics, "kafka-topics --describe");
	html_write_left_out(p, now->partitions_left_out, 0);
	if (now->others)
		html_write(p, "<p>+ %zu %s</p>\n", now->others, W(p, OTHER_TOPICS));
}

/* Marks the changes of nodes and topics, and counts them in the heading. */
static void snapshot_write_heading(const struct page *p, struct cluster_snapshot *now,
				   const struct cluster_snapshot *before)
{
	int phase = now->d->phase;
	bool begins = phase >= 0 && (size_t)phase < p->plan->n_phases;

	html_write(p, "<summary><b>%s</b> %s%s%s · %s: %s", WHEN(p, now->d->at_ns),
		   begins ? W(p, WHEN_BEGAN) : W(p, AT_END), begins ? " " : "",
		   begins ? phase_name_in(&p->plan->phases[phase], p->t->lang) : "",
		   W(p, CONTROLLER), page_node(p, now->d->leader));
	if (before)
		html_write(
			p, " · ◆ %zu %s",
			table_mark_changes(p, &now->nodes, &before->nodes, 2) +
				table_mark_changes(p, &now->topics, &before->topics, 2),
			W(p, CHANGES));
	html_write(p, "</summary>\n");
}

static void snapshot_write(const struct page *p, const struct description *d,
			   const struct cluster_snapshot *before)
{
	struct cluster_snapshot now = snapshot_make(p, d);

	html_write(p, "<details class=\"moment\">");
	snapshot_write_heading(p, &now, before);
	snapshot_write_table(p, &now.nodes, W(p, NODES));
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].why)
			html_write(p, "<p>%s: <samp>%s</samp></p>\n",
				   d->nodes[i].name ? d->nodes[i].name : "?",
				   d->nodes[i].why);
	snapshot_write_quorum(p, &now, before);
	snapshot_write_topics(p, &now);
	html_write(p, "</details>\n");
	snapshot_clear(&now);
}

void section_cluster(const struct page *p)
{
	section_begin(p, "cluster", W(p, CLUSTER));
	if (p->r->n_tables == 0)
		element(p, "p", NULL, W(p, NO_TABLES));
	else
		element(p, "p", "help", W(p, CLUSTER_HELP));
	for (size_t i = 0; i < p->r->n_tables; i++) {
		struct cluster_snapshot before = {0};

		if (i)
			before = snapshot_make(p, &p->r->tables[i - 1]);
		snapshot_write(p, &p->r->tables[i], i ? &before : NULL);
		snapshot_clear(&before);
	}
	section_end(p);
}
