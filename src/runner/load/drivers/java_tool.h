/*
 * java_tool.h - a container in which one of Kafka's own Java tools runs, and the events that the
 * tool prints.
 *
 * The container has the image and the networks of the brokers, and connects to the listener that
 * they use among themselves. Its labels are those of a helper: `kchaos down` and `kchaos heal`
 * remove it if kchaos could not.
 *
 * The tools print a line of JSON for each event, with the time in milliseconds of the container's
 * clock. The smallest difference to the time of arrival converts it, so the clocks need not agree.
 *
 * Owner: the caller; java_tool_free(). Threads: one at a time.
 */
#ifndef LOAD_DRIVERS_JAVA_TOOL_H
#define LOAD_DRIVERS_JAVA_TOOL_H

#include "base/lists.h"
#include "docker/json.h"
#include "runner/load/client.h"

struct java_event {
	const char *name; /* "producer_send_success" */
	int64_t at_ms;    /* on the clock of the container */
	int64_t at_ns;    /* on the clock of the run */
	const json_t *members;
};
typedef void java_event_fn(struct client *c, const struct java_event *event);

/* All of it is borrowed for the call, except `client`. */
struct java_tool_spec {
	struct client *client;
	const char *class_name;    /* "org.apache.kafka.tools.VerifiableProducer" */
	const char *config_option; /* "--producer.config" */
	/* besides the topic, the brokers and the configuration */
	const struct text_list *arguments;
	const struct params *config; /* properties; those of the workload replace them */
	java_event_fn *on_event;
};

void java_add_option(struct text_list *to, const char *option, const char *value);

struct java_tool;
struct java_tool *java_tool_start(const struct java_tool_spec *spec, struct err *e);

/* Reports events, and waits up to `timeout_ms` for the first. False: the tool has ended. */
bool java_tool_poll(struct java_tool *t, int timeout_ms);

/* A time of the container's clock on the clock of the run, as it is known by now. */
int64_t java_tool_time(const struct java_tool *t, int64_t container_ms);

/* Asks the tool to end in order; java_tool_poll() reports what it still does. If it ends without
 * this, a warning and an event show what it printed last. */
void java_tool_end(struct java_tool *t);

/* ... and waits for its end, for at most `timeout_ns`. False: it still runs. */
bool java_tool_end_wait(struct java_tool *t, int64_t timeout_ns);

/* Ends the tool in order, or as a crash does, as effect->state says, and reports what it still
 * does. A tool that does not stop in CLIENT_STOP_NS is killed. Sets effect->state, and at_ns if it
 * has stopped. */
int java_tool_stop(struct java_tool *t, struct client_effect *effect, struct err *e);

/* Freezes all threads of the tool, also those that send heartbeats, or lets them continue. */
int java_tool_freeze(struct java_tool *t, bool is_frozen, struct err *e);

void java_tool_free(struct java_tool *t); /* removes the container; takes NULL */

#endif
