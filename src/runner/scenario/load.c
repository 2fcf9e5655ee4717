/* load.c - loads a scenario file and calls the readers of its parts. */
#include "runner/scenario/scenario.h"

#include "base/file.h"
#include "base/mem.h"
#include "base/rng.h"
#include "base/secret.h"
#include "base/word_list.h"
#include "runner/scenario/build.h"
#include "runner/scenario/overrides.h"
#include "runner/scenario/secrets.h"

#include <sys/stat.h>

enum { NAME_MAX_CHARS = 64, TITLE_MAX_CHARS = 200 };

static const struct bound scenario_bounds[] = {
	{"seed", 0, INT64_MAX, "a whole number from 0"},
	{0},
};

static const struct bound cluster_bounds[] = {
	{"nodes", 1, REPLACE_NODES_MAX, "1 to 9"},
	{"replicas", 1, REPLACE_NODES_MAX, "1 to 9"},
	{0},
};

static void read_replace_plan(struct build *b, const struct ynode *map,
			      const struct params *p)
{
	struct replace_plan *out = &b->plan->replace;

	/* An adopted cluster is there, and its topics are not the run's to change. */
	if (b->src->is_adopted)
		return;
	out->nodes = (int)params_num(p, "nodes", 0);
	out->replicas = (int)params_num(p, "replicas", 0);
	if (*params_text(p, "kafka", ""))
		out->kafka = xstrdup(params_text(p, "kafka", ""));
	scenario_read_text_map(b, ynode_get(map, "settings"), "'settings'",
			       &out->settings);
}

/* The variables of the Compose file had their effect when the cluster was started. */
static void warn_of_variables(struct build *b, const struct ynode *map)
{
	const struct params *v = &b->plan->variables;
	struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < v->len; i++)
		strbuf_addf(&names, "%s%s", i ? ", " : "", v->item[i].name);
	if (v->len)
		diags_report(
			b->diags, CODE_ADOPT_SETTINGS, ynode_key(map, "variables"),
			"'variables' changes nothing in an adopted cluster, which has "
			"the settings it was started with: see to it that they are what "
			"the scenario requires (%s)",
			strbuf_text(&names));
	strbuf_release(&names);
}

static void read_merged_files(struct build *b, const struct ynode *list)
{
	yaml_foreach (e, ynode_is_list(list) ? list : NULL) {
		char *path = path_join(b->dir, e->value->text);

		if (!ynode_is_scalar(e->value) || ynode_is_null(e->value))
			diags_report(
				b->diags, CODE_WRONG_SHAPE, e->value,
				"an item of 'merge' must be the path of a Compose file, not %s",
				ynode_kind_name(e->value));
		else if (!b->src->trust_files && !b->src->is_adopted &&
			 !file_exists(path))
			diags_report(b->diags, CODE_COMPOSE_MISSING, e->value,
				     "there is no Compose file '%s'", path);
		text_list_add(&b->plan->more_compose, path);
		free(path);
	}
}

/* `what`: "the name of a service". */
static void read_texts(struct build *b, const struct ynode *map, const char *key,
		       const char *what, struct text_list *out)
{
	const struct ynode *list = ynode_get(map, key);

	yaml_foreach (e, ynode_is_list(list) ? list : NULL)
		if (ynode_is_scalar(e->value) && !ynode_is_null(e->value))
			text_list_add(out, e->value->text);
		else
			diags_report(b->diags, CODE_WRONG_SHAPE, e->value,
				     "an item of '%s' must be %s, not %s", key, what,
				     ynode_kind_name(e->value));
}

static void read_client_beside(const struct build *b, const char *file,
			       const struct ynode *cluster)
{
	struct build there = *b;

	there.dir = path_dir(file);
	read_client(&there, cluster);
	free(there.dir);
}

