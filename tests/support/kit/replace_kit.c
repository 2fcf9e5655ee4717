#include "replace_kit.h"

#include "base/mem.h"
#include "unit.h"

struct replace_plan kit_plan;
struct compose_opts kit_opts;

void replace_kit_open(void)
{
	compose_kit_open();
	kit_plan = (struct replace_plan){.nodes = 3};
	kit_opts = (struct compose_opts){.replace = &kit_plan};
}

void replace_kit_close(void)
{
	compose_kit_close();
	replace_plan_release(&kit_plan);
}

void replace_kit_load(const char *text)
{
	ck_assert_uint_eq(compose_kit_load(text, &kit_opts)->topology.len,
			  (size_t)kit_plan.nodes);
	ck_assert_uint_eq(diags.len, 0);
}

const struct service *service_named(const char *name)
{
	const struct service *s = compose_service(compose, name);

	ck_assert_msg(s, "no service %s", name);
	return s;
}

const char *variable_of(const char *name, const char *key)
{
	const char *value = service_env(service_named(name), key, NULL);

	return value ? value : "(unset)";
}

bool forwarder_does(const char *name, const char *line)
{
	char *whole = xasprintf("\n%s\n", line);
	bool found = strstr(service_named(name)->spec.entrypoint.items[2], whole) != NULL;

	free(whole);
	return found;
}

bool leads_from_host(const char *name, int host_port, int to)
{
	const struct container_spec *spec = &service_named(name)->spec;
	char line[40] = "none";

	for (size_t i = 0; i < spec->n_ports; i++)
		if (spec->ports[i].host_port == host_port)
			(void)snprintf(line, sizeof(line), "listen %d %d",
				       spec->ports[i].container_port, to);
	return forwarder_does(name, line);
}
