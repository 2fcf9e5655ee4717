/* workload_ids.c - the id that requests to an application carry, their `headers`, and the stages under `arrives`. */
#include "runner/scenario/build.h"

#include "base/http_target.h"
#include "base/mem.h"
#include "model/plan/path.h"
#include "model/plan/program.h"
#include "model/plan/request_id.h"

#include <ctype.h>

enum { STAGE_NAME_MAX = 40 };

static const struct bound stage_bounds[] = {{"times", 1, 1000, "1 to 1000"}, {0}};

/* ---- headers ---- */

static bool is_header_name(const char *name)
{
	for (const char *c = name; *c; c++)
		if (!isalnum((unsigned char)*c) && !strchr("!#$%&'*+-.^_`|~", *c))
			return false;
	return *name;
}

static bool is_header_value(const char *value)
{
	for (const char *c = value; *c; c++)
		if (iscntrl((unsigned char)*c) && *c != '\t')
			return false;
	return *value;
}

static void request_read_headers(struct build *b, const struct ynode *map,
				 struct workload_plan *w)
{
	if (!ynode_is_map(map) || !read_count(b, map, MAX_ITEMS, "headers"))
		return;
	scenario_read_text_map(b, map, "'headers'", &w->headers);
	yaml_foreach (e, map)
		if (!is_header_name(e->key->text))
			diags_report(b->diags, CODE_WRONG_VALUE, e->key,
				     "'%.60s' is not the name of an HTTP header",
				     e->key->text);
		else if (params_get(&w->headers, e->key->text) &&
			 !is_header_value(e->value->text))
			diags_report(
				b->diags, CODE_WRONG_VALUE, e->key,
				"the value of header '%.60s' must be one line of text",
				e->key->text);
}

/* ---- the placeholder ---- */

static bool request_has_placeholder(const struct workload_plan *w, enum id_form form)
{
	for (size_t i = 0; i < w->headers.len; i++)
		if (text_has_placeholder(w->headers.item[i].text, form))
			return true;
	return text_has_placeholder(w->target, form) ||
	       text_has_placeholder(w->body, form) || text_has_placeholder(w->key, form);
}

static void request_find_id_form(struct build *b, const struct ynode *map,
				 struct workload_plan *w)
{
	static const enum id_form forms[] = {ID_TEXT, ID_UUID, ID_NUMBER};

	for (size_t i = 0; i < ARRAY_LEN(forms); i++) {
		if (!request_has_placeholder(w, forms[i]))
			continue;
		if (w->id_form != ID_NONE)
			diags_report(
				b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "ask"),
				"the request has both %s and %s; use one of them, as often as needed",
				id_placeholder(w->id_form), id_placeholder(forms[i]));
		w->id_form = forms[i];
	}
}

static void request_read_keys(struct build *b, const struct ynode *map,
			      const struct params *p, struct workload_plan *w)
{
	bool has = text_has_key_placeholder(w->target) ||
		   text_has_key_placeholder(w->body) || text_has_key_placeholder(w->key);

	for (size_t i = 0; i < w->headers.len; i++)
		has |= text_has_key_placeholder(w->headers.item[i].text);
	w->keys = params_num(p, "keys", 0);
	if (params_get(p, "keys") && (!has || w->keys < 1))
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "keys"),
			     "'keys' must be at least 1, and needs {key} in the request");
}

static void request_read_stdin(struct build *b, const struct ynode *map,
			       const struct params *p, struct workload_plan *w)
{
	const char *form = params_text(p, "stdin", NULL);

	if (!form || w->ask != OPERATION_COMMAND)
		return;
	if (w->id_form != ID_NONE || w->contains)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "stdin"),
			     "with 'stdin', one process gets all requests; remove %s",
			     w->contains ? "'contains'" : id_placeholder(w->id_form));
	w->reads_ids = true;
	w->id_form = strcmp(form, "uuid") == 0     ? ID_UUID
		     : strcmp(form, "number") == 0 ? ID_NUMBER
						   : ID_TEXT;
}

/* ---- stages ---- */

static void stage_check_target(struct build *b, const struct ynode *at,
			       const struct stage_plan *s, enum id_form form)
{
	struct http_target to;
	const char *wrong = s->kind == STAGE_URL ? http_target_parse(s->target, &to)
						 : NULL;

	if (text_has_placeholder(s->target, form))
		diags_report(
			b->diags, CODE_WRONG_VALUE, at,
			"a stage has no %s: it is read as a whole, and must list all ids",
			id_placeholder(form));
	else if (s->kind == STAGE_TOPIC)
		(void)scenario_check_name(b, at, s->target, "the name of a topic",
					  KAFKA_TOPIC_MAX);
	else if (wrong)
		diags_report(
			b->diags, CODE_WRONG_VALUE, at,
			"'url' must be a URL such as http://SERVICE:8080/path; '%.200s' %s",
			s->target, wrong);
}

