#include "runner/cluster/cluster.h"

#include <assert.h>

#include "base/mem.h"
#include "runner/cluster/cluster_ops.h"

/* Calls an operation that an external cluster lacks. */
#define OF_CONTAINER(operation, ...)                 \
	(c->ops->operation                           \
		 ? c->ops->operation(c, __VA_ARGS__) \
		 : err_set(e, CODE_NOT_EXTERNAL,     \
			   "%s is in no container that kchaos can reach", node->name))

bool progress_report(const struct progress *p, const char *text)
{
	return !p->fn || p->fn(p->arg, text);
}

bool progress_reportf(const struct progress *p, const char *fmt, ...)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	return progress_report(p, strbuf_text(&text));
}

static struct address topology_copy_address(const struct address *a)
{
	return (struct address){.host = xstrdup_or_null(a->host),
				.port = a->port,
				.advertised_host = xstrdup_or_null(a->advertised_host),
				.advertised_port = a->advertised_port,
				.protocol = a->protocol};
}

static struct node topology_copy_node(const struct node *n)
{
	return (struct node){.id = n->id,
			     .name = xstrdup_or_null(n->name),
			     .container = xstrdup_or_null(n->container),
			     .roles = n->roles,
			     .broker = topology_copy_address(&n->broker),
			     .controller = topology_copy_address(&n->controller),
			     .listens = n->listens,
			     .left_out = xstrdup_or_null(n->left_out),
			     .missing_service = xstrdup_or_null(n->missing_service),
			     .missing_image = xstrdup_or_null(n->missing_image),
			     .rack = xstrdup_or_null(n->rack),
			     .setup = node_setup_copy(&n->setup),
			     .host = n->host,
			     .is_store = n->is_store,
			     .connect_port = n->connect_port};
}

void topology_copy_into(struct topology *to, const struct topology *from)
{
	*to = (struct topology){.project = xstrdup_or_null(from->project),
				.image = xstrdup_or_null(from->image),
				.image_id = xstrdup_or_null(from->image_id),
				.quorum = from->quorum,
				.client_listener = xstrdup_or_null(from->client_listener),
				.has_login_inside = from->has_login_inside};
	hosts_copy(&to->hosts, &from->hosts);
	replacement_copy(&to->replacement, &from->replacement);
	client_security_copy(&to->security, &from->security);
	client_security_copy(&to->controller_security, &from->controller_security);
	for (size_t i = 0; i < from->len; i++)
		*topology_add(to) = topology_copy_node(&from->nodes[i]);
	for (size_t i = 0; i < from->n_aux_services; i++)
		*GROW(to->aux_services,
		      to->n_aux_services) = topology_copy_node(&from->aux_services[i]);
}

void cluster_release(struct cluster *c)
{
	free(c->required);
	topology_release(&c->topology);
	ids_release(&c->absent);
	free(c->engine_id);
	free(c->missing);
}

bool cluster_is_cancelled(const struct cluster *c)
{
	return c->cancel && atomic_load(c->cancel);
}

void cluster_free(struct cluster *c)
{
	if (c)
		c->ops->free(c);
}

const struct topology *cluster_topology(const struct cluster *c)
{
	return &c->topology;
}

const char *cluster_engine_id(const struct cluster *c)
{
	return c->engine_id;
}

const char *cluster_missing(const struct cluster *c)
{
	return c->missing;
}

void cluster_set_cancel(struct cluster *c, const atomic_bool *cancel)
{
	c->cancel = cancel;
}

int cluster_lock(struct cluster *c, const char *dir, bool is_successor, struct err *e)
{
	return c->ops->lock ? c->ops->lock(c, dir, is_successor, e) : 0;
}

void cluster_unlock(struct cluster *c)
{
	if (c->ops->unlock)
		c->ops->unlock(c);
}

void cluster_describe(struct cluster *c, struct params *out)
{
	c->ops->describe(c, out);
}

void cluster_files(const struct cluster *c, struct text_list *out)
{
	if (c->ops->files)
		c->ops->files(c, out);
}

void cluster_set_progress(struct cluster *c, cluster_progress_fn *progress, void *arg)
{
	c->progress = (struct progress){progress, arg};
}

void cluster_require_service(struct cluster *c, const struct node *service, int port)
{
	*GROW(c->required, c->n_required) = (struct required_port){service->id, port,
								   false};
}

