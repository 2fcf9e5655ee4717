/* expects.c - expectations (`expect`): rules between their keys, which are in their rows. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "runner/scenario/expect_subjects.h"

#include <limits.h>

enum { TEXT_MAX = 1024 };

static const struct bound bounds[] = {
	{"within", 0, INT64_C(24) * 3600 * NS_PER_S, "at most 24h"},
	{"timeout", NS_PER_MS, INT64_C(24) * 3600 * NS_PER_S, "1ms to 24h"},
	{"partition", 0, 9999, "0 to 9999"},
	{"offline", 0, INT32_MAX, "0 or more"},
	{"refusing", 0, INT32_MAX, "0 or more"},
	{"records", 0, INT64_MAX, "0 or more"},
	{"time", 0, INT64_C(24) * 3600 * NS_PER_S, "at most 24h"},
	{0},
};

static bool check_limits(const struct expect_parser *r)
{
	const struct param *least = params_get(&r->p, "at_least");
	const struct param *most = params_get(&r->p, "at_most");

	if ((least && least->num < 0) || (most && most->num < 0))
		return expect_report_error(
			r, least && least->num < 0 ? "at_least" : "at_most",
			"a limit cannot be negative");
	return !least || !most || least->num <= most->num ||
	       expect_report_error(r, "at_least",
				   "'at_least: %s' and 'at_most: %s' exclude each other",
				   least->text, most->text);
}

static const struct expect_row *expect_find_by_key(struct build *b,
						   const struct ynode *key, int phase)
{
	const struct expect_row *row = expect_row_find(key->text);
	SCOPED(text_list_release) struct text_list known = {0};

	for (size_t i = 0; !row && i < expect_row_count(); i++)
		text_list_add(&known, expect_row_at(i)->name);
	if (!row)
		report_unknown_kind(b, CODE_EXPECTATION_UNKNOWN, key, "expectation",
				    &known);
	else if (phase >= 0 && !(row->scope & EXPECT_IN_PHASE))
		diags_report(
			b->diags, CODE_EXPECTATION_UNKNOWN, key,
			"'%s' is about the whole run: it belongs under the file's own 'expect'",
			row->name);
	else if (phase < 0 && !(row->scope & EXPECT_IN_RUN))
		diags_report(b->diags, CODE_EXPECTATION_UNKNOWN, key,
			     "'%s' is about a phase: it belongs under its 'expect'",
			     row->name);
	return row;
}

static bool expect_read_params(struct expect_parser *r)
{
	const struct expect_row *row = r->row;
	SCOPED(text_free) char *what = xasprintf("expectation '%s'", row->name);
	bool ok = true;

	if (ynode_is_map(r->value)) {
		ok = read_fields(r->b, r->value, row->fields, bounds, what, &r->p) &&
		     (!row->one_of ||
		      read_one_of(r->b, r->value, r->value, row->one_of, what)) &&
		     (!row->some_of ||
		      read_some_of(r->b, r->value, r->value, row->some_of, what));
	} else if (row->shorthand && !ynode_is_null(r->value)) {
		ok = read_shorthand(r->b, r->value, row->fields, bounds, row->shorthand,
				    &r->p);
	} else {
		diags_report(r->b->diags, CODE_WRONG_SHAPE, r->value ? r->value : r->key,
			     "%s must be a mapping, such as '%s'", what, row->example);
		ok = false;
	}
	return ok;
}

static char *one_line(const struct expect_parser *r)
{
	struct strbuf text = STRBUF_INIT;

	strbuf_limit(&text, TEXT_MAX);
	strbuf_addf(&text, "%s: ", r->row->name);
	flow_text(r->value, &text);
	return strbuf_detach(&text);
}

static void add_expect(struct expect_parser *r, int phase)
{
	*GROW(r->b->plan->expects, r->b->plan->n_expects) = (struct expect_plan){
		.kind = xstrdup(r->row->name),
		.params = r->p,
		.text = one_line(r),
		.phase = phase,
		.line = (int)r->key->pos.line};
	r->p = (struct params){0};
}

static void read_expect(struct build *b, const struct ynode *n, int phase)
{
	struct expect_parser r = {.b = b};
	struct keyed_item it;

	if (!scenario_read_item(b, n, "an expectation", "lost: 0", &it))
		return;
	r.row = expect_find_by_key(b, it.key, phase);
	r.key = it.key;
	r.value = it.value;
	if (r.row && expect_read_params(&r) && check_limits(&r) &&
	    expect_check_subjects(&r))
		add_expect(&r, phase);
	params_release(&r.p);
}

void read_expects(struct build *b, const struct ynode *list, int phase)
{
	if (!ynode_is_list(list) ||
	    !read_count(b, list, MAX_ITEMS, "expectations in one place"))
		return;
	yaml_foreach (e, list)
		read_expect(b, e->value, phase);
}
