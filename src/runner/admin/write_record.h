/* write_record.h - writes one record into each partition of a topic. Threads: any. Fails: with Kafka's error. */
#ifndef ADMIN_WRITE_RECORD_H
#define ADMIN_WRITE_RECORD_H

#include "base/err.h"
#include "model/cluster/topology.h"

#include <stdatomic.h>

struct record_to_write {
	const char *topic, *key, *value;
	size_t partitions;
	const atomic_bool *cancel; /* NULL: never */
};

/* Returns when all are acknowledged, with acks=all. */
int admin_write_record(const struct topology *t, const struct record_to_write *w,
		       struct err *e);

#endif
