/* summary.c - a run as a section of Markdown: setup, results as a paragraph, verdict, expectations. */
#include "report/ci/summary.h"

#include "base/format.h"
#include "base/str.h"
#include "report/cluster_tables.h"
#include "report/escape.h"
#include "report/sentences.h"

#include <inttypes.h>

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

/* "", or the ending of a plural. */
static const char *plural_ending(uint64_t n)
{
	return n == 1 ? "" : "s";
}

static void paragraph_append_action(const struct report_paragraph *a,
				    const struct action_finding *x)
{
	struct strbuf what = STRBUF_INIT;

	action_append(a->f, x, "nobody", &what);
	markdown_addf(a->out, "%s%s%s", strbuf_text(&what),
		      x->failed                  ? " failed"
		      : x->effective_ns == NEVER ? " had no effect that was seen"
						 : " took effect at ",
		      x->failed || x->effective_ns == NEVER
			      ? ""
			      : ELAPSED_TEXT(x->effective_ns, a->f->begin_ns));
	strbuf_release(&what);
}

static void paragraph_append_actions(const struct report_paragraph *a, int phase)
{
	const char *comma = " ";

	for (size_t i = 0; i < a->f->n_actions; i++) {
		if (a->f->actions[i].phase != phase)
			continue;
		strbuf_addstr(a->out, comma);
		paragraph_append_action(a, &a->f->actions[i]);
		comma = "; ";
	}
	if (*comma == ';')
		strbuf_addch(a->out, '.');
}

/* Had the phase before the same controller until its end? */
static bool phase_kept_controller(const struct report_paragraph *a,
				  const struct phase_finding *p)
{
	for (size_t i = 0; i < a->f->n_controllers; i++) {
		const struct controller_span *c = &a->f->controllers[i];

		if (c->from_ns < p->begin_ns && c->to_ns >= p->end_ns)
			return c->node >= 0;
	}
	return false;
}

/* "The active controller was kafka1 (epoch 4), then nobody for 2.31 s, then kafka2 (epoch 5)." */
static void paragraph_append_controllers(const struct report_paragraph *a,
					 const struct phase_finding *p)
{
	const char *comma = " The active controller was ";

	/* Without observation, a missing controller is no finding. */
	if (!a->f->observed || phase_kept_controller(a, p))
		return;
	for (size_t i = 0; i < a->f->n_controllers; i++) {
		const struct controller_span *c = &a->f->controllers[i];
		const char *name = topology_name(&a->f->run->header.topology, c->node);
		int64_t from = c->from_ns > p->begin_ns ? c->from_ns : p->begin_ns;
		int64_t to = c->to_ns < p->end_ns ? c->to_ns : p->end_ns;

		if (from >= to)
			continue;
		markdown_addf(a->out, "%s%s", comma, name ? name : "nobody");
		if (c->node < 0)
			markdown_addf(a->out, " for %s", DURATION_TEXT(to - from));
		else
			markdown_addf(a->out, " (epoch %d)", c->epoch);
		comma = ", then ";
	}
	if (*comma == ',')
		strbuf_addch(a->out, '.');
}

static void paragraph_append_workload(const struct report_paragraph *a, size_t w,
				      size_t phase)
{
	const struct workload_finding *x = &a->f->workloads[w];
	const struct phase_finding *p = &a->f->phases[phase];
	const struct scheduled_load *d = &x->phases[phase];
	struct longest l = findings_longest(x, ANY_PARTITION, p->begin_ns, p->end_ns);

	markdown_addf(a->out, "%s (%s) %s of %" PRIu64 " in time",
		      a->plan->workloads[w].name, operation_name(x->operation),
		      format_share((char[32]){0}, 32, d->served, d->due, 2), d->due);
	if (d->longest_ns <= 0)
		return;
	markdown_addf(a->out, ", out for %s", DURATION_TEXT(d->longest_ns));
	if (d->longest_bar_ns > 0)
		markdown_addf(a->out, " ± %s", DURATION_TEXT(d->longest_bar_ns));
	if (l.window)
		markdown_addf(a->out, " (%s)", reason_name(l.window->why.reason));
}

static void paragraph_append_workloads(const struct report_paragraph *a, size_t phase)
{
	const char *comma = " Served: ";

	for (size_t w = 0; w < a->plan->n_workloads; w++) {
		const struct workload_finding *x = &a->f->workloads[w];

		if (!workload_is_scheduled(x) || x->phases[phase].due == 0)
			continue;
		strbuf_addstr(a->out, comma);
		paragraph_append_workload(a, w, phase);
		comma = "; ";
	}
	if (*comma == ';')
		strbuf_addch(a->out, '.');
}

