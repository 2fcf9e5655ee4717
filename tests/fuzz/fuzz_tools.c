/*
 * Any text as the saved output of Kafka's command-line tools: a state that a what-if analysis can work with, or an error.
 */
#include "kit.h"

#include "base/utf8.h"
#include "predict/tool_output.h"
#include "predict/what_if.h"
#include "report/forecast/what_if_json.h"

/* What is printed is the text of others, and must not command a terminal. */
static void must_be_harmless(const struct strbuf *text)
{
	const char *at = strbuf_text(text);

	for (size_t left = text->len, n; left; at += n, left -= n) {
		uint32_t c;

		n = utf8_decode(at, left, &c);
		MUST(c == '\n' || !utf8_is_harmful(c));
	}
}

static void must_be_whole(const struct description *d)
{
	MUST(d->topics_told && d->n_topics > 0);
	for (size_t i = 0; i < d->n_topics; i++) {
		const struct described_topic *t = &d->topics[i];

		MUST(t->name && (!i || strcmp(d->topics[i - 1].name, t->name) < 0));
		for (size_t k = 0; k < t->n_partitions; k++)
			MUST(t->partitions[k].replicas.len > 0 &&
			     t->partitions[k].replicas.len <= TOOL_OUTPUT_REPLICAS_MAX);
	}
}

static void must_be_possible(const struct what_if *w, const struct node_loss *l)
{
	MUST(l->name && l->nodes.len > 0 && l->waits.least_ns <= l->waits.most_ns);
	MUST(l->crash.refuse + l->crash.offline <= w->n_partitions);
	MUST(l->stop.refuse + l->stop.offline <= w->n_partitions);
}

static void analyse(const struct tool_output *t)
{
	struct what_if_input in = {.now = &t->now,
				   .settings = &t->settings,
				   .missing_voters = t->missing_voters};
	struct strbuf text = STRBUF_INIT;
	struct node_loss first = {0};
	struct what_if w;

	what_if_make(&w, &in);
	for (size_t i = 0; i < w.n_nodes; i++)
		must_be_possible(&w, &w.nodes[i]);
	what_if_text(&w, &text);
	if (w.n_nodes) {
		what_if_sequence(&in, &w.nodes[0].nodes, 1, &first);
		must_be_possible(&w, &first);
		what_if_sequence_text(&in, &first, 1, &text);
		node_loss_release(&first);
	}
	must_be_harmless(&text);
	strbuf_clear(&text);
	what_if_json(&(struct what_if_answer){.all = &w}, &text);
	MUST(text.len > 0);
	strbuf_release(&text);
	what_if_release(&w);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct tool_output t;
	struct err e = {0};

	if (kit_said_why(tool_output_read(&t, (const char *)data, size, "text", &e),
			 &e) == 0) {
		must_be_whole(&t.now);
		analyse(&t);
	} else {
		MUST(!t.now.topics);
	}
	tool_output_release(&t);
	return 0;
}
