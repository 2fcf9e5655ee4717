/*
 * docker_ip_reservation.c - gives a node its former address again. Docker assigns the first free address. So
 * helper containers (label io.kchaos.role=helper) occupy the free addresses below it while the node is
 * started or connected.
 */
#include <arpa/inet.h>
#include <inttypes.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/rng.h"
#include "runner/cluster/docker_cluster.h"
#include "runner/cluster/labels.h"

#define HELD_S    "60"
#define MEMBER_NS (30 * NS_PER_S)
enum { MOST_HELD = 250 }; /* as many as a /24 has */

/* An address for a node in one network. */
struct ip_reservation {
	struct docker_cluster *d;
	struct engine *en;
	const struct node *node;
	const char *network;
	const char *address;
	char *held[MOST_HELD]; /* ids */
	size_t n_held;
};

/* `address` is NULL if it had none, or Docker assigns it again by itself. */
static struct ip_reservation ip_reservation_for(struct docker_cluster *d,
						struct engine *en, const struct node *n,
						const char *network)
{
	return (struct ip_reservation){.d = d,
				       .en = en,
				       .node = n,
				       .network = network,
				       .address = adopted_state_address(
					       docker_adopted_state(d, n->id), network)};
}

/* ---- which address would be given now? ---- */

static bool ipv4_parse(const char *address, uint32_t *out)
{
	struct in_addr a;

	if (inet_pton(AF_INET, address, &a) != 1)
		return false;
	*out = ntohl(a.s_addr);
	return true;
}

static bool network_address_is_taken(const struct network *n, uint32_t number)
{
	uint32_t other;

	if (ipv4_parse(n->gateway, &other) && other == number)
		return true;
	for (size_t i = 0; i < n->addresses.len; i++)
		if (ipv4_parse(n->addresses.items[i], &other) && other == number)
			return true;
	return false;
}

/* Is it the first free one? A guess: the engine may have handed out others to come. */
static bool network_address_is_next_free(const struct network *n, uint32_t want)
{
	char *start = xstrndup(n->subnet, strcspn(n->subnet, "/"));
	uint32_t at = 0;
	bool is = ipv4_parse(start, &at);

	free(start);
	for (at++; is && at < want; at++)
		is = network_address_is_taken(n, at);
	return is;
}

/* ---- occupying the addresses below it ---- */

static void ip_reservation_fill_spec(const struct ip_reservation *s, const char *image,
				     struct container_spec *spec)
{
	const char *project = s->d->base.topology.project;

	spec->name = xasprintf("%s-helper-%08" PRIx32, project,
			       (uint32_t)rng_fresh_seed());
	spec->image = xstrdup(image);
	spec->user = xstrdup("0");
	text_list_add(&spec->entrypoint, "sleep");
	text_list_add(&spec->entrypoint,
		      HELD_S); /* then it ends, if this process was killed */
	GROW(spec->networks, spec->n_networks)->network = xstrdup(s->network);
	text_list_add(&spec->cap_drop, "ALL");
	text_list_add(&spec->health.test, "NONE");
	labels_beside(project, "helper", s->d->opts.run_id, NULL, &spec->labels);
}

static void ip_reservation_remove_helper(const struct ip_reservation *s, const char *id)
{
	struct err e = {0};

	if (container_remove(s->en, id, true, true, &e) == ENGINE_FAILED)
		log_warning(CODE_HELPER_STAYS, "cluster",
			    "helper '%.12s' may stay until 'kchaos heal %s': %s", id,
			    s->d->base.topology.project, e.msg);
}

static void ip_reservation_remove_helpers(struct ip_reservation *s)
{
	while (s->n_held > 0) {
		ip_reservation_remove_helper(s, s->held[--s->n_held]);
		free(s->held[s->n_held]);
	}
}

static int inspect_holder(const struct ip_reservation *s, const char *id,
			  struct container_state *out, struct err *e)
{
	enum engine_result got = container_inspect(s->en, id, out, e);

	if (got == ENGINE_GONE)
		return err_set(e, CODE_CONTAINER_GONE,
			       "helper '%.12s' was removed by others", id);
	return got == ENGINE_DONE ? 0 : -1;
}

