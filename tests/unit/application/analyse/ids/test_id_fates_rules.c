/* The rules for the fate of one id. Each test changes one fact at a time, and judges the request again. */
#include "application/analyse/ids/id_lookup.h"
#include "base/mem.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/captured_clients.h"
#include "unit.h"

#define S(n) ((n)*NS_PER_S)

enum { REQUESTS = 21 };

/* Request 0 is judged. It is sent at 20 s, after a fault at 10 s; the others are undisturbed, and are at every stage. */
static struct facts {
	struct run run;
	struct findings f;
	struct action_finding actions[2];
	struct watch_finding groups[2];
	struct capture_findings capture;
	struct captured_client clients[2];
	struct workload_plan plan;
	struct stage_plan stages[STAGES_MAX];
	struct arrival_stage_finding found[STAGES_MAX];
	struct scheduled_record requests[REQUESTS];
	struct records records;
	uint32_t counts[REQUESTS][STAGES_MAX];
	uint64_t beside[REQUESTS];
	bool is_uncommitted[REQUESTS];
	unsigned marked_failed[REQUESTS];
	struct event side;
} is;
static struct id_lookup lookup;
static struct arrival_finding out;
static struct scheduled_record *const request = is.requests;
static char names[][2] = {"a", "b", "c", "d"}, side[] = "side", app[] = "app";

static void setup(void)
{
	is = (struct facts){.f = {.run = &is.run,
				  .actions = is.actions,
				  .n_actions = 1,
				  .first_fault_ns = S(10),
				  .watches = is.groups,
				  .n_watches = 2,
				  .capture = &is.capture},
			    .capture = {.clients = is.clients, .n_clients = 2},
			    .plan.arrives = is.stages,
			    .records = {.items = is.requests, .len = REQUESTS},
			    .side.topic = side};
	for (size_t i = 0; i < 2; i++) {
		is.actions[i] = (struct action_finding){.kind = app,
							.is_fault = true,
							.requested_ns = S(10),
							.effective_ns = S(10)};
		is.groups[i].is_group = true;
	}
	for (uint32_t seq = 0; seq < REQUESTS; seq++)
		is.requests[seq] = (struct scheduled_record){.seq = seq,
							     .outcome = OUTCOME_ACKED};
	request->sent_ns = request->done_ns = S(20);
	lookup = (struct id_lookup){.f = &is.f,
				    .plan = &is.plan,
				    .requests = &is.records,
				    .out = &out,
				    .damaged = &is.f.damaged,
				    .counts = is.counts,
				    .horizon_ns = INT64_MAX,
				    .is_drained = true,
				    .beside = is.beside,
				    .is_uncommitted = is.is_uncommitted,
				    .marked_failed = is.marked_failed,
				    .beside_events = {&is.side}};
}

static void forget_result(void)
{
	free(is.f.damaged.at);
	is.f.damaged = (struct damaged_list){0};
	free(out.groups);
	text_list_release(&out.dead_letter_topics);
	out = (struct arrival_finding){.stages = is.found};
	lookup.dead_letters = lookup.usually_failed = 0;
	lookup.has_old_backlog = lookup.has_unclear_letters = false;
	lookup.excuse = NULL;
}

static void teardown(void)
{
	forget_result();
	for (size_t i = 0; i < 2; i++) {
		text_list_release(&is.groups[i].topics);
		text_list_release(&is.clients[i].topics_written);
	}
}

/* Stages a, b, ...: 'k' is a topic, 't' a table, 'u' a URL. `parents` has their names, and '-' for the request. */
static void path(const char *kinds, const char *parents)
{
	is.plan.n_arrives = strlen(kinds);
	for (int i = 0; kinds[i]; i++) {
		enum stage_kind other = kinds[i] == 't' ? STAGE_TABLE : STAGE_URL;

		is.stages[i] = (struct stage_plan){
			.kind = kinds[i] == 'k' ? STAGE_TOPIC : other,
			.target = names[i],
			.times = 1,
			.skips = parents[i] == '-' ? i : i - 1 - (parents[i] - 'a')};
		is.found[i] = (struct arrival_stage_finding){.is_observed = true,
							     .least_times = 1};
		lookup.is_read[i] = true;
		lookup.recreated_ns[i] = NEVER;
		for (size_t seq = 1; seq < REQUESTS; seq++)
			is.counts[seq][i] = 1;
	}
}

