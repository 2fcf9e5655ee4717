#include "runner/report/sections/cluster_story.h"

#include "base/mem.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/workloads/spans.h"

/* ---- controllers ---- */

static struct message sentence_controller_span(const struct findings *f,
					       const struct controller_span *c,
					       struct span s)
{
	int64_t from_ns = c->from_ns > s.from_ns ? c->from_ns : s.from_ns;
	int64_t to_ns = c->to_ns < s.to_ns ? c->to_ns : s.to_ns;
	struct message m;

	if (c->is_unknown ||
	    (c->node < 0 &&
	     spans_covered(f->gaps, f->n_gaps, (struct span){from_ns, to_ns})))
		return MESSAGE(CONTROLLER_FROM, MESSAGE_PLAIN(STATE_NOT_OBSERVED),
			       message_at(from_ns - f->begin_ns));
	if (c->node < 0 && to_ns >= f->end_ns)
		return MESSAGE(CONTROLLER_OPEN_GAP, message_at(from_ns - f->begin_ns));
	m = c->node < 0 ? MESSAGE(CONTROLLER_GAP, message_duration(to_ns - from_ns))
			: sentence_controller(f, c);
	return from_ns > s.from_ns
		       ? MESSAGE(CONTROLLER_FROM, m, message_at(from_ns - f->begin_ns))
		       : m;
}

/* More states than these are summed up. */
enum { CONTROLLER_STATES_TOLD = 5 };

static struct message sentence_many_elections(const struct findings *f, struct span s,
					      const struct controller_span *last)
{
	size_t elections = findings_controller_changes(f, s.from_ns, s.to_ns);
	bool has_gaps = spans_covered(f->gaps, f->n_gaps, s) > 0;
	struct message m = MESSAGE(ELECTIONS_COUNTED, elections);

	for (const struct controller_span *c = f->controllers; c <= last; c++)
		has_gaps |= c->is_unknown && c->to_ns > s.from_ns;
	if (last->node >= 0)
		message_append(
			&m, " ",
			MESSAGE(ELECTIONS_LAST, sentence_controller_span(f, last, s)));
	else if (!last->is_unknown)
		message_append(&m, " ", MESSAGE_PLAIN(ELECTIONS_NONE_LEFT));
	if (has_gaps)
		message_append(&m, " ", MESSAGE_PLAIN(ELECTIONS_UNSEEN));
	return m;
}

struct message sentence_controllers(const struct findings *f, struct span s)
{
	const struct controller_span *last = NULL;
	struct message_list spans = {0};
	struct message all;
	size_t n = 0;

	for (size_t i = 0; f->observed && i < f->n_controllers; i++) {
		const struct controller_span *c = &f->controllers[i];

		if (c->from_ns >= s.to_ns || c->to_ns <= s.from_ns)
			continue;
		last = c;
		if (n++)
			message_list_add(&spans, MESSAGE_PLAIN(THEN));
		message_list_add(&spans, sentence_controller_span(f, c, s));
	}
	all = message_list_join(&spans, "");
	if (n > CONTROLLER_STATES_TOLD &&
	    findings_controller_changes(f, s.from_ns, s.to_ns) > 1)
		return sentence_many_elections(f, s, last);
	if (n != 1 || last->is_unknown ||
	    spans_covered(f->gaps, f->n_gaps, (struct span){s.from_ns, s.to_ns}))
		return n ? MESSAGE(CONTROLLER_WAS, all) : MESSAGE_NONE;
	if (last->node >= 0)
		return MESSAGE(CONTROLLER_SAME, all);
	return MESSAGE(A_CONTROLLER_NONE, message_duration(s.to_ns - s.from_ns));
}

struct sentences story_stale_controllers(const struct findings *f)
{
	struct sentences all = {0};

	for (size_t i = 0; i < f->n_stale_controllers; i++) {
		const struct stale_controller *s = &f->stale_controllers[i];

		sentences_add(
			&all, 0,
			MESSAGE(CONTROLLER_STALE, sentence_node(f, s->node),
				message_textf("%d", s->epoch),
				message_at(s->from_ns - f->begin_ns),
				message_at(s->to_ns - f->begin_ns),
				message_duration(s->to_ns - s->from_ns),
				sentence_node(f, s->by), message_textf("%d", s->by_epoch),
				s->said_so ? MESSAGE_PLAIN(CONTROLLER_STALE_REPORTED)
					   : MESSAGE_PLAIN(CONTROLLER_STALE_SILENT)));
	}
	return all;
}

/* ---- replicas and leaders ---- */

struct sentences story_isr(const struct findings *f, size_t phase)
{
	const struct phase_finding *p = &f->phases[phase];
	const struct isr_count *a = &p->isr_begin, *b = &p->isr_end;
	struct sentences all = {0};

