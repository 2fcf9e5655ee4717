#include "predict/check/forecast_check.h"

#include "base/mem.h"
#include "model/plan/action.h"
#include "model/run/header.h"
#include "runner/analyse/cluster/peculiarities.h"
#include "runner/analyse/findings/analysis_step.h"
#include "runner/analyse/findings/phase_name.h"
#include "runner/analyse/subjects/subject.h"

#include <math.h>
#include <string.h>

/* ---- what was done ---- */

/* An action within a storm has no place in the plan, but its kind. */
static const struct action_plan *find_inner_plan(const struct phase_plan *p,
						 const char *kind)
{
	for (size_t i = 0; i < p->n_actions; i++)
		for (size_t k = 0; k < p->actions[i].n_inner; k++)
			if (strcmp(p->actions[i].inner[k].kind, kind) == 0)
				return &p->actions[i].inner[k];
	return NULL;
}

static const struct action_plan *find_action_plan(const struct plan *plan,
						  const struct event *ev)
{
	const struct phase_plan *p = &plan->phases[ev->phase];

	if (ev->action < (int)p->n_actions)
		return &p->actions[ev->action];
	return ev->name ? find_inner_plan(p, ev->name) : NULL;
}

static int64_t time_in_phase(const struct phase_finding *p, int64_t at_ns)
{
	return at_ns == NEVER ? 0 : at_ns - p->begin_ns;
}

static void add_seen_times(const struct findings *f, const struct event *request,
			   struct seen_action *to)
{
	const struct phase_finding *p = &f->phases[request->phase];

	to->at_ns = time_in_phase(p, request->at_ns);
	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (a->requested_ns != request->at_ns || a->action != request->action)
			continue;
		to->first_effect_ns = time_in_phase(p, a->first_effective_ns);
		to->last_effect_ns = time_in_phase(p, a->effective_ns);
		to->undone_ns = time_in_phase(p, a->undone_ns);
	}
}

/* The inner actions of a chain are recorded, too, and are played instead. `*stepping`: the crash
 * loop or rolling restart that is going on, whose steps are not in the plan. */
static void add_seen_action(struct forecast_check *o, const struct event *ev,
			    const struct action_plan **stepping)
{
	const struct findings *f = o->findings;
	const struct action_plan *a =
		*stepping ? *stepping : find_action_plan(&f->run->header.plan, ev);
	const struct action_type *type = action_type_find(ev->name);
	struct seen_phase *p = &o->seen[ev->phase];
	struct seen_action *to;

	if (!a || !type)
		return;
	if (type->is_chain) {
		*stepping = type->inner ? NULL : a;
		return;
	}
	to = GROW(p->actions, p->n_actions);
	to->plan = a;
	to->step = *stepping ? type->name : NULL;
	add_seen_times(f, ev, to);
	ids_copy(&to->nodes, &ev->ids);
}

/* Some nodes are known only when the action has returned. */
static void complete_seen_action(struct forecast_check *o, const struct event *ev)
{
	const struct action_plan *a = find_action_plan(&o->findings->run->header.plan,
						       ev);
	struct seen_phase *p = &o->seen[ev->phase];

	for (size_t i = p->n_actions; i-- > 0;)
		if (p->actions[i].plan == a && !p->actions[i].nodes.len) {
			ids_copy(&p->actions[i].nodes, &ev->ids);
			return;
		}
}

static void find_seen_actions(struct forecast_check *o)
{
	const struct run *run = o->findings->run;
	const struct action_plan *stepping = NULL;

	for (size_t i = 0; i < run->timeline.len; i++) {
		const struct event *ev = &run->timeline.at[i];

		if (ev->kind != EVENT_ACTION || ev->action < 0 || ev->phase < 0 ||
		    ev->phase >= (int)run->header.plan.n_phases)
			continue;
		if (ev->step == STEP_REQUESTED)
			add_seen_action(o, ev, &stepping);
		else if (stepping && ev->name && strcmp(ev->name, stepping->kind) == 0)
			stepping = NULL;
		else if (ev->step == STEP_DONE)
			complete_seen_action(o, ev);
	}
}

