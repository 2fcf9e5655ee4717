#include "predict/simulation/sweep.h"

#include "base/format.h"
#include "base/layout.h"
#include "base/mem.h"

#include <string.h>

enum { SWEEP_DRAWS = 32 };

/* What is shorter is served. */
#define SWEEP_LATE_NS (500 * NS_PER_MS)

#define A_BROKER "random 1 of brokers except controller"

const struct sweep_fault sweep_faults[] = {
	{"stop a broker", "stop", A_BROKER, 0, 1},
	{"kill a broker", "kill", A_BROKER, 0, 1},
	{"stop the controller", "stop", "controller", 0, 0},
	{"kill the controller", "kill", "controller", 0, 0},
	{"kill two brokers", "kill", "random 2 of brokers except controller", 0, 2},
	{"kill a majority", "kill", "majority", 0, 0},
	{"freeze a broker for 15 s", "pause", A_BROKER, 15 * NS_PER_S, 1},
	{"cut off a broker for 15 s", "partition", A_BROKER, 15 * NS_PER_S, 1},
	{0},
};

size_t sweep_fault_count(void)
{
	return ARRAY_LEN(sweep_faults) - 1;
}

const struct sweep_fault *sweep_fault_find(const char *name)
{
	for (const struct sweep_fault *f = sweep_faults; f->name; f++)
		if (strcmp(f->name, name) == 0)
			return f;
	return NULL;
}

/* ---- a scenario for one failure ---- */

/* The active controller is spared, unless there are too few other brokers. Caller frees. */
static char *sweep_selector(const struct sweep *s, const struct sweep_fault *f)
{
	bool has_combined_nodes = s->brokers + s->controllers > s->nodes;

	if (f->brokers && s->brokers - has_combined_nodes < f->brokers)
		return xasprintf("random %zu of brokers", f->brokers);
	return xstrdup(f->target);
}

/* The same as sweep_plan() below. The expectations always hold, unless the run is of no use for a comparison. */
void sweep_scenario(const struct sweep *s, const struct sweep_fault *f, const char *name,
		    const char *compose, struct strbuf *out)
{
	char *selector = sweep_selector(s, f);

	strbuf_addf(out, "name: %s\nabout: %s\n\ncluster:\n  compose: '", name, f->name);
	for (const char *p = compose; *p; p++)
		strbuf_addf(out, *p == '\'' ? "''" : "%c", *p);
	strbuf_addf(
		out,
		"'\n\ntopics:\n"
		"  t: {partitions: %d, replication: %d, config: {min.insync.replicas: %d}}\n"
		"\nworkloads:\n"
		"  all: {produce: t, rate: 100/s, acks: all, late_after: %dms}\n"
		"  leader: {produce: t, rate: 100/s, acks: 1, late_after: %dms}\n"
		"\nphases:\n"
		"  - name: before\n    for: 5s\n    expect:\n"
		"      - available: {operation: produce, at_least: 90%%}\n"
		"  - name: %s\n    do:\n      - %s: {node: %s",
		SWEEP_PARTITIONS, s->replicas, s->min_isr,
		(int)(SWEEP_LATE_NS / NS_PER_MS), (int)(SWEEP_LATE_NS / NS_PER_MS),
		f->name, f->kind, selector);
	free(selector);
	if (f->for_ns)
		strbuf_addf(out, ", for: %.0fs", ns_to_s(f->for_ns));
	strbuf_addf(out,
		    "}\n    for: %.0fs\n    settle: false\n    expect:\n"
		    "      - outage: {workload: all, at_most: 1m}\n"
		    "      - outage: {workload: leader, at_most: 1m}\n",
		    ns_to_s(SWEEP_PHASE_NS));
}

/* ---- a plan for one failure ---- */

static void sweep_add_topic(struct plan *p, const struct sweep *s)
{
	struct topic_plan *t = GROW(p->topics, p->n_topics);
	SCOPED(text_free) char *min_isr = xasprintf("%d", s->min_isr);

	t->name = xstrdup("t");
	t->partitions = SWEEP_PARTITIONS;
	t->replication = s->replicas;
	params_set(&t->config, "min.insync.replicas", min_isr, s->min_isr);
}

static void sweep_add_workload(struct plan *p, const char *name, enum acks acks)
{
	struct workload_plan *w = GROW(p->workloads, p->n_workloads);

	w->name = xstrdup(name);
	w->topic = xstrdup("t");
	w->kind = WORKLOAD_PRODUCE;
	w->acks = acks;
	w->spread = SPREAD_ROUND_ROBIN;
	w->rate_mps = 100000;
	w->late_after_ns = SWEEP_LATE_NS;
}

