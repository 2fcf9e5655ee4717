/* prose_sections.c - the question of a run and its set-up, a paragraph each, in English. */
#include "runner/report/sections/cluster_story.h"
#include "runner/report/sections/section_list.h"
#include "runner/report/sections/workload_story.h"

struct report_paragraph {
	const struct findings *f;
	const struct plan *plan;
	struct strbuf *out;
};

/* Takes them. */
static void paragraph_append(const struct report_paragraph *a, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++) {
		const struct sentence *s = &all.at[i];
		const char *bold = s->flags & SENTENCE_BAD ? style_mark(STYLE_STRONG)
							   : "";
		bool goes_on = i + 1 < all.len && s[1].flags & SENTENCE_DETAIL &&
			       *sentence_stop(&s->text);

		strbuf_addf(a->out, " %s%s%s%s", bold, s->text.en, bold,
			    goes_on ? ";" : sentence_stop(&s->text));
	}
	sentences_release(&all);
}

/* " Host a (rack r1): kafka1, kafka2." */
static void setup_print_host(const struct report_paragraph *a, size_t host)
{
	const struct topology *t = &a->f->run->header.topology;
	const struct host *h = &t->hosts.at[host];
	const char *link = ": ";

	strbuf_addf(a->out, " Host %s", h->name);
	if (h->rack && strcmp(h->rack, h->name) != 0)
		strbuf_addf(a->out, " (rack %s)", h->rack);
	for (size_t i = 0; i < t->len; i++) {
		if (t->nodes[i].host != (int32_t)host)
			continue;
		strbuf_addf(a->out, "%s%s", link, t->nodes[i].name);
		link = ", ";
	}
	strbuf_addch(a->out, '.');
}

static void setup_print_topic(const struct report_paragraph *a,
			      const struct topic_plan *t)
{
	strbuf_addf(a->out, " Topic %s: %d partition%s, %d replica%s", t->name,
		    t->partitions, plural_ending((uint64_t)t->partitions), t->replication,
		    plural_ending((uint64_t)t->replication));
	for (size_t i = 0; i < t->config.len; i++)
		strbuf_addf(a->out, ", %s %s", t->config.item[i].name,
			    t->config.item[i].text);
	strbuf_addch(a->out, '.');
}

/* What was started, and how much of it may fail by the settings alone. */
static void prose_setup(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};
	struct message nodes = sentence_quorum(f);

	strbuf_addf(out, "%s", nodes.en);
	for (size_t i = 0; i < f->run->header.topology.hosts.len; i++)
		setup_print_host(&a, i);
	for (size_t i = 0; i < a.plan->n_topics; i++)
		setup_print_topic(&a, &a.plan->topics[i]);
	for (size_t i = 0; i < a.plan->n_workloads; i++) {
		paragraph_append(&a, sentences_of(sentence_workload(f, i)));
		paragraph_append(&a, sentences_of(sentence_tolerance(f, i)));
	}
}

static void prose_add(struct tree *tree, const char *title, const char *text)
{
	if (text && *text)
		(void)tree_add(tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s") " %s", title, text);
}

void section_question(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	struct strbuf setup = STRBUF_INIT;

	prose_setup(r->f, &setup);
	prose_add(r->tree, "What is done.", plan->about);
	prose_add(r->tree, "Question.", plan->question);
	prose_add(r->tree, "Set-up.", strbuf_text(&setup));
	strbuf_release(&setup);
}
