/* durability.c - settings with which acknowledged records can be lost. */
#include "base/str.h"
#include "model/cluster/setting_names.h"
#include "runner/review/reviewer.h"

#include <inttypes.h>

/* With fewer, a second copy cannot be required without an outage at the loss of a broker. */
constexpr size_t BROKERS_FOR_TWO_COPIES = 3;
/* Less than a deployment or an incident can keep a consumer away. */
constexpr int64_t SHORT_RETENTION_MS = 3'600'000;

static void durability_check_min_isr(struct reviewer *r, const struct kafka_node *n,
				     enum setting_id id, const char *consequence)
{
	const char *key = kafka_setting_rows[id].key;
	int64_t value;

	if (!(n->roles & setting_role(&r->settings, id)) ||
	    topology_brokers(&r->compose->topology) < BROKERS_FOR_TWO_COPIES ||
	    !node_known_number(n, key, kafka_setting_default(id), &value) || value != 1)
		return;
	review_report(r,
		      (struct draft_finding){.rule = REVIEW_MIN_ISR_LOW,
					     .at = kafka_node_place(n, key),
					     .fix = node_spell_fix(n, key, "2")},
		      "%s is 1%s%s, so %s", key, node_by_default(n, key),
		      n->roles & ROLE_BROKER ? ""
					     : " on a controller, whose value counts",
		      consequence);
}

static void durability_check_elections(struct reviewer *r, const struct kafka_node *n)
{
	const char *key = kafka_setting_rows[SETTING_UNCLEAN_ELECTION].key;

	if (n->roles & ROLE_CONTROLLER &&
	    node_setting_at(&r->settings, n->id, SETTING_UNCLEAN_ELECTION, AT_START)
		    .value)
		review_report(
			r,
			(struct draft_finding){.rule = REVIEW_UNCLEAN_ELECTION,
					       .at = kafka_node_place(n, key),
					       .fix = node_spell_fix(n, key, "false")},
			"%s is true, so a replica that lacks acknowledged records can become the leader, and they are lost",
			key);
}

static bool node_sets_stronger(const struct kafka_node *n, const char *key)
{
	while ((key = setting_stronger(key)))
		if (settings_find(&n->settings, key))
			return true;
	return false;
}

/* A longer time in this line would still beat the one that the file has in hours. Caller frees. */
static char *retention_spell_fix(const struct kafka_node *n, const char *key,
				 int64_t week)
{
	static const char hours[] = "log.retention.hours";

	if (str_starts(key, "log.") && !str_is(key, hours) &&
	    settings_find(&n->settings, hours))
		return xasprintf("remove this line, which beats %s", hours);
	return node_spell_fix(n, key, "%" PRId64, week);
}

static void durability_check_retention(struct reviewer *r, const struct kafka_node *n)
{
	constexpr int64_t week_ms = 604'800'000;
	static const struct {
		const char *key;
		int64_t unit_ms;
		const char *what;
	} rows[] = {
		{"log.retention.ms", 1, "records"},
		{"log.retention.minutes", 60'000, "records"},
		{"log.retention.hours", 3'600'000, "records"},
		{"offsets.retention.minutes", 60'000, "committed offsets"},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++) {
		const char *key = rows[i].key;
		int64_t value;

		if (node_known_number(n, key, -1, &value) && value >= 0 &&
		    value < SHORT_RETENTION_MS / rows[i].unit_ms &&
		    !node_sets_stronger(n, key))
			review_report(
				r,
				(struct draft_finding){
					.rule = REVIEW_SHORT_RETENTION,
					.at = kafka_node_place(n, key),
					.fix = retention_spell_fix(
						n, key, week_ms / rows[i].unit_ms)},
				"%s is %" PRId64
				", so a consumer that is away for an hour finds its %s deleted",
				key, value, rows[i].what);
	}
}

void review_durability(struct reviewer *r)
{
	FOR_EACH_NODE (n, r) {
		durability_check_min_isr(
			r, n, SETTING_MIN_ISR,
			"acks=all accepts a record that only one broker has");
		durability_check_min_isr(
			r, n, SETTING_TRANSACTIONS_MIN_ISR,
			"the outcome of a transaction may be on one broker only");
		durability_check_elections(r, n);
		if (n->roles & ROLE_BROKER)
			durability_check_retention(r, n);
	}
}