static bool phase_kept_replicas(const struct report_paragraph *a, size_t i)
{
	const struct isr_count *now = &a->f->phases[i].isr_end, *before;

	if (i == 0)
		return false;
	before = &a->f->phases[i - 1].isr_end;
	return before->in_sync == now->in_sync && before->replicas == now->replicas &&
	       before->leaderless == now->leaderless;
}

static void paragraph_append_replicas(const struct report_paragraph *a, size_t i)
{
	const struct phase_finding *p = &a->f->phases[i];
	const struct isr_count *c = &p->isr_end;

	if (!a->f->observed || !p->ended || c->replicas == 0 || phase_kept_replicas(a, i))
		return;
	markdown_addf(a->out, " At its end %zu of %zu replicas were in sync", c->in_sync,
		      c->replicas);
	if (c->leaderless)
		markdown_addf(a->out, ", and %zu partition%s had no leader",
			      c->leaderless, plural_ending(c->leaderless));
	strbuf_addch(a->out, '.');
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
	paragraph_append_actions(a, (int)i);
	paragraph_append_controllers(a, p);
	paragraph_append_workloads(a, i);
	paragraph_append_replicas(a, i);
	if (!p->ended)
		strbuf_addstr(a->out, " It was cut off.");
}

/* Rate and latency of a workload without a schedule. */
static void paragraph_append_throughput(const struct report_paragraph *a, size_t w)
{
	const struct perf_finding *b = a->f->workloads[w].perf;
	const struct workload_plan *plan = &a->plan->workloads[w];

	if (!b || b->from_ns == NEVER)
		return;
	markdown_addf(
		a->out,
		" %s wrote as fast as it could for %s: %.0f records/s (%.2f MiB/s), in its best "
		"second %.0f records/s (%.2f MiB/s)",
		plan->name, DURATION_TEXT(b->to_ns - b->from_ns), b->per_s,
		workload_mib_per_s(plan, b->per_s), b->peak_per_s,
		workload_mib_per_s(plan, b->peak_per_s));
	if (b->latency && b->latency->count)
		markdown_addf(
			a->out,
			"; latency avg %.0f ms, p50 %.0f ms, p95 %.0f ms, p99 %.0f ms, p99.9 %.0f "
			"ms, max %.0f ms",
			b->latency->sum_ns / (double)b->latency->count /
				(double)NS_PER_MS,
			hist_percentile_ms(b->latency, 5000),
			hist_percentile_ms(b->latency, 9500),
			hist_percentile_ms(b->latency, 9900),
			hist_percentile_ms(b->latency, 9990),
			hist_percentile_ms(b->latency, 10000));
	strbuf_addch(a->out, '.');
}

static void paragraph_append_reconciled(const struct report_paragraph *a,
					const struct reconciliation *s)
{
	markdown_addf(a->out,
		      " %s wrote %" PRIu64 " records: %" PRIu64 " acknowledged, %" PRIu64
		      " rejected, %" PRIu64 " of unknown fate",
		      a->plan->workloads[s->workload].name, s->produced, s->acked,
		      s->rejected, s->unknown);
	if (s->unknown)
		markdown_addf(a->out, " (%" PRIu64 " of them written)", s->unknown_found);
	markdown_addf(a->out,
		      "; **lost %" PRIu64 "**, duplicated %" PRIu64
		      ", reordered %" PRIu64,
		      s->lost, s->duplicated, s->reordered);
	if (s->unverified)
		markdown_addf(a->out, ", unverified %" PRIu64, s->unverified);
	strbuf_addch(a->out, '.');
}

void report_run_paragraph(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};
	const struct replicas_finding *r = &f->replicas;

	for (size_t i = 0; i < a.plan->n_phases; i++)
		paragraph_append_phase(&a, i);
	for (size_t w = 0; w < a.plan->n_workloads; w++)
		paragraph_append_throughput(&a, w);
	/* Left out above, where it could be taken for one that was served. */
	for (size_t w = 0; w < a.plan->n_workloads; w++)
		if (!f->workloads[w].measurable)
			markdown_addf(
				out,
				" %s is not measured: with acks=0 nothing is acknowledged.",
				a.plan->workloads[w].name);
	strbuf_addstr(out, " **Records**:");
	for (size_t i = 0; i < f->n_reconciliations; i++)
		paragraph_append_reconciled(&a, &f->reconciliations[i]);
	if (!f->settled)
		strbuf_addstr(out, " The read-back is missing or incomplete.");
	for (size_t w = 0; w < a.plan->n_workloads; w++) {
		const struct scheduled_load *d = &f->workloads[w].run;

		if (a.plan->workloads[w].kind == WORKLOAD_CONSUME &&
		    a.plan->workloads[w].group)
			markdown_addf(out,
				      " The group of %s rebalanced %" PRIu64
				      " time%s and was delivered %" PRIu64
				      " record%s again.",
				      a.plan->workloads[w].name, d->rebalances,
				      plural_ending(d->rebalances), d->redelivered,
				      plural_ending(d->redelivered));
	}
	if (r->len)
		markdown_addf(out, " Of %zu replicas %zu are identical, %zu differ.",
			      r->len, r->same, r->differ);
	strbuf_addch(out, '\n');
}

