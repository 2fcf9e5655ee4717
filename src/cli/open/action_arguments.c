#include "cli/open/action_arguments.h"

#include "base/mem.h"
#include "base/str.h"
#include "base/yaml/diag.h"
#include "base/yaml/quote.h"
#include "base/yaml/tree.h"
#include "runner/fault/action.h"

enum { FINDS_TOPICS_IN_RUNS = ACTION_POISONS | ACTION_REFUSES_WRITES };

static bool action_needs_run(const struct action_row *row)
{
	return field_find(row->type.fields, "workload") ||
	       (row->type.traits &
		(ACTION_RESTARTS_APPLICATION | ACTION_PAUSES_APPLICATION));
}

char *action_arguments_names(const char *separator)
{
	struct strbuf names = STRBUF_INIT;

	for (size_t i = 0; i < action_count(); i++)
		if (!action_needs_run(action_row_at(i)))
			strbuf_addf(&names, "%s%s", names.len ? separator : "",
				    action_type_at(i)->name);
	return strbuf_detach(&names);
}

static const struct action_row *argument_find_action(const char *name, struct err *e)
{
	const struct action_row *row = action_find(name);
	const char *names[ACTIONS_MAX] = {0}, *near;

	if (row && !action_needs_run(row))
		return row;
	for (size_t i = 0; i < action_count(); i++)
		names[i] = action_type_at(i)->name;
	near = str_nearest(name, names, action_count(), sizeof(names[0]));
	if (row)
		err_set(e, CODE_WORKLOAD_UNFIT,
			"'%s' acts on the clients of a run, and `kchaos do` has none: use it in a scenario, or stop, kill, pause or restart a service by its name",
			name);
	else if (near)
		err_set(e, CODE_ACTION_UNKNOWN,
			"unknown action '%.60s' (did you mean '%s'?)", name, near);
	else
		err_set(e, CODE_ACTION_UNKNOWN,
			"unknown action '%.60s'; see 'kchaos do --help'", name);
	return NULL;
}

/* "down-for" is the key down_for. */
static const struct field *argument_field(const struct action_row *row,
					  const char *option)
{
	char *key = xstrdup(option);
	const struct field *f;

	for (char *dash = key; (dash = strchr(dash, '-'));)
		*dash = '_';
	f = field_find(row->type.fields, key);
	free(key);
	return f;
}

static int argument_check_key(const struct action_row *row, const char *option,
			      struct err *e)
{
	const struct field *fields = row->type.fields;
	const char *near = str_nearest(option, fields, field_count(fields),
				       sizeof(*fields));

	if (strcmp(option, "at") == 0 || strcmp(option, "as") == 0)
		return err_set(
			e, CODE_OPTION_UNKNOWN,
			"'--%s' needs a scenario: `kchaos do` acts at once, and prints the names of the nodes for later use",
			option);
	if (argument_field(row, option))
		return 0;
	if (near)
		return err_set(
			e, CODE_OPTION_UNKNOWN,
			"action '%s' has no option '--%.60s' (did you mean '--%s'?)",
			row->type.name, option, near);
	return err_set(
		e, CODE_OPTION_UNKNOWN,
		"action '%s' has no option '--%.60s'; 'kchaos explain %s' lists its keys",
		row->type.name, option, row->type.name);
}

/* The key that gets the value without an option; NULL: none. */
static const struct field *argument_main_field(const struct action_row *row)
{
	return field_find(row->type.fields, row->shorthand ? row->shorthand : "node");
}

/* The words after the action are one value, so that `leader of orders/0` needs no quotes. */
static struct text_list argument_values(const struct cli *cli,
					const struct action_row *row,
					const struct field *f)
{
	struct text_list values = {0};
	struct strbuf words = STRBUF_INIT;

	if (cli->n_args > 1 && f == argument_main_field(row)) {
		for (size_t i = 1; i < cli->n_args; i++)
			strbuf_addf(&words, "%s%s", i > 1 ? " " : "", cli->args[i]);
		*GROW(values.items, values.len) = strbuf_detach(&words);
	}
	for (size_t i = 0; i < cli->keys.len; i++)
		if (argument_field(row, cli->keys.items[i]) == f)
			text_list_add(&values, cli->key_values.items[i]);
	return values;
}

