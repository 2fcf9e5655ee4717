#include "model/failures/failover_settings.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/kafka/image_maker.h"
#include "model/run/coordinator.h"

#include <stdlib.h>
#include <string.h>

const struct kafka_series_row kafka_series_rows[KAFKA_SERIES] = {
	[KAFKA_3_9] = {"3.9", false, false, 0},
	[KAFKA_4_0] = {"4.0", false, true, 8},
	[KAFKA_4_1] = {"4.1 and later", true, true, 8},
};

#define AT(member) offsetof(struct failover_settings, member)
static const size_t failover_members[SETTINGS_WITH_KEY] = {
	[SETTING_MIN_ISR] = AT(min_insync),
	[SETTING_UNCLEAN_ELECTION] = AT(unclean_election),
	[SETTING_SESSION_TIMEOUT] = AT(session_ns),
	[SETTING_HEARTBEAT_INTERVAL] = AT(heartbeat_ns),
	[SETTING_REPLICA_LAG] = AT(replica_lag_ns),
	[SETTING_FETCH_BACKOFF] = AT(fetch_backoff_ns),
	[SETTING_QUORUM_FETCH_TIMEOUT] = AT(quorum_fetch_ns),
	[SETTING_QUORUM_ELECTION_TIMEOUT] = AT(quorum_election_ns),
	[SETTING_CONNECTION_SETUP_TIMEOUT] = AT(connection_setup_ns),
	[SETTING_LEADER_REBALANCE] = AT(balances_leaders),
	[SETTING_LEADER_REBALANCE_INTERVAL] = AT(balance_check_ns),
	[SETTING_UNCLEAN_ELECTION_INTERVAL] = AT(unclean_check_ns),
	[SETTING_DEFAULT_REPLICAS] = AT(default_replicas),
	[SETTING_OFFSETS_PARTITIONS] = AT(offsets_partitions),
	[SETTING_OFFSETS_REPLICAS] = AT(offsets_replicas),
	[SETTING_TRANSACTIONS_PARTITIONS] = AT(transactions_partitions),
	[SETTING_TRANSACTIONS_REPLICAS] = AT(transactions_replicas),
	[SETTING_TRANSACTIONS_MIN_ISR] = AT(transactions_min_insync),
	[SETTING_GROUP_SESSION_TIMEOUT] = AT(group_session_ns),
	[SETTING_GROUP_HEARTBEAT_INTERVAL] = AT(group_heartbeat_ns),
};

static void failover_put(struct failover_settings *s, enum setting_id id,
			 struct setting_value v)
{
	int64_t value = setting_or_default(v, id);

	s->assumed = v.source ? s->assumed & ~(1U << id) : s->assumed | 1U << id;
	if (id < SETTINGS_WITH_KEY) {
		memcpy((char *)s + failover_members[id], &value, sizeof(value));
	} else if (id == SETTING_VERSION) {
		s->version = value;
		s->series = value < 400    ? KAFKA_3_9
			    : value == 400 ? KAFKA_4_0
					   : KAFKA_4_1;
		s->has_elr = kafka_series_rows[s->series].has_elr;
	} else if (v.source) {
		s->has_elr = value;
	}
}

struct failover_settings failover_settings_at(const struct effective_settings *from,
					      int64_t at_ns)
{
	struct failover_settings s = {.from = from,
				      .transaction_ns = workload_transaction_timeout_ns(
					      &(struct workload_plan){0}),
				      .slowness = 1};

	for (enum setting_id id = 0; id < SETTING_COUNT; id++)
		failover_put(&s, id, cluster_setting_at(from, id, at_ns));
	return s;
}

struct failover_settings failover_settings_from(const struct effective_settings *from)
{
	return failover_settings_at(from, AT_START);
}

struct failover_settings failover_settings_described(const struct description *d,
						     const struct topology *t)
{
	SCOPED(effective_settings_release) struct effective_settings all = {0};
	struct failover_settings s;

	if (t)
		effective_settings_add_image(&all, t);
	effective_settings_add_description(&all, d, false);
	s = failover_settings_from(&all);
	s.from = NULL;
	return s;
}

bool failover_version_is_known(const struct failover_settings *s)
{
	return !(s->assumed & 1U << SETTING_VERSION);
}

bool failover_timeouts_are_known(const struct failover_settings *s)
{
	return !(s->assumed & 1U << SETTING_SESSION_TIMEOUT);
}

struct failover_settings failover_settings_of(enum kafka_series series)
{
	static const int versions[KAFKA_SERIES] = {309, 400, 401};
	struct failover_settings s = failover_settings_from(
		&(struct effective_settings){0});

	s.from = NULL;
	failover_put(&s, SETTING_VERSION,
		     (struct setting_value){versions[series], SOURCE_DEFAULT});
	return s;
}

int64_t failover_topic_setting(const struct failover_settings *s, const struct plan *plan,
			       const char *topic, enum setting_id id)
{
	struct setting_value v = s->from ? topic_setting_at(s->from, topic, id, AT_START)
					 : planned_topic_setting(plan_topic(plan, topic),
								 id);

	if (v.source)
		return v.value;
	if (id == SETTING_UNCLEAN_ELECTION)
		return s->unclean_election;
	return strcmp(topic, TRANSACTIONS_TOPIC) == 0 ? s->transactions_min_insync
						      : s->min_insync;
}

