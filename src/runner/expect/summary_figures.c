/* summary_figures.c - the headline figures of a run: what failed, the longest outage, and what was lost. */
#include "runner/expect/summary.h"

#include "base/mem.h"
#include "model/plan/expectation.h"
#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/analyse/workloads/availability.h"
#include "runner/expect/headline.h"

/* In a shorter phase, a running workload may have nothing due. */
#define SAT_OUT_NS (2 * NS_PER_S)

enum { OWNERS_SHOWN = 3 };

static void figure_set_not_recorded(struct figure *x, struct message why)
{
	x->state = FIGURE_NOT_RECORDED;
	x->text = MESSAGE_PLAIN(FIGURE_NOT_RECORDED);
	x->whose = why;
}

/* ---- the longest outage ---- */

/* Takes `whose`, and keeps the outage if it is longer than the one that `x` has. */
static void figure_keep_longer(struct figure *x, const struct findings *f,
			       struct subject_outage o, struct message whose)
{
	if ((double)o.ns <= x->value)
		return;
	message_append(&whose, ", ", message_at(o.from_ns - f->begin_ns));
	x->whose = o.is_open ? MESSAGE(STORY_TO_THE_END, whose) : whose;
	x->state = o.is_open || o.is_partly_seen ? FIGURE_AT_LEAST : FIGURE_MEASURED;
	x->value = (double)o.ns;
	x->bar = (double)o.bar_ns;
	x->window = o.window;
}

static void figure_take_clients(struct figure *x, const struct findings *f)
{
	struct subject s;
	struct subject_outage o = findings_longest_outage(f, &s);
	struct message whose;

	if (!o.ns)
		return;
	whose = subject_name(f, &s);
	if (o.window) {
		const struct span extent = setbacks_of_run(f, s.workload).extent;

		message_append(
			&whose, ", ",
			operation_targets(o.window->operation) == TARGETS_NODES
				? MESSAGE_PLAIN(ALL_BROKERS)
				: findings_target(f, s.workload, o.window->partition));
		o.from_ns = extent.from_ns;
		o.is_open |= extent.to_ns > f->end_ns;
	}
	figure_keep_longer(x, f, o, whose);
}

static void figure_take_ailments(struct figure *x, const struct findings *f)
{
	const struct episode_filter told = episodes_of_run(f, EPISODES_NEW,
							   health_told_ns(f));

	for (enum symptom s = 0; symptom_weight(s) == WEIGHT_OUTAGE; s++) {
		struct ailment a = ailment_of(&told, s);

		if (a.longest && !ailment_repeats_offline(&told, &a))
			figure_keep_longer(
				x, f,
				(struct subject_outage){.ns = a.ns,
							.bar_ns = a.longest->bar_ns,
							.from_ns = a.longest->from_ns,
							.is_open = a.longest->is_open},
				ailment_what(&a));
		ailment_release(&a);
	}
}

static void figure_take_partitions(struct figure *x, const struct findings *f,
				   enum partition_state state, enum partition_state worse)
{
	struct partition_sum sum = lasting_partition_sum(&f->partition_outages, state,
							 worse);

	if (sum.partitions)
		figure_keep_longer(x, f,
				   (struct subject_outage){.ns = sum.longest_ns,
							   .from_ns = sum.from_ns},
				   MESSAGE(FIGURE_PARTITIONS, sum.partitions,
					   message_of_names(&sum.topics),
					   partition_state_text(state)));
	text_list_release(&sum.topics);
}

/* Also of topics that no client uses. */
static struct figure outage_of_cluster(const struct findings *f)
{
	struct figure x = {.kind = FIGURE_OUTAGE};

	if (f->health) {
		figure_take_ailments(&x, f);
	} else {
		figure_take_partitions(&x, f, PARTITION_OFFLINE, PARTITION_STATES);
		figure_take_partitions(&x, f, PARTITION_REFUSING, PARTITION_OFFLINE);
	}
	return x;
}

/* A workload that was stopped while a fault hit the cluster would not have seen its outage. */
static bool workload_sat_out_fault(const struct findings *f, size_t workload)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];
		const struct phase_finding *p = &f->phases[a->phase];

		if (a->is_fault && a->nodes.len && p->end_ns - p->begin_ns > SAT_OUT_NS &&
		    !f->workloads[workload].phases[a->phase].due)
			return true;
	}
	return false;
}

