/*
 * stored.h - faults that are stored with data, such as a read-only database, when that data outlives the cluster.
 *
 * Threads: the caller's. Fails: with the commands that repair the data by hand.
 */
#ifndef FAULT_STORED_H
#define FAULT_STORED_H

#include "runner/fault/heal.h"

/*
 * To be called before a cluster is removed, however its run has ended. Reverts the faults that are stored in the user's
 * storage, or with `keeps_volumes` anywhere. Then it shuts down the data stores on the user's storage. The cluster is to
 * be removed also after a failure: a server that stayed could meet the user's own on the same files.
 */
int stored_faults_revert(struct cluster *c, struct journal *j /* or NULL */,
			 bool keeps_volumes, heal_fn *on_step, void *arg, struct err *e);

/* After the removal: the remaining ones have ended with their data, or were reported. */
void stored_faults_forget(const struct cluster *c, struct journal *j);

/* Others have removed the containers of this entry, so its data is unknown. Warns if the fault is stored. */
void stored_warn_orphan(const struct cluster *c, const struct undo_entry *in);

/* Fails if Kafka's data outlives the run. `what`: "a record cannot be taken back; to write it nevertheless, ...". */
int stored_check_irreversible(struct cluster *c, const char *what, struct err *e);

#endif
