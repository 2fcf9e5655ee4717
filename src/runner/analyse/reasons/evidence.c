/* evidence.c - writes the evidence for the reasons of an outage, as sentences with times; the main reason
 * first. */
#include "runner/analyse/reasons/evidence.h"

#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "model/kafka/quota.h"
#include "runner/analyse/cluster/machine.h"

static bool evidence_has_text(const struct outage_reason *why, const char *text)
{
	for (size_t i = 0; i < why->n_evidence; i++)
		if (strcmp(why->evidence[i].en, text) == 0)
			return true;
	return false;
}

void evidence_append(const struct evidence_writer *w, struct message m)
{
	if (!evidence_has_text(w->out, m.en))
		*GROW(w->out->evidence, w->out->n_evidence) = m;
}

struct message evidence_time(const struct evidence_writer *w, int64_t at_ns)
{
	return message_at(at_ns - w->reason_ctx->f->begin_ns);
}

struct message evidence_node(const struct evidence_writer *w, int32_t id)
{
	const struct node *n = topology_by_id(&w->reason_ctx->f->run->header.topology,
					      id);

	return n ? message_text(n->name) : MESSAGE_PLAIN(UNKNOWN_NODE);
}

struct message evidence_dead_node(const struct evidence_writer *w, int32_t id,
				  int64_t at_ns)
{
	const struct downtime *x = node_uptime_find_downtime(w->reason_ctx->node_uptime,
							     id, at_ns);

	if (!x)
		return evidence_node(w, id);
	if (x->by)
		return MESSAGE(NODE_AFTER_ACTION, evidence_node(w, id), x->by,
			       evidence_time(w, x->from_ns));
	return MESSAGE(NODE_UNRESPONSIVE, evidence_node(w, id),
		       evidence_time(w, x->from_ns));
}

struct message evidence_end(const struct evidence_writer *w,
			    const struct state_interval *m)
{
	int64_t end = state_end_ns(w->c, m);

	if (end == NEVER)
		return MESSAGE(BEYOND, evidence_time(w, w->c->window->outage.to_ns));
	return MESSAGE(UNTIL, evidence_time(w, end));
}

struct message evidence_partition(const struct evidence_writer *w)
{
	return message_textf("%s/%d",
			     w->c->prerequisites.topic ? w->c->prerequisites.topic : "?",
			     w->c->partition);
}

/* How many voters had a process at `at_ns`; one that hangs or is cut off counts. */
static size_t evidence_running_voters(const struct findings *f, int64_t at_ns)
{
	const struct voters_step *q = changes_voters_at(&f->changes, at_ns);
	size_t running = q->voters.len - q->lost.len;

	for (size_t i = 0; i < f->n_node_spans; i++) {
		const struct node_span *s = &f->node_spans[i];

		running -= s->from_ns <= at_ns && s->to_ns > at_ns &&
			   (s->state == NODE_STOPPED || s->state == NODE_PAUSED) &&
			   voters_step_can_vote(
				   q, f->run->header.topology.nodes[s->node].id);
	}
	return running;
}

/* Appends how many voters were running, if those were too few. */
static void evidence_count_voters(const struct findings *f, int64_t at_ns,
				  struct message *fact)
{
	size_t voters = changes_voters_at(&f->changes, at_ns)->voters.len;
	size_t running = evidence_running_voters(f, at_ns);

	if (running < quorum_majority(voters))
		message_append(fact, "; ",
			       MESSAGE(TOO_FEW_VOTERS, running, voters,
				       quorum_majority(voters)));
}

static void evidence_append_no_quorum(const struct evidence_writer *w,
				      const struct observation *x)
{
	const struct findings *f = w->reason_ctx->f;
	int64_t to_ns = x->to_ns < f->end_ns ? x->to_ns : f->end_ns;
	const struct ids *lost = &changes_voters_at(&f->changes, x->from_ns)->lost;
	struct message fact;

	if (x->to_ns == NOT_ENDED)
		fact = MESSAGE(QUORUM_LEADERLESS_ON, evidence_time(w, x->from_ns));
	else
		fact = MESSAGE(QUORUM_LEADERLESS, evidence_time(w, x->from_ns),
			       evidence_time(w, x->to_ns));
	evidence_count_voters(f, x->from_ns + (to_ns - x->from_ns) / 2, &fact);
	for (size_t i = 0; i < lost->len; i++)
		message_append(&fact, "; ",
			       MESSAGE(VOTER_LOST, evidence_node(w, lost->id[i])));
	evidence_append(w, fact);
}

