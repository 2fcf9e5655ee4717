#include "analyse/common/observations.h"

#include "base/mem.h"
#include "model/run/coordinator.h"

struct observation *observations_add(struct observations *all, enum observation_kind kind,
				     int64_t from_ns, int64_t to_ns)
{
	struct observation *x = GROW(all->of[kind].at, all->of[kind].len);

	*x = (struct observation){.from_ns = from_ns,
				  .to_ns = to_ns,
				  .node = NO_NODE,
				  .other = NO_NODE,
				  .action = -1};
	return x;
}

void observations_copy_within(struct observations *to, const struct observations *all,
			      struct span span)
{
	*to = (struct observations){0};
	for (unsigned kind = 0; kind < OBSERVATION_KINDS; kind++)
		FOR_EACH_OBSERVATION (x, all, kind)
			if (x->from_ns < span.to_ns && x->to_ns > span.from_ns)
				*GROW(to->of[kind].at, to->of[kind].len) = *x;
}

void observations_release_copy(struct observations *copy)
{
	for (unsigned kind = 0; kind < OBSERVATION_KINDS; kind++)
		free(copy->of[kind].at);
	*copy = (struct observations){0};
}

void observations_release(struct observations *all)
{
	for (unsigned kind = 0; kind < OBSERVATION_KINDS; kind++)
		FOR_EACH_OBSERVATION (x, all, kind)
			free(x->text);
	observations_release_copy(all);
}

bool observation_holds(const struct observation *x, int64_t at_ns)
{
	return x->from_ns <= at_ns && x->to_ns > at_ns;
}

const struct observation *observations_at(const struct observations *all,
					  enum observation_kind kind, int64_t at_ns)
{
	FOR_EACH_OBSERVATION (x, all, kind)
		if (observation_holds(x, at_ns))
			return x;
	return NULL;
}

bool observation_separates(const struct observation *cut, int32_t a, int32_t b)
{
	return a != b &&
	       ((cut->node == a && (cut->other == b || cut->other == NO_NODE)) ||
		(cut->node == b && (cut->other == a || cut->other == NO_NODE)));
}

const struct observation *observations_cut_at(const struct observations *all,
					      enum observation_kind kind, int32_t a,
					      int32_t b, int64_t at_ns)
{
	FOR_EACH_OBSERVATION (x, all, kind)
		if (observation_holds(x, at_ns) && observation_separates(x, a, b))
			return x;
	return NULL;
}

/* When Docker next started the node's container. */
static int64_t node_next_start_ns(const struct timeline *t, int32_t node,
				  int64_t after_ns)
{
	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_ENGINE && ev->node == node &&
		    ev->at_ns > after_ns && ev->name && strcmp(ev->name, "start") == 0)
			return ev->at_ns;
	}
	return NOT_ENDED;
}

static void observe_exits(struct observations *all, const struct findings *f)
{
	for (size_t i = 0; i < f->n_exits; i++) {
		const struct exit_finding *gone = &f->exits[i];
		struct observation *x;

		if (gone->program)
			continue;
		x = observations_add(all, SEEN_EXIT, gone->at_ns,
				     gone->started_ns == NEVER ? NOT_ENDED
							       : gone->started_ns);
		x->node = gone->node;
		x->number = gone->exit_code;
		x->text = xstrdup_or_null(gone->cause);
	}
}

static void observe_responses(struct observations *all, const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	const struct timeline *t = &f->run->timeline;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];
		const struct workload_plan *w = ev->kind == EVENT_RESPONSE && ev->name
							? plan_workload(plan, ev->name)
							: NULL;
		struct observation *x;

		if (!w)
			continue;
		x = observations_add(all, SEEN_SLOW_RESPONSE, ev->at_ns - ev->late_ns,
				     ev->at_ns);
		x->node = ev->node;
		x->workload = (size_t)(w - plan->workloads);
	}
}

/* ---- log directories ---- */

/* "Broker 3 stopped fetcher for partitions a-3,b-1 and stopped moving logs for partitions  because they are in the
 * failed log directory /data. (kafka.server.ReplicaManager)" */
