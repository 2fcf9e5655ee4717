/* docker_faults.c - limits of CPU and memory, and what an engine can do to a container. */
#include "runner/cluster/docker_data.h"

enum {
	DEFAULT_PERIOD_US = 100000, /* the kernel's default, if the engine reports none */
	QUOTA_MIN_US = 1000,
	LIFTED = -1,
};

static int64_t none_if_negative(int64_t n)
{
	return n < 0 ? 0 : n;
}

/* A quota that was removed is -1; a swap of -1 is unlimited, and is kept. */
static void read_limits(const struct container_state *s, struct node_limits *out)
{
	*out = (struct node_limits){.nano_cpus = none_if_negative(s->nano_cpus),
				    .cpu_quota_us = none_if_negative(s->cpu_quota_us),
				    .cpu_period_us = none_if_negative(s->cpu_period_us),
				    .memory_bytes = none_if_negative(s->memory_bytes),
				    .memory_swap_bytes = s->memory_swap_bytes};
}

int docker_limits(struct cluster *c, const struct node *n, struct node_limits *out,
		  struct err *e)
{
	struct container_state s = {0};
	int rc = docker_read_state(c, n, "read the limits of", &s, e);

	if (rc == 0)
		read_limits(&s, out);
	container_state_release(&s);
	return rc;
}

/* A rootless Docker on a machine with cgroups of version 1 has none for its containers. */
static int docker_check_cgroups(struct engine *en, struct err *e)
{
	struct engine_info info = {0};
	int rc = engine_info(en, &info, e);

	if (rc == 0 && strcmp(info.cgroup_driver, "none") == 0)
		rc = err_set(
			e, CODE_ENGINE_REFUSED,
			"the Docker daemon at %s has no cgroups for its containers (rootless, "
			"cgroup version %s), without which no container is paused or "
			"limited: use a Docker daemon that runs as root, or boot with cgroup "
			"version 2",
			engine_url(en), info.cgroup_version);
	engine_info_release(&info);
	return rc;
}

/* Podman 4 has no such call, and what its own one changes it does not show. Nothing is asked for here. */
static int docker_check_update(struct engine *en, const struct node *n, struct err *e)
{
	struct container_limits none = {0};

	if (docker_result_to_rc(container_update(en, n->container, &none, e), n, e) == 0)
		return 0;
	return err_wrap(
		e,
		"the Docker daemon at %s cannot change the limits of existing containers",
		engine_url(en));
}

int docker_can(struct cluster *c, const struct node *n, enum cluster_ability what,
	       struct err *e)
{
	struct engine *en;
	int rc;

	if (what == CAN_STOP)
		return data_check_stop(c, n, e);
	en = docker_take(c, n, e);
	rc = en ? docker_check_cgroups(en, e) : -1;
	if (rc == 0 && what == CAN_LIMIT)
		rc = docker_check_update(en, n, e);
	pool_put(docker_pool(docker_cluster_of(c), n), en);
	return rc;
}

/*
 * The engine has two settings for it. Once one of them was used, the other one cannot be used for this container, so
 * the existing one is kept. The default is a quota with the default period, because only a quota can be removed
 * again (0 would mean: no change).
 */
static struct container_limits cpu_change(const struct node_limits *now, int64_t nano,
					  const struct node_limits *old)
{
	int64_t period = now->cpu_period_us ? now->cpu_period_us : DEFAULT_PERIOD_US;
	int64_t quota = nano * period / NS_PER_S;

	if (nano && now->nano_cpus)
		return (struct container_limits){.nano_cpus = nano};
	if (nano)
		return (struct container_limits){
			.cpu_quota_us = quota < QUOTA_MIN_US ? QUOTA_MIN_US : quota};
	if (old->nano_cpus)
		return (struct container_limits){.nano_cpus = old->nano_cpus};
	return (struct container_limits){
		.cpu_quota_us = old->cpu_quota_us ? old->cpu_quota_us : LIFTED};
}

