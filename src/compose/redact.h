/* redact.h - the secrets of a Compose file. compose_public_text() of compose.h writes the file without them. */
#ifndef COMPOSE_REDACT_H
#define COMPOSE_REDACT_H

#include "yaml/interpolate.h"

/* Adds those of one document to base/secret.h. To be called before yaml_interpolate(). */
void compose_scan_secrets(const struct ynode *root, yaml_lookup_fn *lookup, void *arg);

#endif
