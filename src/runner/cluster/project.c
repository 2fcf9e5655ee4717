#include "runner/cluster/project.h"

#include "base/mem.h"
#include "base/str.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/parallel.h"
#include "runner/cluster/storage.h"

/* ---- which there are ---- */

void project_list_release(struct project_list *l)
{
	for (size_t i = 0; i < l->len; i++) {
		FREE_TEXTS(l->items[i].name, l->items[i].compose, l->items[i].run_id,
			   l->items[i].owner);
	}
	free(l->items);
	*l = (struct project_list){0};
}

static void project_replace_text(char **text, const char *with)
{
	if (!with || !*with)
		return;
	free(*text);
	*text = xstrdup(with);
}

/* The project of something with these labels. */
static struct project *project_of(struct project_list *l, const struct pair_list *labels)
{
	const char *name = pair_list_get(labels, LABEL_PROJECT);
	struct project *p = NULL;

	for (size_t i = 0; i < l->len && !p; i++)
		if (strcmp(l->items[i].name, name) == 0)
			p = &l->items[i];
	if (!p) {
		p = GROW(l->items, l->len);
		*p = (struct project){.name = xstrdup(name),
				      .compose = xstrdup(""),
				      .run_id = xstrdup(""),
				      .owner = xstrdup("")};
	}
	project_replace_text(&p->owner, pair_list_get(labels, LABEL_OWNER));
	return p;
}

static int add_containers(struct engine *en, struct project_list *out, struct err *e)
{
	struct container_list list = {0};
	int rc = containers_labelled(en, LABEL_PROJECT, NULL, NULL, &list, e);

	for (size_t i = 0; i < list.len; i++) {
		const struct container_item *c = &list.items[i];
		const char *role = pair_list_get(&c->labels, LABEL_ROLE);
		const char *started = pair_list_get(&c->labels, LABEL_NODES);
		struct project *p = project_of(out, &c->labels);

		project_replace_text(&p->compose,
				     pair_list_get(&c->labels, LABEL_COMPOSE_FILES));
		project_replace_text(&p->run_id, pair_list_get(&c->labels, LABEL_RUN_ID));
		if (!role || strcmp(role, "node") != 0)
			continue;
		if (started)
			(void)str_to_int(started, &p->started_nodes);
		p->nodes++;
		p->running += c->status == CONTAINER_RUNNING;
	}
	container_list_release(&list);
	return rc;
}

static int add_networks(struct engine *en, struct project_list *out, struct err *e)
{
	struct network_list list = {0};
	int rc = network_list(en, LABEL_PROJECT, &list, e);

	for (size_t i = 0; i < list.len; i++)
		project_of(out, &list.items[i].labels)->networks++;
	network_list_release(&list);
	return rc;
}

static int add_volumes(struct engine *en, struct project_list *out, struct err *e)
{
	struct volume_list list = {0};
	int rc = volume_list(en, LABEL_PROJECT, &list, e);

	for (size_t i = 0; i < list.len; i++)
		if (volume_is_removable(&list.items[i]))
			project_of(out, &list.items[i].labels)->volumes++;
	volume_list_release(&list);
	return rc;
}

static int project_compare_name(const void *a, const void *b)
{
	const struct project *x = a, *y = b;

	return strcmp(x->name, y->name);
}

static int list_on(struct engine_pool *pool, struct engine *en, struct project_list *out,
		   struct err *e)
{
	int rc = en ? add_containers(en, out, e) : -1;

	if (rc == 0)
		rc = add_networks(en, out, e);
	if (rc == 0)
		rc = add_volumes(en, out, e);
	pool_put(pool, en);
	return rc;
}

int project_list(const char *engine, const struct hosts *hosts, struct project_list *out,
		 struct err *e)
{
	struct engines engines;
	int rc = engines_init(&engines, engine, hosts, e);

	*out = (struct project_list){0};
	for (size_t i = 0; rc == 0 && i < engines.len; i++)
		if (list_on(&engines.pools[i], engines_take(&engines, i, e), out, e) < 0)
			rc = engines_wrap_error(&engines, i, e);
	if (rc < 0)
		project_list_release(out);
	else if (out->len > 0)
		qsort(out->items, out->len, sizeof(*out->items), project_compare_name);
	engines_release(&engines);
	return rc;
}

/* ---- removing them ---- */

