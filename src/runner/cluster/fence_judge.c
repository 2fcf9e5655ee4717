/* fence_judge.c - finds out whose connection the fence holds and where it leads, and carries out the decision. */
#include "runner/cluster/fence_parts.h"

#include <netdb.h>
#include <unistd.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/os.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/service_kind.h"
#include "compose/nodes/store_addresses.h"
#include "compose/port_reservation.h"
#include "model/plan/program.h"
#include "runner/cluster/fence_case.h"
#include "runner/cluster/labels.h"

/* Then the fence holds the connection again. What is no package manager may go on to use it for test traffic. */
enum { PASS_INSTALLER_S = 15, PASS_START_S = 3 };

/* Programs start when the fence has closed, and have as long as the warm-up. */
#define PROGRAMS_START_NS (150 * NS_PER_S)

enum { HTTPS_PORT = 443, NAMES_LOOKED_UP_MAX = 64, OTHER_NAMES_MAX = 4 };

/* This machine, as containers in a virtual machine call it. */
static const char *const machine_names[] = {"host.docker.internal",
					    "host.containers.internal"};

struct fence_inquiry {
	struct fence *fence;
	const struct fence_connection *connection;
	struct container_list containers;
	const struct container_item *sender;
	const char *service; /* NULL: the sender is a guest */
	struct container_state state;
	struct fence_look look;
};

int fence_send(struct fence *f, char *command, struct err *e)
{
	int rc = sidecar_exec(f->sidecar, FENCE_SEND_SCRIPT, command, e);

	free(command);
	return rc < 0 ? err_wrap(e, "cannot change the fence around the project") : 0;
}

/* ---- the containers ---- */

/* NULL: it is not of the project. */
static const char *fence_service_of(const struct fence *f, const struct container_item *c)
{
	return str_is(pair_list_get(&c->labels, LABEL_COMPOSE_PROJECT),
		      f->cluster->base.topology.project)
		       ? pair_list_get(&c->labels, LABEL_COMPOSE_SERVICE)
		       : NULL;
}

/* A stopped container of another project may have had the same address. */
static void inquiry_choose_sender(struct fence_inquiry *q)
{
	for (size_t i = 0; !q->service && i < q->containers.len; i++) {
		const struct container_item *c = &q->containers.items[i];

		if (!text_list_has(&c->addresses, q->connection->from))
			continue;
		q->service = fence_service_of(q->fence, c);
		if (q->service || c->status == CONTAINER_RUNNING)
			q->sender = c;
	}
}

static int inquiry_list_containers(struct fence_inquiry *q, struct err *e)
{
	struct engine_pool *pool = &q->fence->cluster->engines.pools[0];
	struct engine *en = pool_take(pool, NULL, e);
	int rc = en ? container_list(en, NULL, &q->containers, e) : -1;

	if (q->connection)
		inquiry_choose_sender(q);
	if (q->service &&
	    container_inspect(en, q->sender->id, &q->state, e) == ENGINE_FAILED)
		rc = -1;
	pool_put(pool, en);
	return rc;
}

/* It shows nothing if the container has ended. */
static void fence_look_into(struct fence *f, const struct container_item *c, int port,
			    const struct text_list *addresses, struct fence_look *out)
{
	char *script = fence_look_script(port, addresses);
	const struct node node = {
		.id = AUX_SERVICE_IDS, .name = c->name, .container = c->id};
	const struct helper_job job = {.script = script,
				       .caps = FENCE_LOOK_CAPS,
				       .in_network = true,
				       .with_processes = true};
	struct strbuf output = STRBUF_INIT;
	struct err e = {0};
	int exit_code;

	if (docker_help_to_end(&f->cluster->base, &node, &job, &exit_code, &output, &e) <
	    0)
		log_debug("fence", "%s", e.msg);
	fence_look_release(out);
	fence_look_read(strbuf_text(&output), out);
	fence_look_add_names(&f->resolved, out);
	strbuf_release(&output);
	free(script);
}

static void inquiry_release(struct fence_inquiry *q)
{
	container_list_release(&q->containers);
	container_state_release(&q->state);
	fence_look_release(&q->look);
}

/* ---- the facts ---- */

static bool address_is_of_machine(const char *address)
{
	const struct addrinfo wanted = {.ai_flags = AI_NUMERICHOST,
					.ai_socktype = SOCK_DGRAM};
	struct addrinfo *found;
	bool is;
	int fd;

	if (getaddrinfo(address, NULL, &wanted, &found) != 0)
		return false;
	fd = os_socket(found->ai_family, SOCK_DGRAM);
	is = fd >= 0 && bind(fd, found->ai_addr, found->ai_addrlen) == 0;
	if (fd >= 0)
		(void)close(fd);
	freeaddrinfo(found);
	return is;
}

