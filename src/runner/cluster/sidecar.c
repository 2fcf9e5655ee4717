#include "runner/cluster/sidecar.h"

#include <inttypes.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/str.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/helper_image.h"
#include "runner/cluster/labels.h"

enum { AWAIT_END_MS = 5000 };

void cluster_on_start_step(struct cluster *c, void (*fn)(void *arg), void *arg)
{
	c->start_step = fn;
	c->start_step_arg = arg;
}

static struct engine_pool *sidecar_pool(struct cluster *c, const struct node *n)
{
	return docker_pool(docker_cluster_of(c), n);
}

int sidecar_prepare(struct cluster *c, const struct node *node, struct err *e)
{
	struct engine *en;
	char *image;

	if (!c->ops->has_containers)
		return err_set(e, CODE_ENGINE_OTHER, "its nodes are no containers");
	en = docker_take(c, node, e);
	image = en ? helper_image_provide_current(docker_cluster_of(c), en, e) : NULL;
	pool_put(sidecar_pool(c, node), en);
	if (!image)
		return -1;
	free(image);
	return 0;
}

/* ---- the container ---- */

struct sidecar {
	struct cluster *cluster;
	const struct node *node;
	struct sidecar_job job;
	char *name;
	struct frames frames;
	/* Two connections, because the output goes on after the input was closed. */
	struct container_held *input, *output;
};

static void sidecar_fill_spec(const struct sidecar *s, struct container_spec *spec)
{
	const struct docker_cluster *d = docker_cluster_of(s->cluster);

	spec->name = xstrdup(s->name);
	spec->image = helper_image_name();
	spec->user = xstrdup("0");
	text_list_add(&spec->entrypoint, "sh");
	text_list_add(&spec->entrypoint, "-c");
	text_list_add(&spec->entrypoint, s->job.script);
	if (s->job.is_on_host) {
		spec->network_mode = xstrdup("host");
		spec->userns_mode = xstrdup("host");
	} else {
		spec->network_mode = xasprintf("container:%s", s->node->container);
	}
	spec->log_driver = xstrdup("none");
	spec->is_held = spec->auto_remove = spec->read_only = true;
	text_list_add(&spec->health.test, "NONE");
	helper_put_rights(spec, s->job.caps);
	(void)cpu_priority_apply(d, s->node->host, spec);
	labels_beside(d->base.topology.project, s->job.role ? s->job.role : "helper",
		      d->opts.run_id, NULL, &spec->labels);
}

static void sidecar_on_frame(void *arg, enum frame_stream stream, const char *bytes,
			     size_t n, UNUSED bool is_last)
{
	const struct sidecar *s = arg;

	s->job.output(s->job.arg, stream != FRAME_STDOUT, bytes, n);
}

static bool sidecar_on_bytes(void *arg, const char *bytes, size_t n)
{
	struct sidecar *s = arg;

	return frames_feed(&s->frames, bytes, n, sidecar_on_frame, s) == 0;
}

static int sidecar_run(struct sidecar *s, struct engine *en, struct err *e)
{
	struct container_spec spec = {0};
	char *id = NULL;
	int rc;

	sidecar_fill_spec(s, &spec);
	rc = container_create(en, &spec, &id, e);
	container_spec_release(&spec);
	free(id);
	if (rc == 0)
		s->input = container_hold(en, s->name, e);
	if (s->input)
		s->output = container_follow(en, s->name, sidecar_on_bytes, s, e);
	return s->output && container_start(en, s->name, e) != ENGINE_FAILED ? 0 : -1;
}

struct sidecar *sidecar_start(struct cluster *c, const struct node *node,
			      const struct sidecar_job *job, struct err *e)
{
	struct engine *en = pool_take(sidecar_pool(c, node), NULL, e);
	struct sidecar *s;
	int rc;

	if (!en)
		return NULL;
	s = xcalloc(1, sizeof(*s));
	*s = (struct sidecar){.cluster = c, .node = node, .job = *job};
	s->name = xasprintf("%s-sidecar-%08" PRIx32, c->topology.project,
			    (uint32_t)rng_fresh_seed());
	rc = sidecar_run(s, en, e);
	pool_put(sidecar_pool(c, node), en);
	if (rc == 0)
		return s;
	sidecar_remove(s);
	return NULL;
}

bool sidecar_read(struct sidecar *s, int timeout_ms)
{
	return container_held_wait(s->output, timeout_ms);
}

void sidecar_close_input(struct sidecar *s)
{
	container_held_release(s->input);
	s->input = NULL;
}

void sidecar_leave(struct sidecar *s)
{
	sidecar_close_input(s);
	container_held_release(s->output);
	free(s->name);
	free(s);
}

void sidecar_remove(struct sidecar *s)
{
	struct engine_pool *pool = sidecar_pool(s->cluster, s->node);
	struct err e = {0};
	struct engine *en = pool_take(pool, NULL, &e);

	if (!en || container_remove(en, s->name, true, true, &e) == ENGINE_FAILED)
		log_warning(CODE_HELPER_STAYS, "cluster",
			    "helper '%s' may stay until 'kchaos down %s': %s", s->name,
			    s->cluster->topology.project, e.msg);
	pool_put(pool, en);
	sidecar_leave(s);
}

