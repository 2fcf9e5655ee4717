/* metrics.c - the numbers of runs that are compared, each with its error interval, and why it may be uncertain. */
#include "runner/report/compare/parts.h"

#include "base/format.h"
#include "base/mem.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/report/compare/interval.h"
#include "runner/report/sections/sentences.h"

#include <inttypes.h>
#include <math.h>

/* ---- values ---- */

static const struct value value_none;

static const struct findings *findings_of(const struct metric_scope *s)
{
	return &s->run->f;
}

static struct span scope_span(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);

	if (s->phase < 0)
		return (struct span){f->begin_ns, f->end_ns};
	return (struct span){f->phases[s->phase].begin_ns, f->phases[s->phase].end_ns};
}

/* Why nothing that was measured there counts; NULL: it does. */
static const char *scope_caveat(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);
	const struct phase_finding *p = s->phase < 0 ? NULL : &f->phases[s->phase];

	if (p ? !p->ended || p->ended_by == PHASE_END_INTERRUPTED ||
			    p->ended_by == PHASE_END_LEFT_OUT
	      : !s->run->run.ended)
		return "cut off";
	for (size_t i = 0; i < f->n_actions; i++)
		if (f->actions[i].failed && (!p || f->actions[i].phase == s->phase))
			return "an action failed";
	return NULL;
}

/* All of these take the text. */
static struct value value_between(double lo, double at, double hi, char *text,
				  const char *caveat)
{
	return (struct value){true, at, lo, hi, text, caveat, false};
}

static struct value value_exactly(double at, char *text, const char *caveat)
{
	return value_between(at, at, at, text, caveat);
}

/* A length of time that may be off by `bar`. */
static struct value value_of_length(int64_t ns, int64_t bar, const char *caveat)
{
	char *text = xstrdup(OUTAGE_TEXT(ns, bar, OUTAGE_WITH_BAR));

	return value_between((double)(ns - bar), (double)ns, (double)(ns + bar), text,
			     caveat);
}

static struct value value_of_count(uint64_t n, const char *caveat)
{
	return value_exactly((double)n, xstrdup(COUNT_TEXT(n)), caveat);
}

/* ---- the cluster, in a phase or the run ---- */

/* What the observer may be late by (docs/reference/measurement-rules.md). */
#define SEEN_LATE_NS (200 * NS_PER_MS)

static struct value controller_changes(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);
	struct span span = scope_span(s);

	if (!f->observed)
		return value_none;
	return value_of_count(findings_controller_changes(f, span.from_ns, span.to_ns),
			      scope_caveat(s));
}

/* A controller is last seen a moment before its fault is requested, or after it is over. */
#define CONTROLLER_SEEN_WITHIN_NS NS_PER_S

static bool fault_hits_node(UNUSED const struct findings *f,
			    const struct action_finding *a, const void *node,
			    UNUSED struct span *out)
{
	return a->is_fault && a->first_effective_ns != NEVER &&
	       ids_has(&a->nodes, *(const int32_t *)node);
}

/* The fault by which this controller was replaced, and when the next one was active. NULL: there is no such fault,
 * or the same controller went on. */
static const struct action_finding *failover_of(const struct findings *f,
						const struct controller_span *was,
						int64_t *out_end_ns)
{
	const struct controller_span *next = was + 1,
				     *end = f->controllers + f->n_controllers;
	struct symptom gone = {.onset = {was->to_ns, was->to_ns},
			       .earlier_ns = CONTROLLER_SEEN_WITHIN_NS,
			       .later_ns = CONTROLLER_SEEN_WITHIN_NS,
			       .reach = fault_hits_node,
			       .subject = &was->node};
	int64_t since_ns = was->from_ns;
	int action;

	while (next < end && next->node < 0)
		next++;
	if (was->node < 0 || next == end || next->epoch == was->epoch)
		return NULL;
	action = fault_behind(f, gone).action;
	*out_end_ns = next->from_ns;
	for (const struct controller_span *s = f->controllers; s < was; s++)
		if (s->node == was->node && s->epoch == was->epoch)
			since_ns = ns_min(since_ns, s->from_ns);
	return action >= 0 && f->actions[action].requested_ns >= since_ns
		       ? &f->actions[action]
		       : NULL;
}

