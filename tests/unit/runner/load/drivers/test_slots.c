/* How much waits in the client of a workload without a schedule. */
#include "model/plan/perf_queue.h"
#include "runner/load/drivers/slots.h"
#include "unit.h"

static const struct queue_case {
	int64_t records, value_bytes;
	const char *kib, *messages;
	size_t slots;
} queue_cases[] = {
	{1000000, 1000, NULL, NULL, 33554},
	{1000000, INT64_C(900) * 1024, NULL, NULL, 36},
	{500, 1000, NULL, NULL, 500},
	{1000000, 1024, "131072", NULL, 131072},
	{1000000, 1000, NULL, "100000", 100000},
	{1000000, 1024, "100", "5000", 100},
	{1000000, 4096, "1", NULL, 1},
	{4000000000, 64, "2147483647", "0", 1000000},
	{4000000000, 4096, NULL, "0", 262144},
};

LOOP_TEST(the_queue_is_that_of_kafkas_tool_unless_the_scenario_sets_one,
	  ARRAY_LEN(queue_cases))
{
	const struct queue_case *c = &queue_cases[_i];
	struct workload_plan w = {.records = c->records, .value_bytes = c->value_bytes};

	if (c->kib)
		params_set(&w.config, "queue.buffering.max.kbytes", c->kib, 0);
	if (c->messages)
		params_set(&w.config, "queue.buffering.max.messages", c->messages, 0);
	ck_assert_uint_eq(perf_queue_records(&w), c->slots);
	params_release(&w.config);
}
