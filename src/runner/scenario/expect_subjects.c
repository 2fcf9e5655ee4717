#include "runner/scenario/expect_subjects.h"

#include "model/kafka/operation.h"
#include "model/plan/client_kind.h"

/* Where to point for a key: its value, else the expectation's name. */
static const struct ynode *expect_error_node(const struct expect_parser *r,
					     const char *name)
{
	const struct ynode *n = ynode_get(r->value, name);

	return n ? n : r->key;
}

bool expect_report_error(const struct expect_parser *r, const char *name, const char *fmt,
			 ...)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	diags_report(r->b->diags, CODE_EXPECTATION_VALUE, expect_error_node(r, name),
		     "%s", strbuf_text(&text));
	return false;
}

static const char *workload_operation_name(const struct workload_plan *w)
{
	return operation_name(workload_operation(w));
}

/* Without due times nothing is served in time or not. */
static bool expect_needs_due_times(const struct expect_parser *r)
{
	return r->row->traits & EXPECT_NEEDS_SCHEDULE;
}

static bool check_operation_has_users(const struct expect_parser *r,
				      const char *operation)
{
	const struct plan *p = r->b->plan;
	bool is_bulk_only = false;

	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		if (strcmp(workload_operation_name(w), operation) != 0 ||
		    !workload_measurable(w))
			continue;
		if (workload_has_due_times(w) || !expect_needs_due_times(r))
			return true;
		is_bulk_only = true;
	}
	if (r->b->has_unread_workload)
		return true; /* one mistake, one message */
	if (is_bulk_only)
		return expect_report_error(
			r, "operation",
			"'%s' requires a workload with a 'rate', but the producing workload has 'records'",
			r->row->name);
	return expect_report_error(
		r, "operation", "no workload measures the operation '%s'%s", operation,
		strcmp(operation, "produce") == 0 ? " (acks 0 is never answered)" : "");
}

static bool workload_has_one_partition(const struct workload_plan *w)
{
	return (w->kind == WORKLOAD_PRODUCE && w->spread == SPREAD_PARTITION) ||
	       (w->kind == WORKLOAD_REQUEST && w->partition >= 0);
}

/* After the operation is settled. */
static bool expect_check_node(const struct expect_parser *r)
{
	const char *name = params_text(&r->p, "operation", "produce");
	enum operation operation = operation_find(name);

	if (!params_get(&r->p, "node"))
		return true;
	if (operation != OPERATION_COUNT && operation_targets(operation) == TARGETS_NODES)
		return true;
	return expect_report_error(
		r, "node", "the operation '%s' does not ask each broker for itself",
		name);
}

static bool expect_check_partition(const struct expect_parser *r,
				   const struct workload_plan *w)
{
	const struct param *part = params_get(&r->p, "partition");
	const struct topic_plan *t;

	if (!part)
		return true;
	if (!w)
		return expect_report_error(
			r, "partition", "'partition' needs 'workload': of which topic?");
	if (operation_targets(workload_operation(w)) != TARGETS_PARTITIONS)
		return expect_report_error(
			r, "partition",
			"workload '%s' is about the operation '%s', which has no "
			"partitions",
			w->name, workload_operation_name(w));
	t = plan_topic(r->b->plan, w->topic);
	if (topic_lacks_partition(t, part->num))
		return expect_report_error(
			r, "partition", "'%s' has no partition %lld; it has 0 to %d",
			t->name, (long long)part->num, t->partitions - 1);
	if (workload_has_one_partition(w) && part->num != w->partition)
		return expect_report_error(
			r, "partition", "workload '%s' %s partition %d only", w->name,
			w->kind == WORKLOAD_REQUEST ? "asks about" : "writes to",
			w->partition);
	return true;
}