/* The longest one in the scope. Without a successor there is no number; the number of changes shows this. */
static struct value failover(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);
	const char *caveat = scope_caveat(s);
	int64_t longest = NEVER;

	for (size_t i = 0; f->observed && i < f->n_controllers; i++) {
		int64_t end_ns;
		const struct action_finding *a = failover_of(f, &f->controllers[i],
							     &end_ns);

		if (!a || (s->phase >= 0 && a->phase != s->phase))
			continue;
		/* 0 for an orderly stop, which hands over before it is done */
		longest = ns_max(longest,
				 span_ns((struct span){a->first_effective_ns, end_ns}));
		if (end_ns > scope_span(s).to_ns)
			caveat = "it ended in a later phase";
	}
	return longest == NEVER ? value_none
				: value_of_length(longest, SEEN_LATE_NS, caveat);
}

/* An application that answers without keeping what it accepts is fast, and always there. */
static const char *ids_caveat(const struct findings *f, const struct subject *s)
{
	if (s->source != SOURCE_IDS)
		return NULL;
	if (s->tally.lost)
		return "it lost requests";
	return subject_doubt_code(f, s, DAMAGE_LOST) ? "ids not verified" : NULL;
}

/* A run that fails may be quick because it does not do its work. */
static const char *recovery_caveat(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);

	if (s->run->v.overall == VERDICT_FAIL &&
	    f->phases[s->phase].ended_by != PHASE_END_TIMEOUT)
		return "the run failed";
	if (until_is(&f->run->header.plan.phases[s->phase].until, CONDITION_SERVED))
		for (struct subject of = {0}; subject_next(f, &of);)
			if (ids_caveat(f, &of))
				return ids_caveat(f, &of);
	return scope_caveat(s);
}

/* How long a phase waited for what ends it. One that ran out of time waited longer than that. */
static struct value recovery(const struct metric_scope *s)
{
	const struct phase_finding *p;
	struct value v;

	if (s->phase < 0 || !s->run->run.header.plan.phases[s->phase].until.kind)
		return value_none;
	p = &findings_of(s)->phases[s->phase];
	if (!p->begun)
		return value_none;
	v = value_of_length(p->end_ns - p->begin_ns, SEEN_LATE_NS, recovery_caveat(s));
	if (p->ended_by == PHASE_END_TIMEOUT) {
		free(v.text);
		v.text = xasprintf("not within %s",
				   DURATION_TEXT(p->end_ns - p->begin_ns));
		v.at = v.hi = (double)INFINITY;
	}
	return v;
}

/* How busy the machine was, which explains more than any setting; the nodes themselves are part of it. */
static struct value waited(const struct metric_scope *s)
{
	double share = s->phase < 0 ? findings_of(s)->instrument.contended
				    : findings_of(s)->phases[s->phase].contended;

	if (share < 0)
		return value_none;
	return value_exactly(share, xasprintf("%.0f %% of the time", 100 * share), NULL);
}

/* Of the subjects of the kind `of`. A program that drops records stands still less, so less is not better. */
static struct value longest_stall(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);
	const char *caveat = scope_caveat(s);
	struct subject_outage longest = {.ns = -1};

	for (struct subject of = {0}; subject_next_watched(f, &of);) {
		struct subject_outage o;

		if (of.kind != s->of || !of.is_active)
			continue;
		o = subject_outage_within(f, &of, scope_span(s));
		if (o.is_partly_seen)
			caveat = "not observed";
		if (o.ns > longest.ns)
			longest = o;
	}
	return longest.ns < 0 ? value_none
			      : value_of_length(longest.ns, longest.bar_ns, caveat);
}

const struct metric phase_metrics[] = {
	{"until its condition held", SENSE_LESS, recovery, 0},
	{"changes of controller", SENSE_CHANCE, controller_changes, 0},
	{"fail-over of the controller", SENSE_LESS, failover, 0},
	{"longest stall of a topic", SENSE_NEITHER, longest_stall, SUBJECT_TOPIC},
	{"longest stall of a group", SENSE_NEITHER, longest_stall, SUBJECT_GROUP},
	{"waited for a processor", SENSE_CHANCE, waited, 0},
	{0},
};

/* ---- the run ---- */

static struct value verdict(const struct metric_scope *s)
{
	enum verdict v = s->run->v.overall;

	return value_exactly(v == VERDICT_FAIL, xstrdup(verdict_name(v)),
			     v == VERDICT_INCONCLUSIVE ? "inconclusive" : NULL);
}

static struct value differing_replicas(const struct metric_scope *s)
{
	const struct replicas_finding *r = &findings_of(s)->replicas;

	if (!r->len)
		return value_none;
	return value_exactly((double)r->differ,
			     xasprintf("%zu of %zu", r->differ, r->len),
			     r->unread && !r->differ ? "not all were compared" : NULL);
}

