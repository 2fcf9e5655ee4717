#include "runner/load/drivers/transaction.h"

#include "model/kafka/kafka_error.h"

/*
 * The client executes these calls in another thread. If a call times out before that thread has
 * started it, it is still executed, in the next transaction. So the time limit is much longer than
 * a thread ever waits for a CPU.
 */
enum {
	TRANSACTION_CALL_MS = 2000,
};

/* Calls with shorter intervals count as one period in which no record is sent. */
static const int64_t SAME_BLOCK_NS = 100 * NS_PER_MS;

void transaction_init(struct transaction *t, const struct control *control,
		      const struct workload_plan *plan, struct stream *rows,
		      struct copy_source *source)
{
	*t = (struct transaction){.control = control,
				  .plan = plan,
				  .rows = rows,
				  .source = source,
				  .state = TRANSACTION_STARTING,
				  .blocked_from_ns = NEVER,
				  .blocked_to_ns = control_now(control),
				  .end_asked_ns = NEVER};
}

static void transaction_begin(struct transaction *t, struct kproducer *client,
			      uint32_t seq, bool is_warm)
{
	int error = 0;

	switch (kproducer_transact(client, TRANSACT_BEGIN, 0, &error)) {
	case TRANSACT_DONE: break;
	case TRANSACT_PENDING: return;
	case TRANSACT_FAILED:
	case TRANSACT_FATAL:
		t->error = error;
		t->state = TRANSACTION_LOST;
		return;
	}
	t->state = TRANSACTION_OPEN;
	t->is_open = true;
	t->was_asked_to_commit = false;
	t->has_offsets = false;
	t->first = t->next = seq;
	t->answered = 0;
	t->is_warm = is_warm;
	t->error = 0;
	t->begin_ns = control_now(t->control);
	t->end_asked_ns = NEVER;
}

static bool transaction_is_full(const struct transaction *t)
{
	const struct workload_plan *w = t->plan;

	return (w->commit_records > 0 && t->next - t->first >= w->commit_records) ||
	       (w->commit_every_ns > 0 &&
		control_now(t->control) - t->begin_ns >= w->commit_every_ns);
}

bool transaction_accept(struct transaction *t, struct kproducer *client, uint32_t seq,
			bool is_warm)
{
	if (t->state == TRANSACTION_NONE)
		transaction_begin(t, client, seq, is_warm);
	return t->state == TRANSACTION_OPEN && !t->error && t->is_warm == is_warm &&
	       !transaction_is_full(t);
}

void transaction_note_sent(struct transaction *t, uint32_t seq)
{
	t->next = seq + 1;
}

void transaction_note_response(struct transaction *t, int error)
{
	t->answered++;
	if (error && !t->error)
		t->error = error;
}

bool transaction_holds_records(const struct transaction *t)
{
	return t->state == TRANSACTION_OPEN && t->next != t->first;
}

/* Will no more records be added to the transaction? */
static bool transaction_is_last(const struct transaction *t)
{
	return t->is_warm || control_now(t->control) >= atomic_load(&t->control->end_ns);
}

static bool transaction_is_due(const struct transaction *t)
{
	return t->error || transaction_is_full(t) ||
	       (transaction_is_last(t) && t->answered == t->next - t->first);
}

/* Writes the row of a transaction that has ended. A transaction without records has none: the
 * client's queue was full. */
static void transaction_write(const struct transaction *t, enum outcome outcome)
{
	int64_t now = control_now(t->control);
	struct produced row = {.due_ns = t->begin_ns,
			       .sent_ns = t->end_asked_ns == NEVER ? now
								   : t->end_asked_ns,
			       .done_ns = now,
			       .offset = t->next,
			       .seq = t->first,
			       .partition = t->client,
			       .error = (int16_t)t->error,
			       .outcome = (uint8_t)outcome,
			       .warm = t->is_warm};

	if (t->next != t->first)
		stream_produced(t->rows, &row);
}

static bool transaction_finish(struct transaction *t, enum outcome outcome,
			       enum outcome *out)
{
	transaction_write(t, outcome);
	if (t->source)
		copy_source_end(t->source, outcome);
	t->state = TRANSACTION_NONE;
	t->is_open = false;
	*out = outcome;
	return true;
}

bool transaction_lose(struct transaction *t, int error, enum outcome *out)
{
	bool was_open = t->is_open;

	if (error)
		t->error = error;
	if (was_open)
		(void)transaction_finish(
			t, t->was_asked_to_commit ? OUTCOME_UNKNOWN : OUTCOME_REJECTED,
			out);
	t->state = TRANSACTION_LOST;
	return was_open;
}

void transaction_restart(struct transaction *t)
{
	t->state = TRANSACTION_STARTING;
	t->client++;
	if (t->source)
		copy_source_restart(t->source);
}

/* Runs one of the client's blocking calls. If it fails at once, waits, to avoid a busy loop. */
static enum transact_result transaction_call(struct transaction *t,
					     struct kproducer *client,
					     enum transact_call call, int *out_error)
{
	int64_t now = control_now(t->control);
	enum transact_result result;

