#include "runner/record/reader.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/spill.h"
#include "base/str.h"
#include "model/run/ledger.h"
#include "runner/record/description_json.h"
#include "runner/record/event_json.h"
#include "runner/record/header_json.h"
#include "runner/record/ledger_file.h"
#include "runner/record/lengths.h"
#include "runner/record/mapped.h"
#include "runner/record/readback_rows.h"
#include "runner/record/upgrade.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>

enum { MAX_HEADER_BYTES = 64 * 1024 * 1024 };

/* If events have equal times, those of the first streams come first, so that a cause is before
 * its observation. */
static const char *const event_streams[] = {
	EVENTS_FILE,       "engine.jsonl",  "observer.jsonl",
	"load.jsonl",      "watched.jsonl", "health.jsonl",
	"user-data.jsonl", "connect.jsonl", "instrument.jsonl"};

bool run_dir_exists(const char *dir)
{
	return folder_has(dir, "run.json");
}

bool run_dir_needs(const char *path)
{
	static const char *const folders[] = {"load", "settle", "capture", "logs"};
	const char *name = path_last(path);
	char *given = path_dir(path), *folder = realpath(given, NULL);
	SCOPED(text_free) char *above = folder ? path_dir(folder) : NULL;
	bool is_needed = folder && run_dir_exists(folder) &&
			 (str_is(name, "run.json") || str_is(name, "kchaos.log") ||
			  str_ends(name, ".jsonl") || str_ends(name, ".yaml"));

	for (size_t i = 0; folder && i < ARRAY_LEN(folders); i++)
		is_needed |= str_is(path_last(folder), folders[i]) &&
			     run_dir_exists(above);
	free(folder);
	free(given);
	return is_needed;
}

int run_read_header(struct run_header *h, const char *dir, struct err *e)
{
	char *path = path_join(dir, "run.json");
	struct strbuf text = STRBUF_INIT;
	int rc = -1;

	if (file_read(path, MAX_HEADER_BYTES, &text, e) < 0)
		goto out;
	rc = header_from_json(h, strbuf_text(&text), text.len, e);
	if (rc < 0)
		err_wrap(e, "%s", path);
out:
	strbuf_release(&text);
	free(path);
	return rc;
}

/* ---- ledgers ---- */

const uint8_t *ledger_row(const struct ledger *l, size_t i)
{
	spill_step();
	return l->rows + i * l->row_bytes;
}

static void ledger_set_rows(struct ledger *l, const struct mapped *m)
{
	size_t bytes = m->len - LEDGER_HEADER_BYTES;

	l->rows = m->bytes + LEDGER_HEADER_BYTES;
	l->len = bytes / l->row_bytes;
	l->torn_bytes = bytes % l->row_bytes;
	l->map = m->map;
	l->map_bytes = m->len;
}

static bool instant_is_plausible(int64_t ns)
{
	return ns >= -SPAN_MOST && ns <= SPAN_MOST;
}

/* Only records without a response may have no done_ns. */
static bool produced_row_is_valid(const uint8_t *row)
{
	struct produced r;

	produced_unpack(&r, row);
	return instant_is_plausible(r.due_ns) && instant_is_plausible(r.sent_ns) &&
	       (instant_is_plausible(r.done_ns) ||
		(r.done_ns == NEVER && r.outcome != OUTCOME_ACKED));
}

static bool consumed_row_is_valid(const uint8_t *row)
{
	struct consumed r;

	consumed_unpack(&r, row);
	return instant_is_plausible(r.received_ns);
}

/* Rows of ranges and intervals must be in order, and must not overlap. */
struct row_order {
	int64_t to_ns;  /* of the last interval */
	uint64_t group; /* of the last range; each group begins again at 0 */
	uint64_t end;
};

static bool range_is_valid(struct row_order *o, uint64_t group, uint32_t from,
			   uint32_t count)
{
	uint64_t end = (uint64_t)from + count;

	if (group != o->group)
		o->end = 0;
	if (group < o->group || count == 0 || from < o->end || end > UINT64_C(1) << 32)
		return false;
	o->group = group;
	o->end = end;
	return true;
}

/* Intervals must not overlap, so that their lengths can be added. */
static bool interval_row_is_valid(struct row_order *o, const uint8_t *row)
{
	struct perf_interval r;

	perf_interval_unpack(&r, row);
	if (!instant_is_plausible(r.from_ns) || !instant_is_plausible(r.to_ns) ||
	    r.from_ns > r.to_ns || r.from_ns < o->to_ns)
		return false;
	o->to_ns = r.to_ns;
	return r.full_ns >= 0 && r.full_ns <= r.to_ns - r.from_ns &&
	       r.latency_sum_us >= 0 && r.latency_max_ns >= 0 &&
	       instant_is_plausible(r.latency_max_ns);
}

