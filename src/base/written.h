/*
 * written.h - remembers which contents kchaos has written, so that it knows an unchanged file of its own in any format.
 *
 * The file `written` of the state directory has the SHA-256 of the last 16 384, the newest first. If it cannot be
 * opened, $TMPDIR/kchaos-written-UID has them.
 * Threads and processes: any. Fails: never; what cannot be remembered counts as the user's.
 */
#ifndef BASE_WRITTEN_H
#define BASE_WRITTEN_H

#include "base/strbuf.h"

enum { WRITTEN_MOST = 16384 };

void written_remember(const struct strbuf *content);
bool written_is_known(const struct strbuf *content);

#endif
