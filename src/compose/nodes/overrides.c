#include "compose/nodes/overrides.h"

#include "base/mem.h"
#include "base/secret.h"
#include "base/shell_word.h"
#include "base/str.h"
#include "compose/nodes/node_set.h"
#include "compose/nodes/settings_file.h"
#include "compose/nodes/translation.h"
#include "compose/service_files.h"
#include "compose/variable_names.h"
#include "model/kafka/image_maker.h"

/* ---- variables ---- */

static void override_report_unknown(struct compose_reader *r, const char *what,
				    const char *name, const struct text_list *known)
{
	const char *near = str_nearest(name, known->items, known->len,
				       sizeof(*known->items));

	diags_report(r->diags, CODE_SET_REFUSED, NULL, "--set: %s '%.80s'%s%s%s", what,
		     name, near ? " (did you mean '" : "", near ? near : "",
		     near ? "'?)" : "");
}

/* Adds what else could have been meant to `known`. */
static bool override_selects_service(const struct override *o, const struct service *s,
				     struct text_list *known)
{
	if (o->target) {
		text_list_add(known, s->name);
		return strcmp(s->replica_of ? s->replica_of : s->name, o->target) == 0;
	}
	for (size_t i = 0; i < s->n_env; i++)
		text_list_add(known, s->env[i].key);
	return service_env(s, o->name, NULL) != NULL;
}

static void override_environment(struct compose_reader *r, const struct override *o,
				 struct text_list *known)
{
	struct compose *c = r->compose;
	bool is_used = false;

	for (size_t i = 0; i < c->n_services; i++) {
		struct service *s = &c->services[i];

		if (replacement_has(&c->topology.replacement, REPLACED_BROKER, s->name) ||
		    !override_selects_service(o, s, known))
			continue;
		if (o->value)
			secret_add_setting(o->name, o->value);
		service_put_variable(s, o->name, override_value(o), s->at);
		is_used = true;
	}
	/* A run that was read lacks files such as .env. */
	if (!is_used && o->value)
		override_report_unknown(
			r,
			o->target ? "the project starts no service of yours called"
				  : "no file uses a variable",
			o->target ? o->target : o->name, known);
}

void override_environments(struct compose_reader *r, const struct overrides *all)
{
	for (size_t i = 0; all && i < all->len; i++) {
		const struct override *o = &all->items[i];
		struct text_list known = {0};

		if (o->place != OVERRIDE_VARIABLE && o->place != OVERRIDE_SERVICE)
			continue;
		if (!o->target)
			variables_read_by(r->compose, &known);
		if (!text_list_has(&known, o->name))
			override_environment(r, o, &known);
		text_list_release(&known);
	}
}

/* ---- `--override` in the command, which beats all else; the last one of a name counts ---- */

static const char override_option[] = "--override";

/* Behind the argument of the last such option in a script; NULL: it has none. */
static const char *script_overrides_end(const char *script)
{
	const char *at = NULL;
	char quote = 0;
	int depth = 0;

	for (const char *next = script; (next = strstr(next, override_option)); next++)
		at = next + strlen(override_option);
	if (!at)
		return NULL;
	for (at += strspn(at, "= \t\\\n"); *at; at++)
		if (*at == quote)
			quote = 0;
		else if (!quote && strchr("'\"`", *at))
			quote = *at;
		else if (!quote && !depth && strchr(" \t\n;&|<>)", *at))
			break;
		else if (!quote)
			depth += (*at == '(') - (*at == ')');
	return at;
}

static void script_add_override(char **script, const char *end, const char *pair)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_addf(&text, "%.*s %s ", (int)(end - *script), *script, override_option);
	shell_append_quoted(&text, pair);
	strbuf_addstr(&text, end);
	free(*script);
	*script = strbuf_detach(&text);
}

/* False: the words have no such option. */
static bool command_add_override(struct text_list *words, const char *pair)
{
	for (size_t i = words->len; i-- > 0;) {
		const char *end = script_overrides_end(words->items[i]);

		if (!end)
			continue;
		if (str_starts(words->items[i], override_option)) {
			text_list_add(words, override_option);
			text_list_add(words, pair);
		} else {
			script_add_override(&words->items[i], end, pair);
		}
		return true;
	}
	return false;
}

static bool service_override_command(struct service *s, const struct pair_list *settings)
{
	bool is_done = true;

	for (size_t i = 0; is_done && i < settings->len; i++) {
		char *pair = xasprintf("%s=%s", settings->items[i].key,
				       settings->items[i].value);

		is_done = command_add_override(&s->spec.cmd, pair) ||
			  command_add_override(&s->spec.entrypoint, pair);
		free(pair);
	}
	return is_done;
}

