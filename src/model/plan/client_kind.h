/*
 * client_kind.h - the kinds of clients that run workloads, and their properties.
 *
 * Each row has a driver, `ID_ops` in load/drivers/ID.c (load/client.h). All other code asks for a
 * property, not for a kind.
 *
 * Threads: const. Fails: never.
 */
#ifndef MODEL_PLAN_CLIENT_KIND_H
#define MODEL_PLAN_CLIENT_KIND_H

#include "model/plan/plan.h"

struct client_kind {
	/* the value of the workload's key `client` */
	const char *client;
	enum workload_kind role;
	/* It sends a number of `records` as fast as possible. They have no due times, and no row
	 * each. */
	bool is_unscheduled;
	/* It runs in a container beside the brokers, and does not use the login of kchaos. A pause
	 * freezes the whole process, heartbeats included. */
	bool in_container;

	/* What actions cannot do, as a sentence after "workload 'NAME' ". NULL: they can. */

	/* stop, kill, pause and start it */
	const char *refuses_change;
	const char *refuses_pause;
	/* give a consumer a time for each record */
	const char *refuses_slowing;
	/* add records to its schedule */
	const char *refuses_burst;
	/* be the first to start it: `started: false` */
	const char *refuses_late_start;
};

#define DEFAULT_CLIENT "librdkafka"

/* clang-format off */
#define JAVA_STARTS_AT_ONCE \
	"has 'client: java', which starts before the first phase; use librdkafka, or stop-client"

/* X(ID, CLIENT, ROLE, PROPERTIES...) */
#define PRODUCER_KINDS(X) \
	X(librdkafka_producer, DEFAULT_CLIENT, PRODUCE, .in_container = false) \
	X(java_producer, "java", PRODUCE, .in_container = true, \
	  .refuses_pause = "writes with 'client: java', which cannot be paused: Kafka's tool " \
			   "would send afterwards what was due meanwhile; use stop-client or " \
			   "kill-client", \
	  .refuses_burst = "writes with 'client: java', and Kafka's tool cannot change its " \
			   "rate; use a second workload that start-client starts for this time", \
	  .refuses_late_start = JAVA_STARTS_AT_ONCE)

#define CONSUMER_KINDS(X) \
	X(librdkafka_consumer, DEFAULT_CLIENT, CONSUME, .in_container = false) \
	X(java_consumer, "java", CONSUME, .in_container = true, \
	  .refuses_slowing = "reads with 'client: java', and Kafka's tool takes no time for a " \
			     "record; use librdkafka, or pause-client", \
	  .refuses_late_start = JAVA_STARTS_AT_ONCE)

/* Chosen by other keys than `client`: by `records`, `program` and `ask`. */
#define OTHER_KINDS(X) \
	X(perf_producer, DEFAULT_CLIENT, PRODUCE, .is_unscheduled = true, \
	  .refuses_change = "has 'records' instead of a rate; its client cannot be changed", \
	  .refuses_late_start = "has 'records' instead of a rate; say with 'phase' when it starts") \
	X(program, "program", PROGRAM, .in_container = false) \
	X(prober, DEFAULT_CLIENT, REQUEST, \
	  .refuses_change = "sends requests; only clients that produce or consume can be changed")
/* clang-format on */

#define CLIENT_KINDS(X) PRODUCER_KINDS(X) CONSUMER_KINDS(X) OTHER_KINDS(X)

/* The values of `client` for a table of fields: "librdkafka|java". */
#define CLIENT_CHOICE(id, client, ...) "|" client
#define CLIENT_CHOICES(KINDS)          (&(KINDS(CLIENT_CHOICE))[1])

/* In the order of CLIENT_KINDS. */
extern const struct client_kind client_kinds[];

/* Never NULL: a client that this version does not know, in a stored run, counts as the default. */
const struct client_kind *client_kind_of(const struct workload_plan *w);

/* False for acks=0, where nothing proves that a record was written. */
static inline bool workload_measurable(const struct workload_plan *w)
{
	return w->kind != WORKLOAD_PRODUCE || w->acks != ACKS_NONE;
}

/* Does each record or request have a due time and a row? */
static inline bool workload_has_due_times(const struct workload_plan *w)
{
	return !client_kind_of(w)->is_unscheduled;
}

/* Can a burst add to its records? */
static inline bool client_kind_takes_bursts(const struct client_kind *k)
{
	return k->role == WORKLOAD_PRODUCE && !k->is_unscheduled && !k->refuses_burst;
}

#endif
