/* check_urls.c - a URL or a stage that is meant to name a service of the Compose file, and names none. */
#include "runner/scenario/scenario.h"

#include "base/http_target.h"
#include "model/plan/program.h"
#include "runner/scenario/build.h"

/* Names with a dot, addresses and this machine need not be services. */
static void url_report_service(const struct ynode *at, const char *name, bool is_host,
			       const struct topology *t, struct diags *d)
{
	SCOPED(strbuf_release) struct strbuf names = STRBUF_INIT;
	const struct node *n;

	for (size_t i = 0; (n = topology_each(t, i)); i++)
		strbuf_addf(&names, "%s%s", i ? ", " : "", n->name);
	diags_report(d, CODE_NODE_UNKNOWN, at,
		     "no service is called '%.60s'%s; the services are %s", name,
		     is_host ? ", and this machine does not know the name either" : "",
		     strbuf_text(&names));
}

/* `map` has the key `url`. */
static bool url_check(const struct ynode *map, const char *url, const struct topology *t,
		      struct diags *d)
{
	struct http_target to;

	if (!url || http_target_parse(url, &to) || topology_any_by_name(t, to.host) ||
	    http_host_is_address(to.host) || http_host_is_known(to.host))
		return true;
	url_report_service(ynode_get(map, "url"), to.host, true, t, d);
	return false;
}

static bool stage_check_service(const struct ynode *map, const struct stage_plan *s,
				const struct topology *t, struct diags *d)
{
	if (s->kind == STAGE_URL)
		return url_check(map, s->target, t, d);
	if (!s->service || topology_any_by_name(t, s->service))
		return true;
	url_report_service(ynode_get(map, "in"), s->service, false, t, d);
	return false;
}

static bool stage_check_writer(const struct ynode *map, const char *by,
			       const struct plan *plan, const struct topology *t,
			       struct diags *d)
{
	bool is_known = !by || topology_any_by_name(t, by);

	for (size_t i = 0; !is_known && i < plan->n_programs; i++)
		is_known = strcmp(plan->programs[i].name, by) == 0;
	if (!is_known)
		url_report_service(ynode_get(map, ynode_get(map, "log") ? "log" : "by"),
				   by, false, t, d);
	return is_known;
}

static bool path_check_needs(const struct ynode *map, const struct plan *plan,
			     const struct workload_plan *w, const struct topology *t,
			     struct diags *d)
{
	const char *key = w->finds_path ? "find_path" : "fit_rate";

	for (size_t i = 0; i < w->databases.len; i++)
		if (!topology_any_by_name(t, w->databases.items[i])) {
			url_report_service(ynode_get(map, "databases"),
					   w->databases.items[i], false, t, d);
			return false;
		}
	if ((!w->finds_path && !w->fits_rate) ||
	    (plan->tests_application && plan->watch.all_topics))
		return true;
	diags_report(
		d, CODE_KEYS_TOGETHER, ynode_key(map, key),
		"'%s' needs 'watch: all', and a phase with 'until: {clients: started}'",
		key);
	return false;
}

static bool setup_check_services(const struct ynode *list, const struct topology *t,
				 struct diags *d)
{
	yaml_foreach (e, list) {
		const struct ynode *in = ynode_get(e->value, "in");

		if (in && !topology_any_by_name(t, in->text)) {
			url_report_service(in, in->text, false, t, d);
			return false;
		}
	}
	return true;
}

int scenario_check_urls(const struct scenario *s, const struct topology *t,
			struct diags *d)
{
	const struct ynode *workloads = ynode_get(s->doc.root, "workloads");
	bool ok = setup_check_services(ynode_get(s->doc.root, "setup"), t, d);

	for (size_t i = 0; i < s->plan.n_workloads; i++) {
		const struct workload_plan *w = &s->plan.workloads[i];
		const struct ynode *map = ynode_get(workloads, w->name);
		const struct ynode *stages = ynode_get(map, "arrives");

		if (workload_operation(w) == OPERATION_HTTP)
			ok &= url_check(map, w->target, t, d);
		ok &= path_check_needs(map, &s->plan, w, t, d);
		for (size_t k = 0; k < w->n_arrives; k++)
			ok &= stage_check_service(stages->items[k].value, &w->arrives[k],
						  t, d) &&
			      stage_check_writer(stages->items[k].value, w->arrives[k].by,
						 &s->plan, t, d);
		stages = ynode_get(map, "dead_letters");
		for (size_t k = 0; k < w->n_dead_letters; k++)
			ok &= stage_check_service(stages->items[k].value,
						  &w->dead_letters[k], t, d);
	}
	return ok ? 0 : -1;
}
