/* Windows, stale answers and shares of the planes that are asked. */
#include "base/mem.h"
#include "fake_run.h"
#include "unit.h"

enum { STEP_MS = 100, TIMED_OUT = -185, OUTDATED = -167, NEVER_ASKED = -166 };

static struct fake k;

static void setup(void)
{
	fake_init(&k);
	fake_topic(&k, "t", 3);
}

static void teardown(void)
{
	fake_release(&k);
}

/* Node 3 is killed at 10 s of 30, which is seen 0.1 s later. */
static void kill_3(void)
{
	(void)fake_phase(&k, "a", 0, 30000);
	fake_healthy(&k, 3, -1000);
	fake_action(&k, "kill", 3, 9990, 10000);
	fake_reach(&k, 3, false, 10100);
}

/* Broker at `place` answers but for the time from 10 s to `to_ms`. */
static void broker(size_t w, int place, int64_t to_ms)
{
	fake_load(&k, w, place, 0, 10000, STEP_MS, 5);
	for (int64_t at = 10000; at < to_ms; at += STEP_MS)
		(void)fake_failed(&k, w, place, at, at + 1, OUTCOME_UNKNOWN, TIMED_OUT);
	fake_load(&k, w, place, to_ms, 30000, STEP_MS, 5);
}

static void three_brokers(size_t w, int64_t third_is_back_ms)
{
	broker(w, 0, 10000);
	broker(w, 1, 10000);
	broker(w, 2, third_is_back_ms);
}

SUITE(.setup = setup, .teardown = teardown);

TEST(each_broker_has_windows_of_its_own)
{
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");
	const struct workload_finding *x;
	char *name;

	kill_3();
	three_brokers(w, 20000);
	fake_reach(&k, 3, true, 19900);
	x = &fake_analyse(&k)->workloads[w];
	ck_assert_int_eq(x->operation, OPERATION_METADATA);
	ck_assert_uint_eq(x->n_windows, 1);
	ck_assert_int_eq(x->windows[0].operation, OPERATION_METADATA);
	ck_assert_int_eq(x->windows[0].partition, 2);
	ck_assert_int_eq(x->windows[0].outage.from_ns, MS(9905));
	ck_assert_int_eq(x->windows[0].outage.to_ns, MS(20005));
	ck_assert_uint_eq(x->run.due, 900);
	ck_assert_uint_eq(x->run.served, 800);
	ck_assert_uint_eq(x->run.unknown, 100);
	ck_assert_int_eq(x->run.all_ns, 0); /* the others answered */
	name = findings_target_name(&k.findings, w, 2);
	ck_assert_str_eq(name, k.run.header.topology.nodes[2].name);
	free(name);
}

TEST(questions_are_no_records_to_settle)
{
	size_t p = fake_producer(&k, "p", "t", ACKS_ALL);
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");

	(void)fake_phase(&k, "a", 0, 30000);
	(void)fake_acked(&k, p, 0, 100, 105);
	(void)fake_acked(&k, w, 0, 100, 105);
	(void)fake_analyse(&k);
	ck_assert_uint_eq(k.findings.n_reconciliations, 1);
	ck_assert_uint_eq(k.findings.reconciliations[0].workload, p);
	ck_assert_uint_eq(k.findings.reconciliations[0].tally.sent, 1);
}

