/*
 * counts.c - expectations about the records sent, compared with those read back, and about transactions, compared with
 * what read_committed shows.
 */
#include "analyse/application/arrivals.h"
#include "analyse/application/total.h"
#include "analyse/capture/captured_clients.h"
#include "analyse/findings/phase_name.h"
#include "expect/evaluation.h"

struct count_texts {
	enum msg_id expected, observed;
};

static const struct count_row {
	const char *kind;
	struct count_texts texts;
	size_t at; /* of the count in the finding */
	bool is_of_transactions;
} count_rows[] = {
#define TEXTS(name)                           \
	{                                     \
		MSG_EXPECT_##name, MSG_##name \
	}
#define SENT(member)         offsetof(struct reconciliation, member), false
#define TRANSACTIONS(member) offsetof(struct transactions_finding, member), true
	{"lost", TEXTS(LOST), SENT(tally.lost)},
	{"duplicated", TEXTS(DUPLICATED), SENT(tally.duplicated)},
	{"reordered", TEXTS(REORDERED), SENT(reordered)},
	{"unaccounted", TEXTS(UNACCOUNTED), SENT(unaccounted)},
	{"torn_transactions", TEXTS(TORN), TRANSACTIONS(torn)},
	{"aborted_visible", TEXTS(ABORTED_VISIBLE), TRANSACTIONS(aborted_visible)},
	{"not_exactly_once", TEXTS(NOT_EXACTLY_ONCE), TRANSACTIONS(not_copied)},
};

struct count_totals {
	uint64_t value, all, unverified, acked;
};

static const struct count_row *count_row_of(const struct evaluation *j)
{
	size_t i = 0;

	while (strcmp(count_rows[i].kind, j->x->kind) != 0)
		i++; /* the table of families has no other */
	return &count_rows[i];
}

static uint64_t count_at(const void *finding, size_t at)
{
	uint64_t v;

	memcpy(&v, (const char *)finding + at, sizeof(v));
	return v;
}

/* Is the expectation about this workload, or about all? */
static bool count_is_of(const struct evaluation *j, size_t workload)
{
	const char *name = params_text(&j->x->params, "workload", NULL);

	return !name || strcmp(name, j->plan->workloads[workload].name) == 0;
}

static struct count_totals count_sum(const struct evaluation *j,
				     const struct count_row *row)
{
	bool is_of_copies = row->texts.observed == MSG_NOT_EXACTLY_ONCE;
	struct count_totals sum = {0};

	for (size_t i = 0; !row->is_of_transactions && i < j->f->n_reconciliations; i++) {
		const struct reconciliation *s = &j->f->reconciliations[i];

		if (!count_is_of(j, s->workload))
			continue;
		sum.value += count_at(s, row->at);
		sum.all += s->tally.sent;
		sum.acked += s->tally.acked;
		sum.unverified += s->tally.unverified;
	}
	for (size_t i = 0; row->is_of_transactions && i < j->f->n_transactions; i++) {
		const struct transactions_finding *t = &j->f->transactions[i];

		if (!count_is_of(j, t->workload))
			continue;
		sum.value += count_at(t, row->at) + (is_of_copies ? t->copied_again : 0);
		sum.all += is_of_copies ? t->copied + t->not_copied
					: t->committed + t->aborted + t->in_doubt;
		sum.unverified += t->unverified;
	}
	return sum;
}

/* If the cluster was removed during a phase, this also explains why the read-back failed. */
static struct caveat *removal_caveat(const struct evaluation *j)
{
	for (size_t i = 0; i < j->plan->n_phases; i++) {
		const struct phase_finding *p = &j->f->phases[i];

		/* "interrupted: the cluster was removed from outside" */
		if (p->ended_by == PHASE_END_INTERRUPTED && strchr(p->why, ':'))
			return caveat_new(CODE_PHASE_UNFINISHED,
					  MESSAGE(PHASE_WAS,
						  message_phase_name(&j->plan->phases[i]),
						  message_recorded(p->why)));
	}
	return NULL;
}

/* Why the count may be larger than observed; NULL: it is complete. */
static struct caveat *count_find_caveat(const struct evaluation *j,
					const struct count_row *row,
					const struct count_totals *s)
{
	struct caveat *removal = removal_caveat(j);
	struct message n;

	if (removal)
		return removal;
	if (s->all == 0)
		return caveat_new(CODE_NO_DEMAND,
				  row->is_of_transactions
					  ? MESSAGE_PLAIN(NO_TRANSACTION)
					  : MESSAGE_PLAIN(NO_RECORD_PRODUCED));
	if (row->texts.observed == MSG_LOST && s->acked == 0)
		return caveat_new(CODE_NO_DEMAND, MESSAGE_PLAIN(NONE_ACKNOWLEDGED));
	n = message_number(s->unverified);
	if (s->unverified)
		return caveat_new(CODE_READ_BACK,
				  row->is_of_transactions
					  ? MESSAGE(UNVERIFIED_TRANSACTIONS, n)
					  : MESSAGE(UNVERIFIED, n));
	message_release(&n);
	if (!j->f->settled)
		return caveat_new(CODE_READ_BACK, MESSAGE_PLAIN(READ_BACK_MISSING));
	return evaluation_scope_caveat(j);
}

/* What all sources of an expectation have observed. */
struct count_observed {
	uint64_t value;
	struct message text;
	/* the first reason why the value may be larger; NULL: it is complete */
	struct caveat *caveat;
};

