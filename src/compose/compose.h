/*
 * compose.h - an ordinary Compose file, read for one cluster: what to start. nodes/load.h reads
 * one and finds which of it is Kafka.
 *
 * Variables come from the caller, then the environment, then .env beside the file. One that is set in neither
 * and stands for the host port of a published port gets a free port, so that two clusters from one
 * file can run side by side: its default when that is free, else another. A chosen port belongs to
 * this process until compose_free(), also while its node is down.
 * Ports are bound to 127.0.0.1 only. What this program does not support is an error where leaving
 * it out would change the cluster, else a note.
 *
 * Owner: the caller; compose_free(). Threads: one, then const.
 */
#ifndef COMPOSE_COMPOSE_H
#define COMPOSE_COMPOSE_H

#include "base/lists.h"
#include "base/yaml/tree.h"
#include "model/cluster/override.h"
#include "model/cluster/topology.h"
#include "model/kafka/client_config.h"

struct compose;

struct compose_opts {
	const char *project; /* instead of the file's name; NULL */
	/* without `project`: makes the file's name unique; NULL */
	const char *project_suffix;
	const struct params *variables; /* beat the environment's; NULL: none */
	/* merged over the first; NULL or empty: none */
	const struct text_list *more_files;
	/* Adds the "NAME=value" of an image that is on this machine. NULL: images are not asked. */
	void (*image_env)(const char *image, struct text_list *out);
	const char *image; /* of Kafka nodes, instead of the file's; NULL */
	/* of the file's Kafka; NULL: it runs as it is */
	const struct replace_plan *replace;
	const struct overrides *overrides; /* of nodes and environments; NULL: none */
	/* lets clients into a secured cluster; NULL: as its brokers do */
	const struct client_config *client;
	const struct hosts *hosts; /* to place the nodes on; NULL or empty: one engine */
	bool choose_ports; /* false: a variable's default stands, nothing is looked at or held */
	bool ports_on_other_machine; /* ports are of another machine: it is unknown whether a default is free there */
};

void compose_free(struct compose *c); /* NULL is fine */

/* The file, then those it takes in: override, included, extended; each once. */
void compose_paths(const struct compose *c, struct text_list *out);

/* The first file of COMPOSE_FILE, as the environment or the folder's .env sets it; NULL: unset. Caller frees. */
char *compose_file_of_variable(const char *folder);

const char *compose_project(const struct compose *c);

/* The nodes, with the ports as chosen. */
const struct topology *compose_topology(const struct compose *c);

/* Has it what only one cluster of a machine can have: a fixed host port or subnet, the host's network, or an external one?
 * `c` was read with `choose_ports`. */
bool compose_has_fixed_address(const struct compose *c);

#endif