	if (now - t->blocked_to_ns > SAME_BLOCK_NS)
		t->blocked_from_ns = now;
	result = kproducer_transact(client, call, TRANSACTION_CALL_MS, out_error);
	if (result != TRANSACT_DONE && *out_error != CLIENT_ERR_TIMED_OUT)
		(void)kproducer_poll(client, LOAD_GLANCE_MS);
	t->blocked_to_ns = control_now(t->control);
	return result;
}

int64_t transaction_sent_ns(const struct transaction *t, int64_t due_ns)
{
	if (due_ns > t->blocked_to_ns)
		return control_now(t->control);
	return due_ns > t->blocked_from_ns ? due_ns : t->blocked_from_ns;
}

static void transaction_start(struct transaction *t, struct kproducer *client)
{
	int error = 0;

	switch (transaction_call(t, client, TRANSACT_INIT, &error)) {
	case TRANSACT_DONE: t->state = TRANSACTION_NONE; break;
	case TRANSACT_PENDING: break;
	case TRANSACT_FAILED:
	case TRANSACT_FATAL:
		t->error = error;
		t->state = TRANSACTION_LOST;
		break;
	}
}

static enum transact_result transaction_try_commit(struct transaction *t,
						   struct kproducer *client,
						   int *out_error)
{
	if (t->source && t->next != t->first && !t->has_offsets) {
		enum transact_result result = copy_source_send_offsets(t->source, client,
								       out_error);

		if (result != TRANSACT_DONE)
			return result;
		t->has_offsets = true;
	}
	t->was_asked_to_commit = true;
	return transaction_call(t, client, TRANSACT_COMMIT, out_error);
}

static bool transaction_commit(struct transaction *t, struct kproducer *client,
			       enum outcome *out)
{
	int error = 0;
	enum transact_result result = transaction_try_commit(t, client, &error);

	switch (result) {
	case TRANSACT_DONE: return transaction_finish(t, OUTCOME_ACKED, out);
	case TRANSACT_PENDING: break;
	case TRANSACT_FAILED:
	case TRANSACT_FATAL:
		if (!t->error)
			t->error = error;
		t->state = result == TRANSACT_FAILED ? TRANSACTION_ABORTING
						     : TRANSACTION_LOST;
		break;
	}
	return false;
}

static bool transaction_abort(struct transaction *t, struct kproducer *client,
			      enum outcome *out)
{
	int error = 0;

	switch (transaction_call(t, client, TRANSACT_ABORT, &error)) {
	case TRANSACT_DONE: return transaction_finish(t, OUTCOME_REJECTED, out);
	case TRANSACT_PENDING:
	case TRANSACT_FAILED: break; /* try again */
	case TRANSACT_FATAL: t->state = TRANSACTION_LOST; break;
	}
	return false;
}

static void transaction_poll_open(struct transaction *t, struct kproducer *client,
				  int timeout_ms)
{
	int64_t left_ns = t->begin_ns + t->plan->commit_every_ns -
			  control_now(t->control);

	if (t->plan->commit_every_ns > 0 && left_ns < timeout_ms * NS_PER_MS)
		timeout_ms = left_ns > 0 ? (int)(left_ns / NS_PER_MS) + 1 : 0;
	(void)kproducer_poll(client, timeout_ms);
}

static enum transaction_state transaction_choose_end(struct transaction *t)
{
	if (t->error)
		return TRANSACTION_ABORTING;
	return !t->is_warm && workload_aborts_transaction(t->plan, ++t->n_due)
		       ? TRANSACTION_FLUSHING
		       : TRANSACTION_COMMITTING;
}

/* An abort would drop the records that the client still has. */
static void transaction_flush(struct transaction *t, struct kproducer *client)
{
	int error = 0;

	if (transaction_call(t, client, TRANSACT_FLUSH, &error) == TRANSACT_DONE ||
	    t->error)
		t->state = TRANSACTION_ABORTING;
}

bool transaction_step(struct transaction *t, struct kproducer *client, int timeout_ms,
		      enum outcome *out)
{
	if (t->state == TRANSACTION_OPEN && transaction_is_due(t)) {
		t->state = transaction_choose_end(t);
		t->end_asked_ns = control_now(t->control);
	}
	switch (t->state) {
	case TRANSACTION_STARTING: transaction_start(t, client); break;
	case TRANSACTION_OPEN: transaction_poll_open(t, client, timeout_ms); break;
	case TRANSACTION_FLUSHING: transaction_flush(t, client); break;
	case TRANSACTION_COMMITTING: return transaction_commit(t, client, out);
	case TRANSACTION_ABORTING: return transaction_abort(t, client, out);
	case TRANSACTION_NONE:
	case TRANSACTION_LOST: (void)kproducer_poll(client, timeout_ms); break;
	}
	return false;
}
