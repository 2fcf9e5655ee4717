/*
 * program_reach.c - ends the run before the first fault if a program looks for Kafka where the cluster is not.
 *
 * Silence proves nothing: a program may start slowly, or be no client. So the run ends only after an attempt was seen:
 * in its output, as a connection to a controller, or as one to a port that its text names. A refused connection is over
 * too soon to be seen, so kchaos listens at these ports meanwhile, and closes each connection.
 */
#include "runner/run/running.h"

#include "base/mem.h"
#include "base/os.h"
#include "compose/port_reservation.h"
#include "model/run/bootstrap_failure.h"
#include "model/run/watched.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

/* Clients give up their first attempt after 30 s, and some say nothing until then. */
#define REACH_WAIT_NS (35 * NS_PER_S)
/* After a failed attempt, a client may try another address. */
#define REACH_GRACE_NS (3 * NS_PER_S)
#define REACH_LOOK_NS  (100 * NS_PER_MS)

struct program_reach {
	const struct workload_plan *plan;
	/* those of its text, if none of them can be a broker */
	struct server_list absent;
	/* Its text names a server that may be a broker. */
	bool may_know_broker;
	bool is_at_broker, has_other_connection;
	/* the first attempt that was seen; NULL: none */
	char *tried;
	int64_t tried_ns;
};

struct reach_check {
	struct running_scenario *run;
	struct program_reach *programs;
	/* the ports at which kchaos listens, and its sockets */
	struct ids ports, sockets;
};

/* What listens at another port may be a proxy, or a second listener of a broker. */
static bool server_may_lead_to_broker(const struct topology *t,
				      const struct bootstrap_server *s)
{
	return topology_may_serve_at(t, s) ||
	       (server_is_local(s) && !topology_has_controller_at(t, s->port) &&
		port_has_listener((uint16_t)s->port));
}

static struct program_reach program_reach_of(const struct topology *t,
					     const struct workload_plan *w)
{
	struct program_reach p = {.plan = w};

	for (size_t i = 0; i < w->named_servers.len; i++)
		server_list_find(w->named_servers.items[i], &p.absent);
	for (size_t i = 0; i < p.absent.len; i++)
		p.may_know_broker |= server_may_lead_to_broker(t, &p.absent.items[i]);
	if (p.may_know_broker)
		p.absent.len = 0;
	return p;
}

static void reach_listen(struct reach_check *c, const struct bootstrap_server *s)
{
	struct sockaddr_in at = {.sin_family = AF_INET,
				 .sin_port = htons((uint16_t)s->port),
				 .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	int fd = server_is_local(s) ? os_socket(AF_INET, SOCK_STREAM) : -1, on = 1;

	if (fd < 0)
		return;
	if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) < 0 ||
	    fcntl(fd, F_SETFL, O_NONBLOCK) < 0 ||
	    bind(fd, (const struct sockaddr *)&at, sizeof(at)) < 0 ||
	    listen(fd, SOMAXCONN) < 0) {
		(void)close(fd); /* nothing was written to it */
		return;
	}
	ids_add(&c->ports, s->port);
	ids_add(&c->sockets, fd);
}

/* Takes `tried`, which may be NULL. */
static void reach_note_attempt(struct reach_check *c, struct program_reach *p,
			       char *tried)
{
	if (p->tried || p->may_know_broker) {
		free(tried);
		return;
	}
	p->tried = tried;
	p->tried_ns = clock_now(&c->run->clock);
}

static void reach_note_connection(struct reach_check *c, struct program_reach *p,
				  const struct os_connection *k)
{
	const struct topology *t = c->run->topology;
	const struct bootstrap_server local = {"localhost", k->peer_port};

	if (topology_may_serve_at(t, &local))
		p->is_at_broker = true;
	else if (!k->is_to_loopback || !(ids_has(&c->ports, k->peer_port) ||
					 topology_has_controller_at(t, k->peer_port)))
		p->has_other_connection = true;
	else if (p->absent.len)
		reach_note_attempt(c, p, server_list_text(&p->absent));
}

static void reach_note_output(struct reach_check *c, struct program_reach *p)
{
	const char *line = load_bootstrap_failure(c->run->load, p->plan->name);
	struct server_list named = {0};
	bool is_absent = true;

	if (!line)
		return;
	server_list_find(line, &named);
	for (size_t i = 0; i < named.len; i++)
		is_absent &= ids_has(&c->ports, named.items[i].port) ||
			     !server_may_lead_to_broker(c->run->topology,
							&named.items[i]);
	if (is_absent && (p->absent.len || named.len))
		reach_note_attempt(c, p,
				   server_list_text(named.len ? &named : &p->absent));
	server_list_release(&named);
}

