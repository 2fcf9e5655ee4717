/* The logs of a stored run as one text. */
#include "cli/output/log_text.h"

#include "base/clock.h"
#include "record_kit.h"
#include "runner/analyse/analyse.h"
#include "unit.h"

#include <stdlib.h>

static struct kit dir;
static struct run run;
static struct findings f;

/* The phases begin at 10 s and 20 s; the second one at midnight. */
static void begin(void)
{
	struct err e = {0};
	struct stream *events;

	dir = kit_new();
	events = kit_stream(&dir, "events.jsonl");
	for (int i = 0; i < 4; i++) {
		struct event ev = EVENT(PHASE, (i + 3) / 2 * (10 * NS_PER_S));

		ev.phase = i / 2;
		ev.up = i % 2 == 0;
		stream_event(events, &ev);
	}
	kit_put_text(&dir, "logs/kafka1.log",
		     "+11.000000000 out order 1 status=200\n"
		     "+12.000000000 out order 2 status=200\n"
		     "+13.000000000 out order 3 status=500\n"
		     "+21.000000000 out order 4 status=200\n");
	kit_put_text(&dir, "logs/kafka2.log",
		     "+9.500000000 out \033[31mred\033[0m\033[2J\n"
		     "+11.500000000 err failed\n"
		     "+11.500000000 err \tat a\n"
		     "no time\n"
		     "+14.000000000 err failed\n"
		     "+14.000000000 err \tat a\n");
	kit_close(&dir);
	kit_open(&dir, &run);
	ck_assert(clock_parse_rfc3339("2026-01-31T23:59:40Z", &run.header.wall_start_ns));
	ck_assert_int_eq(findings_make_outline(&f, &run, NULL, &e), 0);
}

static void end(void)
{
	findings_release(&f);
	run_close(&run);
	kit_remove(&dir);
}

static void assert_printed(const struct log_choice *choice, const char *expected)
{
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);

	ck_assert_ptr_nonnull(out);
	logs_print(&f, choice, out);
	ck_assert_int_eq(fclose(out), 0);
	ck_assert_str_eq(text, expected);
	free(text);
}

SUITE(.setup = begin, .teardown = end);

TEST(lines_are_merged_and_folded_between_landmarks)
{
	assert_printed(
		&(struct log_choice){.within = {INT64_MIN, INT64_MAX}},
		"# +0 s is 2026-01-31T23:59:50.000Z; --all shows 2 folded messages\n"
		"# logs/kafka2.log could not be read completely\n"
		"   -0.500 s  kafka2  red\\x1b[2J\n"
		"   +0.000 s  ==      phase 1: steady\n"
		"   +1.000 s  kafka1  order 1 status=200  [1 more like it until +2.000 s]\n"
		"   +1.500 s  kafka2  failed  [1 more like it until +4.000 s]\n"
		"   +1.500 s  kafka2   at a\n"
		"   +3.000 s  kafka1  order 3 status=500\n"
		"  +10.000 s  ==      phase 2: hurt\n"
		"  +11.000 s  kafka1  order 4 status=200\n"
		"  +20.000 s  ==      end of the phases\n");
}

TEST(source_time_and_tail_choose_lines)
{
	struct log_choice choice = {.within = {0, 15 * NS_PER_S},
				    .tail = 2,
				    .is_unfolded = true,
				    .is_utc = true};

	text_list_add(&choice.sources, "kafka1");
	assert_printed(&choice, "# +0 s is 2026-01-31T23:59:50.000Z\n"
				"# logs/kafka2.log could not be read completely\n"
				"2026-01-31T23:59:52.000Z  kafka1  order 2 status=200\n"
				"2026-01-31T23:59:53.000Z  kafka1  order 3 status=500\n");
	text_list_release(&choice.sources);
}

TEST(times_are_those_of_the_report_or_of_the_day)
{
	static const struct {
		const char *text;
		int64_t ms; /* 0: it is none */
	} times[] = {
		{"+2.5", 12500},
		{"+2.50 s", 12500},
		{"-3s", 7000},
		{"1m30s", 100000},
		{"23:59:55.5", 15500},
		{"00:01", 80000},
		{"00:00:05 UTC", 25000},
		{"2026-02-01T03:00:00+03:00", 20000},
		{"soon", 0},
		{"25:00", 0},
		{"+", 0},
		{"1e99", 0},
	};

	for (size_t i = 0; i < ARRAY_LEN(times); i++) {
		int64_t ns = 0;
		bool is_time = log_time_parse(&f, times[i].text, &ns);

		ck_assert_msg(is_time == (times[i].ms != 0) &&
				      ns == times[i].ms * NS_PER_MS,
			      "%s", times[i].text);
	}
}
