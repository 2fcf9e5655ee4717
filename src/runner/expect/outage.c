/* outage - the longest outage of a single partition. */
#include "base/mem.h"
#include "model/plan/action.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/expect/busy.h"
#include "runner/expect/fields.h"

static struct longest outage_in_full(const struct evaluation *j, const struct longest *l)
{
	return outage_whole(j->f, l, (struct span){j->from_ns, j->to_ns},
			    evaluation_partition(j));
}

static struct message outage_format_longest(const struct evaluation *j,
					    const struct target *t,
					    const struct longest *l)
{
	struct longest whole;
	int64_t start;

	if (!l->window)
		return MESSAGE(NO_OUTAGE, t->plan->name);
	start = outage_start_ns(&l->window->outage);
	whole = outage_in_full(j, l);
	return MESSAGE(OUTAGE, message_outage_part(l, &whole), t->plan->name,
		       findings_target(j->f, t->workload, l->window->partition),
		       evaluation_when(j, start > j->from_ns ? start : j->from_ns));
}

/* Would an outage of that length have been seen, or is one that was not there missed? */
static struct caveat *outage_find_sparse_load(const struct evaluation *j,
					      const struct target *t, int64_t limit_ns,
					      bool at_most)
{
	int64_t spacing = evaluation_spacing_ns(j, t);

	if (!at_most)
		return evaluation_sparse_load(
			j, t, limit_ns / 4 < DENSE_NS ? limit_ns / 4 : DENSE_NS);
	if (spacing > DENSE_NS && spacing > limit_ns)
		return caveat_new(CODE_THIN_DEMAND,
				  MESSAGE(SPARSE_FOR_LIMIT, t->plan->name,
					  message_duration(spacing)));
	return NULL;
}

/* A generator that sent late moves the edges of a window by its lag, and no further: an outage that is longer
 * than the limit all the same is certain. */
static void outage_widen_by_lag(struct measured_value *r, const struct target *t)
{
	double bar = r->bar + (double)t->scheduled_load->worst_lag_ns;

	if (!r->caveat || r->caveat->code != CODE_GENERATOR_LAGGED || !r->at_most ||
	    r->value - r->limit <= bar)
		return;
	caveat_free(r->caveat);
	r->caveat = NULL;
	r->bar = bar;
}

/* How long an outage is that was going on at the end, nobody knows: the next phase or the healing may have ended it. */
static struct caveat *outage_find_unfinished(const struct evaluation *j,
					     const struct target *t, int64_t to_ns,
					     int64_t limit_ns)
{
	int32_t only = evaluation_partition(j);

	for (size_t i = 0; i < t->finding->n_windows; i++) {
		const struct window *w = &t->finding->windows[i];
		int64_t start = outage_start_ns(&w->outage),
			end = outage_end_ns(&w->outage);

		if ((only != ANY_PARTITION && only != w->partition) ||
		    start < j->from_ns || to_ns - start <= t->plan->late_after_ns ||
		    w->outage.to_ns < to_ns)
			continue;
		if (w->outage.open || end - start > limit_ns ||
		    (to_ns == j->f->end_ns && evaluation_nodes_down(j, ANY_ROLE, to_ns)))
			return caveat_new(CODE_PHASE_UNFINISHED,
					  MESSAGE(OUTAGE_OUTLASTS, t->plan->name,
						  evaluation_when(j, start)));
	}
	return NULL;
}

/* An outage that the first fault caused is not one of the phase before it. */
static int64_t outage_scope_end_ns(const struct evaluation *j, const struct target *t)
{
	return t->scheduled_load->hit_by_action ? t->scheduled_load->first_hit_ns
						: j->to_ns;
}

/* By how much --step has put off the last repair within an outage. One that ends by itself is not longer for waiting. */
static int64_t outage_put_off_ns(const struct findings *f, struct span s)
{
	int64_t repaired_ns = s.from_ns;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if ((action_effect(a->kind) == ACTION_BRINGS_BACK ||
		     a->traits & ACTION_CONFIGURES_TOPIC) &&
		    !a->failed && a->requested_ns != NEVER && a->requested_ns < s.to_ns)
			repaired_ns = ns_max(repaired_ns, a->requested_ns);
	}
	return findings_user_wait_ns(f, (struct span){s.from_ns, repaired_ns});
}

static struct longest outage_find_longest(const struct evaluation *j,
					  const struct target *t, int64_t to_ns)
{
	struct longest most = {0};

	if (!findings_user_wait_ns(j->f, (struct span){j->from_ns, to_ns}))
		return findings_longest(t->finding, evaluation_partition(j), j->from_ns,
					to_ns);
	for (size_t i = 0; i < t->finding->n_windows; i++) {
		struct workload_finding one = {.windows = &t->finding->windows[i],
					       .n_windows = 1};
		struct longest l = findings_longest(&one, evaluation_partition(j),
						    j->from_ns, to_ns);

		/* A record that was due shortly before the repair can still be in time. */
		l.ns -= outage_put_off_ns(
			j->f, (struct span){outage_start_ns(&one.windows->outage),
					    outage_end_ns(&one.windows->outage) +
						    t->plan->late_after_ns});
		if (l.ns > most.ns)
			most = l;
	}
	return most;
}

