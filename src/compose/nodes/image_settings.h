/* image_settings.h - settings of Kafka that a node's image has in its ENV. */
#ifndef NODES_IMAGE_SETTINGS_H
#define NODES_IMAGE_SETTINGS_H

#include "compose/service.h"

/*
 * Adds them to the variables of the services that are nodes with them; those of the Compose file have priority. They
 * are read from the Dockerfile of a service that is built, else from the image, if it is on this machine.
 */
void nodes_add_image_settings(struct compose_reader *r);

#endif
