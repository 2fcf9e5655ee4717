/*
 * console.h - standard output and standard error. All that is printed to them becomes inert (base/inert.h), and a write
 * that fails is noted, so commands print without looking at either.
 *
 * Threads: any, between console_open() and console_finish().
 */
#ifndef CLI_OUTPUT_CONSOLE_H
#define CLI_OUTPUT_CONSOLE_H

#include "base/err.h"

/* Replaces `stdout` and `stderr`. They then have no fileno(). */
void console_open(void);
/* -1: standard output lacks something. A closed pipe, as after `head`, is no error. */
int console_finish(struct err *e);

/* `stream` is `stdout` or `stderr`. */
bool console_is_terminal(const FILE *stream);
/* Prints bytes as they are: our own commands to a terminal or runner, and finished reports. */
void console_write_raw(FILE *stream, const char *bytes, size_t n);

#endif
