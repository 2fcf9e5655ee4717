/*
 * hosts.h - the machines on which the nodes of a cluster run. Each has a Docker daemon, a rack and
 * an address for clients.
 *
 * Plain data from a hosts file or `cluster.hosts` (scenario/hosts.c). Without hosts, all nodes run
 * on one Docker daemon.
 * Owner: plan and topology have their own copies; hosts_release(). Threads: const after reading.
 */
#ifndef MODEL_CLUSTER_HOSTS_H
#define MODEL_CLUSTER_HOSTS_H

#include "base/err.h"
#include "base/params.h"

struct host {
	char *name;
	char *engine;  /* "unix:///run/a.sock", "tcp://10.0.0.1:2376", "ssh://ops@a" */
	char *tls;     /* directory with ca.pem, cert.pem, key.pem; NULL: none */
	char *rack;    /* default: the name of the host */
	char *address; /* address for clients and the other hosts */
	/* Commands that stop, kill and start its Docker daemon, run on the machine of kchaos; or
	 * NULL. */
	char *engine_stop;
	char *engine_kill;
	char *engine_start;
};

/* How nodes on different hosts reach each other. */
#define HOST_NETWORKS(X)      \
	X(AUTO, "auto")       \
	X(OVERLAY, "overlay") \
	X(HOST, "host")

enum host_network {
#define HOST_NETWORK_ENUM(id, name) HOST_NETWORK_##id,
	HOST_NETWORKS(HOST_NETWORK_ENUM)
#undef HOST_NETWORK_ENUM
		HOST_NETWORK_COUNT
};
const char *host_network_name(enum host_network n);
bool host_network_from(const char *name, enum host_network *out);

struct hosts {
	struct host *at; /* in the order of the file */
	size_t len;
	enum host_network network;
	/* the user allows that the failure of one host breaks the quorum */
	bool quorum_on_one_host;
	struct params place; /* service name -> host or rack */
};

void hosts_release(struct hosts *h);
void hosts_copy(struct hosts *to, const struct hosts *from); /* `to` is overwritten */
void host_release(struct host *h);
size_t hosts_index(const struct hosts *h, const char *name); /* h->len: unknown */
bool hosts_have_rack(const struct hosts *h, const char *rack);

struct topology;

/*
 * Chooses a host for every node and other service of `t`: the one in `place`, else one so that
 * nodes of a role are spread evenly over racks, and then over hosts. Voters are placed first. `t`
 * gets a copy of the hosts. Fails with ERR_USAGE: a name in `place` is unknown, or the failure of
 * one host would break the quorum, unless the user allows it or there is only one host.
 */
int hosts_place(const struct hosts *h, struct topology *t, struct err *e);

#endif
