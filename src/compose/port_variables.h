/* port_variables.h - variables that stand for host ports; private to compose/. */
#ifndef COMPOSE_PORT_VARIABLES_H
#define COMPOSE_PORT_VARIABLES_H

#include "compose/service.h"

/* Chooses a free port for each such variable of the document that is not set. */
void port_variables_choose(struct compose *c, const struct ynode *root, struct diags *d);

/* The host part of a short port, "${A:-1}" of "127.0.0.1:${A:-1}:9092", its colons inside braces
 * not taken for the port's own. Returns NULL when there is none; *out_len its length. */
const char *port_host_part(const char *text, size_t *out_len);

/* Exactly one variable and nothing else: its name (caller frees) and default (0: none, or no
 * port). NULL: something else. */
char *port_variable(const char *text, size_t len, uint16_t *out_default);

#endif
