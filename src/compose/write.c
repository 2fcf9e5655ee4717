#include "compose/write.h"

#include <ctype.h>
#include <strings.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "base/yaml/interpolate.h"
#include "base/yaml/quote.h"
#include "compose/build.h"
#include "compose/files.h"
#include "compose/service_files.h"

struct model_writer {
	const struct compose *compose;
	const char *dir; /* of the new file */
	struct strbuf *out;
	struct text_list *spelled;
	struct text_list named; /* the variables of the text at hand */
};

static const char *writer_look_up(void *arg, const char *name)
{
	struct model_writer *w = arg;

	text_list_add_once(&w->named, name);
	return compose_variable(w->compose, name);
}

/* Each '$' is doubled, and the values of the named variables become these again. */
static void spell_out(struct model_writer *w, const char *text, struct strbuf *out)
{
	enum { VALUE_LEAST = 4 }; /* a shorter one may be there by chance */

	while (*text) {
		size_t n = 0;

		for (size_t i = 0; i < w->named.len && n == 0; i++) {
			const char *value = compose_variable(w->compose,
							     w->named.items[i]);

			if (value && strlen(value) >= VALUE_LEAST &&
			    str_starts(text, value)) {
				strbuf_addf(out, "${%s}", w->named.items[i]);
				n = strlen(value);
			}
		}
		if (n == 0)
			strbuf_add(out, *text == '$' ? "$$" : text, *text == '$' ? 2 : 1);
		text += n ? n : 1;
	}
}

/* As it was written, if that gives the same text in the new file. Caller frees. */
static char *text_in_file(struct model_writer *w, const struct ynode *n)
{
	struct strbuf out = STRBUF_INIT;
	bool is_same = n->written &&
		       yaml_interpolate_text(n->written, writer_look_up, w, NULL, &out,
					     NULL) == 0 &&
		       strcmp(strbuf_text(&out), n->text) == 0;

	strbuf_clear(&out);
	if (is_same)
		strbuf_addstr(&out, n->written);
	else
		spell_out(w, n->text, &out);
	for (size_t i = 0; !is_same && !strchr("./", *n->text) && i < w->named.len; i++)
		if (!compose_variable(w->compose, w->named.items[i]))
			text_list_add_once(w->spelled, w->named.items[i]);
	text_list_release(&w->named);
	return strbuf_detach(&out);
}

/* Is it a text for YAML also without quotes? */
static bool is_safe_word(const char *text)
{
	static const char *const others[] = {"true", "false", "null", "yes", "no",
					     "on",   "off",   "y",    "n"};

	for (size_t i = 0; i < ARRAY_LEN(others); i++)
		if (strcasecmp(text, others[i]) == 0)
			return false;
	for (const char *p = text; *p; p++)
		if (!isalnum((unsigned char)*p) && !strchr("_-./:,@=${}", *p))
			return false;
	return (isalpha((unsigned char)*text) || *text == '/') && !str_ends(text, ":");
}

static bool fits_block(const char *text)
{
	for (const unsigned char *p = (const unsigned char *)text; *p; p++)
		if ((*p < ' ' && *p != '\n') || *p >= 0x7f)
			return false;
	return !isspace((unsigned char)*text) && str_ends(text, "\n") &&
	       !str_ends(text, "\n\n");
}

static void write_block(const char *text, int indent, struct strbuf *out)
{
	strbuf_addch(out, '|');
	for (size_t n; *text; text += n + 1) {
		n = strcspn(text, "\n");
		strbuf_addf(out, "\n%*s%.*s", n ? indent : 0, "", (int)n, text);
	}
}

static void write_scalar(struct model_writer *w, const struct ynode *n, int indent)
{
	char *text = text_in_file(w, n);
	struct strbuf *out = w->out;

	if (n->is_null)
		strbuf_addstr(out, "null");
	else if (is_safe_word(text) ||
		 (n->is_plain && n->written && strcmp(text, n->written) == 0 && *text &&
		  !strchr(text, '$') && !yaml_needs_escapes(text)))
		strbuf_addstr(out, text);
	else if (fits_block(text))
		write_block(text, indent, out);
	else
		yaml_add_quoted(out, text);
	free(text);
}

