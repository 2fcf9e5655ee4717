#include "runner/admin/write_record.h"

#include "base/clock.h"
#include "kafka/client/producer.h"
#include "model/kafka/kafka_error.h"

#define WRITE_NS (20 * NS_PER_S)

enum { POLL_MS = 20, TIMED_OUT = -185 };

struct written_records {
	size_t answered;
	int error;
};

static void written_records_add(void *arg, const struct delivery *d)
{
	struct written_records *done = arg;

	done->answered++;
	if (d->error)
		done->error = d->error;
}

int admin_write_record(const struct topology *t, const struct record_to_write *w,
		       struct err *e)
{
	struct written_records done = {0};
	struct kproducer_params params = {.cluster = t,
					  .topic = w->topic,
					  .acks = ACKS_ALL,
					  .on_delivery = written_records_add,
					  .arg = &done};
	struct krecord r = {.key = w->key,
			    .key_len = strlen(w->key),
			    .value = w->value,
			    .value_len = strlen(w->value)};
	struct kproducer *p = kproducer_new(&params, e);
	struct clock clock;

	if (!p)
		return -1;
	clock_start(&clock);
	for (; !done.error && (size_t)r.partition < w->partitions; r.partition++)
		(void)kproducer_send(p, &r, &done.error);
	while (!done.error && done.answered < w->partitions &&
	       !(w->cancel && atomic_load(w->cancel)))
		if (kproducer_poll(p, POLL_MS) == 0 && clock_now(&clock) > WRITE_NS)
			done.error = TIMED_OUT;
	kproducer_free(p);
	if (done.error)
		return err_set(e, CODE_NO_EFFECT,
			       "no effect: topic '%s' did not take the record: %s",
			       w->topic, kafka_error_name(done.error));
	return done.answered < w->partitions ? err_set(e, CODE_INTERRUPTED, "interrupted")
					     : 0;
}
