/*
 * program_addresses.h - brings the addresses in the scripts of --program and those of the cluster together.
 *
 * Threads: main. Fails: never; what does not fit is a warning.
 */
#ifndef CLI_OPEN_PROGRAM_ADDRESSES_H
#define CLI_OPEN_PROGRAM_ADDRESSES_H

#include "base/strbuf.h"
#include "compose/service.h"
#include "runner/scenario/script_source.h"

/* Keeps the variables that the run has to set. `c` may be NULL. */
void program_choose_variables(const struct compose *c, const char *command,
			      struct script_source *s);
/* Adds the line `variables` of `cluster`, if the brokers can take the ports of the scripts. */
void program_add_ports(const struct plan *plan, const struct compose *c,
		       const struct script_source *all, size_t n, struct strbuf *out,
		       struct diags *d);

#endif
