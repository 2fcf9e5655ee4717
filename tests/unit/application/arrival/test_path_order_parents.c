/* Each rule by which a place gets its parent, its writer and its readers. */
#include "application/arrival/path_survey.h"
#include "arrival_kit.h"
#include "base/mem.h"
#include "model/plan/path.h"
#include "unit.h"

static struct path_survey survey;

static void teardown(void)
{
	path_survey_release(&survey);
	arrival_kit_close();
}

/* Places are called a, b, c. Each character of `readers` is a service. */
struct seen_place {
	/* 0: it is a table */
	uint64_t ms;
	const char *by, *readers;
	unsigned delayed_topics;
	bool delays_responses, is_emptied;
};

#define TOPIC(time, writer, services)                               \
	{                                                           \
		.ms = (time), .by = (writer), .readers = (services) \
	}
#define TABLE(topics, responses, emptied)               \
	{                                               \
		0, NULL, "", topics, responses, emptied \
	}

static void survey_add(const struct seen_place *p)
{
	struct surveyed_place *to = &survey.at[survey.len];

	*to = (struct surveyed_place){
		.plan = {.kind = p->ms ? STAGE_TOPIC : STAGE_TABLE,
			 .target = xasprintf("%c", 'a' + (int)survey.len),
			 .by = xstrdup_or_null(p->by),
			 .role = p->is_emptied ? STAGE_PASSES_ON : STAGE_UNDECIDED},
		.sum_ms = p->ms,
		.delayed_topics = p->delayed_topics,
		.delays_responses = p->delays_responses};
	for (const char *r = p->readers; *r; r++)
		text_list_add(&to->readers, (char[]){*r, 0});
	survey.len++;
}

static void assert_path(const char *want)
{
	char *text;

	path_survey_arrange(&survey, arrival.plan);
	text = path_text(arrival.plan);
	ck_assert_str_eq(text, want);
	free(text);
}

static const struct {
	struct seen_place places[5];
	const char *path;
} paths[] = {
	/* equal timestamps */
	{{TOPIC(1, "X", "Y"), TOPIC(1, NULL, "")}, "topic b → X → topic a"},
	{{TOPIC(1, "Y", ""), TOPIC(1, "X", "Y")}, "X → topic b → Y → topic a"},
	{{TOPIC(1, NULL, ""), TOPIC(1, NULL, "")}, "topic a → topic b"},
	/* who can have carried the ids */
	{{TOPIC(1, "X", "Y"), TOPIC(2, "Z", "")}, "X → topic a; Z → topic b"},
	{{TOPIC(1, "X", ""), TOPIC(2, "X", "")}, "X → topic a; X → topic b"},
	{{TOPIC(1, "X", ""), TOPIC(2, "Y", "")}, "X → topic a → Y → topic b"},
	{{TOPIC(1, "X", "Y"), TOPIC(2, NULL, "")}, "X → topic a → topic b"},
	{{TOPIC(1, NULL, ""), TOPIC(2, NULL, ""), TOPIC(3, NULL, "")},
	 "topic a → topic b → topic c"},
	/* request and reply */
	{{TOPIC(1, "X", "Y"),
	  TOPIC(2, "Y", "Z"),
	  TOPIC(3, "Z", "Y"),
	  {0, "Z", "", 6, false, false}},
	 "X → topic a → Y → topic b → Z → topic c; topic b → Z → table d"},
	{{TOPIC(1, "X", "Y"), TOPIC(2, "Y", "X"), {0, "Y", "", 2, true, false}},
	 "X → topic a → Y → topic b; topic a → Y → table c"},
	{{TOPIC(1, "X", "Y"), TOPIC(2, "Y", "X"), TABLE(2, true, false)},
	 "X → topic a → Y → topic b; table c"},
	/* a reader that is also called before the topic */
	{{TOPIC(1, "X", "Y"), {0, "Y", "", 1, true, false}}, "Y → table b → X → topic a"},
	/* tables */
	{{TABLE(0, false, false)}, "table a"},
	{{TOPIC(1, "X", "YZ"), TABLE(0, false, false)}, "X → topic a → table b"},
	{{TOPIC(1, "X", "Y"), TABLE(1, false, false)}, "X → topic a → Y → table b"},
	{{TOPIC(1, NULL, ""), TOPIC(2, NULL, ""), TABLE(0, false, false)},
	 "topic a → topic b; topic a → table c"},
	{{TOPIC(1, "X", "Y"), TABLE(0, true, false)}, "X → topic a; X → table b"},
	{{TOPIC(1, NULL, ""), TABLE(1, true, true), TABLE(1, true, false)},
	 "table b (passes on) → topic a; table c"},
	{{TOPIC(1, NULL, ""), TABLE(1, true, false), TABLE(1, true, true)},
	 "table b; table c (passes on) → topic a"},
};