	if (!f->observed || b->replicas == 0)
		return all;
	sentences_add(&all, 0,
		      a->in_sync == b->in_sync && a->replicas == b->replicas
			      ? MESSAGE(ISR_SAME, a->in_sync, a->replicas)
			      : MESSAGE(ISR_CHANGED, a->in_sync, a->replicas, b->in_sync,
					b->replicas));
	if (b->leaderless)
		sentences_add(&all, 0, MESSAGE(LEADERLESS, b->leaderless));
	if (phase_ends_without_controller(f, p))
		sentences_add(&all, 0, MESSAGE_PLAIN(ISR_FROZEN));
	return all;
}

int64_t topic_in_sync_since_ns(const struct topic_finding *t, int64_t until_ns,
			       bool *is_full)
{
	int64_t since_ns = NEVER;

	*is_full = true;
	for (size_t i = 0; i < t->n_steps && t->steps[i].at_ns <= until_ns; i++) {
		bool was_full = *is_full;

		*is_full = !t->steps[i].stale &&
			   t->steps[i].in_sync >= t->steps[i].replicas;
		if (*is_full != was_full)
			since_ns = *is_full ? t->steps[i].at_ns : NEVER;
	}
	return since_ns;
}

static bool leader_steps_match(const struct leader_step *a, const struct leader_step *b,
			       bool apart)
{
	return a->from == b->from && a->node == b->node &&
	       (!apart || a->preferred == b->preferred);
}

size_t leader_moves_find(const struct topic_finding *t, struct span s, bool apart,
			 struct leader_move *out, size_t most)
{
	const struct leader_step **firsts = NULL;
	size_t len = 0, instant = 0;

	for (size_t i = 0; i < t->n_leaders; i++) {
		const struct leader_step *x = &t->leaders[i];
		size_t k;

		if (x->first || x->from == x->node || x->at_ns < s.from_ns ||
		    x->at_ns >= s.to_ns)
			continue;
		if (apart && len && firsts[len - 1]->at_ns != x->at_ns)
			instant = len;
		for (k = instant; k < len && !leader_steps_match(firsts[k], x, apart);)
			k++;
		if (k == len && k < most)
			out[k] = (struct leader_move){.step = x};
		if (k == len)
			*GROW(firsts, len) = x;
		if (k < most)
			strbuf_addf(&out[k].partitions, "%s%d", out[k].n++ ? ", " : "",
				    x->partition);
	}
	free((void *)firsts);
	return len;
}

/* ---- by the settings ---- */

struct message sentence_quorum(const struct findings *f)
{
	const struct topology *t = &f->run->header.topology;
	size_t voters = topology_voters(t);

	return MESSAGE(SETUP_NODES, t->len, topology_brokers(t), voters,
		       quorum_minority(voters));
}

/* With acks=all the ISR must keep its minimum; with less the leader alone is enough. */
struct message sentence_tolerance(const struct findings *f, size_t workload)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[workload];
	const struct topic_plan *t = plan_topic(&f->run->header.plan, w->topic);
	const char *acks;
	struct setting_value least;

	if (w->kind == WORKLOAD_CONSUME)
		return MESSAGE(A_BEAR_READ, w->name);
	if (w->kind != WORKLOAD_PRODUCE || !t)
		return MESSAGE_NONE;
	acks = acks_name(w->acks);
	if (w->acks != ACKS_ALL)
		return MESSAGE(A_BEAR_LEADER, w->name, acks,
			       message_textf("%d", t->replication - 1),
			       message_textf("%d", t->replication));
	least = topic_min_isr_at(&f->run->settings, t->name, (size_t)t->replication,
				 f->begin_ns);
	if (!least.source)
		return MESSAGE(A_BEAR_UNKNOWN, w->name, acks);
	return MESSAGE_OF(least.value > t->replication ? MSG_A_BEAR_NONE
						       : MSG_A_BEAR_WRITE,
			  w->name, acks, message_textf("%d", t->replication),
			  message_textf("%d", (int)least.value),
			  message_textf("%d", t->replication - (int)least.value));
}

/* ---- the measurement ---- */

/* " (outage: 83 %)": the phase in which programs took most from each other. */
static struct message sentence_busiest_phase(const struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;
	size_t worst = 0;

	for (size_t i = 1; i < plan->n_phases; i++)
		if (f->phases[i].contended > f->phases[worst].contended)
			worst = i;
	if (plan->n_phases == 0 || f->phases[worst].contended < 0)
		return message_text("");
	return MESSAGE(SHARE_IN_PHASE, message_phase_name(&plan->phases[worst]),
		       message_textf("%.0f", 100 * f->phases[worst].contended));
}

struct sentences story_measurement(const struct findings *f)
{
	const struct instrument_finding *m = &f->instrument;
	struct sentences all = sentences_of(
		MESSAGE(METHOD_INSTRUMENT, message_units("%.1f", 100 * m->cpu_share),
			message_units("%.1f", (double)m->peak_rss_kib / 1024),
			message_duration(m->worst_late_ns),
			message_duration(m->observer_gap_ns)));

	if (m->contended >= 0)
		sentences_add(&all, 0,
			      MESSAGE(METHOD_CONTENDED,
				      message_textf("%.0f", 100 * m->contended),
				      sentence_busiest_phase(f)));
	return all;
}
