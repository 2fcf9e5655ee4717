#include "runner/run/services.h"

#include "base/http_target.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "model/kafka/log_cause.h"
#include "model/plan/program.h"
#include "runner/fault/action.h"
#include "runner/load/drivers/request_service.h"

enum { SERVICE_LOG_LINES = 100, SERVICE_LINE_MAX = 250 };

void service_watch_release(struct service_watch *w)
{
	ids_release(&w->warned);
	ids_release(&w->spared);
}

/* The service of stage `i`, or with n_arrives the one that the workload sends requests to; or NULL. */
static const struct node *workload_service(const struct service_watch *w,
					   const struct workload_plan *workload, size_t i,
					   int *out_port)
{
	const struct topology *t = cluster_topology(w->cluster);
	const struct stage_plan *s = i < workload->n_arrives ? &workload->arrives[i]
							     : NULL;

	*out_port = 0;
	if (!s)
		return workload_operation(workload) == OPERATION_HTTP
			       ? url_service(t, workload->target, out_port)
			       : NULL;
	if (s->kind == STAGE_URL)
		return url_service(t, s->target, out_port);
	return s->service ? topology_any_by_name(t, s->service) : NULL;
}

static int workload_require_services(const struct service_watch *w,
				     const struct workload_plan *workload, struct err *e)
{
	for (size_t i = 0; i <= workload->n_arrives; i++) {
		int port;
		const struct node *n = workload_service(w, workload, i, &port);

		if (n && n->left_out)
			return err_set(e, CODE_NODE_UNKNOWN,
				       "workload '%s': service '%s' is left out: %s",
				       workload->name, n->name, n->left_out);
		if (n)
			cluster_require_service(w->cluster, n, port);
	}
	return 0;
}

static void require_selected(const struct service_watch *w, const char *text)
{
	struct selector selector = {0};
	struct selector_place place;
	struct err ignored = {0}; /* a keyword such as "clients" */

	if (!text || selector_parse(text, &selector, &place, &ignored) < 0)
		return;
	for (size_t i = 0; i < selector.len; i++) {
		const struct node *n = selector_aux_service(&selector.terms[i],
							    cluster_topology(w->cluster));

		if (n)
			cluster_require_service(w->cluster, n, 0);
	}
	selector_release(&selector);
}

/* NOLINTNEXTLINE(misc-no-recursion): two levels */
static void require_of_actions(const struct service_watch *w,
			       const struct action_plan *actions, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct action_row *row = action_find(actions[i].kind);

		for (const struct field *f = row ? row->type.fields : NULL; f && f->name;
		     f++)
			if (f->type == FIELD_SELECTOR)
				require_selected(w, action_text(&actions[i], f->name));
		require_of_actions(w, actions[i].inner, actions[i].n_inner);
	}
}

int service_watch_require(const struct service_watch *w, struct err *e)
{
	const struct topology *t = cluster_topology(w->cluster);

	if (w->plan->all_services)
		cluster_want_all_services(w->cluster);
	for (size_t i = 0; i < t->n_aux_services; i++)
		if (connect_is_watched(w->plan, &t->aux_services[i]))
			cluster_publish_port(w->cluster, &t->aux_services[i],
					     t->aux_services[i].connect_port);
	for (size_t i = 0; i < w->plan->n_phases; i++)
		require_of_actions(w, w->plan->phases[i].actions,
				   w->plan->phases[i].n_actions);
	for (size_t i = 0; i < w->plan->n_setup; i++)
		require_selected(w, w->plan->setup[i].service);
	for (size_t i = 0; i < w->plan->n_programs; i++)
		if (program_is_service(&w->plan->programs[i]))
			require_selected(w, w->plan->programs[i].target);
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (workload_require_services(w, &w->plan->workloads[i], e) < 0)
			return -1;
	return 0;
}

static const char *service_first_workload(const struct service_watch *w,
					  const struct node *n)
{
	int port;

	if (plan_service(w->plan, n->name))
		return plan_service(w->plan, n->name)->name;
	for (size_t i = 0; i < w->plan->n_workloads; i++)
		for (size_t k = 0; k <= w->plan->workloads[i].n_arrives; k++)
			if (workload_service(w, &w->plan->workloads[i], k, &port) == n)
				return w->plan->workloads[i].name;
	return NULL;
}

char *service_log_end(const struct service_watch *w, const struct node *n)
{
	struct strbuf log = STRBUF_INIT;
	struct err unread = {0};

	(void)cluster_log_tail(w->cluster, n, SERVICE_LOG_LINES, &log, &unread);
	return strbuf_detach(&log);
}

char *service_end_line(const char *log_end, bool *out_misses_server)
{
	struct strbuf shown = STRBUF_INIT;
	char *masked = secret_mask_output(log_end), *line;
	const char *at = log_missing_server(masked);

	*out_misses_server = at != NULL;
	at = at ? at : log_last_message(masked);
	line = xstrndup(at, strcspn(at, "\r\n"));
	utf8_add_escaped(&shown, *line ? line : "-", SERVICE_LINE_MAX);
	free(masked);
	free(line);
	return strbuf_detach(&shown);
}

