#include "runner/load/drivers/copy_source.h"

#include "base/log.h"
#include "base/mem.h"
#include "runner/load/received_records.h"

enum {
	SEND_OFFSETS_MS = 5000, /* then the transaction is aborted */
	COMMITTED_MS = 1000,
};
static const int64_t OPEN_AGAIN_NS = 500 * NS_PER_MS;

int copy_source_init(struct copy_source *s, struct control *control,
		     const struct workload_plan *plan, const char *group, struct err *e)
{
	const struct topic_plan *topic = plan_topic(control->plan, plan->source);

	*s = (struct copy_source){.control = control,
				  .plan = plan,
				  .group = xstrdup(group),
				  .partitions = topic->partitions,
				  .is_unsure = true,
				  .not_before_ns = NEVER};
	s->next = xcalloc((size_t)s->partitions, sizeof(*s->next));
	s->committed = xcalloc((size_t)s->partitions, sizeof(*s->committed));
	for (int i = 0; i < s->partitions; i++)
		s->next[i] = s->committed[i] = -1;
	s->rows = control_rows(control, plan->name, 0, "consumed", e);
	return s->rows ? 0 : -1;
}

void copy_source_release(struct copy_source *s)
{
	kconsumer_free(s->client);
	free(s->group);
	free(s->next);
	free(s->committed);
	*s = (struct copy_source){0};
}

static int copy_source_open(struct copy_source *s, struct err *e)
{
	struct kconsumer_params p = {.cluster = s->control->topology,
				     .bootstrap = &s->plan->bootstrap_nodes,
				     .topic = s->plan->source};
	const struct topic_plan *topic = plan_topic(s->control->plan, s->plan->source);

	if (s->is_unsure &&
	    client_committed_offsets(s->control->topology, s->group, s->plan->source,
				     s->partitions, COMMITTED_MS, s->committed, e) < 0)
		return -1;
	s->is_unsure = false;
	s->client = kconsumer_new(&p, e);
	if (!s->client)
		return -1;
	for (int i = 0; i < s->partitions; i++) {
		int64_t from = s->committed[i] < 0 ? topic_start_offset(topic, i)
						   : s->committed[i];

		s->next[i] = s->committed[i];
		if (kconsumer_assign(s->client, i, from ? from : KOFFSET_BEGIN, e) < 0)
			return -1;
	}
	return 0;
}

static void copy_source_close(struct copy_source *s)
{
	kconsumer_free(s->client);
	s->client = NULL;
}

static bool copy_source_is_open(struct copy_source *s)
{
	struct err e = {0};

	if (s->client)
		return true;
	if (s->not_before_ns != NEVER && control_now(s->control) < s->not_before_ns)
		return false;
	if (copy_source_open(s, &e) == 0)
		return true;
	log_debug(s->plan->name, "%s", e.msg);
	copy_source_close(s);
	s->not_before_ns = control_now(s->control) + OPEN_AGAIN_NS;
	return false;
}

bool copy_source_take(struct copy_source *s)
{
	struct kmessage m;
	int error = 0;

	while (copy_source_is_open(s) &&
	       kconsumer_poll(s->client, 0, &m, &error) == KPOLL_MESSAGE) {
		s->next[m.partition] = m.offset + 1;
		if (received_write_row(s->control, s->rows, &m, control_now(s->control)))
			return true;
	}
	return false;
}

enum transact_result copy_source_send_offsets(struct copy_source *s,
					      struct kproducer *client, int *out_error)
{
	struct processed_offsets o = {.group = s->group,
				      .topic = s->plan->source,
				      .next = s->next,
				      .partitions = s->partitions};

	return kproducer_send_offsets(client, &o, SEND_OFFSETS_MS, out_error);
}

void copy_source_end(struct copy_source *s, enum outcome transaction)
{
	if (transaction == OUTCOME_ACKED) {
		memcpy(s->committed, s->next,
		       (size_t)s->partitions * sizeof(*s->committed));
		return;
	}
	s->is_unsure |= transaction == OUTCOME_UNKNOWN;
	copy_source_close(s);
}

void copy_source_restart(struct copy_source *s)
{
	s->is_unsure = true;
	copy_source_close(s);
}
