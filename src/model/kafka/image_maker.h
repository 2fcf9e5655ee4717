/*
 * image_maker.h - the makers of Kafka images, and how their images differ.
 *
 * An image is known by its name, from whatever registry and with whatever tag.
 * Pure. Threads: any. Fails: never.
 */
#ifndef MODEL_KAFKA_IMAGE_MAKER_H
#define MODEL_KAFKA_IMAGE_MAKER_H

#include "base/base.h"

/* The newest one that kchaos is tested with. */
#define NEWEST_KAFKA_IMAGE "apache/kafka:4.4.0"

/* Lists end with NULL. */
struct image_maker {
	const char *images[4];     /* the first one stands for all in messages */
	const char *prefix;        /* of the variables that are settings of Kafka */
	const char *cluster_id[3]; /* its variables, in all versions of the image */
	unsigned uid;
	const char *log_dir;     /* of the data, unless it is set */
	const char *home;        /* the user may create folders in it */
	const char *volume;      /* a new volume that is mounted here is the user's */
	const char *config_file; /* is read if it is mounted; NULL: none is */
	const char *start;       /* the script that starts the node */
	const char *tools;       /* folder of Kafka's tools; NULL: it has no Java */
	const char *tool_suffix;
	const char *libs;           /* folder of the jars; NULL: it has no Java */
	const char *own_folders[4]; /* that images of others lack */
};

extern const struct image_maker maker_apache, maker_native, maker_confluent,
	maker_bitnami;

/* Is "registry/apache/kafka:4.4.0" the image "apache/kafka"? */
bool image_is(const char *image /* or NULL */, const char *name);

const struct image_maker *image_maker_of(const char *image /* or NULL */); /* or NULL */

/* By the tag: 309 for Kafka 3.9, which is Confluent's 7.9. 0: unknown. */
int image_kafka_version(const char *image /* or NULL */);

/* 3 for Kafka 3.9, also by a tag that has only the major version. 0: unknown. */
int image_kafka_major(const char *image /* or NULL */);

/* As image_kafka_version(), and for an image of an unknown maker a tag that looks like Kafka 3 or 4. */
int image_tag_version(const char *image /* or NULL */);

#endif
