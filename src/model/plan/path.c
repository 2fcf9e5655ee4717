#include "model/plan/path.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "base/word_list.h"
#include "model/plan/action.h"
#include "model/plan/program.h"

enum { PLACE_CHARS = 80 };

int stage_parent(const struct workload_plan *w, size_t stage)
{
	return (int)stage - 1 - w->arrives[stage].skips;
}

int stage_source(const struct workload_plan *w, size_t stage)
{
	int at = stage_parent(w, stage);

	while (at != FROM_REQUEST && w->arrives[at].kind != STAGE_TOPIC)
		at = stage_parent(w, (size_t)at);
	return at;
}

bool stage_is_last(const struct workload_plan *w, size_t stage)
{
	for (size_t i = stage + 1; i < w->n_arrives; i++)
		if (stage_parent(w, i) == (int)stage && w->arrives[i].kind != STAGE_LOG)
			return false;
	return true;
}

bool stage_has_log(const struct workload_plan *w, size_t stage)
{
	for (size_t i = stage + 1; i < w->n_arrives; i++)
		if (stage_parent(w, i) == (int)stage && w->arrives[i].kind == STAGE_LOG)
			return true;
	return false;
}

bool path_passes_before(const struct workload_plan *w, int stage, const char *origin)
{
	struct http_target to = {{0}, 0};

	for (int i = stage; i != FROM_REQUEST; i = stage_parent(w, (size_t)i))
		if (w->arrives[i].by && strcmp(w->arrives[i].by, origin) == 0)
			return true;
	return w->ask == OPERATION_HTTP && w->target &&
	       !http_target_parse(w->target, &to) && strcmp(to.host, origin) == 0;
}

bool path_has_aliases(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].has_aliases)
			return true;
	return false;
}

bool stage_may_be_outbox(const struct workload_plan *w, size_t stage)
{
	return w->arrives[stage].kind == STAGE_TABLE &&
	       (!stage_is_last(w, stage) ||
		(stage_source(w, stage) == FROM_REQUEST && path_first_topic(w)));
}

bool stage_may_repeat(const struct plan *p, const struct stage_plan *s)
{
	if (!p->allows_redelivery)
		return false;
	if (s->kind == STAGE_TABLE)
		return table_only_keeps_trail(s->target);
	return s->kind == STAGE_TOPIC || s->kind == STAGE_LOG;
}

unsigned topic_stage_places(const struct plan *plan, const char *topic)
{
	unsigned places = 0;

	for (size_t i = 0; i < plan->n_workloads; i++) {
		const struct workload_plan *w = &plan->workloads[i];

		for (size_t s = 0; s < w->n_arrives; s++)
			if (w->arrives[s].kind == STAGE_TOPIC &&
			    strcmp(w->arrives[s].target, topic) == 0)
				places |= !stage_is_last(w, s) ? STAGE_ON_THE_WAY
							       : STAGE_LAST;
	}
	return places;
}

bool path_has_branches(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].skips)
			return true;
	return false;
}

const char *path_first_topic(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (w->arrives[i].kind == STAGE_TOPIC)
			return w->arrives[i].target;
	return NULL;
}

bool path_has_reader(const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++)
		if (stage_source(w, i) != FROM_REQUEST ||
		    (!path_first_topic(w) && w->arrives[i].kind != STAGE_TABLE))
			return true;
	return false;
}

bool plan_follows_ids_in(const struct plan *p, const char *topic)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		for (size_t k = 0; k < p->workloads[i].n_arrives; k++) {
			const struct stage_plan *s = &p->workloads[i].arrives[k];

			if (s->kind == STAGE_TOPIC && strcmp(s->target, topic) == 0)
				return true;
		}
	return false;
}

bool plan_finds_paths(const struct plan *p)
{
	for (size_t i = 0; i < p->n_workloads; i++)
		if (p->workloads[i].finds_path)
			return true;
	return false;
}

