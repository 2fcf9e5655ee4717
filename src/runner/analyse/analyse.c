#include "runner/analyse/analyse.h"

#include "base/mem.h"
#include "model/plan/survival.h"
#include "runner/analyse/cluster/clocks.h"
#include "runner/analyse/cluster/lapsed_fault.h"
#include "runner/analyse/cluster/steps.h"
#include "runner/analyse/common/observations.h"
#include "runner/analyse/common/partition_history.h"
#include "runner/analyse/common/steps.h"
#include "runner/analyse/coverage/coverage.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/analyse/history/examples.h"
#include "runner/analyse/notes.h"
#include "runner/analyse/programs/programs.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/reasons/steps.h"
#include "runner/analyse/records/losses.h"
#include "runner/analyse/records/steps.h"
#include "runner/analyse/workloads/steps.h"

static void release_records(struct records *records, size_t n)
{
	for (size_t i = 0; i < n; i++)
		records_release(&records[i]);
	free(records);
}

static int load_records(struct records **out, const struct run *run, struct err *e)
{
	const struct plan *plan = &run->header.plan;
	struct records *all = xcalloc(plan->n_workloads + 1, sizeof(*all));

	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind != WORKLOAD_CONSUME &&
		    records_load(&all[i], run, i, e) < 0) {
			release_records(all, plan->n_workloads);
			return -1;
		}
	records_mark_full_queues(all, run);
	*out = all;
	return 0;
}

int findings_make_outline(struct findings *f, const struct run *run,
			  const struct record_query *asked, struct err *e)
{
	const struct analysis_step *capture = &analysis_steps[STEP_CAPTURE];

	*f = (struct findings){.run = run};
	find_phases(f);
	STEP_CALL(STEP_HEALTH, find, f, nullptr);
	find_actions(f);
	find_exits(f);
	find_lapsed_fault(f);
	find_programs(f);
	if (!capture->read || capture->read(f, asked, e) == 0)
		return 0;
	findings_release(f);
	return err_wrap(e, "cannot analyse '%s'", run->dir);
}

int findings_make(struct findings *f, const struct run *run, struct err *e)
{
	return findings_make_without(f, run, NULL, e);
}

int findings_make_without(struct findings *f, const struct run *run,
			  const struct judge_rule *rule, struct err *e)
{
	const struct voters_step *quorum;
	struct records *records;

	*f = (struct findings){.run = run};
	if (load_records(&records, run, e) < 0)
		return err_wrap(e, "cannot analyse '%s'",
				run->dir ? run->dir : "the run");
	if (findings_make_outline(f, run, NULL, e) < 0) {
		release_records(records, run->header.plan.n_workloads);
		return -1;
	}
	f->rule_left_out = rule;
	f->cluster_too_small = plan_outgrows_cluster(&run->header.plan,
						     &run->header.topology);
	find_instrument(f);
	find_clocks(f);
	find_stale_answers(f, records);
	find_buckets(f);
	find_workloads(f, records);
	find_groups(f, records);
	find_perf_workloads(f);
	find_cluster(f, records);
	quorum = changes_voters_at(&f->changes, INT64_MAX);
	cluster_design_make(&f->design, run, &quorum->voters, &quorum->lost);
	find_watches(f);
	find_reconciliations(f, records);
	find_losses(f, records);
	find_skips(f, records);
	find_nonmonotonic_polls(f, records);
	STEP_CALL(STEP_IDS, find, f, records);
	STEP_CALL(STEP_USER_DATA, find, f, records);
	find_transactions(f, records);
	find_read_back(f);
	find_replicas(f);
	find_disks(f);
	find_log_patterns(f);
	find_notes(f, records);
	STEP_CALL(STEP_APPLICATION, find, f, records);
	find_coverage(f);
	find_examples(f, records);
	release_records(records, run->header.plan.n_workloads);
	return 0;
}

static void release_windows(struct workload_finding *w)
{
	for (size_t i = 0; i < w->n_windows; i++) {
		struct outage_reason *why = &w->windows[i].why;

		free(why->evidence);
	}
	free(w->windows);
}

static void release_workload(struct workload_finding *w, size_t n_phases)
{
	if (w->perf)
		free(w->perf->latency);
	free(w->perf);
	free(w->rates);
	free(w->run.latency);
	free(w->run.end_to_end);
	for (size_t i = 0; w->phases && i < n_phases; i++) {
		free(w->phases[i].latency);
		free(w->phases[i].end_to_end);
	}
	free(w->phases);
	free(w->shares);
	release_windows(w);
	free(w->any);
	free(w->all);
}

static void release_actions(struct findings *f)
{
	for (size_t i = 0; i < f->n_actions; i++) {
		free(f->actions[i].kind);
		free(f->actions[i].label);
		free(f->actions[i].proof);
		free(f->actions[i].code);
		ids_release(&f->actions[i].nodes);
		ids_release(&f->actions[i].others);
		ids_release(&f->actions[i].killed);
		effect_release(&f->actions[i].effect);
	}
	free(f->actions);
}

void findings_release(struct findings *f)
{
	const struct plan *plan = f->run ? &f->run->header.plan : NULL;

	for (size_t id = STEP_COUNT; id-- > 0;)
		STEP_CALL(id, release, f);
	coverage_release(f);
	for (size_t i = 0; plan && f->phases && i < plan->n_phases; i++)
		free(f->phases[i].why);
	free(f->user_waits.at);
	free(f->pauses.at);
	for (size_t i = 0; plan && f->workloads && i < plan->n_workloads; i++)
		release_workload(&f->workloads[i], plan->n_phases);
	for (size_t i = 0; plan && f->topics && i < plan->n_topics; i++) {
		free(f->topics[i].steps);
		free(f->topics[i].leaders);
	}
	for (size_t i = 0; i < f->n_log_patterns; i++) {
		free(f->log_patterns[i].line);
		free(f->log_patterns[i].topic);
	}
	if (plan)
		partition_histories_release(f);
	losses_release(f);
	release_actions(f);
	release_exits(f);
	release_programs(f);
	release_watches(f);
	partition_outages_release(&f->partition_outages);
	cluster_design_release(&f->design);
	changes_release(&f->changes);
	free(f->skips);
	free(f->damaged.at);
	free(f->phases);
	free(f->workloads);
	free(f->topics);
	free(f->node_spans);
	free(f->controllers);
	free(f->stale_controllers);
	free(f->hidden_controllers);
	free(f->reconciliations);
	free(f->transactions);
	free(f->replicas.all);
	free(f->log_patterns);
	free(f->gaps);
	free(f->instrument.cpu);
	free(f->clocks);
	free(f->disks);
	free(f->notes);
	*f = (struct findings){0};
}