void cluster_publish_port(struct cluster *c, const struct node *service, int port)
{
	*GROW(c->required, c->n_required) = (struct required_port){service->id, port,
								   true};
}

void cluster_want_all_services(struct cluster *c)
{
	c->wants_all_services = true;
}

int cluster_up(struct cluster *c, cluster_progress_fn *progress, void *arg, struct err *e)
{
	return c->ops->up(c, &(struct progress){progress, arg}, e);
}

int cluster_ready(struct cluster *c, int64_t timeout_ns, cluster_progress_fn *progress,
		  void *arg, struct err *e)
{
	return c->ops->ready(c, timeout_ns, &(struct progress){progress, arg}, e);
}

int cluster_watch(struct cluster *c, const struct clock *clock, struct record *r,
		  struct observer *o, struct engine_watch **out, struct err *e)
{
	*out = NULL;
	return c->ops->watch ? c->ops->watch(c, clock, r, o, out, e) : 0;
}

int cluster_down(struct cluster *c, cluster_progress_fn *progress, void *arg,
		 struct err *e)
{
	return c->ops->down(c, &(struct progress){progress, arg}, e);
}

int cluster_stop(struct cluster *c, const struct node *node, int64_t grace_ns,
		 struct err *e)
{
	return c->ops->stop(c, node, grace_ns, e);
}

int cluster_kill(struct cluster *c, const struct node *node, const char *signal,
		 struct err *e)
{
	return c->ops->kill(c, node, signal, e);
}

int cluster_start(struct cluster *c, const struct node *node, struct err *e)
{
	return c->ops->start(c, node, e);
}

int cluster_pause(struct cluster *c, const struct node *node, struct err *e)
{
	return OF_CONTAINER(pause, node, e);
}

int cluster_unpause(struct cluster *c, const struct node *node, struct err *e)
{
	return OF_CONTAINER(unpause, node, e);
}

int cluster_inspect(struct cluster *c, const struct node *node, struct node_state *out,
		    struct err *e)
{
	return c->ops->inspect(c, node, out, e);
}

int cluster_log_tail(struct cluster *c, const struct node *node, size_t lines,
		     struct strbuf *out, struct err *e)
{
	return OF_CONTAINER(log_tail, node, lines, out, e);
}

bool cluster_engine_answers(struct cluster *c, int32_t host)
{
	return !c->ops->engine_answers || c->ops->engine_answers(c, host);
}

bool cluster_engine_is_away(const struct err *e)
{
	return e->code == CODE_ENGINE_GONE || e->code == CODE_ENGINE_UNREACHABLE;
}

void cluster_give_up_engine(struct cluster *c, int32_t host, bool is)
{
	if (c->ops->give_up_engine)
		c->ops->give_up_engine(c, host, is);
}

bool cluster_shares_network(struct cluster *c, const struct node *node)
{
	return c->ops->shares_network && c->ops->shares_network(c, node);
}

int cluster_help(struct cluster *c, const struct node *node, const struct helper_job *job,
		 int *out_exit_code, struct strbuf *out, struct err *e)
{
	return OF_CONTAINER(help, node, job, out_exit_code, out, e);
}

int cluster_exec(struct cluster *c, const struct node *node, const char *const *argv,
		 int64_t timeout_ns, int *out_exit_code, struct strbuf *out,
		 struct err *e)
{
	return OF_CONTAINER(exec, node, argv, timeout_ns, out_exit_code, out, e);
}

int cluster_exec_streamed(struct cluster *c, const struct node *node,
			  const struct streamed_command *command, int *out_exit_code,
			  struct strbuf *errors, struct err *e)
{
	if (!c->ops->exec_streamed)
		return err_set(e, CODE_HELPER_FAILED, "'%s' has no container",
			       node->name);
	return c->ops->exec_streamed(c, node, command, out_exit_code, errors, e);
}

int cluster_read_dir(struct cluster *c, const struct node *node, const char *dir,
		     node_file_fn *file, node_bytes_fn *bytes, void *arg, struct err *e)
{
	return OF_CONTAINER(read_dir, node, dir, file, bytes, arg, e);
}

int cluster_addresses(struct cluster *c, const struct node *node, struct strbuf *out,
		      struct err *e)
{
	return OF_CONTAINER(addresses, node, out, e);
}

