/* run_path.c - before the first fault: finds the path of each workload's requests, and the role of each stage. */
#include "application/run/application_run.h"

#include "application/arrival/path_survey.h"
#include "application/arrival/stage_roles.h"
#include "application/fault/application_parts.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "model/plan/path.h"
#include "model/plan/program.h"

struct path_search {
	struct stage_context context;
	size_t workload;
	struct workload_plan *plan;
	struct sent_requests sent;
	struct path_survey survey;
	struct wanted_logs logs;
	/* False after a fault: a table that it has emptied looks like an outbox. */
	bool decides_roles;
	/* the service of the URL; NULL: it has none */
	const struct node *entry;
};

static void path_check_thread(void *arg)
{
	const struct path_search *s = arg;

	stages_decide_roles(&s->context, s->plan, &s->sent);
}

static void path_find_thread(void *arg)
{
	struct path_search *s = arg;

	path_survey_find(&s->survey, &s->context, s->plan, &s->sent);
}

static void path_time_thread(void *arg)
{
	struct path_search *s = arg;

	path_survey_time(&s->survey, &s->context, &s->sent);
}

static void path_logs_thread(void *arg)
{
	const struct path_search *s = arg;

	path_survey_add_logs(&s->survey, &s->context, s->plan, &s->sent, &s->logs);
}

static int path_search_call(struct path_search *s, struct running_scenario *r,
			    void (*thread)(void *), struct err *e)
{
	int rc = running_sent_requests(r, s->workload, &s->sent, e);

	if (rc == 0)
		rc = running_call(r, thread, s, &r->cancel, e);
	sent_requests_release(&s->sent);
	return rc;
}

static void path_search_ignore_tools(struct path_search *s, struct running_scenario *r)
{
	for (size_t i = 0; s->plan->databases.len && i < r->topology->n_aux_services;
	     i++) {
		const struct node *n = &r->topology->aux_services[i];
		SCOPED(strbuf_release) struct strbuf addresses = STRBUF_INIT;

		if (!n->left_out && plan_ignores(r->plan, n->name) &&
		    cluster_addresses(r->cluster, n, &addresses, &(struct err){0}) == 0)
			path_survey_ignore_client(&s->survey, strbuf_text(&addresses));
	}
}

/* Only clients of Kafka and the service of the URL count, so that a pool or proxy is not taken for the writer of a table. */
static void path_search_name_writers(struct path_search *s, struct running_scenario *r)
{
	SCOPED(live_traffic_release)
	struct live_traffic traffic = running_copy_traffic(r);
	SCOPED(ids_release) struct ids services = {0};

	traffic_list_services(&traffic, r->topology, &services);
	if (s->entry)
		ids_add_once(&services, s->entry->id);
	for (size_t i = 0; s->plan->databases.len && i < r->topology->n_aux_services;
	     i++) {
		const struct node *n = &r->topology->aux_services[i];
		SCOPED(strbuf_release) struct strbuf addresses = STRBUF_INIT;

		if (ids_has(&services, n->id) &&
		    cluster_addresses(r->cluster, n, &addresses, &(struct err){0}) == 0)
			path_survey_name_writer(&s->survey, n->name,
						strbuf_text(&addresses));
	}
}

static int path_search_logs(struct path_search *s, struct running_scenario *r,
			    struct err *e)
{
	SCOPED(live_traffic_release)
	struct live_traffic traffic = running_copy_traffic(r);
	struct wanted_logs all = path_wanted_logs(s->plan, &traffic, r->view.watched);

	for (size_t i = 0; i < all.len; i++)
		if (!plan_ignores(r->plan, all.at[i].origin))
			s->logs.at[s->logs.len++] = all.at[i];
	return s->logs.len ? path_search_call(s, r, path_logs_thread, e) : 0;
}

static int path_search_find(struct path_search *s, struct running_scenario *r,
			    struct err *e)
{
	struct live_traffic traffic;

	if (path_search_call(s, r, path_find_thread, e) < 0 ||
	    path_search_call(s, r, path_time_thread, e) < 0)
		return -1;
	traffic = running_copy_traffic(r);
	path_survey_name_clients(&s->survey, &traffic, r->view.watched);
	live_traffic_release(&traffic);
	path_search_ignore_tools(s, r);
	path_search_name_writers(s, r);
	for (size_t i = 0; !s->decides_roles && i < s->survey.len; i++)
		s->survey.at[i].plan.role = STAGE_UNDECIDED;
	s->survey.entry = s->entry ? s->entry->name : NULL;
	s->survey.has_several_programs = r->plan->n_programs > 1;
	path_survey_arrange(&s->survey, s->plan);
	if (!path_first_topic(s->plan))
		log_warning(
			CODE_NO_ID_ARRIVED, s->plan->name,
			"no topic has the ids of all requests; if the server assigns its own, name their member of the response with '--id-from'");
	return s->decides_roles ? path_search_logs(s, r, e) : 0;
}

static bool plan_finds_paths_after(const struct plan *p, int phase)
{
	return plan_starts_in(p, phase) && plan_has_ids(p);
}

static const struct node *path_find_entry(const struct running_scenario *r,
					  size_t workload)
{
	SCOPED(text_free) char *host = workload_entry_host(&r->plan->workloads[workload]);

	return host ? topology_any_by_name(r->topology, host) : NULL;
}

static int path_search_run(struct running_scenario *r, size_t workload, int phase,
			   struct err *e)
{
	struct path_search s = {.context = running_stage_context(r, &r->cancel),
				.workload = workload,
				.entry = path_find_entry(r, workload),
				.decides_roles = plan_decides_roles_after(r->plan, phase),
				.plan = &r->plan->workloads[workload]};
	int rc = s.plan->n_arrives && s.decides_roles
			 ? path_search_call(&s, r, path_check_thread, e)
			 : 0;
	SCOPED(text_free) char *text = nullptr;

	if (rc == 0 && s.plan->finds_path && plan_finds_paths_after(r->plan, phase))
		rc = path_search_find(&s, r, e);
	path_survey_release(&s.survey);
	for (size_t i = 0; i < s.plan->n_arrives; i++)
		if (s.plan->arrives[i].kind == STAGE_TABLE)
			secret_exempt(s.plan->arrives[i].target);
	text = path_text(s.plan);
	if (rc == 0 && *text && s.entry && s.plan->finds_path &&
	    !str_is(s.plan->arrives[0].by, s.entry->name))
		running_stage(r, "path: %s → %s", s.entry->name, text);
	else if (rc == 0 && *text)
		running_stage(r, "path: %s", text);
	return rc;
}

int running_find_paths(struct running_scenario *r, int phase, struct err *e)
{
	const struct plan *p = r->plan;

	if (r->is_overloaded)
		return 0;
	if (phase + 1 < (int)p->n_phases &&
	    running_save_writes(r, &p->phases[phase + 1], e) < 0)
		return -1;
	if (!plan_decides_roles_after(p, phase) && !plan_finds_paths_after(p, phase))
		return 0;
	for (size_t i = 0; i < p->n_workloads; i++)
		if (path_search_run(r, i, phase, e) < 0)
			return -1;
	return running_list_writes(r, e) < 0 ? -1 : running_write_header(r, e);
}
