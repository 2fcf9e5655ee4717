/* syntax.c - checks that a file is text, and explains syntax errors of libyaml. */
#include "base/utf8.h"
#include "base/yaml/flow_signs.h"
#include "base/yaml/parse.h"

/* It borrows the text. */
static struct source source_as_unparsed(const struct source *s)
{
	struct source copy = *s;

	copy.is_unparsed = true;
	return copy;
}

/* ---- is it text? ---- */

static struct ypos source_position_at(const struct source *s, size_t offset)
{
	size_t line = 1;

	while (line < s->n_lines && s->lines[line] <= offset)
		line++;
	return (struct ypos){
		.source = s,
		.line = line,
		.col = 1 + utf8_count(s->text + s->lines[line - 1],
				      offset - s->lines[line - 1]),
		.len = 1,
	};
}

/* What YAML 1.2 calls a printable character (5.1). */
static bool is_printable(uint32_t c)
{
	if (c < 0x20)
		return c == '\t' || c == '\n' || c == '\r';
	return c != 0x7F && (c < 0x80 || c >= 0xA0 || c == 0x85) && c != 0xFEFF &&
	       c != 0xFFFE && c != 0xFFFF;
}

static void source_report_bad_char(const struct source *s, size_t offset, uint32_t c,
				   struct diags *d)
{
	struct ypos at = source_position_at(s, offset);
	unsigned byte = (unsigned char)s->text[offset];

	if (c == UTF8_BAD)
		diags_report_at(d, CODE_NO_TEXT, &at,
				"byte 0x%02x is not UTF-8 text: save the file as UTF-8",
				byte);
	else if (c == 0)
		diags_report_at(d, CODE_NO_TEXT, &at,
				"a NUL byte: this is not UTF-8 text");
	else
		diags_report_at(d, CODE_NO_TEXT, &at,
				"character U+%04X is not allowed in YAML", (unsigned)c);
}

bool parse_check_text(const struct source *s, struct diags *d)
{
	struct source unparsed = source_as_unparsed(s);
	uint32_t c;

	for (size_t i = 0, n; i < s->len; i += n) {
		n = utf8_decode(s->text + i, s->len - i, &c);
		if (c != UTF8_BAD && is_printable(c) && !flow_signs_use(c))
			continue;
		source_report_bad_char(&unparsed, i, c, d);
		return false;
	}
	return true;
}

/* ---- libyaml's errors ---- */

enum where {
	HERE,           /* where libyaml stumbled */
	HERE_AND_START, /* and where the thing starts that it was reading */
	START,          /* only there: the mistake is that it has no end */
};

/* libyaml reports what it expected; this is the usual cause. */
static const struct syntax_message {
	const char *part; /* of libyaml's "context: problem" */
	const char *say;  /* NULL: libyaml's own words */
	enum where where;
} sayings[] = {
	{"tab character", "a tab may not indent: use spaces", HERE},
	{"mapping values are not allowed",
	 "':' is not expected here: is the indentation right, or does the text need quotes?",
	 HERE},
	{"block sequence entries are not allowed",
	 "a list item is not expected here: is the indentation right?", HERE},
	{"did not find expected key",
	 "a key is expected here: is the indentation right, or a quote missing?",
	 HERE_AND_START},
	{"did not find expected '-'",
	 "a list item ('- ') is expected here: is the indentation right?",
	 HERE_AND_START},
	{"could not find expected ':'", "':' is missing after the key", START},
	{"did not find expected ',' or ']'", "',' or ']' is expected here",
	 HERE_AND_START},
	{"did not find expected ',' or '}'", "',' or '}' is expected here",
	 HERE_AND_START},
	{"quoted scalar: found unexpected end", "the closing quote is missing", START},
	{"found unexpected ':'", "a space is missing behind ':'", HERE},
	{"did not find expected <document start>",
	 "more text after the end of the document: is the indentation right?", HERE},
	{"did not find expected node content", "a value is expected here", HERE},
	{"found incompatible YAML document", "only YAML 1.1 and 1.2 can be read", HERE},
	{"", NULL, HERE_AND_START}, /* fits everything */
};

/* A place beyond the text is moved to the end of the last line with something in it. */
static struct ypos syntax_position(const struct source *s, const yaml_mark_t *mark)
{
	struct ypos at = {.source = s, .line = mark->line + 1, .col = mark->column + 1};
	size_t last = s->n_lines, chars;

	while (last > 1 && source_line_chars(s, last) == 0)
		last--;
	if (at.line > last)
		at = (struct ypos){.source = s, .line = last, .col = SIZE_MAX};
	chars = source_line_chars(s, at.line);
	if (at.col > chars + 1)
		at.col = chars + 1;
	return at;
}