static bool outcome_row_is_valid(struct row_order *o, const uint8_t *row)
{
	struct perf_outcome r;

	perf_outcome_unpack(&r, row);
	return range_is_valid(o, 0, r.from, r.count);
}

static bool copies_row_is_valid(struct row_order *o, const uint8_t *row)
{
	struct perf_copies r;

	perf_copies_unpack(&r, row);
	return r.again <= 1 &&
	       range_is_valid(o, (uint64_t)r.producer * 2 + r.again, r.from, r.count);
}

typedef bool row_check_fn(const uint8_t *row);

/* Times are checked here, so that other functions can rely on them. */
static row_check_fn *const row_checks[] = {
	[LEDGER_PRODUCED] = produced_row_is_valid,
	[LEDGER_REQUESTS] = produced_row_is_valid,
	[LEDGER_CONSUMED] = consumed_row_is_valid,
	[LEDGER_READBACK] = NULL,
	[LEDGER_ARRIVED] = NULL,
	[LEDGER_INTERVALS] = NULL,
	[LEDGER_LATENCIES] = NULL,
	[LEDGER_OUTCOMES] = NULL,
	[LEDGER_COPIES] = NULL,
	[LEDGER_ORDER] = NULL,
};

static bool ledger_row_is_valid(enum ledger_kind kind, struct row_order *o,
				const uint8_t *row)
{
	if (kind == LEDGER_INTERVALS)
		return interval_row_is_valid(o, row);
	if (kind == LEDGER_OUTCOMES)
		return outcome_row_is_valid(o, row);
	if (kind == LEDGER_COPIES)
		return copies_row_is_valid(o, row);
	return !row_checks[kind] || row_checks[kind](row);
}

static int check_rows(const struct ledger *l, struct err *e)
{
	struct row_order order = {.to_ns = -SPAN_MOST};
	/* the first record of the first partition, or that partition if it is empty */
	size_t zero_rows = l->kind == LEDGER_READBACK || l->kind == LEDGER_ORDER;

	for (size_t i = 0; i < l->len; i++)
		if (!ledger_row_is_valid(l->kind, &order, ledger_row(l, i)))
			return err_set(e, CODE_RUN_DAMAGED, "row %zu is damaged", i);
	return mapped_check_zeros(l->rows, l->len, l->row_bytes, zero_rows, e);
}

static int map_rows(struct ledger *l, const char *path, struct err *e)
{
	struct mapped m;

	if (mapped_open(&m, path, e) < 0)
		return -1;
	/* the run ended while the header was written */
	if (m.len < LEDGER_HEADER_BYTES) {
		l->torn_bytes = m.len;
		mapped_release(&m);
		return 0;
	}
	if (ledger_header_read(m.bytes, l->kind, e) == 0) {
		ledger_set_rows(l, &m);
		if (check_rows(l, e) == 0)
			return 0;
	}
	mapped_release(&m);
	return err_wrap(e, "%s", path);
}

static int ledger_find_workload(const struct run *run, const char *file, struct ledger *l,
				struct err *e)
{
	char *name = ledger_workload_of(file, &l->member);
	const struct workload_plan *w = name ? plan_workload(&run->header.plan, name)
					     : NULL;

	free(name);
	if (!w)
		return err_set(e, CODE_RUN_DAMAGED,
			       "'%s/load/%s' belongs to no workload of the plan",
			       run->dir, file);
	l->workload = (size_t)(w - run->header.plan.workloads);
	return 0;
}

/* `name`: path in the run directory. */
static int add_ledger(struct run *run, const char *name, enum ledger_kind kind,
		      struct err *e)
{
	struct ledger l = {.kind = kind, .row_bytes = ledger_row_bytes(kind)};
	SCOPED(text_free) char *path = nullptr;
	int rc;

	if (!ledger_is_readback(kind) &&
	    ledger_find_workload(run, strrchr(name, '/') + 1, &l, e) < 0)
		return -1;
	path = path_join(run->dir, name);
	rc = map_rows(&l, path, e);
	if (rc == 0)
		*GROW(run->ledgers, run->n_ledgers) = l;
	return rc;
}

static int add_entry(struct run *run, const char *file, struct err *e)
{
	SCOPED(text_free) char *name = xasprintf("load/%s", file);
	enum ledger_kind kind;
	int rc = 0;

	if (ledger_kind_of(name, &kind))
		rc = add_ledger(run, name, kind, e);
	return rc;
}

