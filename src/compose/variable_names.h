/* variable_names.h - the variables that a Compose file uses. yaml/interpolate.c fills them in. */
#ifndef COMPOSE_VARIABLE_NAMES_H
#define COMPOSE_VARIABLE_NAMES_H

#include "compose/compose.h"

/* Their names, each once. */
void variables_read_by(const struct compose *c, struct text_list *out);

/* Adds "variable NAME" for each that is set, in any place, with "***" unless its value is harmless. */
void variables_describe(const struct compose *c, struct params *out);

/* A warning for each of `map` (a scenario's `variables`) that the file never reads. */
void variables_check(const struct compose *c, const struct ynode *map, struct diags *d);

#endif