/* "ended with exit code 1; its log ends with: ..." Caller frees. */
static char *service_describe_end(const struct service_watch *w, const struct node *n,
				  const struct node_state *s)
{
	struct strbuf log = STRBUF_INIT, out = STRBUF_INIT;
	struct err unread = {0};
	int rc = cluster_log_tail(w->cluster, n, SERVICE_LOG_LINES, &log, &unread);
	SCOPED(text_free)
	char *masked = secret_mask_output(strbuf_text(&log)); /* before it is cut */
	const char *line = log_last_message(masked);
	const char *missed = is_aux_service(n->id) ? log_missing_server(masked) : NULL;
	char cause[SERVICE_LINE_MAX];
	size_t len;

	if (!is_aux_service(n->id)) {
		log_cause(masked, cause, sizeof(cause));
		line = cause;
	}
	len = strcspn(line, "\r\n");
	if (s->state == PROCESS_EXITED)
		strbuf_addf(&out, "ended with exit code %d%s; ", s->exit_code,
			    s->oom_killed ? " (out of memory)" : "");
	else
		strbuf_addf(&out, "ended and was started again %d time%s; ",
			    s->restart_count, s->restart_count == 1 ? "" : "s");
	if (missed && missed != line) {
		size_t shown = strcspn(missed, "\r\n");

		strbuf_addf(
			&out,
			"it missed a server or topic (check its address and 'depends_on'): %.*s; ",
			shown < SERVICE_LINE_MAX ? (int)shown : SERVICE_LINE_MAX, missed);
	}
	if (len > 0)
		strbuf_addf(&out, "its log %s: %.*s",
			    line == cause ? "says" : "ends with",
			    len < SERVICE_LINE_MAX ? (int)len : SERVICE_LINE_MAX, line);
	else
		strbuf_addstr(&out,
			      rc < 0 ? "its log cannot be read" : "its log is empty");
	strbuf_release(&log);
	return strbuf_detach(&out);
}

static bool service_has_ended(const struct service_watch *w, const struct node *n,
			      bool is_final, struct node_state *out)
{
	struct err ignored = {0}; /* the run notices an engine that is away */

	return !n->left_out && cluster_inspect(w->cluster, n, out, &ignored) == 0 &&
	       out->state == PROCESS_EXITED && (is_final || out->restart_count == 0);
}

static int service_check_end(struct service_watch *w, const struct node *n, bool is_final,
			     struct err *e)
{
	const char *workload = service_first_workload(w, n);
	const struct workload_plan *own = plan_service(w->plan, n->name);
	bool may_finish = !workload || (own && own->is_finite);
	struct node_state s;
	SCOPED(text_free) char *end = nullptr;

	/* In an adopted project, it may have been stopped long ago. */
	if (!workload && (ids_has(&w->warned, n->id) || cluster_is_adopted(w->cluster)))
		return 0;
	if (!service_has_ended(w, n, is_final, &s) || (may_finish && s.exit_code == 0))
		return 0;
	if (!is_final && ids_has(&w->spared, n->id) && s.exit_code != 0 && !s.oom_killed)
		return 0;
	end = service_describe_end(w, n, &s);
	if (workload) {
		(void)err_set(e, CODE_DEPENDENCY,
			      "service '%s', which workload '%s' needs, %s", n->name,
			      workload, end);
	} else {
		log_warning(CODE_COMPOSE_LEFT_OUT, "run",
			    "continuing without service '%s', which %s", n->name, end);
		ids_add(&w->warned, n->id);
	}
	return workload ? -1 : 0;
}

int service_watch_check(struct service_watch *w, bool is_final, struct err *e)
{
	const struct topology *t = cluster_topology(w->cluster);

	for (size_t i = 0; i < t->n_aux_services; i++)
		if (service_check_end(w, &t->aux_services[i], is_final, e) < 0)
			return -1;
	return 0;
}

int service_watch_check_nodes(const struct service_watch *w, struct err *e)
{
	const struct topology *t = cluster_topology(w->cluster);

	for (size_t i = 0; !topology_is_external(t) && i < t->len; i++) {
		const struct node *n = &t->nodes[i];
		struct node_state s;
		SCOPED(text_free) char *end = nullptr;

		if (cluster_is_absent(w->cluster, n) ||
		    !service_has_ended(w, n, false, &s))
			continue;
		end = service_describe_end(w, n, &s);
		(void)err_set(e, CODE_NODE_ENDED, "before the first phase, %s %s",
			      node_title(n).text, end);
		return -1;
	}
	return 0;
}

void service_watch_add_restarts(const struct service_watch *w, struct err *e)
{
	const struct node *n;

	for (size_t i = 0; (n = topology_each(cluster_topology(w->cluster), i)); i++) {
		struct err ignored = {0};
		struct node_state s;
		SCOPED(text_free) char *end = nullptr;

		if (n->left_out ||
		    (is_aux_service(n->id) && !service_first_workload(w, n)) ||
		    cluster_inspect(w->cluster, n, &s, &ignored) < 0 || !s.restart_count)
			continue;
		end = service_describe_end(w, n, &s);
		(void)err_wrap(e, "'%s' %s; then", n->name, end);
		return;
	}
}
