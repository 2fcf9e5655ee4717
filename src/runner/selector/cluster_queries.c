/* cluster_queries.c - data for selectors that must be requested from the cluster. */
#include "runner/selector/selector.h"

#include "runner/admin/admin.h"

/* Longer than the election of a leader takes. */
#define QUERY_NS (5 * NS_PER_S)

static int selector_query_coordinator(void *arg, const char *group, int32_t *out_node,
				      struct err *e)
{
	return admin_coordinator(arg, group, QUERY_NS, out_node, e);
}

static int selector_query_lags(void *arg, const char *topic, int32_t partition,
			       const struct ids *of, int64_t *out, struct err *e)
{
	return admin_replica_lags(arg, topic, partition, of, QUERY_NS, out, e);
}

static int selector_query_min_insync(void *arg, const char *topic, int *out,
				     struct err *e)
{
	return admin_min_insync(arg, topic, QUERY_NS, out, e);
}

const struct selector_queries selector_cluster_queries = {
	.coordinator = selector_query_coordinator,
	.lags = selector_query_lags,
	.min_insync = selector_query_min_insync};
