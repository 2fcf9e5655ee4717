/* warm.c - the warm-up before the first phase: waits until everything that will be measured has
 * worked once. */
#include "runner/load/load.h"

#include "kafka/protocol/api_key.h"
#include "model/kafka/kafka_error.h"
#include "runner/load/running.h"

static const int64_t LOAD_PAUSE_NS = 10 * NS_PER_MS;

int64_t load_received(const struct load *l, const struct running_workload *r,
		      int partition)
{
	int64_t most = 0;

	for (const struct running_workload *x = l->running; x < l->running + l->len; x++)
		if (workloads_read_together(r->plan, x->plan) &&
		    marks_get(&x->team.received, partition) > most)
			most = marks_get(&x->team.received, partition);
	return most;
}

bool load_has_everything(const struct load *l, const struct running_workload *r,
			 bool only_first)
{
	const struct marks *acked = &l->control.acked[r->team.topic];

	for (int p = 0; p < acked->len; p++) {
		int64_t want = marks_get(acked, p);

		if (load_received(l, r, p) < (only_first && want > 1 ? 1 : want))
			return false;
	}
	return true;
}

bool load_is_interrupted(const struct load *l)
{
	return atomic_load(&l->control.interrupted);
}

/* The threads report by flags and marks only, so the caller polls. */
void load_pause(const struct load *l)
{
	clock_sleep_until(l->control.clock, control_now(&l->control) + LOAD_PAUSE_NS);
}

struct group_size {
	int members, partitions;
};

/* Of the workload and those that read together with it. */
static struct group_size group_size_of(const struct load *l,
				       const struct running_workload *r)
{
	struct group_size size = {0};

	for (const struct running_workload *x = l->running; x < l->running + l->len;
	     x++) {
		if (x->plan->starts_late || !workloads_read_together(r->plan, x->plan))
			continue;
		for (size_t i = 0; i < x->n_clients; i++, size.members++)
			size.partitions += atomic_load(&x->clients[i]->assigned);
	}
	return size;
}

/* With the newer group protocol, the first member gets all partitions, and they are moved when
 * others have joined. This has ended when each member has a partition. -1: each has one. */
static int member_without_share(const struct running_workload *r)
{
	for (size_t i = 0; i < r->n_clients; i++)
		if (atomic_load(&r->clients[i]->assigned) == 0)
			return (int)i;
	return -1;
}

static bool is_unanswered(const struct load *l, const struct running_workload *r,
			  struct strbuf *why)
{
	int cold = 0;

	for (size_t i = 0; i < r->n_clients; i++)
		cold += atomic_load(&r->clients[i]->cold);
	if (cold > 0 && r->plan->kind == WORKLOAD_PRODUCE)
		strbuf_addf(why, "%d of %d partitions of '%s' have acknowledged nothing",
			    cold, l->control.acked[r->team.topic].len, r->plan->topic);
	else if (cold > 0)
		strbuf_addf(why, "%d of its requests %s not answered so far", cold,
			    cold == 1 ? "was" : "were");
	if (cold > 0 && workload_is_transactional(r->plan))
		strbuf_addstr(
			why,
			"; transactions need as many running brokers as transaction.state.log.replication.factor");
	return cold > 0;
}

/* True if the workload is not ready for the first phase; `why` gets the reason. */
static bool is_cold(const struct load *l, const struct running_workload *r,
		    struct strbuf *why)
{
	int all = r->team.received.len;
	struct group_size group = group_size_of(l, r);

	if (r->plan->starts_late)
		return false;
	if (!workload_consumes(r))
		return is_unanswered(l, r, why);
	if (group.partitions < all) {
		strbuf_addf(why, "%d of %d partitions of '%s' are assigned",
			    group.partitions, all, r->plan->topic);
		if (r->plan->group && group.partitions == 0)
			strbuf_addstr(
				why,
				"; the first group needs a cluster of as many brokers as offsets.topic.replication.factor");
		return true;
	}
	/* Workloads that share a group may have more members than it has partitions. */
	if ((group.members <= all || group.members == (int)r->n_clients) &&
	    member_without_share(r) >= 0) {
		strbuf_addf(why, "its client %d has no partition of '%s'",
			    member_without_share(r), r->plan->topic);
		return true;
	}
	if (load_has_everything(l, r, true))
		return false;
	strbuf_addf(why, "it received nothing from some partitions of '%s'",
		    r->plan->topic);
	return true;
}

/* The last error of a client that is not ready; 0: none. */
static int cold_client_error(const struct running_workload *r)
{
	for (size_t i = 0; i < r->n_clients; i++) {
		const struct client *c = r->clients[i];
		int error = (int)counter_read(&c->counters->error);

		if (error && (workload_consumes(r) || atomic_load(&c->cold) > 0))
			return error;
	}
	return 0;
}

static bool is_warm(const struct load *l, struct strbuf *why)
{
	for (size_t i = 0; i < l->len; i++) {
		const struct running_workload *r = &l->running[i];
		int error = cold_client_error(r);

		strbuf_clear(why);
		strbuf_addf(why, "workload '%s': ", r->plan->name);
		if (!is_cold(l, r, why))
			continue;
		if (error)
			strbuf_addf(why, " (last error: %s)", kafka_error_name(error));
		if (kafka_error_settings(error))
			strbuf_addf(why, ": %s; check %s",
				    kafka_error_find(error)->meaning,
				    kafka_error_settings(error));
		return false;
	}
	return true;
}

/* A client that has ended before the load began, and so will never be ready; or NULL. */
static const struct client *load_ended_client(const struct load *l)
{
	for (size_t i = 0; i < l->len; i++) {
		const struct running_workload *r = &l->running[i];

		for (size_t k = 0; k < r->n_clients; k++)
			if (atomic_load(&r->clients[k]->has_died) ||
			    atomic_load(&r->clients[k]->is_done))
				return r->clients[k];
	}
	return NULL;
}

static int load_check_groups_allowed(const struct load *l, struct err *e)
{
	for (const struct running_workload *r = l->running; r < l->running + l->len; r++)
		if (r->plan->group &&
		    cold_client_error(r) == KERR_GROUP_AUTHORIZATION_FAILED)
			return err_set(e, CODE_ACL_MISSING,
				       "the user needs the ACL Read on group '%s'",
				       r->plan->group);
	return 0;
}

int load_warm(struct load *l, int64_t until_ns, struct err *e)
{
	struct strbuf why = STRBUF_INIT;
	int rc = 0;

	while (rc == 0 && !is_warm(l, &why)) {
		const struct client *ended = load_ended_client(l);

		if (load_is_interrupted(l))
			rc = err_set(e, CODE_INTERRUPTED, "interrupted while warming up");
		else if (load_check_programs(l, e) < 0 ||
			 load_check_groups_allowed(l, e) < 0)
			rc = -1;
		else if (ended && ended->end.kind != ERR_NONE)
			rc = err_set(e, (int)ended->end.code, "%s", ended->end.msg);
		else if (ended)
			rc = err_set(
				e, CODE_NOT_WARM,
				"a client of workload '%s' has ended during the warm-up (check its 'config'; the log has the cause); first of those not ready: %s",
				ended->plan->name, strbuf_text(&why));
		else if (control_now(&l->control) >= until_ns)
			rc = err_set(e, CODE_NOT_WARM,
				     "the clients did not warm up in time: %s",
				     strbuf_text(&why));
		else
			load_pause(l);
	}
	strbuf_release(&why);
	return rc;
}