/* ---- settings of nodes ---- */

/* Each variable that stands for the setting gets the value, since images differ in which one counts. */
static void service_override_variables(struct service *s, const struct text_pair *setting)
{
	const struct image_maker *maker = image_maker_of(s->spec.image);
	const struct env_var *roles = service_setting(s, "process.roles");
	char *prefix = !maker && roles
			       ? xstrndup(roles->key,
					  strlen(roles->key) - strlen("PROCESS_ROLES"))
			       : xstrdup(maker ? maker->prefix : maker_apache.prefix);
	char *name = setting_variable(prefix, setting->key);

	for (size_t i = 0; i < s->n_env; i++) {
		char *key = setting_key(s->env[i].key);

		if (key && strcmp(key, setting->key) == 0)
			service_put_variable(s, s->env[i].key, setting->value, s->at);
		free(key);
	}
	service_put_variable(s, name, setting->value, s->at);
	FREE_TEXTS(prefix, name);
}

/* Apache's images lay variables over a copy of their file. Others may ignore them, or write them into the user's file. */
static bool settings_file_needs_copy(const struct service *s,
				     const struct settings_file *file)
{
	return file->path && service_has_file(s, file->path) &&
	       (file->beats_variables ||
		strcmp(file->path, maker_apache.config_file) != 0);
}

static void service_override_settings(struct compose_reader *r, struct service *s,
				      const struct pair_list *settings)
{
	struct settings_file file;
	struct err e = {0};

	if (service_override_command(s, settings))
		return;
	settings_file_find(s, &file);
	if (settings_file_needs_copy(s, &file) && r->compose->has_hosts)
		(void)err_set(&e, CODE_SET_REFUSED,
			      "%s is a file of its host; edit it there", file.path);
	else if (settings_file_needs_copy(s, &file))
		(void)service_override_file(s, file.path, settings, &e);
	if (e.code != CODE_NONE)
		diags_report(r->diags, CODE_SET_REFUSED, NULL,
			     "--set cannot change node '%s': %s", s->name, e.msg);
	for (size_t i = 0; i < settings->len; i++)
		service_override_variables(s, &settings->items[i]);
	settings_file_release(&file);
}

static void override_node(struct compose_reader *r, const struct kafka_node *n,
			  const struct overrides *all)
{
	struct service *s = compose_service(r->compose, n->service->name);
	struct pair_list settings = {0};

	for (size_t i = 0; i < all->len; i++)
		if (override_selects_node(&all->items[i], s->name, n->roles))
			pair_list_set(&settings, all->items[i].name,
				      override_value(&all->items[i]));
	if (settings.len)
		service_override_settings(r, s, &settings);
	pair_list_release(&settings);
}

static void override_check_target(struct compose_reader *r, const struct node_set *set,
				  const struct override *o)
{
	struct strbuf names = STRBUF_INIT;
	/* A run that was read lacks mounted files, and so may lack nodes. */
	bool is_found = set->is_partial || !o->value;

	for (size_t i = 0; i < set->len; i++) {
		const struct kafka_node *n = &set->nodes[i];

		strbuf_addf(&names, "%s%s", i ? ", " : "", n->service->name);
		is_found |= override_selects_node(o, n->service->name, n->roles);
	}
	/* With its first variable, Apache's image drops all settings of its own. */
	if (!is_found && !set->len)
		diags_report(
			r->diags, CODE_SET_REFUSED, NULL,
			"--set needs a KRaft node with settings in the Compose file: add --nodes");
	else if (!is_found)
		diags_report(r->diags, CODE_SET_REFUSED, NULL,
			     "--set: '%.80s' is none of the nodes: %s",
			     o->target ? o->target : override_place_names[o->place],
			     strbuf_text(&names));
	strbuf_release(&names);
}

void override_nodes(struct compose_reader *r, const struct overrides *all)
{
	struct node_set set = {.compose = r->compose};

	if (!all || !all->len)
		return;
	node_set_read(&set, false);
	node_set_drop_helpers(&set);
	for (size_t i = 0; i < all->len; i++)
		if (override_is_of_nodes(&all->items[i]))
			override_check_target(r, &set, &all->items[i]);
	for (size_t i = 0; i < set.len; i++)
		override_node(r, &set.nodes[i], all);
	node_set_release(&set);
}
