/* When a stage that follows no topic has the results of the only group. */
#include "application/analyse/clients/readers.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/arrivals.h"
#include "unit.h"

static char billing[] = "billing";

static const struct {
	struct stage_plan stage;
	enum operation ask;
	bool is_covered;
} paths[] = {
	{{.kind = STAGE_URL}, OPERATION_HTTP, false},
	{{.kind = STAGE_COMMAND}, OPERATION_COMMAND, false},
	{{.kind = STAGE_URL, .group = billing}, OPERATION_HTTP, true},
	{{.kind = STAGE_URL, .by = billing}, OPERATION_HTTP, true},
	{{.kind = STAGE_URL}, OPERATION_RECORD, true},
	{{.kind = STAGE_TABLE, .is_unplaced = true}, OPERATION_HTTP, false},
};

LOOP_TEST(a_stage_that_may_bypass_kafka_covers_no_reader, ARRAY_LEN(paths))
{
	struct stage_plan stage = paths[_i].stage;
	struct workload_plan w = {
		.ask = paths[_i].ask, .arrives = &stage, .n_arrives = 1};
	struct run run = {.header.plan = {.workloads = &w, .n_workloads = 1}};
	struct arrival_stage_finding found = {.is_observed = true};
	struct arrival_finding ids = {.stages = &found};
	struct watch_finding group = {
		.name = billing, .is_group = true, .is_active = true};
	struct findings f = {.run = &run,
			     .watches = &group,
			     .n_watches = 1,
			     .arrivals = &ids,
			     .n_arrivals = 1};
	struct application_readers all;

	text_list_add(&group.topics, "orders");
	all = findings_readers(&f);
	ck_assert_uint_eq(all.len, 1);
	ck_assert_int_eq(!all.at->unfollowed, paths[_i].is_covered);
	ck_assert_int_eq(all.at->may_be_bypassed, !paths[_i].is_covered);
	free(all.at);
	text_list_release(&group.topics);
}