/* None, or some: how many it were depends on the moment at which a leader died. */
static struct value value_of_damage(uint64_t n, const char *caveat)
{
	return n ? value_between(1, (double)n, (double)INFINITY, xstrdup(COUNT_TEXT(n)),
				 NULL)
		 : value_of_count(0, caveat);
}

/* `of` is the kind of damage. */
static struct value damage_in_all(const struct metric_scope *s)
{
	const struct figure *x = summary_figure(&s->run->v.summary,
						s->of == DAMAGE_LOST ? FIGURE_LOST
								     : FIGURE_DUPLICATED);

	return value_of_damage(
		x ? (uint64_t)x->value : 0,
		x && x->state == FIGURE_MEASURED ? NULL : "not all were verified");
}

/* The rows of the workloads lack the records of captured clients. */
static struct value lost_with_capture(const struct metric_scope *s)
{
	return subject_of_capture(findings_of(s)).capture ? damage_in_all(s) : value_none;
}

const struct metric run_metrics[] = {
	{"verdict", SENSE_LESS, verdict, 0},
	{"lost in all", SENSE_LESS, lost_with_capture, DAMAGE_LOST},
	{"replicas that differ", SENSE_LESS, differing_replicas, 0},
	{0},
};

/* ---- a workload ---- */

static const struct workload_finding *workload_of(const struct metric_scope *s)
{
	return &findings_of(s)->workloads[s->workload];
}

static const struct workload_plan *metric_workload_plan(const struct metric_scope *s)
{
	return &s->run->run.header.plan.workloads[s->workload];
}

static const struct scheduled_load *demand_of(const struct metric_scope *s)
{
	const struct workload_finding *w = workload_of(s);

	return s->phase < 0 ? &w->run : &w->phases[s->phase];
}

/* ---- doubts ---- */

static struct subject metric_subject(const struct metric_scope *s)
{
	return subject_of_workload(findings_of(s), (size_t)s->workload);
}

static const char *load_caveat(const struct metric_scope *s)
{
	const struct scheduled_load *d = demand_of(s);
	struct subject of = metric_subject(s);

	if (ids_caveat(findings_of(s), &of))
		return ids_caveat(findings_of(s), &of);
	if (d->saturated > d->held_by_queue ||
	    d->worst_lag_ns > metric_workload_plan(s)->late_after_ns)
		return "the generator lagged";
	return scope_caveat(s);
}

static const char *readback_caveat(const struct metric_scope *s)
{
	return findings_of(s)->settled ? NULL : "verification incomplete";
}

/* ---- a workload in a phase or the run ---- */

/* Has it due times that were measured, and was anything due? */
static bool metric_has_scheduled_load(const struct metric_scope *s)
{
	return workload_is_scheduled(workload_of(s)) && demand_of(s)->due > 0;
}

/* The buckets of time that begin within the scope: *first, and how many. */
static size_t buckets_of(const struct metric_scope *s, size_t *first)
{
	const struct findings *f = findings_of(s);
	struct span span = scope_span(s);
	size_t n = 0;

	*first = 0;
	for (size_t i = 0; i < f->n_buckets; i++) {
		int64_t at = f->begin_ns + (int64_t)i * f->bucket_ns;

		if (at < span.from_ns)
			*first = i + 1;
		else if (at < span.to_ns)
			n++;
	}
	return n;
}

/* With what was answered late, or without. */
static struct interval share_interval(const struct metric_scope *s, uint64_t k,
				      bool with_late)
{
	size_t first, n = buckets_of(s, &first);
	struct bucket_count *b = xcalloc(n + 1, sizeof(*b));
	struct interval i;

	for (size_t x = 0; x < n; x++) {
		const struct rate *r = &workload_of(s)->rates[first + x];

		b[x] = (struct bucket_count){r->due,
					     r->served + (with_late ? r->late : 0)};
	}
	i = interval_share(k, demand_of(s)->due, b, n);
	free(b);
	return i;
}

static struct value metric_served_share(const struct metric_scope *s)
{
	const struct scheduled_load *d = demand_of(s);
	struct interval i;

	if (!metric_has_scheduled_load(s))
		return value_none;
	i = share_interval(s, d->served, false);
	return value_between(i.lo, (double)d->served / (double)d->due, i.hi,
			     xstrdup(SHARE_TEXT(d->served, d->due)), load_caveat(s));
}

/* An outage shorter than late_after is not seen. */
static struct value no_outage(const struct metric_scope *s)
{
	return value_between(0, 0, (double)metric_workload_plan(s)->late_after_ns,
			     xstrdup("none"), load_caveat(s));
}

static struct value metric_longest_outage(const struct metric_scope *s)
{
	struct subject of = metric_subject(s);
	struct subject_outage o;
	struct value v;

