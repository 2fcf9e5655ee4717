/* fixes_cluster.c - the fixes for the cluster itself: leaders, replicas, the quorum, nodes that exit, and its health. */
#include "runner/advice/fixes.h"

#include "base/mem.h"
#include "base/system_text.h"
#include "runner/analyse/cluster/peculiarities.h"

/* ---- replicas and leaders ---- */

struct partition_step advice_partition_at(const struct findings *f, const char *topic,
					  int32_t partition, int64_t at_ns)
{
	const struct timeline *t = &f->run->timeline;

	for (size_t i = t->len; i-- > 0;) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_PARTITION && ev->at_ns <= at_ns && ev->topic &&
		    strcmp(ev->topic, topic) == 0 &&
		    (partition < 0 || ev->partition == partition))
			return (struct partition_step){.at_ns = ev->at_ns,
						       .leader = ev->leader,
						       .replicas = ev->replicas,
						       .isr = ev->isr};
	}
	return (struct partition_step){.leader = NO_NODE};
}

static size_t case_usual_replicas(const struct fix_case *c)
{
	size_t brokers = topology_brokers(&case_findings(c)->run->header.topology);

	return brokers < 3 ? brokers : 3;
}

char *value_usual_replicas(const struct fix_case *c)
{
	return xasprintf("%zu", case_usual_replicas(c));
}

char *value_present_replicas(const struct fix_case *c)
{
	return xasprintf("%zu", c->state->replicas.len);
}

struct message say_cost_of_replicas(const struct fix_case *c)
{
	return MESSAGE(PRICE_REPLICAS, case_usual_replicas(c));
}

bool if_one_replica(const struct fix_case *c)
{
	return c->state && c->state->replicas.len == 1;
}

bool if_more_brokers(const struct fix_case *c)
{
	return case_usual_replicas(c) > 1;
}

static bool case_has_running_node(const struct fix_case *c, const struct ids *nodes)
{
	for (size_t i = 0; i < nodes->len; i++)
		if (!node_condition_is_down(advice_node_state(
			    case_findings(c), nodes->id[i], c->when.to_ns)))
			return true;
	return false;
}

/* Then the partition only waits for an election. */
static bool if_replica_in_sync_runs(const struct fix_case *c)
{
	return c->state->leader >= 0 && case_has_running_node(c, &c->state->isr);
}

static bool if_replica_runs(const struct fix_case *c)
{
	return case_has_running_node(c, &c->state->replicas);
}

static bool if_replicas_are_known(const struct fix_case *c)
{
	return c->state->replicas.len > 0;
}

static bool if_unclean_is_on(const struct fix_case *c)
{
	return topic_setting_at(&case_findings(c)->run->settings, c->topic,
				SETTING_UNCLEAN_ELECTION, c->when.to_ns)
		.value;
}

/* The user's files allow unclean elections, but on nodes that ignore the setting. */
static bool give_misplaced_unclean(const struct fix_row *row, const struct fix_case *c)
{
	SCOPED(peculiarity_release)
	struct peculiarity p = peculiarity_of_setting(case_findings(c)->run,
						      SETTING_UNCLEAN_ELECTION);
	struct next_step step = fix_row_step(row, ADVICE_OF_NODES, NULL,
					     (struct advised_setting){0});
	bool is_misplaced = p.nodes.len > 0;

	if (is_misplaced) {
		if (p.set)
			text_list_add(&step.sets, p.set);
		step.text = p.fix; /* It has its cost. */
		step.cost = message_make(row->cost, NULL);
		next_steps_add(&c->search->found, step);
	}
	return is_misplaced;
}

static bool if_replica_is_down(const struct fix_case *c)
{
	return node_condition_is_down((enum node_condition)c->cause);
}

/* ---- the quorum ---- */

static bool if_majority_is_down(const struct fix_case *c)
{
	return advice_nodes_down(c->search, ROLE_CONTROLLER) >
	       quorum_minority(topology_voters(&case_findings(c)->run->header.topology));
}

/* No setting keeps a controller active whose process ends. */
static bool if_controllers_kept_running(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);

	for (size_t i = 0; i < f->n_node_spans; i++)
		if (f->node_spans[i].state == NODE_STOPPED &&
		    f->run->header.topology.nodes[f->node_spans[i].node].roles &
			    ROLE_CONTROLLER)
			return false;
	return f->exits_observed;
}

static bool if_more_are_expected(const struct fix_case *c)
{
	return params_get(&c->search->x->params, "at_least") != NULL;
}

