#include "runner/cluster/docker_cluster.h"

#include "base/mem.h"
#include "compose/nodes/container_habits.h"
#include "compose/port_reservation.h"
#include "compose/variable_names.h"
#include "model/run/peculiar_setup.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/log_dirs.h"
#include "runner/cluster/project.h"
#include "runner/cluster/reach.h"
#include "runner/observe/engine_watch.h"

/* ---- the description for the run record ---- */

static void describe_engine(const struct engine_info *info, const char *prefix,
			    struct params *out)
{
	char *name = xasprintf("%sengine", prefix), *more = xasprintf("%s host", name),
	     *memory = xasprintf("%s memory MiB", name);
	char *text = xasprintf("%s %s, API %s", info->is_podman ? "Podman" : "Docker",
			       info->version, info->api_version);

	params_set(out, name, text, 0);
	free(text);
	text = xasprintf("%s, kernel %s, %s, %d CPUs, cgroup v%s, %s", info->os,
			 info->kernel, info->arch, info->ncpu, info->cgroup_version,
			 info->storage_driver);
	params_set(out, more, text, 0);
	free(text);
	text = xasprintf("%lld", (long long)(info->mem_bytes / INT64_C(1048576)));
	params_set(out, memory, text, 0);
	free(text);
	free(name);
	free(more);
	free(memory);
}

/* "engine" of a cluster on one, "host a: engine" and so on of one on several. */
static void describe_engines(struct docker_cluster *d, struct params *out)
{
	for (size_t i = 0; i < d->engines.len; i++) {
		struct engine_pool *pool = &d->engines.pools[i];
		struct err ignored = {0}; /* what cannot be had is left out */
		struct engine *en = pool_take(pool, d->base.cancel, &ignored);
		struct engine_info info = {0};
		char *prefix = d->engines.hosts.len
				       ? xasprintf("host %s: ",
						   d->engines.hosts.at[i].name)
				       : xstrdup("");

		if (en && engine_info(en, &info, &ignored) == 0)
			describe_engine(&info, prefix, out);
		cpu_priority_describe(d, (int32_t)i, prefix, out);
		engine_info_release(&info);
		pool_put(pool, en);
		free(prefix);
	}
}

/* Their copies in the run directory follow that of the first file. */
static void params_set_merged(struct params *out, size_t n)
{
	char *text = xasprintf("%zu", n);

	params_set(out, "merged Compose files", text, 0);
	free(text);
}

static void describe_added_volumes(const struct compose *c, struct params *out)
{
	struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < c->topology.len; i++) {
		const struct service *s = compose_service(c, c->topology.nodes[i].name);

		if (s && service_lacks_data_volume(s))
			strbuf_addf(&names, "%s%s", names.len ? " " : "", s->name);
	}
	if (names.len)
		params_set(out, ADDED_VOLUMES, strbuf_text(&names), 0);
	strbuf_release(&names);
}

static void docker_describe(struct cluster *c, struct params *out)
{
	struct docker_cluster *d = docker_cluster_of(c);

	params_set(out, "image", c->topology.image ? c->topology.image : "", 0);
	if (d->image_used)
		params_set(out, "image used", d->image_used, 0);
	if (c->topology.image_id)
		params_set(out, "image id", c->topology.image_id, 0);
	if (d->aux_services)
		params_set(out, "adopted", c->topology.project, 0);
	if (d->aux_services && *d->aux_services)
		params_set(out, "companions", d->aux_services, 0);
	if (c->topology.quorum != QUORUM_UNKNOWN)
		params_set(out, "quorum", quorum_kind_name(c->topology.quorum), 0);
	if (d->compose && d->compose->merged.len)
		params_set_merged(out, d->compose->merged.len);
	if (d->compose)
		variables_describe(d->compose, out);
	if (d->compose && c->uses_log_volumes && !c->is_adopted)
		describe_added_volumes(d->compose, out);
	describe_engines(d, out);
}

static void docker_files(const struct cluster *c, struct text_list *out)
{
	const struct docker_cluster *d = (const struct docker_cluster *)c;

	if (d->compose)
		compose_paths(d->compose, out);
}

/* ---- the life of a node ---- */

