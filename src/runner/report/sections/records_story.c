#include "runner/report/sections/records_story.h"

#include "base/format.h"
#include "runner/analyse/common/active_faults.h"
#include "runner/analyse/coverage/coverage.h"

#include <inttypes.h>

/* ---- sent and stored ---- */

static bool count_is_verified(const struct findings *f, uint64_t n)
{
	return n || !f->ended_early;
}

struct message story_verified_count(const struct findings *f, uint64_t n)
{
	return count_is_verified(f, n) ? message_number(n) : message_text("?");
}

static const char *verified_count_text(const struct findings *f, uint64_t n,
				       const char *text)
{
	return count_is_verified(f, n) ? text : "?";
}

/* The same for a table. */
#define VERIFIED_TEXT(f, n) verified_count_text(f, n, COUNT_TEXT(n))

struct table records_table(const struct findings *f, enum lang lang)
{
	static const enum msg_id titles[] = {
		MSG_T_WORKLOAD,   MSG_T_PRODUCED,  MSG_T_ACKED,      MSG_T_REJECTED,
		MSG_T_UNKNOWN,    MSG_T_WRITTEN,   MSG_T_LOST,       MSG_T_UNVERIFIED,
		MSG_T_DUPLICATED, MSG_T_REORDERED, MSG_T_UNACCOUNTED};
	struct table t = {.align = "lrrrrrrrrrr"};

	for (size_t i = 0; i < ARRAY_LEN(titles); i++)
		TABLE_ADD(&t, phrase_template(titles[i], lang));
	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);)
		TABLE_ADD(&t, f->run->header.plan.workloads[s.workload].name,
			  COUNT_TEXT(s.tally.sent), COUNT_TEXT(s.tally.acked),
			  COUNT_TEXT(s.tally.rejected), COUNT_TEXT(s.tally.unknown),
			  VERIFIED_TEXT(f, s.tally.unknown_found),
			  VERIFIED_TEXT(f, s.tally.lost), COUNT_TEXT(s.tally.unverified),
			  VERIFIED_TEXT(f, s.tally.duplicated),
			  VERIFIED_TEXT(f, s.tally.reordered),
			  COUNT_TEXT(s.tally.unaccounted));
	return t;
}

struct sentences story_record_counts(const struct findings *f, const struct subject *s)
{
	struct sentences all = sentences_of(MESSAGE(RECORDS_SUM, subject_name(f, s),
						    s->tally.sent, s->tally.acked,
						    s->tally.rejected, s->tally.unknown));

	sentences_add(&all, SENTENCE_DETAIL | (s->tally.lost ? SENTENCE_BAD : 0),
		      MESSAGE(RECORDS_DEFECTS, story_verified_count(f, s->tally.lost),
			      story_verified_count(f, s->tally.duplicated),
			      story_verified_count(f, s->tally.reordered),
			      s->tally.unverified, s->tally.unaccounted));
	if (s->tally.overwritten)
		sentences_add(&all, SENTENCE_DETAIL | SENTENCE_BAD,
			      MESSAGE(INCONSISTENT_OFFSETS, s->tally.overwritten));
	if (s->tally.expired || s->tally.compacted)
		sentences_add(
			&all, SENTENCE_DETAIL,
			MESSAGE(RECORDS_REMOVED, s->tally.expired, s->tally.compacted));
	if (s->tally.unknown_found)
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(RECORDS_WRITTEN, s->tally.unknown_found));
	return all;
}

struct message sentence_loss(const struct findings *f, const struct loss *l)
{
	const struct workload_plan *w = &f->run->header.plan.workloads[l->workload];
	struct message from = message_at(l->damage.from_ns - f->begin_ns);
	struct message to = message_at(l->damage.to_ns - f->begin_ns), when,
		       where = MESSAGE_NONE;

