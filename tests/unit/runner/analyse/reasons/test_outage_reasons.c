/* Why windows were ones: a stream of events made by hand for each reason. */
#include "base/file.h"
#include "base/mem.h"
#include "base/strbuf.h"
#include "fake_run.h"
#include "model/kafka/kafka_error.h"
#include "runner/analyse/analyse.h"
#include "unit.h"

enum {
	TRANSPORT = -195,
	MSG_TIMED_OUT = -192,
	TIMED_OUT = -185,
	NEVER_ASKED = -166,
	NOT_LEADER = 6,
	COORDINATOR_LOADS = 14,
	NOT_ENOUGH_REPLICAS = 19,
};

static struct fake k;

static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 3);
	(void)fake_phase(&k, "a", 0, 40000);
}

static void teardown(void)
{
	fake_release(&k);
}

/* Node `id` leads the quorum: its claim is renewed each half second, from one to the other. */
static void leads(int32_t id, int32_t epoch, int64_t from_ms, int64_t to_ms)
{
	for (int64_t at = from_ms; at <= to_ms; at += 500)
		fake_claim(&k, id, epoch, (int64_t)1000 * epoch + at / 500, at);
}

/* All is well until 10 s, with node 2 as the controller; then node `id` is killed. */
static void kill(int32_t id)
{
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 9500);
	fake_action(&k, "kill", id, 10000, 10050);
	fake_reach(&k, id, false, 10100);
}

static void kill_3(void)
{
	kill(3);
	leads(2, 2, 10000, 40000);
}

/* What node 1 tells of partition `p` from then on. */
static void told(int p, int32_t leader, const char *isr, int64_t at_ms)
{
	fake_metadata(&k, 1, 100 + at_ms, at_ms);
	fake_partition(&k, 1, "t", p, leader, isr, at_ms);
}

/* A load on partition `p`, out from 10 s to `to_ms`; what was due then comes in the end. */
static size_t outage(int p, enum acks acks, int64_t to_ms)
{
	size_t w = fake_producer(&k, "p", "t", acks);

	fake_load(&k, w, p, 0, 10000, 50, 5);
	fake_stalled(&k, w, p, 10000, to_ms, 50, to_ms);
	fake_load(&k, w, p, to_ms, 40000, 50, 5);
	return w;
}

/* As an outage; each record fails with that error 20 ms after it was due. */
static size_t refused(int p, int error, int64_t to_ms)
{
	size_t w = fake_producer(&k, "p", "t", ACKS_ALL);

	fake_load(&k, w, p, 0, 10000, 50, 5);
	for (int64_t at = 10000; at < to_ms; at += 50)
		(void)fake_failed(&k, w, p, at, at + 20, OUTCOME_REJECTED, error);
	fake_load(&k, w, p, to_ms, 40000, 50, 5);
	return w;
}

/* Questions to one part of an asker, unanswered from 10 s to `to_ms`. */
static size_t probe_requests(enum operation operation, int part, int error, int64_t to_ms)
{
	size_t w = fake_asker(&k, "w", operation, "t");

	fake_load(&k, w, part, 0, 10000, 100, 5);
	for (int64_t at = 10000; at < to_ms; at += 100)
		(void)fake_failed(&k, w, part, at, at + 1, OUTCOME_UNKNOWN, error);
	fake_load(&k, w, part, to_ms, 40000, 100, 5);
	return w;
}

static int64_t length(const struct window *w)
{
	return outage_end_ns(&w->outage) - outage_start_ns(&w->outage);
}

/* The only window's; whatever the reasons are, they make up its length. */
static const struct outage_reason *only_why(size_t w)
{
	const struct workload_finding *x = &fake_analyse(&k)->workloads[w];
	int64_t sum = 0;

	ck_assert_uint_eq(x->n_windows, 1);
	for (int r = 0; r < REASON_COUNT; r++)
		sum += x->windows[0].why.ns[r];
	ck_assert_int_eq(sum, length(&x->windows[0]));
	return &x->windows[0].why;
}

static void assert_reason(const struct outage_reason *why, enum reason reason)
{
	ck_assert_str_eq(reason_name(why->reason), reason_name(reason));
}

static void assert_share(const struct outage_reason *why, enum reason reason, int64_t ms)
{
	ck_assert_msg(llabs(why->ns[reason] - MS(ms)) <= MS(60), "%s: %.3f s, not %.3f s",
		      reason_name(reason), (double)why->ns[reason] / 1e9,
		      (double)ms / 1e3);
}

static void assert_evidence(const struct outage_reason *why, size_t i, const char *text)
{
	ck_assert_uint_gt(why->n_evidence, i);
	ck_assert_str_eq(why->evidence[i].en, text);
}

/* ---- partitions ---- */

SUITE(.setup = setup, .teardown = teardown);

TEST(writes_wait_for_a_dead_node_that_is_in_sync_by_the_metadata)
{
	size_t w = outage(0, ACKS_ALL, 19300);
	const struct outage_reason *why;

	kill_3();
	told(0, 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_DEAD_IN_ISR);
	assert_share(why, REASON_DEAD_IN_ISR, 9000);
	assert_share(why, REASON_CLIENT_ARTEFACT, 300);
	assert_evidence(why, 0,
			"kafka3 (kill at +10.00 s) was in the ISR of t/0 until +19.00 s");
}

TEST(a_partition_led_by_the_dead_node_has_no_leader)
{
	size_t w = outage(2, ACKS_LEADER, 19300);
	const struct outage_reason *why;

	kill_3();
	told(2, 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_NO_LEADER);
	assert_share(why, REASON_NO_LEADER, 9000);
	assert_evidence(why, 0,
			"kafka3 (kill at +10.00 s) was the leader of t/2 until +19.00 s");
}

TEST(a_partition_whose_metadata_name_nobody_has_no_leader)
{
	size_t w = outage(0, ACKS_LEADER, 15000);
	const struct outage_reason *why;

	kill_3();
	told(0, -1, "1", 10050);
	told(0, 1, "1", 14900);
	why = only_why(w);
	assert_reason(why, REASON_NO_LEADER);
	assert_evidence(
		why, 0,
		"t/0 had no leader from +10.05 s until +14.90 s; kafka2 was running, but "
		"could not become the leader of t/0: only kafka1 had all records");
}

/* Two replicas are in sync during an outage from 10 s to 25 s. */
static const struct outage_reason *why_with_two_in_sync(void)
{
	size_t w = outage(0, ACKS_ALL, 25000);

	kill_3();
	told(0, 1, "12", 10100);
	return only_why(w);
}

