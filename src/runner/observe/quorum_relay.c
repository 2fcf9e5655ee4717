#include "runner/observe/quorum_relay.h"

static void relay_publish_responding(struct quorum_relay *r, const struct ids *now,
				     const char *why, int64_t at_ns)
{
	for (size_t i = 0; i < r->topology->len; i++) {
		struct event ev = EVENT(REACH, at_ns);

		ev.node = r->topology->nodes[i].id;
		ev.side = SIDE_CONTROLLER;
		ev.up = ids_has(now, ev.node);
		if (ev.up == ids_has(&r->responding, ev.node))
			continue;
		if (!ev.up)
			event_set_fact(&ev, FACT(TIMED_OUT, why));
		r->publish(r->arg, &ev);
		event_release(&ev);
	}
	ids_release(&r->responding);
	ids_copy(&r->responding, now);
}

/* `report` has the voters that follow its leader. */
static void relay_take_report(struct quorum_relay *r, const struct event *report)
{
	bool is_news = report->epoch != r->epoch ||
		       !ids_same(&report->ids, &r->responding);
	struct event resigned = EVENT(CLAIM, report->at_ns),
		     belief = EVENT(BELIEF, report->at_ns);

	resigned.node = r->leader;
	if (r->answered_ns && r->leader != report->leader)
		r->publish(r->arg, &resigned);
	relay_publish_responding(r, &report->ids,
				 "it does not fetch from the active controller",
				 report->at_ns);
	r->answered_ns = report->at_ns;
	r->leader = belief.leader = report->leader;
	r->epoch = belief.epoch = report->epoch;
	for (size_t i = 0; is_news && i < report->ids.len; i++) {
		belief.node = report->ids.id[i];
		r->publish(r->arg, &belief);
	}
}

/* Whether the broker itself responds is the news of its own probe. */
void quorum_relay_take(void *relay, const struct event *ev)
{
	struct quorum_relay *r = relay;

	if (ev->kind == EVENT_BELIEF)
		relay_take_report(r, ev);
	else if (ev->kind == EVENT_CLAIM)
		r->publish(r->arg, ev);
}

void quorum_relay_expire(struct quorum_relay *r, const struct ids *brokers,
			 int64_t now_ns)
{
	struct ids left = {0};

	for (size_t i = 0; i < r->responding.len; i++)
		if (r->responding.id[i] != r->leader &&
		    ids_has(brokers, r->responding.id[i]))
			ids_add(&left, r->responding.id[i]);
	relay_publish_responding(r, &left, "no broker gets an answer from the quorum",
				 now_ns);
	ids_release(&left);
}

void quorum_relay_release(struct quorum_relay *r)
{
	ids_release(&r->responding);
}
