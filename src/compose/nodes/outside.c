#include "compose/nodes/outside.h"

#include <strings.h>

#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "base/utf8.h"
#include "base/word_list.h"
#include "compose/nodes/mentions.h"
#include "compose/nodes/replacing.h"
#include "compose/nodes/store_addresses.h"
#include "compose/port_reservation.h"
#include "model/plan/program.h"

enum { ADDRESSES_OF_CLIENT_MAX = 32 };

#define MACHINE_NAMES \
	"host-gateway host.docker.internal gateway.docker.internal host.containers.internal docker.for.mac.localhost docker.for.mac.host.internal docker.for.win.localhost 172.17.0.1"

struct outside_search {
	const struct compose *compose;
	const struct plan *plan;
	const struct outside_machine *machine;
	struct outside_list *out;
	/* The first client on this machine, and the first that may have a broker's address built in; or NULL. */
	char *local_client, *local_kafka_client;
	/* The commands and scripts of those clients. */
	struct strbuf local_text;
};

/* How much of a text is taken for addresses. */
enum outside_source {
	/* It was written for this client, so each address counts. */
	SOURCE_SETTING,
	/* Inherited variables and set-up commands have links and downloads, too. */
	SOURCE_MIXED,
	/* So have mounted files, and also defaults and examples that lead nowhere. */
	SOURCE_FILE,
};

struct outside_client {
	struct outside_search *search;
	const struct service *service; /* NULL: a program of this machine */
	char *title;
	enum outside_source source;
	struct text_list reported;
};

void outside_list_release(struct outside_list *l)
{
	for (size_t i = 0; i < l->len; i++)
		FREE_TEXTS(l->items[i].host, l->items[i].service, l->items[i].sentence);
	free(l->items);
	*l = (struct outside_list){0};
}

char *outside_address_text(const char *host, int port)
{
	if (!port)
		return xstrdup(host);
	return xasprintf(strchr(host, ':') ? "[%s]:%d" : "%s:%d", host, port);
}

char *outside_address_split(const char *text, int *out_port)
{
	const char *colon = strrchr(text, ':');
	size_t bracket = *text == '[';
	int64_t port = 0;

	*out_port = 0;
	if (!colon || (bracket ? colon[-1] != ']' : colon != strchr(text, ':')) ||
	    !str_to_int(colon + 1, &port) || port < 1 || port > UINT16_MAX)
		return xstrndup(text + bracket, strcspn(text + bracket, "]"));
	*out_port = (int)port;
	return xstrndup(text + bracket, (size_t)(colon - text) - 2 * bracket);
}

static bool outside_is_allowed(const struct plan *plan, const char *host, int port)
{
	bool is = false;

	for (size_t i = 0; !is && i < plan->allowed_outside.len; i++) {
		int its_port;
		char *its_host = outside_address_split(plan->allowed_outside.items[i],
						       &its_port);

		is = strcasecmp(its_host, host) == 0 &&
		     (!its_port || !port || its_port == port);
		free(its_host);
	}
	return is;
}

/* Takes the sentence. */
static void outside_add(const struct outside_search *x, const char *host, int port,
			const struct service *service, enum outside_reach reach,
			char *sentence)
{
	char *address = outside_address_text(host, port);
	struct strbuf shown = STRBUF_INIT;

	secret_add_public(host);
	secret_add_public(address);
	utf8_add_escaped(&shown, sentence, SIZE_MAX);
	if (!outside_is_allowed(x->plan, host, port))
		*GROW(x->out->items, x->out->len) = (struct outside_address){
			.host = xstrdup(host),
			.port = port,
			.service = service ? xstrdup(service->name) : NULL,
			.sentence = xstrdup(strbuf_text(&shown)),
			.reach = reach};
	strbuf_release(&shown);
	FREE_TEXTS(address, sentence);
}

/* ---- what belongs to the project ---- */

