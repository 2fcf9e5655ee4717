#include "runner/cluster/reach.h"

#include <errno.h>
#include <inttypes.h>
#include <net/if.h>
#include <netdb.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/os.h"
#include "base/rng.h"
#include "base/str.h"
#include "docker/docker.h"
#include "docker/own_container.h"
#include "runner/cluster/labels.h"

/* 0 if a socket can be bound to an address of the host, or else why not. */
static int reach_try_bind(const char *host, int port)
{
	struct addrinfo hints = {.ai_socktype = SOCK_STREAM}, *all;
	int error = EADDRNOTAVAIL;
	char service[16];

	(void)snprintf(service, sizeof(service), "%d", port);
	if (getaddrinfo(host, service, &hints, &all) != 0)
		return error;
	for (const struct addrinfo *a = all; a && error; a = a->ai_next) {
		int fd = os_socket(a->ai_family, SOCK_STREAM);

		if (fd < 0)
			continue;
		error = bind(fd, a->ai_addr, a->ai_addrlen) == 0 ? 0 : errno;
		(void)close(fd);
	}
	freeaddrinfo(all);
	return error;
}

bool reach_host_is_here(const char *host)
{
	return reach_try_bind(host, 0) == 0;
}

/* Of "tcp://[::1]:2375", or of ssh. Caller frees. */
static char *reach_engine_host(const struct engine_where *w)
{
	const char *host = w->url + strlen("tcp://");

	if (w->ssh_host)
		return xstrdup(w->ssh_host);
	return *host == '[' ? xstrndup(host + 1, strcspn(host + 1, "]"))
			    : xstrndup(host, strcspn(host, ":"));
}

/* Makes a network for a moment, and looks for its bridge among the interfaces here. */
static bool reach_sees_bridge(struct engine *en)
{
	char *name = xasprintf("kchaos-%08" PRIx32, (uint32_t)rng_fresh_seed());
	struct network_spec spec = {.name = name};
	struct err unmade = {0}, left = {0};
	bool sees = true;
	char *id = NULL;

	labels_beside(name, "network", NULL, NULL, &spec.labels);
	pair_list_set(&spec.options, "com.docker.network.bridge.name", name);
	if (network_create(en, &spec, &id, &unmade) == ENGINE_DONE) {
		sees = if_nametoindex(name) != 0;
		(void)network_remove(en, id, &left);
	}
	pair_list_release(&spec.labels);
	pair_list_release(&spec.options);
	FREE_TEXTS(id, name);
	return sees;
}

/* A proxy or an alias of ssh may lead back here. Rootless engines and Docker Desktop have no bridge to see. */
static bool reach_engine_is_here(struct engine *en)
{
	struct engine_info info = {0};
	struct err unknown = {0};
	char name[256] = "";
	bool is;

	(void)gethostname(name, sizeof(name) - 1);
	if (engine_info(en, &info, &unknown) < 0 || strstr(info.os, "Docker Desktop"))
		is = true;
	else if (info.is_rootless || info.is_podman)
		is = strcmp(name, info.host_name) == 0;
	else
		is = reach_sees_bridge(en);
	engine_info_release(&info);
	return is;
}

static bool reach_runs_in_engine(struct engine *en)
{
	char *id = own_container_find(en);
	bool does = id != NULL;

	free(id);
	return does;
}

int reach_check_engine(struct engine *en, struct err *e)
{
	const struct engine_where *w = engine_where(en);
	char *host = w->socket_path ? NULL : reach_engine_host(w);
	bool reaches = !host || reach_host_is_here(host) || reach_runs_in_engine(en) ||
		       reach_engine_is_here(en);

	free(host);
	if (reaches)
		return 0;
	return err_set(
		e, CODE_HOST_UNREACHED,
		"the Docker daemon at %.100s publishes the nodes' ports on its own 127.0.0.1, which kchaos cannot reach from here: "
		"run kchaos in a container of that daemon ('kchaos init --template ci' writes such a job for docker-in-docker), "
		"or name the machine and its address with '--hosts FILE'",
		w->url);
}

int reach_check_nodes(struct engine *en, const struct topology *t, bool are_running,
		      struct err *e)
{
	if (engine_where(en)->socket_path)
		return 0;
	for (size_t i = 0; i < t->len; i++) {
		const struct address *a = &t->nodes[i].broker;

		if (a->host &&
		    (!str_starts(a->host, "127.") ||
		     (are_running && reach_try_bind(a->host, a->port) == EADDRINUSE)))
			return 0;
	}
	return reach_check_engine(en, e);
}
