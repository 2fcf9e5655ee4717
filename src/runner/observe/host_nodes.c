#include "runner/observe/host_nodes.h"

#include "base/mem.h"
#include "base/str.h"
#include "docker/containers.h"

/* STANDS_UNKNOWN: the container does not exist, or never ran. */
enum standing { STANDS_UNKNOWN, STANDS_RUNNING, STANDS_PAUSED, STANDS_EXITED };

/* The last known state of a node's container. */
struct watched_node {
	const struct node *node; /* borrowed */
	char *container_id;      /* NULL: not known */
	enum standing standing;  /* as last reported */
	bool is_removed;         /* the container; a stopped one is not */
	bool has_controller_file;
	struct node_log log; /* log.to NULL: not read */
};

/* ---- the log of one node ---- */

#define ENDED_RETRY_NS  (100 * NS_PER_MS) /* though its node runs: it was started again */
#define FAILED_RETRY_NS (500 * NS_PER_MS) /* the engine is gone */

static void node_log_on_line(struct node_log *l, const struct container_log_line *line)
{
	int64_t at = line->wall_ns == NEVER ? clock_now(l->clock)
					    : l->place(l->arg, line->wall_ns);

	if (line->wall_ns > l->last_wall_ns)
		l->last_wall_ns = line->wall_ns;
	if (l->service) {
		service_log_add(l->service, at, line->is_stderr, line->text);
		return;
	}
	log_style_learn(&l->style, line);
	stream_log_line(l->to, at, line->is_stderr, line->text);
}

static void node_log_on_news(void *arg, const struct logs_news *news)
{
	struct node_log *l = arg;

	switch (news->news) {
	case STREAM_OPENED: break;
	case STREAM_ITEM: node_log_on_line(l, news->line); break;
	case STREAM_ENDED:
		service_log_flush(l->service);
		l->stream = 0;
		l->retry_ns = clock_now(l->clock) + ENDED_RETRY_NS;
		break;
	case STREAM_FAILED:
		l->stream = 0;
		l->retry_ns = clock_now(l->clock) + FAILED_RETRY_NS;
		break;
	}
}

/* Opens the log if necessary. A log ends with its container. It is requested again when the container runs, and once in
 * any case, because a node that is down may have written lines before. */
static void node_log_turn(struct node_log *l, struct streams *s, bool runs)
{
	if (l->stream || (l->was_asked && !runs) || clock_now(l->clock) < l->retry_ns)
		return;
	l->was_asked = true;
	l->stream = streams_logs(s, l->container, 0, l->last_wall_ns, node_log_on_news,
				 l);
}

static void node_log_break(struct node_log *l, struct streams *s)
{
	if (l->stream)
		streams_stop(s, l->stream);
	l->stream = 0;
	l->retry_ns = clock_now(l->clock) + FAILED_RETRY_NS;
}

/* The container may have ended again before the next turn. */
static void node_log_started(struct node_log *l)
{
	l->was_asked = false;
	l->retry_ns = INT64_MIN;
}

void host_nodes_release(struct host_nodes *h)
{
	for (size_t i = 0; i < h->len; i++) {
		service_log_free(h->at[i].log.service);
		free(h->at[i].container_id);
	}
	free(h->at);
	*h = (struct host_nodes){0};
}

void host_nodes_add(struct host_nodes *h, const struct node *node,
		    const struct node_log *log)
{
	struct watched_node *n = GROW(h->at, h->len);

	n->node = node;
	if (log)
		n->log = *log;
}

bool host_nodes_has(const struct host_nodes *h, int32_t node)
{
	for (size_t i = 0; i < h->len; i++)
		if (h->at[i].node->id == node)
			return true;
	return false;
}

/* ---- events ---- */

static void watched_node_update_state(struct watched_node *n, const char *word)
{
	static const struct {
		const char *word;
		enum standing standing;
	} moves[] = {
		{"start", STANDS_RUNNING},  {"unpause", STANDS_RUNNING},
		{"pause", STANDS_PAUSED},   {"die", STANDS_EXITED},
		{"destroy", STANDS_EXITED},
	};

	for (size_t i = 0; i < ARRAY_LEN(moves); i++)
		if (strcmp(moves[i].word, word) == 0)
			n->standing = moves[i].standing;
}

