/*
 * controller_log.h - the controller's lines ("Fencing broker 2") where they are not in the container's log.
 *
 * Kafka's default logging, and so apache/kafka, writes them to controller.log only. That file has the local
 * time of the container, without a zone; the container's own log tells the zone.
 * Owner: the caller; nothing to release. Threads: one at a time. Fails: as docker/exec.h.
 */
#ifndef OBSERVE_CONTROLLER_LOG_H
#define OBSERVE_CONTROLLER_LOG_H

#include "docker/exec.h"

#define CONTROLLER_LOG_PATH "/opt/kafka/logs/controller.log"

/* What a container's log has shown so far. Zeroed at the start. */
struct log_style {
	bool has_controller_lines;
	bool has_zone;
	int64_t zone_ns; /* local time minus UTC */
};
log_line_fn log_style_learn; /* `arg` is a struct log_style */

/* Reports the lines of a file that lie in a span of time. */
struct controller_log {
	int64_t from_wall_ns, to_wall_ns;
	int64_t zone_ns;
	log_line_fn *on_line;
	void *arg;
	bool has_lines; /* result: there was one, in the span or not */

	int64_t last_wall_ns; /* a line without a time, as in a stack trace, has this one */
	char line[4096];      /* longer ones are cut */
	size_t len;
};
tar_bytes_fn controller_log_feed; /* `arg` is a struct controller_log */

/* Feeds it with the file and with those that were rolled in the span. A missing file is no failure. */
int controller_log_read(struct controller_log *l, struct engine *en,
			const char *container, struct err *e);

#endif
