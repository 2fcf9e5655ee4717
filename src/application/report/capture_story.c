/* capture_story.c - the section about the clients that the capture has seen. A count that was not observed is never given as 0. */
#include "application/analyse/steps.h"
#include "model/kafka/kafka_error.h"
#include "runner/report/sections/section_list.h"

/* results.json has all. */
enum { CLIENTS_SHOWN = 30, ERRORS_SHOWN = 6, DAMAGES_SHOWN = 8 };

/* ---- records ---- */

static struct message captured_duplicates_text(const struct tally *n, bool is_open)
{
	if (!is_open && !n->maybe_duplicated)
		return MESSAGE(CAPTURED_TWICE, n->duplicated);
	if (n->duplicated)
		return MESSAGE(CAPTURED_TWICE_LEAST, n->duplicated);
	return is_open ? MESSAGE_PLAIN(CAPTURED_TWICE_OPEN)
		       : MESSAGE(CAPTURED_TWICE_UNKNOWN, n->maybe_duplicated);
}

static struct message captured_records_text(const struct tally *n, bool is_lost_open,
					    bool is_duplicated_open)
{
	struct message lost = !is_lost_open ? MESSAGE(CAPTURED_LOST, n->lost)
			      : n->lost     ? MESSAGE(CAPTURED_LOST_LEAST, n->lost)
					    : MESSAGE_PLAIN(CAPTURED_LOST_OPEN);

	return MESSAGE(CAPTURED_RECORDS, n->acked, lost,
		       captured_duplicates_text(n, is_duplicated_open));
}

static struct message captured_time(const struct findings *f, int64_t at_ns)
{
	return message_at(at_ns - f->begin_ns);
}

static struct message captured_with_fault(const struct findings *f, struct message text,
					  int action)
{
	return action < 0 ? text
			  : MESSAGE(CAPTURED_WITH, text,
				    sentence_action_at(f, &f->actions[action]));
}

static struct message client_damage_text(const struct findings *f,
					 const struct client_damage *d)
{
	static const enum msg_id ids[] = {
		[DAMAGE_LOST] = MSG_CAPTURED_DAMAGE_LOST,
		[DAMAGE_DUPLICATED] = MSG_CAPTURED_DAMAGE_TWICE,
		[DAMAGE_ABANDONED] = MSG_CAPTURED_DAMAGE_ABANDONED};
	struct message values[] = {message_number(d->damage.records),
				   message_text(d->topic),
				   captured_time(f, d->damage.from_ns), MESSAGE_NONE};

	return captured_with_fault(f, message_make(ids[d->damage.kind], values),
				   d->damage.action);
}

/* ---- a client ---- */

static void story_add_detail(struct sentences *all, bool is_bad, struct message text)
{
	sentences_add(all, SENTENCE_DETAIL | (is_bad ? SENTENCE_BAD : 0), text);
}

static struct message client_headline(const struct findings *f,
				      const struct captured_client *c)
{
	struct message line = c->name;

	if (c->is_library_inferred)
		message_append(&line, ": ",
			       MESSAGE(CAPTURED_LIBRARY_INFERRED, c->library));
	else if (c->library)
		message_append(
			&line, ": ",
			message_textf("%s %s", c->library,
				      c->library_version ? c->library_version : ""));
	else
		message_append(&line, ": ", MESSAGE_PLAIN(CAPTURED_LIBRARY_UNKNOWN));
	if (c->client_id && c->connections[0].is_start_seen)
		message_append(&line, "; ",
			       MESSAGE(CAPTURED_FIRST_NODE,
				       sentence_node(f, c->connections[0].node)));
	return line;
}

static struct message client_pause_text(const struct findings *f,
					const struct client_pause *p)
{
	struct message text = MESSAGE(
		CAPTURED_PAUSE, message_duration(p->outage.to_ns - p->outage.from_ns),
		captured_time(f, p->outage.from_ns));

	text = captured_with_fault(
		f, p->outage.open ? MESSAGE(CAPTURED_PAUSE_OPEN, text) : text,
		p->outage.action);
	return !p->outage.may_be_idle ? text : MESSAGE(CAPTURED_PAUSE_IDLE, text);
}

