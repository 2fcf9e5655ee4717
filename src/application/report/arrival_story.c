/* arrival_story.c - the section about what became of the ids of requests. */
#include "application/analyse/steps.h"
#include "base/mem.h"
#include "model/plan/request_id.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/report/sections/section_list.h"

enum { ARRIVAL_GROUPS_BRIEF = 2, ARRIVAL_GROUPS_FULL = 40 };

static const struct workload_plan *arrival_plan(const struct findings *f,
						const struct arrival_finding *a)
{
	return &f->run->header.plan.workloads[a->workload];
}

/* "users: 212 requests accepted, 153 lost, 0 duplicated; 3 refused, of which 1 arrived". Zeros that were not observed
 * are left out. */
static struct message arrival_summary(const struct findings *f, const struct subject *s)
{
	const struct tally *n = &s->tally;
	struct message m = MESSAGE(ARRIVAL_ACCEPTED, subject_name(f, s), n->acked);
	bool is_known = !subject_doubt_code(f, s, DAMAGE_LOST);

	if (is_known || n->lost)
		message_append(&m, ", ", MESSAGE(ARRIVAL_LOST, n->lost));
	if (is_known || n->duplicated)
		message_append(&m, ", ", MESSAGE(ARRIVAL_DUPLICATED, n->duplicated));
	if (s->ids->set_aside)
		message_append(&m, ", ",
			       MESSAGE(ARRIVAL_SET_ASIDE, s->ids->set_aside,
				       message_of_names(&s->ids->dead_letter_topics)));
	if (n->unverified)
		message_append(&m, ", ", MESSAGE(ARRIVAL_UNVERIFIED, n->unverified));
	if (n->rejected && (is_known || n->rejected_found))
		message_append(&m, "; ",
			       MESSAGE(ARRIVAL_REFUSED, n->rejected, n->rejected_found));
	if (n->unknown > s->ids->before_up && (is_known || n->unknown_found))
		message_append(&m, "; ",
			       MESSAGE(ARRIVAL_UNKNOWN, n->unknown - s->ids->before_up,
				       n->unknown_found));
	return m;
}

/* ---- groups ---- */

static struct message arrival_group_defect(const struct workload_plan *w,
					   const struct arrival_finding *a,
					   const struct arrival_group *g)
{
	struct message n = message_number(g->damage.records),
		       stage = arrival_stage_name(w, g->stage);
	int parent = stage_parent(w, g->stage);

	if (g->damage.kind == DAMAGE_DUPLICATED)
		return MESSAGE(ARRIVAL_DOUBLED, n, stage);
	if (parent == FROM_REQUEST || !a->stages[parent].is_observed)
		return MESSAGE(ARRIVAL_NEVER_REACHED, n, stage);
	return MESSAGE(ARRIVAL_VANISHED, n, arrival_stage_name(w, (size_t)parent), stage);
}

/* "22 never reached topic orders: sent from +10.01 s to +19.20 s; fault of that time: kill kafka1 at +10.00 s" */
static struct message arrival_group_text(const struct findings *f,
					 const struct arrival_finding *a,
					 const struct arrival_group *g)
{
	struct message m = arrival_group_defect(arrival_plan(f, a), a, g), fault;
	struct message from = message_at(g->damage.from_ns - f->begin_ns);

	m = g->damage.from_ns == g->damage.to_ns
		    ? MESSAGE(ARRIVAL_SENT_AT, m, from)
		    : MESSAGE(ARRIVAL_SENT_BETWEEN, m, from,
			      message_at(g->damage.to_ns - f->begin_ns));
	if (g->damage.action < 0)
		return MESSAGE(ARRIVAL_NO_FAULT, m);
	fault = message_in_phase(f, sentence_action_at(f, &f->actions[g->damage.action]),
				 f->actions[g->damage.action].requested_ns);
	return g->is_during ? MESSAGE(ARRIVAL_DURING, m, fault)
			    : MESSAGE(NEAREST_FAULT, m, fault);
}

/* Is it one of the `most` largest ones with its defect? */
static bool arrival_group_is_shown(const struct arrival_finding *a, size_t i, size_t most)
{
	const struct arrival_group *g = &a->groups[i];
	size_t before = 0;

	for (size_t k = 0; k < a->n_groups; k++) {
		const struct arrival_group *other = &a->groups[k];

		before += other->damage.kind == g->damage.kind &&
			  (other->damage.records > g->damage.records ||
			   (other->damage.records == g->damage.records && k < i));
	}
	return before < most;
}

static void story_add_groups(struct sentences *all, const struct findings *f,
			     const struct arrival_finding *a, enum damage_kind kind,
			     bool is_full)
{
	size_t most = is_full ? ARRIVAL_GROUPS_FULL : ARRIVAL_GROUPS_BRIEF;
	struct id_series ids = {arrival_plan(f, a)->id_form, f->run->header.run_id,
				a->workload, 0};
	uint64_t left_out = 0;

	for (size_t i = 0; i < a->n_groups; i++) {
		const struct arrival_group *g = &a->groups[i];
		char id[REQUEST_ID_MAX];
		struct message m;

		if (g->damage.kind != kind)
			continue;
		if (!arrival_group_is_shown(a, i, most)) {
			left_out += g->damage.records;
			continue;
		}
		m = arrival_group_text(f, a, g);
		if (is_full)
			m = MESSAGE(ARRIVAL_EXAMPLE, m,
				    request_id_write(id, &ids, g->first_seq));
		sentences_add(all, SENTENCE_DETAIL, m);
	}
	if (left_out)
		sentences_add(all, SENTENCE_DETAIL,
			      kind == DAMAGE_LOST
				      ? MESSAGE(ARRIVAL_MORE_LOST, left_out)
				      : MESSAGE(ARRIVAL_MORE_DUPLICATED, left_out));
}

