/*
 * replace.h - puts a KRaft cluster in the place of a Compose file's Kafka (docs/reference/replacement.md).
 *
 * It changes the model's tree, before the services are read from it. So the result is an ordinary Compose model,
 * which can be written as a file, and later steps need not know of it:
 *   - the nodes are new services;
 *   - each old broker keeps its names and ports, and passes connections to a node that answers;
 *   - dedicated controllers go, and so does a ZooKeeper that only the brokers use;
 *   - other services change only as far as they are understood, and other clusters run as they are.
 * What was done is in the topology's `replacement`. Threads: one. Errors go to the reader's diags.
 */
#ifndef NODES_REPLACE_H
#define NODES_REPLACE_H

#include "compose/nodes/survey.h"

struct replacing;

/* Changes the tree, after choice_check() has passed. A plan without nodes only keeps other clusters out of the test. */
struct replacing *replace_begin(struct compose_reader *r, const struct survey *s,
				const struct replace_plan *plan);
/* When the services of the new tree are read: notes those that the change may break, and frees `x`. */
void replace_end(struct replacing *x);

/* Of the model as it is read: notes the services that a run must wait for before it raises topics. */
void replace_note_setup(struct compose *c);

#endif
