/*
 * Any text as the saved output of Kafka's command-line tools: a state that a what-if analysis can
 * work with, or an error. Colours in the text change neither.
 */
#include "kit.h"

#include "base/utf8.h"
#include "model/failures/node_names.h"
#include "predict/input/tool_output.h"
#include "predict/report/what_if_json.h"
#include "predict/what_if/what_if_text.h"

#include <string.h>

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

static void must_exist(const struct described_partition *p)
{
	MUST(p->replicas.len > 0 && p->replicas.len <= TOOL_OUTPUT_REPLICAS_MAX);
	MUST(p->leader < 0 || ids_has(&p->isr, p->leader));
	for (size_t i = 0; i < p->isr.len; i++)
		MUST(ids_has(&p->replicas, p->isr.id[i]));
}

static void must_be_whole(const struct description *d)
{
	MUST(d->topics_told && d->n_topics > 0);
	for (size_t i = 0; i < d->n_topics; i++) {
		const struct described_topic *t = &d->topics[i];

		MUST(t->name && (!i || strcmp(d->topics[i - 1].name, t->name) < 0));
		for (size_t k = 0; k < t->n_partitions; k++)
			must_exist(&t->partitions[k]);
	}
}

static void must_be_possible(const struct what_if *w, const struct node_loss *l)
{
	MUST(l->name && l->nodes.len > 0 && l->waits.least_ns <= l->waits.most_ns);
	MUST(l->crash.refuse + l->crash.offline <= w->n_partitions);
	MUST(l->stop.refuse + l->stop.offline <= w->n_partitions);
	MUST((l->safety == SAFETY_UNKNOWN) == (l->missing != 0));
}

/* The quorum stays, and each partition on the node keeps another replica in sync. */
static void must_be_safe(const struct description *d, const struct node_loss *l)
{
	int32_t id = l->nodes.id[0];

	MUST(l->has_quorum && !l->n_blocking);
	for (size_t i = 0; i < d->n_topics; i++)
		for (size_t k = 0; k < d->topics[i].n_partitions; k++) {
			const struct described_partition *p = &d->topics[i].partitions[k];

			MUST(!ids_has(&p->replicas, id) ||
			     (p->leader >= 0 &&
			      p->isr.len > (size_t)ids_has(&p->isr, id)));
		}
}

/* The name in the table stands for the node, and gets the answer of its row. */
static void stop_first_node(struct cluster_state *s, const struct what_if *w,
			    struct strbuf *text)
{
	struct stop_steps steps = {0};
	struct what_if_answer a;
	struct node_loss first;
	struct err e = {0};

	MUST(stop_steps_add(&steps, s, w->nodes[0].name, true, &e) == 0);
	what_if_sequence(&w->in, steps.nodes, 1, &first);
	must_be_possible(w, &first);
	MUST(first.safety == w->nodes[0].safety);
	a = what_if_answer_of(w, &first, 1);
	what_if_answer_text(&a, text);
	node_loss_release(&first);
	stop_steps_release(&steps);
}

static void advise(const struct what_if_answer *a, struct restart_advice *advice,
		   struct strbuf *text)
{
	const struct restart_order *order = &advice->order;

	restart_order_make(&advice->order, &a->all->in);
	remedy_make(&advice->remedy, &a->all->in, order->batches, order->len, false);
	for (size_t i = 0; i < advice->remedy.n_replica_changes; i++)
		MUST(advice->remedy.replica_changes[i].replicas.len > 1);
	restart_order_text(a, order, text);
	remedy_text(a, advice, text);
	awaited_text(a, advice, text);
	strbuf_addch(text, '\n');
}

static void analyse(struct cluster_state *s, struct strbuf *text)
{
	struct what_if_input in = what_if_input_of(s);
	struct restart_advice advice = {0};
	struct strbuf json = STRBUF_INIT;
	struct what_if_answer a;
	struct what_if w;

	in.lists_pairs = true;
	what_if_make(&w, &in);
	for (size_t i = 0; i < w.n_nodes; i++) {
		must_be_possible(&w, &w.nodes[i]);
		if (w.nodes[i].safety == SAFETY_SAFE)
			must_be_safe(&s->now, &w.nodes[i]);
	}
	what_if_text(&w, text);
	if (w.n_nodes)
		stop_first_node(s, &w, text);
	a = what_if_answer_of(&w, NULL, 0);
	advise(&a, &advice, text);
	must_be_harmless(text);
	what_if_json(&a, &advice, &json);
	MUST(json.len > 0);
	strbuf_release(&json);
	restart_order_release(&advice.order);
	remedy_release(&advice.remedy);
	what_if_release(&w);
}

/* Appends the answers; nothing if the text is refused. */
static void answer(const char *text, size_t len, struct strbuf *out)
{
	struct cluster_state s;
	struct err e = {0};

	if (kit_said_why(tool_output_read(&s, text, len, "text", &e), &e) == 0) {
		must_be_whole(&s.now);
		analyse(&s, out);
	} else {
		MUST(!s.now.topics);
	}
	cluster_state_release(&s);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct strbuf plain = STRBUF_INIT, coloured = STRBUF_INIT, text = STRBUF_INIT;

	answer((const char *)data, size, &plain);
	if (size && !memchr(data, '\033', size)) {
		for (size_t i = 0; i < size; i++) {
			strbuf_addstr(&text, i % 5 == 0 && data[i] > ' ' && data[i] < 0x7F
						     ? "\033[1;31m"
						     : "");
			strbuf_add(&text, data + i, 1);
		}
		answer(text.buf, text.len, &coloured);
		MUST(strcmp(strbuf_text(&plain), strbuf_text(&coloured)) == 0);
	}
	strbuf_release(&plain);
	strbuf_release(&coloured);
	strbuf_release(&text);
	return 0;
}
