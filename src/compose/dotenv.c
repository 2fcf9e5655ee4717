#include "compose/dotenv.h"

#include <ctype.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/utf8.h"
#include "compose/name_index.h"

/* ---- characters; a byte that is not UTF-8 is UTF8_BAD ---- */

static uint32_t env_char(const char *p, size_t *out_len)
{
	uint32_t c = (unsigned char)*p;

	*out_len = 1;
	if (c >= 0x80)
		*out_len = utf8_decode(p, strnlen(p, 4), &c);
	return c;
}

static bool env_is_blank(uint32_t c)
{
	return c == ' ' || c == '\t' || c == '\v' || c == '\f' || c == '\r' ||
	       c == 0x85 || c == 0xA0;
}

static bool env_is_white(uint32_t c)
{
	return env_is_blank(c) || c == '\n' || c == 0x1680 ||
	       (c >= 0x2000 && c <= 0x200A) || c == 0x2028 || c == 0x2029 ||
	       c == 0x202F || c == 0x205F || c == 0x3000;
}

/* Letters of any script; beyond ASCII the blocks of signs are left out, not each sign. */
static bool env_is_name_char(uint32_t c)
{
	if (c < 0x80)
		return isalnum((int)c) || (c && strchr("_.-[]", (int)c));
	return c != UTF8_BAD && c >= 0xC0 && c != 0xD7 && c != 0xF7 && c != 0xFEFF &&
	       !(c >= 0x2000 && c <= 0x2BFF) && !(c >= 0x3000 && c <= 0x3004);
}

static const char *env_skip_blanks(const char *p)
{
	size_t n;

	while (env_is_blank(env_char(p, &n)))
		p += n;
	return p;
}

static size_t env_trimmed(const char *text, size_t len)
{
	size_t end = 0, n;

	for (size_t i = 0; i < len; i += n)
		if (!env_is_white(env_char(text + i, &n)))
			end = i + n;
	return end < len ? end : len;
}

bool env_is_padded(const char *name)
{
	size_t len = strlen(name), n;

	return env_is_white(env_char(name, &n)) || env_trimmed(name, len) < len;
}

enum {
	DOTENV_MAX = 1024 * 1024,
	WARNINGS_MAX = DIAGS_SHOWN, /* of one file; more would not be shown */
};

struct dotenv {
	const struct dotenv_file *file;
	const char *p; /* next character */
	size_t line;
	struct pair_list *out;
	struct name_index names; /* of `out` */
	size_t warnings;
	struct err *e;
};

#define FAIL(d, line, ...) dotenv_fail((d), (line), xasprintf(__VA_ARGS__))

static int dotenv_fail(struct dotenv *d, size_t line, char *take_message)
{
	(void)err_set(d->e, CODE_ENV_FILE, "%s:%zu: %s", d->file->path, line,
		      take_message);
	free(take_message);
	return -1;
}

/* ---- variables ---- */

static const char *dotenv_find_outside(const struct dotenv *d, const char *name)
{
	return d->file->outside ? d->file->outside(d->file->arg, name) : NULL;
}

static const char *dotenv_find_variable(void *arg, const char *name)
{
	const struct dotenv *d = arg;
	const char *value = dotenv_find_outside(d, name);

	if (!value)
		value = name_index_value(&d->names, d->out, name);
	if (!value && d->file->earlier)
		value = d->file->earlier(d->file->arg, name);
	return value;
}

/* Takes both texts. */
static int dotenv_set(struct dotenv *d, size_t line, char *name, char *value)
{
	ptrdiff_t at = name_index_find(&d->names, name);

	if (!utf8_is_valid(value, strlen(value))) {
		(void)err_set(
			d->e, CODE_NO_TEXT,
			"%s:%zu: the value of '%s' is not UTF-8 text: save the file as UTF-8",
			d->file->path, line, name);
		free(name);
		free(value);
		return -1;
	}
	if (at >= 0) {
		free(d->out->items[at].value);
		d->out->items[at].value = value;
		free(name);
		return 0;
	}
	*GROW(d->out->items, d->out->len) = (struct text_pair){name, value};
	name_index_add(&d->names, name, d->out->len - 1);
	return 0;
}

/* Takes the name. */
static int dotenv_inherit(struct dotenv *d, char *name)
{
	const char *value = dotenv_find_outside(d, name);

	if (value)
		return dotenv_set(d, d->line, name, xstrdup(value));
	free(name);
	return 0;
}

static void dotenv_warn(struct dotenv *d, size_t line, const struct diags *found)
{
	for (size_t i = 0; i < found->len && d->warnings < WARNINGS_MAX;
	     i++, d->warnings++)
		diags_report(d->file->diags, found->list[i].code, d->file->at,
			     "%s:%zu: %s", d->file->path, line, found->list[i].message);
}

