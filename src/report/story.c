#include "report/story.h"

#include "base/mem.h"
#include "report/cluster_story.h"
#include "report/exit_story.h"
#include "report/sentences.h"
#include "report/story_lines.h"
#include "report/workload_story.h"

#include <stdlib.h>

enum {
	OUTAGES_SHOWN = 5,
	CONTROLLERS_SHOWN = 3,
	REDELIVERED_SHOWN = 10, /* records; fewer are no surprise after an outage */
};

/* Outages that begin this close to each other, for the same reason, are one. */
#define SAME_TIME_NS (2 * NS_PER_S)

/* What is shorter than this share of the longest outage, or than this, explains nothing. */
#define WORTH_SHOWING    0.05
#define WORTH_SHOWING_NS (500 * NS_PER_MS)

/* After this long without one, the same controller is reported again. */
#define WITHOUT_SHOWN_NS NS_PER_S

struct story_line *story_add(struct story *s, int64_t at_ns, struct message what)
{
	struct story_line *line = GROW(s->lines, s->len);

	for (; line > s->lines && line[-1].at_ns > at_ns; line--)
		line[0] = line[-1];
	*line = (struct story_line){at_ns, what, {NULL, NULL, MSG_COUNT}};
	return line;
}

struct message story_nodes(const struct findings *f, const struct ids *nodes)
{
	struct message all = {NULL, NULL, MSG_COUNT};

	for (size_t i = 0; i < nodes->len && i < NAMES_SHOWN; i++)
		message_append(&all, ", ", sentence_node(f, nodes->id[i]));
	if (nodes->len > NAMES_SHOWN)
		return MESSAGE(STORY_MORE, all, message_number(nodes->len - NAMES_SHOWN));
	return all.en ? all : message_text("");
}

/* ---- outages ---- */

struct story_outage {
	const struct window *w;
	bool is_shown; /* with a longer one */
};

static int story_longest_first(const void *a, const void *b)
{
	const struct window *x = ((const struct story_outage *)a)->w,
			    *y = ((const struct story_outage *)b)->w;
	int64_t m = window_length_ns(x), n = window_length_ns(y);

	if (m != n)
		return m < n ? 1 : -1;
	if (x->from_ns != y->from_ns)
		return x->from_ns > y->from_ns ? 1 : -1;
	if (x->workload != y->workload)
		return x->workload > y->workload ? 1 : -1;
	return (x->partition > y->partition) - (x->partition < y->partition);
}

static struct story_outage *story_outages(const struct findings *f, size_t *len)
{
	struct story_outage *all = NULL;

	*len = 0;
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		for (size_t k = 0; k < f->workloads[i].n_windows; k++)
			*GROW(all, *len) = (struct story_outage){
				.w = &f->workloads[i].windows[k]};
	if (*len)
		qsort(all, *len, sizeof(*all), story_longest_first);
	return all;
}

static bool story_outages_are_alike(const struct findings *f, const struct window *a,
				    const struct window *b)
{
	int64_t apart = window_start_ns(a) - window_start_ns(b);

	return windows_share_reason(a, b) && apart <= SAME_TIME_NS &&
	       apart >= -SAME_TIME_NS &&
	       window_is_silent_broker(f, a) == window_is_silent_broker(f, b);
}

/* Who was affected, and the windows of the workload with the longest outage. */
struct story_affected {
	struct message names;
	struct outage_sum sum;
	/* The longest time within one of the windows in which its whole workload was unavailable. */
	int64_t total_ns;
	size_t total_of;
};

static struct story_affected story_collect_alike(const struct findings *f,
						 struct story_outage *all, size_t len,
						 const struct window *longest)
{
	struct story_affected out = {.names = MESSAGE_NONE};
	const struct span run = {f->begin_ns, f->end_ns};
	struct ids seen = {0};

	for (size_t i = 0; i < len; i++) {
		const struct window *w = all[i].w;

		if (all[i].is_shown || !story_outages_are_alike(f, w, longest))
			continue;
		all[i].is_shown = true;
		if (window_total_ns(f, w, run) > out.total_ns) {
			out.total_ns = window_total_ns(f, w, run);
			out.total_of = w->workload;
		}
		if (w->workload == longest->workload)
			outage_sum_add(&out.sum, w);
		if (ids_has(&seen, (int32_t)w->workload))
			continue;
		ids_add(&seen, (int32_t)w->workload);
		if (seen.len <= NAMES_SHOWN)
			message_append(
				&out.names, ", ",
				message_text(
					f->run->header.plan.workloads[w->workload].name));
	}
	if (seen.len > NAMES_SHOWN)
		out.names = MESSAGE(STORY_MORE, out.names,
				    message_number(seen.len - NAMES_SHOWN));
	ids_release(&seen);
	return out;
}

