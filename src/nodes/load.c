#include "nodes/load.h"

#include "base/mem.h"
#include "compose/files.h"
#include "compose/read.h"
#include "compose/resolve.h"
#include "nodes/faulty_services.h"
#include "nodes/host_network.h"
#include "nodes/image_settings.h"
#include "nodes/kafka_node.h"
#include "nodes/placing.h"
#include "nodes/replace.h"
#include "nodes/topology.h"
#include "nodes/translate.h"

/* Each step takes the model as the one before left it. Until compose_resolve(), a step may add and
 * remove services. */
static void compose_find_cluster(struct compose_reader *r, const struct hosts *hosts)
{
	struct compose *c = r->compose;

	nodes_add_image_settings(r);
	translate_nodes(r);
	compose_resolve(r);
	check_host_network(r);
	kafka_topology(c, &c->topology, r->diags);
	if (c->has_hosts && diags_count_errors(r->diags) == c->errors_before)
		compose_place(c, hosts, r->diags);
	c->topology.project = xstrdup(c->project);
}

/* With errors, *can_retry says whether all of them are about services that it has added to `faulty`. */
static struct compose *compose_parse_once(const char *path, const char *text, size_t len,
					  const struct compose_opts *opts,
					  struct pair_list *faulty, bool *can_retry,
					  struct diags *d)
{
	size_t from = d->len;
	struct compose *c = compose_new(path, opts, d);
	struct compose_reader r = {.compose = c,
				   .diags = d,
				   .image = opts->image,
				   .is_node = kafka_node_is,
				   .rewrite = replace_kafka};

	*can_retry = false;
	if (compose_read(&r, text, len, opts)) {
		compose_find_cluster(&r, opts->hosts);
		if (opts->replace && (opts->replace->nodes || opts->replace->replicas))
			replace_note_setup(c);
		diags_find_subjects(d, compose_service_at, c);
		if (diags_count_errors(d) == c->errors_before)
			return c;
		*can_retry = faulty_services_find(c, d, from, faulty);
	}
	compose_free(c);
	return NULL;
}

/* The other errors were hiding this one, which names the way on. */
static bool diags_advise_nodes(const struct diags *d)
{
	for (size_t i = 0; i < d->len; i++)
		if (d->list[i].code == CODE_KAFKA_NO_NODE &&
		    strstr(d->list[i].message, "--nodes"))
			return true;
	return false;
}

/* Errors hide each other, so a file is read again without the services that had some. */
enum { READINGS_MAX = 5 };

struct compose *compose_parse(const char *path, const char *text, size_t len,
			      const struct compose_opts *opts, struct diags *d)
{
	const struct diags mark = *d;
	struct compose_opts without = *opts;
	struct pair_list faulty = {0};
	bool can_retry, is_better = false;
	struct compose *c = compose_parse_once(path, text, len, opts, &faulty, &can_retry,
					       d);

	without.faulty = &faulty;
	for (int i = 1; can_retry && i < READINGS_MAX; i++) {
		struct diags trial = DIAGS_INIT;

		c = compose_parse_once(path, text, len, &without, &faulty, &can_retry,
				       &trial);
		is_better = c != NULL || diags_advise_nodes(&trial);
		compose_free(c);
		c = NULL;
		diags_release(&trial);
	}
	if (is_better) { /* else the errors of the whole file stand */
		diags_rewind(d, &mark);
		c = compose_parse_once(path, text, len, &without, &faulty, &can_retry, d);
	}
	if (c)
		c->faulty = NULL;
	pair_list_release(&faulty);
	return c;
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