/* Such an action has selected no node, or its effect is unknown. */
static void find_failed_actions(struct forecast_check *o)
{
	const struct findings *f = o->findings;
	const struct plan *plan = &f->run->header.plan;

	for (size_t i = 0; i < f->n_actions; i++) {
		const struct action_finding *a = &f->actions[i];

		if (!a->failed || a->action < 0 || a->phase < 0 ||
		    a->phase >= (int)plan->n_phases)
			continue;
		if (a->is_inner ? a->nodes.len > 0
				: action_text(&plan->phases[a->phase].actions[a->action],
					      "node") != NULL)
			o->seen[a->phase].failed = a->kind;
	}
}

/* ---- the machine ---- */

static int64_t run_event_ns(const struct run *run, const char *text)
{
	for (size_t i = 0; i < run->timeline.len; i++)
		if (run->timeline.at[i].kind == EVENT_RUN && run->timeline.at[i].text &&
		    strcmp(run->timeline.at[i].text, text) == 0)
			return run->timeline.at[i].at_ns;
	return NEVER;
}

/* A cluster that started slowly, compared with one on an idle machine, will also recover slowly. */
static double machine_slowness(const struct run *run)
{
	int64_t start_ns = run_event_ns(run, "start"),
		ready_ns = run_event_ns(run, "ready");
	double usual_s = 5 + 0.5 * (double)run->header.topology.len, took_s;

	if (start_ns == NEVER || ready_ns == NEVER)
		return 1;
	took_s = ns_to_s(ready_ns - start_ns);
	return took_s > usual_s ? took_s / usual_s : 1;
}

/* ---- its settings ---- */

/* A run has no start scripts, but its logs show what they did. */
static void note_ignored_sigterm(const struct findings *f, struct node_traits *traits)
{
	const struct topology *t = &f->run->header.topology;
	SCOPED(peculiarities_release) struct peculiarities all = peculiarities_find(f);

	for (size_t k = 0; k < all.len; k++)
		for (size_t i = 0; all.at[k].kind == PECULIAR_SIGTERM && i < t->len; i++)
			traits[i].ignores_sigterm |= ids_has(&all.at[k].nodes,
							     t->nodes[i].id);
}

static void read_run_settings(struct forecast_check *o)
{
	const struct run *run = o->findings->run;

	o->settings.failover = failover_settings_from(&run->settings);
	o->settings.traits = topology_node_traits(&run->header.topology);
	note_ignored_sigterm(o->findings, o->settings.traits);
	o->has_settings = failover_timeouts_are_known(&o->settings.failover);
	o->settings.failover.slowness = machine_slowness(run);
	failover_settings_set_client(
		&o->settings.failover,
		params_text(&run->header.environment, "librdkafka", NULL));
}

static bool run_knows_min_isr(const struct run *run)
{
	const struct plan *plan = &run->header.plan;

	for (size_t i = 0; i < plan->n_topics; i++)
		if (!topic_setting_at(&run->settings, plan->topics[i].name,
				      SETTING_MIN_ISR, AT_START)
			     .source)
			return false;
	return true;
}

/* ---- an expected outage, as reports show it ---- */

/* "8-11 s"; with a decimal if it is short, or if the observed value is just outside it. */
static struct message expected_range(struct range ns, bool is_near)
{
	double least = ns_to_s(ns.least), most = ns_to_s(ns.most);
	int decimals = most < 3 || is_near;

	if (least < 0.5)
		return MESSAGE(EXPECTED_RANGE, "0", message_textf("%.0f", ceil(most)));
	if (most - least < (decimals ? 0.1 : 1))
		return message_units("%.*f s", decimals, most);
	return MESSAGE(EXPECTED_RANGE,
		       message_units("%.*f", decimals, decimals ? least : round(least)),
		       message_units("%.*f", decimals, most));
}