static void sweep_plan(struct plan *p, const struct sweep *s, const struct sweep_fault *f)
{
	char *selector = sweep_selector(s, f);
	struct phase_plan *phase;
	struct action_plan *a;

	*p = (struct plan){.name = xstrdup(f->name)};
	sweep_add_topic(p, s);
	sweep_add_workload(p, "all", ACKS_ALL);
	sweep_add_workload(p, "leader", ACKS_LEADER);
	phase = GROW(p->phases, p->n_phases);
	phase->name = xstrdup(f->name);
	phase->for_ns = SWEEP_PHASE_NS;
	a = GROW(phase->actions, phase->n_actions);
	a->kind = xstrdup(f->kind);
	a->weight = 1;
	params_set(&a->params, "target", selector, 0);
	free(selector);
	if (f->for_ns)
		params_set(&a->params, "for", "", f->for_ns);
}

/* ---- a cluster ---- */

void sweep_make(struct sweep *s, const char *name, const struct topology *t,
		const struct failover_settings *settings,
		const struct node_traits *traits)
{
	*s = (struct sweep){.name = xstrdup(name),
			    .nodes = t->len,
			    .brokers = topology_brokers(t),
			    .controllers = topology_voters(t)};
	s->replicas = s->brokers < SWEEP_REPLICAS ? (int)s->brokers : SWEEP_REPLICAS;
	s->min_isr = s->replicas < SWEEP_MIN_ISR ? s->replicas : SWEEP_MIN_ISR;
	s->results = xcalloc(sweep_fault_count(), sizeof(*s->results));
	for (size_t a = 0; a < SWEEP_ACKS; a++)
		s->cells[a] = xcalloc(sweep_fault_count(), sizeof(*s->cells[a]));
	for (size_t i = 0; i < sweep_fault_count(); i++) {
		SCOPED(plan_release) struct plan plan = {};
		struct forecast_input in = {.plan = &plan,
					    .topology = t,
					    .settings = settings,
					    .traits = traits,
					    .draws = SWEEP_DRAWS};
		SCOPED(forecast_release) struct forecast f = {};

		sweep_plan(&plan, s, &sweep_faults[i]);
		forecast_make(&f, &in);
		for (size_t a = 0; a < SWEEP_ACKS; a++) {
			struct sweep_cell *c = &s->cells[a][i];

			c->outage = f.phases[0].workloads[a];
			c->outage.workload = NULL; /* of the plan */
			c->may_lose = f.records[a].may_lose > 0;
			c->no_claim = xstrdup_or_null(f.phases[0].no_claim);
		}
	}
}

void sweep_release(struct sweep *s)
{
	for (size_t a = 0; a < SWEEP_ACKS; a++) {
		for (size_t i = 0; s->cells[a] && i < sweep_fault_count(); i++)
			free(s->cells[a][i].no_claim);
		free(s->cells[a]);
	}
	for (size_t i = 0; s->results && i < sweep_fault_count(); i++) {
		free(s->results[i].run);
		free(s->results[i].why);
		free(s->results[i].environment);
	}
	free(s->results);
	free(s->name);
	*s = (struct sweep){0};
}

/* ---- as text ---- */

enum { FAULT_WIDTH = 25, SWEEP_WIDTH = 16 };

bool sweep_shows(const struct sweep_table *t, size_t fault)
{
	return (t->faults >> fault & 1U) != 0;
}

static bool sweep_fault_was_run(const struct sweep_table *t, size_t fault)
{
	for (size_t i = 0; i < t->n; i++)
		if (t->clusters[i].results[fault].state != SWEEP_NOT_RUN)
			return true;
	return false;
}

bool sweep_has_results(const struct sweep_table *t)
{
	for (size_t f = 0; f < sweep_fault_count(); f++)
		if (sweep_shows(t, f) && sweep_fault_was_run(t, f))
			return true;
	return false;
}

void sweep_outage_text(const struct sweep_outage *o, struct strbuf *out)
{
	if (o->ns <= SWEEP_LATE_NS)
		strbuf_addstr(out, "available");
	else if (o->is_to_end)
		strbuf_addstr(out, "out");
	else
		strbuf_addstr(out, OUTAGE_TEXT(o->ns, o->bar_ns, OUTAGE_IN_COLUMN));
	if (o->ns > SWEEP_LATE_NS && o->targets < SWEEP_PARTITIONS)
		strbuf_addf(out, " (%d/%d)", o->targets, SWEEP_PARTITIONS);
}

void sweep_cell_text(const struct sweep_cell *c, const char *star, struct strbuf *out)
{
	expected_outage_text(&c->outage, out);
	strbuf_addstr(out, c->may_lose && !c->no_claim ? star : "");
}

static void sweep_expected_text(const struct sweep *s, size_t acks, size_t fault,
				struct strbuf *out)
{
	sweep_cell_text(&s->cells[acks][fault], "*", out);
}

static void sweep_result_text(const struct sweep *s, size_t acks, size_t fault,
			      struct strbuf *out)
{
	const struct sweep_result *r = &s->results[fault];

