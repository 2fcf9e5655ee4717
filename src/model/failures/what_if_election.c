/* what_if_election.c - who leads a partition that has lost its ISR, and whether that loses records. */
#include "model/failures/what_if_model.h"

const char *unclean_risk_name(enum unclean_risk risk)
{
	static const char *const names[UNCLEAN_RISKS] = {"no", "unknown", "possible",
							 "certain"};

	return names[risk];
}

/* ---- the setting ---- */

static bool some_broker_sets_unclean(const struct description *d, int64_t value)
{
	for (size_t i = 0; i < d->n_nodes; i++)
		if (d->nodes[i].is_broker &&
		    described_node_sets(&d->nodes[i], SETTING_UNCLEAN_ELECTION) &&
		    described_node_setting(&d->nodes[i], SETTING_UNCLEAN_ELECTION)
				    .value == value)
			return true;
	return false;
}

enum truth what_if_allows_unclean(const struct what_if_input *in,
				  const struct described_topic *t)
{
	const enum setting_id id = SETTING_UNCLEAN_ELECTION;
	struct setting_value listed = described_topic_setting(t, id);
	bool has_default = !(in->settings->assumed & 1U << id);
	int64_t value = in->settings->unclean_election;

	if (described_config(t, kafka_setting_rows[id].key)) {
		/* A broker lists its own default like a value of the topic, but that of the controllers counts. */
		if (!listed.source || (has_default && listed.value != value &&
				       some_broker_sets_unclean(in->now, listed.value)))
			return TRUTH_UNKNOWN;
		value = listed.value;
	} else if (in->evidence.may_lack_inherited ? !has_default : !listed.source) {
		return TRUTH_UNKNOWN;
	}
	return value ? TRUTH_YES : TRUTH_NO;
}

/* ---- the election ---- */

static struct elected_leader partition_elect(const struct cluster_model *m,
					     const struct model_partition *p,
					     enum outlook outlook)
{
	const struct described_partition *from = model_described(m, p);
	struct leader_candidates c = {-1, -1, -1, -1};

	for (size_t i = from->replicas.len; i-- > 0;) {
		int32_t id = from->replicas.id[i];
		uint32_t node = model_index(m, id);

		if (!model_node_serves(&m->nodes[node], outlook))
			continue;
		c.any = (int)node;
		if (ids_has(&from->elr, id))
			c.eligible = (int)node;
	}
	return rule_elect(c, p->allows_unclean == TRUTH_YES);
}

struct elected_leader partition_successor(const struct cluster_model *m,
					  const struct model_partition *p,
					  bool isr_is_frozen)
{
	const struct elected_leader none = {-1, false};
	struct elected_leader sure;

	/* If it has no leader now, the controller has found none. */
	if (isr_is_frozen || p->leader == NO_MODEL_NODE ||
	    m->nodes[p->leader].liveness == LIVENESS_STUCK)
		return none;
	sure = partition_elect(m, p, WORST_CASE);
	return sure.is_unclean && !partition_elect(m, p, BEST_CASE).is_unclean ? none
									       : sure;
}

enum unclean_risk partition_unclean_risk(const struct cluster_model *m,
					 const struct model_partition *p,
					 enum service_level s, bool isr_is_frozen)
{
	const struct described_partition *from;

	if (s != SERVICE_OFFLINE || p->allows_unclean == TRUTH_NO ||
	    partition_in_sync(m, p, BEST_CASE))
		return UNCLEAN_NO;
	if (partition_successor(m, p, isr_is_frozen).is_unclean)
		return UNCLEAN_CERTAIN;
	from = model_described(m, p);
	/* Nodes leave the ISR one by one, so only the last one and the eligible ones have all records. */
	if (from->replicas.len <= from->elr.len + (p->isr_len > 0))
		return UNCLEAN_NO;
	return p->allows_unclean == TRUTH_YES ? UNCLEAN_POSSIBLE : UNCLEAN_UNKNOWN;
}
