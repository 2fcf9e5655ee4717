/* results_workloads.c - the tables of results.json for workloads: load, latency, errors, outages. */
#include "model/kafka/kafka_error.h"
#include "runner/analyse/workloads/group.h"
#include "runner/report/json/results.h"

/* ---- latency and errors ---- */

struct latency_result {
	uint64_t count;
	int64_t avg_ns, p50_ns, p95_ns, p99_ns, p99_9_ns, max_ns;
};

#define LATENCY(member) VALUE_AT(struct latency_result, member)
static const struct json_row latency_rows[] = {
	{"count", LATENCY(count), "number of responses"},
	{"avg_ns", LATENCY(avg_ns), NULL},
	{"p50_ns", LATENCY(p50_ns), NULL},
	{"p95_ns", LATENCY(p95_ns), NULL},
	{"p99_ns", LATENCY(p99_ns), NULL},
	{"p99_9_ns", LATENCY(p99_9_ns), "99.9th percentile"},
	{"max_ns", LATENCY(max_ns), NULL},
	JSON_ROW_END,
};
const struct json_table latency_table = {.name = "latency", .rows = latency_rows};

/* `member`: a pointer to a histogram, which may be NULL or empty. */
static json_t *latency_json(const void *context, const void *member)
{
	const struct hist *h = *(const struct hist *const *)member;
	struct latency_result l;

	if (!h || h->count == 0)
		return json_null();
	l = (struct latency_result){.count = h->count,
				    .avg_ns = (int64_t)(h->sum_ns / (double)h->count),
				    .p50_ns = hist_percentile(h, 5000),
				    .p95_ns = hist_percentile(h, 9500),
				    .p99_ns = hist_percentile(h, 9900),
				    .p99_9_ns = hist_percentile(h, 9990),
				    .max_ns = hist_percentile(h, 10000)};
	return json_table_object(&latency_table, &l, context);
}

static json_t *error_name_json(UNUSED const void *context, const void *code)
{
	return value_text(kafka_error_name(*(const int *)code));
}

static const struct json_row error_rows[] = {
	{"code", VALUE_AT(struct error_share, code), "of librdkafka (negative) or Kafka"},
	{"name", VALUE_BY(struct error_share, code, "s", error_name_json), NULL},
	{"count", VALUE_AT(struct error_share, count), NULL},
	JSON_ROW_END,
};
const struct json_table error_table = {.name = "error", .rows = error_rows};

/* `errors`: WINDOW_ERRORS of them, the unused ones last. */
static json_t *errors_json(const void *context, const void *errors)
{
	const struct error_share *e = errors;
	size_t n = 0;

	while (n < WINDOW_ERRORS && e[n].count)
		n++;
	return json_table_list(&error_table, e, n, sizeof(*e), context);
}

/* ---- records by phase, and over time ---- */

#define EXPECTED(member) VALUE_AT(struct expected_finding, member)
static const struct json_row expected_rows[] = {
	{"least_ns", EXPECTED(least_ns),
	 "longest outage of a single partition, at least"},
	{"most_ns", EXPECTED(most_ns), "at most; 0: no outage"},
	{"to_end", EXPECTED(to_end), "probability that it lasts to the end of the phase"},
	{"rule", VALUE_OR_NULL(struct expected_finding, rule),
	 "the rule that explains most of it, see docs/explanation/predictions.md; null: no outage"},
	{"difference", VALUE_OR_NULL(struct expected_finding, difference.en),
	 "sentence on what was observed instead; null: the outage was as expected"},
	JSON_ROW_END,
};
const struct json_table expected_outage_table = {.name = "expected",
						 .rows = expected_rows};

static json_t *expected_json(const void *context, const void *member)
{
	const struct expected_finding *x = *(
		const struct expected_finding *const *)member;

	return x ? json_table_object(&expected_outage_table, x, context) : json_null();
}

