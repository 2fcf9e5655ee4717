/*
 * log_dir_settings.h - the directories in which a node keeps its data, by its settings.
 *
 * Owner: the caller; log_dirs_release(). Threads: any.
 */
#ifndef NODES_LOG_DIR_SETTINGS_H
#define NODES_LOG_DIR_SETTINGS_H

#include "compose/service.h"

enum { LOG_DIR_KEYS = 3, IMAGE_LOG_DIRS = 4 };
/* Kafka's settings that name them, and the defaults of the images. */
extern const char *const log_dir_keys[LOG_DIR_KEYS],
	*const image_log_dirs[IMAGE_LOG_DIRS];

/* Paths are absolute, without a slash at the end. */
struct log_dirs {
	struct text_list logs; /* log.dirs; empty: unknown */
	char *metadata;        /* metadata.log.dir; NULL: the first of `logs` */
};
void log_dirs_release(struct log_dirs *l);

/* Replaces what Kafka's `settings` say: log.dirs, log.dir, metadata.log.dir. */
void log_dirs_apply(struct log_dirs *l, const struct pair_list *settings);

const char *log_dirs_metadata(const struct log_dirs *l);            /* NULL: unknown */
void log_dirs_all(const struct log_dirs *l, struct text_list *out); /* each once */

/* Where a service may keep its data, before it exists: by its settings, else the defaults of all images. */
void log_dirs_expected(const struct service *s, struct text_list *out);

/* Adds the settings that the service needs to use these directories with any image.
 * Returns whether the service had left them to its image. */
bool log_dirs_pin(const struct log_dirs *l, const struct service *s,
		  struct pair_list *settings);

/* Adds the absolute paths of a list with commas. */
void log_dirs_add_paths(struct text_list *out, const char *list);

/* Returns whether the service is configured by variables. */
bool log_dirs_of_service(const struct service *s, struct log_dirs *out);

/* Docker empties such a mount when the container stops. */
bool service_keeps_logs_in_tmpfs(const struct service *s);

#endif