#define OFFLINE_PARTITIONS "stopped fetcher for partitions "
#define FAILED_DIRECTORY   "they are in the failed log directory "

/* The lasting text of a topic's name; NULL: the run knows no such topic. */
static const char *topic_known_to_run(const struct run *run, const char *name)
{
	const struct topic_plan *t = plan_topic(&run->header.plan, name);

	if (strcmp(name, OFFSETS_TOPIC) == 0)
		return OFFSETS_TOPIC;
	if (strcmp(name, TRANSACTIONS_TOPIC) == 0)
		return TRANSACTIONS_TOPIC;
	for (size_t i = 0; !t && i < run->n_snapshots; i++)
		for (size_t k = 0; k < run->snapshots[i].n_topics; k++)
			if (strcmp(run->snapshots[i].topics[k].name, name) == 0)
				return run->snapshots[i].topics[k].name;
	return t ? t->name : NULL;
}

/* `replica` is "orders-3", and is changed. */
static void observe_offline_replica(struct observations *all, const struct run *run,
				    const struct observation *dir, char *replica)
{
	char *dash = strrchr(replica, '-');
	const char *topic;
	struct observation *x;

	if (!dash)
		return;
	*dash = '\0';
	topic = topic_known_to_run(run, replica);
	if (!topic)
		return;
	x = observations_add(all, SEEN_FAILED_LOG_DIR, dir->from_ns, dir->to_ns);
	x->node = dir->node;
	x->topic = topic;
	x->number = (int32_t)strtol(dash + 1, NULL, 10);
	x->text = xstrdup(dir->text);
}

static void observe_log_line(struct observations *all, const struct run *run,
			     const struct node_log_line *line)
{
	const char *list = strstr(line->text, OFFLINE_PARTITIONS);
	const char *path = list ? strstr(list, FAILED_DIRECTORY) : NULL;
	struct observation dir = {.from_ns = line->at_ns, .node = line->node};
	char *replicas, *rest = NULL;
	size_t len;

	if (!path)
		return;
	list += strlen(OFFLINE_PARTITIONS);
	path += strlen(FAILED_DIRECTORY);
	len = strcspn(path, " ");
	dir.text = xstrndup(path, len - (len > 0 && path[len - 1] == '.'));
	dir.to_ns = node_next_start_ns(&run->timeline, line->node, line->at_ns);
	replicas = xstrndup(list, strcspn(list, " "));
	for (char *one = strtok_r(replicas, ",", &rest); one;
	     one = strtok_r(NULL, ",", &rest))
		observe_offline_replica(all, run, &dir, one);
	free(replicas);
	free(dir.text);
}

static int observation_order_by_partition(const void *x, const void *y)
{
	const struct observation *a = x, *b = y;
	int by_topic = strcmp(a->topic, b->topic);

	if (by_topic)
		return by_topic;
	if (a->number != b->number)
		return a->number < b->number ? -1 : 1;
	if (a->from_ns != b->from_ns)
		return a->from_ns < b->from_ns ? -1 : 1;
	return (a->node > b->node) - (a->node < b->node);
}

/* find_log_patterns() notes it if the logs cannot be read. */
static void observe_log_dirs(struct observations *all, const struct findings *f)
{
	struct observation_list *found = &all->of[SEEN_FAILED_LOG_DIR];
	struct err e = {0};
	struct node_log_line *lines;
	size_t len;

	if (!f->run->dir ||
	    run_log_lines(f->run, f->begin_ns, f->end_ns, &lines, &len, &e) < 0)
		return;
	for (size_t i = 0; i < len; i++)
		observe_log_line(all, f->run, &lines[i]);
	run_log_lines_free(lines, len);
	if (found->len)
		qsort(found->at, found->len, sizeof(*found->at),
		      observation_order_by_partition);
}

/* ---- transactions ---- */

