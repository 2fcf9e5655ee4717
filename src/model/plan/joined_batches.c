#include "model/plan/joined_batches.h"

#include "base/str.h"

/* librdkafka's message.max.bytes, which brokers accept by default */
enum { BATCH_BYTES_MOST = 1000000 };

int64_t workload_joined_batch_bytes(const struct plan *p, const struct topology *t,
				    const struct workload_plan *w)
{
	const struct topic_plan *topic = plan_topic(p, w->topic);
	int64_t brokers = (int64_t)topology_brokers(t), bytes;

	if (!w->join_batches || w->spread == SPREAD_PARTITION || !topic || brokers == 0 ||
	    topic->partitions <= brokers ||
	    !str_to_int(params_text(&w->config, "batch.size", ""), &bytes) ||
	    bytes <= 0 || bytes >= BATCH_BYTES_MOST)
		return 0;
	bytes *= (topic->partitions + brokers - 1) / brokers;
	return bytes < BATCH_BYTES_MOST ? bytes : BATCH_BYTES_MOST;
}
