#include "runner/cluster/fence_parts.h"

#include <inttypes.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/spawn.h"
#include "base/str.h"
#include "compose/nodes/service_kind.h"
#include "runner/cluster/labels.h"

enum {
	FENCE_GLANCE_MS = 50,
	FENCE_TEXT_MAX = 4096,
	FENCE_HELD_MAX = 1024,
	/* between two listings */
	DOWNLOAD_LEAST_BYTES = 8 * 1024,
};

#define FENCE_RESPONSE_NS (20 * NS_PER_S)
/* Longer than the kernel lists a connection after its last packet. */
#define FENCE_DECIDED_NS  (2 * NS_PER_S)
#define DOWNLOAD_PAUSE_NS (1500 * NS_PER_MS)
#define FENCE_LISTING_NS  (400 * NS_PER_MS)

/* ---- which runs ---- */

static bool compose_has_application(const struct compose *c)
{
	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		if (!s->is_kafka && !s->left_out && !service_is_tool(s))
			return true;
	return false;
}

/* The run's own topics on an adopted cluster are new, so no service reads them. */
static bool plan_reaches_application(const struct plan *p)
{
	for (size_t i = 0; i < p->n_topics; i++)
		if (p->topics[i].existing)
			return true;
	for (size_t i = 0; i < p->n_workloads; i++)
		if (operation_is_of_application(workload_operation(&p->workloads[i])))
			return true;
	return p->n_programs > 0;
}

struct fence *fence_new(struct cluster *c, const struct plan *plan)
{
	struct docker_cluster *d = c->ops->has_containers ? docker_cluster_of(c) : NULL;
	struct fence *f;

	if (!d || !(d->compose ? compose_has_application(d->compose)
			       : plan_reaches_application(plan)))
		return NULL;
	if (d->compose)
		d->compose->is_fenced = true;
	f = xcalloc(1, sizeof(*f));
	f->cluster = d;
	f->plan = plan;
	clock_start(&f->clock);
	atomic_init(&f->downloaded_ns, -DOWNLOAD_PAUSE_NS);
	(void)snprintf(f->table, sizeof(f->table), "kchaos_%016" PRIx64,
		       rng_fresh_seed());
	strbuf_limit(&f->line, FENCE_TEXT_MAX);
	strbuf_limit(&f->errors, FENCE_TEXT_MAX);
	(void)pthread_mutex_init(&f->lock, NULL); /* cannot fail */
	return f;
}

/* ---- the listing ---- */

static bool fence_connections_same(const struct fence_connection *a,
				   const struct fence_connection *b)
{
	return strcmp(a->from, b->from) == 0 && strcmp(a->to, b->to) == 0 &&
	       a->port == b->port && a->protocol == b->protocol && a->is_new == b->is_new;
}

static void fence_hold(struct fence *f, const struct fence_connection *c)
{
	int64_t now_ns = clock_now(&f->clock);

	for (struct fence_held *h = f->held; h < f->held + f->n_held; h++) {
		if (!fence_connections_same(&h->connection, c))
			continue;
		if (h->decided_ns != NEVER && now_ns - h->decided_ns > FENCE_DECIDED_NS)
			h->decided_ns = NEVER;
		return;
	}
	if (f->n_held < FENCE_HELD_MAX)
		*GROW(f->held, f->n_held) = (struct fence_held){*c, NEVER};
}

static void fence_note_start(struct fence *f, const struct fence_connection *c)
{
	char *address = outside_address_text(c->to, c->port);

	if (f->used_at_start.len < FENCE_HELD_MAX)
		text_list_add_once(&f->used_at_start, address);
	atomic_store(&f->has_seen_outside, true);
	free(address);
}

static void fence_on_line(struct fence *f, const char *text)
{
	struct fence_line line = fence_line_read(text);

	switch (line.kind) {
	case FENCE_LISTED: f->is_listed = true; break;
	case FENCE_CLOSED: atomic_store(&f->is_closed, true); break;
	case FENCE_RECEIVED:
		if (line.bytes - f->received_bytes >= DOWNLOAD_LEAST_BYTES)
			atomic_store(&f->downloaded_ns, clock_now(&f->clock));
		f->received_bytes = line.bytes;
		break;
	case FENCE_LEAVES:
		if (atomic_load(&f->is_closed))
			fence_hold(f, &line.connection);
		else
			fence_note_start(f, &line.connection);
		break;
	case FENCE_OTHER: break;
	}
}

static void fence_on_output(void *arg, bool is_stderr, const char *bytes, size_t n)
{
	struct fence *f = arg;

	if (is_stderr)
		strbuf_add(&f->errors, bytes, n);
	for (size_t i = 0; !is_stderr && i < n; i++) {
		if (bytes[i] != '\n') {
			strbuf_addch(&f->line, bytes[i]);
			continue;
		}
		fence_on_line(f, strbuf_text(&f->line));
		strbuf_clear(&f->line);
	}
}