static struct message expected_length(const struct expected_outage *e, bool is_near)
{
	if (e->to_end > 0.97)
		return MESSAGE_PLAIN(EXPECTED_TO_END);
	if (e->to_end > 0.3 && e->ns.least < 500 * NS_PER_MS)
		return MESSAGE_PLAIN(EXPECTED_MAYBE_TO_END);
	if (e->to_end > 0.3)
		return MESSAGE(EXPECTED_AT_LEAST,
			       message_textf("%.0f", ns_to_s(e->ns.least)));
	return expected_range(e->ns, is_near);
}

static struct expected_finding expected_outage_finding(const struct expected_outage *e,
						       bool is_near)
{
	if (e->ns.most < 500 * NS_PER_MS || e->why == RULE_NONE)
		return (struct expected_finding){.outage = MESSAGE_PLAIN(EXPECTED_NONE)};
	return (struct expected_finding){.least_ns = e->ns.least,
					 .most_ns = e->ns.most,
					 .to_end = e->to_end,
					 .rule = rules[e->why].name,
					 .outage = expected_length(e, is_near)};
}

/* The rules by which a client can be without service. */
static struct message expected_rule(const char *name)
{
	static const struct {
		enum rule_id rule;
		enum msg_id says;
	} rows[] = {
		{RULE_NO_LEADER, MSG_RULE_NO_LEADER},
		{RULE_BELOW_MIN_ISR, MSG_RULE_BELOW_MIN_ISR},
		{RULE_READ_BELOW_MIN_ISR, MSG_RULE_READ_BELOW_MIN_ISR},
		{RULE_READ_AWAITS_REPLICA, MSG_RULE_READ_AWAITS_REPLICA},
		{RULE_SILENT_REPLICA, MSG_RULE_SILENT_REPLICA},
		{RULE_SHARED_CONNECTION, MSG_RULE_SHARED_CONNECTION},
		{RULE_REPLICA_RETRIES, MSG_RULE_REPLICA_RETRIES},
		{RULE_NO_CONTROLLER, MSG_RULE_NO_CONTROLLER},
		{RULE_OLD_CONTROLLER, MSG_RULE_OLD_CONTROLLER},
		{RULE_BROKER_DOWN, MSG_RULE_BROKER_DOWN},
		{RULE_NO_COORDINATOR, MSG_RULE_NO_COORDINATOR},
		{RULE_STALE_LEADER, MSG_RULE_STALE_LEADER},
		{RULE_RETURNING_REPLICA, MSG_RULE_RETURNING_REPLICA},
		{RULE_PRODUCER_MOVES, MSG_RULE_CLIENT_MOVES},
		{RULE_CONSUMER_MOVES, MSG_RULE_CLIENT_MOVES},
		{RULE_JAVA_PRODUCER_MOVES, MSG_RULE_CLIENT_MOVES},
		{RULE_JAVA_CONSUMER_MOVES, MSG_RULE_CLIENT_MOVES},
		{RULE_JAVA_CONSUMER_WAITS, MSG_RULE_CLIENT_MOVES},
		{RULE_CLIENT_BACKS_OFF, MSG_RULE_CLIENT_BACKS_OFF},
		{RULE_FROZEN_LEADER, MSG_RULE_FROZEN_LEADER},
		{RULE_CONNECTIONS_RETRY, MSG_RULE_CONNECTIONS_RETRY},
		{RULE_CONGESTED_LINK, MSG_RULE_CONGESTED_LINK},
		{RULE_JAVA_TIMES_OUT, MSG_RULE_CLIENT_TIMES_OUT},
		{RULE_REQUEST_REPEATED, MSG_RULE_CLIENT_TIMES_OUT},
		{RULE_NO_BOOTSTRAP, MSG_RULE_NO_BOOTSTRAP},
		{RULE_MEMBER_KILLED, MSG_RULE_MEMBER_KILLED},
		{RULE_READER_AWAY, MSG_RULE_READER_AWAY},
		{RULE_STATIC_MEMBER, MSG_RULE_READER_AWAY},
		{RULE_SESSION_EXPIRES, MSG_RULE_SESSION_EXPIRES},
		{RULE_MEMBER_STOPS, MSG_RULE_MEMBER_MOVES},
		{RULE_MEMBER_JOINS, MSG_RULE_MEMBER_MOVES},
		{RULE_OPEN_TRANSACTION, MSG_RULE_OPEN_TRANSACTION},
		{RULE_NO_MEMBER, MSG_RULE_NO_MEMBER},
		{RULE_COMMIT_WAITS, MSG_RULE_TRANSACTION_WAITS},
		{RULE_WHOLE_TRANSACTION, MSG_RULE_TRANSACTION_WAITS},
	};

