/*
 * settings_file.h - which properties file has the settings of a service's Kafka.
 *
 * The one that its command or start script names; else one where images look for it; else any that is
 * mounted and has process.roles. A file of the image that is named nowhere is a template.
 * Owner: the caller; settings_file_release(). Threads: any.
 */
#ifndef NODES_SETTINGS_FILE_H
#define NODES_SETTINGS_FILE_H

#include "compose/service.h"

struct settings_file {
	char *path; /* in the container; NULL: there is none */
	bool beats_variables;
	char *others; /* paths, if several files are possible and none is preferred; or NULL */
};
void settings_file_find(const struct service *s, struct settings_file *out);
void settings_file_release(struct settings_file *f);

/* Of an existing container: the files that may have its settings, once the start scripts were read. */
void settings_file_candidates(const struct service *s, struct text_list *out);

/* Does the text have process.roles? */
bool settings_file_has_roles(const char *text);

/* ---- the command ---- */

/* Entrypoint and command as words; a word that is a shell's whole script is taken apart, and gets the
 * values of its variables. */
void start_command_words(const struct service *s, struct text_list *out);

/* The scripts (*.sh) among those words, by their paths in the container. */
void start_command_scripts(const struct service *s, struct text_list *out);

/* Does it run Kafka's client tools, and no server? */
bool start_command_is_client(const struct service *s);

#endif