/* The workload named, or NULL after an error or when none is named. */
static const struct workload_plan *named_workload(const struct expect_parser *r, bool *ok)
{
	const struct plan *p = r->b->plan;
	const char *name = params_text(&r->p, "workload", NULL);
	const struct workload_plan *w = name ? plan_workload(p, name) : NULL;
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;

	if (name && plan_program(p, name))
		*ok = expect_report_error(
			r, "workload",
			"kchaos does not see the single records of program '%s'; expect 'stalled' of its topic or group, or 'lag' of its group",
			name);
	else if (w && r->b->has_unread_workload && w->kind == WORKLOAD_PRODUCE &&
		 !*w->topic)
		*ok = false; /* its own error is reported */
	else if (name && !w)
		*ok = expect_report_error(r, "workload",
					  "no workload is called '%.60s'%s", name,
					  did_you_mean(name, p->workloads, p->n_workloads,
						       sizeof(*p->workloads), &hint));
	return w;
}

/* A workload has one operation; naming the workload is enough. */
static bool expect_set_operation(struct expect_parser *r, const struct workload_plan *w)
{
	const char *operation = params_text(&r->p, "operation", "produce");

	if (!w)
		return check_operation_has_users(r, operation);
	if (ynode_get(r->value, "operation") &&
	    strcmp(operation, workload_operation_name(w)) != 0)
		return expect_report_error(
			r, "operation",
			"workload '%s' is about the operation '%s', not '%s'", w->name,
			workload_operation_name(w), operation);
	if (!workload_measurable(w))
		return expect_report_error(
			r, "workload",
			"workload '%s' has acks 0, which is never answered: not measured",
			w->name);
	if (!workload_has_due_times(w) && expect_needs_due_times(r))
		return expect_report_error(
			r, "workload",
			"workload '%s' has 'records' instead of a 'rate': without "
			"due times nothing is in time or late; expect throughput "
			"or latency of it",
			w->name);
	params_set(&r->p, "operation", workload_operation_name(w), 0);
	return true;
}

static bool expect_check_consumer(const struct expect_parser *r,
				  const struct workload_plan *w)
{
	bool rebalances = r->row->traits & EXPECT_OF_REBALANCES;
	bool commits = r->row->traits & EXPECT_OF_COMMITS;

	if (!w || !(r->row->traits & EXPECT_OF_CONSUMERS))
		return true;
	if (w->kind != WORKLOAD_CONSUME)
		return expect_report_error(r, "workload", "workload '%s' reads nothing",
					   w->name);
	if (rebalances && !w->group && !r->b->has_unread_workload)
		return expect_report_error(
			r, "workload",
			"workload '%s' has no 'group': nothing is rebalanced", w->name);
	if (commits && w->commit == COMMIT_UNSEEN && !r->b->has_unread_workload)
		return expect_report_error(
			r, "workload",
			"the commits of workload '%s' are not seen: it needs 'group' and librdkafka",
			w->name);
	return true;
}

/* `end_to_end` is about workloads that read. */
static bool expect_check_end_to_end(struct expect_parser *r,
				    const struct workload_plan *w)
{
	const char *consume = operation_name(OPERATION_CONSUME);

	if (!params_num(&r->p, "end_to_end", 0))
		return true;
	if (!ynode_get(r->value, "operation"))
		params_set(&r->p, "operation", consume, 0);
	if ((!w || w->kind == WORKLOAD_CONSUME) &&
	    strcmp(params_text(&r->p, "operation", ""), consume) == 0)
		return true;
	return expect_report_error(
		r, "end_to_end",
		"'end_to_end' ends when a record is received: name a workload that reads");
}

static bool expect_is_about_copies(const struct expect_parser *r)
{
	return r->row->counts == ANOMALY_NOT_EXACTLY_ONCE;
}

static bool expect_is_about_transactions(const struct expect_parser *r)
{
	return r->row->traits & EXPECT_OF_TRANSACTIONS;
}

static bool expect_fits_writer(const struct expect_parser *r,
			       const struct workload_plan *w)
{
	return workload_is_transactional(w) && (w->source || !expect_is_about_copies(r));
}

/* A workload must write in transactions, or copy. expect_check_workload() refuses one that does not write. */
static bool expect_check_transactions(const struct expect_parser *r,
				      const struct workload_plan *w)
{
	const struct plan *p = r->b->plan;
	const char *key = expect_is_about_copies(r) ? "from: TOPIC"
						    : "transactional: true";

	if (!expect_is_about_transactions(r) || (w && w->kind != WORKLOAD_PRODUCE) ||
	    r->b->has_unread_workload)
		return true;
	if (w)
		return expect_fits_writer(r, w) ||
		       expect_report_error(
			       r, "workload",
			       "workload '%s' lacks '%s': there is nothing to "
			       "check",
			       w->name, key);
	for (size_t i = 0; i < p->n_workloads; i++)
		if (expect_fits_writer(r, &p->workloads[i]))
			return true;
	return expect_report_error(
		r, r->row->name, "no workload has '%s': there is nothing to check", key);
}

