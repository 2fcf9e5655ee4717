/* Which places every request passes, how often, and what waits for a table. */
#include "application/arrival/path_survey.h"
#include "application/stores/script.h"
#include "arrival_kit.h"
#include "base/mem.h"
#include "unit.h"

static struct path_survey survey;

static void setup(void)
{
	arrival_kit_open();
	/* A survey that does not settle then has three readings. */
	arrival.step_ns = 6 * NS_PER_S;
	text_list_add(&arrival.plan->databases, "db");
}

static void teardown(void)
{
	path_survey_release(&survey);
	arrival_kit_close();
}

/* `want`: each place with its `times`, and '?' if it is unsure. `warning` NULL: none. */
static void assert_finds(const char *want, const char *warning)
{
	struct strbuf got = STRBUF_INIT;
	const char *said;

	path_survey_find(&survey, &arrival.context, arrival.plan, &arrival.sent);
	for (size_t i = 0; i < survey.len; i++)
		strbuf_addf(&got, "%s%s %d%s", i ? ", " : "", survey.at[i].plan.target,
			    survey.at[i].plan.times,
			    survey.at[i].plan.is_unsure ? "?" : "");
	ck_assert_str_eq(strbuf_text(&got), want);
	said = strbuf_text(&arrival.warnings);
	ck_assert_msg(warning ? strstr(said, warning) != NULL : !*said, "%s", said);
	strbuf_release(&got);
}

static const struct {
	const char *sent, *ids, *found, *warning;
} tables[] = {
	{"aaa", "012", "rows 1", NULL},
	{"aaa", "001122", "rows 2", NULL},
	{"aaa", "01112", "rows 1?", NULL},
	{"aaa", "00011222", "rows 2?", NULL},
	{"a-a", "02", "rows 1", NULL},
	{"aaa", "*012", "", NULL},
	{"aaa", "*2", "", NULL},
	{"aaa", "..", "", NULL},
	{"aaa", "02", "", "table rows is not judged: it has only some"},
	{"---", "012", "", "only some"},
	{"aaa", "012!", "", "not judged: exit code 1"},
	{"aaa", "0! 01 012", "rows 1", NULL},
};

SUITE(.setup = setup, .teardown = teardown, .timeout = 60);

LOOP_TEST(a_place_has_every_accepted_id_and_is_due_the_fewest_copies, ARRAY_LEN(tables))
{
	const struct arrival_table *t = arrival_rows("rows", tables[_i].ids);

	arrival_send(tables[_i].sent);
	assert_finds(tables[_i].found, tables[_i].warning);
	ck_assert_int_eq(t->holds, (int)survey.len);
	ck_assert(!survey.len || survey.at[0].plan.role == STAGE_KEEPS);
}

LOOP_TEST(the_last_forty_requests_count, 2)
{
	char ids[42] = "";

	for (int seq = 0; seq < 41; seq++) {
		arrival_send("a");
		ids[seq] = (char)('0' + seq);
	}
	ids[_i] = '.';
	(void)arrival_rows("rows", ids);
	assert_finds(_i ? "" : "rows 1", _i ? "only some" : NULL);
}

static const struct {
	const char *read_topic, *ids;
	int readings;
} waits[] = {{"orders", "01", 1}, {"orders", "0 01", 2}, {"other", "01", 3}};

LOOP_TEST(it_ends_when_a_topic_with_a_reader_has_the_ids_and_no_place_lags,
	  ARRAY_LEN(waits))
{
	const struct arrival_table *t = arrival_rows("rows", waits[_i].ids);

	arrival_send("aa");
	arrival_topic("orders", "01", 70);
	arrival_topic("other", ".", 70);
	(void)arrival_group(waits[_i].read_topic, 0);
	assert_finds("orders 1, rows 1", NULL);
	ck_assert_int_eq(t->readings, waits[_i].readings);
	ck_assert_uint_eq(survey.at[0].sum_ms, 140);
	ck_assert_int_eq(survey.at[0].held_until_ns, NEVER);
	ck_assert_int_eq(survey.at[1].held_until_ns,
			 (t->readings - 1) * arrival.step_ns + TABLE_HOLD_NS);
	ck_assert_int_gt(arrival.now_ns, survey.at[1].held_until_ns);
}

LOOP_TEST(a_table_with_only_newer_ids_is_an_outbox_if_it_shrinks, 2)
{
	arrival_send("aa");
	arrival_rows("rows", "5")->shrinks = _i;
	assert_finds(_i ? "rows 1" : "", NULL);
	ck_assert(!_i || survey.at[0].plan.role == STAGE_PASSES_ON);
}

TEST(an_interrupted_survey_reads_once)
{
	const struct arrival_table *t = arrival_rows("rows", "0 01");

	arrival_send("aa");
	atomic_store(&arrival.cancel, true);
	assert_finds("", "only some");
	ck_assert_int_eq(t->readings, 1);
}

TEST(a_table_whose_rows_come_and_go_before_any_fault_is_on_the_path)
{
	arrival_send("aa");
	(void)arrival_rows("rows", "1 .");
	assert_finds("rows 1", NULL);
	ck_assert_int_eq(survey.at[0].plan.role, STAGE_PASSES_ON);
}