static void docker_free(struct cluster *c)
{
	struct docker_cluster *d = docker_cluster_of(c);
	char *engine, *run_id;

	docker_lock_free(d->lock);
	port_reservations_free(d->kept_ports);
	docker_restore_addresses(d);
	/* Both are our copies, though the public struct lends them. */
	memcpy(&engine, &d->opts.engine, sizeof(engine));
	memcpy(&run_id, &d->opts.run_id, sizeof(run_id));
	free(engine);
	free(run_id);
	for (size_t i = 0; d->missing && i < d->engines.len; i++)
		free(d->missing[i]);
	free(d->missing);
	engines_release(&d->engines);
	free(d->image_used);
	free(d->cpu_priorities);
	free(d->aux_services);
	adopted_states_release(&d->found);
	log_dirs_forget(d);
	cluster_release(c);
	free(d);
}

static int docker_start_node(struct cluster *c, const struct node *n, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	enum engine_result result =
		en ? ip_reservation_start(docker_cluster_of(c), en, n, e) : ENGINE_FAILED;

	return docker_put(c, n, en, "start", docker_result_to_rc(result, n, e), e);
}

static int docker_pause_node(struct cluster *c, const struct node *n, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	enum engine_result result = en ? container_pause(en, n->container, e)
				       : ENGINE_FAILED;

	return docker_put(c, n, en, "pause", docker_result_to_rc(result, n, e), e);
}

static int docker_unpause_node(struct cluster *c, const struct node *n, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	enum engine_result result = en ? container_unpause(en, n->container, e)
				       : ENGINE_FAILED;

	return docker_put(c, n, en, "unpause", docker_result_to_rc(result, n, e), e);
}

static enum process_state container_process_state(const struct container_state *s)
{
	switch (s->status) {
	case CONTAINER_RUNNING: return PROCESS_RUNNING;
	case CONTAINER_PAUSED: return PROCESS_PAUSED;
	case CONTAINER_CREATED:
	case CONTAINER_RESTARTING:
	case CONTAINER_REMOVING:
	case CONTAINER_EXITED:
	case CONTAINER_DEAD: return PROCESS_EXITED;
	case CONTAINER_UNKNOWN: break;
	}
	/* Podman also says "stopped". */
	return s->paused ? PROCESS_PAUSED : s->running ? PROCESS_RUNNING : PROCESS_EXITED;
}

static void node_state_from(const struct container_state *s, struct node_state *out)
{
	*out = (struct node_state){.exists = true,
				   .state = container_process_state(s),
				   .exit_code = s->exit_code,
				   .oom_killed = s->oom_killed,
				   .started_wall_ns = s->started_at_ns,
				   .finished_wall_ns = s->finished_at_ns,
				   .reported_wall_ns = s->reported_at_ns,
				   .restart_count = s->restart_count};
	(void)snprintf(out->health, sizeof(out->health), "%s", s->health);
	(void)snprintf(out->error, sizeof(out->error), "%s", s->error);
}

static int docker_inspect_node(struct cluster *c, const struct node *n,
			       struct node_state *out, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	struct container_state s = {0};
	enum engine_result result = en ? container_inspect(en, n->container, &s, e)
				       : ENGINE_FAILED;

	if (result == ENGINE_DONE)
		node_state_from(&s, out);
	else if (result == ENGINE_GONE)
		*out = (struct node_state){.started_wall_ns = NEVER,
					   .finished_wall_ns = NEVER};
	container_state_release(&s);
	return docker_put(c, n, en, "inspect", result == ENGINE_FAILED ? -1 : 0, e);
}

static int log_tail(struct cluster *c, const struct node *n, size_t lines,
		    struct strbuf *out, struct err *e)
{
	struct engine *en = docker_take(c, n, e);
	struct logs_query q = {.tail = (int64_t)lines};
	enum engine_result result = en ? container_logs(en, n->container, &q,
							log_line_append, out, e)
				       : ENGINE_FAILED;

	return docker_put(c, n, en, "read the log of", docker_result_to_rc(result, n, e),
			  e);
}

static int docker_down(struct cluster *c, const struct progress *p, struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);

	return engines_remove_project(&d->engines, c->topology.project,
				      d->opts.keep_volumes, p, NULL, e);
}

