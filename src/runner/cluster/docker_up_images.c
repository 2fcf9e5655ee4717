/*
 * docker_up_images.c - the images that the services of a cluster are made from, on the hosts they are made on.
 *
 * With hosts, an image that one of them has, or the engine of the environment, is copied to the others: what is
 * fetched anew by its name could be another one.
 */
#include <assert.h>

#include "base/log.h"
#include "base/mem.h"
#include "runner/cluster/docker_up.h"
#include "runner/cluster/helper_image.h"
#include "runner/cluster/parallel.h"

#define MIB INT64_C(1048576)

struct image_list_of_host {
	struct image_choice *items;
	size_t len;
};

struct image_supply {
	struct startup *up;
	struct image_list_of_host *hosts; /* as the engines */
	atomic_int_fast64_t copied;       /* bytes, all hosts together */
	atomic_bool fetches;              /* a thread pulls it, or has pulled it */
	bool reported_fetching;
	int64_t reported_mib; /* MiB, in the last line */
};

static const struct image_choice *find_image(const struct image_choice *list, size_t n,
					     const char *named, int32_t host)
{
	for (size_t i = 0; i < n; i++)
		if (list[i].host == host && strcmp(list[i].named, named) == 0)
			return &list[i];
	return NULL;
}

const struct image_choice *startup_image(const struct startup *u, const struct service *s)
{
	const struct image_choice *found = find_image(u->images, u->n_images,
						      s->spec.image, s->host);

	assert(found);
	return found;
}

/* ---- from another engine ---- */

struct copying {
	struct image_supply *b;
	int64_t bytes; /* of this copy, so far */
};

static void on_copied(void *arg, int64_t bytes)
{
	struct copying *c = arg;

	atomic_fetch_add(&c->b->copied, bytes - c->bytes);
	c->bytes = bytes;
}

/* 1: copied; 0: `from` has it not. */
static int copy_from(struct image_supply *b, struct engine *from, struct engine *to,
		     const char *named, struct err *e)
{
	struct copying c = {.b = b};
	struct image_choice there = {0};
	struct progress quiet = {0};
	int found = image_find(from, named, &quiet, &there, e);

	if (found > 0 &&
	    image_copy(from, to, there.use, on_copied, &c, e) == ENGINE_FAILED)
		found = -1;
	image_choice_release(&there);
	return found;
}

static int copy_from_hosts(struct image_supply *b, size_t host, struct engine *to,
			   const char *named, struct err *e)
{
	struct docker_cluster *d = b->up->cluster;
	int copied = 0;

	for (size_t i = 0; copied == 0 && i < d->engines.len; i++) {
		struct engine *from;

		if (i == host)
			continue;
		from = pool_take(&d->engines.pools[i], &d->stop, e);
		copied = from ? copy_from(b, from, to, named, e) : -1;
		pool_put(&d->engines.pools[i], from);
	}
	return copied;
}

/* The engine where kchaos runs need not be one of the hosts', nor be there at all. */
static int copy_from_home(struct image_supply *b, struct engine *to, const char *named,
			  struct err *e)
{
	struct err ignored = {0};
	struct engine *home = engine_open(NULL, &ignored);
	int copied = 0;

	if (home) {
		engine_set_cancel(home, &b->up->cluster->stop);
		copied = copy_from(b, home, to, named, e);
	}
	engine_close(home);
	return copied;
}

/* ---- one host ---- */

static int image_provide(struct image_supply *b, size_t host, struct engine *en,
			 const struct image_request *request, struct image_choice *out,
			 struct err *e)
{
	const char *named = request->named;
	struct docker_cluster *d = b->up->cluster;
	struct progress quiet = {0};
	int found = image_find(en, named, &quiet, out, e), copied = 0;

	if (found != 0)
		return found < 0 ? -1 : 0;
	/* A copied image has no digest; pulling by digest gives exactly that image. */
	if (!strchr(named, '@')) {
		copied = copy_from_hosts(b, host, en, named, e);
		if (copied == 0)
			copied = copy_from_home(b, en, named, e);
	}
	if (copied < 0)
		return -1;
	if (copied == 0 && !d->opts.no_pull)
		atomic_store(&b->fetches, true);
	return image_choose(en, request, &quiet, &d->stop, out, e);
}

static int image_provide_helper(struct image_supply *b, struct engine *en,
				const struct service *s, struct err *e)
{
	struct docker_cluster *d = b->up->cluster;
	struct image_list_of_host *l = &b->hosts[s->host];
	struct progress before = d->base.progress, quiet = {0};
	struct image_choice choice = {0};
	char *name;
	int found;

	if (!d->engines.hosts.len) /* else this is a thread of its own */
		d->base.progress = *b->up->progress;
	name = helper_image_provide_current(d, en, e);
	if (!d->engines.hosts.len)
		d->base.progress = before;
	found = name ? image_find(en, name, &quiet, &choice, e) : -1;
	free(name);
	if (found == 0)
		(void)err_set(e, CODE_HELPER_MISSING, "the helper image was removed");
	if (found <= 0)
		return err_wrap(e, "service '%s'", s->name);
	free(choice.named);
	choice.named = xstrdup(s->spec.image);
	choice.host = s->host;
	*GROW(l->items, l->len) = choice;
	return 0;
}

