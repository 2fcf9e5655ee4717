/*
 * outage_application.c - what only outages of applications have (`ask: http`, `ask: command`): their own container,
 * and errors that are not Kafka's.
 */
#include "base/http_target.h"
#include "base/mem.h"
#include "model/kafka/kafka_error.h"
#include "model/plan/action.h"
#include "model/plan/path.h"
#include "runner/analyse/common/faults.h"
#include "runner/analyse/common/steps.h"
#include "runner/analyse/reasons/outage_reasons.h"
#include "runner/analyse/reasons/steps.h"
#include "runner/analyse/workloads/steps.h"

static const struct workload_plan *application_plan(const struct reason_ctx *reason_ctx,
						    const struct window *w)
{
	return &reason_ctx->f->run->header.plan.workloads[w->workload];
}

/* ---- the partition ---- */

/* A fault also hits a request that the application has been processing for no longer than usual. */
static int64_t application_begun_by_ns(const struct reason_ctx *reason_ctx,
				       const struct window *w)
{
	const struct records *r = &reason_ctx->records[w->workload];
	size_t n = r->n_partitions ? r->first[1] : 0;
	size_t i = items_from(r->items, n, w->outage.from_latest_ns);
	int64_t usual_ns = w->outage.from_latest_ns +
			   prompt_ns(&reason_ctx->f->workloads[w->workload],
				     application_plan(reason_ctx, w)->late_after_ns);

	if (i < n && r->items[i].done_ns != NEVER)
		usual_ns = ns_min(usual_ns, r->items[i].done_ns);
	return ns_max(usual_ns, begun_by_ns(reason_ctx->f, w) + SHARP_NS);
}

/* What began after the outage is not its cause. */
static struct application_obstacle application_obstacle_of(
	const struct reason_ctx *reason_ctx, const struct state_history *c)
{
	int64_t begun_by = application_begun_by_ns(reason_ctx, c->window);
	int64_t end = outage_end_ns(&c->window->outage);
	struct application_obstacle o = {.state = STATE_SERVES};

	for (size_t i = 0; i < c->len; i++) {
		const struct state_interval *m = &c->state_intervals[i];
		int64_t to = state_interval_end_ns(c, m);

		if ((!state_is_obstacle(m->state) && m->silent == NO_NODE) ||
		    m->from_ns >= end || (o.ns == 0 && m->from_ns > begun_by))
			continue;
		if (o.ns == 0)
			o.state = m->state;
		o.ns += (to == NEVER || to > end ? end : to) - m->from_ns;
	}
	return o;
}

/* Does `a` explain more than `b`? Of about the same length, the worse state does. */
static bool application_obstacle_is_worse(const struct application_obstacle *a,
					  const struct application_obstacle *b)
{
	if (a->ns > b->ns + SHARP_NS || b->ns > a->ns + SHARP_NS)
		return a->ns > b->ns;
	return a->state < b->state;
}

struct state_history *application_choose_history(const struct reason_ctx *reason_ctx,
						 struct state_history *first,
						 const struct state_history *end,
						 struct application_obstacle *out)
{
	const struct window *w = first->window;
	struct application_obstacle most = application_obstacle_of(reason_ctx, first), o;
	struct state_history *best = first;

	for (struct state_history *c = first + 1;
	     c < end && c->window->outage.from_ns == w->outage.from_ns; c++) {
		if (c->window != w)
			continue;
		c->is_left_out = true;
		o = application_obstacle_of(reason_ctx, c);
		if (application_obstacle_is_worse(&o, &most) ||
		    (c->refusal && !best->refusal && !most.ns)) {
			most = o;
			best = c;
		}
	}
	*out = most;
	return best;
}

/* ---- its own container ---- */

/* What an event of its container means; 0: nothing, 1: it serves, -1: it does not. */
static int service_event_meaning(const struct event *ev, int32_t node)
{
	static const struct {
		const char *word;
		int meaning;
	} words[] = {{"start", 1},  {"unpause", 1},  {"connect", 1},    {"die", -1},
		     {"pause", -1}, {"destroy", -1}, {"disconnect", -1}};

	if (ev->kind != EVENT_ENGINE || ev->node != node || !ev->name)
		return 0;
	for (size_t i = 0; i < ARRAY_LEN(words); i++)
		if (strcmp(words[i].word, ev->name) == 0)
			return words[i].meaning;
	return 0;
}

static bool service_is_signalled(const struct event *ev, int32_t node)
{
	return ev->kind == EVENT_ENGINE && ev->node == node && ev->name &&
	       strcmp(ev->name, "kill") == 0;
}

/* The last downtime of a container that began by `begun_by`. False: none reaches into the outage. Docker may report
 * the end long after the signal that caused it. */
