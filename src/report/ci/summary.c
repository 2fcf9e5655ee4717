#include "report/ci/summary.h"

#include "report/render/escape.h"
#include "report/sections/application_story.h"
#include "report/sections/capture_story.h"
#include "report/sections/cluster_story.h"
#include "report/sections/cluster_tables.h"
#include "report/sections/exit_story.h"
#include "report/sections/records_story.h"
#include "report/sections/replacement_story.h"
#include "report/sections/watch_story.h"
#include "report/sections/whole_cluster.h"
#include "report/sections/workload_story.h"

struct report_paragraph {
	const struct findings *f;
	const struct plan *plan;
	struct strbuf *out;
};

/* Appends Markdown; the text of each %s is escaped. */
PRINTF_LIKE(2, 3)
static void markdown_addf(struct strbuf *out, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	escape_vaddf(out, report_escape, fmt, ap);
	va_end(ap);
}

/* Takes them. */
static void paragraph_append(const struct report_paragraph *a, struct sentences all)
{
	for (size_t i = 0; i < all.len; i++) {
		const struct sentence *s = &all.at[i];
		const char *bold = s->flags & SENTENCE_BAD ? "**" : "";
		bool goes_on = i + 1 < all.len && s[1].flags & SENTENCE_DETAIL &&
			       *sentence_stop(&s->text);

		strbuf_addf(a->out, " %s", bold);
		report_escape(a->out, s->text.en);
		strbuf_addf(a->out, "%s%s", bold,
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

	markdown_addf(a->out, i ? " **%s**" : "**%s**", a->plan->phases[i].name);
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

void report_run_paragraph(const struct findings *f, struct strbuf *out)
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
	paragraph_append(&a, story_exits(f));
	paragraph_append(&a, story_watches(f, false));
	strbuf_addstr(out, " **Records**:");
	for (size_t i = 0; i < f->n_reconciliations; i++)
		paragraph_append(&a, story_record_counts(f, &f->reconciliations[i]));
	if (findings_lack_read_back(f))
		paragraph_append(&a, sentences_of(MESSAGE_PLAIN(PAGE_READ_BACK_MISSING)));
	paragraph_append(&a, story_other_records(f));
	paragraph_append(&a, story_capture_total(f));
	for (size_t w = 0; w < a.plan->n_workloads; w++)
		paragraph_append(&a, story_clients(f, w));
	if (f->replicas.len)
		paragraph_append(&a, story_replicas(f));
	strbuf_addch(out, '\n');
}

/* " Host a (rack r1): kafka1, kafka2." */
static void setup_print_host(const struct report_paragraph *a, size_t host)
{
	const struct topology *t = &a->f->run->header.topology;
	const struct host *h = &t->hosts.at[host];
	const char *link = ": ";

	markdown_addf(a->out, " Host %s", h->name);
	if (h->rack && strcmp(h->rack, h->name) != 0)
		markdown_addf(a->out, " (rack %s)", h->rack);
	for (size_t i = 0; i < t->len; i++) {
		if (t->nodes[i].host != (int32_t)host)
			continue;
		markdown_addf(a->out, "%s%s", link, t->nodes[i].name);
		link = ", ";
	}
	strbuf_addch(a->out, '.');
}

static void setup_print_topic(const struct report_paragraph *a,
			      const struct topic_plan *t)
{
	markdown_addf(a->out, " Topic %s: %d partition%s, %d replica%s", t->name,
		      t->partitions, plural_ending((uint64_t)t->partitions),
		      t->replication, plural_ending((uint64_t)t->replication));
	for (size_t i = 0; i < t->config.len; i++)
		markdown_addf(a->out, ", %s %s", t->config.item[i].name,
			      t->config.item[i].text);
	strbuf_addch(a->out, '.');
}

void report_setup(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};
	struct message nodes = sentence_quorum(f);

	markdown_addf(out, "%s", nodes.en);
	message_release(&nodes);
	paragraph_append(&a, story_replacement_of(f, false));
	for (size_t i = 0; i < f->run->header.topology.hosts.len; i++)
		setup_print_host(&a, i);
	for (size_t i = 0; i < a.plan->n_topics; i++)
		setup_print_topic(&a, &a.plan->topics[i]);
	for (size_t i = 0; i < a.plan->n_workloads; i++) {
		paragraph_append(&a, sentences_of(sentence_workload(f, i)));
		paragraph_append(&a, sentences_of(sentence_tolerance(f, i)));
	}
	strbuf_addch(out, '\n');
}

static void markdown_append_expectation(const struct plan *plan,
					const struct expect_result *j, struct strbuf *out)
{
	struct message verdict = sentence_verdict(j->verdict),
		       observed = sentence_observed(j);

	markdown_addf(out, "| %s | %s | %s | %s |\n", verdict.en,
		      plan_scope_name(plan, j->expect->phase), j->expected.en,
		      observed.en);
	message_release(&verdict);
	message_release(&observed);
}

static void markdown_append_paragraph(struct strbuf *out, const char *title,
				      const char *text)
{
	if (text && *text)
		markdown_addf(out, "**%s** %s\n\n", title, text);
}

static void markdown_append_cluster(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};

	strbuf_addstr(out, "**The whole cluster.**");
	paragraph_append(&a, story_whole_cluster(f));
	strbuf_addstr(out, "\n\n");
}