static bool expect_check_workload(struct expect_parser *r)
{
	bool ok = true;
	const struct workload_plan *w = named_workload(r, &ok);
	bool is_count = r->row->scope == EXPECT_IN_RUN &&
			!(r->row->traits & EXPECT_OF_CONSUMERS);

	if (!ok || !expect_check_consumer(r, w) || !expect_check_transactions(r, w) ||
	    !expect_check_end_to_end(r, w))
		return false;
	if (field_find(r->row->fields, "operation"))
		return expect_set_operation(r, w) && expect_check_partition(r, w) &&
		       expect_check_node(r);
	if (w && r->row->traits & EXPECT_OF_USERS_RECORDS &&
	    operation_is_of_application(workload_operation(w)))
		return workload_has_ids(w) ||
		       expect_report_error(
			       r, "workload",
			       "workload '%s' has no 'arrives': nothing could be seen to be %s",
			       w->name, r->row->name);
	if (w && is_count && w->kind != WORKLOAD_PRODUCE)
		return expect_report_error(
			r, "workload", "workload '%s' writes nothing that could be %s",
			w->name,
			expect_is_about_transactions(r) ? "committed" : r->row->name);
	if (w && !is_count && !workload_measurable(w))
		return expect_report_error(
			r, "workload",
			"workload '%s' has acks 0, which is never answered: not measured",
			w->name);
	if (w && w->kind == WORKLOAD_PRODUCE && r->row->traits & EXPECT_OF_RATE &&
	    workload_has_due_times(w) && params_num(&r->p, "at_least", 0) > w->rate_mps)
		return expect_report_error(
			r, "at_least", "workload '%s' does not offer that much", w->name);
	return true;
}

static bool expect_check_topic(const struct expect_parser *r)
{
	const struct plan *p = r->b->plan;
	const char *name = params_text(&r->p, "topic", NULL);
	const struct topic_plan *t = name ? plan_topic(p, name) : NULL;
	struct strbuf hint = STRBUF_INIT;

	if (name && !t)
		expect_report_error(r, "topic", "no topic is called '%.60s'%s", name,
				    did_you_mean(name, p->topics, p->n_topics,
						 sizeof(*p->topics), &hint));
	strbuf_release(&hint);
	if (!t)
		return !name;
	if (r->row->traits & EXPECT_OF_ISR_SIZE && topic_is_known(t) &&
	    params_num(&r->p, "at_least", 0) > t->replication)
		return expect_report_error(
			r, "at_least",
			"'%s' has replication %d: there cannot be %s in sync", name,
			t->replication, params_text(&r->p, "at_least", ""));
	return true;
}

/* `stalled`, and `lag` with a group: the names are checked in the cluster. */
static bool expect_check_watched(const struct expect_parser *r)
{
	static const char *const limits[] = {"at_most", "at_least"};
	const char *key = params_get(&r->p, "group") ? "group" : "topic";

	if (!(r->row->traits & EXPECT_OF_STALL) && !params_get(&r->p, "group"))
		return expect_check_topic(r);
	if (params_get(&r->p, "time"))
		return expect_report_error(
			r, "time",
			"the brokers do not say how long a record of a group waits; expect 'stalled' of the group");
	for (size_t i = 0; i < ARRAY_LEN(limits); i++)
		if (params_num(&r->p, limits[i], NS_PER_S) < NS_PER_S)
			return expect_report_error(
				r, limits[i],
				"'%s' must be 1s or more: the brokers are asked four times a second",
				limits[i]);
	scenario_watch_name(r->b, expect_error_node(r, key), params_text(&r->p, key, ""),
			    *key == 'g');
	return true;
}

bool expect_check_subjects(struct expect_parser *r)
{
	return expect_check_workload(r) && expect_check_watched(r);
}