static void read_cluster(struct build *b, const struct ynode *map)
{
	const struct ynode *at = ynode_get(map, "compose");
	struct params p = {0};

	if (ynode_is_map(map))
		read_fields(b, map, cluster_fields, cluster_bounds, "'cluster'", &p);
	scenario_read_text_map(b, ynode_get(map, "variables"), "'variables'",
			       &b->plan->variables);
	scenario_read_hosts(b, map, &p, &b->plan->hosts);
	read_external_cluster(b, map, &p);
	if (ynode_is_map(map) && !ynode_key(map, "bootstrap") &&
	    !ynode_key(map, "compose") &&
	    !yfields_has_misspelt(map, cluster_fields, "compose"))
		diags_report(
			b->diags, CODE_KEY_MISSING, map,
			"'cluster' needs 'compose', the path of a Compose file, or 'bootstrap'");
	if (b->src->is_adopted || b->plan->external.servers)
		warn_of_variables(b, map);
	if (*params_text(&p, "image", ""))
		b->plan->image = xstrdup(params_text(&p, "image", ""));
	read_replace_plan(b, map, &p);
	read_needs(b, ynode_get(map, "needs"));
	read_client_beside(b, b->src->cluster ? b->src->cluster : b->src->path, map);
	b->plan->all_services = strcmp(params_text(&p, "services", ""), "all") == 0;
	read_texts(b, map, "in_place", "a path or a volume", &b->plan->in_place);
	read_texts(b, map, "allow_outside", "HOST or HOST:PORT",
		   &b->plan->allowed_outside);
	read_texts(b, map, "block_outside", "HOST or HOST:PORT",
		   &b->plan->blocked_outside);
	if (!b->src->compose)
		read_merged_files(b, ynode_get(map, "merge"));
	if (b->src->compose) {
		b->plan->compose = xstrdup(b->src->compose);
	} else if (params_get(&p, "compose")) {
		b->plan->compose = path_join(b->dir, params_text(&p, "compose", ""));
		if (!b->src->trust_files && !b->src->is_adopted &&
		    !file_exists(b->plan->compose))
			diags_report(b->diags, CODE_COMPOSE_MISSING, at,
				     "there is no Compose file '%s'", b->plan->compose);
	}
	params_release(&p);
}

/* A random seed is small enough to be written into a scenario file again. */
static uint64_t fresh_seed(void)
{
	return rng_fresh_seed() & (UINT64_MAX >> 1);
}

static void read_descriptions(struct build *b, const struct ynode *root)
{
	struct plan *p = b->plan;

	prose_read(b, ynode_get(root, "title"), "'title'", TITLE_MAX_CHARS, &p->title,
		   &p->title_ru);
	prose_read(b, ynode_get(root, "about"), "'about'", PROSE_ANY_LENGTH, &p->about,
		   &p->about_ru);
	prose_read(b, ynode_get(root, "question"), "'question'", PROSE_ANY_LENGTH,
		   &p->question, &p->question_ru);
	/* run.json always has these two */
	if (!p->about)
		p->about = xstrdup("");
	if (!p->question)
		p->question = xstrdup("");
}

static void read_ignored(struct build *b, const struct ynode *root)
{
	struct strbuf names = STRBUF_INIT;
	struct text_list all = {0};

	read_texts(b, root, "ignore", "the name of a service", &all);
	for (size_t i = 0; i < all.len; i++)
		strbuf_addf(&names, "%s%s", i ? " " : "", all.items[i]);
	text_list_release(&all);
	if (names.len)
		b->plan->ignored = strbuf_detach(&names);
	strbuf_release(&names);
}

static bool is_unplaced_setting(const char *text)
{
	size_t name_len = strcspn(text, ":=");

	return name_len > 0 && text[name_len] == '=';
}

static void read_role_setting(struct build *b, const struct ynode *root, const char *text)
{
	b->plan->asks_role = text != NULL;
	if (text && !is_unplaced_setting(text))
		diags_report(
			b->diags, CODE_WRONG_SHAPE, ynode_get(root, "which_role"),
			"'which_role' must be a setting of nodes with a value, such as auto.leader.rebalance.enable=false");
}