struct message evidence_action(const struct evidence_writer *w, struct message subject,
			       int action)
{
	const struct action_finding *a = &w->reason_ctx->f->actions[action];

	return MESSAGE(NODE_AFTER_ACTION, subject, a->kind,
		       evidence_time(w, a->requested_ns));
}

static struct message evidence_seen_end(const struct evidence_writer *w,
					const struct observation *x)
{
	return x->to_ns == NOT_ENDED
		       ? MESSAGE(BEYOND, evidence_time(w, w->c->window->outage.to_ns))
		       : MESSAGE(UNTIL, evidence_time(w, x->to_ns));
}

static struct message evidence_workload(const struct evidence_writer *w, size_t workload)
{
	return message_text(w->reason_ctx->f->run->header.plan.workloads[workload].name);
}

static void evidence_append_exit(const struct evidence_writer *w,
				 const struct observation *x)
{
	struct message fact = MESSAGE(ENDED_BY_ITSELF, evidence_node(w, x->node),
				      evidence_time(w, x->from_ns));

	if (x->number >= 0)
		fact = MESSAGE(WITH_EXIT_CODE, fact, x->number);
	evidence_append(w, fact);
	if (x->text)
		evidence_append(w,
				MESSAGE(NODE_LOGGED, evidence_node(w, x->node), x->text));
}

static struct message evidence_failed_log_dir(const struct evidence_writer *w,
					      const struct observation *x)
{
	return MESSAGE(LOG_DIR_FAILED, evidence_node(w, x->node), evidence_partition(w),
		       x->text, evidence_time(w, x->from_ns));
}

static struct message evidence_slow_fault(const struct evidence_writer *w,
					  const struct reason_interval *p)
{
	const struct observation *x = p->seen;
	struct message node = evidence_action(w, evidence_node(w, x->node), x->action);

	if (!w->c->prerequisites.topic)
		return MESSAGE(NODE_SLOWED, node, evidence_seen_end(w, x));
	if (x->node == p->moment->leader)
		return MESSAGE(LEADER_SLOWED, node, evidence_partition(w),
			       evidence_seen_end(w, x));
	return MESSAGE(REPLICA_SLOWED, node, evidence_partition(w),
		       evidence_seen_end(w, x));
}

static struct message evidence_failed_connect(const struct evidence_writer *w,
					      const struct observation *x)
{
	const struct findings *f = w->reason_ctx->f;
	struct message fact = MESSAGE(FOLLOWER_NOT_CONNECTED, evidence_node(w, x->node),
				      evidence_node(w, x->other), evidence_partition(w),
				      evidence_time(w, x->logged_ns));

	for (size_t i = f->n_actions; i-- > 0;) {
		const struct action_finding *a = &f->actions[i];

		if (a->requested_ns < x->logged_ns && ids_has(&a->nodes, x->other) &&
		    a->effect.flags & EFFECT_NEW_ADDRESS)
			return MESSAGE(
				HAD_NEW_ADDRESS, fact,
				evidence_action(w, evidence_node(w, x->other), (int)i));
	}
	return fact;
}

static struct message evidence_held_write(const struct evidence_writer *w,
					  const struct reason_interval *p)
{
	return MESSAGE(HELD_WRITE, evidence_node(w, p->seen->node),
		       evidence_time(w, p->seen->from_ns),
		       evidence_time(w, p->seen->to_ns));
}

static struct message evidence_open_transaction(const struct evidence_writer *w,
						const struct observation *x)
{
	return MESSAGE(TRANSACTION_OPEN, evidence_workload(w, x->workload),
		       evidence_partition(w), evidence_time(w, x->from_ns),
		       evidence_seen_end(w, x));
}

static struct message evidence_waiting_write(const struct evidence_writer *w,
					     const struct observation *x)
{
	struct message other = message_textf("%s/%d", x->topic, x->number);

	if (w->c->window->operation == OPERATION_NEW_CLIENT)
		return MESSAGE(REQUEST_WAITED, other, evidence_seen_end(w, x));
	if (x->node == NO_NODE)
		return MESSAGE(TRANSACTION_WAITED, other, evidence_seen_end(w, x));
	return MESSAGE(CONNECTION_WAITED, other, evidence_node(w, x->node),
		       evidence_partition(w), evidence_seen_end(w, x));
}