static void configure_step(enum step step, const char *min_isr, int64_t at_ms)
{
	struct event ev = EVENT(ACTION, MS(at_ms));

	ev.name = xstrdup("configure");
	ev.step = step;
	effect_add_setting(&ev.effect, "t", "min.insync.replicas", min_isr);
	fake_event(&k, ev);
}

TEST(the_minimum_of_the_brokers_counts)
{
	params_release(&k.run.header.plan.topics[0].config);
	fake_brokers_min_isr(&k, 3);
	assert_reason(why_with_two_in_sync(), REASON_BELOW_MIN_ISR);
}

TEST(a_configured_minimum_counts_until_it_is_reverted)
{
	const struct outage_reason *why;

	configure_step(STEP_EFFECTIVE, "3", 5000);
	configure_step(STEP_UNDONE, "2", 24500);
	why = why_with_two_in_sync();
	assert_reason(why, REASON_BELOW_MIN_ISR);
	assert_share(why, REASON_BELOW_MIN_ISR, 14400);
	assert_evidence(
		why, 0,
		"the ISR of t/0 had 2 members until +24.50 s, and min.insync.replicas is 3");
}

TEST(with_an_unknown_minimum_the_client_is_not_blamed)
{
	const struct outage_reason *why;

	params_release(&k.run.header.plan.topics[0].config);
	why = why_with_two_in_sync();
	assert_reason(why, REASON_UNKNOWN);
	assert_evidence(
		why, 0,
		"the ISR of t/0 had 2 members, and min.insync.replicas is unknown; in effect then: kill kafka3 at +10.00 s");
	ck_assert_int_eq(k.findings.workloads[0].windows[0].attribution.client_share_ns,
			 NEVER);
}

TEST(a_small_isr_is_below_the_minimum)
{
	size_t w = outage(0, ACKS_ALL, 25000);
	const struct outage_reason *why;

	kill_3();
	told(0, 1, "1", 10100);
	told(0, 1, "12", 24500);
	why = only_why(w);
	assert_reason(why, REASON_BELOW_MIN_ISR);
	assert_share(why, REASON_BELOW_MIN_ISR, 14400);
	assert_evidence(
		why, 0,
		"the ISR of t/0 had 1 member until +24.50 s, and min.insync.replicas is 2");
}

TEST(who_asks_for_acks_1_does_not_mind_the_isr)
{
	size_t w = outage(0, ACKS_LEADER, 10600);
	const struct outage_reason *why;

	kill_3();
	told(0, 1, "1", 10100);
	why = only_why(w);
	assert_reason(why, REASON_ANSWERS_LATE);
	assert_share(why, REASON_ANSWERS_LATE, 600);
}

TEST(a_window_nobody_caused_has_a_reason_all_the_same)
{
	size_t w = outage(0, ACKS_ALL, 12000);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	told(0, 1, "1", 10000);
	told(0, 1, "12", 11900);
	assert_reason(only_why(w), REASON_BELOW_MIN_ISR);
	ck_assert_int_eq(k.findings.workloads[w].windows[0].outage.action, -1);
}

TEST(a_node_that_only_stopped_answering_is_told_so)
{
	size_t w = outage(0, ACKS_ALL, 19300);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_reach(&k, 3, false, 10020);
	told(0, 1, "12", 19000);
	assert_evidence(
		only_why(w), 0,
		"kafka3 (no response from +10.02 s on) was in the ISR of t/0 until +19.00 s");
}

TEST(what_lasted_longer_than_the_window_is_told_so)
{
	size_t w = outage(0, ACKS_ALL, 12000);

	kill_3();
	assert_evidence(
		only_why(w), 0,
		"kafka3 (kill at +10.00 s) was in the ISR of t/0 beyond +12.00 s");
}

/* ---- writes that a new leader had ---- */

/* Node `node` responded to producer p at `at_ms`, `took_ms` after its request. */
static void responded(int32_t node, int64_t at_ms, int64_t took_ms)
{
	struct event ev = EVENT(RESPONSE, MS(at_ms));

	ev.name = xstrdup("p");
	ev.node = node;
	ev.late_ns = MS(took_ms);
	fake_event(&k, ev);
}

/* Node 3 is stopped at 10 s, and hands partition 0 to node 1, which has the writes from 10.3 s on. */
static void stop_3(void)
{
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	told(0, 3, "123", 100);
	fake_action(&k, "stop", 3, 10000, 10050);
	told(0, 1, "12", 10100);
	fake_reach(&k, 3, false, 10600);
}

TEST(a_new_leader_that_confirms_late_waited_for_a_replica)
{
	size_t w = outage(0, ACKS_ALL, 12000);
	const struct attribution *a;
	const struct outage_reason *why;

	stop_3();
	responded(1, 12000, 1700);
	why = only_why(w);
	a = &k.findings.workloads[w].windows[0].attribution;
	assert_reason(why, REASON_REPLICA_BACKOFF);
	assert_share(why, REASON_REPLICA_BACKOFF, 1700);
	assert_evidence(
		why, 0,
		"kafka1 had become a leader; it received writes at +10.30 s and confirmed "
		"them at +12.00 s, when all replicas had copied them");
	ck_assert_int_ge(a->cluster_share_ns, MS(1900));
	ck_assert_int_le(a->client_share_ns, MS(60));
}

TEST(without_a_new_leader_a_late_response_proves_nothing)
{
	size_t w = outage(0, ACKS_ALL, 12000);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	responded(1, 12000, 1700);
	assert_reason(only_why(w), REASON_ANSWERS_LATE);
}

TEST(writes_with_acks_1_wait_for_no_replica)
{
	const struct outage_reason *why;
	size_t w = outage(0, ACKS_LEADER, 12000);

	stop_3();
	responded(1, 12000, 1700);
	why = only_why(w);
	assert_reason(why, REASON_ANSWERS_LATE); /* the leader had them, not the client */
	assert_share(why, REASON_REPLICA_BACKOFF, 0);
}

/* ---- nodes that come back, and nodes that only clients miss ---- */

/* Node 1 says which brokers are registered and unfenced. */
static void unfenced(const char *ids, int64_t at_ms)
{
	struct event ev = EVENT(REGISTERED, MS(at_ms));

	ev.node = 1;
	for (; *ids; ids++)
		ids_add(&ev.ids, *ids - '0');
	fake_event(&k, ev);
}

