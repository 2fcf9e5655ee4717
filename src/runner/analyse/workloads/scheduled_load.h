/*
 * scheduled_load.h - counts the records of a workload by phase: due, served in time, late, never.
 * Owner: the finding that is filled in. Fails: never.
 */
#ifndef ANALYSE_WORKLOADS_SCHEDULED_LOAD_H
#define ANALYSE_WORKLOADS_SCHEDULED_LOAD_H

#include "runner/analyse/common/series.h"
#include "runner/analyse/findings/findings.h"

struct scheduled_load_input {
	const struct findings *f; /* its phases and measurement must be set */
	const struct workload_plan *plan;
	const struct workload_series *series;
	const struct records *records; /* produce: to find gaps in seq; else NULL */
};

/* Fills run, phases, shares and the steady p99 of `w`; not the values that depend on outages. */
void scheduled_load_count(struct workload_finding *w,
			  const struct scheduled_load_input *in);

#endif
