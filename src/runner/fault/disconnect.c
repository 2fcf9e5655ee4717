/* disconnect, connect: disconnects a node from its networks, and connects it again. */
#include "runner/fault/job.h"
#include "runner/fault/net.h"

/* Writes "1 [...]": the number of networks, and what is needed to connect again, because Docker does not keep
 * addresses and aliases. */
static int disconnect_detail(struct node_job *job, struct strbuf *out, struct err *e)
{
	struct cluster *c = job->ctx->cluster;
	char *saved = NULL;
	size_t network_count;
	int rc = cluster_network_count(c, job->node, &network_count, e);

	if (rc == 0 && network_count == 0)
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: %s is connected to no network",
			     node_title(job->node).text);
	if (rc == 0)
		rc = cluster_saved_endpoints(c, job->node, &saved, e);
	if (rc == 0)
		strbuf_addf(out, "%zu %s", network_count, saved);
	free(saved);
	return rc;
}

/* Only the inspected state counts, because a call that failed may have been executed. */
static int disconnect_node(struct node_job *job, struct err *e)
{
	struct cluster *c = job->ctx->cluster;
	struct err said = {0};
	int rc = cluster_disconnect(c, job->node, &said);
	int64_t returned_ns = clock_now(job->ctx->clock);
	size_t left;

	if (cluster_network_count(c, job->node, &left, e) < 0)
		return err_wrap(e, "no proof of an effect on %s",
				node_short_name(job->node).text);
	if (left && rc < 0) {
		*e = said;
		return -1;
	}
	if (left)
		return err_set(e, CODE_NO_EFFECT,
			       "no effect: %s is still in %zu networks",
			       node_title(job->node).text, left);
	job_effect(job, NEVER, "in no network");
	job->effective_ns = returned_ns; /* without the time of the inspection */
	return 0;
}

/* ---- connecting again ---- */

struct saved_networks {
	struct cluster *cluster;
	const struct node *node;
	size_t networks; /* number of networks that it had */
	const char *saved;
};

static bool read_saved(struct saved_networks *s, const char *detail)
{
	char *end;
	long n = strtol(detail, &end, 10);

	if (n <= 0 || *end != ' ')
		return false;
	s->networks = (size_t)n;
	s->saved = end + 1;
	return true;
}

/* Also if the number of networks is correct, because Docker connects a container that is started without networks to
 * its first one, without address and aliases. Tries twice, because a call that failed may have been executed.
 * *out_did: a network was missing. */
static int connect_networks(const struct saved_networks *s, bool *out_did, struct err *e)
{
	struct err first = {0};
	size_t network_count;

	if (cluster_network_count(s->cluster, s->node, &network_count, e) < 0)
		return -1;
	*out_did = network_count < s->networks;
	if (cluster_reconnect(s->cluster, s->node, s->saved, &first) < 0 &&
	    cluster_reconnect(s->cluster, s->node, s->saved, e) < 0)
		return -1;
	if (cluster_network_count(s->cluster, s->node, &network_count, e) < 0)
		return -1;
	if (network_count < s->networks)
		return err_set(e, CODE_STILL_THERE, "%s is in %zu of its %zu networks",
			       node_title(s->node).text, network_count, s->networks);
	return 0;
}

int net_restore_after_start(struct cluster *c, struct journal *j, const struct node *node,
			    struct err *e)
{
	int rc = 0;

	node_lock(UNDO_NET, node->id);
	if (journal_has(j, UNDO_RECONNECT, node->id, 0))
		rc = cluster_disconnect(c, node, e);
	node_unlock(UNDO_NET, node->id);
	if (rc == 0)
		rc = net_restore(c, j, node, e);
	return rc < 0 ? err_wrap(e, "%s runs, but without its network's faults",
				 node_title(node).text)
		      : 0;
}

static int connect_node(struct node_job *job, struct err *e)
{
	struct saved_networks s = {.cluster = job->ctx->cluster, .node = job->node};
	struct undo_entries pending;
	bool did = false;
	int rc;

	node_lock(UNDO_NET, job->node->id);
	journal_list(job->ctx->journal, UNDO_RECONNECT, job->node->id, &pending);
	if (pending.len && read_saved(&s, pending.item[pending.len - 1].detail))
		rc = connect_networks(&s, &did, e);
	else
		rc = err_set(e, CODE_NO_EFFECT,
			     "no effect: no 'disconnect' of %s is pending",
			     node_title(job->node).text);
	if (rc == 0)
		job_effect(job, NEVER, "in %zu network%s%s", s.networks,
			   s.networks == 1 ? "" : "s", did ? " again" : " already");
	node_unlock(UNDO_NET, job->node->id);
	undo_entries_release(&pending);
	return rc < 0 ? -1 : net_restore(s.cluster, job->ctx->journal, job->node, e);
}

/* If another fault still disconnects the node, it stays disconnected. */
int undo_disconnect(struct undo_job *job, struct err *e)
{
	struct saved_networks s = {.cluster = job->cluster, .node = job->node};
	int64_t number = job->undo_entry->number;
	bool did = false;
	int rc = 0;

	node_lock(UNDO_NET, job->node->id);
	if (!journal_has(job->journal, UNDO_RECONNECT, job->node->id, number) &&
	    read_saved(&s, job->undo_entry->detail))
		rc = connect_networks(&s, &did, e);
	if (rc == 0)
		journal_done(job->journal, number);
	node_unlock(UNDO_NET, job->node->id);
	if (rc < 0 || !did)
		return rc;
	undo_append_text(job, "connected again");
	return net_restore(job->cluster, job->journal, job->node, e);
}

static const struct action_row disconnect_row = {
	.type.name = "disconnect",
	.type.traits = ACTION_IS_SUDDEN | ACTION_DISCONNECTS,
	.type.reverted_by = "connect",
	.type.order = 170,
	.type.fields = action_fault_fields,
	.type.lasts = true,
	.type.effect = ACTION_TAKES_DOWN,
	.type.sentence = {"{0} disconnected from the network", "{0}: отключение от сети"},
	.in_network = true,
	.help = "disconnect the node from all its Docker networks; its published ports stop working, too",
	.example = "disconnect: {node: kafka2, for: 15s}",
	.proven = "Docker reports no network for the container",
	.undone =
		"the node is connected to the same networks, with the same addresses and aliases",
	.any_container = true,
	.shorthand = "node",
	.undo = UNDO_RECONNECT,
	.lock = UNDO_NET,
	.detail = disconnect_detail,
	.node = disconnect_node,
};
ACTION_REGISTER(disconnect_row)

static const struct action_row connect_row = {
	.type.name = "connect",
	.type.order = 180,
	.type.fields = action_node_fields,
	.type.effect = ACTION_BRINGS_BACK,
	.type.sentence = {"{0} connected to the network again",
			  "{0}: снова подключён к сети"},
	.in_network = true,
	.help = "connect a disconnected node to its networks again",
	.example = "connect: kafka2",
	.proven = "Docker reports the networks of the container",
	.any_container = true,
	.shorthand = "node",
	.reverts = REVERTS(RECONNECT),
	.node = connect_node,
};
ACTION_REGISTER(connect_row)
