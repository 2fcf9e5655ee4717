/* remedies.c - next steps about leaders, the placement of replicas, and what clients have reported. */
#include "advice/evidence.h"

#include "analyse/cluster/peculiarities.h"
#include "analyse/common/observations.h"
#include "analyse/common/partition_history.h"
#include "analyse/common/roles.h"
#include "base/mem.h"
#include "model/kafka/quota.h"

/* A client that was throttled for less than this share of the time has other troubles. */
#define THROTTLED_SHARE 0.05

void advise_on_no_leader(struct advice_search *s, const char *topic)
{
	const struct run *run = s->f->run;
	struct next_step step = NEXT_STEP_IN_WORDS;
	struct peculiarity p;

	if (topic_setting_at(&run->settings, topic, SETTING_UNCLEAN_ELECTION,
			     s->scope.to_ns)
		    .value) {
		advise_in_words(s, MESSAGE_PLAIN(USUAL_ALREADY_UNCLEAN));
		return;
	}
	p = peculiarity_of_setting(run, SETTING_UNCLEAN_ELECTION);
	if (p.set)
		text_list_add(&step.sets, p.set);
	advise_step(s, step, p.nodes.len ? p.fix : MESSAGE_PLAIN(USUAL_NO_LEADER));
	peculiarity_release(&p);
}

struct message remedy_of(enum msg_id id, const char *name)
{
	return MESSAGE_OF(id, name);
}

struct message remedy_for_throttling(const struct workload_plan *w)
{
	return MESSAGE(REMEDY_THROTTLED, w->name, workload_quota(w));
}

/* At the end of the scope. */
static bool consumer_reads_follower(const struct advice_search *s,
				    const struct observations *seen, size_t workload)
{
	FOR_EACH_OBSERVATION (x, seen, SEEN_SOURCE) {
		const struct partition_step *then;

		if (x->workload != workload || !observation_holds(x, s->scope.to_ns - 1))
			continue;
		then = partition_step_at(
			partition_history_of(s->f, s->f->workloads[workload].topic,
					     x->number),
			s->scope.to_ns);
		if (then && then->leader >= 0 && then->leader != x->node)
			return true;
	}
	return false;
}

static void advise_on_signals_of(struct advice_search *s, const struct observations *seen,
				 size_t workload)
{
	const struct workload_plan *w = &s->plan->workloads[workload];
	struct spans throttled = observations_spans(seen, SEEN_THROTTLING, workload);

	if ((double)spans_covered(throttled.at, throttled.len, s->scope) >
	    THROTTLED_SHARE * (double)span_ns(s->scope))
		advise_in_words(s, remedy_for_throttling(w));
	FOR_EACH_OBSERVATION (x, seen, SEEN_POLL_OVERDUE)
		if (x->workload == workload && x->from_ns >= s->scope.from_ns)
			(void)advise_client(s, w, MESSAGE(REMEDY_POLL_OVERDUE, w->name));
	if (expect_is(s->x, EXPECT_OF_LATENCY) &&
	    2 * advice_load(s, workload)->late > advice_load(s, workload)->due &&
	    consumer_reads_follower(s, seen, workload))
		advise_in_words(s, remedy_of(MSG_REMEDY_FOLLOWER_LATE, w->name));
	free(throttled.at);
}

void advise_on_signals(struct advice_search *s)
{
	struct observations seen = {0};

	observations_find_signals(&seen, s->f->run);
	for (size_t i = 0; i < s->plan->n_workloads; i++)
		if (advice_suspects(s, i))
			advise_on_signals_of(s, &seen, i);
	observations_release(&seen);
}

void advise_placement(struct advice_search *s, const char *topic,
		      const struct partition_step *step, int64_t min_isr)
{
	struct ids missing = {0};
	const char *rack;
	size_t needed;

	for (size_t i = 0; i < step->replicas.len; i++)
		if (!ids_has(&step->isr, step->replicas.id[i]))
			ids_add(&missing, step->replicas.id[i]);
	rack = missing.len > 1 ? nodes_rack(s->f, &missing) : NULL;
	needed = missing.len + (size_t)min_isr;
	if (rack)
		advise_in_words(s, MESSAGE(REMEDY_RACKS, missing.len, step->replicas.len,
					   topic, rack, min_isr));
	else if (missing.len > 1 && (int64_t)step->replicas.len > min_isr)
		advise_in_words(s, MESSAGE(REMEDY_ONE_AT_A_TIME, missing.len, topic));
	if (!rack && needed <= topology_brokers(&s->f->run->header.topology))
		advise_step(
			s,
			next_step_of_change(ADVICE_OF_TOPIC, topic,
					    (struct advised_setting){
						    "replication.factor",
						    xasprintf("%zu", step->replicas.len),
						    xasprintf("%zu", needed)}),
			MESSAGE(REMEDY_MORE_REPLICAS, topic, needed, min_isr));
	ids_release(&missing);
}

void advise_on_leaders(struct advice_search *s)
{
	if (strcmp(params_text(&s->x->params, "are", ""), "preferred") == 0)
		advise_in_words(s, MESSAGE_PLAIN(REMEDY_PREFERRED));
	else
		advise_on_replica_states(s);
}

void advise_on_isr_churn(struct advice_search *s)
{
	if (!params_get(&s->x->params, "at_least"))
		advise_in_words(s, MESSAGE_PLAIN(REMEDY_ISR_CHURN));
}
