/*
 * captured_repeats.c - which sends are one record that a client sent again, and which are events
 * with equal content.
 *
 * A client repeats only what it has not heard of, or not in time, so only such a send gets a
 * repetition. Batches and partitions do not matter, because retries may be batched and distributed
 * anew. A pair is certain unless the client also sends equal records without such a cause.
 */
#include "application/analyse/capture/captured_sends.h"
#include "base/mem.h"
#include "model/run/client_habits.h"

enum {
	/* how many earlier sends of equal content are tried for a later one */
	CANDIDATES_TRIED = 64,
	/* Equal records are usual for a client if more than one in so many equals another one. */
	EQUAL_ONE_IN = 10,
};

/* No client gives up a request sooner. */
#define TIMEOUT_LEAST_NS (500 * NS_PER_MS)

/* Later timestamps tell no time, and would overflow as nanoseconds. */
constexpr int64_t TIMESTAMP_MOST_MS = INT64_C(1) << 42;

/* ---- the rules ---- */

static bool batch_is_unheard(const struct sent_batch *b)
{
	return b->row.acks != 0 &&
	       (!b->is_acknowledged || b->row.flags & WRITE_BESIDE_ERROR);
}

/* Its acknowledgement may have come after the client's timeout, or not at all. */
static bool batch_may_be_late(const struct sent_batch *b)
{
	const struct seen_connection *c = b->connection;
	bool is_last = b->row.done_ns >= c->last_request_ns &&
		       c->ended_by != ENDED_BY_BROKER;

	return b->is_acknowledged &&
	       (is_last ? c->closed_ns : b->row.done_ns) - b->row.sent_ns >=
		       TIMEOUT_LEAST_NS;
}

/* A client may notice the end of a connection before it reads the last responses. */
static bool batch_is_cut_off(const struct sent_batch *b)
{
	return b->connection->ended_by == ENDED_BY_BROKER &&
	       b->connection->closed_ns - b->row.done_ns < TIMEOUT_LEAST_NS;
}

/* Has the process that sent the first one ended, and its successor sent the other? */
static bool batch_is_of_new_process(const struct sent_batch *first,
				    const struct sent_batch *again)
{
	const struct seen_connection *a = first->connection, *b = again->connection;

	return b->opened->at_ns >= a->process_end_ns &&
	       clients_share_origin(a->client, b->client) &&
	       !batches_are_one_write(first, again);
}

/* A record that is stored together with the offsets of its input is not made again. Schema Registry
 * writes the same empty record whenever it becomes the leader, or a write has failed. */
static bool batch_explains_equals(const struct sent_batch *b)
{
	return (b->row.flags & WRITE_TRANSACTIONAL &&
		b->connection->client->commits_in_transactions) ||
	       strcmp(b->topic, "_schemas") == 0;
}

static bool send_may_be_repeated(const struct send *s, enum repeat_rule rule)
{
	/* Two records without a timestamp do not have the same one. */
	if (rule <= REPEATS_GIVEN_UP && s->timestamp_ms == -1 &&
	    s->batch->row.producer_id < 0)
		return false;
	switch (rule) {
	case REPEATS_UNHEARD:
	case REPEATS_ANEW: return batch_is_unheard(s->batch);
	case REPEATS_GIVEN_UP:
	case REPEATS_UNUSUAL: return s->batch->is_acknowledged;
	case REPEATS_LATE:
		return batch_may_be_late(s->batch) && s->batch->row.producer_id < 0;
	case REPEATS_OTHER_CLIENT:
		return batch_is_unheard(s->batch) && s->place != PLACE_NONE;
	case REPEATS_WAITING:
	case REPEATS_SLOW:
	case REPEAT_RULES: break;
	}
	return false;
}

static bool batch_repeats(const struct sent_batch *first, const struct sent_batch *again,
			  enum repeat_rule rule)
{
	const struct seen_connection *c = first->connection;
	int64_t at_ns = again->row.sent_ns;
	bool has_waited = at_ns - first->row.sent_ns >= TIMEOUT_LEAST_NS;
	bool is_given_up = c != again->connection && c->last_request_ns <= at_ns &&
			   (has_waited || c->closed_ns <= at_ns);
	bool is_overdue = has_waited && at_ns < first->row.done_ns;

	if (first == again)
		return rule == REPEATS_UNUSUAL && again->is_after_fault;
	switch (rule) {
	case REPEATS_UNHEARD:
	case REPEATS_ANEW:
		return first->row.done_ns <= at_ns || is_given_up || is_overdue;
	case REPEATS_GIVEN_UP: return is_given_up || is_overdue;
	case REPEATS_LATE:
		return (is_given_up && first->row.done_ns >= c->last_request_ns) ||
		       is_overdue;
	case REPEATS_UNUSUAL: return again->is_after_fault;
	case REPEATS_OTHER_CLIENT: return c->client != again->connection->client;
	case REPEATS_WAITING:
	case REPEATS_SLOW:
	case REPEAT_RULES: break;
	}
	return false;
}

