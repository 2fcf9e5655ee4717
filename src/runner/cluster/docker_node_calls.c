/* docker_node_calls.c - takes a connection to a node's engine for a call, and gives it back. */
#include "runner/cluster/docker_cluster.h"

struct docker_cluster *docker_cluster_of(struct cluster *c)
{
	return (struct docker_cluster *)c;
}

struct engine_pool *docker_pool(struct docker_cluster *d, const struct node *n)
{
	return engines_pool(&d->engines, n->host);
}

struct engine *docker_take(struct cluster *c, const struct node *n, struct err *e)
{
	return pool_take(docker_pool(docker_cluster_of(c), n), c->cancel, e);
}

int docker_put(struct cluster *c, const struct node *n, struct engine *en,
	       const char *verb, int rc, struct err *e)
{
	const struct host *h = topology_host(&c->topology, n);

	pool_put(docker_pool(docker_cluster_of(c), n), en);
	return rc < 0 ? err_wrap(e, "cannot %s %s%s%s", verb, node_title(n).text,
				 h ? " on host " : "", h ? h->name : "")
		      : 0;
}

int docker_result_to_rc(enum engine_result result, const struct node *n, struct err *e)
{
	if (result == ENGINE_GONE)
		return err_set(e, CODE_CONTAINER_GONE,
			       "container '%s' does not exist any more", n->container);
	return result == ENGINE_FAILED ? -1 : 0;
}

int docker_inspect_container(struct engine *en, const struct node *n,
			     struct container_state *out, struct err *e)
{
	return docker_result_to_rc(container_inspect(en, n->container, out, e), n, e);
}

int docker_read_state(struct cluster *c, const struct node *n, const char *verb,
		      struct container_state *out, struct err *e)
{
	struct engine *en = docker_take(c, n, e);

	return docker_put(c, n, en, verb,
			  en ? docker_inspect_container(en, n, out, e) : -1, e);
}
