/*
 * results.c - the tables of results.json: the file itself, expectations, phases, actions. Workloads and
 * outages are in results_workloads.c; nodes, controllers, topics, lost records and replicas in
 * results_cluster.c.
 */
#include "runner/report/json/results.h"

#include "runner/analyse/history/examples.h"
#include "runner/analyse/records/losses.h"

enum { RESULTS_FORMAT = 1 };

struct json_table results_parts[RESULTS_PARTS];

/* ---- expectations ---- */

static json_t *expect_phase_json(const void *context, const void *expect)
{
	const struct results *r = context;
	const struct expect_plan *x = *(const struct expect_plan *const *)expect;

	return value_text(x->phase < 0 ? NULL : r->header.plan.phases[x->phase].name);
}

static json_t *expect_kind_json(UNUSED const void *context, const void *expect)
{
	return value_text((*(const struct expect_plan *const *)expect)->kind);
}

static json_t *expect_text_json(UNUSED const void *context, const void *expect)
{
	return value_text((*(const struct expect_plan *const *)expect)->text);
}

json_t *example_json(const void *context, const void *ref)
{
	SCOPED(text_free)
	char *name = record_name(results_findings(context)->run,
				 *(const struct record_ref *)ref);
	json_t *value = value_text(name);

	return value;
}

static json_t *expect_example_json(const void *context, const void *expect)
{
	struct record_ref ref = expectation_example(
		results_findings(context), *(const struct expect_plan *const *)expect);

	return example_json(context, &ref);
}

json_t *verdict_json(UNUSED const void *context, const void *verdict)
{
	return value_text(verdict_name(*(const enum verdict *)verdict));
}

#define EXPECT(member)        VALUE_AT(struct expect_result, member)
#define EXPECT_BY(json, made) VALUE_BY(struct expect_result, expect, json, made)
static const struct json_row expectation_rows[] = {
	{"phase", EXPECT_BY("s?", expect_phase_json), "null: the whole run"},
	{"kind", EXPECT_BY("s", expect_kind_json), NULL},
	{"text", EXPECT_BY("s", expect_text_json),
	 "the expectation as written in the scenario"},
	{"verdict", VALUE_BY(struct expect_result, verdict, "s", verdict_json),
	 "pass, fail or inconclusive"},
	{"idle", EXPECT(is_idle),
	 "it had nothing to judge; its verdict is pass, but it does not count as held"},
	{"accepted", EXPECT(is_accepted), "it passes only because of `accept`"},
	{"close", EXPECT(close), "the value is closer to the limit than its error bar"},
	{"expected", EXPECT(expected.en), NULL},
	{"observed", EXPECT(observed.en), NULL},
	{"why", VALUE_OR_NULL(struct expect_result, why.en),
	 "reason for an inconclusive result"},
	{"code", VALUE_CODE(struct expect_result, code),
	 "code of this reason, for `kchaos explain CODE`"},
	{"example", EXPECT_BY("s?", expect_example_json),
	 "a record that it has counted, for `kchaos history`"},
	{"next_steps", VALUE_MADE("[next_step]", next_steps_json),
	 "if it failed: what to change, or where to look"},
	{"output", VALUE_OR_NULL(struct expect_result, output),
	 "the last lines of a `command` that did not succeed"},
	JSON_ROW_END,
};
static const struct json_table expectation_table = {.name = "expectation",
						    .rows = expectation_rows};

/* ---- phases and actions ---- */

#define ISR(member) VALUE_AT(struct isr_count, member)
static const struct json_row isr_rows[] = {
	{"in_sync", ISR(in_sync), "number of in-sync replicas of all partitions"},
	{"replicas", ISR(replicas), NULL},
	{"leaderless", ISR(leaderless), "number of partitions without a leader"},
	{"under_replicated", ISR(under_replicated),
	 "number of partitions with replicas that are not in sync"},
	JSON_ROW_END,
};
static const struct json_table isr_table = {.name = "isr", .rows = isr_rows};

static json_t *phase_name_json(const void *context, const void *phase)
{
	const struct results *r = context;
	const struct phase_finding *p = phase;

	return value_text(r->header.plan.phases[p - r->f.phases].name);
}

static json_t *phase_begin_json(UNUSED const void *context, const void *phase)
{
	const struct phase_finding *p = phase;

	return value_ns(p->begun ? p->begin_ns : NEVER);
}

