#include "runner/cluster/docker_up.h"

#include <assert.h>
#include <inttypes.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/own_data.h"
#include "runner/cluster/project.h"
#include "runner/cluster/reach.h"
#include "runner/cluster/storage.h"

static int startup_interrupted(struct err *e)
{
	return err_set(e, CODE_INTERRUPTED, "interrupted while the cluster was starting");
}

int startup_report(struct startup *u, const char *text, struct err *e)
{
	if (!progress_report(u->progress, text) ||
	    cluster_is_cancelled(&u->cluster->base) || atomic_load(&u->cluster->stop))
		return startup_interrupted(e);
	return 0;
}

void startup_tick(struct startup *u)
{
	if (!progress_report(u->progress, NULL) ||
	    cluster_is_cancelled(&u->cluster->base))
		atomic_store(&u->cluster->stop, true);
}

struct engine *startup_engine(const struct startup *u, const struct service *s)
{
	return u->engines[(size_t)s->host < u->n_engines ? (size_t)s->host : 0];
}

/* What is there of this project already: containers of any maker, our networks. */
static int count_present(struct startup *u, size_t *out_containers, size_t *out_networks,
			 struct err *e)
{
	const char *project = u->compose->project;
	char *label = label_filter(LABEL_COMPOSE_PROJECT, project);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < u->n_engines; i++) {
		struct container_list found = {0};
		struct network_list nets = {0};

		if (containers_labelled(u->engines[i], LABEL_COMPOSE_PROJECT, project,
					NULL, &found, e) < 0 ||
		    network_list(u->engines[i], label, &nets, e) < 0)
			rc = engines_wrap_error(&u->cluster->engines, i, e);
		*out_containers += found.len;
		*out_networks += nets.len;
		container_list_release(&found);
		network_list_release(&nets);
	}
	free(label);
	return rc;
}

/* Is a node of the file among those found, and does it run? */
static int check_running(struct startup *u, const struct topology *found, int32_t id,
			 struct err *e)
{
	const struct node *n = topology_by_id(found, id);
	const char *project = u->compose->project;
	struct node_state state = {0};

	if (!n)
		return err_set(
			e, CODE_CLUSTER_PARTLY,
			"project '%s' exists, but node %d is missing: 'kchaos down %s' removes the project",
			project, (int)id, project);
	if (cluster_inspect(&u->cluster->base, n, &state, e) < 0)
		return -1;
	if (state.state == PROCESS_RUNNING)
		return 0;
	return err_set(
		e, CODE_CLUSTER_PARTLY,
		"project '%s' exists, but '%s' is not running: 'kchaos heal %s' starts it, 'kchaos down %s' removes the project",
		project, n->name, project, project);
}

/* All nodes of the file run: then their own ports count, not those chosen this time. */
static int startup_reuse_cluster(struct startup *u, struct err *e)
{
	struct cluster *c = &u->cluster->base;
	struct topology found = {0};
	int rc = attach_topology(&u->cluster->engines, NULL, u->compose->project,
				 u->cluster->opts.client, NULL, &found, e) < 0
			 ? -1
			 : 0;

	for (size_t i = 0; rc == 0 && i < c->topology.len; i++)
		rc = check_running(u, &found, c->topology.nodes[i].id, e);
	if (rc < 0) {
		topology_release(&found);
		return -1;
	}
	/* The containers may run a stand-in for the image that the file names. */
	if (c->is_taken_over) {
		free(found.image);
		found.image = xstrdup_or_null(c->topology.image);
	}
	topology_release(&c->topology);
	c->topology = found;
	docker_keep_ports(u->cluster);
	(void)progress_report(u->progress, "already up");
	return 1;
}

/* 1: up already; 0: nothing in the way. */
static int startup_check_existing(struct startup *u, struct err *e)
{
	size_t containers = 0, networks = 0;

	if (count_present(u, &containers, &networks, e) < 0)
		return -1;
	if (containers + networks == 0)
		return 0;
	if (containers > 0 && (u->cluster->opts.reuse || u->cluster->base.is_taken_over))
		return startup_reuse_cluster(u, e);
	return err_set(
		e, CODE_CLUSTER_EXISTS,
		"project '%s' exists already (%zu container%s, %zu network%s): 'kchaos down %s' removes it",
		u->compose->project, containers, containers == 1 ? "" : "s", networks,
		networks == 1 ? "" : "s", u->compose->project);
}

/* On other machines, the engine reports ports that are in use. */
static int startup_reserve_all_ports(struct startup *u, struct err *e)
{
	for (size_t i = 0; i < u->compose->n_services; i++)
		if (!u->compose->services[i].left_out &&
		    startup_reserve_ports(u, &u->compose->services[i], e) < 0)
			return -1;
	return 0;
}

