#include "runner/report/sections/time_of_day.h"

#include "base/clock.h"

char *format_run_time(char *buf, size_t cap, const struct findings *f, int64_t at_ns)
{
	/* The times of a damaged run may overflow. */
	uint64_t wall_ns = (uint64_t)f->run->header.wall_start_ns + (uint64_t)at_ns;

	return clock_format_wall(buf, cap, (int64_t)wall_ns);
}

struct message sentence_time_of_day(const struct findings *f, int64_t at_ns)
{
	return message_textf("%.8s UTC", UTC_TEXT(f, at_ns) + 11);
}

struct message clock_zero_text(const struct findings *f)
{
	const char *wall = UTC_TEXT(f, f->begin_ns);

	return message_textf("%.10s %.12s UTC", wall, wall + 11);
}

struct message sentence_clock_zero(const struct findings *f)
{
	if (!f->run->header.plan.n_phases || !f->phases[0].begun)
		return MESSAGE_NONE;
	return MESSAGE(CLOCK_ZERO, clock_zero_text(f));
}