enum { PATIENCE_MS = 20 * 1000, PAUSE_MS = 50, GREETING_MS = 5000 };

/* A container to be removed. */
struct container_ref {
	size_t engine;
	char *id;
	char *name;
	bool is_fence;
};

struct removal {
	struct engines *engines;
	struct text_list labels; /* all of them */
	bool takes_locks; /* else they stay until everything else is removed: another process is working on it */
	const char *only_name; /* NULL: containers of any name */
	struct container_ref *containers;
	size_t n_containers;
	bool is_at_fence; /* It goes last, because a service may have test traffic to pass on. */
	const struct progress *progress;
	struct err *gone; /* of each engine: why it is not asked any more */
};

static void removal_sleep(void)
{
	struct timespec ts = {.tv_nsec = PAUSE_MS * NS_PER_MS};

	(void)nanosleep(&ts, NULL); /* a signal makes it shorter */
}

/* Another process, or an earlier call, may be removing it: then wait until it is gone. */
static int remove_until_gone(struct engine *en, const char *id, struct err *e)
{
	for (int waited = 0; waited < PATIENCE_MS; waited += PAUSE_MS) {
		enum engine_result result = container_remove(en, id, true, true, e);

		if (result != ENGINE_ALREADY)
			return result == ENGINE_FAILED ? -1 : 0;
		removal_sleep();
	}
	return err_set(e, CODE_CONTAINER_GONE,
		       "it is being removed, but is still there after %d s",
		       PATIENCE_MS / 1000);
}

static int remove_container(void *arg, size_t i, struct err *e)
{
	struct removal *r = arg;
	const struct container_ref *c = &r->containers[i];
	struct engine_pool *pool = &r->engines->pools[c->engine];
	struct engine *en;
	int rc;

	if (c->is_fence != r->is_at_fence)
		return 0;
	en = pool_take(pool, NULL, e);
	rc = en ? remove_until_gone(en, c->id, e) : -1;
	pool_put(pool, en);
	if (rc == 0)
		return 0;
	(void)err_wrap(e, "cannot remove container '%s'", c->name);
	return engines_wrap_error(r->engines, c->engine, e);
}

static void removal_tick(void *arg)
{
	struct removal *r = arg;

	(void)progress_report(r->progress, NULL); /* removing is not interrupted */
}

/* The first failure is reported; the remaining steps are executed all the same. */
static int keep_first(int rc, struct err *e, int step, const struct err *why)
{
	if (step < 0 && rc == 0)
		*e = *why;
	return step < 0 ? -1 : rc;
}

typedef int engine_fn(struct removal *r, struct engine *en, size_t i, void *out,
		      struct err *e);

static bool engine_pool_is_reachable(const struct engine_pool *pool)
{
	struct err ignored = {0}; /* the call that failed reports the cause */
	struct engine *en = engine_open_within(&pool->where, GREETING_MS, NULL, &ignored);

	engine_close(en);
	return en != NULL;
}

/* An engine that did not respond at first is not waited for again. */
static int with_engine(struct removal *r, size_t i, engine_fn *fn, void *out,
		       struct err *e)
{
	struct engine_pool *pool = &r->engines->pools[i];
	struct engine *en;
	int rc;

	if (r->gone[i].kind != ERR_NONE) {
		*e = r->gone[i];
		return -1;
	}
	en = engines_take(r->engines, i, e);
	rc = en ? fn(r, en, i, out, e) : -1;
	if (rc < 0)
		(void)engines_wrap_error(r->engines, i, e);
	if (!en || (rc < 0 && !engine_pool_is_reachable(pool)))
		r->gone[i] = *e;
	pool_put(pool, en);
	return rc;
}

/* With each engine, one after the other; one that fails does not keep the others from it. */
static int with_each_engine(struct removal *r, engine_fn *fn, void *out, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; i < r->engines->len; i++) {
		struct err why = {0};
		int step = with_engine(r, i, fn, out, &why);

		rc = keep_first(rc, e, step, &why);
	}
	return rc;
}

