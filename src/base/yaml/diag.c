#include "base/yaml/diag.h"

#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/utf8.h"
#include "base/yaml/tree.h"

/* ---- the line of a place, with a caret ---- */

enum {
	TAB_STOP = 8,
	WIDTH = 100,   /* terminal columns of the source line that are shown */
	BEFORE = 30,   /* of these, before the caret when the line is cut */
	NEAR = 400,    /* characters on each side of the caret that are looked at */
	MASKED = 4096, /* and that are searched for secrets */
};

struct excerpt_line {
	const char *text;
	size_t len;
	size_t first, last;       /* the range in characters, from 0; last is exclusive */
	size_t caret, tail;       /* the range in terminal columns */
	size_t from_col, to_col;  /* the terminal columns that are shown */
	bool cut_front, cut_back; /* an ellipsis is due */
};

/* Finds the range. Of a line that may be a megabyte long only the neighbourhood is kept. */
static struct excerpt_line excerpt_find_line(const struct ypos *at, const char *line,
					     size_t len)
{
	struct excerpt_line l = {.first = at->col - 1, .last = at->col - 1 + at->len};
	size_t skip = l.first > NEAR ? l.first - NEAR : 0, bytes;

	l.text = line;
	l.len = len;
	bytes = utf8_skip(l.text, l.len, skip);
	l.text += bytes;
	l.len -= bytes;
	l.first -= skip;
	l.last -= skip;
	bytes = utf8_skip(l.text, l.len, l.first + NEAR);
	l.cut_front = skip > 0;
	l.cut_back = bytes < l.len;
	l.len = bytes;
	return l;
}

static size_t width_at(const struct excerpt_line *l, size_t i, size_t col,
		       size_t *out_bytes, uint32_t *out_char)
{
	*out_bytes = utf8_decode(l->text + i, l->len - i, out_char);
	if (*out_char == '\t')
		return TAB_STOP - col % TAB_STOP;
	return utf8_is_harmful(*out_char) ? 1 : utf8_width(*out_char);
}

/* Finds the terminal columns of the range; returns those of the whole line. */
static size_t excerpt_measure_line(struct excerpt_line *l)
{
	size_t col = 0, n = 0, bytes;
	uint32_t c;

	for (size_t i = 0; i < l->len; i += bytes, n++) {
		if (n == l->first)
			l->caret = col;
		if (n == l->last)
			l->tail = col;
		col += width_at(l, i, col, &bytes, &c);
	}
	if (n <= l->first)
		l->caret = col; /* just behind the line: something is missing there */
	if (n <= l->last)
		l->tail = col;
	return col;
}

static void choose_window(struct excerpt_line *l)
{
	size_t all = excerpt_measure_line(l);

	l->to_col = all;
	if (all <= WIDTH)
		return;
	l->from_col = l->caret > BEFORE ? l->caret - BEFORE : 0;
	if (l->from_col + WIDTH >= all)
		l->from_col = all - WIDTH;
	l->to_col = l->from_col + WIDTH;
	l->cut_front |= l->from_col > 0;
	l->cut_back |= l->to_col < all;
}

static void add_shown(struct strbuf *out, const struct excerpt_line *l, size_t i,
		      size_t bytes, uint32_t c, size_t width)
{
	if (c == '\t')
		strbuf_addf(out, "%*s", (int)width, "");
	else if (utf8_is_harmful(c))
		strbuf_addstr(out,
			      "\xEF\xBF\xBD"); /* U+FFFD, the replacement character */
	else
		strbuf_add(out, l->text + i, bytes);
}

/* A character that straddles an edge of the window is left to the ellipsis. Returns how many
 * columns the window's first whole character stands from its edge. */
static size_t excerpt_append_text(struct strbuf *out, const struct excerpt_line *l)
{
	size_t col = 0, bytes, skew = 0, len_before = out->len;
	uint32_t c;

	for (size_t i = 0; i < l->len; i += bytes) {
		size_t width = width_at(l, i, col, &bytes, &c);

		if (col >= l->from_col && col + width <= l->to_col) {
			if (out->len == len_before)
				skew = col - l->from_col;
			add_shown(out, l, i, bytes, c, width);
		}
		col += width;
	}
	return skew;
}

static void add_carets(struct strbuf *out, const struct excerpt_line *l, size_t indent)
{
	size_t tail = l->tail < l->to_col ? l->tail : l->to_col;

	strbuf_addf(out, "%*s^", (int)indent, "");
	for (size_t col = l->caret + 1; col < tail; col++)
		strbuf_addch(out, '~');
}

static void trim(struct strbuf *out)
{
	while (out->len && out->buf[out->len - 1] == ' ')
		out->buf[--out->len] = '\0';
}

