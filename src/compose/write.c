#include "compose/write.h"

#include <ctype.h>
#include <strings.h>

#include "base/mem.h"
#include "base/str.h"
#include "base/word_list.h"
#include "compose/files.h"

/* With its variables, or else with each '$' doubled. Caller frees. */
static char *text_in_file(const struct ynode *n)
{
	struct strbuf out = STRBUF_INIT;
	bool is_moved = n->written && n->written[0] == '.' && n->text[0] == '/';

	if (n->written && strchr(n->written, '$') && !is_moved)
		return xstrdup(n->written);
	for (const char *p = n->text; *p; p++)
		strbuf_add(&out, *p == '$' ? "$$" : p, *p == '$' ? 2 : 1);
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

static void write_quoted(const char *text, struct strbuf *out)
{
	strbuf_addch(out, '"');
	for (const unsigned char *p = (const unsigned char *)text; *p; p++)
		if (*p == '\n')
			strbuf_addstr(out, "\\n");
		else if (*p < ' ' || *p == 0x7f)
			strbuf_addf(out, "\\x%02x", *p);
		else
			strbuf_addf(out, "%s%c", *p == '"' || *p == '\\' ? "\\" : "", *p);
	strbuf_addch(out, '"');
}

static void write_scalar(const struct ynode *n, int indent, struct strbuf *out)
{
	char *text = text_in_file(n);

	if (n->is_null)
		strbuf_addstr(out, "null");
	else if (is_safe_word(text) || (n->is_plain && *text && !strpbrk(text, "\n$")))
		strbuf_addstr(out, text);
	else if (fits_block(text))
		write_block(text, indent, out);
	else
		write_quoted(text, out);
	free(text);
}

/* NOLINTNEXTLINE(misc-no-recursion): at most YAML_MAX_DEPTH levels */
static void write_entry(const struct yentry *e, int indent, struct strbuf *out)
{
	const struct ynode *value = e->value;

	strbuf_addf(out, "%*s", indent, "");
	if (e->key && is_safe_word(e->key->text))
		strbuf_addstr(out, e->key->text);
	else if (e->key)
		write_quoted(e->key->text, out);
	strbuf_addstr(out, e->key ? ":" : "-");
	if (value->kind == YNODE_SCALAR) {
		strbuf_addch(out, ' ');
		write_scalar(value, indent + 2, out);
	} else if (value->len == 0) {
		strbuf_addstr(out, value->kind == YNODE_MAP ? " {}" : " []");
	}
	strbuf_addch(out, '\n');
	yaml_foreach (inner, value)
		write_entry(inner, indent + 2, out);
}

void compose_write(struct compose *c, const char *name, bool is_elsewhere,
		   struct strbuf *out)
{
	if (is_elsewhere)
		model_resolve_paths(c->doc.root, c->dir);
	strbuf_addf(out, "name: %s\n", name);
	yaml_foreach (e, c->doc.root) {
		if (!word_list_has("services networks volumes configs secrets",
				   e->key->text) ||
		    ynode_is_null(e->value))
			continue;
		strbuf_addch(out, '\n');
		write_entry(e, 0, out);
	}
}