static int list_containers(struct removal *r, struct engine *en, size_t engine,
			   UNUSED void *out, struct err *e)
{
	struct container_list list = {0};
	int rc = container_list(en, &r->labels, &list, e);

	for (size_t i = 0; i < list.len; i++) {
		const char *role = pair_list_get(&list.items[i].labels, LABEL_ROLE);

		if (!r->takes_locks && role && strcmp(role, "lock") == 0)
			continue;
		if (r->only_name && strcmp(list.items[i].name, r->only_name) != 0)
			continue;
		*GROW(r->containers, r->n_containers) = (struct container_ref){
			.engine = engine,
			.id = xstrdup(list.items[i].id),
			.name = xstrdup(list.items[i].name),
			.is_fence = str_is(role, FENCE_ROLE)};
	}
	container_list_release(&list);
	return rc;
}

static int remove_containers(struct removal *r, size_t *out_n, struct err *e)
{
	struct err why = {0};
	int rc = with_each_engine(r, list_containers, NULL, e);
	size_t n = r->n_containers;
	int removed;

	if (n > 0)
		(void)progress_reportf(r->progress, "removing %zu container%s", n,
				       n == 1 ? "" : "s");
	removed = parallel(n, remove_container, removal_tick, r, &why);
	r->is_at_fence = true;
	for (size_t i = 0; removed == 0 && i < n; i++)
		removed = remove_container(r, i, &why);
	*out_n += removed == 0 ? n : 0;
	return keep_first(rc, e, removed, &why);
}

/* The engine releases the network of a removed container a moment later. */
static enum engine_result remove_network(struct engine *en, const struct network *n,
					 struct err *e)
{
	enum engine_result result;

	for (int tries = 0; tries < 10; tries++) {
		struct err busy = {0};

		result = network_remove(en, n->id, &busy);
		if (result != ENGINE_FAILED)
			return result;
		if (tries == 0)
			docker_disconnect_guests(en, n->id);
		removal_sleep();
	}
	result = network_remove(en, n->id, e);
	if (result == ENGINE_FAILED)
		(void)err_wrap(e, "cannot remove network '%s'", n->name);
	return result;
}

/* Networks or volumes. Networks of a swarm are shown by several engines, and removed by its managers only. */
struct removal_count {
	const char *label;
	size_t removed, left;
};

static int remove_networks(UNUSED struct removal *r, struct engine *en,
			   UNUSED size_t engine, void *out, struct err *e)
{
	struct removal_count *g = out;
	struct network_list list = {0};
	int rc = network_list(en, g->label, &list, e);

	for (size_t i = 0; i < list.len; i++) {
		struct err why = {0};
		enum engine_result step = remove_network(en, &list.items[i], &why);

		g->removed += step == ENGINE_DONE;
		g->left += step == ENGINE_FAILED;
		rc = keep_first(rc, e, step == ENGINE_FAILED ? -1 : 0, &why);
	}
	network_list_release(&list);
	return rc;
}

static int remove_all_networks(struct removal *r, const char *label, size_t *out_n,
			       struct err *e)
{
	struct removal_count g = {.label = label};
	struct err first = {0};
	int rc = with_each_engine(r, remove_networks, &g, &first);

	/* A manager may have removed by now what a worker could not. */
	if (rc < 0 && g.left > 0 && r->engines->len > 1) {
		g.left = 0;
		first = (struct err){0};
		rc = with_each_engine(r, remove_networks, &g, &first);
	}
	*out_n += g.removed;
	if (rc < 0)
		*e = first;
	return rc;
}

static int remove_volumes(UNUSED struct removal *r, struct engine *en,
			  UNUSED size_t engine, void *out, struct err *e)
{
	struct removal_count *g = out;
	struct volume_list list = {0};
	int rc = volume_list(en, g->label, &list, e);

	for (size_t i = 0; rc == 0 && i < list.len; i++) {
		if (!volume_is_removable(&list.items[i]))
			continue;
		if (volume_remove(en, list.items[i].name, e) == ENGINE_FAILED)
			rc = err_wrap(e, "cannot remove volume '%s'", list.items[i].name);
		g->removed += rc == 0;
	}
	volume_list_release(&list);
	return rc;
}

static void removal_release(struct removal *r)
{
	free(r->gone);
	for (size_t i = 0; i < r->n_containers; i++) {
		free(r->containers[i].id);
		free(r->containers[i].name);
	}
	free(r->containers);
	text_list_release(&r->labels);
}

