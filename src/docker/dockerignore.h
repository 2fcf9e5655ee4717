/*
 * dockerignore.h - which files of a build context the patterns of a .dockerignore exclude.
 *
 * Pure. Owner: the caller; text_list_release(). Fails: never; a pattern that is not valid matches nothing.
 */
#ifndef DOCKER_DOCKERIGNORE_H
#define DOCKER_DOCKERIGNORE_H

#include "base/lists.h"

/* Adds the patterns of the file's text, without comments and in their shortest form; exceptions begin with '!'. */
void dockerignore_parse(const char *text, struct text_list *out);

/* `path` is relative to the context. The last pattern that matches it, or a folder above it, decides. */
bool dockerignore_excludes(const struct text_list *patterns, const char *path);

#endif
