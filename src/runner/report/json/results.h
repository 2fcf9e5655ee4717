/*
 * results.h - the tables of results.json.
 *
 * report_json() writes the file by them; `kchaos schema results` is made of them.
 * A new value is a row here. Names and meanings are a promise to users (docs/reference/compatibility.md).
 */
#ifndef REPORT_JSON_RESULTS_H
#define REPORT_JSON_RESULTS_H

#include "runner/expect/verdict.h"
#include "runner/report/render/json_table.h"

/* results.json, documented in docs/reference/run-directory.md; versioned by "format". Caller frees. */
char *report_json(const struct findings *f, const struct verdicts *v);

/* Everything that results.json is made of, for rows to refer to. Shallow copies: what they point to is borrowed. */
struct results {
	int format;
	struct run_header header;
	struct findings f;
	struct verdicts v;
};

static inline const struct findings *results_findings(const void *context)
{
	return &((const struct results *)context)->f;
}

extern const struct json_table results_table; /* of the object that is the file */

/* The members that the products add. Their `make` reads the findings of its context. */
enum {
	PART_ARRIVALS,
	PART_APPLICATION,
	PART_HEALTH,
	PART_USER_DATA,
	PART_CAPTURE,
	RESULTS_PARTS
};
extern struct json_table results_parts[RESULTS_PARTS];
/* The other arguments are the tables of the objects in that member. */
#define RESULTS_PART(id, function, ...)                                                \
	static const struct json_table *const id##_objects[] = {__VA_ARGS__, nullptr}; \
	REGISTER_ROW(results_parts, id, .make = (function), .objects = id##_objects)

/* The tables of the objects in it. `context` of all of them is a struct results. */

/* results_workloads.c */
extern const struct json_table workload_table, perf_table, transactions_table,
	broken_transaction_table, client_loss_table, scheduled_load_table,
	expected_outage_table, latency_table, error_table, over_time_table, window_table,
	cause_table, reason_table;

/* results_cluster.c */
extern const struct json_table node_table, state_table, exit_table, controller_table,
	stale_controller_table, topic_table, isr_step_table, leader_step_table,
	reconciliation_table, lost_table, replicas_table, replica_table, disk_table;

/* results_programs.c */
extern const struct json_table program_table, watched_table, stall_table;
json_make_fn programs_json, watched_json; /* of a struct findings */

/* results_whole_cluster.c */
extern const struct json_table whole_cluster_table, partition_outage_table,
	weakness_table;

/* results_changes.c */
extern const struct json_table change_table, skip_table;

/* results_advice.c */
/* The name of a workload, by its index in the plan. */
json_make_fn workload_index_json;
extern const struct json_table loss_table, next_step_table, advised_setting_table;
json_make_fn next_steps_json; /* of a struct expect_result */
extern const struct json_table peculiarity_table;
json_make_fn peculiarities_json; /* of the findings; NULL if there are none */

json_make_fn verdict_json; /* of an enum verdict */

/* results_replacement.c; NULL if nothing was replaced or raised. */
extern const struct json_table replacement_table, replacement_change_table;
json_t *replacement_json(const void *context, const void *replacement);

/* results_summary.c */
extern const struct json_table figure_table;

/* results_coverage.c */
extern const struct json_table coverage_item_table;
json_t *coverage_json(const void *context, const void *findings);

/* The name of a struct record_ref. */
json_make_fn example_json;

#endif