/* ---- orders ---- */

/* What sends have in common. Each includes those before it. */
enum likeness { SAME_TOPIC, SAME_HASH, SAME_CLIENT, SAME_TIMESTAMP };

static int sends_compare(const struct send *a, const struct send *b, enum likeness up_to)
{
	int order = ORDER_OF(a->batch->topic_index, b->batch->topic_index);

	if (!order && up_to >= SAME_HASH)
		order = ORDER_OF(a->hash, b->hash);
	if (!order && up_to >= SAME_CLIENT)
		order = ORDER_OF(a->batch->connection->client,
				 b->batch->connection->client);
	if (!order && up_to >= SAME_TIMESTAMP)
		order = ORDER_OF(a->timestamp_ms, b->timestamp_ms);
	return order;
}

/* Equal ones stay in the order in which they were sent. */
#define SENDS_ORDER(name, likeness)                                  \
	static int name(const void *left, const void *right)         \
	{                                                            \
		const struct send *a = *(struct send *const *)left,  \
				  *b = *(struct send *const *)right; \
		int order = sends_compare(a, b, likeness);           \
		return order ? order : ORDER_OF(a, b);               \
	}
SENDS_ORDER(sends_order_by_hash, SAME_HASH)
SENDS_ORDER(sends_order_by_client, SAME_CLIENT)
SENDS_ORDER(sends_order_by_timestamp, SAME_TIMESTAMP)

/* Sends in one of these orders. */
struct send_list {
	struct send **at;
	size_t len;
	enum likeness order;
};

static void send_list_sort(struct send_list *l, enum likeness order)
{
	if (l->order != order)
		qsort(l->at, l->len, sizeof(struct send *),
		      order == SAME_HASH     ? sends_order_by_hash
		      : order == SAME_CLIENT ? sends_order_by_client
					     : sends_order_by_timestamp);
	l->order = order;
}

/* The sends from `from` on that are like the one there. */
static struct send_list send_list_group(const struct send_list *l, size_t from)
{
	struct send_list group = {l->at + from, 1, l->order};

	while (from + group.len < l->len &&
	       !sends_compare(l->at[from], l->at[from + group.len], l->order))
		group.len++;
	return group;
}

/* Those whose content is there more than once; mostly few. */
static struct send_list sends_with_equals(const struct sends *sends)
{
	struct send_list l = {xcalloc(sends->len + 1, sizeof(struct send *)), sends->len,
			      SAME_TOPIC};
	size_t kept = 0;

	for (size_t i = 0; i < l.len; i++)
		l.at[i] = &sends->all[i];
	send_list_sort(&l, SAME_HASH);
	for (size_t i = 0, n; i < l.len; i += n) {
		n = send_list_group(&l, i).len;
		for (size_t k = 0; n > 1 && k < n; k++)
			l.at[kept++] = l.at[i + k];
	}
	l.len = kept;
	return l;
}

/* ---- habits ---- */

/* How a client writes to a topic. */
struct habit {
	const struct captured_client *client;
	size_t topic;
	uint64_t batches, records, equals;
	bool has_equals_before_faults;
	/* A record was created at the latest so long after its timestamp, on the clock of the run. */
	int64_t clock_ns;
	/* the last timestamp; the longest time between two before the first fault, 0: unknown */
	int64_t stamp_ns, gap_ns;
};

struct habits {
	struct habit *at;
	size_t len;
};

static void habits_release(struct habits *all)
{
	free(all->at);
}

static struct habit *habit_of(struct habits *all, const struct sent_batch *b)
{
	for (size_t i = 0; i < all->len; i++)
		if (all->at[i].client == b->connection->client &&
		    all->at[i].topic == b->topic_index)
			return &all->at[i];
	*GROW(all->at, all->len) = (struct habit){.client = b->connection->client,
						  .topic = b->topic_index,
						  .clock_ns = INT64_MAX};
	return &all->at[all->len - 1];
}

static bool send_tells_time(const struct send *s)
{
	return s->timestamp_ms >= 0 && s->timestamp_ms < TIMESTAMP_MOST_MS;
}

/* The gap after the first batch does not count, because that has waited for the client's start. */
static void habit_add_batch(struct habit *h, const struct sent_batch *b)
{
	for (const struct send *s = b->sends; s < b->sends + b->row.records; s++) {
		if (!send_tells_time(s))
			continue;
		const int64_t stamp_ns = s->timestamp_ms * NS_PER_MS;

		h->clock_ns = ns_min(h->clock_ns, b->row.sent_ns - stamp_ns);
		if (h->batches > 1 && !b->is_after_fault)
			h->gap_ns = ns_max(h->gap_ns, llabs(stamp_ns - h->stamp_ns));
		h->stamp_ns = stamp_ns;
	}
	h->batches++;
	h->records += b->row.records;
}

