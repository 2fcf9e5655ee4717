#include "runner/analyse/common/observations.h"

#include "base/mem.h"
#include "model/plan/action_sentence.h"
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

/* ---- the logs of the nodes ---- */

/* An address that no host has fails after this time. */
#define NO_ROUTE_NS (3 * NS_PER_S)

/* Of at most nine digits; -1: there is none. */
static int32_t log_number_after(const char *line, const char *words)
{
	const char *at = strstr(line, words);
	size_t digits = at ? strspn(at + strlen(words), "0123456789") : 0;

	return digits > 0 && digits <= 9 ? (int32_t)strtol(at + strlen(words), NULL, 10)
					 : -1;
}

/* "[ReplicaFetcher replicaId=1, leaderId=3, fetcherId=0] Disconnecting from node 3 due to socket connection setup
 * timeout. The timeout value is 8567 ms." The follower tries again after its backoff. */
static void observe_failed_connect(struct observations *all, const struct run *run,
				   const struct node_log_line *line)
{
	struct setting_value backoff;
	struct observation *x;
	int64_t timeout_ms;

	if (!strstr(line->text, "[ReplicaFetcher "))
		return;
	timeout_ms = log_number_after(line->text, "setup timeout. The timeout value is ");
	if (timeout_ms < 0 && !strstr(line->text, "could not be established"))
		return;
	backoff = node_setting_at(&run->settings, line->node, SETTING_FETCH_BACKOFF,
				  line->at_ns);
	x = observations_add(
		all, SEEN_FAILED_CONNECT,
		line->at_ns - (timeout_ms < 0 ? NO_ROUTE_NS : timeout_ms * NS_PER_MS),
		line->at_ns + setting_or_default(backoff, SETTING_FETCH_BACKOFF));
	x->node = line->node;
	x->other = log_number_after(line->text, "leaderId=");
	x->logged_ns = line->at_ns;
}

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
static void observe_logs(struct observations *all, const struct findings *f)
{
	struct observation_list *found = &all->of[SEEN_FAILED_LOG_DIR];
	struct err e = {0};
	struct node_log_line *lines;
	size_t len;

	if (!f->run->dir ||
	    run_log_lines(f->run, f->begin_ns, f->end_ns, &lines, &len, &e) < 0)
		return;
	for (size_t i = 0; i < len; i++) {
		observe_log_line(all, f->run, &lines[i]);
		observe_failed_connect(all, f->run, &lines[i]);
	}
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

/* ---- deleted topics ---- */

/* Each broker reports the deletion, some of them after another has reported the new topic. */
static void observe_deletions(struct observations *all, const struct run *run,
			      const char *topic)
{
	struct observation *x = NULL;
	const char *deleted_id = "";

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind != EVENT_TOPIC || strcmp(ev->topic, topic) != 0 ||
		    strcmp(ev->name, deleted_id) == 0)
			continue;
		if (!x && ev->partition == 0) {
			x = observations_add(all, SEEN_NO_TOPIC, ev->at_ns, NOT_ENDED);
			x->topic = topic;
			deleted_id = ev->name;
		} else if (x && ev->partition > 0) {
			x->to_ns = ev->at_ns;
			x = NULL;
		}
	}
}

/* ---- slow consumers ---- */

/* The time for a record: the longest of the workload and of the actions in effect. */
static int64_t consumer_each_record_ns(const struct findings *f,
				       const struct workload_plan *w, struct span within)
{
	const struct plan *plan = &f->run->header.plan;
	int64_t ns = w->each_record_ns;

	for (const struct action_finding *a = f->actions;
	     a && a < f->actions + f->n_actions; a++) {
		const struct action_plan *planned;

		if (a->in_effect.from_ns > within.to_ns ||
		    a->in_effect.to_ns <= within.from_ns)
			continue;
		planned = a->is_inner ? plan_listed_action(plan, a->phase, a->listed)
				      : plan_action(plan, a->phase, a->action);
		if (planned &&
		    strcmp(params_text(&planned->params, "workload", ""), w->name) == 0)
			ns = ns_max(ns, params_num(&planned->params, "each_record", 0));
	}
	return ns;
}

static void observe_busy_member(struct observations *all, const struct findings *f,
				const struct ledger *l)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[l->workload];
	const int64_t next_record_ns = 20 * NS_PER_MS;
	struct observation *x = NULL;
	struct span busy = {0, 0};

	if (!consumer_each_record_ns(f, w, (struct span){f->begin_ns, f->end_ns}))
		return;
	for (size_t i = 0; i < l->len; i++) {
		struct consumed row;
		int64_t ns;

		consumed_unpack(&row, ledger_row(l, i));
		/* The work is cut short when a `slow-client` is reverted. */
		if (x && row.received_ns < x->to_ns)
			x->to_ns = row.received_ns;
		ns = consumer_each_record_ns(
			f, w, (struct span){row.received_ns, row.received_ns});
		if (!ns || row.received_ns > busy.to_ns + next_record_ns) {
			busy.from_ns = row.received_ns;
			x = NULL;
		}
		busy.to_ns = row.received_ns + ns;
		if (busy.to_ns - busy.from_ns <= w->late_after_ns)
			continue;
		x = x ? x
		      : observations_add(all, SEEN_BUSY_CONSUMER, busy.from_ns,
					 busy.to_ns);
		x->to_ns = busy.to_ns;
		x->workload = l->workload;
		x->number = l->member;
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
	observations_find_signals(all, f->run);
	observe_exits(all, f);
	observe_responses(all, f);
	observe_logs(all, f);
	for (size_t i = 0; i < plan->n_topics; i++)
		observe_deletions(all, f->run, plan->topics[i].name);
	for (size_t i = 0; i < f->run->n_ledgers; i++)
		if (f->run->ledgers[i].kind == LEDGER_CONSUMED)
			observe_busy_member(all, f, &f->run->ledgers[i]);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (workload_is_transactional(&plan->workloads[i]))
			observe_transactions(all, f->run, &records[i], i);
		else if (workload_operation(&plan->workloads[i]) == OPERATION_NEW_CLIENT)
			observe_hanging_requests(all, f->run, i);
}
