/* results_application.c - the tables of results.json for the clients of the user's application. */
#include "runner/report/json/results.h"

#include "application/report/application_story.h"
#include "runner/advice/advice.h"
#include "runner/analyse/programs/stalls.h"
#include "runner/analyse/subjects/acceptance.h"

/* A problem with the advice for it. */
struct advised_problem {
	struct client_problem problem;
	const char *kind;
	struct message change;
	struct next_steps steps;
	bool is_accepted;
};

static const struct json_row client_problem_rows[] = {
	{"kind", VALUE_AT(struct advised_problem, kind),
	 "crash, exit, never-back, one-bootstrap, unchecked-send, acks-1 (also acks=0), lost-with-acks-all, no-idempotence, sent-again, early-commit, skipped-after-error, unchecked-write, emptied-store, identical-copies, dual-write, out-of-order, not-idempotent, no-failover, ignores-sigterm, commit-too-low, poison or processed-twice"},
	{"risk", VALUE_AT(struct advised_problem, problem.is_risk),
	 "a warning: the client's settings allow it but it did not happen, or it fails no expectation"},
	{"accepted", VALUE_AT(struct advised_problem, is_accepted), NULL},
	{"count", VALUE_AT(struct advised_problem, problem.count),
	 "records or ids; 0 if it is not about them"},
	{"in_deployment", VALUE_AT(struct advised_problem, problem.in_deployment),
	 "how many of them a deployment has caused"},
	{"example", VALUE_BY(struct advised_problem, problem.example, "s?", example_json),
	 "one of them, for `kchaos history`"},
	{"text", VALUE_AT(struct advised_problem, problem.text.en), NULL},
	{"sign", VALUE_OR_NULL(struct advised_problem, problem.sign),
	 "the observation that shows its cause"},
	{"unexplained", VALUE_AT(struct advised_problem, problem.is_unexplained),
	 "`kind` has no sign, and is no cause"},
	{"log", VALUE_OR_NULL(struct advised_problem, problem.log_line.en),
	 "its new error of that time"},
	{"change", VALUE_OR_NULL(struct advised_problem, change.en),
	 "what to change, in the words of its library"},
	{"next_steps",
	 VALUE_LIST(struct advised_problem, steps.at, steps.len, &next_step_table), NULL},
	JSON_ROW_END,
};
static const struct json_table client_problem_table = {.name = "client_problem",
						       .rows = client_problem_rows};

static json_t *client_problems_json(const void *context, const void *client)
{
	const struct findings *f = results_findings(context);
	const struct application_client *c = client;
	json_t *list = json_array();

	for (size_t i = 0; i < c->n_problems; i++) {
		const struct client_problem *p = &c->problems[i];
		struct advised_problem row = {*p, problem_kind_name(p->kind),
					      MESSAGE_NONE,
					      next_steps_of_problem(f, c, p),
					      problem_acceptance(f, c, p) != NULL};

		for (size_t k = 0; k < row.steps.len; k++)
			message_append(&row.change, "; ", row.steps.at[k].text);
		value_push(list, json_table_object(&client_problem_table, &row, context));
		next_steps_release(&row.steps);
	}
	return list;
}

static json_t *client_still_json(UNUSED const void *context, const void *span)
{
	return value_ns(span_ns(*(const struct span *)span));
}

static json_t *client_comeback_json(UNUSED const void *context, const void *comeback)
{
	return value_text(comeback_name(*(const enum comeback *)comeback));
}

static json_t *client_sentence_json(const void *context, const void *client)
{
	struct subject s = subject_of_client(client);

	return value_text(sentence_client(results_findings(context), &s).en);
}

static const struct json_row application_client_rows[] = {
	{"name", VALUE_AT(struct application_client, name.en),
	 "of a captured client, or else of a service, program, group or topic"},
	{"text", VALUE_MADE("s", client_sentence_json), "its line on the screen"},
	{"still_ns", VALUE_BY(struct application_client, still, "i", client_still_json),
	 "its longest stall; 0: none"},
	{"came_back",
	 VALUE_BY(struct application_client, comeback, "s", client_comeback_json),
	 "yes, no, unknown, or untested: it had no traffic during the faults"},
	{"problems", VALUE_MADE("[client_problem]", client_problems_json), NULL},
	JSON_ROW_END,
};
static const struct json_table application_client_table = {
	.name = "application_client", .rows = application_client_rows};