void failover_settings_set_client(struct failover_settings *s, const char *librdkafka)
{
	char *end = NULL;
	long major = librdkafka ? strtol(librdkafka, &end, 10) : 0;
	long minor = end && *end == '.' ? strtol(end + 1, NULL, 10) : 0;

	s->has_slow_consumers = major > 0 && (major < 2 || (major == 2 && minor < 10));
}

void failover_settings_set_workload(struct failover_settings *s,
				    const struct workload_plan *w)
{
	s->transaction_ns = workload_transaction_timeout_ns(w);
	if (workload_has_new_group_protocol(w))
		return;
	s->group_session_ns = workload_setting_ns(w, "session.timeout.ms", 45000);
	s->group_heartbeat_ns = workload_setting_ns(w, "heartbeat.interval.ms", 3000);
}

void failover_settings_set_image(struct failover_settings *s, const char *image)
{
	struct setting_value version = {image_tag_version(image), SOURCE_ACTION};
	bool has_elr = s->has_elr;

	if (version.value)
		failover_put(s, SETTING_VERSION, version);
	s->has_elr = has_elr;
}

bool failover_settings_set(struct failover_settings *s, const char *key,
			   const char *value)
{
	enum setting_id id = kafka_setting_of_key(key);
	struct setting_value v;

	if (id == SETTING_COUNT)
		return false;
	v = kafka_setting_parse(id, value, SOURCE_ACTION);
	if (v.source)
		failover_put(s, id, v);
	return v.source != SOURCE_UNKNOWN;
}

int64_t workload_setting_ns(const struct workload_plan *w, const char *key,
			    int64_t otherwise_ms)
{
	int64_t ms = otherwise_ms;

	(void)str_to_int(params_text(&w->config, key, ""), &ms);
	return ms * NS_PER_MS;
}

int64_t workload_first_backoff_ns(const struct workload_plan *w)
{
	return workload_setting_ns(w, "reconnect.backoff.ms",
				   workload_is_java(w) ? 50 : 100);
}

int64_t workload_longest_backoff_ns(const struct workload_plan *w)
{
	return workload_setting_ns(w, "reconnect.backoff.max.ms",
				   workload_is_java(w) ? 1000 : 10000);
}

/* ---- traits of nodes ---- */

/* 0: it is not set, or sets no limit. */
static int64_t setup_limit(const struct node_setup *s, const char *key)
{
	int64_t n = 0;

	return str_to_int(params_text(&s->settings, key, ""), &n) && n > 0 ? n : 0;
}

static int64_t setup_retention_ms(const struct node_setup *s)
{
	static const struct {
		const char *key;
		int64_t ms;
	} units[] = {{"log.retention.ms", 1},
		     {"log.retention.minutes", 60000},
		     {"log.retention.hours", 3600000}};

	for (size_t i = 0; i < ARRAY_LEN(units); i++) {
		int64_t n = setup_limit(s, units[i].key);

		if (params_get(&s->settings, units[i].key))
			return n <= INT32_MAX ? n * units[i].ms : 0;
	}
	return 0;
}

/* The number of the node's rack, or else of its host's. 0: none. */
static int node_rack_number(const struct topology *t, const struct node *n,
			    struct text_list *racks)
{
	const struct host *host = topology_host(t, n);
	const char *rack = !n->rack && host ? host->rack : n->rack;

	if (!rack)
		return 0;
	for (size_t i = 0; i < racks->len; i++)
		if (strcmp(racks->items[i], rack) == 0)
			return (int)i + 1;
	text_list_add(racks, rack);
	return (int)racks->len;
}

struct node_traits *topology_node_traits(const struct topology *t)
{
	struct node_traits *traits = xcalloc(t->len + 1, sizeof(*traits));
	bool may_have_observers = t->quorum == QUORUM_DYNAMIC && topology_voters(t) > 1;
	SCOPED(text_list_release) struct text_list racks = {};

	for (size_t i = 0; i < t->len; i++) {
		const struct node *n = &t->nodes[i];
		const struct node_setup *s = &n->setup;
		const char *policy = params_text(&s->settings, "log.cleanup.policy", "");

		if (!s->is_known) {
			traits[i].grace_ns = DEFAULT_STOP_GRACE_NS;
			continue;
		}
		traits[i] = (struct node_traits){
			.grace_ns = s->stop_grace_ns,
			.rack = node_rack_number(t, n, &racks),
			.may_lack_vote = may_have_observers &&
					 n->roles & ROLE_CONTROLLER &&
					 !s->is_initial_voter,
			.keeps_logs_in_tmpfs = s->keeps_logs_in_tmpfs,
			.compacts = strstr(policy, "compact") != nullptr,
			.limits_bytes = setup_limit(s, "log.retention.bytes") > 0,
			.retention_ms = setup_retention_ms(s),
		};
	}
	return traits;
}
