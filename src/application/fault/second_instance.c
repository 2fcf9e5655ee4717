#include "application/fault/second_instance.h"

#include "base/mem.h"
#include "docker/exec.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/docker_data.h"
#include "runner/cluster/docker_up.h"

#define SECOND_ROLE "second-instance"

/* Two writers could damage the data. A volume without a name is the container's own. */
static bool spec_shares_storage(const struct container_spec *s)
{
	for (size_t i = 0; i < s->n_mounts; i++)
		if (!s->mounts[i].is_read_only && s->mounts[i].source &&
		    *s->mounts[i].source)
			return true;
	return s->volumes_from.len || s->n_devices || s->privileged;
}

const char *second_instance_obstacle(struct cluster *c, const struct node *service)
{
	const struct docker_cluster *d = c->ops->has_containers ? docker_cluster_of(c)
								: NULL;
	const struct service *s = d && d->compose && !cluster_is_adopted(c)
					  ? compose_service(d->compose, service->name)
					  : NULL;

	if (!s)
		return "kchaos has not started it";
	if (s->spec.network_mode || service_is_on_host(s))
		return "it has a network_mode";
	return spec_shares_storage(&s->spec) ? "it has a writable mount" : NULL;
}

/* Caller frees. */
static char *second_instance_name(const struct node *service)
{
	return xasprintf("%s-kchaos-second", service->container);
}

static void spec_drop_identity(struct container_spec *spec)
{
	spec->hostname = spec->mac_address = spec->restart_policy = NULL;
	spec->restart_max = 0;
	spec->ports = NULL;
	spec->n_ports = 0;
	pair_list_release(&spec->labels);
	for (size_t i = 0; i < spec->n_networks; i++) {
		struct endpoint *p = &spec->networks[i];

		FREE_TEXTS(p->fixed_ipv4, p->fixed_ipv6, p->fixed_mac);
		p->fixed_ipv4 = p->fixed_ipv6 = p->fixed_mac = NULL;
		text_list_release(&p->aliases);
		text_list_release(&p->link_local_ips);
	}
}

/* By Compose's labels the capture counts its clients as the service's. */
static int second_instance_create(struct docker_cluster *d, struct engine *en,
				  const struct node *service, const char *image,
				  char **out_id, struct err *e)
{
	const struct service *s = compose_service(d->compose, service->name);
	struct label_set labels = {d->compose, d->opts.run_id, ""};
	struct container_spec spec;
	int rc;

	service_spec_init(&spec, &labels, s, image, image, false);
	spec_drop_identity(&spec);
	service_spec_mark(&spec, d->compose, s,
			  d->compose->n_services + (size_t)(s - d->compose->services));
	free(spec.name);
	spec.name = second_instance_name(service);
	labels_beside(d->compose->project, SECOND_ROLE, d->opts.run_id, NULL,
		      &spec.labels);
	pair_list_set(&spec.labels, LABEL_COMPOSE_PROJECT, d->compose->project);
	pair_list_set(&spec.labels, LABEL_COMPOSE_SERVICE, s->name);
	pair_list_set(&spec.labels, LABEL_COMPOSE_ONEOFF, "True");
	(void)cpu_priority_apply(d, s->host, &spec);
	rc = container_create(en, &spec, out_id, e);
	service_spec_release(&spec);
	return rc < 0 ? -1 : data_copy_files(en, *out_id, s, e);
}

int second_instance_start(struct cluster *c, const struct node *service, struct err *e)
{
	struct engine *en = docker_take(c, service, e);
	struct container_state first = {0};
	char *id = NULL;
	int rc = en ? docker_inspect_container(en, service, &first, e) : -1;

	if (rc == 0)
		rc = second_instance_create(docker_cluster_of(c), en, service,
					    first.image_id, &id, e);
	if (rc == 0)
		rc = docker_result_to_rc(container_start(en, id, e), service, e);
	free(id);
	container_state_release(&first);
	return docker_put(c, service, en, "start a second instance of", rc, e);
}

/* 1: it exists. A container of that name without our label does not belong to kchaos. */
static int second_instance_find(struct engine *en, const struct node *service,
				struct container_state *out, struct err *e)
{
	char *name = second_instance_name(service);
	enum engine_result result = en ? container_inspect(en, name, out, e)
				       : ENGINE_FAILED;
	const char *role = pair_list_get(&out->labels, LABEL_ROLE);

	free(name);
	if (result == ENGINE_FAILED)
		return -1;
	return role && strcmp(role, SECOND_ROLE) == 0;
}

bool second_instance_has_ended(struct cluster *c, const struct node *service)
{
	struct err ignored = {0};
	struct engine *en = docker_take(c, service, &ignored);
	struct container_state s = {0};
	bool has = second_instance_find(en, service, &s, &ignored) >= 0 && !s.running;

	container_state_release(&s);
	pool_put(docker_pool(docker_cluster_of(c), service), en);
	return has;
}

/* Members are only counted, so a second one that has joined while the first has left looks like no change. */
const char *second_instance_failure(struct instance_wait w)
{
	if (w.has_second_ended)
		return "it ended by itself";
	if (w.has_first_ended)
		return "the first one ended meanwhile";
	if (w.has_own_group)
		return "it did not join the groups of the first";
	return w.is_overdue ? "its groups got no additional member" : nullptr;
}

static void second_instance_on_line(void *arg, const struct container_log_line *line)
{
	const struct instance_output *output = arg;

	output->line(output->arg, line->wall_ns, line->is_stderr, line->text);
}

int second_instance_stop(struct cluster *c, const struct node *service,
			 struct instance_output output, struct err *e)
{
	struct engine *en = docker_take(c, service, e);
	struct container_state s = {0};
	struct err unread = {0}; /* some log drivers keep nothing */
	int rc = second_instance_find(en, service, &s, e);

	if (rc > 0) {
		rc = docker_result_to_rc(container_stop(en, s.id, -1, e), service, e);
		(void)container_logs(en, s.id, &(struct logs_query){0},
				     second_instance_on_line, &output, &unread);
	}
	container_state_release(&s);
	return docker_put(c, service, en, "stop the second instance of", rc, e);
}

int second_instance_remove(struct cluster *c, const struct node *service, struct err *e)
{
	struct container_state s = {0};
	struct engine *en;
	int rc;

	if (!c->ops->has_containers)
		return 0;
	en = docker_take(c, service, e);
	rc = second_instance_find(en, service, &s, e);
	if (rc > 0 && container_remove(en, s.id, true, true, e) == ENGINE_FAILED)
		rc = -1;
	container_state_release(&s);
	return docker_put(c, service, en, "remove the second instance of", rc, e) < 0
		       ? -1
		       : rc;
}
