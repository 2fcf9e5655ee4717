#include "nodes/load.h"

#include "base/mem.h"
#include "compose/files.h"
#include "compose/read.h"
#include "compose/resolve.h"
#include "nodes/host_network.h"
#include "nodes/kafka_node.h"
#include "nodes/placing.h"
#include "nodes/topology.h"
#include "nodes/translate.h"

/* Each step takes the model as the one before left it. Until compose_resolve(), a step may add and
 * remove services. */
static void compose_find_cluster(struct compose_reader *r, const struct hosts *hosts)
{
	struct compose *c = r->compose;

	translate_nodes(r);
	compose_resolve(r);
	check_host_network(r);
	kafka_topology(c, &c->topology, r->diags);
	if (c->has_hosts && diags_count_errors(r->diags) == c->errors_before)
		compose_place(c, hosts, r->diags);
	c->topology.project = xstrdup(c->project);
}

struct compose *compose_parse(const char *path, const char *text, size_t len,
			      const struct compose_opts *opts, struct diags *d)
{
	struct compose *c = compose_new(path, opts, d);
	struct compose_reader r = {
		.compose = c, .diags = d, .image = opts->image, .is_node = kafka_node_is};

	if (compose_read(&r, text, len, opts)) {
		compose_find_cluster(&r, opts->hosts);
		diags_find_subjects(d, compose_service_at, c);
		if (diags_count_errors(d) == c->errors_before)
			return c;
	}
	compose_free(c);
	return NULL;
}

struct compose *compose_load(const char *path, const struct compose_opts *opts,
			     struct diags *d)
{
	return compose_parse(path, NULL, 0, opts, d);
}

int compose_nodes_needed(const char *path, const struct compose_opts *opts, int least)
{
	struct compose_opts as_it_is = *opts;
	struct diags ignored = DIAGS_INIT; /* the reading that counts reports them */
	struct compose *c;
	bool is_enough;

	as_it_is.replace = NULL;
	as_it_is.choose_ports = false;
	c = compose_load(path, &as_it_is, &ignored);
	is_enough = c && topology_brokers(&c->topology) >= (size_t)least;
	compose_free(c);
	diags_release(&ignored);
	return is_enough ? 0 : least;
}
