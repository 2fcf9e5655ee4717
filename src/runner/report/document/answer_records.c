/* answer_records.c - answers about the records, their replicas, and the expectations. */
#include "runner/report/document/answers.h"

#include "runner/analyse/subjects/data_entries.h"
#include "runner/report/sections/records_story.h"

/* ---- sent and stored ---- */

static void story_add_lost(struct sentences *list, const char *who,
			   const struct subject *s)
{
	if (s->tally.acked == 0)
		sentences_add(list, 0, MESSAGE(LOST_NO_ACKS, who));
	else if (s->tally.lost)
		sentences_add(list, 0,
			      MESSAGE(LOST_SOME, who, s->tally.lost, s->tally.acked));
	else if (!s->tally.unverified)
		sentences_add(list, 0, MESSAGE(LOST_NONE, who, s->tally.acked));
	if (s->tally.unverified)
		sentences_add(list, 0,
			      MESSAGE(LOST_NOBODY_KNOWS, who, s->tally.acked,
				      s->tally.unverified));
}

/* Of the largest loss of a producer. */
static void story_add_loss_cause(struct sentences *list, const struct findings *f,
				 const struct subject *s)
{
	const struct loss *largest = NULL;

	for (const struct loss *l = NULL; (l = subject_next_loss(f, s, l));)
		if (!largest || l->damage.records > largest->damage.records)
			largest = l;
	if (largest)
		sentences_add(list, 0,
			      MESSAGE(WHY_CAUSE, sentence_loss_cause(f, largest)));
}

struct sentences story_reconciliation(const struct findings *f, const struct subject *s,
				      bool all)
{
	const char *who = f->run->header.plan.workloads[s->workload].name;
	struct sentences list = {0}, wrong = all ? story_wrong_records(f, s) : list;

	story_add_lost(&list, who, s);
	for (size_t i = 0; i < wrong.len; i++)
		sentences_add(&list, wrong.at[i].flags, wrong.at[i].text);
	sentences_release(&wrong);
	if (!all)
		story_add_loss_cause(&list, f, s);
	if (!all && s->tally.rejected_found)
		sentences_add(
			&list, 0,
			MESSAGE(STORY_WHY, who,
				MESSAGE(RECORDS_CONTRADICTION, s->tally.rejected_found)));
	if (s->tally.unaccounted)
		sentences_add(&list, 0,
			      MESSAGE(R_UNACCOUNTED, who, s->tally.unaccounted));
	if (s->tally.duplicated)
		sentences_add(&list, 0, MESSAGE(DOUBLED_SOME, s->tally.duplicated, who));
	else if (all && f->settled)
		sentences_add(&list, 0, MESSAGE(DOUBLED_NONE, who));
	if (s->tally.reordered)
		sentences_add(&list, 0, MESSAGE(REORDERED_SOME, s->tally.reordered, who));
	else if (all && f->settled)
		sentences_add(&list, 0, MESSAGE(REORDERED_NONE, who));
	return list;
}

static enum verdict replicas_verdict(const struct replicas_finding *r)
{
	return r->differ              ? VERDICT_FAIL
	       : r->len && !r->unread ? VERDICT_PASS
				      : VERDICT_INCONCLUSIVE;
}

bool question_means_subject(const struct writer *w, const struct answer_query *q,
			    const struct subject *s)
{
	if (s->source == SOURCE_CAPTURE)
		return question_means_capture(w, q);
	return s->source != SOURCE_NONE &&
	       question_means(w, q, ANSWER_RECONCILIATION, s->workload);
}

bool question_is_of_load_test(const struct writer *w, const struct answer_query *q)
{
	size_t n = 0, load_tests = 0;

	for (struct subject s = {0}; subject_next_of(w->f, SOURCE_LEDGER, &s);)
		if (question_means_subject(w, q, &s)) {
			n++;
			load_tests += w->f->workloads[s.workload].perf != NULL;
		}
	return n && n == load_tests && !question_means_all(w, q, ANSWER_RECONCILIATION);
}

static struct message own_clients_text(const struct message_list *all)
{
	return MESSAGE(OWNER_KCHAOS_NAMED, message_list_and(all), name_form(all->len));
}

struct message question_owner(struct writer *w, const struct answer_query *q)
{
	struct message_list meant = {0};
	bool is_own = true;

	if (!question_has_answer(q, ANSWER_RECONCILIATION) ||
	    question_means_all(w, q, ANSWER_RECONCILIATION))
		return records_owner(w->f, ALL_SOURCES, NULL);
	for (struct subject s = {0}; subject_next(w->f, &s);)
		if (question_means_subject(w, q, &s)) {
			message_list_add(&meant, w_client(w, s.workload));
			is_own &= s.source == SOURCE_LEDGER;
		}
	return is_own ? own_clients_text(&meant) : message_list_and(&meant);
}

bool question_means_lost_data(const struct writer *w, const struct answer_query *q)
{
	return entries_count(w->f, ANOMALY_LOST) &&
	       (!question_has_answer(q, ANSWER_RECONCILIATION) ||
		question_means_all(w, q, ANSWER_RECONCILIATION));
}

