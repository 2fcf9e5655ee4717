/* programs.c - the user's programs and services as workloads, and the groups and topics under `watch`. */
#include "runner/scenario/build.h"

#include "base/file.h"
#include "base/mem.h"
#include "model/plan/program.h"
#include "model/run/watched.h"
#include "runner/scenario/script_source.h"
#include "runner/selector/selector.h"

#include <sys/stat.h>

enum { WATCHED_NAME_MAX = 249 };

/* ---- workloads ---- */

static void read_program_dir(struct build *b, const struct ynode *map,
			     const struct params *p, struct workload_plan *w)
{
	struct stat s;

	w->dir = path_join(b->dir, params_text(p, "dir", "."));
	if (!params_get(p, "dir"))
		return;
	if (program_is_service(w))
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "dir"),
			"'dir' belongs to 'program'; a service has 'working_dir' in the Compose file");
	else if (!b->src->trust_files && (stat(w->dir, &s) < 0 || !S_ISDIR(s.st_mode)))
		diags_report(b->diags, CODE_WRONG_VALUE, ynode_get(map, "dir"),
			     "there is no folder '%s'", w->dir);
}

static void read_program_start(struct build *b, const struct ynode *map,
			       const struct params *p, struct workload_plan *w)
{
	const struct ynode *topics = ynode_get(map, "topics");

	w->is_rerun = params_num(p, "rerun", 0);
	w->has_terminal = params_num(p, "terminal", 0);
	if (program_is_service(w) && (w->is_rerun || w->has_terminal))
		diags_report(
			b->diags, CODE_KEYS_TOGETHER,
			ynode_key(map, w->is_rerun ? "rerun" : "terminal"),
			"this key belongs to 'program'; a service has 'restart' and 'tty' in the Compose file");
	if (!ynode_is_list(topics) || !read_count(b, topics, MAX_TOPICS, "topics"))
		return;
	yaml_foreach (e, topics)
		if (scenario_check_name(b, e->value, e->value->text, "a topic's name",
					KAFKA_TOPIC_MAX))
			text_list_add(&w->own_topics, e->value->text);
}

static void read_program_servers(struct workload_plan *w)
{
	struct script_source source;

	script_source_read(&source, w->target, w->dir);
	text_list_copy(&w->named_servers, &source.servers);
	w->script_text = xstrdup(source.text);
	script_source_release(&source);
}

void read_program_workload(struct build *b, const struct yentry *e, const char *what)
{
	const char *key = ynode_key(e->value, "service") ? "service" : "program";
	struct workload_plan w = {.name = xstrdup(e->key->text),
				  .kind = WORKLOAD_PROGRAM};
	struct params p = {0};
	const char *role;
	bool is_read = read_fields(b, e->value, program_fields, NULL, what, &p) &&
		       read_one_of(b, e->value, e->key, "program|service", what);

	role = params_text(&p, "role", "");
	w.client = xstrdup(key);
	w.target = xstrdup(params_text(&p, key, ""));
	w.is_finite = params_num(&p, "finite", 0);
	w.program_role = strcmp(role, "producer") == 0   ? PROGRAM_PRODUCER
			 : strcmp(role, "consumer") == 0 ? PROGRAM_CONSUMER
							 : PROGRAM_ROLE_UNKNOWN;
	read_program_dir(b, e->value, &p, &w);
	read_program_start(b, e->value, &p, &w);
	if (!b->src->trust_files && !program_is_service(&w))
		read_program_servers(&w);
	if (is_read && !w.target[strspn(w.target, " \t\n")])
		diags_report(b->diags, CODE_WRONG_VALUE, ynode_get(e->value, key),
			     "'%s' is empty", key);
	else if (is_read && program_is_service(&w) && plan_service(b->plan, w.target))
		diags_report(b->diags, CODE_NAME_TWICE, ynode_get(e->value, key),
			     "service '%.80s' is workload '%s' already", w.target,
			     plan_service(b->plan, w.target)->name);
	*GROW(b->plan->programs, b->plan->n_programs) = w;
	params_release(&p);
}

