/*
 * config_providers.h - "${env:NAME}", "${file:PATH:KEY}" and "${dir:PATH:FILE}" in client properties:
 * what the three config providers that come with Kafka make of them.
 *
 * Owner: the list is the caller's. Threads: one. Fails: -1, never with a value in the message.
 */
#ifndef MODEL_KAFKA_CONFIG_PROVIDERS_H
#define MODEL_KAFKA_CONFIG_PROVIDERS_H

#include "base/err.h"
#include "base/lists.h"

/*
 * Replaces the references in security.protocol, sasl.* and ssl.*. One to a name that is not in
 * config.providers is plain text, as in Kafka. Relative paths start at `dir`.
 */
int config_providers_resolve(struct pair_list *properties, const char *dir,
			     struct err *e);

#endif