TEST(due_times_that_a_hanging_question_covers_are_unserved_and_no_lag)
{
	size_t w = fake_asker(&k, "w", OPERATION_ADMIN, "");
	const struct workload_finding *x;
	char *name;

	(void)fake_phase(&k, "a", 0, 30000);
	fake_load(&k, w, 0, 0, 10000, 500, 5);
	(void)fake_failed(&k, w, 0, 10000, 12000, OUTCOME_UNKNOWN, TIMED_OUT);
	for (int64_t at = 10500; at <= 12000; at += 500)
		(void)fake_failed(&k, w, 0, at, 12000, OUTCOME_REJECTED, NEVER_ASKED);
	fake_load(&k, w, 0, 12500, 30000, 500, 5);
	x = &fake_analyse(&k)->workloads[w];
	ck_assert_uint_eq(x->run.unknown, 1);
	ck_assert_uint_eq(x->run.rejected, 4);
	ck_assert_uint_eq(x->run.saturated, 0);
	ck_assert_int_eq(x->run.worst_lag_ns, 0);
	ck_assert_uint_eq(x->n_windows, 1);
	ck_assert_int_eq(x->windows[0].outage.to_ns, MS(12505));
	name = findings_target_name(&k.findings, w, 0);
	ck_assert_str_eq(name, "any broker");
	free(name);
}

/* A metadata answer whose epochs add up to `sum`, sent at `sent_ms`. */
static void told(size_t w, int64_t sent_ms, int64_t sum)
{
	fake_row(&k, w,
		 &(struct produced){.due_ns = MS(sent_ms),
				    .sent_ns = MS(sent_ms),
				    .done_ns = MS(sent_ms + 5),
				    .offset = sum,
				    .seq = k.next_seq[w]++,
				    .outcome = OUTCOME_ACKED});
}

static void partition_epoch(int32_t teller, int partition, int32_t epoch, int64_t at_ms)
{
	struct event ev = EVENT(PARTITION, MS(at_ms));

	ev.node = teller;
	ev.topic = xstrdup("t");
	ev.partition = partition;
	ev.leader = 1;
	ev.epoch = epoch;
	ids_add(&ev.replicas, 1);
	ids_add(&ev.isr, 1);
	fake_event(&k, ev);
}

/* Epochs 0, 0, 0; partition 1 gets the epoch 2 at 5 s; an older broker says 0 afterwards. */
static void epochs(size_t w)
{
	(void)fake_phase(&k, "a", 0, 30000);
	for (int p = 0; p < 3; p++)
		partition_epoch(1, p, 0, -1000);
	partition_epoch(1, 1, 2, 5000);
	partition_epoch(2, 1, 0, 6000);
	told(w, 4000, 0); /* as good as any then */
	told(w, 4900, 1); /* newer than what the observer knew */
	told(w, 5000, 0); /* sent at the very moment */
	told(w, 7000, 1);
	told(w, 8000, 2);
	told(w, 9000, 3);
}

TEST(an_answer_older_than_what_was_known_is_stale_and_an_answer)
{
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");
	const struct workload_finding *x;

	epochs(w);
	x = &fake_analyse(&k)->workloads[w];
	ck_assert_uint_eq(x->run.stale, 2);
	ck_assert_uint_eq(x->phases[0].stale, 2);
	ck_assert_uint_eq(x->run.served, 6);
	ck_assert_uint_eq(x->run.rejected, 0);
}

TEST(a_stale_answer_is_none_where_fresh_ones_are_wanted)
{
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");
	const struct workload_finding *x;

	k.run.header.plan.workloads[w].fresh = true;
	epochs(w);
	x = &fake_analyse(&k)->workloads[w];
	ck_assert_uint_eq(x->run.stale, 2);
	ck_assert_uint_eq(x->run.served, 4);
	ck_assert_uint_eq(x->run.rejected, 2);
	ck_assert_int_eq(x->run.errors[0].code, OUTDATED);
}

TEST(only_metadata_is_fresh_or_stale)
{
	size_t w = fake_asker(&k, "w", OPERATION_NEW_CLIENT, "t");

	epochs(w);
	ck_assert_uint_eq(fake_analyse(&k)->workloads[w].run.stale, 0);
}

static const struct window *only_outage(size_t w)
{
	const struct workload_finding *x = &fake_analyse(&k)->workloads[w];

	ck_assert_uint_eq(x->n_windows, 1);
	return &x->windows[0];
}

static int64_t end_of(size_t w)
{
	return outage_end_ns(&k.findings.workloads[w].windows[0].outage);
}