/* Of its writes, or of its fetches. What was seen in part may only seem to pause. */
static void story_add_service(struct sentences *all, const struct findings *f,
			      const struct captured_client *c, bool is_of_fetches)
{
	const struct client_pause *longest = NULL;
	const struct client_return *last = NULL;

	if (c->is_partly_seen)
		return;
	for (size_t i = 0; i < c->n_pauses; i++) {
		const struct client_pause *p = &c->pauses[i];

		if (p->is_of_fetches == is_of_fetches &&
		    (!longest || p->outage.to_ns - p->outage.from_ns >
					 longest->outage.to_ns - longest->outage.from_ns))
			longest = p;
	}
	for (size_t i = 0; i < c->n_returns && (!last || last->back_ns != NEVER); i++)
		if (c->returns[i].is_of_fetches == is_of_fetches)
			last = &c->returns[i];
	if (longest || last)
		story_add_detail(all, false,
				 longest ? client_pause_text(f, longest)
					 : MESSAGE_PLAIN(CAPTURED_NO_PAUSE));
	if (!last)
		return;
	if (last->back_ns != NEVER)
		story_add_detail(all, false, MESSAGE_PLAIN(CAPTURED_BACK));
	else if (captured_client_comeback(f, c) == COMEBACK_NO)
		story_add_detail(
			all, true,
			MESSAGE(CAPTURED_NOT_BACK,
				sentence_action_at(f, &f->actions[last->action])));
	else
		story_add_detail(
			all, false,
			MESSAGE(CAPTURED_BACK_UNKNOWN,
				sentence_action_at(f, &f->actions[last->action])));
}

static struct message client_acks_text(unsigned acks)
{
	static const char *const names[] = {"0", "1", "all"};
	struct message text = MESSAGE_NONE;

	for (unsigned bit = 0; bit < ARRAY_LEN(names); bit++)
		if (acks & 1U << bit)
			message_append(&text, "/", message_text(names[bit]));
	return text;
}

static void story_add_writes(struct sentences *all, const struct findings *f,
			     const struct captured_client *c)
{
	const struct tally *n = &c->records;

	story_add_detail(
		all, false,
		MESSAGE(CAPTURED_WRITES, message_of_names(&c->topics_written),
			client_acks_text(c->acks),
			c->is_transactional ? MESSAGE_PLAIN(CAPTURED_TRANSACTIONAL)
			: c->is_idempotent  ? MESSAGE_PLAIN(CAPTURED_IDEMPOTENT)
					    : MESSAGE_PLAIN(CAPTURED_NOT_IDEMPOTENT)));
	story_add_detail(
		all, n->lost || n->duplicated,
		captured_records_text(n, c->is_lost_open, c->is_duplicated_open));
	for (size_t i = 0; i < c->n_damages && i < DAMAGES_SHOWN; i++)
		story_add_detail(all, true, client_damage_text(f, &c->damages[i]));
	if (c->n_damages > DAMAGES_SHOWN)
		story_add_detail(all, false,
				 MESSAGE(CAPTURED_MORE, c->n_damages - DAMAGES_SHOWN));
	if (n->unknown_found)
		story_add_detail(all, false,
				 MESSAGE(CAPTURED_UNACKNOWLEDGED, n->unknown_found));
	if (c->rewritten)
		story_add_detail(all, false, MESSAGE(CAPTURED_REWRITTEN, c->rewritten));
	story_add_service(all, f, c, false);
}

static struct message client_group_text(const struct client_group *g)
{
	struct message values[] = {message_text(g->name), message_number(g->joins),
				   message_number(g->commits), MESSAGE_NONE};
	struct message text = message_make(g->is_share_group ? MSG_CAPTURED_SHARE_GROUP
							     : MSG_CAPTURED_GROUP,
					   values);

	return g->session_timeout_ms < 0
		       ? text
		       : MESSAGE(CAPTURED_SESSION, text,
				 message_duration(g->session_timeout_ms * NS_PER_MS));
}

static struct message client_errors_text(const struct captured_client *c)
{
	struct message list = MESSAGE_NONE;

	for (size_t i = 0; i < c->n_errors && i < ERRORS_SHOWN; i++)
		message_append(&list, ", ",
			       message_textf("%s x%llu (%s)",
					     kafka_error_name(c->errors[i].code),
					     (unsigned long long)c->errors[i].count,
					     c->errors[i].request));
	if (c->n_errors > ERRORS_SHOWN)
		message_append(&list, ", ",
			       MESSAGE(CAPTURED_MORE, c->n_errors - ERRORS_SHOWN));
	return c->n_errors ? MESSAGE(CAPTURED_ERRORS, list) : list;
}

static void story_add_client(struct sentences *all, const struct findings *f,
			     const struct captured_client *c)
{
	sentences_add(all, 0, client_headline(f, c));
	if (c->acks)
		story_add_writes(all, f, c);
	if (c->topics_read.len) {
		story_add_detail(all, false,
				 MESSAGE(CAPTURED_READS,
					 message_of_names(&c->topics_read), c->fetched));
		story_add_service(all, f, c, true);
	}
	if ((c->fetches || c->acks > USED_ACKS_0) && c->first_success_ns == NEVER &&
	    !c->is_partly_seen)
		story_add_detail(all, true, MESSAGE_PLAIN(CAPTURED_NEVER_SERVED));
	for (size_t i = 0; i < c->n_groups && i < NAMES_SHOWN; i++)
		story_add_detail(all, false, client_group_text(&c->groups[i]));
	story_add_detail(all, false, client_errors_text(c));
	for (size_t i = 0; i < c->n_unobserved; i++)
		story_add_detail(all, true,
				 MESSAGE(CAPTURED_UNOBSERVED, c->unobserved[i]));
}