static void markdown_append_application(const struct findings *f, struct strbuf *out)
{
	struct sentences all = story_application(f);

	for (size_t i = 0; i < all.len; i++)
		markdown_addf(out,
			      all.at[i].flags & SENTENCE_DETAIL ? "  - %s\n" : "- %s\n",
			      all.at[i].text.en);
	strbuf_addstr(out, all.len ? "\n" : "");
	sentences_release(&all);
}

static void markdown_append_next_steps(const struct findings *f, const struct verdicts *v,
				       struct strbuf *out)
{
	struct sentences steps = story_next_steps(f, v);

	for (size_t i = 0; i < steps.len; i++)
		markdown_append_paragraph(out, "Next step.", steps.at[i].text.en);
	sentences_release(&steps);
}

enum { TABLE_WIDTH = 140 };

static void nodes_at(const struct description *d, const char *when, struct strbuf *out)
{
	strbuf_addf(out, "Nodes %s:\n\n```\n", when);
	report_nodes(d, TABLE_WIDTH, out);
	strbuf_addstr(out, "```\n\n");
}

void report_markdown(const struct findings *f, const struct verdicts *v,
		     const struct run_tables *tables, struct strbuf *out)
{
	const struct plan *plan = &f->run->header.plan;
	struct message verdict = sentence_verdict(v->overall);

	markdown_addf(out, "## %s\n\n", plan->name);
	markdown_append_paragraph(out, "What is done.", plan->about);
	markdown_append_paragraph(out, "Question.", plan->question);
	strbuf_addstr(out, "**Set-up.** ");
	report_setup(f, out);
	strbuf_addstr(out, "\n**Answer.** ");
	report_run_paragraph(f, out);
	markdown_addf(out, "\n**Verdict: %s.** %s\n\n", verdict.en, v->sentence.en);
	message_release(&verdict);
	markdown_append_application(f, out);
	markdown_append_cluster(f, out);
	markdown_append_next_steps(f, v, out);
	if (tables->len)
		nodes_at(&tables->at[0], "when the first phase began", out);
	if (tables->len > 1)
		nodes_at(&tables->at[tables->len - 1], "at the end", out);
	if (v->len == 0)
		return;
	strbuf_addstr(out,
		      "| | phase | expected | observed |\n| --- | --- | --- | --- |\n");
	for (size_t i = 0; i < v->len; i++)
		markdown_append_expectation(plan, &v->expect_result[i], out);
	strbuf_addch(out, '\n');
}