static json_t *phase_end_json(UNUSED const void *context, const void *phase)
{
	const struct phase_finding *p = phase;

	return value_ns(p->begun ? p->end_ns : NEVER);
}

#define PHASE(member) VALUE_AT(struct phase_finding, member)
static const struct json_row phase_rows[] = {
	{"name", VALUE_MADE("s", phase_name_json), NULL},
	{"begun", PHASE(begun), NULL},
	{"ended", PHASE(ended), "false: the run was cut off"},
	{"begin_ns", VALUE_MADE("i?", phase_begin_json), NULL},
	{"end_ns", VALUE_MADE("i?", phase_end_json), NULL},
	{"why", VALUE_OR_NULL(struct phase_finding, why), "why the phase ended"},
	{"controller_begin", PHASE(controller_begin), "-1: none"},
	{"controller_end", PHASE(controller_end), "-1: none"},
	{"cpu_contended", VALUE_KNOWN(struct phase_finding, contended),
	 "share of the phase in which a program waited for a CPU"},
	{"isr_begin", VALUE_OBJECT(struct phase_finding, isr_begin, &isr_table), NULL},
	{"isr_end", VALUE_OBJECT(struct phase_finding, isr_end, &isr_table), NULL},
	JSON_ROW_END,
};
static const struct json_table phase_table = {.name = "phase", .rows = phase_rows};

#define ACTION(member)    VALUE_AT(struct action_finding, member)
#define ACTION_NS(member) VALUE_INSTANT(struct action_finding, member)
static const struct json_row action_rows[] = {
	{"phase", ACTION(phase), "index in phases; -1: not part of a phase"},
	{"action", ACTION(kind), NULL},
	{"inner", ACTION(is_inner), "part of another action, such as repeat or storm"},
	{"label", VALUE_OR_NULL(struct action_finding, label),
	 "its `as` in the scenario"},
	{"nodes", VALUE_PLAIN_LIST(struct action_finding, nodes.id, nodes.len),
	 "ids of the nodes it affected"},
	{"requested_ns", ACTION_NS(requested_ns), NULL},
	{"first_effective_ns", ACTION_NS(first_effective_ns),
	 "when it had taken effect on its first node"},
	{"effective_ns", ACTION_NS(effective_ns),
	 "when it had taken effect on all nodes"},
	{"done_ns", ACTION_NS(done_ns), NULL},
	{"undone_ns", ACTION_NS(undone_ns), "when the fault was reverted"},
	{"failed", ACTION(failed), NULL},
	{"proof", VALUE_OR_NULL(struct action_finding, proof),
	 "how the effect was confirmed, or the error"},
	{"code", VALUE_OR_NULL(struct action_finding, code),
	 "code of the error, for kchaos explain; null: no error, or recorded by an earlier version"},
	JSON_ROW_END,
};
static const struct json_table action_table = {.name = "action", .rows = action_rows};

/* ---- the measurement ---- */

static const struct json_row read_back_rows[] = {
	{"records", VALUE_AT(struct findings, read_back), "number of records read"},
	{"took_ns", VALUE_KNOWN(struct findings, read_back_ns), "null: unknown"},
	JSON_ROW_END,
};
static const struct json_table read_back_table = {.name = "read_back",
						  .rows = read_back_rows};

#define INSTRUMENT(member) VALUE_AT(struct instrument_finding, member)
static const struct json_row instrument_rows[] = {
	{"worst_tick_late_ns", INSTRUMENT(worst_late_ns),
	 "largest delay of a timer that fires every 10 ms"},
	{"worst_tick_late_at_ns",
	 VALUE_INSTANT(struct instrument_finding, worst_late_at_ns), NULL},
	{"observer_gap_ns", INSTRUMENT(observer_gap_ns),
	 "longest time without monitoring"},
	{"cpu_share", VALUE_OR_NULL(struct instrument_finding, cpu_share),
	 "CPU time of kchaos, as a share of one core"},
	{"cpu_contended", VALUE_KNOWN(struct instrument_finding, contended),
	 "share of the time in which a program of the machine waited for a CPU; null: unknown"},
	{"peak_rss_kib", INSTRUMENT(peak_rss_kib), "memory of kchaos"},
	JSON_ROW_END,
};
static const struct json_table instrument_table = {.name = "instrument",
						   .rows = instrument_rows};