/* "min.insync.replicas=3" */
static int argument_add_pair(const struct field *f, const char *pair, struct strbuf *out,
			     struct err *e)
{
	const char *equals = strchr(pair, '=');
	char *name;

	if (!equals)
		return err_set(e, CODE_OPTION_VALUE,
			       "option '--%s' requires NAME=VALUE; repeat it for several",
			       f->name);
	name = xstrndup(pair, (size_t)(equals - pair));
	yaml_add_quoted(out, name);
	strbuf_addstr(out, ": ");
	yaml_add_quoted(out, equals + 1);
	free(name);
	return 0;
}

/* Is it one item of a list in YAML, which cannot end that list? */
static bool argument_is_yaml(const char *text)
{
	char *list = xasprintf("[%s]", text);
	struct yaml_doc doc = {0};
	struct diags d = DIAGS_INIT;
	bool is = yaml_parse(&doc, "", list, strlen(list), &d) == 0 &&
		  ynode_is_list(doc.root) && doc.root->len == 1;

	diags_release(&d);
	yaml_release(&doc);
	free(list);
	return is;
}

static int argument_add_action(const struct field *f, const char *action,
			       struct strbuf *out, struct err *e)
{
	if (!argument_is_yaml(action))
		return err_set(
			e, CODE_OPTION_VALUE,
			"option '--%s' requires an action such as 'kill: {node: random 1, for: 2s}'; repeat it for several",
			f->name);
	strbuf_addstr(out, action);
	return 0;
}

static int argument_add_values(const struct field *f, const struct text_list *values,
			       struct strbuf *out, struct err *e)
{
	bool is_map = f->type == FIELD_MAP;

	/* a whole mapping or list, as programs write it in JSON */
	if ((is_map || f->type == FIELD_LIST || f->type == FIELD_SELECTOR) &&
	    values->len == 1 && values->items[0][0] == (is_map ? '{' : '[') &&
	    argument_is_yaml(values->items[0])) {
		strbuf_addstr(out, values->items[0]);
		return 0;
	}
	if (!is_map && f->type != FIELD_LIST) {
		yaml_add_quoted(out, values->items[0]);
		return values->len == 1
			       ? 0
			       : err_set(e, CODE_OPTIONS_TOGETHER,
					 "'%s' is given twice; it takes one value, so omit one of them",
					 f->name);
	}
	strbuf_addstr(out, is_map ? "{" : "[");
	for (size_t i = 0; i < values->len; i++) {
		strbuf_addstr(out, i ? ", " : "");
		if ((is_map ? argument_add_pair
			    : argument_add_action)(f, values->items[i], out, e) < 0)
			return -1;
	}
	strbuf_addstr(out, is_map ? "}" : "]");
	return 0;
}

static int argument_add_keys(const struct cli *cli, const struct action_row *row,
			     struct strbuf *out, struct err *e)
{
	int rc = 0;

	if (cli->n_args > 1 && !argument_main_field(row))
		return err_set(
			e, CODE_ARGUMENTS,
			"action '%s' takes only options, not '%.60s'; 'kchaos explain %s' lists its keys",
			row->type.name, cli->args[1], row->type.name);
	for (size_t i = 0; rc == 0 && i < cli->keys.len; i++)
		rc = argument_check_key(row, cli->keys.items[i], e);
	for (const struct field *f = row->type.fields; rc == 0 && f->name; f++) {
		struct text_list values = argument_values(cli, row, f);

		if (values.len) {
			strbuf_addf(out, "%s%s: ", out->len ? ", " : "", f->name);
			rc = argument_add_values(f, &values, out, e);
		} else if (f == argument_main_field(row) &&
			   (row->type.traits & FINDS_TOPICS_IN_RUNS)) {
			rc = err_set(
				e, CODE_ARGUMENTS,
				"only a run knows the topics of your application: name one, as in 'kchaos do %s orders'",
				row->type.name);
		}
		text_list_release(&values);
	}
	return rc;
}

char *action_arguments_text(const struct cli *cli, struct err *e)
{
	const struct action_row *row = argument_find_action(cli->args[0], e);
	struct strbuf keys = STRBUF_INIT;
	char *text = NULL;

	if (row && argument_add_keys(cli, row, &keys, e) == 0)
		text = xasprintf("%s: {%s}", row->type.name, strbuf_text(&keys));
	strbuf_release(&keys);
	return text;
}
