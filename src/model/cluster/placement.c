/* placement.c - chooses the host of each node: hosts_place() of hosts.h. */
#include "base/mem.h"
#include "base/strbuf.h"
#include "model/cluster/hosts.h"
#include "model/cluster/topology.h"

/* The placement so far. */
struct placement {
	const struct hosts *hosts;
	struct topology *topology;
	bool *has_host; /* has the node a host? In the order of the topology */
};

/* How many nodes are on a host already. The first difference decides. */
struct host_load {
	size_t rack_alike; /* nodes in its rack with a common role */
	size_t host_alike;
	size_t host_all;
};

static struct host_load host_load_of(const struct placement *s, const struct node *n,
				     size_t host)
{
	struct host_load c = {0};

	for (size_t i = 0; i < s->topology->len; i++) {
		const struct node *other = &s->topology->nodes[i];
		bool alike = (other->roles & n->roles) != 0;

		if (!s->has_host[i])
			continue;
		if (strcmp(s->hosts->at[other->host].rack, s->hosts->at[host].rack) == 0)
			c.rack_alike += alike;
		if (other->host == (int32_t)host) {
			c.host_alike += alike;
			c.host_all++;
		}
	}
	return c;
}

static bool host_load_is_less(const struct host_load *a, const struct host_load *b)
{
	if (a->rack_alike != b->rack_alike)
		return a->rack_alike < b->rack_alike;
	if (a->host_alike != b->host_alike)
		return a->host_alike < b->host_alike;
	return a->host_all < b->host_all;
}

/* The host with the fewest nodes in a rack (NULL: of all hosts). If several are equal, the first
 * one. */
static int32_t placement_find_host(const struct placement *s, const struct node *n,
				   const char *rack)
{
	struct host_load least = {0};
	int32_t best = -1;

	for (size_t i = 0; i < s->hosts->len; i++) {
		struct host_load c;

		if (rack && strcmp(s->hosts->at[i].rack, rack) != 0)
			continue;
		c = host_load_of(s, n, i);
		if (best >= 0 && !host_load_is_less(&c, &least))
			continue;
		best = (int32_t)i;
		least = c;
	}
	return best;
}

static void placement_assign_host(struct placement *s, struct node *n, const char *where)
{
	size_t host = where ? hosts_index(s->hosts, where) : s->hosts->len;

	n->host = host < s->hosts->len ? (int32_t)host : placement_find_host(s, n, where);
	if (!is_aux_service(n->id))
		s->has_host[topology_index(s->topology, n->id)] = true;
}

static void placement_assign_named(struct placement *s)
{
	for (size_t i = 0; i < s->topology->len; i++) {
		struct node *n = &s->topology->nodes[i];
		const char *where = params_text(&s->hosts->place, n->name, NULL);

		if (where)
			placement_assign_host(s, n, where);
	}
}

static void placement_assign_role(struct placement *s, unsigned role)
{
	for (size_t i = 0; i < s->topology->len; i++)
		if (!s->has_host[i] && (s->topology->nodes[i].roles & role))
			placement_assign_host(s, &s->topology->nodes[i], NULL);
}

/* Other services are on the first host, unless `place` names them. */
static void placement_assign_aux_services(struct placement *s)
{
	for (size_t i = 0; i < s->topology->n_aux_services; i++) {
		struct node *n = &s->topology->aux_services[i];

		placement_assign_host(
			s, n,
			params_text(&s->hosts->place, n->name, s->hosts->at[0].name));
	}
}

static int check_names(const struct hosts *h, const struct topology *t, struct err *e)
{
	for (size_t i = 0; i < h->place.len; i++) {
		const char *node = h->place.item[i].name, *where = h->place.item[i].text;

		if (!topology_any_by_name(t, node))
			return err_set(e, CODE_PLACEMENT,
				       "'place' names '%s', which is no service of the "
				       "Compose file",
				       node);
		if (hosts_index(h, where) == h->len && !hosts_have_rack(h, where))
			return err_set(e, CODE_PLACEMENT,
				       "'place' puts '%s' on '%s', which is neither a "
				       "host nor a rack",
				       node, where);
	}
	return 0;
}

static size_t voters_on(const struct topology *t, int32_t host)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += t->nodes[i].host == host && (t->nodes[i].roles & ROLE_CONTROLLER);
	return n;
}

static int placement_check_quorum(const struct hosts *h, const struct topology *t,
				  struct err *e)
{
	size_t voters = topology_voters(t), bearable = quorum_minority(voters);

	if (h->len == 1 || h->quorum_on_one_host)
		return 0;
	for (size_t i = 0; i < h->len; i++) {
		size_t here = voters_on(t, (int32_t)i);

		if (here > bearable)
			return err_set(
				e, CODE_PLACEMENT,
				"%zu of %zu voters would be on host '%s', so that the quorum is "
				"lost with this host: add hosts, move voters with 'place', or set "
				"'quorum_on_one_host: true'",
				here, voters, h->at[i].name);
	}
	return 0;
}

int hosts_place(const struct hosts *h, struct topology *t, struct err *e)
{
	struct placement s = {.hosts = h, .topology = t};

	if (h->len == 0)
		return 0;
	if (check_names(h, t, e) < 0)
		return -1;
	s.has_host = xcalloc(t->len + 1, sizeof(bool));
	placement_assign_named(&s);
	placement_assign_role(&s, ROLE_CONTROLLER);
	placement_assign_role(&s, ROLE_BROKER);
	placement_assign_aux_services(&s);
	free(s.has_host);
	hosts_release(&t->hosts);
	hosts_copy(&t->hosts, h);
	return placement_check_quorum(h, t, e);
}
