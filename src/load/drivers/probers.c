#include "load/drivers/probers.h"

#include "base/mem.h"
#include "load/drivers/request.h"

/* Requests to an application do not wait for each other. Those to Kafka do, because a client has
 * one connection. */
enum { MOST_TURNS = 16 };

static int count_turns(const struct workload_plan *w)
{
	int64_t n = (w->timeout_ns + w->every_ns - 1) / w->every_ns;

	if (!operation_is_of_application(w->ask))
		return 1;
	return n < MOST_TURNS ? (int)n : MOST_TURNS;
}

static int probers_start_one(struct probers *s, struct control *control, size_t workload,
			     struct prober_share share, struct err *e)
{
	struct prober *a;

	share.member = (int)s->len;
	a = prober_start(control, workload, &share, &s->next_seq, e);

	if (!a)
		return -1;
	*GROW(s->at, s->len) = a;
	return 0;
}

int probers_start(struct probers *s, struct control *control, size_t workload,
		  struct err *e)
{
	const struct workload_plan *w = &control->plan->workloads[workload];
	const struct topology *t = control->topology;
	struct prober_share share = {.place = REQUEST_ANY_BROKER,
				     .turns = count_turns(w)};

	if (operation_targets(w->ask) != TARGETS_NODES) {
		for (; share.turn < share.turns; share.turn++)
			if (probers_start_one(s, control, workload, share, e) < 0)
				return -1;
		return 0;
	}
	for (size_t i = 0; i < t->len; i++) {
		share.place = (int)i;
		if ((t->nodes[i].roles & ROLE_BROKER) && t->nodes[i].broker.host &&
		    probers_start_one(s, control, workload, share, e) < 0)
			return -1;
	}
	return 0;
}

int probers_cold(const struct probers *s, const struct prober **out)
{
	int cold = 0;

	for (size_t i = 0; i < s->len; i++) {
		int n = prober_cold(s->at[i]);

		if (n > 0 && out)
			*out = s->at[i];
		cold += n;
	}
	return cold;
}

bool probers_are_done(const struct probers *s)
{
	for (size_t i = 0; i < s->len; i++)
		if (!prober_is_done(s->at[i]))
			return false;
	return true;
}

int64_t probers_given_up(const struct probers *s)
{
	int64_t n = 0;

	for (size_t i = 0; i < s->len; i++)
		n += prober_given_up(s->at[i]);
	return n;
}

size_t probers_counters(const struct probers *s, const struct live_counters **out,
			size_t cap)
{
	for (size_t i = 0; i < s->len && i < cap; i++)
		out[i] = prober_counters(s->at[i]);
	return s->len;
}

void probers_join(struct probers *s)
{
	for (size_t i = 0; i < s->len; i++)
		prober_join(s->at[i]);
	free(s->at);
}