/* Does a limit lie within the time in which no request could show that the longest outages were over? */
static struct caveat *outage_find_hidden_end(const struct evaluation *j,
					     const struct target *t, int64_t to_ns,
					     int64_t limit_ns)
{
	int64_t hidden_ns = 0;

	for (size_t i = 0; i < t->finding->n_windows; i++) {
		struct window *w = &t->finding->windows[i];
		struct workload_finding one = {.windows = w, .n_windows = 1};
		int32_t only = evaluation_partition(j);
		int64_t seen_ns = ns_min(to_ns, outage_end_ns(&w->outage) - w->hidden_ns);

		if (findings_longest(&one, only, j->from_ns, to_ns).ns < limit_ns)
			continue;
		if (!w->hidden_ns ||
		    findings_longest(&one, only, j->from_ns, seen_ns).ns > limit_ns)
			return NULL;
		hidden_ns = ns_max(hidden_ns, w->hidden_ns);
	}
	return hidden_ns ? caveat_new(CODE_THIN_DEMAND,
				      MESSAGE(RECOVERY_HIDDEN, t->plan->name,
					      message_duration(hidden_ns)))
			 : NULL;
}

/* Only the part within a phase is judged. Reports tell the whole outage, by the partition that was out longest. */
static struct message outage_brief(const struct evaluation *j, const struct target *t,
				   const struct longest *l)
{
	const struct longest whole = outage_in_full(j, l);
	struct message length = message_outage(l->ns, l->bar_ns, OUTAGE_IN_PROSE);

	if (j->x->phase < 0 ||
	    strcmp(DURATION_TEXT(whole.ns), DURATION_TEXT(l->ns)) == 0 ||
	    findings_user_wait_ns(j->f, (struct span){j->from_ns, j->to_ns}))
		return MESSAGE(FAILED_OUTAGE, t->plan->name, length);
	return MESSAGE(FAILED_OUTAGE_PART, t->plan->name,
		       message_outage(whole.ns, whole.bar_ns, OUTAGE_IN_PROSE), length);
}

static void outage_check_limit(struct evaluation *j, const struct target *t,
			       const char *limit, bool at_most)
{
	int64_t to_ns = outage_scope_end_ns(j, t);
	struct longest l = outage_find_longest(j, t, to_ns);
	int64_t limit_ns = evaluation_num(j, limit);
	struct measured_value r = {.value = (double)l.ns,
				   .bar = (double)l.bar_ns,
				   .limit = (double)limit_ns,
				   .at_most = at_most,
				   .observed = outage_format_longest(j, t, &l),
				   .caveat = evaluation_target_caveat(j, t)};

	if (l.window)
		r.brief = outage_brief(j, t, &l);
	outage_widen_by_lag(&r, t);
	if (!r.caveat && !(at_most && r.value > r.limit))
		r.caveat = outage_find_sparse_load(j, t, limit_ns, at_most);
	if (at_most && measured_value_passes(&r))
		r.caveat = evaluation_dead_client_caveat(j, t);
	if (at_most && measured_value_passes(&r))
		r.caveat = outage_find_unfinished(j, t, to_ns, limit_ns);
	if (at_most && measured_value_fails(&r))
		r.caveat = busy_outage_caveat(j, t, limit_ns);
	if (at_most ? measured_value_fails(&r) : measured_value_passes(&r))
		r.caveat = outage_find_hidden_end(j, t, to_ns, limit_ns);
	evaluation_add(j, &r);
}

/* The same without the outages that only a canary had. The caller frees its windows. */
static struct workload_finding outage_without_canary(const struct evaluation *j,
						     const struct target *t)
{
	struct workload_finding w = *t->finding;

	w.windows = xcalloc(w.n_windows + 1, sizeof(*w.windows));
	w.n_windows = 0;
	for (size_t i = 0; i < t->finding->n_windows; i++) {
		const struct window *x = &t->finding->windows[i];

		if (!canary_explains(j->f, t->plan->topic, x->partition,
				     outage_span(&x->outage)))
			w.windows[w.n_windows++] = *x;
	}
	return w;
}

static struct message outage_seconds(int64_t ns)
{
	return message_units("%.2f s", ns_to_s(ns));
}

static void evaluate_outage(struct evaluation *j, struct message *expected)
{
	bool most = evaluation_has(j, "at_most"), least = evaluation_has(j, "at_least");
	struct target t[TARGETS];
	size_t n = evaluation_targets(j, t, TARGETS);

	*expected = MESSAGE(
		EXPECT_OUTAGE,
		most && least ? MESSAGE(AT_MOST_AT_LEAST,
					outage_seconds(evaluation_num(j, "at_most")),
					outage_seconds(evaluation_num(j, "at_least")))
			      : evaluation_limits(j, outage_seconds),
		evaluation_subject(j));
	for (size_t i = 0; i < n; i++) {
		struct workload_finding judged = outage_without_canary(j, &t[i]);

		t[i].finding = &judged;
		if (most)
			outage_check_limit(j, &t[i], "at_most", true);
		if (least)
			outage_check_limit(j, &t[i], "at_least", false);
		free(judged.windows);
	}
}

static const struct field outage_fields[] = {
	FIELD_OPERATION,
	FIELD_WORKLOAD,
	{"partition", FIELD_INT, 0, NULL, NULL,
	 "only this partition of the workload's topic"},
	FIELD_NODE,
	{"at_most", FIELD_DURATION, 0, NULL, NULL,
	 "upper limit for the longest outage of any partition"},
	{"at_least", FIELD_DURATION, 0, NULL, NULL,
	 "lower limit for the longest outage; checks that the cluster was unavailable"},
	FIELD_END,
};

static const struct expect_row outage_expectation = {
	.name = "outage",
	.order = 20,
	.traits = EXPECT_OF_SERVICE | EXPECT_NEEDS_SCHEDULE | EXPECT_OF_OUTAGE,
	.harm = HARM_OUTAGE,
	.bound = BOUND_TIME,
	.help = "longest time in which a partition was unavailable",
	.scope = EXPECT_ANYWHERE,
	.fields = outage_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "outage: {operation: produce, at_most: 5s}",
	.outage_limits = "at_most",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_OUTAGES,
	.evaluate = evaluate_outage,
};
EXPECT_REGISTER(outage_expectation)
