#include "runner/load/driver_table.h"

static const struct client_ops *const driver_ops[] = {
#define DRIVER_OPS(id, ...) &id##_ops,
	CLIENT_KINDS(DRIVER_OPS)
#undef DRIVER_OPS
};

struct driver driver_of(const struct workload_plan *w)
{
	const struct client_kind *kind = client_kind_of(w);

	return (struct driver){kind, driver_ops[kind - client_kinds]};
}
