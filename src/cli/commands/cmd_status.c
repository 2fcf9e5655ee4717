/* cmd_status.c - `kchaos status`: the current state of a running cluster. */
#include "base/mem.h"
#include "cli/help/status.h"
#include "cli/open/node_access.h"
#include "cli/open/nodes.h"
#include "cli/open/project.h"
#include "model/run/view_answers.h"
#include "runner/cluster/cluster.h"
#include "runner/observe/observer.h"

/* Twice the observer's slowest question, so that every node has been asked everything. */
#define LOOK_NS (1200 * NS_PER_MS)

static void lag_text(const struct view *v, const struct node *n, int32_t controller,
		     char *buf, size_t cap)
{
	int64_t lag = n->roles & ROLE_CONTROLLER ? view_voter_lag(v, controller, n->id)
						 : -1;

	if (lag < 0)
		(void)snprintf(buf, cap, "-");
	else
		(void)snprintf(buf, cap, "%lld", (long long)lag);
}

/* Where clients reach it; for a node that is only a controller, where we do. */
static void address_text(const struct node *n, char *buf, size_t cap)
{
	const struct address *at = n->roles & ROLE_BROKER ? &n->broker : &n->controller;

	if (at->host)
		(void)snprintf(buf, cap, "%s:%d", at->host, at->port);
	else
		(void)snprintf(buf, cap, "-");
}

/* Controllers that do not respond: one of them may be active. */
static size_t cmd_status_count_unpublished(const struct topology *t)
{
	size_t n = 0;

	for (size_t i = 0; i < t->len; i++)
		n += (t->nodes[i].roles & ROLE_CONTROLLER) &&
		     !t->nodes[i].controller.host;
	return n;
}

static void print_summary(const struct topology *t, const struct view *v,
			  struct quorum_answer q)
{
	struct isr_count isr = view_isr(v, NULL);

	(void)printf("%s: ", t->project);
	if (t->quorum != QUORUM_UNKNOWN)
		(void)printf("%s quorum, ", quorum_kind_name(t->quorum));
	if (q.has_controller == TRUTH_YES)
		(void)printf("active controller node %d, epoch %d", q.node, q.epoch);
	else if (cmd_status_count_unpublished(t) > 0)
		(void)printf("active controller unknown (%zu publish no port)",
			     cmd_status_count_unpublished(t));
	else if (q.has_controller == TRUTH_UNKNOWN)
		(void)printf("active controller unknown");
	else
		(void)printf("no active controller");
	(void)printf("; %zu of %zu in sync, %zu leaderless\n", isr.in_sync, isr.replicas,
		     isr.leaderless);
}

static void print_node(struct cluster *c, const struct view *v, size_t i,
		       int32_t controller)
{
	const struct topology *t = cluster_topology(c);
	const struct node *n = &t->nodes[i];
	const struct node_view *nv = &v->nodes[i];
	char lag[24], address[80];

	lag_text(v, n, controller, lag, sizeof(lag));
	address_text(n, address, sizeof(address));
	if (t->hosts.len)
		(void)printf("%-8s %-8s ", node_host(t, n), node_rack(t, n));
	(void)printf("%-5d %-12s %-18s %-9s %-7s %-11s %6s %8zu  %s\n", n->id, n->name,
		     node_roles(n), node_process(c, n),
		     !(n->roles & ROLE_BROKER)  ? "-"
		     : nv->answers[SIDE_BROKER] ? "answers"
						: "silent",
		     !(n->roles & ROLE_CONTROLLER)  ? "-"
		     : n->id == controller          ? "active"
		     : nv->answers[SIDE_CONTROLLER] ? "answers"
						    : "silent",
		     lag, view_leads(v, n->id), address);
}

static void cmd_status_print(struct cluster *c, const struct view *v, int64_t now_ns)
{
	const struct topology *t = cluster_topology(c);
	int32_t controller = view_controller(v, now_ns, NULL);

	print_summary(t, v, view_quorum(v, now_ns));
	if (t->hosts.len)
		(void)printf("%-8s %-8s ", "host", "rack");
	(void)printf("%-5s %-12s %-18s %-9s %-7s %-11s %6s %8s  %s\n", "node", "name",
		     "roles", "container", "broker", "controller", "lag", "leaders",
		     "address");
	for (size_t i = 0; i < t->len; i++)
		print_node(c, v, i, controller);
}

static void print_json(struct cluster *c, const struct view *v, int64_t now_ns)
{
	const struct topology *t = cluster_topology(c);
	struct status s = {.topology = t,
			   .missing = cluster_missing(c),
			   .view = v,
			   .now_ns = now_ns,
			   .process = xcalloc(t->len, sizeof(*s.process))};
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < t->len; i++)
		s.process[i] = node_process(c, &t->nodes[i]);
	status_json(&s, &out);
	cli_print(&out);
	free(s.process);
}

static void view_add_processes(struct view *v, struct cluster *c)
{
	for (size_t i = 0; i < v->len; i++) {
		struct node_state s;

		if (cluster_inspect(c, &cluster_topology(c)->nodes[i], &s,
				    &(struct err){0}) == 0)
			v->nodes[i].process = s.exists ? s.state : PROCESS_EXITED;
	}
}

static int cmd_status_observe(struct cluster *c, struct clock *clock, struct view *out,
			      struct err *e)
{
	struct node_access access;
	struct observer *o;
	int rc = node_access_begin(&access, c, e);

	if (rc < 0)
		return -1;
	o = observer_start(cluster_topology(c), clock, NULL, NULL, e);
	if (o) {
		clock_sleep_until(clock, clock_now(clock) + LOOK_NS);
		observer_view(o, out);
		view_add_processes(out, c);
		observer_stop(o);
	}
	rc = node_access_end(&access, o ? e : &(struct err){0});
	if (o && rc < 0)
		view_release(out);
	return o ? rc : -1;
}

static int cmd_status_poll(const struct cli *cli, struct cluster *c, UNUSED void *arg,
			   struct err *e)
{
	struct clock clock;
	struct view view;

	clock_start(&clock);
	if (cmd_status_observe(c, &clock, &view, e) < 0)
		return -1;
	if (cli->count[OPTION_JSON])
		print_json(c, &view, clock_now(&clock));
	else
		cmd_status_print(c, &view, clock_now(&clock));
	view_release(&view);
	return 0;
}

int command_status(const struct cli *cli, struct err *e)
{
	return inspect_project(cli, cmd_status_poll, NULL, e);
}
