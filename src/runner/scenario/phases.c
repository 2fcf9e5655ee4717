/* phases.c - the phases, and the conditions that end them (`until`). Their keys are in tables.c. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"
#include "model/run/watched.h"
#include "runner/selector/condition.h"

enum { PHASE_NAME_MAX = 80 };

static const struct bound phase_bounds[] = {
	{"for", 100 * NS_PER_MS, INT64_C(24) * 3600 * NS_PER_S, "100ms to 24h"},
	{0},
};

static const struct bound until_bounds[] = {
	{"timeout", 100 * NS_PER_MS, INT64_C(24) * 3600 * NS_PER_S, "100ms to 24h"},
	{0},
};

/* The largest number of replicas that "isr: N" could wait for. */
static int least_replication(const struct plan *p)
{
	int least = INT32_MAX;

	for (size_t i = 0; i < p->n_topics; i++)
		if (topic_is_known(&p->topics[i]) && p->topics[i].replication < least)
			least = p->topics[i].replication;
	return least;
}

static bool check_condition(struct build *b, const struct ynode *at,
			    const struct condition_row *row, const char *want)
{
	int64_t n;

	if (!row->is_valid(want)) {
		diags_report(b->diags, CODE_WRONG_VALUE, at,
			     "'%s' must be %s, not '%.40s'", row->name, row->wants, want);
		return false;
	}
	if (!str_to_int(want, &n) || n <= least_replication(b->plan))
		return true;
	diags_report(b->diags, CODE_REPLICATION, at,
		     "'%s: %s' cannot come: a topic has replication %d only", row->name,
		     want, least_replication(b->plan));
	return false;
}

bool read_condition(struct build *b, const struct ynode *map, const struct params *p,
		    const char **out_kind, const char **out_want)
{
	for (const struct condition_row *row = condition_rows; row->name; row++) {
		const char *want = params_text(p, row->name, NULL);

		if (!want)
			continue;
		*out_kind = row->name;
		*out_want = want;
		return check_condition(b, ynode_get(map, row->name), row, want);
	}
	return true;
}

static void check_served(struct build *b, const struct ynode *at, const char *name)
{
	const struct plan *p = b->plan;
	const struct workload_plan *w = plan_workload(p, name);
	struct strbuf hint = STRBUF_INIT;

	if (plan_program(p, name) || (!p->n_workloads && strcmp(name, "all") == 0))
		diags_report(
			b->diags, CODE_WORKLOAD_UNFIT, at,
			"'served' is about the clients of kchaos; for your programs, wait with 'traffic' or 'caught_up'");
	else if (strcmp(name, "all") == 0)
		return;
	else if (!w)
		diags_report(b->diags, CODE_NAME_UNKNOWN, at,
			     "'served' must be all or a workload, and none is called "
			     "'%.60s'%s",
			     name,
			     did_you_mean(name, p->workloads, p->n_workloads,
					  sizeof(*p->workloads), &hint));
	else if (!workload_has_due_times(w))
		diags_report(b->diags, CODE_WORKLOAD_UNFIT, at,
			     "workload '%s' has no rate, so nothing of it is late: wait "
			     "with 'written: %s'",
			     name, name);
	strbuf_release(&hint);
}

/* any and all are about what is watched, or about everything if nothing is. */
static void read_traffic_condition(struct build *b, const struct ynode *at,
				   const char *kind, const char *want)
{
	bool is_group = strcmp(kind, "caught_up") == 0;

	if (strcmp(want, WATCHED_ALL) != 0 &&
	    (is_group || strcmp(want, WATCHED_ANY) != 0))
		scenario_watch_name(b, at, want, is_group);
	else if (!plan_watches(b->plan))
		b->plan->watch.all_groups = b->plan->watch.all_topics = true;
}

/* The workloads' own conditions; check_perf_workloads() looks at the name of `written`. */
static bool read_load_condition(struct build *b, const struct ynode *map,
				const struct params *p, bool is_phase,
				const char **out_kind, const char **out_want)
{
	static const char *const kinds[] = {"written", "traffic", "caught_up",
					    "clients", "served",  "restarted",
					    "healthy"};

	for (size_t i = 0; i < ARRAY_LEN(kinds); i++) {
		const char *want = params_text(p, kinds[i], NULL);

		if (!want)
			continue;
		*out_kind = kinds[i];
		*out_want = want;
		if (!is_phase) {
			diags_report(b->diags, CODE_EXPECTATION_UNKNOWN,
				     ynode_key(map, kinds[i]),
				     "only a phase waits until a workload is '%s'",
				     kinds[i]);
			return false;
		}
		if (strcmp(kinds[i], "clients") == 0 && !b->plan->capture)
			diags_report(
				b->diags, CODE_KEY_MISSING, ynode_key(map, "clients"),
				"'clients' are those that the capture sees: add 'capture: true'");
		if (watched_is_condition(kinds[i]))
			read_traffic_condition(b, ynode_get(map, kinds[i]), kinds[i],
					       want);
		if (strcmp(kinds[i], "served") == 0)
			check_served(b, ynode_get(map, "served"), want);
	}
	return true;
}