TEST(a_table_that_cannot_be_locked_is_unsure)
{
	arrival_send("a");
	arrival_rows("rows", "0")->refuses_hold = true;
	assert_finds("rows 1?", "could not be locked");
	ck_assert_int_eq(survey.at[0].held_until_ns, NEVER);
}

TEST(the_given_stages_keep_their_room)
{
	arrival_send("a");
	for (int i = 1; i < STAGES_MAX; i++)
		(void)arrival_stage(STAGE_COMMAND, "");
	(void)arrival_rows("a", "0");
	(void)arrival_rows("b", "0");
	assert_finds("a 1", "table b is not judged: the path is too long");
}

TEST(a_database_that_cannot_be_read_is_reported_once)
{
	const char *first;

	text_list_add(&arrival.plan->databases, "gone");
	assert_finds("", "not looked for in service 'gone'");
	first = strstr(strbuf_text(&arrival.warnings), "not looked for");
	ck_assert(first && !strstr(first + 1, "not looked for"));
}

/* ---- a table that was held from 1000 to 1700 ms ---- */

static struct surveyed_place *survey_add(enum stage_kind kind, const char *name)
{
	survey.at[survey.len] = (struct surveyed_place){
		.plan = {.kind = kind, .target = xstrdup(name)},
		.held_until_ns = kind == STAGE_TABLE ? 1700 * NS_PER_MS : NEVER};
	return &survey.at[survey.len++];
}

static const struct {
	const char *sent;
	int64_t sent_ms[2], done_ms[2];
	bool delays, is_unsure;
} holds[] = {
	{"aa", {1100, 1200}, {1551, 1700}, true, false},
	{"aa", {1050, 1200}, {1550, 1700}, false, false},
	{"aa", {1100, 1350}, {1700, 1360}, false, false},
	{"a-", {1100, 1200}, {1700, 1210}, true, false},
	{"aa", {1049, 1351}, {1700, 1700}, false, true},
};

LOOP_TEST(responses_wait_for_a_table_if_all_of_the_early_ones_do, ARRAY_LEN(holds))
{
	const struct surveyed_place *table = survey_add(STAGE_TABLE, "rows");

	arrival_send(holds[_i].sent);
	for (size_t i = 0; i < 2; i++) {
		arrival.sent.at[i].sent_ns = holds[_i].sent_ms[i] * NS_PER_MS;
		arrival.sent.at[i].done_ns = holds[_i].done_ms[i] * NS_PER_MS;
	}
	path_survey_time(&survey, &arrival.context, &arrival.sent);
	ck_assert_int_eq(table->delays_responses, holds[_i].delays);
	ck_assert_int_eq(table->plan.is_unsure, holds[_i].is_unsure);
}

TEST(a_topic_waits_for_a_table_unless_it_gets_an_id_during_the_hold)
{
	arrival_send("aa");
	arrival.sent.at[1].sent_ns = 1100 * NS_PER_MS;
	arrival_topic("after", "1", 1550);
	arrival_topic("during", "1", 1549);
	arrival_topic("not-yet", "0", 1);
	for (size_t i = 0; i < arrival.watched->n_topics; i++)
		(void)survey_add(STAGE_TOPIC, arrival.watched->topics[i].name);
	(void)survey_add(STAGE_TABLE, "held");
	survey_add(STAGE_TABLE, "not held")->held_until_ns = NEVER;
	path_survey_time(&survey, &arrival.context, &arrival.sent);
	ck_assert_uint_eq(survey.at[3].delayed_topics, 1 | 4);
	ck_assert_uint_eq(survey.at[4].delayed_topics, 0);
}

TEST(a_table_is_of_the_only_service_that_waited_for_it)
{
	struct surveyed_place *own = survey_add(STAGE_TABLE, "a"),
			      *shared = survey_add(STAGE_TABLE, "b"),
			      *idle = survey_add(STAGE_TABLE, "c");

	text_list_add(&own->writers, "10.0.0.2");
	text_list_add(&shared->writers, "10.0.0.2");
	text_list_add(&shared->writers, "10.0.0.21");
	path_survey_name_writer(&survey, "audit", "10.0.0.21");
	path_survey_name_writer(&survey, "billing", "10.1.0.9 10.0.0.2");
	ck_assert_str_eq(own->plan.by, "billing");
	ck_assert(!shared->plan.by && !idle->plan.by);
}

TEST(without_a_lock_a_table_is_of_the_only_client_besides_tools)
{
	arrival_send("a");
	arrival_rows("rows", "0")->has_no_lock = true;
	assert_finds("rows 1", NULL);
	ck_assert(survey.at[0].has_no_lock && survey.at[0].held_until_ns == NEVER);
	path_survey_name_writer(&survey, "billing", "10.0.0.3");
	ck_assert_ptr_null(survey.at[0].plan.by);
	path_survey_ignore_client(&survey, "10.0.0.2");
	path_survey_name_writer(&survey, "billing", "10.0.0.3");
	ck_assert_str_eq(survey.at[0].plan.by, "billing");
}
