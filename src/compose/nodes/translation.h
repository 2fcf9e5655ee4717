/*
 * translation.h - what the files that translate a node share; private to nodes/.
 *
 * Owner: translate_nodes(), for one node. Threads: one. Errors go to the diags; they name variables, never
 * their values.
 */
#ifndef NODES_TRANSLATION_H
#define NODES_TRANSLATION_H

#include "compose/service.h"
#include "model/kafka/image_maker.h"

/* Of all nodes together. */
struct translation_summary {
	struct text_list changes; /* "the cluster id" */
	/* variables and files that the new image does not read */
	struct text_list unused;
};

struct translation {
	struct compose_reader *reader;
	struct service *service;
	const struct image_maker *from, *to;
	bool has_read_file; /* its mounted settings have become variables */
	struct translation_summary *summary;
};

const struct ynode *translation_place(const struct translation *t);
void translation_refuse(struct translation *t, const char *fmt, ...) PRINTF_LIKE(2, 3);
void translation_note(struct translation *t, const char *fmt, ...) PRINTF_LIKE(2, 3);
bool makers_share_variables(const struct image_maker *a, const struct image_maker *b);
bool makers_share_scripts(const struct image_maker *a, const struct image_maker *b);

/* translate_settings.c */
void translate_settings(struct translation *t);
void translation_set(struct translation *t, const char *key, const char *value);

/* translate_paths.c: data folders, mounts, commands; after the settings. */
void translate_paths(struct translation *t);
/* Instead, for a node that was written for an image of no known vendor. */
void translate_own_image_data(struct translation *t);

/* `at` is the place of a new one. */
void service_put_variable(struct service *s, const char *name, const char *value,
			  const struct ynode *at);

#endif