	switch (r->state) {
	case SWEEP_NOT_RUN: strbuf_addch(out, '-'); return;
	case SWEEP_INCONCLUSIVE: strbuf_addstr(out, "inconclusive"); return;
	case SWEEP_MEASURED:
		sweep_outage_text(&r->outage[acks], out);
		strbuf_addstr(out, r->outage[acks].lost ? "*" : "");
		return;
	}
}

typedef void sweep_cell_fn(const struct sweep *s, size_t acks, size_t fault,
			   struct strbuf *out);
static void sweep_row(const struct sweep_table *t, const char *title, sweep_cell_fn *cell,
		      size_t acks, size_t fault, struct strbuf *out)
{
	strbuf_addf(out, "%-*s", FAULT_WIDTH, title);
	for (size_t i = 0; i < t->n; i++) {
		SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;

		cell(&t->clusters[i], acks, fault, &text);
		strbuf_addf(out, " %-*s", SWEEP_WIDTH, strbuf_text(&text));
	}
	layout_end_line(out);
}

static void sweep_inconclusive_text(const struct sweep_table *t, struct strbuf *out)
{
	for (size_t i = 0; i < t->n; i++)
		for (size_t f = 0; f < sweep_fault_count(); f++) {
			const struct sweep_result *r = &t->clusters[i].results[f];
			SCOPED(strbuf_release) struct strbuf line = STRBUF_INIT;

			if (!sweep_shows(t, f) || r->state != SWEEP_INCONCLUSIVE)
				continue;
			strbuf_addf(&line,
				    "inconclusive: %s, %s: %s; --run tries it again",
				    t->clusters[i].name, sweep_faults[f].name, r->why);
			layout_wrap(out, strbuf_text(&line), 0, 2, FORECAST_WIDTH);
		}
}

static void sweep_note(char *line, struct strbuf *out)
{
	layout_wrap(out, line, 0, 2, FORECAST_WIDTH);
	free(line);
}

void sweep_notes_text(const struct sweep_table *t, const char *prefix, struct strbuf *out)
{
	for (size_t i = 0; i < t->n; i++) {
		const struct sweep *s = &t->clusters[i];
		const char *last = "";

		if (s->replicas < SWEEP_REPLICAS)
			sweep_note(xasprintf("%s%s has %s: %s, min.insync.replicas %d",
					     prefix, s->name,
					     COUNTED(s->brokers, "broker"),
					     COUNTED((size_t)s->replicas, "replica"),
					     s->min_isr),
				   out);
		for (size_t f = 0; f < sweep_fault_count(); f++) {
			const char *what = s->cells[SWEEP_ALL][f].no_claim;

			if (!sweep_shows(t, f) || !what || strcmp(what, last) == 0)
				continue;
			sweep_note(xasprintf("%sNo claim for %s: there is no rule for %s",
					     prefix, s->name, what),
				   out);
			last = what;
		}
	}
	for (size_t i = 0; i < t->boundaries.len; i++)
		sweep_note(xasprintf("%sIn the runs, %s", prefix, t->boundaries.items[i]),
			   out);
}

/* Of a path that is too long for its column, the name of the file. */
static const char *sweep_title(const struct sweep *s)
{
	const char *slash = strrchr(s->name, '/');

	return slash && layout_width(s->name) > SWEEP_WIDTH ? slash + 1 : s->name;
}

void sweep_text(const struct sweep_table *t, struct strbuf *out)
{
	static const char *const titles[SWEEP_ACKS] = {"acks=all", "acks=1"};

	for (size_t a = 0; a < SWEEP_ACKS; a++) {
		strbuf_addf(out, "%s%-*s", a ? "\n" : "", FAULT_WIDTH, titles[a]);
		for (size_t i = 0; i < t->n; i++) {
			strbuf_addch(out, ' ');
			layout_pad(out, sweep_title(&t->clusters[i]), SWEEP_WIDTH);
		}
		layout_end_line(out);
		for (size_t f = 0; f < sweep_fault_count(); f++) {
			if (!sweep_shows(t, f))
				continue;
			sweep_row(t, sweep_faults[f].name, sweep_expected_text, a, f,
				  out);
			if (sweep_fault_was_run(t, f))
				sweep_row(t, "  measured", sweep_result_text, a, f, out);
		}
	}
	strbuf_addf(
		out,
		"\nLongest outage of a partition within %.0f s, of %d partitions with %d replicas and "
		"min.insync.replicas %d;\n(2/6): at most 2 of 6 partitions; out: to the end; "
		"*: acknowledged records may be lost%s\n"
		"The times are those of librdkafka; other clients may differ\n",
		ns_to_s(SWEEP_PHASE_NS), SWEEP_PARTITIONS, SWEEP_REPLICAS, SWEEP_MIN_ISR,
		sweep_has_results(t) ? ", measured: were lost" : "");
	sweep_notes_text(t, "", out);
	sweep_inconclusive_text(t, out);
}
