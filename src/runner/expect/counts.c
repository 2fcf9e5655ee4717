/*
 * counts.c - expectations about the records sent, compared with those read back, and about transactions, compared with
 * what read_committed shows.
 */
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/subjects/data_entries.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/accepted.h"
#include "runner/expect/evaluation.h"
#include "runner/expect/fields.h"

struct count_texts {
	enum msg_id expected, observed;
};

static const struct count_row {
	struct count_texts texts;
	size_t at; /* of the count in the tally, or in the finding of transactions */
	bool is_of_transactions;
} count_rows[ANOMALY_COUNT] = {
#define TEXTS(name)                           \
	{                                     \
		MSG_EXPECT_##name, MSG_##name \
	}
#define SENT(member)         offsetof(struct tally, member), false
#define TRANSACTIONS(member) offsetof(struct transactions_finding, member), true
	[ANOMALY_LOST] = {TEXTS(LOST), SENT(lost)},
	[ANOMALY_DUPLICATED] = {TEXTS(DUPLICATED), SENT(duplicated)},
	[ANOMALY_REORDERED] = {TEXTS(REORDERED), SENT(reordered)},
	[ANOMALY_UNACCOUNTED] = {TEXTS(UNACCOUNTED), SENT(unaccounted)},
	[ANOMALY_TORN_TRANSACTION] = {TEXTS(TORN), TRANSACTIONS(torn)},
	[ANOMALY_ABORTED_READ] = {TEXTS(ABORTED_VISIBLE), TRANSACTIONS(aborted_visible)},
	[ANOMALY_NOT_EXACTLY_ONCE] = {TEXTS(NOT_EXACTLY_ONCE), TRANSACTIONS(not_copied)},
};

static uint64_t count_at(const void *finding, size_t at)
{
	uint64_t v;

	memcpy(&v, (const char *)finding + at, sizeof(v));
	return v;
}

/* NULL: the expectation is about all. */
static const char *count_workload(const struct evaluation *j)
{
	return params_text(&j->x->params, "workload", NULL);
}

static enum damage_kind count_damage_kind(const struct count_row *row)
{
	return row->texts.observed == MSG_LOST ? DAMAGE_LOST : DAMAGE_DUPLICATED;
}

/* Of kchaos' own producers. */
struct count_totals {
	uint64_t value, all;
	struct doubt doubt;
};

static struct count_totals count_records(const struct evaluation *j,
					 const struct count_row *row)
{
	struct subject own = subject_of_producers(j->f, count_workload(j));
	struct doubt doubt = subject_doubt(j->f, &own, count_damage_kind(row));
	uint64_t removed = own.tally.expired + own.tally.compacted;
	bool needs_all = row->texts.observed == MSG_DUPLICATED ||
			 row->texts.observed == MSG_REORDERED;

	if (!doubt.code && removed && (needs_all || !own.tally.found))
		doubt = (struct doubt){CODE_HAD_NOTHING_TO_CHECK,
				       MESSAGE(REMOVED_UNSEEN, removed)};
	return (struct count_totals){count_at(&own.tally, row->at), own.tally.sent,
				     doubt};
}

static struct count_totals count_transactions(const struct evaluation *j,
					      const struct count_row *row)
{
	const char *name = count_workload(j);
	bool is_of_copies = row->texts.observed == MSG_NOT_EXACTLY_ONCE;
	struct count_totals sum = {0};
	uint64_t unverified = 0, aborted = 0;

	for (size_t i = 0; i < j->f->n_transactions; i++) {
		const struct transactions_finding *t = &j->f->transactions[i];

		if (name && strcmp(name, j->plan->workloads[t->workload].name) != 0)
			continue;
		sum.value += count_at(t, row->at) + (is_of_copies ? t->copied_again : 0);
		sum.all += is_of_copies ? t->copied + t->not_copied
					: t->committed + t->aborted + t->in_doubt;
		unverified += t->unverified;
		aborted += t->aborted;
	}
	if (sum.all == 0)
		sum.doubt = (struct doubt){CODE_NO_DEMAND, MESSAGE_PLAIN(NO_TRANSACTION)};
	else if (unverified)
		sum.doubt = (struct doubt){CODE_READ_BACK,
					   MESSAGE(UNVERIFIED_TRANSACTIONS, unverified)};
	else if (!j->f->settled)
		sum.doubt = (struct doubt){CODE_READ_BACK,
					   MESSAGE_PLAIN(READ_BACK_MISSING)};
	else if (row->texts.observed == MSG_ABORTED_VISIBLE && !aborted)
		sum.doubt = (struct doubt){CODE_HAD_NOTHING_TO_CHECK,
					   MESSAGE_PLAIN(NOTHING_ABORTED)};
	return sum;
}