static bool outside_is_broker(const struct compose *c, const struct service *s)
{
	return s->is_kafka ||
	       replacement_has(&c->topology.replacement, REPLACED_BROKER, s->name);
}

/* By its image; NULL: it is no database. */
static const struct store *outside_database_kind(const struct service *s)
{
	const struct store *kind = s->spec.image ? store_kind_of_name(s->spec.image)
						 : NULL;

	return kind && kind->port && kind->port != USUAL_KAFKA_PORT ? kind : NULL;
}

/* A database in the host's network publishes nothing: it has its usual port, or one that its settings have. */
static bool outside_database_listens(const struct service *s, int port)
{
	const struct store *kind = outside_database_kind(s);
	char number[16], *text;
	bool does;

	if (!kind || !service_is_on_host(s))
		return false;
	(void)snprintf(number, sizeof(number), "%d", port);
	text = service_config_text(s);
	does = !port || kind->port == port || text_names_host(text, number, NULL);
	free(text);
	return does;
}

/* Port 0: that of any database. */
static bool outside_port_is_own(const struct outside_search *x, int port)
{
	const struct compose *c = x->compose;

	for (const struct service *s = c->services; s < c->services + c->n_services;
	     s++) {
		if (s->left_out)
			continue;
		for (size_t i = 0; i < s->spec.n_ports; i++) {
			uint16_t own = s->spec.ports[i].host_port;
			const struct store *kind = store_kind_of_port(own);

			if (port ? own == port : kind && kind->port != USUAL_KAFKA_PORT)
				return true;
			if (port && x->machine->has_project_up &&
			    port_reservations_missed(c->claims, own) == port)
				return true;
		}
		if (outside_database_listens(s, port))
			return true;
	}
	return false;
}

/* Docker also resolves "NAME.NETWORK" and "NAME.DOMAINNAME". */
static bool outside_name_fits(const struct compose *c, const struct service *s,
			      const char *name, const char *host)
{
	size_t n = strlen(name);

	if (strncasecmp(host, name, n) != 0)
		return false;
	if (host[n] != '.')
		return !host[n];
	for (size_t i = 0; i < c->n_networks; i++)
		if (c->networks[i].name &&
		    strcasecmp(host + n + 1, c->networks[i].name) == 0)
			return true;
	return s->spec.domainname && strcasecmp(host + n + 1, s->spec.domainname) == 0;
}

static bool outside_is_link(const struct service *client, const struct service *server,
			    const char *host)
{
	char *link = xasprintf(
		"%s:%s", server->container ? server->container : server->name, host);
	bool is = text_list_has(&client->links, link);

	free(link);
	return is;
}

static bool outside_host_is_own(const struct outside_client *k, const char *host)
{
	const struct compose *c = k->search->compose;
	bool is = text_list_has(&c->off, host) ||
		  text_list_has(&c->without_replicas, host) ||
		  pair_list_get(&c->left_out, host) ||
		  replacement_has(&c->topology.replacement, REPLACED_REMOVED, host);

	for (size_t i = 0; !is && i < c->n_services; i++) {
		const struct service *s = &c->services[i];
		struct text_list names = {0};

		service_names(s, &names);
		is = k->service && outside_is_link(k->service, s, host);
		for (size_t n = 0; !is && n < names.len; n++)
			is = outside_name_fits(c, s, names.items[n], host);
		text_list_release(&names);
	}
	return is;
}

static const char *outside_apply_extra_hosts(const struct service *s, const char *host)
{
	size_t n = strlen(host);

	for (size_t i = 0; s && i < s->spec.extra_hosts.len; i++) {
		const char *row = s->spec.extra_hosts.items[i];

		if (strncasecmp(row, host, n) == 0 && row[n] == ':')
			return row + n + 1;
	}
	return host;
}

static bool outside_has_neighbours(const struct compose *c, const struct service *s)
{
	for (size_t i = 0; i < s->n_networks; i++) {
		const struct resource *network = compose_network(c, s->networks[i].key);

		if (network && network->is_external)
			return true;
	}
	return s->external_links.len || service_is_on_host(s);
}

