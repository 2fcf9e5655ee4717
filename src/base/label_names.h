/*
 * label_names.h - the labels by which the containers of a project are found. cluster/labels.h has all others.
 */
#ifndef BASE_LABEL_NAMES_H
#define BASE_LABEL_NAMES_H

/* `kchaos down` removes only what has this label */
#define LABEL_PROJECT "io.kchaos.project"
/* "node", "service", "network", "volume", "helper", "holder", "outpost", "lock", "second-instance" */
#define LABEL_ROLE            "io.kchaos.role"
#define LABEL_COMPOSE_PROJECT "com.docker.compose.project"
/* "false": the service is no node of the tested cluster, whatever its settings are */
#define LABEL_NODE "io.kchaos.node"
/* CPU weight and parent cgroup of the container were set by kchaos, not by the user */
#define LABEL_CPU_PRIORITY "io.kchaos.cpu-priority"

#endif