	if (strcmp(from.en, to.en) == 0) {
		when = MESSAGE(LOSS_AT, from);
	} else {
		when = MESSAGE(LOSS_BETWEEN, from, to);
	}
	for (size_t i = 0; i < l->partitions.len && i < NAMES_SHOWN; i++)
		message_append(&where, ", ",
			       findings_target(f, l->workload, l->partitions.id[i]));
	if (l->partitions.len > NAMES_SHOWN)
		where = MESSAGE(STORY_MORE, where, l->partitions.len - NAMES_SHOWN);
	/* Its partitions are known only of the first lost records. */
	if (f->workloads[l->workload].perf)
		where = message_text(w->topic);
	return MESSAGE(LOSS, w->name, acks_name(w->acks), l->damage.records, where, when);
}

static struct message sentence_new_leader(const struct findings *f, const struct loss *l,
					  enum msg_id id)
{
	struct message old = sentence_node(f, l->old_leader);

	if (l->damage.action >= 0)
		old = MESSAGE(NODE_AFTER_ACTION, old, f->actions[l->damage.action].kind,
			      message_at(f->actions[l->damage.action].requested_ns -
					 f->begin_ns));
	return MESSAGE_OF(id, sentence_node(f, l->new_leader),
			  findings_target(f, l->workload, l->partitions.id[0]), old,
			  message_at(l->cause_ns - f->begin_ns));
}

struct message sentence_loss_cause(const struct findings *f, const struct loss *l)
{
	const char *topic = f->run->header.plan.workloads[l->workload].topic;
	struct message m, active;

	switch (l->cause) {
	case LOSS_DAMAGED_LOG:
		return MESSAGE(LOSS_DAMAGED,
			       sentence_action_at(f, &f->actions[l->damage.action]),
			       sentence_node(f, l->new_leader),
			       findings_target(f, l->workload, l->partitions.id[0]));
	case LOSS_TOPIC_DELETED:
		return MESSAGE(
			EXIT_AT,
			MESSAGE_OF(changes_topic_went_with_metadata(&f->changes, topic)
					   ? MSG_TOPIC_VANISHED
					   : MSG_TOPIC_DELETED,
				   topic),
			message_at(l->cause_ns - f->begin_ns));
	case LOSS_TOMBSTONE_MISSED:
		return MESSAGE(KEYS_RETURNED, sentence_node(f, l->new_leader));
	case LOSS_NOT_COPIED: return sentence_new_leader(f, l, MSG_LOSS_NOT_COPIED);
	case LOSS_UNCLEAN_ELECTION:
		m = sentence_new_leader(f, l, MSG_LOSS_UNCLEAN);
		return l->alone_since_ns == NEVER
			       ? m
			       : MESSAGE(LOSS_ALONE, sentence_node(f, l->old_leader),
					 message_at(l->alone_since_ns - f->begin_ns), m);
	case LOSS_UNEXPLAINED: break;
	}
	m = MESSAGE_PLAIN(LOSS_UNEXPLAINED);
	/* What happened later may have removed them. */
	active = active_faults_within(f, (struct span){l->damage.from_ns, INT64_MAX});
	if (active.en)
		message_append(&m, "; ", active);
	return m;
}

struct sentences story_wrong_records(const struct findings *f, const struct subject *s)
{
	const struct reconciliation *ledger = s->ledger;
	struct sentences all = {0};

	for (const struct loss *l = NULL;
	     all.len < LOST_SHOWN && (l = subject_next_loss(f, s, l));)
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(STORY_WHY, sentence_loss(f, l),
				      sentence_loss_cause(f, l)));
	if (s->tally.rejected_found)
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(RECORDS_CONTRADICTION, s->tally.rejected_found));
	for (size_t i = 0; i < ledger->n_first_lost; i++)
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(LOST_LINE,
				      sentence_lost_record(f, &ledger->first_lost[i])));
	if (s->tally.lost > ledger->n_first_lost && ledger->n_first_lost)
		sentences_add(&all, SENTENCE_DETAIL,
			      MESSAGE(LOST_MORE, s->tally.lost - ledger->n_first_lost));
	return all;
}