static bool inquiry_has_port_of_run(const struct fence_inquiry *q)
{
	uint16_t port = (uint16_t)q->connection->port;
	struct fence *f = q->fence;
	struct ids programs = {0};
	bool has = false;

	for (const struct container_item *c = q->containers.items;
	     c < q->containers.items + q->containers.len; c++)
		for (size_t i = 0; fence_service_of(f, c) && i < c->n_published; i++)
			has |= c->published[i] == port;
	(void)pthread_mutex_lock(&f->lock); /* fails on misuse only */
	ids_copy(&programs, &f->programs);
	(void)pthread_mutex_unlock(&f->lock);
	for (size_t i = 0; !has && i < programs.len; i++)
		has = os_session_listens(programs.id[i], port);
	ids_release(&programs);
	return has;
}

/* May a program of the run be about to listen at this port of the machine? */
static bool fence_expects_program(struct fence *f, int port)
{
	int64_t now_ns = clock_to_wall(&f->clock, clock_now(&f->clock));
	size_t planned = 0, running;

	for (size_t i = 0; i < f->plan->n_programs; i++)
		planned += !program_is_service(&f->plan->programs[i]);
	if (!planned || now_ns - atomic_load(&f->closed_wall_ns) > PROGRAMS_START_NS)
		return false;
	(void)pthread_mutex_lock(&f->lock);
	running = f->programs.len;
	(void)pthread_mutex_unlock(&f->lock);
	return !running || !port_has_listener((uint16_t)port);
}

static bool inquiry_has_peer_in_project(const struct fence_inquiry *q)
{
	for (const struct container_item *c = q->containers.items;
	     c < q->containers.items + q->containers.len; c++)
		for (size_t i = 0; fence_service_of(q->fence, c) && i < c->addresses.len;
		     i++)
			if (text_list_has(&q->look.peers, c->addresses.items[i]))
				return true;
	return false;
}

/* Many databases look for updates, or report their use. */
static bool inquiry_is_unjudged(const struct fence_inquiry *q)
{
	const struct service s = {.spec = {.image = q->state.image}};

	return service_is_tool(&s) || plan_ignores(q->fence->plan, q->service) ||
	       text_list_has(&q->fence->plan->blocked_outside, "all") ||
	       (q->connection->port == HTTPS_PORT &&
		service_is_store(&(struct compose){0}, &s));
}

static struct fence_case inquiry_look(struct fence_inquiry *q, const char *address)
{
	const struct fence_connection *c = q->connection;
	struct fence *f = q->fence;
	struct text_list machine = {0}, all = {0};
	bool is_to_machine, awaits_program;
	struct fence_case known;

	for (size_t i = 0; i < ARRAY_LEN(machine_names); i++)
		text_list_add(&machine, machine_names[i]);
	text_list_copy(&all, &machine);
	text_list_copy(&all, &f->plan->allowed_outside);
	text_list_copy(&all, &f->plan->blocked_outside);
	fence_look_into(f, q->sender, c->port, &all, &q->look);
	is_to_machine = address_is_of_machine(c->to) ||
			fence_look_find(&f->resolved, &machine, c);
	/* First, because it may begin to listen at any time. */
	awaits_program = is_to_machine && fence_expects_program(f, c->port);
	known = (struct fence_case){
		.is_blocked_by_user = fence_look_find(&f->resolved,
						      &f->plan->blocked_outside, c),
		.is_allowed_by_user = fence_look_find(&f->resolved,
						      &f->plan->allowed_outside, c),
		.awaits_program = awaits_program,
		.is_to_run = is_to_machine && inquiry_has_port_of_run(q),
		.is_starting = !q->look.listens && !inquiry_has_peer_in_project(q),
		.installs = q->look.installs,
		.repeats_start = q->state.started_at_ns >
					 atomic_load(&f->closed_wall_ns) &&
				 text_list_has(&f->used_at_start, address),
		.was_refused = text_list_has(&f->refused, address),
		.is_over = !c->is_new && c->protocol == FENCE_TCP &&
			   !text_list_has(&q->look.peers, c->to),
		.is_unjudged = inquiry_is_unjudged(q)};
	text_list_release(&machine);
	text_list_release(&all);
	return known;
}

/* ---- the end of the run ---- */

/* What the settings of the service name, and is not decided. */
static void inquiry_list_named(const struct fence_inquiry *q, struct text_list *out)
{
	const struct fence *f = q->fence;

	for (const struct outside_address *a = f->named.items;
	     a < f->named.items + f->named.len && out->len < NAMES_LOOKED_UP_MAX; a++) {
		char *address = outside_address_text(a->host, a->port);

		if (str_is(a->service, q->service) &&
		    !text_list_has(&f->plan->blocked_outside, address) &&
		    !text_list_has(&f->plan->blocked_outside, a->host))
			text_list_add_once(out, address);
		free(address);
	}
}

static void names_add_address(void *arg, const struct store_address *a)
{
	struct text_list *names = arg;
	char *address = outside_address_text(a->host, a->port);

	if (names->len < NAMES_LOOKED_UP_MAX && strchr(a->host, '.'))
		text_list_add_once(names, address);
	free(address);
}