static void add_count(struct strbuf *text, const char *word, uint64_t n)
{
	if (n)
		strbuf_addf(text, "%s%s", text->len ? ", " : "", word);
	if (n > 1)
		strbuf_addf(text, " %d", (int)n);
}

static void describe_result(struct strbuf *text)
{
	add_count(text, "found", out.tally.found);
	add_count(text, "unverified", out.tally.unverified);
	add_count(text, "rejected", out.tally.rejected);
	add_count(text, "unknown", out.tally.unknown);
	add_count(text, "stored", out.tally.rejected_found + out.tally.unknown_found);
	add_count(text, "lost", out.tally.lost);
	add_count(text, "duplicated", out.tally.duplicated);
	for (size_t i = 0; i < out.n_groups; i++)
		strbuf_addf(text, " at %s", names[out.groups[i].stage]);
	add_count(text, "redelivered", out.redelivered);
	add_count(text, "set aside", out.set_aside);
	add_count(text, "unclear", lookup.has_unclear_letters);
	add_count(text, "on its way", out.on_their_way);
	add_count(text, "poison", out.behind_poison);
	add_count(text, "old", lookup.has_old_backlog);
	add_count(text, "early", out.before_start + out.before_up);
	add_count(text, "excused", lookup.excuse != NULL);
	add_count(text, "dual write", out.dual_writes);
	add_count(text, "database", out.has_met_failing_database);
}

/* `counts`: a digit for each stage. Valid until the next call. */
static const char *judge(const char *counts)
{
	static char result[200];
	struct strbuf text = STRBUF_INIT;

	forget_result();
	for (size_t i = 0; counts[i]; i++)
		is.counts[0][i] = (uint32_t)(counts[i] - '0');
	lookup_find_usual(&lookup);
	lookup_request(&lookup, request);
	describe_result(&text);
	(void)snprintf(result, sizeof(result), "%s", strbuf_text(&text));
	strbuf_release(&text);
	return result;
}

#define FATE(counts, want) ck_assert_str_eq(judge(counts), want)

SUITE(.setup = setup, .teardown = teardown);

LOOP_TEST(copies_are_usual_only_if_more_than_a_tenth_of_undisturbed_requests_have_them, 2)
{
	path(_i ? "k" : "t", "-");
	is.plan.finds_path = true;
	is.counts[1][0] = is.counts[2][0] = 2;
	FATE("2", "found, duplicated at a");
	is.counts[3][0] = 3;
	FATE("1", "found");
	FATE("3", "found");
	FATE("4", "found, duplicated at a");
	is.plan.finds_path = false;
	FATE("2", "found, duplicated at a");
	is.plan.finds_path = true;
	is.stages[0].kind = STAGE_URL;
	FATE("2", "found, duplicated at a");
}

TEST(a_log_loses_an_id_only_if_it_is_whole_and_goes_on)
{
	path("kt", "-a");
	is.stages[1].kind = STAGE_LOG;
	FATE("21", "found, duplicated at a");
	FATE("10", "unverified");
	lookup.last_sent_ns[1] = S(21);
	FATE("10", "lost at b");
	is.side.text = side;
	lookup.events[1] = &is.side;
	FATE("10", "unverified");
	FATE("00", "unverified, excused");
	lookup.last_sent_ns[0] = S(21);
	FATE("00", "lost at a");
}

TEST(an_undisturbed_request_was_accepted_well_before_the_first_fault)
{
	path("k", "-");
	is.plan.finds_path = true;
	is.records.len = 3;
	is.counts[1][0] = 2;
	is.requests[1].sent_ns = S(7);
	FATE("2", "found, duplicated at a");
	is.requests[1].sent_ns--;
	FATE("2", "found");
	is.requests[1].outcome = OUTCOME_REJECTED;
	FATE("2", "found, duplicated at a");
	is.f.n_actions = 0;
	is.f.first_fault_ns = NO_FAULT;
	FATE("2", "found");
}

