/*
 * init_ci.h - the jobs of `kchaos init --template ci`. They run the scenario if the project has a cluster, and
 * `kchaos check` if it has an application. All their paths start at the root of the repository.
 *
 * Owner: the caller; init_ci_release(). Threads: main. Fails: if the jobs could not run in a checkout.
 */
#ifndef CLI_COMMANDS_INIT_CI_H
#define CLI_COMMANDS_INIT_CI_H

#include "cli/arguments/command.h"
#include "cli/help/template.h"

struct init_ci {
	const struct cli *cli;
	const char *dir;
	char *root;
	/* the user's file, as a path from the current folder; NULL: init writes a cluster */
	char *compose;
	/* in the place of its Kafka; 0: it runs as it is */
	int nodes;
	/* It has a service that may be an application; it has brokers enough. */
	bool has_application, runs_as_it_is;
	bool has_dotenv;
	/* the GitHub job has a placeholder for the repository of kchaos */
	bool lacks_repository;
	/* The jobs run `kchaos check`; they run the scenario. */
	bool checks, runs_scenario;
	struct template_job jobs[2];
	size_t n_jobs;
	/* the rules by which the cluster has findings */
	struct text_list risks;
	/* the variables that its options refer to */
	struct pair_list secrets;
};

/* For other templates: refuses the options that only go into a job. */
int init_ci_refuse_options(const struct cli *cli, struct err *e);

/* `compose` is the user's file as a path from `dir`, or NULL. `nodes` is the value of --nodes, or its default. */
int init_ci_read_project(struct init_ci *out, const struct cli *cli, const char *dir,
			 const char *compose, int nodes, struct err *e);

/* Appends the texts of the jobs. `scenario` is the path that `text` will be written to; without `text` it is there. */
int init_ci_write_jobs(struct init_ci *ci, const char *scenario, const char *text,
		       struct strbuf *github, struct strbuf *gitlab, struct err *e);

/* Adds a value of --header. */
int ci_read_header(const char *header, struct pair_list *out, struct err *e);

/* What the jobs test, and what they need. */
void init_ci_print(const struct init_ci *ci);
void init_ci_release(struct init_ci *ci);

#endif