static void setup_print_nodes(const struct report_paragraph *a)
{
	const struct topology *t = &a->f->run->header.topology;
	size_t voters = topology_voters(t), brokers = topology_brokers(t);

	markdown_addf(
		a->out,
		"%zu node%s: %zu broker%s, %zu voter%s, of which %zu may be down: with more "
		"down no leader is elected, and nothing else decided.",
		t->len, plural_ending(t->len), brokers, plural_ending(brokers), voters,
		plural_ending(voters), quorum_minority(voters));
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

/* With acks=all the ISR must keep its minimum; with less the leader alone is enough. */
static void setup_print_tolerance(const struct report_paragraph *a,
				  const struct workload_plan *w,
				  const struct topic_plan *t)
{
	const char *text = params_text(&t->config, "min.insync.replicas", NULL);
	int64_t least = 1;

	if (w->acks == ACKS_ALL && (!text || !str_to_int(text, &least)))
		return; /* the setting of the cluster is unknown here */
	if (least > t->replication)
		least = t->replication;
	strbuf_addf(a->out, " (of a partition's %d replicas %lld may be down)",
		    t->replication, (long long)(t->replication - least));
}

static void setup_print_workload(const struct report_paragraph *a,
				 const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(a->plan, w->topic);

	switch (w->kind) {
	case WORKLOAD_PRODUCE:
		markdown_addf(a->out, " %s writes with acks=%s", w->name,
			      acks_name(w->acks));
		if (t)
			setup_print_tolerance(a, w, t);
		break;
	case WORKLOAD_CONSUME:
		markdown_addf(a->out, " %s reads%s", w->name,
			      w->group ? " in a group" : "");
		break;
	case WORKLOAD_REQUEST:
		markdown_addf(a->out, " %s asks every %s (%s)", w->name,
			      DURATION_TEXT(w->every_ns), operation_name(w->ask));
		break;
	}
	strbuf_addch(a->out, '.');
}

void report_setup(const struct findings *f, struct strbuf *out)
{
	struct report_paragraph a = {f, &f->run->header.plan, out};

	setup_print_nodes(&a);
	for (size_t i = 0; i < f->run->header.topology.hosts.len; i++)
		setup_print_host(&a, i);
	for (size_t i = 0; i < a.plan->n_topics; i++)
		setup_print_topic(&a, &a.plan->topics[i]);
	for (size_t i = 0; i < a.plan->n_workloads; i++)
		setup_print_workload(&a, &a.plan->workloads[i]);
	strbuf_addch(out, '\n');
}

static const char *const verdict_words[] = {[VERDICT_PASS] = "pass",
					    [VERDICT_FAIL] = "FAIL",
					    [VERDICT_INCONCLUSIVE] = "inconclusive"};

static void markdown_append_expectation(const struct plan *plan,
					const struct expect_result *j, struct strbuf *out)
{
	markdown_addf(out, "| %s | %s | %s | %s", verdict_words[j->verdict],
		      plan_scope_name(plan, j->expect->phase), j->expected.en,
		      j->observed.en);
	if (j->why.en)
		markdown_addf(out, "; inconclusive: %s \\[%s\\]", j->why.en,
			      code_text(j->code));
	strbuf_addstr(out, " |\n");
}

static void markdown_append_paragraph(struct strbuf *out, const char *title,
				      const char *text)
{
	if (text && *text)
		markdown_addf(out, "**%s** %s\n\n", title, text);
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

	markdown_addf(out, "## %s\n\n", plan->name);
	markdown_append_paragraph(out, "What is done.", plan->about);
	markdown_append_paragraph(out, "Question.", plan->question);
	strbuf_addstr(out, "**Set-up.** ");
	report_setup(f, out);
	strbuf_addstr(out, "\n**Answer.** ");
	report_run_paragraph(f, out);
	markdown_addf(out, "\n**Verdict: %s.** %s\n\n", verdict_words[v->overall],
		      v->sentence.en);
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
