/*
 * written_scenario.h - the file that `check` and `watch` leave. Its first line has a checksum, so that edits are never overwritten.
 *
 * Threads: main. Fails: only to write.
 */
#ifndef CLI_OUTPUT_WRITTEN_SCENARIO_H
#define CLI_OUTPUT_WRITTEN_SCENARIO_H

#include "base/strbuf.h"
#include "cli/arguments/command.h"

/* Puts variables instead of the credentials of a scenario, and adds them with their values. */
void written_scenario_refer(struct strbuf *text, struct pair_list *variables);
/* For the run that follows. No other thread may run. */
void written_scenario_export(const struct pair_list *variables);
/* Says in one line that `what` needs them, if there are any. */
void written_scenario_name_variables(const struct cli *cli, const char *what,
				     const struct pair_list *variables);

/* Appends that line and the text. */
void written_scenario_seal(const char *command, const char *text, struct strbuf *out);
bool written_scenario_is_unedited(const char *command, const char *sealed);
bool written_scenario_may_replace(const char *command, const char *path);

/* Writes NAME.yaml, or a numbered one. Returns its path, which the caller frees, or NULL. */
char *written_scenario_save(const struct cli *cli, const char *name, const char *text,
			    struct err *e);

#endif
