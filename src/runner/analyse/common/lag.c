#include "runner/analyse/common/lag.h"

#include "base/mem.h"
#include "base/sort.h"
#include "base/spill.h"
#include "runner/analyse/common/series.h"

static int lag_compare(const void *a, const void *b)
{
	const int64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static void lag_note_wait(struct consumer_lag *lag, const struct scheduled_record *it,
			  int64_t received, int64_t from_ns, int64_t to_ns)
{
	int64_t waited = (received < to_ns ? received : to_ns) - it->due_ns;

	if (it->due_ns >= to_ns)
		return;
	lag->due++;
	if (received > from_ns && waited > lag->ns)
		lag->ns = waited;
	if (received < to_ns)
		return;
	lag->end_records++;
	if (waited > lag->end_ns)
		lag->end_ns = waited;
}

/* The number grows with each acknowledgement only: it is largest at one of them, or at the beginning. */
static uint64_t lag_find_most(const int64_t *due, const int64_t *received, size_t n,
			      int64_t from_ns, int64_t to_ns)
{
	size_t gone = 0;
	uint64_t most = 0;

	for (size_t i = 0; i < n && due[i] < to_ns; i++, spill_step()) {
		int64_t at = due[i] > from_ns ? due[i] : from_ns;

		while (gone < n && received[gone] <= at)
			gone++;
		/* A receipt may be written down before the acknowledgement. */
		if (i + 1 > gone && i + 1 - gone > most)
			most = i + 1 - gone;
	}
	return most;
}

static struct consumer_lag lag_of_series(const struct workload_series *s, int64_t from_ns,
					 int64_t to_ns)
{
	size_t n = s->first[s->n_partitions];
	int64_t *due = spill_new(n + 1, sizeof(*due));
	int64_t *received = series_passed_ns(s);
	struct consumer_lag lag = {0};

	for (size_t i = 0; i < n; i++, spill_step()) {
		due[i] = s->items[i].due_ns;
		if (received[i] == NEVER)
			received[i] = INT64_MAX;
		lag_note_wait(&lag, &s->items[i], received[i], from_ns, to_ns);
	}
	sort_nearly(due, n, sizeof(*due), lag_compare);
	sort_nearly(received, n, sizeof(*received), lag_compare);
	lag.records = lag_find_most(due, received, n, from_ns, to_ns);
	spill_free(due);
	spill_free(received);
	return lag;
}

struct consumer_lag findings_lag(const struct findings *f, size_t workload,
				 int64_t from_ns, int64_t to_ns)
{
	const struct plan *plan = &f->run->header.plan;
	struct measurement m = {f->begin_ns, f->end_ns, !f->run->ended};
	struct records *records = xcalloc(plan->n_workloads + 1, sizeof(*records));
	struct workload_series s;
	struct consumer_lag lag;
	struct err e = {0};

	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind == WORKLOAD_PRODUCE)
			(void)records_load(&records[i], f->run, i,
					   &e); /* findings_make() could */
	series_of_consumer(&s, f->run, workload, records, &m);
	lag = lag_of_series(&s, from_ns, to_ns);
	series_release(&s);
	for (size_t i = 0; i < plan->n_workloads; i++)
		records_release(&records[i]);
	free(records);
	return lag;
}