/* ---- never received ---- */

struct message sentence_skip(const struct findings *f, const struct skipped_records *k)
{
	return MESSAGE(NEVER_RECEIVED, f->run->header.plan.workloads[k->workload].name,
		       k->records);
}

struct message sentence_skip_cause(const struct skipped_records *k)
{
	static const enum msg_id causes[] = {[SKIP_RETENTION] = MSG_SKIP_RETENTION,
					     [SKIP_DELETED] = MSG_SKIP_DELETED,
					     [SKIP_TOMBSTONE] = MSG_SKIP_TOMBSTONE,
					     [SKIP_TRUNCATION] = MSG_SKIP_TRUNCATION,
					     [SKIP_RESET] = MSG_SKIP_RESET,
					     [SKIP_UNFINISHED] = MSG_SKIP_UNFINISHED};
	struct message why = message_make(causes[k->cause], NULL);

	if (*k->value)
		message_append(
			&why, "",
			MESSAGE(ABOUT, message_textf("%s=%s", k->setting, k->value)));
	return why;
}

/* ---- transactions ---- */

struct message sentence_transactions(const struct findings *f,
				     const struct transactions_finding *x)
{
	const char *who = f->run->header.plan.workloads[x->workload].name;
	struct message m = MESSAGE(TRANSACTIONS, who, x->committed, x->aborted);

	if (x->aborted_on_purpose)
		message_append(&m, " ",
			       MESSAGE(TRANSACTIONS_ON_PURPOSE, x->aborted_on_purpose,
				       x->records_aborted_on_purpose));
	if (x->in_doubt)
		message_append(&m, ", ", MESSAGE(TRANSACTIONS_IN_DOUBT, x->in_doubt));
	if (x->torn || !f->ended_early)
		message_append(&m, ", ", MESSAGE(TRANSACTIONS_TORN, x->torn));
	if (x->aborted_visible)
		message_append(&m, ", ",
			       MESSAGE(TRANSACTIONS_VISIBLE, x->aborted_visible));
	if (x->is_copying && !f->ended_early)
		message_append(&m, "; ",
			       MESSAGE(TRANSACTIONS_COPIED, x->copied, x->not_copied,
				       x->copied_again));
	if (x->unverified)
		message_append(&m, ", ", MESSAGE(TRANSACTIONS_UNVERIFIED, x->unverified));
	if (x->fenced)
		message_append(&m, "; ", MESSAGE(TRANSACTIONS_FENCED, x->fenced));
	if (x->blocked_ns)
		message_append(&m, "; ",
			       MESSAGE(TRANSACTIONS_BLOCKED,
				       message_duration(x->blocked_ns),
				       message_at(x->blocked_at_ns - f->begin_ns)));
	if (x->held_back)
		message_append(&m, "; ", MESSAGE(TRANSACTIONS_HIDE, x->held_back));
	return m;
}

static struct message sentence_broken_transaction(const struct findings *f,
						  const struct broken_transaction *b)
{
	struct message outcome = b->outcome == OUTCOME_ACKED ? MESSAGE_PLAIN(COMMITTED)
				 : b->outcome == OUTCOME_REJECTED
					 ? MESSAGE_PLAIN(ABORTED)
					 : MESSAGE_PLAIN(IN_DOUBT);

	return MESSAGE(TRANSACTION_BROKEN, outcome, b->found, b->records, b->first,
		       b->next - 1, message_at(b->begin_ns - f->begin_ns),
		       message_at(b->done_ns - f->begin_ns));
}

struct sentences story_other_records(const struct findings *f)
{
	struct sentences all = {0};