/* ---- all clients ---- */

static bool capture_is_open(const struct findings *f, const struct subject *all,
			    enum damage_kind kind)
{
	return subject_doubt_code(f, all, kind) == CODE_NOT_CAPTURED;
}

static struct sentences story_of_total(const struct findings *f,
				       const struct subject *all)
{
	struct sentences story = {0};
	size_t n = 0;

	for (size_t i = 0; i < all->capture->n_clients; i++)
		n += !all->capture->clients[i].is_unjudged;
	if (!n && all->capture->n_unobserved) {
		sentences_add(&story, SENTENCE_BAD, MESSAGE_PLAIN(CAPTURED_NOT_RECORDED));
		return story;
	}
	if (all->source == SOURCE_NONE)
		return sentences_of(
			n ? MESSAGE(CAPTURED_TOTAL, n, MESSAGE_PLAIN(CAPTURED_NO_WRITES))
			  : MESSAGE_PLAIN(CAPTURED_NONE));
	sentences_add(&story,
		      subject_verdict(f, all, true) == VERDICT_PASS ? 0 : SENTENCE_BAD,
		      MESSAGE(CAPTURED_TOTAL, n,
			      captured_records_text(
				      &all->tally, capture_is_open(f, all, DAMAGE_LOST),
				      capture_is_open(f, all, DAMAGE_DUPLICATED))));
	return story;
}

static void story_add_unobserved(struct sentences *story, const struct verdicts *v,
				 struct message why)
{
	if (!summary_states(v, why.en))
		story_add_detail(story, true, MESSAGE(CAPTURED_UNOBSERVED, why));
}

/* 0 comes first, so that many idle clients do not hide one with damage. */
static int client_rank(const struct captured_client *c)
{
	return c->n_damages || c->n_unobserved ? 0 : c->produces || c->fetches ? 1 : 2;
}

static void story_add_clients(struct sentences *story, const struct findings *f,
			      const struct capture_findings *all)
{
	size_t shown = 0;

	for (int rank = 0; rank <= 2; rank++)
		for (size_t i = 0; i < all->n_clients; i++)
			if (client_rank(&all->clients[i]) == rank &&
			    shown++ < CLIENTS_SHOWN)
				story_add_client(story, f, &all->clients[i]);
	if (shown > CLIENTS_SHOWN)
		sentences_add(story, 0, MESSAGE(CAPTURED_MORE, shown - CLIENTS_SHOWN));
}

/* The total, and the first reason why that may not be all; or each reason and each client. A gap that `v` states is left out. */
static struct sentences story_capture(const struct findings *f, const struct verdicts *v,
				      UNUSED const struct subject *of, bool is_full)
{
	struct subject all = subject_of_capture(f);

	if (!all.capture)
		return (struct sentences){};
	struct sentences story = story_of_total(f, &all);
	enum damage_kind kind = capture_is_open(f, &all, DAMAGE_LOST) ? DAMAGE_LOST
								      : DAMAGE_DUPLICATED;

	if (is_full) {
		for (size_t i = 0; i < all.capture->n_unobserved; i++)
			story_add_unobserved(&story, v, all.capture->unobserved[i]);
		story_add_clients(&story, f, all.capture);
	} else if (capture_is_open(f, &all, kind)) {
		story_add_unobserved(&story, v, subject_doubt(f, &all, kind).text);
	}
	return story;
}

static void section_capture(const struct report *r)
{
	struct subject all = subject_of_capture(r->f);

	if (!all.capture || (r->detail == DETAIL_SCREEN && r->f->cluster_too_small))
		return;
	if (report_is_check_screen(r) &&
	    (r->v->overall == VERDICT_FAIL || findings_have_source(r->f, SOURCE_IDS)))
		return;
	if (r->detail == DETAIL_FULL)
		report_add_phrase(r, MSG_CAPTURED_HELP);
	report_add(r, story_capture(r->f, r->v, nullptr, r->detail == DETAIL_FULL),
		   subject_verdict(r->f, &all, true) == VERDICT_FAIL ? STYLE_BAD
								     : STYLE_WARNING);
}

SECTION_PART(SECTION_CAPTURE, .add = section_capture, .tell = story_capture)