/* ---- exits, by what Kafka or Java has logged ---- */

static bool exit_logged(const struct fix_case *c, enum system_error error,
			const char *words)
{
	return c->exit->cause && (system_error_in(c->exit->cause, error) ||
				  (words && strstr(c->exit->cause, words)));
}

static bool if_out_of_memory(const struct fix_case *c)
{
	return c->exit->out_of_memory;
}

static bool if_killed_while_starting(const struct fix_case *c)
{
	return c->exit->starting_ns > 0;
}

static bool if_disk_was_full(const struct fix_case *c)
{
	return exit_logged(c, SYSTEM_NO_SPACE, NULL) ||
	       exit_logged(c, SYSTEM_OVER_QUOTA, NULL);
}

static bool if_heap_was_full(const struct fix_case *c)
{
	return exit_logged(c, SYSTEM_NO_ERROR, "Java heap space");
}

static bool if_too_many_files(const struct fix_case *c)
{
	return exit_logged(c, SYSTEM_TOO_MANY_FILES, NULL);
}

static bool if_disk_failed(const struct fix_case *c)
{
	return exit_logged(c, SYSTEM_READ_ONLY, NULL) ||
	       exit_logged(c, SYSTEM_IO_ERROR, "all log dirs") ||
	       exit_logged(c, SYSTEM_DENIED, "AccessDeniedException");
}

static bool if_unregistered(const struct fix_case *c)
{
	return exit_logged(c, SYSTEM_NO_ERROR, "unable to register with the controller");
}

static struct message say_start_time(const struct fix_case *c)
{
	return MESSAGE(REMEDY_START_TIME, c->name,
		       message_duration(c->exit->starting_ns));
}

/* ---- an external cluster ---- */

/* Those without a spare replica. One that has some was hit by too many stops at once. */
static struct text_list case_fragile_topics(const struct fix_case *c)
{
	const struct findings *f = case_findings(c);
	const struct episode_filter over = episodes_of_run(
					    f, EPISODES_NEW,
					    health_limit_ns(&c->search->x->params)),
				    old = episodes_of_run(f, EPISODES_OLD, -1);
	struct ailment out = ailment_of(&over, SYMPTOM_UNWRITABLE),
		       lagging = ailment_of(&old, SYMPTOM_UNDER_REPLICATED);
	struct text_list fragile = {0};

	for (size_t i = 0; !lagging.longest && i < out.subjects.len; i++)
		if (health_ids(f->health, SYMPTOM_FRAGILE, out.subjects.items[i])->len)
			text_list_add(&fragile, out.subjects.items[i]);
	ailment_release(&out);
	ailment_release(&lagging);
	return fragile;
}

static bool if_topics_are_fragile(const struct fix_case *c)
{
	SCOPED(text_list_release) struct text_list fragile = case_fragile_topics(c);

	return fragile.len > 0;
}

static struct message say_fragile(const struct fix_case *c)
{
	SCOPED(text_list_release) struct text_list fragile = case_fragile_topics(c);

	return MESSAGE(FIX_HEALTH_FRAGILE, message_of_names(&fragile));
}

/* Returns the absence of another broker that had not ended when `stop` began; or nullptr. */
static const struct episode *absence_before(const struct health *h,
					    const struct episode *stop)
{
	for (const struct episode *x = h->episodes; x < h->episodes + h->len; x++)
		if ((x->symptom == SYMPTOM_DOWN || x->symptom == SYMPTOM_LAGGING) &&
		    x->id != stop->id && !x->was_at_start &&
		    x->from_ns + x->bar_ns < stop->from_ns - stop->bar_ns &&
		    (x->is_open || x->to_ns - x->bar_ns > stop->from_ns + stop->bar_ns))
			return x;
	return nullptr;
}

/* The first stop that lies in the outage, and in the absence of another broker; or nullptr. */
static const struct episode *case_overlapping_stop(const struct fix_case *c)
{
	const struct health *h = c->search->f->health;
	const struct episode *out = c->ailment->longest;

	for (const struct episode *x = h->episodes; x < h->episodes + h->len; x++)
		if (x->symptom == SYMPTOM_DOWN &&
		    (out->is_open || x->from_ns < out->to_ns) &&
		    (x->is_open || x->to_ns > out->from_ns) && absence_before(h, x))
			return x;
	return nullptr;
}

static bool if_stops_overlap(const struct fix_case *c)
{
	return case_overlapping_stop(c) != nullptr;
}

