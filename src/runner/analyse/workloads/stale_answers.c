/*
 * stale_answers.c - finds outdated responses to metadata requests.
 *
 * Leader epochs only grow. For each response, the sum of the epochs of the topic's partitions is recorded
 * (model/run/ledger.h). It is compared with the sum of the highest epochs that any broker had reported to the
 * observer when the request was sent. If it is lower, the response is stale.
 */
#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/workloads/steps.h"

struct known_step {
	int64_t at_ns;
	int64_t sum;
};

/* The known leader epochs of a topic over time. */
struct known {
	const struct topic_plan *topic;
	int32_t *epochs; /* per partition; -1: unknown yet */
	struct known_step *steps;
	size_t len;
};

static void known_epochs_update(struct known *k, const struct event *ev, int64_t *sum)
{
	int32_t *epoch;

	if (ev->kind != EVENT_PARTITION || !ev->topic || ev->partition < 0 ||
	    ev->partition >= k->topic->partitions ||
	    strcmp(ev->topic, k->topic->name) != 0)
		return;
	epoch = &k->epochs[ev->partition];
	if (ev->epoch <= *epoch)
		return;
	*sum += (int64_t)ev->epoch - *epoch;
	*epoch = ev->epoch;
	*GROW(k->steps, k->len) = (struct known_step){ev->at_ns, *sum};
}

static void find_known(struct known *k, const struct timeline *t)
{
	int64_t sum = -(int64_t)k->topic->partitions;

	k->epochs = xcalloc((size_t)k->topic->partitions + 1, sizeof(*k->epochs));
	for (int p = 0; p < k->topic->partitions; p++)
		k->epochs[p] = -1;
	for (size_t i = 0; i < t->len; i++)
		known_epochs_update(k, &t->at[i], &sum);
	free(k->epochs);
}

/* The known sum at `at_ns`; INT64_MIN: none. */
static int64_t known_at(const struct known *k, int64_t at_ns)
{
	size_t low = 0, high = k->len;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (k->steps[mid].at_ns <= at_ns)
			low = mid + 1;
		else
			high = mid;
	}
	return low ? k->steps[low - 1].sum : INT64_MIN;
}

static void stale_response_mark(struct records *records, const struct produced *row,
				bool must_be_fresh)
{
	struct scheduled_record *it = records_find(records, row->seq);

	if (!it)
		return;
	it->flags |= RECORD_STALE;
	if (!must_be_fresh)
		return;
	it->outcome = OUTCOME_REJECTED;
	it->error = CLIENT_ERR_OUTDATED;
}

static void mark_rows(const struct known *k, const struct ledger *l,
		      struct records *records, bool must_be_fresh)
{
	struct produced row;

	for (size_t i = 0; i < l->len; i++) {
		produced_unpack(&row, ledger_row(l, i));
		if (row.outcome == OUTCOME_ACKED && row.offset < known_at(k, row.sent_ns))
			stale_response_mark(records, &row, must_be_fresh);
	}
}

static void mark_workload(const struct findings *f, size_t workload,
			  struct records *records)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	struct known k = {.topic = plan_topic(&f->run->header.plan, w->topic)};

	if (w->kind != WORKLOAD_REQUEST || w->ask != OPERATION_METADATA || !k.topic)
		return;
	find_known(&k, &f->run->timeline);
	for (size_t i = 0; i < f->run->n_ledgers; i++) {
		const struct ledger *l = &f->run->ledgers[i];

		if (l->kind == LEDGER_REQUESTS && l->workload == workload)
			mark_rows(&k, l, records, w->fresh);
	}
	free(k.steps);
}

void find_stale_answers(const struct findings *f, struct records *records)
{
	for (size_t i = 0; i < f->run->header.plan.n_workloads; i++)
		mark_workload(f, i, &records[i]);
}
