#include "runner/cluster/engines.h"

#include "base/mem.h"
#include "runner/cluster/parallel.h"

/* ---- connections to one engine ---- */

/* Enough for an engine that is well, also a busy one; ssh has to log in first. */
enum { ENGINE_PROBE_MS = 2000, SOON_MS = 5000, LOGIN_MS = 5000 };

int pool_init(struct engine_pool *p, const char *host, struct err *e)
{
	*p = (struct engine_pool){0};
	(void)pthread_mutex_init(&p->lock, NULL); /* cannot fail on Linux */
	return engine_where_find(host, &p->where, e);
}

void pool_release(struct engine_pool *p)
{
	for (size_t i = 0; i < p->len; i++)
		engine_close(p->idle[i]);
	free(p->idle);
	engine_where_release(&p->where);
	(void)pthread_mutex_destroy(&p->lock); /* it is not locked */
}

static struct engine *take_idle(struct engine_pool *p)
{
	struct engine *en = NULL;

	(void)pthread_mutex_lock(&p->lock);
	if (p->len > 0)
		en = p->idle[--p->len];
	(void)pthread_mutex_unlock(&p->lock);
	return en;
}

/* For calls from now on as long as any. */
static struct engine *open_within(struct engine_pool *p, int64_t ms,
				  const atomic_bool *cancel, struct err *e)
{
	struct engine *en = engine_open_within(
		&p->where, ms + (p->where.ssh_host ? LOGIN_MS : 0), cancel, e);

	if (en)
		engine_set_timeout(en, 0);
	return en;
}

/* It may respond again, whatever was reported last. */
static struct engine *take_given_up(struct engine_pool *p, const atomic_bool *cancel,
				    struct err *e)
{
	struct engine *en = open_within(p, ENGINE_PROBE_MS, cancel, e);

	if (en)
		atomic_store(&p->given_up, false);
	return en;
}

struct engine *pool_take(struct engine_pool *p, const atomic_bool *cancel, struct err *e)
{
	struct engine *en;

	if (atomic_load(&p->given_up)) {
		en = take_given_up(p, cancel, e);
	} else {
		en = take_idle(p);
		if (!en)
			en = engine_open(&p->where, e);
	}
	if (en) {
		engine_set_cancel(en, cancel);
		engine_set_given_up(en, &p->given_up);
	}
	return en;
}

static struct engine *pool_take_soon(struct engine_pool *p, struct err *e)
{
	struct engine *en = open_within(p, SOON_MS, NULL, e);

	if (en)
		engine_set_given_up(en, &p->given_up);
	return en;
}

/* Reports only changes: a response that came in the meantime outweighs an earlier report. */
void pool_give_up(struct engine_pool *p, bool is)
{
	if (p->was_given_up == is)
		return;
	p->was_given_up = is;
	atomic_store(&p->given_up, is);
}

void pool_put(struct engine_pool *p, struct engine *en)
{
	if (!en)
		return;
	engine_set_cancel(en, NULL);
	(void)pthread_mutex_lock(&p->lock);
	/* Not GROW: len also shrinks, and its capacity is implied by the length. */
	p->idle = xrealloc(p->idle, p->len + 1, sizeof(struct engine *));
	p->idle[p->len++] = en;
	(void)pthread_mutex_unlock(&p->lock);
}

/* ---- the engines of all hosts ---- */

/* The engine at the host's address, with the TLS files in its `tls` (NULL: no TLS). */
static int pool_init_host(struct engine_pool *p, const struct host *h, struct err *e)
{
	*p = (struct engine_pool){0};
	(void)pthread_mutex_init(&p->lock, NULL); /* cannot fail on Linux */
	return engine_where_of(h->engine, h->tls, NULL, &p->where, e);
}

int engines_init(struct engines *s, const char *engine, const struct hosts *hosts,
		 struct err *e)
{
	*s = (struct engines){.len = 1};
	if (hosts && hosts->len > 0) {
		hosts_copy(&s->hosts, hosts);
		s->len = hosts->len;
	}
	s->pools = xcalloc(s->len, sizeof(*s->pools));
	for (size_t i = 0; i < s->len; i++)
		if ((s->hosts.len ? pool_init_host(&s->pools[i], &s->hosts.at[i], e)
				  : pool_init(&s->pools[i], engine, e)) < 0) {
			s->len = i + 1; /* its lock is there */
			return engines_wrap_error(s, i, e);
		}
	return 0;
}

void engines_release(struct engines *s)
{
	for (size_t i = 0; i < s->len; i++)
		pool_release(&s->pools[i]);
	free(s->pools);
	hosts_release(&s->hosts);
	*s = (struct engines){0};
}

struct engine_pool *engines_pool(struct engines *s, int32_t host)
{
	return &s->pools[host >= 0 && (size_t)host < s->len ? host : 0];
}

struct engine *engines_take(struct engines *s, size_t i, struct err *e)
{
	return s->hosts.len ? pool_take_soon(&s->pools[i], e)
			    : pool_take(&s->pools[i], NULL, e);
}

int engines_wrap_error(const struct engines *s, size_t i, struct err *e)
{
	return s->hosts.len ? err_wrap(e, "host '%s'", s->hosts.at[i].name) : -1;
}

struct greeting {
	struct engines *engines;
	bool may_miss;
	struct err *why; /* of each */
};

/* Never fails: `why` names the hosts that do not respond. */
static int greet(void *arg, size_t i, UNUSED struct err *e)
{
	struct greeting *g = arg;
	struct engine_pool *p = &g->engines->pools[i];
	struct engine *en = g->may_miss ? pool_take_soon(p, &g->why[i])
					: pool_take(p, NULL, &g->why[i]);

	pool_put(p, en);
	return 0;
}

int engines_greet(struct engines *s, char **missing, struct err *e)
{
	struct greeting g = {s, missing != NULL, xcalloc(s->len, sizeof(struct err))};
	int rc = parallel(s->len, greet, NULL, &g, e);

	for (size_t i = 0; i < s->len && rc == 0; i++) {
		if (g.why[i].kind == ERR_NONE)
			continue;
		(void)engines_wrap_error(s, i, &g.why[i]);
		if (missing) {
			missing[i] = xstrdup(g.why[i].msg);
		} else {
			*e = g.why[i];
			rc = -1;
		}
	}
	free(g.why);
	return rc;
}

bool engines_answer(struct engines *s, int32_t host)
{
	struct err ignored = {0};
	struct engine *en = pool_take_soon(engines_pool(s, host), &ignored);

	engine_close(en);
	return en != NULL;
}
