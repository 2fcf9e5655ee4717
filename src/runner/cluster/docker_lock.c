/* docker_lock.c - the lock of a project: a container that ends with the process of kchaos. */
#include <inttypes.h>
#include <pthread.h>
#include <unistd.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"
#include "runner/cluster/project.h"

enum { GLANCE_MS = 100, CALL_MS = 10000 };

#define RETRY_NS (300 * NS_PER_MS)
#define SLOW_NS  (15 * NS_PER_S) /* for an engine to make a container */

/* Until its input ends, and 3 s longer: by then the watchdog of a process that was killed has its own lock. */
#define HOLD "cat; exec sleep 3"

enum lock_state { LOCK_AWAITED, LOCK_HELD, LOCK_TAKEN, LOCK_FAILED };

struct docker_lock {
	char *project, *dir;
	bool is_successor; /* of a process that was killed: its lock may still exist */
	char token[24];    /* distinguishes our containers from others */
	char *image;
	struct engine_pool *pool; /* borrowed */
	struct clock clock;
	pthread_t thread;
	bool is_running; /* the thread */
	atomic_bool stop;
	pthread_mutex_t mutex; /* the rest */
	enum lock_state state;
	struct err why; /* LOCK_TAKEN, LOCK_FAILED */
};

/* ---- the process that has the lock ---- */

void project_lock_release(struct project_lock *l)
{
	FREE_TEXTS(l->owner, l->process, l->dir, l->since);
	*l = (struct project_lock){0};
}

char *project_lock_text(const struct project_lock *l)
{
	return xasprintf("%s (process %s, since %s%s%s)", l->owner, l->process, l->since,
			 *l->dir ? ", run directory " : "", l->dir);
}

static char *label_of(const struct container_item *c, const char *key)
{
	const char *value = pair_list_get(&c->labels, key);

	return xstrdup(value ? value : "");
}

static void holder_of(const struct container_item *c, struct project_lock *out)
{
	*out = (struct project_lock){.owner = label_of(c, LABEL_OWNER),
				     .process = label_of(c, LABEL_PROCESS),
				     .dir = label_of(c, LABEL_RUN_DIR),
				     .since = label_of(c, LABEL_STARTED)};
}

int project_locked(const char *engine, const struct hosts *hosts, const char *name,
		   struct project_lock *out, struct err *e)
{
	struct engines engines;
	int found = 0, rc = engines_init(&engines, engine, hosts, e);

	*out = (struct project_lock){0};
	for (size_t i = 0; rc == 0 && !found && i < engines.len; i++) {
		struct container_list list = {0};
		struct err away = {0}; /* of several hosts one may be */
		struct engine *en = engines_take(&engines, i, &away);
		int listed = en ? containers_labelled(en, LABEL_PROJECT, name, "lock",
						      &list, &away)
				: -1;

		for (size_t k = 0; k < list.len && !found; k++)
			if (list.items[k].status == CONTAINER_RUNNING) {
				holder_of(&list.items[k], out);
				found = 1;
			}
		if (listed < 0 && engines.len == 1) {
			*e = away;
			rc = -1;
		}
		container_list_release(&list);
		pool_put(&engines.pools[i], en);
	}
	engines_release(&engines);
	return rc < 0 ? -1 : found;
}

/* ---- the lock of this process ---- */

static void docker_lock_set_state(struct docker_lock *l, enum lock_state state,
				  const struct err *why)
{
	(void)pthread_mutex_lock(&l->mutex); /* fails on misuse only */
	l->state = state;
	l->why = why ? *why : (struct err){0};
	(void)pthread_mutex_unlock(&l->mutex);
}

static void docker_lock_fill_spec(const struct docker_lock *l, struct container_spec *s)
{
	char *process = xasprintf("%d", (int)getpid());

	s->name = xasprintf("%s-%s", l->project,
			    l->is_successor ? "watchdog-lock" : "lock");
	s->image = xstrdup(l->image);
	text_list_add(&s->entrypoint, "sh");
	text_list_add(&s->entrypoint, "-c");
	text_list_add(&s->entrypoint, HOLD);
	s->network_mode = xstrdup("none");
	text_list_add(&s->cap_drop, "ALL");
	text_list_add(&s->health.test, "NONE");
	s->is_held = true;
	s->auto_remove = true;
	labels_beside(l->project, "lock", NULL, l->token, &s->labels);
	labels_origin(&s->labels);
	pair_list_set(&s->labels, LABEL_PROCESS, process);
	pair_list_set(&s->labels, LABEL_RUN_DIR, l->dir);
	free(process);
}

