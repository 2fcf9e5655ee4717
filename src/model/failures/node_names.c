#include "model/failures/node_names.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/utf8.h"

#include <string.h>

enum { RACK_CHARS_MAX = 200 };

char *rack_title(const char *rack)
{
	struct strbuf name = STRBUF_INIT;

	strbuf_addstr(&name, "rack ");
	utf8_add_escaped(&name, rack, RACK_CHARS_MAX);
	return strbuf_detach(&name);
}

static bool node_has_name(const struct described_node *n, const char *name)
{
	return n->name && strcmp(n->name, name) == 0;
}

static bool node_is_in_rack(const struct described_node *n, const char *name)
{
	char *title = n->rack ? rack_title(n->rack) : NULL;
	bool is_in = title && strcmp(title, name) == 0;

	free(title);
	return is_in;
}

/* "kafka-0" also stands for "kafka-0.kafka.svc"; "10" does not for "10.0.0.1". */
static bool node_is_on_host(const struct described_node *n, const char *name)
{
	size_t len = strlen(name);

	return n->host && str_starts(n->host, name) &&
	       (!n->host[len] ||
		(n->host[len] == '.' && name[strspn(name, "0123456789.")]));
}

static bool add_nodes_with(const struct description *d,
			   bool (*matches)(const struct described_node *, const char *),
			   const char *name, struct ids *out)
{
	bool found = false;

	for (size_t i = 0; i < d->n_nodes; i++)
		if (matches(&d->nodes[i], name)) {
			ids_add_once(out, d->nodes[i].id);
			found = true;
		}
	return found;
}

static bool quorum_lists_node(const struct description *d, int32_t id)
{
	for (size_t i = 0; i < d->n_replicas; i++)
		if (d->replicas[i].id == id)
			return true;
	return false;
}

static bool state_knows_controllers(const struct cluster_state *s)
{
	for (size_t i = 0; i < s->now.n_nodes; i++)
		if (s->now.nodes[i].is_controller)
			return true;
	return s->now.n_replicas || s->evidence.leaves_out_quorum;
}

static bool add_node_by_id(struct cluster_state *s, const char *name, struct ids *out)
{
	struct description *d = &s->now;
	int64_t id = -1;

	if (!str_to_int(str_starts(name, "node ") ? name + 5 : name, &id) || id < 0 ||
	    id > INT32_MAX)
		return false;
	if (!quorum_lists_node(d, (int32_t)id) && !description_has_node(d, (int32_t)id)) {
		if (state_knows_controllers(s))
			return false;
		*GROW(d->nodes, d->n_nodes) = (struct described_node){.id = (int32_t)id,
								      .bytes = -1};
	}
	ids_add_once(out, (int32_t)id);
	return true;
}

/* Cuts the spaces off both ends. */
static const char *name_trimmed(char *name)
{
	size_t len = strlen(name);

	while (len && name[len - 1] == ' ')
		name[--len] = '\0';
	return name + strspn(name, " ");
}

/* A broker that is in some ISR, and may be in any rack. -1: there is none. */
static int32_t find_broker_without_rack(const struct description *d)
{
	struct ids in_racks = {0};
	int32_t found = -1;

	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].rack)
			ids_add(&in_racks, d->nodes[i].id);
	for (size_t t = 0; t < d->n_topics && found < 0; t++)
		for (size_t i = 0; i < d->topics[t].n_partitions; i++) {
			const struct ids *isr = &d->topics[t].partitions[i].isr;

			for (size_t k = 0; k < isr->len; k++)
				if (!ids_has(&in_racks, isr->id[k]))
					found = isr->id[k];
		}
	ids_release(&in_racks);
	return found;
}

static int add_named_nodes(struct cluster_state *s, const char *name, struct ids *out,
			   struct err *e)
{
	int32_t unplaced = str_starts(name, "rack ") ? find_broker_without_rack(&s->now)
						     : -1;

	if (unplaced >= 0)
		return err_set(
			e, CODE_NODE_UNNAMED,
			"the rack of node %d is unknown, so '%s' may lack it; name the nodes by their ids",
			unplaced, name);
	if (add_nodes_with(&s->now, node_has_name, name, out) ||
	    add_node_by_id(s, name, out) ||
	    add_nodes_with(&s->now, node_is_in_rack, name, out) ||
	    (*name && add_nodes_with(&s->now, node_is_on_host, name, out)))
		return 0;
	return err_set(e, CODE_NODE_UNNAMED,
		       "the cluster has no node '%s'; use a name or id of the table that "
		       "'kchaos what-if' prints without --stop%s",
		       name,
		       s->evidence.leaves_out_quorum
			       ? ", or for a controller add the output of "
				 "'kafka-metadata-quorum describe --replication'"
			       : "");
}

/* "kafka1", or "kafka1 + kafka2". Changes `text`. */
static int add_joined_nodes(struct cluster_state *s, char *text, struct ids *out,
			    struct err *e)
{
	for (char *plus; (plus = strstr(text, " + ")); text = plus + 3) {
		*plus = '\0';
		if (add_named_nodes(s, name_trimmed(text), out, e) < 0)
			return -1;
	}
	return add_named_nodes(s, name_trimmed(text), out, e);
}

int stop_steps_add(struct stop_steps *steps, struct cluster_state *s, const char *names,
		   bool together, struct err *e)
{
	struct ids *step = NULL;
	int rc;

	do {
		size_t len = strcspn(names, ",");
		char *name = xstrndup(names, len);

		if (!step || !together)
			step = GROW(steps->nodes, steps->len);
		rc = add_joined_nodes(s, name, step, e);
		free(name);
		names += len + (names[len] == ',');
	} while (rc == 0 && *names);
	return rc;
}

void stop_steps_release(struct stop_steps *steps)
{
	for (size_t i = 0; i < steps->len; i++)
		ids_release(&steps->nodes[i]);
	free(steps->nodes);
	*steps = (struct stop_steps){0};
}