TEST(metadata_can_be_served_when_the_asked_broker_is_back)
{
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");
	const struct window *s;

	kill_3();
	three_brokers(w, 20000);
	fake_reach(&k, 3, true, 19500);
	s = only_outage(w);
	ck_assert_int_eq(s->outage.action, 0);
	ck_assert_int_eq(s->attribution.client_share_ns, end_of(w) - MS(19500));
}

/* The claim of node 1 is renewed each half second up to `last_ms`, then node 2 claims. */
static void claims(int64_t last_ms, int64_t next_ms)
{
	int64_t hw = 100;

	for (int64_t at = 0; at <= last_ms; at += 500)
		fake_claim(&k, 1, 1, hw++, at);
	for (int64_t at = next_ms; at <= 30000; at += 500)
		fake_claim(&k, 2, 2, hw++, at);
}

static void kill_controller(void)
{
	(void)fake_phase(&k, "a", 0, 30000);
	fake_healthy(&k, 3, -1000);
	fake_action(&k, "kill", 1, 9990, 10000);
	fake_reach(&k, 1, false, 10100);
	claims(9900, 12000);
}

TEST(a_write_to_the_controller_waits_for_the_next_one)
{
	size_t w = fake_asker(&k, "w", OPERATION_ADMIN, "");
	const struct window *s;

	kill_controller();
	broker(w, 0, 13000);
	s = only_outage(w);
	ck_assert_int_eq(s->outage.action, 0);
	ck_assert_int_eq(s->attribution.client_share_ns, end_of(w) - MS(12000));
	ck_assert_int_gt(s->attribution.cluster_share_ns, MS(1900));
}

TEST(describing_needs_a_controller_and_the_asked_broker)
{
	size_t w = fake_asker(&k, "w", OPERATION_DESCRIBE, "");
	const struct workload_finding *x;

	kill_controller();
	broker(w, 0, 20000); /* node 1, the dead one */
	broker(w, 1, 13000);
	broker(w, 2, 10000);
	fake_reach(&k, 1, true, 19000);
	x = &fake_analyse(&k)->workloads[w];
	ck_assert_uint_eq(x->n_windows, 2);
	for (size_t i = 0; i < 2; i++)
		ck_assert_int_eq(
			x->windows[i].attribution.client_share_ns,
			outage_end_ns(&x->windows[i].outage) -
				(x->windows[i].partition ? MS(12000) : MS(19000)));
}

TEST(without_a_controller_to_be_seen_all_seconds_are_the_clusters)
{
	size_t w = fake_asker(&k, "w", OPERATION_ADMIN, "");
	const struct window *s;

	(void)fake_phase(&k, "a", 0, 30000);
	fake_healthy(&k, 3, -1000);
	fake_action(&k, "kill", 1, 9990, 10000);
	fake_reach(&k, 1, false, 10100);
	claims(9900, 14000);
	broker(w, 0, 13900); /* answered a moment before the observer saw it */
	s = only_outage(w);
	ck_assert_int_eq(s->attribution.client_share_ns, 0);
}

/* Of the ten partitions of the offsets' topic the group "kchaos-group-w" has number 1. */
static void offsets_partition(int partition, int32_t leader, int64_t at_ms)
{
	fake_partition(&k, 2, "__consumer_offsets", partition, leader,
		       leader == 1 ? "123" : "23", at_ms);
}

TEST(a_group_waits_for_the_leader_of_its_coordinators_partition)
{
	size_t w = fake_asker(&k, "w", OPERATION_GROUP, "t");
	const struct window *s;

	(void)fake_phase(&k, "a", 0, 30000);
	fake_brokers_min_isr(&k, 2);
	fake_healthy(&k, 3, -1000);
	for (int p = 0; p < 10; p++)
		offsets_partition(p, 1, -1000);
	fake_metadata(&k, 2, 200, -500);
	fake_action(&k, "kill", 1, 9990, 10000);
	fake_reach(&k, 1, false, 10100);
	for (int p = 0; p < 10; p++)
		offsets_partition(p, 2, p == 1 ? 14000 : 11000);
	broker(w, 0, 15000);
	s = only_outage(w);
	ck_assert_int_eq(s->attribution.leader_ns, MS(14000));
	ck_assert_int_eq(s->attribution.client_share_ns, end_of(w) - MS(14000));
}