/* A lock that does not run was left by a process that was killed while it made it; one with the token of this process
 * was left when the engine stopped. */
static int docker_lock_remove_stale(struct docker_lock *l, struct engine *en,
				    struct err *e)
{
	struct container_list list = {0};
	int rc = containers_labelled(en, LABEL_PROJECT, l->project, "lock", &list, e);

	for (size_t i = 0; rc == 0 && i < list.len; i++) {
		const struct container_item *c = &list.items[i];
		const char *token = pair_list_get(&c->labels, LABEL_UP);
		bool is_ours = token && strcmp(token, l->token) == 0;
		struct project_lock holder;
		char *text;

		if (is_ours || c->status != CONTAINER_RUNNING) {
			rc = container_remove(en, c->id, true, true, e) == ENGINE_FAILED
				     ? -1
				     : 0;
			continue;
		}
		if (l->is_successor)
			continue;
		holder_of(c, &holder);
		text = project_lock_text(&holder);
		rc = err_set(e, CODE_CLUSTER_IN_USE, "project '%s' is in use by %s",
			     l->project, text);
		free(text);
		project_lock_release(&holder);
	}
	container_list_release(&list);
	return rc;
}

/* The container made, its input held, and only then started. */
static struct container_held *docker_lock_acquire(struct docker_lock *l,
						  struct engine *en, struct err *e)
{
	struct container_held *held = NULL;
	char *id = NULL;
	struct container_spec spec = {0};
	int rc = docker_lock_remove_stale(l, en, e);

	if (rc == 0) {
		docker_lock_fill_spec(l, &spec);
		rc = container_create(en, &spec, &id, e);
	}
	if (rc == 0)
		held = container_hold(en, id, e);
	if (held && container_start(en, id, e) == ENGINE_FAILED) {
		container_held_release(held);
		held = NULL;
	}
	container_spec_release(&spec);
	free(id);
	return held;
}

/* NULL: no engine. Calls that were cut off could still be carried out: they are bounded instead. */
static struct engine *take_engine(struct docker_lock *l, struct err *e)
{
	struct engine *en = pool_take(l->pool, NULL, e);

	if (en)
		engine_set_timeout(en, CALL_MS);
	return en;
}

static void put_engine(struct docker_lock *l, struct engine *en)
{
	if (en)
		engine_set_timeout(en, 0);
	pool_put(l->pool, en);
}

/* Returns when the lock could not be acquired, was lost, or is not needed any more. */
static int docker_lock_hold(struct docker_lock *l, struct err *e)
{
	struct engine *en = take_engine(l, e);
	struct container_held *held = en ? docker_lock_acquire(l, en, e) : NULL;
	int rc = held ? 0 : -1;

	put_engine(l, en);
	if (held)
		docker_lock_set_state(l, LOCK_HELD, NULL);
	while (held && !atomic_load(&l->stop) && container_held_wait(held, GLANCE_MS))
		;
	container_held_release(held);
	return rc;
}

/* Removes a container of this lock in any state. True: there was one. */
static bool remove_ours(struct docker_lock *l, struct engine *en)
{
	struct container_list list = {0};
	struct err unseen = {0}, stays = {0}; /* it ends with this process */
	bool was_there = containers_labelled(en, LABEL_UP, l->token, NULL, &list,
					     &unseen) == 0 &&
			 list.len > 0 &&
			 container_remove(en, list.items[0].id, true, true, &stays) !=
				 ENGINE_FAILED;

	container_list_release(&list);
	return was_there;
}

/* Gone when it returns, so that nothing of the run is left. */
static void docker_lock_remove(struct docker_lock *l)
{
	int64_t until = clock_now(&l->clock) + LOCK_GONE_WITHIN_NS;
	struct err away = {0};
	struct engine *en = take_engine(l, &away);

	while (en && remove_ours(l, en) && clock_now(&l->clock) < until)
		clock_sleep_until(&l->clock, clock_now(&l->clock) + 20 * NS_PER_MS);
	put_engine(l, en);
}

