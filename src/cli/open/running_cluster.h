/*
 * running_cluster.h - what open.c and running_cluster.c need of each other.
 */
#ifndef CLI_OPEN_RUNNING_CLUSTER_H
#define CLI_OPEN_RUNNING_CLUSTER_H

#include "cli/open/open.h"
#include "runner/scenario/scenario.h"

int diags_check_errors(const struct diags *d, const char *what, struct err *e);
int scenario_check_clients(struct scenario *s, const char *image /* or NULL */,
			   struct diags *d, struct err *e);

/* Applies the options as far as that needs no answer of the adopted or external cluster. */
int scenario_apply_unattached(const struct cli *cli, struct scenario_source src,
			      struct scenario *s, struct diags *d, struct err *e);

/* Sets o->cluster, and checks the scenario against it. Changes nothing there. */
int open_external(struct opened *o, const struct cli *cli, struct scenario *s,
		  struct err *e);

/* Applies --cluster and --set. The names in shipped scenarios get a prefix, because the cluster may have a topic `payments`. */
struct scenario_source external_source(const struct cli *cli, struct scenario_source src);
/* Refuses the options for containers, and applies the others. */
int external_apply_options(const struct cli *cli, struct plan *plan, struct err *e);
struct credentials_place external_credentials_place(const struct cli *cli,
						    const struct plan *plan);

#endif