static void read_top(struct build *b, struct scenario *s, const struct ynode *root)
{
	struct plan *plan = b->plan;
	struct params p = {0};
	size_t errors;

	read_fields(b, root, scenario_fields, scenario_bounds, "the scenario", &p);
	plan->name = xstrdup(params_text(&p, "name", ""));
	s->seed_given = params_get(&p, "seed");
	plan->seed = s->seed_given ? (uint64_t)params_num(&p, "seed", 0) : fresh_seed();
	plan->capture = params_num(&p, "capture", 0) != 0;
	plan->allows_redelivery = strcmp(params_text(&p, "delivery", ""),
					 "at-least-once") == 0;
	read_ignored(b, root);
	read_role_setting(b, root, params_text(&p, "which_role", NULL));
	plan->prefix = xstrdup_or_null(params_text(&p, "prefix", NULL));
	if (params_get(&p, "name"))
		scenario_check_name(b, ynode_get(root, "name"), plan->name,
				    "a scenario's name", NAME_MAX_CHARS);
	read_descriptions(b, root);
	params_release(&p);
	errors = diags_count_errors(b->diags);
	read_cluster(b, ynode_get(root, "cluster"));
	s->has_cluster_errors = diags_count_errors(b->diags) > errors;
	read_topics(b, ynode_get(root, "topics"));
	read_workloads(b, ynode_get(root, "workloads"));
	s->has_unread_topics = b->has_unread_topics;
	remark_shared_topics(b, ynode_get(root, "workloads"));
	check_external_workloads(b, root);
	read_watch(b, root);
	read_setup(b, ynode_get(root, "setup"));
	read_phases(b, ynode_get(root, "phases"));
	check_perf_workloads(b, ynode_get(root, "workloads"), ynode_get(root, "phases"));
	check_late_workloads(b, ynode_get(root, "workloads"));
	read_expects(b, ynode_get(root, "expect"), -1);
	check_health_keys(b, root);
	read_accepted(b, ynode_get(root, "accept"));
	read_questions(b, ynode_get(root, "questions"));
}

static const char *no_variables(void *arg UNUSED, const char *name UNUSED)
{
	return NULL;
}