static void stage_fill_role(const struct params *p, struct stage_plan *s)
{
	const char *role = params_text(p, "role", NULL);

	s->by = xstrdup_or_null(params_text(p, "by", NULL));
	s->group = xstrdup_or_null(params_text(p, "group", NULL));
	s->is_role_given = role != NULL;
	s->whole_from = UINT32_MAX;
	if (role)
		s->role = strcmp(role, stage_role_names[STAGE_KEEPS]) == 0
				  ? STAGE_KEEPS
				  : STAGE_PASSES_ON;
}

/* A list of the workload that is being read. */
struct stages_being_read {
	const char *what;
	struct stage_plan **at;
	size_t *len;
	enum id_form id_form;
};

static void stage_fill_log(struct build *b, const struct ynode *map,
			   const struct params *p, struct stage_plan *s)
{
	s->contains = xstrdup_or_null(params_text(p, "contains", NULL));
	if (s->kind == STAGE_LOG ? s->by || s->is_role_given || s->times != 1
				 : s->contains != NULL)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, map,
			"only a 'log' has 'contains', and it has no 'by', 'role' or 'times'");
	else if (s->kind == STAGE_LOG)
		s->by = xstrdup(s->target);
}

/* What is listed after a log follows the same stage as that. */
static int stage_skips_to(const struct stage_plan *all, int64_t before, int64_t after)
{
	if (after > 0 && all[after - 1].kind == STAGE_LOG)
		after -= 1 + all[after - 1].skips;
	return (int)(before - after);
}

static void stage_fill(struct build *b, const struct ynode *map, const struct params *p,
		       const struct stages_being_read *to)
{
	int64_t before = (int64_t)*to->len, after = params_num(p, "after", before);
	struct stage_plan *s = GROW(*to->at, *to->len);

	stage_fill_role(p, s);
	s->kind = params_get(p, "topic")   ? STAGE_TOPIC
		  : params_get(p, "url")   ? STAGE_URL
		  : params_get(p, "table") ? STAGE_TABLE
		  : params_get(p, "log")   ? STAGE_LOG
					   : STAGE_COMMAND;
	s->target = xstrdup(params_text(p, stage_kind_name(s->kind), ""));
	s->service = xstrdup_or_null(params_text(p, "in", NULL));
	s->name = xstrdup_or_null(params_text(p, "name", NULL));
	s->database = xstrdup_or_null(params_text(p, "database", NULL));
	s->times = (int)params_num(p, "times", 1);
	s->has_aliases = params_num(p, "aliases", 0) != 0;
	stage_fill_log(b, map, p, s);
	stage_check_target(b, ynode_get(map, stage_kind_name(s->kind)), s, to->id_form);
	if (s->name)
		(void)scenario_check_name(b, ynode_get(map, "name"), s->name,
					  "the name of a stage", STAGE_NAME_MAX);
	if (s->kind == STAGE_TABLE ? !s->service : s->database != NULL)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, map,
			"a 'table' needs its service in 'in', and only a table has a 'database'");
	if (after < 0 || after > before)
		diags_report(
			b->diags, CODE_WRONG_VALUE, ynode_get(map, "after"),
			"'after' must be the number of an earlier stage, or 0 for the request");
	else
		s->skips = stage_skips_to(*to->at, before, after);
	if (s->service && s->kind != STAGE_COMMAND && s->kind != STAGE_TABLE)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "in"),
			     "'in' says where a 'command' runs; this stage has '%s'",
			     stage_kind_name(s->kind));
}

static void stage_read_item(struct build *b, const struct ynode *map,
			    const struct stages_being_read *to)
{
	const char *what = to->what;
	struct params p = {0};

	if (!ynode_is_map(map))
		diags_report(b->diags, CODE_WRONG_SHAPE, map,
			     "%s must be a mapping, such as 'topic: orders'", what);
	else if (read_fields(b, map, stage_fields, stage_bounds, what, &p) &&
		 read_one_of(b, map, map, "topic|url|command|table|log", what))
		stage_fill(b, map, &p, to);
	params_release(&p);
}

static void stages_read(struct build *b, const struct ynode *list,
			const struct stages_being_read *to)
{
	if (list && read_count(b, list, STAGES_MAX, "stages"))
		yaml_foreach (e, list)
			stage_read_item(b, e->value, to);
}

static void request_read_dead_letters(struct build *b, const struct ynode *list,
				      struct workload_plan *w)
{
	static const char *const of_path[] = {"after", "times", "role",   "by",
					      "group", "log",   "aliases"};

