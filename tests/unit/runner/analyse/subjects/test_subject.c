/* What is concluded from several sources of evidence together. */
#include "base/mem.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/report/sections/sentences.h"
#include "unit.h"

#define AT(s) ((int64_t)(s)*NS_PER_S)

/* A producer of kchaos, requests whose ids go to the topic `orders`, and a captured client that writes this topic. */
static char probe[] = "probe", users[] = "users", orders[] = "orders", other[] = "other";
static struct stage_plan stage;
static struct workload_plan *plans;
static struct workload_finding loads[2];
static struct reconciliation ledger;
static struct arrival_finding ids;
static struct client_damage damage;
static struct captured_client client;
static struct capture_findings capture;
static struct run run;
static struct findings f;

static void begin(void)
{
	stage = (struct stage_plan){.kind = STAGE_TOPIC, .target = orders};
	plans = xcalloc(2, sizeof(*plans));
	plans[0] = (struct workload_plan){.name = probe};
	plans[1] = (struct workload_plan){
		.name = users, .arrives = &stage, .n_arrives = 1};
	ledger = (struct reconciliation){.tally = {.sent = 100, .acked = 100}};
	ids = (struct arrival_finding){.workload = 1, .tally = {.sent = 50, .acked = 50}};
	damage = (struct client_damage){{.kind = DAMAGE_LOST}, .topic = orders};
	client = (struct captured_client){.damages = &damage, .n_damages = 1};
	capture = (struct capture_findings){
		.clients = &client, .n_clients = 1, .total = {.sent = 50, .acked = 50}};
	run.header.plan = (struct plan){.workloads = plans, .n_workloads = 2};
	f = (struct findings){.run = &run,
			      .end_ns = AT(100),
			      .workloads = loads,
			      .reconciliations = &ledger,
			      .n_reconciliations = 1,
			      .arrivals = &ids,
			      .n_arrivals = 1,
			      .capture = &capture,
			      .settled = true};
}

static void end(void)
{
	free(plans);
}

static enum code total_doubt(void)
{
	struct doubt d = findings_total_doubt(&f, DAMAGE_LOST);

	return d.code;
}

SUITE(.setup = begin, .teardown = end);

LOOP_TEST(a_record_that_two_sources_saw_lost_counts_once, 2)
{
	ledger.tally.lost = 1;
	ids.tally.lost = 20;
	capture.total.lost = damage.damage.records = 7;
	damage.topic = _i ? other : orders;
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, NULL), _i ? 28 : 21);
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, users), 20);
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, probe), 1);
}

LOOP_TEST(the_doubt_of_any_source_is_a_doubt_of_the_total, 3)
{
	static const enum code codes[] = {CODE_READ_BACK, CODE_NOT_DRAINED,
					  CODE_NOT_CAPTURED};
	struct subject of;

	ck_assert_int_eq(total_doubt(), CODE_NONE);
	ledger.tally.unverified = _i == 0;
	ids.doubt.en = ids.doubt.ru = _i == 1 ? other : NULL;
	ids.doubt_code = CODE_NOT_DRAINED;
	capture.lost_doubt.en = capture.lost_doubt.ru = _i == 2 ? other : NULL;
	of = _i == 2 ? subject_of_capture(&f) : subject_of_workload(&f, (size_t)_i);
	ck_assert_int_eq(total_doubt(), codes[_i]);
	ck_assert_int_eq(subject_verdict(&f, &of, false), VERDICT_INCONCLUSIVE);
}

TEST(nothing_acknowledged_is_a_doubt_only_if_nobody_has_counted)
{
	ledger.tally.acked = 0;
	ck_assert_int_eq(total_doubt(), CODE_NONE);
	f.n_arrivals = 0;
	f.capture = NULL;
	ck_assert_int_eq(total_doubt(), CODE_NO_DEMAND);
	f.n_reconciliations = 0;
	ck_assert_int_eq(total_doubt(), CODE_NO_DEMAND);
}

LOOP_TEST(the_longest_outage_may_be_that_of_a_client_or_a_group, 2)
{
	struct application_client reader = {.name = {.en = other, .ru = other},
					    .still = {AT(10), AT(30)}};
	struct application application = {.clients = &reader, .n_clients = 1};
	struct outage stall = {.from_latest_ns = AT(10),
			       .to_earliest_ns = AT(_i ? 50 : 20)};
	struct watch_finding group = {
		.name = orders, .is_group = true, .is_active = true, .longest = &stall};
	struct message name;
	struct subject who;

	run.header.plan.n_workloads = 0;
	f.application = &application;
	f.watches = &group;
	f.n_watches = 1;
	ck_assert_int_eq(findings_longest_outage(&f, &who).ns, AT(_i ? 40 : 20));
	name = subject_name(&f, &who);
	f = (struct findings){0};
	ck_assert_str_eq(name.en, _i ? "group orders" : "other");
}

