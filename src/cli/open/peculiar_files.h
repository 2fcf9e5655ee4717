/*
 * peculiar_files.h - the warnings of `validate` about peculiarities of a cluster that its files already show.
 *
 * Threads: one. Fails: never.
 */
#ifndef CLI_OPEN_PECULIAR_FILES_H
#define CLI_OPEN_PECULIAR_FILES_H

#include "cli/open/open.h"

void peculiar_files_diagnose(const struct compose *c, const struct plan *plan,
			     struct diags *out);

#endif