static bool service_find_downtime(const struct timeline *t, const struct window *w,
				  int32_t node, int64_t begun_by, struct downtime *out)
{
	int64_t down_by = begun_by;

	*out = (struct downtime){.node = node, .from_ns = NEVER, .to_ns = NEVER};
	for (size_t i = 0; i < t->len; i++) {
		int meaning = service_event_meaning(&t->at[i], node);

		if (service_is_signalled(&t->at[i], node) && t->at[i].at_ns <= begun_by &&
		    t->at[i].at_ns >= w->outage.from_ns - SHARP_NS)
			down_by = w->outage.to_ns;
		if (meaning < 0 && t->at[i].at_ns <= down_by &&
		    (out->from_ns == NEVER || out->to_ns != NEVER)) {
			out->from_ns = t->at[i].at_ns;
			out->to_ns = NEVER;
			down_by = begun_by;
		} else if (meaning > 0 && out->from_ns != NEVER && out->to_ns == NEVER) {
			out->to_ns = t->at[i].at_ns;
		}
	}
	return out->from_ns != NEVER &&
	       (out->to_ns == NEVER || out->to_ns > w->outage.from_ns);
}

static void application_append(struct outage_reason *why, struct message m)
{
	*GROW(why->evidence, why->n_evidence) = m;
}

static struct message application_time(const struct reason_ctx *reason_ctx, int64_t at_ns)
{
	return message_at(at_ns - reason_ctx->f->begin_ns);
}

static struct message service_end(const struct reason_ctx *reason_ctx,
				  const struct window *w, const struct downtime *x)
{
	return x->to_ns == NEVER
		       ? MESSAGE(BEYOND, application_time(reason_ctx, w->outage.to_ns))
		       : MESSAGE(UNTIL, application_time(reason_ctx, x->to_ns));
}

static struct message service_downtime_message(const struct reason_ctx *reason_ctx,
					       const struct window *w,
					       const struct node *n,
					       const struct downtime *x)
{
	int cause = fault_behind_downtime(reason_ctx->f, x->node, x->from_ns,
					  SHOWS_WITHIN_NS);
	struct message name = message_text(n->name);

	if (cause >= 0) {
		const struct action_finding *a = &reason_ctx->f->actions[cause];

		name = MESSAGE(NODE_AFTER_ACTION, name, a->kind,
			       application_time(reason_ctx, a->requested_ns));
	}
	return MESSAGE(NODE_DOWN, name, service_end(reason_ctx, w, x));
}

void application_write_downtime(const struct reason_ctx *reason_ctx, struct window *w)
{
	const struct findings *f = reason_ctx->f;
	const struct node *n = application_service(f, application_plan(reason_ctx, w));
	struct downtime x;
	struct message m;

	if (!n || !service_find_downtime(&f->run->timeline, w, n->id,
					 outage_end_ns(&w->outage), &x))
		return;
	m = service_downtime_message(reason_ctx, w, n, &x);
	/* Most reports show only the first sentence, which must not blame the client for its restart. */
	if (w->why.reason == REASON_CLIENT_ARTEFACT && w->why.n_evidence &&
	    w->why.evidence[0].id != MSG_ERRORS_SEEN)
		message_append(&w->why.evidence[0], "; ", m);
	else
		application_append(&w->why, m);
}

bool application_decide_by_service(const struct reason_ctx *reason_ctx, struct window *w)
{
	const struct findings *f = reason_ctx->f;
	const struct node *n = application_service(f, application_plan(reason_ctx, w));
	struct downtime x;
	int cause;

	if (!n || !service_find_downtime(&f->run->timeline, w, n->id,
					 begun_by_ns(f, w) + SHARP_NS, &x))
		return false;
	cause = fault_behind_downtime(f, x.node, x.from_ns, SHOWS_WITHIN_NS);
	application_append(&w->why, service_downtime_message(reason_ctx, w, n, &x));
	w->outage.action = cause;
	w->why.first_action = cause;
	w->why.reason = w->why.first = REASON_NODE_DOWN;
	w->why.ns[REASON_NODE_DOWN] = outage_end_ns(&w->outage) -
				      outage_start_ns(&w->outage);
	if (x.to_ns != NEVER && !w->outage.open && outage_end_ns(&w->outage) > x.to_ns)
		application_append(
			&w->why,
			MESSAGE(NEXT_SUCCESS,
				message_duration(outage_end_ns(&w->outage) - x.to_ns)));
	return true;
}

/* ---- other services ---- */

bool fault_covers_onset(const struct findings *f, const struct action_finding *a,
			const struct window *w)
{
	return a->is_fault && !a->failed &&
	       a->in_effect.from_ns <= begun_by_ns(f, w) + SHARP_NS &&
	       a->in_effect.to_ns > w->outage.from_ns;
}

/* Of a service that has been in trouble since `from_ns`. */
static bool service_may_explain(const struct findings *f, const struct window *w,
				int32_t id, int64_t from_ns)
{
	const char *name = topology_name(&f->run->header.topology, id);

	return is_aux_service(id) && name &&
	       (from_ns >= w->outage.from_ns - SHOWS_WITHIN_NS ||
		plan_has_table_in(&f->run->header.plan, name));
}

