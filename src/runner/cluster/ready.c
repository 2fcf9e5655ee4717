/* ready.c - waits until all nodes respond, and says why one does not. */
#include "base/log.h"
#include "base/mem.h"
#include "kafka/client/call.h"
#include "kafka/client/client.h"
#include "model/kafka/log_cause.h"
#include "runner/cluster/crash_loop.h"
#include "runner/cluster/docker_cluster.h"

#define REFUSED_NS (5 * NS_PER_S)
#define NAMES_NS   (20 * NS_PER_S) /* by then all have started, and are known */

enum {
	READY_CALL_MS = 1000,
	ROUND_MS = 50,
	INSPECT_MS = 500, /* how soon a container that ended is noticed */
	TAIL_LINES = 60,
	/* Of a node that looks for names in vain twenty times a second, with an exception each time: what stands
	 * further up is over. */
	NAMES_LINES = 100,
};

/* One listener of one node, and its last response. */
struct listener_check {
	const struct node *node;
	bool is_controller;
	struct kconn conn;
	bool answers;
	bool leads;         /* a controller: it leads and has committed */
	size_t unfenced;    /* a broker: how many of them it has in its metadata */
	int64_t refused_ns; /* since when the login fails; NEVER: it does not */
};

struct readiness {
	struct docker_cluster *cluster;
	struct listener_check *checks;
	size_t len;
	const struct progress *progress;
	struct clock clock;
	char last_line[128];        /* the last line, so that it is reported once */
	int64_t inspect_ns;         /* when to look at the containers again */
	int *restarts;              /* of each node, as last seen */
	int64_t names_ns;           /* when to look whether they find each other */
	char missing[384];          /* what has not come about yet, for the error */
	const struct node *culprit; /* node whose log explains the failure, or NULL */
};

/* ---- do the nodes find each other by name? ---- */

static bool docker_is_podman(struct docker_cluster *d, const struct node *n)
{
	struct err ignored = {0};
	struct engine *en = pool_take(docker_pool(d, n), NULL, &ignored);
	struct engine_info info = {0};
	bool is = en && engine_info(en, &info, &ignored) == 0 && info.is_podman;

	engine_info_release(&info);
	pool_put(docker_pool(d, n), en);
	return is;
}

int docker_check_names(struct docker_cluster *d, const struct node *n, struct err *e)
{
	struct strbuf log = STRBUF_INIT;
	struct err ignored = {0}; /* then nothing is known */
	const struct node *other = NULL;
	struct node_state is = {0};
	char name[128];

	if (cluster_log_tail(&d->base, n, NAMES_LINES, &log, &ignored) == 0 &&
	    log_unknown_host(strbuf_text(&log), name, sizeof(name)))
		other = topology_any_by_name(&d->base.topology, name);
	strbuf_release(&log);
	if (!other || cluster_inspect(&d->base, other, &is, &ignored) < 0 ||
	    is.state != PROCESS_RUNNING)
		return 0;
	return err_set(
		e, CODE_NAMES_UNRESOLVED,
		"%s cannot resolve the name '%s' of a running node: the Docker daemon "
		"does not resolve names of containers%s",
		node_title(n).text, name,
		docker_is_podman(d, n)
			? "; Podman needs the package aardvark-dns for that: "
			  "install it, and restart Podman's service"
			: "");
}

/* ---- do they answer? ---- */

static void readiness_add_listener(struct readiness *r, const struct node *n,
				   bool is_controller)
{
	struct listener_check *l = &r->checks[r->len++];

	l->node = n;
	l->is_controller = is_controller;
	l->refused_ns = NEVER;
	node_conn_init(&l->conn, &r->cluster->base.topology, n,
		       is_controller ? ROLE_CONTROLLER : ROLE_BROKER, "kchaos-ready");
}

static void readiness_add_listeners(struct readiness *r)
{
	const struct topology *t = &r->cluster->base.topology;

	r->checks = xcalloc(2 * t->len, sizeof(*r->checks));
	for (size_t i = 0; i < t->len; i++) {
		const struct node *n = &t->nodes[i];

		if (cluster_is_absent(&r->cluster->base, n))
			continue;
		if ((n->roles & ROLE_CONTROLLER) && n->controller.host)
			readiness_add_listener(r, n, true);
		if ((n->roles & ROLE_BROKER) && n->broker.host)
			readiness_add_listener(r, n, false);
	}
}

static bool has_broker(const struct topology *t, int32_t id)
{
	const struct node *n = topology_by_id(t, id);

	return n && (n->roles & ROLE_BROKER);
}

