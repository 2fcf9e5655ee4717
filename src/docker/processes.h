/* processes.h - the processes of a running container. Threads as engine.h. */
#ifndef DOCKER_PROCESSES_H
#define DOCKER_PROCESSES_H

#include "docker/engine.h"

/* Is its first process a shell? False also if the engine does not tell. */
bool container_runs_shell(struct engine *en, const char *id);

#endif