#define LOG_PATTERN(member) VALUE_AT(struct log_pattern_row, member)
static const struct json_row log_pattern_rows[] = {
	{"phase", LOG_PATTERN(phase), NULL},
	{"node", LOG_PATTERN(node), NULL},
	{"words", LOG_PATTERN(words.en), "what the lines mean; the wording may change"},
	{"lines", LOG_PATTERN(count), "number of lines"},
	{"first_ns", LOG_PATTERN(first_ns), NULL},
	{"last_ns", LOG_PATTERN(last_ns), NULL},
	JSON_ROW_END,
};
static const struct json_table log_pattern_table = {.name = "digest",
						    .rows = log_pattern_rows};

/* ---- the file ---- */

static json_t *environment_json(UNUSED const void *context, const void *environment)
{
	const struct params *p = environment;
	json_t *o = json_object();

	for (size_t i = 0; i < p->len; i++)
		value_put(o, p->item[i].name, value_text(p->item[i].text));
	return o;
}

static json_t *replicas_json(const void *context, const void *replicas)
{
	const struct replicas_finding *r = replicas;

	return r->len ? json_table_object(&replicas_table, r, context) : json_null();
}

static json_t *attempt_json(UNUSED const void *context, const void *repeats)
{
	return json_integer((json_int_t) * (const int *)repeats + 1);
}

