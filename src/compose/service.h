/*
 * service.h - the contents of a Compose file as structs; for compose/, nodes/ and cluster/.
 *
 * A service is read straight into a container_spec; what only makes sense within a project (its
 * networks, names and labels) is kept beside it and filled in when the container is made.
 * Owner: struct compose owns all; `at` members point into its tree.
 * Threads: one while it is read, then const.
 */
#ifndef COMPOSE_SERVICE_H
#define COMPOSE_SERVICE_H

#include "compose/compose.h"
#include "compose/name_index.h"
#include "docker/docker.h"

/* A variable of a service's environment, after env_file and environment were laid over. */
struct env_var {
	char *key;
	char *value;
	const struct ynode *at;
};

/* Where a row of spec.ports comes from. */
struct port_origin {
	const struct ynode *at;
};

/* One network a service is in. */
struct service_network {
	char *key; /* as in the file's networks: */
	struct text_list aliases;
	char *ipv4, *ipv6; /* NULL: the engine chooses */
	int64_t priority;
	int64_t gateway_priority;
	char *mac;
	struct pair_list driver_options;
	struct text_list link_local_ips;
	const struct ynode *at;
};

enum dependency_kind {
	DEPENDS_STARTED,
	DEPENDS_HEALTHY,
	DEPENDS_COMPLETED,
};

struct dependency {
	char *service;
	enum dependency_kind kind;
	bool is_optional; /* required: false */
	const struct ynode *at;
};

enum { NO_REPLICAS = -1 };

struct service {
	char *name;
	const struct ynode *at; /* its key */
	const struct ynode *map;
	/* without name, labels of kchaos, networks; env is below */
	struct container_spec spec;
	struct env_var *env;
	size_t n_env;
	struct port_origin *port_origins; /* as spec.ports */
	size_t n_port_origins;
	/* never empty after loading, unless network_mode */
	struct service_network *networks;
	size_t n_networks;
	struct dependency *depends;
	size_t n_depends;
	struct text_list links; /* "service:alias", then "container:alias" */
	struct text_list external_links;
	/* secrets and configs that are no files of this machine */
	struct file_copy *copies;
	size_t n_copies;
	bool has_build;              /* its image is built */
	struct service_build *build; /* how, in compose/build.h; or NULL */
	int replicas;     /* `scale` or `deploy.replicas`; 0: not given, NO_REPLICAS: 0 */
	char *replica_of; /* the service that it is a further container of; or NULL */
	struct pair_list files; /* of a container that is there: path in it, text */
	bool has_ended;         /* a container that is there: by itself, with success */
	char *container;        /* the container's name */
	char *own_name;         /* container_name, or NULL */
	int32_t host;           /* index in the topology's hosts; 0 when there are none */
	int wave;               /* starts after all of lower waves that it depends on */
	bool is_off;            /* its profiles are not active */
	bool is_kafka;          /* meant to be a node; anything else may be left out */
	char *left_out; /* why, when no node needs it and it cannot be started here; or NULL */
};

/* A network or a named volume of the project. */
struct resource {
	char *key;        /* as services call it */
	char *name;       /* on the engine */
	char *fixed_name; /* `name` of the file, if a renamed project has another; or NULL */
	const struct ynode *at;
	char *driver;     /* NULL: the engine's default */
	bool is_external; /* not part of the project: it must exist, and is not removed */
	char *subnet;     /* networks: the first IPv4 one of the pools */
	struct address_pool *pools;
	size_t n_pools;
	char *address_driver;
	struct pair_list address_options;
	bool has_ipv6;
	bool is_internal;
	bool is_attachable;
	bool is_used;
	bool is_copied; /* volumes: a run reads its copy from it */
	struct pair_list options;
	struct pair_list labels;
	char *pinned; /* networks: the subnet it got when it was made; NULL: the file's own */
};

/* A secret or config of the file's top level. */
struct file_object {
	char *key;
	bool is_secret;
	char *file;     /* of this machine, absolute */
	char *text;     /* or what is copied into the containers; never shown */
	char *variable; /* that it is the value of */
	const struct ynode *at;
};

struct port_reservations;

