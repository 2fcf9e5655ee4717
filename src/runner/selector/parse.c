/*
 * parse.c - the grammar of selectors. select_nodes.c resolves them to nodes.
 *
 * A selector is a list of terms, separated by commas. A term is an operand, such as "leader of
 * payments/0", and any number of "except OPERAND".
 */
#include "runner/selector/selector.h"

#include "base/mem.h"
#include "base/str.h"

#include <ctype.h>

enum { MAX_DEPTH = 6 }; /* of selectors within selectors */

/* A word of the text. len 0: the end of the term. */
struct selector_token {
	const char *text;
	size_t len;
};

struct selector_parser {
	const char *text;
	const char *end; /* end of the current term */
	const char *at;
	int depth; /* number of operands around the current one */
	struct selector_place *place;
	struct err *err;
};

static int parse_operand(struct selector_parser *p, struct selector_term *t,
			 bool in_random);

static void term_release(struct selector_term *t)
{
	if (t->of)
		term_release(t->of);
	for (size_t i = 0; i < t->n_except; i++)
		term_release(&t->except[i]);
	free(t->of);
	free(t->except);
	free(t->name);
}

void selector_release(struct selector *s)
{
	for (size_t i = 0; i < s->len; i++)
		term_release(&s->terms[i]);
	free(s->terms);
	*s = (struct selector){0};
}

static PRINTF_LIKE(3, 4) int selector_fail(struct selector_parser *p,
					   struct selector_token w, const char *fmt, ...)
{
	struct strbuf text = STRBUF_INIT;
	va_list ap;

	va_start(ap, fmt);
	strbuf_vaddf(&text, fmt, ap);
	va_end(ap);
	*p->place = (struct selector_place){(size_t)(w.text - p->text), w.len};
	err_set(p->err, CODE_SELECTOR_FORM, "%s", strbuf_text(&text));
	strbuf_release(&text);
	return -1;
}

static struct selector_token selector_next(struct selector_parser *p)
{
	const char *start;

	while (p->at < p->end && isspace((unsigned char)*p->at))
		p->at++;
	start = p->at;
	while (p->at < p->end && !isspace((unsigned char)*p->at))
		p->at++;
	return (struct selector_token){start, (size_t)(p->at - start)};
}

static struct selector_token selector_peek(struct selector_parser *p)
{
	const char *at = p->at;
	struct selector_token w = selector_next(p);

	p->at = at;
	return w;
}

static bool selector_token_is(struct selector_token w, const char *text)
{
	return w.len == strlen(text) && memcmp(w.text, text, w.len) == 0;
}

static const struct selector_row *selector_find_row(struct selector_token w)
{
	for (const struct selector_row *row = selector_rows; row->name; row++)
		if (selector_token_is(w, row->name))
			return row;
	return NULL;
}

/* Digits only. */
static bool selector_token_number(struct selector_token w, int32_t *out)
{
	int64_t n = 0;

	for (size_t i = 0; i < w.len; i++) {
		if (!isdigit((unsigned char)w.text[i]))
			return false;
		n = n * 10 + (w.text[i] - '0');
		if (n > INT32_MAX)
			return false;
	}
	*out = (int32_t)n;
	return w.len > 0;
}

/* Reads "except SELECTOR", any number of times. */
static int parse_excepts(struct selector_parser *p, struct selector_term *t)
{
	while (selector_token_is(selector_peek(p), "except")) {
		(void)selector_next(p); /* the "except" */
		if (parse_operand(p, GROW(t->except, t->n_except), false) < 0)
			return -1;
	}
	return 0;
}

static int parse_term(struct selector_parser *p, struct selector_term *t, bool in_random)
{
	if (parse_operand(p, t, in_random) < 0 || parse_excepts(p, t) < 0)
		return -1;
	t->length = (size_t)(p->at - p->text) - t->offset;
	return 0;
}

/* ---- what must follow each word ---- */

/* Reads the "of" that must follow the word. */
static int parse_of(struct selector_parser *p, const struct selector_row *row)
{
	struct selector_token of = selector_next(p);

	return selector_token_is(of, "of")
		       ? 0
		       : selector_fail(p, of, "'%s' must be written as '%s'", row->name,
				       row->usage);
}

#define A_TOPIC "a topic such as payments"

/* Reads the name of a topic, group, host, rack or label, which must follow `after`. */
static int parse_name(struct selector_parser *p, struct selector_term *t,
		      const char *after, const char *expected)
{
	struct selector_token w = selector_next(p);

	if (!w.len || (strcmp(expected, A_TOPIC) == 0 && memchr(w.text, '/', w.len)))
		return selector_fail(p, w, "'%s' must be followed by %s", after,
				     expected);
	t->name = xstrndup(w.text, w.len);
	return 0;
}

static int parse_name_of(struct selector_parser *p, const struct selector_row *row,
			 struct selector_term *t, const char *expected)
{
	char *after = xasprintf("%s of", row->name);
	int rc = parse_of(p, row) < 0 ? -1 : parse_name(p, t, after, expected);

	free(after);
	return rc;
}

