#include "report/ci/summary.h"

#include "report/sections/cluster_story.h"
#include "report/sections/cluster_tables.h"
#include "report/sections/section_list.h"
#include "report/sections/workload_story.h"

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

/* "", or the ending of a plural. */
static const char *plural_ending(uint64_t n)
{
	return n == 1 ? "" : "s";
}

static void paragraph_append_workloads(const struct report_paragraph *a, size_t phase)
{
	for (size_t w = 0; w < a->plan->n_workloads; w++) {
		const struct workload_finding *x = &a->f->workloads[w];

		/* That a consumer had nothing to read is worth saying. */
		if (workload_is_scheduled(x) &&
		    (x->phases[phase].due ||
		     (x->operation == OPERATION_CONSUME && x->run.due)))
			paragraph_append(a, sentences_of(sentence_availability(
						    a->f, w, (int)phase)));
	}
}

static void paragraph_append_phase(const struct report_paragraph *a, size_t i)
{
	const struct phase_finding *p = &a->f->phases[i];

	strbuf_addf(a->out, "%s" BOLD_TEXT("%s"), i ? " " : "", a->plan->phases[i].name);
	if (!p->begun) {
		strbuf_addstr(a->out, " did not start.");
		return;
	}
	strbuf_addf(a->out, " (%+.1f to %+.1f s):", ns_to_s(p->begin_ns - a->f->begin_ns),
		    ns_to_s(p->end_ns - a->f->begin_ns));
	for (size_t k = 0; k < a->f->n_actions; k++)
		if (a->f->actions[k].phase == (int)i)
			paragraph_append(a, sentences_of(sentence_action_effect(
						    a->f, &a->f->actions[k])));
	paragraph_append(a, sentences_of(sentence_controllers(
				    a->f, (struct span){p->begin_ns, p->end_ns})));
	paragraph_append_workloads(a, i);
	paragraph_append(a, story_isr(a->f, i));
	if (!p->ended)
		strbuf_addstr(a->out, " It was cut off.");
}

/* The results of each phase. */
static void summary_answer(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};

	for (size_t i = 0; i < a.plan->n_phases; i++)
		paragraph_append_phase(&a, i);
	for (size_t w = 0; w < a.plan->n_workloads; w++) {
		if (f->workloads[w].perf)
			paragraph_append(&a, story_throughput(f, w, true));
		/* Left out above, where it could be taken for one that was served. */
		if (!f->workloads[w].measurable)
			paragraph_append(
				&a, sentences_of(MESSAGE(
					    NOT_MEASURABLE,
					    message_text(a.plan->workloads[w].name))));
	}
	for (size_t w = 0; w < a.plan->n_workloads; w++)
		paragraph_append(&a, story_clients(f, w));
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
static void summary_setup(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};
	struct message nodes = sentence_quorum(f);

	strbuf_addf(out, "%s", nodes.en);
	message_release(&nodes);
	for (size_t i = 0; i < f->run->header.topology.hosts.len; i++)
		setup_print_host(&a, i);
	for (size_t i = 0; i < a.plan->n_topics; i++)
		setup_print_topic(&a, &a.plan->topics[i]);
	for (size_t i = 0; i < a.plan->n_workloads; i++) {
		paragraph_append(&a, sentences_of(sentence_workload(f, i)));
		paragraph_append(&a, sentences_of(sentence_tolerance(f, i)));
	}
}

static void summary_add_paragraph(struct tree *tree, const char *title, const char *text)
{
	if (text && *text)
		(void)tree_add(tree, BLOCK_PARAGRAPH, BOLD_TEXT("%s") " %s", title, text);
}

static void summary_add_nodes(struct tree *tree, const struct description *d,
			      const char *when)
{
	enum { TABLE_WIDTH = 140 };
	struct strbuf text = STRBUF_INIT;

	report_nodes(d, TABLE_WIDTH, &text);
	(void)tree_add(tree, BLOCK_PARAGRAPH, "Nodes %s:", when);
	(void)tree_add(tree, BLOCK_CODE, "%s", strbuf_text(&text));
	strbuf_release(&text);
}

void report_markdown(const struct findings *f, const struct verdicts *v,
		     const struct run_tables *tables, struct strbuf *out)
{
	const struct plan *plan = &f->run->header.plan;
	struct message verdict = sentence_verdict(v->overall);
	struct strbuf setup = STRBUF_INIT, answer = STRBUF_INIT;
	struct tree tree = {0};
	const struct report r = {f, v, LANG_EN, DETAIL_SUMMARY, &tree, false};

	summary_setup(f, &setup);
	summary_answer(f, &answer);
	tree_add_heading(&tree, 2, plan->name, NULL);
	summary_add_paragraph(&tree, "What is done.", plan->about);
	summary_add_paragraph(&tree, "Question.", plan->question);
	summary_add_paragraph(&tree, "Set-up.", strbuf_text(&setup));
	summary_add_paragraph(&tree, "Answer.", strbuf_text(&answer));
	(void)tree_add(&tree, BLOCK_PARAGRAPH, BOLD_TEXT("Verdict: %s.") " %s",
		       verdict.en, v->sentence.en);
	section_add(&r, SECTION_EXPECTATIONS);
	sections_add_titled(&r, 3, SECTION_BIT(SECTION_EXPECTATIONS));
	if (tables->len) {
		tree_add_heading(&tree, 3, "Nodes", NULL);
		summary_add_nodes(&tree, &tables->at[0], "when the first phase began");
	}
	if (tables->len > 1)
		summary_add_nodes(&tree, &tables->at[tables->len - 1], "at the end");
	tree_to_markdown(&tree, out);
	tree_release(&tree);
	strbuf_release(&setup);
	strbuf_release(&answer);
	message_release(&verdict);
}