	for (size_t i = 0; i < ARRAY_LEN(rows); i++)
		if (strcmp(rules[rows[i].rule].name, name) == 0)
			return message_make(rows[i].says, NULL);
	return message_text(name);
}

static struct message observed_outage(const struct workload_plan *w,
				      const struct checked_outage *c)
{
	struct message length;

	if (checked_outage_is_late(c, w))
		return MESSAGE(EXPECTED_LATE, message_textf("%.0f", c->late * 100));
	if (c->observed_ns <= w->late_after_ns || !c->window)
		return MESSAGE_PLAIN(EXPECTED_NO_OUTAGE);
	length = c->bar_decides ? message_units("%.2f s ±%.2f", ns_to_s(c->observed_ns),
						ns_to_s(c->bar_ns))
				: message_duration(c->observed_ns);
	return MESSAGE(EXPECTED_OBSERVED, length,
		       message_pair(reason_name_in(c->window->why.reason, LANG_EN),
				    reason_name_in(c->window->why.reason, LANG_RU)));
}

/* The prediction of the rule, and what was observed. */
static struct message expected_outage_difference(const struct plan *plan, size_t phase,
						 size_t workload,
						 const struct checked_outage *c)
{
	const struct workload_plan *w = &plan->workloads[workload];
	struct message where = message_phase_name(&plan->phases[phase]),
		       who = message_text(w->name), observed = observed_outage(w, c);

	if (!c->expected.rule)
		return MESSAGE(EXPECTED_NOT, where, who, observed);
	return MESSAGE(EXPECTED_DIFFERS, where, who, c->expected.outage,
		       expected_rule(c->expected.rule), observed);
}

/* ---- what was observed ---- */

/* What is shorter than this may be the machine's. */
#define TOLERANCE_NS (500 * NS_PER_MS)

bool checked_outage_is_late(const struct checked_outage *c, const struct workload_plan *w)
{
	return c->observed_ns == 0 && c->late > 0.5 && w->kind == WORKLOAD_PRODUCE;
}

void checked_outage_compare(struct checked_outage *c, const struct expected_outage *e,
			    const struct workload_plan *w)
{
	/* What is shorter than `late_after` is served. */
	int64_t ns = c->observed_ns > w->late_after_ns ? c->observed_ns
						       : w->late_after_ns;
	int64_t most_ns = e->ns.most > w->late_after_ns ? e->ns.most : w->late_after_ns;
	int64_t below_ns = e->ns.least - ns, above_ns = ns - most_ns;
	/* negative: it is within the range */
	int64_t off_ns = below_ns > above_ns ? below_ns : above_ns;

	if (checked_outage_is_late(c, w) && e->ns.most == 0) {
		c->agreement = DIFFERS;
	} else if (c->is_to_end && e->to_end > 0.3) {
		c->agreement = AGREES;
	} else if (off_ns <= TOLERANCE_NS) {
		c->agreement = AGREES;
		c->is_near = off_ns > 0;
		c->bar_decides = off_ns + c->bar_ns > TOLERANCE_NS;
	} else {
		c->bar_decides = off_ns - c->bar_ns <= TOLERANCE_NS;
		c->agreement = c->bar_decides ? UNDECIDED : DIFFERS;
	}
}