static json_t *checklist_bug_json(UNUSED const void *context, const void *kind)
{
	return value_text(problem_kind_name(*(const enum problem_kind *)kind));
}

static json_t *checklist_state_json(UNUSED const void *context, const void *state)
{
	static const char *const names[] = {[BUG_FOUND] = "found",
					    [BUG_NOT_FOUND] = "not-found",
					    [BUG_NOT_TRIED] = "not-tried"};

	return value_text(names[*(const enum bug_state *)state]);
}

static const struct json_row checklist_rows[] = {
	{"bug", VALUE_BY(struct checklist_item, kind, "s", checklist_bug_json),
	 "the `kind` of a problem"},
	{"state", VALUE_BY(struct checklist_item, state, "s", checklist_state_json),
	 "found, not-found or not-tried"},
	{"hint", VALUE_OR_NULL(struct checklist_item, hint.en),
	 "why it was not tried, or the option that would try it"},
	{"not_tried_for",
	 VALUE_MESSAGES(struct checklist_item, untried_clients, n_untried_clients),
	 "clients, if it was tried for others"},
	JSON_ROW_END,
};
static const struct json_table checklist_item_table = {.name = "checklist_item",
						       .rows = checklist_rows};

static json_t *acceptance_state_json(UNUSED const void *context, const void *state)
{
	static const char *const names[] = {[ACCEPTANCE_FOUND] = "found",
					    [ACCEPTANCE_NOT_FOUND] = "not-found",
					    [ACCEPTANCE_NOT_TRIED] = "not-tried",
					    [ACCEPTANCE_NO_CLIENT] = "no-client"};

	return value_text(names[*(const enum acceptance_state *)state]);
}

static const struct json_row acceptance_rows[] = {
	{"finding", VALUE_AT(struct acceptance, of.kind), NULL},
	{"service", VALUE_AT(struct acceptance, of.service), NULL},
	{"reason", VALUE_OR_NULL(struct acceptance, of.reason), NULL},
	{"state", VALUE_BY(struct acceptance, state, "s", acceptance_state_json),
	 "found, not-found, not-tried or no-client"},
	JSON_ROW_END,
};
static const struct json_table acceptance_table = {.name = "acceptance",
						   .rows = acceptance_rows};

static json_t *connector_state_json(UNUSED const void *context, const void *state)
{
	return value_text(connector_state_name(*(const enum connector_state *)state));
}

static const struct json_row connector_span_rows[] = {
	{"from_ns", VALUE_AT(struct connector_span, when.from_ns), NULL},
	{"state",
	 VALUE_BY(struct connector_span, status.state, "s", connector_state_json),
	 "running, idle, paused, unassigned, failed or unknown"},
	{"trace", VALUE_AT(struct connector_span, status.trace), NULL},
	JSON_ROW_END,
};
static const struct json_table connector_span_table = {.name = "connector_state",
						       .rows = connector_span_rows};

static const struct json_row connector_rows[] = {
	{"name", VALUE_AT(struct connector_finding, name), NULL},
	{"states",
	 VALUE_LIST(struct connector_finding, spans, n_spans, &connector_span_table),
	 NULL},
	JSON_ROW_END,
};
static const struct json_table connector_table = {.name = "connector",
						  .rows = connector_rows};

static const struct json_row application_rows[] = {
	{"clients",
	 VALUE_LIST(struct application, clients, n_clients, &application_client_table),
	 NULL},
	{"connectors",
	 VALUE_LIST(struct application, connectors, n_connectors, &connector_table),
	 NULL},
	{"checklist",
	 VALUE_LIST(struct application, checklist, n_checklist, &checklist_item_table),
	 "the known bugs; empty in a run without faults"},
	{"accept",
	 VALUE_LIST(struct application, acceptances, n_acceptances, &acceptance_table),
	 NULL},
	{"not_seen", VALUE_MESSAGES(struct application, unseen, n_unseen),
	 "what the run could not show"},
	JSON_ROW_END,
};
static const struct json_table application_table = {.name = "application",
						    .rows = application_rows};

static json_t *application_json(const void *context, UNUSED const void *at)
{
	const struct application *a = results_findings(context)->application;

	return a ? json_table_object(&application_table, a, context) : NULL;
}

RESULTS_PART(PART_APPLICATION, application_json, &application_table,
	     &application_client_table, &client_problem_table, &connector_table,
	     &connector_span_table, &checklist_item_table, &acceptance_table)
