/*
 * usage.h - the examples of each command, and its options in groups. A command takes the options that are listed here.
 * Parsing, help, manual and completion follow from these rows.
 */
#ifndef CLI_ARGUMENTS_USAGE_H
#define CLI_ARGUMENTS_USAGE_H

#include "cli/arguments/command.h"

enum { USAGE_EXAMPLES = 4, USAGE_GROUPS = 6, USAGE_GROUP_OPTIONS = 13 };

struct option_use {
	enum option option; /* never OPTION_HELP, which is zero */
	const char *help;   /* in the command's words; NULL: those of OPTIONS fit */
};

struct option_group {
	const char *title;
	struct option_use uses[USAGE_GROUP_OPTIONS + 1];
};

/* All lists end with a zeroed item. */
struct command_usage {
	const char *command;
	const char *examples[USAGE_EXAMPLES + 1]; /* what follows "kchaos " */
	struct option_group groups[USAGE_GROUPS + 1];
	/* It also takes all options of this command; its own groups may say them in other words. NULL: none. */
	const char *options_of;
};

const struct command_usage *cli_usage(const struct command *c);

/* NULL: the command does not take it, or all commands do, or `c` is NULL. */
const struct option_use *cli_option_use(const struct command *c, size_t option);

/* What the option means for the command, which may be NULL. */
const char *cli_option_help(const struct command *c, size_t option);

#endif
