#include "runner/admin/topic_transactions.h"

#include "kafka/protocol/api_producers.h"
#include "runner/admin/admin_wire.h"
#include "runner/cluster/cluster_ops.h"

int admin_topic_has_transactions(struct cluster *c, const char *topic, int64_t timeout_ns,
				 bool *out, struct err *e)
{
	struct strbuf body = STRBUF_INIT;
	struct node_query a;
	int32_t partitions = 0;
	bool *responded;

	*out = false;
	if (c->admin)
		return 0;
	if (admin_count_partitions(c, topic, timeout_ns, &partitions, e) < 0)
		return -1;
	node_query_init(&a, c, SIDE_BROKER, NULL, timeout_ns);
	node_query_open(&a);
	describe_producers_request(&body, topic, partitions);
	responded = node_query_all(&a, KAPI_DESCRIBE_PRODUCERS, &body);
	for (size_t i = 0; i < a.len; i++) {
		struct producers_view v = {0};

		if (responded[i] &&
		    node_query_reply(&a.nodes[i], &describe_producers_response, &v) == 0)
			*out |= producers_use_transactions(&v);
		response_release(&describe_producers_response, &v);
	}
	free(responded);
	node_query_release(&a);
	return 0;
}