/* The length is uncertain, for example because a consumer had nothing to read for long. Then only the maximum is shown. */
static bool story_outage_is_vague(const struct window *w)
{
	return length_is_vague(window_length_ns(w), window_bar_ns(w));
}

/* The start of an outage has an error bar; the action that caused it comes first. */
static int64_t story_outage_begin_ns(const struct findings *f, const struct window *w)
{
	bool vague = story_outage_is_vague(w);
	int64_t start = vague ? w->from_ns : window_start_ns(w), asked = start;
	int64_t latest = vague ? start + SAME_TIME_NS : window_end_ns(w);

	if (w->attribution.cause >= 0)
		asked = f->actions[w->attribution.cause].requested_ns;
	return asked > start && asked < latest ? asked : start;
}

/* Within the run, as in the verdict and in the timeline. */
static struct message story_outage_length(const struct findings *f,
					  const struct window *w)
{
	int64_t past_ns = window_end_ns(w) - f->end_ns;

	if (story_outage_is_vague(w))
		return MESSAGE(STORY_AT_MOST, message_duration(w->to_ns - w->from_ns));
	return message_duration(window_length_ns(w) - (past_ns > 0 ? past_ns : 0));
}

/* The main reason with its first fact, and what else took a good part of the outage, such as clients that came back
 * late. How long there was no controller has lines of its own. */
static struct message story_outage_why(const struct window *w)
{
	struct message why = sentence_reason(w->why.reason);
	int64_t least = window_length_ns(w) / 5;

	least = least < NS_PER_S ? NS_PER_S : least;
	if (w->why.n_evidence)
		why = MESSAGE(STORY_WHY, why, message_copy(&w->why.evidence[0]));
	for (unsigned r = 0; r < REASON_COUNT && !story_outage_is_vague(w); r++)
		if (r != w->why.reason && r != REASON_NO_QUORUM && w->why.ns[r] >= least)
			why = MESSAGE(STORY_ALSO, why, sentence_reason((enum reason)r),
				      message_duration(w->why.ns[r]));
	return why;
}

/* Takes what `who` has. */
static void story_add_outage(struct story *s, const struct findings *f,
			     const struct window *w, struct story_affected *who)
{
	size_t n_out = who->sum.targets.len,
	       n_all = f->workloads[w->workload].n_partitions;
	struct message length = story_outage_length(f, w), what;

	if (window_is_silent_broker(f, w))
		what = MESSAGE(
			STORY_WHY, who->names,
			sentence_silence(
				sentence_targets(f, &who->sum, NAMES_SHOWN), length,
				who->total_ns,
				f->run->header.plan.workloads[who->total_of].name));
	else if (operation_targets(w->operation) == TARGETS_PARTITIONS && n_out < n_all)
		what = MESSAGE(STORY_OUTAGE, who->names, length,
			       MESSAGE(STORY_PARTS, message_number(n_out),
				       message_number(n_all)));
	else
		what = MESSAGE(STORY_OUTAGE, who->names, length, message_text(""));
	if (w->open || window_end_ns(w) > f->end_ns)
		what = MESSAGE(STORY_TO_THE_END, what);
	story_add(s, story_outage_begin_ns(f, w), what)->why = story_outage_why(w);
	ids_release(&who->sum.targets);
}

static void story_add_outages(struct story *s, const struct findings *f)
{
	size_t len, n_shown = 0;
	struct story_outage *all = story_outages(f, &len);
	int64_t least =
		len ? (int64_t)(WORTH_SHOWING * (double)window_length_ns(all[0].w)) : 0;

	least = least < WORTH_SHOWING_NS ? WORTH_SHOWING_NS : least;
	for (size_t i = 0; i < len && window_length_ns(all[i].w) >= least; i++) {
		struct story_affected who;

		if (all[i].is_shown)
			continue;
		if (n_shown++ >= OUTAGES_SHOWN) {
			s->left_out++;
			continue;
		}
		who = story_collect_alike(f, all, len, all[i].w);
		story_add_outage(s, f, all[i].w, &who);
	}
	free(all);
}

/* ---- the cluster ---- */

static void story_add_controllers(struct story *s, const struct findings *f)
{
	int32_t last = f->n_controllers ? f->controllers[0].node : -1;
	int64_t without_ns = 0;
	size_t n_shown = 0;

	for (size_t i = 1; i < f->n_controllers && n_shown < CONTROLLERS_SHOWN; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->node < 0) {
			without_ns = c->to_ns - c->from_ns;
			continue;
		}
		if (c->node != last || without_ns >= WITHOUT_SHOWN_NS) {
			(void)story_add(s, c->from_ns,
					without_ns ? MESSAGE(STORY_CONTROLLER_AFTER,
							     sentence_node(f, c->node),
							     message_duration(without_ns))
						   : MESSAGE(STORY_CONTROLLER,
							     sentence_node(f, c->node)));
			n_shown++;
		}
		last = c->node;
		without_ns = 0;
	}
	for (size_t i = 0; i < f->n_stale_controllers && n_shown < CONTROLLERS_SHOWN;
	     i++, n_shown++) {
		const struct stale_controller *c = &f->stale_controllers[i];

		(void)story_add(s, c->from_ns,
				MESSAGE(STORY_STALE, sentence_node(f, c->node),
					message_duration(c->to_ns - c->from_ns)));
	}
}