/* Replaces the variables in `text`. */
static int dotenv_expand(struct dotenv *d, size_t line, struct strbuf *text)
{
	struct diags found = DIAGS_INIT;
	struct strbuf out = STRBUF_INIT;
	int rc;

	if (!strchr(strbuf_text(text), '$'))
		return 0;
	rc = yaml_interpolate_text(strbuf_text(text), dotenv_find_variable, d, NULL, &out,
				   &found);
	if (rc < 0)
		(void)FAIL(d, line, "%s",
			   found.len > 0 ? found.list[found.len - 1].message
					 : "bad variable");
	else
		dotenv_warn(d, line, &found);
	strbuf_release(text);
	*text = out;
	diags_release(&found);
	return rc;
}

/* ---- values ---- */

/* Behind "\0": up to three digits that are octal; else they stay, without the 0, as Compose leaves them. */
static int add_octal(struct dotenv *d, const char **p, struct strbuf *out)
{
	size_t n = 0;
	unsigned value = 0;
	bool ok = true;

	for (; n < 3 && isdigit((unsigned char)(*p)[n]); n++) {
		value = value * 8 + (unsigned)((*p)[n] - '0');
		ok = ok && (*p)[n] < '8';
	}
	if (n == 3 && ok && value == 0)
		return FAIL(d, d->line,
			    "'\\0000' is a NUL character, which no variable can hold");
	if (n == 3 && ok && value < 0x80) {
		strbuf_addch(out, (char)value);
	} else if (n == 3 && ok && value <= 0xFF) {
		strbuf_addch(out, (char)(0xC0U | value >> 6));
		strbuf_addch(out, (char)(0x80U | (value & 0x3FU)));
	} else {
		strbuf_addch(out, '\\');
		strbuf_add(out, *p, n);
	}
	*p += n;
	return 0;
}

/* What a double quoted text means; a '\' before any other character stays. */
static int dotenv_unescape(struct dotenv *d, struct strbuf *text)
{
	static const char names[] = "abfnrtv\"\\", values[] = "\a\b\f\n\r\t\v\"\\";
	struct strbuf out = STRBUF_INIT;
	int rc = 0;

	for (const char *p = strbuf_text(text); *p && rc == 0;) {
		const char *known = *p == '\\' && p[1] ? strchr(names, p[1]) : NULL;

		if (known) {
			strbuf_addch(&out, values[known - names]);
			p += 2;
		} else if (*p == '\\' && p[1] == '$') {
			strbuf_addstr(&out, "$$"); /* for dotenv_expand() */
			p += 2;
		} else if (*p == '\\' && p[1] == '0') {
			p += 2;
			rc = add_octal(d, &p, &out);
		} else {
			strbuf_addch(&out, *p++);
		}
	}
	strbuf_release(text);
	*text = out;
	return rc;
}

/* From the quote at d->p to behind the one that closes it; of escapes, only that of the quote is undone. */
static int dotenv_read_quoted(struct dotenv *d, struct strbuf *out)
{
	size_t begin = d->line;
	char quote = *d->p++;

	for (; *d->p && *d->p != quote; d->p++) {
		if (*d->p == '\\' && d->p[1] == quote)
			d->p++;
		else if (*d->p == '\\' && d->p[1])
			strbuf_addch(out, *d->p++);
		if (*d->p == '\n')
			d->line++;
		strbuf_addch(out, *d->p);
	}
	if (!*d->p)
		return FAIL(d, begin, "a quote that does not end");
	d->p++;
	return 0;
}

static void dotenv_read_unquoted(struct dotenv *d, struct strbuf *out)
{
	size_t len = strcspn(d->p, "\n");
	const char *comment = memmem(d->p, len, " #", 2);

	strbuf_add(out, d->p,
		   env_trimmed(d->p, comment ? (size_t)(comment - d->p) : len));
	d->p += len;
}

static int dotenv_read_value(struct dotenv *d, struct strbuf *out)
{
	size_t line = d->line;
	char quote = *d->p;

	if (quote != '\'' && quote != '"') {
		dotenv_read_unquoted(d, out);
		return dotenv_expand(d, line, out);
	}
	if (dotenv_read_quoted(d, out) < 0)
		return -1;
	if (quote == '\'')
		return 0;
	return dotenv_unescape(d, out) < 0 ? -1 : dotenv_expand(d, line, out);
}

/* ---- lines ---- */

