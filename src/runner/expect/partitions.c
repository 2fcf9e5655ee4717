/* partitions - partitions of any topic that stay offline, or keep refusing writes with acks=all. */
#include "runner/expect/busy.h"

#define DEFAULT_WITHIN_NS (15 * NS_PER_S)

static int64_t partitions_within_ns(const struct evaluation *j)
{
	return params_num(&j->x->params, "within", DEFAULT_WITHIN_NS);
}

static struct span partition_outage_in_scope(const struct evaluation *j,
					     const struct partition_outage *o)
{
	return (struct span){ns_max(o->from_ns, j->from_ns), ns_min(o->to_ns, j->to_ns)};
}

bool partitions_count_one(const struct evaluation *j, const char *topic,
			  int32_t partition)
{
	const struct partition_outages *all = &j->f->partition_outages;

	for (const struct partition_outage *o = all->at; o && o < all->at + all->len; o++)
		if (o->partition == partition && strcmp(o->topic, topic) == 0 &&
		    o->state == (evaluation_has(j, "refusing") ? PARTITION_REFUSING
							       : PARTITION_OFFLINE) &&
		    span_ns(partition_outage_in_scope(j, o)) > partitions_within_ns(j))
			return true;
	return false;
}

/* Those that are in `state` for longer than `within` of the scope. `with_open`: also those that
 * are still in it at its end, and so have not shown that they come back in time. */
static struct partition_sum partitions_out(const struct evaluation *j,
					   enum partition_state state, bool with_open)
{
	const struct partition_outages *all = &j->f->partition_outages;
	const struct partition_outage *last = NULL;
	struct partition_sum sum = {0};

	for (size_t i = 0; i < all->len; i++) {
		const struct partition_outage *o = &all->at[i];
		struct span s = partition_outage_in_scope(j, o);

		if (o->state != state || s.to_ns <= s.from_ns)
			continue;
		if (span_ns(s) > partitions_within_ns(j) ||
		    (with_open && s.to_ns == j->to_ns)) {
			partition_sum_add(&sum, o, last, s.from_ns, s.to_ns);
			last = o;
		}
	}
	return sum;
}

/* More partitions than `limit` may have stayed in `state`: why this is not known. Else NULL. */
static struct caveat *partitions_caveat(const struct evaluation *j,
					enum partition_state state,
					enum partition_state maybe, size_t limit)
{
	struct partition_sum open = partitions_out(j, state, true);
	struct partition_sum unknown = partitions_out(j, maybe, true);
	struct caveat *caveat = NULL;

	if (open.partitions > limit)
		caveat = caveat_new(
			CODE_PHASE_UNFINISHED,
			MESSAGE(STILL_OUT_AT_END,
				partition_sum_text(&open, state, j->f->begin_ns)));
	else if (unknown.partitions > limit)
		caveat = caveat_new(CODE_NOT_OBSERVED,
				    partition_sum_text(&unknown, maybe, j->f->begin_ns));
	else if (run_has_hidden_topics(j->f->run))
		caveat = caveat_new(
			CODE_NOT_OBSERVED,
			MESSAGE(NOT_CHECKED, message_hidden_topics(j->f->run)));
	text_list_release(&open.topics);
	text_list_release(&unknown.topics);
	return caveat;
}

static void partitions_add_limit(struct evaluation *j, const char *key,
				 enum partition_state state, enum partition_state maybe)
{
	size_t limit = (size_t)evaluation_num(j, key);
	struct partition_sum sum = partitions_out(j, state, false);
	struct measured_value r = {
		.value = (double)sum.partitions,
		.limit = (double)limit,
		.at_most = true,
		.observed = sum.partitions
				    ? partition_sum_text(&sum, state, j->f->begin_ns)
				    : MESSAGE_PLAIN(NONE_OUT_LONGER),
		.caveat = evaluation_gap_caveat(j)};

	if (!r.caveat && sum.partitions <= limit)
		r.caveat = evaluation_long_gap_caveat(j, partitions_within_ns(j));
	if (!r.caveat && sum.partitions <= limit)
		r.caveat = partitions_caveat(j, state, maybe, limit);
	if (measured_value_fails(&r))
		r.caveat = busy_partitions_caveat(j, state, partitions_within_ns(j));
	evaluation_add(j, &r);
	text_list_release(&sum.topics);
}

/* A garbled run.json may have no limit at all. */
static bool partitions_limits_offline(const struct evaluation *j)
{
	return evaluation_has(j, "offline") || !evaluation_has(j, "refusing");
}

static struct message partitions_expected(const struct evaluation *j)
{
	struct message limits = MESSAGE_NONE;

	if (partitions_limits_offline(j))
		limits = MESSAGE(LIMIT_OFFLINE,
				 evaluation_count(evaluation_num(j, "offline")));
	if (evaluation_has(j, "refusing"))
		message_append(&limits, ", ",
			       MESSAGE(LIMIT_REFUSING,
				       evaluation_count(evaluation_num(j, "refusing"))));
	return MESSAGE(EXPECT_PARTITIONS, limits,
		       message_duration(partitions_within_ns(j)));
}

static void evaluate_partitions(struct evaluation *j, struct message *expected)
{
	int64_t observed_ns = j->f->partition_outages.observed_from_ns;

	*expected = partitions_expected(j);
	if (observed_ns == NEVER || observed_ns > j->from_ns + SEEN_WITHIN_NS) {
		evaluation_add_caveat(
			j, caveat_new(CODE_NOT_OBSERVED, MESSAGE_PLAIN(NO_MONITORING)));
		return;
	}
	if (partitions_limits_offline(j))
		partitions_add_limit(j, "offline", PARTITION_OFFLINE,
				     PARTITION_MAYBE_OFFLINE);
	/* Offline partitions refuse writes, too, but that is the lesser news. */
	if (evaluation_has(j, "refusing") && !(j->any && j->verdict == VERDICT_FAIL))
		partitions_add_limit(j, "refusing", PARTITION_REFUSING,
				     PARTITION_MAYBE_REFUSING);
}

static const struct field partitions_fields[] = {
	{"offline", FIELD_INT, 0, NULL, NULL,
	 "maximum number of partitions that stay without a running leader"},
	{"refusing", FIELD_INT, 0, NULL, NULL,
	 "maximum number of partitions that keep refusing writes with acks=all, offline ones included"},
	{"within", FIELD_DURATION, 0, "15s", NULL,
	 "time for a failover: a partition counts if it is out for longer at a stretch"},
	FIELD_END,
};

static const struct expect_row partitions_expectation = {
	.name = "partitions",
	.order = 130,
	.traits = EXPECT_OF_ALL_PARTITIONS,
	.harm = HARM_ERRORS,
	.bound = BOUND_COUNT,
	.help = "partitions of any topic, Kafka's own included, that stay offline or refuse writes",
	.scope = EXPECT_ANYWHERE,
	.fields = partitions_fields,
	.some_of = "offline|refusing",
	.example = "partitions: {offline: 0, refusing: 0, within: 15s}",
	.parts = PARTS_BY_TIME,
	.advice = SEARCH_REPLICAS,
	.evaluate = evaluate_partitions,
};
EXPECT_REGISTER(partitions_expectation)