#define HEADER(member)   VALUE_AT(struct results, header.member)
#define FOUND(member)    VALUE_AT(struct results, f.member)
#define FOUND_NS(member) VALUE_INSTANT(struct results, f.member)
#define FOUND_LIST(member, table) \
	VALUE_LIST(struct results, f.member, f.n_##member, table)
#define AS_PLANNED(member, table) \
	VALUE_LIST(struct results, f.member, header.plan.n_##member, table)
static const struct json_row results_rows[] = {
	{"format", VALUE_AT(struct results, format),
	 "version of the format: 1; new members do not change it"},
	{"scenario", HEADER(plan.name), NULL},
	{"verdict", VALUE_BY(struct results, v.overall, "s", verdict_json),
	 "pass, fail or inconclusive"},
	{"sentence", VALUE_AT(struct results, v.sentence.en),
	 "what happened, in one sentence"},
	{"figures",
	 VALUE_LIST(struct results, v.summary.figures, v.summary.n_figures,
		    &figure_table),
	 "the headline figures; those that decided a fail come first"},
	{"seed", HEADER(plan.seed), NULL},
	{"attempt", VALUE_BY(struct results, header.repeats, "i", attempt_json),
	 "1, or more if `--retry` repeated the run"},
	{"wall_start_ns", HEADER(wall_start_ns),
	 "the run's start, ns since 1970; all other instants are ns since then"},
	{"begin_ns", FOUND_NS(begin_ns),
	 "start of the measurement, which is the start of the first phase"},
	{"end_ns", FOUND_NS(end_ns), "end of the last phase"},
	{"expectations",
	 VALUE_LIST(struct results, v.expect_result, v.len, &expectation_table), NULL},
	{"phases", AS_PLANNED(phases, &phase_table), NULL},
	{"actions", FOUND_LIST(actions, &action_table), NULL},
	{"workloads", AS_PLANNED(workloads, &workload_table), NULL},
	{"bucket_ns", FOUND(bucket_ns), "length of a bucket of over_time"},
	{"nodes",
	 VALUE_LIST(struct results, header.topology.nodes, header.topology.len,
		    &node_table),
	 NULL},
	{"replaced",
	 VALUE_BY(struct results, header.replacement, "~replacement", replacement_json),
	 "what replaced the Compose file's Kafka, and what was raised"},
	{"peculiarities",
	 VALUE_BY(struct results, f, "~[peculiarity]", peculiarities_json),
	 "what is peculiar about the way in which the cluster was built"},
	{"exits", FOUND_LIST(exits, &exit_table),
	 "nodes and other services that ended although no action stopped them"},
	{"programs", VALUE_BY(struct results, f, "~[program]", programs_json),
	 "workloads with `program` or `service`"},
	{"watched", VALUE_BY(struct results, f, "~[watched]", watched_json),
	 "the groups and topics of the application"},
	{"controllers", FOUND_LIST(controllers, &controller_table),
	 "active controllers during the measurement"},
	{"stale_controllers", FOUND_LIST(stale_controllers, &stale_controller_table),
	 "former controllers that still considered themselves active"},
	{"controller_changes", FOUND(controller_changes),
	 "how often another node, or another epoch, became active"},
	{"topics", AS_PLANNED(topics, &topic_table), NULL},
	{"cluster", VALUE_OBJECT(struct results, f, &whole_cluster_table),
	 "all topics of the cluster, and its design"},
	{"application", VALUE_PART("~application", &results_parts[PART_APPLICATION]),
	 "with a capture: what each client of the application went through, and what to change"},
	{"coverage", VALUE_BY(struct results, f, "[coverage_item]", coverage_json),
	 "what was checked, and what was not"},
	{"settled", FOUND(settled), "the verification was complete"},
	{"settlement", FOUND_LIST(reconciliations, &reconciliation_table),
	 "comparison of sent and stored records, for each producer"},
	{"losses", FOUND_LIST(losses, &loss_table), "the lost records by their cause"},
	{"skipped", FOUND_LIST(skips, &skip_table),
	 "records that a consumer will never receive, by their cause"},
	{"changes",
	 VALUE_LIST(struct results, f.changes.at, f.changes.len, &change_table),
	 "what changed in the cluster from the first phase on, without Kafka's own topics"},
	{"arrivals", VALUE_PART("~[arrival]", &results_parts[PART_ARRIVALS]),
	 "the ids of requests, for each workload with `arrives`"},
	{"capture", VALUE_PART("~capture", &results_parts[PART_CAPTURE]),
	 "the user's clients, in a run with `capture`"},
	{"foreign_records", FOUND(foreign),
	 "records in the topics that kchaos did not write"},
	{"replicas", VALUE_BY(struct results, f.replicas, "replicas?", replicas_json),
	 "comparison of the replicas' logs; null: not compared"},
	{"read_back", VALUE_OBJECT(struct results, f, &read_back_table),
	 "reading of all records after the last phase"},
	{"disks", FOUND_LIST(disks, &disk_table), NULL},
	{"instrument", VALUE_OBJECT(struct results, f.instrument, &instrument_table),
	 "delays and CPU usage of kchaos itself"},
	{"observer_gaps", VALUE_SPANS(struct results, f.gaps, f.n_gaps),
	 "[from_ns, to_ns] without monitoring"},
	{"log_digest", FOUND_LIST(log_patterns, &log_pattern_table),
	 "summary of the nodes' logs, by time"},
	{"notes", VALUE_MESSAGES(struct results, f.notes, f.n_notes), NULL},
	{"environment",
	 VALUE_BY(struct results, header.environment, "*", environment_json),
	 "names and texts"},
	JSON_ROW_END,
};
static const struct json_table *const results_objects[] = {
	&figure_table,
	&expectation_table,
	&next_step_table,
	&advised_setting_table,
	&phase_table,
	&isr_table,
	&action_table,
	&workload_table,
	&perf_table,
	&transactions_table,
	&broken_transaction_table,
	&client_loss_table,
	&results_parts[PART_ARRIVALS],
	&scheduled_load_table,
	&expected_outage_table,
	&latency_table,
	&error_table,
	&over_time_table,
	&window_table,
	&cause_table,
	&reason_table,
	&node_table,
	&state_table,
	&replacement_table,
	&replacement_change_table,
	&peculiarity_table,
	&exit_table,
	&program_table,
	&watched_table,
	&stall_table,
	&controller_table,
	&stale_controller_table,
	&topic_table,
	&isr_step_table,
	&leader_step_table,
	&whole_cluster_table,
	&partition_outage_table,
	&weakness_table,
	&change_table,
	&skip_table,
	&results_parts[PART_APPLICATION],
	&coverage_item_table,
	&results_parts[PART_HEALTH],
	&results_parts[PART_USER_DATA],
	&reconciliation_table,
	&lost_table,
	&loss_table,
	&results_parts[PART_CAPTURE],
	&replicas_table,
	&replica_table,
	&read_back_table,
	&disk_table,
	&instrument_table,
	&log_pattern_table,
	NULL};

const struct json_table results_table = {
	.name = "results", .rows = results_rows, .objects = results_objects};

char *report_json(const struct findings *f, const struct verdicts *v)
{
	struct results r = {RESULTS_FORMAT, f->run->header, *f, *v};
	json_t *root = json_table_object(&results_table, &r, &r);
	char *out = json_dumps(root, JSON_INDENT(1) | JSON_REAL_PRECISION(6));

	json_decref(root);
	return out;
}
