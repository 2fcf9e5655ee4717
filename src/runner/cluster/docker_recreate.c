/*
 * docker_recreate.c - gives a node another image or other settings: the container of a stopped node is made anew
 * from the Compose file, with the volumes and log directories of the old one. Docker can change neither in an
 * existing container. The old one is removed last.
 */
#include "base/log.h"
#include "base/mem.h"
#include "compose/nodes/settings.h"
#include "compose/nodes/translate.h"
#include "docker/directories.h"
#include "runner/cluster/cpu_priority.h"
#include "runner/cluster/docker_data.h"
#include "runner/cluster/docker_up.h"

/* A service with another environment; everything else is borrowed. */
struct changed_service {
	struct service service;
	struct pair_list names; /* variable, value */
};

static int changed_service_name_settings(struct changed_service *s,
					 const struct service *from,
					 const struct pair_list *settings, struct err *e)
{
	struct settings all = {0};
	int rc = 0;

	settings_read(from, &all, NULL);
	for (size_t i = 0; rc == 0 && i < settings->len; i++) {
		char *name = settings_name(&all, settings->items[i].key);

		if (strchr(name, '.'))
			rc = err_set(
				e, CODE_NOT_ADOPTED,
				"its settings are in a properties file, not in variables: "
				"kchaos cannot change '%s' there",
				name);
		else
			pair_list_set(&s->names, name, settings->items[i].value);
		free(name);
	}
	settings_release(&all);
	return rc;
}

static int changed_service_init(struct changed_service *s, const struct service *from,
				const struct pair_list *settings, struct err *e)
{
	*s = (struct changed_service){.service = *from};
	s->service.env = NULL;
	s->service.n_env = 0;
	if (changed_service_name_settings(s, from, settings, e) < 0)
		return -1;
	for (size_t i = 0; i < from->n_env; i++)
		if (!pair_list_get(&s->names, from->env[i].key))
			*GROW(s->service.env, s->service.n_env) = from->env[i];
	for (size_t i = 0; i < s->names.len; i++)
		*GROW(s->service.env, s->service.n_env) = (struct env_var){
			.key = s->names.items[i].key, .value = s->names.items[i].value};
	return 0;
}

static void changed_service_release(struct changed_service *s)
{
	free(s->service.env);
	pair_list_release(&s->names);
}

static const struct service *docker_own_service(const struct docker_cluster *d,
						const struct node *n, struct err *e)
{
	const struct service *s = d->compose ? compose_service(d->compose, n->name)
					     : NULL;

	if (!s)
		err_set(e, CODE_NOT_ADOPTED,
			"'image', 'config' and 'new_address' replace containers, which needs the Compose file, but project '%s' was running already; use them in a scenario, with `kchaos run` and without --adopt",
			d->base.topology.project);
	return s;
}

static int docker_choose_image(struct docker_cluster *d, struct engine *en,
			       const struct service *s, const char *named,
			       struct image_choice *out, struct err *e)
{
	static const struct progress quiet;
	struct image_request request = {.named = named ? named : s->spec.image,
					.platform = s->spec.platform,
					.is_node = true,
					.no_pull = d->opts.no_pull};

	return image_choose(en, &request, &quiet, &d->stop, out, e);
}

/* ---- the log directories ---- */

/* Settings may add directories. Without one that it has, the node would start without its data. */
static int log_dirs_change(struct log_dirs *l, const struct pair_list *settings,
			   struct err *e)
{
	char *metadata = xstrdup(log_dirs_metadata(l));
	struct text_list before = {0};
	const char *left = NULL;
	int rc = 0;

	text_list_copy(&before, &l->logs);
	log_dirs_apply(l, settings);
	for (size_t i = 0; i < before.len; i++)
		if (!text_list_has(&l->logs, before.items[i]))
			left = before.items[i];
	if (!left && strcmp(metadata, log_dirs_metadata(l)) != 0)
		left = metadata;
	if (left)
		rc = err_set(
			e, CODE_NODE_FOLDER,
			"with this 'config' it would start without its data in %s: only add directories at the end of log.dirs, or use wipe-disk for an empty disk",
			left);
	text_list_release(&before);
	free(metadata);
	return rc;
}

/* Every node has the metadata log: if it is not there, the directories are wrong. */
static int check_metadata_log(struct engine *en, const char *id, const struct log_dirs *l,
			      struct err *e)
{
	char *path = xasprintf("%s/" METADATA_LOG, log_dirs_metadata(l));
	enum engine_result result = container_has_path(en, id, path, e);

	if (result == ENGINE_GONE)
		(void)err_set(
			e, CODE_NODE_FOLDER,
			"there is no %s, so it is unknown where its data is: set log.dirs and metadata.log.dir to absolute paths in the Compose file",
			path);
	free(path);
	return result == ENGINE_DONE ? 0 : -1;
}

/* What the next container of a node is made of. */
struct successor {
	struct container_state old;
	struct log_dirs dirs; /* none for other services */
	struct changed_service changed;
};

static int successor_init(struct successor *next, struct docker_cluster *d,
			  struct engine *en, const struct node *n,
			  const struct node_change *change, struct err *e)
{
	const struct service *s = docker_own_service(d, n, e);
	bool is_node = !is_aux_service(n->id);
	struct pair_list settings = {0};
	int rc;

	if (!s || docker_inspect_container(en, n, &next->old, e) < 0)
		return -1;
	if (is_node && (log_dirs_find(d, en, n, &next->old, &next->dirs, e) < 0 ||
			log_dirs_change(&next->dirs, &change->settings, e) < 0))
		return -1;
	pair_list_copy(&settings, &change->settings);
	if (is_node && log_dirs_pin(&next->dirs, s, &settings) && change->image)
		log_warning(
			CODE_WARNING, "cluster",
			"kchaos sets log.dirs=%s for the new image of %s, which may have another default; set it in the Compose file before you upgrade",
			pair_list_get(&settings, "log.dirs"), n->name);
	rc = changed_service_init(&next->changed, s, &settings, e);
	pair_list_release(&settings);
	return rc;
}

