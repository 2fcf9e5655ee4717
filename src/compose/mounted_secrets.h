/*
 * mounted_secrets.h - adds the secrets of the files that a service mounts to base/secret.h, as the service may log them.
 *
 * Threads: any. Fails: never; a file that cannot be read here has nothing to mask.
 */
#ifndef COMPOSE_MOUNTED_SECRETS_H
#define COMPOSE_MOUNTED_SECRETS_H

#include "compose/service.h"

/* Of the files that it mounts one by one, and of the configuration in its folders. */
void service_add_mounted_secrets(const struct service *s);

/* By its name: .env, .ini, .properties, .yaml and so on. Any other file may be source code. */
bool file_is_configuration(const char *path);

#endif