/* *out: the address that it was given. Caller frees. */
static int hold_one(struct ip_reservation *s, char **out, struct err *e)
{
	struct container_state is = {0};
	struct container_spec spec = {0};
	const struct endpoint *p;
	char *id = NULL;
	int rc = docker_inspect_container(s->en, s->node, &is, e);

	if (rc == 0) {
		ip_reservation_fill_spec(s, is.image_id, &spec);
		rc = container_create(s->en, &spec, &id, e);
	}
	container_state_release(&is);
	if (rc == 0) {
		s->held[s->n_held++] = id;
		rc = container_start(s->en, id, e) == ENGINE_FAILED ? -1 : 0;
	}
	if (rc == 0)
		rc = inspect_holder(s, id, &is, e);
	p = rc == 0 ? container_state_network(&is, s->network) : NULL;
	*out = p ? xstrdup(p->ipv4) : NULL;
	container_state_release(&is);
	container_spec_release(&spec);
	return rc;
}

/* Until the next one to be given is the node's. */
static int hold_below(struct ip_reservation *s, struct err *e)
{
	while (s->n_held < MOST_HELD) {
		char *given = NULL;
		int rc = hold_one(s, &given, e);
		bool is_it = given && strcmp(given, s->address) == 0;

		free(given);
		if (rc < 0)
			return -1;
		if (!is_it)
			continue;
		ip_reservation_remove_helper(s, s->held[--s->n_held]);
		free(s->held[s->n_held]);
		return 0;
	}
	return err_set(e, CODE_NODE_ADDRESS,
		       "address %s of network '%s' was not given again in %d tries",
		       s->address, s->network, MOST_HELD);
}

static int ip_reservation_prepare(struct ip_reservation *s, struct err *e)
{
	struct network n = {0};
	enum engine_result got = network_inspect(s->en, s->network, &n, e);
	bool is_next = false, is_free = false;
	uint32_t want;

	if (got == ENGINE_GONE)
		return err_set(e, CODE_NODE_ADDRESS, "network '%s' is gone", s->network);
	if (got != ENGINE_DONE)
		return -1;
	is_free = ipv4_parse(s->address, &want) && !network_address_is_taken(&n, want);
	is_next = is_free && network_address_is_next_free(&n, want);
	network_release(&n);
	if (!is_free)
		return err_set(e, CODE_NODE_ADDRESS, "somebody else has it now");
	return is_next ? 0 : hold_below(s, e);
}

/* What cannot be had is not worth failing for: docker_restore() looks again, and fails. */
static void ip_reservation_try_prepare(struct ip_reservation *s)
{
	struct err e = {0};

	if (ip_reservation_prepare(s, &e) < 0)
		log_warning(CODE_ADDRESS_MAY_CHANGE, "cluster",
			    "node %d (%s) may get another address than %s: %s",
			    (int)s->node->id, s->node->name, s->address, e.msg);
}

/* ---- starting and connecting ---- */

static enum engine_result ip_reservation_start_node(struct docker_cluster *d,
						    struct engine *en,
						    const struct node *n, struct err *e)
{
	const struct adopted_state *f = docker_adopted_state(d, n->id);
	size_t len = f ? f->saved_endpoints.len : 0;
	struct ip_reservation *all = xcalloc(len, sizeof(*all));
	enum engine_result result;

	(void)pthread_mutex_lock(
		&d->found.ip_reservation_lock); /* fails on misuse only */
	for (size_t i = 0; i < len; i++) {
		const char *network = f->saved_endpoints.items[i].network;

		all[i] = ip_reservation_for(d, en, n, network);
		if (all[i].address)
			ip_reservation_try_prepare(&all[i]);
	}
	result = container_start(en, n->container, e);
	for (size_t i = 0; i < len; i++)
		ip_reservation_remove_helpers(&all[i]);
	(void)pthread_mutex_unlock(&d->found.ip_reservation_lock);
	free(all);
	return result;
}

/* By its words only: "network ... not found", "attaching to network failed", "Could not attach to network". */
static bool is_no_member_yet(const struct err *e)
{
	return strstr(e->msg, "network") &&
	       (strstr(e->msg, "not found") || strstr(e->msg, "attach"));
}

enum engine_result ip_reservation_start(struct docker_cluster *d, struct engine *en,
					const struct node *n, struct err *e)
{
	struct clock clock;

	clock_start(&clock);
	for (;;) {
		enum engine_result result = ip_reservation_start_node(d, en, n, e);

		if (result != ENGINE_FAILED || d->base.topology.hosts.len == 0 ||
		    !is_no_member_yet(e) || clock_now(&clock) > MEMBER_NS ||
		    cluster_is_cancelled(&d->base))
			return result;
		*e = (struct err){0};
		clock_sleep_until(&clock, clock_now(&clock) + 500 * NS_PER_MS);
	}
}

