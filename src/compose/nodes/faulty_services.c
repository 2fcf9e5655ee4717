#include "compose/nodes/faulty_services.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/settings.h"
#include "model/kafka/image_maker.h"

/* It only holds settings for the nodes, which take them by an anchor or by `extends`. */
static bool service_is_template(const struct service *s)
{
	struct settings all = {0};
	bool has_identity;

	settings_read(s, &all, NULL);
	has_identity = settings_find(&all, "node.id") ||
		       settings_find(&all, "broker.id") ||
		       settings_find(&all, "advertised.listeners") || s->own_name ||
		       ynode_get(s->map, "hostname") || ynode_get(s->map, "ports");
	settings_release(&all);
	return str_starts(s->name, "x-") || !has_identity;
}

/* A service that starts Kafka's image as it is may be a node whose settings could not be read. */
static bool service_may_be_faulty(const struct service *s, enum code code)
{
	if (s->is_kafka || code == CODE_KAFKA_NO_NODE)
		return code == CODE_KAFKA_NODE_ID && service_is_template(s);
	return !image_maker_of(s->spec.image) || service_has_command(s) ||
	       str_starts(s->name, "x-");
}

static void faulty_service_add(struct pair_list *out, const char *name,
			       const struct diag *error)
{
	char *cause = error->path && error->line
			      ? xasprintf("%s:%zu: %s", path_last(error->path),
					  error->line, error->message)
			      : xstrdup(error->message);

	pair_list_set(out, name, cause);
	free(cause);
}

/* The containers of all services count together. */
static bool error_is_of_file(const struct compose *c, const struct diag *error)
{
	const struct service *s = compose_service(c, error->subject);

	return error->code == CODE_TOO_LARGE && s && s->replicas > 1;
}

bool faulty_services_find(struct compose *c, const struct diags *d, struct pair_list *out)
{
	size_t before = out->len;
	bool is_all = true;

	for (size_t i = 0; is_all && i < d->len; i++) {
		const struct diag *error = &d->list[i];
		const struct service *s;
		const char *name = error->subject;

		if (error->kind != DIAG_ERROR)
			continue;
		s = name ? compose_service(c, name) : NULL;
		/* Without the old broker's service, nothing would listen at its addresses. */
		is_all = name && !error_is_of_file(c, error) &&
			 !replacement_has(&c->topology.replacement, REPLACED_BROKER,
					  name) &&
			 (!s || service_may_be_faulty(s, error->code));
		if (is_all && !pair_list_get(out, name))
			faulty_service_add(out, name, error);
	}
	return is_all && out->len > before;
}