static struct habits habits_find(const struct sends *sends)
{
	struct habits habits = {};

	for (size_t i = 0; i < sends->n_batches; i++)
		habit_add_batch(habit_of(&habits, &sends->batches[i]),
				&sends->batches[i]);
	return habits;
}

/* ---- pairs ---- */

/* False: `again` already leads to `first`, as pairs by timestamp may run against the order of sending. */
static bool sends_link(struct send *first, struct send *again, enum repeat_rule rule)
{
	for (const struct send *s = again; s; s = s->again)
		if (s == first)
			return false;
	first->again = again;
	first->rule = (uint8_t)rule;
	again->is_repetition = true;
	return true;
}

/* `open` has room for the group. */
static void group_link(struct send_list group, enum repeat_rule rule, struct send **open)
{
	size_t n_open = 0;

	for (size_t i = 0; i < group.len; i++) {
		struct send *s = group.at[i];

		for (size_t k = n_open;
		     !s->is_repetition && k > 0 && n_open - k < CANDIDATES_TRIED; k--)
			if (batch_repeats(open[k - 1]->batch, s->batch, rule) &&
			    sends_link(open[k - 1], s, rule))
				memmove(&open[k - 1], &open[k],
					(n_open-- - k) * sizeof(struct send *));
		if (!s->again && send_may_be_repeated(s, rule))
			open[n_open++] = s;
	}
}

/* Has the application made `next` because it had waited too long for `first`, in the client's queue or at the broker? A report
 * that is made at fixed times may just have stopped changing. Kafka Streams and Connect take their timestamps from their input. */
static bool send_follows_wait(const struct habit *h, const struct send *first,
			      const struct send *next, enum repeat_rule rule)
{
	const char *id = first->batch->connection->client_id;

	if (!send_tells_time(first) || !send_tells_time(next))
		return false;
	const int64_t apart_ns = (next->timestamp_ms - first->timestamp_ms) * NS_PER_MS;
	const int64_t waited_ns = first->batch->row.done_ns -
				  (first->timestamp_ms * NS_PER_MS + h->clock_ns);

	if (apart_ns < TIMEOUT_LEAST_NS || waited_ns < TIMEOUT_LEAST_NS)
		return false;
	return rule == REPEATS_SLOW ||
	       (apart_ns < waited_ns && h->gap_ns &&
		apart_ns > h->gap_ns + h->gap_ns / 2 && !client_id_is_streams(id) &&
		!client_id_task(id) && !batch_explains_equals(first->batch));
}

/* In the order of their creation: both may be in one batch, and the second may overtake the first. */
static void sends_link_waits(struct send_list *l, struct habits *habits,
			     enum repeat_rule rule)
{
	send_list_sort(l, SAME_TIMESTAMP);
	for (size_t i = 1; i < l->len; i++) {
		struct send *first = l->at[i - 1], *next = l->at[i];

		if (!first->again && !next->is_repetition &&
		    !sends_compare(first, next, SAME_CLIENT) &&
		    send_follows_wait(habit_of(habits, first->batch), first, next, rule))
			(void)sends_link(first, next, rule);
	}
}

static enum likeness rule_likeness(enum repeat_rule rule)
{
	if (rule <= REPEATS_GIVEN_UP)
		return SAME_TIMESTAMP;
	return rule == REPEATS_OTHER_CLIENT ? SAME_HASH : SAME_CLIENT;
}

static void sends_link_by(struct send_list *l, enum repeat_rule rule)
{
	struct send **open = xcalloc(l->len + 1, sizeof(struct send *));
	struct send_list group;

	send_list_sort(l, rule_likeness(rule));
	for (size_t i = 0; i < l->len; i += group.len) {
		group = send_list_group(l, i);
		group_link(group, rule, open);
	}
	free(open);
}

/* ---- doubts ---- */

/* Without a fault, a long wait rather shows that the timestamps are not the times of creation. */
static bool pair_has_cause(const struct send *s)
{
	if (s->rule == REPEATS_WAITING || s->rule == REPEATS_SLOW)
		return s->again->batch->is_after_fault;
	return s->rule <= REPEATS_ANEW;
}

/* How many records it has beyond the first, if the pairs that are of its likeness hold. What a new
 * process sends again says nothing about habits. */
static size_t group_count_equals(struct send_list group)
{
	size_t pairs = 0;

	for (size_t i = 0; i < group.len; i++)
		pairs += (group.at[i]->again && pair_has_cause(group.at[i]) &&
			  rule_likeness(group.at[i]->rule) >= group.order) ||
			 (i + 1 < group.len &&
			  batch_is_of_new_process(group.at[i]->batch,
						  group.at[i + 1]->batch));
	return pairs < group.len ? group.len - 1 - pairs : 0;
}