	if (!metric_has_scheduled_load(s))
		return value_none;
	o = subject_outage_within(findings_of(s), &of, scope_span(s));
	if (o.ns <= 0)
		return no_outage(s);
	v = value_of_length(o.ns, o.bar_ns, load_caveat(s));
	v.is_unended = s->phase == WHOLE_RUN && o.window &&
		       window_lasts_to_the_end(findings_of(s), o.window);
	if (v.is_unended) {
		free(v.text);
		v.text = xasprintf("at least %s", DURATION_TEXT(o.ns));
		v.hi = (double)INFINITY;
	}
	return v;
}

/* The latency over time, of buckets with responses. Caller frees. */
static int64_t *metric_latency_over_time(const struct metric_scope *s, unsigned permyriad,
					 size_t *out_len)
{
	size_t first, n = buckets_of(s, &first);
	int64_t *all = xcalloc(n + 1, sizeof(*all));

	*out_len = 0;
	for (size_t i = 0; i < n; i++) {
		const struct rate *r = &workload_of(s)->rates[first + i];
		int64_t ns = permyriad == 5000 ? r->p50_ns : r->p99_ns;

		if (ns >= 0)
			all[(*out_len)++] = ns;
	}
	return all;
}

static struct value metric_latency_percentile(const struct metric_scope *s,
					      const struct hist *h, unsigned permyriad,
					      const char *caveat)
{
	int64_t at = h ? hist_percentile(h, permyriad) : -1, *all;
	struct interval i;
	size_t n;

	if (at < 0)
		return value_none;
	all = metric_latency_over_time(s, permyriad, &n);
	/* A late percentile lies in an outage. The latency at other times says nothing about its error. */
	if (metric_has_scheduled_load(s) && demand_of(s)->longest_ns > 0 &&
	    at > metric_workload_plan(s)->late_after_ns)
		n = 0;
	i = interval_percentile(h, permyriad, all, n);
	free(all);
	return value_between(i.lo, (double)at, i.hi, xstrdup(DURATION_TEXT(at)), caveat);
}

static struct value metric_latency(const struct metric_scope *s)
{
	return metric_has_scheduled_load(s)
		       ? metric_latency_percentile(s, demand_of(s)->latency,
						   (unsigned)s->of, load_caveat(s))
		       : value_none;
}

/* Answered with success, in time or late. */
static struct value metric_response_rate(const struct metric_scope *s)
{
	const struct scheduled_load *d = demand_of(s);
	struct span span = scope_span(s);
	double seconds = ns_to_s(span.to_ns - span.from_ns), per_s;
	struct interval i;

	if (!metric_has_scheduled_load(s) || seconds <= 0)
		return value_none;
	i = share_interval(s, d->served + d->late, true);
	per_s = (double)(d->served + d->late) / seconds;
	return value_between(i.lo * (double)d->due / seconds, per_s,
			     i.hi * (double)d->due / seconds, xasprintf("%.1f/s", per_s),
			     load_caveat(s));
}

static const struct perf_finding *metric_perf_finding(const struct metric_scope *s)
{
	const struct perf_finding *b = workload_of(s)->perf;

	return s->phase == WHOLE_RUN && b && b->from_ns != NEVER ? b : NULL;
}

static const char *perf_caveat(const struct metric_scope *s, const struct perf_finding *b)
{
	if (b->generator_bound)
		return "the generator was the limit";
	return b->all_sent ? scope_caveat(s) : "not all was sent";
}

static struct value perf_rate(const struct metric_scope *s)
{
	const struct perf_finding *b = metric_perf_finding(s);

	return b ? value_exactly(b->per_s, xasprintf("%.0f/s", b->per_s),
				 perf_caveat(s, b))
		 : value_none;
}

static struct value perf_p99(const struct metric_scope *s)
{
	const struct perf_finding *b = metric_perf_finding(s);

	return b ? metric_latency_percentile(s, b->latency, 9900, perf_caveat(s, b))
		 : value_none;
}

const struct metric workload_metrics[] = {
	{"succeeded in time", SENSE_MORE, metric_served_share, 0},
	{"answered", SENSE_NEITHER, metric_response_rate, 0},
	{"longest outage", SENSE_LESS, metric_longest_outage, 0},
	{"p50", SENSE_LESS, metric_latency, 5000},
	{"p99", SENSE_LESS, metric_latency, 9900},
	{"as fast as it goes", SENSE_CHANCE, perf_rate, 0},
	{"p99 with a full queue", SENSE_CHANCE, perf_p99, 0},
	{0},
};

