/* What workers of Kafka Connect answer, and what is kept of it. */
#include "application/connect/rest_answers.h"

#include "base/mem.h"
#include "base/strbuf.h"
#include "unit.h"

static char worker_id[] = "10.0.0.2:8083", other_id[] = "two:8083", one[] = "one",
	    two[] = "two";
static struct text_pair ids[] = {{worker_id, one}, {other_id, two}};
static const struct pair_list services = {ids, ARRAY_LEN(ids)};

static struct connector_statuses read_one(const char *connector, const char *tasks)
{
	char *json = xasprintf(
		"{\"a b\":{\"status\":{\"type\":\"sink\",\"connector\":{\"state\":\"%s\"},\"tasks\":[%s]}}}",
		connector, tasks);
	struct connector_statuses all = {0};

	ck_assert(rest_read_statuses(json, strlen(json), &services, &all));
	ck_assert_uint_eq(all.len, 1);
	free(json);
	return all;
}

static const struct {
	const char *connector, *tasks;
	enum connector_state state;
	int task;
} states[] = {
	{"RUNNING", "{\"id\":0,\"state\":\"RUNNING\"}", CONNECTOR_RUNNING, 0},
	{"RUNNING", "", CONNECTOR_IDLE, 0},
	{"UNASSIGNED", "", CONNECTOR_UNASSIGNED, 0},
	{"RUNNING", "{\"id\":0,\"state\":\"RESTARTING\"}", CONNECTOR_UNASSIGNED, 0},
	{"STOPPED", "", CONNECTOR_PAUSED, 0},
	{"RUNNING",
	 "{\"id\":0,\"state\":\"RUNNING\"},{\"id\":1,\"state\":\"FAILED\"},{\"id\":2,\"state\":\"FAILED\"}",
	 CONNECTOR_FAILED, 1},
	{"FAILED", "{\"id\":0,\"state\":\"RUNNING\"}", CONNECTOR_FAILED,
	 CONNECTOR_ITSELF},
};

LOOP_TEST(a_connector_has_the_worst_state_of_its_parts_also_when_read_back,
	  ARRAY_LEN(states))
{
	struct connector_statuses all = read_one(states[_i].connector, states[_i].tasks);
	struct fact fact = connector_status_to_fact(all.at);
	struct connector_status back;

	ck_assert(connector_status_from_fact(&fact, &back));
	ck_assert_str_eq(back.name, "a b");
	ck_assert(back.is_sink);
	ck_assert_int_eq(back.state, states[_i].state);
	if (back.state == CONNECTOR_FAILED)
		ck_assert_int_eq(back.task, states[_i].task);
	connector_status_release(&back);
	fact_release(&fact);
	connector_statuses_release(&all);
}

TEST(a_connector_without_tasks_is_starting_only_for_some_seconds)
{
	struct connector_statuses all = read_one("RUNNING", "");

	all.at->since_ns = 100 * NS_PER_S;
	ck_assert(connector_is_starting(all.at, 102 * NS_PER_S));
	ck_assert(!connector_is_starting(all.at, 115 * NS_PER_S));
	all.at->state = CONNECTOR_UNASSIGNED;
	ck_assert(connector_is_starting(all.at, 115 * NS_PER_S));
	connector_statuses_release(&all);
}

TEST(the_services_of_running_tasks_are_recorded_once_each)
{
	struct connector_statuses all = read_one(
		"RUNNING",
		"{\"state\":\"RUNNING\",\"worker_id\":\"two:8083\"},{\"state\":\"RUNNING\",\"worker_id\":\"foreign:8083\"},"
		"{\"state\":\"RUNNING\",\"worker_id\":\"10.0.0.2:8083\"},{\"state\":\"RUNNING\",\"worker_id\":\"two:8083\"}");
	struct fact fact = connector_status_to_fact(all.at);
	struct connector_status back;

	ck_assert(connector_status_from_fact(&fact, &back));
	ck_assert_uint_eq(back.workers.len, 2);
	ck_assert(text_list_has(&back.workers, one) && text_list_has(&back.workers, two));
	connector_status_release(&back);
	fact_release(&fact);
	connector_statuses_release(&all);
}

TEST(a_long_trace_keeps_its_head_and_its_root)
{
	struct strbuf task = STRBUF_INIT;
	struct connector_statuses all;

	strbuf_addstr(&task, "{\"id\":0,\"state\":\"FAILED\",\"trace\":\"Head");
	for (int i = 0; i < 500; i++)
		strbuf_addf(
			&task,
			"\\n\\tat a\\n\\tat b\\n\\tat third\\nCaused by: cause %d of many",
			i);
	strbuf_addstr(&task, "\"}");
	all = read_one("RUNNING", strbuf_text(&task));
	ck_assert_uint_le(strlen(all.at->trace), TRACE_BYTES_MAX);
	ck_assert(strstr(all.at->trace, "Head\n  at a\n  at b\nCaused by: cause 0 ") ==
		  all.at->trace);
	ck_assert_ptr_nonnull(strstr(all.at->trace, "cause 499 "));
	connector_statuses_release(&all);
	strbuf_release(&task);
}

TEST(other_answers_give_no_connector)
{
	static const char *const answers[] = {"", "[\"a\"]", "{\"error_code\":500}",
					      "{\"a\":{\"status\":1}}", "<html>"};
	struct connector_statuses all = {0};

	for (size_t i = 0; i < ARRAY_LEN(answers); i++)
		(void)rest_read_statuses(answers[i], strlen(answers[i]), &services, &all);
	ck_assert_uint_eq(all.len, 0);
}

TEST(only_numbers_for_the_retries_of_the_connector_itself_are_kept)
{
	struct connector_status s = {0};

	rest_read_retries(
		"{\"max.retries\":\"2\",\"retry.token\":\"hunter2\",\"errors.tolerance\":\"all\"}",
		"[{\"name\":\"errors.retry.timeout\",\"default_value\":\"0\"},{\"name\":\"max.retries\",\"default_value\":\"10\"},"
		"{\"name\":\"retry.token\"},{\"name\":\"retry.backoff.ms\",\"default_value\":\"3000\"},{\"name\":\"batch.size\",\"default_value\":\"1\"}]",
		&s);
	ck_assert_str_eq(s.retries, "max.retries=2, retry.backoff.ms=3000");
	ck_assert(s.tolerates_errors);
	connector_status_release(&s);
}
