#include "base/mem.h"
#include "fake_run.h"
#include "runner/expect/verdict.h"
#include "unit.h"

enum { EACH = 10, FENCED = -144 };

static struct fake k;
static size_t w;

/* Transactions of ten records on two partitions, one each second from 0 on. */
static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 2);
	w = fake_producer(&k, "p", "t", ACKS_ALL);
	k.run.header.plan.workloads[w].commit_every_ns = NS_PER_S;
	(void)fake_phase(&k, "a", 0, 20000);
}

static void teardown(void)
{
	fake_release(&k);
}

/* A transaction that began with the second `at_s`, whose end took `took_ms`. Returns its first record. */
static uint32_t transaction(int at_s, enum outcome outcome, int took_ms, int error,
			    int client)
{
	uint32_t first = k.next_seq[w];
	struct produced row = {.due_ns = MS(at_s * 1000),
			       .sent_ns = MS(at_s * 1000 + 900),
			       .done_ns = MS(at_s * 1000 + 900 + took_ms),
			       .offset = first + EACH,
			       .seq = first,
			       .partition = client,
			       .error = (int16_t)error,
			       .outcome = (uint8_t)outcome};
	uint8_t bytes[PRODUCED_BYTES];

	for (int i = 0; i < EACH; i++)
		if (outcome == OUTCOME_ACKED)
			(void)fake_acked(&k, w, i % 2, at_s * 1000 + i * 90,
					 at_s * 1000 + i * 90 + 5);
		else
			(void)fake_failed(&k, w, i % 2, at_s * 1000 + i * 90,
					  at_s * 1000 + i * 90 + 5, outcome, error);
	produced_pack(bytes, &row);
	fake_packed(&k, LEDGER_REQUESTS, w, bytes, sizeof(bytes));
	return first;
}

static void found(uint32_t first, int n)
{
	for (int i = 0; i < n; i++)
		fake_found(&k, w, first + (uint32_t)i, i % 2, first + (uint32_t)i);
}

static const struct transactions_finding *settle(bool first_partition_is_complete)
{
	const struct findings *f;

	fake_settled(&k, "t", 0, first_partition_is_complete);
	fake_settled(&k, "t", 1, true);
	f = fake_analyse(&k);
	ck_assert_uint_eq(f->n_transactions, 1);
	ck_assert_ptr_eq(findings_transactions(f, w), &f->transactions[0]);
	return &f->transactions[0];
}

SUITE(.setup = setup, .teardown = teardown);

TEST(a_committed_transaction_is_whole_and_an_aborted_one_unseen)
{
	const struct transactions_finding *x;

	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), EACH);
	(void)transaction(1, OUTCOME_REJECTED, 20, -192, 0);
	x = settle(true);
	ck_assert_uint_eq(x->committed, 1);
	ck_assert_uint_eq(x->aborted, 1);
	ck_assert_uint_eq(x->in_doubt + x->torn + x->aborted_visible + x->unverified, 0);
	ck_assert_uint_eq(x->n_first_broken, 0);
	ck_assert_uint_eq(k.findings.reconciliations[0].tally.lost, 0);
	ck_assert_int_eq(x->blocked_ns, MS(1000));
}

LOOP_TEST(an_abort_on_purpose_is_no_failure_and_no_loss, 2)
{
	size_t reader = fake_consumer(&k, "r", "t");
	const struct transactions_finding *x;
	uint32_t aborted;

	k.run.header.plan.workloads[w].abort_every = 2;
	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), EACH);
	aborted = transaction(1, OUTCOME_REJECTED, 20, 0, 0);
	found(aborted, _i);
	x = settle(true);
	ck_assert_uint_eq(x->aborted, 1);
	ck_assert_uint_eq(x->aborted_on_purpose, 1);
	ck_assert_uint_eq(x->records_aborted_on_purpose, EACH);
	ck_assert_uint_eq(x->aborted_visible, (uint64_t)_i);
	ck_assert_uint_eq(k.findings.workloads[w].run.served, EACH + EACH);
	ck_assert_uint_eq(k.findings.workloads[w].n_windows, 0);
	ck_assert_uint_eq(k.findings.workloads[reader].run.due, EACH);
	ck_assert_uint_eq(k.findings.reconciliations[0].tally.sent, EACH);
	ck_assert_uint_eq(k.findings.reconciliations[0].tally.lost +
				  k.findings.reconciliations[0].tally.rejected,
			  0);
}