TEST(a_topic_with_a_reader_must_pass_its_ids_on)
{
	path("kt", "-a");
	is.beside[0] = 1;
	text_list_add(&is.groups[0].topics, "a");
	FATE("10", "found, set aside");
	lookup_request(&lookup, request);
	ck_assert_uint_eq(out.dead_letter_topics.len, 1);
	ck_assert_str_eq(out.dead_letter_topics.items[0], side);
	text_list_add(&is.groups[1].topics, side);
	FATE("10", "lost at b");
}

TEST(a_topic_that_gets_ids_which_arrive_has_no_dead_letters)
{
	path("kt", "-a");
	is.beside[0] = is.beside[1] = 1;
	FATE("10", "lost at b");
	is.requests[1].sent_ns = S(20);
	FATE("10", "found, set aside");
	is.beside[2] = 1;
	is.counts[2][1] = 0;
	FATE("00", "found, set aside");
	is.side.topic = (char[]){"retry"};
	FATE("00", "unverified");
	is.side.dead_letters = 1;
	FATE("00", "found, set aside");
}

TEST(a_dead_letter_excuses_only_its_writer)
{
	path("kt", "-a");
	is.beside[0] = 1;
	is.stages[1].by = is.clients[0].service = app;
	text_list_add(&is.clients[1].topics_written, side);
	FATE("10", "found, set aside");
	is.clients[1].program = side;
	FATE("10", "lost at b");
	is.clients[1].service = app;
	FATE("10", "found, set aside");
	is.f.capture = NULL;
	FATE("10", "unverified");
}

TEST(one_dead_letter_for_two_readers_is_unclear)
{
	path("kttt", "-aab");
	is.beside[0] = 1;
	text_list_add(&is.groups[0].topics, "a");
	FATE("1000", "found, set aside");
	text_list_add(&is.groups[1].topics, "a");
	FATE("1000", "unverified, unclear");
	FATE("1010", "found, set aside");
	is.stages[1].by = is.stages[2].by = app;
	text_list_add(&is.clients[0].topics_written, side);
	FATE("1000", "found, set aside");
}

TEST(an_id_is_lost_at_the_first_stage_that_is_known_to_lack_it)
{
	path("kktt", "-aba");
	FATE("1101", "lost at c");
	for (size_t i = 0; i < 4; i++)
		ck_assert(is.found[i].found == (i != 2) && is.found[i].lost == (i == 2));
	FATE("1000", "lost at b at d");
	is.found[1].is_observed = false;
	FATE("1011", "unverified");
	FATE("1001", "lost at c");
	lookup.is_read[1] = false;
	FATE("1001", "unverified");
	FATE("1101", "unverified");
	FATE("1000", "lost at d");
	lookup.unread_beside = &is.side;
	FATE("1110", "unverified");
	lookup.unread_beside = NULL;
	lookup.is_drained = false;
	FATE("1110", "unverified");
}

TEST(an_uncommitted_id_is_on_its_way_or_behind_a_poison_record)
{
	path("kkt", "-a-");
	is.is_uncommitted[0] = true;
	lookup.last_sent_ns[0] = S(21);
	FATE("001", "lost at a");
	FATE("101", "unverified, on its way");
	FATE("110", "unverified, on its way");
	is.f.n_actions = 2;
	is.actions[1].traits = ACTION_POISONS;
	is.actions[1].requested_ns = S(30);
	request->sent_ns = S(10);
	FATE("101", "unverified, on its way");
	lookup.horizon_ns = S(30);
	FATE("101", "unverified, poison");
	request->sent_ns--;
	FATE("101", "unverified, on its way");
	is.actions[0].is_fault = false;
	FATE("101", "unverified, poison");
}

