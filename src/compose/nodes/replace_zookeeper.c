/* replace_zookeeper.c - the ZooKeeper of the brokers that are replaced: it goes only if nothing else may use it. */
#include "compose/nodes/mentions.h"
#include "compose/nodes/replacing.h"

static bool brokers_name(const struct replacing *x, const struct surveyed *zookeeper)
{
	for (size_t i = 0; zookeeper->kind == OLD_ZOOKEEPER && i < x->n_brokers; i++)
		if (server_names(&x->brokers[i], "zookeeper.connect", zookeeper->service))
			return true;
	return false;
}

/* One that no broker names is another's, unless the brokers need one and the file has no other. */
static bool is_brokers_zookeeper(const struct replacing *x, const struct surveyed *it)
{
	bool is_unclear = false;

	if (it->kind != OLD_ZOOKEEPER)
		return false;
	survey_foreach (named, x->survey) {
		if (named->group == it->group && brokers_name(x, named))
			return true;
		is_unclear |= named->kind == OLD_ZOOKEEPER && named->group != it->group;
	}
	return !is_unclear && !replacement_has(x->done, REPLACED_OTHER_KAFKA, NULL) &&
	       (x->brokers[0].kind == OLD_WITH_ZOOKEEPER ||
		x->brokers[0].kind == OLD_UNKNOWN);
}

static void add_zookeeper_ports(const struct replacing *x, struct ids *out)
{
	ids_add_once(out, ZOOKEEPER_PORT);
	for (size_t i = 0; i < x->n_brokers; i++) {
		const char *at = settings_get(&x->brokers[i].settings,
					      "zookeeper.connect", NULL);

		while (at && (at = strchr(at, ':'))) {
			long port = strtol(++at, NULL, 10);

			if (port > 0 && port <= UINT16_MAX)
				ids_add_once(out, (int)port);
		}
	}
}

bool text_names_zookeeper(const struct replacing *x, const char *text)
{
	struct ids ports = {0};
	bool found = false, names_other = false;

	survey_foreach (it, x->survey) {
		if (!is_brokers_zookeeper(x, it)) {
			names_other |= it->kind == OLD_ZOOKEEPER &&
				       text_names_service(text, it->service, NULL);
			continue;
		}
		found |= text_names_service(text, it->service, NULL);
		add_zookeeper_ports(x, &ports);
		for (size_t i = 0; i < it->service->spec.n_ports; i++)
			ids_add_once(&ports, it->service->spec.ports[i].host_port);
	}
	/* Its port also counts behind another host, which may be this machine. */
	for (const char *at = text; !found && (at = strchr(at, ':')); at++) {
		long port = at[1] == ' ' ? 0 : strtol(at + 1, NULL, 10);

		found = port > 0 && port <= UINT16_MAX && ids_has(&ports, (int)port) &&
			!names_other;
	}
	ids_release(&ports);
	return found;
}

/* A service that only depends on it may have its address in the image. */
static bool may_use_zookeeper(const struct replacing *x, const struct surveyed *user)
{
	const char *name = user->service->name;

	if (user->service->is_off || user->kind == OLD_ZOOKEEPER ||
	    replacing_broker(x, name) || text_list_has(&x->removed, name) ||
	    text_list_has(&x->movable, name))
		return false;
	survey_foreach (it, x->survey)
		if (service_depends_on(user->service, it->service->name) &&
		    is_brokers_zookeeper(x, it))
			return true;
	return text_names_zookeeper(x, user->text);
}

void replace_decide_on_zookeeper(struct replacing *x)
{
	const char *user = NULL;

	survey_foreach (it, x->survey)
		if (!user && may_use_zookeeper(x, it))
			user = it->service->name;
	survey_foreach (it, x->survey) {
		const struct service *s = it->service;

		if (!is_brokers_zookeeper(x, it))
			continue;
		if (user) {
			replacement_add(x->done, REPLACED_ZOOKEEPER_KEPT, s->name, user,
					NULL);
			continue;
		}
		text_list_add(&x->removed, s->name);
		text_list_add_once(&x->zookeeper_names, s->name);
		text_list_add_once(&x->zookeeper_names, s->own_name);
		text_list_add_once(&x->zookeeper_names, s->spec.hostname);
		for (size_t i = 0; i < s->n_networks; i++)
			text_list_copy(&x->zookeeper_names, &s->networks[i].aliases);
	}
	if (x->zookeeper_names.len || x->brokers[0].kind == OLD_ALL_IN_ONE)
		add_zookeeper_ports(x, &x->zookeeper_ports);
}
