#include "base/sort.h"

#include "base/spill.h"

struct sorter {
	char *base;
	size_t size;
	compare_fn *cmp;
	char *spare; /* room for a left run */
	size_t spare_len;
};

static char *item_at(const struct sorter *s, size_t i)
{
	return s->base + i * s->size;
}

/* How many items of the sorted run [low, mid) are not after the item at `mid`. */
static size_t already_in_place(const struct sorter *s, size_t low, size_t mid)
{
	size_t a = low, b = mid;

	while (a < b) {
		size_t half = a + (b - a) / 2;

		if (s->cmp(item_at(s, half), item_at(s, mid)) <= 0)
			a = half + 1;
		else
			b = half;
	}
	return a - low;
}

static void set_aside(struct sorter *s, size_t from, size_t n)
{
	if (!s->spare || n > s->spare_len) {
		spill_free(s->spare);
		s->spare_len = n > 2 * s->spare_len ? n : 2 * s->spare_len;
		s->spare = spill_new(s->spare_len, s->size);
	}
	for (size_t i = 0; i < n; i++, spill_step())
		memcpy(s->spare + i * s->size, item_at(s, from + i), s->size);
}

/* Merges the sorted neighbours [low, mid) and [mid, high); equal items keep their order. */
static void sort_merge_runs(struct sorter *s, size_t low, size_t mid, size_t high)
{
	size_t n, left = 0, right = mid;

	if (s->cmp(item_at(s, mid - 1), item_at(s, mid)) <= 0)
		return;
	low += already_in_place(s, low, mid);
	n = mid - low;
	set_aside(s, low, n);
	for (size_t to = low; left < n; to++, spill_step()) {
		const char *l = s->spare + left * s->size;
		bool take_right = right < high && s->cmp(item_at(s, right), l) < 0;

		memcpy(item_at(s, to), take_right ? item_at(s, right) : l, s->size);
		right += take_right;
		left += !take_right;
	}
}

/* Runs are merged as soon as they are complete, so that an array on disk is read once. */
void sort_nearly(void *base, size_t n, size_t size, compare_fn *cmp)
{
	struct sorter s = {.base = base, .size = size, .cmp = cmp};

	for (size_t end = 1; end <= n; end++, spill_step())
		for (size_t width = 1; !(end & width); width *= 2)
			sort_merge_runs(&s, end - 2 * width, end - width, end);
	/* One run is left for each bit of n. */
	for (size_t mid = n & (n - 1); mid > 0; mid &= mid - 1)
		sort_merge_runs(&s, mid & (mid - 1), mid, n);
	spill_free(s.spare);
}

int int64_compare(const void *x, const void *y)
{
	int64_t a = *(const int64_t *)x, b = *(const int64_t *)y;

	return (a > b) - (a < b);
}
