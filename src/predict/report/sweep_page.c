#include "predict/report/sweep_page.h"

#include "base/mem.h"

#include <string.h>

static void page_clusters(const struct sweep_table *t, struct strbuf *out)
{
	strbuf_addstr(out, "| cluster | nodes | brokers | controllers | can fail |\n"
			   "| --- | --- | --- | --- | --- |\n");
	for (size_t i = 0; i < t->n; i++) {
		const struct sweep *s = &t->clusters[i];

		strbuf_addf(out, "| `%s` | %zu | %zu | %zu | %zu |\n", s->name, s->nodes,
			    s->brokers, s->controllers, quorum_minority(s->controllers));
	}
}

static void page_notes(const struct sweep_table *t, struct strbuf *out)
{
	struct strbuf notes = STRBUF_INIT;

	sweep_notes_text(t, "- ", &notes);
	if (notes.len)
		strbuf_addf(out, "\n%s", strbuf_text(&notes));
	strbuf_release(&notes);
}

static void page_cell(const struct sweep *s, size_t acks, size_t fault,
		      struct strbuf *out)
{
	const struct sweep_cell *c = &s->cells[acks][fault];
	const struct sweep_result *r = &s->results[fault];

	strbuf_addstr(out, " | ");
	sweep_cell_text(c, "\\*", out);
	if (r->state != SWEEP_MEASURED)
		return;
	strbuf_addstr(out, "<br>**");
	sweep_outage_text(&r->outage[acks], out);
	strbuf_addstr(out, r->outage[acks].lost ? "**\\*" : "**");
}

/* The rules that explain the outages in this row, each once. */
static void page_rules(const struct sweep_table *t, size_t acks, size_t fault,
		       struct strbuf *out)
{
	bool shown[RULE_COUNT] = {false};
	int n = 0;

	strbuf_addstr(out, " | ");
	for (size_t i = 0; i < t->n; i++) {
		const struct sweep_cell *c = &t->clusters[i].cells[acks][fault];
		enum rule_id why = c->outage.why;

		if (c->no_claim || why == RULE_NONE || shown[why])
			continue;
		shown[why] = true;
		strbuf_addf(out, "%s`%s`", n++ ? ", " : "", rules[why].name);
	}
	strbuf_addstr(out, " |\n");
}

static void page_table(const struct sweep_table *t, size_t acks, struct strbuf *out)
{
	strbuf_addstr(out, "| failure");
	for (size_t i = 0; i < t->n; i++)
		strbuf_addf(out, " | %s", t->clusters[i].name);
	strbuf_addstr(out, " | rules |\n| ---");
	for (size_t i = 0; i <= t->n; i++)
		strbuf_addstr(out, " | ---");
	strbuf_addstr(out, " |\n");
	for (size_t f = 0; f < sweep_fault_count(); f++) {
		if (!sweep_shows(t, f))
			continue;
		strbuf_addf(out, "| %s", sweep_faults[f].name);
		for (size_t i = 0; i < t->n; i++)
			page_cell(&t->clusters[i], acks, f, out);
		page_rules(t, acks, f, out);
	}
}

/* Each environment once, with the number of its runs. */
static void page_environments(const struct sweep_table *t, struct strbuf *out)
{
	size_t max = t->n * sweep_fault_count(), n = 0;
	const char **texts = xcalloc(max + 1, sizeof(*texts));
	size_t *runs = xcalloc(max + 1, sizeof(*runs));

	for (size_t i = 0; i < max; i++) {
		size_t f = i % sweep_fault_count(), k = 0;
		const struct sweep_result *r =
			&t->clusters[i / sweep_fault_count()].results[f];

		if (!sweep_shows(t, f) || r->state != SWEEP_MEASURED)
			continue;
		while (k < n && strcmp(texts[k], r->environment) != 0)
			k++;
		texts[k] = r->environment;
		n += k == n;
		runs[k]++;
	}
	strbuf_addstr(out, n ? "\n## Measured with\n\n| runs | versions and machine |\n"
			       "| --- | --- |\n"
			     : "\nNothing was measured yet.\n");
	for (size_t k = 0; k < n; k++)
		strbuf_addf(out, "| %zu | %s |\n", runs[k], texts[k]);
	free(runs);
	free(texts);
}

void sweep_page(const struct sweep_table *t, struct strbuf *out)
{
	static const char *const titles[SWEEP_ACKS] = {"acks=all", "acks=1"};

	strbuf_addf(
		out,
		"# What usual failures cost\n\n"
		"The longest outage of a partition within %.0f s after a failure, for producers. The first line of\n"
		"a cell is the prediction, the **second** what a run measured. These commands make\n"
		"the runs and write this page:\n\n"
		"```sh\nkchaos sweep --run -o runs/atlas\n"
		"kchaos sweep -o runs/atlas --format md >sweep.md\n```\n\n"
		"The topic has %d partitions, %d replicas and `min.insync.replicas` 2. The clusters are those in\n"
		"`compose/`, with Kafka's default timeouts. The producers are librdkafka's.\n\n",
		ns_to_s(SWEEP_PHASE_NS), SWEEP_PARTITIONS, SWEEP_REPLICAS);
	page_clusters(t, out);
	page_notes(t, out);
	strbuf_addstr(
		out,
		"\n| text | meaning |\n| --- | --- |\n"
		"| available | no outage of 0.5 s or longer |\n"
		"| (2/6) | two of the six partitions had an outage; without it: all |\n"
		"| out | to the end of the 45 s |\n"
		"| \\* | acknowledged records may be lost (`uncopied-records`); measured: were lost |\n");
	for (size_t a = 0; a < SWEEP_ACKS; a++) {
		strbuf_addf(out, "\n## Producers with %s\n\n", titles[a]);
		page_table(t, a, out);
	}
	strbuf_addstr(
		out,
		"\nThe rules are explained in kchaos' docs/reference/prediction-rules.md.\n");
	page_environments(t, out);
}
