/*
 * steps.h - the steps of findings_make() in this folder. Each may use the results of those before it.
 */
#ifndef ANALYSE_REASONS_STEPS_H
#define ANALYSE_REASONS_STEPS_H

#include "runner/analyse/cluster/replay.h"

/* The latest instant at which the cause of the outage can have happened (attribution.c). */
int64_t begun_by_ns(const struct findings *f, const struct window *w);

/* All that follows from the state of the cluster (replay.c): controllers, ISR, states at phase boundaries; of
 * each outage, the shares of cluster and client and the reasons. */
void find_cluster(struct findings *f, const struct records *records);

/* The action that caused each outage, and when its partition recovered (attribution.c). */
struct attributions;
struct attributions *attributions_new(const struct replay *r);
void attributions_after(struct attributions *s, const struct replay *r);
void attributions_free(struct attributions *s);

/* The reason of each outage (outage_reasons.c). */
struct outage_reasons;
struct outage_reasons *outage_reasons_new(const struct replay *r);
/* Before the events of an instant are applied: outages that began since the last one. */
void outage_reasons_before(struct outage_reasons *y, const struct replay *r);
void outage_reasons_after(struct outage_reasons *y, const struct replay *r);
/* Takes `y`; after controllers_finish(). */
void outage_reasons_finish(struct outage_reasons *y, struct replay *r);

#endif