TEST(an_outage_nobody_caused_is_unexplained)
{
	size_t w = fake_asker(&k, "w", OPERATION_DESCRIBE, "");

	(void)fake_phase(&k, "a", 0, 30000);
	fake_healthy(&k, 3, -1000);
	three_brokers(w, 12000);
	ck_assert_int_eq(only_outage(w)->outage.action, -1);
}

TEST(a_place_the_topology_does_not_have_is_no_crash)
{
	size_t w = fake_asker(&k, "w", OPERATION_METADATA, "t");
	char *name;

	kill_3();
	broker(w, 7, 20000);
	ck_assert_uint_eq(fake_analyse(&k)->workloads[w].n_windows, 1);
	name = findings_target_name(&k.findings, w, 7);
	ck_assert_str_eq(name, "node 7 of the topology");
	free(name);
}

/* ---- applications ---- */

enum { SERVICE_UNAVAILABLE = 503, TRANSPORT = -195 };

/* Served until 10 s and from `to_ms` on; in between each request fails with `error`. */
static size_t application(enum operation ask, int error, int64_t to_ms)
{
	size_t w = fake_asker(&k, "w", ask, "");
	struct workload_plan *p = &k.run.header.plan.workloads[w];

	p->target = xstrdup(ask == OPERATION_HTTP ? "http://orders:8080/new" : "order");
	p->status = xstrdup("200-299");
	fake_load(&k, w, 0, 0, 10000, STEP_MS, 5);
	for (int64_t at = 10000; at < to_ms; at += STEP_MS)
		(void)fake_failed(&k, w, 0, at, at + 10,
				  error > 0 ? OUTCOME_REJECTED : OUTCOME_UNKNOWN, error);
	fake_load(&k, w, 0, to_ms, 30000, STEP_MS, 5);
	return w;
}

static const struct window *only_window(size_t w)
{
	const struct workload_finding *x = &fake_analyse(&k)->workloads[w];
	int64_t sum = 0;

	ck_assert_uint_eq(x->n_windows, 1);
	for (int r = 0; r < REASON_COUNT; r++)
		sum += x->windows[0].why.ns[r];
	ck_assert_int_eq(sum, outage_end_ns(&x->windows->outage) -
				      outage_start_ns(&x->windows->outage));
	return x->windows;
}

static bool has_evidence(const struct window *w, const char *text)
{
	for (size_t i = 0; i < w->why.n_evidence; i++)
		if (strstr(w->why.evidence[i].en, text))
			return true;
	return false;
}

static void assert_evidence(const struct window *w, const char *text)
{
	for (size_t i = 0; !has_evidence(w, text) && i < w->why.n_evidence; i++)
		(void)fprintf(stderr, "%s\n", w->why.evidence[i].en);
	ck_assert_msg(has_evidence(w, text), "no evidence: %s", text);
}

/* All is well, and node 1 is the controller the whole time. */
static void all_is_well(void)
{
	(void)fake_phase(&k, "a", 0, 30000);
	fake_healthy(&k, 3, -1000);
	claims(30000, 40000);
}

/* Node 3, killed at 10 s, led partition 2 of "t" until 14 s. */
static void lose_a_leader(void)
{
	all_is_well();
	fake_action(&k, "kill", 3, 9990, 10000);
	fake_reach(&k, 3, false, 10100);
	fake_metadata(&k, 1, 200, 14000);
	for (int p = 0; p < 3; p++)
		fake_partition(&k, 1, "t", p, 1, "12", 14000);
}

