/*
 * sender.h - sends records with librdkafka, and finds the outcome of each for sent_records.h.
 *
 * The row is written when the outcome is known, at the latest in sender_give_up(). Outcomes:
 *   acked     the broker acknowledged the record
 *   rejected  librdkafka guarantees that the record was not written
 *   unknown   all others; also every record with acks=0 that was sent without an error,
 *             because its delivery report only proves that the bytes were sent
 *
 * During the warm-up, each partition gets records until one is acknowledged; for a group that
 * begins at the end of the log, until the warm-up is over. These rows do not count as load. The
 * sequence numbers continue from there.
 *
 * A producer that librdkafka declares unusable (fatal error, idempotence) is replaced by a new one.
 * Its outstanding records get the outcome that librdkafka reports, or unknown.
 *
 * With transactions (transaction.h), a record that is sent while a transaction is being ended waits
 * here, as it would in a program of a user. It gets its sequence number at once, and counts as sent
 * when sender_send() was called. All rows of a transaction are written when it has ended. Records
 * of an aborted transaction are rejected. If it is unknown whether the transaction was committed,
 * its records are unknown, too. After a fatal error, the new client has the same transactional id.
 *
 * After the warm-up, a copying workload (copy_source.h) has no records of its own: each time that
 * one would be due, it copies the next record of its source, if there is one and the transaction
 * accepts it.
 *
 * Owner and thread: one producer thread, from sender_init() on. Fails: sender_init() only.
 */
#ifndef LOAD_DRIVERS_SENDER_H
#define LOAD_DRIVERS_SENDER_H

#include "kafka/client/producer.h"
#include "runner/load/drivers/transaction.h"
#include "runner/load/drivers/value.h"
#include "runner/load/sent_records.h"
#include "runner/load/signals.h"

enum { SENDER_PURGE_MS = 2000 };

struct sender {
	struct recorded_signals signals;
	struct client *client;
	struct control *control;
	const struct workload_plan *plan;
	uint16_t index; /* of the workload in the plan */
	struct kproducer *producer;
	struct value_maker values;
	struct sent_records sent;
	/* Partitions will be added, and only the client knows when it has found them. */
	bool client_rotates;
	bool is_fatal; /* the client is to be replaced */
	bool said_down; /* it has reported, since the last acknowledgement, that no broker is reachable */
	int64_t not_before_ns; /* the client is not replaced before */
	bool is_transactional;
	struct transaction transaction;
	struct copy_source source; /* of a workload that copies */
	/* responses to the records of the current transaction */
	struct produced *responses;
	size_t n_responses;
	/* with transactions: the first record that was not given to the client */
	uint32_t next_to_client;
	/* gets the responses from record `divert_from` on; or NULL */
	delivery_fn *diverted;
	void *diverted_arg;
	uint32_t divert_from;
};

/* `check` and `librdkafka_clients` of the drivers that use a sender. */
int sender_check(const struct workload_plan *w, struct err *e);
unsigned sender_librdkafka_clients(const struct workload_plan *w);

/* sender_release() also after a failure. */
int sender_init(struct sender *s, struct client *client, struct err *e);
void sender_release(struct sender *s);

/* Returns when the warm-up of the load is over. */
void sender_warm_up(struct sender *s);

/* Sends the next record. SEND_FULL: it was not accepted; try again later. Otherwise it has
 * its sequence number, and after SEND_ERROR also its row. */
enum send_result sender_send(struct sender *s, int32_t partition, int64_t due_ns,
			     bool warm);

/* Writes the row of a record that was due but could not be sent before the end: rejected. */
void sender_skip(struct sender *s, int32_t partition, int64_t due_ns);

/* Handles delivery reports, and waits up to `timeout_ms` for the first one. Replaces the client
 * after a fatal error. */
void sender_poll(struct sender *s, int timeout_ms);
/* The same, but an open transaction stays open. */
void sender_poll_paused(struct sender *s, int timeout_ms);

/* Ends the client as in a crash: records that it has not sent are dropped. Until
 * sender_start_client(), only these two functions may be called. The sequence numbers continue. */
void sender_stop_client(struct sender *s);
int sender_start_client(struct sender *s, struct err *e);

/* From now on, the caller sends the records, with numbers from `first` on, and `fn` gets their
 * responses. */
void sender_divert(struct sender *s, uint32_t first, delivery_fn *fn, void *arg);

/* The outcome that a delivery report means. */
enum outcome sender_outcome(const struct sender *s, const struct delivery *d);

/* Writes the rows of all records without a response. Returns their number. */
int64_t sender_give_up(struct sender *s);

#endif