#define LOAD(member) VALUE_AT(struct scheduled_load, member)
static const struct json_row scheduled_load_rows[] = {
	{"due", LOAD(due), "served + late + rejected + unknown"},
	{"served", LOAD(served), "acknowledged within late_after of their due time"},
	{"late", LOAD(late), "acknowledged later"},
	{"rejected", LOAD(rejected), NULL},
	{"unknown", LOAD(unknown),
	 "without a response, or with one that leaves it open; for consumers: never received"},
	{"missing", LOAD(missing), "unknown records that kchaos did not record"},
	{"stale", LOAD(stale), "outdated responses (metadata)"},
	{"redelivered", LOAD(redelivered),
	 "for consumers: receipts of a record after its first one"},
	{"rebalances", LOAD(rebalances),
	 "for consumers: assignments of the member that got the most"},
	{"bytes_served", LOAD(bytes_served),
	 "of the values, served and late; 0: their size varies"},
	{"longest_outage_ns", LOAD(longest_ns), "longest outage of a single partition"},
	{"longest_outage_bar_ns", LOAD(longest_bar_ns),
	 "error bar: the true value differs by at most this"},
	{"longest_outage_partition", LOAD(longest_partition), "-1: none"},
	{"any_out_ns", LOAD(any_ns),
	 "time in which at least one partition was unavailable"},
	{"all_out_ns", LOAD(all_ns),
	 "time in which all partitions with load were unavailable"},
	{"worst_schedule_lag_ns", LOAD(worst_lag_ns),
	 "longest time from a record's due time until kchaos sent it, less the wait for a full queue"},
	{"saturated", LOAD(saturated),
	 "records that kchaos sent too late, or that did not fit into the client's queue"},
	{"latency", VALUE_BY(struct scheduled_load, latency, "latency?", latency_json),
	 "from the scheduled time to the response"},
	{"end_to_end",
	 VALUE_BY(struct scheduled_load, end_to_end, "latency?", latency_json),
	 "for consumers: from a record's scheduled time at its producer to its first receipt"},
	{"errors", VALUE_BY(struct scheduled_load, errors, "[error]", errors_json),
	 "the most frequent ones"},
	{"expected",
	 VALUE_BY(struct scheduled_load, expected, "expected?", expected_json),
	 "the outage that the rules expect in this phase; null: no rule applies, or the whole run"},
	JSON_ROW_END,
};
const struct json_table scheduled_load_table = {.name = "demand",
						.rows = scheduled_load_rows};

#define RATE(member)    VALUE_AT(struct rate, member)
#define RATE_NS(member) VALUE_KNOWN(struct rate, member)
static const struct json_row over_time_rows[] = {
	{"due", RATE(due), NULL},
	{"served", RATE(served), NULL},
	{"late", RATE(late), NULL},
	{"rejected", RATE(rejected), NULL},
	{"unknown", RATE(unknown), NULL},
	{"p50_ns", RATE_NS(p50_ns), "latency; null: no response"},
	{"p99_ns", RATE_NS(p99_ns), NULL},
	{"max_ns", RATE_NS(max_ns), NULL},
	JSON_ROW_END,
};
const struct json_table over_time_table = {
	.name = "over_time", .rows = over_time_rows, .is_columns = true};

/* ---- outages ---- */

#define CAUSE_NS(member) VALUE_INSTANT(struct window, attribution.member)
static const struct json_row cause_rows[] = {
	{"action", VALUE_AT(struct window, outage.action), "index in actions"},
	{"fault_ns", CAUSE_NS(fault_ns), "when it took effect on its first node"},
	{"isr_without_dead_ns", CAUSE_NS(fenced_ns),
	 "when the ISR had no dead node any more"},
	{"leader_seen_ns", CAUSE_NS(leader_ns),
	 "when the partition had a leader that was up"},
	{"cluster_share_ns", CAUSE_NS(cluster_share_ns),
	 "time until the cluster was available again"},
	{"client_share_ns", CAUSE_NS(client_share_ns),
	 "time from then to the first success"},
	JSON_ROW_END,
};
const struct json_table cause_table = {.name = "cause", .rows = cause_rows};