/* The fence is around the project's own bridges, on one host. */
static bool service_can_be_fenced(const struct compose *c, const struct service *s)
{
	const char *mode = s->spec.network_mode;

	if (c->topology.hosts.len || outside_has_neighbours(c, s))
		return false;
	for (const struct service *o = c->services;
	     mode && o < c->services + c->n_services; o++)
		if (o->wave < s->wave && str_starts(mode, "container:") &&
		    str_is(o->container, mode + strlen("container:")))
			return service_can_be_fenced(c, o);
	for (size_t i = 0; i < s->n_networks; i++) {
		const struct resource *network = compose_network(c, s->networks[i].key);

		if (network && network->driver && strcmp(network->driver, "bridge") != 0)
			return false;
	}
	return !mode || !strchr(mode, ':');
}

static bool address_is_outside(const struct outside_client *k,
			       const struct store_address *a)
{
	const struct compose *c = k->search->compose;
	const char *host = outside_apply_extra_hosts(k->service, a->host);
	int port = !a->port && a->kind ? a->kind->port : a->port;

	/* The ports of this machine may be those of the run's own programs. */
	if (!a->kind && (host_is_loopback(host) || word_list_has(MACHINE_NAMES, a->host)))
		return false;
	if (!a->kind && !a->takes_messages && k->source != SOURCE_SETTING)
		return false;
	if (word_list_has("0.0.0.0 ::", host))
		return false;
	if (host_is_loopback(host) && k->service && !service_is_on_host(k->service))
		return false;
	if (host_is_loopback(host) || word_list_has(MACHINE_NAMES, host))
		return !outside_port_is_own(k->search, port);
	if (outside_host_is_own(k, host) ||
	    topology_advertised_at(&c->topology, host, port))
		return false;
	if (strpbrk(host, ".:") || (k->service && outside_has_neighbours(c, k->service)))
		return true;
	return a->kind && k->source != SOURCE_FILE;
}

/* ---- what clients name ---- */

static const char *outside_kind_text(const struct store_address *a)
{
	if (!a->kind)
		return "server";
	return a->kind->port == USUAL_KAFKA_PORT ? "Kafka" : "database";
}

static void outside_judge_address(void *arg, const struct store_address *a)
{
	struct outside_client *k = arg;
	bool is_in_file = k->source == SOURCE_FILE;
	const char *place = is_in_file ? "a mounted file" : "its command";
	bool is_fenced;
	char *address, *setting;

	if (k->reported.len >= ADDRESSES_OF_CLIENT_MAX || !address_is_outside(k, a))
		return;
	is_fenced = k->service && service_can_be_fenced(k->search->compose, k->service);
	address = outside_address_text(a->host, a->port);
	setting = secret_mask(a->setting);
	if (!text_list_has(&k->reported, address))
		outside_add(
			k->search, a->host, a->port, k->service,
			is_fenced ? OUTSIDE_FENCED : OUTSIDE_OPEN,
			xasprintf("%s names a %s outside the project: %s, in %s%s",
				  k->title, outside_kind_text(a), address,
				  *setting ? setting : place,
				  *setting && is_in_file ? " of a mounted file" : ""));
	text_list_add_once(&k->reported, address);
	FREE_TEXTS(address, setting);
}

/* DB_HOST and DB_PORT are one address. `reader`: the text of a program that inherits them all, or NULL. */
static void outside_scan_variables(struct outside_client *k, const struct pair_list *all,
				   const char *reader)
{
	for (size_t i = 0; i < all->len; i++) {
		const struct text_pair *v = &all->items[i];
		const char *host = strstr(v->key, "HOST");
		char *key = xasprintf("%.*sPORT", host ? (int)(host - v->key) : 0,
				      v->key);
		const char *port = host ? pair_list_get(all, key) : NULL;
		char *text = xasprintf("%s port=%s", v->value, port ? port : "");

		k->source = !reader || text_names_host(reader, v->key, NULL)
				    ? SOURCE_SETTING
				    : SOURCE_MIXED;
		store_addresses_scan(port ? text : v->value, v->key,
				     outside_judge_address, k);
		FREE_TEXTS(key, text);
	}
}