enum verdict records_verdict(const struct writer *w, const struct answer_query *q,
			     bool strict)
{
	bool of_replicas = !strict && question_has_answer(q, ANSWER_REPLICAS);
	bool of_records = question_has_answer(q, ANSWER_RECONCILIATION);
	bool counts_records = of_records || !of_replicas;
	size_t n[VERDICT_INCONCLUSIVE + 1] = {0};

	for (struct subject s = {0}; counts_records && subject_next(w->f, &s);)
		if (s.source != SOURCE_NONE &&
		    (!of_records || question_means_subject(w, q, &s)))
			n[subject_verdict(w->f, &s, strict)]++;
	n[VERDICT_FAIL] += counts_records && question_means_lost_data(w, q);
	if (of_replicas)
		n[replicas_verdict(&w->f->replicas)]++;
	return n[VERDICT_FAIL]                               ? VERDICT_FAIL
	       : n[VERDICT_INCONCLUSIVE] || !n[VERDICT_PASS] ? VERDICT_INCONCLUSIVE
							     : VERDICT_PASS;
}

static void records_write_table(struct writer *w, const struct answer_query *q)
{
	HEAD(w, MSG_T_CLIENT, MSG_T_PRODUCED, MSG_T_ACKED, MSG_T_LOST, MSG_T_UNVERIFIED,
	     MSG_T_DUPLICATED, MSG_T_REORDERED);
	for (struct subject s = {0}; subject_next_of(w->f, SOURCE_LEDGER, &s);)
		if (question_means(w, q, ANSWER_RECONCILIATION, s.workload))
			w_table_row(
				w, VALUES(w_client(w, s.workload), s.tally.sent,
					  s.tally.acked,
					  story_verified_count(w->f, s.tally.lost),
					  s.tally.unverified,
					  story_verified_count(w->f, s.tally.duplicated),
					  story_verified_count(w->f, s.tally.reordered)));
}

static void answer_users_records(struct writer *w, const struct answer_query *q)
{
	for (struct subject s = {0}; subject_next(w->f, &s);)
		if (!s.ledger && question_means_subject(w, q, &s))
			w_say_all(w, section_tell(s.ids ? SECTION_IDS : SECTION_CAPTURE,
						  w->f, &w->loaded->v, &s, false));
}

bool question_names_owner(struct writer *w, const struct answer_query *q,
			  struct message owner)
{
	return w_first_time(w, "owner %p %s", (const void *)q->question, owner.en);
}

static void records_say_intact(struct writer *w, const struct answer_query *q,
			       uint64_t acked, struct message owner)
{
	w_say(w, w->is_verbose || !q->question || question_names_owner(w, q, owner)
			 ? WORDED(w, MSG_R_INTACT, acked, owner)
			 : MESSAGE(B_ITS_INTACT, acked));
}

void answer_reconciliation(struct writer *w, const struct answer_query *q)
{
	struct message_list intact = {0};
	size_t n_asked = 0;
	uint64_t acked = 0;

	if (question_means_lost_data(w, q))
		w_say_all(w, sentences_of(MESSAGE(DATA_SHOW_LOSS,
						  entries_text(w->f, ANOMALY_LOST))));
	for (struct subject s = {0}; subject_next(w->f, &s);) {
		const struct transactions_finding *x;

		if (!s.ledger || !question_means_subject(w, q, &s))
			continue;
		n_asked++;
		if (subject_verdict(w->f, &s, true) == VERDICT_PASS) {
			message_list_add(&intact, w_client(w, s.workload));
			acked += s.tally.acked;
		} else {
			w_say_all(w, story_reconciliation(w->f, &s, false));
			if (s.tally.lost)
				(void)w_first_time(w, "cause of a loss");
		}
		x = findings_transactions(w->f, s.workload);
		if (x)
			w_say_all(w, sentences_of(sentence_transactions(w->f, x)));
	}
	if (intact.len)
		records_say_intact(w, q, acked, own_clients_text(&intact));
	answer_users_records(w, q);
	if (q->question && !question_is_of_load_test(w, q))
		programs_say_totals(w);
	if (n_asked && w->is_verbose)
		records_write_table(w, q);
}

/* Those that differ are listed below the sentence. */
void answer_replicas(struct writer *w, UNUSED const struct answer_query *q)
{
	SCOPED(sentences_release) struct sentences all = story_replicas(w->f);

	if (!w->is_verbose && replicas_verdict(&w->f->replicas) == VERDICT_PASS)
		w_say(w, MESSAGE(B_REPLICAS_SAME, w->f->replicas.len));
	else
		w_say_all(w, sentences_of(all.at[0].text));
	for (size_t i = 1; i < all.len && i <= NAMES_SHOWN; i++)
		w_sentence(w, all.at[i].text);
}

/* ---- expectations ---- */

static bool is_asked(const struct answer_query *q, int phase)
{
	for (size_t i = 0; i < q->n_phases; i++)
		if (phase == (int)q->phase[i])
			return true;
	return q->is_whole;
}

void answer_expectations(struct writer *w, const struct answer_query *q)
{
	const struct verdicts *v = &w->loaded->v;
	size_t n = 0, held = 0;

	for (const struct expect_result *j = v->expect_result;
	     v->len && j < v->expect_result + v->len; j++) {
		if (!is_asked(q, j->expect->phase))
			continue;
		n++;
		held += j->verdict == VERDICT_PASS && !j->is_accepted;
		w_item(w, MESSAGE(A_EXPECT_ROW, message_code(j->expect->text),
				  j->is_accepted ? MESSAGE_PLAIN(ACCEPTED_TITLE)
						 : sentence_verdict(j->verdict),
				  j->observed));
	}
	w_say(w, MESSAGE_OF(n ? MSG_A_EXPECT : MSG_A_EXPECT_NONE, held, n));
}