TEST(a_committed_transaction_without_one_of_its_records_is_torn)
{
	const struct transactions_finding *x;
	uint32_t second;

	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), EACH);
	second = transaction(1, OUTCOME_ACKED, 20, 0, 0);
	found(second, EACH - 1);
	x = settle(true);
	ck_assert_uint_eq(x->torn, 1);
	ck_assert_uint_eq(x->n_first_broken, 1);
	ck_assert_uint_eq(x->first_broken[0].first, second);
	ck_assert_uint_eq(x->first_broken[0].records, EACH);
	ck_assert_uint_eq(x->first_broken[0].found, EACH - 1);
	ck_assert_uint_eq(k.findings.reconciliations[0].tally.lost, 1);
}

TEST(what_was_not_read_completely_is_not_called_torn)
{
	const struct transactions_finding *x;

	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), 2);
	x = settle(false);
	ck_assert_uint_eq(x->torn, 0);
	ck_assert_uint_eq(x->unverified, 1);
}

TEST(one_in_doubt_may_be_whole_or_absent_but_not_a_part)
{
	const struct transactions_finding *x;

	found(transaction(0, OUTCOME_UNKNOWN, 20, FENCED, 0), EACH);
	(void)transaction(1, OUTCOME_UNKNOWN, 20, FENCED, 1);
	found(transaction(2, OUTCOME_UNKNOWN, 20, FENCED, 2), 4);
	x = settle(true);
	ck_assert_uint_eq(x->in_doubt, 3);
	ck_assert_uint_eq(x->torn, 1);
	ck_assert_uint_eq(x->fenced, 3);
	ck_assert_int_eq(x->first_broken[0].begin_ns, MS(2000));
}

static size_t consumer(const char *name, const char *isolation)
{
	size_t i = fake_consumer(&k, name, "t");

	if (isolation)
		params_set(&k.run.header.plan.workloads[i].config, "isolation.level",
			   isolation, 0);
	return i;
}

TEST(aborted_records_that_readers_get_are_visible)
{
	const struct transactions_finding *x;
	size_t committed = consumer("c", NULL), all = consumer("u", "read_uncommitted");
	uint32_t first = transaction(0, OUTCOME_REJECTED, 20, -192, 0);

	fake_received(&k, all, w, first, 0, 500);
	fake_received(&k, all, w, first + 1, 1, 500);
	fake_received(&k, committed, w, first + 2, 0, 500);
	found(first, 1);
	x = settle(true);
	ck_assert_uint_eq(x->aborted_visible, 2);
	ck_assert_uint_eq(x->first_broken[0].found, 2);
	ck_assert_int_eq(x->first_broken[0].outcome, OUTCOME_REJECTED);
}

TEST(the_longest_time_without_a_commit_includes_the_start_of_a_new_client)
{
	const struct transactions_finding *x;

	found(transaction(0, OUTCOME_ACKED, 3000, 0, 0), EACH);
	(void)transaction(4, OUTCOME_REJECTED, 100, FENCED, 0);
	found(transaction(9, OUTCOME_ACKED, 30, 0, 1), EACH);
	x = settle(true);
	ck_assert_int_eq(x->blocked_at_ns, MS(3900));
	ck_assert_int_eq(x->blocked_ns, MS(6030));
	ck_assert_int_ge(x->commit_max_ns, MS(2900));
}

TEST(an_open_transaction_after_the_run_holds_readers_back)
{
	struct event ev = EVENT(SETTLED, MS(30000));
	const struct transactions_finding *x;

	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), EACH);
	ev.topic = xstrdup("t");
	ev.partition = 0;
	ev.end_offset = 12;
	ev.high_watermark = 20;
	fake_event(&k, ev);
	x = &fake_analyse(&k)->transactions[0];
	ck_assert_uint_eq(x->held_back, 8);
}

/* With keys, a record may be given up before it has a partition. */
TEST(an_aborted_record_without_a_partition_is_verified_when_all_are)
{
	uint32_t first = transaction(0, OUTCOME_REJECTED, 20, -192, 0);
	struct produced row = {
		.seq = first + EACH, .partition = -1, .outcome = OUTCOME_REJECTED};
	struct produced t = {.seq = first + EACH,
			     .offset = first + EACH + 1,
			     .outcome = OUTCOME_REJECTED};
	uint8_t bytes[PRODUCED_BYTES];

	fake_row(&k, w, &row);
	produced_pack(bytes, &t);
	fake_packed(&k, LEDGER_REQUESTS, w, bytes, sizeof(bytes));
	ck_assert_uint_eq(settle(true)->unverified, 0);
}

