/*
 * docker_up.h - one call of up, shared by its files; private to cluster/.
 *
 * docker_up.c checks what exists, chooses ports and images, creates networks and volumes, and removes them all
 * when something fails; docker_start.c creates and starts the containers.
 * Threads: the calling one; start_service() runs in others and only reads.
 */
#ifndef CLUSTER_DOCKER_UP_H
#define CLUSTER_DOCKER_UP_H

#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"

struct startup {
	struct docker_cluster *cluster;
	struct compose *compose;
	const struct progress *progress;
	struct engine **engines; /* the calling thread's, as the cluster's */
	size_t n_engines;
	size_t manager; /* of them: makes the networks */
	/* with an overlay: where each is reached in the swarm */
	struct text_list members;
	struct label_set labels;
	char up[24]; /* the label by which what this call made is found */
	struct image_choice *images;
	size_t n_images;
	struct service **wave; /* those that start now */
	size_t n_wave;
};

/* The image of a service on its host; it was chosen before. */
const struct image_choice *startup_image(const struct startup *u,
					 const struct service *s);

/* The calling thread's engine of the service's host. */
struct engine *startup_engine(const struct startup *u, const struct service *s);

/* docker_up_images.c: an image for every service, on its host. */
int startup_choose_images(struct startup *u, struct err *e);

/* Reports a line (or NULL: still waiting); -1: the start is to be cancelled. */
int startup_report(struct startup *u, const char *text, struct err *e);

/* In the calling thread while others work: shows life, and passes an end on to them. */
void startup_tick(struct startup *u);

/* The number of the last wave there is. */
int startup_last_wave(const struct startup *u);

/* docker_requirements.c: the service's ports, as far as they are given by number, are ours from now on. */
int startup_reserve_ports(struct startup *u, const struct service *s, struct err *e);
/* Which container has a port of this machine, and what to do about it: "by container 'kafka01' of project 'course':
 * ...". `all` may be NULL. Caller frees. */
char *port_user_text(const struct container_list *all, uint16_t port);

/* docker_hosts.c: with hosts, decides on the network among them and rewrites the Compose file's for it. */
int startup_choose_network(struct startup *u, struct err *e);

/* Is no host's own address in the subnet of an overlay? */
int startup_check_subnet(const struct startup *u, const struct resource *r,
			 struct err *e);

/* With hosts, nodes find each other by name and address. Called after the networks are made. */
void startup_add_host_names(struct startup *u);

/* Every node in its host's own network; ports and names are rewritten for it. For tests. */
int startup_use_host_network(struct startup *u, struct err *e);

/* docker_connectivity.c: does every host reach every other one, with whole packets? When the networks are made, and
 * before any node is. */
int startup_check_connectivity(struct startup *u, struct err *e);
/* for bash; its arguments are the addresses to try */
extern const char startup_connectivity_script[];

/* docker_build.c: builds the images of services with `build`. One that fails is added to `failed`, with the cause; the
 * call itself fails if it is interrupted or the engine is gone. */
int startup_build_images(struct startup *u, struct pair_list *failed, struct err *e);

/* docker_requirements.c: builds images. Services that no node or scenario needs start if their image is here (or, if all
 * are wanted, can be pulled) and their ports are free; else they are left out, with those that depend on them, which is
 * reported. */
int startup_skip_services(struct startup *u, struct err *e);

int startup_make_volume(struct startup *u, struct engine *en, const struct resource *r,
			struct err *e);

/* A node on the service's host, whose image has the usual tools; else the service. */
const struct service *kafka_service_beside(const struct compose *c,
					   const struct service *s);

/* A service on the host that has the volume mounted, and is not left out; or NULL. */
const struct service *volume_user(const struct compose *c, const struct resource *v,
				  size_t host);

/* docker_requirements.c: external networks and volumes must exist; they are not changed. */
int startup_check_external(const struct startup *u, struct err *e);

/* docker_start.c: on each host, the container that keeps its volumes in memory and its overlays mounted, if it has such. */
int startup_hold_volumes(struct startup *u, struct err *e);

/* docker_start.c: every service, wave after wave, those of a wave side by side. */
int startup_start_services(struct startup *u, struct err *e);

/* The address that the service has in a network for good; NULL: the engine chooses. Caller frees. */
char *fixed_address(const struct compose *c, const struct service *s,
		    const struct service_network *from, const struct resource *net);

/* The container of a service: borrows from the service but for what service_spec_release() frees. */
void service_spec_init(struct container_spec *out, const struct label_set *l,
		       const struct service *s, const char *use, const char *image_id,
		       bool is_node);
void service_spec_release(struct container_spec *spec);
/* In a network that others share, the fence knows a container by its hardware address. `number` tells them apart. */
void service_spec_mark(struct container_spec *spec, const struct compose *c,
		       const struct service *s, size_t number);

/*
 * ---- addresses.c: nodes keep their addresses when they are stopped and started again ----
 *
 * Docker gives a freed address to the next container that starts: two nodes that went down together can return with
 * their addresses swapped, and a node that still has the old ones then talks to the wrong voter for good ("sent a voter
 * key that doesn't match the local key"). So the engine chooses a free subnet once, which becomes the network's own,
 * and each node gets a fixed address in it.
 */

/* Makes such a network. *out_subnet (caller frees) is the subnet that was chosen; NULL when `spec` has one, or the driver
 * is neither "bridge" nor "overlay". */
enum engine_result network_create_pinned(struct engine *en,
					 const struct network_spec *spec,
					 char **out_subnet, struct err *e);

/* Address number `n` (from 1; the engine's gateway is 1) in "172.22.0.0/16". Caller frees; NULL
 * when there is no such. */
char *address_in(const char *subnet, uint32_t n);

/* Is the address one of the subnet's? False for what is not IPv4, and for names. */
bool address_is_in(const char *subnet, const char *address);

/* docker_depends.c: waits until the condition of a `depends_on` of the service holds. */
int startup_await_dependency(struct startup *u, const struct service *s,
			     const struct dependency *dep, struct err *e);

#endif
