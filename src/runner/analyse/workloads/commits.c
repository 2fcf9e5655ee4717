#include "runner/analyse/workloads/commits.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/common/errors.h"
#include "runner/analyse/common/records.h"

/* The last record that a commit was to cover. */
struct uncommitted_record {
	int64_t partition, offset;
	bool was_received;
};

static int uncommitted_compare(const void *a, const void *b)
{
	const struct uncommitted_record *x = a, *y = b;

	if (x->partition != y->partition)
		return x->partition < y->partition ? -1 : 1;
	return (x->offset > y->offset) - (x->offset < y->offset);
}

/* Sorts `all`. Of equal ones, the search finds the same each time. */
static bool uncommitted_came_again(const struct run *run, size_t workload,
				   struct uncommitted_record *all, size_t len)
{
	struct ledger_cursor at = {0};
	struct consumed row;

	qsort(all, len, sizeof(*all), uncommitted_compare);
	for (const uint8_t *p;
	     (p = ledger_next_row(run, LEDGER_CONSUMED, workload, &at));) {
		struct uncommitted_record key, *found;

		consumed_unpack(&row, p);
		key = (struct uncommitted_record){row.partition, row.offset, false};
		found = bsearch(&key, all, len, sizeof(*all), uncommitted_compare);
		if (found && found->was_received)
			return true;
		if (found)
			found->was_received = true;
	}
	return false;
}

/* False: it is no failed commit of the workload. */
static bool failed_commit_read(const struct event *ev, const char *workload,
			       int64_t *code, struct uncommitted_record *r)
{
	if (ev->kind != EVENT_WORKLOAD || fact_id(&ev->fact) != FACT_COMMIT_FAILED ||
	    strcmp(ev->name, workload) != 0 ||
	    !str_to_int(fact_value(&ev->fact, "code"), code) ||
	    !str_to_int(fact_value(&ev->fact, "partition"), &r->partition) ||
	    !str_to_int(fact_value(&ev->fact, "offset"), &r->offset) || r->offset < 0)
		return false;
	r->offset--;
	return true;
}

struct failed_commits failed_commits_find(const struct findings *f, size_t workload,
					  struct span within)
{
	const char *name = f->run->header.plan.workloads[workload].name;
	const struct timeline *t = &f->run->timeline;
	struct failed_commits found = {.first_ns = NEVER};
	struct uncommitted_record *records = NULL;
	struct error_share top[WINDOW_ERRORS] = {0};
	struct error_count errors = {0};
	size_t len = 0;

	for (size_t i = 0; i < t->len && t->at[i].at_ns < within.to_ns; i++) {
		struct uncommitted_record r = {0};
		int64_t code;

		if (t->at[i].at_ns < within.from_ns ||
		    !failed_commit_read(&t->at[i], name, &code, &r))
			continue;
		if (!len)
			found.first_ns = t->at[i].at_ns;
		*GROW(records, len) = r;
		errors_add(&errors, (int16_t)code, 1);
	}
	(void)errors_top(&errors, top);
	found.count = len;
	found.error = top[0];
	found.has_redelivered = len &&
				uncommitted_came_again(f->run, workload, records, len);
	free(records);
	return found;
}
