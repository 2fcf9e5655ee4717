/*
 * script_servers.h - the bootstrap servers in the text of a script. Private to scenario/.
 *
 * Owner: the caller. Threads: any. Fails: never.
 */
#ifndef SCENARIO_SCRIPT_SERVERS_H
#define SCENARIO_SCRIPT_SERVERS_H

#include "runner/scenario/script_source.h"

/* Fills `servers` and `other_ports`. */
void script_find_servers(struct script_source *out, const char *command,
			 const char *text);

#endif
