/*
 * rules.h - what the tables of exceptions in this folder share. How to add a row: docs/internals/analysis.md.
 *
 * The first row whose condition holds decides. The last row has no condition: it is the rule, and the others are its
 * exceptions. Pure. Threads: any. Fails: never.
 */
#ifndef APPLICATION_ANALYSE_CLIENTS_RULES_H
#define APPLICATION_ANALYSE_CLIENTS_RULES_H

#include "runner/analyse/findings/findings.h"

/* The first member of each row. It is followed by the condition, `holds`. */
struct judge_rule {
	/* that of its condition; NULL: the last row */
	const char *name;
	/* A run of tests/data/runs whose results are different without this row. "NAME, edited": after the edit in
	 * tests/replay/verdicts/rules_needed.py. */
	const char *shown_by;
};

#define RULE(condition, run) .rule = {#condition, run}, .holds = condition
#define OTHERWISE            .holds = NULL

static inline bool rule_is_in_force(const struct findings *f, const struct judge_rule *r)
{
	return !f->rule_left_out || f->rule_left_out != r;
}

/* For a loop over the rows: does a later one decide? */
#define RULE_PASSES(f, row, subject) \
	((row)->holds && !(rule_is_in_force(f, &(row)->rule) && (row)->holds(subject)))

struct judge_rule_table {
	const void *rows;
	size_t len, row_size;
};

#define RULE_TABLE(rows)                                 \
	{                                                \
		rows, ARRAY_LEN(rows), sizeof((rows)[0]) \
	}

extern const struct judge_rule_table client_rule_table, pause_rule_table,
	poisoned_outage_rule_table, absence_rule_table, bootstrap_rule_table,
	failover_rule_table, unnamed_exit_rule_table, exit_rule_table,
	replaced_kafka_rule_table, missing_id_rule_table, dual_write_rule_table,
	stage_doubt_rule_table;

/* The exceptions of all tables, by their number; NULL after the last one. */
const struct judge_rule *judge_rule_at(size_t index);

#endif