TEST(no_reader_loses_an_id_beyond_the_horizon_of_a_poison_record)
{
	path("kt", "-a");
	lookup.horizon_ns = S(20) + 1;
	FATE("10", "lost at b");
	lookup.horizon_ns--;
	FATE("10", "unverified, poison");
	is.f.first_fault_ns = is.actions[0].requested_ns = S(21);
	FATE("10", "unverified, poison, old");
}

TEST(a_reader_may_miss_the_ids_before_its_first_one_while_it_starts)
{
	char kind[] = "clients", want[] = "started";
	struct phase_plan planned = {.until = {.kind = kind, .want = want}};
	struct phase_finding phase = {.end_ns = S(21)};

	path("kt", "-a");
	is.run.header.plan.phases = &planned;
	is.run.header.plan.n_phases = 1;
	plan_find_start(&is.run.header.plan);
	is.f.phases = &phase;
	lookup.first_sent_ns[1] = S(19);
	FATE("10", "lost at b");
	lookup.first_sent_ns[1]++;
	FATE("10", "unverified, early");
	phase.end_ns = S(20);
	FATE("10", "lost at b");
	is.run.header.plan.phases = NULL;
	is.f.phases = NULL;
}

TEST(the_first_excuse_is_kept)
{
	path("kk", "-a");
	is.side.foreign = 1;
	lookup.events[1] = &is.side;
	lookup.recreated_ns[1] = lookup.last_sent_ns[1] = S(20);
	FATE("10", "lost at b");
	request->done_ns++;
	FATE("10", "unverified, excused");
	lookup.is_compacted[1] = true;
	lookup_request(&lookup, request);
	ck_assert_int_eq(lookup.excuse->message, MSG_ARRIVAL_BUSY);
	ck_assert_uint_eq(lookup.excused_stage, 1);
	lookup.is_compacted[0] = true;
	FATE("11", "found");
}

TEST(a_request_meets_a_failing_database_only_well_within_the_fault)
{
	struct action_finding *a = is.actions;

	path("k", "-");
	a->in_effect.to_ns = S(21) + 1;
	FATE("1", "found");
	a->traits = ACTION_FAILS_DATABASE;
	FATE("1", "found, database");
	request->done_ns++;
	FATE("1", "found");
	request->done_ns--;
	a->failed = true;
	FATE("1", "found");
	a->failed = false;
	a->effective_ns = S(20);
	FATE("1", "found");
	a->effective_ns = NEVER;
	FATE("1", "found");
}

TEST(a_dual_write_is_a_failed_request_that_a_first_stage_has_lost)
{
	path("tkt", "-ab");
	request->outcome = OUTCOME_REJECTED;
	FATE("000", "rejected");
	ck_assert(out.is_dual_write_tried);
	FATE("110", "rejected, stored");
	FATE("011", "rejected, stored, dual write");
	is.counts[1][1] = 0;
	is.requests[1].outcome = OUTCOME_REJECTED;
	lookup_request(&lookup, &is.requests[1]);
	ck_assert_uint_eq(out.dual_writes, 2);
	ck_assert(out.dual_write_has == 1 && out.dual_write_lacks == 0);
	is.is_uncommitted[0] = true;
	FATE("100", "rejected, stored");
}

LOOP_TEST(a_dual_write_needs_a_topic_and_a_complete_observation, 5)
{
	path(_i == 0 ? "tt" : "tk", "--");
	request->outcome = OUTCOME_REJECTED;
	lookup.is_drained = _i != 1;
	is.plan.id_from = _i == 2 ? app : NULL;
	lookup.horizon_ns = S(20) + (_i != 3);
	is.found[1].is_observed = _i != 4;
	FATE("10", "rejected, stored");
	ck_assert(!out.is_dual_write_tried);
}

TEST(a_row_that_notes_the_failure_is_no_dual_write_unless_it_was_published)
{
	path("tktt", "--b-");
	request->outcome = OUTCOME_REJECTED;
	is.marked_failed[0] = 1;
	FATE("1000", "rejected, stored");
	FATE("1100", "rejected, stored, dual write");
	FATE("1010", "rejected, stored, dual write");
	is.marked_failed[1] = 1;
	FATE("1000", "rejected, stored, dual write");
}

