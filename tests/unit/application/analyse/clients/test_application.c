/* What is said about the clients of an application, and what is not said without evidence. */
#include "application/analyse/steps.h"
#include "base/mem.h"
#include "runner/advice/advice.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/records.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/acceptance.h"
#include "runner/analyse/subjects/subject.h"
#include "runner/expect/verdict.h"
#include "runner/report/sections/coverage_story.h"
#include "runner/report/sections/section_list.h"
#include "unit.h"

#define AT(s) ((int64_t)((s)*1000) * NS_PER_MS)

/* A run of one phase from 10 s to 140 s, in which kafka1 is down from 20 s to 40 s. */
static struct run run;
static struct records sent;
static struct findings f;
static struct capture_findings capture;
static struct captured_client clients[2];
static struct client_pause pauses[2];
static struct client_connection connections[2];
static struct node_span spans[5];
static struct phase_finding phase;
static struct phase_plan phase_plan;
static struct workload_finding load;
static struct expect_plan recovered;
static struct exit_finding exit_found;
static struct event service_start;
static char api[] = "api", worker[] = "worker", orders[] = "orders", cause[64];
static char kill_kind[] = "kill", start_kind[] = "start", recovered_kind[] = "recovered";
static char *topics[] = {orders}, *other_topics[] = {worker};
static int32_t api_id, kafka1 = 1;

static void add_action(char *kind, int32_t *node, double at_s)
{
	struct action_finding *a = &f.actions[f.n_actions++];

	a->kind = kind;
	a->traits = action_traits(kind);
	a->nodes.id = node;
	a->nodes.len = 1;
	a->requested_ns = a->effective_ns = a->done_ns = AT(at_s);
	a->undone_ns = NEVER;
}

static void add_span(enum node_condition state, double from_s, double to_s)
{
	spans[f.n_node_spans++] = (struct node_span){AT(from_s), AT(to_s), 0, state,
						     NULL};
}

static struct captured_client *add_client(char *service)
{
	struct captured_client *c = &clients[capture.n_clients++];

	*c = (struct captured_client){.first_success_ns = AT(9),
				      .last_success_ns = AT(140),
				      .last_request_ns = AT(140)};
	c->name.en = c->name.ru = c->service = service;
	return c;
}

static void begin(void)
{
	struct node *n = topology_add(&run.header.topology);

	n->id = kafka1;
	n->name = xstrdup("kafka1");
	api_id = topology_add_aux_service(&run.header.topology, api)->id;
	(void)topology_add_aux_service(&run.header.topology, worker);
	phase_plan = (struct phase_plan){.name = orders};
	phase = (struct phase_finding){
		.begin_ns = AT(10), .end_ns = AT(140), .begun = true, .ended = true};
	recovered = (struct expect_plan){.kind = recovered_kind, .phase = -1};
	run.header.plan = (struct plan){.phases = &phase_plan,
					.n_phases = 1,
					.expects = &recovered,
					.n_expects = 1};
	run.ended = true;
	service_start = (struct event){
		.kind = EVENT_ENGINE, .at_ns = AT(7), .node = api_id, .name = start_kind};
	run.timeline = (struct timeline){.at = &service_start, .len = 1};
	capture = (struct capture_findings){.clients = clients};
	f = (struct findings){.run = &run,
			      .begin_ns = AT(10),
			      .end_ns = AT(140),
			      .first_fault_ns = AT(20),
			      .phases = &phase,
			      .workloads = &load,
			      .actions = xcalloc(4, sizeof(*f.actions)),
			      .node_spans = spans,
			      .exits = &exit_found,
			      .exits_observed = true,
			      .capture = &capture};
	add_action(kill_kind, &kafka1, 20);
	add_span(NODE_UP, 10, 20);
	add_span(NODE_STOPPED, 20, 40);
	add_span(NODE_UP, 40, 140);
	add_client(api);
	connections[0] = (struct client_connection){kafka1, AT(8), AT(20), true};
	clients[0].connections = connections;
	clients[0].n_connections = 1;
	clients[0].pauses = pauses;
	clients[0].produces = clients[0].is_idempotent = true;
	clients[0].acks = USED_ACKS_ALL;
	clients[0].topics_written = (struct text_list){topics, 1};
}

static void end(void)
{
	application_release(&f);
	free(f.actions);
	topology_release(&run.header.topology);
}

static void add_pause(double from_s, double to_s, bool was_waiting)
{
	pauses[clients[0].n_pauses++] = (struct client_pause){
		.outage = {.from_ns = AT(from_s),
			   .from_latest_ns = AT(from_s),
			   .to_earliest_ns = AT(to_s),
			   .to_ns = AT(to_s),
			   .open = AT(to_s) == f.end_ns,
			   .may_be_idle = !was_waiting}};
}

static void add_exit(double at_s, int code, const char *log)
{
	(void)snprintf(cause, sizeof(cause), "%s", log);
	exit_found = (struct exit_finding){.node = api_id,
					   .at_ns = AT(at_s),
					   .exit_code = code,
					   .started_ns = NEVER,
					   .cause = cause};
	f.n_exits = 1;
}

/* At 100 s kchaos starts the service again, while kafka1 is down until 122 s. */
static void restart_without_kafka1(void)
{
	spans[2].to_ns = AT(99);
	add_span(NODE_STOPPED, 99, 122);
	add_span(NODE_UP, 122, 140);
	add_action(kill_kind, &api_id, 99.5);
	add_action(start_kind, &api_id, 100);
}