/* A consumer alone may be meant to read what kchaos writes. */
void remark_shared_topics(struct build *b, const struct ynode *workloads)
{
	for (size_t i = 0; !b->src->trust_files && i < b->plan->n_programs; i++) {
		const struct workload_plan *w = &b->plan->programs[i];
		const struct ynode *at = ynode_key(workloads, w->name);
		struct script_source source;

		if (!at || program_is_service(w) || w->program_role == PROGRAM_CONSUMER)
			continue;
		script_source_read(&source, w->target, w->dir);
		for (size_t k = 0; k < source.topics.len; k++)
			if (plan_writes_to(b->plan, source.topics.items[k]))
				diags_remark(
					b->diags, &at->pos,
					"kchaos also writes to topic '%s', so this program's records are not observed there; 'prefix: kchaos-' keeps them apart, and 'topics: [%s]' creates the program's",
					source.topics.items[k], source.topics.items[k]);
		script_source_release(&source);
	}
}

void check_program_services(const struct scenario *s, const struct topology *t,
			    struct diags *d)
{
	for (size_t i = 0; i < s->plan.n_programs; i++) {
		const struct workload_plan *w = &s->plan.programs[i];
		const struct node *n = topology_any_by_name(t, w->target);
		const struct ynode *at = ynode_get(
			ynode_get(ynode_get(s->doc.root, "workloads"), w->name),
			"service");
		const char **names = xcalloc(t->n_aux_services + 1, sizeof(*names));
		struct strbuf hint = STRBUF_INIT;

		for (size_t k = 0; k < t->n_aux_services; k++)
			names[k] = t->aux_services[k].name;
		if (at && !n)
			diags_report(d, CODE_NODE_UNKNOWN, at,
				     "the Compose file has no service '%.80s'%s",
				     w->target,
				     did_you_mean(w->target, names, t->n_aux_services,
						  sizeof(*names), &hint));
		else if (at && !is_aux_service(n->id))
			diags_report(d, CODE_WORKLOAD_UNFIT, at,
				     "'%s' is a Kafka node, not a client", n->name);
		else if (at && n->left_out)
			diags_report(d, CODE_NODE_UNKNOWN, at,
				     "service '%s' is left out: %s", n->name,
				     n->left_out);
		strbuf_release(&hint);
		free(names);
	}
}

/* The actions on containers have the undo journal, and work on any host. */
void action_aim_at_service(const struct plan *plan, struct action_plan *a)
{
	static const char *const kinds[][2] = {{"stop-client", "stop"},
					       {"kill-client", "kill"},
					       {"pause-client", "pause"},
					       {"start-client", "start"}};
	const struct workload_plan *w = plan_program(
		plan, params_text(&a->params, "workload", ""));

	for (size_t i = 0; w && program_is_service(w) && i < ARRAY_LEN(kinds); i++) {
		struct params p = {0};

		if (strcmp(a->kind, kinds[i][0]) != 0)
			continue;
		params_set(&p, "target", w->target, 0);
		for (size_t k = 0; k < a->params.len; k++) {
			const struct param *x = &a->params.item[k];

			if (strcmp(x->name, "for") == 0 || strcmp(x->name, "at") == 0)
				params_set(&p, x->name, x->text, x->num);
		}
		params_release(&a->params);
		a->params = p;
		free(a->kind);
		a->kind = xstrdup(kinds[i][1]);
	}
}

/* ---- groups and topics ---- */

void scenario_watch_name(struct build *b, const struct ynode *at, const char *name,
			 bool is_group)
{
	struct watch_plan *w = &b->plan->watch;

	if (strcmp(name, WATCHED_ALL) == 0)
		*(is_group ? &w->all_groups : &w->all_topics) = true;
	else if (is_group && (!*name || strlen(name) > WATCHED_NAME_MAX))
		diags_report(b->diags, CODE_NAME_FORM, at,
			     "a group's name has 1 to %d characters",
			     (int)WATCHED_NAME_MAX);
	else if (is_group ? names_check_shown(b, at, "a group's name")
			  : scenario_check_name(b, at, name, "a topic's name",
						WATCHED_NAME_MAX))
		plan_add_watched(b->plan, name, is_group);
}

