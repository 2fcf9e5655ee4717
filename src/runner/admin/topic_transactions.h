/*
 * topic_transactions.h - whether a topic is written in transactions, by the producers that its replicas remember.
 *
 * Owner, threads and failures: as admin.h.
 */
#ifndef ADMIN_TOPIC_TRANSACTIONS_H
#define ADMIN_TOPIC_TRANSACTIONS_H

#include "runner/cluster/cluster.h"

/* *out is false if no broker that responds knows such a producer. */
int admin_topic_has_transactions(struct cluster *c, const char *topic, int64_t timeout_ns,
				 bool *out, struct err *e);

#endif
