#include "runner/analyse/cluster/assigned.h"

#include "base/mem.h"

void assigned_release(struct assigned *a)
{
	for (size_t i = 0; i < a->len; i++)
		ids_release(&a->at[i].partitions);
	free(a->at);
	*a = (struct assigned){0};
}

static size_t workload_named(const struct plan *plan, const char *name)
{
	size_t i = 0;

	while (i < plan->n_workloads && strcmp(plan->workloads[i].name, name) != 0)
		i++;
	return i;
}

static struct holding *assignment_of_member(struct assigned *a, size_t workload,
					    int member)
{
	for (size_t i = 0; i < a->len; i++)
		if (a->at[i].workload == workload && a->at[i].member == member)
			return &a->at[i];
	*GROW(a->at, a->len) = (struct holding){.workload = workload, .member = member};
	return &a->at[a->len - 1];
}

/* A member that was fenced, or that hangs, does not report what it has lost. */
static void assigned_take_from_group(struct assigned *a, const struct plan *plan,
				     size_t workload, int32_t partition)
{
	for (size_t i = 0; i < a->len; i++)
		if (workloads_read_together(&plan->workloads[workload],
					    &plan->workloads[a->at[i].workload]))
			ids_remove(&a->at[i].partitions, partition);
}

void assigned_apply(struct assigned *a, const struct plan *plan, const struct event *ev)
{
	enum fact_id id = fact_id(&ev->fact);
	struct ids listed = {0};
	struct holding *h;
	size_t workload;

	if (!ev->name ||
	    (id != FACT_ASSIGNED && id != FACT_REVOKED && id != FACT_STARTED))
		return;
	workload = workload_named(plan, ev->name);
	if (workload == plan->n_workloads)
		return;
	/* A group that starts late is known to have nothing, even if it never gets an assignment. */
	if (id == FACT_STARTED &&
	    !(plan->workloads[workload].starts_late && plan->workloads[workload].group))
		return;
	h = assignment_of_member(a, workload, ev->member);
	fact_partitions(&ev->fact, &listed);
	for (size_t i = 0; i < listed.len; i++) {
		ids_remove(&h->partitions, listed.id[i]);
		if (id != FACT_ASSIGNED)
			continue;
		assigned_take_from_group(a, plan, workload, listed.id[i]);
		ids_add(&h->partitions, listed.id[i]);
	}
	ids_release(&listed);
}

struct assignee assigned_member(const struct assigned *a, const struct plan *plan,
				size_t workload, int32_t partition)
{
	int member = MEMBER_UNKNOWN;

	for (size_t i = 0; i < a->len; i++) {
		const struct holding *h = &a->at[i];

		if (!workloads_read_together(&plan->workloads[workload],
					     &plan->workloads[h->workload]))
			continue;
		if (ids_has(&h->partitions, partition))
			return (struct assignee){h->workload, h->member};
		member = MEMBER_NONE;
	}
	return (struct assignee){workload, member};
}
