/* lessons_nodes.c - conclusions: what worked with how many nodes down, and why. */
#include "runner/report/document/answers.h"

enum { LOSSES_OF_NODES_TOLD = 6 };

static struct ids nodes_down_after(const struct writer *w, size_t phase)
{
	const struct topology *t = &w->f->run->header.topology;
	struct ids down = {0};

	for (size_t i = 0;
	     phase < w->plan->n_phases && w->f->phases[phase].begun && i < t->len; i++)
		if (node_state_before(w->f, i, w->f->phases[phase].end_ns) ==
		    NODE_STOPPED)
			ids_add(&down, t->nodes[i].id);
	return down;
}

/* "`events` was unavailable, but `lister` was available" at the end of `s`; empty: nothing was measured. */
static struct message clients_at_end_text(struct writer *w, struct span s)
{
	struct message_list out = {0}, served = {0};
	struct message bad, good;
	size_t n_clients = 0;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		enum availability state = availability_at_end(w->f, i, s);

		n_clients += !w->f->workloads[i].perf;
		if (availability_is_out(state))
			message_list_add(&out,
					 state == AVAILABILITY_PARTLY
						 ? MESSAGE(C_IN_PART, w_client(w, i))
						 : w_client(w, i));
		else if (state == AVAILABILITY_SERVED || state == AVAILABILITY_LATE ||
			 state == AVAILABILITY_BROKER_SILENT)
			message_list_add(&served, w_client(w, i));
	}
	if (served.len > 2 && served.len == n_clients)
		return MESSAGE_PLAIN(C_ALL_AVAILABLE);
	bad = MESSAGE(R_STILL_OUT, message_list_and(&out), name_form(out.len));
	good = MESSAGE(C_DOWN_SERVED, message_list_and(&served), name_form(served.len));
	if (out.len && served.len)
		return MESSAGE(C_STILL_SERVED, bad, good);
	return out.len ? bad : served.len ? good : MESSAGE_EMPTY;
}

static bool is_measured_producer(const struct writer *w, size_t workload)
{
	return w->plan->workloads[workload].kind == WORKLOAD_PRODUCE &&
	       workload_is_scheduled(&w->f->workloads[workload]);
}

/* The whole length of the longest outage that a producer had in `s`; 0: none. */
static struct longest writes_pause(struct writer *w, struct span s,
				   bool *out_began_before)
{
	/* Docker reports an exit a little after the clients have noticed it. */
	const struct span wider = {s.from_ns - NS_PER_S, s.to_ns};
	struct setbacks worst = {0};

	for (size_t i = 0; i < w->plan->n_workloads; i++)
		if (is_measured_producer(w, i) &&
		    availability_is_out(availability_within(w->f, i, s).state))
			setbacks_add(&worst, w->f, i, wider);
	*out_began_before = worst.outage.window && worst.extent.from_ns < wider.from_ns;
	return worst.outage.window ? setbacks_whole(w->f, &worst, wider) : worst.outage;
}

static struct message writes_served_text(struct writer *w, struct span s)
{
	bool began_before;
	struct longest pause = writes_pause(w, s, &began_before);

	if (!pause.ns)
		return MESSAGE_PLAIN(C_WRITES);
	return began_before ? MESSAGE_PLAIN(C_WRITES_RESUMED)
			    : MESSAGE(C_WRITES_PAUSED,
				      message_outage_briefly(pause.ns, pause.bar_ns,
							     OUTAGE_IN_PROSE));
}

static struct message programs_writes_text(struct program_progress p)
{
	if (p.unseen)
		return MESSAGE_PLAIN(C_WRITES_UNKNOWN);
	if (p.stopped)
		return message_make(p.going ? MSG_C_SOME_WRITES : MSG_C_NO_WRITES, NULL);
	if (!p.longest_pause_ns || p.has_resumed)
		return message_make(p.has_resumed ? MSG_C_WRITES_RESUMED : MSG_C_WRITES,
				    NULL);
	return MESSAGE(C_WRITES_PAUSED, message_duration(p.longest_pause_ns));
}

/* The programs count instead of the producers that stand in for them. */
static struct message writes_at_end_text(struct writer *w, struct span s)
{
	/* Docker reports an exit a little after the programs have noticed it. */
	struct program_progress programs = programs_progress(
		w, (struct span){s.from_ns - NS_PER_S, s.to_ns}, KIND_BIT(SUBJECT_TOPIC));
	size_t n = 0, in_state[AVAILABILITY_COUNT] = {0};
	bool is_cut_short = false;

	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		struct step_outcome outcome;
		bool stands_in;

