/*
 * connectors.h - the states of the connectors of Kafka Connect over time, and the problems that their failures are.
 * Rules: docs/reference/connect.md.
 *
 * Pure. Owner: the findings. Threads: const. Fails: never.
 */
#ifndef ANALYSE_SUBJECTS_CONNECTORS_H
#define ANALYSE_SUBJECTS_CONNECTORS_H

#include "model/run/connector.h"
#include "runner/analyse/subjects/application.h"

struct connector_span {
	struct span when;
	struct connector_status status;
};

struct connector_finding {
	/* borrowed from its first span */
	const char *name;
	/* By time, without gaps; the last one has no end. */
	struct connector_span *spans;
	size_t n_spans;
};

/* Before the clients are judged. */
void find_connectors(const struct findings *f, struct application *a);
void connectors_release(struct application *a);

/* Makes each failure after the poison record a warning, and its clients poisoned. */
void find_poisoned_connectors(const struct findings *f, struct application *a);
/* After find_client_returns(): a failure takes the place of what the silence of its clients has shown. */
void find_failed_connectors(const struct findings *f, struct application *a);

/* For how much of `s` it had this state. */
int64_t connector_time_in(const struct connector_finding *c, enum connector_state state,
			  struct span s);

#endif