bool phase_ends_in_outage(const struct phase_finding *p, int64_t longest_ns)
{
	return longest_ns > NS_PER_S &&
	       longest_ns > (p->end_ns - p->begin_ns) * 93 / 100 - 300 * NS_PER_MS;
}

/* Without an outage, and with one to the end, timeouts do not matter. */
static bool needs_settings(const struct expected_outage *e)
{
	return e->ns.most >= 500 * NS_PER_MS && e->to_end <= 0.97;
}

/* The rules are those of a quiet machine. */
static bool excess_is_of_machine(const struct expected_outage *e,
				 const struct checked_outage *c)
{
	int64_t busy_ns = c->window ? c->window->why.ns[REASON_BUSY_MACHINE] : 0;

	return busy_ns > 0 && c->observed_ns > e->ns.most &&
	       c->observed_ns - busy_ns <= e->ns.most + TOLERANCE_NS + c->bar_ns;
}

static struct checked_outage make_cell(const struct forecast_check *o, size_t phase,
				       size_t workload)
{
	const struct findings *f = o->findings;
	const struct workload_finding *w = &f->workloads[workload];
	const struct scheduled_load *load = &w->phases[phase];
	const struct phase_finding *p = &f->phases[phase];
	const struct expected_phase *e = o->forecast.phases ? &o->forecast.phases[phase]
							    : NULL;
	int64_t length_ns = p->end_ns - p->begin_ns;
	struct checked_outage c = {.agreement = NOT_SHOWN,
				   .observed_ns = load->longest_ns,
				   .bar_ns = load->longest_bar_ns};

	c.is_to_end = phase_ends_in_outage(p, c.observed_ns);
	if (c.observed_ns > 0)
		c.window =
			findings_longest(w, ANY_PARTITION, p->begin_ns, p->end_ns).window;
	if (!load->due || !w->measurable || w->perf || !p->begun ||
	    length_ns < 300 * NS_PER_MS ||
	    workload_lacks_outcomes(w, (struct span){p->begin_ns, p->end_ns}))
		return c;
	c.late = 1 - (double)load->served / (double)load->due;
	c.agreement = NO_CLAIM;
	if (!e || !e->workloads[workload].has_claim ||
	    (!o->has_settings && needs_settings(&e->workloads[workload])))
		return c;
	checked_outage_compare(&c, &e->workloads[workload],
			       &f->run->header.plan.workloads[workload]);
	if (c.agreement == DIFFERS && excess_is_of_machine(&e->workloads[workload], &c)) {
		c.agreement = NO_CLAIM;
		return c;
	}
	c.expected = expected_outage_finding(&e->workloads[workload], c.is_near);
	if (c.agreement != AGREES)
		c.expected.difference = expected_outage_difference(&f->run->header.plan,
								   phase, workload, &c);
	return c;
}

static struct checked_loss make_loss(const struct forecast_check *o,
				     const struct subject *r)
{
	const struct expected_records *e = o->forecast.records
						   ? &o->forecast.records[r->workload]
						   : NULL;
	struct checked_loss c = {
		.workload = o->findings->run->header.plan.workloads[r->workload].name,
		.may_lose = !e || e->may_lose > 0,
		.lost = r->tally.lost};

	if (!r->tally.lost && (!r->tally.acked || r->tally.found < r->tally.acked))
		c.agreement = NOT_SHOWN;
	else if (!e || e->loss_is_unknown)
		c.agreement = NO_CLAIM;
	else
		c.agreement = r->tally.lost && !c.may_lose ? DIFFERS : AGREES;
	return c;
}

/* ---- the whole ---- */

/* Partitions times seconds, which the time of a simulation is proportional to: this much takes a third of a second. */
#define WORK_MOST 400000.0
enum { DRAWS_LEAST = 8 };

