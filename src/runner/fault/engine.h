/* engine.h - the journal entry of a stopped Docker daemon. Private to engine.c and its tests. */
#ifndef FAULT_ENGINE_H
#define FAULT_ENGINE_H

#include "base/ids.h"

struct engine_undo_entry {
	char *host;
	char *script;     /* the command that starts the daemon */
	struct ids nodes; /* that ran on it */
};
void engine_undo_entry_release(struct engine_undo_entry *i);
char *engine_undo_entry_write(const struct engine_undo_entry *i); /* caller frees */
bool engine_undo_entry_read(const char *text, struct engine_undo_entry *out);

#endif
