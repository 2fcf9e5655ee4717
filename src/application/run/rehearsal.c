/* rehearsal.c - the time in which the application starts, before the first fault. */
#include "application/run/application_run.h"

#include "base/mem.h"
#include "model/plan/expectation.h"
#include "model/plan/path.h"
#include "model/run/client_habits.h"

/* The order of tables is found by requests that come while each is locked for a moment. */
#define SURVEY_EVERY_NS (250 * NS_PER_MS)

static bool rehearsal_is_on(const struct running_scenario *r)
{
	const struct plan *p = r->plan;

	return p->tests_application && r->phase <= p->start_phase &&
	       (size_t)p->start_phase < plan_first_fault_phase(p);
}

void running_rehearse(struct running_scenario *r)
{
	if (!rehearsal_is_on(r))
		return;
	running_restart_services(r, true);
	running_sample_paces(r);
}

static void rehearsal_set_rates(struct running_scenario *r, bool surveys)
{
	for (size_t i = 0; i < r->plan->n_workloads; i++) {
		const struct workload_plan *w = &r->plan->workloads[i];

		if (w->fits_rate && w->databases.len && w->every_ns > SURVEY_EVERY_NS)
			load_set_interval(r->load, i,
					  surveys ? SURVEY_EVERY_NS : w->every_ns);
	}
}

/* Replaces those of `to`. */
static void rehearsal_copy_stages(struct workload_plan *to,
				  const struct workload_plan *from)
{
	for (size_t i = 0; i < to->n_arrives; i++)
		stage_plan_release(&to->arrives[i]);
	free(to->arrives);
	to->arrives = NULL;
	to->n_arrives = 0;
	for (size_t i = 0; i < from->n_arrives; i++)
		*GROW(to->arrives, to->n_arrives) = stage_plan_copy(&from->arrives[i]);
}

static int rehearsal_await_restart(struct running_scenario *r, struct err *e)
{
	int64_t timeout_ns = r->plan->phases[r->phase].until.timeout_ns;
	int64_t until_ns = clock_now(&r->clock) + timeout_ns;
	SCOPED(strbuf_release) struct strbuf seen = STRBUF_INIT;
	int rc = 0;

	running_await_clients(r, timeout_ns);
	while (rc == 0 && clock_now(&r->clock) < until_ns &&
	       !running_clients_have_started(r, &seen)) {
		strbuf_clear(&seen);
		running_rehearse(r);
		rc = running_wait_until(r, clock_now(&r->clock) + 50 * NS_PER_MS, e);
	}
	return rc;
}

static int rehearsal_survey_once(struct running_scenario *r, struct err *e)
{
	if (running_fit_to_path(r, e) < 0)
		return -1;
	rehearsal_set_rates(r, true);
	if (running_find_paths(r, r->phase, e) < 0)
		return -1;
	rehearsal_set_rates(r, false);
	r->cold_seen_ns = 0;
	running_restart_services(r, true);
	return 0;
}

/* A service that has ended meanwhile is missing in the paths, so they are looked for again. */
static int rehearsal_survey(struct running_scenario *r, struct err *e)
{
	size_t n = r->plan->n_workloads;
	struct workload_plan *given = xcalloc(n + 1, sizeof(*given));
	int rc;

	for (size_t i = 0; i < n; i++)
		rehearsal_copy_stages(&given[i], &r->plan->workloads[i]);
	rc = rehearsal_survey_once(r, e);
	while (rc == 0 && running_restarting_service(r)) {
		for (size_t i = 0; i < n; i++)
			rehearsal_copy_stages(&r->plan->workloads[i], &given[i]);
		running_free_writes(r);
		rc = rehearsal_await_restart(r, e) < 0 ? -1 : rehearsal_survey_once(r, e);
	}
	for (size_t i = 0; i < n; i++)
		rehearsal_copy_stages(&given[i], &(struct workload_plan){0});
	free(given);
	return rc;
}

/* ---- what will be checked ---- */

/* Those that have what the readers of this topic do; with NULL, all. */
static size_t rehearsal_count_stages(const struct plan *p, const char *topic)
{
	size_t n = 0;

	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		for (size_t k = 0; k < w->n_arrives; k++) {
			int source = stage_source(w, k);

			n += !topic || (source != FROM_REQUEST &&
					strcmp(w->arrives[source].target, topic) == 0);
		}
	}
	return n;
}

