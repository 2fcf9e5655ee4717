/* total.c - the counts of records: of each subject with its doubts, and joined over all of them. */
#include "runner/analyse/subjects/subject.h"

static uint64_t client_damage_at_stages(const struct findings *f,
					const struct captured_client *c,
					enum damage_kind kind, unsigned places)
{
	uint64_t records = 0;

	for (size_t i = 0; !c->is_unjudged && i < c->n_damages; i++)
		if (client_damage_is(c, &c->damages[i], kind) &&
		    topic_stage_places(&f->run->header.plan, c->damages[i].topic) &
			    places)
			records += c->damages[i].damage.records;
	return records;
}

uint64_t client_allowed_duplicates(const struct findings *f,
				   const struct captured_client *c)
{
	if (client_may_send_again(f, c) && !c->is_unjudged)
		return c->records.duplicated;
	return client_damage_at_stages(f, c, DAMAGE_DUPLICATED, STAGE_ON_THE_WAY);
}

uint64_t subject_lost_unacknowledged(const struct subject *s)
{
	uint64_t records = 0;

	for (size_t i = 0; s->source == SOURCE_CAPTURE && i < s->capture->n_clients; i++)
		if (!s->capture->clients[i].is_unjudged &&
		    s->capture->clients[i].acks == USED_ACKS_0)
			records += s->capture->clients[i].records.abandoned;
	return records;
}

uint64_t subject_damaged(const struct findings *f, const struct subject *s,
			 enum damage_kind kind)
{
	uint64_t records = s->tally.duplicated - (s->ids ? s->ids->redelivered : 0);

	if (kind == DAMAGE_LOST)
		return s->tally.lost + subject_lost_unacknowledged(s);
	for (size_t i = 0; s->source == SOURCE_CAPTURE && i < f->capture->n_clients; i++)
		records -= client_allowed_duplicates(f, &f->capture->clients[i]);
	return records;
}

/* In a topic in which ids are followed, a record and an id are taken for the same thing. */
static uint64_t capture_damage_at_stages(const struct findings *f, enum damage_kind kind)
{
	unsigned places = kind == DAMAGE_LOST ? STAGE_ON_THE_WAY | STAGE_LAST
					      : STAGE_LAST;
	uint64_t records = 0;

	for (size_t i = 0; i < f->capture->n_clients; i++)
		records += client_damage_at_stages(f, &f->capture->clients[i], kind,
						   places);
	return records;
}

const struct loss *subject_next_loss(const struct findings *f, const struct subject *s,
				     const struct loss *after)
{
	for (size_t i = after ? (size_t)(after - f->losses) + 1 : 0; i < f->n_losses; i++)
		if (!s || f->losses[i].workload == s->workload)
			return &f->losses[i];
	return NULL;
}

/* The records that lost requests had in topics, beyond one each. */
static uint64_t ids_lost_further_copies(const struct findings *f)
{
	uint64_t n = 0;

	for (size_t i = 0; i < f->n_arrivals; i++) {
		const struct arrival_finding *ids = &f->arrivals[i];
		const struct workload_plan *w =
			&f->run->header.plan.workloads[ids->workload];
		uint64_t records = 0;

		for (size_t k = 0; ids->stages && k < w->n_arrives; k++)
			records += w->arrives[k].kind == STAGE_TOPIC
					   ? ids->stages[k].lost_copies
					   : 0;
		n += records > ids->tally.lost ? records - ids->tally.lost : 0;
	}
	return n;
}

uint64_t findings_total(const struct findings *f, enum damage_kind kind,
			const char *workload)
{
	uint64_t of[SOURCE_CAPTURE + 1] = {0}, both, most;

	for (struct subject s = {0}; subject_next(f, &s);)
		if (subject_is_named(f, &s, workload))
			of[s.source] += subject_damaged(f, &s, kind);
	both = of[SOURCE_CAPTURE] ? capture_damage_at_stages(f, kind) : 0;
	most = of[SOURCE_IDS] + (kind == DAMAGE_LOST ? ids_lost_further_copies(f) : 0);
	both = both < most ? both : most;
	return of[SOURCE_LEDGER] + of[SOURCE_IDS] +
	       (of[SOURCE_CAPTURE] > both ? of[SOURCE_CAPTURE] - both : 0);
}

/* ---- doubts ---- */

static struct doubt ledger_doubt(const struct findings *f, const struct tally *t,
				 enum damage_kind kind)
{
	if (!t->sent)
		return (struct doubt){CODE_NO_DEMAND, MESSAGE_PLAIN(NO_RECORD_PRODUCED)};
	if (kind == DAMAGE_LOST && !t->acked)
		return (struct doubt){CODE_NO_DEMAND, MESSAGE_PLAIN(NONE_ACKNOWLEDGED)};
	if (t->unverified)
		return (struct doubt){CODE_READ_BACK, MESSAGE(UNVERIFIED, t->unverified)};
	if (!f->settled)
		return (struct doubt){CODE_READ_BACK, MESSAGE_PLAIN(READ_BACK_MISSING)};
	return (struct doubt){0};
}

