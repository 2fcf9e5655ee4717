/*
 * asked_section.c - the figures that the last screen has only if the scenario asks for them, by an expectation or by a
 * word in a question. The other formats have them in their tables.
 */
#include "base/format.h"
#include "base/str.h"
#include "runner/analyse/common/lag.h"
#include "runner/report/sections/section_list.h"

#include <inttypes.h>

enum asked_figure { ASKED_REBALANCES, ASKED_LAG, ASKED_LATENCY, ASKED_SHARE, ASKED_ISR };

static bool question_is_about(const char *question, enum asked_figure figure)
{
	static const char *const words[][3] = {
		[ASKED_REBALANCES] = {"rebalanc", "ребаланс"},
		[ASKED_LAG] = {" lag", "behind", "отста"},
		[ASKED_LATENCY] = {"latenc", "задержк"},
		[ASKED_SHARE] = {"share of", "percent", "доля"},
		[ASKED_ISR] = {" ISR", "in-sync replica"},
	};

	for (size_t i = 0; i < ARRAY_LEN(*words) && words[figure][i]; i++)
		if (str_mentions(question, words[figure][i]))
			return true;
	return false;
}

static bool plan_asks_about(const struct plan *plan, enum asked_figure figure)
{
	for (size_t i = 0; i < plan->n_questions; i++)
		if (question_is_about(plan->questions[i].ask, figure))
			return true;
	return question_is_about(plan->question, figure);
}

/* The first one about the workload that has this trait or counts this anomaly; or NULL. The check of the load before the
 * first fault is left out. */
static const struct expect_plan *workload_expectation(const struct findings *f,
						      size_t workload, unsigned trait,
						      enum anomaly counts)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < plan->n_expects; i++) {
		const struct expect_plan *x = &plan->expects[i];

		if ((trait ? expect_is(x, trait) : expect_counts(x) == counts) &&
		    expectation_is_about(f, x, workload) &&
		    (x->phase < 0 ||
		     (f->phases[x->phase].begun && !plan_is_baseline(plan, x->phase))))
			return x;
	}
	return NULL;
}

/* `x` NULL: of the whole run. */
static const struct scheduled_load *load_in_scope(const struct workload_finding *w,
						  const struct expect_plan *x)
{
	return x && x->phase >= 0 ? &w->phases[x->phase] : &w->run;
}

static void asked_append_scope(const struct plan *plan, const struct expect_plan *x,
			       struct strbuf *out)
{
	if (x && x->phase >= 0)
		strbuf_addf(out, " in '%s'", plan->phases[x->phase].name);
}

static void asked_append_group(const struct findings *f, size_t i, struct strbuf *out)
{
	const struct plan *plan = &f->run->header.plan;
	const struct expect_plan *x = workload_expectation(f, i, EXPECT_OF_REBALANCES,
							   ANOMALY_NONE);
	const struct workload_finding *w = &f->workloads[i];
	uint64_t n = load_in_scope(w, x)->rebalances;
	bool is_asked = plan->workloads[i].group &&
			(x || plan_asks_about(plan, ASKED_REBALANCES));

	if (is_asked) {
		strbuf_addf(out, ", %" PRIu64 " rebalance%s", n, plural_ending(n));
		asked_append_scope(plan, x, out);
		if (n != w->run.rebalances)
			strbuf_addf(out, ", %" PRIu64 " in all", w->run.rebalances);
	}
	if (is_asked || workload_expectation(f, i, 0, ANOMALY_REDELIVERED))
		strbuf_addf(out, ", %" PRIu64 " redelivered", w->run.redelivered);
	if (workload_expectation(f, i, EXPECT_OF_LAG, ANOMALY_NONE) ||
	    plan_asks_about(plan, ASKED_LAG)) {
		struct consumer_lag lag = findings_lag(f, i, f->begin_ns, f->end_ns);

		strbuf_addf(out,
			    ", lag up to %" PRIu64 " record%s and %s, %" PRIu64
			    " at the end",
			    lag.records, plural_ending(lag.records),
			    DURATION_TEXT(lag.ns), lag.end_records);
	}
}

static void asked_append_service(const struct findings *f, size_t i, struct strbuf *out)
{
	const struct plan *plan = &f->run->header.plan;
	const struct expect_plan *latency = workload_expectation(f, i, EXPECT_OF_LATENCY,
								 ANOMALY_NONE);
	const struct expect_plan *x =
		latency ? latency
			: workload_expectation(f, i, EXPECT_OF_SHARE, ANOMALY_NONE);
	const struct scheduled_load *d = load_in_scope(&f->workloads[i], x);
	uint64_t permille = d->due ? 1000 * d->served / d->due : 0;
	bool wants_latency = latency || plan_asks_about(plan, ASKED_LATENCY);
	const struct hist *h = latency && params_num(&latency->params, "end_to_end", 0)
				       ? d->end_to_end
				       : d->latency;
	/* The timeline shows all and nothing. */
	bool wants_share = plan_asks_about(plan, ASKED_SHARE) ||
			   (x && d->served && d->served < d->due);

	if (!d->due || (!wants_latency && !wants_share))
		return;
	strbuf_addf(out, ", %.1f %% in time", (double)permille / 10);
	if (wants_latency && h && h->count)
		strbuf_addf(out, ", latency p50 %s, p99 %s, max %s",
			    DURATION_TEXT(hist_percentile(h, 5000)),
			    DURATION_TEXT(hist_percentile(h, 9900)),
			    DURATION_TEXT(hist_percentile(h, 10000)));
	asked_append_scope(plan, x, out);
}

static bool plan_asks_about_isr(const struct plan *plan)
{
	return plan_expectation(plan, EXPECT_OF_ISR_CHANGES) ||
	       plan_asks_about(plan, ASKED_ISR);
}

void section_asked(const struct report *r)
{
	enum { WORKLOADS_SHOWN = 3 };
	struct strbuf all = STRBUF_INIT;
	const struct findings *f = r->f;
	const struct plan *plan = &f->run->header.plan;

	if (r->detail != DETAIL_SCREEN || f->overloaded || f->end_ns <= f->begin_ns)
		return;
	for (size_t i = 0, shown = 0; i < plan->n_workloads && shown < WORKLOADS_SHOWN;
	     i++) {
		struct strbuf line = STRBUF_INIT;

		if (f->workloads[i].perf || !f->workloads[i].measurable ||
		    !f->workloads[i].run.due)
			continue;
		asked_append_service(f, i, &line);
		if (plan->workloads[i].kind == WORKLOAD_CONSUME)
			asked_append_group(f, i, &line);
		if (line.len)
			strbuf_addf(&all, "%s%s:%s", all.len ? "; " : "",
				    plan->workloads[i].name, line.buf + 1);
		shown += line.len > 0;
		strbuf_release(&line);
	}
	if (all.len)
		(void)tree_add(r->tree, BLOCK_PARAGRAPH, "%s", all.buf);
	strbuf_release(&all);
	if (f->observed && plan_asks_about_isr(plan))
		report_add_paragraph(
			r,
			MESSAGE(ISR_CHANGES,
				changes_count_isr(&f->changes, NULL,
						  (struct span){f->begin_ns, f->end_ns})),
			STYLE_NONE);
}
