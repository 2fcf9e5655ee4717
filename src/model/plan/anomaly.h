/* anomaly.h - what can go wrong with records and clients. The analysis finds anomalies, and expectations limit them. */
#ifndef MODEL_PLAN_ANOMALY_H
#define MODEL_PLAN_ANOMALY_H

enum anomaly {
	ANOMALY_NONE,
	ANOMALY_LOST,
	ANOMALY_DUPLICATED,
	ANOMALY_REORDERED,
	ANOMALY_UNACCOUNTED,
	ANOMALY_REJECTED,
	ANOMALY_TORN_TRANSACTION,
	ANOMALY_ABORTED_READ,
	ANOMALY_NOT_EXACTLY_ONCE,
	ANOMALY_DUAL_WRITE,
	ANOMALY_SKIPPED,
	ANOMALY_REDELIVERED,
	/* The offset at which a record was acknowledged holds another one. */
	ANOMALY_INCONSISTENT_OFFSET,
	/* A consumer received a record that the log does not have afterwards. */
	ANOMALY_VANISHED,
	/* A consumer went back in a partition without a reason. */
	ANOMALY_NONMONOTONIC_POLL,
	/* A client of the application has crashed, or has not come back after a fault. */
	ANOMALY_NO_RECOVERY,
	/* A request is in a topic behind a later one with the same key. */
	ANOMALY_OUT_OF_ORDER,
	/* Records that were delivered again have changed a store. */
	ANOMALY_NOT_IDEMPOTENT,
	ANOMALY_COUNT,
};

#endif