void read_until(struct build *b, const struct ynode *map, struct until_plan *u,
		bool is_phase)
{
	const char *kind = NULL, *want = NULL;
	struct params p = {0};

	if (!ynode_is_map(map))
		return; /* refused by its type */
	if (read_fields(b, map, until_fields, until_bounds, "'until'", &p) &&
	    read_one_of(
		    b, map, map,
		    "isr|quorum|leaders|nodes|written|traffic|caught_up|clients|served|restarted|healthy",
		    "'until'") &&
	    read_load_condition(b, map, &p, is_phase, &kind, &want) &&
	    read_condition(b, map, &p, &kind, &want)) {
		u->kind = xstrdup(kind);
		u->want = xstrdup(want);
		u->timeout_ns = params_num(&p, "timeout", 0);
	}
	params_release(&p);
}

static const struct ynode *name_of_phase(const struct ynode *list, size_t i,
					 enum lang lang)
{
	return prose_node(ynode_get(list->items[i].value, "name"), lang);
}

static bool phase_name_is_unique(struct build *b, const struct ynode *list, size_t i,
				 enum lang lang)
{
	const struct ynode *at = name_of_phase(list, i, lang);

	for (size_t k = 0; k < i && ynode_is_scalar(at); k++) {
		const struct ynode *other = name_of_phase(list, k, lang);

		if (!ynode_is_scalar(other) || strcmp(other->text, at->text) != 0)
			continue;
		diags_report(b->diags, CODE_NAME_TWICE, at,
			     "two phases are called '%.80s'", at->text);
		diags_note(b->diags, other, "this is the other one");
		return false;
	}
	return true;
}

static void phase_read_texts(struct build *b, const struct ynode *list, size_t i,
			     struct phase_plan *ph)
{
	const struct ynode *map = list->items[i].value;

	prose_read(b, ynode_get(map, "name"), "a phase's name", PHASE_NAME_MAX, &ph->name,
		   &ph->name_ru);
	if (!ph->name)
		ph->name = xstrdup("");
	if (phase_name_is_unique(b, list, i, LANG_EN))
		(void)phase_name_is_unique(b, list, i, LANG_RU);
	prose_read(b, ynode_get(map, "about"), "'about'", PROSE_ANY_LENGTH, &ph->about,
		   &ph->about_ru);
}

static void check_length(struct build *b, const struct ynode *map, const char *what)
{
	const struct ynode *until = ynode_key(map, "until");

	if (ynode_key(map, "for") && until)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, until,
			"%s lasts 'for' a time or 'until' something is true, not both",
			what);
	else if (!ynode_key(map, "for") && !until &&
		 !yfields_has_misspelt(map, phase_fields, "for") &&
		 !yfields_has_misspelt(map, phase_fields, "until"))
		diags_report(b->diags, CODE_KEY_MISSING, map,
			     "%s needs 'for' or 'until': how long does it last?", what);
}

static void read_phase(struct build *b, const struct ynode *list, size_t i)
{
	const struct ynode *map = list->items[i].value;
	const struct ynode *name = name_of_phase(list, i, LANG_EN);
	struct phase_plan *ph = GROW(b->plan->phases, b->plan->n_phases);
	struct params p = {0};
	char *what;

	if (!ynode_is_map(map)) {
		diags_report(b->diags, CODE_WRONG_SHAPE, map,
			     "a phase is a mapping such as {name: steady, for: 10s}, "
			     "not %s",
			     ynode_kind_name(map));
		ph->name = xstrdup("");
		return;
	}
	what = ynode_is_scalar(name) ? xasprintf("phase '%.80s'", name->text)
				     : xstrdup("a phase");
	read_fields(b, map, phase_fields, phase_bounds, what, &p);
	ph->for_ns = params_num(&p, "for", 0);
	ph->is_interruptible = params_num(&p, "interruptible", 0) != 0;
	if (ph->is_interruptible && !ph->for_ns)
		diags_report(b->diags, CODE_WRONG_SHAPE, ynode_key(map, "interruptible"),
			     "'interruptible' is for a phase with 'for'");
	ph->waits_for_programs = params_num(&p, "wait_for_programs", 0) != 0;
	ph->is_optional = params_num(&p, "optional", 0) != 0;
	ph->settles = params_num(&p, "settle", 0) != 0;
	phase_read_texts(b, list, i, ph);
	check_length(b, map, what);
	read_until(b, ynode_get(map, "until"), &ph->until, true);
	read_actions(b, ynode_get(map, "do"), ph);
	read_expects(b, ynode_get(map, "expect"), (int)i);
	params_release(&p);
	free(what);
}

void read_phases(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_PHASES, "phases"))
		return;
	for (size_t i = 0; i < list->len; i++)
		read_phase(b, list, i);
	if (list->len == 0)
		diags_report(b->diags, CODE_EMPTY, list,
			     "'phases' is empty: nothing would happen");
}
