/* exits.c - nodes and other services that ended although no action stopped them. */
#include "runner/analyse/cluster/exits.h"

#include "base/mem.h"
#include "model/kafka/log_cause.h"
#include "model/plan/action.h"
#include "model/plan/program.h"
#include "runner/analyse/cluster/steps.h"
#include "runner/record/merged_logs.h"

#include <signal.h>

/* Docker's events and log lines can be this much later than what they are about. */
#define REPORTED_WITHIN_NS NS_PER_S
/* Older errors in the log of a node are not taken for the cause of its end. */
#define CAUSE_WITHIN_NS (10 * NS_PER_S)

enum { LINES_KEPT = 10, LINES_SEARCHED = 500, LINE_CHARS = 300, EXIT_BY_SIGNAL = 128 };

/* One process of a container, from its start to its end. */
struct process_life {
	/* INT64_MIN: not seen */
	int64_t from_ns;
	bool was_signalled, out_of_memory;
	/* The event "die". */
	const struct event *end;
};

static bool engine_event_is(const struct event *ev, int32_t node, const char *word)
{
	return ev->kind == EVENT_ENGINE && ev->node == node && ev->name &&
	       strcmp(ev->name, word) == 0;
}

/* The life that the event at `i` ends. Its `end` is NULL if that was reported before. */
static struct process_life process_life_until(const struct timeline *t, size_t i)
{
	struct process_life life = {.from_ns = INT64_MIN, .end = &t->at[i]};
	int32_t node = t->at[i].node;

	while (i-- > 0 && life.end && life.from_ns == INT64_MIN) {
		const struct event *ev = &t->at[i];

		life.was_signalled |= engine_event_is(ev, node, "kill");
		life.out_of_memory |= engine_event_is(ev, node, "oom");
		if (engine_event_is(ev, node, "start"))
			life.from_ns = ev->at_ns;
		if (engine_event_is(ev, node, "die") &&
		    life.end->at_ns - ev->at_ns < NS_PER_MS)
			life.end = NULL;
	}
	return life;
}

static int64_t exit_next_start_ns(const struct timeline *t, size_t i)
{
	for (size_t k = i + 1; k < t->len; k++)
		if (engine_event_is(&t->at[k], t->at[i].node, "start"))
			return t->at[k].at_ns;
	return NEVER;
}

/* ---- who ended it ---- */

/* A daemon that was stopped reports the ends of its containers when it runs again. */
static bool host_was_silent(const struct timeline *t, int64_t from_ns, int64_t to_ns)
{
	for (size_t i = 0; i < t->len && t->at[i].at_ns <= to_ns; i++)
		if (t->at[i].kind == EVENT_HOST && !t->at[i].up &&
		    t->at[i].at_ns >= from_ns)
			return true;
	return false;
}

static bool action_lasted_until(const struct action_finding *a, int64_t at_ns)
{
	return a->undone_ns != NEVER && at_ns <= a->undone_ns + REPORTED_WITHIN_NS;
}

/* Not every engine reports the signals that it sends, so the time of the action counts, too. */
static bool action_ended_life(const struct findings *f, const struct action_finding *a,
			      const struct process_life *life)
{
	const struct action_type *type = action_type_find(a->kind);
	const struct event *end = life->end;
	bool has_node = ids_has(&a->nodes, end->node);
	bool is_during = a->done_ns == NEVER ||
			 end->at_ns <= a->done_ns + REPORTED_WITHIN_NS;

	if (a->requested_ns == NEVER || end->at_ns < a->requested_ns - end->unsure_ns)
		return false;
	if (a->traits & ACTION_RUNS_COMMAND && (has_node || !a->nodes.len))
		return (is_during || action_lasted_until(a, end->at_ns)) &&
		       (life->was_signalled ||
			(end->exit_code > EXIT_BY_SIGNAL && !life->out_of_memory));
	if (!has_node)
		return false;
	if (life->was_signalled)
		return is_during || !type || type->stops || type->revert_restarts;
	return type && type->stops && life->from_ns <= a->requested_ns &&
	       (is_during ||
		host_was_silent(&f->run->timeline, a->requested_ns, end->at_ns));
}

