/*
 * settings.h - the settings of Kafka in a service, from all places.
 *
 * Four places, as the images read them: KAFKA_ variables (apache/kafka, Confluent), KAFKA_CFG_
 * variables (Bitnami), a properties file that is mounted (settings_file.h), `--override k=v` in
 * the command. An override beats all; a file that the command names beats variables, any other
 * mounted file is beaten by them. Keys are Kafka's own: "node.id". Of a container that is there the
 * files are those that it sees itself (struct service), whatever lies on this machine.
 *
 * Owner: the caller; settings_release(). Places point into the service's tree, or into the files, which
 * the settings keep. Threads: any.
 * Fails: a file that cannot be read is a warning in the diags, and its settings are missing.
 */
#ifndef NODES_SETTINGS_H
#define NODES_SETTINGS_H

#include "compose/service.h"

/* How the user wrote it: KAFKA_NODE_ID, KAFKA_CFG_NODE_ID or node.id. */
enum setting_form { SETTING_VARIABLE, SETTING_CFG_VARIABLE, SETTING_PROPERTY };

struct kafka_setting {
	char *key;
	char *value; /* with the service's variables filled in */
	char *missing; /* the variable that `value` needs and the service does not set; or NULL */
	bool is_computed; /* only the shell in the container knows a part of `value` */
	enum setting_form form;
	const struct ynode *at; /* NULL: of a cluster known from its containers */
	struct ynode *place;    /* owned: `at` of one from a file */
};

struct settings {
	struct kafka_setting *items;
	size_t len;
	struct source *file; /* the properties file; NULL: none */
};

void settings_read(const struct service *s, struct settings *out, struct diags *d);
void settings_release(struct settings *s);

/* Adds a setting that is not there yet. */
void settings_add_default(struct settings *s, const char *key, const char *value);

/* Sets one that is an option in the command of the service. */
void settings_set_by_command(struct settings *out, const struct service *s,
			     const char *key, const char *value);

/* apache/kafka without settings is a cluster of one node: its settings, when `out` is empty and the
 * service is such a one. */
bool settings_of_image(const struct service *s, struct settings *out);

/* An image of Apache, Confluent or Bitnami. Others may find settings by themselves, such as the id. */
bool settings_image_is_known(const struct service *s);

/* Are these all settings of Kafka? Custom images may have more in files that are not mounted. */
bool settings_are_whole(const struct service *s, const struct settings *all);

/* NULL: unset, empty, or not known because of a variable. *out_at is left alone then. */
const char *settings_get(const struct settings *s, const char *key,
			 const struct ynode **out_at /* or NULL */);

/* The setting itself, also when its value is not known; NULL: unset. */
const struct kafka_setting *settings_find(const struct settings *s, const char *key);

/* A key as the user of these settings writes it: "KAFKA_NODE_ID", "KAFKA_CFG_NODE_ID" or "node.id". Caller
 * frees. */
char *settings_name(const struct settings *s, const char *key);

/* KAFKA_NODE_ID and KAFKA_CFG_NODE_ID are "node.id"; two underscores stand for one, three for a
 * hyphen. NULL: no setting. Caller frees. */
char *setting_key(const char *variable);
/* The other way: KAFKA_NODE_ID for "KAFKA_" and "node.id". Caller frees. */
char *setting_variable(const char *prefix, const char *key);

/* The variable of the service for a setting such as "advertised.listeners"; NULL: by none. */
struct env_var *service_setting(struct service *s, const char *setting);

#endif