static json_t *cause_json(const void *context, const void *window)
{
	const struct window *w = window;

	return w->outage.action < 0 ? json_null()
				    : json_table_object(&cause_table, w, context);
}

struct reason_result {
	const char *name;
	int64_t ns;
};

static const struct json_row reason_rows[] = {
	{"name", VALUE_AT(struct reason_result, name), NULL},
	{"ns", VALUE_AT(struct reason_result, ns), "time with this reason"},
	JSON_ROW_END,
};
const struct json_table reason_table = {.name = "reason", .rows = reason_rows};

static json_t *reasons_json(const void *context, const void *ns)
{
	const int64_t *shares = ns;
	json_t *list = json_array();

	for (unsigned r = 0; r < REASON_COUNT; r++) {
		struct reason_result one = {reason_key((enum reason)r), shares[r]};

		if (shares[r])
			value_push(list, json_table_object(&reason_table, &one, context));
	}
	return list;
}

static json_t *reason_json(UNUSED const void *context, const void *reason)
{
	return value_text(reason_key(*(const enum reason *)reason));
}

static json_t *target_json(const void *context, const void *window)
{
	const struct results *r = context;
	const struct window *w = window;
	char *name = findings_target_name(&r->f, w->workload, w->partition);
	json_t *value = value_text(name);

	free(name);
	return value;
}

#define WINDOW(member) VALUE_AT(struct window, member)
static const struct json_row window_rows[] = {
	{"partition", WINDOW(partition), NULL},
	{"part", VALUE_MADE("s", target_json),
	 "what was unavailable: payments/3, kafka2, any broker"},
	{"from_ns", WINDOW(outage.from_ns), "earliest possible start"},
	{"from_latest_ns", WINDOW(outage.from_latest_ns), "latest possible start"},
	{"to_earliest_ns", WINDOW(outage.to_earliest_ns), "earliest possible end"},
	{"to_ns", WINDOW(outage.to_ns), "latest possible end"},
	{"open", WINDOW(outage.open), "the outage did not end during the measurement"},
	{"unstarted", WINDOW(unstarted),
	 "there was no successful request before the outage"},
	{"widened", WINDOW(widened),
	 "kchaos was delayed at the start or the end; the error bars include it"},
	{"records", WINDOW(records), "due during the outage"},
	{"unserved", WINDOW(unserved), "those that never succeeded"},
	{"errors", VALUE_BY(struct window, errors, "[error]", errors_json),
	 "the most frequent ones"},
	{"other_errors", WINDOW(other_errors), "number of all others"},
	{"cause", VALUE_MADE("cause?", cause_json), "null: no fault explains the outage"},
	{"reason", VALUE_BY(struct window, why.reason, "s", reason_json),
	 "reason with the largest share of the outage"},
	{"reasons", VALUE_BY(struct window, why.ns, "[reason]", reasons_json),
	 "their sum is the length of the outage, between the middles of its error intervals"},
	{"evidence", VALUE_MESSAGES(struct window, why.evidence, why.n_evidence),
	 "text for people, the main reason first; the wording may change"},
	JSON_ROW_END,
};
const struct json_table window_table = {.name = "window", .rows = window_rows};

/* ---- workloads without a schedule ---- */

static const struct workload_plan *workload_plan_of(const struct results *r,
						    const struct workload_finding *w)
{
	return &r->header.plan.workloads[w - r->f.workloads];
}

struct perf_result {
	struct perf_finding found;
	int64_t records;
	double mib_per_s, peak_mib_per_s;
};