SUITE(.setup = arrival_kit_open, .teardown = teardown, .timeout = 60);

LOOP_TEST(a_place_follows_the_latest_one_that_can_feed_it, ARRAY_LEN(paths))
{
	for (const struct seen_place *p = paths[_i].places; p->readers; p++)
		survey_add(p);
	assert_path(paths[_i].path);
}

LOOP_TEST(a_table_with_aliases_follows_only_a_topic_that_has_them, 3)
{
	survey_add(&(struct seen_place)TOPIC(1, "X", "Y"));
	survey_add(&(struct seen_place){0, "Y", "", _i == 1, _i == 1, false});
	survey.at[1].plan.has_aliases = true;
	survey.at[1].unrelated_topics = _i == 2;
	assert_path(_i ? "X → topic a" : "X → topic a → Y → table b by key or header");
}

LOOP_TEST(a_log_is_wanted_for_the_only_member_of_a_group_without_a_stage, 4)
{
	char x[] = "X", y[] = "Y", a[] = "a", g[] = "g";
	char *topics[] = {a}, *groups[] = {g};
	struct live_client clients[] = {
		{.service = y, .groups = {.items = groups, .len = 1}},
		{.service = x,
		 .topics_written = {.items = topics, .len = 1},
		 .fetched_ns = NEVER}};
	struct live_traffic t = {.clients = clients, .n_clients = 2};
	struct wanted_logs logs;

	(void)arrival_stage(STAGE_TOPIC, "a");
	arrival_watch("a", 1);
	(void)arrival_group("a", 0);
	if (_i == 1)
		clients[1].service = y;
	if (_i == 2)
		clients[1].groups = clients[0].groups;
	if (_i == 3)
		arrival_stage(STAGE_TABLE, "b")->by = xstrdup(y);
	logs = path_wanted_logs(arrival.plan, &t, arrival.watched);
	ck_assert_uint_eq(logs.len, _i < 2);
	ck_assert(logs.at[0].is_also_writer == (_i == 1));
}

TEST(given_stages_keep_their_writers_and_their_order)
{
	survey_add(&(struct seen_place)TOPIC(1, NULL, "Y"));
	arrival_stage(STAGE_TABLE, "b")->by = xstrdup("Z");
	(void)arrival_stage(STAGE_TABLE, "c");
	arrival_stage(STAGE_TOPIC, "d")->skips = 2;
	assert_path("topic a → Z → table b → table c; topic a → topic d");
}

TEST(a_topic_has_its_first_writer_and_each_reader_once)
{
	char x[] = "X", y[] = "Y", z[] = "Z", a[] = "a", b[] = "b", g[] = "g";
	char *topics[] = {a, b}, *groups[] = {g};
	const struct text_list writes = {.items = topics, .len = 2},
			       reads = {.items = groups, .len = 1};
	struct live_client clients[] = {
		{.topics_written = writes, .groups = reads},
		{.service = y, .program = z, .groups = reads},
		{.program = x, .topics_written = writes},
		{.service = y, .topics_written = writes, .groups = reads},
	};

	survey_add(&(struct seen_place)TOPIC(1, NULL, ""));
	survey_add(&(struct seen_place)TABLE(0, false, false));
	survey_add(&(struct seen_place)TOPIC(1, NULL, ""));
	arrival_watch("a", 1);
	(void)arrival_group("a", 0);
	path_survey_name_clients(&survey,
				 &(struct live_traffic){.clients = clients,
							.n_clients = ARRAY_LEN(clients)},
				 arrival.watched);
	ck_assert_pstr_eq(survey.at[0].plan.by, "X");
	ck_assert_uint_eq(survey.at[0].readers.len, 1);
	ck_assert_str_eq(survey.at[0].readers.items[0], "Y");
	for (size_t i = 1; i < survey.len; i++)
		ck_assert(!survey.at[i].plan.by && !survey.at[i].readers.len);
}