/* Appends the line without its secrets, as far as it can be shown. It may have NUL bytes. */
static void excerpt_mask_line(struct strbuf *out, const struct ypos *at)
{
	size_t len;
	const char *line = source_line(at->source, at->line, &len);
	size_t from = utf8_skip(line, len, at->col > MASKED ? at->col - MASKED : 0);
	size_t n = strnlen(line + from,
			   utf8_skip(line + from, len - from, MASKED + MASKED));
	char *near = xstrndup(line + from, n), *masked = secret_mask_columns(near);

	if (at->source->is_unparsed) {
		free(near);
		near = masked;
		masked = secret_mask_unparsed(near);
	}
	strbuf_add(out, line, from);
	strbuf_addstr(out, masked);
	strbuf_add(out, line + from + n, len - from - n);
	free(masked);
	free(near);
}

static void excerpt_add(struct strbuf *out, const struct ypos *at)
{
	struct strbuf line = STRBUF_INIT;
	struct excerpt_line l;
	size_t skew;

	if (!at || !at->source || at->line == 0 || at->line > at->source->n_lines)
		return;
	excerpt_mask_line(&line, at);
	l = excerpt_find_line(at, strbuf_text(&line), line.len);
	choose_window(&l);
	strbuf_addf(out, "%5zu | %s", at->line, l.cut_front ? "…" : "");
	skew = excerpt_append_text(out, &l);
	strbuf_addstr(out, l.cut_back ? "…" : "");
	trim(out);
	strbuf_addstr(out, "\n      | ");
	add_carets(out, &l, l.caret - l.from_col - skew + (l.cut_front ? 1 : 0));
	strbuf_addch(out, '\n');
	strbuf_release(&line);
}

/* ---- diagnostics ---- */

enum {
	KEPT = 1000,         /* enough to find the first DIAGS_SHOWN by position */
	MESSAGE_CHARS = 900, /* a 64 KiB value need not be repeated in full */
	MESSAGE_BYTES = 16 * 1024,
};

static const char *const kind_names[] = {
	[DIAG_ERROR] = "error", [DIAG_WARNING] = "warning", [DIAG_NOTE] = "note"};

void diags_release(struct diags *d)
{
	if (!d)
		return;
	for (size_t i = 0; i < d->len; i++) {
		free(d->list[i].path);
		free(d->list[i].message);
		free(d->list[i].excerpt);
		free(d->list[i].subject);
	}
	free(d->list);
	*d = (struct diags)DIAGS_INIT;
}

PRINTF_LIKE(1, 0) static char *render_message(const char *fmt, va_list ap)
{
	struct strbuf raw = STRBUF_INIT, shown = STRBUF_INIT;
	char *masked;

	strbuf_vaddf(&raw, fmt, ap);
	if (raw.len > MESSAGE_BYTES)
		raw.buf[MESSAGE_BYTES] = '\0';
	masked = secret_mask(strbuf_text(&raw));
	utf8_drop_cut_letters(masked);
	utf8_add_escaped(&shown, masked, MESSAGE_CHARS);
	free(masked);
	strbuf_release(&raw);
	return strbuf_detach(&shown);
}

static bool diag_paths_match(const char *a, const char *b)
{
	return a == b || (a && b && strcmp(a, b) == 0);
}

static bool diags_has_duplicate(const struct diags *d, const struct diag *new)
{
	for (size_t i = 0; i < d->len; i++) {
		const struct diag *old = &d->list[i];

		if (old->kind == new->kind && old->line == new->line &&
		    old->col == new->col &&diag_paths_match(old->path, new->path) &&
		    strcmp(old->message, new->message) == 0)
			return true;
	}
	return false;
}

/* The number of a file: that of its first diagnostic, or the next one. */
static size_t file_number(const struct diags *d, const char *path)
{
	size_t next = 0;

	for (size_t i = 0; i < d->len; i++) {
		if (diag_paths_match(d->list[i].path, path))
			return d->list[i].file;
		if (d->list[i].file >= next)
			next = d->list[i].file + 1;
	}
	return next;
}

/* Decides on a new diagnostic; keeps the order "head, its notes" in `head`. */
static bool diags_should_keep(struct diags *d, const struct diag *new)
{
	if (new->kind == DIAG_NOTE)
		return !d->skip_notes;
	d->skip_notes = diags_has_duplicate(d, new);
	if (d->skip_notes)
		return false;
	d->count[new->kind]++;
	d->skip_notes = d->len >= KEPT;
	return !d->skip_notes;
}

/* What a code is: what an err brought is an error, whatever sort of one. */
static enum diag_kind diag_kind_of_code(enum code code)
{
	return code == CODE_NONE                               ? DIAG_NOTE
	       : code_find((int)code)->kind == CODE_IS_WARNING ? DIAG_WARNING
							       : DIAG_ERROR;
}