static bool has_own_addresses(const struct compose *c, const struct resource *r)
{
	for (size_t i = 0; i < c->n_services; i++)
		for (size_t k = 0; k < c->services[i].n_networks; k++)
			if (c->services[i].networks[k].ipv4 &&
			    strcmp(c->services[i].networks[k].key, r->key) == 0)
				return true;
	return false;
}

static int make_network(struct startup *u, struct resource *r, struct err *e)
{
	struct network_spec spec = {.name = r->name,
				    .driver = r->driver,
				    .pools = r->pools,
				    .n_pools = r->n_pools,
				    .address_driver = r->address_driver,
				    .address_options = r->address_options,
				    .is_internal = r->is_internal,
				    .is_attachable = r->is_attachable,
				    .has_ipv6 = r->has_ipv6,
				    .options = r->options};
	enum engine_result result;

	labels_network(&u->labels, r, &spec.labels);
	free(r->pinned);
	result = network_create_pinned(u->engines[u->manager], &spec, &r->pinned, e);
	pair_list_release(&spec.labels);
	if (result == ENGINE_ALREADY)
		return err_set(
			e, CODE_NETWORK_TAKEN,
			"network '%s' exists already and does not belong to this project; remove it with 'docker network rm %s'",
			r->name, r->name);
	if (result == ENGINE_FAILED)
		return err_wrap(e, "cannot make network '%s'", r->name);
	/* Names in /etc/hosts need fixed addresses, also if the file sets the subnet. */
	if (u->members.len && !r->pinned && r->subnet &&
	    !has_own_addresses(u->compose, r))
		r->pinned = xstrdup(r->subnet);
	return startup_check_subnet(u, r, e);
}

int startup_make_volume(struct startup *u, struct engine *en, const struct resource *r,
			struct err *e)
{
	struct volume_spec spec = {
		.name = r->name, .driver = r->driver, .options = r->options};
	bool is_removed = planned_volume_is_removable(u->compose, r);
	enum engine_result result;

	if (!is_removed && u->compose->is_renamed && !r->fixed_name)
		log_warning(
			CODE_CLUSTER_MAY_STAY, "cluster",
			"volume '%s' has another driver, so kchaos will not remove it; 'docker volume rm %s' does",
			r->key, r->name);
	labels_volume(&u->labels, r, is_removed, &spec.labels);
	result = volume_create(en, &spec, e);
	pair_list_release(&spec.labels);
	return result == ENGINE_FAILED ? err_wrap(e, "cannot make volume '%s'", r->name)
				       : 0;
}

const struct service *kafka_service_beside(const struct compose *c,
					   const struct service *s)
{
	for (size_t i = 0; !s->is_kafka && i < c->n_services; i++)
		if (c->services[i].is_kafka && !c->services[i].left_out &&
		    c->services[i].host == s->host)
			return &c->services[i];
	return s;
}

const struct service *volume_user(const struct compose *c, const struct resource *v,
				  size_t host)
{
	for (size_t i = 0; i < c->n_services; i++) {
		const struct service *s = &c->services[i];

		for (size_t k = 0; !s->left_out && k < s->spec.n_mounts; k++)
			if ((size_t)s->host == host &&
			    s->spec.mounts[k].kind == MOUNT_VOLUME &&
			    s->spec.mounts[k].source &&
			    strcmp(s->spec.mounts[k].source, v->name) == 0)
				return s;
	}
	return NULL;
}

/* On each host with a service that uses it; without hosts there is only one place. */
static int make_volumes(struct startup *u, size_t host, struct err *e)
{
	const struct compose *c = u->compose;

	for (size_t i = 0; i < c->n_volumes; i++) {
		const struct resource *v = &c->volumes[i];
		bool is_used = (v->is_used && u->n_engines == 1) || v->is_copied ||
			       volume_user(c, v, host);

		if (is_used && !v->is_external &&
		    startup_make_volume(u, u->engines[host], v, e) < 0)
			return engines_wrap_error(&u->cluster->engines, host, e);
	}
	return 0;
}

static int make_resources(struct startup *u, struct err *e)
{
	const struct compose *c = u->compose;

	for (size_t i = 0; i < c->n_networks; i++)
		if (c->networks[i].is_used && !c->networks[i].is_external &&
		    make_network(u, &c->networks[i], e) < 0)
			return -1;
	for (size_t i = 0; i < u->n_engines; i++)
		if (make_volumes(u, i, e) < 0)
			return -1;
	return 0;
}

/* Calls that were cut off may still be executed: then two passes in a row must find nothing. */
static int remove_created(struct startup *u, const char *label, struct err *e)
{
	const struct timespec pause = {.tv_sec = 1};
	bool was_cut_off = atomic_load(&u->cluster->stop);
	struct progress quiet = {0};
	int in_vain = 0;

	for (;;) {
		struct project_removed removed = {0};

		if (remove_labelled(&u->cluster->engines, label, false, &quiet, &removed,
				    e) < 0)
			return -1;
		in_vain = project_removed_total(&removed) ? 0 : in_vain + 1;
		if (!was_cut_off || in_vain == 2)
			return 0;
		(void)nanosleep(&pause, NULL); /* shorter is fine */
	}
}

