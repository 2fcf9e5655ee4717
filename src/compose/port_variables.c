#include "compose/port_variables.h"

#include "base/ids.h"
#include "base/mem.h"
#include "base/yaml/interpolate.h"
#include "compose/port_reservation.h"
#include "compose/values.h"

const char *port_host_part(const char *text, size_t *out_len)
{
	const char *begin = text, *part = NULL;
	size_t depth = 0;

	/* Ends at the last colon outside braces and brackets, begins behind the one before. */
	for (const char *p = text; *p; p++) {
		if (strchr("{[", *p))
			depth++;
		else if (strchr("}]", *p) && depth > 0)
			depth--;
		else if (*p == ':' && depth == 0) {
			part = begin;
			*out_len = (size_t)(p - begin);
			begin = p + 1;
		}
	}
	return part && *out_len > 0 ? part : NULL;
}

/* The variables in a text, while it is interpolated. */
struct variables_seen {
	char *first;
	size_t len;
	const char *value; /* of each */
};

static const char *variables_seen_add(void *arg, const char *name)
{
	struct variables_seen *seen = arg;

	if (seen->len++ == 0)
		seen->first = xstrdup(name);
	return seen->value;
}

/* Interpolates it twice: with a value that nothing else has, then without one, which gives the default. */
char *port_variable(const char *text, size_t len, uint16_t *out_default)
{
	struct variables_seen with = {.value = "\x01"}, without = {0};
	struct strbuf all = STRBUF_INIT, otherwise = STRBUF_INIT;
	char *copy = xstrndup(text, len);
	int64_t port = 0;

	*out_default = 0;
	if (yaml_interpolate_text(copy, variables_seen_add, &with, NULL, &all, NULL) <
		    0 ||
	    strcmp(strbuf_text(&all), with.value) != 0) {
		free(with.first);
		with.first = NULL;
	} else if (yaml_interpolate_text(copy, variables_seen_add, &without, NULL,
					 &otherwise, NULL) == 0 &&
		   without.len == 1 &&
		   value_int(strbuf_text(&otherwise), 1, UINT16_MAX, &port)) {
		*out_default = (uint16_t)port;
	}
	free(without.first);
	free(copy);
	strbuf_release(&all);
	strbuf_release(&otherwise);
	return with.first;
}

/* A variable that is empty counts as not set. */
static bool port_variable_is_set(const struct compose *c, const char *name)
{
	const char *value = compose_variable(c, name);

	return value && *value;
}

/* `given` gets the ports of the variables that are set. With `may_choose`, the others get one that is not among them. */
struct port_choice {
	struct ids given;
	bool may_choose;
};

static void port_variable_reserve(struct compose *c, const struct ynode *at,
				  const char *part, size_t len, struct port_choice *how,
				  struct diags *d)
{
	uint16_t wanted;
	char *name = port_variable(part, len, &wanted);
	int64_t port;

	if (name && port_variable_is_set(c, name)) {
		if (value_int(compose_variable(c, name), 1, UINT16_MAX, &port))
			ids_add_once(&how->given, (int32_t)port);
	} else if (name && how->may_choose &&
		   port_reservations_choose(c->claims, name,
					    ids_has(&how->given, wanted) ? 0 : wanted) ==
			   0) {
		diags_report(d, CODE_NO_FREE_PORT, at,
			     "no port of this machine is free for '%s'", name);
	}
	free(name);
}

static void choose_for_port(struct compose *c, const struct ynode *port,
			    struct port_choice *how, struct diags *d)
{
	const struct ynode *published = ynode_get(port, "published");
	const char *part = NULL;
	size_t len = 0;

	if (ynode_is_scalar(port))
		part = port_host_part(port->text, &len);
	else if (published && ynode_is_scalar(published)) {
		part = published->text;
		len = strlen(part);
	}
	if (part)
		port_variable_reserve(c, published ? published : port, part, len, how, d);
}

static void choose_for_services(struct compose *c, const struct ynode *services,
				struct port_choice *how, struct diags *d)
{
	yaml_foreach (s, services) {
		const struct ynode *ports = ynode_get(s->value, "ports");

		yaml_foreach (port, ynode_is_list(ports) ? ports : NULL)
			choose_for_port(c, port->value, how, d);
	}
}

void port_variables_choose(struct compose *c, const struct ynode *root, struct diags *d)
{
	const struct ynode *services = ynode_get(root, "services");
	struct port_choice how = {0};

	if (!ynode_is_map(services))
		return;
	choose_for_services(c, services, &how, d);
	how.may_choose = true;
	choose_for_services(c, services, &how, d);
	ids_release(&how.given);
}