/* "None" is said only of those whose outage would have been seen. False: the scenario has no such workload. */
static bool figure_set_no_outage(struct figure *x, const struct findings *f)
{
	struct text_list watched = {0};
	bool has_any = false;

	for (struct subject s = {0}; subject_next(f, &s) && s.kind == SUBJECT_WORKLOAD;) {
		has_any |= s.is_measured;
		if (s.is_measured && f->workloads[s.workload].run.due &&
		    !workload_sat_out_fault(f, s.workload))
			text_list_add(&watched,
				      f->run->header.plan.workloads[s.workload].name);
	}
	if (has_any && !f->run->ended) {
		figure_set_not_recorded(x, MESSAGE_PLAIN(FIGURE_CUT_OFF));
	} else if (watched.len) {
		x->text = MESSAGE_PLAIN(PAGE_NONE);
		x->whose = message_of_names(&watched);
	} else if (has_any) {
		figure_set_not_recorded(x, MESSAGE_PLAIN(STORY_NOTHING_DUE));
	}
	text_list_release(&watched);
	return has_any;
}

static bool failure_has_time(const struct expect_result *j, double ns)
{
	return j->verdict == VERDICT_FAIL && j->is_upper_limit && failure_is_time(j) &&
	       (int64_t)j->value == (int64_t)ns;
}

static bool time_has_decided(const struct verdicts *v, double ns)
{
	for (size_t i = 0; ns > 0 && i < v->len; i++)
		if (failure_has_time(&v->expect_result[i], ns))
			return true;
	return false;
}

/* If a client and the brokers have seen about the same outage, it is the client's, unless the other has decided the verdict. */
static void summary_add_outage(struct verdicts *v, const struct findings *f)
{
	struct figure client = {.kind = FIGURE_OUTAGE}, cluster = outage_of_cluster(f), x;
	bool is_clients;

	figure_take_clients(&client, f);
	is_clients =
		client_outage_covers((int64_t)(client.value + client.bar),
				     (int64_t)cluster.value) &&
		!(time_has_decided(v, cluster.value) &&
		  client_outage_covers((int64_t)cluster.value, (int64_t)client.value));
	x = is_clients ? client : cluster;
	if (x.value > 0)
		x.text = x.state == FIGURE_AT_LEAST
				 ? message_outage((int64_t)x.value, (int64_t)x.bar,
						  OUTAGE_WITH_BAR)
				 : message_outage_briefly((int64_t)x.value,
							  (int64_t)x.bar,
							  OUTAGE_WITH_BAR);
	else if (!figure_set_no_outage(&x, f))
		return;
	x.what = MESSAGE_PLAIN(PAGE_LONGEST_OUT);
	*GROW(v->summary.figures, v->summary.n_figures) = x;
}

/* ---- lost and duplicated records ---- */

/* "fire-hose (acks=1): 2 of 6248": those that have such damage, or else the first ones. */
static struct message damage_by_subject(const struct findings *f, enum damage_kind kind,
					bool has_any)
{
	struct message all = MESSAGE_NONE;
	size_t n = 0;

	for (struct subject s = {0}; subject_next(f, &s);) {
		uint64_t own = kind == DAMAGE_LOST ? s.tally.lost
						   : subject_damaged(f, &s, kind);
		struct message name;

		if (s.source == SOURCE_NONE || !s.tally.acked || (has_any && !own) ||
		    n++ >= OWNERS_SHOWN)
			continue;
		name = subject_name(f, &s);
		if (s.ledger && own && kind == DAMAGE_LOST)
			message_append(
				&name, " ",
				message_textf("(acks=%s)",
					      acks_name(f->run->header.plan
								.workloads[s.workload]
								.acks)));
		message_append(&all, ", ",
			       MESSAGE(PAGE_LOST_OF, name, own, s.tally.acked));
	}
	return n > OWNERS_SHOWN ? MESSAGE(STORY_MORE, all, n - OWNERS_SHOWN) : all;
}

/* A request that an application has lost need never have been a record. */
static enum msg_id losses_title(const struct findings *f, uint64_t lost)
{
	uint64_t requests = 0;