/* Also the links in its mounted sources, since a name says more than an address. */
static void inquiry_list_mentioned(const struct fence_inquiry *q, struct text_list *out)
{
	const struct compose *c = q->fence->cluster->compose;
	const struct service *s = c ? compose_service(c, q->service) : NULL;
	char *text = s ? service_config_text(s) : xstrdup("");

	store_addresses_scan(text, NULL, names_add_address, out);
	free(text);
}

static void fence_add_other_names(struct strbuf *out, const struct text_list *names,
				  const char *except)
{
	size_t n = 0;

	for (size_t i = 0; i < names->len && n < OTHER_NAMES_MAX; i++)
		if (!str_is(except, names->items[i]))
			strbuf_addf(out, "%s%s", n++ ? "," : ". Its settings also name ",
				    names->items[i]);
}

static int inquiry_end_run(struct fence_inquiry *q, const char *address, struct err *e)
{
	struct text_list named = {0}, names = {0};
	struct strbuf others = STRBUF_INIT;
	const char *name;

	inquiry_list_named(q, &named);
	text_list_copy(&names, &named);
	inquiry_list_mentioned(q, &names);
	if (names.len)
		fence_look_into(q->fence, q->sender, q->connection->port, &names,
				&q->look);
	name = fence_look_find(&q->fence->resolved, &names, q->connection);
	fence_add_other_names(&others, &named, name);
	if (!name)
		name = address;
	secret_add_public(name);
	(void)err_set(
		e, CODE_OUTSIDE_BLOCKED,
		"service '%s' connects to %s, which is outside the project and was blocked: point it at a mock, "
		"or add '--block-outside %s' if it works without, or '--allow-outside %s' to send test traffic there%s",
		q->service, name, name, name, strbuf_text(&others));
	strbuf_release(&others);
	text_list_release(&named);
	text_list_release(&names);
	return -1;
}

/* ---- the decision ---- */

static int inquiry_carry_out(struct fence_inquiry *q, enum fence_decision decision,
			     const char *address, struct err *e)
{
	const struct fence_connection *c = q->connection;
	struct fence *f = q->fence;

	log_info("fence", "%s to %s is %s", q->sender->name, address,
		 decision < FENCE_FORGET ? "let through" : "blocked");
	switch (decision) {
	case FENCE_PASS: return fence_send(f, fence_pass_command(f->table, c, 0), e);
	case FENCE_PASS_INSTALLER:
		return fence_send(f, fence_pass_command(f->table, c, PASS_INSTALLER_S),
				  e);
	case FENCE_PASS_START:
		return fence_send(f, fence_pass_command(f->table, c, PASS_START_S), e);
	case FENCE_REFUSE:
		text_list_add_once(&f->refused, address);
		return fence_send(f, fence_refuse_command(f->table, c), e);
	case FENCE_END_RUN: return inquiry_end_run(q, address, e);
	case FENCE_FORGET: break;
	}
	return 0;
}

int fence_judge(struct fence *f, const struct fence_connection *c, struct err *e)
{
	struct fence_inquiry q = {.fence = f, .connection = c};
	char *address = outside_address_text(c->to, c->port);
	int rc = inquiry_list_containers(&q, e);

	if (rc == 0 && q.sender) {
		struct fence_case known = {.is_of_guest = true};

		if (q.service)
			known = inquiry_look(&q, address);
		/* A look may fail, or get other addresses of a name than the service did. */
		if (fence_decide(&known) == FENCE_END_RUN)
			known = inquiry_look(&q, address);
		rc = inquiry_carry_out(&q, fence_decide(&known), address, e);
	}
	inquiry_release(&q);
	free(address);
	return rc;
}

/* ---- before it closes ---- */

static void fence_add_allowed(const struct fence *f, const struct fence_look *look,
			      struct text_list *commands)
{
	const struct text_list *allowed = &f->plan->allowed_outside;

	for (size_t i = 0; i < allowed->len; i++) {
		int port;
		char *host = outside_address_split(allowed->items[i], &port);

		for (const struct text_pair *n = look->names;
		     n < look->names + look->n_names; n++) {
			char *command = fence_allow_command(f->table, n->key, port);

			if (strcmp(n->value, host) == 0)
				text_list_add_once(commands, command);
			free(command);
		}
		free(host);
	}
}

/* A blocked name may have the address of an allowed one, so then each connection is decided by itself. */
int fence_allow_named(struct fence *f, struct err *e)
{
	struct fence_inquiry q = {.fence = f};
	struct text_list commands = {0};
	int rc;

	if (!f->plan->allowed_outside.len || f->plan->blocked_outside.len)
		return 0;
	rc = inquiry_list_containers(&q, e);
	for (const struct container_item *c = q.containers.items;
	     c < q.containers.items + q.containers.len; c++) {
		const char *service = fence_service_of(f, c);

		if (service && !topology_by_name(&f->cluster->base.topology, service))
			fence_look_into(f, c, 1, &f->plan->allowed_outside, &q.look);
	}
	fence_add_allowed(f, &f->resolved, &commands);
	for (size_t i = 0; rc == 0 && i < commands.len; i++)
		rc = fence_send(f, xstrdup(commands.items[i]), e);
	text_list_release(&commands);
	inquiry_release(&q);
	return rc;
}