#define PERF(member)    VALUE_AT(struct perf_result, found.member)
#define PERF_NS(member) VALUE_INSTANT(struct perf_result, found.member)
static const struct json_row perf_rows[] = {
	{"records", VALUE_AT(struct perf_result, records),
	 "number of records in the scenario"},
	{"sent", PERF(sent), "acked + rejected + unknown"},
	{"acked", PERF(acked), NULL},
	{"rejected", PERF(rejected), NULL},
	{"unknown", PERF(unknown), NULL},
	{"from_ns", PERF_NS(from_ns), "when the first record was sent"},
	{"to_ns", PERF_NS(to_ns), "when the last response arrived"},
	{"per_s", VALUE_OR_NULL(struct perf_result, found.per_s), "acknowledged records"},
	{"mib_per_s", VALUE_OR_NULL(struct perf_result, mib_per_s), NULL},
	{"peak_per_s", VALUE_OR_NULL(struct perf_result, found.peak_per_s),
	 "in the best second"},
	{"peak_mib_per_s", VALUE_OR_NULL(struct perf_result, peak_mib_per_s), NULL},
	{"peak_ns", PERF_NS(peak_ns), "start of the best second"},
	{"full_ns", PERF(full_ns), "time in which the client's queue was full"},
	{"generator_bound", PERF(generator_bound),
	 "the queue was hardly ever full: kchaos was the bottleneck"},
	{"latency", VALUE_BY(struct perf_result, found.latency, "latency?", latency_json),
	 "from handing the record to the client to the response"},
	JSON_ROW_END,
};
const struct json_table perf_table = {.name = "bulk", .rows = perf_rows};

static json_t *perf_json(const void *context, const void *workload)
{
	const struct workload_finding *w = workload;
	const struct workload_plan *plan = workload_plan_of(context, w);
	struct perf_result p;

	if (!w->perf)
		return json_null();
	p = (struct perf_result){
		.found = *w->perf,
		.records = plan->records,
		.mib_per_s = workload_mib_per_s(plan, w->perf->per_s),
		.peak_mib_per_s = workload_mib_per_s(plan, w->perf->peak_per_s)};
	if (p.found.from_ns == NEVER)
		p.found.peak_ns = NEVER;
	return json_table_object(&perf_table, &p, context);
}

/* ---- transactions ---- */

static json_t *transaction_outcome_json(UNUSED const void *context, const void *outcome)
{
	switch ((enum outcome) * (const uint8_t *)outcome) {
	case OUTCOME_ACKED: return value_text("committed");
	case OUTCOME_REJECTED: return value_text("aborted");
	case OUTCOME_UNKNOWN: break;
	}
	return value_text("in doubt");
}

#define BROKEN(member) VALUE_AT(struct broken_transaction, member)
static const struct json_row broken_transaction_rows[] = {
	{"first", BROKEN(first), "sequence number of its first record"},
	{"next", BROKEN(next), "the same of the first record behind it"},
	{"outcome",
	 VALUE_BY(struct broken_transaction, outcome, "s", transaction_outcome_json),
	 "committed, aborted or in doubt"},
	{"records", BROKEN(records), "that it had"},
	{"found", BROKEN(found), "that can be read"},
	{"begin_ns", BROKEN(begin_ns), NULL},
	{"end_ns", BROKEN(done_ns), NULL},
	JSON_ROW_END,
};
const struct json_table broken_transaction_table = {.name = "broken_transaction",
						    .rows = broken_transaction_rows};