	for (struct subject s = {0}; subject_next_of(f, SOURCE_IDS, &s);)
		requests += s.tally.lost;
	if (lost ? !requests : !findings_have_source(f, SOURCE_IDS))
		return MSG_PAGE_LOST;
	return lost && requests == lost ? MSG_PAGE_REQUESTS_LOST : MSG_PAGE_BOTH_LOST;
}

/* Only if the capture proves it. */
static void figure_add_kafka_kept(struct figure *x, const struct findings *f)
{
	struct subject s = subject_of_capture(f);

	if (s.tally.acked && !s.tally.lost && !subject_lost_unacknowledged(&s) &&
	    !subject_doubt_code(f, &s, DAMAGE_LOST))
		message_append(&x->whose, " · ", MESSAGE(PAGE_KAFKA_KEPT, s.tally.acked));
}

static struct figure figure_of_damage(const struct findings *f, enum damage_kind kind)
{
	const uint64_t n = findings_total(f, kind, NULL);
	const enum msg_id title = kind == DAMAGE_LOST ? losses_title(f, n)
						      : MSG_FIGURE_DUPLICATED;
	struct doubt doubt = findings_total_doubt(f, kind);
	struct figure x = {
		.kind = kind == DAMAGE_LOST ? FIGURE_LOST : FIGURE_DUPLICATED,
		.state = doubt.code ? FIGURE_AT_LEAST : FIGURE_MEASURED,
		.value = (double)n,
		.what = MESSAGE_OF(title, records_owner(f, ALL_SOURCES, NULL))};

	if (!n && doubt.code) {
		figure_set_not_recorded(&x, doubt.text);
		return x;
	}
	x.text = doubt.code ? MESSAGE(AT_LEAST, n) : message_number(n);
	x.whose = damage_by_subject(f, kind, n > 0);
	if (title == MSG_PAGE_REQUESTS_LOST)
		figure_add_kafka_kept(&x, f);
	return x;
}

/* ---- what has decided a FAIL ---- */

static bool figure_is_value_of(const struct figure *x, const struct expect_result *j)
{
	if (x->kind == FIGURE_OUTAGE)
		return failure_has_time(j, x->value);
	return x->kind != FIGURE_FAILURE && x->value > 0 && j->is_upper_limit &&
	       (uint64_t)j->value == (uint64_t)x->value &&
	       expect_counts(j->expect) ==
		       (x->kind == FIGURE_LOST ? ANOMALY_LOST : ANOMALY_DUPLICATED);
}

/* A number that has failed two expectations is one figure. */
static void summary_add_failure(struct summary *s, const struct findings *f,
				const struct expect_result *j)
{
	for (struct figure *x = s->figures; x && x < s->figures + s->n_figures; x++)
		if (figure_is_value_of(x, j)) {
			x->failure = x->failure ? x->failure : j;
			return;
		}
	*GROW(s->figures, s->n_figures) = (struct figure){
		.failure = j,
		.value = j->value,
		.bar = j->bar,
		.what = j->expected,
		.text = failure_value(j),
		.whose = message_in_scope(f, j->brief.en ? j->brief : j->observed,
					  j->expect)};
}

static bool figure_comes_before(const struct figure *a, const struct figure *b)
{
	return a->failure && (!b->failure || failure_is_worse(a->failure, b->failure));
}

void summary_add_figures(struct verdicts *v, const struct findings *f)
{
	struct summary *s = &v->summary;

	summary_add_outage(v, f);
	if (findings_have_records(f)) {
		*GROW(s->figures, s->n_figures) = figure_of_damage(f, DAMAGE_LOST);
		*GROW(s->figures, s->n_figures) = figure_of_damage(f, DAMAGE_DUPLICATED);
	}
	for (size_t i = 0; i < v->len; i++)
		if (v->expect_result[i].verdict == VERDICT_FAIL)
			summary_add_failure(s, f, &v->expect_result[i]);
	for (size_t i = 1; i < s->n_figures; i++) {
		struct figure x = s->figures[i], *at = &s->figures[i];

		for (; at > s->figures && figure_comes_before(&x, at - 1); at--)
			*at = at[-1];
		*at = x;
	}
}
