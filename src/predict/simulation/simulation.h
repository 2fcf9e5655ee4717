/*
 * simulation.h - a KRaft cluster with its clients in simulated time, by the rules in rules.h; private to predict/.
 *
 * One simulation is one possible course: what depends on chance (who is the controller, how long an election takes)
 * is drawn from `rng`. forecast.h plays a plan many times and summarises the results.
 *
 * Nodes and the quorum are examined in each step. Partitions and clients, of which there may be
 * thousands, only if something has changed (`changed_ns`) or a time has come that one of them
 * waits for. So their code compares times with sim_before(), and draws only when something changes.
 *
 * Nodes are indices in `nodes`, sets of them are bits. Times are ns of simulated time.
 * Owner: simulation_make() to simulation_release(). Threads: one for each simulation. Fails: never.
 */
#ifndef PREDICT_SIMULATION_SIMULATION_H
#define PREDICT_SIMULATION_SIMULATION_H

#include "predict/simulation/sim_state.h"

void simulation_make(struct simulation *s, const struct plan *plan,
		     const struct topology *t, const struct failover_settings *settings,
		     const struct node_traits *traits /* by node, or NULL */,
		     uint64_t seed);
void simulation_release(struct simulation *s);

/* Nothing is known from now on, because there is no rule for this. The first one counts. */
void sim_give_up(struct simulation *s, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* ---- chance ---- */

bool sim_chance(struct simulation *s, double probability);
int64_t sim_between(struct simulation *s, int64_t least_ns, int64_t most_ns);
/* The same, but mostly near the shortest. */
int64_t sim_mostly_short(struct simulation *s, int64_t least_ns, int64_t most_ns);
int64_t sim_delay(struct simulation *s, enum rule_id id);
int64_t sim_short_delay(struct simulation *s, enum rule_id id);
/* Did a multiple of the interval pass in this step? */
bool sim_ticked(const struct simulation *s, int64_t offset_ns, int64_t interval_ns);

/* ---- time ---- */

/* Is it earlier than this time? If so, partitions and clients get a look then. */
static inline bool sim_before(struct simulation *s, int64_t at_ns)
{
	if (s->now_ns >= at_ns)
		return false;
	if (at_ns < s->wakes_ns)
		s->wakes_ns = at_ns;
	return true;
}

void sim_step(struct simulation *s); /* cluster and clients */
void sim_run_until(struct simulation *s, int64_t at_ns);
/* As at the end of a run, without clients: everything is reverted, until all replicas are in sync. */
void sim_recover(struct simulation *s);
/* The event is valid until the next call. */
struct sim_event *sim_at(struct simulation *s, int64_t at_ns, enum sim_event_kind kind,
			 int what);
/* A fault that was reverted otherwise is not reverted again at its time. */
void sim_cancel(struct simulation *s, enum sim_event_kind kind, int what);

/* ---- sim_network.c ---- */

/* For heartbeats, votes and metadata. */
bool sim_linked(const struct simulation *s, int a, int b);
/* For replication: by new connections, and by those that existed before a network partition. */
bool sim_may_replicate(const struct simulation *s, int a, int b);
bool sim_replicates(struct simulation *s, int a, int b);
/* The same two for clients. */
bool sim_open_to_clients(const struct simulation *s, int node);
bool sim_reached_by_clients(struct simulation *s, int node);
/* When the node was cut off from others, now or last; NEVER. */
int64_t sim_cut_since(const struct simulation *s, int node);
int sim_cut_links(struct simulation *s, const struct sim_cut *cut);
void sim_restore_links(struct simulation *s, int cut);
void sim_restore_all(struct simulation *s);
/* The action `rate`, and its end. */
void sim_limit_link(struct simulation *s, int node, double bytes_per_s);
void sim_unlimit_link(struct simulation *s, int node);
/* The bytes of records that reach a node in a second. */
double sim_inflow(const struct simulation *s, int node);

/* ---- sim_quorum.c ---- */

void sim_quorum_step(struct simulation *s);
void sim_elect_controller(struct simulation *s, int node);
/* Do the node's requests reach the present controller? */
bool sim_routed(struct simulation *s, struct sim_route *r);

/* ---- sim_brokers.c ---- */

void sim_brokers_step(struct simulation *s);
void sim_crash(struct simulation *s, int node);
void sim_end_orderly(struct simulation *s, int node);
void sim_start(struct simulation *s, int node, bool new_disk);
void sim_fence(struct simulation *s, int node, enum leader_change how, bool is_unclean);

/* ---- sim_partitions.c ---- */

void sim_partitions_step(struct simulation *s);
node_set sim_all_replicas(const struct sim_partition *p);
/* Does the node fetch from this leader? */
bool sim_fetches(struct simulation *s, int node, int leader);
/* Can its link not keep up with what is written? */
bool sim_is_too_slow(struct simulation *s, int node);
/* `left` leaves the ISR and, if it lost records, the eligible replicas. */
void sim_leave(struct simulation *s, struct sim_partition *p, node_set left,
	       node_set unclean, enum leader_change how);
void sim_elect_absent(struct simulation *s);
void sim_election_step(struct simulation *s);

/* ---- sim_records.c ---- */

/* The end of a log is lost on this node; `log`: "payments/0", NULL: of all. */
void sim_damage(struct simulation *s, int node, const char *log);
/* Notes what the present state of the partition may do to its records. */
void sim_note_losses(struct simulation *s, struct sim_partition *p);
void sim_note_repeats(const struct simulation *s, struct sim_workload *w);
/* May acknowledged records of this workload be lost by now? */
bool sim_may_lose(const struct simulation *s, const struct sim_workload *w);

/* ---- sim_service.c ---- */

enum sim_use {
	/* Of clients that connect anew: to read old records, and to write with acks=all. */
	USE_FIRST_RECORD,
	USE_REQUEST,
	/* Of clients that keep their connections. */
	USE_READ,
	USE_WRITE_LEADER,
	USE_WRITE_ALL
};

/* Why the cluster does not serve this client; RULE_NONE: it does. */
enum rule_id sim_partition_obstacle(struct simulation *s, const struct sim_partition *p,
				    enum sim_use use, const struct sim_workload *client);
/* Does the client use a leader that was replaced, and does not know it? */
bool sim_uses_stale_leader(struct simulation *s, const struct sim_partition *p,
			   enum sim_use use, const struct sim_workload *client);
bool sim_broker_responds(const struct simulation *s, int node);

/* ---- sim_clients.c ---- */

void sim_clients_make(struct simulation *s);
void sim_clients_look(struct simulation *s);
/* Ends the outages that are going on, after the last phase. */
void sim_end_outages(struct simulation *s);

/* ---- sim_requests.c ---- */

/* Sets the obstacles of a workload with `ask`. */
void sim_requests_look(struct simulation *s, struct sim_workload *w);

/* ---- sim_groups.c ---- */

/* The actions kill-client, stop-client, pause-client, start-client and scale-group. */
void sim_change_clients(struct simulation *s, const struct action_plan *a,
			node_set nodes);
/* The member, or ALL_MEMBERS, runs again. */
void sim_resume_client(struct simulation *s, size_t workload, int member);
/* The group has its planned size again. */
void sim_rescale_group(struct simulation *s, size_t workload);
void sim_session_look(struct simulation *s, struct sim_workload *w);
/* The partition of the topic that coordinates this group or transactional id. */
int sim_coordinator_of(struct simulation *s, const char *topic, const char *name);

/* ---- sim_transactions.c ---- */

bool sim_has_transactions(const struct plan *p);
void sim_transaction_look(struct simulation *s, struct sim_workload *w);
/* The producer hangs or has died. */
void sim_abandon_transaction(struct simulation *s, struct sim_workload *w);

/* ---- sim_adopt.c ---- */

/* Goes on with the recorded state of a real cluster. What it does not show, such as sessions, stays. */
void sim_adopt_state(struct simulation *s, const struct description *d);

/* ---- sim_actions.c ---- */

/* What an action does to one node, or to all that it selects at once. */
typedef void sim_node_action_fn(struct simulation *s, const struct action_plan *a,
				int node);
typedef void sim_action_fn(struct simulation *s, const struct action_plan *a,
			   node_set nodes);
/* Is there a claim for this value of a key, which is not its default? */
typedef bool sim_covers_fn(const struct action_plan *a, const struct param *p);

/* Begins an action on these nodes and returns at once. */
void sim_begin_action(struct simulation *s, const struct action_plan *a, node_set nodes);
/* Waits for the time at which the action of a run took effect, at most until `end_ns`, and begins it. */
void sim_replay_action(struct simulation *s, const struct action_plan *a, node_set nodes,
		       struct sim_recorded times, int64_t end_ns);
/* From the request of a planned action to its effect. */
int64_t sim_action_lead_ns(struct simulation *s, const struct action_plan *a);
/* When the present action is reverted; NEVER: not by time. */
int64_t sim_revert_time(struct simulation *s, const struct action_plan *a);
/* Adds the event that reverts the present action, if it has an end. */
void sim_revert_later(struct simulation *s, const struct action_plan *a,
		      enum sim_event_kind kind, int what);
void sim_revert_all(struct simulation *s);
bool sim_has_rule(const char *kind);
/* The schedule of model/plan/action_schedule.h that plays an action. */
enum sim_schedule {
	SIM_AT_ONCE,
	SIM_WAIT,
	SIM_REPEAT,
	SIM_STORM,
	SIM_CRASH_LOOP,
	SIM_ROLLING
};
enum sim_schedule sim_schedule_of(const char *kind);
/* Is this key of the action simulated? */
bool sim_reads_key(const char *kind, const char *key);
/* Why the key changes no forecast; NULL: it may. */
const char *sim_idle_key_reason(const char *kind, const char *key);
/* What there is no rule for, without the inner actions: "cpu", "kill with signal: SIGBUS". NULL:
 * there is one. `java`: for consumers of Kafka's Java client. Caller frees. */
char *sim_missing_rule(const struct action_plan *a, bool java);

/* ---- sim_disks.c ---- */

sim_node_action_fn sim_fill_disk, sim_corrupt, sim_wipe_disk;
sim_action_fn sim_cut_power;
sim_covers_fn sim_covers_fill_disk;
/* The end of `fill-disk`. */
void sim_free_disk(struct simulation *s, int node);

/* ---- sim_topics.c ---- */

sim_action_fn sim_elect, sim_configure;
sim_covers_fn sim_covers_configure;
void sim_unconfigure(struct simulation *s, size_t number);

/* ---- sim_schedule.c ---- */

/* Plays an action on the nodes that it selects now, and returns when the next one may begin. */
void sim_play_action(struct simulation *s, const struct action_plan *a);
bool sim_condition(const struct simulation *s, const char *kind, const char *want);
/* False: it depends on the machine or the application. */
bool sim_has_rule_for(const char *kind);
/* After the actions of a phase with `settle`; it includes the time of `for`. */
void sim_settle(struct simulation *s, const struct phase_plan *phase);

/* ---- sim_targets.c ---- */

/* Resolves a selector by the simulated state; 0: no node matches. `out_ids` (or NULL) also gets
 * the services that are no nodes. */
node_set sim_select(struct simulation *s, const char *selector, struct ids *out_ids);
/* Nodes by their ids; unknown ones are left out. */
node_set sim_node_set(const struct simulation *s, const struct ids *ids);

#endif
