#include "load/created_resources.h"

#include "base/mem.h"
#include "kafka/client/admin.h"

static bool created_resources_include(const struct created_resources *l, bool is_group,
				      const char *name)
{
	for (size_t i = 0; i < l->len; i++)
		if (l->items[i].is_group == is_group &&
		    strcmp(l->items[i].name, name) == 0)
			return true;
	return false;
}

static void created_resources_add(struct created_resources *l, bool is_group,
				  const char *name)
{
	if (!created_resources_include(l, is_group, name))
		*GROW(l->items, l->len) = (struct created_resource){.name = xstrdup(name),
								    .is_group = is_group};
}

void created_resources_release(struct created_resources *l)
{
	for (size_t i = 0; i < l->len; i++)
		free(l->items[i].name);
	free(l->items);
	*l = (struct created_resources){0};
}

static void created_resources_add_own(struct created_resources *l,
				      const struct workload_plan *w)
{
	char *name = workload_resource_name(w);

	created_resources_add(l, w->ask == OPERATION_GROUP, name);
	free(name);
}

/* A copying workload commits its offsets for a separate group. */
static void created_resources_add_copier(struct created_resources *l,
					 const struct plan *plan,
					 const struct workload_plan *w)
{
	char *name = workload_transactional_id(plan, w);

	created_resources_add(l, true, name);
	free(name);
}

void created_resources_of_plan(const struct plan *plan, struct created_resources *out)
{
	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		if (w->kind == WORKLOAD_CONSUME && w->group)
			created_resources_add(out, true, w->group);
		if (w->kind == WORKLOAD_REQUEST && w->ask == OPERATION_GROUP)
			created_resources_add_own(out, w);
		if (w->source)
			created_resources_add_copier(out, plan, w);
	}
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind == WORKLOAD_REQUEST &&
		    plan->workloads[i].ask == OPERATION_ADMIN)
			created_resources_add_own(out, &plan->workloads[i]);
	for (size_t i = 0; i < plan->n_topics; i++)
		created_resources_add(out, false, plan->topics[i].name);
}

static int created_resource_fail_taken(const struct created_resource *m,
				       const char *project, struct err *e)
{
	return err_set(
		e, CODE_NAME_TAKEN,
		"%s '%s' exists already in project '%s'. A run on an adopted cluster creates and deletes %s of its own: choose another name in the scenario",
		m->is_group ? "consumer group" : "topic", m->name, project,
		m->is_group ? "groups" : "topics");
}

static int created_resource_check_name(struct kadmin *a, const struct created_resource *m,
				       const char *project, int64_t timeout_ns,
				       struct err *e)
{
	bool is_there = false;
	int rc = m->is_group ? kadmin_has_group(a, m->name, timeout_ns, &is_there, e)
			     : kadmin_has_topic(a, m->name, timeout_ns, &is_there, e);

	return rc == 0 && is_there ? created_resource_fail_taken(m, project, e) : rc;
}

int created_resources_check(const struct created_resources *l, const struct topology *t,
			    int64_t timeout_ns, bool *out_makes_offsets, struct err *e)
{
	struct kadmin *a = kadmin_new(t, e);
	bool has_offsets = true, has_groups = l->len > 0 && l->items[0].is_group;
	int rc = a ? 0 : -1;

	for (size_t i = 0; rc == 0 && i < l->len; i++)
		rc = created_resource_check_name(a, &l->items[i], t->project, timeout_ns,
						 e);
	if (rc == 0 && has_groups)
		rc = kadmin_has_topic(a, "__consumer_offsets", timeout_ns, &has_offsets,
				      e);
	*out_makes_offsets = rc == 0 && !has_offsets;
	kadmin_free(a);
	return rc;
}