/* If the cluster was removed during a phase, this also explains why the read-back failed. */
static struct caveat *removal_caveat(const struct evaluation *j)
{
	for (size_t i = 0; i < j->plan->n_phases; i++) {
		const struct phase_finding *p = &j->f->phases[i];

		if (p->end_fact && fact_id(p->end_fact) == FACT_CLUSTER_REMOVED)
			return caveat_new(CODE_PHASE_UNFINISHED,
					  MESSAGE(PHASE_WAS,
						  message_phase_name(&j->plan->phases[i]),
						  message_recorded(p->why)));
	}
	return NULL;
}

/* What all sources of an expectation have observed. */
struct count_observed {
	uint64_t value;
	struct message text;
	/* the first reason why the value may be larger; NULL: it is complete */
	struct caveat *caveat;
};

/* Takes the caveat. */
static void count_add_source(struct count_observed *all, struct message text,
			     struct caveat *caveat)
{
	message_append(&all->text, "; ", text);
	if (all->caveat)
		caveat_free(caveat);
	else
		all->caveat = caveat;
}

/* Of ids, or of the captured clients. */
static struct message count_of_subject(const struct findings *f, const struct subject *s,
				       enum damage_kind kind)
{
	bool is_lost = kind == DAMAGE_LOST;
	uint64_t n = subject_damaged(f, s, kind),
		 of = is_lost ? s->tally.acked
			      : s->tally.sent - (s->ids ? s->ids->before_up : 0);

	if (!is_lost && s->tally.duplicated > n)
		return MESSAGE(DUPLICATES_ALLOWED, s->tally.duplicated,
			       subject_name(f, s), n);
	if (s->source == SOURCE_IDS)
		return MESSAGE_OF(is_lost ? MSG_ARRIVAL_LOST_OF
					  : MSG_ARRIVAL_DUPLICATED_OF,
				  n, of, subject_name(f, s));
	if (is_lost && subject_lost_unacknowledged(s))
		return MESSAGE(CAPTURED_COUNT_OPEN, MESSAGE(LOST_AT_LEAST, n));
	if (!n && subject_doubt_code(f, s, kind) == CODE_NOT_CAPTURED)
		return MESSAGE(CAPTURED_COUNT_OPEN,
			       is_lost ? MESSAGE_PLAIN(CAPTURED_LOST_OPEN)
				       : MESSAGE_PLAIN(CAPTURED_TWICE_OPEN));
	if (!is_lost && !n && s->tally.maybe_duplicated)
		return MESSAGE(CAPTURED_COUNT_OPEN, MESSAGE(CAPTURED_TWICE_UNKNOWN,
							    s->tally.maybe_duplicated));
	return MESSAGE_OF(is_lost ? MSG_CAPTURED_LOST_OF : MSG_CAPTURED_TWICE_OF, n, of);
}

/* `lost` and `duplicated` are also about the subjects that are the user's. */
static void count_add_users(struct count_observed *all, const struct evaluation *j,
			    enum damage_kind kind)
{
	const struct application *a = subject_of_capture(j->f).application;

	/* In a scenario that does not wait for the application's start, this is only a warning. */
	if (kind == DAMAGE_LOST && a && a->buffered.en && !count_workload(j) &&
	    j->plan->tests_application)
		all->caveat = caveat_new(CODE_ACCEPTED_UNSEEN, a->buffered);
	all->value = findings_total(j->f, kind, count_workload(j));
	for (struct subject s = {0}; subject_next(j->f, &s);) {
		struct doubt d;

		if (s.source == SOURCE_NONE || s.source == SOURCE_LEDGER ||
		    !subject_is_named(j->f, &s, count_workload(j)))
			continue;
		d = subject_doubt(j->f, &s, kind);
		if (s.tally.sent || s.source == SOURCE_IDS || d.code == CODE_NOT_CAPTURED)
			count_add_source(all, count_of_subject(j->f, &s, kind),
					 d.code ? caveat_new(d.code, d.text) : NULL);
	}
}

static struct count_observed count_all_sources(const struct evaluation *j,
					       const struct count_row *row,
					       const struct count_totals *own)
{
	struct count_observed all = {.value = own->value};

	if (expect_is(j->x, EXPECT_OF_USERS_RECORDS))
		count_add_users(&all, j, count_damage_kind(row));
	if (!all.text.en ||
	    subject_of_producers(j->f, count_workload(j)).source != SOURCE_NONE) {
		struct caveat *caveat = removal_caveat(j);
		struct message values[] = {
			message_number(own->value), message_number(own->all),
			records_owner(j->f, SOURCE_BIT(SOURCE_LEDGER), count_workload(j)),
			MESSAGE_NONE};

		if (!caveat && own->doubt.code)
			caveat = caveat_new(own->doubt.code, own->doubt.text);
		count_add_source(&all, message_make(row->texts.observed, values), caveat);
	}
	if (!all.caveat)
		all.caveat = evaluation_scope_caveat(j);
	return all;
}

