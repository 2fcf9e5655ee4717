/*
 * spill.h - arrays that grow with the length of a run, kept on disk instead of in memory.
 *
 * A large array is a mapped temporary file without a name, so the kernel can drop its pages, and nothing is left after
 * a crash. It lies in $TMPDIR, /var/tmp or /tmp. A small one is on the heap, as is one that has no room there.
 * Addresses never change.
 *
 * Threads: any. Fails: only spill_map_file(), with errno.
 */
#ifndef BASE_SPILL_H
#define BASE_SPILL_H

#include "base/base.h"

/* Zeroed, as by xcalloc(). */
void *spill_new(size_t n, size_t size);
void spill_free(void *array /* or NULL */);

/* Maps a file for reading; the caller may close it. NULL: failed. */
void *spill_map_file(int fd, size_t bytes);
void spill_unmap_file(void *at, size_t bytes);

/* A loop over such an array or file calls this for each item. Now and then it gives back the pages that were used.
 * Without it they stay mapped until memory is scarce. */
void spill_step(void);

#endif