static uint32_t char_at(const struct ypos *at)
{
	size_t len, skip;
	const char *line = source_line(at->source, at->line, &len);
	uint32_t c = 0;

	skip = utf8_skip(line, len, at->col - 1);
	if (skip < len)
		(void)utf8_decode(line + skip, len - skip, &c); /* only the character */
	return c;
}

static bool syntax_line_is_fence(const struct ypos *at)
{
	size_t len;
	const char *line = source_line(at->source, at->line, &len);

	return at->col == 1 && len >= 3 && memcmp(line, "```", 3) == 0;
}

static void report_bad_start(const struct ypos *at, struct diags *d)
{
	uint32_t c = char_at(at);

	if (c == '\t')
		diags_report_at(d, CODE_NO_YAML, at, "a tab may not indent: use spaces");
	else if (syntax_line_is_fence(at))
		diags_report_at(d, CODE_NO_YAML, at,
				"this line is Markdown, not YAML: leave out the lines "
				"that begin with ```");
	else
		diags_report_at(d, CODE_NO_YAML, at,
				"a value may not start with '%c': put it in quotes",
				c > 0x20 && c < 0x7F ? (int)c : '?');
}

static const struct syntax_message *syntax_find_message(const char *what)
{
	const struct syntax_message *s = sayings;

	while (!strstr(what, s->part))
		s++; /* the last one fits */
	return s;
}

/* "for:10s" is one text: YAML requires a space behind the colon. Such a line, from `from` to `to`, is what is wrong. */
static bool find_tight_colon(const struct source *s, size_t from, size_t to,
			     struct ypos *out)
{
	for (size_t n = from; n <= to; n++) {
		size_t len, i = 0;
		const char *line = source_line(s, n, &len);

		while (i < len && (line[i] == ' ' || line[i] == '-'))
			i++;
		*out = (struct ypos){.source = s, .line = n, .len = 1};
		while (i < len && (line[i] == '_' || (line[i] >= 'a' && line[i] <= 'z') ||
				   (line[i] >= 'A' && line[i] <= 'Z')))
			i++;
		out->col = i + 1;
		if (i + 1 < len && line[i] == ':' && line[i + 1] != ' ' &&
		    line[i + 1] != '/')
			return true;
	}
	return false;
}

/* "image:", a no-break space and a text are one text, which goes on in the next lines: libyaml stumbles only there. */
static bool find_odd_space(const struct source *s, size_t below, struct ypos *out)
{
	enum { LINES_ABOVE = 10 };

	for (size_t n = below; n > 0 && below - n <= LINES_ABOVE; n--) {
		struct ypos behind;

		if (!find_tight_colon(s, n, n, out))
			continue;
		behind = *out;
		behind.col++;
		if (utf8_is_odd_space(char_at(&behind)))
			return true;
	}
	return false;
}

static void report_tight_colon(struct ypos *colon, struct diags *d)
{
	uint32_t c;

	colon->col++;
	c = char_at(colon);
	colon->col--;
	if (utf8_is_odd_space(c))
		diags_report_at(d, CODE_NO_YAML, colon,
				"a no-break space (U+%04X) stands behind ':': write a "
				"plain one",
				(unsigned)c);
	else
		diags_report_at(d, CODE_NO_YAML, colon, "a space is missing behind ':'");
}

static void syntax_report_error(const yaml_parser_t *yaml, const struct source *s,
				const char *what, struct diags *d)
{
	const struct syntax_message *g = syntax_find_message(what);
	struct ypos here = syntax_position(s, &yaml->problem_mark);
	struct ypos start = syntax_position(s, &yaml->context_mark);
	const struct ypos *at = g->where == START ? &start : &here;
	struct ypos colon;

	if (strstr(what, "cannot start any token"))
		report_bad_start(at, d);
	else if ((g->say && strstr(g->say, "':'") &&
		  find_tight_colon(s, at->line, here.line, &colon)) ||
		 find_odd_space(s, here.line, &colon))
		report_tight_colon(&colon, d);
	else if (g->say)
		diags_report_at(d, CODE_NO_YAML, at, "%s", g->say);
	else
		diags_report_at(d, CODE_NO_YAML, at, "not YAML: %s", what);
	if (g->where == HERE_AND_START && yaml->context && start.line < here.line)
		diags_report_at(d, CODE_NONE, &start, "%s that starts here",
				yaml->context);
}

void syntax_error(const yaml_parser_t *yaml, const struct source *s, struct diags *d)
{
	const char *problem = yaml->problem ? yaml->problem : "out of memory";
	struct source unparsed = source_as_unparsed(s);
	SCOPED(strbuf_release) struct strbuf what = STRBUF_INIT;

	strbuf_addf(&what, "%s%s%s", yaml->context ? yaml->context : "",
		    yaml->context ? ": " : "", problem);
	syntax_report_error(yaml, &unparsed, strbuf_text(&what), d);
}