TEST(writes_wait_for_a_replica_that_is_coming_back)
{
	size_t w = outage(0, ACKS_ALL, 14000);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "kill", 3, 2000, 2050);
	fake_reach(&k, 3, false, 2100);
	told(0, 1, "12", 2200);
	fake_action(&k, "start", 3, 9000, 9100);
	fake_reach(&k, 3, true, 9900);
	unfenced("123", 10000);
	told(0, 1, "123", 13900);
	why = only_why(w);
	assert_reason(why, REASON_REPLICA_RETURNING);
	assert_evidence(
		why, 0,
		"kafka3 was running again, but not yet in the ISR of t/0 until +13.90 s");
	ck_assert_str_eq(
		k.findings.actions[k.findings.workloads[w].windows[0].outage.action].kind,
		"start");
}

TEST(nobody_waits_for_a_replica_that_was_away_for_long)
{
	size_t w = outage(0, ACKS_ALL, 14000);

	fake_healthy(&k, 3, -29000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "kill", 3, -25000, -24950);
	fake_reach(&k, 3, false, -24900);
	told(0, 1, "12", -24000);
	fake_reach(&k, 3, true, 9900);
	unfenced("123", 10000);
	told(0, 1, "123", 13900);
	assert_reason(only_why(w), REASON_ANSWERS_LATE);
}

TEST(a_leader_that_clients_cannot_reach_is_not_dead)
{
	size_t w = outage(2, ACKS_LEADER, 20300);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "partition", 3, 10000, 10050);
	params_set(&k.run.header.plan.phases[0].actions[0].params, "from", "clients", 0);
	fake_reach(&k, 3, false, 10500);
	fake_action(&k, "heal", 3, 20000, 20050);
	fake_reach(&k, 3, true, 20100);
	why = only_why(w);
	assert_reason(why, REASON_UNREACHABLE);
	assert_share(why, REASON_UNREACHABLE, 10000);
	assert_evidence(why, 0,
			"kafka3 led t/2, but clients could not reach it until +20.00 s");
}

LOOP_TEST(dropped_responses_are_the_reason_at_their_broker_only, 2)
{
	size_t w = outage(2, ACKS_ALL, 20000);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "lose-responses", _i ? 1 : 3, 10000, 10050);
	fake_action(&k, "heal", _i ? 1 : 3, 20000, 20050);
	assert_reason(only_why(w), _i ? REASON_ANSWERS_LATE : REASON_RESPONSES_LOST);
}

/* Who writes with acks=all waits for the others in vain; one that asks for acks=1 is not affected by them. */
LOOP_TEST(a_leader_that_only_nodes_cannot_reach_serves_acks_1, 2)
{
	static const enum acks asked[] = {ACKS_LEADER, ACKS_ALL};
	static const enum reason want[] = {REASON_ANSWERS_LATE, REASON_LEADER_CUT_OFF};
	size_t w = outage(2, asked[_i], 14000);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "partition", 3, 10000, 10050);
	assert_reason(only_why(w), want[_i]);
}

TEST(what_is_down_for_long_is_still_the_cause)
{
	size_t w = outage(2, ACKS_ALL, 15000);
	const struct window *x;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "kill", 3, 2000, 2050);
	fake_reach(&k, 3, false, 2100);
	told(2, -1, "3", 2200);
	told(2, 1, "12", 14900);
	assert_reason(only_why(w), REASON_NO_LEADER);
	x = &k.findings.workloads[w].windows[0];
	ck_assert_int_ge(x->outage.action, 0);
	assert_evidence(
		&x->why, 0,
		"t/2 had no leader from +2.20 s until +14.90 s; kafka1 was running, but "
		"could not become the leader of t/2: only kafka3 had all records");
}

TEST(the_only_broker_is_down_and_no_quorum_is_missed)
{
	size_t w = outage(0, ACKS_LEADER, 20000);

	k.run.header.topology.len = 1;
	fake_reach(&k, 1, true, -1000);
	told(0, 1, "1", -900);
	leads(1, 1, -500, 9500);
	fake_action(&k, "kill", 1, 10000, 10050);
	fake_reach(&k, 1, false, 10100);
	fake_reach(&k, 1, true, 19500);
	leads(1, 2, 19500, 40000);
	assert_reason(only_why(w), REASON_NODE_DOWN);
	k.run.header.topology.len = 3;
}

/* ---- the quorum ---- */

static void docker_tells(const char *what, int32_t node, int64_t at_ms)
{
	struct event ev = EVENT(ENGINE, MS(at_ms));

	ev.node = node;
	ev.name = xstrdup(what);
	ev.exit_code = 1;
	fake_event(&k, ev);
}

static void dies(int32_t node, int64_t at_ms)
{
	fake_action(&k, "kill", node, at_ms, at_ms + 50);
	fake_reach(&k, node, false, at_ms + 100);
	docker_tells("die", node, at_ms);
}

TEST(too_few_voters_are_counted)
{
	size_t w = outage(0, ACKS_ALL, 25000);

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 9900);
	dies(2, 10000);
	dies(3, 10000);
	docker_tells("start", 3, 19000);
	fake_reach(&k, 3, true, 19900);
	leads(1, 3, 20000, 40000);
	assert_evidence(only_why(w), 0,
			"the quorum had no leader from +10.00 s until +20.00 s; 1 of 3 "
			"voters was running, and a majority is 2");
}

TEST(without_a_quorum_nobody_mends_a_dead_leader_and_that_is_named_first)
{
	size_t w = outage(2, ACKS_ALL, 25000);
	const struct outage_reason *why;

	k.run.header.topology.nodes[1].roles = ROLE_CONTROLLER;
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 4500);
	fake_action(&k, "kill", 2, 4900, 4950); /* the only controller */
	fake_reach(&k, 2, false, 5000);
	fake_action(&k, "kill", 3, 10000, 10050);
	fake_reach(&k, 3, false, 10100);
	fake_reach(&k, 2, true, 20000);
	leads(2, 3, 20000, 40000);
	told(2, 1, "1", 24000);
	told(2, 1, "12", 24500);
	why = only_why(w);
	assert_reason(why, REASON_NO_QUORUM);
	assert_share(why, REASON_NO_QUORUM, 10000);
	assert_share(why, REASON_NO_LEADER, 4000);
	assert_share(why, REASON_BELOW_MIN_ISR, 500);
	assert_evidence(why, 0, "the quorum had no leader from +4.90 s until +20.00 s");
	assert_evidence(why, 1,
			"kafka3 (kill at +10.00 s) was the leader of t/2 until +24.00 s");
}

