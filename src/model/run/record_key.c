#include "model/run/record_key.h"

enum { MILLION = 1000000 };

void record_rng_init(struct rng *r, uint64_t seed, const char *what, uint16_t producer,
		     uint32_t seq)
{
	rng_init(r, seed ^ ((uint64_t)producer << 32 | seq), what);
}

uint64_t record_key_number(const struct workload_plan *w, uint64_t seed,
			   uint16_t producer, uint32_t seq)
{
	struct rng r;

	record_rng_init(&r, seed, "key", producer, seq);
	return rng_below(&r, (uint64_t)w->keys);
}

bool record_is_tombstone(const struct plan *plan, uint16_t producer, uint32_t seq)
{
	int64_t ppm = plan->workloads[producer].tombstones_ppm;
	struct rng r;

	if (ppm <= 0)
		return false;
	record_rng_init(&r, plan->seed, "tombstone", producer, seq);
	return (int64_t)rng_below(&r, MILLION) < ppm;
}
