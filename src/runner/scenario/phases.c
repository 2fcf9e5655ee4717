/* phases.c - the phases, and the conditions that end them (`until`). Their keys are in tables.c. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "base/str.h"
#include "model/plan/client_kind.h"
#include "model/run/watched.h"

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

static void check_isr(struct build *b, const struct ynode *at, const char *want)
{
	int64_t n = 0;

	if (strcmp(want, "full") == 0)
		return;
	if (!str_to_int(want, &n) || n < 1 || n > 100)
		diags_report(b->diags, CODE_WRONG_VALUE, at,
			     "'isr' must be full or a number of replicas, not '%.40s'",
			     want);
	else if (n > least_replication(b->plan))
		diags_report(b->diags, CODE_REPLICATION, at,
			     "'isr: %s' cannot come: a topic has replication %d only",
			     want, least_replication(b->plan));
}

static void check_served(struct build *b, const struct ynode *at, const char *name)
{
	const struct plan *p = b->plan;
	const struct workload_plan *w = plan_workload(p, name);
	SCOPED(strbuf_release) struct strbuf hint = STRBUF_INIT;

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
}

/* any and all are about what is watched, or about everything if nothing is. */
static void read_traffic_condition(struct build *b, const struct ynode *at,
				   const char *kind, const char *want)
{
	bool is_group = condition_named(kind) == CONDITION_CAUGHT_UP;

	if (strcmp(want, WATCHED_ALL) != 0 &&
	    (is_group || strcmp(want, WATCHED_ANY) != 0))
		scenario_watch_name(b, at, want, is_group);
	else if (!plan_watches(b->plan))
		b->plan->watch.all_groups = b->plan->watch.all_topics = true;
}

enum condition read_condition(struct build *b, const struct ynode *map,
			      const struct params *p)
{
	enum condition c = 0;

	while (c < CONDITION_NONE && !params_get(p, condition_key(c)))
		c++;
	if (c == CONDITION_NONE)
		return c;

	const char *key = condition_key(c), *want = params_text(p, key, "");
	const struct ynode *at = ynode_get(map, key);

	if (c == CONDITION_ISR)
		check_isr(b, at, want);
	else if (c == CONDITION_SERVED)
		check_served(b, at, want);
	else if (c == CONDITION_WRITTEN)
		check_written(b, at, want);
	else if (condition_is_told_by(key, TOLD_BY_OFFSETS))
		read_traffic_condition(b, at, key, want);
	else if (c == CONDITION_CLIENTS && !b->plan->capture)
		diags_report(
			b->diags, CODE_KEY_MISSING, ynode_key(map, key),
			"'clients' are those that the capture sees: add 'capture: true'");
	return c;
}

void read_until(struct build *b, const struct ynode *map, struct until_plan *u,
		bool is_phase)
{
	static const char choices[] = CONDITIONS(CONDITION_CHOICE);
	SCOPED(params_release) struct params p = {};

	/* What is no mapping was refused by its type. */
	if (!ynode_is_map(map) ||
	    !read_fields(b, map, until_fields, until_bounds, "'until'", &p) ||
	    !read_one_of(b, map, map, choices + 1, "'until'"))
		return;

	enum condition c = read_condition(b, map, &p);

	if (c == CONDITION_NONE)
		return;
	u->kind = xstrdup(condition_key(c));
	u->want = xstrdup(params_text(&p, u->kind, ""));
	u->timeout_ns = params_num(&p, "timeout", 0);
	if (!is_phase && condition_is_told_by(u->kind, TOLD_BY_PART))
		diags_report(
			b->diags, CODE_EXPECTATION_UNKNOWN, ynode_key(map, u->kind),
			"only a phase can wait for '%s': move it to the phase's 'until'",
			u->kind);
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
	SCOPED(params_release) struct params p = {0};
	SCOPED(text_free) char *what = nullptr;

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
}

void read_phases(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_PHASES, "phases"))
		return;
	for (size_t i = 0; i < list->len; i++)
		read_phase(b, list, i);
	plan_find_start(b->plan);
	if (list->len == 0)
		diags_report(b->diags, CODE_EMPTY, list,
			     "'phases' is empty: nothing would happen");
}