TEST(a_lost_quorum_stops_nobody_who_can_be_served)
{
	size_t w = outage(0, ACKS_ALL, 10600);

	k.run.header.topology.nodes[1].roles = ROLE_CONTROLLER;
	fake_healthy(&k, 3, -1000);
	fake_partition(&k, 1, "t", 0, 1, "13", -900);
	leads(2, 2, -500, 9500);
	fake_action(&k, "kill", 2, 10000, 10050);
	fake_reach(&k, 2, false, 10100);
	assert_reason(only_why(w), REASON_ANSWERS_LATE);
}

TEST(a_controller_that_was_cut_off_leads_nobody_though_it_claims_on)
{
	size_t w = probe_requests(OPERATION_ADMIN, 0, TIMED_OUT, 12600);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 10000);
	fake_action(&k, "partition", 2, 10000, 10050);
	leads(3, 3, 12500, 40000);
	why = only_why(w);
	assert_reason(why, REASON_NO_QUORUM);
	assert_share(why, REASON_NO_QUORUM, 2550);
	assert_evidence(why, 0, "the quorum had no leader from +10.05 s until +12.50 s");
}

TEST(where_no_controller_was_ever_seen_none_is_missed)
{
	size_t w = outage(2, ACKS_ALL, 19300);

	for (int32_t id = 1; id <= 3; id++)
		fake_reach(&k, id, true, -1000);
	told(2, 3, "123", -900);
	fake_action(&k, "kill", 3, 10000, 10050);
	fake_reach(&k, 3, false, 10100);
	told(2, 1, "12", 19000);
	assert_reason(only_why(w), REASON_NO_LEADER);
}

/* ---- questions ---- */

TEST(a_broker_that_is_asked_for_itself_is_down)
{
	size_t w = probe_requests(OPERATION_METADATA, 2, TRANSPORT, 20000);
	const struct outage_reason *why;

	kill_3();
	fake_reach(&k, 3, true, 19500);
	why = only_why(w);
	assert_reason(why, REASON_NODE_DOWN);
	assert_share(why, REASON_CLIENT_ARTEFACT, 450);
	assert_evidence(why, 0, "kafka3 (kill at +10.00 s) was down until +19.50 s");
}

/* Node 2, the controller, is killed; node 1 takes over at 12 s. */
static void kill_controller(void)
{
	kill(2);
	leads(1, 3, 12000, 40000);
}

TEST(a_question_that_hangs_on_after_the_election_did_not_reach_the_controller)
{
	size_t w = probe_requests(OPERATION_DESCRIBE, 0, TIMED_OUT, 20000);
	const struct outage_reason *why;

	kill_controller();
	why = only_why(w);
	assert_reason(why, REASON_CONTROLLER_NOT_REACHED);
	assert_share(why, REASON_NO_QUORUM, 2050);
	assert_share(why, REASON_CONTROLLER_NOT_REACHED, 7950);
	assert_evidence(
		why, 0,
		"kafka1 was the active controller from +12.00 s on, but was not reached");
}

TEST(a_refused_connection_is_not_the_controllers_fault)
{
	size_t w = probe_requests(OPERATION_DESCRIBE, 0, TRANSPORT, 20000);

	kill_controller();
	assert_reason(only_why(w), REASON_CLIENT_ARTEFACT);
}

TEST(a_due_time_that_was_never_asked_says_why)
{
	size_t w = probe_requests(OPERATION_DESCRIBE, 0, NEVER_ASKED, 20000);
	const struct outage_reason *why;

	kill_controller();
	why = only_why(w);
	assert_evidence(
		why, why->n_evidence - 1,
		"100 x _TIMED_OUT_QUEUE: not sent, because the previous request had no response yet");
}

/* The group "kchaos-group-w" has partition 1 of ten. */
static void coordinators(const char *topic, int32_t leader, const char *isr,
			 int64_t at_ms)
{
	fake_metadata(&k, 1, 100 + at_ms, at_ms);
	for (int p = 0; p < 10; p++)
		fake_partition(&k, 1, topic, p, leader, isr, at_ms);
}

static void offsets(int32_t leader, const char *isr, int64_t at_ms)
{
	coordinators("__consumer_offsets", leader, isr, at_ms);
}

TEST(a_group_whose_coordinator_died_waits_for_the_next_one)
{
	size_t w = probe_requests(OPERATION_GROUP, 0, TRANSPORT, 20000);
	const struct outage_reason *why;

	offsets(3, "123", 1);
	kill_3();
	offsets(1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_COORDINATOR_GONE);
	assert_evidence(why, 0,
			"kafka3 (kill at +10.00 s) was the leader of "
			"__consumer_offsets/1 until +19.00 s");
}

TEST(a_coordinator_that_says_it_is_none_is_gone)
{
	size_t w = probe_requests(OPERATION_GROUP, 0, COORDINATOR_LOADS, 13000);

	offsets(1, "123", 1);
	kill_3();
	offsets(1, "12", 10100);
	assert_reason(only_why(w), REASON_COORDINATOR_GONE);
}

TEST(transactions_whose_coordinator_died_wait_for_the_next_one)
{
	size_t w = fake_producer(&k, "p", "t", ACKS_ALL);
	const struct outage_reason *why;

	k.run.header.plan.workloads[w].commit_every_ns = NS_PER_S;
	fake_load(&k, w, 1, 0, 10000, 50, 5);
	fake_stalled(&k, w, 1, 10000, 19500, 50, 19500);
	fake_load(&k, w, 1, 19500, 40000, 50, 5);
	coordinators("__transaction_state", 3, "123", 1);
	kill_3();
	told(1, 2, "12", 10020);
	coordinators("__transaction_state", 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_COORDINATOR_GONE);
	assert_evidence(
		why, 0,
		"kafka3 (kill at +10.00 s) was the coordinator of the transactions of 'p' until +19.00 s");
}

/* What member 0 of the consumer "c" tells. */
static void member(enum fact_id what, const char *partitions, int64_t at_ms)
{
	fake_client(&k, "c", 0, what, partitions, at_ms);
}

