/* Ids in tables, ids of the server, and the groups that an id waits for. */
#include "arrival_kit.h"
#include "base/mem.h"
#include "fake_web.h"
#include "unit.h"

static struct stage_reader reader;
static struct err failure;

static void teardown(void)
{
	stage_reader_release(&reader);
	arrival_kit_close();
}

static void reader_open(enum stage_kind kind, const char *target)
{
	arrival_send("aaa");
	stage_reader_init(&reader, &arrival.context, arrival_stage(kind, target),
			  &arrival.sent.series, arrival.sent.len);
}

static void assert_reads(int rc, const char *counts)
{
	failure = (struct err){0};
	ck_assert_msg(stage_read(&reader, 30 * NS_PER_S, &failure) == rc, "%s",
		      failure.msg);
	for (int seq = 0; counts[seq]; seq++)
		ck_assert_int_eq(reader.counts[seq], counts[seq] - '0');
}

SUITE(.setup = arrival_kit_open, .teardown = teardown, .timeout = 60);

TEST(an_id_waits_until_the_offset_after_it_is_committed)
{
	const struct watched *w = arrival.watched;
	struct watched_group *g;

	arrival_watch("other", 1);
	arrival_topic("orders", "01", 1);
	reader_open(STAGE_TOPIC, "orders");
	assert_reads(0, "110");
	ck_assert_ptr_null(stage_awaits_group(&reader, NULL, 1));
	(void)arrival_group("orders", 2);
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 1));
	g = arrival_group("orders", 1);
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 0));
	ck_assert_ptr_eq(stage_awaits_group(&reader, w, 1), g);
	g->positions[0].offset = 0;
	ck_assert_ptr_eq(stage_awaits_group(&reader, w, 1), g);
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 2));
}

TEST(only_a_group_that_reads_the_partition_and_commits_is_awaited)
{
	const struct watched *w = arrival.watched;
	struct watched_group *g;

	arrival_topic("orders", "0", 1);
	reader_open(STAGE_TOPIC, "orders");
	assert_reads(0, "100");
	g = arrival_group("orders", 0);
	g->positions[0].partition = 1;
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 0));
	(void)GROW(g->positions, g->n_positions);
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 0));
	g->positions[1].is_read = true;
	ck_assert_ptr_eq(stage_awaits_group(&reader, w, 0), g);
	g->positions[0].is_committed = false;
	ck_assert_ptr_null(stage_awaits_group(&reader, w, 0));
}

TEST(an_interrupted_reading_of_a_topic_fails)
{
	arrival_topic("orders", "0", 1);
	reader_open(STAGE_TOPIC, "orders");
	atomic_store(&arrival.cancel, true);
	assert_reads(-1, "000");
	stage_pause(&arrival.context, NS_PER_S);
	ck_assert_int_eq(arrival.now_ns, 0);
}

TEST(a_row_counts_once_and_a_table_is_read_anew)
{
	(void)arrival_rows("rows", "0-11.3 01 01!");
	reader_open(STAGE_TABLE, "rows");
	assert_reads(0, "1200");
	ck_assert_int_eq(reader.read, 5);
	ck_assert(!reader.is_marked_failed[0] && reader.is_marked_failed[1]);
	assert_reads(0, "110");
	ck_assert(!reader.is_marked_failed[1]);
	assert_reads(-1, "000");
	ck_assert_str_eq(failure.msg, "exit code 1");
}

static const struct {
	enum stage_kind kind;
	const char *target, *counts;
} outputs[] = {
	{STAGE_COMMAND, "7\n77\n7", "200"},
	{STAGE_COMMAND, "[{\"id\":7},{\"id\":\"other\"},{\"n\":7}]", "110"},
	{STAGE_COMMAND, "7\nkc00000abcw00n00000000\n", "100"},
	{STAGE_TOPIC, "orders", "010"},
};

LOOP_TEST(ids_of_the_server_count_unless_an_output_has_those_of_kchaos,
	  ARRAY_LEN(outputs))
{
	struct assigned_ids *ids = &arrival.sent.assigned;

	ids->member = "id";
	assigned_ids_add(ids, "7", 0);
	assigned_ids_add(ids, "other", 1);
	assigned_ids_sort(ids);
	if (outputs[_i].kind == STAGE_TOPIC)
		arrival_topic("orders", ".", 1);
	reader_open(outputs[_i].kind, outputs[_i].target);
	reader.assigned = ids;
	assert_reads(0, outputs[_i].counts);
}

static const struct {
	struct fake_web_reply reply;
	const char *words;
} responses[] = {
	{{.status = 206, .content = "kc00000abcw00n00000000"}, "206"},
	{{.mood = FAKE_WEB_HANGS_UP}, "the connection ended"},
	{{.mood = FAKE_WEB_BABBLES}, "not HTTP"},
};

LOOP_TEST(an_incomplete_response_has_no_ids, ARRAY_LEN(responses))
{
	struct fake_web *web = fake_web_new();
	char *url = xasprintf("http://127.0.0.1:%d/", fake_web_port(web));

	fake_web_say(web, &responses[_i].reply);
	reader_open(STAGE_URL, url);
	assert_reads(-1, "000");
	ck_assert_msg(strstr(failure.msg, responses[_i].words), "%s", failure.msg);
	fake_web_free(web);
	free(url);
}
