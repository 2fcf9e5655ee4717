/* id_fates.c - follows the id of one request along its path, and counts what became of it. */
#include "application/analyse/ids/id_lookup.h"

/* The worst that became of an id at any stage. */
struct id_outcome {
	enum id_fate fate;
	/* The first stage with that fate, and the row that gave it; NULL: none did. */
	size_t stage;
	const struct missing_id_rule *row;
};

static bool request_meets_failing_database(const struct findings *f,
					   const struct scheduled_record *r)
{
	for (const struct action_finding *a = f->actions;
	     a && a < f->actions + f->n_actions; a++)
		if (a->traits & ACTION_FAILS_DATABASE && !a->failed &&
		    a->effective_ns != NEVER && r->sent_ns > a->effective_ns &&
		    r->done_ns < a->in_effect.to_ns - ID_REACHES_READER_NS)
			return true;
	return false;
}

static void lookup_count_loss(struct id_lookup *t, const struct scheduled_record *r,
			      size_t stage)
{
	struct arrival_stage_finding *s = &t->out->stages[stage];

	s->lost++;
	s->lost_copies += (uint64_t)-lookup_excess(t, stage, r->seq);
	s->wiped += request_was_wiped(t, r, stage);
	lookup_add_damage(t, r, DAMAGE_LOST, stage, 1);
}

/* Counts the id on each branch that has lost it. */
static struct id_outcome lookup_fate(struct id_lookup *t,
				     const struct scheduled_record *r)
{
	/* The id has stopped at that stage or earlier, or may still wait at one that cannot be read. */
	bool has_stopped[STAGES_MAX] = {false};
	struct id_outcome worst = {.fate = FATE_ARRIVED};

	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		const struct arrival_stage_finding *s = &t->out->stages[i];
		int parent = stage_parent(t->plan, i);
		bool is_behind = parent != FROM_REQUEST && has_stopped[parent];
		struct id_outcome here = {FATE_UNKNOWN, i, NULL};

		has_stopped[i] = is_behind || !t->is_read[i];
		if (s->is_emptied || lookup_excess(t, i, r->seq) >= 0 ||
		    (is_behind && worst.fate != FATE_ARRIVED))
			continue;
		if (t->is_drained && !has_stopped[i] && s->is_observed) {
			here.row = lookup_missing(t, r, i);
			here.fate = here.row->fate;
			has_stopped[i] = !request_may_be_purged(t, r, i);
		}
		if (here.fate == FATE_LOST)
			lookup_count_loss(t, r, i);
		t->out->stages[i].unlogged += here.fate == FATE_UNLOGGED;
		if (here.fate > worst.fate)
			worst = here;
	}
	return worst;
}

static void lookup_accepted(struct id_lookup *t, const struct scheduled_record *r)
{
	struct arrival_finding *a = t->out;
	struct id_outcome worst = lookup_fate(t, r);
	enum id_fate fate = worst.fate;

	a->tally.acked++;
	a->has_met_failing_database |= request_meets_failing_database(t->f, r);
	for (size_t i = 0; i < t->plan->n_arrives; i++)
		a->stages[i].found += lookup_excess(t, i, r->seq) >= 0;
	a->tally.found += fate <= FATE_SET_ASIDE;
	a->tally.unverified += fate > FATE_SET_ASIDE && fate < FATE_LOST;
	a->unlogged += fate == FATE_UNLOGGED;
	a->before_start += fate == FATE_BEFORE_START;
	a->behind_poison += fate == FATE_BEHIND_POISON;
	t->has_unclear_letters |= fate == FATE_MAYBE_SET_ASIDE;
	a->on_their_way += fate == FATE_ON_ITS_WAY;
	t->has_old_backlog |= fate == FATE_BEHIND_POISON &&
			      request_precedes_fault(t->f, r);
	if (fate == FATE_EXCUSED && !t->excuse) {
		t->excuse = worst.row;
		t->excused_stage = worst.stage;
	}
	a->set_aside += fate == FATE_SET_ASIDE;
	a->tally.lost += fate == FATE_LOST;
	lookup_note_letters(t, r->seq, fate);
}

void lookup_request(struct id_lookup *t, const struct scheduled_record *r)
{
	struct arrival_finding *a = t->out;
	bool is_found = false;

	for (size_t i = 0; i < t->plan->n_arrives; i++) {
		is_found = is_found || t->counts[r->seq][i] > 0;
		t->passed[i] += t->counts[r->seq][i];
	}
	a->tally.sent++;
	lookup_duplicates(t, r);
	if (r->outcome != OUTCOME_ACKED)
		lookup_dual_write(t, r);
	if (r->outcome == OUTCOME_ACKED) {
		lookup_accepted(t, r);
	} else if (r->outcome == OUTCOME_REJECTED) {
		a->tally.rejected++;
		a->tally.rejected_found += is_found;
	} else {
		a->tally.unknown++;
		a->tally.unknown_found += is_found;
		a->before_up += !is_found && !a->tally.acked &&
				findings_have_fault(t->f) &&
				r->sent_ns < t->f->first_fault_ns;
	}
}