/* "api: acks-1 no-idempotence?; worker: early-commit"; a question mark follows a risk. */
static void assert_problems(const char *want)
{
	struct strbuf got = STRBUF_INIT;

	find_application(&f, &sent);
	for (size_t i = 0; i < f.application->n_clients; i++) {
		const struct application_client *c = &f.application->clients[i];

		if (c->n_problems)
			strbuf_addf(&got, "%s%s:", got.len ? "; " : "", c->name.en);
		for (size_t k = 0; k < c->n_problems; k++)
			strbuf_addf(&got, " %s%s", problem_kind_name(c->problems[k].kind),
				    c->problems[k].is_risk ? "?" : "");
	}
	ck_assert_str_eq(strbuf_text(&got), want);
	strbuf_release(&got);
}

static void assert_recovered(enum verdict want)
{
	struct verdicts v;

	verdicts_make(&v, &f, false);
	ck_assert_msg(v.overall == want, "%s", v.sentence.en);
	verdicts_release(&v);
}

static bool story_has(const char *part)
{
	struct strbuf text = STRBUF_INIT;
	bool has;

	sentences_append_lines(
		section_tell(SECTION_APPLICATION, &f, nullptr, nullptr, true), &text);
	find_coverage(&f);
	sentences_append_lines(story_coverage(&f, NULL, false), &text);
	coverage_release(&f);
	sentences_append_lines(story_findings(&f, &(struct verdicts){0}), &text);
	has = strstr(strbuf_text(&text), part) != NULL;
	strbuf_release(&text);
	return has;
}

/* ---- coming back ---- */

SUITE(.setup = begin, .teardown = end);

TEST(a_service_that_did_not_run_is_no_pass_unless_ignored)
{
	run.header.topology.aux_services[1].left_out = xstrdup("its build failed");
	add_pause(20, 31, true);
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
	run.header.plan.ignored = worker;
	assert_recovered(VERDICT_PASS);
}

TEST(a_client_that_pauses_and_returns_passes)
{
	add_pause(20, 31, true);
	assert_problems("");
	assert_recovered(VERDICT_PASS);
	ck_assert(story_has("stalled for up to 11.00 s"));
	ck_assert(story_has("which needs ids"));
}

