#include "compose/compose.h"

#include "base/mem.h"
#include "compose/port_reservation.h"
#include "compose/service.h"

static void resources_free(struct resource *list, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		FREE_TEXTS(list[i].key, list[i].name, list[i].driver, list[i].subnet,
			   list[i].address_driver);
		for (size_t k = 0; k < list[i].n_pools; k++) {
			free(list[i].pools[k].subnet);
			free(list[i].pools[k].gateway);
			free(list[i].pools[k].range);
			pair_list_release(&list[i].pools[k].taken);
		}
		free(list[i].pools);
		pair_list_release(&list[i].address_options);
		free(list[i].pinned);
		free(list[i].fixed_name);
		pair_list_release(&list[i].options);
		pair_list_release(&list[i].labels);
	}
	free(list);
}

static void file_objects_free(struct file_object *list, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		FREE_TEXTS(list[i].key, list[i].file, list[i].text, list[i].variable);
	}
	free(list);
}

void compose_forget_services(struct compose *c)
{
	for (size_t i = 0; i < c->n_services; i++)
		service_release(&c->services[i]);
	free(c->services);
	c->services = NULL;
	c->n_services = 0;
	for (size_t i = 0; i < c->n_volumes; i++)
		c->volumes[i].is_used = false;
	for (size_t i = 0; i < c->n_networks; i++)
		c->networks[i].is_used = false;
	text_list_release(&c->off);
	text_list_release(&c->without_replicas);
	pair_list_release(&c->left_out);
	pair_list_release(&c->missing_services);
	topology_release(&c->topology);
}

void compose_free(struct compose *c)
{
	if (!c)
		return;
	compose_forget_services(c);
	resources_free(c->networks, c->n_networks);
	resources_free(c->volumes, c->n_volumes);
	file_objects_free(c->file_objects, c->n_file_objects);
	port_reservations_free(c->claims);
	pair_list_release(&c->given);
	name_index_release(&c->dotenv_names);
	pair_list_release(&c->dotenv);
	for (size_t i = 0; i < c->n_files; i++) {
		yaml_release(c->files[i]);
		free(c->files[i]);
	}
	free(c->files);
	text_list_release(&c->merged);
	yaml_release(&c->doc);
	FREE_TEXTS(c->path, c->file, c->dir, c->project, c->own_project);
	free(c);
}

const char *compose_project(const struct compose *c)
{
	return c->project;
}

const struct topology *compose_topology(const struct compose *c)
{
	return &c->topology;
}

static bool service_has_fixed_port(const struct compose *c, const struct service *s)
{
	for (size_t i = 0; i < s->spec.n_ports; i++)
		if (s->spec.ports[i].is_published && s->spec.ports[i].host_port &&
		    !port_reservations_has(c->claims, s->spec.ports[i].host_port))
			return true;
	return service_is_on_host(s);
}

bool compose_has_fixed_address(const struct compose *c)
{
	for (size_t i = 0; i < c->n_networks; i++)
		if (c->networks[i].is_used &&
		    (c->networks[i].is_external || c->networks[i].n_pools))
			return true;
	for (size_t i = 0; i < c->n_services; i++)
		if (!c->services[i].left_out &&
		    service_has_fixed_port(c, &c->services[i]))
			return true;
	return false;
}

void compose_paths(const struct compose *c, struct text_list *out)
{
	text_list_add(out, c->file);
	for (size_t i = 0; i < c->n_files; i++) {
		const char *path = c->files[i]->source.path;

		text_list_add_once(out, path);
	}
}
