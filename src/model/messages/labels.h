/*
 * labels.h - Russian for the single words in tables: titles, and states as runs record them.
 *
 * Not for texts of the user, who may call a topic "node". Pure. Threads: any. Fails: never.
 */
#ifndef MESSAGES_LABELS_H
#define MESSAGES_LABELS_H

#include "base/lang.h"

/* Returns `english` itself if there is no translation. */
const char *label_in(const char *english, enum lang lang);

#endif