static void rehearsal_add_unfollowed(struct running_scenario *r, struct strbuf *out)
{
	enum { TOPICS_NAMED = 3 };
	struct watched *w = running_watched(r);
	size_t n = 0;

	for (size_t i = 0; w && i < w->n_topics; i++) {
		const struct watched_topic *t = &w->topics[i];
		size_t stages = rehearsal_count_stages(r->plan, t->name);

		if (t->written && !topic_is_of_framework(t->name) &&
		    stages < t->n_readers && n++ < TOPICS_NAMED)
			strbuf_addf(out,
				    "; what %s readers of topic %s do with its records",
				    stages ? "some" : "the", t->name);
	}
	if (n > TOPICS_NAMED)
		strbuf_addf(out, "; the same for %zu more", n - TOPICS_NAMED);
	if (n)
		strbuf_addstr(out, " (see '--arrives')");
	watched_free(w);
}

static void rehearsal_add_logged(const struct workload_plan *w, struct strbuf *out)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_LOG)
			strbuf_addf(out, "; the work behind the log of %s",
				    w->arrives[i].target);
}

static void rehearsal_tell_scope(struct running_scenario *r)
{
	size_t stages = rehearsal_count_stages(r->plan, NULL);
	SCOPED(strbuf_release) struct strbuf left = STRBUF_INIT;

	running_stage(r, "will check: crashes, recovery, and lost or duplicated %s",
		      stages ? "ids along the path" : "records that the capture sees");
	if (stages)
		rehearsal_add_unfollowed(r, &left);
	else
		strbuf_addstr(
			&left,
			"; what becomes of requests and of records that are read (no ids are followed)");
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		rehearsal_add_logged(&r->plan->workloads[i], &left);
	if (r->plan->ignored)
		strbuf_addf(&left, "; %s (ignored)", r->plan->ignored);
	for (size_t i = 0; i < r->topology->n_aux_services; i++)
		if (r->topology->aux_services[i].left_out)
			strbuf_addf(&left, "; %s (not started)",
				    r->topology->aux_services[i].name);
	if (left.len)
		running_stage(r, "will not check: %s", strbuf_text(&left) + strlen("; "));
}

/* ---- its result ---- */

static int rehearsal_check_ids(const struct workload_plan *w, struct err *e)
{
	if (w->finds_path && !path_first_topic(w))
		return err_set(
			e, CODE_REHEARSAL_FAILED,
			"requests are accepted, but no topic has their ids; put the id into a field that is passed on, or use '--id-from'");
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].role != STAGE_PASSES_ON &&
		    w->arrives[i].whole_from == UINT32_MAX)
			return err_set(
				e, CODE_REHEARSAL_FAILED,
				"no id has arrived at place %zu of the path; check '--arrives'",
				i + 1);
	return 0;
}

static int rehearsal_judge(struct running_scenario *r, struct err *e)
{
	if (load_check_programs(r->load, e) < 0 ||
	    service_watch_check(&r->services, true, e) < 0 ||
	    running_check_connectors(r, e) < 0)
		return -1;
	if (r->phase_ended_by != FACT_UNTIL)
		return err_set(
			e, CODE_REHEARSAL_FAILED,
			"the clients of the application have not started; read %s/logs",
			r->opts->dir);
	for (size_t i = 0; i < r->plan->n_workloads; i++)
		if (rehearsal_check_ids(&r->plan->workloads[i], e) < 0)
			return -1;
	for (size_t i = 0; i < r->services.warned.len; i++) {
		const char *name = topology_name(r->topology, r->services.warned.id[i]);

		if (!plan_ignores(r->plan, name))
			return err_set(
				e, CODE_REHEARSAL_FAILED,
				"service '%s' has ended; fix it, or leave it out with '--ignore'",
				name);
	}
	return 0;
}

int running_end_rehearsal(struct running_scenario *r, struct err *e)
{
	if (r->is_overloaded || !plan_starts_in(r->plan, r->phase) || !rehearsal_is_on(r))
		return running_find_paths(r, r->phase, e);
	if (rehearsal_survey(r, e) < 0)
		return -1;
	if (plan_counts(r->plan, ANOMALY_NO_RECOVERY) &&
	    plan_counts(r->plan, ANOMALY_LOST) &&
	    plan_counts(r->plan, ANOMALY_DUPLICATED))
		rehearsal_tell_scope(r);
	return r->opts->rehearses && rehearsal_judge(r, e) < 0
		       ? err_wrap(e, "the rehearsal failed")
		       : 0;
}
