#include "cli/open/program_addresses.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/port_reservation.h"
#include "model/run/bootstrap_failure.h"

enum { HOSTS_FILE_BYTES = 1024 * 1024 };

/* Another service counts, because it may be a proxy. A controller's listener serves no client. */
static bool compose_serves_at(const struct compose *c, int port)
{
	for (const struct service *s = c->services; s < c->services + c->n_services;
	     s++) {
		const struct node *n = topology_by_name(&c->topology, s->name);

		for (size_t k = 0; k < s->spec.n_ports; k++)
			if (s->spec.ports[k].host_port == port &&
			    (!n ||
			     (n->roles & ROLE_BROKER &&
			      s->spec.ports[k].container_port != n->listens.controller)))
				return true;
	}
	return topology_may_serve_at(&c->topology,
				     &(struct bootstrap_server){"localhost", port});
}

/* Some users give the names of their services the address of this machine. */
static bool hosts_file_names(const char *host)
{
	struct strbuf text = STRBUF_INIT;
	char *rest = NULL;
	bool does = false;

	(void)file_read("/etc/hosts", HOSTS_FILE_BYTES, &text, &(struct err){0});
	for (const char *word = text.len ? strtok_r(text.buf, " \t\n", &rest) : NULL;
	     word; word = strtok_r(NULL, " \t\n", &rest))
		does |= strcmp(word, host) == 0;
	strbuf_release(&text);
	return does;
}

static bool compose_is_reached_at(const struct compose *c,
				  const struct bootstrap_server *s)
{
	return server_is_local(s) || hosts_file_names(s->host)
		       ? compose_serves_at(c, s->port)
		       : topology_may_serve_at(&c->topology, s);
}

/* A port of unknown use is taken for Kafka's if no other server has it. The caller releases the list. */
static struct server_list script_servers_of(const struct compose *c,
					    const struct script_source *s)
{
	struct server_list all = {0};

	for (size_t i = 0; i < s->servers.len; i++)
		server_list_find(s->servers.items[i], &all);
	for (size_t i = 0; i < s->other_ports.len; i++) {
		int port = s->other_ports.id[i];

		if (!compose_serves_at(c, port) && !port_has_listener((uint16_t)port))
			*GROW(all.items, all.len) = (struct bootstrap_server){"localhost",
									      port};
	}
	return all;
}

static size_t servers_reached(const struct compose *c, const struct server_list *l)
{
	size_t n = 0;

	for (size_t i = 0; i < l->len; i++)
		n += compose_is_reached_at(c, &l->items[i]);
	return n;
}

/* With a variable, the addresses in a script are only defaults. */
void program_choose_variables(const struct compose *c, const char *command,
			      struct script_source *s)
{
	struct text_list read = s->variables;
	struct server_list named = c ? script_servers_of(c, s) : (struct server_list){0};

	s->variables = (struct text_list){0};
	for (size_t i = 0; c && !servers_reached(c, &named) && i < read.len; i++)
		if (!environment_get(read.items[i]) && !strstr(command, read.items[i]) &&
		    !str_starts(read.items[i], "KCHAOS_"))
			text_list_add(&s->variables, read.items[i]);
	if (s->variables.len) {
		text_list_release(&s->servers);
		ids_release(&s->other_ports);
	}
	server_list_release(&named);
	text_list_release(&read);
}

/* A script that reaches the cluster as it is gets no port that is in use. */
static bool server_is_wanted(const struct compose *c, const struct server_list *all,
			     const struct bootstrap_server *s)
{
	return server_is_local(s) &&
	       (!servers_reached(c, all) || compose_serves_at(c, s->port) ||
		!port_has_listener((uint16_t)s->port));
}

/* The ports for the brokers; none: they keep theirs. Each script gets its first port before any gets its second. */
static struct ids ports_for_brokers(const struct compose *c,
				    const struct server_list *named, size_t n)
{
	size_t brokers = topology_brokers(&c->topology), most = 0;
	struct ids ports = {0};
	bool is_new = false;

	for (size_t i = 0; i < n; i++)
		most = named[i].len > most ? named[i].len : most;
	for (size_t k = 0; k < most; k++)
		for (size_t i = 0; i < n && ports.len < brokers; i++)
			if (k < named[i].len &&
			    server_is_wanted(c, &named[i], &named[i].items[k]))
				ids_add_once(&ports, named[i].items[k].port);
	for (size_t i = 0; i < ports.len; i++)
		is_new |= !compose_serves_at(c, ports.id[i]);
	if (!is_new)
		ports.len = 0;
	return ports;
}

/* "localhost:9092,localhost:9093". Caller frees. */
static char *brokers_addresses(const struct compose *c, const struct ids *taken)
{
	struct strbuf text = STRBUF_INIT;

	for (size_t i = 0; i < taken->len; i++)
		strbuf_addf(&text, "%slocalhost:%d", i ? "," : "", taken->id[i]);
	return taken->len ? strbuf_detach(&text) : topology_bootstrap(&c->topology);
}

static void program_report_missed(const struct compose *c, const char *file,
				  const struct server_list *named,
				  const struct ids *taken, struct diags *d)
{
	struct server_list missed = {0};
	char *text, *brokers;
	bool has_local = false;

	for (size_t i = 0; i < named->len; i++)
		has_local |= server_is_local(&named->items[i]);
	/* Beside addresses of this machine, the others are for running it elsewhere. */
	for (const struct bootstrap_server *s = named->items;
	     s && s < named->items + named->len; s++)
		if (server_is_local(s) == has_local &&
		    !(taken->len && has_local ? ids_has(taken, s->port)
					      : compose_is_reached_at(c, s)))
			*GROW(missed.items, missed.len) = *s;
	if (!missed.len)
		return;
	text = server_list_text(&missed);
	brokers = brokers_addresses(c, taken);
	diags_report(
		d, CODE_PROGRAM_ADDRESS, NULL,
		"%.60s names %.200s, where this machine reaches no broker of '%s'; write %s%sthe value of $KCHAOS_BOOTSTRAP there",
		script_names_workload(file) ? file : "a program", text,
		c->doc.source.path, brokers, *brokers ? " or " : "");
	free(brokers);
	free(text);
	server_list_release(&missed);
}

/* The shipped Compose files have a variable for each broker's port. */
void program_add_ports(const struct plan *plan, const struct compose *c,
		       const struct script_source *all, size_t n, struct strbuf *out,
		       struct diags *d)
{
	struct server_list *named = xcalloc(n, sizeof(*named));
	struct ids taken = {0};

	for (size_t i = 0; i < n; i++)
		named[i] = script_servers_of(c, &all[i]);
	if (strstr(c->doc.source.text, "${KAFKA1_PORT") &&
	    !params_get(&plan->variables, "KAFKA1_PORT"))
		taken = ports_for_brokers(c, named, n);
	for (size_t i = 0; i < taken.len; i++)
		strbuf_addf(out, "%sKAFKA%zu_PORT: %d", i ? ", " : "  variables: {",
			    i + 1, taken.id[i]);
	if (taken.len)
		strbuf_addstr(out, "}    # as in your programs\n");
	for (size_t i = 0; i < n; i++) {
		program_report_missed(c, all[i].file, &named[i], &taken, d);
		server_list_release(&named[i]);
	}
	ids_release(&taken);
	free(named);
}