static void outside_note_local_client(const struct outside_client *k, const char *command)
{
	struct outside_search *x = k->search;

	strbuf_addf(&x->local_text, "%s\n", command);
	if (!x->local_client)
		x->local_client = xstrdup(k->title);
	if (!x->local_kafka_client && !strstr(command, "KCHAOS_BOOTSTRAP"))
		x->local_kafka_client = xstrdup(k->title);
}

static void outside_scan_service(struct outside_search *x, const struct service *s)
{
	struct outside_client k = {
		.search = x, .service = s, .title = xasprintf("service '%s'", s->name)};
	struct service only_command = {
		.spec = {.entrypoint = s->spec.entrypoint, .cmd = s->spec.cmd}};
	struct service only_files = {
		.map = s->map,
		.spec = {.mounts = s->spec.mounts, .n_mounts = s->spec.n_mounts},
		.copies = s->copies,
		.n_copies = s->n_copies};
	char *command = service_config_text(&only_command);
	char *files = service_config_text(&only_files);
	struct pair_list variables = {0};

	for (size_t i = 0; i < s->n_env; i++)
		if (s->env[i].value)
			pair_list_set(&variables, s->env[i].key, s->env[i].value);
	outside_scan_variables(&k, &variables, NULL);
	store_addresses_scan(command, NULL, outside_judge_address, &k);
	k.source = SOURCE_FILE;
	store_addresses_scan(files, NULL, outside_judge_address, &k);
	if (service_is_on_host(s) && !outside_database_kind(s))
		outside_note_local_client(&k, command);
	pair_list_release(&variables);
	text_list_release(&k.reported);
	FREE_TEXTS(command, files, k.title);
}

/* Without the variables that kchaos or the command itself sets. */
static void outside_inherited(char *const *environment, const char *command,
			      struct pair_list *out)
{
	for (char *const *row = environment; row && *row; row++) {
		size_t n = strcspn(*row, "=");
		char *key = xstrndup(*row, n), *assignment = xasprintf(" %s=", key);

		if ((*row)[n] && !str_starts(key, "KCHAOS_") &&
		    !str_starts(command, assignment + 1) && !strstr(command, assignment))
			pair_list_set(out, key, *row + n + 1);
		FREE_TEXTS(key, assignment);
	}
}

/* A set-up command runs before the test traffic. */
static void outside_scan_program(struct outside_search *x, const struct workload_plan *w,
				 bool is_setup)
{
	struct outside_client k = {.search = x,
				   .title = xasprintf("program '%s'", w->name),
				   .source = is_setup ? SOURCE_MIXED : SOURCE_SETTING};
	const char *text = w->script_text ? w->script_text : w->target;
	struct pair_list variables = {0};

	store_addresses_scan(w->target, NULL, outside_judge_address, &k);
	outside_inherited(x->machine->environment, w->target, &variables);
	outside_scan_variables(&k, &variables, is_setup ? "" : text);
	outside_note_local_client(&k, text);
	pair_list_release(&variables);
	text_list_release(&k.reported);
	free(k.title);
}

/* ---- ports that something else has ---- */

/* A client that may use this port by default, or NULL. Ports that --nodes adds are no defaults. */
static const char *outside_port_client(const struct outside_search *x,
				       const struct service *s, const struct port_map *p)
{
	const struct topology *t = &x->compose->topology;
	const struct node *n = topology_by_name(t, s->name);

	if (n && (t->replacement.nodes || n->broker.port != p->host_port))
		return NULL;
	if (outside_is_broker(x->compose, s))
		return x->local_kafka_client;
	return !s->left_out && store_kind_of_port(p->container_port) ? x->local_client
								     : NULL;
}

