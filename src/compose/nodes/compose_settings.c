#include "compose/nodes/compose_settings.h"

#include "base/mem.h"
#include "base/str.h"
#include "compose/nodes/container_habits.h"
#include "compose/nodes/listeners.h"
#include "compose/nodes/log_dir_settings.h"
#include "compose/nodes/settings.h"
#include "compose/service.h"

#include <string.h>

static int64_t service_grace_ns(const struct service *s)
{
	return (s ? spec_stop_timeout_s(&s->spec) : DEFAULT_STOP_TIMEOUT_S) * NS_PER_S;
}

static struct settings service_read_settings(const struct service *s)
{
	struct diags ignored = DIAGS_INIT; /* reported when the file was checked */
	struct settings all = {0};

	settings_read(s, &all, &ignored);
	diags_release(&ignored);
	return all;
}

static void add_service_settings(struct effective_settings *s,
				 const struct service *service, const struct node *n)
{
	struct setting_change c = {.node = n->id, .roles = n->roles, .from_ns = AT_START};
	struct settings all = service_read_settings(service);

	for (c.id = 0; c.id < SETTINGS_WITH_KEY; c.id++) {
		const char *text = settings_get(&all, kafka_setting_rows[c.id].key, NULL);

		c.to = text ? kafka_setting_parse(c.id, text, SOURCE_COMPOSE)
			    : (struct setting_value){kafka_setting_default(c.id),
						     SOURCE_DEFAULT};
		effective_settings_add(s, c);
	}
	settings_release(&all);
}

void effective_settings_add_compose(struct effective_settings *s, const struct compose *c,
				    const struct topology *t)
{
	for (size_t i = 0; c && i < t->len; i++) {
		const struct service *service = compose_service(c, t->nodes[i].name);

		if (service)
			add_service_settings(s, service, &t->nodes[i]);
	}
}

/* The number of the rack that the service sets, or else its host has. 0: none. */
static int service_rack(const struct service *s, const struct host *host,
			struct text_list *racks)
{
	struct settings all = service_read_settings(s);
	const char *rack = settings_get(&all, "broker.rack", NULL);
	int number = 0;

	if (!rack && host)
		rack = host->rack;
	if (rack)
		text_list_add_once(racks, rack);
	for (size_t k = 0; rack && k < racks->len; k++)
		if (strcmp(racks->items[k], rack) == 0)
			number = (int)k + 1;
	settings_release(&all);
	return number;
}

static bool settings_name_initial_voter(const struct settings *all, int32_t id)
{
	const char *text = settings_get(all, "initial.controllers", NULL);
	struct voters voters = {0};
	bool is_named = false;

	if (text && initial_voters_parse(text, &voters))
		for (size_t i = 0; i < voters.len; i++)
			is_named |= voters.items[i].id == id;
	voters_release(&voters);
	return is_named;
}

/* 0: it is not set, or sets no limit. */
static int64_t settings_limit(const struct settings *all, const char *key)
{
	const char *text = settings_get(all, key, NULL);
	int64_t n = 0;

	return text && str_to_int(text, &n) && n > 0 ? n : 0;
}

static int64_t settings_retention_ms(const struct settings *all)
{
	static const struct {
		const char *key;
		int64_t ms;
	} units[] = {{"log.retention.ms", 1},
		     {"log.retention.minutes", 60000},
		     {"log.retention.hours", 3600000}};

	for (size_t i = 0; i < ARRAY_LEN(units); i++) {
		int64_t n = settings_limit(all, units[i].key);

		if (settings_get(all, units[i].key, NULL))
			return n <= INT32_MAX ? n * units[i].ms : 0;
	}
	return 0;
}

static void service_add_traits(const struct service *s, const struct topology *t,
			       const struct node *n, struct node_traits *to)
{
	struct settings all = service_read_settings(s);
	const char *policy = settings_get(&all, "log.cleanup.policy", NULL);

	to->may_lack_vote = t->quorum == QUORUM_DYNAMIC && (n->roles & ROLE_CONTROLLER) &&
			    topology_voters(t) > 1 &&
			    !settings_name_initial_voter(&all, n->id);
	to->keeps_logs_in_tmpfs = service_keeps_logs_in_tmpfs(s);
	to->compacts = policy && strstr(policy, "compact");
	to->limits_bytes = settings_limit(&all, "log.retention.bytes") > 0;
	to->retention_ms = settings_retention_ms(&all);
	settings_release(&all);
}

struct node_traits *compose_node_traits(const struct compose *c, const struct topology *t)
{
	struct node_traits *traits = xcalloc(t->len + 1, sizeof(*traits));
	struct text_list racks = {0};

	for (size_t i = 0; i < t->len; i++) {
		const struct service *s = c ? compose_service(c, t->nodes[i].name) : NULL;

		traits[i].grace_ns = service_grace_ns(s);
		if (!s)
			continue;
		service_add_traits(s, t, &t->nodes[i], &traits[i]);
		traits[i].rack = service_rack(s, topology_host(t, &t->nodes[i]), &racks);
	}
	text_list_release(&racks);
	return traits;
}

/* Of the first setting that a node has with a value that cannot be read; NULL: none. */
static const char *compose_invalid_key(const struct compose *c, const struct topology *t)
{
	const char *invalid = NULL;

	for (size_t i = 0; c && !invalid && i < t->len; i++) {
		const struct service *service = compose_service(c, t->nodes[i].name);
		struct settings all = service ? service_read_settings(service)
					      : (struct settings){0};

		for (enum setting_id id = 0; !invalid && id < SETTINGS_WITH_KEY; id++) {
			const char *text = settings_get(&all, kafka_setting_rows[id].key,
							NULL);

			if (text && !kafka_setting_parse(id, text, SOURCE_COMPOSE).source)
				invalid = kafka_setting_rows[id].key;
		}
		settings_release(&all);
	}
	return invalid;
}

void compose_settings_read(struct compose_settings *out, const struct compose *c,
			   const struct topology *t)
{
	struct effective_settings all = {0};

	effective_settings_add_image(&all, t);
	effective_settings_add_compose(&all, c, t);
	*out = (struct compose_settings){failover_settings_from(&all),
					 compose_node_traits(c, t)};
	for (size_t i = 0; c && i < t->len; i++) {
		const struct service *s = compose_service(c, t->nodes[i].name);

		out->traits[i].ignores_sigterm = s && service_starts_without_exec(s);
	}
	out->failover.from = NULL;
	out->failover.invalid_key = compose_invalid_key(c, t);
	effective_settings_release(&all);
}

void compose_settings_release(struct compose_settings *s)
{
	free(s->traits);
	*s = (struct compose_settings){0};
}
