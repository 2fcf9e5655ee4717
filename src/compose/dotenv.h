/*
 * dotenv.h - files of variables: .env and what env_file names; private to compose/.
 *
 * Read as Compose reads them:
 *
 *     NAME=value  NAME: value  export NAME=value   up to the line's end or " #"; $VARIABLES are replaced
 *     NAME='it\'s $5'                              as it stands, also over several lines
 *     NAME="a\tb ${VARIABLE} \$5"                  with \a \b \f \n \r \t \v \\ \" \$ \0101; any other '\' stays
 *     NAME                                         its value from outside, or left out when that is unset
 *
 * With `is_raw` (env_file's `format: raw`) each line is NAME=value or NAME, and a value is what is written.
 * A byte-order mark is skipped; a file that is not UTF-8 where it matters is refused.
 * Owner: the list is the caller's. Threads: any. Fails: with the line.
 */
#ifndef COMPOSE_DOTENV_H
#define COMPOSE_DOTENV_H

#include "base/lists.h"
#include "base/yaml/interpolate.h"

struct dotenv_file {
	const char *path;
	bool may_lack; /* no error when there is no such file */
	bool is_raw;
	/* Both may be NULL. Variables from outside beat those of the file; those of earlier files do not. */
	yaml_lookup_fn *outside, *earlier;
	void *arg;
	/* for variables that are not set, and the error of dotenv_read(); or NULL */
	struct diags *diags;
	const struct ynode *at; /* where these belong; may be NULL */
};

/* Adds the variables to `out`, which is empty or holds what an earlier call made. */
void dotenv_read(const struct dotenv_file *file, struct pair_list *out);

/* The same from a text; an error is returned, not reported. */
int dotenv_read_text(const struct dotenv_file *file, const char *text,
		     struct pair_list *out, struct err *e);

/* Does a name begin or end with white space of any width? */
bool env_is_padded(const char *name);

#endif
