#include "compose/nodes/compose_settings.h"

#include "base/mem.h"
#include "compose/nodes/container_habits.h"
#include "compose/service.h"

/* Of the first setting that a node has with a value that cannot be read; nullptr: none. */
static const char *topology_invalid_key(const struct topology *t)
{
	for (size_t i = 0; i < t->len; i++)
		for (enum setting_id id = 0; id < SETTINGS_WITH_KEY; id++) {
			const char *key = kafka_setting_rows[id].key;
			const char *text = params_text(&t->nodes[i].setup.settings, key,
						       nullptr);

			if (text && !kafka_setting_parse(id, text, SOURCE_COMPOSE).source)
				return key;
		}
	return nullptr;
}

void compose_settings_read(struct compose_settings *out, const struct compose *c,
			   const struct topology *t)
{
	SCOPED(effective_settings_release) struct effective_settings all = {};

	effective_settings_add_image(&all, t);
	effective_settings_add_setups(&all, t);
	*out = (struct compose_settings){failover_settings_from(&all),
					 topology_node_traits(t)};
	for (size_t i = 0; c && i < t->len; i++) {
		const struct service *s = compose_service(c, t->nodes[i].name);

		out->traits[i].ignores_sigterm = s && service_starts_without_exec(s);
	}
	out->failover.from = nullptr;
	out->failover.invalid_key = topology_invalid_key(t);
}

void compose_settings_release(struct compose_settings *s)
{
	free(s->traits);
	*s = (struct compose_settings){0};
}