static int docker_watch(struct cluster *c, const struct clock *clock, struct record *r,
			struct observer *o, struct engine_watch **out, struct err *e)
{
	*out = engine_watch_start(&c->topology, clock, r, o, NULL, e);
	return *out ? 0 : -1;
}

static bool engine_answers(struct cluster *c, int32_t host)
{
	return engines_answer(&docker_cluster_of(c)->engines, host);
}

static void give_up_engine(struct cluster *c, int32_t host, bool is)
{
	pool_give_up(engines_pool(&docker_cluster_of(c)->engines, host), is);
}

void docker_keep_ports(struct docker_cluster *d)
{
	const struct topology *t = &d->base.topology;

	if (!d->kept_ports)
		d->kept_ports = port_reservations_new(false);
	for (const struct node *n = t->nodes; n < t->nodes + t->len; n++) {
		if (n->broker.port)
			port_reservations_keep(d->kept_ports, (uint16_t)n->broker.port);
		if (n->controller.port)
			port_reservations_keep(d->kept_ports,
					       (uint16_t)n->controller.port);
	}
}

/* The image of a node that is there is there, too. */
static int lock_attached(struct docker_cluster *d, struct err *e)
{
	const struct node *n = d->base.topology.len ? &d->base.topology.nodes[0] : NULL;
	struct container_state s = {0};
	struct err unseen = {0};
	struct engine *en;

	if (!n)
		return 0;
	en = pool_take(docker_pool(d, n), NULL, &unseen);
	if (en && container_inspect(en, n->container, &s, &unseen) == ENGINE_DONE)
		docker_lock_begin(d->lock, docker_pool(d, n), s.image_id);
	container_state_release(&s);
	pool_put(docker_pool(d, n), en);
	return docker_lock_await(d->lock, e);
}

static void docker_unlock_project(struct cluster *c)
{
	struct docker_cluster *d = docker_cluster_of(c);

	docker_lock_free(d->lock);
	d->lock = NULL;
}

static int docker_lock_project(struct cluster *c, const char *dir, bool is_successor,
			       struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);

	docker_unlock_project(c);
	d->lock = docker_lock_new(c->topology.project, dir, is_successor);
	if (!d->compose)
		docker_keep_ports(d);
	return d->compose && !c->is_taken_over
		       ? 0
		       : lock_attached(d, e); /* else docker_up() begins */
}

static const struct cluster_ops docker_ops = {
	.has_containers = true,
	.lock = docker_lock_project,
	.unlock = docker_unlock_project,
	.up = docker_up,
	.ready = docker_ready,
	.watch = docker_watch,
	.down = docker_down,
	.stop = docker_stop_node,
	.kill = docker_kill_node,
	.start = docker_start_node,
	.pause = docker_pause_node,
	.unpause = docker_unpause_node,
	.inspect = docker_inspect_node,
	.log_tail = log_tail,
	.engine_answers = engine_answers,
	.give_up_engine = give_up_engine,
	.help = docker_help,
	.exec = docker_exec,
	.exec_streamed = docker_exec_streamed,
	.addresses = docker_addresses,
	.saved_endpoints = docker_saved_endpoints,
	.disconnect = docker_disconnect,
	.reconnect = docker_reconnect,
	.network_count = docker_network_count,
	.shares_network = docker_shares_network,
	.limits = docker_limits,
	.can = docker_can,
	.limit_cpu = docker_limit_cpu,
	.limit_memory = docker_limit_memory,
	.can_recreate = docker_can_recreate,
	.recreate = docker_recreate,
	.disk = docker_disk,
	.data_owner = docker_data_owner,
	.read_dir = docker_read_dir,
	.remember = docker_remember,
	.recall = docker_recall,
	.restore = docker_restore,
	.plan_join = docker_plan_join,
	.join = docker_join_network,
	.leave = docker_leave_network,
	.describe = docker_describe,
	.files = docker_files,
	.free = docker_free,
};

/* What names the undo journal: the engine, or with several, of which any may be away, none of them. */
static int docker_read_engine_id(struct docker_cluster *d, struct err *e)
{
	struct engine_info info = {0};
	struct engine *en;
	int rc;

	if (d->engines.hosts.len) {
		d->base.engine_id = xstrdup("hosts");
		return 0;
	}
	en = pool_take(&d->engines.pools[0], NULL, e);
	rc = en ? engine_info(en, &info, e) : -1;
	if (rc == 0)
		d->base.engine_id = xstrdup(info.id);
	engine_info_release(&info);
	pool_put(&d->engines.pools[0], en);
	return rc;
}

