/*
 * secret_variables.h - the variables that stand for credentials in a file that is meant for committing.
 *
 * Owner: the caller. Threads: main, because the environment is read.
 */
#ifndef BASE_SECRET_VARIABLES_H
#define BASE_SECRET_VARIABLES_H

#include "base/lists.h"

/* Returns the variable of the environment that has this value, or else a name such as KCHAOS_SECRET_API_KEY or
 * KCHAOS_HEADER_COOKIE. It is kept in `variables`, with its value. `kind` is "secret" or "header". */
const char *secret_variable_add(struct pair_list *variables, const char *kind,
				const char *name, const char *value);

/* For a header: the length of "Bearer " or the like, if the environment has what follows it; else 0. */
size_t secret_variable_scheme_length(const char *value);

#endif
