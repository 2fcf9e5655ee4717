/*
 * docker_adopted.c - records the original state of an adopted cluster's nodes, and restores it.
 *
 * Faults are reverted by their own functions. This restores the rest: a node that was running runs again, in all its
 * networks and with its former addresses. Docker gives a container that is started or connected the first free address,
 * and accepts a requested one only if the user has set the network's subnet. For the other networks there is
 * docker_ip_reservation.c.
 */
#include <assert.h>
#include <inttypes.h>

#include "base/mem.h"
#include "base/str.h"
#include "runner/cluster/docker_cluster.h"

static void adopted_state_release(struct adopted_state *f)
{
	free(f->container);
	endpoint_list_release(&f->saved_endpoints);
	*f = (struct adopted_state){0};
}

void adopted_states_release(struct adopted_states *l)
{
	for (size_t i = 0; i < l->len; i++)
		adopted_state_release(&l->items[i]);
	free(l->items);
	(void)pthread_mutex_destroy(&l->ip_reservation_lock);
}

const struct adopted_state *docker_adopted_state(const struct docker_cluster *d,
						 int32_t node)
{
	for (size_t i = 0; i < d->found.len; i++)
		if (d->found.items[i].node == node)
			return &d->found.items[i];
	return NULL;
}

const struct endpoint *adopted_state_endpoint(const struct adopted_state *f,
					      const char *network)
{
	for (size_t i = 0; f && i < f->saved_endpoints.len; i++)
		if (strcmp(f->saved_endpoints.items[i].network, network) == 0)
			return &f->saved_endpoints.items[i];
	return NULL;
}

const char *adopted_state_address(const struct adopted_state *f, const char *network)
{
	const struct endpoint *p = adopted_state_endpoint(f, network);

	return !p || p->fixed_ipv4 || !*p->ipv4 ? NULL : p->ipv4;
}

/* ---- as a line: "node=2 state=running container=ID at=NETWORK/10.0.0.3 ... [what plugging in needs]" ---- */

static const char *const states[] = {[PROCESS_UNKNOWN] = "unknown",
				     [PROCESS_RUNNING] = "running",
				     [PROCESS_PAUSED] = "paused",
				     [PROCESS_EXITED] = "stopped"};

static void adopted_state_write(const struct adopted_state *f, struct strbuf *out)
{
	char *saved_endpoints = endpoint_list_save(&f->saved_endpoints);

	strbuf_addf(out, "node=%" PRId32 " state=%s container=%s", f->node,
		    states[f->state], f->container);
	for (size_t i = 0; i < f->saved_endpoints.len; i++)
		if (*f->saved_endpoints.items[i].ipv4)
			strbuf_addf(out, " at=%s/%s", f->saved_endpoints.items[i].network,
				    f->saved_endpoints.items[i].ipv4);
	strbuf_addf(out, " %s", saved_endpoints);
	free(saved_endpoints);
}

static void adopted_state_read_address(struct adopted_state *f, const char *place)
{
	const char *slash = strrchr(place, '/');
	size_t n = slash ? (size_t)(slash - place) : 0;

	for (size_t i = 0; slash && i < f->saved_endpoints.len; i++) {
		struct endpoint *p = &f->saved_endpoints.items[i];

		if (strlen(p->network) != n || strncmp(p->network, place, n) != 0)
			continue;
		free(p->ipv4);
		p->ipv4 = xstrdup(slash + 1);
	}
}

static enum process_state process_state_parse(const char *word)
{
	for (size_t i = 0; i < ARRAY_LEN(states); i++)
		if (strcmp(states[i], word) == 0)
			return (enum process_state)i;
	return PROCESS_UNKNOWN;
}

static void adopted_state_read_field(struct adopted_state *f, const char *word)
{
	int64_t n = 0;

	if (str_starts(word, "at="))
		adopted_state_read_address(f, word + strlen("at="));
	else if (str_starts(word, "container="))
		f->container = xstrdup(word + strlen("container="));
	else if (str_starts(word, "node=") && str_to_int(word + strlen("node="), &n))
		f->node = (int32_t)n;
	else if (str_starts(word, "state="))
		f->state = process_state_parse(word + strlen("state="));
}

static int adopted_state_read(struct adopted_state *f, const char *line, struct err *e)
{
	size_t len = strcspn(line, "[");
	char *words = xstrndup(line, len), *rest = NULL;

	*f = (struct adopted_state){.node = -1};
	if (endpoint_list_load(line + len, &f->saved_endpoints, e) < 0) {
		free(words);
		return -1;
	}
	for (char *w = strtok_r(words, " ", &rest); w; w = strtok_r(NULL, " ", &rest))
		adopted_state_read_field(f, w);
	free(words);
	if (f->container && f->node >= 0)
		return 0;
	adopted_state_release(f);
	return err_set(e, CODE_JOURNAL_GARBLED,
		       "the undo journal says of an adopted node only '%.80s'", line);
}

/* ---- how it is ---- */

static enum process_state adopted_process_state(const struct container_state *s)
{
	if (s->paused)
		return PROCESS_PAUSED;
	return s->running ? PROCESS_RUNNING : PROCESS_EXITED;
}

static int adopted_state_from_container(const struct node *n,
					const struct container_state *s,
					struct adopted_state *out, struct err *e)
{
	if (s->restarting || s->status == CONTAINER_REMOVING)
		return err_set(
			e, CODE_NOT_ADOPTABLE,
			"node %d (%s) is %s: 'docker logs %.12s' may say why; a run "
			"needs nodes that run, or are stopped",
			(int)n->id, n->name, container_status_name(s->status), s->id);
	*out = (struct adopted_state){.node = n->id,
				      .container = xstrdup(s->id),
				      .state = adopted_process_state(s)};
	docker_copy_endpoints(s, &out->saved_endpoints);
	return 0;
}