static struct message evidence_stopped_client(const struct evidence_writer *w,
					      const struct observation *x)
{
	return MESSAGE(CLIENT_DID_NOT_RUN,
		       evidence_action(w, evidence_workload(w, x->workload), x->action),
		       evidence_seen_end(w, x));
}

static struct message evidence_bootstrap_down(const struct evidence_writer *w,
					      const struct observation *x)
{
	const struct plan *plan = &w->reason_ctx->f->run->header.plan;
	const struct ids *nodes = &plan->workloads[x->workload].bootstrap_nodes;
	struct message names = MESSAGE_NONE;

	for (size_t i = 0; i < nodes->len; i++)
		message_append(&names, ", ", evidence_node(w, nodes->id[i]));
	return MESSAGE(BOOTSTRAP_WAS_DOWN, evidence_workload(w, x->workload), names,
		       evidence_seen_end(w, x));
}

static struct message evidence_refusal(const struct evidence_writer *w,
				       const struct observation *x)
{
	return MESSAGE(
		TOPIC_REFUSED_WRITES,
		evidence_action(w, message_text(w->c->prerequisites.topic), x->action),
		evidence_seen_end(w, x));
}

/* What the client has reported about itself. */
static struct message evidence_of_client(const struct evidence_writer *w,
					 const struct reason_interval *p)
{
	const struct observation *x = p->seen;
	const struct workload_plan *plan =
		&w->reason_ctx->f->run->header.plan.workloads[x->workload];
	struct message name = message_text(plan->name);

	if (p->reason == REASON_THROTTLED)
		return MESSAGE(WAS_THROTTLED, evidence_node(w, x->node), name,
			       evidence_time(w, x->from_ns), evidence_seen_end(w, x),
			       workload_quota(plan));
	if (p->reason == REASON_FOLLOWER_READ)
		return MESSAGE(READ_FROM_FOLLOWER, name, evidence_partition(w),
			       evidence_dead_node(w, x->node, p->from_ns),
			       evidence_node(w, p->moment->leader));
	if (p->reason == REASON_NO_OFFSET)
		return MESSAGE(HAD_NO_OFFSET, name, evidence_time(w, x->from_ns));
	if (p->reason == REASON_QUEUE_FULL)
		return MESSAGE(QUEUE_WAS_FULL, name, evidence_time(w, x->from_ns),
			       evidence_seen_end(w, x));
	return MESSAGE(CONSUMER_WAS_BUSY, name, evidence_time(w, x->from_ns),
		       evidence_time(w, x->to_ns));
}

static struct message evidence_backlog(const struct evidence_writer *w,
				       const struct reason_interval *p)
{
	return MESSAGE(READ_BUT_BEHIND, evidence_workload(w, w->c->window->workload),
		       evidence_partition(w), evidence_time(w, p->open.from_ns),
		       evidence_time(w, p->open.to_ns));
}

static struct message evidence_busy_machine(const struct evidence_writer *w,
					    struct span s)
{
	struct machine_load load = machine_load_in(w->reason_ctx->f, s.from_ns, s.to_ns);

	return MESSAGE(MACHINE_BUSY, message_textf("%.0f", 100 * load.others_share),
		       evidence_time(w, s.from_ns), evidence_time(w, s.to_ns),
		       message_duration(load.waited_ns));
}

/* Requests of one client follow each other: what is due while the previous one hangs is never sent. */
struct message error_meaning(const struct workload_plan *w, int code)
{
	if (code == REQUEST_NEVER_SENT && w->kind == WORKLOAD_REQUEST)
		return MESSAGE_PLAIN(NOT_SENT_YET);
	return message_pair(kafka_error_find(code)->meaning,
			    kafka_error_find(code)->russian);
}

static void evidence_append_errors(const struct evidence_writer *w)
{
	const struct window *x = w->c->window;

	for (size_t i = 0; i < WINDOW_ERRORS && x->errors[i].count; i++)
		evidence_append(w,
				MESSAGE(ERRORS_SEEN, x->errors[i].count,
					kafka_error_name(x->errors[i].code),
					error_meaning(&w->reason_ctx->f->run->header.plan
							       .workloads[x->workload],
						      x->errors[i].code)));
	if (x->other_errors)
		evidence_append(w, MESSAGE(OTHER_ERRORS, x->other_errors));
}

