/*
 * recorded.h - Russian translations of the English sentences that run directories contain.
 *
 * Errors and warnings are recorded as finished sentences. Each known sentence has a row here, in the wording of every
 * version that wrote it. Unknown ones stay English. Pure. Threads: any. Fails: never.
 */
#ifndef MESSAGES_RECORDED_H
#define MESSAGES_RECORDED_H

#include "base/strbuf.h"

/* Appends `text` with its numbers written the Russian way: "3.81 s" as "3,81 с", "12.5" as "12,5". */
void units_in_russian(const char *text, struct strbuf *out);

/* Appends the sentence in Russian. */
void recorded_in_russian(const char *text, struct strbuf *out);

#endif
