/*
 * open.h - from names on the command line to things that are checked and ready: a scenario with
 * its cluster, a Compose file's cluster.
 *
 * Diagnostics with positions are printed to stderr here, but by diagnose_scenario(); the error then only counts them.
 * Owner: the caller; opened_release() in any case. Threads: main.
 */
#ifndef CLI_OPEN_OPEN_H
#define CLI_OPEN_OPEN_H

#include "base/err.h"
#include "base/yaml/diag.h"
#include "model/cluster/review.h"
#include "model/plan/plan.h"

struct cli;
struct cluster;
struct compose;

struct opened {
	struct plan plan;        /* of a scenario */
	struct compose *compose; /* NULL: the cluster runs already */
	struct cluster *cluster; /* opened, not started */
	char *judges;            /* of its cluster_opts */
	/* Of the Compose file: the findings, and those that are not accepted as messages. */
	struct review review;
	struct diags risks;
	/* Another port of the host stands in for one that was taken. */
	bool has_moved_ports;
};

/* As compose_find(); of a folder, the first file of COMPOSE_FILE if that is set. Caller frees. */
char *compose_find_first(const char *name, struct err *e);

/* Both stages of checking, then the cluster; nothing is started. The scenario is the
 * first argument; --project (else a fresh name), --compose, --image, --client-config and --hosts count. */
int open_scenario(struct opened *o, const struct cli *cli, struct err *e);

/* The same on the cluster of the project of --adopt: it is attached to, nothing is changed. */
int open_adopted(struct opened *o, const struct cli *cli, struct err *e);

/* A cluster without a scenario; it may be up already. --project (else the file's
 * name), --image, --client-config and --hosts count. */
int open_compose(struct opened *o, const struct cli *cli, struct err *e);
void opened_release(struct opened *o);

/* Both stages of checking, without an engine: `o` has no cluster, and with --adopt or an external one no Compose file. */
int check_scenario(struct opened *o, const struct cli *cli, const char *name,
		   struct err *e);
/* compose_has_fixed_address(), after check_scenario() has found a Compose file. */
bool checked_has_fixed_address(const struct opened *o);

/* The same, with nothing printed: what is wrong in the files is in `out`, and any other error in `e`. */
int diagnose_scenario(struct opened *o, const struct cli *cli, const char *name,
		      struct diags *out, struct err *e);

#endif
