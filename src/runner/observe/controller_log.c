#include "runner/observe/controller_log.h"

#include "base/clock.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define HOUR_NS      (3600 * NS_PER_S)
#define ZONE_STEP_NS (HOUR_NS / 4)
#define ZONE_MAX_NS  (15 * HOUR_NS)

/* The time of "[2026-01-31 12:34:56,789] INFO ...", as if it were UTC. */
static bool local_time_of_line(const char *line, size_t len, int64_t *out_ns)
{
	char text[32];

	if (len < 25 || strncmp(line, "[20", 3) != 0 || line[24] != ']')
		return false;
	(void)snprintf(text, sizeof(text), "%.10sT%.8s.%.3sZ", line + 1, line + 12,
		       line + 21);
	return clock_parse_rfc3339(text, out_ns);
}

void log_style_learn(void *arg, const struct container_log_line *line)
{
	struct log_style *s = arg;
	int64_t local, ahead;

	if (!s->has_controller_lines &&
	    !strstr(line->text, "No appenders could be found"))
		s->has_controller_lines = strstr(line->text,
						 "(org.apache.kafka.controller.") != NULL;
	if (s->has_zone || line->wall_ns < 0 ||
	    !local_time_of_line(line->text, line->len, &local))
		return;
	ahead = local - line->wall_ns;
	if (ahead < -ZONE_MAX_NS || ahead > ZONE_MAX_NS)
		return;
	s->zone_ns = (ahead + ZONE_MAX_NS + ZONE_STEP_NS / 2) / ZONE_STEP_NS *
			     ZONE_STEP_NS -
		     ZONE_MAX_NS;
	s->has_zone = true;
}

static void controller_log_end_line(struct controller_log *l)
{
	struct container_log_line line = {.text = l->line, .len = l->len};
	int64_t local;

	l->line[l->len] = '\0';
	l->len = 0;
	if (local_time_of_line(line.text, line.len, &local)) {
		l->last_wall_ns = local - l->zone_ns;
		l->has_lines = true;
	}
	line.wall_ns = l->last_wall_ns;
	if (l->has_lines && line.wall_ns >= l->from_wall_ns &&
	    line.wall_ns <= l->to_wall_ns)
		l->on_line(l->arg, &line);
}

bool controller_log_feed(void *arg, const char *bytes, size_t n)
{
	struct controller_log *l = arg;

	for (size_t i = 0; i < n; i++) {
		if (bytes[i] == '\n')
			controller_log_end_line(l);
		else if (l->len + 1 < sizeof(l->line))
			l->line[l->len++] = bytes[i];
	}
	return true;
}

static bool controller_log_begin_file(void *arg, UNUSED const char *name)
{
	struct controller_log *l = arg;

	l->len = 0;
	return true;
}

/* At the first line of a new hour, Kafka renames the file after the hour of its last line. */
static void rolled_log_path(int64_t local_hour, char *out, size_t cap)
{
	time_t at = (time_t)(local_hour * 3600);
	struct tm tm = {0};

	(void)gmtime_r(&at, &tm);
	(void)strftime(out, cap, CONTROLLER_LOG_PATH ".%Y-%m-%d-%H", &tm);
}

int controller_log_read(struct controller_log *l, struct engine *en,
			const char *container, struct err *e)
{
	int64_t last = (l->to_wall_ns + l->zone_ns) / HOUR_NS;

	for (int64_t hour = (l->from_wall_ns + l->zone_ns) / HOUR_NS; hour <= last;
	     hour++) {
		char path[64] = CONTROLLER_LOG_PATH;
		struct err why = {0};
		enum engine_result got;

		if (hour < last)
			rolled_log_path(hour, path, sizeof(path));
		got = container_read_dir(en, container, path, controller_log_begin_file,
					 controller_log_feed, l, &why);
		if (got != ENGINE_DONE && got != ENGINE_GONE) {
			*e = why;
			return -1;
		}
	}
	return 0;
}