static bool life_was_ended_by_action(const struct findings *f,
				     const struct process_life *life)
{
	for (size_t i = 0; i < f->n_actions; i++)
		if (action_ended_life(f, &f->actions[i], life))
			return true;
	return false;
}

/* The workload that the service is, or NULL. */
static const struct workload_plan *exit_workload(const struct findings *f,
						 const struct exit_finding *x)
{
	return plan_service(&f->run->header.plan,
			    topology_name(&f->run->header.topology, x->node));
}

/* A service that may finish, or a producer that the end of the run has stopped. */
static bool exit_is_planned(const struct findings *f, const struct exit_finding *x)
{
	const struct workload_plan *w = exit_workload(f, x);
	int64_t stop_ns = w ? run_mark_ns(f, MARK_STOPPING) : NEVER;

	if (w && w->is_finite && x->exit_code == 0 && !x->from_outside)
		return true;
	return w && w->program_role == PROGRAM_PRODUCER && stop_ns != NEVER &&
	       x->at_ns >= stop_ns;
}

static bool exit_was_of_cold_start(const struct findings *f, const struct exit_finding *x)
{
	const struct timeline *t = &f->run->timeline;
	const char *name = topology_name(&f->run->header.topology, x->node);

	if (x->started_ns == NEVER || x->started_ns >= f->first_fault_ns)
		return false;
	for (size_t i = 0; name && i < t->len; i++)
		if (t->at[i].kind == EVENT_NOTE &&
		    t->at[i].at_ns >= x->at_ns - REPORTED_WITHIN_NS &&
		    (fact_id(&t->at[i].fact) == FACT_COLD_START ||
		     fact_id(&t->at[i].fact) == FACT_EARLY_COLD_START) &&
		    strcmp(fact_value(&t->at[i].fact, "service"), name) == 0)
			return true;
	return false;
}

/* A service that has done its job before the first fault, or one that is restarted until Kafka is there. */
static bool exit_is_part_of_setup(const struct findings *f, const struct exit_finding *x)
{
	bool has_begun = f->run->header.plan.n_phases && f->phases[0].begun;

	if (!is_aux_service(x->node))
		return false;
	if (x->exit_code == 0 && !x->from_outside && !exit_workload(f, x))
		return x->at_ns < f->first_fault_ns;
	return (has_begun && x->at_ns < f->begin_ns && x->started_ns != NEVER) ||
	       exit_was_of_cold_start(f, x);
}

/* ---- its log ---- */

struct container_log {
	struct node_log_line *lines;
	size_t len;
};

/* A process that was killed had no time to name a cause. */
static char *exit_find_cause(const struct exit_finding *x,
			     const struct node_log_line *lines, size_t len)
{
	struct strbuf text = STRBUF_INIT;
	char line[LINE_CHARS], *cause;

	for (size_t i = len > LINES_SEARCHED ? len - LINES_SEARCHED : 0; i < len; i++)
		if (i + LINES_KEPT >= len || lines[i].at_ns >= x->at_ns - CAUSE_WITHIN_NS)
			strbuf_addf(&text, "%s\n", lines[i].text);
	while (x->starting_ns && len > 1 && strchr(" \t", lines[len - 1].text[0]))
		len--;
	if (x->starting_ns) { /* It says how far the start had got. */
		cause = log_line_shown(lines[len - 1].text, LINE_CHARS);
	} else if (x->program || is_aux_service(x->node) ||
		   x->exit_code > EXIT_BY_SIGNAL) {
		cause = log_line_shown(log_last_message(strbuf_text(&text)), LINE_CHARS);
	} else {
		log_cause(strbuf_text(&text), line, sizeof(line));
		cause = log_line_shown(line, LINE_CHARS);
	}
	strbuf_release(&text);
	return cause;
}

