/* docker_start.c - creates and starts the containers of all services, in the order of their
 * dependencies. */
#include "base/mem.h"
#include "base/str.h"
#include "compose/port_reservation.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/docker_data.h"
#include "runner/cluster/docker_up.h"
#include "runner/cluster/fence_rules.h"
#include "runner/cluster/parallel.h"
#include "runner/cluster/storage.h"

/* ---- from a service to its container ---- */

/* Number 1 is the gateway; numbers below 10 are for other containers that join the network. */
enum { FIRST_ADDRESS = 10 };

char *fixed_address(const struct compose *c, const struct service *s,
		    const struct service_network *from, const struct resource *net)
{
	if (from->ipv4)
		return xstrdup(from->ipv4);
	return net->pinned ? address_in(net->pinned,
					FIRST_ADDRESS + (uint32_t)(s - c->services))
			   : NULL;
}

/* The nodes find each other by these: voters are named by service, hostname or container. */
static void put_networks(struct container_spec *spec, const struct label_set *l,
			 const struct service *s)
{
	spec->networks = NULL;
	spec->n_networks = 0;
	for (size_t i = 0; i < s->n_networks && !service_is_on_host(s); i++) {
		const struct service_network *from = &s->networks[i];
		const struct resource *net = compose_network(l->compose, from->key);
		struct endpoint *p = GROW(spec->networks, spec->n_networks);
		const char *mac = from->mac || i > 0 ? from->mac : s->spec.mac_address;

		p->network = xstrdup(net->name);
		p->fixed_ipv4 = fixed_address(l->compose, s, from, net);
		p->fixed_ipv6 = xstrdup_or_null(from->ipv6);
		p->fixed_mac = xstrdup_or_null(mac);
		p->gateway_priority = from->gateway_priority;
		pair_list_copy(&p->driver_opts, &from->driver_options);
		text_list_copy(&p->link_local_ips, &from->link_local_ips);
		text_list_copy(&p->links, &s->links);
		text_list_add_once(&p->aliases, s->container);
		text_list_add_once(&p->aliases, s->name);
		text_list_add_once(&p->aliases, s->own_name);
		for (size_t k = 0; k < from->aliases.len; k++)
			text_list_add_once(&p->aliases, from->aliases.items[k]);
	}
}

void service_spec_mark(struct container_spec *spec, const struct compose *c,
		       const struct service *s, size_t number)
{
	for (size_t i = 0; c->is_fenced && i < spec->n_networks; i++) {
		struct endpoint *p = &spec->networks[i];

		if (p->fixed_mac || !compose_network(c, s->networks[i].key)->is_external)
			continue;
		p->fixed_mac = fence_hardware_address(c->project, number);
		if (i == 0) /* before API 1.44, only the first network takes one */
			spec->mac_address = p->fixed_mac;
	}
}

/* Otherwise Python's lines come late, and a kill loses them. */
static void put_unbuffered_output(struct container_spec *spec, const struct service *s)
{
	for (size_t i = 0; i < s->n_env; i++)
		if (strcmp(s->env[i].key, "PYTHONUNBUFFERED") == 0)
			return;
	text_list_add(&spec->env, "PYTHONUNBUFFERED=1");
}

void service_spec_init(struct container_spec *out, const struct label_set *l,
		       const struct service *s, const char *use, const char *image_id,
		       bool is_node)
{
	*out = s->spec;
	out->name = xstrdup(s->container);
	out->image = xstrdup(use);
	out->cgroup_parent = xstrdup_or_null(s->spec.cgroup_parent);
	out->labels = (struct pair_list){0};
	labels_service(l, s, image_id, is_node, &out->labels);
	out->env = (struct text_list){0};
	for (size_t i = 0; i < s->n_env; i++)
		text_list_take(&out->env,
			       xasprintf("%s=%s", s->env[i].key, s->env[i].value));
	if (!is_node)
		put_unbuffered_output(out, s);
	put_networks(out, l, s);
	service_spec_mark(
		out, l->compose, s,
		(size_t)(compose_service(l->compose, s->name) - l->compose->services));
	if (service_is_on_host(s)) { /* there it listens itself */
		out->ports = NULL;
		out->n_ports = 0;
	}
}

