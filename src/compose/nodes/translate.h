/*
 * translate.h - nodes that were written for the image of one maker, on the image of another.
 *
 * Kafka gets the settings that it would have had. What cannot be translated is an error.
 * Threads: one.
 */
#ifndef NODES_TRANSLATE_H
#define NODES_TRANSLATE_H

#include "compose/service.h"

/* Gives the nodes the reader's image, if it has one, and translates them for the image that they have then. One
 * note says how. */
void translate_nodes(struct compose_reader *r);

/* Can the node continue on this image with its variables and its command as they are? */
int service_check_next_image(const struct service *s, const char *image, struct err *e);
/* An error if no node of `arg`, a struct compose, can. */
void compose_check_next_image(const void *arg, const struct ynode *image,
			      struct diags *d);

#endif
