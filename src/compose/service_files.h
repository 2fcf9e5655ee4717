/*
 * service_files.h - files as a service's container sees them.
 *
 * Paths are those in the container. A Compose file's service has what it mounts from this machine; a
 * container that is there has what was read out of it (struct service, `files`).
 * Owner: texts and lists are the caller's. Threads: any.
 */
#ifndef COMPOSE_SERVICE_FILES_H
#define COMPOSE_SERVICE_FILES_H

#include "compose/service.h"

/* Far beyond any server.properties or start script. */
enum { SERVICE_FILE_MAX = 256 * 1024 };

/* What follows the folder in the path: "" or "/data". NULL: the path is not in it. */
const char *path_below(const char *path, const char *folder);

/* The innermost mount that holds a path in the container, or NULL: it is the image's. */
const struct mount_map *mounts_find(const struct mount_map *mounts, size_t len,
				    const char *path);

/* The folder or file of this machine that it has, itself or as a copy; or NULL. */
const char *mount_host_path(const struct mount_map *m);

/* Is something mounted there, whatever it is? */
bool service_mounts(const struct service *s, const char *path);

/* Where it is on this machine; NULL: it is the image's, a volume's or a container's. Caller frees. */
char *service_file_source(const struct service *s, const char *path);

/* Is it a regular file that can be read before the service runs? */
bool service_has_file(const struct service *s, const char *path);

/* -1 with `e`: it cannot be read, or is larger than SERVICE_FILE_MAX. */
int service_file_read(const struct service *s, const char *path, struct strbuf *out,
		      struct err *e);

/* Adds the files with this ending ("" for all) that it mounts, or that lie at most two folders deep in
 * one that it mounts. At most SERVICE_FOLDER_MAX entries of all folders are looked at. */
enum { SERVICE_FOLDER_MAX = 2000 };
void service_files_list(const struct service *s, const char *ending,
			struct text_list *out);

/* All of them but installed libraries, such as node_modules. These do not use up the limit. */
void service_own_files_list(const struct service *s, struct text_list *out);
/* The same of one mount, with .env and the like. */
void mount_own_files_list(const struct mount_map *m, struct text_list *out);

/* Likewise all files of a folder of this machine, as paths from it. */
void folder_files_list(const char *dir, struct text_list *out);

/* ---- variables in texts ---- */

/* The text with the service's own variables filled in; NULL: it names one that the service does not set,
 * which is then in *out_missing. Caller frees both. */
char *placeholders_fill(const struct service *s, const char *text,
			char **out_missing /* or NULL */);

#endif
