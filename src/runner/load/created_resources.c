#include "runner/load/created_resources.h"

#include "base/mem.h"
#include "model/run/health.h"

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
	if (plan_health(plan))
		*GROW(out->items, out->len) = (struct created_resource){
			.name = plan_commit_group(plan), .is_group = true};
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
		if (!plan->topics[i].existing)
			created_resources_add(out, false, plan->topics[i].name);
}
