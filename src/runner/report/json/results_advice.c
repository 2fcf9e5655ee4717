/* results_advice.c - the tables of results.json for losses and for the next steps after a failure. */
#include "runner/report/json/results.h"

#include "runner/advice/advice.h"
#include "runner/analyse/cluster/peculiarities.h"
#include "runner/analyse/records/losses.h"

json_t *workload_index_json(const void *context, const void *workload)
{
	const struct results *r = context;

	return value_text(r->header.plan.workloads[*(const size_t *)workload].name);
}

static json_t *loss_cause_json(UNUSED const void *context, const void *cause)
{
	return value_text(loss_cause_name(*(const enum loss_cause *)cause));
}

static const struct json_row loss_rows[] = {
	{"workload", VALUE_BY(struct loss, workload, "s", workload_index_json), NULL},
	{"records", VALUE_AT(struct loss, damage.records), "number"},
	{"from_ns", VALUE_AT(struct loss, damage.from_ns),
	 "when the first one was acknowledged; bulk: the start of the load"},
	{"to_ns", VALUE_AT(struct loss, damage.to_ns), "the same for the last one"},
	{"partitions", VALUE_PLAIN_LIST(struct loss, partitions.id, partitions.len),
	 "the members below are about the first one"},
	{"cause", VALUE_BY(struct loss, cause, "s", loss_cause_json),
	 "damaged log, unclean election, not copied (acks=1), topic deleted, tombstone missed or unknown"},
	{"cause_ns", VALUE_INSTANT(struct loss, cause_ns),
	 "when the log was damaged, or the leader changed"},
	{"old_leader", VALUE_KNOWN(struct loss, old_leader), NULL},
	{"new_leader", VALUE_KNOWN(struct loss, new_leader), NULL},
	{"action", VALUE_KNOWN(struct loss, damage.action),
	 "index in actions: what damaged the log, or took the old leader away"},
	{"alone_since_ns", VALUE_INSTANT(struct loss, alone_since_ns),
	 "since when the old leader was alone in the ISR"},
	JSON_ROW_END,
};
const struct json_table loss_table = {.name = "loss", .rows = loss_rows};

static const struct json_row advised_setting_rows[] = {
	{"setting", VALUE_AT(struct advised_setting, setting), "Kafka's name"},
	{"value", VALUE_AT(struct advised_setting, value),
	 "in this run; empty: not recorded"},
	{"advised", VALUE_AT(struct advised_setting, advised), NULL},
	JSON_ROW_END,
};
const struct json_table advised_setting_table = {.name = "advised_setting",
						 .rows = advised_setting_rows};

/* `rule` is the first member of its step. */
static json_t *advice_scope_json(UNUSED const void *context, const void *rule)
{
	const struct next_step *step = rule;

	return value_text(step->n_changes ? advice_scope_name(step->scope) : NULL);
}

static const struct json_row next_step_rows[] = {
	{"kind", VALUE_OR_NULL(struct next_step, kind),
	 "the kind of advice; null: another fix, or a hint"},
	{"rule", VALUE_OR_NULL(struct next_step, rule), "its row in the table of fixes"},
	{"hint", VALUE_AT(struct next_step, is_hint), "the text only says where to look"},
	{"sets", VALUE_PLAIN_LIST(struct next_step, sets.items, sets.len),
	 "the values of `--set` that make the fix together"},
	{"scope", VALUE_BY(struct next_step, rule, "s?", advice_scope_json),
	 "whose settings they are: nodes, topic or workload"},
	{"of", VALUE_OR_NULL(struct next_step, of), "the name of the topic or workload"},
	{"changes",
	 VALUE_ARRAY(struct next_step, changes, n_changes, &advised_setting_table),
	 "the setting that decides, and one that must change with it"},
	{"least_ns", VALUE_KNOWN(struct next_step, least_ns),
	 "the shortest wait with the advised values, by the rules"},
	{"most_ns", VALUE_KNOWN(struct next_step, most_ns), "the longest one"},
	{"text", VALUE_AT(struct next_step, text.en), NULL},
	{"cost", VALUE_OR_NULL(struct next_step, cost.en), NULL},
	JSON_ROW_END,
};
const struct json_table next_step_table = {.name = "next_step", .rows = next_step_rows};

json_t *next_steps_json(const void *context, const void *expect_result)
{
	const struct results *r = context;
	struct next_steps steps = next_steps_of(&r->f, expect_result);
	json_t *list = json_table_list(&next_step_table, steps.at, steps.len,
				       sizeof(*steps.at), context);

	next_steps_release(&steps);
	return list;
}

static json_t *peculiarity_kind_json(UNUSED const void *context, const void *kind)
{
	return value_text(peculiarity_name(*(const enum peculiarity_kind *)kind));
}

static const struct json_row peculiarity_rows[] = {
	{"kind", VALUE_BY(struct peculiarity, kind, "s", peculiarity_kind_json),
	 "sigterm-missed, wrong-role, added-volume or slow-lookup"},
	{"nodes", VALUE_PLAIN_LIST(struct peculiarity, nodes.id, nodes.len), NULL},
	{"at_ns", VALUE_INSTANT(struct peculiarity, at_ns),
	 "when it first affected the run; null: it was not seen to"},
	{"text", VALUE_AT(struct peculiarity, text.en), NULL},
	{"evidence", VALUE_AT(struct peculiarity, evidence.en), NULL},
	{"fix", VALUE_AT(struct peculiarity, fix.en), NULL},
	JSON_ROW_END,
};
const struct json_table peculiarity_table = {.name = "peculiarity",
					     .rows = peculiarity_rows};

json_t *peculiarities_json(const void *context, const void *findings)
{
	struct peculiarities all = peculiarities_find(findings);
	json_t *list = all.len ? json_table_list(&peculiarity_table, all.at, all.len,
						 sizeof(*all.at), context)
			       : NULL;

	peculiarities_release(&all);
	return list;
}