/* Once for each partition that the transaction `t` wrote to. */
static void observe_transaction(struct observations *all, const struct records *records,
				const struct observation *open, const struct produced *t)
{
	struct ids partitions = {0};

	for (int64_t seq = t->seq; seq < t->offset && (size_t)seq < records->n_seqs;
	     seq++) {
		const struct scheduled_record *it = records_find(records, (uint32_t)seq);

		if (it && it->partition >= 0)
			ids_add_once(&partitions, it->partition);
	}
	for (size_t i = 0; i < partitions.len; i++) {
		struct observation *x = observations_add(all, SEEN_OPEN_TRANSACTION,
							 open->from_ns, open->to_ns);

		x->workload = open->workload;
		x->topic = open->topic;
		x->number = partitions.id[i];
	}
	ids_release(&partitions);
}

static bool client_was_stopped(const struct observations *all, size_t workload,
			       int64_t at_ns)
{
	FOR_EACH_OBSERVATION (x, all, SEEN_CLIENT_STOPPED)
		if (x->workload == workload && observation_holds(x, at_ns))
			return true;
	return false;
}

/* A transaction that its client did not end stays open until the next client begins. */
static int64_t transaction_closed_ns(const struct observations *all, size_t workload,
				     const struct produced *t,
				     const struct produced *next)
{
	if (t->outcome == OUTCOME_ACKED)
		return t->done_ns;
	if (next)
		return next->partition == t->partition ? t->done_ns : next->due_ns;
	return t->outcome == OUTCOME_UNKNOWN ||
			       client_was_stopped(all, workload, t->done_ns)
		       ? NOT_ENDED
		       : t->done_ns;
}

/* Shorter ones cannot make an outage. */
static int64_t shortest_late_after_ns(const struct plan *plan)
{
	int64_t least = INT64_MAX;

	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].late_after_ns < least)
			least = plan->workloads[i].late_after_ns;
	return least;
}

static void observe_transactions(struct observations *all, const struct run *run,
				 const struct records *records, size_t workload)
{
	struct observation open = {.workload = workload,
				   .topic = run->header.plan.workloads[workload].topic};
	int64_t least_ns = shortest_late_after_ns(&run->header.plan);
	struct ledger_cursor at = {0};
	const uint8_t *row = ledger_next_row(run, LEDGER_REQUESTS, workload, &at);

	while (row) {
		struct produced t, next;

		produced_unpack(&t, row);
		row = ledger_next_row(run, LEDGER_REQUESTS, workload, &at);
		if (row)
			produced_unpack(&next, row);
		open.from_ns = t.due_ns;
		open.to_ns = transaction_closed_ns(all, workload, &t, row ? &next : NULL);
		if (open.to_ns == NOT_ENDED || open.to_ns - open.from_ns > least_ns)
			observe_transaction(all, records, &open, &t);
	}
}

/* ---- requests that take turns ---- */

/* No request for another partition is sent meanwhile. */
static void observe_hanging_requests(struct observations *all, const struct run *run,
				     size_t workload)
{
	const struct workload_plan *w = &run->header.plan.workloads[workload];
	struct ledger_cursor at = {0};
	const uint8_t *row;

	while ((row = ledger_next_row(run, LEDGER_REQUESTS, workload, &at))) {
		struct observation *x;
		struct produced request;

		produced_unpack(&request, row);
		if (request.partition < 0 || request.done_ns <= request.sent_ns ||
		    request.done_ns - w->late_after_ns <= request.sent_ns)
			continue;
		x = observations_add(all, SEEN_WAITING_WRITE, request.sent_ns,
				     request.done_ns);
		x->workload = workload;
		x->topic = w->topic;
		x->number = request.partition;
	}
}

void observations_find(struct observations *all, const struct findings *f,
		       const struct records *records)
{
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < f->n_gaps; i++)
		(void)observations_add(all, SEEN_GAP, f->gaps[i].from_ns,
				       f->gaps[i].to_ns);
	observations_find_faults(all, f);
	observe_exits(all, f);
	observe_responses(all, f);
	observe_log_dirs(all, f);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (workload_is_transactional(&plan->workloads[i]))
			observe_transactions(all, f->run, &records[i], i);
		else if (workload_operation(&plan->workloads[i]) == OPERATION_NEW_CLIENT)
			observe_hanging_requests(all, f->run, i);
}