/* ---- stages ---- */

static void story_add_stages(struct sentences *all, const struct workload_plan *w,
			     const struct arrival_finding *a)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (a->stages[i].is_observed && w->arrives[i].kind == STAGE_LOG)
			sentences_add(all, SENTENCE_DETAIL,
				      MESSAGE(ARRIVAL_LOGGED, arrival_stage_name(w, i),
					      a->stages[i].found, a->tally.acked));
		else if (a->stages[i].is_observed)
			sentences_add(all, SENTENCE_DETAIL,
				      MESSAGE(ARRIVAL_STAGE, arrival_stage_name(w, i),
					      a->stages[i].found, a->tally.acked,
					      a->stages[i].duplicated));
}

/* More likely than an application that doubles everything: an output with the id in two columns. */
static struct message arrival_times_hint(const struct workload_plan *w,
					 const struct arrival_finding *a)
{
	size_t last = w->n_arrives - 1;
	const struct arrival_stage_finding *s = &a->stages[last];

	if (s->found < 2 || s->least_times <= s->most_due)
		return MESSAGE_NONE;
	return MESSAGE(ARRIVAL_ALL_REPEATED, arrival_stage_name(w, last), s->least_times);
}

/* ---- all ---- */

static void story_add_unjudged(struct sentences *all, const struct findings *f,
			       const struct subject *s)
{
	const struct arrival_finding *a = s->ids;

	if (a->jumped_letters.set_aside)
		sentences_add(
			all, SENTENCE_DETAIL,
			MESSAGE(ARRIVAL_LETTERS_JUMP, a->usual_letters.set_aside,
				a->usual_letters.accepted, a->jumped_letters.set_aside,
				a->jumped_letters.accepted,
				message_phase_name(
					&f->run->header.plan
						 .phases[a->jumped_letters.phase])));
	if (a->before_start)
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(ARRIVAL_BEFORE_START, a->before_start));
	if (a->behind_poison)
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(ARRIVAL_BEHIND_POISON, a->behind_poison));
	sentences_add(all, SENTENCE_DETAIL, arrival_times_hint(arrival_plan(f, a), a));
	sentences_add(all, SENTENCE_DETAIL, subject_doubt(f, s, DAMAGE_LOST).text);
}

static void story_add_arrival(struct sentences *all, const struct findings *f,
			      const struct subject *s, bool is_full)
{
	const struct arrival_finding *a = s->ids;

	sentences_add(all, subject_verdict(f, s, true) == VERDICT_PASS ? 0 : SENTENCE_BAD,
		      arrival_summary(f, s));
	if (is_full)
		story_add_stages(all, arrival_plan(f, a), a);
	story_add_groups(all, f, a, DAMAGE_LOST, is_full);
	story_add_groups(all, f, a, DAMAGE_DUPLICATED, is_full);
	story_add_unjudged(all, f, s);
}

/* A summary for each workload. Its details are the largest groups, or each stage and group, and what was not observed. */
static struct sentences story_arrivals(const struct findings *f,
				       UNUSED const struct verdicts *v,
				       const struct subject *of, bool is_full)
{
	struct sentences all = {};

	if (of)
		story_add_arrival(&all, f, of, is_full);
	for (struct subject s = {};
	     !of && !f->cluster_too_small && subject_next_of(f, SOURCE_IDS, &s);)
		story_add_arrival(&all, f, &s, is_full);
	return all;
}

/* Without groups. After a failure the verdict has the counts of the damage, so they are left out. */
static struct sentences story_arrivals_brief(const struct report *r)
{
	struct sentences all = {};

	for (struct subject s = {};
	     !r->f->cluster_too_small && subject_next_of(r->f, SOURCE_IDS, &s);) {
		if (r->v->overall != VERDICT_FAIL || !(s.tally.lost + s.tally.duplicated))
			sentences_add(&all, 0, arrival_summary(r->f, &s));
		story_add_unjudged(&all, r->f, &s);
	}
	return all;
}

static void section_ids(const struct report *r)
{
	struct sentences all = report_is_check_screen(r)
				       ? story_arrivals_brief(r)
				       : story_arrivals(r->f, r->v, nullptr,
							r->detail == DETAIL_FULL);
	size_t n = 0;

	for (size_t i = 0; i < all.len; i++)
		if (!(all.at[i].flags & SENTENCE_DETAIL) ||
		    !summary_states(r->v, all.at[i].text.en))
			all.at[n++] = all.at[i];
	all.len = n;
	report_add(r, all, STYLE_BAD);
}

static void entries_of_paths(const struct report *r)
{
	for (struct subject s = {}; subject_next_of(r->f, SOURCE_IDS, &s);) {
		SCOPED(text_free) char *path = path_text(arrival_plan(r->f, s.ids));

		if (*path)
			report_add_entry(r, "path", message_text(path));
	}
}

SECTION_PART(SECTION_IDS, .add = section_ids, .tell = story_arrivals,
	     .add_entries = entries_of_paths)
