/*
 * setting_names.h - the names of the settings of nodes and topics, in Kafka 3.3 to 4.4. A name that is missing here may
 * still be one of a newer Kafka or of a vendor.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_CLUSTER_SETTING_NAMES_H
#define MODEL_CLUSTER_SETTING_NAMES_H

#include "base/base.h"

bool setting_is_of_nodes(const char *name);
bool setting_is_of_topics(const char *name);
/* Nodes do not report it: it is a secret, or belongs to a plug-in. */
bool setting_is_unreported(const char *name);

/* Each may return NULL. */
const char *setting_nearest_of_nodes(const char *name);
/* For a name that no node knows: the one that was surely meant. */
const char *setting_meant_of_nodes(const char *name);
const char *setting_nearest_of_topics(const char *name);
/* "log.retention.ms" for "retention.ms", and back. */
const char *setting_default_on_nodes(const char *of_topics);
const char *setting_override_on_topics(const char *of_nodes);
/* The one that counts if a node has both: "log.roll.ms" for "log.roll.hours". */
const char *setting_stronger(const char *of_nodes);

/* "TRUE" and "true", "0.50" and "0.5", "[a, b]" and "a,b". */
bool setting_values_equal(const char *a, const char *b);

#endif
