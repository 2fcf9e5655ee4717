/* The sentences of earlier versions become facts, and a recorded fact counts whatever its text says. */
#include "runner/record/upgrade.h"

#include "base/mem.h"
#include "runner/record/event_json.h"

#include "runner/record/writer.h"
#include "unit.h"

static const struct {
	enum event_kind kind;
	enum fact_id id;
	const char *text, *name, *value;
} former[] = {
	{EVENT_PHASE, FACT_TIME, "time", "", ""},
	{EVENT_PHASE, FACT_UNTIL, "until", "", ""},
	{EVENT_PHASE, FACT_TIMEOUT, "timeout", "", ""},
	{EVENT_PHASE, FACT_INTERRUPTED, "interrupted", "", ""},
	{EVENT_PHASE, FACT_CLUSTER_REMOVED,
	 "interrupted: the cluster was removed from outside", "", ""},
	{EVENT_PHASE, FACT_LEFT_OUT, "left out: no group", "why", "no group"},
	{EVENT_PHASE, FACT_NONE, "something new", "", ""},
	{EVENT_WORKLOAD, FACT_ASSIGNED, "assigned payments/0,1", "partitions",
	 "payments/0,1"},
	{EVENT_WORKLOAD, FACT_KILLED, "killed; had payments/2", "partitions",
	 "payments/2"},
	{EVENT_WORKLOAD, FACT_FATAL, "fatal: fenced", "error", "fenced"},
	{EVENT_WORKLOAD, FACT_FATAL_REPLACED,
	 "fatal: a; b; replaced the producer (an artefact of the client)", "error",
	 "a; b"},
	{EVENT_WORKLOAD, FACT_STARTED, "start", "", ""},
	{EVENT_WORKLOAD, FACT_RESTARTED,
	 "started again; 3 records were not due meanwhile", "", ""},
	{EVENT_WORKLOAD, FACT_HAD_ENDED, "killed; it had ended by itself", "", ""},
	{EVENT_WORKLOAD, FACT_NONE, "stopped: 3 of 9 records in 1 s", "", ""},
	{EVENT_REACH, FACT_TIMED_OUT, "timed out: no answer for 1 s", "", ""},
	{EVENT_REACH, FACT_REFUSED, "refused: closed", "", ""},
	{EVENT_NOTE, FACT_LATENCY_UNSTABLE,
	 "the load had not settled in after 20 s: the first phase begins all the same",
	 "seconds", "20"},
};

LOOP_TEST(a_former_sentence_becomes_a_fact, ARRAY_LEN(former))
{
	struct event ev = {.kind = former[_i].kind,
			   .name = xstrdup("ledger"),
			   .text = xstrdup(former[_i].text)};

	event_upgrade(&ev);
	ck_assert_int_eq(fact_id(&ev.fact), former[_i].id);
	ck_assert_str_eq(fact_value(&ev.fact, former[_i].name), former[_i].value);
	event_release(&ev);
}

TEST(the_text_of_a_recorded_fact_does_not_count)
{
	struct event ev = EVENT(REACH, 0);
	struct err e = {0};
	char *line;

	ev.fact = FACT(TIMED_OUT, "no answer");
	ev.text = xstrdup("refused to answer");
	line = event_to_json(&ev);
	event_release(&ev);
	ck_assert_int_eq(event_from_json(&ev, line, strlen(line), &e), EVENT_LINE_OK);
	event_upgrade(&ev);
	ck_assert(event_is_timeout(&ev));
	ck_assert_str_eq(fact_value(&ev.fact, "error"), "no answer");
	ev.up = true;
	ck_assert(!event_is_timeout(&ev));
	event_release(&ev);
	free(line);
}

TEST(a_service_that_was_left_out_names_what_it_lacks)
{
	SCOPED(run_close) struct run run = {};
	struct topology *t = &run.header.topology;

	topology_add_aux_service(t, "app")->left_out = xstrdup(
		"its image 'a' is not here; pull it");
	topology_add_aux_service(t, "ui")->left_out = xstrdup("it needs app");
	run_upgrade(&run);
	ck_assert_pstr_eq(t->aux_services[0].missing_image, "a");
	ck_assert_pstr_eq(t->aux_services[1].missing_service, "app");
}

TEST(a_header_of_format_1_gets_the_names_of_today)
{
	json_t *root = json_loads(
		"{\"format\": 1, \"topology\": {\"servers\": \"a:1\"}, \"plan\": {\"name\": \"watch\", \"topics\": [{}],"
		"\"workloads\": [{\"is_java\": true, \"arrives\": [{\"kind\": \"command\", \"place\": \"table\"}]}],"
		"\"expects\": [{\"params\": {\"plane\": \"admin\"}}]}}",
		0, nullptr);
	const char *client, *kind, *operation;
	int is_canary;

	header_upgrade(root);
	ck_assert_int_eq(json_unpack(root, "{s{s[{sb}]s[{sss[{ss!}]}]s[{s{ss!}}]}}",
				     "plan", "topics", "is_canary", &is_canary,
				     "workloads", "client", &client, "arrives", "kind",
				     &kind, "expects", "params", "operation", &operation),
			 0);
	ck_assert(is_canary);
	ck_assert_str_eq(client, "java");
	ck_assert_str_eq(kind, "table");
	ck_assert_str_eq(operation, "admin");
	json_decref(root);
}