/* A record that was lost with its request counts as that request. */
static struct message count_lost_brief(const struct evaluation *j, uint64_t lost)
{
	uint64_t requests = 0, accepted = 0, acked = 0, unacknowledged = 0;
	const char *name = count_workload(j);
	const unsigned of_records = ~SOURCE_BIT(SOURCE_IDS);
	const unsigned damaged = findings_damaged_sources(j->f, DAMAGE_LOST) & of_records;
	struct message m;

	for (struct subject s = {0}; subject_next(j->f, &s);) {
		if (s.source == SOURCE_NONE ||
		    !subject_is_named(j->f, &s, count_workload(j)))
			continue;
		if (s.source == SOURCE_IDS) {
			requests += subject_damaged(j->f, &s, DAMAGE_LOST);
			accepted += s.tally.acked;
		} else {
			acked += s.tally.acked;
			unacknowledged += subject_lost_unacknowledged(&s);
		}
	}
	if (!requests && unacknowledged)
		return MESSAGE(FAILED_LEAST_LOST, lost,
			       records_owner(j->f, damaged, name));
	if (!requests && acked)
		return MESSAGE(FAILED_RECORDS_LOST, lost, acked,
			       records_owner(j->f, of_records, name));
	m = MESSAGE(FAILED_REQUESTS_LOST, requests, accepted);
	if (name)
		return MESSAGE(APP_CLIENT, name, m);
	return lost > requests ? MESSAGE(FAILED_OTHERS_LOST, m, lost - requests,
					 records_owner(j->f, damaged, NULL))
			       : m;
}

static struct message count_duplicated_brief(const struct evaluation *j, uint64_t n)
{
	unsigned sources = n ? findings_damaged_sources(j->f, DAMAGE_DUPLICATED)
			     : ALL_SOURCES;

	return MESSAGE(FAILED_DUPLICATED, n,
		       records_owner(j->f, sources, count_workload(j)));
}

/* The offsets of the user's topics show losses that no other source has. */
static void count_add_entries(const struct evaluation *j, struct measured_value *r,
			      bool has_others)
{
	struct message text = entries_text(j->f, ANOMALY_LOST);

	if (!has_others)
		r->brief = MESSAGE_NONE;
	if (!findings_have_records(j->f))
		r->observed = MESSAGE_NONE;
	message_append(&r->brief, "; ", text);
	message_append(&r->observed, "; ", text);
}

/* No finding is about the records of kchaos' own producers. */
static bool count_is_accepted(const struct evaluation *j, const struct count_row *row,
			      const struct count_totals *own)
{
	return expect_is(j->x, EXPECT_OF_USERS_RECORDS) && !own->value &&
	       findings_accept_damage(j->f, count_damage_kind(row));
}

/* A count that was observed is certain: a caveat only means that there may be more. But the rows of the last records are
 * missing after an interrupted run, so these are unaccounted for. */
static void count_check_limit(struct evaluation *j, const struct count_row *row,
			      const struct count_totals *s, const char *limit,
			      bool at_most)
{
	struct count_observed sum = count_all_sources(j, row, s);
	uint64_t allowed = (uint64_t)evaluation_num(j, limit);
	uint64_t users = entries_judged_by(j->f, j->x).worst
				 ? entries_count(j->f, ANOMALY_LOST)
				 : 0;
	bool is_reached = at_most ? sum.value + users > allowed
				  : sum.value + users >= allowed;
	struct measured_value r = {.value = (double)(sum.value + users),
				   .limit = (double)allowed,
				   .at_most = at_most,
				   .observed = sum.text};

	if (at_most && is_reached && !users && count_is_accepted(j, row, s)) {
		evaluation_accept(j, &r);
		is_reached = false;
	}
	if (row->texts.observed == MSG_LOST)
		r.brief = count_lost_brief(j, sum.value);
	if (row->texts.observed == MSG_DUPLICATED)
		r.brief = count_duplicated_brief(j, sum.value);
	if (users)
		count_add_entries(j, &r, sum.value > 0);
	if (row->texts.observed == MSG_UNACCOUNTED && !j->f->run->ended && s->value)
		r.caveat = caveat_new(CODE_PHASE_UNFINISHED,
				      MESSAGE_PLAIN(LAST_RECORDS_MISSING));
	else if (!is_reached || (s->all == 0 && sum.value == s->value && !users))
		r.caveat = sum.caveat;
	if (r.caveat != sum.caveat)
		caveat_free(sum.caveat);
	evaluation_add(j, &r);
}

