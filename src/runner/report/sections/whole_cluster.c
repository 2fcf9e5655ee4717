#include "runner/report/sections/whole_cluster.h"

#include "runner/analyse/cluster/ailments.h"
#include "runner/analyse/cluster/review_text.h"
#include "runner/report/sections/time_of_day.h"

/* ---- partitions ---- */

/* A short report gives an outage one length, the client's. */
static struct message partition_sum_brief(const struct findings *f,
					  const struct partition_sum *sum,
					  enum partition_state state)
{
	const struct span span = {sum->from_ns, sum->to_ns};

	for (struct subject s = {0}; subject_next(f, &s) && s.kind == SUBJECT_WORKLOAD;) {
		int64_t ns = subject_outage_within(f, &s, span).ns;

		if (client_outage_covers(ns, span_ns(span)))
			return MESSAGE(PARTITIONS_OUT_DURING, sum->partitions,
				       partition_state_text(state), subject_name(f, &s),
				       message_of_names(&sum->topics));
	}
	return partition_sum_text(sum, state, f->begin_ns);
}

static struct message partitions_that_stayed(const struct findings *f,
					     enum partition_state state,
					     enum partition_state worse, bool is_brief)
{
	struct partition_sum sum = lasting_partition_sum(&f->partition_outages, state,
							 worse);
	struct message text = MESSAGE_NONE;

	if (sum.partitions)
		text = is_brief ? partition_sum_brief(f, &sum, state)
				: partition_sum_text(&sum, state, f->begin_ns);
	text_list_release(&sum.topics);
	return text;
}

int64_t longest_failover_ns(const struct findings *f)
{
	int64_t longest_ns = 0;

	for (size_t i = 0; i < f->partition_outages.len; i++) {
		const struct partition_outage *o = &f->partition_outages.at[i];

		if (o->state == PARTITION_REFUSING && !o->is_lasting &&
		    o->to_ns - o->from_ns > longest_ns)
			longest_ns = o->to_ns - o->from_ns;
	}
	return longest_ns;
}

static struct sentences story_health(const struct findings *f)
{
	const struct topology *t = &f->run->header.topology;
	const int64_t limit_ns = health_limit_ns(plan_health(&f->run->header.plan));
	struct sentences all = {0};

	sentences_add(&all, 0, health_start_text(f->health, t));
	sentences_add(&all, 0, health_fragile_text(f->health, t));
	for (enum symptom s = 0; symptom_weight(s) != WEIGHT_NOTE; s++) {
		const struct episode_filter which = episodes_of_run(
			f,
			symptom_weight(s) == WEIGHT_OUTAGE ? EPISODES_NEW
							   : EPISODES_NEW | EPISODES_OPEN,
			health_told_ns(f));
		struct ailment a = ailment_of(&which, s);

		if (a.longest && !ailment_repeats_offline(&which, &a))
			sentences_add(
				&all, a.ns > limit_ns ? SENTENCE_BAD : 0,
				MESSAGE(HEALTH_FROM, ailment_sentence(&a),
					message_units("%+.1f s",
						      ns_to_s(a.longest->from_ns -
							      f->begin_ns)),
					sentence_time_of_day(f, a.longest->from_ns)));
		ailment_release(&a);
	}
	return all;
}

static struct message partitions_refusing_count(const struct findings *f)
{
	struct partition_sum sum = lasting_partition_sum(
		&f->partition_outages, PARTITION_REFUSING, PARTITION_OFFLINE);

	text_list_release(&sum.topics);
	return MESSAGE(PARTITIONS_IN_STATE, sum.partitions,
		       partition_state_text(PARTITION_REFUSING));
}

static struct sentences story_partitions(const struct findings *f, bool is_brief)
{
	struct sentences all = {0};
	struct message refusing;

	if (f->health)
		return story_health(f);
	sentences_add(
		&all, SENTENCE_BAD,
		partitions_that_stayed(f, PARTITION_OFFLINE, PARTITION_STATES, is_brief));
	refusing = partitions_that_stayed(f, PARTITION_REFUSING, PARTITION_OFFLINE,
					  is_brief);
	/* That the clients' outages were the cluster's is said once. */
	if (all.len && all.at->text.id == MSG_PARTITIONS_OUT_DURING &&
	    refusing.id == MSG_PARTITIONS_OUT_DURING) {
		refusing = MESSAGE_NONE;
		message_append(&all.at->text, "; ", partitions_refusing_count(f));
	}
	sentences_add(&all, SENTENCE_BAD, refusing);
	sentences_add(&all, 0,
		      partitions_that_stayed(f, PARTITION_MAYBE_REFUSING,
					     PARTITION_REFUSING, false));
	if (!all.len && partitions_were_observed(f) &&
	    !(topology_is_external(&f->run->header.topology) &&
	      run_has_hidden_topics(f->run)))
		sentences_add(&all, 0, MESSAGE_PLAIN(NONE_STAYED_OUT));
	return all;
}

