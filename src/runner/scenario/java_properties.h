/*
 * java_properties.h - the properties of the Java producer and consumer of Kafka 3.3 to 4.4; private to scenario/.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef SCENARIO_JAVA_PROPERTIES_H
#define SCENARIO_JAVA_PROPERTIES_H

#include "base/base.h"

enum { JAVA_PROPERTIES_NEWEST = 404 }; /* as image_kafka_version() */

enum java_clients { JAVA_PRODUCER = 1, JAVA_CONSUMER = 2, JAVA_BOTH = 3 };

struct java_property {
	const char *name;
	enum java_clients clients;
	int since;           /* the first version that has it; 0: all */
	int64_t min, max;    /* of a whole number; both 0: it is none */
	const char *choices; /* "a|b", where * is any text; or NULL */
	bool is_any_case;
};

const struct java_property *java_property_find(const char *name); /* or NULL */
const char *java_property_nearest(const char *name);              /* or NULL */
bool java_property_takes(const struct java_property *p, const char *value);

#endif
