#include "model/plan/client_kind.h"

const struct client_kind client_kinds[] = {
#define CLIENT_KIND_ROW(id, name, does, ...) \
	{.client = (name), .role = WORKLOAD_##does, __VA_ARGS__},
	CLIENT_KINDS(CLIENT_KIND_ROW)
#undef CLIENT_KIND_ROW
};

const struct client_kind *client_kind_of(const struct workload_plan *w)
{
	const char *name = w->client;
	const struct client_kind *found = NULL;

	for (size_t i = 0; i < ARRAY_LEN(client_kinds); i++) {
		const struct client_kind *k = &client_kinds[i];

		if (k->role != w->kind || k->is_unscheduled != workload_is_perf(w))
			continue;
		/* The first row that fits is the default. */
		if (!found || (name && strcmp(k->client, name) == 0))
			found = k;
	}
	return found;
}