/* NOLINTNEXTLINE(misc-no-recursion): at most YAML_MAX_DEPTH levels */
static void write_entry(struct model_writer *w, const struct yentry *e, int indent)
{
	struct strbuf *out = w->out;
	const struct ynode *value = e->value;

	strbuf_addf(out, "%*s", indent, "");
	if (e->key && is_safe_word(e->key->text))
		strbuf_addstr(out, e->key->text);
	else if (e->key)
		yaml_add_quoted(out, e->key->text);
	strbuf_addstr(out, e->key ? ":" : "-");
	if (value->kind == YNODE_SCALAR) {
		strbuf_addch(out, ' ');
		write_scalar(w, value, indent + 2);
	} else if (value->len == 0) {
		strbuf_addstr(out, value->kind == YNODE_MAP ? " {}" : " []");
	}
	strbuf_addch(out, '\n');
	yaml_foreach (inner, value)
		write_entry(w, inner, indent + 2);
}

/* What the old file's place and the command line said must be in the new file. */
static void service_stand_alone(struct compose *c, const struct service *s,
				bool is_elsewhere)
{
	struct ynode *map = ynode_get(ynode_get(c->doc.root, "services"), s->name);
	struct ynode *build = ynode_get(map, "build");

	if (!map)
		return; /* a further replica */
	ynode_drop(map, "profiles");
	if (s->build && ynode_is_map(build) && !ynode_get(build, "context") &&
	    (is_elsewhere || strcmp(s->build->context, c->dir) != 0))
		ynode_put(build, ynode_new_text(&c->doc, "context", build),
			  ynode_new_text(&c->doc, s->build->context, build));
}

/* A path that the user wrote as an absolute one stays so, unless it is spelled out and lies in the project. */
static void make_path_relative(void *arg, struct ynode *n, size_t len)
{
	struct model_writer *w = arg;
	struct strbuf given = STRBUF_INIT;
	char *path = xstrndup(n->text, len);
	const char *written = ynode_written(n);

	(void)yaml_interpolate_text(written, writer_look_up, w, NULL, &given, NULL);
	text_list_release(&w->named);
	if (*path == '/' && (*strbuf_text(&given) != '/' ||
			     (*written == '/' && path_below(path, w->compose->dir)))) {
		char *way = path_from_folder(w->dir, path);
		bool has_dots = strcmp(way, ".") == 0 || path_below(way, "..");
		char *text = xasprintf("%s%s%s", has_dots ? "" : "./", way,
				       n->text + len);

		ynode_set_text(n, text);
		FREE_TEXTS(way, text);
	}
	strbuf_release(&given);
	free(path);
}

void compose_write(struct compose *c, const char *name, const char *dir,
		   struct strbuf *out, struct text_list *spelled)
{
	struct model_writer w = {
		.compose = c, .dir = dir, .out = out, .spelled = spelled};
	char *way = path_from_folder(dir, c->dir);
	bool is_elsewhere = strcmp(way, ".") != 0;

	free(way);
	for (size_t i = 0; i < c->n_services; i++)
		service_stand_alone(c, &c->services[i], is_elsewhere);
	if (is_elsewhere)
		model_resolve_paths(c->doc.root, c->dir);
	model_each_path(c->doc.root, make_path_relative, &w);
	/* Under a fixed name, a volume would be that of the user's project. */
	for (size_t i = 0; i < c->n_volumes; i++) {
		struct ynode *volume = ynode_get(ynode_get(c->doc.root, "volumes"),
						 c->volumes[i].key);

		if (ynode_is_map(volume) && !c->volumes[i].is_external)
			ynode_drop(volume, "name");
	}
	strbuf_addf(out, "name: %s\n", name);
	yaml_foreach (e, c->doc.root) {
		if (!word_list_has("services networks volumes configs secrets",
				   e->key->text) ||
		    ynode_is_null(e->value))
			continue;
		strbuf_addch(out, '\n');
		write_entry(&w, e, 0);
	}
}
