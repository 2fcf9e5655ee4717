/*
 * products.h - what the command line calls of the other products. Each fills in its members before main().
 */
#ifndef CLI_ARGUMENTS_PRODUCTS_H
#define CLI_ARGUMENTS_PRODUCTS_H

#include "cli/arguments/command.h"
#include "model/plan/plan.h"
#include "runner/fault/heal.h"

struct init_ci;

struct cli_products {
	/* ---- external/ ---- */

	/* NULL on failure. */
	struct cluster *(*open_external)(const struct external_plan *x,
					 const struct client_config *client,
					 struct err *e);
	/* Names the cluster. Fails if the plan changes its nodes without --allow-faults. */
	int (*confirm_external)(const struct cli *cli, const struct plan *plan,
				const struct topology *t, struct err *e);
	int (*choose_external_topics)(struct cluster *c, const struct plan *plan,
				      struct err *e);
	/* Reverts what a run has left. */
	int (*heal_external)(const char *project, heal_fn *on_step, void *arg,
			     struct err *e);

	/* ---- application/ ---- */

	/* Sets `has_application` and `runs_as_it_is`. False: the Compose file has errors. */
	bool (*read_ci_project)(struct init_ci *ci);
	/* The scenario of `kchaos check`, as far as the options of the job can make it invalid. */
	int (*write_ci_check)(const struct init_ci *ci, struct strbuf *out,
			      struct err *e);
};

extern struct cli_products cli_products;

/* Gives a row of `commands` its function. */
void cli_provide_command(const char *name,
			 int (*run)(const struct cli *cli, struct err *e));

#endif
