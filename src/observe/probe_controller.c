/* probe_controller.c - the requests to a controller: the state of the quorum. */
#include "observe/probe.h"

#include "base/mem.h"
#include "kafka/protocol/api_cluster.h"

/* The last reported state of one controller. */
struct controller_probe {
	bool knows_claim, claims;
	int32_t claim_epoch;
	int64_t high_watermark;
	int64_t claim_reported_ns;
	bool knows_belief;
	int32_t leader, epoch;
};

static void *controller_probe_new(void)
{
	return xcalloc(1, sizeof(struct controller_probe));
}

static void controller_probe_reset(void *arg)
{
	*(struct controller_probe *)arg = (struct controller_probe){0};
}

/* A changed claim is reported at once, a changed high watermark only from time to time. */
static bool controller_report_is_due(const struct controller_probe *t,
				     const struct quorum_view *q, int64_t now_ns)
{
	bool claims = q->error == KERR_NONE;

	if (!t->knows_claim || t->claims != claims)
		return true;
	if (!claims)
		return false;
	if (t->claim_epoch != q->epoch)
		return true;
	return t->high_watermark != q->high_watermark &&
	       now_ns - t->claim_reported_ns >= OFFSET_REPORT_NS;
}

/* A node with a new disk fetches as an observer, under another directory id. */
static bool quorum_has_lost_voter(const struct quorum_view *q,
				  const struct quorum_replica *voter)
{
	const struct quorum_replica *observer = quorum_replica_of_node(
		q->observers, q->n_observers, voter->id);

	return observer && observer->last_fetch_wall_ms > voter->last_fetch_wall_ms;
}

/* The voters of a static quorum have no directory ids. */
static void claim_add_directories(struct event *ev, const struct quorum_view *q)
{
	static const struct wire_uuid none;
	struct strbuf all = STRBUF_INIT;

	for (size_t i = 0; i < q->n_voters; i++) {
		const struct quorum_replica *voter = &q->voters[i];
		char *id;

		if (memcmp(&voter->directory, &none, sizeof(none)) == 0)
			continue;
		id = wire_uuid_text(voter->directory);
		strbuf_addf(&all, "%s%d:%s", all.len ? "," : "", voter->id, id);
		free(id);
		if (quorum_has_lost_voter(q, voter))
			ids_add(&ev->ids, voter->id);
	}
	ev->text = all.len ? strbuf_detach(&all) : NULL;
}

static void controller_probe_report(const struct probe *p, const struct quorum_view *q,
				    int64_t now_ns)
{
	struct event ev = EVENT(CLAIM, now_ns);

	ev.node = p->node;
	ev.up = q->error == KERR_NONE;
	ev.epoch = q->epoch;
	ev.offset = q->high_watermark;
	ev.voters = xcalloc(q->n_voters, sizeof(*ev.voters));
	ev.n_voters = q->n_voters;
	for (size_t i = 0; i < q->n_voters; i++)
		ev.voters[i] = (struct voter_lag){q->voters[i].id,
						  q->voters[i].log_end_offset};
	claim_add_directories(&ev, q);
	p->publish(p->arg, &ev);
	event_release(&ev);
}

static void quorum_request(UNUSED const struct probe *p, UNUSED int version,
			   struct strbuf *body)
{
	describe_quorum_request(body);
}

static enum probe_reply quorum_reply(struct probe *p, struct wire_reader *r,
				     int64_t now_ns, struct err *e)
{
	struct controller_probe *t = p->reported;
	struct quorum_view q;

	if (response_read(&describe_quorum_response, r, &q, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	if (controller_report_is_due(t, &q, now_ns)) {
		controller_probe_report(p, &q, now_ns);
		t->knows_claim = true;
		t->claims = q.error == KERR_NONE;
		t->claim_epoch = q.epoch;
		t->high_watermark = q.high_watermark;
		t->claim_reported_ns = now_ns;
	}
	response_release(&describe_quorum_response, &q);
	return PROBE_REPLY_DONE;
}

static void opinion_request(UNUSED const struct probe *p, UNUSED int version,
			    struct strbuf *body)
{
	fetch_leader_request(body);
}

static enum probe_reply opinion_reply(struct probe *p, struct wire_reader *r,
				      int64_t now_ns, struct err *e)
{
	struct event ev = EVENT(BELIEF, now_ns);
	struct controller_probe *t = p->reported;
	struct quorum_member_view o;

	if (response_read(&fetch_leader_response, r, &o, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	if (o.epoch < 0 ||
	    (t->knows_belief && t->leader == o.leader && t->epoch == o.epoch))
		return PROBE_REPLY_DONE;
	ev.node = p->node;
	ev.leader = o.leader;
	ev.epoch = o.epoch;
	p->publish(p->arg, &ev);
	t->knows_belief = true;
	t->leader = o.leader;
	t->epoch = o.epoch;
	return PROBE_REPLY_DONE;
}

static const struct probe_request probe_requests[] = {
	{KAPI_DESCRIBE_QUORUM, 0, 2, NULL, quorum_request, quorum_reply},
	/* From 13 on the topic is named by id, as the metadata topic must be. */
	{KAPI_FETCH, 13, 13, NULL, opinion_request, opinion_reply},
};

const struct probe_ops controller_probe_ops = {
	.probe_requests = probe_requests,
	.n_probe_requests = ARRAY_LEN(probe_requests),
	.new_state = controller_probe_new,
	.free_state = free,
	.forget = controller_probe_reset,
};
