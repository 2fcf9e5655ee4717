#include "predict/input/compose_settings.h"

#include "base/mem.h"
#include "compose/service.h"
#include "nodes/settings.h"

#include <string.h>

static int64_t service_grace_ns(const struct service *s)
{
	return s->spec.has_stop_timeout ? s->spec.stop_timeout_s * NS_PER_S
					: 10 * NS_PER_S;
}

/* Nodes mostly have the same settings; of different ones, those of the last node count. Returns the rack, as the service
 * sets it or as its host has it. Caller frees; NULL: none. */
static char *service_read_settings(const struct service *s, const struct host *host,
				   struct failover_settings *out)
{
	struct diags ignored = DIAGS_INIT; /* reported when the file was checked */
	struct settings all = {0};
	const char *rack;
	char *copy;

	settings_read(s, &all, &ignored);
	for (size_t i = 0; i < all.len; i++)
		if (all.items[i].value)
			(void)failover_settings_set(out, all.items[i].key,
						    all.items[i].value);
	rack = settings_get(&all, "broker.rack", NULL);
	if (!rack && host)
		rack = host->rack;
	copy = rack ? xstrdup(rack) : NULL;
	settings_release(&all);
	diags_release(&ignored);
	return copy;
}

void compose_settings_read(struct compose_settings *out, const struct compose *c,
			   const struct topology *t)
{
	struct text_list racks = {0};

	*out = (struct compose_settings){
		.failover = failover_settings_of(kafka_series_of(t->image)),
		.traits = xcalloc(t->len + 1, sizeof(*out->traits))};
	for (size_t i = 0; i < t->len; i++) {
		const struct service *s = c ? compose_service(c, t->nodes[i].name) : NULL;
		struct node_traits *to = &out->traits[i];
		char *rack;

		to->grace_ns = 10 * NS_PER_S;
		if (!s)
			continue;
		to->grace_ns = service_grace_ns(s);
		rack = service_read_settings(s, topology_host(t, &t->nodes[i]),
					     &out->failover);
		if (rack && !text_list_has(&racks, rack))
			text_list_add(&racks, rack);
		for (size_t k = 0; rack && k < racks.len; k++)
			if (strcmp(racks.items[k], rack) == 0)
				to->rack = (int)k + 1;
		free(rack);
	}
	text_list_release(&racks);
}

void compose_settings_release(struct compose_settings *s)
{
	free(s->traits);
	*s = (struct compose_settings){0};
}
