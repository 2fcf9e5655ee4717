/*
 * command_environment.h - the environment of the user's commands: that of kchaos, and KCHAOS_PROJECT, KCHAOS_NODES,
 * KCHAOS_CONTAINERS and KCHAOS_BOOTSTRAP, which describe the cluster.
 *
 * Owner: the caller; command_environment_free(). Threads: any. Fails: never.
 */
#ifndef MODEL_CLUSTER_COMMAND_ENVIRONMENT_H
#define MODEL_CLUSTER_COMMAND_ENVIRONMENT_H

#include "base/lists.h"
#include "model/cluster/topology.h"

/* Returns texts "NAME=value", with NULL at the end. `t` NULL: the cluster was removed. */
char **command_environment_new(const struct topology *t);
/* The same for a program that keeps running: Python is told not to hold its output back. */
char **command_environment_of_program(const struct topology *t);
/* With KCHAOS_NODE_ID and KCHAOS_NODE_HOST of a node of an external cluster. */
char **command_environment_of_node(const struct topology *t, const struct node *n);
/* Takes `env`, and returns it with these variables. */
char **command_environment_add(char **env, const struct pair_list *variables);
void command_environment_free(char **env);

#endif
