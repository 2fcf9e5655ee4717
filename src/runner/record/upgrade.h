/*
 * upgrade.h - gives the records of earlier versions the members that they have only as sentences.
 *
 * Owner: the run. Threads: one. Fails: never.
 */
#ifndef RECORD_UPGRADE_H
#define RECORD_UPGRADE_H

#include "model/cluster/topology.h"
#include "model/run/event.h"

void event_upgrade(struct event *ev);
void timeline_upgrade(struct timeline *t);
void topology_upgrade(struct topology *t);

#endif