int cluster_saved_endpoints(struct cluster *c, const struct node *node, char **out_saved,
			    struct err *e)
{
	return OF_CONTAINER(saved_endpoints, node, out_saved, e);
}

int cluster_disconnect(struct cluster *c, const struct node *node, struct err *e)
{
	return OF_CONTAINER(disconnect, node, e);
}

int cluster_reconnect(struct cluster *c, const struct node *node, const char *saved,
		      struct err *e)
{
	return OF_CONTAINER(reconnect, node, saved, e);
}

int cluster_network_count(struct cluster *c, const struct node *node, size_t *out,
			  struct err *e)
{
	return OF_CONTAINER(network_count, node, out, e);
}

int cluster_limits(struct cluster *c, const struct node *node, struct node_limits *out,
		   struct err *e)
{
	return OF_CONTAINER(limits, node, out, e);
}

int cluster_can(struct cluster *c, const struct node *node, enum cluster_ability what,
		struct err *e)
{
	return c->ops->can ? c->ops->can(c, node, what, e) : 0;
}

int cluster_limit_cpu(struct cluster *c, const struct node *node, int64_t nano_cpus,
		      const struct node_limits *old, struct err *e)
{
	assert(nano_cpus > 0 || old);
	return OF_CONTAINER(limit_cpu, node, nano_cpus, old, e);
}

int cluster_limit_memory(struct cluster *c, const struct node *node, int64_t bytes,
			 const struct node_limits *old, struct err *e)
{
	assert(bytes > 0 || old);
	return OF_CONTAINER(limit_memory, node, bytes, old, e);
}

int cluster_can_recreate(struct cluster *c, const struct node *node,
			 const struct node_change *change, struct err *e)
{
	return OF_CONTAINER(can_recreate, node, change, e);
}

int cluster_recreate(struct cluster *c, const struct node *node,
		     const struct node_change *change, struct err *e)
{
	return OF_CONTAINER(recreate, node, change, e);
}

int cluster_remember(struct cluster *c, const struct node *node, char **out_saved,
		     struct err *e)
{
	return c->ops->remember(c, node, out_saved, e);
}

int cluster_recall(struct cluster *c, const char *saved, int32_t *out_node, struct err *e)
{
	return c->ops->recall(c, saved, out_node, e);
}

int cluster_restore(struct cluster *c, const struct node *node, struct strbuf *did,
		    struct err *e)
{
	return c->ops->restore(c, node, did, e);
}

int cluster_plan_join(struct cluster *c, bool takes_over, char **out_line, struct err *e)
{
	*out_line = NULL;
	return c->ops->plan_join ? c->ops->plan_join(c, takes_over, out_line, e) : 0;
}

int cluster_join_network(struct cluster *c, const char *line, struct err *e)
{
	return c->ops->join(c, line, e);
}

int cluster_leave_network(struct cluster *c, const char *line, struct strbuf *did,
			  struct err *e)
{
	return c->ops->leave ? c->ops->leave(c, line, did, e) : 0;
}

void cluster_take_over(struct cluster *c)
{
	c->is_taken_over = true;
}

bool cluster_is_adopted(const struct cluster *c)
{
	return c->is_adopted;
}

bool cluster_is_absent(const struct cluster *c, const struct node *node)
{
	return ids_has(&c->absent, node->id);
}

const struct ids *cluster_absent_nodes(const struct cluster *c)
{
	return &c->absent;
}

int cluster_disk(struct cluster *c, const struct node *node, struct node_disk *out,
		 struct err *e)
{
	return OF_CONTAINER(disk, node, out, e);
}

void cluster_use_log_volumes(struct cluster *c)
{
	c->uses_log_volumes = true;
}

enum data_owner cluster_data_owner(struct cluster *c, const struct node *node)
{
	return c->ops->data_owner ? c->ops->data_owner(c, node) : DATA_IN_DOUBT;
}

bool cluster_has_users_logs(struct cluster *c)
{
	for (size_t i = 0; i < c->topology.len; i++)
		if (cluster_data_owner(c, &c->topology.nodes[i]) != DATA_OF_KCHAOS)
			return true;
	return false;
}

void node_disk_release(struct node_disk *d)
{
	while (d->next) {
		struct node_disk *other = d->next;

		d->next = other->next;
		free(other->dir);
		free(other->volume);
		free(other);
	}
	free(d->dir);
	free(d->volume);
	*d = (struct node_disk){0};
}
