/*
 * image_variables.h - which variables the images of each vendor read as settings, and what they set by themselves.
 *
 * Pure. Threads: any. Fails: never.
 */
#ifndef NODES_IMAGE_VARIABLES_H
#define NODES_IMAGE_VARIABLES_H

#include "model/kafka/image_maker.h"

/* Does the image turn this variable into a setting? */
[[nodiscard]] bool maker_reads_variable(const struct image_maker *maker,
					const char *name);

/* Bitnami's image takes some settings also without CFG_; then they beat those with it. */
[[nodiscard]] bool bitnami_has_alias(const char *name);
/* The name itself, unless it is an old one. */
[[nodiscard]] const char *bitnami_present_name(const char *name);

/* Bitnami lays its variables over Kafka's sample file for one node; the others begin with an empty file. */
struct maker_default {
	const char *key, *of_kafka, *of_bitnami;
};
/* Ends with a row without a key. */
extern const struct maker_default maker_defaults[];

#endif
