/*
 * topology.h - the nodes of the cluster under test, as the Compose file and Docker describe them, and the
 * project's other services.
 *
 * Selectors, probes, readiness and counts use `nodes` only. The other services (`aux_services`) are in a
 * list of their own: only topology_any_...() and topology_each() return them, too.
 *
 * Owner: the cluster; everyone else borrows const. Built once, before any thread starts.
 */
#ifndef MODEL_CLUSTER_TOPOLOGY_H
#define MODEL_CLUSTER_TOPOLOGY_H

#include "base/base.h"
#include "base/lists.h"
#include "model/cluster/hosts.h"
#include "model/cluster/node_setup.h"
#include "model/cluster/replacement.h"
#include "model/kafka/security.h"

enum role { ROLE_BROKER = 1 << 0, ROLE_CONTROLLER = 1 << 1 };

/* Where the voters are defined: in the settings of every node (static), or in the metadata of
 * the cluster (dynamic). */
enum quorum_kind { QUORUM_UNKNOWN, QUORUM_STATIC, QUORUM_DYNAMIC };

/* Address of a listener: for connections of kchaos, and as advertised by the broker. */
struct address {
	char *host; /* for connections of kchaos; NULL: it cannot be reached from here */
	int port;
	char *advertised_host; /* NULL: the same host and port */
	int advertised_port;
	enum security_protocol protocol;
};

enum { CLIENT_PORTS_MAX = 16 };

struct client_port {
	int port;
	enum security_protocol protocol;
};

/* Ports of a node in its container. 0: none, or unknown. */
struct listens {
	int clients;     /* the listener of `broker` */
	int replication; /* between brokers */
	int controller;
	/* every listener of a broker that is not for controllers: applications may use any */
	struct client_port client_ports[CLIENT_PORTS_MAX];
	size_t n_client_ports;
};

struct node {
	int32_t id;            /* node.id; for other services AUX_SERVICE_IDS or less */
	char *name;            /* name of the Compose service */
	char *container;       /* container name: project-service-1 */
	unsigned roles;        /* enum role */
	struct address broker; /* client listener, if a broker */
	struct address controller; /* controller listener, if a controller */
	struct listens listens;
	/* for a service that was not started: the reason; otherwise NULL */
	char *left_out;
	/* ... and what it lacks, if that is the reason: another service, or its image */
	char *missing_service, *missing_image;
	/* broker.rack of its settings; NULL: none */
	char *rack;
	struct node_setup setup;
	int32_t host; /* index in the topology's hosts; 0 when there are none */
	/* another service in which an application may keep its results: a database, a cache, an index */
	bool is_store;
	/* another service that is a worker of Kafka Connect: the port of its REST API; else 0 */
	int32_t connect_port;
};

/*
 * The id of another service is computed from its name, so that `kchaos heal` gets the same id from the
 * containers that are left after a crash.
 */
enum { AUX_SERVICE_IDS = -1000 };
bool is_aux_service(int32_t id);

struct topology {
	char *project;
	char *image;        /* as in the Compose file */
	char *image_id;     /* id of the image in use */
	struct node *nodes; /* sorted by id */
	size_t len;
	/* in the order of the file; without roles and addresses */
	struct node *aux_services;
	size_t n_aux_services;
	enum quorum_kind quorum;
	/* name of the listener that the clients of kchaos use; NULL: unknown */
	char *client_listener;
	/* of the Compose file's Kafka; a run records it in its header */
	struct replacement replacement;
	struct hosts hosts; /* none: all nodes run on one Docker daemon */
	/* Login to the listeners of brokers and of controllers. Empty: they need none. */
	struct client_security security, controller_security;
	/* The login is in a file inside a container that does not exist yet. */
	bool has_login_inside;

	/* The rest is for an external cluster, which is known only by these bootstrap servers. NULL: it is of containers. */
	char *servers;
	/* Not recorded. */
	struct address_book *addresses;
	int64_t round_trip_ns;
	/* The only ones that are asked about; none: all. */
	struct text_list observed_topics;
};

/* Before Kafka's cluster id in the project of an external cluster. No Compose project has a dot in its name. */
#define EXTERNAL_PREFIX "kafka."
bool project_is_external(const char *project);

static inline bool topology_is_external(const struct topology *t)
{
	return t->servers != NULL;
}

/* A time limit for a local cluster, plus what connecting and authenticating take at this one's distance. */
static inline int64_t topology_allow_distance(const struct topology *t, int64_t ns)
{
	return ns + 10 * t->round_trip_ns;
}

/* Adds the brokers of `book` that `t` lacks, at their present addresses. */
void topology_add_brokers(struct topology *t, struct address_book *book,
			  enum security_protocol protocol);
/* "kafka3" for a broker, else "controller3". Caller frees. */
char *external_node_name(int32_t id, unsigned roles);
enum security_protocol topology_protocol(const struct topology *t);

void topology_release(struct topology *t);
struct node *topology_add(struct topology *t); /* zeroed; valid until the next call */
void topology_sort(struct topology *t);

/* Adds another service. The result is valid until the next call. NULL: the id is in use, because
 * another name has the same checksum. */
struct node *topology_add_aux_service(struct topology *t, const char *name);

const struct node *topology_by_id(const struct topology *t, int32_t id);     /* or NULL */
const struct node *topology_by_name(const struct topology *t, const char *); /* or NULL */
size_t topology_index(const struct topology *t, int32_t id); /* t->len: unknown */

/* The same for nodes and other services. */
const struct node *topology_any_by_id(const struct topology *t, int32_t id);
const struct node *topology_any_by_name(const struct topology *t, const char *);
const struct node *topology_each(const struct topology *t, size_t i); /* NULL: no more */
const char *topology_name(const struct topology *t, int32_t id);      /* or NULL */

/* The host of the node. NULL: the cluster has no hosts. */
const struct host *topology_host(const struct topology *t, const struct node *n);

/* The name of a node in messages: node_title(n).text is "node 2 (kafka2)" or "companion web-ui",
 * node_short_name(n).text is "node 2" or "companion web-ui". */
struct node_text {
	char text[160]; /* longer names are truncated */
};
struct node_text node_title(const struct node *n);
struct node_text node_short_name(const struct node *n);

size_t topology_voters(const struct topology *t);  /* nodes with ROLE_CONTROLLER */
size_t topology_brokers(const struct topology *t); /* nodes with ROLE_BROKER */

const char *quorum_kind_name(enum quorum_kind k); /* "static", "dynamic", "unknown" */

/* The number of voters that are needed for a quorum, floor(n/2) + 1, and the number that may
 * fail. */
size_t quorum_majority(size_t voters);
size_t quorum_minority(size_t voters);

/* Addresses of the brokers for connections of kchaos: "host:port,host:port". Caller frees. */
char *topology_bootstrap(const struct topology *t);

/* The same with the addresses that the brokers advertise. `only`: their ids; NULL or empty: all. */
struct ids;
char *topology_advertised_bootstrap(const struct topology *t, const struct ids *only);

/* The broker that advertises host:port. NULL: none does. */
const struct address *topology_advertised_at(const struct topology *t, const char *host,
					     int port);

#endif