void service_spec_release(struct container_spec *spec)
{
	struct container_spec own = {.name = spec->name,
				     .image = spec->image,
				     .cgroup_parent = spec->cgroup_parent,
				     .env = spec->env,
				     .labels = spec->labels,
				     .networks = spec->networks,
				     .n_networks = spec->n_networks};

	container_spec_release(&own);
}

/* ---- the container that keeps volumes in memory ---- */

static void volume_holder_add_mount(struct startup *u, const struct resource *v,
				    size_t host, struct container_spec *s)
{
	const struct service *user = volume_user(u->compose, v, host);
	struct mount_map *m;

	if (!user || !(volume_is_tmpfs(v->driver, &v->options) ||
		       str_is(pair_list_get(&v->options, "device"), LAYER_DEVICE)))
		return;
	if (!s->image)
		s->image = xstrdup(
			startup_image(u, kafka_service_beside(u->compose, user))->use);
	m = GROW(s->mounts, s->n_mounts);
	m->kind = MOUNT_VOLUME;
	m->source = xstrdup(v->name);
	m->target = xasprintf("/held/%zu", s->n_mounts);
}

static void volume_holder_fill_spec(struct startup *u, struct container_spec *s)
{
	const char *project = u->compose->project;

	s->name = xasprintf("%s-holder", project);
	s->user = xstrdup("0");
	text_list_add(&s->entrypoint, "sleep");
	text_list_add(&s->entrypoint, "infinity");
	s->network_mode = xstrdup("none");
	/* It must be back before the nodes, should the engine be started anew. */
	s->restart_policy = xstrdup("unless-stopped");
	text_list_add(&s->cap_drop, "ALL");
	text_list_add(&s->health.test, "NONE");
	labels_beside(project, "holder", u->cluster->opts.run_id, u->up, &s->labels);
}

static int volume_holder_start(struct startup *u, size_t host, struct err *e)
{
	struct container_spec s = {0};
	struct engine *en = u->engines[host];
	char *id = NULL;
	int rc = 0;

	for (size_t i = 0; i < u->compose->n_volumes; i++)
		volume_holder_add_mount(u, &u->compose->volumes[i], host, &s);
	if (s.n_mounts > 0) {
		volume_holder_fill_spec(u, &s);
		rc = container_create(en, &s, &id, e);
		if (rc == 0 && container_start(en, id, e) == ENGINE_FAILED)
			rc = -1;
		if (rc < 0)
			(void)err_wrap(e, "cannot keep the volumes in memory mounted");
	}
	container_spec_release(&s);
	free(id);
	return rc;
}

/*
 * A volume in memory is mounted with its first container and gone with its last: without this one a
 * stopped node would lose its data. So is an overlay, of which services bind parts.
 */
int startup_hold_volumes(struct startup *u, struct err *e)
{
	for (size_t i = 0; i < u->n_engines; i++)
		if (volume_holder_start(u, i, e) < 0)
			return engines_wrap_error(&u->cluster->engines, i, e);
	return 0;
}

/* ---- the services ---- */

static void startup_tick_services(void *arg)
{
	startup_tick(arg);
}

/* One attempt to start a service. */
struct service_attempt {
	bool has_priority; /* before: it is wanted; afterwards: it was requested */
	char *id;          /* of the container, if it exists; caller frees */
};

static int service_attempt_run(struct startup *u, struct engine *en,
			       const struct service *s, struct service_attempt *a,
			       struct err *e)
{
	const struct image_choice *image = startup_image(u, s);
	bool is_node = topology_by_name(&u->cluster->base.topology, s->name) != NULL;
	struct text_list dirs = {0};
	struct container_spec spec;
	int rc;