struct message evaluation_count_expected(const struct evaluation *j, enum msg_id sentence)
{
	const char *name = count_workload(j);

	return MESSAGE_OF(sentence, evaluation_limits(j, evaluation_count),
			  name ? MESSAGE(ABOUT, name) : message_text(""));
}

struct caveat *evaluation_unrecorded_offsets_caveat(const struct evaluation *j)
{
	const struct workload_plan *own = plan_workload(
		j->plan, params_text(&j->x->params, "workload", ""));

	for (size_t i = 0; i < j->plan->n_workloads; i++) {
		const struct workload_plan *w = &j->plan->workloads[i];

		if (workload_is_perf(w) && (!own || strcmp(own->topic, w->topic) == 0))
			return caveat_new(CODE_NOT_MEASURED,
					  MESSAGE(OFFSETS_NOT_RECORDED, w->name));
	}
	return NULL;
}

static void evaluate_count(struct evaluation *j, struct message *expected)
{
	const struct count_row *row = &count_rows[expect_counts(j->x)];
	struct count_totals s = row->is_of_transactions ? count_transactions(j, row)
							: count_records(j, row);

	*expected = evaluation_count_expected(j, row->texts.expected);
	if (evaluation_has(j, "at_most"))
		count_check_limit(j, row, &s, "at_most", true);
	if (evaluation_has(j, "at_least"))
		count_check_limit(j, row, &s, "at_least", false);
	if (expect_counts(j->x) == ANOMALY_LOST)
		evaluation_leave_out_stranded(j);
}

static const struct field count_fields[] = {
	FIELD_COUNT_LIMITS,
	FIELD_COUNTED_WORKLOAD,
	FIELD_END,
};

static const struct expect_row lost_expectation = {
	.name = "lost",
	.order = 160,
	.traits = EXPECT_OWN_SCOPE | EXPECT_ANY_LOAD | EXPECT_OF_USERS_RECORDS,
	.counts = ANOMALY_LOST,
	.harm = HARM_LOSS,
	.bound = BOUND_COUNT,
	.help = "acknowledged records that are missing in the cluster",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "lost: 0",
	.advice = SEARCH_LOSSES,
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(lost_expectation)

static const struct expect_row duplicated_expectation = {
	.name = "duplicated",
	.order = 170,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_USERS_RECORDS,
	.counts = ANOMALY_DUPLICATED,
	.harm = HARM_RECORDS,
	.bound = BOUND_COUNT,
	.help = "additional copies of records",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "duplicated: {workload: checkout, at_most: 0}",
	.advice = SEARCH_RETRIES,
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(duplicated_expectation)

static const struct expect_row reordered_expectation = {
	.name = "reordered",
	.order = 180,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_REORDERED,
	.harm = HARM_RECORDS,
	.bound = BOUND_COUNT,
	.help = "records stored after a record that their producer sent later to the same partition",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "reordered: 0",
	.advice = SEARCH_RETRIES,
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(reordered_expectation)

static const struct expect_row unaccounted_expectation = {
	.name = "unaccounted",
	.order = 190,
	.traits = EXPECT_OWN_SCOPE,
	.counts = ANOMALY_UNACCOUNTED,
	.harm = HARM_RECORDS,
	.bound = BOUND_COUNT,
	.help = "records for which kchaos recorded no outcome, not even `unknown`",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "unaccounted: 0",
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(unaccounted_expectation)

static const struct expect_row torn_transactions_expectation = {
	.name = "torn_transactions",
	.order = 200,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_TRANSACTIONS,
	.counts = ANOMALY_TORN_TRANSACTION,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "committed transactions that lack records, and those with an unknown outcome that are partly stored",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "torn_transactions: 0",
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(torn_transactions_expectation)

static const struct expect_row aborted_visible_expectation = {
	.name = "aborted_visible",
	.order = 210,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_TRANSACTIONS,
	.counts = ANOMALY_ABORTED_READ,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "records of aborted transactions that consumers with read_committed can read",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "aborted_visible: 0",
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(aborted_visible_expectation)

static const struct expect_row not_exactly_once_expectation = {
	.name = "not_exactly_once",
	.order = 220,
	.traits = EXPECT_OWN_SCOPE | EXPECT_OF_TRANSACTIONS,
	.counts = ANOMALY_NOT_EXACTLY_ONCE,
	.harm = HARM_INTEGRITY,
	.bound = BOUND_COUNT,
	.help = "records that workloads with `from` did not copy, or copied more than once",
	.scope = EXPECT_IN_RUN,
	.fields = count_fields,
	.shorthand = "at_most",
	.some_of = EXPECT_LIMITS,
	.example = "not_exactly_once: 0",
	.evaluate = evaluate_count,
};
EXPECT_REGISTER(not_exactly_once_expectation)