static void watched_node_update_removed(struct watched_node *n, const char *word)
{
	if (strcmp(word, "destroy") == 0)
		n->is_removed = true;
	else if (strcmp(word, "create") == 0 || strcmp(word, "start") == 0)
		n->is_removed = false;
}

bool host_nodes_are_removed(const struct host_nodes *h)
{
	size_t nodes = 0;

	for (size_t i = 0; i < h->len; i++) {
		if (is_aux_service(h->at[i].node->id))
			continue;
		if (!h->at[i].is_removed)
			return false;
		nodes++;
	}
	return nodes > 0;
}

/* Finds the node by its container's name, which stays the same if the container is created again. Network
 * events have only the id. */
static struct watched_node *host_nodes_find(struct host_nodes *h,
					    const struct engine_event *ev)
{
	for (size_t i = 0; i < h->len; i++) {
		struct watched_node *n = &h->at[i];

		if (strcmp(ev->type, "container") == 0 &&
		    strcmp(ev->name, n->node->container) == 0)
			return n;
		if (n->container_id && strcmp(ev->container, n->container_id) == 0)
			return n;
	}
	return NULL;
}

static void watched_node_set_id(struct watched_node *n, const char *id)
{
	if (n->container_id && strcmp(n->container_id, id) == 0)
		return;
	free(n->container_id);
	n->container_id = xstrdup(id);
}

void host_nodes_event(struct host_nodes *h, const struct engine_event *ev)
{
	struct watched_node *n = host_nodes_find(h, ev);
	bool is_network = strcmp(ev->type, "network") == 0;

	if (!n || str_starts(ev->action, "exec_"))
		return; /* health checks come as three of those every few seconds */
	if (!is_network) {
		watched_node_set_id(n, ev->id);
		watched_node_update_state(n, ev->action);
		watched_node_update_removed(n, ev->action);
	}
	if (strcmp(ev->action, "start") == 0)
		node_log_started(&n->log);
	h->publish(h->arg, n->node, ev->action, ev->time_ns, ev->exit_code,
		   is_network ? ev->name : ev->signal);
}

/* ---- inspect ---- */

static enum standing standing_of(const struct container_state *s)
{
	if (s->paused)
		return STANDS_PAUSED;
	if (s->running)
		return STANDS_RUNNING;
	return s->status == CONTAINER_EXITED || s->status == CONTAINER_DEAD
		       ? STANDS_EXITED
		       : STANDS_UNKNOWN;
}

/* A container that does not exist has no id. */
static int inspect_container(struct engine *en, const char *name,
			     struct container_state *out, struct err *e)
{
	*out = (struct container_state){0};
	return container_inspect(en, name, out, e) == ENGINE_FAILED ? -1 : 0;
}

/* As events do: why before what. */
static void host_nodes_report_exit(struct host_nodes *h, struct watched_node *n,
				   const struct container_state *is, int64_t now)
{
	int64_t at = is->finished_at_ns == NEVER ? now : is->finished_at_ns;

	if (is->oom_killed)
		h->publish(h->arg, n->node, "oom", at, -1, "inspected");
	h->publish(h->arg, n->node, "die", at, is->exit_code, "inspected");
}

static void host_nodes_report_state(struct host_nodes *h, struct watched_node *n,
				    const struct container_state *is, int64_t now)
{
	enum standing standing = standing_of(is);
	bool ran = n->standing == STANDS_RUNNING || n->standing == STANDS_PAUSED;

	switch (standing) {
	case STANDS_UNKNOWN: return;
	case STANDS_EXITED: host_nodes_report_exit(h, n, is, now); break;
	case STANDS_PAUSED:
	case STANDS_RUNNING:
		if (!ran)
			h->publish(h->arg, n->node, "start",
				   is->started_at_ns == NEVER ? now : is->started_at_ns,
				   -1, "inspected");
		if (standing == STANDS_PAUSED)
			h->publish(h->arg, n->node, "pause", now, -1, "inspected");
		else if (n->standing == STANDS_PAUSED)
			h->publish(h->arg, n->node, "unpause", now, -1, "inspected");
		break;
	}
	n->standing = standing;
}

static int host_nodes_inspect_one(struct host_nodes *h, struct engine *en,
				  struct watched_node *n, int64_t now, struct err *e)
{
	struct container_state is;

