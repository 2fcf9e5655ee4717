/*
 * run_ids.h - what the files share that follow the ids of requests.
 */
#ifndef RUN_RUN_IDS_H
#define RUN_RUN_IDS_H

#include "application/arrival/places.h"
#include "runner/run/running.h"

struct stage_context running_stage_context(struct running_scenario *r,
					   const atomic_bool *cancel);
/* Those that have their rows by now. */
int running_sent_requests(struct running_scenario *r, size_t workload,
			  struct sent_requests *out, struct err *e);

/* run_arrivals.c, for running_drain(). 1: no id is on its way any more. */
int running_catch_up_ids(struct running_scenario *r, enum drain_purpose purpose,
			 struct err *e);

/* fit_rate.c: leaves a reserve for what an outage leaves. */
void workload_lower_rate(struct workload_plan *w, double overload);

/* Before the first fault; and at the end, to record the tables that were written to since then. */
int running_list_writes(struct running_scenario *r, struct err *e);
int running_note_writes(struct running_scenario *r, struct err *e);
/* Of the databases that this phase may restart; NULL: of all. */
int running_save_writes(struct running_scenario *r, const struct phase_plan *before,
			struct err *e);

#endif
