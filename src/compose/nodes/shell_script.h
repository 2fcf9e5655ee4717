/*
 * shell_script.h - the simple commands of a shell script, without running or expanding anything.
 *
 * Owner: the caller; shell_script_release(). Threads: any.
 */
#ifndef NODES_SHELL_SCRIPT_H
#define NODES_SHELL_SCRIPT_H

#include "base/lists.h"

struct shell_script {
	/* Words have no quotes; a $(...) is "$" in its word, and its commands are listed, too. */
	struct text_list *commands;
	size_t n_commands;
	struct text_list functions; /* that it defines */
	struct text_list files;     /* of redirections */
	bool needs_bash;
	bool is_unclear; /* an open quote, a here-document, or too deep a nesting */
};

void shell_script_read(const char *text, struct shell_script *out);
void shell_script_release(struct shell_script *s);

/* The length of NAME in a word "NAME=value"; else 0. */
size_t shell_assignment(const char *word);

#endif