bool findings_leave_tls_to_ids(const struct findings *f)
{
	bool has_tls = false;

	if (!f->capture || f->capture->n_unobserved || !f->n_arrivals)
		return false;
	for (size_t i = 0; i < f->capture->n_clients; i++) {
		const struct captured_client *c = &f->capture->clients[i];

		if (c->is_unjudged || !(c->is_lost_open || c->is_duplicated_open))
			continue;
		if (c->n_unobserved != 1 || c->unobserved[0].id != MSG_UNSEEN_TLS)
			return false;
		has_tls = true;
	}
	return has_tls;
}

static struct doubt capture_doubt(const struct capture_findings *all,
				  enum damage_kind kind)
{
	const struct message *why = kind == DAMAGE_LOST ? &all->lost_doubt
							: &all->duplicated_doubt;

	if (why->en)
		return (struct doubt){CODE_NOT_CAPTURED, *why};
	if (kind == DAMAGE_LOST && !all->total.acked)
		return (struct doubt){CODE_NO_DEMAND, MESSAGE_PLAIN(NONE_ACKNOWLEDGED)};
	return (struct doubt){0};
}

/* The capture's findings have the reason. */
static struct doubt client_doubt(const struct captured_client *seen,
				 enum damage_kind kind)
{
	if (seen &&
	    !(kind == DAMAGE_LOST ? seen->is_lost_open : seen->is_duplicated_open))
		return (struct doubt){0};
	return (struct doubt){CODE_NOT_CAPTURED,
			      kind == DAMAGE_LOST ? MESSAGE_PLAIN(APP_LOSS_OPEN)
						  : MESSAGE_PLAIN(APP_DOUBLES_OPEN)};
}

struct doubt subject_doubt(const struct findings *f, const struct subject *s,
			   enum damage_kind kind)
{
	if (s->source == SOURCE_CAPTURE && findings_leave_tls_to_ids(f))
		return (struct doubt){0};
	if (s->source == SOURCE_CAPTURE)
		return capture_doubt(f->capture, kind);
	if (s->client)
		return client_doubt(s->client->seen, kind);
	if (s->source != SOURCE_IDS)
		return ledger_doubt(f, &s->tally, kind);
	if (!s->ids->doubt.en)
		return (struct doubt){0};
	return (struct doubt){s->ids->doubt_code, s->ids->doubt};
}

enum code subject_doubt_code(const struct findings *f, const struct subject *s,
			     enum damage_kind kind)
{
	struct doubt d = subject_doubt(f, s, kind);

	return d.code;
}

struct doubt findings_total_doubt(const struct findings *f, enum damage_kind kind)
{
	struct subject uncounted = {0};
	bool any_complete = false;

	for (struct subject s = {0}; subject_next(f, &s);) {
		enum code code;

		if (s.source == SOURCE_NONE)
			continue;
		code = subject_doubt_code(f, &s, kind);
		if (code == CODE_NONE)
			any_complete = true;
		else if (code == CODE_NO_DEMAND)
			uncounted = s;
		else
			return subject_doubt(f, &s, kind);
	}
	if (any_complete)
		return (struct doubt){0};
	return subject_doubt(f, &uncounted, kind);
}

bool findings_have_source(const struct findings *f, enum record_source source)
{
	struct subject s = {0};

	return subject_next_of(f, source, &s);
}

bool findings_have_users_records(const struct findings *f)
{
	return findings_have_source(f, SOURCE_IDS) ||
	       findings_have_source(f, SOURCE_CAPTURE);
}

bool findings_have_records(const struct findings *f)
{
	return findings_have_source(f, SOURCE_LEDGER) || findings_have_users_records(f);
}

/* ---- whose records ---- */

struct message records_owner(const struct findings *f, unsigned sources,
			     const char *workload)
{
	unsigned present = 0;
	struct message users;

	if (workload)
		return message_text(workload);
	for (enum record_source s = SOURCE_LEDGER; s <= SOURCE_CAPTURE; s++)
		present |= findings_have_source(f, s) ? SOURCE_BIT(s) & sources : 0;
	if (!(present & ~SOURCE_BIT(SOURCE_LEDGER)))
		return MESSAGE_PLAIN(OWNER_KCHAOS);
	users = present & SOURCE_BIT(SOURCE_IDS) ? MESSAGE_PLAIN(OWNER_APPLICATION)
						 : MESSAGE_PLAIN(OWNER_CAPTURED);
	return present & SOURCE_BIT(SOURCE_LEDGER)
		       ? MESSAGE(ADVICE_AND, MESSAGE_PLAIN(OWNER_KCHAOS), users)
		       : users;
}

unsigned findings_damaged_sources(const struct findings *f, enum damage_kind kind)
{
	unsigned sources = 0;

	for (struct subject s = {0}; subject_next(f, &s);)
		if (s.source != SOURCE_NONE && subject_damaged(f, &s, kind))
			sources |= SOURCE_BIT(s.source);
	return sources;
}
