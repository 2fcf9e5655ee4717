/* sim_transactions.c - transactions that wait for their coordinator, or stay open. */
#include "predict/simulation/simulation.h"

/* A producer that commits all the time is nearly always within a transaction with records. */
#define HAS_RECORDS 0.85

/* The topic exists as soon as there is a transactional producer. */
bool sim_has_transactions(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (workload_is_transactional(&p->workloads[i]))
			return true;
	return false;
}

static bool sim_coordinator_serves(struct simulation *s, const struct sim_workload *w,
				   int partition)
{
	return partition == NO_INDEX ||
	       sim_partition_obstacle(s, &s->partitions[partition], USE_WRITE_ALL, w) ==
		       RULE_NONE;
}

static enum rule_id sim_commit_obstacle(struct simulation *s,
					const struct sim_workload *w)
{
	if (!sim_coordinator_serves(s, w, w->transaction.transactions_at) ||
	    (w->plan->source && !sim_coordinator_serves(s, w, w->transaction.offsets_at)))
		return RULE_COMMIT_WAITS;
	for (size_t i = 0; i < w->n_targets; i++)
		if (w->targets[i].obstacle != RULE_NONE)
			return RULE_WHOLE_TRANSACTION;
	return RULE_NONE;
}

/* RULE_TRANSACTION_EXPIRES */
void sim_abandon_transaction(struct simulation *s, struct sim_workload *w)
{
	struct failover_settings own = *s->settings;
	struct delay d;

	if (w->transaction.open_until_ns != NEVER || !sim_chance(s, HAS_RECORDS))
		return;
	failover_settings_set_workload(&own, w->plan);
	d = rule_delay(RULE_TRANSACTION_EXPIRES, &own);
	w->transaction.open_until_ns = s->now_ns + sim_between(s, d.least_ns, d.most_ns);
}

/* RULE_COMMIT_WAITS: after a crash, librdkafka asks for the new coordinator only when its next attempt to
 * connect to the old one has failed. Each wait is about three times as long as all before it. */
static int64_t sim_coordinator_backoff(struct simulation *s, const struct sim_workload *w)
{
	const struct sim_transaction *t = &w->transaction;
	int64_t most_ns = workload_longest_backoff_ns(w->plan), wait_ns;

	if (t->coordinator == NO_INDEX ||
	    s->nodes[t->coordinator].crashed_ns < t->coordinated_ns)
		return 0;
	wait_ns = 3 * (s->now_ns - s->nodes[t->coordinator].crashed_ns);
	return sim_between(s, 0, wait_ns < most_ns ? wait_ns : most_ns);
}

/* While a commit waits, the producer sends nothing to any partition. */
void sim_transaction_look(struct simulation *s, struct sim_workload *w)
{
	struct sim_transaction *t = &w->transaction;
	enum rule_id why = sim_commit_obstacle(s, w);

	if (why != RULE_NONE && t->obstacle == RULE_NONE)
		sim_abandon_transaction(s, w);
	if (why == RULE_NONE && t->obstacle != RULE_NONE) {
		t->last_obstacle = t->obstacle;
		t->commits_ns = s->now_ns + sim_coordinator_backoff(s, w);
		t->commits_ns += sim_short_delay(s, RULE_COMMIT_WAITS);
	}
	if (why == RULE_NONE && t->transactions_at != NO_INDEX) {
		t->coordinator = s->partitions[t->transactions_at].leader;
		t->coordinated_ns = s->now_ns;
	}
	t->obstacle = why;
	if (why == RULE_NONE && sim_before(s, t->commits_ns))
		why = t->last_obstacle;
	if (why == RULE_NONE && !w->is_absent)
		t->open_until_ns = NEVER;
	for (size_t i = 0; i < w->n_targets; i++) {
		if (w->targets[i].obstacle == RULE_NONE)
			w->targets[i].obstacle = why;
		if (sim_before(s, t->open_until_ns))
			s->partitions[w->targets[i].at].writes |= WRITES_HELD;
	}
}
