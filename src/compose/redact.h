/* redact.h - the secrets of a Compose file, and a copy of the file without them. */
#ifndef COMPOSE_REDACT_H
#define COMPOSE_REDACT_H

#include "base/yaml/interpolate.h"

/* Adds those of one document to base/secret.h. To be called before yaml_interpolate(). */
void compose_scan_secrets(const struct ynode *root, yaml_lookup_fn *lookup, void *arg);

/* The file with "***" for all that is not known to be harmless. Caller frees; NULL: it cannot be read. */
char *compose_public_text(const char *path, struct err *e);

#endif
