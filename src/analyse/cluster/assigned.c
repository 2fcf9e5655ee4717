#include "analyse/cluster/assigned.h"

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

/* "payments/0,1,2", or "nothing". */
static void assignment_apply_list(struct holding *h, const char *list, bool give)
{
	const char *at = strchr(list, '/');
	char *end;

	while (at) {
		long p = strtol(at + 1, &end, 10);

		if (end == at + 1 || p < 0 || p > INT32_MAX)
			return;
		ids_remove(&h->partitions, (int32_t)p);
		if (give)
			ids_add(&h->partitions, (int32_t)p);
		at = *end == ',' ? end : NULL;
	}
}

void assigned_apply(struct assigned *a, const struct plan *plan, const struct event *ev)
{
	const char *list;
	enum client_event_kind news = client_event_kind_of(ev, &list);
	size_t workload;

	if (news != CLIENT_ASSIGNED && news != CLIENT_REVOKED)
		return;
	workload = workload_named(plan, ev->name);
	if (workload == plan->n_workloads)
		return;
	assignment_apply_list(assignment_of_member(a, workload, ev->member), list,
			      news == CLIENT_ASSIGNED);
}

int assigned_member(const struct assigned *a, size_t workload, int32_t partition)
{
	int member = MEMBER_UNKNOWN;

	for (size_t i = 0; i < a->len; i++) {
		if (a->at[i].workload != workload)
			continue;
		if (ids_has(&a->at[i].partitions, partition))
			return a->at[i].member;
		member = MEMBER_NONE;
	}
	return member;
}