static bool same_cpu(const struct node_limits *a, const struct node_limits *b)
{
	return a->nano_cpus == b->nano_cpus && a->cpu_quota_us == b->cpu_quota_us;
}

static int change_cpu(struct engine *en, const struct node *n, int64_t nano,
		      const struct node_limits *old, struct err *e)
{
	struct container_state s = {0};
	struct container_limits change;
	struct node_limits now;

	if (docker_inspect_container(en, n, &s, e) < 0)
		return -1;
	read_limits(&s, &now);
	container_state_release(&s);
	if (!nano && same_cpu(&now, old))
		return 0;
	change = cpu_change(&now, nano, old);
	return docker_result_to_rc(container_update(en, n->container, &change, e), n, e);
}

int docker_limit_cpu(struct cluster *c, const struct node *n, int64_t nano_cpus,
		     const struct node_limits *old, struct err *e)
{
	struct engine *en = docker_take(c, n, e);

	return docker_put(c, n, en,
			  nano_cpus ? "limit the CPUs of" : "restore the CPUs of",
			  en ? change_cpu(en, n, nano_cpus, old, e) : -1, e);
}

static int host_memory(struct engine *en, int64_t *out, struct err *e)
{
	struct engine_info info = {0};

	if (engine_info(en, &info, e) < 0)
		return -1;
	*out = info.mem_bytes;
	engine_info_release(&info);
	if (*out > 0)
		return 0;
	return err_set(e, CODE_HOST_MEMORY,
		       "the Docker daemon at %s does not report the memory of its host",
		       engine_url(en));
}

/*
 * Memory and swap together: the engine compares what it gets with what it has. No limit is the host's
 * memory, twice that with swap (as the engine counts by default): a -1 it notes, but does not pass on.
 */
static int memory_change(struct engine *en, int64_t bytes, const struct node_limits *old,
			 struct container_limits *out, struct err *e)
{
	int64_t host = 0;

	*out = (struct container_limits){.memory_bytes = bytes,
					 .memory_swap_bytes = bytes};
	if (bytes)
		return 0;
	if (host_memory(en, &host, e) < 0)
		return -1;
	out->memory_bytes = old->memory_bytes ? old->memory_bytes : host;
	out->memory_swap_bytes = old->memory_bytes && old->memory_swap_bytes > 0
					 ? old->memory_swap_bytes
					 : 2 * host;
	return 0;
}

/* The refusal of cgroup v1 has no advice. */
static int memory_limit_add_advice(struct err *e)
{
	struct err cause = *e;

	*e = (struct err){0};
	return err_set(e, (int)cause.code,
		       "%.400s; what it uses now may be more: set it while the node is "
		       "stopped",
		       cause.msg);
}

static int change_memory(struct engine *en, const struct node *n, int64_t bytes,
			 const struct node_limits *old, struct err *e)
{
	struct container_state s = {0};
	struct container_limits change;
	struct node_limits now;
	bool runs;
	int rc;

	if (docker_inspect_container(en, n, &s, e) < 0)
		return -1;
	read_limits(&s, &now);
	runs = s.running;
	container_state_release(&s);
	if (!bytes && now.memory_bytes == old->memory_bytes &&
	    now.memory_swap_bytes == old->memory_swap_bytes)
		return 0;
	if (memory_change(en, bytes, old, &change, e) < 0)
		return -1;
	rc = docker_result_to_rc(container_update(en, n->container, &change, e), n, e);
	return rc < 0 && runs && bytes && e->kind == ERR_ENVIRONMENT
		       ? memory_limit_add_advice(e)
		       : rc;
}

int docker_limit_memory(struct cluster *c, const struct node *n, int64_t bytes,
			const struct node_limits *old, struct err *e)
{
	struct engine *en = docker_take(c, n, e);

	return docker_put(c, n, en,
			  bytes ? "limit the memory of" : "restore the memory of",
			  en ? change_memory(en, n, bytes, old, e) : -1, e);
}
