/*
 * harmless.h - the one rule for which values of the user may be recorded and shown. It is an allow list: a value that
 * is not known to be harmless counts as a secret (secret.h, docs/reference/touches.md#secrets).
 * Threads: any. Fails: never.
 */
#ifndef BASE_HARMLESS_H
#define BASE_HARMLESS_H

#include "base/base.h"

/* `name`: a property, variable, label or option in any spelling, such as linger.ms or KAFKA_NODE_ID. */
bool value_is_harmless(const char *name, const char *value);

/* An absolute path in lower case, whatever its name is. */
bool value_is_plain_path(const char *value);

#endif
