/* cluster.c - the state of the cluster at the start of each phase, and the changes since the phase before. */
#include "report/html/html.h"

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

/* Offsets and times of the replicas change all the time, so they are not compared. */
static void snapshot_write_quorum(const struct page *p, struct cluster_snapshot *now,
				  const struct cluster_snapshot *before)
{
	bool is_known = before && before->d->leader >= 0;

	if (now->d->leader < 0) {
		element(p, "p", "warn", W(p, NO_LEADER));
		return;
	}
	table_write_changed(p, &now->status, is_known ? &before->status : NULL, 1,
			    "kafka-metadata-quorum --status");
	table_write_changed(p, &now->quorum, NULL, 1,
			    "kafka-metadata-quorum --replication");
}

static void snapshot_write_topics(const struct page *p, struct cluster_snapshot *now,
				  const struct cluster_snapshot *before)
{
	if (!now->d->topics_told) {
		element(p, "p", "warn", W(p, TOPICS_UNREPORTED));
		return;
	}
	table_write_changed(p, &now->topics, before ? &before->topics : NULL, 2,
			    "kafka-topics --describe");
	html_write_left_out(p, now->partitions_left_out, 0);
	if (now->others)
		html_write(p, "<p>+ %zu %s</p>\n", now->others, W(p, OTHER_TOPICS));
}

static void snapshot_write_heading(const struct page *p,
				   const struct cluster_snapshot *now,
				   const struct cluster_snapshot *before)
{
	int phase = now->d->phase;
	bool begins = phase >= 0 && (size_t)phase < p->plan->n_phases;

	html_write(p, "<summary><b>%s</b> %s%s%s · %s: %s", WHEN(p, now->d->at_ns),
		   begins ? W(p, WHEN_BEGAN) : W(p, AT_END), begins ? " " : "",
		   begins ? phase_name_in(&p->plan->phases[phase], p->t->lang) : "",
		   W(p, CONTROLLER), page_node(p, now->d->leader));
	if (before)
		html_write(p, " · ◆ %zu %s",
			   table_changes(&now->nodes, &before->nodes, 2) +
				   table_changes(&now->topics, &before->topics, 2),
			   W(p, CHANGES));
	html_write(p, "</summary>\n");
}

static void snapshot_write(const struct page *p, const struct description *d,
			   const struct cluster_snapshot *before)
{
	struct cluster_snapshot now = snapshot_make(p, d);

	html_write(p, "<details class=\"moment\">");
	snapshot_write_heading(p, &now, before);
	table_write_changed(p, &now.nodes, before ? &before->nodes : NULL, 2,
			    W(p, NODES));
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].why)
			html_write(p, "<p>%s: <samp>%s</samp></p>\n",
				   d->nodes[i].name ? d->nodes[i].name : "?",
				   d->nodes[i].why);
	snapshot_write_quorum(p, &now, before);
	snapshot_write_topics(p, &now, before);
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
