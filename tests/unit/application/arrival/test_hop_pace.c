#include "application/arrival/hop_pace.h"
#include "base/clock.h"
#include "unit.h"

enum { REQUESTS = 100, EVERY_MS = 100 };

/* A request arrives after `delay`, at the next multiple of `poll`, and at least `work` after the last one. */
static const struct {
	int64_t delay_ms, poll_ms, work_ms;
	double overload;
} relays[] = {
	{0, 1, 10, 0},     {3000, 1, 10, 0}, {0, 3000, 20, 0},
	{0, 1, 125, 1.25}, {0, 1, 500, 5},
};

LOOP_TEST(only_a_delay_that_keeps_growing_is_an_overload, ARRAY_LEN(relays))
{
	struct hop_passage all[REQUESTS];
	int64_t at_ms = 0, poll_ms = relays[_i].poll_ms;

	for (int64_t i = 0; i < REQUESTS; i++) {
		int64_t due_ms = (i * EVERY_MS + relays[_i].delay_ms + poll_ms) /
				 poll_ms * poll_ms;

		at_ms = (due_ms > at_ms ? due_ms : at_ms) + relays[_i].work_ms;
		all[i] = (struct hop_passage){i * EVERY_MS * NS_PER_MS,
					      at_ms * NS_PER_MS};
	}
	ck_assert_double_eq_tol(hop_overload(all, REQUESTS), relays[_i].overload, 0.01);
}