static int ledgers_add_load_dir(struct run *run, struct err *e)
{
	SCOPED(text_free) char *folder = path_join(run->dir, "load");
	struct dirent **entries = NULL;
	int n = scandir(folder, &entries, NULL, NULL);
	int rc = 0;

	if (n < 0 && errno != ENOENT)
		rc = err_set_errno(e, CODE_FILE_READ, "cannot open '%s'", folder);
	for (int i = 0; i < n; i++) {
		if (rc == 0)
			rc = add_entry(run, entries[i]->d_name, e);
		free(entries[i]);
	}
	free(entries);
	return rc;
}

/* Sorts the files, because directories are listed in any order, and reports must not depend on
 * it. */
static int ledger_compare(const void *x, const void *y)
{
	const struct ledger *a = x, *b = y;

	if (a->workload != b->workload)
		return a->workload < b->workload ? -1 : 1;
	if (a->member != b->member)
		return a->member < b->member ? -1 : 1;
	return (int)a->kind - (int)b->kind;
}

static int add_settled(struct run *run, const char *name, enum ledger_kind kind,
		       struct err *e)
{
	SCOPED(text_free) char *path = path_join(run->dir, name);
	int rc = 0;

	if (file_exists(path))
		rc = add_ledger(run, name, kind, e);
	return rc;
}

/* Opens all ledgers, sorted by workload, member and kind. */
static int ledgers_open(struct run *run, struct err *e)
{
	if (ledgers_add_load_dir(run, e) < 0)
		return -1;
	if (run->n_ledgers > 0)
		qsort(run->ledgers, run->n_ledgers, sizeof(*run->ledgers),
		      ledger_compare);
	if (add_settled(run, "settle/found", LEDGER_READBACK, e) < 0 ||
	    add_settled(run, "settle/arrived", LEDGER_ARRIVED, e) < 0 ||
	    add_settled(run, "settle/copies", LEDGER_COPIES, e) < 0)
		return -1;
	return add_settled(run, "settle/order", LEDGER_ORDER, e);
}

static void ledgers_close(struct run *run)
{
	for (size_t i = 0; i < run->n_ledgers; i++) {
		SCOPED(mapped_release)
		struct mapped m = {.map = run->ledgers[i].map,
				   .len = run->ledgers[i].map_bytes};
	}
	free(run->ledgers);
	run->ledgers = NULL;
	run->n_ledgers = 0;
}

/* Phases are checked here, so that other functions can rely on them. Actions within other
 * actions have higher numbers than those of the plan. */
static int check_indices(const struct event *ev, const struct plan *p, struct err *e)
{
	if (ev->phase == NO_PHASE && ev->action < 0)
		return 0;
	if (ev->phase < 0 || ev->phase >= (int)p->n_phases)
		return ev->phase == NO_PHASE
			       ? 0
			       : err_set(e, CODE_RUN_DAMAGED, "the plan has no phase %d",
					 ev->phase);
	return 0;
}

static int run_add_event_line(struct run *run, const char *line, size_t n, struct err *e)
{
	struct event ev;
	bool is_end;

	switch (event_from_json(&ev, line, n, e)) {
	case EVENT_LINE_BAD: return -1;
	case EVENT_LINE_NEW: run->new_lines++; return 0;
	case EVENT_LINE_OK: break;
	}
	is_end = ev.kind == EVENT_RUN && ev.text && strcmp(ev.text, "end") == 0;
	if (check_indices(&ev, &run->header.plan, e) < 0 ||
	    (is_end && lengths_check(&ev, run->dir, e) < 0)) {
		event_release(&ev);
		return -1;
	}
	run->ended |= is_end;
	ev.order = run->timeline.len + run->samples.len;
	if (event_samples_add(&run->samples, &ev, line, n))
		event_release(&ev);
	else
		*timeline_add(&run->timeline) = ev;
	return 0;
}

static int run_add_snapshot_line(struct run *run, const char *line, size_t n,
				 struct err *e)
{
	return description_from_json(GROW(run->snapshots, run->n_snapshots), line, n, e);
}

typedef int line_read_fn(struct run *run, const char *line, size_t n, struct err *e);

/* Returns 1 if the last line is incomplete. */
static int run_read_lines(struct run *run, const char *name, const struct mapped *m,
			  line_read_fn *add, struct err *e)
{
	size_t at = 0, n;
	const char *line;

	for (size_t number = 1; mapped_json_line(m, &at, &line, &n); number++)
		if (!mapped_line_is_blank(line, n) && add(run, line, n, e) < 0) {
			SCOPED(text_free) char *path = path_join(run->dir, name);

			err_wrap(e, "%s:%zu", path, number);
			return -1;
		}
	return at < m->len;
}