#define TRANSACTIONS(member)    VALUE_AT(struct transactions_finding, member)
#define TRANSACTIONS_NS(member) VALUE_KNOWN(struct transactions_finding, member)
static const struct json_row transactions_rows[] = {
	{"committed", TRANSACTIONS(committed), NULL},
	{"aborted", TRANSACTIONS(aborted), NULL},
	{"aborted_on_purpose", TRANSACTIONS(aborted_on_purpose),
	 "of the aborted ones: by abort_every or abort_share"},
	{"records_aborted_on_purpose", TRANSACTIONS(records_aborted_on_purpose),
	 "their records, which the verification does not count"},
	{"in_doubt", TRANSACTIONS(in_doubt),
	 "the producer was lost while it waited for the commit"},
	{"torn", TRANSACTIONS(torn),
	 "committed or in doubt, and only a part of the records can be read"},
	{"aborted_visible", TRANSACTIONS(aborted_visible),
	 "records of aborted transactions that can be read"},
	{"unverified", TRANSACTIONS(unverified),
	 "transactions that the verification did not read completely"},
	{"fenced", TRANSACTIONS(fenced),
	 "producers that were refused: another one has their transactional id, or their transaction timed out"},
	{"is_copying", TRANSACTIONS(is_copying),
	 "the workload copies the records of another topic"},
	{"copied", TRANSACTIONS(copied), "records copied at least once"},
	{"not_copied", TRANSACTIONS(not_copied),
	 "records that were skipped: later ones of their partition were copied"},
	{"copied_again", TRANSACTIONS(copied_again), "copies beyond the first"},
	{"held_back", TRANSACTIONS(held_back),
	 "offsets that an open transaction hides from readers after the run"},
	{"commit_p50_ns", TRANSACTIONS_NS(commit_p50_ns), "duration of the commits"},
	{"commit_max_ns", TRANSACTIONS_NS(commit_max_ns), NULL},
	{"blocked_ns", TRANSACTIONS(blocked_ns),
	 "longest time in which no transaction could be committed"},
	{"blocked_at_ns", VALUE_INSTANT(struct transactions_finding, blocked_at_ns),
	 "its start"},
	{"first_broken",
	 VALUE_ARRAY(struct transactions_finding, first_broken, n_first_broken,
		     &broken_transaction_table),
	 "the first transactions that are torn or visible although aborted"},
	JSON_ROW_END,
};
const struct json_table transactions_table = {.name = "transactions",
					      .rows = transactions_rows};

/* Left out where there are none. */
static json_t *transactions_json(const void *context, const void *workload)
{
	const struct results *r = context;
	const struct workload_finding *w = workload;
	const struct transactions_finding *x = findings_transactions(
		&r->f, (size_t)(w - r->f.workloads));

	return x ? json_table_object(&transactions_table, x, context) : NULL;
}

/* ---- clients that were ended or paused ---- */

#define CLIENT_LOSS(member) VALUE_AT(struct client_loss, member)
static const struct json_row client_loss_rows[] = {
	{"client", CLIENT_LOSS(member), "number of the client, from 0"},
	{"how", CLIENT_LOSS(how), "killed, stopped or paused"},
	{"at_ns", CLIENT_LOSS(at_ns), NULL},
	{"partitions",
	 VALUE_PLAIN_LIST(struct client_loss, partitions.id, partitions.len),
	 "that it had"},
	{"unread_ns", VALUE_INSTANT(struct client_loss, unread_ns),
	 "time until all of them were read again; null: they were not"},
	{"redelivered", CLIENT_LOSS(again),
	 "records of these partitions that were received before and again afterwards"},
	JSON_ROW_END,
};
const struct json_table client_loss_table = {.name = "client_loss",
					     .rows = client_loss_rows};

/* Left out where there are none. */
static json_t *client_losses_json(const void *context, const void *workload)
{
	const struct results *r = context;
	const struct workload_finding *w = workload;
	struct client_losses l = client_losses_find(&r->f, (size_t)(w - r->f.workloads));
	json_t *list = l.len ? json_table_list(&client_loss_table, l.at, l.len,
					       sizeof(*l.at), context)
			     : NULL;

	client_losses_free(&l);
	return list;
}

/* ---- workloads ---- */

static json_t *workload_name_json(const void *context, const void *workload)
{
	return value_text(workload_plan_of(context, workload)->name);
}

static json_t *workload_topic_json(const void *context, const void *workload)
{
	return value_text(workload_plan_of(context, workload)->topic);
}

static json_t *late_after_json(const void *context, const void *workload)
{
	return json_integer(workload_plan_of(context, workload)->late_after_ns);
}

static json_t *unrecorded_json(UNUSED const void *context, const void *workload)
{
	const struct workload_finding *w = workload;

	return span_ns(w->unrecorded) ? json_integer(w->unrecorded.from_ns) : NULL;
}

static json_t *operation_json(UNUSED const void *context, const void *operation)
{
	return value_text(operation_name(*(const enum operation *)operation));
}

