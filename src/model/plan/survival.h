/*
 * survival.h - a scenario that claims survival, on a cluster that has too few nodes for that.
 *
 * This is a finding about the cluster, not an error in the scenario: the run describes the cluster
 * and fails, without load and faults.
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_PLAN_SURVIVAL_H
#define MODEL_PLAN_SURVIVAL_H

#include "model/cluster/topology.h"
#include "model/plan/plan.h"

/* The number of brokers that the topics of the plan and the loss of one broker need. */
size_t plan_least_brokers(const struct plan *p);

/* The plan expects `survives`, and the cluster has too few voters or brokers. */
bool plan_outgrows_cluster(const struct plan *p, const struct topology *t);

#endif
