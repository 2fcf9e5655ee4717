#include "model/run/connector.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/strbuf.h"

static const char *const connector_state_names[] = {[CONNECTOR_UNKNOWN] = "unknown",
						    [CONNECTOR_RUNNING] = "running",
						    [CONNECTOR_IDLE] = "idle",
						    [CONNECTOR_PAUSED] = "paused",
						    [CONNECTOR_UNASSIGNED] = "unassigned",
						    [CONNECTOR_FAILED] = "failed"};

const char *connector_state_name(enum connector_state state)
{
	return connector_state_names[state];
}

void connector_status_release(struct connector_status *s)
{
	free(s->name);
	text_list_release(&s->workers);
	free(s->trace);
	free(s->retries);
	*s = (struct connector_status){0};
}

bool connector_is_starting(const struct connector_status *s, int64_t now_ns)
{
	/* Its first tasks need a rebalance of the workers. */
	constexpr int64_t FIRST_TASK_NS = 10 * NS_PER_S;

	return s->state == CONNECTOR_UNASSIGNED ||
	       (s->state == CONNECTOR_IDLE && now_ns - s->since_ns < FIRST_TASK_NS);
}

/* `workers` is no part of the sentence, because older runs lack it. */
static struct fact connector_state_fact(const struct connector_status *s,
					const char *type)
{
	struct fact f = FACT(CONNECTOR, type, s->name, connector_state_name(s->state));
	SCOPED(strbuf_release) struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < s->workers.len; i++)
		strbuf_addf(&names, "%s%s", i ? "," : "", s->workers.items[i]);
	if (names.len)
		params_set(&f.values, "workers", strbuf_text(&names), 0);
	return f;
}

struct fact connector_status_to_fact(const struct connector_status *s)
{
	const char *type = s->is_sink ? "sink" : "source";
	char task[16];

	if (s->state != CONNECTOR_FAILED)
		return connector_state_fact(s, type);
	(void)snprintf(task, sizeof(task), "%d", s->task);
	return FACT(TASK_FAILED, type, s->name, task,
		    s->tolerates_errors ? "all" : "none", s->retries ? s->retries : "",
		    s->trace ? s->trace : "");
}

bool connector_status_from_fact(const struct fact *f, struct connector_status *out)
{
	enum fact_id id = fact_id(f);
	int64_t task;

	if (id != FACT_CONNECTOR && id != FACT_TASK_FAILED)
		return false;
	*out = (struct connector_status){
		.name = xstrdup(fact_value(f, "connector")),
		.is_sink = str_is(fact_value(f, "type"), "sink"),
		.task = CONNECTOR_ITSELF,
		.trace = xstrdup(fact_value(f, "trace")),
		.retries = xstrdup(fact_value(f, "retries")),
		.tolerates_errors = str_is(fact_value(f, "tolerance"), "all")};
	for (const char *at = fact_value(f, "workers"); *at; at += *at == ',') {
		size_t n = strcspn(at, ",");

		*GROW(out->workers.items, out->workers.len) = xstrndup(at, n);
		at += n;
	}
	for (enum connector_state s = 0; s < CONNECTOR_FAILED; s++)
		if (str_is(fact_value(f, "state"), connector_state_name(s)))
			out->state = s;
	if (id == FACT_TASK_FAILED)
		out->state = CONNECTOR_FAILED;
	if (str_to_int(fact_value(f, "task"), &task) && task >= 0 && task <= INT32_MAX)
		out->task = (int)task;
	return true;
}