	if (inspect_container(en, n->node->container, &is, e) < 0)
		return -1;
	n->is_removed = !is.id;
	if (is.id)
		watched_node_set_id(n, is.id);
	if (standing_of(&is) != n->standing)
		host_nodes_report_state(h, n, &is, now);
	container_state_release(&is);
	return 0;
}

int host_nodes_inspect(struct host_nodes *h, struct engine *en, int64_t now_wall_ns,
		       struct err *e)
{
	for (size_t i = 0; i < h->len; i++)
		if (host_nodes_inspect_one(h, en, &h->at[i], now_wall_ns, e) < 0)
			return -1;
	return 0;
}

int host_nodes_learn(struct host_nodes *h, struct engine *en, struct err *e)
{
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < h->len; i++) {
		struct container_state is;

		rc = inspect_container(en, h->at[i].node->container, &is, e);
		if (rc == 0 && is.id)
			watched_node_set_id(&h->at[i], is.id);
		container_state_release(&is);
	}
	return rc;
}

/* ---- logs ---- */

void host_nodes_logs_since(struct host_nodes *h, int64_t wall_ns)
{
	for (size_t i = 0; i < h->len; i++)
		h->at[i].log.last_wall_ns = wall_ns;
}

void host_nodes_logs_turn(struct host_nodes *h, struct streams *s)
{
	for (size_t i = 0; i < h->len; i++) {
		struct watched_node *n = &h->at[i];
		bool runs = n->standing == STANDS_RUNNING || n->standing == STANDS_PAUSED;

		if (n->log.to)
			node_log_turn(&n->log, s, runs);
	}
}

void host_nodes_logs_break(struct host_nodes *h, struct streams *s)
{
	for (size_t i = 0; i < h->len; i++)
		node_log_break(&h->at[i].log, s);
}

/* ---- the controllers' files ---- */

/* The file in the run directory is created by its first line. */
struct controller_log_copy {
	const struct watched_node *of;
	struct record *record;
	struct stream *to;
	struct err error;
};

static void controller_log_copy_line(void *arg, const struct container_log_line *line)
{
	struct controller_log_copy *c = arg;
	const struct node_log *log = &c->of->log;

	if (!c->to && c->error.kind == ERR_NONE) {
		char *name = xasprintf("logs/%s.controller.log", c->of->node->name);

		c->to = record_stream(c->record, name, &c->error);
		free(name);
	}
	if (c->to)
		stream_log_line(c->to, log->place(log->arg, line->wall_ns), false,
				line->text);
}

static int watched_node_copy_controller_log(struct watched_node *n, struct engine *en,
					    struct record *r, struct controller_log file,
					    struct err *e)
{
	struct controller_log_copy copy = {.of = n, .record = r};
	struct log_style *style = &n->log.style;
	struct err ignored = {0}; /* the zone is UTC then */

	if (!style->has_zone) /* an adopted node may have been silent during the run */
		(void)container_logs(en, n->node->container,
				     &(struct logs_query){.tail = 100}, log_style_learn,
				     style, &ignored);
	if (style->has_controller_lines)
		return 0;
	file.zone_ns = style->zone_ns;
	file.on_line = controller_log_copy_line;
	file.arg = &copy;
	if (controller_log_read(&file, en, n->node->container, e) < 0)
		return -1;
	n->has_controller_file = file.has_lines;
	if (copy.error.kind == ERR_NONE)
		return 0;
	*e = copy.error;
	return -1;
}

int host_nodes_copy_controller_logs(struct host_nodes *h, struct engine *en,
				    struct record *r, int64_t from_wall_ns,
				    int64_t to_wall_ns, bool *out_missing, struct err *e)
{
	const struct controller_log span = {.from_wall_ns = from_wall_ns,
					    .to_wall_ns = to_wall_ns};
	bool has_log = false, has_lines = false;

	for (size_t i = 0; i < h->len; i++) {
		struct watched_node *n = &h->at[i];

		if (!n->log.to || !(n->node->roles & ROLE_CONTROLLER) || n->is_removed)
			continue;
		if (watched_node_copy_controller_log(n, en, r, span, e) < 0)
			return -1;
		has_log |= n->log.style.has_zone;
		has_lines |= n->log.style.has_controller_lines || n->has_controller_file;
	}
	*out_missing = has_log && !has_lines;
	return 0;
}