bool plan_searches_logs(const struct plan *p)
{
	bool does = plan_finds_paths(p);

	for (size_t i = 0; i < p->n_workloads; i++)
		for (size_t k = 0; k < p->workloads[i].n_arrives; k++)
			does |= p->workloads[i].arrives[k].kind == STAGE_LOG;
	return does;
}

bool plan_has_table_in(const struct plan *p, const char *service)
{
	bool has = false;

	for (size_t i = 0; i < p->n_workloads; i++) {
		const struct workload_plan *w = &p->workloads[i];

		has |= service ? text_list_has(&w->databases, service)
			       : w->databases.len > 0;
		for (size_t k = 0; k < w->n_arrives; k++)
			has |= w->arrives[k].kind == STAGE_TABLE &&
			       (!service || strcmp(w->arrives[k].service, service) == 0);
	}
	return has;
}

const char *stage_kind_name(enum stage_kind kind)
{
	static const char *const names[] = {[STAGE_TOPIC] = "topic",
					    [STAGE_URL] = "url",
					    [STAGE_COMMAND] = "command",
					    [STAGE_TABLE] = "table",
					    [STAGE_LOG] = "log"};

	return names[kind];
}

/* A URL or a command may have a secret. */
static void path_add_place(struct strbuf *out, const struct stage_plan *s)
{
	strbuf_addstr(out, stage_kind_name(s->kind));
	if (s->kind == STAGE_URL || s->kind == STAGE_COMMAND)
		return;
	strbuf_addch(out, ' ');
	utf8_add_escaped(out, s->target, PLACE_CHARS);
}

char *stage_text(const struct stage_plan *s)
{
	struct strbuf out = STRBUF_INIT;

	path_add_place(&out, s);
	return strbuf_detach(&out);
}

char *stage_beside_name(const struct stage_plan *s)
{
	return s->kind == STAGE_TOPIC ? xstrdup(s->target) : stage_text(s);
}

const char *const stage_role_names[] = {[STAGE_UNDECIDED] = "undecided",
					[STAGE_KEEPS] = "keeps",
					[STAGE_PASSES_ON] = "passes-on",
					NULL};

/* That a topic keeps its records goes without saying. */
static void path_add_role(struct strbuf *out, const struct stage_plan *s)
{
	if (s->times > 1)
		strbuf_addf(out, " ×%d", s->times);
	if (s->has_aliases)
		strbuf_addstr(out, " by key or header");
	if (s->contains) {
		strbuf_addstr(out, ", lines with '");
		utf8_add_escaped(out, s->contains, PLACE_CHARS);
		strbuf_addch(out, '\'');
	}
	if (s->kind == STAGE_LOG)
		strbuf_addstr(out, " (shows receipt only)");
	else if (s->role == STAGE_PASSES_ON)
		strbuf_addstr(out, " (passes on)");
	else if (s->role == STAGE_KEEPS && s->kind != STAGE_TOPIC)
		strbuf_addstr(out,
			      s->is_unplaced ? " (keeps, order unknown)" : " (keeps)");
}

char *path_text(const struct workload_plan *w)
{
	struct strbuf out = STRBUF_INIT;

	for (size_t i = 0; i < w->n_arrives; i++) {
		const struct stage_plan *s = &w->arrives[i];
		int parent = stage_parent(w, i);
		const struct stage_plan *from = parent == FROM_REQUEST
							? NULL
							: &w->arrives[parent];

		strbuf_addstr(&out, s->skips ? "; " : "");
		if (from && s->skips)
			path_add_place(&out, from);
		strbuf_addstr(&out, from ? " → " : "");
		if (s->by && s->kind != STAGE_LOG &&
		    (!from || from->kind == STAGE_TOPIC || !from->by ||
		     strcmp(from->by, s->by) != 0))
			strbuf_addf(&out, "%s → ", s->by);
		path_add_place(&out, s);
		path_add_role(&out, s);
	}
	for (size_t i = 0; i < w->n_dead_letters; i++) {
		strbuf_addstr(&out, "; ");
		path_add_place(&out, &w->dead_letters[i]);
		strbuf_addstr(&out, " (dead letters)");
	}
	return strbuf_detach(&out);
}

