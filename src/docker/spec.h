/*
 * spec.h - what a container shall be, for container_create().
 *
 * Zeroed memory is an empty spec: every member that is zero means the default of the image or the engine.
 * Owner: the spec owns its texts; container_spec_release() frees them all. Plain data, any thread.
 */
#ifndef DOCKER_SPEC_H
#define DOCKER_SPEC_H

#include "docker/networks.h"

/* In a spec: to be exposed, and published when is_published. In a state: as it is. */
struct port_map {
	uint16_t container_port;
	char protocol[8]; /* "tcp" (also when empty), "udp", "sctp" */
	bool is_published;
	char *host_ip;      /* "" or NULL: every address */
	uint16_t host_port; /* 0: the engine chooses */
};

enum mount_kind { MOUNT_VOLUME, MOUNT_BIND, MOUNT_TMPFS };

struct mount_map {
	enum mount_kind kind;
	char *source; /* volume name or host path; NULL for tmpfs */
	char *target; /* path in the container */
	bool is_read_only;
	bool makes_source; /* MOUNT_BIND: create a missing host directory, as -v does */
	char *options;     /* MOUNT_TMPFS: "size=64m,mode=1777", or NULL */
	char *propagation; /* MOUNT_BIND: "rslave", or NULL */
	char selinux; /* MOUNT_BIND: 'z' or 'Z' labels the files for the container; 0: no */
	bool no_copy; /* MOUNT_VOLUME: the image's files are not copied into a new one */
		      /* MOUNT_VOLUME, in a state: the container asked for it by name. */
	bool is_named;
	char *subpath;  /* MOUNT_VOLUME: a folder of it, or NULL; from API 1.45 on */
	char *original; /* the path of this machine that it is a copy of, or NULL */
};

void mount_maps_free(struct mount_map *m, size_t n);

struct device_map {
	char *source, *target;
	char *rights; /* "rwm" */
};

struct ulimit {
	char *name; /* "nofile" */
	int64_t soft;
	int64_t hard;
};

struct health_check {
	/* ["CMD", ...], ["CMD-SHELL", "..."], ["NONE"]; empty: the image's */
	struct text_list test;
	int64_t interval_ns; /* 0: the image's or the engine's default, as all below */
	int64_t timeout_ns;
	int64_t start_period_ns;
	int64_t start_interval_ns; /* left out for engines below API 1.44 */
	int retries;
};

struct container_spec {
	char *name;
	char *hostname;
	char *image;
	char *platform; /* "linux/amd64" */
	char *user;
	char *working_dir;
	struct text_list env; /* "KEY=value" */
	struct text_list cmd;
	struct text_list entrypoint;
	bool clears_entrypoint; /* an empty one is none at all, instead of the image's */
	bool clears_cmd;
	struct pair_list labels;
	struct port_map *ports;
	size_t n_ports;
	struct mount_map *mounts;
	size_t n_mounts;
	struct text_list volumes_from; /* containers: theirs, at their paths */
	char *network_mode; /* "none", "host", "container:ID"; NULL: networks[0] */
	struct endpoint *networks;
	size_t n_networks;
	struct text_list extra_hosts; /* "name:ip" */
	struct text_list dns, dns_options, dns_search;
	char *domainname;
	char *mac_address; /* in its first network */
	struct text_list group_add;
	struct device_map *devices;
	size_t n_devices;
	struct text_list device_rules; /* "c 1:3 mr" */
	char *ipc_mode, *pid_mode, *uts_mode, *userns_mode, *cgroupns_mode;
	char *cgroup_parent;
	char *runtime;
	struct pair_list storage_options;
	struct pair_list annotations; /* left out for engines below API 1.43 */
	char *stop_signal;
	int stop_timeout_s; /* when has_stop_timeout; see spec_stop_timeout_s() */
	bool has_stop_timeout;
	char *restart_policy; /* "no", "always", "unless-stopped", "on-failure" */
	int restart_max;      /* on-failure: tries */
	int64_t memory_bytes;
	int64_t memory_swap_bytes;
	int64_t memory_reservation_bytes;
	int64_t nano_cpus; /* 1.5 CPUs = 1500000000 */
	int64_t cpu_shares;
	int64_t oom_score_adj;
	int64_t swappiness; /* when has_swappiness */
	bool has_swappiness;
	bool keeps_oom_alive; /* the kernel does not kill it when memory is short */
	char *cpuset;         /* "0,1" */
	int64_t pids_limit;
	int64_t shm_bytes;
	struct ulimit *ulimits;
	size_t n_ulimits;
	struct text_list cap_add;
	struct text_list cap_drop;
	struct text_list security_opt;
	struct pair_list sysctls;
	struct health_check health;
	char *log_driver; /* NULL: the engine's default */
	struct pair_list log_options;
	bool init; /* an init process as PID 1 */
	bool tty;
	bool stdin_open;
	bool privileged;
	bool read_only; /* root file system */
	bool auto_remove;
	bool is_held; /* standard input stays open until its holder (containers.h) closes it */
};

/* Releases its ports: it then has none. */
void container_spec_drop_ports(struct container_spec *s);
void container_spec_release(struct container_spec *s);

/* ---- texts that such structs own ---- */

/* free() of each: FREE_TEXTS(p->name, p->id). */
#define FREE_TEXTS(...)                          \
	texts_free((char *const[]){__VA_ARGS__}, \
		   ARRAY_LEN(((char *const[]){__VA_ARGS__})))
void texts_free(char *const *texts, size_t n);

/* The list owns the text from now on. */
void text_list_take(struct text_list *l, char *text);
/* Adds a text that is not in the list yet; NULL is none. */
bool text_lists_same(const struct text_list *a, const struct text_list *b);

/* What Compose documents. Daemons have other defaults: some versions of Docker Desktop wait one second. */
enum { DEFAULT_STOP_TIMEOUT_S = 10 };

/* The time between SIGTERM and SIGKILL. */
static inline int spec_stop_timeout_s(const struct container_spec *s)
{
	return s->has_stop_timeout ? s->stop_timeout_s : DEFAULT_STOP_TIMEOUT_S;
}

#endif
