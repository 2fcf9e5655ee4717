/*
 * setup_script.h - whether a service that runs Kafka's tools would do the same in Apache's image.
 *
 * Only what is known to be there counts: any other program, path or syntax means no.
 * Owner: the caller; text_list_release() of `tools`. Threads: any.
 */
#ifndef NODES_SETUP_SCRIPT_H
#define NODES_SETUP_SCRIPT_H

#include "compose/service.h"

/* What the service needs in that image. */
struct setup_needs {
	/* paths at which it calls a tool that the image has elsewhere, or lacks */
	struct text_list tools;
	bool starts_in_kafka; /* it calls bin/TOOL, so its working directory is Kafka's */
};

bool setup_is_portable(const struct service *s, struct setup_needs *out);

#endif
