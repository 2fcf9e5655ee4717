/* workload_requests.c - workloads that send requests (`ask`) on a schedule: metadata, describe, ..., http */
#include "runner/scenario/build.h"

#include "base/file.h"
#include "base/http_target.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/word_list.h"
#include "runner/scenario/body_file.h"

static const struct bound ask_bounds[] = {
	{"partition", 0, 9999, "0 to 9999"},
	{"every", 50 * NS_PER_MS, 60 * NS_PER_S, "50ms to 60s"},
	{"timeout", 50 * NS_PER_MS, 60 * NS_PER_S, "50ms to 60s"},
	{"drain_quiet", NS_PER_S, 3600 * NS_PER_S, "1s to 1h"},
	{"drain_timeout", NS_PER_S, INT64_C(24) * 3600 * NS_PER_S, "1s to 24h"},
	{"late_after", 10 * NS_PER_MS, 60 * NS_PER_S, "10ms to 60s"},
	{0},
};

static bool takes_topic(enum operation ask)
{
	return ask != OPERATION_DESCRIBE && ask != OPERATION_ADMIN &&
	       (ask == OPERATION_RECORD || !operation_is_of_application(ask));
}

static void request_read_topic(struct build *b, const struct ynode *map,
			       const struct params *p, struct workload_plan *w)
{
	const struct ynode *key = ynode_key(map, "topic");
	const char *operation = operation_name(w->ask);

	w->topic = xstrdup(params_text(p, "topic", ""));
	if (takes_topic(w->ask) && !key)
		diags_report(b->diags, CODE_QUESTION_UNFIT, ynode_key(map, "ask"),
			     "'ask: %s' needs 'topic': about which one?", operation);
	else if (w->ask == OPERATION_RECORD)
		(void)scenario_check_name(b, ynode_get(map, "topic"), w->topic,
					  "the name of a topic", KAFKA_TOPIC_MAX);
	else if (takes_topic(w->ask))
		check_plan_topic(b, ynode_get(map, "topic"), w->topic);
	else if (key)
		diags_report(b->diags, CODE_QUESTION_UNFIT, key,
			     "'ask: %s' is not about a topic", operation);
}

static void request_check_partition(struct build *b, const struct ynode *map,
				    const struct workload_plan *w)
{
	const struct topic_plan *t = plan_topic(b->plan, w->topic);

	if (w->partition < 0)
		return;
	if (w->ask != OPERATION_NEW_CLIENT)
		diags_report(b->diags, CODE_QUESTION_UNFIT, ynode_key(map, "partition"),
			     "'ask: %s' is not about one partition",
			     operation_name(w->ask));
	else if (topic_lacks_partition(t, w->partition))
		diags_report(b->diags, CODE_NO_PARTITION, ynode_get(map, "partition"),
			     "'%s' has no partition %d; it has 0 to %d", t->name,
			     w->partition, t->partitions - 1);
}

/* Otherwise no response could be late: it would be given up before. */
static void check_times(struct build *b, const struct ynode *map,
			const struct workload_plan *w)
{
	const struct ynode *at = ynode_get(map, "late_after");

	if (w->late_after_ns > w->timeout_ns)
		diags_report(
			b->diags, CODE_QUESTION_UNFIT,
			at ? at : ynode_get(map, "timeout"),
			"'late_after' is longer than 'timeout': nothing could be late");
}

/* ---- requests to applications ---- */

static const struct {
	const char *key, *asks;
} application_keys[] = {
	{"url", "http"},
	{"method", "http"},
	{"body", "http record"},
	{"body_file", "http record"},
	{"key", "record"},
	{"keys", "http command record"},
	{"status", "http"},
	{"command", "command"},
	{"stdin", "command"},
	{"contains", "http command"},
	{"headers", "http record"},
	{"arrives", "http command record"},
	{"find_path", "http command record"},
	{"databases", "http command record"},
	{"dead_letters", "http command record"},
	{"id_from", "http"},
	{"fit_rate", "http command record"},
	{"drain_quiet", "http command record"},
	{"drain_timeout", "http command record"},
};

static void request_check_keys(struct build *b, const struct ynode *map,
			       const struct workload_plan *w)
{
	for (size_t i = 0; i < ARRAY_LEN(application_keys); i++) {
		const struct ynode *key = ynode_key(map, application_keys[i].key);
		const char *asks = application_keys[i].asks;

		if (key && !word_list_has(asks, operation_name(w->ask)))
			diags_report(b->diags, CODE_QUESTION_UNFIT, key,
				     "'ask: %s' has no '%s'; it belongs to 'ask: %.*s'",
				     operation_name(w->ask), application_keys[i].key,
				     (int)strcspn(asks, " "), asks);
	}
}

static char *copy_param(const struct params *p, const char *name)
{
	return xstrdup_or_null(params_text(p, name, NULL));
}

/* NULL: it has none. A file that is not read stands for a body with an id. */
static char *request_body_of(struct build *b, const struct ynode *map,
			     const struct params *p)
{
	const char *name = params_text(p, "body_file", NULL);
	struct err e = {0};
	char *path, *body, *shown;

	if (!name)
		return copy_param(p, "body");
	if (params_get(p, "body"))
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "body_file"),
			     "give either 'body' or 'body_file'");
	path = path_join(b->dir, name);
	body = b->src->trust_files ? NULL : body_file_read(path, &e);
	shown = xasprintf("@%s", name);
	if (body)
		secret_add_typed(body, shown);
	else if (e.code)
		diags_report(b->diags, CODE_WRONG_VALUE, ynode_get(map, "body_file"),
			     "%s", e.msg);
	free(shown);
	free(path);
	return body ? body : xstrdup("{id}");
}

