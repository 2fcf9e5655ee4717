#include "runner/cluster/log_dirs.h"

#include "base/mem.h"
#include "docker/directories.h"
#include "kafka/client/call.h"
#include "runner/cluster/container_service.h"

enum { LOG_DIRS_ASK_MS = 3000 };

/* ---- by asking the node; what it does not answer stays as it is ---- */

static void ask_configs(struct kconn *c, const struct node *n, struct log_dirs *l)
{
	struct pair_list found = {0};
	struct config_view v = {0};
	struct err ignored = {0};

	if (kcall_node_configs(c, n->id, &v, LOG_DIRS_ASK_MS, &ignored) < 0)
		return;
	for (size_t i = 0; i < ARRAY_LEN(log_dir_keys); i++) {
		const struct config_row *row = config_view_find(&v, log_dir_keys[i]);

		if (row && row->value)
			pair_list_set(&found, log_dir_keys[i], row->value);
	}
	if (found.len)
		log_dirs_release(l);
	log_dirs_apply(l, &found);
	pair_list_release(&found);
	response_release(&describe_configs_response, &v);
}

/* The response has absolute paths in no order: that of the settings is kept. */
static void ask_log_dirs(struct kconn *c, struct log_dirs *l)
{
	struct text_list told = {0}, ordered = {0};
	struct log_dir_view v = {0};
	struct err ignored = {0};

	if (kcall_log_dirs(c, &v, LOG_DIRS_ASK_MS, &ignored) < 0)
		return;
	for (size_t i = 0; i < v.len; i++)
		if (v.dirs[i].path)
			log_dirs_add_paths(&told, v.dirs[i].path);
	for (size_t i = 0; i < l->logs.len; i++)
		if (!told.len || text_list_has(&told, l->logs.items[i]))
			text_list_add(&ordered, l->logs.items[i]);
	for (size_t i = 0; i < told.len; i++)
		text_list_add_once(&ordered, told.items[i]);
	text_list_release(&l->logs);
	l->logs = ordered;
	text_list_release(&told);
	response_release(&describe_log_dirs_response, &v);
}

static void ask_node(const struct topology *t, const struct node *n, struct log_dirs *l)
{
	bool is_broker = n->roles & ROLE_BROKER;
	struct err ignored = {0};
	struct kconn c;

	if (!(is_broker ? n->broker.host : n->controller.host))
		return;
	node_conn_init(&c, t, n, is_broker ? ROLE_BROKER : ROLE_CONTROLLER,
		       "kchaos-admin");
	if (kcall_open(&c, LOG_DIRS_ASK_MS, &ignored) == 0) {
		ask_configs(&c, n, l);
		if (is_broker)
			ask_log_dirs(&c, l);
	}
	kconn_release(&c);
}

/* ---- of a container ---- */

static int find_formatted_default(struct engine *en, const char *id, struct log_dirs *l,
				  struct err *e)
{
	for (size_t i = 0; i < ARRAY_LEN(image_log_dirs); i++) {
		char *path = xasprintf("%s/meta.properties", image_log_dirs[i]);
		enum engine_result result = container_has_path(en, id, path, e);

		free(path);
		if (result == ENGINE_FAILED)
			return -1;
		if (result == ENGINE_DONE)
			text_list_add(&l->logs, image_log_dirs[i]);
	}
	if (l->logs.len == 1)
		return 0;
	return err_set(
		e, CODE_NODE_FOLDER,
		"neither the node nor its settings tell where its data is: set KAFKA_LOG_DIRS in the Compose file (Bitnami: KAFKA_CFG_LOG_DIRS)");
}

struct known_log_dirs {
	struct known_log_dirs *older;
	int32_t node;
	struct log_dirs dirs;
};

static pthread_mutex_t known_lock = PTHREAD_MUTEX_INITIALIZER;

static void log_dirs_copy(struct log_dirs *to, const struct log_dirs *from)
{
	text_list_copy(&to->logs, &from->logs);
	to->metadata = xstrdup_or_null(from->metadata);
}

void log_dirs_remember(struct docker_cluster *d, const struct node *n,
		       const struct log_dirs *l)
{
	struct known_log_dirs *k = xcalloc(1, sizeof(*k));

	k->node = n->id;
	log_dirs_copy(&k->dirs, l);
	(void)pthread_mutex_lock(&known_lock);
	k->older = d->log_dirs;
	d->log_dirs = k;
	(void)pthread_mutex_unlock(&known_lock);
}

static bool log_dirs_recall(const struct docker_cluster *d, const struct node *n,
			    struct log_dirs *out)
{
	const struct known_log_dirs *k;

	(void)pthread_mutex_lock(&known_lock);
	k = d->log_dirs;
	(void)pthread_mutex_unlock(&known_lock);
	while (k && k->node != n->id)
		k = k->older;
	if (k)
		log_dirs_copy(out, &k->dirs);
	return k != NULL;
}

void log_dirs_forget(struct docker_cluster *d)
{
	while (d->log_dirs) {
		struct known_log_dirs *k = d->log_dirs;

		d->log_dirs = k->older;
		log_dirs_release(&k->dirs);
		free(k);
	}
}

int log_dirs_find(struct docker_cluster *d, struct engine *en, const struct node *n,
		  const struct container_state *state, struct log_dirs *out,
		  struct err *e)
{
	struct service s;
	int rc;

	*out = (struct log_dirs){0};
	if (log_dirs_recall(d, n, out))
		return 0;
	rc = service_from_container(en, &s, "", state, e);
	(void)log_dirs_of_service(&s, out);
	service_release(&s);
	if (rc == 0 && state->running && !state->paused)
		ask_node(&d->base.topology, n, out);
	if (rc == 0 && !out->logs.len)
		rc = find_formatted_default(en, state->id, out, e);
	if (rc == 0)
		log_dirs_remember(d, n, out);
	return rc;
}