/* When the last replica had caught up for good; NEVER: all were in sync all the time, or not at the end. */
static int64_t story_in_sync_ns(const struct findings *f)
{
	int64_t last = NEVER;

	for (size_t t = 0; t < f->run->header.plan.n_topics; t++) {
		bool is_full;
		int64_t since = topic_in_sync_since_ns(&f->topics[t], INT64_MAX,
						       &is_full);

		if (!is_full)
			return NEVER;
		if (since != NEVER && (last == NEVER || since > last))
			last = since;
	}
	return last;
}

void story_make(struct story *s, const struct findings *f)
{
	int64_t in_sync_ns = f->observed ? story_in_sync_ns(f) : NEVER;

	*s = (struct story){0};
	story_add_actions(s, f);
	for (const struct exit_finding *x = NULL; (x = exit_next_first(f, x));)
		story_add(s, x->at_ns, sentence_exit(f, x, false))->why =
			sentence_exit_cause(x);
	story_add_outages(s, f);
	if (f->observed)
		story_add_controllers(s, f);
	if (in_sync_ns != NEVER && in_sync_ns < f->end_ns)
		(void)story_add(s, in_sync_ns, MESSAGE_PLAIN(STORY_IN_SYNC));
}

void story_release(struct story *s)
{
	for (size_t i = 0; i < s->len; i++) {
		message_release(&s->lines[i].what);
		message_release(&s->lines[i].why);
	}
	free(s->lines);
	*s = (struct story){0};
}

/* ---- remarks ---- */

/* From here on waiting for a processor is more than nodes on one machine cost each other. */
#define BUSY_SHARE 0.8

static bool is_lost_expected(const struct findings *f, const struct verdicts *v,
			     size_t workload)
{
	for (size_t i = 0; i < v->len; i++) {
		const struct expect_plan *x = v->expect_result[i].expect;
		const char *name = params_text(&x->params, "workload", NULL);

		if (strcmp(x->kind, "lost") == 0 &&
		    (!name ||
		     strcmp(name, f->run->header.plan.workloads[workload].name) == 0))
			return true;
	}
	return false;
}

/* Every node was killed by one action. */
static bool has_killed_all(const struct findings *f)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (strcmp(f->actions[i].kind, "kill") == 0 && !f->actions[i].failed &&
		    f->actions[i].nodes.len >= f->run->header.topology.len &&
		    f->run->header.topology.len > 1)
			return true;
	return false;
}

static struct message remark_redelivered(const char *workload,
					 const struct scheduled_load *load)
{
	struct message again = MESSAGE(REMARK_REDELIVERED, message_text(workload),
				       message_number(load->redelivered));

	return load->rebalances ? MESSAGE(REMARK_REBALANCED, again,
					  message_number(load->rebalances))
				: again;
}

static void remark_workloads(const struct findings *f, struct message **out, size_t *len)
{
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++) {
		const struct workload_finding *w = &f->workloads[i];
		bool open = false;

		for (size_t k = 0; k < w->n_windows && !open; k++)
			open = w->windows[k].open;
		if (w->run.redelivered >= REDELIVERED_SHOWN)
			*GROW(*out, *len) = remark_redelivered(
				f->run->header.plan.workloads[i].name, &w->run);
		if (open)
			*GROW(*out, *len) = MESSAGE(
				REMARK_OUT_AT_END,
				message_text(f->run->header.plan.workloads[i].name));
	}
}

size_t story_remarks(const struct findings *f, const struct verdicts *v,
		     struct message **out)
{
	size_t len = 0;

	*out = NULL;
	for (size_t i = 0; i < f->n_reconciliations; i++) {
		const struct reconciliation *r = &f->reconciliations[i];

		if (r->lost && !is_lost_expected(f, v, r->workload))
			*GROW(*out, len) = MESSAGE(
				REMARK_LOST, message_number(r->lost),
				message_text(
					f->run->header.plan.workloads[r->workload].name));
	}
	remark_workloads(f, out, &len);
	if (has_killed_all(f))
		*GROW(*out, len) = MESSAGE_PLAIN(REMARK_POWER);
	if (f->instrument.contended >= BUSY_SHARE)
		*GROW(*out, len) = MESSAGE(
			REMARK_BUSY,
			message_textf("%.0f", 100 * f->instrument.contended));
	return len;
}