static void read_watched_names(struct build *b, const struct ynode *list, bool is_group)
{
	if (!ynode_is_list(list) || !read_count(b, list, WATCHED_GROUPS_MAX, "names"))
		return;
	yaml_foreach (e, list) {
		if (ynode_is_scalar(e->value) && !ynode_is_null(e->value))
			scenario_watch_name(b, e->value, e->value->text, is_group);
		else
			diags_report(
				b->diags, CODE_WRONG_SHAPE, e->value ? e->value : list,
				"this must be a name, not %s", ynode_kind_name(e->value));
	}
}

void read_watch(struct build *b, const struct ynode *root)
{
	static const char *const needed[] = {"topics", "workloads"};
	const struct ynode *at = ynode_get(root, "watch");
	struct watch_plan *w = &b->plan->watch;
	struct params p = {0};
	bool has_ids = false;

	if (ynode_is_map(at)) {
		if (read_fields(b, at, watch_fields, NULL, "'watch'", &p) &&
		    !(ynode_get(at, "groups") && ynode_get(at, "groups")->len) &&
		    !(ynode_get(at, "topics") && ynode_get(at, "topics")->len))
			diags_report(b->diags, CODE_EMPTY, at,
				     "'watch' needs names under 'groups' or 'topics'");
		read_watched_names(b, ynode_get(at, "groups"), true);
		read_watched_names(b, ynode_get(at, "topics"), false);
	} else if (at && (!ynode_is_scalar(at) || strcmp(at->text, WATCHED_ALL) != 0)) {
		diags_report(
			b->diags, CODE_WRONG_VALUE, at,
			"'watch' must be all, or a mapping such as {groups: [worker], topics: [orders]}");
	} else {
		w->all_groups = w->all_topics = at || b->plan->n_programs > 0;
	}
	params_release(&p);
	for (size_t i = 0; i < b->plan->n_workloads; i++)
		has_ids |= workload_has_ids(&b->plan->workloads[i]);
	if (at || has_ids || b->plan->n_programs || ynode_get(root, "capture"))
		return;
	for (size_t i = 0; i < ARRAY_LEN(needed); i++)
		if (!ynode_key(root, needed[i]) &&
		    !yfields_has_misspelt(root, scenario_fields, needed[i]))
			diags_report(b->diags, CODE_KEY_MISSING, root,
				     "the scenario needs '%s': a mapping", needed[i]);
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as it is written */
static void watch_names_of_term(struct plan *plan, const struct selector_term *t)
{
	const struct workload_plan *w = t->name ? plan_workload(plan, t->name) : NULL;
	const struct workload_plan *program = t->name ? plan_program(plan, t->name)
						      : NULL;
	bool is_group = t->kind == SELECT_COORDINATOR;
	bool is_topic = t->kind >= SELECT_LEADER && t->kind <= SELECT_LEADERLESS;

	if (t->name && is_group && !(w && workload_is_transactional(w)) &&
	    !(program && program->program_role == PROGRAM_PRODUCER) &&
	    plan_watches_group(plan, t->name))
		plan_add_watched(plan, t->name, true);
	if (t->name && is_topic && !plan_topic(plan, t->name) &&
	    plan_watches_topic(plan, t->name))
		plan_add_watched(plan, t->name, false);
	if (t->of)
		watch_names_of_term(plan, t->of);
	for (size_t i = 0; i < t->n_except; i++)
		watch_names_of_term(plan, &t->except[i]);
}

void watch_names_of_action(struct plan *plan, const struct action_row *row,
			   const struct action_plan *a)
{
	for (const struct field *f = row->type.fields; f->name; f++) {
		const char *text = f->type == FIELD_SELECTOR ? action_text(a, f->name)
							     : NULL;
		struct selector s = {0};
		struct selector_place place;
		struct err reported = {0};

		if (!text || selector_parse(text, &s, &place, &reported) < 0)
			continue;
		for (size_t i = 0; i < s.len; i++)
			watch_names_of_term(plan, &s.terms[i]);
		selector_release(&s);
	}
}