/* A consumer of the group "c" that receives nothing of partition 1 from 10 s to `to_ms`. */
static size_t reads(int64_t to_ms)
{
	size_t p = fake_producer(&k, "p", "t", ACKS_ALL);
	size_t c = fake_consumer(&k, "c", "t");

	k.run.header.plan.workloads[c].group = xstrdup("c");
	for (int64_t at = 0; at < 40000; at += 50) {
		uint32_t seq = fake_acked(&k, p, 1, at, at + 5);

		fake_received(&k, c, p, seq, 1,
			      at < 10000 || at >= to_ms ? at + 10 : to_ms);
	}
	return c;
}

TEST(a_partition_that_no_member_has_waits_for_the_group)
{
	size_t w = reads(14000);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	member(FACT_ASSIGNED, "t/0,1,2", -500);
	member(FACT_REVOKED, "t/0,1,2", 10020);
	member(FACT_ASSIGNED, "t/0,2", 11000); /* the other ones */
	member(FACT_ASSIGNED, "t/1", 13000);
	why = only_why(w);
	assert_reason(why, REASON_REBALANCE);
	assert_share(why, REASON_REBALANCE, 3000);
	assert_share(why, REASON_CLIENT_ARTEFACT, 850); /* to the middle of the bar */
	assert_evidence(why, 0,
			"no member of 'c' was assigned t/1 from +10.02 s until +13.00 s");
}

TEST(a_group_without_its_coordinator_cannot_give_partitions_away)
{
	size_t w = reads(20000);
	const struct outage_reason *why;

	offsets(3, "123", 1);
	kill_3();
	told(1, 2, "12", 10020);
	member(FACT_ASSIGNED, "t/0,1,2", -500);
	member(FACT_REVOKED, "t/0,1,2", 10020);
	offsets(1, "12", 19000);
	member(FACT_ASSIGNED, "t/0,1,2", 19900);
	why = only_why(w);
	assert_reason(why, REASON_COORDINATOR_GONE);
	assert_share(why, REASON_REBALANCE, 900);
	assert_evidence(
		why, 0,
		"kafka3 (kill at +10.00 s) was the coordinator of 'c' until +19.00 s");
}

/* Each group's offsets have one replica. */
static void offsets_on_3_alone(int32_t leader, int64_t at_ms)
{
	fake_metadata(&k, 1, 100 + at_ms, at_ms);
	for (int p = 0; p < 10; p++) {
		struct event ev = EVENT(PARTITION, MS(at_ms));

		ev.node = 1;
		ev.topic = xstrdup("__consumer_offsets");
		ev.partition = p;
		ev.leader = leader;
		ids_add(&ev.replicas, 3);
		ids_add(&ev.isr, 3);
		fake_event(&k, ev);
	}
}

TEST(a_group_whose_offsets_are_on_one_node_needs_that_node)
{
	size_t w = reads(20000);
	const struct outage_reason *why;

	offsets_on_3_alone(3, 1);
	kill_3();
	told(1, 2, "12", 10020);
	member(FACT_ASSIGNED, "t/0,1,2", -500);
	offsets_on_3_alone(-1, 9990);
	member(FACT_REVOKED, "t/0,1,2", 10020);
	offsets_on_3_alone(3, 19000);
	member(FACT_ASSIGNED, "t/0,1,2", 19900);
	why = only_why(w);
	assert_reason(why, REASON_COORDINATOR_GONE);
	ck_assert_msg(
		strstr(why->evidence[0].en, "; __consumer_offsets/") &&
			strstr(why->evidence[0].en, " has only one replica, on kafka3"),
		"%s", why->evidence[0].en);
}

TEST(who_keeps_its_partition_does_not_mind_the_coordinator)
{
	size_t w = reads(14000);

	offsets(3, "123", 1);
	kill_3();
	told(1, 2, "12", 10020);
	member(FACT_ASSIGNED, "t/0,1,2", -500);
	assert_share(only_why(w), REASON_COORDINATOR_GONE, 0);
}

/* ---- whose picture was old ---- */

/* Partition 0 moves from node 3 to node 1 at `moved_ms`, which node 2 does not hear of until `heard_ms`. */
static void moves_unheard(int64_t moved_ms, int64_t heard_ms)
{
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	for (int32_t id = 1; id <= 3; id++)
		fake_partition(&k, id, "t", 0, 3, "123", -900);
	for (int32_t id = 1; id <= 3; id++) {
		struct event ev = EVENT(PARTITION, MS(id == 2 ? heard_ms : moved_ms));

		ev.node = id;
		ev.topic = xstrdup("t");
		ev.leader = 1;
		ev.epoch = 1;
		ids_add(&ev.replicas, 1);
		ids_add(&ev.isr, 1);
		ids_add(&ev.replicas, 3);
		ids_add(&ev.isr, 3);
		if (id != 2)
			fake_metadata(&k, id, 200, moved_ms);
		fake_event(&k, ev);
	}
}

TEST(a_broker_that_tells_an_earlier_leader_makes_metadata_stale)
{
	size_t w = outage(0, ACKS_ALL, 14000);
	const struct outage_reason *why;

	moves_unheard(10100, 13900);
	why = only_why(w);
	assert_reason(why, REASON_STALE_METADATA);
	assert_share(why, REASON_STALE_METADATA, 3900);
	assert_evidence(why, 0, "kafka2 reported a former leader of t/0 until +13.90 s");
}

TEST(brokers_that_hear_of_a_move_one_after_the_other_are_not_stale)
{
	size_t w = outage(0, ACKS_ALL, 10500);

	moves_unheard(10100, 10450);
	ck_assert_int_eq(only_why(w)->ns[REASON_STALE_METADATA], 0);
}

TEST(a_client_that_had_found_the_leader_long_ago_is_not_misled)
{
	size_t w = outage(0, ACKS_ALL, 14000);

	moves_unheard(5000, 13900);
	assert_reason(only_why(w), REASON_ANSWERS_LATE);
}

TEST(a_new_client_is_misled_whenever_it_comes)
{
	size_t w = probe_requests(OPERATION_NEW_CLIENT, 0, TIMED_OUT, 14000);

	moves_unheard(5000, 13900);
	assert_reason(only_why(w), REASON_STALE_METADATA);
}

TEST(who_is_told_that_the_leader_moved_had_old_metadata)
{
	size_t w = refused(0, NOT_LEADER, 14000);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	why = only_why(w);
	assert_reason(why, REASON_STALE_METADATA);
	assert_evidence(why, 0,
			"80 x NOT_LEADER_OR_FOLLOWER: the leader moved, or the client's "
			"metadata is old");
}