/* Takes the text and the caveat. */
static void count_add_source(struct count_observed *all, struct message text,
			     struct caveat *caveat)
{
	message_append(&all->text, "; ", text);
	if (all->caveat)
		caveat_free(caveat);
	else
		all->caveat = caveat;
}

static void count_add_ids(struct count_observed *all, const struct evaluation *j,
			  bool is_lost)
{
	for (size_t i = 0; i < j->f->n_arrivals; i++) {
		const struct arrival_finding *a = &j->f->arrivals[i];
		const struct tally *t = &a->tally;
		const char *name = j->plan->workloads[a->workload].name;

		if (count_is_of(j, a->workload))
			count_add_source(all,
					 is_lost ? MESSAGE(ARRIVAL_LOST_OF,
							   message_number(t->lost),
							   message_number(t->acked),
							   message_text(name))
						 : MESSAGE(ARRIVAL_DUPLICATED_OF,
							   message_number(t->duplicated),
							   message_number(t->sent),
							   message_text(name)),
					 a->doubt.en ? caveat_new(a->doubt_code,
								  message_copy(&a->doubt))
						     : NULL);
	}
}

/* A complete capture without a write has nothing to add. */
static void count_add_capture(struct count_observed *all, const struct findings *f,
			      bool is_lost)
{
	const struct tally *t = &f->capture->total;
	const struct message *doubt = is_lost ? &f->capture->lost_doubt
					      : &f->capture->duplicated_doubt;
	uint64_t n = is_lost ? t->lost : capture_lasting_duplicates(f);
	struct caveat *caveat = NULL;
	struct message text;

	if (!t->sent && !doubt->en)
		return;
	if (doubt->en && !n)
		text = MESSAGE(CAPTURED_COUNT_OPEN,
			       is_lost ? MESSAGE_PLAIN(CAPTURED_LOST_OPEN)
				       : MESSAGE_PLAIN(CAPTURED_TWICE_OPEN));
	else if (is_lost)
		text = MESSAGE(CAPTURED_LOST_OF, message_number(n),
			       message_number(t->acked));
	else
		text = MESSAGE(CAPTURED_TWICE_OF, message_number(n),
			       message_number(t->sent));
	if (doubt->en)
		caveat = caveat_new(CODE_NOT_CAPTURED, message_copy(doubt));
	else if (is_lost && !t->acked)
		caveat = caveat_new(CODE_NO_DEMAND, MESSAGE_PLAIN(NONE_ACKNOWLEDGED));
	count_add_source(all, text, caveat);
}

static bool count_has_producer(const struct evaluation *j)
{
	for (size_t i = 0; i < j->f->n_reconciliations; i++)
		if (count_is_of(j, j->f->reconciliations[i].workload))
			return true;
	return false;
}

/* `lost` and `duplicated` are also about ids and captured clients. */
static struct count_observed count_all_sources(const struct evaluation *j,
					       const struct count_row *row,
					       const struct count_totals *own)
{
	const char *name = params_text(&j->x->params, "workload", NULL);
	bool is_lost = row->texts.observed == MSG_LOST;
	struct count_observed all = {.value = own->value};

	if (is_lost || row->texts.observed == MSG_DUPLICATED) {
		all.value = findings_total(
			j->f, is_lost ? DAMAGE_LOST : DAMAGE_DUPLICATED, name);
		count_add_ids(&all, j, is_lost);
		if (j->f->capture && !name)
			count_add_capture(&all, j->f, is_lost);
	}
	if (!all.text.en || count_has_producer(j))
		count_add_source(
			&all,
			message_make(row->texts.observed,
				     (struct message[]){message_number(own->value),
							message_number(own->all),
							MESSAGE_NONE}),
			count_find_caveat(j, row, own));
	else if (!all.caveat)
		all.caveat = evaluation_scope_caveat(j);
	return all;
}

/* A count that was observed is certain: a caveat only means that there may be more. But the rows of the last records are
 * missing after an interrupted run, so these are unaccounted for. */
static void count_check_limit(struct evaluation *j, const struct count_row *row,
			      const struct count_totals *s, const char *limit,
			      bool at_most)
{
	struct count_observed sum = count_all_sources(j, row, s);
	uint64_t allowed = (uint64_t)evaluation_num(j, limit);
	bool is_reached = at_most ? sum.value > allowed : sum.value >= allowed;
	struct measured_value r = {.value = (double)sum.value,
				   .limit = (double)allowed,
				   .at_most = at_most,
				   .observed = sum.text};

	if (row->texts.observed == MSG_UNACCOUNTED && !j->f->run->ended && s->value)
		r.caveat = caveat_new(CODE_PHASE_UNFINISHED,
				      MESSAGE_PLAIN(LAST_RECORDS_MISSING));
	else if (!is_reached || (s->all == 0 && sum.value == s->value))
		r.caveat = sum.caveat;
	if (r.caveat != sum.caveat)
		caveat_free(sum.caveat);
	evaluation_add(j, &r);
}

void evaluate_count(struct evaluation *j, struct message *expected)
{
	const char *name = params_text(&j->x->params, "workload", NULL);
	const struct count_row *row = count_row_of(j);
	struct count_totals s = count_sum(j, row);

	*expected = message_make(
		row->texts.expected,
		(struct message[]){evaluation_limits(j, evaluation_count),
				   name ? MESSAGE(ABOUT, message_text(name))
					: message_text(""),
				   {NULL, NULL, MSG_COUNT}});
	if (evaluation_has(j, "at_most"))
		count_check_limit(j, row, &s, "at_most", true);
	if (evaluation_has(j, "at_least"))
		count_check_limit(j, row, &s, "at_least", false);
}
