/* stop.h - the actions stop and start on one node, for those that contain them. Private to fault/. */
#ifndef FAULT_STOP_H
#define FAULT_STOP_H

#include "runner/fault/action.h"

int stop_node(struct node_job *job, struct err *e);
int start_node(struct node_job *job, struct err *e);

#endif