/* Each engine has answered once, or is noted as missing; everything else is still empty. */
static struct docker_cluster *docker_cluster_new(const struct cluster_opts *opts,
						 struct err *e)
{
	struct docker_cluster *d = xcalloc(1, sizeof(*d));

	d->base.ops = &docker_ops;
	d->opts = *opts;
	(void)pthread_mutex_init(&d->found.ip_reservation_lock, NULL); /* cannot fail */
	d->opts.engine = xstrdup_or_null(opts->engine);
	d->opts.run_id = xstrdup_or_null(opts->run_id);
	d->opts.hosts = NULL; /* the engines have a copy */
	if (engines_init(&d->engines, opts->engine, opts->hosts, e) == 0) {
		d->missing = xcalloc(d->engines.len, sizeof(char *));
		if (engines_greet(&d->engines,
				  opts->allow_missing_hosts ? d->missing : NULL,
				  e) == 0 &&
		    docker_read_engine_id(d, e) == 0)
			return d;
	}
	docker_free(&d->base);
	return NULL;
}

struct cluster *cluster_open(struct compose *compose, const struct cluster_opts *opts,
			     struct err *e)
{
	struct cluster_opts own = *opts;
	struct docker_cluster *d;

	own.hosts = &compose->topology.hosts;
	own.allow_missing_hosts = false;
	d = docker_cluster_new(&own, e);
	if (!d)
		return NULL;
	d->compose = compose;
	topology_copy_into(&d->base.topology, &compose->topology);
	return &d->base;
}

/* For messages: the nodes that are missing, and why. */
static void note_missing(struct docker_cluster *d)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < d->engines.len; i++)
		if (d->missing[i])
			strbuf_addf(&text, "%s%s", text.len ? "; " : "", d->missing[i]);
	if (text.len)
		d->base.missing = strbuf_detach(&text);
	strbuf_release(&text);
}

static int not_found(const struct docker_cluster *d, const char *project, struct err *e)
{
	const char *missing = d->base.missing;

	if (d->engines.hosts.len)
		return err_set(
			e, CODE_CLUSTER_NOT_FOUND,
			"there is no Kafka node of a project '%s' on any host that "
			"answers%s%s",
			project, missing ? "; " : "", missing ? missing : "");
	return err_set(
		e, CODE_CLUSTER_NOT_FOUND,
		"there is no Kafka node of a project '%s' on the Docker daemon at %s%s",
		project, d->engines.pools[0].where.url,
		d->opts.adopt
			? "; a container's project is its label " LABEL_COMPOSE_PROJECT
			  ", 'docker ps -a' lists containers"
			: "");
}

static int docker_check_reach(struct docker_cluster *d, struct err *e)
{
	struct engine *en = engines_take(&d->engines, 0, e);
	int rc = en ? reach_check_nodes(en, &d->base.topology, true, e) : -1;

	pool_put(&d->engines.pools[0], en);
	return rc;
}

static int docker_attach_project(struct docker_cluster *d, const char *project,
				 struct err *e)
{
	const struct cluster_opts *opts = &d->opts;
	struct strbuf aux_services = STRBUF_INIT;
	int nodes = attach_topology(&d->engines, d->missing, project, opts->client,
				    opts->adopt ? &aux_services : NULL, &d->base.topology,
				    e);

	if (opts->adopt)
		d->aux_services = strbuf_detach(&aux_services);
	d->base.is_adopted = opts->adopt;
	note_missing(d);
	if (nodes == 0 && !opts->may_be_gone)
		return not_found(d, project, e);
	if (nodes > 0 && opts->adopt && !d->engines.hosts.len)
		return docker_check_reach(d, e);
	return nodes > 0 || (nodes == 0 && opts->may_be_gone) ? 0 : -1;
}

struct cluster *cluster_attach(const char *project, const struct cluster_opts *opts,
			       struct err *e)
{
	struct docker_cluster *d = docker_cluster_new(opts, e);

	if (d && docker_attach_project(d, project, e) < 0) {
		docker_free(&d->base);
		d = NULL;
	}
	return d ? &d->base : NULL;
}