		if (!is_measured_producer(w, i))
			continue;
		outcome = step_outcome_of(w->f, i, s);
		stands_in = workload_stands_in(w, i, s);
		is_cut_short |= (outcome.is_cut_short && !stands_in) ||
				((outcome.is_cut_short || outcome.came_later) &&
				 programs.stopped);
		in_state[outcome.state] += !stands_in;
		n += !stands_in;
	}
	if (is_cut_short)
		return MESSAGE_PLAIN(C_WRITES_UNKNOWN);
	if (!n && programs.going + programs.stopped + programs.unseen)
		return programs_writes_text(programs);
	if (n && in_state[AVAILABILITY_SERVED] == n && !programs.stopped)
		return writes_served_text(w, s);
	if (n && in_state[AVAILABILITY_NONE] == n && !programs.going)
		return MESSAGE_PLAIN(C_NO_WRITES);
	return in_state[AVAILABILITY_PARTLY] || (in_state[AVAILABILITY_SERVED] &&
						 in_state[AVAILABILITY_NONE])
		       ? MESSAGE_PLAIN(C_SOME_WRITES)
		       : MESSAGE_EMPTY;
}

static bool step_ended_early(const struct writer *w, struct span s)
{
	for (size_t i = 0; i < w->plan->n_workloads; i++) {
		struct step_outcome outcome = step_outcome_of(w->f, i, s);

		if (outcome.is_cut_short || outcome.came_later)
			return true;
	}
	return false;
}

/* Only if voters were down, and their number explains what was observed. */
static void lesson_say_quorum(struct writer *w, struct span s)
{
	const struct controller_span *active = controller_at_end(w->f, s);
	size_t voters, running;

	if (!active)
		return;
	voters = changes_voters_at(&w->f->changes, s.to_ns)->voters.len;
	running = voters_running_before(w->f, s.to_ns);
	if (active->node < 0 && running < quorum_majority(voters))
		w_say(w, WORDED(w, MSG_C_NO_MAJORITY, quorum_majority(voters), voters));
	else if (active->node >= 0 && running >= quorum_majority(voters) &&
		 running < voters)
		w_say(w, WORDED(w, MSG_C_MAJORITY, running, voters));
}

/* False: the ISR does not explain the producer's state; without a controller it may list nodes that are down. */
static bool lesson_say_isr_of(struct writer *w, struct span s, size_t workload)
{
	size_t topic = w->f->workloads[workload].topic;
	const struct topic_plan *t = &w->plan->topics[topic];
	const struct isr_step *isr = isr_step_at(&w->f->topics[topic], s.to_ns);
	struct setting_value least = topic_min_isr_at(&w->f->run->settings, t->name,
						      (size_t)t->replication, s.to_ns);
	enum availability state = availability_at_end(w->f, workload, s);
	bool is_enough;

	if (!isr || isr->stale || !isr->min_isr || !least.source)
		return false;
	is_enough = isr->min_isr >= least.value;
	if (is_enough ? state != AVAILABILITY_SERVED : !availability_is_out(state))
		return false;
	w_say(w, WORDED(w, is_enough ? MSG_C_ISR_ENOUGH : MSG_C_ISR_TOO_SMALL,
			w_topic(w, topic), isr->min_isr, least.value));
	return true;
}

/* For the first producer with acks=all whose state it explains. */
static void lesson_say_isr(struct writer *w, struct span s)
{
	for (size_t i = 0; controller_at_end(w->f, s) && i < w->plan->n_workloads; i++)
		if (is_measured_producer(w, i) &&
		    (w->is_verbose || !workload_stands_in(w, i, s)) &&
		    w->plan->workloads[i].acks == ACKS_ALL && lesson_say_isr_of(w, s, i))
			return;
}

/* False: the same was seen before with as many nodes down. */
static bool lesson_of_nodes_down(struct writer *w, const struct ids *down,
				 int64_t until_ns)
{
	struct span s = {same_nodes_down(w->f, until_ns).from_ns, until_ns};
	struct message clients = clients_at_end_text(w, s),
		       writes = writes_at_end_text(w, s);

	if (!*clients.en || !w_first_time(w, "down %zu %s", down->len, clients.en))
		return false;
	w_say(w,
	      MESSAGE_OF(*writes.en ? MSG_C_DOWN : MSG_C_WERE_DOWN, down->len,
			 w->f->run->header.topology.len, w_node_names(w, down), writes));
	if (writes.id == MSG_C_NO_WRITES)
		(void)w_first_time(w, "partitions out");
	lesson_say_quorum(w, s);
	lesson_say_isr(w, s);
	if (step_ended_early(w, s))
		step_say_cut_short(w, s.to_ns);
	else if (!*writes.en || w->is_verbose)
		w_say(w, MESSAGE(C_DOWN_OUT, message_duration(span_ns(s)), clients));
	w_said_item(w);
	return true;
}

/* At the end of each row of phases in which the same nodes were down. */
void lessons_of_nodes_down(struct writer *w)
{
	for (size_t i = 0, n = 0; i < w->plan->n_phases && n < LOSSES_OF_NODES_TOLD;
	     i++) {
		struct ids down = nodes_down_after(w, i),
			   next = nodes_down_after(w, i + 1);

		if (down.len && !ids_same(&down, &next))
			n += lesson_of_nodes_down(w, &down, w->f->phases[i].end_ns);
		ids_release(&down);
		ids_release(&next);
	}
}