struct stage_plan stage_plan_copy(const struct stage_plan *s)
{
	struct stage_plan copy = *s;

	copy.target = xstrdup_or_null(s->target);
	copy.service = xstrdup_or_null(s->service);
	copy.database = xstrdup_or_null(s->database);
	copy.by = xstrdup_or_null(s->by);
	copy.group = xstrdup_or_null(s->group);
	copy.contains = xstrdup_or_null(s->contains);
	copy.name = xstrdup_or_null(s->name);
	return copy;
}

void stage_plan_release(struct stage_plan *s)
{
	free(s->target);
	free(s->service);
	free(s->database);
	free(s->by);
	free(s->group);
	free(s->contains);
	free(s->name);
}

/* Before the application has started, a command is taken for its set-up. */
static bool phase_only_prepares(const struct phase_plan *ph)
{
	for (size_t i = 0; i < ph->n_actions; i++)
		if (!(action_traits(ph->actions[i].kind) &
		      (ACTION_IS_HARMLESS | ACTION_WAITS | ACTION_STARTS |
		       ACTION_STARTS_CLIENTS | ACTION_RUNS_COMMAND)))
			return false;
	return true;
}

/* A scenario that does not wait for its application before the first fault is held up only for tables, whose role is open. */
bool plan_decides_roles_after(const struct plan *p, int phase)
{
	int start = p->tests_application ? p->start_phase : -1;

	for (int i = 0; i <= start; i++)
		if (!phase_only_prepares(&p->phases[i]))
			return phase == i - 1 && plan_has_table_in(p, NULL);
	if (start >= 0)
		return phase == start && plan_has_ids(p);
	if (!plan_has_table_in(p, NULL))
		return false;
	return plan_first_fault_follows(p, -1)
		       ? phase + 1 == (int)plan_first_fault_phase(p)
		       : phase == 0;
}

bool phase_may_restart(const struct phase_plan *ph, const char *service)
{
	for (size_t i = 0; i < ph->n_actions; i++) {
		const struct action_plan *a = &ph->actions[i];

		if (a->n_inner ||
		    action_traits(a->kind) &
			    (ACTION_FAILS_DATABASE | ACTION_RUNS_COMMAND |
			     ACTION_KILLS_DAEMON) ||
		    strstr(params_text(&a->params, "target", ""), service))
			return true;
	}
	return false;
}

int64_t plan_longest_ns(const struct plan *p)
{
	int64_t ns = 0;

	for (size_t i = 0; i < p->n_phases; i++)
		ns += p->phases[i].until.kind ? p->phases[i].until.timeout_ns
					      : p->phases[i].for_ns;
	for (size_t i = 0; i < p->n_workloads; i++)
		ns += workload_has_ids(&p->workloads[i])
			      ? p->workloads[i].drain_timeout_ns
			      : 0;
	return ns;
}

bool table_only_keeps_trail(const char *name)
{
	return name_has_word(
		name,
		"audit audits aud log logs history trail trace traces attempts revinfo outbox dlq dlt dead errors failures");
}

char *workload_entry_host(const struct workload_plan *w)
{
	struct http_target to;

	return w->kind == WORKLOAD_REQUEST && w->ask == OPERATION_HTTP && w->target &&
			       !http_target_parse(w->target, &to)
		       ? xstrdup(to.host)
		       : NULL;
}

static bool action_plans_replay(const struct action_plan *a)
{
	return action_traits(a->kind) & ACTION_REPLAYS;
}

bool plan_replays(const struct plan *p)
{
	return plan_first_action(p, action_plans_replay) != NULL;
}
