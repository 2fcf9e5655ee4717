/*
 * readers.h - the parts of reading a Compose file; private to compose/.
 *
 * Each function reads one construct of the file into its struct and reports its errors. Nothing is returned, because
 * one error does not end the search for others.
 */
#ifndef COMPOSE_READERS_H
#define COMPOSE_READERS_H

#include "compose/values.h"

/* Reads the value of one key of a service. */
typedef void read_key_fn(struct compose_reader *r, struct service *s,
			 const struct ynode *v);

/* container.c */
read_key_fn read_own_name, read_command, read_entrypoint, read_network_mode, read_pid,
	read_ipc, read_cpu_quota, read_swappiness, read_devices, read_logging,
	read_label_file, read_pull_policy, read_scale, read_extra_hosts;
/* A service needs an image, or a name for the one that is built. */
void check_image(struct compose_reader *r, struct service *s);

read_key_fn read_build;                                     /* build.c */
read_key_fn read_environment, read_env_file, read_profiles; /* env.c */
read_key_fn read_ports, read_expose;                        /* ports.c */
read_key_fn read_volumes, read_tmpfs;                       /* mounts.c */

/* limits.c */
read_key_fn read_deploy, read_ulimits, read_cpus, read_memswap, read_healthcheck,
	read_stop_grace, read_restart;

/* secrets.c: `secrets` and `configs`, at the top level and of a service. */
read_key_fn read_secrets, read_configs;
void read_file_objects(struct compose_reader *r, const struct ynode *root);
/* 0444 as YAML's numbers or as a text, which is octal; false: an error was reported. */
bool read_file_mode(const struct ynode *n, unsigned *out, struct diags *d);

/* resources.c: the top level's networks and volumes. */
void read_resources(struct compose_reader *r, const struct ynode *root);

/* links.c: references to other parts of the file. */
read_key_fn read_service_networks, read_depends_on, read_links, read_external_links,
	read_volumes_from;

#endif
