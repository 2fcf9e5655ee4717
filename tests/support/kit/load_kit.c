#include "load_kit.h"

#include "base/file.h"
#include "base/mem.h"
#include "runner/load/schedule.h"
#include "runner/record/ledger_file.h"
#include "scratch.h"
#include "unit.h"

void bench_open(struct bench *b)
{
	struct topic_plan *t;
	struct err e = {0};

	*b = (struct bench){0};
	mock_start(&b->mock, 2);
	mock_topic(&b->mock, "t", 2);
	mock_add_brokers(&b->mock, &b->topology);
	t = GROW(b->plan.topics, b->plan.n_topics);
	*t = (struct topic_plan){.name = xstrdup("t"), .partitions = 2, .replication = 1};
	b->plan.seed = 1;
	clock_start(&b->clock);
	b->dir = scratch_dir();
	b->record = record_create(b->dir, &e);
	ck_assert_msg(b->record != NULL, "%s", e.msg);
}

void bench_close(struct bench *b)
{
	bench_finish(b);
	free(b->dir);
	plan_release(&b->plan);
	topology_release(&b->topology);
	mock_stop(&b->mock);
}

static struct workload_plan *add(struct bench *b, const char *name,
				 enum workload_kind kind)
{
	struct workload_plan *w = GROW(b->plan.workloads, b->plan.n_workloads);

	w->name = xstrdup(name);
	w->kind = kind;
	w->topic = xstrdup("t");
	return w;
}

struct workload_plan *bench_producer(struct bench *b, const char *name,
				     int64_t per_second)
{
	struct workload_plan *w = add(b, name, WORKLOAD_PRODUCE);

	w->rate_mps = per_second * 1000;
	w->acks = ACKS_ALL;
	w->keys = 10;
	w->value = VALUE_PAYMENT;
	/* The mock's leaders move without a word: look at metadata and try again soon. */
	params_set(&w->config, "retry.backoff.ms", "50", 0);
	params_set(&w->config, "reconnect.backoff.max.ms", "100", 0);
	params_set(&w->config, "topic.metadata.refresh.interval.ms", "200", 0);
	return w;
}

struct workload_plan *bench_consumer(struct bench *b, const char *name)
{
	struct workload_plan *w = add(b, name, WORKLOAD_CONSUME);

	w->members = 1;
	return w;
}

struct workload_plan *bench_asker(struct bench *b, const char *name, enum operation ask)
{
	struct workload_plan *w = add(b, name, WORKLOAD_REQUEST);

	w->ask = ask;
	w->partition = -1;
	w->every_ns = 50 * NS_PER_MS;
	w->timeout_ns = 5 * NS_PER_S;
	w->late_after_ns = 50 * NS_PER_MS;
	return w;
}

void bench_start(struct bench *b)
{
	struct err e = {0};

	b->load = load_start(&b->plan, &b->topology, &b->clock, b->record, BENCH_RUN, &e);
	ck_assert_msg(b->load != NULL, "%s", e.msg);
}

void bench_begin(struct bench *b)
{
	struct err e = {0};
	int64_t now = clock_now(&b->clock);

	ck_assert_msg(load_warm(b->load, now + 15 * NS_PER_S, &e) == 0, "%s", e.msg);
	b->begin_ns = clock_now(&b->clock) + 50 * NS_PER_MS;
	load_begin(b->load, b->begin_ns);
}

void bench_sleep(struct bench *b, int ms)
{
	int64_t until = clock_now(&b->clock) + ms * NS_PER_MS;

	while (clock_now(&b->clock) < until)
		clock_sleep_until(&b->clock, until);
}

struct bench_counts bench_counts(const struct bench *b, const char *name)
{
	size_t index = (size_t)(plan_workload(&b->plan, name) - b->plan.workloads);
	const struct live_counters *t[64];
	size_t n = load_counters(b->load, index, t, ARRAY_LEN(t));
	struct bench_counts sum = {0};

	for (size_t i = 0; i < n && i < ARRAY_LEN(t); i++) {
		sum.sent += counter_read(&t[i]->sent);
		sum.acked += counter_read(&t[i]->acked);
		sum.rejected += counter_read(&t[i]->rejected);
		sum.unknown += counter_read(&t[i]->unknown);
	}
	return sum;
}

void bench_await_total(struct bench *b, const char *name, struct bench_counts want)
{
	int64_t until = clock_now(&b->clock) + 30 * NS_PER_S;
	struct bench_counts now = bench_counts(b, name);

	while (now.sent < want.sent || now.acked < want.acked ||
	       now.rejected < want.rejected || now.unknown < want.unknown) {
		if (clock_now(&b->clock) >= until)
			ck_abort_msg(
				"'%s' stays at %lld sent, %lld acked, %lld rejected, %lld unknown",
				name, (long long)now.sent, (long long)now.acked,
				(long long)now.rejected, (long long)now.unknown);
		bench_sleep(b, 5);
		now = bench_counts(b, name);
	}
}

void bench_await(struct bench *b, const char *name, struct bench_counts more)
{
	struct bench_counts now = bench_counts(b, name);

	bench_await_total(b, name,
			  (struct bench_counts){.sent = now.sent + more.sent,
						.acked = now.acked + more.acked,
						.rejected = now.rejected + more.rejected,
						.unknown = now.unknown + more.unknown});
}

int64_t bench_end(struct bench *b, int drain_ms)
{
	int64_t given_up = load_drain(b->load,
				      clock_now(&b->clock) + drain_ms * NS_PER_MS);

	bench_finish(b);
	return given_up;
}

