/*
 * registry_login.h - the logins that `docker login` keeps on this machine, for an engine that fetches an image: engines keep
 * none, the client sends one with each request.
 *
 * Taken as the docker client does it: from $DOCKER_AUTH_CONFIG; else from config.json in $DOCKER_CONFIG or ~/.docker, by the
 * program docker-credential-NAME of `credHelpers` or `credsStore`, else by `auths`.
 * Owner: the caller of the texts. Threads: any. Fails: never; a source of logins that does not work is a warning, and
 * without a login the request is anonymous.
 */
#ifndef DOCKER_REGISTRY_LOGIN_H
#define DOCKER_REGISTRY_LOGIN_H

#include "base/base.h"

/* Asked about ten times a second while a credential program works: has the whole thing been called off? */
typedef bool login_off_fn(void *arg);

/* The header "X-Registry-Auth: ..." for fetching the image `ref`; NULL: no login. Caller frees; never to be logged. */
char *registry_login_header(const char *ref, login_off_fn *is_off /* or NULL */,
			    void *arg);

/* The registry of an image's name: "docker.io", "registry.example:5000". Caller frees. */
char *registry_of_image(const char *ref);

#endif
