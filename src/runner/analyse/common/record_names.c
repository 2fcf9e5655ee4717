#include "runner/analyse/common/record_names.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/analyse/common/records.h"

#include <inttypes.h>

#define CAPTURED_PREFIX "capture:r"

struct id_series workload_id_series(const struct run *run, size_t workload)
{
	return (struct id_series){run->header.plan.workloads[workload].id_form,
				  run->header.run_id, workload, 0};
}

/* Of an event that tells which id a request got; else REF_NONE. */
static struct record_ref event_assigned_request(const struct plan *plan,
						const struct event *ev)
{
	const struct workload_plan *w = ev->kind == EVENT_WORKLOAD && ev->name &&
							fact_id(&ev->fact) ==
								FACT_ID_ASSIGNED
						? plan_workload(plan, ev->name)
						: NULL;
	int64_t seq;

	if (!w || !str_to_int(fact_value(&ev->fact, "request"), &seq))
		return (struct record_ref){0};
	return record_ref_of((size_t)(w - plan->workloads), (uint64_t)seq);
}

static bool record_refs_are_equal(struct record_ref a, struct record_ref b)
{
	return a.kind == b.kind && a.workload == b.workload && a.number == b.number;
}

const char *request_assigned_id(const struct run *run, struct record_ref ref)
{
	for (size_t i = 0; i < run->timeline.len; i++)
		if (record_refs_are_equal(event_assigned_request(&run->header.plan,
								 &run->timeline.at[i]),
					  ref))
			return fact_value(&run->timeline.at[i].fact, "id");
	return NULL;
}

char *record_name(const struct run *run, struct record_ref ref)
{
	const struct workload_plan *w;
	struct id_series ids;
	char id[REQUEST_ID_MAX];

	if (ref.kind == REF_NONE)
		return NULL;
	if (ref.kind == REF_CAPTURED)
		return xasprintf(CAPTURED_PREFIX "%" PRIu64, ref.number);
	w = &run->header.plan.workloads[ref.workload];
	if (!workload_has_ids(w) || w->id_from)
		return xasprintf("%s:%s%" PRIu64, w->name,
				 ref.kind == REF_TRANSACTION ? "t" : "", ref.number);
	ids = workload_id_series(run, ref.workload);
	return xstrdup(request_id_write(id, &ids, (uint32_t)ref.number));
}

/* ---- reading a name ---- */

static bool query_read_number(const char *text, struct record_ref kind,
			      struct record_ref *out)
{
	int64_t n;

	if (!str_to_int(text, &n) || n < 0 ||
	    (kind.kind != REF_CAPTURED && n > UINT32_MAX))
		return false;
	*out = (struct record_ref){kind.kind, kind.workload, (uint64_t)n};
	return true;
}

static void query_take_id(void *arg, uint32_t seq)
{
	struct record_ref *ref = arg;

	*ref = record_ref_of(ref->workload, seq);
}

static bool query_read_of_workload(const struct run *run, size_t workload,
				   const char *text, struct record_ref *out)
{
	const struct workload_plan *w = &run->header.plan.workloads[workload];
	const char *rest = str_starts(text, w->name) ? text + strlen(w->name) : "";
	struct id_series ids = workload_id_series(run, workload);
	struct id_search search;

	*out = (struct record_ref){.workload = workload};
	if (str_starts(rest, ":t") && workload_is_transactional(w))
		return query_read_number(
			rest + 2, (struct record_ref){REF_TRANSACTION, workload, 0}, out);
	if (*rest == ':' && w->kind != WORKLOAD_CONSUME)
		return query_read_number(rest + 1, record_ref_of(workload, 0), out);
	if (!workload_has_ids(w))
		return false;
	id_search_init(&search, &ids, query_take_id, out);
	id_search_feed(&search, text, strlen(text));
	return out->kind != REF_NONE;
}

/* "orders/1@305", or "orders-1@305" as Java's client and Spring write it. */
static bool query_read_place(const char *text, struct record_query *out)
{
	char *at, *partition;

	(void)snprintf(out->topic, sizeof(out->topic), "%s", text);
	at = strchr(out->topic, '@');
	if (!at)
		return false;
	*at = '\0';
	partition = strrchr(out->topic, strchr(out->topic, '/') ? '/' : '-');
	if (!partition)
		return false;
	*partition = '\0';
	return str_to_int(partition + 1, &out->partition) &&
	       str_to_int(at + 1, &out->offset) && out->offset >= 0;
}

bool record_query_parse(const struct run *run, const char *text, struct record_query *out)
{
	const struct plan *plan = &run->header.plan;
	struct stamp stamp;

	*out = (struct record_query){0};
	if (str_starts(text, CAPTURED_PREFIX))
		return query_read_number(text + strlen(CAPTURED_PREFIX),
					 (struct record_ref){REF_CAPTURED, OF_CAPTURE, 0},
					 &out->ref);
	if (stamp_read(text, strlen(text), &stamp)) {
		out->ref = record_ref_of(stamp.producer, stamp.seq);
		return stamp.run == run->header.run_id &&
		       stamp.producer < plan->n_workloads &&
		       plan->workloads[stamp.producer].kind == WORKLOAD_PRODUCE;
	}
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (query_read_of_workload(run, i, text, &out->ref))
			return true;
	for (size_t i = 0; i < run->timeline.len && !out->ref.kind; i++)
		if (strcmp(fact_value(&run->timeline.at[i].fact, "id"), text) == 0)
			out->ref = event_assigned_request(plan, &run->timeline.at[i]);
	return out->ref.kind || query_read_place(text, out);
}

bool record_query_is_place(const struct record_query *q, const char *topic,
			   int32_t partition, int64_t offset)
{
	return !q->ref.kind && offset == q->offset && partition == q->partition &&
	       topic && strcmp(topic, q->topic) == 0;
}

void record_refs_add(struct record_refs *all, struct record_ref ref)
{
	for (size_t i = 0; i < all->len; i++)
		if (record_refs_are_equal(all->at[i], ref))
			return;
	if (ref.kind)
		*GROW(all->at, all->len) = ref;
}

struct record_refs records_at_place(const struct run *run, const struct record_query *q)
{
	const struct plan *plan = &run->header.plan;
	struct record_refs all = {0};
	struct ledger_cursor at = {0};
	struct readback_record found;
	struct produced sent;
	const uint8_t *p;

	while ((p = ledger_next_row(run, LEDGER_READBACK, ANY_WORKLOAD, &at))) {
		readback_record_unpack(&found, p);
		if (found.producer < plan->n_workloads &&
		    record_query_is_place(q, plan->workloads[found.producer].topic,
					  found.partition, found.offset))
			record_refs_add(&all, record_ref_of(found.producer, found.seq));
	}
	for (size_t w = 0; w < plan->n_workloads; w++) {
		at = (struct ledger_cursor){0};
		while ((p = ledger_next_row(run, LEDGER_PRODUCED, w, &at))) {
			produced_unpack(&sent, p);
			if (record_query_is_place(q, plan->workloads[w].topic,
						  sent.partition, sent.offset))
				record_refs_add(&all, record_ref_of(w, sent.seq));
		}
	}
	return all;
}
