#include "application/arrival/stage_roles.h"

#include "base/log.h"
#include "base/mem.h"
#include "model/plan/path.h"

/* sent->len: it has none. */
static size_t place_first_accepted(const struct place *p,
				   const struct sent_requests *sent)
{
	size_t seq = 0;

	while (seq < sent->len && !(sent->at[seq].is_accepted && p->reader.counts[seq]))
		seq++;
	return seq;
}

/* A reader does not begin all partitions at the same moment. */
static uint32_t place_whole_from(const struct place *p, int times,
				 const struct sent_requests *sent)
{
	size_t first = place_first_accepted(p, sent), from = 0;

	if (first == sent->len)
		return UINT32_MAX;
	for (size_t seq = 0; seq < sent->len; seq++) {
		bool is_early = seq < first ||
				(sent->at[seq].is_accepted &&
				 sent->at[seq].sent_ns <
					 sent->at[first].sent_ns + NS_PER_S);

		if (is_early && p->reader.counts[seq] < (uint32_t)times)
			from = seq + 1;
	}
	return (uint32_t)from;
}

static void stage_note_seen(struct stage_plan *s, const struct place *p,
			    const struct sent_requests *sent)
{
	uint32_t from = 0;

	s->seen_from = s->seen_until = 0;
	for (uint32_t seq = 0; seq < sent->len; seq++) {
		if (!sent->at[seq].is_accepted)
			continue;
		if (!p->reader.counts[seq]) {
			from = seq + 1;
		} else if (seq + 1 - from > s->seen_until - s->seen_from) {
			s->seen_from = from;
			s->seen_until = seq + 1;
		}
	}
}

void stage_set_role(struct stage_plan *s, enum stage_role role, const struct place *seen,
		    const struct sent_requests *sent)
{
	if (!s->is_role_given)
		s->role = role;
	s->whole_from = place_whole_from(seen, s->times, sent);
	stage_note_seen(s, seen, sent);
	s->has_identical_copies = 2 * seen->reader.identical_copies >
				  place_count_ids(seen);
}

/* `seen`: one place for each stage. An outbox beside the path feeds its topics. */
static bool id_has_gone_on(const struct workload_plan *w, size_t stage,
			   const struct places *seen, size_t seq)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (seen[i].at[0]->reader.counts[seq] &&
		    (stage_is_last(w, stage) ? w->arrives[i].kind == STAGE_TOPIC
					     : stage_parent(w, i) == (int)stage))
			return true;
	return false;
}

/* An outbox lacks nearly all ids that it has passed on. */
static enum stage_role stage_observed_role(const struct workload_plan *w, size_t stage,
					   const struct places *seen)
{
	const struct sent_requests *sent = seen->requests;
	const struct place *own = seen[stage].at[0];
	bool is_last = stage_is_last(w, stage);
	size_t passed = 0, held = 0;

	if (own->failure.code || own->reader.is_transient ||
	    (own->reader.may_be_deleted && stage_may_be_outbox(w, stage)))
		return STAGE_UNDECIDED;
	if (!stage_may_be_outbox(w, stage) || (is_last && !place_count_ids(own)))
		return place_count_ids(own) ? STAGE_KEEPS : STAGE_UNDECIDED;
	for (size_t seq = 0; seq < sent->len; seq++)
		if (id_has_gone_on(w, stage, seen, seq)) {
			passed++;
			held += own->reader.counts[seq] > 0;
		}
	if (!passed)
		return STAGE_UNDECIDED;
	return 4 * held < passed ? STAGE_PASSES_ON : STAGE_KEEPS;
}

/* From the end of the path, so that an outbox has deleted what came after it. False: one may not have been relayed yet. */
static bool stages_try_roles(struct workload_plan *w, struct places *seen)
{
	bool is_settled = true;

	for (size_t i = 0; path_has_aliases(w) && i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC)
			(void)places_read(&seen[i]);
	for (size_t i = w->n_arrives; i-- > 0;)
		(void)places_read(&seen[i]);
	for (size_t i = 0; i < w->n_arrives; i++) {
		stage_set_role(&w->arrives[i], stage_observed_role(w, i, seen),
			       seen[i].at[0], seen->requests);
		is_settled &= w->arrives[i].role || !stage_may_be_outbox(w, i) ||
			      seen[i].at[0]->failure.code ||
			      seen[i].at[0]->reader.is_transient ||
			      seen[i].at[0]->reader.may_be_deleted;
	}
	return is_settled;
}

static void stage_warn_if_empty(const struct workload_plan *w, size_t i,
				const struct place *p)
{
	char *name = stage_text(&w->arrives[i]);

	if (!place_count_ids(p) &&
	    (w->arrives[i].role != STAGE_PASSES_ON || p->failure.code))
		log_warning(
			CODE_NO_ID_ARRIVED, w->name,
			"no id has reached stage %zu (%s) so far%s%s; unless the application is only slow, the run cannot pass",
			i + 1, name, p->failure.code ? ": " : "", p->failure.msg);
	free(name);
}

void stages_decide_roles(const struct stage_context *c, struct workload_plan *w,
			 const struct sent_requests *sent)
{
	int64_t until_ns = clock_now(c->clock) + SURVEY_NS;
	struct places *seen = xcalloc(w->n_arrives + 1, sizeof(*seen));

	for (size_t i = 0; i < w->n_arrives; i++) {
		seen[i] = (struct places){.context = c, .requests = sent};
		places_add(&seen[i], &w->arrives[i]);
	}
	while (!stages_try_roles(w, seen) && clock_now(c->clock) < until_ns &&
	       !atomic_load(c->cancel))
		stage_pause(c, SURVEY_PAUSE_NS);
	for (size_t i = 0; i < w->n_arrives; i++) {
		stage_warn_if_empty(w, i, seen[i].at[0]);
		places_release(&seen[i]);
	}
	free(seen);
}
