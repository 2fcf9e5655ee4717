/*
 * replace.h - puts a KRaft cluster in the place of a Compose file's Kafka (docs/replace.md).
 *
 * It changes the model's tree, before the services are read from it. So the result is an ordinary Compose model,
 * which can be written as a file, and later steps need not know of it:
 *   - the nodes are new services;
 *   - each old broker keeps its names and ports, and passes connections to a node that answers;
 *   - ZooKeeper and dedicated controllers go, and the other services are adapted to that.
 * What was done is in the topology's `replacement`. Threads: one. Errors go to the reader's diags.
 */
#ifndef NODES_REPLACE_H
#define NODES_REPLACE_H

#include "compose/service.h"

/* A reader's `rewrite`. Does nothing unless the options ask for nodes. */
void replace_kafka(struct compose_reader *r, const struct compose_opts *opts);

/* Of the model as it is read: notes the services that a run must wait for before it raises topics. */
void replace_note_setup(struct compose *c);

#endif