static enum engine_result ip_reservation_connect_locked(struct docker_cluster *d,
							struct engine *en,
							const struct node *n,
							const struct endpoint *p,
							struct err *e)
{
	struct ip_reservation s = ip_reservation_for(d, en, n, p->network);
	enum engine_result result;

	if (s.address)
		ip_reservation_try_prepare(&s);
	result = network_connect(en, n->container, p, e);
	ip_reservation_remove_helpers(&s);
	return result;
}

enum engine_result ip_reservation_connect(struct docker_cluster *d, struct engine *en,
					  const struct node *n, const struct endpoint *p,
					  struct err *e)
{
	enum engine_result result;

	(void)pthread_mutex_lock(&d->found.ip_reservation_lock);
	result = ip_reservation_connect_locked(d, en, n, p, e);
	(void)pthread_mutex_unlock(&d->found.ip_reservation_lock);
	return result;
}

/* ---- a node with another address ---- */

/* Which other node has that address now, or NULL. A node that cannot be inspected does not have it. */
static const struct node *ip_reservation_find_occupant(struct ip_reservation *s)
{
	const struct topology *t = &s->d->base.topology;

	for (size_t i = 0; i < t->len; i++) {
		struct container_state is = {0};
		struct err ignored = {0};
		const struct endpoint *p;
		bool has = false;

		if (&t->nodes[i] == s->node ||
		    container_inspect(s->en, t->nodes[i].container, &is, &ignored) !=
			    ENGINE_DONE)
			continue;
		p = container_state_network(&is, s->network);
		has = p && is.running && strcmp(p->ipv4, s->address) == 0;
		container_state_release(&is);
		if (has)
			return &t->nodes[i];
	}
	return NULL;
}

/* It has left the network, and another container has its address: both return to their own addresses. */
static int ip_reservation_disconnect_both(struct ip_reservation *s,
					  const struct node **out_other, struct err *e)
{
	const struct node *other = ip_reservation_find_occupant(s);

	*out_other = other;
	if (network_disconnect(s->en, s->network, s->node->container, e) == ENGINE_FAILED)
		return -1;
	if (!other)
		return 0;
	return network_disconnect(s->en, s->network, other->container, e) == ENGINE_FAILED
		       ? -1
		       : 0;
}

static int ip_reservation_check(const struct ip_reservation *s, struct err *e)
{
	struct container_state is = {0};
	const struct endpoint *p;
	int rc = docker_inspect_container(s->en, s->node, &is, e);

	p = rc == 0 ? container_state_network(&is, s->network) : NULL;
	if (rc == 0 && is.running && (!p || strcmp(p->ipv4, s->address) != 0))
		rc = err_set(
			e, CODE_NODE_ADDRESS,
			"its address in network '%s' was %s and is %s; perhaps another "
			"container has it now: 'docker network inspect %s' shows",
			s->network, s->address, p && *p->ipv4 ? p->ipv4 : "none",
			s->network);
	container_state_release(&is);
	return rc;
}

/* Whatever failed before (`rc`), the node is connected again; `e` has the first cause. */
static int connect_after(struct docker_cluster *d, struct engine *en,
			 const struct node *n, const struct endpoint *p, int rc,
			 struct err *e)
{
	struct err why = {0};

	if (ip_reservation_connect_locked(d, en, n, p, &why) != ENGINE_FAILED)
		return rc;
	if (rc == 0)
		*e = why;
	return -1;
}

int ip_reservation_reclaim(struct docker_cluster *d, struct engine *en,
			   const struct node *n, const struct endpoint *p, struct err *e)
{
	struct ip_reservation s = ip_reservation_for(d, en, n, p->network);
	const struct node *other = NULL;
	const struct endpoint *its;
	int rc;

	(void)pthread_mutex_lock(&d->found.ip_reservation_lock);
	rc = ip_reservation_disconnect_both(&s, &other, e);
	rc = connect_after(d, en, n, p, rc, e);
	its = other ? adopted_state_endpoint(docker_adopted_state(d, other->id),
					     p->network)
		    : NULL;
	if (its)
		rc = connect_after(d, en, other, its, rc, e);
	(void)pthread_mutex_unlock(&d->found.ip_reservation_lock);
	return rc < 0 ? -1 : ip_reservation_check(&s, e);
}
