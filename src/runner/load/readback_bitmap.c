#include "runner/load/readback_bitmap.h"

#include "base/mem.h"
#include "model/plan/client_kind.h"

enum {
	BITS = 64,
	WARM_MOST = 1 << 24, /* warm-up records have the first sequence numbers */
};

struct readback_order {
	int64_t highest; /* highest sequence number so far; -1: none */
	struct perf_order counts;
};

/* For a workload without a schedule. Others have no bits. */
struct found_bits {
	uint64_t *once, *again;
	size_t words;
	int64_t most; /* upper limit of the sequence numbers, excluded */
	struct readback_order *places;
	int32_t partitions;
};

struct readback_bitmap {
	struct found_bits *of; /* in the order of the plan's workloads */
	size_t len;
};

static void readback_bitmap_init(struct found_bits *f, const struct workload_plan *w,
				 int partitions, uint16_t producer)
{
	f->most = w->records + WARM_MOST;
	f->partitions = partitions;
	f->places = xcalloc((size_t)partitions, sizeof(*f->places));
	for (int p = 0; p < partitions; p++) {
		f->places[p].highest = -1;
		f->places[p].counts = (struct perf_order){.producer = producer,
							  .partition = (uint16_t)p};
	}
}

struct readback_bitmap *readback_bitmap_new(const struct plan *plan)
{
	struct readback_bitmap *c = xcalloc(1, sizeof(*c));

	c->len = plan->n_workloads;
	c->of = xcalloc(c->len + 1, sizeof(*c->of));
	for (size_t i = 0; i < c->len; i++) {
		const struct workload_plan *w = &plan->workloads[i];
		const struct topic_plan *t = plan_topic(plan, w->topic);

		if (!workload_has_due_times(w) && t)
			readback_bitmap_init(&c->of[i], w, t->partitions, (uint16_t)i);
	}
	return c;
}

void readback_bitmap_free(struct readback_bitmap *c)
{
	if (!c)
		return;
	for (size_t i = 0; i < c->len; i++) {
		free(c->of[i].once);
		free(c->of[i].again);
		free(c->of[i].places);
	}
	free(c->of);
	free(c);
}

static void readback_bitmap_grow(struct found_bits *f, size_t words)
{
	size_t more = f->words ? f->words : 1024;

	while (f->words + more < words)
		more *= 2;
	f->once = xrealloc(f->once, f->words + more, sizeof(*f->once));
	f->again = xrealloc(f->again, f->words + more, sizeof(*f->again));
	memset(f->once + f->words, 0, more * sizeof(*f->once));
	memset(f->again + f->words, 0, more * sizeof(*f->again));
	f->words += more;
}

static void readback_bitmap_mark(struct found_bits *f, struct readback_order *at,
				 uint32_t seq)
{
	uint64_t bit = UINT64_C(1) << seq % BITS;
	size_t word = seq / BITS;

	at->counts.read++;
	if (f->once[word] & bit) {
		f->again[word] |= bit;
		at->counts.duplicated++;
		return;
	}
	f->once[word] |= bit;
	if ((int64_t)seq < at->highest)
		at->counts.reordered++;
	else
		at->highest = seq;
}

bool readback_bitmap_add(struct readback_bitmap *c, uint16_t producer, int32_t partition,
			 uint32_t seq)
{
	struct found_bits *f = producer < c->len ? &c->of[producer] : NULL;

	if (!f || (int64_t)seq >= f->most || partition < 0 || partition >= f->partitions)
		return false;
	if (seq / BITS >= f->words)
		readback_bitmap_grow(f, seq / BITS + 1);
	readback_bitmap_mark(f, &f->places[partition], seq);
	return true;
}

static bool readback_bit_is_set(const uint64_t *bits, size_t seq)
{
	return bits[seq / BITS] >> seq % BITS & 1;
}

/* Returns the first record from `seq` on whose bit is `value`, or `end`. Compares whole words where possible. */
static size_t next_of(const uint64_t *bits, size_t seq, size_t end, bool value)
{
	uint64_t dull = value ? 0 : UINT64_MAX;

	while (seq < end) {
		if (seq % BITS == 0 && bits[seq / BITS] == dull)
			seq += BITS;
		else if (readback_bit_is_set(bits, seq) == value)
			break;
		else
			seq++;
	}
	return seq < end ? seq : end;
}

static void write_runs(const struct found_bits *f, const uint64_t *bits,
		       struct perf_copies row, struct stream *runs)
{
	size_t end = f->words * BITS, from = next_of(bits, 0, end, true);

	while (from < end) {
		size_t to = next_of(bits, from, end, false);

		row.from = (uint32_t)from;
		row.count = (uint32_t)(to - from);
		stream_copies(runs, &row);
		from = next_of(bits, to, end, true);
	}
}

void readback_bitmap_write(const struct readback_bitmap *c, struct stream *runs,
			   struct stream *order)
{
	for (size_t i = 0; i < c->len; i++) {
		const struct found_bits *f = &c->of[i];
		struct perf_copies row = {.producer = (uint16_t)i};

		write_runs(f, f->once, row, runs);
		row.again = 1;
		write_runs(f, f->again, row, runs);
		for (int32_t p = 0; p < f->partitions; p++)
			stream_order(order, &f->places[p].counts);
	}
}