/* Number of simulations. Each has more samples in a large run, so fewer are needed. 0: even these would take seconds. */
static int forecast_check_draws(const struct forecast_check *o)
{
	const struct findings *f = o->findings;
	double partitions = (double)o->settings.failover.offsets_partitions;
	double seconds = 10 + ns_to_s(f->end_ns - f->begin_ns), draws;

	for (size_t i = 0; i < f->run->header.plan.n_topics; i++)
		partitions += f->run->header.plan.topics[i].partitions;
	draws = WORK_MOST / (partitions * seconds);
	if (draws >= (double)FORECAST_DRAWS)
		return FORECAST_DRAWS;
	if (draws >= (double)DRAWS_LEAST)
		return (int)draws;
	return draws * 10 >= (double)DRAWS_LEAST ? DRAWS_LEAST : 0;
}

static void find_seen_phases(struct forecast_check *o)
{
	const struct findings *f = o->findings;
	const struct description *states = f->run->snapshots;
	size_t n = f->run->header.plan.n_phases;

	o->seen = xcalloc(n + 1, sizeof(*o->seen));
	for (size_t i = 0; i < n; i++)
		o->seen[i].length_ns = f->phases[i].end_ns - f->phases[i].begin_ns;
	for (size_t i = 0; i < f->run->n_snapshots; i++)
		if (states[i].phase >= 0 && states[i].phase < (int)n)
			o->seen[states[i].phase].state = &states[i];
	find_seen_actions(o);
	find_failed_actions(o);
}

static void forecast_check_cells(struct forecast_check *o, struct findings *f)
{
	const struct plan *plan = &f->run->header.plan;

	o->cells = xcalloc(plan->n_phases * plan->n_workloads + 1, sizeof(*o->cells));
	o->first_phase = plan_first_fault_phase(plan);
	for (size_t p = 0; p < plan->n_phases; p++)
		for (size_t w = 0; w < plan->n_workloads; w++) {
			struct checked_outage *c = &o->cells[p * plan->n_workloads + w];

			*c = make_cell(o, p, w);
			o->count[c->agreement]++;
			o->count_early[c->agreement] += p < o->first_phase;
			if (c->agreement != NO_CLAIM && c->agreement != NOT_SHOWN)
				f->workloads[w].phases[p].expected = &c->expected;
		}
}

static void find_forecast(struct findings *f, UNUSED const struct records *records)
{
	struct forecast_check *o = f->forecast = xcalloc(1, sizeof(*o));
	const struct run_header *h = &f->run->header;
	struct forecast_input in = {.plan = &h->plan, .topology = &h->topology};

	o->findings = f;
	read_run_settings(o);
	find_seen_phases(o);
	in.settings = &o->settings.failover;
	in.traits = o->settings.traits;
	in.seen = o->seen;
	in.draws = forecast_check_draws(o);
	/* Others act on an external cluster, too. */
	if (in.draws && run_knows_min_isr(f->run) && !topology_is_external(&h->topology))
		forecast_make(&o->forecast, &in);
	forecast_check_cells(o, f);
	for (struct subject s = {0}; subject_next_of(f, SOURCE_LEDGER, &s);)
		*GROW(o->losses, o->n_losses) = make_loss(o, &s);
}

static void release_forecast(struct findings *f)
{
	struct forecast_check *o = f->forecast;

	if (!o)
		return;
	for (size_t i = 0; i < f->run->header.plan.n_phases; i++) {
		for (size_t k = 0; k < o->seen[i].n_actions; k++)
			ids_release(&o->seen[i].actions[k].nodes);
		free(o->seen[i].actions);
	}
	free(o->seen);
	free(o->cells);
	free(o->losses);
	forecast_release(&o->forecast);
	compose_settings_release(&o->settings);
	free(o);
}

ANALYSIS_STEP(STEP_FORECAST, .find = find_forecast, .release = release_forecast)