static void successor_release(struct successor *next)
{
	container_state_release(&next->old);
	log_dirs_release(&next->dirs);
	changed_service_release(&next->changed);
}

int docker_can_recreate(struct cluster *c, const struct node *n,
			const struct node_change *change, struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);
	struct engine *en = docker_take(c, n, e);
	struct image_choice image = {0};
	struct successor next = {0};
	int rc = en ? successor_init(&next, d, en, n, change, e) : -1;

	if (rc == 0 && next.dirs.logs.len &&
	    (data_check_durable(c, n, e) < 0 ||
	     check_metadata_log(en, next.old.id, &next.dirs, e) < 0))
		rc = -1;
	if (rc == 0 && change->image && !is_aux_service(n->id))
		rc = service_check_next_image(&next.changed.service, change->image, e);
	if (rc == 0 && change->image)
		rc = docker_choose_image(d, en, &next.changed.service, change->image,
					 &image, e);
	image_choice_release(&image);
	successor_release(&next);
	return docker_put(c, n, en, "change", rc, e);
}

/* ---- the new container ---- */

/* The addresses that the old container was created with; NULL: Docker chooses them. */
static void docker_set_addresses(struct container_spec *spec,
				 const struct container_state *old /* or NULL */)
{
	for (size_t i = 0; i < spec->n_networks; i++) {
		struct endpoint *p = &spec->networks[i];
		const struct endpoint *was =
			old ? container_state_network(old, p->network) : NULL;

		free(p->fixed_ipv4);
		p->fixed_ipv4 = was && was->fixed_ipv4 ? xstrdup(was->fixed_ipv4) : NULL;
	}
}

/* Under another name. *out_id (caller frees) is set if it exists, also after a failure. */
static int docker_create_successor(struct docker_cluster *d, struct engine *en,
				   const struct successor *next,
				   const struct node_change *change, char **out_id,
				   struct err *e)
{
	const struct service *s = &next->changed.service;
	const struct container_state *old = &next->old;
	const char *up = pair_list_get(&old->labels, LABEL_UP);
	struct label_set labels = {d->compose, d->opts.run_id, up ? up : ""};
	struct image_choice image = {0};
	struct container_spec spec;
	struct text_list dirs = {0};
	char *id = NULL;
	int rc = docker_choose_image(d, en, s, change->image, &image, e);

	if (rc < 0)
		return -1;
	service_spec_init(&spec, &labels, s, image.use, image.id,
			  topology_by_name(&d->base.topology, s->name) != NULL);
	(void)cpu_priority_apply(d, s->host, &spec);
	free(spec.name);
	spec.name = xasprintf("%s" SUCCESSOR_SUFFIX, s->container);
	docker_set_addresses(&spec, change->new_address ? NULL : old);
	log_dirs_all(&next->dirs, &dirs);
	rc = data_create_container(en, &spec, &dirs, old, &id, e);
	if (rc == 0)
		rc = data_hand_over(d, en, old, id, &dirs, e);
	text_list_release(&dirs);
	service_spec_release(&spec);
	image_choice_release(&image);
	if (rc == 0)
		rc = data_copy_files(en, id, s, e);
	*out_id = id;
	return rc;
}

/* Names are unique. After a failure the old container has the name again. */
static int docker_pass_name(struct engine *en, const struct node *n, const char *old,
			    const char *id, struct err *e)
{
	struct err ignored = {0}; /* the first error is reported */
	char *aside = xasprintf("%s-before", n->container);
	int rc = docker_result_to_rc(container_rename(en, old, aside, e), n, e);

	free(aside);
	if (rc == 0)
		rc = docker_result_to_rc(container_rename(en, id, n->container, e), n, e);
	if (rc < 0)
		(void)container_rename(en, old, n->container, &ignored);
	return rc;
}

/* Only a container with all data has the node's name: that one is started after a failure or a crash. */
static int docker_replace_container(struct docker_cluster *d, struct engine *en,
				    const struct node *n, const struct successor *next,
				    const struct node_change *change, struct err *e)
{
	struct err ignored = {0}; /* the first error is reported */
	char *id = NULL;
	int rc = docker_create_successor(d, en, next, change, &id, e);

	engine_set_cancel(en, NULL);
	if (rc == 0)
		rc = docker_pass_name(en, n, next->old.id, id, e);
	if (rc < 0 && id) /* Docker keeps the volumes that the old container uses */
		(void)container_remove(en, id, true, true, &ignored);
	free(id);
	if (rc < 0)
		return -1;
	log_dirs_remember(d, n, &next->dirs);
	return container_remove(en, next->old.id, true, false, e) == ENGINE_FAILED ? -1
										   : 0;
}

int docker_recreate(struct cluster *c, const struct node *n,
		    const struct node_change *change, struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);
	struct engine *en = docker_take(c, n, e);
	struct successor next = {0};
	int rc = en ? successor_init(&next, d, en, n, change, e) : -1;

	if (rc == 0 && next.old.running)
		rc = err_set(e, CODE_NODE_UP, "the node is running: stop it first");
	if (rc == 0)
		rc = docker_replace_container(d, en, n, &next, change, e);
	successor_release(&next);
	return docker_put(c, n, en, "change", rc, e);
}