/* ---- the client, and what is not known ---- */

TEST(what_remains_when_the_cluster_serves_again_is_the_clients)
{
	size_t w = outage(2, ACKS_ALL, 20000);
	const struct outage_reason *why;

	kill_3();
	told(2, 1, "12", 12000);
	why = only_why(w);
	assert_reason(why, REASON_CLIENT_ARTEFACT);
	assert_share(why, REASON_NO_LEADER, 2000);
	assert_share(why, REASON_CLIENT_ARTEFACT, 8000);
	assert_evidence(
		why, 0,
		"kafka1 was the leader of t/2 and available from +12.00 s on; the client had been using kafka3 (kill at +10.00 s)");
	assert_evidence(why, 1, "the next successful response came 7.97 s later");
}

TEST(a_leader_that_moved_just_before_leaves_the_rest_to_the_client)
{
	size_t w = outage(2, ACKS_ALL, 12000);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "stop", 3, 9800, 13000);
	told(2, 1, "12", 9900); /* the last answer came at 9.955 s */
	fake_reach(&k, 3, false, 13000);
	why = only_why(w);
	assert_reason(why, REASON_CLIENT_ARTEFACT);
	assert_evidence(why, 0,
			"kafka1 was the leader of t/2 and available from +9.90 s on");
}

/* Records are thin here: the start's bar is 1 s wide. */
TEST(what_stood_in_the_way_within_the_bar_leaves_the_rest_to_the_client)
{
	size_t w = fake_producer(&k, "p", "t", ACKS_LEADER);
	const struct outage_reason *why;

	fake_load(&k, w, 2, 0, 10000, 1000, 5);
	fake_stalled(&k, w, 2, 10000, 14000, 1000, 14000);
	fake_load(&k, w, 2, 14000, 40000, 1000, 5);
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	told(2, -1, "12", 9100);
	told(2, 1, "12", 9300);
	why = only_why(w);
	assert_reason(why, REASON_CLIENT_ARTEFACT);
	assert_evidence(why, 0,
			"kafka1 was the leader of t/2 and available from +9.30 s on");
}

TEST(what_was_late_before_the_fault_is_not_the_faults)
{
	size_t w = outage(0, ACKS_ALL, 19300);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	fake_action(&k, "kill", 3, 13000, 13050);
	fake_reach(&k, 3, false, 13100);
	told(0, 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_DEAD_IN_ISR);
	assert_share(why, REASON_DEAD_IN_ISR, 6000);
	assert_share(why, REASON_ANSWERS_LATE, 3000);
}

TEST(what_was_never_answered_while_all_was_well_is_unknown)
{
	size_t w = refused(0, MSG_TIMED_OUT, 14000);
	const struct outage_reason *why;

	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
	why = only_why(w);
	assert_reason(why, REASON_UNKNOWN);
	assert_evidence(why, 0, "80 of 81 failed, and no cause was observed");
}

TEST(without_an_observer_the_reason_is_unknown)
{
	size_t w = outage(0, ACKS_ALL, 14000);

	assert_reason(only_why(w), REASON_UNKNOWN);
}

TEST(without_an_observer_the_errors_may_tell)
{
	size_t w = refused(0, NOT_ENOUGH_REPLICAS, 14000);

	assert_reason(only_why(w), REASON_BELOW_MIN_ISR);
}

TEST(while_the_observer_did_not_look_nothing_is_known)
{
	size_t w = outage(0, ACKS_ALL, 19300);
	const struct outage_reason *why;

	kill_3();
	fake_gap(&k, 5000, 17000);
	told(0, 1, "12", 19000);
	why = only_why(w);
	assert_share(why, REASON_UNKNOWN, 5000);
	assert_share(why, REASON_DEAD_IN_ISR, 4000);
	assert_reason(why, REASON_UNKNOWN);
	assert_evidence(
		why, 0,
		"monitoring has no data at +12.00 s; in effect then: kill kafka3 at +10.00 s");
}

/* ---- each reason needs its evidence ---- */

static void all_is_well(void)
{
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 40000);
}

/* An action at 10 s. Returns its effect on `node`, which is valid until the next event. */
static struct effect *fault(const char *kind, int32_t node)
{
	size_t i = k.run.timeline.len;

	fake_action(&k, kind, node, 10000, 10050);
	while (k.run.timeline.at[i].step != STEP_EFFECTIVE)
		i++;
	return &k.run.timeline.at[i].effect;
}

static const struct attribution *shares_of(size_t w)
{
	return &k.findings.workloads[w].windows[0].attribution;
}

TEST(the_end_of_the_last_phase_is_no_loss_of_the_quorum)
{
	size_t w = fake_producer(&k, "p", "t", ACKS_ALL);
	const struct outage_reason *why;

	fake_load(&k, w, 0, 0, 39000, 50, 5);
	fake_stalled(&k, w, 0, 39000, 40000, 50, 48000);
	fake_healthy(&k, 3, -1000);
	leads(2, 2, -500, 50000);
	dies(3, 39000);
	told(0, 1, "12", 47900);
	why = only_why(w);
	assert_reason(why, REASON_DEAD_IN_ISR);
	assert_share(why, REASON_NO_QUORUM, 0);
}

TEST(a_controller_that_only_the_observer_misses_is_no_loss_of_the_quorum)
{
	size_t w = outage(2, ACKS_LEADER, 19300);
	const struct outage_reason *why;

	kill(3);
	fake_reach(&k, 2, false, 10000);
	told(2, 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_NO_LEADER);
	assert_share(why, REASON_NO_QUORUM, 0);
}

TEST(a_leader_that_is_only_silent_is_not_dead)
{
	size_t w = outage(2, ACKS_ALL, 14000);
	const struct outage_reason *why;

	all_is_well();
	fake_reach(&k, 3, false, 10020);
	fake_reach(&k, 3, true, 13990);
	why = only_why(w);
	assert_reason(why, REASON_ANSWERS_LATE);
	assert_evidence(why, 1, "kafka3 did not respond to the observer at +10.02 s");
}

TEST(a_full_disk_is_no_dead_node_while_the_node_runs)
{
	size_t w = outage(0, ACKS_ALL, 12000);
	const struct outage_reason *why;

	all_is_well();
	(void)fault("fill-disk", 3);
	why = only_why(w);
	assert_reason(why, REASON_ANSWERS_LATE);
	assert_evidence(
		why, 0,
		"the cause was not found; all 40 received a response; in effect then: fill-disk kafka3 at +10.00 s");
	ck_assert_int_eq(shares_of(w)->client_share_ns, NEVER);
}