	service_spec_init(&spec, &u->labels, s, image->use, image->id, is_node);
	a->has_priority = a->has_priority &&
			  cpu_priority_apply(u->cluster, s->host, &spec);
	if (is_node && u->cluster->base.uses_log_volumes)
		log_dirs_expected(s, &dirs);
	rc = data_create_container(en, &spec, &dirs, NULL, &a->id, e);
	text_list_release(&dirs);
	service_spec_release(&spec);
	if (rc == 0)
		rc = data_copy_files(en, a->id, s, e);
	if (rc == 0 && container_start(en, a->id, e) == ENGINE_FAILED)
		rc = -1;
	return rc;
}

/* Engines word their refusals differently: the CPU priority was the cause if the service starts without it. */
static int make_and_start(struct startup *u, struct engine *en, const struct service *s,
			  struct err *e)
{
	struct service_attempt first = {.has_priority = true}, second = {0};
	struct err failure = {0};
	int rc = service_attempt_run(u, en, s, &first, &failure);

	if (rc < 0 && (!first.has_priority || failure.code != CODE_ENGINE_REFUSED)) {
		*e = failure;
	} else if (rc < 0 && (!first.id || container_remove(en, first.id, true, true,
							    e) != ENGINE_FAILED)) {
		rc = service_attempt_run(u, en, s, &second, e);
		if (rc == 0)
			cpu_priority_note_refusal(u->cluster, s->host, &failure);
	}
	free(first.id);
	free(second.id);
	return rc;
}

static int start_service(void *arg, size_t i, struct err *e)
{
	struct startup *u = arg;
	const struct service *s = u->wave[i];
	struct engine_pool *pool = engines_pool(&u->cluster->engines, s->host);
	struct engine *en = pool_take(pool, &u->cluster->stop, e);
	int rc = en ? make_and_start(u, en, s, e) : -1;

	pool_put(pool, en);
	if (rc == 0)
		return 0;
	(void)err_wrap(e, "cannot start service '%s'", s->name);
	return engines_wrap_error(&u->cluster->engines, (size_t)s->host, e);
}

/* Collects the services of a wave; returns how many. */
static size_t startup_collect_wave(struct startup *u, int number, struct strbuf *names)
{
	u->n_wave = 0;
	for (size_t i = 0; i < u->compose->n_services; i++) {
		struct service *s = &u->compose->services[i];

		if (s->wave != number || s->left_out)
			continue;
		strbuf_addf(names, "%s%s", u->n_wave ? ", " : "", s->name);
		u->wave[u->n_wave++] = s;
	}
	return u->n_wave;
}

static int start_wave(struct startup *u, struct err *e)
{
	for (size_t i = 0; i < u->n_wave; i++)
		for (size_t k = 0; k < u->wave[i]->n_depends; k++)
			if (startup_await_dependency(u, u->wave[i],
						     &u->wave[i]->depends[k], e) < 0)
				return -1;
	for (size_t i = 0; i < u->n_wave; i++)
		for (size_t k = 0; k < u->wave[i]->spec.n_ports; k++)
			port_reservations_hand_over(u->compose->claims,
						    u->wave[i]->spec.ports[k].host_port);
	return parallel(u->n_wave, start_service, startup_tick_services, u, e);
}

int startup_last_wave(const struct startup *u)
{
	int last = 0;

	for (size_t i = 0; i < u->compose->n_services; i++)
		if (u->compose->services[i].wave > last)
			last = u->compose->services[i].wave;
	return last;
}

static void startup_announce_step(const struct startup *u)
{
	const struct cluster *c = &u->cluster->base;

	if (c->start_step)
		c->start_step(c->start_step_arg);
}

int startup_start_services(struct startup *u, struct err *e)
{
	int rc = 0;

	startup_announce_step(u);
	for (int number = 0; rc == 0 && number <= startup_last_wave(u); number++) {
		struct strbuf line = STRBUF_INIT;

		strbuf_addstr(&line, "starting ");
		if (startup_collect_wave(u, number, &line) > 0) {
			rc = startup_report(u, strbuf_text(&line), e);
			if (rc == 0)
				rc = start_wave(u, e);
			if (rc == 0)
				startup_announce_step(u);
		}
		strbuf_release(&line);
	}
	return rc;
}