int sidecar_exec(const struct sidecar *s, const char *script, const char *argument,
		 struct err *e)
{
	const char *const words[] = {"sh", "-c", script, argument};
	struct engine_pool *pool = sidecar_pool(s->cluster, s->node);
	struct engine *en = pool_take(pool, NULL, e);
	enum engine_result result = ENGINE_FAILED;
	struct exec_result done = {0};
	struct exec_spec spec = {0};

	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		text_list_add(&spec.cmd, words[i]);
	if (en)
		result = container_exec(en, s->name, &spec, &done, e);
	pool_put(pool, en);
	text_list_release(&spec.cmd);
	exec_result_release(&done);
	if (result == ENGINE_GONE)
		return err_set(e, CODE_HELPER_FAILED, "helper '%s' has ended", s->name);
	return result == ENGINE_FAILED ? -1 : 0;
}

/* ---- its node ---- */

int sidecar_node_start(struct cluster *c, const struct node *node, int64_t *out_wall_ns,
		       struct err *e)
{
	struct engine *en = pool_take(sidecar_pool(c, node), NULL, e);
	struct container_state s = {0};
	enum engine_result result = en ? container_inspect(en, node->container, &s, e)
				       : ENGINE_FAILED;

	*out_wall_ns = s.running && !s.restarting ? s.started_at_ns : NEVER;
	container_state_release(&s);
	pool_put(sidecar_pool(c, node), en);
	return result == ENGINE_FAILED ? -1 : 0;
}

void sidecar_await_node_end(struct cluster *c, const struct node *node,
			    const atomic_bool *cancel)
{
	struct err ignored = {0}; /* the caller inspects the node */
	struct engine *en = pool_take(sidecar_pool(c, node), cancel, &ignored);
	int exit_code;

	if (en)
		(void)container_wait(en, node->container, AWAIT_END_MS, &exit_code,
				     &ignored);
	pool_put(sidecar_pool(c, node), en);
}

/* ---- who has which address ---- */

/* The containers of the project on one host. */
struct host_containers {
	struct cluster *cluster;
	struct engine *engine;
	struct container_list list;
};

static void project_each_container(struct cluster *c,
				   void (*fn)(void *arg,
					      const struct host_containers *all,
					      const struct container_item *item),
				   void *arg)
{
	struct engines *engines = &docker_cluster_of(c)->engines;

	for (size_t i = 0; i < engines->len; i++) {
		struct err ignored = {0};
		struct host_containers all = {.cluster = c};

		if (!atomic_load(&engines->pools[i].given_up))
			all.engine = engines_take(engines, i, &ignored);
		if (all.engine)
			(void)containers_labelled(all.engine, LABEL_COMPOSE_PROJECT,
						  c->topology.project, NULL, &all.list,
						  &ignored);
		for (size_t k = 0; k < all.list.len; k++)
			fn(arg, &all, &all.list.items[k]);
		container_list_release(&all.list);
		pool_put(&engines->pools[i], all.engine);
	}
}

static void project_addresses_add(void *arg, const struct host_containers *all,
				  const struct container_item *item)
{
	const char *service = pair_list_get(&item->labels, LABEL_COMPOSE_SERVICE);
	struct project_addresses *to = arg;

	for (size_t i = 0; i < item->gateways.len; i++)
		text_list_add_once(&to->gateways, item->gateways.items[i]);
	for (size_t i = 0; service && i < item->addresses.len; i++)
		if (topology_by_name(&all->cluster->topology, service))
			text_list_add_once(&to->nodes, item->addresses.items[i]);
		else
			pair_list_set(&to->services, item->addresses.items[i], service);
}

void project_addresses_read(struct cluster *c, struct project_addresses *out)
{
	project_each_container(c, project_addresses_add, out);
}

static bool host_has_node(const struct host_containers *all, const char *name_or_id)
{
	for (size_t i = 0; i < all->list.len; i++) {
		const struct container_item *item = &all->list.items[i];
		const char *service = pair_list_get(&item->labels, LABEL_COMPOSE_SERVICE);

		if (strcmp(item->name, name_or_id) == 0 ||
		    strcmp(item->id, name_or_id) == 0)
			return service &&
			       topology_by_name(&all->cluster->topology, service);
	}
	return false;
}

/* A container in the network of another has no address of its own. */
static void project_find_service_in_node(void *arg, const struct host_containers *all,
					 const struct container_item *item)
{
	static const char shared[] = "container:";
	const char *service = pair_list_get(&item->labels, LABEL_COMPOSE_SERVICE);
	struct container_state s = {0};
	struct err ignored = {0};
	char **found = arg;

	if (*found || !service || item->addresses.len ||
	    item->status == CONTAINER_CREATED)
		return;
	if (container_inspect(all->engine, item->id, &s, &ignored) == ENGINE_DONE &&
	    (s.running || !cluster_is_adopted(all->cluster)) && s.network_mode &&
	    str_starts(s.network_mode, shared) &&
	    host_has_node(all, s.network_mode + strlen(shared)))
		*found = xstrdup(service);
	container_state_release(&s);
}

char *project_service_in_node(struct cluster *c)
{
	char *found = NULL;

	project_each_container(c, project_find_service_in_node, &found);
	return found;
}

void project_addresses_release(struct project_addresses *a)
{
	text_list_release(&a->nodes);
	pair_list_release(&a->services);
	text_list_release(&a->gateways);
}
