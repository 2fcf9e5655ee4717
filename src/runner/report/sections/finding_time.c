#include "runner/report/sections/finding_time.h"

#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/history/examples.h"
#include "runner/analyse/subjects/application.h"
#include "runner/expect/headline.h"

/* From a cause to its effect. */
#define FINDING_LEAD_NS (5 * NS_PER_S)

static struct span time_before_exit(const struct exit_finding *x)
{
	return (struct span){x->at_ns - FINDING_LEAD_NS, x->at_ns + NS_PER_S};
}

static struct span time_of_client_exit(const struct findings *f,
				       const struct application_client *c)
{
	for (size_t i = 0; i < f->n_exits; i++) {
		const struct exit_finding *x = &f->exits[i];

		if (x->at_ns >= f->begin_ns &&
		    (x->program ? c->program && strcmp(x->program, c->program) == 0
				: x->node == c->service))
			return time_before_exit(x);
	}
	return (struct span){0};
}

static struct span time_of_action(const struct findings *f, const char *kind)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (strcmp(a->kind, kind) == 0)
			return (struct span){a->requested_ns,
					     ns_max(a->requested_ns, a->done_ns) +
						     FINDING_LEAD_NS};
	}
	return (struct span){0};
}

struct span problem_time(const struct findings *f, const struct application_client *c,
			 const struct client_problem *p)
{
	if (p->failure)
		return (struct span){p->failure->when.from_ns - FINDING_LEAD_NS,
				     p->failure->when.from_ns + NS_PER_S};
	if (p->kind == PROBLEM_CRASH || p->kind == PROBLEM_EXIT)
		return time_of_client_exit(f, c);
	if (p->kind == PROBLEM_POISON)
		return time_of_action(f, "poison");
	if (p->kind == PROBLEM_NOT_IDEMPOTENT)
		return time_of_action(f, "replay");
	if (p->kind == PROBLEM_IGNORES_SIGTERM)
		return time_of_action(f, "deploy");
	return problem_fails(p, ANOMALY_NO_RECOVERY) ? problem_absence(c, p)
						     : (struct span){0};
}

/* The one whose length was judged. */
static struct span time_of_outage(const struct findings *f, const struct expect_result *j,
				  struct span scope)
{
	for (struct subject s = {0}; subject_next(f, &s);) {
		struct subject_outage o = subject_outage_within(f, &s, scope);

		if (o.ns && o.ns == (int64_t)j->value)
			return o.window ? outage_span(&o.window->outage)
					: subject_outage_span(&o);
	}
	return (struct span){0};
}

static struct span time_of_first_exit(const struct findings *f, struct span scope)
{
	for (size_t i = 0; i < f->n_exits; i++)
		if (f->exits[i].at_ns >= scope.from_ns &&
		    f->exits[i].at_ns <= scope.to_ns)
			return time_before_exit(&f->exits[i]);
	return (struct span){0};
}

/* The longest one. */
static struct span time_of_partition_outage(const struct findings *f,
					    const struct expect_plan *x,
					    struct span scope)
{
	const char *topic = params_text(&x->params, "topic", NULL);
	enum partition_state state = params_get(&x->params, "refusing")
					     ? PARTITION_REFUSING
					     : PARTITION_OFFLINE;
	struct span longest = {0};

	for (size_t i = 0; i < f->partition_outages.len; i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];
		struct span s = span_within((struct span){o->from_ns, o->to_ns}, scope);

		if (o->state == state && (!topic || strcmp(topic, o->topic) == 0) &&
		    span_ns(s) > span_ns(longest))
			longest = s;
	}
	return longest;
}

/* The longest one. */
static struct span time_of_health_outage(const struct findings *f, struct span scope)
{
	struct spans all = health_outage_spans(f);
	struct span longest = {0};

	for (size_t i = 0; i < all.len; i++)
		if (span_ns(span_within(all.at[i], scope)) > span_ns(longest))
			longest = span_within(all.at[i], scope);
	free(all.at);
	return longest;
}

struct span failure_time(const struct findings *f, const struct expect_result *j)
{
	const struct expect_plan *x = j->expect;
	struct span scope = {f->begin_ns, f->end_ns}, own = {0};

	if (x->phase >= 0)
		scope = (struct span){f->phases[x->phase].begin_ns,
				      f->phases[x->phase].end_ns};
	if (expect_is(x, EXPECT_OF_OUTAGE | EXPECT_OF_STALL))
		own = time_of_outage(f, j, scope);
	else if (expect_is(x, EXPECT_OF_EXITS))
		own = time_of_first_exit(f, scope);
	else if (expect_is(x, EXPECT_OF_ALL_PARTITIONS))
		own = time_of_partition_outage(f, x, scope);
	else if (expect_is(x, EXPECT_OF_HEALTH) && f->health)
		own = time_of_health_outage(f, scope);
	return span_ns(own) || x->phase < 0 ? own : scope;
}

struct sentence verdict_evidence(const struct findings *f, const struct verdicts *v,
				 const struct sentences *findings)
{
	const struct expect_result *worst = NULL;
	struct sentence s = {0};

	for (size_t i = 0; v->overall == VERDICT_FAIL && i < v->len; i++) {
		const struct expect_result *j = &v->expect_result[i];

		if (j->verdict == VERDICT_FAIL && headline_states(v, j) &&
		    (!worst ||
		     failure_rank(j->expect->kind) < failure_rank(worst->expect->kind)))
			worst = j;
	}
	if (!worst)
		return s;
	if (findings->len && application_explains(f, worst->expect))
		return (struct sentence){.example = findings->at->example,
					 .when = findings->at->when};
	if (worst->is_upper_limit)
		s.example = expectation_example(f, worst->expect);
	s.when = failure_time(f, worst);
	return s;
}