/* Fails if nft has ended, or has refused a command. */
static int fence_read(struct fence *f, struct err *e)
{
	bool runs = sidecar_read(f->sidecar, FENCE_GLANCE_MS);
	const char *errors = strbuf_text(&f->errors);

	if (strchr(errors, '\n'))
		return err_set(e, CODE_HELPER_FAILED, "%.*s", (int)strcspn(errors, "\n"),
			       errors);
	return runs ? 0 : err_set(e, CODE_HELPER_FAILED, "its container has ended");
}

/* ---- the thread ---- */

static int fence_judge_next(struct fence *f, struct err *e)
{
	struct fence_held *h = f->held;
	int rc;

	while (h < f->held + f->n_held && h->decided_ns != NEVER)
		h++;
	atomic_store(&f->is_judging, h < f->held + f->n_held);
	if (h == f->held + f->n_held)
		return 0;
	rc = fence_judge(f, &h->connection, e);
	h->decided_ns = clock_now(&f->clock);
	return rc;
}

static void *fence_thread(void *arg)
{
	struct fence *f = arg;
	struct err e = {0};
	int rc = 0;

	while (rc == 0 && !atomic_load(&f->must_end)) {
		if (fence_read(f, &e) < 0)
			rc = err_wrap(&e, "the fence around the project has failed");
		else
			rc = fence_judge_next(f, &e);
	}
	(void)pthread_mutex_lock(&f->lock); /* fails on misuse only */
	f->failure = e;
	(void)pthread_mutex_unlock(&f->lock);
	atomic_store(&f->is_judging, false);
	return NULL;
}

/* ---- putting it up ---- */

static int fence_list_networks(struct fence *f, struct network_list *out, struct err *e)
{
	struct engines *engines = &f->cluster->engines;
	char *label = label_filter(LABEL_COMPOSE_PROJECT,
				   f->cluster->base.topology.project);
	struct engine *en = engines_take(engines, 0, e);
	int rc = en ? network_list(en, label, out, e) : -1;

	pool_put(&engines->pools[0], en);
	free(label);
	return rc;
}

static int fence_find_subnets(struct fence *f, struct text_list *out, struct err *e)
{
	struct network_list all = {0};
	int rc = fence_list_networks(f, &all, e);

	for (size_t i = 0; i < all.len; i++)
		if (str_is(all.items[i].driver, "bridge"))
			text_list_add_once(out, all.items[i].subnet);
	network_list_release(&all);
	return rc;
}

static int fence_start_sidecar(struct fence *f, struct err *e)
{
	struct cluster *c = &f->cluster->base;
	struct fence_shape shape = {.table = f->table,
				    .project = c->topology.project,
				    .outlasts_input = !c->is_adopted};
	struct sidecar_job job = {.caps = FENCE_CAPS,
				  .is_on_host = true,
				  .role = c->is_adopted ? NULL : FENCE_ROLE,
				  .output = fence_on_output,
				  .arg = f};
	char *script = NULL;

	if (c->topology.hosts.len)
		return err_set(e, CODE_ENGINE_OTHER, "it runs on several hosts");
	if (sidecar_prepare(c, c->topology.nodes, e) == 0 &&
	    fence_find_subnets(f, &shape.subnets, e) == 0) {
		job.script = script = fence_script(&shape);
		f->sidecar = sidecar_start(c, c->topology.nodes, &job, e);
	}
	text_list_release(&shape.subnets);
	free(script);
	return f->sidecar ? 0 : -1;
}

static int fence_put_up(struct fence *f, struct err *e)
{
	int rc = fence_start_sidecar(f, e);
	int64_t until_ns = clock_now(&f->clock) + FENCE_RESPONSE_NS;

	while (rc == 0 && !f->is_listed)
		rc = clock_now(&f->clock) < until_ns
			     ? fence_read(f, e)
			     : err_set(e, CODE_HELPER_FAILED, "nft does not respond");
	if (rc == 0 && pthread_create(&f->thread, NULL, fence_thread, f) != 0)
		rc = err_set(e, CODE_NO_RESOURCE, "cannot start a thread");
	if (rc < 0 && f->sidecar) {
		sidecar_remove(f->sidecar);
		f->sidecar = NULL;
		strbuf_clear(&f->errors);
	}
	return rc;
}

/* Podman makes a bridge only for its first container, so a failure counts only when the fence is to close. */
void fence_open(struct fence *f)
{
	if (f && !f->has_tried)
		(void)fence_put_up(f, &(struct err){0});
	if (f)
		f->has_tried = true;
}

bool fence_saw_outside(struct fence *f)
{
	return f && atomic_load(&f->has_seen_outside);
}

