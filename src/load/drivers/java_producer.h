/*
 * java_producer.h - a producing workload that Kafka's Java client runs: Kafka's VerifiableProducer in a container.
 *
 * The tool sends record n at `start + n / rate`, and kchaos computes the same times: so a record is due whether or
 * not the tool could send it. After an outage the tool catches up.
 *
 * The tool sends records a little early: it sends the first ones at once, and sleeps for whole intervals. It does not
 * report when. So the schedule begins earlier by as much as a record was ever acknowledged too early, and latencies are
 * too long by up to one interval.
 *
 * The tool can be ended and started again (client_switch.h), as the client of producer.h. It cannot be paused: a frozen
 * tool would send afterwards what was due meanwhile. Each start has its own schedule, which begins when the tool is
 * ready. The records are counted on, although the tool begins at 0 again (control_read_stamp()).
 *
 * Each record has one of a few keys, because they decide its partition without regard to the partition's state. Values
 * are those of the tool (stamp_tool_prefix()). The sender (sender.h) keeps the records without a response and writes
 * the rows.
 *
 * Owner and thread: one producer thread; java_producer_init() may run before it. Fails: java_producer_init() only.
 */
#ifndef LOAD_DRIVERS_JAVA_PRODUCER_H
#define LOAD_DRIVERS_JAVA_PRODUCER_H

#include "load/client_switch.h"
#include "load/drivers/java_tool.h"
#include "load/drivers/sender.h"

struct java_producer {
	struct sender *sender;
	struct client_switch *client_switch;
	struct java_tool *tool; /* NULL: it was ended */
	int partitions;
	int starts;     /* of the tool */
	uint32_t first; /* number of its first record since the last start */
	int64_t until_ns; /* what is due from here on is no load, because the tool is ending */
	int64_t start_ms; /* of the tool's schedule, on the container's clock; 0: it has not started */
	int64_t early_ns; /* by so much the tool is ahead of its schedule */
};

int java_producer_init(struct java_producer *j, struct sender *sender,
		       struct client_switch *client_switch, int partitions,
		       struct err *e);
void java_producer_release(struct java_producer *j);

/* Returns when all records that were due have a response, or when it must give up; then the number of those that have
 * none. */
int64_t java_producer_run(struct java_producer *j);

#endif