static void reach_look(struct reach_check *c)
{
	size_t len;
	struct os_connection *all = os_connections(&len);

	for (size_t i = 0; i < c->run->plan->n_programs; i++) {
		struct program_reach *p = &c->programs[i];
		pid_t session = load_program_session(c->run->load, p->plan->name);

		if (session)
			os_find_holders(session, all, len);
		for (size_t k = 0; session && k < len; k++)
			if (all[k].session == session)
				reach_note_connection(c, p, &all[k]);
		/* kchaos has connections itself, so this system does not list them. */
		p->has_other_connection |= !len;
		reach_note_output(c, p);
	}
	free(all);
	for (size_t i = 0; i < c->sockets.len; i++)
		for (int fd; (fd = os_accept(c->sockets.id[i])) >= 0;)
			(void)close(fd); /* nothing was written to it */
}

/* Is there traffic that may be this program's, by a connection that was too short or is not known as one to a broker? */
static bool reach_may_be_served(const struct reach_check *c,
				const struct program_reach *p)
{
	struct watched *w = running_watched(c->run);
	bool has_traffic = watched_busiest_group(w, 0) != NULL, is_of_other = false;

	for (size_t i = 0; w && i < w->n_topics; i++)
		has_traffic |= w->topics[i].written > 0;
	watched_free(w);
	for (size_t i = 0; i < c->run->plan->n_programs; i++)
		is_of_other |= c->programs[i].is_at_broker;
	return p->is_at_broker ||
	       (has_traffic && (!is_of_other || p->has_other_connection));
}

static int reach_refuse(const struct reach_check *c, const struct program_reach *p,
			struct err *e)
{
	char *brokers = topology_bootstrap(c->run->topology);

	(void)err_set(
		e, CODE_PROGRAM_UNCONNECTED,
		"program '%s' does not reach the cluster: it tried %.200s, but the brokers are at %s; use these addresses, or read them from $KCHAOS_BOOTSTRAP",
		p->plan->name, p->tried, brokers);
	free(brokers);
	return -1;
}

/* 1: it is worth waiting for this program. */
static int reach_judge(const struct reach_check *c, const struct program_reach *p,
		       int64_t until_ns, struct err *e)
{
	int64_t now_ns = clock_now(&c->run->clock);
	bool runs = load_program_session(c->run->load, p->plan->name) != 0;

	if ((!p->tried && !p->absent.len) || reach_may_be_served(c, p))
		return 0;
	if (!p->tried)
		return runs && now_ns < until_ns;
	return runs && now_ns - p->tried_ns < REACH_GRACE_NS ? 1 : reach_refuse(c, p, e);
}

static int reach_wait(struct reach_check *c, int64_t until_ns, struct err *e)
{
	struct running_scenario *r = c->run;

	for (bool is_told = false;; is_told = true) {
		const char *awaited = NULL;

		reach_look(c);
		for (size_t i = 0; i < r->plan->n_programs; i++) {
			int rc = reach_judge(c, &c->programs[i], until_ns, e);

			if (rc < 0)
				return -1;
			awaited = rc ? c->programs[i].plan->name : awaited;
		}
		if (!awaited)
			return 0;
		if (!is_told)
			running_stage(r, "waiting for '%s' to connect", awaited);
		if (running_wait_until(r, clock_now(&r->clock) + REACH_LOOK_NS, e) < 0)
			return -1;
	}
}

int running_check_reach(struct running_scenario *r, bool may_wait, struct err *e)
{
	size_t n = r->plan->n_programs;
	struct reach_check c = {.run = r};
	int rc;

	if (!n || topology_is_external(r->topology))
		return 0;
	c.programs = xcalloc(n, sizeof(*c.programs));
	for (size_t i = 0; i < n; i++)
		c.programs[i] = program_reach_of(r->topology, &r->plan->programs[i]);
	for (size_t i = 0; may_wait && i < n; i++)
		for (size_t k = 0; k < c.programs[i].absent.len; k++)
			reach_listen(&c, &c.programs[i].absent.items[k]);
	rc = reach_wait(&c, may_wait ? clock_now(&r->clock) + REACH_WAIT_NS : 0, e);
	for (size_t i = 0; i < c.sockets.len; i++)
		(void)close(c.sockets.id[i]); /* nothing was written to it */
	for (size_t i = 0; i < n; i++) {
		server_list_release(&c.programs[i].absent);
		free(c.programs[i].tried);
	}
	ids_release(&c.ports);
	ids_release(&c.sockets);
	free(c.programs);
	return rc;
}