/* Of a service or program that has ended by itself; .NET does so by a signal. */
static void exit_quote_error(struct exit_finding *x, const struct node_log_line *lines,
			     size_t len)
{
	struct strbuf text = STRBUF_INIT;
	char *error;

	if ((!x->program && !is_aux_service(x->node)) || x->from_outside ||
	    x->exit_code == EXIT_BY_SIGNAL + SIGKILL ||
	    x->exit_code == EXIT_BY_SIGNAL + SIGTERM)
		return;
	for (size_t i = len > LINES_SEARCHED ? len - LINES_SEARCHED : 0; i < len; i++)
		if (lines[i].at_ns >= lines[len - 1].at_ns - CAUSE_WITHIN_NS)
			strbuf_addf(&text, "%s\n", lines[i].text);
	error = log_last_error(strbuf_text(&text), LINE_CHARS);
	if (error) {
		x->last_message = x->cause;
		x->cause = error;
	}
	strbuf_release(&text);
}

/* Takes the lines from *next on that were written until the exit. */
static void exit_take_lines(struct exit_finding *x, const struct container_log *log,
			    size_t *next, int64_t from_ns)
{
	int64_t to_ns = x->at_ns + REPORTED_WITHIN_NS;
	size_t from;

	if (x->started_ns != NEVER && x->started_ns < to_ns)
		to_ns = x->at_ns + (x->started_ns - x->at_ns) / 4;
	while (*next < log->len && log->lines[*next].at_ns < from_ns)
		++*next;
	for (from = *next; *next < log->len && log->lines[*next].at_ns <= to_ns;)
		++*next;
	if (*next == from)
		return;
	x->cause = exit_find_cause(x, log->lines + from, *next - from);
	exit_quote_error(x, log->lines + from, *next - from);
	for (size_t i = *next - from > LINES_KEPT ? *next - LINES_KEPT : from; i < *next;
	     i++)
		*GROW(x->log.items, x->log.len) = log_line_shown(log->lines[i].text,
								 LINE_CHARS);
}

/* The end of the container's process before this one; INT64_MIN: none. */
static int64_t exit_previous_end_ns(const struct timeline *t,
				    const struct exit_finding *x)
{
	int64_t last = INT64_MIN;

	for (size_t i = 0; i < t->len && t->at[i].at_ns < x->at_ns; i++)
		if (engine_event_is(&t->at[i], x->node, "die"))
			last = t->at[i].at_ns;
	return last;
}

/* A log that cannot be read leaves the exits without lines. */
static void exits_read_log(struct findings *f, const struct node *n)
{
	struct container_log log = {0};
	struct err unread = {0};
	size_t next = 0;

	for (size_t i = 0; i < f->n_exits; i++) {
		struct exit_finding *x = &f->exits[i];

		if (x->node != n->id)
			continue;
		if (!log.lines &&
		    run_container_log(f->run, n, &log.lines, &log.len, &unread) < 0)
			return;
		exit_take_lines(x, &log, &next,
				exit_previous_end_ns(&f->run->timeline, x));
	}
	run_log_lines_free(log.lines, log.len);
}

void exits_read_program_log(struct findings *f, const char *program)
{
	struct node n = {.id = NO_NODE, .name = xasprintf("%s.program", program)};
	struct container_log log = {0};
	struct err unread = {0};
	size_t next = 0;
	int rc = run_container_log(f->run, &n, &log.lines, &log.len, &unread);

	for (size_t i = 0; rc == 0 && i < f->n_exits; i++)
		if (f->exits[i].program == program)
			exit_take_lines(&f->exits[i], &log, &next, INT64_MIN);
	run_log_lines_free(log.lines, log.len);
	free(n.name);
}

/* ---- all exits ---- */