/* A broker serves clients only after it was unfenced; here also whether it has the others in its metadata. */
static void readiness_query_broker(struct readiness *r, struct listener_check *l)
{
	struct cluster_view view = {0};
	struct err ignored = {0}; /* the error of the connection is reported */

	l->unfenced = 0;
	if (kcall_cluster(&l->conn, ENDPOINT_BROKERS, &view, READY_CALL_MS, &ignored) < 0)
		return;
	for (size_t i = 0; i < view.nodes.len; i++)
		l->unfenced += !view.nodes.rows[i].is_fenced &&
			       has_broker(&r->cluster->base.topology,
					  view.nodes.rows[i].id);
	response_release(&describe_cluster_response, &view);
}

static void readiness_query_controller(struct listener_check *l)
{
	struct quorum_view view = {0};
	struct err ignored = {0};

	l->leads = false;
	if (kcall_quorum_view(&l->conn, &view, READY_CALL_MS, &ignored) < 0)
		return;
	l->leads = view.error == 0 && view.high_watermark > 0;
	response_release(&describe_quorum_response, &view);
}

static void readiness_check_listener(struct readiness *r, struct listener_check *l)
{
	struct err ignored = {0};

	l->answers = kcall_open(&l->conn, READY_CALL_MS, &ignored) == 0;
	if (!kconn_reason_is_security(l->conn.reason) || l->answers)
		l->refused_ns = NEVER;
	else if (l->refused_ns == NEVER)
		l->refused_ns = clock_now(&r->clock);
	if (!l->answers)
		return;
	if (l->is_controller)
		readiness_query_controller(l);
	else
		readiness_query_broker(r, l);
	l->answers = l->conn.state == KCONN_READY;
}

static void describe_silence(struct readiness *r, const struct listener_check *l)
{
	(void)snprintf(r->missing, sizeof(r->missing),
		       "the %s of node %d (%s) does not answer at %s:%u: %s",
		       l->is_controller ? "controller" : "broker", (int)l->node->id,
		       l->node->name, l->conn.host, (unsigned)l->conn.port, l->conn.why);
	r->culprit = l->node;
}

/* All of them, but for those that were down when the cluster was adopted. */
static size_t brokers_here(const struct readiness *r)
{
	const struct topology *t = &r->cluster->base.topology;
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += (t->nodes[i].roles & ROLE_BROKER) &&
		     !cluster_is_absent(&r->cluster->base, &t->nodes[i]);
	return n;
}

/* No controller may be reached from here, of a cluster on another machine; or none be known. */
static bool can_see_leader(const struct readiness *r)
{
	for (size_t i = 0; i < r->len; i++)
		if (r->checks[i].is_controller)
			return true;
	return false;
}

/* A line for people, and in `missing` the first thing that is not so. True: all is. */
static bool readiness_is_complete(struct readiness *r, char *line, size_t cap)
{
	size_t answering = 0, brokers = brokers_here(r);
	const struct listener_check *silent = NULL, *behind = NULL;
	bool has_leader = !can_see_leader(r);

	r->culprit = NULL;
	for (size_t i = 0; i < r->len; i++) {
		const struct listener_check *l = &r->checks[i];

		answering += l->answers;
		if (!l->answers && !silent)
			silent = l;
		has_leader |= l->leads;
		if (!l->is_controller && l->answers && l->unfenced < brokers && !behind)
			behind = l;
	}
	/* Brokers open their ports only once there is a leader: report the cause, not the effect. */
	if (silent && (silent->is_controller || has_leader)) {
		(void)snprintf(line, cap, "%zu of %zu listeners answer", answering,
			       r->len);
		describe_silence(r, silent);
	} else if (!has_leader) {
		(void)snprintf(line, cap, "waiting for the quorum to elect a leader");
		(void)snprintf(
			r->missing, sizeof(r->missing),
			"no controller leads the quorum and has committed anything");
	} else if (behind) {
		(void)snprintf(line, cap, "%zu of %zu brokers are registered",
			       behind->unfenced, brokers);
		(void)snprintf(
			r->missing, sizeof(r->missing),
			"node %d (%s) knows %zu of %zu brokers as registered and unfenced",
			(int)behind->node->id, behind->node->name, behind->unfenced,
			brokers);
	} else if (!silent) {
		return true;
	}
	return false;
}