static struct message say_overlap(const struct fix_case *c)
{
	const struct episode *stop = case_overlapping_stop(c);
	const struct episode *away = absence_before(c->search->f->health, stop);
	SCOPED(text_free) char *second = external_node_name(stop->id, ROLE_BROKER);
	SCOPED(text_free) char *first = external_node_name(away->id, ROLE_BROKER);

	return MESSAGE(FIX_HEALTH_OVERLAP, message_text(second), message_text(first));
}

static bool if_broker_is_ill(const struct fix_case *c)
{
	return c->cause == SYMPTOM_BROKER || c->cause == SYMPTOM_EMPTY_BROKER;
}

static bool if_symptom_is_outage(const struct fix_case *c)
{
	return symptom_weight((enum symptom)c->cause) == WEIGHT_OUTAGE;
}

static struct message say_ill_broker(const struct fix_case *c)
{
	return MESSAGE(FIX_HEALTH_BROKER, message_of_names(&c->ailment->nodes));
}

static struct message say_unrecovered(const struct fix_case *c)
{
	return MESSAGE(FIX_HEALTH_RECOVERY, message_of_names(&c->ailment->nodes));
}

static bool if_election_was_unclean(const struct fix_case *c)
{
	return c->entry->sign == SIGN_UNCLEAN;
}

static bool if_client_has_stopped(const struct fix_case *c)
{
	return c->entry->sign == SIGN_MEMBERS || c->entry->sign == SIGN_LEADER;
}

static bool if_disks_were_empty(const struct fix_case *c)
{
	return c->entry->sign == SIGN_EMPTY_DISKS;
}

static bool if_change_is_known(const struct fix_case *c)
{
	return c->entry->detail != NULL;
}

#define LEADERLESS FIX_LEADERLESS, ANY_CAUSE