TEST(duplicates_count_at_the_worst_last_stage_from_where_they_began)
{
	path("kktt", "-aba");
	FATE("2211", "found");
	ck_assert_uint_eq(is.found[1].duplicated, 1);
	FATE("2121", "found, duplicated at c");
	FATE("2221", "found, duplicated at a");
	FATE("1232", "found, duplicated 2 at b");
	FATE("1123", "found, duplicated 2 at d");
	FATE("1122", "found, duplicated at c");
}

TEST(at_least_once_allows_in_an_audit_table_what_no_writer_has_duplicated)
{
	static char audit[] = "audit_log";

	path("tkkt", "-abc");
	is.run.header.plan.allows_redelivery = true;
	text_list_add(&is.clients[1].topics_written, "c");
	is.clients[0].records.duplicated = 1;
	FATE("2112", "found, duplicated at d");
	is.stages[3].target = audit;
	FATE("2112", "found, duplicated at d, redelivered");
	FATE("1223", "found, duplicated 2 at b, redelivered");
	FATE("1122", "found, duplicated at c, redelivered");
	is.clients[1].records.duplicated = 1;
	FATE("1122", "found, duplicated at c");
	is.found[3].least_times = 2;
	FATE("1112", "found, duplicated at d");
}

TEST(at_least_once_allows_copies_of_idempotent_writers_in_a_last_topic)
{
	path("k", "-");
	is.run.header.plan.allows_redelivery = true;
	FATE("2", "found, duplicated at a");
	text_list_add(&is.clients[0].topics_written, "a");
	is.clients[0].is_idempotent = true;
	FATE("2", "found, duplicated at a, redelivered");
	path("kt", "-a");
	FATE("22", "found, duplicated at a");
	path("k", "-");
	text_list_add(&is.clients[1].topics_written, "a");
	FATE("2", "found, duplicated at a");
}

TEST(only_requests_before_any_success_and_fault_came_too_early)
{
	path("k", "-");
	request->outcome = OUTCOME_UNKNOWN;
	request->sent_ns = S(10);
	FATE("0", "unknown");
	request->sent_ns--;
	FATE("1", "unknown, stored");
	FATE("0", "unknown, early");
	lookup_request(&lookup, &is.requests[1]);
	lookup_request(&lookup, request);
	ck_assert_uint_eq(out.before_up, 1);
	is.f.n_actions = 0;
	is.f.first_fault_ns = NO_FAULT;
	FATE("0", "unknown");
}

TEST(what_a_table_of_unknown_order_lacks_is_no_dual_write)
{
	path("tk", "--");
	is.stages[0].is_unplaced = true;
	FATE("01", "lost at a");
	request->outcome = OUTCOME_REJECTED;
	FATE("01", "rejected, stored");
	FATE("10", "rejected, stored, dual write");
}

TEST(a_row_before_a_topic_is_lost_only_if_its_table_is_said_to_be_no_outbox)
{
	path("tk", "-a");
	FATE("10", "unverified, excused");
	is.stages[0].is_role_given = true;
	is.stages[0].role = STAGE_KEEPS;
	FATE("10", "lost at b");
}

TEST(a_killed_reader_may_have_committed_one_id_that_it_has_not_printed)
{
	path("kt", "-a");
	is.stages[1].kind = STAGE_LOG;
	lookup.last_sent_ns[1] = S(21);
	is.actions[0].traits = ACTION_STOPS_CLIENTS;
	FATE("10", "unverified");
	is.counts[1][1] = 0;
	FATE("10", "lost at b");
}

TEST(one_retry_of_a_writer_does_not_explain_all_redeliveries)
{
	path("kk", "-a");
	is.run.header.plan.allows_redelivery = true;
	text_list_add(&is.clients[0].topics_written, "b");
	is.clients[0].records.duplicated = 1;
	FATE("12", "found, duplicated at b");
	lookup_request(&lookup, request);
	ck_assert_uint_eq(out.redelivered, 1);
	FATE("14", "found, duplicated 3 at b, redelivered 2");
}