/* ---- expectations ---- */

static void expect_verdict(const char *kind, enum verdict want, const char *observed)
{
	struct verdicts v;
	struct params *p = fake_expect(&k, kind, -1);

	params_set(p, "at_most", "0", 0);
	(void)settle(true);
	verdicts_make(&v, &k.findings, false);
	ck_assert_msg(v.overall == want, "%s: %s", verdict_name(v.overall),
		      v.expect_result[0].observed.en);
	ck_assert_str_eq(v.expect_result[0].observed.en, observed);
	verdicts_release(&v);
}

TEST(whole_transactions_meet_the_expectation)
{
	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), EACH);
	expect_verdict("torn_transactions", VERDICT_PASS, "0 of 1 transactions torn");
}

TEST(a_torn_transaction_fails_the_run)
{
	found(transaction(0, OUTCOME_ACKED, 20, 0, 0), 3);
	expect_verdict("torn_transactions", VERDICT_FAIL, "1 of 1 transactions torn");
}

TEST(a_visible_aborted_record_fails_the_run)
{
	found(transaction(0, OUTCOME_REJECTED, 20, -192, 0), 3);
	expect_verdict("aborted_visible", VERDICT_FAIL,
		       "3 records of aborted transactions visible");
}

TEST(without_transactions_nothing_is_proven)
{
	expect_verdict("torn_transactions", VERDICT_INCONCLUSIVE,
		       "0 of 0 transactions torn");
}

/* ---- copying ---- */

enum { COPIED = 10 };

/* Ten records of "p" are read by a copier; of its copies those that `skip` and `again` name are missing, or there once
 * more. NONE: no such. */
enum { NONE = 99 };
static const struct transactions_finding *copy(uint32_t skip, uint32_t again)
{
	size_t c;
	const struct findings *f;

	k.run.header.plan.workloads[w].commit_every_ns = 0;
	fake_topic(&k, "u", 1);
	c = fake_producer(&k, "copier", "u", ACKS_ALL);
	k.run.header.plan.workloads[c].commit_every_ns = NS_PER_S;
	k.run.header.plan.workloads[c].source = xstrdup("t");
	for (uint32_t i = 0; i < COPIED + 3;
	     i++) /* the last ones are not read any more */
		(void)fake_acked(&k, w, 0, i * 100, i * 100 + 5);
	for (uint32_t i = 0; i < COPIED; i++) {
		fake_received(&k, c, w, i, 0, i * 100 + 10);
		if (i != skip)
			fake_found(&k, c,
				   fake_acked(&k, c, 0, i * 100 + 10, i * 100 + 20), 0,
				   i);
		else
			(void)fake_failed(&k, c, 0, i * 100 + 10, i * 100 + 20,
					  OUTCOME_REJECTED, -192);
	}
	if (again != NONE) {
		fake_received(&k, c, w, again, 0, 5000);
		fake_found(&k, c, fake_acked(&k, c, 0, 5000, 5010), 0, COPIED);
	}
	fake_settled(&k, "t", 0, true);
	fake_settled(&k, "t", 1, true);
	fake_settled(&k, "u", 0, true);
	f = fake_analyse(&k);
	ck_assert_uint_eq(f->n_transactions, 1);
	return &f->transactions[0];
}

TEST(records_behind_the_last_copy_are_not_missing)
{
	const struct transactions_finding *x = copy(NONE, NONE);

	ck_assert(x->is_copying);
	ck_assert_uint_eq(x->copied, COPIED);
	ck_assert_uint_eq(x->not_copied + x->copied_again, 0);
}

TEST(a_skipped_record_is_found)
{
	const struct transactions_finding *x = copy(4, NONE);

	ck_assert_uint_eq(x->copied, COPIED - 1);
	ck_assert_uint_eq(x->not_copied, 1);
}

TEST(a_second_copy_is_found)
{
	struct verdicts v;

	params_set(fake_expect(&k, "not_exactly_once", -1), "at_most", "0", 0);
	ck_assert_uint_eq(copy(NONE, 4)->copied_again, 1);
	verdicts_make(&v, &k.findings, false);
	ck_assert_int_eq(v.overall, VERDICT_FAIL);
	ck_assert_str_eq(v.expect_result[0].observed.en,
			 "1 of 10 records not copied exactly once");
	verdicts_release(&v);
}