bool fence_sees_download(struct fence *f)
{
	return f &&
	       clock_now(&f->clock) - atomic_load(&f->downloaded_ns) < DOWNLOAD_PAUSE_NS;
}

/* ---- closing it ---- */

/* The programs of a project that kchaos starts were checked before it started. */
static int fence_read_settings(struct fence *f, struct err *e)
{
	struct docker_cluster *d = f->cluster;
	struct network_list own = {0};
	struct compose *adopted = NULL;

	if (d->compose) {
		outside_find(d->compose, f->plan, &(struct outside_machine){0},
			     &f->named);
		return 0;
	}
	if (fence_list_networks(f, &own, e) == 0)
		adopted = attach_model(&d->engines, d->base.topology.project, &own, e);
	network_list_release(&own);
	if (!adopted)
		return -1;
	outside_find(adopted, f->plan, &(struct outside_machine){.environment = environ},
		     &f->named);
	compose_free(adopted);
	return outside_refuse(&f->named, OUTSIDE_OPEN, e);
}

static int fence_go_without(struct fence *f, const struct err *why, struct err *e)
{
	bool has_fenced = false;

	if (why->kind == ERR_INTERRUPTED) {
		*e = *why;
		return -1;
	}
	log_warning(CODE_OUTSIDE, "cluster",
		    "connections that leave the project cannot be blocked: %s", why->msg);
	for (size_t i = 0; i < f->named.len; i++)
		has_fenced |= f->named.items[i].reach == OUTSIDE_FENCED;
	return has_fenced ? outside_refuse(&f->named, OUTSIDE_FENCED, e) : 0;
}

/* That of the run which has kept the project would block what this one allows. */
static int fence_remove_earlier(struct fence *f, struct err *e)
{
	struct docker_cluster *d = f->cluster;
	size_t removed = 0;

	if (!d->base.is_adopted)
		return 0;
	return engines_remove_role(&d->engines, d->base.topology.project, FENCE_ROLE,
				   &removed, e);
}

int fence_close(struct fence *f, struct err *e)
{
	struct err why = {0};
	int64_t until_ns;

	if (!f)
		return 0;
	if (fence_read_settings(f, e) < 0)
		return -1;
	if (!f->sidecar && fence_put_up(f, &why) < 0)
		return fence_go_without(f, &why, e);
	atomic_store(&f->closed_wall_ns, clock_to_wall(&f->clock, clock_now(&f->clock)));
	if (fence_allow_named(f, e) < 0 ||
	    fence_send(f, fence_close_command(f->table), e) < 0)
		return -1;
	until_ns = clock_now(&f->clock) + FENCE_RESPONSE_NS;
	while (!atomic_load(&f->is_closed)) {
		if (fence_check(f, e) < 0)
			return -1;
		if (clock_now(&f->clock) > until_ns)
			return err_set(e, CODE_HELPER_FAILED,
				       "the fence around the project does not close");
		clock_sleep_until(&f->clock, clock_now(&f->clock) + 10 * NS_PER_MS);
	}
	return fence_remove_earlier(f, e);
}

/* ---- while it stands ---- */

void fence_set_programs(struct fence *f, const struct ids *sessions)
{
	if (!f)
		return;
	(void)pthread_mutex_lock(&f->lock);
	ids_set(&f->programs, sessions->id, sessions->len);
	(void)pthread_mutex_unlock(&f->lock);
}

int fence_check(struct fence *f, struct err *e)
{
	bool has_failed;

	if (!f)
		return 0;
	(void)pthread_mutex_lock(&f->lock);
	has_failed = f->failure.kind != ERR_NONE;
	if (has_failed)
		*e = f->failure;
	(void)pthread_mutex_unlock(&f->lock);
	return has_failed ? -1 : 0;
}

void fence_settle(struct fence *f)
{
	int64_t until_ns;

	if (!f || !atomic_load(&f->is_closed))
		return;
	until_ns = clock_now(&f->clock) + FENCE_RESPONSE_NS;
	do
		clock_sleep_until(&f->clock, clock_now(&f->clock) + FENCE_LISTING_NS);
	while (atomic_load(&f->is_judging) && clock_now(&f->clock) < until_ns);
}

void fence_free(struct fence *f)
{
	if (!f)
		return;
	if (f->sidecar) {
		atomic_store(&f->must_end, true);
		(void)pthread_join(f->thread, NULL);
		if (f->cluster->base.is_adopted || !atomic_load(&f->is_closed))
			sidecar_remove(f->sidecar);
		else
			sidecar_leave(f->sidecar);
	}
	outside_list_release(&f->named);
	strbuf_release(&f->line);
	strbuf_release(&f->errors);
	free(f->held);
	text_list_release(&f->used_at_start);
	text_list_release(&f->refused);
	fence_look_release(&f->resolved);
	ids_release(&f->programs);
	(void)pthread_mutex_destroy(&f->lock);
	free(f);
}
