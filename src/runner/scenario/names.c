/*
 * names.c - removes invisible differences from names that were typed or pasted.
 *
 * Web pages and word processors put no-break spaces between words, macOS writes some letters as two characters, a
 * block text ends with a line break: all look the same, and none is meant to make another name.
 */
#include "base/mem.h"
#include "base/utf8.h"
#include "base/yaml/tree.h"
#include "runner/scenario/build.h"

/* A mark that follows its letter, and the letters it makes: "е", "ё", ... */
static const struct accent {
	uint32_t mark;
	const char *pairs;
} accents[] = {
	{0x300, "aàeèiìoòuùAÀEÈIÌOÒUÙ"},
	{0x301, "aáeéiíoóuúyýcćnńsśzźAÁEÉIÍOÓUÚYÝCĆNŃSŚZŹ"},
	{0x302, "aâeêiîoôuûAÂEÊIÎOÔUÛ"},
	{0x303, "aãnñoõAÃNÑOÕ"},
	{0x306, "ийуўaăgğИЙУЎAĂGĞ"},
	{0x308, "еёіїaäeëiïoöuüЕЁІЇAÄEËIÏOÖUÜ"},
	{0x30A, "aåuůAÅUŮ"},
	{0x30C, "cčeěnňrřsšzžCČEĚNŇRŘSŠZŽ"},
	{0x327, "cçsşCÇSŞ"},
};

/* The one character for `letter` with `mark`; 0: none is known. */
static uint32_t with_accent(uint32_t letter, uint32_t mark)
{
	for (size_t i = 0; i < ARRAY_LEN(accents); i++) {
		const char *p = accents[i].pairs;
		size_t n = accents[i].mark == mark ? strlen(p) : 0, at = 0;

		while (at < n) {
			uint32_t plain, made;

			at += utf8_decode(p + at, n - at, &plain);
			at += utf8_decode(p + at, n - at, &made);
			if (plain == letter)
				return made;
		}
	}
	return 0;
}

/* All made letters have two bytes. */
static void add_letter(struct strbuf *out, uint32_t c)
{
	strbuf_addch(out, (char)(0xC0U | c >> 6));
	strbuf_addch(out, (char)(0x80U | (c & 0x3FU)));
}

static bool name_char_is_space(uint32_t c)
{
	return c == ' ' || c == '\t' || c == '\n' || c == '\r' || utf8_is_odd_space(c);
}

/* Each stretch of spaces becomes one, those at the ends go, letters with a mark become one character. */
static char *name_normalize(const char *text)
{
	struct strbuf out = STRBUF_INIT;
	/* where the last character begins in `out` */
	size_t n = strlen(text), len, last = 0;
	uint32_t c, before = ' ', made;

	for (size_t i = 0; i < n; i += len) {
		len = utf8_decode(text + i, n - i, &c);
		made = with_accent(before, c);
		if (made) {
			out.len = last;
			add_letter(&out, made);
		} else if (!name_char_is_space(c)) {
			last = out.len;
			strbuf_add(&out, text + i, len);
		} else if (!name_char_is_space(before)) {
			last = out.len;
			strbuf_addch(&out, ' ');
		}
		before = made ? made : c;
	}
	if (out.len && name_char_is_space(before))
		out.buf[--out.len] = '\0';
	return strbuf_detach(&out);
}

static void name_normalize_node(struct ynode *n)
{
	char *meant;

	if (!ynode_is_scalar(n) || ynode_is_null(n) || n->is_broken)
		return;
	meant = name_normalize(n->text);
	if (strcmp(meant, n->text) != 0)
		ynode_set_text(n, meant);
	free(meant);
}

/* One text, or one for each language. */
static void name_normalize_prose(struct ynode *n)
{
	name_normalize_node(n);
	name_normalize_node(ynode_get(n, "en"));
	name_normalize_node(ynode_get(n, "ru"));
}

static void name_normalize_items(const struct ynode *items, const char *key)
{
	yaml_foreach (e, items)
		name_normalize_prose(ynode_get(e->value, key));
}

/* `text` without the odd spaces at its ends, or NULL when it has none. Caller frees. */
static char *trimmed(const char *text)
{
	size_t n = strlen(text), from = 0, to = 0, len;
	bool is_inside = false;
	uint32_t c;

	for (size_t i = 0; i < n; i += len) {
		len = utf8_decode(text + i, n - i, &c);
		if (c == ' ' || utf8_is_odd_space(c))
			continue;
		if (!is_inside)
			from = i;
		is_inside = true;
		to = i + len;
	}
	return is_inside && to - from < n ? xstrndup(text + from, to - from) : NULL;
}

/* YAML drops plain spaces around what is not in quotes. A key that is there already stays as it is, to be refused. */
void names_trim_keys(
	struct yaml_doc *doc,
	struct ynode *n) /* NOLINT(misc-no-recursion): as deep as YAML may be */
{
	for (size_t i = 0; n && i < n->len; i++) {
		const struct ynode *key = n->items[i].key;
		char *text = key && key->is_plain ? trimmed(key->text) : NULL;

		if (text && !ynode_key(n, text))
			n->items[i].key = ynode_new_text(doc, text, key);
		free(text);
		names_trim_keys(doc, n->items[i].value);
	}
}

static void trim_values(
	struct ynode *n) /* NOLINT(misc-no-recursion): as deep as YAML may be */
{
	bool is_as_written = n->is_plain && ynode_written(n) == n->text;
	char *text = is_as_written ? trimmed(n->text) : NULL;

	if (text)
		ynode_set_text(n, text);
	free(text);
	yaml_foreach (e, n)
		trim_values(e->value);
}

void names_mend(struct ynode *root)
{
	const struct ynode *questions = ynode_get(root, "questions");

	trim_values(root);
	name_normalize_prose(ynode_get(root, "title"));
	name_normalize_items(ynode_get(root, "phases"), "name");
	name_normalize_items(ynode_get(root, "workloads"), "phase");
	name_normalize_items(questions, "phase");
	yaml_foreach (q, questions)
		yaml_foreach (e, ynode_get(q->value, "phases"))
			name_normalize_node(e->value);
}

bool names_check_shown(struct build *b, const struct ynode *at, const char *what)
{
	size_t n = ynode_is_scalar(at) ? strlen(at->text) : 0, len;
	uint32_t c;

	for (size_t i = 0; i < n; i += len) {
		len = utf8_decode(at->text + i, n - i, &c);
		if ((c >= 0x20 || strchr("\t\n\r", (int)c)) && (c < 0x7F || c > 0x9F))
			continue;
		diags_report(b->diags, CODE_NAME_FORM, at,
			     "%s is shown on terminals: it may not hold the control "
			     "character \\x%02x",
			     what, (unsigned)c);
		return false;
	}
	return true;
}