/* Adds the state of the container; true: it has ended and will not be started again. */
static bool readiness_inspect_container(struct readiness *r, const struct node *n,
					char *out, size_t cap)
{
	struct err ignored = {0};
	struct engine *en = pool_take(docker_pool(r->cluster, n), NULL, &ignored);
	struct container_state s = {0};
	enum engine_result result = en ? container_inspect(en, n->container, &s, &ignored)
				       : ENGINE_FAILED;
	bool is_over = result == ENGINE_GONE;

	if (result == ENGINE_GONE) {
		(void)snprintf(out, cap, "its container is gone");
	} else if (result == ENGINE_DONE && !s.running && !s.restarting) {
		(void)snprintf(out, cap, "its container ended with exit code %d%s",
			       s.exit_code, s.oom_killed ? " (out of memory)" : "");
		is_over = strcmp(s.restart_policy, "no") == 0 || !*s.restart_policy;
	} else if (result == ENGINE_DONE) {
		(void)snprintf(out, cap, "its container is %s",
			       container_status_name(s.status));
	} else {
		(void)snprintf(out, cap, "its container cannot be inspected");
	}
	container_state_release(&s);
	pool_put(docker_pool(r->cluster, n), en);
	return is_over;
}

/* Reports the start of a crash loop. True: it has gone on for too long. */
static bool readiness_keeps_crashing(struct readiness *r, size_t index)
{
	struct cluster *c = &r->cluster->base;
	const struct node *n = &c->topology.nodes[index];
	struct strbuf text = STRBUF_INIT;
	struct node_state s = {0};
	struct err ignored = {0};
	enum crash_news news;

	if (cluster_is_adopted(c) || cluster_inspect(c, n, &s, &ignored) < 0)
		return false;
	news = crash_loop_update(&r->restarts[index], s.restart_count,
				 clock_now(&r->clock));
	if (news != CRASHES_BEGAN)
		return news == CRASHES_GO_ON;
	strbuf_addf(&text, "%s keeps crashing (%d restarts)", n->name, s.restart_count);
	crash_append_log(c, n, &text);
	(void)progress_report(r->progress,
			      strbuf_text(&text)); /* the next report asks again */
	strbuf_release(&text);
	return false;
}

/* One that ended by itself does not come back: there is nothing to wait for. */
static bool someone_ended(struct readiness *r)
{
	const struct topology *t = &r->cluster->base.topology;
	char state[96];

	if (clock_now(&r->clock) < r->inspect_ns)
		return false;
	r->inspect_ns = clock_now(&r->clock) + INSPECT_MS * NS_PER_MS;
	for (size_t i = 0; i < t->len; i++) {
		bool has_ended;

		if (cluster_is_absent(&r->cluster->base, &t->nodes[i]))
			continue;
		has_ended = readiness_inspect_container(r, &t->nodes[i], state,
							sizeof(state));
		if (!has_ended && !readiness_keeps_crashing(r, i))
			continue;
		(void)snprintf(r->missing, sizeof(r->missing), "node %d (%s) %s",
			       (int)t->nodes[i].id, t->nodes[i].name,
			       has_ended ? "does not run" : "keeps crashing");
		r->culprit = &t->nodes[i];
		return true;
	}
	return false;
}

/* Nodes that cannot resolve each other's names end after a minute, with a misleading message. */
static int readiness_check_names(struct readiness *r, struct err *e)
{
	const struct topology *t = &r->cluster->base.topology;

	if (clock_now(&r->clock) < r->names_ns)
		return 0;
	r->names_ns = clock_now(&r->clock) + NAMES_NS;
	for (size_t i = 0; i < t->len; i++)
		if (!cluster_is_absent(&r->cluster->base, &t->nodes[i]) &&
		    docker_check_names(r->cluster, &t->nodes[i], e) < 0)
			return -1;
	return 0;
}

/* The decisive words of an exception are its last ones; with the rest they fit an err. */
constexpr size_t READY_CAUSE_MAX = 340;

/* The last line of a node that still runs says nothing. Then `out` stays empty, unless its log has an error. */
static void readiness_read_cause(struct readiness *r, const struct node *n,
				 bool has_ended, char out[READY_CAUSE_MAX])
{
	SCOPED(strbuf_release) struct strbuf log = STRBUF_INIT;
	struct err ignored = {};

	if (cluster_log_tail(&r->cluster->base, n, TAIL_LINES, &log, &ignored) < 0)
		return;
	log_debug("cluster", "last lines of %s:\n%s", n->name, strbuf_text(&log));
	if (has_ended || log_has_error(strbuf_text(&log)))
		log_cause(strbuf_text(&log), out, READY_CAUSE_MAX);
}