/* Removing the cluster removes the lock, too: then there is nothing to be locked. */
static bool is_anything_left(struct docker_lock *l)
{
	struct container_list list = {0};
	struct err away = {0};
	struct engine *en = take_engine(l, &away);
	bool is = !en ||
		  containers_labelled(en, LABEL_COMPOSE_PROJECT, l->project, NULL, &list,
				      &away) < 0 ||
		  list.len > 0;

	put_engine(l, en);
	container_list_release(&list);
	return is;
}

static void docker_lock_sleep(struct docker_lock *l, int64_t ns)
{
	int64_t until = clock_now(&l->clock) + ns;

	while (!atomic_load(&l->stop) && clock_now(&l->clock) < until)
		clock_sleep_until(&l->clock,
				  clock_now(&l->clock) + GLANCE_MS * NS_PER_MS / 2);
}

static void *docker_lock_thread(void *arg)
{
	struct docker_lock *l = arg;
	int64_t begun = clock_now(&l->clock);
	bool was_held = false;

	while (!atomic_load(&l->stop)) {
		struct err e = {0};

		if (docker_lock_hold(l, &e) == 0) {
			was_held = true;
			docker_lock_sleep(l, NS_PER_S);
			if (!atomic_load(&l->stop) && !is_anything_left(l))
				break;
			continue;
		}
		log_debug("cluster", "lock: %s", e.msg);
		if (!was_held && clock_now(&l->clock) - begun > LOCK_GONE_WITHIN_NS)
			docker_lock_set_state(l,
					      e.code == CODE_CLUSTER_IN_USE ? LOCK_TAKEN
									    : LOCK_FAILED,
					      &e);
		docker_lock_sleep(l, was_held ? NS_PER_S : RETRY_NS);
	}
	docker_lock_remove(l);
	return NULL;
}

struct docker_lock *docker_lock_new(const char *project, const char *dir,
				    bool is_successor)
{
	struct docker_lock *l = xcalloc(1, sizeof(*l));

	l->project = xstrdup(project);
	l->dir = xstrdup(dir);
	l->is_successor = is_successor;
	clock_start(&l->clock);
	(void)snprintf(l->token, sizeof(l->token), "%016" PRIx64, rng_fresh_seed());
	(void)pthread_mutex_init(&l->mutex, NULL); /* cannot fail on Linux */
	return l;
}

void docker_lock_begin(struct docker_lock *l, struct engine_pool *pool, const char *image)
{
	if (l->is_running)
		return;
	l->pool = pool;
	l->image = xstrdup(image);
	l->is_running = pthread_create(&l->thread, NULL, docker_lock_thread, l) == 0;
}

static enum lock_state docker_lock_get_state(struct docker_lock *l, struct err *why)
{
	enum lock_state state;

	(void)pthread_mutex_lock(&l->mutex);
	state = l->state;
	*why = l->why;
	(void)pthread_mutex_unlock(&l->mutex);
	return state;
}

int docker_lock_await(struct docker_lock *l, struct err *e)
{
	int64_t until = clock_now(&l->clock) + SLOW_NS;
	struct err why = {0};
	enum lock_state state = LOCK_FAILED;

	while (l->is_running &&
	       (state = docker_lock_get_state(l, &why)) == LOCK_AWAITED &&
	       clock_now(&l->clock) < until)
		clock_sleep_until(&l->clock, clock_now(&l->clock) + 10 * NS_PER_MS);
	if (state == LOCK_TAKEN) {
		*e = why;
		return -1;
	}
	if (state != LOCK_HELD)
		log_warning(CODE_LOCK_MISSING, "cluster",
			    "others cannot see that project '%s' is in use%s%s",
			    l->project, *why.msg ? ": " : "", why.msg);
	return 0;
}

void docker_lock_free(struct docker_lock *l)
{
	if (!l)
		return;
	atomic_store(&l->stop, true);
	if (l->is_running)
		(void)pthread_join(l->thread, NULL);
	(void)pthread_mutex_destroy(&l->mutex);
	FREE_TEXTS(l->project, l->dir, l->image);
	free(l);
}
