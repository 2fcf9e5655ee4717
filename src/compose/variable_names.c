#include "compose/variable_names.h"

#include <ctype.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/str.h"
#include "compose/service.h"
#include "model/run/header.h"

enum { TEXT_MAX = 1024 * 1024 };

static bool variable_is_name_start(char c)
{
	return isalpha((unsigned char)c) || c == '_';
}

static size_t variable_name_length(const char *text)
{
	size_t n = 0;

	while (isalnum((unsigned char)text[n]) || text[n] == '_')
		n++;
	return n;
}

/* Each name once. */
struct names_read {
	struct text_list *list;
	struct name_index at;
};

static void variable_names_add(struct names_read *out, const char *name)
{
	if (name_index_find(&out->at, name) >= 0)
		return;
	text_list_add(out->list, name);
	name_index_add(&out->at, out->list->items[out->list->len - 1],
		       out->list->len - 1);
}

/* "$NAME", "${NAME...": also within the default of another. "$$" is a dollar. */
static void variable_names_add_text(const char *text, struct names_read *out)
{
	for (const char *p = text; (p = strchr(p, '$'));) {
		const char *name = p + 1 + (p[1] == '{');
		char *copy;

		if (p[1] == '$' || !variable_is_name_start(*name)) {
			p += p[1] == '$' ? 2 : 1;
			continue;
		}
		copy = xstrndup(name, variable_name_length(name));
		variable_names_add(out, copy);
		free(copy);
		p = name;
	}
}

/* Comments are not read. */
static void add_lines(const char *text /* or NULL */, struct names_read *out)
{
	while (text && *text) {
		size_t len = strcspn(text, "\n");
		char *line = xstrndup(text, len);

		if (line[strspn(line, " \t")] != '#')
			variable_names_add_text(line, out);
		free(line);
		text += len + (text[len] == '\n');
	}
}

static void add_file(const char *path, struct names_read *out)
{
	struct strbuf text = STRBUF_INIT;
	struct err unread = {0};

	if (file_exists(path) && file_read(path, TEXT_MAX, &text, &unread) == 0)
		add_lines(strbuf_text(&text), out);
	strbuf_release(&text);
}

static void add_env_file(const struct compose *c, const struct ynode *n,
			 struct names_read *out)
{
	char *path;

	if (ynode_is_map(n))
		n = ynode_get(n, "path");
	if (!n || !ynode_is_scalar(n))
		return;
	path = path_join(c->dir, n->text);
	add_file(path, out);
	free(path);
}

void variables_read_by(const struct compose *c, struct text_list *out)
{
	struct names_read names = {.list = out};
	char *dotenv = path_join(c->dir, ".env");

	add_lines(c->doc.source.text, &names);
	for (size_t i = 0; i < c->n_files; i++)
		add_lines(c->files[i]->source.text, &names);
	add_file(dotenv, &names);
	free(dotenv);
	yaml_foreach (s, ynode_get(c->doc.root, "services")) {
		const struct ynode *files = ynode_get(s->value, "env_file");

		if (ynode_get(s->value, "profiles"))
			variable_names_add(&names, "COMPOSE_PROFILES");
		if (!files || ynode_is_scalar(files))
			add_env_file(c, files, &names);
		else
			yaml_foreach (f, files)
				add_env_file(c, f->value, &names);
	}
	name_index_release(&names.at);
}

void variables_describe(const struct compose *c, struct params *out)
{
	struct text_list names = {0};

	variables_read_by(c, &names);
	for (size_t i = 0; i < names.len; i++) {
		const char *value = compose_variable(c, names.items[i]);
		char *what, *shown;

		if (!value)
			continue;
		what = xasprintf(VARIABLE_PREFIX "%s", names.items[i]);
		shown = secret_shown_setting(names.items[i], value);
		params_set(out, what, shown, 0);
		free(shown);
		free(what);
	}
	text_list_release(&names);
}

void variables_check(const struct compose *c, const struct ynode *map, struct diags *d)
{
	struct text_list names = {0};

	variables_read_by(c, &names);
	yaml_foreach (v, map) {
		const char *name = v->key ? v->key->text : NULL, *near;

		if (!name || text_list_has(&names, name) ||
		    strcmp(name, "COMPOSE_PROJECT_NAME") == 0)
			continue;
		near = str_nearest(name, names.items, names.len, sizeof(*names.items));
		diags_report(d, CODE_VARIABLE_UNREAD, v->key,
			     "'%s' never reads a variable '%s'%s%s%s", c->path, name,
			     near ? " (did you mean '" : "", near ? near : "",
			     near ? "'?)" : "");
	}
	text_list_release(&names);
}