LOOP_TEST(only_the_service_that_the_replacement_may_break_is_excused, 4)
{
	bool is_excused = _i % 2 == 0;

	replacement_add(&run.header.replacement, REPLACED_DEAD_ADDRESS,
			is_excused ? api : worker, "kafka:8081", NULL);
	if (_i < 2)
		add_pause(20, 140, true);
	else
		add_exit(25, 1, "no answer from kafka:8081");
	assert_problems(is_excused ? "" : _i < 2 ? "api: never-back" : "api: crash");
	assert_recovered(is_excused ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
	replacement_release(&run.header.replacement);
}

TEST(a_client_that_waits_in_vain_never_came_back)
{
	add_pause(20, 140, true);
	assert_problems("api: never-back");
	assert_recovered(VERDICT_FAIL);
}

TEST(a_silent_producer_may_be_idle)
{
	add_pause(25, 140, false);
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
}

/* A writer of rejects wrote for the last time 3 s before kchaos paused the requests for a replay. */
LOOP_TEST(a_writer_may_be_silent_while_the_requests_pause, 2)
{
	struct span paused = {AT(103), AT(120)};

	f.pauses = (struct spans){&paused, 1};
	add_action(kill_kind, &api_id, 118);
	add_action(start_kind, &api_id, 119);
	add_pause(100, 121, _i);
	assert_problems("");
	assert_recovered(_i ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
}

TEST(a_client_has_the_time_of_a_session_to_return)
{
	spans[1].to_ns = spans[2].from_ns = AT(95);
	add_pause(20, 140, true);
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
}

TEST(a_restart_by_kchaos_is_no_return)
{
	restart_without_kafka1();
	connections[1] = (struct client_connection){2, AT(101), AT(140), true};
	clients[0].n_connections = 2;
	add_pause(20, 102, true);
	assert_problems("api: never-back");
}

static char pause_kind[] = "pause", unpause_kind[] = "unpause";

/* The last response came just after the request to take the service down. */
LOOP_TEST(the_time_in_which_kchaos_keeps_a_service_down_is_no_absence, 4)
{
	double back_s = _i / 2 ? 120 : 62;

	add_action(_i % 2 ? kill_kind : pause_kind, &api_id, 50);
	add_action(_i % 2 ? start_kind : unpause_kind, &api_id, back_s);
	add_pause(50.03, back_s + 1, true);
	find_faults(&f);
	assert_problems("");
	assert_recovered(VERDICT_PASS);
}

/* Its silence begins before the pause or in it, and the pause ends by an action or by its duration. */
LOOP_TEST(a_client_that_stays_silent_after_a_pause_never_came_back, 4)
{
	add_action(pause_kind, &api_id, 50);
	if (_i % 2)
		add_action(unpause_kind, &api_id, 53);
	else
		f.actions[1].undone_ns = AT(53);
	add_pause(_i / 2 ? 49.9 : 50.03, 140, true);
	find_faults(&f);
	assert_problems("api: never-back");
	ck_assert(story_has("since +43.00 s"));
}

TEST(a_start_by_somebody_else_ends_the_downtime_of_a_service)
{
	add_action(kill_kind, &api_id, 45);
	service_start.at_ns = AT(50);
	add_pause(60, 140, true);
	find_faults(&f);
	assert_problems("api: never-back");
}

TEST(a_service_stays_down_when_only_another_one_is_started)
{
	static int32_t both[2];

	both[0] = run.header.topology.aux_services[1].id;
	both[1] = api_id;
	add_action(kill_kind, both, 45);
	f.actions[1].nodes.len = 2;
	add_action(start_kind, both, 50);
	add_pause(45.03, 140, true);
	find_faults(&f);
	assert_problems("");
}

/* With a second member, the stall is that one's. */
LOOP_TEST(a_member_that_kchaos_has_killed_is_not_blamed_for_its_group, 2)
{
	struct outage stall = {
		.from_latest_ns = AT(46), .to_earliest_ns = AT(140), .open = true};
	struct watch_finding group = {.name = orders,
				      .is_group = true,
				      .is_active = true,
				      .is_measured = true,
				      .is_seen_at_end = true,
				      .unended = &stall,
				      .stalls = &stall,
				      .n_stalls = 1};
	struct client_group member = {.name = orders, .session_timeout_ms = 45000};

	if (_i)
		(void)add_client(worker);
	for (size_t i = 0; i < capture.n_clients; i++) {
		clients[i].fetches = true;
		clients[i].groups = &member;
		clients[i].n_groups = 1;
	}
	f.watches = &group;
	f.n_watches = 1;
	add_action(kill_kind, &api_id, 45);
	find_faults(&f);
	assert_problems(_i ? "worker: never-back" : "");
	assert_recovered(_i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}

LOOP_TEST(only_a_writer_of_the_same_topic_replaces_a_client, 2)
{
	struct captured_client *next = add_client(api);

	add_pause(20, 140, true);
	connections[1] = (struct client_connection){2, AT(30), AT(140), true};
	next->connections = &connections[1];
	next->n_connections = 1;
	next->produces = next->is_idempotent = true;
	next->topics_written = (struct text_list){_i ? other_topics : topics, 1};
	assert_problems(_i ? "api: never-back" : "");
	assert_recovered(_i ? VERDICT_FAIL : VERDICT_PASS);
}

LOOP_TEST(a_group_that_stops_committing_never_came_back, 2)
{
	struct outage stall = {
		.from_latest_ns = AT(22), .to_earliest_ns = AT(140), .open = true};
	struct watch_finding group = {.name = worker,
				      .is_group = true,
				      .is_active = true,
				      .is_measured = true,
				      .is_seen_at_end = true,
				      .unended = &stall,
				      .stalls = &stall,
				      .n_stalls = 1};
	struct client_group member = {.name = worker,
				      .session_timeout_ms = _i ? 120000 : 45000};
	struct captured_client *c = add_client(worker);

	c->fetches = true;
	c->groups = &member;
	c->n_groups = 1;
	f.watches = &group;
	f.n_watches = 1;
	assert_problems(_i ? "" : "worker: never-back");
	ck_assert_int_eq(group.comeback, _i ? COMEBACK_UNKNOWN : COMEBACK_NO);
}

TEST(a_crash_is_named_once_and_fails)
{
	add_pause(20, 140, true);
	add_exit(28, 1, "KafkaTimeoutError");
	assert_problems("api: crash");
	assert_recovered(VERDICT_FAIL);
	ck_assert(story_has("crash at an error of Kafka"));
}

TEST(a_crash_while_the_database_fails_is_not_blamed_on_kafka)
{
	static char kind[] = "fail-database";

	add_action(kind, &api_id, 50);
	f.actions[1].in_effect.from_ns = AT(50);
	f.actions[1].in_effect.to_ns = AT(53);
	add_pause(50, 140, true);
	add_exit(52, 1, "KafkaJSNonRetriableError: connect ECONNREFUSED");
	assert_problems("api: crash");
	assert_recovered(VERDICT_FAIL);
	ck_assert(story_has("crash during a fault"));
}

/* The readers wake up at 52 s. The process ends right then or much later, and Docker starts it again or not. */
LOOP_TEST(a_restart_after_an_expired_session_is_only_a_warning, 3)
{
	static char kind[] = "expire-sessions";
	const double exit_s = _i == 1 ? 90 : 52.5;

	add_action(kind, &api_id, 50);
	f.actions[1].done_ns = AT(52);
	add_exit(exit_s, 1, "KafkaException: Commit failed: Unknown member");
	exit_found.started_ns = _i == 2 ? NEVER : AT(exit_s + 1);
	assert_problems(_i == 0 ? "api: crash?" : "api: crash");
	assert_recovered(_i == 0 ? VERDICT_PASS : VERDICT_FAIL);
}

TEST(a_warning_of_librdkafka_does_not_blame_a_crash_on_kafka)
{
	static char warning[] = "%4|1.2|TERMINATE|rdkafka#producer-1| 3 messages";
	static char *log[] = {warning};

	add_pause(50, 140, true);
	add_exit(52, 1, "KeyError: 'id'");
	exit_found.last_message = warning;
	exit_found.log = (struct text_list){.items = log, .len = 1};
	assert_problems("api: crash");
	ck_assert(story_has("crash during a fault"));
}

LOOP_TEST(an_exit_before_the_faults_is_not_blamed_on_kafka, 2)
{
	run.header.replacement.nodes = _i ? 3 : 0;
	add_exit(15, 1, "kafka: no such file");
	assert_problems("api: exit");
	assert_recovered(VERDICT_FAIL);
	ck_assert_int_eq(story_has("may not happen with the file's own Kafka"), _i);
	run.header.replacement.nodes = 0;
}

TEST(a_producer_that_finishes_early_proves_nothing)
{
	add_pause(50, 140, false);
	add_exit(50.5, 0, "done");
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
}

TEST(an_earlier_outage_does_not_excuse_a_silence)
{
	add_pause(20, 45, false);
	add_pause(100, 140, true);
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
	ck_assert(story_has("stalled for up to 40.00 s"));
}

LOOP_TEST(a_client_that_is_unread_or_never_served_prevents_a_pass, 2)
{
	struct captured_client *c = add_client(worker);

	c->first_success_ns = c->last_success_ns = NEVER;
	c->is_partly_seen = _i == 0;
	c->fetches = _i == 1;
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
}

LOOP_TEST(a_member_that_never_reads_passes_only_while_it_stands_by, 2)
{
	struct client_group group = {.name = worker, .joins = 1};
	struct captured_client *c = add_client(worker);

	c->first_success_ns = c->last_success_ns = NEVER;
	c->groups = &group;
	c->n_groups = 1;
	c->last_request_ns = _i ? AT(9) : AT(137);
	assert_problems("");
	assert_recovered(_i ? VERDICT_INCONCLUSIVE : VERDICT_PASS);
}

TEST(without_clients_nothing_passes)
{
	capture.n_clients = 0;
	assert_problems("");
	assert_recovered(VERDICT_INCONCLUSIVE);
}

/* ---- clients that are idle by design, ignored, or poisoned ---- */

LOOP_TEST(a_producer_that_writes_only_at_its_start_is_untested_beside_traffic, 2)
{
	struct captured_client *other = add_client(worker);

	other->produces = other->is_idempotent = _i;
	other->fetches = true;
	add_pause(9, 140, false);
	assert_problems("");
	assert_recovered(_i ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
}

/* A restore consumer; a reader that was done before the faults; one that was not. */
LOOP_TEST(a_reader_without_a_group_may_stop_at_the_end, 3)
{
	char restorer[] = "count-StreamThread-1-restore-consumer";

	add_client(worker)->fetches = true;
	clients[0].produces = false;
	clients[0].fetches = clients[0].has_read_to_end = true;
	clients[0].client_id = _i ? api : restorer;
	add_pause(_i == 1 ? 9 : 20, 140, false);
	pauses[0].is_of_fetches = true;
	assert_problems(_i == 2 ? "api: never-back" : "");
	assert_recovered(_i == 2 ? VERDICT_FAIL : VERDICT_PASS);
}

TEST(an_ignored_service_is_named_and_not_judged)
{
	add_client(worker)->fetches = true;
	run.header.plan.ignored = api;
	clients[0].is_unjudged = true;
	add_exit(28, 1, "KafkaTimeoutError");
	assert_problems("");
	assert_recovered(VERDICT_PASS);
	ck_assert(story_has("left out of the judgement: api"));
}

LOOP_TEST(only_a_reader_dies_of_a_poison_record, 2)
{
	static char poison[] = "poison";

	add_action(poison, &kafka1, 138);
	f.actions[1].is_fault = true;
	clients[0].fetches = _i;
	add_pause(138.1, 140, false);
	add_exit(138.2, 1, "JSONDecodeError");
	assert_problems(_i ? "api: poison?" : "api: crash");
	assert_recovered(_i ? VERDICT_PASS : VERDICT_FAIL);
}

LOOP_TEST(requests_that_are_accepted_during_an_outage_are_a_warning, 2)
{
	struct workload_plan users = {
		.name = api, .kind = WORKLOAD_REQUEST, .ask = OPERATION_HTTP};
	struct scheduled_record requests[10];

	for (int i = 0; i < 10; i++)
		requests[i] = (struct scheduled_record){.sent_ns = AT(25 + i),
							.done_ns = _i ? AT(25.01 + i)
								      : AT(40),
							.outcome = OUTCOME_ACKED};
	sent = (struct records){.items = requests, .len = 10};
	run.header.plan.workloads = &users;
	run.header.plan.n_workloads = 1;
	add_pause(20, 40, true);
	assert_problems(_i ? "api: unchecked-send?" : "");
	ck_assert(story_has("result of send not checked: needs ids"));
	sent = (struct records){0};
}

/* ---- bootstrap servers ---- */

TEST(a_client_that_waits_for_its_first_broker_knows_only_that)
{
	restart_without_kafka1();
	connections[1] = (struct client_connection){kafka1, AT(122), AT(140), true};
	clients[0].n_connections = 2;
	add_pause(99.4, 123, false);
	assert_problems("api: one-bootstrap");
	assert_recovered(VERDICT_FAIL);
}

TEST(a_client_that_gives_up_without_its_first_broker_knows_only_that)
{
	restart_without_kafka1();
	add_pause(99.4, 140, false);
	add_exit(103, 1, "NoBrokersAvailable");
	assert_problems("api: one-bootstrap");
}

TEST(a_slow_start_is_not_one_bootstrap_server)
{
	restart_without_kafka1();
	service_start.at_ns = AT(0);
	connections[0].opened_ns = AT(18);
	connections[1] = (struct client_connection){kafka1, AT(122), AT(140), true};
	clients[0].n_connections = 2;
	add_pause(99.4, 123, false);
	assert_problems("");
	ck_assert(story_has("one bootstrap server: needs"));
}

/* ---- records ---- */

TEST(losses_and_duplicates_are_named_by_the_settings)
{
	struct client_damage lost = {{.kind = DAMAGE_LOST, .records = 7},
				     .topic = orders};

	clients[0].acks = USED_ACKS_1;
	clients[0].is_idempotent = false;
	clients[0].family = FAMILY_SARAMA;
	clients[0].records = (struct tally){.acked = 90, .lost = 7};
	clients[0].damages = &lost;
	clients[0].n_damages = 1;
	assert_problems("api: acks-1 no-idempotence?");
	ck_assert(story_has("90 acknowledged, 7 lost, 0 duplicated"));
	ck_assert(story_has("Fix: set Producer.RequiredAcks = sarama.WaitForAll"));
}

TEST(kafkajs_is_told_to_use_keys)
{
	clients[0].family = FAMILY_KAFKAJS;
	clients[0].records.lost = 1;
	assert_problems("api: lost-with-acks-all");
	ck_assert(story_has("give each record a key") && !story_has("replicas"));
}

TEST(what_was_not_observed_is_not_zero)
{
	clients[0].is_lost_open = clients[0].is_duplicated_open = true;
	assert_problems("");
	ck_assert(story_has("losses not observed, duplicates not observed"));
}

/* The text of its first step. */
static struct message library_advice(const struct application_client *c,
				     const struct client_problem *p)
{
	struct run empty = {0};
	struct next_steps steps = next_steps_of_problem(&(struct findings){.run = &empty},
							c, p);
	struct message m = steps.len ? steps.at->text : MESSAGE_NONE;

	next_steps_release(&steps);
	return m;
}

LOOP_TEST(each_library_has_advice_for_each_problem, CLIENT_FAMILIES)
{
	struct application_client c = {.seen = clients};

	clients[0].family = (enum client_family)_i;
	for (int kind = 0; kind <= PROBLEM_REPROCESSED; kind++) {
		struct message m = library_advice(
			&c, &(struct client_problem){.kind = (enum problem_kind)kind});

		ck_assert(kind == PROBLEM_EXIT ? !m.en
					       : m.en && m.ru && !strstr(m.en, "{0}"));
		if (kind == PROBLEM_RETRIES)
			ck_assert_int_eq(strstr(m.en, "if your library has it") != NULL,
					 _i == FAMILY_UNKNOWN);
	}
}

LOOP_TEST(only_python_is_told_the_names_of_python, 2)
{
	char libraries[][32] = {"confluent-kafka-go", "confluent-kafka-python"};
	struct message m;

	clients[0].family = FAMILY_LIBRDKAFKA;
	clients[0].library = libraries[_i];
	m = library_advice(&(struct application_client){.seen = clients},
			   &(struct client_problem){.kind = PROBLEM_UNCHECKED_SEND});
	ck_assert_int_eq(m.en && strstr(m.en, "on_delivery"), _i);
}

/* Ids go to the topic `orders`, which the group `worker` reads, and then to a database. */
static const struct {
	uint64_t missing_in_topic, acknowledged_and_lost, missing_in_database;
	enum watch_answer drained;
	bool is_reader_killed;
	const char *problems;
} id_cases[] = {
	{20, 0, 0, WATCH_YES, false, "api: unchecked-send"},
	{20, 19, 0, WATCH_YES, false, "api: acks-1"},
	{60, 19, 0, WATCH_YES, false, "api: unchecked-send acks-1"},
	{0, 0, 8, WATCH_YES, true, "worker: early-commit"},
	{0, 0, 8, WATCH_YES, false, "worker: skipped-after-error"},
	{0, 0, 8, WATCH_NO, false, ""},
};

LOOP_TEST(missing_ids_are_named_by_their_stage, ARRAY_LEN(id_cases))
{
	struct stage_plan stages[] = {{.kind = STAGE_TOPIC, .target = orders},
				      {.kind = STAGE_COMMAND, .target = worker}};
	struct workload_plan requests = {.name = api, .arrives = stages, .n_arrives = 2};
	struct arrival_stage_finding found[] = {
		{.lost = id_cases[_i].missing_in_topic},
		{.lost = id_cases[_i].missing_in_database}};
	struct arrival_group missing = {{DAMAGE_LOST, found[1].lost, AT(58), AT(59), 0},
					.stage = 1,
					.in_hand = {AT(58), AT(59)}};
	struct arrival_finding ids = {.stages = found, .groups = &missing, .n_groups = 1};
	int32_t worker_id = topology_any_by_name(&run.header.topology, worker)->id;
	struct client_damage lost = {
		{.kind = DAMAGE_LOST, .records = id_cases[_i].acknowledged_and_lost},
		.topic = orders};
	struct watch_finding group = {.name = worker,
				      .is_group = true,
				      .is_measured = true,
				      .drained = id_cases[_i].drained,
				      .topics = {topics, 1}};
	struct client_group member = {.name = worker, .commits = 5};
	struct captured_client *reader = add_client(worker);

	if (id_cases[_i].is_reader_killed)
		add_action(kill_kind, &worker_id, 60);
	reader->fetches = true;
	reader->topics_read = group.topics;
	reader->groups = &member;
	reader->n_groups = 1;
	clients[0].damages = &lost;
	clients[0].n_damages = 1;
	clients[0].records.lost = lost.damage.records;
	clients[0].acks = lost.damage.records ? USED_ACKS_1 : USED_ACKS_ALL;
	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	f.watches = &group;
	f.n_arrivals = f.n_watches = 1;
	assert_problems(id_cases[_i].problems);
}

TEST(with_acks_0_the_ids_and_the_capture_give_one_count)
{
	struct stage_plan stage = {.kind = STAGE_TOPIC, .target = orders, .times = 1};
	struct workload_plan requests = {.name = api, .arrives = &stage, .n_arrives = 1};
	struct arrival_stage_finding found = {.lost = 144};
	struct arrival_group missing = {{.kind = DAMAGE_LOST, .records = 144},
					.is_during = true};
	struct arrival_finding ids = {
		.stages = &found, .groups = &missing, .n_groups = 1, .tally.lost = 144};
	struct client_damage in_vain = {{.kind = DAMAGE_ABANDONED, .records = 64},
					.topic = orders};

	clients[0].acks = USED_ACKS_0;
	clients[0].damages = &in_vain;
	clients[0].n_damages = 1;
	clients[0].records.abandoned = 64;
	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	run.header.plan.n_workloads = f.n_arrivals = 1;
	assert_problems("api: acks-1");
	ck_assert_uint_eq(f.application->clients[0].problems[0].count, 144);
	ck_assert(story_has(
		"acks=0: 144 records were lost, of which 80 never reached a broker"));
	ck_assert_uint_eq(findings_total(&f, DAMAGE_LOST, NULL), 144);
}

TEST(ids_that_are_all_repeated_blame_nobody)
{
	struct stage_plan stage = {.kind = STAGE_TOPIC, .target = orders, .times = 1};
	struct workload_plan requests = {.name = api, .arrives = &stage, .n_arrives = 1};
	struct arrival_stage_finding found = {.duplicated = 90, .least_times = 2};
	struct arrival_finding ids = {.stages = &found, .tally.duplicated = 90};

	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	f.n_arrivals = 1;
	assert_problems("");
}

TEST(duplicates_that_a_later_stage_removes_are_a_risk)
{
	struct stage_plan stages[] = {
		{.kind = STAGE_TOPIC, .target = orders, .times = 1},
		{.kind = STAGE_COMMAND, .target = worker, .times = 1}};
	struct workload_plan requests = {.name = api, .arrives = stages, .n_arrives = 2};
	struct arrival_stage_finding found[2] = {{.duplicated = 3, .least_times = 1}};
	struct arrival_finding ids = {.stages = found};
	struct client_damage twice = {{.kind = DAMAGE_DUPLICATED, .records = 3},
				      .topic = orders};

	clients[0].is_idempotent = false;
	clients[0].damages = &twice;
	clients[0].n_damages = 1;
	clients[0].records.duplicated = 3;
	run.header.plan.workloads = &requests;
	run.header.plan.n_workloads = f.n_arrivals = 1;
	f.arrivals = &ids;
	assert_problems("api: no-idempotence?");
	ck_assert_uint_eq(client_allowed_duplicates(&f, clients), 3);
}

TEST(records_are_counted_as_their_requests)
{
	struct stage_plan stage = {.kind = STAGE_TOPIC, .target = orders, .times = 2};
	struct workload_plan requests = {.name = api, .arrives = &stage, .n_arrives = 1};
	struct arrival_stage_finding found = {.lost = 56, .lost_copies = 112};
	struct arrival_group missing = {{.kind = DAMAGE_LOST, .records = 56},
					.is_during = true};
	struct arrival_finding ids = {
		.stages = &found, .groups = &missing, .n_groups = 1, .tally.lost = 56};
	struct client_damage lost = {{.kind = DAMAGE_LOST, .records = 48},
				     .topic = orders};

	clients[0].acks = USED_ACKS_1;
	clients[0].damages = &lost;
	clients[0].n_damages = 1;
	clients[0].records.lost = 48;
	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	run.header.plan.n_workloads = f.n_arrivals = 1;
	assert_problems("api: unchecked-send acks-1");
	ck_assert(story_has("24 lost by api: acks=1"));
	ck_assert(story_has("32 lost by api: result of send not checked"));
}

LOOP_TEST(a_reader_that_passes_the_poison_record_on_is_not_stuck, 2)
{
	static char kind[] = "poison";
	struct outage stall = {.from_latest_ns = AT(139), .open = true};
	struct watch_finding group = {.name = worker,
				      .is_group = true,
				      .unended = &stall,
				      .end_lag = 20,
				      .end_partition_lag = 20};
	struct client_group member = {.name = worker};
	struct captured_client *reader = add_client(api);

	add_action(kind, &kafka1, 138);
	f.actions[1].is_fault = reader->fetches = true;
	reader->groups = &member;
	f.watches = &group;
	reader->n_groups = f.n_watches = 1;
	clients[0].has_passed_poison_on = _i;
	assert_problems(_i ? "" : "api: poison?");
	ck_assert(!story_has("no commit shows"));
}

/* The other group has got past it; has lag, too; only reads what the process has set aside. */
LOOP_TEST(a_group_that_sets_poison_aside_hides_no_stuck_one, 3)
{
	static char kind[] = "poison";
	struct outage stall = {.from_latest_ns = AT(139), .open = true};
	struct watch_finding *groups = (struct watch_finding[]){
		{.name = worker,
		 .is_group = true,
		 .topics = {other_topics, 1},
		 .drained = WATCH_NO,
		 .unended = &stall,
		 .end_lag = 20,
		 .end_partition_lag = 20},
		{.name = api,
		 .is_group = true,
		 .topics = {_i == 2 ? topics : other_topics, 1},
		 .drained = _i == 1 ? WATCH_NO : WATCH_YES}};
	struct client_group members[] = {{.name = worker}, {.name = api}};
	struct captured_client *reader = add_client(api);

	add_action(kind, &kafka1, 138);
	f.actions[1].is_fault = reader->fetches = clients[0].has_passed_poison_on = true;
	reader->groups = members;
	f.watches = groups;
	reader->n_groups = f.n_watches = 2;
	assert_problems(_i ? "" : "api: poison?");
	ck_assert_int_eq(story_has("no commit shows"), _i == 1);
}

LOOP_TEST(nestjs_is_told_only_calls_that_its_client_makes, 3)
{
	static char ids[][16] = {"users-client", "users-server", "users"};
	static const char *const words[] = {"lastValueFrom(...)",
					    "handle errors of Kafka", "producer.send"};
	struct message m;

	clients[0].family = FAMILY_KAFKAJS;
	clients[0].client_id = ids[_i];
	m = library_advice(&(struct application_client){.seen = clients,
							.framework = FRAMEWORK_NESTJS},
			   &(struct client_problem){.kind = PROBLEM_CRASH});
	ck_assert_ptr_nonnull(m.en);
	ck_assert_msg(strstr(m.en, words[_i]), "%s", m.en);
}

TEST(a_client_that_stopped_at_a_fatal_error_must_be_replaced)
{
	struct message m = library_advice(
		&(struct application_client){.seen = clients},
		&(struct client_problem){.kind = PROBLEM_NEVER_BACK,
					 .log_line = message_text("Local: Fatal error"),
					 .has_fatal_error = true});

	ck_assert_ptr_nonnull(m.en);
	ck_assert_msg(strstr(m.en, "restart the process or create a new client"), "%s",
		      m.en);
}

/* ---- accepted findings ---- */

static void accept_finding(enum problem_kind kind, char *service)
{
	static struct accepted_finding item;
	static char name[32];

	(void)snprintf(name, sizeof(name), "%s", problem_kind_name(kind));
	item.kind = name;
	item.service = service;
	run.header.plan.accepted = &item;
	run.header.plan.n_accepted = 1;
}

LOOP_TEST(an_accepted_crash_passes_only_if_the_rest_was_seen, 2)
{
	add_exit(28, 1, "KafkaTimeoutError");
	exit_found.started_ns = _i ? AT(29) : NEVER;
	accept_finding(PROBLEM_CRASH, api);
	assert_problems("api: crash");
	assert_recovered(_i ? VERDICT_PASS : VERDICT_INCONCLUSIVE);
	f.exits_observed = false;
	assert_recovered(VERDICT_INCONCLUSIVE);
	accept_finding(PROBLEM_CRASH, worker);
	assert_recovered(VERDICT_FAIL);
	accept_finding(PROBLEM_EXIT, api);
	assert_recovered(VERDICT_FAIL);
}

LOOP_TEST(an_accepted_exit_hides_no_later_one, 2)
{
	static struct exit_finding both[2];

	add_exit(_i ? 25 : 12, 1, "KafkaTimeoutError");
	both[0] = both[1] = exit_found;
	both[0].started_ns = both[0].at_ns + AT(1);
	both[1].at_ns = AT(30);
	both[1].started_ns = _i ? NEVER : AT(31);
	f.exits = both;
	f.n_exits = 2;
	accept_finding(_i ? PROBLEM_CRASH : PROBLEM_EXIT, api);
	assert_problems(_i ? "api: crash crash" : "api: exit crash");
	assert_recovered(_i ? VERDICT_INCONCLUSIVE : VERDICT_FAIL);
}

/* The second branch has lost some of the same ids, so the total is that of the finding. */
LOOP_TEST(an_accepted_loss_explains_no_other_branch, 3)
{
	struct stage_plan stages[] = {
		{.kind = STAGE_TOPIC, .target = orders},
		{.kind = STAGE_COMMAND, .target = worker, .skips = 1}};
	struct workload_plan requests = {.name = api, .arrives = stages, .n_arrives = 2};
	struct arrival_stage_finding found[] = {{.lost = 20}, {.lost = _i == 1 ? 5 : 0}};
	struct arrival_finding ids = {.stages = found, .tally.lost = _i == 2 ? 21 : 20};

	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	run.header.plan.n_workloads = f.n_arrivals = 1;
	accept_finding(PROBLEM_UNCHECKED_SEND, api);
	assert_problems("api: unchecked-send");
	ck_assert_int_eq(findings_accept_damage(&f, DAMAGE_LOST), _i == 0);
}

LOOP_TEST(accepted_losses_bring_back_the_doubt_about_buffered_requests, 2)
{
	struct stage_plan stage = {.kind = STAGE_TOPIC, .target = orders};
	struct workload_plan users = {.name = api,
				      .kind = WORKLOAD_REQUEST,
				      .ask = OPERATION_HTTP,
				      .arrives = &stage,
				      .n_arrives = 1};
	struct arrival_stage_finding found = {.lost = 5};
	struct arrival_finding ids = {.stages = &found, .tally.lost = 5};
	struct client_damage lost = {{.kind = DAMAGE_LOST, .records = 5},
				     .topic = orders};
	struct scheduled_record requests[10];

	for (int i = 0; i < 10; i++)
		requests[i] = (struct scheduled_record){.sent_ns = AT(25 + i),
							.done_ns = AT(25.01 + i),
							.outcome = OUTCOME_ACKED};
	sent = (struct records){.items = requests, .len = 10};
	clients[0].acks = USED_ACKS_1;
	clients[0].damages = &lost;
	clients[0].records.lost = 5;
	run.header.plan.workloads = &users;
	f.arrivals = &ids;
	run.header.plan.n_workloads = f.n_arrivals = clients[0].n_damages = 1;
	add_pause(20, 40, true);
	accept_finding(PROBLEM_ACKS, _i ? api : worker);
	assert_problems(_i ? "api: acks-1 unchecked-send?" : "api: acks-1");
	sent = (struct records){0};
}

/* The worker lags, so it loses old ids when its writes are refused; it is killed soon after. */
TEST(a_reader_that_ignores_failed_sends_is_not_blamed_for_its_commits)
{
	static char refuse[] = "refuse-writes", *written[] = {worker};
	struct stage_plan stages[] = {{.kind = STAGE_TOPIC, .target = orders},
				      {.kind = STAGE_TOPIC, .target = worker}};
	struct workload_plan requests = {.name = api, .arrives = stages, .n_arrives = 2};
	struct arrival_stage_finding found[] = {{0}, {.lost = 206}};
	struct arrival_group missing[] = {
		{{DAMAGE_LOST, 173, AT(30), AT(59), 0},
		 .stage = 1,
		 .in_hand = {AT(30), AT(59)}},
		{{DAMAGE_LOST, 33, AT(55), AT(57), (int)f.n_actions},
		 .stage = 1,
		 .in_hand = {AT(55), AT(57)}}};
	struct arrival_finding ids = {.stages = found, .groups = missing, .n_groups = 2};
	int32_t worker_id = topology_any_by_name(&run.header.topology, worker)->id;
	struct watch_finding group = {.name = worker,
				      .is_group = true,
				      .is_measured = true,
				      .drained = WATCH_YES,
				      .topics = {topics, 1}};
	struct client_group member = {.name = worker, .commits = 5};
	struct captured_client *reader = add_client(worker);

	add_action(refuse, &worker_id, 55);
	add_action(kill_kind, &worker_id, 60);
	reader->fetches = true;
	reader->topics_read = group.topics;
	reader->topics_written = (struct text_list){written, 1};
	reader->acks = USED_ACKS_ALL;
	reader->groups = &member;
	reader->n_groups = 1;
	run.header.plan.workloads = &requests;
	f.arrivals = &ids;
	f.watches = &group;
	f.n_arrivals = f.n_watches = 1;
	assert_problems("worker: unchecked-send");
}

LOOP_TEST(the_reader_of_a_retry_topic_may_sleep_for_its_poll_interval, 2)
{
	static char retry[] = "orders-retry-2", *read[] = {retry};
	struct client_group member = {.name = worker,
				      .rebalance_timeout_ms = _i ? 60000 : 300000};

	clients[0].topics_read = (struct text_list){read, 1};
	clients[0].groups = &member;
	clients[0].n_groups = 1;
	add_pause(20, 140, true);
	assert_problems(_i ? "api: never-back" : "");
	assert_recovered(_i ? VERDICT_FAIL : VERDICT_INCONCLUSIVE);
}

/* ---- a task of Connect, whose worker `api` is killed at 50 s while the worker `worker` goes on ---- */

static struct event *const task_events = (struct event[5]){};

static void add_engine_event(char *word, double at_s)
{
	struct event *ev = &task_events[run.timeline.len++];

	*ev = (struct event){.kind = EVENT_ENGINE, .at_ns = AT(at_s), .node = api_id};
	ev->name = word;
}

/* `service` nullptr: not recorded, as in older runs. */
static void report_task_in(char *service, double at_s)
{
	struct connector_status s = {.name = orders,
				     .state = CONNECTOR_RUNNING,
				     .workers = {&service, service ? 1 : 0}};

	task_events[run.timeline.len++] = (struct event){
		.kind = EVENT_NOTE,
		.at_ns = AT(at_s),
		.fact = connector_status_to_fact(&s)};
}

static void kill_worker_of_task(char *reported_service)
{
	static char id[] = "connector-producer-orders-0", die[] = "die";

	run.timeline = (struct timeline){.at = task_events};
	clients[0].client_id = id;
	clients[0].last_success_ns = clients[0].last_request_ns = AT(50);
	report_task_in(reported_service, 8);
	add_action(kill_kind, &api_id, 50);
	add_engine_event(die, 50);
}

static void start_worker_of_task(void)
{
	add_action(start_kind, &api_id, 55);
	add_engine_event(start_kind, 55);
}

/* "8 running, 50 unassigned" */
static void assert_connector(const char *want)
{
	SCOPED(strbuf_release) struct strbuf got = STRBUF_INIT;
	const struct connector_finding *c = f.application->connectors;

	for (size_t i = 0; i < c->n_spans; i++) {
		strbuf_addf(&got, "%s%.0f %s", i ? ", " : "",
			    ns_to_s(c->spans[i].when.from_ns),
			    connector_state_name(c->spans[i].status.state));
		ck_assert_int_eq(c->spans[i].when.to_ns,
				 i + 1 < c->n_spans ? c->spans[i + 1].when.from_ns
						    : NOT_ENDED);
	}
	ck_assert_str_eq(strbuf_text(&got), want);
}

static void end_task(void)
{
	for (size_t i = 0; i < run.timeline.len; i++)
		fact_release(&task_events[i].fact);
	end();
}

SUITE(.name = "task", .setup = begin, .teardown = end_task);

LOOP_TEST(a_task_that_nobody_takes_gets_the_fix_whether_or_not_its_worker_returns, 2)
{
	struct next_steps steps;

	kill_worker_of_task(api);
	if (_i)
		start_worker_of_task();
	add_pause(50, 140, false);
	assert_problems("api: never-back");
	assert_connector("8 running, 50 unassigned");
	steps = next_steps_of_problem(&f, f.application->clients,
				      f.application->clients->problems);
	ck_assert_uint_ge(steps.len, 1);
	ck_assert_str_eq(steps.at->rule, "reassign-sooner");
	next_steps_release(&steps);
}

TEST(a_task_runs_again_when_its_client_connects)
{
	kill_worker_of_task(api);
	start_worker_of_task();
	connections[clients[0].n_connections++] = (struct client_connection){
		kafka1, AT(70), AT(140), true};
	find_application(&f, &sent);
	assert_connector("8 running, 50 unassigned, 70 running");
}

TEST(a_task_runs_again_when_another_worker_has_it)
{
	kill_worker_of_task(api);
	report_task_in(worker, 120);
	add_pause(50, 140, false);
	assert_problems("");
	assert_connector("8 running, 50 unassigned, 120 running");
}

TEST(a_task_whose_client_is_not_seen_runs_again_with_its_worker)
{
	kill_worker_of_task(api);
	start_worker_of_task();
	clients[0].client_id = nullptr;
	find_application(&f, &sent);
	assert_connector("8 running, 50 unassigned, 55 running");
}

LOOP_TEST(a_task_of_another_or_an_unknown_worker_runs_on, 2)
{
	kill_worker_of_task(_i ? worker : nullptr);
	find_application(&f, &sent);
	assert_connector("8 running");
}