/* A broker answers only when it has recovered its logs. */
static int64_t exit_starting_ns(const struct findings *f, const struct exit_finding *x,
				const struct process_life *life)
{
	const struct node *n = topology_by_id(&f->run->header.topology, x->node);
	const struct timeline *t = &f->run->timeline;
	bool answers = true;

	if (!n || !(n->roles & ROLE_BROKER) || life->from_ns == INT64_MIN ||
	    x->exit_code <= EXIT_BY_SIGNAL || x->out_of_memory)
		return 0;
	for (size_t i = 0; i < t->len && t->at[i].at_ns < x->at_ns; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_REACH && ev->node == x->node &&
		    ev->side == SIDE_BROKER)
			answers = ev->up ||
				  (answers &&
				   ev->at_ns > life->from_ns + REPORTED_WITHIN_NS);
	}
	return answers ? 0 : x->at_ns - life->from_ns;
}

static void exits_add(struct findings *f, size_t event)
{
	const struct timeline *t = &f->run->timeline;
	struct process_life life = process_life_until(t, event);
	struct exit_finding x = {.node = t->at[event].node,
				 .at_ns = t->at[event].at_ns,
				 .exit_code = t->at[event].exit_code,
				 .out_of_memory = life.out_of_memory &&
						  t->at[event].exit_code != 0,
				 .from_outside = life.was_signalled,
				 .started_ns = exit_next_start_ns(t, event)};

	x.starting_ns = exit_starting_ns(f, &x, &life);
	if (life.end && !life_was_ended_by_action(f, &life) &&
	    !exit_is_part_of_setup(f, &x) && !exit_is_planned(f, &x) &&
	    !(is_aux_service(x.node) && findings_replay_at(f, x.at_ns)))
		*GROW(f->exits, f->n_exits) = x;
}

static bool container_was_watched(const struct timeline *t, const struct node *n)
{
	bool is_watched = false;

	for (size_t i = 0; i < t->len; i++) {
		const struct event *ev = &t->at[i];

		if (ev->kind == EVENT_ENGINE && ev->node == n->id)
			is_watched = true;
		else if (ev->kind == EVENT_HOST && ids_has(&ev->ids, n->id))
			is_watched = ev->up;
	}
	return is_watched;
}

void find_exits(struct findings *f)
{
	const struct timeline *t = &f->run->timeline;
	const struct topology *topology = &f->run->header.topology;
	const struct node *n;

	/* In an adopted project, a container may have ended before the run. */
	for (size_t i = 0; i < t->len; i++)
		if (t->at[i].at_ns >= 0 &&
		    engine_event_is(&t->at[i], t->at[i].node, "die"))
			exits_add(f, i);
	f->exits_observed = true;
	for (size_t i = 0; (n = topology_each(topology, i)); i++) {
		f->exits_observed &= is_aux_service(n->id) || container_was_watched(t, n);
		if (f->run->dir)
			exits_read_log(f, n);
	}
}

void release_exits(struct findings *f)
{
	for (size_t i = 0; i < f->n_exits; i++) {
		free(f->exits[i].cause);
		free(f->exits[i].last_message);
		text_list_release(&f->exits[i].log);
	}
	free(f->exits);
}

struct message exit_subject(const struct findings *f, const struct exit_finding *x)
{
	const char *name = x->program ? x->program
				      : topology_name(&f->run->header.topology, x->node);

	return name ? message_text(name) : message_textf("%d", x->node);
}

struct message service_excuse(const struct findings *f, int32_t service)
{
	const struct run_header *h = &f->run->header;
	const char *name = is_aux_service(service) ? topology_name(&h->topology, service)
						   : NULL;
	const char *lacks = replacement_breaks(&h->replacement, name);

	if (!lacks)
		return MESSAGE_NONE;
	return MESSAGE(REPLACED_EXCUSE, name, lacks);
}

struct message exit_message(const struct findings *f, const struct exit_finding *x)
{
	struct message who = exit_subject(f, x);
	struct message how =
		x->exit_code < 0 ? MESSAGE_PLAIN(EXIT_CODE_UNKNOWN)
				 : MESSAGE(EXIT_CODE, message_textf("%d", x->exit_code));

	if (x->out_of_memory)
		how = MESSAGE(EXIT_OUT_OF_MEMORY, how);
	return x->from_outside ? MESSAGE(EXIT_FROM_OUTSIDE, who, how)
			       : MESSAGE(EXIT_BY_ITSELF, who, how);
}