static json_t *workload_phases_json(const void *context, const void *workload)
{
	const struct results *r = context;
	const struct workload_finding *w = workload;

	return json_table_list(&scheduled_load_table, w->phases, r->header.plan.n_phases,
			       sizeof(*w->phases), context);
}

static json_t *over_time_json(const void *context, const void *rates)
{
	const struct results *r = context;
	const struct rate *all = *(const struct rate *const *)rates;

	return json_table_columns(&over_time_table, all, all ? r->f.n_buckets : 0,
				  sizeof(*all), context);
}

static json_t *shares_json(const void *context, const void *workload)
{
	const struct results *r = context;
	const struct workload_finding *w = workload;
	json_t *rows = json_array();

	for (size_t p = 0; w->shares && p <= r->header.plan.n_phases; p++) {
		json_t *row = json_array();

		for (size_t i = 0; i < w->n_partitions; i++) {
			const struct share *s = &w->shares[p * w->n_partitions + i];

			value_push(row, json_pack("[I,I]", (json_int_t)s->due,
						  (json_int_t)s->served));
		}
		value_push(rows, row);
	}
	return rows;
}

#define WORKLOAD(member) VALUE_AT(struct workload_finding, member)
static const struct json_row workload_rows[] = {
	{"name", VALUE_MADE("s", workload_name_json), NULL},
	{"plane", VALUE_BY(struct workload_finding, operation, "s", operation_json),
	 "operation: produce, consume, metadata, describe, admin, group, new-client, http, command or record"},
	{"topic", VALUE_MADE("s", workload_topic_json), "empty: none"},
	{"measurable", WORKLOAD(measurable),
	 "false: with acks=0 there are no acknowledgements"},
	{"nonmonotonic_polls", WORKLOAD(nonmonotonic_polls),
	 "how often a consumer went back without a reason"},
	{"steady_p99_ns", VALUE_KNOWN(struct workload_finding, steady_p99_ns),
	 "99th percentile of latency before the first fault"},
	{"late_after_ns", VALUE_MADE("i", late_after_json),
	 "responses that take longer are late"},
	{"late_after_too_small", WORKLOAD(late_after_too_small),
	 "less than three times steady_p99_ns: short outages may be noise"},
	{"unrecorded_from_ns", VALUE_MADE("~i", unrecorded_json),
	 "only of a killed run: later outcomes and outages may be missing"},
	{"bulk", VALUE_MADE("bulk?", perf_json),
	 "null: the records have scheduled times"},
	{"transactions", VALUE_MADE("~transactions", transactions_json),
	 "only of workloads that write in transactions: how many were committed, aborted, in doubt and torn"},
	{"client_losses", VALUE_MADE("~[client_loss]", client_losses_json),
	 "only of consumers: clients that an action killed, stopped or paused, by time"},
	{"run", VALUE_OBJECT(struct workload_finding, run, &scheduled_load_table),
	 "the whole measurement"},
	{"phases", VALUE_MADE("[demand]", workload_phases_json), "each phase"},
	{"windows",
	 VALUE_LIST(struct workload_finding, windows, n_windows, &window_table),
	 "outages, by time"},
	{"over_time",
	 VALUE_BY(struct workload_finding, rates, "over_time", over_time_json),
	 "arrays with a value for each bucket of bucket_ns, from begin_ns on; by due time, with bulk by the time of the response"},
	{"shares", VALUE_MADE("[[[i]]]", shares_json),
	 "[due, served] for each phase and partition; the last element is for the whole run"},
	{"any_out", VALUE_SPANS(struct workload_finding, any, n_any),
	 "[from_ns, to_ns] in which at least one partition was unavailable"},
	{"all_out", VALUE_SPANS(struct workload_finding, all, n_all),
	 "[from_ns, to_ns] in which all partitions with load were unavailable"},
	JSON_ROW_END,
};
const struct json_table workload_table = {.name = "workload", .rows = workload_rows};
