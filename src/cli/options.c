/* options.c - the table of options, and which of them a command allows. */
#include "cli/command.h"

const struct option_row cli_options[OPTION_COUNT] = {
#define OPTION_ROW(id, name, letter, arg, help) [OPTION_##id] = {name, letter, arg, help},
	OPTIONS(OPTION_ROW)
#undef OPTION_ROW
};

enum { ALWAYS = OPT(HELP) | OPT(VERSION) | OPT(QUIET) | OPT(VERBOSE) };

_Static_assert(OPTION_COUNT <= 32, "a command's options are bits of an unsigned");

bool cli_allows(const struct command *c, size_t option)
{
	unsigned may = ALWAYS | (c ? c->options : 0);

	return (may >> option & 1U) != 0;
}
