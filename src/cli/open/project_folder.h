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

/* The path of the file `name` in `dir` from the root of the Git repository: "./chaos/outage.yaml".
 * Without a repository the root is the current folder if `dir` is in it, otherwise `dir`. */
char *project_path_from_root(const char *dir, const char *name);

#endif