/* By the label of this start, which also objects have whose creation had no response. */
static void roll_back(struct startup *u)
{
	struct err e = {0};
	char *label = label_filter(LABEL_UP, u->up);

	if (remove_created(u, label, &e) < 0)
		log_warning(CODE_CLUSTER_MAY_STAY, "cluster",
			    "%s; 'kchaos down %s' tries again", e.msg,
			    u->compose->project);
	free(label);
}

/* On the host of the first node, before anything else is created. */
static void lock_first(struct startup *u)
{
	const struct node *n = &u->cluster->base.topology.nodes[0];
	const struct service *s = compose_service(u->compose, n->name);

	if (u->cluster->lock && s)
		docker_lock_begin(u->cluster->lock, docker_pool(u->cluster, n),
				  startup_image(u, s)->use);
}

/* What a node needs to log in may be in its image or in a volume that another service fills. */
static int read_login_inside(struct startup *u, struct err *e)
{
	struct topology *t = &u->cluster->base.topology, found = {0};
	int rc;

	if (!t->has_login_inside)
		return 0;
	rc = attach_topology(&u->cluster->engines, NULL, u->compose->project,
			     u->cluster->opts.client, NULL, &found, e);
	if (rc >= 0) {
		client_security_release(&t->security);
		client_security_release(&t->controller_security);
		client_security_copy(&t->security, &found.security);
		client_security_copy(&t->controller_security, &found.controller_security);
	}
	topology_release(&found);
	return rc < 0 ? -1 : 0;
}

static int make_all(struct startup *u, struct own_data *data, struct err *e)
{
	int rc = startup_check_existing(u, e);

	if (rc != 0)
		return rc < 0 ? -1 : 0;
	if (startup_choose_network(u, e) < 0 || startup_skip_services(u, e) < 0 ||
	    startup_reserve_all_ports(u, e) < 0 || startup_check_external(u, e) < 0 ||
	    startup_choose_images(u, e) < 0 || own_data_plan(u, data, e) < 0 ||
	    startup_report(u, NULL, e) < 0)
		return -1;
	lock_first(u);
	startup_choose_cpu_priority(u);
	rc = make_resources(u, e);
	startup_add_host_names(u);
	if (rc == 0)
		rc = startup_check_connectivity(u, e);
	if (rc == 0)
		rc = own_data_fill(u, data, e);
	if (rc == 0)
		rc = startup_hold_volumes(u, e);
	if (rc == 0)
		rc = startup_start_services(u, e);
	if (rc == 0)
		rc = read_login_inside(u, e);
	if (rc == 0 && u->cluster->lock)
		rc = docker_lock_await(u->cluster->lock, e);
	if (rc < 0 && !u->cluster->opts.keep_failed)
		roll_back(u);
	if (rc < 0 && atomic_load(&u->cluster->stop)) {
		*e = (struct err){
			0}; /* the engine call it ended has its own words for it */
		return startup_interrupted(e);
	}
	return rc;
}

static int take_engines(struct startup *u, struct err *e)
{
	struct docker_cluster *d = u->cluster;

	u->n_engines = d->engines.len;
	u->engines = xcalloc(u->n_engines, sizeof(struct engine *));
	for (size_t i = 0; i < u->n_engines; i++) {
		u->engines[i] = pool_take(&d->engines.pools[i], &d->stop, e);
		if (!u->engines[i])
			return engines_wrap_error(&d->engines, i, e);
	}
	return 0;
}

static void startup_release(struct startup *u)
{
	for (size_t i = 0; i < u->n_engines; i++)
		pool_put(&u->cluster->engines.pools[i], u->engines[i]);
	for (size_t i = 0; i < u->n_images; i++)
		image_choice_release(&u->images[i]);
	text_list_release(&u->members);
	free(u->engines);
	free(u->images);
	free(u->wave);
}

int docker_up(struct cluster *c, const struct progress *p, struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);
	struct startup u = {.cluster = d, .compose = d->compose, .progress = p};
	struct own_data data = {0};
	int rc;

	if (!d->compose)
		return err_set(e, CODE_NOT_ADOPTED,
			       "project '%s' is known from its containers only",
			       c->topology.project);
	(void)snprintf(u.up, sizeof(u.up), "%016" PRIx64, rng_fresh_seed());
	u.labels = (struct label_set){d->compose, d->opts.run_id, u.up};
	u.wave = xcalloc(d->compose->n_services, sizeof(struct service *));
	atomic_store(&d->stop, false);
	rc = take_engines(&u, e);
	if (rc == 0 && !d->engines.hosts.len)
		rc = reach_check_nodes(u.engines[0], &c->topology, false, e);
	if (rc == 0)
		rc = make_all(&u, &data, e);
	own_data_release(&data);
	startup_release(&u);
	return rc;
}
