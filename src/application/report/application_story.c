#include "application/report/application_story.h"

#include "application/analyse/steps.h"
#include "runner/report/sections/whole_cluster.h"

/* A standstill begins with the last success, which may be so long before its fault. */
#define FAULT_WITHIN_NS (5 * NS_PER_S)

static struct message client_heading(const struct application_client *c)
{
	const struct captured_client *s = c->seen;

	if (!s || !s->library || strstr(c->name.en, s->library))
		return c->name;
	return MESSAGE(APP_WITH_LIBRARY, c->name, s->library);
}

static struct message client_topics(const struct captured_client *s)
{
	struct message m = MESSAGE_NONE;

	if (s->topics_written.len)
		m = MESSAGE(APP_WRITES, message_of_names(&s->topics_written));
	if (s->topics_read.len)
		message_append(&m, ", ",
			       MESSAGE(APP_READS, message_of_names(&s->topics_read)));
	return m;
}

/* Of a client that commits rarely, it is unknown whether it stopped before the first fault or after it. */
static struct message standstill_text(const struct findings *f, struct subject_outage o)
{
	struct message m = MESSAGE(APP_STOOD_STILL, message_duration(o.ns));
	int64_t at_ns = o.from_ns + ns_min(o.ns / 2, FAULT_WITHIN_NS);

	return at_ns < f->first_fault_ns && f->first_fault_ns < o.from_ns + o.ns
		       ? m
		       : message_in_phase(f, m, at_ns);
}

static struct message client_standstill(const struct findings *f, const struct subject *s)
{
	static const enum msg_id comebacks[] = {
		[COMEBACK_UNTESTED] = MSG_APP_UNTESTED,
		[COMEBACK_YES] = MSG_APP_CAME_BACK,
		[COMEBACK_UNKNOWN] = MSG_APP_RETURN_UNKNOWN,
		[COMEBACK_NO] = MSG_APP_DID_NOT_RETURN};
	struct subject_outage o = subject_longest_outage(f, s);
	bool is_seen = s->client->seen != NULL;
	struct message m = MESSAGE_NONE;

	if (o.ns)
		m = standstill_text(f, o);
	else if (s->comeback == COMEBACK_YES && is_seen &&
		 s->client->seen->first_success_ns != NEVER &&
		 !subject_outage_at(f, s, 0))
		return MESSAGE_PLAIN(APP_NO_PAUSE);
	if (is_seen || s->comeback != COMEBACK_UNTESTED)
		message_append(&m, ", ", message_make(comebacks[s->comeback], NULL));
	return m;
}

/* A count of 0 that was not observed is not given. */
static struct message client_count(const struct findings *f, const struct subject *s,
				   enum damage_kind kind)
{
	uint64_t n = subject_damaged(f, s, kind);

	if (!n && subject_doubt_code(f, s, kind))
		return subject_doubt(f, s, kind).text;
	if (kind == DAMAGE_LOST)
		return MESSAGE(APP_LOST, n);
	if (!s->tally.maybe_duplicated)
		return MESSAGE(APP_DOUBLED, n);
	return n ? MESSAGE(CAPTURED_TWICE_LEAST, n)
		 : MESSAGE(CAPTURED_TWICE_UNKNOWN, s->tally.maybe_duplicated);
}

static struct message client_counts(const struct findings *f, const struct subject *s)
{
	const struct tally *n = &s->tally;
	struct message m = s->client->seen->acks == USED_ACKS_0
				   ? MESSAGE(APP_UNACKNOWLEDGED, n->sent)
				   : MESSAGE(APP_ACKNOWLEDGED, n->acked);

	message_append(&m, ", ", client_count(f, s, DAMAGE_LOST));
	message_append(&m, ", ", client_count(f, s, DAMAGE_DUPLICATED));
	if (n->abandoned)
		message_append(&m, ", ", MESSAGE(APP_ABANDONED, n->abandoned));
	return m;
}

struct message sentence_client(const struct findings *f, const struct subject *s)
{
	const struct application_client *c = s->client;
	struct sentences parts = {0};

