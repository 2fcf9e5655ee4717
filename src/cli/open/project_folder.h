/*
 * project_folder.h - what surrounds a folder of the user's project: its Compose file and the root
 * of its repository. Links are resolved; the folder must exist.
 *
 * Owner: the caller frees the results. Threads: any. Fails: never.
 */
#ifndef CLI_OPEN_PROJECT_FOLDER_H
#define CLI_OPEN_PROJECT_FOLDER_H

/* The file that `docker compose` takes in `dir`, which may be in a folder above it, as a path from
 * `dir`: "../docker-compose.yml". NULL: none. */
char *project_find_compose(const char *dir);

/* The root of the Git repository that has `dir`. Without one, it is the highest of `dir`, the current folder and the
 * folder of the file `compose` (or NULL) that has `dir` in it. */
char *project_root(const char *dir, const char *compose);

/* "./chaos/outage.yaml". NULL: `path` is outside of `root`. */
char *project_path_from_root(const char *root, const char *path);

#endif
