/*
 * replace_option.h - `--nodes` and `--kafka`: a cluster in the place of a Compose file's Kafka (nodes/replace.h).
 * Owner: the caller. Threads: main.
 */
#ifndef CLI_OPEN_REPLACE_OPTION_H
#define CLI_OPEN_REPLACE_OPTION_H

#include "cli/arguments/command.h"
#include "compose/compose.h"

/* Leaves `plan` as it is without the options. */
int replace_plan_of_option(const struct cli *cli, struct replace_plan *plan,
			   struct err *e);

/* What was replaced and raised, on stderr; nothing if the cluster is the file's own. */
void print_replacement(const struct replacement *r, const char *image);

/* Prints on stderr the user's command with `--nodes`, unless that is 0. */
void advise_nodes(const struct cli *cli, int nodes);

/* The same with three nodes, if the file, which was refused as it is, is accepted with them. */
void advise_usual_nodes(const struct cli *cli, const char *path,
			const struct compose_opts *opts);

/* A warning at each service that the replacement may break. */
void warn_of_replacement(const struct compose *c, struct diags *d);

/* The file with such a cluster, as a file for the folder `dir`. Appends. The caller frees the project's name. */
int replaced_compose_text(const struct cli *cli, const char *path, const char *dir,
			  struct strbuf *out, char **out_project, struct err *e);

/* Such a file in another folder needs the variables of the .env beside `path`; a copy would spread its secrets. */
int link_dotenv(const char *path, const char *dir, struct err *e);

#endif
