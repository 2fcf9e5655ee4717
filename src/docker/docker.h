/* docker.h - the headers of docker/ that compose/ and cluster/ use. */
#ifndef DOCKER_DOCKER_H
#define DOCKER_DOCKER_H

#include "docker/containers.h"
#include "docker/exec.h"
#include "docker/images.h"
#include "docker/volumes.h"

#endif
