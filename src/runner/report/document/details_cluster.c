/* details_cluster.c - the details of answers about the cluster and its data. */
#include "runner/report/document/sections.h"
#include "runner/report/sections/cluster_story.h"

/* The plain answer has said so if nothing was observed. */
void details_controller(struct writer *w, const struct answer_query *q)
{
	w_sentence(w, sentence_controllers(w->f, q->s));
}

static bool answer_covers_topic(const struct writer *w, const struct answer_query *q,
				size_t i)
{
	return !q->answer->of || strcmp(q->answer->of, w->plan->topics[i].name) == 0;
}

void details_leaders(struct writer *w, const struct answer_query *q)
{
	for (size_t i = 0; w->f->observed && i < w->plan->n_topics; i++)
		if (answer_covers_topic(w, q, i))
			write_leaders(w, i, q->s);
}

static void details_topic_isr(struct writer *w, const struct answer_query *q, size_t i)
{
	const struct topic_finding *t = &w->f->topics[i];
	const struct isr_step *a = isr_step_at(t, q->s.from_ns + 1);
	const struct isr_step *b = isr_step_at(t, q->s.to_ns);
	struct message topic = message_text(w->plan->topics[i].name);

	if (!a || !b)
		return;
	w_item(w, MESSAGE(ISR_TOPIC, topic, a->in_sync, a->replicas, b->in_sync,
			  b->replicas));
	if (b->leaderless)
		w_item(w, MESSAGE(LEADERLESS, b->leaderless));
	if (b->stale)
		w_item(w, MESSAGE(ISR_STALE, topic));
}

void details_isr(struct writer *w, const struct answer_query *q)
{
	if (!w->f->observed)
		return;
	for (size_t i = 0; i < w->plan->n_topics; i++)
		if (answer_covers_topic(w, q, i))
			details_topic_isr(w, q, i);
	if (phase_ends_without_controller(w->f, &w->f->phases[q->last]))
		w_item(w, MESSAGE_PLAIN(ISR_FROZEN));
}

void details_log(struct writer *w, const struct answer_query *q)
{
	const struct topology *t = &w->f->run->header.topology;

	for (size_t i = 0; i < t->len; i++) {
		size_t before = w->tree->len;

		if (!answer_means_node(w, q, q->answer, i))
			continue;
		w_item(w, MESSAGE(A_LOG, t->nodes[i].name));
		if (write_log_rows(w, q->s, t->nodes[i].id) == 0)
			tree_cut(w->tree, before);
	}
}

void details_reconciliation(struct writer *w, const struct answer_query *q)
{
	for (struct subject s = {0}; subject_next_of(w->f, SOURCE_LEDGER, &s);)
		if (answer_means(w, q, s.workload))
			w_sentences(w, story_reconciliation(w->f, &s, true));
	for (struct subject s = {0}; subject_next_of(w->f, SOURCE_IDS, &s);)
		if (answer_means(w, q, s.workload))
			w_sentences(w, section_tell(SECTION_IDS, w->f, &w->loaded->v, &s,
						    true));
	if (!q->answer->of)
		w_sentences(w, section_tell(SECTION_CAPTURE, w->f, &w->loaded->v, nullptr,
					    true));
}