	for (size_t i = 0; i < f->n_transactions; i++) {
		const struct transactions_finding *x = &f->transactions[i];

		sentences_add(&all, x->torn || x->aborted_visible ? SENTENCE_BAD : 0,
			      sentence_transactions(f, x));
		if (x->commit_max_ns >= 0)
			sentences_add(&all, SENTENCE_DETAIL,
				      MESSAGE(COMMIT_TOOK,
					      message_duration(x->commit_p50_ns),
					      message_duration(x->commit_max_ns)));
		for (size_t k = 0; k < x->n_first_broken; k++)
			sentences_add(
				&all, SENTENCE_DETAIL,
				sentence_broken_transaction(f, &x->first_broken[k]));
	}
	for (size_t i = 0; i < f->n_skips; i++)
		sentences_add(&all, SENTENCE_BAD,
			      MESSAGE(STORY_WHY, sentence_skip(f, &f->skips[i]),
				      sentence_skip_cause(&f->skips[i])));
	if (unchecked_foreign_records(f))
		sentences_add(&all, 0, MESSAGE(FOREIGN, unchecked_foreign_records(f)));
	return all;
}

/* ---- replicas and disks ---- */

enum { REPLICAS_SHOWN = 20 /* that differ; as many that were not compared */ };

static struct message sentence_odd_replica(const struct findings *f,
					   const struct event *ev)
{
	struct message which = sentence_node(f, ev->node),
		       why = message_recorded(ev->text ? ev->text : "?");

	message_append(&which, ", ", message_textf("%s/%d", ev->topic, ev->partition));
	if (!ev->complete)
		return MESSAGE(REPLICA_NOT_COMPARED, which, why);
	if (ev->leader >= 0)
		message_append(&why, ", ",
			       MESSAGE(REPLICA_AGAINST, sentence_node(f, ev->leader)));
	return MESSAGE(REPLICA_DIFFERS, which, message_textf("%" PRId64, ev->offset),
		       why);
}

static void story_add_odd_replicas(struct sentences *all, const struct findings *f,
				   bool compared)
{
	size_t n = 0;

	for (size_t i = 0; i < f->replicas.len; i++) {
		const struct event *ev = f->replicas.all[i];

		if (ev->complete == compared && !(compared && ev->up) &&
		    n++ < REPLICAS_SHOWN)
			sentences_add(all, SENTENCE_DETAIL, sentence_odd_replica(f, ev));
	}
	if (n > REPLICAS_SHOWN)
		sentences_add(all, SENTENCE_DETAIL,
			      MESSAGE(REPLICAS_MORE, n - REPLICAS_SHOWN));
}

struct sentences story_replicas(const struct findings *f)
{
	const struct replicas_finding *r = &f->replicas;
	struct sentences all = {0};

	if (r->len == 0)
		return sentences_of(topology_is_external(&f->run->header.topology)
					    ? MESSAGE_PLAIN(EXTERNAL_NO_REPLICAS)
					    : MESSAGE_PLAIN(REPLICAS_NONE));
	if (r->same == r->len)
		return sentences_of(MESSAGE(REPLICAS_SAME, r->len));
	sentences_add(&all, r->differ ? SENTENCE_BAD : 0,
		      MESSAGE(REPLICAS_DIFFER, r->len, r->differ, r->same, r->unread));
	story_add_odd_replicas(&all, f, true);
	story_add_odd_replicas(&all, f, false);
	return all;
}

struct message sentence_disk(const struct findings *f, int32_t node, int64_t bytes)
{
	return MESSAGE(DISK, sentence_node(f, node),
		       bytes < 0 ? MESSAGE_PLAIN(NO_VALUE)
				 : message_units("%s", BYTES_TEXT(bytes)));
}

struct message sentence_disks(const struct findings *f)
{
	struct message all = MESSAGE_NONE;

	for (size_t i = 0; i < f->n_disks; i++)
		message_append(&all, ", ",
			       sentence_disk(f, f->disks[i].node, f->disks[i].bytes));
	return all.en ? MESSAGE(DISKS, all) : all;
}