/* t/0 is led by node 1. */
static const struct {
	const char *kind;
	int32_t node;
	/* the nodes on its other side, such as "2,3", or "clients"; "": all */
	const char *peers;
	enum acks acks;
	enum reason reason;
	const char *listener;
} link_faults[] = {
	{"partition", 1, "2,3", ACKS_ALL, REASON_LEADER_CUT_OFF, nullptr},
	{"partition", 3, "1", ACKS_ALL, REASON_FOLLOWER_CUT_OFF, nullptr},
	{"partition", 3, "2", ACKS_ALL, REASON_ANSWERS_LATE, nullptr},
	{"partition", 1, "3", ACKS_ALL, REASON_ANSWERS_LATE, "controller"},
	{"disconnect", 1, "", ACKS_LEADER, REASON_UNREACHABLE, nullptr},
	{"disconnect", 1, "", ACKS_ALL, REASON_LEADER_CUT_OFF, nullptr},
	{"rate", 3, "", ACKS_ALL, REASON_SLOWED, nullptr},
	{"rate", 3, "", ACKS_LEADER, REASON_ANSWERS_LATE, nullptr},
	{"cpu", 1, "", ACKS_LEADER, REASON_SLOWED, nullptr},
	{"loss", 3, "1", ACKS_ALL, REASON_SLOWED, nullptr},
	{"loss", 3, "2", ACKS_ALL, REASON_ANSWERS_LATE, nullptr},
	{"delay", 3, "clients", ACKS_ALL, REASON_ANSWERS_LATE, nullptr},
	{"delay", 1, "clients", ACKS_ALL, REASON_SLOWED, nullptr},
};

LOOP_TEST(a_fault_explains_an_outage_only_on_what_the_request_needs,
	  ARRAY_LEN(link_faults))
{
	size_t w = outage(0, link_faults[_i].acks, 14000);
	const char *peers = link_faults[_i].peers;
	struct effect *x;

	all_is_well();
	x = fault(link_faults[_i].kind, link_faults[_i].node);
	x->listener = xstrdup_or_null(link_faults[_i].listener);
	if (strcmp(peers, "clients") == 0)
		x->flags |= EFFECT_ON_CLIENTS;
	else
		(void)ids_from_text(peers, strlen(peers), 0, &x->peers);
	assert_reason(only_why(w), link_faults[_i].reason);
	ck_assert_int_eq(shares_of(w)->client_share_ns,
			 link_faults[_i].reason == REASON_ANSWERS_LATE ? NEVER : 0);
}

TEST(a_fault_that_was_healed_slows_nothing)
{
	size_t w = outage(0, ACKS_ALL, 20000);

	all_is_well();
	(void)fault("rate", 3);
	fake_action(&k, "heal", 3, 11900, 12000);
	assert_share(only_why(w), REASON_SLOWED, 2000);
}

TEST(a_broker_that_ends_by_itself_has_exited)
{
	size_t w = outage(2, ACKS_ALL, 19300);
	const struct outage_reason *why;

	all_is_well();
	docker_tells("start", 3, -5000);
	docker_tells("die", 3, 10020);
	fake_reach(&k, 3, false, 10030);
	told(2, 1, "12", 19000);
	why = only_why(w);
	assert_reason(why, REASON_BROKER_EXITED);
	assert_evidence(why, 0, "kafka3 ended by itself at +10.02 s, with exit code 1");
}

TEST(nothing_is_the_clients_while_all_brokers_are_dead)
{
	size_t w = probe_requests(OPERATION_ADMIN, 0, TRANSPORT, 20000);

	k.run.header.topology.nodes[1].roles = ROLE_CONTROLLER;
	all_is_well();
	dies(1, 9990);
	dies(3, 9990);
	assert_reason(only_why(w), REASON_NODE_DOWN);
	ck_assert_int_eq(shares_of(w)->client_share_ns, 0);
}

TEST(a_replica_that_was_never_away_is_not_returning)
{
	size_t w = outage(0, ACKS_ALL, 14000);

	fake_reach(&k, 3, false, -5000); /* the cluster starts */
	all_is_well();
	unfenced("123", -900);
	told(0, 1, "12", 10000);
	assert_share(only_why(w), REASON_REPLICA_RETURNING, 0);
}

TEST(a_write_that_is_held_for_long_is_no_backoff_and_not_the_clients)
{
	size_t w = outage(0, ACKS_ALL, 32000);
	const struct outage_reason *why;

	stop_3();
	responded(1, 32000, 21700);
	why = only_why(w);
	assert_reason(why, REASON_ANSWERS_LATE);
	assert_share(why, REASON_REPLICA_BACKOFF, 0);
	assert_evidence(why, 1,
			"kafka1 took 21.70 s to respond to the write of +10.30 s");
}

TEST(a_partition_that_kept_its_leader_waits_behind_the_one_that_moved)
{
	size_t w = outage(0, ACKS_ALL, 12000);
	const struct window *x;

	fake_load(&k, w, 1, 0, 10400, 50, 5);
	fake_stalled(&k, w, 1, 10400, 12000, 50, 12000);
	fake_load(&k, w, 1, 12000, 40000, 50, 5);
	stop_3();
	told(1, 1, "12", 100);
	responded(1, 12000, 1700);
	x = fake_analyse(&k)->workloads[w].windows;
	assert_reason(&x[0].why, REASON_REPLICA_BACKOFF);
	assert_reason(&x[1].why, REASON_OTHER_PARTITION);
	assert_evidence(
		&x[1].why, 0,
		"writes to t/0 waited at kafka1, which also led t/1, until +11.97 s");
}

LOOP_TEST(only_a_new_client_needs_its_bootstrap_server, 2)
{
	size_t w = outage(0, ACKS_LEADER, 25000);
	struct workload_plan *p = &k.run.header.plan.workloads[w];
	struct event ev = EVENT(WORKLOAD, MS(10500));
	const struct outage_reason *why;

	ids_add(&p->bootstrap_nodes, 3);
	kill_3();
	ev.name = xstrdup(p->name);
	event_set_fact(&ev, _i ? FACT_PLAIN(RESTARTED) : FACT_PLAIN(RESUMED));
	fake_event(&k, ev);
	why = only_why(w);
	ck_assert_int_eq(why->reason == REASON_BOOTSTRAP_DOWN, _i);
	if (_i)
		ck_assert_ptr_nonnull(
			strstr(why->evidence[0].en, "servers (kafka3) were down"));
}