/* A library goes to the usual port by itself. */
static enum outside_reach outside_port_reach(const struct outside_search *x, int port)
{
	const struct store *kind = store_kind_of_port(port);
	char number[16];

	(void)snprintf(number, sizeof(number), "%d", port);
	return (kind && kind->port == port) || strstr(strbuf_text(&x->local_text), number)
		       ? OUTSIDE_OPEN
		       : OUTSIDE_POSSIBLE;
}

static void outside_find_taken_ports(const struct outside_search *x)
{
	const struct compose *c = x->compose;
	bool has_named_9092 = false;

	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		for (size_t i = 0; i < s->spec.n_ports; i++) {
			const struct port_map *p = &s->spec.ports[i];
			int missed = port_reservations_missed(c->claims, p->host_port);
			const char *client = outside_port_client(x, s, p);

			if (!missed || !client || outside_port_is_own(x, missed))
				continue;
			has_named_9092 |= missed == USUAL_KAFKA_PORT;
			outside_add(
				x, "localhost", missed, NULL,
				outside_port_reach(x, missed),
				xasprintf(
					"localhost:%d is taken, so service '%s' gets port %d; if %s uses localhost:%d, it reaches a server outside the project",
					missed, s->name, p->host_port, client, missed));
		}
	if (x->machine->has_9092_taken && x->local_kafka_client && !has_named_9092 &&
	    !outside_port_is_own(x, USUAL_KAFKA_PORT))
		outside_add(
			x, "localhost", USUAL_KAFKA_PORT, NULL, OUTSIDE_OPEN,
			xasprintf(
				"localhost:9092 is taken; if %s uses it instead of $KCHAOS_BOOTSTRAP, it reaches a server outside the project",
				x->local_kafka_client));
}

void outside_find(const struct compose *c, const struct plan *plan,
		  const struct outside_machine *machine, struct outside_list *out)
{
	struct outside_search x = {
		.compose = c, .plan = plan, .machine = machine, .out = out};

	for (size_t i = 0; i < plan->n_programs; i++)
		if (!program_is_service(&plan->programs[i]))
			outside_scan_program(&x, &plan->programs[i], false);
	for (size_t i = 0; i < plan->n_workloads; i++)
		if (plan->workloads[i].kind == WORKLOAD_REQUEST &&
		    plan->workloads[i].ask == OPERATION_COMMAND)
			outside_scan_program(&x, &plan->workloads[i], false);
	for (size_t i = 0; i < plan->n_setup; i++)
		if (!plan->setup[i].service)
			outside_scan_program(
				&x,
				&(struct workload_plan){.name = (char[]){"setup"},
							.target = plan->setup[i].run},
				true);
	for (const struct service *s = c->services; s < c->services + c->n_services; s++)
		if (!s->left_out && !s->replica_of && !outside_is_broker(c, s))
			outside_scan_service(&x, s);
	outside_find_taken_ports(&x);
	strbuf_release(&x.local_text);
	FREE_TEXTS(x.local_client, x.local_kafka_client);
}

int outside_refuse(const struct outside_list *l, enum outside_reach widest, struct err *e)
{
	const struct outside_address *first = NULL;
	struct strbuf all = STRBUF_INIT;

	for (const struct outside_address *a = l->items; a < l->items + l->len; a++) {
		char *address = outside_address_text(a->host, a->port);

		if (a->reach <= widest &&
		    !text_names_host(strbuf_text(&all), address, NULL))
			strbuf_addf(&all, "%s%s", all.len ? "," : "", address);
		if (a->reach <= widest && !first)
			first = a;
		free(address);
	}
	if (first)
		(void)err_set(
			e, CODE_OUTSIDE_OPEN,
			"%s. kchaos cannot block that, so no test request was sent: change the address, or allow it with '--allow-outside %s'",
			first->sentence, strbuf_text(&all));
	strbuf_release(&all);
	return first ? -1 : 0;
}