static void request_check_body(struct build *b, const struct ynode *map,
			       const struct workload_plan *w)
{
	const struct ynode *key = ynode_key(map, ynode_key(map, "body") ? "body"
									: "body_file");

	if (key && !ynode_key(map, "method"))
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, key,
			"a request with 'body' needs 'method', mostly 'method: POST'");
	else if (key && strcmp(w->method, "HEAD") == 0)
		diags_report(b->diags, CODE_KEYS_TOGETHER, key,
			     "a request with 'method: HEAD' has no 'body'");
	key = ynode_key(map, "contains");
	if (key && strcmp(w->method, "HEAD") == 0)
		diags_report(b->diags, CODE_KEYS_TOGETHER, key,
			     "the response to 'method: HEAD' has no text");
}

static void request_read_http(struct build *b, const struct ynode *map,
			      const struct params *p, struct workload_plan *w)
{
	struct http_statuses statuses;
	struct http_target target;
	const char *wrong;

	w->target = copy_param(p, "url");
	w->method = copy_param(p, "method");
	w->body = request_body_of(b, map, p);
	w->status = copy_param(p, "status");
	request_check_body(b, map, w);
	if (!http_statuses_parse(w->status, &statuses))
		diags_report(
			b->diags, CODE_WRONG_VALUE, ynode_get(map, "status"),
			"'status' must be a status code such as 200, or a range such as 200-299, not '%.40s'",
			w->status);
	if (!w->target) {
		diags_report(b->diags, CODE_KEY_MISSING, ynode_key(map, "ask"),
			     "'ask: http' needs 'url', such as http://SERVICE:8080/path");
		return;
	}
	wrong = http_target_parse(w->target, &target);
	if (wrong)
		diags_report(b->diags, CODE_WRONG_VALUE, ynode_get(map, "url"),
			     "'url' must be a URL such as http://SERVICE:8080/path; "
			     "'%.200s' %s",
			     w->target, wrong);
}

static void request_read_command(struct build *b, const struct ynode *map,
				 const struct params *p, struct workload_plan *w)
{
	w->target = copy_param(p, "command");
	if (!w->target)
		diags_report(b->diags, CODE_KEY_MISSING, ynode_key(map, "ask"),
			     "'ask: command' needs 'command', which /bin/sh runs for "
			     "each request");
}

static void request_read_record(struct build *b, const struct ynode *map,
				const struct params *p, struct workload_plan *w)
{
	w->body = request_body_of(b, map, p);
	w->key = copy_param(p, "key");
	if (!w->body)
		diags_report(b->diags, CODE_KEY_MISSING, ynode_key(map, "ask"),
			     "'ask: record' needs 'body', the value of each record");
}

static void request_read_application(struct build *b, const struct ynode *map,
				     const struct params *p, struct workload_plan *w)
{
	request_check_keys(b, map, w);
	if (w->ask == OPERATION_HTTP)
		request_read_http(b, map, p, w);
	else if (w->ask == OPERATION_COMMAND)
		request_read_command(b, map, p, w);
	else if (w->ask == OPERATION_RECORD)
		request_read_record(b, map, p, w);
	if (!operation_is_of_application(w->ask))
		return;
	w->fits_rate = params_num(p, "fit_rate", 0) != 0;
	w->contains = copy_param(p, "contains");
	read_request_ids(b, map, p, w);
}

void read_request_workload(struct build *b, const struct ynode *map, const char *what,
			   struct workload_plan *w)
{
	SCOPED(params_release) struct params p = {0};
	bool ok = read_fields(b, map, request_fields, ask_bounds, what, &p);

	w->kind = WORKLOAD_REQUEST;
	w->ask = operation_find(
		params_text(&p, "ask", operation_name(OPERATION_METADATA)));
	w->acks = ACKS_ALL;
	w->members = 1;
	w->partition = (int)params_num(&p, "partition", -1);
	w->every_ns = params_num(&p, "every", 1);
	w->timeout_ns = params_num(&p, "timeout", 1);
	w->late_after_ns = params_num(&p, "late_after", 0);
	w->fresh = params_num(&p, "fresh", 0);
	if (ok) {
		request_read_topic(b, map, &p, w);
		request_check_partition(b, map, w);
		check_times(b, map, w);
		read_bootstrap(b, map, &p, w);
		request_read_application(b, map, &p, w);
		if (w->fresh && w->ask != OPERATION_METADATA)
			diags_report(b->diags, CODE_QUESTION_UNFIT,
				     ynode_key(map, "fresh"),
				     "only metadata is fresh or stale");
	}
}

void check_request_workloads(struct build *b, const struct ynode *workloads)
{
	for (size_t i = 0; i < b->plan->n_workloads; i++) {
		const struct workload_plan *w = &b->plan->workloads[i];

		if (w->kind == WORKLOAD_REQUEST && w->ask == OPERATION_NEW_CLIENT &&
		    plan_topic(b->plan, w->topic) && !plan_writes_to(b->plan, w->topic))
			diags_report(
				b->diags, CODE_QUESTION_UNFIT,
				ynode_key(workloads, w->name),
				"no workload writes to '%s': a new client would wait for its first record",
				w->topic);
	}
}