static int readiness_fail(struct readiness *r, bool has_ended, struct err *e)
{
	const struct topology *t = &r->cluster->base.topology;
	double waited_s = ns_to_s(clock_now(&r->clock));
	char state[96] = "", cause[READY_CAUSE_MAX] = "";

	for (size_t i = 0; !r->culprit && i < t->len; i++) {
		readiness_read_cause(r, &t->nodes[i], false, cause);
		if (*cause)
			return err_set(
				e, CODE_NOT_READY,
				"the cluster is not ready after %.0f s: %s; %s runs, and its log says: %s",
				waited_s, r->missing, node_title(&t->nodes[i]).text,
				cause);
	}
	if (!r->culprit)
		return err_set(e, CODE_NOT_READY,
			       "the cluster is not ready after %.0f s: %s", waited_s,
			       r->missing);
	has_ended |= readiness_inspect_container(r, r->culprit, state, sizeof(state));
	readiness_read_cause(r, r->culprit, has_ended, cause);
	return err_set(e, CODE_NODE_ENDED,
		       "the cluster is not ready after %.0f s: %s; %s; its log says: %s",
		       waited_s, r->missing, state, *cause ? cause : "(no error)");
}

/* A node that has just started may not have its users yet. If it still refuses them later, waiting does not help. */
static int check_logins(const struct readiness *r, struct err *e)
{
	for (size_t i = 0; i < r->len; i++) {
		const struct listener_check *l = &r->checks[i];

		if (l->refused_ns != NEVER &&
		    clock_now(&r->clock) - l->refused_ns >= REFUSED_NS)
			return err_set(
				e, CODE_KAFKA_LOGIN,
				"cannot authenticate with the %s of %s at %s:%u: %s",
				l->is_controller ? "controller" : "broker",
				node_title(l->node).text, l->conn.host,
				(unsigned)l->conn.port, l->conn.why);
	}
	return 0;
}

/* The client library may support less than the connections of kchaos. */
static int check_library(const struct readiness *r, struct err *e)
{
	const struct topology *t = &r->cluster->base.topology;

	for (size_t i = 0; i < r->len; i++)
		if (!r->checks[i].is_controller && r->checks[i].answers)
			return client_login_check(r->checks[i].node->broker.protocol,
						  &t->security,
						  &r->checks[i].conn.versions, e);
	return 0;
}

static bool readiness_report_progress(struct readiness *r, const char *line)
{
	if (strcmp(line, r->last_line) == 0)
		return progress_report(r->progress, NULL);
	(void)snprintf(r->last_line, sizeof(r->last_line), "%s", line);
	return progress_report(r->progress, line);
}

static int wait_until_ready(struct readiness *r, int64_t timeout_ns, struct err *e)
{
	char line[sizeof(r->last_line)] = "waiting for the nodes to answer";

	for (;;) {
		for (size_t i = 0; i < r->len; i++) {
			readiness_check_listener(r, &r->checks[i]);
			if (!readiness_report_progress(r, *r->last_line ? r->last_line
									: line) ||
			    cluster_is_cancelled(&r->cluster->base))
				return err_set(
					e, CODE_INTERRUPTED,
					"interrupted while waiting for the cluster");
		}
		if (readiness_is_complete(r, line, sizeof(line)))
			return check_library(r, e);
		if (check_logins(r, e) < 0 || readiness_check_names(r, e) < 0)
			return -1;

		bool has_ended = someone_ended(r);

		if (has_ended || clock_now(&r->clock) >= timeout_ns)
			return readiness_fail(r, has_ended, e);
		if (!readiness_report_progress(r, line))
			return err_set(e, CODE_INTERRUPTED,
				       "interrupted while waiting for the cluster");
		clock_sleep_until(&r->clock, clock_now(&r->clock) + ROUND_MS * NS_PER_MS);
	}
}

int docker_ready(struct cluster *c, int64_t timeout_ns, const struct progress *p,
		 struct err *e)
{
	struct readiness r = {
		.cluster = docker_cluster_of(c), .progress = p, .names_ns = NAMES_NS};
	int rc;

	clock_start(&r.clock);
	readiness_add_listeners(&r);
	r.restarts = xcalloc(c->topology.len + 1, sizeof(*r.restarts));
	rc = wait_until_ready(&r, timeout_ns, e);
	for (size_t i = 0; i < r.len; i++)
		kconn_release(&r.checks[i].conn);
	free(r.checks);
	free(r.restarts);
	return rc;
}
