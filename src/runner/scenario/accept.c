/* accept.c - the findings that a team knows about. */
#include "runner/scenario/build.h"

#include "base/mem.h"
#include "model/cluster/review.h"
#include "runner/expect/accepted.h"

static void accepted_check(struct build *b, const struct ynode *item,
			   const struct accepted_finding *x)
{
	struct text_list kinds = {0};

	finding_kinds_list(&kinds);
	for (size_t i = 0; i < REVIEW_RULE_COUNT; i++)
		text_list_add(&kinds, review_rule_names[i]);
	if (!text_list_has(&kinds, x->kind))
		report_unknown_kind(b, CODE_WRONG_VALUE, ynode_get(item, "finding"),
				    "finding", &kinds);
	else if (!b->plan->capture)
		diags_report(b->diags, CODE_KEYS_TOGETHER, item,
			     "'%s' is a finding of the capture: add 'capture: true'",
			     x->kind);
	else if (!*x->service)
		diags_report(b->diags, CODE_WRONG_VALUE, item,
			     "'%s' needs 'service': the name under which it is listed",
			     x->kind);
	text_list_release(&kinds);
	if (*x->service)
		(void)names_check_shown(b, ynode_get(item, "service"), "'service'");
	if (x->reason)
		(void)names_check_shown(b, ynode_get(item, "reason"), "'reason'");
	for (const struct accepted_finding *old = b->plan->accepted; old < x; old++)
		if (strcmp(old->kind, x->kind) == 0 &&
		    strcmp(old->service, x->service) == 0) {
			diags_report(b->diags, CODE_NAME_TWICE, item,
				     "this finding is already accepted");
			break;
		}
}

static void read_accepted_item(struct build *b, const struct ynode *item)
{
	SCOPED(params_release) struct params p = {};

	if (!ynode_is_map(item)) {
		diags_report(
			b->diags, CODE_WRONG_SHAPE, item,
			"an item of 'accept' is a mapping, such as '{finding: unclean-election}'");
		return;
	}
	if (!read_fields(b, item, accept_fields, NULL, "an item of 'accept'", &p))
		return;

	const char *kind = params_text(&p, "finding", "");

	if (review_rule_named(kind) == REVIEW_RULE_COUNT) {
		struct accepted_finding *x = GROW(b->plan->accepted, b->plan->n_accepted);

		*x = (struct accepted_finding){
			xstrdup(kind), xstrdup(params_text(&p, "service", "")),
			xstrdup_or_null(params_text(&p, "reason", NULL))};
		accepted_check(b, item, x);
	} else if (params_get(&p, "service")) {
		diags_report(
			b->diags, CODE_KEYS_TOGETHER, ynode_key(item, "service"),
			"'%s' is accepted for the whole cluster: leave out 'service'",
			kind);
	} else {
		text_list_add_once(&b->plan->accepted_risks, kind);
	}
}

void read_accepted(struct build *b, const struct ynode *list)
{
	if (!ynode_is_list(list) || !read_count(b, list, MAX_ITEMS, "accepted findings"))
		return;
	yaml_foreach (e, list)
		read_accepted_item(b, e->value);
}