/* Containers first, on all engines: a network can be removed once no container is in it. */
int remove_labelled(struct engines *engines, const char *label, bool keep_volumes,
		    const struct progress *p, struct project_removed *out, struct err *e)
{
	struct removal r = {.engines = engines, .progress = p};
	struct removal_count v = {.label = label};
	struct err why = {0};
	int rc, step;

	r.gone = xcalloc(engines->len, sizeof(*r.gone));
	text_list_add(&r.labels, label);
	rc = remove_containers(&r, &out->containers, e);
	step = remove_all_networks(&r, label, &out->networks, &why);
	rc = keep_first(rc, e, step, &why);
	why = (struct err){0};
	step = keep_volumes ? 0 : with_each_engine(&r, remove_volumes, &v, &why);
	rc = keep_first(rc, e, step, &why);
	out->volumes += v.removed;
	removal_release(&r);
	return rc;
}

static struct removal removal_of_role(struct engines *engines, const char *name,
				      const char *role)
{
	static const struct progress quiet;
	struct removal r = {.engines = engines, .progress = &quiet, .takes_locks = true};

	r.gone = xcalloc(engines->len, sizeof(*r.gone));
	text_list_take(&r.labels, label_filter(LABEL_PROJECT, name));
	text_list_take(&r.labels, label_filter(LABEL_ROLE, role));
	return r;
}

int engines_remove_role(struct engines *engines, const char *name, const char *role,
			size_t *out_n, struct err *e)
{
	struct removal r = removal_of_role(engines, name, role);
	int rc = remove_containers(&r, out_n, e);

	removal_release(&r);
	return rc;
}

int project_remove_run_lock(const char *engine, const struct hosts *hosts,
			    const char *name, const char *dir, struct err *e)
{
	char *owner = project_owner_here(), *lock = xasprintf("%s-lock", name);
	struct engines engines;
	int rc = engines_init(&engines, engine, hosts, e);

	if (rc == 0) {
		struct removal r = removal_of_role(&engines, name, "lock");
		size_t n = 0;

		r.only_name = lock;
		text_list_take(&r.labels, label_filter(LABEL_OWNER, owner));
		text_list_take(&r.labels, label_filter(LABEL_RUN_DIR, dir));
		rc = remove_containers(&r, &n, e);
		removal_release(&r);
	}
	engines_release(&engines);
	FREE_TEXTS(owner, lock);
	return rc;
}

int project_sweep(const char *engine, const struct hosts *hosts, const char *name,
		  size_t *out_n, struct err *e)
{
	struct engines engines;
	int rc = engines_init(&engines, engine, hosts, e);

	*out_n = 0;
	if (rc == 0)
		rc = engines_remove_role(&engines, name, "helper", out_n, e);
	if (rc == 0) /* of a process that was killed while it made it: it never ran */
		rc = engines_remove_role(&engines, name, "lock", out_n, e);
	engines_release(&engines);
	return rc < 0 ? err_wrap(e, "cannot remove the helpers beside project '%s'", name)
		      : 0;
}

size_t project_removed_total(const struct project_removed *n)
{
	return n->containers + n->networks + n->volumes;
}

static void removal_report(const struct progress *p, const char *name,
			   const struct project_removed *n)
{
	if (project_removed_total(n) == 0)
		(void)progress_reportf(p, "project '%s' does not exist", name);
	else
		(void)progress_reportf(
			p, "removed %zu container%s, %zu network%s, %zu volume%s",
			n->containers, n->containers == 1 ? "" : "s", n->networks,
			n->networks == 1 ? "" : "s", n->volumes,
			n->volumes == 1 ? "" : "s");
}

int engines_remove_project(struct engines *engines, const char *name, bool keep_volumes,
			   const struct progress *p, struct project_removed *out,
			   struct err *e)
{
	struct project_removed removed = {0};
	char *label = label_filter(LABEL_PROJECT, name);
	int rc = remove_labelled(engines, label, keep_volumes, p, &removed, e);

	if (rc == 0)
		removal_report(p, name, &removed);
	else
		(void)err_wrap(e, "cannot take down project '%s'", name);
	if (out)
		*out = removed;
	free(label);
	return rc;
}

int project_remove(const char *engine, const struct hosts *hosts, const char *name,
		   bool keep_volumes, cluster_progress_fn *progress, void *arg,
		   struct project_removed *out, struct err *e)
{
	struct progress p = {progress, arg};
	struct engines engines;
	int rc = engines_init(&engines, engine, hosts, e);

	if (rc == 0)
		rc = engines_remove_project(&engines, name, keep_volumes, &p, out, e);
	engines_release(&engines);
	return rc;
}