struct compose {
	struct yaml_doc doc; /* its root is the whole model, whatever files it is from */
	struct yaml_doc **files; /* the others: override, included, extended */
	size_t n_files;
	/* the files that were laid over the first, as they are shown */
	struct text_list merged;
	void (*image_env)(const char *image, struct text_list *out); /* of compose_opts */
	char *path;                                                  /* as given */
	char *file;                                                  /* absolute */
	char *dir; /* absolute: what paths in it start from */
	char *project;
	char *own_project; /* without the option --project: 'docker compose build' names images by it */
	bool is_renamed; /* the caller chose the project: names that are fixed in the file would
			  * make two of them collide, so they become aliases */
	/* variables that the caller sets: they beat the environment */
	struct pair_list given;
	struct pair_list dotenv;
	struct name_index dotenv_names;
	struct text_list off;              /* services without an active profile */
	struct text_list without_replicas; /* services with `replicas: 0` */
	/* while it is read: services to leave out, and why */
	const struct pair_list *faulty;
	struct pair_list left_out; /* services that reading the file left out, and why */
	/* those of them that depend on a missing service, and its name */
	struct pair_list missing_services;
	struct port_reservations *claims;
	/* in the order of the file, without those that are off */
	struct service *services;
	size_t n_services;
	bool is_fenced; /* its containers are kept from the outside (cluster/fence.h) */
	bool is_near; /* made from this machine's containers, which are reached directly */
	struct resource *networks;
	size_t n_networks;
	struct resource *volumes;
	size_t n_volumes;
	struct file_object *file_objects;
	size_t n_file_objects;
	bool has_hosts; /* files of this machine are not looked for: they are on the hosts */
	const struct client_config *client; /* borrowed while it is read; or NULL */
	/* Made from containers: a file of one of them, which may hold any bytes. */
	int (*read_inside)(void *arg, const struct service *s, const char *path,
			   size_t max, struct strbuf *out, struct err *e);
	void *read_arg;
	struct topology topology;
};

/* What the readers of keys share. */
struct compose_reader {
	struct compose *compose;
	struct diags *diags;
	const char *image; /* of Kafka nodes, instead of their own; or NULL */
	/* What is not supported is an error in a node; any other service is left out for it. */
	bool (*is_node)(const struct service *s);
};

const char *service_env(const struct service *s, const char *key,
			const struct ynode **out_at /* or NULL */);         /* or NULL */
struct service *compose_service(const struct compose *c, const char *name); /* or NULL */
struct resource *compose_network(const struct compose *c, const char *key); /* or NULL */
struct resource *compose_volume(const struct compose *c, const char *key);  /* or NULL */

/* Does a service publish this port of the host? */
bool compose_has_host_port(const struct compose *c, uint16_t port);

/* NULL: the mount is no volume of the file. */
struct resource *compose_mounted_volume(const struct compose *c,
					const struct mount_map *m);

/* Is it in the network of its machine itself (`network_mode: host`)? */
bool service_is_on_host(const struct service *s);

/* The names and addresses by which other containers reach the service. */
void service_names(const struct service *s, struct text_list *out);
bool service_has_name(const struct service *s, const char *host);

bool service_depends_on(const struct service *s, const char *name);

/* Has it a `command` or an `entrypoint`? */
bool service_has_command(const struct service *s);

/* Waits for the start of another service, as `depends_on` does. */
void service_add_dependency(struct service *s, const char *name, const struct ynode *at);

/* Adds it as the last one, with a copy of `host_ip`; `at` is where it was written. Both may be NULL. */
void service_add_port(struct service *s, struct port_map port, const char *host_ip,
		      const struct ynode *at);

struct service_network *service_add_network(struct service *s, const char *key,
					    const struct ynode *at);
void service_leave_networks(struct service *s);
void service_release(struct service *s);
/* Leaves the tree and its top level, from which the services can be read again. */
void compose_forget_services(struct compose *c);

/* A variable as Compose sees it: the environment, then .env; COMPOSE_PROJECT_NAME is the project's
 * name, wherever that is from. NULL: unset. */
const char *compose_variable(const struct compose *c, const char *name);

/* Would Compose have to fetch it? */
bool compose_path_is_remote(const char *path);

/* A path of this machine as the file means it: from the file's folder, or from ~. Caller frees. */
char *compose_absolute_path(const struct compose *c, const char *path);

/* {"type": "tmpfs", ...}: mounted while a container uses it, and empty after the last one. */
bool volume_is_tmpfs(const char *driver /* or NULL: "local" */,
		     const struct pair_list *options);

/* The limit that such options set, in bytes; 0: none, or one that depends on the host. */
int64_t volume_size(const struct pair_list *options);

#endif