LOOP_TEST(a_workload_a_client_and_a_group_have_their_outages_alike, 3)
{
	const struct outage outages[] = {
		{AT(10), AT(10), AT(12), AT(12), .action = 0},
		{AT(70), AT(70), AT(100), AT(100), .open = true}};
	struct window windows[] = {{.outage = outages[0]}, {.outage = outages[1]}};
	struct client_pause pauses[] = {{.outage = outages[0]}, {.outage = outages[1]}};
	struct outage stalls[] = {outages[0], outages[1]};
	struct application_client reader = {.seen = &client};
	struct watch_finding group = {
		.is_group = true, .stalls = stalls, .n_stalls = 2, .unended = &stalls[1]};
	struct subject s;

	loads[0] = (struct workload_finding){.windows = windows, .n_windows = 2};
	client = (struct captured_client){.pauses = pauses, .n_pauses = 2};
	s = _i == 0   ? subject_of_workload(&f, 0)
	    : _i == 1 ? subject_of_client(&reader)
		      : subject_of_watch(&group);
	ck_assert_int_eq(outage_length_ns(subject_outage_at(&f, &s, 0)), AT(2));
	ck_assert_ptr_null(subject_outage_at(&f, &s, 2));
	ck_assert(subject_unended_outage(&f, &s).is_open);
	ck_assert_int_eq(subject_unended_outage(&f, &s).from_ns, AT(70));
	ck_assert_int_eq(subject_unended_outage(&f, &s).ns, AT(30));
	loads[0] = (struct workload_finding){0};
	client = (struct captured_client){0};
}

LOOP_TEST(a_group_may_have_waited_all_the_time_that_it_was_not_seen, 2)
{
	struct outage wait = {AT(9), AT(10), AT(14), AT(15), .action = -1};
	struct span unseen = {AT(40), AT(60)};
	struct watch_finding w = {
		.is_group = _i, .waits = &wait, .n_waits = 1, .unseen = {&unseen, 1}};
	struct subject s = subject_of_watch(&w);
	struct subject_outage o = subject_wait_within(&s, (struct span){AT(11), AT(50)});

	ck_assert_int_eq(o.ns, AT(3));
	ck_assert_int_eq(o.possible_ns, AT(_i ? 10 : 4));
}

TEST(the_records_of_a_client_count_only_with_those_of_the_capture)
{
	struct application_client writer = {.seen = &client};
	struct application application = {.clients = &writer, .n_clients = 1};
	struct subject s = {0};

	f.application = &application;
	capture.total.lost = client.records.lost = 7;
	client.is_duplicated_open = true;
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, NULL), 7);
	ck_assert(subject_next_client(&f, &s));
	ck_assert_uint_eq(s.tally.lost, 7);
	ck_assert_int_eq(subject_doubt_code(&f, &s, DAMAGE_LOST), CODE_NONE);
	ck_assert_int_eq(subject_doubt_code(&f, &s, DAMAGE_DUPLICATED),
			 CODE_NOT_CAPTURED);
	ck_assert(!subject_next_client(&f, &s));
	f.application = NULL;
}

/* Kafka is whole from 20 s until the end at 100 s. */
static const struct {
	struct absence absence;
	enum comeback want;
} absences[] = {
	{{.span = {AT(10), AT(100)}}, COMEBACK_NO},
	{{.span = {AT(60), AT(100)}}, COMEBACK_UNKNOWN},
	{{.span = {AT(10), AT(65)}}, COMEBACK_UNKNOWN},
	{{.span = {AT(96), AT(100)}}, COMEBACK_YES},
	{{.span = {AT(10), AT(100)}, .may_be_idle = true}, COMEBACK_UNKNOWN},
	{{.span = {AT(10), AT(100)}, .session_ns = AT(90)}, COMEBACK_UNKNOWN},
	{{.span = {AT(80), AT(100)}, .idle_ns = AT(10)}, COMEBACK_YES},
	{{.span = {AT(80), AT(100)}, .idle_ns = AT(10), .has_lag = true},
	 COMEBACK_UNKNOWN},
};

LOOP_TEST(only_a_long_absence_from_a_whole_cluster_is_no_comeback, ARRAY_LEN(absences))
{
	static struct node_span spans[] = {{0, AT(20), 0, NODE_STOPPED, NULL},
					   {AT(20), AT(100), 0, NODE_UP, NULL}};

	f.node_spans = spans;
	f.n_node_spans = ARRAY_LEN(spans);
	ck_assert_int_eq(comeback_after(&f, absences[_i].absence), absences[_i].want);
}