	if (c->seen)
		sentences_add(&parts, 0, client_topics(c->seen));
	sentences_add(&parts, 0, client_standstill(f, s));
	if (c->seen && c->seen->produces)
		sentences_add(&parts, 0, client_counts(f, s));
	if (!parts.len)
		return client_heading(c);
	return MESSAGE(APP_CLIENT, client_heading(c), sentences_join(parts));
}

static void story_add_problems(const struct application_client *c, struct sentences *all)
{
	for (size_t i = 0; i < c->n_problems; i++) {
		const struct client_problem *p = &c->problems[i];

		sentences_add(all, SENTENCE_DETAIL | (p->is_risk ? 0 : SENTENCE_BAD),
			      p->text);
	}
}

static void story_add_checklist(const struct application *a, struct sentences *all)
{
	struct message names[BUG_NOT_TRIED] = {MESSAGE_NONE, MESSAGE_NONE};

	for (size_t i = 0; i < a->n_checklist; i++)
		if (a->checklist[i].state != BUG_NOT_TRIED)
			message_append(&names[a->checklist[i].state], ", ",
				       a->checklist[i].name);
	if (names[BUG_FOUND].en)
		sentences_add(all, 0, MESSAGE(BUGS_FOUND, names[BUG_FOUND]));
	if (names[BUG_NOT_FOUND].en)
		sentences_add(all, 0, MESSAGE(BUGS_NOT_FOUND, names[BUG_NOT_FOUND]));
}

/* Each client, with the evidence of its problems as details. */
static struct sentences story_application(const struct findings *f,
					  UNUSED const struct verdicts *v,
					  UNUSED const struct subject *of,
					  UNUSED bool is_full)
{
	const struct application *a = subject_of_capture(f).application;
	struct sentences all = {0};

	if (!a || findings_idle_ns(f))
		return all;
	for (struct subject s = {0}; subject_next_client(f, &s);) {
		sentences_add(&all, 0, sentence_client(f, &s));
		story_add_problems(s.client, &all);
	}
	story_add_checklist(a, &all);
	return all;
}

static void section_application(const struct report *r)
{
	report_add(r, story_application(r->f, r->v, nullptr, true), STYLE_BAD);
	if (r->detail == DETAIL_FULL)
		section_accept(r);
}

/* ---- the last screen ---- */

static void entries_of_clients(const struct report *r)
{
	size_t n = 0;

	for (struct subject s = {}; subject_next_client(r->f, &s);) {
		struct message name = s.client->name, m = client_standstill(r->f, &s);

		report_add_entry(r, n++ ? "" : "clients",
				 m.en ? MESSAGE(APP_CLIENT, name, m) : name);
	}
}

static bool damage_is_loss_in(const struct findings *f, const struct damage *d,
			      size_t phase)
{
	if (d->kind != DAMAGE_LOST)
		return false;
	if (d->action >= 0)
		return f->actions[d->action].phase == (int)phase;
	return f->phases[phase].begun && d->from_ns < f->phases[phase].end_ns &&
	       d->to_ns >= f->phases[phase].begin_ns;
}

static bool phase_has_lost(const struct findings *f, size_t phase)
{
	bool has = false;

	for (struct subject s = {0}; subject_next(f, &s);) {
		const struct captured_client *c = s.client ? s.client->seen : NULL;

		for (size_t i = 0; s.ids && i < s.ids->n_groups; i++)
			has |= damage_is_loss_in(f, &s.ids->groups[i].damage, phase);
		for (size_t i = 0; c && i < c->n_damages; i++)
			has |= damage_is_loss_in(f, &c->damages[i].damage, phase);
	}
	return has;
}

static void entries_of_losses(const struct report *r)
{
	const struct plan *plan = &r->f->run->header.plan;
	struct message phases = MESSAGE_NONE;

	for (size_t i = 0; subject_of_capture(r->f).application && i < plan->n_phases;
	     i++)
		if (phase_has_lost(r->f, i))
			message_append(&phases, ", ",
				       message_textf("'%s'", plan->phases[i].name));
	report_add_entry(r, "lost in", phases);
}

SECTION_PART(SECTION_APPLICATION, .add = section_application, .tell = story_application,
	     .add_entries = entries_of_clients)
SECTION_PART(SECTION_COVERAGE, .add_entries = entries_of_losses)
