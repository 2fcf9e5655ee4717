/* faulty_services.h - services that are no nodes and have errors: they are left out, and the file is accepted. */
#ifndef NODES_FAULTY_SERVICES_H
#define NODES_FAULTY_SERVICES_H

#include "compose/service.h"

/*
 * Of a model that was read with errors: adds the services that have them, each with its
 * first one. false: an error is about a node or the file as a whole.
 */
bool faulty_services_find(struct compose *c, const struct diags *d,
			  struct pair_list *out);

#endif