static void evidence_append_interval(const struct evidence_writer *w,
				     const struct reason_interval *p)
{
	if (p->is_by_errors) {
		evidence_append_errors(w);
		return;
	}
	switch (p->reason) {
	case REASON_BROKER_EXITED:
		evidence_append_exit(w, p->seen);
		evidence_append_state(w, p);
		break;
	case REASON_NO_QUORUM:
		evidence_append_no_quorum(w, p->seen);
		evidence_append_state(w, p);
		break;
	case REASON_FAILED_LOG_DIR:
		evidence_append(w, evidence_failed_log_dir(w, p->seen));
		break;
	case REASON_RESPONSES_LOST:
		evidence_append(
			w, MESSAGE(RESPONSES_DROPPED,
				   evidence_action(w, evidence_node(w, p->seen->node),
						   p->seen->action)));
		break;
	case REASON_LEADER_NOT_REACHED:
		evidence_append(w, evidence_failed_connect(w, p->seen));
		break;
	case REASON_TOPIC_DELETED:
		evidence_append(w, MESSAGE(TOPIC_WAS_MISSING, p->seen->topic,
					   evidence_time(w, p->seen->from_ns),
					   evidence_seen_end(w, p->seen)));
		break;
	case REASON_SLOW_CONSUMER:
	case REASON_THROTTLED:
	case REASON_NO_OFFSET:
	case REASON_FOLLOWER_READ:
	case REASON_QUEUE_FULL: evidence_append(w, evidence_of_client(w, p)); break;
	case REASON_SLOWED: evidence_append(w, evidence_slow_fault(w, p)); break;
	case REASON_REPLICA_BACKOFF: evidence_append(w, evidence_held_write(w, p)); break;
	case REASON_OPEN_TRANSACTION:
		evidence_append(w, evidence_open_transaction(w, p->seen));
		break;
	case REASON_OTHER_PARTITION:
		evidence_append(w, evidence_waiting_write(w, p->seen));
		break;
	case REASON_BOOTSTRAP_DOWN:
		evidence_append(w, evidence_bootstrap_down(w, p->seen));
		break;
	case REASON_CLIENT_STOPPED:
		evidence_append(w, evidence_stopped_client(w, p->seen));
		break;
	case REASON_CONTROLLER_NOT_REACHED: evidence_append_controller(w, p); break;
	case REASON_APPLICATION: evidence_append_application(w, p); break;
	case REASON_BUSY_MACHINE:
		evidence_append(w, evidence_busy_machine(w, p->open));
		break;
	case REASON_BACKLOG: evidence_append(w, evidence_backlog(w, p)); break;
	case REASON_CLIENT_ARTEFACT: evidence_append_client(w, p); break;
	case REASON_ANSWERS_LATE:
	case REASON_UNKNOWN: evidence_append_not_found(w, p); break;
	case REASON_NO_LEADER:
	case REASON_UNREACHABLE:
	case REASON_LEADER_CUT_OFF:
	case REASON_FOLLOWER_CUT_OFF:
	case REASON_REPLICA_RETURNING:
	case REASON_DEAD_IN_ISR:
	case REASON_BELOW_MIN_ISR:
	case REASON_NODE_DOWN:
	case REASON_COORDINATOR_GONE:
	case REASON_REBALANCE:
	case REASON_STALE_METADATA: evidence_append_state(w, p); break;
	case REASON_STARTED_AT_END:
		evidence_append(w, MESSAGE(BEGAN_AT_END, evidence_partition(w),
					   evidence_time(w, p->from_ns)));
		break;
	case REASON_REFUSED: evidence_append(w, evidence_refusal(w, p->seen)); break;
	case REASON_FENCED:
	case REASON_COUNT: break;
	}
}

/* The window's reason first, the others in the order of the table. */
void write_evidence(const struct reason_ctx *reason_ctx, const struct state_history *c,
		    const struct reason_intervals *reason_intervals)
{
	struct evidence_writer w = {reason_ctx, c, reason_intervals, &c->window->why};
	const struct reason_interval *p = longest_reason_interval(w.reason_intervals,
								  w.out->reason);

	if (p)
		evidence_append_interval(&w, p);
	for (unsigned r = 0; r < REASON_COUNT; r++) {
		p = r == w.out->reason
			    ? NULL
			    : longest_reason_interval(w.reason_intervals, (enum reason)r);
		if (p)
			evidence_append_interval(&w, p);
	}
	evidence_append_errors(&w);
}