bool application_has_other_cause(const struct findings *f, const struct window *w)
{
	bool has = false;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (!fault_covers_onset(f, a, w))
			continue;
		has |= (a->traits & ACTION_FAILS_DATABASE) != 0;
		for (size_t k = 0; k < a->nodes.len; k++)
			has |= service_may_explain(f, w, a->nodes.id[k],
						   a->in_effect.from_ns);
	}
	for (size_t i = 0; i < f->n_exits; i++) {
		const struct exit_finding *x = &f->exits[i];

		has |= x->at_ns <= begun_by_ns(f, w) + SHARP_NS &&
		       (x->started_ns == NEVER || x->started_ns > w->outage.from_ns) &&
		       service_may_explain(f, w, x->node, x->at_ns);
	}
	return has && w->operation != OPERATION_RECORD;
}

/* ---- errors ---- */

static const struct {
	int code;
	const char *name, *name_ru, *meaning, *meaning_ru;
} application_errors[] = {
	{CLIENT_ERR_BAD_MSG, "garbled response", "неразборчивый ответ", "it was no HTTP",
	 "это не HTTP"},
	{CLIENT_ERR_TRANSPORT, "no connection", "нет соединения",
	 "the application refused or closed it, or its container was down",
	 "приложение отказало в нём или закрыло его, или контейнер не работал"},
	{CLIENT_ERR_RESOLVE, "unknown host", "неизвестное имя",
	 "the name in the URL has no address", "у имени в URL нет адреса"},
	{CLIENT_ERR_TIMED_OUT, "no response", "нет ответа",
	 "the application did not respond in time", "приложение не ответило вовремя"},
	{REQUEST_NEVER_SENT, "not sent", "не отправлено",
	 "the previous request had no response yet",
	 "на предыдущий запрос ещё не было ответа"},
};

/* A status or exit code is that of a success if only the text was missing. */
static struct message application_answer_meaning(const struct workload_plan *p, int code)
{
	struct http_statuses served = {0, 0};
	bool ok = code == ERROR_EXIT_CODES;

	if (code < ERROR_EXIT_CODES && p->status &&
	    http_statuses_parse(p->status, &served))
		ok = code >= served.first && code <= served.last;
	if (ok)
		return message_pair("the response lacks the expected text",
				    "в ответе нет ожидаемого текста");
	return code < ERROR_EXIT_CODES
		       ? message_pair("the application responds, but with an error",
				      "приложение отвечает, но с ошибкой")
		       : message_pair("the command fails",
				      "команда завершается с ошибкой");
}

static struct message application_answer_name(int code)
{
	char en[32], ru[64];

	if (code < ERROR_EXIT_CODES) {
		(void)snprintf(en, sizeof(en), "status %d", code);
		(void)snprintf(ru, sizeof(ru), "статус %d", code);
	} else {
		(void)snprintf(en, sizeof(en), "exit code %d", code - ERROR_EXIT_CODES);
		(void)snprintf(ru, sizeof(ru), "код завершения %d",
			       code - ERROR_EXIT_CODES);
	}
	return message_pair(en, ru);
}

/* False: it is an error of the client, which has a name of its own. */
static bool application_append_error(struct outage_reason *why,
				     const struct workload_plan *p,
				     const struct error_share *x)
{
	if (x->code >= ERROR_HTTP_STATUSES) {
		application_append(why, MESSAGE(ERRORS_SEEN, x->count,
						application_answer_name(x->code),
						application_answer_meaning(p, x->code)));
		return true;
	}
	for (size_t i = 0; i < ARRAY_LEN(application_errors); i++)
		if (application_errors[i].code == x->code) {
			application_append(
				why,
				MESSAGE(ERRORS_SEEN, x->count,
					message_pair(application_errors[i].name,
						     application_errors[i].name_ru),
					message_pair(application_errors[i].meaning,
						     application_errors[i].meaning_ru)));
			return true;
		}
	return false;
}

/* Removes the evidence about Kafka's errors. */
static void application_drop_kafka(struct outage_reason *why)
{
	size_t n = 0;

	for (size_t i = 0; i < why->n_evidence; i++) {
		struct message *m = &why->evidence[i];

		if (m->id != MSG_ERRORS_SEEN && m->id != MSG_OTHER_ERRORS)
			why->evidence[n++] = *m;
	}
	why->n_evidence = n;
}

void application_write_errors(const struct reason_ctx *reason_ctx, struct window *w)
{
	const struct workload_plan *p = application_plan(reason_ctx, w);
	const struct error_share *unsent = NULL;
	uint64_t others = w->other_errors;

	application_drop_kafka(&w->why);
	for (size_t i = 0; i < WINDOW_ERRORS && w->errors[i].count; i++)
		if (w->errors[i].code == REQUEST_NEVER_SENT)
			unsent = &w->errors[i];
		else if (!application_append_error(&w->why, p, &w->errors[i]))
			others += w->errors[i].count;
	if (unsent) /* last, because it follows from the others */
		(void)application_append_error(&w->why, p, unsent);
	if (others)
		application_append(&w->why, MESSAGE(OTHER_ERRORS, others));
}
