/*
 * write.h - a Compose model as one file that Docker Compose reads alike.
 *
 * Variables stay variables, so that the file has no secret that the user's files do not have.
 * Owner: the caller of the text. Threads: one. Fails: never.
 */
#ifndef COMPOSE_WRITE_H
#define COMPOSE_WRITE_H

#include "base/strbuf.h"
#include "compose/compose.h"

/* Appends the file of the project `name`. `is_elsewhere`: for another folder; the model's paths become absolute. */
void compose_write(struct compose *c, const char *name, bool is_elsewhere,
		   struct strbuf *out);

#endif
