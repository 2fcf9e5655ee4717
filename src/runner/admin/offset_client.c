#include "runner/admin/offset_client.h"

#include "base/mem.h"
#include "runner/admin/group_commit.h"

struct offset_client {
	struct node_query query;
	/* the index of the node that has last answered as a coordinator */
	size_t last;
};

struct offset_client *offset_client_open(struct cluster *c, const struct ids *brokers)
{
	struct offset_client *o = xcalloc(1, sizeof(*o));

	node_query_init(&o->query, c, SIDE_BROKER, brokers, NS_PER_HOUR);
	node_query_open(&o->query);
	return o;
}

void offset_client_close(struct offset_client *o)
{
	node_query_release(&o->query);
	free(o);
}

/* With `fetched` NULL it commits. */
static bool group_offsets_try(struct offset_client *o, struct queried_node *n,
			      const struct commit *c, int64_t *fetched)
{
	struct strbuf body = STRBUF_INIT;
	struct committed got = {0};

	if (!fetched)
		return node_query_commit(&o->query, n, c, &got.error) == 0 && !got.error;
	offset_fetch_request(&body, c->group, c->topic, c->partition);
	if (node_query_read(&o->query, n, &offset_fetch_response, &body, &got) < 0 ||
	    got.error)
		return false;
	*fetched = got.offset;
	return true;
}

static bool group_offsets_ask(struct offset_client *o, const struct group_partition *p,
			      int64_t offset, int64_t *fetched)
{
	const struct commit c = {p->group, -1, "", p->topic, p->partition, offset};

	for (size_t i = 0; i < o->query.len; i++, o->last = (o->last + 1) % o->query.len)
		if (o->query.nodes[o->last].conn.state == KCONN_READY &&
		    group_offsets_try(o, &o->query.nodes[o->last], &c, fetched))
			return true;
	node_query_open(&o->query);
	return false;
}

bool offset_client_fetch(struct offset_client *o, const struct group_partition *p,
			 int64_t *out)
{
	return group_offsets_ask(o, p, -1, out);
}

bool offset_client_commit(struct offset_client *o, const struct group_partition *p,
			  int64_t offset)
{
	return group_offsets_ask(o, p, offset, NULL);
}