PRINTF_LIKE(4, 0)
static void diags_append(struct diags *d, enum code code, const struct ypos *at,
			 const char *fmt, va_list ap)
{
	const struct source *source = at ? at->source : NULL;
	enum diag_kind kind = diag_kind_of_code(code);
	struct strbuf excerpt = STRBUF_INIT;
	struct diag new = {
		.kind = kind, .code = code, .path = source ? source->path : NULL};
	size_t n;

	if (!d)
		return;
	n = d->len;
	new.line = source ? at->line : 0;
	new.col = new.line ? at->col : 0;
	new.message = render_message(fmt, ap);
	if (!diags_should_keep(d, &new)) {
		free(new.message);
		return;
	}
	new.file = file_number(d, new.path);
	new.head = kind == DIAG_NOTE &&n > 0 ? d->list[n - 1].head : n;
	new.path = xstrdup_or_null(new.path);
	excerpt_add(&excerpt, at);
	new.excerpt = strbuf_detach(&excerpt);
	*GROW(d->list, d->len) = new;
}

void diags_add_all(struct diags *to, const struct diags *from,
		   const struct pair_list *without)
{
	size_t listed[DIAG_NOTE + 1] = {0};

	for (size_t i = 0; to && i < from->len; i++) {
		struct diag new = from->list[i];
		const char *subject = from->list[new.head].subject;
		bool is_head = new.head == i;

		listed[new.kind]++;
		to->skip_notes &= !is_head;
		if ((without && subject && pair_list_get(without, subject)) ||
		    !diags_should_keep(to, &new))
			continue;
		new.file = file_number(to, new.path);
		new.head = is_head || to->len == 0 ? to->len : to->list[to->len - 1].head;
		new.path = xstrdup_or_null(new.path);
		new.message = xstrdup(new.message);
		new.excerpt = xstrdup(new.excerpt);
		new.subject = xstrdup_or_null(new.subject);
		*GROW(to->list, to->len) = new;
	}
	for (size_t kind = 0; to && kind < DIAG_NOTE; kind++)
		to->count[kind] += from->count[kind] - listed[kind];
}

void diags_report_at(struct diags *d, enum code code, const struct ypos *at,
		     const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	diags_append(d, code, at, fmt, ap);
	va_end(ap);
}

void diags_report(struct diags *d, enum code code, const struct ynode *at,
		  const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	diags_append(d, code, at ? &at->pos : NULL, fmt, ap);
	va_end(ap);
}

void diags_note(struct diags *d, const struct ynode *at, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	diags_append(d, CODE_NONE, at ? &at->pos : NULL, fmt, ap);
	va_end(ap);
}

void diags_remark(struct diags *d, const struct ypos *at, const char *fmt, ...)
{
	va_list ap;
	size_t n;

	if (!d)
		return;
	n = d->len;
	d->skip_notes = d->len >= KEPT;
	va_start(ap, fmt);
	diags_append(d, CODE_NONE, at, fmt, ap);
	va_end(ap);
	if (d->len > n)
		d->list[n].head = n;
}

size_t diags_count_errors(const struct diags *d)
{
	return d->count[DIAG_ERROR];
}

size_t diags_count_warnings(const struct diags *d)
{
	return d->count[DIAG_WARNING];
}

static int compare_sizes(size_t a, size_t b)
{
	return a < b ? -1 : a > b;
}

struct ordered {
	const struct diag *head, *own; /* both of one list */
};

/* By file and place of the heads; a note follows its head, in the order they were added. */
static int diag_compare_position(const void *left, const void *right)
{
	const struct ordered *l = left, *r = right;
	const struct diag *a = l->head, *b = r->head;
	int by = compare_sizes(a->file, b->file);

	if (by == 0)
		by = compare_sizes(a->line, b->line);
	if (by == 0)
		by = compare_sizes(a->col, b->col);
	if (by == 0)
		by = a < b ? -1 : a > b;
	if (by == 0)
		by = l->own < r->own ? -1 : l->own > r->own;
	return by;
}

static void add_place(struct strbuf *out, const struct diag *g)
{
	if (!g->path)
		return;
	utf8_add_escaped(out, g->path, MESSAGE_CHARS);
	if (g->line)
		strbuf_addf(out, ":%zu:%zu", g->line, g->col);
	strbuf_addstr(out, ": ");
}

static void add_rest(enum diag_kind kind, size_t more, struct strbuf *out)
{
	if (more)
		strbuf_addf(out, "and %zu more %s%s\n", more, kind_names[kind],
			    more == 1 ? "" : "s");
}

const char *diag_kind_name(enum diag_kind k)
{
	return kind_names[k];
}