TEST(an_application_is_away_because_kafka_is)
{
	const struct window *w;

	lose_a_leader();
	w = only_window(application(OPERATION_HTTP, SERVICE_UNAVAILABLE, 15000));
	ck_assert_int_eq(w->why.reason, REASON_NO_LEADER);
	ck_assert_int_eq(w->outage.action, 0);
	ck_assert_int_eq(w->attribution.client_share_ns,
			 outage_end_ns(&w->outage) - MS(14000));
	assert_evidence(w, "was the leader of t/2 until +14.00 s");
	assert_evidence(w, "x status 503: the application responds, but with an error");
	ck_assert(!has_evidence(w, "UNLISTED"));
}

TEST(kafka_that_failed_later_is_no_reason)
{
	const struct window *w;

	all_is_well();
	fake_action(&k, "kill", 3, 12000, 12010);
	fake_reach(&k, 3, false, 12100);
	w = only_window(application(OPERATION_HTTP, SERVICE_UNAVAILABLE, 20000));
	ck_assert_int_eq(w->outage.action, -1);
	ck_assert_int_eq(w->why.reason, REASON_APPLICATION);
}

TEST(an_application_that_fails_by_itself_is_told_by_its_answers)
{
	const struct window *w;

	all_is_well();
	w = only_window(application(OPERATION_HTTP, SERVICE_UNAVAILABLE, 15000));
	ck_assert_int_eq(w->why.reason, REASON_APPLICATION);
	ck_assert_uint_eq(w->why.n_evidence, 1);
	assert_evidence(w,
			"50 x status 503: the application responds, but with an error");
}

TEST(a_success_without_the_text_is_told_as_such)
{
	all_is_well();
	assert_evidence(only_window(application(OPERATION_HTTP, 204, 15000)),
			"50 x status 204: the response lacks the expected text");
}

TEST(a_command_is_told_by_its_exit_code)
{
	all_is_well();
	assert_evidence(only_window(application(OPERATION_COMMAND, 1007, 15000)),
			"50 x exit code 7: the command fails");
}

static void service_event(int32_t node, const char *word, int64_t at_ms)
{
	struct event ev = EVENT(ENGINE, MS(at_ms));

	ev.node = node;
	ev.name = xstrdup(word);
	fake_event(&k, ev);
}

TEST(an_application_is_away_because_its_container_is)
{
	const struct window *w;
	int32_t id;

	id = topology_add_aux_service(&k.run.header.topology, "orders")->id;
	lose_a_leader(); /* it explains less */
	fake_action(&k, "stop", id, 9990, 9995);
	service_event(id, "die", 9995);
	service_event(id, "start", 13000);
	w = only_window(application(OPERATION_HTTP, TRANSPORT, 15000));
	ck_assert_int_eq(w->why.reason, REASON_NODE_DOWN);
	ck_assert_int_eq(w->outage.action, 1);
	assert_evidence(w, "orders (stop at +9.99 s) was down until +13.00 s");
	assert_evidence(w, "the next successful response came 1.95 s later");
	assert_evidence(w, "50 x no connection: ");
}

TEST(an_end_that_docker_reports_late_is_still_the_reason)
{
	int32_t id;

	all_is_well();
	id = topology_add_aux_service(&k.run.header.topology, "orders")->id;
	service_event(id, "kill", 9995);
	service_event(id, "die", 11500);
	service_event(id, "start", 13000);
	ck_assert_int_eq(
		only_window(application(OPERATION_HTTP, TRANSPORT, 15000))->why.reason,
		REASON_NODE_DOWN);
}

TEST(a_container_that_was_down_before_is_no_reason)
{
	int32_t id;

	all_is_well();
	id = topology_add_aux_service(&k.run.header.topology, "orders")->id;
	service_event(id, "die", -900);
	service_event(id, "start", -500);
	service_event(id, "pause", 12000);
	service_event(id, "unpause", 13000);
	ck_assert_int_eq(
		only_window(application(OPERATION_HTTP, SERVICE_UNAVAILABLE, 15000))
			->why.reason,
		REASON_APPLICATION);
}
