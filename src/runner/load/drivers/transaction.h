/*
 * transaction.h - begins, commits and aborts the transactions of a producer.
 *
 * A transaction begins with its first record. It is committed when it is old or large enough
 * (`transactional`), and at the end of the load. During the warm-up, it is committed as soon as all
 * its records have responses. It is aborted when the client or a broker requires it. The thread
 * waits while the transaction is being ended, like a program of a user. Records that are due in
 * this time are sent afterwards, and count as sent when they were due, because kchaos did not cause
 * the delay.
 *
 * Each transaction has a row in "load/NAME-0.asked" (docs/reference/run-directory.md), written when it has
 * ended. Its outcome:
 *   acked     committed
 *   rejected  aborted, or left open by a client that was lost before it requested the commit;
 *             without an error: aborted on purpose (abort_every, abort_share)
 *   unknown   the client was lost while it waited for the result of the commit
 *
 * Owner and thread: one producer thread, through its sender. Fails: never; errors change the state
 * or the outcome.
 */
#ifndef LOAD_DRIVERS_TRANSACTION_H
#define LOAD_DRIVERS_TRANSACTION_H

#include "kafka/client/producer.h"
#include "runner/load/control.h"
#include "runner/load/drivers/copy_source.h"

enum transaction_state {
	/* the client must first end the transaction of an earlier client */
	TRANSACTION_STARTING,
	TRANSACTION_NONE,
	TRANSACTION_OPEN,
	/* it is to be aborted on purpose, but its records must be in the log first */
	TRANSACTION_FLUSHING,
	TRANSACTION_COMMITTING,
	TRANSACTION_ABORTING,
	TRANSACTION_LOST, /* its client is unusable: transaction_lose(), then transaction_restart() */
};

struct transaction {
	const struct control *control;
	const struct workload_plan *plan;
	struct stream *rows;
	/* for a copying workload: its offsets are part of each transaction; NULL: none */
	struct copy_source *source;
	enum transaction_state state;
	int32_t client;       /* number of the client, from 0 */
	uint32_t first, next; /* sequence numbers of its records */
	uint32_t answered;    /* number of these records that have a response */
	/* number of transactions that were due for their end, without those of the warm-up */
	int64_t n_due;
	bool is_open;
	bool has_offsets; /* of `source` */
	bool was_asked_to_commit;
	bool is_warm;
	int64_t begin_ns;
	int64_t end_asked_ns; /* start of the commit or abort; NEVER: not yet */
	/* when the thread last waited for the client */
	int64_t blocked_from_ns, blocked_to_ns;
	int error; /* why it cannot be committed; 0: it can */
};

void transaction_init(struct transaction *t, const struct control *control,
		      const struct workload_plan *plan, struct stream *rows,
		      struct copy_source *source);

/* May record `seq` be sent now? Begins a transaction if there is none. */
bool transaction_accept(struct transaction *t, struct kproducer *client, uint32_t seq,
			bool is_warm);

/* To be called when record `seq` was sent in the transaction, and when one of its records has a
 * response. */
void transaction_note_sent(struct transaction *t, uint32_t seq);
void transaction_note_response(struct transaction *t, int error);

/* Is a transaction with records open, whose end has not been asked for? */
bool transaction_holds_records(const struct transaction *t);

/* The time at which a record that is sent now would have been sent without transactions. */
int64_t transaction_sent_ns(const struct transaction *t, int64_t due_ns);

/* Commits or aborts the transaction if this is due, or else polls the client for up to
 * `timeout_ms`. True: the transaction has ended with the outcome *out, and all its records have
 * responses. */
bool transaction_step(struct transaction *t, struct kproducer *client, int timeout_ms,
		      enum outcome *out);

/* To be called when the client is lost or given up. True: a transaction was open and has ended
 * with the outcome *out. */
bool transaction_lose(struct transaction *t, int error, enum outcome *out);

/* To be called when there is a new client. */
void transaction_restart(struct transaction *t);

#endif