	w->names_dead_letters = list != NULL;
	stages_read(b, list,
		    &(struct stages_being_read){"a place of 'dead_letters'",
						&w->dead_letters, &w->n_dead_letters,
						w->id_form});
	yaml_foreach (e, list)
		for (size_t i = 0; i < ARRAY_LEN(of_path); i++)
			if (ynode_get(e->value, of_path[i]))
				diags_report(
					b->diags, CODE_KEYS_TOGETHER,
					ynode_key(e->value, of_path[i]),
					"'%s' is for a stage of 'arrives', not for dead letters; remove it",
					of_path[i]);
}

static void request_read_drain(struct build *b, const struct ynode *map,
			       const struct params *p, struct workload_plan *w)
{
	const struct ynode *timeout = ynode_get(map, "drain_timeout");

	w->drain_quiet_ns = params_num(p, "drain_quiet", 0);
	w->drain_timeout_ns = params_num(p, "drain_timeout", 0);
	if (w->drain_quiet_ns >= w->drain_timeout_ns)
		diags_report(
			b->diags, CODE_KEYS_TOGETHER,
			timeout ? timeout : ynode_get(map, "drain_quiet"),
			"'drain_timeout' (%s) must be longer than 'drain_quiet' (%s), or no id could count as lost",
			params_text(p, "drain_timeout", ""),
			params_text(p, "drain_quiet", ""));
}

static void request_check_aliases(struct build *b, const struct ynode *list,
				  const struct workload_plan *w)
{
	for (size_t i = 0; i < w->n_arrives; i++) {
		const struct stage_plan *s = &w->arrives[i];

		if (s->has_aliases && (stage_source(w, i) == FROM_REQUEST ||
				       (s->kind != STAGE_TABLE && s->kind != STAGE_LOG)))
			diags_report(
				b->diags, CODE_KEYS_TOGETHER, list,
				"'aliases' is for a 'table' or 'log' that follows a 'topic'");
	}
}

static void request_read_stages(struct build *b, const struct ynode *map,
				const struct params *p, struct workload_plan *w)
{
	const struct ynode *list = ynode_get(map, "arrives");
	const char *key = list ? "arrives" : "find_path";

	if (list && list->len == 0)
		diags_report(b->diags, CODE_EMPTY, list,
			     "'arrives' needs a stage, such as 'topic: orders'");
	if (w->id_form == ID_NONE && (w->target || w->ask == OPERATION_RECORD))
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, key),
			     "'%s' needs {id}, {uuid} or {number} in %s", key,
			     w->ask == OPERATION_HTTP     ? "'url', 'headers' or 'body'"
			     : w->ask == OPERATION_RECORD ? "'key', 'headers' or 'body'"
							  : "'command'");
	stages_read(b, list,
		    &(struct stages_being_read){"a stage of 'arrives'", &w->arrives,
						&w->n_arrives, w->id_form});
	request_check_aliases(b, list, w);
	request_read_dead_letters(b, ynode_get(map, "dead_letters"), w);
	request_read_drain(b, map, p, w);
}

static void request_read_path(struct build *b, const struct ynode *map,
			      const struct params *p, struct workload_plan *w)
{
	const struct ynode *list = ynode_get(map, "databases");

	w->finds_path = params_num(p, "find_path", 0) != 0;
	w->id_from = xstrdup_or_null(params_text(p, "id_from", NULL));
	if (w->id_from && w->id_form == ID_NONE)
		w->id_form = ID_TEXT;
	if (list && !w->finds_path)
		diags_report(b->diags, CODE_KEYS_TOGETHER, ynode_key(map, "databases"),
			     "'databases' needs 'find_path: true'");
	yaml_foreach (e, ynode_is_list(list) ? list : NULL)
		if (ynode_is_scalar(e->value))
			text_list_add(&w->databases, e->value->text);
		else
			diags_report(
				b->diags, CODE_WRONG_SHAPE, e->value,
				"an item of 'databases' must be the name of a service");
}

void read_request_ids(struct build *b, const struct ynode *map, const struct params *p,
		      struct workload_plan *w)
{
	const struct ynode *drain = ynode_key(map, "drain_quiet");

	request_read_headers(b, ynode_get(map, "headers"), w);
	request_find_id_form(b, map, w);
	request_read_stdin(b, map, p, w);
	request_read_keys(b, map, p, w);
	request_read_path(b, map, p, w);
	drain = drain ? drain : ynode_key(map, "drain_timeout");
	drain = drain ? drain : ynode_key(map, "dead_letters");
	if (ynode_get(map, "arrives") || w->finds_path)
		request_read_stages(b, map, p, w);
	else if (drain)
		diags_report(b->diags, CODE_KEYS_TOGETHER, drain, "'%s' needs 'arrives'",
			     drain->text);
}