/* Where equal records are usual, only a write that may have timed out gives a reason for a doubt. */
static void send_doubt_pair(struct send *s, bool are_equals_usual)
{
	if (pair_is_one_write(s))
		return;
	s->again->is_repetition = false;
	s->is_doubtful = true;
	if (are_equals_usual &&
	    (s->rule == REPEATS_UNUSUAL || s->rule == REPEATS_SLOW ||
	     (s->rule == REPEATS_GIVEN_UP && !batch_may_be_late(s->batch))))
		s->again = NULL;
}

static bool pair_may_be_certain(const struct send *s)
{
	return s->rule == REPEATS_GIVEN_UP
		       ? batch_may_be_late(s->batch) || batch_is_cut_off(s->batch)
		       : s->rule < REPEATS_LATE;
}

static void habits_count_equals(struct habits *habits, const struct send_list *l)
{
	struct send_list group;

	for (size_t i = 0; i < l->len; i += group.len) {
		struct habit *h = habit_of(habits, l->at[i]->batch);
		size_t equals;

		group = send_list_group(l, i);
		equals = group_count_equals(group);
		h->equals += equals;
		if (equals && !group.at[1]->batch->is_after_fault)
			h->has_equals_before_faults = true;
	}
}

/* A wait is weaker evidence than a missing response: one equal record without a cause, of any content, puts it in doubt. */
static void sends_doubt_pairs(const struct sends *sends, struct send_list *l,
			      enum likeness likeness)
{
	SCOPED(habits_release) struct habits habits = habits_find(sends);
	struct send_list group;

	send_list_sort(l, likeness);
	habits_count_equals(&habits, l);
	for (size_t i = 0; i < l->len; i += group.len) {
		group = send_list_group(l, i);

		const struct habit *h = habit_of(&habits, l->at[i]->batch);
		const bool are_usual = h->has_equals_before_faults ||
				       h->equals * EQUAL_ONE_IN > h->records;
		const bool has_equals = are_usual || group_count_equals(group);

		for (size_t k = 0; k < group.len; k++) {
			struct send *s = group.at[k];

			if (s->again && rule_likeness(s->rule) == likeness &&
			    (has_equals || (s->rule == REPEATS_WAITING && h->equals)))
				send_doubt_pair(s, are_usual);
		}
	}
}

/* ---- equal records that are no retries ---- */

/* Both are in one transaction, which was committed although the capture has not seen that. */
static bool pair_is_in_one_transaction(const struct send *s)
{
	const struct sent_batch *a = s->batch, *b = s->again->batch;

	return a->row.flags == WRITE_TRANSACTIONAL &&
	       a->row.outcome == WRITE_ACKNOWLEDGED && s->place == PLACE_STORED &&
	       !a->is_acknowledged && !b->is_acknowledged &&
	       a->row.producer_id == b->row.producer_id && a->row.epoch == b->row.epoch &&
	       !pair_is_one_write(s);
}

/* A new process cannot know what the old one has stored: that is at-least-once delivery. */
static void send_review_pair(struct send *s)
{
	struct send *again = s->again;
	bool has_copy = s->has_earlier_copy || s->place != PLACE_NONE;
	bool is_rewritten = has_copy && batch_is_of_new_process(s->batch, again->batch);
	bool is_explained = batch_explains_equals(s->batch);

	if (!is_rewritten && !(s->is_doubtful && is_explained) &&
	    !pair_is_in_one_transaction(s)) {
		again->has_earlier_copy = has_copy;
		return;
	}
	again->is_repetition = s->is_doubtful = false;
	again->is_rewritten = is_rewritten && !is_explained;
	s->again = NULL;
}

void sends_find_repeats(struct sends *sends)
{
	struct send_list l = sends_with_equals(sends);
	SCOPED(habits_release) struct habits habits = habits_find(sends);

	for (enum repeat_rule rule = 0; rule < REPEAT_RULES; rule++)
		if (rule == REPEATS_WAITING || rule == REPEATS_SLOW)
			sends_link_waits(&l, &habits, rule);
		else
			sends_link_by(&l, rule);
	sends_doubt_pairs(sends, &l, SAME_CLIENT);
	sends_doubt_pairs(sends, &l, SAME_TIMESTAMP);
	for (size_t i = 0; i < l.len; i++)
		if (l.at[i]->again && !pair_may_be_certain(l.at[i]))
			send_doubt_pair(l.at[i], false);
	for (size_t i = 0; i < sends->len; i++)
		if (sends->all[i].again)
			send_review_pair(&sends->all[i]);
	free(l.at);
}
