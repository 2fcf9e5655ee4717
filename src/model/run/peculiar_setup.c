#include "model/run/peculiar_setup.h"

#include "base/mem.h"

#include <inttypes.h>

/* Brokers follow the quorum with the same timeouts, and whose minimum ISR counts depends on Kafka's features. */
static bool setting_serves_both_roles(enum setting_id id)
{
	return id == SETTING_MIN_ISR || id == SETTING_QUORUM_FETCH_TIMEOUT ||
	       id == SETTING_QUORUM_ELECTION_TIMEOUT ||
	       id == SETTING_CONNECTION_SETUP_TIMEOUT;
}

static bool role_keeps_default(const struct effective_settings *s,
			       const struct topology *t, enum setting_id id,
			       enum setting_source source)
{
	bool has_role = false;

	for (size_t i = 0; i < t->len; i++) {
		struct setting_value v = node_setting_at(s, t->nodes[i].id, id, AT_START);

		if (!(t->nodes[i].roles & kafka_setting_rows[id].role))
			continue;
		if (v.source != source || v.value != kafka_setting_default(id))
			return false;
		has_role = true;
	}
	return has_role;
}

char *setting_on_wrong_role(const struct effective_settings *s, const struct topology *t,
			    enum setting_id id, enum setting_source source,
			    struct ids *nodes)
{
	const struct kafka_setting_row *row = &kafka_setting_rows[id];
	struct setting_value first = {0};

	if (setting_serves_both_roles(id) || !role_keeps_default(s, t, id, source))
		return NULL;
	for (size_t i = 0; i < t->len; i++) {
		struct setting_value v = node_setting_at(s, t->nodes[i].id, id, AT_START);

		if (!v.source || v.value == kafka_setting_default(id) ||
		    (first.source && v.value != first.value))
			continue;
		first = v;
		ids_add(nodes, t->nodes[i].id);
	}
	if (!first.source)
		return NULL;
	if (row->unit)
		return xasprintf("%s=%" PRId64, row->key, first.value / row->unit);
	return xasprintf("%s=%s", row->key, first.value ? "true" : "false");
}
