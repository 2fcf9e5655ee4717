/*
 * directories.h - whole directories of containers, which need not run and need no tools.
 *
 * Paths are absolute, without a slash at the end. ENGINE_GONE: no such container or directory.
 * Threads and failures as engine.h.
 */
#ifndef DOCKER_DIRECTORIES_H
#define DOCKER_DIRECTORIES_H

#include "docker/engine.h"

/* ENGINE_DONE: there is such a file or directory. */
enum engine_result container_has_path(struct engine *en, const char *id, const char *path,
				      struct err *e);

/* Lets every user write to the directory. Its parent must exist. */
int container_share_dir(struct engine *en, const char *id, const char *dir,
			struct err *e);

/* Copies it to the same path in `to`, with owners and modes, through a temporary file. Its parent must exist. */
enum engine_result container_copy_dir(struct engine *en, const char *from, const char *to,
				      const char *dir, struct err *e);

#endif