void docker_keep_address(struct docker_cluster *d, const struct node *n,
			 const struct container_state *s)
{
	struct adopted_state f = {
		.node = n->id, .container = xstrdup(s->id), .state = PROCESS_RUNNING};

	docker_copy_endpoints(s, &f.saved_endpoints);
	*GROW(d->found.items, d->found.len) = f;
}

int docker_remember(struct cluster *c, const struct node *n, char **out_saved,
		    struct err *e)
{
	struct adopted_states *found = &docker_cluster_of(c)->found;
	struct engine *en = docker_take(c, n, e);
	struct container_state s = {0};
	struct strbuf line = STRBUF_INIT;
	struct adopted_state f = {0};
	int rc = en ? docker_inspect_container(en, n, &s, e) : -1;

	if (rc == 0)
		rc = adopted_state_from_container(n, &s, &f, e);
	if (rc == 0) {
		adopted_state_write(&f, &line);
		*GROW(found->items, found->len) = f;
		if (f.state != PROCESS_RUNNING)
			ids_add(&c->absent, n->id);
		*out_saved = strbuf_detach(&line);
	}
	container_state_release(&s);
	return docker_put(c, n, en, "look at", rc, e);
}

/* The container is identified by its id, because another one may have its name now. */
static void adopted_node_set_container(struct cluster *c, const struct adopted_state *f)
{
	size_t i = topology_index(&c->topology, f->node);

	assert(f->container); /* adopted_state_read() has seen to it */
	if (i == c->topology.len ||
	    strcmp(c->topology.nodes[i].container, f->container) == 0)
		return;
	free(c->topology.nodes[i].container);
	c->topology.nodes[i].container = xstrdup(f->container);
}

int docker_recall(struct cluster *c, const char *saved, int32_t *out_node, struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);
	struct adopted_state f;

	if (adopted_state_read(&f, saved, e) < 0)
		return -1;
	*out_node = f.node;
	if (docker_adopted_state(d, f.node)) {
		adopted_state_release(&f);
		return 0;
	}
	adopted_node_set_container(c, &f);
	*GROW(d->found.items, d->found.len) = f;
	return 0;
}

/* ---- back to it ---- */

struct restoring {
	struct docker_cluster *d;
	struct engine *en;
	const struct node *node;
	const struct adopted_state *found;
	struct strbuf *did;
};

static void adopted_node_append_change(struct restoring *r, const char *what)
{
	strbuf_addf(r->did, "%s%s", r->did->len ? ", " : "", what);
}

static int adopted_node_resume(struct restoring *r, const struct container_state *s,
			       struct err *e)
{
	if (s->paused) {
		adopted_node_append_change(r, "unpaused");
		return docker_result_to_rc(container_unpause(r->en, s->id, e), r->node,
					   e);
	}
	if (s->running)
		return 0;
	adopted_node_append_change(r, "started again");
	return docker_result_to_rc(ip_reservation_start(r->d, r->en, r->node, e), r->node,
				   e);
}

static int restore_state(struct restoring *r, const struct container_state *s,
			 struct err *e)
{
	switch (r->found->state) {
	case PROCESS_RUNNING: return adopted_node_resume(r, s, e);
	case PROCESS_PAUSED:
		adopted_node_append_change(r, "was found paused, and is left so");
		break;
	case PROCESS_EXITED:
		adopted_node_append_change(r, "was found stopped, and is left so");
		break;
	case PROCESS_UNKNOWN: break;
	}
	return 0;
}

static int restore_plug(struct restoring *r, const struct endpoint *p,
			const struct container_state *s, struct err *e)
{
	const struct endpoint *is = container_state_network(s, p->network);
	const char *address = adopted_state_address(r->found, p->network);

	if (!is) {
		adopted_node_append_change(r, "connected again");
		return docker_result_to_rc(
			ip_reservation_connect(r->d, r->en, r->node, p, e), r->node, e);
	}
	if (!address || !s->running || strcmp(is->ipv4, address) == 0)
		return 0;
	adopted_node_append_change(r, "has its address again");
	return ip_reservation_reclaim(r->d, r->en, r->node, p, e);
}

static int restore_plugs(struct restoring *r, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < r->found->saved_endpoints.len; i++) {
		struct container_state s = {0};

		rc = docker_inspect_container(r->en, r->node, &s, e);
		if (rc == 0)
			rc = restore_plug(r, &r->found->saved_endpoints.items[i], &s, e);
		container_state_release(&s);
	}
	return rc;
}

static int adopted_node_restore(struct restoring *r, struct err *e)
{
	struct container_state s = {0};
	enum engine_result is = container_inspect(r->en, r->node->container, &s, e);
	int rc = is == ENGINE_FAILED ? -1 : 0;

	if (is == ENGINE_GONE)
		adopted_node_append_change(
			r, "has another container, or none, since: left as it is");
	if (is == ENGINE_DONE)
		rc = restore_state(r, &s, e);
	if (is == ENGINE_DONE && rc == 0)
		rc = restore_plugs(r, e);
	container_state_release(&s);
	return rc;
}

int docker_restore(struct cluster *c, const struct node *n, struct strbuf *did,
		   struct err *e)
{
	struct docker_cluster *d = docker_cluster_of(c);
	struct restoring r = {
		.d = d, .node = n, .found = docker_adopted_state(d, n->id), .did = did};

	if (!r.found)
		return 0;
	r.en = docker_take(c, n, e);
	return docker_put(c, n, r.en, "put back", r.en ? adopted_node_restore(&r, e) : -1,
			  e);
}