/* Reads the word if it comes next. */
static bool parse_word(struct selector_parser *p, const char *word)
{
	return selector_token_is(selector_peek(p), word) && selector_next(p).len;
}

static int parse_group(struct selector_parser *p, const struct selector_row *row,
		       struct selector_term *t)
{
	if (parse_name_of(p, row, t, "a consumer group") < 0)
		return -1;
	if (strcmp(t->name, "busiest") == 0 && parse_word(p, "group"))
		t->kind = SELECT_BUSIEST_COORDINATOR;
	else if (strcmp(t->name, "any") == 0 && parse_word(p, "transaction"))
		t->kind = SELECT_ANY_TRANSACTION;
	else
		return 0;
	free(t->name);
	t->name = NULL;
	return 0;
}

/* Reads what follows "leader of most". */
static int parse_most(struct selector_parser *p, struct selector_term *t)
{
	struct selector_token w = selector_next(p);

	if (!selector_token_is(w, "partitions"))
		return selector_fail(p, w,
				     "'leader of most' must be followed by 'partitions'");
	t->kind = SELECT_LEADER_OF_MOST;
	if (!selector_token_is(selector_peek(p), "of"))
		return 0;
	(void)selector_next(p); /* the "of" */
	return parse_name(p, t, "leader of most partitions of", A_TOPIC);
}

static int parse_partition(struct selector_parser *p, const struct selector_row *row,
			   struct selector_term *t)
{
	struct selector_token what;
	char *text;
	bool is_valid;

	if (parse_of(p, row) < 0)
		return -1;
	what = selector_next(p);
	if (row->kind == SELECT_LEADER && selector_token_is(what, "most"))
		return parse_most(p, t);
	if (row->kind == SELECT_LEADER && selector_token_is(what, "busiest") &&
	    parse_word(p, "partition")) {
		t->kind = SELECT_BUSIEST_LEADER;
		return 0;
	}
	text = xstrndup(what.text, what.len);
	is_valid = partition_from_text(text, &t->name, &t->number);
	free(text);
	return is_valid
		       ? 0
		       : selector_fail(
				 p, what,
				 "'%s of' must be followed by a topic and a partition such as payments/0",
				 row->name);
}

/* "random 2 except controller": selects from all running nodes, as without "except". */
static int parse_random_of_all(struct selector_parser *p, struct selector_term *t)
{
	t->of = xcalloc(1, sizeof(*t->of));
	t->of->kind = SELECT_ALL;
	t->of->offset = t->offset;
	t->of->length = t->length;
	return parse_excepts(p, t->of);
}

static int parse_random(struct selector_parser *p, struct selector_term *t,
			bool in_random, struct selector_token self)
{
	struct selector_token n = selector_next(p), of;

	if (in_random)
		return selector_fail(p, self, "'random' cannot select from 'random'");
	if (!selector_token_number(n, &t->number) || t->number < 1)
		return selector_fail(
			p, n,
			"'random' must be followed by the number of nodes: random 1");
	of = selector_peek(p);
	if (!of.len)
		return 0;
	if (selector_token_is(of, "except"))
		return parse_random_of_all(p, t);
	if (!selector_token_is(of, "of"))
		return selector_fail(p, of,
				     "'random %d' may be followed by 'of', not by '%.*s'",
				     t->number, (int)of.len, of.text);
	(void)selector_next(p); /* the "of" */
	t->of = xcalloc(1, sizeof(*t->of));
	return parse_term(p, t->of, true);
}

static int selector_parse_all_but(struct selector_parser *p, struct selector_term *t)
{
	if (!selector_token_is(selector_peek(p), "but"))
		return 0;
	(void)selector_next(p); /* the "but" */
	return parse_operand(p, GROW(t->except, t->n_except), false);
}

/* "brokers of host a", "hosts of minority" */
static int parse_scope(struct selector_parser *p, struct selector_term *t)
{
	(void)selector_next(p); /* the "of" */
	t->of = xcalloc(1, sizeof(*t->of));
	return parse_operand(p, t->of, false);
}

static int parse_former(struct selector_parser *p, const struct selector_row *row)
{
	struct selector_token w = selector_next(p);

	return selector_token_is(w, "controller")
		       ? 0
		       : selector_fail(p, w, "'former' must be written as '%s'",
				       row->usage);
}

static int parse_label(struct selector_parser *p, struct selector_term *t)
{
	struct selector_token as = selector_next(p);

	if (!selector_token_is(as, "as"))
		return selector_fail(p, as, "'same' must be written as 'same as LABEL'");
	return parse_name(p, t, "same as", "the label of an earlier action");
}

static int parse_number(struct selector_parser *p, struct selector_term *t)
{
	struct selector_token n = selector_next(p);

	if (!selector_token_number(n, &t->number))
		return selector_fail(p, n,
				     "'node' must be followed by a node.id: node 2");
	return 0;
}

/* A word that is not in the table is the name of a service. */
static int parse_service(struct selector_parser *p, struct selector_term *t,
			 struct selector_token w)
{
	int32_t id;

	if (selector_token_number(w, &id))
		return selector_fail(
			p, w,
			"write 'node %d' or the name of its service to select a node",
			id);
	t->kind = SELECT_NAME;
	t->name = xstrndup(w.text, w.len);
	return 0;
}