static int image_provide_for_service(struct image_supply *b, struct engine *en,
				     const struct service *s, struct err *e)
{
	struct docker_cluster *d = b->up->cluster;
	struct image_list_of_host *l = &b->hosts[s->host];
	struct image_choice choice = {0};
	struct image_request request = {.named = s->spec.image,
					.platform = s->spec.platform,
					.is_node = s->is_kafka,
					.no_pull = d->opts.no_pull};

	if (s->left_out || find_image(l->items, l->len, s->spec.image, s->host))
		return 0;
	if (service_runs_helper(s))
		return image_provide_helper(b, en, s, e);
	if (d->engines.hosts.len
		    ? image_provide(b, (size_t)s->host, en, &request, &choice, e) < 0
		    : image_choose(en, &request, b->up->progress, &d->stop, &choice, e) <
			      0)
		return s->is_kafka ? -1 : err_wrap(e, "service '%s'", s->name);
	choice.host = s->host;
	*GROW(l->items, l->len) = choice;
	return 0;
}

static int image_provide_for_host(void *arg, size_t host, struct err *e)
{
	struct image_supply *b = arg;
	const struct compose *c = b->up->compose;
	struct engine_pool *pool = &b->up->cluster->engines.pools[host];
	struct engine *en = pool_take(pool, &b->up->cluster->stop, e);
	int rc = en ? 0 : -1;

	for (size_t i = 0; rc == 0 && i < c->n_services; i++)
		if ((size_t)c->services[i].host == host)
			rc = image_provide_for_service(b, en, &c->services[i], e);
	pool_put(pool, en);
	return rc < 0 ? engines_wrap_error(&b->up->cluster->engines, host, e) : 0;
}

/* ---- all of them ---- */

static void startup_tick_images(void *arg)
{
	struct image_supply *b = arg;
	int64_t mib = atomic_load(&b->copied) / MIB;

	if (mib >= b->reported_mib + 50) {
		b->reported_mib = mib;
		(void)progress_reportf(b->up->progress,
				       "copying images to the hosts: %lld MiB",
				       (long long)mib); /* an end is asked for below */
	}
	if (atomic_load(&b->fetches) && !b->reported_fetching) {
		b->reported_fetching = true;
		(void)progress_report(b->up->progress,
				      "fetching images that no host has");
	}
	startup_tick(b->up);
}

static void startup_append_images(struct startup *u, struct image_list_of_host *l)
{
	for (size_t i = 0; i < l->len; i++)
		*GROW(u->images, u->n_images) = l->items[i];
	free(l->items);
}

/* 1: the same, 0: not. By its id, or by what it holds, where the engines count ids otherwise. */
static int image_choice_is_same(const struct startup *u, const struct image_choice *a,
				const struct image_choice *b, struct err *e)
{
	struct image one = {0}, other = {0};
	int rc = -1;

	if (strcmp(a->id, b->id) == 0)
		return 1;
	if (image_inspect(u->engines[a->host], a->use, &one, e) != ENGINE_FAILED &&
	    image_inspect(u->engines[b->host], b->use, &other, e) != ENGINE_FAILED)
		rc = one.id && other.id && image_is_same(&one, &other);
	image_release(&one);
	image_release(&other);
	return rc;
}

static int check_two(const struct startup *u, const struct image_choice *a,
		     const struct image_choice *b, struct err *e)
{
	const struct hosts *hosts = &u->cluster->engines.hosts;
	int rc = image_choice_is_same(u, a, b, e);

	if (rc != 0)
		return rc < 0 ? -1 : 0;
	return err_set(e, CODE_IMAGES_DIFFER,
		       "image '%s' is not the same on host '%s' (%.19s) and on host '%s' "
		       "(%.19s): remove one of them with 'docker rmi', and the other is "
		       "copied",
		       a->named, hosts->at[a->host].name, a->id, hosts->at[b->host].name,
		       b->id);
}

/* A cluster of two versions would silently be a different experiment. */
static int check_same(const struct startup *u, struct err *e)
{
	for (size_t i = 0; i < u->n_images; i++)
		for (size_t k = 0; k < i; k++)
			if (strcmp(u->images[i].named, u->images[k].named) == 0 &&
			    check_two(u, &u->images[k], &u->images[i], e) < 0)
				return -1;
	return 0;
}

static void note_used(struct startup *u)
{
	struct docker_cluster *d = u->cluster;
	const struct image_choice *used = NULL;

	for (size_t i = 0; i < u->n_images && !used; i++)
		if (strcmp(u->images[i].named, d->base.topology.image) == 0)
			used = &u->images[i];
	if (!used)
		return;
	free(d->image_used);
	free(d->base.topology.image_id);
	d->image_used = xstrdup(used->use);
	d->base.topology.image_id = xstrdup(used->id);
}

int startup_choose_images(struct startup *u, struct err *e)
{
	struct image_supply b = {.up = u};
	int rc;

	b.hosts = xcalloc(u->n_engines, sizeof(*b.hosts));
	/* Without hosts, pulling reports its progress, which only the calling thread may do. */
	rc = u->cluster->engines.hosts.len
		     ? parallel(u->n_engines, image_provide_for_host, startup_tick_images,
				&b, e)
		     : image_provide_for_host(&b, 0, e);
	for (size_t i = 0; i < u->n_engines; i++)
		startup_append_images(u, &b.hosts[i]);
	free(b.hosts);
	if (rc == 0)
		rc = check_same(u, e);
	note_used(u);
	return rc;
}
