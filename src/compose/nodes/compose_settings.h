/*
 * compose_settings.h - the settings that decide how long a failure lasts, from a Compose file.
 *
 * Owner: the caller; compose_settings_release(). Threads: any. Fails: never; what the file does not say has Kafka's
 * default.
 */
#ifndef COMPOSE_NODES_COMPOSE_SETTINGS_H
#define COMPOSE_NODES_COMPOSE_SETTINGS_H

#include "compose/compose.h"
#include "model/failures/failover_settings.h"

struct compose_settings {
	struct failover_settings failover;
	struct node_traits *traits; /* by node */
};

/* `c` NULL: there is no Compose file. */
void compose_settings_read(struct compose_settings *out, const struct compose *c,
			   const struct topology *t);
void compose_settings_release(struct compose_settings *s);

#endif