static int selector_syntax_parse(struct selector_parser *p,
				 const struct selector_row *row, struct selector_token w,
				 struct selector_term *t, bool in_random)
{
	if (!row)
		return parse_service(p, t, w);
	t->kind = row->kind;
	switch (row->syntax) {
	case SYNTAX_NUMBER: return parse_number(p, t);
	case SYNTAX_PARTITION: return parse_partition(p, row, t);
	case SYNTAX_TOPIC: return parse_name_of(p, row, t, A_TOPIC);
	case SYNTAX_GROUP: return parse_group(p, row, t);
	case SYNTAX_RANDOM: return parse_random(p, t, in_random, w);
	case SYNTAX_LABEL: return parse_label(p, t);
	case SYNTAX_FORMER: return parse_former(p, row);
	case SYNTAX_ALL: return selector_parse_all_but(p, t);
	case SYNTAX_ROLE:
		return selector_token_is(selector_peek(p), "of") ? parse_scope(p, t) : 0;
	case SYNTAX_PLACE:
		return parse_name(p, t, row->name,
				  row->kind == SELECT_HOST ? "a name: host NAME"
							   : "a name: rack NAME");
	case SYNTAX_PLACES:
		return selector_token_is(selector_peek(p), "of") ? parse_scope(p, t)
								 : parse_of(p, row);
	case SYNTAX_BETWEEN:
		return selector_fail(p, w, "'%s' must stand between two selectors",
				     row->name);
	case SYNTAX_WORD: break;
	}
	return 0;
}

/* ---- the whole text ---- */

/* One selector, without the "except" that may follow. */
static int parse_operand(struct selector_parser *p, struct selector_term *t,
			 bool in_random)
{
	struct selector_token first = selector_next(p);

	t->offset = (size_t)(first.text - p->text);
	t->length = first.len;
	if (!first.len)
		return selector_fail(p, first, "a selector is missing here");
	if (p->depth >= MAX_DEPTH)
		return selector_fail(p, first, "too many selectors inside one another");
	p->depth++;
	if (selector_syntax_parse(p, selector_find_row(first), first, t, in_random) < 0)
		return -1;
	p->depth--;
	t->length = (size_t)(p->at - p->text) - t->offset;
	return 0;
}

/* "except" or "but", if the word after a selector is similar to it; else NULL. */
static const char *nearest_link(const char *rest, bool after_all)
{
	static const char *const links[] = {"except", "but"};

	return str_nearest(rest, links, after_all ? 2 : 1, sizeof(links[0]));
}

/* For "minorty of x" and "brokers exept x" with the correct word; else the error that nothing may follow. */
static int fail_rest(struct selector_parser *p, struct selector_token first,
		     struct selector_token rest)
{
	char *name = xstrndup(first.text, first.len);
	char *more = xstrndup(rest.text, rest.len);
	const char *near = selector_find_row(first)
				   ? NULL
				   : str_nearest(name, selector_rows,
						 selector_row_count(),
						 sizeof(selector_rows[0]));
	const char *link = nearest_link(more, selector_token_is(first, "all"));
	int rc;

	if (near)
		rc = selector_fail(p, first, "unknown selector '%s' (did you mean '%s'?)",
				   name, near);
	else if (link)
		rc = selector_fail(p, rest,
				   "'%s' cannot be followed by '%s' (did you mean '%s'?)",
				   name, more, link);
	else
		rc = selector_fail(p, rest,
				   "'%s' cannot be followed by '%s'; a list has commas",
				   name, more);
	free(name);
	free(more);
	return rc;
}

static int parse_list_term(struct selector_parser *p, struct selector_term *t)
{
	struct selector_token first = selector_peek(p), rest;

	if (parse_term(p, t, false) < 0)
		return -1;
	rest = selector_next(p);
	return rest.len ? fail_rest(p, first, rest) : 0;
}

/* "all but kafka1, kafka2" would select all nodes, because kafka2 is added. */
static int refuse_all_but_in_list(struct selector_parser *p, const struct selector *s)
{
	for (size_t i = 0; i < s->len && s->len > 1; i++) {
		const struct selector_term *t = &s->terms[i];

		if (t->kind == SELECT_ALL && t->n_except)
			return selector_fail(
				p,
				(struct selector_token){p->text + t->offset, t->length},
				"'all but' cannot be part of a list; to leave out "
				"several nodes: all but kafka1 except kafka2");
	}
	return 0;
}

int selector_parse(const char *text, struct selector *out, struct selector_place *place,
		   struct err *e)
{
	struct selector_parser p = {.text = text, .at = text, .place = place, .err = e};
	struct selector s = {0};
	int rc = 0;

	for (bool more = true; more && rc == 0; p.at = p.end + 1) {
		p.end = p.at + strcspn(p.at, ",");
		more = *p.end == ',';
		rc = parse_list_term(&p, GROW(s.terms, s.len));
	}
	if (rc == 0)
		rc = refuse_all_but_in_list(&p, &s);
	if (rc < 0)
		selector_release(&s);
	else
		*out = s;
	return rc;
}
