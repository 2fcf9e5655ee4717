/*
 * compose_copies.h - the copies of the Compose files in a run directory, as plain YAML. No path in them is followed.
 *
 * Owner: the caller; compose_copies_release(). Threads: one. Fails: never; a copy that cannot be read has no services.
 */
#ifndef RECORD_COMPOSE_COPIES_H
#define RECORD_COMPOSE_COPIES_H

#include "base/params.h"
#include "base/yaml/tree.h"

constexpr size_t COMPOSE_COPIES_MAX = 100;

struct compose_copies {
	struct yaml_doc *files[COMPOSE_COPIES_MAX];
	size_t len;
	/* the mapping `services` of each document; later ones win */
	struct ynode **services;
	size_t n_services;
};

/* Loads the first `most` copies. `dir` may be nullptr. */
void compose_copies_load(struct compose_copies *c, const char *dir, size_t most);
void compose_copies_release(struct compose_copies *c);

/* Sets the variables of the service's `environment`. `service` may be nullptr. */
void copied_service_environment(const struct ynode *service, struct params *out);

#endif