TEST(a_replay_of_all_early_ids_is_not_taken_for_the_design)
{
	path("t", "-");
	is.plan.finds_path = true;
	for (size_t seq = 1; seq < REQUESTS; seq++) {
		is.requests[seq].sent_ns = seq > 10 ? S(30) : 0;
		is.counts[seq][0] = seq > 10 ? 1 : 2;
	}
	FATE("2", "found");
	ck_assert(lookup.may_be_replayed[0]);
	is.counts[15][0] = 2;
	FATE("2", "found");
	ck_assert(!lookup.may_be_replayed[0]);
}

/* `keys` and `ranks`: a digit for each of the first requests. Each is answered before the next is sent. */
static void put_in_order(size_t stage, const char *keys, const char *ranks)
{
	static struct recorded_rank all[REQUESTS][STAGES_MAX];

	if (!lookup.ranks)
		memset(all, 0, sizeof(all));
	lookup.ranks = all;
	is.records.n_seqs = REQUESTS;
	for (int64_t i = 0; keys[i]; i++) {
		all[i][stage] = (struct recorded_rank){(uint32_t)(keys[i] - '0'),
						       (uint32_t)(ranks[i] - '0')};
		is.requests[i].sent_ns = S(2 * i);
		is.requests[i].done_ns = S(2 * i + 1);
	}
}

static int out_of_order(void)
{
	forget_result();
	for (size_t i = 0; i < STAGES_MAX; i++)
		is.found[i] = (struct arrival_stage_finding){0};
	lookup_order(&lookup);
	return out.is_order_judged ? (int)out.out_of_order : -1;
}

TEST(order_counts_only_for_one_key_and_after_a_response)
{
	path("k", "-");
	ck_assert_int_eq(out_of_order(), -1);
	put_in_order(0, "1212", "2143");
	ck_assert_int_eq(out_of_order(), 0);
	put_in_order(0, "1111", "2341");
	ck_assert_int_eq(out_of_order(), 3);
	ck_assert(is.found[0].overtaken_seq == 0 && is.found[0].overtaking_seq == 3);
	is.requests[2].done_ns = S(7);
	ck_assert_int_eq(out_of_order(), 2);
	is.requests[1].outcome = OUTCOME_UNKNOWN;
	ck_assert_int_eq(out_of_order(), 1);
	lookup.is_compacted[0] = true;
	ck_assert_int_eq(out_of_order(), -1);
}

TEST(order_is_lost_where_it_begins_and_only_if_kafka_would_have_kept_it)
{
	path("kk", "-a");
	put_in_order(0, "111", "213");
	put_in_order(1, "111", "213");
	ck_assert(out_of_order() == 1 && is.found[0].out_of_order == 1);
	put_in_order(0, "111", "123");
	ck_assert(out_of_order() == 1 && is.found[1].out_of_order == 1);
	put_in_order(0, "121", "123");
	ck_assert_int_eq(out_of_order(), 0);
	put_in_order(1, "000", "000");
	is.plan.ask = OPERATION_RECORD;
	ck_assert_int_eq(out_of_order(), -1);
}

LOOP_TEST(a_share_of_rejects_is_told_only_if_it_jumps, 2)
{
	struct phase_finding phase = {.begun = true, .begin_ns = S(10), .end_ns = S(30)};

	path("kt", "-a");
	is.f.phases = &phase;
	is.run.header.plan.n_phases = 1;
	for (size_t i = 0; i < REQUESTS; i++) {
		is.requests[i].sent_ns = i < 11 ? S(20) : 0;
		is.beside[i] = i == 20 || i < (_i ? 11U : 4U);
		is.counts[i][1] = !is.beside[i];
	}
	FATE("10", "found, set aside");
	lookup_find_letter_shares(&lookup);
	ck_assert_uint_eq(out.usual_letters.set_aside, 1);
	ck_assert_uint_eq(out.jumped_letters.set_aside, _i ? 11 : 0);
}
