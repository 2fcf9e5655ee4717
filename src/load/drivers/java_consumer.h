/*
 * java_consumer.h - a member of a consumer group that Kafka's Java client runs: Kafka's VerifiableConsumer in a
 * container. It commits every auto.commit.interval.ms, as Java's client does by default.
 *
 * Owner: consumer.c; java_consumer_free(). Threads: one at a time.
 */
#ifndef LOAD_DRIVERS_JAVA_CONSUMER_H
#define LOAD_DRIVERS_JAVA_CONSUMER_H

#include "kafka/client/consumer.h"
#include "load/drivers/java_tool.h"

typedef void java_message_fn(void *arg, const struct kmessage *m, int64_t received_ns);

struct java_consumer_spec {
	struct control *control;
	const struct workload_plan *workload;
	int member;
	const struct params *config; /* of this member, as in the scenario */
	java_message_fn *on_message;
	rebalance_fn *on_rebalance;
	void *arg; /* of both */
};

struct java_consumer;
struct java_consumer *java_consumer_start(const struct java_consumer_spec *spec,
					  struct err *e);

/* Reports what happened, and waits up to `timeout_ms` for it. False: the process has ended. */
bool java_consumer_poll(struct java_consumer *j, int timeout_ms);

/* The partitions that the member has: "payments/0,1", or "nothing". */
void java_consumer_assignment(const struct java_consumer *j, struct strbuf *out);

/* When the member last received a record; NEVER: it did not. */
int64_t java_consumer_last_ns(const struct java_consumer *j);

/* Lets the member leave its group, and reports what it still does. False: it did not end within `timeout_ms`. */
bool java_consumer_leave(struct java_consumer *j, int timeout_ms);

/* Ends it as a crash does, and reports what it had done before. */
int java_consumer_kill(struct java_consumer *j, struct err *e);

/* Freezes the whole process or lets it continue. No heartbeats are sent meanwhile. */
int java_consumer_freeze(struct java_consumer *j, bool is_frozen, struct err *e);

void java_consumer_free(struct java_consumer *j); /* takes NULL */

#endif
