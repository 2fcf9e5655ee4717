/*
 * client_names.h - which clients have a property, in librdkafka and in Java; private to scenario/. Of librdkafka it knows
 * the usual ones; the library itself judges the others.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef SCENARIO_CLIENT_NAMES_H
#define SCENARIO_CLIENT_NAMES_H

#include "runner/scenario/java_properties.h"

/* enum java_clients; 0: none. */
unsigned client_name_users(const char *name, bool is_java);
/* The other name of the property, or else `name`. */
const char *client_name_synonym(const char *name);
const char *client_name_nearest(const char *name); /* or NULL */

#endif
