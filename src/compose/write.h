/*
 * write.h - a Compose model as one file that Docker Compose reads alike.
 *
 * Variables stay variables wherever the new file gets the same values from them.
 * Owner: the caller of the text. Threads: one. Fails: never.
 */
#ifndef COMPOSE_WRITE_H
#define COMPOSE_WRITE_H

#include "base/lists.h"
#include "base/strbuf.h"
#include "compose/compose.h"

/*
 * Appends the file of the project `name` for the folder `dir`, from which the model's paths then start.
 * `spelled` gets the variables whose values, perhaps secrets, had to be written out.
 */
void compose_write(struct compose *c, const char *name, const char *dir,
		   struct strbuf *out, struct text_list *spelled);

#endif