/* Is all of it one word? If not, that is reported. */
static bool dotenv_check_name(struct dotenv *d, const char *name)
{
	const char *p = name;
	size_t n = 0;
	uint32_t c = 0;

	for (; *p; p += n) {
		c = env_char(p, &n);
		if (!env_is_name_char(c))
			break;
	}
	if (!*name)
		(void)FAIL(d, d->line, "not a line 'NAME=value': the name is missing");
	else if (*p && env_is_blank(c))
		(void)FAIL(d, d->line,
			   "not a line 'NAME=value': '%s' is more than one word", name);
	else if (*p)
		(void)FAIL(d, d->line, "not a line 'NAME=value': no name has a '%.*s'",
			   (int)n, p);
	return *name && !*p;
}

/* Up to '=', ':' or the line's end; NULL: it is no name. */
static char *dotenv_read_name(struct dotenv *d)
{
	size_t len = strcspn(d->p, "=:\n");
	char *name = xstrndup(d->p, env_trimmed(d->p, len));

	d->p += len;
	if (dotenv_check_name(d, name))
		return name;
	free(name);
	return NULL;
}

static int dotenv_read_line(struct dotenv *d)
{
	struct strbuf value = STRBUF_INIT;
	size_t line = d->line;
	char *name;

	if (strncmp(d->p, "export", 6) == 0 && d->p[6] && strchr(" \t\f\r\n", d->p[6]))
		d->p = env_skip_blanks(d->p + 6);
	if (*d->p == '\n' || !*d->p)
		return 0;
	name = dotenv_read_name(d);
	if (!name)
		return -1;
	if (*d->p != '=' && *d->p != ':')
		return dotenv_inherit(d, name);
	d->p = env_skip_blanks(d->p + 1);
	if (dotenv_read_value(d, &value) == 0)
		return dotenv_set(d, line, name, strbuf_detach(&value));
	free(name);
	strbuf_release(&value);
	return -1;
}

static int dotenv_read_raw_line(struct dotenv *d)
{
	size_t len = strcspn(d->p, "\n"), n;
	const char *begin = d->p, *equals = memchr(begin, '=', len);
	char *name;

	d->p += len;
	if (len > 0 && begin[len - 1] == '\r')
		len--;
	n = equals ? (size_t)(equals - begin) : len;
	if (n == 0 || memchr(begin, ' ', n) || memchr(begin, '\t', n))
		return FAIL(d, d->line, "not a line 'NAME=value' (format: raw)");
	name = xstrndup(begin, n);
	return equals ? dotenv_set(d, d->line, name, xstrndup(equals + 1, len - n - 1))
		      : dotenv_inherit(d, name);
}

static int dotenv_read_lines(struct dotenv *d)
{
	size_t n;

	while (*d->p) {
		if (env_is_white(env_char(d->p, &n))) {
			d->line += *d->p == '\n';
			d->p += n;
		} else if (*d->p == '#') {
			d->p += strcspn(d->p, "\n");
		} else if ((d->file->is_raw ? dotenv_read_raw_line(d)
					    : dotenv_read_line(d)) < 0) {
			return -1;
		}
	}
	return 0;
}

/* One line to Compose, so a comment at the top would hide the rest. */
static bool has_mac_line_ends(const char *text)
{
	const char *cr = strchr(text, '\r');

	return cr && !strchr(text, '\n') && cr[strspn(cr, "\r\t ")];
}

int dotenv_read_text(const struct dotenv_file *file, const char *text,
		     struct pair_list *out, struct err *e)
{
	struct dotenv d = {.file = file, .p = text, .line = 1, .out = out, .e = e};
	int rc;

	if (has_mac_line_ends(text))
		return err_set(e, CODE_ENV_FILE,
			       "%s: its lines end in CR alone: save it with LF or CRLF",
			       file->path);
	d.p += utf8_mark_length(d.p, strlen(d.p));
	name_index_add_pairs(&d.names, out);
	rc = dotenv_read_lines(&d);
	name_index_release(&d.names);
	return rc;
}

void dotenv_read(const struct dotenv_file *file, struct pair_list *out)
{
	SCOPED(strbuf_release) struct strbuf text = STRBUF_INIT;
	struct err e = {0};
	int rc;

	/* A folder can be called .env: Python's environments have this name. */
	if (file->may_lack && !path_is_file(file->path))
		return;
	rc = file_read(file->path, DOTENV_MAX, &text, &e);
	if (rc == 0 && strlen(strbuf_text(&text)) != text.len)
		rc = err_set(&e, CODE_NO_TEXT,
			     "%s: the file is not UTF-8 text: save it as UTF-8",
			     file->path);
	if (rc < 0 || dotenv_read_text(file, strbuf_text(&text), out, &e) < 0)
		diags_report(file->diags, e.code, file->at, "%s", e.msg);
}
