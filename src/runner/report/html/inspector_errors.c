/* inspector_errors.c - the errors of kchaos' workloads and of captured clients, counted in steps of time. */
#include "runner/report/html/inspector.h"

#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/common/records.h"

enum { ERRORS_KIB = 150, ERROR_STEPS = 500 };
#define ERROR_STEP_LEAST_NS (100 * NS_PER_MS)

/* One error of one client. */
struct error_series {
	int code;
	struct error_burst steps[ERROR_STEPS];
};

struct error_list {
	const struct page *p;
	struct strbuf items;
	bool is_cut;
};

static void error_series_add(struct error_series *s, const struct findings *f,
			     struct error_burst more)
{
	int64_t step_ns = ns_max(ERROR_STEP_LEAST_NS,
				 (f->end_ns - f->begin_ns) / (ERROR_STEPS - 2));
	int64_t i = more.when.from_ns < f->begin_ns
			    ? 0
			    : 1 + (more.when.from_ns - f->begin_ns) / step_ns;
	struct error_burst *b = &s->steps[ns_min(i, ERROR_STEPS - 1)];

	if (!b->count)
		b->when = more.when;
	b->count += more.count;
	b->when = (struct span){ns_min(b->when.from_ns, more.when.from_ns),
				ns_max(b->when.to_ns, more.when.to_ns)};
}

static void error_list_add(struct error_list *l, const struct error_series *s,
			   const char *client, const char *request,
			   struct message meaning)
{
	const char *comma = "";

	l->is_cut |= l->items.len >= data_room(l->p, ERRORS_KIB);
	if (!l->is_cut) {
		data_write(&l->items, ",\n[\"%s\",\"%s\",\"%s\",\"%s\",[", client,
			   request, s->code ? kafka_error_name(s->code) : "",
			   page_message(l->p, &meaning));
		for (const struct error_burst *b = s->steps; b < s->steps + ERROR_STEPS;
		     b++) {
			if (!b->count)
				continue;
			data_write(&l->items, "%s[%lld,%lld,%llu]", comma,
				   data_ms(l->p, b->when.from_ns),
				   data_ms(l->p, b->when.to_ns),
				   (unsigned long long)b->count);
			comma = ",";
		}
		strbuf_addstr(&l->items, "]]");
	}
}

static void error_list_add_ledgers(struct error_list *l, size_t workload,
				   enum ledger_kind kind)
{
	const struct findings *f = l->p->f;
	const struct workload_plan *w = &l->p->plan->workloads[workload];
	struct ledger_cursor at = {0};
	struct error_series *all = NULL;
	size_t len = 0;

	for (const uint8_t *packed;
	     (packed = ledger_next_row(f->run, kind, workload, &at));) {
		struct produced row;
		size_t i = 0;
		int64_t at_ns;

		produced_unpack(&row, packed);
		if (!row.error)
			continue;
		while (i < len && all[i].code != row.error)
			i++;
		if (i == len)
			*GROW(all, len) = (struct error_series){.code = row.error};
		at_ns = ns_max(row.due_ns, row.done_ns);
		error_series_add(&all[i], f, (struct error_burst){{at_ns, at_ns}, 1});
	}
	for (size_t i = 0; i < len; i++)
		error_list_add(l, &all[i], w->name,
			       operation_name(f->workloads[workload].operation),
			       error_meaning(w, all[i].code));
	free(all);
}

/* A workload without a schedule records when its records failed, but not with which error then. */
static void error_list_add_intervals(struct error_list *l, size_t workload)
{
	const struct findings *f = l->p->f;
	struct ledger_cursor at = {0};
	struct error_series s = {0};
	bool has_any = false;

	for (const uint8_t *packed;
	     (packed = ledger_next_row(f->run, LEDGER_INTERVALS, workload, &at));) {
		struct perf_interval row;

		perf_interval_unpack(&row, packed);
		if (!row.rejected && !row.unknown)
			continue;
		has_any = true;
		error_series_add(
			&s, f,
			(struct error_burst){{row.from_ns, row.to_ns},
					     (uint64_t)row.rejected + row.unknown});
	}
	if (has_any)
		error_list_add(l, &s, l->p->plan->workloads[workload].name,
			       operation_name(f->workloads[workload].operation),
			       MESSAGE_PLAIN(PAGE_FAILED));
}

static void error_list_add_captured(struct error_list *l, const struct captured_client *c)
{
	for (size_t i = 0; !c->is_own && i < c->n_errors; i++) {
		const struct client_error *x = &c->errors[i];
		struct error_series s = {.code = x->code};

		for (size_t k = 0; k < x->n_bursts; k++)
			error_series_add(&s, l->p->f, x->bursts[k]);
		error_list_add(l, &s, page_message(l->p, &c->name), x->request,
			       message_pair(kafka_error_find(x->code)->meaning,
					    kafka_error_find(x->code)->russian));
	}
}

void inspector_write_errors(const struct page *p)
{
	const struct capture_findings *capture = subject_of_capture(p->f).capture;
	struct error_list l = {.p = p};

	for (size_t i = 0; capture && i < capture->n_clients; i++)
		error_list_add_captured(&l, &capture->clients[i]);
	for (size_t i = 0; i < p->plan->n_workloads; i++) {
		error_list_add_ledgers(&l, i, LEDGER_PRODUCED);
		error_list_add_ledgers(&l, i, LEDGER_REQUESTS);
		error_list_add_intervals(&l, i);
	}
	data_write_list(p, "errors", &l.items);
	data_write(p->out, "\"errorsCut\":%d,", l.is_cut);
}