struct message sentences_join(struct sentences items)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < items.len; i++)
		message_append(&all, "; ", items.at[i].text);
	sentences_release(&items);
	return all;
}

/* ---- the whole ---- */

/* Nodes that kchaos has put there say nothing about the user's, and a cluster with risks is not called sound. */
static bool design_is_sound(const struct findings *f)
{
	const struct run_header *h = &f->run->header;

	return !f->design.n_weaknesses && !f->design.n_unknown &&
	       h->replacement.nodes <= 0 && !h->review.n_findings;
}

static void story_add_review(struct sentences *all, const struct run_header *h)
{
	for (size_t i = 0; i < h->review.n_findings; i++) {
		const struct review_finding *x = &h->review.findings[i];

		if (x->is_accepted) {
			sentences_add(all, 0,
				      MESSAGE(ACCEPTED_BUG, review_finding_text(x)));
			continue;
		}
		sentences_add(all, SENTENCE_BAD, review_finding_text(x));
		sentences_add(all, SENTENCE_DETAIL, review_fix_text(x));
	}
	if (h->topology.client_listener && h->plan.n_workloads)
		sentences_add(all, 0,
			      MESSAGE(LOAD_LISTENER, h->topology.client_listener));
}

struct sentences story_whole_cluster(const struct findings *f)
{
	const struct cluster_design *d = &f->design;
	struct sentences all = story_partitions(f, false);

	if (longest_failover_ns(f))
		sentences_add(
			&all, SENTENCE_DETAIL,
			MESSAGE(FAILOVER_TOOK, message_duration(longest_failover_ns(f))));
	if (f->cluster_too_small)
		sentences_add(&all, 0, MESSAGE_PLAIN(CLUSTER_TOO_SMALL));
	if (design_is_sound(f))
		sentences_add(&all, 0, MESSAGE_PLAIN(ANY_NODE_CAN_FAIL));
	for (size_t i = 0; i < d->n_weaknesses; i++) {
		const struct weakness *w = &d->weaknesses[i];

		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(WEAKNESS, w->effect, w->mistake));
		sentences_add(&all, SENTENCE_DETAIL, w->remedy);
	}
	story_add_review(&all, &f->run->header);
	return all;
}

static bool story_repeats_client(const struct findings *f)
{
	return partitions_that_stayed(f, PARTITION_OFFLINE, PARTITION_STATES, true).id ==
	       MSG_PARTITIONS_OUT_DURING;
}

struct sentences story_whole_cluster_short(const struct findings *f,
					   const struct verdicts *v, bool has_partitions)
{
	const struct cluster_design *d = &f->design;
	const struct run_header *h = &f->run->header;
	struct sentences all = has_partitions ? story_partitions(f, true)
					      : (struct sentences){0};

	if (f->health)
		return all;
	/* The timeline of a pass has the outage of that client. */
	if (all.len == 1 && (all.at->text.id == MSG_NONE_STAYED_OUT ||
			     (v->overall == VERDICT_PASS && story_repeats_client(f))))
		sentences_release(&all);
	if (f->cluster_too_small)
		sentences_add(&all, 0, MESSAGE_PLAIN(CLUSTER_TOO_SMALL));
	if (d->n_weaknesses && f->run->header.topology.len == 1 &&
	    !f->cluster_too_small && !verdicts_design_failure(v))
		sentences_add(&all, SENTENCE_BAD, MESSAGE_PLAIN(SCREEN_ONE_NODE));
	/* A failure of `survives` names the first one. */
	else if (d->n_weaknesses > (verdicts_design_failure(v) ? 1 : 0))
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(ONE_NODE_IS_OUTAGE, cluster_design_mistakes(d)));
	if (review_worst(&h->review) && !plan_expectation(&h->plan, EXPECT_OF_REVIEW))
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(RISKS_IN_FILE, review_rules_text(&h->review)));
	return all;
}