size_t *diags_order(const struct diags *d)
{
	struct ordered *sorted = xcalloc(d->len, sizeof(*sorted));
	size_t *order = xcalloc(d->len, sizeof(*order));

	for (size_t i = 0; i < d->len; i++)
		sorted[i] = (struct ordered){&d->list[d->list[i].head], &d->list[i]};
	qsort(sorted, d->len, sizeof(*sorted), diag_compare_position);
	for (size_t i = 0; i < d->len; i++)
		order[i] = (size_t)(sorted[i].own - d->list);
	free(sorted);
	return order;
}

void diags_find_subjects(struct diags *d, diag_subject_fn *fn, void *arg)
{
	for (size_t i = 0; i < d->len; i++) {
		struct diag *g = &d->list[i];

		if (g->kind != DIAG_NOTE && g->path && g->line && !g->subject)
			g->subject = fn(arg, g->path, g->line);
	}
}

/* Behind a number or a quoted word, by which messages of one kind differ. */
static const char *skip_value(const char *p)
{
	const char *end = *p == '\'' ? strchr(p + 1, '\'') : NULL;

	if (end)
		return end + 1;
	return p + strspn(p, "0123456789");
}

static bool is_alike(const char *a, const char *b)
{
	while (*a && *b) {
		const char *next_a = skip_value(a), *next_b = skip_value(b);

		if ((next_a == a) != (next_b == b) || (next_a == a && *a != *b))
			return false;
		a = next_a + (next_a == a);
		b = next_b + (next_b == b);
	}
	return *a == *b;
}

/* Equal warnings about several subjects, in the order in which all are shown. */
struct diag_group {
	size_t len;
	bool is_begun; /* by one before */
	struct strbuf subjects;
};

static void add_subject(struct diag_group *g, const struct diag *list,
			const size_t *order, size_t at)
{
	const char *subject = list[order[at]].subject;

	for (size_t i = 0; i < at; i++)
		if (list[order[i]].subject &&
		    strcmp(list[order[i]].subject, subject) == 0 &&
		    list[order[i]].code == list[order[at]].code &&
		    is_alike(list[order[i]].message, list[order[at]].message))
			return;
	strbuf_addf(&g->subjects, "%s%s", g->subjects.len ? ", " : "", subject);
}

static struct diag_group find_group(const struct diags *d, const size_t *order, size_t at)
{
	const struct diag *own = &d->list[order[at]];
	struct diag_group g = {.subjects = STRBUF_INIT};

	for (size_t i = 0;
	     i < d->len && own->subject && own->kind == DIAG_WARNING && !g.is_begun;
	     i++) {
		const struct diag *other = &d->list[order[i]];

		if (!other->subject || other->code != own->code ||
		    !is_alike(other->message, own->message))
			continue;
		g.is_begun = i < at;
		g.len++;
		add_subject(&g, d->list, order, i);
	}
	return g;
}

static void add_diag(const struct diag *g, const struct diag_group *group,
		     struct strbuf *out)
{
	add_place(out, g);
	strbuf_addf(out, "%s: %s", kind_names[g->kind], g->message);
	if (group->len > 1)
		strbuf_addf(out, " (%zu like this, in %s)", group->len,
			    strbuf_text(&group->subjects));
	if (g->code != CODE_NONE)
		strbuf_addf(out, " [%s]", code_text(g->code));
	strbuf_addf(out, "\n%s", group->len > 1 ? "" : g->excerpt);
}

static void diags_format(const struct diags *d, bool with_ports, struct strbuf *out)
{
	size_t *order = diags_order(d);
	size_t shown[DIAG_NOTE + 1] = {0}, kept[DIAG_NOTE + 1] = {0};
	bool hidden = false; /* the head at hand is not shown, and so are not its notes */

	for (size_t i = 0; i < d->len; i++) {
		const struct diag *g = &d->list[order[i]];
		struct diag_group group = find_group(d, order, i);

		kept[g->kind]++;
		if (g->kind != DIAG_NOTE)
			hidden = group.is_begun ||
				 (g->code == CODE_COMPOSE_PUBLISHED && !with_ports) ||
				 ++shown[g->kind] > DIAGS_SHOWN;
		if (!hidden)
			add_diag(g, &group, out);
		strbuf_release(&group.subjects);
	}
	for (int kind = DIAG_ERROR; kind <= DIAG_WARNING; kind++)
		add_rest((enum diag_kind)kind,
			 d->count[kind] - kept[kind] +
				 (shown[kind] > DIAGS_SHOWN ? shown[kind] - DIAGS_SHOWN
							    : 0),
			 out);
	free(order);
}

void diags_text(const struct diags *d, struct strbuf *out)
{
	diags_format(d, true, out);
}

void (*diags_on_print)(const struct diags *d);

void diags_print(const struct diags *d)
{
	struct strbuf text = STRBUF_INIT;

	diags_format(d, log_shows(LOG_INFO), &text);
	(void)fputs(strbuf_text(&text), stderr);
	strbuf_release(&text);
	if (diags_on_print)
		diags_on_print(d);
}
