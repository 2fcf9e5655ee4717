/*
 * replace_option.h - `--nodes`: a cluster in the place of a Compose file's Kafka (nodes/replace.h).
 * Owner: the caller. Threads: main.
 */
#ifndef CLI_OPEN_REPLACE_OPTION_H
#define CLI_OPEN_REPLACE_OPTION_H

#include "cli/arguments/command.h"
#include "compose/compose.h"

/* Leaves `plan` as it is without the option. */
int replace_plan_of_option(const struct cli *cli, struct replace_plan *plan,
			   struct err *e);

/* What was replaced and raised, on stderr; nothing if the cluster is the file's own. */
void print_replacement(const struct replacement *r, const char *image);

/* Prints on stderr the user's command with `--nodes`, unless that is 0. */
void advise_nodes(const struct cli *cli, int nodes);

/* Is one of the errors that the file has no KRaft node? */
bool diags_have_other_kafka(const struct diags *d);

/* Are the file's errors, which are in `d`, of a Kafka that is meant to be replaced, and can it be? */
bool compose_wants_nodes(const char *path, const struct compose_opts *opts,
			 const struct diags *d);

/* The file with such a cluster, as a file for the folder `dir`. Appends. */
int replaced_compose_text(const struct cli *cli, const char *path, const char *dir,
			  struct strbuf *out, struct err *e);

bool file_is_in_folder(const char *path, const char *dir);

/* Such a file in another folder needs the variables of the .env beside `path`; a copy would spread its secrets. */
int link_dotenv(const char *path, const char *dir, struct err *e);

#endif