void bench_finish(struct bench *b)
{
	struct err e = {0};

	load_stop(b->load);
	b->load = NULL;
	if (b->record)
		ck_assert_msg(record_close(b->record, &e) == 0, "%s", e.msg);
	b->record = NULL;
}

static struct strbuf read_file(const struct bench *b, const char *name)
{
	char *path = path_join(b->dir, name);
	struct strbuf text = STRBUF_INIT;
	struct err e = {0};

	ck_assert_msg(file_read(path, 64 << 20, &text, &e) == 0, "%s", e.msg);
	free(path);
	return text;
}

char *bench_text(const struct bench *b, const char *name)
{
	struct strbuf text = read_file(b, name);

	return strbuf_detach(&text);
}

/* The rows behind the file's head; whole ones only. */
static struct strbuf read_rows(const struct bench *b, const char *name, size_t row_bytes)
{
	struct strbuf text = read_file(b, name);

	ck_assert_uint_ge(text.len, LEDGER_HEADER_BYTES);
	strbuf_drop_front(&text, LEDGER_HEADER_BYTES);
	ck_assert_uint_eq(text.len % row_bytes, 0);
	return text;
}

static int by_seq(const void *a, const void *b)
{
	const struct produced *x = a, *y = b;

	return (x->seq > y->seq) - (x->seq < y->seq);
}

/* Takes `file`. */
static struct bench_rows rows_of(const struct bench *b, char *file)
{
	struct strbuf text = read_rows(b, file, PRODUCED_BYTES);
	struct bench_rows r = {.len = text.len / PRODUCED_BYTES};

	r.at = xcalloc(r.len + 1, sizeof(*r.at));
	for (size_t i = 0; i < r.len; i++)
		produced_unpack(&r.at[i], (const uint8_t *)text.buf + i * PRODUCED_BYTES);
	qsort(r.at, r.len, sizeof(*r.at), by_seq);
	strbuf_release(&text);
	free(file);
	return r;
}

struct bench_rows bench_rows(const struct bench *b, const char *name)
{
	return rows_of(b, xasprintf("load/%s-0.produced", name));
}

struct bench_rows bench_asked(const struct bench *b, const char *name, int member)
{
	return rows_of(b, xasprintf("load/%s-%d.asked", name, member));
}

static size_t count_asked(struct bench *b, const char *name, int member, int error)
{
	size_t index = (size_t)(plan_workload(&b->plan, name) - b->plan.workloads), n = 0;

	record_flush(b->record);
	for (int m = 0; m < (int)load_counters(b->load, index, NULL, 0); m++) {
		struct bench_rows r = bench_asked(b, name, m);

		for (size_t i = 0; (member == ALL_MEMBERS || member == m) && i < r.len;
		     i++)
			n += !r.at[i].warm && r.at[i].error == error;
		free(r.at);
	}
	return n;
}

void bench_await_asked(struct bench *b, const char *name, int member, int error, size_t n)
{
	int64_t until = clock_now(&b->clock) + 30 * NS_PER_S;
	size_t want = count_asked(b, name, member, error) + n;

	while (count_asked(b, name, member, error) < want) {
		ck_assert_msg(clock_now(&b->clock) < until,
			      "'%s' has too few rows with error %d", name, error);
		bench_sleep(b, 20);
	}
}

size_t bench_count(const struct bench_rows *r, enum outcome o)
{
	size_t n = 0;

	for (size_t i = 0; i < r->len; i++)
		n += !r->at[i].warm && r->at[i].outcome == o;
	return n;
}

void bench_check_rows(const struct bench *b, const struct bench_rows *r,
		      int64_t per_second)
{
	struct schedule s = {.start_ns = b->begin_ns, .rate_mps = per_second * 1000};
	size_t warm = 0;

	while (warm < r->len && r->at[warm].warm)
		warm++;
	ck_assert_uint_gt(r->len, warm);
	for (size_t i = 0; i < r->len; i++) {
		ck_assert_uint_eq(r->at[i].seq, i);
		ck_assert_int_eq(r->at[i].warm, i < warm);
		if (i >= warm)
			ck_assert_int_eq(r->at[i].due_ns,
					 schedule_due(&s, (int64_t)(i - warm)));
	}
}

struct consumed *bench_consumed(const struct bench *b, const char *name, size_t *out_len)
{
	char *file = xasprintf("load/%s.consumed", name);
	struct strbuf text = read_rows(b, file, CONSUMED_BYTES);
	struct consumed *rows = xcalloc(text.len / CONSUMED_BYTES + 1, sizeof(*rows));

	*out_len = text.len / CONSUMED_BYTES;
	for (size_t i = 0; i < *out_len; i++)
		consumed_unpack(&rows[i], (const uint8_t *)text.buf + i * CONSUMED_BYTES);
	strbuf_release(&text);
	free(file);
	return rows;
}

struct readback_record *bench_found(const struct bench *b, size_t *out_len)
{
	struct strbuf text = read_rows(b, "settle/found", READBACK_RECORD_BYTES);
	struct readback_record *rows = xcalloc(text.len / READBACK_RECORD_BYTES + 1,
					       sizeof(*rows));

	*out_len = text.len / READBACK_RECORD_BYTES;
	for (size_t i = 0; i < *out_len; i++)
		readback_record_unpack(&rows[i], (const uint8_t *)text.buf +
							 i * READBACK_RECORD_BYTES);
	strbuf_release(&text);
	return rows;
}