TEST(a_group_that_waits_for_a_dead_members_session_is_not_the_clients_share)
{
	size_t w = reads(30000);
	const struct outage_reason *why;

	all_is_well();
	member(FACT_ASSIGNED, "t/0,1,2", -500);
	effect_add_client(fault("kill-client", 1), "c", 0);
	member(FACT_REVOKED, "t/0,1,2", 10020);
	fake_action(&k, "heal", 1, 10990, 11000);
	member(FACT_ASSIGNED, "t/0,1,2", 29990);
	why = only_why(w);
	assert_reason(why, REASON_REBALANCE);
	assert_share(why, REASON_CLIENT_STOPPED, 1000);
	ck_assert_int_eq(shares_of(w)->client_share_ns, 0);
}

TEST(an_application_that_is_out_as_long_as_one_broker_is_told_so)
{
	size_t w = probe_requests(OPERATION_COMMAND, 0, ERROR_EXIT_CODES + 1, 34500);
	const struct outage_reason *why;

	kill_3();
	for (int p = 0; p < 3; p++)
		told(p, 1, "12", 19000);
	fake_action(&k, "start", 3, 32000, 32100);
	fake_reach(&k, 3, true, 34000);
	why = only_why(w);
	assert_reason(why, REASON_APPLICATION);
	assert_evidence(
		why, 0,
		"the application responded with errors from +19.00 s on; the outage lasted as long as kafka3 "
		"(kill at +10.00 s) was down, so the client may depend on this node, for example as its only bootstrap server");
}

static void arrives_at(size_t workload, enum stage_kind kind, const char *target,
		       const char *by, enum stage_role role)
{
	struct workload_plan *w = &k.run.header.plan.workloads[workload];

	*GROW(w->arrives, w->n_arrives) = (struct stage_plan){.kind = kind,
							      .target = xstrdup(target),
							      .by = xstrdup(by),
							      .role = role,
							      .times = 1};
}

/* What comes before the topic "own", which the scenario lacks and whose leader dies. */
static const struct {
	const char *by, *other_fault;
	enum stage_kind kind;
	enum stage_role role;
	enum reason reason;
} designs[] = {
	{"api", NULL, STAGE_COMMAND, STAGE_KEEPS, REASON_NO_LEADER},
	{"api", "fail-database", STAGE_COMMAND, STAGE_KEEPS, REASON_APPLICATION},
	{"api", NULL, STAGE_COMMAND, STAGE_PASSES_ON, REASON_APPLICATION},
	{"relay", NULL, STAGE_COMMAND, STAGE_KEEPS, REASON_APPLICATION},
	{"api", NULL, STAGE_TOPIC, STAGE_KEEPS, REASON_APPLICATION},
};

LOOP_TEST(an_application_has_the_reasons_of_the_topics_that_its_requests_write,
	  ARRAY_LEN(designs))
{
	size_t w = probe_requests(OPERATION_COMMAND, 0, ERROR_EXIT_CODES + 1, 19000);

	arrives_at(w, designs[_i].kind, "first", "api", designs[_i].role);
	arrives_at(w, STAGE_TOPIC, "own", designs[_i].by, STAGE_KEEPS);
	kill_3();
	for (int32_t node = 1; node <= 3; node++) {
		fake_partition(&k, node, "own", 0, 1, "12", -900);
		fake_partition(&k, node, "own", 1, 3, "123", -900);
	}
	if (designs[_i].other_fault)
		fake_action(&k, designs[_i].other_fault, 1, 9990, 10000);
	assert_reason(only_why(w), designs[_i].reason);
}

LOOP_TEST(only_a_refusal_of_its_own_topic_explains_an_application, 2)
{
	size_t w = probe_requests(OPERATION_COMMAND, 0, ERROR_EXIT_CODES + 1, 19000);

	all_is_well();
	fake_action(&k, "refuse-writes", 1, 9990, 10000);
	params_set(&k.run.header.plan.phases[0].actions[0].params, "topic",
		   _i ? "t" : "other", 0);
	assert_reason(only_why(w), _i ? REASON_REFUSED : REASON_APPLICATION);
}

/* For each reason: its number is _i. */
LOOP_TEST(the_manual_says_what_each_reason_needs, REASON_COUNT)
{
	char *row = xasprintf("|`%s`|%s. Given only if: %s|\n",
			      reason_name_in((enum reason)_i, LANG_EN),
			      reason_meaning((enum reason)_i),
			      reason_needs((enum reason)_i));
	struct strbuf page = STRBUF_INIT;
	struct err e = {0};

	ck_assert_msg(file_read("docs/reference/glossary.md", 1 << 20, &page, &e) == 0,
		      "%s", e.msg);
	ck_assert_msg(strstr(strbuf_text(&page), row),
		      "docs/reference/glossary.md lacks: %s", row);
	strbuf_release(&page);
	free(row);
}

/* Everything that is told of the only window, on lines. */
static char *all_of(const struct outage_reason *why)
{
	struct strbuf b = STRBUF_INIT;

	for (int r = 0; r < REASON_COUNT; r++)
		strbuf_addf(&b, "%s %lld\n", reason_name((enum reason)r),
			    (long long)why->ns[r]);
	for (size_t i = 0; i < why->n_evidence; i++)
		strbuf_addf(&b, "%s\n", why->evidence[i].en);
	return strbuf_detach(&b);
}

TEST(the_same_run_gives_the_same_reasons)
{
	size_t w = outage(2, ACKS_ALL, 20000);
	char *first, *second;

	kill_3();
	told(2, 1, "12", 12000);
	first = all_of(only_why(w));
	findings_release(&k.findings);
	second = all_of(only_why(w));
	ck_assert_str_eq(first, second);
	free(first);
	free(second);
}

static bool has_an_earlier_namesake(int r)
{
	for (int other = 0; other < r; other++)
		if (strcmp(reason_name((enum reason)r),
			   reason_name((enum reason)other)) == 0)
			return true;
	return false;
}

/* For each of them: its number is _i. */
LOOP_TEST(each_reason_has_a_name_of_its_own_and_says_what_it_means, REASON_COUNT)
{
	ck_assert_uint_gt(strlen(reason_meaning((enum reason)_i)), 20);
	ck_assert(!has_an_earlier_namesake(_i));
}
