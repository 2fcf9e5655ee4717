#include "runner/observe/controller_log.h"

#include "base/clock.h"
#include "unit.h"

static int64_t utc(const char *text)
{
	int64_t ns = 0;

	ck_assert(clock_parse_rfc3339(text, &ns));
	return ns;
}

static struct log_style style_of(const char *text)
{
	struct container_log_line line = {.wall_ns = utc("2026-03-01T12:00:02Z"),
					  .text = text,
					  .len = strlen(text)};
	struct log_style s = {0};

	log_style_learn(&s, &line);
	return s;
}

static const struct {
	const char *line;
	bool has_zone;
	int64_t minutes;
} zones[] = {
	{"[2026-03-01 12:00:00,100] INFO read two seconds late", true, 0},
	{"[2026-03-01 17:45:01,900] INFO Kathmandu", true, 345},
	{"[2026-03-01 04:00:01,900] INFO Los Angeles", true, -480},
	{"[2025-03-01 12:00:00,100] INFO an old file, printed again", false, 0},
	{"[2026-03-01 12:00", false, 0},
	{"===> Launching", false, 0},
};

LOOP_TEST(the_zone_follows_from_a_line_and_dockers_time, ARRAY_LEN(zones))
{
	struct log_style s = style_of(zones[_i].line);

	ck_assert(s.has_zone == zones[_i].has_zone);
	ck_assert_int_eq(s.zone_ns, zones[_i].minutes * 60 * NS_PER_S);
}

TEST(only_the_logger_makes_a_line_the_controllers)
{
	ck_assert(style_of("INFO x (org.apache.kafka.controller.QuorumController)")
			  .has_controller_lines);
	ck_assert(
		!style_of(
			 "\tat org.apache.kafka.controller.QuorumController.run(X.java:1)")
			 .has_controller_lines);
	ck_assert(
		!style_of(
			 "log4j:WARN No appenders could be found for logger (org.apache.kafka.controller.QuorumController).")
			 .has_controller_lines);
}

TEST(lines_of_the_span_are_reported_with_their_stack_traces)
{
	static const char file[] = "[2026-03-01 14:59:59,999] before\n\tat before\n"
				   "[2026-03-01 15:00:00,000] within\n\tat within\n"
				   "[2026-03-01 15:01:00,001] after\n";
	struct strbuf got = STRBUF_INIT;
	struct controller_log l = {.from_wall_ns = utc("2026-03-01T12:00:00Z"),
				   .to_wall_ns = utc("2026-03-01T12:01:00Z"),
				   .zone_ns = NS_PER_S * 3 * 3600,
				   .on_line = log_line_append,
				   .arg = &got};

	for (const char *at = file; *at; at++)
		ck_assert(controller_log_feed(&l, at, 1));
	ck_assert_str_eq(strbuf_text(&got),
			 "[2026-03-01 15:00:00,000] within\n\tat within\n");
	strbuf_release(&got);
}