/* clang-format off */
static const struct fix_row cluster_fix_rows[] = {
	{"replicas-to-serve", LEADERLESS, RANK_PRECEDES, {if_one_replica}, SAYS(EFFECT_OTHER_LEADS), .say_cost = say_cost_of_replicas,
		.change = {OF_TOPIC("replication.factor"), CHANGE_UP_TO, NULL, value_usual_replicas, NULL, value_present_replicas},
		.terms = "no leader", .applies = "the partition has only one replica"},
	{"no-replica-runs", LEADERLESS, RANK_DECIDES, {if_replicas_are_known}, {if_replica_runs}, SAYS(REMEDY_NO_REPLICA_RUNS)},
	{"unclean-sooner", LEADERLESS, RANK_SHARES, {if_unclean_is_on}, {if_replica_in_sync_runs, if_one_replica},
		SAYS(USUAL_ALREADY_UNCLEAN), COSTS(COST_UNCLEAN),
		.change = {OF_NODES("unclean.leader.election.interval.ms"), CHANGE_DOWN_TO, "1000"}},
	{"unclean-on-controllers", LEADERLESS, RANK_SHARES, .unless = {if_unclean_is_on, if_replica_in_sync_runs, if_one_replica},
		COSTS(COST_UNCLEAN), .give = give_misplaced_unclean},
	{"replica-in-sync", LEADERLESS, RANK_USUAL, {if_replica_runs}, {if_replica_in_sync_runs, if_one_replica},
		SAYS(USUAL_NO_LEADER), COSTS(COST_UNCLEAN)},

	{"replica-behind", FIX_REPLICA, NODE_UP, RANK_DECIDES, SAYS(REMEDY_REPLICA_BEHIND)},
	{"replica-down", FIX_REPLICA, ANY_CAUSE, RANK_DECIDES, {if_replica_is_down}, SAYS(REMEDY_REPLICA_DOWN)},

	{"lost-voter", FIX_CLUSTER, SEARCH_QUORUM, RANK_PRECEDES, SAYS(REMEDY_LOST_VOTER)},
	{"majority", FIX_CLUSTER, SEARCH_QUORUM, RANK_DECIDES, {if_majority_is_down}, SAYS(USUAL_NO_QUORUM)},
	{"fewer-elections", FIX_CLUSTER, SEARCH_ELECTIONS, RANK_USUAL, {if_controllers_kept_running}, {if_more_are_expected},
		SAYS(REMEDY_ELECTIONS), COSTS(COST_ELECTIONS)},
	{"steadier-isr", FIX_CLUSTER, SEARCH_ISR_CHURN, RANK_USUAL, .unless = {if_more_are_expected}, SAYS(REMEDY_ISR_CHURN), COSTS(COST_ISR_CHURN)},
	{"preferred-leaders", FIX_CLUSTER, SEARCH_LEADERS, RANK_USUAL, SAYS(REMEDY_PREFERRED),
		.change = {OF_NODES("auto.leader.rebalance.enable"), CHANGE_TO, "true"},
		.or_else = {OF_NODES("leader.imbalance.check.interval.seconds"), CHANGE_DOWN_TO, "5"}},

	{"memory-limit", FIX_EXIT, ANY_CAUSE, RANK_PRECEDES, {if_out_of_memory}, SAYS(REMEDY_MEMORY_LIMIT)},
	{"free-space", FIX_EXIT, ANY_CAUSE, RANK_DECIDES, {if_disk_was_full}, SAYS(REMEDY_DISK_FULL)},
	{"larger-heap", FIX_EXIT, ANY_CAUSE, RANK_DECIDES, {if_heap_was_full}, SAYS(REMEDY_HEAP)},
	{"more-files", FIX_EXIT, ANY_CAUSE, RANK_DECIDES, {if_too_many_files}, SAYS(REMEDY_OPEN_FILES)},
	{"writable-disk", FIX_EXIT, ANY_CAUSE, RANK_SHARES, {if_disk_failed}, SAYS(REMEDY_BAD_DISK)},
	{"registration", FIX_EXIT, ANY_CAUSE, RANK_SHARES, {if_unregistered}, SAYS(REMEDY_REGISTRATION),
		.change = {OF_NODES("initial.broker.registration.timeout.ms"), CHANGE_UP_TO, "300000"}},
	{"time-to-start", FIX_EXIT, ANY_CAUSE, RANK_USUAL, {if_killed_while_starting}, .say = say_start_time},

	{"check-bootstrap", FIX_HEALTH, SYMPTOM_BOOTSTRAP, RANK_DECIDES, SAYS(FIX_HEALTH_BOOTSTRAP)},
	{"check-broker", FIX_HEALTH, ANY_CAUSE, RANK_DECIDES, {if_broker_is_ill}, .say = say_ill_broker},
	{"check-quorum", FIX_HEALTH, SYMPTOM_QUORUM, RANK_DECIDES, SAYS(FIX_HEALTH_QUORUM)},
	{"check-commits", FIX_HEALTH, SYMPTOM_COMMITS, RANK_DECIDES, SAYS(FIX_HEALTH_COMMITS)},
	{"spare-replicas", FIX_HEALTH, ANY_CAUSE, RANK_SHARES, {if_symptom_is_outage, if_topics_are_fragile}, .say = say_fragile},
	{"stops-overlap", FIX_HEALTH, ANY_CAUSE, RANK_SHARES, {if_symptom_is_outage, if_stops_overlap}, .say = say_overlap},
	{"ask-what-if", FIX_HEALTH, ANY_CAUSE, RANK_USUAL, {if_symptom_is_outage}, SAYS(FIX_HEALTH_PARTITIONS)},
	{"await-recovery", FIX_HEALTH, ANY_CAUSE, RANK_USUAL, .unless = {if_symptom_is_outage}, .say = say_unrecovered},

	{"no-unclean", FIX_DATA, ENTRY_TRUNCATED, RANK_PRECEDES, {if_election_was_unclean}, SAYS(FIX_DATA_UNCLEAN)},
	{"find-truncation", FIX_DATA, ENTRY_TRUNCATED, RANK_PRECEDES, .unless = {if_election_was_unclean}, SAYS(FIX_DATA_TRUNCATED)},
	{"lost-disks", FIX_DATA, ANY_CAUSE, RANK_DECIDES, {if_disks_were_empty}, SAYS(REMEDY_KEEP_DISKS)},
	{"stopped-client", FIX_DATA, ANY_CAUSE, RANK_DECIDES, {if_client_has_stopped}, SAYS(FIX_DATA_CLIENT)},
	{"revert-change", FIX_DATA, ANY_CAUSE, RANK_USUAL, {if_change_is_known}, SAYS(FIX_DATA_REVERT)},
	{"ignore-change", FIX_DATA, ANY_CAUSE, RANK_USUAL, .unless = {if_change_is_known, if_disks_were_empty}, SAYS(FIX_DATA_INTENDED)},
};
/* clang-format on */
FIX_SECTION(CLUSTER_FIXES, cluster_fix_rows)
