/*
 * peculiar_setup.h - what `validate`, a run and its analysis share about a peculiar cluster.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_RUN_PECULIAR_SETUP_H
#define MODEL_RUN_PECULIAR_SETUP_H

#include "model/run/effective_settings.h"

/* In the environment of a run: the names of the nodes that got a volume from kchaos, with spaces between them. */
#define ADDED_VOLUMES "volumes added"
/* There, too: the run of its series whose cluster it has taken over. */
#define SHARED_CLUSTER "cluster taken from"

/*
 * Adds the nodes that set `id` at the start although their role ignores it, if all nodes that apply it have Kafka's default
 * according to `source`. Returns "key=value", which the caller frees; NULL: there are none.
 */
char *setting_on_wrong_role(const struct effective_settings *s, const struct topology *t,
			    enum setting_id id, enum setting_source source,
			    struct ids *nodes);

#endif