const struct series_metric series_metrics[] = {
	{MSG_SERIES_VERDICT, SERIES_DAMAGE, {NULL, SENSE_LESS, verdict, 0}},
	{MSG_SERIES_LOST, SERIES_DAMAGE, {NULL, SENSE_LESS, damage_in_all, DAMAGE_LOST}},
	{MSG_SERIES_DUPLICATED,
	 SERIES_DAMAGE,
	 {NULL, SENSE_LESS, damage_in_all, DAMAGE_DUPLICATED}},
	{MSG_SERIES_OUTAGE, SERIES_TIME, {NULL, SENSE_LESS, metric_longest_outage, 0}},
	{MSG_SERIES_P50, SERIES_TIME, {NULL, SENSE_LESS, metric_latency, 5000}},
	{MSG_SERIES_P99, SERIES_TIME, {NULL, SENSE_LESS, metric_latency, 9900}},
	{MSG_SERIES_RATE, SERIES_RATE, {NULL, SENSE_MORE, perf_rate, 0}},
	{0},
};

/* ---- settlement ---- */

static struct value metric_lost_records(const struct metric_scope *s)
{
	struct subject of = metric_subject(s);
	struct value v;

	if (of.source != SOURCE_LEDGER || !workload_of(s)->measurable)
		return value_none;
	v = value_of_damage(of.tally.lost, NULL);
	v.caveat = readback_caveat(s);
	return v;
}

/* `of` is the kind of damage. */
static struct value metric_ids(const struct metric_scope *s)
{
	const struct findings *f = findings_of(s);
	enum damage_kind kind = (enum damage_kind)s->of;
	struct subject of = metric_subject(s);

	if (of.source != SOURCE_IDS)
		return value_none;
	return value_of_damage(subject_damaged(f, &of, kind),
			       subject_doubt_code(f, &of, kind) ? "ids not verified"
								: NULL);
}

/* The member at `of` of a finding; NULL: there is none. */
static struct value metric_count(const struct metric_scope *s, const void *finding)
{
	return finding ? value_of_count(
				 *(const uint64_t *)((const char *)finding + s->of),
				 readback_caveat(s))
		       : value_none;
}

static struct value metric_records(const struct metric_scope *s)
{
	return metric_count(s, metric_subject(s).ledger);
}

static struct value metric_transactions(const struct metric_scope *s)
{
	return metric_count(s,
			    findings_transactions(findings_of(s), (size_t)s->workload));
}

static struct value metric_unknown_outcomes(const struct metric_scope *s)
{
	const struct reconciliation *x = metric_subject(s).ledger;

	return x && workload_of(s)->measurable ? value_of_count(x->tally.unknown, NULL)
					       : value_none;
}

/* How long depends on when in the interval of commits the coordinator was lost. */
static struct value metric_no_commit(const struct metric_scope *s)
{
	const struct transactions_finding *x = findings_transactions(findings_of(s),
								     (size_t)s->workload);

	if (!x)
		return value_none;
	return x->blocked_ns
		       ? value_of_length(x->blocked_ns,
					 metric_workload_plan(s)->commit_every_ns, NULL)
		       : no_outage(s);
}

#define RECORDS(member)      offsetof(struct reconciliation, member)
#define TRANSACTIONS(member) offsetof(struct transactions_finding, member)
const struct metric reconciliation_metrics[] = {
	{"acknowledged and lost", SENSE_LESS, metric_lost_records, 0},
	{"accepted and lost", SENSE_LESS, metric_ids, DAMAGE_LOST},
	{"ids duplicated", SENSE_CHANCE, metric_ids, DAMAGE_DUPLICATED},
	{"duplicated", SENSE_CHANCE, metric_records, RECORDS(tally.duplicated)},
	{"reordered", SENSE_CHANCE, metric_records, RECORDS(tally.reordered)},
	{"outcome unknown", SENSE_CHANCE, metric_unknown_outcomes, 0},
	{"transactions committed", SENSE_CHANCE, metric_transactions,
	 TRANSACTIONS(committed)},
	{"transactions aborted", SENSE_CHANCE, metric_transactions,
	 TRANSACTIONS(aborted)},
	{"transactions in doubt", SENSE_CHANCE, metric_transactions,
	 TRANSACTIONS(in_doubt)},
	{"transactions torn", SENSE_LESS, metric_transactions, TRANSACTIONS(torn)},
	{"aborted records visible", SENSE_LESS, metric_transactions,
	 TRANSACTIONS(aborted_visible)},
	{"producers fenced", SENSE_CHANCE, metric_transactions, TRANSACTIONS(fenced)},
	{"longest time without a commit", SENSE_LESS, metric_no_commit, 0},
	{0},
};