/* A valid file of another kind, such as a hosts file. */
static bool refuse_other_file(const struct ynode *root, struct diags *d)
{
	static const struct {
		const char *key, *what;
	} others[] = {
		{"services", "a Compose file, not a scenario, which names it: 'cluster: "
			     "{compose: FILE}'"},
		{"hosts", "a hosts file, not a scenario: it is given with --hosts, or "
			  "named by the scenario's 'cluster: {hosts: FILE}'"},
	};

	for (size_t i = 0; i < ARRAY_LEN(others); i++) {
		const struct ynode *key = ynode_key(root, others[i].key);

		if (!key || ynode_key(root, "phases") || ynode_key(root, "cluster"))
			continue;
		diags_report(d, CODE_WRONG_SHAPE, key, "this is %s", others[i].what);
		return true;
	}
	return false;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the overlay */
static void overlay_merge(struct ynode *to, const struct ynode *from)
{
	yaml_foreach (e, from) {
		struct ynode *old = ynode_get(to, e->key->text);

		if (ynode_is_map(old) && ynode_is_map(e->value))
			overlay_merge(old, e->value);
		else
			ynode_put(to, e->key, e->value);
	}
}

/* As a comment below the text that a run keeps. */
static void overlay_record(struct plan *plan, const char *text)
{
	struct strbuf all = STRBUF_INIT;
	char *masked = secret_mask_output(text), *rest = NULL;

	strbuf_addf(&all, "%s\n# Options of the command line have added:\n",
		    plan->file_text);
	for (const char *line = strtok_r(masked, "\n", &rest); line;
	     line = strtok_r(NULL, "\n", &rest))
		strbuf_addf(&all, "# %s\n", line);
	free(plan->file_text);
	plan->file_text = strbuf_detach(&all);
	free(masked);
}

static void overlay_apply(struct scenario *s, const char *text, struct diags *d)
{
	if (!text || !ynode_is_map(s->doc.root) ||
	    yaml_parse(&s->overlay, "options", text, strlen(text), d) < 0)
		return;
	scenario_expand(&s->overlay, no_variables, NULL, d);
	overlay_merge(s->doc.root, s->overlay.root);
	overlay_record(&s->plan, text);
}

/* NULL: the file cannot be read, or has none. */
static struct ynode *cluster_load(struct yaml_doc *doc, const char *path, struct diags *d)
{
	if (yaml_load(doc, path, d) < 0)
		return NULL;
	check_node_variables(doc->root, d);
	scenario_expand(doc, scenario_environment, NULL, d);
	if (ynode_key(ynode_get(doc->root, "cluster"), "bootstrap"))
		return ynode_get(doc->root, "cluster");
	diags_report(
		d, CODE_KEY_MISSING, doc->root,
		"'%s' needs 'cluster: {bootstrap: HOST:PORT}'; 'kchaos init --template kubernetes' writes an example",
		path);
	return NULL;
}

/* What the scenario asks of its cluster stays. */
static void cluster_replace(struct scenario *s, const char *path, struct diags *d)
{
	struct ynode *other = path ? cluster_load(&s->other_cluster, path, d) : NULL;

	if (!other || !ynode_is_map(s->doc.root))
		return;
	yaml_foreach (e, ynode_get(s->doc.root, "cluster"))
		if (e->key && word_list_has("needs variables", e->key->text))
			ynode_put(other, e->key, e->value);
	ynode_put(s->doc.root, ynode_key(s->other_cluster.root, "cluster"), other);
}

int scenario_load_client(const char *path, struct client_config *out, struct err *e)
{
	struct scenario s = {0};
	struct diags d = DIAGS_INIT;
	const struct build b = {
		.plan = &s.plan, .diags = &d, .src = &(struct scenario_source){0}};

	read_client_beside(&b, path, cluster_load(&s.doc, path, &d));
	client_config_copy(out, &s.plan.client);
	diags_release(&d);
	scenario_release(&s);
	return out->dir
		       ? 0
		       : err_set(e, CODE_CLIENT_SECURITY,
				 "cannot read the credentials under 'cluster' in '%s'; restore the file, and set the variables of the run",
				 path);
}

static void build(struct scenario *s, const struct scenario_source *src, struct diags *d)
{
	struct build b = {
		.plan = &s->plan, .diags = d, .src = src, .dir = path_dir(src->path)};
	struct overriding sets;

	overriding_begin(&sets, s, &b);
	s->plan.file = xstrdup(src->path);
	names_trim_keys(&s->doc, s->doc.root);
	check_node_variables(s->doc.root, d);
	scenario_expand(&s->doc, overriding_lookup, &sets, d);
	s->plan.file_text = yaml_text_to_show(&s->doc);
	names_mend(s->doc.root);
	if (refuse_other_file(s->doc.root, d))
		goto out;
	cluster_replace(s, src->cluster, d);
	if (src->cluster && src->cluster_prefix && ynode_is_map(s->doc.root) &&
	    !ynode_key(s->doc.root, "prefix"))
		ynode_put(s->doc.root, ynode_new_text(&s->doc, "prefix", s->doc.root),
			  ynode_new_text(&s->doc, src->cluster_prefix, s->doc.root));
	overlay_apply(s, src->overlay, d);
	prefix_apply(&s->doc);
	overriding_edit_tree(&sets);
	if (ynode_is_map(s->doc.root))
		read_top(&b, s, s->doc.root);
	else
		diags_report(d, CODE_WRONG_SHAPE, s->doc.root,
			     "a scenario is a mapping of name, cluster, topics, "
			     "workloads and phases, not %s",
			     ynode_kind_name(s->doc.root));
out:
	overrides_release(&sets.given);
	text_list_release(&b.labels);
	free(b.dir);
}

int scenario_parse(struct scenario *s, const struct scenario_source *src, struct diags *d)
{
	size_t before = diags_count_errors(d);

	*s = (struct scenario){0};
	if (yaml_parse(&s->doc, src->path, src->text, src->len, d) < 0)
		return -1;
	build(s, src, d);
	return diags_count_errors(d) > before ? -1 : 0;
}

int scenario_parse_action(struct scenario *s, const char *text, const struct topology *t,
			  struct diags *d)
{
	const struct scenario_source src = {.path = "action", .is_adopted = true};
	struct build b = {.plan = &s->plan, .diags = d, .src = &src, .dir = xstrdup(".")};
	char *whole = xasprintf("phases: [{do: [{%s}]}]", text);
	struct phase_plan *phase = GROW(s->plan.phases, s->plan.n_phases);

	s->plan.seed = fresh_seed();
	s->plan.watch.all_groups = s->plan.watch.all_topics = true;
	if (yaml_parse(&s->doc, src.path, whole, strlen(whole), d) == 0) {
		scenario_expand(&s->doc, scenario_environment, NULL, d);
		yaml_foreach (e, ynode_get(s->doc.root, "phases"))
			read_actions(&b, ynode_get(e->value, "do"), phase);
	}
	text_list_release(&b.labels);
	free(b.dir);
	free(whole);
	return diags_count_errors(d) ? -1 : scenario_check(s, t, d);
}

const char *scenario_environment(void *arg UNUSED, const char *name)
{
	return environment_get(name);
}

int scenario_load_source(struct scenario *s, struct scenario_source src, struct diags *d)
{
	size_t before = diags_count_errors(d);

	src.lookup = scenario_environment;
	if (src.text)
		return scenario_parse(s, &src, d);
	*s = (struct scenario){0};
	if (yaml_load(&s->doc, src.path, d) < 0)
		return -1;
	build(s, &src, d);
	return diags_count_errors(d) > before ? -1 : 0;
}

int scenario_load(struct scenario *s, const char *path, struct diags *d)
{
	return scenario_load_source(s, (struct scenario_source){.path = path}, d);
}

int scenario_load_adopted(struct scenario *s, const char *path, struct diags *d)
{
	return scenario_load_source(
		s, (struct scenario_source){.path = path, .is_adopted = true}, d);
}

void scenario_release(struct scenario *s)
{
	plan_release(&s->plan);
	yaml_release(&s->doc);
	yaml_release(&s->overlay);
	source_release(&s->sets);
	yaml_release(&s->other_cluster);
	*s = (struct scenario){0};
}

void scenario_take_plan(struct scenario *s, struct plan *out)
{
	*out = s->plan;
	s->plan = (struct plan){0};
}

int scenario_read_tree(struct yaml_doc *doc, const char *path, const char *text,
		       struct diags *d)
{
	if ((text ? yaml_parse(doc, path, text, strlen(text), d)
		  : yaml_load(doc, path, d)) < 0)
		return -1;
	names_trim_keys(doc, doc->root);
	names_mend(doc->root);
	return 0;
}

char *scenario_role_setting(const char *path)
{
	struct yaml_doc doc = {0};
	struct diags ignored = DIAGS_INIT;
	char *setting = NULL;
	struct stat st;

	/* A pipe can be read only once. */
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode) &&
	    scenario_read_tree(&doc, path, NULL, &ignored) == 0 &&
	    ynode_key(doc.root, "which_role")) {
		const struct ynode *value;

		scenario_expand(&doc, scenario_environment, NULL, &ignored);
		value = ynode_get(doc.root, "which_role");
		if (ynode_is_scalar(value) && is_unplaced_setting(value->text))
			setting = xstrdup(value->text);
	}
	yaml_release(&doc);
	diags_release(&ignored);
	return setting;
}
