/*
 * completion.h - completion of command lines, made of the tables of commands and options.
 *
 * Names that only the machine knows (scenarios, run directories, nodes) are asked for when they are wanted, by
 * `kchaos completion scenarios|runs|nodes|projects|terms`.
 */
#ifndef CLI_OUTPUT_COMPLETION_H
#define CLI_OUTPUT_COMPLETION_H

#include "base/strbuf.h"

void completion_bash(struct strbuf *out);
void completion_zsh(struct strbuf *out);
void completion_fish(struct strbuf *out);

#endif