/* The time of the last complete line; 0: there is none. */
static int64_t stream_last_event_ns(const struct mapped *m)
{
	const char *line, *last = NULL;
	size_t at = 0, n, last_n = 0;
	struct err ignored = {0}; /* each line was read before */
	struct event ev;
	int64_t at_ns;

	while (mapped_json_line(m, &at, &line, &n)) {
		last = line;
		last_n = n;
	}
	if (!last || event_from_json(&ev, last, last_n, &ignored) != EVENT_LINE_OK)
		return 0;
	at_ns = ev.at_ns;
	event_release(&ev);
	return at_ns;
}

/* The observer records only changes. If its file is cut off, the last state would seem to last until the end. */
static void run_add_final_gap(struct run *run, const struct mapped *observed)
{
	int64_t from_ns = stream_last_event_ns(observed);
	struct event gap = EVENT(GAP, from_ns);

	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].at_ns > gap.at_ns)
			gap.at_ns = run->timeline.at[i].at_ns;
	gap.late_ns = gap.at_ns - from_ns;
	gap.order = run->timeline.len + run->samples.len;
	if (gap.late_ns > 0)
		*timeline_add(&run->timeline) = gap;
}

static int run_read_events(struct run *run, struct err *e)
{
	struct event_samples *s = &run->samples;

	for (size_t i = 0; i < ARRAY_LEN(event_streams); i++)
		if (mapped_open_in(GROW(s->files, s->n_files), run->dir, event_streams[i],
				   e) < 0)
			return -1;
	event_samples_reserve(s);
	for (size_t i = 0; i < ARRAY_LEN(event_streams); i++) {
		int rc = run_read_lines(run, event_streams[i], &s->files[i],
					run_add_event_line, e);

		if (rc < 0)
			return -1;
		run->torn_lines += (size_t)rc;
		if (rc && run->ended && strcmp(event_streams[i], "observer.jsonl") == 0)
			run_add_final_gap(run, &s->files[i]);
	}
	event_samples_sort(s);
	timeline_sort(&run->timeline);
	return 0;
}

static int run_read_snapshots(struct run *run, struct err *e)
{
	static const char name[] = "snapshots.jsonl";
	SCOPED(mapped_release) struct mapped m = {};
	int rc = mapped_open_in(&m, run->dir, name, e);

	if (rc == 0)
		rc = run_read_lines(run, name, &m, run_add_snapshot_line, e);
	return rc;
}

static bool run_has_begun_readback(const struct run *run)
{
	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].kind == EVENT_RUN &&
		    str_is(run->timeline.at[i].text, "drained"))
			return true;
	return false;
}

static bool run_has_readback_rows(const struct run *run)
{
	for (size_t i = 0; i < run->n_ledgers; i++)
		if (run->ledgers[i].kind != LEDGER_ARRIVED &&
		    ledger_is_readback(run->ledgers[i].kind) && run->ledgers[i].len > 0)
			return true;
	return false;
}

/* A run creates the file before run.json, and writes it out before it reads records back. */
int run_check_events(const struct run *run, struct err *e)
{
	SCOPED(text_free) char *path = path_join(run->dir, EVENTS_FILE);
	int rc = 0;

	if (!file_exists(path))
		rc = err_set(e, CODE_RUN_DAMAGED, "'%s' is missing", path);
	else if (!run->ended && run_has_readback_rows(run) &&
		 !run_has_begun_readback(run))
		rc = err_set(
			e, CODE_RUN_DAMAGED,
			"'%s' is cut off: it ends before the verification that settle/ has",
			path);
	return rc;
}

static int run_read_files(struct run *run, struct err *e)
{
	if (run_read_header(&run->header, run->dir, e) < 0 ||
	    run_read_events(run, e) < 0 || run_read_snapshots(run, e) < 0)
		return -1;
	run_upgrade(run);
	run_find_settings(run);
	if (ledgers_open(run, e) < 0)
		return -1;
	run_check_readback_rows(run);
	return 0;
}

int run_open(struct run *run, const char *dir, struct err *e)
{
	*run = (struct run){.dir = xstrdup(dir)};
	if (run_read_files(run, e) == 0)
		return 0;
	run_close(run);
	return -1;
}

void run_close(struct run *run)
{
	ledgers_close(run);
	effective_settings_release(&run->settings);
	for (size_t i = 0; i < run->n_snapshots; i++)
		description_release(&run->snapshots[i]);
	free(run->snapshots);
	timeline_release(&run->timeline);
	event_samples_release(&run->samples);
	run_header_release(&run->header);
	free(run->dir);
	*run = (struct run){0};
}
