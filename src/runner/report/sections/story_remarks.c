/* story_remarks.c - remarks on unexpected results, and on what could be misunderstood. */
#include "runner/report/sections/story.h"

#include "runner/report/sections/story_lines.h"
#include "runner/report/sections/workload_story.h"

/* Fewer records that come twice are no surprise after an outage. */
enum { REDELIVERED_SHOWN = 10 };

/* From here on waiting for a processor is more than nodes on one machine cost each other. */
#define BUSY_SHARE 0.8

/* What the expectations `lost` about a workload say. */
struct loss_limits {
	bool all_hold;
	/* One of them asks for a loss. */
	bool is_meant;
	/* -1: none */
	int64_t at_most;
};

static struct loss_limits loss_limits_of(const struct verdicts *v, const char *workload)
{
	struct loss_limits l = {.all_hold = true, .at_most = -1};

	for (size_t i = 0; i < v->len; i++) {
		const struct expect_plan *x = v->expect_result[i].expect;
		int64_t at_most = params_num(&x->params, "at_most", -1);

		if (expect_counts(x) != ANOMALY_LOST ||
		    strcmp(params_text(&x->params, "workload", workload), workload) != 0)
			continue;
		l.all_hold &= v->expect_result[i].verdict == VERDICT_PASS &&
			      !v->expect_result[i].is_accepted;
		l.is_meant |= params_num(&x->params, "at_least", 0) > 0;
		if (at_most >= 0 && (l.at_most < 0 || at_most < l.at_most))
			l.at_most = at_most;
	}
	return l;
}

struct message story_loss_remark(const struct findings *f, const struct verdicts *v,
				 const struct subject *s)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[s->workload];
	struct loss_limits l = loss_limits_of(v, w->name);

	if (!s->tally.lost || !l.all_hold)
		return MESSAGE_NONE;
	if (l.is_meant)
		return MESSAGE(REMARK_LOSS_MEANT, s->tally.lost, w->name);
	if (l.at_most < 0)
		return MESSAGE(REMARK_LOST, s->tally.lost, w->name);
	return MESSAGE(REMARK_LOSS_ALLOWED, s->tally.lost, w->name, acks_name(w->acks),
		       l.at_most);
}

/* Every node was killed by one action. */
static bool has_killed_all(const struct findings *f)
{
	const struct topology *t = &f->run->header.topology;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		size_t nodes = 0;

		for (size_t k = 0; k < a->nodes.len; k++)
			nodes += !is_aux_service(a->nodes.id[k]);
		if (a->traits & ACTION_KILLS && !a->failed && nodes >= t->len &&
		    t->len > 1)
			return true;
	}
	return false;
}

static struct message remark_redelivered(const char *workload,
					 const struct scheduled_load *load)
{
	struct message again = MESSAGE(REMARK_REDELIVERED, workload, load->redelivered);

	return load->rebalances ? MESSAGE(REMARK_REBALANCED, again, load->rebalances)
				: again;
}

/* Of requests to each broker, others may have answered. */
static struct message remark_open(const struct findings *f, const struct window *w)
{
	struct message name = message_text(
		f->run->header.plan.workloads[w->workload].name);
	struct period *periods;
	size_t n = availability_periods(f, w->workload, &periods);
	bool is_silent = n && periods[n - 1].state == AVAILABILITY_BROKER_SILENT;

	free(periods);
	return is_silent ? MESSAGE(REMARK_SILENT_AT_END, name,
				   findings_target(f, w->workload, w->partition))
			 : MESSAGE(REMARK_OUT_AT_END, name);
}

/* Those that no line of the story explains. */
static struct message remark_duplicates(const struct findings *f, const struct subject *s)
{
	if (s->tally.duplicated < REDELIVERED_SHOWN || s->ledger->duplicated_unanswered ||
	    f->run->header.plan.workloads[s->workload].idempotent)
		return MESSAGE_NONE;
	return MESSAGE(REMARK_DUPLICATES, subject_name(f, s), s->tally.duplicated);
}

struct sentences story_remarks(const struct findings *f, const struct verdicts *v)
{
	struct sentences all = {0};

	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);)
		sentences_add(&all, 0, story_loss_remark(f, v, &s));
	for (struct subject s = {0};
	     v->overall == VERDICT_PASS && subject_next_of(f, SOURCE_LEDGER, &s);)
		sentences_add(&all, 0, remark_duplicates(f, &s));
	for (struct subject s = {0}; subject_next(f, &s) && s.kind == SUBJECT_WORKLOAD;) {
		const struct scheduled_load *load = &f->workloads[s.workload].run;
		const struct window *open = subject_unended_outage(f, &s).window;

		if (load->redelivered >= REDELIVERED_SHOWN)
			sentences_add(
				&all, 0,
				remark_redelivered(
					f->run->header.plan.workloads[s.workload].name,
					load));
		if (open)
			sentences_add(&all, 0, remark_open(f, open));
	}
	if (f->user_waits.len)
		sentences_add(
			&all, 0,
			MESSAGE(REMARK_USER_WAIT,
				message_duration(findings_user_wait_ns(
					f, (struct span){f->begin_ns, f->end_ns}))));
	if (has_killed_all(f))
		sentences_add(&all, 0, MESSAGE_PLAIN(REMARK_POWER));
	if (f->instrument.contended >= BUSY_SHARE)
		sentences_add(
			&all, 0,
			MESSAGE(REMARK_BUSY,
				message_textf("%.0f", 100 * f->instrument.contended)));
	return all;
}
