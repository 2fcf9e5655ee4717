/* probe_controller.c - the requests to a controller: the state of the quorum. */
#include "runner/observe/probe.h"

#include "base/mem.h"
#include "kafka/protocol/api_cluster.h"
#include "model/cluster/quorum_report.h"

/* Longer than the interval of Kafka's no-op records, which a setting can turn off. */
#define IDLE_REPORT_NS (750 * NS_PER_MS)

/* The last reported state of one controller. */
struct controller_probe {
	bool knows_claim, claims;
	int32_t claim_epoch;
	int64_t high_watermark;
	int64_t claim_reported_ns;
	int64_t reported_wall_ms; /* the same on the leader's clock */
	size_t voters_behind;
	bool knows_belief;
	int32_t leader, epoch;
};

static void *controller_probe_new(void)
{
	return xcalloc(1, sizeof(struct controller_probe));
}

static void controller_probe_reset(void *arg)
{
	struct controller_probe *t = arg;

	t->knows_claim = t->knows_belief = false;
}

/* A changed claim is reported at once, a changed high watermark only from time to time. */
static bool controller_report_is_due(const struct controller_probe *t,
				     const struct event *ev)
{
	bool claims = ev->up;

	if (!t->knows_claim || t->claims != claims)
		return true;
	if (!claims)
		return false;
	if (t->claim_epoch != ev->epoch || ev->complete ||
	    t->voters_behind != ev->others.len)
		return true;
	return t->high_watermark != ev->offset &&
	       ev->at_ns - t->claim_reported_ns >= OFFSET_REPORT_NS;
}

static void quorum_copy_replica_rows(struct description *d,
				     const struct quorum_replica *r, size_t n,
				     bool are_voters)
{
	for (size_t i = 0; i < n; i++)
		*GROW(d->replicas, d->n_replicas) = (struct described_replica){
			r[i].id,
			are_voters,
			wire_uuid_text(r[i].directory),
			r[i].log_end_offset,
			r[i].last_fetch_wall_ms,
			r[i].last_caught_up_wall_ms};
}

/* Returns the time of the report on the leader's clock. */
static int64_t claim_judge_voters(struct event *ev, const struct quorum_view *q,
				  const struct controller_probe *t)
{
	struct description d = {.leader = q->leader};
	const struct described_replica *leader;
	size_t following = 0;
	int64_t now_ms;

	quorum_copy_replica_rows(&d, q->voters, q->n_voters, true);
	quorum_copy_replica_rows(&d, q->observers, q->n_observers, false);
	leader = quorum_leader(&d);
	for (size_t i = 0; leader && i < q->n_voters; i++) {
		const struct described_replica *r = &d.replicas[i];

		if (ev->text && voter_successor(&d, r))
			ids_add(&ev->ids, r->id);
		if (replica_fetches(r, leader) != TRUTH_YES ||
		    voter_lags_too_long(r, leader, NODE_SILENT_MS))
			ids_add(&ev->others, r->id);
		following += r == leader || r->last_fetch_wall_ms > t->reported_wall_ms;
	}
	ev->complete = leader && t->claims && leader->log_end == t->high_watermark &&
		       following >= quorum_majority(q->n_voters) &&
		       ev->at_ns - t->claim_reported_ns >= IDLE_REPORT_NS;
	now_ms = quorum_time_ms(leader);
	description_release(&d);
	return now_ms;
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
	}
	ev->text = all.len ? strbuf_detach(&all) : NULL;
}

/* A voter that fetches from the leader runs, and names that leader. */
static void relay_report_voters(const struct probe *p, const struct quorum_view *q,
				int64_t now_ns)
{
	struct description d = {.leader = q->leader};
	struct event ev = EVENT(BELIEF, now_ns);

	quorum_copy_replica_rows(&d, q->voters, q->n_voters, true);
	for (size_t i = 0; i < d.n_replicas; i++)
		if (replica_fetches(&d.replicas[i], quorum_leader(&d)) == TRUTH_YES)
			ids_add(&ev.ids, d.replicas[i].id);
	ev.leader = q->leader;
	ev.epoch = q->epoch;
	p->publish(p->arg, &ev);
	event_release(&ev);
	description_release(&d);
}

static void controller_probe_report(const struct probe *p, const struct quorum_view *q,
				    int64_t now_ns)
{
	struct event ev = EVENT(CLAIM, now_ns);
	struct controller_probe *t = p->reported;
	int64_t wall_ms;

	ev.node = p->is_relay ? q->leader : p->node;
	ev.up = q->error == KERR_NONE;
	ev.epoch = q->epoch;
	ev.offset = q->high_watermark;
	ev.voters = xcalloc(q->n_voters, sizeof(*ev.voters));
	ev.n_voters = q->n_voters;
	for (size_t i = 0; i < q->n_voters; i++)
		ev.voters[i] = (struct voter_lag){q->voters[i].id,
						  q->voters[i].log_end_offset};
	claim_add_directories(&ev, q);
	wall_ms = claim_judge_voters(&ev, q, t);
	if (p->is_relay)
		relay_report_voters(p, q, now_ns);
	if (controller_report_is_due(t, &ev)) {
		p->publish(p->arg, &ev);
		if (!t->claims || ev.complete || t->high_watermark != ev.offset) {
			t->claim_reported_ns = now_ns;
			t->reported_wall_ms = wall_ms;
		}
		t->knows_claim = true;
		t->claims = ev.up;
		t->claim_epoch = ev.epoch;
		t->high_watermark = ev.offset;
		t->voters_behind = ev.others.len;
	}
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
	struct quorum_view q;

	if (response_read(&describe_quorum_response, r, &q, e) < 0)
		return PROBE_REPLY_UNREADABLE;
	if (!p->is_relay || q.error == KERR_NONE)
		controller_probe_report(p, &q, now_ns);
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

static const struct probe_request controller_requests[] = {
	{KAPI_DESCRIBE_QUORUM, 0, 2, NULL, quorum_request, quorum_reply},
	/* From 13 on the topic is named by id, as the metadata topic must be. */
	{KAPI_FETCH, 13, 13, NULL, opinion_request, opinion_reply},
};

const struct probe_ops controller_probe_ops = {
	.probe_requests = controller_requests,
	.n_probe_requests = ARRAY_LEN(controller_requests),
	.new_state = controller_probe_new,
	.free_state = free,
	.forget = controller_probe_reset,
};

const struct probe_ops relay_probe_ops = {
	.probe_requests = controller_requests,
	.n_probe_requests = 1,
	.new_state = controller_probe_new,
	.free_state = free,
	.forget = controller_probe_reset,
};
